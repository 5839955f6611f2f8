//! Recognises the export of Canvas's gradebook, as `lib/gradebook_exporter.rb` writes it. Its titles are in English in
//! every language:
//!
//! ```text
//! Student,ID,SIS User ID,SIS Login ID,Section,Week 3 (4711),Current Score
//! ,,,,,Manual Posting,
//!     Points Possible,,,,,10.00,(read only)
//! "Smith, Bo",102,S102,bo,Sec 1,,
//! ```

use super::Points;
use super::columns::Column;
use super::list::ListRow;
use super::platform::is_number;

/// Cells that stand for an excused student, and for one whom Canvas does not let the lecturer grade.
pub(super) const NOT_TO_GRADE: [&str; 2] = ["EX", "N/A"];

#[derive(Clone)]
pub struct Gradebook {
    pub assignments: Vec<GradebookColumn>,
    /// The position of the student's number. The columns before it have the name.
    pub(super) id: usize,
    /// The last column that describes the student.
    pub(super) section: usize,
    /// The position of the row below *Points Possible*.
    pub(super) first_student: usize,
}

/// The column of one assignment.
#[derive(Clone)]
pub struct GradebookColumn {
    /// Ends with Canvas's number for the assignment: `Week 3 (4711)`.
    pub title: String,
    pub maximum: Points,
    pub(super) place: usize,
    pub(super) has_decimal_comma: bool,
}

impl Gradebook {
    pub(super) fn of(rows: &[ListRow]) -> Option<Self> {
        let titles = &rows.first()?.cells;
        let id = match &titles.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["Student", "ID", ..] => 1,
            ["LastName", "FirstName", "ID", ..] => 2,
            _ => return None,
        };
        let section = titles.iter().position(|title| title == "Section")?;

        // The maxima follow the titles, or the row that says "Manual Posting".
        let maxima = rows
            .iter()
            .take(3)
            .position(|row| row.cells[0].trim() == "Points Possible")?;
        let columns = titles.iter().zip(&rows[maxima].cells).enumerate();
        let assignments = columns
            .skip(section + 1)
            .filter_map(|(place, (title, maximum))| GradebookColumn::of(place, title, maximum));

        Some(Self {
            assignments: assignments.collect(),
            id,
            section,
            first_student: maxima + 1,
        })
    }

    pub(super) fn columns(&self) -> Vec<Column> {
        let mut columns = vec![Column::Name; self.id];
        columns.push(Column::Number);
        columns
    }
}

impl GradebookColumn {
    /// `None` for totals and notes.
    fn of(place: usize, title: &str, maximum: &str) -> Option<Self> {
        split_title(title)?;
        // As for Canvas, the last sign is the decimal one, and the others separate thousands.
        let (whole, decimals) =
            maximum.split_at(maximum.rfind(['.', ',']).unwrap_or(maximum.len()));
        let whole = whole.replace(|c: char| c.is_whitespace() || ".,".contains(c), "");
        Some(Self {
            title: title.to_owned(),
            maximum: Points::parse(&(whole + decimals))?,
            place,
            has_decimal_comma: decimals.starts_with(','),
        })
    }

    /// `true` for the whole title, and for the assignment's name or number alone.
    pub fn is_called(&self, text: &str) -> bool {
        text == self.title
            || split_title(&self.title).is_some_and(|(name, number)| text == name || text == number)
    }
}

fn split_title(title: &str) -> Option<(&str, &str)> {
    let parts = title.strip_suffix(')')?.rsplit_once(" (");
    parts.filter(|(_, number)| is_number(number))
}
