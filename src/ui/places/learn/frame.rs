//! Homework in another page's frame: the screen that leads out of it, and the warning for a student who stays.

use flotilla_app::Msg;
use flotilla_app::learn::LearnMsg;
use flotilla_text::i18n::{Lang, catalogue};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::press;
use crate::ui::browser::{AppHandle, address};
use crate::ui::texts::RunTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::widgets::text::use_lang;

catalogue! {
    pub(super) FrameTexts {
        title: "Work in a tab of its own";
        why: "Flotilla is shown inside another page, where it does not store your work. In its own tab, your work is still there after a reload.";
        new_tab: "Open in a new tab";
        stay: "Continue here";
        opened: "A new tab has opened. Continue your work there.";
        blocked: "The browser did not open a new tab. Copy the link, and paste it into one.";
        not_stored: "Your work is not stored here. You lose it if you reload, or open a chapter or another page.";
    }
}

/// Stands in the place of the first card.
pub(in crate::ui::places) fn way_out(app: &AppHandle) -> Html {
    let frame = app
        .state()
        .learn()
        .frame
        .as_ref()
        .map(|frame| frame.link.clone());
    html! { <WayOut app={app.clone()} link={frame.flatten()} /> }
}

#[derive(Properties, PartialEq)]
struct WayOutProps {
    app: AppHandle,
    link: Option<String>,
}

#[component]
fn WayOut(WayOutProps { app, link }: &WayOutProps) -> Html {
    let lang = use_lang();
    let texts = FrameTexts::new(lang);
    let has_opened = use_state(|| None);

    // A sandbox blocks a plain link without a word. It is still a link, because the browser's own menu can open it.
    let new_tab = link.as_deref().map(address::url).map(|url| {
        let has_opened = has_opened.setter();
        let href = url.clone();
        let onclick = move |event: MouseEvent| {
            event.prevent_default();
            has_opened.set(Some(open_tab(&url)));
        };
        html! { <a class="button primary" {href} target="_blank" {onclick}>{ texts.new_tab() }</a> }
    });

    html! {
        <main class="place way-out stack" id={CLUSTER} tabindex="-1" aria-label={texts.title()}>
            <h2>{ texts.title() }</h2>
            <p>{ texts.why() }</p>
            <div class="buttons">
                { new_tab }
                { button("", RunTexts::new(lang).copy_link(), app.on(|_| Msg::CopyLink)) }
                { button("", texts.stay(), press(app, || LearnMsg::StayInFrame)) }
            </div>
            <div role="status">
                { match *has_opened {
                    None => Html::default(),
                    Some(true) => html! { <p>{ texts.opened() }</p> },
                    Some(false) => html! { <p class="problem">{ texts.blocked() }</p> },
                } }
            </div>
        </main>
    }
}

/// Returns `false` if the browser refuses. With the feature `noopener`, it would not tell.
fn open_tab(url: &str) -> bool {
    let opened = web_sys::window().and_then(|window| window.open_with_url(url).ok()?);
    let Some(tab) = opened else {
        return false;
    };
    // This fails only for a tab of another origin.
    let _ = tab.set_opener(&JsValue::NULL);
    true
}

/// The warning for a student who works in the frame. It cannot be dismissed.
pub(crate) fn frame_warning(app: &AppHandle, lang: Lang) -> Html {
    let state = app.state();
    let frame = state.learn().frame.as_ref();
    html! {
        if frame.is_some_and(|frame| frame.is_accepted) && !state.is_presenting() {
            <div class="notice"><p>{ FrameTexts::new(lang).not_stored() }</p></div>
        }
    }
}
