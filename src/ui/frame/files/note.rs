//! The note about links and files under the header. It shows one message at a time, beside a
//! running export.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::export::{ExportRef, Exporting};
use super::texts::{EditorTexts, RunTexts};
use crate::raft::Mutant;
use crate::scenario::{Error, LIVE_TITLE};
use crate::timeline::share::ShareError;
use crate::ui::frame::texts::ShellTexts;
use crate::ui::frame::wrong_rules::WrongRulesTexts;
use crate::ui::widgets::text::{Lang, use_lang};

/// The length limit of a message on Discord.
const CUT_LINK_CHARS: usize = 2_000;

#[derive(Clone, PartialEq)]
pub(crate) enum Note {
    /// A link of this many characters is on the clipboard.
    Copied(usize),
    /// Like `Copied`, for a link that contains the steps of a homework.
    CopiedHomework(usize),
    /// The browser refused the clipboard, so the user must copy this link.
    CopyYourself(String),
    /// The run does not fit in a link.
    NoLink(ShareError),
    /// A link could not be opened.
    BadLink(ShareError),
    /// A scenario with this title was opened.
    Opened(String),
    /// A log is being checked: its name, and the progress in percent.
    Checking(String, u8),
    /// The shown run demonstrates this wrong rule.
    Broken(Mutant),
    /// A file is not a valid scenario or trace.
    Wrong(Rc<[Error]>),
    /// A lesson was opened despite these errors.
    WrongLesson(Rc<[Error]>),
    TooLarge,
    Unreadable,
    /// The remembered run is shown again.
    Restored,
    /// A link was opened; for homework, the student and the number of attempted tasks.
    Shared(Option<String>, usize),
    /// The run can no longer be remembered.
    Forgotten,
    /// The browser could not draw a picture.
    NoPicture,
    /// A file of the site could not be fetched, for this reason.
    Unfetched(String),
    /// Only the first of this many files was opened, with this result.
    FirstOf(usize, Box<Note>),
}

impl Note {
    /// `of` is the number of chosen files, if only the first ones were read.
    pub(super) fn among(self, of: Option<usize>) -> Self {
        match of {
            None => self,
            Some(count) => Self::FirstOf(count, Box::new(self)),
        }
    }

    fn is_bad(&self) -> bool {
        !matches!(
            self.of_one(),
            Self::Copied(_)
                | Self::CopiedHomework(_)
                | Self::CopyYourself(_)
                | Self::Opened(_)
                | Self::Checking(..)
                | Self::Broken(_)
                | Self::Restored
                | Self::Shared(..)
        )
    }

    /// Returns `true` if the note disappears by itself.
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

    /// Unwraps `FirstOf`.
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
    pub(crate) on_export_end: Callback<()>,
    pub(crate) on_close: Callback<()>,
    pub(crate) on_new_run: Callback<()>,
    pub(crate) on_save: Callback<()>,
}

pub(crate) fn noted(props: &NotedProps, lang: Lang) -> Html {
    let bad = props.note.as_ref().is_some_and(Note::is_bad);
    let class = classes!("run-note", bad.then_some("bad"));
    // The live regions always exist, so that screen readers announce new content.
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
        Note::Checking(name, _) => texts.checking(name),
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
            if let Note::Checking(name, percent) = note {
                <progress max="100" value={percent.to_string()} aria-label={texts.checking(name)} />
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
                { if let Note::Checking(..) = note { EditorTexts::new(lang).stop() } else { texts.dismiss() } }
            </button>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LinkFieldProps {
    pub(crate) link: String,
}

/// A field with the link selected, for copying by hand.
#[component]
pub(crate) fn LinkField(props: &LinkFieldProps) -> Html {
    let texts = RunTexts::new(use_lang());
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(field) = node.cast::<HtmlInputElement>() {
            // Focusing a mounted field cannot fail.
            let _ = field.focus();
            field.select();
        }
    });
    html! {
        <input ref={node} class="mono" readonly=true aria-label={texts.link()} value={props.link.clone()} />
    }
}
