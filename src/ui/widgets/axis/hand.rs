//! Pointer, wheel and keyboard on a view whose horizontal axis is time, and the buttons above it.

use std::rc::Rc;

use yew::prelude::*;

use super::gestures::Gestures;
use super::texts::AxisTexts;
use crate::ui::widgets::hooks::wake;
use crate::ui::widgets::text::Lang;

/// The zoom per press, and the share of the window that a press moves.
const ZOOM: f64 = 0.6;
const PAN: f64 = 0.5;

/// A view that can be zoomed, moved, pointed at and pressed.
pub(crate) trait Surface {
    /// Moves the content by this many pixels, to the right and down.
    fn drag(&self, right: f64, down: f64);
    /// Moves by this part of the visible time; negative: back.
    fn pan(&self, part: f64);
    /// Shows `times` as much time. What is at `x` stays there.
    fn zoom(&self, times: f64, x: Option<f64>);
    /// Shows the whole run.
    fn show_all(&self) {}
    /// The pointer is there, or has left.
    fn point(&self, at: Option<(f64, f64)>);
    /// A click or a tap.
    fn press(&self, at: (f64, f64), is_mouse: bool);
    /// Handles a key that neither zooms nor moves; returns whether it did anything.
    fn key(&self, key: &str, with_shift: bool) -> bool;
}

/// Event listeners for the element that shows a [`Surface`].
pub(crate) struct Listeners {
    pub(crate) down: Callback<PointerEvent>,
    pub(crate) moved: Callback<PointerEvent>,
    pub(crate) up: Callback<PointerEvent>,
    pub(crate) cancel: Callback<PointerEvent>,
    pub(crate) leave: Callback<PointerEvent>,
    pub(crate) wheel: Callback<WheelEvent>,
    pub(crate) key: Callback<KeyboardEvent>,
}

/// Listeners that pass the gestures on `area` to `surface`. `scale` is the number of page pixels for one
/// pixel of the drawing. The result of a gesture appears in the next frame.
#[hook]
pub(crate) fn use_hand(area: &NodeRef, surface: Rc<dyn Surface>, scale: f64) -> Listeners {
    let held = use_mut_ref(Default::default);
    let gestures = Gestures::new(held, area.clone(), surface.clone(), scale);
    let on = |act: fn(&Gestures, &PointerEvent)| {
        let gestures = gestures.clone();
        Callback::from(move |event: PointerEvent| {
            act(&gestures, &event);
            wake();
        })
    };
    Listeners {
        down: on(Gestures::takes),
        moved: on(Gestures::moves),
        up: on(Gestures::lets_go),
        cancel: on(Gestures::gives_up),
        leave: on(Gestures::leaves),
        wheel: {
            let gestures = gestures.clone();
            Callback::from(move |event: WheelEvent| {
                gestures.turns(&event);
                wake();
            })
        },
        key: Callback::from(move |event: KeyboardEvent| press_key(&*surface, &event)),
    }
}

fn press_key(surface: &dyn Surface, event: &KeyboardEvent) {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let key = event.key();
    if !surface.key(&key, event.shift_key()) {
        match key.as_str() {
            "PageUp" => surface.pan(-PAN),
            "PageDown" => surface.pan(PAN),
            "+" | "=" => surface.zoom(ZOOM, None),
            "-" | "_" => surface.zoom(1.0 / ZOOM, None),
            _ => return,
        }
    }
    event.prevent_default();
    wake();
}

/// The buttons above a view, and what stands after them. `whole`: whether the whole run is in view; `None`
/// if the view has no button for that.
pub(crate) fn tools(
    surface: &Rc<dyn Surface>,
    whole: Option<bool>,
    after: Html,
    lang: Lang,
) -> Html {
    let texts = AxisTexts::new(lang);
    let on = |act: fn(&dyn Surface)| {
        let surface = surface.clone();
        move |_: MouseEvent| {
            act(&*surface);
            wake();
        }
    };
    let tool = |name: &'static str, sign: &'static str, act: fn(&dyn Surface)| {
        html! {
            <button type="button" class="icon-button" aria-label={name} title={name} onclick={on(act)}>
                { sign }
            </button>
        }
    };
    html! {
        <div class="axis-tools" role="group" aria-label={texts.tools()}>
            { tool(texts.zoom_out(), "−", |surface| surface.zoom(1.0 / ZOOM, None)) }
            { tool(texts.zoom_in(), "+", |surface| surface.zoom(ZOOM, None)) }
            { tool(texts.earlier(), "‹", |surface| surface.pan(-PAN)) }
            { tool(texts.later(), "›", |surface| surface.pan(PAN)) }
            if let Some(whole) = whole {
                <button type="button" aria-pressed={whole.to_string()} onclick={on(|surface| surface.show_all())}>
                    { texts.whole() }
                </button>
            }
            { after }
        </div>
    }
}
