//! The errors and questions of the reader.

use flotilla_text::i18n::{Lang, Translated, catalogue, paragraph, say};
use itertools::Itertools;

use super::table::TypedTable;
use super::text::{as_typed, quoted_list, typed_lines};
use super::{
    MAX_ENTRIES, MAX_FIRST_INDEX, MAX_LAST_INDEX, MAX_LINES, MAX_SERVERS, MAX_TERM, MAX_TEXT_BYTES,
    names, note, words,
};

/// An error, or a question if it has choices.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadingError {
    pub problem: Box<LogsProblem>,
    /// From 1; `None` if the problem concerns the whole text.
    pub line: Option<usize>,
    pub choices: Vec<ReadingChoice>,
    /// The pieces of the text that are neither names nor terms.
    left_out: Vec<String>,
}

impl From<LogsProblem> for ReadingError {
    fn from(problem: LogsProblem) -> Self {
        Self {
            problem: Box::new(problem),
            line: None,
            choices: Vec::new(),
            left_out: Vec::new(),
        }
    }
}

/// A [`ReadingChoice`] in words.
pub struct OfferedReading<'a> {
    pub label: String,
    pub text: &'a str,
    /// A sentence that quotes what `text` lacks of the typed text, beyond what the label says.
    pub drops: Option<String>,
}

impl ReadingError {
    /// Makes the error a question with these answers.
    pub(super) fn with_choices(self, choices: Vec<ReadingChoice>) -> Self {
        Self { choices, ..self }
    }

    pub(super) const fn is_question(&self) -> bool {
        !self.choices.is_empty()
    }

    /// Quotes the text as it was typed.
    pub(super) fn quoting(mut self, text: &str) -> Self {
        if let LogsProblem::NotATerm(word) = &mut *self.problem {
            *word = as_typed(word, text);
        }
        self
    }

    /// Completes the error from the `table` at which the reading of `text` stopped.
    pub(super) fn explained(mut self, table: &TypedTable, text: &str) -> Self {
        if self.is_question() {
            self.left_out = note::left_out(table, &typed_lines(text), &[]);
        }
        if let Some(problem) = better_advice(&self, table, text) {
            *self.problem = problem;
        }
        self.quoting(text)
    }

    /// A refusal ends with an example of the form to type.
    pub fn say(&self, lang: Lang) -> String {
        let mut sentences = vec![self.problem.say(lang)];
        if !self.is_question() && !self.problem.has_example() {
            sentences.push(say!(lang, "Type one line for each server, such as “S1: 1 1 2”. Keep any commands: “S1: (1,x) (1,y) (2,z)”."));
        }

        if let LogsProblem::TwoCommands(.., further) = &*self.problem
            && let pairs = further.get(lang)
            && !pairs.is_empty()
        {
            sentences.push(say!(lang, "Your answer also holds for {pairs}.", pairs));
        }
        paragraph(sentences, lang)
    }

    pub fn offers(&self, lang: Lang) -> impl Iterator<Item = OfferedReading<'_>> {
        self.choices.iter().map(move |choice| {
            let kept = spaced_words(&choice.text);
            let mut dropped = self.left_out.clone();
            dropped.retain(|piece| !kept.contains(&spaced_words(piece)));
            let quotes = quoted_list(&dropped, lang);
            OfferedReading {
                label: choice.label.say(lang),
                text: &choice.text,
                drops: (!dropped.is_empty()).then(|| say!(lang, "This drops {quotes}.", quotes)),
            }
        })
    }
}

/// The words and numbers of a text, each between two spaces.
fn spaced_words(text: &str) -> String {
    format!(" {} ", words::split(text).join(" "))
}

/// A more exact problem, where the usual message would not help with this text.
fn better_advice(error: &ReadingError, table: &TypedTable, text: &str) -> Option<LogsProblem> {
    if *error.problem == LogsProblem::Numbering {
        return names::server_without_row(table, text).map(LogsProblem::UnreadLog);
    }

    let rows = || table.rows.iter();
    let row = rows().find(|row| Some(row.line) == error.line)?;
    let has_high_index = rows()
        .filter_map(|row| row.last)
        .any(|(_, index)| index > MAX_LAST_INDEX);

    if *error.problem == LogsProblem::BadLastEntry && has_high_index {
        Some(LogsProblem::LastIndexTooHigh)
    } else if *error.problem == LogsProblem::BadHeading && row.entries.len() == 1 {
        Some(LogsProblem::LoneIndex)
    } else {
        None
    }
}

/// An answer to a question of the reader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadingChoice {
    pub label: ChoiceLabel,
    /// The whole text, written so that it has this reading.
    pub text: String,
}

catalogue! {
    pub enum LogsProblem {
        Empty: "Type one log on each line, as the terms of its entries: 1 1 2.";
        TooLong:
            "This text is above the limit of {kilobytes} kB or {lines} lines. Keep only the logs.", kilobytes = MAX_TEXT_BYTES / 1_000, lines = MAX_LINES;
        TooManyServers(count: usize):
            "The text has {count} logs, but the limit is {limit}. Put each log on one line.", limit = MAX_SERVERS;
        TooManyEntries(count: usize):
            "This log has {count} entries, but the limit is {limit}. Leave out the beginning that all logs share.", limit = MAX_ENTRIES;
        TermTooHigh(term: u64):
            "Term {term} is above the limit of {limit}. If you meant several terms, separate them with spaces. Otherwise use lower terms.", limit = MAX_TERM;
        FirstIndexTooHigh:
            "The first index is above the limit of {limit}. Subtract the same number from every index; the answers stay the same.", limit = MAX_FIRST_INDEX;
        NotATerm(word: String): "“{word}” is not a term. A term is a number such as 2.";
        Hole: "This log has a gap before an entry. A Raft log has no gaps, so give every entry a term.";
        BadHeading: "Use a single heading line with consecutive indices: index 10 11 12.";
        MissingHeading:
            "These logs leave out their beginning. Add a line with the indices of the entries: index 10 11 12.";
        NameTwice(name: String): "{name} has two logs. Give each server one.";
        HeadingOrLog: "Is the first line a heading of indices, or a log?";
        BlankLine: "Is the blank line a server with an empty log?";
        MissingName: "This line has no name, but others have one. Is it the log of another server?";
        NamesOrTerms: "Is the first number of each line the server's number, or a term?";
        DigitsOrTerm(number: u64): "Is each digit of {number} an entry?";
        Pairs: "Each entry has two numbers. Which one is the term?";
        TermZero: "Terms begin at 1, as in the paper. What does 0 mean here?";
        IndexZero: "Indices begin at 1, as in the paper. Should Flotilla renumber yours to begin at 1?";
        Numbering: "Flotilla numbers the servers consecutively: S1, S2 and so on. How should it number yours?";
        BadLastEntry:
            "This line seems to give the end of a log. Write that as “S1: last term 3, last index 5”, with a term from 1, an index from 1 to {limit}, and no heading of indices. For an empty log, both are 0.", limit = MAX_LAST_INDEX;
        UnclearColumns:
            "It is not clear which numbers of this line stand under which heading. Put | between the columns, or remove the headings and all but the logs.";
        RowsOrColumns: "Is each column of this table a server, or each row?";
        /// `headings` are those of the columns that have numbers.
        WhichColumn(headings: String): "What are the numbers under “{headings}”?";
        ExtraColumn: "One column of this table has whole logs. Are the numbers in the other columns entries, too?";
        OtherName(name: String): "“{name}” is unlike the other names. Is this line the log of a server?";
        NumberOfName(name: String): "Is the number after “{name}” the server's number, or a term?";
        /// `entries` are most likely the log.
        StrayNumbers(entries: String): "This line has other numbers beside “{entries}”. Are they entries, too?";
        WordsForLog(words: String): "This line has “{words}” in place of a log. What does that mean?";
        OnePairEach: "Each server has one pair of numbers. What are they?";
        MayBeDown(servers: String): "Does this line mark {servers} as down?";
        IndicesOrTerms:
            "The numbers of each log count up, like indices. If they are indices, type the term of each entry instead.";
        /// `words` are a word and a number, such as "term 5".
        NumberBesideWord(words: String): "Is the number in “{words}” an entry of the log?";
        TwoParts(left: String, right: String): "“{left}” and “{right}” stand apart. Which part is the log?";
        IndicesOrLog(numbers: String): "Is “{numbers}” a heading of indices, or a log?";
        HeadingHole: "This heading has an empty cell above some entries. Give each column its index: index 1 2 3.";
        MissingTerms: "These entries have no terms, and every answer depends on them.";
        /// `one` and `other` are servers, here and below.
        TwoCommands(one: Box<str>, first: Box<str>, other: Box<str>, second: Box<str>, index: u64, term: u64, _further: Translated):
            "At index {index}, {one} stores “{first}” and {other} stores “{second}”, both from term {term}. If these are different commands, the logs violate Log Matching and cannot occur. Do they mean the same?";
        TwoStarts(one: String, first: u64, other: String, second: u64):
            "The entries of {one} seem to begin at index {first}, and those of {other} at index {second}. Type every log from the same index. To see who can win, the end of each log is enough: “S1: last term 3, last index 25”.";
        CommandOrIndex(number: u64, entry: String):
            "Is {number} in “{entry}” a command? If it is an index, the logs begin at different indices. Then type every log from the same index.";
        LastIndexTooHigh:
            "A last index is above the limit of {limit}. Subtract the same number from each last index; the same servers can win. For example, type “S1: last term 7, last index 25” for index 3000025.", limit = MAX_LAST_INDEX;
        Range(range: String): "“{range}” seems to be a range of servers. List them instead, as in “S1, S2, S3: down” or “S1, S2, S3: 1 1 2”.";
        OneLog: "This is the log of one server, but the answers depend on all logs. Add a line for each other server, or choose: how many servers are there?";
        LogsAmongOutput(first: usize, last: usize): "Lines {first} to {last} show logs, and the other lines seem to tell of events. Should Flotilla read only these logs?";
        LoneIndex: "This line seems to belong to a single entry, but Flotilla needs each whole log on one line.";
        UnreadLog(server: String):
            "Flotilla has found no log for {server}. If the text gives that log, type it on a line of its own, such as “S1: 1 1 2”. Otherwise, how should Flotilla number the servers?";
        StatusField(name: String):
            "“{name}” appears twice, so it seems to be a field of a status report. Type only the end of each server's log, such as “S1: last term 3, last index 80”.";
        ListForEach(servers: String): "This line names {servers}, and has as many lists. Does each server have a list of its own?";
        /// `quotes` is a list of quoted pieces of the typed text.
        Ignored(quotes: Translated):
            "Flotilla has read only the logs, and ignores this text, which may change the answers: {quotes}. If it adds a server or an entry, type that into the logs. Otherwise confirm them.";
        LoneTerms: "This row of terms belongs to no server.";
    }
}

impl LogsProblem {
    pub(super) fn ignored(pieces: Vec<String>) -> Self {
        let pieces = Vec::from_iter(pieces.into_iter().unique());
        Self::Ignored(Translated::new(move |lang| quoted_list(&pieces, lang)))
    }

    pub(super) fn at(self, line: usize) -> ReadingError {
        ReadingError {
            line: Some(line),
            ..self.into()
        }
    }

    /// `true` if its message shows what to type.
    const fn has_example(&self) -> bool {
        matches!(
            self,
            Self::Empty
                | Self::BadLastEntry
                | Self::TwoStarts(..)
                | Self::LastIndexTooHigh
                | Self::Range(_)
                | Self::StatusField(_)
        )
    }
}

catalogue! {
    /// The label of a choice.
    #[derive(Copy)]
    pub enum ChoiceLabel {
        Heading: "It is a heading";
        Log: "It is a log";
        EmptyLog: "It is an empty log";
        Spacing: "Ignore blank lines";
        Continuation: "It continues the line before";
        Names: "It is the server's number";
        Term: "It is one term";
        Digits: "Each digit is an entry";
        FirstNumber: "The first number";
        SecondNumber: "The second number";
        NoEntry: "0 means no entry";
        RaiseTerms: "Add 1 to every term";
        RaiseIndices: "Add 1 to every index";
        Renumber: "Number them from S1";
        AddEmptyLogs: "Give the missing servers empty logs";
        AddDown: "The missing servers are down";
        Down: "The server is down, and its log is unknown";
        LeaveOut: "Leave out this line";
        LeaveOutOthers: "Leave out the other numbers";
        Entries: "All numbers are entries";
        OnlyLogColumn: "Only that column has entries";
        FirstColumn: "The first of these columns is the log";
        LastColumn: "The last of these columns is the log";
        ColumnsAreServers: "Each column is a server";
        RowsAreServers: "Each row is a server";
        LastTermAndIndex: "The term and the index of the last entry";
        LastIndexAndTerm: "The index and the term of the last entry";
        TwoEntries: "A log of two entries";
        MarkDown: "Yes, mark as down";
        IgnoreDown: "No, ignore it";
        Terms: "They are terms";
        NotAnEntry: "No, it belongs to the word";
        AnEntry: "Yes, it is an entry";
        LeftPart: "The left part";
        RightPart: "The right part";
        SameCommand: "They mean the same";
        Command: "It is a command";
        ListForEach: "Yes, each list is one log";
        SharedLog: "No, they have the same log";
        OnlyServer: "There is only this one";
        OthersDown(count: usize): "There are {count}, and the others are down";
        OnlyLogs: "Read only these logs";
        TheseLogs: "These logs are the whole cluster";
    }
}
