//! Reads the field `log`: a last index, a list of entries, or an object with terms and commands.

use serde_json::Value;

use crate::sim::RecordedCommand;
use crate::trace::event::PrintedLog;

use super::{FieldReader, JsonField, NUMBER, fields, list, number};

const ENTRIES: &str = "a list of terms, or of entries such as {\"term\": 1, \"command\": \"x=3\"}";

#[derive(Default)]
pub(super) struct EntryList {
    /// The index of the first entry, if the line gives it.
    first: Option<u64>,
    pub(super) terms: Vec<u64>,
    /// Empty, or one for each term.
    commands: Vec<Option<RecordedCommand>>,
}

impl FieldReader {
    pub(super) fn log(&mut self, log: JsonField<'_>) -> Option<PrintedLog> {
        let object = match log.value {
            Value::Object(object) => object,
            Value::Array(_) => {
                let entries = self.entries(log)?;
                return self.numbered(entries, None);
            }
            _ => {
                let right = "a whole number (the last index), or a list of terms or entries";
                return self.read(log, right, number).map(PrintedLog::Last);
            }
        };
        let (mut first, mut before, mut entries, mut commands) = (None, None, None, None);
        for (key, field) in fields("log", object) {
            match &*key {
                "from" => first = self.read(field, "an index, from 1", number),
                "before" => before = self.read(field, NUMBER, number),
                "terms" | "entries" => entries = Some(self.entries(field)?),
                "commands" => commands = Some(field).filter(|field| !field.value.is_null()),
                _ => self.unknown(field),
            }
        }
        let Some(mut entries) = entries else {
            self.error("`log` needs `terms`, a list of whole numbers");
            return None;
        };
        if let Some(field) = commands {
            let texts = list(field.value, |value| Some(self.command(value)));
            match texts.filter(|texts| texts.len() == entries.terms.len()) {
                Some(texts) => entries.commands = texts,
                None => self.wrong(field, "a list with one command for each term"),
            }
        }
        entries.first = first.or(entries.first);
        self.numbered(entries, before)
    }

    /// Drops the placeholder of term 0 that many programs keep at index 0.
    fn numbered(&mut self, mut entries: EntryList, before: Option<u64>) -> Option<PrintedLog> {
        if entries.first.unwrap_or(0) == 0 && entries.terms.first() == Some(&0) {
            entries.terms.remove(0);
            entries.commands.drain(..entries.commands.len().min(1));
            entries.first = None;
        }
        if entries.first == Some(0) {
            self.error(
                "the entries of `log` count from 1; index 0 can only hold a placeholder of term 0",
            );
            return None;
        }
        Some(PrintedLog::From {
            first: entries.first.unwrap_or(1),
            before,
            terms: entries.terms,
            commands: entries.commands,
        })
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
            entries.commands.resize(entries.terms.len(), None);
        }
        is_right.then_some(entries)
    }

    /// Adds a term, a pair of term and command, or an object. Returns `None` for anything else.
    fn entry(&mut self, value: &Value, entries: &mut EntryList) -> Option<()> {
        let (mut term, mut command) = (value, None);
        match value {
            Value::Array(pair) if pair.len() == 2 => (term, command) = (&pair[0], Some(&pair[1])),
            Value::Object(object) => {
                for (key, field) in fields("entry", object) {
                    match &*key {
                        "term" => term = field.value,
                        "command" | "cmd" | "data" => command = Some(field.value),
                        "index" if entries.terms.is_empty() => {
                            entries.first = Some(number(field.value)?)
                        }
                        "index" => {}
                        _ => self.unknown(field),
                    }
                }
            }
            _ => {}
        }
        if let Some(command) = command {
            entries.commands.resize(entries.terms.len(), None);
            entries.commands.push(self.command(command));
        }
        entries.terms.push(number(term)?);
        Some(())
    }

    fn command(&mut self, value: &Value) -> Option<RecordedCommand> {
        let text = match value {
            Value::Null => return None,
            Value::String(text) => text,
            _ => &value.to_string(),
        };
        if let Some(known) = self.commands.get(text) {
            return Some(known.clone());
        }
        let command = RecordedCommand::new(text.clone());
        self.commands.insert(command.clone());
        Some(command)
    }
}
