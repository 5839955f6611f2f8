//! Simulates a cluster of Raft servers, and checks it.
//!
//! A [`scenario::Runner`] takes the steps of a scenario, and drives a [`sim::World`]. [`check`] and [`metrics`] see each
//! event, and so does the run's [`scenario::Observer`]. A [`scenario::BareRun`], which hunts and measurements
//! use, has no observer. The crate `flotilla-explain` has an observer that puts the run in words.
//!
//! A run only goes forward: this crate knows no branches or links. It parses the lesson of a scenario file, but
//! `flotilla-course` plays it. The library `flotilla` has an example that
//! [runs a scenario](../flotilla/index.html#run-a-scenario).
//!
//! [`check`] counts the copies on the disks, and so knows which entries are committed in fact. The explanations use that
//! knowledge, and so do the safety checks under changed rules.

pub mod check;
pub mod clause;
pub mod metrics;
pub mod recent_vec;
pub mod scenario;
pub mod sim;
