//! Reads and writes scenario files: [`parse`] turns the text of a file into a [`Scenario`], [`write()`] does the
//! reverse.
//!
//! The parser continues after an error, so that authors see all their mistakes at once. Any text gives a result and
//! never a panic. A file that parses can be run, though a step may still find no node that it applies to.
//!
//! | module | content |
//! | --- | --- |
//! | `reader` | single values: numbers, words, durations, tables with known keys |
//! | `nodes` | nodes, by name or by role |
//! | `config`, `start`, `node_settings`, `regions`, `clients` | the cluster and its settings, the state it starts in, its regions and clients |
//! | `steps`, `verbs`, `expect` | the script and its expectations |
//! | `lecture` | several scenarios in one file, with their stops |
//! | `figure` | a scenario with captions and a switch |
//! | `lesson`, `card_picture` | the cards of a lesson |
//! | `nesting`, `not_toml`, `lookalike`, `words` | explanations of mistakes |
//! | `raw` | tables as they were written, to change and to write again |
//! | `write`, `values` | writing; `config`, `node_settings`, `regions`, `clients` and `verbs` also write what they read |

mod argument;
mod card_picture;
mod clients;
mod config;
mod duration;
mod edit;
mod expect;
mod fence;
mod figure;
mod lecture;
mod lesson;
mod line_index;
mod lookalike;
mod nesting;
mod node_settings;
mod nodes;
mod not_toml;
mod raw;
mod reader;
mod regions;
mod start;
mod steps;
mod values;
mod verbs;
mod words;
mod write;

use std::sync::Arc;

pub use config::change_named;
pub use duration::duration;
pub use edit::{with_comments_of, with_until};
pub use figure::is_figure;
use flotilla_raft::{NodeSet, Span, Time};
pub use flotilla_text::util::error::Error;
pub use lecture::{
    LectureScript, MAX_CAPTION_CHARS, MAX_LECTURE_RUNS, MAX_RUN_BRANCHES, MAX_STOPS, Panel,
    RunScript, StopScript, is_lecture,
};
use line_index::LineIndex;
pub use raw::{RawTable, RawValue};
pub use reader::decimal;
use reader::{FileReader, MAX_INTEGER, TomlTable, TomlValue};
use toml::Spanned;
use toml::de::{DeTable, DeValue};
pub use values::{probability, text as quoted};
pub use verbs::{VerbKey, verb_name};
pub use write::write;

use super::script::{Expectation, Scenario, Step, Stretch, Verb};
use crate::sim::{Config, Regions};

pub const MAX_FILE_BYTES: usize = 1 << 20;
pub const MAX_STEPS: usize = 10_000;
/// The maximum number of bytes in a text of a lesson.
pub const MAX_TEXT_BYTES: usize = 4_096;
/// The maximum number of characters in a key, a value or a client's name.
pub const MAX_VALUE_CHARS: usize = 4_096;
pub const MAX_TITLE_CHARS: usize = 500;
/// A simulated day: the longest duration, and the latest time of a step.
pub const MAX_DURATION: Span = Span::from_secs(24 * 60 * 60);
/// The maximum number of nodes at the start.
pub const MAX_VOTERS: usize = 51;
pub const MAX_LOAD_CLIENTS: u32 = 1_000;
pub const MAX_LOAD_KEYS: u32 = 1_000_000;
/// The maximum number of errors that [`parse`] reports.
pub const MAX_ERRORS: usize = 100;

/// The time between the last step and the end of the run, if the file has no `until`.
const TIME_AFTER_LAST_STEP: Span = Span::from_secs(2);

/// The keys that stand above all tables.
const TOP_LEVEL_KEYS: [&str; 4] = ["title", "seed", "nodes", "until"];
const KEYS: [&str; 15] = [
    "title", "seed", "nodes", "until", "network", "raft", "disk", "proxy", "clients", "node",
    "region", "client", "step", "lesson", "measure",
];

/// Reads the text of a scenario file.
///
/// # Errors
/// All mistakes in the order of the text, at most [`MAX_ERRORS`]. If the text is not TOML, only the first.
pub fn parse(text: &str) -> Result<Scenario, Vec<Error>> {
    let text = &fence::blank(text);
    let document = document(text)?;
    if lecture::has_runs(&document) {
        let message = "this is a lecture, not a single scenario; open it on the Flotilla web page, or check its runs with `flotilla run`";
        return Err(vec![LineIndex::new("").error(0, message.into())]);
    }
    if document.contains_key("figure") {
        let message = "this is a figure, not a single scenario; open it on the Flotilla web page, or check it with `flotilla run`";
        return Err(vec![LineIndex::new("").error(0, message.into())]);
    }

    let mut reader = FileReader::new(text);
    let table = reader.root(&document, 0, "at the top level", &KEYS);
    let read = scenario(&mut reader, &table);
    reader.finish()?;
    // The reader has reported an error whenever `read` is `None`.
    read.ok_or_else(Vec::new)
}

fn document(text: &str) -> Result<DeTable<'_>, Vec<Error>> {
    if text.len() > MAX_FILE_BYTES {
        let message =
            format!("the file is too long; the limit for a scenario is {MAX_FILE_BYTES} bytes");
        return Err(vec![LineIndex::new("").error(0, message)]);
    }
    if let Some(error) = nesting::too_deep(text) {
        return Err(vec![error]);
    }
    let document = DeTable::parse(text).map_err(|error| vec![not_toml::explain(text, &error)])?;
    Ok(document.into_inner())
}

/// `None` if an error was reported.
fn scenario(reader: &mut FileReader<'_>, table: &TomlTable<'_>) -> Option<Scenario> {
    let scenario = scenario_without_clients(reader, table);
    let clients = reader.end_scenario();
    Some(Scenario {
        clients,
        ..scenario?
    })
}

fn scenario_without_clients(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
) -> Option<Scenario> {
    let title = reader
        .required(table, "title", "\"…\"")
        .and_then(|value| title(reader, value));
    let cards = table
        .get("lesson")
        .and_then(|lesson| lesson.get_ref().get("card"));
    let mut scenario = cluster_and_script(reader, table, steps::items(cards));
    let lesson = table.get("lesson").and_then(|value| {
        lesson::lesson(
            reader,
            value,
            title.as_deref(),
            scenario.seed,
            &scenario.config,
        )
    });
    reader.set(&mut scenario.measures, table.get("measure"), self::measures);
    Some(Scenario {
        title: title?,
        lesson: lesson.map(Arc::new),
        ..scenario
    })
}

/// Reads the keys that a file and the `scenario` of a card both have. Steps may name the servers that the solutions of
/// the `cards` add. The result lacks its clients, because conditions may name more.
fn cluster_and_script(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    cards: &[Spanned<DeValue<'_>>],
) -> Scenario {
    let mut seed = 1;
    reader.set(&mut seed, table.get("seed"), self::seed);
    let config = cluster(reader, table, steps::added_nodes(table, cards));
    let script = table.get("step").map(|value| steps::script(reader, value));
    let (steps, card_steps) = script.unwrap_or_default();
    let until = until(reader, table.get("until"), &steps);
    Scenario {
        steps,
        card_steps,
        ..Scenario::empty("", config, seed, until)
    }
}

/// Reads the `[[measure]]` tables.
fn measures(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Vec<Stretch>> {
    let tables = reader.array(value, "[[measure]] tables")?;
    tables.iter().map(|value| measure(reader, value)).collect()
}

fn measure(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Stretch> {
    let table = reader.table(value, "in [[measure]]", &["name", "from", "to"])?;
    let name = reader.required(&table, "name", "\"back to work\"");
    let name = name.and_then(|value| title(reader, value));
    let from = measured_moment(reader, &table, "from", "{ leader = \"none\" }");
    let to = measured_moment(reader, &table, "to", "{ can_commit = true }");
    Some(Stretch {
        name: name?,
        from: from?,
        to: to?,
    })
}

/// Reads the `from` or the `to` of a `[[measure]]`.
fn measured_moment(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    key: &'static str,
    example: &str,
) -> Option<Expectation> {
    let value = reader.required(table, key, example)?;
    let moment = expect::condition(reader, value, "in a condition")?;
    if moment.is_awaited() {
        let message =
            "the `from` and `to` of a [[measure]] cannot have `within` or `for`; remove them";
        reader.error_at(value, message);
    }
    Some(moment)
}

fn title(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<String> {
    let title = reader.string(value, "a title in quotes")?;
    let wrong = if title.trim().is_empty() {
        "the title is empty; say what the scenario shows"
    } else if title.contains(['\n', '\r']) {
        "the title has more than one line; write it on one line"
    } else if title.chars().count() > MAX_TITLE_CHARS {
        &format!("the title is too long; the limit is {MAX_TITLE_CHARS} characters")
    } else {
        return Some(title.to_owned());
    };
    reader.refuse(value, wrong)
}

fn seed(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<u64> {
    let seed = match value.get_ref() {
        DeValue::String(text) if text.bytes().all(|byte| byte.is_ascii_digit()) => {
            text.parse().ok()
        }
        DeValue::Integer(_) => reader::unsigned(value).filter(|&seed| seed <= MAX_INTEGER),
        _ => None,
    };
    if seed.is_none() {
        let message = format!(
            "{} is not a seed; write an integer from 0 to {MAX_INTEGER}, or put a larger one (up to {}) in quotes",
            words::found(value.get_ref()),
            u64::MAX
        );
        reader.error_at(value, message);
    }
    seed
}

/// Reads the nodes, their regions and start states, and the settings.
fn cluster(reader: &mut FileReader<'_>, table: &TomlTable<'_>, added: NodeSet) -> Config {
    let mut config = Config::default();
    let nodes = table.get("nodes");
    let starts = table.get("node");
    let count = nodes.and_then(|value| reader.integer(value, 1..=MAX_VOTERS as u64));
    let region_tables = table.get("region");
    let regions = region_tables.map_or(Some(Regions::default()), |tables| {
        regions::regions(reader, tables)
    });

    // While the set of nodes is unknown, steps may name any node: the author gets one error instead of many.
    let voters = match (starts, count, nodes) {
        (Some(starts), _, _) => start::voters(reader, starts, count),
        (None, Some(count), _) => Some(NodeSet::first(count as usize)),
        (None, None, Some(_)) => None,
        (None, None, None) => regions
            .as_ref()
            .map(|regions| regions::implied_servers(regions).unwrap_or(config.nodes)),
    };
    if let Some(voters) = voters {
        config.nodes = voters;
        reader.nodes = voters.union(added);
    }
    config.regions = regions.unwrap_or_default();
    if let Some(tables) = region_tables.filter(|_| voters.is_some() && !config.regions.is_empty()) {
        regions::check_servers(reader, tables, &config);
    }

    if let (Some(starts), Some(voters)) = (starts, voters) {
        config.start = start::states(reader, starts, voters);
        start::fit_terms(&mut config, starts);
        let tables = voters.len() as u64;
        if let Some((value, count)) = nodes.zip(count)
            && count != tables
        {
            let message = format!(
                "`nodes` is {count}, but there are {tables} [[node]] tables; remove `nodes`"
            );
            reader.error_at(value, message);
        }
    }

    if let Some(clients) = table.get("client") {
        clients::place(reader, clients, &mut config);
    }
    config::tables(reader, table, &mut config);
    config
}

/// Reads `until`, or derives it from the steps.
fn until(reader: &mut FileReader<'_>, value: Option<TomlValue<'_>>, steps: &[Step]) -> Time {
    let last = steps.last().map_or(Time::ZERO, |step| step.at);
    let Some(value) = value else {
        return steps
            .iter()
            .map(outcome_known_at)
            .fold(last + TIME_AFTER_LAST_STEP, Time::max);
    };
    let Some(span) = reader.span(value) else {
        return last;
    };
    let until = Time::ZERO + span;

    if let Some(step) = steps.last().filter(|step| until < step.at) {
        let message = format!(
            "the run ends at {span}, but the step on line {} is at {}; increase `until`",
            step.line,
            step.at.since(Time::ZERO)
        );
        reader.error_at(value, message);
    }

    let outlasting = steps.iter().find(|step| match &step.verb {
        Verb::Expect(expectation) => expectation.lasts.is_some() && outcome_known_at(step) > until,
        _ => false,
    });
    if let Some(step) = outlasting {
        let message = format!(
            "the run ends at {span}, before the end of the `for` period on line {}; set `until` to at least {}",
            step.line,
            values::at(outcome_known_at(step))
        );
        reader.error_at(value, message);
    }
    until
}

/// The time when the outcome of a step is known.
pub(super) fn outcome_known_at(step: &Step) -> Time {
    match &step.verb {
        Verb::Expect(expectation) => {
            let within = expectation.within.unwrap_or_default();
            step.at + within + expectation.lasts.unwrap_or_default()
        }
        _ => step.at,
    }
}
