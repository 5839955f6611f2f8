//! The groups of a partition while they are being chosen.

use crate::raft::{NodeId, NodeSet};
use crate::ui::session::view::{NodeView, RoleView};

/// The most groups of a cut.
const GROUPS: usize = 3;

/// The group of each server, in the order of the ring.
#[derive(Clone, PartialEq, Debug)]
pub struct Grouping {
    groups: Vec<(NodeId, usize)>,
    /// Number of groups through which a press moves a server.
    parts: usize,
}

impl Grouping {
    /// Starts with the current partition. Without one, puts the leader and its neighbours in a
    /// minority, so that the other side can continue.
    pub fn new(nodes: &[NodeView], in_force: &[NodeSet]) -> Self {
        let count = nodes.len();
        let leader = nodes.iter().position(|node| node.role == RoleView::Leader);
        let first = leader.unwrap_or(0);
        let minority = (count.saturating_sub(1) / 2).max(1);
        let default = |seat: usize| usize::from((seat + count - first) % count >= minority);
        let fits = (2..=GROUPS).contains(&in_force.len());
        let group = |seat: usize, id: NodeId| {
            let now = in_force.iter().position(|set| set.contains(id));
            now.filter(|_| fits).unwrap_or_else(|| default(seat))
        };
        let ids = nodes.iter().map(|node| node.id).enumerate();
        Self {
            groups: ids.map(|(seat, id)| (id, group(seat, id))).collect(),
            parts: if fits { in_force.len() } else { 2 },
        }
    }

    pub fn group(&self, id: NodeId) -> usize {
        let own = self.groups.iter().find(|(other, _)| *other == id);
        own.map_or(0, |&(_, group)| group)
    }

    /// Returns a copy with `id` in `group`.
    pub fn with(&self, id: NodeId, group: usize) -> Self {
        let mut groups = self.groups.clone();
        for (other, now) in &mut groups {
            if *other == id {
                *now = group;
            }
        }
        Self { groups, ..*self }
    }

    /// Returns a copy with `id` in the next group.
    pub fn toggled(&self, id: NodeId) -> Self {
        self.with(id, (self.group(id) + 1) % self.parts)
    }

    pub const fn has_three_parts(&self) -> bool {
        self.parts == GROUPS
    }

    /// Splits the largest group in two, or joins the third group to the second.
    pub fn with_other_parts(&self) -> Self {
        let groups = self.groups();
        let largest = groups
            .iter()
            .copied()
            .max_by_key(|group| group.len())
            .unwrap_or_default();
        let (moved, parts) = match self.has_three_parts() {
            true => (groups[2], 2),
            false => (
                largest.iter().skip(largest.len().div_ceil(2)).collect(),
                GROUPS,
            ),
        };
        let start = Self {
            parts,
            ..self.clone()
        };
        moved
            .iter()
            .fold(start, |draft, id| draft.with(id, parts - 1))
    }

    pub fn ids(&self) -> impl Iterator<Item = NodeId> {
        self.groups.iter().map(|&(id, _)| id)
    }

    /// A new run may have other servers.
    pub fn is_about(&self, nodes: &[NodeView]) -> bool {
        self.ids().eq(nodes.iter().map(|node| node.id))
    }

    /// Returns every group, even empty ones.
    pub fn groups(&self) -> Vec<NodeSet> {
        let set = |group| {
            let own = self.groups.iter().filter(|(_, other)| *other == group);
            own.map(|&(id, _)| id).collect()
        };
        (0..GROUPS).map(set).collect()
    }

    /// Returns the groups that are not empty.
    pub fn sets(&self) -> Vec<NodeSet> {
        let mut sets = self.groups();
        sets.retain(|set| !set.is_empty());
        sets
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test;

    use super::*;
    use crate::raft::Term;

    fn cluster(count: usize, leader: Option<usize>) -> Vec<NodeView> {
        let node = |index| NodeView {
            id: NodeId::from_index(index),
            role: if leader == Some(index) {
                RoleView::Leader
            } else {
                RoleView::Follower
            },
            term: Term(1),
            clock: crate::sim::ClockRate::TRUE,
            disk: crate::ui::session::view::DiskView::FAST,
        };
        (0..count).map(node).collect()
    }

    #[wasm_bindgen_test]
    fn the_leader_starts_in_a_minority() {
        for count in 3..=9 {
            for leader in 0..count {
                let draft = Grouping::new(&cluster(count, Some(leader)), &[]);
                let sets = draft.sets();
                assert!(sets[0].contains(NodeId::from_index(leader)));
                assert!(sets[0].len() <= (count - 1) / 2);
                assert!(sets[1].len() > count / 2);
            }
        }
    }

    #[wasm_bindgen_test]
    fn a_press_moves_a_server_across_and_back_until_there_are_three_parts() {
        let (two, id) = (
            Grouping::new(&cluster(5, Some(0)), &[]),
            NodeId::from_index(0),
        );
        assert_eq!(two.toggled(id).toggled(id), two);
        let three = two.with_other_parts();
        assert_eq!(three.sets().len(), 3);
        assert_eq!(three.toggled(id).toggled(id).group(id), 2);
        assert_eq!(three.with_other_parts(), two);
    }

    #[wasm_bindgen_test]
    fn two_nodes_are_parted_from_each_other() {
        let sets = Grouping::new(&cluster(2, None), &[]).sets();
        assert_eq!(sets.len(), 2);
    }

    #[wasm_bindgen_test]
    fn the_groups_in_force_are_where_choosing_starts() {
        let nodes = cluster(3, Some(0));
        let now = [
            NodeSet::first(2),
            NodeSet::first(3).difference(NodeSet::first(2)),
        ];
        assert_eq!(Grouping::new(&nodes, &now).sets(), now);
    }
}
