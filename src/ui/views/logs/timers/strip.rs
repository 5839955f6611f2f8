//! The strip behind the grabbed bar: the outcome for every time that this timer could have left.

use flotilla_app::race::{RaceOutcome, StripSegment, TimerLengths};
use flotilla_app::session::view::GripView;
use flotilla_raft::{NodeId, Span};
use flotilla_text::i18n::width_in_letters;
use yew::prelude::*;

use super::texts::TimersTexts;
use super::{TrackScale, millis};
use crate::ui::widgets::text::Decimal;

/// The width of a letter and of a label's padding, in pixels.
const LETTER: f64 = 6.6;
const PADDING: f64 = 4.0;

/// `None` until the strip is ready.
pub(super) fn strip(
    grip: &GripView,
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
        bands.push(html! {
            <li class={class(segment.outcome, grip.node)} {style} title={in_full.clone()}>
                <span class="visually-hidden">{ in_full }</span>
                if fits || is_above { <b class={classes!(is_above.then_some("is-above"))} aria-hidden="true">{ name }</b> }
            </li>
        });
    }
    Some(html! { <ol class="timer-strip" aria-label={texts.strip(grip.node)}>{ for bands }</ol> })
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
