//! Reads the files that Canvas and Moodle put into *Download submissions*.
//!
//! | learning platform | path of a student's file |
//! | --- | --- |
//! | Moodle, with folders | `Ana Peña_102_assignsubmission_onlinetext/onlinetext.html` |
//! | Moodle, without | `Ana Peña_102_assignsubmission_file_link.txt` |
//! | Moodle, anonymous | `Participant_102_assignsubmission_file/link.txt` |
//! | Moodle, a group with its own number | `Team Red_3_assignsubmission_file/link.txt` |
//! | Canvas, a link or a text | `penaana_101_link.html`, `penaana_LATE_101_text.html` |
//! | Canvas, an upload | `penaana_101_5012_link.txt` |
//! | Canvas, anonymous | `anon_x7Kq2_text.html`, `LATE_anon_x7Kq2_5012_link.txt` |
//! | Canvas, a group with one member's number | `teamred_101_text.html` |
//!
//! So a path alone does not say whether its name and number are those of a student.

use std::sync::Arc;

use flotilla_timeline::share::whole_fragment;
use html_escape::decode_html_entities;

use super::limits::MAX_WORKS;
use super::links::{FEWEST_LETTERS, fragments, unwrapped, work_files};
use super::person::shortened;
use super::{Person, Submission};

pub(super) const MOODLE_MARK: &str = "_assignsubmission_";
pub(super) const CANVAS_ENDS: [&str; 2] = ["_link.html", "_text.html"];
const CANVAS_LATE: &str = "LATE";
const CANVAS_ANONYMOUS: &str = "anon";
/// Canvas's number for an upload has at least this many digits. The month in `links_2026_12_05.txt` has fewer.
const UPLOAD_DIGITS: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Platform {
    Moodle,
    Canvas,
}

/// The student or group that a platform names in a path, or in a row of its list.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Account {
    pub platform: Platform,
    /// Empty for Moodle's default group.
    pub number: String,
    /// Empty for Canvas's anonymous students.
    pub name: String,
}

pub(super) fn file_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// The part of a student's path that is not the platform's.
pub(super) fn download_folder(path: &str) -> &str {
    let (before, _) = path.split_once(MOODLE_MARK).unwrap_or((path, ""));
    before.rsplit_once(['/', '\\']).unwrap_or_default().0
}

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// An empty submission of the account that the path names, if it is one of a learning platform. Canvas has the readable
/// name in `text`.
pub(super) fn student(path: &str, text: &str) -> Option<Submission> {
    // A student chooses the end of a file's name, so the platform's part is the one that comes first.
    let file = file_name(path);
    let (before, _) = path.split_once(MOODLE_MARK).unwrap_or((path, ""));
    let is_in_moodle_folder = before.len() < path.len() - file.len();
    if is_in_moodle_folder {
        return moodle_student(path);
    }
    canvas_student(file, text).or_else(|| moodle_student(path))
}

fn submission(platform: Platform, name: &str, number: &str, readable: &str) -> Submission {
    Submission {
        unsigned: readable.to_owned(),
        listed: readable.to_owned(),
        person: Person {
            name: readable.to_owned(),
            number: number.to_owned(),
            email: String::new(),
        },
        account: Some(Account {
            platform,
            number: number.to_owned(),
            name: name.to_owned(),
        }),
        ..Submission::default()
    }
}

fn moodle_student(path: &str) -> Option<Submission> {
    let prefix = file_name(path.split_once(MOODLE_MARK)?.0);
    let numbered = prefix.rsplit_once('_').filter(|(_, end)| is_number(end));
    let (name, number) = numbered.unwrap_or((prefix, ""));
    Some(submission(Platform::Moodle, name, number, name))
}

fn canvas_student(file: &str, html: &str) -> Option<Submission> {
    let parts: Vec<_> = file.split('_').collect();
    let number_at =
        (1..parts.len()).find(|&index| is_anonymous(&parts[..index]) || is_number(parts[index]))?;
    let words = &parts[..number_at];
    let number = parts[number_at];
    let is_upload = match parts[number_at + 1..] {
        ["link.html" | "text.html"] => false,
        [upload, _, ..] if is_number(upload) && upload.len() >= UPLOAD_DIGITS => true,
        _ => return None,
    };

    if is_anonymous(words) {
        let readable = parts[..=number_at].join("_");
        let mut anonymous = submission(Platform::Canvas, "", number, &readable);
        anonymous.person.name.clear();
        return Some(anonymous);
    }

    let name = words
        .strip_suffix(&[CANVAS_LATE])
        .unwrap_or(words)
        .join("_");
    // Canvas writes the name in lower case and without spaces, unlike `Grades-DS_101_2026_hw.csv`.
    if is_upload && name.contains(|c: char| c.is_uppercase() || matches!(c, ' ' | '.')) {
        return None;
    }

    let in_title = if is_upload { None } else { name_in_title(html) };
    let readable = in_title.unwrap_or_else(|| name.clone());
    let mut named = submission(Platform::Canvas, &name, number, &readable);
    if words.ends_with(&[CANVAS_LATE]) {
        named.listed += " · LATE";
    }
    Some(named)
}

/// `words` are the parts of Canvas's file name before the student's number.
fn is_anonymous(words: &[&str]) -> bool {
    matches!(words, [CANVAS_ANONYMOUS] | [CANVAS_LATE, CANVAS_ANONYMOUS])
}

/// The title is "Assignment: Name".
fn name_in_title(html: &str) -> Option<String> {
    let (title, _) = html.split_once("<title>")?.1.split_once("</title>")?;
    let name = title.rsplit_once([':', '：'])?.1.trim();
    (!name.is_empty()).then(|| shortened(&decode_html_entities(name)))
}

/// The different links of a student's file; one more than [`MAX_WORKS`] at most. HTML has a link both as an address and
/// as a text, and the text may be shortened or broken by tags.
pub(super) fn links(text: &str) -> Vec<Arc<str>> {
    let untagged = text.split('<').skip(1);
    let untagged = untagged.map(|part| part.split_once('>').map_or(part, |(_, after)| after));
    let untagged = unwrapped(&decode_html_entities(&untagged.collect::<String>()));
    let text = unwrapped(text);

    let mut links: Vec<Arc<str>> = Vec::new();
    for link in fragments(&text).chain(fragments(&untagged)) {
        // A link begins with its checksum, so the first letters tell links apart.
        let start = link.get(..FEWEST_LETTERS).unwrap_or(link);
        match links.iter_mut().find(|known| known.starts_with(start)) {
            Some(known) if whole_fragment(link).is_some() => *known = link.into(),
            Some(_) => {}
            None => links.push(link.into()),
        }
        if links.len() > MAX_WORKS {
            break;
        }
    }

    let is_web_page = text.trim_start().starts_with('<');
    let files = work_files(if is_web_page { &untagged } else { &text });
    links.extend(files.take(MAX_WORKS + 1).map(|(_, file)| file.into()));
    links
}
