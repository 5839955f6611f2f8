//! The consensus core: Raft without I/O.
//!
//! A [`Node`] is a value. Its *host*, here the simulator, passes events to it as [`Input`]s. Each step
//! returns [`Effect`]s, which the host carries out, and the [`Rule`]s of the paper that explain them.
//! The host has the clock, the randomness, the network, the disk and the state machine; the core does
//! not know the meaning of its commands.
//!
//! # Example
//!
//! Three servers elect a leader and apply a command. This host's network and disks take no time.
//!
//! ```
//! use std::collections::VecDeque;
//!
//! use flotilla_raft::{
//!     Configuration, Effect, Input, LogIndex, Node, NodeId, NodeSet, Output, Payload, Persistent,
//!     RequestId, Settings, Time,
//! };
//!
//! let voters = NodeSet::first(3);
//! let start = |id| {
//!     let (configuration, disk) = (Configuration::new(voters), Persistent::default());
//!     let mut out = Output::default();
//!     Node::start(id, Settings::default(), configuration, disk, LogIndex::ZERO, &mut out)
//! };
//! let mut servers: Vec<Node<&str>> = voters.iter().map(start).collect();
//! let mut applied = Vec::new();
//!
//! let s1 = NodeId::from_index(0);
//! let write = Input::Propose { request: RequestId(1), command: "x = 1" };
//! // The heartbeat tells the followers that the command is committed.
//! for event in [Input::ElectionTimeout, write, Input::HeartbeatTimeout] {
//!     let mut inputs = VecDeque::from([(s1, event)]);
//!     while let Some((id, input)) = inputs.pop_front() {
//!         let server = &mut servers[id.index()];
//!         let mut out = Output::default();
//!         server.step(Time::ZERO, input, &mut out);
//!         for effect in out.effects {
//!             match effect {
//!                 Effect::Send(message) => inputs.push_back((message.to, Input::Message(message))),
//!                 Effect::Persist(write) => inputs.push_back((id, Input::Durable(write.seq))),
//!                 Effect::Apply { index, .. } => {
//!                     let entry = server.log().get(index).expect("no snapshot covers it");
//!                     if let Payload::Command(command) = entry.payload {
//!                         applied.push(format!("{id}: {command}"));
//!                     }
//!                 }
//!                 // A complete host also sets timers, answers clients and keeps snapshots.
//!                 _ => {}
//!             }
//!         }
//!     }
//! }
//!
//! assert!(servers[0].is_leader());
//! assert_eq!(applied, ["S1: x = 1", "S2: x = 1", "S3: x = 1"]);
//! ```
//!
//! # Figure 2 in the code
//!
//! | box of Figure 2 | rule | file | item |
//! | --- | --- | --- | --- |
//! | State | on all servers | `state.rs` | `State` |
//! | | on leaders | `leader.rs` | `Leader` |
//! | | "updated on stable storage before responding to RPCs" | `durability.rs` | `Durability` |
//! | RequestVote RPC | receiver, 1 and 2 | `election.rs` | `vote_refusal` |
//! | | "at least as up-to-date" | `election.rs` | `log_refusal` |
//! | AppendEntries RPC | receiver, 1: an old term | `follower.rs` | `append_entries` |
//! | | 2: the previous entry | `follower.rs` | `log_mismatch` |
//! | | 3 and 4: delete conflicts, append | `follower.rs` | `store` |
//! | | 5: `leaderCommit` | `commit.rs` | `follow_commit_index` |
//! | All servers | apply committed entries | `commit.rs` | `apply_committed` |
//! | | adopt a higher term | `node.rs` | `adopt_higher_term` |
//! | Followers | respond to RPCs | `node.rs` | `receive` |
//! | | election timeout | `election.rs` | `election_timeout` |
//! | Candidates | start an election, also after a timeout | `election.rs` | `campaign` |
//! | | win with a majority | `election.rs` | `count_vote` |
//! | | yield to a new leader | `follower.rs` | `follow` |
//! | Leaders | send to all upon election | `election.rs` | `become_leader` |
//! | | repeat heartbeats | `replication.rs` | `heartbeat_timeout` |
//! | | append a client's command | `replication.rs` | `propose` |
//! | | send entries from `nextIndex` | `replication.rs` | `replicate_to` |
//! | | on success, update `matchIndex` | `replication.rs` | `follower_matched` |
//! | | on failure, lower `nextIndex` | `replication.rs` | `back_up` |
//! | | commit | `commit.rs` | `commit_rule` |
//!
//! A [`Node`] is a `State` and a [`Role`]. Functions that depend on the role or change it belong to
//! `Node`. The others belong to `State`, and those that only a leader runs take its `Leader` as a
//! parameter.
//!
//! # Beyond Figure 2
//!
//! | addition | source | file | in force |
//! | --- | --- | --- | --- |
//! | A new leader appends a no-op | §8 | `election.rs` | [`Settings::no_op`], by default |
//! | A leader goes back a whole term at once | §5.3 | `replication.rs` | [`Settings::fast_backup`], by default |
//! | A leader sends batches, several at a time | dissertation §10.2.2 | `progress.rs` | always |
//! | A leader writes and sends in parallel | dissertation §10.2.1 | `durability.rs` | unless [`Settings::write_before_send`] |
//! | A leader notices that a follower has lost its disk | ours | `progress.rs` | always |
//! | Membership changes, with learners | §6, dissertation chapter 4 | `membership.rs` | on request |
//! | A leader gives up a change whose learners do not catch up | dissertation §4.2.1 | `membership.rs` | if another change waits |
//! | Servers with a live leader ignore candidates | dissertation §4.2.3 | `quorum.rs` | for candidates without a vote; for all with CheckQuorum or leases |
//! | A stale leader does not count as live | ours | `quorum.rs` | always |
//! | CheckQuorum | dissertation §6.2 | `quorum.rs` | [`Settings::check_quorum`] |
//! | PreVote | dissertation §9.6 | `prevote.rs` | [`Settings::pre_vote`], and for a server that is being removed or may have an old configuration |
//! | Leadership transfer | dissertation §3.10 | `transfer.rs` | on request |
//! | Reads without log entries | dissertation §6.4 | `reads.rs` | on request |
//! | Leases | dissertation §6.4.1 | `lease.rs` | [`Settings::lease`] |
//! | Snapshots | §7, Figure 13 | `snapshot.rs` | [`Settings::snapshot_after`], or on request |
//!
//! # Wrong rules
//!
//! A [`Policy`] changes chosen rules on purpose. The code of these [`RuleChange`]s is in the module `wrong`.
//! To read Raft alone, skip each statement that calls `wrong::…`. The rest is the whole protocol.

#![warn(missing_docs)]
#![expect(clippy::disallowed_macros, reason = "this crate has debug assertions")]

mod commit;
mod configuration;
mod durability;
mod effect;
mod election;
mod follower;
mod leader;
mod lease;
mod log;
mod membership;
mod message;
mod node;
mod observed;
mod persistent;
mod policy;
mod prevote;
mod progress;
mod quorum;
mod reads;
mod replication;
mod rule;
mod settings;
mod shared_vec;
mod snapshot;
mod state;
mod transfer;
mod types;
mod view;
mod wrong;

pub use commit::NextCommit;
pub use configuration::{ChangeRefusal, Configuration, MembershipChange};
pub use effect::{
    Effect, HardState, Input, LogWrite, Output, Refusal, ReplacedLog, RequestId, SnapshotWrite,
    Write, WriteSeq,
};
pub use lease::ClockBound;
pub use log::{Entry, Log, Payload};
pub use message::{AppendResult, Body, InstallResult, Message, MessageKind, SnapshotChunk};
pub use node::{Node, Role};
pub use observed::{ObservedNode, ObservedRole};
pub use persistent::Persistent;
pub use policy::{Policy, RuleChange};
pub use progress::Progress;
pub use reads::{RequestWait, WaitingCounts};
pub use rule::{CountedIn, NoLease, Rule, VoteRefusal};
pub use settings::Settings;
pub use shared_vec::SharedVec;
pub use snapshot::Snapshot;
pub use types::{LogIndex, NodeId, NodeSet, Span, Term, Time};
