//! TOML as it was written, without its comments. A scenario keeps the text of its lesson this way, and homework is put
//! together from such tables.

use flotilla_raft::Time;
use toml::de::{DeTable, DeValue};

use super::reader::entries;
use super::values::{array, at, braces, text};

/// The keys in the order of the text.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct RawTable(pub Vec<(String, RawValue)>);

#[derive(Clone, PartialEq, Debug)]
pub enum RawValue {
    Text(String),
    /// A number, a truth value or a date, as TOML.
    Bare(String),
    Array(Vec<RawValue>),
    Table(RawTable),
}

impl RawTable {
    /// `None` if the text is not TOML.
    pub fn parse(text: &str) -> Option<Self> {
        Some(Self::of(&super::document(text).ok()?))
    }

    pub(super) fn of(map: &DeTable<'_>) -> Self {
        let pairs = entries(map).into_iter();
        let pairs = pairs.map(|(key, _, value)| (key.to_owned(), RawValue::of(value.get_ref())));
        Self(pairs.collect())
    }

    pub fn get(&self, key: &str) -> Option<&RawValue> {
        let (_, value) = self.0.iter().find(|(name, _)| name == key)?;
        Some(value)
    }

    pub fn get_mut(&mut self, key: &str) -> Option<&mut RawValue> {
        let (_, value) = self.0.iter_mut().find(|(name, _)| name == key)?;
        Some(value)
    }

    pub fn set(&mut self, key: &str, value: RawValue) {
        match self.get_mut(key) {
            Some(old) => *old = value,
            None => self.0.push((key.to_owned(), value)),
        }
    }

    pub fn remove(&mut self, keys: &[&str]) {
        self.0.retain(|(key, _)| !keys.contains(&key.as_str()));
    }

    /// The table under this key, or the tables of the array there.
    pub fn tables(&mut self, key: &str) -> Vec<&mut Self> {
        let values = match self.get_mut(key) {
            Some(RawValue::Array(values)) => values,
            Some(value) => std::slice::from_mut(value),
            None => &mut [],
        };
        let tables = values.iter_mut().filter_map(|value| match value {
            RawValue::Table(table) => Some(table),
            RawValue::Text(_) | RawValue::Bare(_) | RawValue::Array(_) => None,
        });
        tables.collect()
    }

    /// The `[[lesson.card]]` tables of a file.
    pub fn cards(&mut self) -> Vec<&mut Self> {
        let lesson = self.tables("lesson").pop();
        lesson.map_or_else(Vec::new, |lesson| lesson.tables("card"))
    }

    /// Writes the values, and then the tables with their headers. `path` begins each header, as in `lesson.`.
    pub fn write(&self, path: &str) -> String {
        let mut values = String::new();
        let mut tables = String::new();
        for (name, value) in &self.0 {
            let path = format!("{path}{}", key(name));
            match value {
                RawValue::Table(table) if ["lesson", "scenario"].contains(&name.as_str()) => {
                    tables += &format!("\n[{path}]\n{}", table.write(&format!("{path}.")));
                }
                RawValue::Array(items) if is_array_of_tables(items) => {
                    for item in items {
                        if let RawValue::Table(table) = item {
                            tables +=
                                &format!("\n[[{path}]]\n{}", table.write(&format!("{path}.")));
                        }
                    }
                }
                value => values += &format!("{}\n", pair(name, value)),
            }
        }
        values + &tables
    }
}

impl RawValue {
    pub fn time(time: Time) -> Self {
        Self::Text(at(time).replace('"', ""))
    }

    fn of(value: &DeValue<'_>) -> Self {
        match value {
            DeValue::String(text) => Self::Text(text.to_string()),
            DeValue::Integer(number) => Self::Bare(number.to_string()),
            DeValue::Float(number) => Self::Bare(number.to_string()),
            DeValue::Boolean(truth) => Self::Bare(truth.to_string()),
            DeValue::Datetime(time) => Self::Bare(time.to_string()),
            DeValue::Array(items) => {
                Self::Array(items.iter().map(|item| Self::of(item.get_ref())).collect())
            }
            DeValue::Table(map) => Self::Table(RawTable::of(map)),
        }
    }

    fn inline(&self) -> String {
        match self {
            Self::Text(value) => text(value),
            Self::Bare(value) => value.clone(),
            Self::Array(items) => array(items.iter().map(Self::inline)),
            Self::Table(table) => braces(table.0.iter().map(|(name, value)| pair(name, value))),
        }
    }
}

fn pair(name: &str, value: &RawValue) -> String {
    format!("{} = {}", key(name), value.inline())
}

/// A key, in quotes if it needs them.
pub(super) fn key(name: &str) -> String {
    let is_bare = name
        .chars()
        .all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
    if !name.is_empty() && is_bare {
        name.to_owned()
    } else {
        text(name)
    }
}

fn is_array_of_tables(items: &[RawValue]) -> bool {
    !items.is_empty() && items.iter().all(|item| matches!(item, RawValue::Table(_)))
}
