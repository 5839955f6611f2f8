//! The text of a scenario as its author wrote it: kept while the run is the one that it says.

use crate::scenario::lesson::deal;
use crate::scenario::{self, Scenario, Step};

/// An example step for a run that has none.
const EXAMPLE: &str = r#"
# Steps say what happens, and when. Remove each # below, and the leader crashes:
# [[step]]
# at = "2s"
# crash = "leader"
"#;

/// A text, and the scenario that it is.
#[derive(Clone)]
pub(crate) struct Own {
    pub(crate) text: String,
    pub(crate) scenario: Scenario,
}

/// The text of the branch that is shown: its author's, until somebody has acted; else that of a file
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

/// The lesson that is run, until somebody has acted: the run has the names of another seed, and of a task only the
/// steps up to there.
pub(crate) fn lesson<'a>(script: &Scenario, own: &'a [Own]) -> Option<&'a Own> {
    let is_it = |own: &&Own| {
        let dealt = deal(&own.scenario, script.seed);
        dealt.lesson == script.lesson && dealt.config == script.config
    };
    let is_untouched = script.lesson.is_some() && script.steps.iter().all(|step| step.line != 0);
    own.iter().filter(|_| is_untouched).find(is_it)
}

/// Compares the run with the file, ignoring its end and the line numbers of its steps.
pub(crate) fn is_same(own: &Scenario, script: &Scenario) -> bool {
    let what = |scenario: &Scenario| (scenario.seed, scenario.steps.len());
    what(own) == what(script)
        && own.title == script.title
        && own.config == script.config
        && own.steps.iter().zip(&script.steps).all(is_same_step)
}

fn is_same_step((own, step): (&Step, &Step)) -> bool {
    // The user's acts have line 0.
    let line = if step.line == 0 { 0 } else { own.line };
    *own == Step {
        line,
        ..step.clone()
    }
}
