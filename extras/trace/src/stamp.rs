//! Reads the times of lines: dates, and numbers in the units that loggers use.

use flotilla_simulator::scenario::MAX_DURATION;
use serde_json::Value;
use time::format_description::BorrowedFormatItem;
use time::macros::format_description;
use time::parsing::Parsed;
use time::{PrimitiveDateTime, UtcOffset};

use super::event::TraceEvent;
use super::fields::Object;
use super::{FileError, error};

/// A time whose unit may not be known yet.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Stamp {
    Whole(u64),
    Fraction(f64),
    /// Microseconds since 1970.
    Date(u64),
}

impl Stamp {
    pub(super) const KEYS: [&str; 4] = ["ts", "time", "timestamp", "@timestamp"];

    /// Finds the field with the time.
    pub(super) fn field(object: &Object) -> Option<(&'static str, &Value)> {
        let value = |key| object.get(key).filter(|value| !value.is_null());
        Self::KEYS
            .into_iter()
            .find_map(|key| Some((key, value(key)?)))
    }

    /// Finds the date that a logger wrote before the event.
    pub(super) fn before(text: &str) -> Option<Self> {
        // Loggers put the date near the start of the line.
        let words = text[..text.floor_char_boundary(256)].split_whitespace();
        let words: Vec<&str> = words.map(|word| word.trim_matches(['[', ']'])).collect();
        let one = words.iter().find_map(|word| date(word));
        let in_two = || words.windows(2).find_map(|pair| date(&pair.join(" ")));
        one.or_else(in_two).map(Self::Date)
    }

    pub(super) fn of(value: &Value) -> Option<Self> {
        let fraction = |seconds: f64| (seconds.is_finite() && seconds >= 0.0).then_some(seconds);
        match value {
            Value::String(text) => match (text.parse(), text.parse()) {
                (Ok(whole), _) => Some(Self::Whole(whole)),
                (_, Ok(number)) => fraction(number).map(Self::Fraction),
                _ => date(text).map(Self::Date),
            },
            _ => match value.as_u64() {
                Some(whole) => Some(Self::Whole(whole)),
                None => fraction(value.as_f64()?).map(Self::Fraction),
            },
        }
    }

    const fn number(self) -> Option<f64> {
        match self {
            Self::Whole(number) => Some(number as f64),
            Self::Fraction(number) => Some(number),
            Self::Date(_) => None,
        }
    }

    /// `unit` is the number of ticks in a second.
    fn micros(self, unit: u64) -> u64 {
        // Saturates on overflow.
        match self {
            Self::Date(micros) => micros,
            Self::Whole(whole) => {
                let micros = u128::from(whole) * 1_000_000 / u128::from(unit);
                u64::try_from(micros).unwrap_or(u64::MAX)
            }
            Self::Fraction(number) => (number * (1e6 / unit as f64)).round() as u64,
        }
    }
}

/// Guesses the number of ticks in a second. Times since 1970 show it by their size. Smaller numbers
/// are seconds if they have fractions, and otherwise microseconds.
fn unit(stamps: impl Iterator<Item = Stamp> + Clone) -> u64 {
    let numbers = stamps.clone().filter_map(Stamp::number);
    let least = numbers.clone().fold(f64::INFINITY, f64::min);
    let most = numbers.fold(0.0, f64::max);
    let has_fractions = stamps
        .into_iter()
        .any(|stamp| matches!(stamp, Stamp::Fraction(_)));
    // Read as microseconds, such a trace would last less than 0.1 s.
    let are_seconds = least >= 1e9 && most - least <= MAX_DURATION.as_micros() as f64 / 1e6;
    match least {
        1e17.. => 1_000_000_000,
        1e14.. => 1_000_000,
        1e11.. => 1_000,
        _ if has_fractions || are_seconds => 1,
        _ => 1_000_000,
    }
}

/// Sets the `micros` of all events. `files` has the position after each file's last event.
pub(super) fn set_micros(events: &mut [TraceEvent], files: &[usize]) -> Result<(), FileError> {
    let mut begin = 0;
    for &end in files {
        let of_file = &mut events[begin..end];
        begin = end;
        let stamps = of_file.iter().map(|event| event.stamp);
        let unit = unit(stamps.clone().flatten());
        // A line without a time gets that of the line before, or else the first time in the file.
        let first = stamps.clone().flatten().next();
        if first.is_none()
            && files.len() > 1
            && let Some(event) = of_file.first()
        {
            let message = "the files cannot be merged, because no event in this file has a timestamp; print `ts` on every line";
            return Err(error(event.line, message));
        }
        let mut last = first.map_or(0, |stamp| stamp.micros(unit));
        for event in of_file {
            last = event.stamp.map_or(last, |stamp| stamp.micros(unit));
            event.micros = last;
        }
    }
    Ok(())
}

/// RFC 3339 and its variants in loggers: slashes, a comma before the fraction, an offset without a colon.
const DATE: &[BorrowedFormatItem<'_>] = format_description!(
    version = 2,
    "[year][first [-][/]][month padding:none][first [-][/]][day padding:none][first [T][ ]]\
     [hour padding:none]:[minute padding:none]:[second padding:none][optional [[first [.][,]][subsecond]]]\
     [optional [[first [Z][z][[offset_hour sign:mandatory][optional [:]][offset_minute]]]]]"
);

/// Microseconds since 1970. A date without an offset is in UTC.
fn date(text: &str) -> Option<u64> {
    let mut parsed = Parsed::new();
    let rest = parsed.parse_items(text.as_bytes(), DATE).ok()?;
    if !rest.is_empty() {
        return None;
    }

    // `time` has no leap seconds, so one counts as the first second of the next minute.
    let is_leap = parsed.second() == Some(60);
    if is_leap {
        parsed.set_second(59)?;
    }

    let offset = UtcOffset::try_from(parsed).unwrap_or(UtcOffset::UTC);
    let date = PrimitiveDateTime::try_from(parsed)
        .ok()?
        .assume_offset(offset);
    let micros = u64::try_from(date.unix_timestamp_nanos() / 1_000).ok()?;
    Some(micros + u64::from(is_leap) * 1_000_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_dates_as_unix_microseconds() {
        for (text, micros) in [
            ("1970-01-01T00:00:00Z", 0),
            ("1970-01-01T00:00:00.000001Z", 1),
            ("2000-03-01T00:00:00Z", 951_868_800_000_000),
            ("2024-02-29T23:59:59.5Z", 1_709_251_199_500_000),
            ("2024-06-13T09:41:12.969499999Z", 1_718_271_672_969_499),
            ("2024-06-13T11:41:12.969+02:00", 1_718_271_672_969_000),
            ("2024-06-13T05:41:12.969-0400", 1_718_271_672_969_000),
            ("2024-06-13 09:41:12,969", 1_718_271_672_969_000),
            ("2024/06/13 09:41:12", 1_718_271_672_000_000),
            ("2016-12-31T23:59:60Z", 1_483_228_800_000_000),
            ("2000-3-1 0:0:0", 951_868_800_000_000),
        ] {
            assert_eq!(date(text), Some(micros), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_dates() {
        for text in [
            "",
            "yesterday",
            "2024-06-13",
            "2024-13-01T00:00:00Z",
            "2024-02-30T00:00:00Z",
            "2024-06-13T09:41:12é",
            "2024-06-13T09:41:12+é0:0",
            "2024-06-13T09:41:12.1x3Z",
            "1960-06-13T09:41:12Z",
            "-2024-06-13T09:41:12Z",
        ] {
            assert_eq!(date(text), None, "{text}");
        }
    }
}
