//! The marks that state a fact about a server or an entry. The stage and the table of logs only draw them.

use std::ops::Range;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Payload, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Outcome, REQUESTS_MAX, Server, World};

use super::election::is_won;
pub use super::leaders::{current_leader, is_stranded};
pub use super::present_fault::holders;
use super::{recent_indices, with_lookalikes};
use crate::observed::{Witness, is_slow};

/// The term of the entry that was declared committed at `index`, also before the run began.
pub fn committed_term(world: &World, witness: &Witness, index: LogIndex) -> Option<Term> {
    let mut starts = world.config().start.iter();
    match starts.find(|start| start.commit >= index) {
        Some(start) => start.log.get((index.0 as usize).checked_sub(1)?).copied(),
        None => witness.committed_term(index),
    }
}

/// The indices at which a server's entry is not the committed one or, if none is committed there, not that of the
/// [`current_leader`]. By Log Matching, they are consecutive, and differ in their terms. Without it, these are the last such.
pub fn differing(world: &World, witness: &Witness, server: &Server) -> Range<u64> {
    let log = server.log();
    let leader = current_leader(world);
    let right_term = |index| {
        let committed = committed_term(world, witness, LogIndex(index));
        committed.or_else(|| leader?.log().term_at(LogIndex(index)))
    };

    let indices = (log.first_index().0..=log.last_index().0).rev();
    let mut differing = indices
        .skip_while(|&index| right_term(index).is_none())
        .take_while(|&index| {
            right_term(index).is_some_and(|term| !log.covers(LogIndex(index), term))
        });
    match differing.next() {
        Some(last) => differing.last().unwrap_or(last)..last + 1,
        None => lookalikes(world, witness, server),
    }
}

/// The last entries of a server that have the right terms, but other contents. It looks for them near the end of the log,
/// and near the last committed entry.
fn lookalikes(world: &World, witness: &Witness, server: &Server) -> Range<u64> {
    let leader = current_leader(world).filter(|_| !world.is_trace());
    let is_lookalike = |&index: &u64| {
        let index = LogIndex(index);
        if index <= witness.committed_index() || committed_term(world, witness, index).is_some() {
            return witness.has_lookalike(server, index);
        }
        let right = leader.and_then(|leader| leader.log().get(index));
        right.is_some_and(|right| server.has_lookalike(index, right))
    };

    let end = server.log().last_index();
    let near = |last: LogIndex| recent_indices(last).map(|index| index.0);
    let mut searched = near(end).chain(near(end.min(witness.committed_index())));
    let Some(last) = searched.find(is_lookalike) else {
        return 0..0;
    };
    let first = (1..last).rev().take_while(is_lookalike).last();
    first.unwrap_or(last)..last + 1
}

/// `true` if all [`differing`] entries of a server are attempts at recent writes whose clients know that they are saved.
pub fn has_old_copies(world: &World, witness: &Witness, server: &Server) -> bool {
    let mut indices = differing(world, witness, server);
    !indices.is_empty() && indices.all(|index| is_saved_write(world, server, LogIndex(index)))
}

/// `true` if the server's entry is an attempt at a recent write that has succeeded.
fn is_saved_write(world: &World, server: &Server, index: LogIndex) -> bool {
    let payload = server.log().get(index).map(|entry| &entry.payload);
    let Some(Payload::Command(command)) = payload else {
        return false;
    };

    let mut recent = world.operations().iter().rev().take(2 * REQUESTS_MAX);
    recent.any(|record| {
        command.session == Some((record.client, record.sequence))
            && matches!(record.outcome, Outcome::Ok(_))
    })
}

/// The votes of a candidate, or the copies that a leader counts of its newest entry while that is uncommitted.
pub fn counted(world: &World, server: &Server) -> Option<Count> {
    let node = server.node()?;
    // A recorded run has no match indices, and may lack votes.
    if (world.coverage()).is_some_and(|sight| node.is_leader() || !sight.votes) {
        return None;
    }
    Count::awaited_by(node)
}

/// The servers that have the leader's last entry in memory, and wait for a slow or hanging disk.
pub fn awaiting_disk(world: &World, leader: &Server) -> NodeSet {
    let index = leader.log().last_index();
    let term = leader.log().last_term();
    let waiting = world.servers().iter().filter(|server| {
        server.log().covers(index, term)
            && !server.keeps(index, term)
            && (server.disk_hangs() || is_slow(world.disk_of(server).sync, world))
    });
    NodeSet::from_iter(waiting.map(Server::id)).difference(with_lookalikes(leader, index, world))
}

/// For a leader, the running servers of its term that it can send to.
pub fn followers(world: &World, server: &Server) -> NodeSet {
    if !server.is_leader() {
        return NodeSet::EMPTY;
    }

    let id = server.id();
    let term = server.hard_state().current_term;
    let followers = world.servers().iter().filter(|other| {
        let hears = other.id() != id && other.is_up() && world.delivers(id, other.id());
        hears && other.hard_state().current_term == term
    });
    followers.map(Server::id).collect()
}

/// The other candidate that a server has voted for, until that election has a winner.
pub fn open_vote(witness: &Witness, server: &Server) -> Option<NodeId> {
    let node = server.node()?;
    // A recorded run may begin after the win.
    if node.leader().is_some() || is_won(node.current_term(), witness) {
        return None;
    }

    node.voted_for()
        .filter(|&candidate| candidate != server.id())
}
