//! Remembers the sentences that a resting headline repeats. Only the run at their own events can answer their questions.

use std::sync::Arc;

use super::{HeadlineQuestion, Utterance, WhyQuestion};

/// The sentences are shared, because the page keeps many copies of a narration on its small stack.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct LastingNews {
    /// The latest result that has made the clients' history not linearizable.
    pub(super) wrong_result: Option<Arc<HeadlineQuestion>>,
    /// The latest lost write, or else the latest violation.
    pub(super) violation: Option<Arc<HeadlineQuestion>>,
    /// The latest membership change that was lost with its leader.
    pub(super) lost_change: Option<Arc<HeadlineQuestion>>,
}

impl LastingNews {
    pub(super) fn note(&mut self, told: &Utterance) {
        let Some(question) = &told.question else {
            return;
        };
        let earlier = self.violation.as_ref().map(|earlier| &earlier.question);
        let has_lost_write = matches!(earlier, Some(WhyQuestion::LostWrite(_)));

        let place = match question {
            WhyQuestion::WrongResult(..) => &mut self.wrong_result,
            WhyQuestion::LostWrite(_) => &mut self.violation,
            WhyQuestion::Violation if !has_lost_write => &mut self.violation,
            WhyQuestion::ChangeDropped(_) | WhyQuestion::ChangeSuperseded(..) => {
                &mut self.lost_change
            }
            _ => return,
        };
        *place = Some(Arc::new(HeadlineQuestion {
            sentence: Arc::new(told.sentence.clone()),
            question: question.clone(),
            event: told.event,
            at: told.at,
        }));
    }
}
