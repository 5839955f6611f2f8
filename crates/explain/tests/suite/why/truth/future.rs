//! The future of a moment. A copy of the world goes on without any action, and must do what a forecast says.

use flotilla_explain::Run;
use flotilla_raft::{NodeId, NodeSet, Rule, Span, Time};
use flotilla_simulator::sim::{Happening, MessageSummary, OperationStep, Server, World};

/// Longer than two election timeouts, and than the proxy's timeout with its pause.
const HORIZON: Span = Span::from_millis(700);

pub struct Continuation {
    events: Vec<LaterEvent>,
    end: Time,
}

struct LaterEvent {
    at: Time,
    happenings: Vec<Happening>,
    /// The operations whose request or reply has arrived.
    arrivals: Vec<u64>,
    /// The servers whose election timers have begun in this instant.
    new_timers: NodeSet,
}

/// The servers whose replies reach a candidate before its next timeout.
pub struct Replies {
    /// With the candidate itself.
    pub yes: NodeSet,
    pub no: NodeSet,
}

impl Continuation {
    /// `None` if a step, a random fault or the turn of a link may still come. A forecast holds only if nothing changes.
    pub fn of(now: &Run) -> Option<Self> {
        let world = now.world();
        if now.steps_taken() < now.scenario().steps.len()
            || now.is_within_step()
            || world.has_changing_faults()
            || world.is_trace()
        {
            return None;
        }

        // No step is left, so the world goes on alone. A `Run` would also check and narrate each event.
        let mut world = world.clone();
        let end = world.now() + HORIZON;
        let mut events = Vec::new();
        while world.next_time().is_some_and(|next| next <= end) {
            world.step();
            events.push(LaterEvent {
                at: world.now(),
                happenings: world.happenings().to_vec(),
                new_timers: new_timers(&world),
                arrivals: world.ended_legs().iter().map(|leg| leg.operation).collect(),
            });
        }
        Some(Self { events, end })
    }

    pub fn reaches(&self, time: Time) -> bool {
        time <= self.end
    }

    fn happenings(&self) -> impl Iterator<Item = (Time, &Happening)> {
        let events = self.events.iter();
        events.flat_map(|event| {
            event
                .happenings
                .iter()
                .map(|happening| (event.at, happening))
        })
    }

    pub fn rules_of(&self, server: NodeId) -> impl Iterator<Item = (Time, Rule)> {
        self.happenings()
            .filter_map(move |(at, happening)| match *happening {
                Happening::Rule(id, rule) if id == server => Some((at, rule)),
                _ => None,
            })
    }

    /// The first server that asks for votes or PreVotes, and the time.
    pub fn first_candidate(&self) -> Option<(NodeId, Time)> {
        self.happenings()
            .find_map(|(at, happening)| match *happening {
                Happening::Rule(id, Rule::StartElection { .. } | Rule::StartPreVote { .. }) => {
                    Some((id, at))
                }
                _ => None,
            })
    }

    /// The replies to the first candidate.
    pub fn replies(&self) -> Option<Replies> {
        let (candidate, start) = self.first_candidate()?;
        let is_pre_vote = self
            .rules_of(candidate)
            .any(|(at, rule)| at == start && matches!(rule, Rule::StartPreVote { .. }));

        let mut replies = Replies {
            yes: candidate.into(),
            no: NodeSet::EMPTY,
        };
        for (_, happening) in self.happenings().filter(|&(at, _)| at > start) {
            let (voter, is_granted) = match happening {
                Happening::ElectionTimeout(server) if *server == candidate => break,
                Happening::Delivered(reply) if reply.to == candidate => match reply.says {
                    MessageSummary::RequestVoteReply { granted } if !is_pre_vote => {
                        (reply.from, granted)
                    }
                    MessageSummary::PreVoteReply { granted, .. } if is_pre_vote => {
                        (reply.from, granted)
                    }
                    _ => continue,
                },
                _ => continue,
            };
            if is_granted {
                &mut replies.yes
            } else {
                &mut replies.no
            }
            .insert(voter);
        }
        Some(replies)
    }

    pub fn timeout(&self, server: NodeId) -> Option<Time> {
        let mut happenings = self.happenings();
        let (at, _) =
            happenings.find(|(_, happening)| **happening == Happening::ElectionTimeout(server))?;
        Some(at)
    }

    /// `true` if that happens before the server's next timeout.
    pub fn hears_leader_or_votes(&self, server: NodeId) -> bool {
        let happenings = self.happenings().map(|(_, happening)| happening);
        let mut before =
            happenings.take_while(|happening| **happening != Happening::ElectionTimeout(server));
        before.any(|happening| match happening {
            Happening::Delivered(message) => {
                message.to == server
                    && matches!(
                        message.says,
                        MessageSummary::AppendEntries { .. }
                            | MessageSummary::InstallSnapshot { .. }
                            | MessageSummary::TimeoutNow
                    )
            }
            Happening::Rule(voter, Rule::GrantVote { .. }) => *voter == server,
            _ => false,
        })
    }

    /// The first rule that ends the leadership of this server.
    pub fn end_of(&self, leader: NodeId) -> Option<Rule> {
        self.rules_of(leader).map(|(_, rule)| rule).find(|rule| {
            matches!(
                rule,
                Rule::HigherTerm { .. } | Rule::QuorumLost { .. } | Rule::LeaderRemoved { .. }
            )
        })
    }

    pub fn loss(&self, message: u64) -> Option<Time> {
        self.happenings().find_map(|(at, happening)| {
            matches!(happening, Happening::Lost(head, _) if head.id == message).then_some(at)
        })
    }

    /// All that happens when a message arrives, if that is the next event. An earlier one may change the receiver.
    pub fn delivery(&self, message: u64) -> Option<&[Happening]> {
        let next = &self.events.first()?.happenings;
        matches!(next.first(), Some(Happening::Delivered(head)) if head.id == message)
            .then_some(next)
    }

    /// `true` if the next event resets the server's election timer.
    pub fn has_new_timer(&self, server: NodeId) -> bool {
        self.events[0].new_timers.contains(server)
    }

    pub fn has_arrival(&self, operation: u64, time: Time) -> bool {
        let mut events = self.events.iter();
        events.any(|event| event.at == time && event.arrivals.contains(&operation))
    }

    pub fn steps(&self, operation: u64) -> impl Iterator<Item = (Time, OperationStep)> {
        self.happenings()
            .filter_map(move |(at, happening)| match *happening {
                Happening::Operation { number, step } if number == operation => Some((at, step)),
                _ => None,
            })
    }

    /// The server to which an operation's next attempt goes, and the time.
    pub fn next_attempt(&self, operation: u64) -> Option<(NodeId, Time)> {
        self.steps(operation).find_map(|(at, step)| match step {
            OperationStep::Tried { node, .. } => Some((node, at)),
            _ => None,
        })
    }

    pub fn commits_at_next_replica(&self, leader: NodeId) -> bool {
        let replica = self
            .rules_of(leader)
            .find(|(_, rule)| matches!(rule, Rule::MatchAdvanced { .. }));
        replica.is_none_or(|(time, _)| {
            self.rules_of(leader)
                .any(|(at, rule)| at <= time && matches!(rule, Rule::LeaderCommit { .. }))
        })
    }
}

/// With timeouts by hand, a reset leaves no timer.
fn new_timers(world: &World) -> NodeSet {
    let is_new = |server: &&Server| {
        server
            .election_timer()
            .is_none_or(|timer| timer.since == world.now())
    };
    world
        .servers()
        .iter()
        .filter(is_new)
        .map(Server::id)
        .collect()
}
