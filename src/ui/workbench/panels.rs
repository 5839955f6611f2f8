//! The views that stand beside the stage, and the tabs of *Details*.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::details::{BRANCH_TREE, EDITOR, EXPORT, SETTINGS, STORY, WHY};
use flotilla_app::diagram::order::HistoryEvidence;
use flotilla_app::session::selection::Selection;
use flotilla_app::storage::Preference;
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::{Panel, Verb};
use yew::prelude::*;

use super::editor::texts::EditorTexts;
use super::main_view::MainView;
use super::recorded::{LINES_TAB, REPORT_TAB, RecordedTexts};
use super::settings::SettingsTexts;
use crate::ui::texts::{PresentationTexts, RunTexts};
use crate::ui::views::branches::Branches;
use crate::ui::views::branches::texts::BranchesTexts;
use crate::ui::views::chart::ChartInputs;
use crate::ui::views::cluster::menu_text::MenuText;
use crate::ui::views::events::Events;
use crate::ui::views::events::texts::EventsTexts;
use crate::ui::views::figure2::Figure;
use crate::ui::views::history::History;
use crate::ui::views::inspector::Inspector;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::logs::{BesideTab, Logs};
use crate::ui::views::metrics::Metrics;
use crate::ui::views::network::Network;
use crate::ui::views::operations::OperationList;

use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::spacetime::SpaceTimeDiagram;
use crate::ui::views::state::StateTable;
use crate::ui::views::story::texts::StoryTexts;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::tabs::Tab;
use crate::ui::workbench::Workbench;

impl Workbench {
    /// A place's own `tool` comes first. A tool of the menu has the panel to itself.
    pub(crate) fn tabs(self: &Rc<Self>, tool: Option<Tab>) -> Vec<Tab> {
        if let Some(of_menu) = self.menu_tool() {
            return vec![of_menu];
        }

        let mut tabs = Vec::from_iter(tool);
        if self.run.is_trace {
            let texts = RecordedTexts::new(self.lang);
            tabs.push(self.tool(REPORT_TAB, texts.report(), |bench| {
                bench
                    .verdict()
                    .map(|verdict| verdict.report())
                    .unwrap_or_default()
            }));
            tabs.push(self.tab(LINES_TAB, texts.lines(), Self::log_lines));
        } else {
            tabs.push(self.tab(STORY, StoryTexts::new(self.lang).title(), Self::story));
        }

        tabs.push(self.tab(WHY, self.texts().why_tab(), Self::why_tab));
        tabs.extend([Panel::Inspector, Panel::Network].map(|panel| self.view_tab(panel)));

        // A recorded run has its report instead of a story, so its events have that tab to themselves.
        if self.run.is_trace {
            tabs.push(self.tab(STORY, EventsTexts::new(self.lang).title(), Self::events));
        }
        tabs
    }

    fn menu_tool(self: &Rc<Self>) -> Option<Tab> {
        let lang = self.lang;
        match self.arrangement.details.tab.as_deref()? {
            BRANCH_TREE if !self.run.is_trace => Some(self.tool(
                BRANCH_TREE,
                BranchesTexts::new(lang).title(),
                Self::branches,
            )),
            EDITOR if self.tools.has_own_run() => {
                Some(self.tool(EDITOR, EditorTexts::new(lang).scenario(), Self::editor))
            }
            SETTINGS if self.has_settings() => Some(self.tool(
                SETTINGS,
                SettingsTexts::new(lang).title(),
                |bench| bench.settings(),
            )),
            EXPORT => Some(self.tool(EXPORT, RunTexts::new(lang).export(), Self::exports)),
            _ => None,
        }
    }

    /// A view as a tab of Details, or beside the cluster of a presentation.
    pub(crate) fn view_tab(self: &Rc<Self>, panel: Panel) -> Tab {
        let lang = self.lang;
        let texts = self.texts();
        let (title, view): (_, fn(&Self) -> Html) = match panel {
            Panel::Logs => (LogsTexts::new(lang).title(), Self::logs),
            // A trace has no stores to put beside its logs, and the table says so.
            Panel::State if self.run.is_trace => (LogsTexts::new(lang).stores(), Self::state),
            Panel::State => (BesideTab::Store.get(lang), Self::logs),
            Panel::Inspector => (texts.inspector(), Self::inspector),
            Panel::Figure => (texts.figure(), Self::why_tab),
            Panel::History => (MainView::Clients.get(lang), Self::history),
            Panel::Metrics => (texts.metrics(), Self::metrics),
            Panel::Network => (texts.network(), Self::network),
            Panel::Events => (EventsTexts::new(lang).title(), Self::events),
            Panel::Operations => (OperationsTexts::new(lang).title(), Self::operations),
            Panel::SpaceTime => (MainView::Messages.get(lang), Self::diagram),
            Panel::Nothing => (PresentationTexts::new(lang).nothing(), |_| Html::default()),
        };
        self.tab(panel.name(), title, view)
    }

    fn tab(self: &Rc<Self>, id: &'static str, title: &'static str, view: fn(&Self) -> Html) -> Tab {
        let bench = self.clone();
        Tab::new(id, title, move || view(&bench))
    }

    /// A view that works on the whole run. It has no panel of its own.
    pub(crate) fn tool(
        self: &Rc<Self>,
        id: &'static str,
        title: &'static str,
        view: fn(&Rc<Self>) -> Html,
    ) -> Tab {
        let bench = self.clone();
        Tab::new(id, title, move || {
            panel("panel-tool", title, Html::default(), view(&bench))
        })
    }

    /// The parts that servers play in the shown card.
    fn labels(&self) -> Vec<(NodeId, String)> {
        if !self.is_card() {
            return Vec::new();
        }

        let state = self.app.state();
        let Some(reading) = state.learn().shown_card() else {
            return Vec::new();
        };
        let labels = reading.card().picture.labels.iter();
        labels
            .map(|(id, label)| (*id, reading.say(label, self.lang)))
            .collect()
    }

    /// The servers that are no members. A card chooses by itself what recedes, and a trace may not name its members.
    fn outsiders(&self) -> NodeSet {
        if self.is_card() || self.run.is_trace {
            return NodeSet::EMPTY;
        }

        let members = self
            .session
            .timeline(|timeline| timeline.run().world().configuration().members());
        NodeSet::from_iter(self.node_ids()).difference(members)
    }

    pub(crate) fn logs(&self) -> Html {
        self.explained_logs(false, Html::default())
    }

    /// The line under these logs can have the key to the entries, and ends in `legend`.
    pub(crate) fn explained_logs(&self, has_key: bool, legend: Html) -> Html {
        let run = &self.run;
        let cut = self.arrangement.cut.as_ref();
        let groups = cut.map_or_else(|| self.view.components.clone(), |cut| cut.sets().into());
        let foresees = run.config.raft.policy.is_correct()
            && !run.is_trace
            && self.view.safety.violations.is_empty();

        // The tab *Variables* has what a selected server adds elsewhere, and the narrow table of another view has no room.
        let beside = self.beside();
        let is_narrow =
            self.arrangement.window.is_narrow || self.arrangement.main_view != MainView::Cluster;
        let variables = if beside.is_some() || self.shows_twins() || self.has_tools() && is_narrow {
            Vec::new()
        } else {
            self.session.variables()
        };

        // A trace does not show which entries are committed in fact.
        let declared = if run.is_trace {
            self.view.committed
        } else {
            self.view.declared
        };
        html! {
            <Logs logs={ByAddress::new(&self.view.logs)} committed={self.view.committed} {declared} {groups} {beside}
                decision={self.session.decision_mark()} has_decisions={!run.is_trace} has_key={has_key && self.allows_key()} {legend} remedy={self.follow_up_under_logs()}
                on_why={self.on_mark()} featured={&self.view.featured} previews_cut={cut.is_some()} outsiders={self.outsiders()} {variables}
                labels={self.labels()} is_short={self.is_card()} hidden={self.session.hidden()} spotlight={self.session.spotlight()}
                marks_conflicts={self.session.marks_conflicts()} {foresees} is_moving={!run.under_load } take={self.session.take()}
                is_playing={run.playing} is_at_turning_point={run.wait.is_some()}
                suspects={self.session.suspects()} selected={self.selected} on_select={&self.on_select} />
        }
    }

    pub(crate) fn state(&self) -> Html {
        html! { <StateTable states={ByAddress::new(&self.view.states)} is_trace={self.run.is_trace} /> }
    }

    pub(crate) fn operations(&self) -> Html {
        let framed = self
            .session
            .timeline(|timeline| HistoryEvidence::of_violation(timeline.run()).framed());
        html! {
            <OperationList operations={ByAddress::new(&self.view.operations)} selected={self.selected.and_then(Selection::operation)}
                {framed} on_select={&self.on_select} />
        }
    }

    fn node_ids(&self) -> Vec<NodeId> {
        self.view.nodes.iter().map(|node| node.id).collect()
    }

    pub(crate) fn events(&self) -> Html {
        html! {
            <Events log={ByAddress::new(&self.session.events())} end={self.view.lines} nodes={self.node_ids()} />
        }
    }

    pub(super) fn all_rules(&self) -> Html {
        html! {
            <Figure session={self.session.clone()} at={(self.session.run_id(), self.still.0, self.view.events)}
                node={self.selected_node()} nodes={self.node_ids()}
                on_select={&self.on_node} />
        }
    }

    pub(super) fn uses_verb(&self, is_sought: fn(&Verb) -> bool) -> bool {
        self.session.timeline(|timeline| {
            let steps = &timeline.branch().script().steps;
            steps.iter().any(|step| is_sought(&step.verb))
        })
    }

    pub(super) fn chart_inputs(&self) -> ChartInputs {
        ChartInputs {
            session: self.session.clone(),
            playing: self.run.playing,
            selected: self.selected,
            on_select: self.on_select.clone(),
            opens_in_true_time: self.is_card()
                || self.app.state().preference(Preference::TrueTime) == "true"
                || self.uses_verb(|verb| matches!(verb, Verb::Load(_))),
            on_true_time: self
                .app
                .on(|is_on: bool| Msg::Prefer(Preference::TrueTime, is_on.to_string())),
            switches: self.logs_switch(),
        }
    }

    pub(crate) fn diagram(&self) -> Html {
        html! { <SpaceTimeDiagram inputs={self.chart_inputs()} /> }
    }

    fn metrics(&self) -> Html {
        self.metrics_with(Html::default(), Html::default())
    }

    pub(super) fn metrics_with(&self, offer: Html, further: Html) -> Html {
        html! { <Metrics view={ByAddress::new(&self.session.metrics())} session={self.session.clone()} {offer} {further} switches={self.logs_switch()} /> }
    }

    fn history(&self) -> Html {
        html! { <History inputs={self.chart_inputs()} still={self.still} /> }
    }

    fn network(&self) -> Html {
        let view = &self.view;
        html! {
            <Network selected={self.selected.and_then(Selection::message)} on_select={&self.on_select}
                nodes={view.nodes.clone()} cuts={view.cuts.clone()} own={view.own.clone()} network={self.run.network}
                playing={self.run.playing} session={self.session.clone()} at={(self.still.0, view.events)} />
        }
    }

    fn inspector(&self) -> Html {
        let selected = if self.has_tools() {
            self.selected
        } else {
            None
        };
        let actions = selected.and_then(|selection| {
            self.selection_actions(selection, MenuText::Message.get(self.lang))
        });
        html! {
            <div class="inspecting column-fills">
                <Inspector session={self.session.clone()} still={self.still} running={self.run.playing}
                    found={self.session.found()} selected={self.selected} on_select={&self.on_select} />
                { actions.unwrap_or_default() }
            </div>
        }
    }

    fn branches(self: &Rc<Self>) -> Html {
        let on_compare = self
            .app
            .on(|position| Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::Branch(position)))));
        html! { <Branches time={self.time.clone()} {on_compare} /> }
    }
}
