//! Finds the submissions in what a lecturer was given: links, lists of links, scenario files, and the downloads of
//! learning platforms.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_simulator::scenario;
use flotilla_timeline::share::{FILE_HEADING, is_work_file};

use super::dates::FileDate;
use super::downloads::Download;
use super::encoding::{HandedInText, decode};
use super::join::join;
use super::limits::Usage;
use super::links::{
    fragments, has_link, has_page_address, has_work, unwrapped, without_work_files, work_files,
};
use super::platform::{self, CANVAS_ENDS, MOODLE_MARK, Platform, file_name};
use super::{FileRemark, GradingLimit, List, Markbook, Problem, Submission, archive, roster};

/// The largest file, also for an archive.
pub const MAX_BYTES: usize = 256 << 20;
const WORKBOOKS: [&str; 3] = ["xlsx", "xls", "ods"];
const TABLES: [&str; 2] = ["csv", "tsv"];
const WEB_PAGES: [&str; 2] = ["html", "htm"];

#[derive(Clone, Default)]
pub struct Inbox {
    submissions: Vec<Submission>,
    pub lists: Vec<List>,
    pub remarks: Vec<FileRemark>,
    /// The path and the text of each file of marks. A student may have made it, so it counts only on request.
    pub mark_files: Vec<(String, String)>,
    /// The number of downloads so far.
    downloads: usize,
    /// The download of each folder. An archive has folders of its own, also if its name is that of another.
    folders: BTreeMap<String, usize>,
    /// The date of the archive that is being read.
    archive_date: Option<FileDate>,
    usage: Usage,
    refusal: Option<Problem>,
}

pub(super) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    let extension = file_name(path).rsplit_once('.').unwrap_or_default().1;
    extensions
        .iter()
        .any(|other| other.eq_ignore_ascii_case(extension))
}

pub fn is_archive(path: &str) -> bool {
    has_extension(path, &["zip"])
}

/// `true` for a file that an operating system leaves in a folder or an archive.
pub fn is_clutter(path: &str) -> bool {
    let name = file_name(path);
    name.starts_with("._") || [".DS_Store", "Thumbs.db", "desktop.ini"].contains(&name)
}

/// `true` if a file that begins with `start` is more likely handed-in work than a run.
pub fn looks_handed_in(path: &str, start: &str) -> bool {
    has_extension(path, &TABLES)
        || has_extension(path, &WORKBOOKS)
        || CANVAS_ENDS.iter().any(|end| path.ends_with(end))
            && platform::student(path, "").is_some()
        || path.contains(MOODLE_MARK)
        || is_work_file(start)
        || is_archive(path) && names_students_file(start)
        || !has_extension(path, &["toml"]) && has_work(start)
}

/// The names of an archive's files are not packed, so its first bytes show them.
fn names_students_file(archive_start: &str) -> bool {
    CANVAS_ENDS.iter().any(|end| archive_start.contains(end)) || archive_start.contains(MOODLE_MARK)
}

/// `true` if the file is a scenario, or was meant to be one.
fn is_scenario(path: &str, text: &str) -> bool {
    if has_extension(path, &["toml"]) {
        return true;
    }
    if has_link(text) {
        return false;
    }
    text.lines().any(|line| line.trim_end() == "[lesson]") || scenario::parse(text).is_ok()
}

impl Inbox {
    /// The limit that the files exceed. Then the inbox is empty, and takes no more.
    pub const fn refusal(&self) -> Option<&Problem> {
        self.refusal.as_ref()
    }

    fn refuse(&mut self, problem: Problem) {
        *self = Self::default();
        self.remarks.push(FileRemark::Unread(problem.clone()));
        self.refusal = Some(problem);
    }

    /// Returns `false` if the inbox refuses this much more.
    fn admit(&mut self, path: &str, more: Usage) -> bool {
        if self.refusal.is_none()
            && let Err(limit) = self.usage.add(more)
        {
            self.refuse(Problem::OverLimit(path.to_owned(), limit));
        }
        self.refusal.is_none()
    }

    pub fn append(&mut self, mut other: Self) {
        if let Some(problem) = other.refusal {
            return self.refuse(problem);
        }
        let first = other.submissions.first().map_or("", |first| &first.source);
        if !self.admit(first, other.usage) {
            return;
        }

        for submission in &mut other.submissions {
            submission.download.number += self.downloads;
            if let Some((list, _)) = &mut submission.row {
                *list += self.lists.len();
            }
        }
        self.submissions.extend(other.submissions);
        self.lists.extend(other.lists);
        self.remarks.extend(other.remarks);
        self.mark_files.extend(other.mark_files);
        self.downloads += other.downloads;
    }

    /// The positions of the lists to complete. A platform's list is left out if later ones have all its students.
    pub fn current_lists<'a>(
        &self,
        submissions: impl IntoIterator<Item = &'a Submission>,
    ) -> Vec<usize> {
        let rows = submissions
            .into_iter()
            .filter_map(|submission| submission.row);
        let used = BTreeSet::from_iter(rows.map(|(list, _)| list));
        let positions = 0..self.lists.len();
        positions
            .filter(|list| used.contains(list) || self.lists[*list].students() == 0)
            .collect()
    }

    /// The separator of the first list, or else a comma.
    pub fn separator(&self) -> u8 {
        let first = self.lists.first();
        first.and_then(|list| list.separator).unwrap_or(b',')
    }

    /// Adds one submission that consists of the links in `text`.
    pub fn add_links(&mut self, source: &str, text: &str) {
        self.add_submission(Submission {
            source: source.to_owned(),
            links: fragments(&unwrapped(text)).map(Into::into).collect(),
            has_page_address: has_page_address(text),
            ..Submission::default()
        });
    }

    /// Adds a file, or the files of an archive. It awaits `pause` after each of those.
    pub async fn add_file(&mut self, path: &str, bytes: &[u8], pause: &impl AsyncFn()) {
        if bytes.len() > MAX_BYTES {
            return self.add_unread(path, Problem::TooLarge(path.to_owned(), MAX_BYTES));
        }
        // An archive that a student uploaded is one file.
        if !is_archive(path) || platform::student(path, "").is_some() {
            return self.add_bytes(path, bytes, false);
        }

        let Some(mut entries) = archive::entries(path, bytes) else {
            return self.add_unread(path, Problem::NotUnpacked(path.to_owned()));
        };
        if let Err(limit) = GradingLimit::Files.check(entries.len()) {
            return self.refuse(Problem::OverLimit(path.to_owned(), limit));
        }
        let usage = Usage {
            unpacked: entries
                .iter()
                .fold(0, |sum, entry| entry.cost().saturating_add(sum)),
            ..Usage::default()
        };
        if !self.admit(path, usage) {
            return;
        }

        entries.retain(|entry| !is_clutter(&entry.path));
        if entries.is_empty() {
            self.remarks.push(FileRemark::NoStudent(path.to_owned()));
        }

        let of_students = entries
            .iter()
            .filter(|entry| platform::student(&entry.path, "").is_some());
        self.archive_date = of_students.filter_map(|entry| entry.date).max();
        let outer_folders = std::mem::take(&mut self.folders);
        for entry in entries {
            match entry.unpack(bytes) {
                Ok(bytes) => self.add_bytes(&entry.path, &bytes, true),
                Err(problem) => self.add_unread(&entry.path, problem),
            }
            if self.refusal.is_some() {
                return;
            }
            pause().await;
        }
        self.folders = outer_folders;
        self.archive_date = None;
    }

    /// Gives a file that could not be read its row, so that no student goes missing.
    pub fn add_unread(&mut self, path: &str, problem: Problem) {
        self.add_submission(Submission {
            source: path.to_owned(),
            problems: vec![problem.clone()],
            ..platform::student(path, "").unwrap_or_default()
        });
        if self.refusal.is_none() {
            self.remarks.push(FileRemark::Unread(problem));
        }
    }

    /// Adds the submission of one file.
    fn add_submission(&mut self, mut submission: Submission) {
        let folder = platform::download_folder(&submission.source).to_owned();
        let number = *self.folders.entry(folder.clone()).or_insert_with(|| {
            self.downloads += 1;
            self.downloads
        });
        submission.download = Download {
            number,
            folder,
            date: self.archive_date,
            upload: None,
        };

        let works = submission.links.iter().chain(&submission.scenarios);
        let more = Usage {
            files: 1,
            text: works.map(|work| work.len()).sum(),
            ..Usage::default()
        };
        if self.admit(&submission.source, more) {
            self.submissions.push(submission);
        }
    }

    fn add_bytes(&mut self, path: &str, bytes: &[u8], is_unpacked: bool) {
        if self.refusal.is_some() {
            return;
        }
        let most = GradingLimit::Text.most();
        if bytes.len() > most {
            return self.add_unread(path, Problem::TooLarge(path.to_owned(), most));
        }

        let is_pdf = bytes.starts_with(b"%PDF-");
        let problem = match decode(path, bytes) {
            Err(_) if is_pdf => Problem::NoText(path.to_owned()),
            Ok(file) if is_pdf && !has_work(&file.text) => Problem::NoText(path.to_owned()),
            Err(_) if platform::student(path, "").is_some() => Problem::NoText(path.to_owned()),
            Err(_) if has_extension(path, &WORKBOOKS) => Problem::Workbook(path.to_owned()),
            Err(why) => Problem::Other(why),
            Ok(file) if file.text.trim().is_empty() => Problem::Empty(path.to_owned()),
            Ok(file) => return self.add_text(path, file, is_unpacked),
        };
        self.add_unread(path, problem);
    }

    fn add_text(&mut self, path: &str, file: HandedInText, is_unpacked: bool) {
        let text = &file.text;
        let student = platform::student(path, text);
        if student.is_none() && Markbook::is_meant_by(text) {
            return self.add_mark_file(path, file.text);
        }

        let account = student
            .as_ref()
            .and_then(|student| student.account.as_ref());
        let has_one_link = || platform::links(text).len() <= 1;
        let is_of_one_student = match account.map(|account| account.platform) {
            Some(Platform::Moodle) => true,
            // A lecturer's own table may be named like an upload: `answers_20261205_1030_final.csv`.
            Some(Platform::Canvas) => {
                is_unpacked || !has_extension(path, &TABLES) || has_one_link()
            }
            None => has_extension(path, &WEB_PAGES) && has_one_link(),
        };

        let mut submission = student.unwrap_or_default();
        submission.source = path.to_owned();
        if !is_work_file(text) && is_scenario(path, text) {
            if text.len() > scenario::MAX_FILE_BYTES {
                return self.add_unread(
                    path,
                    Problem::TooLarge(path.to_owned(), scenario::MAX_FILE_BYTES),
                );
            }
            submission.scenarios.push(text.as_str().into());
        } else if is_of_one_student {
            submission.links = platform::links(text);
            submission.has_page_address = has_page_address(text);
        } else if is_work_file(text) || text.contains(FILE_HEADING) && !has_extension(path, &TABLES)
        {
            return self.add_work_files(path, text);
        } else {
            let guess = file
                .guessed
                .map(|name| FileRemark::GuessedEncoding(path.to_owned(), name));
            self.remarks.extend(guess);
            return self.add_list(path, file.text);
        }

        submission.is_named_by_file = submission.unsigned.is_empty();
        self.add_submission(submission);
    }

    fn add_mark_file(&mut self, path: &str, text: String) {
        let more = Usage {
            files: 1,
            text: text.len(),
            ..Usage::default()
        };
        if self.admit(path, more) {
            self.mark_files.push((path.to_owned(), text));
        }
    }

    /// Each file in the text is the work of the student who signed it. Links between the files make a list.
    fn add_work_files(&mut self, path: &str, text: &str) {
        let is_alone = text.matches(FILE_HEADING).count() == 1;
        let mut line = 1;
        let mut counted = 0;
        for (place, file) in work_files(text) {
            line += text[counted..place.start].matches('\n').count();
            counted = place.start;
            self.add_submission(Submission {
                source: if is_alone {
                    path.to_owned()
                } else {
                    format!("{path}:{line}")
                },
                links: vec![file.into()],
                is_named_by_file: true,
                ..Submission::default()
            });
            if self.refusal.is_some() {
                return;
            }
        }

        let rest = without_work_files(text);
        if has_link(&rest) {
            self.add_list(path, rest);
        }
    }

    fn add_list(&mut self, path: &str, text: String) {
        let list = match List::read(path, text) {
            Ok(list) => list,
            Err(limit) => return self.refuse(Problem::OverLimit(path.to_owned(), limit)),
        };
        let more = Usage {
            files: 1,
            unpacked: 0,
            text: list.text.len(),
            rows: list.rows.len(),
            cells: list.rows.iter().map(|row| row.cells.len()).sum(),
        };
        if self.admit(&list.path, more) {
            self.downloads += 1;
            self.remarks.extend(roster::remarks(&list));
            self.submissions
                .extend(roster::submissions(&list, self.lists.len(), self.downloads));
            self.lists.push(list);
        }
    }

    /// All submissions in the order of their files. The files of one student in Canvas or Moodle make one submission,
    /// together with their row in the platform's list. A later download replaces an earlier one.
    pub fn submissions(&self) -> Vec<Submission> {
        let mut all = join(&self.submissions, &self.lists);
        name_by_files(&mut all);
        all
    }
}

/// A learning platform may give each student a folder, with a file of the same name in it. Then the folder is part of
/// the name.
fn name_by_files(all: &mut [Submission]) {
    let mut files: Vec<_> = all
        .iter_mut()
        .filter(|submission| submission.is_named_by_file)
        .collect();
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for file in &files {
        *counts.entry(file_stem(&file.source)).or_default() += 1;
    }

    for file in &mut files {
        let stem = file_stem(&file.source);
        file.unsigned = match file.source.rsplit(['/', '\\']).nth(1) {
            Some(folder) if counts[&stem] > 1 => format!("{folder}/{stem}"),
            _ => stem,
        };
    }
}

fn file_stem(path: &str) -> String {
    let name = file_name(path);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    stem.to_owned()
}
