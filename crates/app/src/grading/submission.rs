//! One student's run with its result. The submission is a row of the table, or an opened link.

use std::rc::Rc;

use flotilla_grading::{GradedSubmission, Inbox, check_assignment};
use flotilla_raft::Time;
use flotilla_simulator::scenario::Step;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::SharedRun;

use super::{Assignment, handed_in};
use crate::context::Context;
use crate::host::{Clock, LocalFuture};
use crate::job::JobKind;
use crate::memory::LinkedRun;
use crate::note::Arrival;
use crate::screen::Screen;
use crate::session::Session;
use crate::session::act::Act;

pub struct HomeworkVerdict {
    pub work: GradedSubmission,
    pub assignment: Rc<Assignment>,
    /// `false` if the assignment came from the link itself.
    pub is_by_own: bool,
    /// The place in the table.
    pub row: Option<usize>,
}

pub struct WatchedWork {
    pub(crate) run: LinkedRun,
    /// `None` while a link is being graded, and if it has no homework.
    pub verdict: Option<Rc<HomeworkVerdict>>,
    /// The position, among the experiments, of the one whose notes stand beside the run.
    pub experiment: usize,
    /// The position of the kept moment whose run is shown.
    pub moment: Option<usize>,
    /// The position of the task that the lecturer has chosen to watch.
    pub(super) task: Option<usize>,
}

impl WatchedWork {
    pub(super) fn new(clock: Clock) -> Self {
        Self {
            run: LinkedRun::new(Session::for_watching(clock)),
            verdict: None,
            experiment: 0,
            moment: None,
            task: None,
        }
    }

    /// `true` if the homework has experiments, so the student's notes stand beside the run.
    pub fn has_notes(&self) -> bool {
        self.verdict
            .as_ref()
            .is_some_and(|verdict| !verdict.work.notes.is_empty())
    }

    /// Shows a signed link, and grades it by the lecturer's `own` assignment if that is the same lesson.
    pub(crate) fn open_link(
        &mut self,
        address: &str,
        shared: SharedRun,
        own_assignment: Option<Rc<Assignment>>,
        cx: &mut Context,
    ) -> Result<Option<LocalFuture<HomeworkVerdict>>, Obstacle> {
        let first = shared.branches[0].clone();
        let student = shared.student.clone().unwrap_or_default();
        self.show(shared, cx)?;
        self.verdict = None;
        self.run.set_link(Screen::Submission, address);

        let own_assignment = own_assignment.filter(|assignment| {
            first
                .lesson
                .iter()
                .any(|lesson| lesson.id == assignment.lesson.id)
        });
        let is_by_own = own_assignment.is_some();
        let mut inbox = Inbox::default();
        inbox.add_links("link", &format!("#{address}"));
        let assignment = own_assignment.or_else(|| Assignment::of(&first));
        let Some((assignment, submission)) = assignment.zip(inbox.submissions().pop()) else {
            self.run.set_arrival(Some(Arrival::Shared));
            return Ok(None);
        };
        let job = cx.start_job(JobKind::GradeLink, first.title);
        Ok(Some(Box::pin(async move {
            let pause = async || job.pause(0.5).await;
            let work = match check_assignment(&assignment.scenario, &pause).await {
                Ok(()) => GradedSubmission::of(&assignment.scenario, submission, &pause).await,
                Err(mistake) => GradedSubmission::refused(student, mistake),
            };
            job.finish(HomeworkVerdict {
                work,
                assignment,
                is_by_own,
                row: None,
            })
            .await
        })))
    }

    /// Plays the verdict's work on a task, from just before the student's first step.
    pub(super) fn watch(
        &mut self,
        verdict: Rc<HomeworkVerdict>,
        task: Option<usize>,
        cx: &mut Context,
    ) {
        let Some(mut shared) = verdict.work.shown_run(task) else {
            return;
        };
        // A signed run skips to a task that the student tried, even if the lecturer chose another.
        let is_tried = shared.branches[shared.shown]
            .steps
            .iter()
            .any(Step::is_by_user);
        if !is_tried && task.is_some() {
            shared.student = None;
        }
        let link = self.run.link().map(|(_, address)| address.to_owned());
        if self.show(shared, cx).is_ok() {
            // Playing cannot fail.
            let _ = self.run.session.act(Act::Play);
            if verdict.row.is_none() {
                self.run
                    .set_link(Screen::Submission, &link.unwrap_or_default());
            }
            self.verdict = Some(verdict);
            self.task = task;
        }
    }

    /// Shows the notes on an experiment, and the run at one of their moments if they have it.
    pub(super) fn read_notes(&mut self, experiment: usize, moment: usize) {
        let Some(notes) = self
            .verdict
            .as_ref()
            .and_then(|verdict| verdict.work.notes.get(experiment))
        else {
            return;
        };
        self.experiment = experiment;
        self.task = None;
        self.moment = None;
        let link = self.run.link().map(|(_, address)| address.to_owned());
        if let Some(kept) = notes.moments.get(moment)
            && self
                .run
                .session
                .act(Act::OpenLink(Rc::new(kept.run().clone())))
                .is_ok()
        {
            self.moment = Some(moment);
            self.run
                .set_link(Screen::Submission, &link.unwrap_or_default());
        }
    }

    fn show(&mut self, mut shared: SharedRun, cx: &mut Context) -> Result<(), Obstacle> {
        let start = handed_in::start(&shared);
        if let Some((branch, _)) = start {
            shared.shown = branch;
            shared.tick = 0;
            shared.at = Time::ZERO;
        }
        keep_shown_cluster(&mut shared);
        self.run.session.act(Act::OpenLink(Rc::new(shared)))?;
        if let Some((_, at)) = start {
            self.run.session.act(Act::Seek(at))?;
        }
        self.experiment = 0;
        self.moment = None;
        cx.jobs.end(JobKind::GradeLink);
        cx.show(Screen::Submission);
        Ok(())
    }
}

/// The branches of one run share a cluster, but the tasks of one homework need not.
fn keep_shown_cluster(shared: &mut SharedRun) {
    let shown = shared.branches[shared.shown].clone();
    for place in (0..shared.branches.len()).rev() {
        let branch = &shared.branches[place];
        if branch.seed != shown.seed || branch.config != shown.config {
            shared.branches.remove(place);
            if place < shared.ends.len() {
                shared.ends.remove(place);
            }
            shared.shown -= usize::from(place < shared.shown);
        }
    }
}
