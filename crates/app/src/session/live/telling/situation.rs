//! The headline that states the situation of a lab at rest.

use std::sync::Arc;

use flotilla_simulator::explain::answer::WhyQuestion;
use flotilla_simulator::explain::narration::{Narration, Situation};
use flotilla_simulator::explain::wording::Line;
use flotilla_simulator::scenario::Run;
use flotilla_text::i18n::Translated;

/// A situation that leads to a win or to the beginning of an election loop does so only while the story has that.
pub(crate) fn of_situation(situation: &Situation, run: &Run) -> Narration {
    let world = run.world();
    let stated = situation.clone();
    let words = Translated::new(move |lang| stated.say(lang));
    let mut headline = reworded(run.narration().clone(), words);
    headline.question = situation.question(world);
    headline.event = world.events();
    headline.at = world.last_event();

    if matches!(
        headline.question,
        Some(WhyQuestion::Win(..) | WhyQuestion::ElectionLoop)
    ) {
        let mut rows = run.narration().story.rows().rev();
        match rows.find(|row| row.question == headline.question) {
            Some(row) => (headline.event, headline.at) = (row.event, row.at),
            None => headline.question = None,
        }
    }
    headline
}

pub(crate) fn reworded(mut narration: Narration, words: Translated) -> Narration {
    let line = Line::Event(words);
    narration.sentence = Arc::new(line.clone().into());
    narration.line = Arc::new(line);
    narration.addition = None;
    narration
}
