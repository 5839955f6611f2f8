//! Opens and saves lectures, and copies links to them.

use std::rc::Rc;

use super::note::Note;
use super::opening::TEXT;
use super::work::Work;
use super::{links, name};
use crate::scenario::{self, Error};
use crate::timeline::share::Lecture;
use crate::ui::frame::presentation;
use crate::ui::session::Session;
use crate::ui::session::act::{Act, LectureAct};
use crate::ui::widgets::download;
use crate::ui::widgets::hooks::Store;

/// The mistakes in the text of a scenario or a lecture.
pub(super) fn errors_in(text: &str) -> Vec<Error> {
    let errors = match scenario::is_lecture(text) {
        true => scenario::LectureScript::parse(text).err(),
        false => scenario::parse(text).err(),
    };
    errors.unwrap_or_default()
}

/// `true` if a scenario file would lose a part of the shown run's lecture or presentation.
pub(super) fn needs_lecture(session: &Session) -> bool {
    let of = presentation::of_run(session);
    session.place_in_lecture().is_some()
        || !(of.stops.is_empty() && of.panel.is_empty())
        || !of.title.is_empty() && of.title != session.script().title
}

impl Work {
    /// Shows the first run of a file, and the tab that lists all of them.
    pub(super) fn open_lecture_file(&self, text: &str, lecture: Lecture) {
        Store::Tab.remember(TEXT, text);
        self.editing.set(false);
        links::show("");
        self.open_lecture(lecture, 0);
        self.on_prepare.emit(());
    }

    pub(super) fn open_lecture(&self, lecture: Lecture, shown: usize) {
        self.memory.write();
        self.memory.opened(&lecture.runs[shown]);
        self.on_select.emit(None);
        self.forget();
        self.on_act
            .emit(Act::Lecture(LectureAct::Open(Rc::new(lecture), shown)));
        self.memory.opened_lecture();
    }

    /// The author's own text, with its comments, for as long as it says the same.
    pub(super) fn lecture_text(lecture: &Lecture) -> String {
        let text = lecture.write();
        let is_same = |own: &String| Lecture::parse(own).is_ok_and(|own| own.write() == text);
        Store::Tab.recall(TEXT).filter(is_same).unwrap_or(text)
    }

    pub(super) fn save_lecture(lecture: &Lecture) {
        download::text(&name::of_lecture(lecture), &Self::lecture_text(lecture));
    }

    /// Copies a link that opens a run of the lecture before an audience at this stop, or in the lab where it was left.
    pub(super) fn copy_lecture(&self, place: usize, stop: Option<usize>) {
        let mut lecture = self.session.lecture();
        if let Some((run, stop)) = lecture.runs.get_mut(place).zip(stop) {
            run.presentation.get_or_insert_default().is_shown = true;
            run.go_to_stop(stop);
        }
        match lecture.encode(place) {
            Ok(fragment) => self.copy_fragment(&fragment),
            Err(why) => self.say(Note::NoLink(why)),
        }
    }
}
