//! *Your Raft*: checks the log of a real cluster, and keeps its run. The browser never stores a log.

use std::rc::Rc;

use flotilla_simulator::scenario::{Advance, BareRun};
use flotilla_trace::{self as trace, CheckedRun, FileError, Split};

use crate::context::Context;
use crate::effect::{PageEffect, SiteFile};
use crate::host::{Clock, LocalFuture};
use crate::job::{Job, JobKind, SLICE};
use crate::note::Note;
use crate::route::Route;
use crate::screen::{Place, Screen};
use crate::session::Session;
use crate::session::act::Act;
use crate::session::recorded::{CheckedLog, LogFile, RecordedRun, file_names};

/// The share of the progress bar for reading; the rest is for the checks.
const READING: f64 = 0.75;

/// The end of a check.
pub struct LogResult {
    log: Result<CheckedLog, Note>,
    /// The number of chosen files, if not all were read.
    chosen: Option<usize>,
    is_example: bool,
}

pub(crate) struct YourRaft {
    pub(crate) session: Session,
    shows_example: bool,
    awaits_example: bool,
}

impl YourRaft {
    pub(crate) fn new(clock: Clock) -> Self {
        Self {
            session: Session::new(clock),
            shows_example: false,
            awaits_example: false,
        }
    }

    pub(crate) fn log_name(&self) -> Option<String> {
        self.session
            .run()
            .recorded
            .map(|run| file_names(&run.log.files))
    }

    pub(crate) fn route(&self, screen: Screen) -> Route {
        match screen {
            _ if self.awaits_example => Route::ExampleLog,
            Screen::Report if self.shows_example => Route::ExampleLog,
            Screen::Report => Route::Report,
            _ => Route::YourRaft,
        }
    }

    pub(crate) fn show_start(&mut self, cx: &mut Context) {
        self.stop_example(cx);
        cx.show(Screen::YourRaft);
    }

    pub(crate) fn show_report(&mut self, cx: &mut Context) {
        if self.log_name().is_some() {
            self.stop_example(cx);
            cx.show(Screen::Report);
        } else {
            self.show_start(cx);
            cx.note = Some(Note::AsksForLog);
        }
    }

    pub(crate) fn show_example(&mut self, cx: &mut Context) {
        if self.shows_example {
            return cx.show(Screen::Report);
        }
        cx.show(Screen::YourRaft);
        self.awaits_example = true;
        cx.effects.push(PageEffect::Fetch(SiteFile::ExampleLog));
    }

    pub(crate) fn stop_example(&mut self, cx: &mut Context) {
        if std::mem::take(&mut self.awaits_example) {
            cx.jobs.end(JobKind::CheckLog);
        }
    }

    pub(crate) fn check_example(
        &mut self,
        text: Result<String, String>,
        cx: &mut Context,
    ) -> Option<LocalFuture<LogResult>> {
        if !self.awaits_example {
            return None;
        }
        match text {
            Ok(text) => {
                let files = Rc::new([LogFile::new(SiteFile::ExampleLog.path(), text)]);
                Some(start(files, Split::AtTests, None, true, cx))
            }
            Err(why) => {
                self.awaits_example = false;
                cx.note = Some(Note::Unfetched(why));
                None
            }
        }
    }

    pub(crate) fn check(
        &mut self,
        files: Vec<LogFile>,
        chosen: Option<usize>,
        cx: &mut Context,
    ) -> LocalFuture<LogResult> {
        self.stop_example(cx);
        if cx.screen() != Screen::Report {
            cx.show(Screen::YourRaft);
        }
        start(files.into(), Split::AtTestsAndNewStarts, chosen, false, cx)
    }

    /// Reads the shown log again, with servers that all start anew as a restart.
    pub(crate) fn check_as_one_cluster(&self, cx: &mut Context) -> Option<LocalFuture<LogResult>> {
        let files = self.session.run().recorded?.log.files.clone();
        Some(start(files, Split::AtTests, None, self.shows_example, cx))
    }

    /// Opens the worst run of the log. A user who has gone to another place stays there.
    pub(crate) fn checked(&mut self, result: LogResult, cx: &mut Context) {
        cx.jobs.end(JobKind::CheckLog);
        self.awaits_example = false;
        let log = match result.log {
            Ok(log) => Rc::new(log),
            Err(note) => {
                cx.note = Some(note.among(result.chosen));
                return;
            }
        };

        let name = file_names(&log.files);
        let worst = CheckedRun::worst_first(&log.runs)[0];
        // Opening a trace cannot fail.
        let _ = self
            .session
            .act(Act::OpenTrace(RecordedRun::new(log, worst)));
        self.shows_example = result.is_example;

        if cx.screen().place() == Place::YourRaft {
            cx.show(Screen::Report);
            cx.note = result
                .chosen
                .map(|_| Note::Opened(name).among(result.chosen));
        }
    }

    /// Call this after an act: it may have gone back to another log.
    pub(crate) fn follow_session(&mut self) {
        self.shows_example &= self.log_name() == Some(SiteFile::ExampleLog.path());
    }
}

fn start(
    files: Rc<[LogFile]>,
    split: Split,
    chosen: Option<usize>,
    is_example: bool,
    cx: &mut Context,
) -> LocalFuture<LogResult> {
    let job = cx.start_job(JobKind::CheckLog, file_names(&files));
    Box::pin(async move {
        let log = check(&files, split, &job).await.map_err(|errors| {
            let named = errors.into_iter().map(|(file, mut error)| {
                if files.len() > 1 {
                    error.message = format!("{}: {}", files[file].name, error.message);
                }
                error
            });
            Note::Errors(named.collect())
        });
        job.finish(LogResult {
            log,
            chosen,
            is_example,
        })
        .await
    })
}

async fn check(
    files: &Rc<[LogFile]>,
    split: Split,
    job: &Job,
) -> Result<CheckedLog, Vec<FileError>> {
    let texts: Vec<&str> = files.iter().map(|file| file.text.as_str()).collect();
    let read = trace::read_with_pauses(&texts, split, async |done| job.pause(READING * done).await)
        .await?;

    let event_count: u64 = read
        .runs
        .iter()
        .map(|trace| trace.recording().events.len() as u64)
        .sum();
    let mut done = 0;
    let mut runs = Vec::new();
    for trace in read.runs {
        let mut run = BareRun::of_trace(&trace);
        while run.advance(trace.end()) != Advance::Idle {
            done += 1;
            if done % SLICE == 0 {
                job.pause(READING + (1.0 - READING) * done as f64 / event_count as f64)
                    .await;
            }
        }
        runs.push(CheckedRun::new(trace, &run));
    }

    Ok(CheckedLog {
        files: files.clone(),
        runs,
        remarks: read.remarks,
    })
}
