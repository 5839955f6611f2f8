//! The wall clock, which limits the work of a frame.

/// The wall time at which a frame must stop a piece of work.
pub(crate) struct Deadline {
    at_ms: f64,
}

impl Deadline {
    pub(crate) fn after_ms(millis: f64) -> Self {
        Self {
            at_ms: now() + millis,
        }
    }

    pub(crate) fn has_passed(&self) -> bool {
        now() >= self.at_ms
    }
}

/// Returns fractional milliseconds.
fn now() -> f64 {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.map_or_else(js_sys::Date::now, |performance| performance.now())
}
