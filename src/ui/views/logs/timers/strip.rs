//! The strip above the bars: the outcome for every length of the grabbed timer.

use flotilla_app::race::{RaceOutcome, StripSegment, TimerLengths};
use flotilla_app::session::view::{TimerState, TimersView};
use flotilla_raft::{Span, Time};
use flotilla_text::i18n::width_in_letters;
use yew::prelude::*;

use super::Scale;
use super::texts::TimersTexts;
use crate::ui::widgets::text::Decimal;

/// The width of a letter and of a label's padding, in pixels.
const LETTER: f64 = 6.6;
const PADDING: f64 = 4.0;

/// A segment on the track.
struct PlacedSegment {
    outcome: RaceOutcome,
    /// Shares of the track.
    left: f64,
    right: f64,
    /// With its lengths, and without them.
    labels: [String; 2],
}

/// `None` unless a timer is grabbed, and its strip is ready.
pub(super) fn strip(view: &TimersView, scale: &Scale, texts: TimersTexts) -> Option<Html> {
    let grip = view.grip.as_ref()?;
    let row = view.rows.iter().find(|row| row.id == grip.node)?;
    let TimerState::Runs(timer) = row.state else {
        return None;
    };

    let segments = grip.strip.as_ref()?.iter();
    let placed = segments.map(|segment| place(segment, timer.lengths, scale, texts));
    let placed = Vec::from_iter(placed);

    let mut items = Vec::new();
    let mut unnamed_band = None;
    for segment in &placed {
        let mut room = (segment.right - segment.left) * scale.width;
        // A band is too narrow for its name, so the next segment lends it some room.
        let [_, own_name] = &segment.labels;
        let lent = unnamed_band.take().and_then(|band| {
            let room = room - 2.0 * LETTER;
            fitting(band, room - width(own_name)).or(fitting(band, room))
        });
        room -= lent.map_or(0.0, |lent| width(lent) + 2.0 * LETTER);
        let label = fitting(segment, room);
        if label.is_none() && segment.outcome == RaceOutcome::SplitVote {
            unnamed_band = Some(segment);
        }

        let class = match segment.outcome {
            RaceOutcome::Wins(winner) if winner == grip.node => "is-own-win",
            RaceOutcome::Wins(_) | RaceOutcome::Stays(_) => "has-leader",
            RaceOutcome::SplitVote => "is-split",
            RaceOutcome::NoWinner | RaceOutcome::Unknown => "has-no-leader",
        };
        let style = format!(
            "left: {}%; right: {}%",
            Decimal(100.0 * segment.left),
            Decimal(100.0 * (1.0 - segment.right))
        );
        let [in_full, _] = &segment.labels;
        items.push(html! {
            <li {class} {style} title={in_full.clone()}>
                <span class="visually-hidden">{ in_full }</span>
                if let Some(lent) = lent { <b aria-hidden="true">{ "← " }{ lent }</b> }
                if let Some(label) = label { <span aria-hidden="true">{ label }</span> }
            </li>
        });
    }
    Some(html! { <ol class="timer-strip" aria-label={texts.strip(grip.node)}>{ for items }</ol> })
}

fn width(label: &str) -> f64 {
    LETTER * width_in_letters(label) as f64 + PADDING
}

fn fitting(segment: &PlacedSegment, room: f64) -> Option<&String> {
    segment.labels.iter().find(|label| width(label) <= room)
}

fn place(
    segment: &StripSegment,
    lengths: TimerLengths,
    scale: &Scale,
    texts: TimersTexts,
) -> PlacedSegment {
    let name = match segment.outcome {
        RaceOutcome::Wins(server) => texts.wins(server),
        RaceOutcome::Stays(server) => texts.stays(server),
        RaceOutcome::SplitVote => texts.split_vote().to_owned(),
        RaceOutcome::NoWinner => texts.no_winner().to_owned(),
        RaceOutcome::Unknown => texts.unknown().to_owned(),
    };
    let first = segment.first.0 / 1_000;
    let last = segment.last.0 / 1_000;
    let in_full = match (segment.first == lengths.min, segment.last == lengths.max) {
        (true, true) => texts.always(&name),
        (true, false) => texts.at_most(last, &name),
        (false, true) => texts.at_least(first, &name),
        (false, false) if first == last => texts.between(&first.to_string(), &name),
        (false, false) => texts.between(&format!("{first}–{last}"), &name),
    };

    let half = lengths.step.0 / 2;
    let share = |Time(at)| scale.share(at as f64);
    PlacedSegment {
        outcome: segment.outcome,
        left: share(lengths.end_of(Span(segment.first.0 - half))),
        right: share(lengths.end_of(Span(segment.last.0 + half))),
        labels: [in_full, name],
    }
}
