//! The one owner of the page's state. It hands each message to its place, and decides what concerns several places.

mod be_the_server;
mod changed_rules;
mod figure;
mod keys;
mod message;
mod navigation;
mod offer;
mod opening;
mod pauses;
mod reach;
mod sharing;
mod slides;
mod story;
mod unsaved;
mod viewpoint;
mod what_if;
mod why;

use std::rc::Rc;

use flotilla_course::challenge::LogChallenge;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_simulator::sim::Config;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_text::i18n::Lang;
pub use keys::{KeyMeaning, PageControl};
pub use message::{Msg, MsgOutcome, ScriptCall};
pub use offer::ScreenOffer;
use pauses::{PauseReason, ReadingPause};
pub use reach::ReachMsg;
pub use story::StoryMsg;
use why::AnswerOrigin;

use crate::be_the_server::QuestionRound;
use crate::composer::{Composer, ComposerMsg};
use crate::context::Context;
use crate::details::{DetailsState, PRESENTATION, SETTINGS, WHY, is_tool};
use crate::editor::Editor;
use crate::effect::{FocusTarget, PageEffect, Timer};
use crate::exam::Exam;
use crate::grading::{Grading, GradingMsg};
use crate::host::{LocalFuture, PageHost};
use crate::job::{JobKind, Jobs};
use crate::learn::{CardMsg, Learn, LearnMsg, LessonState};
use crate::memory::{self, LinkedRun, RunMemory};
use crate::note::{Arrival, Note};
use crate::route::{Layer, Route};
use crate::rules::{RulesMsg, RulesState};
use crate::screen::{Place, RunTools, Screen, Sheet, Turning};
use crate::session::act::{Act, ActKind};
use crate::session::view::Remark;
use crate::session::{Session, WhyAct};
use crate::settings::ClusterSettings;
use crate::slides::SlideShow;
use crate::sources::Sources;
use crate::storage::{Preference, RunPlace, ShelvedText, Storage, Stored};
use crate::talk::{EarlierTalk, Talk};
use crate::unsaved::UnsavedAnswer;
use crate::what_if::RunComparison;
use crate::your_raft::YourRaft;

/// The state of [`Note::StorageRefused`].
#[derive(Clone, Copy, PartialEq)]
enum StorageWarning {
    Needless,
    /// It shows on every screen, unless a later note does.
    Shown,
    Dismissed,
}

pub struct App {
    cx: Context,
    lab: LinkedRun,
    lab_memory: RunMemory,
    /// It ends with its screen, or with the presentation of one of its sides.
    what_if: Option<RunComparison>,
    learn: Learn,
    rules: RulesState,
    exam: Exam,
    your_raft: YourRaft,
    talk: Talk,
    /// It ends with its screen.
    slides: Option<SlideShow>,
    round: Option<QuestionRound>,
    composer: Composer,
    grading: Grading,
    sources: Sources,
    editor: Editor,
    log_challenge: Option<Result<LogChallenge, String>>,
    /// The Details of every screen but *Prepare*.
    details: DetailsState,
    answer_origin: Option<AnswerOrigin>,
    pauses: Vec<ReadingPause>,
    /// In the order of [`Preference::ALL`].
    preferences: [String; Preference::ALL.len()],
    /// The reason why the last act was refused.
    failure: Option<Obstacle>,
    /// Number of acts so far that may have changed the run's steps.
    acts: u32,

    /// The address that the browser shows.
    address: String,
    /// The screen that each place showed last, in the order of [`Place::ALL`].
    last_screens: [Screen; Place::ALL.len()],
    /// [`Timer::Remember`] is running.
    will_remember: bool,
    warning: StorageWarning,
    /// The name and the text of the work about which [`Sheet::DeleteEarlier`] asks.
    work_to_delete: Option<(String, ShelvedText)>,
    work: Vec<LocalFuture<Msg>>,
}

impl App {
    /// Restores what the browser remembers, and opens the address. `is_return`: the page is reloaded, or the user has
    /// come back to it through the history.
    pub fn start(
        host: Rc<dyn PageHost>,
        lang: Lang,
        address: &str,
        is_return: bool,
    ) -> (Self, MsgOutcome) {
        let cx = Context::new(host, lang);
        let storage = cx.storage.clone();
        let clock = cx.host.clock();

        let older_run = memory::take_older_run(&storage);
        let wants_new_run = leave_panic(&storage, is_return) && address.is_empty();

        let mut lab = LinkedRun::new(Session::of_free_lab(clock));
        let mut app = Self {
            lab_memory: RunMemory::restore(RunPlace::Lab, &mut lab, &storage),
            lab,
            what_if: None,
            learn: Learn::restore(!address.is_empty(), &cx),
            rules: RulesState::new(),
            exam: Exam::restore(&cx),
            your_raft: YourRaft::new(clock),
            talk: Talk::restore(clock, &storage),
            slides: None,
            round: None,
            composer: Composer::restore(&cx),
            grading: Grading::restore(&cx),
            sources: Sources::recall(storage.clone()),
            editor: Editor::new(storage.clone()),
            details: DetailsState::recall(&storage),
            preferences: Preference::ALL
                .map(|preference| storage.recall(preference.key()).unwrap_or_default()),
            answer_origin: None,
            pauses: Vec::new(),
            log_challenge: None,
            failure: None,
            acts: 0,
            address: address.to_owned(),
            last_screens: Place::ALL.map(Place::first_screen),
            will_remember: false,
            warning: StorageWarning::Needless,
            work_to_delete: None,
            work: Vec::new(),
            cx,
        };

        app.restore_speed();

        if wants_new_run {
            app.act(Act::NewRun {
                config: Box::new(Config::fresh()),
                seed: 1,
            });
        } else if address.is_empty()
            && let Some((run, is_guest)) = older_run
        {
            app.open_older_run(run, is_guest);
        } else {
            app.visit(address, is_return);
        }
        app.shelve_replaced_runs();

        app.show_address(false, true);
        let response = app.respond(true);
        (app, response)
    }

    /// Gives the playing runs the speed that the user chose last. A restored run has its own speed.
    fn restore_speed(&self) {
        let Some(speed) = memory::speed(&self.cx.storage) else {
            return;
        };
        for session in [&self.lab.session, &self.learn.session, &self.exam.session] {
            if session.is_playing() {
                let _ = session.act(Act::Speed(speed));
            }
        }
    }

    pub fn update(&mut self, msg: Msg) -> MsgOutcome {
        match msg {
            Msg::Attend => {
                self.session().attend();
                MsgOutcome::default()
            }
            Msg::Tick(seconds) => self.tick(seconds),
            Msg::Timer(Timer::Remember) => {
                self.will_remember = false;
                self.remember_and_warn()
            }
            Msg::Leave => self.remember_and_warn(),
            msg => self.handle_and_respond(msg),
        }
    }

    fn tick(&mut self, seconds: f64) -> MsgOutcome {
        let has_changed = self
            .shown_session()
            .is_some_and(|session| session.tick(seconds));
        let has_surveyed = self.what_if.as_mut().is_some_and(RunComparison::work);
        if !has_changed && !has_surveyed {
            return MsgOutcome::default();
        }

        self.follow_session();
        self.respond(true)
    }

    /// Writes to the storage. The page is drawn again only if that concerns a warning.
    fn remember_and_warn(&mut self) -> MsgOutcome {
        let before = (self.cx.note.clone(), self.cx.unsaved.len());
        let had_warning = self.warning != StorageWarning::Needless;
        self.remember();
        self.retry_refused();
        self.warn_of_storage();

        if had_warning || (self.cx.note.clone(), self.cx.unsaved.len()) != before {
            self.cx.effects.push(PageEffect::Draw);
        }
        self.respond(false)
    }

    /// Handles a message, does what must follow any change of the state, and updates the browser's address.
    fn handle_and_respond(&mut self, msg: Msg) -> MsgOutcome {
        let is_visit = matches!(msg, Msg::Visit { .. });
        // The browser's own moves, and their late results, add nothing to its history.
        let by_user = !is_visit
            && !matches!(
                msg,
                Msg::Fetched(..)
                    | Msg::Timer(Timer::CheckFiles)
                    | Msg::Script(_)
                    | Msg::Learn(LearnMsg::OpenLoaded)
                    | Msg::Rules(RulesMsg::Judged(_))
            );
        let page_before = self.page();
        let had_layer = self.layer().is_some();

        self.handle(msg);
        self.follow_screen(page_before.0);
        self.end_hidden_viewpoint();
        self.remember_slide();
        self.resume_after_reading();
        self.shelve_replaced_runs();
        self.lab.drop_outdated_link();
        self.talk.run.drop_outdated_link();

        let opened_layer = !had_layer && self.layer().is_some();
        let is_new_page = self.page() != page_before || opened_layer;
        self.show_address(by_user && is_new_page, is_visit);
        self.respond(true)
    }

    fn respond(&mut self, has_changed: bool) -> MsgOutcome {
        if has_changed {
            self.warn_of_storage();
            self.last_screens[self.screen().place() as usize] = self.screen();
            self.cx.effects.push(PageEffect::Draw);
            if !std::mem::replace(&mut self.will_remember, true) {
                self.cx
                    .effects
                    .push(PageEffect::StartTimer(Timer::Remember));
            }
        }
        MsgOutcome {
            effects: std::mem::take(&mut self.cx.effects),
            work: std::mem::take(&mut self.work),
        }
    }

    fn handle(&mut self, msg: Msg) {
        match msg {
            Msg::Visit { address, is_return } => {
                self.visit(&address, is_return);
                self.address = address;
            }
            Msg::Go(route) => self.go(route, false),
            Msg::Escape => self.escape(),
            Msg::Turn { back } => self.turn(back),
            Msg::Timer(Timer::CheckDraft(revision)) => self.editor.check(revision),
            Msg::Timer(Timer::CheckFiles) => self.check_files(),
            Msg::Tick(_) | Msg::Timer(Timer::Remember) | Msg::Attend | Msg::Leave => {
                unreachable!("`update` handles these")
            }

            Msg::Act(act) => self.act(act),
            Msg::Try(verb) => {
                self.act(Act::Do(verb));
                if let Some(obstacle) = self.failure.take() {
                    self.session().say(Remark::Impossible(obstacle));
                }
            }
            Msg::StartAgain => self.act(Act::StartWith(Box::new(self.settings()))),
            Msg::Select(selection) => self.session().select(selection),
            Msg::SeeAs(server) => self.see_as(server),
            Msg::PauseForSelection => self.pause_for(PauseReason::Selection),
            Msg::AskWhy(button, act) => self.ask_why(button, act),
            Msg::Story(msg) => self.on_story(msg),
            Msg::Script(call) => self.run_script(call),
            Msg::CopyToLab => self.copy_to_lab(),
            Msg::OpenEarlierAttempt => self.open_earlier_attempt(),
            Msg::DeleteStop(place) => self.talk.delete_stop(place),
            Msg::PutStopBack => self.talk.put_stop_back(),
            Msg::OpenEarlierTalk(talk) => self.open_earlier_talk(*talk),
            Msg::AskToDeleteEarlier(name, text) => {
                self.work_to_delete = Some((name, text));
                self.cx.sheet = Some(Sheet::DeleteEarlier);
            }
            Msg::DeleteEarlier => self.delete_earlier(),
            Msg::Prepare => self.copy_to_teach(Screen::Prepare),
            Msg::Present => self.copy_to_teach(Screen::Present),
            Msg::Round(msg) => self.on_round(msg),
            Msg::Slide(msg) => self.change_slides(|show| show.update(msg)),
            Msg::CopyFigureToLecture => self.copy_figure_to_lecture(),
            Msg::ContinueHomework => self.open_lesson(self.lab.session.shared(), true),

            Msg::OpenFiles(files) => self.read_files(files),
            Msg::Read(content) => self.open_content(content),
            Msg::Fetched(file, text) => self.receive(file, text),
            Msg::CheckedLog(result) => self.your_raft.checked(result, &mut self.cx),
            Msg::CheckAsOneCluster => {
                let work = self.your_raft.check_as_one_cluster(&mut self.cx);
                self.start_work(work, Msg::CheckedLog);
            }

            Msg::CopyLink => self.copy_link(),
            Msg::CopyLinkToStop(stop) => self.copy(self.talk.link_to_stop(stop), false),
            Msg::Copied {
                link,
                purpose,
                is_on_clipboard,
            } => self.copied(link, purpose, is_on_clipboard),
            Msg::Save => self.save(),
            Msg::HandOutLecture(handout) => self.hand_out_lecture(handout),
            Msg::Export(format) => self.export(format),
            Msg::EndJob(JobKind::JudgeRules) => self.rules.stop_search(),
            Msg::EndJob(kind) => {
                if kind == JobKind::CheckLog {
                    self.your_raft.stop_example(&mut self.cx);
                }
                self.cx.jobs.end(kind);
            }

            Msg::Edit => self.edit(),
            Msg::Editor(msg) => self.on_editor(msg),
            Msg::Learn(msg) => self.on_learn(msg),
            Msg::Rules(msg) => {
                let work = self.rules.update(msg, &mut self.cx);
                self.start_work(work, Msg::Rules);
            }
            Msg::WhatIf(msg) => self.on_what_if(msg),
            Msg::Reach(msg) => self.on_reach(msg),
            Msg::UseRules(purpose) => self.use_rules(purpose),
            Msg::Exam(msg) if self.screen() == Screen::Card => {
                let msg = LearnMsg::Card(CardMsg::Exercise(msg));
                self.learn.update(msg, &mut self.cx);
            }
            Msg::Exam(msg) => self.exam.update(msg, &mut self.cx),
            Msg::Composer(msg) => {
                self.composer
                    .update(msg, &self.learn.library, &self.lab.session, &mut self.cx)
            }
            Msg::OpenWorksheet(worksheet) => {
                self.go(Route::Composer, false);
                self.composer.awaited = Some(worksheet);
                self.composer
                    .open_awaited(&self.learn.library, &mut self.cx);
            }
            Msg::CopyForecast(forecast) => {
                self.cx.sheet = None;
                self.copy(forecast.link(self.cx.lang), false);
            }
            Msg::UseHomework(purpose) => self.use_homework(purpose),
            Msg::Grading(msg) => self.on_grading(msg),

            Msg::Sheet(sheet) => {
                // These are about the moment of the request.
                if matches!(sheet, Some(Sheet::Pictures | Sheet::Forecast)) {
                    self.pause_for(PauseReason::Sheet);
                }
                self.cx.sheet = sheet;
            }
            Msg::Unsaved(answer) => self.answer_about_unsaved(answer),
            Msg::ShowRules(is_on) => self.change_details(|details| {
                details.open_at(WHY);
                details.shows_rules = is_on;
            }),
            Msg::UnfoldDecision(is_on) => {
                self.change_details(|details| details.unfolds_decision = is_on)
            }
            Msg::AskAboutDecision => self.ask_about_decision(),
            Msg::AskAboutVerdict(event) => self.ask_about_verdict(event),
            Msg::ShowDetails(is_open) => self.change_details(|details| {
                details.is_open = is_open;
                details.shows_moment = false;
            }),
            Msg::ChooseTab(tab) => self.change_details(|details| details.tab = tab.to_owned()),
            Msg::OpenTab(tab) => self.open_tab(tab),
            Msg::OpenSettings(subject) => self.open_settings(subject),
            Msg::Note(None) => self.dismiss_note(),
            Msg::Note(note) => self.cx.note = note,
            Msg::DismissArrival => self.dismiss_arrival(),
            Msg::DismissFailure => self.failure = None,
            Msg::Prefer(preference, value) => {
                self.cx.storage.remember(preference.key(), &value);
                self.preferences[preference as usize] = value;
            }
            Msg::Language(lang) => {
                self.cx.lang = lang;
                self.exam.translate_repair(lang);
                self.learn.translate(&mut self.cx);
            }
        }
    }

    /// Passes the act to the shown run, unless a card, a slide show or a demonstration controls that run.
    fn act(&mut self, act: Act) {
        self.update_pauses_before(&act);
        match self.offer().turning {
            Turning::None | Turning::Events | Turning::Stops => self.act_on_run(act),
            Turning::Cards => self.act_on_card(act),
            Turning::Slides => {
                self.close_floating_answer_before(&act);
                self.failure = self.slides.as_mut().and_then(|show| show.act(act).err());
            }
            Turning::Demonstration => {
                if let Some(playback) = &self.rules.playback {
                    playback.act(&act);
                }
            }
            // Only an answer moves the run of a question.
            Turning::Questions => {}
        }
    }

    fn act_on_card(&mut self, act: Act) {
        if self.learn.answer_with(&act, &mut self.cx) {
            return;
        }
        if matches!(act, Act::Click(_)) {
            self.learn.hand_tour_to_user();
        }

        let card = self.learn.shown_card();
        if !card.is_some_and(LessonState::awaits_graded_answer) {
            self.act_on_run(act);
        }
    }

    fn act_on_run(&mut self, act: Act) {
        self.close_floating_answer_before(&act);
        self.note_moment_of(&act);
        if let Act::Speed(speed) = act {
            memory::remember_speed(&self.cx.storage, speed);
        }
        // A drag of the playhead is many acts, and changes no step.
        self.acts += u32::from(!matches!(act, Act::Seek(_)));
        if matches!(act, Act::LastRun | Act::NewRun { .. } | Act::StartWith(_)) {
            self.cx.note = None;
        }

        // *Step* will ask the reader to decide, so open the panel with that question.
        if act == Act::Step && self.session().lets_user_decide() == Some(true) {
            self.change_details(|details| details.open_at(WHY));
        }

        let opens_run = matches!(act, Act::Open(_) | Act::Lecture(_));
        let goes_on = !matches!(act.kind(), ActKind::Preference | ActKind::Other);
        let run_before = self.session().run_id();
        let steps_before = count_steps(self.session());
        self.failure = self.session().act(act).err();
        if let Some(run) = self.linked_run_mut() {
            if opens_run && run.session.run_id() != run_before {
                run.set_arrival(Some(Arrival::Paused));
            } else if goes_on || count_steps(&run.session) != steps_before {
                run.set_arrival(None);
            }
        }

        if self.shows(&self.lab.session) {
            self.lab_memory.touch();
        } else if self.shows(&self.talk.run.session) {
            self.talk.memory.touch();
            self.cx.show(self.talk.screen());
        } else if self.shows(&self.your_raft.session) {
            self.your_raft.follow_session();
        }
        self.follow_session();
    }

    /// Call this when the shown run has moved.
    fn follow_session(&mut self) {
        if self.screen() == Screen::Card {
            self.learn.follow_session(&mut self.cx);
        }
        if self.screen() == Screen::Proof {
            self.exam.follow_proof();
        }
        if let Some(run) = self.linked_run_mut()
            && run.session.is_playing()
        {
            run.set_arrival(None);
        }
    }

    fn run_script(&mut self, call: ScriptCall) {
        match call {
            ScriptCall::Load(text, file) => self.load(text, file),
            ScriptCall::RunUntil(until) => self.session().run_until(until),
            ScriptCall::Seek(at) => self.session().seek(at),
            ScriptCall::Play => self.act(Act::Play),
            ScriptCall::Pause => self.act(Act::Halt),
        }
        self.session().leave_to_script();
        self.follow_session();
    }

    /// Closes or ends one thing: the first of these that is open.
    fn escape(&mut self) {
        if self.unsaved().is_some() {
            return self.answer_about_unsaved(UnsavedAnswer::Keep);
        }
        if self.cx.sheet.take().is_some() || self.close_answer() {
            return;
        }

        let session = self.shown_session();
        if session.is_some_and(|session| session.viewer().is_some()) {
            self.see_as(None);
        } else if self.screen() == Screen::Composer && self.composer.edited.is_some() {
            self.handle(Msg::Composer(ComposerMsg::Edit(None)));
        } else if self.layer() == Some(Layer::Report) {
            self.show_homework_report(false);
        } else if self.is_presenting() {
            self.go_back();
        } else if session.is_some_and(|session| session.time().under_way.is_some()) {
            self.act(Act::CancelMove);
        } else if self.offer().tools == RunTools::Twins && self.session().explains_either_run() {
            self.act(Act::Why(WhyAct::Close));
        } else if self.shows_panel() && is_tool(&self.details().tab) {
            self.close_panel();
        } else if session.is_some_and(|session| session.selected().is_some()) {
            self.session().select(None);
        } else if self.cx.note.is_some() {
            self.dismiss_note();
        } else if self.shows_panel() {
            self.close_panel();
        } else {
            self.go_back();
        }
    }

    /// The list of a presentation's stops does not count: it is what its screen is for.
    fn shows_panel(&self) -> bool {
        self.has_tools() && self.details().is_open && self.details().tab != PRESENTATION
    }

    fn close_panel(&mut self) {
        self.session().select(None);
        self.change_details(|details| details.is_open = false);
    }

    fn on_grading(&mut self, msg: GradingMsg) {
        let work = self.grading.update(msg, &mut self.cx);
        self.start_work(work, Msg::Grading);
    }

    fn start_work<T: 'static>(&mut self, work: Option<LocalFuture<T>>, to_msg: fn(T) -> Msg) {
        if let Some(work) = work {
            self.work.push(Box::pin(async move { to_msg(work.await) }));
        }
    }

    fn change_details(&mut self, change: impl FnOnce(&mut DetailsState)) {
        if self.screen() == Screen::Prepare {
            change(&mut self.talk.details);
        } else {
            change(&mut self.details);
            self.details.remember(&self.cx.storage);
        }
        self.close_hidden_answer();
    }

    fn open_tab(&mut self, tab: &'static str) {
        self.change_details(|details| details.open_at(tab));
        self.cx
            .effects
            .push(PageEffect::Focus(FocusTarget::Tab(tab)));
    }

    fn open_settings(&mut self, subject: Option<SettingsSubject>) {
        self.change_details(|details| details.subject = subject);
        if self.has_tools() {
            self.change_details(|details| details.open_at(SETTINGS));
        } else {
            self.cx.sheet = Some(Sheet::Settings);
        }
    }

    fn remember(&mut self) {
        self.shelve_replaced_runs();
        self.lab_memory.write(&self.lab, &mut self.cx);
        self.talk.remember(&mut self.cx);
        self.learn.remember(&mut self.cx);
        if let Some(round) = &self.round {
            round.remember(&self.cx.storage);
        }
    }

    fn warn_of_storage(&mut self) {
        if !self.has_lost_work() {
            self.warning = StorageWarning::Needless;
            self.cx.note.take_if(|note| *note == Note::StorageRefused);
            return;
        }

        match self.warning {
            StorageWarning::Needless => {
                self.warning = StorageWarning::Shown;
                self.cx.note = Some(Note::StorageRefused);
            }
            StorageWarning::Shown => _ = self.cx.note.get_or_insert(Note::StorageRefused),
            StorageWarning::Dismissed => {}
        }
    }

    fn dismiss_note(&mut self) {
        if self.cx.note.take() == Some(Note::StorageRefused) {
            self.warning = StorageWarning::Dismissed;
        }
    }

    fn dismiss_arrival(&mut self) {
        if let Some(run) = self.linked_run_mut() {
            run.set_arrival(None);
        }
    }

    fn shows(&self, session: &Session) -> bool {
        self.shown_session() == Some(session)
    }

    /// The shown run, if its link contains it.
    fn linked_run(&self) -> Option<&LinkedRun> {
        self.linked_runs()
            .into_iter()
            .find(|run| self.shows(&run.session))
    }

    fn linked_run_mut(&mut self) -> Option<&mut LinkedRun> {
        let shown = self.shown_session()?.clone();
        [
            &mut self.lab,
            &mut self.talk.run,
            &mut self.grading.watched.run,
        ]
        .into_iter()
        .find(|run| run.session == shown)
    }

    fn linked_runs(&self) -> [&LinkedRun; 3] {
        [&self.lab, &self.talk.run, &self.grading.watched.run]
    }
}

/// The state that the page draws.
impl App {
    pub const fn screen(&self) -> Screen {
        self.cx.screen()
    }

    /// The shown run, or else the lab's.
    pub fn session(&self) -> &Session {
        self.shown_session().unwrap_or(&self.lab.session)
    }

    /// The settings of [`Self::session`] at its playhead.
    pub fn settings(&self) -> ClusterSettings {
        self.session()
            .timeline(|timeline| ClusterSettings::of(timeline.run()))
    }

    pub const fn lab_session(&self) -> &Session {
        &self.lab.session
    }

    /// The run of *Teach*, with its presentation and the lecture.
    pub const fn talk_session(&self) -> &Session {
        &self.talk.run.session
    }

    pub fn has_earlier_talks(&self) -> bool {
        Talk::has_earlier(&self.cx.storage)
    }

    /// The lectures and presentations that others have replaced. Reading them takes some milliseconds each.
    pub fn earlier_talks(&self) -> Vec<EarlierTalk> {
        Talk::earlier(&self.cx.storage)
    }

    /// The logs that the user has typed, other than the shown ones. The latest come first.
    pub fn typed_logs(&self) -> Vec<String> {
        self.exam.other_typed_logs(&self.cx.storage)
    }

    /// The logs that the user has typed last, while the page shows logs that are not theirs.
    pub fn logs_to_return_to(&self) -> Option<String> {
        self.exam.logs_to_return_to(&self.cx.storage)
    }

    /// The position to which the last deleted stop can return.
    pub fn deleted_stop(&self) -> Option<usize> {
        self.talk.deleted_stop().map(|deleted| deleted.place)
    }

    /// The names of the files whose report *Your Raft* holds.
    pub fn log_name(&self) -> Option<String> {
        self.your_raft.log_name()
    }

    pub const fn learn(&self) -> &Learn {
        &self.learn
    }

    pub const fn rules(&self) -> &RulesState {
        &self.rules
    }

    pub const fn exam(&self) -> &Exam {
        &self.exam
    }

    pub const fn composer(&self) -> &Composer {
        &self.composer
    }

    pub const fn grading(&self) -> &Grading {
        &self.grading
    }

    pub const fn editor(&self) -> &Editor {
        &self.editor
    }

    /// The text of the shown run, as its author wrote it if nobody has changed the run.
    pub fn run_text(&self) -> String {
        self.sources.of_session(self.session())
    }

    pub fn details(&self) -> &DetailsState {
        if self.screen() == Screen::Prepare {
            &self.talk.details
        } else {
            &self.details
        }
    }

    pub const fn sheet(&self) -> Option<Sheet> {
        self.cx.sheet
    }

    pub const fn note(&self) -> Option<&Note> {
        self.cx.note.as_ref()
    }

    pub fn arrival(&self) -> Option<Arrival> {
        self.linked_run()?.arrival()
    }

    pub const fn failure(&self) -> Option<&Obstacle> {
        self.failure.as_ref()
    }

    pub const fn jobs(&self) -> &Jobs {
        &self.cx.jobs
    }

    pub const fn lang(&self) -> Lang {
        self.cx.lang
    }

    pub fn preference(&self, preference: Preference) -> &str {
        &self.preferences[preference as usize]
    }

    /// A switch is on until the user turns it off.
    pub fn is_on(&self, preference: Preference) -> bool {
        self.preference(preference) != "off"
    }

    /// Changes whenever the text of the shown run may have changed.
    pub const fn acts(&self) -> u32 {
        self.acts
    }
}

fn count_steps(session: &Session) -> usize {
    session.timeline(|timeline| timeline.run().script().steps.len())
}

/// Forgets the run that was shown at a panic, unless the user reloads the page. Returns `true` if there was a panic
/// that the user now leaves behind.
fn leave_panic(storage: &Storage, is_return: bool) -> bool {
    let Some(address) = storage.recall(Stored::Panicked) else {
        return false;
    };
    storage.forget(Stored::Panicked);
    if is_return {
        return false;
    }
    let place = match Route::parse(&address) {
        Route::Lab | Route::Start(_) => Some(RunPlace::Lab),
        Route::Prepare | Route::Present => Some(RunPlace::Teach),
        _ => [RunPlace::Lab, RunPlace::Teach]
            .into_iter()
            .find(|&place| RunMemory::address(place, storage).as_ref() == Some(&address)),
    };
    if let Some(place) = place {
        RunMemory::forget(place, storage);
    }
    true
}
