//! The fields for latency, loss and duplication, and the dialog that sets them in both directions, for one link or
//! for all between two regions.

use flotilla_app::session::act::Act;
use flotilla_app::settings::network_change;
use flotilla_simulator::scenario::{Links, Selector, Verb};
use flotilla_simulator::sim::NetworkConfig;
use yew::prelude::*;

use super::menu_text::MenuText;
use crate::ui::texts::cluster::StageText;
use crate::ui::views::network::texts::NetworkTexts;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::form::{FilledForm, FormField, FormValue, field, form, rows};
use crate::ui::widgets::text::Lang;

pub(crate) fn fields(network: &mut NetworkConfig, lang: Lang) -> Vec<FormField<'_>> {
    vec![
        field(
            "latency",
            NetworkTexts::new(lang).latency(),
            FormValue::Range(&mut network.latency, 0.0),
        ),
        field(
            "loss",
            NetworkTexts::new(lang).loss(),
            FormValue::percent(&mut network.loss),
        ),
        field(
            "duplicate",
            MenuText::Duplication.get(lang),
            FormValue::percent(&mut network.duplicate),
        ),
        field(
            "reorder",
            MenuText::Reorder.get(lang),
            FormValue::Switch(&mut network.reorder),
        ),
    ]
}

/// Every change takes effect at once.
pub(crate) fn link_dialog(
    network: NetworkConfig,
    [one, other]: [Selector; 2],
    on_act: &Callback<Act>,
    on_close: Callback<()>,
    lang: Lang,
) -> Html {
    let ends = format!("{one} ↔ {other}");
    let on_act = on_act.clone();
    let on_event = Callback::from(move |form: FilledForm| {
        let form = form.submitted();
        let mut typed = network;
        if !form.read(fields(&mut typed, lang)) {
            return;
        }

        form.reset();
        if typed != network {
            on_act.emit(Act::Do(Verb::Link {
                links: Links::Between(one.clone(), other.clone()),
                change: Some(network_change(network, typed)),
            }));
        }
    });

    let rows = rows(&fields(&mut { network }, lang), lang);
    html! {
        <Dialog title={StageText::Conditions.get(lang)} class="form-dialog" {on_close}>
            <p class="hint">{ ends }</p>
            { form("", on_event, rows, lang) }
            <small>{ MenuText::OneWay.get(lang) }</small>
            <small>{ NetworkTexts::new(lang).loss_of_clients() }</small>
        </Dialog>
    }
}
