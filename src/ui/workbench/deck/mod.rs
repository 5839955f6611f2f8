//! The four views of a run. The cluster stands beside the logs; the others take the whole width, unless the user asks for the logs.

mod shared_width;
mod view_choice;

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::session::act::Act;
use flotilla_app::storage::Preference;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_simulator::sim::Activity;
pub(crate) use shared_width::deck;
pub(crate) use view_choice::{has_views_in_header, view_choice, view_items, view_menu};
use yew::prelude::*;

use super::actions::ActionTexts;
use super::context::{MainView, RunContext};
use super::logs::LogsPart;
use super::seeds::SeedsPart;
use super::seeds::texts::SeedsTexts;
use super::settings::NextActivities;
use super::{actions, clients, invitation, logs, playback, settings, stage};
use crate::ui::views::chart::ChartInputs;
use crate::ui::views::history::History;
use crate::ui::views::history::texts::HistoryTexts;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::metrics::Metrics;
use crate::ui::views::metrics::texts::MetricsTexts;
use crate::ui::views::spacetime::SpaceTimeDiagram;
use crate::ui::widgets::button::button;
use crate::ui::widgets::checkbox::checkbox;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::settings_link::SettingsLink;

#[derive(Clone)]
pub(crate) struct DeckPart {
    context: Rc<RunContext>,
    activities: NextActivities,
    seeds: SeedsPart,
    logs: LogsPart,
    /// `true` if the logs stand beside the other views, as they always do beside the cluster.
    shows_logs: UseStateHandle<bool>,
    /// The user's choice whether *Clients* has its table.
    shows_operations: UseStateHandle<Option<bool>>,
}

#[hook]
pub(super) fn use_deck(
    context: &Rc<RunContext>,
    activities: &NextActivities,
    seeds: &SeedsPart,
    logs: &LogsPart,
) -> DeckPart {
    DeckPart {
        context: context.clone(),
        activities: activities.clone(),
        seeds: seeds.clone(),
        logs: logs.clone(),
        shows_logs: use_state_eq(|| false),
        shows_operations: use_state_eq(|| None),
    }
}

impl DeckPart {
    pub(super) fn main_view(&self) -> Html {
        let context = &self.context;
        let view = context.arrangement.main_view;
        let content = match view {
            MainView::Cluster => stage::cluster(context),
            MainView::Messages => self.diagram(),
            MainView::Clients => self.clients(),
            MainView::Metrics => self.metrics_with(self.load_offer(), self.seeds_section()),
        };
        // Only the ring of a free run leaves room for the foot.
        let is_in_ring = view == MainView::Cluster && !context.run.is_watched;
        html! {
            <div class={classes!("stage-slot", (!is_in_ring).then_some("ends-above-foot"))} id={CLUSTER} tabindex="-1">
                <div role="tabpanel" id={format!("sheet-{}", view.id())} aria-labelledby={format!("tab-{}", view.id())}>{ content }</div>
                if has_views_in_header(context) {
                    <div class={classes!("stage-foot", is_in_ring.then_some("of-ring"))}>
                        { invitation::in_ring(context) }{ settings::marks_in_effect(context) }{ playback::remark(context) }
                    </div>
                }
            </div>
        }
    }

    pub(super) fn side(&self) -> Html {
        let context = &self.context;
        let arrangement = &context.arrangement;
        if arrangement.main_view != MainView::Cluster && !*self.shows_logs {
            return Html::default();
        }

        html! {
            <div class="side">
                { self.logs.explained_table(true, logs::legend_button(context)) }
                if context.viewer.is_none() {
                    if !context.run.is_trace { { actions::joint_change(context) } }
                    if !context.is_answering() { { clients::requests(context) } }
                }
                { self.logs.all_stores() }
            </div>
        }
    }

    fn logs_switch(&self) -> Html {
        let context = &self.context;
        if context.arrangement.main_view == MainView::Cluster {
            return Html::default();
        }

        let shows_logs = self.shows_logs.setter();
        let on_switch = Callback::from(move |is_on| shows_logs.set(is_on));
        checkbox(
            LogsTexts::new(context.lang).title(),
            *self.shows_logs,
            &on_switch,
        )
    }

    fn chart_inputs(&self) -> ChartInputs {
        let context = &self.context;
        ChartInputs {
            session: context.session.clone(),
            playing: context.run.playing,
            selected: context.selected,
            on_select: context.on_select.clone(),
            opens_in_true_time: context.is_card()
                || context.app.state().preference(Preference::TrueTime) == "true"
                || context.uses_verb(|verb| matches!(verb, Verb::Load(_))),
            on_true_time: context
                .app
                .on(|is_on: bool| Msg::Prefer(Preference::TrueTime, is_on.to_string())),
            switches: self.logs_switch(),
        }
    }

    pub(super) fn diagram(&self) -> Html {
        html! { <SpaceTimeDiagram inputs={self.chart_inputs()} /> }
    }

    pub(super) fn history(&self) -> Html {
        html! { <History inputs={self.chart_inputs()} still={self.context.moment} /> }
    }

    fn clients(&self) -> Html {
        let context = &self.context;
        // The bars of a load are too short for their words.
        let choice = self.shows_operations.clone();
        let shows_table =
            choice.unwrap_or_else(|| context.uses_verb(|verb| matches!(verb, Verb::Load(_))));
        let on_switch = Callback::from(move |is_on| choice.set(Some(is_on)));
        let switch = checkbox(
            HistoryTexts::new(context.lang).table(),
            shows_table,
            &on_switch,
        );

        let mut inputs = self.chart_inputs();
        inputs.switches = html! { <>{ switch }{ inputs.switches }</> };
        html! {
            <div class="clients">
                <History {inputs} still={context.moment} />
                if shows_table && !context.view.operations.is_empty() { { clients::operations(context) } }
            </div>
        }
    }

    pub(super) fn metrics(&self) -> Html {
        self.metrics_with(Html::default(), Html::default())
    }

    fn metrics_with(&self, offer: Html, further: Html) -> Html {
        html! { <Metrics view={ByAddress::new(&self.context.session.metrics())} session={self.context.session.clone()} {offer} {further} switches={self.logs_switch()} /> }
    }

    fn load_offer(&self) -> Html {
        let context = &self.context;
        let load = self.activities.of(Activity::Load).verb(context.time.now);
        if !context.session.allows(&load) {
            return Html::default();
        }

        let on_begin = context.on_act.reform(move |_| {
            // The focused button is about to disappear.
            focus(&[CLUSTER]);
            Act::Do(load.clone())
        });
        let texts = ActionTexts::new(context.lang);
        html! {
            <>
                if !context.run.under_load {
                    <p class="load-offer row">
                        { button("primary", texts.load(), on_begin) }
                        <span class="sub">{ MetricsTexts::new(context.lang).no_load() }</span>
                    </p>
                }
                if context.has_settings() && !context.arrangement.window.is_phone {
                    <SettingsLink subject={SettingsSubject::Activities} label={texts.set_up_load()} />
                }
            </>
        }
    }

    fn seeds_section(&self) -> Html {
        let title = SeedsTexts::new(self.context.lang).title();
        html! {
            if self.context.is_lab() {
                <section class="metrics-seeds" aria-label={title}><h3>{ title }</h3>{ self.seeds.section() }</section>
            }
        }
    }
}
