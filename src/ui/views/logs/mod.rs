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
use crate::ui::widgets::arrows::move_focus_in_table;
use crate::ui::widgets::by_address::ByAddress;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{Axis, Scroll, length, use_kept_focus, use_scroll};
use crate::ui::widgets::panel::{panel, scroller};
use crate::ui::widgets::popover::close_around;
use crate::ui::widgets::text::use_lang;
use entries::{EntryPlace, entry_of, stop};
use entry::{EntryCell, entry_state, index_marks, marks_html};
pub(crate) use entry::{entry_mark, snapshot_mark};
use texts::LogsTexts;

/// Indices that are rendered out of view on either side.
const SPARE: usize = 3;
/// The id of the popover that a press on an index opens.
const TRAVEL: &str = "log-travel";

#[derive(Properties, PartialEq)]
pub(crate) struct LogsProps {
    pub(crate) logs: ByAddress<[LogView]>,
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
    let (focused, travelling) = (use_state_eq(|| None::<EntryPlace>), use_node_ref());

    let indices = |places: Range<usize>| first + places.start as u64..first + places.end as u64;
    let rendered = scroll.window(size, count, SPARE);
    let in_sight = indices(scroll.in_sight(size, count, names));
    let wanted = [*focused, props.selected.and_then(Selection::entry)];
    let table = LogTable {
        props,
        gaps: [rendered.start, count - rendered.end].map(|count| count as f64 * size),
        first_in_sight: LogIndex(in_sight.start),
        stop: stop(&props.logs, indices(rendered.clone()), in_sight, wanted),
        lines: (indices(rendered).map(LogIndex))
            .map(|index| (index, usual_term(&props.logs, index)))
            .collect(),
        texts,
    };
    let on_select = props.on_select.clone();
    let onclick = move |event: MouseEvent| {
        if let Some((node, index)) = entry_of(&event) {
            on_select.emit(Some(Selection::Entry { node, index }));
        }
    };
    let onfocusin = move |event: FocusEvent| focused.set(entry_of(&event).or(*focused));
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
            <table {class} {style} {onclick} {onfocusin} onkeydown={move_focus_in_table}>{ body }</table>
            if *span.end() == 1 { <p class="empty">{ texts.empty() }</p> }
        </>
    };
    let content = html! {
        <>
            { scroller(&scroll, texts.title(), content) }
            <div class="logs-foot">
                if props.selected.and_then(Selection::node).is_some() {
                    for (sign, name, term) in index_marks(texts) {
                        <span data-term={term} aria-hidden="true">{ sign }{ " " }{ name }</span>
                    }
                }
                if !scroll.follows { { jump(&scroll, texts) } }
            </div>
            { travel(&scroll, &travelling, span, size, texts) }
        </>
    };
    let key = html! { <small>{ texts.full() }</small> };
    panel("panel-logs", texts.title(), key, content)
}

fn jump(scroll: &Scroll, texts: LogsTexts) -> Html {
    let onclick = scroll.go.reform(|event: MouseEvent| {
        close_around(&event);
        None
    });
    html! { <button type="button" class="quiet" {onclick}>{ texts.jump() }</button> }
}

/// The ways to an index and to the end.
fn travel(
    scroll: &Scroll,
    popover: &NodeRef,
    span: RangeInclusive<u64>,
    size: f64,
    texts: LogsTexts,
) -> Html {
    let (first, last) = (*span.start(), (span.end() - 1).max(*span.start()));
    let (go, extent, opened) = (scroll.go.clone(), scroll.extent, popover.clone());
    let onkeydown = move |event: KeyboardEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if event.key() == "Enter" && input.value_as_number().is_finite() {
            event.prevent_default();
            let place = (input.value_as_number() as u64).clamp(first, last) - first;
            input.set_value("");
            close_around(&event);
            // Near the start, the index stays in view when a card takes room from the table.
            go.emit(Some(place as f64 * size - extent / 4.0));
        }
    };
    html! {
        <div ref={popover} id={TRAVEL} class="popover" popover="auto" ontoggle={move |_| dom::focus_within(&opened, "input")}>
            <label data-term="index">
                { texts.index() }
                <input type="number" min="1" max={last.to_string()} placeholder={format!("{first}–{last}")} enterkeyhint="go" {onkeydown} />
            </label>
            { jump(scroll, texts) }
        </div>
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
    /// The entry that Tab reaches.
    stop: Option<EntryPlace>,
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

    /// A press opens [`travel`]. The place of the next entry has no number yet.
    fn index(&self, (index, usual): IndexLine, scope: &'static str) -> Html {
        let logs = || self.props.logs.iter();
        let mut entries = logs().filter_map(|log| log.log.get(index));
        let differs = entries.any(|entry| Some(entry.term) != usual);
        let is_unused = logs().all(|log| log.log.last_index() < index);
        html! {
            <th key={index.0} {scope} class={classes!("log-index", differs.then_some("differs"), (index.0 > 999).then_some("long"))}>
                if is_unused {
                    <span class="visually-hidden">{ index.0 }</span>
                } else {
                    <button type="button" popovertarget={TRAVEL} title={self.texts.index()}
                        tabindex={if index == self.first_in_sight { "0" } else { "-1" }}>
                        if differs { <span class="unequal" aria-hidden="true"></span> }
                        { index.0 }
                    </button>
                }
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
    fn cell(&self, log: &LogView, (index, usual): IndexLine) -> Option<Html> {
        if index <= log.log.base().0 {
            return (index == self.lines[0].0).then(|| self.snapshot(log));
        }
        let (entry, place) = (log.log.get(index), (log.id, index));
        let differs = entry.is_some_and(|entry| Some(entry.term) != usual);
        let is_selected = self.props.selected.and_then(Selection::entry) == Some(place);
        Some(html! {
            <EntryCell key={entries::name(place)} {place} entry={entry.cloned()} state={entry_state(log, index)} {differs}
                marks={self.marks(log, index)} is_stop={self.stop == Some(place)} {is_selected} texts={self.texts} />
        })
    }

    fn snapshot(&self, log: &LogView) -> Html {
        let (base, _) = log.log.base();
        let covered = self.lines.partition_point(|&(index, _)| index <= base);
        let span = |along| (self.props.axis == along).then(|| covered.to_string());
        let range = match base.0 {
            1 => "1".to_owned(),
            last => format!("1–{last}"),
        };
        html! {
            <td key={format!("snapshot {}", log.id)} class="marked snapshot" colspan={span(Axis::Across)}
                rowspan={span(Axis::Down)} title={format!("{range} {}", self.texts.snapshot())}>
                { marks_html(self.marks(log, base), self.texts) }
                { snapshot_mark(range.clone()) }
                <span class="visually-hidden">{ self.texts.snapshot() }</span>
            </td>
        }
    }

    /// Returns which of the [`index_marks`] an index has. The selected server's log has marks, and a selected leader
    /// marks its beliefs in all logs.
    fn marks(&self, log: &LogView, index: LogIndex) -> [bool; 3] {
        let selected = self.props.selected.and_then(Selection::node);
        let marks_it =
            |other: &LogView| Some(other.id) == selected && (other.leads || other.id == log.id);
        let (next, matches) = log.progress.unzip();
        let indices = [(!log.down).then_some(log.commit), matches, next];
        indices.map(|marked| marked == Some(index) && self.props.logs.iter().any(marks_it))
    }
}
