//! The runs before and after the shown one. *Undo* goes back to the previous run when the shown one has no action left,
//! so actions and new runs form one history.

use flotilla_simulator::scenario::Scenario;
use flotilla_simulator::sim::Config;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::SharedRun;

use crate::host::Clock;
use crate::session::controls::Controls;
use crate::session::open_run::OpenRun;
use crate::session::playback::origin::RunOrigin;
use crate::settings::StartingPoint;

/// The largest weight of checkpoints with which a run next to the shown one is kept as it is, in units of about a
/// hundred bytes. All other runs are kept like links, and simulated again when the user returns to them.
pub(crate) const WEIGHT_MAX: usize = if cfg!(test) { 2_000 } else { 200_000 };
/// The history always keeps this number of the latest runs.
const RECENT_RUNS: usize = 20;
/// Of the runs before these, so many stay that the user has made.
const OLDER_RUNS: usize = 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RunMove {
    /// Goes to the previous run. The next action drops the run that was left.
    Undo,
    /// Goes back by so many runs. Those that the user has made are never dropped.
    Back(usize),
    /// Goes to the run that the user has left last.
    Forward,
}

/// In both lists, the last run is next to the shown one.
#[derive(Default)]
pub(crate) struct RunHistory {
    earlier: Vec<KeptRun>,
    later: Vec<KeptRun>,
}

impl RunHistory {
    /// The latest run comes first. None is simulated until the user returns to it.
    pub(crate) fn of_stored(runs: Vec<SharedRun>) -> Self {
        Self {
            earlier: runs.into_iter().rev().map(KeptRun::of_stored).collect(),
            later: Vec::new(),
        }
    }

    pub(crate) const fn has_earlier(&self) -> bool {
        !self.earlier.is_empty()
    }

    pub(crate) const fn has_later(&self) -> bool {
        !self.later.is_empty()
    }

    /// Notes that a new run has replaced this one. The page's first run is dropped if the user did nothing in it, unless
    /// `keeps_untouched`.
    pub(crate) fn add(&mut self, replaced: OpenRun, keeps_untouched: bool) {
        self.end_redo();

        let replaced = KeptRun::new(replaced);
        if keeps_untouched || !replaced.is_bare || self.has_earlier() {
            self.push_earlier(replaced);
        }
    }

    /// Call this after each action. A run whose work the user has left, but not undone, becomes the previous one.
    pub(crate) fn end_redo(&mut self) {
        for run in std::mem::take(&mut self.later) {
            if run.is_made && !run.is_undone {
                self.push_earlier(run);
            }
        }
    }

    /// Makes the run that the user has just left the previous one, whether they have made it or not.
    pub(crate) fn keep_left_run(&mut self) {
        if let Some(run) = self.later.pop() {
            self.push_earlier(run);
        }
    }

    /// The move to the nearest run with the address of this starting point, or with `None` of none.
    pub(crate) fn move_to_start(&self, point: Option<StartingPoint>) -> Option<RunMove> {
        let has_point = |run: &KeptRun| run.starting_point == point;
        if self.later.last().is_some_and(has_point) {
            return Some(RunMove::Forward);
        }
        self.move_back_to(has_point)
    }

    /// The move past the runs that the user has only looked at. Without a run of their own, it leads to the previous one.
    pub(crate) fn move_to_own_run(&self) -> RunMove {
        self.move_back_to(|run| !run.is_guest && !run.is_bare)
            .unwrap_or(RunMove::Back(1))
    }

    fn move_back_to(&self, is_wanted: impl Fn(&KeptRun) -> bool) -> Option<RunMove> {
        let between = self.earlier.iter().rev().position(is_wanted)?;
        Some(RunMove::Back(between + 1))
    }

    /// Takes out the run to which a move leads. Call [`Self::leave`] once it is shown.
    pub(crate) fn take(&mut self, by: RunMove) -> Option<KeptRun> {
        match by {
            RunMove::Undo => self.earlier.pop(),
            RunMove::Back(count) => {
                let index = self.earlier.len().checked_sub(count)?;
                Some(self.earlier.remove(index))
            }
            RunMove::Forward => self.later.pop(),
        }
    }

    /// Keeps the run that was shown before a move, so that the opposite move leads to it.
    pub(crate) fn leave(&mut self, left: OpenRun, by: RunMove) {
        let left = KeptRun::new(left);
        match by {
            RunMove::Undo => push(
                &mut self.later,
                KeptRun {
                    is_undone: true,
                    ..left
                },
            ),
            RunMove::Back(count) => {
                let passed = self.earlier.split_off(self.earlier.len() + 1 - count);
                for run in [left].into_iter().chain(passed.into_iter().rev()) {
                    push(&mut self.later, run);
                }
            }
            RunMove::Forward => self.push_earlier(left),
        }
    }

    fn push_earlier(&mut self, mut run: KeptRun) {
        if let KeptForm::Whole(open) = &mut run.form {
            open.history.forget_undone();
        }
        // A recorded run needs its log, which can be very large.
        if run.is_recorded {
            self.earlier.retain(|other| !other.is_recorded);
        }
        push(&mut self.earlier, run);

        let recent = self
            .earlier
            .split_off(self.earlier.len().saturating_sub(RECENT_RUNS));
        self.earlier.retain(|older| older.is_made);
        self.earlier
            .drain(..self.earlier.len().saturating_sub(OLDER_RUNS));
        self.earlier.extend(recent);
    }
}

/// Only the last run of a list may keep its checkpoints.
fn push(runs: &mut Vec<KeptRun>, run: KeptRun) {
    let farther = runs.pop().map(KeptRun::without_checkpoints);
    runs.extend(farther);

    let is_heavy = matches!(&run.form, KeptForm::Whole(open) if open.playback.timeline().weight() > WEIGHT_MAX);
    runs.push(if is_heavy {
        run.without_checkpoints()
    } else {
        run
    });
}

pub(crate) struct KeptRun {
    form: KeptForm,
    starting_point: Option<StartingPoint>,
    is_guest: bool,
    is_recorded: bool,
    /// `true` if it is like the page's first run.
    is_bare: bool,
    /// `true` if the user has acted on it or prepared it.
    is_made: bool,
    /// `true` if the user has left it with *Undo*.
    is_undone: bool,
}

enum KeptForm {
    Whole(Box<OpenRun>),
    Linked(Box<LinkedForm>),
}

/// A run as a link holds it, and the things that a link lacks.
struct LinkedForm {
    shared: SharedRun,
    /// `None` for a run from the storage.
    origin: Option<RunOrigin>,
    /// For each branch, the number of steps that *Undo* leaves alone.
    prepared: Vec<usize>,
}

impl KeptRun {
    fn new(open: OpenRun) -> Self {
        let shared = open.playback.shared();
        let is_recorded = open.playback.origin.recorded.is_some();
        Self {
            starting_point: StartingPoint::in_address(open.playback.run().script()),
            is_guest: open.playback.origin.is_guest,
            is_recorded,
            is_bare: !is_recorded && is_bare(&shared.branches) && shared.stops().is_empty(),
            is_made: open.playback.is_made(),
            is_undone: false,
            form: KeptForm::Whole(Box::new(open)),
        }
    }

    fn of_stored(mut shared: SharedRun) -> Self {
        // Going back to a run must not begin its presentation.
        if let Some(presentation) = &mut shared.presentation {
            presentation.is_shown = false;
        }
        Self {
            starting_point: StartingPoint::in_address(&shared.branches[shared.shown]),
            is_guest: false,
            is_recorded: false,
            is_bare: false,
            is_made: true,
            is_undone: false,
            form: KeptForm::Linked(Box::new(LinkedForm {
                shared,
                origin: None,
                prepared: Vec::new(),
            })),
        }
    }

    /// A link can hold neither a trace nor the actions that wait for *Redo*, so such a run stays whole.
    fn without_checkpoints(self) -> Self {
        let form = match self.form {
            KeptForm::Whole(open) if !self.is_recorded && open.history.redoable().is_none() => {
                let branches = open.playback.timeline().branches().iter();
                let prepared = branches.map(|branch| open.history.prepared_steps(branch.id()));
                KeptForm::Linked(Box::new(LinkedForm {
                    prepared: prepared.collect(),
                    shared: open.playback.shared(),
                    origin: Some(open.playback.origin),
                }))
            }
            form => form,
        };
        Self { form, ..self }
    }

    /// The run, paused where the user left it.
    pub(crate) fn reopen(self, clock: Clock, controls: Controls) -> Result<OpenRun, Obstacle> {
        let mut open = match self.form {
            KeptForm::Whole(open) => *open,
            KeptForm::Linked(linked) => {
                let mut open = OpenRun::of_link(clock, &linked.shared, controls)?;
                let branches = open.playback.playhead.timeline.branches().iter();
                for (branch, &steps) in branches.zip(&linked.prepared) {
                    open.history.protect(branch.id(), steps);
                }
                match linked.origin {
                    Some(origin) => open.playback.restore_origin(origin),
                    None => open.playback.set_guest(false),
                }
                open
            }
        };
        open.playback.player.halt();
        Ok(open)
    }
}

/// Returns `true` if the branches hold nothing of the user's, like the page's first run. Such a run
/// never replaces a kept one.
pub(crate) fn is_bare(branches: &[Scenario]) -> bool {
    // Remembered runs began with an older proxy, or with leaders that append every retry.
    let mut in_turn = Config::fresh();
    in_turn.proxy.leader_last = false;
    let mut retrying = in_turn.clone();
    retrying.raft.append_once = false;
    let first_configs = [Config::fresh(), in_turn, retrying, Config::default()];

    branches.iter().all(|branch| {
        branch.is_live() && branch.steps.is_empty() && first_configs.contains(&branch.config)
    })
}
