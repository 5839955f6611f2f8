//! The regions and tools around a run: headline, one of four views beside the logs, the side panel, the row of actions, and the
//! transport bar. Each place shows its own run on the workbench. `layout.css` places the regions.

pub(crate) mod actions;
pub(crate) mod arrangement;
pub(crate) mod details;
pub(crate) mod editor;
mod explanation;
mod exports;
mod follow_up;
mod in_effect;
mod main_view;
mod members;
mod panels;
mod phone;
pub(crate) mod pictures;
pub(crate) mod recorded;
mod safety;
mod seeds;
pub(crate) mod settings;
mod side;
mod story;
mod tooltip;
mod tour;
pub(crate) mod transport;
pub(crate) mod twin;
mod why;

use std::cell::RefCell;
use std::rc::Rc;

use actions::{ActionTexts, Actions};
use arrangement::{Arrangement, use_arrangement};
use details::Details;
use flotilla_app::Msg;
use flotilla_app::details::{STORY, WHY};
use flotilla_app::note::Arrival;
use flotilla_app::screen::{RunTools, Screen};
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{MomentKey, TimeView, View};
use flotilla_app::session::{RunView, Session};
use flotilla_app::settings::prepared_settings;
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_text::i18n::{between_sentences, say, width_in_letters};
use flotilla_timeline::{MarkKind, MarkKinds};
use main_view::MainView;
use pictures::camera::PictureSettings;
use recorded::RecordedBar;
use safety::warnings;
use seeds::Repetition;
use settings::SettingsTexts;
pub(crate) use tooltip::TermTooltip;
use transport::RemarkLine;
use twin::{SideCallbacks, use_side_callbacks};
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::texts::{PageTexts, RunTexts};
use crate::ui::views::cluster::Stage;
use crate::ui::views::cluster::menus::Menus;
use crate::ui::views::operations::form::{OperationForm, use_operation_form};
use crate::ui::views::stage::{headline, named_entries};
use crate::ui::views::story::RowRequest;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, Loaded, focus, is_touch_screen, use_loaded};
use crate::ui::widgets::tabs::Tab;
use crate::ui::widgets::text::Lang;

/// The term and the frame of a chip take the room of so many letters.
const CHIP_LETTERS: usize = 3;

/// Everything that one rendering of the shown run reads. On a screen without a run, it holds that of the lab.
#[derive(Clone)]
pub(crate) struct Workbench {
    pub(crate) app: AppHandle,
    pub(crate) screen: Screen,
    pub(crate) tools: RunTools,
    /// The card is an experiment, whose run has the tools of the lab.
    pub(crate) is_experiment: bool,
    pub(crate) session: Session,
    pub(crate) view: View,
    pub(crate) run: RunView,
    pub(crate) time: TimeView,
    pub(crate) still: MomentKey,
    pub(crate) lang: Lang,
    pub(crate) loaded: Loaded,
    pub(crate) selected: Option<Selection>,
    pub(crate) on_act: Callback<Act>,
    pub(crate) on_select: Callback<Option<Selection>>,
    on_pause_for_selection: Callback<()>,
    on_node: Callback<Option<NodeId>>,
    on_row_request: Callback<RowRequest>,
    /// Explains the decision that the logs mark.
    on_mark: Callback<MouseEvent>,
    /// For the shown run and for its twin, where they stand beside each other.
    sides: [SideCallbacks; 2],
    pub(crate) arrangement: Arrangement,
    operation: OperationForm,
    /// The last choice of *Run until…*.
    pub(crate) until: Rc<RefCell<MarkKinds>>,
    /// The content of the section *200 seeds*.
    repetition: UseStateHandle<Option<Rc<Repetition>>>,
    pub(crate) picture_settings: UseStateHandle<PictureSettings>,
}

#[hook]
pub(crate) fn use_workbench(app: &AppHandle) -> Rc<Workbench> {
    let state = app.state();
    let session = state.session().clone();
    let view = session.view();
    let time = session.time();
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

    use_effect(|| _ = phone::place_remark());
    use_effect_with(state.details().shows_moment, |_| {
        _ = phone::show_current_row()
    });

    Rc::new(Workbench {
        app: app.clone(),
        screen: state.screen(),
        tools: state.offer().tools,
        is_experiment: state.shows_experiment(),
        run: session.run(),
        still: (branch, view.now, view.events),
        lang: state.lang(),
        loaded: use_loaded(),
        selected: session.selected(),
        sides: [
            use_side_callbacks(app, Act::Why),
            use_side_callbacks(app, Act::WhyOfTwin),
        ],
        arrangement: use_arrangement(app, &view),
        operation: use_operation_form(&on_act, &session, state.lang()),
        on_pause_for_selection: use_callback(app.clone(), |(), app| {
            app.send(Msg::PauseForSelection)
        }),
        on_row_request: story::use_row_requests(app),
        on_mark: use_callback(app.clone(), |_, app| app.send(Msg::AskAboutDecision)),
        until: use_mut_ref(|| MarkKind::Leader.into()),
        repetition: use_state(|| None),
        picture_settings: use_state(PictureSettings::default),
        session,
        view,
        time,
        on_act,
        on_select,
        on_node,
    })
}

impl Workbench {
    pub(crate) fn texts(&self) -> PageTexts {
        PageTexts::new(self.lang)
    }

    /// The headline's first sentence, for the title of the browser's tab.
    pub(crate) fn title(&self) -> String {
        let words = self.view.narration.sentence.say(self.lang);
        let words = self.session.names().in_sentence(&words, self.lang);
        first_sentence(&words).to_owned()
    }

    /// The whole workbench. A place can add a `tool` to Details.
    pub(crate) fn main(self: &Rc<Self>, tool: Option<Tab>) -> Html {
        let details = &self.arrangement.details;
        let is_ready = self.loaded == Loaded::Views;
        let has_details = details.tab.is_some();
        let class = classes!(
            "lab",
            self.run.is_trace.then_some("trace"),
            self.is_phone_lab().then_some("of-phone"),
            has_details.then_some("has-details"),
            self.shares_deck().then_some("shares-deck"),
            self.has_tall_sheet().then_some("has-tall-sheet")
        );

        html! {
            <main key={self.screen.place() as usize} {class} aria-busy={(!is_ready).then_some("true")} style={self.style()}>
                <div class="words row">{ self.headline() }{ self.why() }{ self.follow_up_of_headline() }{ self.tour_invitation() }</div>
                if !self.has_views_in_header() { { self.view_row() } }
                if let Some(verdict) = self.verdict() { { verdict.brief() } } else { { warnings(self) } }
                <div class="deck">
                    { self.main_view() }
                    if is_ready { { self.side() } } else { <div class="side" /> }
                    { self.phone_hint() }
                </div>
                if has_details && is_ready { <Details controls={details.clone()} tabs={self.tabs(tool)} beside_tabs={self.start_again_button()} /> }
                if *self.arrangement.shows_members { { self.members_dialog() } }
                if let Some(run) = self.run.recorded.clone() {
                    <RecordedBar {run} />
                } else if !self.run.is_watched {
                    { self.actions() }
                }
                if is_ready { <TermTooltip /> }
            </main>
        }
    }

    /// The views, a trace's report or the story's button, remarks, and the marks of what is in effect.
    fn view_row(&self) -> Html {
        html! {
            <div class="view-row">
                if !self.is_phone_lab() { { self.view_tabs() } }
                if self.run.is_trace { { self.report_buttons() } }
                <div class="remark-slot">if self.has_hops() && !self.arrangement.window.is_phone { { self.story_button() } }{ self.remark() }</div>
                { self.in_effect() }
            </div>
        }
    }

    /// `true` if the panel lies within the deck of an upright window. The other tabs need more height.
    fn shares_deck(&self) -> bool {
        let tab = self.arrangement.details.tab.as_deref();
        // The user chooses the groups of a partition in the ring.
        self.arrangement.cut.is_none()
            && !self.has_tall_sheet()
            && matches!(tab, Some(WHY | STORY))
            && self.arrangement.main_view == MainView::Cluster
    }

    /// The style sheet sizes the regions by the number of servers.
    pub(crate) fn style(&self) -> String {
        format!("--servers: {}", self.view.nodes.len())
    }

    pub(crate) fn remark(&self) -> Html {
        html! {
            <RemarkLine remark={self.time.remark.clone()} playing={self.run.playing} has_last={self.run.has_last}
                can_redo={self.time.redo.is_some()} otherwise={self.restored_remark()} />
        }
    }

    /// `true` while the lab's run waits after a reload. The header has no room to say so in every language.
    pub(crate) fn says_restored(&self) -> bool {
        self.is_lab() && self.app.state().arrival() == Some(Arrival::Restored)
    }

    fn restored_remark(&self) -> Html {
        let offer = |name, msg: fn() -> Msg| {
            let onclick = self.app.on(move |_| {
                // The focused button is about to disappear.
                focus(&[CLUSTER]);
                msg()
            });
            button("link", name, onclick)
        };
        html! {
            if self.says_restored() {
                { RunTexts::new(self.lang).restored() }
                { offer(SettingsTexts::new(self.lang).start_again(), || Msg::StartAgain) }
                { offer(self.texts().dismiss(), || Msg::DismissArrival) }
            }
        }
    }

    pub(crate) fn is_card(&self) -> bool {
        self.tools == RunTools::Card
    }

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

    /// The verbs that the shown card allows, if it is a task.
    fn task(&self) -> Option<AllowedVerbs> {
        if self.is_card() {
            self.app.state().learn().task()
        } else {
            None
        }
    }

    pub(crate) fn selected_node(&self) -> Option<NodeId> {
        self.selected.and_then(Selection::node)
    }

    pub(crate) fn is_task(&self) -> bool {
        self.task().is_some()
    }

    /// The last event that matters. A press goes to its moment.
    pub(crate) fn headline(&self) -> Html {
        if self.arrangement.cut.is_some() {
            return html! { <p class="narration" role="status">{ ActionTexts::new(self.lang).where_to_cut() }</p> };
        }
        if let Some(finding) = self.verdict().and_then(|verdict| verdict.headline()) {
            return finding;
        }

        let narration = &self.view.narration;
        let class = classes!(
            "narration",
            narration.sentence.is_violation().then_some("bad")
        );
        let act = match narration.event {
            0 => Act::Seek(narration.at),
            event => Act::SeekEvent(event),
        };

        let plain = self.plain_headline();
        let waits = self.headline_ending();
        let letters =
            self.headline_letters() + self.invitation_letters() + self.follow_up_letters();

        if self.session.is_challenge() {
            // Its moment may lie between two stops.
            return html! { <p {class} role="status">{ plain.map_or_else(|| headline(narration, self.lang), Html::from) }</p> };
        }

        let words = html! {
            <>
                { plain.map_or_else(|| headline(narration, self.lang), Html::from) }
                if let Some(waits) = waits { { between_sentences(self.lang) }<span class="waits">{ waits }</span> }
            </>
        };
        html! {
            <p {class} role="status" style={format!("--letters: {letters}")}>
                if self.is_phone_at_start() {
                    { words }
                } else {
                    <button type="button" title={self.texts().narration()} onclick={self.on_act.reform(move |_| act.clone())}>{ words }</button>
                }
            </p>
        }
    }

    /// The words that stand in place of the narration, and have no chips.
    fn plain_headline(&self) -> Option<String> {
        let names = self.session.names();
        let renamed = || names.in_sentence(&self.view.narration.say(self.lang), self.lang);
        self.invitation()
            .or_else(|| (names != ServerNames::Ids).then(renamed))
    }

    fn headline_ending(&self) -> Option<&'static str> {
        let needs_timeout = self.view.narration.needs_timeout;
        needs_timeout.then(|| self.texts().needs_timeout())
    }

    /// The length of the headline, from which the style sheet takes the size of its type.
    fn headline_letters(&self) -> usize {
        let sentence = self
            .plain_headline()
            .unwrap_or_else(|| self.view.narration.say(self.lang));
        let letters =
            width_in_letters(&sentence) + self.headline_ending().map_or(0, width_in_letters);

        // The type of a chip gets no smaller with that of a phone's headline.
        if self.is_phone_lab() {
            letters + CHIP_LETTERS * named_entries(&self.view.narration).count()
        } else {
            letters
        }
    }

    /// The headline of the first rest.
    fn invitation(&self) -> Option<String> {
        let leader = self.view.untouched_leader?;
        Some(if is_touch_screen() {
            say!(
                self.lang,
                "{leader} leads. Write a value, or tap a server to crash it.",
                leader
            )
        } else {
            say!(
                self.lang,
                "{leader} leads. Write a value, or click a server to crash it.",
                leader
            )
        })
    }

    /// The number of steps in the shown branch, prepared ones included. The settings at its start do not count.
    pub(crate) fn step_count(&self) -> usize {
        self.session.timeline(|timeline| {
            let script = timeline.run().script();
            script.steps.len() - prepared_settings(script)
        })
    }

    /// After a few actions, the user needs no hint.
    pub(crate) fn has_few_actions(&self) -> bool {
        self.step_count() < 3
    }

    /// Before the first action, there is little to go back to. A phone then leaves that to the clock's panel and to *Details*.
    fn is_phone_at_start(&self) -> bool {
        self.is_phone_lab() && self.step_count() == 0
    }

    pub(crate) fn cluster(&self) -> Html {
        let answers = if self.is_card() {
            self.app.state().learn().answer_servers()
        } else {
            NodeSet::EMPTY
        };
        html! {
            <Stage menus={self.menus()} run={(self.run.id, self.still.0)}
                selected={self.selected} on_select={&self.on_select} on_pause={&self.on_pause_for_selection}
                has_explanation={self.has_tools() || self.shows_twins()} answers={answers}
                has_menus={self.has_server_menus()} is_phone_lab={self.is_phone_lab()}
                draft={self.arrangement.cut.clone()} on_draft={&self.arrangement.on_cut} />
        }
    }

    /// `false` before an audience, and where the user cannot act on a server, or only with a click.
    fn has_server_menus(&self) -> bool {
        match self.task() {
            _ if self.session.is_challenge() && !self.session.is_solving() => false,
            Some(AllowedVerbs::Only(verbs)) => [
                "pause", "isolate", "timeout", "transfer", "snapshot", "wipe", "clock", "node",
                "add", "remove",
            ]
            .iter()
            .any(|verb| verbs.contains(verb)),
            Some(AllowedVerbs::Not(_)) => true,
            None => self.has_tools() && !self.run.is_watched,
        }
    }

    pub(crate) fn menus(&self) -> Menus {
        Menus {
            nodes: Rc::clone(&self.view.nodes),
            cuts: Rc::clone(&self.view.cuts),
            session: self.session.clone(),
            on_act: self.on_act.clone(),
            on_conditions: self.arrangement.on_conditions.clone(),
            operation: self.operation.clone(),
            lang: self.lang,
        }
    }

    pub(crate) fn actions(&self) -> Html {
        let arrangement = &self.arrangement;
        let may = self.task();
        let is_in_story = self.is_card()
            && self
                .app
                .state()
                .learn()
                .shown_card()
                .is_some_and(|card| card.is_in_story());
        html! {
            <div class={classes!("act", "row", self.is_lab().then_some("of-lab"))}>
                if let Some(groups) = &arrangement.cut {
                    { self.cutting(groups) }
                } else if self.loaded >= Loaded::Controls {
                    <Actions menus={self.menus()} groups={Rc::clone(&self.view.groups)} clients={self.session.has_lab_clients().then(|| Rc::clone(&self.view.clients))}
                        arrangement={arrangement.clone()} operation={self.operation.clone()}
                        is_card={self.is_card()} is_lab={self.is_lab()} has_client_lines={self.has_client_lines()} {is_in_story} may={may.unwrap_or(AllowedVerbs::Not(Vec::new()))}
                        read_from={self.run.read_from} under_load={self.run.under_load} in_chaos={self.run.in_chaos}
                        undo={self.time.undo.clone()} redo={self.time.redo.clone()} on_select={&self.on_select} />
                }
            </div>
        }
    }
}

/// Without its full stop.
fn first_sentence(words: &str) -> &str {
    let end = [". ", "。"]
        .iter()
        .filter_map(|stop| words.find(stop))
        .min();
    words[..end.unwrap_or(words.len())].trim_end_matches('.')
}
