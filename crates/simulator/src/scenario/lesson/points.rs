//! Points for the cards of homework.

use std::fmt;
use std::iter::Sum;

use flotilla_text::i18n::{Lang, say};
use flotilla_text::typed_number::{NumberUnit, read_number};

/// A number of points, in hundredths.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub struct Points(pub u64);

impl Points {
    /// Reads a number from 0 to a million, with a decimal point or comma.
    pub fn parse(text: &str) -> Option<Self> {
        let number: f64 = text.trim().replace(',', ".").parse().ok()?;
        let hundredths = (number * 100.0).round();
        (0.0..=1e8)
            .contains(&hundredths)
            .then_some(Self(hundredths as u64))
    }

    /// Reads the text of a field, by the rules of every number field. The error is a message for the user.
    pub fn read_typed(text: &str, lang: Lang) -> Result<Self, String> {
        Self::read_up_to(text, 1e6, lang)
    }

    fn read_up_to(text: &str, most: f64, lang: Lang) -> Result<Self, String> {
        let number = read_number(text, (0.0, most, NumberUnit::Plain), lang)?;
        let hundredths = (number * 100.0).round() as u64;
        if hundredths == 0 && number > 0.0 {
            return Err(say!(
                lang,
                "Points count in hundredths. Enter 0, or at least 0.01."
            ));
        }
        Ok(Self(hundredths))
    }

    /// Like [`Self::read_typed`], without the message.
    pub fn of_typed(text: &str) -> Option<Self> {
        Self::read_typed(text, Lang::English).ok()
    }

    /// Like [`Self::of_typed`], for a field that ends at `most`.
    pub fn of_typed_up_to(text: &str, most: Self) -> Option<Self> {
        // A slightly higher number still rounds to `most`.
        let limit = (most.0 + 1) as f64 / 100.0;
        let points = Self::read_up_to(text, limit, Lang::English).ok()?;
        (points <= most).then_some(points)
    }

    /// Divides the points as evenly as hundredths allow.
    pub fn shares(self, count: usize) -> Vec<Self> {
        let count = count as u64;
        Vec::from_iter((0..count).map(|place| Self((self.0 + place) / count)))
    }
}

impl Sum for Points {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        Self(all.map(|points| points.0).sum())
    }
}

impl fmt::Display for Points {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:02}", self.0 / 100, self.0 % 100);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}
