//! Actions on links and messages: cutting, partitioning, losing, delivering, copying and delaying.

use flotilla_raft::{NodeId, NodeSet, Span};

use super::action::{MessageFilter, NetworkChange};
use super::config::NetworkConfig;
use super::event::{Happening, LossCause};
use super::network::{Flight, HOLD, Network};
use super::queue::Trigger;
use super::world::World;

/// A hold delays held messages again, and the digests of saved runs depend on that. Its cost would grow with the square of
/// their number, so it passes over them once there are more than this.
const HELD_AGAIN_MAX: u32 = 256;

impl World {
    pub(super) fn cut(&mut self, from: NodeId, to: NodeId) {
        self.end_intermittence(from, to);
        self.change_barrier(from, to, |network| network.set_cut(from, to, true));
    }

    pub(super) fn heal(&mut self, from: NodeId, to: NodeId) {
        self.end_intermittence(from, to);
        self.change_barrier(from, to, |network| network.set_cut(from, to, false));
        if !self.groups.is_empty() && !self.network.is_partitioned() {
            self.groups.clear();
        }
    }

    pub(super) fn isolate(&mut self, id: NodeId) {
        self.emit(Happening::Isolated(id));
        let ids: Vec<NodeId> = self.servers.ids().collect();
        for other in ids.into_iter().filter(|&other| other != id) {
            self.cut(id, other);
            self.cut(other, id);
        }
    }

    /// Cuts the links between different groups. Each node without a group becomes a group of its
    /// own.
    pub(super) fn partition(&mut self, mut groups: Vec<NodeSet>) {
        let grouped = groups.iter().fold(NodeSet::EMPTY, |all, &g| all.union(g));
        let alone = self.servers.ids().filter(|&id| !grouped.contains(id));
        groups.extend(alone.map(|id| std::iter::once(id).collect::<NodeSet>()));
        self.emit(Happening::Partitioned(groups.clone()));

        let group_of = |id| groups.iter().position(|group| group.contains(id));
        for (from, to) in self.links() {
            let apart = group_of(from) != group_of(to);
            self.change_barrier(from, to, |network| network.set_partitioned(from, to, apart));
        }
        self.groups = groups;
    }

    pub(super) fn heal_all(&mut self) {
        self.emit(Happening::AllHealed);
        self.groups.clear();
        for (from, to) in self.links() {
            self.heal(from, to);
        }
    }

    /// Cuts or heals a link. A link that is newly cut loses its messages.
    pub(super) fn change_barrier(
        &mut self,
        from: NodeId,
        to: NodeId,
        change: impl FnOnce(&mut Network),
    ) {
        let carried = self.network.carries(from, to);
        change(&mut self.network);
        match (carried, self.network.carries(from, to)) {
            (true, false) => {
                self.emit(Happening::LinkCut(from, to));
                let on_link = self.network.find(self.now, |flight| {
                    flight.message.from == from && flight.message.to == to
                });
                for (slot, id) in on_link {
                    self.lose_flight(slot, id, LossCause::Cut);
                }
                self.cut_connections();
            }
            (false, true) => self.emit(Happening::LinkHealed(from, to)),
            _ => {}
        }
    }

    pub(super) fn change_network(&mut self, network: NetworkConfig) {
        self.network.config = network;
        self.emit(Happening::Network(network.into()));
        self.cut_connections();
    }

    pub(super) fn change_link(&mut self, from: NodeId, to: NodeId, change: Option<NetworkChange>) {
        self.network.change_link(from, to, change);
        let own = self.network.own_conditions(from, to).is_some();
        let conditions = own.then(|| self.network.conditions(from, to).into());
        self.emit(Happening::Link {
            from,
            to,
            conditions,
        });
        self.cut_connections();
    }

    pub(super) fn drop_messages(&mut self, filter: MessageFilter) {
        for (slot, id) in self.matching(filter) {
            self.lose_flight(slot, id, LossCause::Dropped);
        }
    }

    /// Returns slot and id of the matching messages in flight, in the order of sending.
    pub(super) fn matching(&self, filter: MessageFilter) -> Vec<(u32, u64)> {
        let all = self.network.find(self.now, |flight| fits(filter, flight));
        match filter.nth {
            None => all,
            Some(nth) => all
                .get(nth.get() as usize - 1)
                .copied()
                .into_iter()
                .collect(),
        }
    }

    /// Stops at the first match, so that a heap of held messages costs nothing.
    pub(super) fn has_match(&self, filter: MessageFilter) -> bool {
        let skipped = filter.nth.map_or(0, |nth| nth.get() as usize - 1);
        let mut matches = self.flights().filter(|flight| fits(filter, flight));
        matches.nth(skipped).is_some()
    }

    /// Each message arrives in an event of its own after this one.
    pub(super) fn deliver_messages(&mut self, filter: MessageFilter) {
        for (slot, id) in self.matching(filter) {
            if let Some(flight) = self.network.flight_mut(slot, id) {
                flight.arrives = self.now;
                flight.dies = None;
            }
            self.network.mark_held(slot, false);
            self.schedule(self.now, Trigger::Flight { slot, id });
        }
    }

    /// The copies keep the cause of the originals.
    pub(super) fn duplicate_messages(&mut self, filter: MessageFilter) {
        for (slot, id) in self.matching(filter) {
            if let Some(((at, trigger), head, cause)) = self.network.copy(slot, id, self.now) {
                self.emit(Happening::Copied(head, id));
                self.queue.push(at, trigger, cause);
            }
        }
    }

    /// The events that are already in the queue come too early, and are ignored.
    pub(super) fn delay_messages(&mut self, filter: MessageFilter, by: Span) {
        let is_heap = by == HOLD && self.network.held_count() > HELD_AGAIN_MAX;
        let delayed = if is_heap && filter.nth.is_none() {
            self.network
                .find_unheld(self.now, |flight| fits(filter, flight))
        } else {
            self.matching(filter)
        };

        for (slot, id) in delayed {
            if by == HOLD {
                self.network.mark_held(slot, true);
            }
            if let Some(flight) = self.network.flight_mut(slot, id) {
                let was_held = flight.is_held();
                flight.delay(by);
                let at = flight.ends_at();
                let cause = flight.cause();
                let head = flight.head();
                self.emit(Happening::Delayed(head, by));

                // No run lasts until a held message arrives, so it needs no further event.
                if !was_held {
                    self.queue.push(at, Trigger::Flight { slot, id }, cause);
                }
            }
        }
    }

    fn links(&self) -> Vec<(NodeId, NodeId)> {
        let ids = self.servers.ids();
        let pairs = ids
            .clone()
            .flat_map(|from| ids.clone().map(move |to| (from, to)));
        pairs.filter(|(from, to)| from != to).collect()
    }
}

fn fits(filter: MessageFilter, flight: &Flight) -> bool {
    let message = &flight.message;
    filter.kind.is_none_or(|kind| kind == message.kind())
        && filter.from.is_none_or(|from| from.contains(message.from))
        && filter.to.is_none_or(|to| to.contains(message.to))
}
