//! Observes the sizes of elements.

use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, ResizeObserver};

/// Calls something when an element has been laid out.
pub(crate) struct Observer {
    observer: Option<ResizeObserver>,
    /// Must live as long as the observer.
    _then: Closure<dyn Fn(JsValue, ResizeObserver)>,
}

impl Observer {
    /// Calls `then` only after [`Self::observe`].
    pub(crate) fn new(then: impl Fn(&ResizeObserver) + 'static) -> Self {
        let then = Closure::new(move |_, observer| then(&observer));
        Self {
            observer: ResizeObserver::new(then.as_ref().unchecked_ref()).ok(),
            _then: then,
        }
    }

    /// Calls it as soon as the browser has laid out what the page says now, which then need not be done
    /// before its time to know how large the element is; and whenever that has another size.
    pub(crate) fn observe(&self, element: &Element) {
        if let Some(observer) = &self.observer {
            observer.unobserve(element);
            observer.observe(element);
        }
    }

    /// Looks at none of them any more.
    pub(crate) fn disconnect(&self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
