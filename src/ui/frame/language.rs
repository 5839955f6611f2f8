//! The language of the page: the one the reader chose, or the browser's.

use yew::prelude::*;

use crate::ui::widgets::hooks::Store;
use crate::ui::widgets::text::Lang;

/// The storage key of the choice.
const LANGUAGE: &str = "flotilla-language";

/// The language that was chosen, or else the first of the browser's that the page speaks.
fn wanted() -> Lang {
    let chosen = Store::Browser
        .recall(LANGUAGE)
        .and_then(|code| Lang::from_code(&code));
    chosen.or_else(browser_lang).unwrap_or_default()
}

fn browser_lang() -> Option<Lang> {
    let languages = web_sys::window()?.navigator().languages();
    languages
        .iter()
        .find_map(|code| Lang::from_code(&code.as_string()?))
}

/// The language of the page, and the way to change it.
#[hook]
pub(crate) fn use_language() -> (Lang, Callback<Lang>) {
    let lang = use_state_eq(wanted);
    use_effect_with(*lang, |lang| {
        let document = web_sys::window().and_then(|window| window.document());
        if let Some(root) = document.and_then(|document| document.document_element()) {
            // Setting an attribute of a valid name does not fail.
            let _ = root.set_attribute("lang", lang.code());
        }
    });
    let on_lang = use_callback(lang.setter(), |lang: Lang, set| {
        Store::Browser.remember(LANGUAGE, lang.code());
        set.set(lang);
    });
    (*lang, on_lang)
}
