//! Checks that what users stored with earlier versions still opens, and that their commands give the same facts.
//!
//! If one of these tests fails, mend the product. Change an expectation only if the earlier result was wrong.
//!
//! | here | content |
//! | --- | --- |
//! | `files` | files that earlier versions saved or read |
//! | `commands.json` | commands to run in `files`, with their exit codes and the facts that they print |
//! | `rules.json` | the clause and the verdict of each change to a rule |
//! | `typed-logs.json` | typed texts with their right logs |
//! | `visits.json` | links, addresses and stored values, which `crates/app/tests/visits/stored.rs` opens |
//! | `slides.txt` | the addresses of all slides, which the same test file opens |

#![cfg(not(target_arch = "wasm32"))]

mod commands;
mod typed_logs;
