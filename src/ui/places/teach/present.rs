//! The page before an audience: the cluster, one other view, a title, a caption and Play, in type
//! that the last row can read.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::Remark;
use flotilla_simulator::scenario::Panel;
use yew::prelude::*;

use crate::ui::texts::PresentationTexts;
use crate::ui::views::decision::let_me_decide;
use crate::ui::widgets::button::button;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::workbench::playback::texts::TransportTexts;
use crate::ui::workbench::{Workbench, deck, headline, stage, why};

/// Captions with more characters get smaller type and more room.
const LONG_CAPTION: usize = 100;

/// Asks the browser for the whole screen. A frame or a phone may refuse; the presentation then fills the window.
pub(crate) fn fill_screen() {
    let document = dom::document().filter(web_sys::Document::fullscreen_enabled);
    if let Some(root) = document.and_then(|document| document.document_element()) {
        let _ = root.request_fullscreen();
    }
}

/// Tells the style sheet whether an audience sees the page, and leaves the full screen afterwards.
#[hook]
pub(crate) fn use_audience(is_shown: bool) {
    use_effect_with(is_shown, |&is_shown| {
        let Some(document) = dom::document() else {
            return;
        };
        if let Some(root) = document.document_element() {
            // A valid name cannot fail.
            let _ = root.toggle_attribute_with_force("data-presentation", is_shown);
        }
        if !is_shown && document.fullscreen_element().is_some() {
            document.exit_fullscreen();
        }
    });
}

pub(in crate::ui::places) fn presentation(bench: &Rc<Workbench>) -> Html {
    let presentation = bench.session.presenting().of.unwrap_or_default();
    let beside = if bench.session.is_in_quiz() {
        Panel::Figure
    } else if bench.viewer.is_some() {
        Panel::Logs
    } else {
        Panel::from_name(&presentation.panel).unwrap_or(Panel::Logs)
    };
    let is_long = presentation
        .stops
        .iter()
        .any(|stop| stop.caption.chars().count() > LONG_CAPTION);

    // That view is the answer already.
    let has_why = beside != Panel::Figure;
    let views = html! {
        <>
            <div class="stage-slot" id={CLUSTER} tabindex="-1">
                { stage::cluster(bench) }
                if has_why { { why::floating_answer(bench) } }
            </div>
            if beside != Panel::Nothing { <div class="side">{ bench.details.view(beside) }</div> }
        </>
    };

    html! {
        <main key="presentation" class="presentation" style={bench.style()}>
            if presentation.title.is_empty() {
                <h1 class="visually-hidden">{ "Flotilla" }</h1>
            } else {
                <h1>{ presentation.title.clone() }</h1>
            }
            <div class={classes!("words", "row", is_long.then_some("long"))}>
                if let Some(caption) = bench.session.caption() && !bench.session.is_in_quiz() && bench.arrangement.cut.is_none() && bench.viewer.is_none() {
                    <p class="narration" role="status">{ caption }</p>
                } else {
                    { headline::line(bench) }
                }
            </div>
            { deck::deck(bench, views) }
            { bench.logs.all_stores() }
            if has_why { { why::button_of_latest(bench) } }
            <div class="presenter row-lines apart">
                <p class="detour row-lines" aria-live="polite">{ detour(bench) }</p>
                <div class="row-lines">
                    if beside != Panel::Figure { { let_me_decide(bench.session.lets_user_decide(), bench.lang, &bench.on_act) } }
                </div>
            </div>
            if !bench.run.is_trace { { bench.actions.row() } }
        </main>
    }
}

pub(in crate::ui::places) fn leave_button(bench: &Workbench) -> Html {
    let leave = PresentationTexts::new(bench.lang).leave();
    html! {
        <button type="button" class="quiet icon-button leave" aria-label={leave} title={leave}
            onclick={bench.app.on(|_| Msg::Escape)}>{ "✕" }</button>
    }
}

/// Says that the run has left the prepared one and offers the ways back, or says that it has returned.
fn detour(bench: &Workbench) -> Html {
    if !bench.session.has_left_prepared_run() {
        let is_back = bench.time.remark.as_deref() == Some(&Remark::BackInPreparedRun);
        return html! { if is_back { { TransportTexts::new(bench.lang).back_in_prepared_run() } } };
    }

    let texts = PresentationTexts::new(bench.lang);
    let offer = |name, act: Act| {
        let onclick = bench.on_act.reform(move |_| {
            // The focused button is about to disappear.
            focus(&[CLUSTER]);
            act.clone()
        });
        button("link", name, onclick)
    };

    let presenting = bench.session.presenting();
    let stops = presenting.of.map_or(0, |of| of.stops.len());
    let lecture = bench.session.lecture_view();
    let has_next_run = lecture
        .shown
        .is_some_and(|run| run + 1 < lecture.runs.len());
    let has_next_stop = presenting.reached.map_or(0, |stop| stop + 1) < stops;
    let way_back = match stops {
        0 => offer(TransportTexts::new(bench.lang).undo_nothing(), Act::Undo),
        _ => offer(
            texts.back_to_stop(),
            Act::GoToStop(presenting.reached.unwrap_or(0)),
        ),
    };

    html! {
        <>
            <strong>{ texts.has_left() }</strong>
            { way_back }
            if has_next_stop || has_next_run { { offer(texts.to_next_stop(), Act::AdjacentStop { back: false }) } }
        </>
    }
}
