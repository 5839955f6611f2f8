//! Keeps the commands of log entries. Lines may give them for some entries and not for others, so
//! an entry without a command gets the first one that any line gave for its index and term.

use std::collections::{BTreeMap, HashSet};

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::sim::{LogChange, RecordedCommand, Recording};

use super::clues::ClueText;
use super::event::PrintedLog;

/// Number of bytes that a sentence quotes of a command.
const QUOTED_BYTES: usize = 60;
/// The functions of the manual cut a command to this length.
const CUT_CHARACTERS: usize = 40;

/// A command as a node printed it, and as it is compared.
#[derive(Clone, Debug)]
struct OwnCommand {
    printed: RecordedCommand,
    compared: RecordedCommand,
}

#[derive(Default, Debug)]
pub(super) struct ClusterCommands {
    /// The commands that each node has printed, by index from 1. May be shorter than its log.
    nodes: BTreeMap<NodeId, Vec<Option<OwnCommand>>>,
    /// The first command for each index and term, with the node that printed it.
    firsts: BTreeMap<(LogIndex, Term), (RecordedCommand, NodeId)>,
    /// The texts in `firsts`.
    texts: HashSet<RecordedCommand>,
    /// `Some(true)` if the first two nodes with the same entry printed it alike.
    prints_alike: Option<bool>,
    /// Set when the last line printed a command otherwise than an earlier line.
    pub(super) doubt: Option<ClueText>,
    /// Set when the last line printed the words of this entry's command in another order.
    pub(super) reordered: Option<(LogIndex, Term)>,
}

impl ClusterCommands {
    /// Adds the commands to a `change` that has led to the log `terms`. An entry that keeps its term
    /// and gets another command is a change, too.
    pub(super) fn follow(
        &mut self,
        node: NodeId,
        terms: &[Term],
        printed: Option<&PrintedLog>,
        change: Option<LogChange>,
    ) -> Option<LogChange> {
        let mut stored = std::mem::take(self.nodes.entry(node).or_default());
        let mut changed = change.as_ref().map(|change| change.first.0 as usize - 1);
        stored.truncate(changed.unwrap_or(usize::MAX));

        if let Some(log @ PrintedLog::From { commands, .. }) = printed
            && !commands.is_empty()
        {
            stored.resize(terms.len(), None);
            // A wiped log ignores its line, so it may be shorter.
            let places = log.last() as usize - commands.len()..terms.len();
            for (place, command) in places.zip(commands) {
                let Some(printed) = command else {
                    continue;
                };
                if stored[place]
                    .as_ref()
                    .is_some_and(|old| old.printed == *printed)
                {
                    continue;
                }
                let printed = printed.clone();

                let entry = (LogIndex(place as u64 + 1), terms[place]);
                let compared = self.compared(node, entry, &printed);
                let before = stored[place].as_ref().map(|old| &old.compared);
                if *before.unwrap_or(&self.firsts[&entry].0) != compared {
                    changed = Some(place.min(changed.unwrap_or(place)));
                }
                stored[place] = Some(OwnCommand { printed, compared });
            }
        }

        let change = changed.map(|place| LogChange {
            first: LogIndex(place as u64 + 1),
            terms: terms[place..].to_vec(),
            commands: stored
                .iter()
                .skip(place)
                .map(|command| Some(command.as_ref()?.compared.clone()))
                .collect(),
        });
        self.nodes.insert(node, stored);
        change
    }

    /// Returns the entry's first text if `printed` is the same command in another form, as when a
    /// leader prints an object and its followers print what they decoded.
    fn compared(
        &mut self,
        node: NodeId,
        entry: (LogIndex, Term),
        printed: &RecordedCommand,
    ) -> RecordedCommand {
        let Some((first, owner)) = self.firsts.get(&entry) else {
            self.firsts.insert(entry, (printed.clone(), node));
            self.texts.insert(printed.clone());
            return printed.clone();
        };
        if Recording::is_no_op(first) || Recording::is_no_op(printed) {
            return printed.clone();
        }

        if *owner != node {
            self.prints_alike.get_or_insert(first == printed);
        }
        if first == printed {
            return first.clone();
        }

        // The text of another entry shows that the node has put an entry in the wrong place.
        let is_misplaced = self.texts.contains(printed);
        let has_other_form =
            || self.prints_alike == Some(false) && !punctuation(first).eq(punctuation(printed));
        let has_same_words = sorted_words(first) == sorted_words(printed);
        if is_misplaced || !(has_same_words || has_other_form()) {
            return printed.clone();
        }

        // The order matters in `transfer alice bob`, and does not in a set. The text cannot tell which it is.
        let keeps_order = words(first).eq(words(printed)) || fields(first) == fields(printed);
        if has_same_words && !keeps_order {
            self.reordered = Some(entry);
        }

        self.doubt = Some(ClueText::PrintedOtherwise(
            node,
            entry.0,
            quote(printed),
            *owner,
            quote(first),
        ));
        first.clone()
    }

    pub(super) fn into_table(self) -> BTreeMap<(LogIndex, Term), RecordedCommand> {
        let firsts = self.firsts.into_iter();
        firsts
            .map(|(entry, (command, _))| (entry, command))
            .collect()
    }
}

fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || c == '-'
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| !is_in_word(c))
        .filter(|word| !word.is_empty())
}

fn sorted_words(text: &str) -> Vec<&str> {
    let mut words = Vec::from_iter(words(text));
    words.sort();
    words
}

/// Each name before `:` or `=`, with the words up to the next name. They are sorted, because a map has no order.
fn fields(text: &str) -> Vec<Vec<&str>> {
    const AFTER_NAME: [char; 2] = [':', '='];

    let mut fields = Vec::new();
    let mut field = Vec::new();
    for part in text.split_inclusive(AFTER_NAME) {
        field.extend(words(part));
        if let Some(name) = field.pop_if(|_| part.ends_with(AFTER_NAME)) {
            fields.push(std::mem::replace(&mut field, vec![name]));
        }
    }
    fields.push(field);
    fields.sort();
    fields
}

/// The first brackets and quotes of a text. A text may be cut after them.
fn punctuation(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|&c| "{[(<\"'".contains(c)).take(2)
}

/// Replaces addresses as Go, Python and Rust print them (`0xc000012345`), and Java (`Put@1b6d3586`).
pub(super) fn without_addresses(text: &str) -> String {
    let is_cut = text.chars().count() == CUT_CHARACTERS;
    let mut text = text.to_owned();
    for (mark, digits) in [("0x", 9..=16), ("@", 6..=8)] {
        if !text.contains(mark) {
            continue;
        }
        let mut parts = text.split(mark).peekable();
        let mut plain = parts.next().unwrap_or_default().to_owned();
        while let Some(part) = parts.next() {
            let rest = part.trim_start_matches(|c: char| c.is_ascii_hexdigit());
            let is_whole = digits.contains(&(part.len() - rest.len()))
                && !rest.starts_with(char::is_alphanumeric);
            let is_last = is_cut && rest.is_empty() && parts.peek().is_none();
            plain += mark;
            plain.extend(if is_whole || is_last {
                ["…", rest]
            } else {
                ["", part]
            });
        }
        text = plain;
    }
    text
}

/// The start of a command, in backticks.
pub(super) fn quote(command: &str) -> String {
    let (shown, rest) = command.split_at(command.floor_char_boundary(QUOTED_BYTES));
    let shown = shown.replace(char::is_control, " ").replace('`', "'");
    format!("`{shown}{}`", if rest.is_empty() { "" } else { "…" })
}
