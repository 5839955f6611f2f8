//! The links between the servers, and the choice of those that the stage draws. A solid line is a link that works.

use flotilla_raft::{NodeId, NodeSet, Span};
use flotilla_simulator::sim::{NetworkChange, World};
use itertools::Itertools;

/// With more servers, the stage draws only the rarer kind of link.
const ALL_DRAWN_MAX: usize = 7;

/// Both directions between two servers.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct SceneLink {
    /// The lower number comes first.
    pub ends: (NodeId, NodeId),
    /// From the first server to the second, and back.
    pub ways: [LinkWay; 2],
}

/// One direction of a link.
#[derive(Clone, Copy, PartialEq, Default, Debug)]
pub struct LinkWay {
    /// `true` if it is cut, is down for now, or loses every message.
    pub is_blocked: bool,
    /// Present if it is intermittent.
    pub period: Option<Span>,
    /// The conditions in which it differs from the network, or from the latency between its regions.
    pub conditions: NetworkChange,
}

/// The directions in which a link lets messages through.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Passage {
    Both,
    /// From the first server to the second.
    OneWay(NodeId, NodeId),
    Neither,
}

/// The links that the stage of a large cluster restricts itself to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkChoice {
    Working,
    Cut,
    /// The cut ones, and those with conditions of their own.
    Unusual,
}

#[derive(Clone, PartialEq, Default, Debug)]
pub struct DrawnLinks {
    /// Empty while all links are alike. The stage then draws only those of the leader.
    pub links: Vec<SceneLink>,
    /// `None` if none is left out.
    pub choice: Option<LinkChoice>,
}

impl LinkWay {
    fn of(from: NodeId, to: NodeId, world: &World) -> Self {
        Self {
            is_blocked: !world.delivers(from, to),
            period: world.intermittence(from, to).map(|state| state.period),
            conditions: crate::settings::network_change(
                world.usual_link(from, to),
                world.link(from, to),
            ),
        }
    }
}

impl SceneLink {
    /// The links within the groups that are no ordinary working links. A river stands for those between groups.
    pub(crate) fn unusual(groups: &[NodeSet], world: &World) -> Vec<Self> {
        let links = pairs(groups).map(|(one, other)| Self {
            ends: (one, other),
            ways: [
                LinkWay::of(one, other, world),
                LinkWay::of(other, one, world),
            ],
        });
        links.filter(Self::is_unusual).collect()
    }

    pub(crate) fn is_unusual(&self) -> bool {
        self.ways != [LinkWay::default(); 2]
    }

    /// `true` if it is blocked in some direction, now or from time to time.
    pub fn is_broken(&self) -> bool {
        let mut ways = self.ways.iter();
        ways.any(|way| way.is_blocked || way.period.is_some())
    }

    /// `true` if it lets no message through, in either direction.
    pub const fn is_cut(&self) -> bool {
        matches!(self.passage(), Passage::Neither)
    }

    pub const fn passage(&self) -> Passage {
        let (one, other) = self.ends;
        match [self.ways[0].is_blocked, self.ways[1].is_blocked] {
            [false, false] => Passage::Both,
            [false, true] => Passage::OneWay(one, other),
            [true, false] => Passage::OneWay(other, one),
            [true, true] => Passage::Neither,
        }
    }

    /// The direction that leaves these servers, and the other one.
    pub(super) const fn ways_from(&self, senders: NodeSet) -> [LinkWay; 2] {
        let [there, back] = self.ways;
        if senders.contains(self.ends.0) {
            [there, back]
        } else {
            [back, there]
        }
    }

    /// Each direction with its sender and its receiver.
    pub const fn directions(&self) -> [(NodeId, NodeId, LinkWay); 2] {
        let (one, other) = self.ends;
        [(one, other, self.ways[0]), (other, one, self.ways[1])]
    }
}

impl DrawnLinks {
    /// `unusual` has the order of [`SceneLink::unusual`] for these groups.
    pub(super) fn of(unusual: &[SceneLink], groups: &[NodeSet]) -> Self {
        if unusual.is_empty() {
            return Self::default();
        }

        let mut rest = unusual.iter().copied().peekable();
        let mut links = Vec::from_iter(pairs(groups).map(|ends| {
            let ways = [LinkWay::default(); 2];
            rest.next_if(|link| link.ends == ends)
                .unwrap_or(SceneLink { ends, ways })
        }));
        if groups.iter().map(|group| group.len()).sum::<usize>() <= ALL_DRAWN_MAX {
            return Self {
                links,
                choice: None,
            };
        }

        let cuts = unusual.iter().filter(|link| link.is_cut()).count();
        let choice = if links.len() - cuts < unusual.len() {
            links.retain(|link| !link.is_cut());
            LinkChoice::Working
        } else {
            links.retain(SceneLink::is_unusual);
            if cuts == links.len() {
                LinkChoice::Cut
            } else {
                LinkChoice::Unusual
            }
        };
        Self {
            links,
            choice: Some(choice),
        }
    }
}

fn pairs(groups: &[NodeSet]) -> impl Iterator<Item = (NodeId, NodeId)> {
    let of_group = |group: &NodeSet| group.iter().array_combinations();
    let pairs = groups.iter().flat_map(of_group);
    pairs.map(|[one, other]| (one, other))
}
