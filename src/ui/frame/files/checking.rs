//! Reads and checks the log of a real cluster in slices, so that the page keeps responding.

use std::rc::Rc;

use gloo_timers::future::TimeoutFuture;
use js_sys::Date;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::links::show;
use super::note::Note;
use super::work::Work;
use crate::scenario::{Advance, Error, Run};
use crate::trace::{self, FileError, Split, Trace, Verdict};
use crate::ui::session::act::Act;
use crate::ui::session::recorded::{CheckedLog, RecordedRun};
use crate::ui::widgets::fetch;

/// The time between two pauses in ms. A hidden tab gets only one timer a second.
const VISIBLE_MILLIS: f64 = 30.0;
const HIDDEN_MILLIS: f64 = 1_000.0;
/// Number of events between two looks at the clock.
const SLICE: u64 = 128;
/// The share of the progress bar for reading; the rest is for the checks.
const READING: f64 = 0.75;
const EXAMPLE: &str = "example.log";

/// The names and texts of the files of one cluster.
#[derive(Default)]
pub(super) struct LogFiles {
    pub(super) names: Vec<String>,
    pub(super) texts: Vec<String>,
}

/// Hands control to the browser from time to time, and shows the progress.
struct Pacer {
    work: Work,
    name: String,
    /// The value of `work.checks` when this check began.
    check: u32,
    resumed: f64,
}

impl Pacer {
    async fn pause(&mut self, done: f64) {
        let document = web_sys::window().and_then(|window| window.document());
        let is_hidden = document.is_some_and(|document| document.hidden());
        if Date::now() - self.resumed
            < if is_hidden {
                HIDDEN_MILLIS
            } else {
                VISIBLE_MILLIS
            }
        {
            return;
        }
        self.work
            .say(Note::Checking(self.name.clone(), (done * 100.0) as u8));
        TimeoutFuture::new(0).await;
        if *self.work.checks.borrow() != self.check {
            // Nothing wakes this task again, so the executor drops it.
            std::future::pending::<()>().await;
        }
        self.resumed = Date::now();
    }
}

async fn check(
    files: &LogFiles,
    split: Split,
    pacer: &mut Pacer,
) -> Result<CheckedLog, Vec<FileError>> {
    let texts: Vec<&str> = files.texts.iter().map(String::as_str).collect();
    let file = trace::read_with_pauses(&texts, split, async |done| {
        pacer.pause(READING * done).await
    })
    .await?;
    let length = |trace: &Trace| trace.recording().events.len() as u64;
    let (all, mut done) = (file.runs.iter().map(length).sum::<u64>(), 0);
    let mut runs = Vec::new();
    for trace in file.runs {
        let mut run = Run::of_trace(&trace);
        while run.advance(trace.end()) != Advance::Idle {
            done += 1;
            if done % SLICE == 0 {
                pacer
                    .pause(READING + (1.0 - READING) * done as f64 / all as f64)
                    .await;
            }
        }
        let verdict = Verdict::of(&trace, &run);
        runs.push((trace, verdict));
    }
    Ok(CheckedLog {
        files: files.names.clone(),
        runs,
        remarks: file.remarks,
        on_same_cluster: Callback::noop(),
    })
}

impl Work {
    /// Abandons the check that is under way, if any. Returns the number for the next one.
    pub(super) fn stop_checking(&self) -> u32 {
        *self.checks.borrow_mut() += 1;
        *self.checks.borrow()
    }

    /// Opens the worst run in the files. `of` is the number of chosen files, if these are not all.
    pub(super) fn check_log(&self, files: Rc<LogFiles>, split: Split, of: Option<usize>) {
        let mut pacer = Pacer {
            work: self.clone(),
            name: files.names.join(", "),
            check: self.stop_checking(),
            resumed: Date::now(),
        };
        spawn_local(async move {
            let checked = check(&files, split, &mut pacer).await;
            let work = pacer.work;
            let mut log = match checked {
                Ok(log) => log,
                Err(errors) => {
                    let named = |(file, error): FileError| match files.names.len() {
                        1 => error,
                        _ => Error {
                            message: format!("{}: {}", files.names[file], error.message),
                            ..error
                        },
                    };
                    return work
                        .complain(Note::Wrong(errors.into_iter().map(named).collect()).among(of));
                }
            };
            // The texts are large, so they stay only if the page can ask for them.
            if log.runs.iter().any(|(trace, _)| trace.starts_anew()) {
                let work = work.clone();
                log.on_same_cluster =
                    Callback::from(move |()| work.check_log(files.clone(), Split::AtTests, None));
            }
            work.editing.set(false);
            work.forget();
            if of.is_some() {
                work.say(Note::Opened(pacer.name).among(of));
            }
            let place = log.worst_first().next().unwrap_or_default();
            work.on_act.emit(Act::OpenTrace(RecordedRun {
                log: Rc::new(log),
                place,
            }));
        });
    }

    pub(super) fn check_example(&self) {
        let work = self.clone();
        spawn_local(async move {
            let text = fetch::text(EXAMPLE).await;
            // The same address can then be opened again.
            show("");
            match text {
                Ok(text) => {
                    let (names, texts) = (vec![EXAMPLE.to_owned()], vec![text]);
                    work.check_log(Rc::new(LogFiles { names, texts }), Split::AtTests, None);
                }
                Err(why) => work.say(Note::Unfetched(why)),
            }
        });
    }
}
