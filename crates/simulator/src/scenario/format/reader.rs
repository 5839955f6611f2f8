//! Reads single values of a file. Each method returns the value, or reports an error and returns `None`, so that
//! reading continues and finds the other errors.

use std::ops::RangeInclusive;
use std::sync::Arc;

use flotilla_raft::{NodeId, NodeSet, Span};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::words::{clip, guess, instead_of, list, right_place};
use super::{Error, LineIndex, MAX_ERRORS, MAX_VALUE_CHARS, duration};
use crate::sim::kv::ClientId;
use crate::sim::{ClockRate, Probability, RegionName, SpanRange};

pub(super) type TomlValue<'v> = &'v Spanned<DeValue<'v>>;

pub(super) const MAX_INTEGER: u64 = i64::MAX as u64;

/// The state while a file is read: its errors, and the names that it may use.
pub(super) struct FileReader<'t> {
    lines: LineIndex<'t>,
    errors: Vec<Error>,
    /// The nodes that steps may name.
    pub(super) nodes: NodeSet,
    pub(super) regions: Vec<RegionName>,
    clients: Vec<String>,
}

/// A table whose unknown keys have been reported.
pub(super) struct TomlTable<'v> {
    map: &'v DeTable<'v>,
    place: &'v str,
    byte: usize,
    /// `false` if the table has an unknown key, which may be a known one with a typo.
    pub(super) is_understood: bool,
}

impl<'v> TomlTable<'v> {
    pub(super) fn get(&self, key: &str) -> Option<TomlValue<'v>> {
        self.map.get(key)
    }

    /// The position of the table in the text.
    pub(super) fn byte(&self) -> usize {
        self.byte
    }

    /// The keys with their positions and values, in the order of the file.
    pub(super) fn entries(&self) -> Vec<(&'v str, usize, TomlValue<'v>)> {
        entries(self.map)
    }
}

/// The keys of a table with their positions and values, in the order of the file.
pub(super) fn entries<'v>(map: &'v DeTable<'v>) -> Vec<(&'v str, usize, TomlValue<'v>)> {
    let mut entries: Vec<_> = map
        .iter()
        .map(|(key, value)| (&**key.get_ref(), key.span().start, value))
        .collect();
    entries.sort_by_key(|&(_, byte, _)| byte);
    entries
}

/// `None` if the value is no integer, is negative or exceeds [`u64::MAX`].
pub(super) fn unsigned(value: TomlValue<'_>) -> Option<u64> {
    match value.get_ref() {
        DeValue::Integer(integer) => u64::from_str_radix(integer.as_str(), integer.radix()).ok(),
        _ => None,
    }
}

impl<'t> FileReader<'t> {
    /// A reader that accepts the names of all nodes.
    pub(super) fn new(text: &'t str) -> Self {
        Self {
            lines: LineIndex::new(text),
            errors: Vec::new(),
            nodes: NodeSet::first(NodeId::MAX as usize),
            regions: Vec::new(),
            clients: vec!["c1".to_owned()],
        }
    }

    /// Returns the names of the scenario's clients, and forgets all names: a lecture goes on with another scenario.
    pub(super) fn end_scenario(&mut self) -> Vec<String> {
        let fresh = Self::new("");
        self.nodes = fresh.nodes;
        self.regions = fresh.regions;
        std::mem::replace(&mut self.clients, fresh.clients)
    }

    /// Reads a scenario within another one, with names of its own. Returns the result and the names of its clients.
    pub(super) fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> (T, Vec<String>) {
        let nodes = self.nodes;
        let regions = self.regions.clone();
        let clients = self.end_scenario();
        let result = read(self);
        self.nodes = nodes;
        self.regions = regions;
        (result, std::mem::replace(&mut self.clients, clients))
    }

    /// The errors in the order of the text.
    pub(super) fn finish(mut self) -> Result<(), Vec<Error>> {
        if self.errors.is_empty() {
            return Ok(());
        }
        self.errors.sort();
        Err(self.errors)
    }

    pub(super) fn line(&self, byte: usize) -> u32 {
        self.lines.line(byte)
    }

    pub(super) fn error(&mut self, byte: usize, message: impl AsRef<str>) {
        self.note(byte, message.as_ref());
    }

    fn note(&mut self, byte: usize, message: &str) {
        if !self.is_full() {
            self.errors.push(self.lines.error(byte, message.into()));
        }
    }

    pub(super) const fn error_count(&self) -> usize {
        self.errors.len()
    }

    /// Further errors are dropped.
    pub(super) fn is_full(&self) -> bool {
        self.errors.len() >= MAX_ERRORS
    }

    pub(super) fn error_at(&mut self, value: TomlValue<'_>, message: impl AsRef<str>) {
        self.error(value.span().start, message);
    }

    /// Reports a value that cannot be used.
    pub(super) fn refuse<T>(
        &mut self,
        value: TomlValue<'_>,
        message: impl AsRef<str>,
    ) -> Option<T> {
        self.error_at(value, message);
        None
    }

    /// Reports a value of the wrong type.
    pub(super) fn expected<T>(&mut self, value: TomlValue<'_>, expected: &str) -> Option<T> {
        self.refuse(value, instead_of(expected, value.get_ref()))
    }

    /// Sets `field` to what `read` returns, if there is a value and it is right.
    pub(super) fn set<T>(
        &mut self,
        field: &mut T,
        value: Option<TomlValue<'_>>,
        read: impl FnOnce(&mut Self, TomlValue<'_>) -> Option<T>,
    ) {
        if let Some(read) = value.and_then(|value| read(self, value)) {
            *field = read;
        }
    }

    /// Reads a table that may only have `keys`. Errors name its `place`, such as "in [network]".
    pub(super) fn table<'v>(
        &mut self,
        value: TomlValue<'v>,
        place: &'v str,
        keys: &[&'static str],
    ) -> Option<TomlTable<'v>> {
        match value.get_ref() {
            DeValue::Table(map) => Some(self.root(map, value.span().start, place, keys)),
            _ => self.expected(value, &format!("a table with {}", list(keys, '`', "or"))),
        }
    }

    /// The same as [`Self::table`] for a value that is known to be a table.
    pub(super) fn root<'v>(
        &mut self,
        map: &'v DeTable<'v>,
        byte: usize,
        place: &'v str,
        keys: &[&'static str],
    ) -> TomlTable<'v> {
        let mut is_understood = true;
        for key in map.keys().filter(|key| !keys.contains(&&**key.get_ref())) {
            is_understood = false;
            if self.is_full() {
                break;
            }
            let name = key.get_ref();
            let hint = match (right_place(name, place), guess(name, keys)) {
                (Some(home), _) => format!("it belongs {home}"),
                (None, Some(meant)) => format!("did you mean `{meant}`?"),
                (None, None) => format!("the possible keys are {}", list(keys, '`', "and")),
            };
            let message = format!("unknown key `{}` {place}; {hint}", clip(name));
            self.error(key.span().start, message);
        }
        TomlTable {
            map,
            place,
            byte,
            is_understood,
        }
    }

    /// The value of a required key. The error of a missing key shows the `example`.
    pub(super) fn required<'v>(
        &mut self,
        table: &TomlTable<'v>,
        key: &'static str,
        example: &str,
    ) -> Option<TomlValue<'v>> {
        let value = table.get(key);
        // An unknown key may be this one with a typo.
        if value.is_none() && table.is_understood && !self.is_full() {
            let message = format!("missing `{key}` {}; add `{key} = {example}`", table.place);
            self.error(table.byte, message);
        }
        value
    }

    /// Reads an array; `what` describes it in errors.
    pub(super) fn array<'v>(
        &mut self,
        value: TomlValue<'v>,
        what: &str,
    ) -> Option<&'v [Spanned<DeValue<'v>>]> {
        match value.get_ref() {
            DeValue::Array(items) => Some(items),
            _ => self.expected(value, what),
        }
    }

    /// Reads a string; `what` describes it in errors.
    pub(super) fn string<'v>(&mut self, value: TomlValue<'v>, what: &str) -> Option<&'v str> {
        match value.get_ref() {
            DeValue::String(text) => Some(text),
            _ => self.expected(value, what),
        }
    }

    /// Reads a key or a value of the store.
    pub(super) fn text(&mut self, value: TomlValue<'_>) -> Option<Arc<str>> {
        let text = self.string(value, "a string in quotes")?;
        self.check_length(value.span().start, text)
            .then(|| text.into())
    }

    /// Reports a key, value or name that is too long.
    pub(super) fn check_length(&mut self, byte: usize, text: &str) -> bool {
        let length = text.chars().count();
        let fits = length <= MAX_VALUE_CHARS;
        if !fits {
            let message = format!(
                "this text has {length} characters; the limit for a key, a value or a name is {MAX_VALUE_CHARS}"
            );
            self.error(byte, message);
        }
        fits
    }

    /// Reads a client's name, and adds it to the clients if it is new.
    pub(super) fn client(&mut self, value: TomlValue<'_>) -> Option<ClientId> {
        let name = self.string(value, "a client's name such as \"c1\"")?;
        if name.is_empty() {
            return self.refuse(
                value,
                "a client's name cannot be empty; write a name such as \"c1\"",
            );
        }
        if !self.check_length(value.span().start, name) {
            return None;
        }
        let known = self.clients.iter().position(|known| known == name);
        let index = known.unwrap_or_else(|| {
            self.clients.push(name.to_owned());
            self.clients.len() - 1
        });
        // A file has fewer bytes than there are numbers for clients.
        Some(ClientId(index as u32))
    }

    pub(super) fn boolean(&mut self, value: TomlValue<'_>) -> Option<bool> {
        match value.get_ref() {
            DeValue::Boolean(truth) => Some(*truth),
            _ => self.expected(value, "`true` or `false`"),
        }
    }

    /// A key that is `false` unless the table says otherwise.
    pub(super) fn flag(&mut self, table: &TomlTable<'_>, key: &str) -> bool {
        table.get(key).and_then(|value| self.boolean(value)) == Some(true)
    }

    /// Reads a term, an index or a count, which may be 0.
    pub(super) fn whole(&mut self, value: TomlValue<'_>) -> Option<u64> {
        self.integer(value, 0..=MAX_INTEGER)
    }

    /// Reads `true`, the only value that `key` can have.
    pub(super) fn only_true(&mut self, value: TomlValue<'_>, key: &str) -> Option<()> {
        if self.boolean(value)? {
            return Some(());
        }
        let message = format!("`{key}` can only be `true`; set it to `true`, or remove it");
        self.refuse(value, message)
    }

    pub(super) fn integer(
        &mut self,
        value: TomlValue<'_>,
        range: RangeInclusive<u64>,
    ) -> Option<u64> {
        if let Some(number) = unsigned(value).filter(|number| range.contains(number)) {
            return Some(number);
        }
        let expected = match range.into_inner() {
            (low, MAX_INTEGER) => format!("an integer of at least {low}"),
            (low, high) => format!("an integer from {low} to {high}"),
        };
        self.expected(value, &expected)
    }

    /// Reads a number that `convert` accepts; `what` describes it in errors.
    pub(super) fn number<T>(
        &mut self,
        value: TomlValue<'_>,
        what: &str,
        convert: fn(f64) -> Option<T>,
    ) -> Option<T> {
        let number = fraction(value).and_then(convert);
        number.or_else(|| self.expected(value, what))
    }

    pub(super) fn probability(&mut self, value: TomlValue<'_>) -> Option<Probability> {
        self.number(value, "a probability from 0 to 1", Probability::new)
    }

    pub(super) fn clock_rate(&mut self, value: TomlValue<'_>) -> Option<ClockRate> {
        let what = "the rate of a clock relative to real time, from 0.01 to 100, such as 1.2";
        self.number(value, what, ClockRate::new)
    }

    pub(super) fn span(&mut self, value: TomlValue<'_>) -> Option<Span> {
        let text = self.string(value, "a duration such as \"150ms\"")?;
        duration::duration(text).map_or_else(|why| self.refuse(value, why), Some)
    }

    pub(super) fn positive_span(&mut self, value: TomlValue<'_>) -> Option<Span> {
        let span = self.span(value)?;
        self.above_zero(value, span)
    }

    /// A single duration is a range of one value.
    pub(super) fn span_range(&mut self, value: TomlValue<'_>) -> Option<SpanRange> {
        let text = self.string(value, "a duration or a range such as \"10ms..15ms\"")?;
        duration::span_range(text).map_or_else(|why| self.refuse(value, why), Some)
    }

    /// Zero is an error.
    pub(super) fn positive_range(&mut self, value: TomlValue<'_>) -> Option<SpanRange> {
        let range = self.span_range(value)?;
        self.above_zero(value, range.low()).and(Some(range))
    }

    fn above_zero(&mut self, value: TomlValue<'_>, span: Span) -> Option<Span> {
        match span {
            Span::ZERO => self.refuse(
                value,
                "this must be longer than zero; the minimum is \"1us\"",
            ),
            _ => Some(span),
        }
    }

    /// Reads the name of one of `all`; `what` describes them in errors.
    pub(super) fn choice<T: Copy>(
        &mut self,
        value: TomlValue<'_>,
        what: &str,
        all: &[T],
        name: fn(T) -> &'static str,
    ) -> Option<T> {
        let place = self.word(value, what, all.len(), &|place| name(all[place]))?;
        Some(all[place])
    }

    /// The part of [`Self::choice`] that all types share.
    fn word(
        &mut self,
        value: TomlValue<'_>,
        what: &str,
        count: usize,
        name: &dyn Fn(usize) -> &'static str,
    ) -> Option<usize> {
        let words: Vec<_> = (0..count).map(name).collect();
        let DeValue::String(word) = value.get_ref() else {
            return self.expected(value, &list(&words, '"', "or"));
        };
        words.iter().position(|known| known == word).or_else(|| {
            let hint = match guess(word, &words) {
                Some(meant) => format!("did you mean \"{meant}\"?"),
                None => format!("write {}", list(&words, '"', "or")),
            };
            let message = format!("there is no {what} \"{}\"; {hint}", clip(word));
            self.refuse(value, message)
        })
    }
}

fn fraction(value: TomlValue<'_>) -> Option<f64> {
    match value.get_ref() {
        DeValue::Integer(number) if number.radix() == 10 => decimal(number.as_str()),
        DeValue::Float(number) => decimal(number.as_str()),
        _ => None,
    }
}

/// Reads a number such as `-0.25` or `1e-3`; `None` if it is not finite.
pub fn decimal(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}
