//! The root component, and everything that surrounds a place: header, menu, notes, dialogs and keys.

mod double_click;
mod file_drop;
mod header;
mod help;
mod keys;
mod menu;
mod notes;
mod notice;
mod outside_press;
mod preferences;
mod sheets;
mod shortcuts;
mod unsaved;

use double_click::use_double_click_guard;
use file_drop::FileDrop;
use flotilla_app::App;
use flotilla_app::screen::Screen;
use flotilla_app::session::FrameRequest;
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_simulator::scenario::settings::SettingsSubject;
use keys::{use_input_method, use_keys};
use outside_press::use_outside_press;
use preferences::use_preferences;
use yew::prelude::*;

use crate::ui::browser::{self, AppHandle};
use crate::ui::places::teach::{grading, use_audience};
use crate::ui::places::{self, learn};
use crate::ui::widgets::hooks::{CLUSTER, RULE_VERDICT, focus, focus_in_place, use_frames};
use crate::ui::widgets::text::Lang;
use crate::ui::widgets::{dom, turn_bar};
use crate::ui::workbench::pictures::printing;
use crate::ui::workbench::use_workbench;

#[derive(Properties, PartialEq)]
pub(crate) struct ShellProps {
    pub(crate) app: AppHandle,
}

#[component]
pub(crate) fn Shell(ShellProps { app }: &ShellProps) -> Html {
    let update = use_force_update();
    use_memo((), |()| {
        browser::on_draw(Callback::from(move |()| update.force_update()));
        printing::listen(app);
    });

    let tick = use_callback(app.clone(), |seconds, app| {
        let has_changed = app.tick(seconds);
        let state = app.state();
        match state.shown_session() {
            Some(session) => session.next_frame(has_changed),
            None => FrameRequest::Rest,
        }
    });
    use_frames(tick);

    let bench = use_workbench(app);
    let preferences = use_preferences(app);
    use_audience(bench.is_presented());
    use_screen_focus(app);

    let is_narrow = bench.arrangement.window.is_narrow;
    use_effect(move || {
        if is_narrow {
            browser::phone_sheets::prepare_back();
        }
    });

    // The guard listens first, so a second click closes no dialog that the first has opened.
    use_double_click_guard();
    use_outside_press();
    use_input_method();
    use_keys(Callback::from({
        let bench = bench.clone();
        move |key| shortcuts::press(&bench, &key)
    }));

    use_effect_with(places::title(&bench), |title| {
        if let Some(document) = dom::document() {
            document.set_title(&format!("{title} · Flotilla"));
        }
    });

    html! {
        <ContextProvider<Lang> context={bench.lang}>
            <ContextProvider<Callback<Act>> context={bench.on_act.clone()}>
                <ContextProvider<ServerNames> context={bench.session.names()}>
                    <ContextProvider<Callback<SettingsSubject>> context={bench.arrangement.on_settings.clone()}>
                        { header::header(&bench, &preferences) }
                        { notice::notice(&bench, &preferences.language) }
                        { places::screen(&bench) }
                        { sheets::sheet(&bench, &preferences) }
                        <FileDrop app={app.clone()} />
                    </ContextProvider<Callback<SettingsSubject>>>
                </ContextProvider<ServerNames>>
            </ContextProvider<Callback<Act>>>
        </ContextProvider<Lang>>
    }
}

/// Moves the focus to a new screen or card, and back to the button that led to a proof or a submission.
#[hook]
fn use_screen_focus(app: &AppHandle) {
    let state = app.state();
    let screen = state.screen();
    let card = state.learn().shown_card().map(|card| {
        let identity = (card.key(), state.learn().shows_report());
        let leads_onward =
            card.choice.is_some() || card.step.shown.is_some() || card.card().is_caption;
        (identity, leads_onward)
    });
    let before = use_mut_ref(|| screen);

    let app = app.clone();
    use_effect_with((screen, card), move |(screen, card)| {
        let before = before.replace(*screen);
        let target = if *screen == Screen::Card
            && let Some((_, leads_onward)) = *card
        {
            // The reader may want to turn further.
            if leads_onward && [turn_bar::BACK, learn::FORWARD].into_iter().any(has_focus) {
                return;
            }
            let id = if leads_onward {
                turn_bar::ONWARD
            } else {
                learn::WORDS
            };
            Some(id.to_owned())
        } else if before == *screen {
            return;
        } else {
            // The borrow must end here, because focusing can send a message.
            let state = app.state();
            focus_target(before, *screen, &state)
        };

        let ids = [target.as_deref().unwrap_or(CLUSTER), CLUSTER];
        if target.is_some() && *screen != Screen::Card {
            return focus(&ids);
        }

        // A new screen, or a card's verdict, begins at the top. WebKit would scroll to the focus even after that.
        focus_in_place(&ids);
        if let Some(window) = web_sys::window() {
            window.scroll_to_with_x_and_y(0.0, 0.0);
        }
    });
}

/// The id of the element that gets the focus after this change of screens, if there is a particular one.
fn focus_target(before: Screen, screen: Screen, state: &App) -> Option<String> {
    match (before, screen) {
        (Screen::Proof, Screen::Question | Screen::Exercise) => {
            let proof = state.exam().proof.as_ref()?;
            Some(places::proof_button_id(proof.proven))
        }
        (_, Screen::Search) if state.learn().search.is_empty() => {
            Some(learn::SEARCH_FIELD.to_owned())
        }
        (_, Screen::Demonstration) => Some(places::NEXT_STEP.to_owned()),
        (Screen::Demonstration, Screen::Rules) => Some(RULE_VERDICT.to_owned()),
        (Screen::Submission, Screen::Grading) => {
            let verdict = state.grading().watched.verdict.as_ref()?;
            verdict.row.map(grading::row_id)
        }
        (_, Screen::Submission) => Some(grading::BACK.to_owned()),
        _ => None,
    }
}

fn has_focus(id: &str) -> bool {
    let focused = dom::document().and_then(|document| document.active_element());
    focused.is_some_and(|element| element.id() == id)
}
