//! The pointer, wheel and key listeners of a view with a time axis, and the buttons above it.

use std::rc::Rc;

use yew::prelude::*;

use super::gestures::AxisGestures;
use super::texts::AxisTexts;
use crate::ui::widgets::hooks::wake;
use crate::ui::widgets::text::Lang;

/// The zoom factor of one press, and the fraction of the window that one press pans.
const ZOOM: f64 = 0.6;
const PAN: f64 = 0.5;

/// A view that can be zoomed, moved, pointed at and pressed.
pub(crate) trait Surface {
    /// Moves the content by this many pixels, to the right and down.
    fn drag(&self, right: f64, down: f64);
    /// Moves by this fraction of the visible time; negative moves back.
    fn pan(&self, part: f64);
    /// Shows `times` as much time. The moment at `x` stays in place.
    fn zoom(&self, times: f64, x: Option<f64>);
    fn show_all(&self) {}
    /// Reports the mouse's position, or `None` when it leaves.
    fn point(&self, at: Option<(f64, f64)>);
    /// Handles a click or a tap.
    fn press(&self, at: (f64, f64), is_mouse: bool);
    /// Handles a key that neither zooms nor pans. Returns `true` if the key had an effect.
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
pub(crate) fn use_surface(area: &NodeRef, surface: Rc<dyn Surface>, scale: f64) -> Listeners {
    let held = use_mut_ref(Default::default);
    let gestures = AxisGestures::new(held, area.clone(), surface.clone(), scale);
    let on = |act: fn(&AxisGestures, &PointerEvent)| {
        let gestures = gestures.clone();
        Callback::from(move |event: PointerEvent| {
            act(&gestures, &event);
            wake();
        })
    };
    Listeners {
        down: on(AxisGestures::pointer_down),
        moved: on(AxisGestures::pointer_move),
        up: on(AxisGestures::pointer_up),
        cancel: on(AxisGestures::pointer_cancel),
        leave: on(AxisGestures::pointer_leave),
        wheel: {
            let gestures = gestures.clone();
            Callback::from(move |event: WheelEvent| {
                gestures.wheel(&event);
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

/// Renders the zoom and pan buttons, followed by `after`. `whole` is `true` if the whole run is
/// visible; `None` leaves out the button for that.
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
