//! Writes the results into a list, and says beforehand what that changes. The results go into the grade in
//! Moodle's or Canvas's list and, on request, into Moodle's feedback.

use std::collections::BTreeSet;

use flotilla_text::i18n::{self, Lang, paragraph, say};

use super::canvas::NOT_TO_GRADE;
use super::list::ChangedRow;
use super::{GradeExport, GradeReplacement, GradebookColumn, List, Points};

/// The lecturer's choices for one list.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct ListChoices {
    /// The position among the assignments of Canvas's gradebook.
    pub assignment: Option<usize>,
    /// `true` if Moodle's feedback column is to tell each student their results.
    pub gives_feedback: bool,
}

/// The cells that the lecturer allows to change.
struct Targets {
    grade: Option<usize>,
    has_decimal_comma: bool,
    feedback: Option<usize>,
}

/// Like [`List::scaled`], for any maximum.
pub fn scaled_points(points: &[Points], maximum: Points) -> Option<Vec<Points>> {
    let maximum = u128::from(maximum.0);
    let total: u128 = points.iter().map(|points| u128::from(points.0)).sum();
    if total == maximum || total == 0 || maximum == 0 {
        return None;
    }

    // Rounding the running sum leaves no remainder.
    let mut sum = 0;
    let mut given = 0;
    let mut scaled = Vec::new();
    for task_points in points {
        sum += u128::from(task_points.0);
        let due = ((sum * maximum + total / 2) / total) as u64;
        scaled.push(Points(due - given));
        given = due;
    }
    Some(scaled)
}

impl List {
    fn chosen_column(&self, choices: ListChoices) -> Option<&GradebookColumn> {
        self.gradebook
            .as_ref()?
            .assignments
            .get(choices.assignment?)
    }

    /// The most points that the platform expects.
    pub fn maximum(&self, choices: ListChoices) -> Option<Points> {
        let of_canvas = self.chosen_column(choices).map(|column| column.maximum);
        of_canvas.or(self.worksheet.map(|sheet| sheet.maximum))
    }

    /// The points in the same proportions, so that they add up to the list's maximum. `None` if they do so already, or
    /// if either total is 0.
    pub fn scaled(&self, choices: ListChoices, points: &[Points]) -> Option<Vec<Points>> {
        scaled_points(points, self.maximum(choices)?)
    }

    /// The reasons why the platform would not get the grades that the lecturer expects. The list can still be completed.
    pub fn warnings(&self, choices: ListChoices, points: &[Points], lang: Lang) -> Vec<String> {
        let mut warnings = Vec::new();
        let total: Points = points.iter().copied().sum();
        if let Some(maximum) = self.maximum(choices)
            && !points.is_empty()
            && total < maximum
        {
            warnings.push(say!(
                lang,
                "The points add up to {total}, but the list's maximum is {maximum}. Unless you scale them, full marks are {total} of {maximum}.",
                total,
                maximum
            ));
        }

        let Some(sheet) = self.worksheet else {
            return warnings;
        };
        let students = &self.rows[self.first_student..];
        let column = self.title(sheet.changeable);
        let count = students.iter().filter(|row| sheet.is_locked(row)).count();
        if count > 0 {
            warnings.push(say!(
                lang,
                "Moodle will ignore the grade of one student, as the column “{column}” says."
                    | "Moodle will ignore the grades of {count} students, as the column “{column}” says." for count,
                count,
                column
            ));
        } else if students
            .iter()
            .any(|row| row.cells[sheet.changeable] != students[0].cells[sheet.changeable])
        {
            warnings.push(say!(
                lang,
                "Moodle will ignore the grades of the students for whom the column “{column}” says no.",
                column
            ));
        }

        if sheet.lacks_times {
            warnings.push(say!(
                lang,
                "Moodle imports a worksheet only with its column “Last modified (grade)”, which this file lacks."
            ));
        }
        warnings
    }

    /// The reason why the list cannot be completed with these points for the tasks.
    pub fn objection(&self, choices: ListChoices, points: &[Points], lang: Lang) -> Option<String> {
        if self.gradebook.is_none() {
            return self.worksheet?.objection(points, lang);
        }
        let Some(column) = self.chosen_column(choices) else {
            return Some(say!(
                lang,
                "Choose the column of this assignment in Canvas's gradebook."
            ));
        };

        if points.is_empty() {
            return Some(say!(
                lang,
                "Canvas imports only points. Give the points for each task."
            ));
        }

        let total: Points = points.iter().copied().sum();
        (total > column.maximum).then(|| {
            say!(
                lang,
                "The points add up to {total}, but the maximum of “{column}” is {maximum}. Lower the points, scale them, or choose another column.",
                total,
                column = column.title,
                maximum = column.maximum
            )
        })
    }

    fn targets(&self, choices: ListChoices) -> Targets {
        match self.worksheet {
            Some(sheet) => Targets {
                grade: Some(sheet.grade),
                has_decimal_comma: sheet.has_decimal_comma,
                feedback: if choices.gives_feedback {
                    sheet.feedback
                } else {
                    None
                },
            },
            None => {
                let column = self.chosen_column(choices);
                Targets {
                    grade: column.map(|column| column.place),
                    has_decimal_comma: column.is_some_and(|column| column.has_decimal_comma),
                    feedback: None,
                }
            }
        }
    }
}

impl GradeExport<'_> {
    /// One of the inbox's lists, with the results. A list of one column gets `separator`.
    pub fn completed_list(&self, position: usize, choices: ListChoices, separator: u8) -> String {
        let list = &self.inbox.lists[position];
        let targets = list.targets(choices);
        let separator = list.separator.unwrap_or(separator);
        // Canvas takes every further column for a new assignment.
        let adds_columns = list.gradebook.is_none();

        let mut changes = Vec::new();
        if adds_columns && let Some(place) = list.first_student.checked_sub(1) {
            changes.push(ChangedRow {
                place,
                replaced: Vec::new(),
                added: self.titles(),
            });
        }
        for (place, row) in self.rows_of(position) {
            let cells = &list.rows[place].cells;
            changes.push(ChangedRow {
                place,
                replaced: self.replaced_cells(list, row, cells, &targets, separator),
                added: if adds_columns {
                    self.results(row)
                } else {
                    Vec::new()
                },
            });
        }

        let Some(gradebook) = &list.gradebook else {
            return list.changed(changes, |_| true, |_| true, separator);
        };

        // Canvas imports every cell, even an empty one. So an exported value would take back a grade that was entered since.
        changes.retain(|change| {
            let old = &list.rows[change.place].cells;
            let mut grades = change.replaced.iter();
            grades.any(|(column, new)| Points::parse(new) != Points::parse(&old[*column]))
        });
        let graded = BTreeSet::from_iter(changes.iter().map(|change| change.place));
        let keeps_row = |place: usize| place < list.first_student || graded.contains(&place);
        let keeps_column =
            |column: usize| column <= gradebook.section || targets.grade == Some(column);
        list.changed(changes, keeps_row, keeps_column, separator)
    }

    /// The student's new grade and feedback, each with its column.
    fn replaced_cells(
        &self,
        list: &List,
        row: usize,
        cells: &[String],
        targets: &Targets,
        separator: u8,
    ) -> Vec<(usize, String)> {
        // New feedback would contradict a grade that stays.
        let replacement = self.replacement(list, row, cells, targets);
        if replacement.is_some_and(|replacement| !replacement.is_allowed) {
            return Vec::new();
        }

        let mut replaced = Vec::new();
        if let Some((column, points)) = self.grade(row, cells, targets) {
            let sign = if targets.has_decimal_comma { "," } else { "." };
            replaced.push((column, points.to_string().replace('.', sign)));
        }
        if let Some(column) = targets.feedback
            && self.gives_grade(row)
        {
            replaced.push((column, self.feedback(row, &cells[column], separator)));
        }
        replaced
    }

    /// The grades in the list that differ from the new ones.
    pub fn replacements(&self, position: usize, choices: ListChoices) -> Vec<GradeReplacement> {
        let list = &self.inbox.lists[position];
        let targets = list.targets(choices);
        self.rows_of(position)
            .filter_map(|(place, row)| {
                self.replacement(list, row, &list.rows[place].cells, &targets)
            })
            .collect()
    }

    /// Names the students whose new grade is a 0, which recent versions of Moodle take for no grade.
    pub fn skipped_zeros(
        &self,
        position: usize,
        choices: ListChoices,
        lang: Lang,
    ) -> Option<String> {
        let list = &self.inbox.lists[position];
        list.worksheet?;
        let targets = list.targets(choices);

        let mut students = Vec::new();
        for (place, row) in self.rows_of(position) {
            let cells = &list.rows[place].cells;
            let Some((column, Points(0))) = self.grade(row, cells, &targets) else {
                continue;
            };
            let replacement = self.replacement(list, row, cells, &targets);
            if cells[column].trim().is_empty()
                || replacement.is_some_and(|change| change.is_allowed)
            {
                students.push(self.rows[row].listed_student());
            }
        }

        (!students.is_empty()).then(|| {
            say!(
                lang,
                "Recent versions of Moodle skip a grade of 0. Enter it there by hand for {students}.",
                students = i18n::list(students, lang)
            )
        })
    }

    fn replacement(
        &self,
        list: &List,
        row: usize,
        cells: &[String],
        targets: &Targets,
    ) -> Option<GradeReplacement> {
        let (column, points) = self.grade(row, cells, targets)?;
        let row = &self.rows[row];
        GradeReplacement::of(
            row,
            list.title(column),
            &cells[column],
            points,
            self.replaced_grades,
        )
    }

    /// Names the columns that [`Self::completed_list`] fills and appends, and counts what the lecturer should check.
    pub fn describe_list(&self, position: usize, choices: ListChoices, lang: Lang) -> String {
        let list = &self.inbox.lists[position];
        let targets = list.targets(choices);

        let file = &list.path;
        let mut sentences = vec![if list.worksheet.is_some() {
            say!(lang, "{file} is Moodle's grading worksheet.", file)
        } else if list.gradebook.is_some() {
            say!(lang, "{file} is Canvas's gradebook.", file)
        } else {
            say!(
                lang,
                "{file} is not a list of Moodle or Canvas, so no grade in it changes.",
                file
            )
        }];

        if let Some(column) = targets.grade.map(|place| list.title(place)) {
            sentences.push(if !self.has_points() {
                say!(
                    lang,
                    "The column “{column}” stays as it is, because the tasks have no points.",
                    column
                )
            } else {
                say!(lang, "The points go into the column “{column}”.", column)
            });
            sentences.extend(self.describe_grades(position, &targets, lang));
        }
        if let Some(column) = targets.feedback.map(|place| list.title(place)) {
            sentences.push(say!(
                lang,
                "The results go into the column “{column}”. Your own comments there stay.",
                column
            ));
        } else if targets.grade.is_some() && self.has_comments() {
            sentences.push(say!(
                lang,
                "Your comments on the answers do not reach the students."
            ));
        }

        sentences.push(if list.gradebook.is_some() {
            say!(
                lang,
                "The other assignments and the students without a new grade are left out, so their grades stay. Only the table has the problems."
            )
        } else {
            say!(
                lang,
                "These columns are added: {columns}.",
                columns = i18n::list(self.titles(), lang)
            )
        });

        let listed = BTreeSet::from_iter(self.rows_of(position).map(|(_, row)| row));
        let count = self.rows.len() - listed.len();
        if count > 0 {
            sentences.push(say!(
                lang,
                "One submission belongs to no row of this list." | "{count} submissions belong to no row of this list." for count,
                count
            ));
        }
        if list.worksheet.is_some() {
            sentences.push(say!(
                lang,
                "If you have uploaded this worksheet before, download it again first. Otherwise Moodle skips your corrections."
            ));
        }
        paragraph(sentences, lang)
    }

    fn describe_grades(&self, position: usize, targets: &Targets, lang: Lang) -> Vec<String> {
        let list = &self.inbox.lists[position];
        let mut replaced: usize = 0;
        let mut kept: usize = 0;
        let mut troubled = 0;
        let mut locked = 0;
        for (place, row) in self.rows_of(position) {
            let cells = &list.rows[place].cells;
            if self.grade(row, cells, targets).is_none() {
                locked += usize::from(self.earned(row).is_some());
                continue;
            }
            match self.replacement(list, row, cells, targets) {
                Some(replacement) if replacement.is_allowed => replaced += 1,
                Some(_) => {
                    kept += 1;
                    continue;
                }
                None => {}
            }
            troubled += usize::from(self.rows[row].problems().next().is_some());
        }

        let mut sentences = Vec::new();
        let rows = self.rows_of(position);
        let unmarked = rows.filter(|&(_, row)| self.awaits_mark(row)).count();
        if unmarked > 0 {
            sentences.push(say!(
                lang,
                "One student has an answer without a mark, so their grade stays as it is."
                    | "{unmarked} students have an answer without a mark, so their grades stay as they are." for unmarked,
                unmarked
            ));
        }
        if kept > 0 {
            sentences.push(say!(
                lang,
                "One earlier grade differs from the new one, and stays."
                    | "{kept} earlier grades differ from the new ones, and stay." for kept,
                kept
            ));
        }
        if replaced > 0 {
            sentences.push(say!(
                lang,
                "One earlier grade is replaced." | "{replaced} earlier grades are replaced." for replaced,
                replaced
            ));
        }
        if troubled > 0 {
            sentences.push(say!(
                lang,
                "One of the new grades has a warning." | "{troubled} of the new grades have a warning." for troubled,
                troubled
            ));
        }
        if locked > 0 {
            sentences.push(say!(
                lang,
                "One student gets no points, because the cell says EX or N/A." | "{locked} students get no points, because their cells say EX or N/A." for locked,
                locked
            ));
        }
        sentences
    }

    fn has_comments(&self) -> bool {
        let mut answers = self.marked.iter().flat_map(|item| &item.answers);
        answers.any(|answer| !answer.comment.is_empty())
    }

    /// For each submission of a list, its position among the list's rows, and among the rows of the table.
    fn rows_of(&self, position: usize) -> impl Iterator<Item = (usize, usize)> {
        let rows = self.rows.iter().enumerate();
        rows.flat_map(move |(index, row)| {
            let listed = row
                .submission
                .row
                .iter()
                .chain(&row.submission.earlier_rows);
            listed.filter_map(move |&(list, place)| (list == position).then_some((place, index)))
        })
    }

    /// The column of the grade, and the points that go into it.
    fn grade(&self, row: usize, cells: &[String], targets: &Targets) -> Option<(usize, Points)> {
        let column = targets.grade?;
        if NOT_TO_GRADE.contains(&cells.get(column)?.trim()) {
            return None;
        }
        Some((column, self.earned(row)?))
    }
}
