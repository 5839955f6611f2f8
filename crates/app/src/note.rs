//! The notes under the header. The page puts them into words.

use flotilla_course::Figure;
use flotilla_simulator::scenario::Error;
use flotilla_timeline::share::ShareError;

use crate::storage::RunPlace;

/// One note shows at a time, and it ends with its screen.
#[derive(Clone, PartialEq, Debug)]
pub enum Note {
    /// Has the title of the file.
    Opened(String),
    /// Only the first of so many files was read. The inner note says what came of it.
    OnlyFirst(usize, Box<Note>),
    /// A file is not a valid scenario or log.
    Errors(Vec<Error>),
    /// The lesson opens, but its author has made these mistakes.
    WrongLesson(Vec<Error>),
    /// The lab has opened this figure of the chapter.
    Figure(&'static Figure),
    UnknownSlide,
    /// A choice of slides has these ids, which the chapters lack.
    UnknownParts(Vec<String>),
    UnknownQuestion,
    FileTooLarge,
    Unreadable,
    /// Has the browser's reason.
    Unfetched(String),
    BadLink(ShareError),
    NoLink(ShareError),
    Copied {
        link: String,
        has_homework: bool,
        is_on_clipboard: bool,
    },
    /// The link of the homework for its students.
    Assigned {
        link: String,
        is_on_clipboard: bool,
    },
    StoryCopied,
    /// The browser has refused the clipboard, so the story is in the file with this name.
    StorySaved(String),
    NoPicture,
    /// The run does not fit into a link, so the browser cannot remember it.
    RunTooLong,
    /// This place has had more than [`EARLIER_RUNS_MAX`] earlier runs.
    OldRunDropped(RunPlace),
    /// The student has left the exercise with this number, and has not submitted its ticks.
    Unsubmitted(usize),
    StorageRefused,
    /// An address names something that the browser never stores, or no longer has.
    AsksForLog,
    AsksForSubmissions,
    AsksForLesson,
    AsksForRun,
}

/// The number of earlier runs that the browser keeps for a place. Prepared runs do not count, and always stay.
pub const EARLIER_RUNS_MAX: usize = 20;

/// The length limit of a message on Discord.
pub const CUT_LINK_CHARS: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoteKind {
    /// Disappears after a while.
    Passing,
    Lasting,
    Problem,
}

impl Note {
    pub fn kind(&self) -> NoteKind {
        match self {
            Self::OnlyFirst(_, note) => note.kind(),
            Self::Opened(_) | Self::StoryCopied | Self::OldRunDropped(_) => NoteKind::Passing,
            Self::Copied {
                link,
                has_homework: false,
                is_on_clipboard: true,
            } if link.len() <= CUT_LINK_CHARS => NoteKind::Passing,
            Self::Copied { .. }
            | Self::Assigned { .. }
            | Self::StorySaved(_)
            | Self::Unsubmitted(_)
            | Self::Figure(_)
            | Self::AsksForLog
            | Self::AsksForSubmissions
            | Self::AsksForRun
            | Self::AsksForLesson => NoteKind::Lasting,
            Self::Errors(_)
            | Self::WrongLesson(_)
            | Self::FileTooLarge
            | Self::Unreadable
            | Self::Unfetched(_)
            | Self::UnknownSlide
            | Self::UnknownParts(_)
            | Self::UnknownQuestion
            | Self::BadLink(_)
            | Self::NoLink(_)
            | Self::NoPicture
            | Self::RunTooLong
            | Self::StorageRefused => NoteKind::Problem,
        }
    }

    /// `chosen` is the number of chosen files, if not all were read.
    pub(crate) fn among(self, chosen: Option<usize>) -> Self {
        match chosen {
            Some(count) => Self::OnlyFirst(count, Box::new(self)),
            None => self,
        }
    }
}

/// The reason why a run is paused when it appears. It shows beside that run until the user moves it or acts on it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Arrival {
    Restored,
    Shared,
    /// The prepared split vote of `#lab/race`.
    Race,
    /// A lecture waits at a stop, or the run has replaced a paused one.
    Paused,
}
