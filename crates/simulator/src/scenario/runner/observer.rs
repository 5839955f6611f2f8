//! Lets a higher layer follow a run, event by event.

use super::RunState;
use crate::sim::Action;

/// Tells an observer whether an action belongs to the script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActionSource {
    /// The step with this index in the script. A user's action is a step, too.
    Step(usize),
    /// A call of [`Runner::act`](super::Runner::act), outside the script.
    Program,
}

/// Remembers what it needs about a run. It gets only shared references, so it cannot change what the cluster does.
pub trait Observer: Clone {
    /// The observer's notes from just before an action. The run drops them if the action is impossible, or is no event.
    type BeforeAction;

    fn at_start(run: &RunState) -> Self;

    fn before_action(&self, action: &Action, run: &RunState) -> Self::BeforeAction;

    /// The checks have seen the event. `action` is `None` for an event that the simulator has scheduled.
    fn after_event(&mut self, action: Option<(ActionSource, Self::BeforeAction)>, run: &RunState);

    /// Follows [`after_event`](Self::after_event) for a step that no file has, once that step has placed its clients.
    fn after_user_action(&mut self, run: &RunState);

    /// The checks at the end of the scenario are done.
    fn at_end(&mut self, run: &RunState);

    /// The world has dropped the records of finished operations.
    fn forget(&mut self, run: &RunState);

    /// Restores what [`forget`](Self::forget) has dropped, from a later moment of the same run.
    fn recall(&mut self, later: &Self);
}

impl Observer for () {
    type BeforeAction = ();

    fn at_start(_: &RunState) {}
    fn before_action(&self, _: &Action, _: &RunState) {}
    fn after_event(&mut self, _: Option<(ActionSource, ())>, _: &RunState) {}
    fn after_user_action(&mut self, _: &RunState) {}
    fn at_end(&mut self, _: &RunState) {}
    fn forget(&mut self, _: &RunState) {}
    fn recall(&mut self, (): &()) {}
}
