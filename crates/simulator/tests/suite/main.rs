//! Tests the crate from outside. All files form one program, which builds much faster than one for each file.

mod by_hand;
mod crash_points;
mod format;
mod history;
mod intermittent;
mod lab_clients;
mod lease;
mod linearizability;
mod membership;
mod mutants;
mod no_op;
mod random_runs;
mod read_routes;
mod regions;
mod scenarios;
mod world;
