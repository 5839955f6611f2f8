//! Opens the user's files, which are scenarios or traces.

use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use web_sys::FileList;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::checking::LogFiles;
use super::editing::{Author, EditorDraft, wrong_lesson};
use super::note::Note;
use super::own::Own;
use super::work::Work;

use crate::scenario::{self, Error, MAX_FILE_BYTES, Scenario};
use crate::timeline::share::Lecture;
use crate::trace::{self, MAX_TRACE_BYTES, Split};
use crate::ui::session::act::Act;
use crate::ui::widgets::hooks::Store;

/// The storage key of the last opened scenario's original text.
pub(super) const TEXT: &str = "flotilla-text";

/// The result of reading a file.
enum Incoming {
    /// A scenario and its text.
    Scenario(Rc<Scenario>, String),
    Lecture(Lecture, String),
    Log(LogFiles),
    /// An invalid scenario's text and errors.
    Wrong(String, Vec<Error>),
    /// The file holds no text.
    Undecoded(Error),
    TooLarge,
    Unreadable,
}

/// Reads the first file, and the following ones if all are traces, which then belong to one
/// cluster. Also returns the number of files read.
async fn read(files: &[File]) -> (Incoming, usize) {
    let mut log = LogFiles::default();
    let mut size = 0.0;
    for file in files {
        size += file.size();
        if size > MAX_TRACE_BYTES as f64 {
            return (Incoming::TooLarge, files.len());
        }
        let Ok(bytes) = JsFuture::from(file.array_buffer()).await else {
            return (Incoming::Unreadable, log.texts.len() + 1);
        };
        let bytes = Uint8Array::new(&bytes).to_vec();
        let start = bytes[..bytes.len().min(MAX_FILE_BYTES)].to_vec();
        match trace::decode(bytes) {
            Ok(text) if is_trace(&file.name(), &text) => {
                log.names.push(file.name());
                log.texts.push(text);
            }
            Ok(text) if log.texts.is_empty() => return (scenario(text, &start), 1),
            Ok(_) => break,
            Err(why) => {
                let message = format!("{}: {why}", file.name());
                return (Incoming::Undecoded(whole(message)), files.len());
            }
        }
    }
    let count = log.texts.len();
    (Incoming::Log(log), count)
}

/// Returns an error about a file as a whole.
const fn whole(message: String) -> Error {
    Error {
        line: 1,
        column: 1,
        message,
    }
}

/// No scenario begins with a brace or contains `"nid":`, the field that names a trace's node.
fn is_trace(name: &str, text: &str) -> bool {
    let begin = text.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']);
    [".log", ".ndjson", ".jsonl"]
        .iter()
        .any(|end| name.ends_with(end))
        || begin.starts_with('{')
        || text.contains("\"nid\":")
        || text.contains("\\\"nid\\\":")
}

/// Parses `text`, which was decoded from `bytes`.
fn scenario(text: String, bytes: &[u8]) -> Incoming {
    if text.len() > MAX_FILE_BYTES {
        return Incoming::TooLarge;
    }
    if let Some(error) = trace::undecoded(bytes, &text) {
        return Incoming::Wrong(text, vec![error]);
    }
    if scenario::is_lecture(&text) {
        return match Lecture::parse(&text) {
            Ok(lecture) => Incoming::Lecture(lecture, text),
            Err(errors) => Incoming::Wrong(text, errors),
        };
    }
    match scenario::parse(&text) {
        Ok(scenario) => Incoming::Scenario(Rc::new(scenario), text),
        Err(errors) => Incoming::Wrong(text, errors),
    }
}

impl Work {
    /// Returns a callback that opens the first of the files, or all if they are traces.
    pub(super) fn take(&self) -> Callback<FileList> {
        let work = self.clone();
        Callback::from(move |files: FileList| {
            let files: Vec<File> = (0..files.length()).filter_map(|at| files.get(at)).collect();
            if files.is_empty() {
                return;
            }
            let work = work.clone();
            spawn_local(async move {
                let (incoming, read) = read(&files).await;
                let unread = read < files.len();
                work.took(incoming, &files[0].name(), unread.then_some(files.len()));
            });
        })
    }

    /// `of` is the number of chosen files, if only the first ones were read.
    fn took(&self, incoming: Incoming, name: &str, of: Option<usize>) {
        let noted = |note: Note| note.among(of);
        self.stop_checking();
        match incoming {
            Incoming::Scenario(scenario, text) => {
                let errors = wrong_lesson(&scenario);
                let is_lesson = scenario.lesson.is_some();
                match errors.is_empty() {
                    false => self.say(noted(Note::WrongLesson(errors.into()))),
                    // The note would cover the lesson's card.
                    true if is_lesson && of.is_none() => self.note.set(None),
                    true => self.say(noted(Note::Opened(scenario.title.clone()))),
                }
                self.run(text, scenario);
            }
            Incoming::Lecture(lecture, text) => {
                let title = if lecture.title.is_empty() {
                    name
                } else {
                    &lecture.title
                };
                let note = noted(Note::Opened(title.to_owned()));
                self.open_lecture_file(&text, lecture);
                self.say(note);
            }
            Incoming::Log(files) => self.check_log(Rc::new(files), Split::AtTestsAndNewStarts, of),
            // The editor could not say that other files were skipped.
            Incoming::Wrong(text, errors) if of.is_none() => self.show_wrong(text, errors),
            Incoming::Wrong(_, errors) => self.complain(noted(Note::Wrong(errors.into()))),
            Incoming::Undecoded(error) => self.complain(noted(Note::Wrong([error].into()))),
            Incoming::TooLarge => self.complain(noted(Note::TooLarge)),
            Incoming::Unreadable => self.complain(noted(Note::Unreadable)),
        }
    }

    /// Runs the scenario from its start, and remembers its text.
    pub(super) fn run(&self, text: String, scenario: Rc<Scenario>) {
        Store::Tab.remember(TEXT, &text);
        let own = Own {
            text,
            scenario: (*scenario).clone(),
        };
        let mut owns = self.own.borrow_mut();
        owns.insert(0, own);
        owns.truncate(2);
        drop(owns);
        self.forget_draft();
        self.editing.set(false);
        self.on_act.emit(Act::Open(scenario));
    }

    /// Shows an invalid scenario in the editor, unless that would overwrite the user's draft.
    fn show_wrong(&self, text: String, errors: Vec<Error>) {
        if self.has_written() {
            return self.complain(Note::Wrong(errors.into()));
        }
        self.note.set(None);
        self.set_draft(EditorDraft {
            text: text.replace("\r\n", "\n"),
            errors,
            by: Author::File,
            is_kept: false,
        });
        self.editing.set(true);
    }
}
