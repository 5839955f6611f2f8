//! Collects the errors in a trace, and remarks on what the reader skipped or assumed. Each is
//! reported once, however many lines it concerns.

use flotilla_simulator::scenario::MAX_ERRORS;
use flotilla_text::i18n::catalogue;
use itertools::join;

use super::{FileError, SourceLine};

catalogue! {
    pub enum RemarkText {
        Fields(names: String): "Flotilla ignored these unknown fields: {names}.";
        Events(names: String): "Flotilla does not know these event names, and used only the state in their lines: {names}.";
        Messages(names: String):
            "Flotilla ignored these unknown message types: {names}. Use the names from the paper, such as `AppendEntries` and `RequestVoteReply`, or those of etcd.";
        Replies(names: String): "Flotilla ignored these replies, because they have neither `success` nor `voteGranted`: {names}.";
        Undirected:
            "Flotilla ignored this `msg` and any like it. The line's `name` must begin with `Send` at the sender, or with `Receive` at the receiver.";
        NoEvent: "This line has a `nid`, but neither a `name` nor a state. Flotilla ignored it and any like it.";
        Unfinished: "Flotilla ignored the last line, because it is incomplete.";
        /// `pairs` is a list such as "`0` = `Follower`, `2` = `Leader`".
        Roles(pairs: String):
            "The roles are printed as numbers or unknown words. Flotilla inferred their meaning from how the servers start and hold elections: {pairs}.";
        FromZero:
            "The commit index is -1, so this program numbers its entries from 0. The verdict uses the program's indices, but events and explanations count from 1.";
        Addresses:
            "A command contains a memory address. Addresses differ from server to server, so Flotilla does not compare them. Print the command's content instead.";
        Late:
            "This line comes from a server that an earlier test left running. Flotilla ignored it and any like it.";
        Parallel(option: &'static str):
            "These tests ran in parallel and their lines are mixed, so Flotilla cannot check them. Run one test at a time with `{option}`.";
        Mixed:
            "Several clusters print at the same time and use the same server names, so Flotilla cannot check them. Run one test at a time, and let only one cluster print.";
        OtherFailure(quote: String, count: usize):
            "A test failed with `{quote}`, but Flotilla cannot match it to a run. If the test prints events, run it with `-v`, so that the log shows where it begins."
            | "{count} tests failed, the first with `{quote}`, but Flotilla cannot match them to runs. If the tests print events, run them with `-v`, so that the log shows where each begins." for count;
        LeadsInTermZero:
            "A server is the leader in term 0. That term has no election, so Flotilla treats the server as a follower in that term.";
        Restart:
            "The commit index goes back to the start of the log, so Flotilla assumes that the server restarted. To make restarts explicit, print a line named `InitState` whenever a server starts.";
        MidUpdate:
            "This line seems to be printed in the middle of an update. For it and any like it, Flotilla used the server's state before or after that update.";
        /// `fields` is a list such as "term = `currentTerm`, vote = `votedFor`".
        ReadFields(name: String, fields: String): "Flotilla read these fields of `{name}`: {fields}.";
        Corrections: "To correct a field, record again with an option such as `--field term=myTerm`.";
        /// `reason` is in English.
        NoStates(reason: String): "Flotilla recorded only the messages, and checked only the rules that they show. {reason}";
        /// `meaning` is a word such as "vote".
        LacksField(meaning: &'static str): "Flotilla found no field for `{meaning}`, and skipped the rules that need it.";
        RefutedField(meaning: &'static str): "The field for `{meaning}` disagrees with the messages, so Flotilla skipped the rules that need it. If that field is the right one, check where your code sets it and sends it.";
        UnlockedField(meaning: &'static str):
            "Your code often changes the field for `{meaning}` without the lock of `Raft`, so Flotilla skipped the rules that need it. Hold that lock for each change, or name your lock with `--field lock=NAME`.";
        UnknownRpc(method: String): "Flotilla does not understand all fields of the RPC `{method}` and its reply, and skipped the rules that may depend on them.";
        NothingSaved: "A run persists nothing, so Flotilla did not check there that replies wait for the disk.";
        LongRun: "A run is too long. Flotilla checked only its first 32 MB.";
        NestedTest: "A test runs inside another test, or beside it. Flotilla checked the run only up to that point; run one test at a time.";
        OmittedRuns(passed: i64, failed: i64): "The recording has no room for {passed} passed and {failed} failed runs, so Flotilla did not check them.";
        LongMessages: "The messages carry so many entries that the picture leaves out the later long ones. The rules saw them all.";
        EarlyFailure: "A test failed before it started a server.";
        NoServers(test: String): "`{test}` started no server that Flotilla could record. Since 2026 the servers are a program of their own, so record `make`, which rebuilds it.";
        TermsFromZero: "Your first election has the term 0, but the paper's has the term 1. So the report and the picture show each term one higher.";
        /// `reason` is the compiler's message.
        NoStatements(reason: String): "Flotilla names only functions and no statements, because your code does not compile with the recorder's marks: {reason}";
        /// `reason` is the compiler's message.
        NoValues(reason: String): "Flotilla shows no values of your variables, because your code does not compile with the calls that note them: {reason}";
    }
}

/// A note on lines that are no error, with the first of them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceRemark {
    pub line: SourceLine,
    pub text: RemarkText,
}

/// The places where a name can be unknown.
#[derive(Clone, Copy)]
pub(super) enum UnknownName {
    Field,
    Event,
    Message,
    Reply,
}

/// Number of unknown names that a remark lists, and number of characters of each.
const LISTED: usize = 50;
/// Only a damaged recording has this many different remarks.
const MAX_REMARKS: usize = 500;

#[derive(Default, Debug)]
pub(super) struct Problems {
    /// Each with the number of further lines of its file that have the same error.
    errors: Vec<(FileError, u32)>,
    remarks: Vec<TraceRemark>,
    /// The first line and the names, by [`UnknownName`].
    unknown: [(SourceLine, Vec<String>); 4],
}

impl Problems {
    pub(super) fn error(&mut self, (file, error): FileError) {
        let same = self
            .errors
            .iter_mut()
            .find(|((of, earlier), _)| *of == file && earlier.message == error.message);
        match same {
            Some(((_, first), more)) => *more += u32::from(first.line != error.line),
            None => self.errors.push(((file, error), 0)),
        }
    }

    pub(super) const fn error_count(&self) -> usize {
        self.errors.len()
    }

    pub(super) fn remark(&mut self, line: SourceLine, text: RemarkText) {
        if self.remarks.len() < MAX_REMARKS
            && !self.remarks.iter().any(|remark| remark.text == text)
        {
            self.remarks.push(TraceRemark { line, text });
        }
    }

    pub(super) fn unknown(&mut self, line: SourceLine, place: UnknownName, name: &str) {
        let name = &name[..name.floor_char_boundary(LISTED)];
        let (first, names) = &mut self.unknown[place as usize];
        if names.is_empty() {
            *first = line;
        }
        if names.len() <= LISTED && !names.iter().any(|known| known == name) {
            names.push(name.to_owned());
        }
    }

    pub(super) fn into_errors(self) -> Vec<FileError> {
        let mut errors = Vec::new();
        for ((file, mut error), more) in self.errors {
            match more {
                0 => {}
                1 => error.message += " (and on 1 more line)",
                _ => error.message += &format!(" (and on {more} more lines)"),
            }
            errors.push((file, error));
        }

        errors.sort();
        errors.truncate(MAX_ERRORS);
        errors
    }

    pub(super) fn into_remarks(mut self) -> Vec<TraceRemark> {
        use RemarkText::{Events, Fields, Messages, Replies};

        let texts = [Fields, Events, Messages, Replies];
        for ((line, names), text) in self.unknown.into_iter().zip(texts) {
            if names.is_empty() {
                continue;
            }
            let quoted = names
                .iter()
                .enumerate()
                .map(|(position, name)| match position {
                    LISTED => "…".to_owned(),
                    _ => format!("`{}`", name.escape_debug()),
                });
            let text = text(join(quoted, ", "));
            self.remarks.push(TraceRemark { line, text });
        }
        self.remarks
    }
}
