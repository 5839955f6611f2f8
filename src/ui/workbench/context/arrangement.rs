//! The arrangement of the views around a run, and the size class of the window. The browser does not remember it.

use flotilla_app::Msg;
use flotilla_app::note::Arrival;
use flotilla_app::screen::{RunTools, Sheet};
use flotilla_app::session::view::View;
use flotilla_app::storage::Preference;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_text::i18n::catalogue;
use yew::prelude::*;

use super::details::{DetailsControls, section_id, use_details};
use crate::ui::browser::AppHandle;
use crate::ui::views::cluster::Grouping;
use crate::ui::views::logs::BesideTab;
use crate::ui::widgets::hooks::{focus_new, media, use_media};

catalogue! {
    pub(crate) enum MainView {
        Cluster: "Cluster";
        Messages: "Messages";
        Clients: "Clients";
        Metrics: "Metrics";
    }
}

impl MainView {
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Messages => "messages",
            Self::Clients => "clients",
            Self::Metrics => "metrics",
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct WindowClass {
    /// A button in the header opens the list of places.
    pub(crate) is_narrow: bool,
    /// The header has no room for *Copy to the lab* beside the views.
    pub(crate) is_tight: bool,
    /// The logs stand below the stage.
    pub(crate) is_upright: bool,
    /// The screen has the controls of a phone. A workbench also has them in a low window.
    pub(crate) is_phone: bool,
}

#[derive(Clone, PartialEq)]
pub(crate) struct Arrangement {
    pub(crate) window: WindowClass,
    pub(crate) main_view: MainView,
    pub(crate) set_main_view: UseStateSetter<MainView>,
    /// The tab that the user has chosen beside the logs, in this place. The inner `None` shows the logs alone.
    pub(crate) beside: Option<Option<BesideTab>>,
    pub(crate) on_beside: Callback<Option<BesideTab>>,
    /// The groups of a cut while they are chosen.
    pub(crate) cut: Option<Grouping>,
    pub(crate) set_cut: UseStateSetter<Option<Grouping>>,
    pub(crate) on_cut: Callback<Grouping>,
    on_sheet: Callback<Option<Sheet>>,
    pub(crate) on_conditions: Callback<Sheet>,
    /// Opens *Settings* at this section, and moves the focus there.
    pub(crate) on_settings: Callback<SettingsSubject>,
    pub(crate) details: DetailsControls,
}

#[hook]
pub(super) fn use_arrangement(app: &AppHandle, view: &View) -> Arrangement {
    let screen = app.state().screen();
    let tools = app.state().offer().tools;
    let chosen_view = use_state_eq(|| MainView::Cluster);
    let cut = use_state_eq(|| None::<Grouping>);
    let on_cut = use_callback(cut.setter(), |groups, cut| cut.set(Some(groups)));

    // A cut that was not made belongs to its run.
    use_effect_with(app.state().session().run_id(), {
        let cut = cut.setter();
        move |_| cut.set(None)
    });
    use_effect_with(screen.place(), {
        let chosen_view = chosen_view.setter();
        move |_| chosen_view.set(MainView::Cluster)
    });

    let beside = use_state_eq(|| None);
    let on_beside = use_callback((app.clone(), beside.setter()), |tab, (app, beside)| {
        let shows_variables = tab == Some(BesideTab::Variables);
        app.send(Msg::Prefer(
            Preference::Indices,
            shows_variables.to_string(),
        ));
        beside.set(Some(tab));
    });
    // Each run of a lecture names its own view.
    use_effect_with(
        (screen.place(), app.state().session().place_in_lecture()),
        {
            let beside = beside.setter();
            move |_| beside.set(None)
        },
    );
    // The address of the prepared race asks for the timers.
    use_effect_with(app.state().arrival(), {
        let beside = beside.setter();
        move |&arrival| {
            if arrival == Some(Arrival::Race) {
                beside.set(Some(Some(BesideTab::Timers)));
            }
        }
    });

    // The other views tell what no server knows.
    use_effect_with(*chosen_view, {
        let app = app.clone();
        move |&view| {
            if view != MainView::Cluster {
                app.send(Msg::SeeAs(None));
            }
        }
    });

    let groups = (*cut).clone().filter(|groups| groups.is_about(&view.nodes));
    // Cards and cuts need the servers.
    let is_card = tools == RunTools::Card;
    let main_view = if is_card || groups.is_some() {
        MainView::Cluster
    } else {
        *chosen_view
    };

    let is_phone = use_media(media::PHONE);
    let is_small = use_media(media::SMALL);

    Arrangement {
        window: WindowClass {
            is_narrow: use_media(media::NARROW),
            is_tight: use_media(media::TIGHT),
            is_upright: use_media(media::UPRIGHT),
            is_phone: is_phone || is_small && tools.has_workbench(),
        },
        main_view,
        set_main_view: chosen_view.setter(),
        beside: *beside,
        on_beside,
        cut: groups,
        set_cut: cut.setter(),
        on_cut,
        on_conditions: use_callback(app.clone(), |sheet, app| app.send(Msg::Sheet(Some(sheet)))),
        on_settings: use_callback(app.clone(), |subject, app| {
            app.send(Msg::OpenSettings(Some(subject)));
            focus_new(section_id(subject));
        }),
        on_sheet: use_callback(app.clone(), |sheet, app| app.send(Msg::Sheet(sheet))),
        details: use_details(app),
    }
}

impl Arrangement {
    /// Opens a sheet, or with `None` closes it.
    pub(crate) fn open<E: 'static>(&self, sheet: Option<Sheet>) -> Callback<E> {
        self.on_sheet.reform(move |_| sheet)
    }

    /// Swaps the cluster and the space-time diagram.
    pub(crate) fn toggle_messages<E: 'static>(&self) -> Callback<E> {
        let set = self.set_main_view.clone();
        let other = if self.main_view == MainView::Messages {
            MainView::Cluster
        } else {
            MainView::Messages
        };
        Callback::from(move |_| set.set(other))
    }
}
