//! Reads what MIT's tester complains of. Its words have hardly changed since 2016.

use flotilla_raft::{NodeId, NodeSet, Term};

use crate::goroutines::is_panic;

/// Indices are the tester's.
#[derive(Clone, Copy)]
pub(in crate::probe) enum Complaint<'t> {
    Panic,
    /// The servers have not applied this command in time. Without one, the test has hung.
    NoAgreement(Option<&'t str>),
    NoLeader,
    TermsDiffer,
    /// A server leads that must not: a second one in this term, or any.
    ExtraLeader(Option<Term>),
    /// These servers applied different commands at the index.
    Diverged(i64, NodeSet),
    /// The server applied another index than the expected one.
    OutOfOrder(NodeId, Option<i64>),
    BadSnapshot,
    CommitWithoutMajority,
    CommitBeforeStart,
    /// A command gets an index that was in use before a restart.
    LostEntries,
    /// The index that `Start` returned, and the expected one.
    WrongIndex(i64, i64),
    TooManyBytes,
    TooManyRpcs,
    LogTooLarge,
    Unknown,
}

impl<'t> Complaint<'t> {
    pub(super) const fn term(self) -> Option<Term> {
        match self {
            Self::ExtraLeader(term) => term,
            _ => None,
        }
    }

    pub(in crate::probe) fn read(text: &'t str, servers: usize) -> Self {
        // Some students edit the tester's messages.
        let lower = text.to_lowercase();
        let has = |words| lower.contains(words);
        let numbers = |words| lower.split(words).skip(1).filter_map(leading_number);
        let number = |words| numbers(words).next();
        let server = |number: i64| {
            let index = usize::try_from(number)
                .ok()
                .filter(|index| *index < servers);
            index.map(NodeId::from_index)
        };

        // Some students let the tester panic, to get the stacks.
        if is_panic(text) && !has("test timed out") && !has("failed to reach agreement") {
            Self::Panic
        } else if let Some((_, rest)) = text.split_once("one(") {
            Self::NoAgreement(rest.split(") failed").next())
        } else if let Some((start, _)) = text.split_once(" missing in") {
            Self::NoAgreement(start.rsplit(' ').next())
        } else if has("out of order")
            && let Some(id) = number("server ").and_then(server)
        {
            Self::OutOfOrder(id, number("expected index "))
        } else if let Some(index) = number("commit index=")
            .or(number("do not match: index "))
            .or(number("committed for index "))
        {
            Self::Diverged(index, numbers("server=").filter_map(server).collect())
        } else if has("snapshot") {
            Self::BadSnapshot
        } else if let Some((got, expected)) = number("got index ")
            .zip(number("but expected "))
            .or(number(", got ").zip(number("expected index ")))
        {
            Self::WrongIndex(got, expected)
        } else if has("(>1) leaders") {
            Self::ExtraLeader(number("term ").map(super::super::line::term))
        } else if has("expected no leader") || number("expected one leader, got ") > Some(1) {
            Self::ExtraLeader(None)
        } else if has("expected one leader") || has("should be at least 1") {
            Self::NoLeader
        } else if has("disagree on term") || has("term changed too often") || has("rejected start")
        {
            Self::TermsDiffer
        } else if has("but no majority") {
            Self::CommitWithoutMajority
        } else if has("committed before start") {
            Self::CommitBeforeStart
        } else if has("index decreased") {
            Self::LostEntries
        } else if has("too many rpc bytes") {
            Self::TooManyBytes
        } else if has("too many") && has("rpcs") {
            Self::TooManyRpcs
        } else if has("size too large") {
            Self::LogTooLarge
        } else if [
            "agreement",
            "decided for index",
            "timed out",
            "longer than",
            "interrupted",
        ]
        .into_iter()
        .any(has)
        {
            Self::NoAgreement(None)
        } else {
            Self::Unknown
        }
    }
}

fn leading_number(text: &str) -> Option<i64> {
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '-');
    let number: i32 = text[..end.unwrap_or(text.len())].parse().ok()?;
    Some(number.into())
}
