//! Takes the last user step out of a branch, and puts it back.
//!
//! The past of a branch never changes, and views rely on that. So a branch with another id takes the place of the old one.

use std::sync::Arc;

use flotilla_explain::wording::EventLine;
use flotilla_simulator::scenario::{Scenario, Step};

use super::branch::{Branch, BranchId, ForkPoint, is_same_step};
use super::journey::{Destination, Journey};
use super::moment::Moment;
use super::timelines::Timeline;

/// All that [`Timeline::restore_act`] needs.
#[derive(Clone, Debug)]
pub struct RemovedAct {
    /// The branch that had the user step. It is gone.
    pub from: BranchId,
    /// The branch that is shown instead.
    pub rest: BranchId,
    /// `true` if the user step had forked `from`, so that `rest` existed beside it.
    pub was_fork: bool,
    pub name: EventLine,
    script: Arc<Scenario>,
    index: usize,
    /// The moment just before the user step.
    before: Moment,
    parent: Option<BranchId>,
    begin: ForkPoint,
    end: Moment,
}

impl RemovedAct {
    /// The script that still had the user step.
    pub const fn script(&self) -> &Arc<Scenario> {
        &self.script
    }

    pub fn step(&self) -> &Step {
        &self.script.steps[self.index]
    }
}

impl Branch {
    /// The index of the last user step in the script, wherever the playhead is.
    pub fn last_act(&self) -> Option<usize> {
        self.script.steps.iter().rposition(Step::is_by_user)
    }

    /// The moment just before the step with this index. `None` until the branch has been simulated that far.
    pub fn moment_before(&self, index: usize) -> Option<Moment> {
        let taken = self.done().iter().rfind(|taken| taken.step == index)?;
        Some(Moment {
            tick: taken.tick - 1,
            at: taken.at,
        })
    }
}

impl Timeline {
    /// Removes the last user step of the shown branch, and starts a journey to its moment. A branch that consisted of this user step
    /// goes with it. `None` if there is no user step, or if the branch has not been simulated up to it.
    pub fn remove_last_act(&mut self) -> Option<RemovedAct> {
        let branch = self.branch();
        let index = branch.last_act()?;
        let before = branch.moment_before(index)?;
        let mut script = Scenario::clone(&branch.script);
        script.steps.remove(index);

        let origin = self.origin_with(&script, index, before);
        let removed = RemovedAct {
            from: branch.id,
            rest: origin.unwrap_or(BranchId(self.branches_made)),
            was_fork: origin.is_some(),
            name: branch.name_of(index),
            script: branch.script.clone(),
            index,
            before,
            parent: branch.parent,
            begin: branch.begin,
            end: branch.known(),
        };

        if removed.was_fork {
            let fork = self.branches.remove(self.shown);
            self.reparent_children(&fork);
        } else {
            let rest = branch.rewritten(removed.rest, script, before);
            self.branches_made += 1;
            self.replace(self.shown, rest);
        }
        self.enter(removed.rest, Destination::Moment(before));
        Some(removed)
    }

    /// Reverses the last removal, and starts a journey to just after the user step. Nobody may have acted since. Does nothing
    /// if the remaining branch has been discarded.
    pub fn restore_act(&mut self, removed: &RemovedAct) {
        let Some(index) = self.index_of(removed.rest) else {
            return;
        };
        let rest = &self.branches[index];
        let mut restored = rest.rewritten(
            removed.from,
            Scenario::clone(&removed.script),
            removed.before,
        );
        restored.goes_on |= removed.end.at > removed.script.until;
        restored.set_linked_end(removed.end);

        if removed.was_fork {
            restored.parent = removed.parent;
            restored.begin = removed.begin;
            self.branches.push(restored);
        } else {
            self.replace(index, restored);
        }
        self.enter(
            removed.from,
            Destination::Step(removed.index, removed.before.at),
        );
    }

    /// The branch that the shown one was forked from, if the user step at `index` was the first since, and if that branch runs
    /// like `script` until its own later user steps.
    fn origin_with(&self, script: &Scenario, index: usize, before: Moment) -> Option<BranchId> {
        let shown = self.branch();
        let own_steps = script.steps.get(shown.begin.step..index)?;
        if own_steps.iter().any(Step::is_by_user) {
            return None;
        }
        let mut origins = shown.forked_from.into_iter().chain(shown.parent);
        let origin = &self.branches[origins.find_map(|id| self.index_of(id))?];

        let (earlier, later) = origin.script.steps.split_at_checked(index)?;
        let has_parted = match origin.moment_before(index) {
            Some(next) => next < before,
            None => later.first().is_some_and(|next| next.at < before.at),
        };
        let prepared = later.iter().filter(|step| !step.is_by_user());
        let steps = Vec::from_iter(earlier.iter().chain(prepared));
        let is_alike = steps.len() == script.steps.len()
            && steps
                .iter()
                .zip(&script.steps)
                .all(|(one, other)| is_same_step(one, other));
        (is_alike && !has_parted).then_some(origin.id)
    }

    /// Gives `new` the place of a branch in the tree.
    fn replace(&mut self, index: usize, mut new: Branch) {
        let old = &self.branches[index];
        let old_id = old.id;
        new.parent = old.parent;
        new.forked_from = old.forked_from;
        new.begin = match old.parent.and_then(|id| self.index_of(id)) {
            Some(parent) => old.begin.min(new.fork_point_from(&self.branches[parent])),
            None => old.begin,
        };

        for branch in &mut self.branches {
            if branch.parent == Some(old_id) {
                branch.parent = Some(new.id);
                let begin = branch.fork_point_from(&new);
                // A branch that only repeats its parent's user steps keeps its place.
                if begin < branch.begin || branch.has_user_steps_after(begin.step) {
                    branch.begin = begin;
                }
            }
            if branch.forked_from == Some(old_id) {
                branch.forked_from = Some(new.id);
            }
        }
        self.branches[index] = new;
    }

    /// Shows a branch. The playhead waits at the start of the journey, because its old run has another script.
    fn enter(&mut self, id: BranchId, destination: Destination) {
        self.shown = self
            .index_of(id)
            .expect("the caller has just found or made it");
        self.journey = Journey::new(self.branch(), None, destination);
        if let Some(journey) = &self.journey {
            self.run = journey.run.clone();
            self.switching = true;
        }
    }
}

impl Branch {
    /// A fork with another script, which runs like this one up to `same_until`. It ends at the last checkpoint before that.
    fn rewritten(&self, id: BranchId, mut script: Scenario, same_until: Moment) -> Self {
        let mut run = self.restore(self.checkpoints.at_or_before(same_until.tick));

        // The branches of a link number the lines of their common steps differently.
        let taken = ..run.steps_taken();
        script.steps[taken].clone_from_slice(&self.script.steps[taken]);

        run.follow(Arc::new(script));
        self.fork(id, self.id, &run)
    }
}
