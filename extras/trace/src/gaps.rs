//! Notes the data that a trace lacks. A gap switches off the checks that need the data, from the
//! first event that it casts doubt on. Earlier violations stay.

use flotilla_simulator::check::Property;
use flotilla_simulator::sim::Coverage;
use flotilla_text::i18n::catalogue;

use super::SourceLine;

catalogue! {
    /// The data that would close a gap, as advice to the programmer.
    pub enum MissingData {
        Log: "Print `log` for every server, in every line that changes it.";
        Terms: "Print the terms of the entries in `log`, not only the last index.";
        EarlierEntries: "Print each server's whole `log` at the start, from index 1, and print every change of `commit`.";
        Voters: "Print the list of voters in `conf`.";
        AllVoters: "Include the lines of every voter in `conf`.";
        Sending: "Print each `msg` when it is sent, with a `ts` that is earlier than its arrival time.";
        Grants: "Print each `RequestVoteReply` in `msg`.";
        Election: "Print a line named `BecomeLeader` for each new leader.";
        Lines: "Print each line with a single write, so that lines do not get mixed.";
        Answers: "Either print the terms in every `log`, or print each `AppendEntriesReply` in `msg`.";
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Gap {
    pub need: MissingData,
    /// The line that revealed the gap; `None` if it concerns the whole run.
    pub line: Option<SourceLine>,
    /// The position of the first event in doubt.
    from: usize,
    /// The facts that the gap leaves certain.
    leaves: Coverage,
}

impl Gap {
    /// The properties that cannot be judged because of this gap.
    pub(crate) fn properties(&self) -> impl Iterator<Item = Property> {
        let is_lost = |property: &Property| {
            property.is_covered(Coverage::ALL) && !property.is_covered(self.leaves)
        };
        Property::ALL.into_iter().filter(is_lost)
    }
}

#[derive(Default, Debug)]
pub(super) struct Gaps {
    /// One for each need.
    all: Vec<Gap>,
    /// The position and line of the event that is being resolved.
    pub(super) position: usize,
    pub(super) line: Option<SourceLine>,
}

impl Gaps {
    /// Notes a gap that begins with the current event.
    pub(super) fn add(&mut self, need: MissingData) {
        self.add_from(self.position, need);
    }

    /// Notes a gap that the current event reveals in the events from the position `from` on.
    pub(super) fn add_from(&mut self, from: usize, need: MissingData) {
        if let Some(known) = self.all.iter_mut().find(|gap| gap.need == need) {
            known.from = known.from.min(from);
            return;
        }
        let mut leaves = Coverage::ALL;
        match need {
            MissingData::Log => (leaves.ends, leaves.logs) = (false, false),
            MissingData::Terms | MissingData::EarlierEntries => leaves.logs = false,
            MissingData::Voters
            | MissingData::AllVoters
            | MissingData::Sending
            | MissingData::Lines => (leaves.votes, leaves.quorums) = (false, false),
            MissingData::Grants | MissingData::Election => leaves.votes = false,
            MissingData::Answers => leaves.quorums = false,
        }
        let line = self.line;
        self.all.push(Gap {
            need,
            line,
            from,
            leaves,
        });
    }

    /// Lets the servers of the trace count as the voters when commits are judged.
    pub(super) fn assume_voters(&mut self) {
        for gap in self
            .all
            .iter_mut()
            .filter(|gap| gap.need == MissingData::Voters)
        {
            gap.leaves.quorums = true;
        }
    }

    /// The facts that are certain for the event at this position.
    pub(super) fn coverage_at(&self, position: usize) -> Coverage {
        let open = self.all.iter().filter(|gap| gap.from <= position);
        open.fold(Coverage::ALL, |all, gap| both(all, gap.leaves))
    }

    pub(super) fn into_vec(self) -> Vec<Gap> {
        self.all
    }
}

/// The facts that are certain by both.
pub(super) const fn both(one: Coverage, other: Coverage) -> Coverage {
    Coverage {
        votes: one.votes && other.votes,
        ends: one.ends && other.ends,
        logs: one.logs && other.logs,
        quorums: one.quorums && other.quorums,
    }
}
