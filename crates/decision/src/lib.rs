//! Tells how a server decided: its input, the checks of Figure 2 with their values, what changed, and what it sends.
//!
//! A run stores none of this. [`Decisions`] replays a copy of the run, and makes each [`Decision`] from the server before
//! and after an event, and from the rules that the core reported. So an event that nobody looks at costs nothing.
//!
//! Each check has two results: the one that Raft demands for the compared values, and the one that the core reported. They
//! differ only if the user has changed a rule.
//!
//! A [`Deed`] is the short form: what the server did, such as "granted its vote", and how important that is. It needs no
//! replay, so the log of a real cluster has deeds, too.
//!
//! The page's session chooses the decision to show. It draws its [`DecisionMark`] in the logs, and asks its [`Quiz`].
//! [`HopVerdicts`] has the decisions of all events that one press of *Step* plays, one for each row of the logs.

mod changes;
mod check;
mod checks;
mod decision;
mod deed;
mod dilemma;
mod headline;
mod hop;
mod mark;
mod quiz;
mod repair;
mod replay;
mod transition;
mod verdict;
mod wording;

pub use changes::VariableChange;
pub use check::{Office, Operands, Refinement, RuleCheck, Ruling};
pub use decision::Decision;
pub use deed::{Deed, DeedVerb, PriorState, TurningPoint};
pub use dilemma::{ComparedValue, Dilemma, check_figure};
pub use headline::told_by;
pub use hop::HopVerdicts;
pub use mark::{DecisionMark, MarkSpot};
pub use quiz::{Quiz, QuizAnswer, QuizQuestion};
pub use repair::{LogRepair, RepairStep};
pub use replay::Decisions;
pub use transition::{DecisionInput, Outgoing};
pub use verdict::{RowVerdict, VerdictKind};
