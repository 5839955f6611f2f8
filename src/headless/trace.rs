//! `flotilla trace`: replays traces of real clusters and checks their safety.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use flotilla::scenario::{self, Report, Run};
use flotilla::trace::{self, MAX_TRACE_BYTES, Trace};

use super::record::{self, Record, RecordFormat};
use super::{FAILED, OK, UNREADABLE, is_unread, say};
use super::{files, run};

#[derive(clap::Args)]
pub struct TraceArguments {
    /// The traces, as JSON lines.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Checks all files as one cluster, such as one file from each machine: their lines are sorted by
    /// time.
    #[arg(long)]
    cluster: bool,
    /// Prints one JSON object a trace.
    #[arg(long)]
    json: bool,
    /// Writes the event log as text, a line an event, to this file; of several traces, each under a
    /// line with its name.
    #[arg(long, value_name = "OUT")]
    log: Option<PathBuf>,
}

/// Reads all files before anything is played.
fn read(arguments: &TraceArguments) -> Result<Vec<(String, Trace)>, Vec<String>> {
    let names: Vec<String> = (arguments.files.iter())
        .map(|path| path.display().to_string())
        .collect();
    files::must_be_readable(&arguments.files).map_err(|error| vec![error])?;
    let (mut traces, mut errors, mut texts) = (Vec::new(), Vec::new(), Vec::new());
    for (path, name) in arguments.files.iter().zip(&names) {
        match files::text(path, MAX_TRACE_BYTES) {
            Ok(text) if is_scenario(path, &text) => errors.push(format!(
                "{name}: this is a scenario; run it with `flotilla run {name}`"
            )),
            Ok(text) if arguments.cluster => texts.push(text),
            Ok(text) => match trace::parse(&text) {
                Ok(trace) => traces.push((name.clone(), trace)),
                Err(wrong) => errors.extend(wrong.iter().map(|error| format!("{name}:{error}"))),
            },
            Err(error) => errors.push(error),
        }
    }
    if arguments.cluster && errors.is_empty() {
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        match trace::parse_cluster(&texts) {
            Ok(trace) => traces.push((names.join(", "), trace)),
            Err(wrong) => {
                let wrong = wrong.iter();
                errors.extend(wrong.map(|(place, error)| format!("{}:{error}", names[*place])));
            }
        }
    }
    let outputs = arguments.log.iter().map(|path| ("--log", path));
    errors.extend(files::must_be_free(outputs, &arguments.files).err());
    match errors.is_empty() {
        true => Ok(traces),
        false => Err(errors),
    }
}

/// `true` for a scenario file, also one with mistakes.
fn is_scenario(path: &Path, text: &str) -> bool {
    path.extension().is_some_and(|end| end == "toml") || scenario::parse(text).is_ok()
}

fn tell(
    out: &mut impl Write,
    run: &Run,
    (file, trace): (&str, &Trace),
    json: bool,
) -> io::Result<()> {
    if json {
        let mut report = Report::of(run, Some(file.into()));
        for (node, (_, name)) in report.nodes.iter_mut().zip(trace.names()) {
            node.name = Some(name.into());
        }
        return writeln!(out, "{}", report.to_json());
    }
    run::tell_wrong(out, run, file)?;
    let verdict = if run.is_ok() { "ok" } else { "failed" };
    write!(out, "{file}: {verdict} ({} events; ", run.world().events())?;
    for (id, name) in trace.renamed() {
        write!(out, "{id} is {}; ", name.escape_debug())?;
    }
    write!(out, "not judged: ")?;
    for (place, property) in run.monitor().not_judged().enumerate() {
        let separator = if place == 0 { "" } else { ", " };
        write!(out, "{separator}{property}")?;
    }
    writeln!(out, ")")
}

/// Plays the traces; gives the exit status.
///
/// # Errors
/// When something cannot be written.
pub fn play_all(arguments: &TraceArguments) -> io::Result<u8> {
    let traces = match read(arguments) {
        Ok(traces) => traces,
        Err(errors) => {
            errors.iter().for_each(say);
            return Ok(UNREADABLE);
        }
    };
    let mut records = Vec::new();
    if let Some(path) = &arguments.log {
        records.push(Record::create(path, RecordFormat::Words, false)?);
    }
    let mut out = files::beside(arguments.log.iter());
    let mut status = OK;
    for (file, trace) in &traces {
        if traces.len() > 1 {
            for record in &mut records {
                record.head(file)?;
            }
        }
        let run = record::to_end(Run::of_trace(trace), &mut records)?;
        if !run.is_ok() {
            status = FAILED;
        }
        let told = tell(&mut out, &run, (file, trace), arguments.json);
        if status == FAILED && is_unread(&told) {
            return Ok(FAILED);
        }
        told?;
    }
    for record in &mut records {
        record.finish()?;
    }
    if trace::are_parts(traces.iter().map(|(_, trace)| trace)) {
        say(
            "hint: these files look like parts of one cluster; add --cluster to check them together",
        );
    }
    Ok(status)
}
