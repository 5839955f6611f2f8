//! The values that a statement of the student's code has read, and those from which they come.

use flotilla_text::i18n::{Lang, catalogue};
use itertools::join;

use super::printable;
use super::statements::CodeStep;

/// The recorder writes at most this many statements, and this many operands of each.
const MAX_STATEMENTS: usize = 3;
const MAX_OPERANDS: usize = 8;

/// As a line of the recording has them. Both texts are empty if it has no values.
#[derive(Clone, Copy, Default)]
pub(super) struct RecordedValues<'t> {
    /// The keys of the fields that they come from, such as `applied,snapshot`.
    pub(super) fields: &'t str,
    /// Such as `vote@raft.go:79: isOlder = true | vote@raft.go:78: a < b = true; a = 1`.
    pub(super) text: &'t str,
}

/// The operands of one statement, from a single run of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StatementValues {
    /// The file and the line, such as `raft.go:412`.
    pub source: String,
    /// Each expression with its value.
    pub operands: Vec<(String, String)>,
}

catalogue! {
    /// `source` is a file and a line. `values` is a list such as "`count` → 1, `len(rf.peers)` → 3".
    ValueTexts {
        read(source: &str, values: &str): "The statement at `{source}` read {values}.";
        origin(source: &str, values: &str): "Before that, `{source}` read {values}.";
    }
}

impl RecordedValues<'_> {
    pub(super) fn come_from(self, field: CodeStep) -> bool {
        self.fields.split(',').any(|key| key == field.key)
    }

    /// `true` if a value is this index or a neighbour of it.
    pub(super) fn have(self, index: i64) -> bool {
        let operands = self.statements().into_iter().flat_map(|read| read.operands);
        let mut numbers = operands.filter_map(|(_, value)| value.parse().ok());
        numbers.any(|number| index.abs_diff(number) <= 1)
    }

    /// The statement comes first, and then those from which it has its values.
    pub(super) fn statements(self) -> Vec<StatementValues> {
        let statements = self.text.split(" | ").take(MAX_STATEMENTS);
        statements.filter_map(StatementValues::read).collect()
    }
}

impl StatementValues {
    fn read(text: &str) -> Option<Self> {
        let (place, operands) = text.split_once(": ")?;
        let (_function, source) = place.split_once('@')?;
        let operands = operands.split("; ").take(MAX_OPERANDS).map(|operand| {
            let (expression, value) = operand.rsplit_once(" = ")?;
            Some((printable(expression), printable(value)))
        });
        Some(Self {
            source: printable(source),
            operands: operands.collect::<Option<_>>()?,
        })
    }

    pub(crate) fn sentences(statements: &[Self], lang: Lang) -> Vec<String> {
        let texts = ValueTexts::new(lang);
        let mut sentences = Vec::new();
        for Self { source, operands } in statements {
            let quoted = operands
                .iter()
                .map(|(expression, value)| format!("`{expression}` → {value}"));
            let values = join(quoted, ", ");
            sentences.push(if sentences.is_empty() {
                texts.read(source, &values)
            } else {
                texts.origin(source, &values)
            });
        }
        sentences
    }
}
