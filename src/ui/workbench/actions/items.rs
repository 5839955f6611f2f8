//! The menus of the row of actions.

use flotilla_app::screen::Sheet;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{NODES_MAX, NodeView, RoleView, WHOLE_LETTERS, shortened};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_simulator::sim::{Activity, ReadFrom};
use yew::Callback;

use super::ActionsProps;
use super::members::MembersTexts;
use crate::ui::texts::PageTexts;
use crate::ui::texts::cluster::StageText;
use crate::ui::views::cluster::menu_text::MenuText;
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::views::operations::form::OperationKind;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::stage::texts::SceneTexts;
use crate::ui::widgets::menu::Item;
use crate::ui::workbench::context::MainView;
use crate::ui::workbench::playback::texts::TransportTexts;

impl ActionsProps {
    pub(super) fn write_items(&self) -> Vec<Item> {
        let mut items = self.for_each_server(OperationKind::Write, self.texts().write_row());
        items.push(self.delete_item().beginning());
        items
    }

    fn delete_item(&self) -> Item {
        let key = shortened(&self.operation.key(), WHOLE_LETTERS);
        let delete = OperationsTexts::new(self.menus.lang).delete_key(&key);
        Item::new(delete, self.operation.send(OperationKind::Delete, None))
    }

    /// A task has no side panel, so it chooses the target of reads here.
    pub(super) fn read_items(&self) -> Vec<Item> {
        let words = OperationsTexts::new(self.menus.lang);
        let sources = [
            (ReadFrom::Leader, words.read_leader()),
            (ReadFrom::Followers, words.read_followers()),
        ];

        let mut items = Vec::from(sources.map(|(source, name)| {
            let item = self.menus.item(name, Verb::Reads(source));
            item.in_row(words.reads_from(), name, source == self.read_from)
        }));
        items.extend(self.for_each_server(OperationKind::Read, self.texts().read_row()));
        items
    }

    /// A compact row leaves these actions to the menu of each server.
    fn listed_servers(&self) -> &[NodeView] {
        if self.is_compact {
            &[]
        } else {
            &self.menus.nodes
        }
    }

    /// Items that send the operation straight to one server.
    fn for_each_server(&self, kind: OperationKind, row: &'static str) -> Vec<Item> {
        let mut items = Vec::new();
        for node in self.listed_servers() {
            let label = self.operation_label(kind, node);
            let item = Item::new(label, self.operation.send(kind, Some(node.id)));
            items.push(item.in_action_row(row, short_name(node)));
        }
        items
    }

    fn operation_label(&self, kind: OperationKind, node: &NodeView) -> String {
        let texts = self.texts();
        let id = node.id;
        let is_newest = self.menus.leader() == Some(id);
        match (kind, node.role) {
            (OperationKind::Read, RoleView::Leader) if is_newest => texts.read_from_leader(id),
            (OperationKind::Read, RoleView::Leader) => texts.read_from_old_leader(id),
            (OperationKind::Read, _) => texts.read_from(id),
            (_, RoleView::Leader) if is_newest => texts.write_to_leader(id),
            (_, RoleView::Leader) => texts.write_to_old_leader(id),
            _ => texts.write_to(id),
        }
    }

    pub(super) fn crash_items(&self) -> Vec<Item> {
        let mut nodes = Vec::from_iter(self.listed_servers());
        nodes.sort_by_key(|node| node.role == RoleView::Down);

        let mut items = Vec::new();
        for node in nodes {
            let (row, label) = match node.role {
                RoleView::Down => (MenuText::Restart, self.texts().restart(node.id)),
                _ => (MenuText::Crash, self.texts().crash(node.id)),
            };
            let mut item = self.menus.crash(node);
            item.label = label.into();
            items.push(item.in_action_row(row.get(self.menus.lang), short_name(node)));
        }

        items
    }

    fn isolate_items(&self) -> Vec<Item> {
        let items = self.listed_servers().iter().map(|node| {
            let mut item = self.menus.isolate(node.id);
            item.label = self.texts().isolate(node.id).into();
            item.in_action_row(MenuText::Isolate.get(self.menus.lang), short_name(node))
        });
        items.collect()
    }

    /// Begins a load or random faults, as *Settings* has them.
    fn activity_item(&self, name: &'static str, activity: Activity) -> Item {
        let session = self.menus.session.clone();
        let next = self.activities.of(activity).clone();
        let on_act = &self.menus.on_act;
        Item::new(
            name,
            on_act.reform(move |()| Act::Do(next.verb(session.time().now))),
        )
    }

    pub(super) fn more_items(&self) -> Vec<Item> {
        let mut groups = vec![
            self.cluster_items(),
            self.client_items(),
            self.fault_items(),
        ];
        if !self.has_arrows() {
            groups.push(self.variant_items());
        }
        groups.push(vec![self.redo_item()]);

        let mut items = Vec::new();
        if self.has_one_row() {
            items.extend(self.server_items());
        }
        for group in groups {
            let mut group = group.into_iter();
            items.extend(group.next().map(Item::beginning));
            items.extend(group);
        }
        items
    }

    fn cluster_items(&self) -> Vec<Item> {
        let mut items = Vec::new();
        if self.has_one_row()
            && let Some(leader) = self.menus.leader()
        {
            let crash = Verb::Crash(leader.into());
            items.push(self.menus.item(self.texts().crash_leader(), crash));
        }
        if self.may.allows("add") {
            items.push(self.add_server_item());
        }
        if !self.is_card {
            let shows = self.set_shows_members.clone();
            items.push(Item::new(
                MembersTexts::new(self.menus.lang).open(),
                Callback::from(move |()| shows.set(true)),
            ));
            items.push(self.menus.restart_all());
        }
        items
    }

    fn client_items(&self) -> Vec<Item> {
        let mut items = Vec::new();
        if self.may.allows("load") {
            items.push(self.activity_item(self.texts().load(), Activity::Load));
        }
        if !self.is_card {
            items.push(self.delete_item());
        }
        items.extend(self.lose_reply_item());
        items.extend(self.sender_items());
        items
    }

    /// Only the view of the cluster has the names of the clients. In the other views, a phone chooses a client here.
    fn sender_items(&self) -> Vec<Item> {
        let clients = self.clients.as_deref().unwrap_or_default();
        let has_names = self.arrangement.main_view == MainView::Cluster;
        if !self.has_client_lines || has_names || clients.len() < 2 {
            return Vec::new();
        }

        let texts = ClientTexts::new(self.menus.lang);
        let items = clients.iter().map(|client| {
            let beside = client.beside;
            let on_pick = self
                .menus
                .on_act
                .reform(move |()| Act::ChooseClient(beside));
            Item::new(texts.send_as(client), on_pick).in_row(
                texts.as_client(),
                client.letter.to_string(),
                client.is_chosen,
            )
        });
        items.collect()
    }

    /// Before the first request, it is about the client that will send it.
    fn lose_reply_item(&self) -> Option<Item> {
        let chosen = self
            .clients
            .as_ref()?
            .iter()
            .find(|client| client.is_chosen);
        let session = &self.menus.session;
        let beside = match chosen {
            Some(client) => client.beside,
            None => session.timeline(|timeline| timeline.run().world().first_client_place())?,
        };

        let is_set = chosen.is_some_and(|client| client.loses_reply);
        let reason = is_set.then(|| ClientTexts::new(self.menus.lang).will_lose_reply());
        let lose = Verb::LoseReply(beside.into());
        Some(
            self.menus
                .item(self.texts().lose_reply(), lose)
                .barred(reason),
        )
    }

    fn fault_items(&self) -> Vec<Item> {
        let texts = self.texts();
        let mut items = Vec::new();
        if self.folds_cut() {
            items.push(Item::new(texts.cut(), self.on_cut()));
        }
        if self.may.allows("chaos") {
            items.push(self.activity_item(texts.chaos(), Activity::Chaos));
        }

        let link =
            |name, subject| Item::new(name, self.arrangement.on_settings.reform(move |()| subject));
        if self.may.allows("network") {
            items.push(link(texts.conditions(), SettingsSubject::Network));
        }
        // A task has no other way to its settings.
        let has_other_settings = ["load", "chaos", "manual_timeouts"]
            .iter()
            .any(|verb| self.may.allows(verb));
        if self.is_card && has_other_settings {
            let on_open = self.arrangement.open(Some(Sheet::Settings));
            items.push(Item::new(texts.settings(), on_open));
        }
        items
    }

    /// A phone has no room for labels beside its servers. These items open their cards, which have the same actions.
    fn server_items(&self) -> impl Iterator<Item = Item> {
        let lang = self.menus.lang;
        self.menus.nodes.iter().map(move |node| {
            let id = node.id;
            let on_pick = self.on_select.reform(move |()| Some(Selection::Node(id)));
            Item::new(SceneTexts::new(lang).menu(&id.to_string()), on_pick)
                .in_action_row(PageTexts::new(lang).inspector(), short_name(node))
        })
    }

    /// The actions of the row's buttons, for each server.
    fn variant_items(&self) -> Vec<Item> {
        let mut items = Vec::new();
        if !self.is_card {
            items.extend(self.for_each_server(OperationKind::Write, self.texts().write_row()));
            items.extend(self.for_each_server(OperationKind::Read, self.texts().read_row()));
            items.extend(self.isolate_items());
            items.extend(self.crash_items());
            return items;
        }

        if self.may.allows("put") || self.may.allows("request") {
            items.extend(self.write_items());
        }
        if self.may.allows("get") {
            items.extend(self.read_items());
        }
        items
    }

    fn add_server_item(&self) -> Item {
        let lang = self.menus.lang;
        let obstacle = if self.menus.nodes.len() >= NODES_MAX {
            Some(StageText::NoMoreServers.get(lang))
        } else if self.menus.leader().is_none() {
            Some(StageText::NobodyAdds.get(lang))
        } else {
            None
        };

        let on_pick = self.menus.on_act.reform(|()| Act::AddServer);
        Item::new(StageText::AddServer.get(lang), on_pick).barred(obstacle)
    }

    fn redo_item(&self) -> Item {
        let texts = TransportTexts::new(self.menus.lang);
        let obstacle = self.redo.is_none().then(|| texts.nothing_to_redo());
        let on_pick = self.menus.on_act.reform(|()| Act::Redo);
        Item::new(texts.redo(self.redo.as_ref()), on_pick).barred(obstacle)
    }
}

/// A leader has its star, as in the table of logs.
fn short_name(node: &NodeView) -> String {
    let star = if node.role == RoleView::Leader {
        "★"
    } else {
        ""
    };
    format!("{}{star}", node.id)
}
