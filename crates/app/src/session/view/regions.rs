//! The regions that the stage draws, and the one line between each two of them.

use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::sim::{RegionName, SpanRange};
use itertools::{Itertools, iproduct};

use super::{LinkWay, Scene, SceneLink};

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct SceneRegion {
    pub name: RegionName,
    /// A region without servers is not in the scene.
    pub servers: NodeSet,
}

/// It stands for all links between two regions, and shows what they have in common.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct RegionLine {
    /// In the order of the scenario.
    pub ends: [SceneRegion; 2],
    /// From the first region to the second, and back.
    pub ways: [LinkWay; 2],
    /// The latency of a way that has none of its own.
    pub usual_latency: SpanRange,
}

impl RegionLine {
    pub const fn is_cut(&self) -> bool {
        self.ways[0].is_blocked && self.ways[1].is_blocked
    }

    pub fn latencies(&self) -> [SpanRange; 2] {
        self.ways
            .map(|way| way.conditions.latency.unwrap_or(self.usual_latency))
    }

    pub fn joins(&self, one: NodeId, other: NodeId) -> bool {
        let [first, second] = self.ends.map(|end| end.servers);
        first.contains(one) && second.contains(other)
            || first.contains(other) && second.contains(one)
    }

    /// `true` if the line says all about this link.
    pub fn stands_for(&self, link: &SceneLink) -> bool {
        self.joins(link.ends.0, link.ends.1)
            && (self.is_cut() || self.ways == link.ways_from(self.ends[0].servers))
    }
}

impl Scene {
    /// The regions that have a server, in the order of the scenario.
    pub fn occupied_regions(&self) -> Vec<SceneRegion> {
        let all = self.servers.iter().map(|server| server.node.id).collect();
        let regions = self.regions.all().iter().map(|region| SceneRegion {
            name: region.name,
            servers: self.regions.among(all, region.name),
        });
        regions
            .filter(|region| !region.servers.is_empty())
            .collect()
    }

    /// `groups` are those of the scene, or those of a partition that the user is choosing.
    pub fn region_lines(&self, groups: &[NodeSet]) -> Vec<RegionLine> {
        let pairs = self.occupied_regions().into_iter().array_combinations();
        let lines = pairs.filter_map(|ends: [SceneRegion; 2]| {
            Some(RegionLine {
                ends,
                ways: self.common_ways(ends, groups),
                usual_latency: self.regions.latency(ends[0].name, ends[1].name)?,
            })
        });
        lines.collect()
    }

    /// Links that leave their group count only if all do, because the servers' labels name their groups.
    fn common_ways(&self, [first, second]: [SceneRegion; 2], groups: &[NodeSet]) -> [LinkWay; 2] {
        let mut all = Vec::new();
        for (one, other) in iproduct!(first.servers.iter(), second.servers.iter()) {
            let mut groups = groups.iter();
            if groups.all(|group| group.contains(one) == group.contains(other)) {
                let ends = (one.min(other), one.max(other));
                let link = self.links.iter().find(|link| link.ends == ends);
                all.push(
                    link.map(|link| link.ways_from(first.servers))
                        .unwrap_or_default(),
                );
            }
        }

        match all.iter().all_equal_value() {
            Ok(&ways) => ways,
            Err(_) => [0, 1].map(|way| LinkWay {
                is_blocked: all.iter().all(|ways| ways[way].is_blocked),
                ..LinkWay::default()
            }),
        }
    }
}
