//! Divides a run into hops, at whose ends *Step* stops. A hop is one decisive event, such as a timeout or a commit, or
//! the arrival of a wave of messages that changes something. Heartbeats that change nothing belong to no hop.

use flotilla_raft::{MessageKind, NodeId, Rule, Time};
use flotilla_simulator::sim::{
    Happening, LegEnd, MessageHead, OperationRecord, OperationStep, Server, World,
};

use super::client_news;

/// Follows the events of a run. It never looks ahead, so the stops are the same in both directions.
#[derive(Clone, Copy, Default, Debug)]
pub struct Hops {
    /// A wave has the messages of one kind that were in flight together.
    wave: Option<WaveEnd>,
    /// The event that ended the last hop.
    end: u64,
    began: u64,
}

/// The last message of the wave that is arriving.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct WaveEnd {
    at: Time,
    message: u64,
}

impl Hops {
    /// `true` if the world's last event has ended a hop.
    pub const fn has_ended(&self, world: &World) -> bool {
        self.end == world.events()
    }

    /// The event after which the hop of the world's last event began.
    pub const fn began(&self) -> u64 {
        self.began
    }

    /// `true` if the world's last event belongs to no hop.
    pub const fn is_between_hops(&self, world: &World) -> bool {
        self.wave.is_none() && !self.has_ended(world)
    }

    /// `is_by_step` is `true` for the event of a step, and for the arrival of a message that a step has delayed.
    pub(crate) fn observe(&mut self, world: &World, is_by_step: bool) {
        self.began = self.end;

        let mut ends = is_by_step || client_news(world).next().is_some();
        let mut message = None;
        for happening in world.happenings() {
            match happening {
                Happening::Delivered(head) | Happening::Lost(head, _) => {
                    message = message.or(Some(head))
                }
                Happening::Rule(_, Rule::LeaderCommit { .. }) => {
                    ends = true;
                    self.wave = Some(WaveEnd {
                        at: world.now(),
                        message: 0,
                    });
                }
                Happening::Rule(_, rule) if is_decisive(rule) => ends = true,
                // Under load, the waves never end.
                Happening::Rule(..) | Happening::Operation { .. } if world.under_load() => {}
                // A search stops where its client gets news.
                Happening::Rule(_, Rule::NotLeader { .. })
                    if world.has_delivered_for_lab_client() => {}
                Happening::Rule(node, rule) => match message {
                    Some(head) => self.react(*node, rule, head, world),
                    None => ends = true,
                },
                Happening::Operation { number, step } => ends |= is_news(*number, *step, world),
                Happening::Crashed(_) | Happening::Restarted(_) | Happening::Partitioned(_) => {
                    ends = true
                }
                _ => {}
            }
        }

        ends |= matches!(world.happenings().first(), Some(Happening::Durable { .. }));
        ends |= self.wave.is_some_and(|end| {
            end.at < world.now() || message.is_some_and(|head| head.id == end.message)
        });
        if ends && has_further_reply(world) {
            self.wave = Some(WaveEnd {
                at: world.now(),
                message: 0,
            });
        } else if ends && !has_instant_leg(world) {
            self.wave = None;
            self.end = world.events();
        }
    }

    fn react(&mut self, node: NodeId, rule: &Rule, message: &MessageHead, world: &World) {
        // A reply after the commit tells nothing new.
        if let Rule::MatchAdvanced { match_index, .. } = *rule
            && world
                .server(node)
                .is_some_and(|leader| match_index <= leader.commit_index())
        {
            return;
        }

        self.wave.get_or_insert_with(|| {
            last_of_wave(message.kind(), world).unwrap_or(WaveEnd {
                at: world.now(),
                message: message.id,
            })
        });
    }
}

const fn is_decisive(rule: &Rule) -> bool {
    matches!(
        rule,
        Rule::StartElection { .. }
            | Rule::StartPreVote { .. }
            | Rule::BecomeLeader { .. }
            | Rule::StepDown { .. }
    )
}

/// `true` if a client learns something. The reply to an ordinary write only repeats its commit, unless it has come far.
fn is_news(number: u64, step: OperationStep, world: &World) -> bool {
    match step {
        OperationStep::Ok => world.operation(number).is_some_and(|record| {
            record.operation.is_read()
                || record.tries > 1
                || world.servers().len() == 1
                || has_far_client(record, world)
        }),
        OperationStep::Failed | OperationStep::Unknown | OperationStep::TimedOut(_) => true,
        _ => false,
    }
}

/// `true` if the reply has taken a link that is slower than the network.
fn has_far_client(record: &OperationRecord, world: &World) -> bool {
    let (Some(server), Some(trail)) = (record.answered_by, world.trail(record.number)) else {
        return false;
    };
    server != trail.beside
        && world.link(server, trail.beside).latency.low() > world.network().latency.high()
}

/// A request and its arrival are one hop.
fn has_instant_leg(world: &World) -> bool {
    world
        .departed_legs()
        .any(|leg| leg.from == LegEnd::Client && leg.arrives == world.now())
}

/// Replies that reach clients at the same instant are one hop.
fn has_further_reply(world: &World) -> bool {
    let mut legs = world.legs();
    client_news(world).next().is_some()
        && legs.any(|leg| leg.to == LegEnd::Client && leg.arrives == world.now())
}

/// The last message of a kind that could have left together with the one that has just arrived.
fn last_of_wave(kind: MessageKind, world: &World) -> Option<WaveEnd> {
    let latest = world.now() + world.network().latency.high();
    // A message to a server that is down counts: a restart at the stop must not catch it.
    world
        .flights()
        .filter(|flight| {
            let message = flight.message();
            message.kind() == kind && !world.server(message.to).is_some_and(Server::is_paused)
        })
        .map(|flight| WaveEnd {
            at: flight.lost_at().unwrap_or(flight.arrives()),
            message: flight.id(),
        })
        .filter(|end| end.at <= latest)
        .max()
}
