//! Asks about a program's output, which may show only some of the logs, or much besides them.

use itertools::join;

use super::pieces::{NIL, tokens};
use super::problem::{ChoiceLabel, LogsProblem, ReadingChoice, ReadingError};
use super::row::TypedRow;
use super::table::TypedTable;
use super::text::{is_blank, typed_lines};
use super::{Reading, prefix, words};

/// The usual sizes of a cluster.
const SIZES: [usize; 2] = [3, 5];

/// A person who types one log means a cluster of one. A server that prints its log hardly is alone.
pub(super) fn check_size(table: &TypedTable, typed: &[String]) -> Result<(), ReadingError> {
    let [row] = &table.rows[..] else {
        return Ok(());
    };
    if !row.text.contains(NIL) && prefix::split(&typed[row.line - 1]).0.is_empty() {
        return Ok(());
    }

    let mut choices = vec![table.choice(ChoiceLabel::OnlyServer)];
    for size in SIZES {
        let mut larger = table.clone();
        let unknown = TypedRow {
            is_down: true,
            ..TypedRow::default()
        };
        larger.rows.resize(size, unknown);
        larger.renumber();
        choices.push(larger.choice(ChoiceLabel::OthersDown(size)));
    }

    Err(ReadingError::from(LogsProblem::OneLog).with_choices(choices))
}

/// For a text that cannot be read, offers its last lines with a field such as `log=[…]`. `None` unless most lines are others.
pub(super) fn offer_last_logs(text: &str) -> Option<ReadingError> {
    let mut lines = Vec::from_iter((1..).zip(typed_lines(text)));
    lines.retain(|(_, line)| !is_blank(line));

    let blocks = lines.chunk_by(|(_, one), (_, next)| shows_log(one) == shows_log(next));
    let block = blocks.rev().find(|block| shows_log(&block[0].1))?;
    if block.len() < 2 || 2 * block.len() >= lines.len() {
        return None;
    }

    let text = join(block.iter().map(|(_, line)| line.trim()), "\n");
    Reading::in_any_form(&text).ok()?;
    let first = block[0].0;
    let last = block[block.len() - 1].0;
    let label = ChoiceLabel::OnlyLogs;
    let question = ReadingError::from(LogsProblem::LogsAmongOutput(first, last));
    Some(question.with_choices(vec![ReadingChoice { label, text }]))
}

fn shows_log(line: &str) -> bool {
    let mut all = tokens(line);
    all.retain(|token| !matches!(token.text, ":" | "="));
    all.windows(2)
        .any(|pair| words::is_log(pair[0].text) && pair[1].text.starts_with('['))
}
