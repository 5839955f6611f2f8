//! Tests the crate from outside. All files form one program, which builds much faster than one for each file.

mod explanations;
mod own_raft;
mod trace;
