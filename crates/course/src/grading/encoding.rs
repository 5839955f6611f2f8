//! Decodes a file that was handed in. Excel saves a list in the encoding of the lecturer's country, and does not name it.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use flotilla_text::util::encoding::{self, NOT_UTF_8};

/// Makes the detector prefer Windows-1252 among the Latin encodings. Names alone often look Central European to it, and
/// a lecturer's marks are tied to the names.
const WESTERN_DOMAIN: &[u8] = b"fr";

pub(super) struct HandedInText {
    pub text: String,
    /// The name of the encoding, if the file is not Unicode.
    pub guessed: Option<&'static str>,
}

/// # Errors
/// If the file is no text.
pub(super) fn decode(path: &str, bytes: &[u8]) -> Result<HandedInText, String> {
    let unicode = encoding::decode(bytes).map_err(|why| format!("{path}: {why}"))?;
    // Pictures and documents have such characters, and so has UTF-16 without a byte order mark.
    let is_control = |sign: char| sign.is_ascii_control() && !sign.is_whitespace();
    if unicode.text.contains('\0') || unicode.error.is_some() && unicode.text.contains(is_control) {
        return Err(format!("{path}: {NOT_UTF_8}"));
    }

    let Some(error) = unicode.error else {
        return Ok(HandedInText {
            // A spreadsheet that took the mark for text has added a second one.
            text: unicode.text.trim_start_matches('\u{feff}').to_owned(),
            guessed: None,
        });
    };

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let guess = detector.guess(Some(WESTERN_DOMAIN), Utf8Detection::Deny);
    let (text, encoding, _) = guess.decode(bytes);
    // A byte order mark overrules the guess, so the file is damaged Unicode.
    if encoding != guess {
        return Err(format!("{path}:{error}"));
    }
    Ok(HandedInText {
        text: text.into_owned(),
        guessed: Some(encoding.name()),
    })
}
