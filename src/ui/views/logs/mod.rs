//! The table of logs, aligned by index. Beside the stage it has a column for each server; below the stage it lies on
//! its side. Only the indices in view are rendered.

pub(crate) mod entries;
pub(crate) mod entry;
pub(crate) mod texts;

use std::ops::{Range, RangeInclusive};

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::raft::{LogIndex, Term};
use crate::ui::session::selection::Selection;
use crate::ui::session::view::LogView;
use crate::ui::widgets::hooks::{Axis, Scroll, length, use_kept_focus, use_scroll};
use crate::ui::widgets::panel::{panel, scroller};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::use_lang;
use entries::{Chosen, EntryPlace, on_click, on_focus, on_key, stop};
use entry::{entry_cell, snapshot_cell};
pub(crate) use entry::{entry_mark, snapshot_mark};
use texts::LogsTexts;

/// Indices that are rendered out of view on either side.
const SPARE: usize = 3;

#[derive(Properties, PartialEq)]
pub(crate) struct LogsProps {
    pub(crate) logs: Shared<[LogView]>,
    /// The direction in which the indices grow.
    pub(crate) axis: Axis,
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

/// The room along the axis for the servers' names and for each index, in pixels; `--log-names` and `--log-index` in
/// the style sheet.
const fn sizes(axis: Axis) -> (f64, f64) {
    match axis {
        Axis::Down => (24.0, 29.0),
        Axis::Across => (48.0, 52.0),
    }
}

/// From the first index that any server keeps, or the last that every snapshot covers, to the place of the next
/// entry.
fn span(logs: &[LogView]) -> RangeInclusive<u64> {
    let covered = logs.iter().map(|log| log.log.base().0.0).min();
    let last = logs.iter().map(|log| log.log.last_index().0).max();
    covered.unwrap_or(0).max(1)..=last.unwrap_or(0) + 1
}

#[component]
pub(crate) fn Logs(props: &LogsProps) -> Html {
    let texts = LogsTexts::new(use_lang());
    let (names, size) = sizes(props.axis);
    let span = span(&props.logs);
    let (first, count) = (*span.start(), (span.end() - span.start() + 1) as usize);
    let extent = names + count as f64 * size;
    let scroll = use_scroll(props.axis, extent, true);
    use_kept_focus(&scroll.node, &[]);
    let focused = use_state_eq(|| None::<EntryPlace>);

    let indices = |places: Range<usize>| first + places.start as u64..first + places.end as u64;
    let rendered = scroll.window(size, count, SPARE);
    let in_sight = indices(scroll.in_sight(size, count, names));
    let selected = props.selected.and_then(Selection::entry);
    let table = LogTable {
        props,
        gaps: [rendered.start, count - rendered.end].map(|count| count as f64 * size),
        first_in_sight: LogIndex(in_sight.start),
        chosen: Chosen {
            selected,
            stop: stop(
                &props.logs,
                indices(rendered.clone()),
                in_sight,
                [*focused, selected],
            ),
        },
        lines: (indices(rendered).map(LogIndex))
            .map(|index| (index, usual_term(&props.logs, index)))
            .collect(),
        texts,
    };
    let nodes = props.logs.iter().map(|log| log.id).collect();
    let (class, style, body) = match props.axis {
        Axis::Down => ("logs down", None, table.down()),
        Axis::Across => (
            "logs across",
            Some(format!("width: {}", length(extent))),
            table.across(),
        ),
    };
    let content = html! {
        <>
            <table {class} {style} onclick={on_click(&props.on_select)} onkeydown={on_key(nodes, props.axis)}
                onfocusin={on_focus(focused.setter())}>
                { body }
            </table>
            if *span.end() == 1 { <p class="empty">{ texts.empty() }</p> }
        </>
    };
    let content = html! {
        <>
            { scroller(&scroll, texts.title(), content) }
            <div class="logs-foot">
                if props.selected.and_then(Selection::node).is_some() { { legend(texts) } }
                if scroll.extent > 0.0 && extent > scroll.extent + size { { travel(&scroll, span, size, texts) } }
            </div>
        </>
    };
    let key = html! { <small>{ texts.full() }</small> };
    panel("panel-logs", texts.title(), key, content)
}

fn legend(texts: LogsTexts) -> Html {
    let marks = [
        ("▲", texts.commit(), "commit-index"),
        ("●", texts.matches(), "match-index"),
        ("▸", texts.next(), "next-index"),
    ];
    html! {
        <span class="marks" aria-hidden="true">
            { for marks.map(|(mark, word, term)| html! { <span data-term={term}>{ mark }{ " " }{ word }</span> }) }
        </span>
    }
}

/// The ways to an index and to the end, for logs that do not fit.
fn travel(scroll: &Scroll, span: RangeInclusive<u64>, size: f64, texts: LogsTexts) -> Html {
    let (first, last) = (*span.start(), (span.end() - 1).max(*span.start()));
    let (go, extent) = (scroll.go.clone(), scroll.extent);
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let index = input.value_as_number();
        if index.is_finite() {
            let place = (index.max(1.0) as u64).clamp(first, last) - first;
            go.emit(((place + 1) as f64 * size - extent / 2.0).max(0.0));
        }
        input.set_value("");
    };
    html! {
        <>
            <label class="go" data-term="index">
                { texts.index() }
                <input type="number" min="1" max={last.to_string()} step="1" inputmode="numeric" {onchange} />
            </label>
            if !scroll.follows {
                <button type="button" class="quiet" onclick={scroll.jump.clone()}>{ texts.jump() }</button>
            }
        </>
    }
}

/// The term that the leader has at an index, or else the term that most servers have.
fn usual_term(logs: &[LogView], index: LogIndex) -> Option<Term> {
    let term = |log: &LogView| log.log.get(index).map(|entry| entry.term);
    let leads = logs.iter().filter(|log| log.leads);
    let leader = leads.max_by_key(|log| log.log.last_term());
    leader.and_then(term).or_else(|| {
        let terms = || logs.iter().filter_map(term);
        terms().max_by_key(|&one| (terms().filter(|&other| other == one).count(), one))
    })
}

/// An index and its usual term.
type IndexLine = (LogIndex, Option<Term>);

/// The rendered part of the table.
struct LogTable<'a> {
    props: &'a LogsProps,
    lines: Vec<IndexLine>,
    /// The room of the indices before and after `lines`, in pixels.
    gaps: [f64; 2],
    first_in_sight: LogIndex,
    chosen: Chosen,
    texts: LogsTexts,
}

impl LogTable<'_> {
    fn down(&self) -> Html {
        let logs = || self.props.logs.iter();
        let [before, after] = self.gaps.map(|gap| {
            html! { <tr aria-hidden="true"><td style={format!("height: {}", length(gap))}></td></tr> }
        });
        let row = |&line: &IndexLine| {
            html! {
                <tr key={line.0.0}>
                    { self.index(line, "row") }
                    <>{ for logs().filter_map(|log| self.cell(log, line)) }</>
                </tr>
            }
        };
        html! {
            <>
                <thead><tr>{ self.corner() }<>{ for logs().map(|log| self.name(log, "col")) }</></tr></thead>
                <tbody>{ before }<>{ for self.lines.iter().map(row) }</>{ after }</tbody>
            </>
        }
    }

    fn across(&self) -> Html {
        let [before, after] = self.gaps.map(|gap| {
            html! { <td aria-hidden="true" style={format!("width: {}", length(gap))}></td> }
        });
        let row = |log: &LogView| {
            html! {
                <tr key={log.id.number()}>
                    { self.name(log, "row") }
                    <td aria-hidden="true"></td>
                    <>{ for self.lines.iter().filter_map(|&line| self.cell(log, line)) }</>
                </tr>
            }
        };
        let indices = self.lines.iter().map(|&line| self.index(line, "col"));
        html! {
            <>
                <thead><tr>{ self.corner() }{ before }<>{ for indices }</>{ after }</tr></thead>
                <tbody>{ for self.props.logs.iter().map(row) }</tbody>
            </>
        }
    }

    fn corner(&self) -> Html {
        html! { <th class="log-corner"><span class="visually-hidden">{ self.texts.node() }</span></th> }
    }

    /// The place of the next entry has no number yet.
    fn index(&self, (index, usual): IndexLine, scope: &'static str) -> Html {
        let logs = || self.props.logs.iter();
        let mut entries = logs().filter_map(|log| log.log.get(index));
        let differs = entries.any(|entry| Some(entry.term) != usual);
        let is_unused = logs().all(|log| log.log.last_index() < index);
        html! {
            <th key={index.0} {scope} class={classes!("log-index", differs.then_some("differs"), (index.0 > 999).then_some("long"))}>
                if differs { <span class="unequal" aria-hidden="true"></span> }
                <span class={classes!(is_unused.then_some("visually-hidden"))}>{ index.0 }</span>
            </th>
        }
    }

    /// Selects the server, and says where its log ends if that is out of sight.
    fn name(&self, log: &LogView, scope: &'static str) -> Html {
        let (id, last) = (log.id, log.log.last_index());
        let state = match (log.down, log.leads) {
            (true, _) => self.texts.down(),
            (_, true) => self.texts.leads(),
            _ => "",
        };
        let is_selected = self.props.selected == Some(Selection::Node(id));
        let select = move |_| (!is_selected).then_some(Selection::Node(id));
        html! {
            <th key={id.number()} {scope} class={classes!("log-name", log.down.then_some("is-down"))}>
                <button type="button" aria-pressed={is_selected.to_string()} title={self.texts.about(id)}
                    onclick={self.props.on_select.reform(select)}>
                    { id.to_string() }
                    if log.leads && !log.down { <span aria-hidden="true">{ "★" }</span> }
                    <span class="visually-hidden">{ " " }{ state }</span>
                </button>
                if last < self.first_in_sight && self.first_in_sight.0 > 1 {
                    <small role="img" aria-label={self.texts.ends(last.0)} title={self.texts.ends(last.0)}>
                        { "…" }{ last.0 }
                    </small>
                }
            </th>
        }
    }

    /// A snapshot is one cell, which the first index that it covers renders.
    fn cell(&self, log: &LogView, line: IndexLine) -> Option<Html> {
        let (base, _) = log.log.base();
        let (axis, has_marks) = (self.props.axis, self.has_marks(log));
        if line.0 > base {
            return Some(entry_cell(log, line, self.chosen, has_marks, self.texts));
        }
        (line == self.lines[0]).then(|| {
            let covered = self.lines.partition_point(|&(index, _)| index <= base);
            snapshot_cell(log, covered, axis, has_marks, self.texts)
        })
    }

    /// The selected server's log has marks. A selected leader marks its beliefs in all logs.
    fn has_marks(&self, log: &LogView) -> bool {
        let selected = self.props.selected.and_then(Selection::node);
        let mut logs = self.props.logs.iter();
        logs.any(|other| Some(other.id) == selected && (other.leads || other.id == log.id))
    }
}
