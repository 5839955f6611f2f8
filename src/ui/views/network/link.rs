//! The form that shows and changes the conditions of one link.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::texts::NetworkTexts;
use super::{direction, toggled};
use crate::catalogue::fill;
use crate::raft::NodeId;
use crate::scenario::{Links, NodeSelector, Verb};
use crate::sim::{NetworkChange, NetworkConfig, Probability, SpanRange};
use crate::ui::session::act::{Act, use_act};
use crate::ui::widgets::number::{NumberField, millis, percent, span_of_millis};
use crate::ui::widgets::text::use_lang;

/// In milliseconds.
const LATENCY_MAX: f64 = 10_000.0;

#[derive(Properties, PartialEq)]
pub(crate) struct LinkFormProps {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) network: NetworkConfig,
    /// The conditions that override the network's.
    pub(crate) own: Option<NetworkChange>,
    pub(crate) cut: bool,
}

impl LinkFormProps {
    fn conditions(&self) -> NetworkConfig {
        self.network.changed(self.own.unwrap_or_default())
    }

    /// Returns this direction, or both.
    fn links(&self, both: bool) -> Links {
        let node = |id| NodeSelector::Node(id).into();
        match both {
            true => Links::Between(node(self.from), node(self.to)),
            false => direction(self.from, self.to),
        }
    }
}

/// The shortest and longest latency in milliseconds, and the loss in percent.
type Figures = [f64; 3];

fn figures(conditions: NetworkConfig) -> Figures {
    let NetworkConfig { latency, loss, .. } = conditions;
    [millis(latency.low()), millis(latency.high()), percent(loss)]
}

/// Returns only the changed conditions, so that the others keep following the network.
fn change(was: Figures, then: Figures) -> NetworkChange {
    let [low, high, loss] = then;
    let (low, high) = (span_of_millis(low), span_of_millis(high.max(low)));
    NetworkChange {
        latency: SpanRange::new(low, high).filter(|_| was[..2] != then[..2]),
        loss: Probability::new(loss / 100.0).filter(|_| was[2] != then[2]),
        ..NetworkChange::default()
    }
}

#[component]
pub(crate) fn LinkForm(props: &LinkFormProps) -> Html {
    let on_act = use_act();
    let texts = NetworkTexts::new(use_lang());
    let was = figures(props.conditions());
    let figures = use_state_eq(|| was);
    // Update the fields in place after a change, so that the form keeps the focus.
    use_effect_with(was, {
        let figures = figures.setter();
        move |&was| figures.set(was)
    });
    let both = use_state_eq(|| false);
    let links = props.links(*both);
    let onsubmit = {
        let (figures, links, act) = (figures.clone(), links.clone(), on_act.clone());
        // The other direction also gets this direction's earlier overrides.
        let own = props.own.filter(|_| *both).unwrap_or_default();
        move |event: SubmitEvent| {
            event.prevent_default();
            let change = change(was, *figures).over(own);
            if change != NetworkChange::default() {
                let (links, change) = (links.clone(), Some(change));
                act.emit(Act::Do(Verb::Link { links, change }));
            }
        }
    };
    let reset = {
        let links = links.clone();
        on_act.reform(move |_: MouseEvent| {
            let (links, change) = (links.clone(), None);
            Act::Do(Verb::Link { links, change })
        })
    };
    let toggle = {
        let cut = props.cut;
        on_act.reform(move |_: MouseEvent| toggled(links.clone(), cut))
    };
    let on_both = {
        let both = both.setter();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            both.set(input.checked());
        }
    };
    let field = |place: usize, label: Option<&'static str>, most: f64| {
        let figures = figures.clone();
        let value = figures[place];
        let on_change = Callback::from(move |value| {
            let mut then = *figures;
            then[place] = value;
            figures.set(then);
        });
        html! { <NumberField {label} {value} {most} {on_change} /> }
    };
    let name = fill(texts.link(), &[&props.from, &props.to]);
    html! {
        <form class="link-form" aria-label={name.clone()} {onsubmit}>
            <h3>{ name }</h3>
            <span>
                { texts.latency() }
                { field(0, Some(texts.latency_from()), LATENCY_MAX) }
                { "–" }
                { field(1, Some(texts.latency_to()), LATENCY_MAX) }
                { "ms" }
            </span>
            <label>{ texts.loss() }{ field(2, None, 100.0) }{ "%" }</label>
            <label>
                <input type="checkbox" checked={*both} onchange={on_both} />
                { texts.both() }
            </label>
            <span class="acts">
                <button type="submit">{ texts.set() }</button>
                <button type="button" data-term="partition" onclick={toggle}>
                    { if props.cut { texts.heal_it() } else { texts.cut_it() } }
                </button>
                <button type="button" disabled={props.own.is_none() && !*both} onclick={reset}>
                    { texts.reset() }
                </button>
            </span>
            <p class="sub" role="status">
                { if props.own.is_some() { texts.is_own() } else { texts.is_usual() } }
            </p>
        </form>
    }
}
