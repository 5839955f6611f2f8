//! Flotilla: a Raft laboratory in a web page.
//!
//! Each module depends only on those above it in this table. All except `ui` are deterministic and do
//! no I/O.
//!
//! | module | content |
//! | --- | --- |
//! | [`catalogue`] | texts in three languages |
//! | [`raft`] | the consensus core: inputs go in, effects and rules come out |
//! | [`recent_vec`] | a vector that forgets its oldest elements |
//! | [`kv`] | the replicated state machine: a key-value store with client sessions |
//! | [`obstacle`] | reasons why a user's action is impossible |
//! | [`sim`] | a simulated cluster: time, network, disks, clients, proxy, chaos |
//! | [`check`] | safety checks, liveness and linearizability |
//! | [`why`] | explanations of a node's state and of waiting requests |
//! | [`measure`] | counters and latencies of a run |
//! | [`words`] | events as sentences: the event log and the narration |
//! | [`scenario`] | scenario files and lessons, their runner and report |
//! | [`export`] | a run as JSON lines, or as a log for ShiViz |
//! | [`trace`] | logs of real clusters, read and played as runs |
//! | [`experiment`] | measurements of one scenario over many seeds |
//! | [`hunt`] | the search for a short scenario that violates a property |
//! | [`timeline`] | any moment of a run, branches, links |
//! | [`inspect`] | all fields of one item, and their changes |
//! | `ui` | the page, only built for the browser |

pub mod catalogue;
pub mod check;
pub mod experiment;
pub mod export;
pub mod hunt;
pub mod inspect;
mod joined;
pub mod kv;
pub mod measure;
pub mod obstacle;
pub mod raft;
pub mod recent_vec;
pub mod scenario;
pub mod sim;
mod sorted;
pub mod timeline;
pub mod trace;
#[cfg(target_arch = "wasm32")]
pub mod ui;
pub mod why;
pub mod words;

// The browser tests share code with `tests`, which uses this library by its name.
#[cfg(all(test, target_arch = "wasm32"))]
extern crate self as flotilla;
#[cfg(all(test, target_arch = "wasm32"))]
#[path = "../tests/in_browser/mod.rs"]
mod in_browser;
