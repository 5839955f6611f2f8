//! The decisions of a hop in the table: a frame around each compared entry, and a verdict after each server's log.

use flotilla_app::effect::WhyButton;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{TableColumn, VERDICT_SIGN, VerdictNeeds};
use flotilla_decision::{HopVerdicts, LogRepair, RowVerdict, VerdictKind};
use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, catalogue, labelled, list, width_in_letters};
use yew::prelude::*;

use super::content::TableRow;
use crate::ui::texts::PageTexts;
use crate::ui::widgets::hooks::{length, why_button_id};
use crate::ui::widgets::icon::{CROSS, TICK, UNDO, icon};

/// The widths of a letter in a verdict's word, and in its other texts. `logs/verdict.css` has the sizes of their type.
const WORD_LETTER: f64 = 7.6;
const LETTER: f64 = 6.3;
/// The width before a verdict's words, and the one around its "Why?".
const INDENT: f64 = VERDICT_SIGN + 12.0;
const WHY_MARGIN: f64 = 20.0;
/// The least height of a row with two lines of words.
const TWO_LINES: f64 = 27.0;
/// The height of the row with an earlier verdict. `logs/verdict.css` has the same.
const EARLIER: f64 = 16.0;

catalogue! {
    FrameTexts {
        /// In the place of an entry that a log lacks. At most 5 letters.
        none: "none" as "entry";
    }
}

#[derive(Default)]
pub(crate) struct TableVerdicts {
    rows: Vec<TableVerdict>,
    /// Each has a low row above that of its server.
    earlier: Vec<TableVerdict>,
    frames: Vec<Frame>,
    /// The key of the leader's row, and what its messages ask.
    question: Option<(usize, String)>,
    is_repair: bool,
    /// Takes the event of a verdict. `None` where the place offers no answers.
    on_why: Option<Callback<u64>>,
}

struct TableVerdict {
    key: usize,
    name: String,
    event: u64,
    kind: VerdictKind,
    is_chosen: bool,
    word: String,
    /// The prevLogIndex, if the followers have got different ones.
    field: Option<String>,
    reason: Option<String>,
    /// All of that with the server's name, for a tooltip and a screen reader.
    description: String,
    /// The repair in which the server has deleted entries.
    deletion: Option<LogRepair>,
}

#[derive(Clone, Copy)]
struct Frame {
    key: usize,
    index: u64,
    /// `true` if the server has not compared this entry yet.
    is_coming: bool,
}

/// The parts of the verdicts that have room, from the least to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum VerdictParts {
    Sign,
    Word,
    Reason,
    Why,
}

impl TableVerdicts {
    pub(super) fn new(
        verdicts: &HopVerdicts,
        key_of: impl Fn(NodeId) -> usize,
        names: &ServerNames,
        on_why: Option<Callback<u64>>,
        lang: Lang,
    ) -> Self {
        let mut indices = Vec::from_iter(verdicts.rows.iter().filter_map(RowVerdict::checked));
        indices.dedup();
        let row = |verdict: &RowVerdict| {
            let word = names.in_sentence(&verdict.word(lang), lang);
            let reason = verdict
                .reason(lang)
                .map(|reason| names.in_sentence(&reason, lang));
            let field = verdict.checked().filter(|_| indices.len() > 1);
            let words = list([&word].into_iter().chain(&reason), lang);
            TableVerdict {
                key: key_of(verdict.server),
                name: names.of(verdict.server),
                event: verdict.event,
                kind: verdict.kind,
                is_chosen: verdicts.chosen == Some(verdict.event),
                field: field.map(|(index, _)| format!("prevLogIndex {}", names.index(index))),
                description: labelled(&names.of(verdict.server), &words, lang),
                deletion: verdict.repair.clone().filter(|_| verdict.deletes()),
                word,
                reason,
            }
        };

        let earlier = |verdict: &RowVerdict| TableVerdict {
            word: names.in_sentence(&HopVerdicts::earlier_word(verdict, lang), lang),
            ..row(verdict)
        };

        let mut frames = Vec::new();
        for verdict in &verdicts.rows {
            frames.extend(verdict.spots.iter().filter_map(|spot| {
                Some(Frame {
                    key: key_of(spot.server),
                    index: spot.index?.0,
                    is_coming: verdict.kind == VerdictKind::NextTry,
                })
            }));
        }

        let question = verdicts.question(lang);
        Self {
            rows: verdicts.rows.iter().map(row).collect(),
            earlier: verdicts.earlier.iter().map(earlier).collect(),
            frames,
            question: question.map(|(leader, words)| (key_of(leader), words)),
            is_repair: verdicts.is_repair,
            on_why,
        }
    }

    pub(super) fn needs(&self) -> VerdictNeeds {
        VerdictNeeds {
            framed: self.frames.iter().map(|frame| frame.index).collect(),
            is_repair: self.is_repair,
            are_shown: !self.rows.is_empty(),
            added_rows: self.deletions() + self.earlier.len(),
        }
    }

    pub(super) fn deletions(&self) -> usize {
        let rows = self.rows.iter();
        rows.filter(|verdict| verdict.deletion.is_some()).count()
    }

    pub(super) const fn height_of_earlier(&self) -> f64 {
        EARLIER * self.earlier.len() as f64
    }

    pub(super) fn has_earlier(&self, key: usize) -> bool {
        self.earlier.iter().any(|verdict| verdict.key == key)
    }

    /// The row with a server's earlier verdict. It spans all of the table's `columns`.
    pub(super) fn earlier_row(&self, key: usize, columns: usize, lang: Lang) -> Option<Html> {
        let verdict = self.earlier.iter().find(|verdict| verdict.key == key)?;
        let room = VerdictRoom {
            columns: 0,
            logs_width: 0.0,
            width: 0.0,
            height: EARLIER,
            parts: VerdictParts::Reason,
        };
        Some(html! {
            <tr key={format!("earlier {key}")} class="earlier-row">
                <td key={columns} colspan={columns.to_string()}>{ verdict.draw(room, self.on_why.as_ref(), lang) }</td>
            </tr>
        })
    }

    fn of_row(&self, key: usize) -> Option<&TableVerdict> {
        self.rows.iter().find(|verdict| verdict.key == key)
    }

    /// `true` if the row has a verdict or a frame.
    pub(super) fn involve(&self, key: usize) -> bool {
        self.of_row(key).is_some() || self.frames.iter().any(|frame| frame.key == key)
    }

    pub(super) fn is_chosen(&self, key: usize) -> bool {
        self.of_row(key).is_some_and(|verdict| verdict.is_chosen)
    }

    /// The repair in which the row's server has deleted entries, and the name of that server.
    pub(super) fn deletion(&self, key: usize) -> Option<(&LogRepair, &str)> {
        let verdict = self.of_row(key)?;
        Some((verdict.deletion.as_ref()?, &verdict.name))
    }

    fn frame_at(&self, key: usize, column: &TableColumn) -> Option<Frame> {
        let frames = self.frames.iter().copied();
        frames
            .filter(|frame| frame.key == key && column.indices.contains(&frame.index))
            .min_by_key(|frame| frame.is_coming)
    }

    /// The highest index that has a frame in this row.
    pub(super) fn last_framed(&self, key: usize) -> Option<u64> {
        let frames = self.frames.iter().filter(|frame| frame.key == key);
        frames.map(|frame| frame.index).max()
    }

    /// `true` if both rows have a frame in this column, so that the two merge.
    pub(super) fn joins(&self, keys: [Option<usize>; 2], column: &TableColumn) -> bool {
        keys.into_iter()
            .all(|key| key.and_then(|key| self.frame_at(key, column)).is_some())
    }

    /// The row's frame in a column. `above` and `below` are the keys of the rows that touch it.
    pub(super) fn frame(
        &self,
        row: &TableRow,
        [above, below]: [Option<usize>; 2],
        column: &TableColumn,
        lang: Lang,
    ) -> Option<Html> {
        let frame = self.frame_at(row.key, column)?;
        let class = classes!(
            "verdict-frame",
            frame.is_coming.then_some("is-coming"),
            self.joins([above, Some(row.key)], column)
                .then_some("joins-above"),
            self.joins([Some(row.key), below], column)
                .then_some("joins-below"),
        );

        let none = FrameTexts::new(lang).none();
        let fits = LETTER * (width_in_letters(none) + 1) as f64 <= column.width;
        Some(html! {
            <i {class} aria-hidden="true">
                if frame.index >= row.terms.indices().end { <span>{ if fits { none } else { "–" } }</span> }
            </i>
        })
    }

    /// All verdicts have the same parts. `None` if not even their signs fit into this width and height.
    pub(super) fn fitting_parts(
        &self,
        width: f64,
        height: f64,
        lang: Lang,
    ) -> Option<VerdictParts> {
        let widest = |of: &dyn Fn(&TableVerdict) -> f64| {
            INDENT + self.rows.iter().map(of).fold(0.0, f64::max)
        };
        let word = |verdict: &TableVerdict| WORD_LETTER * width_in_letters(&verdict.word) as f64;
        let small = |text: Option<&str>| {
            text.map_or(0.0, |text| LETTER * (width_in_letters(text) + 1) as f64)
        };
        let reasons = widest(&|verdict| {
            let reason = small(verdict.reason.as_deref());
            if height >= TWO_LINES {
                reason.max(word(verdict) + small(verdict.field.as_deref()))
            } else {
                word(verdict) + reason
            }
        });
        let why = WHY_MARGIN + small(Some(PageTexts::new(lang).why()));

        let parts = [
            (VerdictParts::Why, reasons + why),
            (VerdictParts::Reason, reasons),
            (VerdictParts::Word, widest(&word)),
            (VerdictParts::Sign, VERDICT_SIGN),
        ];
        let (parts, _) = parts
            .into_iter()
            .find(|&(_, needed)| needed <= width + 0.01)?;
        Some(parts)
    }

    /// The words after a log: a verdict, or the leader's question.
    pub(super) fn after_log(&self, key: usize, room: VerdictRoom, lang: Lang) -> Option<Html> {
        if let Some(verdict) = self.of_row(key) {
            return Some(verdict.draw(room, self.on_why.as_ref(), lang));
        }

        let (_, words) = self
            .question
            .as_ref()
            .filter(|(leader, _)| *leader == key)?;
        let lines = if room.height >= TWO_LINES { 1.7 } else { 1.0 };
        let fits = WORD_LETTER * width_in_letters(words) as f64 <= lines * room.width;
        fits.then(|| html! { <p class="remark leader-question">{ words }</p> })
    }
}

/// The place of the verdicts, which is the same in every row.
#[derive(Clone, Copy)]
pub(super) struct VerdictRoom {
    /// The number of columns before it, and their width.
    pub columns: usize,
    pub logs_width: f64,
    pub width: f64,
    pub height: f64,
    pub parts: VerdictParts,
}

impl TableVerdict {
    fn draw(&self, room: VerdictRoom, on_why: Option<&Callback<u64>>, lang: Lang) -> Html {
        let (sign, meaning) = match self.kind {
            VerdictKind::Accepts | VerdictKind::Votes | VerdictKind::WouldVote => {
                (TICK, "says-yes")
            }
            VerdictKind::Rejects | VerdictKind::Refuses => (CROSS, "says-no"),
            VerdictKind::NextTry => (UNDO, "tries-again"),
        };
        let has_two_lines = room.height >= TWO_LINES;
        let has_reason = room.parts >= VerdictParts::Reason;
        let class = classes!(
            "row-verdict",
            meaning,
            has_two_lines.then_some("has-two-lines"),
            (room.parts == VerdictParts::Sign).then_some("has-only-sign")
        );

        let content = html! {
            <>
                <span class="verdict-sign">{ icon(sign) }</span>
                if room.parts >= VerdictParts::Word {
                    <span class="verdict-words">
                        <span>
                            <b>{ &self.word }</b>
                            if has_reason && has_two_lines && let Some(field) = &self.field { <small>{ " " }{ field }</small> }
                        </span>
                        if has_reason && let Some(reason) = &self.reason { <small>{ " " }{ reason }</small> }
                    </span>
                }
            </>
        };
        let title = self.description.clone();
        let Some(on_why) = on_why else {
            return html! { <span {class} role="img" aria-label={title.clone()} {title}>{ content }</span> };
        };

        let event = self.event;
        let why = PageTexts::new(lang).why();
        html! {
            <button type="button" {class} id={why_button_id(WhyButton::Verdict(event))} tabindex="0"
                style={format!("--log-width: {}", length(room.logs_width))}
                aria-label={format!("{title}. {why}")} aria-current={self.is_chosen.then_some("true")} {title}
                onclick={on_why.reform(move |_| event)}>
                { content }
                if room.parts == VerdictParts::Why { <span class="verdict-why">{ why }</span> }
            </button>
        }
    }
}
