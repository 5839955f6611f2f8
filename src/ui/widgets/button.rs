//! Buttons. One function for all of them makes the page smaller.

use yew::prelude::*;

pub(crate) fn button(class: &'static str, text: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} {onclick}>{ text }</button> }
}
