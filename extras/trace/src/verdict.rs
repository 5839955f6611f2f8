//! Connects the violations in a recorded run with the lines of its trace: where each one shows,
//! which writes it loses, and which earlier step caused it.

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::check::{Detail, Property, Suspects, Violation};
use flotilla_simulator::scenario::RunState;
use flotilla_simulator::sim::{Observed, RecordedCommand, Recording};
use flotilla_text::i18n::{Lang, add_sentence, catalogue, list, list_with_and};

use super::causes::{self, subject};
use super::commands::quote;
use super::copies::CopyFinder;
use super::mistakes::{Affected, MistakeFinder};
use super::sources::Unvouched;
use super::{
    Assumption, BrokenRule, Clue, ClueText, Difference, Gap, LostLines, PossibleViolation,
    RecordedFact, SourceLine, Stall, TestFailure, Trace, stalls,
};

/// Number of writes that a sentence lists.
const LISTED_WRITES: usize = 3;

catalogue! {
    VerdictTexts {
        /// `writes` is a list of commands, such as "`x=1`, `y=2`".
        in_danger(writes: &str, count: usize): "This write could be lost: {writes}." | "These writes could be lost: {writes}." for count;
        lost(writes: &str, count: usize): "This write is lost: {writes}." | "These writes are lost: {writes}." for count;
        logs_differ(one: NodeId, other: NodeId, index: LogIndex, term: Term):
            "{one} and {other} both have an entry from term {term} at index {index}, but their logs are not identical up to that index.";
        not_stored(index: LogIndex, term: Term): "Entry {index} of term {term} was declared committed, but no majority stores it.";
        beyond_log(server: NodeId, commit: LogIndex, last: LogIndex):
            "{server} has committed up to entry {commit}, but its log ends at index {last}.";
        /// `properties` is a list such as "Election Safety and Log Matching". Advice on what to print follows.
        not_judged(properties: &str): "Flotilla needs more data to check {properties}.";
    }
}

/// A violation with its place in the trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LocatedViolation {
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
    /// `true` if a server still stores one of the `writes` at the end of the run.
    pub has_copies: bool,
}

impl LocatedViolation {
    /// Describes the violation with the program's own indices.
    pub fn say(&self, trace: &Trace, lang: Lang) -> String {
        trace.with_own_indices(|own| {
            let mut detail = self.violation.detail.clone();
            for index in indices(&mut detail) {
                *index = own(*index);
            }

            match detail {
                // A trace has no snapshots, and often no applied index.
                Detail::OutOfOrder(node, _, _, commit, last) if self.commits_beyond_log() => {
                    VerdictTexts::new(lang).beyond_log(node, commit, last)
                }
                // The server that prints the second copy is often the one that is right.
                Detail::EntryDiffers(_, index, term) if let Some([one, other]) = self.holders() => {
                    VerdictTexts::new(lang).logs_differ(one, other, index, term)
                }
                // The sentences on further logs count their entries from 1.
                Detail::SeveralDiffer(one, other, index, term, before, _)
                    if trace.counts_from_zero =>
                {
                    Detail::DifferBefore(one, other, index, term, before).say(lang)
                }
                // The picture of a recording shows logs and commit indices, but neither disks nor `applyCh`.
                Detail::TooFewKeep(index, term, ..)
                | Detail::NobodyKeeps(index, term)
                | Detail::QuorumWithout(index, term, _)
                    if trace.is_recording() =>
                {
                    VerdictTexts::new(lang).not_stored(index, term)
                }
                Detail::AppliedAnother(node, index, term, before) if trace.is_recording() => {
                    Detail::CommittedAnother(node, index, term, before).say(lang)
                }
                _ => detail.say(lang),
            }
        })
    }

    /// The servers of the difference, if they are two.
    fn holders(&self) -> Option<[NodeId; 2]> {
        let [one, other] = &self.difference.as_ref()?.copies;
        (one.node != other.node).then_some([one.node, other.node])
    }

    fn commits_beyond_log(&self) -> bool {
        matches!(self.violation.detail, Detail::OutOfOrder(_, _, _, commit, last) if commit > last)
    }

    /// Names the writes that are lost or could be lost. Returns `None` if the trace has none.
    pub fn say_writes(&self, lang: Lang) -> Option<String> {
        let listed = self.writes.iter().take(LISTED_WRITES);
        let more =
            (self.writes.len() > LISTED_WRITES).then(|| format!("… ({})", self.writes.len()));
        let writes = list(listed.map(|command| quote(command)).chain(more), lang);

        let texts = VerdictTexts::new(lang);
        match self.writes.len() {
            0 => None,
            count if self.has_copies => Some(texts.in_danger(&writes, count)),
            count => Some(texts.lost(&writes, count)),
        }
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
        let properties = list_with_and(self.properties.iter().map(|one| one.title(lang)), lang);
        let mut text = VerdictTexts::new(lang).not_judged(&properties);
        for gap in &self.gaps {
            add_sentence(&mut text, gap.need.get(lang), lang);
        }
        text
    }
}

/// The result of checking one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The first violation of each property, in order of time. It holds however the lines are read.
    pub breaches: Vec<LocatedViolation>,
    /// The violations of further properties that rest on an assumption.
    pub possible: Vec<PossibleViolation>,
    /// The cause of the first violation.
    pub cause: Option<Clue>,
    /// The first mistake of each kind that is not the cause of a violation.
    pub warnings: Vec<Clue>,
    pub not_judged: Vec<Property>,
    pub wanted: Vec<WantedData>,
    /// The tester's line, if the run ends in a failure.
    pub failure: Option<TestFailure>,
    /// With a failure: the things that had stopped moving, the main one first. Without the result of a test:
    /// the stall of the whole cluster, if the log ends in one.
    pub stalls: Vec<Stall>,
    pub lost: Option<LostLines>,
    /// `true` if a violation is [`possible`](Self::possible).
    pub is_uncertain: bool,
}

impl Verdict {
    /// `run` has replayed `trace` to its end.
    pub fn of(trace: &Trace, run: &RunState) -> Self {
        let monitor = run.monitor();
        let uncertain = monitor.uncertain_violation();
        let mut violations = Vec::from_iter(monitor.violations());
        // In a recording, a disputed violation comes from the picture, and not from the student's program.
        if !trace.is_recording() {
            violations.extend(monitor.disputed_violations());
        }
        violations.extend(uncertain);
        let divergence = different_commands(trace).filter(|found| {
            violations
                .iter()
                .all(|listed| listed.property != found.property)
        });
        violations.extend(&divergence);
        violations.sort_by_key(|violation| violation.event);

        let (located, mut clues) = follow(trace, &violations);
        drop_unfounded(&mut clues, trace);
        let mistakes = causes::mistakes(trace, &clues);

        let mut warnings = Vec::from_iter(uncertain.and_then(|violation| doubt(trace, violation)));
        let mut breaches = Vec::new();
        let mut possible = Vec::new();
        for mut located in located {
            let violation = &located.violation;
            let assumption = if Some(violation) == uncertain {
                let line = warnings
                    .first()
                    .map_or(located.line, |warning| warning.line);
                Some(Assumption::Vouched(line.line))
            } else {
                located.cause =
                    causes::cause(&clues, violation).map(|cause| causes::counted(cause, &mistakes));
                let dispute = trace
                    .disputes
                    .iter()
                    .find(|(property, _)| *property == violation.property);
                dispute.map(|(_, assumption)| assumption.clone())
            };
            match assumption {
                Some(assumption) => possible.push(PossibleViolation {
                    located,
                    assumption,
                }),
                None => breaches.push(located),
            }
        }

        for hidden in &trace.hidden {
            let property = hidden.located.violation.property;
            let mut listed = breaches
                .iter()
                .chain(possible.iter().map(|possible| &possible.located));
            if listed.all(|listed| listed.violation.property != property) {
                possible.push(hidden.clone());
            }
        }

        for clue in &mistakes {
            let all = breaches
                .iter()
                .chain(possible.iter().map(|possible| &possible.located));
            let causes = all.filter_map(|located| located.cause.as_ref());
            if !causes
                .chain(&warnings)
                .any(|reported| reported.is_like(clue))
            {
                warnings.push(causes::counted(clue, &mistakes));
            }
        }

        let mut not_judged: Vec<Property> = monitor.not_judged().collect();
        not_judged.retain(|skipped| divergence.iter().all(|found| found.property != *skipped));
        if trace.is_recording() && !not_judged.contains(&Property::Monotonic) {
            not_judged.push(Property::Monotonic);
        }

        // The replay has no leaders in term 0, so the checks cannot see an election in that term.
        let is_hidden_election =
            |doubt: &Clue| matches!(doubt.text, ClueText::ElectedInTermZero(_));
        if trace.doubts.iter().any(is_hidden_election) {
            let unseen = [Property::ElectionSafety, Property::OneVotePerTerm].into_iter();
            let is_unlisted =
                |property: &Property| violations.iter().all(|listed| listed.property != *property);
            not_judged.splice(..0, unseen.filter(is_unlisted));
        }

        Self {
            cause: breaches.first().and_then(|first| first.cause.clone()),
            warnings,
            wanted: wanted(trace.gaps(), &not_judged),
            not_judged,
            failure: trace.origin.failure.clone(),
            stalls: stalls::find(trace, !breaches.is_empty()),
            lost: trace.lost,
            is_uncertain: !possible.is_empty(),
            possible,
            breaches,
        }
    }
}

/// The safety checks see only the terms of a recording's entries, and the tester gets their commands.
fn different_commands(trace: &Trace) -> Option<Violation> {
    trace.evidence().iter().find_map(|found| {
        let RecordedFact::Rule(BrokenRule::AppliedOther(one, index, _, other, _)) = found.fact
        else {
            return None;
        };
        let mut events = trace.recording().events.iter().take(found.event as usize);
        Some(Violation {
            property: Property::StateMachineSafety,
            at: events.next_back()?.at,
            event: found.event,
            detail: Detail::CommandsDiffer(one, other, LogIndex(index as u64)),
        })
    })
}

/// The warning that says why the log cannot vouch for a violation.
fn doubt(trace: &Trace, violation: &Violation) -> Option<Clue> {
    let (event, line, node, reason) = match trace.unvouched {
        Some(first) if violation.event > 0 => (first.event, first.line, first.node, first.reason),
        _ => {
            let suspects = violation.detail.suspects().servers;
            let starts = trace.first_lines.iter();
            let &(node, line) = starts.max_by_key(|(node, _)| suspects.contains(*node))?;
            (0, line, node, ClueText::WithoutSource as Unvouched)
        }
    };
    let text = reason(node, violation.property);
    Some(Clue::new(text, event, line, node))
}

/// Follows the run. Returns its violations without their causes, and all clues in order of time.
fn follow(
    trace: &Trace,
    violations: &[&Violation],
) -> (Vec<LocatedViolation>, Vec<(Clue, Affected)>) {
    let recording = trace.recording();
    let mut finder = MistakeFinder::new(recording);
    let mut copies = CopyFinder::new(trace);
    let mut breaches = Vec::new();
    let mut clues = Vec::new();
    let mut last_node = None;
    let mut entries = Vec::new();
    let mut events = (1..).zip(&recording.events).peekable();

    for violation in violations.iter().copied().map(Some).chain([None]) {
        let end = violation.map_or(u64::MAX, |violation| violation.event);
        while let Some((event, observation)) = events.next_if(|&(event, _)| event <= end) {
            let Observed::Node { node, .. } = observation.what else {
                continue;
            };
            last_node = Some(node);
            let mut found = finder.take(observation);
            found.extend(copies.take(event, observation, &finder.leaders));

            if let Some(clue) = old_snapshot_at(trace, event) {
                // An old snapshot explains all that its line takes back.
                found = vec![clue];
            }

            // A lost line may have had the step that makes this one right.
            let is_sure = trace.unheard[event as usize - 1].is_empty() || event == end;
            for (text, affected) in found {
                if is_sure || !text.is_mistake() {
                    clues.push((Clue::new(text, event, trace.line_of(event), node), affected));
                }
            }
        }

        if let Some(violation) = violation {
            let difference = last_node.and_then(|node| copies.difference(node, violation));
            let mut suspects = violation.detail.suspects();
            if let Some(Difference { index, copies }) = &difference {
                suspects.servers.extend(copies.iter().map(|copy| copy.node));
                suspects.index = Some(*index);
            }
            let (concerned, writes) = writes(trace, &finder, &violation.detail);
            entries.push(concerned);
            breaches.push(LocatedViolation {
                violation: violation.clone(),
                line: trace.line_of(violation.event),
                node: last_node,
                writes,
                has_copies: false,
                cause: None,
                suspects,
                difference,
            });
        }
    }

    for (breach, entries) in breaches.iter_mut().zip(entries) {
        breach.has_copies = entries.iter().any(|(index, term)| {
            let mut logs = trace.names().map(|(id, _)| finder.log(id));
            logs.any(|log| log.get(index.0 as usize - 1) == Some(term))
        });
    }
    clues.retain(|(clue, _)| !copies.is_refuted(clue, &finder.leaders));
    (breaches, clues)
}

/// The clue that this event installs an old snapshot, with the entries after that snapshot.
fn old_snapshot_at(trace: &Trace, event: u64) -> Option<(ClueText, Affected)> {
    let position = trace.doubts.partition_point(|doubt| doubt.event < event);
    let doubt = trace
        .doubts
        .get(position)
        .filter(|doubt| doubt.event == event)?;
    let ClueText::InstalledOld(_, snapshot, _) = doubt.text else {
        return None;
    };
    let lost = snapshot.next()..=LogIndex(u64::MAX);
    Some((doubt.text.clone(), Affected::Entries(lost)))
}

fn drop_unfounded(clues: &mut Vec<(Clue, Affected)>, trace: &Trace) {
    // A recording has its own evidence, which needs no guesses.
    if trace.is_recording() {
        clues.clear();
        return;
    }

    let lacks_entries = trace
        .disputes
        .iter()
        .any(|(_, assumption)| *assumption == Assumption::EntriesPrinted);
    if lacks_entries {
        clues.retain(|(clue, _)| !matches!(clue.text, ClueText::CommittedWithoutMajority(..)));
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
        Detail::DifferBefore(_, _, index, _, before)
        | Detail::SeveralDiffer(_, _, index, _, before, _) => vec![index, before],
        Detail::LeaderRemovedEntries(_, _, index)
        | Detail::OtherContent(_, _, index, _)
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

/// The committed entries that a violation concerns, and their commands. `finder` is at its event.
fn writes(
    trace: &Trace,
    finder: &MistakeFinder<'_>,
    detail: &Detail,
) -> (Vec<(LogIndex, Term)>, Vec<RecordedCommand>) {
    let is_concerned = |index: LogIndex, term: &Term| match *detail {
        Detail::LeaderLacksCommitted(leader, _, last, ..) => {
            index <= last && finder.log(leader).get(index.0 as usize - 1) != Some(term)
        }
        Detail::CommitIndexFell(..)
        | Detail::AppliedIndexFell(..)
        | Detail::OutOfOrder(..)
        | Detail::CommandsDiffer(..) => false,
        Detail::EntryDiffers(_, at, of) => (index, *term) == (at, of),
        _ => subject(detail).1 == Some(index),
    };
    let committed = (1..).map(LogIndex).zip(&finder.committed);
    committed
        .filter(|&(index, term)| is_concerned(index, term))
        .filter_map(|(index, &term)| trace.recording().commands.get_key_value(&(index, term)))
        .filter(|(_, command)| !Recording::is_no_op(command))
        .map(|(entry, command)| (*entry, command.clone()))
        .unzip()
}

fn wanted(gaps: &[Gap], not_judged: &[Property]) -> Vec<WantedData> {
    let mut groups: Vec<WantedData> = Vec::new();
    for &gap in gaps {
        let properties = Vec::from_iter(gap.properties().filter(|one| not_judged.contains(one)));
        match groups
            .iter_mut()
            .find(|group| group.properties == properties)
        {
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
