//! Simulates a cluster of Raft servers, checks it, and explains what it does.
//!
//! A [`scenario::Run`] drives a [`sim::World`]. [`check`], [`metrics`] and [`explain`] observe each event, and [`export`]
//! writes the events for other programs. A run only goes forward: this crate does not know branches, links or the course.
//!
//! The library `flotilla` has an example that [runs a scenario](../flotilla/index.html#run-a-scenario).
//!
//! [`check`] counts the copies on the disks, and so knows which entries are committed in fact. The explanations use that
//! knowledge, and so do the safety checks under changed rules. No verdict depends on [`explain`].
//!
//! # From an event to its explanation
//!
//! Each module of [`explain`] uses only those before it.
//!
//! | module | job |
//! | --- | --- |
//! | `wording` | has the words of sentences, reasons, the event log and Figure 2 |
//! | `observed` | remembers the past that the servers no longer show, and finds the stops of *Step* |
//! | `facts` | decides once how an election stands, who leads, and what became of a request or a membership change. The marks follow from that |
//! | `state` | tells as data how a server, an entry, a message or an operation stands now |
//! | `narration` | chooses the sentences of an event, its headline, and the rows of the story |
//! | `answer` | says why something happened, and finds its causes |
//!
//! A reason about a harm names a `MessageRoute`: the messages that had to get through, and the period in which they had to.
//! The `Chronicle` knows when each fault held. The causes are the actions that began the faults which stood in the way.

pub mod check;
pub mod explain;
pub mod export;
pub mod metrics;
pub mod recent_vec;
pub mod scenario;
pub mod sim;
