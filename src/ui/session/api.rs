//! `window.flotilla` lets embedding pages, slides and tests control the run.
//!
//! | function | effect |
//! | --- | --- |
//! | `state()` | returns the command line's JSON report for this moment |
//! | `load(toml)` | shows a scenario from its start; throws an `Error` with every mistake and its line |
//! | `run_until(us)` | runs at once to that simulated time (at most 24 h) or the scenario's end |
//! | `seek(us)` | jumps to that simulated time, forward or back |
//! | `play()`, `pause()` | start and stop playing |
//! | `panic()` | panics like a bug would, to test the page's error message |

use js_sys::{Error, Function, JSON, Object, Reflect};
use wasm_bindgen::prelude::*;

use crate::raft::Time;
use crate::scenario::MAX_DURATION;

use super::Session;
use super::act::Act;

/// Installs the functions for the life of the page. Fails if the window refuses the property.
pub fn offer(session: &Session) -> Result<(), JsValue> {
    let api = Object::new();
    let of = session.clone();
    let state =
        Closure::<dyn Fn() -> Result<JsValue, JsValue>>::new(move || JSON::parse(&of.report()));
    put(&api, "state", state)?;
    let of = session.clone();
    // Arguments arrive as `JsValue`: the generated glue would read a non-string as a memory
    // address, and coerce a non-number.
    let load = Closure::<dyn Fn(JsValue) -> Result<(), JsValue>>::new(move |text: JsValue| {
        let text = text
            .as_string()
            .ok_or_else(|| Error::new("load takes the text of a scenario, a string"))?;
        of.load(&text)
            .map_err(|obstacle| Error::new(&obstacle.to_string()).into())
    });
    put(&api, "load", load)?;
    put(&api, "run_until", to_time(session, Session::run_until))?;
    put(&api, "seek", to_time(session, Session::seek))?;
    put(&api, "play", act(session, Act::Play))?;
    put(&api, "pause", act(session, Act::Halt))?;
    let drill = Closure::<dyn Fn()>::new(|| panic!("a fire drill: nothing is wrong"));
    put(&api, "panic", drill)?;
    let window = web_sys::window().ok_or("there is no window")?;
    Reflect::set(&window, &"flotilla".into(), &api).map(|_| ())
}

/// Wraps `go` in a function that checks its argument, a simulated time in µs.
fn to_time(
    session: &Session,
    go: fn(&Session, Time),
) -> Closure<dyn Fn(JsValue) -> Result<(), JsValue>> {
    let session = session.clone();
    Closure::new(move |us: JsValue| {
        let us = us
            .as_f64()
            .filter(|us| *us >= 0.0)
            .filter(|us| *us <= MAX_DURATION.as_micros() as f64)
            .ok_or_else(|| {
                Error::new("a time is a number of microseconds, from 0 to those of 24 h")
            })?;
        go(&session, Time(us as u64));
        Ok(())
    })
}

fn act(session: &Session, act: Act) -> Closure<dyn Fn() -> Result<(), JsValue>> {
    let session = session.clone();
    Closure::new(move || {
        session
            .act(act.clone())
            .map_err(|obstacle| Error::new(&obstacle.to_string()).into())
    })
}

fn put<T: ?Sized + wasm_bindgen::closure::WasmClosure>(
    api: &Object,
    name: &str,
    function: Closure<T>,
) -> Result<(), JsValue> {
    let function: Function = function.into_js_value().unchecked_into();
    Reflect::set(api, &name.into(), &function).map(|_| ())
}
