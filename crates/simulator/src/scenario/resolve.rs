//! Finds the nodes, links and messages that a step names, in the world as it is now.

use flotilla_raft::{NodeId, NodeSet};

use super::script::{InFlight, Links, NodeSelector, NodeWord, Selector};
use super::verb::{Target, Verb};
use crate::sim::obstacle::Obstacle;
use crate::sim::{MessageFilter, Server, World};

/// The servers that the words "leader" and "followers" meant when a step was taken.
#[derive(Clone, Copy, Default, Debug)]
pub struct RoleHolders {
    leader: Option<NodeId>,
    followers: NodeSet,
}

impl RoleHolders {
    pub(super) fn of(world: &World) -> Self {
        Self {
            leader: world.leader(),
            followers: servers_where(world, is_follower),
        }
    }

    /// Replaces the roles in a verb by the names of their servers.
    pub fn name_in(self, verb: &mut Verb) {
        let selectors = match verb.target() {
            Target::Node(node) => {
                *node = self.name_of(*node);
                return;
            }
            Target::Nodes(nodes) => vec![nodes],
            Target::Groups(groups) => groups.iter_mut().collect(),
            Target::Links(Links::Direction { from, to } | Links::Between(from, to)) => {
                vec![from, to]
            }
            Target::Messages(filter) => filter.from.iter_mut().chain(&mut filter.to).collect(),
            Target::Nobody => return,
        };

        for Selector(words) in selectors {
            for word in std::mem::take(words) {
                let Selector(mut names) = match word {
                    NodeWord::One(node) => self.name_of(node).into(),
                    NodeWord::Followers => self.followers.iter().collect(),
                    NodeWord::All | NodeWord::Region(_) => word.into(),
                };
                names.retain(|name| !words.contains(name));
                words.extend(names);
            }
        }
    }

    fn name_of(self, node: NodeSelector) -> NodeSelector {
        let holder = match node {
            NodeSelector::Node(id) => Some(id),
            NodeSelector::Leader => self.leader,
            NodeSelector::Follower => self.followers.iter().next(),
        };
        holder.map_or(node, NodeSelector::Node)
    }
}

impl NodeSelector {
    /// The server that the word means now.
    pub fn server_in(self, world: &World) -> Option<NodeId> {
        one(self, world).ok()
    }
}

pub(super) fn one(selector: NodeSelector, world: &World) -> Result<NodeId, Obstacle> {
    match selector {
        NodeSelector::Node(id) => Ok(id),
        NodeSelector::Leader => world.leader().ok_or(Obstacle::NobodyLeads),
        NodeSelector::Follower => world
            .servers()
            .iter()
            .find(|server| is_follower(server))
            .map(Server::id)
            .ok_or(Obstacle::NobodyFollows),
    }
}

/// Returns at least one node.
pub(super) fn several(selector: &Selector, world: &World) -> Result<NodeSet, Obstacle> {
    fitting(selector, world, |_| true)
}

/// Returns at least one node for each word. `all` and a region select only servers that `fits` accepts. A named node is always
/// returned, so that an impossible act on it is reported.
pub(super) fn fitting(
    selector: &Selector,
    world: &World,
    fits: fn(&Server) -> bool,
) -> Result<NodeSet, Obstacle> {
    let mut all = NodeSet::EMPTY;
    for who in &selector.0 {
        let nodes = match who {
            NodeWord::One(node) => one(*node, world)?.into(),
            NodeWord::Followers => servers_where(world, is_follower),
            NodeWord::All => servers_where(world, fits),
            NodeWord::Region(name) => {
                servers_where(world, fits).intersection(world.servers_in(*name))
            }
        };
        if nodes.is_empty() {
            return Err(match who {
                NodeWord::Followers => Obstacle::NobodyFollows,
                _ => Obstacle::NobodyFits,
            });
        }
        all = all.union(nodes);
    }
    Ok(all)
}

fn servers_where(world: &World, fits: fn(&Server) -> bool) -> NodeSet {
    world
        .servers()
        .iter()
        .filter(|server| fits(server))
        .map(Server::id)
        .collect()
}

pub(super) fn links(links: &Links, world: &World) -> Result<Vec<(NodeId, NodeId)>, Obstacle> {
    let (from, to, both_ways) = match links {
        Links::Direction { from, to } => (from, to, false),
        Links::Between(one, other) => (one, other, true),
    };
    let from = several(from, world)?;
    let to = several(to, world)?;

    let pairs = from.iter().flat_map(|a| to.iter().map(move |b| (a, b)));
    let mut pairs: Vec<_> = pairs.filter(|(a, b)| a != b).collect();
    if both_ways {
        pairs.extend(pairs.clone().into_iter().map(|(a, b)| (b, a)));
    }
    if pairs.is_empty() {
        Err(Obstacle::NoLinkToItself)
    } else {
        Ok(pairs)
    }
}

pub(super) fn filter(in_flight: &InFlight, world: &World) -> Result<MessageFilter, Obstacle> {
    Ok(MessageFilter {
        kind: in_flight.kind,
        from: several_if_given(in_flight.from.as_ref(), world)?,
        to: several_if_given(in_flight.to.as_ref(), world)?,
        nth: in_flight.nth,
        optional: in_flight.optional,
    })
}

fn several_if_given(nodes: Option<&Selector>, world: &World) -> Result<Option<NodeSet>, Obstacle> {
    nodes.map(|nodes| several(nodes, world)).transpose()
}

/// Learners and removed nodes do not count as followers.
fn is_follower(server: &Server) -> bool {
    server.node().is_some_and(|node| {
        *node.role() == flotilla_raft::Role::Follower && node.configuration().is_voter(node.id())
    })
}
