//! Time travel in a simulated Raft cluster: a user can go to any moment of a run, change something
//! there, and compare the two branches. Runs are deterministic, so a [`Timeline`] stores only
//! occasional copies of a run, and reaches any other moment by simulating forward from one of them.
//! [`share`] packs a run with its branches into a link. This crate does not know the clock, the
//! course or the page.
//!
//! The library `flotilla` has an example that [goes back in time](../flotilla/index.html#go-back-in-time).
//!
//! # Words
//!
//! - A **run** ([`Run`](flotilla_explain::Run)) is a simulated cluster, its **world**, that follows
//!   a **script** ([`Scenario`](flotilla_simulator::scenario::Scenario)): settings, a seed, and timed **steps**
//!   such as "crash S1". A **live** script has no end.
//! - A **user step** is one that [`Timeline::act`] added. The other steps come from a scenario file.
//! - An **event** is one change of the world, such as a delivery, a timeout or a crash.
//! - A **tick** is one advance of a run: an event, or a step that leaves the world unchanged. Ticks
//!   count from 1, and "at tick 5" means just after the fifth. They are no unit of time: between
//!   ticks the run **rests**, and only its clock moves.
//! - A [**moment**](Moment) is a tick and a simulated time.
//! - A [**branch**](Branch) is one script, with a record of the part that has been simulated. A
//!   user step in the past **forks** a new branch, and the old one keeps its future.
//! - The **playhead** is the current moment of the **shown** branch.
//! - A **checkpoint** is a stored clone of a run. Clones share most of their memory.
//! - A **segment** is a range of ticks in the search index. Its length doubles whenever the index is
//!   full. Searches skip segments without a matching event.
//! - A **journey** is the simulation behind a jump of the playhead. [`Timeline::seek`] and similar methods
//!   only start it; the caller then repeats [`Timeline::work`], which simulates a limited number of
//!   ticks, so that the page stays responsive and can show progress.
//! - **Weight** estimates memory, in units of about 100 bytes.
//!
//! # Files
//!
//! Start with `timelines`, `branch` and `journey`.
//!
//! | file | content |
//! | --- | --- |
//! | `timelines` | [`Timeline`]: playing, acting, forking, switching branches |
//! | `moves` | its methods that start, continue and stop a journey |
//! | `removal` | its methods that take a user step out of a script, and put it back |
//! | `journey` | the simulation towards a moment, and the search for an event |
//! | `moment` | [`Moment`] |
//! | `branch` | [`Branch`], which records every new tick |
//! | `checkpoints` | the checkpoints of one branch, which thin out with age |
//! | `budget` | the memory limit for the checkpoints of all branches |
//! | `mark` | the kinds of events that a user can search for |
//! | `segments` | the search index of a branch |
//! | `lanes` | the role of each node over time |
//! | `leader_spans` | who leads, and in which term |
//! | `incidents` | the requests and faults |
//! | `episodes` | the topics of the narration over time |
//! | `tempo` | the automatic playback speed |
//! | [`spacetime`] | the data of a space-time diagram |
//! | [`inspect`] | all fields of one item, and their changes |

mod branch;
mod budget;
mod checkpoints;
mod episodes;
mod incidents;
pub mod inspect;
mod journey;
mod lanes;
mod leader_spans;
mod mark;
mod moment;
mod moves;
mod removal;
mod segments;
pub mod share;
pub mod spacetime;
mod tempo;
mod timelines;

pub use branch::{Branch, BranchId, ForkPoint, LabSender, TakenStep};
pub use checkpoints::Granularity;
pub use episodes::Episode;
pub use incidents::{Incident, IncidentKind, MemberChange, ServerFault};
pub use journey::{Direction, EventFilter, JourneyProgress, SearchTarget};
pub use lanes::{LaneChange, LaneState};
pub use leader_spans::LeaderSpan;
pub use mark::{Mark, MarkKind, MarkKinds};
pub use moment::Moment;
pub use removal::RemovedAct;
pub use tempo::Tempo;
pub use timelines::{BRANCHES_MAX, PlayOutcome, Timeline};
