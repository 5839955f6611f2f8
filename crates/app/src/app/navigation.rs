//! Leads from an address to its screen, and from the screen to its address.

use flotilla_course::FigureMoment;
use flotilla_timeline::share::ShareError;

use super::offer::WayBack;
use super::{App, Msg, ReachMsg};
use crate::be_the_server::QuestionRound;
use crate::details::{DetailsState, PRESENTATION};
use crate::effect::PageEffect;
use crate::exam::set_scene;
use crate::learn::{CardMsg, Embedding, LearnMsg};
use crate::note::{Arrival, Note};
use crate::race;
use crate::route::{Layer, Route};
use crate::screen::{Place, Screen, Sheet};
use crate::session::Session;
use crate::session::act::Act;
use crate::session::names::ServerNames;
use crate::settings::StartingPoint;
use crate::slides::SlideShow;

impl App {
    pub fn route(&self) -> Route {
        self.route_of(self.screen())
    }

    /// The target of a place's link in the header. It returns to the screen that the user left, and from within the
    /// place to its first screen.
    pub fn route_to(&self, place: Place) -> Route {
        self.route_of(match self.last_screens[place as usize] {
            _ if place == self.screen().place() => place.first_screen(),
            // A presentation hides the header, so a link in the header does not lead into one.
            Screen::Present if self.talk.presented_from == Screen::Prepare => Screen::Prepare,
            Screen::Present | Screen::Slides | Screen::Handout | Screen::SlideChooser => {
                Screen::Teach
            }
            screen => screen,
        })
    }

    /// The address to which Escape leads when nothing is left to close.
    pub fn way_back(&self) -> Option<Route> {
        Some(match self.offer().way_back? {
            WayBack::To(screen) => self.route_of(screen),
            WayBack::ToExam(exam) => Route::Exam(exam.clone()),
            WayBack::ToComparison => self.route_of(Screen::WhatIf),
        })
    }

    pub(super) fn go_back(&mut self) {
        if let Some(WayBack::ToComparison) = self.offer().way_back {
            self.cx.show(Screen::WhatIf);
        } else if let Some(route) = self.way_back() {
            self.go(route, true);
        }
    }

    pub(super) fn route_of(&self, screen: Screen) -> Route {
        let mut links = self.linked_runs().into_iter().filter_map(|run| run.link());
        if let Some((_, link)) = links.find(|(of, _)| *of == screen) {
            return Route::Link(link.to_owned());
        }
        match screen {
            Screen::Lab => self.starting_point().map_or(Route::Lab, Route::Start),
            Screen::WhatIf => match &self.what_if {
                Some(what_if) => what_if.route(what_if.asked.link.clone()),
                None => self.route_of(Screen::Lab),
            },
            Screen::Contents => Route::Contents,
            Screen::AllLessons => Route::AllLessons,
            Screen::Challenges => Route::Challenges,
            Screen::BeTheServer => self.round().map_or(Route::Contents, QuestionRound::route),
            Screen::Search => Route::Search(self.learn.search.clone()),
            Screen::Recap(series) => Route::Recap(series),
            Screen::Card => self.learn.route(),
            Screen::Rules | Screen::Demonstration => self.rules.route(screen),
            Screen::Question | Screen::Exercise | Screen::Proof => self.exam.route(screen),
            Screen::YourRaft | Screen::Report => self.your_raft.route(screen),
            Screen::Teach => Route::Teach,
            Screen::Prepare => Route::Prepare,
            Screen::Present => Route::Present,
            Screen::Slides => self.slides().map_or(Route::Teach, SlideShow::route),
            Screen::Handout => self.route_of_choice(Route::Handout),
            Screen::SlideChooser => self.route_of_choice(Route::SlideChooser),
            Screen::Composer => Route::Composer,
            Screen::Grading => Route::Grading,
            Screen::Submission => Route::Submission,
        }
    }

    /// Two states with the same page share an entry in the browser's history. Typing and acting make no new page, but
    /// another starting point does, and so does the example of *Your Raft* while it loads.
    pub(super) fn page(&self) -> (Screen, Option<Route>) {
        let screen = self.screen();
        let route = if screen == Screen::Lab {
            self.starting_point().map(Route::Start)
        } else {
            let has_pages = matches!(screen, Screen::Card | Screen::Exercise | Screen::YourRaft);
            has_pages.then(|| self.route())
        };
        (screen, route)
    }

    pub(super) fn layer(&self) -> Option<Layer> {
        match self.cx.sheet {
            Some(Sheet::Reach) => Some(Layer::Reach),
            Some(Sheet::Forecast) => Some(Layer::Forecast),
            _ => (self.screen() == Screen::Card && self.learn.shows_report())
                .then_some(Layer::Report),
        }
    }

    /// Opens the screen of an address, and its layer if that screen has it.
    pub(super) fn visit(&mut self, address: &str, is_return: bool) {
        if self.learn.shows_report() {
            self.show_homework_report(false);
        }
        self.go(Route::parse(address), is_return);

        let screen = self.screen();
        let has_run = matches!(screen, Screen::Lab | Screen::Composer);
        let has_report = screen == Screen::Card
            && self
                .learn
                .shown_card()
                .is_some_and(|card| card.lesson.has_homework());
        match Layer::split(address).0 {
            Some(Layer::Report) if has_report => self.show_homework_report(true),
            Some(Layer::Reach) if has_run || screen == Screen::Question => {
                self.on_reach(ReachMsg::Make)
            }
            Some(Layer::Forecast) if has_run => self.handle(Msg::Sheet(Some(Sheet::Forecast))),
            _ => {}
        }
    }

    pub(super) fn show_homework_report(&mut self, is_shown: bool) {
        self.handle(Msg::Learn(LearnMsg::Card(CardMsg::ShowReport(is_shown))));
    }

    /// `is_new_entry`: the browser has made an entry that the app has not yet marked as visited.
    pub(super) fn show_address(&mut self, is_new_page: bool, is_new_entry: bool) {
        let address = match (self.screen(), self.learn.framed_homework()) {
            // A frame does not store the lesson, so after a reload the card's address would open nothing.
            (
                Screen::Card,
                Some(Embedding {
                    link: Some(link), ..
                }),
            ) => link.clone(),
            _ => format!("{}{}", self.layer().map_or("", Layer::prefix), self.route()),
        };
        if address != self.address || is_new_entry {
            let is_new_page = is_new_page && !self.cx.host.is_embedded();
            self.address.clone_from(&address);
            self.cx.effects.push(PageEffect::ShowAddress {
                address,
                is_new_page,
            });
        }
    }

    /// Ends what belonged to the screen `before`, if another one is shown now.
    pub(super) fn follow_screen(&mut self, before: Screen) {
        if self.screen() == before {
            return;
        }
        if !matches!(self.screen(), Screen::WhatIf | Screen::Present) {
            self.what_if = None;
        }
        if before == Screen::Card {
            self.learn.has_audience = false;
        }
        if !matches!(
            self.screen(),
            Screen::Slides | Screen::Handout | Screen::SlideChooser
        ) {
            self.slides = None;
        }
        if before == Screen::Present {
            self.talk.set_shown(false);
        }
        if self.screen() == Screen::Present && before == Screen::Prepare {
            self.talk.presented_from = before;
        }
        if self.screen().place() != Place::YourRaft {
            self.your_raft.stop_example(&mut self.cx);
        }
        self.failure = None;
        // The run that is shown now needs frames again.
        (self.cx.host.clock().wake)();
    }

    /// `is_return`: the user has been at this address before, and expects to find it as they left it.
    pub(super) fn go(&mut self, route: Route, is_return: bool) {
        self.cx.sheet = None;

        let cx = &mut self.cx;
        match route {
            Route::Lab => {
                self.return_to_lab(is_return);
                if is_return && matches!(Route::parse(&self.address), Route::Start(_)) {
                    self.switch_start(None, is_return);
                }
            }
            Route::Start(point) => {
                self.return_to_lab(is_return);
                self.switch_start(Some(point), is_return);
            }
            Route::Race => {
                self.go_to_link(&race::prepared_link(), is_return);
                if self.lab.arrival() == Some(Arrival::Shared) {
                    self.lab.set_arrival(Some(Arrival::Race));
                }
            }
            Route::WhatIf { change, link } => self.open_what_if(&change, link),
            Route::Link(link) => self.go_to_link(&link, is_return),

            Route::Rules(names, stage) => {
                let work = self.rules.open(&names, stage, cx);
                self.start_work(work, Msg::Rules);
            }
            Route::Rule(name) => {
                let work = self.rules.open_harm(&name, cx);
                self.start_work(work, Msg::Rules);
            }

            Route::Contents => self.learn.show_contents(cx),
            Route::AllLessons => self.learn.show_all_lessons(cx),
            Route::Challenges => self.learn.show_challenges(cx),
            Route::Search(words) => {
                self.learn.search = words;
                self.learn.show_search(cx);
            }
            Route::Recap(series) => self.learn.show_recap(series, cx),
            Route::Card(card) => self.learn.open(card, cx),
            Route::Review(card) => self.open_review(card),

            Route::Exam(exam) => self.exam.open(exam, cx),
            Route::Proof(proven, of) => self.exam.open_proof(proven, of, cx),

            Route::YourRaft => self.your_raft.show_start(cx),
            Route::Report => self.your_raft.show_report(cx),
            Route::ExampleLog => self.your_raft.show_example(cx),

            Route::Teach => cx.show(Screen::Teach),
            Route::Prepare => self.show_talk(Screen::Prepare),
            Route::Present => self.show_talk(Screen::Present),
            Route::BeTheServer(name) => self.open_question(&name),
            Route::Handout(choice) => self.open_slides(Screen::Handout, choice, String::new()),
            Route::SlideChooser(choice) => {
                self.open_slides(Screen::SlideChooser, choice, String::new())
            }
            Route::Slides(choice, slide) => self.open_slides(Screen::Slides, choice, slide),
            Route::Composer => {
                self.learn.library.request_lessons(cx);
                self.composer.show(cx);
            }
            Route::Grading => cx.show(Screen::Grading),
            Route::Submission => self.grading.show_submission(cx),
        }
    }

    /// Returns to the run of this link if a place still has it, and otherwise opens the link.
    fn go_to_link(&mut self, link: &str, is_return: bool) {
        let screen_with_link = self
            .linked_runs()
            .into_iter()
            .filter_map(|run| run.link())
            .find(|(_, address)| *address == link)
            .map(|(screen, _)| screen);
        let Some(screen) = screen_with_link else {
            return self.open_link(link);
        };

        // A place's link in the header leads here from another address. That is no reason to open the run anew.
        let keeps_run = is_return || self.address != link;
        if !keeps_run {
            return self.open_link(link);
        }

        if matches!(screen, Screen::Prepare | Screen::Present) {
            self.show_talk(screen);
        } else {
            self.cx.show(screen);
            if let Some((moment, _)) = FigureMoment::at_address(link) {
                self.cx.note = Some(Note::Figure(moment.figure));
            }
        }
    }

    fn starting_point(&self) -> Option<StartingPoint> {
        let session = &self.lab.session;
        session.timeline(|timeline| StartingPoint::in_address(timeline.run().script()))
    }

    /// Gives the lab a run from this starting point, or with `None` from no particular one. *Back* and *Forward* find
    /// the run that was left.
    fn switch_start(&mut self, wanted: Option<StartingPoint>, is_return: bool) {
        if self.starting_point() == wanted {
            return;
        }

        let session = &self.lab.session;
        if is_return && matches!(session.return_to_start(wanted), Ok(true)) {
            self.failure = None;
            return;
        }
        let settings = wanted.unwrap_or(StartingPoint::Defaults).settings();
        self.failure = session.act(Act::StartWith(Box::new(settings))).err();
    }

    /// *Back* from a link that the user only looked at returns to their own run.
    fn return_to_lab(&mut self, is_return: bool) {
        let session = &self.lab.session;
        let is_at_link = self
            .lab
            .link()
            .is_some_and(|(_, link)| link == self.address);
        if is_return && is_at_link && session.is_guest() {
            self.failure = session.return_to_own_run().err();
        }
        self.lab.set_link(Screen::Lab, "");
        self.cx.show(Screen::Lab);
    }

    pub(super) fn show_talk(&mut self, screen: Screen) {
        self.talk.set_shown(screen == Screen::Present);
        self.cx.show(screen);
    }

    /// The shown run, or else a cluster with the typed logs, or else the lab's run.
    fn run_to_copy(&self) -> Session {
        let (Screen::Question, Some(cluster)) = (self.screen(), self.exam.cluster()) else {
            return self.session().clone();
        };

        let source = Session::new(self.cx.host.clock());
        // Opening a scenario cannot fail.
        let _ = source.act(Act::Open(cluster.into()));
        if let Some(answered) = self.exam.question.answered() {
            source.take_names(&answered.logs);
        }
        source
    }

    pub(super) fn copy_to_lab(&mut self) {
        if !self.can_copy_to_lab() {
            return;
        }
        let source = self.run_to_copy();
        self.remember();
        self.lab.session.copy_from(&source);
        if self.screen() == Screen::Card {
            self.lab.session.select(self.learn.subject());
        }
        self.cx.show(Screen::Lab);
    }

    pub(super) fn open_earlier_attempt(&mut self) {
        let card = self.learn.shown_card();
        let Some(attempt) = card.and_then(|card| card.earlier_attempt.clone()) else {
            return;
        };

        self.remember();
        if self.lab.session.act(Act::OpenLink(attempt)).is_ok() {
            self.cx.show(Screen::Lab);
        } else {
            self.cx.note = Some(Note::BadLink(ShareError::Damaged));
        }
    }

    pub(super) fn copy_to_teach(&mut self, screen: Screen) {
        if self.hides_run() {
            return;
        }

        let source = self.run_to_copy();
        if self.screen() == Screen::Question
            && let Some(answered) = self.exam.question.answered()
            && answered.can_run
        {
            set_scene(&source, &answered.logs);
        }
        self.show_in_teach(&source, screen);
    }

    pub(super) fn show_in_teach(&mut self, source: &Session, screen: Screen) {
        if *source != self.talk.run.session {
            self.remember();
            self.talk.run.session.copy_from(source);
            if let ServerNames::Question(logs) = source.names() {
                self.talk.run.session.take_names(&logs);
            }

            self.talk.presented_from = if screen == Screen::Present {
                self.screen()
            } else {
                Screen::Prepare
            };
        }
        if screen == Screen::Prepare {
            self.talk.details = DetailsState::at(PRESENTATION);
        } else {
            // Pausing cannot fail.
            let _ = self.talk.run.session.act(Act::Halt);
        }
        self.show_talk(screen);
    }
}
