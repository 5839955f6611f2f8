//! Plays a copy of a run, and makes the decisions of its events.

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::Advance;

use crate::decision::Decision;
use crate::transition::{DecisionInput, Outgoing};

/// The decisions after a moment of a run, in order. It goes beyond the end of the scenario.
pub struct Decisions {
    run: Run,
    last_event: u64,
    until: Time,
}

impl Decisions {
    /// Ends after the event with this number, or at this time.
    pub const fn after(mut run: Run, last_event: u64, until: Time) -> Self {
        run.extend();
        Self {
            run,
            last_event,
            until,
        }
    }

    /// The receiver's decision on a message of the run's last event. `None` if the message does not arrive.
    pub fn on(mut self, sent: &Outgoing) -> Option<Decision> {
        let id = sent.id.or_else(|| self.release_of(sent))?;
        while self.run.world().message(id).is_some() {
            let decision = self.next()?;
            if matches!(decision.input, DecisionInput::Message(arrived, _) if arrived == id) {
                return Some(decision);
            }
        }
        None
    }

    /// Plays until a message that waits for the disk has left, and returns its number.
    fn release_of(&mut self, held: &Outgoing) -> Option<u64> {
        loop {
            let sender = self.run.world().server(held.message.from)?.node()?;
            sender.held().find(|message| **message == held.message)?;

            let sends = self.next()?.sends;
            let mut copies = sends.iter().filter(|sent| sent.message == held.message);
            if let Some(id) = copies.find_map(|sent| sent.id) {
                return Some(id);
            }
        }
    }
}

impl Iterator for Decisions {
    type Item = Decision;

    fn next(&mut self) -> Option<Decision> {
        while self.run.world().events() < self.last_event {
            let earlier = self.run.world().clone();
            match self.run.advance(self.until) {
                Advance::Event if let Some(decision) = Decision::of(&earlier, &self.run) => {
                    return Some(decision);
                }
                Advance::Event | Advance::Script => {}
                Advance::Idle => break,
            }
        }
        None
    }
}
