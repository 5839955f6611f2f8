//! The arrangement of the views around a run, and the size class of the window. The browser does not remember it.

use flotilla_app::Msg;
use flotilla_app::screen::{RunTools, Sheet};
use flotilla_app::session::view::View;
use flotilla_app::settings::SettingsSubject;
use flotilla_app::storage::Preference;
use flotilla_raft::NodeId;
use flotilla_simulator::sim::Activity;
use yew::prelude::*;

use super::details::{DetailsControls, use_details};
use super::main_view::MainView;
use super::settings::{ActivitySettings, section_id};
use crate::ui::browser::AppHandle;
use crate::ui::views::cluster::Grouping;
use crate::ui::views::logs::BesideTab;
use crate::ui::widgets::hooks::{focus_new, use_media};

/// `layout.css` has the same media queries.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct WindowClass {
    /// The row of the views has room for few marks.
    pub(crate) is_tight: bool,
    /// The logs stand below the stage.
    pub(crate) is_upright: bool,
    /// A button in the header opens the list of places.
    pub(crate) is_narrow: bool,
    pub(crate) is_phone: bool,
}

#[derive(Clone, PartialEq)]
pub(crate) struct Arrangement {
    pub(crate) window: WindowClass,
    pub(crate) main_view: MainView,
    pub(crate) set_main_view: UseStateSetter<MainView>,
    /// `true` if the logs stand beside the other views, as they always do beside the cluster.
    pub(crate) shows_logs: UseStateHandle<bool>,
    /// The user's choice whether *Clients* has its table.
    pub(crate) shows_operations: UseStateHandle<Option<bool>>,
    /// `true` while a dialog asks for the new voters.
    pub(crate) shows_members: UseStateHandle<bool>,
    /// The tab that the user has chosen beside the logs, in this place. The inner `None` shows the logs alone.
    pub(crate) beside: Option<Option<BesideTab>>,
    pub(crate) on_beside: Callback<Option<BesideTab>>,
    /// `true` while a dialog shows all keys and values.
    pub(crate) shows_stores: UseStateHandle<bool>,
    pub(crate) on_stores: Callback<MouseEvent>,
    /// The groups of a cut while they are chosen.
    pub(crate) cut: Option<Grouping>,
    pub(crate) set_cut: UseStateSetter<Option<Grouping>>,
    pub(crate) on_cut: Callback<Grouping>,
    on_sheet: Callback<Option<Sheet>>,
    pub(crate) on_conditions: Callback<(NodeId, NodeId)>,
    /// Opens *Settings* at this section, and moves the focus there.
    pub(crate) on_settings: Callback<SettingsSubject>,
    pub(crate) details: DetailsControls,
    pub(crate) load: UseStateHandle<ActivitySettings>,
    pub(crate) chaos: UseStateHandle<ActivitySettings>,
}

#[hook]
pub(crate) fn use_arrangement(app: &AppHandle, view: &View) -> Arrangement {
    let screen = app.state().screen();
    let beside = use_state_eq(|| None);
    let chosen_view = use_state_eq(|| MainView::Cluster);
    let shows_stores = use_state_eq(|| false);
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

    // Each run of a lecture names its own view.
    use_effect_with(
        (screen.place(), app.state().session().place_in_lecture()),
        {
            let beside = beside.setter();
            move |_| beside.set(None)
        },
    );
    let on_beside = use_callback((app.clone(), beside.setter()), |tab, (app, beside)| {
        let shows_variables = tab == Some(BesideTab::Variables);
        app.send(Msg::Prefer(
            Preference::Indices,
            shows_variables.to_string(),
        ));
        beside.set(Some(tab));
    });

    let groups = (*cut).clone().filter(|groups| groups.is_about(&view.nodes));
    // Cards and cuts need the servers.
    let is_card = app.state().offer().tools == RunTools::Card;
    let main_view = if is_card || groups.is_some() {
        MainView::Cluster
    } else {
        *chosen_view
    };

    Arrangement {
        window: WindowClass {
            is_tight: use_media("(max-width: 1199px), (orientation: portrait)"),
            is_upright: use_media("(max-width: 600px), (orientation: portrait)"),
            is_narrow: use_media("(max-width: 1000px)"),
            is_phone: use_media("(max-width: 600px)"),
        },
        main_view,
        set_main_view: chosen_view.setter(),
        shows_logs: use_state_eq(|| false),
        shows_operations: use_state_eq(|| None),
        shows_members: use_state_eq(|| false),
        beside: *beside,
        on_beside,
        on_stores: use_callback(shows_stores.setter(), |_, shows| shows.set(true)),
        shows_stores,
        cut: groups,
        set_cut: cut.setter(),
        on_cut,
        on_conditions: use_callback(app.clone(), |(one, other), app| {
            app.send(Msg::Sheet(Some(Sheet::Link(one, other))));
        }),
        on_settings: use_callback(app.clone(), |subject, app| {
            app.send(Msg::OpenSettings(Some(subject)));
            focus_new(section_id(subject));
        }),
        on_sheet: use_callback(app.clone(), |sheet, app| app.send(Msg::Sheet(sheet))),
        details: use_details(app),
        load: use_state_eq(|| ActivitySettings::usual(Activity::Load)),
        chaos: use_state_eq(|| ActivitySettings::usual(Activity::Chaos)),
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

    pub(crate) const fn activity(&self, activity: Activity) -> &UseStateHandle<ActivitySettings> {
        match activity {
            Activity::Load => &self.load,
            Activity::Chaos => &self.chaos,
        }
    }
}
