//! Turns acts whose meaning depends on the world into verbs of a scenario.

use std::num::NonZeroU32;

use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{InFlight, Target, Verb};
use flotilla_simulator::sim::World;
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::obstacle::Obstacle;

/// Crashes a running server, restarts a crashed one, and resumes a paused one.
pub(crate) fn click(id: NodeId, world: &World) -> Verb {
    match world.server(id) {
        Some(server) if !server.is_up() => Verb::Restart(id.into()),
        Some(server) if server.is_paused() => Verb::Resume(id.into()),
        _ => Verb::Crash(id.into()),
    }
}

/// Writes `x=1`, `x=2` and so on.
pub(crate) fn write_to(id: NodeId, world: &World) -> Verb {
    let number = world.operations().last().map_or(1, |last| last.number + 1);
    let operation = Operation::Put {
        key: "x".into(),
        value: number.to_string().into(),
    };
    Verb::Request {
        operation,
        node: Some(id.into()),
    }
}

/// Adds the server with the lowest free number.
pub(crate) fn add_server(world: &World) -> Result<Verb, Obstacle> {
    let next = (1..=NodeId::MAX)
        .filter_map(NodeId::new)
        .find(|&id| world.server(id).is_none())
        .ok_or(Obstacle::TooManyServers(NodeId::MAX))?;
    Ok(Verb::Add(next.into()))
}

/// Makes `verb` apply only to the message `id`.
pub(crate) fn to_message(id: u64, mut verb: Verb, world: &World) -> Result<Verb, Obstacle> {
    if let Target::Messages(messages) = verb.target() {
        *messages = in_flight(id, world)?;
    }
    Ok(verb)
}

/// Names a message as a scenario file does: by kind, link and position among the messages of that kind on that link.
fn in_flight(id: u64, world: &World) -> Result<InFlight, Obstacle> {
    let flight = world.flights().find(|flight| flight.id() == id);
    let message = flight.ok_or(Obstacle::MessageGone)?.message();

    let mut alike = 0;
    let mut earlier = 0;
    for flight in world.flights() {
        let other = flight.message();
        if other.kind() == message.kind() && other.from == message.from && other.to == message.to {
            alike += 1;
            if flight.id() < id {
                earlier += 1;
            }
        }
    }
    let nth = if alike > 1 {
        NonZeroU32::new(earlier + 1)
    } else {
        None
    };

    Ok(InFlight {
        kind: Some(message.kind()),
        from: Some(message.from.into()),
        to: Some(message.to.into()),
        nth,
        optional: false,
    })
}
