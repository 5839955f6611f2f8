//! One entry of a log, as a cell of the table.

use yew::prelude::*;

use super::entries::{EntryPlace, name};
use crate::kv::SharedCommand;
use crate::raft::{Configuration, Entry, LogIndex, NodeId, NodeSet, Payload, Term};
use crate::ui::session::view::LogView;
use crate::ui::views::logs::texts::EntryState;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::widgets::text::command_text;
use crate::ui::widgets::theme::term_colour;

/// A longer command gets smaller letters, and may take two lines.
const SHORT_CHARS: usize = 4;

/// A chip with the entry's term.
pub(crate) fn entry_mark(term: Term, state: EntryState) -> Html {
    chip(term, state, term.to_string())
}

/// An entry in the colour of its term: open while it is only stored, full once the server knows that it is committed.
fn chip(term: Term, state: EntryState, text: String) -> Html {
    let is_long = text.chars().count() > SHORT_CHARS;
    let class = classes!(
        "entry-mark",
        is_long.then_some("long"),
        (!state.durable).then_some("volatile"),
        state.committed.then_some("committed"),
        state.applied.then_some("applied"),
    );
    let style = term_colour(term).map(|colour| format!("--entry-term: var(--term-{colour})"));
    // The value of a write tells entries apart, so its key gives way first.
    let parts = text.split_once('=').filter(|_| is_long);
    html! {
        <bdi {class} {style} aria-hidden="true">
            if let Some((key, value)) = parts {
                <span>{ key }</span><span>{ format!("={value}") }</span>
            } else {
                { text.clone() }
            }
        </bdi>
    }
}

pub(crate) fn entry_state(log: &LogView, index: LogIndex) -> EntryState {
    EntryState {
        durable: index <= log.durable,
        committed: index <= log.filled,
        applied: index <= log.applied,
    }
}

pub(crate) fn payload_text(entry: &Entry<SharedCommand>) -> String {
    match &entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Command(command) => command_text(&command.operation),
        Payload::Configuration(members) => members_text(members),
        Payload::Unknown => "?".to_owned(),
        Payload::Recorded(command) => command.to_string(),
    }
}

/// Formats the voters, both sets in a joint configuration, and the learners in brackets.
pub(crate) fn members_text(members: &Configuration) -> String {
    let mut text = match members.is_joint() {
        true => format!(
            "{} → {}",
            nodes_text(members.outgoing()),
            nodes_text(members.voters())
        ),
        false => nodes_text(members.voters()),
    };
    if !members.learners().is_empty() {
        text.push_str(&format!(" ({})", nodes_text(members.learners())));
    }
    text
}

/// Writes three or more consecutive servers as a range: `S1–S4, S6`.
pub(crate) fn nodes_text(nodes: NodeSet) -> String {
    let nodes: Vec<NodeId> = nodes.iter().collect();
    let runs = nodes.chunk_by(|one, next| one.number() + 1 == next.number());
    let texts = runs.map(|run| match run {
        [first, _, .., last] => format!("{first}–{last}"),
        few => {
            let few: Vec<String> = few.iter().map(ToString::to_string).collect();
            few.join(", ")
        }
    });
    texts.collect::<Vec<_>>().join(", ")
}

/// The marks of a server's commit index, and of the leader's match and next index for it: the sign, the name, and the
/// term in the glossary.
pub(crate) fn index_marks(texts: LogsTexts) -> [(&'static str, &'static str, &'static str); 3] {
    [
        ("▲", texts.commit(), "commit-index"),
        ("●", texts.matches(), "match-index"),
        ("▸", texts.next(), "next-index"),
    ]
}

/// Renders those of the [`index_marks`] that are `true`.
pub(crate) fn marks_html(marks: [bool; 3], texts: LogsTexts) -> Html {
    let marks = index_marks(texts)
        .into_iter()
        .zip(marks)
        .filter(|mark| mark.1);
    html! {
        for ((sign, name, term), _) in marks {
            <span class={classes!("belief", term)} role="img" aria-label={name}>{ sign }</span>
        }
    }
}

/// A cell renders again only when these change.
#[derive(Properties, PartialEq)]
pub(crate) struct EntryCellProps {
    pub place: EntryPlace,
    pub entry: Option<Entry<SharedCommand>>,
    pub state: EntryState,
    pub marks: [bool; 3],
    /// `true` if the leader, or else most servers, have another term here.
    pub differs: bool,
    /// `true` if Tab reaches this entry.
    pub is_stop: bool,
    pub is_selected: bool,
    pub texts: LogsTexts,
}

#[component]
pub(crate) fn EntryCell(props: &EntryCellProps) -> Html {
    let (place, state, texts) = (props.place, props.state, props.texts);
    // Only cells with marks are positioned, since each positioned cell is a layer for the browser.
    let class = props.marks.contains(&true).then_some("marked");
    let marks = marks_html(props.marks, texts);
    let Some(entry) = &props.entry else {
        // A missing entry gets no placeholder.
        return html! { <td {class}>{ marks }</td> };
    };
    let command = payload_text(entry);
    let what = match entry.payload {
        Payload::Configuration(_) => &format!("{}: {command}", texts.configuration()),
        _ => &command,
    };
    let mut said = texts.entry(place.1.0, entry.term.0, what, state);
    if props.differs {
        said = format!("{said}, {}", texts.differs());
    }
    let text = match entry.payload {
        Payload::Noop | Payload::Unknown => entry.term.to_string(),
        _ if crate::sim::is_starting_entry(place.1, entry) => entry.term.to_string(),
        _ => command.replacen('←', "=", 1),
    };
    // The text is too short to be read aloud: the title is the button's name.
    html! {
        <td {class}>
            { marks }
            <button type="button" class="entry" title={said} tabindex={if props.is_stop { "0" } else { "-1" }}
                data-entry={name(place)} aria-pressed={props.is_selected.to_string()}>
                { chip(entry.term, state, text) }
            </button>
        </td>
    }
}

/// Stands in place of the entries that a snapshot covers.
pub(crate) fn snapshot_mark(words: String) -> Html {
    html! { <span class="snapshot-mark">{ words }</span> }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn nodes_that_follow_each_other_are_a_range() {
        for (nodes, text) in [
            ([1, 2, 3, 4].as_slice(), "S1–S4"),
            (&[1, 2], "S1, S2"),
            (&[1, 3, 4, 5, 7], "S1, S3–S5, S7"),
            (&[], ""),
        ] {
            let nodes = nodes.iter().copied().filter_map(NodeId::new).collect();
            assert_eq!(nodes_text(nodes), text);
        }
    }
}
