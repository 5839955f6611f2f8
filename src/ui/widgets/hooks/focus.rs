//! Moves the keyboard focus when the focused element disappears.

use flotilla_app::effect::WhyButton;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::ui::widgets::dom;

/// The id of the cluster, which is always present.
pub(crate) const CLUSTER: &str = "cluster";
/// The id of the button of the run's menu.
pub(crate) const RUN: &str = "run";

pub(crate) const EDITOR_TEXT: &str = "scenario-text";
pub(crate) const RULE_VERDICT: &str = "rule-verdict";
pub(crate) const EXERCISE_RESULT: &str = "exam-result";

/// The id of the panel that answers *Why?*.
pub(crate) const ANSWER: &str = "answer";

pub(crate) fn why_button_id(button: WhyButton) -> String {
    match button {
        WhyButton::Headline => "ask-why".to_owned(),
        WhyButton::Twin => "ask-why-twin".to_owned(),
        WhyButton::Row(number) => format!("ask-why-{number}"),
        WhyButton::Verdict(event) => format!("ask-why-verdict-{event}"),
    }
}

/// The id of an item of the homework that is being put together.
pub(crate) fn draft_item(place: usize) -> String {
    format!("homework-item-{place}")
}

/// Focuses the first of these elements that exists and is visible.
pub(crate) fn focus(ids: &[&str]) {
    focus_first(ids, true);
}

/// Like [`focus`], but does not scroll to the element.
pub(crate) fn focus_in_place(ids: &[&str]) {
    focus_first(ids, false);
}

#[wasm_bindgen]
extern "C" {
    type Focusable;

    #[wasm_bindgen(method, js_name = focus)]
    fn focus_with(this: &Focusable, options: &Object);
}

fn focus_first(ids: &[&str], scrolls: bool) {
    let options = Object::new();
    // A plain object takes any property.
    let _ = Reflect::set(&options, &"preventScroll".into(), &(!scrolls).into());
    let Some(document) = dom::document() else {
        return;
    };
    for id in ids {
        if let Some(element) = document.get_element_by_id(id) {
            element.unchecked_ref::<Focusable>().focus_with(&options);
            if document.active_element().as_ref() == Some(&element) {
                return;
            }
        }
    }
}

/// Focuses an element that the next rendering adds. On a slow machine, Yew spreads a rendering over several tasks.
pub(crate) fn focus_new(id: String) {
    focus_first_new(vec![id]);
}

/// Like [`focus_new`], for the first of these elements that is visible.
pub(crate) fn focus_first_new(ids: Vec<String>) {
    const TASKS_MAX: usize = 20;
    spawn_local(async move {
        for _ in 0..TASKS_MAX {
            TimeoutFuture::new(0).await;

            // The element may exist in a tab that is still hidden.
            focus(&Vec::from_iter(ids.iter().map(String::as_str)));
            let focused = dom::document().and_then(|document| document.active_element());
            if focused.is_some_and(|focused| ids.contains(&focused.id())) {
                return;
            }
        }
    });
}

/// Like [`focus`], but only if the focus is within an element that matches the selector.
pub(crate) fn focus_from(selector: &str, ids: &[&str]) {
    let focused = dom::document().and_then(|document| document.active_element());
    if focused.is_some_and(|focused| matches!(focused.closest(selector), Ok(Some(_)))) {
        focus(ids);
    }
}

/// Returns `true` if the focus or the pointer is within `selector`, which should then stay open.
pub(crate) fn is_attended(selector: &str) -> bool {
    let document = dom::document();
    let attended = format!("{selector}:is(:focus-within, :hover)");
    document.is_some_and(|document| matches!(document.query_selector(&attended), Ok(Some(_))))
}

/// If a render removes the focused child of `element`, focuses `element`. If that is gone too,
/// focuses the first available of `ids`.
#[hook]
pub(crate) fn use_kept_focus(element: &NodeRef, ids: &'static [&'static str]) {
    // Yew may render twice before it runs the effect, and the second render no longer sees the focus.
    let had_focus = use_mut_ref(|| false);
    *had_focus.borrow_mut() |= has_focus(element);
    let element = element.clone();
    use_effect(move || {
        // On a slow machine, the user can move the focus between the render and this effect.
        if !had_focus.take() || !is_focus_lost() {
            return;
        }
        match element.cast::<HtmlElement>() {
            // Focusing a mounted element cannot fail.
            Some(element) => drop(element.focus()),
            None => focus(ids),
        }
    });
}

/// The body has the focus after the focused element was removed.
fn is_focus_lost() -> bool {
    let focused = dom::document().and_then(|document| document.active_element());
    focused.is_none_or(|focused| focused.tag_name() == "BODY")
}

fn has_focus(element: &NodeRef) -> bool {
    let element = element.cast::<HtmlElement>();
    element.is_some_and(|element| matches!(element.matches(":focus, :focus-within"), Ok(true)))
}
