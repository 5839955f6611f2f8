//! Says what the answers rest on. The reader cannot tell whether the rest of a text matters, but its author can.

use flotilla_logs::{Logs, Possibility};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::note::{self, ReadingNote};
use super::pieces::{number, tokens};
use super::row::TypedRow;
use super::table::TypedTable;
use super::text::quoted_list;
use super::{commands, words};

catalogue! {
    PremiseTexts {
        whole_cluster: "The answers take the shown logs for the whole cluster.";
        /// `quotes` is a list of quoted pieces of the typed text.
        ignored(quotes: &str): "They ignore this text, and may be wrong if it matters: {quotes}.";
        /// Follows the verdict that the logs can occur.
        unchecked(quotes: &str): "This verdict does not check {quotes}.";
        lines_are_servers(names: &str): "Each line is read as the log of one server: {names}.";
        indented(server: &str, above: u64, first: u64):
            "The log of {server} begins under index {above}, but is read from index {first}.";
    }
}

/// The warning that stands at the answers.
#[derive(Clone, Debug)]
pub struct ReadingPremise {
    left_out: Vec<String>,
    /// The names of all servers, if the lines could also be the entries of one log.
    doubtful_names: Vec<String>,
    /// Each server whose log begins under a later index than `first_index`, with that index.
    indented: Vec<(String, u64)>,
    first_index: u64,
}

impl ReadingPremise {
    /// Returns `None` if there is nothing to warn of.
    pub(super) fn of(table: &TypedTable, logs: &Logs, lines: &[String]) -> Option<Self> {
        let left_out = note::left_out(table, lines, &commands::agreed(table));

        let mut doubtful_names = Vec::new();
        if !table.has_indices && table.rows.iter().any(may_be_entry) {
            doubtful_names.extend(table.rows.iter().map(|row| row.name().to_owned()));
        }

        let mut indented = Vec::new();
        for (row, &id) in table.rows.iter().zip(logs.order()) {
            if let Some(index) = later_index_above(row, table, lines) {
                indented.push((logs.name(id), index));
            }
        }

        let is_plain = left_out.is_empty() && doubtful_names.is_empty() && indented.is_empty();
        (!is_plain).then_some(Self {
            left_out,
            doubtful_names,
            indented,
            first_index: table.first_index,
        })
    }

    /// Limits the verdict that the logs can occur. Its history may contradict a remark such as "former leader".
    fn say_unchecked_roles(&self, lang: Lang) -> Option<String> {
        let mut remarks = self.left_out.clone();
        remarks.retain(|piece| words::has_role(piece));
        (!remarks.is_empty())
            .then(|| PremiseTexts::new(lang).unchecked(&quoted_list(&remarks, lang)))
    }

    pub fn say(&self, lang: Lang) -> String {
        let texts = PremiseTexts::new(lang);
        let mut sentences = vec![texts.whole_cluster().to_owned()];
        if !self.left_out.is_empty() {
            sentences.push(texts.ignored(&quoted_list(&self.left_out, lang)));
        }
        if !self.doubtful_names.is_empty() {
            sentences.push(texts.lines_are_servers(&quoted_list(&self.doubtful_names, lang)));
        }
        for (server, above) in &self.indented {
            sentences.push(texts.indented(server, *above, self.first_index));
        }
        paragraph(sentences, lang)
    }
}

/// The verdict on whether the logs can occur, with the remarks that it may contradict.
pub fn say_possibility(
    possibility: &Possibility,
    premise: Option<&ReadingPremise>,
    lang: Lang,
) -> String {
    let mut sentences = vec![possibility.say(lang)];
    if possibility.verdict() == Some(true) {
        sentences.extend(premise.and_then(|premise| premise.say_unchecked_roles(lang)));
    }
    paragraph(sentences, lang)
}

/// `true` for `PUT k 7 2`, where neither the word nor a sign shows that the label is a name.
fn may_be_entry(row: &TypedRow) -> bool {
    let is_name = words::has_role(row.name())
        || row
            .family()
            .is_some_and(|family| family.stem.len() <= 1 || family.names_servers());
    let is_set_apart = row.has_marked_label || row.has_dash || row.has_brackets;
    !row.entries.is_empty() && !is_name && !is_set_apart
}

/// The index above the row's first entry, if the row is blank under the first index of its heading.
fn later_index_above(row: &TypedRow, table: &TypedTable, lines: &[String]) -> Option<u64> {
    let heading = table.notes.iter().rev().find_map(|note| match *note {
        ReadingNote::Heading(line) if line < row.line => Some(&lines[line - 1]),
        _ => None,
    })?;
    let indices = Vec::from_iter(tokens(heading).into_iter().filter_map(|token| {
        Some((
            heading[..token.start()].chars().count(),
            number(token.text)?,
        ))
    }));
    let &(first_column, first_index) = indices.first()?;

    let line = &lines[row.line - 1];
    let (label, rest) = line.split_at(line.char_indices().nth(first_column)?.0);
    let log = rest.trim_start_matches([' ', '[']);
    let has_earlier_entry = label.replacen(row.name(), "", 1).contains(char::is_numeric);
    if has_earlier_entry || !log.starts_with(&row.entries.first()?.typed) {
        return None;
    }

    let column = first_column + rest.len() - log.len();
    let &(_, index) = indices.iter().rfind(|(start, _)| *start <= column)?;
    (index > first_index).then_some(index)
}
