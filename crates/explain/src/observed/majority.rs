//! Tells whether a cluster has a majority, although its servers may use different configurations.

use flotilla_raft::{Configuration, LogIndex, Node, NodeSet, Rule, Term};
use flotilla_simulator::sim::{Happening, Server, World};

/// The greater of two ends belongs to the more up-to-date log (§5.4.1).
pub(crate) fn log_end(server: &Server) -> (Term, LogIndex) {
    (server.log().last_term(), server.log().last_index())
}

/// The configuration of the most up-to-date log. [`World::configuration`] may be that of an outdated leader.
pub(crate) fn newest_configuration(world: &World) -> Configuration {
    let newest = world.servers().iter().max_by_key(|server| {
        let has_configuration = !world.configuration_of(server).voters().is_empty();
        (has_configuration, log_end(server))
    });
    newest.map_or_else(Configuration::default, |server| {
        world.configuration_of(server)
    })
}

/// `true` if `server` would win an election in which only `voters` take part.
pub(crate) fn could_win(world: &World, server: &Server, voters: NodeSet) -> bool {
    let voters = voters.iter().filter_map(|id| world.server(id));
    let granting = voters.filter(|voter| log_end(voter) <= log_end(server));
    let votes = granting.map(Server::id).collect();
    server.node().is_some_and(Node::may_campaign) && world.configuration_of(server).is_quorum(votes)
}

/// The configuration that a server's log has at `index`.
pub(crate) fn configuration_at(world: &World, server: &Server, index: LogIndex) -> Configuration {
    match (server.log().configuration_at(index), server.snapshot()) {
        (Some((_, configuration)), _) => configuration,
        (None, Some(snapshot)) => snapshot.configuration,
        (None, None) => Configuration::new(world.config().nodes),
    }
}

/// The configuration in which a leader has just counted the copies of entry `index`. The commit may have let it append
/// the next configuration within the same event.
pub(crate) fn configuration_of_commit(
    world: &World,
    leader: &Server,
    index: LogIndex,
) -> Configuration {
    let mut has_committed = false;
    for happening in world.happenings() {
        match *happening {
            Happening::Rule(id, Rule::LeaderCommit { new, .. }) if id == leader.id() => {
                has_committed = new >= index
            }
            Happening::Rule(id, Rule::UseConfiguration { index: next, .. })
                if id == leader.id() && has_committed =>
            {
                return configuration_at(world, leader, next.previous());
            }
            _ => {}
        }
    }
    world.configuration_of(leader)
}

/// The voters on whose copies a leader has just committed entry `index`.
pub(crate) fn counted_for_commit(world: &World, leader: &Server, index: LogIndex) -> NodeSet {
    let voters = configuration_of_commit(world, leader, index).electorate();
    voters
        .iter()
        .filter(
            |&id| match leader.node().and_then(|node| node.counted_index(id)) {
                Some(up_to) => up_to >= index,
                // The leader has no record of a server that it has just removed.
                None => world
                    .server(id)
                    .zip(leader.log().term_at(index))
                    .is_some_and(|(voter, term)| voter.keeps(index, term)),
            },
        )
        .collect()
}
