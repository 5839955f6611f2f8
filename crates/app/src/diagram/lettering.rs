//! The words in a diagram, and the room that they need.

use flotilla_text::i18n::is_wide;

/// A longer command is cut.
const COMMAND_LETTERS: usize = 40;

/// Decides the colour of a label. Where two labels collide in true time, the later variant wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Emphasis {
    Plain,
    Success,
    /// A server wins an election, or commits.
    Decisive,
    Harm,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Lettering {
    pub text: String,
    /// In pixels, for a font of 12 pixels. It is an estimate, so that a layout needs no browser.
    pub width: f64,
    pub emphasis: Emphasis,
}

impl Lettering {
    pub(crate) fn new(text: impl Into<String>, emphasis: Emphasis) -> Self {
        let text = text.into();
        Self {
            width: text.chars().map(letter_width).sum(),
            text,
            emphasis,
        }
    }

    pub fn plain(text: impl Into<String>) -> Self {
        Self::new(text, Emphasis::Plain)
    }
}

fn letter_width(letter: char) -> f64 {
    match letter {
        'i' | 'í' | 'j' | 'l' | 'I' | ' ' | '.' | ',' | ':' | '|' => 3.5,
        'f' | 'r' | 't' => 4.7,
        'm' | 'w' => 10.5,
        'M' | 'W' | '@' | '%' | '\u{2014}'.. => 12.0,
        _ if is_wide(letter) => 12.0,
        _ if letter.is_lowercase() => 7.1,
        _ => 8.2,
    }
}

/// Cuts a very long text of the user.
pub(super) fn shortened(text: &str) -> String {
    match text.char_indices().nth(COMMAND_LETTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
