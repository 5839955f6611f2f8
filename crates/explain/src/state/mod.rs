//! Finds the present state of a server, an entry, a message or an operation: "S1 follows S2, the leader of term 3".
//!
//! [`why`] takes a [`World`] at a moment and a [`Subject`], and gives an explanation as data. A forecast that rests on
//! Raft's guarantees is withdrawn where they do not hold (`guarantees`).

mod elections;
mod entries;
mod guarantees;
mod messages;
mod operations;
mod outlook;
mod relevant;
mod unrest;
mod waits;

pub(crate) use elections::ElectionTimes;
pub use elections::{
    ChangeWait, Contender, ElectionWhy, FollowerFacts, FollowerTimer, LeaderFacts, LeaderWhy,
    NodeWhy, UnnoticedChange, Vacancy, VoteWhy,
};
pub use entries::{EntryStatus, EntryWhy, MissingCopies, Uncommitted};
use flotilla_raft::{LogIndex, NodeId, Policy, Term};
use flotilla_simulator::sim::World;
pub(crate) use guarantees::has_guarantees;
pub use messages::{MessageForecast, MessageWhy};
pub use operations::{
    NotTaken, OperationState, OperationWait, OperationWhy, TrueOutcome, UnknownReason, waiting,
};
pub use outlook::Outlook;
pub use unrest::Unrest;
pub(crate) use unrest::{details_of, election_loop, fast_clocks};

use crate::observed::{ObservedRun, Witness};
pub use crate::wording::Lapse;

/// The thing to explain.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// The present leader, or the lack of one.
    Leader,
    /// The role of a server.
    Node(NodeId),
    /// A place in the log of a server.
    Entry { node: NodeId, index: LogIndex },
    /// A message, by its number within the run.
    Message(u64),
    /// A client's operation, by its number within the run.
    Operation(u64),
    /// The vote of `voter` on `candidate`.
    Vote { candidate: NodeId, voter: NodeId },
}

/// An explanation, and the wrong rules that may have led to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Why {
    pub answer: Explanation,
    pub wrong: Policy,
}

impl Why {
    /// Like [`why`], with all that the safety checks know.
    pub(crate) fn in_run(subject: Subject, run: ObservedRun<'_>) -> Option<Self> {
        let ObservedRun {
            world,
            witness,
            monitor,
            ..
        } = run;
        let lapse = Lapse::of_checks(subject, run);
        let are_logs_possible = lapse != Some(Lapse::ImpossibleLogs);
        let mut why = why_after(world, witness, subject, lapse)?;
        match &mut why.answer {
            Explanation::Operation(operation) => {
                operation.stale = monitor.stale_reads().contains(&operation.number);
            }
            Explanation::Entry(entry) if monitor.is_safe() => {
                let outlook = outlook::outlook(world, witness, entry.node, entry.index);
                // From impossible logs follows a way to lose an entry, but no promise.
                entry.set_outlook(
                    outlook.filter(|outlook| are_logs_possible || !outlook.is_promise()),
                );
            }
            _ => {}
        }
        Some(why)
    }

    /// The future of the entry, if the subject is one.
    pub const fn outlook(&self) -> Option<&Outlook> {
        match &self.answer {
            Explanation::Entry(entry) => entry.outlook.as_ref(),
            _ => None,
        }
    }
}

/// An explanation, by its subject.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Explanation {
    Leader(LeaderWhy),
    Node(NodeWhy),
    Entry(EntryWhy),
    Message(MessageWhy),
    Operation(OperationWhy),
    Vote(VoteWhy),
}

/// Explains a subject; `None` if there is no such server, entry, message or operation. The witness must have observed
/// every event of the world.
pub fn why(world: &World, witness: &Witness, subject: Subject) -> Option<Why> {
    why_after(world, witness, subject, None)
}

/// Like [`why`], for a caller that may know of a lapse which the world does not show.
fn why_after(
    world: &World,
    witness: &Witness,
    subject: Subject,
    lapse: Option<Lapse>,
) -> Option<Why> {
    let mut answer = match subject {
        Subject::Leader => Explanation::Leader(elections::leader_why(world, witness, Term::ZERO)),
        Subject::Node(id) => Explanation::Node(elections::node_why(world, witness, id)?),
        Subject::Entry { node, index } => {
            Explanation::Entry(entries::entry_why(world, witness, node, index)?)
        }
        Subject::Message(id) => Explanation::Message(messages::message_why(world, witness, id)?),
        Subject::Operation(number) => {
            Explanation::Operation(operations::operation_why(world, witness, number)?)
        }
        Subject::Vote { candidate, voter } => {
            Explanation::Vote(elections::vote_why(world, witness, candidate, voter)?)
        }
    };
    let wrong = relevant::wrong_rules(&answer, &world.config().raft, witness);
    if let Some(lapse) = lapse.or_else(|| Lapse::of(world, witness)) {
        lapse.withdraw_forecasts(&mut answer);
    }
    Some(Why { answer, wrong })
}
