//! Checks each step of a recorded server against the paper's Figure 2.
//!
//! Handlers overlap, so a rule relies only on "A ended before B began", or on the states that a
//! handler saw under the lock. A request proves that its sender once had a state, not that it still has.

mod commits;
mod entries;
mod restarts;
mod terms;

use std::collections::HashMap;

use flotilla_raft::{NodeId, NodeSet, Term, Time};
use terms::{HigherTerm, election};

use super::cluster::{Cluster, StateChange};
use super::evidence::{CodePlace, Evidence, RecordedFact, subject};
use super::line::{CallSite, LineContent};
use super::state::RecordedState;
use super::texts::BrokenRule::{self, *};
use crate::SourceLine;

/// One step that breaks a rule.
pub(super) struct Break {
    order: (SourceLine, bool),
    pub(super) rule: BrokenRule,
    pub(super) time: Time,
    /// The term of the server after the step.
    pub(super) term: Term,
    /// The highest index that any server may have committed before the step.
    pub(super) committed: u64,
    pub(super) evidence: Evidence,
}

/// The first break of each rule, with the number of its breaks.
pub(super) fn first_of_each_kind<'b>(breaks: impl Iterator<Item = &'b Break>) -> Vec<Evidence> {
    let mut kinds: Vec<Evidence> = Vec::new();
    for Break { evidence, .. } in breaks {
        match kinds
            .iter_mut()
            .find(|first| first.fact.is_like(&evidence.fact))
        {
            Some(first) => first.count += 1,
            None => kinds.push(evidence.clone()),
        }
    }
    kinds
}

/// A server's term, vote, and the term and index of its last entry.
#[derive(Clone, Copy, Default)]
struct PersistedState {
    term: Term,
    vote: Option<NodeId>,
    last_term: Term,
    last: u64,
}

impl PersistedState {
    fn of(state: &RecordedState) -> Self {
        let last_term = state.log.terms.last().copied().unwrap_or_default();
        Self {
            term: state.term,
            vote: state.vote,
            last_term,
            last: state.log.last(),
        }
    }
}

#[derive(Clone, Default)]
struct ServerDuties {
    /// The state at the last save. If the program saves nothing, the state at the last reply.
    disk: PersistedState,
    /// The highest term in which the server has sent a request or agreed to one, since it started.
    term: Term,
    /// The last term in which it has asked for votes, since it started.
    campaign: Option<Term>,
    /// The last index that it has applied, and that of a snapshot which it has delivered since.
    applied: Option<i64>,
    restored: Option<i64>,
    has_started_with_snapshot: bool,
    has_saved_snapshot: bool,
    higher: Option<HigherTerm>,
}

/// The votes and acknowledgements that have reached a server in one of its terms.
#[derive(Default)]
struct Mandate {
    voters: NodeSet,
    /// The highest index that each follower has acknowledged.
    acknowledged: HashMap<NodeId, u64>,
    /// The step in which the role became that of a leader.
    took_office: Option<Evidence>,
    /// The function that has asked for the votes.
    asked_in: Option<CodePlace>,
    /// The end of the candidate's log, whatever its requests say.
    log_end: Option<(Term, u64)>,
    has_sent: bool,
}

#[derive(Default)]
pub(super) struct RuleChecker {
    servers: Vec<ServerDuties>,
    mandates: HashMap<(NodeId, Term), Mandate>,
    votes: HashMap<(NodeId, Term), NodeId>,
    /// For each running handler, the term that its server had shown before.
    floors: HashMap<i64, Term>,
    /// The highest index that any server may have committed, and the terms of the entries that are known.
    highest_commit: u64,
    committed: HashMap<u64, Term>,
    commands: HashMap<i64, (NodeId, String)>,
    /// `highest_commit` before the current step.
    earlier_commit: u64,
    found: Vec<Break>,
}

impl RuleChecker {
    pub(super) fn new(servers: usize) -> Self {
        Self {
            servers: vec![ServerDuties::default(); servers],
            ..Self::default()
        }
    }

    /// The earliest comes first. A wrong reply comes before what its handler did to the state.
    pub(super) fn finish(mut self) -> Vec<Break> {
        self.found.sort_by_key(|broken| broken.order);
        self.found
    }

    /// Call this before each line.
    pub(super) const fn advance(&mut self) {
        self.earlier_commit = self.highest_commit;
    }

    fn keep(
        &mut self,
        cluster: &Cluster<'_>,
        order: (SourceLine, bool),
        rule: BrokenRule,
        evidence: Evidence,
    ) {
        self.found.push(Break {
            order,
            time: cluster.now,
            term: cluster.server(subject(&rule).0).state.term,
            committed: self.earlier_commit,
            evidence: Evidence {
                fact: RecordedFact::Rule(rule.clone()),
                ..evidence
            },
            rule,
        });
    }

    fn report(
        &mut self,
        cluster: &Cluster<'_>,
        rule: BrokenRule,
        place: Option<CallSite<'_>>,
        rpc: Option<i64>,
    ) {
        let evidence = cluster.broken(rule.clone(), rpc).at(place);
        self.keep(cluster, (cluster.line, true), rule, evidence);
    }

    pub(super) fn call(&mut self, cluster: &Cluster<'_>, number: i64) {
        let rpc = &cluster.rpcs[&number];
        let id = rpc.from;
        let request = rpc.request;
        let server = &mut self.servers[id.index()];
        let commit = match request.body {
            LineContent::PreVote(_) | LineContent::Other => return,
            LineContent::Vote(_) => {
                server.campaign = server.campaign.max(Some(request.term));
                let mandate = self.mandates.entry((id, request.term)).or_default();
                mandate.log_end = mandate.log_end.or(cluster.log_end(id, request.term));
                mandate.asked_in = request.place.map(CallSite::to_code);
                return;
            }
            LineContent::Append { commit, .. } => commit,
            LineContent::Snapshot(..) | LineContent::Heartbeat => None,
        };
        server.term = server.term.max(request.term);

        // The first request of a leader shows whether it has won its term.
        let mandate = self.mandates.entry((id, request.term)).or_default();
        let votes = mandate.voters.union(id.into()).len();
        if !std::mem::replace(&mut mandate.has_sent, true)
            && !cluster.is_majority(votes)
            && cluster.reading.trust.grants
        {
            // A leader that only keeps its role has not asked for votes.
            let has_asked = server.campaign >= Some(request.term);
            let rule = LedWithoutVotes(id, request.term, votes, cluster.servers.len());
            match mandate.took_office.take() {
                Some(step) if has_asked => {
                    let place = match mandate.asked_in.take() {
                        Some(asked_in) if step.rpc.is_none() => Some(asked_in),
                        _ => step.place.clone(),
                    };
                    self.keep(cluster, (step.line, true), rule, Evidence { place, ..step });
                }
                None if has_asked && cluster.reading.leader.is_none() => {
                    let place = mandate.asked_in.take();
                    let sent = cluster.broken(rule.clone(), Some(number));
                    self.keep(
                        cluster,
                        (cluster.line, true),
                        rule,
                        Evidence { place, ..sent },
                    );
                }
                _ => {
                    let rule = SentAsOtherLeader(id, request.term);
                    self.report(cluster, rule, request.place, Some(number));
                }
            }
        }

        if let Some(commit) = commit
            && cluster.reading.trust.leader_commit
            && !cluster.reading.trust.commit
        {
            let index = cluster.reading.numbering.index(commit);
            if let Some(rule) = self.leader_commits(cluster, id, request.term, index) {
                self.report(cluster, rule, None, Some(number));
            }
            self.highest_commit = self.highest_commit.max(index);
        }
    }

    pub(super) fn begin(&mut self, cluster: &Cluster<'_>, number: i64) {
        let request = cluster.rpcs[&number].request;
        self.floors
            .insert(number, self.servers[request.to.index()].term);
        // A killed leader may have committed more than its recorded states show.
        if let LineContent::Append {
            commit: Some(commit),
            ..
        } = request.body
        {
            self.highest_commit = self
                .highest_commit
                .max(cluster.reading.numbering.index(commit));
        }
    }

    pub(super) fn end(&mut self, cluster: &Cluster<'_>, number: i64) {
        let rpc = &cluster.rpcs[&number];
        let request = rpc.request;
        let handler = &cluster.handlers[&number];
        let id = request.to;
        let floor = self.floors.remove(&number).unwrap_or_default();
        // A handler that lowers the term breaks another rule.
        if handler.states.is_sorted_by_key(|state| state.term) {
            self.sees(cluster, id, request.term, handler.place, number);
        }

        // The reply to an `InstallSnapshot` does not say whether the server has agreed.
        if let (LineContent::Snapshot(last, _), [before, .., after]) =
            (&request.body, &handler.states[..])
            && request.term < before.term
            && before.log.base < after.log.base
            && after.log.base == cluster.reading.numbering.index(*last)
        {
            let rule = AcceptedOldTerm(id, before.term, rpc.from, request.term);
            self.report(cluster, rule, handler.place, Some(number));
        }

        if rpc.agrees() != Some(true)
            || !matches!(
                request.body,
                LineContent::Vote(_) | LineContent::Append { .. } | LineContent::Heartbeat
            )
        {
            return;
        }

        let trust = cluster.reading.trust;
        let own_term = if trust.term {
            handler.states[0].term
        } else {
            floor
        };
        let server = &mut self.servers[id.index()];
        server.term = server.term.max(request.term);
        if !cluster.reading.persists && trust.term {
            server.disk = PersistedState::of(&cluster.server(id).state);
        }

        let rule = match request.body {
            _ if request.term < own_term => {
                Some(AcceptedOldTerm(id, own_term, rpc.from, request.term))
            }
            LineContent::Vote(last) => self.grants(cluster, number, last),
            // If another goroutine works for the handler, its state may be recorded only after the reply.
            _ if trust.log && handler.place.is_some() => self.accepts(cluster, number),
            _ => None,
        };

        if let Some(rule) = rule {
            let misled_by = Self::misleading_request(cluster, &rule, number);
            let place = if misled_by.is_some() || matches!(rule, SentUnlogged(..)) {
                request.place
            } else {
                handler.place
            };
            let evidence = Evidence {
                misled_by,
                ..cluster.broken(rule.clone(), Some(number)).at(place)
            };
            self.keep(cluster, (handler.first, false), rule, evidence);
            // The server may agree without adopting the term.
            if let Some(broken) = self.found.last_mut() {
                broken.term = broken.term.max(request.term);
            }
        }
    }

    pub(super) fn reply(&mut self, cluster: &Cluster<'_>, number: i64) {
        let rpc = &cluster.rpcs[&number];
        let request = rpc.request;
        if let Some(reply) = rpc.reply {
            self.sees(cluster, rpc.from, reply.term, request.place, number);
        }

        let index = |own| cluster.reading.numbering.index(own);
        let mandate = self.mandates.entry((rpc.from, request.term)).or_default();
        let acknowledged = match &request.body {
            LineContent::Vote(_) if rpc.agrees() == Some(true) => {
                mandate.voters.insert(request.to);
                return;
            }
            LineContent::Append {
                previous, entries, ..
            } if rpc.agrees() == Some(true) => index(previous.0) + entries.len() as u64,
            LineContent::Snapshot(last, _) => index(*last),
            _ => return,
        };
        let reported = rpc.reply.and_then(|reply| reply.matched).map_or(0, index);
        let highest = mandate.acknowledged.entry(request.to).or_default();
        *highest = acknowledged.max(reported).max(*highest);

        // Without its states, the leader may commit unseen whatever a majority has acknowledged.
        if !cluster.reading.trust.commit {
            for &index in mandate.acknowledged.values() {
                let followers = mandate
                    .acknowledged
                    .values()
                    .filter(|&&other| other >= index);
                if cluster.is_majority(1 + followers.count()) {
                    self.highest_commit = self.highest_commit.max(index);
                }
            }
        }
    }

    pub(super) fn step(&mut self, cluster: &Cluster<'_>, step: &StateChange<'_, '_>) {
        let StateChange { id, old, new, .. } = *step;
        let rpc = step.handles.or(step.replied);
        if new.leads() && !old.leads() {
            let rule = SentAsOtherLeader(id, new.term);
            let mandate = self.mandates.entry((id, new.term)).or_default();
            mandate.took_office = Some(cluster.broken(rule, rpc).at(step.place));
        }
        // The server has not stayed in the term in which it saw a higher one.
        if new.term < old.term {
            self.servers[id.index()].higher = None;
        }

        let broken = [
            election(step),
            self.removal(cluster, step),
            entries::surplus(cluster, step),
            self.match_index(cluster, step),
            self.commit(cluster, step),
        ];
        for rule in broken.into_iter().flatten() {
            self.report(cluster, rule, step.place, rpc);
        }
    }
}
