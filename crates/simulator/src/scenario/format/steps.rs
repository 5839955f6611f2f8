//! Reads the `[[step]]` tables: the time of each step and its verb.

use flotilla_raft::{NodeId, NodeSet, Span, Time};
use toml::de::DeValue;

use super::reader::{FileReader, TomlTable, TomlValue};
use super::{MAX_DURATION, MAX_STEPS, verbs};
use crate::scenario::script::Step;

pub(super) const TIME_KEYS: [&str; 5] = ["at", "after", "after_events", "every", "times"];
/// The key of steps that only the cards of a lesson take.
pub(super) const CARDS_ONLY: &str = "cards_only";

/// The nodes that steps and solutions add to the cluster. Other steps may name them, too.
pub(super) fn added_nodes(
    document: &TomlTable<'_>,
    cards: &[toml::Spanned<DeValue<'_>>],
) -> NodeSet {
    let mut steps: Vec<_> = items(document.get("step")).iter().collect();
    for card in cards {
        steps.extend(items(card.get_ref().get("solution")));
    }
    let mut added = NodeSet::EMPTY;
    for step in steps {
        for verb in ["add", "add_learner", "members"] {
            let Some(nodes) = step.get_ref().get(verb) else {
                continue;
            };
            let nodes = nodes.get_ref().get("node").unwrap_or(nodes);
            for node in items(Some(nodes)).iter().chain([nodes]) {
                added.extend(
                    node.get_ref()
                        .as_str()
                        .and_then(|name| name.parse::<NodeId>().ok()),
                );
            }
        }
    }
    added
}

/// Empty if the value is no array.
pub(super) fn items<'v>(value: Option<TomlValue<'v>>) -> &'v [toml::Spanned<DeValue<'v>>] {
    let array = value.and_then(|value| value.get_ref().as_array());
    array.map_or(&[], |array| array)
}

/// Reads the `[[step]]` tables in order of time. The second list has the steps that only the cards of a lesson take.
pub(super) fn script(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> (Vec<Step>, Vec<Step>) {
    read(reader, value, "[[step]] tables", &[CARDS_ONLY])
}

/// Reads the steps of a lesson's solution, in order of time.
pub(super) fn solution(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Vec<Step> {
    read(reader, value, "[[lesson.card.solution]] tables", &[]).0
}

/// Reads steps in order of time, with those for the cards apart. Steps with the same time keep the order of the file.
/// Errors call the tables `what`; a table may have the keys `more` besides those of every step.
fn read(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    what: &str,
    more: &[&'static str],
) -> (Vec<Step>, Vec<Step>) {
    let tables = reader.array(value, what).unwrap_or_default();
    if let Some(first) = tables.get(MAX_STEPS) {
        let message = format!("there are {} steps; the limit is {MAX_STEPS}", tables.len());
        reader.error_at(first, message);
    }

    let mut previous = Time::ZERO;
    let mut steps = Vec::new();
    let mut card_steps = Vec::new();
    for table in tables.iter().take(MAX_STEPS) {
        match step(reader, table, &mut previous, more) {
            Some((mut read, false)) => steps.append(&mut read),
            Some((mut read, true)) => card_steps.append(&mut read),
            None => {}
        }
        if steps.len() + card_steps.len() > MAX_STEPS {
            let message = format!(
                "with all repetitions, there are more than {MAX_STEPS} steps; reduce `times`"
            );
            reader.error_at(table, message);
            break;
        }
    }

    Step::sort(&mut steps);
    Step::sort(&mut card_steps);
    (steps, card_steps)
}

/// Reads a table: one step, or several if it has `times`. The flag is its `cards_only`.
fn step(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    previous: &mut Time,
    more: &[&'static str],
) -> Option<(Vec<Step>, bool)> {
    let keys = [&TIME_KEYS, more, &verbs::NAMES].concat();
    let table = reader.table(value, "in [[step]]", &keys)?;
    let at = time(reader, &table, *previous);
    *previous = at;

    let events = table.get("after_events");
    let events = events.and_then(|events| reader.integer(events, 0..=u32::MAX.into()));
    let cards_only = reader.flag(&table, CARDS_ONLY);
    let (read_verb, value) = verb(reader, &table)?;
    let (times, every) = repetition(reader, &table, at)?;
    let line = reader.line(table.byte());

    let mut steps = Vec::new();
    let errors = reader.error_count();
    for round in 0..times {
        if reader.error_count() > errors {
            // Every repetition would report the same error.
            break;
        }
        let at = at + Span(every.0 * round);
        *previous = at;
        let verb = read_verb(reader, value, at)?;
        let after_events = events.unwrap_or(0) as u32;
        steps.push(Step {
            at,
            after_events,
            line,
            verb,
        });
    }
    Some((steps, cards_only))
}

/// The number of repetitions, and the time between two of them.
fn repetition(reader: &mut FileReader<'_>, table: &TomlTable<'_>, at: Time) -> Option<(u64, Span)> {
    let (Some(times), Some(every)) = (table.get("times"), table.get("every")) else {
        if let Some(alone) = table.get("times").or(table.get("every")) {
            let message = "a repeated step needs both `every` and `times`, such as `every = \"1s\"` and `times = 30`";
            reader.error_at(alone, message);
        }
        return Some((1, Span::ZERO));
    };
    let count = reader.integer(times, 1..=MAX_STEPS as u64)?;
    let span = reader.positive_span(every)?;
    if at.0.saturating_add(span.0.saturating_mul(count - 1)) > MAX_DURATION.0 {
        let message =
            "the last repetition is beyond the limit of one simulated day; reduce `times`";
        return reader.refuse(times, message);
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
            reader.error_at(after, message);
            return previous;
        }
    };
    let Some(span) = reader.span(value) else {
        return previous;
    };
    let time = from + span;
    if time > Time::ZERO + MAX_DURATION {
        let message = format!(
            "this step is at {}, beyond the limit of one simulated day; move it earlier",
            time.since(Time::ZERO)
        );
        reader.error_at(value, message);
        return previous;
    }
    time
}

/// Finds the one verb in a table: its reader and its value.
fn verb<'v>(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'v>,
) -> Option<(verbs::Read, TomlValue<'v>)> {
    let mut first = None;
    let mut is_alone = true;
    for (name, byte, value) in table.entries() {
        let Some(read) = verbs::reader_of(name) else {
            continue;
        };
        let (first, ..) = *first.get_or_insert((name, read, value));
        if name != first {
            let message = format!(
                "this step already has the verb `{first}`; give `{name}` a [[step]] of its own"
            );
            reader.error(byte, message);
            is_alone = false;
        }
    }

    // An unknown key may be a verb with a typo.
    if first.is_none() && table.is_understood {
        let message = "this step does nothing; give it a verb, such as `crash = \"leader\"`";
        reader.error(table.byte(), message);
    }
    let (_, read, value) = first?;
    is_alone.then_some((read, value))
}
