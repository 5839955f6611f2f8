//! Writes values as TOML: strings, durations, nodes and inline tables.

use std::fmt::{Display, Write};

use flotilla_raft::{NodeId, Span, Time};
use itertools::join;

use super::reader::MAX_INTEGER;
use crate::scenario::script::{NodeSelector, Selector};
use crate::sim::kv::ClientId;
use crate::sim::{Probability, SpanRange};

/// A string in quotes, valid in TOML and in JSON.
pub fn text(text: &str) -> String {
    let mut out = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            c if c.is_control() => {
                // Writing to a string never fails.
                let _ = write!(out, "\\u{:04x}", u32::from(c));
            }
            c => out.push(c),
        }
    }
    out.push('"');
    out
}

/// A duration in quotes, in the largest unit in which it is at least 1: `"1.5s"`.
pub(super) fn duration(span: Span) -> String {
    text(&bare_duration(span))
}

/// A range in quotes; a range of one value is written as that value.
pub(super) fn range(range: SpanRange) -> String {
    if range.low() == range.high() {
        return duration(range.low());
    }
    let low = bare_duration(range.low());
    let high = bare_duration(range.high());
    text(&format!("{low}..{high}"))
}

fn bare_duration(span: Span) -> String {
    let micros = span.as_micros();
    let (unit, name, digits) = match micros {
        0 => return "0ms".to_owned(),
        1..=999 => return format!("{micros}us"),
        1_000..=999_999 => (1_000, "ms", 3),
        _ => (1_000_000, "s", 6),
    };

    let whole = micros / unit;
    let part = micros % unit;
    if part == 0 {
        return format!("{whole}{name}");
    }
    let part = format!("{part:0digits$}");
    format!("{whole}.{}{name}", part.trim_end_matches('0'))
}

/// A probability with as few digits as identify it.
pub fn probability(p: Probability) -> String {
    let value = p.numerator() as f64 / Probability::ONE as f64;
    shortest(value, |rounded| Probability::new(rounded) == Some(p))
}

/// The operations per second of a load that starts one in every `interval`, with as few digits as identify it.
pub(super) fn rate(interval: Span) -> String {
    let micros = interval.as_micros().max(1) as f64;
    shortest(1e6 / micros, |rounded| (1e6 / rounded).round() == micros)
}

/// Rounds `value` to the fewest decimal places that `is_exact` accepts.
fn shortest(value: f64, is_exact: impl Fn(f64) -> bool) -> String {
    let scales = (0..=f64::DIGITS).map(|places| 10_u64.pow(places) as f64);
    let mut roundings = scales.map(|scale| (value * scale).round() / scale);
    let shortest = roundings.find(|&rounded| is_exact(rounded));
    shortest.unwrap_or(value).to_string()
}

/// An array of values that are already TOML.
pub(super) fn array(items: impl IntoIterator<Item: Display>) -> String {
    format!("[{}]", join(items, ", "))
}

pub(super) fn pair(key: &dyn Display, value: &dyn Display) -> String {
    format!("{key} = {value}")
}

/// An inline table of pairs that are already TOML.
pub(super) fn braces(pairs: impl IntoIterator<Item = String>) -> String {
    match join(pairs, ", ").as_str() {
        "" => "{}".to_owned(),
        pairs => format!("{{ {pairs} }}"),
    }
}

pub(super) fn node(id: NodeId) -> String {
    text(&id.to_string())
}

pub(super) fn one(node: NodeSelector) -> String {
    text(&node.to_string())
}

/// One word, or an array of words.
pub(super) fn several(nodes: &Selector) -> String {
    match nodes.0.as_slice() {
        [who] => text(&who.to_string()),
        _ => group(nodes),
    }
}

/// An array, even for a single word.
pub(super) fn group(nodes: &Selector) -> String {
    array(nodes.0.iter().map(|who| text(&who.to_string())))
}

/// A seed that exceeds the integers of TOML is written in quotes.
pub(super) fn seed(seed: u64) -> String {
    let digits = seed.to_string();
    if seed <= MAX_INTEGER {
        digits
    } else {
        text(&digits)
    }
}

/// The name of a client. A client without a name is called `c` and its number, from 1.
pub(super) fn client(id: ClientId, names: &[String]) -> String {
    match names.get(id.0 as usize) {
        Some(name) => text(name),
        None => text(&format!("c{}", u64::from(id.0) + 1)),
    }
}

pub(super) fn at(time: Time) -> String {
    duration(time.since(Time::ZERO))
}

/// Keys with their values, which are already TOML.
#[derive(Default)]
pub(super) struct TomlKeys(pub(super) Vec<(&'static str, String)>);

impl TomlKeys {
    pub(super) fn put(&mut self, key: &'static str, value: impl Display) {
        self.0.push((key, value.to_string()));
    }

    pub(super) fn put_some(&mut self, key: &'static str, value: Option<impl Display>) {
        if let Some(value) = value {
            self.put(key, value);
        }
    }

    /// Adds the key, unless its value is the default.
    pub(super) fn put_unless<T: PartialEq>(
        &mut self,
        key: &'static str,
        value: T,
        default: T,
        shown: fn(T) -> String,
    ) {
        if value != default {
            self.put(key, shown(value));
        }
    }

    pub(super) fn inline(&self) -> String {
        braces(self.0.iter().map(|(key, value)| pair(key, value)))
    }
}
