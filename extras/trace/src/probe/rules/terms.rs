//! The rules for terms and votes (§5.1, §5.2, §5.4.1).

use flotilla_raft::{NodeId, Span, Term, Time};

use super::RuleChecker;
use crate::probe::cluster::{Cluster, StateChange};
use crate::probe::evidence::Evidence;
use crate::probe::line::CallSite;
use crate::probe::texts::BrokenRule::{self, *};
use crate::probe::texts::FailureSign;

/// A server that works in several steps needs less time than this to adopt a term.
const ADOPTION: Span = Span::from_millis(500);

/// The first message with a term that its receiver has not yet reached.
#[derive(Clone)]
pub(super) struct HigherTerm {
    term: Term,
    since: Time,
    /// Number of messages with a higher term since then.
    count: u32,
    rule: BrokenRule,
    evidence: Evidence,
}

impl RuleChecker {
    /// A server receives a message with this term. One that it drops now and then does no harm.
    pub(super) fn sees(
        &mut self,
        cluster: &Cluster<'_>,
        id: NodeId,
        term: Term,
        place: Option<CallSite<'_>>,
        number: i64,
    ) {
        // A save shows the term even if the recorder has watched the wrong lock.
        let current_term = cluster
            .server(id)
            .state
            .term
            .max(self.servers[id.index()].disk.term);
        let is_real = cluster.rpcs[&number].request.body.spreads_term();
        let higher = &mut self.servers[id.index()].higher;
        higher.take_if(|first| first.term <= current_term);
        if term <= current_term || !is_real || !cluster.reading.trust.term {
            return;
        }

        let rule = IgnoredTerm(id, term, current_term);
        let first = higher.get_or_insert_with(|| HigherTerm {
            term,
            since: cluster.now,
            count: 0,
            evidence: cluster.broken(rule.clone(), Some(number)).at(place),
            rule,
        });
        first.count += 1;

        if first.count > 2 && cluster.now.since(first.since) > ADOPTION {
            let HigherTerm { rule, evidence, .. } = first.clone();
            self.keep(cluster, (evidence.line, true), rule, evidence);
        }
    }

    /// The voter has compared the logs correctly, but the request was false.
    pub(super) fn misleading_request(
        cluster: &Cluster<'_>,
        rule: &BrokenRule,
        number: i64,
    ) -> Option<FailureSign> {
        let VotedForOlderLog(_, _, last, term, own_last, own_term) = *rule else {
            return None;
        };
        let numbering = cluster.reading.numbering;
        let candidates = (term, numbering.index(last));
        let voters = (own_term, numbering.index(own_last));
        cluster.misstatement(number, candidates, voters)
    }

    pub(super) fn grants(
        &mut self,
        cluster: &Cluster<'_>,
        number: i64,
        last: Option<(Term, i64)>,
    ) -> Option<BrokenRule> {
        let rpc = &cluster.rpcs[&number];
        let id = rpc.request.to;
        let term = rpc.request.term;
        let reading = cluster.reading;
        let server = &self.servers[id.index()];

        let earlier = self.votes.insert((id, term), rpc.from);
        let self_vote = (server.campaign == Some(term)).then_some(id);
        if let Some(first) = earlier.or(self_vote).filter(|first| *first != rpc.from) {
            return Some(VotedTwice(id, term, first, rpc.from));
        }

        let states = &cluster.handlers[&number].states;
        let claimed = match last {
            Some((term, index)) if reading.trust.last_index => {
                Some((term, reading.numbering.index(index)))
            }
            _ => None,
        };
        let mandate = self.mandates.get(&(rpc.from, term));
        let real = mandate.and_then(|mandate| mandate.log_end);
        if let Some(candidate_end) = real.or(claimed)
            && let Some(voter_end) = states.iter().map(|state| state.log.end()).min().flatten()
            && voter_end > candidate_end
            && earlier.is_none()
        {
            let [last, voter_last] =
                [candidate_end.1, voter_end.1].map(|index| reading.numbering.own(index));
            return Some(VotedForOlderLog(
                id,
                rpc.from,
                last,
                candidate_end.0,
                voter_last,
                voter_end.0,
            ));
        }

        let disk = server.disk;
        let is_unsaved = disk.term < term || disk.term == term && disk.vote.is_none();
        if states.iter().any(|state| state.vote == Some(rpc.from)) {
            return (is_unsaved && reading.persists).then_some(UnsavedVote(id, rpc.from, term));
        }

        // A server that answers a PreVote stays in its term.
        let is_in_term = states.last().is_some_and(|state| state.term == term);
        let is_unnoted = reading.trust.vote && is_in_term && earlier.is_none();
        is_unnoted.then_some(UnnotedVote(id, rpc.from, term))
    }
}

pub(super) fn election(step: &StateChange<'_, '_>) -> Option<BrokenRule> {
    let StateChange { id, old, new, .. } = *step;
    if new.term < old.term {
        return Some(LoweredTerm(id, old.term, new.term));
    }
    if new.vote.is_none() && new.term == old.term {
        return Some(ClearedVote(id, old.vote?, new.term));
    }
    None
}
