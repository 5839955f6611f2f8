//! Tells how a server decided: its input, the checks of Figure 2 with their values, what changed, and what it sends.
//!
//! A run stores none of this. [`Decisions`] replays a copy of the run, and makes each [`Decision`] from the server before
//! and after an event, and from the rules that the core reported. So an event that nobody looks at costs nothing.
//!
//! A check has two rulings. The one that Raft demands follows from the compared values. The actual one comes from the
//! core, and only a changed rule makes them differ.
//!
//! A [`Deed`] says what the server did, and how much that matters. It needs no copy of the world, and recordings have deeds, too.
//!
//! The page's session chooses the decision to show. It draws its [`DecisionMark`] in the logs, and asks its [`Quiz`].
//! All decisions of one hop stand in the rows of the logs together, as [`HopVerdicts`].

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
