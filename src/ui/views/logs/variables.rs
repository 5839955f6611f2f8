//! Figure 2's variables as columns of the table: all of them in the tab *Variables*, or those that a card adds.

use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{BesideNeeds, GUTTER, LogView, VariableColumn, VariableValue};
use flotilla_simulator::scenario::lesson::Variable;
use flotilla_text::i18n::width_in_letters;
use yew::prelude::*;

use super::beside::{BesideCells, BesideColumn, BesideLine, BesideTab};
use super::entry::members_text;
use super::texts::LogsTexts;
use crate::ui::widgets::theme::term_style;

/// The width of a letter in a heading, in a value, and under a value, in pixels.
const HEADING_LETTER: f64 = 6.0;
const VALUE_LETTER: f64 = 7.8;
const DISK_LETTER: f64 = 5.8;
const PADDING: f64 = 6.0;
/// The further width of a column that a card adds.
const CARD_PADDING: f64 = 8.0;
/// The width that the name of a group claims for each letter. The name may overhang its columns a little.
const GROUP_LETTER: f64 = 5.5;

/// Figure 2's three kinds of state.
#[derive(Clone, Copy, PartialEq)]
enum StateGroup {
    Persistent,
    Volatile,
    VolatileOnLeaders,
}

impl StateGroup {
    /// `None` for the fields of a message.
    const fn of(variable: Variable) -> Option<Self> {
        match variable {
            Variable::CurrentTerm | Variable::VotedFor => Some(Self::Persistent),
            Variable::CommitIndex => Some(Self::Volatile),
            Variable::MatchIndex | Variable::NextIndex => Some(Self::VolatileOnLeaders),
            Variable::PrevLogIndex | Variable::PrevLogTerm | Variable::Configuration => None,
        }
    }
}

pub(super) struct VariableCells<'a> {
    pub columns: &'a [VariableColumn],
    pub logs: &'a [LogView],
    pub names: &'a ServerNames,
    pub texts: LogsTexts,
}

impl VariableCells<'_> {
    /// The tab *Variables*. Its columns share any further width evenly.
    pub(super) fn tab(&self) -> BesideColumn {
        let mut groups = Vec::new();
        let mut headings = Vec::new();
        let group = |column: &VariableColumn| StateGroup::of(column.variable);
        for columns in self.columns.chunk_by(|one, next| group(one) == group(next)) {
            let name = self.group_name(&columns[0]);
            let share = GROUP_LETTER * width_in_letters(&name) as f64 / columns.len() as f64;
            let own = columns.iter().map(|column| self.heading(column));
            headings.extend(own.map(|(heading, width)| (heading, width.max(share))));
            groups.push((name, columns.len()));
        }

        let rows = Vec::from_iter((0..self.logs.len()).map(|key| self.row(key)));
        let least: f64 = headings.iter().map(|(_, width)| width).sum();
        let cells = move |width: f64, _| {
            let further = (width - least) / headings.len() as f64;
            let widened = headings
                .iter()
                .map(|(heading, own)| (heading.clone(), own + further));
            BesideCells {
                headings: widened.collect(),
                rows: rows.clone(),
                arrows: Vec::new(),
            }
        };

        BesideColumn {
            needs: BesideNeeds {
                tab: BesideTab::Variables.id(),
                least,
                whole: least,
                wished: least,
                most: 1.9 * least,
                leaves: GUTTER,
            },
            groups,
            cells: Box::new(cells),
            line: self.sent_ahead_line(),
        }
    }

    fn group_name(&self, column: &VariableColumn) -> String {
        let texts = self.texts;
        match (StateGroup::of(column.variable), column.leader) {
            (Some(StateGroup::Persistent), _) => texts.on_disk().to_owned(),
            (Some(StateGroup::Volatile), _) => texts.in_memory().to_owned(),
            (Some(StateGroup::VolatileOnLeaders), None) => texts.no_leader().to_owned(),
            (Some(StateGroup::VolatileOnLeaders), Some(leader)) => {
                texts.view_of(&self.names.of(leader))
            }
            (None, _) => String::new(),
        }
    }

    fn sent_ahead_line(&self) -> Option<BesideLine> {
        let mut values = self.columns.iter().flat_map(|column| &column.values);
        let has_sent_ahead =
            values.any(|value| matches!(value, Some(VariableValue::SentAhead(..))));
        has_sent_ahead.then(|| BesideLine {
            words: html! { <small class="sent-ahead">{ self.texts.sent_ahead() }</small> },
            is_urgent: false,
        })
    }

    /// The heading and the width of a column that a card adds.
    pub(super) fn card_heading(&self, column: &VariableColumn) -> (Html, f64) {
        let (heading, width) = self.heading(column);
        (heading, width + CARD_PADDING)
    }

    /// The paper's name stands in two lines, such as `commit` above `Index`.
    fn heading(&self, column: &VariableColumn) -> (Html, f64) {
        let name = column.variable.name();
        let (upper, lower) = name.split_at(name.rfind(char::is_uppercase).unwrap_or(name.len()));
        let glossary_term = match column.variable {
            Variable::CommitIndex => Some("commit-index"),
            Variable::MatchIndex => Some("match-index"),
            Variable::NextIndex => Some("next-index"),
            Variable::Configuration => Some("configuration"),
            _ => None,
        };

        let values = column.values.iter();
        let longest = values.map(|&value| self.text(value).chars().count()).max();
        let heading_width = HEADING_LETTER * upper.len().max(lower.len()) as f64;
        let mut width = PADDING + heading_width.max(VALUE_LETTER * longest.unwrap_or(0) as f64);
        if StateGroup::of(column.variable) == Some(StateGroup::Persistent) {
            // The value on the disk comes and goes, and must move no column.
            width = width.max(DISK_LETTER * width_in_letters(&self.texts.disk_has("S3")) as f64);
        }
        (
            html! { <span data-term={glossary_term}>{ upper }<wbr />{ lower }</span> },
            width,
        )
    }

    /// The cells of the server at this position.
    pub(super) fn row(&self, key: usize) -> Html {
        let log = &self.logs[key];
        let cells = self.columns.iter().map(|column| {
            let text = self.text(column.values.get(key).copied().flatten());
            let on_disk = self.other_on_disk(column.variable, log);
            html! { <td class="log-note">{ with_older_value(text.into(), on_disk, log, self.texts) }</td> }
        });
        Html::from_iter(cells)
    }

    /// The value that the disk still has, while that of the variable is only in memory.
    fn other_on_disk(&self, variable: Variable, log: &LogView) -> Option<String> {
        if variable == Variable::CurrentTerm {
            Some(log.older_term()?.to_string())
        } else if variable == Variable::VotedFor {
            Some(self.text(log.older_vote()?.map(VariableValue::Server)))
        } else {
            None
        }
    }

    fn text(&self, value: Option<VariableValue>) -> String {
        match value {
            None => "–".to_owned(),
            Some(VariableValue::Index(index)) => self.names.index(index).to_string(),
            Some(VariableValue::SentAhead(index, ahead)) => {
                format!("{} +{ahead}", self.names.index(index))
            }
            Some(VariableValue::Term(term)) => term.to_string(),
            Some(VariableValue::Server(id)) => self.names.of(id),
            Some(VariableValue::Members(members)) => members_text(&members),
        }
    }
}

/// Hatches a value that is only in memory, and adds the one that the disk still has.
pub(crate) fn with_older_value(
    value: Html,
    on_disk: Option<String>,
    log: &LogView,
    texts: LogsTexts,
) -> Html {
    let Some(on_disk) = on_disk else {
        return value;
    };
    html! {
        <span class="unwritten-value" style={term_style(log.hard_state.current_term)} title={texts.only_in_memory()}>
            { value }{ " " }<small>{ texts.disk_has(&on_disk) }</small>
        </span>
    }
}
