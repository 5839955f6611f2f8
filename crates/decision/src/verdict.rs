//! A decision in a few words, for the row of the server that it is about.

use flotilla_raft::{AppendResult, Body, LogIndex, NodeId, Term};
use flotilla_simulator::sim::World;
use flotilla_text::i18n::{Lang, catalogue};

use crate::check::{Operands, RuleCheck, Ruling};
use crate::decision::Decision;
use crate::deed::DeedVerb;
use crate::mark::MarkSpot;
use crate::repair::{LogRepair, RepairStep};
use crate::wording::compared;

/// A server's reply to an AppendEntries or to a candidate, or its leader's next try.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RowVerdict {
    /// The voter or the follower.
    pub server: NodeId,
    /// The candidate or the leader.
    pub sender: NodeId,
    pub event: u64,
    pub kind: VerdictKind,
    /// The compared entries. The sender's entry stands for its message.
    pub spots: Vec<MarkSpot>,
    pub repair: Option<LogRepair>,
    reason: Option<VerdictReason>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VerdictKind {
    Accepts,
    Rejects,
    Votes,
    WouldVote,
    Refuses,
    /// The leader has lowered the server's nextIndex, and sends again.
    NextTry,
}

catalogue! {
    /// These stand at the end of a server's log, and that server is their subject.
    VerdictTexts {
        accepts: "accepts";
        next_try(leader: NodeId): "{leader} tries again";
    }
}

catalogue! {
    /// It stands under "accepts", "rejects", "votes" or "refuses", and has the same subject. At most 28 letters.
    enum VerdictReason {
        SameTerm(index: LogIndex, term: Term): "entry {index} has term {term}, too";
        OtherTerm(index: LogIndex, own: Term, term: Term): "entry {index} has term {own}, not {term}";
        NoEntry(index: LogIndex): "has no entry {index}";
        NoPrevious: "needs no previous entry";
        Overwrites(first: LogIndex): "overwrites from entry {first}";
        RaisesCommit(index: LogIndex): "raises commitIndex to {index}";
        /// `formula` is a comparison such as "1 < 2", here and below.
        OldTerm(formula: String): "the term is too old: {formula}";
        LaterTerm(formula: String): "its last term is later: {formula}";
        LongerLog(formula: String): "its log is longer: {formula}";
        NotAhead: "its log is not ahead";
        HasVoted(candidate: NodeId): "has voted for {candidate}";
        HasLeader: "still has a leader";
        GoesBack(old: LogIndex, new: LogIndex): "prevLogIndex {old} → {new}";
        ChangedRule: "follows a changed rule";
    }
}

impl RowVerdict {
    /// `world` is from before the decision, which already has its mark.
    pub(crate) fn of(decision: &Decision, world: &World) -> Option<Self> {
        if decision.is_routine() {
            return None;
        }

        let mark = decision.mark.as_ref();
        // A heartbeat that only raises commitIndex has passed the consistency check, too.
        let mut checks = decision.checks.iter();
        let repair = mark
            .and_then(|mark| mark.repair.clone())
            .or_else(|| checks.find_map(|check| LogRepair::of(decision, check)));
        let other = decision.message()?.from;
        let (server, sender, kind, reason) = if let Some(repair) = &repair
            && let RepairStep::NextTry { rejected } = repair.step
        {
            let reason = VerdictReason::GoesBack(rejected, repair.prev_log_index);
            (other, decision.server, VerdictKind::NextTry, Some(reason))
        } else {
            (decision.server, other, reply(decision)?, reason(decision))
        };

        let mut spots = match (&repair, mark) {
            (Some(repair), _) => previous_entries(repair, world),
            (None, Some(mark)) => mark.spots.clone(),
            (None, None) => Vec::new(),
        };
        spots.retain(|spot| spot.index.is_some());

        Some(Self {
            server,
            sender,
            event: decision.event,
            kind,
            spots,
            repair,
            reason,
        })
    }

    /// "rejects". It names servers by their ids.
    pub fn word(&self, lang: Lang) -> String {
        let texts = VerdictTexts::new(lang);
        match self.kind {
            VerdictKind::Accepts => texts.accepts(),
            VerdictKind::Rejects => DeedVerb::Rejects.get(lang),
            VerdictKind::Votes => DeedVerb::Votes.get(lang),
            VerdictKind::WouldVote => DeedVerb::WouldVote.get(lang),
            VerdictKind::Refuses => DeedVerb::Refuses.get(lang),
            VerdictKind::NextTry => return texts.next_try(self.sender),
        }
        .to_owned()
    }

    /// "has no entry 10". It names servers by their ids.
    pub fn reason(&self, lang: Lang) -> Option<String> {
        Some(self.reason.as_ref()?.say(lang))
    }

    pub fn deletes(&self) -> bool {
        let step = self.repair.as_ref().map(|repair| &repair.step);
        matches!(step, Some(RepairStep::Deletion { .. }))
    }

    /// `true` if the two logs did not fit together, or the leader's term was over.
    pub fn is_setback(&self) -> bool {
        matches!(self.kind, VerdictKind::Rejects | VerdictKind::NextTry) || self.deletes()
    }

    /// The prevLogIndex and prevLogTerm that the follower has checked.
    pub fn checked(&self) -> Option<(LogIndex, Term)> {
        let repair = self.repair.as_ref()?;
        (self.kind != VerdictKind::NextTry).then_some((repair.prev_log_index, repair.prev_log_term))
    }

    pub(crate) fn follows_raft(&self) -> bool {
        self.reason != Some(VerdictReason::ChangedRule)
    }

    /// The verdict without the frames of entries that have changed since. `None` if its reason no longer holds.
    pub(crate) fn fitted(&self, world: &World) -> Option<Self> {
        let (spots, changed): (Vec<_>, Vec<_>) =
            self.spots.iter().partition(|spot| spot.fits(world));
        let is_outdated = !self.deletes()
            && changed
                .iter()
                .any(|spot: &MarkSpot| spot.server == self.server);

        (!is_outdated && world.server(self.server)?.is_up()).then(|| Self {
            spots,
            ..self.clone()
        })
    }
}

/// The reply has the last word, because a changed rule may answer against its checks.
fn reply(decision: &Decision) -> Option<VerdictKind> {
    use Body::*;

    let request = decision.message()?;
    let reply = &decision.sequel()?.message;
    Some(match (&request.body, &reply.body) {
        (AppendEntries { .. }, AppendEntriesReply { result, .. }) => match result {
            AppendResult::Matched { .. } => VerdictKind::Accepts,
            AppendResult::StaleTerm | AppendResult::Conflict { .. } => VerdictKind::Rejects,
        },
        (RequestVote { .. }, RequestVoteReply { granted: true }) => VerdictKind::Votes,
        (PreVote { .. }, PreVoteReply { granted: true, .. }) => VerdictKind::WouldVote,
        (RequestVote { .. }, RequestVoteReply { .. }) | (PreVote { .. }, PreVoteReply { .. }) => {
            VerdictKind::Refuses
        }
        _ => return None,
    })
}

fn reason(decision: &Decision) -> Option<VerdictReason> {
    use VerdictReason::*;

    if decision.deviation().is_some() {
        return Some(ChangedRule);
    }

    let RuleCheck {
        operands, actual, ..
    } = *decision.deciding()?;
    let stops = actual == Ruling::Stop;
    Some(match (operands, actual) {
        (_, Ruling::DeleteFrom(first)) => Overwrites(first),
        (_, Ruling::CommitIndex(index)) => RaisesCommit(index),
        (Operands::TermIsCurrent { term, current } | Operands::TermIsNew { term, current }, _) => {
            OldTerm(compared(term, current))
        }
        (
            Operands::PreviousEntry {
                index, term, found, ..
            },
            _,
        ) => match found {
            None if stops => NoEntry(index),
            Some(own) if stops => OtherTerm(index, own, term),
            Some(_) if index > LogIndex::ZERO => SameTerm(index, term),
            Some(_) | None => NoPrevious,
        },
        (Operands::UpToDate { .. }, _) if !stops => NotAhead,
        (Operands::UpToDate { candidate, own }, _) if candidate.0 == own.0 => {
            LongerLog(compared(own.1, candidate.1))
        }
        (Operands::UpToDate { candidate, own }, _) => LaterTerm(compared(own.0, candidate.0)),
        (Operands::VoteIsFree { vote, .. }, _) => HasVoted(vote?),
        (Operands::NoLiveLeader(_), _) => HasLeader,
        _ => return None,
    })
}

/// The entries at prevLogIndex. A message can be older than its sender's log, which then gets no frame.
fn previous_entries(repair: &LogRepair, world: &World) -> Vec<MarkSpot> {
    let at = |server| MarkSpot::at(server, repair.prev_log_index, world);
    let of_leader = Some(at(repair.leader)).filter(|spot| spot.term == Some(repair.prev_log_term));
    [at(repair.follower)].into_iter().chain(of_leader).collect()
}
