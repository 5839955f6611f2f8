//! The fields of a JSON object, each with what would be right where it is wrong.

use serde_json::Value;

use crate::scenario::Error;

use super::names::NodeNames;
use super::{MAX_NUMBER, error};

/// A JSON object in a line of a trace.
#[derive(Clone, Copy)]
pub(super) struct Fields<'v> {
    pub(super) line: u32,
    object: &'v Value,
    /// What it is, for errors.
    what: &'static str,
    names: &'v NodeNames,
}

impl<'v> Fields<'v> {
    pub(super) fn new(
        line: u32,
        value: &'v Value,
        what: &'static str,
        names: &'v NodeNames,
    ) -> Result<Self, Error> {
        match value {
            Value::Object(_) => Ok(Self {
                line,
                object: value,
                what,
                names,
            }),
            _ => Err(error(line, format!("`{what}` is not an object, `{{…}}`"))),
        }
    }

    /// What is wrong with a field, and what would be right.
    pub(super) fn wrong(&self, key: &str, right: &str) -> Error {
        let what = self.what;
        error(self.line, format!("`{key}` of `{what}` must be {right}"))
    }

    /// The field, unless it is not there or `null`.
    pub(super) fn get(&self, key: &str) -> Option<&'v Value> {
        self.object.get(key).filter(|value| **value != Value::Null)
    }

    pub(super) fn object(&self, key: &'static str) -> Result<Option<Self>, Error> {
        let value = self.get(key);
        let object = value.map(|value| Self::new(self.line, value, key, self.names));
        object.transpose()
    }

    pub(super) fn text(&self, key: &str) -> Result<Option<&'v str>, Error> {
        self.with(key, "a text", Value::as_str)
    }

    pub(super) fn flag(&self, key: &str) -> Result<Option<bool>, Error> {
        self.with(key, "true or false", Value::as_bool)
    }

    pub(super) fn number(&self, key: &str) -> Result<Option<u64>, Error> {
        self.with(key, "a whole number, up to 2⁵³", number)
    }

    /// The node that the field names, by its number in [`NodeNames`]; 0 is none.
    pub(super) fn node(&self, key: &str) -> Result<Option<u64>, Error> {
        self.with(key, NODE, |value| self.names.number(value))
    }

    /// The same, where there must be one.
    pub(super) fn some_node(&self, key: &str) -> Result<u64, Error> {
        let node = self.node(key)?.filter(|&node| node > 0);
        node.ok_or_else(|| self.wrong(key, NODE))
    }

    /// The nodes in a list.
    pub(super) fn nodes(&self, value: &Value) -> Option<Vec<u64>> {
        list(value, |value| self.names.number(value))
    }

    pub(super) fn numbers(&self, key: &str) -> Result<Option<Vec<u64>>, Error> {
        self.with(key, "a list of whole numbers", |value| list(value, number))
    }

    fn with<T>(
        &self,
        key: &str,
        right: &str,
        read: impl Fn(&'v Value) -> Option<T>,
    ) -> Result<Option<T>, Error> {
        match self.get(key) {
            None => Ok(None),
            Some(value) => match read(value) {
                Some(read) => Ok(Some(read)),
                None => Err(self.wrong(key, right)),
            },
        }
    }
}

/// What names a node.
const NODE: &str = "the number or the name of a node, such as \"1\" or \"node-a\". 0 means none: \
                    number the nodes from 1, or give them names such as \"n0\"";

/// A whole number, however a program writes it: `2`, `2.0` or `"2"`.
fn number(value: &Value) -> Option<u64> {
    let number = match value {
        Value::String(text) => text.parse().ok(),
        _ => value.as_u64().or_else(|| {
            let number = value.as_f64()?;
            (number >= 0.0 && number.fract() == 0.0).then_some(number as u64)
        }),
    };
    number.filter(|&number| number <= MAX_NUMBER)
}

fn list<T>(value: &Value, read: impl Fn(&Value) -> Option<T>) -> Option<Vec<T>> {
    value.as_array()?.iter().map(read).collect()
}
