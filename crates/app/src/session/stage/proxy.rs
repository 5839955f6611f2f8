//! Decides whether the stage has a proxy, and what it is doing.

use flotilla_explain::Run;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::{LabClient, Leg, LegEnd, SearchAttempts, SearchWait, World};

use crate::session::view::{ClientView, ProxyActivity, SceneProxy};

/// The open operations of a script are sought among so many of its newest.
const OPERATIONS_SOUGHT: usize = 8;

/// `clients` is `None` in a run without the lab's clients. Unless the stage `shows_script`, its operations leave from one
/// client that reaches every server.
pub(super) fn of(
    run: &Run,
    clients: Option<&[ClientView]>,
    shows_script: bool,
) -> Option<SceneProxy> {
    let world = run.world();
    // The first client gets its place with its first request, and has its proxy before that.
    let serves_first_client = clients.is_some_and(|clients| match clients {
        [] => world
            .first_client_place()
            .is_some_and(|place| world.has_proxy(place)),
        _ => clients.iter().any(|client| client.has_proxy),
    });
    let serves_script = shows_script
        && run
            .script()
            .steps
            .iter()
            .any(|step| is_scripted(&step.verb));
    if !serves_first_client && !serves_script {
        return None;
    }

    let client = world.lab_clients().next().filter(|_| serves_first_client);
    let of_client = client.and_then(|client| client.open_requests().last());
    let request = of_client.or_else(|| open_operation(world).filter(|_| serves_script));
    let attempts = request.and_then(|request| attempts_at(request, world));

    let activity = match request.zip(attempts) {
        Some((
            request,
            SearchAttempts {
                present: Some(server),
                ..
            },
        )) => attempt(request, server, world),
        Some(_) => ProxyActivity::Pauses,
        None if serves_script && world.under_load() => {
            let presumed = world.proxy_presumes();
            presumed.map_or(ProxyActivity::Seeks, ProxyActivity::Presumes)
        }
        None => {
            let presumed = client.map_or(world.proxy_presumes(), LabClient::leader);
            presumed.map_or(ProxyActivity::Ready, ProxyActivity::Presumes)
        }
    };
    let setback = attempts.and_then(|attempts| attempts.setback);
    Some(SceneProxy {
        serves_first_client,
        activity,
        setback: setback.filter(|setback| Some(setback.server()) != activity.server()),
    })
}

/// `true` for a step whose operations the proxy sends on, although none of the lab's clients has made them.
const fn is_scripted(verb: &Verb) -> bool {
    matches!(verb, Verb::Load(_) | Verb::Operation { node: None, .. })
}

/// The newest operation that the proxy has from a script. A load has too many to show one.
fn open_operation(world: &World) -> Option<u64> {
    if world.under_load() {
        return None;
    }

    let newest = world.operations().iter().rev().take(OPERATIONS_SOUGHT);
    newest
        .map(|record| record.number)
        .find(|&number| world.trail(number).is_none() && world.attempts(number).is_some())
}

/// A result ends the search, even if it answers an earlier attempt.
fn attempts_at(request: u64, world: &World) -> Option<SearchAttempts> {
    let mut results = world
        .legs()
        .filter(|leg| leg.operation == request && leg.has_result());
    match results.find_map(Leg::server) {
        Some(server) => Some(SearchAttempts {
            present: Some(server),
            setback: None,
        }),
        None => world.attempts(request),
    }
}

fn attempt(request: u64, server: NodeId, world: &World) -> ProxyActivity {
    let wait = world
        .lab_client_of(request)
        .and_then(|client| client.wait(request));
    let is_on_its_way = |leg: &Leg| leg.operation == request && leg.to == LegEnd::Node(server);
    let is_result = |leg: &Leg| leg.operation == request && leg.has_result();

    match wait {
        _ if world.legs().any(is_result) => ProxyActivity::Waits(server),
        Some((SearchWait::Connecting(_), _)) => ProxyActivity::IsBlocked(server),
        Some(_) => ProxyActivity::Tries(server),
        None if world.lost_leg_of(request).is_some() => ProxyActivity::IsBlocked(server),
        None if world.legs().any(is_on_its_way) || world.is_travelling(request) => {
            ProxyActivity::Tries(server)
        }
        None => ProxyActivity::Waits(server),
    }
}
