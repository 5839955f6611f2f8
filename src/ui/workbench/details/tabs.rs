//! The tabs of the side panel. A presentation shows one of them beside the cluster.

use flotilla_app::Msg;
use flotilla_app::details::{BRANCH_TREE, EDITOR, EXPORT, PRESENTATION, SETTINGS, STORY, WHY};
use flotilla_app::screen::Screen;
use flotilla_app::session::selection::Selection;
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_simulator::scenario::Panel;
use yew::prelude::*;

use super::DetailsPart;
use crate::ui::texts::{PresentationTexts, RunTexts};
use crate::ui::views::branches::Branches;
use crate::ui::views::branches::texts::BranchesTexts;
use crate::ui::views::cluster::menu_text::MenuText;
use crate::ui::views::events::texts::EventsTexts;
use crate::ui::views::inspector::Inspector;
use crate::ui::views::logs::BesideTab;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::network::Network;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::story::texts::StoryTexts;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::tabs::Tab;
use crate::ui::workbench::context::{MainView, RunContext};
use crate::ui::workbench::editor::texts::EditorTexts;
use crate::ui::workbench::recorded::{LINES_TAB, REPORT_TAB, RecordedTexts};
use crate::ui::workbench::settings::SettingsTexts;
use crate::ui::workbench::{clients, editor, exports, logs, recorded, story, why};

impl DetailsPart {
    /// A place's own `tool` comes first. A tool of the menu has the panel to itself.
    pub(super) fn tabs(&self, tool: Option<Tab>) -> Vec<Tab> {
        if let Some(of_menu) = self.menu_tool() {
            return vec![of_menu];
        }

        let context = &self.context;
        let mut tabs = Vec::from_iter(tool);
        if context.run.is_trace {
            let texts = RecordedTexts::new(context.lang);
            tabs.push(self.tool(REPORT_TAB, texts.report(), report));
            tabs.push(self.tab(LINES_TAB, texts.lines(), recorded::log_lines));
        } else {
            let story = self.story.clone();
            let title = StoryTexts::new(context.lang).title();
            tabs.push(Tab::new(STORY, title, move || story.tab()));
        }

        tabs.push(self.tab(WHY, context.texts().why_tab(), why::tab));
        let view_tab =
            |panel: Panel, view| self.tab(panel.name(), view_title(context, panel), view);
        tabs.push(view_tab(Panel::Inspector, inspector));
        tabs.push(view_tab(Panel::Network, network));

        // A recorded run has its report instead of a story, so its events have that tab to themselves.
        if context.run.is_trace {
            tabs.push(self.tab(STORY, EventsTexts::new(context.lang).title(), story::events));
        }
        tabs
    }

    fn menu_tool(&self) -> Option<Tab> {
        let context = &self.context;
        let lang = context.lang;
        match context.arrangement.details.tab.as_deref()? {
            BRANCH_TREE if !context.run.is_trace => {
                Some(self.tool(BRANCH_TREE, BranchesTexts::new(lang).title(), branches))
            }
            EDITOR if context.tools.has_own_run() => {
                Some(self.tool(EDITOR, EditorTexts::new(lang).scenario(), editor::tab))
            }
            SETTINGS if context.has_settings() => {
                let settings = self.settings.clone();
                let title = SettingsTexts::new(lang).title();
                Some(tool(SETTINGS, title, move || settings.panel()))
            }
            EXPORT => Some(self.tool(EXPORT, RunTexts::new(lang).export(), exports::tab)),
            _ => None,
        }
    }

    /// The view that a presentation shows beside the cluster.
    pub(crate) fn view(&self, panel: Panel) -> Html {
        let context = &self.context;
        match panel {
            // A trace has no stores to put beside its logs, and the table says so.
            Panel::State if context.run.is_trace => logs::state_table(context),
            Panel::Logs | Panel::State => self.logs.table(),
            Panel::Inspector => inspector(context),
            Panel::Figure => why::tab(context),
            Panel::History => self.deck.history(),
            Panel::Metrics => self.deck.metrics(),
            Panel::Network => network(context),
            Panel::Events => story::events(context),
            Panel::Operations => clients::operations(context),
            Panel::SpaceTime => self.deck.diagram(),
            Panel::Nothing => Html::default(),
        }
    }

    fn tab(&self, id: &'static str, title: &'static str, view: fn(&RunContext) -> Html) -> Tab {
        let context = self.context.clone();
        Tab::new(id, title, move || view(&context))
    }

    fn tool(&self, id: &'static str, title: &'static str, view: fn(&RunContext) -> Html) -> Tab {
        let context = self.context.clone();
        tool(id, title, move || view(&context))
    }
}

/// The id and the title of the tab at which the header opens the panel.
pub(crate) fn first_tab(context: &RunContext) -> (&'static str, &'static str) {
    let lang = context.lang;
    if context.screen == Screen::Prepare {
        (PRESENTATION, PresentationTexts::new(lang).presentation())
    } else if context.run.is_trace {
        (REPORT_TAB, RecordedTexts::new(lang).report())
    } else {
        (STORY, StoryTexts::new(lang).title())
    }
}

pub(crate) fn view_title(context: &RunContext, panel: Panel) -> &'static str {
    let lang = context.lang;
    let texts = context.texts();
    match panel {
        Panel::Logs => LogsTexts::new(lang).title(),
        Panel::State if context.run.is_trace => LogsTexts::new(lang).stores(),
        Panel::State => BesideTab::Store.get(lang),
        Panel::Inspector => texts.inspector(),
        Panel::Figure => texts.figure(),
        Panel::History => MainView::Clients.get(lang),
        Panel::Metrics => texts.metrics(),
        Panel::Network => texts.network(),
        Panel::Events => EventsTexts::new(lang).title(),
        Panel::Operations => OperationsTexts::new(lang).title(),
        Panel::SpaceTime => MainView::Messages.get(lang),
        Panel::Nothing => PresentationTexts::new(lang).nothing(),
    }
}

/// The tab of a view that works on the whole run. Such a view has no panel of its own.
pub(crate) fn tool(
    id: &'static str,
    title: &'static str,
    view: impl Fn() -> Html + 'static,
) -> Tab {
    Tab::new(id, title, move || {
        panel("panel-tool", title, Html::default(), view())
    })
}

fn report(context: &RunContext) -> Html {
    recorded::verdict(context)
        .map(|verdict| verdict.report())
        .unwrap_or_default()
}

fn network(context: &RunContext) -> Html {
    let view = &context.view;
    html! {
        <Network selected={context.selected.and_then(Selection::message)} on_select={&context.on_select}
            nodes={view.nodes.clone()} cuts={view.cuts.clone()} intermittent={view.intermittent.clone()} own={view.link_conditions.clone()}
            network={context.run.network} regions={context.run.config.regions.clone()}
            playing={context.run.playing} session={context.session.clone()} at={(context.moment.0, view.events)} />
    }
}

fn inspector(context: &RunContext) -> Html {
    let selected = if context.has_tools() {
        context.selected
    } else {
        None
    };
    let actions = selected.and_then(|selection| {
        why::selection_actions(context, selection, MenuText::Message.get(context.lang))
    });
    html! {
        <div class="inspecting column-fills">
            <Inspector session={context.session.clone()} still={context.moment} running={context.run.playing}
                found={context.session.inspection_revision()} selected={context.selected} on_select={&context.on_select} />
            { actions.unwrap_or_default() }
        </div>
    }
}

fn branches(context: &RunContext) -> Html {
    let on_compare = context
        .app
        .on(|position| Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::Branch(position)))));
    html! { <Branches time={context.time.clone()} {on_compare} /> }
}
