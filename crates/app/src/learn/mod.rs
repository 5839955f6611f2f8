//! *Learn*: the list of lessons, the recaps, and the open card with its run. A card asks the reader to predict
//! something, sets a task, or shows a moment.

mod answered_before;
mod attack;
mod challenge;
mod cover;
mod detour;
mod experiment;
mod frame;
mod homework;
pub mod library;
mod navigation;
mod opening;
mod path;
mod practice;
mod progress;
mod progress_file;
mod reading;
mod recap;
mod stored_work;
mod work_transfer;

use std::rc::Rc;

pub use attack::{ShownAttack, StepState};
pub use cover::{Cover, CoverPicture};
pub use experiment::{NotesMsg, moment_caption};
use flotilla_course::challenge::action_count;
use flotilla_course::{AnswerRun, LessonSeries, SearchIndex, ServerQuestion, TOUR};
use flotilla_raft::NodeSet;
use flotilla_simulator::scenario::lesson::{AllowedVerbs, PicturePart, Show};
use flotilla_text::i18n::Lang;
pub use frame::Embedding;
pub use homework::{HandIn, Homework, WorkSummary};
use library::Library;
pub use navigation::NextStop;
pub use opening::PendingLesson;
use path::OpenedLesson;
pub use path::PathPart;
pub use progress::{CardStatus, ChallengeResult, ReaderProgress, key};
use progress_file::OwnWork;
pub use progress_file::{FileRefusal, ProgressNews, WorkTally};
pub use reading::{Choice, LessonState, NextAction};
pub use recap::Tile;
pub use stored_work::Student;
pub use work_transfer::UncountedWork;

use crate::context::Context;
use crate::effect::SiteFile;
use crate::exam::ExamMsg;
use crate::host::PageHost;
use crate::note::Note;
use crate::route::{CardRoute, Route};
use crate::screen::{Screen, Sheet};
use crate::session::Session;
use crate::session::act::Act;
use crate::session::selection::Selection;
use crate::storage::{Storage, Stored};

pub enum LearnMsg {
    /// Opens a card of the course with a new seed.
    Open(CardRoute),
    /// Shows the tour to an audience, from its first card.
    PresentTour,
    /// Plays the run that shows an answer.
    Watch(AnswerRun),
    /// Goes through the questions that are due.
    Review,
    OpenTile(usize),
    /// Goes to the card with this index.
    GoTo(usize),
    /// Names the student at the browser: an earlier one, or somebody else.
    Identify(Option<Student>),
    /// The student does the homework in the frame, although nothing is stored there.
    StayInFrame,
    Card(CardMsg),
    /// Has the words as far as they are typed.
    Search(String),
    ShowSearch,
    ExportProgress,
    /// Has the text of the chosen file, unless it is unreadable.
    ImportProgress(Option<String>),
    /// Opens the dialog that names what would be deleted.
    AskToDelete,
    DeleteProgress {
        with_homework: bool,
    },
    /// Fetches the files again that have failed.
    Retry,
    DismissInvitation,
    /// Opens the lesson that a script has loaded.
    OpenLoaded,
}

pub enum CardMsg {
    Answer(Choice),
    PlayAgain,
    PlaySlower,
    WhatIf,
    /// Plays the attack with this index on the open step, or else the step's own run.
    Attack(Option<usize>),
    /// The reader has tried the open puzzle to its end.
    Conclude,
    Hint,
    StartAgain,
    /// The main button.
    GoOn,
    /// Shows the run with which the student has solved the open task.
    ReturnToSolution,
    /// Has the student's name as far as it is typed.
    Sign(String),
    /// Has the name for which the exercises are made.
    GiveName(String),
    Exercise(ExamMsg),
    /// Shows the student what they would hand in.
    ShowWork,
    HandIn(String),
    Notes(NotesMsg),
    /// Shows the work as a page to print, or with `false` the card again.
    ShowReport(bool),
}

pub struct Learn {
    host: Rc<dyn PageHost>,
    storage: Storage,
    pub(crate) session: Session,
    pub library: Library,
    pub progress: ReaderProgress,
    /// The open card. It stays while the reader is elsewhere.
    pub reading: Option<LessonState>,
    /// The other answered cards of the same lesson.
    answered: Vec<LessonState>,
    pub pending: Option<PendingLesson>,
    /// An audience sees the cards, until the user leaves them.
    pub(crate) has_audience: bool,
    /// *Next* leads to the next due question instead of the next card.
    is_repeating: bool,
    /// The question of *Be the server* that a review has reached. The `App` takes it, and opens it.
    pub(crate) due_question: Option<&'static ServerQuestion>,
    /// The run has reached the goal of the open task, and that is on record.
    is_solved: bool,
    pub homework: Homework,
    /// `None` unless the page is embedded.
    pub frame: Option<Embedding>,
    /// `None` while the recap loads.
    pub recap: Option<Result<Vec<Tile>, String>>,
    pub search: String,
    /// The address has named a challenge that does not exist, and the map says so.
    pub is_unknown_challenge: bool,
    /// The student's work in this browser, when the first screen of *Learn* last looked at it.
    pub stored: WorkTally,
    opened: Vec<OpenedLesson>,
    /// The outcome of the last export, import or deletion.
    pub news: Option<ProgressNews>,
    /// The lab invites the reader to the tour.
    pub invites: bool,
}

impl Learn {
    /// Somebody who `follows_link` has come for its content, and gets no invitation.
    pub(crate) fn restore(follows_link: bool, cx: &Context) -> Self {
        let storage = cx.storage.clone();
        let progress = ReaderProgress::load(&storage);
        let has_visited = progress.is_some() || storage.recall(Stored::Visited).is_some();
        Self {
            // A browser that stores nothing would invite on every visit.
            invites: !has_visited && !follows_link && storage.works(),
            host: cx.host.clone(),
            storage,
            session: Session::new(cx.host.clock()),
            library: Library::default(),
            progress: progress.unwrap_or_default(),
            reading: None,
            answered: Vec::new(),
            pending: None,
            has_audience: false,
            is_repeating: false,
            due_question: None,
            is_solved: false,
            homework: Homework::default(),
            frame: cx.host.is_embedded().then(Embedding::default),
            recap: None,
            search: String::new(),
            is_unknown_challenge: false,
            stored: WorkTally::default(),
            opened: Vec::new(),
            news: None,
        }
    }

    /// The address of the card's screen.
    pub fn route(&self) -> Route {
        let pending = self.pending.as_ref().map(|pending| pending.route.clone());
        let card = pending.or_else(|| self.reading.as_ref().map(LessonState::route));
        match card {
            Some(card) if self.is_repeating => Route::Review(card),
            Some(card) => Route::Card(card),
            None => Route::Contents,
        }
    }

    /// The open card, unless a message or a question for the student stands in its place.
    pub fn shown_card(&self) -> Option<&LessonState> {
        let is_covered = self.pending.is_some()
            || self.leads_out_of_frame()
            || !self.homework.earlier_students.is_empty();
        if is_covered {
            None
        } else {
            self.reading.as_ref()
        }
    }

    /// An address or a dropped file can replace the presented tour by another lesson.
    pub(crate) fn presents_tour(&self) -> bool {
        self.has_audience && matches!(self.route(), Route::Card(card) if card.lesson == TOUR.id)
    }

    /// `true` if the shown card is an exercise, which has no run.
    pub fn shows_exercise(&self) -> bool {
        self.shown_card()
            .is_some_and(|state| state.card().task.is_exercise())
    }

    /// `true` if the open card's run goes on to the answer of an unanswered question that counts. The run of a task or an
    /// experiment ends where the student's begins.
    pub(crate) fn run_tells_answer(&self) -> bool {
        self.reading.as_ref().is_some_and(|reading| {
            let card = reading.card();
            let is_own_run =
                card.scenario.is_some() || card.task.is_homework() || card.task.is_experiment();
            reading.awaits_graded_answer() || self.homework.has_open_question && !is_own_run
        })
    }

    /// The keys of the questions to review today, in order.
    pub fn due(&self) -> impl Iterator<Item = &str> {
        self.progress.due(self.today())
    }

    /// The servers that answer the open question.
    pub fn answer_servers(&self) -> NodeSet {
        let card = self.shown_card().filter(|card| card.choice.is_none());
        card.into_iter()
            .flat_map(LessonState::answers)
            .filter_map(|answer| answer.node)
            .collect()
    }

    /// The verbs that the shown card allows, if it is a task.
    pub fn task(&self) -> Option<AllowedVerbs> {
        let card = self.shown_card()?;
        card.run.goal.is_some().then(|| card.run.may.clone())
    }

    /// `true` if the author asks for this view beside the cluster, or the task needs it.
    pub fn shows(&self, show: Show) -> bool {
        self.reading.as_ref().is_some_and(|reading| {
            let may = &reading.run.may;
            // The author of a task with a solution knows whether readers have to write, and says so.
            let asks = (matches!(may, AllowedVerbs::Only(_)) || reading.card().task.is_homework())
                && ["request", "put", "get", "delete"]
                    .iter()
                    .any(|verb| may.allows(verb));
            let card = reading.card();
            match show {
                _ if card.show.contains(&show) => true,
                Show::Logs => !self.hides(PicturePart::Trays) && !reading.has_idle_logs(),
                // A task with retries lists its requests instead.
                Show::Operations => asks && !reading.is_in_story() && !may.allows("retry"),
                Show::State | Show::Events => false,
            }
        })
    }

    pub fn hides(&self, part: PicturePart) -> bool {
        let reading = self.reading.as_ref();
        reading.is_some_and(|reading| reading.run.picture.hidden.has(part))
    }

    /// The text of the open lesson's file, if it belongs to the course.
    pub(crate) fn course_text(&self) -> Option<&str> {
        let reading = self.reading.as_ref().filter(|reading| !reading.is_custom)?;
        self.library.text(&reading.lesson.id)
    }

    /// The thing to explain in the lab once the reader has seen the answer: the card's subject, the last operation, or
    /// the leader.
    pub(crate) fn subject(&self) -> Option<Selection> {
        let card = self.shown_card().filter(|card| card.until.is_some())?;
        let right = card.right.and_then(|right| card.answers()[right].node);
        let operation = self
            .session
            .timeline(|timeline| Some(timeline.run().world().operations().last()?.number));
        let subject = right.map(Selection::Node).or(card.selection());
        subject
            .or(operation.map(Selection::Operation))
            .or(Some(Selection::Leader))
    }

    pub(crate) fn update(&mut self, msg: LearnMsg, cx: &mut Context) {
        self.remember(cx);

        match msg {
            LearnMsg::Open(route) => self.open_anew(route, cx),
            LearnMsg::PresentTour => {
                self.open_anew(CardRoute::of_course(TOUR.id, "one-server"), cx);
                self.has_audience = true;
            }
            LearnMsg::Watch(run) => self.watch(&run, cx),
            LearnMsg::Review => self.review_after("", cx),
            LearnMsg::OpenTile(place) => self.open_tile(place, cx),
            LearnMsg::GoTo(place) => {
                if let Some(card) = self.reading.clone()
                    && place < card.lesson.cards.len()
                {
                    self.go(&card, place, cx);
                }
            }
            LearnMsg::Identify(student) => {
                if let Some(card) = self.reading.clone() {
                    let place = self.homework.identify(&card, student, cx);
                    self.answered.clear();
                    self.go(&card, place, cx);
                }
            }
            LearnMsg::StayInFrame => {
                // The field with the link would cover the card.
                cx.note.take_if(|note| matches!(note, Note::Copied { .. }));
                if let Some(frame) = &mut self.frame {
                    frame.is_accepted = true;
                }
            }
            LearnMsg::Card(msg) => {
                if let Some(card) = self.shown_card().cloned() {
                    self.on_card(msg, card, cx);
                }
            }
            LearnMsg::Search(text) => self.search = SearchIndex::shortened(&text),
            LearnMsg::ShowSearch => self.show_search(cx),
            LearnMsg::ExportProgress => {
                self.look_at_storage(cx.lang);
                let (text, news) = OwnWork::find(&self.storage).export();
                cx.download(progress_file::FILE_NAME.to_owned(), text);
                self.news = Some(news);
            }
            LearnMsg::ImportProgress(text) => {
                let text = text.ok_or(FileRefusal::Unreadable);
                match text.and_then(|text| progress_file::import(&text, cx.lang, &self.storage)) {
                    Ok(news) => self.begin_anew(news, cx),
                    Err(why) => self.news = Some(ProgressNews::Refused(why)),
                }
            }
            LearnMsg::AskToDelete => {
                self.look_at_storage(cx.lang);
                cx.sheet = Some(Sheet::DeleteProgress);
            }
            LearnMsg::DeleteProgress { with_homework } => {
                cx.sheet = None;
                OwnWork::find(&self.storage).delete(with_homework);
                self.storage.forget(Stored::Round);
                self.begin_anew(ProgressNews::Deleted, cx);
            }
            LearnMsg::Retry => self.retry(cx),
            LearnMsg::DismissInvitation => self.end_invitation(),
            LearnMsg::OpenLoaded => self.open_pending(cx),
        }
    }

    pub(crate) fn show_contents(&mut self, cx: &mut Context) {
        cx.show(Screen::Contents);
        self.search.clear();
        self.news = None;
        self.look_at_storage(cx.lang);
        self.library.request_lessons(cx);
    }

    /// Another tab may have stored more.
    fn reload_progress(&mut self) {
        if let Some(stored) = ReaderProgress::load(&self.storage) {
            self.progress = stored;
        }
    }

    fn look_at_storage(&mut self, lang: Lang) {
        self.reload_progress();
        let work = OwnWork::find(&self.storage);
        self.stored = work.tally(lang);
        self.opened = OpenedLesson::all(&work, lang, &self.storage);
    }

    /// Closes the open card after the stored work has changed, because the card would store its own again.
    fn begin_anew(&mut self, news: ProgressNews, cx: &mut Context) {
        if cx.screen() == Screen::Card {
            self.show_contents(cx);
        }
        self.reading = None;
        self.answered.clear();
        self.homework = Homework::default();
        self.look_at_storage(cx.lang);
        self.news = Some(news);
    }

    pub(crate) fn show_all_lessons(&mut self, cx: &mut Context) {
        cx.show(Screen::AllLessons);
        self.library.request_lessons(cx);
    }

    pub(crate) fn show_search(&mut self, cx: &mut Context) {
        cx.show(Screen::Search);
        self.library.request_lessons(cx);
    }

    pub(crate) fn show_recap(&mut self, series: LessonSeries, cx: &mut Context) {
        cx.show(Screen::Recap(series));
        self.library.request(SiteFile::Recaps, cx);
        for lesson in series.lessons() {
            self.library.request(SiteFile::Lesson(lesson.id), cx);
        }
        self.recap = recap::tiles(series, &self.progress, &mut self.library, cx);
    }

    pub(crate) fn receive(
        &mut self,
        file: SiteFile,
        text: Result<String, String>,
        cx: &mut Context,
    ) {
        self.library.receive(file, text);
        // The file can arrive after the page has given up on it.
        if let Some(pending) = &mut self.pending
            && matches!(file, SiteFile::Lesson(id) if id == pending.route.lesson)
        {
            pending.failure = None;
        }
        self.follow_library(cx);
    }

    pub(crate) fn check_files(&mut self, cx: &mut Context) {
        self.library.check_traffic(cx);
        self.follow_library(cx);
    }

    /// Goes on with the lesson or the recap that has waited for files.
    fn follow_library(&mut self, cx: &mut Context) {
        self.open_pending(cx);
        if let (Screen::Recap(series), None | Some(Err(_))) = (cx.screen(), &self.recap) {
            self.recap = recap::tiles(series, &self.progress, &mut self.library, cx);
        }
    }

    /// Records the open task once its run has reached the goal.
    pub(crate) fn follow_session(&mut self, cx: &mut Context) {
        let is_task = self.shown_card().is_some_and(|card| card.until.is_none());
        let is_solved = is_task && self.session.has_reached_goal();
        let was_solved = std::mem::replace(&mut self.is_solved, is_solved);
        if is_solved
            && !was_solved
            && let Some(card) = self.reading.clone()
        {
            self.homework.keep_solution(&card, &self.session, cx);
            self.record(card.key(), true);
            if card.card().is_challenge {
                let count = self
                    .session
                    .timeline(|timeline| action_count(timeline.run()));
                self.change_progress(|progress| progress.record_actions(card.key(), count));
            }
            if card.precedes_caption() {
                // Pausing cannot fail.
                let _ = self.session.act(Act::Halt);
            }
        }
    }

    /// Stores the attempt at the open homework or challenge.
    pub(crate) fn remember(&mut self, cx: &mut Context) {
        self.keep_challenge();
        if let Some(card) = self.shown_card().cloned() {
            self.homework.keep_attempt(&card, &self.session, cx);
        }
    }

    /// Stored progress, even if it is empty, tells later visits that the reader is no newcomer.
    fn end_invitation(&mut self) {
        if std::mem::take(&mut self.invites) {
            self.change_progress(|_| ());
        }
    }

    /// Days since 1970, by the reader's clock.
    fn today(&self) -> u32 {
        let offset_millis = self.host.utc_offset_minutes() * 60_000;
        (self.host.date().saturating_add_signed(offset_millis) / 86_400_000) as u32
    }

    pub(crate) fn record(&mut self, key: String, is_right: bool) {
        let today = self.today();
        self.change_progress(|progress| progress.record_on(today, key, is_right));
    }

    fn change_progress(&mut self, change: impl FnOnce(&mut ReaderProgress)) {
        self.reload_progress();
        change(&mut self.progress);
        self.progress.store(&self.storage);
    }
}
