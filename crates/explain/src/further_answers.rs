//! Presses *Why?* on the earlier events of an answer, for a text that has no buttons.

use crate::answer::{Cause, Reasoning, WhyQuestion};
use crate::explained::Explained;
use crate::explainer::Run;

/// Each election leads back to the one before it, so the search must end somewhere. Three steps lead from a missed
/// commit to its leader's election, and on to the fault that deposed the leader before.
const STEPS_MAX: usize = 3;

/// The answers behind `reasoning` that name a further action, fault or setting, each after the cause and the question
/// that it is about. `asked` has the events that need no answer any more.
pub fn further_answers(
    run: &Run,
    reasoning: &Reasoning,
    asked: &mut Vec<u64>,
) -> Vec<(Cause, WhyQuestion, Reasoning)> {
    let mut known = reasoning.causes.clone();
    let mut answers = Vec::new();

    for _ in 0..STEPS_MAX {
        let earlier = known.iter().filter(|cause| !cause.is_root());
        let mut questions =
            Vec::from_iter(earlier.filter_map(|cause| {
                Some((cause.occasion?.event, cause.clone(), cause.question()?))
            }));
        questions.sort_by_key(|&(event, ..)| event);

        let mut replay = Run::new(run.script().clone(), run.world().seed());
        for (event, cause, question) in questions {
            if asked.contains(&event) {
                continue;
            }
            asked.push(event);
            replay = replay.at_event(event);

            let answer = replay.answer(question.clone());
            let is_new = |cause: &Cause| known.iter().all(|other| !other.is_same_as(cause));
            let has_news = answer
                .causes
                .iter()
                .any(|cause| cause.is_root() && is_new(cause));
            known.extend(answer.causes.clone());
            if has_news {
                answers.push((cause, question, answer));
            }
        }
    }
    answers
}
