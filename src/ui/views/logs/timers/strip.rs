//! The strip above the bars: the outcome for every length of the grabbed timer.

use flotilla_app::race::{RaceOutcome, StripSegment, TimerLengths};
use flotilla_app::session::view::{TimerState, TimersView};
use flotilla_raft::{NodeId, Span, Time};
use flotilla_text::i18n::width_in_letters;
use yew::prelude::*;

use super::TrackScale;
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

impl PlacedSegment {
    fn class(&self, grabbed: NodeId) -> &'static str {
        match self.outcome {
            RaceOutcome::Wins(winner) if winner == grabbed => "is-own-win",
            RaceOutcome::Wins(_) | RaceOutcome::Stays(_) => "has-leader",
            RaceOutcome::SplitVote => "is-split",
            RaceOutcome::NoWinner | RaceOutcome::Unknown => "has-no-leader",
        }
    }

    fn style(&self) -> String {
        format!(
            "left: {}%; right: {}%",
            Decimal(100.0 * self.left),
            Decimal(100.0 * (1.0 - self.right))
        )
    }
}

/// The grabbed server and its segments. `None` until its strip is ready.
fn placed_segments(
    view: &TimersView,
    scale: &TrackScale,
    texts: TimersTexts,
) -> Option<(NodeId, Vec<PlacedSegment>)> {
    let grip = view.grip.as_ref()?;
    let row = view.rows.iter().find(|row| row.id == grip.node)?;
    let TimerState::Runs(timer) = row.state else {
        return None;
    };

    let segments = grip.strip.as_ref()?.iter();
    let placed = segments.map(|segment| place(segment, timer.lengths, scale, texts));
    Some((grip.node, placed.collect()))
}

/// The strip without words, behind the grabbed bar. It shows whose strip it is, and where the handle has to go.
pub(super) fn bands(view: &TimersView, scale: &TrackScale, texts: TimersTexts) -> Option<Html> {
    let (grabbed, placed) = placed_segments(view, scale, texts)?;
    Some(html! {
        <span class="timer-bands" aria-hidden="true">
            for segment in &placed { <i class={segment.class(grabbed)} style={segment.style()} /> }
        </span>
    })
}

pub(super) fn strip(view: &TimersView, scale: &TrackScale, texts: TimersTexts) -> Option<Html> {
    let (grabbed, placed) = placed_segments(view, scale, texts)?;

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

        let [in_full, _] = &segment.labels;
        items.push(html! {
            <li class={segment.class(grabbed)} style={segment.style()} title={in_full.clone()}>
                <span class="visually-hidden">{ in_full }</span>
                if let Some(lent) = lent { <b aria-hidden="true">{ "← " }{ lent }</b> }
                if let Some(label) = label { <span aria-hidden="true">{ label }</span> }
            </li>
        });
    }
    Some(html! { <ol class="timer-strip" aria-label={texts.strip(grabbed)}>{ for items }</ol> })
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
    scale: &TrackScale,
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
