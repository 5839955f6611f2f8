//! Reads and writes a lecture: a file with several `[[run]]` tables. Each of them is a scenario with a few more keys for
//! its presentation.

use std::fmt::{self, Write};

use flotilla_raft::Time;
use flotilla_text::named_enum;
use itertools::join;
use toml::de::{DeTable, DeValue};

use super::reader::{FileReader, MAX_INTEGER, TomlTable, TomlValue};
use super::values::{at, text};
use super::{Error, KEYS, document, fence, title, write};
use crate::scenario::script::Scenario;

pub const MAX_LECTURE_RUNS: usize = 20;
/// Counts the stops of one run.
pub const MAX_STOPS: usize = 50;
/// Limits each title and caption of a presentation.
pub const MAX_CAPTION_CHARS: usize = 200;
/// Counts the run's own script, too.
pub const MAX_RUN_BRANCHES: usize = 32;

const RUN_KEYS: [&str; 4] = ["view", "speed", "stop", "branch"];
/// A branch has these keys for itself, and shares all others with its run.
const BRANCH_KEYS: [&str; 2] = ["until", "step"];
const STOP_KEYS: [&str; 5] = ["at", "caption", "branch", "after_events", "tick"];

named_enum! {
    /// A view that a presentation can show beside the cluster.
    pub enum Panel {
        Logs = "logs",
        State = "state",
        Inspector = "inspector",
        Figure = "figure",
        History = "history",
        Metrics = "metrics",
        Network = "network",
        Events = "events",
        Operations = "operations",
        SpaceTime = "spacetime",
        Nothing = "nothing",
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct LectureScript {
    /// It may be empty.
    pub title: String,
    pub runs: Vec<RunScript>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct RunScript {
    /// At least one. They differ only in their steps and their ends.
    pub branches: Vec<Scenario>,
    /// The name of a [`Panel`], or empty for the page's default.
    pub view: String,
    /// Simulated seconds per second; `None` for the automatic pace.
    pub speed: Option<f64>,
    pub stops: Vec<StopScript>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StopScript {
    /// An index of [`RunScript::branches`].
    pub branch: usize,
    pub at: Time,
    /// The number of events and actions at that time that come before the stop. Without it, all do.
    pub after_events: Option<u64>,
    /// The number of events and actions since the start. It saves simulating the run to find the stop.
    pub tick: Option<u64>,
    pub caption: String,
}

/// `true` for TOML with `[[run]]` tables, even if they have mistakes.
pub fn is_lecture(text: &str) -> bool {
    document(&fence::blank(text)).is_ok_and(|document| has_runs(&document))
}

pub(super) fn has_runs(document: &DeTable<'_>) -> bool {
    document
        .get("run")
        .is_some_and(|runs| runs.get_ref().is_array())
}

impl LectureScript {
    /// # Errors
    /// The mistakes of the file, as [`parse`](super::parse) reports them.
    pub fn parse(text: &str) -> Result<Self, Vec<Error>> {
        let text = &fence::blank(text);
        let document = document(text)?;
        let mut reader = FileReader::new(text);

        let keys = [&KEYS[..], &RUN_KEYS, &["run"]].concat();
        let table = reader.root(&document, 0, "at the top level", &keys);
        for (key, byte, _) in table.entries() {
            if keys.contains(&key) && !["title", "run"].contains(&key) {
                reader.error(byte, format!("in a lecture, `{key}` belongs to a run; move it under a [[run]], or write `run.{key}` in its header"));
            }
        }

        let title = table
            .get("title")
            .and_then(|value| title(&mut reader, value).and_then(|_| line(&mut reader, value)));

        let runs = reader.required(&table, "run", "[{ title = \"…\" }]");
        let tables = tables(&mut reader, runs, "[[run]] tables", MAX_LECTURE_RUNS);
        if let Some(runs) = runs
            && tables.is_empty()
            && reader.error_count() == 0
        {
            reader.error_at(runs, "the lecture has no runs; add a [[run]] table");
        }
        let runs = tables
            .iter()
            .filter_map(|value| run(&mut reader, value))
            .collect();

        reader.finish()?;
        Ok(Self {
            title: title.unwrap_or_default(),
            runs,
        })
    }

    /// Writes the text that [`Self::parse`] reads as the same lecture.
    pub fn write(&self) -> String {
        let mut out = String::new();
        if !self.title.is_empty() {
            out = format!("title = {}\n", text(&self.title));
        }
        for run in &self.runs {
            // Writing to a string never fails.
            let _ = run_to(&mut out, run);
        }
        out
    }
}

/// Reads an array of at most `most` tables.
fn tables<'v>(
    reader: &mut FileReader<'_>,
    value: Option<TomlValue<'v>>,
    what: &str,
    most: usize,
) -> &'v [toml::Spanned<DeValue<'v>>] {
    let tables = value
        .and_then(|value| reader.array(value, what))
        .unwrap_or_default();
    if let Some(extra) = tables.get(most) {
        reader.error_at(
            extra,
            format!("there are too many {what}; the limit is {most}"),
        );
    }
    &tables[..tables.len().min(most)]
}

fn run(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<RunScript> {
    let keys = [&KEYS[..], &RUN_KEYS].concat();
    let table = reader.table(value, "in [[run]]", &keys)?;
    let errors = reader.error_count();
    let first = super::scenario(reader, &table);

    let mut view = "";
    let mut speed = None;
    reader.set(&mut view, table.get("view"), |reader, value| {
        reader
            .choice(value, "view", &Panel::ALL, Panel::name)
            .map(Panel::name)
    });
    reader.set(&mut speed, table.get("speed"), |reader, value| {
        let what = "a playback speed from 0.001 to 10 (simulated seconds per real second)";
        reader.number(value, what, |speed| {
            (1e-3..=10.0).contains(&speed).then_some(Some(speed))
        })
    });

    let mut branches = vec![(first?, table.get("until").is_some())];
    line(reader, table.get("title")?);
    // Each branch would repeat the mistakes of its run.
    if reader.error_count() > errors {
        return None;
    }

    let branch_tables = tables(
        reader,
        table.get("branch"),
        "[[run.branch]] tables",
        MAX_RUN_BRANCHES - 1,
    );
    for branch in branch_tables {
        let has_end = reader
            .table(branch, "in [[run.branch]]", &BRANCH_KEYS)?
            .get("until")
            .is_some();

        // A branch inherits everything from its run but the `BRANCH_KEYS`.
        let mut merged = value.get_ref().as_table()?.clone();
        for key in BRANCH_KEYS {
            merged.remove(key);
        }
        merged.extend(branch.get_ref().as_table()?.clone());
        let merged = reader.root(&merged, table.byte(), "in [[run.branch]]", &keys);
        branches.push((super::scenario(reader, &merged)?, has_end));
    }

    let mut stops = Vec::new();
    for value in tables(reader, table.get("stop"), "[[run.stop]] tables", MAX_STOPS) {
        if let Some(table) = reader.table(value, "in [[run.stop]]", &STOP_KEYS) {
            stops.extend(stop(reader, &table, &mut branches));
        }
    }

    let branches = branches.into_iter().map(|(branch, _)| branch).collect();
    Some(RunScript {
        branches,
        view: view.to_owned(),
        speed,
        stops,
    })
}

/// Each branch comes with `true` if it has an `until`. The others last at least until their stops.
fn stop(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    branches: &mut [(Scenario, bool)],
) -> Option<StopScript> {
    let mut number = |key, most| reader.integer(table.get(key)?, 0..=most);
    let branch = number("branch", branches.len() as u64 - 1).unwrap_or_default() as usize;
    let after_events = number("after_events", MAX_INTEGER);
    let tick = number("tick", MAX_INTEGER);
    let caption = table.get("caption").and_then(|value| line(reader, value));

    let time = reader.required(table, "at", "\"1s\"")?;
    let at = Time::ZERO + reader.span(time)?;
    let (script, has_end) = &mut branches[branch];
    if *has_end && at > script.until {
        let end = script.until.since(Time::ZERO);
        reader.error_at(
            time,
            format!("the run ends at {end}, before this stop; increase `until`"),
        );
    }
    script.until = script.until.max(at);
    Some(StopScript {
        branch,
        at,
        after_events,
        tick,
        caption: caption.unwrap_or_default(),
    })
}

/// Reads a title or a caption, and joins its lines.
fn line(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<String> {
    let text = reader.string(value, "a string in quotes")?;
    let line = join(text.split_whitespace(), " ");
    let count = line.chars().count();
    if count > MAX_CAPTION_CHARS {
        reader.error_at(
            value,
            format!("this text has {count} characters; the limit is {MAX_CAPTION_CHARS}"),
        );
    }
    Some(line)
}

fn run_to(out: &mut String, run: &RunScript) -> fmt::Result {
    let Some((first, others)) = run.branches.split_first() else {
        return Ok(());
    };

    let scenario = write(first);
    let (title, rest) = scenario.split_once('\n').unwrap_or_default();
    writeln!(out, "\n[[run]]\n{title}")?;
    if Panel::from_name(&run.view).is_some() {
        writeln!(out, "view = {}", text(&run.view))?;
    }
    if let Some(speed) = run.speed {
        let millionths = (speed.clamp(1e-3, 10.0) * 1e6).round() as u64;
        let digits = format!("{}.{:06}", millionths / 1_000_000, millionths % 1_000_000);
        writeln!(
            out,
            "speed = {}",
            digits.trim_end_matches('0').trim_end_matches('.')
        )?;
    }
    nest(out, "run", rest);

    for branch in others {
        writeln!(out, "\n[[run.branch]]")?;
        if !branch.is_live() {
            writeln!(out, "until = {}", at(branch.until))?;
        }
        let mut steps = String::new();
        write::steps_to(&mut steps, branch)?;
        nest(out, "run.branch", &steps);
    }

    for stop in &run.stops {
        stop_to(out, stop)?;
    }
    Ok(())
}

fn stop_to(out: &mut String, stop: &StopScript) -> fmt::Result {
    writeln!(out, "\n[[run.stop]]\nat = {}", at(stop.at))?;
    let branch = (stop.branch > 0).then_some(stop.branch as u64);
    for (key, number) in [
        ("branch", branch),
        ("after_events", stop.after_events),
        ("tick", stop.tick),
    ] {
        if let Some(number) = number {
            writeln!(out, "{key} = {number}")?;
        }
    }
    if !stop.caption.is_empty() {
        writeln!(out, "caption = {}", text(&stop.caption))?;
    }
    Ok(())
}

/// Puts written tables under `path`. Every value is written on one line, so only headers begin with a bracket.
fn nest(out: &mut String, path: &str, tables: &str) {
    for line in tables.lines() {
        let rest = line.trim_start_matches('[');
        if rest.len() < line.len() {
            out.extend([&line[..line.len() - rest.len()], path, "."]);
        }
        out.extend([rest, "\n"]);
    }
}
