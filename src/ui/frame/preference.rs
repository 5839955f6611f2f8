//! The user's preferences, which the browser remembers: language, theme, single-key shortcuts.

use yew::prelude::*;

use super::language::use_language;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::Store;
use crate::ui::widgets::text::Lang;

#[derive(Clone, PartialEq)]
pub(crate) struct Preferences {
    pub(crate) lang: Lang,
    pub(crate) on_lang: Callback<Lang>,
    pub(crate) theme: ThemeChoice,
    pub(crate) on_theme: Callback<ThemeChoice>,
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

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum ThemeChoice {
    /// Follows the system's setting.
    #[default]
    System,
    Light,
    Dark,
}

impl ThemeChoice {
    /// In the order of the menu.
    pub(crate) const ALL: [Self; 3] = [Self::System, Self::Light, Self::Dark];

    /// Returns the name that the style sheet and the storage use.
    pub(crate) const fn code(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// An unknown name gives `System`.
    pub(crate) fn from_code(code: &str) -> Self {
        Self::ALL
            .into_iter()
            .find(|theme| theme.code() == code)
            .unwrap_or_default()
    }
}

const THEME: &str = "flotilla-theme";

/// Applies the theme to the page. Returns it with a callback that changes it.
#[hook]
fn use_theme() -> (ThemeChoice, Callback<ThemeChoice>) {
    let theme =
        use_state_eq(|| ThemeChoice::from_code(&Store::Browser.recall(THEME).unwrap_or_default()));
    use_effect_with(*theme, |theme| {
        if let Some(root) = dom::root() {
            // Setting a valid attribute cannot fail.
            let _ = match theme {
                ThemeChoice::System => root.remove_attribute("data-theme"),
                theme => root.set_attribute("data-theme", theme.code()),
            };
        }
    });
    let set = {
        let theme = theme.setter();
        use_callback((), move |new: ThemeChoice, ()| {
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
