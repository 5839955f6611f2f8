//! Follows a run event by event, and keeps all that its explanations need.

use flotilla_simulator::scenario::{ActionSource, Observer, RunState, Runner};
use flotilla_simulator::sim::Action;

use crate::facts::BeforeAction;
use crate::narration::Narration;
use crate::observed::hops::Hops;
use crate::observed::{Chronicle, Initiator, Intent, ObservedRun, Witness};
use crate::wording::tells_its_effect;

/// A running scenario, with its explanations. [`Explained`](crate::Explained) reads them.
pub type Run = Runner<Explainer>;

/// The observer of a [`Run`].
#[derive(Clone, Debug)]
pub struct Explainer {
    pub(crate) past: RunPast,
    pub(crate) narration: Narration,
    pub(crate) hops: Hops,
    pub(crate) before_action: BeforeAction,
}

/// The past that the servers no longer show. It is one field, so that the narration can borrow it while it changes.
#[derive(Clone, Debug)]
pub(crate) struct RunPast {
    pub witness: Witness,
    pub chronicle: Chronicle,
}

/// Facts from just before an action, which the world no longer shows after it.
pub struct ActionNotes {
    /// The state with which the resting headline compares. `None` if the action continues the previous one.
    before: Option<BeforeAction>,
    intent: Option<Intent>,
}

impl RunPast {
    pub(crate) fn with<'a>(&'a self, run: &'a RunState) -> ObservedRun<'a> {
        ObservedRun {
            world: run.world(),
            witness: &self.witness,
            chronicle: &self.chronicle,
            monitor: run.monitor(),
            is_lesson: run.scenario().lesson.is_some(),
        }
    }
}

impl Explainer {
    fn note_action(&mut self, initiator: Initiator, notes: ActionNotes, run: &RunState) {
        let world = run.world();
        if let Some(intent) = notes.intent {
            self.past.chronicle.note_intent(intent, world, initiator);
        }
        if let Some(before) = notes.before {
            self.before_action = before;
        }

        self.narration.note_action(world);
        if let Initiator::Step(step) = initiator {
            let tells_effect = tells_its_effect(&run.scenario().steps[step].verb);
            self.narration.note_step(step, tells_effect, world);
        }
    }
}

impl Observer for Explainer {
    type BeforeAction = ActionNotes;

    fn at_start(run: &RunState) -> Self {
        let world = run.world();
        Self {
            past: RunPast {
                witness: Witness::new(world),
                chronicle: Chronicle::new(world),
            },
            narration: Narration::at_start(world),
            hops: Hops::default(),
            before_action: BeforeAction::default(),
        }
    }

    fn before_action(&self, action: &Action, run: &RunState) -> ActionNotes {
        ActionNotes {
            before: self.before_action.next(self.past.with(run)),
            intent: Intent::of(action, run.world()),
        }
    }

    fn after_event(&mut self, action: Option<(ActionSource, ActionNotes)>, run: &RunState) {
        let initiator = action.as_ref().map(|&(source, _)| Initiator::from(source));
        if let Some((source, notes)) = action {
            self.note_action(source.into(), notes, run);
        }

        let world = run.world();
        let RunPast { witness, chronicle } = &mut self.past;
        chronicle.observe(world, initiator);
        witness.observe_checked(world, Some(run.monitor()));

        let is_by_step = initiator.is_some() || chronicle.is_delayed_arrival;
        self.hops.observe(world, is_by_step);
        self.narration.observe(self.past.with(run), &self.hops);
    }

    fn after_user_action(&mut self, run: &RunState) {
        let is_by_hand = run.scenario().is_live() || run.world().has_manual_timeouts();
        if is_by_hand {
            self.narration.observe_user(self.past.with(run));
        }
    }

    fn at_end(&mut self, run: &RunState) {
        self.narration.observe_end(self.past.with(run));
    }

    fn forget(&mut self, run: &RunState) {
        self.past.witness.forget_like(run.world());
    }

    fn recall(&mut self, later: &Self) {
        self.past.witness.recall(&later.past.witness);
    }
}
