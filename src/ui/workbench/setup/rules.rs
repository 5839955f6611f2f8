//! The line about the rules in the sheet *New run…*.

use flotilla_rules::ChangedRule;
use flotilla_simulator::sim::Config;
use flotilla_text::i18n::list;
use yew::prelude::*;

use super::texts::SetupTexts;

/// The next run keeps the changed rules of the shown one, so the sheet names them.
pub(super) fn kept_rules(config: &Config, texts: SetupTexts) -> Html {
    let rules = ChangedRule::all(config.raft.policy, config.nodes.len(), texts.lang());
    let titles = list(rules.iter().map(|rule| &rule.title), texts.lang());
    html! { if !rules.is_empty() { <p class="setup-line row-lines">{ texts.kept_rules(&titles) }</p> } }
}
