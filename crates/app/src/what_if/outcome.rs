//! Repeats a run up to a given time, and notes what the users of its cluster get.

use std::sync::Arc;

use flotilla_explain::facts::{ClientKnowledge, EntryStanding};
use flotilla_explain::observed::RemovedBy;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Term, Time};
use flotilla_simulator::check::{Linearizability, Property};
use flotilla_simulator::metrics::{Standstills, Total};
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_simulator::sim::Outcome;
use flotilla_simulator::sim::kv::Operation;

use super::change::is_repeated;
use crate::session::view::RequestFlaw;

/// A read or a write of the script. Equal values in two runs are the same request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptedRequest {
    pub operation: Operation,
    pub at: Time,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RequestFate {
    Saved,
    /// A read got this value, or a compare-and-set found it instead of the expected one.
    Found(Option<Arc<str>>),
    /// The script of this run lacks the request.
    NotSent,
    /// A leader has declared the write committed, but its client does not know that.
    Unconfirmed,
    /// No leader has declared the write committed, and its client has no reply.
    Stuck,
    /// Another leader's entry has replaced the write's, and its client has no reply.
    Overwritten,
    /// Its leader has lost the entry in another way, and its client has no reply.
    Deleted,
    /// A read has no reply.
    Unanswered,
    Refused,
    /// The server to which it should go does not exist, or too many requests are open.
    Impossible,
    Stale(Option<Arc<str>>),
    Lost,
}

/// The harm to a request, from the least to the greatest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Setback {
    None,
    NoReply,
    NoEffect,
    WrongReply,
}

impl RequestFate {
    pub(super) const fn setback(&self) -> Setback {
        match self {
            Self::Saved | Self::Found(_) | Self::NotSent => Setback::None,
            Self::Unconfirmed => Setback::NoReply,
            Self::Stuck
            | Self::Overwritten
            | Self::Deleted
            | Self::Unanswered
            | Self::Refused
            | Self::Impossible => Setback::NoEffect,
            Self::Stale(_) | Self::Lost => Setback::WrongReply,
        }
    }
}

pub(super) struct RunOutcome {
    /// The violated safety properties. The gravest comes first.
    pub(super) violated: Vec<Property>,
    /// The time at which a failed check of liveness began.
    pub(super) fails_after: Option<Time>,
    /// `None` if the check could not decide.
    pub(super) is_linearizable: Option<bool>,
    /// The fate is `None` if a long load has displaced the request's record.
    pub(super) requests: Vec<(ScriptedRequest, Option<RequestFate>)>,
    pub(super) standstills: Standstills,
    /// The number of a load's operations that succeeded.
    pub(super) served_load: u64,
    /// The number of elections won from the first action on.
    pub(super) new_leaders: u64,
    pub(super) highest_term: Term,
}

/// The number of writes that were saved, and are not lost.
pub fn saved_writes(run: &Run) -> u64 {
    run.tallies().saved_writes() - lost_writes(run)
}

/// The number of writes that were saved, and then lost.
pub(super) fn lost_writes(run: &Run) -> u64 {
    if run.monitor().is_safe() {
        return 0;
    }

    let records = run.world().operations().iter();
    let lost =
        records.filter(|record| RequestFlaw::of(run, record.number) == Some(RequestFlaw::Lost));
    lost.count() as u64
}

pub(super) struct SentRequest {
    request: ScriptedRequest,
    /// `None` if the step was impossible.
    number: Option<u64>,
}

pub(super) struct RepeatedRun {
    pub(super) run: Run,
    /// The time of the first action. What happens earlier is only the luck of the first election.
    from: Time,
    requests: Vec<SentRequest>,
    earlier_leaders: u64,
}

impl RepeatedRun {
    pub(super) fn new(script: &Scenario, from: Time) -> Self {
        let mut script = script.clone();
        script.steps.retain(is_repeated);
        let seed = script.seed;
        let mut run = Run::new(Arc::new(script), seed);
        run.extend();

        Self {
            run,
            from,
            requests: Vec::new(),
            earlier_leaders: 0,
        }
    }

    pub(super) fn next_time(&mut self) -> Time {
        self.run.next_time().unwrap_or(Time(u64::MAX))
    }

    /// Does the next thing that is due by `until`.
    pub(super) fn advance(&mut self, until: Time) -> Advance {
        let position = self.run.steps_taken();
        let operations = self.run.world().operations().len();
        let advance = self.run.advance(until);

        if self.run.steps_taken() > position {
            self.note_step(position, operations);
        }
        let world = self.run.world();
        if advance == Advance::Event && world.now() < self.from {
            self.earlier_leaders = self.run.tallies().total(world, Total::Leaders);
        }
        advance
    }

    /// The run had so many `operations` before the step.
    fn note_step(&mut self, position: usize, operations: usize) {
        let step = &self.run.script().steps[position];
        let Some(operation) = step.verb.operation() else {
            return;
        };

        let was_sent = self.run.world().operations().len() > operations;
        self.requests.push(SentRequest {
            request: ScriptedRequest {
                operation: operation.clone(),
                at: step.at,
            },
            number: was_sent.then_some(operations as u64 + 1),
        });
    }

    /// Nothing may be due before `end`.
    pub(super) fn outcome(&mut self, end: Time) -> RunOutcome {
        self.run.rest_until(end);
        let run = &self.run;
        let world = run.world();

        let mut violated = Vec::new();
        let mut fails_after = None;
        for violation in run.monitor().violations() {
            if violation.property == Property::Liveness {
                fails_after = Some(violation.at);
            } else {
                violated.push(violation.property);
            }
        }
        violated.sort_by_key(|property| !property.is_in_figure_3());

        let is_linearizable = match run.monitor().linearizability() {
            Linearizability::Holds => Some(true),
            Linearizability::Broken(_) => Some(false),
            Linearizability::Undecided { .. } => None,
        };

        let requests = self.requests.iter();
        let requests = requests.map(|sent| (sent.request.clone(), sent.fate(run)));
        let terms = world.servers().iter();
        let terms = terms.map(|server| server.hard_state().current_term);
        RunOutcome {
            violated,
            fails_after,
            is_linearizable,
            requests: requests.collect(),
            standstills: run.tallies().standstills(end),
            served_load: self.served_load(),
            new_leaders: run.tallies().total(world, Total::Leaders) - self.earlier_leaders,
            highest_term: terms.max().unwrap_or_default(),
        }
    }

    fn served_load(&self) -> u64 {
        let world = self.run.world();
        let served_requests = self
            .requests
            .iter()
            .filter_map(|sent| world.operation(sent.number?))
            .filter(|record| matches!(record.outcome, Outcome::Ok(_)));
        world.tally().ok - served_requests.count() as u64
    }

    pub(super) fn sent(&self, request: &ScriptedRequest) -> Option<&SentRequest> {
        self.requests.iter().find(|sent| sent.request == *request)
    }
}

impl SentRequest {
    /// Chooses what to tell: the reply, or else the fate of a write's entry.
    pub(super) fn fate(&self, run: &Run) -> Option<RequestFate> {
        let Some(number) = self.number else {
            return Some(RequestFate::Impossible);
        };
        let standing = run.request_standing(number)?;

        Some(match standing.heard {
            ClientKnowledge::Saved => RequestFate::Saved,
            ClientKnowledge::SavedButLost => RequestFate::Lost,
            ClientKnowledge::Value(value) | ClientKnowledge::Mismatch(value) => {
                RequestFate::Found(value)
            }
            ClientKnowledge::Stale(value) => RequestFate::Stale(value),
            ClientKnowledge::Refused => RequestFate::Refused,
            ClientKnowledge::NoResult(_) => {
                if self.request.operation.is_read() {
                    RequestFate::Unanswered
                } else {
                    Self::fate_of_entry(standing.entry, run)?
                }
            }
        })
    }

    fn fate_of_entry(standing: EntryStanding, run: &Run) -> Option<RequestFate> {
        let witness = run.witness();
        Some(match standing {
            EntryStanding::Forgotten => return None,
            // A committed entry takes effect only when a leader knows that it is committed.
            EntryStanding::Committed(entry)
                if witness.committed_term(entry.index) == Some(entry.term) =>
            {
                RequestFate::Unconfirmed
            }
            EntryStanding::Deleted(_, removal) if matches!(removal.by, RemovedBy::Conflict(..)) => {
                RequestFate::Overwritten
            }
            EntryStanding::Deleted(..) => RequestFate::Deleted,
            EntryStanding::NotAppended
            | EntryStanding::Open(_)
            | EntryStanding::Committed(_)
            | EntryStanding::Superseded(_) => RequestFate::Stuck,
        })
    }
}
