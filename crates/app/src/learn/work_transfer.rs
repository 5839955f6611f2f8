//! Takes a student's homework into a progress file, and joins that of a file with the browser's.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_course::reply::exercise_seed;
use itertools::Itertools;

use super::answered_before;
use super::stored_work::{
    PresentStudent, REPLIES, StoredLine, Student, TICKS, WorkList, is_practice, set_last_student,
    students_of, write_name,
};
use crate::storage::{DatedValue, Storage};

/// The work that does not count after an import, although nothing newer has replaced it.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct UncountedWork {
    /// The number of items that the student has answered in one way in the file, and in another in the browser.
    pub second_answers: usize,
    /// For each homework that was begun under two names: the name whose exercises stay, and the number of the other
    /// name's exercises that were ticked or submitted.
    pub other_exercises: Vec<(String, usize)>,
}

/// A line of a file or of the browser.
struct DatedLine {
    list: WorkList,
    line: StoredLine,
    /// In ms since 1970. 0 if it is not known.
    time: u64,
    was_answered_before: bool,
}

impl DatedLine {
    /// The lines of a list. Of two for the same card and student, only the last counts.
    fn all(list: WorkList, value: &DatedValue, storage: &Storage) -> Vec<Self> {
        let lines = value.text.lines();
        let lines = Vec::from_iter(lines.filter_map(|line| StoredLine::parse(line, storage)));

        let counted = lines.iter().rev().unique_by(|line| line.part());
        let work = counted.filter(|line| !answered_before::is_note(line));
        let mut dated = Vec::from_iter(work.map(|line| Self {
            list,
            line: line.clone(),
            time: value.time_of(&line.part()),
            was_answered_before: answered_before::holds(&line.key, &line.student, &lines),
        }));
        dated.reverse();
        dated
    }

    fn is_first_name(&self) -> bool {
        self.list == REPLIES && self.line.card().is_empty()
    }

    /// `None` unless the line is a submitted exercise. Then `true` if the exercise was made for this name.
    fn is_exercise_for(&self, first_name: &str) -> Option<bool> {
        let exercise = self.line.first_answer()?.exercise?;
        let seed = exercise_seed(self.line.lesson(), self.line.card(), first_name);
        Some(exercise.seed == seed)
    }
}

/// The text of a list, with only the lines of the present student.
pub(super) fn export(list: WorkList, student: &PresentStudent, storage: &Storage) -> String {
    let mut own = DatedLine::all(list, &stored_value(list, storage), storage);
    own.retain(|dated| student.owns(&dated.line));

    let mut lines = Vec::from_iter(own.iter().map(|dated| dated.line.clone()));
    for dated in &own {
        answered_before::set(&dated.line, dated.was_answered_before, &mut lines);
    }
    lines.iter().map(StoredLine::text).collect()
}

/// Adds the lists of a progress file. Their student is then the present one. Returns the ids of the lessons that have
/// changed, and the work that does not count.
pub(super) fn import(
    lists: &[(WorkList, DatedValue)],
    storage: &Storage,
) -> (BTreeSet<String>, UncountedWork) {
    let lines = lists
        .iter()
        .flat_map(|(list, value)| DatedLine::all(*list, value, storage));
    let mut import = Import {
        storage,
        lines: lines.collect(),
        changed: BTreeSet::new(),
        uncounted: UncountedWork::default(),
    };

    let students = import.identify_students();
    for (lesson, student) in &students {
        import.choose_first_name(lesson, student);
    }
    for (list, _) in lists {
        import.merge(*list);
    }

    for (lesson, student) in &students {
        write_name(student, lesson, storage);
        set_last_student(lesson, student, storage);
    }
    (import.changed, import.uncounted)
}

struct Import<'a> {
    storage: &'a Storage,
    /// The lines of the file.
    lines: Vec<DatedLine>,
    /// The ids of the lessons that have changed.
    changed: BTreeSet<String>,
    uncounted: UncountedWork,
}

impl Import<'_> {
    /// Gives each line to its student in this browser. Returns the student of each lesson.
    fn identify_students(&mut self) -> BTreeMap<String, Student> {
        let mut students = BTreeMap::new();
        for DatedLine { line, .. } in &mut self.lines {
            let student = students
                .entry(line.lesson().to_owned())
                .or_insert_with(|| known_as(line, self.storage));
            line.student = student.clone();
        }
        students
    }

    /// The name that a student gives first decides their exercises. If the file and the browser have different names,
    /// one of them leaves, with its ticks and its answers. The file's name stays only if its work has come further.
    fn choose_first_name(&mut self, lesson: &str, student: &Student) {
        let storage = self.storage;
        let is_students = |dated: &DatedLine| {
            dated.line.lesson() == lesson && dated.line.student.id == student.id
        };

        let stored = [REPLIES, TICKS].map(|list| (list, stored_value(list, storage)));
        let stored = stored
            .iter()
            .flat_map(|(list, value)| DatedLine::all(*list, value, storage));
        let stored = Vec::from_iter(stored.filter(is_students));
        let own = NamedWork::of(stored.iter());
        let theirs = NamedWork::of(self.lines.iter().filter(|dated| is_students(dated)));
        let Some((own, theirs)) = own.zip(theirs) else {
            return;
        };
        if own.name.to_lowercase() == theirs.name.to_lowercase() {
            return;
        }

        let takes_theirs = theirs.stage > own.stage;
        let name = if takes_theirs { theirs.name } else { own.name };
        let leaves = |dated: &DatedLine| {
            dated.is_first_name()
                || dated.list == TICKS
                || dated.is_exercise_for(&name) == Some(false)
        };
        let left = if takes_theirs {
            let left = Vec::from_iter(stored.into_iter().filter(leaves));
            for DatedLine { list, line, .. } in &left {
                list.set(line.key.clone(), student, None, storage);
            }
            left
        } else {
            let left = self
                .lines
                .extract_if(.., |dated| is_students(dated) && leaves(dated));
            left.collect()
        };

        let count = left.iter().filter(|dated| !dated.is_first_name()).count();
        if count > 0 {
            self.uncounted.other_exercises.push((name, count));
        }
    }

    fn merge(&mut self, list: WorkList) {
        let mut lines = list.lines(self.storage);
        let mut times = stored_value(list, self.storage).changed;
        let mut has_taken = false;

        for theirs in self.lines.iter().filter(|dated| dated.list == list) {
            let part = theirs.line.part();
            let index = lines.iter().rposition(|line| line.part() == part);
            let own = index.map(|index| &lines[index]);
            if let Some(own) = own {
                let own_time = times.get(&part).copied().unwrap_or_default();
                if !replaces(theirs, own, own_time, &mut self.uncounted) {
                    continue;
                }
            }

            if own.is_none_or(|own| own.work != theirs.line.work) {
                self.changed.insert(theirs.line.lesson().to_owned());
            }
            match index {
                Some(index) => lines[index] = theirs.line.clone(),
                None => lines.push(theirs.line.clone()),
            }
            answered_before::set(&theirs.line, theirs.was_answered_before, &mut lines);
            times.insert(part, theirs.time);
            has_taken = true;
        }

        if has_taken {
            times.retain(|_, time| *time > 0);
            let value = DatedValue {
                text: lines.iter().map(StoredLine::text).collect(),
                changed: times,
            };
            self.storage.keep_dated(list.0.into(), value);
        }
    }
}

/// Of two answers to the same question or exercise, the earlier one counts. Of all other work, the newer one does.
fn replaces(
    theirs: &DatedLine,
    own: &StoredLine,
    own_time: u64,
    uncounted: &mut UncountedWork,
) -> bool {
    if let Some(own) = own.first_answer()
        && let Some(answer) = theirs.line.first_answer()
        && own.has_same_subject(&answer)
    {
        uncounted.second_answers += usize::from(!own.agrees_with(&answer));
        // If either time is unknown, the browser's answer stays.
        return theirs.time > 0 && theirs.time < own_time;
    }
    own.work != theirs.line.work && theirs.time > own_time
}

/// The name that a student gave first in one browser, and how far they have come with its exercises.
struct NamedWork {
    name: String,
    stage: WorkStage,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum WorkStage {
    Named,
    Ticked,
    Submitted,
}

impl NamedWork {
    /// Takes one student's lines for one lesson. `None` if they have given no name.
    fn of<'a>(lines: impl Iterator<Item = &'a DatedLine> + Clone) -> Option<Self> {
        let first_name = lines.clone().find(|dated| dated.is_first_name())?;
        let name = first_name.line.content();
        let stages = lines.map(|dated| {
            if dated.is_exercise_for(&name) == Some(true) {
                WorkStage::Submitted
            } else if dated.list == TICKS {
                WorkStage::Ticked
            } else {
                WorkStage::Named
            }
        });
        let stage = stages.max()?;
        Some(Self { name, stage })
    }
}

fn stored_value(list: WorkList, storage: &Storage) -> DatedValue {
    storage.recall_dated(&list.0.into()).unwrap_or_default()
}

/// Finds this browser's record of an imported line's student. Each browser gives a student its own id, so names count too.
fn known_as(line: &StoredLine, storage: &Storage) -> Student {
    let imported = &line.student;
    let students = students_of(line.lesson(), storage);
    let same = students.iter().find(|other| {
        let has_same_name = !imported.name.is_empty() && other.name == imported.name;
        // All students of older pages have the id 0.
        has_same_name || other.id == imported.id && (other.id != 0 || other.name.is_empty())
    });
    // Practice needs no name, and belongs to the browser's user. Homework without a name may be a classmate's.
    let practising = students.first().filter(|_| is_practice(line.lesson()));

    match same.or(practising) {
        Some(known) if known.name.is_empty() => Student {
            id: known.id,
            name: imported.name.clone(),
        },
        Some(known) => known.clone(),
        None if imported.id == 0 && !students.is_empty() => Student {
            id: 1,
            name: imported.name.clone(),
        },
        None => imported.clone(),
    }
}
