//! Lets the user crash servers under a caption of the tour.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_course::TOUR;
use flotilla_simulator::scenario::lesson::{AllowedVerbs, Focus};
use flotilla_simulator::scenario::{Scenario, Step};

use super::Learn;
use crate::session::act::{Act, CardRun};

impl Learn {
    /// `true` if the user has acted under a caption, which may then be untrue.
    pub fn has_left_caption(&self) -> bool {
        self.shown_card()
            .is_some_and(|reading| reading.card().is_caption)
            && self
                .session
                .timeline(|timeline| timeline.run().script().steps.iter().any(Step::is_by_user))
    }

    /// Drops the rest of the tour's script, allows crashes, and lets time run. Other cards stay as they are.
    pub(crate) fn hand_tour_to_user(&self) {
        let Some(reading) = self
            .shown_card()
            .filter(|reading| reading.lesson.id == TOUR.id)
        else {
            return;
        };
        let card = reading.card();
        if !card.is_caption || !card.picture.sketch.is_empty() || self.has_left_caption() {
            return;
        }

        let mut free = self
            .session
            .timeline(|timeline| CardRun::new(timeline.run(), card));
        let mut script = Scenario::clone(&free.script);
        script.end_for_task(free.prepared_steps);
        free.script = Arc::new(script);
        free.may = AllowedVerbs::Only(vec!["unplug", "restart"]);
        free.picture.focus = Focus::default();

        // Neither can fail.
        let _ = self.session.act(Act::Card(Rc::new(free)));
        let _ = self.session.act(Act::Play);
    }
}
