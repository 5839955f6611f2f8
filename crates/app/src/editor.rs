//! The editor's text while it differs from the shown run, and the texts that the user has typed before.

use std::rc::Rc;

use flotilla_exam::StartFlaw;
use flotilla_simulator::scenario::{self, Error};
use itertools::Itertools;

use crate::context::Context;
use crate::effect::{PageEffect, Timer};
use crate::session::RunId;
use crate::storage::{Shelf, Storage, Stored};

const DRAFTS: Shelf = Shelf(Stored::EditorTexts);

pub enum EditorMsg {
    Type(String),
    /// Runs this text from its start.
    Run(String),
    /// Shows one of [`Editor::drafts`].
    Restore(String),
    Discard,
}

#[derive(Clone, PartialEq, Default, Debug)]
pub struct Draft {
    pub text: String,
    pub errors: Vec<Error>,
    pub flaw: Option<StartFlaw>,
    /// The run beside which the editor shows it.
    run: Option<RunId>,
}

impl Draft {
    /// Quicker than opening the text, which simulates the runs of a lecture.
    pub(crate) fn checked(text: String) -> Self {
        let result = if scenario::is_lecture(&text) {
            scenario::LectureScript::parse(&text).map(|_| None)
        } else {
            scenario::parse(&text).map(|scenario| StartFlaw::of(&scenario.config))
        };
        match result {
            Ok(flaw) => Self {
                text,
                flaw,
                ..Self::default()
            },
            Err(errors) => Self {
                text,
                errors,
                ..Self::default()
            },
        }
    }
}

pub struct Editor {
    storage: Storage,
    typed: Option<Rc<Draft>>,
    /// A text that the user has not typed: a file with errors, or a lesson.
    offered: Option<Rc<Draft>>,
    /// Counts the changes of the typed text.
    revision: u32,
}

impl Editor {
    pub(crate) const fn new(storage: Storage) -> Self {
        Self {
            storage,
            typed: None,
            offered: None,
            revision: 0,
        }
    }

    /// `None` if the editor shows the run's own text.
    pub fn shown(&self, run: RunId) -> Option<Rc<Draft>> {
        let mut drafts = self.offered.iter().chain(&self.typed);
        drafts.find(|draft| draft.run == Some(run)).cloned()
    }

    /// The draft that the user is working on, beside any run.
    pub(crate) const fn typed(&self) -> Option<&Rc<Draft>> {
        self.typed.as_ref()
    }

    /// The texts that the user has typed and not discarded, in any tab. This tab's comes first, and then the latest.
    pub fn drafts(&self) -> Vec<String> {
        let of_tab = self.storage.recall(Stored::EditorTextOfTab);
        let shelved = DRAFTS.texts(&self.storage);
        let older = self.storage.recall(Stored::OlderEditorText);
        let all = of_tab.into_iter().chain(shelved).chain(older);
        all.unique().collect()
    }

    /// Shows a text beside this run.
    pub(crate) fn offer(&mut self, run: RunId, text: &str, errors: Vec<Error>) {
        let text = text.replace("\r\n", "\n");
        if errors.is_empty() && self.typed.as_ref().is_some_and(|typed| typed.text == text) {
            return self.restore(run, text);
        }
        self.offered = Some(Rc::new(Draft {
            text,
            errors,
            flaw: None,
            run: Some(run),
        }));
    }

    pub(crate) fn type_text(&mut self, run: RunId, text: String, cx: &mut Context) {
        // The errors stay until the next check, so that their list does not flicker.
        let before = self.shown(run).unwrap_or_default();
        let continued = self.close(run);
        self.store(continued.as_ref().map(|draft| draft.text.as_str()), &text);

        self.typed = Some(Rc::new(Draft {
            text,
            run: Some(run),
            ..Rc::unwrap_or_clone(before)
        }));
        self.offered = None;
        self.revision += 1;
        cx.effects
            .push(PageEffect::StartTimer(Timer::CheckDraft(self.revision)));
    }

    pub(crate) fn check(&mut self, revision: u32) {
        if revision == self.revision
            && let Some(typed) = &mut self.typed
        {
            *typed = Rc::new(Draft {
                run: typed.run,
                ..Draft::checked(typed.text.clone())
            });
        }
    }

    /// Shows the errors that appeared when the text was run.
    pub(crate) fn refuse(&mut self, run: RunId, text: &str, errors: Vec<Error>) {
        self.revision += 1;
        match &mut self.typed {
            Some(typed) if typed.run == Some(run) && typed.text == text => {
                Rc::make_mut(typed).errors = errors
            }
            _ => self.offer(run, text, errors),
        }
    }

    pub(crate) fn restore(&mut self, run: RunId, text: String) {
        self.offered = None;
        self.typed = Some(Rc::new(Draft {
            run: Some(run),
            ..Draft::checked(text)
        }));
    }

    /// Ends the draft that is shown beside this run. Returns it if the user has typed it; it is still stored.
    pub(crate) fn close(&mut self, run: RunId) -> Option<Rc<Draft>> {
        let is_beside_run = |draft: &mut Rc<Draft>| draft.run == Some(run);
        if self.offered.take_if(is_beside_run).is_some() {
            return None;
        }
        self.typed.take_if(is_beside_run)
    }

    pub(crate) fn discard(&mut self, run: RunId) {
        if let Some(typed) = self.close(run) {
            self.store(Some(&typed.text), "");
        }
    }

    /// Stores a text in the place of the `replaced` one. All other drafts stay.
    fn store(&self, replaced: Option<&str>, text: &str) {
        let mut drafts = self.drafts();
        drafts.retain(|other| other != text && Some(other.as_str()) != replaced);

        if text.trim().is_empty() {
            self.storage.forget(Stored::EditorTextOfTab);
        } else {
            self.storage.keep(Stored::EditorTextOfTab, text);
            drafts.insert(0, text.to_owned());
        }

        if DRAFTS.store(&drafts, &self.storage) {
            self.storage.forget(Stored::OlderEditorText);
        }
    }
}
