//! Files that the user opens: scenarios and traces.

use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use web_sys::FileList;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::editing::{Author, EditorDraft, wrong_lesson};
use super::note::Note;
use super::own::Own;
use super::work::Work;

use crate::scenario::{self, Error, MAX_FILE_BYTES, Scenario};
use crate::trace::{self, MAX_TRACE_BYTES, Trace};
use crate::ui::session::act::Act;
use crate::ui::widgets::hooks::Store;

/// The tab's storage key for the last opened scenario, in its author's text.
pub(super) const TEXT: &str = "flotilla-text";

enum Incoming {
    /// A scenario, and its text.
    Scenario(Rc<Scenario>, String),
    /// A trace.
    Trace(Trace),
    /// The text is no scenario: all that is wrong with it.
    Wrong(String, Vec<Error>),
    /// The text is no trace: all that is wrong with it.
    WrongTrace(Vec<Error>),
    /// It has more bytes than it may have.
    TooLarge,
    /// The browser could not read it.
    Unreadable,
}

/// Reads the first of the files, and the others if they are traces too: those are of one cluster. Tells what
/// came of them, and how many were read.
async fn read(files: &[File]) -> (Incoming, usize) {
    let mut texts = Vec::new();
    let mut size = 0.0;
    for file in files {
        size += file.size();
        if size > MAX_TRACE_BYTES as f64 {
            return (Incoming::TooLarge, files.len());
        }
        let Ok(bytes) = JsFuture::from(file.array_buffer()).await else {
            return (Incoming::Unreadable, texts.len() + 1);
        };
        let bytes = Uint8Array::new(&bytes).to_vec();
        let start = bytes[..bytes.len().min(MAX_FILE_BYTES)].to_vec();
        match trace::decode(bytes) {
            Ok(text) if is_trace(&text) => texts.push(text),
            Ok(text) if texts.is_empty() => return (scenario(text, &start), 1),
            Ok(_) => break,
            Err(why) => {
                let message = format!("{}: {why}", file.name());
                return (Incoming::WrongTrace(vec![whole(message)]), files.len());
            }
        }
    }
    let parts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let incoming = match trace::parse_cluster(&parts) {
        Ok(trace) => Incoming::Trace(trace),
        Err(errors) => {
            let errors = errors.into_iter().map(|(place, error)| match parts.len() {
                1 => error,
                _ => Error {
                    message: format!("{}: {}", files[place].name(), error.message),
                    ..error
                },
            });
            Incoming::WrongTrace(errors.collect())
        }
    };
    (incoming, parts.len())
}

/// An error of a file as a whole.
const fn whole(message: String) -> Error {
    Error {
        line: 1,
        column: 1,
        message,
    }
}

/// No scenario begins with a brace, and none has the field in which an event of a trace names its node.
fn is_trace(text: &str) -> bool {
    let begin = text.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']);
    begin.starts_with('{') || text.contains("\"nid\":") || text.contains("\\\"nid\\\":")
}

/// The scenario of a text, and the bytes that it had in the file.
fn scenario(text: String, bytes: &[u8]) -> Incoming {
    if text.len() > MAX_FILE_BYTES {
        return Incoming::TooLarge;
    }
    if let Some(error) = trace::undecoded(bytes, &text) {
        return Incoming::Wrong(text, vec![error]);
    }
    match scenario::parse(&text) {
        Ok(scenario) => Incoming::Scenario(Rc::new(scenario), text),
        Err(errors) => Incoming::Wrong(text, errors),
    }
}

/// The trace's name, and the server that stands for each of its nodes.
fn title(names: &str, trace: &Trace) -> String {
    let renamed = trace.renamed().map(|(id, name)| format!("{id} = {name}"));
    let renamed = renamed.collect::<Vec<_>>().join(", ");
    match renamed.as_str() {
        "" => names.to_owned(),
        _ => format!("{names} ({renamed})"),
    }
}

impl Work {
    /// Takes a file that is opened: of several, the first, or all if they are traces.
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
                let names: Vec<String> = files[..read].iter().map(File::name).collect();
                let unread = read < files.len();
                work.took(incoming, &names.join(", "), unread.then_some(files.len()));
            });
        })
    }

    /// That came of the files of these names, which are not all that were opened if it tells `of` how many.
    fn took(&self, incoming: Incoming, names: &str, of: Option<usize>) {
        let noted = |note| match of {
            None => note,
            Some(count) => Note::FirstOf(count, Box::new(note)),
        };
        match incoming {
            Incoming::Scenario(scenario, text) => {
                let errors = wrong_lesson(&scenario);
                let is_lesson = scenario.lesson.is_some();
                match errors.is_empty() {
                    false => self.say(noted(Note::WrongLesson(errors.into()))),
                    // A lesson shows its card, which the note would cover.
                    true if is_lesson && of.is_none() => self.note.set(None),
                    true => self.say(noted(Note::Opened(scenario.title.clone()))),
                }
                self.run(text, scenario);
            }
            Incoming::Trace(trace) => {
                self.editing.set(false);
                self.forget();
                self.say(noted(Note::Opened(title(names, &trace))));
                self.on_act.emit(Act::OpenTrace(trace));
            }
            // In the editor one would not see that there were others.
            Incoming::Wrong(text, errors) if of.is_none() => self.show_wrong(text, errors),
            Incoming::Wrong(_, errors) | Incoming::WrongTrace(errors) => {
                self.complain(noted(Note::Wrong(errors.into())));
            }
            Incoming::TooLarge => self.complain(noted(Note::TooLarge)),
            Incoming::Unreadable => self.complain(noted(Note::Unreadable)),
        }
    }

    /// A run of the scenario, from its start.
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

    /// A text that is no scenario is shown where it can be mended, if nobody has written there.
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
