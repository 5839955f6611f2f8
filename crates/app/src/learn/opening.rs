//! Opens a lesson: one of the course, which is fetched first, a built-in worksheet, or a custom one that came as a file or a link.

use std::sync::Arc;

use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::replacement;
use flotilla_simulator::scenario::lesson::Task;
use flotilla_simulator::scenario::{Scenario, Step};
use flotilla_timeline::share::SharedRun;

use super::library::Library;
use super::progress::key;
use super::reading::LessonState;
use super::{Learn, challenge, library, practice};
use crate::context::Context;
use crate::effect::SiteFile;
use crate::note::Note;
use crate::route::CardRoute;
use crate::screen::Screen;

/// A lesson that stands in the card's place without being open.
pub struct PendingLesson {
    pub(super) route: CardRoute,
    /// The run from a file, a link or the lab, whose lesson this is.
    run: Option<Box<SharedRun>>,
    /// The error message for the reader. `None` while the lesson is on its way.
    pub failure: Option<String>,
}

impl PendingLesson {
    fn is_ready(&self, library: &Library) -> bool {
        let is_loading = library::find(&self.route.lesson)
            .is_some_and(|lesson| library.awaits(SiteFile::Lesson(lesson.id)));
        // The files of the course bring the translations of the worksheets.
        let lacks_translations = self.worksheet().is_some() && library.is_loading();
        self.failure.is_none() && !is_loading && !lacks_translations
    }

    /// The worksheet to practise. Under its own `id`, a custom lesson is homework.
    fn worksheet(&self) -> Option<ReadyWorksheet> {
        let id = &self.route.lesson;
        let from_learn = ReadyWorksheet::with_id(id).filter(|_| !self.route.is_custom);
        from_learn.or(ReadyWorksheet::with_practice_id(id))
    }
}

impl Learn {
    /// Shows the card that an address names.
    pub(crate) fn open(&mut self, route: CardRoute, cx: &mut Context) {
        self.remember(cx);
        self.is_repeating = false;

        if self.show_in_open_lesson(&route, cx) {
            return;
        }
        if route.is_custom && ReadyWorksheet::with_practice_id(&route.lesson).is_none() {
            self.open_stored(route, cx);
        } else {
            self.open_anew(route, cx);
        }
    }

    /// Shows the card that the address of a review names. Only the lessons of the course have reviews.
    pub(crate) fn open_in_review(&mut self, route: CardRoute, cx: &mut Context) {
        if library::find(&route.lesson).is_none() {
            return self.open(route, cx);
        }

        self.remember(cx);
        if !(self.is_repeating && self.show_in_open_lesson(&route, cx)) {
            self.repeat(route, cx);
        }
    }

    /// Asks the question of a card again, with a new seed.
    pub(super) fn repeat(&mut self, route: CardRoute, cx: &mut Context) {
        self.await_lesson(route, None, cx);
        self.is_repeating = true;
        self.open_pending(cx);
    }

    /// Shows a card of the open lesson with its seed and its answer. Returns `false` for any other card.
    fn show_in_open_lesson(&mut self, route: &CardRoute, cx: &mut Context) -> bool {
        let Some(open) = self.reading.clone() else {
            return false;
        };
        if open.lesson.id != route.lesson || open.is_custom != route.is_custom {
            return false;
        }
        let mut cards = open.lesson.cards.iter();
        let Some(place) = cards.position(|card| card.id == route.card) else {
            return false;
        };

        self.pending = None;
        if place == open.place && self.session.is_card() && !open.is_watched {
            cx.show(Screen::Card);
        } else {
            self.go(&open, place, cx);
        }
        true
    }

    /// Opens a card of a custom lesson that the browser has stored.
    fn open_stored(&mut self, route: CardRoute, cx: &mut Context) {
        practice::set_apart(&route.lesson, &self.storage);
        let Some(written) = library::stored_lesson(&route.lesson, &self.storage) else {
            self.show_contents(cx);
            cx.note = Some(Note::AsksForLesson);
            return;
        };

        cx.show(Screen::Card);
        if let Err(why) = self.resume_custom(written, &route.card, cx) {
            self.fail(route, why);
        }
    }

    /// Fetches again what has failed.
    pub(super) fn retry(&mut self, cx: &mut Context) {
        match &self.pending {
            Some(pending) if cx.screen() == Screen::Card => {
                let route = pending.route.clone();
                if self.is_repeating {
                    self.repeat(route, cx);
                } else {
                    self.open(route, cx);
                }
            }
            Some(_) | None => self.library.request_lessons(cx),
        }
    }

    /// A built-in worksheet has its texts in one language.
    pub(crate) fn translate(&mut self, cx: &mut Context) {
        self.remember(cx);
        if let Some(card) = self.reading.take_if(|card| card.is_practice())
            && cx.screen() == Screen::Card
        {
            self.open_anew(card.route(), cx);
        }
        if cx.screen() == Screen::Contents {
            self.look_at_storage(cx.lang);
        }
    }

    /// `true` for a run of the open lesson. The run of a card with its own scenario may have only the lesson's title.
    pub fn is_source_of(&self, run: &Scenario) -> bool {
        self.reading.as_ref().is_some_and(|card| match &run.lesson {
            Some(lesson) => lesson.id == card.lesson.id,
            None => run.title == card.written.title,
        })
    }

    /// Opens a card of the course with a new seed.
    pub(super) fn open_anew(&mut self, route: CardRoute, cx: &mut Context) {
        let replaced = replacement(&key(&route.lesson, &route.card)).or(replacement(&route.lesson));
        let route = replaced.map_or(route, |new| {
            let (lesson, card) = new.split_once('/').unwrap_or((new, ""));
            CardRoute::of_course(lesson, card)
        });
        if challenge::is_unknown(&route) {
            self.show_challenges(cx);
            self.is_unknown_challenge = true;
            return;
        }

        self.await_lesson(route, None, cx);
        self.open_pending(cx);
    }

    /// Prepares to open the lesson of a run; [`Self::open_pending`] opens it. If the run has steps of the user, they
    /// become the attempt at the lesson's last open card.
    pub(crate) fn await_run(&mut self, run: SharedRun, resumes: bool, cx: &mut Context) {
        self.remember(cx);
        let Some(lesson) = run.branches[run.shown]
            .lesson
            .as_ref()
            .map(|lesson| lesson.id.clone())
        else {
            return;
        };
        let card = if resumes {
            library::last_card(&lesson, &self.storage)
        } else {
            String::new()
        };
        self.await_lesson(
            CardRoute {
                lesson,
                card,
                is_custom: true,
            },
            Some(Box::new(run)),
            cx,
        );
    }

    pub(super) fn await_lesson(
        &mut self,
        route: CardRoute,
        run: Option<Box<SharedRun>>,
        cx: &mut Context,
    ) {
        practice::set_apart(&route.lesson, &self.storage);
        cx.show(Screen::Card);
        self.is_repeating = false;
        if let Some(lesson) = library::find(&route.lesson) {
            self.library.request(SiteFile::Lesson(lesson.id), cx);
        }

        let pending = PendingLesson {
            route,
            run,
            failure: None,
        };
        if pending.worksheet().is_some() {
            self.library.request_lessons(cx);
        }
        self.pending = Some(pending);
    }

    /// Opens the awaited lesson, unless its file is still on its way.
    pub(crate) fn open_pending(&mut self, cx: &Context) {
        let ready = self
            .pending
            .take_if(|pending| pending.is_ready(&self.library));
        let Some(pending) = ready else {
            return;
        };

        let worksheet = pending.worksheet();
        let PendingLesson { route, run, .. } = pending;
        let opened = match (run, worksheet) {
            (Some(run), _) => self.open_run(&route, *run, cx),
            (None, Some(worksheet)) => self.open_worksheet(worksheet, &route.card, cx),
            (None, None) => self.open_fetched(&route, cx),
        };
        if let Err(why) = opened {
            self.fail(route, why);
        }
    }

    fn open_fetched(&mut self, route: &CardRoute, cx: &Context) -> Result<(), String> {
        let id = library::find(&route.lesson).ok_or(&route.lesson)?.id;
        let Some(written) = self.library.scenario(id) else {
            let failure = self.library.failure(SiteFile::Lesson(id));
            return Err(failure.unwrap_or_default());
        };

        let card = self.read(written, &route.card, None, false, cx)?;
        self.begin(card, true, cx);
        Ok(())
    }

    /// Without a `card`, it opens the last one.
    fn open_worksheet(
        &mut self,
        worksheet: ReadyWorksheet,
        card: &str,
        cx: &Context,
    ) -> Result<(), String> {
        let last = library::last_card(&worksheet.practice_id(), &self.storage);
        let card = if card.is_empty() { &last } else { card };
        self.resume_custom(worksheet.practice(cx.lang)?, card, cx)
    }

    /// Opens a card of a custom lesson with its last seed, for the student who last worked on it.
    fn resume_custom(&mut self, written: Scenario, card: &str, cx: &Context) -> Result<(), String> {
        let lesson = written.lesson.as_ref();
        let seed = lesson.map(|lesson| library::last_seed(lesson, &self.storage));
        let card = self.read(Arc::new(written), card, seed, true, cx)?;
        self.begin(card, true, cx);
        Ok(())
    }

    fn open_run(&mut self, route: &CardRoute, run: SharedRun, cx: &Context) -> Result<(), String> {
        let script = &run.branches[run.shown];
        let has_acts = script.steps.iter().any(Step::is_by_user);
        let (written, is_custom) = self.library.source_of(script, &route.lesson, &self.storage);
        let card = if has_acts {
            card_of_attempt(&written, script, &route.card)
        } else {
            &route.card
        };
        let seed = has_acts.then_some(script.seed);
        let card = self.read(written.clone(), card, seed, is_custom, cx)?;
        if has_acts {
            self.homework.adopt_attempt(&card, run, cx);
        }
        self.begin(card, has_acts || !route.card.is_empty(), cx);
        Ok(())
    }

    fn begin(&mut self, card: LessonState, is_return: bool, cx: &Context) {
        self.homework.begin(&card, is_return, cx);
        self.show_card(card);
    }

    /// Prepares the card with this id, or else the one at which the reader goes on. Without a `seed`, it draws one
    /// of the lesson's.
    fn read(
        &self,
        written: Arc<Scenario>,
        card: &str,
        seed: Option<u64>,
        is_custom: bool,
        cx: &Context,
    ) -> Result<LessonState, String> {
        let lesson = written.lesson.clone().ok_or("this is no lesson")?;
        let place = match card {
            "" => self.progress.first_open(&lesson),
            card => lesson.cards.iter().position(|other| other.id == card),
        };
        let count = lesson.seeds.end() - lesson.seeds.start() + 1;
        let drawn = lesson.seeds.start() + cx.host.random_below(count);
        LessonState::new(
            written,
            seed.unwrap_or(drawn),
            place.unwrap_or(0),
            is_custom,
        )
    }

    pub(super) fn fail(&mut self, route: CardRoute, why: String) {
        self.pending = Some(PendingLesson {
            route,
            run: None,
            failure: Some(why),
        });
    }
}

/// The id of the `last` open card, unless the attempt is in the scenario of another task.
fn card_of_attempt<'a>(written: &'a Scenario, attempt: &Scenario, last: &'a str) -> &'a str {
    let cards = written.lesson.iter().flat_map(|lesson| &lesson.cards);
    let mut tasks = cards.filter(|card| {
        matches!(card.task, Task::Do { .. })
            && card.scenario.as_deref().is_some_and(|scenario| {
                scenario.seed == attempt.seed && scenario.config == attempt.config
            })
    });

    if tasks.clone().any(|card| card.id == last) {
        return last;
    }
    tasks.next().map_or(last, |card| &card.id)
}
