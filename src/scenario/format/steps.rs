//! Reads the `[[step]]` tables: the time of each step and its verb.

use toml::de::{DeTable, DeValue};

use crate::raft::{NodeId, NodeSet, Span, Time};
use crate::scenario::script::Step;
use crate::sorted::sort_by_key;

use super::reader::{FileReader, TomlTable, TomlValue};
use super::{MAX_DURATION, MAX_STEPS, verbs};

pub(super) const TIME_KEYS: [&str; 5] = ["at", "after", "after_events", "every", "times"];
/// The key of steps that only the cards of a lesson take.
pub(super) const CARDS_ONLY: &str = "cards_only";

/// The nodes that steps and solutions add to the cluster. Other steps may name them, too.
pub(super) fn added_nodes(document: &TomlTable<'_>) -> NodeSet {
    let solutions = document.get("lesson").into_iter();
    let solutions = solutions.flat_map(|lesson| tables(lesson.get_ref().get("card")));
    let solutions = solutions.flat_map(|card| tables(card.get("solution")));
    let steps = tables(document.get("step"));
    let mut added = NodeSet::EMPTY;
    for step in steps.chain(solutions) {
        for verb in ["add", "add_learner", "members"] {
            let nodes = step.get(verb).into_iter();
            let nodes = nodes.flat_map(|nodes| match nodes.get_ref() {
                DeValue::Table(asked) => asked.get("node"),
                _ => Some(nodes),
            });
            let nodes = nodes.flat_map(|nodes| match nodes.get_ref() {
                DeValue::Array(nodes) => nodes.iter().collect(),
                _ => vec![nodes],
            });
            let ids = nodes.filter_map(|node| node.get_ref().as_str()?.parse::<NodeId>().ok());
            added.extend(ids);
        }
    }
    added
}

/// The tables in an array; none if the value is no array.
fn tables<'v>(value: Option<TomlValue<'v>>) -> impl Iterator<Item = &'v DeTable<'v>> {
    let items = value
        .and_then(|value| value.get_ref().as_array())
        .into_iter()
        .flatten();
    items.filter_map(|item| item.get_ref().as_table())
}

/// Reads the `[[step]]` tables in order of time. The second list has the steps that only the cards of a lesson take.
pub(super) fn script(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> (Vec<Step>, Vec<Step>) {
    let steps = read(reader, value, "[[step]] tables", &[CARDS_ONLY]).into_iter();
    let (of_cards, steps): (Vec<_>, Vec<_>) = steps.partition(|(_, cards_only)| *cards_only);
    let bare = |steps: Vec<(Step, bool)>| steps.into_iter().map(|(step, _)| step).collect();
    (bare(steps), bare(of_cards))
}

/// Reads the steps of a lesson's solution, in order of time.
pub(super) fn solution(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Vec<Step> {
    let steps = read(reader, value, "[[lesson.card.solution]] tables", &[]);
    steps.into_iter().map(|(step, _)| step).collect()
}

/// Reads steps in order of time, each with its `cards_only`. Steps with the same time keep the order of the file.
/// Errors call the tables `what`; a table may have the keys `more` besides those of every step.
fn read(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    what: &str,
    more: &[&'static str],
) -> Vec<(Step, bool)> {
    let Some(tables) = reader.array(value, what) else {
        return Vec::new();
    };
    if let Some(first) = tables.get(MAX_STEPS) {
        let message = format!(
            "there are {} steps; a scenario has at most {MAX_STEPS}",
            tables.len()
        );
        reader.error(first.span().start, message);
    }
    let mut previous = Time::ZERO;
    let mut steps = Vec::new();
    for table in tables.iter().take(MAX_STEPS) {
        let read = step(reader, table, &mut previous, more);
        steps.extend(read.into_iter().flatten());
        if steps.len() > MAX_STEPS {
            let message = format!(
                "with all repetitions, there are more than {MAX_STEPS} steps; let there be fewer"
            );
            reader.error(table.span().start, message);
            break;
        }
    }
    sort_by_key(&mut steps, |(step, _)| step.at);
    steps
}

/// Reads a table: one step, or several if it has `times`.
fn step(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    previous: &mut Time,
    more: &[&'static str],
) -> Option<Vec<(Step, bool)>> {
    let verbs = verbs::VERBS.map(|(name, _)| name);
    let keys: Vec<_> = { TIME_KEYS.iter().chain(more).copied() }
        .chain(verbs)
        .collect();
    let table = reader.table(value, "in [[step]]", &keys)?;
    let at = time(reader, &table, *previous);
    *previous = at;
    let mut after_events = 0;
    reader.set(&mut after_events, table.get("after_events"), |reader, v| {
        let events = reader.integer(v, 0..=u32::MAX.into())?;
        events.try_into().ok()
    });
    let mut cards_only = false;
    reader.set(&mut cards_only, table.get(CARDS_ONLY), FileReader::boolean);
    let (read, value) = verb(reader, &table)?;
    let (times, every) = repetition(reader, &table, at)?;
    let line = reader.line(table.byte());
    let mut steps = Vec::new();
    let errors = reader.error_count();
    for time in 0..times {
        if reader.error_count() > errors {
            // Every repetition would report the same error.
            break;
        }
        let at = at + Span(every.0 * time);
        *previous = at;
        let verb = read(reader, value, at)?;
        let step = Step {
            at,
            after_events,
            line,
            verb,
        };
        steps.push((step, cards_only));
    }
    Some(steps)
}

/// The number of repetitions, and the time between two of them.
fn repetition(reader: &mut FileReader<'_>, table: &TomlTable<'_>, at: Time) -> Option<(u64, Span)> {
    let (Some(times), Some(every)) = (table.get("times"), table.get("every")) else {
        if let Some(alone) = table.get("times").or(table.get("every")) {
            let message = "a step that is repeated has both `every` and `times`: `every = \"1s\"`, `times = 30`";
            reader.error(alone.span().start, message);
        }
        return Some((1, Span::ZERO));
    };
    let count = reader.integer(times, 1..=MAX_STEPS as u64)?;
    let span = reader.positive_span(every)?;
    if at.0.saturating_add(span.0.saturating_mul(count - 1)) > MAX_DURATION.0 {
        let message = "the last repetition is later than a simulated day; let there be fewer";
        reader.error(times.span().start, message);
        return None;
    }
    Some((count, span))
}

/// Reads the time of a step. After an error, the step has the time of the `previous` one.
fn time(reader: &mut FileReader<'_>, table: &TomlTable<'_>, previous: Time) -> Time {
    let (value, from) = match (table.get("at"), table.get("after")) {
        (None, None) => return previous,
        (Some(at), None) => (at, Time::ZERO),
        (None, Some(after)) => (after, previous),
        (Some(_), Some(after)) => {
            let message = "this step has both `at` and `after`; keep one of them";
            reader.error(after.span().start, message);
            return previous;
        }
    };
    let Some(span) = reader.span(value) else {
        return previous;
    };
    let time = from + span;
    if time > Time::ZERO + MAX_DURATION {
        let message = format!(
            "this step is at {}, later than a simulated day; let it be earlier",
            time.since(Time::ZERO)
        );
        reader.error(value.span().start, message);
        return previous;
    }
    time
}

/// Finds the one verb in a table: the function that reads it, and its value.
fn verb<'v>(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'v>,
) -> Option<(verbs::Read, TomlValue<'v>)> {
    let given = table
        .entries()
        .into_iter()
        .filter_map(|(key, byte, value)| {
            let (name, read) = verbs::VERBS.into_iter().find(|(name, _)| *name == key)?;
            Some((name, byte, (read, value)))
        });
    match given.collect::<Vec<_>>().as_slice() {
        [(.., verb)] => return Some(*verb),
        [] if !table.is_understood => {} // What it has may be a verb with a typo.
        [] => reader.error(
            table.byte(),
            "this step does nothing; give it a verb, such as `crash = \"leader\"`",
        ),
        [(first, ..), others @ ..] => {
            for (name, byte, _) in others {
                let message = format!(
                    "this step has the verb `{first}` already; give `{name}` a [[step]] of its own"
                );
                reader.error(*byte, message);
            }
        }
    }
    None
}
