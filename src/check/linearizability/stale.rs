//! Finds stale reads: they return a value that had been overwritten before the client asked.
//!
//! A value is overwritten when all writes of it were answered before the call of another write, and that one was
//! answered before the read was called. So two times are enough: for each key, the latest call among the answered
//! writes, and for each value, the last answer to a write of it. Values that every new read would find stale are
//! forgotten.

use std::sync::Arc;

use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::effect::{KeyEffect, KnownEffect, StoredValue};
use super::frontier::LogicalTime;

/// A clone is cheap.
#[derive(Clone, Debug)]
pub(super) struct StaleReads {
    now: LogicalTime,
    keys: RedBlackTreeMapSync<Arc<str>, KeyWrites>,
    /// The numbers of the stale reads.
    found: RedBlackTreeSetSync<u64>,
}

#[derive(Clone, Default, Debug)]
struct KeyWrites {
    /// The latest call among the answered writes.
    last_write: LogicalTime,
    /// Operations that wait for an answer.
    open: Vec<PendingCall>,
    /// Written values, each with the last answer to a write of it.
    written: Vec<(StoredValue, LogicalTime)>,
    /// Values of writes with an unknown outcome. They may appear at any time.
    any_time: RedBlackTreeSetSync<StoredValue>,
}

#[derive(Clone, Debug)]
struct PendingCall {
    number: u64,
    called: LogicalTime,
    /// [`KeyWrites::last_write`] at the time of the call.
    last_write: LogicalTime,
    makes: Option<StoredValue>,
}

impl Default for StaleReads {
    fn default() -> Self {
        Self {
            now: 0,
            keys: RedBlackTreeMapSync::new_sync(),
            found: RedBlackTreeSetSync::new_sync(),
        }
    }
}

impl StaleReads {
    pub(super) const fn found(&self) -> &RedBlackTreeSetSync<u64> {
        &self.found
    }

    /// Adds an uncommitted write from before the history.
    pub(super) fn start_with(&mut self, key: &Arc<str>, value: StoredValue) {
        self.key(key).any_time.insert_mut(value);
    }

    /// `effect` is the possible effect of the called operation.
    pub(super) fn call(&mut self, key: &Arc<str>, number: u64, effect: Option<&KeyEffect>) {
        self.now += 1;
        let called = self.now;
        let key = self.key(key);
        key.open.push(PendingCall {
            number,
            called,
            last_write: key.last_write,
            makes: effect.and_then(KeyEffect::writes).cloned(),
        });
    }

    pub(super) fn answer(&mut self, key: &Arc<str>, number: u64, known: &KnownEffect) {
        self.now += 1;
        let now = self.now;
        let key = self.key(key);
        let place = key.open.iter().position(|open| open.number == number);
        let Some(open) = place.map(|place| key.open.remove(place)) else {
            return;
        };
        match (known, open.makes) {
            (KnownEffect::Unknown, Some(value)) => key.any_time.insert_mut(value),
            (KnownEffect::Unknown | KnownEffect::Never, _) => {}
            (KnownEffect::Took(effect), _) => match effect {
                KeyEffect::Read(value) if key.was_overwritten(value, open.last_write) => {
                    self.found.insert_mut(number);
                }
                _ => key.answered(effect, open.called, now),
            },
        }
    }

    fn key(&mut self, key: &Arc<str>) -> &mut KeyWrites {
        if !self.keys.contains_key(key) {
            self.keys.insert_mut(key.clone(), KeyWrites::default());
        }
        self.keys.get_mut(key).expect("it has just been put there")
    }
}

impl KeyWrites {
    /// `last_write` is the latest call among the writes that were answered before the read was called.
    fn was_overwritten(&self, value: &StoredValue, last_write: LogicalTime) -> bool {
        let may_come = self.any_time.contains(value)
            || self
                .open
                .iter()
                .any(|open| open.makes.as_ref() == Some(value));
        let written = self.written.iter().find(|(written, _)| written == value);
        !may_come && last_write > written.map_or(0, |&(_, at)| at)
    }

    fn answered(&mut self, effect: &KeyEffect, called: LogicalTime, now: LogicalTime) {
        let Some(value) = effect.writes() else {
            return;
        };
        self.written.retain(|(written, _)| written != value);
        self.written.push((value.clone(), now));
        self.last_write = self.last_write.max(called);
        // Values that were written before `oldest` are stale for all open and later reads.
        let open = self.open.iter().map(|open| open.last_write);
        let oldest = open.min().unwrap_or(self.last_write);
        self.written.retain(|&(_, at)| at > oldest);
    }
}
