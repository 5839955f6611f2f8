//! Finds out what would happen: gives an input to a copy of a node, and drops the copy.

use flotilla_raft::{
    Effect, Input, Message, Node, NodeId, NodeSet, Output, Rule, Span, Time, VoteRefusal,
};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

/// The result of an input.
#[derive(Debug, Default)]
pub(crate) struct Reaction {
    /// Without those that wait for a slow disk: another event may come first.
    pub(crate) rules: Vec<Rule>,
    /// They leave when the disk has what they promise.
    pub(crate) messages: Vec<Message<SharedCommand>>,
    pub(crate) resets_timer: bool,
}

/// The reaction of a node to an input at `at`; `None` if it is down or paused, and in a trace.
pub(crate) fn step(
    world: &World,
    id: NodeId,
    at: Time,
    input: Input<SharedCommand>,
) -> Option<Reaction> {
    let server = world.server(id)?;
    if server.is_paused() || world.is_trace() {
        return None;
    }
    let mut node: Node<SharedCommand> = server.node()?.clone();
    let now = server.clock_shows(at);
    let mut reaction = Reaction::default();
    let is_disk_slow = world.disk_of(server).sync.high() > Span::ZERO;
    let mut next = Some(input);
    while let Some(input) = next.take() {
        let is_later = is_disk_slow && matches!(input, Input::Durable(_));
        let mut output = Output::default();
        node.step(now, input, &mut output);
        if !is_later {
            reaction.rules.extend(output.rules);
        }
        for effect in output.effects {
            match effect {
                Effect::Send(message) => reaction.messages.push(message),
                Effect::ArmElectionTimer => reaction.resets_timer = true,
                Effect::Persist(write) if !server.disk_hangs() => {
                    next = Some(Input::Durable(write.seq))
                }
                _ => {}
            }
        }
    }
    Some(reaction)
}

/// The receiver's vote on this request at `at`; `None` if it would not answer.
pub(crate) fn vote_on(
    world: &World,
    message: Message<SharedCommand>,
    at: Time,
) -> Option<Result<(), VoteRefusal>> {
    let Message { from, to, .. } = message;
    if world.server(to)?.disk_hangs() {
        // It answers when its vote is on disk.
        return None;
    }

    let answer = step(world, to, at, Input::Message(message))?;
    answer.rules.iter().find_map(|rule| match *rule {
        Rule::GrantVote { to, .. } | Rule::GrantPreVote { to, .. } if to == from => Some(Ok(())),
        Rule::RefuseVote { to, why } | Rule::RefusePreVote { to, why } if to == from => {
            Some(Err(why))
        }
        _ => None,
    })
}

/// `true` if `to` runs, gets messages of `from`, and can answer them.
pub(crate) fn reaches(world: &World, from: NodeId, to: NodeId) -> bool {
    from == to
        || world.server(to).is_some_and(Server::is_running)
            && world.carries(from, to)
            && world.carries(to, from)
}

/// The servers that can answer `from`, itself included.
pub(crate) fn in_reach(world: &World, from: NodeId) -> NodeSet {
    let servers = world
        .servers()
        .iter()
        .map(flotilla_simulator::sim::Server::id);
    servers.filter(|&to| reaches(world, from, to)).collect()
}
