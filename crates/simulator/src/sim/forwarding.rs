//! Leads reads back to the leader. A follower serves a read too, so a successful read does not prove who leads.

use flotilla_raft::{NodeId, Span, Time};

/// The server that has served the last reads, although it named another one as the leader.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct Forwarding(Option<Forwarder>);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Forwarder {
    server: NodeId,
    leader: NodeId,
    since: Time,
}

impl Forwarding {
    /// Notes a result from `server`. `hint` is the other server that it takes for the leader.
    pub(super) fn note(&mut self, server: NodeId, hint: Option<NodeId>, now: Time) {
        let earlier = self.0.filter(|earlier| earlier.server == server);
        self.0 = hint.map(|leader| Forwarder {
            server,
            leader,
            since: earlier.map_or(now, |earlier| earlier.since),
        });
    }

    /// Returns the leader that `server` has named, once it has only forwarded for `patience`. Within that time, the refusal
    /// of a write usually leads there, and saved runs depend on that order of events.
    pub(super) fn take_hint(
        &mut self,
        server: NodeId,
        patience: Span,
        now: Time,
    ) -> Option<NodeId> {
        let is_due = |forwarder: &mut Forwarder| {
            forwarder.server == server && forwarder.since + patience <= now
        };
        Some(self.0.take_if(is_due)?.leader)
    }
}
