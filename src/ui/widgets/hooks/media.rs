//! The media queries of the page, and a hook for them. The style sheets use the same sizes.

use gloo_events::EventListener;
use web_sys::MediaQueryList;
use yew::prelude::*;

pub(crate) const PHONE: &str = "(max-width: 600px)";
/// A phone, or a narrow window that is low: a phone on its side, or a laptop at 200 % zoom.
pub(crate) const SMALL: &str =
    "(max-width: 600px), (max-width: 1000px) and (max-height: 560px) and (orientation: landscape)";
pub(crate) const UPRIGHT: &str = "(max-width: 600px), (orientation: portrait)";
pub(crate) const NARROW: &str = "(max-width: 1000px)";
pub(crate) const TIGHT: &str = "(max-width: 1199px)";
pub(crate) const TOUCH: &str = "(pointer: coarse)";

pub(crate) fn media_query(query: &str) -> Option<MediaQueryList> {
    web_sys::window()?.match_media(query).ok()?
}

/// `true` if the user taps, and does not click.
pub(crate) fn is_touch_screen() -> bool {
    thread_local!(static QUERY: Option<MediaQueryList> = media_query(TOUCH));
    QUERY.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

/// Returns `true` while the query matches.
#[hook]
pub(crate) fn use_media(query: &'static str) -> bool {
    let holds = use_state_eq(|| media_query(query).is_some_and(|list| list.matches()));
    let set = holds.setter();
    use_effect_with(query, move |&query| {
        let listener = media_query(query).map(|list| {
            let changed = list.clone();
            EventListener::new(&list, "change", move |_| set.set(changed.matches()))
        });
        move || drop(listener)
    });
    *holds
}
