//! Opens the runs that demonstrate wrong rules.

use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

use yew::platform::spawn_local;

use super::links::show;
use super::note::Note;
use super::work::Work;
use crate::raft::{Mutant, Time};
use crate::scenario::{self, Verb, first_fall};
use crate::timeline::share::ShareError;
use crate::ui::session::act::Act;
use crate::ui::widgets::fetch;

/// The run opens this many simulated µs before the violation: at least a few messages, and at most
/// 15 seconds of watching.
const BEFORE: RangeInclusive<u64> = 60_000..=500_000;

impl Work {
    /// Opens the rule's scenario before the last step that leads to the violation, and plays up to
    /// it.
    pub(super) fn show_rule(&self, name: String) {
        let work = self.clone();
        spawn_local(async move {
            // The address is user input, so fetch only known rules.
            let Some(rule) = Mutant::ALL.into_iter().find(|rule| rule.name() == name) else {
                return work.say(Note::BadLink(ShareError::Damaged));
            };
            let text = fetch::text(&format!("rules/{}.toml", rule.name())).await;
            let text = match text {
                Ok(text) => text,
                Err(why) => {
                    // Clear the address, so that the same link can be tried again.
                    show("");
                    return work.say(Note::Unfetched(why));
                }
            };
            let Ok(scenario) = scenario::parse(&text) else {
                return work.say(Note::Unfetched(name));
            };
            let fall = first_fall(&Arc::new(scenario.clone())).unwrap_or(scenario.until);
            let acts = scenario
                .steps
                .iter()
                .filter(|step| step.at < fall && !matches!(step.verb, Verb::Expect(_)));
            let acts = acts.map(|step| fall.since(step.at).0 + 1);
            let before = acts.min().unwrap_or_default();
            let before = before.clamp(*BEFORE.start(), *BEFORE.end());
            work.say(Note::Broken(rule));
            work.run(text, Rc::new(scenario));
            work.session.seek(Time(fall.0.saturating_sub(before)));
            work.on_act.emit(Act::PlayUntil(fall));
        });
    }
}
