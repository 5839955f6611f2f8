//! A lecturer edits homework at random, while a student works on it and hands it in. Work and marks stay with their item.

use std::collections::BTreeSet;
use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::{ComposerChoices, ComposerMsg, HomeworkUse};
use flotilla_app::exam::{ExamMsg, ExerciseStage};
use flotilla_app::grading::{GradingMsg, ItemPosition, MarkField, MarkingMsg};
use flotilla_app::learn::{CardMsg, Choice, LearnMsg, NotesMsg};
use flotilla_course::draft::{DraftItem, ItemField, ItemKind};
use flotilla_exam::Kind;
use flotilla_grading::Answered;
use flotilla_simulator::scenario::lesson::Task;
use flotilla_text::i18n::Lang;
use test_support::Random;

use crate::browser::{Browser, Tab};
use crate::homework::{hand_in, identify, press};
use crate::marking::{download, send};

const MAX_ITEMS: usize = 5;

/// The field in which the test notes its own number for an item, so that it does not rely on the `id`.
fn number_field(item: &DraftItem) -> ItemField {
    match item.kind() {
        ItemKind::Experiment => ItemField::ModelAnswer,
        ItemKind::Task | ItemKind::Question | ItemKind::Exercise(..) | ItemKind::Other => {
            ItemField::Points
        }
    }
}

struct Course {
    random: Random,
    lecturer: Tab,
    students_browser: Rc<Browser>,
    added: usize,
    /// The numbers of the items that the student has done.
    done: BTreeSet<usize>,
    /// Each link, with the numbers of the items whose work it has.
    handed_in: Vec<(String, BTreeSet<usize>)>,
    /// The numbers of the experiments that have a value and a mark.
    marked: BTreeSet<usize>,
}

impl Course {
    fn compose(&mut self, msg: ComposerMsg) {
        self.lecturer.send(Msg::Composer(msg));
    }

    fn numbers(&self) -> Vec<usize> {
        let items = self.lecturer.app.composer().draft.items.iter();
        let number = |item: &DraftItem| {
            let mut fields = item.fields(Lang::English).into_iter();
            let (_, text) = fields
                .find(|(field, _)| *field == number_field(item))
                .unwrap();
            text.parse().unwrap()
        };
        items.map(|item| number(item)).collect()
    }

    fn add(&mut self) {
        let place = self.numbers().len();
        match self.random.below(3) {
            0 => self.compose(ComposerMsg::AddExperiment),
            1 => {
                let lesson = self
                    .lecturer
                    .app
                    .learn()
                    .library
                    .lesson("two-leaders")
                    .unwrap();
                let mut cards = lesson.cards.iter();
                let question = cards.position(|card| matches!(card.task, Task::Predict { .. }));
                self.compose(ComposerMsg::AddCard("two-leaders", question.unwrap()));
            }
            _ => {
                let level = 1 + self.random.below(2) as u8;
                self.compose(ComposerMsg::Choose(ComposerChoices {
                    lesson: "",
                    kind: Kind::Electable,
                    level,
                    count: 1,
                }));
                self.compose(ComposerMsg::AddExercises);
            }
        }

        self.added += 1;
        let field = number_field(&self.lecturer.app.composer().draft.items[place]);
        self.compose(ComposerMsg::Change(place, field, self.added.to_string()));
    }

    fn edit(&mut self) {
        let count = self.numbers().len();
        let place = self.random.below(count as u64) as usize;
        match self.random.below(7) {
            0 | 1 if count < MAX_ITEMS => self.add(),
            0..=2 => {
                self.compose(ComposerMsg::Remove(place));
                self.add();
            }
            3 => self.compose(ComposerMsg::MoveUp(place)),
            4 => {
                let words = format!("Wording {}", self.random.below(1_000));
                self.compose(ComposerMsg::Change(place, ItemField::Text, words));
            }
            5 => {
                self.compose(ComposerMsg::Remove(place));
                self.compose(ComposerMsg::Undo);
            }
            _ => self.save_and_open(),
        }
    }

    /// Only the file and the marks come along.
    fn save_and_open(&mut self) {
        self.lecturer.send(Msg::UseHomework(HomeworkUse::Save));
        let file = download(&mut self.lecturer);
        let storage = &self.lecturer.browser().storage;
        storage
            .borrow_mut()
            .retain(|key, _| key.starts_with("flotilla-marks"));

        self.lecturer = Tab::open(&self.lecturer.browser().clone(), "teach/homework");
        self.lecturer.drop_file("homework.toml", &file);
    }

    fn let_student_work(&mut self) {
        self.lecturer.send(Msg::UseHomework(HomeworkUse::CopyLink));
        let mut tab = Tab::open(&self.students_browser, &self.lecturer.clipboard);
        if !self.handed_in.is_empty() {
            identify(&mut tab, Some("Ana"));
        }
        press(&mut tab, CardMsg::GiveName("Ana".into()));

        let numbers = self.numbers();
        for (place, &number) in numbers.iter().enumerate() {
            tab.send(Msg::Learn(LearnMsg::GoTo(place)));
            assert_eq!(
                shows_work(&tab),
                self.done.contains(&number),
                "item {number}"
            );
            if self.random.below(3) > 0 {
                work_on_card(&mut tab);
                self.done.insert(number);
            }
        }

        hand_in(&mut tab, "Ana");
        let done = numbers
            .into_iter()
            .filter(|number| self.done.contains(number));
        self.handed_in
            .push((format!("#{}", tab.clipboard), done.collect()));
    }

    /// Grades one of the hand-ins so far by the present homework, and marks its answers.
    fn grade(&mut self) {
        let (link, done) =
            self.handed_in[self.random.below(self.handed_in.len() as u64) as usize].clone();
        let numbers = self.numbers();
        self.lecturer.send(Msg::UseHomework(HomeworkUse::Grade));
        self.lecturer.send(Msg::Grading(GradingMsg::Paste(link)));
        let grades = self.lecturer.app.grading().grades.clone().unwrap();
        let row = &grades.rows[0];
        assert!(row.has_grade(), "{:?}", Vec::from_iter(row.problems()));

        for (item, position) in grades.assignment.items() {
            let number = numbers[item.place];
            let has_work = match position {
                ItemPosition::Task(task) => row.graded[task].answered != Some(Answered::Not),
                ItemPosition::Experiment(experiment) => !row.notes[experiment].text.is_empty(),
            };
            assert_eq!(has_work, done.contains(&number), "item {number}");

            if let (ItemPosition::Experiment(experiment), true) = (position, has_work) {
                let book = &self.lecturer.app.grading().marking.book;
                let mark = book.mark(grades.answers[experiment].hashes[0].as_ref().unwrap());
                let own = if self.marked.contains(&number) {
                    number.to_string()
                } else {
                    String::new()
                };
                assert_eq!(
                    (book.typed_value(&item.id), &mark.points),
                    (own.as_str(), &own)
                );
                self.mark(experiment, number);
            }
        }

        self.lecturer.send(Msg::Grading(GradingMsg::RemoveInput(0)));
        self.lecturer.follow("teach/homework");
    }

    fn mark(&mut self, experiment: usize, number: usize) {
        let typed = number.to_string();
        let mark = MarkingMsg::Mark {
            experiment,
            rows: vec![0],
            field: MarkField::Points,
            typed: typed.clone(),
        };
        send(&mut self.lecturer, MarkingMsg::Value { experiment, typed });
        send(&mut self.lecturer, mark);
        self.marked.insert(number);
    }
}

fn shows_work(tab: &Tab) -> bool {
    let learn = tab.app.learn();
    let reading = learn.shown_card().unwrap();
    match &learn.homework.exercise {
        Some(attempt) => attempt.progress == ExerciseStage::Checked,
        None if reading.card().task.is_experiment() => !learn.homework.notes.text.is_empty(),
        None => reading.choice.is_some(),
    }
}

/// All written answers are equal, so only its item tells one mark from another.
fn work_on_card(tab: &mut Tab) {
    match tab.app.learn().shown_card().unwrap().card().task {
        Task::Experiment { .. } => press(tab, CardMsg::Notes(NotesMsg::Write("Because.".into()))),
        Task::Exercise { .. } => tab.send(Msg::Exam(ExamMsg::Check)),
        _ => press(tab, CardMsg::Answer(Choice::Answer(0))),
    }
}

#[test]
fn work_and_marks_stay_with_their_item() {
    for seed in 0..test_support::seeds(40) {
        println!("seed {seed}");
        let mut course = Course {
            random: Random(seed),
            lecturer: Tab::open(&Rc::default(), "teach/homework"),
            students_browser: Rc::default(),
            added: 0,
            done: BTreeSet::new(),
            handed_in: Vec::new(),
            marked: BTreeSet::new(),
        };
        course.add();

        for _ in 0..8 {
            course.let_student_work();
            course.grade();
            course.edit();
            course.edit();
            course.grade();
        }
    }
}
