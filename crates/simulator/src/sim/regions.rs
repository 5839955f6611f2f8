//! The regions of a cluster: the servers and clients in each, and the latency between each two.

use std::fmt;
use std::sync::Arc;

use arrayvec::ArrayString;
use flotilla_raft::{NodeId, NodeSet};

use super::config::SpanRange;
use super::kv::ClientId;

/// It is a plain value, so that steps and sentences can name a region without its scenario.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RegionName(ArrayString<{ Self::BYTES_MAX }>);

impl RegionName {
    pub const BYTES_MAX: usize = 40;

    /// `None` for a longer name.
    pub fn new(name: &str) -> Option<Self> {
        ArrayString::from(name).ok().map(Self)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for RegionName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Region {
    pub name: RegionName,
    /// It may list servers that join the cluster later.
    pub listed: NodeSet,
    /// The latency to each earlier region, one way, in both directions.
    pub latencies: Vec<SpanRange>,
}

/// Empty for a cluster without regions. A clone is cheap.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Regions {
    all: Arc<[Region]>,
    /// The position of every possible server's region, by [`NodeId::index`].
    positions: Arc<[usize]>,
}

impl Regions {
    /// The servers that no region lists join the smallest one, in order of their numbers. A region that lists none is for
    /// clients, and stays empty.
    ///
    /// # Panics
    /// If a region lacks the latency to an earlier one.
    pub fn new(all: Vec<Region>) -> Self {
        let mut sizes = Vec::new();
        for (position, region) in all.iter().enumerate() {
            assert_eq!(region.latencies.len(), position, "each pair has a latency");
            sizes.push(region.listed.len());
        }

        let mut positions = Vec::new();
        for server in NodeSet::first(NodeId::MAX.into()).iter() {
            let mut position = all.iter().position(|region| region.listed.contains(server));
            if position.is_none()
                && let Some(smallest) =
                    (0..all.len()).min_by_key(|&other| (sizes[other] == 0, sizes[other]))
            {
                sizes[smallest] += 1;
                position = Some(smallest);
            }
            positions.extend(position);
        }
        Self {
            all: all.into(),
            positions: positions.into(),
        }
    }

    pub fn all(&self) -> &[Region] {
        &self.all
    }

    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// The region of all clients that name none.
    pub fn first(&self) -> Option<RegionName> {
        Some(self.all.first()?.name)
    }

    pub fn of(&self, server: NodeId) -> Option<RegionName> {
        Some(self.all[*self.positions.get(server.index())?].name)
    }

    /// Those of the `servers` that are in the region.
    pub fn among(&self, servers: NodeSet, region: RegionName) -> NodeSet {
        let servers = servers.iter();
        servers.filter(|&id| self.of(id) == Some(region)).collect()
    }

    /// The latency between two different regions.
    pub fn latency(&self, one: RegionName, other: RegionName) -> Option<SpanRange> {
        let position = |name| self.all.iter().position(|region| region.name == name);
        self.latency_at(position(one)?, position(other)?)
    }

    /// `None` unless the servers are in different regions.
    pub fn latency_of_link(&self, from: NodeId, to: NodeId) -> Option<SpanRange> {
        let position = |server: NodeId| self.positions.get(server.index()).copied();
        self.latency_at(position(from)?, position(to)?)
    }

    fn latency_at(&self, one: usize, other: usize) -> Option<SpanRange> {
        let later = &self.all[one.max(other)];
        later.latencies.get(one.min(other)).copied()
    }

    /// The latencies between the regions that have servers.
    pub fn latencies(&self) -> impl Iterator<Item = SpanRange> {
        let has_servers = |region: &Region| !region.listed.is_empty();
        let later = self.all.iter().filter(move |region| has_servers(region));
        later.flat_map(move |region| {
            let earlier = self.all.iter().zip(&region.latencies);
            earlier.filter_map(move |(other, &latency)| has_servers(other).then_some(latency))
        })
    }

    /// The shortest of these. Beside it, the way inside a region takes no time to speak of.
    pub fn nearest(&self) -> Option<SpanRange> {
        self.latencies().min_by_key(|latency| latency.high())
    }

    /// The slowest of these latencies and the one `inside` the regions.
    pub(super) fn slowest(&self, inside: SpanRange) -> SpanRange {
        let latencies = self.latencies().chain([inside]);
        latencies
            .max_by_key(|latency| latency.high())
            .unwrap_or(inside)
    }
}

/// The region of a client of the script, and of the proxy while it acts for that client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientRegion {
    pub client: ClientId,
    pub region: RegionName,
}
