//! Keeps the runs that others replace, deletes earlier work, and deals with the work that the browser has refused.

use flotilla_timeline::share::Lecture;

use super::App;
use crate::file_name;
use crate::memory::is_prepared;
use crate::session::act::{Act, LectureAct};
use crate::storage::RunPlace;
use crate::unsaved::{Unsaved, UnsavedAnswer};

const LOGS_FILE: &str = "flotilla-logs.txt";

impl App {
    /// The work about which the page asks.
    pub fn unsaved(&self) -> Option<&Unsaved> {
        self.cx.unsaved.first()
    }

    /// `true` while the browser lacks something that the user has made. A frame stores nothing by design.
    pub fn has_lost_work(&self) -> bool {
        self.cx.storage.has_lost_work() && !self.cx.host.is_embedded()
    }

    /// `true` if the browser should ask before the page closes, because a student or a lecturer would lose work.
    pub fn asks_before_leaving(&self) -> bool {
        self.has_lost_work() && self.cx.storage.has_lost_coursework()
    }

    /// The name of the work about which [`Sheet::DeleteEarlier`](crate::screen::Sheet::DeleteEarlier) asks.
    pub fn work_to_delete(&self) -> Option<&str> {
        self.work_to_delete.as_ref().map(|(name, _)| name.as_str())
    }

    pub(super) fn delete_earlier(&mut self) {
        self.cx.sheet = None;
        if let Some((_, text)) = self.work_to_delete.take() {
            text.remove(&self.cx.storage);
            self.talk.give_up(&text, &self.cx.storage);
            self.composer.read_shelf(&self.cx);
            self.retry_refused();
        }
    }

    /// This tab or another one may have made room. While the page asks about unsaved work, nothing may overwrite that.
    pub(super) fn retry_refused(&mut self) {
        if self.cx.host.is_embedded() || !self.cx.unsaved.is_empty() {
            return;
        }

        let storage = &self.cx.storage;
        storage.retry();
        self.talk.retry(storage);
        self.composer.retry(&self.cx);
        self.grading.retry(storage);
        self.lab_memory.retry(storage);
    }

    pub(super) fn shelve_replaced_runs(&mut self) {
        self.lab_memory.shelve_replaced(&self.lab, &mut self.cx);
        self.talk
            .memory
            .shelve_replaced(&self.talk.run, &mut self.cx);
    }

    pub(super) fn answer_about_unsaved(&mut self, answer: UnsavedAnswer) {
        if self.cx.unsaved.is_empty() {
            return;
        }
        let unsaved = self.cx.unsaved.remove(0);

        if answer == UnsavedAnswer::Save {
            let (name, text) = self.file_of(&unsaved);
            self.cx.download(name, text);
        }
        match (answer, unsaved) {
            (UnsavedAnswer::Keep, unsaved) => self.return_to(&unsaved),
            (_, Unsaved::Run { .. } | Unsaved::Lecture { .. }) => {}
            (_, Unsaved::Homework { new }) => self.composer.replace_anyway(new, &self.cx),
            (_, Unsaved::Logs { new }) => self.exam.show_logs(new, &mut self.cx),
        }
    }

    /// The name and the text of a file with the old work.
    fn file_of(&self, unsaved: &Unsaved) -> (String, String) {
        let of_lecture = |lecture: &Lecture| (file_name::of_lecture(lecture), lecture.write());
        match unsaved {
            Unsaved::Run { old, .. } if is_prepared(old) => of_lecture(&Lecture {
                title: String::new(),
                runs: vec![old.clone()],
            }),
            Unsaved::Run { old, .. } => {
                let script = old.branches[old.shown].clone();
                (file_name::of(&script, "toml"), self.sources.of_run(script))
            }
            Unsaved::Lecture { old } => of_lecture(old),
            Unsaved::Homework { .. } => {
                let old = &self.composer.draft;
                (file_name::of_title(&old.title), old.write())
            }
            Unsaved::Logs { .. } => (LOGS_FILE.to_owned(), self.exam.question.text.clone()),
        }
    }

    fn return_to(&mut self, unsaved: &Unsaved) {
        let (place, act) = match unsaved {
            Unsaved::Run { place, .. } => (*place, Act::LastRun),
            Unsaved::Lecture { .. } => (RunPlace::Teach, Act::Lecture(LectureAct::Undo)),
            Unsaved::Homework { .. } | Unsaved::Logs { .. } => return,
        };
        let session = match place {
            RunPlace::Lab => &self.lab.session,
            RunPlace::Teach => &self.talk.run.session,
        };
        self.failure = session.act(act).err();
        // The user has made nothing of the run that they leave.
        session.take_replaced();

        if self.shows(&self.talk.run.session) {
            self.cx.show(self.talk.screen());
        }
    }
}
