//! Reads the names and numbers that a `Line` keeps as text, such as "2 of S1–S3 and 1 of S3–S5".

use flotilla_raft::{NodeId, NodeSet};

/// The texts that stand in the place of each `{}`, if the sentence fits the pattern.
pub fn read<'s, const N: usize>(said: &'s str, pattern: &str) -> Option<[&'s str; N]> {
    let mut literals = pattern.split("{}");
    let mut rest = said.strip_prefix(literals.next()?)?;
    let mut values = [""; N];
    for (place, value) in values.iter_mut().enumerate() {
        let literal = literals.next().expect("a value for each {}");
        (*value, rest) = if place + 1 == N {
            (rest.strip_suffix(literal)?, "")
        } else {
            rest.split_once(literal)?
        };
    }
    rest.is_empty().then_some(values)
}

pub fn id(text: &str) -> NodeId {
    text.parse().unwrap()
}

pub fn number(text: &str) -> usize {
    text.parse()
        .unwrap_or_else(|_| panic!("{text:?} is no number"))
}

/// Reads `S1–S3, S5` and `S1, S2 and S5`.
pub fn ids(text: &str) -> NodeSet {
    let text = text.replace(" and ", ", ");
    let rows = text.split(", ").filter(|row| *row != "nobody").map(|row| {
        let (first, last) = row.split_once('–').unwrap_or((row, row));
        id(first).index()..=id(last).index()
    });
    rows.flatten().map(NodeId::from_index).collect()
}
