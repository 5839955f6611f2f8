//! The sentences about a violation.

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::check::{Contradiction, Detail};
use flotilla_text::i18n::catalogue;

use super::{InWords, Several};

catalogue! {
    /// The second part of a sentence about a violation.
    pub enum Damage {
        Found(sentence: InWords<Box<Detail>>): "{sentence}";
        WrongResult(sentence: InWords<Box<Contradiction>>, _operation: u64): "{sentence}";
        /// `write` is a key and its value, such as "x=1", here and below.
        StaleValue(server: NodeId, value: String, write: String, _operation: u64):
            "A stale read: {server} replies {value}, although {write} was already saved.";
        StaleNothing(server: NodeId, write: String, _operation: u64):
            "A stale read: {server} finds no value, although {write} was already saved.";
        /// `servers` are a majority that lacks the write.
        Endangered(servers: Several, write: String, _operation: u64):
            "{servers} could now elect a leader without the committed write {write}.";
        StoredLate(index: LogIndex, term: Term):
            "Entry {index} of term {term} was declared committed before a majority had it on disk. Now a majority has it.";
        LostWrite(write: String, _operation: u64): "Your write {write} is lost, although it was saved.";
    }
}
