//! Counts what happens in a run: fired rules of the paper's Figure 2, messages, committed entries and operations.
//!
//! [`Tallies`] are the counts up to one moment. Every run carries its own, so they go back in time with the run.
//! [`Metrics`] are the history of these counts and of further values in a branch, with one value for each [`CELL`] of
//! time in which it changed. [`BinnedMetrics`] summarises a part of that history for a plot.

mod availability;
mod bin_edges;
mod commits;
mod csv;
mod firings;
mod history;
mod latency;
mod line;
mod plot;
mod series;
mod service;
mod standstill;
mod tallies;

pub use availability::can_commit;
pub use csv::{MetricsCsv, totals_csv};
pub use firings::Firings;
pub use history::{CELL, Latency, Metric, Metrics};
pub use latency::{Percentiles, Sample, TimedWait, ends_wait};
pub use line::{FigureBox, FigureLine, LineResult};
pub use plot::{Bin, BinnedMetrics, LastBin};
pub use standstill::Standstills;
pub use tallies::{Tallies, Total, Traffic};
