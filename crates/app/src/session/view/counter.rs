//! The count of a candidate or a leader. The stage, the table and the headline all show this one count.

use flotilla_raft::{LogIndex, NodeSet, Term};
use flotilla_simulator::check::Count;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counted {
    Votes,
    /// The confirmed copies of this entry.
    Copies(LogIndex),
    /// The replies that confirm a leader before a read.
    Replies,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Counter {
    pub of: Counted,
    pub quorums: Quorums,
    /// `true` once the server has won, committed or been confirmed. The count then stops.
    pub is_complete: bool,
}

impl Counter {
    pub(crate) fn open(of: Counted, quorums: impl Into<Quorums>) -> Self {
        Self {
            of,
            quorums: quorums.into(),
            is_complete: false,
        }
    }

    pub(crate) fn complete(of: Counted, count: Count) -> Self {
        Self {
            is_complete: true,
            ..Self::open(of, count)
        }
    }
}

/// Progress towards a majority, or towards both majorities of a joint configuration.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Quorums {
    pub counted: NodeSet,
    pub voters: NodeSet,
    /// Empty unless the configuration is joint.
    pub outgoing: NodeSet,
    /// The number of `voters` that are needed.
    pub needed: usize,
}

impl From<Count> for Quorums {
    fn from(count: Count) -> Self {
        Self {
            counted: count.nodes(),
            voters: count.of().voters(),
            outgoing: count.of().outgoing(),
            needed: count.of().quorum_among(count.of().voters()),
        }
    }
}

impl Quorums {
    pub const fn is_joint(self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns the counted and the needed servers of each majority, the old one first.
    pub fn each(self) -> impl Iterator<Item = (usize, usize)> {
        let sets = [
            (self.outgoing, self.outgoing.len() / 2 + 1),
            (self.voters, self.needed),
        ];
        let sets = sets.into_iter().filter(|(set, _)| !set.is_empty());
        sets.map(move |(set, needed)| (self.counted.intersection(set).len(), needed))
    }

    /// The 2 and the 5 of "2 of 5", for each majority, the old one first.
    pub fn shares(self) -> impl Iterator<Item = (usize, usize)> {
        let sets = [self.outgoing, self.voters].into_iter();
        sets.filter(|set| !set.is_empty())
            .map(move |set| (self.counted.intersection(set).len(), set.len()))
    }
}

/// A leader's count of one entry's copies, as the rows of the table show it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Copies {
    pub index: LogIndex,
    pub term: Term,
    pub confirmed: Quorums,
    pub is_committed: bool,
    /// The servers whose confirmation is on its way, while the leader still needs one.
    pub replying: NodeSet,
    /// The servers that have the entry only in memory, because their disks are slow.
    pub awaiting_disk: NodeSet,
}
