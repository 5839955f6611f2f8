//! Reads the values of options: seeds, counts and durations.

use std::ops::RangeInclusive;
use std::time::Duration;

/// The seed that `text` means.
pub fn seed(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| {
        let most = u64::MAX;
        format!(
            "`{text}` is not a seed; write a whole number from 0 to {most}. The same seed always gives the same run"
        )
    })
}

/// The number of threads that `text` means.
pub fn threads(text: &str) -> Result<usize, String> {
    count(text, 1..=1024, "threads")
}

/// The number that `text` means, which must be in `range`.
pub fn count(text: &str, range: RangeInclusive<usize>, of: &str) -> Result<usize, String> {
    let number = text.parse().ok().filter(|number| range.contains(number));
    let (least, most) = range.into_inner();
    number.ok_or_else(|| {
        format!(
            "`{text}` is not a valid number of {of}; write a whole number from {least} to {most}"
        )
    })
}

/// The seeds that `text` means, such as `1..50`, both ends included.
pub fn seeds(text: &str) -> Result<RangeInclusive<u64>, String> {
    let wrong = || {
        format!(
            "`{text}` is not a range of seeds; write the first and the last seed, such as `1..50`"
        )
    };
    let (first, last) = text.split_once("..").ok_or_else(wrong)?;
    let number = |text: &str| text.parse::<u64>().map_err(|_| wrong());
    let range = number(first)?..=number(last)?;
    if range.is_empty() {
        return Err(format!(
            "the range `{text}` is reversed; write `{last}..{first}`"
        ));
    }
    Ok(range)
}

/// The time that `text` means, such as `10m`.
pub fn time(text: &str) -> Result<Duration, String> {
    let units = [
        ("us", 1e-6),
        ("ms", 1e-3),
        ("s", 1.0),
        ("m", 60.0),
        ("h", 3_600.0),
    ];
    let seconds = units.iter().find_map(|(unit, seconds)| {
        let number: f64 = text.strip_suffix(unit)?.parse().ok()?;
        Some(number * seconds)
    });
    let time = seconds.and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
    time.ok_or_else(|| {
        format!(
            "`{text}` is not a duration; write a number and a unit, such as `30s`, `10m` or `1.5h`"
        )
    })
}
