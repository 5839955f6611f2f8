//! The page: components, drawing, texts.
//!
//! Data flows one way: what the user does (`session::act::Act`) changes the session, the session gives a
//! new `session::view::View`, and the components draw that.
//!
//! | module | what it has |
//! | --- | --- |
//! | `frame` | the page around the views: header, set-up, transport, presentation, help, files |
//! | `views` | a folder for each view, with its drawing, gestures and texts |
//! | `session` | the run that is shown: what the views see of it, and the way to act on it |
//! | `widgets` | what several views use: menus, fields, hooks, the time axis |

pub(crate) mod frame;
pub(crate) mod repeating;
pub mod session;
pub(crate) mod views;
pub(crate) mod widgets;

use frame::{App, AppProps};
use session::Session;

/// Starts the page: a fresh cluster, shown and running. In a worker, it repeats scenarios instead.
pub fn start() {
    if web_sys::window().is_none() {
        return repeating::serve();
    }
    frame::panic::install();
    let session = Session::default();
    if let Err(why) = session::api::offer(&session) {
        web_sys::console::error_1(&why);
    }
    yew::platform::spawn_local(async move {
        widgets::hooks::first_painted().await;
        if let Some(place) = place() {
            yew::Renderer::<App>::with_root_and_props(place, AppProps { session }).render();
        }
    });
}

/// The page's root element, without the text that it shows while loading.
fn place() -> Option<web_sys::Element> {
    let place = web_sys::window()?.document()?.get_element_by_id("app")?;
    place.set_inner_html("");
    Some(place)
}
