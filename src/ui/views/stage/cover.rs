//! The picture on a tile of a place.

use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::learn::{Cover, CoverPicture};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::still::{StillPicture, StillSubject};

/// The pause before each picture of a page, in which the page can answer the user.
const PAUSE_MILLIS: u32 = 20;

/// Returns `None` until the page is drawn, and so many other pictures have had their `turn`.
#[hook]
pub(crate) fn use_cover(cover: Cover, turn: u32) -> Option<Rc<CoverPicture>> {
    let picture = use_state(|| None);
    let set = picture.setter();
    use_effect_with(cover, move |cover| {
        let cover = cover.clone();
        let timer = Timeout::new(PAUSE_MILLIS * (turn + 1), move || {
            set.set(cover.picture().map(Rc::new))
        });
        move || drop(timer)
    });
    (*picture).clone()
}

#[derive(Properties, PartialEq)]
pub(crate) struct CoverImageProps {
    pub of: Cover,
    #[prop_or_default]
    pub turn: u32,
    /// A thumbnail shows the ring or the logs, and not both.
    #[prop_or_default]
    pub is_thumbnail: bool,
}

#[component]
pub(crate) fn CoverImage(props: &CoverImageProps) -> Html {
    let subject = if props.is_thumbnail {
        StillSubject::Thumbnail
    } else {
        StillSubject::Fitted
    };
    let picture = use_cover(props.of.clone(), props.turn);
    html! { if let Some(picture) = picture { <StillPicture of={subject(ByAddress::new(&picture.scene))} /> } }
}
