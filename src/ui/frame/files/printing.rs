//! Prints pictures of the visible views instead of the page, whose layout only suits a screen.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use super::camera::{Camera, use_camera};
use crate::ui::session::Session;
use crate::ui::widgets::dom;
use crate::ui::widgets::picture::{Ground, Part};

/// The root's attribute that selects the theme.
const THEME: &str = "data-theme";
/// The root's attribute that turns off colour transitions.
const STILL: &str = "data-still";
/// The elements that are printed as text: a lesson's card, and a presentation's title and caption.
const TEXTS: &str = ".card, .presentation h1, .presentation .narration";

/// Forces the light theme until it is dropped, because light ink is unreadable on white.
pub(super) struct Light(Option<String>);

impl Light {
    pub(super) fn new() -> Self {
        let before = dom::root().and_then(|root| root.get_attribute(THEME));
        set_theme(Some("light"), true);
        Self(before)
    }
}

impl Drop for Light {
    fn drop(&mut self) {
        set_theme(self.0.as_deref(), false);
    }
}

fn set_theme(theme: Option<&str>, is_still: bool) {
    if let Some(root) = dom::root() {
        // Setting valid attributes cannot fail.
        let _ = root.toggle_attribute_with_force(STILL, is_still);
        let _ = match theme {
            Some(theme) => root.set_attribute(THEME, theme),
            None => root.remove_attribute(THEME),
        };
    }
}

/// Makes the browser's print command print pictures of the run.
#[hook]
pub(super) fn use_printing(session: &Session) {
    let camera = use_mut_ref(|| None::<Camera>);
    camera.replace(Some(use_camera(session)));
    use_effect_with((), move |()| {
        let (light, printed) = (Rc::new(RefCell::new(None)), Rc::new(RefCell::new(None)));
        let listen = |event: &'static str, then: Box<dyn Fn()>| {
            web_sys::window().map(|window| EventListener::new(&window, event, move |_| then()))
        };
        let listeners = [
            // The page renders in its new colours between the two listeners.
            listen("beforeprint", {
                let light = light.clone();
                Box::new(move || drop(light.replace(Some(Light::new()))))
            }),
            listen("beforeprint", {
                let printed = printed.clone();
                Box::new(move || {
                    drop(
                        printed.replace(
                            camera
                                .borrow()
                                .as_ref()
                                .and_then(|camera| print(camera).ok()),
                        ),
                    )
                })
            }),
            listen("afterprint", {
                Box::new(move || {
                    light.replace(None);
                    if let Some(printed) = printed.take() {
                        printed.remove();
                    }
                })
            }),
        ];
        move || drop(listeners)
    });
}

/// Appends the element that the style sheet prints instead of the page.
fn print(camera: &Camera) -> Result<Element, JsValue> {
    let document = dom::document().ok_or(JsValue::NULL)?;
    if document.query_selector(".recap")?.is_some() {
        // The style sheet prints a recap as it is.
        return Err(JsValue::NULL);
    }
    let sheet = document.create_element("main")?;
    sheet.set_class_name("printed");
    let texts = document.query_selector_all(TEXTS)?;
    for text in (0..texts.length()).filter_map(|place| texts.get(place)) {
        sheet.append_child(&text.clone_node_with_deep(true)?)?;
    }
    let mut pictures = String::new();
    for part in Part::all() {
        let picture = camera.picture(&part, Ground::Transparent)?.svg()?;
        pictures.push_str(&format!(
            "<section><h2>{}</h2>{picture}</section>",
            part.name
        ));
    }
    sheet.insert_adjacent_html("beforeend", &pictures)?;
    document.body().ok_or(JsValue::NULL)?.append_child(&sheet)?;
    Ok(sheet)
}
