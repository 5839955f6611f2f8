//! A person's partition gives each side a client. This file writes these clients into the script, so that a saved run
//! keeps their places and their letters under any title.

use flotilla_raft::NodeId;

use super::{Advance, BareRun, LIVE_TITLE, Scenario, Step, Verb};

/// Bounds the time that saving takes. An idle cluster needs hours for so many ticks.
const TICKS_MAX: u64 = 5_000_000;

impl Scenario {
    /// `true` if the step gives each side of the network a client. Old files of the lab have only their title to say so.
    pub(super) fn places_clients(&self, step: &Step) -> bool {
        matches!(step.verb, Verb::Partition(_) | Verb::Isolate(_))
            && (step.is_by_user() || self.title == LIVE_TITLE)
    }

    /// Adds a step for each client that a partition places, unless the script has that step. The events stay the same.
    /// Returns the former ticks after which the new steps come.
    pub fn state_client_places(&mut self) -> Vec<u64> {
        let shows_clients = self.lesson.is_none()
            && (self.title == LIVE_TITLE
                || self.steps.iter().any(|step| step.verb.is_client_step()));
        if !shows_clients {
            return Vec::new();
        }

        let mut placements = self.placements();
        placements.retain(|placement| !self.states(placement));
        for placement in placements.iter().rev() {
            let step = Step {
                verb: placement.verb(),
                ..self.steps[placement.step].clone()
            };
            self.steps.insert(placement.step + 1, step);
        }
        Vec::from_iter(placements.iter().map(|placement| placement.tick))
    }

    /// In the order of the clients' letters.
    fn placements(&self) -> Vec<NewClientPlace> {
        let Some(last) = self.steps.iter().rfind(|step| self.places_clients(step)) else {
            return Vec::new();
        };
        let mut run = BareRun::of(self.clone());
        run.extend();

        let mut placements = Vec::new();
        let mut known = 0;
        while run.ticks() < TICKS_MAX && run.advance(last.at) != Advance::Idle {
            for client in run.world().lab_clients().skip(known) {
                known += 1;
                placements.push(NewClientPlace {
                    step: run.steps_taken() - 1,
                    tick: run.ticks(),
                    beside: client.beside,
                });
            }
        }
        placements.retain(|placement| self.places_clients(&self.steps[placement.step]));
        placements
    }

    fn states(&self, placement: &NewClientPlace) -> bool {
        let later = self.steps[placement.step + 1..].iter();
        later
            .take_while(|step| matches!(step.verb, Verb::PlaceClient(_)))
            .any(|step| step.verb == placement.verb())
    }
}

/// A step has placed a new client.
struct NewClientPlace {
    step: usize,
    tick: u64,
    beside: NodeId,
}

impl NewClientPlace {
    fn verb(&self) -> Verb {
        Verb::PlaceClient(self.beside.into())
    }
}
