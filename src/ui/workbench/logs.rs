//! Connects the table of logs to the shown run, with the stores, timers and variables beside it.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::screen::{Screen, Sheet};
use flotilla_app::session::view::{Evidence, TablePlay, repeated_logs};
use flotilla_app::storage::Preference;
use flotilla_decision::DecisionMark;
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::Panel;
use yew::prelude::*;

use super::context::{MainView, RunContext};
use super::headline;
use crate::ui::views::logs::content::TableRun;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::logs::{
    Beside, BesideContent, BesideTab, Logs, Stores, TimersContent, known_logs,
};
use crate::ui::views::state::StateTable;
use crate::ui::widgets::dialog::Dialog;

/// Half a phone has room for so many rows beside the rows of a message.
const EVIDENCE_ROWS: usize = 4;

#[derive(Clone)]
pub(crate) struct LogsPart {
    context: Rc<RunContext>,
    /// `true` while a dialog shows all keys and values.
    shows_stores: UseStateHandle<bool>,
    on_stores: Callback<MouseEvent>,
    /// Explains the decision that the logs mark.
    on_mark: Callback<MouseEvent>,
    on_verdict: Callback<u64>,
}

#[hook]
pub(super) fn use_logs(context: &Rc<RunContext>) -> LogsPart {
    let app = &context.app;
    let shows_stores = use_state_eq(|| false);

    LogsPart {
        context: context.clone(),
        on_stores: use_callback(shows_stores.setter(), |_, shows| shows.set(true)),
        shows_stores,
        on_mark: use_callback(app.clone(), |_, app| app.send(Msg::AskAboutDecision)),
        on_verdict: use_callback(app.clone(), |event, app| {
            app.send(Msg::AskAboutVerdict(event))
        }),
    }
}

impl LogsPart {
    /// The table of another run, such as a twin, with the same choices of the user.
    pub(super) fn of_run(&self, context: &Rc<RunContext>) -> Self {
        Self {
            context: context.clone(),
            ..self.clone()
        }
    }

    pub(crate) fn table(&self) -> Html {
        self.explained_table(false, Html::default())
    }

    /// The line under these logs can have the key to the entries, and ends in `legend`.
    pub(crate) fn explained_table(&self, has_key: bool, legend: Html) -> Html {
        let context = &self.context;
        let run = &context.run;
        if let Some(knowledge) = context.viewer.and(context.session.knowledge()) {
            let table = TableRun {
                is_under_load: run.under_load,
                play: TablePlay {
                    is_playing: run.under_load && run.playing,
                    ..TablePlay::default()
                },
                ..TableRun::default()
            };
            return known_logs(knowledge, table, &context.on_see, context.lang);
        }

        let decision = context.session.decision_mark();
        let cut = context.arrangement.cut.as_ref();
        let groups = cut.map_or_else(|| context.view.components.clone(), |cut| cut.sets().into());

        // The tab *Variables* has what a selected server adds elsewhere, and the narrow table of another view has no room.
        let beside = self.beside();
        let is_narrow = context.arrangement.window.is_narrow
            || context.arrangement.main_view != MainView::Cluster;
        let variables =
            if beside.is_some() || context.shows_twins() || context.has_tools() && is_narrow {
                Vec::new()
            } else {
                context.session.variables()
            };

        let keeps_rows = context.arrangement.window.is_phone
            && (beside.is_some() || context.screen == Screen::WhatIf);
        // Above an answer, a phone has room for the logs alone.
        let evidence = context.evidence();
        let beside = beside.filter(|_| evidence.is_none());
        let folded = folded_rows(context, evidence, decision.as_ref()).filter(|_| keeps_rows);

        let has_timers = beside.as_ref().is_some_and(|beside| {
            beside.is_chosen && matches!(beside.content, Some(BesideContent::Timers(_)))
        });
        let follow_up = headline::follow_up_under_logs(context, has_timers);

        // A trace does not show which entries are committed in fact.
        let declared = if run.is_trace {
            context.view.committed
        } else {
            context.view.declared
        };
        let offers_why = context.app.state().offers_why() && !context.shows_twins();
        html! {
            <Logs logs={ByAddress::new(&context.view.logs)} committed={context.view.committed} {declared} commit_note={context.view.commit_note.clone()}
                {groups} {beside} {keeps_rows} folded={folded.unwrap_or_default()} is_untouched={has_key && context.view.is_untouched}
                {decision} repair={context.explained_repair()} verdicts={context.verdicts()} has_decisions={!run.is_trace} has_key={has_key && allows_key(context)} {legend} remedy={follow_up}
                on_why={offers_why.then(|| self.on_mark.clone())} on_verdict={offers_why.then(|| self.on_verdict.clone())}
                featured={&context.view.featured} previews_cut={cut.is_some()} outsiders={outsiders(context)} {variables}
                labels={labels(context)} is_short={context.is_card()} hidden={context.session.hidden()} spotlight={context.session.spotlight()}
                marks_conflicts={context.session.marks_conflicts()} caption={caption(context)} is_moving={!run.under_load } jump_id={context.session.jump_id()}
                is_playing={run.playing} is_at_turning_point={run.wait.is_some()}
                suspects={context.session.suspects()} selected={context.selected} on_select={&context.on_select} />
        }
    }

    /// The tabs beside the logs, with the content of the shown one. Cards and comparisons have none.
    fn beside(&self) -> Option<Beside> {
        let context = &self.context;
        let is_presented = context.screen == Screen::Present && !context.run.is_trace;
        if !(is_presented
            || context.has_hops() && context.arrangement.main_view == MainView::Cluster)
        {
            return None;
        }

        let chosen = context
            .arrangement
            .beside
            .unwrap_or_else(|| preset_tab(context));
        let content = chosen
            .or((!is_presented).then_some(BesideTab::Store))
            .map(|tab| match tab {
                BesideTab::Store => {
                    BesideContent::Store(Stores::of(&context.view, self.on_stores.clone()))
                }
                BesideTab::Timers => BesideContent::Timers(Box::new(TimersContent {
                    view: context.session.timers(
                        context.is_lab()
                            || context.is_experiment
                            || is_presented && !context.session.stop_asks(),
                    ),
                    session: context.session.clone(),
                    on_act: context.on_act.clone(),
                    has_settings: context.has_settings() && !context.is_phone_at_start(),
                })),
                BesideTab::Variables => BesideContent::Variables(context.session.all_variables()),
            });
        Some(Beside {
            content,
            is_chosen: chosen.is_some(),
            is_optional: is_presented,
            on_choose: context.arrangement.on_beside.clone(),
        })
    }

    pub(crate) fn all_stores(&self) -> Html {
        let context = &self.context;
        let shows = self.shows_stores.setter();
        html! {
            if *self.shows_stores {
                <Dialog title={LogsTexts::new(context.lang).stores()} class="stores" on_close={move |()| shows.set(false)}>{ state_table(context) }</Dialog>
            }
        }
    }
}

pub(crate) fn state_table(context: &RunContext) -> Html {
    html! { <StateTable states={ByAddress::new(&context.view.states)} is_trace={context.run.is_trace} /> }
}

pub(super) fn legend_button(context: &RunContext) -> Html {
    html! {
        <button type="button" class="quiet open-legend" aria-haspopup="dialog" onclick={context.arrangement.open(Some(Sheet::Help))}>
            { context.texts().legend() }
        </button>
    }
}

/// The servers whose rows give their room to an answer. The line that names them takes the room of one row.
fn folded_rows(
    context: &RunContext,
    evidence: Option<Evidence>,
    decision: Option<&DecisionMark>,
) -> Option<NodeSet> {
    let Evidence::Logs(mut involved) = evidence? else {
        return None;
    };
    // After a violation, two logs that end alike may differ.
    if !context.view.safety.violations.is_empty() {
        return None;
    }

    let spots = decision.iter().flat_map(|mark| &mark.spots);
    involved.extend(spots.map(|spot| spot.server));
    involved.extend(decision.map(|mark| mark.server));

    let folded = repeated_logs(&context.view.logs, involved, EVIDENCE_ROWS);
    (folded.len() > 1).then_some(folded)
}

/// The tab that a presentation asks for, or that the browser remembers.
fn preset_tab(context: &RunContext) -> Option<BesideTab> {
    let presentation = context.session.presenting().of.filter(|of| of.is_shown);
    if presentation.is_some_and(|of| Panel::from_name(&of.panel) == Some(Panel::State)) {
        return Some(BesideTab::Store);
    }
    let shows_variables = context.app.state().preference(Preference::Indices) == "true";
    shows_variables.then_some(BesideTab::Variables)
}

/// `false` if the user has turned off the key to the entries.
fn allows_key(context: &RunContext) -> bool {
    context.app.state().preference(Preference::PictureKey) != "off"
}

/// The text of the shown card, or else the caption of a presentation.
fn caption(context: &RunContext) -> Option<String> {
    if !context.is_card() {
        return context.session.caption();
    }

    let state = context.app.state();
    let reading = state.learn().shown_card()?;
    Some(reading.say(&reading.card().text, context.lang))
}

/// The parts that servers play in the shown card.
fn labels(context: &RunContext) -> Vec<(NodeId, String)> {
    if !context.is_card() {
        return Vec::new();
    }

    let state = context.app.state();
    let Some(reading) = state.learn().shown_card() else {
        return Vec::new();
    };
    let labels = reading.card().picture.labels.iter();
    labels
        .map(|(id, label)| (*id, reading.say(label, context.lang)))
        .collect()
}

/// The servers that are no members. A card chooses by itself what recedes, and a trace may not name its members.
fn outsiders(context: &RunContext) -> NodeSet {
    if context.is_card() || context.run.is_trace {
        return NodeSet::EMPTY;
    }

    let members = context
        .session
        .timeline(|timeline| timeline.run().world().configuration().members());
    NodeSet::from_iter(context.node_ids()).difference(members)
}
