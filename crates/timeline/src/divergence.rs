//! Finds the first tick at which two branches differ. The search replays both side by side and
//! compares the digests (hashes) of their worlds.

use flotilla_raft::Time;
use flotilla_simulator::explain::wording::{EventLine, event_line};
use flotilla_simulator::scenario::{Advance, Run};
use flotilla_text::i18n::Lang;

use super::branch::{Branch, BranchId};
use super::compare::Pair;
use super::moment::Moment;

/// The first difference between two branches.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Divergence {
    /// The last moment that both share.
    pub last: Moment,
    /// The time and an English description of the next tick in each branch.
    pub next: Pair<(Time, String)>,
    /// The same descriptions, for any language. `None` if there are no words for the tick.
    pub happened: Box<Pair<Option<EventLine>>>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum DivergenceStatus {
    /// Progress from 0 to 1.
    UnderWay(f32),
    /// The branches are equal as far as both have been simulated.
    NotYet,
    At(Divergence),
}

/// A search that works in portions. After [`DivergenceStatus::NotYet`], it can continue when both
/// branches have grown.
#[derive(Clone, Debug)]
pub struct DivergenceSearch {
    branches: Pair<BranchId>,
    /// The branches are equal up to these runs, until the search finds the parting.
    runs: Pair<Run>,
    /// The starting tick, for measuring progress.
    from: u64,
    parted: DivergenceStatus,
}

impl DivergenceSearch {
    /// Starts at the last checkpoint that is equal in both branches.
    pub fn new(one: &Branch, other: &Branch) -> Self {
        let mut tick = one.end().tick.min(other.end().tick);
        let runs = loop {
            let kept = [one, other].map(|branch| branch.checkpoints.at_or_before(tick));
            let [a, b] = kept.map(|run| run.ticks());
            let same = a == b && kept[0].world().digest() == kept[1].world().digest();
            if same || a.max(b) == 0 {
                break [one.restore(kept[0]), other.restore(kept[1])];
            }
            tick = if a == b { a - 1 } else { a.min(b) };
        };
        Self {
            branches: [one.id(), other.id()],
            from: runs[0].ticks(),
            runs,
            parted: DivergenceStatus::UnderWay(0.0),
        }
    }

    pub const fn branches(&self) -> Pair<BranchId> {
        self.branches
    }

    pub const fn status(&self) -> &DivergenceStatus {
        &self.parted
    }

    /// Swaps the two branches.
    pub fn swap_branches(&mut self) {
        self.branches.reverse();
        self.runs.reverse();
        if let DivergenceStatus::At(parting) = &mut self.parted {
            parting.next.reverse();
            parting.happened.reverse();
        }
    }

    /// Continues the search by at most `max_ticks` in each branch.
    ///
    /// # Panics
    /// If `one` and `other` are not [`DivergenceSearch::branches`], in that order.
    pub fn work(&mut self, one: &Branch, other: &Branch, max_ticks: usize) -> &DivergenceStatus {
        assert_eq!(self.branches, [one.id(), other.id()], "its branches");
        if !matches!(self.parted, DivergenceStatus::At(_)) {
            for (run, branch) in self.runs.iter_mut().zip([one, other]) {
                branch.update_script(run);
            }
            self.parted = self.compare_up_to(one.end().tick.min(other.end().tick), max_ticks);
        }
        &self.parted
    }

    fn compare_up_to(&mut self, last: u64, max_ticks: usize) -> DivergenceStatus {
        let mut left = max_ticks;
        loop {
            let shared = Moment::of(&self.runs[0]);
            if shared.tick >= last {
                // Progress starts at 0 again when the branches grow.
                self.from = last;
                return DivergenceStatus::NotYet;
            }
            if left == 0 {
                let done = shared.tick - self.from;
                let total = last - self.from;
                return DivergenceStatus::UnderWay(done as f32 / total as f32);
            }

            left -= 1;
            for run in &mut self.runs {
                let advance = run.advance(Time(u64::MAX));
                assert_ne!(advance, Advance::Idle, "it has been run further");
            }

            let [one, other] = &self.runs;
            if one.world().digest() != other.world().digest() {
                let [(one, of_one), (other, of_other)] = [one, other].map(describe_last_tick);
                return DivergenceStatus::At(Divergence {
                    last: shared,
                    next: [one, other],
                    happened: Box::new([of_one, of_other]),
                });
            }
        }
    }
}

/// Returns the entries of [`Divergence::next`] and [`Divergence::happened`] for the last tick of `run`.
fn describe_last_tick(run: &Run) -> ((Time, String), Option<EventLine>) {
    let world = run.world();
    let last = run.steps_taken().checked_sub(1);
    let step = last.and_then(|last| run.scenario().steps.get(last));
    if let Some(step) = step
        && step.at == world.now()
        && world.cause().0 == 0
    {
        let told = EventLine::of_act(&step.verb);
        return ((world.now(), told.text(Lang::English)), Some(told));
    }
    let mut happenings = world.happenings().iter();
    let told = happenings.find_map(|happening| event_line(happening, world));
    let text = told.as_ref().map(|told| told.text(Lang::English));
    ((world.now(), text.unwrap_or_default()), told)
}
