//! Refuses a range of servers that `shared_rows` cannot spell out, such as `S3-5` or `S1 to S3`. As a label, it would name
//! one more server, and in a sentence only its two ends.

use super::label::{family, label_number, split_label};
use super::pieces::number;
use super::problem::{LogsProblem, ReadingError};
use super::shared_rows::spell_out_ranges;
use super::text::{PlainLine, quote};
use super::{MAX_SERVERS, words};

pub(super) fn check(lines: &[PlainLine]) -> Result<(), ReadingError> {
    let labels = Vec::from_iter(
        lines
            .iter()
            .map(|line| Some(split_label(&line.text)?.label)),
    );

    for (index, line) in lines.iter().enumerate() {
        let others = labels[..index].iter().chain(&labels[index + 1..]);
        let others = Vec::from_iter(others.flatten().map(String::as_str));
        let text = spell_out_ranges(&words::join_down(&line.text));
        let head = text.split_once(':').map(|(head, _)| head);

        let label = labels[index].as_deref();
        if label.is_some_and(|label| is_name_with_dash(label, &others)) {
            continue;
        }

        let sentence = words::mentions_down(&text).then_some(text.as_str());
        let label = label.map(spell_out_ranges);
        let mut parts = [head, label.as_deref(), sentence].into_iter().flatten();
        if let Some(range) = parts.find_map(|part| range_in(part, &others)) {
            return Err(LogsProblem::Range(range).at(line.number));
        }
    }
    Ok(())
}

/// `true` if the label is no range: `node1-7001` would have too many servers, and `dc1-2` would overlap `dc1-1` or `dc2-1`.
fn is_name_with_dash(label: &str, others: &[&str]) -> bool {
    let Some((first, last)) = label.split_once('-') else {
        return false;
    };
    let is_sibling = |other: &&str| other.contains('-') && family(other) == family(label);
    if family(label).is_some() && others.iter().any(is_sibling) {
        return true;
    }

    let (Some(from), Some(to)) = (label_number(first), number(last)) else {
        return false;
    };
    let overlaps = |other: &&str| {
        other.split_once('-').is_some_and(|(head, _)| {
            family(head) == family(first)
                && label_number(head).is_some_and(|number| (from..=to).contains(&number))
        })
    };
    to.saturating_sub(from) >= MAX_SERVERS as u64 || others.iter().any(overlaps)
}

/// `None` unless the text only names servers that are down. "The link from S1 to S3 is down" says more.
fn range_in(text: &str, labels: &[&str]) -> Option<String> {
    let all = words::split(text);
    let is_plain = |word: &String| {
        family(word).is_some()
            || word.chars().all(char::is_numeric)
            || words::is_server(word)
            || words::is_joiner(word)
            || words::is_part_of_range(word)
            || words::mentions_down(word)
    };
    if !all.iter().all(is_plain) {
        return None;
    }

    let mut end = 0;
    let mut places = Vec::new();
    for word in &all {
        let start = end + text[end..].find(word)?;
        end = start + word.len();
        places.push(start..end);
    }

    for (index, first) in places.iter().enumerate() {
        let follows_noun = index > 0 && words::is_server(&all[index - 1]);
        for last in places[index + 1..].iter().take(2) {
            let ends = [&text[first.clone()], &text[last.clone()]];
            if is_range(ends, &text[first.end..last.start], follows_noun, labels) {
                return Some(quote(&text[first.start..last.end]));
            }
        }
    }
    None
}

fn is_range([first, last]: [&str; 2], between: &str, follows_noun: bool, labels: &[&str]) -> bool {
    let sign = between.trim();
    if !["-", "--", "~", "〜", "..", "...", "…"].contains(&sign) && !words::joins_range(sign) {
        return false;
    }

    let first_family = family(first);
    if !last.starts_with(char::is_numeric) {
        return first_family.is_some() && first_family == family(last);
    }

    let is_name = follows_noun || first_family.is_some_and(|family| !family.is_number());
    let from = label_number(first);
    // In `S1 - 2 down`, the dash leads to the log, unless S1 has another line.
    let leads_to_log =
        sign == "-" && between != sign && labels.iter().all(|label| label_number(label) != from);
    is_name && from.is_some() && from < label_number(last) && !leads_to_log
}
