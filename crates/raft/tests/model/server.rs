//! One server of the model: the Raft core and its disk.

use std::collections::VecDeque;
use std::hash::Hash;

use flotilla_raft::{
    Body, Configuration, Effect, HardState, Input, LogIndex, Message, Node, NodeId, Output,
    Persistent, Role, Term, Time, WriteSeq,
};

use crate::cluster::Bounds;

/// A command is its number, from 1.
pub type Command = u8;

pub const NODES: usize = 3;

/// The time that a write needs to become durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Disk {
    Immediate,
    /// Writes become durable later, in order. A crash loses the pending ones.
    Slow,
}

/// A node with its disk, and a fingerprint that stands for both when states are compared.
#[derive(Clone, Debug)]
pub struct Server {
    node: Node<Command>,
    /// The durable state, and below it the pending writes, each with the state that it will leave.
    /// Only a slow disk needs them.
    durable: Persistent<Command>,
    unsynced: VecDeque<(WriteSeq, Persistent<Command>)>,
    restarts: u8,
    fingerprint: u64,
}

pub fn fingerprint(value: &impl Hash) -> u64 {
    // Stateright hashes whole states with aHash, too. The standard hasher is several times slower.
    ahash::RandomState::with_seeds(1, 2, 3, 4).hash_one(value)
}

impl Server {
    pub fn new(id: NodeId, bounds: &Bounds) -> Self {
        let mut server = Self::start(id, bounds, Persistent::default(), 0);
        server.seal();
        server
    }

    fn start(id: NodeId, bounds: &Bounds, durable: Persistent<Command>, restarts: u8) -> Self {
        let (settings, voters) = (bounds.settings(), bounds.change.voters());
        let configuration = if voters.contains(id) {
            Configuration::new(voters)
        } else {
            Configuration::default()
        };
        let mut out = Output::default();
        let (disk, nothing) = (durable.clone(), LogIndex::ZERO);
        Self {
            node: Node::start(id, settings, configuration, disk, nothing, &mut out),
            durable,
            unsynced: VecDeque::new(),
            restarts,
            fingerprint: 0,
        }
    }

    pub const fn node(&self) -> &Node<Command> {
        &self.node
    }

    pub const fn restarts(&self) -> u8 {
        self.restarts
    }

    pub const fn fingerprint(&self) -> u64 {
        self.fingerprint
    }

    pub fn waits_for_its_disk(&self) -> bool {
        !self.unsynced.is_empty()
    }

    /// Gives the node an input, and returns the messages that it sends.
    pub fn takes(&mut self, input: Input<Command>, disk: Disk) -> Vec<Message<Command>> {
        let mut sent = Vec::new();
        self.step(input, &mut sent);
        while disk == Disk::Immediate && self.waits_for_its_disk() {
            self.sync(&mut sent);
        }
        self.seal();
        sent
    }

    /// Makes the oldest pending write durable, and returns the messages that the node then sends.
    pub fn syncs(&mut self) -> Vec<Message<Command>> {
        let mut sent = Vec::new();
        self.sync(&mut sent);
        self.seal();
        sent
    }

    /// Crashes, and restarts from the durable state.
    pub fn restarts_with(&mut self, bounds: &Bounds) {
        let durable = std::mem::take(&mut self.durable);
        *self = Self::start(self.node.id(), bounds, durable, self.restarts + 1);
        self.seal();
    }

    fn sync(&mut self, sent: &mut Vec<Message<Command>>) {
        if let Some((seq, durable)) = self.unsynced.pop_front() {
            self.durable = durable;
            self.step(Input::Durable(seq), sent);
        }
    }

    fn step(&mut self, input: Input<Command>, sent: &mut Vec<Message<Command>>) {
        let mut out = Output::default();
        // Time stands still. The core needs it only to decide whether it has heard a leader
        // recently, and the settings switch that off.
        self.node.step(Time::ZERO, input, &mut out);
        for effect in out.effects {
            match effect {
                Effect::Send(message) => sent.push(message),
                Effect::Persist(write) => {
                    let holds = Persistent {
                        hard_state: HardState {
                            current_term: self.node.current_term(),
                            voted_for: self.node.voted_for(),
                        },
                        snapshot: self.node.snapshot().cloned(),
                        log: self.node.log().clone(),
                    };
                    self.unsynced.push_back((write.seq, holds));
                }
                // The properties read `last_applied`, timers may fire at any time, and there are no
                // waiting clients or reads.
                _ => {}
            }
        }
    }

    fn seal(&mut self) {
        let unsynced: Vec<_> = self.unsynced.iter().map(|(_, holds)| holds).collect();
        self.fingerprint = fingerprint(&(&self.node, &self.durable, unsynced, self.restarts));
    }

    /// The term on the disk, which never decreases.
    fn durable_term(&self) -> Term {
        match self.unsynced.front() {
            None => self.node.current_term(),
            Some(_) => self.durable.hard_state.current_term,
        }
    }

    /// `true` if this answer can never have an effect on the server again.
    ///
    /// A node ignores answers of earlier terms. Answers of its own term matter only to a candidate
    /// or leader of that term. A follower cannot become either, because campaigning begins a later
    /// term.
    pub fn has_no_use_for(&self, answer: &Message<Command>) -> bool {
        let term = self.durable_term();
        let of_this_term = self.unsynced.is_empty() && answer.term == term;
        match (&answer.body, self.node.role()) {
            (Body::RequestVoteReply { .. } | Body::AppendEntriesReply { .. }, _)
                if answer.term < term =>
            {
                true
            }
            (Body::RequestVoteReply { granted }, Role::Candidate { votes }) => {
                of_this_term && (!granted || votes.contains(answer.from))
            }
            (Body::RequestVoteReply { .. }, _)
            | (Body::AppendEntriesReply { .. }, Role::Follower | Role::PreCandidate { .. }) => {
                of_this_term
            }
            (Body::PreVoteReply { campaign_term, .. }, _) => {
                answer.term <= term && *campaign_term <= term
            }
            _ => false,
        }
    }

    /// `true` if the server will only refuse this request, whenever it arrives. That holds in the
    /// last term: for a request of an earlier term, and for a request for a vote that it has
    /// already cast. (It has already answered the candidate that got the vote.)
    pub fn can_only_refuse(&self, request: &Message<Command>, last_term: Term) -> bool {
        self.durable_term() == last_term
            && self.unsynced.is_empty()
            && match request.body {
                Body::RequestVote { .. } => {
                    request.term < last_term || self.node.voted_for().is_some()
                }
                Body::AppendEntries { .. } => request.term < last_term,
                _ => false,
            }
    }

    /// `true` if a refusal of its `request` can never affect this server. The server must be in the
    /// last term. It could take a refused AppendEntries for a current one, so in that case it must
    /// also be unable to lead again.
    pub fn learns_nothing_from_refusals(
        &self,
        request: &Message<Command>,
        last_term: Term,
    ) -> bool {
        let follows = matches!(self.node.role(), Role::Follower | Role::PreCandidate { .. });
        self.durable_term() == last_term
            && self.unsynced.is_empty()
            && (follows || matches!(request.body, Body::RequestVote { .. }))
    }
}
