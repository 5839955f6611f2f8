//! What a trace calls its nodes.

use std::cell::RefCell;
use std::collections::HashMap;

use serde_json::Value;

/// The names, each with a number, from 1 on in the order in which they come; 0 is none.
#[derive(Default, Debug)]
pub(super) struct NodeNames(RefCell<NameTable>);

#[derive(Default, Debug)]
struct NameTable {
    numbers: HashMap<String, u64>,
    /// By number less one.
    names: Vec<String>,
}

impl NodeNames {
    /// The number of the node that a value names: a text or a number. `None` when it names nothing.
    pub(super) fn number(&self, value: &Value) -> Option<u64> {
        let mut known = self.0.borrow_mut();
        match value {
            Value::String(text) => known.number(text),
            _ => known.number(&value.as_u64()?.to_string()),
        }
    }

    /// The name with that number.
    pub(super) fn name(&self, number: u64) -> String {
        let place = number as usize - 1;
        self.0.borrow().names[place].clone()
    }
}

impl NameTable {
    fn number(&mut self, text: &str) -> Option<u64> {
        if let Some(&number) = self.numbers.get(text) {
            return Some(number);
        }
        // A number is the same node however it is written.
        let name = match text.trim().parse::<u64>() {
            Ok(number) => number.to_string(),
            Err(_) => text.trim().to_owned(),
        };
        let number = match name.as_str() {
            "" | "0" => 0,
            // What was no UTF-8 might be one name or another.
            _ if name.contains(char::REPLACEMENT_CHARACTER) => return None,
            _ => match self.numbers.get(&name) {
                Some(&number) => number,
                None => {
                    self.names.push(name.clone());
                    let number = self.names.len() as u64;
                    self.numbers.insert(name, number);
                    number
                }
            },
        };
        self.numbers.insert(text.to_owned(), number);
        Some(number)
    }
}

/// By this, names stand in the order in which people count: `node-2` before `node-10`.
pub(super) fn order(name: &str) -> String {
    let runs = name.split_inclusive(|c: char| !c.is_ascii_digit());
    runs.map(|run| format!("{run:0>21}")).collect()
}
