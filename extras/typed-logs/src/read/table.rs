//! The rows of a text together. Each step of the reader changes this table, or asks which change is right.

use std::fmt;

use itertools::join;

use super::note::ReadingNote;
use super::pieces::TypedEntry;
use super::problem::{ChoiceLabel, ReadingChoice, ReadingError};
use super::row::TypedRow;
use super::{commands, numbers};

#[derive(Clone)]
pub(super) struct TypedTable {
    pub first_index: u64,
    /// `true` if the text gives the first index.
    pub has_indices: bool,
    pub rows: Vec<TypedRow>,
    /// The lines that may say which servers are down, until these have their names.
    pub sentences: Vec<TypedRow>,
    pub notes: Vec<ReadingNote>,
}

/// A reading, and the change to the table that makes it plain.
pub(super) type Rewrite<'a> = (ChoiceLabel, &'a dyn Fn(&mut TypedTable));

impl TypedTable {
    pub(crate) const fn new(rows: Vec<TypedRow>) -> Self {
        Self {
            first_index: 1,
            has_indices: false,
            rows,
            sentences: Vec::new(),
            notes: Vec::new(),
        }
    }

    pub(crate) fn has_labels(&self) -> bool {
        self.rows.iter().any(|row| row.label.is_some())
    }

    pub(crate) fn is_one_line(&self) -> bool {
        self.rows.iter().all(|row| row.line == self.rows[0].line)
    }

    /// Always fails, with a choice for each rewrite.
    pub(crate) fn ask(
        &self,
        question: impl Into<ReadingError>,
        rewrites: &[Rewrite<'_>],
    ) -> Result<(), ReadingError> {
        let mut choices = Vec::new();
        for &(label, rewrite) in rewrites {
            let mut table = self.clone();
            rewrite(&mut table);
            choices.push(table.choice(label));
        }

        Err(question.into().with_choices(choices))
    }

    pub(crate) fn choice(&self, label: ChoiceLabel) -> ReadingChoice {
        let mut table = self.clone();
        // Without its `<nil>`, a placeholder would become an entry of term 0. A row with strays keeps its typed text.
        if table.rows.iter().all(|row| row.with_strays.is_none()) {
            numbers::take_placeholders(&mut table);
        }
        commands::keep_if_in_doubt(&mut table);
        let text = table.to_string().trim().to_owned();
        ReadingChoice { label, text }
    }

    pub(crate) fn change_rows(&mut self, change: &dyn Fn(&mut TypedRow)) {
        self.rows.iter_mut().for_each(change);
    }

    pub(crate) fn entries_mut(&mut self) -> impl Iterator<Item = &mut TypedEntry> {
        self.rows.iter_mut().flat_map(|row| &mut row.entries)
    }

    /// The label of a row, or else the name that it will get.
    pub(crate) fn name_of(&self, place: usize) -> String {
        let label = self.rows[place].label.clone();
        label.unwrap_or_else(|| format!("S{}", place + 1))
    }

    pub(crate) fn remove_heading(&mut self, place: usize) {
        let heading = self.rows.remove(place);
        self.first_index = heading.terms()[0];
        self.has_indices = true;
        self.notes.push(ReadingNote::Heading(heading.line));
        if self.rows.get(place).is_some_and(TypedRow::is_blank) {
            self.rows.remove(place);
        }
    }

    /// Gives each row without a label the name of its place.
    pub(crate) fn name_rows(&mut self) {
        for (number, row) in (1..)
            .zip(&mut self.rows)
            .filter(|(_, row)| row.label.is_none())
        {
            row.label = Some(format!("S{number}"));
            row.text = format!("S{number}: {}", row.text);
        }
    }

    /// The place of each row among the servers, so that `S2` means the same in the question and in a run.
    pub(crate) fn places(&self) -> Vec<usize> {
        let numbers: Option<Vec<u64>> = self.rows.iter().map(TypedRow::server_number).collect();
        match numbers {
            Some(all) => all
                .iter()
                .map(|own| all.iter().filter(|&other| other < own).count())
                .collect(),
            None => (0..self.rows.len()).collect(),
        }
    }

    pub(crate) fn renumber(&mut self) {
        let places = self.places();
        for (row, place) in self.rows.iter_mut().zip(places) {
            row.label = Some(format!("S{}", place + 1));
        }
    }
}

impl fmt::Display for TypedTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.first_index != 1 {
            let longest = self
                .rows
                .iter()
                .map(|row| row.entries.len())
                .fold(1, usize::max);
            let indices = (self.first_index..=u64::MAX).take(longest);
            writeln!(f, "index: {}", join(indices, " "))?;
        }
        f.write_str(&join(&self.rows, "\n"))?;
        let mut sentences = self.sentences.iter();
        sentences.try_for_each(|sentence| write!(f, "\n{}", sentence.text.trim()))
    }
}
