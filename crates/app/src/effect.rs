//! The things that the app asks the page to do.

use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_explain::export::Format;
use flotilla_text::i18n::Lang;
use flotilla_timeline::Moment;

use crate::job::Job;

pub enum PageEffect {
    /// The state has changed in a way that the user can see.
    Draw,
    /// Shows the address. With `is_new_page`, the browser's *Back* returns to the present one.
    ShowAddress {
        address: String,
        is_new_page: bool,
    },
    /// Leaves this page for the chapter with this name.
    OpenChapter(&'static str),
    Fetch(SiteFile),
    StartTimer(Timer),
    /// Puts the URL of this address on the clipboard.
    CopyLink {
        address: String,
        purpose: LinkPurpose,
    },
    /// Puts this text on the clipboard.
    CopyStory(String),
    Download {
        name: String,
        bytes: Vec<u8>,
    },
    /// Replays the run up to that moment, and saves its events under the job's name.
    Export {
        job: Rc<Job>,
        run: Box<Run>,
        until: Moment,
        format: EventsFormat,
    },
    Focus(FocusTarget),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventsFormat {
    /// The event log, in words.
    Text(Lang),
    ForPrograms(Format),
}

/// A file of the site that the page fetches on demand.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SiteFile {
    Lesson(&'static str),
    Chapter(&'static str),
    Figure(&'static str),
    Answers,
    Keywords,
    Recaps,
    ExampleLog,
}

impl SiteFile {
    /// Relative to the page.
    pub fn path(self) -> String {
        match self {
            Self::Lesson(id) => format!("lessons/{id}.toml"),
            Self::Chapter(name) => format!("course/{name}.md"),
            Self::Figure(id) => format!("answers/figures/{id}.toml"),
            Self::Answers => "course/answers.toml".to_owned(),
            Self::Keywords => "course/keywords.toml".to_owned(),
            Self::Recaps => "course/recaps.toml".to_owned(),
            Self::ExampleLog => "example.log".to_owned(),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Writes the runs to the storage.
    Remember,
    /// Checks the editor's text, if it has not changed since this revision.
    CheckDraft(u32),
    /// Stops waiting for the files of the course, if none has been requested or has arrived in the meantime.
    CheckFiles,
}

impl Timer {
    pub const fn millis(self) -> u32 {
        match self {
            Self::Remember => 2_000,
            Self::CheckDraft(_) => 150,
            Self::CheckFiles => 5_000,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkPurpose {
    Share {
        has_homework: bool,
    },
    /// The link of the homework for its students.
    Assign,
    HandIn,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FocusTarget {
    /// A tab of Details.
    Tab(&'static str),
    Editor,
    EditorLine(u32),
    /// The field from which the user copies a link by hand.
    LinkField,
    ExerciseResult,
    /// The question about the changed rules, or their verdict.
    RuleVerdict,
    /// The item at this position of the homework that is being put together.
    DraftItem(usize),
    /// The answer to *Why?*.
    Answer,
    WhyButton(WhyButton),
}

/// One of the buttons *Why?*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WhyButton {
    Headline,
    /// Beside the headline of the run that follows the shown one.
    Twin,
    /// In the story's row with this number.
    Row(u64),
    /// In the row of the logs that tells the decision in this event.
    Verdict(u64),
}
