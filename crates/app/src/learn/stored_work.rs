//! Stores the homework of everybody who uses this browser: for each card and student, a run or a reply.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::reply::FirstAnswer;
use flotilla_timeline::share::{SharedRun, decode, encode};

use super::progress::key;
use crate::storage::{Storage, Stored, part_of_work};

/// Somebody who works on one homework.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct Student {
    /// The time when they began, in ms since 1970. It tells students without a name apart. 0 for tasks of older pages.
    pub id: u64,
    /// Empty until they type it.
    pub name: String,
}

/// A list under this storage key. Each line has the card's key, the work, the student's id and the name, with spaces
/// between them. The work has tabs instead of its spaces.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct WorkList(pub(super) Stored);

pub(super) const SOLUTIONS: WorkList = WorkList(Stored::Solutions);
/// The runs as the students left them, solved or not.
pub(super) const ATTEMPTS: WorkList = WorkList(Stored::Attempts);
/// The replies to questions, exercises and experiments. The name that a student gave first has a key without a card.
/// The list also has the notes of [`answered_before`](super::answered_before).
pub(super) const REPLIES: WorkList = WorkList(Stored::Replies);
/// The position of the step that each experiment shows. It is no part of the work that a student hands in.
pub(super) const PINNED_STEPS: WorkList = WorkList(Stored::PinnedSteps);
/// The ticks in each exercise that is not yet submitted. Nor are they handed in.
pub(super) const TICKS: WorkList = WorkList(Stored::Ticks);
const LISTS: [WorkList; 5] = [ATTEMPTS, SOLUTIONS, REPLIES, PINNED_STEPS, TICKS];

#[derive(Clone)]
pub(super) struct StoredLine {
    pub(super) key: String,
    pub(super) work: String,
    pub(super) student: Student,
}

impl StoredLine {
    pub(super) fn parse(text: &str, storage: &Storage) -> Option<Self> {
        let mut fields = text.splitn(4, ' ');
        let key = fields.next()?.to_owned();
        let work = fields.next()?.to_owned();

        let student = match fields.next() {
            Some(id) => Student {
                id: id.parse().ok()?,
                name: fields.next().unwrap_or_default().to_owned(),
            },
            // Older pages wrote no student: it is the one who typed their name last.
            None => Student {
                id: 0,
                name: last_name(storage),
            },
        };
        Some(Self { key, work, student })
    }

    pub(super) fn text(&self) -> String {
        let Self { key, work, student } = self;
        format!("{key} {work} {} {}\n", student.id, student.name)
    }

    pub(super) fn lesson(&self) -> &str {
        self.key.split('/').next().unwrap_or_default()
    }

    /// The rest of the key after the lesson. It is empty for the name that the student gave first.
    pub(super) fn card(&self) -> &str {
        self.key.split_once('/').map_or("", |(_, card)| card)
    }

    /// The work with its spaces.
    pub(super) fn content(&self) -> String {
        self.work.replace('\t', " ")
    }

    /// The answer to a question or an exercise, if the line has one. No other work looks like it.
    pub(super) fn first_answer(&self) -> Option<FirstAnswer> {
        if self.card().is_empty() {
            return None;
        }
        FirstAnswer::of_reply(&self.content())
    }

    fn is_of_lesson(&self, lesson: &str) -> bool {
        self.lesson() == lesson
    }

    pub(super) fn part(&self) -> String {
        part_of_work(&self.key, &self.student.id.to_string())
    }
}

impl WorkList {
    /// The students who have worked on this lesson, the latest first. A student comes once for each card.
    pub(super) fn students(self, lesson: &str, storage: &Storage) -> Vec<Student> {
        let lines = self.lines(storage).into_iter().rev();
        let lines = lines.filter(|line| line.is_of_lesson(lesson));
        lines.map(|line| line.student).collect()
    }

    pub(super) fn get(self, key: &str, student: &Student, storage: &Storage) -> Option<String> {
        let mut lines = self.lines(storage).into_iter();
        let line = lines.rfind(|line| line.key == key && line.student.id == student.id)?;
        Some(line.content())
    }

    /// A damaged link counts as forgotten.
    pub(super) fn run(self, key: &str, student: &Student, storage: &Storage) -> Option<SharedRun> {
        decode(&self.get(key, student, storage)?).ok()
    }

    /// Replaces or removes the student's work on a card. It must be one line.
    pub(super) fn set(self, key: String, student: &Student, work: Option<&str>, storage: &Storage) {
        let mut lines = self.lines(storage);
        lines.retain(|line| line.key != key || line.student.id != student.id);
        lines.extend(work.map(|work| StoredLine {
            key,
            work: work.replace(' ', "\t"),
            student: student.clone(),
        }));
        self.store(&lines, storage);
    }

    /// Returns `false` if the run does not fit into a link.
    pub(super) fn set_run(
        self,
        key: String,
        student: &Student,
        run: &SharedRun,
        storage: &Storage,
    ) -> bool {
        let Ok(link) = encode(run) else {
            return false;
        };
        self.set(key, student, Some(&link), storage);
        true
    }

    pub(super) fn lines(self, storage: &Storage) -> Vec<StoredLine> {
        let text = storage.recall(self.0).unwrap_or_default();
        text.lines()
            .filter_map(|line| StoredLine::parse(line, storage))
            .collect()
    }

    fn store(self, lines: &[StoredLine], storage: &Storage) {
        if lines.is_empty() {
            storage.forget(self.0);
        } else {
            let text = String::from_iter(lines.iter().map(StoredLine::text));
            storage.keep(self.0, &text);
        }
    }
}

/// Writes the student's name on their work for this lesson. The name must be one line.
pub(super) fn sign(student: &Student, lesson: &str, storage: &Storage) {
    write_name(student, lesson, storage);
    set_last_name(&student.name, lesson, storage);
}

/// The last name decides whose homework an export has, so practice leaves it alone.
fn set_last_name(name: &str, lesson: &str, storage: &Storage) {
    if !is_practice(lesson) {
        storage.remember(Stored::LastName, name);
    }
}

pub(super) fn write_name(student: &Student, lesson: &str, storage: &Storage) {
    for list in LISTS {
        let mut lines = list.lines(storage);
        for line in &mut lines {
            if line.student.id == student.id && line.is_of_lesson(lesson) {
                line.student = student.clone();
            }
        }
        list.store(&lines, storage);
    }
}

/// Copies everybody's work on a lesson to another one. Work that the other lesson has comes first.
pub(super) fn copy_work(from: &str, to: &str, storage: &Storage) {
    for list in [SOLUTIONS, ATTEMPTS, REPLIES, PINNED_STEPS] {
        let mut lines = list.lines(storage);
        let mut copies = Vec::from_iter(lines.iter().filter_map(|line| {
            let card = line.key.strip_prefix(&key(from, ""))?;
            Some(StoredLine {
                key: key(to, card),
                work: line.work.clone(),
                student: line.student.clone(),
            })
        }));

        if !copies.is_empty() {
            copies.append(&mut lines);
            list.store(&copies, storage);
        }
    }
}

/// Everybody who has stored work on this lesson, each once.
pub(super) fn students_of(lesson: &str, storage: &Storage) -> Vec<Student> {
    let mut students: Vec<Student> = Vec::new();
    for list in [ATTEMPTS, SOLUTIONS, REPLIES] {
        for student in list.students(lesson, storage) {
            if students.iter().all(|other| other.id != student.id) {
                students.push(student);
            }
        }
    }
    students
}

/// The id of the student who last worked on this lesson. Older pages stored none.
pub(super) fn last_student(lesson: &str, storage: &Storage) -> Option<u64> {
    storage.recall(Stored::LastStudent.of(lesson))?.parse().ok()
}

/// Notes who sits at the browser.
pub(super) fn set_last_student(lesson: &str, student: &Student, storage: &Storage) {
    storage.remember(Stored::LastStudent.of(lesson), &student.id.to_string());
    if !student.name.is_empty() {
        set_last_name(&student.name, lesson, storage);
    }
}

/// The ids of the lessons on which anybody has stored work.
pub(super) fn lessons(storage: &Storage) -> BTreeSet<String> {
    let lines = LISTS.into_iter().flat_map(|list| list.lines(storage));
    lines.map(|line| line.lesson().to_owned()).collect()
}

pub(super) fn is_practice(lesson: &str) -> bool {
    ReadyWorksheet::with_practice_id(lesson).is_some()
}

/// The person at the browser, as the student of each lesson.
#[derive(Default)]
pub(super) struct PresentStudent {
    /// The student's id, by the id of the lesson.
    ids: BTreeMap<String, u64>,
    /// The lessons on which somebody else has worked.
    shared: BTreeSet<String>,
    has_others_homework: bool,
}

impl PresentStudent {
    /// In each lesson but the `skipped` ones, that is the student with the name that was given last. Otherwise it is the
    /// last student, if they have no name or only practise.
    pub(super) fn find(skipped: &[String], storage: &Storage) -> Self {
        let name = last_name(storage);
        let mut present = Self::default();
        for lesson in lessons(storage) {
            if skipped.contains(&lesson) {
                present.shared.insert(lesson);
                continue;
            }

            let mut students = students_of(&lesson, storage);
            let last_id = last_student(&lesson, storage).or(students.first().map(|first| first.id));
            students.sort_by_key(|student| Some(student.id) != last_id);
            let own = students
                .iter()
                .find(|student| !name.is_empty() && student.name == name)
                .or(students.first().filter(|last| {
                    Some(last.id) == last_id && (last.name.is_empty() || is_practice(&lesson))
                }));

            if students.len() > usize::from(own.is_some()) {
                present.has_others_homework |= !is_practice(&lesson);
                present.shared.insert(lesson.clone());
            }
            present.ids.extend(own.map(|own| (lesson, own.id)));
        }
        present
    }

    pub(super) fn lessons(&self) -> impl Iterator<Item = &str> {
        self.ids.keys().map(String::as_str)
    }

    pub(super) fn shares(&self, lesson: &str) -> bool {
        self.shared.contains(lesson)
    }

    pub(super) const fn has_others_homework(&self) -> bool {
        self.has_others_homework
    }

    pub(super) fn owns(&self, line: &StoredLine) -> bool {
        self.ids.get(line.lesson()) == Some(&line.student.id)
    }

    /// Deletes all practice, and perhaps this student's homework. The next person then finds no name.
    pub(super) fn delete_work(&self, with_homework: bool, storage: &Storage) {
        for list in LISTS {
            let mut lines = list.lines(storage);
            lines.retain(|line| !(is_practice(line.lesson()) || with_homework && self.owns(line)));
            list.store(&lines, storage);
        }

        // A shared homework keeps its last student. Otherwise it would open with the classmate's work.
        let deleted = self
            .lessons()
            .filter(|lesson| is_practice(lesson) || with_homework && !self.shares(lesson));
        for lesson in deleted {
            storage.forget(Stored::LastStudent.of(lesson));
        }
        if with_homework || self.lessons().all(is_practice) {
            storage.forget(Stored::LastName);
        }
    }
}

/// `true` if each line of the text has a card, a work and a student.
pub(super) fn is_list(text: &str) -> bool {
    text.lines().all(|line| {
        let id = line.split(' ').nth(2);
        id.is_some_and(|id| id.parse::<u64>().is_ok())
    })
}

pub(super) fn last_name(storage: &Storage) -> String {
    storage.recall(Stored::LastName).unwrap_or_default()
}
