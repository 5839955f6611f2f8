//! One entry of a log, as a cell of the table.

use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{CommandWords, EntryForm, Label, LogView, shortened};
use flotilla_explain::wording::ServerGroup;
use flotilla_raft::{Configuration, Entry, LogIndex, NodeId, Payload, Term};
use flotilla_simulator::sim::is_starting_entry;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_text::i18n::{Lang, labelled, list};
use yew::prelude::*;

use super::content::CommandRoom;
use crate::ui::views::logs::texts::{EntryState, LogsTexts};
use crate::ui::widgets::text::command_text;
use crate::ui::widgets::theme::term_style;

/// A longer command may lack room in a narrow table.
const SURE_LETTERS: usize = 12;

/// The command of an entry, and the form of its table.
pub(super) type ShownCommand = (CommandWords, EntryForm);

/// A chip with the term and `x=1`, for the legend.
pub(crate) fn entry_mark(term: Term, state: EntryState) -> Html {
    chip(
        term,
        state,
        Some(&(CommandWords::of_text("x=1"), EntryForm::OneLine)),
    )
}

/// A chip with only the term, as in an exam.
pub(crate) fn term_mark(term: Term) -> Html {
    chip(term, EntryState::STORED, None)
}

/// A write that has no term.
pub(super) fn write_mark(write: &str) -> Html {
    html! { <span class="entry"><span class="entry-mark"><bdi>{ write }</bdi></span></span> }
}

pub(crate) fn entry_chip_of(
    index: LogIndex,
    entry: &Entry<SharedCommand>,
    state: EntryState,
) -> Html {
    let command = words(index, entry).map(|words| (words, EntryForm::OneLine));
    chip(entry.term, state, command.as_ref())
}

/// An entry that takes no press.
pub(super) fn described_entry(
    index: LogIndex,
    entry: &Entry<SharedCommand>,
    state: EntryState,
    room: CommandRoom,
    description: String,
) -> Html {
    let command = room.show(words(index, entry));
    html! {
        <span class="entry" role="img" aria-label={description.clone()} title={description}>
            { chip(entry.term, state, command.as_ref()) }
        </span>
    }
}

/// An entry that its server has just deleted, in its former place.
pub(super) fn lost_entry(index: LogIndex, entry: &Entry<SharedCommand>, room: CommandRoom) -> Html {
    let command = room.show(words(index, entry));
    html! { <span class="overwritten stays">{ chip(entry.term, EntryState::STORED, command.as_ref()) }</span> }
}

/// An overwritten entry in a sentence: its command, or its term if it has none.
pub(super) fn struck_entry(index: LogIndex, entry: &Entry<SharedCommand>) -> Html {
    let name = match words(index, entry) {
        Some(words) => shortened(words.text(), SURE_LETTERS),
        None => entry.term.to_string(),
    };
    html! { <del class="is-lost"><span class="entry-mark" style={term_style(entry.term)}><bdi>{ name }</bdi></span></del> }
}

/// `None` if the command is not known.
pub(super) fn words(index: LogIndex, entry: &Entry<SharedCommand>) -> Option<CommandWords> {
    match &entry.payload {
        _ if is_starting_entry(index, entry) => None,
        Payload::Unknown => None,
        Payload::Command(command) => Some(CommandWords::of_operation(&command.operation)),
        Payload::Noop => Some(CommandWords::of_text(Label::NO_OP)),
        Payload::Configuration(members) => Some(CommandWords::of_text(&members_text(members))),
        Payload::Recorded(command) => Some(CommandWords::of_text(command)),
    }
}

/// An entry is outlined while it is only stored, and filled once its server knows that it is committed.
fn chip(term: Term, state: EntryState, command: Option<&ShownCommand>) -> Html {
    let (form, lines) = match command {
        None => (Some("bare"), ["", ""]),
        Some((words, form)) => (form.is_stacked().then_some("stacked"), words.lines(*form)),
    };
    let class = classes!(
        "entry-mark",
        form,
        (lines[1] == Label::NO_OP).then_some("noop"),
        // Other scripts have wider letters.
        lines
            .iter()
            .any(|line| !line.is_ascii() || line.len() > SURE_LETTERS)
            .then_some("may-not-fit"),
        (!state.durable).then_some("volatile"),
        state.committed.then_some("committed"),
        state.applied.then_some("applied"),
    );

    let lines = lines.into_iter().filter(|line| !line.is_empty());
    html! {
        <span {class} style={term_style(term)} aria-hidden="true">
            <b>{ term.0 }</b>{ for lines.map(|line| html! { <bdi>{ line }</bdi> }) }
        </span>
    }
}

pub(crate) fn entry_state(log: &LogView, index: LogIndex) -> EntryState {
    EntryState {
        durable: index <= log.durable,
        committed: index <= log.commit,
        applied: index <= log.applied,
    }
}

/// Like [`words`], but it names the change that a configuration makes, such as `+S6`.
pub(super) fn words_in(log: &LogView, index: LogIndex, texts: LogsTexts) -> Option<CommandWords> {
    let entry = log.log.get(index)?;
    let Some(after) = entry.configuration() else {
        return words(index, entry);
    };

    let in_log = log.log.configuration_at(LogIndex(index.0 - 1));
    let before = in_log.map_or(log.members_at_start, |(_, before)| before);
    let learners = after.learners().difference(before.members());
    if learners.is_empty() || after.electorate() != before.electorate() {
        let change = Label::of_configuration(&log.log, index, after, log.members_at_start);
        return Some(CommandWords::of_text(&change.text()));
    }
    let names = learners.to_string().replace(' ', "");
    Some(CommandWords::of_text(
        &texts.learners(&names, learners.len()),
    ))
}

pub(crate) fn payload_text(entry: &Entry<SharedCommand>, lang: Lang) -> String {
    match &entry.payload {
        Payload::Noop => Label::NO_OP.to_owned(),
        Payload::Command(command) => command_text(&command.operation, lang),
        Payload::Configuration(members) => members_text(members),
        Payload::Unknown => "?".to_owned(),
        Payload::Recorded(command) => command.to_string(),
    }
}

/// Formats the voters, both sets in a joint configuration, and the learners in brackets.
pub(crate) fn members_text(members: &Configuration) -> String {
    let mut text = ServerGroup(members.voters()).to_string();
    if members.is_joint() {
        text = format!("{} → {text}", ServerGroup(members.outgoing()));
    }
    if !members.learners().is_empty() {
        text.push_str(&format!(" ({})", ServerGroup(members.learners())));
    }
    text
}

/// An entry renders again only when these change.
#[derive(Properties, PartialEq)]
pub(crate) struct EntryButtonProps {
    pub node: NodeId,
    pub index: LogIndex,
    /// The amount by which the index that is written is lower.
    pub index_shift: u64,
    pub entry: Entry<SharedCommand>,
    pub state: EntryState,
    /// The reason why it is drawn in red.
    pub conflict: Option<&'static str>,
    /// `true` if a violation or another finding is about this entry.
    pub is_suspect: bool,
    /// `true` if an earlier entry of the same log has the same request.
    pub is_retry: bool,
    /// `None` if the command is not known, or has no room.
    pub command: Option<ShownCommand>,
    /// `true` if the user has watched the entry arrive, so that it fades into its place.
    pub is_arriving: bool,
    pub is_selected: bool,
    pub on_select: Callback<Option<Selection>>,
    pub texts: LogsTexts,
}

#[component]
pub(crate) fn EntryButton(props: &EntryButtonProps) -> Html {
    let EntryButtonProps {
        node,
        index,
        ref entry,
        state,
        ..
    } = *props;
    let title = describe_entry(props);

    // An entry that takes the place of another one waits until that is struck out.
    let shown = use_mut_ref(|| None::<(Term, Option<ShownCommand>)>);
    let arrival = use_memo(entry.term, |_| {
        props.is_arriving.then(|| shown.borrow().clone())
    });
    shown.replace(Some((entry.term, props.command.clone())));
    let overwritten = (*arrival).clone().flatten();

    let class = classes!(
        "entry",
        arrival.is_some().then_some("lands"),
        props.conflict.map(|_| "differs"),
        props.is_suspect.then_some("suspect"),
    );
    // The text is too short to be read aloud: the title is the button's name.
    html! {
        <button type="button" {class} {title} tabindex="-1" data-entry={format!("{}-{index}", node.number())}
            aria-pressed={props.is_selected.to_string()}
            onclick={props.on_select.reform(move |_| Some(Selection::Entry { node, index }))}>
            { chip(entry.term, state, props.command.as_ref()) }
            if let Some((term, command)) = overwritten { <span class="overwritten">{ chip(term, EntryState::STORED, command.as_ref()) }</span> }
            if props.is_retry { <span class="retry" aria-hidden="true">{ "↻" }</span> }
        </button>
    }
}

/// Lists the entry's index, term and command, and the meaning of each of its marks.
fn describe_entry(props: &EntryButtonProps) -> String {
    let EntryButtonProps {
        index,
        ref entry,
        state,
        texts,
        ..
    } = *props;
    let mut payload = payload_text(entry, texts.lang());
    if let Payload::Configuration(_) = entry.payload {
        payload = labelled(texts.configuration(), &payload, texts.lang());
    }
    let name = texts.entry_of(index.0 - props.index_shift, entry.term.0, &payload);

    let labels = [
        Some(&*name),
        (!state.durable).then(|| texts.only_in_memory()),
        state.committed.then(|| texts.committed()),
        state.applied.then(|| texts.applied()),
        props.conflict,
        props.is_retry.then(|| texts.retry()),
        props.is_suspect.then(|| texts.suspect()),
    ];
    list(labels.iter().flatten(), texts.lang())
}

/// Folded entries. Each sliver has a term, and is filled if the server knows that it is committed.
pub(crate) fn fold_mark(slivers: impl IntoIterator<Item = (Term, bool)>) -> Html {
    html! { <FoldMark slivers={Vec::from_iter(slivers)} /> }
}

#[derive(Properties, PartialEq)]
struct FoldMarkProps {
    slivers: Vec<(Term, bool)>,
}

/// Under a load, a fold grows in every frame, but its slivers stay the same.
#[component]
fn FoldMark(props: &FoldMarkProps) -> Html {
    html! {
        <span class="fold-mark" aria-hidden="true">
            for &(term, is_committed) in &props.slivers {
                <i class={classes!(is_committed.then_some("committed"))} style={term_style(term)} />
            }
        </span>
    }
}

/// A snapshot, in the colour of the term of the snapshot's last entry.
pub(crate) fn snapshot_mark(term: Term, words: String) -> Html {
    let style = term_style(term);
    html! { <span class="snapshot-mark" {style}>{ words }</span> }
}
