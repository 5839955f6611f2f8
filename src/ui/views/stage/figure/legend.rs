//! The marks that a reader of printed figures needs, drawn by the stage's own brushes.

use flotilla_app::session::view::{Chip, Label};
use flotilla_raft::Term;
use flotilla_text::i18n::{Lang, catalogue};
use wasm_bindgen::JsValue;

use crate::ui::views::stage::marks::Brush;
use crate::ui::views::stage::signs::{LegendSign, SAMPLE};
use crate::ui::views::stage::sizes::Sizes;
use crate::ui::widgets::pen::{Font, Pen};
use crate::ui::widgets::picture::Picture;
use crate::ui::widgets::point::Point;

const TERM: Term = Term(2);

catalogue! {
    FigureMarkTexts {
        entry: "an entry with its term and its command; each term has a colour";
        committed: "filled: this server takes the entry for committed; its commitIndex covers it";
        compared: "blue frame: what the text or a server's decision is about";
        crashed: "the log of a server that is down";
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum FigureMark {
    Entry(Chip),
    Frame,
    StruckName,
    Sign(LegendSign),
}

impl FigureMark {
    /// Each mark with its meaning.
    pub(crate) fn legend(lang: Lang) -> Vec<(Self, &'static str)> {
        let texts = FigureMarkTexts::new(lang);
        let entry = Chip {
            term: TERM,
            label: Label::new(&["x=1"]),
            ..Chip::default()
        };
        let committed = Chip {
            is_committed: true,
            ..entry
        };
        let suspect = Chip {
            is_suspect: true,
            ..entry
        };
        let sign = |sign: LegendSign| (Self::Sign(sign), sign.get(lang));

        vec![
            (Self::Entry(entry), texts.entry()),
            (Self::Entry(committed), texts.committed()),
            (Self::Entry(suspect), LegendSign::Suspect.get(lang)),
            (Self::Frame, texts.compared()),
            sign(LegendSign::Leader),
            sign(LegendSign::Stranded),
            sign(LegendSign::Down),
            (Self::StruckName, texts.crashed()),
            sign(LegendSign::Timer),
            sign(LegendSign::Counter),
            sign(LegendSign::Heartbeat),
            sign(LegendSign::River),
        ]
    }

    pub(crate) fn svg(self) -> Result<String, JsValue> {
        Picture::of_drawing("", SAMPLE, &|pen| self.draw(pen))?.svg()
    }

    fn draw(self, pen: &Pen) {
        let at = Point::new(SAMPLE.0 / 2.0, SAMPLE.1 / 2.0);
        let theme = pen.theme;
        match self {
            Self::Entry(chip) => {
                let sizes = Sizes::with_text(0.8);
                Brush { pen, sizes }.chip(at, &chip);
            }
            Self::Frame => {
                pen.rounded(at, (44.0, 22.0), 8.0)
                    .stroke(&theme.accent, 2.5);
            }
            Self::StruckName => {
                pen.write("S1", at, Font::Bold(14.0), &theme.muted);
                pen.line(&[at.moved(-11.0, 0.0), at.moved(11.0, 0.0)])
                    .stroke(&theme.muted, 1.5);
            }
            Self::Sign(sign) => sign.draw(pen, TERM),
        }
    }
}
