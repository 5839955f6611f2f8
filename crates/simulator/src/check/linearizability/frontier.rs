//! The frontier of a key: every state that the key can be in, with the open operations that have taken effect to bring
//! it there.
//!
//! The algorithm is just-in-time linearization (Lowe, *Testing for linearizability*, 2017), a variant of Wing and
//! Gong's search. An operation takes effect only when an answer forces it to. When an operation is answered and has not
//! taken effect in a state, the search tries every sequence of open operations that can come before it. Those that come
//! after it can wait for the next answer, because they are still open then.
//!
//! Four shortcuts keep the search small. None changes which histories have an order:
//!
//! - *A read takes effect as soon as the key has its value.* It changes nothing, so earlier is never worse.
//! - *Overwritten values are hidden.* A write and the reads of its value have no effect on later operations if another
//!   write follows directly. So they need not take effect before they are answered: they can be placed, *hidden*, right
//!   before any write that took effect after their call (`covered`). A hundred concurrent writes then give a hundred
//!   states, not one for each subset. Before an answer, the search tries only writes that the answered operation or a
//!   swap needs.
//! - *Of several operations with unknown outcomes and the same effect, the oldest goes first.* All stay open forever,
//!   so any two can change places.
//! - *A state replaces another if it can do whatever the other can* ([`Linearizer::dominates`]).

use std::collections::{BTreeMap, BinaryHeap, HashSet};

use super::effect::{KeyEffect, StoredValue};

/// The number of a call or an answer in their order, from 1. It also identifies a call.
pub(super) type LogicalTime = u64;

/// Largest number of states of a key. Ordinary histories have a handful.
pub(super) const STATES_MAX: usize = 256;
/// Largest number of steps in the search after one answer.
const STEPS_MAX: usize = 20_000;

/// Keeps the times sorted.
pub(super) fn add(times: &mut Vec<LogicalTime>, time: LogicalTime) {
    if let Err(place) = times.binary_search(&time) {
        times.insert(place, time);
    }
}

/// Returns `true` if the time was there.
pub(super) fn remove(times: &mut Vec<LogicalTime>, time: LogicalTime) -> bool {
    let place = times.binary_search(&time);
    if let Ok(place) = place {
        times.remove(place);
    }
    place.is_ok()
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum CallStatus {
    /// The client waits for the answer.
    Open,
    /// The operation took effect before this answer.
    Answered(LogicalTime),
    /// The client gave up. The operation may take effect at any time, or never.
    Unknown,
}

#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) effect: KeyEffect,
    pub(super) status: CallStatus,
}

impl Call {
    pub(super) const fn is_read(&self) -> bool {
        self.effect.is_read()
    }
}

/// The calls that can still influence the search.
#[derive(Clone, Default, Debug)]
pub(super) struct Calls {
    calls: BTreeMap<LogicalTime, Call>,
    /// For each value, the calls that write it.
    writers: BTreeMap<StoredValue, Vec<LogicalTime>>,
}

impl Calls {
    pub(super) fn get(&self, call: LogicalTime) -> Option<&Call> {
        self.calls.get(&call)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (LogicalTime, &Call)> {
        self.calls.iter().map(|(time, call)| (*time, call))
    }

    pub(super) fn insert(&mut self, time: LogicalTime, call: Call) {
        self.remove(time);
        if let Some(value) = call.effect.writes() {
            add(self.writers.entry(value.clone()).or_default(), time);
        }
        self.calls.insert(time, call);
    }

    pub(super) fn remove(&mut self, time: LogicalTime) {
        let Some(call) = self.calls.remove(&time) else {
            return;
        };
        if let Some(value) = call.effect.writes()
            && let Some(writers) = self.writers.get_mut(value)
        {
            remove(writers, time);
            if writers.is_empty() {
                self.writers.remove(value);
            }
        }
    }

    pub(super) fn set_status(&mut self, time: LogicalTime, status: CallStatus) {
        if let Some(call) = self.calls.get_mut(&time) {
            call.status = status;
        }
    }

    fn writers(&self, value: &StoredValue) -> impl Iterator<Item = (LogicalTime, &Call)> {
        let writers = self.writers.get(value).into_iter().flatten();
        writers.filter_map(|&time| Some((time, self.calls.get(&time)?)))
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub(super) struct KeyState {
    pub(super) value: StoredValue,
    /// The open calls that have taken effect, in order of their times.
    pub(super) done: Vec<LogicalTime>,
    /// Calls up to this time can be hidden right before a write that has taken effect.
    covered: LogicalTime,
}

impl KeyState {
    fn has_done(&self, call: LogicalTime) -> bool {
        self.done.binary_search(&call).is_ok()
    }

    fn add(&mut self, call: LogicalTime) {
        add(&mut self.done, call);
    }

    /// Forgets an answered call. Returns `true` if it had taken effect.
    pub(super) fn forget(&mut self, call: LogicalTime) -> bool {
        remove(&mut self.done, call)
    }

    /// The state after this call has taken effect; `None` if it cannot.
    fn after(&self, call: LogicalTime, effect: &KeyEffect, now: LogicalTime) -> Option<Self> {
        if effect.needs().is_some_and(|needed| *needed != self.value) {
            return None;
        }
        let mut next = self.clone();
        match effect {
            KeyEffect::Nonsense(_) => return None,
            KeyEffect::Read(_) => {}
            KeyEffect::Write(new) => {
                next.value.clone_from(new);
                next.covered = now;
            }
            KeyEffect::Swap(_, new) | KeyEffect::MaySwap(_, new) => next.value.clone_from(new),
        }
        next.add(call);
        Some(next)
    }
}

/// The values that the search must try to write.
#[derive(Default)]
struct NeededValues {
    values: Vec<StoredValue>,
    /// The values among them that the answered operation or a swap needs. A read of such a value cannot be hidden.
    to_be_written: Vec<StoredValue>,
}

impl NeededValues {
    fn add(&mut self, effect: &KeyEffect, to_be_written: bool) {
        let Some(value) = effect.needs() else {
            return;
        };
        if !self.values.contains(value) {
            self.values.push(value.clone());
        }
        if to_be_written && !self.to_be_written.contains(value) {
            self.to_be_written.push(value.clone());
        }
    }
}

/// The search would take too long.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct TooManyStates;

/// The open calls whose answers are already known, because the search goes through an earlier part of the history
/// again.
#[derive(Default)]
pub(super) struct KnownAnswers {
    calls: Vec<LogicalTime>,
    /// The reads among them, sorted by value and time.
    reads: Vec<(StoredValue, LogicalTime)>,
}

impl KnownAnswers {
    pub(super) fn add(&mut self, time: LogicalTime, call: &Call) {
        add(&mut self.calls, time);
        if let KeyEffect::Read(value) = &call.effect
            && let Err(place) = self.place(value, time)
        {
            self.reads.insert(place, (value.clone(), time));
        }
    }

    pub(super) fn remove(&mut self, time: LogicalTime, call: &Call) {
        remove(&mut self.calls, time);
        if let KeyEffect::Read(value) = &call.effect
            && let Ok(place) = self.place(value, time)
        {
            self.reads.remove(place);
        }
    }

    fn place(&self, value: &StoredValue, time: LogicalTime) -> Result<usize, usize> {
        let sought = (value, &time);
        (self.reads).binary_search_by(|(value, time)| (value, time).cmp(&sought))
    }

    /// The reads of this value, sorted by time.
    fn reads(&self, value: &StoredValue) -> impl Iterator<Item = LogicalTime> {
        let first = self.reads.partition_point(|(other, _)| other < value);
        let same = self.reads[first..].iter();
        let same = same.take_while(move |(other, _)| other == value);
        same.map(|&(_, time)| time)
    }
}

/// Computes the next frontier from a call or an answer at `now`.
pub(super) struct Linearizer<'a> {
    pub(super) calls: &'a Calls,
    pub(super) known_answers: &'a KnownAnswers,
    pub(super) now: LogicalTime,
}

impl Linearizer<'_> {
    /// The frontier after a call with a known answer. A read takes effect in every state that has its value.
    pub(super) fn called(&self, frontier: &[KeyState]) -> Vec<KeyState> {
        let mut frontier = frontier.to_vec();
        for state in &mut frontier {
            self.observe(state);
        }
        frontier
    }

    /// The frontier after the answer to `goal`.
    pub(super) fn answered(
        &self,
        frontier: &[KeyState],
        goal: LogicalTime,
    ) -> Result<Vec<KeyState>, TooManyStates> {
        let Some(call) = self.calls.get(goal) else {
            return Ok(frontier.to_vec());
        };
        let needed = self.needed(goal);
        let mut found = Vec::new();
        let mut steps = 0;
        for state in frontier {
            if state.has_done(goal) {
                found.push(state.clone());
                continue;
            }
            if goal <= state.covered {
                self.hide(state, goal, call, &mut found);
            }
            self.reach(state, goal, &needed, &mut steps, &mut found)?;
        }
        for state in &mut found {
            state.forget(goal);
        }
        self.prune(found)
    }

    /// Adds the states in which `goal` is hidden, together with the write of the value that it reads.
    fn hide(&self, from: &KeyState, goal: LogicalTime, call: &Call, found: &mut Vec<KeyState>) {
        match &call.effect {
            KeyEffect::Write(value) => found.push(self.with_hidden(from, goal, goal, value)),
            KeyEffect::Read(value) => {
                for (time, call) in self.writers(value, from) {
                    let is_free = self.is_open(time, call) && !from.has_done(time);
                    if is_free && call.effect.is_write() && time <= from.covered {
                        found.push(self.with_hidden(from, goal, time, value));
                    }
                }
            }
            KeyEffect::Swap(..) | KeyEffect::MaySwap(..) | KeyEffect::Nonsense(_) => {}
        }
    }

    /// The state in which `goal`, the `write` of `value` and the covered reads of that value are hidden.
    fn with_hidden(
        &self,
        from: &KeyState,
        goal: LogicalTime,
        write: LogicalTime,
        value: &StoredValue,
    ) -> KeyState {
        let mut next = from.clone();
        next.add(write);
        next.add(goal);
        let reads = self.known_answers.reads(value);
        for time in reads.take_while(|&time| time <= from.covered) {
            next.add(time);
        }
        next
    }

    /// Adds the states that result when other calls take effect, and then `goal`.
    fn reach(
        &self,
        from: &KeyState,
        goal: LogicalTime,
        needed: &NeededValues,
        steps: &mut usize,
        found: &mut Vec<KeyState>,
    ) -> Result<(), TooManyStates> {
        let Some(call) = self.calls.get(goal) else {
            return Ok(());
        };

        // The flag allows a write to take effect next: the current value has been read, so writing it was useful.
        let mut open = vec![(from.clone(), true)];
        let mut seen = HashSet::new();
        while let Some((state, observed)) = open.pop() {
            *steps += 1;
            if *steps > STEPS_MAX {
                return Err(TooManyStates);
            }

            // Either `goal` takes effect now,
            if (observed || !call.effect.is_write())
                && let Some(mut next) = state.after(goal, &call.effect, self.now)
            {
                self.observe(&mut next);
                found.push(next);
                if call.is_read() {
                    continue;
                }
            }

            // or another call goes first.
            for next in self.steps(&state, observed, goal, needed) {
                if seen.insert(next.clone()) {
                    open.push(next);
                }
            }
        }
        Ok(())
    }

    /// The states after one more call has taken effect, if its value is needed.
    fn steps(
        &self,
        from: &KeyState,
        observed: bool,
        goal: LogicalTime,
        needed: &NeededValues,
    ) -> Vec<(KeyState, bool)> {
        let values = needed.values.iter();
        let writers = values.flat_map(|value| self.writers(value, from));
        // A swap that is known to succeed must take effect even if nobody needs its value.
        let swaps = self.known_answers.calls.iter().filter_map(|&time| {
            let call = self.calls.get(time)?;
            match &call.effect {
                KeyEffect::Swap(_, new) if !needed.values.contains(new) => Some((time, call)),
                _ => None,
            }
        });

        let mut steps = Vec::new();
        for (time, call) in writers.chain(swaps) {
            let is_free = time != goal && self.is_open(time, call) && !from.has_done(time);
            let is_useful = match &call.effect {
                KeyEffect::Write(value) => observed && needed.to_be_written.contains(value),
                _ => true,
            };
            if !is_free || !is_useful {
                continue;
            }

            if let Some(mut next) = from.after(time, &call.effect, self.now) {
                let seen = self.observe(&mut next);
                steps.push((next, seen || matches!(call.effect, KeyEffect::Swap(..))));
            }
        }
        steps
    }

    /// The calls that write the value. Of calls with unknown outcomes and the same effect, only the oldest counts that
    /// has not taken effect. If the key already has the value, such a call is useful only as a write that hides others
    /// before a swap.
    fn writers(&self, value: &StoredValue, from: &KeyState) -> Vec<(LogicalTime, &Call)> {
        let mut unknown: Vec<&KeyEffect> = Vec::new();
        let mut writers = Vec::new();
        for (time, call) in self.calls.writers(value) {
            if call.status == CallStatus::Unknown {
                let is_idle =
                    *value == from.value && !(call.effect.is_write() && self.could_hide(from));
                if is_idle || from.has_done(time) || unknown.contains(&&call.effect) {
                    continue;
                }
                unknown.push(&call.effect);
            }
            writers.push((time, call));
        }
        writers
    }

    /// Tells if a write now would allow further calls to be hidden.
    fn could_hide(&self, from: &KeyState) -> bool {
        let mut later = self.calls.calls.range(from.covered + 1..);
        later.any(|(&time, call)| {
            call.status != CallStatus::Unknown
                && (call.effect.is_write() || call.is_read())
                && self.is_open(time, call)
                && !from.has_done(time)
        })
    }

    fn needed(&self, goal: LogicalTime) -> NeededValues {
        let mut needed = NeededValues::default();
        for &time in self.known_answers.calls.iter().chain([&goal]) {
            if let Some(call) = self.calls.get(time) {
                needed.add(&call.effect, time == goal || !call.is_read());
            }
        }
        let mut next = 0;
        while let Some(value) = needed.values.get(next).cloned() {
            for (time, call) in self.calls.writers(&value) {
                if self.is_open(time, call) {
                    needed.add(&call.effect, true);
                }
            }
            next += 1;
        }
        needed
    }

    /// Lets every read of the current value take effect. Returns `true` if there was one.
    fn observe(&self, state: &mut KeyState) -> bool {
        let before = state.done.len();
        for time in self.known_answers.reads(&state.value) {
            add(&mut state.done, time);
        }
        state.done.len() > before
    }

    fn is_open(&self, time: LogicalTime, call: &Call) -> bool {
        time <= self.now
            && match call.status {
                CallStatus::Open | CallStatus::Unknown => true,
                CallStatus::Answered(_) => self.known_answers.calls.binary_search(&time).is_ok(),
            }
    }

    /// Removes the states that others dominate.
    pub(super) fn prune(&self, mut found: Vec<KeyState>) -> Result<Vec<KeyState>, TooManyStates> {
        for state in &mut found {
            state.covered = self.last_open(state.covered);
        }
        if found.len() > 1 {
            found = BinaryHeap::from(found).into_sorted_vec();
            found.dedup();
        }
        let mut kept: Vec<KeyState> = Vec::new();
        for state in found {
            if kept.iter().any(|other| self.dominates(other, &state)) {
                continue;
            }
            kept.retain(|other| !self.dominates(&state, other));
            kept.push(state);
            if kept.len() > STATES_MAX {
                return Err(TooManyStates);
            }
        }
        Ok(kept)
    }

    /// The last open call up to `covered`. Answered calls need not be hidden, so states that differ only in them become
    /// equal.
    fn last_open(&self, covered: LogicalTime) -> LogicalTime {
        let called = self.calls.calls.range(..=covered).rev();
        let mut open = called.filter(|&(&time, call)| self.is_open(time, call));
        open.next().map_or(0, |(&time, _)| time)
    }

    /// Tells if `one` can do whatever `other` can. Both must have the same value. Calls that took effect only in
    /// `other` must have an unknown outcome, or be writes that can be hidden, or reads that can be hidden with such a
    /// write. Calls that took effect only in `one` must be reads.
    fn dominates(&self, one: &KeyState, other: &KeyState) -> bool {
        one.value == other.value
            && one.covered >= other.covered
            && other
                .done
                .iter()
                .all(|&time| self.can_keep_up(one, other, time))
            && one.done.iter().all(|&time| {
                other.has_done(time) || self.calls.get(time).is_some_and(Call::is_read)
            })
    }

    /// For a call that took effect in `other`: `true` if `one` has done it too, need not do it, or can hide it.
    #[inline]
    fn can_keep_up(&self, one: &KeyState, other: &KeyState, time: LogicalTime) -> bool {
        if one.has_done(time) {
            return true;
        }
        let Some(call) = self.calls.get(time) else {
            return false;
        };

        let can_be_hidden = match &call.effect {
            KeyEffect::Write(_) => true,
            KeyEffect::Read(value) => self.calls.writers(value).any(|(write, call)| {
                call.effect.is_write()
                    && write <= one.covered
                    && !one.has_done(write)
                    && other.has_done(write)
            }),
            KeyEffect::Swap(..) | KeyEffect::MaySwap(..) | KeyEffect::Nonsense(_) => false,
        };
        call.status == CallStatus::Unknown || (can_be_hidden && time <= one.covered)
    }
}
