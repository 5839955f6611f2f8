//! The header: the name, the places, the views of a run, the status of the shown run, and its tools.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::screen::{Place, Screen, Sheet};
use flotilla_app::what_if::WhatIfMsg;
use yew::prelude::*;

use super::preferences::Preferences;
use super::{menu, notes};
use crate::ui::browser::AppHandle;
use crate::ui::places::{WhatIfTexts, learn};
use crate::ui::texts::PageTexts;
use crate::ui::views::operations::form::focus_key;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, Loaded, focus};
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::popover::{Dropdown, close_around};
use crate::ui::workbench::actions::{WRITE, undo_button};
use crate::ui::workbench::context::{DETAILS, SETTINGS_BUTTON};
use crate::ui::workbench::settings::SettingsTexts;
use crate::ui::workbench::{Workbench, deck, details, headline, recorded, safety};

/// These places have their links in the header. The others are under *Tools*.
const MAIN_PLACES: [Place; 3] = [Place::Lab, Place::Learn, Place::Teach];
const TOOLS: [Place; 3] = [Place::Rules, Place::Exam, Place::YourRaft];

pub(super) fn header(bench: &Rc<Workbench>, preferences: &Preferences) -> Html {
    let is_card = bench.screen == Screen::Card;
    // The arrows of a lesson leave no room for the views of its experiment.
    let has_phone_frame = bench.has_phone_frame() && !is_card;
    let class = classes!(
        "page-head",
        "row",
        has_phone_frame.then_some("of-phone"),
        is_card.then_some("of-card"),
        deck::has_views_in_header(bench).then_some("has-views"),
        notes::are_in_header(bench).then_some("has-notes"),
        bench.is_presented().then_some("away")
    );
    if bench.loaded == Loaded::Stage {
        return html! { <header {class}><h1>{ "Flotilla" }</h1></header> };
    }

    let app = &bench.app;
    let lang = bench.lang;
    let has_form = bench.tools.has_own_run() && !bench.run.is_watched;
    html! {
        <header {class}>
            { skip_link(CLUSTER, bench.texts().skip(), || focus(&[CLUSTER])) }
            if has_form && bench.arrangement.cut.is_none() { { skip_link(WRITE, bench.texts().skip_to_write(), move || focus_key(lang)) } }
            <h1>{ "Flotilla" }</h1>
            { places(bench) }
            if has_phone_frame { { deck::view_menu(bench) } }
            if deck::has_views_in_header(bench) { { deck::view_choice(bench) } }
            if is_card {
                if !bench.is_presented() { { learn::position(bench) } }
            } else if let Some(verdict) = recorded::verdict(bench) {
                { verdict.badge() }
            } else if bench.has_tools() {
                { safety::badge(bench) }
            }
            if bench.is_lab() { { learn::from_lab(app) } }
            if is_card && !bench.is_presented() { { learn::to_composer(app) } }
            <div class="page-tools row-flush">
                { tools(bench) }
                { menu::menu(bench, preferences) }
            </div>
            { notes::notes(bench) }
        </header>
    }
}

/// A link that only moves the focus. The address names the screen, so the link must not change it.
fn skip_link(target: &'static str, label: &'static str, move_focus: impl Fn() + 'static) -> Html {
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        move_focus();
    };
    html! { <a class="skip" href={format!("#{target}")} {onclick}>{ label }</a> }
}

/// In a narrow window, a button with the name of the place opens all links.
fn places(bench: &Workbench) -> Html {
    let texts = bench.texts();
    let app = bench.app.clone();
    let place = bench.screen.place();
    let tools_class = if TOOLS.contains(&place) {
        "quiet is-current"
    } else {
        "quiet"
    };

    html! {
        <nav class="places row-flush" aria-label={texts.places()}>
            if bench.arrangement.window.is_narrow {
                <Dropdown id="places" class="quiet is-current" panel={move |()| html! { <>{ links(MAIN_PLACES, &app, texts) }{ links(TOOLS, &app, texts) }</> }}>
                    { texts.place(place) }{ icon(icon::DOWN) }
                </Dropdown>
            } else {
                { links(MAIN_PLACES, &app, texts) }
                <Dropdown id="tools" class={tools_class} panel={move |()| links(TOOLS, &app, texts)}>
                    { texts.tools() }{ icon(icon::DOWN) }
                </Dropdown>
            }
        </nav>
    }
}

fn links(places: [Place; 3], app: &AppHandle, texts: PageTexts) -> Html {
    let links = places.map(|place| place_link(place, app, texts));
    html! { <div onclick={|event: MouseEvent| close_around(&event)}>{ for links }</div> }
}

fn place_link(place: Place, app: &AppHandle, texts: PageTexts) -> Html {
    let state = app.state();
    let is_current = place == state.screen().place();
    let about = match place {
        Place::Lab | Place::Learn | Place::Teach => None,
        Place::Rules => Some(texts.about_rules()),
        Place::Exam => Some(texts.about_exam()),
        Place::YourRaft => Some(texts.about_your_raft()),
    };
    html! {
        <a class="row" href={format!("#{}", state.route_to(place))} aria-current={is_current.then_some("page")}
            aria-label={about.map(|_| texts.place(place))} aria-description={about} tabindex="0">
            { texts.place(place) }if place == Place::Learn { { learn::due_count(app) } }
            if let Some(about) = about { <small>{ about }</small> }
        </a>
    }
}

/// A phone has most of these in the menu.
fn tools(bench: &Workbench) -> Html {
    let texts = bench.texts();
    let arrangement = &bench.arrangement;
    if arrangement.window.is_phone {
        // Its first screen shows as few controls as it can, so *Undo* comes with the first act.
        let time = &bench.time;
        let may_undo = bench.tools.has_own_run() || bench.is_experiment || bench.is_task();
        let has_acted = time.undo.is_some() || time.redo.is_some();
        return html! {
            <>
                if may_undo && has_acted { { undo_button(time.undo.as_ref(), &bench.on_act, bench.lang) } }
                { headline::tour_button(bench) }
            </>
        };
    }

    let panel = &arrangement.details;
    let (first_tab, first_title) = details::first_tab(bench);
    html! {
        <>
            if bench.app.state().can_copy_to_lab() && !menu::has_copy(bench) { { button("quiet", texts.copy_to_lab(), bench.app.on(|_| Msg::CopyToLab)) } }
            if bench.is_lab() {
                { button("quiet", WhatIfTexts::new(bench.lang).title(), bench.app.on(|_| Msg::WhatIf(WhatIfMsg::Ask(None)))) }
            }
            if bench.has_tools() {
                <button type="button" class="quiet" id={DETAILS} aria-pressed={panel.shows_first(first_tab).to_string()}
                    onclick={panel.on_toggle_first(first_tab)}>{ first_title }</button>
            }
            if bench.has_settings() {
                <button type="button" class="quiet" id={SETTINGS_BUTTON} aria-pressed={panel.shows_settings().to_string()}
                    onclick={panel.on_toggle_settings()}>{ SettingsTexts::new(bench.lang).title() }</button>
            }
            if !bench.has_tools() {
                <button type="button" class="quiet" aria-haspopup="dialog" onclick={arrangement.open(Some(Sheet::Help))}>{ texts.help() }</button>
            }
        </>
    }
}
