//! The menus of a region, and of the line between two regions.

use flotilla_app::screen::Sheet;
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::{Links, Selector, Verb};
use flotilla_simulator::sim::{RegionName, World};
use flotilla_text::i18n::catalogue;
use itertools::iproduct;

use super::menu_text::MenuText;
use super::menus::Menus;
use crate::ui::texts::cluster::StageText;
use crate::ui::widgets::menu::Item;

catalogue! {
    RegionMenuTexts {
        crash_all: "Crash all";
        cut_off: "Cut off";
        is_cut_off: "This region is already cut off.";
        latency_to(region: RegionName): "Latency to {region}…";
    }
}

impl Menus {
    fn in_world<T>(&self, read: impl FnOnce(&World) -> T) -> T {
        self.session
            .timeline(|timeline| read(timeline.run().world()))
    }

    /// The harmless item comes first, because it has the focus.
    pub(super) fn of_region(&self, region: RegionName) -> Vec<Item> {
        let texts = RegionMenuTexts::new(self.lang);
        let mut items = Vec::from_iter(self.client_in(region));
        items.extend([
            self.item(texts.crash_all(), Verb::Crash(region.into())),
            self.named(MenuText::RestartAll, Verb::Restart(region.into())),
            self.cut_off(region),
        ]);

        // Keys cannot reach a line on the stage.
        let regions = self.in_world(|world| {
            let names = world.config().regions.all().iter().map(|other| other.name);
            Vec::from_iter(names.filter(|&other| !world.servers_in(other).is_empty()))
        });
        for other in regions.into_iter().filter(|&other| other != region) {
            items.push(self.line_conditions(texts.latency_to(other), region, other));
        }

        items.retain(|item| item.is_allowed);
        items
    }

    /// Takes the region's client if it has one.
    fn client_in(&self, region: RegionName) -> Option<Item> {
        let beside = self.in_world(|world| {
            let servers = world.servers_in(region);
            let mut places = world.lab_clients().map(|client| client.beside);
            let present = places.find(|&place| servers.contains(place));
            present.or_else(|| world.client_place_in(servers))
        })?;
        Some(self.client(beside))
    }

    /// The other servers keep the sides that they have.
    fn cut_off(&self, region: RegionName) -> Item {
        let texts = RegionMenuTexts::new(self.lang);
        let (servers, sides) = self.in_world(|world| (world.servers_in(region), world.sides()));
        let others = sides.iter().map(|side| side.difference(servers));
        let others = others.filter(|side| !side.is_empty());

        let mut groups = vec![region.into()];
        groups.extend(others.map(|side| Selector::from_iter(side.iter())));
        self.item(texts.cut_off(), Verb::Partition(groups))
            .barred(sides.contains(&servers).then(|| texts.is_cut_off()))
    }

    pub(super) fn of_line(&self, one: RegionName, other: RegionName) -> Vec<Item> {
        let both = Links::Between(one.into(), other.into());
        let links = self.links_between(one, other);
        let is_cut =
            |&(from, to): &(NodeId, NodeId)| self.is_cut(from, to) && self.is_cut(to, from);
        let is_cut = links.iter().all(is_cut);
        let is_whole = !links.iter().any(|&(from, to)| self.needs_healing(from, to));

        let mut items = vec![
            self.line_conditions(MenuText::LinkConditions.get(self.lang).into(), one, other),
            self.named(MenuText::CutBoth, Verb::Cut(both.clone()))
                .barred(is_cut.then(|| MenuText::IsCut.get(self.lang))),
            self.item(
                StageText::Heal.get(self.lang),
                Verb::Heal(Some(both.clone())),
            )
            .barred(is_whole.then(|| MenuText::IsWhole.get(self.lang))),
        ];
        if links
            .iter()
            .any(|&(from, to)| self.has_own_conditions(from, to))
        {
            let reset = Verb::Link {
                links: both,
                change: None,
            };
            items.push(self.named(MenuText::ResetLink, reset));
        }

        items.retain(|item| item.is_allowed);
        items
    }

    fn links_between(&self, one: RegionName, other: RegionName) -> Vec<(NodeId, NodeId)> {
        let ends = |world: &World| [one, other].map(|region| world.servers_in(region));
        let [first, second]: [NodeSet; 2] = self.in_world(ends);
        iproduct!(first.iter(), second.iter()).collect()
    }

    fn line_conditions(&self, label: String, one: RegionName, other: RegionName) -> Item {
        let sheet = Sheet::RegionLine(one, other);
        self.conditions(label, Links::Between(one.into(), other.into()), sheet)
    }
}
