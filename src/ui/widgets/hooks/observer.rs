//! A wrapper of the browser's `ResizeObserver`.

use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, ResizeObserver};

/// Calls a function after an element has been laid out.
pub(crate) struct Observer {
    observer: Option<ResizeObserver>,
    /// Must live as long as the browser may call it.
    _then: Closure<dyn Fn(JsValue, ResizeObserver)>,
}

impl Observer {
    pub(crate) fn new(then: impl Fn(&ResizeObserver) + 'static) -> Self {
        let then = Closure::new(move |_, observer| then(&observer));
        Self {
            observer: ResizeObserver::new(then.as_ref().unchecked_ref()).ok(),
            _then: then,
        }
    }

    /// Calls the function after the next layout, and after every change of the element's size. This
    /// avoids forcing an early layout just to measure.
    pub(crate) fn observe(&self, element: &Element) {
        if let Some(observer) = &self.observer {
            observer.unobserve(element);
            observer.observe(element);
        }
    }

    pub(crate) fn disconnect(&self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
