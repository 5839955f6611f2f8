//! Remembers how each server last fell behind: it missed a commit, lost entries in a crash, began with an empty disk, or forgot its commitIndex.

use flotilla_raft::{LogIndex, NodeId, Term, Time};
use flotilla_simulator::sim::{Server, World};

use super::majority::log_end;
use super::{Initiator, Occasion};

/// The first commit that a server has missed since it last had all committed entries.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MissedCommit {
    pub leader: NodeId,
    pub index: LogIndex,
    pub term: Term,
    pub occasion: Occasion,
    /// Since then, the server has had all committed entries.
    pub made_up: Option<Time>,
}

/// A wipe, or the start of a new server.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EmptyDisk {
    pub occasion: Occasion,
    pub is_wiped: bool,
    /// The end of the log that the wipe has destroyed.
    pub had: (Term, LogIndex),
    /// The last committed entry that the server has to get.
    owed: (Term, LogIndex),
    /// It got that entry then.
    pub made_up: Option<Time>,
    /// This leader has noticed the loss, and has reset its matchIndex.
    pub noticed_by: Option<NodeId>,
}

/// Entries that a crash took before the disk had them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct UnwrittenEntries {
    pub first: LogIndex,
    /// The end of the log before the crash.
    pub had: (Term, LogIndex),
    pub crashed: Time,
    /// The log reached that end again then.
    pub made_up: Option<Time>,
}

/// A crash, and the commitIndex that it took from a server.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ForgottenCommit {
    pub index: LogIndex,
    pub crash: Occasion,
}

#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct Backlog {
    pub missed: Option<MissedCommit>,
    pub unwritten: Option<UnwrittenEntries>,
    pub empty: Option<EmptyDisk>,
    pub forgotten: Option<ForgottenCommit>,
    /// The last time at which a leader's snapshot replaced the log.
    pub installed_snapshot: Option<Time>,
    /// The end of the log before its last change.
    pub previous_end: (Term, LogIndex),
    // The world no longer shows these two after a crash or a wipe.
    commit_index: LogIndex,
    end: (Term, LogIndex),
}

#[derive(Clone, Default, Debug)]
pub(crate) struct Backlogs {
    /// By the index of the server.
    by_server: Vec<Backlog>,
    last_committed: (Term, LogIndex),
}

impl Backlogs {
    pub(crate) fn of(&self, server: NodeId) -> Backlog {
        let backlog = self.by_server.get(server.index());
        backlog.copied().unwrap_or_default()
    }

    fn of_mut(&mut self, server: NodeId) -> &mut Backlog {
        super::place_of(&mut self.by_server, server)
    }

    pub(crate) fn learned(&mut self, server: NodeId, commit_index: LogIndex) {
        self.of_mut(server).commit_index = commit_index;
    }

    pub(crate) fn installed_snapshot(&mut self, server: NodeId, now: Time) {
        self.of_mut(server).installed_snapshot = Some(now);
    }

    /// A leader has advanced its commitIndex from `old` to `index`.
    pub(crate) fn committed(
        &mut self,
        leader: &Server,
        old: LogIndex,
        index: LogIndex,
        world: &World,
    ) {
        self.learned(leader.id(), index);
        let Some(term) = leader.log().term_at(index) else {
            return;
        };
        self.last_committed = (term, index);

        for server in world.servers() {
            let end = log_end(server);
            let missed = &mut self.of_mut(server.id()).missed;
            let had_all =
                end.1 >= old && missed.is_none_or(|missed| end >= (missed.term, missed.index));
            if had_all && end < (term, index) {
                *missed = Some(MissedCommit {
                    leader: leader.id(),
                    index,
                    term,
                    occasion: Occasion::now(world, Initiator::Servers),
                    made_up: None,
                });
            }
        }
    }

    /// A server's log has changed.
    pub(crate) fn wrote(&mut self, server: &Server, now: Time) {
        let last_committed = self.last_committed;
        let backlog = self.of_mut(server.id());
        backlog.previous_end = std::mem::replace(&mut backlog.end, log_end(server));

        if let Some(missed) = &mut backlog.missed
            && missed.made_up.is_none()
            && backlog.end >= last_committed
        {
            missed.made_up = Some(now);
        }
        if let Some(lost) = &mut backlog.unwritten
            && backlog.end >= lost.had
        {
            lost.made_up.get_or_insert(now);
        }
        if let Some(empty) = &mut backlog.empty
            && empty.made_up.is_none()
            && server.log().covers(empty.owed.1, empty.owed.0)
        {
            empty.made_up = Some(now);
        }
    }

    pub(crate) fn crashed(&mut self, server: &Server, crash: Occasion) {
        let backlog = self.of_mut(server.id());
        let had = std::mem::replace(&mut backlog.end, log_end(server));
        if let Some((first, _)) = server.lost_in_crash.entries {
            backlog.unwritten = Some(UnwrittenEntries {
                first,
                had,
                crashed: crash.at,
                made_up: None,
            });
        }

        let index = std::mem::take(&mut backlog.commit_index);
        if index > LogIndex::ZERO {
            backlog.forgotten = Some(ForgottenCommit { index, crash });
        }
    }

    pub(crate) fn wiped(&mut self, server: NodeId, occasion: Occasion) {
        let last_committed = self.last_committed;
        let backlog = self.of_mut(server);

        // A disk that has not been filled again has nothing more to lose.
        if backlog.unrepaired_wipe().is_none() {
            backlog.empty = Some(EmptyDisk {
                occasion,
                is_wiped: true,
                had: backlog.end,
                owed: backlog.end.min(last_committed),
                made_up: None,
                noticed_by: None,
            });
        }
    }

    pub(crate) fn noticed(&mut self, server: NodeId, leader: NodeId) {
        if let Some(empty) = &mut self.of_mut(server).empty {
            empty.noticed_by = Some(leader);
        }
    }

    pub(crate) fn added(&mut self, server: NodeId, occasion: Occasion) {
        self.of_mut(server).empty = Some(EmptyDisk {
            occasion,
            is_wiped: false,
            had: Default::default(),
            owed: self.last_committed,
            made_up: None,
            noticed_by: None,
        });
    }
}

impl EmptyDisk {
    pub(crate) fn has_taken_commits(&self) -> bool {
        self.is_wiped && self.owed.1 > LogIndex::ZERO
    }
}

impl Backlog {
    pub(crate) fn wipe(&self) -> Option<EmptyDisk> {
        self.empty.filter(|empty| empty.is_wiped)
    }

    pub(crate) fn unrepaired_wipe(&self) -> Option<EmptyDisk> {
        self.wipe().filter(|wipe| wipe.made_up.is_none())
    }
}
