//! Shares the cores between two lists of checks. With more processes than cores, the same work takes more processor time.

use std::process::Command;
use std::{env, thread};

use crate::process::command;

#[derive(Clone, Copy)]
pub enum Cores {
    All,
    Half,
}

impl Cores {
    /// A Cargo that compiles and tests on these cores, unless the user's environment names another number.
    pub fn cargo(self) -> Command {
        let mut cargo = command("cargo");
        if let Self::Half = self {
            let all = thread::available_parallelism().map_or(1, usize::from);
            for name in ["CARGO_BUILD_JOBS", "RUST_TEST_THREADS"] {
                if env::var_os(name).is_none() {
                    cargo.env(name, all.div_ceil(2).to_string());
                }
            }
        }
        cargo
    }
}
