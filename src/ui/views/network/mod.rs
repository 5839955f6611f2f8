//! The network's view: a matrix with a cell for each directed link, the chosen link's form, and the
//! messages in flight.

mod cell;
mod link;
mod messages;
pub(crate) mod texts;

use std::rc::Rc;

use cell::LinkCell;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::NodeView;
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::scenario::{Links, Verb};
use flotilla_simulator::sim::{NetworkChange, NetworkConfig, Regions};
use flotilla_timeline::BranchId;
use link::LinkForm;
use messages::{ListedMessage, UnderWay, between_nodes};
use texts::NetworkTexts;
use yew::prelude::*;

use crate::ui::widgets::arrows::{keep_tab_stop, move_focus_in_table};
use crate::ui::widgets::hooks::use_kept_focus;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::use_lang;

/// The periods that the page offers for an intermittent link. With the usual timeouts, the first is too short for an election, and
/// the others are long enough.
pub(crate) const PERIODS: [Span; 3] = [
    Span::from_millis(200),
    Span::from_millis(800),
    Span::from_secs(4),
];

#[derive(Properties, PartialEq)]
pub(crate) struct NetworkProps {
    pub(crate) nodes: Rc<[NodeView]>,
    /// Directed links that are cut.
    pub(crate) cuts: Rc<[(NodeId, NodeId)]>,
    /// Directed links that are intermittent, with their periods.
    pub(crate) intermittent: Rc<[(NodeId, NodeId, Span)]>,
    /// Directed links with conditions of their own.
    pub(crate) own: Rc<[(NodeId, NodeId, NetworkChange)]>,
    pub(crate) network: NetworkConfig,
    pub(crate) regions: Regions,
    pub(crate) session: Session,
    /// The branch and the number of events. The messages in flight change only with these.
    pub(crate) at: (Option<BranchId>, u64),
    pub(crate) playing: bool,
    pub(crate) selected: Option<u64>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

impl NetworkProps {
    fn has_server(&self, id: NodeId) -> bool {
        self.nodes.iter().any(|node| node.id == id)
    }

    fn overrides(&self, from: NodeId, to: NodeId) -> Option<NetworkChange> {
        let mut links = self.own.iter();
        let (.., change) =
            links.find(|&&(sender, receiver, _)| sender == from && receiver == to)?;
        Some(*change)
    }

    fn period(&self, from: NodeId, to: NodeId) -> Option<Span> {
        period_of(&self.intermittent, from, to)
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.contains(&(from, to))
    }
}

#[component]
pub(crate) fn Network(props: &NetworkProps) -> Html {
    let texts = NetworkTexts::new(use_lang());
    let messages = between_nodes(&props.session);
    let chosen = use_state_eq(|| None::<(NodeId, NodeId)>);
    // A focused row disappears when its message arrives.
    let scroller = use_node_ref();
    use_kept_focus(&scroller, &[]);

    let can_act = !props.session.run().is_trace;
    let content = html! {
        <div ref={scroller} class="scroller network" tabindex="0" role="group" aria-label={texts.title()}>
            if can_act {
                <p class="hint">{ texts.hint() }</p>
                { matrix(props, &messages, &chosen, texts) }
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
    let link = chosen.filter(|&(from, to)| props.has_server(from) && props.has_server(to));
    let Some((from, to)) = link else {
        return Html::default();
    };

    let overrides = props.overrides(from, to);
    let has_overrides_back = props.overrides(to, from).is_some();
    let latency = props.regions.latency_of_link(from, to);
    let network = NetworkConfig {
        latency: latency.unwrap_or(props.network.latency),
        ..props.network
    };
    let cut = props.is_cut(from, to) || props.period(from, to).is_some();
    // The key discards typed values when the link changes.
    let key = format!("{from} {to}");
    html! { <LinkForm {key} {from} {to} {overrides} {has_overrides_back} {network} {cut} /> }
}

fn matrix(
    props: &NetworkProps,
    messages: &[ListedMessage],
    chosen: &UseStateHandle<Option<(NodeId, NodeId)>>,
    texts: NetworkTexts,
) -> Html {
    let mut counts = [[0; NodeId::MAX as usize]; NodeId::MAX as usize];
    for (from, to) in messages.iter().map(ListedMessage::link) {
        counts[from.index()][to.index()] += 1;
    }

    let nodes = Vec::from_iter(props.nodes.iter().map(|node| node.id));
    let cell = |from: NodeId, to: NodeId| {
        if from == to {
            html! { <td></td> }
        } else {
            html! {
                <LinkCell link={(from, to)} cut={props.is_cut(from, to)} period={props.period(from, to)} overrides={props.overrides(from, to)}
                    messages={counts[from.index()][to.index()]} is_first={nodes.starts_with(&[from, to])}
                    is_chosen={**chosen == Some((from, to))} choose={chosen.setter()} />
            }
        }
    };
    let rows = nodes.iter().map(|&from| {
        html! { <tr><th scope="row">{ from.to_string() }</th>{ for nodes.iter().map(|&to| cell(from, to)) }</tr> }
    });

    let onfocusin = |event| _ = keep_tab_stop(&event, "table", "button");
    // A new key rebuilds the table, because the cell that Tab reaches may belong to a server that is gone.
    html! {
        <table key={nodes.len()} class="matrix" aria-label={texts.matrix()} onkeydown={move_focus_in_table} {onfocusin}>
            <tr>
                <td class="sub">{ texts.ends() }</td>
                { for nodes.iter().map(|node| html! { <th scope="col">{ node.to_string() }</th> }) }
            </tr>
            { for rows }
        </table>
    }
}

/// `None` unless the link from one server to the other is among the `intermittent` ones.
pub(crate) fn period_of(
    intermittent: &[(NodeId, NodeId, Span)],
    from: NodeId,
    to: NodeId,
) -> Option<Span> {
    let mut links = intermittent.iter();
    let &(.., period) = links.find(|&&(sender, receiver, _)| sender == from && receiver == to)?;
    Some(period)
}

fn direction(from: NodeId, to: NodeId) -> Links {
    Links::Direction {
        from: from.into(),
        to: to.into(),
    }
}

fn toggled(links: Links, is_cut: bool) -> Act {
    if is_cut {
        Act::Do(Verb::Heal(Some(links)))
    } else {
        Act::Do(Verb::Cut(links))
    }
}
