//! A server starts an election, and counts its votes.

use flotilla_raft::{Rule, Term};
use flotilla_simulator::clause::Clause;

use super::list::Checklist;
use crate::check::{Office, Operands, Refinement, Ruling};
use crate::transition::{DecisionInput, Transition};

pub(super) fn vote_reply(term: Term, granted: bool, event: &Transition, list: &mut Checklist) {
    let current = list.term;
    let counts = event.reported(|rule| matches!(rule, Rule::CountVote { .. }));
    list.silent_gate(
        Clause::CountVotes,
        Operands::TermIsCurrent { term, current },
        counts,
    );
    list.require(Office::Candidate);
    list.silent_gate(Clause::CountVotes, Operands::Granted(granted), counts);
}

pub(super) fn pre_vote_reply(term: Term, granted: bool, event: &Transition, list: &mut Checklist) {
    let current = list.term;
    let counts = event.reported(|rule| matches!(rule, Rule::CountPreVote { .. }));
    list.silent_gate(None, Operands::TermIsNew { term, current }, counts);
    list.require(Office::PreCandidate);
    list.silent_gate(None, Operands::Granted(granted), counts);
}

pub(super) fn count_pre_votes(event: &Transition, list: &mut Checklist) {
    for rule in &event.rules {
        if let Rule::CountPreVote { votes, of, .. } = *rule {
            list.note(Refinement::PreVote);
            let count = list.count(votes, of.0);
            list.gate(None, Operands::PreVotes(count), campaigns(event));
        }
    }
}

fn campaigns(event: &Transition) -> bool {
    event.reported(|rule| matches!(rule, Rule::StartElection { .. }))
}

pub(super) fn campaign(event: &Transition, list: &mut Checklist) {
    let Transition { before, after, .. } = event;
    let server = before.id();
    let must_campaign = event.input == DecisionInput::ElectionTimeout
        && !before.is_leader()
        && before.configuration().is_voter(server)
        && !event.reported(|rule| matches!(rule, Rule::StartPreVote { .. }));
    if !must_campaign && !campaigns(event) {
        return;
    }

    let operands = Operands::Campaign {
        current: list.term,
        server,
    };
    let actual = Ruling::Become(Office::Candidate, after.current_term(), after.voted_for());
    list.add(
        Clause::StartElection,
        operands,
        actual.only_if(campaigns(event)),
    );
    if campaigns(event) && !after.hard_state_is_durable() {
        list.note(Refinement::OwnDisk);
    }
}

pub(super) fn count_votes(event: &Transition, list: &mut Checklist) {
    let earlier = event.before.votes().filter(|_| !campaigns(event));
    let wins = event.reported(|rule| matches!(rule, Rule::BecomeLeader { .. }));

    for rule in &event.rules {
        // Under a changed rule, the reported votes include some that nobody has cast.
        if let Rule::CountVote { from, of, .. } = *rule {
            let count = list.count(earlier.unwrap_or_default().union(from.into()), of.0);
            list.gate(Clause::CountVotes, Operands::Votes(count), wins);
        }
    }
}
