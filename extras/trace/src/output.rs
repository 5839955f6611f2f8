//! Recovers the lines that a program printed from the file that keeps them. Docker, journald and
//! `go test -json` wrap each line in an object, and cut or drop long ones.

use std::collections::HashMap;

use serde_json::Value;

use super::SourceLine;
use super::fields::Object;

/// Docker cuts lines at 16 KiB. A shorter text is whole, even without a line break.
const DOCKER_PIECE_BYTES: usize = 16_000;

/// The lines of a text as [`SourceLine`] counts them, without their ends or a byte order mark.
pub fn lines(text: &str) -> impl Iterator<Item = &str> {
    let text = text.trim_start_matches('\u{feff}');
    // In a file with line feeds, a carriage return belongs to a progress bar.
    let has_feeds = text.trim_end().contains('\n') || !text.contains('\r');
    let lines = text.split_inclusive(if has_feeds { '\n' } else { '\r' });
    lines.map(|line| line.trim_end_matches(['\r', '\n']))
}

pub(super) enum Unwrapped {
    /// The object wraps no line.
    Nothing,
    /// The line goes on in a later object.
    Piece,
    /// A whole line, with the place of its first piece.
    Line(SourceLine, String),
    /// The journal has left the line out.
    Dropped,
}

#[derive(Default)]
pub(super) struct Unwrapper {
    /// The unfinished line of each stream.
    open: HashMap<String, (SourceLine, String)>,
}

impl Unwrapper {
    pub(super) fn take(&mut self, at: SourceLine, object: &Object) -> Unwrapped {
        let text = |key| object.get(key).and_then(Value::as_str);
        let (piece, goes_on) = if let Some(piece) = text("log") {
            let is_cut = piece.len() >= DOCKER_PIECE_BYTES && !piece.ends_with('\n');
            (piece.to_owned(), is_cut)
        } else if let Some(piece) = text("Output") {
            (piece.to_owned(), !piece.ends_with('\n'))
        } else {
            let is_cut = text("CONTAINER_PARTIAL_MESSAGE") == Some("true")
                || text("_LINE_BREAK") == Some("line-max");
            match object.get("MESSAGE") {
                Some(Value::Null) => return Unwrapped::Dropped,
                Some(Value::String(piece)) => (piece.clone(), is_cut),
                // The journal gives a text with control characters as a list of bytes.
                Some(Value::Array(bytes)) => (text_of(bytes), is_cut),
                _ => return Unwrapped::Nothing,
            }
        };
        let stream = ["stream", "Package", "CONTAINER_ID", "_PID"].map(text);
        let stream = stream.into_iter().flatten().next().unwrap_or_default();
        let (first, mut line) = self.open.remove(stream).unwrap_or((at, String::new()));
        line += &piece;
        if goes_on {
            self.open.insert(stream.to_owned(), (first, line));
            return Unwrapped::Piece;
        }
        Unwrapped::Line(first, line)
    }

    /// The lines that have no last piece, in the order of the file.
    pub(super) fn unfinished(&mut self) -> Vec<(SourceLine, String)> {
        let mut lines: Vec<_> = self.open.drain().map(|(_, line)| line).collect();
        lines.sort_by_key(|(first, _)| *first);
        lines
    }
}

fn text_of(bytes: &[Value]) -> String {
    let bytes = bytes
        .iter()
        .filter_map(|byte| u8::try_from(byte.as_u64()?).ok());
    String::from_utf8_lossy(&bytes.collect::<Vec<u8>>()).into_owned()
}
