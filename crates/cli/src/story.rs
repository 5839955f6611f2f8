//! Prints a run step by step, for `flotilla rules` and `flotilla run --why`.

use flotilla_explain::wording::on_one_line;
use flotilla_raft::{RuleChange, Time};
use flotilla_rules::{Demonstration, RuleVerdict, Story, StoryEnding, definition, sentences};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::RunState;
use flotilla_text::i18n::Lang;
use itertools::join;

/// A longer story begins with this many lines before its end.
const LINES_MAX: usize = 80;

/// Tells how the run's violation came about. Empty if there is none.
pub fn violation(run: &RunState) -> String {
    if StoryEnding::of(run).is_none() {
        return String::new();
    }
    let policy = run.scenario().config.raft.policy;
    if policy.is_correct() {
        return story(&Story::of(run));
    }

    let verdicts = policy
        .changes()
        .map(|change| format!("  {}\n", verdict_alone(change)));
    demonstration(&Demonstration::of(run)) + &String::from_iter(verdicts)
}

fn verdict_alone(change: RuleChange) -> String {
    let verdict = match RuleVerdict::of(change) {
        RuleVerdict::Stuck => "is safe, but can get stuck".to_owned(),
        verdict => format!("is {}", verdict.name()),
    };
    let reason = definition(change).reason.get(Lang::English);
    format!("As the only change to Figure 2, {change} {verdict}. {reason}")
}

/// Tells the run with the changed rules, and then what Raft's rules do instead.
pub fn demonstration(demonstration: &Demonstration) -> String {
    let Demonstration {
        changed,
        twin,
        fork,
    } = demonstration;
    let liveness = Guarantee::Property(Property::Liveness);
    let is_stuck = changed
        .ending
        .as_ref()
        .is_some_and(|ending| ending.violated == liveness);

    let mut text = story(changed);
    text += "  With Raft's rules and the same steps:\n";
    if let Some(fork) = fork {
        if let Some(line) = fork.changed.first() {
            text += &row(fork.at, &flotilla_rules::omission(line, Lang::English));
        }
        // Beside a stuck run, the twin's later lines show the progress that Raft makes.
        let lines = twin.lines().filter(|(at, line)| {
            *at > fork.at && is_stuck || *at == fork.at && fork.twin.contains(line)
        });
        for sentence in sentences(lines.take(LINES_MAX), |_| false, Lang::English) {
            text += &row(sentence.at, &sentence.text);
        }
    }

    match &twin.ending {
        Some(ending) => text + &row(ending.at, &ending.say(Lang::English)),
        None => text + &row(twin.scenario.until, "The run ends without a violation."),
    }
}

fn story(story: &Story) -> String {
    let mut rows = Vec::new();
    for start in &story.scenario.config.start {
        let down = if start.down { ", and is down" } else { "" };
        let log = join(&start.log, ", ");
        let text = format!(
            "{} starts in term {} with a log of the terms [{log}]{down}.",
            start.id, start.term
        );
        rows.push(row(Time::ZERO, &text));
    }

    for caption in &story.captions {
        let label = on_one_line(&caption.label(Lang::English));
        rows.push(row(caption.at, &format!("> {label}")));
        for sentence in sentences(&caption.lines, |_| false, Lang::English) {
            rows.push(row(sentence.at, &format!("  {}", sentence.text)));
        }
    }
    if let Some(ending) = &story.ending {
        rows.push(row(ending.at, &ending.say(Lang::English)));
    }

    let omitted = rows.len().saturating_sub(LINES_MAX);
    let note = match omitted {
        0 => String::new(),
        _ => format!(
            "  ({omitted} earlier lines are left out; `flotilla run --log` writes all events)\n"
        ),
    };
    note + &rows[omitted..].concat()
}

fn row(at: Time, text: &str) -> String {
    format!("  {:>6} ms  {text}\n", at.0 / 1_000)
}
