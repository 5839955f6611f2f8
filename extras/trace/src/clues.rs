//! The steps of a run that may explain a violation, and their sentences.

use std::mem::discriminant;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_simulator::check::{Property, Suspects};
use flotilla_text::i18n::{Lang, catalogue, paragraph, say};

use super::advice::{PaperRule, PrintingAdvice};
use super::{SourceLine, Trace};

catalogue! {
    /// What a server did. `node` is that server.
    pub enum ClueText {
        ForgotTerm(node: NodeId, old: Term, new: Term): "{node} was in term {old}, but restarts in term {new}.";
        ForgotVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} restarts without its vote for {candidate} in term {term}.";
        ForgotEntries(node: NodeId, first: LogIndex): "{node} restarts without its entries from index {first} on.";
        ClearedVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} clears its vote for {candidate}, although it stays in term {term}.";
        VotedForOlderLog(node: NodeId, candidate: NodeId):
            "{node} votes for {candidate}, whose log is less up to date than its own.";
        CommittedPriorTerm(node: NodeId, leads: Term, index: LogIndex, term: Term):
            "{node}, the leader of term {leads}, commits entry {index} from the earlier term {term}.";
        CommittedWithoutMajority(node: NodeId, index: LogIndex):
            "{node} commits entry {index} before a majority has persisted it.";
        CommittedUnmatched(node: NodeId, index: LogIndex, leader: NodeId):
            "{node} commits its entry {index}, which its leader {leader} does not have.";
        TruncatedWithoutConflict(node: NodeId, first: LogIndex, leader: NodeId):
            "{node} removes its entries from index {first} on, although its leader {leader} has the same entry there.";
        LoweredCommit(node: NodeId): "{node} lowers its commit index.";
        Led(node: NodeId, term: Term): "{node} becomes the leader of term {term}.";
        Voted(node: NodeId, candidate: NodeId, term: Term): "{node} votes for {candidate} in term {term}.";
        Committed(node: NodeId, index: LogIndex): "{node} commits the entries up to index {index}.";
        LoweredTerm(node: NodeId, old: Term, new: Term): "{node} goes back from term {old} to term {new}.";
        ChangedVote(node: NodeId, first: NodeId, second: NodeId, term: Term):
            "{node} changes its vote in term {term} from {first} to {second}.";
        NotedLeader(node: NodeId, leader: NodeId, term: Term):
            "{node} changes its vote in term {term} to {leader}, which is already the leader of that term.";
        ElectedInTermZero(node: NodeId): "{node} wins an election in term 0.";
        KeptLeading(node: NodeId, term: Term): "{node} adopts the higher term {term}, but does not step down.";
        LedWithoutMajority(node: NodeId, term: Term, count: usize):
            "{node} becomes the leader of term {term}, but only one server has persisted a vote for it."
            | "{node} becomes the leader of term {term}, but only {count} servers have persisted a vote for it." for count;
        LeaderRemoved(node: NodeId, first: LogIndex):
            "{node} removes or overwrites its entries from index {first} on while it is the leader.";
        ForeignEntry(node: NodeId, index: LogIndex, term: Term, leader: NodeId):
            "{node} stores an entry from term {term} at index {index}, but its leader {leader} never had that entry.";
        FollowsOtherEntry(node: NodeId, index: LogIndex, other: NodeId):
            "{node} and {other} both have entry {index}, but the entries before it differ.";
        CommittedBeyondLog(node: NodeId, index: LogIndex):
            "{node} commits up to index {index}, beyond the end of its log.";
        CommittedEarly(node: NodeId, index: LogIndex): "{node} commits entry {index} before it stores that entry.";
        Rewrote(node: NodeId, first: LogIndex):
            "{node} removes its entries from index {first} on, and has them again in its next lines.";
        CommitBelowSnapshot(node: NodeId, snapshot: LogIndex, commit: LogIndex):
            "{node} has a snapshot up to entry {snapshot}, but its commit index is {commit}.";
        WrongSnapshotTerm(node: NodeId, index: LogIndex, told: Term, term: Term):
            "{node} has a snapshot up to entry {index} and records {told} as its last term, but that entry has term {term}.";
        PrintedAfterStop(node: NodeId):
            "{node} has just restarted, but this line shows its state from before the restart, so Flotilla skipped the line.";
        SlowSnapshot(node: NodeId):
            "{node} took over 100 ms from this line on to switch to a snapshot, and meanwhile its log and commit index were inconsistent.";
        WithoutSource(node: NodeId, _property: Property): "The other lines of the log do not explain how {node} reached this state.";
        WithoutLeavers(node: NodeId, _property: Property): "{node} commits an entry that most servers never receive.";
        /// `own` and `others` are commands in backticks.
        PrintedOtherwise(node: NodeId, index: LogIndex, own: String, other: NodeId, others: String):
            "{node} prints entry {index} as {own}, and {other} prints it as {others}.";
        InstalledOld(node: NodeId, snapshot: LogIndex, commit: LogIndex):
            "{node} installs a snapshot up to entry {snapshot}, although it has committed up to entry {commit}.";
        ReplacedWithoutLeader(node: NodeId, first: LogIndex, term: Term):
            "{node} takes new entries from index {first} on in term {term}, which has no leader.";
    }
}

impl ClueText {
    /// The rules that the step may break, the likeliest first.
    pub(crate) const fn rules(&self) -> &'static [PaperRule] {
        use PaperRule::*;
        match self {
            Self::ForgotTerm(..) => &[PersistTerm],
            Self::ForgotVote(..) => &[PersistVote],
            Self::ForgotEntries(..) => &[PersistLog],
            Self::ClearedVote(..) => &[KeepVote],
            Self::VotedForOlderLog(..) => &[CompareLogs],
            Self::CommittedPriorTerm(..) => &[CommitOwnTerm],
            Self::CommittedWithoutMajority(..) => &[CommitWithMajority],
            Self::CommittedUnmatched(..) => &[CheckPrevious, CommitCovered],
            Self::CommittedBeyondLog(..) => &[CommitCovered],
            Self::TruncatedWithoutConflict(..) | Self::Rewrote(..) => &[TruncateAtConflict],
            Self::LoweredCommit(..) => &[RaiseCommit],
            Self::LoweredTerm(..) => &[RaiseTerm],
            Self::ChangedVote(..) => &[VoteOnce, KeepVote],
            Self::KeptLeading(..) | Self::ReplacedWithoutLeader(..) => &[StepDown],
            Self::LedWithoutMajority(..) => &[PersistVote, CountVotes],
            Self::LeaderRemoved(..) => &[OnlyAppend],
            Self::ForeignEntry(..) => &[StoreEntries, PersistLog],
            Self::FollowsOtherEntry(..) => &[CheckPrevious, StoreEntries],
            Self::CommitBelowSnapshot(..) => &[CommitSnapshot],
            Self::InstalledOld(..) => &[IgnoreOldSnapshot],
            Self::NotedLeader(..)
            | Self::ElectedInTermZero(..)
            | Self::CommittedEarly(..)
            | Self::WrongSnapshotTerm(..)
            | Self::PrintedAfterStop(..)
            | Self::SlowSnapshot(..)
            | Self::PrintedOtherwise(..)
            | Self::Led(..)
            | Self::Voted(..)
            | Self::Committed(..)
            | Self::WithoutSource(..)
            | Self::WithoutLeavers(..) => &[],
        }
    }

    /// The sentences that tell the programmer what to do. A right step has none.
    pub fn advice(&self, lang: Lang) -> Option<String> {
        let printing = match self {
            Self::Led(..) | Self::Voted(..) | Self::Committed(..) => return None,
            // A printed log does not show whether the leader or a follower is at fault.
            Self::CommittedWithoutMajority(..) => {
                return Some(PrintingAdvice::CheckCopies.get(lang).to_owned());
            }
            Self::LoweredCommit(..) => Some(PrintingAdvice::MarkRestart),
            Self::LoweredTerm(..) => Some(PrintingAdvice::MarkRestart),
            Self::NotedLeader(..) => Some(PrintingAdvice::RemembersLeader),
            Self::ElectedInTermZero(..) => Some(PrintingAdvice::IncreaseTerm),
            Self::CommittedEarly(..) => Some(PrintingAdvice::CommitUnderLock),
            Self::WrongSnapshotTerm(..) => Some(PrintingAdvice::SetSnapshotTerm),
            Self::PrintedAfterStop(..) => Some(PrintingAdvice::SilenceStopped),
            Self::SlowSnapshot(..) => Some(PrintingAdvice::SnapshotUnderLock),
            Self::PrintedOtherwise(..) => Some(PrintingAdvice::PrintAlike),
            Self::WithoutSource(_, property) => {
                return Some(say!(
                    lang,
                    "A test may have set this state directly, or the lines of another server may be missing. If neither is the case, {property} is violated. Flotilla does not report violations after this line.",
                    property = property.title(lang)
                ));
            }
            Self::WithoutLeavers(_, property) => {
                return Some(say!(
                    lang,
                    "If those servers have left the cluster, print the voters in `conf`. Otherwise {property} is violated, so check how the leader uses `matchIndex` (§5.3). Flotilla does not report violations after this line.",
                    property = property.title(lang)
                ));
            }
            _ => None,
        };

        let rules = self.rules().iter().map(|rule| rule.get(lang));
        Some(paragraph(
            rules.chain(printing.map(|advice| advice.get(lang))),
            lang,
        ))
    }

    /// `false` for the right steps that a later violation contradicts.
    pub const fn is_mistake(&self) -> bool {
        !matches!(self, Self::Led(..) | Self::Voted(..) | Self::Committed(..))
    }

    /// A right server may print its new entries before its new term, so that step counts only as a cause.
    pub(super) const fn earns_warning(&self) -> bool {
        self.is_mistake() && !matches!(self, Self::ReplacedWithoutLeader(..))
    }

    /// `true` for a habit of printing that a right program may have, too.
    pub(super) const fn may_be_harmless(&self) -> bool {
        matches!(
            self,
            Self::NotedLeader(..)
                | Self::CommittedEarly(..)
                | Self::PrintedAfterStop(..)
                | Self::SlowSnapshot(..)
                | Self::PrintedOtherwise(..)
        )
    }

    /// `true` for a loss that is harmless if the crash came before the write reached the disk.
    pub(super) const fn is_loss(&self) -> bool {
        matches!(
            self,
            Self::ForgotTerm(..) | Self::ForgotVote(..) | Self::ForgotEntries(..)
        )
    }

    /// The index of the entry in question.
    const fn index_mut(&mut self) -> Option<&mut LogIndex> {
        match self {
            Self::ForgotEntries(_, index)
            | Self::CommittedPriorTerm(_, _, index, _)
            | Self::CommittedWithoutMajority(_, index)
            | Self::CommittedUnmatched(_, index, _)
            | Self::TruncatedWithoutConflict(_, index, _)
            | Self::Committed(_, index)
            | Self::LeaderRemoved(_, index)
            | Self::ForeignEntry(_, index, ..)
            | Self::FollowsOtherEntry(_, index, _)
            | Self::CommittedBeyondLog(_, index)
            | Self::CommittedEarly(_, index)
            | Self::Rewrote(_, index)
            | Self::CommitBelowSnapshot(_, index, _)
            | Self::InstalledOld(_, index, _)
            | Self::ReplacedWithoutLeader(_, index, _)
            | Self::WrongSnapshotTerm(_, index, ..)
            | Self::PrintedOtherwise(_, index, ..) => Some(index),
            _ => None,
        }
    }

    /// The server with which the clue compares its own.
    const fn other(&self) -> Option<NodeId> {
        match *self {
            Self::VotedForOlderLog(_, other)
            | Self::CommittedUnmatched(_, _, other)
            | Self::TruncatedWithoutConflict(_, _, other)
            | Self::ForeignEntry(_, _, _, other)
            | Self::FollowsOtherEntry(_, _, other)
            | Self::PrintedOtherwise(_, _, _, other, _) => Some(other),
            _ => None,
        }
    }
}

/// A step that may explain a violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Clue {
    pub text: ClueText,
    /// The number of the event, from 1.
    pub event: u64,
    pub line: SourceLine,
    pub node: NodeId,
    pub suspects: Suspects,
    /// Number of mistakes of this kind in the run.
    pub count: u32,
}

impl Clue {
    pub(super) fn new(mut text: ClueText, event: u64, line: SourceLine, node: NodeId) -> Self {
        let suspects = Suspects {
            servers: NodeSet::from_iter(text.other().into_iter().chain([node])),
            index: text.index_mut().copied(),
        };
        Self {
            text,
            event,
            line,
            node,
            suspects,
            count: 1,
        }
    }

    /// Its kind in the report of `flotilla trace`, if it belongs to a violation.
    pub(crate) const fn label(&self) -> &'static str {
        if self.text.is_mistake() {
            "cause"
        } else {
            "earlier"
        }
    }

    /// `true` if both are of one kind.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        discriminant(&self.text) == discriminant(&other.text)
    }

    pub fn say(&self, trace: &Trace, lang: Lang) -> String {
        paragraph(self.sentences(trace, lang), lang)
    }

    /// What the server did, with the program's own indices. Then how often, and what to do about it.
    pub(crate) fn sentences(&self, trace: &Trace, lang: Lang) -> Vec<String> {
        let fact = trace.with_own_indices(|own| {
            let mut text = self.text.clone();
            if let Some(index) = text.index_mut() {
                *index = own(*index);
            }
            if let ClueText::CommitBelowSnapshot(.., commit) | ClueText::InstalledOld(.., commit) =
                &mut text
            {
                *commit = own(*commit);
            }
            text.say(lang)
        });
        let mut sentences = vec![fact];
        if self.count > 1 {
            sentences.push(say!(
                lang,
                "This happens once." | "This happens {count} times." for count,
                count = self.count
            ));
        }
        let is_doubt = |doubt: &Self| doubt.event == self.event && doubt.text == self.text;
        if self.text.is_loss() && trace.doubts.iter().any(is_doubt) {
            sentences.push(PrintingAdvice::PrintAfterLoading.get(lang).to_owned());
        }
        sentences.extend(self.text.advice(lang));
        sentences
    }
}
