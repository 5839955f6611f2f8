//! Opens a lesson: one of the course, which is fetched first, or a custom one that came as a file or a link.

use std::sync::Arc;

use yew::platform::spawn_local;

use super::controller::Controller;
use super::progress::{Progress, key};
use super::reading::Reading;
use super::shelf;
use crate::raft::Time;
use crate::scenario::lesson::{Task, deal};
use crate::scenario::{Scenario, parse, write};
use crate::ui::frame::files::{is_return, is_same, is_told_of_a_run};
use crate::ui::session::act::Act;
use crate::ui::session::is_bare;
use crate::ui::widgets::hooks::Store;

/// The storage key, before a lesson's id, of its last open card. For a custom lesson, its text follows the card's id on
/// the next line.
const LAST_CARD: &str = "flotilla-card-";
/// The storage key with which pages without lessons marked a visit.
const TOUR: &str = "flotilla-tour";

impl Controller {
    /// Opens the first lesson on a first visit, unless the reader or a script uses the page before it has loaded.
    pub(super) fn welcome(&self) {
        let has_visited = Progress::load().is_some() || Store::Browser.recall(TOUR).is_some();
        // A browser that stores nothing would be welcomed on every visit.
        if has_visited || is_told_of_a_run() || !Progress::default().store() {
            return;
        }
        let first = shelf::ids().next().unwrap_or_default();
        self.load(first.to_owned(), |controller, lesson| {
            match is_bare(&controller.session.shared(None).branches) {
                true => {
                    controller.open_fetched(lesson, None);
                    controller.play_to_question();
                }
                false => controller.open_lab(),
            }
        });
    }

    /// Plays the run from its start to the moment of the open card.
    fn play_to_question(&self) {
        if let Some(reading) = self.reading() {
            self.state.borrow_mut().is_welcome = true;
            self.perform(vec![
                Act::Seek(Time::ZERO),
                Act::PlayUntil(reading.opens_at()),
            ]);
        }
    }

    /// Opens a lesson of the course.
    pub(super) fn fetch(&self, id: String, card: Option<String>) {
        self.load(id, move |controller, lesson| {
            controller.open_fetched(lesson, card.as_deref())
        });
    }

    /// Fetches a lesson, and calls `then` if the reader still waits for it.
    fn load(&self, id: String, then: impl FnOnce(&Self, Result<Arc<Scenario>, String>) + 'static) {
        self.change(|state| {
            (state.loading, state.error) = (Some(id.clone()), None);
            (state.shows_contents, state.recap) = (false, None);
        });
        let controller = self.clone();
        spawn_local(async move {
            let lesson = shelf::lesson(&id).await;
            if controller.state.borrow().loading.as_ref() == Some(&id) {
                then(&controller, lesson);
            }
        });
    }

    fn open_fetched(&self, lesson: Result<Arc<Scenario>, String>, card: Option<&str>) {
        match lesson.and_then(|lesson| self.read(lesson, card, None, false)) {
            Ok((reading, acts)) => {
                self.ask_for_student(&reading, false);
                self.show_card(&reading, acts);
            }
            Err(why) => self.fail(why),
        }
    }

    /// Opens the lesson of the shown run, which came from a file, a link or the last visit. If somebody has acted on the
    /// run, it stays in the lab, and the card waits behind *Back to the lesson*.
    pub(super) fn open_run(&self, run: Arc<Scenario>, has_acted: bool) {
        let Some(lesson) = &run.lesson else { return };
        let before = self.reading();
        let is_reload = before.is_none() && is_return();
        let is_open = before.is_some_and(|reading| reading.lesson() == &**lesson);
        if is_open && has_acted {
            return;
        }
        self.state.borrow_mut().is_repeating = false;
        let stored = Store::Browser.recall(&format!("{LAST_CARD}{}", lesson.id));
        let stored = stored.unwrap_or_default();
        let (card, text) = stored.split_once('\n').unwrap_or((&stored, ""));
        let card =
            Some(card.to_owned()).filter(|card| (has_acted || is_reload) && !card.is_empty());
        let (id, stored) = (lesson.id.clone(), parse(text).ok().map(Arc::new));
        let controller = self.clone();
        spawn_local(async move {
            // In links of older pages, the run of a task lacks the author's later steps. The stored text has them, unless
            // the author has changed the lesson since.
            let is_source = |written: &Arc<Scenario>| {
                let dealt = deal(written, run.seed);
                dealt.lesson == run.lesson && (has_acted || is_same(&dealt, &run))
            };
            let of_course = shelf::lesson(&id).await.ok().filter(is_source);
            let is_custom = of_course.is_none();
            let written = of_course.or(stored.filter(is_source)).unwrap_or_else(|| {
                let mut written = Scenario::clone(&run);
                written.steps.retain(|step| step.line != 0);
                Arc::new(written)
            });
            let shown = controller.session.lesson();
            if !shown.is_some_and(|(shown, _)| Arc::ptr_eq(&shown, &run)) {
                return;
            }
            let seed = has_acted.then_some(written.seed);
            match controller.read(written, card.as_deref(), seed, is_custom) {
                Ok((reading, acts)) => {
                    controller.ask_for_student(&reading, has_acted);
                    match has_acted {
                        true => controller.set_card(&reading),
                        false => controller.show_card(&reading, acts),
                    }
                    controller.update.force_update();
                }
                Err(why) => controller.fail(why),
            }
        });
    }

    /// Prepares the card with this id, or else the first card not yet seen. Without a `seed`, it draws one of the lesson's.
    fn read(
        &self,
        written: Arc<Scenario>,
        card: Option<&str>,
        seed: Option<u64>,
        is_custom: bool,
    ) -> Result<(Reading, Vec<Act>), String> {
        let lesson = written.lesson.clone().ok_or("this is no lesson")?;
        let place = lesson.cards.iter().position(|other| match card {
            Some(card) => other.id == card,
            None => self
                .state
                .borrow()
                .progress
                .of(&key(&lesson.id, &other.id))
                .is_none(),
        });
        let seed = seed.unwrap_or_else(|| {
            let count = lesson.seeds.end() - lesson.seeds.start() + 1;
            lesson.seeds.start() + (js_sys::Math::random() * count as f64) as u64
        });
        Reading::new(written, seed, place.unwrap_or_default(), is_custom)
    }

    /// Makes this the open card, and shows its run.
    pub(super) fn show_card(&self, reading: &Reading, acts: Vec<Act>) {
        self.set_card(reading);
        self.perform(acts);
        self.on_select.emit(reading.selection());
        // A card without a question or a task counts as known once it is seen.
        if matches!(reading.card().task, Task::Look(_)) {
            self.record(reading, true);
        }
    }

    /// Makes this the open card, without touching the run.
    fn set_card(&self, reading: &Reading) {
        let mut last = reading.card().id.clone();
        if reading.is_custom {
            last = format!("{last}\n{}", write(&reading.written));
        }
        Store::Browser.remember(&format!("{LAST_CARD}{}", reading.lesson().id), &last);
        shelf::remember_seed(reading.lesson(), reading.seed());
        let mut state = self.state.borrow_mut();
        state.recap = None;
        (state.answered).retain(|other| Arc::ptr_eq(&other.written, &reading.written));
        state.reading = Some(reading.clone());
        (state.loading, state.error, state.hand_in) = (None, None, None);
        (state.shows_contents, state.is_welcome) = (false, false);
    }

    /// Abandons the lesson that is being fetched, or the error of one that failed.
    pub(super) fn stop_loading(&self) {
        let mut state = self.state.borrow_mut();
        let abandoned = (state.loading.take(), state.error.take());
        drop(state);
        if abandoned != (None, None) {
            self.update.force_update();
        }
    }

    pub(super) fn fail(&self, why: String) {
        self.change(|state| (state.loading, state.error) = (None, Some(why)));
    }
}
