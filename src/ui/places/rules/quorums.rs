//! The box in which the reader chooses the sizes of the two quorums.

use std::ops::RangeInclusive;

use flotilla_app::Msg;
use flotilla_app::rules::RulesMsg;
use flotilla_rules::QuorumSizes;
use flotilla_simulator::scenario::settings::QUORUM_CLUSTERS;
use flotilla_simulator::sim::Config;
use yew::prelude::*;

use super::texts::RulesTexts;
use crate::ui::browser::AppHandle;
use crate::ui::widgets::choice::choice;
use crate::ui::widgets::text::use_lang;
use crate::ui::workbench::settings::SettingsTexts;

#[derive(Properties, PartialEq)]
pub(super) struct QuorumFormProps {
    pub app: AppHandle,
    /// The sizes that are in force; `None` for majorities.
    pub set: Option<QuorumSizes>,
}

#[component]
pub(super) fn QuorumForm(QuorumFormProps { app, set }: &QuorumFormProps) -> Html {
    let texts = RulesTexts::new(use_lang());
    let usual = QuorumSizes::majorities(Config::default().nodes.len());
    let draft = use_state_eq(|| usual);
    let setter = draft.setter();
    use_effect_with(*set, move |set| setter.set(set.unwrap_or(usual)));

    let sizes = *draft;
    let field = |label: &'static str,
                 range: RangeInclusive<usize>,
                 chosen: usize,
                 change: fn(QuorumSizes, usize) -> QuorumSizes| {
        let first = *range.start();
        let draft = draft.setter();
        let on_choose = Callback::from(move |place| draft.set(change(sizes, first + place)));
        let options = range.map(|size| size.to_string()).collect();
        html! { <label class="setting"><span>{ label }</span>{ choice(Some(label), options, chosen - first, on_choose) }</label> }
    };

    let is_idle = set.is_none() && sizes == QuorumSizes::majorities(sizes.nodes);
    html! {
        <section class={classes!("tile", "quorums", set.map(|_| "is-changed"))}>
            <h4>{ texts.quorums() }</h4>
            <p>{ texts.about_quorums() }</p>
            { field(SettingsTexts::new(texts.lang()).nodes(), QUORUM_CLUSTERS, sizes.nodes, |_, nodes| QuorumSizes::majorities(nodes)) }
            { field(texts.votes(), 1..=sizes.nodes, sizes.votes, |sizes, votes| QuorumSizes { votes, ..sizes }) }
            { field(texts.copies(), 1..=sizes.nodes, sizes.copies, |sizes, copies| QuorumSizes { copies, ..sizes }) }
            <button type="button" disabled={is_idle} onclick={app.on(move |_| Msg::Rules(RulesMsg::SetQuorums(sizes)))}>
                { texts.use_sizes() }
            </button>
        </section>
    }
}
