//! Writes a [`Scenario`] as the text of a file.
//!
//! The text has only what differs from the defaults. Each step has its own time, so that removing one does not move the
//! others. The lines of the original file are not kept.

pub(super) mod expect;

use std::fmt::{self, Write};

use flotilla_raft::LogIndex;

use super::steps::CARDS_ONLY;
use super::values::{TomlKeys, array, at, node as named, seed, text};
use super::{clients, config, node_settings, regions, verbs};
use crate::scenario::script::{Scenario, Step, Stretch};
use crate::scenario::settings::TABLES;
use crate::sim::{ClockRate, Config, StartState};

/// Writes the text of a file that [`parse`](super::parse) reads as the same scenario.
pub fn write(scenario: &Scenario) -> String {
    let mut out = String::new();
    // Writing to a string never fails.
    let _ = scenario_to(&mut out, scenario);
    out
}

fn scenario_to(out: &mut String, scenario: &Scenario) -> fmt::Result {
    writeln!(out, "title = {}", text(&scenario.title))?;
    if scenario.seed != 1 {
        writeln!(out, "seed = {}", seed(scenario.seed))?;
    }

    let config = &scenario.config;
    let implied = match config.start.as_slice() {
        [] => Config::default().nodes.len(),
        start => start.len(),
    };
    if config.nodes.len() != implied || !config.regions.is_empty() {
        writeln!(out, "nodes = {}", config.nodes.len())?;
    }
    // A file cannot say that a live run has no end. Without `until`, it ends soon after its last step.
    if !scenario.is_live() {
        writeln!(out, "until = {}", at(scenario.until))?;
    }

    for name in TABLES {
        table(out, name, &config::keys(name, config))?;
    }

    // With logs, the default terms depend on a search, so the file states them.
    let needs_terms = config.start.iter().any(|start| !start.log.is_empty());
    for start in &config.start {
        writeln!(out, "\n[[node]]")?;
        lines(out, &node(start, needs_terms))?;
    }
    out.push_str(&regions::tables(config));
    out.push_str(&clients::tables(config, &scenario.clients));

    steps_to(out, scenario)?;
    for Stretch { name, from, to } in &scenario.measures {
        let from = expect::expectation(from, &scenario.clients);
        let to = expect::expectation(to, &scenario.clients);
        write!(
            out,
            "\n[[measure]]\nname = {}\nfrom = {from}\nto = {to}\n",
            text(name)
        )?;
    }

    match &scenario.lesson {
        Some(lesson) => write!(out, "\n{}", lesson.text),
        None => Ok(()),
    }
}

pub(super) fn steps_to(out: &mut String, scenario: &Scenario) -> fmt::Result {
    let run_steps = scenario.steps.iter().map(|step| (step, false));
    let card_steps = scenario.card_steps.iter().map(|step| (step, true));
    let mut steps: Vec<_> = run_steps.chain(card_steps).collect();
    steps.sort_by_key(|(step, _)| step.at);

    for (step, cards_only) in steps {
        step_to(out, scenario, step, cards_only)?;
    }
    Ok(())
}

fn step_to(out: &mut String, scenario: &Scenario, step: &Step, cards_only: bool) -> fmt::Result {
    writeln!(out, "\n[[step]]")?;
    writeln!(out, "at = {}", at(step.at))?;
    if step.after_events > 0 {
        writeln!(out, "after_events = {}", step.after_events)?;
    }
    if cards_only {
        writeln!(out, "{CARDS_ONLY} = true")?;
    }
    let (name, value) = verbs::written(&step.verb, &scenario.clients);
    writeln!(out, "{name} = {value}")
}

/// Writes a table with its header, unless it is empty.
fn table(out: &mut String, name: &str, keys: &TomlKeys) -> fmt::Result {
    if keys.0.is_empty() {
        return Ok(());
    }
    writeln!(out, "\n[{name}]")?;
    lines(out, keys)
}

fn lines(out: &mut String, keys: &TomlKeys) -> fmt::Result {
    for (key, value) in &keys.0 {
        writeln!(out, "{key} = {value}")?;
    }
    Ok(())
}

fn node(start: &StartState, needs_term: bool) -> TomlKeys {
    let mut keys = TomlKeys::default();
    keys.put("id", named(start.id));
    let least = start.log.last().copied().unwrap_or_default();
    keys.put_some(
        "term",
        (needs_term || start.term != least).then_some(start.term),
    );
    keys.put_some("voted_for", start.voted_for.map(named));
    if !start.log.is_empty() {
        keys.put("log", array(log(start)));
    }
    keys.put_unless("commit", start.commit.0, 0, |commit| commit.to_string());
    keys.put_unless("clock", start.clock, ClockRate::TRUE, |rate| {
        rate.to_string()
    });
    keys.put_unless("down", start.down, false, |down| down.to_string());
    node_settings::put(&mut keys, start.own);
    keys
}

/// The entries of a log: a term each, or a table for those that change the members.
fn log(start: &StartState) -> impl Iterator<Item = String> {
    let mut changes = start.configurations.iter().peekable();
    let entries = (1..).map(LogIndex).zip(&start.log);
    entries.map(move |(index, term)| {
        let Some((_, change)) = changes.next_if(|(at, _)| *at == index) else {
            return term.to_string();
        };
        let mut keys = TomlKeys::default();
        keys.put("term", term);
        let sets = [
            ("voters", change.voters()),
            ("outgoing", change.outgoing()),
            ("learners", change.learners()),
        ];
        for (key, nodes) in sets {
            let named = nodes.iter().map(named);
            keys.put_some(key, (!nodes.is_empty()).then(|| array(named)));
        }
        keys.inline()
    })
}
