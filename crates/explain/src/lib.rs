//! A run in words: what happened, and why.
//!
//! A [`Run`] is the simulator's runner with an [`Explainer`] that sees each event. [`Explained`] has the methods that
//! read the explanations. Nothing here changes what a cluster does, and no verdict depends on it.
//!
//! # From an event to a sentence
//!
//! Suppose that you crash the leader, and S2 wins the next election.
//!
//! 1. The deciding vote reaches S2. After that event, the runner calls the [`Explainer`].
//! 2. [`observed`] remembers what the servers forget: who voted for S2, and why its timer ran out.
//! 3. [`narration`] finds what there is to tell, and takes each fact from [`facts`]. Here that is a [`Line`](wording::Line)
//!    about the new leader. The most important sentence of an event becomes the headline, and the story collects them all.
//! 4. A sentence is a typed value. It gets its words from [`wording`] only when it is shown, in the reader's language.
//! 5. The headline has a [`WhyQuestion`](answer::WhyQuestion). [`Explained::answer`] answers it in the run at that event,
//!    with typed reasons, a rule of the paper, and causes. An earlier event is one cause with its own question, so
//!    *Why?* leads back to your crash.
//!
//! Once only heartbeats are left, the cluster is *at rest*. Then a
//! [`RestingHeadline`](narration::RestingHeadline) tells what came of the last action, by comparing the run with
//! its state before that action. The [`Situation`](narration::Situation) of the cluster follows.
//!
//! To explain a timeout or a stuck write, an answer names a `MessageRoute`: the messages that had to get through, and when.
//! The `Chronicle` knows when each crash, cut and delay was in effect. The causes are the actions that began those faults
//! which blocked the route at that time.
//!
//! # Modules
//!
//! Each module uses only those before it.
//!
//! | module | job |
//! | --- | --- |
//! | [`wording`] | has the words of sentences, reasons, steps and the event log |
//! | [`export`] | writes the events for other programs |
//! | [`observed`] | remembers the past that the servers no longer show, and finds the stops of *Step* |
//! | [`facts`] | decides once how an election stands, who leads, and what became of a request or a membership change. The marks follow from that |
//! | [`state`] | describes the present state of a server, an entry, a message or an operation, as data |
//! | [`narration`] | chooses the sentences of an event, its headline, and the rows of the story |
//! | [`answer`] | says why something happened, and finds its causes |

pub mod answer;
mod explained;
mod explainer;
pub mod export;
pub mod facts;
mod further_answers;
pub mod narration;
pub mod observed;
mod period;
pub mod state;
pub mod wording;

pub use explained::Explained;
pub use explainer::{Explainer, Run};
pub use further_answers::further_answers;
