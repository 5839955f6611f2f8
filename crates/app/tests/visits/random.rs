//! Random visits. After each step, the address leads back to the screen, nothing that the user made is lost without a
//! warning, and time stands still only for a reason that the screen names. Any sequence of changes, undone as often,
//! gives the run from before. At the end, an export gives an empty browser the same *Learn*.
//!
//! `VISITS=1000` makes more visits than the usual few.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::{ComposerMsg, HomeworkUse};
use flotilla_app::editor::EditorMsg;
use flotilla_app::exam::ExamMsg;
use flotilla_app::grading::GradingMsg;
use flotilla_app::learn::{CardMsg, Choice, LearnMsg, PathPart};
use flotilla_app::note::Note;
use flotilla_app::route::Proven;
use flotilla_app::rules::{RulesMsg, RulesUse};
use flotilla_app::screen::{Place, Screen, Sheet};
use flotilla_app::session::act::{Act, LectureAct};
use flotilla_app::session::view::Remark;
use flotilla_app::session::{RunId, Session};
use flotilla_app::unsaved::UnsavedAnswer;
use flotilla_course::all_lessons;
use flotilla_exam::Claim;
use flotilla_explain::Explained;
use flotilla_simulator::scenario::{Step, Verb};
use flotilla_simulator::sim::Config;
use flotilla_text::i18n::Lang;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64;

use crate::browser::{Browser, StorageState, Tab, node, own_steps, project_file};
use crate::controls::add_stop;
use crate::homework::{TWO_TASKS, hand_in, identify, pause, press};
use crate::progress_files::{export, import};

const STEPS: usize = 60;

const ADDRESSES: &[&str] = &[
    "",
    "lab/figure-2",
    "learn",
    "search/two+leaders",
    "lesson/two-are-left/two-of-four",
    "lesson/first-election",
    "lesson/split-vote/voted-for-another",
    "lesson/recap/2",
    "lesson/none",
    "lesson/worksheet-elections-3",
    "my-lesson/none",
    "logs",
    "logs/1+2/1/1+2",
    "logs/%E",
    "practice",
    "practice/win-2-1",
    "proof/wins-1/logs/1+2/1/1",
    "proof/wins-9/logs/1",
    "your-raft",
    "your-raft/report",
    "example-log",
    "teach",
    "teach/prepare",
    "teach/present",
    "teach/homework",
    "teach/grade",
    "teach/submission",
    "rule/ack-before-fsync",
    "rules",
    "rules/no-heartbeats",
    "rules/term-rises-by-two/run",
    "rules/forget-vote+vote-many-times/run",
    "rules/elect-2-commit-2-of-4/verdict",
    "rules/none",
    "1.damaged",
];

const FILES: &[&str] = &[
    "examples/scenarios/leader_crash.toml",
    "examples/homework.toml",
    "tests/data/scenarios/lecture.toml",
    "tests/data/scenarios/wrong.txt",
    "tests/data/traces/two_leaders.ndjson",
    "tests/data/homework/task.toml",
    "tests/data/homework/handed-in/class.csv",
];

#[derive(Clone, Copy, Debug)]
enum Move {
    Place(Place),
    Follow(&'static str),
    Visit(&'static str),
    /// Opens the link that was copied last, in any tab.
    PasteLink,
    Traverse(isize),
    Reload,
    OtherTab,
    Storage(StorageState),
    /// Sets a quota that leaves room for so many bytes.
    LeaveRoom(usize),
    Drop(&'static str),
    /// Holds fetches and work back during the next move.
    SlowNetwork,
    Wait,
    Escape,
    Click(u8),
    Pause,
    Play,
    NewRun(u64),
    CopyLink,
    CopyToLab,
    Type(u32),
    TypeLogs(u8),
    AddStop,
    /// Solves a task of a homework, and undoes that.
    Solve,
    /// Presses one of the buttons that only the shown screen has.
    Button(u8),
}

fn pick<T: Copy>(random: &mut Pcg64, all: &[T]) -> T {
    all[random.random_range(0..all.len())]
}

fn random_move(random: &mut Pcg64) -> Move {
    match random.random_range(0..51) {
        0..5 => Move::Place(pick(random, &Place::ALL)),
        5..7 => Move::Follow(pick(random, ADDRESSES)),
        7..9 => Move::Visit(pick(random, ADDRESSES)),
        9 => Move::PasteLink,
        10..14 => Move::Traverse(pick(random, &[-1, -1, 1])),
        14..16 => Move::Reload,
        16 => Move::OtherTab,
        17 => Move::Storage(pick(
            random,
            &[StorageState::Works, StorageState::Works, StorageState::Full],
        )),
        18..21 => Move::Drop(pick(random, FILES)),
        21 => Move::SlowNetwork,
        22 => Move::Wait,
        23 => Move::Escape,
        24..29 => Move::Click(random.random_range(1..=3)),
        29 => Move::Pause,
        30 => Move::Play,
        31 => Move::NewRun(random.random_range(2..99)),
        32 => Move::CopyLink,
        33..35 => Move::CopyToLab,
        35 => Move::Type(random.random()),
        36 => Move::TypeLogs(random.random_range(1..200)),
        37..39 => Move::AddStop,
        39 => Move::Solve,
        40 | 41 => Move::LeaveRoom(random.random_range(0..1_500)),
        42 => Move::OtherTab,
        _ => Move::Button(random.random_range(0..3)),
    }
}

/// The seed and the user's steps.
type OwnRun = (u64, Vec<Step>);

fn own_run(session: &Session) -> OwnRun {
    (session.run().seed, own_steps(session))
}

/// A tab, and what its user knows.
struct Visitor {
    tab: Tab,
    /// The runs on which the user acted last in *Lab* and in *Teach*.
    made: [Option<OwnRun>; 2],
    draft: Option<String>,
    logs: Option<String>,
    /// The seed of the run to which the user added a stop last, and the number of its stops.
    stops: Option<(u64, usize)>,
    /// The id of the homework to which the user added items last, and their number.
    homework: Option<(String, usize)>,
    /// The name under which the user solved a task last.
    solver: Option<String>,
    /// The paused runs whose reason the user knows.
    explained: Vec<RunId>,
}

impl Visitor {
    fn new(browser: &Rc<Browser>) -> Self {
        Self {
            tab: Tab::open(browser, ""),
            made: [None, None],
            draft: None,
            logs: None,
            stops: None,
            homework: None,
            solver: None,
            explained: Vec::new(),
        }
    }

    fn make(&mut self, next: Move, link: &str) {
        let tab = &mut self.tab;
        let screen = tab.app.screen();
        let has_run = tab.app.shown_session().is_some();
        match next {
            Move::Place(place) if screen != Screen::Present => tab.go_to(place),
            Move::Follow(address) => tab.follow(address),
            Move::Visit(address) => tab.visit(address),
            Move::PasteLink => tab.visit(link),
            Move::Traverse(by) => tab.traverse(by),
            Move::Reload => self.reload(),
            Move::Storage(state) if tab.browser().state.get() != StorageState::Missing => {
                tab.browser().state.set(state)
            }
            Move::LeaveRoom(bytes) if tab.browser().state.get() != StorageState::Missing => {
                tab.browser().leave_room(bytes)
            }
            Move::Drop(path) => {
                tab.drop_file(path.rsplit('/').next().unwrap(), &project_file(path))
            }
            Move::Wait => tab.wait(),
            Move::Escape => tab.send(Msg::Escape),
            Move::Click(server) if has_run && screen != Screen::Report => self.click(server),
            Move::Pause if has_run => {
                tab.act(Act::Halt);
                self.explained.push(tab.app.session().run_id());
            }
            Move::Play if has_run => tab.act(Act::Play),
            Move::NewRun(seed) if tab.app.offer().tools.has_own_run() => tab.act(Act::NewRun {
                config: Box::new(Config::fresh()),
                seed,
            }),
            Move::CopyLink if has_run && screen != Screen::Report => tab.send(Msg::CopyLink),
            Move::CopyToLab => tab.send(Msg::CopyToLab),
            Move::Type(number) if tab.app.offer().tools.has_own_run() => {
                let text = format!("title = \"{number}\"");
                tab.send(Msg::Editor(EditorMsg::Type(text.clone())));
                self.draft = Some(text);
            }
            Move::TypeLogs(term) => {
                let text = format!("1 {term}\n1\n1");
                tab.send(Msg::Exam(ExamMsg::Open(String::new())));
                tab.send(Msg::Unsaved(UnsavedAnswer::Replace));
                tab.send(Msg::Exam(ExamMsg::Ask(text.clone())));
                self.logs = (screen != Screen::Card).then_some(text);
            }
            Move::AddStop if screen == Screen::Lab => {
                tab.send(Msg::Prepare);
                self.check_time();

                let tab = &mut self.tab;
                add_stop(tab);
                self.stops = Some((tab.seed(), tab.app.session().presentation().stops.len()));
            }
            Move::Solve if tab.is_quick => self.solve(),
            Move::Button(number) => {
                if let Some(msg) = button(tab, number) {
                    tab.send(msg);
                }
                let draft = &tab.app.composer().draft;
                if screen == Screen::Composer && !draft.items.is_empty() {
                    self.homework = Some((draft.id.clone(), draft.items.len()));
                }
            }
            _ => {}
        }

        // Ending a presentation pauses its run, as the user expects.
        if screen == Screen::Present && self.tab.app.screen() == Screen::Prepare {
            self.explained.push(self.tab.app.session().run_id());
        }

        // The question covers the page until the user answers it.
        while self.tab.app.unsaved().is_some() {
            self.tab.send(Msg::Unsaved(UnsavedAnswer::Replace));
        }
    }

    fn solve(&mut self) {
        let tab = &mut self.tab;
        tab.follow("learn");
        tab.drop_file("tasks.toml", TWO_TASKS);
        tab.send(Msg::Learn(LearnMsg::Identify(None)));
        pause(tab, &[3]);
        tab.act(Act::Undo);

        let name = format!("Student {}", tab.browser().date.get());
        press(tab, CardMsg::Sign(name.clone()));
        self.solver = Some(name);
    }

    fn click(&mut self, server: u8) {
        let session = self.tab.app.session().clone();
        let before = own_run(&session);
        self.tab.act(Act::Click(node(server)));
        let screen = self.tab.app.screen();
        if own_run(&session) == before || screen == Screen::Card {
            return;
        }
        let is_told =
            session.timeline(|timeline| timeline.run().narration().at == timeline.moment().at);
        assert!(is_told, "an act has no sentence");
        match screen {
            Screen::Lab => self.made[0] = Some(own_run(&session)),
            // A lecture keeps its own runs, and drops experiments before an audience.
            Screen::Prepare | Screen::Present => {
                self.made[1] = session
                    .place_in_lecture()
                    .is_none()
                    .then(|| own_run(&session))
            }
            other => panic!("the user has changed the run of {other:?}"),
        }
    }

    /// `true` while the page's warning holds. Once it has ended, all work must be stored.
    fn may_lose_work(&self) -> bool {
        let tab = &self.tab;
        assert!(tab.was_warned || !tab.app.has_lost_work());
        tab.app.has_lost_work() || tab.has_too_long_run
    }

    fn reload(&mut self) {
        self.tab.settle();
        self.tab.wait();
        if self.may_lose_work() {
            self.made = [None, None];
            self.draft = None;
            self.logs = None;
            self.stops = None;
            self.homework = None;
            self.solver = None;
        }
        self.tab.reload();
    }

    fn check_address(&mut self) {
        let screen = self.tab.app.screen();
        assert_eq!(self.tab.address(), self.tab.app.route().to_string());
        let mut copy = self.tab.reloaded_copy();
        // These screens fetch the whole course, and stay as they are.
        if !matches!(
            copy.app.screen(),
            Screen::Contents | Screen::Search | Screen::Composer
        ) {
            copy.settle();
        }
        let asks_again = match copy.app.note() {
            Some(Note::AsksForLog) => screen == Screen::Report,
            Some(Note::AsksForSubmissions) => screen == Screen::Submission,
            Some(Note::AsksForLesson) => screen == Screen::Card,
            _ => false,
        };
        if !asks_again {
            assert_eq!(copy.app.screen(), screen, "at {}", self.tab.address());
        }
        if !self.may_lose_work() {
            self.check_work(&copy);
        }
    }

    /// The run that the user made is shown in its place, or is an earlier run there.
    fn check_work(&self, tab: &Tab) {
        for (made, session) in self
            .made
            .iter()
            .zip([tab.app.lab_session(), tab.app.talk_session()])
        {
            if let Some(made) = made {
                assert_reaches(session, made);
            }
        }
        if let Some(draft) = &self.draft {
            assert_eq!(tab.app.editor().drafts().first(), Some(draft));
        }
    }

    /// After the browser has restarted, the last thing of each kind can be reached.
    fn check_restart(&mut self) {
        self.tab.send(Msg::Leave);
        if self.may_lose_work() {
            return;
        }
        let browser = Rc::new((**self.tab.browser()).clone());
        browser.state.set(StorageState::Works);
        let mut tab = Tab::open(&browser, "teach/homework");

        if let Some((id, count)) = &self.homework {
            let composer = tab.app.composer();
            let mut drafts = composer.shelf.iter().chain([&composer.draft]);
            assert!(drafts.any(|draft| draft.id == *id && draft.items.len() >= *count));
        }
        if let Some(logs) = &self.logs {
            assert!(tab.app.typed_logs().contains(logs));
        }
        if let Some((seed, count)) = self.stops {
            let session = tab.app.talk_session();
            while session.run().seed != seed || session.presentation().stops.len() < count {
                assert!(session.run().has_last, "the stops are lost");
                session.act(Act::LastRun).unwrap();
            }
        }
        if let Some(made) = &self.made[0] {
            assert_reaches(tab.app.lab_session(), made);
        }
        if let Some(name) = &self.solver {
            tab.follow("learn");
            tab.drop_file("tasks.toml", TWO_TASKS);
            identify(&mut tab, Some(name));
            assert!(hand_in(&mut tab, name) > 0, "the solution is lost");
        }
    }

    fn check_export(&mut self) {
        let file = export(&mut self.tab);
        let mut other = Tab::new();
        other.browser().date.set(self.tab.browser().date.get());
        import(&mut other, &file);
        assert_eq!(learn_screen(&other), learn_screen(&self.tab));
    }

    fn check_time(&mut self) {
        let app = &self.tab.app;
        let Some(session) = app.shown_session() else {
            return;
        };
        let run = session.run_id();
        if session.is_playing() {
            return self.explained.retain(|other| *other != run);
        }
        let time = session.time();
        // A card, a proof, a finding, a stop or a grade speaks of the moment that is shown.
        let is_named = !app.offer().tools.has_own_run()
            || app.arrival().is_some()
            || time.until.is_some_and(|until| time.now >= until)
            || matches!(
                time.remark.as_deref(),
                Some(
                    Remark::Copied
                        | Remark::LessonGoesOn
                        | Remark::LastRun
                        | Remark::WaitsForPlay
                        | Remark::Branched(..)
                )
            );
        assert!(
            is_named || self.explained.contains(&run),
            "time stands in silence on {:?}",
            app.screen()
        );
        self.explained.push(run);
    }
}

/// All that the first screen of *Learn* and the list of lessons show.
fn learn_screen(tab: &Tab) -> String {
    let learn = tab.app.learn();
    let lessons =
        all_lessons().map(|lesson| (learn.progress.tally(lesson), learn.continuation(lesson)));
    let parts = PathPart::all()
        .into_iter()
        .map(|part| learn.progress.items_done(part));
    format!(
        "{:?} {:?} {:?} {:?} {:?}",
        learn.stored,
        learn.unfinished(Lang::English),
        Vec::from_iter(learn.due()),
        Vec::from_iter(parts),
        Vec::from_iter(lessons)
    )
}

fn assert_reaches(session: &Session, made: &OwnRun) {
    // The browser's Back leaves a run ahead of the shown one.
    while !has_run(session, made) && session.time().redo.is_some() {
        session.act(Act::Redo).unwrap();
    }
    while !has_run(session, made) {
        assert!(
            session.run().has_last,
            "the run with seed {} is lost",
            made.0
        );
        session.act(Act::LastRun).unwrap();
    }
}

/// Later acts may have added steps, or begun other branches.
fn has_run(session: &Session, (seed, steps): &OwnRun) -> bool {
    session.shared().branches.into_iter().any(|branch| {
        let own = Vec::from_iter(branch.steps.into_iter().filter(Step::is_by_user));
        branch.seed == *seed && own.starts_with(steps)
    })
}

fn button(tab: &Tab, number: u8) -> Option<Msg> {
    let card = |msg| Msg::Learn(LearnMsg::Card(msg));
    let learn = tab.app.learn();
    Some(match (tab.app.screen(), number) {
        (Screen::Lab, 0) if tab.app.session().has_homework() => Msg::ContinueHomework,
        (Screen::Lab | Screen::Teach | Screen::Report | Screen::Proof, 0) => Msg::Prepare,
        (Screen::Lab | Screen::Teach | Screen::Prepare, 1) => Msg::Present,
        (Screen::Lab, _) => Msg::Sheet(Some(Sheet::Help)),
        (Screen::WhatIf, _) => Msg::Act(Act::Step),
        (Screen::Contents, _) => Msg::Learn(LearnMsg::Review),
        (Screen::Recap(_), _) => Msg::Learn(LearnMsg::OpenTile(number.into())),
        (Screen::Card, _) if learn.shown_card().is_none() => Msg::Learn(LearnMsg::Identify(
            learn
                .homework
                .earlier_students
                .get(usize::from(number))
                .cloned(),
        )),
        (Screen::Card, 0) if learn.task().is_some() => {
            let name = &learn.homework.last_name;
            card(CardMsg::HandIn(
                if name.is_empty() { "Ana" } else { name }.into(),
            ))
        }
        (Screen::Card, 0) => card(CardMsg::Answer(Choice::NotSure)),
        (Screen::Card, 1) => Msg::Edit,
        (Screen::Card, _) => card(CardMsg::GoOn),
        (Screen::Rules, 0) => Msg::Rules(RulesMsg::Predict(None)),
        (Screen::Rules, 1) => Msg::Rules(RulesMsg::Watch),
        (Screen::Rules, _) => Msg::UseRules(RulesUse::Try),
        (Screen::Demonstration, 0) => Msg::UseRules(RulesUse::Present),
        (Screen::Demonstration, _) => Msg::Act(Act::NextEvent),
        (Screen::Question, 0) => Msg::Exam(ExamMsg::Open("1 1\n1\n1 2".into())),
        (Screen::Exercise, 0) => Msg::Exam(ExamMsg::NextExercise),
        (Screen::Question | Screen::Exercise, _) => {
            Msg::Exam(ExamMsg::Prove(Proven::Claim(Claim::Wins(node(number)))))
        }
        (Screen::Prepare, _) => Msg::Act(Act::Lecture(LectureAct::Show(number.into()))),
        (Screen::Present, 0) => Msg::Act(Act::StepBack),
        (Screen::Present, 1) => Msg::Turn { back: false },
        (Screen::Present, _) => Msg::Act(Act::Step),
        (Screen::Composer, 0) => Msg::Composer(ComposerMsg::AddExercises),
        (Screen::Composer, 1) => Msg::Composer(ComposerMsg::StartAnew),
        (Screen::Composer, _) => Msg::UseHomework(HomeworkUse::Try),
        (Screen::Grading, _) => Msg::Grading(GradingMsg::WatchRow(number.into(), None)),
        _ => return None,
    })
}

/// Prints the moves if the visit fails.
struct Trail(u64, Vec<Move>);

impl Drop for Trail {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("visit {} failed after {:?}", self.0, self.1);
        }
    }
}

fn visit(seed: u64) {
    let mut random = Pcg64::seed_from_u64(seed);
    let browser = Rc::new(Browser::default());
    if seed % 8 == 7 {
        browser.state.set(StorageState::Missing);
    }
    let mut visitors = [Visitor::new(&browser), Visitor::new(&browser)];
    let mut trail = Trail(seed, Vec::new());
    let mut link = project_file("tests/data/links/live.txt").trim().to_owned();
    for _ in 0..STEPS {
        let next = random_move(&mut random);
        trail.1.push(next);
        if let Move::OtherTab = next {
            visitors.swap(0, 1);
        }
        let visitor = &mut visitors[0];
        visitor.make(next, &link);
        if let Move::SlowNetwork = next {
            visitor.tab.is_quick = false;
            let early = random_move(&mut random);
            let late = random_move(&mut random);
            trail.1.extend([early, late]);
            visitor.make(early, &link);
            visitor.check_time();
            visitor.make(late, &link);
            visitor.tab.is_quick = true;
            visitor.tab.settle();
        }
        if !visitor.tab.clipboard.is_empty() {
            link = std::mem::take(&mut visitor.tab.clipboard);
        }
        visitor.check_time();
        visitor.check_address();
    }
    for visitor in &mut visitors {
        visitor.check_restart();
        visitor.check_work(&visitor.tab);
    }
    visitors[0].check_export();
}

fn visit_count() -> u64 {
    std::env::var("VISITS").map_or(test_support::seeds(16), |count| {
        count.parse().expect("VISITS is a number")
    })
}

#[test]
fn random_visits_keep_addresses_work_and_time() {
    let failed = Vec::from_iter(
        (0..visit_count()).filter(|&seed| std::panic::catch_unwind(|| visit(seed)).is_err()),
    );
    assert_eq!(failed, [0; 0], "these visits failed");
}

/// All that decides the course of the lab's run.
fn lab_script(tab: &Tab) -> (u64, Config, Vec<Step>) {
    let script = tab.app.lab_session().script();
    (script.seed, script.config, script.steps)
}

/// Takes one action in the lab, or gives it one new run.
fn change_lab(tab: &mut Tab, random: &mut Pcg64) {
    let mut settings = tab.app.settings();
    match random.random_range(0..10) {
        0..3 => tab.act(Act::Click(node(random.random_range(1..=3)))),
        3 => tab.act(Act::Do(Verb::AutoRetry(!settings.by_step.has_auto_retry))),
        4 | 5 => {
            settings.seed = random.random();
            tab.act(Act::StartWith(Box::new(settings)));
        }
        6 => tab.send(Msg::StartAgain),
        7 => tab.drop_file("crash.toml", &project_file(FILES[0])),
        8 => {
            // Each action in a link would take an *Undo* of its own, so this one has none.
            let mut sender = Tab::new();
            settings.seed = random.random();
            sender.act(Act::StartWith(Box::new(settings)));
            sender.send(Msg::CopyLink);
            tab.visit(&sender.clipboard);
        }
        _ => {
            tab.follow("lesson/first-election/stop-the-cluster");
            tab.act(Act::Click(node(2)));
            tab.send(Msg::CopyToLab);
        }
    }
}

#[test]
fn undo_and_redo_retrace_random_changes() {
    for seed in 0..visit_count() {
        let mut random = Pcg64::seed_from_u64(seed);
        let mut tab = Tab::new();
        tab.run_for(500);
        tab.crash(1);

        // The last of `scripts` is shown.
        let mut scripts = vec![lab_script(&tab)];
        let mut undone = Vec::new();
        for _ in 0..24 {
            match random.random_range(0..8) {
                0 | 1 if scripts.len() > 1 => {
                    tab.act(Act::Undo);
                    undone.extend(scripts.pop());
                }
                2 => {
                    tab.act(Act::Redo);
                    scripts.extend(undone.pop());
                }
                3 => tab.run_for(300),
                _ => {
                    change_lab(&mut tab, &mut random);
                    scripts.push(lab_script(&tab));
                    undone.clear();
                }
            }
            assert_eq!(Some(&lab_script(&tab)), scripts.last(), "visit {seed}");
        }

        for before in scripts.iter().rev().skip(1) {
            tab.act(Act::Undo);
            assert_eq!(lab_script(&tab), *before, "visit {seed}");
        }
        tab.act(Act::Undo);
        assert_eq!(tab.app.session().time().undo, None, "visit {seed}");
    }
}
