//! The strip behind the grabbed bar: the outcome for every time that this timer could have left.

use std::ops::Range;

use flotilla_app::race::{RaceOutcome, StripSegment, TimerLengths};
use flotilla_app::session::view::GripView;
use flotilla_raft::{NodeId, Span};
use flotilla_text::i18n::width_in_letters;
use yew::prelude::*;

use super::texts::TimersTexts;
use super::{NUMBER, TrackScale, millis};
use crate::ui::widgets::text::Decimal;

/// The width of a letter and of a label's padding, in pixels.
const LETTER: f64 = 6.6;
const PADDING: f64 = 4.0;
const HALF_HANDLE: f64 = 12.0;

/// `None` until the strip is ready. The grabbed timer has `time_left`.
pub(super) fn strip(
    grip: &GripView,
    time_left: Span,
    lengths: TimerLengths,
    scale: TrackScale,
    texts: TimersTexts,
) -> Option<Html> {
    let mut bands = Vec::new();
    // The names above the strip have taken the room up to here, in pixels.
    let mut taken = f64::MIN;

    for segment in grip.strip.as_ref()? {
        let (left, right) = edges(segment, lengths, scale);
        let name = name(segment.outcome, texts);
        let width = LETTER * width_in_letters(&name) as f64 + PADDING;
        let fits = width <= (right - left) * scale.width;

        // A split vote is the band to aim at, and is mostly too narrow for its name.
        let middle = (left + right) / 2.0 * scale.width;
        let is_above =
            !fits && segment.outcome == RaceOutcome::SplitVote && middle - width / 2.0 >= taken;
        if is_above {
            taken = middle + width / 2.0;
        }

        let in_full = with_times(segment, &name, lengths, texts);
        let style = format!(
            "left: {}%; right: {}%",
            Decimal(100.0 * left),
            Decimal(100.0 * (1.0 - right))
        );
        let band = left * scale.width..right * scale.width;
        let free = beside_handle(&band, time_left, scale);
        let name_class = classes!(
            is_above.then_some("is-above"),
            (fits && free.end - free.start < width).then_some("is-crowded")
        );
        let free_middle = (free.start.midpoint(free.end) - band.start) / scale.width;
        let name_style = format!("--free: {}cqw", Decimal(100.0 * free_middle));

        bands.push(html! {
            <li class={class(segment.outcome, grip.node)} {style} title={in_full.clone()}>
                <span class="visually-hidden">{ in_full }</span>
                if fits || is_above { <b class={name_class} style={name_style} aria-hidden="true">{ name }</b> }
            </li>
        });
    }
    Some(html! { <ol class="timer-strip" aria-label={texts.strip(grip.node)}>{ for bands }</ol> })
}

/// The widest part of a band that the handle and its field leave free, in pixels. In a low row, the name stands there.
fn beside_handle(band: &Range<f64>, time_left: Span, scale: TrackScale) -> Range<f64> {
    let end = scale.share(time_left) * scale.width;
    let taken = if scale.room_after(time_left) < NUMBER {
        end - NUMBER..end + HALF_HANDLE
    } else {
        end - HALF_HANDLE..end + NUMBER
    };

    let before = band.start..band.end.min(taken.start);
    let after = band.start.max(taken.end)..band.end;
    if before.end - before.start > after.end - after.start {
        before
    } else {
        after
    }
}

/// The ends of a band, as shares of the track.
fn edges(segment: &StripSegment, lengths: TimerLengths, scale: TrackScale) -> (f64, f64) {
    let half = Span(lengths.step.0 / 2);
    let share = |length| scale.share(lengths.left_of(length));
    (
        share(Span(segment.first.0 - half.0)),
        share(segment.last + half),
    )
}

fn class(outcome: RaceOutcome, grabbed: NodeId) -> &'static str {
    match outcome {
        RaceOutcome::Wins(winner) if winner == grabbed => "is-own-win",
        RaceOutcome::Wins(_) | RaceOutcome::Stays(_) => "has-leader",
        RaceOutcome::SplitVote => "is-split",
        RaceOutcome::NoWinner | RaceOutcome::Unknown => "has-no-leader",
    }
}

fn name(outcome: RaceOutcome, texts: TimersTexts) -> String {
    match outcome {
        RaceOutcome::Wins(server) => texts.wins(server),
        RaceOutcome::Stays(server) => texts.stays(server),
        RaceOutcome::SplitVote => texts.split_vote().to_owned(),
        RaceOutcome::NoWinner => texts.no_winner().to_owned(),
        RaceOutcome::Unknown => texts.unknown().to_owned(),
    }
}

fn with_times(
    segment: &StripSegment,
    name: &str,
    lengths: TimerLengths,
    texts: TimersTexts,
) -> String {
    let first = millis(lengths.left_of(segment.first));
    let last = millis(lengths.left_of(segment.last));
    match (segment.first == lengths.min, segment.last == lengths.max) {
        (true, true) => texts.always(name),
        (true, false) => texts.at_most(last, name),
        (false, true) => texts.at_least(first, name),
        (false, false) if first == last => texts.between(&first.to_string(), name),
        (false, false) => texts.between(&format!("{first}–{last}"), name),
    }
}
