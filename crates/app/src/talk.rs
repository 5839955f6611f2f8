//! The run that *Teach* prepares and presents, and the lecture around it.

use std::rc::Rc;

use flotilla_simulator::scenario::{LectureScript, Panel};
use flotilla_timeline::share::{Lecture, Presentation, ShareError, SharedRun, Stop, encode};

use crate::context::Context;
use crate::details::{DetailsState, PRESENTATION};
use crate::host::Clock;
use crate::memory::{LinkedRun, RunMemory};
use crate::screen::Screen;
use crate::session::act::{Act, LectureAct};
use crate::session::{RunId, Session};
use crate::storage::{RunPlace, Shelf, ShelvedText, Storage, Stored};
use crate::unsaved::Unsaved;

const EARLIER_LECTURES: Shelf = Shelf(Stored::EarlierLectures);

/// Something that the lecturer has prepared, and that something else has replaced.
#[derive(Clone)]
pub enum EarlierTalk {
    Lecture(Lecture, ShelvedText),
    Run(SharedRun, ShelvedText),
}

pub(crate) struct DeletedStop {
    run: RunId,
    pub(crate) place: usize,
    stop: Stop,
}

pub(crate) struct Talk {
    deleted: Option<DeletedStop>,
    pub(crate) run: LinkedRun,
    pub(crate) memory: RunMemory,
    pub(crate) details: DetailsState,
    /// The screen to which Escape returns from the audience.
    pub(crate) presented_from: Screen,
    /// The text of the lecture when it was last opened or written.
    written_lecture: String,
    /// The browser's lecture, if this tab may overwrite it: it is an earlier state of the open one, or on the shelf.
    replaceable_lecture: Option<String>,
    /// The state of the open lecture that this tab stored last. If another tab shelves it, the next state replaces it.
    stored_version: Option<ShelvedText>,
    /// The next lecture that opens is a new version of the open one.
    pub(crate) is_editing: bool,
}

impl Talk {
    /// Restores the run, and the lecture of this tab or else the last one that the user changed in this browser.
    pub(crate) fn restore(clock: Clock, storage: &Storage) -> Self {
        let mut run = LinkedRun::new(Session::new(clock));
        let memory = RunMemory::restore(RunPlace::Teach, &mut run, storage);

        let of_tab = storage
            .recall(Stored::LectureOfTab)
            .filter(|text| !text.is_empty());
        let text = of_tab.or_else(|| storage.recall(Stored::Lecture));
        if let Some(lecture) = text.as_ref().and_then(|text| Lecture::parse(text).ok()) {
            // Recalling cannot fail.
            let _ = run
                .session
                .act(Act::Lecture(LectureAct::Recall(Rc::new(lecture))));
        }

        let mut talk = Self {
            deleted: None,
            run,
            memory,
            details: DetailsState::at(PRESENTATION),
            presented_from: Screen::Prepare,
            written_lecture: String::new(),
            replaceable_lecture: text,
            stored_version: None,
            is_editing: false,
        };
        talk.opened_lecture(storage);
        talk
    }

    /// The screen that fits the run.
    pub(crate) fn screen(&self) -> Screen {
        if self.run.session.presenting().is_shown() {
            Screen::Present
        } else {
            Screen::Prepare
        }
    }

    /// Begins or ends the presentation. It begins at its first stop.
    pub(crate) fn set_shown(&self, is_shown: bool) {
        let session = &self.run.session;
        if session.presenting().is_shown() == is_shown {
            return;
        }
        let presentation = Presentation {
            is_shown,
            ..session.presentation()
        };
        // Only the inspector would tell an audience why something is marked.
        if is_shown && presentation.panel != Panel::Inspector.name() {
            session.select(None);
        }
        self.set_presentation(presentation);
    }

    fn set_presentation(&self, presentation: Presentation) {
        // Presenting cannot fail.
        let _ = self
            .run
            .session
            .act(Act::Present(Some(Rc::new(presentation))));
    }

    pub(crate) fn delete_stop(&mut self, place: usize) {
        let mut presentation = self.run.session.presentation();
        if place < presentation.stops.len() {
            let stop = presentation.stops.remove(place);
            self.deleted = Some(DeletedStop {
                run: self.run.session.run_id(),
                place,
                stop,
            });
            self.set_presentation(presentation);
        }
    }

    /// A deleted stop can be put back only into its run, and while its branch exists.
    pub(crate) fn deleted_stop(&self) -> Option<&DeletedStop> {
        let session = &self.run.session;
        let deleted = self.deleted.as_ref()?;
        if deleted.run != session.run_id() {
            return None;
        }

        let branches = &session.time().branches;
        let has_branch = branches
            .iter()
            .any(|branch| branch.id == deleted.stop.branch);
        has_branch.then_some(deleted)
    }

    pub(crate) fn put_stop_back(&mut self) {
        if let Some(deleted) = self.deleted_stop() {
            let mut presentation = self.run.session.presentation();
            presentation.stops.insert(
                deleted.place.min(presentation.stops.len()),
                deleted.stop.clone(),
            );
            self.set_presentation(presentation);
            self.deleted = None;
        }
    }

    /// Only the tab remembers a lecture that was merely opened: it must not replace an unfinished one in the browser.
    pub(crate) fn opened_lecture(&mut self, storage: &Storage) {
        self.written_lecture = self.run.session.lecture().write_with_ticks();
        self.stored_version = None;
        storage.remember(Stored::LectureOfTab, &self.written_lecture);
    }

    /// The open lecture is the user's own, so the browser remembers it.
    pub(crate) fn own_lecture(&mut self) {
        self.written_lecture.clear();
    }

    /// Call this before the `new` lecture opens.
    pub(crate) fn shelve_lecture_for(&mut self, new: &Lecture, cx: &mut Context) {
        let refused = cx.storage.refused_work(Stored::Lecture);
        let stored = shared_lecture(&cx.storage);
        let is_own = refused.is_some() || stored == self.replaceable_lecture;
        let is_new_version = std::mem::take(&mut self.is_editing) && is_own;

        if let Some(text) = refused.as_ref().or(stored.as_ref())
            && !is_new_version
            && *text != new.write_with_ticks()
            && !shelve_lecture(text, &cx.storage)
            && let Ok(old) = Lecture::parse(text)
        {
            cx.ask_about(Unsaved::Lecture { old });
        }
        if refused.is_none() {
            self.replaceable_lecture = stored;
        }
    }

    pub(crate) fn remember(&mut self, cx: &mut Context) {
        let lecture = self.run.session.lecture().write_with_ticks();
        if lecture != self.written_lecture && cx.unsaved.is_empty() {
            cx.storage.keep(Stored::LectureOfTab, &lecture);
            self.share_lecture(lecture.clone(), &cx.storage);
            self.written_lecture = lecture;
        }
        self.memory.write(&self.run, cx);
    }

    pub(crate) fn retry(&mut self, storage: &Storage) {
        if let Some(lecture) = storage.refused_work(Stored::Lecture) {
            self.share_lecture(lecture, storage);
        }
        self.memory.retry(storage);
    }

    /// Makes this the lecture of the browser.
    fn share_lecture(&mut self, lecture: String, storage: &Storage) {
        // Another tab may have stored its lecture, and may be closed by now.
        let stored = shared_lecture(storage);
        if stored != self.replaceable_lecture
            && let Some(other) = stored.filter(|other| *other != lecture)
            && !shelve_lecture(&other, storage)
        {
            return storage.postpone(Stored::Lecture, lecture);
        }
        if !storage.keep(Stored::Lecture, &lecture) {
            return;
        }

        if let Some(outdated) = self.stored_version.take() {
            outdated.remove(storage);
        }
        // A lecture that is on the shelf already was put there on purpose, and stays.
        if !EARLIER_LECTURES.texts(storage).contains(&lecture) {
            self.stored_version = Some(EARLIER_LECTURES.with(lecture.clone()));
        }
        self.replaceable_lecture = Some(lecture);
    }

    /// Call this when the user deletes something. If it is also the browser's lecture, it must not be shelved again.
    pub(crate) fn give_up(&mut self, deleted: &ShelvedText, storage: &Storage) {
        if let Some(stored) = shared_lecture(storage)
            && EARLIER_LECTURES.with(stored.clone()) == *deleted
        {
            self.replaceable_lecture = Some(stored);
        }
    }

    pub(crate) fn has_earlier(storage: &Storage) -> bool {
        [Stored::EarlierLectures, Stored::EarlierTeachRuns]
            .into_iter()
            .any(|shelf| storage.recall(shelf).is_some())
    }

    pub(crate) fn earlier(storage: &Storage) -> Vec<EarlierTalk> {
        let texts = EARLIER_LECTURES.texts(storage).into_iter();
        let lectures = texts.filter_map(|text| {
            let lecture = Lecture::parse(&text).ok()?;
            Some(EarlierTalk::Lecture(lecture, EARLIER_LECTURES.with(text)))
        });
        let runs = RunPlace::Teach.shelved_runs(storage).into_iter();
        let runs = runs.map(|(run, link)| EarlierTalk::Run(run, link));
        lectures.chain(runs).collect()
    }

    /// A link that opens the presentation at `stop`, or at the playhead if that stop does not exist.
    pub(crate) fn link_to_stop(&self, stop: usize) -> Result<String, ShareError> {
        let session = &self.run.session;
        if let Some(place) = session.place_in_lecture() {
            return self.link_to_lecture(place, Some(stop));
        }
        let mut shared = session.shared();
        shared.selected = None;
        shared
            .presentation
            .get_or_insert_with(|| session.presentation())
            .is_shown = true;
        shared.go_to_stop(stop);
        encode(&shared)
    }

    /// A link that opens a run of the lecture before an audience at this stop, or for preparing where it was left.
    pub(crate) fn link_to_lecture(
        &self,
        place: usize,
        stop: Option<usize>,
    ) -> Result<String, ShareError> {
        let mut lecture = self.run.session.lecture();
        if let Some((run, stop)) = lecture.runs.get_mut(place).zip(stop) {
            run.presentation.get_or_insert_default().is_shown = true;
            run.go_to_stop(stop);
        }
        lecture.encode(place)
    }
}

/// The lecture that other tabs see, even if the browser has refused a newer one from this tab.
fn shared_lecture(storage: &Storage) -> Option<String> {
    storage.recall_stored(&Stored::Lecture.into())
}

/// Returns `false` if the browser refuses it. A lecture without runs is not worth keeping.
fn shelve_lecture(text: &str, storage: &Storage) -> bool {
    if LectureScript::parse(text).is_err() {
        return true;
    }

    let mut texts = EARLIER_LECTURES.texts(storage);
    texts.retain(|other| other != text);
    texts.insert(0, text.to_owned());
    EARLIER_LECTURES.store(&texts, storage)
}
