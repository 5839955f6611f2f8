//! The [`Timeline`] owns the branches of a run and the playhead. This file plays the run forward,
//! carries out user steps, and switches between branches.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::{Advance, Scenario, Verb};
use flotilla_simulator::sim::obstacle::Obstacle;

use super::branch::{Branch, BranchId, ForkPoint};
use super::checkpoints::Granularity;
use super::journey::{Destination, Journey};
use super::mark::Before;
use super::moment::Moment;
use super::moves::known_end;

pub const BRANCHES_MAX: usize = 32;
/// A run stops above this [`World::weight`](flotilla_simulator::sim::World::weight): about ten million events of
/// an ordinary load, or 400 MB.
const WEIGHT_MAX: usize = 4_000_000;
/// A run also stops when [`World::pending_items`](flotilla_simulator::sim::World::pending_items) exceeds this. It is less
/// than [`WEIGHT_MAX`], because a message takes more memory than a log entry.
const PENDING_ITEMS_MAX: usize = 1_000_000;
const TICKS_BETWEEN_WEIGHINGS: u64 = 512;

/// `true` if the run must stop before memory runs out. To save time, it checks only every 512th tick. Playing and
/// journeys stop there; [`Timeline::step`] and [`Timeline::act`] do not check.
pub(super) fn is_too_large(run: &Run) -> bool {
    let world = run.world();
    run.ticks().is_multiple_of(TICKS_BETWEEN_WEIGHINGS)
        && (world.pending_items() > PENDING_ITEMS_MAX || world.weight() > WEIGHT_MAX)
}

/// The result of [`Timeline::play`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlayOutcome {
    /// The playhead has reached the requested time, or the end of the scenario.
    All,
    /// The limit of ticks came first: call again.
    Part,
    /// The run has reached its memory limit and cannot continue.
    TooLarge,
}

/// A run with its branches, and a playhead that can move to any of their moments.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// Oldest first. Never empty.
    pub(super) branches: Vec<Branch>,
    /// Index in `branches`.
    pub(super) shown: usize,
    /// The number of branches ever made, including discarded ones. It is the id of the next branch.
    pub(super) branches_made: u32,
    /// The run at the playhead. It is always on the shown branch.
    pub(super) run: Run,
    pub(super) journey: Option<Journey>,
    /// `true` during the journey to a newly shown branch, or to the moment at which a link opens.
    /// [`Timeline::act`] fails meanwhile.
    pub(super) switching: bool,
    /// The tick at which the memory of the checkpoints was last estimated.
    pub(super) weighed_at: u64,
}

impl Timeline {
    /// `run` must be at its start.
    pub fn new(run: Run) -> Self {
        Self::showing(vec![Branch::first(BranchId(0), &run)], 0, run)
    }

    fn showing(branches: Vec<Branch>, shown: usize, run: Run) -> Self {
        Self {
            branches_made: branches.len() as u32,
            branches,
            shown,
            run,
            journey: None,
            switching: false,
            weighed_at: 0,
        }
    }

    /// Builds a timeline from the scripts in a link, with the playhead at the start. A branch is
    /// simulated only as far as the playhead goes on it.
    ///
    /// Returns `None` if the scripts differ in seed or settings, if there are none or more than
    /// [`BRANCHES_MAX`], or if `shown` is not the index of one.
    pub fn of_branches(scripts: Vec<Arc<Scenario>>, shown: usize) -> Option<Self> {
        let first = scripts.first()?;
        let are_of_one_run = scripts
            .iter()
            .all(|script| script.seed == first.seed && script.config == first.config);
        if scripts.len() > BRANCHES_MAX || !are_of_one_run {
            return None;
        }

        let mut branches: Vec<Branch> = Vec::with_capacity(scripts.len());
        for script in scripts {
            let id = BranchId(branches.len() as u32);
            branches.push(Branch::of_script(id, script, &branches));
        }
        let run = branches.get(shown)?.start();
        Some(Self::showing(branches, shown, run))
    }

    /// Notes the end that a link reports for each branch, in the order of [`Timeline::branches`].
    /// Simulates nothing.
    pub fn set_linked_ends(&mut self, ends: &[Moment]) {
        for (branch, &end) in self.branches.iter_mut().zip(ends) {
            branch.set_linked_end(end);
        }
    }

    /// Replaces the default, [`Granularity::PAGE`].
    ///
    /// # Panics
    /// If a tick has already been simulated.
    #[must_use]
    pub fn with_granularity(mut self, granularity: Granularity) -> Self {
        for branch in &mut self.branches {
            assert_eq!(branch.end().tick, 0, "checkpoints exist already");
            branch.set_granularity(granularity);
        }
        self
    }

    /// Moves the playhead forward to `until`, by at most `max_ticks`. Calls `on_event` after each
    /// event.
    pub fn play(
        &mut self,
        until: Time,
        max_ticks: usize,
        on_event: &mut dyn FnMut(&Run),
    ) -> PlayOutcome {
        for tick in 0..max_ticks as u64 {
            if tick.is_multiple_of(TICKS_BETWEEN_WEIGHINGS) {
                self.keep_to_budget(self.run.ticks());
            }
            if is_too_large(&self.run) {
                return PlayOutcome::TooLarge;
            }
            if self.advance(until, on_event) == Advance::Idle {
                self.rest_until(until);
                return PlayOutcome::All;
            }
        }
        PlayOutcome::Part
    }

    /// Cancels any journey and moves to the next event. After the last event of a scenario, moves
    /// to its end.
    pub fn step(&mut self, on_event: &mut dyn FnMut(&Run)) {
        self.leave_journey();
        loop {
            match self.advance(Time(u64::MAX), on_event) {
                Advance::Script => {}
                Advance::Idle if !self.run.is_open_ended() => {
                    return self.rest_until(Time(u64::MAX));
                }
                Advance::Event | Advance::Idle => return,
            }
        }
    }

    fn advance(&mut self, until: Time, on_event: &mut dyn FnMut(&Run)) -> Advance {
        let before = Before::of(&self.run);
        let advance = self.run.advance(until);
        if advance == Advance::Event {
            on_event(&self.run);
        }
        if advance != Advance::Idle {
            self.branches[self.shown].observe_tick(&self.run, before);
        }
        advance
    }

    /// Advances the clock to `until`. Nothing may be due before that.
    pub fn rest_until(&mut self, until: Time) {
        let before = Before::of(&self.run);
        self.run.rest_until(until);
        self.branches[self.shown].observe_rest(&self.run, before);
    }

    /// Lets the shown branch continue after the end of its scenario.
    pub fn extend(&mut self) {
        self.run.extend();
        self.branches[self.shown].goes_on = true;
    }

    /// Appends [`Scenario::card_steps`] to the script of the shown branch: the steps that a lesson
    /// holds back while the user solves a task. Does nothing during a journey, or if the branch has
    /// reached the time of the first such step, because the remaining steps may make no sense
    /// without it.
    pub fn continue_script(&mut self) {
        let branch = &mut self.branches[self.shown];
        let first = branch.script.card_steps.first();
        let is_to_come = first.is_some_and(|step| step.at > branch.known_until());
        if is_to_come && self.journey.is_none() {
            let script = Arc::make_mut(&mut branch.script);
            script.steps.append(&mut script.card_steps);
            branch.update_script(&mut self.run);
        }
    }

    /// Checks that the user can do `verb` at the playhead.
    ///
    /// # Errors
    /// The reason why that is impossible.
    pub fn check(&self, verb: &Verb) -> Result<(), Obstacle> {
        if self.is_in_the_past() && self.branches.len() == BRANCHES_MAX {
            return Err(Obstacle::TooManyBranches(BRANCHES_MAX));
        }
        if self.switching {
            return Err(Obstacle::BranchOnItsWay);
        }
        self.run.check(verb)
    }

    /// `true` if the branch has simulated ticks or user steps after the playhead, so that a new user step must
    /// fork.
    fn is_in_the_past(&self) -> bool {
        let branch = &self.branches[self.shown];
        self.run.ticks() < branch.known().tick
            || branch.has_user_steps_after(self.run.steps_taken())
    }

    /// Adds `verb` to the script as a user step at the playhead, and takes that step.
    ///
    /// If the playhead is in the past, the step forks a new branch and shows it. The old branch stays unchanged. The
    /// new one keeps the later steps of the scenario file, but not the later user steps.
    ///
    /// # Errors
    /// The reason why the user step is impossible. Nothing has changed then.
    pub fn act(&mut self, verb: Verb) -> Result<(), String> {
        self.act_observed(verb, &mut |_| {})
    }

    /// Like [`Timeline::act`], and calls `on_event` after each event that the user step causes.
    ///
    /// # Errors
    /// The reason why the step is impossible. Nothing has changed then.
    pub fn act_observed(
        &mut self,
        verb: Verb,
        on_event: &mut dyn FnMut(&Run),
    ) -> Result<(), String> {
        self.check(&verb)?;

        let is_past = self.is_in_the_past();
        let mut run = self.run.clone();
        self.journey = None;
        if is_past {
            self.fork_at(&mut run);
        }

        let branch = &mut self.branches[self.shown];
        let mut before = Before::of(&run);
        // This does not fail: `check` has accepted the verb.
        run.add_step_observed(verb, &mut |run| {
            branch.observe_tick(run, before);
            before = Before::of(run);
            on_event(run);
        })?;

        branch.script = run.script().clone();
        branch.goes_on = run.is_open_ended();
        self.run = run;
        Ok(())
    }

    /// A copy of the run as a user step would find it: without the later user steps.
    pub fn run_for_action(&self) -> Run {
        let mut run = self.run.clone();
        run.follow(Arc::new(without_later_user_steps(
            &self.branches[self.shown].script,
            run.steps_taken(),
        )));
        run
    }

    /// Shows a new branch that begins at `run`. The later user steps stay on the old branch.
    fn fork_at(&mut self, run: &mut Run) {
        let branch = &self.branches[self.shown];
        let taken = run.steps_taken();
        run.follow(Arc::new(without_later_user_steps(&branch.script, taken)));

        let fork = branch.fork(BranchId(self.branches_made), self.parent_for_fork(run), run);
        self.branches_made += 1;
        self.branches.push(fork);
        self.shown = self.branches.len() - 1;
    }

    /// The shown branch, or its ancestor if `run` is still in the past that they share.
    fn parent_for_fork(&self, run: &Run) -> BranchId {
        let mut branch = &self.branches[self.shown];
        while run.steps_taken() <= branch.begin.step
            && run.world().now() <= branch.begin.at
            && let Some(index) = branch.parent.and_then(|id| self.index_of(id))
        {
            branch = &self.branches[index];
        }
        branch.id
    }

    /// Switches to another branch, and starts a journey to the current time on it, or to its end if
    /// that is earlier.
    pub fn show(&mut self, id: BranchId) {
        let Some(index) = self.index_of(id) else {
            return;
        };
        if index == self.shown {
            return;
        }
        self.shown = index;
        let branch = &self.branches[index];
        let destination = match self.run.world().now() {
            at if at < branch.known_until() => Destination::Time(at),
            _ => known_end(branch),
        };
        self.journey = Journey::new(branch, None, destination);
        // The old run belongs to the other branch, so the playhead waits at the journey's start.
        if let Some(journey) = &self.journey {
            self.run = journey.run.clone();
            self.switching = true;
        }
    }

    /// Removes a branch. Its parent adopts its children.
    ///
    /// # Errors
    /// If the branch is shown.
    pub fn discard(&mut self, id: BranchId) -> Result<(), String> {
        if id == self.branch().id {
            return Err(Obstacle::BranchShown.into());
        }
        if let Some(index) = self.index_of(id) {
            let removed = self.branches.remove(index);
            if index < self.shown {
                self.shown -= 1;
            }
            self.reparent_children(&removed);
        }
        Ok(())
    }

    /// Attaches the children of a removed branch to its parent. If it was the root, the oldest
    /// child becomes the root and adopts the others.
    pub(super) fn reparent_children(&mut self, removed: &Branch) {
        let mut parent = removed.parent;
        let mut begin = removed.begin;
        let children = self.branches.iter_mut();
        for branch in children.filter(|branch| branch.parent == Some(removed.id)) {
            if parent.is_none() {
                parent = Some(branch.id);
                begin = branch.begin;
                branch.parent = None;
                branch.begin = ForkPoint::default();
            } else {
                branch.parent = parent;
                branch.begin = branch.begin.min(begin);
            }
        }
    }

    pub(super) fn index_of(&self, id: BranchId) -> Option<usize> {
        self.branches.iter().position(|branch| branch.id == id)
    }
}

impl Timeline {
    /// The run at the playhead.
    pub const fn run(&self) -> &Run {
        &self.run
    }

    /// The total length of the shown branch's outages, up to the playhead.
    pub fn time_without_commits(&self) -> Span {
        let branch = self.branch();
        let now = self.run.world().now();
        branch.metrics().time_without_commits(now, branch.end().at)
    }

    /// The run at the start of the shown branch.
    pub fn start(&self) -> Run {
        self.branch().start()
    }

    /// The run at a checkpoint of the shown branch before the event with this number, or at its
    /// start. The playhead does not move.
    pub fn run_before(&self, event: u64) -> Run {
        let branch = self.branch();
        // A tick is an event or a step of the script, so an event never has a higher number than its tick.
        branch.restore(branch.checkpoints.at_or_before(event.saturating_sub(1)))
    }

    /// The run at the last checkpoint up to the playhead for which `condition` is false, or at the
    /// start. A search for the moment when the condition became true begins there.
    pub fn last_checkpoint_without(&self, condition: &dyn Fn(&Run) -> bool) -> Run {
        let branch = self.branch();
        let earlier = branch.checkpoints.up_to(self.run.ticks());
        let last = earlier.iter().rev().find(|run| !condition(run));
        branch.restore(last.unwrap_or_else(|| branch.checkpoints.at_or_before(0)))
    }

    /// The first checkpoint of the shown branch after `tick`. Pass a clone of it to
    /// [`Timeline::update_script`] before advancing it.
    pub(crate) fn checkpoint_after(&self, tick: u64) -> Option<&Run> {
        self.branch().checkpoints.after(tick).map(|run| &**run)
    }

    /// Gives `run`, a past moment of the shown branch, the branch's current script with all later
    /// user steps.
    pub fn update_script(&self, run: &mut Run) {
        self.branch().update_script(run);
    }

    /// The position of the playhead.
    pub fn moment(&self) -> Moment {
        Moment::of(&self.run)
    }

    /// The shown branch.
    pub fn branch(&self) -> &Branch {
        &self.branches[self.shown]
    }

    /// Oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// `true` while a jump is unfinished. Call [`Timeline::work`] until it is `false`.
    pub const fn is_under_way(&self) -> bool {
        self.journey.is_some()
    }
}

/// Keeps the first `taken` steps, and the later steps that come from the scenario file.
fn without_later_user_steps(script: &Scenario, taken: usize) -> Scenario {
    let mut script = script.clone();
    let mut index = 0;
    script.steps.retain(|step| {
        index += 1;
        index <= taken || !step.is_by_user()
    });
    script
}
