//! Keeps a scenario's original text, with its comments, for as long as it describes the run.

use std::rc::Rc;

use flotilla_course::reseed;
use flotilla_simulator::scenario::{self, Scenario, Step};
use flotilla_timeline::share::Lecture;

use crate::files::RunFile;
use crate::session::Session;
use crate::storage::{Storage, Stored};

/// The example that a scenario without steps gets.
const EXAMPLE: &str = r#"
# Steps say what happens, and when. Remove each # below, and the leader crashes:
# [[step]]
# at = "2s"
# crash = "leader"
"#;

struct SourceText {
    text: String,
    scenario: Rc<Scenario>,
}

/// Enough for the runs to which *Undo* can return.
const KEPT_MAX: usize = 32;

pub(crate) struct Sources {
    storage: Storage,
    /// The newest comes first.
    kept: Vec<SourceText>,
}

impl Sources {
    /// Begins with the text from before a reload.
    pub(crate) fn recall(storage: Storage) -> Self {
        let text = storage.recall(Stored::FileText);
        let kept = text.and_then(|text| {
            let scenario = Rc::new(scenario::parse(&text).ok()?);
            Some(SourceText { text, scenario })
        });
        Self {
            storage,
            kept: kept.into_iter().collect(),
        }
    }

    pub(crate) fn keep(&mut self, text: String, file: &RunFile) {
        self.storage.remember(Stored::FileText, &text);
        if let RunFile::Scenario(scenario) = file {
            let scenario = scenario.clone();
            self.kept.insert(0, SourceText { text, scenario });
            self.kept.truncate(KEPT_MAX);
        }
    }

    /// The text of the shown branch, or of the lecture that it belongs to.
    pub(crate) fn of_session(&self, session: &Session) -> String {
        match session.place_in_lecture() {
            Some(_) => self.of_lecture(&session.lecture()),
            None => self.of_run(session.script()),
        }
    }

    /// The text of a run lacks its homework. In a file, the user's steps would become a part of the assignment.
    pub(crate) fn of_run(&self, mut script: Scenario) -> String {
        if script.has_homework() {
            script.lesson = None;
        }
        self.of_script(&script)
    }

    /// Like [`Self::of_run`], but the original text also lasts as long as the user has let the run play.
    pub(crate) fn to_save(&self, script: Scenario) -> String {
        let until = script.until;
        let text = self.of_run(script);
        match scenario::parse(&text) {
            Ok(saved) if saved.lesson.is_none() && saved.until < until => {
                scenario::with_until(&text, until)
            }
            Ok(_) | Err(_) => text,
        }
    }

    /// The original if the user has not acted.
    pub(crate) fn of_script(&self, script: &Scenario) -> String {
        let same = self
            .kept
            .iter()
            .find(|source| is_same(&source.scenario, script));
        match same.or_else(|| lesson(script, &self.kept)) {
            Some(source) => source.text.clone(),
            None => {
                let mut script = script.clone();
                script.state_client_places();
                format!(
                    "# A run of Flotilla: open it in the page, or run it with `flotilla run`.\n{}{}",
                    scenario::write(&script),
                    if script.steps.is_empty() { EXAMPLE } else { "" }
                )
            }
        }
    }

    /// The author's own text, for as long as it says the same.
    pub(crate) fn of_lecture(&self, lecture: &Lecture) -> String {
        let text = lecture.write();
        if let Some(original) = self.storage.recall(Stored::FileText)
            && Lecture::parse(&original).is_ok_and(|parsed| parsed.write() == text)
        {
            return original;
        }
        text
    }

    /// The lesson of this run as its author wrote it, if the user has not acted.
    pub(crate) fn original_lesson(&self, session: &Session) -> Option<Scenario> {
        if session.has_acted() {
            return None;
        }
        lesson(&session.script(), &self.kept).map(|source| (*source.scenario).clone())
    }
}

/// Finds the original of a lesson on which the user has not acted. The run itself differs: its seed
/// renames the servers, and a task cuts off the later steps.
fn lesson<'a>(script: &Scenario, sources: &'a [SourceText]) -> Option<&'a SourceText> {
    if script.lesson.is_none() || script.steps.iter().any(Step::is_by_user) {
        return None;
    }

    sources.iter().find(|source| {
        let reseeded = reseed(&source.scenario, script.seed);
        reseeded.lesson == script.lesson && reseeded.config == script.config
    })
}

/// Returns `true` if the run still matches the file, ignoring its end and the line numbers of
/// steps.
pub(crate) fn is_same(original: &Scenario, script: &Scenario) -> bool {
    original.steps.len() == script.steps.len() && continues(original, script)
}

/// Like [`is_same`], but the run may have further steps.
pub(crate) fn continues(original: &Scenario, script: &Scenario) -> bool {
    original.seed == script.seed
        && original.steps.len() <= script.steps.len()
        && original.title == script.title
        && original.lesson == script.lesson
        && original.config == script.config
        && original.steps.iter().zip(&script.steps).all(is_same_step)
}

fn is_same_step((original, step): (&Step, &Step)) -> bool {
    let line = if step.is_by_user() {
        step.line
    } else {
        original.line
    };
    let renumbered = Step {
        line,
        ..step.clone()
    };
    *original == renumbered
}
