//! Tests the crate from outside. All files form one program, which builds much faster than one for each file.

mod by_hand;
mod chaos;
mod crash_points;
mod exports;
mod format;
mod history;
mod lab_clients;
mod lease;
mod linearizability;
mod membership;
mod mutants;
mod mutants_in_chaos;
mod no_op;
mod outlook;
mod requests;
mod rules;
mod scenarios;
mod why;
mod world;
