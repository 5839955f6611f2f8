//! Checks that the client history is linearizable: each operation took effect at one moment between its call and its
//! answer, and all answers fit the order of these moments.
//!
//! No operation involves two keys, so each key has its own [`Register`], which knows every state that the key can be
//! in. An operation with an unknown outcome may take effect at any later time, or never. A refused one never does. A
//! compare-and-set that found another value counts as a read of that value.

mod contradiction;
mod disproof;
mod effect;
mod frontier;
mod journal;
mod late;
mod register;
mod stale;

use std::sync::Arc;

pub use contradiction::Contradiction;
pub use disproof::{Disproof, Precedence};
use effect::{KeyEffect, KnownEffect};
use flotilla_raft::Time;
use journal::KeyEvent;
use late::Archive;
use register::{AnswerVerdict, Register};
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};
use stale::KeyWrites;

use crate::sim::{Happening, OperationRecord, OperationStep, StartingWrite, World};

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub enum Linearizability {
    /// The history so far is linearizable.
    #[default]
    Holds,
    /// The history is not linearizable. No later operation can change that.
    Broken(NotLinearizable),
    /// Too many operations on one key were open at once to try all their orders.
    Undecided {
        /// The first such key.
        key: Arc<str>,
        at: Time,
    },
}

impl Linearizability {
    /// Returns `None` if undecided.
    pub const fn verdict(&self) -> Option<bool> {
        match self {
            Self::Holds => Some(true),
            Self::Broken(_) => Some(false),
            Self::Undecided { .. } => None,
        }
    }
}

/// The first answer that no order of the operations explains. The history before it is linearizable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NotLinearizable {
    pub key: Arc<str>,
    pub operation: u64,
    /// The time of the answer.
    pub at: Time,
    pub event: u64,
    pub detail: Contradiction,
}

#[derive(Clone, Debug)]
struct KeyHistory {
    /// `None` after too many operations were open at once, and after the verdict on the whole history.
    register: Option<Register>,
    writes: KeyWrites,
    /// Present while a read or a compare-and-set is overdue.
    archive: Option<Archive>,
}

impl KeyHistory {
    fn call(&mut self, number: u64, effect: Option<KeyEffect>) {
        if let Some(archive) = &mut self.archive {
            archive.push(&KeyEvent::Call(number, effect.clone()));
        }
        self.writes.call(number, effect.as_ref());
        if let Some(register) = &mut self.register {
            register.call(number, effect);
        }
    }

    /// The flag is `true` for a stale read.
    fn answer(&mut self, number: u64, effect: KnownEffect) -> (Option<AnswerVerdict>, bool) {
        if self.writes.overdue().next().is_none() {
            self.archive = None;
            let is_stale = self.writes.answer(number, &effect);
            let register = self.register.as_mut();
            let verdict = register.map(|register| register.answer(number, effect));
            return (verdict, is_stale);
        }

        // This answer may make the checks forget what the overdue operation needs.
        let archive = self
            .archive
            .get_or_insert_with(|| Archive::new(self.register.as_ref(), &self.writes));
        let is_late = self.writes.overdue().any(|overdue| overdue == number);
        let mut is_stale = self.writes.answer(number, &effect);

        let register = self.register.as_mut();
        let verdict = if is_late && let KnownEffect::Took(effect) = &effect {
            is_stale = archive.is_stale(number, effect);
            register.map(|register| archive.judge(register, number, effect))
        } else {
            register.map(|register| register.answer(number, effect.clone()))
        };

        archive.push(&KeyEvent::Answer(number, effect));
        (verdict, is_stale)
    }
}

/// Follows the calls and answers of all clients. A clone is cheap.
#[derive(Clone, Default, Debug)]
pub struct ClientHistory {
    keys: RedBlackTreeMapSync<Arc<str>, KeyHistory>,
    linearizability: Linearizability,
    stale_reads: RedBlackTreeSetSync<u64>,
}

impl ClientHistory {
    /// `world` is at the start of its run.
    pub(crate) fn new(world: &World) -> Self {
        Self::starting_with(world.starting_writes())
    }

    fn starting_with(writes: impl Iterator<Item = StartingWrite>) -> Self {
        let mut history = Self::default();
        for write in writes {
            let key = history.key(&write.key);
            let value = effect::value(&write.value);
            if write.is_committed {
                // It is operation 0, before those of the run.
                key.call(0, Some(KeyEffect::Write(value.clone())));
                key.answer(0, KnownEffect::Took(KeyEffect::Write(value)));
            } else if let Some(register) = &mut key.register {
                // It may take effect at any time, or never.
                register.start_with(value.clone());
                key.writes.start_with(value);
            }
        }
        history
    }

    pub const fn linearizability(&self) -> &Linearizability {
        &self.linearizability
    }

    /// The numbers of the operations that read a value which had been overwritten before the client asked. Each stale
    /// read breaks linearizability, but a history can break it without one.
    pub const fn stale_reads(&self) -> &RedBlackTreeSetSync<u64> {
        &self.stale_reads
    }

    pub(super) fn look(&mut self, world: &World, happening: &Happening) {
        let Happening::Operation { number, step } = *happening else {
            return;
        };
        let record = |number: u64| world.operations().get(number as usize - 1);
        let Some(operation) = record(number) else {
            return;
        };

        match step {
            // An operation that waits for the client's previous one is called later.
            OperationStep::Asked(_) if operation.began.is_some() => self.called(operation),
            OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown => {
                let client = world.client(operation.client);
                let name = client.map_or("?", |client| client.name());
                self.answered(operation, name, world.events());
                self.name_sender(number, world);
                self.disprove(operation, world);
                // The client sends its next operation at once.
                if let Some(next) = client.and_then(|client| record(client.current()?)) {
                    self.called(next);
                }
            }
            _ => {}
        }
    }

    /// [`Self::answered`] knows only the name of a session, which may mean nothing to a reader.
    fn name_sender(&mut self, number: u64, world: &World) {
        if let Linearizability::Broken(misfit) = &mut self.linearizability
            && misfit.operation == number
            && let Some(sender) = world.sender(number)
        {
            misfit.detail.sender = sender;
        }
    }

    /// Looks for a disproof if this answer is the first that no order explains. A stale read needs none.
    fn disprove(&mut self, record: &OperationRecord, world: &World) {
        let history = world.operations();
        if let Linearizability::Broken(misfit) = &mut self.linearizability
&& misfit.operation == record.number
&& !(record.operation.is_read() && self.stale_reads.contains(&record.number))
// A forgotten operation may have written any value.
&& history.begin() == 0
        {
            let disproof = Disproof::find(record, history.iter(), world.starting_writes());
            misfit.detail.disproof = disproof.map(Arc::new);
        }
    }

    /// Adds a call. Calls and answers must be added in order of time.
    pub fn called(&mut self, record: &OperationRecord) {
        let effect = KeyEffect::possible(&record.operation);
        self.key(record.operation.key()).call(record.number, effect);
    }

    /// Adds an answer, or the end of a client's wait. Calls and answers must be added in order of time.
    pub fn answered(&mut self, record: &OperationRecord, client: &str, event: u64) {
        let key = record.operation.key();
        let known = KnownEffect::from_outcome(&record.operation, &record.outcome);
        let (verdict, is_stale) = self.key(key).answer(record.number, known);
        if is_stale {
            self.stale_reads.insert_mut(record.number);
        }
        let at = record.ended.unwrap_or_default();
        let read = match verdict {
            None | Some(AnswerVerdict::Fits) => return,
            Some(AnswerVerdict::TooManyStates) => return self.give_up(key, at),
            Some(AnswerVerdict::SeenThoughRefused) => None,
            Some(AnswerVerdict::Misread { found, possible }) => Some((found, possible)),
        };
        let detail = Contradiction::of(record, client, read);
        self.linearizability = Linearizability::Broken(NotLinearizable {
            key: key.clone(),
            operation: record.number,
            at,
            event,
            detail,
        });
    }

    fn key(&mut self, key: &Arc<str>) -> &mut KeyHistory {
        if !self.keys.contains_key(key) {
            let history = KeyHistory {
                register: Some(Register::default()),
                writes: KeyWrites::default(),
                archive: None,
            };
            self.keys.insert_mut(key.clone(), history);
        }

        let history = self.keys.get_mut(key).expect("it has just been put there");
        if let Linearizability::Broken(_) = self.linearizability {
            history.register = None;
        }
        history
    }

    /// Stops following a key. Another key may still show that the history is not linearizable.
    fn give_up(&mut self, key: &Arc<str>, at: Time) {
        self.key(key).register = None;
        if self.linearizability == Linearizability::Holds {
            let key = key.clone();
            self.linearizability = Linearizability::Undecided { key, at };
        }
    }
}

#[cfg(test)]
mod tests;
