//! Remembers who won the latest election, and whose elections ended the terms of the leaders before.

use std::collections::VecDeque;

use flotilla_raft::{NodeId, Rule, Span, Term, Time};
use flotilla_simulator::sim::{Server, World};

use crate::observed::rules_of;

/// Number of elections whose beginning is remembered.
const STARTS: usize = 16;

#[derive(Clone, Debug, Default)]
pub(super) struct Succession {
    /// The winner of the highest term that has had a leader.
    pub latest: Option<(NodeId, Term)>,
    /// The latest elections that began with an election timeout.
    pub starts: VecDeque<TimedOutElection>,
    pub deposals: Option<Deposals>,
}

/// Leaders that stepped down one after another, because the same server had begun a later term.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Deposals {
    pub by: NodeId,
    pub leaders: u32,
    pub since: Time,
    pub last: Time,
}

/// An election that a timeout began.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimedOutElection {
    candidate: NodeId,
    term: Term,
    pub at: Time,
}

impl Succession {
    pub(crate) fn observe(&mut self, world: &World, node: NodeId, rule: Rule) {
        match rule {
            Rule::BecomeLeader { term } => {
                if self.latest.is_none_or(|(_, latest)| latest < term) {
                    self.latest = Some((node, term));
                }
                self.deposals.take_if(|deposals| deposals.by == node);
            }
            Rule::StartElection { term } if super::has_timed_out(world, node) => {
                if self.starts.len() == STARTS {
                    self.starts.pop_front();
                }
                self.starts.push_back(TimedOutElection {
                    candidate: node,
                    term,
                    at: world.now(),
                });
            }
            Rule::HigherTerm { from, old, new }
                if self.latest == Some((node, old)) && has_stepped_down(world, node) =>
            {
                self.deposed(world, from, new);
            }
            _ => {}
        }
    }

    /// The latest leader hears of `term` from `sender`, which may only pass it on.
    fn deposed(&mut self, world: &World, sender: NodeId, term: Term) {
        let starts = self.starts.iter().filter(|start| start.term == term);
        let starters = Vec::from_iter(starts.map(|start| start.candidate));
        let by = match starters[..] {
            _ if starters.contains(&sender) => sender,
            [only] => only,
            _ => return,
        };

        let now = world.now();
        let window = world.server(by).map(lately);
        let before = self
            .deposals
            .filter(|before| before.by == by && Some(now.since(before.last)) <= window);
        self.deposals = Some(Deposals {
            by,
            leaders: before.map_or(0, |before| before.leaders) + 1,
            since: before.map_or(now, |before| before.since),
            last: now,
        });
    }
}

/// `false` for a server that had lost its office before this event, such as in a crash.
fn has_stepped_down(world: &World, server: NodeId) -> bool {
    rules_of(server, world).any(|rule| matches!(rule, Rule::StepDown { .. }))
}

/// Events within this time belong to the same trouble.
pub(crate) fn lately(server: &Server) -> Span {
    let timeout = server.raft().election_timeout.high();
    server.clock_rate().true_span(timeout) * 10
}
