//! Encodes a whole run and the user's view of it in the fragment of a URL, so that sharing needs no
//! server. Runs are deterministic, so a link needs only the script of each branch.
//!
//! The fragment is `1.` followed by base64url of a checksum, the length of a text, and the
//! compressed text. The text begins with the view, one `key = value` per line. Each branch follows
//! as a scenario file after a zero byte, so the scenario parser validates untrusted links. Nothing
//! is unpacked before its checksum is verified, and no text is longer than [`MAX_TEXT_BYTES`].
//!
//! Later versions of the page must open today's links. Readers ignore unknown keys of the view; any
//! change beyond a new key needs a new [`VERSION`].

mod error;
mod file;
mod lecture;
mod limits;
mod pack;
mod presentation;
#[cfg(test)]
mod tests;
mod view;

use std::borrow::{Borrow, Cow};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use crc::{CRC_32_ISO_HDLC, Crc};
pub use error::ShareError;
pub use file::{FILE_HEADING, decode_file, encode_file, is_work_file};
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::{self, Scenario};
pub use flotilla_simulator::scenario::{MAX_CAPTION_CHARS, MAX_STOPS};
use flotilla_text::util::invariant::invariant;
pub use lecture::{LECTURE, Lecture};
use limits::LATEST;
pub use limits::{
    Limit, MAX_ACTS, MAX_AWAITED, MAX_BRANCHES, MAX_ENTRIES, MAX_LINK_CHARS, MAX_LOAD_CLIENTS,
    MAX_TEXT_BYTES, MAX_UNDER_WAY,
};
pub use presentation::{Presentation, Stop};
pub use view::{PREPARED_LINE, student_name};

use crate::Moment;

/// The version of new links.
pub const VERSION: u32 = 1;

/// The speed that stands for the automatic pace. Pages without an automatic pace run at this speed.
pub const AUTOMATIC: f64 = 1.0 / 80.0;

/// Replaces an empty title, because a scenario file must have one.
const UNTITLED: &str = "Flotilla";
/// Precedes each branch. No branch contains it, because scenario files escape it.
const SEPARATOR: char = '\0';

/// The checksum of Ethernet and zip. It detects every change within 32 successive bits.
pub static CRC_32: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// The content of a link: a run with its branches, and the view of it.
#[derive(Clone, PartialEq, Debug)]
pub struct SharedRun {
    /// The branches of the run, at least one, each a whole scenario. A link keeps which steps
    /// the user took, but not the lines of the others.
    pub branches: Vec<Scenario>,
    /// The last moment that each branch has reached, in the order of `branches`. Links of older pages
    /// have none.
    pub ends: Vec<Moment>,
    /// Index of the shown branch.
    pub shown: usize,
    /// The tick of the shown moment, which can lie after the end of the run.
    pub tick: u64,
    /// The shown simulated time.
    pub at: Time,
    /// Simulated seconds per second: positive and finite.
    pub speed: f64,
    pub selected: Option<NodeId>,
    /// The name under which the run is handed in as homework.
    pub student: Option<String>,
    /// The name that the student gave first. It decides their exercises.
    pub first_name: Option<String>,
    /// The `id` of each graded card, and the student's reply in one line: the index of a task's branch, the
    /// reply to a question or an exercise, or nothing. Links of older pages have none.
    pub replies: Vec<(String, String)>,
    pub presentation: Option<Presentation>,
}

impl SharedRun {
    /// A run of `scenario`, shown at its start.
    pub fn of(scenario: Scenario) -> Self {
        Self::of_branches(vec![scenario])
    }

    fn of_branches(branches: Vec<Scenario>) -> Self {
        Self {
            branches,
            ends: Vec::new(),
            shown: 0,
            tick: 0,
            at: Time::ZERO,
            speed: AUTOMATIC,
            selected: None,
            student: None,
            first_name: None,
            replies: Vec::new(),
            presentation: None,
        }
    }
}

/// The fragment of a link, without the `#`. A run without a title gets one.
///
/// # Errors
/// The run exceeds a [`Limit`] or makes the link too long.
pub fn encode(shared: &SharedRun) -> Result<String, ShareError> {
    let fragment = fragment(&text(shared)?)?;
    invariant("the page opens its own links", || decode(&fragment).is_ok());
    Ok(fragment)
}

/// The text that [`read`] reads.
pub fn text(shared: &SharedRun) -> Result<String, ShareError> {
    let branches: Vec<_> = shared.branches.iter().map(with_title_and_end).collect();
    check(shared, &branches)?;
    let mut text = view::write(shared);
    for (place, branch) in branches.iter().enumerate() {
        text.push(SEPARATOR);
        // All branches share the lesson of the first, so only that one writes it.
        let bare = (place > 0 && branch.lesson.is_some()).then(|| Scenario {
            lesson: None,
            ..Scenario::clone(branch)
        });
        text.push_str(&scenario::write(bare.as_ref().unwrap_or(branch)));
    }
    Ok(text)
}

fn fragment(text: &str) -> Result<String, ShareError> {
    if text.len() > MAX_TEXT_BYTES {
        return Err(ShareError::TooMuch(Limit::Bytes));
    }
    let fragment = seal(text);
    if fragment.len() > MAX_LINK_CHARS {
        return Err(ShareError::TooLong);
    }
    Ok(fragment)
}

/// Refuses a view or branches that no link can hold.
fn check<S: Borrow<Scenario>>(shared: &SharedRun, branches: &[S]) -> Result<(), ShareError> {
    view::check(shared)?;
    limits::check(branches, |place| {
        let end = shared.ends.get(place).map_or(Time::ZERO, |end| end.at);
        if place == shared.shown {
            end.max(shared.at)
        } else {
            end
        }
    })?;
    if shared.shown < branches.len() {
        Ok(())
    } else {
        Err(ShareError::Damaged)
    }
}

/// A scenario file must have both.
fn with_title_and_end(scenario: &Scenario) -> Cow<'_, Scenario> {
    let untitled = scenario.title.is_empty();
    if scenario.until <= LATEST && !untitled {
        return Cow::Borrowed(scenario);
    }
    let mut scenario = scenario.clone();
    scenario.until = scenario.until.min(LATEST);
    if untitled {
        scenario.title = UNTITLED.to_owned();
    }
    Cow::Owned(scenario)
}

/// Opens the fragment of a link, with or without its `#`.
///
/// Even a malicious fragment costs little time and memory, and the result is within every [`Limit`].
///
/// # Errors
/// The link is damaged, made by a newer page, or exceeds a limit.
pub fn decode(fragment: &str) -> Result<SharedRun, ShareError> {
    read(&unseal(fragment.strip_prefix('#').unwrap_or(fragment))?)
}

/// Reads the unpacked text of a link.
///
/// # Errors
/// The same as those of [`decode`].
pub fn read(text: &str) -> Result<SharedRun, ShareError> {
    let mut parts = text.split(SEPARATOR);
    let (mut view, marks) = view::read(parts.next().unwrap_or_default())?;
    let texts: Vec<_> = parts.collect();
    if texts.len() > MAX_BRANCHES {
        return Err(ShareError::TooMuch(Limit::Branches));
    }
    let mut branches = Vec::with_capacity(texts.len());
    for text in texts {
        branches.push(scenario::parse(text).map_err(ShareError::NotAScenario)?);
    }
    if let [first, others @ ..] = branches.as_mut_slice() {
        for other in others {
            other.lesson.clone_from(&first.lesson);
        }
    }
    check(&view, &branches)?;
    view.ends.truncate(branches.len());
    marks.apply(&mut branches);
    Ok(SharedRun { branches, ..view })
}

/// Packs a text of less than 16 MiB into a fragment.
fn seal(text: &str) -> String {
    // Three bytes are enough for the length.
    let mut body = (text.len() as u32).to_le_bytes()[..3].to_vec();
    body.extend(pack::pack(text.as_bytes()));
    let fragment = with_checksum(&body);
    if fragment.ends_with(|last: char| last.is_ascii_alphanumeric()) {
        return fragment;
    }
    // Markdown and chat programs cut `-` and `_` off the end of a link. Unpacking ignores a final zero byte, which
    // makes the link end with `A`.
    body.push(0);
    with_checksum(&body)
}

fn with_checksum(body: &[u8]) -> String {
    let bytes = [&CRC_32.checksum(body).to_le_bytes(), body].concat();
    format!("{VERSION}.{}", URL_SAFE_NO_PAD.encode(bytes))
}

/// Unpacks the text in a fragment.
fn unseal(fragment: &str) -> Result<String, ShareError> {
    if fragment.len() > MAX_LINK_CHARS {
        return Err(ShareError::TooLong);
    }
    unseal_within(fragment, MAX_TEXT_BYTES)
}

fn unseal_within(fragment: &str, max_bytes: usize) -> Result<String, ShareError> {
    let (version, letters) = fragment.split_once('.').ok_or(ShareError::Damaged)?;
    match number(version) {
        Some(version) if version == u64::from(VERSION) => {}
        Some(version) if version > u64::from(VERSION) => return Err(ShareError::Newer(version)),
        _ => return Err(ShareError::Damaged),
    }
    let bytes = URL_SAFE_NO_PAD
        .decode(letters)
        .map_err(|_| ShareError::Damaged)?;
    let (sum, body) = bytes.split_first_chunk().ok_or(ShareError::Damaged)?;
    if u32::from_le_bytes(*sum) != CRC_32.checksum(body) {
        return Err(ShareError::Damaged);
    }
    let (length, packed) = body.split_first_chunk::<3>().ok_or(ShareError::Damaged)?;
    let length = u32::from_le_bytes([length[0], length[1], length[2], 0]) as usize;
    if length > max_bytes {
        return Err(ShareError::TooMuch(Limit::Bytes));
    }
    String::from_utf8(pack::unpack(packed, length)).map_err(|_| ShareError::Damaged)
}

/// The start of `text` that is a whole fragment, according to its checksum. More letters may follow it directly.
pub fn whole_fragment(text: &str) -> Option<&str> {
    whole_fragment_within(text, MAX_LINK_CHARS)
}

pub fn whole_fragment_within(text: &str, max_letters: usize) -> Option<&str> {
    let (version, letters) = text.split_once('.')?;
    let letters = letters.get(..max_letters).unwrap_or(letters);
    // `A` is zero, so it completes the last group without changing the bytes before it.
    let groups = [letters, &"AAA"[..(4 - letters.len() % 4) % 4]].concat();
    let bytes = URL_SAFE_NO_PAD.decode(groups).ok()?;
    let (wanted, body) = bytes[..letters.len() * 3 / 4].split_first_chunk::<4>()?;
    let mut sum = CRC_32.digest();
    let mut length = None;
    for (place, &byte) in body.iter().enumerate() {
        sum.update(&[byte]);
        if sum.clone().finalize() == u32::from_le_bytes(*wanted) {
            length = Some(wanted.len() + place + 1);
        }
    }
    text.get(..version.len() + 1 + (length? * 4).div_ceil(3))
}

/// Parses a decimal number without a sign or leading zeros.
fn number(digits: &str) -> Option<u64> {
    let plain = digits.bytes().all(|byte| byte.is_ascii_digit());
    let short = digits == "0" || !digits.starts_with('0');
    if plain && short {
        digits.parse().ok()
    } else {
        None
    }
}
