//! The language of the page: the user's choice, or else the browser's.

use yew::prelude::*;

use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::Store;
use crate::ui::widgets::text::Lang;

/// The storage key of the choice.
const LANGUAGE: &str = "flotilla-language";

/// Returns the chosen language, or else the first supported one of the browser.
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

/// Returns the language and a callback that changes it.
#[hook]
pub(crate) fn use_language() -> (Lang, Callback<Lang>) {
    let lang = use_state_eq(wanted);
    use_effect_with(*lang, |lang| {
        if let Some(root) = dom::root() {
            // Setting a valid attribute cannot fail.
            let _ = root.set_attribute("lang", lang.code());
        }
    });
    let on_lang = use_callback(lang.setter(), |lang: Lang, set| {
        Store::Browser.remember(LANGUAGE, lang.code());
        set.set(lang);
    });
    (*lang, on_lang)
}
