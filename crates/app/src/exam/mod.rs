//! *Exam questions*: typed logs with their answers, exercises, and the runs that prove an answer.

mod attempt;
mod presented;
mod proof_story;
mod question;

use std::rc::Rc;

pub use attempt::{Attempt, ExerciseStage, MissingAnswer};
use flotilla_exam::proof::{self, Repair};
use flotilla_exam::{EntryId, ExerciseId, FIGURE_8, Kind, Logs, Practice};
use flotilla_explain::Run;
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_text::i18n::Lang;
pub(crate) use presented::set_scene;
pub use question::{AnsweredLogs, Question, is_blank};

use crate::context::Context;
use crate::effect::{FocusTarget, PageEffect};
use crate::route::{ExamRoute, Proven, RepairChoice, Route};
use crate::screen::Screen;
use crate::session::Session;
use crate::session::act::Act;
use crate::storage::{Shelf, Storage, Stored};
use crate::unsaved::Unsaved;

const TYPED_LOGS: Shelf = Shelf(Stored::TypedLogs);

pub enum ExamMsg {
    /// Has the text as the user has typed it.
    Ask(String),
    /// Shows other logs. Those that the user has typed stay on a shelf.
    Open(String),
    /// Replaces the text by that of a correction or a choice, which can be undone.
    Correct(String),
    ChooseRepair(Option<RepairChoice>),
    /// Shows the votes for this server.
    ChooseServer(NodeId),
    /// Shows the reason for this entry's fate.
    ChooseEntry(EntryId),
    Prove(Proven),
    NextExercise,
    /// Opens a new exercise. `None` leaves the choice to the student's results.
    ChooseKind(Option<Kind>),
    ChooseLevel(Option<u8>),
    ToggleSheet,
    MarkServer(NodeId),
    MarkEntry(EntryId),
    Say(bool),
    TypeLog(String),
    Check,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExamProblem {
    DamagedLink,
    NoRun,
}

#[derive(Clone)]
pub struct Proof {
    pub proven: Proven,
    /// The sentence that the run proves.
    pub claim: String,
    /// Sentences about the elections of the run, and about its end.
    pub story: Vec<String>,
    pub until: Time,
    /// The question or the exercise whose answer it proves.
    pub of: ExamRoute,
}

pub struct Exam {
    pub(crate) session: Session,
    pub question: Question,
    /// The user has typed the shown logs, and the browser has refused them.
    are_logs_unsaved: bool,
    pub attempt: Option<Attempt>,
    /// The server whose votes are shown.
    pub candidate: Option<NodeId>,
    /// The entry whose reason is shown, once the reader has chosen one.
    pub entry: Option<EntryId>,
    /// The repair whose steps are shown, or the reason why there are none.
    pub repair: Option<(RepairChoice, Result<Repair, String>)>,
    /// The kind and the level that the student has chosen for new exercises.
    pub kind: Option<Kind>,
    pub level: Option<u8>,
    pub problem: Option<ExamProblem>,
    pub proof: Option<Proof>,
}

impl Exam {
    pub(crate) fn restore(cx: &Context) -> Self {
        let text = cx.storage.recall(Stored::ShownLogs);
        Self {
            session: Session::for_watching(cx.host.clock()),
            question: Question::new(text.unwrap_or_else(|| FIGURE_8.to_owned()), None),
            are_logs_unsaved: false,
            attempt: None,
            candidate: None,
            entry: None,
            repair: None,
            kind: None,
            level: None,
            problem: None,
            proof: None,
        }
    }

    pub(crate) fn route(&self, screen: Screen) -> Route {
        match (&self.proof, screen) {
            (Some(proof), Screen::Proof) => Route::Proof(proof.proven, proof.of.clone()),
            _ => Route::Exam(self.asked(screen)),
        }
    }

    fn asked(&self, screen: Screen) -> ExamRoute {
        match screen {
            Screen::Exercise => match &self.attempt {
                Some(attempt) if !attempt.sheet.is_empty() => ExamRoute::Sheet(attempt.exercise.id),
                attempt => ExamRoute::Exercise(attempt.as_ref().map(|attempt| attempt.exercise.id)),
            },
            _ => ExamRoute::Question(Some(self.question.text.clone())),
        }
    }

    /// The logs of the exercise on its screen, and otherwise of the question if it is readable.
    pub fn answered(&self, screen: Screen) -> Option<Rc<AnsweredLogs>> {
        match screen {
            Screen::Exercise => self
                .attempt
                .as_ref()
                .map(|attempt| attempt.answered.clone()),
            _ => self.question.answered(),
        }
    }

    /// A cluster that starts with the question's logs, if one can.
    pub(crate) fn cluster(&self) -> Option<Scenario> {
        let answered = self
            .question
            .answered()
            .filter(|answered| answered.can_run)?;
        Some(proof::lab(&answered.logs))
    }

    /// The marks stay if the route names the open question or exercise.
    pub(crate) fn open(&mut self, route: ExamRoute, cx: &mut Context) {
        self.problem = None;
        match route {
            ExamRoute::Question(Some(text)) => self.open_logs(text, cx),
            ExamRoute::Question(None) => cx.show(Screen::Question),
            ExamRoute::Exercise(id) => self.open_exercise(id, false, cx),
            ExamRoute::Sheet(id) => self.open_exercise(Some(id), true, cx),
            ExamRoute::Damaged => {
                cx.show(Screen::Question);
                self.problem = Some(ExamProblem::DamagedLink);
            }
        }
    }

    fn open_exercise(&mut self, id: Option<ExerciseId>, as_sheet: bool, cx: &mut Context) {
        let open = self.attempt.as_ref().map(|attempt| attempt.exercise.id);
        if open.is_none() || id.is_some() && id != open {
            self.practise(id, cx);
        }
        if let Some(attempt) = &mut self.attempt
            && attempt.sheet.is_empty() == as_sheet
        {
            attempt.toggle_sheet();
        }
        cx.show(Screen::Exercise);
    }

    pub(crate) fn open_proof(&mut self, proven: Proven, of: ExamRoute, cx: &mut Context) {
        if self
            .proof
            .as_ref()
            .is_some_and(|proof| proof.proven == proven && proof.of == of)
        {
            return cx.show(Screen::Proof);
        }
        self.open(of, cx);
        if self.problem.is_none() && cx.unsaved.is_empty() {
            self.prove(proven, cx);
        }
    }

    pub(crate) fn update(&mut self, msg: ExamMsg, cx: &mut Context) {
        self.problem = None;

        match (msg, &mut self.attempt) {
            (ExamMsg::Ask(text), _) => self.ask(text, self.other_typed_logs(&cx.storage), cx),
            (ExamMsg::Open(text), _) => self.open_logs(text, cx),
            (ExamMsg::Correct(text), _) => self.correct(text, cx),
            (ExamMsg::ChooseRepair(choice), _) => self.choose_repair(choice, cx.lang),
            (ExamMsg::ChooseServer(id), _) => self.candidate = Some(id),
            (ExamMsg::ChooseEntry(entry), _) => self.entry = Some(entry),
            (ExamMsg::Prove(proven), _) => self.prove(proven, cx),

            (ExamMsg::ChooseKind(kind), _) => {
                self.kind = kind;
                self.practise(None, cx);
            }
            (ExamMsg::ChooseLevel(level), _) => {
                self.level = level;
                self.practise(None, cx);
            }
            (ExamMsg::NextExercise, _) => self.practise(None, cx),

            (ExamMsg::ToggleSheet, Some(attempt)) => attempt.toggle_sheet(),
            (
                msg @ (ExamMsg::MarkServer(_)
                | ExamMsg::MarkEntry(_)
                | ExamMsg::Say(_)
                | ExamMsg::TypeLog(_)),
                Some(attempt),
            ) => attempt.mark(msg),
            (ExamMsg::Check, Some(attempt)) => check(attempt, cx),
            (_, None) => {}
        }
    }

    /// A correction drops all but the logs, so the text that the user has typed stays on the shelf.
    fn correct(&mut self, text: String, cx: &mut Context) {
        let typed = match self.question.uncorrected {
            None => TYPED_LOGS.texts(&cx.storage),
            Some(_) => self.other_typed_logs(&cx.storage),
        };

        let uncorrected = self.question.text.clone();
        self.ask(text, typed, cx);
        self.question.uncorrected = Some(uncorrected);
    }

    /// Shelves the text before the `typed` ones that are to stay, so other logs can replace it at any time.
    fn ask(&mut self, text: String, mut typed: Vec<String>, cx: &mut Context) {
        typed.retain(|other| *other != text);
        if !text.trim().is_empty() {
            typed.insert(0, text.clone());
        }
        let is_stored = TYPED_LOGS.store(&typed, &cx.storage);

        self.show_logs(text, cx);
        self.are_logs_unsaved = !is_stored;
    }

    pub(crate) fn other_typed_logs(&self, storage: &Storage) -> Vec<String> {
        let mut typed = TYPED_LOGS.texts(storage);
        typed.retain(|text| *text != self.question.text);
        typed
    }

    pub(crate) fn logs_to_return_to(&self, storage: &Storage) -> Option<String> {
        let typed = TYPED_LOGS.texts(storage);
        let shows_own = typed.contains(&self.question.text) || self.question.text.trim().is_empty();
        typed.into_iter().next().filter(|_| !shows_own)
    }

    fn open_logs(&mut self, text: String, cx: &mut Context) {
        cx.show(Screen::Question);
        if text == self.question.text {
            return;
        }

        // The storage may have room again.
        let storage = &cx.storage;
        if self.are_logs_unsaved && !TYPED_LOGS.store(&TYPED_LOGS.texts(storage), storage) {
            return cx.ask_about(Unsaved::Logs { new: text });
        }
        self.show_logs(text, cx);
    }

    pub(crate) fn show_logs(&mut self, text: String, cx: &mut Context) {
        cx.show(Screen::Question);
        self.are_logs_unsaved = false;
        if text != self.question.text {
            cx.storage.remember(Stored::ShownLogs, &text);
            self.question = Question::new(text, self.question.last.take());
            self.candidate = None;
            self.entry = None;
            self.repair = None;
        }
    }

    /// A repair has its sentences in one language.
    pub(crate) fn translate_repair(&mut self, lang: Lang) {
        let choice = self.repair.as_ref().map(|&(choice, _)| choice);
        self.choose_repair(choice, lang);
    }

    fn choose_repair(&mut self, choice: Option<RepairChoice>, lang: Lang) {
        self.repair = None;
        if let Some(choice) = choice
            && let Some(answered) = self.question.answered()
        {
            let repair = Repair::of(
                &answered.logs,
                choice.leader,
                choice.follower,
                choice.has_shortcut,
                lang,
            );
            self.repair = Some((choice, repair));
        }
    }

    /// Opens this exercise, or else a new one.
    fn practise(&mut self, id: Option<ExerciseId>, cx: &mut Context) {
        // Six digits are short enough to read out.
        let seed = cx.host.random_below(1_000_000) as u32;
        let practice = practice(cx);
        let kind = self.kind.unwrap_or_else(|| practice.next(seed).kind);
        let level = self.level.unwrap_or_else(|| practice.level(kind));

        let mut attempt = Attempt::new(id.unwrap_or(ExerciseId { kind, level, seed }));
        let shows_sheet = self
            .attempt
            .as_ref()
            .is_some_and(|previous| !previous.sheet.is_empty());
        if id.is_none() && shows_sheet {
            attempt.toggle_sheet();
        }
        self.attempt = Some(attempt);
        cx.show(Screen::Exercise);
    }

    fn prove(&mut self, proven: Proven, cx: &mut Context) {
        let screen = cx.screen();
        if let Proven::Repair(choice) = proven {
            self.choose_repair(Some(choice), cx.lang);
        }

        let Some(answered) = self.answered(screen) else {
            self.problem = Some(ExamProblem::NoRun);
            return;
        };
        let logs = &answered.logs;
        let Some(scenario) = self.proof_scenario(proven, logs, cx) else {
            self.problem = Some(ExamProblem::NoRun);
            return;
        };

        let until = match proven {
            Proven::Reply => last_event_time(&scenario),
            Proven::Claim(_) | Proven::Repair(_) => scenario.until,
        };
        let claim = match proven {
            Proven::Claim(claim) => Some(claim),
            Proven::Reply | Proven::Repair(_) => None,
        };
        let story = proof_story::story(&scenario, claim, cx.lang);
        let story = story.iter().map(|sentence| logs.with_names(sentence));
        self.proof = Some(Proof {
            proven,
            claim: logs.with_names(&scenario.title),
            story: story.chain(logs.say_ids(cx.lang)).collect(),
            until,
            of: self.asked(screen),
        });

        for act in [Act::Open(Rc::new(scenario)), Act::Demonstrate(until)] {
            // Neither act can fail.
            let _ = self.session.act(act);
        }
        self.session.take_names(logs);
        cx.show(Screen::Proof);
    }

    /// The proof of a reply ends right after the follower's decision. The headline and the logs then tell of it, even
    /// if the follower has rejected other messages before.
    pub(crate) fn follow_proof(&self) {
        let session = &self.session;
        let run = session.run();
        let proof = self
            .proof
            .as_ref()
            .filter(|proof| proof.proven == Proven::Reply);
        if proof.is_some_and(|proof| proof.until == session.time().now)
            && !run.playing
            && !run.is_at_single_event
        {
            // A run that has reached its end has an event before it.
            let _ = session.act(Act::PreviousEvent);
        }
    }

    /// `None` if no run proves this answer, or if the answer belongs to another screen.
    fn proof_scenario(&self, proven: Proven, logs: &Logs, cx: &Context) -> Option<Scenario> {
        match proven {
            Proven::Claim(claim) => proof::scenario(logs, claim, cx.lang),
            Proven::Reply if cx.screen() == Screen::Exercise => {
                let request = self.attempt.as_ref()?.exercise.request.as_ref()?;
                proof::request(logs, request, cx.lang)
            }
            Proven::Repair(_) if cx.screen() == Screen::Question => {
                let Some((_, Ok(repair))) = &self.repair else {
                    return None;
                };
                Some(repair.scenario.clone())
            }
            Proven::Reply | Proven::Repair(_) => None,
        }
    }
}

fn last_event_time(scenario: &Scenario) -> Time {
    let mut run = Run::of(scenario.clone());
    let mut last = Time::ZERO;
    loop {
        match run.advance(scenario.until) {
            Advance::Event => last = run.world().now(),
            Advance::Script => {}
            Advance::Idle => return last,
        }
    }
}

/// Reads the storage each time, because another tab may have gone on.
fn practice(cx: &Context) -> Practice {
    let stored = cx.storage.recall(Stored::Levels);
    stored
        .and_then(|text| serde_json::from_str(&text).ok())
        .unwrap_or_default()
}

fn check(attempt: &mut Attempt, cx: &mut Context) {
    let Ok(marks) = attempt.marks() else {
        attempt.progress = ExerciseStage::Incomplete;
        return;
    };
    attempt.progress = ExerciseStage::Checked;

    let mut practice = practice(cx);
    practice.record(
        attempt.exercise.id.kind,
        attempt.exercise.check(&marks, cx.lang).is_empty(),
    );
    // Serialising numbers cannot fail.
    let text = serde_json::to_string(&practice).unwrap_or_default();
    cx.storage.keep(Stored::Levels, &text);

    cx.effects
        .push(PageEffect::Focus(FocusTarget::ExerciseResult));
}
