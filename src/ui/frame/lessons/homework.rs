//! Homework in the page: finds out which student is at the browser, keeps their solutions, and makes the link that they
//! hand in.

use std::collections::BTreeSet;

use wasm_bindgen::JsValue;
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use super::command::Command;
use super::controller::Controller;
use super::progress::key;
use super::reading::Reading;
use super::solved::{self, Student};
use super::texts::LessonTexts;
use crate::timeline::share::{ShareError, Shared, encode};
use crate::ui::frame::files::texts::RunTexts;
use crate::ui::frame::files::{LinkField, address};
use crate::ui::widgets::clipboard;
use crate::ui::widgets::hooks::Store;
use crate::ui::widgets::text::Lang;

/// The storage key, before a lesson's id, for [`last_student`].
const LAST_STUDENT: &str = "flotilla-student-";

/// The result of *Copy the link to hand in*.
#[derive(Clone, PartialEq)]
pub(super) enum HandIn {
    Copied {
        solved: usize,
        tasks: usize,
    },
    /// The browser refused the clipboard, so the student copies this link by hand.
    CopyYourself(String),
    /// The runs do not fit in a link.
    NoLink(ShareError),
}

/// The keys of the lesson's homework tasks, in their order.
fn task_keys(reading: &Reading) -> Vec<String> {
    let lesson = reading.lesson();
    let tasks = lesson.cards.iter().filter(|card| card.task.is_homework());
    tasks.map(|card| key(&lesson.id, &card.id)).collect()
}

/// All students' solutions of this lesson's tasks: the key of the task, the student and the run.
fn solutions(reading: &Reading) -> Vec<(String, Student, Shared)> {
    let keys = task_keys(reading);
    let tasks = solved::all()
        .into_iter()
        .filter(|task| keys.contains(&task.key));
    let solutions = tasks.filter_map(|task| {
        // Another version of the lesson may have had the same id.
        let run = task
            .run()
            .filter(|run| reading.is_lesson_of(&run.branches[0]))?;
        Some((task.key, task.student, run))
    });
    solutions.collect()
}

/// The index of the card with the student's first unsolved task.
fn first_unsolved(reading: &Reading, student: &Student) -> Option<usize> {
    let (lesson, solutions) = (reading.lesson(), solutions(reading));
    lesson.cards.iter().position(|card| {
        let key = key(&lesson.id, &card.id);
        let mut solved = solutions.iter().filter(|(_, by, _)| by.id == student.id);
        card.task.is_homework() && solved.all(|(other, ..)| *other != key)
    })
}

/// The id of the student who last worked on this homework. A remembered run is theirs.
fn last_student(reading: &Reading) -> Option<u64> {
    let id = Store::Browser.recall(&format!("{LAST_STUDENT}{}", reading.lesson().id))?;
    id.parse().ok()
}

impl Controller {
    /// Begins a lesson with a new student. If it is homework with solved tasks, the card first asks who is there.
    /// `has_attempt`: the shown run has somebody's steps.
    pub(super) fn ask_for_student(&self, reading: &Reading, has_attempt: bool) {
        let solvers = solutions(reading).into_iter().rev();
        let mut students: Vec<_> = solvers.map(|(_, student, _)| student).collect();
        if students.is_empty() {
            return self.set_student(reading, Student::begin());
        }
        // A student who has solved nothing yet must not lose the attempt either.
        let attempter = last_student(reading).filter(|_| has_attempt);
        students.extend(attempter.map(Student::unnamed));
        let mut seen = BTreeSet::new();
        students.retain(|student| seen.insert(student.id));
        self.state.borrow_mut().earlier_students = students;
    }

    fn set_student(&self, reading: &Reading, student: Student) {
        if reading.lesson().has_homework() {
            let key = format!("{LAST_STUDENT}{}", reading.lesson().id);
            Store::Browser.remember(&key, &student.id.to_string());
        }
        let mut state = self.state.borrow_mut();
        (state.student, state.earlier_students) = (student, Vec::new());
    }

    /// Goes on with an earlier student, or starts empty at the first card. The others' solutions stay stored.
    pub(super) fn identify(&self, reading: &Reading, earlier: Option<Student>) {
        // Somebody else's run goes before the card appears, or the card would count it as this student's solution.
        match &earlier {
            Some(student) if last_student(reading).is_none_or(|last| last == student.id) => {}
            Some(student) => self.go(
                reading,
                first_unsolved(reading, student).unwrap_or(reading.place),
            ),
            None => self.go(reading, 0),
        }
        self.state.borrow_mut().answered.clear();
        let student = earlier.unwrap_or_else(Student::begin);
        // The form suggests the last name.
        solved::sign(&student, &[]);
        self.set_student(reading, student);
        self.update.force_update();
    }

    /// The shown branch alone.
    fn attempt(&self) -> Shared {
        let all = self.session.shared(None);
        let shown = all.shown;
        Shared {
            branches: all.branches.into_iter().skip(shown).take(1).collect(),
            ends: all.ends.into_iter().skip(shown).take(1).collect(),
            shown: 0,
            ..all
        }
    }

    pub(super) fn keep_solution(&self, reading: &Reading) {
        if reading.card().task.is_homework() {
            let student = self.state.borrow().student.clone();
            solved::add(reading.key(), student, &self.attempt());
        }
        // A link that was copied before lacks this task.
        self.state.borrow_mut().hand_in = None;
    }

    /// Copies a link with one branch for each task, in the order of the tasks: the student's solution, or the shown
    /// attempt if the open task has none.
    pub(super) fn hand_in(&self, reading: &Reading, name: &str) {
        let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
        self.state.borrow_mut().student.name.clone_from(&name);
        let (student, keys) = (self.state.borrow().student.clone(), task_keys(reading));
        solved::sign(&student, &keys);
        let mut own = solutions(reading);
        own.retain(|(_, other, _)| other.id == student.id);
        let attempt = self.attempt();
        let runs = keys.iter().filter_map(|key| {
            let solution = own.iter().find(|(other, ..)| other == key);
            let solution = solution.map(|(.., run)| run);
            solution.or((*key == reading.key()).then_some(&attempt))
        });
        let link = encode(&Shared {
            branches: runs.clone().flat_map(|run| run.branches.clone()).collect(),
            ends: runs.flat_map(|run| run.ends.clone()).collect(),
            student: Some(name),
            ..attempt.clone()
        });
        let controller = self.clone();
        let report = move |result| controller.change(|state| state.hand_in = Some(result));
        let (solved, tasks) = (own.len(), keys.len());
        match link.map(|fragment| address(&fragment)) {
            Err(why) => report(HandIn::NoLink(why)),
            Ok(link) => clipboard::copy(&link.clone(), move |is_copied| {
                report(match is_copied {
                    true => HandIn::Copied { solved, tasks },
                    false => HandIn::CopyYourself(link),
                });
            }),
        }
    }
}

/// Stands in for the card until the reader has said whether they are one of these students.
pub(super) fn student_question(
    reading: &Reading,
    students: &[Student],
    on_command: &Callback<Command>,
    lang: Lang,
) -> Html {
    let texts = LessonTexts::new(lang);
    let answer = |student: Option<&Student>| {
        let text = match student {
            Some(Student { name, .. }) if !name.is_empty() => texts.go_on_as(name),
            Some(Student { id: 0, .. }) => texts.go_on_unnamed().to_owned(),
            Some(student) => {
                let began = js_sys::Date::new(&JsValue::from_f64(student.id as f64));
                let began = began.to_locale_string("default", &JsValue::UNDEFINED);
                texts.go_on_since(&String::from(began))
            }
            None => texts.somebody_else().to_owned(),
        };
        let student = student.cloned();
        let onclick = on_command.reform(move |_: MouseEvent| Command::Identify(student.clone()));
        html! { <li><button type="button" {onclick}>{ text }</button></li> }
    };
    html! {
        <article class="card asks" aria-label={reading.lesson().title.get(lang).to_owned()}>
            <div class="words"><h2 class="ask" aria-live="polite">{ texts.who_goes_on() }</h2></div>
            <div class="turn"><ul class="answers">{ for students.iter().map(Some).chain([None]).map(answer) }</ul></div>
        </article>
    }
}

/// The form that hands the homework in, and its result.
pub(super) fn form(result: Option<&HandIn>, on_command: &Callback<Command>, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let onsubmit = on_command.reform(|event: SubmitEvent| {
        event.prevent_default();
        let form: HtmlFormElement = event.target_unchecked_into();
        let field = form.elements().named_item("student");
        let field = field.map(wasm_bindgen::JsCast::unchecked_into::<HtmlInputElement>);
        Command::HandIn(field.map(|field| field.value()).unwrap_or_default())
    });
    let status = match result {
        None => Html::default(),
        Some(&HandIn::Copied { solved, tasks }) => {
            html! { <p>{ texts.handed_in(solved, tasks) }</p> }
        }
        Some(HandIn::CopyYourself(link)) => html! {
            <>
                <p>{ texts.copy_yourself() }</p>
                <LinkField link={link.clone()} />
            </>
        },
        Some(HandIn::NoLink(why)) => html! { <p>{ RunTexts::new(lang).link_error(why) }</p> },
    };
    html! {
        <form class="hand-in" {onsubmit}>
            <label>
                { texts.name() }
                <input name="student" required=true maxlength="100" autocomplete="name"
                    ~defaultValue={solved::last_name()} />
            </label>
            <button type="submit">{ texts.hand_in() }</button>
            <div role="status">{ status }</div>
        </form>
    }
}
