//! Reads the user's files, and tells from their content where they belong.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_course as course;
use flotilla_decision::check_figure;
use flotilla_grading::{is_archive, looks_handed_in};
use flotilla_simulator::scenario::{self, Error, Failure, FigureScript, MAX_FILE_BYTES, Scenario};
use flotilla_text::util::encoding::{Decoded, decode};
use flotilla_timeline::share::Lecture;
use flotilla_trace::{self as trace, MAX_TRACE_BYTES};

use crate::host::UserFile;
use crate::note::Note;
use crate::session::recorded::LogFile;

/// The first field of a file that *Export progress* has saved.
pub(crate) const PROGRESS_FORMAT: &str = "flotilla-progress";

/// `true` also for a damaged file.
pub(crate) fn is_progress_file(text: &str) -> bool {
    let start = String::from_iter(text.chars().filter(|sign| !sign.is_whitespace()).take(40));
    start.starts_with(&format!("{{\"format\":\"{PROGRESS_FORMAT}\""))
}

/// Number of a lesson's seeds that the page checks before opening it.
const SEEDS_LOOKED_AT: u64 = 5;
/// The start of a file tells whether it is handed-in work.
const START_BYTES: usize = 64 << 10;

/// A file that the editor can show.
pub enum RunFile {
    Scenario(Rc<Scenario>),
    Lecture(Lecture),
    Figure(Arc<FigureScript>),
}

impl RunFile {
    pub fn parse(text: &str) -> Result<Self, Vec<Error>> {
        Ok(if scenario::is_lecture(text) {
            Self::Lecture(Lecture::parse(text)?)
        } else if scenario::is_figure(text) {
            Self::Figure(Arc::new(FigureScript::parse(text)?))
        } else {
            Self::Scenario(Rc::new(scenario::parse(text)?))
        })
    }

    /// Returns the errors of a figure, or those of a lesson in its first seeds. The command line checks all of them.
    pub(crate) fn lesson_errors(&self) -> Vec<Error> {
        let failures = match self {
            Self::Figure(figure) => check_figure(figure),
            Self::Scenario(scenario) if let Some(lesson) = &scenario.lesson => {
                let first = *lesson.seeds.start();
                let last = first
                    .saturating_add(SEEDS_LOOKED_AT - 1)
                    .min(*lesson.seeds.end());
                course::check(scenario, first..=last)
            }
            Self::Scenario(_) | Self::Lecture(_) => Vec::new(),
        };

        failures
            .into_iter()
            .map(|Failure { line, message, .. }| Error {
                line,
                column: 1,
                message,
            })
            .collect()
    }
}

/// The content of the chosen files. Each `chosen` is their number, if not all of them were read.
pub enum Content {
    /// A scenario or a lecture, or a text that should be one.
    Text {
        name: String,
        text: String,
        file: Result<RunFile, Vec<Error>>,
        chosen: Option<usize>,
    },
    /// The logs of one cluster.
    Log {
        files: Vec<LogFile>,
        chosen: Option<usize>,
    },
    HandedIn(Vec<UserFile>),
    /// A file from *Export progress*.
    Progress(String),
    Problem(Note),
}

/// No scenario begins with a brace or contains `"nid":`, the field that names a trace's node.
fn is_trace(name: &str, text: &str) -> bool {
    let begin = text.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']);
    [".log", ".ndjson", ".jsonl"]
        .iter()
        .any(|end| name.ends_with(end))
        || begin.starts_with('{')
        || trace::is_recording(text)
        || text.contains("\"nid\":")
        || text.contains("\\\"nid\\\":")
}

/// The first `most` bytes as text.
pub(crate) async fn text(file: &UserFile, most: usize) -> Option<String> {
    let bytes = (file.read)(most).await?;
    // The first bytes of an archive show the names of its files.
    Some(match decode(&bytes) {
        Ok(decoded) => decoded.text,
        Err(_) => String::from_utf8_lossy(&bytes).into_owned(),
    })
}

/// An archive counts as handed-in work only if the lecturer `has_assignment`. If the screen `asks_for_log`, a text that is
/// nothing else counts as a log.
pub(crate) async fn read(
    files: Vec<UserFile>,
    has_assignment: bool,
    asks_for_log: bool,
) -> Content {
    for file in &files {
        let start = text(file, START_BYTES).await.unwrap_or_default();
        let is_work = looks_handed_in(&file.path, &start) && !is_trace(&file.path, &start);
        if is_work || has_assignment && is_archive(&file.path) {
            return Content::HandedIn(files);
        }
    }
    read_runs(&files, asks_for_log)
        .await
        .unwrap_or_else(Content::Problem)
}

/// Reads the first file, and the following ones if all are traces, which then belong to one cluster.
async fn read_runs(chosen: &[UserFile], asks_for_log: bool) -> Result<Content, Note> {
    let mut files = Vec::new();
    let mut size = 0;
    for file in chosen {
        let name = file.path.clone();
        size += file.size;
        if size > MAX_TRACE_BYTES as u64 {
            return Err(Note::FileTooLarge);
        }

        let Some(bytes) = (file.read)(MAX_TRACE_BYTES).await else {
            return Err(Note::Unreadable.among(count_if_skipped(chosen, files.len() + 1)));
        };
        let Decoded { text, error } = decode(&bytes).map_err(|why| {
            let message = format!("{name}: {why}");
            Note::Errors(vec![Error {
                line: 1,
                column: 1,
                message,
            }])
        })?;

        if chosen.len() == 1 && is_progress_file(&text) {
            return Ok(Content::Progress(text));
        }

        let is_run = || {
            name.ends_with(".toml")
                || (text.len() <= MAX_FILE_BYTES && RunFile::parse(&text).is_ok())
        };
        if is_trace(&name, &text) || (asks_for_log && !is_run()) {
            files.push(LogFile::new(name, text));
            continue;
        }
        if !files.is_empty() {
            break;
        }

        // The first file is no trace, so it is the only one that is read.
        let chosen = count_if_skipped(chosen, 1);
        if text.len() > MAX_FILE_BYTES {
            return Err(Note::FileTooLarge.among(chosen));
        }
        let file = match error {
            Some(error) => Err(vec![error]),
            None => RunFile::parse(&text),
        };
        return Ok(Content::Text {
            name,
            text,
            file,
            chosen,
        });
    }

    let chosen = count_if_skipped(chosen, files.len());
    Ok(Content::Log { files, chosen })
}

/// The number of chosen files, or `None` if all of them were read.
fn count_if_skipped(chosen: &[UserFile], files_read: usize) -> Option<usize> {
    (files_read < chosen.len()).then_some(chosen.len())
}
