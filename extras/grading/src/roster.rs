//! Turns the rows of a list into submissions.

use super::dates::FileDate;
use super::downloads::Download;
use super::links::{fragments, has_page_address, without_links, work_files};
use super::list::ListRow;
use super::person::shortened;
use super::platform::{Account, Platform};
use super::{FileRemark, List, Person, Submission, moodle};

/// Names the rows that were not taken for students.
pub(super) fn remarks(list: &List) -> Vec<FileRemark> {
    let mut remarks = Vec::new();
    // The headings of Canvas and Moodle are certain.
    if list.gradebook.is_none() && list.worksheet.is_none() {
        remarks.extend(
            list.rows[..list.first_student]
                .iter()
                .map(|row| FileRemark::Title {
                    source: source(list, row),
                    listed: listed(&row.cells),
                }),
        );
    }
    remarks.extend(list.summaries.iter().map(|row| FileRemark::Summary {
        source: source(list, row),
        listed: listed(&row.cells),
    }));
    if list.students() == 0 {
        remarks.push(FileRemark::NoStudent(list.path.clone()));
    }
    remarks
}

/// A submission for each row below the titles. `position` is that of the list in the inbox, and `download` is
/// its number among the downloads.
pub(super) fn submissions(list: &List, position: usize, download: usize) -> Vec<Submission> {
    let mut with_links = list.rows.iter().filter(|row| row.has_link());
    let has_names_above =
        with_links.all(|row| row.cells.len() == 1 && listed(&row.cells).is_empty());

    let mut all: Vec<Submission> = Vec::new();
    for (place, row) in list.rows.iter().enumerate().skip(list.first_student) {
        let mut submission = submission(list, row);
        submission.row = Some((position, place));
        let cell = list.worksheet.and_then(|sheet| sheet.handed_in_at(row));
        let date = cell.and_then(FileDate::in_worksheet);
        submission.download = Download {
            number: download,
            folder: String::new(),
            date,
            upload: date
                .map(|date| date.to_string())
                .or(cell.map(str::to_owned)),
        };
        if has_names_above
            && !submission.links.is_empty()
            && let Some(above) = all.pop_if(|above| above.links.is_empty())
        {
            submission.person.name = shortened(&above.listed);
            submission.listed = above.listed;
            submission.is_name_guessed = true;
        }
        all.push(submission);
    }
    all
}

fn submission(list: &List, row: &ListRow) -> Submission {
    let person = Person::of(row, &list.columns);
    let mut described = &row.cells[..];
    let mut handed_in = &row.cells[..];
    let mut account = None;
    if let Some(gradebook) = &list.gradebook {
        // The other cells are the lecturer's grades and notes.
        described = described.get(..=gradebook.section).unwrap_or(described);
        handed_in = &[];
        account = Some(Account {
            platform: Platform::Canvas,
            number: person.number.clone(),
            name: person.name.clone(),
        });
    } else if let Some(sheet) = list.worksheet {
        // A link in the feedback is the lecturer's.
        handed_in = &row.cells[..sheet.feedback.unwrap_or(row.cells.len())];
        account = moodle::participant(row).map(|(_, number)| Account {
            platform: Platform::Moodle,
            number: number.to_owned(),
            name: row.cells[1].clone(),
        });
    }

    let listed = listed(described);
    let participant = list.worksheet.is_some().then(|| &row.cells[0]);
    let unsigned = [&person.name, &person.number, &person.email]
        .into_iter()
        .chain(participant)
        .find(|name| !name.is_empty())
        .unwrap_or(&listed)
        .clone();

    let links = handed_in.iter().flat_map(|cell| fragments(cell));
    let files = handed_in.iter().flat_map(|cell| work_files(cell));
    Submission {
        source: source(list, row),
        unsigned,
        listed,
        person,
        account,
        group: list
            .worksheet
            .map_or("", |sheet| sheet.group(row))
            .to_owned(),
        links: links
            .map(Into::into)
            .chain(files.map(|(_, file)| file.into()))
            .collect(),
        has_page_address: handed_in.iter().any(|cell| has_page_address(cell)),
        is_locked: list.worksheet.is_some_and(|sheet| sheet.is_locked(row)),
        is_draft: list.worksheet.is_some_and(|sheet| sheet.is_draft(row)),
        ..Submission::default()
    }
}

fn source(list: &List, row: &ListRow) -> String {
    format!("{}:{}", list.path, row.line)
}

/// The cells without their links, in one text.
fn listed(cells: &[String]) -> String {
    let cells = cells.iter().map(|cell| without_links(cell));
    let cells: Vec<_> = cells.filter(|cell| !cell.is_empty()).collect();
    cells.join(" · ")
}
