//! Turns the bytes of a file into text.

use super::error::Error;

/// The text of a file, without a byte order mark.
pub struct Decoded {
    /// Has U+FFFD for bytes that are no text. Other programs may have written any bytes between the events of a log.
    pub text: String,
    /// The place of the first such byte.
    pub error: Option<Error>,
}

/// Decodes UTF-8, or UTF-16 with a byte order mark.
///
/// # Errors
/// If the file is an archive or an office document.
pub fn decode(bytes: &[u8]) -> Result<Decoded, &'static str> {
    if let Some(advice) = other_format(bytes) {
        return Err(advice);
    }

    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    Ok(Decoded {
        error: has_errors.then(|| first_error(&text)),
        text: text.into_owned(),
    })
}

/// Tells how to get the text out of a file that people often choose by mistake.
pub const fn other_format(bytes: &[u8]) -> Option<&'static str> {
    Some(match bytes {
        // gzip and Zstandard.
        [0x1f, 0x8b, ..] | [0x28, 0xb5, 0x2f, 0xfd, ..] => {
            "the file is compressed; unpack it first"
        }
        [b'P', b'K', 3, 4, ..] => {
            "the file is an office document or a ZIP archive; save the document as plain text, or unpack the archive"
        }
        // Old Word documents, and RTF.
        [0xd0, 0xcf, 0x11, 0xe0, ..] | [b'{', b'\\', b'r', b't', ..] => {
            "the file is an office document; save it as plain text"
        }
        _ => return None,
    })
}

/// The advice for a file that is not UTF-8.
pub const NOT_UTF_8: &str = "the file is not UTF-8 text; save it as UTF-8";

fn first_error(text: &str) -> Error {
    let before = text
        .split(char::REPLACEMENT_CHARACTER)
        .next()
        .unwrap_or_default();
    let last = before.rsplit('\n').next().unwrap_or_default();
    Error {
        line: before.matches('\n').count() as u32 + 1,
        column: last.chars().count() as u32 + 1,
        message: NOT_UTF_8.to_owned(),
    }
}
