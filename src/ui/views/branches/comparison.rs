//! Shows two branches side by side at the same time, and marks their differences.

use std::ops::RangeInclusive;

use yew::prelude::*;

use super::name_of;
use super::texts::BranchesTexts;
use crate::raft::{LogIndex, NodeId, NodeSet, Time};
use crate::timeline::{NodeDifferences, Parting, PartingStatus};
use crate::ui::session::act::Act;
use crate::ui::session::view::{ComparisonView, NodeView, RoleView, SideView};
use crate::ui::views::cluster::role;
use crate::ui::views::logs::entry::{entry_state, nodes_text, payload_text};
use crate::ui::views::logs::entry_mark;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::network::texts::NetworkTexts;
use crate::ui::views::operations::list::chip;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::state::texts::StateTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::text::{Decimal, Lang};

/// Number of entries shown of each log.
const ENTRIES: u64 = 6;
/// Number of equal entries shown before the first difference.
const SAME_BEFORE: u64 = 2;

pub(crate) fn comparison(view: &ComparisonView, on_act: &Callback<Act>, lang: Lang) -> Html {
    let (texts, [shown, other]) = (BranchesTexts::new(lang), &view.sides);
    let table = ComparisonTable { view, texts, lang };
    let is_same = view.differences.is_empty() && shown.view.cuts == other.view.cuts;
    let said = match (view.there, is_same) {
        (false, _) => texts.on_its_way(),
        (true, true) => texts.nothing(),
        (true, false) => "",
    };
    let head = |(which, side): (&str, &SideView)| {
        html! { <th scope="col"><span class="sub">{ which }</span>{ mono(&name_of(&side.name, texts)) }</th> }
    };
    html! {
        <div class="scroller" tabindex="0" role="group" aria-label={texts.comparison()}>
            <p class="comparison-said">{ said }</p>
            <table class="comparison">
                <thead><tr><td></td>{ for [(texts.shown(), shown), (texts.beside(), other)].map(head) }</tr></thead>
                { table.parting(on_act) }
                { group(LogsTexts::new(lang).node().into(), table.nodes()) }
                { group(NetworkTexts::new(lang).title().into(), table.cuts()) }
                { group(StateTexts::new(lang).title().into(), table.values()) }
                { group(OperationsTexts::new(lang).title().into(), table.operations()) }
            </table>
        </div>
    }
}

/// Renders rows under their heading, or nothing if there are none.
fn group(heading: Html, rows: Vec<Html>) -> Html {
    html! {
        if !rows.is_empty() {
            <tbody><tr class="heading"><th colspan="3" scope="rowgroup">{ heading }</th></tr>{ for rows }</tbody>
        }
    }
}

fn row(name: Html, [shown, other]: [Html; 2]) -> Html {
    html! { <tr><th scope="row">{ name }</th><td>{ shown }</td><td>{ other }</td></tr> }
}

fn mono(text: &str) -> Html {
    html! { <bdi class="mono">{ text }</bdi> }
}

fn sub(text: String) -> Html {
    html! { <span class="sub">{ text }</span> }
}

/// Renders the rows for each kind of difference.
struct ComparisonTable<'a> {
    view: &'a ComparisonView,
    texts: BranchesTexts,
    lang: Lang,
}

impl<'a> ComparisonTable<'a> {
    fn both<T>(&self, of_side: impl Fn(&'a SideView) -> T) -> [T; 2] {
        [of_side(&self.view.sides[0]), of_side(&self.view.sides[1])]
    }

    /// Marks a value if the sides differ.
    fn mark(&self, differs: bool, what: Html) -> Html {
        html! {
            if differs {
                <strong>
                    <span class="sign unequal" aria-hidden="true"></span>
                    <span class="visually-hidden">{ StateTexts::new(self.lang).differs() }{ " " }</span>
                    { what }
                </strong>
            } else {
                <span>{ what }</span>
            }
        }
    }

    /// Marks a value that differs, or its absence.
    fn differing(&self, what: Option<Html>) -> Html {
        self.mark(
            true,
            what.unwrap_or_else(|| StateTexts::new(self.lang).absent().into()),
        )
    }

    fn parting(&self, on_act: &Callback<Act>) -> Html {
        let texts = self.texts;
        let Parting { next, happened, .. } = match &self.view.parted {
            PartingStatus::At(parting) => parting,
            PartingStatus::NotYet => return group(texts.do_not_part().into(), vec![html! {}]),
            PartingStatus::UnderWay(part) => {
                let (label, value) = (texts.where_they_part(), Decimal((*part).into()).to_string());
                return group(
                    html! { <>{ label }{ " " }<progress aria-label={label} {value} /></> },
                    vec![html! {}],
                );
            }
        };
        let at = next[0].0.min(next[1].0);
        let go = on_act.reform(move |_| Act::Seek(Time(at.0.saturating_sub(1))));
        let cell = |side: usize| {
            let (when, act) = &next[side];
            let what = happened[side]
                .as_ref()
                .map_or_else(|| act.clone(), |told| told.text(self.lang));
            html! { <>if *when != at { { sub(format!("{when}: ")) } }{ what }</> }
        };
        let heading = html! { <>{ texts.part(at) }{ button("quiet", texts.go(), go) }</> };
        group(heading, vec![row(texts.then().into(), [cell(0), cell(1)])])
    }

    fn nodes(&self) -> Vec<Html> {
        let leaders = self.both(leader);
        let name = |leader: Option<NodeId>| {
            let name = leader.map_or_else(|| self.texts.nobody().to_owned(), |id| id.to_string());
            self.mark(leaders[0] != leaders[1], name.into())
        };
        let mut rows = vec![row(
            OperationsTexts::new(self.lang).leader().into(),
            leaders.map(name),
        )];
        let nodes = self.view.sides.iter().flat_map(|side| &*side.view.nodes);
        for id in nodes.map(|node| node.id).collect::<NodeSet>().iter() {
            // Compare the words, which also tell a learner from a follower.
            let roles = self.both(|side| Some(role(node_of(side, id)?.role, self.lang)));
            let cells = self.both(|side| {
                self.node(id, side, roles[0] != roles[1])
                    .unwrap_or_else(|| self.differing(None))
            });
            rows.push(row(id.to_string().into(), cells));
        }
        rows
    }

    /// Renders a server's state and, of its log, the entries around the first difference or else the last ones.
    fn node(&self, id: NodeId, side: &SideView, other_role: bool) -> Option<Html> {
        let (node, view) = (
            node_of(side, id)?,
            side.view.logs.iter().find(|log| log.id == id)?,
        );
        let found = self
            .view
            .differences
            .nodes
            .iter()
            .find(|node| node.id == id);
        let differs = |which: fn(&NodeDifferences) -> bool| found.is_some_and(which);
        let parted = found.and_then(|node| node.log);
        let (first, last) = (view.log.first_index().0, view.log.last_index().0);
        let shown = window(first, last, parted.map(|index| index.0));
        let [before, after] =
            [*shown.start() > first, *shown.end() < last].map(|more| more.then_some("…"));
        let entries = shown.map(LogIndex).filter_map(|index| {
            let class = parted.is_some_and(|first| index >= first).then_some("parted");
            Some(html! { <span {class}>{ entry_mark(view.log.get(index)?.term, entry_state(view, index)) }</span> })
        });
        let difference = parted.map(|index| {
            let what = match view.log.get(index) {
                Some(entry) => payload_text(entry),
                None if index.0 < first => LogsTexts::new(self.lang).snapshot().to_owned(),
                None => StateTexts::new(self.lang).absent().to_owned(),
            };
            self.mark(true, mono(&format!("{}: {what}", index.0)))
        });
        Some(html! {
            <>
                <div class="comparison-node">
                    { self.mark(other_role, role(node.role, self.lang).into()) }
                    { self.mark(differs(|node| node.term), format!("{} {}", self.texts.term(), node.term.0).into()) }
                    { self.mark(differs(|node| node.commit), format!("{} {}", self.texts.commit(), view.commit.0).into()) }
                </div>
                <div class="comparison-log">{ before }{ for entries }{ after }{ difference }</div>
            </>
        })
    }

    /// Renders the cut links, if they differ.
    fn cuts(&self) -> Vec<Html> {
        let [shown, other] = self.both(|side| &side.view.cuts);
        let cell = |side: &SideView| self.mark(true, cuts_text(&side.view.cuts).into());
        Vec::from_iter(
            (shown != other)
                .then(|| row(NetworkTexts::new(self.lang).cut().into(), self.both(cell))),
        )
    }

    /// Renders the keys whose values differ. Servers with the same pair of values share a row.
    fn values(&self) -> Vec<Html> {
        let mut found = Vec::new();
        for node in &self.view.differences.nodes {
            for key in &node.keys {
                join(
                    &mut found,
                    (&**key, self.both(|side| value(side, node.id, key))),
                    node.id,
                );
            }
        }
        let rows = found.into_iter().map(|((key, values), nodes)| {
            let name = Html::from_iter([mono(key), sub(format!(" {}", nodes_text(nodes)))]);
            row(name, values.map(|value| self.differing(value.map(mono))))
        });
        rows.collect()
    }

    fn operations(&self) -> Vec<Html> {
        let cell = |side: &SideView, number: u64| {
            let operation = side
                .view
                .operations
                .iter()
                .find(|it| it.record.number == number);
            let texts = OperationsTexts::new(self.lang);
            self.differing(operation.map(|it| {
                Html::from_iter([
                    mono(&it.record.operation.to_string()),
                    " ".into(),
                    chip(it, texts),
                ])
            }))
        };
        let numbers = self.view.differences.operations.iter();
        numbers
            .map(|&number| {
                row(
                    format!("#{number}").into(),
                    self.both(|side| cell(side, number)),
                )
            })
            .collect()
    }
}

/// Adds the server to the group with this key.
fn join<K: PartialEq>(groups: &mut Vec<(K, NodeSet)>, key: K, node: NodeId) {
    match groups.iter_mut().find(|(other, _)| *other == key) {
        Some((_, nodes)) => drop(nodes.insert(node)),
        None => groups.push((key, [node].into_iter().collect())),
    }
}

fn node_of(side: &SideView, id: NodeId) -> Option<&NodeView> {
    side.view.nodes.iter().find(|node| node.id == id)
}

/// Groups the cut links by their targets, as in `S1, S2 → S3–S5`.
fn cuts_text(cuts: &[(NodeId, NodeId)]) -> String {
    let mut ways: Vec<(NodeSet, NodeSet)> = Vec::new();
    for of_one in cuts.chunk_by(|one, next| one.0 == next.0) {
        let to: NodeSet = of_one.iter().map(|&(_, to)| to).collect();
        join(&mut ways, to, of_one[0].0);
    }
    let texts = ways
        .iter()
        .map(|&(to, from)| format!("{} → {}", nodes_text(from), nodes_text(to)));
    match ways.is_empty() {
        true => "–".to_owned(),
        false => texts.collect::<Vec<_>>().join("; "),
    }
}

/// Returns the leader of the highest term.
fn leader(side: &SideView) -> Option<NodeId> {
    let leaders = side
        .view
        .nodes
        .iter()
        .filter(|node| node.role == RoleView::Leader);
    leaders.max_by_key(|node| node.term).map(|node| node.id)
}

fn value<'a>(side: &'a SideView, node: NodeId, key: &str) -> Option<&'a str> {
    let state = side.view.states.iter().find(|state| state.id == node)?;
    let place = state.pairs.binary_search_by(|(of, _)| (**of).cmp(key));
    Some(&state.pairs[place.ok()?].1)
}

/// Returns the indices to show of a log whose first difference is `differs`.
fn window(first: u64, last: u64, differs: Option<u64>) -> RangeInclusive<u64> {
    let start = match differs {
        Some(index) => index.saturating_sub(SAME_BEFORE),
        None => (last + 1).saturating_sub(ENTRIES),
    };
    let start = start.max(first);
    start..=last.min(start + ENTRIES - 1)
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn of_logs_that_differ_the_entries_around_the_first_difference_are_shown() {
        assert_eq!(window(1, 40, Some(10)), 8..=13);
        assert_eq!(window(1, 9, Some(10)), 8..=9);
        assert_eq!(window(1, 40, None), 35..=40);
        assert_eq!(window(9, 40, Some(10)), 9..=14);
        assert!(window(1, 0, Some(1)).is_empty());
    }

    #[test]
    fn a_partition_is_told_by_its_sides() {
        let nodes = || (0..4).map(NodeId::from_index);
        let links = nodes().flat_map(|from| nodes().map(move |to| (from, to)));
        let is_cut = |(from, to): &(NodeId, NodeId)| from.index() / 2 != to.index() / 2;
        let cuts = Vec::from_iter(links.filter(is_cut));
        assert_eq!(cuts_text(&cuts), "S1, S2 → S3, S4; S3, S4 → S1, S2");
        assert_eq!(cuts_text(&[]), "–");
    }
}
