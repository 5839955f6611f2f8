//! Draws the open dialog.

use flotilla_app::screen::Sheet;
use yew::prelude::*;

use super::help::Help;
use super::preferences::Preferences;
use super::unsaved::unsaved_dialog;
use crate::ui::places::learn::{DeleteDialog, hand_in_dialog, reach_dialog};
use crate::ui::places::teach::{ForecastDialog, delete_earlier_dialog, offer_to_add};
use crate::ui::views::cluster::conditions::link_dialog;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::workbench::pictures::Pictures;
use crate::ui::workbench::pictures::camera::Camera;
use crate::ui::workbench::settings::SettingsTexts;
use crate::ui::workbench::{Workbench, safety};

pub(super) fn sheet(bench: &Workbench, preferences: &Preferences) -> Html {
    if let Some(unsaved) = bench.app.state().unsaved() {
        return unsaved_dialog(&bench.app, unsaved, bench.lang);
    }
    let Some(sheet) = bench.app.state().sheet() else {
        return Html::default();
    };

    let on_close = bench.arrangement.open(None);
    match sheet {
        Sheet::Help => {
            html! { <Help shortcuts={preferences.shortcuts.clone()} picture_key={preferences.key.clone()} {on_close} /> }
        }
        Sheet::Guarantees => html! {
            <Dialog title={bench.texts().checked()} class="guarantees" {on_close}>{ safety::guarantees(bench) }</Dialog>
        },
        Sheet::Settings => html! {
            <Dialog title={SettingsTexts::new(bench.lang).title()} class="form-dialog" {on_close}>{ bench.settings.panel() }</Dialog>
        },
        Sheet::Link(one, other) => {
            let network = bench
                .session
                .timeline(|timeline| timeline.run().world().link(one, other));
            link_dialog(
                network,
                [one.into(), other.into()],
                &bench.on_act,
                on_close,
                bench.lang,
            )
        }
        Sheet::RegionLine(one, other) => {
            let network = bench.session.timeline(|timeline| {
                let world = timeline.run().world();
                let first = |region| world.servers_in(region).iter().next();
                Some(world.link(first(one)?, first(other)?))
            });
            let ends = [one.into(), other.into()];
            html! { if let Some(network) = network { { link_dialog(network, ends, &bench.on_act, on_close, bench.lang) } } }
        }
        Sheet::Reach => reach_dialog(&bench.app, on_close),
        Sheet::Pictures => {
            html! { <Pictures camera={Camera::new(&bench.app)} settings={bench.picture_settings.clone()} /> }
        }
        Sheet::HandIn => hand_in_dialog(&bench.app, on_close),
        Sheet::Forecast => html! { <ForecastDialog app={bench.app.clone()} {on_close} /> },
        Sheet::DeleteProgress => html! { <DeleteDialog app={bench.app.clone()} {on_close} /> },
        Sheet::DeleteEarlier => delete_earlier_dialog(&bench.app, on_close),
        Sheet::AddToLecture(handout) => offer_to_add(&bench.app, handout),
    }
}
