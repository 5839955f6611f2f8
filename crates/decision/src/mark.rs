//! The deciding comparison, as the logs draw it: the things compared, and a line that says the result.

use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::wording::Say;
use flotilla_raft::{Entry, LogIndex, NodeId, Term};
use flotilla_simulator::sim::World;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_text::i18n::{Lang, Translated, catalogue, paragraph};

use crate::changes::VariableChange;
use crate::check::{Operands, RuleCheck, Ruling};
use crate::decision::Decision;
use crate::deed::{Deed, DeedVerb};
use crate::repair::LogRepair;
use crate::wording::compared;

/// No table shows more entries in a row with their commands.
const LOST_MAX: usize = 16;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DecisionMark {
    /// The server that decides.
    pub server: NodeId,
    pub event: u64,
    /// Never empty. Of two, the first is the left side of the formula.
    pub spots: Vec<MarkSpot>,
    /// `false` if a check has stopped the server.
    pub passes: bool,
    /// The first of the entries that the server has deleted.
    pub lost: Vec<(LogIndex, Entry<SharedCommand>)>,
    pub repair: Option<LogRepair>,
    comparison: MarkComparison,
    outcome: MarkOutcome,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MarkSpot {
    pub server: NodeId,
    /// `None` marks the server itself.
    pub index: Option<LogIndex>,
    /// The term of the compared entry. `None` at an index marks the gap where the entry is missing.
    pub term: Option<Term>,
}

catalogue! {
    /// `formula` is a comparison such as "1 < 2". Keep these short: they share one line with an outcome.
    enum MarkComparison {
        MessageTerm(server: NodeId, formula: String): "{server} compares the message's term with its own: {formula}.";
        EntryTerms(server: NodeId, index: LogIndex, formula: String): "{server} compares the terms of entry {index}: {formula}.";
        ConflictAfter(server: NodeId, previous: LogIndex, index: LogIndex, formula: String): "{server} finds equal terms at entry {previous}, but not at entry {index}: {formula}.";
        NoEntry(server: NodeId, index: LogIndex): "{server} has no entry {index}.";
        NoPrevious(server: NodeId): "{server} needs no previous entry.";
        Commit(server: NodeId, formula: String): "{server} compares leaderCommit with commitIndex: {formula}.";
        VotedFor(server: NodeId, candidate: NodeId): "{server} has already voted for {candidate}.";
        VotedForItself(server: NodeId): "{server} has already voted for itself.";
        LastTerms(server: NodeId, formula: String): "{server} compares the last terms: {formula}.";
        Lengths(server: NodeId, formula: String): "{server} compares the lengths: {formula}.";
        NextIndex(server: NodeId, follower: NodeId, old: LogIndex, new: LogIndex): "{server} sets the nextIndex of {follower}: {old} → {new}.";
        /// `count` is "3 of 5".
        Copies(server: NodeId, count: Translated): "{server} counts only confirmed copies: {count}.";
        EarlierTerm(server: NodeId, formula: String): "{server} compares the entry's term with its own: {formula}.";
        IgnoredMessageTerm(server: NodeId, formula: String): "{server} ignores the message's term: {formula}.";
        IgnoredEntryTerms(server: NodeId, index: LogIndex, formula: String): "{server} ignores the terms of entry {index}: {formula}.";
        IgnoredLastTerms(server: NodeId, formula: String): "{server} ignores the last terms: {formula}.";
        IgnoredLengths(server: NodeId, formula: String): "{server} ignores the lengths: {formula}.";
        IgnoredEarlierTerm(server: NodeId, formula: String): "{server} ignores that the entry's term is earlier: {formula}.";
    }
}

catalogue! {
    /// "It" is the deciding server. Keep these short.
    enum MarkOutcome {
        Accepts: "It accepts.";
        Overwrites: "It overwrites.";
        Deletes: "It deletes entries.";
        ForgetsVote: "It forgets its vote.";
        LowersCommit: "It lowers commitIndex.";
        Applies: "It applies.";
        Rejects: "It rejects.";
        Votes: "It grants its vote.";
        WouldVote: "It would vote.";
        Refuses: "It refuses its vote.";
        Commits: "It raises commitIndex.";
        Waits: "It waits.";
        Retries: "It tries again.";
        Adopts: "It adopts the term.";
        Ignores: "It ignores the message.";
    }
}

impl DecisionMark {
    /// The comparison and its outcome. They name servers by their ids.
    pub fn sentences(&self, lang: Lang) -> [String; 2] {
        [self.comparison.say(lang), self.outcome.get(lang).to_owned()]
    }

    pub fn say(&self, lang: Lang) -> String {
        paragraph(self.sentences(lang), lang)
    }

    /// `true` if its words have the number of an index, or the name commitIndex.
    pub const fn names_index(&self) -> bool {
        use MarkComparison::*;
        matches!(
            self.comparison,
            EntryTerms(..)
                | ConflictAfter(..)
                | NoEntry(..)
                | IgnoredEntryTerms(..)
                | Commit(..)
                | NextIndex(..)
        ) || matches!(
            self.outcome,
            MarkOutcome::Commits | MarkOutcome::LowersCommit
        )
    }

    /// The entry that a server has just lost at this index.
    pub fn lost_at(&self, server: NodeId, index: LogIndex) -> Option<&Entry<SharedCommand>> {
        let (_, entry) = self.lost.iter().find(|(lost, _)| *lost == index)?;
        (server == self.server).then_some(entry)
    }

    /// `false` once a marked entry has changed.
    pub fn fits(&self, world: &World) -> bool {
        let is_lost = |spot: &MarkSpot| {
            spot.index
                .and_then(|index| self.lost_at(spot.server, index))
                .is_some()
        };
        self.spots
            .iter()
            .all(|spot| spot.fits(world) || is_lost(spot))
    }

    /// `world` is from before the decision.
    pub(crate) fn of(decision: &Decision, world: &World) -> Option<Self> {
        if decision.is_routine() {
            return None;
        }

        let mut check = decision.deciding()?;
        // These checks compare no two entries.
        if matches!(
            check.operands,
            Operands::Conflict(None) | Operands::NewEntries(_)
        ) {
            let mut checks = decision.checks.iter();
            check =
                checks.find(|check| matches!(check.operands, Operands::PreviousEntry { .. }))?;
        }

        let comparison = comparison(check, decision)?;
        let mut spots = entries(check.operands, decision, world);
        if spots.is_empty() {
            spots.push(MarkSpot::at_server(decision.server));
        }
        Some(Self {
            server: decision.server,
            event: decision.event,
            spots,
            passes: check.actual != Ruling::Stop,
            lost: lost_entries(decision),
            repair: LogRepair::of(decision, check),
            comparison,
            outcome: outcome(check, decision),
        })
    }
}

impl Decision {
    /// The mark of `check_for`.
    pub fn mark_for(&self, question: Option<&WhyQuestion>) -> Option<DecisionMark> {
        let check = self.check_for(question)?;
        if Some(check) == self.deciding() {
            return self.mark.clone();
        }
        Some(DecisionMark {
            server: self.server,
            event: self.event,
            spots: vec![MarkSpot::at_server(self.server)],
            passes: true,
            lost: Vec::new(),
            repair: None,
            comparison: comparison(check, self)?,
            outcome: outcome(check, self),
        })
    }
}

impl MarkSpot {
    const fn at_server(server: NodeId) -> Self {
        Self {
            server,
            index: None,
            term: None,
        }
    }

    /// An empty log and a snapshot have no entry to mark, so their server stands for them.
    pub(crate) fn at(server: NodeId, index: LogIndex, world: &World) -> Self {
        match world.server(server).map(|server| server.log()) {
            Some(log) if index >= log.first_index() => Self {
                server,
                index: Some(index),
                term: log.term_at(index),
            },
            _ => Self::at_server(server),
        }
    }

    pub(crate) fn fits(self, world: &World) -> bool {
        self.index
            .is_none_or(|index| self == Self::at(self.server, index, world))
    }
}

fn lost_entries(decision: &Decision) -> Vec<(LogIndex, Entry<SharedCommand>)> {
    let mut lost = Vec::new();
    for change in &decision.changes {
        if let VariableChange::Deleted(first, last) = *change {
            let indices = (first.0..=last.0).take(LOST_MAX).map(LogIndex);
            lost.extend(
                indices
                    .filter_map(|index| Some((index, decision.before.log().get(index)?.clone()))),
            );
        }
    }
    lost
}

/// A server with a changed rule does not make the comparison at which Raft would stop it.
fn comparison(check: &RuleCheck, decision: &Decision) -> Option<MarkComparison> {
    use MarkComparison::*;

    let deviates = check.actual != check.demanded;
    let goes_past = deviates && check.demanded == Ruling::Stop;
    Some(match rafts_comparison(decision.server, check)? {
        MessageTerm(server, formula) if goes_past => IgnoredMessageTerm(server, formula),
        EntryTerms(server, index, formula) if goes_past => {
            IgnoredEntryTerms(server, index, formula)
        }
        LastTerms(server, formula) if deviates => IgnoredLastTerms(server, formula),
        Lengths(server, formula) if goes_past => IgnoredLengths(server, formula),
        EarlierTerm(server, formula) if goes_past => IgnoredEarlierTerm(server, formula),
        // The rejection before an overwrite compares the same two entries. Only the match tells the two apart.
        EntryTerms(server, index, formula) => match matched_entry(decision) {
            Some(previous) if previous < index => ConflictAfter(server, previous, index, formula),
            _ => EntryTerms(server, index, formula),
        },
        other => other,
    })
}

/// The entry with which an AppendEntries has passed the consistency check.
fn matched_entry(decision: &Decision) -> Option<LogIndex> {
    decision
        .checks
        .iter()
        .find_map(|check| match check.operands {
            Operands::PreviousEntry {
                index, term, found, ..
            } if found == Some(term) && index > LogIndex::ZERO => Some(index),
            _ => None,
        })
}

fn rafts_comparison(server: NodeId, check: &RuleCheck) -> Option<MarkComparison> {
    use MarkComparison::*;

    Some(match check.operands {
        Operands::HigherTerm { term, current }
        | Operands::TermIsCurrent { term, current }
        | Operands::TermIsNew { term, current } => MessageTerm(server, compared(term, current)),
        Operands::PreviousEntry { index, base, .. } if index == LogIndex::ZERO || index < base => {
            NoPrevious(server)
        }
        Operands::PreviousEntry {
            index, found: None, ..
        } => NoEntry(server, index),
        Operands::PreviousEntry {
            index,
            term,
            found: Some(own),
            ..
        }
        | Operands::Conflict(Some((index, own, term))) => {
            let sign = if own == term { '=' } else { '≠' };
            EntryTerms(server, index, format!("{own} {sign} {term}"))
        }
        Operands::FollowCommit {
            leader_commit,
            commit,
            ..
        } => Commit(server, compared(leader_commit, commit)),
        Operands::VoteIsFree { vote, .. } if vote == Some(server) => VotedForItself(server),
        Operands::VoteIsFree { vote, .. } => VotedFor(server, vote?),
        Operands::UpToDate { candidate, own } if candidate.0 != own.0 => {
            LastTerms(server, compared(own.0, candidate.0))
        }
        Operands::UpToDate { candidate, own } => Lengths(server, compared(own.1, candidate.1)),
        Operands::Rejected { follower, next, .. } if let Ruling::NextIndex(new) = check.actual => {
            NextIndex(server, follower, next, new)
        }
        Operands::Copies { count, .. } => {
            Copies(server, Translated::new(move |lang| count.say(lang)))
        }
        Operands::OwnTerm { term, current, .. } if term < current => {
            EarlierTerm(server, compared(term, current))
        }
        _ => return None,
    })
}

/// Empty if the check compares no entries. A message can be older than its sender's log, which then gets no mark.
pub(crate) fn entries(operands: Operands, decision: &Decision, world: &World) -> Vec<MarkSpot> {
    let own = |index| MarkSpot::at(decision.server, index, world);
    let sender = decision
        .message()
        .and_then(|message| world.server(message.from));

    let mut spots = Vec::new();
    match operands {
        Operands::PreviousEntry { index, term, .. }
        | Operands::Conflict(Some((index, _, term))) => {
            spots.push(own(index));
            let sender = sender.filter(|sender| sender.log().term_at(index) == Some(term));
            spots.extend(sender.map(|sender| MarkSpot::at(sender.id(), index, world)));
        }
        Operands::UpToDate {
            candidate,
            own: (_, last),
        } => {
            spots.push(own(last));
            let sender = sender.filter(|sender| {
                (sender.log().last_term(), sender.log().last_index()) == candidate
            });
            spots.extend(sender.map(|sender| MarkSpot::at(sender.id(), candidate.1, world)));
        }
        Operands::Copies { index, count } => {
            let counted = count
                .nodes()
                .iter()
                .map(|id| MarkSpot::at(id, index, world));
            // A follower may have lost its copy since its reply.
            spots
                .extend(counted.filter(|spot| spot.term.is_some() && spot.term == own(index).term));
        }
        Operands::OwnTerm { index, .. } => spots.push(own(index)),
        _ => {
            if let Some(RuleCheck {
                actual: Ruling::CommitIndex(index) | Ruling::NextIndex(index),
                ..
            }) = decision.deciding()
            {
                spots.push(own(*index));
            }
        }
    }
    spots
}

fn outcome(check: &RuleCheck, decision: &Decision) -> MarkOutcome {
    use DeedVerb::*;

    let is_count = matches!(
        check.operands,
        Operands::Copies { .. } | Operands::OwnTerm { .. }
    );
    let verb = Deed::main(&decision.deeds).and_then(|deed| deed.verb);
    match (verb, check.actual) {
        _ if is_count && decision.passes() => MarkOutcome::Commits,
        _ if is_count => MarkOutcome::Waits,
        (_, Ruling::Become(..)) => MarkOutcome::Adopts,
        (_, Ruling::CommitIndex(new)) if new > decision.before.last_applied() => {
            MarkOutcome::Applies
        }
        (Some(Overwrites), _) => MarkOutcome::Overwrites,
        (Some(Deletes), _) => MarkOutcome::Deletes,
        (Some(ForgetsVote), _) => MarkOutcome::ForgetsVote,
        (Some(LowersCommit), _) => MarkOutcome::LowersCommit,
        (Some(Rejects | RejectsTerm | RejectsGap | RejectsConflict), _) => MarkOutcome::Rejects,
        (Some(Votes), _) => MarkOutcome::Votes,
        (Some(WouldVote), _) => MarkOutcome::WouldVote,
        (Some(Refuses | HasVoted | HasNewerLog | HasLeader), _) => MarkOutcome::Refuses,
        (_, Ruling::NextIndex(_)) => MarkOutcome::Retries,
        (_, Ruling::GoOn) => MarkOutcome::Accepts,
        _ if decision.input.is_call() && decision.passes() => MarkOutcome::Accepts,
        _ => MarkOutcome::Ignores,
    }
}
