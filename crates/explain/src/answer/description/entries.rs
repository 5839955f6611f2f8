//! Describes entries: whether they are committed, what they wait for, and why they are gone.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::Server;

use super::{Describe, Description};
use crate::facts::{PresentFault, is_removed};
use crate::observed::majority::{log_end, newest_configuration};
use crate::observed::{Commit, ObservedRun, Removal, RemovedBy};
use crate::state::{EntryStatus, EntryWhy, MissingCopies, Uncommitted};
use crate::wording::{InWords, LinkDirection, Reason, Several, Share};

impl Describe for EntryWhy {
    fn describe(&self, to: &mut Description<'_>) {
        status(&self.state, self.index, to);
        if to.reasons.last() == Some(&Reason::FollowerUnaware) {
            kept_unaware(self.node, to);
        }
        if let EntryStatus::LeaderUnaware {
            by,
            is_outdated: true,
            ..
        } = self.state
        {
            to.say_present_faults(by, self.node.into());
        }
        to.say_each(self.retry_of.map(Reason::IsRetry));
        self.removed.describe(to);
    }
}

/// Withdraws the promise that a follower will hear of a commit, if something keeps the leader from it.
fn kept_unaware(id: NodeId, to: &mut Description<'_>) -> Option<()> {
    let world = to.simulated()?;
    let best_informed = world
        .servers()
        .iter()
        .max_by_key(|server| server.commit_index())?;
    if is_removed(id, best_informed, world) && !newest_configuration(world).members().contains(id) {
        *to.reasons.last_mut()? = Reason::Unaware;
        to.say(Reason::IsNoMember(id));
        return Some(());
    }

    let leader = world.leader()?;
    // The news needs the follower's disk and its reply only if its log has to be repaired first.
    let is_behind = log_end(world.server(id)?) != log_end(world.server(leader)?);
    let is_hindered = match PresentFault::of(id, leader, world)? {
        PresentFault::Down | PresentFault::Paused => true,
        PresentFault::DiskHangs | PresentFault::SlowDisk(_) => false,
        PresentFault::CutOff(direction)
        | PresentFault::SlowLink(_, direction)
        | PresentFault::LossyLink(_, direction) => direction != LinkDirection::Incoming,
    };
    if !is_hindered && !is_behind {
        return None;
    }

    *to.reasons.last_mut()? = Reason::Unaware;
    to.say_present_faults(leader, id.into());
    Some(())
}

fn status(state: &EntryStatus, index: LogIndex, to: &mut Description<'_>) {
    match *state {
        EntryStatus::Absent {
            last: LogIndex::ZERO,
        } => to.say(Reason::LogIsEmpty),
        EntryStatus::Absent { last } => to.say(Reason::LogEndsBefore(last)),
        EntryStatus::InSnapshot { snapshot } => to.say(Reason::InSnapshot(snapshot)),
        EntryStatus::Doomed { term, .. } => to.say(Reason::EntryIsDoomed(term)),
        EntryStatus::Committed {
            commit_index,
            first,
            ..
        } => {
            to.say(Reason::IsCommitted(commit_index));
            first.describe(to);
        }
        EntryStatus::CommittedElsewhere {
            by, commit_index, ..
        } => {
            to.say(Reason::KnownTo(by));
            to.say(match commit_index {
                Some(_) => Reason::FollowerUnaware,
                None => Reason::DownUnaware,
            });
        }
        EntryStatus::LeaderUnaware {
            by,
            current_term,
            is_outdated,
            ..
        } => {
            to.say(Reason::KnownTo(by));
            to.say(if is_outdated {
                Reason::OutdatedUnaware(current_term)
            } else {
                Reason::LeaderUnaware(current_term)
            });
        }
        EntryStatus::CommittedUnknown { term, first } => {
            to.say(Reason::CommittedUnknown(term));
            first.describe(to);
            to.say(Reason::NobodyKnows);
        }
        EntryStatus::CommittedUncounted {
            term,
            ref what,
            by_majority,
        } => {
            to.say(if by_majority {
                Reason::Unnoticed
            } else {
                Reason::UnnoticedByChangedRules
            });
            to.say_each(uncounted_copies(index, term, to.run));
            why_unnoticed(what, index, term, to);
        }
        EntryStatus::Declared {
            first,
            lacks_majority,
            ..
        } => {
            to.say(Reason::IsDeclared);
            first.describe(to);
            if lacks_majority {
                to.say(Reason::LacksMajority);
            }
        }
        EntryStatus::Superseded {
            term,
            committed,
            by,
            is_dropped,
        } => {
            to.say(Reason::EntrySuperseded(term, committed));
            to.say(match by {
                None => Reason::NobodyKnows,
                Some(by) if is_dropped => Reason::ReplacedBySnapshot(by),
                Some(by) => Reason::WillBeOverwritten(by),
            });
        }
        EntryStatus::Waits { term, ref what } => {
            to.say(Reason::IsUncommitted);
            why_uncommitted(what, index, term, to);
        }
        EntryStatus::Unguaranteed {
            ref facts,
            ref lapse,
        } => {
            without_forecast(facts, index, to);
            to.say(Reason::NoForecast(InWords(lapse.clone())));
        }
    }
}

/// The copies that have committed an entry: its own, or those of an entry of a later term.
fn uncounted_copies(index: LogIndex, term: Term, run: ObservedRun<'_>) -> Vec<Reason> {
    let (deciding, term) = match run.witness.last_committed_entry() {
        Some((last, later)) if later > term => (last, later),
        _ => (index, term),
    };

    let servers = run.world.servers().iter();
    let holders = servers.filter(|server| {
        server.keeps(deciding, term) && !run.witness.has_lookalike(server, deciding)
    });
    let holders = Several(holders.map(Server::id).collect());
    // Wiped disks may have taken all copies with them.
    if holders.0.is_empty() {
        return Vec::new();
    }

    let mut reasons = vec![Reason::Uncounted(deciding, holders)];
    if deciding > index {
        reasons.push(Reason::WithEarlier(deciding));
    }
    reasons
}

fn without_forecast(state: &EntryStatus, index: LogIndex, to: &mut Description<'_>) {
    match *state {
        EntryStatus::CommittedElsewhere { by, .. } | EntryStatus::LeaderUnaware { by, .. } => {
            to.say_each([Reason::KnownTo(by), Reason::Unaware]);
        }
        EntryStatus::CommittedUnknown { term, first } => {
            to.say(Reason::CommittedUnknown(term));
            first.describe(to);
            to.say(Reason::UnknownToAll);
        }
        EntryStatus::Superseded {
            term, committed, ..
        } if term == committed => to.say(Reason::RivalledInTerm(term)),
        EntryStatus::Superseded {
            term, committed, ..
        } => to.say(Reason::Rivalled(term, committed)),
        EntryStatus::Waits {
            term,
            what: ref what @ (Uncommitted::NotOnLeader { .. } | Uncommitted::AtNextAnswer { .. }),
        } => {
            to.say(Reason::IsUncommitted);
            why_unnoticed(what, index, term, to);
        }
        EntryStatus::Absent { .. }
        | EntryStatus::InSnapshot { .. }
        | EntryStatus::Committed { .. }
        | EntryStatus::CommittedUncounted { .. }
        | EntryStatus::Declared { .. }
        | EntryStatus::Waits { .. }
        | EntryStatus::Doomed { .. }
        | EntryStatus::Unguaranteed { .. } => status(state, index, to),
    }
}

/// The reasons for which no leader's commitIndex covers an entry of that term. They make no forecast, and do not call the
/// entry uncommitted.
fn why_unnoticed(what: &Uncommitted, index: LogIndex, term: Term, to: &mut Description<'_>) {
    match *what {
        Uncommitted::NoLeader(ref why) => {
            to.say(Reason::LeaderFindsOut);
            why.describe(to);
        }
        Uncommitted::NotOnLeader {
            leader,
            leader_term,
            ..
        } => to.say(Reason::NotOnLeader(term, leader, leader_term)),
        Uncommitted::OlderTerm {
            leader,
            current_term,
            own,
            missing,
            ..
        } => {
            to.say(Reason::CountsOwnTerm(leader, current_term));
            if let Some(((own, on), missing)) = own.zip(missing) {
                missing_copies(leader, own, on, missing, to);
            }
        }
        Uncommitted::AtNextAnswer { leader, on } => to.say(Reason::KnownCopies(leader, Share(on))),
        Uncommitted::TooFew { .. }
        | Uncommitted::Stopped { .. }
        | Uncommitted::Replaced { .. }
        | Uncommitted::Unseen { .. } => why_uncommitted(what, index, term, to),
    }
}

/// The sentences after "This entry is uncommitted.", for an entry of that term.
fn why_uncommitted(what: &Uncommitted, index: LogIndex, term: Term, to: &mut Description<'_>) {
    match *what {
        Uncommitted::NoLeader(ref why) => {
            to.say(Reason::NeedsLeader);
            why.describe(to);
        }
        Uncommitted::NotOnLeader {
            leader,
            leader_term,
            found,
        } => to.say(match found {
            Some(found) => Reason::Conflicts(term, leader, leader_term, found),
            None => Reason::NotOnLeader(term, leader, leader_term),
        }),
        Uncommitted::TooFew {
            leader,
            on,
            missing,
        } => {
            to.say(Reason::TooFewCopies(leader, Share(on)));
            missing_copies(leader, index, on, missing, to);
        }
        Uncommitted::OlderTerm {
            leader,
            current_term,
            own,
            missing,
            stored,
            ..
        } => {
            to.say(Reason::FromEarlierTerm(
                term,
                Share(stored),
                leader,
                current_term,
            ));
            to.say_each(own.map(|(index, on)| Reason::WithOwnEntry(leader, index, Share(on))));
            if let Some(((own, on), missing)) = own.zip(missing) {
                missing_copies(leader, own, on, missing, to);
            }
        }
        Uncommitted::Stopped {
            leader,
            on,
            at,
            entry_term,
        } => {
            to.say(Reason::StopsAtEarlierTerm(
                leader,
                Share(on),
                at,
                entry_term,
            ));
        }
        Uncommitted::AtNextAnswer { leader, on } => to.say(Reason::AtNextCount(leader, Share(on))),
        Uncommitted::Replaced {
            leader,
            on,
            by: (successor, later),
        } => {
            to.say(Reason::KnownCopies(leader, Share(on)));
            to.say(Reason::Replaced(leader, successor, later));
        }
        Uncommitted::Unseen { leader } => to.say(Reason::CopiesUnseen(term, leader)),
    }
}

/// Names the faults of other servers only if the commit has to wait for one of them. The leader counts the copies of `index`.
fn missing_copies(
    leader: NodeId,
    index: LogIndex,
    on: Count,
    mut missing: MissingCopies,
    to: &mut Description<'_>,
) {
    let mut expected = on.nodes();
    if missing.unsent {
        expected.insert(leader);
    }
    if to.has_enough_without_faults(leader, on.with_nodes(expected), on.others()) {
        for bystanders in [
            &mut missing.down,
            &mut missing.paused,
            &mut missing.cut,
            &mut missing.hung,
        ] {
            *bystanders = NodeSet::EMPTY;
        }
    }

    awaited_copies(leader, index, missing, to);
}

/// Tells what became of the entry on its way to each missing server.
pub(super) fn awaited_copies(
    leader: NodeId,
    index: LogIndex,
    missing: MissingCopies,
    to: &mut Description<'_>,
) {
    own_copy(missing, to);
    if missing.own_disk && !missing.own_hangs {
        to.say_present_faults(leader, leader.into());
    }

    let stopped = missing.down.union(missing.paused).union(missing.cut);
    if !missing.unsent {
        to.say_awaited(
            leader,
            stopped.union(missing.hung).union(missing.under_way),
            index,
        );
    }
    let mut hung = missing.hung;
    for reason in &to.reasons {
        if let Reason::DisksHang(named) = reason {
            hung = hung.difference(named.0);
        }
    }
    to.say_present_faults(leader, stopped.union(hung));
}

fn own_copy(missing: MissingCopies, to: &mut Description<'_>) {
    if missing.own_hangs {
        to.say(Reason::OwnDiskHangs);
        if missing.check_quorum {
            to.say(Reason::CheckQuorumPasses);
        }
    } else if missing.own_disk && !missing.unsent {
        to.say(Reason::OwnDiskBusy);
    }
    if missing.unsent {
        to.say(Reason::SendsAfterWrite);
    }
}

impl Commit {
    /// Says who committed the entry, when, and on which servers it was then.
    pub fn reason(&self) -> Reason {
        let time = InWords(self.at);
        match self.on {
            Some(on) if !on.is_empty() => {
                Reason::CommittedOn(self.leader, self.term, time, Several(on), self.index)
            }
            _ => Reason::CommittedBy(self.leader, self.term, time),
        }
    }
}

impl Describe for Commit {
    fn describe(&self, to: &mut Description<'_>) {
        // A trace shows the copies, but not which of them the leader has counted.
        let on = self.on.filter(|_| to.simulated().is_some());
        to.say(Self { on, ..*self }.reason());
    }
}

impl Describe for Removal {
    fn describe(&self, to: &mut Description<'_>) {
        let time = InWords(self.at);
        match self.by {
            RemovedBy::Conflict(leader, term) => {
                to.say(Reason::DeletedByConflict(time, leader, term))
            }
            RemovedBy::Snapshot => to.say(Reason::DeletedBySnapshot(time)),
            RemovedBy::NoRule => to.say(Reason::DeletedWithoutRule(time)),
            RemovedBy::ItsLeader => to.say(Reason::DeletedByLeader(time)),
            RemovedBy::Crash => to.say_each([Reason::LostInCrash(time), Reason::Unreported]),
            RemovedBy::CrashAfterAnswer => {
                to.say_each([Reason::LostInCrash(time), Reason::PerhapsReported])
            }
        }
    }
}
