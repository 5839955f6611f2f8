//! Finds the times at which each node stored a log entry, had it on disk, knew that it was committed, and applied it.
//! The run does not store them for every entry, so this module replays it from the last checkpoint without the entry,
//! and skips from checkpoint to checkpoint where nothing changed.

use flotilla_explain::{Explained, Run};
use flotilla_raft::{Entry, LogIndex, NodeId, Term, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

use super::entry;
use crate::{BranchId, Timeline};

/// The stages of an entry on a node: stored, durable, known to be committed, applied.
const STAGES: usize = 4;
const STORED: usize = 0;
const DURABLE: usize = 1;
const COMMITTED: usize = 2;

/// The time and the number of an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventTime {
    pub at: Time,
    /// 0 stands for the start of the run.
    pub event: u64,
}

impl EventTime {
    pub(super) const fn of(world: &World) -> Self {
        Self {
            at: world.now(),
            event: world.events(),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Milestones {
    /// The first node that stored the entry.
    pub proposed: Option<(NodeId, EventTime)>,
    /// The first node that knew that the entry was committed.
    pub committed: Option<(NodeId, EventTime)>,
    /// For each node, the start of each stage: stored, durable, known to be committed, applied.
    pub nodes: Vec<(NodeId, [Option<EventTime>; STAGES])>,
    /// The replay has reached the playhead.
    pub there: bool,
}

/// A replay in search of an entry's stages.
#[derive(Clone, Debug)]
pub struct EntryHistory {
    branch: BranchId,
    index: LogIndex,
    term: Term,
    /// Tells the entry from others with its index and term.
    contents: Option<Entry<SharedCommand>>,
    run: Run,
    /// The tick of the next checkpoint, where the replay tries to skip ahead.
    next_checkpoint: u64,
    nodes: Vec<(NodeId, [Option<EventTime>; STAGES])>,
    /// The first node that stored the entry.
    proposed: Option<(NodeId, EventTime)>,
    /// The last event in which a node lost the entry. Its earlier stages are forgotten.
    lost: u64,
}

impl EntryHistory {
    /// Starts a replay of the current branch. If Log Matching is violated, it follows all entries with this index and term.
    pub fn new(timeline: &Timeline, index: LogIndex, term: Term) -> Self {
        Self::start(timeline, (index, term), None)
    }

    /// Starts a replay that follows only this entry.
    pub fn of_entry(timeline: &Timeline, index: LogIndex, entry: &Entry<SharedCommand>) -> Self {
        Self::start(timeline, (index, entry.term), Some(entry))
    }

    fn start(
        timeline: &Timeline,
        (index, term): (LogIndex, Term),
        contents: Option<&Entry<SharedCommand>>,
    ) -> Self {
        let run = timeline.last_checkpoint_without(&|run| {
            let mut servers = run.world().servers().iter();
            servers
                .any(|server| entry::stages(server, run.witness(), (index, term), contents)[STORED])
        });

        let mut history = Self {
            branch: timeline.branch().id(),
            index,
            term,
            contents: contents.cloned(),
            run,
            next_checkpoint: 0,
            nodes: Vec::new(),
            proposed: None,
            lost: 0,
        };
        // The cluster may start with the entry.
        history.observe();
        history
    }

    /// Tells if this is the history of the entry on the current branch. A replay beyond the playhead is still good
    /// unless it has forgotten stages since then.
    pub fn is_of(&self, timeline: &Timeline, index: LogIndex, term: Term) -> bool {
        (self.branch, self.index, self.term) == (timeline.branch().id(), index, term)
            && timeline.run().world().events() >= self.lost
    }

    /// Like [`Self::is_of`], for a replay from [`Self::of_entry`].
    pub fn is_of_entry(
        &self,
        timeline: &Timeline,
        index: LogIndex,
        entry: &Entry<SharedCommand>,
    ) -> bool {
        self.is_of(timeline, index, entry.term) && self.contents.as_ref() == Some(entry)
    }

    /// Replays at most `most` ticks or skips. Returns `true` at the playhead, or when every node has applied the entry.
    pub fn follow(&mut self, timeline: &Timeline, most: usize) -> bool {
        let end = timeline.moment().tick;
        timeline.update_script(&mut self.run);
        for _ in 0..most {
            let tick = self.run.ticks();
            if tick >= end || self.is_complete() {
                return true;
            }
            if tick >= self.next_checkpoint {
                let kept = timeline.checkpoint_after(tick);
                self.next_checkpoint = kept.map_or(end, |kept| kept.ticks().min(end));
                if let Some(kept) = kept.filter(|kept| kept.ticks() <= end)
                    && !self.has_news(kept)
                {
                    self.run = kept.clone();
                    timeline.update_script(&mut self.run);
                    continue;
                }
            }
            match self.run.advance(Time(u64::MAX)) {
                Advance::Idle => return true,
                Advance::Event => self.observe(),
                Advance::Script => {}
            }
        }
        false
    }

    /// The tick that the replay has reached.
    pub fn ticks(&self) -> u64 {
        self.run.ticks()
    }

    /// The stages up to an event.
    pub fn milestones(&self, event: u64, there: bool) -> Milestones {
        let mut nodes = self.nodes.clone();
        for (_, times) in &mut nodes {
            *times = times.map(|time| time.filter(|time| time.event <= event));
        }

        let committed = nodes
            .iter()
            .filter_map(|&(node, times)| Some((node, times[COMMITTED]?)))
            .min_by_key(|(_, time)| time.event);
        Milestones {
            proposed: self.proposed.filter(|(_, time)| time.event <= event),
            committed,
            nodes,
            there,
        }
    }

    /// Tells if every node has applied the entry.
    fn is_complete(&self) -> bool {
        self.nodes.len() == self.run.world().servers().len()
            && self
                .nodes
                .iter()
                .all(|(_, times)| times.iter().all(Option::is_some))
    }

    fn stages(&self, server: &Server, run: &Run) -> [bool; STAGES] {
        let id = (self.index, self.term);
        entry::stages(server, run.witness(), id, self.contents.as_ref())
    }

    /// Tells if a node has reached another stage in `run`, or has lost the entry.
    fn has_news(&self, run: &Run) -> bool {
        run.world().servers().iter().any(|server| {
            let row = self.nodes.iter().find(|(id, _)| *id == server.id());
            let times = row.map_or([None; STAGES], |(_, times)| *times);
            let reached = self.stages(server, run);
            let mut stages = times.iter().zip(reached);
            has_lost(&times, reached) || stages.any(|(time, reached)| reached && time.is_none())
        })
    }

    fn observe(&mut self) {
        let world = self.run.world();
        let time = EventTime::of(world);
        for server in world.servers() {
            let reached = self.stages(server, &self.run);
            let row = match self.nodes.iter().position(|(id, _)| *id == server.id()) {
                Some(row) => row,
                None if reached[STORED] => {
                    self.nodes.push((server.id(), [None; STAGES]));
                    self.nodes.len() - 1
                }
                None => continue,
            };

            let times = &mut self.nodes[row].1;
            if has_lost(times, reached) {
                // The node may store the entry again later.
                times[STORED] = None;
                times[DURABLE] = None;
                self.lost = time.event;
            }

            for (stage_time, reached) in times.iter_mut().zip(reached) {
                if reached && stage_time.is_none() {
                    *stage_time = Some(time);
                }
            }
            if reached[STORED] && self.proposed.is_none() {
                self.proposed = Some((server.id(), time));
            }
        }
    }
}

/// Tells if the entry has gone from the node's log or disk. A node that crashes and forgets the commit index has not
/// lost the entry.
const fn has_lost(times: &[Option<EventTime>; STAGES], reached: [bool; STAGES]) -> bool {
    times[STORED].is_some() && !reached[STORED] || times[DURABLE].is_some() && !reached[DURABLE]
}
