//! A cell of the matrix: one direction of a link. It is a component, since most stay as they are when the
//! network is shown anew.

use yew::prelude::*;

use super::texts::NetworkTexts;
use super::{Choice, direction, toggled};
use crate::catalogue::fill;
use crate::raft::NodeId;
use crate::sim::{NetworkChange, SpanRange};
use crate::ui::session::act::use_act;
use crate::ui::widgets::number::{millis, percent};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::use_lang;

/// Properties of [`Cell`].
#[derive(Properties, PartialEq)]
pub(crate) struct CellProps {
    /// Its row and column.
    pub(crate) place: (usize, usize),
    /// From where to where.
    pub(crate) link: (NodeId, NodeId),
    /// Whether it is cut.
    pub(crate) cut: bool,
    /// Its own conditions.
    pub(crate) own: Option<NetworkChange>,
    /// How many messages are on it.
    pub(crate) messages: usize,
    /// Whether the tab key leads to it.
    pub(crate) is_current: bool,
    /// Whether it is chosen.
    pub(crate) is_chosen: bool,
    /// It is chosen.
    pub(crate) on_choose: Callback<Choice>,
}

/// The cell.
#[component]
pub(crate) fn Cell(props: &CellProps) -> Html {
    let on_act = use_act();
    let name = name(props, NetworkTexts::new(use_lang()));
    let (place, link) = (props.place, props.link);
    let onclick = props.on_choose.reform(move |_: MouseEvent| (place, link));
    let toggle = toggled(direction(link.0, link.1), props.cut);
    let ondblclick = on_act.reform(move |_: MouseEvent| toggle.clone());
    let shown = match (props.cut, props.messages) {
        (true, _) => "×".to_owned(),
        (false, 0) => String::new(),
        (false, messages) => messages.to_string(),
    };
    html! {
        <td>
            <button type="button" class={classes!(props.cut.then_some("cut"))} aria-label={name.clone()}
                title={name} aria-pressed={props.is_chosen.to_string()} data-cell={format!("{}-{}", place.0, place.1)}
                tabindex={if props.is_current { "0" } else { "-1" }} {onclick} {ondblclick}>
                <span>{ shown }</span>
                { for props.own.into_iter().flat_map(figures).map(|figure| html! { <small>{ figure }</small> }) }
            </button>
        </td>
    }
}

/// What a cell is called: its link, and what that is like.
fn name(props: &CellProps, texts: NetworkTexts) -> String {
    let (from, to) = props.link;
    let link = fill(texts.link(), &[&from, &to]);
    let state = match (props.cut, props.messages) {
        (true, _) => texts.cut().to_owned(),
        (false, 0) => texts.carries().to_owned(),
        (false, 1) => texts.carries_one().to_owned(),
        (false, some) => fill(texts.carries_some(), &[&some]),
    };
    let mut name = format!("{link}: {state}");
    let own = props.own.unwrap_or_default();
    if let Some(latency) = own.latency {
        name.push_str(", ");
        name.push_str(&fill(texts.takes(), &[&range(latency)]));
    }
    if let Some(loss) = own.loss {
        name.push_str(", ");
        name.push_str(&fill(texts.loses(), &[&Decimal(percent(loss))]));
    }
    name
}

/// Its own latency and loss, as the cell has room for them.
fn figures(own: NetworkChange) -> impl Iterator<Item = String> {
    let latency = own.latency.map(|latency| format!("{} ms", range(latency)));
    let loss = own.loss.map(|loss| format!("{} %", Decimal(percent(loss))));
    latency.into_iter().chain(loss)
}

/// A range in milliseconds.
fn range(range: SpanRange) -> String {
    let (low, high) = (millis(range.low()), millis(range.high()));
    match low == high {
        true => Decimal(low).to_string(),
        false => format!("{}–{}", Decimal(low), Decimal(high)),
    }
}
