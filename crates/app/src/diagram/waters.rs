//! Partitions as *Messages* and the logs of a phone show them. Their lanes and rows keep their order, so a river does not
//! always fit between them.

use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::sim::{Happening, IntermittentStep, Server, World};
use flotilla_text::i18n::{Lang, say};
use itertools::join;

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Waters {
    /// No link crosses the gap below each of these servers.
    pub rivers_below: NodeSet,
    /// These servers are cut off from the largest group, although no river parts them from it. Their lanes lie in water.
    pub islands: NodeSet,
}

impl Waters {
    pub(super) fn of(world: &World) -> Self {
        let servers = Vec::from_iter(world.servers().iter().map(Server::id));
        let groups = Vec::from_iter(servers.iter().map(|&id| group_of(id, &servers, world)));
        Self::between(&servers, &groups)
    }

    /// Takes the servers from the top down, and the group of each.
    pub fn between(servers: &[NodeId], groups: &[NodeSet]) -> Self {
        let mut waters = Self::default();
        let mut first = 0;
        let mut reached = NodeSet::EMPTY;
        for (index, &id) in servers.iter().enumerate() {
            reached = reached.union(groups[index]);
            if reached.iter().any(|other| other > id) {
                continue;
            }

            let largest = groups[first..=index].iter().max_by_key(|group| group.len());
            let others = reached.difference(largest.copied().unwrap_or_default());
            waters.islands = waters.islands.union(others);
            if index + 1 < servers.len() {
                waters.rivers_below.insert(id);
            }
            first = index + 1;
            reached = NodeSet::EMPTY;
        }
        waters
    }
}

/// The servers that a chain of links, in any direction, joins to this one.
fn group_of(id: NodeId, servers: &[NodeId], world: &World) -> NodeSet {
    let mut group = NodeSet::from_iter([id]);
    let mut open = vec![id];
    while let Some(one) = open.pop() {
        for &other in servers {
            if !group.contains(other) && (world.carries(one, other) || world.carries(other, one)) {
                group.insert(other);
                open.push(other);
            }
        }
    }
    group
}

/// Names the last event, if it has cut or healed links.
pub(super) fn network_change(world: &World, lang: Lang) -> Option<String> {
    let happenings = world.happenings();
    let link = |from: NodeId, to: NodeId, reverse: Happening| {
        let arrow = if happenings.contains(&reverse) {
            "↔"
        } else {
            "→"
        };
        format!("{from} {arrow} {to}")
    };

    happenings.iter().find_map(|happening| {
        Some(match *happening {
            Happening::Partitioned(ref groups) => {
                say!(lang, "partition {groups}", groups = join(groups, " | "))
            }
            Happening::Isolated(servers) => say!(lang, "isolate {servers}", servers),
            Happening::AllHealed | Happening::ChaosEnded => say!(lang, "heal"),
            Happening::Intermittent(from, to, step) if step != IntermittentStep::Ends => {
                let links = link(from, to, Happening::Intermittent(to, from, step));
                if step == IntermittentStep::ComesUp {
                    say!(lang, "{links} comes up", links)
                } else {
                    say!(lang, "{links} goes down", links)
                }
            }
            Happening::LinkCut(from, to) => {
                let links = link(from, to, Happening::LinkCut(to, from));
                say!(lang, "cut {links}", links)
            }
            Happening::LinkHealed(from, to) => {
                let links = link(from, to, Happening::LinkHealed(to, from));
                say!(lang, "heal {links}", links)
            }
            _ => return None,
        })
    })
}
