//! Snapshots (§7; dissertation chapter 5). A node replaces the committed beginning of its log by the
//! state of the state machine. A leader sends this state to followers that need dropped entries.
//!
//! The core does not know the content of a snapshot: it gets the bytes from the host
//! ([`Effect::SaveState`]). It drops entries only after the disk has the snapshot that covers them.

use std::collections::VecDeque;
use std::ops::ControlFlow::Continue;
use std::sync::Arc;

use rpds::VectorSync;

use super::configuration::Configuration;
use super::durability::SendAfter;
use super::effect::{Effect, Output, ReplacedLog, SnapshotWrite, WriteSeq};
use super::follower::NO_ROUND;
use super::leader::{Leader, LeaderFlow};
use super::log::Log;
use super::message::{Body, InstallResult, SnapshotChunk};
use super::node::Node;
use super::persistent::Persistent;
use super::rule::Rule;
use super::state::State;
use super::types::{LogIndex, NodeId, Term};
use super::wrong;

/// The state machine as of a committed entry. Clones share the data.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub last_index: LogIndex,
    /// The term of the entry at `last_index`.
    pub last_term: Term,
    /// The configuration as of `last_index`.
    pub configuration: Configuration,
    /// The state machine as the host has serialised it.
    pub data: Arc<[u8]>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct SnapshotState {
    /// The snapshot that the log continues.
    latest: Option<Snapshot>,
    /// The snapshots that are not durable yet. The log still has the entries that they cover.
    writing: VecDeque<(WriteSeq, Snapshot)>,
    /// The last index of the newest snapshot that this node has requested or installed.
    newest_index: LogIndex,
    /// A crash loses these chunks.
    incoming: Option<IncomingSnapshot>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct IncomingSnapshot {
    /// The sender's term, and term and index of the last entry that the snapshot covers. Chunks
    /// belong together if these are equal.
    id: (Term, Term, LogIndex),
    chunks: VectorSync<Arc<[u8]>>,
    bytes: u64,
}

impl SnapshotState {
    pub(super) fn new(latest: Option<Snapshot>) -> Self {
        Self {
            newest_index: last_index(latest.as_ref()),
            latest,
            writing: VecDeque::new(),
            incoming: None,
        }
    }

    pub(super) const fn latest(&self) -> Option<&Snapshot> {
        self.latest.as_ref()
    }

    pub(super) fn last_index(&self) -> LogIndex {
        last_index(self.latest())
    }

    pub(super) fn into_latest(self) -> Option<Snapshot> {
        self.latest
    }

    /// The disk write `seq` contains this snapshot.
    pub(super) fn write_issued(&mut self, seq: WriteSeq, snapshot: Snapshot) {
        self.writing.push_back((seq, snapshot));
    }
}

/// Returns 0 if there is no snapshot.
fn last_index(snapshot: Option<&Snapshot>) -> LogIndex {
    snapshot.map_or(LogIndex::ZERO, |snapshot| snapshot.last_index)
}

impl<C: Clone> Persistent<C> {
    /// Adds a snapshot to the disk and drops the entries that it covers. If the log lacks the
    /// snapshot's last entry, the whole log is useless (§7). An older snapshot than the present one
    /// changes nothing.
    pub fn adopt(&mut self, snapshot: Snapshot) {
        let last = (snapshot.last_index, snapshot.last_term);
        if last.0 <= last_index(self.snapshot.as_ref()) {
            return;
        }
        if self.log.term_at(last.0) == Some(last.1) {
            self.log.compact(last);
        } else {
            self.log = Log::after(last.0, last.1);
        }
        self.snapshot = Some(snapshot);
    }
}

/// Taking snapshots and compacting the log.
impl<C: Clone> State<C> {
    pub(super) fn snapshot_when_due(&mut self, out: &mut Output<C>) {
        let applied = self
            .last_applied
            .0
            .saturating_sub(self.snapshots.newest_index.0);
        if self.settings.snapshot_after > 0 && applied >= self.settings.snapshot_after {
            self.take_snapshot(out);
        }
    }

    /// A snapshot has only committed entries and needs a configuration (§7), which a new server may
    /// not know yet.
    pub(super) fn can_snapshot(&self) -> bool {
        self.last_applied > self.snapshots.newest_index
            && self.last_applied <= self.commit_index
            && !self
                .configuration_at(self.last_applied)
                .members()
                .is_empty()
    }

    pub(super) fn take_snapshot(&mut self, out: &mut Output<C>) {
        let index = self.last_applied;
        if self.can_snapshot() {
            self.snapshots.newest_index = index;
            out.effects.push(Effect::SaveState { index });
        }
    }

    /// The host has serialised the state machine as of `index`.
    pub(super) fn state_saved(&mut self, index: LogIndex, data: Arc<[u8]>, out: &mut Output<C>) {
        if index <= self.snapshots.last_index() {
            // The node has installed a newer snapshot meanwhile.
            return;
        }
        let Some(last_term) = self.log.term_at(index) else {
            return;
        };

        out.rules.push(Rule::TakeSnapshot { index });
        self.snapshot_write = Some(Box::new(SnapshotWrite {
            snapshot: Snapshot {
                last_index: index,
                last_term,
                configuration: self.configuration_at(index),
                data,
            },
            replaced: None,
        }));
    }

    /// "Once a server completes writing a snapshot, it may delete all log entries up through the
    /// last included index, as well as any prior snapshot" (§7). The setting `snapshot_keeps`
    /// spares some entries.
    pub(super) fn compact_log(&mut self, seq: WriteSeq, out: &mut Output<C>) {
        let is_written = |(write, _): &mut (WriteSeq, _)| *write <= seq;
        while let Some((_, snapshot)) = self.snapshots.writing.pop_front_if(is_written) {
            let through = snapshot.last_index;
            let covers = self.log.term_at(through) == Some(snapshot.last_term);
            if covers && through > self.snapshots.last_index() {
                let through = LogIndex(through.0.saturating_sub(self.settings.snapshot_keeps));
                let is_there = |_: &Term| through > self.log.base().0;
                if let Some(term) = self.log.term_at(through).filter(is_there) {
                    self.log.compact((through, term));
                    out.rules.push(Rule::CompactLog { through });
                }
                self.base_configuration = snapshot.configuration;
                self.snapshots.latest = Some(snapshot);
            }
        }
    }
}

/// The leader's side of InstallSnapshot.
impl<C: Clone> State<C> {
    /// Returns `true` if the log no longer has the next entry for this follower.
    pub(super) fn needs_snapshot(&self, leader: &Leader, peer: NodeId) -> bool {
        leader.progress[peer.index()].next_index() < self.log.first_index()
    }

    /// Does nothing if a snapshot is already on its way to the follower.
    pub(super) fn start_snapshot(
        &mut self,
        leader: &mut Leader,
        peer: NodeId,
        out: &mut Output<C>,
    ) {
        let progress = &mut leader.progress[peer.index()];
        if let Some(snapshot) = self.snapshots.latest()
            && progress.outgoing_snapshot().is_none()
        {
            out.rules.push(Rule::SendSnapshot {
                to: peer,
                last_index: snapshot.last_index,
            });
            progress.send_snapshot(snapshot.clone());
            self.send_chunk(leader, peer);
        }
    }

    /// A follower that has been away, or has lost its chunks, should not begin with an obsolete
    /// snapshot. Any other keeps its snapshot, because newer ones could restart a slow transfer for
    /// ever. Returns `true` if the leader has switched to its newest one.
    pub(super) fn renew_snapshot(
        &self,
        leader: &mut Leader,
        peer: NodeId,
        out: &mut Output<C>,
    ) -> bool {
        if let Some(snapshot) = self.snapshots.latest()
            && leader.progress[peer.index()].replace_snapshot(snapshot)
        {
            out.rules.push(Rule::SendSnapshot {
                to: peer,
                last_index: snapshot.last_index,
            });
            return true;
        }
        false
    }

    /// "Leaders always send chunks in order" (Figure 13), each after the answer to the last one.
    pub(super) fn send_chunk(&mut self, leader: &Leader, peer: NodeId) {
        if let Some(sending) = leader.progress[peer.index()].outgoing_snapshot() {
            let body = Body::InstallSnapshot {
                chunk: Box::new(sending.chunk(self.settings.snapshot_chunk)),
                round: leader.reads.round(),
            };
            self.send(SendAfter::HardState, peer, body);
        }
    }

    pub(super) fn install_snapshot_reply(
        &mut self,
        leader: &mut Leader,
        from: NodeId,
        last_index: LogIndex,
        result: InstallResult,
        out: &mut Output<C>,
    ) -> LeaderFlow {
        match result {
            InstallResult::Received { bytes } => {
                let progress = &mut leader.progress[from.index()];
                let is_news = progress.snapshot_received(last_index, bytes);
                let has_lost_chunks = progress
                    .snapshot()
                    .is_some_and(|(last, acked, _)| last == last_index && acked == 0);
                if is_news || (has_lost_chunks && self.renew_snapshot(leader, from, out)) {
                    self.send_chunk(leader, from);
                }
            }
            InstallResult::Matched { match_index } => {
                self.follower_matched(leader, from, match_index, out)?;
                self.replicate_to(leader, from, out);
            }
            InstallResult::Refused => {}
        }
        Continue(())
    }
}

impl<C: Clone> Node<C> {
    /// InstallSnapshot RPC, receiver implementation (§7, Figure 13).
    pub(super) fn install_snapshot(
        &mut self,
        from: NodeId,
        term: Term,
        chunk: SnapshotChunk,
        round: u64,
        out: &mut Output<C>,
    ) {
        let last_index = chunk.last_index;
        let (result, round) = if self.is_stale_leader(term) {
            out.rules.push(Rule::RefuseStaleTerm { from, term });
            (InstallResult::Refused, NO_ROUND)
        } else {
            self.follow(from, out);
            let is_new = last_index > self.commit_index();
            let is_new = wrong::is_new_snapshot(self.policy(), is_new);
            let result = if is_new {
                self.state.store_chunk(from, chunk, out)
            } else {
                self.state.ignore_old_snapshot(from, last_index, out)
            };
            (result, round)
        };

        // Chunks in memory promise nothing, so the answer need not wait for the disk.
        let after = match result {
            InstallResult::Matched { .. } => SendAfter::AllWrites,
            InstallResult::Received { .. } | InstallResult::Refused => SendAfter::HardState,
        };
        let body = Body::InstallSnapshotReply {
            last_index,
            result,
            round,
        };
        self.state.send(after, from, body);
    }
}

/// The follower's side of InstallSnapshot.
impl<C: Clone> State<C> {
    /// The node has already committed all entries that the snapshot covers, so they equal the
    /// leader's.
    fn ignore_old_snapshot(
        &mut self,
        from: NodeId,
        last_index: LogIndex,
        out: &mut Output<C>,
    ) -> InstallResult {
        let commit_index = self.commit_index;
        (self.snapshots.incoming).take_if(|incoming| incoming.id.2 <= commit_index);
        out.rules.push(Rule::IgnoreOldSnapshot {
            from,
            last_index,
            commit_index,
        });
        InstallResult::Matched {
            match_index: commit_index,
        }
    }

    /// "Create new snapshot file if first chunk (offset is 0); write data into snapshot file at given
    /// offset; reply and wait for more data chunks if done is false" (Figure 13).
    fn store_chunk(
        &mut self,
        from: NodeId,
        chunk: SnapshotChunk,
        out: &mut Output<C>,
    ) -> InstallResult {
        let id = (
            self.hard_state.current_term,
            chunk.last_term,
            chunk.last_index,
        );
        let incoming = &mut self.snapshots.incoming;

        // A late first chunk of an older snapshot does not replace a newer one.
        if chunk.offset == 0 && incoming.as_ref().is_none_or(|known| known.id < id) {
            *incoming = Some(IncomingSnapshot {
                id,
                chunks: VectorSync::new_sync(),
                bytes: 0,
            });
        }
        let Some(known) = incoming.as_mut().filter(|known| known.id == id) else {
            return InstallResult::Received { bytes: 0 };
        };

        if chunk.offset == known.bytes {
            known.chunks.push_back_mut(chunk.data.clone());
            known.bytes += chunk.data.len() as u64;
            out.rules.push(Rule::StoreChunk {
                from,
                last_index: chunk.last_index,
                bytes: known.bytes,
                done: chunk.done,
            });
            if chunk.done {
                return self.install_received(chunk, out);
            }
        }
        InstallResult::Received { bytes: known.bytes }
    }

    fn install_received(&mut self, last: SnapshotChunk, out: &mut Output<C>) -> InstallResult {
        let received = self.snapshots.incoming.take();
        let chunks = received.iter().flat_map(|received| received.chunks.iter());
        let snapshot = Snapshot {
            last_index: last.last_index,
            last_term: last.last_term,
            configuration: last.configuration,
            data: chunks.flat_map(|chunk| chunk.iter().copied()).collect(),
        };
        let match_index = snapshot.last_index;
        let has_last = self.log.term_at(match_index) == Some(snapshot.last_term);
        if has_last && match_index > self.commit_index {
            self.keep_log(snapshot, out);
        } else {
            self.replace_log(snapshot, out);
        }
        InstallResult::Matched { match_index }
    }

    /// "If existing log entry has same index and term as snapshot's last included entry, retain log
    /// entries following it" (Figure 13). Then the entries before it are also equal, and the node
    /// can apply them.
    fn keep_log(&mut self, snapshot: Snapshot, out: &mut Output<C>) {
        let last_index = snapshot.last_index;
        out.rules.push(Rule::KeepLog { last_index });
        self.snapshots.newest_index = last_index;
        self.snapshot_write = Some(Box::new(SnapshotWrite {
            snapshot,
            replaced: None,
        }));
        self.follow_commit_index(last_index, last_index, out);
    }

    /// "Discard the entire log; reset state machine using snapshot contents (and load snapshot's
    /// cluster configuration)" (Figure 13).
    fn replace_log(&mut self, snapshot: Snapshot, out: &mut Output<C>) {
        let last_index = snapshot.last_index;
        let last_term = snapshot.last_term;
        out.rules.push(Rule::InstallSnapshot {
            last_index,
            last_term,
            removed: self.log.last_index(),
        });

        let replaced = ReplacedLog {
            snapshot: self.snapshots.latest.replace(snapshot.clone()),
            log: std::mem::replace(&mut self.log, Log::after(last_index, last_term)),
        };
        wrong::keep_conflicting_log(self, &replaced.log);
        // Of the entries on the disk, only the committed ones certainly belong to the new log.
        self.durability.truncated(self.commit_index.next());
        self.snapshots.newest_index = last_index;

        self.base_configuration = snapshot.configuration;
        let configuration = self.configuration_at(self.log.last_index());
        if configuration != self.configuration {
            self.use_configuration(last_index, configuration, out);
        }

        self.commit_index = self.commit_index.max(last_index);
        self.last_applied = self.last_applied.max(last_index);
        out.effects
            .push(Effect::RestoreState(Box::new(snapshot.clone())));

        self.snapshot_write = Some(Box::new(SnapshotWrite {
            snapshot,
            replaced: Some(replaced),
        }));
        self.answer_applied_reads(out);
    }
}
