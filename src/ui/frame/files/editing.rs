//! The text in the editor: where it comes from, and what becomes of it.

use std::rc::Rc;

use yew::prelude::*;

use super::editor::Editor;
use super::own;
use super::work::Work;
use crate::scenario::{self, Error, Failure, Scenario, lesson};
use crate::ui::widgets::hooks::Store;

/// The tab's storage key for the editor's text.
pub(super) const DRAFT: &str = "flotilla-draft";

/// A lesson is checked with this many seeds before it opens.
const SEEDS_LOOKED_AT: u64 = 5;

/// A text in the editor, or the text that was there when it was closed.
#[derive(Clone, PartialEq)]
pub(super) struct EditorDraft {
    /// The text.
    pub(super) text: String,
    pub(super) errors: Vec<Error>,
    pub(super) by: Author,
    /// The text remains from an earlier opening of the editor.
    pub(super) is_kept: bool,
}

/// The source of the editor's text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Author {
    /// It is what the run is of.
    Run,
    /// A file that is no scenario.
    File,
    /// Somebody has written here.
    Hand,
}

pub(super) enum Edited {
    /// A run of this text, which is a scenario.
    Run(String),
    /// The text that the run is of, in place of what was written.
    Revert,
    /// Another text.
    Draft(EditorDraft),
    /// It is closed.
    Close,
}

/// The editor's text from before a reload.
pub(super) fn kept_draft() -> Option<EditorDraft> {
    let text = Store::Tab.recall(DRAFT)?;
    Some(EditorDraft {
        errors: scenario::parse(&text).err().unwrap_or_default(),
        text,
        by: Author::Hand,
        is_kept: true,
    })
}

/// The mistakes that the lesson's first seeds reveal. The command line checks all seeds.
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
    /// The text of the branch that is shown.
    pub(super) fn text(&self) -> String {
        own::text_of(&self.session.script(), &self.own.borrow())
    }

    pub(super) fn forget_draft(&self) {
        if !self.has_written() {
            self.draft.set(None);
        }
    }

    /// `true` if the editor has text that was not run yet.
    pub(super) fn has_written(&self) -> bool {
        matches!(&*self.draft, Some(draft) if draft.by == Author::Hand)
    }

    /// Also stores the text, so that it survives a reload.
    pub(super) fn set_draft(&self, draft: EditorDraft) {
        match draft.by {
            Author::Hand => drop(Store::Tab.remember(DRAFT, &draft.text)),
            Author::Run | Author::File => Store::Tab.forget(DRAFT),
        }
        self.draft.set(Some(draft));
    }

    /// Opens the editor, with what was written there when it was closed, or else with the run of now.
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

    /// The editor, open or closed.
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
                // It has just been looked at.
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
