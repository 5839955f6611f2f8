//! The size of an element, from the browser's `ResizeObserver`.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// Calls a function after the next layout, and after every change of an element's size. This avoids forcing an early
/// layout just to measure.
pub(super) struct SizeObserver {
    observer: ResizeObserver,
    /// Must live as long as the browser may call it.
    _then: Closure<dyn Fn()>,
}

impl SizeObserver {
    pub(super) fn new(node: &NodeRef, then: Box<dyn Fn(&Element)>) -> Option<Self> {
        let element = node.cast::<Element>()?;
        let measured = element.clone();
        let _then = Closure::<dyn Fn()>::new(move || then(&measured));
        let observer = ResizeObserver::new(_then.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(Self { observer, _then })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Returns an element's width and height in CSS pixels, or `None` until it is visible.
#[hook]
pub(crate) fn use_size(node: &NodeRef) -> Option<(f64, f64)> {
    let size = use_state_eq(|| None);
    let set = size.setter();
    use_effect_with(node.clone(), move |node| {
        let measure = move |element: &Element| {
            let [width, height] = [element.client_width(), element.client_height()].map(f64::from);
            set.set((width > 0.0 && height > 0.0).then_some((width, height)));
        };
        let observer = SizeObserver::new(node, Box::new(measure));
        move || drop(observer)
    });
    *size
}
