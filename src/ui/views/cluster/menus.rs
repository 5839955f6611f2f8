//! The menus of a server, a link and a message. An item that cannot be chosen now says why.

use std::rc::Rc;

use flotilla_app::in_effect::{FAR, InEffect, move_far_away};
use flotilla_app::screen::Sheet;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{FlightView, KnowledgeTexts, NodeView, RoleView};
use flotilla_raft::{NodeId, Span};
use flotilla_rules::SLOW_DISK;
use flotilla_simulator::scenario::{InFlight, Links, NodeWord, Selector, Verb};
use flotilla_simulator::sim::{ClockRate, NodeChange};
use flotilla_text::i18n::{say, with_decimal_sign};
use yew::Callback;

use super::menu_text::MenuText;
use crate::ui::texts::cluster::StageText;
use crate::ui::views::network::texts::NetworkTexts;
use crate::ui::views::network::{PERIODS, period_of};
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::views::operations::form::{OperationForm, OperationKind};
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::widgets::menu::{Item, MenuFold};
use crate::ui::widgets::text::Lang;

/// Later messages overtake a message with this delay, and no election timer runs out.
const DELAY: Span = Span::from_millis(100);

/// Makes items that act on the cluster as it is now.
#[derive(Clone, PartialEq)]
pub struct Menus {
    pub nodes: Rc<[NodeView]>,
    pub cuts: Rc<[(NodeId, NodeId)]>,
    pub intermittent: Rc<[(NodeId, NodeId, Span)]>,
    pub session: Session,
    pub on_act: Callback<Act>,
    /// Opens the form for the latency and the loss of links.
    pub on_conditions: Callback<Sheet>,
    /// Shows what a server knows. `None` where the place does not offer that.
    pub on_see: Option<Callback<Option<NodeId>>>,
    pub(crate) operation: OperationForm,
    pub lang: Lang,
}

impl Menus {
    /// An item that does the verb, barred if the run would refuse it.
    pub fn item(&self, label: impl Into<yew::AttrValue>, verb: Verb) -> Item {
        let obstacle = self.session.obstacle(&verb);
        let is_allowed = self.session.allows(&verb);
        let mut item = Item::new(label, self.on_act.reform(move |()| Act::Do(verb.clone())));
        item.is_allowed = is_allowed;
        item.barred(obstacle.map(|obstacle| obstacle.say(self.lang)))
    }

    pub(super) fn named(&self, text: MenuText, verb: Verb) -> Item {
        self.item(text.get(self.lang), verb)
    }

    /// Crashes the server, or restarts it if it is down.
    pub fn crash(&self, node: &NodeView) -> Item {
        match node.role {
            RoleView::Down => self.named(MenuText::Restart, Verb::Restart(node.id.into())),
            _ => self.named(MenuText::Crash, Verb::Crash(node.id.into())),
        }
    }

    pub fn restart_all(&self) -> Item {
        self.named(
            MenuText::RestartAll,
            Verb::Restart(Selector(vec![NodeWord::All])),
        )
    }

    /// The leader of the highest term.
    pub fn leader(&self) -> Option<NodeId> {
        self.leaders().first().copied()
    }

    /// The highest term comes first.
    pub fn leaders(&self) -> Vec<NodeId> {
        let mut leaders = Vec::from_iter(
            self.nodes
                .iter()
                .filter(|node| node.role == RoleView::Leader),
        );
        leaders.sort_by_key(|node| node.term);
        leaders.iter().rev().map(|node| node.id).collect()
    }

    /// Sends the form's operation to this server. A task offers that beside its form.
    fn request(&self, kind: OperationKind, id: NodeId) -> Item {
        let texts = OperationsTexts::new(self.lang);
        let label = if kind == OperationKind::Read {
            texts.read_here()
        } else {
            texts.write_here()
        };
        let mut item = Item::new(label, self.operation.send(kind, Some(id)));
        item.is_allowed = !self.session.is_card() && !self.session.run().is_watched;
        item
    }

    /// Lets the form send from the client beside this server.
    pub(super) fn client(&self, id: NodeId) -> Item {
        let on_pick = self.on_act.reform(move |()| Act::ChooseClient(id));
        let mut item = Item::new(ClientTexts::new(self.lang).use_client(), on_pick);
        item.is_allowed = self.session.has_lab_clients();
        item
    }

    /// Pauses the server, or resumes it.
    pub fn pause(&self, node: &NodeView) -> Item {
        match node.role {
            RoleView::Paused => self.named(MenuText::Resume, Verb::Resume(node.id.into())),
            _ => self.named(MenuText::Pause, Verb::Pause(node.id.into())),
        }
    }

    /// `false` for an intermittent link, even while it is down.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.contains(&(from, to)) && self.period(from, to).is_none()
    }

    fn period(&self, from: NodeId, to: NodeId) -> Option<Span> {
        period_of(&self.intermittent, from, to)
    }

    pub(super) fn needs_healing(&self, one: NodeId, other: NodeId) -> bool {
        let mut ways = [(one, other), (other, one)].into_iter();
        ways.any(|(from, to)| self.is_cut(from, to) || self.period(from, to).is_some())
    }

    /// `true` if any link is cut or intermittent.
    pub fn has_broken_links(&self) -> bool {
        !self.cuts.is_empty() || !self.intermittent.is_empty()
    }

    pub fn isolate(&self, id: NodeId) -> Item {
        let mut others = self
            .nodes
            .iter()
            .map(|node| node.id)
            .filter(|other| *other != id);
        let reason = if self.nodes.len() < 2 {
            Some(MenuText::IsOnly)
        } else if others.all(|other| self.is_cut(id, other) && self.is_cut(other, id)) {
            Some(MenuText::IsIsolated)
        } else {
            None
        };
        self.named(MenuText::Isolate, Verb::Isolate(id.into()))
            .barred(reason.map(|reason| reason.get(self.lang).to_owned()))
    }

    /// Moves the server far away, or back.
    fn distance(&self, id: NodeId) -> Item {
        let far = self
            .session
            .timeline(|timeline| InEffect::far(id, timeline.run().world()));
        let mut item = match far {
            Some(far) => self.named(MenuText::MoveBack, far.ending()),
            None => self.item(
                say!(self.lang, "Move it far away ({latency})", latency = FAR),
                move_far_away(id),
            ),
        };
        // A lesson's card does not draw latencies, so nothing would show the effect.
        item.is_allowed &= self.nodes.len() > 1 && !self.session.is_card();
        item
    }

    pub fn wipe(&self, id: NodeId) -> Item {
        self.named(MenuText::WipeDisk, Verb::Wipe(id.into()))
    }

    /// Empty if the run has no such server. The harmless item comes first, because it has the focus.
    pub(crate) fn of_server(
        &self,
        id: NodeId,
        is_selected: bool,
        on_select: &Callback<Option<Selection>>,
    ) -> Vec<Item> {
        let Some(node) = self.nodes.iter().find(|node| node.id == id) else {
            return Vec::new();
        };

        let (select, selection) = if is_selected {
            (MenuText::Deselect, None)
        } else {
            (MenuText::AskWhy, Some(Selection::Node(id)))
        };
        let is_paused = node.role == RoleView::Paused;
        let mut items = vec![
            Item::new(select.get(self.lang), on_select.reform(move |()| selection)).common_if(true),
            self.request(OperationKind::Write, id).common_if(true),
            self.request(OperationKind::Read, id),
            self.client(id),
            self.crash(node).common_if(true).beginning(),
            self.pause(node).common_if(is_paused),
            self.isolate(id).common_if(true),
            self.distance(id),
            self.wipe(id),
            self.named(MenuText::TimeOutNow, Verb::Timeout(id.into()))
                .common_if(!is_paused)
                .beginning(),
            self.named(MenuText::TakeSnapshot, Verb::Snapshot(id.into())),
        ];
        items.extend(self.transfers(id));
        if self.session.is_challenge() {
            items.extend(self.links(id));
        }
        items.extend(self.disks(node));
        items.extend(self.clocks(node));
        items.extend([
            self.named(MenuText::AddVoter, Verb::Add(id.into())),
            self.named(MenuText::AddLearner, Verb::AddLearner(id.into())),
            self.named(MenuText::Remove, Verb::Remove(id.into())),
        ]);

        items.retain(|item| item.is_allowed);
        // A lesson does not explain a server: that would tell the answer.
        if self.session.is_card() && items.len() > 1 {
            items.remove(0);
        }
        if let Some(on_see) = &self.on_see {
            let label = KnowledgeTexts::new(self.lang).see(id);
            let item = Item::new(label, on_see.reform(move |()| Some(id)));
            items.insert(0, item.common_if(true));
        }
        items
    }

    /// The fold of a server's menu on a phone. It names what a run with all actions has.
    pub(crate) fn fold_of_server(&self, server: NodeId) -> MenuFold {
        MenuFold {
            label: say!(self.lang, "More for {server}", server).into(),
            subjects: MenuText::FoldedSubjects.get(self.lang).into(),
        }
    }

    /// The leader's menu has a row of the servers to which it can hand over. Another server's has one item.
    fn transfers(&self, id: NodeId) -> Vec<Item> {
        if self.leader() != Some(id) {
            return vec![self.named(MenuText::LeadNow, Verb::Transfer(id.into()))];
        }

        let others = self.nodes.iter().filter(|other| other.id != id);
        let items = others.map(|other| {
            let server = other.id;
            let label = say!(self.lang, "Transfer leadership to {server}", server);
            self.item(label, Verb::Transfer(server.into()))
                .in_action_row(MenuText::HandOver.get(self.lang), server.to_string())
        });
        items.collect()
    }

    /// Cuts or heals each link of a server. Keys cannot reach a link on the stage.
    fn links(&self, id: NodeId) -> impl Iterator<Item = Item> {
        let others = self.nodes.iter().filter(move |other| other.id != id);
        others.map(move |other| {
            let server = other.id;
            let link = Links::Between(id.into(), server.into());
            if self.needs_healing(id, server) {
                self.item(
                    say!(self.lang, "Heal the link to {server}", server),
                    Verb::Heal(Some(link)),
                )
            } else {
                self.item(
                    say!(self.lang, "Cut the link to {server}", server),
                    Verb::Cut(link),
                )
            }
        })
    }

    fn disks(&self, node: &NodeView) -> [Item; 3] {
        let disk = node.disk;
        let all = [
            (
                MenuText::DiskUsual,
                MenuText::DiskUsualShort,
                Some(disk.usual),
            ),
            (MenuText::DiskSlow, MenuText::DiskSlowShort, Some(SLOW_DISK)),
            (MenuText::DiskHangs, MenuText::DiskHangsShort, None),
        ];

        all.map(|(text, short, sync)| {
            let is_checked = match text {
                MenuText::DiskHangs => disk.hangs,
                MenuText::DiskUsual => !disk.hangs && disk.sync == disk.usual,
                _ => !disk.hangs && disk.sync == SLOW_DISK && SLOW_DISK != disk.usual,
            };

            let hangs = sync.is_none();
            let change = Some(NodeChange {
                sync,
                disk_hangs: (hangs != disk.hangs).then_some(hangs),
                ..NodeChange::NONE
            });
            let nodes = node.id.into();
            self.named(text, Verb::Node { nodes, change }).in_row(
                MenuText::Disk.get(self.lang),
                short.get(self.lang),
                is_checked,
            )
        })
    }

    fn clocks(&self, node: &NodeView) -> [Item; 3] {
        let all = [
            (MenuText::ClockSlow, "½ ×", ClockRate::HALF),
            (MenuText::ClockTrue, "1 ×", ClockRate::TRUE),
            (MenuText::ClockFast, "2 ×", ClockRate::DOUBLE),
        ];
        all.map(|(text, short, rate)| {
            let nodes = node.id.into();
            self.named(text, Verb::Clock { nodes, rate }).in_row(
                MenuText::Clock.get(self.lang),
                short,
                node.clock == rate,
            )
        })
    }

    pub fn of_link(&self, one: NodeId, other: NodeId) -> Vec<Item> {
        let both = Links::Between(one.into(), other.into());
        let is_cut = self.is_cut(one, other) && self.is_cut(other, one);
        let is_whole = !self.needs_healing(one, other);

        let label = MenuText::LinkConditions.get(self.lang);
        let conditions = self.conditions(label.into(), both.clone(), Sheet::Link(one, other));

        let mut items = vec![
            self.named(MenuText::CutBoth, Verb::Cut(both.clone()))
                .barred(is_cut.then(|| MenuText::IsCut.get(self.lang))),
            self.cut_one_way(one, other),
            self.cut_one_way(other, one),
        ];
        items.extend(self.periods(one, other).filter(|item| item.is_allowed));
        items.push(
            self.item(StageText::Heal.get(self.lang), Verb::Heal(Some(both)))
                .barred(is_whole.then(|| MenuText::IsWhole.get(self.lang))),
        );
        if conditions.is_allowed {
            items.push(conditions);
            items.extend(self.reset(one, other));
        }

        // A menu cannot be empty. A press on a forbidden item says what is allowed.
        if items.iter().any(|item| item.is_allowed) {
            items.retain(|item| item.is_allowed);
        }
        items
    }

    /// The row that makes a link intermittent.
    fn periods(&self, one: NodeId, other: NodeId) -> impl Iterator<Item = Item> {
        PERIODS.into_iter().map(move |period| {
            let links = Links::Between(one.into(), other.into());
            let label = NetworkTexts::new(self.lang).make_intermittent(period);
            self.item(label, Verb::Intermittent { links, period })
                .in_row(
                    NetworkTexts::new(self.lang).down_and_up(),
                    with_decimal_sign(period, self.lang),
                    self.period(one, other) == Some(period),
                )
        })
    }

    /// Opens the `sheet` that changes these links.
    pub(super) fn conditions(&self, label: String, links: Links, sheet: Sheet) -> Item {
        let mut item = Item::new(label, self.on_conditions.reform(move |()| sheet));
        let change = Some(Default::default());
        item.is_allowed = self.session.allows(&Verb::Link { links, change });
        item
    }

    pub(super) fn has_own_conditions(&self, one: NodeId, other: NodeId) -> bool {
        self.session.timeline(|timeline| {
            let own = |from, to| timeline.run().world().own_conditions(from, to);
            own(one, other).or(own(other, one)).is_some()
        })
    }

    /// `None` unless the link has conditions of its own.
    fn reset(&self, one: NodeId, other: NodeId) -> Option<Item> {
        let links = Links::Between(one.into(), other.into());
        self.has_own_conditions(one, other).then(|| {
            self.named(
                MenuText::ResetLink,
                Verb::Link {
                    links,
                    change: None,
                },
            )
        })
    }

    fn cut_one_way(&self, from: NodeId, to: NodeId) -> Item {
        let label = say!(self.lang, "Cut {from} → {to}", from, to);
        let link = Links::Direction {
            from: from.into(),
            to: to.into(),
        };
        let is_cut = self.is_cut(from, to);
        self.item(label, Verb::Cut(link))
            .barred(is_cut.then(|| MenuText::IsCut.get(self.lang)))
    }

    /// The actions on a message between servers. Empty once it is gone.
    pub fn of_message(&self, id: u64) -> Vec<Item> {
        let mut flights = self.session.flights().into_iter();
        let Some(flight) = flights.find(|flight| flight.selection() == Selection::Message(id))
        else {
            return Vec::new();
        };
        if self.session.run().is_trace {
            return Vec::new();
        }

        let mut items = Vec::new();
        for (label, verb) in self.message_verbs(&flight) {
            if self.session.allows(&verb) {
                let on_choose = self
                    .on_act
                    .reform(move |()| Act::DoToMessage(id, verb.clone()));
                items.push(Item::new(label, on_choose));
            }
        }
        items
    }

    /// Each verb with its label. The verbs name no message: [`Act::DoToMessage`] does.
    fn message_verbs(&self, flight: &FlightView) -> Vec<(String, Verb)> {
        let texts = NetworkTexts::new(self.lang);
        let message = InFlight::default;
        if flight.is_held {
            return vec![
                (
                    MenuText::Release.get(self.lang).to_owned(),
                    Verb::Deliver(message()),
                ),
                (texts.drop().to_owned(), Verb::Drop(message())),
            ];
        }

        vec![
            (texts.drop().to_owned(), Verb::Drop(message())),
            (texts.duplicate().to_owned(), Verb::Duplicate(message())),
            (
                say!(self.lang, "Delay by {delay}", delay = DELAY),
                Verb::Delay(message(), DELAY),
            ),
            (texts.deliver().to_owned(), Verb::Deliver(message())),
            (
                MenuText::Hold.get(self.lang).to_owned(),
                Verb::Hold(message()),
            ),
        ]
    }
}
