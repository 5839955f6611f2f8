//! The one table of logs, as the paper draws them: a row for each server, and the indices along the top. A river
//! runs between the rows of servers that cannot reach each other.
//!
//! Browsers keep old measures of a fixed table. Chromium keeps a cell's width when its `colspan` changes, so such a cell
//! has its span as its key, and a change replaces it. WebKit keeps the columns' widths: see [`refresh_columns`].

use std::ops::RangeInclusive;

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::view::{
    ColumnKind, EntryForm, GUTTER, SMALL_LETTER, SteadyTable, TableColumn, TableLayout, TablePlay,
    total_width,
};
use flotilla_app::typed_number::read_whole;
use flotilla_raft::Term;
use flotilla_text::i18n::{Lang, labelled, width_in_letters};
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;
use yew::virtual_dom::Key;

use super::beside::BesideCells;
use super::commit_note::TableNote;
use super::content::{CommandRoom, TableContent, TableRow, snapshot_width};
use super::decision::TableDecision;
use super::entry::{fold_mark, snapshot_mark};
use super::remarks::{self, RowRemark, WIDE_REMARK};
use super::repair::{RepairCells, RepairRows, TableRepair};
use super::texts::LogsTexts;
use super::verdict::{TableVerdicts, VerdictRoom};
use crate::ui::widgets::arrows::move_focus_in_table;
use crate::ui::widgets::button::button;
use crate::ui::widgets::form::read_field;
use crate::ui::widgets::hooks::{length, use_deck_share, use_kept_focus, use_size, wake};
use crate::ui::widgets::text::{Decimal, use_lang};
use crate::ui::widgets::theme::{term_style, use_theme};

/// The line of the title keeps this distance from the tabs, or from the edge.
const TITLE_MARGIN: f64 = 12.0;

#[derive(Properties, PartialEq)]
pub(crate) struct LogTableProps {
    pub content: ByAddress<TableContent>,
}

#[component]
pub(crate) fn LogTable(LogTableProps { content }: &LogTableProps) -> Html {
    let root = use_node_ref();
    let unit = use_theme().figure;
    let (width, height) = use_size(&root).unwrap_or((600.0, 0.0));
    use_kept_focus(&root, &[]);
    let opened = use_state_eq(|| None::<u64>);
    let share = use_deck_share();
    let steady = use_mut_ref(SteadyTable::default);

    let middle_opened = opened.filter(|index| content.span.contains(index));
    let lang = use_lang();
    let texts = LogsTexts::new(lang);
    let scale = share.as_ref().map(|share| share.scale / unit);
    let needs = content.needs(middle_opened, scale, texts);
    let is_under_load = content.run.as_ref().is_some_and(|run| run.is_under_load);
    use_effect_with(
        (share, needs.wished_width(is_under_load)),
        |(share, width)| {
            let share = share.clone();
            if let Some(share) = &share {
                share.on_need.emit(Some((share.cause.clone(), *width)));
            }
            move || _ = share.map(|share| share.on_need.emit(None))
        },
    );

    let size = (width / unit, height / unit);
    let still = TablePlay::default();
    let play = content.run.as_ref().map_or(&still, |run| &run.play);
    let mut measures = steady.borrow_mut().layout(&needs, size, play);

    let beside = content.beside.as_ref();
    if !measures.has_room_beside && beside.is_some_and(|beside| beside.is_chosen) {
        measures.show_only_beside();
    }
    let repair = content.repair().filter(|_| !measures.columns.is_empty());
    let verdicts = content
        .verdicts
        .as_ref()
        .filter(|_| !measures.columns.is_empty());
    let (rows, lines) = match (repair, verdicts) {
        (Some(repair), _) => repair.size(),
        (None, Some(verdicts)) => {
            let cells = RepairCells {
                measures: &measures,
                lang,
            };
            let (rows, lines) = cells.size_of_deleted(verdicts.deletions());
            (rows, lines + verdicts.height_of_earlier())
        }
        (None, None) => (0, 0.0),
    };
    if rows > 0 || lines > 0.0 {
        measures.insert(rows, lines);
    }
    use_effect_with(
        (root.clone(), repair.map(|table| table.repair.message)),
        |(root, message)| {
            if message.is_some() {
                _ = show_follower(root);
            }
        },
    );
    let (tabs, chosen_tab) = beside
        .map(|beside| beside.tabs(measures.has_room_beside, lang))
        .unzip();
    let column = content.column.as_ref().zip(measures.beside_width);
    let cells = column.map(|(column, width)| (column.cells)(width, measures.has_arrows()));
    let cells = cells.unwrap_or_default();

    // The stage leads its rivers to those of the table, so it draws again when they may have moved.
    let rivers = Vec::from_iter(content.rows.iter().map(|row| row.has_river));
    use_effect_with((rivers, width, height, measures.row), |_| wake());

    let mut widths = vec![measures.scale * unit, measures.name_width];
    widths.extend(measures.columns.iter().map(|column| column.width));
    let headings = content.note_headings.iter().chain(&cells.headings);
    widths.extend(headings.map(|&(_, width)| width));
    let element = use_node_ref();
    use_effect_with((element.clone(), widths), |(element, _)| {
        _ = refresh_columns(element)
    });

    let lines = (measures.has_key_line, content.has_foot(middle_opened));
    let heights = (height, use_size(&element), lines);
    use_effect_with((root.clone(), heights), |(root, _)| {
        _ = lend_free_height(root)
    });

    let style = format!(
        "--unit: {}px; --fitting-row: {}",
        Decimal(measures.scale * unit),
        Decimal(measures.row)
    );
    let tabs_width = match beside {
        Some(beside) if !measures.has_line_of_tabs => beside.tabs_width(lang),
        _ => 0.0,
    };
    let title_room = size.0 / measures.scale - measures.name_width - tabs_width - TITLE_MARGIN;

    let class = classes!(
        "logs",
        content.run.is_some().then_some("of-run"),
        measures.is_compact.then_some("is-compact"),
        (measures.form == EntryForm::SmallLine).then_some("has-small-entries"),
        measures.form.is_stacked().then_some("is-stacked"),
        (measures.form == EntryForm::ThreeLines).then_some("has-high-entries"),
        content.has_thin_rivers().then_some("has-thin-rivers"),
        content.previews_cut().then_some("previews-cut"),
        content.indices.are_hidden.then_some("no-indices"),
    );
    let root_class = classes!(
        "log-table",
        beside.map(|_| "has-tabs"),
        measures.has_line_of_tabs.then_some("has-line-of-tabs")
    );
    let table = FoldedTable {
        content,
        verdicts,
        verdict_room: verdicts
            .and_then(|verdicts| verdict_room(verdicts, content, &measures, lang)),
        cells,
        title_room,
        opened: middle_opened,
        on_open: opened.setter(),
        texts,
        measures,
    };
    let has_foot = table.measures.has_folds() && content.has_foot(middle_opened);

    html! {
        <div ref={root} class={root_class} tabindex="-1">
            if let Some(tabs) = tabs { <div class="beside-tabs" style={style.clone()}>{ tabs }</div> }
            <div class="log-sheet" role={chosen_tab.map(|_| "tabpanel")} id={chosen_tab.map(|tab| format!("sheet-{tab}"))}
                aria-labelledby={chosen_tab.map(|tab| format!("tab-{tab}"))}>
                <table ref={element} {class} style={style.clone()} onkeydown={move_focus_in_table}>
                    { table.commit_note().map(TableNote::caption) }
                    { table.widths() }
                    <thead>{ table.title() }{ table.groups() }{ table.headings() }</thead>
                    <tbody>{ for content.rows.iter().flat_map(|row| table.river(row).into_iter().chain(table.repair_above(row)).chain(table.earlier_above(row)).chain([table.row(row)]).chain(table.deleted_below(row))).chain(table.folded_rows()) }</tbody>
                </table>
                { table.under_logs(style) }
            </div>
            if has_foot { { table.foot() } }
        </div>
    }
}

/// WebKit reads the widths of a fixed table's columns again only if their number changes, or the kind of its layout.
/// Other browsers are spared the work.
fn refresh_columns(table: &NodeRef) -> Option<()> {
    const LAYOUT: &str = "table-layout";
    let window = web_sys::window()?;
    let vendor = Reflect::get(&window.navigator(), &"vendor".into()).ok()?;
    if !vendor.as_string()?.starts_with("Apple") {
        return None;
    }

    let table = table.cast::<HtmlElement>()?;
    table.style().set_property(LAYOUT, "auto").ok()?;
    // Reading the value makes the browser apply it.
    if let Ok(Some(computed)) = window.get_computed_style(&table) {
        _ = computed.get_property_value(LAYOUT);
    }
    table.style().remove_property(LAYOUT).ok()?;
    Some(())
}

/// Tells the style sheet how much height the table leaves free. The list of requests grows into it.
fn lend_free_height(root: &NodeRef) -> Option<()> {
    let root = root.cast::<Element>()?;
    let side: HtmlElement = root.closest(".side").ok()??.unchecked_into();
    let parts = root
        .query_selector_all(".logs, .under-logs, .logs-foot")
        .ok()?;
    let last: Element = parts.item(parts.length().checked_sub(1)?)?.unchecked_into();

    let free = root.get_bounding_client_rect().bottom() - last.get_bounding_client_rect().bottom();
    let free = format!("{}px", Decimal(free.max(0.0).floor()));
    side.style().set_property("--free-height", &free).ok()
}

/// Scrolls the table, and nothing around it, until the row below a message lies above the line under the logs.
fn show_follower(root: &NodeRef) -> Option<()> {
    let root = root.cast::<Element>()?;
    let edge = |selector| {
        Some(
            root.query_selector(selector)
                .ok()??
                .get_bounding_client_rect(),
        )
    };
    let hidden_below =
        edge(".repair + :not(.repair)")?.bottom() - edge(".under-logs:not(.of-key)")?.top();
    let hidden_above = root.get_bounding_client_rect().top() - edge(".repair")?.top();
    root.scroll_by_with_x_and_y(0.0, hidden_below.max(0.0) - hidden_above.max(0.0));
    Some(())
}

/// The width after the longest log. `None` if it is too narrow for verdicts.
fn verdict_room(
    verdicts: &TableVerdicts,
    content: &TableContent,
    measures: &TableLayout,
    lang: Lang,
) -> Option<VerdictRoom> {
    let columns = columns_reached(&measures.columns, *content.span.end());
    let (logs, free) = measures.columns.split_at(columns);
    let width = measures.rest + total_width(free);
    Some(VerdictRoom {
        columns,
        logs_width: total_width(logs),
        width,
        height: measures.row,
        parts: verdicts.fitting_parts(width, measures.row, lang)?,
    })
}

/// The number of columns that end at `index` or before it.
fn columns_up_to(columns: &[TableColumn], index: u64) -> usize {
    columns.partition_point(|column| *column.indices.end() <= index)
}

/// The number of columns that begin at `index` or before it.
fn columns_reached(columns: &[TableColumn], index: u64) -> usize {
    columns.partition_point(|column| *column.indices.start() <= index)
}

/// The part of the dashed line after `declared` that runs through a cell with these indices.
fn declared_line(declared: u64, indices: &RangeInclusive<u64>) -> Option<Html> {
    let is_within = declared < *indices.end();
    let class = classes!("declared-line", is_within.then_some("is-within"));
    indices.contains(&declared).then(|| html! { <i {class} /> })
}

fn col(width: f64) -> Html {
    html! { <col style={format!("width: {}", length(width))} /> }
}

/// The points of a wavy line across the river's view box. It begins level at `y`.
fn bank_points(y: f64, amplitude: f64) -> Vec<String> {
    let mut points = Vec::new();
    for step in 0..=50_u32 {
        let wave = 1.0 - (f64::from(step) * 0.27).cos();
        points.push(format!("{},{}", 2 * step, Decimal(y - wave * amplitude)));
    }
    points
}

struct FoldedTable<'a> {
    content: &'a TableContent,
    measures: TableLayout,
    /// `None` also if the table shows no entries.
    verdicts: Option<&'a TableVerdicts>,
    verdict_room: Option<VerdictRoom>,
    /// Empty unless a column stands beside the logs.
    cells: BesideCells,
    /// The width in the line of the title between the names and the tabs.
    title_room: f64,
    /// The middle of the part that the user has unfolded.
    opened: Option<u64>,
    /// Takes the next such index, or `None` to follow the ends of the logs again.
    on_open: UseStateSetter<Option<u64>>,
    texts: LogsTexts,
}

impl FoldedTable<'_> {
    fn columns(&self) -> &[TableColumn] {
        &self.measures.columns
    }

    /// The heading and the width of each column after the logs.
    fn notes(&self) -> impl Iterator<Item = &(Html, f64)> {
        let added = self.content.note_headings.iter();
        added.chain(&self.cells.headings)
    }

    /// The indices as the user counts them, such as `4–52`.
    fn numbers(&self, indices: &RangeInclusive<u64>) -> String {
        let shift = self.content.indices.shift;
        match (indices.start() - shift, indices.end() - shift) {
            (first, last) if first == last => first.to_string(),
            (first, last) => format!("{first}–{last}"),
        }
    }

    fn emphasis(&self, column: &RangeInclusive<u64>) -> Option<&'static str> {
        let pointed = &self.content.indices.pointed;
        let is_pointed = pointed.iter().any(|index| column.contains(index));
        (!pointed.is_empty()).then_some(if is_pointed {
            "is-pointed"
        } else {
            "is-receded"
        })
    }

    /// A long fold opens next to what the user has seen. The last one leads back to the ends of the logs.
    fn opener(&self, fold: &RangeInclusive<u64>) -> Callback<MouseEvent> {
        let (first, last) = fold.clone().into_inner();
        let count = self.columns().len() as u64;
        // A long fold opens at its very edge, so that paging skips no entry.
        let is_short = last - first < count / 2;
        let reach = if is_short { (last - first) / 2 } else { 0 };
        let middle = if self.opened.is_none_or(|opened| last < opened) {
            Some(last - reach)
        } else {
            (self.content.span.end() - first > count / 2).then_some(first + reach)
        };

        let on_open = self.on_open.clone();
        Callback::from(move |_| on_open.set(middle))
    }

    /// A column without a width takes the rest.
    fn widths(&self) -> Html {
        html! {
            <colgroup>
                { col(self.measures.name_width) }
                <>{ for self.columns().iter().map(|column| col(column.width)) }</>
                <col />
                <>{ for self.notes().map(|&(_, width)| col(width)) }</>
            </colgroup>
        }
    }

    const fn has_title(&self) -> bool {
        self.content.run.is_some() && !self.measures.is_compact
    }

    /// The number of columns that the name of the dashed line stands above.
    fn declared_columns(&self) -> usize {
        let count = columns_reached(self.columns(), self.content.last_declared());
        let fits = total_width(&self.columns()[..count]) <= self.title_room;
        if fits { count } else { 0 }
    }

    fn commit_note(&self) -> Option<&TableNote> {
        let note = self.content.commit_note.as_ref();
        note.filter(|_| !self.has_no_entries())
    }

    /// The sentence in the line of the title, after the name of the dashed line. `None` if it has no room there.
    fn note_above(&self) -> Option<Html> {
        let note = self.commit_note().filter(|_| self.has_title())?;
        let columns = self.columns();
        let taken = total_width(&columns[..self.declared_columns()]);
        let column = total_width(&columns[..columns_up_to(columns, note.index - 1)]);
        let room = self.title_room - taken;
        note.fits(room)
            .then(|| note.above((column - taken).max(0.0), room))
    }

    /// The line above the indices, with the name of the table and the words of the observer.
    fn title(&self) -> Html {
        let declared = self.declared_columns();
        // The remarks have a column, too.
        let others = self.columns().len() + 1 - declared;
        html! {
            if self.has_title() {
                <tr class="log-marks">
                    <td class="log-corner">{ self.texts.title() }</td>
                    if declared > 0 {
                        <td key={format!("{declared} declared")} class="declared" colspan={declared.to_string()} title={self.texts.declared_means()}>
                            <span>{ self.texts.declared_columns() }</span>
                        </td>
                    }
                    if let Some(note) = self.note_above() {
                        <td key={others} colspan={others.to_string()}>{ note }</td>
                    } else if let Some(words) = self.subtitle() {
                        <td key={others} class="log-subtitle" colspan={others.to_string()}><span>{ words }</span></td>
                    }
                </tr>
            }
        }
    }

    /// Says what a log is, as long as the table introduces itself.
    fn subtitle(&self) -> Option<&'static str> {
        self.content.under.as_ref()?.introduction.as_ref()?;
        let words = self.texts.log_is();
        (SMALL_LETTER * width_in_letters(words) as f64 <= self.title_room).then_some(words)
    }

    /// The term whose tint a column has, because the sentence is about it.
    fn noted_term(&self, column: &TableColumn) -> Option<Term> {
        let note = self.commit_note()?;
        (!column.is_fold() && column.indices.contains(&note.index)).then_some(note.term)
    }

    /// `true` if the column beside the logs has taken their place, as on a phone.
    const fn has_no_entries(&self) -> bool {
        !self.measures.has_room_beside && self.measures.beside_width.is_some()
    }

    /// The headings of *Variables* then need the height of the line under the rows.
    fn has_only_variables(&self) -> bool {
        self.has_no_entries() && !self.content.groups().is_empty()
    }

    fn decision(&self) -> Option<&TableDecision> {
        let decision = self.content.under.as_ref()?.decision.as_ref();
        decision.filter(|_| !self.has_only_variables())
    }

    fn under_logs(&self, style: String) -> Option<Html> {
        let under = self.content.under.as_ref()?;
        let column = self.content.column.as_ref().zip(self.measures.beside_width);
        let line = column.and_then(|(column, _)| column.line.as_ref());
        let note = self.commit_note().filter(|_| self.note_above().is_none());
        let brief_note = || note.map(TableNote::brief_sentence);
        let key = under.key.clone().filter(|_| !self.has_no_entries());
        let legend = under.legend.clone();

        // The voice, and what may stand beside it.
        let (voice, neighbour) = match (line, &under.remedy, self.decision()) {
            (Some(line), ..) if line.is_urgent => (Some(line.words.clone()), None),
            (_, Some(remedy), _) => {
                let neighbour = brief_note().or_else(|| self.displaced_remarks(1));
                (Some(remedy.clone()), neighbour)
            }
            (_, None, Some(decision)) => (Some(decision.line()), brief_note()),
            (line, None, None) => (line.map(|line| line.words.clone()), None),
        };
        let parts = [
            voice,
            note.map(TableNote::sentence),
            self.displaced_remarks(2),
            under
                .introduction
                .clone()
                .filter(|_| !self.has_no_entries()),
        ];
        let mut parts = parts.into_iter().flatten();
        let first = parts.next();

        if self.measures.has_key_line {
            return Some(html! {
                <>
                    <div class="under-logs of-key" style={style.clone()}>{ parts.next().or(key) }{ legend }</div>
                    <div class="under-logs" {style}>{ first }</div>
                </>
            });
        }

        let class = classes!(
            "under-logs",
            self.has_only_variables().then_some("follows-rows")
        );
        Some(html! { <div {class} {style}>{ first.or(key) }{ neighbour }{ legend }</div> })
    }

    /// The most important of the remarks whose rows have no room.
    fn displaced_remarks(&self, count_max: usize) -> Option<Html> {
        let rows = self.content.rows.iter().filter(|_| !self.has_no_entries());
        let displaced =
            rows.filter(|row| self.fitting_remark(row).is_none() || self.verdict(row).is_some());
        let remarks = displaced.filter_map(|row| row.remark.as_ref());
        remarks::displaced(remarks, count_max, self.texts.lang())
    }

    /// The names above the headings of the column beside the logs.
    fn groups(&self) -> Html {
        let groups = self.content.groups();
        // The names and the remarks have a column each.
        let before = self.columns().len() + self.content.note_headings.len() + 2;
        html! {
            if !groups.is_empty() && !self.cells.headings.is_empty() {
                <tr class="log-groups">
                    <td key={format!("{before} before")} colspan={before.to_string()} />
                    <>{ for groups.iter().map(|(name, span)| html! { <th scope="col" colspan={span.to_string()}><span>{ name }</span></th> }) }</>
                </tr>
            }
        }
    }

    fn headings(&self) -> Html {
        let notes = self.notes().map(|(heading, _)| heading.clone());
        let has_no_logs = self.columns().is_empty() && !self.cells.headings.is_empty();
        html! {
            <tr class="log-indices">
                <th scope="col" class="log-corner"><span class={classes!(has_no_logs.then_some("visually-hidden"))}>{ self.texts.index() }</span></th>
                <>{ for self.columns().iter().map(|column| self.heading(column)) }</>
                <td />
                <>{ for notes.map(|heading| html! { <th scope="col" class="log-note">{ heading }</th> }) }</>
            </tr>
        }
    }

    fn heading(&self, column: &TableColumn) -> Html {
        let indices = &column.indices;
        let last = *indices.end();
        let numbers = self.numbers(indices);

        let mut terms = self
            .content
            .rows
            .iter()
            .filter_map(|row| row.terms.at(last));
        let term = terms.next();
        let differs =
            self.content.indices.marks_differences && terms.any(|other| Some(other) != term);

        let noted = self.noted_term(column);
        let class = classes!(
            "log-index",
            differs.then_some("differs"),
            noted.map(|_| "is-tinted"),
            self.emphasis(indices)
        );
        html! {
            <th scope="col" {class} style={noted.and_then(term_style)}>
                if column.is_fold() {
                    <button type="button" tabindex="-1" aria-label={self.texts.unfold(&numbers)} title={self.texts.unfold(&numbers)}
                        onclick={self.opener(indices)}>{ &*numbers }</button>
                } else {
                    <span class="number">{ numbers }</span>
                    if differs { <span class="visually-hidden">{ " " }{ self.texts.differs() }</span> }
                }
                { declared_line(self.content.last_declared(), indices) }
            </th>
        }
    }

    /// Both banks begin level, where the stage's river meets them.
    fn river(&self, row: &TableRow) -> Option<Html> {
        if !row.has_river {
            return None;
        }

        let upper = bank_points(0.0, 1.6).join(" ");
        let lower = Vec::from_iter(bank_points(30.0, 1.0).into_iter().rev()).join(" ");
        // The names and the remarks have a column each.
        let columns = self.columns().len() + self.notes().count() + 2;
        Some(html! {
            <tr key={format!("river {}", row.key)} class="log-river">
                <td key={columns} colspan={columns.to_string()}>
                    <svg viewBox="0 0 100 30" preserveAspectRatio="none" aria-hidden="true">
                        <path class="banks" d={format!("M{upper}M{lower}")} />
                        <path d={format!("M{upper} {lower}")} />
                    </svg>
                    <span>{ if self.content.previews_cut() { self.texts.river_preview() } else { self.texts.river() } }</span>
                </td>
            </tr>
        })
    }

    fn folded_rows(&self) -> Option<Html> {
        let words = self.content.folded_rows.as_deref()?;
        // The names and the remarks have a column each.
        let columns = self.columns().len() + self.notes().count() + 2;
        Some(
            html! { <tr key="folded" class="folded-rows"><td key={columns} colspan={columns.to_string()}>{ words }</td></tr> },
        )
    }

    fn repair(&self) -> Option<&TableRepair> {
        self.content.repair().filter(|_| !self.columns().is_empty())
    }

    fn repair_above(&self, row: &TableRow) -> Vec<Html> {
        let Some(table) = self.repair().filter(|table| table.follower == row.key) else {
            return Vec::new();
        };
        let rows = RepairRows {
            table,
            terms: &row.terms,
            measures: &self.measures,
            notes: self.notes().count(),
            lang: self.texts.lang(),
        };
        rows.all()
    }

    /// The verdicts whose frames and deleted entries are drawn. A message above a row has its own.
    fn framing_verdicts(&self) -> Option<&TableVerdicts> {
        self.verdicts.filter(|_| self.repair().is_none())
    }

    /// The keys of the rows above and below this one, unless a river or an earlier verdict lies between.
    fn neighbours(&self, row: &TableRow) -> [Option<usize>; 2] {
        let mut pairs = self.content.rows.array_windows().filter(|[_, lower]| {
            !lower.has_river
                && !self
                    .verdicts
                    .is_some_and(|verdicts| verdicts.has_earlier(lower.key))
        });
        let above = pairs.clone().find(|[_, lower]| lower.key == row.key);
        let below = pairs.find(|[upper, _]| upper.key == row.key);
        [
            above.map(|[upper, _]| upper.key),
            below.map(|[_, lower]| lower.key),
        ]
    }

    fn frame(&self, row: &TableRow, column: &TableColumn) -> Option<Html> {
        let verdicts = self
            .framing_verdicts()
            .filter(|verdicts| verdicts.involve(row.key))?;
        verdicts.frame(row, self.neighbours(row), column, self.texts.lang())
    }

    fn earlier_above(&self, row: &TableRow) -> Option<Html> {
        // The names and the remarks have a column each.
        let columns = self.columns().len() + self.notes().count() + 2;
        self.framing_verdicts()?
            .earlier_row(row.key, columns, self.texts.lang())
    }

    fn deleted_below(&self, row: &TableRow) -> Option<Html> {
        let verdicts = self.framing_verdicts()?;
        let (repair, name) = verdicts.deletion(row.key)?;
        let [_, below] = self.neighbours(row);
        let is_framed = |column: &TableColumn| verdicts.joins([Some(row.key), below], column);

        let cells = RepairCells {
            measures: &self.measures,
            lang: self.texts.lang(),
        };
        cells.deleted_row(repair, name, is_framed, self.notes().count())
    }

    /// The row's verdict, or the leader's question. It takes the place of a remark.
    fn verdict(&self, row: &TableRow) -> Option<Html> {
        self.verdicts?
            .after_log(row.key, self.verdict_room?, self.texts.lang())
    }

    fn row(&self, row: &TableRow) -> Html {
        let (last, term) = row.terms.snapshot();
        let covered = columns_up_to(self.columns(), last.0);
        let (words, in_full) =
            self.snapshot_words(row, last.0, total_width(&self.columns()[..covered]));

        let framed = self.framed_cell(row);
        let verdict = self.verdict(row);
        let end = match (&verdict, self.verdict_room) {
            (Some(_), Some(room)) => room.columns,
            _ => self.first_free_column(row),
        };
        let is_involved = framed.is_some()
            || self
                .verdicts
                .is_some_and(|verdicts| verdicts.involve(row.key));
        let is_chosen = self
            .verdicts
            .is_some_and(|verdicts| verdicts.is_chosen(row.key));
        // The rows of a repair draw their own frames around entries.
        let has_frame = |cell| framed == Some(cell) && (cell == 0 || self.repair().is_none());
        let mark = |cell| has_frame(cell).then(|| html! { <i class="decision-spot" /> });
        let class = classes!(
            row.is_receded.then_some("is-receded"),
            row.is_unseen.then_some("is-unseen"),
            row.is_in_water.then_some("is-in-water"),
            is_chosen.then_some("is-chosen"),
            (self.decision().is_some() && !is_involved).then_some("is-bystander")
        );

        html! {
            <tr key={row.key} {class}>
                <th scope="row" class="log-name">{ mark(0) }{ row.name.clone() }</th>
                if covered > 0 {
                    <td key={covered} class="snapshot" colspan={covered.to_string()} title={in_full}>
                        { snapshot_mark(term, words) }
                        <span class="visually-hidden">{ self.texts.snapshot() }</span>
                        { declared_line(row.declared, &(1..=*self.columns()[covered - 1].indices.end())) }
                    </td>
                }
                <>{ for (covered..end).map(|position| self.cell(row, position, mark(position + 1))) }</>
                { self.rest(row, end, verdict) }
                { row.notes.clone() }
                { self.cells.rows.get(row.key).cloned() }
            </tr>
        }
    }

    /// Describes a snapshot that ends at `last`: as far as `room` allows, and in full.
    fn snapshot_words(&self, row: &TableRow, last: u64, room: f64) -> (String, String) {
        let numbers = self.numbers(&(1..=last.max(1)));
        let name = self.texts.snapshot_of(&numbers);
        let in_full = match &*row.snapshot_pairs {
            "" => name.clone(),
            pairs => labelled(&name, pairs, self.texts.lang()),
        };

        let fitting = [&*in_full, &*name, self.texts.snapshot()]
            .into_iter()
            .find(|words| snapshot_width(width_in_letters(words)) <= room + 0.01);
        (fitting.unwrap_or_default().to_owned(), in_full)
    }

    fn framed_cell(&self, row: &TableRow) -> Option<usize> {
        self.decision()?.framed_cell(row, self.columns())
    }

    /// A remark begins right after its log, or after the frame of a decision.
    fn first_free_column(&self, row: &TableRow) -> usize {
        let Some(remark) = &row.remark else {
            return self.columns().len();
        };
        let framed = self
            .verdicts
            .and_then(|verdicts| verdicts.last_framed(row.key));
        columns_reached(self.columns(), remark.after.max(framed.unwrap_or(0)))
            .max(self.framed_cell(row).unwrap_or(0))
    }

    /// The width from a column to the end of the logs.
    fn free_width(&self, first: usize) -> f64 {
        self.measures.rest + total_width(&self.columns()[first..])
    }

    fn fitting_remark<'a>(&self, row: &'a TableRow) -> Option<&'a RowRemark> {
        let remark = row.remark.as_ref()?;
        (remark.remark.least <= self.free_width(self.first_free_column(row))).then_some(remark)
    }

    /// One cell for the columns from `first` on, and for the free width after them.
    fn rest(&self, row: &TableRow, first: usize, verdict: Option<Html>) -> Html {
        let free = self.columns().len() - first;
        let width = self.free_width(first);
        let class = classes!(
            "log-rest",
            (width < GUTTER).then_some("is-narrow"),
            (width >= WIDE_REMARK).then_some("is-wide")
        );

        let words = verdict.unwrap_or_else(|| {
            let remark = self.fitting_remark(row).map(|row| row.remark.words.clone());
            html! { <>{ self.way(row) }{ remark }</> }
        });
        html! { <td key={free} {class} colspan={(free + 1).to_string()}>{ words }</td> }
    }

    /// The part of the arrow from a log to its store that runs through an empty cell.
    fn way(&self, row: &TableRow) -> Option<Html> {
        let has_arrow = self.cells.arrows.contains(&row.key)
            && self.content.note_headings.is_empty()
            && !self
                .verdicts
                .is_some_and(|verdicts| verdicts.involve(row.key));
        has_arrow.then(|| html! { <i class="store-way" /> })
    }

    /// An entry keeps its element, and so the focus, while the columns move. The other cells keep their position,
    /// which is cheaper than replacing them.
    fn cell(&self, row: &TableRow, position: usize, mark: Option<Html>) -> Html {
        let whole = &self.columns()[position];
        let column = &whole.indices;
        let position_key = Key::from(format!("at {position}"));
        let first = *column.start();

        let is_next = row.next_index.is_some_and(|index| column.contains(&index));
        let has_entry = row.terms.indices().contains(&first);
        let is_free = first >= row.terms.indices().end;
        let noted = self
            .noted_term(whole)
            .filter(|&term| row.terms.at(first) == Some(term));
        let counted = row.counted.filter(|&(index, _)| *column == (index..=index));
        let tint = noted.or(counted.map(|(_, term)| term));
        let class = classes!(
            (!is_free).then_some("has-entries"),
            is_next.then_some("is-next"),
            tint.map(|_| "is-tinted"),
            self.emphasis(column)
        );

        let line = if is_free {
            self.way(row)
        } else {
            declared_line(row.declared, column)
        };

        let frame = self.frame(row, whole);

        if !whole.is_fold() {
            let key = if has_entry {
                Key::from(first)
            } else {
                position_key
            };
            let style = tint.and_then(term_style);
            let room = CommandRoom {
                form: self.measures.form,
                width: whole.width,
                is_tight: whole.kind == ColumnKind::Tight,
            };
            return html! { <td {key} {class} {style}>{ line }{ frame }{ mark }{ (self.content.entry)(row.key, first, room) }</td> };
        }

        html! { <td key={position_key} {class} onclick={self.opener(column)}>{ line }{ frame }{ mark }{ self.fold(row, whole) }</td> }
    }

    /// The mark for the row's entries in a folded column, if it has any.
    fn fold(&self, row: &TableRow, column: &TableColumn) -> Option<Html> {
        let (indices, [lowest, highest]) = row.terms.within(&column.indices)?;
        let numbers = self.numbers(&indices);
        let title = if lowest == highest {
            self.texts.stretch(&numbers, lowest)
        } else {
            self.texts.stretches(&numbers, lowest, highest)
        };

        let slivers = row.terms.slivers(&indices).into_iter();
        Some(html! {
            <span class="fold" role="img" aria-label={title.clone()} {title}>
                { fold_mark(slivers.map(|(index, term)| (term, index <= row.committed))) }
            </span>
        })
    }

    /// A field that opens an index, and a button that returns to the ends of the logs.
    fn foot(&self) -> Html {
        let (first, last) = self.content.span.clone().into_inner();
        let shift = self.content.indices.shift;
        let limits = (first - shift, last - shift);
        let lang = self.texts.lang();
        let on_open = self.on_open.clone();
        let oninput = |event: InputEvent| {
            event
                .target_unchecked_into::<HtmlInputElement>()
                .set_custom_validity("");
        };
        // Enter confirms the field, and so does leaving it: a phone's pad of digits has no Enter.
        let onchange = move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if !input.value().is_empty()
                && let Some(index) = read_field(&input, |text| read_whole(text, limits, lang))
            {
                on_open.set(Some(index + shift));
                input.set_value("");
            }
        };

        let on_open = self.on_open.clone();
        html! {
            <div class="logs-foot">
                if self.content.is_long() {
                    <label data-term="index">
                        { self.texts.go_to() }
                        <input type="text" inputmode="numeric" placeholder={self.numbers(&self.content.span)} enterkeyhint="go" {oninput} {onchange} />
                    </label>
                }
                if self.opened.is_some() { { button("quiet", self.texts.jump(), Callback::from(move |_| on_open.set(None))) } }
            </div>
        }
    }
}
