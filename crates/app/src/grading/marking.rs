//! Stores the lecturer's marks and choices. All tabs share them, so each change begins with what is stored.
//!
//! A file of marks, the work of another tab and *Undo* all change the marks by [`Markbook::merge`], field by field.

use std::collections::BTreeSet;

use flotilla_grading::{AnswerHash, AnswerMark, ListChoices, Markbook, Points};

use super::Grades;
use crate::context::Context;
use crate::storage::{Storage, Stored};

/// `experiment` is a position among the experiments, and `rows` are rows of the table.
pub enum MarkingMsg {
    Value {
        experiment: usize,
        typed: String,
    },
    Mark {
        experiment: usize,
        rows: Vec<usize>,
        field: MarkField,
        typed: String,
    },
    /// Ticks *Assign points* with a proposal for each task, or unticks it.
    GivePoints(Option<Vec<Points>>),
    /// `task` is a position among the tasks.
    TaskPoints {
        task: usize,
        typed: String,
    },
    /// The choices for the list at this position.
    Choose(usize, ListChoices),
    /// Scales the points to the maximum of the list at this position, or no longer.
    Scale(Option<usize>),
    /// Allows the list to replace the old grades with these keys, or no longer.
    ReplaceGrades {
        keys: Vec<String>,
        is_allowed: bool,
    },
    Save,
    /// Has the text of a file, or `None` if it cannot be read.
    Open(Option<String>),
    Delete,
    /// Takes back the last change that has a note.
    Undo,
    /// Another tab has changed the marks.
    Refresh,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum MarkField {
    Points,
    Comment,
}

impl MarkField {
    pub fn of(self, mark: &mut AnswerMark) -> &mut String {
        match self {
            Self::Points => &mut mark.points,
            Self::Comment => &mut mark.comment,
        }
    }
}

/// The outcome of a message that concerned more than the field in which the lecturer typed.
#[derive(Clone, PartialEq, Debug)]
pub enum MarkingNote {
    Opened {
        marks: usize,
        replaced: usize,
        changes_choices: bool,
    },
    Deleted,
    /// One text has replaced the different ones of these answers.
    MadeEqual(Vec<AnswerHash>, MarkField),
    /// Another tab has stored so many fields that this one had changed, too, but could not store.
    ReplacedByOtherTab(usize),
    NoMarkbook,
    /// Has the `id` of the homework to which the file belongs.
    OtherHomework(String),
}

/// A change that *Undo* can take back.
struct NotedChange {
    note: MarkingNote,
    before: Markbook,
    after: Markbook,
}

/// The marks of one homework in this tab.
#[derive(Default)]
pub struct Marking {
    pub book: Markbook,
    /// The browser's copy at the last look. It differs from `book` by the changes that the browser has refused.
    stored: Markbook,
    /// `false` if a reload would lose the marks.
    pub is_kept: bool,
    /// The reason why the last message has opened no file.
    refusal: Option<MarkingNote>,
    /// The latest comes last.
    changes: Vec<NotedChange>,
    /// The texts of the files that the lecturer has opened.
    pub(super) opened_files: Vec<String>,
}

impl Marking {
    pub(super) fn new(homework: &str) -> Self {
        Self {
            book: Markbook::new(homework),
            stored: Markbook::new(homework),
            ..Self::default()
        }
    }

    /// The change that *Undo* would take back, and then a refusal.
    pub fn notes(&self) -> impl Iterator<Item = &MarkingNote> {
        let change = self.changes.last().map(|change| &change.note);
        change.into_iter().chain(&self.refusal)
    }

    pub const fn can_undo(&self) -> bool {
        !self.changes.is_empty()
    }

    pub(super) fn update(&mut self, msg: MarkingMsg, grades: &Grades, cx: &mut Context) {
        self.refusal = None;
        // *Undo* means the note that the lecturer sees, and not one that another tab is about to cause.
        let undone = self.changes.pop_if(|_| matches!(msg, MarkingMsg::Undo));
        self.follow_other_tabs(&cx.storage);

        let answers = &grades.answers;
        let lists = &grades.inbox.lists;
        let choices = &mut self.book.choices;
        match msg {
            MarkingMsg::Value { experiment, typed } => {
                if let Some(answers) = answers.get(experiment) {
                    self.book.set_value(&answers.card, typed);
                }
            }
            MarkingMsg::Mark {
                experiment,
                rows,
                field,
                typed,
            } => {
                let hash = |&row: &usize| answers.get(experiment)?.hashes.get(row)?.clone();
                self.mark(rows.iter().filter_map(hash).collect(), field, &typed);
            }

            MarkingMsg::GivePoints(proposal) => {
                choices.give_points(&grades.assignment.lesson, proposal)
            }
            MarkingMsg::TaskPoints { task, typed } => {
                if let Some(task) = grades.assignment.tasks.get(task) {
                    choices.set_points(&task.id, typed);
                }
            }
            MarkingMsg::Choose(position, chosen) => {
                if let Some(list) = lists.get(position) {
                    choices.set_for_list(list, chosen);
                }
            }
            MarkingMsg::Scale(position) => {
                let list = position.and_then(|position| lists.get(position));
                choices.set_scale(list.and_then(|list| list.maximum(choices.of_list(list))));
            }
            MarkingMsg::ReplaceGrades { keys, is_allowed } => {
                for key in keys {
                    choices.replace_grade(key, is_allowed);
                }
            }

            MarkingMsg::Save => {
                let name = format!("{}-marks.json", self.book.homework);
                cx.download(name, self.book.write());
            }
            MarkingMsg::Open(text) => {
                self.refusal = self.open(text.as_deref()).err();
                self.opened_files.extend(text);
            }
            MarkingMsg::Delete => {
                self.replace(Markbook::new(&self.book.homework), MarkingNote::Deleted);
                self.opened_files.clear();
            }
            MarkingMsg::Undo => {
                if let Some(NotedChange {
                    mut before, after, ..
                }) = undone
                {
                    // All that anybody has typed since then stays.
                    before.merge(&after, &self.book);
                    self.book = before;
                    self.opened_files.clear();
                }
            }
            MarkingMsg::Refresh => {}
        }

        self.store(&cx.storage);
    }

    fn replace(&mut self, after: Markbook, note: MarkingNote) {
        let before = std::mem::replace(&mut self.book, after.clone());
        self.changes.push(NotedChange {
            note,
            before,
            after,
        });
    }

    fn mark(&mut self, answers: Vec<AnswerHash>, field: MarkField, typed: &str) {
        let mut book = self.book.clone();
        let mut replaced = BTreeSet::new();
        for answer in &answers {
            book.change_mark(answer, |mark| {
                replaced.insert(std::mem::replace(field.of(mark), typed.to_owned()));
            });
        }

        let note = MarkingNote::MadeEqual(answers, field);
        if replaced.len() > 1 {
            return self.replace(book, note);
        }
        // The further letters in that field belong to the same change.
        if let Some(change) = self.changes.last_mut().filter(|change| change.note == note) {
            change.after.merge(&self.book, &book);
        }
        self.book = book;
    }

    fn open(&mut self, text: Option<&str>) -> Result<(), MarkingNote> {
        let file = text
            .and_then(Markbook::read)
            .ok_or(MarkingNote::NoMarkbook)?;
        if file.homework != self.book.homework {
            return Err(MarkingNote::OtherHomework(file.homework));
        }

        let mut book = self.book.clone();
        let note = MarkingNote::Opened {
            marks: file.mark_count(),
            replaced: book.merge(&Markbook::new(&file.homework), &file),
            changes_choices: book.choices != self.book.choices,
        };
        self.replace(book, note);
        Ok(())
    }

    fn follow_other_tabs(&mut self, storage: &Storage) {
        let stored = stored(&self.book.homework, storage);
        if stored == self.stored {
            return;
        }

        let mut book = self.book.clone();
        let replaced = book.merge(&self.stored, &stored);
        if replaced > 0 {
            self.replace(book, MarkingNote::ReplacedByOtherTab(replaced));
        } else if stored.is_empty() {
            self.replace(book, MarkingNote::Deleted);
        } else {
            self.book = book;
        }
        self.stored = stored;
    }

    pub(super) fn retry(&mut self, storage: &Storage) {
        let key = Stored::Marks.of(&self.book.homework);
        if storage.refused_work(key).is_some() {
            self.follow_other_tabs(storage);
            self.store(storage);
        }
    }

    fn store(&mut self, storage: &Storage) {
        let key = Stored::Marks.of(&self.book.homework);
        if self.book == self.stored {
            storage.withdraw(&key);
        } else {
            if self.book.is_empty() {
                storage.forget(key);
            } else {
                storage.keep(key, &self.book.write());
            }
            self.stored = stored(&self.book.homework, storage);
        }
        self.is_kept = self.book == self.stored && (!self.book.is_empty() || storage.works());
    }
}

fn stored(homework: &str, storage: &Storage) -> Markbook {
    let text = storage.recall_stored(&Stored::Marks.of(homework));
    let book = text.as_deref().and_then(Markbook::read);
    book.unwrap_or_else(|| Markbook::new(homework))
}
