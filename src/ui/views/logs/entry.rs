//! One entry of a log, as a cell of the table.

use yew::prelude::*;

use super::entries::{Chosen, EntryPlace, name};
use crate::kv::SharedCommand;
use crate::raft::{Configuration, Entry, LogIndex, NodeId, NodeSet, Payload, Term};
use crate::ui::session::view::LogView;
use crate::ui::views::logs::texts::EntryState;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::widgets::hooks::Axis;
use crate::ui::widgets::text::command_text;
use crate::ui::widgets::theme;

/// Term 0 has the paper's colour.
fn term_colour(term: Term) -> String {
    match theme::term_colour(term) {
        None => "--entry-term: var(--paper)".to_owned(),
        Some(colour) => format!("--entry-term: var(--term-{colour})"),
    }
}

/// A chip with the entry's term.
pub(crate) fn entry_mark(term: Term, state: EntryState) -> Html {
    chip(term, state, term.to_string())
}

/// An entry in the colour of its term: open while it is only stored, full once the server knows that it is committed.
fn chip(term: Term, state: EntryState, text: String) -> Html {
    let EntryState {
        durable,
        committed,
        applied,
    } = state;
    let class = classes!(
        "entry-mark",
        (!durable).then_some("volatile"),
        committed.then_some("committed"),
        applied.then_some("applied"),
    );
    html! {
        <bdi {class} style={term_colour(term)} aria-hidden="true">{ text }</bdi>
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

/// The server's commit index, and the leader's beliefs about the server.
#[derive(Clone, Copy, PartialEq, Default)]
struct Marks {
    /// `▲` marks the commit index.
    commit: bool,
    /// `●` marks the leader's match index.
    matches: bool,
    /// `▸` marks the leader's next index.
    next: bool,
}

impl Marks {
    fn of(log: &LogView, index: LogIndex, are_shown: bool) -> Self {
        if !are_shown {
            return Self::default();
        }
        let (next, matches) = log.progress.unzip();
        Self {
            commit: !log.down && log.commit == index,
            matches: matches == Some(index),
            next: next == Some(index),
        }
    }

    /// Only cells with marks are positioned, since each positioned cell is a layer for the browser.
    fn class(self) -> Option<&'static str> {
        (self.commit || self.matches || self.next).then_some("marked")
    }

    fn html(self, texts: LogsTexts) -> Html {
        let mark = |here: bool, class: &'static str, sign: &str, word: &'static str| {
            here.then(|| {
                html! { <span {class} role="img" aria-label={word}>{ sign }</span> }
            })
        };
        html! {
            <>
                { for mark(self.matches, "belief match", "●", texts.matches()) }
                { for mark(self.next, "belief next", "▸", texts.next()) }
                { for mark(self.commit, "belief commit", "▲", texts.commit()) }
            </>
        }
    }
}

/// `usual` is the term that the leader has at the index, or else most servers.
pub(crate) fn entry_cell(
    log: &LogView,
    (index, usual): (LogIndex, Option<Term>),
    chosen: Chosen,
    has_marks: bool,
    texts: LogsTexts,
) -> Html {
    let entry = log.log.get(index);
    let place = (log.id, index);
    html! {
        <EntryCell key={name(place)} {place} entry={entry.cloned()} state={entry_state(log, index)}
            marks={Marks::of(log, index, has_marks)}
            differs={entry.zip(usual).is_some_and(|(entry, usual)| usual != entry.term)}
            is_stop={chosen.stop == Some(place)} is_selected={chosen.selected == Some(place)} {texts} />
    }
}

/// A cell renders again only when these change.
#[derive(Properties, PartialEq)]
struct EntryCellProps {
    place: EntryPlace,
    entry: Option<Entry<SharedCommand>>,
    state: EntryState,
    marks: Marks,
    differs: bool,
    is_stop: bool,
    is_selected: bool,
    texts: LogsTexts,
}

#[component]
fn EntryCell(props: &EntryCellProps) -> Html {
    let &EntryCellProps {
        place,
        state,
        differs,
        texts,
        ..
    } = props;
    let class = props.marks.class();
    let marks = props.marks.html(texts);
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
    if differs {
        said = format!("{said}, {}", texts.differs());
    }
    let text = match entry.payload {
        Payload::Noop | Payload::Unknown => entry.term.to_string(),
        _ if crate::sim::is_starting_entry(place.1, entry) => entry.term.to_string(),
        _ => short(command).replacen('←', "=", 1),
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

/// Shortens the key of a write, so that the value fits the column.
fn short(mut command: String) -> String {
    const FIT: usize = 5;
    if let Some(arrow) = command.find('←') {
        let [key, value] = [&command[..arrow], &command[arrow..]].map(|text| text.chars().count());
        if key > 1 && key + value > FIT {
            let room = FIT.saturating_sub(value + 1);
            let cut = command.char_indices().nth(room).map_or(0, |(at, _)| at);
            command.replace_range(cut..arrow, "…");
        }
    }
    command
}

/// Stands in place of the entries that a snapshot covers.
pub(crate) fn snapshot_mark(words: String) -> Html {
    html! { <span class="snapshot-mark">{ words }</span> }
}

/// One cell for the `covered` rendered indices of the log's snapshot.
pub(crate) fn snapshot_cell(
    log: &LogView,
    covered: usize,
    axis: Axis,
    has_marks: bool,
    texts: LogsTexts,
) -> Html {
    let (base, _) = log.log.base();
    let range = match base.0 {
        1 => "1".to_owned(),
        last => format!("1–{last}"),
    };
    let said = format!("{range} {}", texts.snapshot());
    let span = |along| (axis == along).then(|| covered.to_string());
    html! {
        <td key={format!("snapshot {}", log.id)} class="marked snapshot" colspan={span(Axis::Across)}
            rowspan={span(Axis::Down)} title={said}>
            { Marks::of(log, base, has_marks).html(texts) }
            { snapshot_mark(range) }
            <span class="visually-hidden">{ texts.snapshot() }</span>
        </td>
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn of_a_write_one_sees_the_value() {
        for (command, seen) in [
            ("pet←1", "pet←1"),
            ("pet←42", "p…←42"),
            ("color←blue", "…←blue"),
            ("x←a long value", "x←a long value"),
            ("del color", "del color"),
        ] {
            assert_eq!(short(command.to_owned()), seen);
        }
    }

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
