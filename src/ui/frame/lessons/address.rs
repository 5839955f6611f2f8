//! Keeps the address bar and the shown card in step: `#lesson/LESSON/CARD`. A lesson from a file or a link has no such
//! address, because nobody else could open it.

use super::command::Command;
use super::controller::Controller;
use super::reading::Reading;
use crate::ui::frame::files::{LESSON, fragment, show_in_address};
use crate::ui::session::act::Act;

fn fragment_of(reading: &Reading) -> String {
    match reading.is_custom {
        true => String::new(),
        false => format!("{LESSON}{}", reading.key()),
    }
}

impl Controller {
    /// The fragment of the open card, whether the card or the lab is shown.
    fn card_fragment(&self) -> Option<String> {
        self.state.borrow().reading.as_ref().map(fragment_of)
    }

    /// Names the card in the address if the card is shown.
    pub(super) fn show_address(&self) {
        if let Some(card) = self.card_fragment().filter(|_| self.session.run().is_card) {
            show_in_address(&card);
        }
    }

    /// Removes the card from the address if another run has replaced it, as `window.flotilla.load` does.
    pub(super) fn drop_stale_address(&self) {
        if !self.session.run().is_card && self.card_fragment() == Some(fragment()) {
            show_in_address("");
        }
    }

    /// Opens the card that the address names. Returns `false` if it names none.
    pub(super) fn follow_address(&self) -> bool {
        let fragment = fragment();
        let Some(key) = fragment.strip_prefix(LESSON) else {
            if fragment.is_empty() {
                self.leave_by_history();
            }
            return false;
        };
        if !self.session.run().is_card || self.card_fragment().as_ref() != Some(&fragment) {
            let (lesson, card) = key.split_once('/').unwrap_or((key, ""));
            let card = (!card.is_empty()).then(|| card.to_owned());
            self.execute(Command::Open(lesson.to_owned(), card));
        }
        true
    }

    /// The browser's *Back* has left the lesson: shows the run from before it.
    fn leave_by_history(&self) {
        self.stop_loading();
        let run = self.session.run();
        match (run.is_card, run.has_last) {
            (false, _) => {}
            (true, true) => self.on_act.emit(Act::LastRun),
            (true, false) => self.open_lab(),
        }
    }
}
