//! Reads the `[lesson]` table: its cards with their questions, tasks and explanations.

use std::ops::RangeInclusive;
use std::sync::Arc;

use flotilla_raft::{LogIndex, Span, Time};
use flotilla_text::i18n::Lang;
use toml::de::DeValue;

use super::reader::{FileReader, MAX_INTEGER, TomlTable, TomlValue};
use super::{
    KEYS, MAX_TEXT_BYTES, RawTable, VerbKey, argument, card_picture, cluster_and_script, config,
    expect, steps,
};
use crate::scenario::lesson::{
    Answer, Card, Feedback, Kind, LEVELS, Lesson, Phrase, Placeholders, Points, Show, Task, WhatIf,
};
use crate::scenario::script::{Expectation, NodeSelector, Scenario, Step};
use crate::scenario::settings::TABLES;
use crate::sim::Config;

const LESSON_KEYS: [&str; 6] = ["id", "title", "chapter", "seeds", "shuffle", "card"];
pub(super) const CARD_KEYS: &[&str] = &[
    "id",
    "at",
    "when",
    "show",
    "select",
    "entry",
    "text",
    "until",
    "ask",
    "first",
    "answer",
    "goal",
    "allow",
    "forbid",
    "hint",
    "solution",
    "why",
    "what_if",
    "feedback",
    "caption",
    "lasts",
    "focus",
    "hide",
    "variables",
    "label",
    "sketch",
    "points",
    "exercise",
    "experiment",
    "level",
    "scenario",
    "claim",
    "rests_on",
    "fails",
    "harm",
    "attack",
    "puzzle",
    "defeated_by",
    "challenge",
    "shortest",
    "reason",
    "figure",
];
const EXERCISE_KEYS: [&str; 5] = ["id", "text", "points", "exercise", "level"];
pub(super) const IN_SCENARIO: &str = "in [lesson.card.scenario]";
const TIME_STANDS: &str = "time stands still in a challenge; remove `for` from its goal";
const ANSWER_KEYS: [&str; 4] = ["text", "node", "holds", "why"];

/// The time in which a condition must come true, unless it has a `within` or a `for`.
const PATIENCE: Span = Span::from_secs(5);
/// A run checks each goal of a challenge after every instant.
const MAX_GOALS: usize = 32;
const MAX_CARDS: usize = 100;
/// The maximum number of seeds in `seeds`. The check of a lesson runs all of them.
const MAX_SEEDS: u64 = 1_000;

/// Reads the lesson. Its default title is the `title` of the scenario.
pub(super) fn lesson(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    title: Option<&str>,
    seed: u64,
    config: &Config,
) -> Option<Lesson> {
    let table = reader.table(value, "in [lesson]", &LESSON_KEYS)?;
    let id = reader.required(&table, "id", "\"two-leaders\"");
    let id = id.and_then(|value| name(reader, value));
    let mut title = Phrase::plain(title.unwrap_or_default());
    let context = id.as_deref().unwrap_or_default();
    reader.set(&mut title, table.get("title"), |reader, value| {
        phrase(reader, value, context)
    });
    let chapter = phrase_of(reader, &table, "chapter", "chapter");
    let shuffle = reader.flag(&table, "shuffle");
    let cards = reader.required(&table, "card", "[{ id = \"first\", text = \"…\" }]")?;
    let cards = self::cards(reader, cards, config, context)?;
    let is_homework = cards.iter().any(Card::is_handed_in);

    let mut seeds = 1..=100;
    reader.set(&mut seeds, table.get("seeds"), self::seeds);
    if is_homework {
        seeds = seed..=seed;
        if let Some(value) = table.get("seeds") {
            let message = "homework (a card with `points`, an exercise, an experiment, or a task without a `solution`) uses the file's `seed` for every student; remove `seeds`";
            reader.error_at(value, message);
        }
    }

    let mut card_scenarios = cards.iter().filter_map(|card| card.scenario.as_deref());
    if shuffle
        && card_scenarios
            .any(|scenario| is_homework || scenario.config.nodes.len() < config.nodes.len())
        && let Some(value) = table.get("shuffle")
    {
        let message = "cards with their own `scenario` cannot be shuffled in homework, or if they have fewer servers than the file; remove `shuffle`";
        reader.error_at(value, message);
    }

    let written = RawTable::of(value.get_ref().as_table()?);
    let text = format!("[lesson]\n{}", written.write("lesson."));
    Some(Lesson {
        id: id?,
        title,
        chapter,
        seeds,
        shuffle,
        cards,
        text: text.into(),
    })
}

/// Reads an `id`, which stands in addresses and in the reader's progress.
fn name(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<String> {
    let name = reader.string(value, "a name such as \"two-leaders\"")?;
    let has_valid_chars = name
        .chars()
        .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
    if (1..=80).contains(&name.len()) && has_valid_chars {
        return Some(name.to_owned());
    }
    let message = "this `id` is not valid; use 1 to 80 lowercase letters (a to z), digits or hyphens, such as \"two-leaders\"";
    reader.refuse(value, message)
}

fn seeds(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<RangeInclusive<u64>> {
    let text = reader.string(value, "seeds such as \"1..100\"")?;
    if let Some((first, last)) = text.split_once("..")
        && let Ok(first) = first.parse::<u64>()
        && let Ok(last) = last.parse::<u64>()
        && first <= last
        && last - first < MAX_SEEDS
        && last <= MAX_INTEGER
    {
        return Some(first..=last);
    }

    let message = format!("write a range of at most {MAX_SEEDS} seeds, such as \"1..100\"");
    reader.refuse(value, message)
}

/// A text in one language, or a table with a text for each language. See [`Phrase::new`] for the `context`.
pub(super) fn phrase(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    context: &str,
) -> Option<Phrase> {
    let codes = Lang::ALL.map(Lang::code);
    let mut texts = Lang::ALL.map(|_| None);
    match value.get_ref() {
        DeValue::Table(_) => {
            let table = reader.table(value, "in a table of translations", &codes)?;
            for (index, code) in codes.into_iter().enumerate() {
                if let Some(value) = table.get(code) {
                    texts[index] = Some(phrase_text(reader, value)?.into());
                }
            }
        }
        _ => texts[Lang::English as usize] = Some(phrase_text(reader, value)?.into()),
    }

    let phrase = Phrase::new(texts, context);
    for text in phrase.0.iter().flatten() {
        if let Some(unknown) = unknown_placeholder(text) {
            let message = format!(
                "`{}` is not a placeholder; write {}",
                super::words::clip(unknown),
                Placeholders::WORDS.join(" or ")
            );
            return reader.refuse(value, message);
        }
    }
    Some(phrase)
}

/// Reads the text of a phrase in one language.
fn phrase_text<'v>(reader: &mut FileReader<'_>, value: TomlValue<'v>) -> Option<&'v str> {
    let text = reader.string(value, "a string in quotes")?.trim();
    match text.len() {
        0 => reader.refuse(value, "this text is empty; write something or leave it out"),
        1..=MAX_TEXT_BYTES => Some(text),
        bytes => reader.refuse(
            value,
            format!("this text is {bytes} bytes long; shorten it to {MAX_TEXT_BYTES} bytes"),
        ),
    }
}

/// The first `{…}` in the text that is not one of the [`Placeholders::WORDS`].
fn unknown_placeholder(text: &str) -> Option<&str> {
    for (start, _) in text.match_indices('{') {
        let rest = &text[start..];
        if !Placeholders::WORDS
            .iter()
            .any(|word| rest.starts_with(word))
        {
            let end = rest.find('}').map_or(rest.len(), |brace| brace + 1);
            return Some(&rest[..end]);
        }
    }
    None
}

/// The text under `key`, or an empty phrase.
pub(super) fn phrase_of(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    key: &str,
    context: &str,
) -> Phrase {
    let mut text = Phrase::default();
    reader.set(&mut text, table.get(key), |reader, value| {
        phrase(reader, value, context)
    });
    text
}

/// `true` if the table has none of these keys. With an unknown key in the table it is `false`, because that may be one
/// of them with a typo.
fn lacks(table: &TomlTable<'_>, keys: &[&str]) -> bool {
    let mut values = keys.iter().filter_map(|key| table.get(key));
    // An empty table counts as missing.
    table.is_understood
        && values.all(|value| matches!(value.get_ref(), DeValue::Table(map) if map.is_empty()))
}

fn cards(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    config: &Config,
    lesson: &str,
) -> Option<Vec<Card>> {
    let tables = reader.array(value, "[[lesson.card]] tables")?;
    if tables.is_empty() || tables.len() > MAX_CARDS {
        let message = format!(
            "a lesson needs 1 to {MAX_CARDS} cards, but this one has {}",
            tables.len()
        );
        return reader.refuse(value, message);
    }

    let mut cards: Vec<Card> = Vec::new();
    let mut first_mixed = None;
    for value in tables {
        let previous = cards.iter().rfind(|card| card.uses_run_of_file());
        let read = match (
            value.get_ref().get("scenario"),
            value.get_ref().get("exercise"),
        ) {
            (Some(own), _) => card_with_scenario(reader, value, own, lesson),
            (None, Some(_)) => card(reader, value, None, config, lesson),
            (None, None) => card(reader, value, previous, config, lesson),
        };
        let Some(card) = read else {
            continue;
        };
        if cards.iter().any(|other| other.id == card.id) {
            let message = format!(
                "the card id `{}` is used twice; give each card its own `id`",
                card.id
            );
            reader.error_at(value, message);
        }
        cards.push(card);
        if first_mixed.is_none() && Card::mix_scenarios(&cards) {
            first_mixed = Some(value);
        }
    }
    // Handed-in work carries the lesson in the scenario of one card.
    if let Some(value) = first_mixed
        && cards.iter().any(Card::is_handed_in)
    {
        let message = "only one of this card and the previous one has its own `scenario`; in homework, give each card a [lesson.card.scenario], or none";
        reader.error_at(value, message);
    }
    Some(cards)
}

/// Such a card takes nothing from the file or from earlier cards.
fn card_with_scenario(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    own: TomlValue<'_>,
    lesson: &str,
) -> Option<Card> {
    let mut keys = KEYS.to_vec();
    keys.retain(|key| !["title", "until", "lesson", "measure"].contains(key));
    let (read, clients) = reader.nested(|reader| {
        let table = reader.table(own, IN_SCENARIO, &keys)?;
        let scenario = cluster_and_script(reader, &table, std::slice::from_ref(value));
        Some((
            card(reader, value, None, &scenario.config, lesson)?,
            scenario,
        ))
    });
    let (card, scenario) = read?;
    Some(Card {
        scenario: Some(Arc::new(Scenario {
            clients,
            ..scenario
        })),
        ..card
    })
}

fn card(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    previous: Option<&Card>,
    config: &Config,
    lesson: &str,
) -> Option<Card> {
    let table = reader.table(value, "in [[lesson.card]]", CARD_KEYS)?;
    let id = reader.required(&table, "id", "\"who-wins\"");
    let id = id.and_then(|value| name(reader, value));
    let context = &format!("{lesson}/{}", id.as_deref().unwrap_or_default());

    let is_caption = table.get("caption").is_some();
    let story = previous.filter(|previous| is_caption || previous.is_caption);
    let (at, earlier) = beginning(reader, &table, previous, story.is_some());
    let text_key = if is_caption { "caption" } else { "text" };
    let text = phrase_of(reader, &table, text_key, context);
    let mut show = story
        .map(|previous| previous.show.clone())
        .unwrap_or_default();
    reader.set(&mut show, table.get("show"), views);

    let mut task = task(reader, &table, config, context);
    let is_challenge = reader.flag(&table, "challenge");
    if is_challenge && let Some(task) = &mut task {
        limit_to_challenge(reader, &table, task);
    }
    if let Some(value) = table.get("reason")
        && matches!(task, Some(Task::Look(_) | Task::Do { .. }))
    {
        reader.error_at(value, "only a question has a `reason`; write `why` instead");
    }

    // The check of the lesson reports these texts. An error here would close files and links that opened before.
    let not_shown: &[_] = match task {
        Some(Task::Look(_)) => &["ask", "hint", "what_if", "feedback"],
        Some(Task::Predict { .. }) => &["hint", "feedback"],
        Some(Task::Do { .. }) => &["what_if"],
        Some(Task::Exercise { .. } | Task::Step(_) | Task::Puzzle(_) | Task::Experiment { .. })
        | None => &[],
    };
    let mut not_shown = not_shown.to_vec();
    not_shown.retain(|key| !lacks(&table, &[key]));

    let mut feedback = Vec::new();
    reader.set(&mut feedback, table.get("feedback"), |reader, value| {
        let tables = reader.array(value, "[[lesson.card.feedback]] tables")?;
        tables
            .iter()
            .map(|value| self::feedback(reader, value, context))
            .collect()
    });
    let points = table.get("points").and_then(|value| match task {
        Some(Task::Look(_)) => reader.refuse(
            value,
            "only a task, a question or an exercise can have `points`; remove them",
        ),
        _ => points(reader, value),
    });

    Some(Card {
        scenario: None,
        points,
        line: reader.line(table.byte()),
        id: id?,
        at,
        earlier,
        picture: card_picture::picture(
            reader,
            &table,
            previous.map(|previous| &previous.picture),
            context,
        ),
        in_figure: card_picture::in_figure(reader, &table).unwrap_or_default(),
        is_caption,
        is_challenge,
        other_goals: other_goals(reader, &table, is_challenge),
        shortest: shortest(reader, &table, is_challenge),
        reason: phrase_of(reader, &table, "reason", context),
        when: condition(reader, &table, "when"),
        show,
        select: select(reader, &table),
        text,
        task: task?,
        not_shown,
        feedback,
        why: phrase_of(reader, &table, "why", context),
        what_if: table
            .get("what_if")
            .and_then(|value| what_if(reader, value, config, context)),
    })
}

/// Reads the `show` of a card.
fn views(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Vec<Show>> {
    let mut views = Vec::new();
    for name in reader.array(value, "an array of views such as [\"logs\"]")? {
        let (_, view) = reader.choice(name, "view", &Show::ALL, |(name, _)| name)?;
        views.push(view);
    }
    Some(views)
}

/// The goals after the first, if `goal` is an array.
fn other_goals(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    is_challenge: bool,
) -> Vec<Expectation> {
    let Some(value) = table.get("goal") else {
        return Vec::new();
    };
    let Some(goals) = value.get_ref().as_array() else {
        return Vec::new();
    };
    if !is_challenge {
        reader.error_at(
            value,
            "only a challenge can have several goals; write one, or add `challenge = true`",
        );
    }
    if goals.len() > MAX_GOALS {
        reader.error_at(
            value,
            format!("a challenge has at most {MAX_GOALS} goals; remove some"),
        );
    }

    let mut others = Vec::new();
    for value in goals.iter().take(MAX_GOALS).skip(1) {
        match awaited(reader, value) {
            Some(goal) if goal.lasts.is_some() => reader.error_at(value, TIME_STANDS),
            goal => others.extend(goal),
        }
    }
    others
}

fn shortest(reader: &mut FileReader<'_>, table: &TomlTable<'_>, is_challenge: bool) -> Vec<Step> {
    let Some(value) = table.get("shortest") else {
        return Vec::new();
    };
    if !is_challenge || lacks(table, &["solution"]) {
        reader.error_at(
            value,
            "only a challenge with a `solution` has a `shortest` one; remove it",
        );
    }
    steps::solution(reader, value)
}

/// A string may have a decimal comma.
fn points(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Points> {
    let points = match value.get_ref() {
        DeValue::String(text) => Points::parse(text),
        DeValue::Integer(number) => Points::parse(&number.to_string()),
        DeValue::Float(number) => Points::parse(number.as_str()),
        _ => None,
    };
    points.or_else(|| reader.expected(value, "points from 0 to 1000000, such as 2.5"))
}

fn exercise(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    value: TomlValue<'_>,
) -> Option<Task> {
    for (key, byte, _) in table.entries() {
        if CARD_KEYS.contains(&key) && !EXERCISE_KEYS.contains(&key) {
            reader.error(byte, format!("an `exercise` has no `{key}`; remove it"));
        }
    }
    let mut level = 1;
    reader.set(&mut level, table.get("level"), |reader, value| {
        reader.integer(value, 1..=LEVELS.into())
    });
    Some(Task::Exercise {
        kind: reader.choice(value, "kind of exercise", &Kind::ALL, Kind::name)?,
        level: level as u8,
    })
}

fn experiment(reader: &mut FileReader<'_>, table: &TomlTable<'_>, context: &str) -> Task {
    argument::refuse_other_keys(reader, table, "an experiment", &[&["experiment", "ask"]]);
    reader.required(table, "ask", "\"What happened, and why?\"");
    Task::Experiment {
        steps: phrase_of(reader, table, "experiment", context),
        ask: phrase_of(reader, table, "ask", context),
    }
}

/// Returns [`Card::at`] and [`Card::earlier`]. A card without `at` that `continues` a story begins where the previous
/// card ended. For a question or a task, that is its opening.
fn beginning(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    previous: Option<&Card>,
    continues: bool,
) -> (Time, Vec<Expectation>) {
    let (None, Some(previous)) = (table.get("at"), previous) else {
        let at = table.get("at").and_then(|value| reader.span(value));
        return (Time::ZERO + at.unwrap_or_default(), Vec::new());
    };
    let mut earlier = previous.earlier.clone();
    if continues {
        earlier.extend(previous.when.clone());
        if let Task::Look(until) = &previous.task {
            earlier.extend(until.clone());
        }
    }
    (previous.at, earlier)
}

fn select(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
) -> Option<(NodeSelector, Option<LogIndex>)> {
    let node = table.get("select").and_then(|value| reader.one(value));
    let entry = table.get("entry").and_then(|value| {
        if table.get("select").is_none() {
            let message = "this needs a selected server; add `select = \"S1\"`";
            reader.error_at(value, message);
        }
        reader.integer(value, 1..=MAX_INTEGER).map(LogIndex)
    });
    Some((node?, entry))
}

/// Reads a condition and gives it time to come true.
pub(super) fn condition(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    key: &str,
) -> Option<Expectation> {
    awaited(reader, table.get(key)?)
}

fn awaited(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Expectation> {
    let mut condition = expect::condition(reader, value, "in a condition")?;
    if !condition.is_awaited() {
        condition.within = Some(PATIENCE);
    }
    Some(condition)
}

/// Reads `lasts`, as a condition that only asks for time to pass.
pub(super) fn period(reader: &mut FileReader<'_>, table: &TomlTable<'_>) -> Option<Expectation> {
    Some(Expectation {
        items: Vec::new(),
        within: None,
        lasts: Some(reader.positive_span(table.get("lasts")?)?),
    })
}

/// Reads the kind of card that the keys of the table say.
fn task(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    config: &Config,
    context: &str,
) -> Option<Task> {
    if let Some(value) = table.get("exercise") {
        return exercise(reader, table, value);
    }
    if table.get("experiment").is_some() {
        return Some(experiment(reader, table, context));
    }
    if argument::is_step(table) {
        return argument::step(reader, table, config, context);
    }
    if argument::is_puzzle(table) {
        return argument::puzzle(reader, table, context);
    }

    let ask = phrase_of(reader, table, "ask", context);
    let answers = table.get("answer");
    let goal = table.get("goal");
    if answers.or(goal).is_some() && lacks(table, &["ask"]) {
        let message = "the question is missing; add `ask = \"…\"`";
        reader.error(table.byte(), message);
    }

    if let Some(message) = conflicting_keys(table) {
        reader.error(table.byte(), message);
        return None;
    }

    match (answers, goal) {
        (Some(answers), None) => predict(reader, table, answers, ask, context),
        (None, Some(_)) => task_to_do(reader, table, ask, context),
        (None, None) => task_to_look(reader, table),
        (Some(_), Some(_)) => {
            let message =
                "a card cannot have both an `answer` and a `goal`; split it into two cards";
            reader.error(table.byte(), message);
            None
        }
    }
}

/// The error for a card whose keys do not go together.
fn conflicting_keys(table: &TomlTable<'_>) -> Option<&'static str> {
    let has = |key| table.get(key).is_some();
    if has("caption") && ["text", "why", "answer", "goal"].into_iter().any(has) {
        Some("a `caption` is the only text of its card; move the rest to a card of its own")
    } else if has("level") {
        Some("only an `exercise` has a `level`; remove it")
    } else if has("lasts") && ["until", "answer", "goal"].into_iter().any(has) {
        Some("`lasts` cannot stand beside `until`, an `answer` or a `goal`; remove it")
    } else if has("sketch") && (!has("caption") || has("until") || has("lasts")) {
        Some("a `sketch` stands still; give its card a `caption`, and neither `until` nor `lasts`")
    } else {
        None
    }
}

fn task_to_look(reader: &mut FileReader<'_>, table: &TomlTable<'_>) -> Option<Task> {
    let until = condition(reader, table, "until").or_else(|| period(reader, table));
    if table.is_understood && table.get("text").is_none() && table.get("caption").is_none() {
        reader.error(table.byte(), "this card is empty; add a `text`");
        return None;
    }
    Some(Task::Look(until))
}

fn predict(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    value: TomlValue<'_>,
    ask: Phrase,
    context: &str,
) -> Option<Task> {
    let first = reader.flag(table, "first");
    let tables = reader.array(value, "[[lesson.card.answer]] tables")?;
    let errors = reader.error_count();
    let answers: Vec<_> = tables
        .iter()
        .filter_map(|value| answer(reader, value, context))
        .collect();
    if !table.is_understood || reader.error_count() > errors {
        // An answer that was refused above is not missing.
        return None;
    }

    if answers.len() < 2 {
        return reader.refuse(value, "a question needs at least two answers");
    }
    let without_holds = answers.iter().filter(|answer| answer.holds.is_none());
    if without_holds.count() > 1 {
        let message = "only one answer may omit `holds` (that answer is right if no other is); add `holds` to the others";
        return reader.refuse(value, message);
    }

    Some(Task::Predict {
        ask,
        first,
        answers,
    })
}

fn answer(reader: &mut FileReader<'_>, value: TomlValue<'_>, context: &str) -> Option<Answer> {
    let table = reader.table(value, "in [[lesson.card.answer]]", &ANSWER_KEYS)?;
    let node = table.get("node").and_then(|value| reader.node(value));
    let mut text = phrase_of(reader, &table, "text", context);
    if text.is_empty()
        && let Some(node) = node
    {
        text = Phrase::plain(&node.to_string());
    }
    if lacks(&table, &["text", "node"]) {
        let message = "this answer is empty; add a `text` or a `node`";
        reader.error(table.byte(), message);
    }
    Some(Answer {
        line: reader.line(table.byte()),
        text,
        node,
        holds: condition(reader, &table, "holds"),
        why: phrase_of(reader, &table, "why", context),
    })
}

fn task_to_do(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    ask: Phrase,
    context: &str,
) -> Option<Task> {
    let goal = table.get("goal")?;
    let first = goal.get_ref().as_array().and_then(|goals| goals.first());
    let goal = awaited(reader, first.unwrap_or(goal));

    let mut allow = Vec::new();
    let mut forbid = Vec::new();
    reader.set(&mut allow, table.get("allow"), verbs);
    reader.set(&mut forbid, table.get("forbid"), verbs);
    if !allow.is_empty()
        && let Some(value) = table.get("forbid")
    {
        let message = "a task cannot have both `allow` and `forbid`; remove one";
        reader.error_at(value, message);
    }

    let mut hints = Vec::new();
    reader.set(&mut hints, table.get("hint"), |reader, value| {
        let texts = reader.array(value, "an array of strings")?;
        texts
            .iter()
            .map(|text| phrase(reader, text, context))
            .collect()
    });

    let solution = table.get("solution");
    let solution = solution.map(|value| steps::solution(reader, value));
    Some(Task::Do {
        ask,
        goal: goal?,
        allow,
        forbid,
        hints,
        solution: solution.unwrap_or_default(),
    })
}

/// Leaves the task only the verbs for which the screen of a challenge has controls.
fn limit_to_challenge(reader: &mut FileReader<'_>, table: &TomlTable<'_>, task: &mut Task) {
    let mut offered = VerbKey::OF_CHALLENGE.map(VerbKey::name).to_vec();
    let message = match task {
        Task::Do { goal, .. } if goal.lasts.is_some() => TIME_STANDS.to_owned(),
        Task::Do { allow, forbid, .. } => {
            if allow.is_empty() {
                allow.extend(offered.iter().filter(|verb| !forbid.contains(verb)));
            }
            // Challenges that are already handed out keep their crash, so this one must be named.
            offered.push(VerbKey::Unplug.name());
            let Some(verb) = allow.iter().find(|verb| !offered.contains(verb)) else {
                return;
            };
            format!(
                "a challenge has no control for `{verb}`; allow only some of these: {}",
                offered.join(", ")
            )
        }
        _ => "only a task can be a `challenge`; add a `goal`".to_owned(),
    };
    reader.error(table.byte(), message);
}

fn feedback(reader: &mut FileReader<'_>, value: TomlValue<'_>, context: &str) -> Option<Feedback> {
    let table = reader.table(value, "in [[lesson.card.feedback]]", &["when", "text"])?;
    let text = reader.required(&table, "text", "\"There is still a leader.\"");
    let text = text.and_then(|value| phrase(reader, value, context));
    let value = reader.required(&table, "when", "{ leader = \"some\" }")?;
    let when = expect::condition(reader, value, "in a condition")?;
    if when.is_awaited() {
        let message = "feedback cannot have `within` or `for`, because it is shown whenever its condition is true; remove them";
        return reader.refuse(value, message);
    }
    Some(Feedback { when, text: text? })
}

fn verbs(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Vec<&'static str>> {
    let names = reader.array(value, "an array of verbs such as [\"crash\"]")?;
    let keys = VerbKey::ALL.into_iter().filter(|key| key.is_for_tasks());
    let offered = Vec::from_iter(keys.map(VerbKey::name));
    names
        .iter()
        .map(|name| reader.choice(name, "verb", &offered, |name| name))
        .collect()
}

fn what_if(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    config: &Config,
    context: &str,
) -> Option<WhatIf> {
    let keys = [&["text", "steps", "holds", "why"][..], &TABLES].concat();
    let table = reader.table(value, "in `what_if`", &keys)?;
    let mut config = config.clone();
    config::tables(reader, &table, &mut config);
    for (key, example) in [
        ("text", "\"What if …?\""),
        ("holds", "{ leader = \"none\" }"),
    ] {
        reader.required(&table, key, example);
    }
    Some(WhatIf {
        line: reader.line(table.byte()),
        config,
        text: phrase_of(reader, &table, "text", context),
        steps: (table.get("steps")).map_or_else(Vec::new, |value| steps::solution(reader, value)),
        holds: condition(reader, &table, "holds")?,
        why: phrase_of(reader, &table, "why", context),
    })
}
