//! Decides which work counts if several downloads of a learning platform have the same account.
//!
//! A download shows what a student had handed in at its date. Downloads with the same work show one hand-in, and only
//! one hand-in counts.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_timeline::share::{is_work_file, whole_fragment};

use super::dates::{FileDate, TimeZone};
use super::limits::MAX_WORKS;
use super::links::FEWEST_LETTERS;
use super::{Problem, Submission};

/// An archive, a folder or a list. Downloads sort in the order in which the lecturer gave them.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) struct Download {
    pub number: usize,
    /// The path of the archive or the folder. Empty for a list, and for loose files.
    pub folder: String,
    /// The date of the newest file in an archive, or that of the hand-in in a row of Moodle's worksheet.
    pub date: Option<FileDate>,
    /// The time of the hand-in in a row of Moodle's worksheet. It tells two uploads apart even if it cannot be read.
    pub upload: Option<String>,
}

/// The downloads that disagree with the work that counts.
#[derive(Clone, PartialEq, Default)]
pub(super) struct OtherDownloads {
    /// The name of the download that counts.
    pub counted: String,
    pub hand_ins: Vec<OtherHandIn>,
    /// The name of a later download that does not show the whole work.
    pub newer: Option<String>,
    /// The name of a row whose upload may be missing, if the dates do not prove that.
    pub maybe_newer: Option<String>,
    pub missing_date: Option<MissingDate>,
}

/// The reason why the counted hand-in cannot be compared with the last upload in Moodle's worksheet.
#[derive(Clone, PartialEq)]
pub(super) enum MissingDate {
    OfFiles,
    /// Has the cell that cannot be read.
    OfUpload(String),
}

#[derive(Clone, PartialEq)]
pub(super) struct OtherHandIn {
    pub work: Submission,
    /// `false` if the files do not tell.
    pub is_earlier: bool,
}

/// The copies of one hand-in.
struct HandInCopies<'a> {
    works: BTreeSet<String>,
    /// Files come before a row, which lacks the uploads. Then the latest comes first.
    best: &'a Submission,
    latest: BTreeMap<TimeZone, FileDate>,
}

impl<'a> HandInCopies<'a> {
    fn add(&mut self, copy: &'a Submission) {
        let rank =
            |copy: &Submission| (copy.row.is_none(), copy.download.date, copy.download.number);
        if rank(copy) > rank(self.best) {
            self.best = copy;
        }
        if let Some(date) = copy.download.date {
            let latest = self.latest.entry(date.zone).or_insert(date);
            *latest = date.max(*latest);
        }
    }

    fn has_date_after(&self, date: FileDate) -> bool {
        self.latest.values().any(|own| own.is_after(date))
    }

    fn is_after(&self, other: &Self) -> bool {
        other.latest.values().any(|&date| self.has_date_after(date))
            && !self.latest.values().any(|&date| other.has_date_after(date))
    }

    fn is_before(&self, date: FileDate) -> bool {
        !self.latest.is_empty() && self.latest.values().all(|&own| date.is_after(own))
    }

    /// `true` if these files have all links of the row. The worksheet may have damaged a link, but not its start.
    fn includes(&self, row: &Submission) -> bool {
        let has = |link: &str| {
            if is_work_file(link) || whole_fragment(link).is_some() {
                return self.works.contains(&comparable(link));
            }
            let start = link.get(..FEWEST_LETTERS).unwrap_or(link);
            self.works.iter().any(|work| work.starts_with(start))
        };
        self.best.row.is_none() && row.links.iter().all(|link| has(link))
    }
}

/// The work without what a platform adds to it.
fn comparable(work: &str) -> String {
    whole_fragment(work)
        .unwrap_or(work)
        .split_whitespace()
        .collect()
}

/// The different hand-ins; one more than [`MAX_WORKS`] at most.
fn hand_ins(copies: &[Submission]) -> Vec<HandInCopies<'_>> {
    let mut with_work = Vec::from_iter(copies.iter().filter(|copy| copy.has_work()));
    with_work.sort_by_key(|copy| copy.row.is_some());

    let mut all: Vec<HandInCopies<'_>> = Vec::new();
    for copy in with_work {
        let works = copy.links.iter().chain(&copy.scenarios);
        let works = works.map(|work| comparable(work)).collect();
        let is_part = copy.row.is_some() && all.iter().any(|files| files.includes(copy));

        if let Some(same) = all.iter_mut().find(|known| known.works == works) {
            same.add(copy);
        } else if !is_part && all.len() <= MAX_WORKS {
            all.push(HandInCopies {
                works,
                best: copy,
                latest: copy
                    .download
                    .date
                    .iter()
                    .map(|&date| (date.zone, date))
                    .collect(),
            });
        }
    }
    all
}

/// Makes one submission of the files of each download. Each row stays one.
pub(super) fn by_download<'a>(parts: impl IntoIterator<Item = &'a Submission>) -> Vec<Submission> {
    let mut copies: BTreeMap<_, Submission> = BTreeMap::new();
    for part in parts {
        copies
            .entry((&part.download, part.row))
            .and_modify(|copy| copy.merge(part))
            .or_insert_with(|| part.clone());
    }
    copies.into_values().collect()
}

/// The latest hand-in among the copies from [`by_download`]. If the dates leave that open, it is the one that the
/// lecturer gave last, which gets a grade only if the others deserve the same. A download without work replaces nothing.
pub(super) fn counted(copies: &[Submission]) -> Submission {
    if let [only] = copies {
        return only.clone();
    }

    let all = hand_ins(copies);
    let latest = all.iter().max_by_key(|hand_in| {
        let is_replaced = all.iter().any(|other| other.is_after(hand_in));
        (!is_replaced, &hand_in.best.download)
    });
    let Some(latest) = latest else {
        let last = copies
            .iter()
            .max_by_key(|copy| (copy.row.is_none(), copy.download.date));
        return Submission {
            has_page_address: copies.iter().any(|copy| copy.has_page_address),
            ..last.cloned().unwrap_or_default()
        };
    };

    let mut counted = latest.best.clone();
    if all.len() > MAX_WORKS {
        counted.links.clear();
        counted.scenarios.clear();
        counted.problems.push(Problem::TooManyLinks(MAX_WORKS));
        return counted;
    }

    // A file that cannot be read may be the student's latest work.
    for copy in copies.iter().filter(|copy| !copy.has_work()) {
        if !copy
            .download
            .date
            .is_some_and(|date| latest.has_date_after(date))
        {
            counted.merge(copy);
        }
    }

    let others = all.iter().filter(|other| other.works != latest.works);
    let others = others.map(|other| OtherHandIn {
        work: other.best.clone(),
        is_earlier: latest.is_after(other),
    });
    let newer = copies.iter().rfind(|copy| {
        copy.download
            .date
            .is_some_and(|date| latest.is_before(date))
    });
    counted.other_downloads = OtherDownloads {
        counted: name(latest.best),
        hand_ins: others.collect(),
        newer: newer.map(name),
        maybe_newer: unseen_upload(copies, latest, all.len()).map(name),
        missing_date: missing_date(copies, latest.best),
    };
    counted
}

/// `None` if the dates can be compared, or if no other download names an upload.
fn missing_date(copies: &[Submission], counted: &Submission) -> Option<MissingDate> {
    let own = &counted.download;
    let mut others = copies.iter().map(|copy| &copy.download);
    let other = others.find(|other| {
        let is_other_upload = other.upload.is_some() && other.upload != own.upload;
        is_other_upload && (other.date.is_none() || own.date.is_none())
    })?;

    let undated = if other.date.is_none() { other } else { own };
    Some(match &undated.upload {
        Some(cell) => MissingDate::OfUpload(cell.clone()),
        None => MissingDate::OfFiles,
    })
}

/// The row with the student's last upload, if there is a sign that the counted hand-in is another one. The worksheets
/// share a zone, so they show a second upload even where the date of an archive decides nothing.
fn unseen_upload<'a>(
    copies: &'a [Submission],
    counted: &HandInCopies<'_>,
    hand_in_count: usize,
) -> Option<&'a Submission> {
    let rows = copies.iter().filter(|copy| copy.download.upload.is_some());
    let uploads = BTreeSet::from_iter(rows.clone().map(|row| &row.download.upload));
    let last = rows.max_by_key(|row| row.download.date)?;

    let lacks_one = uploads.len() > hand_in_count;
    let is_in_doubt = match (last.download.date, counted.best.download.date) {
        (Some(upload), _) if counted.has_date_after(upload) => false,
        _ if counted.best.row == last.row => false,
        (Some(upload), Some(packed)) => lacks_one || upload.seems_after(packed),
        (None, _) | (_, None) => lacks_one,
    };
    is_in_doubt.then_some(last)
}

/// The download of a copy. Two downloads often have the same name, so this includes the date.
pub(super) fn name(copy: &Submission) -> String {
    let Download { folder, date, .. } = &copy.download;
    let path = if folder.is_empty() {
        &copy.source
    } else {
        folder
    };
    match date {
        Some(date) => format!("{path} ({date})"),
        None => path.clone(),
    }
}
