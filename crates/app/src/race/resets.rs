//! Finds the messages in flight that will reset an election timer. It tries them on a copy of their receiver alone.

use flotilla_raft::{Body, Effect, Input, NodeId, Output};
use flotilla_simulator::sim::{Flight, Server, World};

/// The first message in flight that makes this server draw a new timeout. The timer may run out before it arrives.
pub(crate) fn first_reset<'a>(server: &Server, world: &'a World) -> Option<&'a Flight> {
    let mut coming = Vec::from_iter(world.flights().filter(|flight| {
        flight.message().to == server.id() && flight.lost_at().is_none() && !flight.is_held()
    }));
    if coming.is_empty() {
        return None;
    }
    coming.sort_by_key(|flight| (flight.arrives(), flight.id()));

    let mut node = server.node()?.clone();
    coming.into_iter().find(|flight| {
        let mut output = Output::default();
        let input = Input::Message(flight.message().clone());
        node.step(server.clock_shows(flight.arrives()), input, &mut output);

        let mut effects = output.effects.iter();
        !node.is_leader() && effects.any(|effect| matches!(effect, Effect::ArmElectionTimer))
    })
}

/// The leader that has crashed or is paused, while its last messages will still reset a timer. The timers that race
/// are not drawn until then.
pub(crate) fn fallen_sender(world: &World) -> Option<NodeId> {
    let is_fallen = |id| {
        let sender = world.server(id);
        sender.is_some_and(|sender| !sender.is_running())
    };
    let is_last = |flight: &Flight| {
        let message = flight.message();
        let is_of_leader = matches!(
            message.body,
            Body::AppendEntries { .. } | Body::InstallSnapshot { .. }
        );
        is_of_leader && is_fallen(message.from)
    };
    if !world.flights().any(is_last) {
        return None;
    }

    world.servers().iter().find_map(|server| {
        let timer = world.running_timeout(server.id()).ok()?;
        let flight = first_reset(server, world)?;
        (is_last(flight) && flight.arrives() < timer.fires).then_some(flight.message().from)
    })
}
