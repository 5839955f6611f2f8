//! Folds the rounds in which one of the lab's clients asks the same servers again, and learns nothing new.
//!
//! The arrows of such an attempt are held back until it turns out to bring news.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_raft::NodeId;
use flotilla_simulator::sim::{ClientEvent, ClientFinding, Host, LegEnd, Server, World};
use flotilla_timeline::spacetime::{DiagramLine, LineEnd};

#[derive(Default)]
pub(super) struct RoundFolder {
    /// The lines of each request's last attempt, by its number, while they are held back.
    held: BTreeMap<u64, Vec<usize>>,
    /// The clients whose last label says that they keep trying.
    pub(super) announced: BTreeSet<Host>,
}

impl RoundFolder {
    /// Takes a new line of a request, and returns `true` if it is not drawn for now.
    pub(super) fn holds_back(
        &mut self,
        request: u64,
        index: usize,
        line: &DiagramLine,
        world: &World,
    ) -> bool {
        if let Host::Node(server) = line.to {
            self.held.remove(&request);
            if let LineEnd::Lost(..) = line.end {
                return was_unreachable(request, server, world);
            }
            if is_asked_again(request, server, world) {
                self.held.insert(request, Vec::new());
            }
        }

        let Some(lines) = self.held.get_mut(&request) else {
            return false;
        };
        lines.push(index);
        true
    }

    /// The lines to which the last event has brought news: a server took the request, the client learned something, or a
    /// message was lost.
    pub(super) fn release(&mut self, world: &World) -> Vec<usize> {
        let taken = arrived_request(world).filter(|&request| !is_refused(request, world));
        let with_news = world.client_events().filter_map(|event| match event {
            ClientEvent::Finds {
                request, is_new, ..
            } => is_new.then_some(*request),
            ClientEvent::Lost(leg, _) => Some(leg.operation),
            ClientEvent::ConnectsInVain { .. } => None,
        });
        with_news
            .chain(taken)
            .filter_map(|request| self.held.remove(&request))
            .flatten()
            .collect()
    }

    /// `true` if the last event is a server's refusal of an attempt that is held back.
    pub(super) fn hides_refusal(&self, world: &World) -> bool {
        arrived_request(world)
            .is_some_and(|request| self.held.contains_key(&request) && is_refused(request, world))
    }
}

pub(super) fn was_unreachable(request: u64, server: NodeId, world: &World) -> bool {
    findings(request, world).any(|finding| *finding == ClientFinding::Unreachable(server))
}

/// A paused server gives no reply to wait for.
fn is_asked_again(request: u64, server: NodeId, world: &World) -> bool {
    findings(request, world).any(|finding| finding.server() == server)
        && !world.server(server).is_some_and(Server::is_paused)
}

fn findings(request: u64, world: &World) -> impl Iterator<Item = &ClientFinding> {
    let trail = world.trail(request).into_iter();
    trail.flat_map(|trail| trail.findings.iter().map(|(finding, _)| finding))
}

fn arrived_request(world: &World) -> Option<u64> {
    let leg = world.ended_legs().first()?;
    matches!(leg.to, LegEnd::Node(_)).then_some(leg.operation)
}

fn is_refused(request: u64, world: &World) -> bool {
    world
        .departed_legs()
        .any(|reply| reply.operation == request && !reply.has_result())
}
