//! Turns the lines of one run into a trace, and finds the violations that depend on how they are read.
//!
//! The trace is the likeliest reading: it has all repairs, and the roles as `numbering` has guessed
//! them. Each other reading drops one of these assumptions. A violation is certain only if every
//! reading shows it.

use std::sync::Arc;

use flotilla_raft::{ObservedRole, Time};
use flotilla_simulator::check::{Detail, Property, Violation};
use flotilla_simulator::scenario::{Advance, BareRun};
use flotilla_simulator::sim::Observed;
use flotilla_text::i18n::catalogue;

use super::event::TraceEvent;
use super::names::NodeNames;
use super::repair::RepairedLine;
use super::resolve::Resolver;
use super::{FileError, LocatedViolation, Trace, Verdict, sources};

/// Number of events between two pauses. They take a few milliseconds.
const SLICE_EVENTS: usize = 1 << 10;

catalogue! {
    /// The assumption on which a possible violation rests. It follows the sentence on that violation.
    pub enum Assumption {
        Finished(line: u32):
            "This holds only if line {line} shows a finished update. The server's next lines undo it, so Flotilla plays the run without it. To be sure, print only at the end of each update.";
        Unfinished(line: u32):
            "This holds only if line {line} and others like it were printed in the middle of an update, as Flotilla assumes. To be sure, print only at the end of each update.";
        Roles: "This holds only if Flotilla has guessed correctly which role is the leader. To be sure, print the roles by name.";
        EntriesPrinted:
            "This holds only if the followers print each change of their logs. They print new entries only with a new commit index, so a call is probably missing where they store entries.";
        WordOrder: "This holds only if the order of the words in a command matters. Both commands have the same words.";
        Vouched(line: u32): "This holds only if the log shows everything that led to line {line}.";
    }
}

/// A violation that the log shows under one reading, and not under another.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PossibleViolation {
    pub located: LocatedViolation,
    pub assumption: Assumption,
}

impl Trace {
    /// Notes a violation that the replay does not show, because it assumes the opposite. The event 0 is the start.
    pub(super) fn add_possible(
        &mut self,
        event: u64,
        property: Property,
        detail: Detail,
        assumption: Assumption,
    ) {
        let suspects = detail.suspects();
        let last = self.recording.events[..event as usize].last();
        let node = last.and_then(|last| match last.what {
            Observed::Node { node, .. } => Some(node),
            Observed::Lost(_) | Observed::Partition(_) => None,
        });
        let violation = Violation {
            property,
            at: last.map_or(Time::ZERO, |last| last.at),
            event,
            detail,
        };

        let located = LocatedViolation {
            violation,
            line: self.line_of(event),
            node,
            writes: Vec::new(),
            cause: None,
            suspects,
            difference: None,
            has_copies: false,
        };
        self.hidden.push(PossibleViolation {
            located,
            assumption,
        });
    }
}

pub(super) struct Readings<'r, P> {
    pub(super) names: &'r NodeNames,
    /// Gets the number of events that all readings have resolved.
    pub(super) pause: P,
    pub(super) done: usize,
    /// Number of entries in the traces that take no room in the text.
    pub(super) derived: u64,
}

impl<P: AsyncFnMut(usize)> Readings<'_, P> {
    pub(super) async fn trace(
        &mut self,
        events: &[TraceEvent],
        repairs: &[RepairedLine],
    ) -> Result<Trace, FileError> {
        let (mut trace, derived) = self.resolve(events).await?;
        self.derived += derived;

        let as_printed = |is_undone: fn(&RepairedLine) -> bool| {
            let mut lines = events.to_vec();
            for repair in repairs.iter().rev().filter(|repair| is_undone(repair)) {
                lines[repair.position] = repair.printed.clone();
            }
            lines
        };

        let mut other_readings = Vec::new();
        if let Some(first) = repairs.iter().map(|repair| repair.printed.line.line).min() {
            other_readings.push((as_printed(|_| true), Assumption::Unfinished(first)));
        }
        if events
            .iter()
            .any(|event| event.role_label.is_some() && event.leads())
        {
            let mut lines = events.to_vec();
            for line in &mut lines {
                line.role = Some(ObservedRole::Follower);
            }
            other_readings.push((lines, Assumption::Roles));
        }

        // A violation is certain only if every reading shows it.
        for (lines, assumption) in other_readings {
            let shown = self.violations(lines).await;
            for property in Property::ALL {
                if !shown
                    .iter()
                    .any(|located| located.violation.property == property)
                {
                    trace.disputes.push((property, assumption.clone()));
                }
            }
        }

        if sources::prints_only_commits(events) {
            let shown = self.violations(events.to_vec()).await;
            if shown
                .iter()
                .any(|located| matches!(located.violation.detail, Detail::TooFewKeep(..)))
            {
                trace
                    .disputes
                    .push((Property::CommitStability, Assumption::EntriesPrinted));
            }
        }

        // A repair that is only a guess may hide a violation.
        let guesses = repairs
            .iter()
            .filter(|repair| repair.is_guess)
            .map(|repair| repair.position);
        if let Some(first) = guesses.clone().min() {
            for located in self.violations(as_printed(|repair| repair.is_guess)).await {
                let shown_at = events.iter().position(|event| event.line == located.line);
                let latest = guesses.clone().filter(|&at| Some(at) <= shown_at).max();
                let assumption = Assumption::Finished(events[latest.unwrap_or(first)].line.line);
                trace.hidden.push(PossibleViolation {
                    located,
                    assumption,
                });
            }
        }

        Arc::make_mut(&mut trace.recording).disputed = trace
            .disputes
            .iter()
            .map(|(property, _)| property.name())
            .collect();
        Ok(trace)
    }

    async fn resolve(&mut self, events: &[TraceEvent]) -> Result<(Trace, u64), FileError> {
        let mut resolver = Resolver::new(events, self.names)?;
        for slice in events[resolver.prelude()..].chunks(SLICE_EVENTS) {
            slice.iter().try_for_each(|event| resolver.take(event))?;
            self.done += slice.len();
            (self.pause)(self.done).await;
        }
        let derived = resolver.derived_entries();
        Ok((resolver.finish(events, self.names), derived))
    }

    /// The violations under another reading, whether or not the log vouches for them. One that makes no run has none.
    async fn violations(&mut self, mut events: Vec<TraceEvent>) -> Vec<LocatedViolation> {
        super::repair::drop_unelected(&mut events);
        let Ok((mut trace, _)) = self.resolve(&events).await else {
            return Vec::new();
        };
        Arc::make_mut(&mut trace.recording).vouched = 0..u64::MAX;
        let mut run = BareRun::of_trace(&trace);
        while run.advance(trace.end()) != Advance::Idle {
            if (run.world().events() as usize).is_multiple_of(SLICE_EVENTS) {
                (self.pause)(self.done).await;
            }
        }
        Verdict::of(&trace, &run).breaches
    }
}
