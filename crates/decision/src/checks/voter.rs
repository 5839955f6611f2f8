//! The receiver of RequestVote (Figure 2) and of PreVote (dissertation §9.6).

use flotilla_raft::{Body, LogIndex, Message, Rule, Term, VoteRefusal};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::kv::SharedCommand;

use super::list::Checklist;
use crate::check::{Operands, Refinement};
use crate::transition::Transition;

/// `last` is the candidate's last entry.
pub(super) fn vote(
    request: &Message<SharedCommand>,
    last: (Term, LogIndex),
    event: &Transition,
    list: &mut Checklist,
) {
    // Under a changed rule, a server may not look at the request at all.
    if event.reply().is_none() {
        return;
    }

    let refusal = event.rules.iter().find_map(|rule| match *rule {
        Rule::RefuseVote { why, .. } | Rule::RefusePreVote { why, .. } => Some(why),
        _ => None,
    });
    let is_stale = matches!(refusal, Some(VoteRefusal::StaleTerm { .. }));
    let for_leader = refusal.filter(|why| {
        matches!(
            why,
            VoteRefusal::LiveLeader { .. } | VoteRefusal::Promised { .. }
        )
    });
    let current = list.term;

    if let Body::PreVote {
        campaign_term: term,
        ..
    } = request.body
    {
        list.note(Refinement::PreVote);
        list.gate(None, Operands::TermIsNew { term, current }, !is_stale);
        list.gate(
            None,
            Operands::NoLiveLeader(for_leader),
            for_leader.is_none(),
        );
    } else {
        let term = request.term;
        list.gate(
            Clause::VoteTerm,
            Operands::TermIsCurrent { term, current },
            !is_stale,
        );
        if for_leader.is_some() {
            list.note(Refinement::LiveLeader);
            list.gate(None, Operands::NoLiveLeader(for_leader), false);
        }

        let operands = Operands::VoteIsFree {
            vote: list.vote,
            candidate: request.from,
        };
        let has_voted = matches!(refusal, Some(VoteRefusal::AlreadyVoted { .. }));
        list.gate(Clause::VoteOnce, operands, !has_voted);
    }

    let log = event.before.log();
    let operands = Operands::UpToDate {
        candidate: last,
        own: (log.last_term(), log.last_index()),
    };
    list.gate(Clause::VoteLog, operands, refusal.is_none());
}
