//! Compares the label of each row with the others, and leaves out the rows that are no logs.

use std::ptr;

use super::label::Family;
use super::note::ReadingNote;
use super::pieces::Shape;
use super::row::TypedRow;
use super::table::TypedTable;
use super::{q_names, words};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LabelRole {
    Missing,
    /// `commitIndex` or `quorum`.
    Variable,
    /// `S2` beside `S1`.
    Member,
    /// `Example` beside `S1` and `S2`.
    Outsider,
    /// `Leader`, or `Alice` beside `Bob`. The other labels say nothing about it.
    Free,
}

/// What the rows of a text have in common.
pub(super) struct Survey<'a> {
    rows: &'a [TypedRow],
    /// The family of the most logs, if it has several members.
    pub family: Option<Family>,
    has_named_log: bool,
    has_bare_log: bool,
    /// `true` if `Q1` is a server. Otherwise it is a question.
    has_servers_called_q: bool,
}

impl<'a> Survey<'a> {
    pub(crate) fn of(rows: &'a [TypedRow]) -> Self {
        let logs = || rows.iter().filter(|row| row.is_only_log());
        let is_in = |row: &TypedRow, family: &Family| row.family().as_ref() == Some(family);
        let size = |family: &Family| rows.iter().filter(|row| is_in(row, family)).count();
        let weight = |family: &Family| {
            (
                logs().filter(|row| is_in(row, family)).count(),
                size(family),
            )
        };
        let family = rows.iter().filter_map(TypedRow::family).max_by_key(weight);
        Self {
            rows,
            family: family.filter(|family| size(family) > 1),
            has_named_log: logs().any(|row| row.label.is_some() && !words::is_field(row.name())),
            has_bare_log: logs().any(|row| row.label.is_none()),
            has_servers_called_q: q_names::are_servers(rows),
        }
    }

    pub(crate) fn role(&self, row: &TypedRow) -> LabelRole {
        let family = row.family();
        let names_server = words::has_role(row.name())
            || row.leads_followers(self.family.as_ref())
            || family.as_ref().is_some_and(Family::names_servers)
            || (row.is_down && row.words < 2);
        if row.label.is_none() {
            LabelRole::Missing
        } else if words::is_variable(row.name()) {
            LabelRole::Variable
        } else if family.is_some() && family == self.family {
            LabelRole::Member
        } else if self.gives_term_or_size(row) {
            LabelRole::Variable
        } else if names_server {
            LabelRole::Free
        } else if self.family.is_some()
            || (family.is_none() && (self.differs_in_case(row) || self.is_total(row)))
        {
            LabelRole::Outsider
        } else {
            LabelRole::Free
        }
    }

    /// `term: 3` and `servers: 5` are logs only if the text has no better ones.
    fn gives_term_or_size(&self, row: &TypedRow) -> bool {
        let name = row.name();
        let is_one_number = row.entries.len() == 1;
        let is_term = words::is_term(name) && (row.family().is_none() || self.family.is_some());
        let is_size = words::is_server(name) && name.ends_with('s') && is_one_number;
        (is_term || is_size)
            && (self.family.is_some() || self.has_named_log || (self.has_bare_log && is_one_number))
    }

    /// `Question 3` or `Part A [2]` beside the logs.
    fn names_part_of_text(&self, row: &TypedRow) -> bool {
        let is_part = |row: &TypedRow| {
            let first = row.name().split(' ').next().unwrap_or_default();
            let is_question = words::may_number_question(first) && !self.has_servers_called_q;
            (is_question || words::names_part_of_text(first)) && row.entries.len() <= 1
        };
        if !is_part(row) {
            return false;
        }

        let may_be_log =
            |other: &&TypedRow| other.text.contains(char::is_numeric) && !is_part(other);
        let logs = Vec::from_iter(self.others(row).filter(may_be_log));
        let is_kin = |log: &&TypedRow| log.family().is_some() && log.family() == row.family();
        !logs.is_empty() && !logs.iter().any(is_kin)
    }

    /// `epoch: 2` beside `Alice` and `Bob`.
    fn differs_in_case(&self, row: &TypedRow) -> bool {
        let is_capital = |other: &TypedRow| other.name().starts_with(char::is_uppercase);
        row.entries.len() == 1
            && row.name().starts_with(char::is_lowercase)
            && self.rows.len() > 2
            && self.others(row).all(is_capital)
    }

    /// A row that is called a total, or that has the sum or the number of the entries in each column.
    fn is_total(&self, row: &TypedRow) -> bool {
        let logs = Vec::from_iter(self.others(row).map(TypedRow::terms));
        let width = logs.iter().map(Vec::len).max().unwrap_or_default();
        let column = |index| logs.iter().filter_map(move |log| log.get(index).copied());
        let sums = (0..width).map(|index: usize| column(index).fold(0, u64::saturating_add));
        let counts = (0..width).map(|index| column(index).count() as u64);
        let adds_up =
            width > 1 && column(0).count() > 1 && (sums.eq(row.terms()) || counts.eq(row.terms()));
        adds_up || words::is_total(row.name())
    }

    pub(crate) fn others(&self, row: &TypedRow) -> impl Iterator<Item = &'a TypedRow> {
        self.rows.iter().filter(move |&other| !ptr::eq(other, row))
    }

    /// `true` for a caption, a sentence, or a line with another variable.
    fn is_text(&self, row: &TypedRow) -> bool {
        let is_number_with_remark =
            row.entries.len() < 2 && !row.has_brackets && !row.ignored.is_empty();
        match self.role(row) {
            _ if self.speaks_of_other_rows(row) || self.names_part_of_text(row) => true,
            _ if row.ends_with_points() => true,
            LabelRole::Variable => true,
            LabelRole::Missing => {
                let is_filler = self.has_named_log || row.text.contains(char::is_alphabetic);
                row.is_sentence() || (row.is_void() && !row.is_blank() && is_filler)
            }
            LabelRole::Outsider => row.is_sentence() || row.is_void() || is_number_with_remark,
            // A sentence may begin with a letter that looks like a name.
            LabelRole::Member => {
                let mut servers = self
                    .others(row)
                    .filter(|other| other.is_named_like_server());
                let lacks_mark = !row.text.contains(": ")
                    && !row.has_marked_label
                    && servers.any(|other| other.has_marked_label);
                lacks_mark
                    && row.words > 0
                    && matches!(&row.entries[..], [only] if only.shape != Shape::Enclosed)
                    && !row.has_brackets
                    && !row.is_down
            }
            LabelRole::Free => {
                self.is_caption(row)
                    || (row.is_sentence() && (!row.has_marked_label || row.words > 3))
            }
        }
    }

    /// `S1 has crashed` below the log of S1, or `S4 and S5 are down`.
    fn speaks_of_other_rows(&self, row: &TypedRow) -> bool {
        let is_main_row =
            |other: &TypedRow| other.words == 0 || (other.has_log() && !row.has_log());
        let has_namesake = self
            .others(row)
            .any(|other| other.name() == row.name() && is_main_row(other));
        let is_statement = !(row.has_marked_label && row.has_log()) && has_namesake;
        let names_others = !row.has_marked_label && row.is_void() && row.mentions_down();
        row.label.is_some() && row.words > 0 && (is_statement || names_others)
    }

    /// Among free names, a label without a log is a server with an empty log, unless something speaks against it.
    fn is_caption(&self, row: &TypedRow) -> bool {
        let name = row.name();
        let has_own_line = self.others(row).all(|other| other.line != row.line);
        let is_role_below =
            |other: &TypedRow| other.line > row.line && other.is_named_like_server();
        let heads_roles = self.others(row).all(is_role_below);
        let is_no_name = words::is_log(name)
            || words::is_server(name) && row.family().is_none()
            || (self.has_bare_log && !self.has_named_log && has_own_line)
            || (row.words > 0 && !row.has_marked_label)
            || (!row.is_named_like_server() && (name.split(' ').count() > 2 || heads_roles));
        row.is_void() && self.rows.len() > 1 && row.server_number().is_none() && is_no_name
    }
}

/// Also drops the blank lines around the rows that it leaves out.
pub(super) fn leave_out_text(table: &mut TypedTable) {
    let rows = std::mem::take(&mut table.rows);
    let survey = Survey::of(&rows);
    let mut follows_text = true;
    for row in &rows {
        if survey.is_text(row) {
            // Above the logs, "S1 crashes" tells how they came about.
            let is_story = table.rows.is_empty() && words::tells_of_crash(&row.text);
            if row.mentions_down() && !is_story {
                table.sentences.push(row.clone());
            } else {
                table
                    .notes
                    .push(ReadingNote::Line(row.line, row.text.clone()));
            }
            while table.rows.pop_if(|row| row.is_blank()).is_some() {}
            follows_text = true;
        } else if !(follows_text && row.is_blank()) {
            table.rows.push(row.clone());
            follows_text = false;
        }
    }
    while table.rows.pop_if(|row| row.is_blank()).is_some() {}
    // Between names, a blank line is never a server.
    if table.has_labels() {
        table.rows.retain(|row| !row.is_blank());
    }
}
