//! The header's *Menu*, and its items for the run: links, files, the editor, exports and pictures.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::drop::use_drop;
use super::lectures::needs_lecture;
use super::links::use_links;
use super::note::{NotedProps, noted};
use super::pictures::Pictures;
use super::printing::use_printing;
use super::repeat::Repeat;
use super::texts::{FilesTexts, RepeatTexts, RunTexts};
use super::work::{Work, use_work};
use crate::export;
use crate::raft::NodeId;
use crate::sim::Config;
use crate::ui::frame::header::PageItems;
use crate::ui::frame::presentation::Request;
use crate::ui::frame::presentation::texts::PresentationTexts;
use crate::ui::frame::transport::texts::TransportTexts;
use crate::ui::session::Session;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::RUN;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::{Lang, use_lang};

const FILE_INPUT: &str = "open-files";

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct RunMenuProps {
    pub(crate) session: Session,
    pub(crate) selected: Option<NodeId>,
    pub(crate) on_select: Callback<Option<NodeId>>,
    pub(crate) page: PageItems,
    pub(crate) is_trace: bool,
    pub(crate) playing: bool,
    /// There is an earlier run to go back to.
    pub(crate) has_last: bool,
    /// The run's initial configuration. A new pointer means that the user has opened another run.
    pub(crate) config: Shared<Config>,
    /// Opens the tab that prepares a presentation.
    pub(crate) on_prepare: Callback<()>,
    /// The number of requests from the tab *Presentation*, and the last one.
    pub(crate) requested: Option<(u32, Request)>,
}

/// The run's items. In [`RunItem::ALL`], `true` begins a group.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RunItem {
    CopyLink,
    Present,
    LastRun,
    Open,
    Save,
    Edit,
    Repeat,
    Export(export::Format),
    Picture,
}

impl RunItem {
    const ALL: [(Self, bool); 10] = [
        (Self::Present, false),
        (Self::CopyLink, false),
        (Self::LastRun, true),
        (Self::Open, false),
        (Self::Save, false),
        (Self::Edit, false),
        (Self::Repeat, false),
        (Self::Export(export::Format::JsonLines), true),
        (Self::Export(export::Format::ShiViz), false),
        (Self::Picture, false),
    ];

    fn item(self, on_pick: &Callback<Self>, now: Availability, lang: Lang) -> Item {
        let texts = RunTexts::new(lang);
        let barred = match self {
            Self::CopyLink | Self::Save | Self::Edit | Self::Repeat if now.is_trace => {
                Some(texts.is_trace())
            }
            Self::Export(_) if now.is_exporting => Some(texts.is_exporting()),
            Self::LastRun if !now.has_last => Some(texts.no_last()),
            _ => None,
        };
        let name = match self {
            Self::Save if now.saves_lecture => PresentationTexts::new(lang).save_lecture(),
            _ => self.name(lang),
        };
        Item::new(name, on_pick.reform(move |()| self)).barred(barred)
    }

    fn name(self, lang: Lang) -> &'static str {
        let texts = RunTexts::new(lang);
        match self {
            Self::CopyLink => texts.copy_link(),
            Self::Present => PresentationTexts::new(lang).prepare(),
            Self::LastRun => TransportTexts::new(lang).last_run(),
            Self::Open => texts.open(),
            Self::Save => texts.save(),
            Self::Edit => texts.edit(),
            Self::Repeat => RepeatTexts::new(lang).title(),
            Self::Export(export::Format::JsonLines) => texts.export_lines(),
            Self::Export(export::Format::ShiViz) => texts.export_shiviz(),
            Self::Picture => texts.picture(),
        }
    }
}

/// The facts that bar some items.
#[derive(Clone, Copy)]
struct Availability {
    is_trace: bool,
    is_exporting: bool,
    saves_lecture: bool,
    has_last: bool,
}

/// The menu's button, and the dialogs and notes that its items open.
#[component]
pub(crate) fn RunMenu(props: &RunMenuProps) -> Html {
    let lang = use_lang();
    let texts = FilesTexts::new(lang);
    let work = use_work(props);
    use_links(&work);
    use_printing(&props.session);
    let over = use_drop(work.take());
    use_effect_with(props.requested, {
        let work = work.clone();
        move |requested| match requested {
            Some((_, Request::LinkToStop(stop))) => work.copy_presentation(*stop),
            Some((_, Request::LinkToLecture)) => work.copy_lecture(0, Some(0)),
            Some((_, Request::SaveLecture)) => Work::save_lecture(&work.session.lecture()),
            None => {}
        }
    });

    let onchange = {
        let take = work.take();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(files) = input.files() {
                take.emit(files);
            }
            // Clear the field, so that the same file can be opened again.
            input.set_value("");
        })
    };
    let now = Availability {
        is_trace: props.is_trace,
        is_exporting: work.export.is_some(),
        saves_lecture: false,
        has_last: props.has_last,
    };
    let (on_pick, page) = (picked(&work, &props.on_prepare), props.page.clone());
    let session = props.session.clone();
    let panel = menu_panel(texts.title(), move || {
        let now = Availability {
            saves_lecture: needs_lecture(&session),
            ..now
        };
        let items = RunItem::ALL.map(|(choice, begins)| {
            let item = choice.item(&on_pick, now, lang);
            if begins { item.beginning() } else { item }
        });
        page.around(items.into())
    });
    let notes = NotedProps {
        note: (*work.note).clone(),
        export: (*work.export).clone(),
        on_close: work.close_note(),
        on_export_end: work.on_export_end(),
        on_new_run: work.on_new_run(),
        on_save: {
            let work = work.clone();
            Callback::from(move |()| work.save())
        },
    };
    html! {
        <div class="run-menu">
            <Dropdown id={RUN} class="quiet" {panel}>{ texts.title() }</Dropdown>
            // Accept any type: phones do not know ours, and the content tells the format.
            <input id={FILE_INPUT} type="file" multiple=true hidden=true {onchange} />
            { noted(&notes, lang) }
            { work.editor() }
            if *work.picturing {
                <Pictures session={props.session.clone()} on_act={work.on_act.clone()} wish={work.wish.clone()}
                    on_close={work.close_pictures()} />
            }
            if *work.repeating {
                <Repeat session={props.session.clone()}
                    on_close={let repeating = work.repeating.setter(); move |()| repeating.set(false)} />
            }
            if over { <div class="drop-here"><p>{ texts.drop_here() }</p></div> }
        </div>
    }
}

/// Opens the browser's dialog for files.
pub(crate) fn choose_files() {
    if let Some(input) = dom::document().and_then(|document| document.get_element_by_id(FILE_INPUT))
    {
        input.unchecked_into::<HtmlElement>().click();
    }
}

fn picked(work: &Work, on_prepare: &Callback<()>) -> Callback<RunItem> {
    let (work, on_prepare) = (work.clone(), on_prepare.clone());
    Callback::from(move |choice| match choice {
        RunItem::CopyLink => work.copy_link(),
        RunItem::Present => on_prepare.emit(()),
        RunItem::LastRun => work.last_run(),
        RunItem::Open => choose_files(),
        RunItem::Save => work.save(),
        RunItem::Edit => work.edit(),
        RunItem::Repeat => work.repeating.set(true),
        RunItem::Export(format) => work.export(format),
        RunItem::Picture => work.take_pictures(),
    })
}
