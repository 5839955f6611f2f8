//! Decides whether a name with a single value is a server. In `A: 1 1 2, B: 1`, it is. In `A: 1 1 2, X=1`, it is a remark,
//! and `P1 [5], P2 [3]` may give the points for two problems.
//!
//! If nothing in the text decides, a note names the doubtful server, or the premise quotes the doubtful remark.

use flotilla_logs::Logs;

use super::clauses::SplitClauses;
use super::label::label_number;
use super::note::ReadingNote;
use super::row::{TypedRow, counts_up};
use super::text::quote;
use super::words;

/// A name in a clause, with a single value.
pub(super) struct LoneValue {
    pub name: String,
    /// `true` if a longer log on its line has the same signs before it.
    pub looks_like_log: bool,
    /// `true` if no clause on its line has a longer log.
    pub has_own_line: bool,
    /// `true` for `X=1`.
    pub is_assignment: bool,
}

/// The servers of a text in its two readings.
pub(super) struct RivalServers<'a> {
    pub split: &'a SplitClauses,
    /// Empty if the text has no such reading.
    pub without_clauses: Vec<TypedRow>,
    pub text: &'a str,
}

impl RivalServers<'_> {
    /// `true` if the clauses add no longer log, and either add a remark or lose entries. `logs` are those with the clauses.
    pub(crate) fn clauses_are_remarks(&self, logs: Option<&Logs>) -> bool {
        let plain = &self.without_clauses;
        // An empty log says as much as a single entry.
        let size: usize = plain.iter().map(|row| row.entries.len().max(1)).sum();
        let is_less = |logs: &Logs| {
            let sizes = logs.all().iter().map(|log| log.len().max(1));
            sizes.len() <= plain.len() && sizes.sum::<usize>() < size
        };
        // Otherwise the clauses may be the cluster, and the other lines the remark.
        let lacks_log =
            |row: &&TypedRow| row.is_down && row.entries.is_empty() && self.split.lists(row);
        let has_cluster =
            plain.iter().filter(|row| !lacks_log(row)).count() >= self.added().count().max(2);

        let mut has_remark = logs.is_some_and(is_less);
        for (place, value) in self.added() {
            let Some(value) = value else {
                return false;
            };
            has_remark |= self.is_command(value) || (has_cluster && !self.fits(value, place));
        }
        has_remark
    }

    /// Names each added server that continues no series, if the text reads without it or its value looks unlike its line.
    pub(crate) fn doubts(&self) -> Vec<ReadingNote> {
        let has_rival =
            !self.without_clauses.is_empty() && self.added().all(|(_, value)| value.is_some());
        let is_doubtful =
            |value: &LoneValue| has_rival || !(value.looks_like_log || value.has_own_line);
        let doubtful = self.added().filter(|&(place, value)| {
            value.is_some_and(is_doubtful) && !self.continues_series(place)
        });
        let rows = doubtful.map(|(place, _)| &self.split.servers[place]);
        Vec::from_iter(rows.map(|row| ReadingNote::Server(row.line, quote(row.name()))))
    }

    /// The place of each server that only the clauses have, and its value if it has no longer log.
    fn added(&self) -> impl Iterator<Item = (usize, Option<&LoneValue>)> {
        let value = |row: &TypedRow| {
            self.split
                .values
                .iter()
                .find(|value| value.name == row.name())
        };
        let rows = self.split.servers.iter().enumerate();
        rows.filter(|&(place, row)| self.split.lists(row) && !self.is_known(place))
            .map(move |(place, row)| (place, value(row)))
    }

    /// `true` if both readings have the server at this place of the split text.
    fn is_known(&self, place: usize) -> bool {
        let rows = &self.split.servers;
        count_namesakes(&rows[place], &self.without_clauses)
            > count_namesakes(&rows[place], &rows[..place])
    }

    /// `true` for `X=1`, unless the servers are written in that way, too.
    fn is_command(&self, value: &LoneValue) -> bool {
        let has_same_sign = |log: &TypedRow| self.text.contains(&format!("{}=", log.name()));
        value.is_assignment && !self.without_clauses.iter().any(has_same_sign)
    }

    /// `true` if the name or the value shows that the row at this place is one more server.
    fn fits(&self, value: &LoneValue, place: usize) -> bool {
        let row = &self.split.servers[place];
        let logs = || self.without_clauses.iter();
        if count_namesakes(row, &self.without_clauses) > 0 {
            return false;
        }

        // Most logs of a cluster have the same first entry.
        let begins_a_log = logs().any(|log| log.terms().starts_with(&row.terms()));
        if value.looks_like_log && begins_a_log {
            return true;
        }

        let Some(family) = row.family() else {
            // Any word may be a name, or a field.
            let are_words = logs().all(|log| log.family().is_none());
            return value.has_own_line && (are_words || words::has_role(row.name()));
        };

        let is_follower =
            words::has_role(row.name()) || logs().any(|log| log.leads_followers(Some(&family)));
        // `N4` follows three other servers.
        let is_next = place >= logs().len() && label_number(row.name()) == Some(place as u64 + 1);
        is_follower || self.continues_series(place) || (is_next && begins_a_log)
    }

    /// `true` for `S4` beside `S1`, and for `C` after `A` and `B`.
    fn continues_series(&self, place: usize) -> bool {
        let rows = &self.split.servers;
        let mut kin = Vec::from_iter(0..rows.len());
        kin.retain(|&other| rows[other].family() == rows[place].family());

        // Letters must follow each other as in the alphabet.
        let has_number = label_number(rows[place].name()).is_some();
        let letter = |place: usize| rows[place].name().bytes().last().map_or(0, u64::from);
        let mut all =
            kin.chunk_by(|&one, &next| has_number || counts_up(&[letter(one), letter(next)]));
        all.any(|series| {
            series.contains(&place) && series.iter().any(|&other| self.is_known(other))
        })
    }
}

/// A name may have a further word in the other reading, as in `Leader has`.
fn count_namesakes(row: &TypedRow, others: &[TypedRow]) -> usize {
    let number = row.server_number();
    let is_same = |other: &&TypedRow| {
        let has_name = format!("{} ", other.name()).starts_with(&format!("{} ", row.name()));
        has_name || (number.is_some() && other.server_number() == number)
    };
    others.iter().filter(is_same).count()
}
