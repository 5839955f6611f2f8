//! A tooltip that explains the term under the pointer.
//!
//! An element names its term of the glossary in `data-term`.

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use super::glossary::GlossaryTexts;
use crate::ui::widgets::hooks::use_document_event;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::{Lang, use_lang};

/// The delay in ms before a hint appears or disappears.
const PATIENCE: u32 = 450;

/// Elements on which a tap already has an effect.
const CONTROLS: &str =
    "button, a, input, select, summary, [role=button], [role=tab], [role=application]";

/// A term to explain, and the position of the element that shows it.
#[derive(Clone, PartialEq)]
struct HintTarget {
    term: String,
    left: f64,
    top: f64,
    bottom: f64,
}

/// Shows a hint when the pointer rests on a term.
#[component]
pub(crate) fn Asked() -> Html {
    let wanted = use_state_eq(|| None::<HintTarget>);
    let timer = use_mut_ref(|| None::<Timeout>);
    let later = {
        let (wanted, timer) = (wanted.setter(), timer.clone());
        move |then: Option<HintTarget>| {
            let wanted = wanted.clone();
            *timer.borrow_mut() = Some(Timeout::new(PATIENCE, move || wanted.set(then)));
        }
    };
    let over = {
        let (wanted, timer, later) = (wanted.clone(), timer.clone(), later.clone());
        Callback::from(move |event: Event| {
            let Some(target) = target(&event) else { return };
            if matches!(target.closest(".tooltip"), Ok(Some(_))) {
                // Keep the hint open, so that the user can read and copy it.
                timer.borrow_mut().take();
                return;
            }
            let then = is_by(&event, "mouse").then(|| of(&target)).flatten();
            if then == *wanted {
                timer.borrow_mut().take();
                return;
            }
            later(then);
        })
    };
    use_document_event("pointerover", over);
    // A long touch shows a hint, and so does the keyboard's focus.
    let with_keys = use_mut_ref(|| false);
    let rests = use_callback((), {
        let (wanted, timer) = (wanted.setter(), timer.clone());
        move |event: Event, ()| {
            timer.borrow_mut().take();
            let target = target(&event);
            let then = match event.type_().as_str() {
                "focusin" => target
                    .filter(|_| *with_keys.borrow())
                    .and_then(|target| of(&target).or_else(|| within(&target))),
                kind => {
                    wanted.set(None);
                    with_keys.replace(kind == "keydown");
                    let is_down = kind == "pointerdown" && is_by(&event, "touch");
                    target.filter(|_| is_down).and_then(|target| of(&target))
                }
            };
            if then.is_some() {
                later(then);
            }
        }
    });
    use_document_event("keydown", rests.clone());
    use_document_event("pointerdown", rests.clone());
    use_document_event("focusin", rests);
    // So does a tap outside of controls.
    let lifts = use_callback(wanted.setter(), move |event: Event, wanted| {
        timer.borrow_mut().take();
        let is_tap = event.type_() == "pointerup" && is_by(&event, "touch");
        let target = target(&event).filter(|_| is_tap);
        let target = target.filter(|target| matches!(target.closest(CONTROLS), Ok(None)));
        if let Some(then) = target.and_then(|target| of(&target)) {
            wanted.set(Some(then));
        }
    });
    use_document_event("pointerup", lifts.clone());
    use_document_event("pointercancel", lifts);
    let lang = use_lang();
    html! { if let Some(wanted) = &*wanted { { hint(wanted, lang) } } }
}

fn target(event: &Event) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

fn is_by(event: &Event, kind: &str) -> bool {
    let event = event.dyn_ref::<PointerEvent>();
    event.is_some_and(|event| event.pointer_type() == kind)
}

/// Returns the term of the element or its nearest ancestor.
fn of(target: &Element) -> Option<HintTarget> {
    let shows = target.closest("[data-term]").ok()??;
    let place = shows.get_bounding_client_rect();
    Some(HintTarget {
        term: shows.get_attribute("data-term")?,
        left: place.left(),
        top: place.top(),
        bottom: place.bottom(),
    })
}

/// Returns the first term inside a control or a heading.
fn within(target: &Element) -> Option<HintTarget> {
    let is_pressed = matches!(target.matches("button, a, label, th"), Ok(true));
    let shows = target.query_selector("[data-term]").ok()??;
    of(&shows).filter(|_| is_pressed)
}

fn hint(wanted: &HintTarget, lang: Lang) -> Html {
    let texts = GlossaryTexts::new(lang);
    let Some((_, name, means)) = texts.all().find(|(term, ..)| *term == wanted.term) else {
        return Html::default();
    };
    let style = format!(
        "--left: {}px; --top: {}px; --bottom: {}px",
        Decimal(wanted.left),
        Decimal(wanted.top),
        Decimal(wanted.bottom)
    );
    // In the lower half of the window, the hint goes above its term.
    let height = web_sys::window().and_then(|window| window.inner_height().ok()?.as_f64());
    let above = height.is_some_and(|height| wanted.bottom > height / 2.0);
    html! {
        <div class={classes!("tooltip", above.then_some("above"))} role="tooltip" {style}>
            <strong>{ name }</strong>
            { " " }{ means }
        </div>
    }
}
