//! One server before and after an event, with its input and all that it reported and sent.

use std::collections::VecDeque;

use flotilla_raft::{Body, LogIndex, Message, Node, NodeId, Rule};
use flotilla_simulator::sim::kv::{Operation, SharedCommand};
use flotilla_simulator::sim::{Happening, LegEnd, Server, World};

#[derive(Clone, PartialEq, Debug)]
pub enum DecisionInput {
    /// With its number within the run.
    Message(u64, Message<SharedCommand>),
    ElectionTimeout,
    HeartbeatTimeout,
    /// The disk has finished a write.
    Disk,
    Request(Operation),
    /// An operator asks for a snapshot, a transfer or a membership change.
    Order,
}

impl DecisionInput {
    /// `true` for an RPC that the server accepts or turns down.
    pub(crate) const fn is_call(&self) -> bool {
        let Self::Message(_, message) = self else {
            return false;
        };
        matches!(
            message.body,
            Body::RequestVote { .. }
                | Body::PreVote { .. }
                | Body::AppendEntries { .. }
                | Body::InstallSnapshot { .. }
        )
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Outgoing {
    pub message: Message<SharedCommand>,
    /// `None` while the message waits for the disk.
    pub id: Option<u64>,
    /// `false` if the receiver is down, or the link to it is cut.
    pub has_way: bool,
}

impl Outgoing {
    fn new(message: &Message<SharedCommand>, id: Option<u64>, world: &World) -> Self {
        let is_up = world.server(message.to).is_some_and(Server::is_up);
        Self {
            message: message.clone(),
            id,
            has_way: is_up && world.carries(message.from, message.to),
        }
    }
}

pub(crate) struct Transition<'a> {
    pub input: DecisionInput,
    pub before: &'a Node<SharedCommand>,
    pub after: &'a Node<SharedCommand>,
    pub rules: Vec<Rule>,
    pub sends: Vec<Outgoing>,
    /// After the event.
    pub world: &'a World,
}

impl<'a> Transition<'a> {
    /// `None` if no server got an input in the last event of `world`.
    pub(crate) fn between(earlier: &'a World, world: &'a World) -> Option<Self> {
        let (server, input) = input(earlier, world)?;
        let before = earlier.server(server)?.node()?;
        let after = world.server(server)?.node()?;

        let rules = world
            .happenings()
            .iter()
            .filter_map(|happening| match *happening {
                Happening::Rule(node, rule) if node == server => Some(rule),
                _ => None,
            });
        let mut sends = sent(server, world);
        sends.extend(newly_held(before, after, world));

        Some(Self {
            input,
            before,
            after,
            rules: rules.collect(),
            sends,
            world,
        })
    }

    pub(crate) fn reported(&self, is_wanted: impl Fn(&Rule) -> bool) -> bool {
        self.rules.iter().any(is_wanted)
    }

    /// The last message to the sender of a request. Earlier ones had waited for the disk.
    pub(crate) fn reply(&self) -> Option<&Body<SharedCommand>> {
        let DecisionInput::Message(_, request) = &self.input else {
            return None;
        };
        let reply = self
            .sends
            .iter()
            .rfind(|sent| sent.message.to == request.from)?;
        Some(&reply.message.body)
    }

    /// The index from which the server has deleted its entries.
    pub(crate) fn first_deleted(&self) -> Option<LogIndex> {
        self.world
            .happenings()
            .iter()
            .find_map(|happening| match *happening {
                Happening::Wrote {
                    log: Some((first, _, 1..)),
                    ..
                } => Some(first),
                _ => None,
            })
    }
}

fn input(earlier: &World, world: &World) -> Option<(NodeId, DecisionInput)> {
    world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Delivered(head) => {
                let message = earlier.message(head.id)?.message().clone();
                Some((head.to, DecisionInput::Message(head.id, message)))
            }
            Happening::ElectionTimeout(server) => Some((server, DecisionInput::ElectionTimeout)),
            Happening::HeartbeatTimeout(server) => Some((server, DecisionInput::HeartbeatTimeout)),
            Happening::Durable { node, .. } => Some((node, DecisionInput::Disk)),
            Happening::Rule(server, _) => Some((
                server,
                request(server, world).unwrap_or(DecisionInput::Order),
            )),
            Happening::Sent(head) => Some((head.from, request(head.from, world)?)),
            _ => None,
        })
}

fn request(server: NodeId, world: &World) -> Option<DecisionInput> {
    let leg = world
        .ended_legs()
        .iter()
        .find(|leg| leg.to == LegEnd::Node(server))?;
    let record = world.operation(leg.operation)?;
    Some(DecisionInput::Request(record.operation.clone()))
}

fn sent(server: NodeId, world: &World) -> Vec<Outgoing> {
    let flights = world
        .happenings()
        .iter()
        .filter_map(|happening| match happening {
            // A cut link loses a message at once.
            Happening::Sent(head) if head.from == server => world
                .message(head.id)
                .or_else(|| world.lost().iter().find(|flight| flight.id() == head.id)),
            _ => None,
        });
    flights
        .map(|flight| Outgoing::new(flight.message(), Some(flight.id()), world))
        .collect()
}

fn newly_held(
    before: &Node<SharedCommand>,
    after: &Node<SharedCommand>,
    world: &World,
) -> Vec<Outgoing> {
    let mut held = VecDeque::from_iter(after.held());
    for old in before.held() {
        held.pop_front_if(|message| *message == old);
    }
    held.into_iter()
        .map(|message| Outgoing::new(message, None, world))
        .collect()
}
