//! The network's view: a matrix with a cell for each directed link, the chosen link's form, and the
//! messages in flight.

mod cell;
mod link;
mod messages;
pub(crate) mod texts;

use std::collections::BTreeMap;
use std::rc::Rc;

use yew::prelude::*;

use crate::raft::NodeId;
use crate::scenario::{Links, Verb};
use crate::sim::{NetworkChange, NetworkConfig};
use crate::timeline::BranchId;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::NodeView;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::use_kept_focus;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::use_lang;
use cell::LinkCell;
use link::LinkForm;
use messages::{UnderWay, between_nodes};
use texts::NetworkTexts;

#[derive(Properties, PartialEq)]
pub(crate) struct NetworkProps {
    pub(crate) nodes: Rc<[NodeView]>,
    /// Directed links that are cut.
    pub(crate) cuts: Rc<[(NodeId, NodeId)]>,
    /// Directed links with conditions of their own.
    pub(crate) own: Rc<[(NodeId, NodeId, NetworkChange)]>,
    pub(crate) network: NetworkConfig,
    pub(crate) session: Session,
    /// The branch and the number of events. The messages in flight change only with these.
    pub(crate) at: (Option<BranchId>, u64),
    pub(crate) playing: bool,
    pub(crate) selected: Option<u64>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

impl NetworkProps {
    fn own(&self, from: NodeId, to: NodeId) -> Option<NetworkChange> {
        let mut own = self.own.iter();
        own.find_map(|&(a, b, own)| ((a, b) == (from, to)).then_some(own))
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.contains(&(from, to))
    }
}

#[component]
pub(crate) fn Network(props: &NetworkProps) -> Html {
    let texts = NetworkTexts::new(use_lang());
    let messages = between_nodes(&props.session);
    // Tab reaches this cell, and the arrows reach the others.
    let current = use_state_eq(|| (0, 1));
    let chosen = use_state_eq(|| None::<(NodeId, NodeId)>);
    let table = use_node_ref();
    // A focused row disappears when its message arrives.
    let scroller = use_node_ref();
    use_kept_focus(&scroller, &[]);
    let onkeydown = {
        let (current, table, count) = (current.clone(), table.clone(), props.nodes.len());
        move |event: KeyboardEvent| {
            if let Some(next) = cell_after(*current, count, &event.key()) {
                event.prevent_default();
                current.set(next);
                dom::focus_within(&table, &format!("[data-cell=\"{}-{}\"]", next.0, next.1));
            }
        }
    };
    let on_choose = use_callback(
        (current.setter(), chosen.setter()),
        |(place, link), (current, chosen)| {
            current.set(place);
            chosen.set(Some(link));
        },
    );
    let mut counts = BTreeMap::new();
    for message in &messages {
        *counts.entry(message.link()).or_default() += 1;
    }
    let matrix = Matrix {
        props,
        messages: counts,
        current: &current,
        chosen: &chosen,
        on_choose,
    };
    let can_act = !props.session.run().is_trace;
    let content = html! {
        <div ref={scroller} class="scroller network" tabindex="0" role="group" aria-label={texts.title()}>
            if can_act {
                <p class="hint">{ texts.hint() }</p>
                <table class="matrix" ref={table} aria-label={texts.matrix()} {onkeydown}>
                    { head(props, texts) }
                    { for (0..props.nodes.len()).map(|from| matrix.row(from)) }
                </table>
                { link(props, &chosen) }
            }
            <UnderWay {messages} {can_act} playing={props.playing} selected={props.selected}
                on_select={props.on_select.clone()} />
        </div>
    };
    panel("panel-network", texts.title(), Html::default(), content)
}

/// Renders the form of the chosen link, if both of its servers exist.
fn link(props: &NetworkProps, chosen: &UseStateHandle<Option<(NodeId, NodeId)>>) -> Html {
    let is_there = |id: NodeId| props.nodes.iter().any(|node| node.id == id);
    let link = chosen.filter(|&(from, to)| is_there(from) && is_there(to));
    let Some((from, to)) = link else {
        return Html::default();
    };
    let (own, network) = (props.own(from, to), props.network);
    let cut = props.is_cut(from, to);
    // The key discards typed values when the link changes.
    let key = format!("{from} {to}");
    html! { <LinkForm {key} {from} {to} {own} {network} {cut} /> }
}

fn head(props: &NetworkProps, texts: NetworkTexts) -> Html {
    html! {
        <tr>
            <td class="sub">{ texts.ends() }</td>
            { for props.nodes.iter().map(|node| html! { <th scope="col">{ node.id.to_string() }</th> }) }
        </tr>
    }
}

struct Matrix<'a> {
    props: &'a NetworkProps,
    messages: BTreeMap<(NodeId, NodeId), usize>,
    current: &'a UseStateHandle<(usize, usize)>,
    chosen: &'a UseStateHandle<Option<(NodeId, NodeId)>>,
    on_choose: Callback<ChosenCell>,
}

/// A cell's position and its link.
type ChosenCell = ((usize, usize), (NodeId, NodeId));

impl Matrix<'_> {
    fn row(&self, from: usize) -> Html {
        let nodes = &self.props.nodes;
        html! {
            <tr>
                <th scope="row">{ nodes[from].id.to_string() }</th>
                { for (0..nodes.len()).map(|to| self.cell((from, to))) }
            </tr>
        }
    }

    fn cell(&self, place: (usize, usize)) -> Html {
        if place.0 == place.1 {
            return html! { <td></td> };
        }
        let link = (self.props.nodes[place.0].id, self.props.nodes[place.1].id);
        html! {
            <LinkCell
                {place}
                {link}
                cut={self.props.is_cut(link.0, link.1)}
                own={self.props.own(link.0, link.1)}
                messages={self.messages.get(&link).copied().unwrap_or_default()}
                is_current={**self.current == place}
                is_chosen={**self.chosen == Some(link)}
                on_choose={self.on_choose.clone()}
            />
        }
    }
}

fn direction(from: NodeId, to: NodeId) -> Links {
    Links::Direction {
        from: from.into(),
        to: to.into(),
    }
}

fn toggled(links: Links, is_cut: bool) -> Act {
    match is_cut {
        true => Act::Do(Verb::Heal(Some(links))),
        false => Act::Do(Verb::Cut(links)),
    }
}

/// Returns the cell to which an arrow leads. It skips the diagonal and stops at the edge.
fn cell_after((row, column): (usize, usize), count: usize, key: &str) -> Option<(usize, usize)> {
    let last = count.checked_sub(1)?;
    let step = |(row, column): (usize, usize)| match key {
        "ArrowRight" => (row, (column + 1).min(last)),
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowDown" => ((row + 1).min(last), column),
        "ArrowUp" => (row.saturating_sub(1), column),
        _ => (row, column),
    };
    let next = step((row, column));
    let next = if next.0 == next.1 { step(next) } else { next };
    (next.0 != next.1 && next != (row, column)).then_some(next)
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn the_arrows_go_over_the_diagonal_and_stop_at_the_edge() {
        assert_eq!(cell_after((1, 0), 3, "ArrowRight"), Some((1, 2)));
        assert_eq!(cell_after((0, 1), 3, "ArrowLeft"), None);
        assert_eq!(cell_after((0, 1), 3, "ArrowDown"), Some((2, 1)));
        assert_eq!(cell_after((2, 1), 3, "ArrowUp"), Some((0, 1)));
        assert_eq!(cell_after((0, 2), 3, "ArrowRight"), None);
        assert_eq!(cell_after((0, 2), 3, "x"), None);
        assert_eq!(cell_after((0, 1), 0, "ArrowUp"), None);
    }
}
