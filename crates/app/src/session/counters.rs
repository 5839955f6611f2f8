//! Decides what each server's counter shows. A server counts only what messages have told it.

use flotilla_explain::facts::marks;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, NodeId, RequestWait, Rule, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Happening, Server, World};

use super::view::{Counted, Counter};

/// The count that the headline speaks of, and its server. It takes the place of that server's present count.
pub(crate) type ToldCounter = Option<(NodeId, Counter)>;

/// A candidate counts votes. A leader counts the copies of its newest entry, or else the replies for a read.
pub(crate) fn of_server(server: &Server, world: &World, told: ToldCounter) -> Option<Counter> {
    if !server.is_leader() {
        return Some(Counter::open(
            Counted::Votes,
            marks::counted(world, server)?,
        ));
    }
    // Under load, a leader's count would only flicker.
    if world.under_load() {
        return None;
    }
    if let Some((leader, counter)) = told
        && leader == server.id()
    {
        return Some(counter);
    }

    match marks::counted(world, server) {
        Some(count) => Some(Counter::open(
            Counted::Copies(server.log().last_index()),
            count,
        )),
        None => of_read(server, world),
    }
}

pub(crate) fn of_entry(leader: &Server, index: LogIndex) -> Option<Counter> {
    let node = leader.node().filter(|node| node.is_leader())?;
    Some(Counter {
        is_complete: index <= leader.commit_index(),
        ..Counter::open(Counted::Copies(index), Count::by_leader(node, index))
    })
}

/// The replies that a leader has for the oldest read that waits for a round of heartbeats.
pub(crate) fn of_read(leader: &Server, world: &World) -> Option<Counter> {
    Some(Counter::open(Counted::Replies, replies(leader, world)?))
}

/// The replies that have just confirmed a leader for a read. `earlier` is the world before the last event.
pub(crate) fn of_confirmed_read(earlier: &World, world: &World) -> ToldCounter {
    let mut sender = None;
    for happening in world.happenings() {
        match *happening {
            Happening::Delivered(ref head) => sender = Some(head.from),
            Happening::Rule(leader, Rule::ReadConfirmed { .. }) => {
                let before = replies(earlier.server(leader)?, earlier)?;
                let count = before.with_nodes(before.nodes().union(sender?.into()));
                return Some((leader, Counter::complete(Counted::Replies, count)));
            }
            _ => {}
        }
    }
    None
}

fn replies(leader: &Server, world: &World) -> Option<Count> {
    if leader.node()?.waiting().confirming_reads == 0 {
        return None;
    }

    let operations = world.operations().iter().rev().take(READS_SOUGHT);
    let waits = operations.filter_map(|record| {
        let wait = leader.request_wait(|request| World::operation_of(request) == record.number)?;
        let RequestWait::Round { answered, .. } = wait else {
            return None;
        };
        let configuration = world.configuration_of(leader);
        let policy = leader.raft().policy;
        Some(Count::for_wait(wait, answered, configuration, policy))
    });
    waits.last()
}

/// A waiting read is looked for among so many of the latest operations.
const READS_SOUGHT: usize = 16;

/// The copies with which a leader has committed in the last event.
pub(crate) fn of_commit(world: &World) -> ToldCounter {
    let mut happenings = world.happenings().iter();
    happenings.find_map(|happening| match *happening {
        // A recorded run has no match indices.
        Happening::Rule(leader, Rule::LeaderCommit { new, .. }) if !world.is_trace() => {
            Some((leader, of_entry(world.server(leader)?, new)?))
        }
        _ => None,
    })
}

/// The votes of the leader that has won at this time.
pub(crate) fn of_win(run: &Run, at: Time) -> ToldCounter {
    let world = run.world();
    if world.is_trace() {
        return None;
    }

    let mut leaders = world.servers().iter().filter(|server| server.is_leader());
    leaders.find_map(|leader| {
        let win = run.witness().election(leader.id())?;
        (win.at == at).then(|| (leader.id(), Counter::complete(Counted::Votes, win.votes)))
    })
}
