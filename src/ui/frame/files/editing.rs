//! Opens the editor, keeps its draft, and runs its text.

use std::rc::Rc;

use yew::prelude::*;

use super::editor::Editor;
use super::lectures::errors_in;
use super::own;
use super::work::Work;
use crate::scenario::{self, Error, Failure, Scenario, lesson};
use crate::timeline::share::Lecture;
use crate::ui::widgets::hooks::Store;

/// The storage key of the tab's draft.
pub(super) const DRAFT: &str = "flotilla-draft";

/// Number of a lesson's seeds that the page checks before opening it.
const SEEDS_LOOKED_AT: u64 = 5;

/// The editor's text. It survives closing the editor.
#[derive(Clone, PartialEq)]
pub(super) struct EditorDraft {
    pub(super) text: String,
    pub(super) errors: Vec<Error>,
    pub(super) by: Author,
    /// `true` if the text is left from an earlier opening of the editor.
    pub(super) is_kept: bool,
}

/// The origin of a draft.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Author {
    /// The scenario of the shown run.
    Run,
    /// An opened file with errors.
    File,
    /// The user's typing.
    Hand,
}

/// An action in the editor.
pub(super) enum Edited {
    /// Runs this text, which is a valid scenario.
    Run(String),
    /// Replaces the draft with the scenario of the shown run.
    Revert,
    Draft(EditorDraft),
    Close,
}

/// Returns the draft from before the page was reloaded.
pub(super) fn kept_draft() -> Option<EditorDraft> {
    let text = Store::Tab.recall(DRAFT)?;
    Some(EditorDraft {
        errors: errors_in(&text),
        text,
        by: Author::Hand,
        is_kept: true,
    })
}

/// Returns the errors that a lesson shows in its first seeds. The command line checks all of them.
pub(super) fn wrong_lesson(scenario: &Scenario) -> Vec<Error> {
    let seeds = scenario.lesson.as_ref().map(|lesson| {
        let first = *lesson.seeds.start();
        first..=(first + SEEDS_LOOKED_AT - 1).min(*lesson.seeds.end())
    });
    let failures = seeds.map(|seeds| lesson::check(scenario, seeds));
    let error = |failure: Failure| Error {
        line: failure.line,
        column: 1,
        message: failure.message,
    };
    failures.into_iter().flatten().map(error).collect()
}

impl Work {
    /// The text of the shown branch, or of the lecture that it belongs to.
    pub(super) fn text(&self) -> String {
        match self.session.place_in_lecture() {
            Some(_) => Self::lecture_text(&self.session.lecture()),
            None => own::text_of(&self.session.script(), &self.own.borrow()),
        }
    }

    pub(super) fn forget_draft(&self) {
        if !self.has_written() {
            self.draft.set(None);
        }
    }

    /// Returns `true` if the user has typed a text and not run it.
    pub(super) fn has_written(&self) -> bool {
        matches!(&*self.draft, Some(draft) if draft.by == Author::Hand)
    }

    /// A typed draft is stored, so that it survives a reload.
    pub(super) fn set_draft(&self, draft: EditorDraft) {
        match draft.by {
            Author::Hand => drop(Store::Tab.remember(DRAFT, &draft.text)),
            Author::Run | Author::File => Store::Tab.forget(DRAFT),
        }
        self.draft.set(Some(draft));
    }

    /// Opens the editor with its earlier draft, or else with the shown run.
    pub(super) fn edit(&self) {
        match (*self.draft).clone() {
            Some(draft) if draft.by != Author::Run => {
                let is_kept = true;
                self.set_draft(EditorDraft { is_kept, ..draft });
            }
            _ => self.revert(),
        }
        self.editing.set(true);
    }

    fn revert(&self) {
        self.set_draft(EditorDraft {
            text: self.text(),
            errors: Vec::new(),
            by: Author::Run,
            is_kept: false,
        });
    }

    pub(super) fn editor(&self) -> Html {
        html! { <Editor draft={self.draft_shown()} on_edit={self.on_edit()} /> }
    }

    fn draft_shown(&self) -> Option<EditorDraft> {
        (*self.draft).clone().filter(|_| *self.editing)
    }

    fn on_edit(&self) -> Callback<Edited> {
        let work = self.clone();
        Callback::from(move |edited| match edited {
            Edited::Run(text) => {
                // The editor has just validated the text.
                if let Ok(scenario) = scenario::parse(&text) {
                    let errors = wrong_lesson(&scenario);
                    if !errors.is_empty() {
                        return work.set_draft(EditorDraft {
                            text,
                            errors,
                            by: Author::Hand,
                            is_kept: false,
                        });
                    }
                    Store::Tab.forget(DRAFT);
                    work.draft.set(None);
                    work.run(text, Rc::new(scenario));
                } else if let Ok(lecture) = Lecture::parse(&text) {
                    Store::Tab.forget(DRAFT);
                    work.draft.set(None);
                    work.open_lecture_file(&text, lecture);
                    // The user wrote this one, so the browser remembers it.
                    work.memory.changed_lecture();
                }
            }
            Edited::Revert => work.revert(),
            Edited::Draft(draft) => {
                if *work.editing {
                    work.set_draft(draft);
                }
            }
            Edited::Close => work.editing.set(false),
        })
    }
}
