//! The notes under the header: one about a link or a file, and the progress of an export.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::export::{ExportRef, Exporting};
use super::texts::RunTexts;
use crate::raft::Mutant;
use crate::scenario::{Error, LIVE_TITLE};
use crate::timeline::share::ShareError;
use crate::ui::frame::texts::ShellTexts;
use crate::ui::frame::wrong_rules::WrongRulesTexts;
use crate::ui::widgets::text::{Lang, use_lang};

/// Discord takes no longer messages.
const CUT_LINK_CHARS: usize = 2_000;

#[derive(Clone, PartialEq)]
pub(crate) enum Note {
    /// The link is on the clipboard, and has this many characters.
    Copied(usize),
    /// The same, and the link contains steps that somebody took in a homework.
    CopiedHomework(usize),
    /// The browser does not let the page write on the clipboard: this is the link.
    CopyYourself(String),
    /// The run does not fit in a link.
    NoLink(ShareError),
    /// A link was not opened.
    BadLink(ShareError),
    /// A scenario was opened; its title.
    Opened(String),
    /// A run is shown in which this rule does harm.
    Broken(Mutant),
    /// A file is no scenario or no trace: all that is wrong with it.
    Wrong(Rc<[Error]>),
    /// A lesson was opened, and this is wrong with it.
    WrongLesson(Rc<[Error]>),
    /// A file has more bytes than it may have.
    TooLarge,
    /// The browser could not read a file.
    Unreadable,
    /// The run that was left here is shown again.
    Restored,
    /// The run of somebody's link is shown; for homework, the student and the number of attempted tasks.
    Shared(Option<String>, usize),
    /// The run can no longer be remembered.
    Forgotten,
    /// The browser did not draw a picture.
    NoPicture,
    /// A file of the page itself could not be fetched: why.
    Unfetched(String),
    /// Of so many files the first was taken; what there is to say of that one.
    FirstOf(usize, Box<Note>),
}

impl Note {
    fn is_bad(&self) -> bool {
        !matches!(
            self.of_one(),
            Self::Copied(_)
                | Self::CopiedHomework(_)
                | Self::CopyYourself(_)
                | Self::Opened(_)
                | Self::Broken(_)
                | Self::Restored
                | Self::Shared(..)
        )
    }

    /// A passing note goes by itself.
    pub(crate) fn is_passing(&self) -> bool {
        match self.of_one() {
            Self::Copied(_) => !self.is_cut_elsewhere(),
            note => matches!(note, Self::Opened(_) | Self::Broken(_)),
        }
    }

    /// `true` for a link that some programs cut.
    fn is_cut_elsewhere(&self) -> bool {
        let characters = match self {
            Self::Copied(characters) | Self::CopiedHomework(characters) => *characters,
            Self::CopyYourself(link) => link.len(),
            _ => 0,
        };
        characters > CUT_LINK_CHARS
    }

    /// Without that there were several files.
    fn of_one(&self) -> &Self {
        match self {
            Self::FirstOf(_, note) => note,
            note => note,
        }
    }
}

pub(crate) struct NotedProps {
    pub(crate) note: Option<Note>,
    pub(crate) export: Option<ExportRef>,
    /// The export is done, or given up.
    pub(crate) on_export_end: Callback<()>,
    /// Takes it away.
    pub(crate) on_close: Callback<()>,
    /// Starts a new run.
    pub(crate) on_new_run: Callback<()>,
    /// Saves the run as a file.
    pub(crate) on_save: Callback<()>,
}

/// The note.
pub(crate) fn noted(props: &NotedProps, lang: Lang) -> Html {
    let bad = props.note.as_ref().is_some_and(Note::is_bad);
    let class = classes!("run-note", bad.then_some("bad"));
    // The elements stay, so that a screen reader is told when something comes into them.
    html! {
        <div class="run-notes">
            <div role="status">
                if let Some(export) = props.export.clone() {
                    <div class="run-note">
                        <Exporting {export} on_end={props.on_export_end.clone()} />
                    </div>
                }
            </div>
            <div role="status">
                if let Some(note) = props.note.as_ref().filter(|_| !bad) {
                    <div class={class.clone()}>{ said(note, props, lang) }</div>
                }
            </div>
            <div role="alert">
                if let Some(note) = props.note.as_ref().filter(|_| bad) {
                    <div {class}>{ said(note, props, lang) }</div>
                }
            </div>
        </div>
    }
}

fn said(note: &Note, props: &NotedProps, lang: Lang) -> Html {
    let (texts, shell) = (RunTexts::new(lang), ShellTexts::new(lang));
    let (whole, note) = (note, note.of_one());
    let what = match note {
        Note::Copied(length) => texts.copied(*length),
        Note::CopiedHomework(_) => texts.copied_homework().to_owned(),
        Note::CopyYourself(_) => texts.copy_yourself().to_owned(),
        Note::NoLink(why) => format!("{} {}", texts.no_link(), texts.link_error(why)),
        Note::BadLink(why) => format!("{} {}", texts.bad_link(), texts.link_error(why)),
        Note::Opened(title) if title == LIVE_TITLE => texts.opened(texts.live()),
        Note::Opened(title) => texts.opened(title),
        Note::Broken(rule) => WrongRulesTexts::new(lang).what(*rule).to_owned(),
        Note::Wrong(errors) => texts.problems(errors.len()),
        Note::WrongLesson(_) => texts.wrong_lesson().to_owned(),
        Note::TooLarge => texts.too_large(),
        Note::Unreadable => texts.unreadable().to_owned(),
        Note::Restored => texts.restored().to_owned(),
        Note::Shared(None, _) => texts.shared().to_owned(),
        Note::Shared(Some(student), 0 | 1) => texts.handed_in(student),
        Note::Shared(Some(student), tasks) => texts.tasks_handed_in(student, *tasks),
        Note::Forgotten => texts.forgotten().to_owned(),
        Note::NoPicture => texts.no_picture().to_owned(),
        Note::Unfetched(why) => format!("{} {why}", texts.unfetched()),
        Note::FirstOf(..) => String::new(),
    };
    html! {
        <>
            <p>
                { what }
                if let Note::FirstOf(count, _) = *whole {
                    { " " }{ texts.only_first(count) }
                }
            </p>
            if let Note::Wrong(errors) | Note::WrongLesson(errors) = note {
                <ul class="problems mono" tabindex="0" aria-label={texts.problems_list()}>
                    { for errors.iter().map(|error| html! { <li>{ error.to_string() }</li> }) }
                </ul>
            }
            if let Note::CopyYourself(link) = note {
                <LinkField link={link.clone()} />
            }
            if note.is_cut_elsewhere() {
                <p>{ texts.cut_elsewhere() }</p>
                <button type="button" onclick={props.on_save.reform(|_| ())}>{ texts.save() }</button>
            }
            if *note == Note::Restored {
                <button type="button" onclick={props.on_new_run.reform(|_| ())}>
                    { shell.start_new_run() }
                </button>
            }
            <button type="button" class="quiet" onclick={props.on_close.reform(|_| ())}>
                { texts.dismiss() }
            </button>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LinkFieldProps {
    /// The link.
    pub(crate) link: String,
}

/// The link, selected, to be copied by hand.
#[component]
pub(crate) fn LinkField(props: &LinkFieldProps) -> Html {
    let texts = RunTexts::new(use_lang());
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(field) = node.cast::<HtmlInputElement>() {
            // A field that is there can be focused.
            let _ = field.focus();
            field.select();
        }
    });
    html! {
        <input ref={node} class="mono" readonly=true aria-label={texts.link()} value={props.link.clone()} />
    }
}
