//! Finds what a program's logger writes before each line, such as `2025/03/01 10:00:01 INFO`.

const LEVELS: [&str; 6] = ["trace", "debug", "info", "warn", "warning", "error"];

/// Returns the prefix and the rest of the line. A prefix has a time of day, or a level in capitals.
pub(super) fn split(line: &str) -> (&str, &str) {
    let mut rest = line.trim_start();
    let mut is_clear = false;
    loop {
        let (word, others) = rest.split_once([' ', '\t']).unwrap_or((rest, ""));
        let word = word.trim_matches(['[', ']', ':']);
        let is_level = LEVELS.iter().any(|level| word.eq_ignore_ascii_case(level));
        if !is_time(word) && !is_date(word) && !is_level {
            break;
        }
        is_clear |= is_time(word) || (is_level && !word.contains(char::is_lowercase));
        rest = others.trim_start();
    }
    line.split_at(if is_clear { line.len() - rest.len() } else { 0 })
}

/// Each digit becomes a 0.
pub(super) fn pattern(word: &str) -> String {
    word.replace(|c: char| c.is_ascii_digit(), "0")
}

fn is_date(word: &str) -> bool {
    matches!(pattern(word).as_str(), "0000/00/00" | "0000-00-00")
}

/// A date may come before it, and a fraction or a zone after it.
fn is_time(word: &str) -> bool {
    let pattern = pattern(word);
    let time = pattern.strip_prefix("0000-00-00T").unwrap_or(&pattern);
    let rest = time.strip_prefix("00:00:00");
    rest.is_some_and(|rest| rest.chars().all(|c| "0.,:+-Z".contains(c)))
}
