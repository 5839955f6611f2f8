//! One run with its playhead. Each place has a [`Session`] of its own, and views read the run only through it.
//!
//! A frame only decides how much simulated time passes. The simulation takes every event up to that
//! time, so the frame rate never changes a run.
//!
//! Each module uses only those before it in this table. A *part* is a struct with the state of one feature. Its methods take
//! the earlier parts that they need as arguments.
//!
//! | module | job |
//! | --- | --- |
//! | [`selection`], [`recorded`], [`names`], [`act`], [`view`] | plain values: what the user does, and what the page draws |
//! | `controls` | the actions that a place allows, and where *Step* stops there |
//! | `counters` | the votes or copies that the picture counts at a candidate or a leader |
//! | `logs`, `clients`, `cluster` | make the views of one run. The part in `clients` chooses the form's client |
//! | `playback` | the run at its playhead, and the moves in time. Every later part borrows it |
//! | `inspector`, `metrics` | the parts that replay the run for these views |
//! | `actions` | changes the run, and has the part for *Undo* |
//! | `decision` | the part for a server's decision and *Let me decide* |
//! | `lesson_card` | the parts of the picture that the open card of a lesson highlights |
//! | `headline`, `timers`, `why` | the parts for the headline, the election timers and *Why?* |
//! | `viewpoint` | the part for *See what S1 knows* |
//! | `open_run` | owns all parts of one run |
//! | `stage` | makes the scene |
//! | `handle` | the [`Session`] itself: the methods that the page calls, the earlier runs, and the lecture |

pub mod act;
mod actions;
mod clients;
mod cluster;
pub(crate) mod controls;
mod counters;
mod decision;
mod handle;
mod headline;
mod inspector;
mod lesson_card;
mod logs;
mod metrics;
pub mod names;
mod open_run;
mod playback;
pub mod recorded;
pub mod selection;
mod stage;
mod timers;
pub mod view;
mod viewpoint;
mod why;

pub use act::{AskedQuestion, DecisionAct, TimerAct, WhyAct};
pub use decision::DecisionView;
pub use flotilla_timeline::share::AUTOMATIC;
pub use handle::Session;
pub use handle::frame_request::FrameRequest;
pub use handle::lecturing::LectureView;
pub(crate) use handle::run_history::is_bare;
pub use headline::ButtonAttention;
pub use playback::deadline::Deadline;
pub use playback::presentation::Presenting;
pub use stage::suspects::told_violation;
pub use view::{FollowUp, NextQuestion, Remedy, RunId, RunView};
