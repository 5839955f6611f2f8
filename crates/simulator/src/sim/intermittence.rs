//! Intermittent links. Each is down for the first half of its period and up for the second, until it is cut or healed.

use flotilla_raft::{NodeId, Span};

use super::event::Happening;
use super::queue::Trigger;
use super::world::World;

/// The shortest period. With a shorter one, a run would consist of little else.
pub const PERIOD_MIN: Span = Span::from_millis(1);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Intermittence {
    pub period: Span,
    pub is_down: bool,
    /// The event of the action. The links of one action turn together.
    action: u64,
}

impl Intermittence {
    /// The time until the link turns.
    pub const fn phase(self) -> Span {
        let down = self.period.0 / 2;
        Span(if self.is_down {
            down
        } else {
            self.period.0 - down
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum IntermittentStep {
    /// It has this period, and is down at first.
    Begins(Span),
    GoesDown,
    ComesUp,
    Ends,
}

impl World {
    /// `None` unless the link from one server to the other is intermittent.
    pub fn intermittence(&self, from: NodeId, to: NodeId) -> Option<Intermittence> {
        self.network.intermittence(from, to)
    }

    /// Returns one of the intermittent links, if there is any.
    pub fn intermittent_link(&self) -> Option<(NodeId, NodeId)> {
        let mut links = self.network.intermittent_links();
        links.next().map(|(link, _)| link)
    }

    /// `true` if intermittent links have gone down or come up by themselves in the last event.
    pub fn has_turned_links(&self) -> bool {
        use IntermittentStep::{ComesUp, GoesDown};

        let first = self.happenings().first();
        matches!(
            first,
            Some(Happening::Intermittent(_, _, GoesDown | ComesUp))
        )
    }

    /// `true` while faults come and go without a step, so that the present state predicts nothing.
    pub fn has_changing_faults(&self) -> bool {
        self.in_chaos() || self.intermittent_link().is_some()
    }

    pub(super) fn begin_intermittence(&mut self, links: Vec<(NodeId, NodeId)>, period: Span) {
        let state = Intermittence {
            period: period.max(PERIOD_MIN),
            is_down: true,
            action: self.event().0,
        };
        self.enter_phase(links, state, IntermittentStep::Begins(state.period));
    }

    /// `false` once all links of that action are cut, healed, or have another period.
    pub(super) fn has_links_of(&self, action: u64) -> bool {
        let mut links = self.network.intermittent_links();
        links.any(|(_, state)| state.action == action)
    }

    pub(super) fn turn_links(&mut self, action: u64) {
        let (links, states): (Vec<_>, Vec<_>) = self
            .network
            .intermittent_links()
            .filter(|(_, state)| state.action == action)
            .unzip();
        let Some(&before) = states.first() else {
            return;
        };

        let is_down = !before.is_down;
        let step = if is_down {
            IntermittentStep::GoesDown
        } else {
            IntermittentStep::ComesUp
        };
        self.enter_phase(links, Intermittence { is_down, ..before }, step);
    }

    fn enter_phase(
        &mut self,
        links: Vec<(NodeId, NodeId)>,
        state: Intermittence,
        step: IntermittentStep,
    ) {
        for (from, to) in links {
            self.emit(Happening::Intermittent(from, to, step));
            self.change_barrier(from, to, |network| network.set_phase(from, to, state));
        }
        self.schedule(self.now + state.phase(), Trigger::LinkTurn(state.action));
    }

    /// Call this before the link is cut or healed.
    pub(super) fn end_intermittence(&mut self, from: NodeId, to: NodeId) {
        if self.network.end_intermittence(from, to) {
            self.emit(Happening::Intermittent(from, to, IntermittentStep::Ends));
        }
    }
}
