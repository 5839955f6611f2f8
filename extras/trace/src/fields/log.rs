//! Reads the field `log`: a last index, a list of entries, or an object with terms and commands.

use flotilla_simulator::sim::RecordedCommand;
use serde_json::Value;

use super::{FieldReader, JsonField, NUMBER, fields, index, list, number};
use crate::MAX_NUMBER;
use crate::commands::without_addresses;
use crate::event::PrintedLog;
use crate::numbering::MINUS_ONE;
use crate::problems::RemarkText;
use crate::spans::TermSpans;

const ENTRIES: &str = "a list of terms, or of entries such as {\"term\": 1, \"command\": \"x=3\"}";

#[derive(Default)]
pub(super) struct EntryList {
    /// The index of the first entry, if the line gives it.
    first: Option<u64>,
    pub(super) terms: TermSpans,
    /// The commands of the last entries.
    commands: Vec<Option<RecordedCommand>>,
}

impl EntryList {
    /// Drops the placeholder of term 0 that many programs keep at index 0.
    fn numbered(mut self, before: Option<u64>) -> PrintedLog {
        if self.first.unwrap_or(0) == 0 && self.terms.at(0) == Some(0) {
            self.terms.remove_first();
            if self.commands.len() as u64 > self.terms.len() {
                self.commands.remove(0);
            }
            self.first = None;
        }
        PrintedLog::From {
            first: self.first.unwrap_or(1),
            before,
            terms: self.terms,
            commands: self.commands,
        }
    }
}

impl FieldReader {
    pub(super) fn log(&mut self, log: JsonField<'_>) -> Option<PrintedLog> {
        let object = match log.value {
            Value::Object(object) => object,
            Value::Array(_) => {
                let entries = self.entries(log)?;
                return Some(entries.numbered(None));
            }
            _ => {
                let right = "a whole number (the last index), or a list of terms or entries";
                return self.read(log, right, number).map(PrintedLog::Last);
            }
        };

        let mut first = None;
        let mut before = None;
        let mut entries = None;
        let mut commands = None;
        let mut has_spans = false;
        for (key, field) in fields("log", object) {
            match &*key {
                "from" => {
                    first = self.read(
                        field,
                        "a whole number (the index of the first entry)",
                        number,
                    )
                }
                "before" => {
                    // Some programs have the term -1 until their first snapshot.
                    before = self
                        .read(field, NUMBER, index)
                        .filter(|&term| term != MINUS_ONE);
                }
                "terms" | "entries" => entries = Some(self.entries(field)?),
                "spans" => {
                    entries = Some(self.spans(field)?);
                    has_spans = true;
                }
                "commands" => commands = Some(field).filter(|field| !field.value.is_null()),
                _ => self.unknown(field),
            }
        }

        let Some(mut entries) = entries else {
            self.error("`log` needs either `terms` (a list of whole numbers) or `spans` (a list of `[term, count]` pairs)");
            return None;
        };
        if let Some(field) = commands {
            let texts = list(field.value, |value| Some(self.command(value)));
            let all = entries.terms.len();
            let fits = |count| count == all || has_spans && count < all;
            match texts.filter(|texts| fits(texts.len() as u64)) {
                Some(texts) => entries.commands = texts,
                None if has_spans => {
                    self.wrong(field, "a list with at most one command for each entry");
                }
                None => self.wrong(field, "a list with one command for each item in `terms`"),
            }
        }

        entries.first = first.or(entries.first);
        Some(entries.numbered(before))
    }

    fn spans(&mut self, field: JsonField<'_>) -> Option<EntryList> {
        let terms = self.read(field, "a list of pairs, `[term, count]`", Self::term_spans);
        Some(EntryList {
            // Go prints an empty list as `null`.
            terms: terms.or_else(|| field.value.is_null().then(TermSpans::default))?,
            ..EntryList::default()
        })
    }

    /// Reads `[[term, count], …]`.
    fn term_spans(value: &Value) -> Option<TermSpans> {
        let mut terms = TermSpans::default();
        for span in value.as_array()? {
            let [term, count] = span.as_array()?.as_slice() else {
                return None;
            };
            terms.push(number(term)?, number(count)?);
        }
        (terms.len() <= MAX_NUMBER).then_some(terms)
    }

    pub(super) fn entries(&mut self, field: JsonField<'_>) -> Option<EntryList> {
        let mut entries = EntryList::default();
        let is_right = match field.value {
            // Go prints an empty list as `null`.
            Value::Null => true,
            Value::Array(values) => values
                .iter()
                .all(|value| self.entry(value, &mut entries).is_some()),
            _ => false,
        };
        if !is_right {
            self.wrong(field, ENTRIES);
        }
        if !entries.commands.is_empty() {
            entries.commands.resize(entries.terms.len() as usize, None);
        }
        is_right.then_some(entries)
    }

    /// Adds a term, a pair of term and command, or an object. Returns `None` for anything else.
    fn entry(&mut self, value: &Value, entries: &mut EntryList) -> Option<()> {
        let mut term = value;
        let mut command = None;
        match value {
            Value::Array(pair) if pair.len() == 2 => {
                term = &pair[0];
                command = Some(&pair[1]);
            }
            Value::Object(object) => {
                for (key, field) in fields("entry", object) {
                    match &*key {
                        "term" => term = field.value,
                        "command" | "cmd" | "data" => command = Some(field.value),
                        "index" if entries.terms.is_empty() => {
                            entries.first = Some(number(field.value)?);
                        }
                        "index" => {}
                        _ => self.unknown(field),
                    }
                }
            }
            _ => {}
        }

        if let Some(command) = command {
            entries.commands.resize(entries.terms.len() as usize, None);
            entries.commands.push(self.command(command));
        }
        entries.terms.push(number(term)?, 1);
        Some(())
    }

    fn command(&mut self, value: &Value) -> Option<RecordedCommand> {
        let text = match value {
            Value::Null => return None,
            Value::String(text) => text,
            _ => &value.to_string(),
        };
        if let Some(command) = self.commands.get(text) {
            return Some(command.clone());
        }
        let command = RecordedCommand::new(without_addresses(text));
        if *command != *text {
            self.problems.remark(self.line, RemarkText::Addresses);
        }
        self.commands.insert(text.clone(), command.clone());
        Some(command)
    }
}
