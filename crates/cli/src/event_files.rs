//! Writes the events of a run to a file while it goes on: as a log in words, for other programs, as a trace, or as a table
//! of counters.

use std::io::{self, BufWriter, Write};
use std::path::Path;

use flotilla_explain::export::{Exporter, log_line};
use flotilla_explain::wording::on_one_line;
use flotilla_simulator::metrics::MetricsCsv;
use flotilla_simulator::scenario::{Advance, Observer, RunState, Runner};
use flotilla_text::i18n::Lang;
use flotilla_trace::{MAX_TRACE_BYTES, MAX_TRACE_LINES, Recorder};

use super::files;

/// Takes a run to its end, and records its events.
pub fn to_end<O: Observer>(mut run: Runner<O>, records: &mut [Record]) -> io::Result<Runner<O>> {
    if records.is_empty() {
        run.run_to_end();
        return Ok(run);
    }
    let until = run.scenario().until;
    for record in &mut *records {
        record.begin(&run)?;
    }
    loop {
        match run.advance(until) {
            Advance::Event => {
                for record in &mut *records {
                    record.event(&run)?;
                }
            }
            Advance::Script => {}
            Advance::Idle => break,
        }
    }
    run.rest_until(until);
    for record in records {
        record.end(&run)?;
    }
    Ok(run)
}

/// The format of a record.
pub enum RecordFormat {
    /// The event log in words.
    Words,
    /// JSON lines or ShiViz, for other programs.
    Export(Box<Exporter>),
    /// A trace, as `flotilla trace` reads it.
    Trace(Recorder),
    /// A table of counters. It is `None` between runs.
    Metrics(Option<Box<MetricsCsv>>),
}

/// A file for the events of runs.
pub struct Record {
    file: BufWriter<Box<dyn Write>>,
    format: RecordFormat,
    of_several: bool,
    /// The text of the last event. Keeping it saves an allocation for each event.
    text: String,
    /// Number of bytes and lines written.
    written: (usize, usize),
}

impl Record {
    pub(crate) fn create(path: &Path, format: RecordFormat, of_several: bool) -> io::Result<Self> {
        let mut record = Self {
            file: BufWriter::new(files::create(path)?),
            format,
            of_several,
            text: String::new(),
            written: (0, 0),
        };
        if let RecordFormat::Export(exporter) = &record.format {
            exporter.begin(of_several, &mut record.text);
        }
        record.write()?;
        Ok(record)
    }

    /// Writes a heading for the events that follow.
    pub(crate) fn head(&mut self, name: &str) -> io::Result<()> {
        writeln!(self.file, "# {}", on_one_line(&name))
    }

    /// `true` for a trace that `flotilla trace` would refuse as too long.
    pub(crate) const fn is_too_long(&self) -> bool {
        let (bytes, lines) = self.written;
        matches!(self.format, RecordFormat::Trace(_))
            && (bytes > MAX_TRACE_BYTES || lines > MAX_TRACE_LINES)
    }

    pub(crate) fn finish(&mut self) -> io::Result<()> {
        self.file.flush()
    }

    fn begin(&mut self, run: &RunState) -> io::Result<()> {
        let title = &run.scenario().title;
        let seed = run.world().seed();
        let heading = format!("# {}, seed {seed}\n", on_one_line(title));
        match &mut self.format {
            RecordFormat::Trace(recorder) => {
                *recorder = Recorder::begin(run.world(), &mut self.text);
            }
            RecordFormat::Metrics(metrics) => {
                if self.of_several {
                    self.text += &heading;
                }
                let table = MetricsCsv::begin(run.world(), run.tallies(), &mut self.text);
                *metrics = Some(Box::new(table));
            }
            _ if !self.of_several => {}
            RecordFormat::Words => self.text += &heading,
            RecordFormat::Export(exporter) => exporter.begin_run(title, seed, &mut self.text),
        }
        self.write()
    }

    fn event(&mut self, run: &RunState) -> io::Result<()> {
        match &mut self.format {
            RecordFormat::Words => self.text += &log_line(run.world(), Lang::English),
            RecordFormat::Export(exporter) => exporter.event(run.world(), &mut self.text),
            RecordFormat::Trace(recorder) => recorder.record(run.world(), &mut self.text),
            RecordFormat::Metrics(Some(metrics)) => {
                metrics.event(run.world(), run.tallies(), &mut self.text);
            }
            RecordFormat::Metrics(None) => {}
        }
        self.write()
    }

    fn end(&mut self, run: &RunState) -> io::Result<()> {
        if let RecordFormat::Metrics(metrics) = &mut self.format
            && let Some(metrics) = metrics.take()
        {
            metrics.end(run.world().now(), &mut self.text);
        }
        self.write()
    }

    fn write(&mut self) -> io::Result<()> {
        self.written.0 += self.text.len();
        self.written.1 += self.text.lines().count();
        self.file.write_all(self.text.as_bytes())?;
        self.text.clear();
        Ok(())
    }
}
