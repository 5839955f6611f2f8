//! The note beside a selected message: its kind, its content, and a button that drops it.

use yew::prelude::*;

use super::menu_text::MenuText;
use super::text::{StageText, terms};
use crate::raft::{AppendResult, InstallResult};
use crate::ui::session::view::{Flight, FlightEnd, Freight};
use crate::ui::widgets::dialog::DialogTexts;
use crate::ui::widgets::menu::{focus, place};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::{Lang, use_lang};

/// The greatest height of a note in menu lines, used to keep it inside the figure.
const LINES: usize = 5;

#[derive(Properties, PartialEq)]
pub struct NoteProps {
    pub flight: Flight,
    /// The point of the click.
    pub at: Point,
    /// `true` if the message has since arrived or been lost.
    pub gone: bool,
    /// `None` in a recorded run.
    pub on_drop: Option<Callback<u64>>,
    pub on_close: Callback<()>,
}

#[function_component]
pub fn Note(props: &NoteProps) -> Html {
    let lang = use_lang();
    let close = use_node_ref();
    use_effect_with((close.clone(), props.flight.id), |(close, _)| {
        if let Some(close) = close.cast() {
            focus(&close);
        }
    });
    let flight = &props.flight;
    let id = flight.id;
    // Keep the message visible above the note.
    let at = Point::new(props.at.x + 14.0, props.at.y + 20.0);
    let onclose = props.on_close.reform(|_: MouseEvent| ());
    let onkeydown = {
        let close = props.on_close.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                // Escape must not also end the selection.
                event.stop_propagation();
                close.emit(());
            }
        }
    };
    let ondrop = { props.on_drop.as_ref() }.map(|on_drop| on_drop.reform(move |_: MouseEvent| id));
    // Only messages between servers can be lost.
    let droppable = flight.kind.is_some() && !props.gone && ondrop.is_some();
    html! {
        <div class="stage-note" role="dialog" aria-label={title(flight, lang)} style={place(at, LINES)}
            {onkeydown}>
            <button ref={close} type="button" class="stage-note-close" onclick={onclose}
                aria-label={DialogTexts::new(lang).close()}>{ "×" }</button>
            <p class="stage-note-title">{ title(flight, lang) }</p>
            <p class="stage-note-way">{ way(flight, lang) }</p>
            <p>{ carries(flight, lang) }</p>
            <p class="stage-note-when">
                if props.gone { { MenuText::Gone.get(lang) } } else { { when(flight, lang) } }
            </p>
            if droppable {
                <button type="button" onclick={ondrop} title={MenuText::DropHint.get(lang)}>
                    { MenuText::Drop.get(lang) }
                </button>
            }
        </div>
    }
}

fn title(flight: &Flight, lang: Lang) -> String {
    match (&flight.freight, flight.kind) {
        (_, Some(kind)) => kind.name().to_owned(),
        (
            Freight::Operation {
                answer: Some(_), ..
            },
            None,
        ) => MenuText::Answer.get(lang).to_owned(),
        _ => MenuText::Request.get(lang).to_owned(),
    }
}

fn name(place: FlightEnd, lang: Lang) -> String {
    match place {
        FlightEnd::Node(id) => id.to_string(),
        FlightEnd::Client => StageText::Client.get(lang).to_owned(),
        FlightEnd::Proxy => StageText::Proxy.get(lang).to_owned(),
    }
}

fn way(flight: &Flight, lang: Lang) -> String {
    let way = format!("{} → {}", name(flight.from, lang), name(flight.to, lang));
    if flight.kind.is_none() {
        return way;
    }
    format!("{way}, {} {}", StageText::Term.get(lang), flight.term)
}

fn when(flight: &Flight, lang: Lang) -> String {
    let [sent, arrives] = [MenuText::Sent, MenuText::Arrives].map(|text| text.get(lang));
    format!("{sent} {}, {arrives} {}", flight.sent, flight.arrives)
}

fn carries(flight: &Flight, lang: Lang) -> String {
    let text = |text: MenuText| text.get(lang).to_owned();
    match &flight.freight {
        Freight::RequestVote { pre: false } => text(MenuText::AsksForVote),
        Freight::RequestVote { pre: true } => text(MenuText::AsksForPreVote),
        Freight::Vote { granted: true, .. } => text(MenuText::Granted),
        Freight::Vote { granted: false, .. } => text(MenuText::Refused),
        Freight::TimeoutNow => text(MenuText::CampaignNow),
        Freight::Snapshot {
            last_index,
            bytes: (from, to),
            done,
        } => {
            let [snapshot, bytes, last] =
                [MenuText::SnapshotUpTo, MenuText::Bytes, MenuText::LastPiece].map(text);
            let last = if *done { last } else { String::new() };
            format!("{snapshot} {last_index}, {bytes} {from}–{to}{last}.")
        }
        Freight::SnapshotReply(InstallResult::Received { bytes }) => {
            format!("{} {bytes}.", text(MenuText::BytesReceived))
        }
        Freight::SnapshotReply(InstallResult::Matched { match_index }) => {
            format!("{} {match_index}.", text(MenuText::MatchedUpTo))
        }
        Freight::SnapshotReply(InstallResult::Refused) => text(MenuText::TermOver),
        Freight::Heartbeat => text(MenuText::NoEntries),
        Freight::Entries { chips, count } => {
            let entries = if *count == 1 {
                MenuText::OneEntry
            } else {
                MenuText::Entries
            };
            let first = terms(chips.iter().flatten().map(|chip| chip.term), false);
            let first = if *count > 3 {
                format!("…, {first}")
            } else {
                first
            };
            format!("{count} {} {first}.", text(entries))
        }
        Freight::Appended {
            result: AppendResult::Matched { match_index },
            ..
        } => {
            format!("{} {match_index}.", text(MenuText::MatchedUpTo))
        }
        Freight::Appended {
            result:
                AppendResult::Conflict {
                    prev_log_index,
                    conflict_index,
                    ..
                },
            ..
        } => {
            let back = text(MenuText::GoBackTo);
            format!(
                "{} {prev_log_index}; {back} {conflict_index}.",
                text(MenuText::Conflict)
            )
        }
        Freight::ReadIndex { reply: false } => text(MenuText::AsksReadIndex),
        Freight::ReadIndex { reply: true } => text(MenuText::AnswersReadIndex),
        Freight::Operation { what, .. } => what.to_string(),
    }
}
