//! Decides who leads, and whether anybody can.

use std::cmp::Reverse;

use flotilla_raft::{Node, NodeId, NodeSet, Span, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Probability, Server, World};

use super::present_fault::timely_voters;
use super::{reach, running_servers, team};
use crate::observed::dry_run::in_reach;
use crate::observed::majority::{could_win, log_end, newest_configuration};

/// A paused server that takes itself for the leader counts as one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Leaders {
    One(NodeId),
    Several {
        latest: NodeId,
        others: NodeSet,
    },
    /// The only leader is paused, or too few servers can reply to it.
    WithoutMajority(NodeId),
    NoneYet,
    NobodyCan(NoWinnerCause),
}

/// The reason for which no server can win an election until somebody acts on the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoWinnerCause {
    /// The `removed` servers run too, but do not count.
    TooFewUp {
        up: Count,
        removed: NodeSet,
    },
    DisksHang(NodeSet),
    /// This server comes closest, with these voters.
    OutOfReach(NodeId, Count),
    /// Disks or links keep the votes from arriving within an election timeout. This server comes closest.
    TooSlow(NodeId),
    /// Only the `connected` servers get replies from a majority in time, and the voters `ahead` refuse them.
    Outdated {
        connected: NodeSet,
        ahead: NodeSet,
    },
}

impl Leaders {
    pub(crate) fn of(world: &World) -> Self {
        let Some(leader) = world.leader().and_then(|id| world.server(id)) else {
            return NoWinnerCause::of(world).map_or(Self::NoneYet, Self::NobodyCan);
        };

        let latest = leader.id();
        let leaders = world.servers().iter().filter(|server| server.is_leader());
        let others = NodeSet::from_iter(leaders.map(Server::id)).difference(latest.into());
        if !others.is_empty() {
            Self::Several { latest, others }
        } else if !leader.is_paused() && is_followed(leader, world) {
            Self::One(latest)
        } else {
            Self::WithoutMajority(latest)
        }
    }
}

impl NoWinnerCause {
    pub(crate) fn of(world: &World) -> Option<Self> {
        if let Some(no_winner) = too_few_voters(world) {
            return Some(no_winner);
        }

        let eligible = || {
            running_servers(world).filter(|server| server.node().is_some_and(Node::may_campaign))
        };
        let (closest, _) = best_team(eligible(), world)?;
        if eligible().all(|server| !reach(server, world).is_quorum()) {
            return Some(Self::OutOfReach(closest.id(), reach(closest, world)));
        }

        // A changed rule may let a server win with late votes, or with an outdated log.
        if !world.config().raft.policy.is_correct() {
            return None;
        }

        let mut connected = NodeSet::EMPTY;
        let mut ahead = NodeSet::EMPTY;
        for server in eligible() {
            let voters = Count::new(timely_voters(server, world), world.configuration_of(server));
            if could_win(world, server, voters.nodes()) {
                return None;
            }
            if voters.is_quorum() {
                connected.insert(server.id());
                ahead.extend(
                    voters
                        .nodes()
                        .iter()
                        .filter(|&id| world.server(id).map(log_end) > Some(log_end(server))),
                );
            }
        }

        Some(if connected.is_empty() {
            Self::TooSlow(closest.id())
        } else {
            Self::Outdated {
                connected,
                ahead: ahead.difference(connected),
            }
        })
    }
}

/// `None` if enough servers run, and can write a vote to their disks.
fn too_few_voters(world: &World) -> Option<NoWinnerCause> {
    let up = world.servers().iter().filter(|server| server.is_running());
    let ids: NodeSet = up.clone().map(Server::id).collect();
    let configuration = newest_configuration(world);
    // A server that lacks the newest configuration may win by an older one.
    let are_enough = |ids| {
        configuration.is_quorum(ids) || up.clone().any(|server| could_win(world, server, ids))
    };

    if !are_enough(ids) {
        let removed = removed_but_running(world);
        let up = Count::new(ids, configuration);
        return Some(NoWinnerCause::TooFewUp { up, removed });
    }

    let hung: NodeSet = up
        .clone()
        .filter(|server| server.disk_hangs())
        .map(Server::id)
        .collect();
    if !are_enough(ids.difference(hung)) {
        return Some(NoWinnerCause::DisksHang(hung));
    }
    None
}

pub(crate) fn running_learners(world: &World) -> NodeSet {
    let running = NodeSet::from_iter(running_servers(world).map(Server::id));
    running.intersection(newest_configuration(world).learners())
}

pub(crate) fn removed_but_running(world: &World) -> NodeSet {
    // A server that has never been added knows no configuration.
    let once_members =
        running_servers(world).filter(|server| !world.configuration_of(server).voters().is_empty());
    let once_members: NodeSet = once_members.map(Server::id).collect();
    once_members.difference(newest_configuration(world).members())
}

/// The one of these servers that can count on the most voters, and those voters.
pub(crate) fn best_team<'w>(
    servers: impl Iterator<Item = &'w Server>,
    world: &World,
) -> Option<(&'w Server, Count)> {
    let configuration = newest_configuration(world);
    let teams = servers.map(|server| (server, Count::new(team(server, world), configuration)));
    teams.max_by_key(|(server, team)| {
        (
            // A learner may reach a majority, but starts no election.
            server.is_leader() || server.node().is_some_and(Node::may_campaign),
            team.is_quorum(),
            team.is_quorum() && configuration.is_quorum(timely_voters(server, world)),
            // With a hanging disk, it cannot come to lead its team.
            server.is_leader() || !server.disk_hangs(),
            team.nodes().len(),
            world.leader() == Some(server.id()),
            configuration.electorate().contains(server.id()),
            Reverse(server.id()),
        )
    })
}

/// The running leader of the latest term, if that is `since` or later.
pub(crate) fn running_leader(world: &World, since: Term) -> Option<&Node<SharedCommand>> {
    let running = world.servers().iter().filter(|server| !server.is_paused());
    running
        .filter_map(Server::node)
        .filter(|node| node.is_leader() && node.current_term() >= since)
        .max_by_key(|node| node.current_term())
}

/// `true` if enough servers reply to confirm this leader. A changed rule may need more for a commit.
pub(crate) fn is_followed(leader: &Server, world: &World) -> bool {
    let configuration = world.configuration_of(leader).for_commits();
    configuration.is_quorum(answering(world, leader))
}

/// `true` for a leader whose messages arrive at enough servers for a commit, while too few of them can reply.
pub(crate) fn is_deaf(leader: &Server, world: &World) -> bool {
    let id = leader.id();
    let servers = world.servers();
    if servers.iter().all(|other| world.carries(other.id(), id)) {
        return false;
    }

    let listeners = running_servers(world)
        .map(Server::id)
        .filter(|&other| world.carries(id, other));
    let configuration = world.configuration_of(leader).for_commits();
    configuration.is_quorum(listeners.collect()) && !configuration.is_quorum(in_reach(world, id))
}

/// `true` if the server leads a majority, or could be elected by one.
pub(crate) fn can_go_on(server: &Server, world: &World) -> bool {
    let team = team(server, world);
    if current_leader(world).map(Server::id) == Some(server.id()) {
        world.configuration_of(server).is_quorum(team)
    } else {
        !server.disk_hangs() && could_win(world, server, team)
    }
}

/// The leader of the latest term, unless it is outdated: a log has an entry of a later leader, which may be down.
pub fn current_leader(world: &World) -> Option<&Server> {
    let leader = world.server(world.leader()?)?;
    let term = leader.hard_state().current_term;
    let mut logs = world.servers().iter().map(Server::log);
    logs.all(|log| log.last_term() <= term).then_some(leader)
}

/// `true` for a leader that cannot exchange messages with as many servers as a commit needs. Its star is hollow.
pub fn is_stranded(world: &World, server: &Server) -> bool {
    let policy = world.config().raft.policy;
    server.is_leader()
        && !Count::of_copies(
            answering(world, server),
            world.configuration_of(server),
            policy,
        )
        .is_quorum()
}

/// The servers that can reply to a leader, including itself.
fn answering(world: &World, server: &Server) -> NodeSet {
    let reached = in_reach(world, server.id());
    if !world.is_trace() {
        return reached;
    }

    // A recorded run does not show its network. There, a later term shows that a server no longer hears this leader.
    let term = server.hard_state().current_term;
    let gone = world
        .servers()
        .iter()
        .filter(|other| other.hard_state().current_term > term);
    reached.difference(gone.map(Server::id).collect())
}

/// `true` if a running server leads this term, and enough replies for a commit can reach it within this time.
pub(crate) fn hears_majority_within(term: Term, limit: Span, world: &World) -> bool {
    let Some(leader) = running_servers(world)
        .find(|server| server.is_leader() && server.hard_state().current_term == term)
    else {
        return false;
    };

    let heard = in_reach(world, leader.id()).iter().filter(|&id| {
        let link = world.link(id, leader.id());
        id == leader.id() || link.latency.low() <= limit && link.loss.numerator() < Probability::ONE
    });
    world
        .configuration_of(leader)
        .for_commits()
        .is_quorum(heard.collect())
}
