//! Connects the violations in a recorded run with the lines of its trace: where each one shows,
//! which writes it loses, and which earlier step caused the first.

use std::mem::discriminant;

use crate::catalogue::{Lang, catalogue, fill};
use crate::check::{Detail, Property, Violation};
use crate::joined::joined;
use crate::raft::{LogIndex, NodeId, Term};
use crate::scenario::Run;
use crate::sim::{NodeEvent, Observed, RecordedCommand, Recording};

use super::mistakes::{Affected, Clue, ClueText, MistakeFinder};
use super::{Gap, SourceLine, Trace};

/// Number of writes that a sentence lists, and number of bytes of each.
const LISTED_WRITES: usize = 3;
const LISTED_BYTES: usize = 60;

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
}

impl Breach {
    /// Names the writes, as in "lost write: `x=3`". Returns `None` if the trace has none.
    pub fn say_writes(&self, lang: Lang) -> Option<String> {
        let quote = |command: &RecordedCommand| {
            let (shown, rest) = command.split_at(command.floor_char_boundary(LISTED_BYTES));
            let shown = shown.replace(char::is_control, " ");
            format!("`{shown}{}`", if rest.is_empty() { "" } else { "…" })
        };
        let mut writes = joined(self.writes.iter().take(LISTED_WRITES).map(quote), ", ");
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
    /// The earliest mistake that concerns the first violation. Without one, the step that the
    /// violation contradicts.
    pub cause: Option<Clue>,
    /// In a run without a violation: the first mistake of each kind.
    pub warnings: Vec<Clue>,
    pub not_judged: Vec<Property>,

    pub wanted: Vec<WantedData>,
}

impl Verdict {
    /// `run` has replayed `trace` to its end.
    pub fn of(trace: &Trace, run: &Run) -> Self {
        let violations = run.monitor().violations();
        let not_judged: Vec<Property> = run.monitor().not_judged().collect();
        let mut verdict = Self {
            breaches: Vec::new(),
            cause: None,
            warnings: Vec::new(),
            wanted: wanted(trace.gaps(), &not_judged),
            not_judged,
        };
        let recording = trace.recording();
        let mut finder = MistakeFinder::new(recording);
        let mut last_node = None;
        let mut events = (1..).zip(&recording.events).peekable();
        // Messages show whether a loss in a crash broke a promise, so it needs no warning.
        let has_messages = recording.events.iter().any(|event| match &event.what {
            Observed::Node { seen, .. } => matches!(seen, NodeEvent::Sent(_)),
            Observed::Lost(_) => false,
        });
        let whole_run = violations.is_empty().then_some(None);
        for violation in violations.iter().map(Some).chain(whole_run) {
            let end = violation.map_or(u64::MAX, |violation| violation.event);
            while let Some((event, observation)) = events.next_if(|&(event, _)| event <= end) {
                let Observed::Node { node, .. } = observation.what else {
                    continue;
                };
                last_node = Some(node);
                for (text, affected) in finder.take(observation) {
                    let line = trace.line_of(event);
                    let clue = Clue {
                        text,
                        event,
                        line,
                        node,
                    };
                    match violation {
                        None if has_messages && clue.text.is_loss() => {}
                        None => verdict.warn(clue),
                        Some(first) if verdict.breaches.is_empty() => {
                            verdict.suspect(clue, &affected, first)
                        }
                        Some(_) => {}
                    }
                }
            }
            verdict.breaches.extend(violation.map(|violation| Breach {
                violation: violation.clone(),
                line: trace.line_of(violation.event),
                node: last_node,
                writes: writes(trace, &finder, &violation.detail),
            }));
        }
        verdict
    }

    fn warn(&mut self, clue: Clue) {
        let is_same = |known: &Clue| discriminant(&known.text) == discriminant(&clue.text);
        if clue.text.is_mistake() && !self.warnings.iter().any(is_same) {
            self.warnings.push(clue);
        }
    }

    /// Keeps the clue as the cause if it explains the violation better than the one so far.
    fn suspect(&mut self, clue: Clue, affected: &Affected, violation: &Violation) {
        let (term, index) = subject(&violation.detail);
        let concerns = match affected {
            Affected::Terms(terms) => term.is_some_and(|term| terms.contains(&term)),
            Affected::Entries(entries) => index.is_some_and(|index| entries.contains(&index)),
        };
        let fits = match (&clue.text, &violation.detail) {
            (ClueText::Led(..), Detail::SecondLeader(..)) => true,
            (ClueText::Voted(voter, ..), Detail::SecondVote(node, ..)) => voter == node,
            (ClueText::Led(..) | ClueText::Voted(..), _) => false,
            // These violations are the step itself.
            (_, Detail::CommitIndexFell(..) | Detail::TermFell(..)) => {
                clue.event == violation.event
            }
            (_, Detail::SecondVote(node, ..)) => clue.node == *node,
            _ => true,
        };
        let is_mistake = clue.text.is_mistake();
        let is_better = match &self.cause {
            Some(known) => is_mistake && !known.text.is_mistake(),
            None => is_mistake || clue.event < violation.event,
        };
        if concerns && fits && is_better {
            self.cause = Some(clue);
        }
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
        Detail::CommitIndexFell(_, index, _)
        | Detail::OutOfOrder(_, _, _, index, _)
        | Detail::LeaderRemovedEntries(_, _, index)
        | Detail::AppliedAnother(_, index, ..)
        | Detail::CommittedAnother(_, index, ..)
        | Detail::RemovedCommitted(_, index)
        | Detail::TooFewKeep(index, ..)
        | Detail::NobodyKeeps(index, _)
        | Detail::QuorumWithout(index, ..) => (None, Some(index)),
        _ => (None, None),
    }
}

/// The commands of the committed entries that a violation concerns. `finder` is at its event.
fn writes(trace: &Trace, finder: &MistakeFinder<'_>, detail: &Detail) -> Vec<RecordedCommand> {
    let is_concerned = |index: LogIndex, term: &Term| match *detail {
        Detail::LeaderLacksCommitted(leader, _, last, ..) => {
            index <= last && finder.log(leader).get(index.0 as usize - 1) != Some(term)
        }
        Detail::CommitIndexFell(..) | Detail::OutOfOrder(..) => false,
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
