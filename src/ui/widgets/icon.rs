//! Small signs on buttons, as paths in a square of 16.

use yew::prelude::*;

pub(crate) const PLAY: &str = "M5 2.5v11l8.5-5.5z";
pub(crate) const PAUSE: &str = "M3.5 3h3v10h-3zM9.5 3h3v10h-3z";
pub(crate) const STOP: &str = "M4 4h8v8H4z";
pub(crate) const NEXT: &str = "M5.5 1.5 12 8l-6.5 6.5-1.2-1.2L9.6 8 4.3 2.7z";
pub(crate) const STEP: &str = "M3 3h2v10H3zM7 3v10l6.5-5z";
pub(crate) const END: &str = "M11 3h2v10h-2zM3 2.5v11L10.5 8z";
pub(crate) const UNDO: &str = "M6.5 2v3H10a4.5 4.5 0 0 1 0 9H5v-2h5a2.5 2.5 0 0 0 0-5H6.5v3l-5-4z";
pub(crate) const DOWN: &str = "M4.3 5.5 8 9.2l3.7-3.7 1.1 1.1L8 11.4 3.2 6.6z";
pub(crate) const ARROW_DOWN: &str = "M7 1.5h2v9l3.3-3.3 1.4 1.4L8 14.3 2.3 8.6l1.4-1.4L7 10.5z";

pub(crate) const TICK: &str = "M3.3 8.4 4.7 7l2.1 2.1 4.5-4.5 1.4 1.4-5.9 5.9z";
pub(crate) const CROSS: &str =
    "M3.8 2 8 6.2 12.2 2 14 3.8 9.8 8l4.2 4.2-1.8 1.8L8 9.8 3.8 14 2 12.2 6.2 8 2 3.8z";
pub(crate) const BOLT: &str = "M9.8 1 3 9.2h4L6.2 15 13 6.8H9z";
pub(crate) const WAVES: &str = "M1 5c2.5-3 4.5-1.5 7-.5s4.5 1 7-1V5.3c-2.5 2-4.5 2-7 1S3.5 3.8 1 6.8zM1 10.5c2.5-3 4.5-1.5 7-.5s4.5 1 7-1v1.8c-2.5 2-4.5 2-7 1s-4.5-2.5-7 .5z";
pub(crate) const MORE: &str = "M1 6.5h3v3H1zM6.5 6.5h3v3h-3zM12 6.5h3v3h-3z";
pub(crate) const MENU: &str = "M1 2.5h14V4H1zM1 7.25h14v1.5H1zM1 12h14v1.5H1z";
pub(crate) const LOCK: &str = "M4 7V5a4 4 0 0 1 8 0v2h1.5v8h-11V7zM6 7h4V5a2 2 0 0 0-4 0z";
pub(crate) const BIN: &str = "M6 1h4v1.5h4v2H2v-2h4zM3 5.5h10L12 15H4z";

pub(crate) fn icon(path: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}
