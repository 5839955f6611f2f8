//! Decodes a file that was handed in. Excel saves a list in the encoding of the lecturer's country, and does not name it.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE};
use flotilla_text::util::encoding::{NOT_UTF_8, other_format};

/// Makes the detector prefer Windows-1252 among the Latin encodings. Names alone often look Central European to it, and
/// the marks for a link without a name are tied to the name in the list.
const WESTERN_DOMAIN: &[u8] = b"fr";

pub(super) struct HandedInText {
    pub text: String,
    /// The name of the encoding, if the file is not Unicode.
    pub guessed: Option<&'static str>,
}

/// # Errors
/// If the file is no text.
pub(super) fn decode(path: &str, bytes: &[u8]) -> Result<HandedInText, String> {
    if let Some(advice) = other_format(bytes) {
        return Err(format!("{path}: {advice}"));
    }

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let guess = detector.guess(Some(WESTERN_DOMAIN), Utf8Detection::Allow);
    // A byte order mark overrules the guess.
    let (text, encoding, has_errors) = guess.decode(bytes);
    let is_unicode = [UTF_8, UTF_16LE, UTF_16BE].contains(&encoding);

    // Pictures and documents have control characters, and so has UTF-16 without a byte order mark.
    let is_control = |sign: char| sign.is_ascii_control() && !sign.is_whitespace();
    if has_errors || text.contains('\0') || !is_unicode && text.contains(is_control) {
        return Err(format!("{path}: {NOT_UTF_8}"));
    }

    Ok(HandedInText {
        // A spreadsheet that took the mark for text has added a second one.
        text: text.trim_start_matches('\u{feff}').to_owned(),
        guessed: (!is_unicode).then(|| encoding.name()),
    })
}
