//! Reads one line on its own: its label, its entries, and everything else that it says.

use std::fmt;

use itertools::join;

use super::label::{Family, family, label_number, split_label};
use super::pieces::{NIL, Piece, Shape, TypedEntry, named_number, pieces};
use super::problem::LogsProblem;
use super::style::RowStyle;
use super::text::is_blank;
use super::{MAX_ENTRIES, MAX_LAST_INDEX, MAX_TERM, words};

#[derive(Clone, Default)]
pub(super) struct TypedRow {
    pub line: usize,
    pub text: String,
    pub label: Option<String>,
    pub has_marked_label: bool,
    /// `true` if a dash follows the label. It is punctuation or an empty cell.
    pub has_dash: bool,
    pub entries: Vec<TypedEntry>,
    /// All numbers of the line, if words or brackets set some of them apart from `entries`.
    pub with_strays: Option<Vec<TypedEntry>>,
    /// The term and the index of the last entry, if the line gives only these.
    pub last: Option<(u64, u64)>,
    /// Marks and commands. The answers do not use them.
    pub ignored: Vec<String>,
    /// The number of words outside of brackets.
    pub words: usize,
    pub is_down: bool,
    /// `true` if the line says that its log is empty.
    pub says_empty: bool,
    pub has_brackets: bool,
    /// `true` if dots stand for a common beginning.
    pub has_ellipsis: bool,
    /// `true` for `n = 3` among logs that are written otherwise.
    pub may_be_remark: bool,
    /// It counts only if the line turns out to be a log.
    pub problem: Option<LogsProblem>,
}

/// Entries that follow each other and look alike.
struct EntryRun {
    entries: Vec<TypedEntry>,
    is_listed: bool,
    follows_words: bool,
}

impl TypedRow {
    pub(crate) fn named(label: String) -> Self {
        Self {
            label: Some(label),
            ..Self::default()
        }
    }

    pub(crate) fn read(text: &str, line: usize, style: &RowStyle) -> Self {
        let row = Self::read_whole(text, line, style);
        let is_clear = row.has_brackets && row.with_strays.is_none() && !row.is_sentence();
        match slice_after_words(text) {
            Some((name, words, slice)) if !is_clear => {
                let mut row =
                    Self::read_whole(&format!("{name}: {slice}"), line, &RowStyle::NAMED_ENTRIES);
                row.ignored.push(words.to_owned());
                row
            }
            _ => row,
        }
    }

    fn read_whole(text: &str, line: usize, style: &RowStyle) -> Self {
        let mut row = Self {
            line,
            text: text.to_owned(),
            ..Self::default()
        };

        let mut rest = text.trim_start_matches('|').to_owned();
        if let Some(found) = split_label(text) {
            row.label = Some(found.label);
            row.has_marked_label = found.mark.is_some();
            row.has_dash = found.mark != Some(':') && found.rest.trim_start().starts_with("- ");
            rest = if row.has_dash {
                found.rest.replacen('-', " ", 1)
            } else {
                found.rest
            };
        }

        match pieces(&rest, style) {
            Ok(pieces) => {
                let runs = row.take(pieces, false, style.has_named_entries);
                row.take_log(&runs);
            }
            Err(problem) => {
                let is_word = |word: &&str| word.starts_with(char::is_alphabetic);
                row.words = rest.split(' ').filter(is_word).count();
                row.problem = Some(problem);
            }
        }

        row.take_last_entry(&rest);
        if row.entries.iter().any(|entry| entry.has_only_index) {
            row.problem = Some(LogsProblem::BadLastEntry);
        }
        row
    }

    /// Takes the marks and words among the pieces, and returns their entries.
    fn take(
        &mut self,
        pieces: Vec<Piece>,
        is_listed: bool,
        has_named_entries: bool,
    ) -> Vec<EntryRun> {
        let has_list = pieces.iter().any(Piece::is_log);
        let mut runs: Vec<EntryRun> = Vec::new();
        let mut phrase = Vec::new();
        let mut is_parted = true;
        let mut is_cell_empty = false;
        let mut has_gap = false;

        for piece in pieces {
            if !matches!(piece, Piece::Word(_)) {
                self.take_mark(&join(phrase.drain(..), " "));
            }
            let ends_cell = matches!(piece, Piece::CellEnd | Piece::Comma);
            has_gap |= ends_cell && is_cell_empty;
            is_cell_empty = ends_cell;

            if let Piece::Word(remark) | Piece::Remark(remark) = &piece
                && let Some(run) = runs.last_mut().filter(|run| run.is_listed == is_listed)
                && let Some(entry) = run.entries.last_mut()
            {
                entry.remarks.push(remark.clone());
            }

            let follows_words = self.words > 0;
            let run = |entries, is_listed| EntryRun {
                entries,
                is_listed,
                follows_words,
            };
            match piece {
                Piece::Entry(entry)
                    if entry.shape == Shape::Named && (has_list || !has_named_entries) =>
                {
                    self.take_mark(entry.typed.trim_matches(['(', ')']));
                }
                Piece::Entry(entry) => {
                    if has_gap && !has_list {
                        self.problem = Some(LogsProblem::Hole);
                    }
                    match runs.last_mut().map(|run| &mut run.entries) {
                        Some(last)
                            if !is_parted
                                && last.iter().any(|other| other.shape == entry.shape) =>
                        {
                            last.push(entry)
                        }
                        _ => runs.push(run(vec![entry], is_listed)),
                    }
                    is_parted = false;
                }
                Piece::List(inside) => {
                    self.says_empty |= inside.is_empty();
                    self.has_brackets = has_list;
                    let listed = self.take(inside, true, true);
                    if has_list && listed.is_empty() {
                        runs.push(run(Vec::new(), true));
                    }
                    runs.extend(listed);
                    is_parted = true;
                }
                Piece::Nothing => {
                    self.says_empty = true;
                    has_gap = true;
                }
                Piece::Ellipsis if runs.is_empty() => self.has_ellipsis = true,
                Piece::Ellipsis => self.problem = Some(LogsProblem::NotATerm("...".to_owned())),
                // A word in the cell of an entry is its command.
                Piece::CellEnd => is_parted = false,
                Piece::Comma => {}
                Piece::Word(word) => {
                    self.words += 1;
                    is_parted = true;
                    phrase.push(word);
                }
                Piece::Remark(remark) => self.take_mark(&remark),
            }
        }

        self.take_mark(&join(phrase, " "));
        runs
    }

    /// The list in brackets is the log, or else the longest run of entries.
    fn take_log(&mut self, runs: &[EntryRun]) {
        let Some(log) = runs
            .iter()
            .rev()
            .max_by_key(|run| (run.is_listed, run.entries.len()))
        else {
            return;
        };
        self.entries.clone_from(&log.entries);
        let all = Vec::from_iter(runs.iter().flat_map(|run| run.entries.clone()));
        self.with_strays = (all.len() > log.entries.len()).then_some(all);
        // A remark after a name and its log does not make a sentence of the line.
        if self.has_marked_label && !log.follows_words && log.entries.len() > 1 {
            self.words = 0;
        }
    }

    fn take_mark(&mut self, mark: &str) {
        for part in mark.split([',', ';']).map(str::trim) {
            if words::is_down(part.rsplit(['=', ':']).next().unwrap_or(part)) {
                self.is_down = true;
            } else if !part.is_empty() {
                self.ignored.push(part.to_owned());
            }
        }
    }

    /// Reads `last term 3, last index 5`, `[logterm: 3, index: 5]` or `[term: 3, index: 5]`.
    fn take_last_entry(&mut self, rest: &str) {
        // A field ends with its number, or at a separator.
        let chars = Vec::from_iter(rest.replace(|c| ";|()[]{}".contains(c), ",").chars());
        let fields = chars
            .chunk_by(|one, next| *one != ',' && (!one.is_ascii_digit() || next.is_ascii_digit()));
        let mut fields =
            Vec::from_iter(fields.map(|letters| String::from_iter(letters).replace(',', "")));

        let is_field = |entry: &TypedEntry| {
            entry
                .word_before()
                .is_some_and(|word| !words::takes_no_number(word))
        };
        let has_term = match &self.with_strays.as_ref().unwrap_or(&self.entries)[..] {
            [only] if only.shape == Shape::Named && only.numbers.len() == 1 => true,
            all if all.iter().all(is_field) => false,
            _ => return,
        };
        let mut last_term = take_number(&mut fields, words::is_last_term);
        let mut last_index = None;
        if last_term.is_some() {
            last_index = take_number(&mut fields, words::is_last_index);
        } else if has_term {
            // An only entry is the last one, and its index must not get lost as a remark.
            last_term = take_number(&mut fields, words::is_term);
        }
        let last_index = last_index.or_else(|| take_number(&mut fields, words::is_index));

        if let Some(last) = last_term.zip(last_index) {
            self.entries.clear();
            self.with_strays = None;
            self.last = Some(last);
            self.words = 0;
            self.ignored.clear();
            self.take_mark(&join(fields, ","));
        }
    }

    pub(crate) fn terms(&self) -> Vec<u64> {
        self.entries.iter().map(|entry| entry.numbers[0]).collect()
    }

    pub(crate) fn set_terms(&mut self, terms: impl IntoIterator<Item = u64>) {
        self.entries = terms.into_iter().map(TypedEntry::of).collect();
    }

    pub(crate) fn name(&self) -> &str {
        self.label.as_deref().unwrap_or_default()
    }

    pub(crate) fn after_name(&self) -> &str {
        let parts = self.text.split_once(self.name());
        parts.map_or("", |(_, rest)| rest)
    }

    pub(crate) fn assigns(&self) -> bool {
        self.after_name().trim_start().starts_with('=')
    }

    /// `true` for `n = 3`, but not for `S1 = 3`.
    pub(crate) fn assigns_value(&self) -> bool {
        let is_value = self.entries.len() == 1 && !self.has_brackets;
        self.assigns() && is_value && self.server_number().is_none()
    }

    pub(crate) fn family(&self) -> Option<Family> {
        family(self.label.as_deref()?)
    }

    /// `true` if only line breaks set the row apart.
    pub(crate) fn is_blank(&self) -> bool {
        self.line > 0 && self.label.is_none() && is_blank(&self.text)
    }

    pub(crate) fn has_log(&self) -> bool {
        !self.entries.is_empty() || self.says_empty || self.last.is_some()
    }

    pub(crate) fn is_only_log(&self) -> bool {
        self.has_log() && self.words == 0
    }

    /// `true` if the row says nothing about a log.
    pub(crate) fn is_void(&self) -> bool {
        !self.has_log() && !self.is_down && self.problem.is_none()
    }

    /// The clearer the log, the more words may stand beside it.
    pub(crate) const fn is_sentence(&self) -> bool {
        let max_words = match self.entries.len() {
            _ if self.has_brackets => 5,
            0 | 1 => 1,
            _ => 3,
        };
        self.words > max_words
    }

    /// `true` for the task of an exam, such as `(a) Who can win? [2]`.
    pub(crate) fn ends_with_points(&self) -> bool {
        let task = self.text.rsplit_once('[').map(|(task, _)| task);
        let is_sentence = task.is_some_and(|task| task.trim_end().ends_with(['?', '.']));
        let has_one_number = self.entries.len() == 1 && self.with_strays.is_none();
        is_sentence && self.words > 1 && has_one_number && self.has_brackets
    }

    pub(crate) fn mentions_down(&self) -> bool {
        words::mentions_down(&words::join_down(&self.text))
    }

    /// A remark such as "crashed in term 2", which does not say whether the server is back.
    pub(crate) fn unclear_crash(&self) -> Option<&String> {
        let is_unclear =
            |remark: &&String| words::mentions_down(remark) && !remark.starts_with("not ");
        let remark = self.ignored.iter().find(is_unclear);
        remark.filter(|_| self.has_log() && !self.is_down)
    }

    pub(crate) fn has_cells(&self) -> bool {
        self.text.contains('|')
    }

    /// `true` for a log such as `term 1, term 2`.
    pub(crate) fn has_named_entries(&self) -> bool {
        self.entries.len() > 1
            && self.with_strays.is_none()
            && self.entries[0].shape == Shape::Named
    }

    /// `true` for `S1`, `a` and `Leader`, but not for `Alice`.
    pub(crate) fn is_named_like_server(&self) -> bool {
        self.family().is_some() || words::has_role(self.name())
    }

    /// `true` for `L` beside the family of `F1` and `F2`.
    pub(crate) fn leads_followers(&self, others: Option<&Family>) -> bool {
        self.name() == words::LEADER && others.is_some_and(|family| family.stem == "f")
    }

    /// `true` if the entries could be indices.
    pub(crate) fn counts_up(&self) -> bool {
        let are_plain = self
            .entries
            .iter()
            .all(|entry| entry.numbers.len() == 1 && entry.command.is_empty());
        !self.entries.is_empty() && are_plain && counts_up(&self.terms())
    }

    /// The number in a label such as `S2`, `Server 2` or `2`.
    pub(crate) fn server_number(&self) -> Option<u64> {
        let family = self.family()?;
        let is_server = family.is_number() || family.names_servers();
        let number = label_number(self.name()).filter(|_| is_server)?;

        // In `node1-7001`, it is a port.
        let is_port = family.stem.ends_with(char::is_numeric) && number > super::MAX_SERVERS as u64;
        (!is_port).then_some(number)
    }

    pub(crate) fn check_limits(&self) -> Result<(), LogsProblem> {
        // A log that is given by its last entry gets no run as a proof, so its term has no limit.
        let only_entry = self.last.filter(|&(_, index)| index <= 1);
        let mut terms = self
            .terms()
            .into_iter()
            .chain(only_entry.map(|(term, _)| term));
        match (terms.find(|&term| term > MAX_TERM), self.last) {
            (Some(term), _) => Err(LogsProblem::TermTooHigh(term)),
            (None, Some((term, index)))
                if index > MAX_LAST_INDEX || term == u64::MAX || (term == 0) != (index == 0) =>
            {
                Err(LogsProblem::BadLastEntry)
            }
            _ if self.entries.len() > MAX_ENTRIES => {
                Err(LogsProblem::TooManyEntries(self.entries.len()))
            }
            _ => Ok(()),
        }
    }

    /// `true` if words stand in place of the log, as in `S1: ?`.
    pub(crate) fn has_only_words(&self) -> bool {
        let is_after_name = !self.ignored.is_empty() && !self.text.trim_end().ends_with(':');
        !self.has_log() && !self.is_down && (self.words > 0 || is_after_name)
    }
}

/// Writes a line that has the same label and the same log. A line with an open question stays as it was.
impl fmt::Display for TypedRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.with_strays.is_some()
            || self.has_only_words()
            || self.problem.is_some()
            || self.is_blank()
            || (self.may_be_remark && self.assigns_value())
        {
            return f.write_str(self.text.trim());
        }

        // The entries of a log must look alike, and `(1)` could be a name.
        let has_commands = self.entries.iter().any(|entry| !entry.command.is_empty());
        let entry = |entry: &TypedEntry| match entry.numbers[..] {
            [term] if !has_commands => term.to_string(),
            [term] if entry.command.is_empty() => format!("<{term}>"),
            [term] if entry.shape == Shape::Named => format!("(T{term},{})", entry.command),
            _ if !entry.command.is_empty() => {
                format!("({},{})", join(&entry.numbers, ","), entry.command)
            }
            _ => format!("({})", join(&entry.numbers, ",")),
        };
        let entries = join(self.entries.iter().map(entry), " ");
        // Words alone could be a caption.
        let is_plain_name = self.server_number().is_some() && !self.is_down;
        let log = match self.last {
            Some((term, index)) => format!("last term {term}, last index {index}"),
            None if self.is_down && !self.has_log() => "?".to_owned(),
            None if self.has_brackets => format!("[{entries}]"),
            None if entries.is_empty() && !is_plain_name => "empty".to_owned(),
            None => entries,
        };

        // A remark that is still in doubt stays for its own question.
        let down = self.is_down.then_some("down");
        let line = match (
            &self.label,
            down.or(self.unclear_crash().map(String::as_str)),
        ) {
            (Some(label), Some(state)) if !label.starts_with(char::is_numeric) => {
                format!("{label} ({state}): {log}")
            }
            (Some(label), Some(state)) => format!("{label}: {log} ({state})"),
            (Some(label), None) => format!("{label}: {log}"),
            (None, Some(state)) => format!("{log} ({state})"),
            (None, None) => log,
        };
        f.write_str(line.trim_end())
    }
}

pub(super) fn counts_up(numbers: &[u64]) -> bool {
    numbers
        .windows(2)
        .all(|pair| pair[0].checked_add(1) == Some(pair[1]))
}

/// A slice of Go with a placeholder is a log, whatever a program says before it. Returns the first name with a number in
/// those words, the words, and the slice.
fn slice_after_words(text: &str) -> Option<(String, &str, &str)> {
    let (before, slice) = text.split_at(text.find("[{")?);
    let (slice, after) = slice.split_at(slice.find("}]")? + 2);
    if !slice.contains(NIL) || after.contains(char::is_alphanumeric) {
        return None;
    }

    let all = words::split(before);
    let name = all.windows(2).find(|pair| {
        let is_word = pair[0].chars().all(char::is_alphabetic);
        let is_field = words::is_field(&pair[0]) || words::has_index(&pair[0]);
        is_word && !is_field && pair[1].parse::<u8>().is_ok()
    })?;
    Some((name.join(" "), before.trim_matches([' ', '[', ':']), slice))
}

/// Removes the first field that has such a name and a number, and returns the number.
fn take_number(fields: &mut Vec<String>, is_name: fn(&str) -> bool) -> Option<u64> {
    let (index, number) = fields.iter().enumerate().find_map(|(index, field)| {
        let (name, number) = named_number(field)?;
        is_name(name).then_some((index, number))
    })?;
    fields.remove(index);
    Some(number)
}
