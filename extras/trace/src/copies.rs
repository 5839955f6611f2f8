//! Remembers which server stored each entry first, so that a difference can name both copies.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_simulator::check::{Detail, Property, Violation};
use flotilla_simulator::sim::{NodeState, Observation, Observed, RecordedCommand};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::commands::quote;
use super::mistakes::Affected;
use super::{Clue, ClueText, SourceLine, Trace};

catalogue! {
    CopyTexts {
        entry(node: NodeId, term: Term, line: u32): "{node} has an entry from term {term} (line {line}).";
        command(node: NodeId, command: &str, term: Term, line: u32): "{node} has {command} from term {term} (line {line}).";
        changes(index: &str): "The entry at index {index} changes.";
        differ(one: NodeId, other: NodeId, index: &str): "The logs of {one} and {other} differ at index {index}.";
        print_alike: "If both are the same command, print it in the same format on every server.";
    }
}

/// An entry as one server stored it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EntryCopy {
    pub node: NodeId,
    pub term: Term,
    pub command: Option<RecordedCommand>,
    /// The event that stored it; 0 is the start.
    pub event: u64,
    pub line: SourceLine,
}

impl EntryCopy {
    fn has_other_command(&self, other: &Self) -> bool {
        let both = self.command.as_ref().zip(other.command.as_ref());
        both.is_some_and(|(own, others)| own != others)
    }

    fn say(&self, lang: Lang) -> String {
        let texts = CopyTexts::new(lang);
        match &self.command {
            Some(command) => texts.command(self.node, &quote(command), self.term, self.line.line),
            None => texts.entry(self.node, self.term, self.line.line),
        }
    }
}

/// Two entries at one index that must be the same, and are not.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    pub index: LogIndex,
    /// The earlier one first.
    pub copies: [EntryCopy; 2],
}

impl Difference {
    pub(crate) fn say(&self, trace: &Trace, lang: Lang) -> String {
        paragraph(self.sentences(trace, lang), lang)
    }

    /// The first sentence names the servers and the index, and the others describe the two entries.
    pub(crate) fn sentences(&self, trace: &Trace, lang: Lang) -> Vec<String> {
        let [one, other] = self.copies.each_ref().map(|copy| copy.node);
        let index = trace.with_own_indices(|own| own(self.index).to_string());
        let texts = CopyTexts::new(lang);
        let mut sentences = vec![if one == other {
            texts.changes(&index)
        } else {
            texts.differ(one, other, &index)
        }];
        sentences.extend(self.copies.iter().map(|copy| copy.say(lang)));
        // Texts that differ only in their numbers are two commands.
        let [form, others] = self.copies.each_ref().map(|copy| {
            let command = copy.command.as_ref();
            command.map(|text| text.replace(|c: char| c.is_ascii_digit(), ""))
        });
        if self.copies[0].term == self.copies[1].term && form != others {
            sentences.push(texts.print_alike().to_owned());
        }
        sentences
    }
}

/// The first copy of an entry, and the entry before it in that log.
struct FirstCopy {
    copy: EntryCopy,
    previous: Option<EntryCopy>,
}

/// Follows a recording event by event.
pub(super) struct CopyFinder<'t> {
    trace: &'t Trace,
    logs: BTreeMap<NodeId, Vec<EntryCopy>>,
    firsts: BTreeMap<(LogIndex, Term), FirstCopy>,
    /// The commands that the leader has had in each entry. A leader that forgets its term may make an entry twice.
    originals: BTreeMap<(LogIndex, Term), BTreeSet<Option<RecordedCommand>>>,
    /// The copies of the followers that had no such original when they were stored, by event.
    foreign: BTreeMap<u64, EntryCopy>,
    /// The copy of the first node to commit each entry.
    committed: Vec<EntryCopy>,
}

impl<'t> CopyFinder<'t> {
    pub(super) fn new(trace: &'t Trace) -> Self {
        let mut finder = Self {
            trace,
            logs: BTreeMap::new(),
            firsts: BTreeMap::new(),
            originals: BTreeMap::new(),
            foreign: BTreeMap::new(),
            committed: Vec::new(),
        };
        for (node, state) in &trace.recording.start {
            finder.store(0, *node, state, &BTreeMap::new());
        }
        finder
    }

    /// Takes the next event, and returns its first clue. `leaders` has those of each term so far.
    pub(super) fn take(
        &mut self,
        event: u64,
        observation: &Observation,
        leaders: &BTreeMap<Term, NodeSet>,
    ) -> Option<(ClueText, Affected)> {
        let Observed::Node { node, state, .. } = &observation.what else {
            return None;
        };
        let clue = self.store(event, *node, state, leaders)?;
        observation.certain.logs.then_some(clue)
    }

    fn store(
        &mut self,
        event: u64,
        node: NodeId,
        state: &NodeState,
        leaders: &BTreeMap<Term, NodeSet>,
    ) -> Option<(ClueText, Affected)> {
        let mut log = std::mem::take(self.logs.entry(node).or_default());
        let mut clue = None;
        if let Some(change) = &state.log {
            log.truncate(change.first.0 as usize - 1);
            for (place, &term) in change.terms.iter().enumerate() {
                let entry = (LogIndex(log.len() as u64 + 1), term);
                let printed = change.commands.get(place).and_then(Option::as_ref);
                let copy = EntryCopy {
                    node,
                    term,
                    command: printed
                        .or(self.trace.recording.commands.get(&entry))
                        .cloned(),
                    event,
                    line: self.trace.line_of(event),
                };

                let leader = leaders.get(&term).and_then(|all| all.iter().next());
                let text = self.compare(entry.0, &copy, log.last(), leader);
                clue = clue.or(text.map(|text| (text, entry.0)));
                log.push(copy);
            }
        }

        let last = LogIndex(log.len() as u64);
        let newly = log.get(self.committed.len()..state.commit.min(last).0 as usize);
        self.committed.extend_from_slice(newly.unwrap_or_default());

        self.logs.insert(node, log);
        clue.map(|(text, first)| (text, Affected::Entries(first..=last)))
    }

    /// `leader` is the one of the entry's term.
    fn compare(
        &mut self,
        index: LogIndex,
        copy: &EntryCopy,
        previous: Option<&EntryCopy>,
        leader: Option<NodeId>,
    ) -> Option<ClueText> {
        let node = copy.node;
        let entry = (index, copy.term);
        let first = self.firsts.entry(entry).or_insert_with(|| FirstCopy {
            copy: copy.clone(),
            previous: previous.cloned(),
        });

        let term = |copy: Option<&EntryCopy>| copy.map(|copy| copy.term);
        let holder = first.copy.node;
        let differs = term(previous) != term(first.previous.as_ref()) && holder != node;

        // A new leader may print its first entry before its role.
        let Some(leader) = leader.filter(|leader| *leader != node) else {
            self.originals
                .entry(entry)
                .or_default()
                .insert(copy.command.clone());
            return None;
        };

        if !self.is_original(index, copy) {
            self.foreign
                .entry(copy.event)
                .or_insert_with(|| copy.clone());
            return Some(ClueText::ForeignEntry(node, index, copy.term, leader));
        }
        differs.then_some(ClueText::FollowsOtherEntry(node, index, holder))
    }

    /// `true` if the leader of the entry's term has had it. An unknown command equals any other.
    fn is_original(&self, index: LogIndex, copy: &EntryCopy) -> bool {
        self.originals
            .get(&(index, copy.term))
            .is_some_and(|commands| {
                copy.command.is_none()
                    || commands.contains(&None)
                    || commands.contains(&copy.command)
            })
    }

    /// At the end of the run: `true` if the entry of the clue may be a leader's after all.
    pub(super) fn is_refuted(&self, clue: &Clue, leaders: &BTreeMap<Term, NodeSet>) -> bool {
        if let ClueText::ReplacedWithoutLeader(.., term) = clue.text {
            return leaders.contains_key(&term)
                || self.trace.printing.len() < self.trace.names.len();
        }
        let ClueText::ForeignEntry(_, index, term, _) = clue.text else {
            return false;
        };
        let copy = self.foreign.get(&clue.event);
        leaders[&term].len() > 1 || copy.is_some_and(|copy| self.is_original(index, copy))
    }

    /// The two entries of a violation in the last event, which was `node`'s.
    pub(super) fn difference(&self, node: NodeId, violation: &Violation) -> Option<Difference> {
        let mut index = violation.detail.suspects().index?;
        let node = match violation.detail {
            Detail::LeaderLacksCommitted(leader, ..) => leader,
            _ => node,
        };

        let place = (index.0 as usize).checked_sub(1)?;
        let mut stored = self.logs[&node].get(place)?;
        let mut other = self.committed.get(place);
        if violation.property == Property::LogMatching {
            let first = self.firsts.get(&(index, stored.term))?;
            other = Some(&first.copy);
            if !stored.has_other_command(&first.copy) {
                index = index.previous();
                other = first.previous.as_ref();
                stored = &self.logs[&node][place.checked_sub(1)?];
            }
        }
        let mut other =
            other.filter(|other| other.term != stored.term || other.has_other_command(stored))?;

        // The server may have committed the other entry itself. Another server's copy says more.
        if other.node == node {
            let mut copies = self
                .logs
                .values()
                .filter_map(|log| log.get(index.0 as usize - 1));
            let alike =
                copies.find(|copy| copy.term == other.term && copy.command == other.command);
            other = alike.unwrap_or(other);
        }

        let mut copies = [other.clone(), stored.clone()];
        if copies[0].event > copies[1].event {
            copies.reverse();
        }
        Some(Difference { index, copies })
    }
}
