//! The views that stand beside the stage, and the tabs of *Details*.

use std::rc::Rc;

use yew::prelude::*;

use super::details::{
    BRANCH_TREE, COMPARISON, EDITOR, INSPECTOR, NETWORK, OPERATIONS, PRESENTATION, SEEDS_TAB,
};
use super::files::texts::{EditorTexts, SeedsTexts};
use super::page::Page;
use super::presentation::texts::PresentationTexts;
use super::recorded::RecordedTexts;
use crate::raft::NodeId;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::views::branches::texts::BranchesTexts;
use crate::ui::views::branches::{Branches, comparison};
use crate::ui::views::chart::ChartInputs;
use crate::ui::views::events::Events;
use crate::ui::views::events::texts::EventsTexts;
use crate::ui::views::figure2::Figure;
use crate::ui::views::history::History;
use crate::ui::views::inspector::Inspector;
use crate::ui::views::logs::Logs;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::metrics::Metrics;
use crate::ui::views::network::Network;
use crate::ui::views::operations::OperationList;
use crate::ui::views::operations::list::OperationListProps;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::spacetime::SpaceTimeDiagram;
use crate::ui::views::state::StateTable;
use crate::ui::views::state::texts::StateTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::by_address::ByAddress;
use crate::ui::widgets::dialog::DialogTexts;
use crate::ui::widgets::hooks::Axis;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::tabs::Tab;

impl Page {
    /// The tabs of Details. Those that the user asked for come first.
    pub(super) fn tabs(self: &Rc<Self>) -> Vec<Tab> {
        let (lang, branches) = (self.lang, BranchesTexts::new(self.lang));
        let presentation = PresentationTexts::new(lang).presentation();
        let asked = [
            self.asked_tab(EDITOR, EditorTexts::new(lang).scenario(), Self::editor),
            self.asked_tab(SEEDS_TAB, SeedsTexts::new(lang).title(), Self::seeds),
            self.asked_tab(PRESENTATION, presentation, Self::prepare),
            self.asked_tab(BRANCH_TREE, branches.title(), Self::branches),
        ];
        let mut tabs: Vec<Tab> = asked.into_iter().flatten().collect();
        if self.session.comparison().is_some() {
            tabs.push(self.tab(COMPARISON, branches.comparison(), Self::comparison));
        }
        if self.run.is_trace {
            tabs.push(self.tab("lines", RecordedTexts::new(lang).lines(), Self::log_lines));
        }
        if self.arrangement.window.is_tight {
            tabs.extend(self.table_tabs());
        }
        tabs.extend(self.view_tabs());
        // A recorded run has no clients.
        tabs.retain(|tab| !(self.run.is_trace && ["history", "operations"].contains(&tab.id)));
        tabs
    }

    /// The views that a presentation can show beside the cluster. Saved links name them by their ids.
    pub(super) fn presentable(self: &Rc<Self>) -> Vec<Tab> {
        let diagram = self.tab("spacetime", self.texts().spacetime(), Self::diagram);
        let tables = self.table_tabs().into_iter();
        tables.chain(self.view_tabs()).chain([diagram]).collect()
    }

    fn table_tabs(self: &Rc<Self>) -> [Tab; 2] {
        [
            self.tab("logs", LogsTexts::new(self.lang).title(), Self::logs),
            self.tab("state", StateTexts::new(self.lang).title(), Self::state),
        ]
    }

    fn view_tabs(self: &Rc<Self>) -> [Tab; 7] {
        let texts = self.texts();
        [
            self.tab(INSPECTOR, texts.inspector(), Self::inspector),
            self.tab("figure", texts.figure(), Self::figure),
            self.tab("history", texts.history(), Self::history),
            self.tab("metrics", texts.metrics(), Self::metrics),
            self.tab(NETWORK, texts.network(), Self::network),
            self.tab("events", EventsTexts::new(self.lang).title(), Self::events),
            self.tab(
                OPERATIONS,
                OperationsTexts::new(self.lang).title(),
                Self::operations,
            ),
        ]
    }

    fn tab(self: &Rc<Self>, id: &'static str, title: &'static str, view: fn(&Self) -> Html) -> Tab {
        let page = self.clone();
        Tab::new(id, title, move || view(&page))
    }

    /// A tab that exists from the user's request until its button closes it.
    fn asked_tab(
        self: &Rc<Self>,
        id: &'static str,
        title: &'static str,
        view: fn(&Rc<Self>) -> Html,
    ) -> Option<Tab> {
        let page = self.clone();
        let render = move || {
            let close = page.arrangement.details.on_close(id).reform(|_| ());
            let close = button("quiet", DialogTexts::new(page.lang).close(), close);
            panel("panel-asked", title, close, view(&page))
        };
        (self.arrangement.details.is_asked(id)).then(|| Tab::new(id, title, render))
    }

    pub(super) fn logs(&self) -> Html {
        let (axis, key) = match self.arrangement.window.is_upright {
            true => (Axis::Across, "across"),
            false => (Axis::Down, "down"),
        };
        // The key discards the scroll position when the axis changes.
        html! {
            <Logs {key} logs={ByAddress::new(&self.view.logs)} {axis} suspects={self.session.suspects()}
                selected={self.selecting.selected} on_select={&self.selecting.on_select} />
        }
    }

    pub(super) fn state(&self) -> Html {
        html! { <StateTable states={ByAddress::new(&self.view.states)} is_trace={self.run.is_trace} /> }
    }

    pub(super) fn operation_list(&self) -> OperationListProps {
        OperationListProps {
            operations: ByAddress::new(&self.view.operations),
            selected: self.selecting.selected.and_then(Selection::operation),
            on_select: self.selecting.on_select.clone(),
        }
    }

    pub(super) fn operations(&self) -> Html {
        html! { <OperationList ..self.operation_list() /> }
    }

    fn node_ids(&self) -> Vec<NodeId> {
        self.view.nodes.iter().map(|node| node.id).collect()
    }

    pub(super) fn events(&self) -> Html {
        html! {
            <Events log={ByAddress::new(&self.session.events())} end={self.view.lines} nodes={self.node_ids()} />
        }
    }

    fn figure(&self) -> Html {
        html! {
            <Figure session={self.session.clone()} at={(self.session.run_identity(), self.still.0, self.view.events)}
                node={self.selecting.node()} nodes={self.node_ids()}
                on_select={&self.selecting.on_node} />
        }
    }

    fn chart_inputs(&self) -> ChartInputs {
        ChartInputs {
            session: self.session.clone(),
            playing: self.run.playing,
            selected: self.selecting.selected,
            on_select: self.selecting.on_select.clone(),
        }
    }

    pub(super) fn diagram(&self) -> Html {
        let signs = self.arrangement.diagram_signs.clone();
        html! { <SpaceTimeDiagram inputs={self.chart_inputs()} with_clients={!self.run.is_trace} {signs} /> }
    }

    fn metrics(&self) -> Html {
        html! { <Metrics view={ByAddress::new(&self.session.metrics())} session={self.session.clone()} /> }
    }

    fn history(&self) -> Html {
        html! { <History inputs={self.chart_inputs()} still={self.still} /> }
    }

    fn network(&self) -> Html {
        let view = &self.view;
        html! {
            <Network selected={self.selecting.selected.and_then(Selection::message)} on_select={&self.selecting.on_select}
                nodes={view.nodes.clone()} cuts={view.cuts.clone()} own={view.own.clone()} network={self.run.network}
                playing={self.run.playing} session={self.session.clone()} at={(self.still.0, view.events)} />
        }
    }

    fn inspector(&self) -> Html {
        html! {
            <Inspector session={self.session.clone()} still={self.still} running={self.run.playing}
                frame={self.session.found()} selected={self.selecting.selected} on_select={&self.selecting.on_select} />
        }
    }

    fn editor(self: &Rc<Self>) -> Html {
        self.files
            .editor(self.acts, self.arrangement.details.on_close(EDITOR))
    }

    fn seeds(self: &Rc<Self>) -> Html {
        self.files.seeds(self.run.is_trace)
    }

    fn branches(self: &Rc<Self>) -> Html {
        let on_compare = self.arrangement.details.on_tab.reform(|()| COMPARISON);
        html! { <Branches time={self.time.clone()} {on_compare} /> }
    }

    fn comparison(&self) -> Html {
        let (texts, Some(view)) = (BranchesTexts::new(self.lang), self.session.comparison()) else {
            return Html::default();
        };
        let (other, close) = (
            view.sides[1].branch,
            self.arrangement.details.on_close(COMPARISON),
        );
        let end = self.on_act.reform(move |_| {
            close.emit(());
            Act::Compare(None)
        });
        let controls = [
            button(
                "quiet",
                texts.swap(),
                self.on_act.reform(move |_| Act::Show(other)),
            ),
            button("quiet", DialogTexts::new(self.lang).close(), end),
        ];
        let table = comparison(&view, &self.on_act, self.lang);
        panel(
            "panel-comparison",
            texts.comparison(),
            Html::from_iter(controls),
            table,
        )
    }
}
