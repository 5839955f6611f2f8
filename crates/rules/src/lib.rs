//! Answers the question "what if this rule of Raft were different?".
//!
//! A [`Clause`] is one of Raft's rules, and [`definition`] describes a change to it. A [`RuleSet`] has some changes and
//! the sizes of the quorums. Its [`Judgement`] has a verdict, a reason, and a [`Demonstration`]: a run with a caption
//! for each step, and the same run under Raft's rules.
//!
//! This crate starts no threads and has no clock. A search is a future that yields after every run, so the page can draw.

mod address;
mod answer;
mod argument;
mod catalogue;
mod demonstration;
mod judge;
mod plain_rule;
mod premise;
mod quorums;
mod resize;
mod rule_set;
mod sentence;
mod stops;
mod story;
mod wording;

pub use address::{NamedRules, rules_address};
pub use answer::{answer_with_rules, quote_rules};
pub use argument::{ProofDamage, THEOREMS, Theorem, gist};
pub use catalogue::{ChangeDefinition, changes_of, definition};
pub use demonstration::{Demonstration, Fork};
pub use flotilla_simulator::clause::{Clause, ClauseGroup};
pub use judge::{Judgement, JudgingProgress, RuleVerdict, SEARCH_RUNS};
pub use plain_rule::plain_rule;
pub use premise::Premise;
pub use quorums::QuorumSizes;
pub use rule_set::{RuleSet, RuleSetError, SLOW_DISK};
pub use sentence::{StorySentence, sentences};
pub use stops::{DemonstrationStop, omission};
pub use story::{StepCaption, Story, StoryEnding};
pub use wording::ChangedRule;
