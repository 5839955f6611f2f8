//! The connections between the lab's clients and the servers. They use the links of the client's neighbour.
//!
//! Like TCP, a connection resends and keeps the order. So only a cut, a crash or `lose_reply` loses a message. A link
//! that loses everything counts as cut.

use flotilla_raft::{NodeId, Span, Time};

use super::ClientEvent;
use crate::sim::queue::Trigger;
use crate::sim::{Happening, Leg, LegEnd, LossCause, Server, SpanRange, World};

impl World {
    /// The link on which a leg of a lab's client travels. Its ends are equal between the client and its neighbour.
    fn link_of(&self, leg: &Leg) -> Option<(NodeId, NodeId)> {
        let beside = self.trail(leg.operation)?.beside;
        let place = |end| match end {
            LegEnd::Node(server) => server,
            LegEnd::Client | LegEnd::Proxy => beside,
        };
        Some((place(leg.from), place(leg.to)))
    }

    /// Only a leg between a client and its own server can be instant.
    pub(in crate::sim) fn send_on_connection(&mut self, leg: Leg, is_instant: bool) {
        let (from, to) = self.link_of(&leg).expect("a lab's client is at one end");
        let (least, latency) = if from != to {
            let range = self.network.conditions(from, to).latency;
            (range.low(), self.lab_clients.latencies.span(range))
        } else if is_instant {
            (Span::ZERO, Span::ZERO)
        } else {
            let range = self.proxy.config.latency;
            (Span::ZERO, self.lab_clients.latencies.span(range))
        };

        let ahead = self
            .legs
            .iter()
            .rfind(|other| other.to == leg.to && self.link_of(other) == Some((from, to)));
        let arrives = match ahead {
            // Messages that leave together arrive together, so no election comes between them.
            Some(ahead) if ahead.sent == self.now => ahead.arrives.max(self.now + least),
            Some(ahead) => ahead.arrives.max(self.now + latency),
            None => self.now + latency,
        };

        let (id, _) = self
            .legs
            .send(leg, SpanRange::exactly(arrives.since(self.now)));
        if from == to || self.delivers(from, to) {
            self.schedule(arrives, Trigger::Leg(id));
        } else if let Some(leg) = self.legs.take(id) {
            self.note_lost(leg, LossCause::Cut);
        }
    }

    /// The time at which a new request can follow those on the connection to this server; `None` if that is idle.
    pub(super) fn time_to_follow(&self, beside: NodeId, server: NodeId) -> Option<Time> {
        let flying = self
            .legs
            .iter()
            .filter(|leg| leg.arrives >= self.now && !leg.has_result() && self.is_awaited(leg));
        let times = flying.filter_map(|leg| match leg.to {
            LegEnd::Client => (self.link_of(leg)? == (server, beside)).then_some(leg.arrives),
            LegEnd::Node(_) | LegEnd::Proxy => {
                (self.link_of(leg)? == (beside, server)).then_some(self.now)
            }
        });
        times.max()
    }

    /// `true` if the server would accept a write although it has refused the one ahead of it. That refusal has closed the
    /// connection, so the server does not read this write. Its client sends it again behind the refused one.
    pub(in crate::sim) fn would_overtake(&self, leg: &Leg, server: NodeId) -> bool {
        let Some(client) = self.lab_client_of(leg.operation) else {
            return false;
        };
        let is_refused = |number| {
            self.legs().any(|reply| {
                reply.operation == number && reply.is_refusal() && self.is_of_last_attempt(reply)
            })
        };

        takes_writes(&self.servers[server])
            && (leg.is_withdrawn || client.follows_refused(leg.operation, is_refused))
    }

    pub(in crate::sim) fn reply_due(&mut self, beside: NodeId, leg: Leg) {
        let is_result = leg.has_result() && self.is_awaited(&leg);
        if is_result && std::mem::take(&mut self.lab_clients.at(beside).loses_reply) {
            return self.note_lost(leg, LossCause::Dropped);
        }
        self.lab_client_hears(beside, &leg);
        self.ended_legs.push(leg);
    }

    /// Call this when a link may have ceased to deliver. A request that waits at a paused server has already passed it.
    pub(in crate::sim) fn cut_connections(&mut self) {
        let is_cut = |(from, to)| from != to && !self.delivers(from, to);
        let on_link = self
            .legs
            .iter()
            .filter(|leg| leg.arrives > self.now && self.link_of(leg).is_some_and(is_cut));
        for id in Vec::from_iter(on_link.map(|leg| leg.id)) {
            if let Some(leg) = self.legs.take(id) {
                self.note_lost(leg, LossCause::Cut);
            }
        }
    }

    fn note_lost(&mut self, leg: Leg, cause: LossCause) {
        if self.is_of_last_attempt(&leg) {
            self.lab_clients.trail_mut(leg.operation).lost = Some((leg.clone(), cause, self.now));
        }
        self.emit(Happening::Client(ClientEvent::Lost(Box::new(leg), cause)));
    }
}

fn takes_writes(server: &Server) -> bool {
    server.is_leader() && server.node().is_some_and(|node| node.transfer().is_none())
}
