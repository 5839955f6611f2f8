//! What all parts of the workbench read: the shown run, its screen, and the arrangement of the views. Nothing here draws.

mod arrangement;
mod details;

use std::rc::Rc;

use arrangement::use_arrangement;
pub(crate) use arrangement::{Arrangement, MainView};
pub(crate) use details::{DETAILS, DetailsControls, PANEL, SETTINGS_BUTTON, section_id};
use flotilla_app::Msg;
use flotilla_app::details::{PRESENTATION, SETTINGS, WHY, is_tool};
use flotilla_app::screen::{RunTools, Screen};
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{Evidence, MomentKey, TimeView, View};
use flotilla_app::session::{RunView, Session};
use flotilla_app::settings::prepared_settings;
use flotilla_decision::{HopVerdicts, LogRepair};
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::texts::PageTexts;
use crate::ui::views::cluster::menus::Menus;
use crate::ui::views::logs::SHOW_EVERYTHING;
use crate::ui::views::operations::form::{OperationForm, use_operation_form};
use crate::ui::widgets::hooks::{CLUSTER, Loaded, focus_in_place, focus_new, use_loaded};
use crate::ui::widgets::text::Lang;

/// Everything that one rendering of the shown run reads. On a screen without a run, it holds that of the lab.
#[derive(Clone)]
pub(crate) struct RunContext {
    pub(crate) app: AppHandle,
    pub(crate) screen: Screen,
    pub(crate) tools: RunTools,
    /// The card is an experiment, whose run has the tools of the lab.
    pub(crate) is_experiment: bool,
    pub(crate) session: Session,
    pub(crate) view: View,
    pub(crate) run: RunView,
    pub(crate) time: TimeView,
    /// The branch, the time and the number of events. A panel recomputes when this changes.
    pub(crate) moment: MomentKey,
    pub(crate) lang: Lang,
    pub(crate) loaded: Loaded,
    pub(crate) selected: Option<Selection>,
    /// The server whose knowledge the page shows. `None` while it shows everything, as in the preview of a cut.
    pub(crate) viewer: Option<NodeId>,
    /// Shows what a server knows, or everything for `None`.
    pub(crate) on_see: Callback<Option<NodeId>>,
    pub(crate) on_act: Callback<Act>,
    pub(crate) on_select: Callback<Option<Selection>>,
    pub(super) on_pause_for_selection: Callback<()>,
    pub(super) on_node: Callback<Option<NodeId>>,
    pub(crate) arrangement: Arrangement,
    pub(super) operation: OperationForm,
}

#[hook]
pub(super) fn use_run_context(app: &AppHandle) -> Rc<RunContext> {
    let state = app.state();
    let session = state.session().clone();
    let view = session.view();
    let time = session.time();
    let tools = state.offer().tools;
    let branch = time
        .branches
        .iter()
        .find(|branch| branch.shown)
        .map(|branch| branch.id);

    let on_act = use_callback(app.clone(), |act, app| app.send(Msg::Act(act)));
    let on_select = use_callback(app.clone(), |selection: Option<Selection>, app| {
        let is_hidden = selection.is_some_and(|selection| app.state().details().hides(selection));
        if is_hidden {
            app.send(Msg::ShowRules(false));
        }
        app.send(Msg::Select(selection));
    });
    let on_node = use_callback(app.clone(), |node: Option<NodeId>, app| {
        app.send(Msg::Select(node.map(Selection::Node)))
    });

    let arrangement = use_arrangement(app, &view);
    let on_see = use_callback(
        (app.clone(), arrangement.set_main_view.clone()),
        |server: Option<NodeId>, (app, set_main_view)| {
            // Unless it is a name in the table, the focused control is about to disappear.
            match (app.state().session().viewer(), server) {
                (None, Some(_)) => focus_new(SHOW_EVERYTHING.to_owned()),
                (_, None) => focus_in_place(&[CLUSTER]),
                (Some(_), Some(_)) => {}
            }
            set_main_view.set(MainView::Cluster);
            app.send(Msg::SeeAs(server));
        },
    );

    Rc::new(RunContext {
        app: app.clone(),
        screen: state.screen(),
        tools,
        is_experiment: state.shows_experiment(),
        run: session.run(),
        moment: (branch, view.now, view.events),
        lang: state.lang(),
        loaded: use_loaded(),
        selected: session.selected(),
        viewer: session.viewer().filter(|_| arrangement.cut.is_none()),
        on_see,
        arrangement,
        operation: use_operation_form(&on_act, &session, tools == RunTools::Lab, state.lang()),
        on_pause_for_selection: use_callback(app.clone(), |(), app| {
            app.send(Msg::PauseForSelection)
        }),
        session,
        view,
        time,
        on_act,
        on_select,
        on_node,
    })
}

impl RunContext {
    pub(crate) fn texts(&self) -> PageTexts {
        PageTexts::new(self.lang)
    }

    /// The style sheet sizes the regions by the number of servers.
    pub(crate) fn style(&self) -> String {
        format!("--servers: {}", self.view.nodes.len())
    }

    pub(crate) fn is_card(&self) -> bool {
        self.tools == RunTools::Card
    }

    /// `true` in the place *Lab*.
    pub(crate) fn is_lab(&self) -> bool {
        self.tools == RunTools::Lab
    }

    /// `true` while an audience sees the run.
    pub(crate) fn is_presented(&self) -> bool {
        self.app.state().is_presenting()
    }

    /// `true` where the run has all its tools: neither under a card, nor before an audience.
    pub(crate) const fn has_tools(&self) -> bool {
        self.tools.has_workbench()
    }

    /// `true` for a simulated run with all its tools.
    pub(crate) const fn has_hops(&self) -> bool {
        self.has_tools() && !self.run.is_trace
    }

    /// `true` if no lesson, worksheet or audience relies on the names and the places of the controls.
    pub(crate) const fn has_own_controls(&self) -> bool {
        self.has_tools() && !self.is_experiment
    }

    /// `true` if the side panel offers the settings.
    pub(crate) const fn has_settings(&self) -> bool {
        self.has_tools() && !self.run.is_watched
    }

    pub(super) const fn shows_twins(&self) -> bool {
        matches!(self.tools, RunTools::Twins)
    }

    /// `true` for the workbench of a phone or of a low window.
    pub(crate) fn has_phone_frame(&self) -> bool {
        self.arrangement.window.is_phone && self.has_tools()
    }

    /// Before the first action, there is little to go back to. A phone then leaves that to the clock's panel and to the story.
    pub(super) fn is_phone_at_start(&self) -> bool {
        self.has_phone_frame() && self.step_count() == 0
    }

    /// `true` if the side panel is a sheet at the foot of a phone. The choice of a cut needs the whole screen.
    pub(super) fn has_phone_sheets(&self) -> bool {
        self.has_phone_frame()
            && self.arrangement.window.is_upright
            && self.arrangement.cut.is_none()
    }

    /// The part of the cluster that stays above an answer on a phone. `None` unless an answer has the lower half.
    pub(super) fn evidence(&self) -> Option<Evidence> {
        let shows_answer = self.arrangement.details.tab.as_deref() == Some(WHY)
            && !self.app.state().details().shows_rules;
        let shows_cluster = self.arrangement.main_view == MainView::Cluster;
        (self.has_phone_sheets() && shows_answer && shows_cluster)
            .then(|| self.session.evidence(&self.view.narration))
    }

    /// `true` from a press of *Why?* until the next action. The logs then get the room of the requests, unless the user
    /// has selected one of those.
    pub(super) fn is_answering(&self) -> bool {
        let shows_answer = self.arrangement.details.tab.as_deref() == Some(WHY);
        shows_answer && self.session.has_question() && self.selected.is_none()
    }

    /// `true` if the side panel covers all below the headline. It stays low while the user needs the cluster or *Step*.
    pub(super) fn has_tall_sheet(&self) -> bool {
        let Some(tab) = self.arrangement.details.tab.as_deref() else {
            return false;
        };
        // A new stop stands at the playhead, so the timeline must stay in reach.
        if !self.has_phone_sheets() || tab == PRESENTATION || self.evidence().is_some() {
            return false;
        }
        if is_tool(tab) {
            return tab == SETTINGS;
        }

        let shows_moment = self.app.state().details().shows_moment;
        !shows_moment && self.session.lets_user_decide() != Some(true)
    }

    /// `true` if each client has a line under the logs, whose name chooses it.
    pub(super) fn has_client_lines(&self) -> bool {
        self.has_phone_frame() && self.session.has_lab_clients()
    }

    /// The verbs that the shown card allows, if it is a task.
    pub(super) fn task(&self) -> Option<AllowedVerbs> {
        if self.is_card() {
            self.app.state().learn().task()
        } else {
            None
        }
    }

    pub(crate) fn is_task(&self) -> bool {
        self.task().is_some()
    }

    pub(super) fn selected_node(&self) -> Option<NodeId> {
        self.selected.and_then(Selection::node)
    }

    pub(super) fn node_ids(&self) -> Vec<NodeId> {
        self.view.nodes.iter().map(|node| node.id).collect()
    }

    pub(super) fn uses_verb(&self, is_sought: fn(&Verb) -> bool) -> bool {
        self.session.timeline(|timeline| {
            let steps = &timeline.branch().script().steps;
            steps.iter().any(|step| is_sought(&step.verb))
        })
    }

    /// The number of steps in the shown branch, prepared ones included. The settings at its start do not count.
    pub(super) fn step_count(&self) -> usize {
        self.session.timeline(|timeline| {
            let script = timeline.run().script();
            script.steps.len() - prepared_settings(script)
        })
    }

    /// After a few actions, the user needs no hint.
    pub(super) fn has_few_actions(&self) -> bool {
        self.step_count() < 3
    }

    /// Only the lab and a presentation have room for verdicts and messages in the logs.
    fn has_room_in_logs(&self) -> bool {
        self.has_tools() || self.screen == Screen::Present
    }

    /// `None` where the rows never have verdicts.
    pub(super) fn verdicts(&self) -> Option<HopVerdicts> {
        (self.has_room_in_logs() && !self.run.is_trace).then(|| self.session.verdicts())
    }

    /// The step of a repair at which time stands. The logs tell its message, so the ring need not.
    pub(super) fn repair(&self) -> Option<LogRepair> {
        if !self.has_room_in_logs() || self.run.playing {
            return None;
        }
        self.session.compared_message()
    }

    /// The same while an answer is open. Its message then stands above the follower's row.
    pub(super) fn explained_repair(&self) -> Option<LogRepair> {
        let shows_tab = self.has_tools() && self.arrangement.details.tab.as_deref() == Some(WHY);
        self.repair()
            .filter(|_| shows_tab || self.app.state().has_floating_answer())
    }

    pub(crate) fn menus(&self) -> Menus {
        Menus {
            nodes: Rc::clone(&self.view.nodes),
            cuts: Rc::clone(&self.view.cuts),
            intermittent: Rc::clone(&self.view.intermittent),
            session: self.session.clone(),
            on_act: self.on_act.clone(),
            on_conditions: self.arrangement.on_conditions.clone(),
            on_see: self
                .app
                .state()
                .offers_knowledge()
                .then(|| self.on_see.clone()),
            operation: self.operation.clone(),
            lang: self.lang,
        }
    }
}
