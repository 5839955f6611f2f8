//! Gives numbers the decimal sign of the reader's language. A text does that for each [`Fractional`] placeholder.

use std::fmt::Display;

use flotilla_raft::{Span, Time};

use super::{Lang, say};

/// A number, with or without a unit, whose `Display` may write a decimal point. A user's text is never one.
pub trait Fractional: Display {}

impl Fractional for f64 {}
impl Fractional for Span {}
impl Fractional for Time {}
impl<T: Fractional> Fractional for &T {}

/// `1,800 s` for `1.800 s`, in a language whose readers would take the point for a separator of thousands. The number
/// may be a range, and must have no other points.
pub fn with_decimal_sign(number: impl Display, lang: Lang) -> String {
    number.to_string().replace('.', &decimal_sign(lang))
}

pub fn decimal_sign(lang: Lang) -> String {
    say!(
        lang,
        /// A number such as "1.800". Write only your decimal sign between the placeholders.
        "{whole}.{fraction}",
        whole = "",
        fraction = ""
    )
}
