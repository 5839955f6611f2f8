//! The menu of the run: links, files, the editor, exports and pictures.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::drop::use_drop;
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
use crate::ui::frame::presentation::texts::PresentationTexts;
use crate::ui::frame::transport::texts::TransportTexts;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::widgets::hooks::RUN;
use crate::ui::widgets::menu::{Item, Menu};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::{Lang, use_lang};

/// Properties of [`RunMenu`].
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct RunMenuProps {
    /// The session.
    pub(crate) session: Session,
    /// The selected node.
    pub(crate) selected: Option<NodeId>,
    /// Selects another.
    pub(crate) on_select: Callback<Option<NodeId>>,
    /// What the user does.
    pub(crate) on_act: Callback<Act>,
    /// Whether the run plays a trace.
    pub(crate) is_trace: bool,
    /// Whether time runs.
    pub(crate) playing: bool,
    /// Whether there is another run to go back to.
    pub(crate) has_last: bool,
    /// The configuration that the run started with. When another one appears, somebody has opened another run.
    pub(crate) config: Shared<Config>,
    /// Shows where a presentation is prepared.
    pub(crate) on_prepare: Callback<()>,
    /// How often a link to the presentation was asked for, and at which stop it is to open.
    pub(crate) linked: (u32, usize),
}

/// What the menu offers, in its order, and whether a group begins with it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Choice {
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

impl Choice {
    const ALL: [(Self, bool); 10] = [
        (Self::CopyLink, false),
        (Self::Present, false),
        (Self::LastRun, true),
        (Self::Open, false),
        (Self::Save, false),
        (Self::Edit, false),
        (Self::Repeat, false),
        (Self::Export(export::Format::JsonLines), true),
        (Self::Export(export::Format::ShiViz), false),
        (Self::Picture, true),
    ];

    fn item(self, now: Now, lang: Lang) -> Item {
        let texts = RunTexts::new(lang);
        let barred = match self {
            Self::CopyLink | Self::Save | Self::Edit | Self::Repeat if now.is_trace => {
                Some(texts.is_trace())
            }
            Self::Export(_) if now.is_exporting => Some(texts.is_exporting()),
            Self::LastRun if !now.has_last => Some(texts.no_last()),
            _ => None,
        };
        Item::new(self.name(lang), barred.map(str::to_owned))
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

/// What some of them depend on.
#[derive(Clone, Copy)]
struct Now {
    is_trace: bool,
    is_exporting: bool,
    has_last: bool,
}

/// The button, the menu that it opens, and what comes of the choices.
#[component]
pub(crate) fn RunMenu(props: &RunMenuProps) -> Html {
    let lang = use_lang();
    let texts = FilesTexts::new(lang);
    let (button, input) = (use_node_ref(), use_node_ref());
    let menu = use_state_eq(|| false);
    let pressed = use_mut_ref(|| false);
    let work = use_work(props);
    use_links(&work);
    use_printing(&props.session);
    let over = use_drop(work.take());
    use_effect_with(props.linked, {
        let work = work.clone();
        move |&(times, stop)| {
            if times > 0 {
                work.copy_presentation(stop);
            }
        }
    });

    let onpick = picked(&work, &input, &props.on_prepare);
    let onchange = {
        let take = work.take();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(files) = input.files() {
                take.emit(files);
            }
            // So that the same file can be opened again.
            input.set_value("");
        })
    };
    let now = Now {
        is_trace: props.is_trace,
        is_exporting: work.export.is_some(),
        has_last: props.has_last,
    };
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
            { menu_button(&menu, &pressed, &button, texts) }
            if *menu { { menu_of(&menu, &button, onpick, now, lang) } }
            // Of any type: phones know none of these, and the content shows what it is.
            <input ref={input} type="file" multiple=true hidden=true {onchange} />
            { noted(&notes, lang) }
            { work.editor() }
            if *work.picturing {
                <Pictures session={props.session.clone()} on_act={props.on_act.clone()} wish={work.wish.clone()}
                    on_close={work.close_pictures()} />
            }
            if *work.repeating {
                <Repeat session={props.session.clone()} on_act={props.on_act.clone()}
                    on_close={let repeating = work.repeating.setter(); move |()| repeating.set(false)} />
            }
            if over { <div class="drop-here"><p>{ texts.drop_here() }</p></div> }
        </div>
    }
}

/// Does what is picked.
fn picked(work: &Work, input: &NodeRef, on_prepare: &Callback<()>) -> Callback<usize> {
    let (work, input, on_prepare) = (work.clone(), input.clone(), on_prepare.clone());
    Callback::from(move |place: usize| match Choice::ALL[place].0 {
        Choice::CopyLink => work.copy_link(),
        Choice::Present => on_prepare.emit(()),
        Choice::LastRun => work.last_run(),
        Choice::Open => {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                input.click();
            }
        }
        Choice::Save => work.save(),
        Choice::Edit => work.edit(),
        Choice::Repeat => work.repeating.set(true),
        Choice::Export(format) => work.export(format),
        Choice::Picture => work.take_pictures(),
    })
}

fn menu_of(
    menu: &UseStateHandle<bool>,
    button: &NodeRef,
    onpick: Callback<usize>,
    now: Now,
    lang: Lang,
) -> Html {
    let on_close = {
        let (menu, button) = (menu.clone(), button.clone());
        Callback::from(move |back: bool| {
            menu.set(false);
            if let Some(button) = button.cast::<HtmlElement>().filter(|_| back) {
                // A button that is there can be focused.
                let _ = button.focus();
            }
        })
    };
    let on_pick = {
        let on_close = on_close.clone();
        Callback::from(move |place| {
            on_close.emit(true);
            onpick.emit(place);
        })
    };
    let item = |(choice, begins): (Choice, bool)| {
        let item = choice.item(now, lang);
        if begins { item.beginning() } else { item }
    };
    let items: Vec<_> = Choice::ALL.into_iter().map(item).collect();
    let at = button
        .cast::<HtmlElement>()
        .map_or(0.0, |button| f64::from(button.offset_height()));
    html! { <Menu label={FilesTexts::new(lang).title()} at={Point::new(0.0, at)} {items} {on_pick} {on_close} /> }
}

fn menu_button(
    menu: &UseStateHandle<bool>,
    pressed: &Rc<RefCell<bool>>,
    button: &NodeRef,
    texts: FilesTexts,
) -> Html {
    let open = **menu;
    // A press beside an open menu closes it: a press on this button, too, which is not to open it again.
    let onpointerdown = {
        let pressed = pressed.clone();
        move |_: PointerEvent| *pressed.borrow_mut() = open
    };
    let onclick = {
        let (menu, pressed) = (menu.clone(), pressed.clone());
        move |_: MouseEvent| menu.set(!pressed.replace(false))
    };
    html! {
        <button ref={button} id={RUN} type="button" class="quiet" aria-haspopup="menu" aria-label={texts.title()}
            aria-expanded={open.to_string()} {onpointerdown} {onclick}>
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
                <path d="M8 1 4 5l1 1 2.3-2.3V10h1.4V3.7L11 6l1-1zM2 8v6.5h12V8h-1.4v5.1H3.4V8z" />
            </svg>
            <span>{ texts.title() }</span>
        </button>
    }
}
