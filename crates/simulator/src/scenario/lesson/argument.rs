//! The cards of an argument: a step that readers attack, and a puzzle that they cannot solve.

use super::Phrase;
use crate::check::Property;
use crate::scenario::script::Expectation;
use crate::sim::Config;

/// One claim of an argument. The card's run shows the claim, and each attack replays that run with other rules.
#[derive(Clone, Debug)]
pub struct ProofStep {
    pub claim: Phrase,
    /// The names of the clauses and properties from which the claim follows.
    pub rests_on: Vec<String>,
    /// The card's own run plays until this is true.
    pub until: Option<Expectation>,
    /// A state in which the claim is false.
    pub fails: Expectation,
    /// After the claim has failed, the run goes on until this property is violated.
    pub harm: Property,
    /// A step has at least one.
    pub attacks: Vec<Attack>,
}

/// A change that readers can try against a [`ProofStep`].
#[derive(Clone, Debug)]
pub struct Attack {
    pub line: u32,
    pub config: Config,
    /// Empty if the wording of the wrong rule describes the change.
    pub text: Phrase,
    /// Why the claim survives the change. It may be empty.
    pub why: Phrase,
}

/// A picture in which readers try to build what Raft rules out.
#[derive(Clone, Debug)]
pub struct Puzzle {
    pub kind: PuzzleKind,
    pub ask: Phrase,
    /// The ids of the steps that defeat a log whose last term is lower than the entry's, equal to it, and higher.
    pub defeated_by: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PuzzleKind {
    /// Two majorities without a shared server.
    Majorities,
    /// A log that lacks a committed entry and wins an election.
    RivalLog,
}

impl PuzzleKind {
    /// Every kind with its name in a file.
    pub(crate) const ALL: [(&str, Self); 2] = [
        ("majorities", Self::Majorities),
        ("rival-log", Self::RivalLog),
    ];
}
