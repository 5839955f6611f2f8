//! Tests the crate from outside. All files form one program, which builds much faster than one for each file.

mod corner_cases;
mod exports;
mod mutants_in_chaos;
mod outlook;
mod requests;
mod rules;
mod why;
mod wrong_rules;
