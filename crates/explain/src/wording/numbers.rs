//! Times and groups of servers as sentences write them.

use std::fmt;

use flotilla_raft::{NodeId, NodeSet, Span, Time};
use itertools::join;

use super::Rounded;

/// `1.250 s`, as the clock of the page shows it.
impl Rounded for Time {
    fn rounded(self) -> String {
        format!("{}.{:03} s", self.0 / 1_000_000, self.0 / 1_000 % 1_000)
    }
}

/// `0.4 ms`, `35 ms`, `1.545 s`.
impl Rounded for Span {
    fn rounded(self) -> String {
        match self.as_micros() {
            micros @ 1..950 => format!("0.{} ms", ((micros + 50) / 100).max(1)),
            micros => Self(micros.saturating_add(500) / 1_000 * 1_000).to_string(),
        }
    }
}

/// Servers, with three or more in a row as a range: `S1–S3, S5`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ServerGroup(pub NodeSet);

impl fmt::Display for ServerGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ids: Vec<NodeId> = self.0.iter().collect();
        let rows = ids.chunk_by(|one, next| one.number() + 1 == next.number());
        let rows = rows.map(|row| match row {
            [first, _, .., last] => format!("{first}–{last}"),
            _ => join(row, ", "),
        });
        f.write_str(&join(rows, ", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_omit_microseconds() {
        assert_eq!(Time(61_500_999).rounded(), "61.500 s");
        let spans = [0, 20, 440, 999, 35_499, 999_700, 1_545_200].map(|it| Span(it).rounded());
        let wanted = [
            "0 ms", "0.1 ms", "0.4 ms", "1 ms", "35 ms", "1 s", "1.545 s",
        ];
        assert_eq!(spans, wanted);
    }

    #[test]
    fn three_consecutive_numbers_form_range() {
        let ids = [0, 1, 2, 4, 5, 7].map(NodeId::from_index);
        assert_eq!(
            ServerGroup(ids.into_iter().collect()).to_string(),
            "S1–S3, S5, S6, S8"
        );
    }
}
