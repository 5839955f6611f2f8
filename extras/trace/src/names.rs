//! Numbers the names that a trace has for its nodes.

use std::collections::HashMap;

use serde_json::Value;

/// A vote for `0`, until the whole trace shows whether a node has that name.
pub(super) const VOTE_FOR_ZERO: u64 = u64::MAX;

/// Names get numbers from 1, in the order of their appearance. The number 0 is no node.
#[derive(Default, Debug)]
pub(super) struct NodeNames {
    /// Has every spelling of a name.
    numbers: HashMap<String, u64>,
    names: Vec<String>,
}

impl NodeNames {
    /// Returns `None` if the value is neither a name nor a whole number.
    pub(super) fn node(&mut self, value: &Value) -> Option<u64> {
        match value {
            Value::String(text) => self.number(text),
            // Some programs have only numbers with fractions.
            Value::Number(number) => {
                let number = number.as_str();
                let whole: u64 = number.strip_suffix(".0").unwrap_or(number).parse().ok()?;
                self.number(&whole.to_string())
            }
            _ => None,
        }
    }

    /// Like [`node`](Self::node), but with the usual ways to write "no vote".
    pub(super) fn vote(&mut self, value: &Value) -> Option<u64> {
        let text = match value {
            Value::Null => return Some(0),
            Value::String(text) => text.trim(),
            Value::Number(number) => number.as_str(),
            _ => return None,
        };
        let is_none = |none: &&str| text.eq_ignore_ascii_case(none);
        match text {
            "0" => Some(VOTE_FOR_ZERO),
            // -1 without a sign.
            "4294967295" | "18446744073709551615" => Some(0),
            _ if ["", "-1", "none", "null", "nil", "<nil>"]
                .iter()
                .any(is_none) =>
            {
                Some(0)
            }
            _ => self.node(value),
        }
    }

    /// The meaning of [`VOTE_FOR_ZERO`].
    pub(super) fn zero(&self) -> u64 {
        self.numbers.get("0").copied().unwrap_or(0)
    }

    pub(super) fn name(&self, number: u64) -> String {
        self.names[number as usize - 1].clone()
    }

    fn number(&mut self, text: &str) -> Option<u64> {
        if let Some(&number) = self.numbers.get(text) {
            return Some(number);
        }
        // `01` and `1` are the same node.
        let name = match text.trim().parse::<u64>() {
            Ok(number) => number.to_string(),
            Err(_) => text.trim().to_owned(),
        };
        // Bytes that were not UTF-8 may have stood for different names.
        if name.is_empty() || name.contains(char::REPLACEMENT_CHARACTER) {
            return None;
        }
        let number = *self.numbers.entry(name).or_insert_with(|| {
            self.names.push(text.trim().to_owned());
            self.names.len() as u64
        });
        self.numbers.insert(text.to_owned(), number);
        Some(number)
    }
}

/// A sort key that puts `node-2` before `node-10`.
pub(super) fn order(name: &str) -> String {
    let runs = name.split_inclusive(|c: char| !c.is_ascii_digit());
    runs.map(|run| format!("{run:0>21}")).collect()
}
