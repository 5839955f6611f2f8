//! The file for homework that no link can hold: a heading, and a fragment of any length.

use flotilla_simulator::scenario::MAX_FILE_BYTES;

use super::{ShareError, SharedRun, read, seal, text, unseal_within};

pub const FILE_HEADING: &str = "Flotilla homework file:";

/// `None` if the work is too large even for a file.
pub fn encode_file(work: &SharedRun) -> Option<String> {
    let text = text(work).ok()?;
    (text.len() <= MAX_FILE_BYTES).then(|| format!("{FILE_HEADING}\n{}\n", seal(&text)))
}

pub fn is_work_file(text: &str) -> bool {
    fragment(text).is_some()
}

pub fn decode_file(text: &str) -> Result<SharedRun, ShareError> {
    let fragment = fragment(text).ok_or(ShareError::Damaged)?;
    read(&unseal_within(fragment, MAX_FILE_BYTES)?)
}

fn fragment(text: &str) -> Option<&str> {
    let text = text.trim_start_matches('\u{feff}');
    text.strip_prefix(FILE_HEADING).map(str::trim)
}
