//! Reads what the recorder (`extras/recorder`) writes about a student's Raft in MIT's lab.
//! `docs/own-raft-recordings.md` describes the format.
//!
//! A recording has every RPC, link and state at its source, so nothing is repaired. `cross_check` checks
//! the fields against the messages. `cluster` then follows the run, for the `rules` of Figure 2, the
//! `history`, and the `picture`. If the test has failed, `cause` works back from the tester's complaint.

mod cause;
mod cluster;
mod cross_check;
mod damage;
mod evidence;
mod history;
mod kinds;
mod line;
mod log_ends;
mod logs;
mod outcome;
mod picture;
mod rules;
mod state;
mod statements;
mod texts;
mod values;
mod words;

use std::collections::HashMap;
use std::sync::Arc;

use cause::{Complaint, FailedRun};
use cluster::Follower;
use cross_check::{FieldMeanings, Rpcs};
pub use evidence::{CodePlace, Evidence, RecordedFact, ShownRpc};
use flotilla_raft::{NodeId, NodeSet};
use itertools::join;
use line::{Event, LineContent, RecordingLine, ServerEvent};
use logs::LogOutline;
use picture::Effort;
pub use statements::BlamedStatement;
pub(super) use texts::EvidenceTexts;
pub use texts::{BrokenRule, FailureSign};
pub use values::StatementValues;

use super::problems::{Problems, RemarkText};
use super::split::Origin;
use super::stalls::LastPrinted;
use super::summary::TraceSummary;
use super::{FileError, MAX_TRACE_BYTES, SourceLine, Trace, TraceFile, error, goroutines, lines};

const HEADER: &str = "flotilla-recording ";
/// Number of lines between two pauses.
const SLICE_LINES: usize = 1 << 11;
/// The limits for the entries that the logs of all runs store, and that are compared to find them.
const MAX_STORED: usize = 16_000_000;
const MAX_COMPARED: usize = 1_000_000_000;

/// `true` for a file that the recorder has written.
pub fn is_recording(text: &str) -> bool {
    text.trim_start_matches('\u{feff}').starts_with(HEADER)
}

/// Makes a text of the program safe to quote in backticks.
pub(super) fn printable(text: &str) -> String {
    let safe = |c: char| if c.is_control() || c == '`' { ' ' } else { c };
    let mut characters = text.chars().map(safe);
    let mut shown: String = characters.by_ref().take(200).collect();
    shown.extend(characters.next().map(|_| '…'));
    shown
}

#[derive(Default)]
struct RecordingReader {
    runs: Vec<Trace>,
    problems: Problems,
    effort: Effort,
    status: i64,
    test: String,
    checksums: Arc<str>,
    /// `true` if a test has failed that has no run.
    has_other_failure: bool,
}

pub(super) async fn read(
    text: &str,
    pause: &mut impl AsyncFnMut(f64),
) -> Result<TraceFile, FileError> {
    let at = |line| SourceLine { file: 0, line };
    if text.len() > MAX_TRACE_BYTES {
        let most = MAX_TRACE_BYTES >> 20;
        let message = format!("a recording has at most {most} MiB; record fewer tests");
        return Err(error(at(1), message));
    }

    let mut numbered = (1..).zip(lines(text));
    let version = numbered
        .next()
        .and_then(|(_, first)| first.split(' ').nth(1));
    if version != Some("1") {
        let message = "this recording is from another version of Flotilla; record it again";
        return Err(error(at(1), message));
    }

    let mut reader = RecordingReader::default();
    let term_shift = line::term_shift(lines(text));
    if term_shift > 0 {
        reader.note(at(1), RemarkText::TermsFromZero);
    }

    let mut run: Vec<RecordingLine<'_>> = Vec::new();
    let mut has_network = false;
    let mut done = 0;
    for (number, source) in numbered.filter(|(_, source)| !source.trim().is_empty()) {
        let damaged =
            |why| format!("this line of the recording is damaged: {why}; record it again");
        let line = line::parse(at(number), source, term_shift)
            .map_err(|why| error(at(number), damaged(why)))?;

        let is_network = matches!(line.event, Event::Network);
        let is_test = matches!(line.event, Event::Test(_));
        let progress = done as f64 / text.len() as f64;
        if is_test || is_network && has_network {
            reader.take(&mut run, is_test, progress, pause).await?;
            run.clear();
        }
        has_network = is_network || has_network && !is_test;
        run.push(line);

        done += source.len();
        if (number as usize).is_multiple_of(SLICE_LINES) {
            pause(progress).await;
        }
    }

    reader.take(&mut run, true, 1.0, pause).await?;
    reader.finish()
}

/// The lines before the test ends, and `true` if the recording stops earlier than that.
fn until_the_end<'l, 't>(lines: &'l [RecordingLine<'t>]) -> (&'l [RecordingLine<'t>], bool) {
    let end = lines.iter().position(|line| {
        matches!(
            line.event,
            Event::Fatal(_) | Event::Result(_) | Event::Nested | Event::Full
        )
    });
    let is_cut = end.is_some_and(|end| matches!(lines[end].event, Event::Nested | Event::Full));

    // The tester crashes all servers when it cleans up.
    let mut followed = &lines[..end.unwrap_or(lines.len())];
    while let [earlier @ .., last] = followed
        && matches!(
            last.event,
            Event::Link(_, false) | Event::Server(_, ServerEvent::Crash)
        )
    {
        followed = earlier;
    }
    (followed, is_cut)
}

/// The sender and the receiver for each end of the network.
fn links(lines: &[RecordingLine<'_>], ids: NodeSet) -> HashMap<String, (NodeId, NodeId)> {
    let mut links = HashMap::new();
    for line in lines {
        if let Event::Server(from, ServerEvent::Start(ends)) = &line.event {
            for (end, to) in ends.iter().zip(ids.iter()) {
                links.insert(end.to_string(), (*from, to));
            }
        }
    }
    links
}

impl RecordingReader {
    fn note(&mut self, line: SourceLine, note: RemarkText) {
        self.problems.remark(line, note);
    }

    /// Takes the lines of one cluster. Only the last cluster of a test has its result.
    async fn take(
        &mut self,
        lines: &mut [RecordingLine<'_>],
        is_last: bool,
        progress: f64,
        pause: &mut impl AsyncFnMut(f64),
    ) -> Result<(), FileError> {
        kinds::mark_doubtful(lines);
        kinds::mark_pre_votes(lines);
        let lines = &*lines;
        for line in lines {
            self.take_note(line);
        }

        let Some(first) = lines
            .first()
            .filter(|line| matches!(line.event, Event::Test(_) | Event::Network))
        else {
            return Ok(());
        };

        let failure = if is_last {
            outcome::failure(lines, self.status)
        } else {
            None
        };
        let (followed, is_cut) = until_the_end(lines);
        let Some(servers) = count_servers(followed)? else {
            self.has_other_failure |= failure.is_some();
            self.note(first.at, RemarkText::NoServers(self.test.clone()));
            return Ok(());
        };

        let rpcs = cross_check::rpcs(followed);
        let reading = cross_check::read(followed, &rpcs, failure.is_some());
        let has_commands = followed.iter().any(|line| {
            matches!(
                line.event,
                Event::Server(_, ServerEvent::Submit(..) | ServerEvent::Apply(..))
            )
        });
        self.note_reading(first.at, &reading, &rpcs, has_commands);

        let effort = self.effort;
        let mut follower = Follower::new(servers, &reading, &rpcs, effort);
        follow(&mut follower, followed, progress, pause).await?;
        let Follower {
            mut cluster,
            rules,
            history,
            picture,
            ..
        } = follower;
        self.effort = picture.effort;
        let (recording, event_lines) = picture.finish();
        cluster.event = recording.events.len() as u64;

        let breaks = rules.finish();
        let output = lines.iter().filter_map(|line| match line.event {
            Event::Output(text) => Some((line.at, text)),
            _ => None,
        });
        let output = Vec::from_iter(output);
        let mut evidence = rules::first_of_each_kind(breaks.iter());
        evidence.extend(goroutines::signs(&output));

        let mut explaining = None;
        if let Some(failure) = &failure {
            let run = FailedRun {
                complaint: Complaint::read(&failure.text, servers),
                cluster: &cluster,
                history: &history,
                breaks: &breaks,
                output: &output,
                event_lines: &event_lines,
                lines,
                whole: lines,
            };
            let mut earlier = Vec::new();
            if let Some(end) = cause::longest_phase(run) {
                let phase = &followed[..followed.iter().take_while(|line| line.time < end).count()];
                let rpcs = cross_check::rpcs(phase);
                let mut follower = Follower::new(servers, &reading, &rpcs, effort);
                follow(&mut follower, phase, progress, pause).await?;
                follower.cluster.now = follower.cluster.now.max(end);
                let run = FailedRun {
                    cluster: &follower.cluster,
                    history: &follower.history,
                    breaks: &breaks[..breaks.iter().take_while(|broken| broken.time < end).count()],
                    lines: phase,
                    ..run
                };
                earlier = cause::cause_of_phase(run);
            }
            explaining = Some(run.put_cause_first(is_cut, earlier, &mut evidence));
        }

        for finding in &mut evidence {
            if let Some(statement) = statements::assignment(finding, followed) {
                finding.blame(statement);
            }
        }
        if reading.trust.log
            && has_commands
            && let Some(first) = evidence.first_mut()
        {
            let outline = |id| LogOutline::at(first.line, id, followed, reading.numbering);
            first.logs = first.suspects.servers.iter().map(outline).collect();
        }

        let ids = NodeSet::first(servers);
        self.runs.push(Trace {
            names: ids.iter().map(|id| (id, id.index().to_string())).collect(),
            printing: ids,
            last_printed: LastPrinted::default(),
            first_lines: ids.iter().map(|id| (id, first.at)).collect(),
            gaps: Vec::new(),
            origin: Origin {
                line: first.at,
                test: Some(self.test.clone()),
                failure,
                evidence,
                explaining,
                checksums: self.checksums.clone(),
                ..Origin::default()
            },
            doubts: Arc::default(),
            unvouched: None,
            lost: None,
            unheard: vec![NodeSet::EMPTY; event_lines.len() + 1].into(),
            counts_from_zero: reading.numbering.shift == 1,
            lines: event_lines.into(),
            summary: Arc::new(TraceSummary::of(&recording)),
            recording: Arc::new(recording),
            disputes: Vec::new(),
            hidden: Vec::new(),
            links: Some(Arc::new(links(followed, ids))),
        });
        Ok(())
    }

    fn take_note(&mut self, line: &RecordingLine<'_>) {
        let note = match line.event {
            Event::Exit(status, [passed, failed], checksums) => {
                self.checksums = checksums.into();
                self.status = status;
                if (passed, failed) == (0, 0) {
                    return;
                }
                RemarkText::OmittedRuns(passed, failed)
            }
            Event::Test(name) => {
                self.test = printable(name);
                return;
            }
            Event::Note(reason) => RemarkText::NoStates(printable(reason)),
            Event::Fields(name, fields) if !fields.is_empty() => {
                let pairs = fields.split(' ').filter_map(|pair| pair.split_once('='));
                let meanings = Vec::from_iter(pairs.take(32));
                for meaning in ["vote", "role", "log", "commit"] {
                    if name == "Raft" && !meanings.iter().any(|pair| pair.0 == meaning) {
                        self.note(line.at, RemarkText::LacksField(meaning));
                    }
                }
                let quote = |(meaning, field): &(&str, &str)| {
                    format!("{} = `{}`", printable(meaning), printable(field))
                };
                RemarkText::ReadFields(printable(name), join(meanings.iter().map(quote), ", "))
            }
            Event::Unmarked(reason) => RemarkText::NoStatements(printable(reason)),
            Event::Valueless(reason) => RemarkText::NoValues(printable(reason)),
            Event::Nested => RemarkText::NestedTest,
            Event::Full => RemarkText::LongRun,
            _ => return,
        };
        self.note(line.at, note);
    }

    fn note_reading(
        &mut self,
        line: SourceLine,
        reading: &FieldMeanings<'_>,
        rpcs: &Rpcs<'_>,
        has_commands: bool,
    ) {
        for meaning in &reading.refuted {
            self.note(line, RemarkText::RefutedField(meaning));
        }
        for meaning in &reading.unlocked {
            self.note(line, RemarkText::UnlockedField(meaning));
        }
        if reading.lacks_snapshot_index {
            self.note(line, RemarkText::LacksField("snapshotIndex"));
        }
        let unknown = rpcs.values().filter(|rpc| match rpc.request.body {
            LineContent::Other => true,
            LineContent::Heartbeat => has_commands,
            LineContent::Snapshot(..) => false,
            _ => rpc.reply.is_some() && rpc.agrees().is_none(),
        });
        if let Some(rpc) = unknown.min_by_key(|rpc| rpc.line) {
            self.note(line, RemarkText::UnknownRpc(printable(rpc.request.method)));
        }
        if reading.trust.term && !reading.persists && !rpcs.is_empty() {
            self.note(line, RemarkText::NothingSaved);
        }
    }

    fn finish(mut self) -> Result<TraceFile, FileError> {
        let first = SourceLine { file: 0, line: 1 };
        if self.effort.omits_messages() {
            self.note(first, RemarkText::LongMessages);
        }
        self.note(first, RemarkText::Corrections);
        if self.runs.is_empty() {
            let message = match self.test.as_str() {
                "" => "the recording has no test; record it again".to_owned(),
                _ => RemarkText::NoServers(self.test).to_string(),
            };
            return Err(error(first, message));
        }
        let has_failure =
            self.has_other_failure || self.runs.iter().any(|run| run.origin.failure.is_some());
        for run in &mut self.runs {
            run.origin.may_have_failed = self.status != 0 && !has_failure;
        }
        if self.has_other_failure {
            self.note(first, RemarkText::EarlyFailure);
        }
        Ok(TraceFile {
            runs: self.runs,
            remarks: self.problems.into_remarks(),
        })
    }
}

async fn follow<'r>(
    follower: &mut Follower<'r>,
    lines: &'r [RecordingLine<'r>],
    progress: f64,
    pause: &mut impl AsyncFnMut(f64),
) -> Result<(), FileError> {
    for slice in lines.chunks(SLICE_LINES) {
        for line in slice {
            follower.take(line);
            let effort = follower.picture.effort;
            if effort.stored > MAX_STORED || effort.compared > MAX_COMPARED {
                let message = "the runs have too many entries; record fewer tests";
                return Err(error(line.at, message));
            }
        }
        pause(progress).await;
    }
    follower.show_links();
    Ok(())
}

/// Returns `None` if no server starts, and an error if a line names a server outside the cluster.
fn count_servers(lines: &[RecordingLine<'_>]) -> Result<Option<usize>, FileError> {
    let count = lines.iter().find_map(|line| match &line.event {
        Event::Server(_, ServerEvent::Start(ends)) => Some(ends.len().min(64)),
        _ => None,
    });
    let Some(count) = count else {
        return Ok(None);
    };

    match lines.iter().find(|line| names_outsider(line, count)) {
        Some(line) => Err(error(
            line.at,
            format!("this line names a server outside the cluster of {count}; record it again"),
        )),
        None => Ok(Some(count)),
    }
}

/// `true` if the line names a server outside a cluster of `count` servers.
fn names_outsider(line: &RecordingLine<'_>, count: usize) -> bool {
    match &line.event {
        Event::Server(id, ServerEvent::Call(_, request)) => {
            id.index().max(request.to.index()) >= count
        }
        Event::Server(id, _) => id.index() >= count,
        _ => false,
    }
}
