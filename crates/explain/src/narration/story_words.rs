//! Puts the story of a run in words. Only the scenario knows what a step was, and who made it.

use flotilla_simulator::scenario::{RunState, Scenario, Step, Verb};
use flotilla_text::i18n::{Lang, paragraph, say};

use super::{RowContent, RowTexts, RunStory, StoryRow};
use crate::wording::{Rounded, Several, as_step, as_your_action, is_setting, text_with_values};

impl RunStory {
    /// A line for each row, after a line that names the run.
    pub(crate) fn text(&self, run: &RunState, lang: Lang) -> String {
        let scenario = run.scenario();
        let mut text = say!(
            lang,
            /// The first line of a run's story. `servers` is a list such as "S1, S2 and S3".
            "The story of the run with seed {seed} and the servers {servers}, up to {time}:",
            seed = run.world().seed(),
            servers = Several(scenario.config.nodes),
            time = run.world().now().rounded_in(lang)
        );
        text.push('\n');

        for row in self.rows() {
            text += &format!(
                "{:>10}  {}\n",
                row.at.rounded_in(lang),
                row.say(scenario, lang)
            );
        }
        text
    }
}

impl StoryRow {
    pub fn say(&self, scenario: &Scenario, lang: Lang) -> String {
        let words = match self.content {
            RowContent::Action(index) => {
                let step = scenario.steps.get(index);
                step.map_or_else(String::new, |step| match &self.deed {
                    Some(deed) => deed.say(step.is_by_user(), lang),
                    None => action(step, lang),
                })
            }
            RowContent::Sentence(ref sentence) => sentence.say(lang),
            RowContent::Load { operations, until } => {
                RowTexts::new(lang).load(operations, &until.rounded_in(lang))
            }
        };

        let sequel = self.sequel.as_ref().map(|sequel| sequel.say(lang));
        paragraph([words].into_iter().chain(sequel), lang)
    }
}

/// An action has the same words in the story as in an answer.
fn action(step: &Step, lang: Lang) -> String {
    let hangs_disk = matches!(step.verb, Verb::Node { change: Some(change), .. } if change.disk_hangs == Some(true));
    let is_setting = is_setting(&step.verb) && !(hangs_disk && step.is_by_user());
    let action = text_with_values(&step.verb, lang);

    match (is_setting, step.is_by_user()) {
        (true, true) => say!(lang, "Your action: {action}.", action),
        (true, false) => say!(lang, "Action: {action}.", action),
        (false, true) => as_your_action(&step.verb, lang),
        (false, false) => as_step(&step.verb, lang),
    }
}
