//! The dates in the downloads of a learning platform. They tell which of two is later.

use std::fmt;

use rawzip::time::ZipDateTimeKind;
use time::{Date, Duration, Month, PrimitiveDateTime};

use super::person::words;

/// No zone is further from UTC.
const MAX_OFFSET: Duration = Duration::hours(14);
/// A ZIP file without dates has this year.
const NO_YEAR: u16 = 1980;
/// In English, Spanish, Portuguese, German and French.
const MONTHS: [&str; 12] = [
    "january enero janeiro januar janvier jan",
    "february febrero fevereiro februar février feb fev",
    "march marzo março märz mars mar",
    "april abril avril apr abr",
    "may mayo maio mai",
    "june junio junho juni juin jun",
    "july julio julho juli juillet jul",
    "august agosto août aug ago",
    "september septiembre setembro septembre sep set",
    "october octubre outubro oktober octobre oct out",
    "november noviembre novembro novembre nov",
    "december diciembre dezembro dezember décembre dec dez",
];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum TimeZone {
    Utc,
    OfArchive,
    OfWorksheet,
}

/// Dates sort as they read, whatever their zones are.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct FileDate {
    time: PrimitiveDateTime,
    pub zone: TimeZone,
}

impl FileDate {
    /// `None` if the calendar has no such date.
    fn new(year: u16, [month, day, hour, minute, second]: [u8; 5], zone: TimeZone) -> Option<Self> {
        let date = Date::from_calendar_date(year.into(), Month::try_from(month).ok()?, day).ok()?;
        let time = date.with_hms(hour, minute, second).ok()?;
        (year > NO_YEAR).then_some(Self { time, zone })
    }

    pub(super) fn in_archive(time: &ZipDateTimeKind) -> Option<Self> {
        let zone = match time {
            ZipDateTimeKind::Utc(_) => TimeZone::Utc,
            ZipDateTimeKind::Local(_) => TimeZone::OfArchive,
        };
        Self::new(
            time.year(),
            [
                time.month(),
                time.day(),
                time.hour(),
                time.minute(),
                time.second(),
            ],
            zone,
        )
    }

    /// Reads `Monday, 7 December 2026, 2:05 PM` and `2026年12月7日 星期一 14:05`, but not `7/12/2026`, which has two
    /// meanings.
    pub(super) fn in_worksheet(cell: &str) -> Option<Self> {
        let digits = cell.split(|sign: char| !sign.is_ascii_digit());
        let numbers = digits.filter_map(|digits| digits.parse::<u16>().ok());
        let numbers = Vec::from_iter(numbers);

        // The day of the week comes first, and may look like a month.
        let words = words(&cell.replace('.', ""));
        let named = words.iter().rev().find_map(|word| month_number(word));
        let (year, month, day, hour, minute) = match (named, &numbers[..]) {
            (Some(month), &[day, year, hour, minute])
            | (None, &[year, month, day, hour, minute]) => (year, month, day, hour, minute),
            _ => return None,
        };

        let text = words.concat();
        let hour = if text.ends_with("pm") || text.contains("下午") {
            hour % 12 + 12
        } else if text.ends_with("am") || text.contains("上午") {
            hour % 12
        } else {
            hour
        };

        let parts = [month, day, hour, minute, 0].map(|part| u8::try_from(part).unwrap_or(u8::MAX));
        Self::new(year, parts, TimeZone::OfWorksheet)
    }

    /// `true` only if no difference between the zones can explain the gap.
    pub(super) fn is_after(self, other: Self) -> bool {
        self.is_after_with_doubt(other, Duration::DAY)
    }

    /// `true` unless a usual difference between the zones can explain the gap.
    pub(super) fn seems_after(self, other: Self) -> bool {
        self.is_after_with_doubt(other, MAX_OFFSET)
    }

    fn is_after_with_doubt(self, other: Self, between_zones: Duration) -> bool {
        let doubt = if self.zone == other.zone {
            Duration::ZERO
        } else {
            between_zones
        };
        self.time - other.time > doubt
    }
}

fn month_number(word: &str) -> Option<u16> {
    let mut months = (1..).zip(MONTHS);
    let (number, _) = months.find(|(_, names)| names.split(' ').any(|name| name == word))?;
    Some(number)
}

impl fmt::Display for FileDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (hour, minute, _) = self.time.as_hms();
        write!(f, "{} {hour:02}:{minute:02}", self.time.date())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_the_dates_of_moodle() {
        let read = |cell| FileDate::in_worksheet(cell).map(|date| date.to_string());
        for cell in [
            "Tuesday, 8 December 2026, 2:05 PM",
            "Tuesday, December 8, 2026, 2:05\u{202f}pm",
            "mar, 8 de diciembre de 2026, 2:05 p. m.",
            "terça-feira, 8 dez. 2026, 14:05",
            "Dienstag, 8. Dezember 2026, 14:05",
            "2026年12月8日 星期二 14:05",
        ] {
            assert_eq!(read(cell).as_deref(), Some("2026-12-08 14:05"), "{cell}");
        }
        assert_eq!(read("1 May 2026, 12:05 AM").unwrap(), "2026-05-01 00:05");
        for cell in ["-", "8/12/2026 14:05", "tiistai 8. joulukuuta 2026, 14.05"] {
            assert_eq!(read(cell), None, "{cell}");
        }
    }

    #[test]
    fn another_zone_leaves_a_day_of_doubt() {
        let date = |cell| FileDate::in_worksheet(cell).unwrap();
        let packed = FileDate {
            zone: TimeZone::OfArchive,
            ..date("2026-02-28 23:00")
        };
        assert!(!date("2026-03-01 22:00").is_after(packed));
        assert!(date("2026-03-02 00:00").is_after(packed));
    }
}
