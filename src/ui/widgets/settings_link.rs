//! The way from a thing to its section of *Settings*.

use flotilla_simulator::scenario::settings::SettingsSubject;
use yew::prelude::*;

use super::popover::close_around;

#[derive(Properties, PartialEq)]
pub(crate) struct SettingsLinkProps {
    pub(crate) subject: SettingsSubject,
    pub(crate) label: AttrValue,
    #[prop_or("link")]
    pub(crate) class: &'static str,
}

/// It also closes the popover in which it stands.
#[component]
pub(crate) fn SettingsLink(props: &SettingsLinkProps) -> Html {
    let on_open: Callback<SettingsSubject> = use_context().unwrap_or_default();
    let subject = props.subject;
    let onclick = on_open.reform(move |event: MouseEvent| {
        close_around(&event);
        subject
    });
    html! { <button type="button" class={props.class} {onclick}><span>{ &props.label }</span></button> }
}
