//! The user's preferences, which the browser remembers: language, theme, single-key shortcuts.

use web_sys::Element;
use yew::prelude::*;

use super::language::use_language;
use crate::ui::widgets::hooks::Store;
use crate::ui::widgets::text::Lang;

#[derive(Clone, PartialEq)]
pub(crate) struct Preferences {
    pub(crate) lang: Lang,
    pub(crate) on_lang: Callback<Lang>,
    pub(crate) theme: Theme,
    pub(crate) on_theme: Callback<Theme>,
    /// Single keys act. People who dictate must be able to turn that off (WCAG 2.1.4).
    pub(crate) shortcuts: Switch,
    /// *In the picture now* is shown.
    pub(crate) key: Switch,
}

/// A preference that is on until the user turns it off.
#[derive(Clone, PartialEq)]
pub(crate) struct Switch {
    pub(crate) is_on: bool,
    pub(crate) on_switch: Callback<bool>,
}

#[hook]
pub(crate) fn use_preferences() -> Preferences {
    let (lang, on_lang) = use_language();
    let (theme, on_theme) = use_theme();
    Preferences {
        lang,
        on_lang,
        theme,
        on_theme,
        shortcuts: use_switch("flotilla-shortcuts"),
        key: use_switch("flotilla-key"),
    }
}

/// Light or dark.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Theme {
    /// As the system is.
    #[default]
    System,
    /// Light.
    Light,
    /// Dark.
    Dark,
}

impl Theme {
    /// Every theme, in the order of the switch.
    pub(crate) const ALL: [Self; 3] = [Self::System, Self::Light, Self::Dark];

    /// Its name in the style sheet and in what is remembered.
    pub(crate) const fn code(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The theme of this name; that of the system for any other.
    pub(crate) fn from_code(code: &str) -> Self {
        Self::ALL
            .into_iter()
            .find(|theme| theme.code() == code)
            .unwrap_or_default()
    }
}

const THEME: &str = "flotilla-theme";

fn root() -> Option<Element> {
    web_sys::window()?.document()?.document_element()
}

/// The theme, in force on the page, and the way to change it.
#[hook]
fn use_theme() -> (Theme, Callback<Theme>) {
    let theme =
        use_state_eq(|| Theme::from_code(&Store::Browser.recall(THEME).unwrap_or_default()));
    use_effect_with(*theme, |theme| {
        if let Some(root) = root() {
            // Setting an attribute of a valid name does not fail.
            let _ = match theme {
                Theme::System => root.remove_attribute("data-theme"),
                theme => root.set_attribute("data-theme", theme.code()),
            };
        }
    });
    let set = {
        let theme = theme.setter();
        use_callback((), move |new: Theme, ()| {
            Store::Browser.remember(THEME, new.code());
            theme.set(new);
        })
    };
    (*theme, set)
}

#[hook]
fn use_switch(name: &'static str) -> Switch {
    let is_on = use_state_eq(|| Store::Browser.recall(name).as_deref() != Some("off"));
    let on_switch = use_callback(is_on.setter(), move |is_on: bool, set| {
        Store::Browser.remember(name, if is_on { "on" } else { "off" });
        set.set(is_on);
    });
    Switch {
        is_on: *is_on,
        on_switch,
    }
}
