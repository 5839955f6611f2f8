//! The top of *Settings*: the starting points, the servers and the seed.

use flotilla_app::session::act::Act;
use flotilla_app::session::view::NODES_MAX;
use flotilla_app::settings::{ClusterSettings, StartingPoint};
use flotilla_rules::ChangedRule;
use flotilla_text::i18n::list;
use yew::prelude::*;

use super::SettingsProps;
use super::row::{hint, segments};
use crate::ui::widgets::button::named_button;
use crate::ui::widgets::dom::random_below;
use crate::ui::widgets::form::{FormValue, field};

impl SettingsProps {
    pub(super) fn start(&self) -> Html {
        let texts = self.texts();
        let chosen = StartingPoint::of(&self.now);
        let points = StartingPoint::ALL.map(|point| {
            let onclick = self
                .on_act
                .reform(move |_| Act::StartWith(Box::new(point.settings())));
            html! {
                <button type="button" aria-pressed={(chosen == Some(point)).to_string()} title={texts.about(point)} {onclick}>
                    { texts.point(point) }
                </button>
            }
        });

        html! {
            <div class="settings-start" role="group" aria-label={texts.start_with()}>
                <p class="starts-run" aria-hidden="true">{ texts.start_with() }</p>
                <div class="starting-points row-dense">{ for points }</div>
                { self.servers() }
                { self.seed() }
                { self.changed_rules() }
            </div>
        }
    }

    fn servers(&self) -> Html {
        let now = self.now.clone();
        let chosen = now.config.nodes.len() - 1;
        let on_choose = self
            .on_change()
            .reform(move |place: usize| now.clone().with_servers(place + 1));

        let counts = (1..=NODES_MAX).map(|count| count.to_string());
        segments("nodes", self.texts().nodes(), counts, chosen, &on_choose)
    }

    fn seed(&self) -> Html {
        let texts = self.texts();
        let now = self.now.clone();
        let on_seed = self
            .on_change()
            .reform(move |seed: Option<u64>| ClusterSettings {
                seed: seed.unwrap_or(now.seed),
                ..now.clone()
            });
        // Five digits are short enough to read out.
        let roll = on_seed.reform(|_| Some(random_below(100_000)));

        let row = self.row(
            &Some(self.now.seed),
            move |seed| {
                field("seed", texts.seed(), FormValue::Seed(seed, None)).hint(texts.seed_hint())
            },
            &on_seed,
        );
        html! {
            <div class="seed">
                <>{ row }</>
                { named_button(texts.random_seed().to_owned(), texts.random(), roll) }
            </div>
        }
    }

    /// Only *Rules* changes them, but a new run keeps them.
    fn changed_rules(&self) -> Html {
        let config = &self.now.config;
        let rules = ChangedRule::all(config.raft.policy, config.nodes.len(), self.lang);
        let titles = list(rules.iter().map(|rule| &rule.title), self.lang);
        html! { if !rules.is_empty() { { hint(&self.texts().kept_rules(&titles)) } } }
    }
}
