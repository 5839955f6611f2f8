//! Finds out which student is at the browser, keeps their work, and makes the link that they hand in.

use std::rc::Rc;

use flotilla_course::{LabNotes, reply};
use flotilla_exam::ExerciseId;
use flotilla_grading::{Graded, Problem, grade_link};
use flotilla_simulator::scenario::Scenario;
use flotilla_simulator::scenario::lesson::{Card, Task};
use flotilla_timeline::Moment;
use flotilla_timeline::share::{SharedRun, encode, encode_file, student_name};

use super::answered_before;
use super::progress::key;
use super::reading::{Choice, LessonState};
use super::stored_work::{
    self, ATTEMPTS, PINNED_STEPS, REPLIES, SOLUTIONS, Student, TICKS, last_student, students_of,
};
use crate::context::Context;
use crate::effect::{FocusTarget, LinkPurpose, PageEffect};
use crate::exam::{Attempt, ExamMsg, ExerciseStage};
use crate::file_name;
use crate::grading::Assignment;
use crate::note::Note;
use crate::screen::Sheet;
use crate::session::Session;
use crate::storage::Storage;

/// The result of *Copy the link to hand in*.
#[derive(Clone, PartialEq, Debug)]
pub enum HandIn {
    Copied,
    /// The browser refused the clipboard, so the student copies this link by hand.
    CopyYourself(String),
    /// No link holds the work, so it was saved as a file with this name.
    Saved(String),
    /// Not even a file holds it.
    TooLarge,
    /// No file holds it, and the answer to the item with this number exceeds the limit.
    LongAnswer(usize),
}

/// The content of the link to hand in, graded as the lecturer will grade it.
pub struct WorkSummary {
    pub assignment: Rc<Assignment>,
    /// A result for each of the assignment's tasks.
    pub graded: Result<Vec<Graded>, Problem>,
    /// The link says that this browser had shown some of the answers before.
    pub tells_restart: bool,
    replies: Vec<(String, String)>,
    /// The work on each of the assignment's experiments.
    pub notes: Vec<LabNotes>,
    /// The ids of the exercises that have ticks, but no submitted answer.
    pub unsubmitted: Vec<String>,
}

impl WorkSummary {
    /// The student's reply to the card with this id, or nothing.
    pub fn reply(&self, card: &str) -> &str {
        let reply = self.replies.iter().find(|(id, _)| id == card);
        reply.map_or("", |(_, reply)| reply)
    }
}

#[derive(Default)]
pub struct Homework {
    student: Student,
    /// The id of the lesson on which `student` works.
    lesson: Option<String>,
    /// The students who worked on this homework here. The card waits until the reader has chosen among them.
    pub earlier_students: Vec<Student>,
    /// The reader has come back, so the last student's attempt stands behind that choice.
    is_return: bool,
    /// The name that the form suggests.
    pub last_name: String,
    /// The student has not yet answered one of the questions that count.
    pub(crate) has_open_question: bool,
    /// The exercise of the open card, once the student has given a name.
    pub exercise: Option<Attempt>,
    /// The work on the open experiment.
    pub notes: LabNotes,
    /// The position of the experiment's step that a narrow window shows.
    pub pinned_step: usize,
    /// The last change would have made the answer too long.
    pub has_refused_text: bool,
    /// The summary stands in the card's place, as a page to print.
    pub(super) shows_report: bool,
    pub summary: Option<WorkSummary>,
    pub hand_in: Option<HandIn>,
    /// The attempt that was stored last.
    pub(super) kept: Option<SharedRun>,
    /// The student has solved the open task, now or earlier.
    pub has_solution: bool,
}

impl Homework {
    /// Finds the student for a lesson that opens. `is_return`: it opens by its address, and not from a file or a link.
    pub(super) fn begin(&mut self, reading: &LessonState, is_return: bool, cx: &Context) {
        self.earlier_students.clear();
        let is_known = is_return && self.lesson.as_ref() == Some(&reading.lesson.id);
        if is_known || !reading.lesson.has_homework() {
            return;
        }

        let students = students_of(&reading.lesson.id, &cx.storage);
        let last = last_student(&reading.lesson.id, &cx.storage);
        match &students[..] {
            [] => {
                let name = if is_return {
                    stored_work::last_name(&cx.storage)
                } else {
                    String::new()
                };
                // A second tab may open before the first has stored any work.
                let id = match last {
                    Some(last) if is_return => last,
                    _ => cx.host.date(),
                };
                self.set_student(reading, Student { id, name }, &cx.storage);
            }
            // Somebody else may have begun since, and stored nothing yet.
            [only] if is_return && last.is_none_or(|last| last == only.id) => {
                self.set_student(reading, only.clone(), &cx.storage)
            }
            _ => {
                self.lesson = None;
                self.earlier_students = students;
                self.is_return = is_return;
            }
        }
    }

    fn set_student(&mut self, reading: &LessonState, student: Student, storage: &Storage) {
        let id = &reading.lesson.id;
        stored_work::set_last_student(id, &student, storage);

        let last_name = if student.name.is_empty() {
            stored_work::last_name(storage)
        } else {
            student.name.clone()
        };
        *self = Self {
            student,
            lesson: Some(id.clone()),
            last_name,
            ..Self::default()
        };
    }

    /// Goes on with an earlier student, or with a new one. Returns the index of the card to show.
    pub(super) fn identify(
        &mut self,
        reading: &LessonState,
        earlier: Option<Student>,
        cx: &Context,
    ) -> usize {
        let is_new = earlier.is_none();
        let student = earlier.unwrap_or_else(|| Student {
            id: cx.host.date(),
            name: String::new(),
        });
        stored_work::sign(&student, &reading.lesson.id, &cx.storage);
        self.set_student(reading, student, &cx.storage);

        if is_new {
            return 0;
        }
        if self.attempt(reading, &cx.storage).is_some() {
            return reading.place;
        }

        let lesson = &reading.lesson;
        let unsolved = lesson.cards.iter().position(|card| {
            let key = key(&lesson.id, &card.id);
            card.is_handed_in()
                && SOLUTIONS.get(&key, &self.student, &cx.storage).is_none()
                && REPLIES.get(&key, &self.student, &cx.storage).is_none()
        });
        unsolved.unwrap_or(reading.place)
    }

    /// The number by which the answers of a graded question are turned. It differs between students.
    pub(super) const fn rotation(&self) -> u64 {
        self.student.id
    }

    /// The student's run of the open card, as they left it.
    pub(super) fn attempt(&self, reading: &LessonState, storage: &Storage) -> Option<SharedRun> {
        if !has_attempt(reading) {
            return None;
        }
        let student = match self.earlier_students.first() {
            None => &self.student,
            Some(last) if self.is_return => last,
            Some(_) => return None,
        };
        ATTEMPTS.run(&reading.key(), student, storage)
    }

    pub(super) fn keep_attempt(
        &mut self,
        reading: &LessonState,
        session: &Session,
        cx: &mut Context,
    ) {
        // In an experiment, letting time pass is work too.
        let has_begun = session.has_acted()
            || session.time().redo.is_some()
            || reading.card().task.is_experiment();
        if !has_attempt(reading) || !has_begun || session.time().under_way.is_some() {
            return;
        }
        let run = shown_branch(session.shared());
        if self.kept.as_ref() != Some(&run) {
            if !ATTEMPTS.set_run(reading.key(), &self.student, &run, &cx.storage) {
                cx.note = Some(Note::RunTooLong);
            }
            self.kept = Some(run);
        }
    }

    /// Takes a run from the lab as the attempt of the student who last worked on the lesson.
    pub(super) fn adopt_attempt(&mut self, reading: &LessonState, run: SharedRun, cx: &Context) {
        let id = &reading.lesson.id;
        let student = if self.lesson.as_ref() == Some(id) {
            self.student.clone()
        } else {
            // Older pages stored no last student, only their solutions.
            let solutions = SOLUTIONS.students(id, &cx.storage);
            Student {
                id: last_student(id, &cx.storage)
                    .or(solutions.first().map(|student| student.id))
                    .unwrap_or_else(|| cx.host.date()),
                name: stored_work::last_name(&cx.storage),
            }
        };
        ATTEMPTS.set_run(reading.key(), &student, &shown_branch(run), &cx.storage);
        self.kept = None;
    }

    pub(super) fn discard_attempt(&mut self, reading: &LessonState, storage: &Storage) {
        if has_attempt(reading) {
            ATTEMPTS.set(reading.key(), &self.student, None, storage);
            self.kept = None;
            self.pin_step(reading.key(), 0, storage);
        }
    }

    pub(super) fn pin_step(&mut self, key: String, step: usize, storage: &Storage) {
        let stored = (step > 0).then(|| step.to_string());
        PINNED_STEPS.set(key, &self.student, stored.as_deref(), storage);
        self.pinned_step = step;
    }

    pub(super) fn stored_step(&self, key: &str, storage: &Storage) -> usize {
        let stored = PINNED_STEPS.get(key, &self.student, storage);
        stored.and_then(|step| step.parse().ok()).unwrap_or(0)
    }

    pub(super) fn keep_solution(
        &mut self,
        reading: &LessonState,
        session: &Session,
        cx: &mut Context,
    ) {
        let run = shown_branch(session.shared());
        if !reading.card().task.is_homework() {
            return;
        }

        if SOLUTIONS.set_run(reading.key(), &self.student, &run, &cx.storage) {
            self.has_solution = true;
        } else {
            cx.note = Some(Note::RunTooLong);
        }
    }

    /// The student's run that has reached the goal of the open task. Only another solution replaces it.
    fn solution(&self, reading: &LessonState, storage: &Storage) -> Option<SharedRun> {
        let solution = SOLUTIONS.run(&reading.key(), &self.student, storage)?;
        is_in_cluster(&solution, &reading.dealt).then_some(solution)
    }

    /// Grades the solution again, because the lecturer may have corrected the task since.
    pub(super) fn solution_counts(&self, reading: &LessonState, storage: &Storage) -> bool {
        if self.solution(reading, storage).is_none() {
            return false;
        }

        let graded = grade_link(&reading.dealt, &self.work(reading, storage));
        let mut tasks = graded.iter().flatten();
        tasks.any(|task| task.card == reading.card().id && task.is_met())
    }

    /// Makes the solution the attempt at the open task.
    pub(super) fn return_to_solution(&mut self, reading: &LessonState, storage: &Storage) {
        if let Some(solution) = self.solution(reading, storage) {
            ATTEMPTS.set_run(reading.key(), &self.student, &solution, storage);
            self.kept = None;
        }
    }

    /// Stores the name as it is typed, so that a reload keeps it.
    pub(super) fn sign(&mut self, reading: &LessonState, name: &str, storage: &Storage) {
        self.student.name = student_name(name).unwrap_or_default();
        self.last_name.clone_from(&self.student.name);
        // A link that was copied before has another name.
        self.hand_in = None;
        stored_work::sign(&self.student, &reading.lesson.id, storage);
    }

    /// The student's reply to a card. It is hidden until they have said who they are.
    fn reply(&self, key: &str, storage: &Storage) -> Option<String> {
        if !self.earlier_students.is_empty() {
            return None;
        }
        REPLIES.get(key, &self.student, storage)
    }

    pub(super) fn stored_notes(&self, key: &str, storage: &Storage) -> LabNotes {
        let reply = self.reply(key, storage).unwrap_or_default();
        LabNotes::of_reply(&reply).unwrap_or_default()
    }

    pub(super) fn keep_notes(&mut self, key: String, notes: LabNotes, storage: &Storage) {
        let reply = (!notes.is_empty()).then(|| notes.reply());
        REPLIES.set(key, &self.student, reply.as_deref(), storage);
        self.notes = notes;
    }

    /// The answer that counts, if the card is a graded question.
    pub(super) fn first_answer(&self, reading: &LessonState, storage: &Storage) -> Option<Choice> {
        if !reading.card().is_graded() {
            return None;
        }
        let reply = self.reply(&reading.key(), storage)?;
        reply::choice(reading.answers(), &reply).map(Choice::Answer)
    }

    pub(super) fn look_for_open_question(&mut self, reading: &LessonState, storage: &Storage) {
        let lesson = &reading.lesson;
        self.has_open_question = lesson.graded_cards().any(|card| {
            let stored = self.reply(&key(&lesson.id, &card.id), storage);
            matches!(card.task, Task::Predict { .. })
                && stored.is_none_or(|stored| !fits_card(&stored, card, None))
        });
    }

    /// Returns the answer that counts: another tab may have given an earlier one.
    pub(super) fn keep_answer(
        &self,
        reading: &LessonState,
        choice: Choice,
        storage: &Storage,
    ) -> Choice {
        if let Some(first) = self.first_answer(reading, storage) {
            return first;
        }
        if let Choice::Answer(place) = choice
            && reading.card().is_graded()
            && let Some(reply) = reply::of_answer(&reading.lesson, reading.card(), place)
        {
            REPLIES.set(reading.key(), &self.student, Some(&reply), storage);
        }
        choice
    }

    fn first_name(&self, reading: &LessonState, storage: &Storage) -> Option<String> {
        self.reply(&key(&reading.lesson.id, ""), storage)
    }

    /// Only the first name decides the exercises, so a later correction loses no answer.
    pub(super) fn give_name(&mut self, reading: &LessonState, name: &str, storage: &Storage) {
        self.sign(reading, name, storage);
        if self.first_name(reading, storage).is_none() && !self.student.name.is_empty() {
            let key = key(&reading.lesson.id, "");
            REPLIES.set(key, &self.student, Some(&self.student.name), storage);
        }
        self.open_exercise(reading, storage);
    }

    /// Makes the student's exercise for the card, with their answer if they have given one.
    pub(super) fn open_exercise(&mut self, reading: &LessonState, storage: &Storage) {
        let name = self.first_name(reading, storage);
        let id = name.and_then(|name| reply::exercise(&reading.lesson.id, reading.card(), &name));
        self.exercise = id.map(|id| {
            let mut attempt = Attempt::new(id);
            let reply = self.reply(&reading.key(), storage);
            if let Some(marks) = reply.and_then(|reply| reply::marks(id, &reply)) {
                attempt.restore(marks);
            } else if let Some(ticks) = TICKS.get(&reading.key(), &self.student, storage) {
                attempt.restore_ticks(&ticks);
            }
            attempt
        });
    }

    /// `true` if the student has ticked something in the exercise of this card, and has not submitted it.
    pub(super) fn has_ticks(&self, key: &str, storage: &Storage) -> bool {
        TICKS.get(key, &self.student, storage).is_some() && self.reply(key, storage).is_none()
    }

    pub(super) fn has_answered_exercise(&self) -> bool {
        let exercise = self.exercise.as_ref();
        exercise.is_some_and(|attempt| attempt.progress == ExerciseStage::Checked)
    }

    /// Returns whether the answer is right, if the student has just given it.
    pub(super) fn on_exercise(
        &mut self,
        msg: ExamMsg,
        reading: &LessonState,
        cx: &mut Context,
    ) -> Option<bool> {
        if self.has_answered_exercise() {
            return None;
        }

        let stored = self.reply(&reading.key(), &cx.storage);
        let attempt = self.exercise.as_mut()?;
        if !matches!(msg, ExamMsg::Check) {
            attempt.mark(msg);
            TICKS.set(
                reading.key(),
                &self.student,
                attempt.ticks().as_deref(),
                &cx.storage,
            );
            return None;
        }

        let id = attempt.exercise.id;
        // Another tab may have given an earlier answer.
        let earlier = stored.and_then(|reply| reply::marks(id, &reply));
        let Some(marks) = earlier.or_else(|| attempt.marks().ok()) else {
            attempt.progress = ExerciseStage::Incomplete;
            return None;
        };
        REPLIES.set(
            reading.key(),
            &self.student,
            Some(&reply::of_marks(id, &marks)),
            &cx.storage,
        );
        TICKS.set(reading.key(), &self.student, None, &cx.storage);

        cx.effects
            .push(PageEffect::Focus(FocusTarget::ExerciseResult));
        let is_right = attempt.exercise.check(&marks, cx.lang).is_empty();
        attempt.restore(marks);
        Some(is_right)
    }

    /// The content of the link to hand in. Its first branch is the assignment, and each task that the student has tried
    /// adds one: the solution, or else the last attempt.
    fn work(&self, reading: &LessonState, storage: &Storage) -> SharedRun {
        let lesson = &reading.lesson;
        let first_name = self.first_name(reading, storage);
        let mut work = SharedRun::of(Scenario::clone(&reading.dealt));
        work.ends.push(Moment::default());

        let replies = REPLIES.lines(storage);
        let mut seen_cards = Vec::new();
        for card in lesson.graded_cards() {
            let key = key(&lesson.id, &card.id);
            let mut reply = String::new();
            if card.task.is_homework() {
                if let Some(mut run) =
                    self.run_to_hand_in(&key, &reading.dealt.of_card(card), storage)
                {
                    reply = work.branches.len().to_string();
                    work.branches.push(run.branches.swap_remove(0));
                    work.ends
                        .push(run.ends.first().copied().unwrap_or_default());
                }
            } else if let Some(stored) = self.reply(&key, storage) {
                let exercise =
                    reply::exercise(&lesson.id, card, first_name.as_deref().unwrap_or_default());
                if fits_card(&stored, card, exercise) {
                    reply = stored;
                    if answered_before::holds(&key, &self.student, &replies) {
                        seen_cards.push(card.id.as_str());
                    }
                }
            }
            work.replies.push((card.id.clone(), reply));
        }

        for card in lesson.experiments() {
            let notes = self.stored_notes(&key(&lesson.id, &card.id), storage);
            let reply = if notes.is_empty() {
                String::new()
            } else {
                notes.reply()
            };
            work.replies.push((card.id.clone(), reply));
        }

        if !seen_cards.is_empty() {
            let note = (reply::ANSWERED_BEFORE.to_owned(), seen_cards.join(" "));
            work.replies.push(note);
        }

        SharedRun {
            student: Some(self.student.name.clone()),
            first_name,
            ..work
        }
    }

    /// The student's solution, or else their last attempt. A run in another cluster does not count.
    fn run_to_hand_in(
        &self,
        key: &str,
        cluster: &Scenario,
        storage: &Storage,
    ) -> Option<SharedRun> {
        [SOLUTIONS, ATTEMPTS]
            .into_iter()
            .filter_map(|list| list.run(key, &self.student, storage))
            .find(|run| is_in_cluster(run, cluster))
    }

    pub(super) fn show_work(&mut self, reading: &LessonState, cx: &mut Context) {
        self.hand_in = None;
        let work = self.work(reading, &cx.storage);
        let keys = reading
            .lesson
            .experiments()
            .map(|card| key(&reading.lesson.id, &card.id));
        let notes = keys
            .map(|key| self.stored_notes(&key, &cx.storage))
            .collect();

        let ids = reading.lesson.cards.iter().map(|card| card.id.clone());
        let unsubmitted = ids
            .filter(|id| self.has_ticks(&key(&reading.lesson.id, id), &cx.storage))
            .collect();

        self.summary = Assignment::of(&reading.dealt).map(|assignment| WorkSummary {
            graded: grade_link(&assignment.scenario, &work),
            tells_restart: work
                .replies
                .iter()
                .any(|(id, _)| id == reply::ANSWERED_BEFORE),
            assignment,
            notes,
            unsubmitted,
            replies: work.replies,
        });
        cx.sheet = Some(Sheet::HandIn);
    }

    pub(super) fn copy_link(&mut self, reading: &LessonState, cx: &mut Context) {
        let purpose = LinkPurpose::HandIn;
        let work = self.work(reading, &cx.storage);
        if let Ok(address) = encode(&work) {
            cx.effects.push(PageEffect::CopyLink { address, purpose });
        } else if let Some(file) = encode_file(&work) {
            let name = file_name::of_work(&self.student.name);
            cx.download(name.clone(), file);
            self.hand_in = Some(HandIn::Saved(name));
        } else {
            let long = reading.lesson.cards.iter().position(|card| {
                let notes = self.stored_notes(&key(&reading.lesson.id, &card.id), &cx.storage);
                notes.text.chars().count() > LabNotes::MAX_CHARS
            });
            self.hand_in =
                Some(long.map_or(HandIn::TooLarge, |index| HandIn::LongAnswer(index + 1)));
        }
    }
}

/// `true` if the stored reply answers this card. The lecturer may have replaced the card since.
fn fits_card(stored: &str, card: &Card, exercise: Option<ExerciseId>) -> bool {
    match (exercise, &card.task) {
        (Some(id), _) => reply::marks(id, stored).is_some(),
        (None, Task::Predict { answers, .. }) => reply::choice(answers, stored).is_some(),
        (None, _) => false,
    }
}

fn is_in_cluster(run: &SharedRun, cluster: &Scenario) -> bool {
    let script = &run.branches[0];
    script.seed == cluster.seed && script.config.nodes == cluster.config.nodes
}

/// `true` if the browser keeps the student's run of the open card.
fn has_attempt(reading: &LessonState) -> bool {
    let task = &reading.card().task;
    task.is_homework() || task.is_experiment()
}

/// The shown branch without its lesson, so that it also fits a corrected one.
pub(super) fn shown_branch(all: SharedRun) -> SharedRun {
    let branch = Scenario {
        lesson: None,
        ..all.branches[all.shown].clone()
    };
    SharedRun {
        branches: vec![branch],
        ends: all.ends.into_iter().skip(all.shown).take(1).collect(),
        shown: 0,
        selected: None,
        ..all
    }
}
