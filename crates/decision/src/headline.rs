//! Finds the decision that a headline tells.

use std::rc::Rc;

use flotilla_explain::answer::WhyQuestion;
use flotilla_raft::Rule;

use crate::decision::Decision;

/// Chooses among the `recent` decisions for the sentence of an `event`. Its `question` says whose deed it tells.
pub fn told_by<'a>(
    event: u64,
    question: Option<&WhyQuestion>,
    recent: &'a [Rc<Decision>],
) -> Option<&'a Rc<Decision>> {
    let mut past = recent
        .iter()
        .rev()
        .filter(|decision| decision.event <= event);
    match question {
        // No server knows of this.
        Some(WhyQuestion::Unnoticed(_)) => None,
        // The headline reports a lost election only when the refusal arrives. An older request may have come in between.
        Some(&WhyQuestion::Refusal(voter, candidate)) => {
            let refuses = |rule: &Rule| matches!(*rule, Rule::RefuseVote { to, .. } | Rule::RefusePreVote { to, .. } if to == candidate);
            past.filter(|decision| decision.server == voter && decision.rules.iter().any(refuses))
                .max_by_key(|decision| {
                    let term = decision.message().map(|request| request.term);
                    (decision.event == event, term, decision.event)
                })
        }
        _ => past.find(|decision| decision.event == event && !decision.is_routine()),
    }
}
