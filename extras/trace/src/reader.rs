//! Turns the texts of a log into runs.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use super::event::TraceEvent;
use super::fields::FieldReader;
use super::names::VOTE_FOR_ZERO;
use super::problems::{Problems, RemarkText};
use super::readings::Readings;
use super::scanner::Scanner;
use super::split::{self, Split};
use super::tester::Tester;
use super::{
    FileError, MAX_TRACE_BYTES, MAX_TRACE_ENTRIES, MAX_TRACE_LINES, SourceLine, Trace, TraceFile,
    error, lines, numbering, probe, repair, stamp,
};

/// Number of bytes between two pauses. They take a few milliseconds.
const SLICE_BYTES: usize = 1 << 16;
/// The share of the time that parsing JSON takes.
const PARSING: f64 = 0.9;
/// The limit for the derived entries of all runs together.
const MAX_FILE_ENTRIES: u64 = 16 * MAX_TRACE_ENTRIES;

/// Reads a log file, or the files of one cluster. The lines of several files are merged by time.
///
/// # Errors
/// Every mistake in the texts, up to [`MAX_ERRORS`](flotilla_simulator::scenario::MAX_ERRORS).
pub fn read(texts: &[&str], split: Split) -> Result<TraceFile, Vec<FileError>> {
    let reading = pin!(read_with_pauses(texts, split, async |_| ()));
    match reading.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(file) => file,
        Poll::Pending => unreachable!("no pause waits"),
    }
}

/// Like [`read`], but awaits `pause` every few milliseconds, with the progress from 0 to 1.
///
/// # Errors
/// As for [`read`].
pub async fn read_with_pauses(
    texts: &[&str],
    split: Split,
    mut pause: impl AsyncFnMut(f64),
) -> Result<TraceFile, Vec<FileError>> {
    let texts = if texts.is_empty() { &[""] } else { texts };
    if let Some((file, _)) = (0..).zip(texts).find(|(_, text)| probe::is_recording(text)) {
        let [text] = texts else {
            let message = "a recording has a whole cluster; open it alone";
            return Err(vec![error(SourceLine { file, line: 1 }, message)]);
        };
        return probe::read(text, &mut pause)
            .await
            .map_err(|error| vec![error]);
    }

    let size: usize = texts.iter().map(|text| text.len()).sum();
    let mut reader = LineReader::default();
    for (file, text) in (0..).zip(texts) {
        let mut progress = async |bytes| pause(PARSING * bytes as f64 / size as f64).await;
        if let Err(error) = reader.file(file, text, &mut progress).await {
            reader.fields.problems.error(error);
            break;
        }
    }
    let LineReader {
        fields,
        mut events,
        testers,
        ends,
        ..
    } = reader;
    let FieldReader {
        names,
        mut problems,
        role_labels,
        ..
    } = fields;

    for event in &mut events {
        if event.vote == Some(VOTE_FOR_ZERO) {
            event.vote = Some(names.zero());
        }
    }
    numbering::name_roles(&mut events, &role_labels, &mut problems);
    let counts_from_zero = numbering::count_from_one(&mut events, &mut problems);
    if problems.error_count() > 0 {
        return Err(problems.into_errors());
    }
    stamp::set_micros(&mut events, &ends).map_err(|error| vec![error])?;

    let count = events.len();
    let mut readings = Readings {
        names: &names,
        pause: async |done: usize| {
            pause(PARSING + (1.0 - PARSING) * done.min(count) as f64 / count as f64).await
        },
        done: 0,
        derived: 0,
    };
    let mut runs = Vec::new();
    let parts = split::runs(events, &testers, split, &mut problems).map_err(|error| vec![error])?;
    for (origin, mut events) in parts {
        let repairs = repair_run(&mut events, &mut problems);

        let trace = readings
            .trace(&events, &repairs)
            .await
            .map_err(|error| vec![error])?;
        if readings.derived > MAX_FILE_ENTRIES {
            let message = "the runs have too many entries; check fewer runs at a time";
            return Err(vec![error(origin.line, message)]);
        }
        runs.push(Trace {
            origin,
            counts_from_zero,
            ..trace
        });
    }

    let remarks = problems.into_remarks();
    Ok(TraceFile { runs, remarks })
}

/// Completes what the lines of a run leave out, with a remark for each kind of repair.
fn repair_run(events: &mut [TraceEvent], problems: &mut Problems) -> Vec<repair::RepairedLine> {
    if let Some(line) = repair::infer_restarts(events) {
        problems.remark(line, RemarkText::Restart);
    }

    let repairs = repair::complete_updates(events);
    if let Some(line) = repairs.iter().map(|repair| repair.printed.line).min() {
        problems.remark(line, RemarkText::MidUpdate);
    }

    if let Some(line) = repair::drop_unelected(events) {
        problems.remark(line, RemarkText::LeadsInTermZero);
    }
    repairs
}

#[derive(Default)]
struct LineReader {
    fields: FieldReader,
    events: Vec<TraceEvent>,
    /// One for each file.
    testers: Vec<Tester>,
    /// Number of events at the end of each file.
    ends: Vec<usize>,
    /// Number of bytes and lines in all files so far.
    bytes: usize,
    lines: usize,
}

impl LineReader {
    /// Returns an error only if reading cannot go on. `pause` gets the number of bytes read.
    async fn file(
        &mut self,
        file: u32,
        text: &str,
        pause: &mut impl AsyncFnMut(usize),
    ) -> Result<(), FileError> {
        let first = SourceLine { file, line: 1 };
        let advice = "the trace is too long; split it into files of at most";
        let too_long = |at, most| error(at, format!("{advice} {most}"));
        let all_bytes = self.bytes + text.len();
        if all_bytes > MAX_TRACE_BYTES {
            return Err(too_long(first, format!("{} MiB", MAX_TRACE_BYTES >> 20)));
        }

        let mut scanner = Scanner::new(&mut self.fields);
        let is_cut = !text.ends_with(['\n', '\r']);
        let mut numbered = (1..).zip(lines(text)).peekable();
        while let Some((line, text)) = numbered.next()
            && !scanner.has_given_up()
        {
            let at = SourceLine { file, line };
            self.lines += 1;
            if self.lines > MAX_TRACE_LINES {
                return Err(too_long(at, format!("{MAX_TRACE_LINES} lines")));
            }

            scanner.take(at, text, is_cut && numbered.peek().is_none());
            if self.bytes % SLICE_BYTES + text.len() + 1 >= SLICE_BYTES {
                pause(self.bytes).await;
            }
            self.bytes += text.len() + 1;
        }
        self.bytes = all_bytes;

        let (events, tester) = scanner.finish(first, text);
        if self.events.is_empty() {
            self.events = events;
        } else {
            self.events.extend(events);
        }
        self.testers.push(tester);
        self.ends.push(self.events.len());
        Ok(())
    }
}
