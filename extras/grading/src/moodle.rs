//! Recognises Moodle's grading worksheet. Its titles are in the lecturer's language, and Moodle's
//! `mod/assign/gradingtable.php` gives its columns this order:
//!
//! identifier, \[name, address\], status, \[group\], grade, maximum, \[workflow\], "grade can be changed",
//! last modified (submission), \[online text\], last modified (grade), \[feedback comments\]

use flotilla_text::i18n::{Lang, say};

use super::Points;
use super::dates::FileDate;
use super::list::ListRow;
use super::person::letters;

// The next three lists follow the strings `submissionteam`, `defaultteam` and `submissionstatus_draft` of Moodle's
// language packs. Some packs have changed theirs.

/// The title of the column that a worksheet has only if students hand in as groups.
const GROUP_TITLES: [&str; 10] = [
    "Group", "Grupo", "Gruppe", "Groupe", "Gruppo", "Groep", "Grupp", "Grup", "群组", "小组",
];
/// Students without a group share this one, although they did not work together.
const DEFAULT_GROUPS: [&str; 18] = [
    "Default group",
    "Default team",
    "Grupo predeterminado",
    "Grupo por defecto",
    "Grupo predefinido",
    "Grupo padrão",
    "Standard-Gruppe",
    "Groupe par défaut",
    "Gruppo di default",
    "Standaard groep",
    "Standardgrupp",
    "Varsayılan grup",
    "Grup per defecte",
    "Grup per omissió",
    "Grup implicit",
    "Grup bawaan",
    "默认小组",
    "默认分组",
];
/// The first words of the status "Draft (not submitted)". A bracket follows them in every language.
const DRAFTS: [&str; 23] = [
    "Draft",
    "Borrador",
    "Rascunho",
    "Trabalho em curso",
    "Entwurf",
    "Brouillon",
    "Bozza",
    "Concept",
    "Kladwerk",
    "Utkast",
    "Taslak",
    "Esborrany",
    "Zirriborroa",
    "Versión preliminar",
    "Juodraštis",
    "Προσχέδιο",
    "Черновик",
    "Чорновик",
    "مسودة",
    "مسودہ",
    "草稿",
    "下書き",
    "초안",
];
const FEEDBACK_TITLE: &str = "Feedback comments";
/// These titles may stand where the feedback would: Moodle's last column, and the first that Flotilla appends.
const AFTER_FEEDBACK: [&str; 2] = ["Outcomes", "met"];
/// The column "Grade can be changed" says "No" if the grade is locked or overridden in the gradebook, or if the marking
/// workflow keeps the lecturer from it. The import then skips the row's grade.
const NO: &str = "No Não Nein Non Nee Nej Nei Ei Nie Ne Nem Nu Hayır Tidak Không Нет Ні Не Όχι 否 いいえ 아니오 아니요 لا לא";

/// Moodle's titles of times have a bracket: "Last modified (grade)".
const BRACKETS: [char; 2] = ['(', '（'];

/// The positions of the columns that grading needs.
#[derive(Clone, Copy)]
pub struct Worksheet {
    pub maximum: Points,
    pub(super) grade: usize,
    pub(super) feedback: Option<usize>,
    group: Option<usize>,
    /// The column "Grade can be changed".
    pub(super) changeable: usize,
    /// The columns "Last modified" of the submission and of the grade.
    times: Option<[usize; 2]>,
    /// `true` if both columns "Last modified" are gone. Moodle's import needs that of the grade.
    pub(super) lacks_times: bool,
    /// Moodle reads numbers as it writes them in the lecturer's language.
    pub(super) has_decimal_comma: bool,
}

/// The word and the number in a first cell such as "Participant 102".
pub(super) fn participant(row: &ListRow) -> Option<(&str, &str)> {
    let cell = row.cells.first()?;
    let word = cell.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_word = word.chars().filter(|c| c.is_alphabetic()).count() > 1;
    (is_word && word.len() < cell.len()).then(|| cell.split_at(word.len()))
}

impl Worksheet {
    /// An ordinary roster may have numbered logins, and marks beside their maximum. So a worksheet must also have
    /// Moodle's own columns after the maximum.
    pub(super) fn of(titles: &ListRow, students: &[ListRow]) -> Option<Self> {
        let titles = &titles.cells;
        let first = students.first()?;
        let (word, _) = participant(first)?;
        let is_regular = students.iter().all(|row| {
            row.cells.len() == titles.len()
                && participant(row).is_some_and(|(other, _)| other == word)
        });
        if !is_regular {
            return None;
        }

        // The other columns are found from "Grade can be changed", which stands before the two times.
        let table = RegularTable { titles, students };
        let times: Vec<_> = (1..titles.len())
            .filter(|&column| table.has_times(column))
            .collect();
        let (changeable, times) = match times[..] {
            [.., submitted, graded] if is_yes_or_no(table.cells(submitted - 1)) => {
                (submitted - 1, Some([submitted, graded]))
            }
            _ => (table.changeable_without_times(word)?, None),
        };

        let grade = table.grade_before(changeable)?;
        let maximum = &first.cells[grade + 1];
        Some(Self {
            maximum: Points::parse(maximum)?,
            grade,
            feedback: table.feedback(changeable, times.map(|[_, graded]| graded + 1)),
            times,
            group: (2..grade).rfind(|&place| GROUP_TITLES.contains(&titles[place].as_str())),
            changeable,
            lacks_times: !titles[changeable..]
                .iter()
                .any(|title| title.contains(BRACKETS)),
            has_decimal_comma: maximum.contains(','),
        })
    }

    /// Empty if the student works alone.
    pub(super) fn group(self, row: &ListRow) -> &str {
        let Some(name) = self.group.map(|place| row.cells[place].as_str()) else {
            return "";
        };
        let is_default = DEFAULT_GROUPS.map(letters).contains(&letters(name));
        if is_default { "" } else { name }
    }

    /// The status stands somewhere before the group and the grade, because Moodle can add columns about the student.
    pub(super) fn is_draft(self, row: &ListRow) -> bool {
        let cells = &row.cells[1..self.group.unwrap_or(self.grade)];
        let mut bracketed = cells.iter().filter_map(|cell| cell.split_once(BRACKETS));
        bracketed.any(|(words, _)| DRAFTS.contains(&words.trim()))
    }

    /// The cell with the time of the student's last upload, if there was one.
    pub(super) fn handed_in_at(self, row: &ListRow) -> Option<&str> {
        let [submitted, _] = self.times?;
        let cell = &row.cells[submitted];
        cell.contains(char::is_numeric).then_some(cell)
    }

    /// The last change of a submission or a grade.
    pub(super) fn last_change(self, students: &[ListRow]) -> Option<FileDate> {
        let columns = self.times?;
        let cells = students
            .iter()
            .flat_map(|row| columns.map(|column| &row.cells[column]));
        cells.filter_map(|cell| FileDate::in_worksheet(cell)).max()
    }

    pub(super) fn is_locked(self, row: &ListRow) -> bool {
        NO.split(' ').any(|no| no == row.cells[self.changeable])
    }

    /// `true` if the worksheet has a column for comments to the students.
    pub const fn has_feedback(self) -> bool {
        self.feedback.is_some()
    }

    /// The reason why Moodle would refuse grades with these points for the tasks.
    pub(crate) fn objection(self, points: &[Points], lang: Lang) -> Option<String> {
        let total: Points = points.iter().copied().sum();
        (total > self.maximum).then(|| {
            say!(
                lang,
                "The points add up to {total}, but the worksheet's maximum is {maximum}. Lower the points for the tasks, or scale them.",
                total,
                maximum = self.maximum
            )
        })
    }
}

/// A list that may be a worksheet. It has at least one student, and each student has a cell for each title.
struct RegularTable<'a> {
    titles: &'a [String],
    students: &'a [ListRow],
}

impl RegularTable<'_> {
    fn cells(&self, column: usize) -> impl Iterator<Item = &str> {
        self.students
            .iter()
            .map(move |row| row.cells[column].as_str())
    }

    fn titled(&self, title: &str) -> Option<usize> {
        self.titles.iter().position(|other| other == title)
    }

    fn has_times(&self, column: usize) -> bool {
        self.titles[column].contains(BRACKETS) && self.cells(column).all(is_time)
    }

    /// `true` if the column has points or nothing, and the next one has the same maximum for everybody.
    fn has_grades(&self, column: usize) -> bool {
        let maximum = &self.students[0].cells[column + 1];
        Points::parse(maximum).is_some()
            && self.cells(column + 1).all(|cell| cell == maximum)
            && self
                .cells(column)
                .all(|cell| cell.is_empty() || Points::parse(cell).is_some())
    }

    fn grade_before(&self, changeable: usize) -> Option<usize> {
        // The state of the marking workflow may stand between the maximum and this column.
        let columns = [changeable.checked_sub(2), changeable.checked_sub(3)];
        // At least the identifier and the status precede the grade.
        columns
            .into_iter()
            .flatten()
            .find(|&column| column >= 2 && self.has_grades(column))
    }

    /// Finds "Grade can be changed" by its English title, or else by the shape of the table.
    fn changeable_without_times(&self, participant_word: &str) -> Option<usize> {
        if let Some(column) = self.titled("Grade can be changed") {
            return Some(column);
        }
        if is_login(participant_word) {
            return None;
        }
        (1..self.titles.len()).rfind(|&column| self.looks_like_changeable(column))
    }

    fn looks_like_changeable(&self, column: usize) -> bool {
        if !is_yes_or_no(self.cells(column)) {
            return false;
        }
        let Some(grade) = self.grade_before(column) else {
            return false;
        };

        // Existing marks may be overwritten only if the titles confirm the shape.
        self.cells(grade).all(str::is_empty)
            || is_sentence_about(&self.titles[column], &self.titles[grade])
    }

    fn feedback(&self, changeable: usize, after_times: Option<usize>) -> Option<usize> {
        if let Some(column) = self.titled(FEEDBACK_TITLE)
            && column > changeable
        {
            return Some(column);
        }

        let column = after_times?;
        let title = self.titles.get(column)?;
        (!AFTER_FEEDBACK.contains(&title.as_str())).then_some(column)
    }
}

/// Moodle's reader takes a backslash before a quote for an escape, and then misses the end of the cell. It shows this
/// entity as a backslash.
pub(super) fn without_escapes(cell: &str) -> String {
    let mut cell = cell.replace("\\\"", "&#92;\"");
    if cell.ends_with('\\') {
        cell.pop();
        cell.push_str("&#92;");
    }
    cell
}

/// A roster has logins such as `student12` or `AB123`. Moodle has a word of the language, such as "Participant".
fn is_login(word: &str) -> bool {
    let has_mixed_case = word.contains(char::is_uppercase) && word.contains(char::is_lowercase);
    word.is_ascii() && !has_mixed_case
}

/// `true` for "A nota pode ser alterada" and "Nota". Chinese has no spaces, and Turkish needs only two words.
fn is_sentence_about(title: &str, subject: &str) -> bool {
    let is_sentence = title.split_whitespace().count() > 2 || !title.is_ascii();
    is_sentence && title.to_lowercase().contains(&subject.to_lowercase())
}

/// Moodle writes a dash for "never", and otherwise a date with a time.
fn is_time(cell: &str) -> bool {
    let digits = cell.chars().filter(|c| c.is_numeric()).count();
    matches!(cell, "-" | "'-") || digits > 6 && cell.contains(' ')
}

fn is_yes_or_no<'a>(cells: impl Iterator<Item = &'a str>) -> bool {
    let mut words = Vec::new();
    for cell in cells {
        if !words.contains(&cell) {
            words.push(cell);
        }
        if words.len() > 2 || cell.is_empty() || cell.contains(char::is_numeric) {
            return false;
        }
    }
    true
}
