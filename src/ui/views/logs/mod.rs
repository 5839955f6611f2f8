//! The logs of a run's servers, in the `table` that *Exam questions* uses too.

mod beside;
mod commit_note;
pub(crate) mod content;
mod decision;
pub(crate) mod entry;
mod knowledge;
mod remarks;
mod repair;
mod sketch;
mod stores;
pub(crate) mod table;
pub(crate) mod texts;
mod timers;
mod variables;
mod verdict;

use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

use beside::BesideColumn;
pub(crate) use beside::{Beside, BesideContent, BesideTab};
use commit_note::TableNote;
use content::{
    CommandRoom, TableCommands, TableContent, TableIndices, TableRow, TableRun, UnderLogs,
};
use decision::TableDecision;
use entry::{EntryButton, entry_state, words_in};
pub(crate) use entry::{entry_mark, fold_mark, snapshot_mark};
use flotilla_app::by_address::ByAddress;
use flotilla_app::diagram::waters::Waters;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{
    Banks, CommandWords, CommitNote, EntryForm, FeaturedEntries, LogView, RowTerms, SMALL_LETTER,
    Spotlight, TablePlay, VariableColumn, VariableValue,
};
use flotilla_decision::{DecisionMark, HopVerdicts, LogRepair, RepairStep, RowVerdict};
use flotilla_raft::{Entry, Log, LogIndex, NodeId, NodeSet, Payload, Term};
use flotilla_simulator::check::Suspects;
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts, Variable};
use flotilla_simulator::sim::first_copy;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_text::i18n::{Lang, list, width_in_letters};
pub(crate) use knowledge::{SHOW_EVERYTHING, known_logs};
use remarks::{LogRemark, RowRemark};
use repair::TableRepair;
pub(crate) use sketch::sketched_logs;
use stores::StoreColumn;
pub(crate) use stores::Stores;
use table::LogTable;
use texts::LogsTexts;
pub(crate) use timers::TimersContent;
use variables::VariableCells;
pub(crate) use variables::with_older_value;
use verdict::TableVerdicts;
use yew::prelude::*;

use crate::ui::widgets::hooks::{use_is_twin, use_server_names};
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::theme::term_style;

/// A narrower column has no room for the words "on its way" in one line.
const AWAITED_WIDTH: f64 = 64.0;
/// The search for the commands of a caption reads so many of the newest indices.
const CAPTIONED_MAX: usize = 40;
/// So many of the deleted entries fold last.
const LOST_MAX: usize = 3;

/// A last column that a place adds to the logs, as a context.
#[derive(Clone, PartialEq)]
pub(crate) struct AddedColumn {
    pub heading: Html,
    /// In pixels at scale 1.
    pub width: f64,
    /// A `<td>` for each server, by its index.
    pub cells: Vec<Html>,
}

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct LogsProps {
    /// `true` if a cut must move no row, as in the lab of a phone.
    pub(crate) keeps_rows: bool,
    pub(crate) logs: ByAddress<[LogView]>,
    pub(crate) committed: LogIndex,
    pub(crate) declared: LogIndex,
    pub(crate) commit_note: Option<CommitNote>,
    pub(crate) featured: Rc<FeaturedEntries>,
    /// The text of the card or the caption beside the table. The entries whose commands it names keep them longest.
    pub(crate) caption: Option<String>,
    pub(crate) decision: Option<DecisionMark>,
    /// The AppendEntries of that decision, if it stands above the follower's row.
    pub(crate) repair: Option<LogRepair>,
    /// `None` where the rows have no room for verdicts.
    pub(crate) verdicts: Option<HopVerdicts>,
    /// `false` if no decision can appear, so that its line needs no room.
    pub(crate) has_decisions: bool,
    /// `true` if the line under the logs explains the entries, while it has nothing else to say.
    pub(crate) has_key: bool,
    /// `true` in the lab until the first action. That line then says what the table shows.
    pub(crate) is_untouched: bool,
    /// A button for the end of that line.
    pub(crate) legend: Html,
    /// A button that takes the whole line.
    pub(crate) remedy: Option<Html>,
    pub(crate) on_why: Option<Callback<MouseEvent>>,
    /// Takes the event of a verdict.
    pub(crate) on_verdict: Option<Callback<u64>>,
    /// The groups between which rivers run.
    pub(crate) groups: Rc<[NodeSet]>,
    pub(crate) previews_cut: bool,
    /// The servers that are no members. Their rows recede.
    pub(crate) outsiders: NodeSet,
    /// The servers whose rows only repeat others, and give their room to an answer.
    pub(crate) folded: NodeSet,
    pub(crate) variables: Vec<VariableColumn>,
    /// The parts that servers play in a card. They get a column.
    pub(crate) labels: Vec<(NodeId, String)>,
    /// `None` if the table has no tabs.
    pub(crate) beside: Option<Beside>,
    /// `true` if the logs are likely to stay short, as in a lesson. The table can then be larger.
    pub(crate) is_short: bool,
    pub(crate) hidden: PictureParts,
    pub(crate) spotlight: Spotlight,
    /// `false` under an open question, whose answer the marks of conflicts and commits could give away.
    pub(crate) marks_conflicts: bool,
    /// `true` if new entries fade into their rows.
    pub(crate) is_moving: bool,
    pub(crate) is_playing: bool,
    pub(crate) is_at_turning_point: bool,
    /// Changes with every jump in time, after which nothing fades in.
    pub(crate) jump_id: ByAddress<()>,
    pub(crate) suspects: Suspects,
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

impl LogsProps {
    fn verdict(&self, server: NodeId) -> Option<&RowVerdict> {
        self.verdicts.as_ref()?.of_server(server)
    }

    /// The former log of each server whose verdict has deleted entries, and the first of these.
    fn deletions(&self) -> impl Iterator<Item = (&Log<SharedCommand>, LogIndex)> {
        let verdicts = self.verdicts.iter().flat_map(|verdicts| &verdicts.rows);
        verdicts.filter_map(|verdict| match &verdict.repair.as_ref()?.step {
            RepairStep::Deletion { former, first, .. } => Some((former, *first)),
            RepairStep::Match | RepairStep::Rejection | RepairStep::NextTry { .. } => None,
        })
    }

    /// `true` if a row of its own has the entries that this server has deleted.
    fn has_row_of_deleted(&self, server: NodeId) -> bool {
        self.repair.is_some() || self.verdict(server).is_some_and(RowVerdict::deletes)
    }

    fn beside_content(&self) -> Option<&BesideContent> {
        self.beside.as_ref()?.content.as_ref()
    }

    /// Those of the tab *Variables*, or else those that a card or a selection adds.
    fn shown_variables(&self) -> &[VariableColumn] {
        match self.beside_content() {
            Some(BesideContent::Variables(columns)) => columns,
            _ => &self.variables,
        }
    }
}

#[component]
pub(crate) fn Logs(props: &LogsProps) -> Html {
    let texts = LogsTexts::new(use_lang());
    // An entry that merely comes into view must not fade in.
    let ends = use_memo(props.jump_id.clone(), |_| RefCell::new(Vec::new()));
    let logs = ServerLogs {
        added: use_context::<AddedColumn>(),
        props: props.clone(),
        before: ends.replace(props.logs.iter().map(log_end).collect()),
        names: use_server_names(),
        texts,
    };
    let content = ByAddress::new(&Rc::new(logs.content()));

    let is_empty = props
        .logs
        .iter()
        .all(|log| log.log.last_index() == LogIndex::ZERO);
    let note = html! { if is_empty { <small>{ texts.empty() }</small> } };
    let is_pointed =
        props.spotlight.parts.has(PicturePart::Trays) && props.spotlight.servers.is_empty();
    let class = if is_pointed {
        "panel-logs is-pointed"
    } else {
        "panel-logs"
    };
    let is_twin = use_is_twin();
    let title = if is_twin {
        texts.twin_title()
    } else {
        texts.title()
    };

    let table = html! { <div class="column-fills"><LogTable {content} /></div> };
    panel(class, title, note, table)
}

fn log_end(log: &LogView) -> (LogIndex, Term) {
    (log.log.last_index(), log.log.last_term())
}

/// The commands that the logs have at `index`, with their terms. Neighbours with the same entry count once.
fn commands_at(
    logs: &[LogView],
    index: LogIndex,
    texts: LogsTexts,
) -> impl Iterator<Item = (CommandWords, Term)> {
    let mut previous = None;
    logs.iter().filter_map(move |log| {
        let entry = log.log.get(index)?;
        if previous.replace(entry) == Some(entry) {
            return None;
        }
        Some((words_in(log, index, texts)?, entry.term))
    })
}

fn command_width(props: &LogsProps, index: LogIndex, form: EntryForm, texts: LogsTexts) -> f64 {
    let deletions = props.deletions().filter(|&(_, first)| first <= index);
    let lost = deletions
        .filter_map(|(former, _)| former.get(index))
        .chain(lost_at(props, index))
        .filter_map(|entry| Some((entry::words(index, entry)?, entry.term)));
    commands_at(&props.logs, index, texts)
        .chain(lost)
        .map(|(words, term)| words.width(term, form))
        .fold(0.0, f64::max)
}

/// A deleted entry keeps its room while it stays in sight, struck out.
fn lost_at(props: &LogsProps, index: LogIndex) -> Option<&Entry<SharedCommand>> {
    let mark = props.decision.as_ref()?;
    mark.lost_at(mark.server, index)
}

/// Explains the entries. Its samples have the colour of the highest term. It names hatching only while some is in sight.
fn key(logs: &[LogView], shows_variables: bool, lang: Lang) -> Html {
    let texts = LogsTexts::new(lang);
    let terms = logs.iter().map(|log| log.log.last_term());
    let term = terms.fold(Term(1), Term::max);
    let has_hatching = logs.iter().any(|log| {
        log.has_unwritten_entries() || shows_variables && log.hard_state != log.durable_state
    });
    html! {
        <p class="log-key" style={term_style(term)}>
            <span><b>{ term.0 }</b><span>{ texts.key_term() }</span></span>
            <span><i class="filled" />{ texts.key_filled() }</span>
            <span><i />{ texts.key_outlined() }</span>
            if has_hatching { <span><i class="hatched" />{ texts.only_in_memory() }</span> }
        </p>
    }
}

struct ServerLogs {
    added: Option<AddedColumn>,
    props: LogsProps,
    /// The last index and term of each log in the last rendering.
    before: Vec<(LogIndex, Term)>,
    names: ServerNames,
    texts: LogsTexts,
}

impl ServerLogs {
    fn content(self) -> TableContent {
        let props = self.props.clone();
        let rows = self.rows();
        let span = self.span(&rows);

        let selected = props
            .selected
            .and_then(Selection::entry)
            .map(|(_, index)| index);
        let wanted = props.suspects.index.into_iter().chain(selected);
        let pointed = props.spotlight.indices.iter();

        TableContent {
            name_width: self.name_width(),
            note_headings: self.note_headings(),
            indices: TableIndices {
                are_hidden: props.hidden.has(PicturePart::Indices),
                shift: self.names.index_shift(),
                marks_differences: false,
                wanted: wanted.map(|index| index.0).collect(),
                pointed: pointed.map(|index| index.0).collect(),
            },
            commands: self.commands(&span),
            run: Some(TableRun {
                is_short: props.is_short,
                is_under_load: !props.is_moving,
                play: self.play(),
                title_width: 20.0 + 8.5 * self.texts.title().chars().count() as f64,
                previews_cut: props.previews_cut,
                has_thin_rivers: self.props.keeps_rows,
            }),
            beside: props.beside.clone(),
            column: props.beside_content().map(|content| self.column(content)),
            under: self.under_logs(),
            verdicts: props
                .verdicts
                .as_ref()
                .map(|verdicts| self.verdicts(verdicts)),
            commit_note: props
                .commit_note
                .as_ref()
                // It would distract from the compared entries.
                .filter(|_| props.repair.is_none())
                .map(|note| self.commit_note(note)),
            folded_rows: self.folded_rows(),
            rows,
            span,
            entry: Box::new(move |key, index, room| {
                self.place(&self.props.logs[key], LogIndex(index), room)
            }),
        }
    }

    fn commands(&self, span: &RangeInclusive<u64>) -> TableCommands {
        let props = self.props.clone();
        let texts = self.texts;

        let mut named = self.told_indices();
        named.extend(self.captioned_indices(span));
        named.extend(props.commit_note.iter().map(|note| note.index.0));
        TableCommands {
            named,
            are_kept: props.hidden.has(PicturePart::Terms),
            width: Box::new(move |index, form| command_width(&props, LogIndex(index), form, texts)),
        }
    }

    /// The indices that the decision or the headline is about.
    fn told_indices(&self) -> Vec<u64> {
        let mut indices = Vec::new();
        if let Some(mark) = &self.props.decision {
            indices.extend(mark.spots.iter().filter_map(|spot| Some(spot.index?.0)));
            indices.extend(mark.lost.iter().map(|(index, _)| index.0).take(LOST_MAX));
        }
        if let Some(repair) = &self.props.repair {
            indices.push(repair.prev_log_index.0);
            if let RepairStep::NextTry { rejected } = repair.step {
                indices.push(rejected.0);
            }
        }
        indices.extend(self.props.deletions().map(|(_, first)| first.0));
        indices.extend(&self.props.featured.named);
        indices
    }

    fn captioned_indices(&self, span: &RangeInclusive<u64>) -> Vec<u64> {
        let Some(caption) = &self.props.caption else {
            return Vec::new();
        };
        let newest = span.clone().rev().take(CAPTIONED_MAX);
        let named = newest.filter(|&index| {
            let mut commands = commands_at(&self.props.logs, LogIndex(index), self.texts);
            commands.any(|(words, _)| words.is_named_in(caption))
        });
        named.collect()
    }

    /// While time moves, the headline is the only voice. A card that hides the indices cannot name one.
    fn under_logs(&self) -> Option<UnderLogs> {
        let props = &self.props;
        let hides_indices = props.hidden.has(PicturePart::Indices);
        let mark = props.decision.as_ref().filter(|_| !props.is_playing);
        let mark = mark.filter(|mark| !(hides_indices && mark.names_index()));
        let shows_variables = matches!(props.beside_content(), Some(BesideContent::Variables(_)));

        let has_line = props.has_decisions || props.has_key || props.legend != Html::default();
        has_line.then(|| UnderLogs {
            remedy: props.remedy.clone(),
            decision: mark.map(|mark| self.decision(mark)),
            introduction: self.introduction(),
            key: props
                .has_key
                .then(|| key(&props.logs, shows_variables, self.texts.lang())),
            legend: props.legend.clone(),
        })
    }

    fn commit_note(&self, note: &CommitNote) -> TableNote {
        let lang = self.texts.lang();
        TableNote {
            index: note.index.0,
            term: note.term,
            words: self.names.in_sentence(&note.say(lang), lang),
            brief: note.say_briefly(lang),
        }
    }

    fn column(&self, content: &BesideContent) -> BesideColumn {
        match content {
            BesideContent::Store(stores) => {
                StoreColumn::of(stores, self.props.is_moving, self.texts)
            }
            BesideContent::Timers(timers) => timers.column(self.texts.lang()),
            BesideContent::Variables(columns) => self.variables(columns).tab(),
        }
    }

    fn variables<'a>(&'a self, columns: &'a [VariableColumn]) -> VariableCells<'a> {
        VariableCells {
            columns,
            logs: &self.props.logs,
            names: &self.names,
            texts: self.texts,
        }
    }

    fn play(&self) -> TablePlay {
        let props = &self.props;
        let turning_point = if props.is_at_turning_point {
            self.told_indices()
        } else {
            Vec::new()
        };

        TablePlay {
            is_playing: props.is_playing,
            jump_id: Some(props.jump_id.clone()),
            turning_point,
        }
    }

    fn verdicts(&self, verdicts: &HopVerdicts) -> TableVerdicts {
        let on_why = self.props.on_verdict.clone();
        let key_of = |server| self.position(server);
        TableVerdicts::new(verdicts, key_of, &self.names, on_why, self.texts.lang())
    }

    /// A decision that is one of the verdicts leaves the frames to them, and in a repair of several logs the line too.
    fn decision(&self, mark: &DecisionMark) -> TableDecision {
        let lang = self.texts.lang();
        let verdicts = self.props.verdicts.as_ref();
        let verdicts = verdicts.filter(|verdicts| verdicts.include(mark));
        let caption = verdicts.filter(|_| self.props.repair.is_none());
        let words = caption.and_then(|verdicts| verdicts.caption(lang));

        let spots = mark
            .spots
            .iter()
            .filter(|spot| verdicts.is_none() || spot.index.is_none() && words.is_none())
            .map(|spot| (self.position(spot.server), spot.index.map(|index| index.0)));
        let decision = TableDecision {
            spots: spots.collect(),
            on_why: self.props.on_why.clone(),
            words: self
                .names
                .in_sentence(&words.unwrap_or_else(|| mark.say(lang)), lang),
            overwritten: self.overwritten(mark),
            repair: None,
        };
        let Some(repair) = &self.props.repair else {
            return decision;
        };

        // The follower compares its log with the message. It cannot see the leader's row.
        let follower = self.position(repair.follower);
        TableDecision {
            spots: vec![(follower, Some(repair.prev_log_index.0))],
            repair: Some(TableRepair {
                repair: repair.clone(),
                follower,
                names: [repair.leader, repair.follower].map(|id| self.names.of(id)),
            }),
            ..decision
        }
    }

    /// The first deleted entry whose place another one has taken, and the number of the others.
    fn overwritten(&self, mark: &DecisionMark) -> Html {
        let log = &self.props.logs[self.position(mark.server)].log;
        let mut replaced = mark
            .lost
            .iter()
            .filter(|(index, _)| *index <= log.last_index());
        let first = replaced
            .next()
            .filter(|_| !self.props.has_row_of_deleted(mark.server));
        let Some((index, first)) = first else {
            return Html::default();
        };

        let others = replaced.count();
        html! {
            <>
                { entry::struck_entry(*index, first) }
                if others > 0 { <span>{ format!("+{others}") }</span> }
            </>
        }
    }

    fn rows(&self) -> Vec<TableRow> {
        let props = &self.props;
        let banks = Banks::of(props.logs.len(), &props.groups);
        let shows_partition = !props.hidden.has(PicturePart::Partition);
        if self.props.keeps_rows {
            return self.rows_in_place(&banks, shows_partition);
        }

        let mut rows = Vec::new();
        for (id, has_river) in banks.rows() {
            let is_first = rows.is_empty();
            rows.push(TableRow {
                has_river: has_river && shows_partition,
                ..self.row(&props.logs[self.position(id)], &banks, is_first)
            });
        }
        rows
    }

    /// The rows stay in the order of the servers. If no river can part a group from the others, its rows lie in water.
    fn rows_in_place(&self, banks: &Banks, shows_partition: bool) -> Vec<TableRow> {
        let mut logs = Vec::from_iter(self.props.logs.iter());
        logs.retain(|log| !self.props.folded.contains(log.id));
        let servers = Vec::from_iter(logs.iter().map(|log| log.id));
        let groups = Vec::from_iter(servers.iter().map(|&id| banks.group_of(id)));
        let waters = if shows_partition {
            Waters::between(&servers, &groups)
        } else {
            Waters::default()
        };

        let mut rows = Vec::new();
        let mut above = None;
        for log in logs {
            rows.push(TableRow {
                has_river: above.is_some_and(|above| waters.rivers_below.contains(above)),
                is_in_water: waters.islands.contains(log.id),
                ..self.row(log, banks, above.is_none())
            });
            above = Some(log.id);
        }
        rows
    }

    /// The indices from the end of the shortest snapshot to the last entry or `nextIndex`.
    fn span(&self, rows: &[TableRow]) -> RangeInclusive<u64> {
        let logs = &self.props.logs;
        let first = logs.iter().map(|log| log.log.base().0.0).min();
        let ends = logs.iter().map(|log| log.log.last_index().0);
        let next_indices = rows.iter().filter_map(|row| row.next_index);
        let lost = self
            .props
            .decision
            .iter()
            .flat_map(|mark| &mark.lost)
            .map(|(index, _)| index.0);
        let repair = self.props.repair.iter();
        let sent = repair.map(|repair| repair.prev_log_index.0 + repair.entries.len() as u64);
        let deleted = self
            .props
            .deletions()
            .map(|(former, _)| former.last_index().0);
        let last = ends
            .chain(next_indices)
            .chain(lost)
            .chain(sent)
            .chain(deleted)
            .max();
        first.unwrap_or(0).max(1)..=last.unwrap_or(0)
    }

    fn name_width(&self) -> f64 {
        const PADDING: f64 = 44.0;
        const LETTER: f64 = 10.0;
        let names = self.props.logs.iter().map(|log| self.names.of(log.id));
        let longest = names.map(|name| name.chars().count()).max();
        // A region's name stands under that of its server, in smaller letters.
        let regions = self.props.logs.iter().filter_map(|log| log.region);
        let region = regions.map(|name| width_in_letters(name.as_str())).max();
        let letters = longest.unwrap_or(0).max(region.unwrap_or(0) / 2);
        PADDING + LETTER * letters.clamp(2, 7) as f64
    }

    /// The heading and the width of each column after the logs, in the order of [`Self::notes`].
    fn note_headings(&self) -> Vec<(Html, f64)> {
        let mut headings = Vec::new();
        for column in &self.props.variables {
            headings.push(self.variables(&self.props.variables).card_heading(column));
        }
        headings.extend(self.heading_of_labels());
        if let Some(column) = &self.added {
            headings.push((column.heading.clone(), column.width));
        }
        headings
    }

    /// The numbers of the servers may have gaps.
    fn position(&self, id: NodeId) -> usize {
        self.props.logs.partition_point(|log| log.id < id)
    }

    fn row(&self, log: &LogView, banks: &Banks, is_first: bool) -> TableRow {
        let props = &self.props;
        let key = self.position(log.id);
        let next_index = self.next_index(key);

        // A remark follows everything else that the row shows.
        let awaited = log.awaited.iter().map(|(indices, _)| indices.end - 1);
        let lacks = props
            .suspects
            .index
            .filter(|&index| props.suspects.has_entry(log.id, index));
        let last = awaited
            .chain(next_index)
            .chain(lacks.map(|index| index.0))
            .fold(log.log.last_index().0, u64::max);

        TableRow {
            committed: log.commit.0,
            declared: self.declared(log).map_or(0, |index| index.0),
            next_index,
            counted: self.counted_entry(log.id, banks),
            is_receded: !props.spotlight.includes(log.id) || props.outsiders.contains(log.id),
            snapshot_pairs: log.snapshot_pairs.join(" "),
            remark: self.remark(log).map(|remark| RowRemark {
                remark,
                server: self.names.of(log.id),
                after: last,
            }),
            notes: self.notes(log.id, key),
            ..TableRow::new(
                key,
                RowTerms::OfServer(log.log.clone()),
                self.name(log, is_first),
            )
        }
    }

    fn declared(&self, log: &LogView) -> Option<LogIndex> {
        let props = &self.props;
        let declared = log.last_only_declared(props.committed, props.declared);
        declared.filter(|_| props.marks_conflicts)
    }

    /// The row's `nextIndex`, if a column shows that variable.
    fn next_index(&self, key: usize) -> Option<u64> {
        for column in self.props.shown_variables() {
            if column.variable == Variable::NextIndex
                && let Some(Some(value)) = column.values.get(key)
                && let VariableValue::Index(index) | VariableValue::SentAhead(index, _) = value
            {
                return Some(index.0);
            }
        }
        None
    }

    /// The entry whose copies the table counts on this server's bank. Of several, the highest term wins.
    fn counted_entry(&self, server: NodeId, banks: &Banks) -> Option<(u64, Term)> {
        let bank = banks.group_of(server);
        self.props
            .logs
            .iter()
            .filter(|log| self.counts(log) && bank.contains(log.id))
            .filter_map(|leader| leader.copies)
            .map(|copies| (copies.index.0, copies.term))
            .max_by_key(|&(_, term)| term)
    }

    fn remark(&self, log: &LogView) -> Option<LogRemark> {
        let overwritten = self.first_overwritten(log);
        if overwritten.is_some() && log.has_old_copies {
            Some(remarks::old_copy(self.texts))
        } else if let Some(first) = overwritten {
            let index = first.0 - self.names.index_shift();
            let has_indices = !self.props.hidden.has(PicturePart::Indices);
            Some(remarks::doomed(has_indices.then_some(index), self.texts))
        } else if self.counts(log) {
            Some(remarks::copies(log.copies?, self.texts))
        } else if log.down && matches!(self.props.beside_content(), Some(BesideContent::Store(_))) {
            Some(remarks::kept(log, &self.names, self.texts))
        } else if self.props.is_moving
            && let Some(remark) = remarks::unwritten(log, &self.names, self.texts)
        {
            Some(remark)
        } else if let Some(confirmation) = log.confirmation
            && !self.props.hidden.has(PicturePart::Counts)
        {
            Some(remarks::timed_confirmation(confirmation, self.texts))
        } else {
            self.confirmation(log)
        }
    }

    /// The part of this log in the count of the newest leader whose entry it has.
    fn confirmation(&self, log: &LogView) -> Option<LogRemark> {
        let leaders = self.props.logs.iter().filter(|leader| self.counts(leader));
        let copies = leaders
            .filter_map(|leader| leader.copies)
            .filter(|copies| log.log.covers(copies.index, copies.term))
            .max_by_key(|copies| copies.term)?;
        remarks::confirmation(copies, log.id, self.texts)
    }

    /// The first entry that a newcomer sees is a no-op, so that is explained as soon as it is there.
    fn introduction(&self) -> Option<Html> {
        if !self.props.is_untouched {
            return None;
        }

        let mut entries = self.props.logs.iter().map(|log| log.log.get(LogIndex(1)));
        let words = match entries.find_map(|entry| entry) {
            Some(entry) if entry.payload == Payload::Noop => self.texts.no_op_is(entry.term),
            _ => self.texts.row_is().to_owned(),
        };
        Some(html! { <p class="log-introduction">{ words }</p> })
    }

    fn folded_rows(&self) -> Option<String> {
        let folded = self.props.folded;
        let names = list(folded.iter().map(|id| self.names.of(id)), self.texts.lang());
        (!folded.is_empty()).then(|| self.texts.folded_rows(&names))
    }

    /// The cells after a server's log.
    fn notes(&self, server: NodeId, key: usize) -> Html {
        let mut cells = vec![self.variables(&self.props.variables).row(key)];
        cells.extend(self.label(server));
        if let Some(column) = &self.added {
            cells.extend(column.cells.get(key).cloned());
        }
        Html::from_iter(cells)
    }

    fn first_overwritten(&self, log: &LogView) -> Option<LogIndex> {
        log.first_overwritten.filter(|_| self.props.marks_conflicts)
    }

    /// `true` if the table shows this server's count of copies.
    fn counts(&self, log: &LogView) -> bool {
        log.copies.is_some()
            && !self.props.hidden.has(PicturePart::Counts)
            && self.first_overwritten(log).is_none()
    }

    fn heading_of_labels(&self) -> Option<(Html, f64)> {
        const WIDTH: f64 = 84.0;
        let heading = html! { <span class="visually-hidden">{ self.texts.label() }</span> };
        (!self.props.labels.is_empty()).then_some((heading, WIDTH))
    }

    fn label(&self, server: NodeId) -> Option<Html> {
        let labels = &self.props.labels;
        let label = labels.iter().find(|(id, _)| *id == server);
        let text = label.map_or("", |(_, text)| text);
        (!labels.is_empty()).then(|| html! { <td class="log-label">{ text }</td> })
    }

    /// Selects the server. Tab reaches the first name, and the arrows lead on from there.
    fn name(&self, log: &LogView, is_first: bool) -> Html {
        let id = log.id;
        let state = match (log.down, log.leads, log.is_stranded) {
            (true, ..) => self.texts.down(),
            (_, true, true) => self.texts.stranded(),
            (_, true, false) => self.texts.leads(),
            _ => "",
        };
        let name = self.names.of(id);
        let is_suspect = self.props.suspects.servers.contains(id);
        let class = classes!(
            log.down.then_some("is-down"),
            is_suspect.then_some("suspect")
        );

        let is_selected = self.props.selected == Some(Selection::Node(id));
        let select = move |_| (!is_selected).then_some(Selection::Node(id));
        html! {
            <button type="button" {class} aria-pressed={is_selected.to_string()} title={self.texts.about(&name)}
                tabindex={if is_first { "0" } else { "-1" }} onclick={self.props.on_select.reform(select)}>
                <span class="own-name"><bdi>{ &*name }</bdi></span>
                if log.leads && !log.down {
                    <span class={classes!(log.is_stranded.then_some("hollow"))} aria-hidden="true">{ "★" }</span>
                }
                <span class="visually-hidden">{ " " }{ state }</span>
                if let Some(region) = log.region { <small class="region-name">{ region.to_string() }</small> }
            </button>
        }
    }

    fn place(&self, log: &LogView, index: LogIndex, room: CommandRoom) -> Html {
        let lost = self
            .props
            .decision
            .as_ref()
            .and_then(|mark| mark.lost_at(log.id, index));
        // The line about the decision shows an entry whose place is taken.
        let lost =
            lost.filter(|_| index > log.log.last_index() && !self.props.has_row_of_deleted(log.id));
        let lost = lost.map(|lost| entry::lost_entry(index, lost, room));
        html! { <>{ self.entry(log, index, room) }{ lost }</> }
    }

    fn entry(&self, log: &LogView, index: LogIndex, room: CommandRoom) -> Html {
        let props = &self.props;
        let is_suspect = props.suspects.has_entry(log.id, index);
        let Some(entry) = log.log.get(index) else {
            return self.empty_slot(log, index, room, is_suspect);
        };

        let is_selected = props.selected.and_then(Selection::entry) == Some((log.id, index));
        let is_arriving = props.is_moving && self.is_new(log, index, entry.term);
        let command = room.show(words_in(log, index, self.texts));
        html! {
            <EntryButton node={log.id} {index} index_shift={self.names.index_shift()} entry={entry.clone()}
                state={entry_state(log, index)} conflict={self.conflict(log, index)} {is_suspect}
                is_retry={first_copy(&log.log, index).is_some()} {command} {is_arriving}
                {is_selected} on_select={&props.on_select} texts={self.texts} />
        }
    }

    fn conflict(&self, log: &LogView, index: LogIndex) -> Option<&'static str> {
        if !self.props.marks_conflicts || !log.conflicting.contains(&index.0) {
            None
        } else if log.differing.contains(&index.0) {
            Some(self.texts.differs())
        } else {
            Some(self.texts.follows_conflict())
        }
    }

    /// The place of an entry that the log lacks.
    fn empty_slot(
        &self,
        log: &LogView,
        index: LogIndex,
        room: CommandRoom,
        is_suspect: bool,
    ) -> Html {
        if is_suspect {
            return html! { <span class="slot lacks" /> };
        }
        if let Some((indices, term)) = &log.awaited
            && !self.props.hidden.has(PicturePart::Messages)
            && indices.contains(&index.0)
        {
            let words = self.texts.on_its_way();
            let longest = words.split(' ').map(width_in_letters).max().unwrap_or(0);
            let fits_two_lines =
                room.form.is_stacked() && SMALL_LETTER * longest as f64 <= room.width;
            let words = if room.width >= AWAITED_WIDTH || fits_two_lines {
                words
            } else {
                "…"
            };
            return html! {
                <span class="slot awaited" style={term_style(*term)}>{ words }</span>
            };
        }
        html! {
            if log.log.last_index() == LogIndex::ZERO {
                <span class="slot">if self.props.is_untouched && room.width >= AWAITED_WIDTH { { self.texts.is_empty() } }</span>
            }
        }
    }

    /// `true` if the entry was appended since the last rendering, or may have replaced another one.
    fn is_new(&self, log: &LogView, index: LogIndex, term: Term) -> bool {
        let Some(&(old_last_index, old_last_term)) = self.before.get(self.position(log.id)) else {
            return false;
        };
        index > old_last_index || (old_last_term != log.log.last_term() && term != old_last_term)
    }
}
