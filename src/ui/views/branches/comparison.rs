//! Shows two branches side by side at the same time, and marks their differences.

use std::ops::RangeInclusive;
use std::rc::Rc;

use yew::prelude::*;

use super::name_of;
use super::texts::BranchesTexts;
use crate::kv::SharedCommand;
use crate::raft::{Log, LogIndex, NodeId, NodeSet, Time};
use crate::timeline::{NodeDifferences, Parting, PartingStatus};
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::{ComparisonView, NodeView, RoleView, SideView};
use crate::ui::views::cluster::role;
use crate::ui::views::logs::entry::{entry_state, nodes_text, payload_text};
use crate::ui::views::logs::entry_mark;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::network::texts::NetworkTexts;
use crate::ui::views::operations::list::chip;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::state::texts::StateTexts;
use crate::ui::widgets::hooks::{BRANCHES, CLUSTER, focus};
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::{Lang, use_lang};

/// Number of entries shown of each log.
const ENTRIES: u64 = 6;
/// Number of equal entries shown before the first difference.
const SAME_BEFORE: u64 = 2;

#[derive(Properties, PartialEq)]
pub(crate) struct ComparisonProps {
    pub(crate) view: Shared<ComparisonView>,
}

#[component]
pub(crate) fn Comparison(props: &ComparisonProps) -> Html {
    let on_act = use_act();
    let lang = use_lang();
    let table = ComparisonTable {
        view: &props.view,
        branches: BranchesTexts::new(lang),
        lang,
    };
    let texts = table.branches;
    let act = |act: Act| on_act.reform(move |_: MouseEvent| act.clone());
    let leave = on_act.reform(|_: MouseEvent| {
        // The focused button is about to disappear.
        focus(&[BRANCHES, CLUSTER]);
        Act::Compare(None)
    });
    let [shown, other] = &props.view.sides;
    let controls = html! {
        <>
            <button type="button" class="quiet" onclick={act(Act::Show(other.branch))}>{ texts.swap() }</button>
            <button type="button" class="quiet" onclick={leave}>{ texts.leave() }</button>
        </>
    };
    let is_same = props.view.differences.is_empty() && shown.view.cuts == other.view.cuts;
    let said = match (props.view.there, is_same) {
        (false, _) => texts.on_its_way(),
        (true, true) => texts.nothing(),
        (true, false) => "",
    };
    let content = html! {
            <div class="scroller" tabindex="0" role="group" aria-label={BranchesTexts::new(lang).comparison()}>
                <p class="comparison-said">{ said }</p>
                <table class="comparison">
                    <thead>
                        <tr>
                            <td></td>
                            { table.head(texts.shown(), 0) }
                            { table.head(texts.beside(), 1) }
                        </tr>
                    </thead>
                    { table.parting(&act) }
                    { table.nodes() }
                    { table.cuts() }
                    { table.values() }
                    { table.operations() }
                </table>
            </div>
    };
    panel(
        "panel-comparison",
        BranchesTexts::new(lang).comparison(),
        controls,
        content,
    )
}

/// Renders one group of rows for each kind of difference.
struct ComparisonTable<'a> {
    view: &'a ComparisonView,
    branches: BranchesTexts,
    lang: Lang,
}

impl ComparisonTable<'_> {
    fn head(&self, which: &str, side: usize) -> Html {
        html! {
            <th scope="col">
                <span class="sub">{ which }</span>
                <bdi class="mono">{ name_of(&self.view.sides[side].name, self.branches) }</bdi>
            </th>
        }
    }

    /// Renders a group under its heading, or nothing if it has no rows.
    fn group(&self, heading: Html, rows: Vec<Html>) -> Html {
        html! {
            if !rows.is_empty() {
                <tbody>
                    <tr class="heading"><th colspan="3" scope="rowgroup">{ heading }</th></tr>
                    { for rows }
                </tbody>
            }
        }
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

    fn parting(&self, act: &impl Fn(Act) -> Callback<MouseEvent>) -> Html {
        let texts = self.branches;
        let Parting { next, happened, .. } = match &self.view.parted {
            PartingStatus::At(parting) => parting,
            PartingStatus::NotYet => {
                return self.group(html! { texts.do_not_part() }, vec![html! {}]);
            }
            PartingStatus::UnderWay(part) => {
                let value = Decimal((*part).into()).to_string();
                let heading = html! {
                    <>{ texts.where_they_part() }{ " " }<progress aria-label={texts.where_they_part()} {value}></progress></>
                };
                return self.group(heading, vec![html! {}]);
            }
        };
        let at = next[0].0.min(next[1].0);
        let before = Act::Seek(Time(at.0.saturating_sub(1)));
        let heading = html! {
            <>
                { texts.part(at) }
                <button type="button" class="quiet" onclick={act(before)}>{ texts.go() }</button>
            </>
        };
        let cell = |side: usize| {
            let (when, act) = &next[side];
            let told = happened[side].as_ref();
            let what = told.map_or_else(|| act.clone(), |told| told.text(self.lang));
            html! {
                <td>
                    if *when != at { <span class="sub">{ when }{ ": " }</span> }
                    { what }
                </td>
            }
        };
        let row = html! {
            <tr><th scope="row">{ texts.then() }</th>{ for [0, 1].map(cell) }</tr>
        };
        self.group(heading, vec![row])
    }

    fn nodes(&self) -> Html {
        let differences = &self.view.differences;
        let leaders = [0, 1].map(|place| leader(&self.view.sides[place]));
        let leader = |leader: Option<NodeId>| {
            let name = match leader {
                Some(id) => id.to_string(),
                None => self.branches.nobody().to_owned(),
            };
            html! { <td>{ self.mark(leaders[0] != leaders[1], html! { name }) }</td> }
        };
        let ids = self
            .view
            .sides
            .iter()
            .flat_map(|side| side.view.nodes.iter());
        let ids: NodeSet = ids.map(|node| node.id).collect();
        let mut rows = vec![html! {
            <tr>
                <th scope="row">{ OperationsTexts::new(self.lang).leader() }</th>
                { for leaders.map(leader) }
            </tr>
        }];
        rows.extend(ids.iter().map(|id| {
            let found = differences.nodes.iter().find(|node| node.id == id);
            // Compare the words, which also tell a learner from a follower.
            let roles = [0, 1].map(|place| {
                let node = node_of(&self.view.sides[place], id)?;
                Some(role(node.role, self.lang))
            });
            let other = roles[0] != roles[1];
            html! {
                <tr key={id.number()}>
                    <th scope="row">{ id.to_string() }</th>
                    { for self.view.sides.iter().map(|side| self.node(id, side, other, found)) }
                </tr>
            }
        }));
        self.group(html! { LogsTexts::new(self.lang).node() }, rows)
    }

    fn node(
        &self,
        id: NodeId,
        side: &SideView,
        other_role: bool,
        found: Option<&NodeDifferences>,
    ) -> Html {
        let differs = |which: fn(&NodeDifferences) -> bool| found.is_some_and(which);
        let Some(node) = node_of(side, id) else {
            return html! { <td>{ self.mark(true, html! { StateTexts::new(self.lang).absent() }) }</td> };
        };
        let texts = self.branches;
        html! {
            <td>
                <div class="comparison-node">
                    { self.mark(other_role, html! { role(node.role, self.lang) }) }
                    { self.mark(differs(|node| node.term), html! { format!("{} {}", texts.term(), node.term.0) }) }
                    { self.mark(differs(|node| node.commit), html! { format!("{} {}", texts.commit(), side.view.logs.iter().find(|log| log.id == id).map_or(0, |log| log.commit.0)) }) }
                </div>
                { self.log(id, side, found.and_then(|node| node.log)) }
            </td>
        }
    }

    /// Renders the entries around the first difference, or else the last ones.
    fn log(&self, id: NodeId, side: &SideView, differs: Option<LogIndex>) -> Html {
        let Some(view) = side.view.logs.iter().find(|log| log.id == id) else {
            return Html::default();
        };
        let shown = entries(&view.log, differs);
        let more = [
            *shown.start() > view.log.first_index().0,
            *shown.end() < view.log.last_index().0,
        ];
        let [before, after] = more.map(|more| more.then_some("…"));
        let entries = shown.filter_map(|index| {
            let index = LogIndex(index);
            let parted = differs.is_some_and(|first| index >= first);
            let entry = view.log.get(index)?;
            Some(html! {
                <span class={classes!(parted.then_some("parted"))}>
                    { entry_mark(entry.term, entry_state(view, index)) }
                </span>
            })
        });
        let first = differs.map(|index| {
            let entry = view.log.get(index).map(payload_text);
            let what = entry.unwrap_or_else(|| match index < view.log.first_index() {
                true => LogsTexts::new(self.lang).snapshot().to_owned(),
                false => StateTexts::new(self.lang).absent().to_owned(),
            });
            self.mark(
                true,
                html! { <bdi class="mono">{ format!("{}: {what}", index.0) }</bdi> },
            )
        });
        html! { <div class="comparison-log">{ before }{ for entries }{ after }{ first }</div> }
    }

    /// Renders the cut links, if they differ.
    fn cuts(&self) -> Html {
        let cuts = [0, 1].map(|side| &self.view.sides[side].view.cuts);
        if cuts[0] == cuts[1] {
            return Html::default();
        }
        let texts = NetworkTexts::new(self.lang);
        let cell = |cuts| html! { <td>{ self.mark(true, html! { cuts_text(cuts) }) }</td> };
        let row = html! {
            <tr><th scope="row">{ texts.cut() }</th>{ for cuts.map(|cuts| cell(cuts)) }</tr>
        };
        self.group(html! { texts.title() }, vec![row])
    }

    /// Renders the keys whose values differ. Servers with the same pair of values share a row.
    fn values(&self) -> Html {
        type Values = [Option<Rc<str>>; 2];
        let mut found: Vec<(&str, Values, NodeSet)> = Vec::new();
        for node in &self.view.differences.nodes {
            for key in &node.keys {
                let values = [0, 1].map(|side| value(&self.view.sides[side], node.id, key));
                let same =
                    |(of, both, _): &&mut (&str, Values, NodeSet)| *of == &**key && *both == values;
                match found.iter_mut().find(same) {
                    Some((.., nodes)) => drop(nodes.insert(node.id)),
                    None => found.push((key, values, [node.id].into_iter().collect())),
                }
            }
        }
        let rows = found.into_iter().map(|(key, values, nodes)| {
            let cell = |value: Option<Rc<str>>| {
                let value = match value {
                    Some(value) => html! { <bdi class="mono">{ &*value }</bdi> },
                    None => html! { StateTexts::new(self.lang).absent() },
                };
                html! { <td>{ self.mark(true, value) }</td> }
            };
            html! {
                <tr>
                    <th scope="row">
                        <bdi class="mono">{ key }</bdi>
                        <span class="sub">{ " " }{ nodes_text(nodes) }</span>
                    </th>
                    { for values.map(cell) }
                </tr>
            }
        });
        self.group(html! { StateTexts::new(self.lang).title() }, rows.collect())
    }

    fn operations(&self) -> Html {
        let cell = |side: &SideView, number: u64| {
            let mut all = side.view.operations.iter();
            let what = match all.find(|operation| operation.number == number) {
                Some(operation) => html! {
                    <>
                        <bdi class="mono">{ &*operation.what }</bdi>{ " " }
                        { chip(operation, OperationsTexts::new(self.lang)) }
                    </>
                },
                None => html! { StateTexts::new(self.lang).absent() },
            };
            html! { <td>{ self.mark(true, what) }</td> }
        };
        let rows = self.view.differences.operations.iter().map(|&number| {
            html! {
                <tr key={number}>
                    <th scope="row">{ "#" }{ number }</th>
                    { for self.view.sides.iter().map(|side| cell(side, number)) }
                </tr>
            }
        });
        self.group(
            html! { OperationsTexts::new(self.lang).title() },
            rows.collect(),
        )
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
        match ways.iter_mut().find(|(_, others)| *others == to) {
            Some((from, _)) => drop(from.insert(of_one[0].0)),
            None => ways.push(([of_one[0].0].into_iter().collect(), to)),
        }
    }
    let texts = ways
        .iter()
        .map(|&(from, to)| format!("{} → {}", nodes_text(from), nodes_text(to)));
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

fn value(side: &SideView, node: NodeId, key: &str) -> Option<Rc<str>> {
    let state = side.view.states.iter().find(|state| state.id == node)?;
    let place = state.pairs.binary_search_by(|(of, _)| (**of).cmp(key));
    Some(state.pairs[place.ok()?].1.clone())
}

/// Returns the indices to show of a log whose first difference is `differs`.
fn entries(log: &Log<SharedCommand>, differs: Option<LogIndex>) -> RangeInclusive<u64> {
    window(
        log.first_index().0,
        log.last_index().0,
        differs.map(|index| index.0),
    )
}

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
        let cuts = [
            (1, 3),
            (1, 4),
            (2, 3),
            (2, 4),
            (3, 1),
            (3, 2),
            (4, 1),
            (4, 2),
        ];
        let cuts =
            cuts.map(|(from, to)| (NodeId::from_index(from - 1), NodeId::from_index(to - 1)));
        assert_eq!(cuts_text(&cuts), "S1, S2 → S3, S4; S3, S4 → S1, S2");
        assert_eq!(cuts_text(&[]), "–");
    }
}
