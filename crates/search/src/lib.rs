//! Runs one scenario with many seeds, to measure it or to find a safety violation.
//!
//! [`experiment`] measures a scenario. [`hunt`] draws random faults until a run violates a property, and shrinks that run.
//! The library `flotilla` has an example that [hunts](../flotilla/index.html#hunt-for-a-counterexample).
//!
//! This crate starts no threads and has no clock: its callers spread the seeds over the cores, and decide when to stop.

pub mod experiment;
pub mod hunt;
