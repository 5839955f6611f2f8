//! Formats numbers and commands.

use std::fmt;

use flotilla_raft::Span;
use flotilla_simulator::sim::SpanRange;
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Fractional, Lang, say, with_decimal_sign};

use crate::ui::widgets::number::millis;

/// Displays at most three decimals, after a point. For a reader, put it into a text or call `with_decimal_sign`.
pub(crate) struct Decimal(pub(crate) f64);

impl Fractional for Decimal {}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Adding 0 turns −0 into 0.
        ((self.0 * 1e3).round() / 1e3 + 0.0).fmt(f)
    }
}

/// Clamps `number`; `low` wins if the bounds cross.
pub(crate) const fn within(number: f64, low: f64, high: f64) -> f64 {
    number.min(high).max(low)
}

/// Rounds up to 1, 2 or 5 times a power of ten, and at least to 1.
pub(crate) fn round_up(number: f64) -> u64 {
    let mut round = (0..19).flat_map(|power| [1, 2, 5].map(|times| times * 10_u64.pow(power)));
    round
        .find(|&round| round as f64 >= number)
        .unwrap_or(u64::MAX)
}

/// Marks a number that may be too low.
pub(crate) fn at_least(number: String, is_lower_bound: bool) -> String {
    if is_lower_bound {
        format!("≥ {number}")
    } else {
        number
    }
}

/// Groups the digits in threes with a narrow no-break space.
pub(crate) fn count_text(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3 * 3);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push('\u{202f}');
        }
        text.push(digit);
    }
    text
}

/// Formats whole milliseconds, or microseconds below 1 ms.
pub(crate) fn latency_text(span: Span) -> String {
    match span.as_micros() {
        micros @ 0..1_000 => format!("{micros} µs"),
        micros => format!("{} ms", count_text((micros + 500) / 1_000)),
    }
}

/// Formats a range in milliseconds, without the unit.
pub(crate) fn millis_text(range: SpanRange, lang: Lang) -> String {
    let low = Decimal(millis(range.low()));
    let high = Decimal(millis(range.high()));
    if range.low() == range.high() {
        with_decimal_sign(low, lang)
    } else {
        with_decimal_sign(format_args!("{low}–{high}"), lang)
    }
}

/// Formats a command for a log entry, such as `x=1`.
pub(crate) fn command_text(operation: &Operation, lang: Lang) -> String {
    let clip = |text: &str| cut(text, CLIP_CHARS);
    match operation {
        Operation::Put { key, value } => format!("{}={}", clip(key), clip(value)),
        Operation::Get { key } => say!(lang, "read {key}", key = clip(key)),
        Operation::Delete { key } => say!(lang, "delete {key}", key = clip(key)),
        Operation::Cas { key, expect, value } => {
            format!("{} {}→{}", clip(key), clip(expect), clip(value))
        }
    }
}

/// An entry shows at most this much of a key or value. The view of the state shows all of it.
const CLIP_CHARS: usize = 80;

/// Cuts a longer text to `most` characters, including a final ellipsis.
pub(crate) fn cut(text: &str, most: usize) -> String {
    match text.chars().nth(most) {
        Some(_) => String::from_iter(text.chars().take(most.saturating_sub(1)).chain(['…'])),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn drops_needless_decimal_places() {
        for (number, text) in [
            (0.0, "0"),
            (-0.0004, "0"),
            (12.0, "12"),
            (-1.5, "-1.5"),
            (0.0625, "0.063"),
            (-103.04, "-103.04"),
        ] {
            assert_eq!(Decimal(number).to_string(), text);
        }
    }

    #[test]
    fn groups_digits_from_the_right() {
        for (number, text) in [
            (0, "0"),
            (999, "999"),
            (1_000, "1\u{202f}000"),
            (1_234_567, "1\u{202f}234\u{202f}567"),
        ] {
            assert_eq!(count_text(number), text);
        }
    }

    #[test]
    fn cuts_long_value_between_characters() {
        let write = Operation::Put {
            key: "ключ".into(),
            value: "é".repeat(200).into(),
        };
        let text = command_text(&write, Lang::English);
        assert_eq!(text.chars().count(), "ключ=".chars().count() + CLIP_CHARS);
    }
}
