//! Forecasts an election or an operation by running a copy of the world, so that travel times, disks and other timers all
//! count.

use flotilla_raft::{NodeId, NodeSet, Rule, Time, VoteRefusal};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{
    Happening, MessageHead, MessageSummary, OperationStep, Server, World,
};

use super::dry_run::reaches;

/// A copy runs for at most this many events, because the page may ask in every frame.
const MAX_EVENTS: usize = 400;

/// The votes that a server gets after its election timer fires at `at`, if nobody acts on the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VoteForecast {
    pub candidate: NodeId,
    pub at: Time,
    /// `true` if it first asks for PreVotes.
    pub pre_vote: bool,
    /// The voters whose yes arrives, itself included.
    pub votes: Count,
    /// The voters whose refusal arrives.
    pub refused: Vec<(NodeId, VoteRefusal)>,
    /// The voters that cannot answer.
    pub silent: NodeSet,
}

/// Returns `None` unless `candidate` is the first server to ask, does so at `at`, and gets every possible answer before
/// it asks again.
pub(crate) fn forecast(world: &World, candidate: NodeId, at: Time) -> Option<VoteForecast> {
    let server = world
        .server(candidate)
        .filter(|server| !server.disk_hangs())?;
    let configuration = *server.node()?.configuration();
    let others = configuration.electorate().difference(candidate.into());
    let reached: NodeSet = others
        .iter()
        .filter(|&id| reaches(world, candidate, id))
        .collect();
    let awaited: NodeSet = reached
        .iter()
        .filter(|&id| !world.server(id).is_some_and(Server::disk_hangs))
        .collect();

    let mut trial = TrialElection {
        candidate,
        at,
        pre_vote: None,
        awaited,
        silent: others.difference(awaited),
        decided: Vec::new(),
        votes: NodeSet::from(candidate),
        refused: Vec::new(),
    };

    let mut copy = world.clone();
    for _ in 0..MAX_EVENTS {
        if !copy.step() {
            break;
        }
        for happening in copy.happenings() {
            trial.observe(happening, copy.now())?;
        }

        if let Some(pre_vote) = trial.pre_vote
            && trial.awaited.is_empty()
        {
            // A PreVote needs no write, so a voter whose disk hangs may still reply.
            let is_certain = !pre_vote || awaited == reached;
            return is_certain.then_some(VoteForecast {
                candidate,
                at,
                pre_vote,
                votes: Count::new(trial.votes, configuration),
                refused: trial.refused,
                silent: trial.silent,
            });
        }
    }
    None
}

/// Follows an election in a copy of the world.
struct TrialElection {
    candidate: NodeId,
    /// The time at which the candidate is expected to ask.
    at: Time,
    /// `None` until the candidate asks.
    pre_vote: Option<bool>,
    /// The voters whose replies have not arrived yet.
    awaited: NodeSet,
    /// The voters that are not expected to reply.
    silent: NodeSet,
    /// The voters that have decided, each with its reason if it refuses.
    decided: Vec<(NodeId, Option<VoteRefusal>)>,
    votes: NodeSet,
    refused: Vec<(NodeId, VoteRefusal)>,
}

impl TrialElection {
    /// Returns `None` if the happening rules out a forecast.
    fn observe(&mut self, happening: &Happening, now: Time) -> Option<()> {
        let Some(pre_vote) = self.pre_vote else {
            return self.await_start(happening, now);
        };

        match *happening {
            Happening::ElectionTimeout(node) if node == self.candidate => return None,
            Happening::Rule(voter, rule) => self.note_decision(voter, rule, pre_vote),
            Happening::Delivered(reply) if reply.to == self.candidate => {
                self.count_reply(reply, pre_vote)?
            }
            _ => {}
        }
        Some(())
    }

    /// Returns `None` if another server asks first, or the candidate asks at another time.
    fn await_start(&mut self, happening: &Happening, now: Time) -> Option<()> {
        if let Happening::Rule(node, rule) = *happening
            && matches!(rule, Rule::StartElection { .. } | Rule::StartPreVote { .. })
        {
            if node != self.candidate || now != self.at {
                return None;
            }
            self.pre_vote = Some(matches!(rule, Rule::StartPreVote { .. }));
        }
        Some(())
    }

    fn note_decision(&mut self, voter: NodeId, rule: Rule, pre_vote: bool) {
        let (to, refusal) = match rule {
            Rule::GrantVote { to, .. } if !pre_vote => (to, None),
            Rule::RefuseVote { to, why } if !pre_vote => (to, Some(why)),
            Rule::GrantPreVote { to, .. } if pre_vote => (to, None),
            Rule::RefusePreVote { to, why } if pre_vote => (to, Some(why)),
            _ => return,
        };
        if to == self.candidate {
            self.decided.push((voter, refusal));
        }
    }

    /// Returns `None` if the voter was expected to stay silent.
    fn count_reply(&mut self, reply: MessageHead, pre_vote: bool) -> Option<()> {
        let granted = match reply.says {
            MessageSummary::RequestVoteReply { granted } if !pre_vote => granted,
            MessageSummary::PreVoteReply { granted, .. } if pre_vote => granted,
            _ => return Some(()),
        };
        if self.silent.contains(reply.from) {
            return None;
        }

        let decision = self
            .decided
            .iter()
            .find(|(voter, refusal)| *voter == reply.from && refusal.is_none() == granted);
        if let Some(&(voter, refusal)) = decision
            && self.awaited.remove(voter)
        {
            if let Some(why) = refusal {
                self.refused.push((voter, why));
            } else {
                self.votes.insert(voter);
            }
        }
        Some(())
    }
}

/// The steps of an operation up to its next attempt or its end, as far as the copy gets.
pub(crate) fn next_steps(world: &World, operation: u64) -> Vec<(Time, OperationStep)> {
    let mut copy = world.clone();
    let mut steps = Vec::new();
    for _ in 0..MAX_EVENTS {
        let is_pending = copy
            .operation(operation)
            .is_some_and(|record| record.ended.is_none());
        if !is_pending || !copy.step() {
            break;
        }

        for happening in copy.happenings() {
            if let Happening::Operation { number, step } = *happening
                && number == operation
            {
                steps.push((copy.now(), step));
                if matches!(step, OperationStep::Tried { .. }) {
                    return steps;
                }
            }
        }
    }
    steps
}
