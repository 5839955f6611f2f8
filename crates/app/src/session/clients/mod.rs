//! Decides from which of the lab's clients the form sends, and which clients the page shows.

pub(crate) mod order;
pub(crate) mod requests;

use flotilla_explain::Run;
use flotilla_explain::facts::{Holdup, blocked_hint, is_searching};
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{NodeSelector, Verb};
use flotilla_simulator::sim::{RequestState, World};

use crate::session::view::{CLIENTS_MAX, ClientView};

/// The client from which the form sends.
#[derive(Default)]
pub(crate) struct ClientChoice(Option<ChosenClient>);

#[derive(Clone, Copy)]
struct ChosenClient {
    beside: NodeId,
    /// The user has asked for a client where the run has none yet. Any other choice lapses if *Undo* removes its client.
    is_new: bool,
}

impl ClientChoice {
    /// The place of the form's client. `None` while there is no client.
    fn chosen_client(&self, run: &Run) -> Option<NodeId> {
        let world = run.world();
        if let Some(ChosenClient { beside, is_new }) = self.0
            && world.server(beside).is_some()
            && (is_new || world.client_beside(beside).is_some())
        {
            return Some(beside);
        }

        let first = world.lab_clients().next()?;
        let last = last_sender(run).and_then(|beside| world.client_beside(beside));
        Some(last.unwrap_or(first).beside)
    }

    pub(crate) fn choose(&mut self, beside: NodeId, run: &Run) {
        let is_new = run.world().client_beside(beside).is_none();
        self.0 = Some(ChosenClient { beside, is_new });
    }

    /// Lets the form's client send a request that names no server.
    pub(crate) fn with_client(&self, verb: Verb, run: &Run, has_lab_clients: bool) -> Verb {
        let first = run.world().first_client_place();
        match (verb, self.chosen_client(run).or(first)) {
            (
                Verb::Request {
                    operation,
                    node: None,
                },
                Some(beside),
            ) if has_lab_clients => Verb::RequestBeside {
                beside: beside.into(),
                operation,
            },
            (verb, _) => verb,
        }
    }

    /// After the user's partition or isolation, the form takes a client on the leader's side.
    pub(crate) fn follow_action(&mut self, verb: &Verb, run: &Run) {
        let Some(mut beside) = self.chosen_client(run) else {
            return;
        };

        let world = run.world();
        if matches!(verb, Verb::Partition(_) | Verb::Isolate(_))
            && let Some(leader) = world.leader()
            && !world.connects(beside, leader)
            && let Some(other) = world
                .lab_clients()
                .find(|client| world.connects(client.beside, leader))
        {
            beside = other.beside;
        }
        self.choose(beside, run);
    }

    /// `None` where the page shows all clients as one, which reaches every server.
    pub(crate) fn views(&self, run: &Run, has_lab_clients: bool) -> Option<Vec<ClientView>> {
        if has_lab_clients {
            Some(views(run.world(), self.chosen_client(run)))
        } else {
            watched(run)
        }
    }
}

/// The clients of a run that has no form.
pub(crate) fn watched(run: &Run) -> Option<Vec<ClientView>> {
    uses_lab_clients(run).then(|| views(run.world(), None))
}

pub(crate) fn uses_lab_clients(run: &Run) -> bool {
    run.script()
        .steps
        .iter()
        .any(|step| step.verb.is_client_step())
}

/// The place of the script's last request. It does not depend on the playhead, so playing never switches the form.
fn last_sender(run: &Run) -> Option<NodeId> {
    let mut steps = run.script().steps.iter().rev();
    steps.find_map(|step| match step.verb {
        Verb::RequestBeside {
            beside: NodeSelector::Node(beside),
            ..
        } => Some(beside),
        _ => None,
    })
}

/// In the order of their letters. If there are too many, those of other sides or with open requests go first.
fn views(world: &World, chosen: Option<NodeId>) -> Vec<ClientView> {
    let mut places = Vec::from_iter(chosen);
    while places.len() < CLIENTS_MAX {
        let others = world
            .lab_clients()
            .filter(|client| !places.contains(&client.beside));
        let next = others.min_by_key(|client| {
            let shares_side = places
                .iter()
                .any(|&place| world.connects(place, client.beside));
            (shares_side, client.open_requests().next().is_none())
        });
        match next {
            Some(client) => places.push(client.beside),
            None => break,
        }
    }

    places.sort_by_key(|&beside| world.letter_beside(beside));
    let views = places.into_iter().map(|beside| ClientView {
        beside,
        letter: world.letter_beside(beside),
        belief: world.client_beside(beside).and_then(|client| client.belief),
        asks: asked_server(beside, world),
        blocked_hint: blocked_hint(world, beside),
        is_chosen: chosen == Some(beside),
        loses_reply: world.loses_next_reply(beside),
        has_proxy: world.has_proxy(beside),
    });
    views.collect()
}

fn asked_server(beside: NodeId, world: &World) -> Option<NodeId> {
    let newest = world.client_beside(beside)?.open_requests().last()?;
    if let Some(server) = Holdup::of(newest, world).and_then(Holdup::server) {
        return Some(server);
    }

    let is_sent = matches!(world.request_state(newest)?, RequestState::Sent(_));
    if !is_sent || is_searching(newest, world) {
        return None;
    }
    world.operation(newest)?.asked_of
}
