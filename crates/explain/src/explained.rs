//! The methods with which the page and the command line read the explanations of a run.

use flotilla_raft::Time;
use flotilla_text::i18n::Lang;

use crate::answer::{Reasoning, WhyTarget};
use crate::explainer::Run;
use crate::facts::{ClientKnowledge, RequestStanding, WriteFate};
use crate::narration::{
    ActionPast, NamedWrite, Narration, RestingHeadline, Situation, needs_retry,
};
use crate::observed::hops::Hops;
use crate::observed::{LeaderLosses, ObservedRun, Witness};
use crate::state::{Subject, Why};

/// The explanations of a [`Run`] at its present moment. They are a trait, because the run's type belongs to the simulator.
pub trait Explained {
    /// The sentence about the latest important event, for newcomers to Raft.
    fn narration(&self) -> &Narration;

    fn witness(&self) -> &Witness;

    fn hops(&self) -> &Hops;

    /// The headline for the present `situation`, with what came of the last action.
    fn resting_headline(&self, situation: Situation) -> RestingHeadline;

    /// The story with a line for each row, after a line that names the run.
    fn story_text(&self, lang: Lang) -> String;

    /// From now on, the story drops no rows. Its memory then grows with the run.
    fn keep_whole_story(&mut self);

    /// Explains the subject as it is now; `None` if it does not exist.
    fn why(&self, subject: Subject) -> Option<Why>;

    /// Answers *Why?* for a click, or for the headline of the last event.
    fn answer(&self, target: impl Into<WhyTarget>) -> Reasoning;

    /// Tells what became of an operation; `None` if a long load has displaced its record.
    fn request_standing(&self, operation: u64) -> Option<RequestStanding>;

    /// The fates of the user's writes, the oldest first. Empty in a run without Raft's guarantees, and under a load.
    fn write_fates(&self) -> Vec<(WriteFate, NamedWrite)>;

    /// The oldest write that gets no result until somebody presses *Retry*.
    fn write_to_retry(&self) -> Option<u64>;

    /// The time of the last press on *Retry* for one of the user's requests.
    fn last_retry(&self, request: u64) -> Option<Time>;

    fn leader_losses(&self) -> LeaderLosses;
}

impl Explained for Run {
    fn narration(&self) -> &Narration {
        &self.observer().narration
    }

    fn witness(&self) -> &Witness {
        &self.observer().past.witness
    }

    fn hops(&self) -> &Hops {
        &self.observer().hops
    }

    fn resting_headline(&self, situation: Situation) -> RestingHeadline {
        let steps = &self.scenario().steps[..self.steps_taken()];
        let last_cut = steps.iter().rfind(|step| step.verb.cuts_network());
        let last_action = steps.iter().rfind(|step| step.verb.is_action());
        let past = ActionPast {
            before: &self.observer().before_action,
            last_cut: last_cut.map(|step| step.at),
            last_verb: last_action.map(|step| &step.verb),
            lasting: self.narration().lasting_news(),
        };
        RestingHeadline::of(situation, past, observers(self))
    }

    fn story_text(&self, lang: Lang) -> String {
        self.narration().story.text(self, lang)
    }

    fn keep_whole_story(&mut self) {
        self.observer_mut().narration.story.keep_all();
    }

    fn why(&self, subject: Subject) -> Option<Why> {
        Why::in_run(subject, observers(self))
    }

    fn answer(&self, target: impl Into<WhyTarget>) -> Reasoning {
        Reasoning::of(&target.into(), observers(self), self.narration())
    }

    fn request_standing(&self, operation: u64) -> Option<RequestStanding> {
        let mut standing = RequestStanding::of(operation, observers(self))?;
        // A loss that was told stays one, also when the leader that showed it is gone.
        if self.narration().is_lost(operation) {
            standing.heard = ClientKnowledge::SavedButLost;
        }
        Some(standing)
    }

    fn write_fates(&self) -> Vec<(WriteFate, NamedWrite)> {
        NamedWrite::with_fates(observers(self))
    }

    fn write_to_retry(&self) -> Option<u64> {
        let mut open = self.world().open_requests();
        open.find(|&request| needs_retry(request, self.world()))
    }

    fn last_retry(&self, request: u64) -> Option<Time> {
        let retry = observers(self).chronicle.last_retry(request)?;
        Some(retry.at)
    }

    fn leader_losses(&self) -> LeaderLosses {
        observers(self).chronicle.leadership.losses
    }
}

fn observers(run: &Run) -> ObservedRun<'_> {
    run.observer().past.with(run)
}
