//! Connects the violations in a recorded run with the lines of its trace: where each one shows,
//! which writes it loses, and which earlier step caused it.

use std::collections::HashMap;
use std::mem::discriminant;

use crate::catalogue::{Lang, catalogue, fill};
use crate::check::{Detail, Property, Suspects, Violation};
use crate::joined::joined;
use crate::raft::{LogIndex, NodeId, Term};
use crate::scenario::Run;
use crate::sim::{NodeEvent, Observed, RecordedCommand, Recording};
use crate::sorted::sort_by_key;

use super::commands::quote;
use super::copies::CopyFinder;
use super::mistakes::{Affected, MistakeFinder};
use super::{
    Clue, ClueText, Difference, Gap, LostLines, SourceLine, Stall, TestFailure, Trace, stalls,
};

/// Number of writes that a sentence lists.
const LISTED_WRITES: usize = 3;

catalogue! {
    enum VerdictText {
        InDanger: "write in danger: {0}", "escritura en peligro: {0}", "escrita em perigo: {0}";
        LostWrite: "lost write: {0}", "escritura perdida: {0}", "escrita perdida: {0}";
        LostWrites: "lost writes: {0}", "escrituras perdidas: {0}", "escritas perdidas: {0}";
        ToJudge: "to judge {0}, print {1}", "para juzgar {0}, imprime {1}", "para julgar {0}, imprima {1}";
    }
}

/// A violation with its place in the trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Breach {
    pub violation: Violation,
    pub line: SourceLine,
    /// The node that printed the line; `None` for a violation at the start.
    pub node: Option<NodeId>,
    /// The commands of the committed entries that the violation loses or puts in danger.
    pub writes: Vec<RecordedCommand>,
    /// The earliest mistake that concerns the violation. Without one, the step that the violation
    /// contradicts.
    pub cause: Option<Clue>,
    pub suspects: Suspects,
    /// The two entries, if the violation is that they differ.
    pub difference: Option<Difference>,
}

impl Breach {
    /// Describes the violation with the program's own indices.
    pub fn say(&self, trace: &Trace, lang: Lang) -> String {
        trace.with_own_indices(|own| {
            let mut detail = self.violation.detail.clone();
            for index in indices(&mut detail) {
                *index = own(*index);
            }
            detail.say(lang)
        })
    }

    /// Names the writes, as in "lost write: `x=3`". Returns `None` if the trace has none.
    pub fn say_writes(&self, lang: Lang) -> Option<String> {
        let listed = self.writes.iter().take(LISTED_WRITES);
        let mut writes = joined(listed.map(|command| quote(command)), ", ");
        if self.writes.len() > LISTED_WRITES {
            writes += &format!(", … ({})", self.writes.len());
        }
        let has_copies = matches!(
            self.violation.detail,
            Detail::TooFewKeep(..) | Detail::QuorumWithout(..) | Detail::RemovedCommitted(..)
        );
        let text = match self.writes.len() {
            0 => return None,
            _ if has_copies => VerdictText::InDanger,
            1 => VerdictText::LostWrite,
            _ => VerdictText::LostWrites,
        };
        Some(fill(text.get(lang), &[&writes]))
    }
}

/// Gaps that keep the same properties from being judged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WantedData {
    pub properties: Vec<Property>,
    pub gaps: Vec<Gap>,
}

impl WantedData {
    /// Says which fields to print.
    pub fn say(&self, lang: Lang) -> String {
        let properties = joined(self.properties.iter().map(|one| one.title(lang)), ", ");
        let needs = joined(self.gaps.iter().map(|gap| gap.need.get(lang)), "; ");
        fill(VerdictText::ToJudge.get(lang), &[&properties, &needs])
    }
}

/// The result of checking one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The first violation of each property, in order of time.
    pub breaches: Vec<Breach>,
    /// The cause of the first violation.
    pub cause: Option<Clue>,
    /// The first mistake of each kind that is not the cause of a violation.
    pub warnings: Vec<Clue>,
    pub not_judged: Vec<Property>,
    pub wanted: Vec<WantedData>,
    /// The tester's line, if the run ends in a failure.
    pub failure: Option<TestFailure>,
    /// With a failure: the things that had stopped moving, the main one first.
    pub stalls: Vec<Stall>,
    pub lost: Option<LostLines>,
}

impl Verdict {
    /// `run` has replayed `trace` to its end.
    pub fn of(trace: &Trace, run: &Run) -> Self {
        let (mut breaches, clues) = follow(trace, run.monitor().violations());
        let mistakes = clues
            .iter()
            .map(|(clue, _)| clue)
            .chain(trace.doubts.iter());
        let mistakes: Vec<&Clue> = mistakes.filter(|clue| clue.text.is_mistake()).collect();
        let mut counts = HashMap::new();
        for clue in &mistakes {
            *counts.entry(discriminant(&clue.text)).or_default() += 1;
        }
        let counted = |clue: &Clue| Clue {
            count: counts.get(&discriminant(&clue.text)).copied().unwrap_or(1),
            ..clue.clone()
        };
        for breach in &mut breaches {
            breach.cause = cause(&clues, &breach.violation).map(counted);
        }
        // Messages show whether a loss in a crash broke a promise, so it needs no warning.
        let has_messages = trace
            .recording
            .events
            .iter()
            .any(|event| match &event.what {
                Observed::Node { seen, .. } => matches!(seen, NodeEvent::Sent(_)),
                Observed::Lost(_) => false,
            });
        let mut warnings: Vec<Clue> = Vec::new();
        for clue in mistakes {
            let causes = breaches.iter().filter_map(|breach| breach.cause.as_ref());
            let mut said = causes.chain(&warnings).map(|it| discriminant(&it.text));
            if !(said.any(|kind| kind == discriminant(&clue.text))
                || has_messages && clue.text.is_loss())
            {
                warnings.push(counted(clue));
            }
        }
        sort_by_key(&mut warnings, |clue| clue.event);
        let not_judged: Vec<Property> = run.monitor().not_judged().collect();
        Self {
            cause: breaches.first().and_then(|first| first.cause.clone()),
            warnings,
            wanted: wanted(trace.gaps(), &not_judged),
            not_judged,
            failure: trace.origin.failure.clone(),
            stalls: stalls::find(trace, !breaches.is_empty()),
            lost: trace.lost,
            breaches,
        }
    }
}

/// Follows the run. Returns its violations without their causes, and all clues in order of time.
fn follow(trace: &Trace, violations: &[Violation]) -> (Vec<Breach>, Vec<(Clue, Affected)>) {
    let recording = trace.recording();
    let (mut finder, mut copies) = (MistakeFinder::new(recording), CopyFinder::new(trace));
    let (mut breaches, mut clues, mut last_node) = (Vec::new(), Vec::new(), None);
    let mut events = (1..).zip(&recording.events).peekable();
    for violation in violations.iter().map(Some).chain([None]) {
        let end = violation.map_or(u64::MAX, |violation| violation.event);
        while let Some((event, observation)) = events.next_if(|&(event, _)| event <= end) {
            let Observed::Node { node, .. } = observation.what else {
                continue;
            };
            last_node = Some(node);
            let mut found = finder.take(observation);
            found.extend(copies.take(event, observation, &finder.leaders));
            // A lost line may have had the step that makes this one right.
            let is_sure = trace.unheard[event as usize - 1].is_empty() || event == end;
            for (text, affected) in found {
                if is_sure || !text.is_mistake() {
                    clues.push((Clue::new(text, event, trace.line_of(event), node), affected));
                }
            }
        }
        breaches.extend(violation.map(|violation| {
            let difference = last_node.and_then(|node| copies.difference(node, violation));
            let mut suspects = violation.detail.suspects();
            if let Some(Difference { index, copies }) = &difference {
                suspects.servers.extend(copies.iter().map(|copy| copy.node));
                suspects.index = Some(*index);
            }
            Breach {
                violation: violation.clone(),
                line: trace.line_of(violation.event),
                node: last_node,
                writes: writes(trace, &finder, &violation.detail),
                cause: None,
                suspects,
                difference,
            }
        }));
    }
    clues.retain(|(clue, _)| !copies.is_refuted(clue, &finder.leaders));
    (breaches, clues)
}

fn cause<'c>(clues: &'c [(Clue, Affected)], violation: &Violation) -> Option<&'c Clue> {
    let (term, index) = subject(&violation.detail);
    let concerns = |(clue, affected): &&(Clue, Affected)| {
        let is_affected = match affected {
            Affected::Terms(terms) => term.is_some_and(|term| terms.contains(&term)),
            Affected::Entries(entries) => index.is_some_and(|index| entries.contains(&index)),
        };
        is_affected && clue.event <= violation.event && fits(clue, affected, violation)
    };
    let mut candidates = clues.iter().filter(concerns).map(|(clue, _)| clue);
    let mistake = candidates.clone().find(|clue| clue.text.is_mistake());
    mistake.or_else(|| candidates.find(|clue| clue.event < violation.event))
}

/// `true` if a step of this kind can lead to the violation.
fn fits(clue: &Clue, affected: &Affected, violation: &Violation) -> bool {
    let is_itself = clue.event == violation.event;
    match (&clue.text, &violation.detail) {
        (ClueText::Led(..), Detail::SecondLeader(..)) => true,
        (ClueText::Voted(voter, ..), Detail::SecondVote(node, ..)) => voter == node,
        (ClueText::Led(..) | ClueText::Voted(..), _) => false,
        (text, Detail::CommitIndexFell(..)) => {
            is_itself && matches!(text, ClueText::LoweredCommit(_))
        }
        (_, Detail::TermFell(..) | Detail::OutOfOrder(..) | Detail::LeaderRemovedEntries(..)) => {
            is_itself
        }
        (ClueText::VotedForOlderLog(..), detail) => {
            matches!(detail, Detail::LeaderLacksCommitted(..))
        }
        (_, Detail::SecondVote(node, ..)) => clue.node == *node,
        (
            ClueText::ForeignEntry(..)
            | ClueText::FollowsOtherEntry(..)
            | ClueText::LeaderRemoved(..),
            _,
        ) => true,
        // A commit index that falls changes no log.
        (ClueText::LoweredCommit(_), _) => false,
        // Two logs differ in one term only by a wrong write, or if the term has two leaders.
        _ if violation.property == Property::LogMatching => matches!(affected, Affected::Terms(_)),
        _ => true,
    }
}

/// All log indices in the sentence.
fn indices(detail: &mut Detail) -> Vec<&mut LogIndex> {
    match detail {
        Detail::CommitIndexFell(_, old, new) | Detail::AppliedIndexFell(_, old, new) => {
            vec![old, new]
        }
        Detail::OutOfOrder(_, snapshot, applied, commit, last) => {
            vec![snapshot, applied, commit, last]
        }
        Detail::LeaderRemovedEntries(_, _, index)
        | Detail::EntryDiffers(_, index, _)
        | Detail::LeaderLacksCommitted(_, _, index, ..)
        | Detail::AppliedAnother(_, index, ..)
        | Detail::AppliedOtherCommand(_, index, _)
        | Detail::CommittedAnother(_, index, ..)
        | Detail::RemovedCommitted(_, index)
        | Detail::TooFewKeep(index, ..)
        | Detail::NobodyKeeps(index, _)
        | Detail::QuorumWithout(index, ..) => vec![index],
        _ => Vec::new(),
    }
}

/// The term whose election went wrong, and the index of the entry that is affected.
fn subject(detail: &Detail) -> (Option<Term>, Option<LogIndex>) {
    match *detail {
        Detail::SecondLeader(_, term, _)
        | Detail::SecondVote(_, term, ..)
        | Detail::TermFell(_, term, _)
        | Detail::TooFewVotes(_, term, ..)
        | Detail::NoVotes(_, term) => (Some(term), None),
        Detail::LeaderLacksCommitted(_, term, index, ..) => (Some(term), Some(index)),
        Detail::EntryDiffers(_, index, term) | Detail::AppliedOtherCommand(_, index, term) => {
            (Some(term), Some(index))
        }
        Detail::OutOfOrder(_, _, _, index, _) => (None, Some(index)),
        _ => (None, detail.suspects().index),
    }
}

/// The commands of the committed entries that a violation concerns. `finder` is at its event.
fn writes(trace: &Trace, finder: &MistakeFinder<'_>, detail: &Detail) -> Vec<RecordedCommand> {
    let is_concerned = |index: LogIndex, term: &Term| match *detail {
        Detail::LeaderLacksCommitted(leader, _, last, ..) => {
            index <= last && finder.log(leader).get(index.0 as usize - 1) != Some(term)
        }
        Detail::CommitIndexFell(..) | Detail::AppliedIndexFell(..) | Detail::OutOfOrder(..) => {
            false
        }
        Detail::EntryDiffers(_, at, of) => (index, *term) == (at, of),
        _ => subject(detail).1 == Some(index),
    };
    let committed = (1..).map(LogIndex).zip(&finder.committed);
    committed
        .filter(|&(index, term)| is_concerned(index, term))
        .filter_map(|(index, &term)| trace.recording().commands.get(&(index, term)).cloned())
        .filter(|command| !Recording::is_no_op(command))
        .collect()
}

fn wanted(gaps: &[Gap], not_judged: &[Property]) -> Vec<WantedData> {
    let mut groups: Vec<WantedData> = Vec::new();
    for &gap in gaps {
        let properties = Vec::from_iter(gap.properties().filter(|one| not_judged.contains(one)));
        match groups.iter_mut().find(|it| it.properties == properties) {
            Some(group) => group.gaps.push(gap),
            None if properties.is_empty() => {}
            None => groups.push(WantedData {
                properties,
                gaps: vec![gap],
            }),
        }
    }
    groups
}
