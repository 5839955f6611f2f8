//! Follows the history of one key, call by call and answer by answer.
//!
//! An open call may take effect or not. The effect of a write is known from its call, so its answer only says that it
//! has taken effect by now. The answer to a read or a compare-and-set brings a value. Then the register replays the
//! history since that call with the new knowledge. The replay is as long as the number of concurrent calls and answers.
//!
//! An operation may stay open for ever. After [`OVERLAP_MAX`] events, the register keeps only its call. If its answer
//! then brings a value, `late` judges it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::effect::{KeyEffect, KnownEffect, StoredValue};
use super::frontier::{
    Call, CallStatus, Calls, KeyState, KnownAnswers, Linearizer, LogicalTime, TooManyStates,
};

type Frontier = Arc<Vec<KeyState>>;

/// Largest number of values that are tried to say what a read could have found.
pub(super) const GUESSES_MAX: usize = 64;

/// The calls and answers that are kept for the sake of one open operation.
pub(super) const OVERLAP_MAX: u64 = 4_096;

/// Number of comparisons of two states before the register gives up.
const ALLOWANCE: u64 = 1_000_000;
/// Additional comparisons for each answer. Hundreds of clients on one key need a hundred times as many.
const ALLOWANCE_PER_ANSWER: u64 = 10_000;

#[derive(Clone, Debug)]
enum HistoryEvent {
    Called {
        call: LogicalTime,
        /// The frontier before the call, as long as the client waits.
        before: Option<Frontier>,
    },
    /// The operation had taken effect.
    Answered { call: LogicalTime },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum AnswerVerdict {
    /// Some order of the operations explains all answers.
    Fits,
    /// No order explains the found value. Each of the `possible` values would have had one.
    Misread {
        found: StoredValue,
        possible: Vec<StoredValue>,
    },
    /// Earlier answers need the effect of an operation that was refused.
    SeenThoughRefused,
    TooManyStates,
}

impl AnswerVerdict {
    /// Any other verdict is the error.
    pub(super) fn fits(self) -> Result<(), Self> {
        if self == Self::Fits {
            Ok(())
        } else {
            Err(self)
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Register {
    now: LogicalTime,
    frontier: Frontier,
    calls: Calls,
    /// The open calls by the numbers of their operations.
    numbers: BTreeMap<u64, LogicalTime>,
    /// The open calls whose answers are known in advance.
    foreseen: Vec<LogicalTime>,
    /// All events since the oldest recent open call, one for each logical time.
    recent: VecDeque<HistoryEvent>,
    /// Comparisons that are left for this key.
    allowance: u64,
}

impl Default for Register {
    fn default() -> Self {
        Self {
            now: 0,
            frontier: Arc::new(vec![KeyState::default()]),
            calls: Calls::default(),
            numbers: BTreeMap::new(),
            foreseen: Vec::new(),
            recent: VecDeque::new(),
            allowance: ALLOWANCE,
        }
    }
}

impl Register {
    /// Adds an uncommitted write from before the history.
    pub(super) fn start_with(&mut self, value: StoredValue) {
        let effect = KeyEffect::Write(value);
        if self.calls.iter().all(|(_, call)| call.effect != effect) {
            let time = self.tick();
            let status = CallStatus::Unknown;
            self.calls.insert(time, Call { effect, status });
        }
    }

    /// `effect` is the possible effect of the called operation.
    pub(super) fn call(&mut self, number: u64, effect: Option<KeyEffect>) {
        let time = self.tick();
        self.numbers.insert(number, time);
        self.recent.push_back(HistoryEvent::Called {
            call: time,
            before: Some(self.frontier.clone()),
        });
        if let Some(effect) = effect {
            let status = CallStatus::Open;
            self.calls.insert(time, Call { effect, status });
        }
    }

    pub(super) fn answer(&mut self, number: u64, known: KnownEffect) -> AnswerVerdict {
        let Some(call) = self.numbers.remove(&number) else {
            return AnswerVerdict::Fits;
        };
        self.allowance += ALLOWANCE_PER_ANSWER;
        let verdict = match known {
            KnownEffect::Unknown => {
                self.calls.set_status(call, CallStatus::Unknown);
                Ok(AnswerVerdict::Fits)
            }
            KnownEffect::Never => self.refused(call),
            KnownEffect::Took(effect) => self.took_effect(call, effect),
        };
        self.forget_snapshot(call);
        self.trim();
        self.settle();
        verdict.unwrap_or(AnswerVerdict::TooManyStates)
    }

    /// Tells the register which effect a recent open operation will turn out to have, so that its answer needs no replay.
    pub(super) fn foresee(&mut self, number: u64, effect: &KeyEffect) -> AnswerVerdict {
        let Some(&call) = self.numbers.get(&number) else {
            return AnswerVerdict::Fits;
        };
        let effect = effect.clone();
        let status = CallStatus::Open;
        self.calls.insert(call, Call { effect, status });
        self.foreseen.push(call);

        let Ok(frontier) = self.replay(call) else {
            return AnswerVerdict::TooManyStates;
        };
        if frontier.is_empty() {
            return self.misread(call);
        }
        self.frontier = Arc::new(frontier);
        self.forget_snapshot(call);
        AnswerVerdict::Fits
    }

    /// The foreseen calls before `time`.
    fn foreseen_before(&self, time: LogicalTime) -> KnownAnswers {
        let mut found = KnownAnswers::default();
        for &call in self.foreseen.iter().filter(|&&call| call < time) {
            if let Some(record) = self.calls.get(call) {
                found.add(call, record);
            }
        }
        found
    }

    fn tick(&mut self) -> LogicalTime {
        self.now += 1;
        self.now
    }

    fn refused(&mut self, call: LogicalTime) -> Result<AnswerVerdict, TooManyStates> {
        self.calls.remove(call);
        if self.can_replay(call) {
            self.frontier = Arc::new(self.replay(call)?);
        } else {
            for frontier in self.frontiers_mut() {
                frontier.retain(|state| !state.done.contains(&call));
            }
        }
        Ok(if self.frontier.is_empty() {
            AnswerVerdict::SeenThoughRefused
        } else {
            AnswerVerdict::Fits
        })
    }

    fn took_effect(
        &mut self,
        call: LogicalTime,
        effect: KeyEffect,
    ) -> Result<AnswerVerdict, TooManyStates> {
        let now = self.tick();
        let status = CallStatus::Answered(now);
        let is_foreseen = self.foreseen.contains(&call);
        self.foreseen.retain(|&other| other != call);
        let is_known = effect.is_write() || is_foreseen;
        self.calls.insert(call, Call { effect, status });
        self.recent.push_back(HistoryEvent::Answered { call });

        let frontier = if is_known {
            self.linearizer(now, &self.foreseen_before(now))
                .answered(&self.frontier, call)?
        } else {
            self.replay(call)?
        };
        if frontier.is_empty() {
            return Ok(self.misread(call));
        }
        self.frontier = Arc::new(frontier);
        Ok(AnswerVerdict::Fits)
    }

    /// Returns the current frontier after a replay of the history since that call.
    fn replay(&mut self, from: LogicalTime) -> Result<Vec<KeyState>, TooManyStates> {
        if !self.can_replay(from) {
            return Err(TooManyStates);
        }
        let place = self.place(from);
        let Some(HistoryEvent::Called { before, .. }) = self.recent.get(place) else {
            return Ok(self.frontier.to_vec());
        };

        let mut frontier = before.as_deref().cloned().unwrap_or_default();
        let mut known_answers = self.called_before_and_answered_after(place, from);
        for (place, now) in (place..self.recent.len()).zip(from..) {
            match &mut self.recent[place] {
                HistoryEvent::Called { call, before } => {
                    let call = *call;
                    if before.is_some() {
                        *before = Some(Arc::new(frontier.clone()));
                    }
                    if let Some(record) = self.calls.get(call)
                        && (matches!(record.status, CallStatus::Answered(_))
                            || self.foreseen.contains(&call))
                    {
                        known_answers.add(call, record);
                        frontier = self.linearizer(now, &known_answers).called(&frontier);
                    }
                }
                HistoryEvent::Answered { call } => {
                    let call = *call;
                    if let Some(record) = self.calls.get(call) {
                        known_answers.remove(call, record);
                    }
                    frontier = self
                        .linearizer(now, &known_answers)
                        .answered(&frontier, call)?;
                    self.spend(&frontier)?;
                }
            }
        }
        Ok(frontier)
    }

    /// Pays for comparing all states of a frontier with each other.
    fn spend(&mut self, frontier: &[KeyState]) -> Result<(), TooManyStates> {
        let comparisons = (frontier.len() as u64).pow(2);
        self.allowance = self
            .allowance
            .checked_sub(comparisons)
            .ok_or(TooManyStates)?;
        Ok(())
    }

    fn linearizer<'a>(
        &'a self,
        now: LogicalTime,
        known_answers: &'a KnownAnswers,
    ) -> Linearizer<'a> {
        Linearizer {
            calls: &self.calls,
            known_answers,
            now,
        }
    }

    /// The calls before `time` whose answers are foreseen, or in `recent` from `place` on.
    fn called_before_and_answered_after(&self, place: usize, time: LogicalTime) -> KnownAnswers {
        let later = self.recent.range(place..);
        let answered = later.filter_map(|entry| match entry {
            HistoryEvent::Answered { call } => Some(*call),
            HistoryEvent::Called { .. } => None,
        });
        let mut found = self.foreseen_before(time);
        for call in answered.filter(|&call| call < time) {
            if let Some(made) = self.calls.get(call) {
                found.add(call, made);
            }
        }
        found
    }

    /// Finds the values that would have fitted.
    fn misread(&mut self, call: LogicalTime) -> AnswerVerdict {
        let found = self.calls.get(call).and_then(|call| call.effect.needs());
        let found = found.cloned().unwrap_or_default();
        let mut guesses = self.values_since(call);
        guesses.truncate(GUESSES_MAX);
        guesses.retain(|guess| {
            let status = CallStatus::Answered(self.now);
            let effect = KeyEffect::Read(guess.clone());
            self.calls.insert(call, Call { effect, status });
            self.replay(call).is_ok_and(|frontier| !frontier.is_empty())
        });
        AnswerVerdict::Misread {
            found,
            possible: guesses,
        }
    }

    /// The values that the key may have had since the call of an open operation, as far as the register remembers.
    pub(super) fn values_of(&self, number: u64) -> Vec<StoredValue> {
        let call = self.numbers.get(&number);
        call.map_or_else(Vec::new, |&call| self.values_since(call))
    }

    /// The values that the key may have had since that call, the most likely first.
    fn values_since(&self, call: LogicalTime) -> Vec<StoredValue> {
        let event = self
            .can_replay(call)
            .then(|| &self.recent[self.place(call)]);
        let snapshot = match event {
            Some(HistoryEvent::Called { before, .. }) => before.as_deref(),
            _ => None,
        };
        let had = self.frontier.iter().chain(snapshot.into_iter().flatten());
        let had = had.map(|state| &state.value);
        let calls = self.calls.iter().filter(|&(time, _)| time != call);
        let made = calls.filter_map(|(_, call)| call.effect.writes());
        let mut values: Vec<StoredValue> = Vec::new();
        for value in had.chain(made) {
            if !values.contains(value) {
                values.push(value.clone());
            }
        }
        values
    }

    /// The position of an event in `recent`, which ends at `now`.
    fn place(&self, time: LogicalTime) -> usize {
        let back = (self.now - time) as usize;
        (self.recent.len() - 1).saturating_sub(back)
    }

    fn can_replay(&self, from: LogicalTime) -> bool {
        self.now - from < self.recent.len() as u64
    }

    fn forget_snapshot(&mut self, call: LogicalTime) {
        if !self.can_replay(call) {
            return;
        }
        let place = self.place(call);
        if let Some(HistoryEvent::Called { before, .. }) = self.recent.get_mut(place) {
            *before = None;
        }
    }

    /// Forgets the events before the oldest open call.
    fn trim(&mut self) {
        while self
            .recent
            .front()
            .is_some_and(|event| !self.begins_replay(event))
        {
            if let Some(HistoryEvent::Answered { call }) = self.recent.pop_front() {
                self.calls.remove(call);
            }
        }
    }

    fn begins_replay(&self, event: &HistoryEvent) -> bool {
        match *event {
            HistoryEvent::Called { before: None, .. } | HistoryEvent::Answered { .. } => false,
            HistoryEvent::Called { call, .. } => self.now - call <= OVERLAP_MAX,
        }
    }

    /// Forgets operations with unknown outcomes that have taken effect in every state.
    fn settle(&mut self) {
        let first = self.frontier.first().map(|first| first.done.clone());
        let mut settled = first.unwrap_or_default();
        settled.retain(|&call| {
            let record = self.calls.get(call);
            record.is_some_and(|record| record.status == CallStatus::Unknown)
                && self.is_done_in_every_state(call)
        });

        for call in settled {
            self.calls.remove(call);
            for state in self.frontiers_mut().flatten() {
                state.forget(call);
            }
        }
    }

    /// Looks at the current frontier, and at those that are kept for replays.
    fn is_done_in_every_state(&self, call: LogicalTime) -> bool {
        let snapshots = self.recent.iter().filter_map(|event| match event {
            HistoryEvent::Called { before, .. } => before.as_ref(),
            HistoryEvent::Answered { .. } => None,
        });
        let mut frontiers = snapshots.chain([&self.frontier]);
        frontiers.all(|frontier| frontier.iter().all(|state| state.done.contains(&call)))
    }

    /// The present frontier, and the one before each open call.
    fn frontiers_mut(&mut self) -> impl Iterator<Item = &mut Vec<KeyState>> {
        let snapshots = self.recent.iter_mut().filter_map(|event| match event {
            HistoryEvent::Called { before, .. } => before.as_mut(),
            HistoryEvent::Answered { .. } => None,
        });
        snapshots.chain([&mut self.frontier]).map(Arc::make_mut)
    }
}
