//! *Why?*: the question that the user has asked, and the visits to its causes.
//!
//! 1. The user presses *Why?*. [`Asking`] replays the run to the headline's event, and calls [`answer`](flotilla_explain::Explained::answer) there.
//! 2. The answer has typed reasons, a rule of the paper, and causes. An earlier event is one cause with its own question.
//! 3. If the answer blames a changed rule, [`answer_with_rules`] adds its wording and what it can do.
//! 4. The page shows the reasons first. A server's check follows only if `Decision::answer_to` finds that it decided what
//!    was asked. [`shown_decision`] chooses that decision.

mod acts;
pub(crate) mod shown_decision;
pub(crate) mod shown_verdicts;

use std::rc::Rc;
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_explain::answer::Reasoning;
use flotilla_explain::narration::Narration;
use flotilla_raft::Time;
use flotilla_rules::answer_with_rules;
use flotilla_simulator::scenario::Scenario;
use flotilla_timeline::{Moment, Timeline};

use crate::session::act::AskedQuestion;
use crate::session::selection::Selection;

#[derive(Default)]
pub(crate) struct Asking {
    /// The other fields hold only for these steps.
    script: Option<Arc<Scenario>>,
    /// Without one, the answer follows the headline.
    asked: Option<AskedQuestion>,
    /// An answer replays the run from a checkpoint, so the last one is kept.
    answered: Option<(AskedQuestion, Rc<Reasoning>)>,
    /// The run at the event of that answer. After a *Step*, it is nearer than a checkpoint.
    replay: Option<Run>,
    home: Option<VisitStart>,
    /// Present from a question in the lab until the user moves in time. Has the moment at which the user was before.
    excursion: Option<Moment>,
    is_open: bool,
}

struct VisitStart {
    moment: Moment,
    asked: Option<AskedQuestion>,
    selected: Option<Selection>,
}

impl Asking {
    pub(crate) const fn has_question(&self) -> bool {
        self.is_open || self.asked.is_some()
    }

    pub(crate) fn asked(&mut self, timeline: &Timeline) -> Option<AskedQuestion> {
        self.follow(timeline);
        self.asked.clone()
    }

    pub(crate) const fn excursion(&self) -> Option<Moment> {
        self.excursion
    }

    /// The user goes on from the shown moment.
    pub(crate) const fn stay(&mut self) {
        self.excursion = None;
    }

    pub(crate) fn follow_headline(&mut self) {
        self.is_open = self.has_question();
        self.asked = None;
    }

    /// An action, its *Undo* or another branch ends the question.
    pub(crate) fn follow(&mut self, timeline: &Timeline) {
        let script = timeline.run().script();
        if !self
            .script
            .as_ref()
            .is_some_and(|known| Arc::ptr_eq(known, script) || known.steps == script.steps)
        {
            *self = Self::default();
        }
        self.script = Some(script.clone());
    }

    pub(crate) fn answer(
        &mut self,
        timeline: &Timeline,
        headline: &Narration,
    ) -> Option<(AskedQuestion, Rc<Reasoning>)> {
        self.follow(timeline);
        let asked = self.asked.clone().or_else(|| AskedQuestion::of(headline))?;

        if self
            .answered
            .as_ref()
            .is_none_or(|(known, _)| *known != asked)
        {
            let checkpoint = timeline.run_before(asked.event);
            let nearer = self.replay.take().filter(|replay| {
                Arc::ptr_eq(replay.script(), checkpoint.script())
                    && (checkpoint.world().events()..=asked.event)
                        .contains(&replay.world().events())
            });
            let replay = nearer.unwrap_or(checkpoint).at_event(asked.event);
            let reasoning = answer_with_rules(&replay, asked.question.clone());
            self.replay = Some(replay);
            self.answered = Some((asked, Rc::new(reasoning)));
        }
        self.answered.clone()
    }

    pub(crate) fn home(&mut self, timeline: &Timeline) -> Option<Time> {
        self.follow(timeline);
        Some(self.home.as_ref()?.moment.at)
    }
}
