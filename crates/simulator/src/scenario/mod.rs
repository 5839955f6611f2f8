//! Scenarios: files that describe a cluster, the steps that act on it, and the expected results.
//!
//! [`parse`] turns the text of a file into a [`Scenario`], a [`Runner`] simulates it, and a [`Report`] sums up the run.

mod expect;
mod figure;
mod format;
pub mod lesson;
mod placed_clients;
mod recorded;
mod report;
mod resolve;
mod runner;
mod script;
pub mod settings;
mod start_flaw;
mod verb;

pub use expect::{all_hold, role};
pub use figure::{DecisionKind, FigureChart, FigureLook, FigureQuestion, FigureRuns, FigureScript};
pub use format::{
    Error, LectureScript, MAX_CAPTION_CHARS, MAX_DURATION, MAX_ERRORS, MAX_FILE_BYTES,
    MAX_LECTURE_RUNS, MAX_LOAD_CLIENTS, MAX_LOAD_KEYS, MAX_RUN_BRANCHES, MAX_STEPS, MAX_STOPS,
    MAX_TEXT_BYTES, MAX_TITLE_CHARS, MAX_VALUE_CHARS, MAX_VOTERS, Panel, RawTable, RawValue,
    RunScript, StopScript, VerbKey, change_named, decimal, duration, is_figure, is_lecture, parse,
    probability, quoted, verb_name, with_comments_of, with_until, write,
};
pub use recorded::RecordedCluster;
pub use report::{FailureReport, NodeReport, OpsReport, Report, ViolationReport};
pub use resolve::RoleHolders;
pub use runner::condition::{ConditionOutcome, TimedCondition};
pub use runner::{ActionSource, Advance, BareRun, Failure, Observer, RunState, Runner};
pub use script::{
    ByNode, Expectation, ExpectedFact, ExpectedLeader, ExpectedRole, Fact, InFlight, LIVE_TITLE,
    Links, NodeSelector, NodeWord, OpCounts, Scenario, Selector, Step, Stretch, Verb,
};
pub use start_flaw::StartFlaw;
pub use verb::Target;
