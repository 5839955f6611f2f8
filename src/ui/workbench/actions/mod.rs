//! The row of actions under the stage: write, read, crash the leader, cut the network, heal, more, undo.

mod cutting;
mod items;
mod members;
mod texts;

use std::rc::Rc;

pub(crate) use cutting::focus_cut_button;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{ClientView, UndoTarget};
use flotilla_raft::NodeSet;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_simulator::sim::{Activity, ReadFrom};
use members::MembersDialog;
pub(super) use members::joint_change;
pub(crate) use texts::ActionTexts;
use yew::prelude::*;

use super::context::{Arrangement, RunContext};
use super::playback::texts::TransportTexts;
use super::settings::NextActivities;
use crate::ui::texts::cluster::StageText;
use crate::ui::views::cluster::Grouping;
use crate::ui::views::cluster::menus::Menus;
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::views::operations::form::{OperationForm, OperationKind};
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::widgets::hooks::{CLUSTER, Loaded, focus, focus_new};
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};
use crate::ui::widgets::text::Lang;

/// The ids of the buttons that take the focus when the focused button disappears.
const CUT: &str = "cut";
const HEAL: &str = "heal";
const MORE: &str = "more";
/// The id of the button to whose form a link in the header skips.
pub(crate) const WRITE: &str = "write";

pub(crate) struct ActionsPart {
    context: Rc<RunContext>,
    activities: NextActivities,
    /// `true` while a dialog asks for the new voters.
    shows_members: UseStateHandle<bool>,
}

#[hook]
pub(super) fn use_actions(context: &Rc<RunContext>, activities: &NextActivities) -> ActionsPart {
    ActionsPart {
        context: context.clone(),
        activities: activities.clone(),
        shows_members: use_state_eq(|| false),
    }
}

impl ActionsPart {
    pub(crate) fn row(&self) -> Html {
        let context = &self.context;
        let arrangement = &context.arrangement;
        let may = context.task();
        let is_in_story = context.is_card()
            && context
                .app
                .state()
                .learn()
                .shown_card()
                .is_some_and(|card| card.is_in_story());
        html! {
            <div class={classes!("act", "row", (context.has_own_controls() || context.has_phone_frame()).then_some("of-lab"))}>
                if let Some(groups) = &arrangement.cut {
                    { cutting::choices(context, groups) }
                } else if context.loaded >= Loaded::Controls {
                    <Actions menus={context.menus()} groups={Rc::clone(&context.view.groups)} clients={context.session.has_lab_clients().then(|| Rc::clone(&context.view.clients))}
                        arrangement={arrangement.clone()} activities={self.activities.clone()} set_shows_members={self.shows_members.setter()} operation={context.operation.clone()}
                        is_card={context.is_card()} is_compact={context.has_own_controls()} is_phone_experiment={context.is_experiment && context.has_phone_frame()} has_client_lines={context.has_client_lines()} {is_in_story} may={may.unwrap_or(AllowedVerbs::Not(Vec::new()))}
                        read_from={context.run.read_from} under_load={context.run.under_load} in_chaos={context.run.in_chaos}
                        undo={context.time.undo.clone()} redo={context.time.redo.clone()} on_select={&context.on_select} />
                }
            </div>
        }
    }

    pub(super) fn members_dialog(&self) -> Html {
        let context = &self.context;
        let shows = self.shows_members.setter();
        html! {
            if *self.shows_members { <MembersDialog session={context.session.clone()} still={context.moment} on_close={move |()| shows.set(false)} /> }
        }
    }
}

#[derive(Properties, PartialEq, Clone)]
struct ActionsProps {
    menus: Menus,
    /// The groups of the cut that is in force.
    groups: Rc<[NodeSet]>,
    /// `None` where the form reaches every server.
    clients: Option<Rc<[ClientView]>>,
    arrangement: Arrangement,
    activities: NextActivities,
    set_shows_members: UseStateSetter<bool>,
    operation: OperationForm,
    is_card: bool,
    /// `true` if buttons may have short names and share a place, because no text quotes them.
    is_compact: bool,
    /// Its steps quote *Crash the leader* and *Heal*, so these share the one place that its row has for a fault.
    is_phone_experiment: bool,
    /// `true` if the names of the clients under the logs choose among them.
    has_client_lines: bool,
    /// A task within a story gets its one button, and no menus.
    is_in_story: bool,
    /// The row offers only the verbs that a task allows.
    may: AllowedVerbs,
    read_from: ReadFrom,
    under_load: bool,
    in_chaos: bool,
    undo: Option<UndoTarget>,
    redo: Option<UndoTarget>,
    on_select: Callback<Option<Selection>>,
}

#[component]
fn Actions(props: &ActionsProps) -> Html {
    let menus = &props.menus;
    // A challenge has its other actions on the stage.
    if menus.session.is_challenge() {
        return props.network_buttons();
    }

    let texts = props.texts();
    let may = &props.may;
    html! {
        <>
            if may.allows("put") || may.allows("get") || may.allows("delete") || may.allows("request") { { props.operation_form() } }
            <div class="faults row" role="group" aria-label={StageText::Faults.get(menus.lang)}>
                if (may.allows("crash") || may.allows("unplug")) && !menus.session.spares_leader() && !props.has_one_row() { { props.crash_button() } }
                { props.network_buttons() }
                // A card has no marks of what is in effect.
                if props.is_card && props.under_load { { props.ending_button(StageText::StopLoad, Verb::Stop(Activity::Load)) } }
                if props.is_card && props.in_chaos { { props.ending_button(StageText::StopChaos, Verb::Stop(Activity::Chaos)) } }
                if !props.is_in_story {
                    <Dropdown id={MORE} class="quiet" panel={props.panel(texts.more(), ActionsProps::more_items)}>
                        { texts.more() }{ icon(icon::DOWN) }
                    </Dropdown>
                }
            </div>
            if props.has_undo() { { undo_button(props.undo.as_ref(), &menus.on_act, menus.lang) } }
        </>
    }
}

impl ActionsProps {
    fn texts(&self) -> ActionTexts {
        ActionTexts::new(self.menus.lang)
    }

    fn panel(&self, label: &'static str, items: fn(&Self) -> Vec<Item>) -> Callback<(), Html> {
        let props = self.clone();
        menu_panel(label, move || items(&props))
    }

    /// A task has few buttons, and its text may point to their ▾. Elsewhere, *More* has the variants.
    const fn has_arrows(&self) -> bool {
        self.is_card && !self.is_in_story && !self.arrangement.window.is_phone
    }

    /// On a phone, *More* has the buttons that one row has no room for.
    const fn has_one_row(&self) -> bool {
        self.is_phone_experiment
            || (self.is_compact || self.is_card) && self.arrangement.window.is_phone
    }

    /// A card gets *Undo* with the first act, and keeps it after the last undo so that the focus stays. Elsewhere it is always there.
    /// A phone has it in the header.
    const fn has_undo(&self) -> bool {
        let is_needed = !self.is_card || self.undo.is_some() || self.redo.is_some();
        is_needed && !self.arrangement.window.is_phone
    }

    /// `true` if *Cut* is under *More*. In a compact row, *Heal* takes its place.
    fn folds_cut(&self) -> bool {
        self.is_phone_experiment || self.is_compact && self.menus.has_broken_links()
    }

    fn on_cut<E: 'static>(&self) -> Callback<E> {
        let nodes = self.menus.nodes.clone();
        let groups = self.groups.clone();
        self.arrangement.on_cut.reform(move |_| {
            focus_new(cutting::CONFIRM.to_owned());
            Grouping::new(&nodes, &groups)
        })
    }

    /// A button, and in a task ▾ for its variants.
    fn pair(
        &self,
        button: Html,
        id: &'static str,
        label: &'static str,
        items: fn(&Self) -> Vec<Item>,
    ) -> Html {
        html! {
            <span class="pair">
                { button }
                if self.has_arrows() {
                    <Dropdown {id} {label} panel={self.panel(label, items)}>{ icon(icon::DOWN) }</Dropdown>
                }
            </span>
        }
    }

    fn operation_form(&self) -> Html {
        let texts = self.texts();
        let words = OperationsTexts::new(self.menus.lang);
        let mut leaders = self.menus.leaders();
        if leaders.len() < 2 || self.is_card || self.clients.is_some() {
            leaders.clear();
        }

        let write = html! {
            <>
                <button type="submit" class="primary" id={WRITE}>
                    if let Some(&newest) = leaders.first() { { texts.write_to(newest) } } else { { words.write() } }
                </button>
                if let Some(&old) = leaders.get(1) {
                    <button type="button" class="old-leader" aria-label={texts.write_to_old_leader(old)} title={texts.write_to_old_leader(old)}
                        onclick={self.operation.send(OperationKind::Write, Some(old))}>{ texts.or_to(old) }</button>
                }
            </>
        };
        let read = html! {
            <button type="button" onclick={self.operation.send(OperationKind::Read, None)}>{ words.read() }</button>
        };

        self.operation.render([
            self.pair(write, "writes", texts.other_writes(), Self::write_items),
            html! { if self.may.allows("get") { { self.pair(read, "reads", texts.other_reads(), Self::read_items) } } },
            self.client_choice(),
        ])
    }

    /// Appears with the second client. A compact row keeps its room from the start, so that it moves no other control.
    fn client_choice(&self) -> Html {
        let clients = self.clients.as_deref().unwrap_or_default();
        let is_needed = clients.len() > 1;
        if self.has_client_lines || !is_needed && !self.is_compact {
            return Html::default();
        }

        let texts = ClientTexts::new(self.menus.lang);
        let is_single = self.arrangement.window.is_narrow;
        let buttons = if !is_needed {
            Html::default()
        } else if is_single {
            self.client_switch(clients)
        } else {
            clients.iter().map(|client| html! {
                <button type="button" aria-pressed={client.is_chosen.to_string()} aria-label={texts.send_as(client)} title={texts.send_as(client)}
                    onclick={self.on_choose(client)}>{ client.letter.to_string() }</button>
            }).collect()
        };

        let class = classes!(
            "client-choice",
            is_single.then_some("is-single"),
            (!is_needed).then_some("is-unused")
        );
        html! {
            <span {class} role="group" aria-label={texts.choice()}>
                if !is_single { <span class="if-wide" aria-hidden="true">{ texts.as_client() }</span> }
                { buttons }
            </span>
        }
    }

    /// One button that shows the chosen client, and goes on to the next.
    fn client_switch(&self, clients: &[ClientView]) -> Html {
        let place = clients
            .iter()
            .position(|client| client.is_chosen)
            .unwrap_or(0);
        let next = &clients[(place + 1) % clients.len()];

        let letter = clients[place].letter.to_string();
        let name = self
            .texts()
            .switch_client(&letter, &next.letter.to_string());
        html! { <button type="button" aria-label={name.clone()} title={name} onclick={self.on_choose(next)}><span class="client-letter">{ letter }</span></button> }
    }

    fn on_choose(&self, client: &ClientView) -> Callback<MouseEvent> {
        let beside = client.beside;
        self.menus.on_act.reform(move |_| Act::ChooseClient(beside))
    }

    fn crash_button(&self) -> Html {
        let texts = self.texts();
        let onclick = self.menus.leader().map(|leader| {
            let crash = Act::Do(Verb::Crash(leader.into()));
            self.menus.on_act.reform(move |_| crash.clone())
        });
        let reason = onclick.is_none().then(|| texts.nobody_leads());
        let button = html! {
            <button type="button" aria-disabled={reason.map(|_| "true")}
                title={reason} {onclick}>
                { icon(icon::BOLT) }
                // Lessons and worksheets quote the button.
                if self.is_compact { { shortened(texts.crash_leader(), texts.crash_short()) } } else { { texts.crash_leader() } }
            </button>
        };
        self.pair(button, "crashes", texts.other_crashes(), Self::crash_items)
    }

    fn network_buttons(&self) -> Html {
        if self.is_compact {
            return self.cut_or_heal();
        }
        if self.is_phone_experiment {
            return self.crash_or_heal();
        }
        html! {
            <>
                if self.may.allows("partition") { { self.cut_button() } }
                if self.may.allows("heal") && self.menus.has_broken_links() { { self.ending_button(StageText::Heal, Verb::Heal(None)) } }
            </>
        }
    }

    /// Both buttons lie in one place, which is as wide as the wider one.
    fn cut_or_heal(&self) -> Html {
        html! {
            <span class={classes!("cut-or-heal", self.folds_cut().then_some("is-cut"))}>
                { self.cut_button() }{ self.ending_button(StageText::Heal, Verb::Heal(None)) }
            </span>
        }
    }

    fn crash_or_heal(&self) -> Html {
        if !self.menus.has_broken_links() {
            self.crash_button()
        } else {
            self.ending_button(StageText::Heal, Verb::Heal(None))
        }
    }

    fn cut_button(&self) -> Html {
        let texts = self.texts();
        let reason =
            (self.menus.nodes.len() < 2).then(|| StageText::NeedsTwoNodes.get(self.menus.lang));
        let onclick = self.on_cut();
        html! {
            <button type="button" id={CUT} aria-label={texts.cut()} disabled={reason.is_some()} title={reason} {onclick}>
                { icon(icon::WAVES) }{ shortened(texts.cut(), texts.cut_short()) }
            </button>
        }
    }

    /// Renders a button that ends a cut, a load or a chaos, and then disappears.
    fn ending_button(&self, name: StageText, verb: Verb) -> Html {
        let id = matches!(verb, Verb::Heal(_)).then_some(HEAL);
        let onclick = self.menus.on_act.reform(move |_| {
            focus(&[MORE, CLUSTER]);
            Act::Do(verb.clone())
        });
        html! { <button type="button" {id} class={id} {onclick}>{ name.get(self.menus.lang) }</button> }
    }
}

/// The style sheet chooses the text that fits.
fn shortened(long: &'static str, short: &'static str) -> Html {
    html! { <><span class="if-wide">{ long }</span><span class="if-narrow">{ short }</span></> }
}

pub(crate) fn undo_button(change: Option<&UndoTarget>, on_act: &Callback<Act>, lang: Lang) -> Html {
    let name = TransportTexts::new(lang).undo(change);
    let onclick = change.map(|_| on_act.reform(|_| Act::Undo));
    html! {
        <button type="button" class="quiet undo" aria-label={name.clone()} title={format!("{name} (Ctrl+Z)")}
            aria-disabled={change.is_none().then_some("true")} {onclick}>
            { icon(icon::UNDO) }<span>{ name }</span>
        </button>
    }
}
