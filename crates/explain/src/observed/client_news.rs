//! Picks the moments of a client's search that are worth a sentence, and a stop of *Step*. Its other attempts repeat them.

use flotilla_raft::NodeId;
use flotilla_simulator::sim::{ClientEvent, ClientFinding, World};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ClientNews {
    /// The finding with which a search begins, or the hint that ends it.
    Finding(ClientFinding),
    /// The search has lasted longer than an election, and there is still no leader to find.
    InVain,
    LostResult,
    /// A request or a refusal, on the connection to this server.
    LostMessage(NodeId),
}

/// The news of the world's last event, each with the number of its request.
pub(crate) fn client_news(world: &World) -> impl Iterator<Item = (u64, ClientNews)> {
    world.client_events().filter_map(|event| match *event {
        ClientEvent::Finds {
            request,
            finding,
            is_new,
        } => Some((request, of_finding(request, finding, is_new, world)?)),
        ClientEvent::Lost(ref leg, _) => {
            world
                .lost_leg_of(leg.operation)
                .filter(|(awaited, ..)| awaited.id == leg.id)?;
            let server = world.operation(leg.operation)?.asked_of?;
            Some((
                leg.operation,
                if leg.has_result() {
                    ClientNews::LostResult
                } else {
                    ClientNews::LostMessage(server)
                },
            ))
        }
        ClientEvent::ConnectsInVain { .. } => None,
    })
}

fn of_finding(
    request: u64,
    finding: ClientFinding,
    is_new: bool,
    world: &World,
) -> Option<ClientNews> {
    let trail = world.trail(request)?;
    let is_worth_telling = match finding {
        ClientFinding::Served(_) => return None,
        ClientFinding::Crashed(_) | ClientFinding::SteppedDown(_) => {
            return world
                .is_stuck(request)
                .then_some(ClientNews::Finding(finding));
        }
        ClientFinding::Hint { leader, .. } => {
            world.connects(trail.beside, leader) && world.server(leader)?.is_leader()
        }
        // The reason why a read waits says more than each of its timeouts.
        ClientFinding::Silent(_) => trail.is_retried,
        // The picture shows each of the proxy's attempts, so each setback needs its sentence.
        _ if world.has_proxy(trail.beside) => true,
        ClientFinding::UselessHint { .. }
        | ClientFinding::NoHint(_)
        | ClientFinding::Down(_)
        | ClientFinding::Unreachable(_) => {
            let mut setbacks = trail
                .findings
                .iter()
                .filter(|(earlier, _)| earlier.leader().is_none());
            setbacks.next().is_some_and(|&(first, _)| first == finding)
        }
    };

    // Once the proxy can reach a leader, the search of a write soon ends, so it may repeat a sentence.
    let is_last_round = world.has_proxy(trail.beside)
        && world.reaches_leader(trail.beside)
        && !world.operation(request)?.operation.is_read()
        && !trail.is_retried;
    if (is_new || is_last_round) && is_worth_telling {
        return Some(ClientNews::Finding(finding));
    }
    world
        .begins_to_search_in_vain(request)
        .then_some(ClientNews::InVain)
}
