//! A cell of the matrix, for one direction of a link. It is a component, so that unchanged cells do
//! not render again.

use flotilla_raft::{NodeId, Span};
use flotilla_simulator::sim::NetworkChange;
use flotilla_text::i18n::{Lang, labelled, list, with_decimal_sign};
use yew::prelude::*;

use super::texts::NetworkTexts;
use super::{direction, toggled};
use crate::ui::widgets::hooks::use_act;
use crate::ui::widgets::number::percent;
use crate::ui::widgets::text::{Decimal, millis_text, use_lang};

#[derive(Properties, PartialEq)]
pub(crate) struct LinkCellProps {
    /// The sender and the receiver.
    pub(crate) link: (NodeId, NodeId),
    pub(crate) cut: bool,
    /// Present if the link is intermittent.
    pub(crate) period: Option<Span>,
    /// The conditions that override the network's.
    pub(crate) overrides: Option<NetworkChange>,
    /// Number of messages in flight.
    pub(crate) messages: usize,
    /// Tab reaches the first cell until another one has had the focus.
    pub(crate) is_first: bool,
    pub(crate) is_chosen: bool,
    pub(crate) choose: UseStateSetter<Option<(NodeId, NodeId)>>,
}

#[component]
pub(crate) fn LinkCell(props: &LinkCellProps) -> Html {
    let on_act = use_act();
    let lang = use_lang();
    let name = name(props, NetworkTexts::new(lang));

    let link = props.link;
    let choose = props.choose.clone();
    let onclick = move |_| choose.set(Some(link));
    let toggle = toggled(
        direction(link.0, link.1),
        props.cut || props.period.is_some(),
    );
    let ondblclick = on_act.reform(move |_: MouseEvent| toggle.clone());

    let shown = match (props.cut, props.messages) {
        (true, _) => "×".to_owned(),
        (false, 0) => String::new(),
        (false, messages) => messages.to_string(),
    };
    html! {
        <td>
            <button type="button" class={classes!(props.cut.then_some("cut"))} aria-label={name.clone()}
                title={name} aria-pressed={props.is_chosen.to_string()}
                tabindex={if props.is_first { "0" } else { "-1" }} {onclick} {ondblclick}>
                <span>{ shown }</span>
                { for props.period.map(|period| html! { <small>{ format!("~{period}") }</small> }) }
                { for props.overrides.into_iter().flat_map(|overrides| figures(overrides, lang)).map(|figure| html! { <small>{ figure }</small> }) }
            </button>
        </td>
    }
}

/// Returns the cell's accessible name: its link and that link's conditions.
fn name(props: &LinkCellProps, texts: NetworkTexts) -> String {
    let (from, to) = props.link;
    let link = texts.link(&from.to_string(), &to.to_string());
    let state = match (props.cut, props.messages) {
        (true, _) => texts.cut().to_owned(),
        (false, 0) => texts.carries().to_owned(),
        (false, some) => texts.carries_some(some),
    };
    let overrides = props.overrides.unwrap_or_default();
    let labels = [
        Some(state),
        props.period.map(|period| texts.intermittent(period)),
        overrides
            .latency
            .map(|latency| texts.takes(&millis_text(latency, texts.lang()))),
        overrides
            .loss
            .map(|loss| texts.loses(Decimal(percent(loss)))),
    ];
    labelled(
        &link,
        &list(labels.iter().flatten(), texts.lang()),
        texts.lang(),
    )
}

/// Returns the link's own latency and loss in short form.
fn figures(overrides: NetworkChange, lang: Lang) -> impl Iterator<Item = String> {
    let latency = overrides
        .latency
        .map(|latency| format!("{} ms", millis_text(latency, lang)));
    let loss = overrides
        .loss
        .map(|loss| format!("{} %", with_decimal_sign(percent(loss), lang)));
    latency.into_iter().chain(loss)
}
