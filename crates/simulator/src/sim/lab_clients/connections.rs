//! The connections between the lab's clients and the servers. They use the links of the client's neighbour.
//!
//! Like TCP, a connection resends and keeps the order. So only a cut, a crash or `lose_reply` loses a message.

use flotilla_raft::{NodeId, Span, Time};

use super::ClientEvent;
use crate::sim::legs::LegHeader;
use crate::sim::queue::Trigger;
use crate::sim::{Leg, LegEnd, LossCause, SpanRange, World};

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

    pub(in crate::sim) fn send_on_connection(
        &mut self,
        leg: Leg,
        header: LegHeader,
        is_instant: bool,
    ) {
        let (from, to) = self.link_of(&leg).expect("a lab's client is at one end");
        let latency = if is_instant {
            Span::ZERO
        } else if from == to {
            self.lab_clients.latencies.span(self.proxy.config.latency)
        } else {
            self.lab_clients
                .latencies
                .span(self.network.conditions(from, to).latency)
        };

        let ahead = self
            .legs
            .iter()
            .rfind(|other| other.to == leg.to && self.link_of(other) == Some((from, to)));
        let arrives = match ahead {
            // Messages that leave together arrive together, so no election comes between them.
            Some(ahead) if ahead.sent == self.now => ahead.arrives,
            Some(ahead) => ahead.arrives.max(self.now + latency),
            None => self.now + latency,
        };

        let (id, _) = self
            .legs
            .send(leg, header, SpanRange::exactly(arrives.since(self.now)));
        if from == to || self.carries(from, to) {
            self.schedule(arrives, Trigger::Leg(id));
        } else if let Some((leg, _)) = self.legs.take(id) {
            self.note_lost(leg, LossCause::Cut);
        }
    }

    /// The time at which a new request can follow those on the connection to this server; `None` if that is idle.
    ///
    /// A server closes the connection with a refusal. So a later request cannot overtake the refused one there.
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

    pub(in crate::sim) fn reply_due(&mut self, beside: NodeId, leg: Leg, header: LegHeader) {
        let is_result = leg.has_result() && self.is_awaited(&leg);
        if is_result && std::mem::take(&mut self.lab_clients.at(beside).loses_reply) {
            return self.note_lost(leg, LossCause::Dropped);
        }
        self.lab_client_hears(beside, &leg, header);
        self.ended_legs.push(leg);
    }

    /// A link has just been cut. A request that waits at a paused server has already passed it.
    pub(in crate::sim) fn cut_connections(&mut self, from: NodeId, to: NodeId) {
        let on_link = self
            .legs
            .iter()
            .filter(|leg| leg.arrives > self.now && self.link_of(leg) == Some((from, to)));
        for id in Vec::from_iter(on_link.map(|leg| leg.id)) {
            if let Some((leg, _)) = self.legs.take(id) {
                self.note_lost(leg, LossCause::Cut);
            }
        }
    }

    fn note_lost(&mut self, leg: Leg, cause: LossCause) {
        if self.is_of_last_attempt(&leg) {
            self.lab_clients.trail_mut(leg.operation).lost = Some((leg.clone(), cause, self.now));
        }
        self.emit_at_client(ClientEvent::Lost(leg, cause));
    }
}
