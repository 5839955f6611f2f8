//! Opens and closes the side panel, and names the elements that get the focus then.

use flotilla_app::Msg;
use flotilla_app::details::SETTINGS;
use flotilla_app::storage::Preference;
use flotilla_simulator::scenario::settings::SettingsSubject;
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::widgets::hooks::{RUN, focus, focus_new};

/// The id of the header's button that opens the side panel.
pub(crate) const DETAILS: &str = "details";

/// The id of the side panel.
pub(crate) const PANEL: &str = "details-panel";

/// The id of the header's button for *Settings*.
pub(crate) const SETTINGS_BUTTON: &str = "settings";

/// The id of the button that unfolds a section of *Settings*.
pub(crate) fn section_id(subject: SettingsSubject) -> String {
    format!("settings-{}", subject as usize)
}

#[derive(Clone, PartialEq)]
pub(crate) struct DetailsControls {
    /// `false` if only a selection has opened the panel.
    pub(crate) is_open: bool,
    /// The id of the shown tab, or `None` while the panel is closed.
    pub(crate) tab: Option<AttrValue>,
    pub(crate) width: Option<i32>,
    pub(crate) on_width: Callback<i32>,
    on_hide: Callback<()>,
    /// Opens the panel at that tab, and moves the focus to the whole panel.
    on_show: Callback<&'static str>,
    /// Opens the panel at that tab, and moves the focus there.
    pub(crate) on_tab: Callback<&'static str>,
}

#[hook]
pub(super) fn use_details(app: &AppHandle) -> DetailsControls {
    let state = app.state();
    DetailsControls {
        is_open: state.details().is_open,
        tab: state
            .details()
            .shown_tab(state.session().selected())
            .map(|tab| tab.to_owned().into()),
        width: state.preference(Preference::DetailsWidth).parse().ok(),
        on_width: use_callback(app.clone(), |width: i32, app| {
            app.send(Msg::Prefer(Preference::DetailsWidth, width.to_string()))
        }),
        on_hide: use_callback(app.clone(), |(), app| {
            app.send(Msg::Select(None));
            app.send(Msg::ShowDetails(false));
        }),
        on_show: use_callback(app.clone(), |tab, app| {
            app.send(Msg::ChooseTab(tab));
            app.send(Msg::ShowDetails(true));
            focus_new(PANEL.to_owned());
        }),
        on_tab: use_callback(app.clone(), |tab, app| app.send(Msg::OpenTab(tab))),
    }
}

impl DetailsControls {
    /// The `first` tab also shows until the user has chosen one.
    pub(crate) fn shows_first(&self, first: &str) -> bool {
        self.tab
            .as_deref()
            .is_some_and(|tab| tab == first || tab.is_empty())
    }

    pub(crate) fn on_toggle_first<E: 'static>(&self, first: &'static str) -> Callback<E> {
        if self.shows_first(first) {
            self.on_close()
        } else {
            self.on_show.reform(move |_| first)
        }
    }

    pub(crate) fn shows_settings(&self) -> bool {
        self.tab.as_deref() == Some(SETTINGS)
    }

    pub(crate) fn on_toggle_settings<E: 'static>(&self) -> Callback<E> {
        if self.shows_settings() {
            self.on_close()
        } else {
            self.on_tab.reform(|_| SETTINGS)
        }
    }

    /// Closes the panel, and moves the focus to the button that opens it.
    pub(crate) fn on_close<E: 'static>(&self) -> Callback<E> {
        let opener = if self.shows_settings() {
            SETTINGS_BUTTON
        } else {
            DETAILS
        };
        self.on_hide.reform(move |_| focus(&[opener, RUN]))
    }
}
