//! Remembers how things stood when a follower rejected an AppendEntries. They have changed when the leader hears of it.

use std::collections::VecDeque;
use std::sync::Arc;

use flotilla_raft::{LogIndex, NodeId, Term, Time};
use flotilla_simulator::sim::{Flight, Happening, MessageSummary, Server, World};

use super::majority::log_end;

/// Number of rejections that are remembered, of all servers together.
const KEPT: usize = 64;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Rejection {
    follower: NodeId,
    term: Term,
    prev_log_index: LogIndex,
    /// The end of the follower's log then.
    pub end: (Term, LogIndex),
    /// The departure of the message with the follower's next entry, if the rejected message had overtaken it.
    pub overtaken: Option<Time>,
}

/// The newest comes first.
#[derive(Clone, Default, Debug)]
pub(crate) struct Rejections(Arc<VecDeque<Rejection>>);

impl Rejections {
    /// The follower has rejected the message of the last event.
    pub(super) fn note(&mut self, follower: &Server, prev_log_index: LogIndex, world: &World) {
        let rejections = Arc::make_mut(&mut self.0);
        rejections.truncate(KEPT - 1);
        rejections.push_front(Rejection {
            follower: follower.id(),
            term: follower.hard_state().current_term,
            prev_log_index,
            end: log_end(follower),
            overtaken: overtaken_entry(follower, world).map(Flight::sent),
        });
    }

    /// A follower's last rejection of a message of this term that continued after this index.
    pub(crate) fn last(&self, follower: NodeId, term: Term, index: LogIndex) -> Option<Rejection> {
        let mut all = self.0.iter().copied();
        all.find(|known| {
            (known.follower, known.term, known.prev_log_index) == (follower, term, index)
        })
    }
}

/// The message with the entry that a follower needs next, if the message of the last event has overtaken it.
pub(crate) fn overtaken_entry<'w>(follower: &Server, world: &'w World) -> Option<&'w Flight> {
    let Some(Happening::Delivered(later)) = world.happenings().first() else {
        return None;
    };

    let log = follower.log();
    world.messages().find(|flight| {
        let head = flight.head();
        let MessageSummary::AppendEntries {
            previous: (before, term),
            entries,
            ..
        } = head.says
        else {
            return false;
        };

        (head.from, head.to, head.term) == (later.from, follower.id(), later.term)
            && head.id < later.id
            && flight.lost_at().is_none()
            && log.covers(before, term)
            && log.last_index().0 < before.0 + entries
    })
}
