//! Keeps a scenario's original text, with its comments, for as long as it describes the run.

use crate::scenario::lesson::deal;
use crate::scenario::{self, Scenario, Step};

/// The example that a scenario without steps gets.
const EXAMPLE: &str = r#"
# Steps say what happens, and when. Remove each # below, and the leader crashes:
# [[step]]
# at = "2s"
# crash = "leader"
"#;

#[derive(Clone)]
pub(crate) struct Own {
    pub(crate) text: String,
    pub(crate) scenario: Scenario,
}

/// Returns the original text of `script` if the user has not acted, and otherwise writes a file
/// that gives the same run.
pub(crate) fn text_of(script: &Scenario, own: &[Own]) -> String {
    let is_it = |own: &&Own| is_same(&own.scenario, script);
    match own.iter().find(is_it).or_else(|| lesson(script, own)) {
        Some(own) => own.text.clone(),
        None => format!(
            "# A run of Flotilla: open it in the page, or run it with `flotilla run`.\n{}{}",
            scenario::write(script),
            if script.steps.is_empty() { EXAMPLE } else { "" }
        ),
    }
}

/// Finds the original of a lesson on which the user has not acted. The run itself differs: its seed
/// renames the servers, and a task cuts off the later steps.
pub(crate) fn lesson<'a>(script: &Scenario, own: &'a [Own]) -> Option<&'a Own> {
    let is_it = |own: &&Own| {
        let dealt = deal(&own.scenario, script.seed);
        dealt.lesson == script.lesson && dealt.config == script.config
    };
    let is_untouched = script.lesson.is_some() && script.steps.iter().all(|step| step.line != 0);
    own.iter().filter(|_| is_untouched).find(is_it)
}

/// Returns `true` if the run still matches the file, ignoring its end and the line numbers of
/// steps.
pub(crate) fn is_same(own: &Scenario, script: &Scenario) -> bool {
    let what = |scenario: &Scenario| (scenario.seed, scenario.steps.len());
    what(own) == what(script)
        && own.title == script.title
        && own.config == script.config
        && own.steps.iter().zip(&script.steps).all(is_same_step)
}

fn is_same_step((own, step): (&Step, &Step)) -> bool {
    // Line 0 marks an act of the user.
    let line = if step.line == 0 { 0 } else { own.line };
    *own == Step {
        line,
        ..step.clone()
    }
}
