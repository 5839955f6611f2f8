//! The form that shows and changes the conditions of one link.

use flotilla_app::session::act::Act;
use flotilla_app::settings::network_change;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{Links, NodeSelector, Verb};
use flotilla_simulator::sim::{NetworkChange, NetworkConfig};
use flotilla_text::i18n::with_decimal_sign;
use yew::prelude::*;

use super::texts::NetworkTexts;
use super::{PERIODS, direction, toggled};
use crate::ui::widgets::form::{FilledForm, FormField, FormValue, field, form, rows};
use crate::ui::widgets::hooks::use_act;
use crate::ui::widgets::text::use_lang;

#[derive(Properties, PartialEq)]
pub(crate) struct LinkFormProps {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) network: NetworkConfig,
    /// The conditions that override the network's.
    pub(crate) overrides: Option<NetworkChange>,
    /// `true` if the opposite direction has such conditions.
    pub(crate) has_overrides_back: bool,
    /// `true` also for an intermittent link.
    pub(crate) cut: bool,
}

fn fields(link: &mut NetworkConfig, texts: NetworkTexts) -> Vec<FormField<'_>> {
    vec![
        field(
            "latency",
            texts.latency(),
            FormValue::Range(&mut link.latency, 0.0),
        ),
        field("loss", texts.loss(), FormValue::percent(&mut link.loss)),
    ]
}

fn both_field(both: &mut bool, texts: NetworkTexts) -> FormField<'_> {
    field("both", texts.both(), FormValue::Switch(both))
}

#[component]
pub(crate) fn LinkForm(
    &LinkFormProps {
        from,
        to,
        network,
        overrides,
        has_overrides_back,
        cut,
    }: &LinkFormProps,
) -> Html {
    let on_act = use_act();
    let texts = NetworkTexts::new(use_lang());
    let both = use_state_eq(|| true);

    // In a low panel, the form opens out of sight, so scroll to it.
    let cut_button = use_node_ref();
    use_effect_with(cut_button.clone(), |button| {
        if let Some(button) = button.cast::<web_sys::Element>() {
            button.scroll_into_view_with_bool(false);
        }
    });

    let shown = network.changed(overrides.unwrap_or_default());
    let links = if *both {
        Links::Between(
            NodeSelector::Node(from).into(),
            NodeSelector::Node(to).into(),
        )
    } else {
        direction(from, to)
    };
    let toggle = toggled(links.clone(), cut);
    let periods = PERIODS.map(|period| {
        let verb = Verb::Intermittent {
            links: links.clone(),
            period,
        };
        let onclick = on_act.reform(move |_| Act::Do(verb.clone()));
        html! { <button type="button" aria-label={texts.make_intermittent(period)} {onclick}>{ with_decimal_sign(period, texts.lang()) }</button> }
    });
    let set = on_act.reform(move |change| {
        Act::Do(Verb::Link {
            links: links.clone(),
            change,
        })
    });

    let name = texts.link(&from.to_string(), &to.to_string());
    let arrow = if *both { "↔" } else { "→" };
    let ends = format!("{from} {arrow} {to}");
    let can_reset = overrides.is_some() || *both && has_overrides_back;
    let content = html! {
        <fieldset class="stack-dense">
            <legend>{ name }</legend>
            { rows(&[both_field(&mut { *both }, texts)], texts.lang()) }
            <button ref={cut_button} type="button" class="primary" onclick={on_act.reform(move |_| toggle.clone())}>
                { if cut { texts.heal_it(&ends) } else { texts.cut_it(&ends) } }
            </button>
            <div class="buttons"><span>{ texts.down_and_up() }</span>{ for periods }</div>
            { rows(&fields(&mut { shown }, texts), texts.lang()) }
            <small>{ texts.loss_of_clients() }</small>
            <div class="buttons">
                <button type="submit">{ texts.set() }</button>
                <button type="button" disabled={!can_reset} onclick={set.reform(move |event: MouseEvent| {
                    FilledForm::around(&event, texts.lang()).reset();
                    None
                })}>{ texts.reset() }</button>
            </div>
            <p class="sub" role="status">{ if overrides.is_some() { texts.is_own() } else { texts.is_usual() } }</p>
        </fieldset>
    };

    let on_event = Callback::from(move |form: FilledForm| {
        let mut typed = shown;
        let mut is_both = *both;
        form.read(vec![both_field(&mut is_both, texts)]);
        let is_valid = form.read(fields(&mut typed, texts));
        both.set(is_both);

        if form.is_submitted && is_valid {
            // Unchanged conditions keep following the network. The other direction also gets the earlier changes.
            let earlier = if is_both { overrides } else { None };
            let change = network_change(shown, typed).over(earlier.unwrap_or_default());
            form.reset();
            if change != NetworkChange::default() {
                set.emit(Some(change));
            }
        }
    });
    form("link-form", on_event, content, texts.lang())
}
