//! Decides from the logs of a small cluster who can win, which entries are safe, and whether the logs can occur.
//!
//! This crate does not know the simulator, and runs nothing.
//!
//! The answers are exact for Raft without membership changes, snapshots and lost disks. Every server handles the terms
//! in rising order, so a history can be sorted by term. In each term either nothing happens, or there is one
//! [`TermHistory`]:
//!
//! 1. A server wins. It can win if a majority, itself included, is not more up to date than it.
//! 2. It appends any number of entries, possibly none: the paper's §5 has no no-op.
//! 3. Each other server gets any prefix of the leader's log. A prefix that the server already has changes nothing, and
//!    any other prefix becomes its log.
//!
//! Answers about the future assume that no earlier term is still at work: there is no stale leader, no candidate that
//! can still win, no entry in flight, and no write that is not yet on disk.

mod elections;
mod fates;
mod future;
mod history;
mod impossibility;
mod logs;
mod past;

pub use elections::{Election, RefusedVote};
pub use fates::{EntryVerdict, Fate, FateGroup, fates};
pub use history::{Claim, History, TermHistory, history_for};
pub use impossibility::{Impossibility, LostElection};
pub use logs::{EntryId, GivenLog, Logs, MAX_SERVERS};
pub use past::Possibility;
pub use {
    fates::groups as fate_groups,
    impossibility::contradiction,
    logs::{rank, shared_len},
    past::term_without_leader,
};
