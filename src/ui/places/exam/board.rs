//! The logs of a question or an exercise in the table of logs, with their marks and the menus that correct the reading.

use std::ops::RangeInclusive;
use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::exam::AnsweredLogs;
use flotilla_app::session::view::RowTerms;
use flotilla_exam::{EntryId, ExerciseSubject, Fate, Request};
use flotilla_raft::{LogIndex, NodeId, NodeSet};
use flotilla_text::i18n::{labelled, width_in_letters};
use flotilla_typed_logs::{Correction, MAX_ENTRIES};
use yew::prelude::*;

use super::texts::ExamTexts;
use crate::ui::views::logs::content::{TableContent, TableIndices, TableRow};
use crate::ui::views::logs::entry::term_mark;
use crate::ui::views::logs::table::LogTable;
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};

pub(super) const FATES: [Fate; 3] = [Fate::Safe, Fate::Uncertain, Fate::Doomed];

/// The width of a letter and of a row's menu, in pixels.
const LETTER: f64 = 7.4;
const MENU: f64 = 76.0;
const PHONE_MENU: f64 = 44.0;

/// A longer name or caption does not widen its column.
const COLUMN_LETTERS_MAX: usize = 14;
const CAPTION_WIDTH_MIN: f64 = LETTER * 10.0;
/// On a phone, longer logs take the room of "can win". The answers under the table say the same.
const PHONE_ENTRIES_MAX: u64 = 9;

pub(super) struct Board<'a> {
    pub(super) answered: &'a Rc<AnsweredLogs>,
    pub(super) texts: ExamTexts,
    pub(super) shows_winners: bool,
    pub(super) shows_fates: bool,
    /// Names the sender and the receiver.
    pub(super) request: Option<&'a Request>,
    /// The server whose votes are shown.
    pub(super) candidate: Option<NodeId>,
    /// The servers and entries that the reader has chosen or marked.
    pub(super) servers: NodeSet,
    pub(super) entries: &'a [EntryId],
    /// Without its callback, a server or an entry is no button.
    pub(super) on_server: Option<Callback<NodeId>>,
    pub(super) on_entry: Option<Callback<EntryId>>,
    /// The servers and entries that a student got wrong.
    pub(super) mistakes: &'a [ExerciseSubject],
    /// Gets the text of a corrected reading. Without it, the table has no menus.
    pub(super) on_correct: Option<Callback<String>>,
    /// The menus of the rows have no room for a word.
    pub(super) is_phone: bool,
    /// A sheet has many tables, each under its own heading.
    pub(super) is_on_sheet: bool,
}

/// No sign is a tick or a cross, which a student would take for right and wrong.
pub(super) fn fate_sign(fate: Fate) -> Html {
    let sign = match fate {
        Fate::Safe => icon(icon::LOCK),
        Fate::Uncertain => "?".into(),
        Fate::Doomed => icon(icon::BIN),
    };
    html! { <span class={classes!("fate", fate.name())} aria-hidden="true">{ sign }</span> }
}

impl<'a> Board<'a> {
    /// Only the logs.
    pub(super) const fn new(answered: &'a Rc<AnsweredLogs>, texts: ExamTexts) -> Self {
        Self {
            answered,
            texts,
            shows_winners: false,
            shows_fates: false,
            request: None,
            candidate: None,
            servers: NodeSet::EMPTY,
            entries: &[],
            on_server: None,
            on_entry: None,
            mistakes: &[],
            on_correct: None,
            is_phone: false,
            is_on_sheet: false,
        }
    }

    pub(super) fn draw(&self) -> Html {
        let logs = &self.answered.logs;
        let longest = logs.all().iter().map(Vec::len).max().unwrap_or_default();
        let span = logs.first_index().0..=longest as u64;

        // A log that is given by its last entry may have thousands of unknown ones before it.
        let mut rows = Vec::new();
        let mut cells = Vec::new();
        for (key, &id) in logs.order().iter().enumerate() {
            let first = self.known_from(id);
            let known = (first..=logs.log(id).len() as u64).map(|index| self.entry(id, index));
            let first = if logs.unknown().contains(id) {
                u64::MAX
            } else {
                first
            };
            cells.push((first, Vec::from_iter(known)));
            rows.push(self.row(key, id));
        }

        let unknown =
            html! { <span class="exam-unknown" title={self.texts.unknown_entry()}>{ "?" }</span> };
        let entry = move |key: usize, index: u64, _| {
            let (first, known) = &cells[key];
            match index.checked_sub(*first) {
                Some(place) => known.get(place as usize).cloned().unwrap_or_default(),
                None => unknown.clone(),
            }
        };

        let content = TableContent {
            indices: TableIndices {
                marks_differences: true,
                wanted: Vec::from_iter(self.entries.first().map(|entry| entry.index.0)),
                ..TableIndices::default()
            },
            name_width: 16.0 + 1.2 * self.column_width(|id| logs.name(id)).max(26.0),
            note_headings: self.note_headings(span.clone()),
            ..TableContent::new(rows, span, Box::new(entry))
        };
        html! {
            <section class="exam-table tile" aria-label={(!self.is_on_sheet).then(|| self.texts.table())}>
                <LogTable content={ByAddress::new(&Rc::new(content))} />
            </section>
        }
    }

    /// The width in pixels of a column that holds one text for each server.
    fn column_width(&self, text: impl Fn(NodeId) -> String) -> f64 {
        let servers = self.answered.logs.order().iter();
        let widest = servers.map(|&id| width_in_letters(&text(id))).max();
        LETTER * widest.unwrap_or(0).min(COLUMN_LETTERS_MAX) as f64
    }

    /// The heading and the width of the columns for captions and menus.
    fn note_headings(&self, span: RangeInclusive<u64>) -> Vec<(Html, f64)> {
        let heading = html! { <span class="visually-hidden">{ self.texts.about_server() }</span> };
        let mut headings = Vec::new();

        if self.has_captions() {
            // The captions change with the chosen server, and the table must stand still meanwhile.
            let vote_width = self.column_width(|id| self.texts.grants(id));
            let shown_width = self.column_width(|id| self.caption(id));
            let width = vote_width.max(shown_width).max(CAPTION_WIDTH_MIN);
            headings.push((heading.clone(), width));
        }

        if self.on_correct.is_some() {
            let width = if self.is_phone { PHONE_MENU } else { MENU };
            headings.push((Html::from_iter([heading, self.table_menu(span)]), width));
        }
        headings
    }

    fn has_captions(&self) -> bool {
        let logs = &self.answered.logs;
        let is_long = |&id| logs.log(id).len() as u64 >= logs.first_index().0 + PHONE_ENTRIES_MAX;
        let has_room = !self.is_phone || !logs.order().iter().any(is_long);
        self.shows_winners && has_room || self.request.is_some() || !logs.down().is_empty()
    }

    /// Each item costs a reading of its corrected text, so only an open menu has items.
    fn menu(&self, id: String, name: String, corrections: Vec<(Correction, String)>) -> Html {
        let answered = self.answered.clone();
        let has_items = corrections
            .iter()
            .any(|(correction, _)| correction.fits(&answered.logs));
        let Some(on_correct) = self.on_correct.clone().filter(|_| has_items) else {
            return Html::default();
        };

        let items = move || {
            Vec::from_iter(corrections.iter().filter_map(|(correction, name)| {
                let text = correction.apply(&answered.logs)?;
                Some(Item::new(
                    name.clone(),
                    on_correct.reform(move |()| text.clone()),
                ))
            }))
        };
        html! {
            <Dropdown {id} class="quiet" label={name.clone()} panel={menu_panel(name, items)}>
                if self.is_phone { { icon(icon::MORE) } } else { { self.texts.edit() }{ icon(icon::DOWN) } }
            </Dropdown>
        }
    }

    fn table_menu(&self, span: RangeInclusive<u64>) -> Html {
        let texts = self.texts;
        let mut corrections = vec![(Correction::Swap, texts.swap().to_owned())];
        for index in span.take(MAX_ENTRIES) {
            let correction = Correction::LeaveOutColumn(LogIndex(index));
            corrections.push((correction, texts.leave_out_column(index)));
        }
        self.menu(
            "edit-table".to_owned(),
            texts.edit_table().to_owned(),
            corrections,
        )
    }

    fn row_menu(&self, id: NodeId) -> Html {
        let texts = self.texts;
        let name = self.answered.logs.name(id);
        let is_down = self.answered.logs.down().contains(id);
        let corrections = vec![
            (
                Correction::ToggleDown(id),
                if is_down {
                    texts.mark_up(&name)
                } else {
                    texts.mark_down(&name)
                },
            ),
            (Correction::LeaveOutRow(id), texts.leave_out_row(&name)),
            (Correction::TakeAsHeading(id), texts.take_as_heading(&name)),
        ];
        self.menu(format!("edit-row-{id}"), texts.edit_row(&name), corrections)
    }

    fn mistake(&self, subject: ExerciseSubject) -> Html {
        html! { if self.mistakes.contains(&subject) { <small class="exam-mistake" title={self.texts.mistake()}><span class="visually-hidden">{ self.texts.mistake() }</span></small> } }
    }

    fn caption(&self, id: NodeId) -> String {
        let AnsweredLogs { logs, answers, .. } = &**self.answered;
        let texts = self.texts;
        let election = self
            .candidate
            .and_then(|candidate| self.answered.election(candidate))
            .filter(|election| election.candidate != id && !election.voters.is_empty());
        let is_sender = self.request.is_some_and(|request| request.leader == id);
        let is_receiver = self.request.is_some_and(|request| request.follower == id);

        let caption = match election {
            _ if is_sender => texts.sends().to_owned(),
            _ if is_receiver => texts.receives().to_owned(),
            _ if logs.down().contains(id) => texts.down().to_owned(),
            _ if !self.shows_winners => String::new(),
            Some(election) if election.voters.contains(id) => texts.grants(election.candidate),
            Some(election) => texts.refuses(election.candidate),
            None if answers.electable().contains(id) => texts.can_win().to_owned(),
            None => texts.cannot_win().to_owned(),
        };
        logs.with_names(&caption)
    }

    /// The first index with a known entry. Of a partial log, only the last entry is known.
    fn known_from(&self, id: NodeId) -> u64 {
        let logs = &self.answered.logs;
        let last = logs
            .partial()
            .contains(id)
            .then(|| logs.log(id).len() as u64);
        logs.first_index().0.max(last.unwrap_or(0))
    }

    /// Tab reaches the first name, or else the first entry. The arrows lead to the other buttons.
    fn row(&self, key: usize, id: NodeId) -> TableRow {
        let logs = &self.answered.logs;
        let name = logs.name(id);
        let label = logs.label(id).filter(|label| **label != name);
        let name = html! { <><span class="own-name" title={label.map(str::to_owned)}><bdi>{ name }</bdi></span>{ self.mistake(ExerciseSubject::Server(id)) }</> };
        let on_press = self
            .on_server
            .as_ref()
            .map(|on_server| on_server.reform(move |_| id));
        let name = pressable(name, on_press, self.servers.contains(id), key == 0);

        let first = self.known_from(id);
        let terms = logs.log(id).iter().skip(first as usize - 1);
        TableRow {
            notes: html! {
                <>
                    if self.has_captions() { <td class={classes!("exam-caption", logs.down().contains(id).then_some("is-down"))}>{ self.caption(id) }</td> }
                    if self.on_correct.is_some() { <td class="exam-tools">{ self.row_menu(id) }</td> }
                </>
            },
            ..TableRow::new(key, RowTerms::Typed(first, terms.copied().collect()), name)
        }
    }

    fn entry(&self, id: NodeId, index: u64) -> Html {
        let AnsweredLogs { logs, answers, .. } = &**self.answered;
        let texts = self.texts;
        let Some(&term) = logs.log(id).get(index as usize - 1) else {
            return Html::default();
        };
        let entry = EntryId {
            index: LogIndex(index),
            term,
        };

        let fate = self.shows_fates.then(|| answers.fate(entry)).flatten();
        let mut words = texts.entry(entry.index, term);
        if let Some(fate) = fate {
            words = labelled(&words, texts.fate(fate), texts.lang());
        }
        let content = html! {
            <>
                { term_mark(term) }{ for fate.map(fate_sign) }<span class="visually-hidden">{ words }</span>
                { self.mistake(ExerciseSubject::Entry(entry)) }
            </>
        };

        let first_holder = logs
            .order()
            .iter()
            .find(|&&other| logs.log(other).len() as u64 >= index);
        let is_tab_stop = self.on_server.is_none()
            && entry.index == logs.first_index()
            && first_holder == Some(&id);
        let on_press = self
            .on_entry
            .as_ref()
            .map(|on_entry| on_entry.reform(move |_| entry));
        pressable(
            content,
            on_press,
            self.entries.contains(&entry),
            is_tab_stop,
        )
    }
}

fn pressable(
    content: Html,
    onclick: Option<Callback<MouseEvent>>,
    is_pressed: bool,
    is_tab_stop: bool,
) -> Html {
    if onclick.is_none() {
        return html! { <span class={classes!("exam-cell", is_pressed.then_some("is-marked"))}>{ content }</span> };
    }
    html! {
        <button type="button" class="exam-cell" aria-pressed={is_pressed.to_string()}
            tabindex={if is_tab_stop { "0" } else { "-1" }} {onclick}>{ content }</button>
    }
}
