//! The four plots at the top of the metrics, the standstills that cross them, and the faults above them.

use std::ops::Range;

use flotilla_app::diagram::lettering::Lettering;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::MetricsView;
use flotilla_explain::wording::Rounded;
use flotilla_raft::{Span, Time};
use flotilla_simulator::metrics::{Bin, Metric, TimedWait};
use flotilla_simulator::scenario::Verb;
use flotilla_text::i18n::{list, paragraph};
use flotilla_timeline::Branch;
use yew::prelude::*;

use super::plots::{MetricPlot, PlotUnit, Scale, growth, leader, line_plot, position};
use super::texts::MetricsTexts;
use crate::ui::views::chart::LabelRow;
use crate::ui::widgets::number::millis;
use crate::ui::widgets::text::{Decimal, at_least};

/// In a shorter time, too few writes end for a steady rate.
const SLICE: Span = Span::from_millis(200);
/// The label of a standstill needs this fraction of the axis.
const LABEL: f64 = 0.14;
/// The pixels that a fault's mark takes beside its name.
const MARK: f64 = 18.0;

/// Returns the plots, read at one bin.
pub(super) fn dashboard(
    view: &MetricsView,
    branch: &Branch,
    bin_index: usize,
    names: &ServerNames,
    has_clients: bool,
    texts: MetricsTexts,
) -> Vec<MetricPlot> {
    let mut rates = Vec::new();
    let mut waits = Vec::new();
    let mut wait = None;
    for slice in slices(view) {
        let bins = &view.bins[slice.clone()];
        let lasted = view.until(slice.end - 1).since(view.begin(slice.start));
        let saved: u32 = bins.iter().map(|bin| bin.saved_writes).sum();
        let longest = longest_wait(bins);
        if slice.contains(&bin_index) {
            wait = wait_reading(view, slice.clone(), bin_index, texts);
        }
        let rate = f64::from(saved) * 1e3 / millis(lasted.max(view.bin()));
        rates.resize(slice.end, Some(rate));
        waits.resize(slice.end, longest.map(|wait| f64::from(wait.micros) / 1e3));
    }
    let lags = Vec::from_iter(view.bins.iter().map(lag));

    let lacked = view
        .bins
        .get(bin_index)
        .and_then(lag)
        .map(|lag| texts.entries(lag as usize));

    let (saved_unit, saved) = if view.has_load {
        (PlotUnit::PerSecond, rates)
    } else {
        (
            PlotUnit::Count,
            view.bins
                .iter()
                .map(|bin| Some(bin.saved_writes.into()))
                .collect(),
        )
    };
    let saved_now = saved.get(bin_index).copied().flatten();
    let saved_now = saved_now.map(|saved| {
        let number = saved_unit.say(saved, texts);
        if view.has_load {
            number
        } else {
            texts.within(&number, &view.bin().rounded_in(texts.lang()))
        }
    });

    let plot = |name: &str, unit: PlotUnit, values, reading: Option<String>| {
        let mut plot = line_plot(view, bin_index, Scale::Linear, unit, &[("", values)], texts);
        name.clone_into(&mut plot.name);
        if let Some(reading) = reading {
            plot.reading = vec![("", reading)];
        }
        plot
    };
    let mut plots = vec![leader(view, branch, bin_index, names, texts)];
    if has_clients {
        plots.push(plot(texts.saved(), saved_unit, saved, saved_now));
        plots.push(plot(texts.wait(), PlotUnit::Millis, waits, wait));
    }
    plots.push(plot(texts.lag(), PlotUnit::Entries, lags, lacked));
    plots
}

fn longest_wait(bins: &[Bin]) -> Option<TimedWait> {
    let waits = bins.iter().filter_map(|bin| Some(bin.operation?.longest));
    waits.reduce(TimedWait::longer)
}

/// The longest wait in a slice, and what a load skipped in it.
fn wait_reading(
    view: &MetricsView,
    slice: Range<usize>,
    bin_index: usize,
    texts: MetricsTexts,
) -> Option<String> {
    let waiting = view.bins[bin_index].value(Metric::Waiting) as usize;
    let wait = match longest_wait(&view.bins[slice.clone()]) {
        Some(wait) => {
            let length = PlotUnit::Millis.say(f64::from(wait.micros) / 1e3, texts);
            Some(at_least(length, wait.is_lower_bound))
        }
        None => (waiting > 0).then(|| texts.without_result(waiting)),
    };

    let skipped = slice.filter_map(|place| growth(view, place, Metric::Skipped));
    let skipped = skipped.sum::<f64>() as usize;
    let skipped = (skipped > 0).then(|| texts.skipped(skipped).replace(' ', "\u{a0}"));
    let parts = Vec::from_iter(wait.into_iter().chain(skipped));
    (!parts.is_empty()).then(|| list(parts, texts.lang()))
}

fn lag(bin: &Bin) -> Option<f64> {
    (bin.value(Metric::Leader) != 0).then_some(bin.lag.into())
}

/// The runs of bins that all stood still, or all did not.
fn phases(view: &MetricsView) -> Vec<Range<usize>> {
    let stood_still = Vec::from_iter((0..view.bins.len()).map(|place| view.stood_still_in(place)));
    let mut phases = Vec::new();
    let mut start = 0;
    for bins in stood_still.chunk_by(|one, next| one == next) {
        phases.push(start..start + bins.len());
        start += bins.len();
    }
    phases
}

/// Joins the bins to slices that do not blur the edges of a standstill. The last slice of a phase takes the rest.
fn slices(view: &MetricsView) -> Vec<Range<usize>> {
    let length = SLICE.0.div_ceil(view.bin().0.max(1)) as usize;
    let mut slices = Vec::new();
    for mut rest in phases(view) {
        while rest.len() > 2 * length {
            slices.push(rest.start..rest.start + length);
            rest.start += length;
        }
        slices.push(rest);
    }
    slices
}

/// Shades the times in which nothing could be committed, and says how long they lasted.
pub(super) fn standstills(view: &MetricsView, texts: MetricsTexts) -> Html {
    let periods = view.standstill_periods.iter();
    let visible = periods.filter(|period| period.start < view.axis && period.end > view.from);
    let exact = Vec::from_iter(visible.cloned());
    if exact.len() > view.bins.len() {
        let phases = phases(view)
            .into_iter()
            .filter(|phase| view.stood_still_in(phase.start));
        return phases
            .map(|phase| {
                shade(
                    view,
                    view.begin(phase.start)..view.until(phase.end - 1),
                    None,
                )
            })
            .collect();
    }

    // A later standstill has the first claim to the room for a label.
    let mut taken_from = f64::INFINITY;
    let shades = exact.into_iter().rev().map(|period| {
        let left = view.part(period.start).max(0.0);
        let mut label = None;
        if left + LABEL <= taken_from {
            taken_from = left;
            let length = PlotUnit::Millis.say(millis(period.end.since(period.start)), texts);
            let is_ongoing = period.end == view.end && view.standstills.ongoing.is_some();
            label = Some(at_least(length, is_ongoing));
        }
        shade(view, period, label)
    });
    shades.collect()
}

fn shade(view: &MetricsView, period: Range<Time>, label: Option<String>) -> Html {
    let style = position(view, period.start.max(view.from), period.end.min(view.axis));
    let is_at_edge = view.part(period.start) > 1.0 - LABEL;
    html! { <div class={classes!("standstill", is_at_edge.then_some("is-at-edge"))} {style}>{ label }</div> }
}

/// Says how long and how often nothing could be committed on the branch, and what its loads skipped.
pub(super) fn summary(view: &MetricsView, texts: MetricsTexts) -> String {
    let total = view.standstills.total.rounded_in(texts.lang());
    let mut sentences = vec![match view.standstills.count {
        _ if !view.has_had_leader => texts.never_led(&total),
        0 => texts.never_stood_still().to_owned(),
        1 => texts.stood_still_once(&total),
        count => texts.stood_still_often(&total, count),
    }];

    if view.has_had_leader && view.standstills.ongoing.is_some() {
        sentences.push(texts.still_stuck().to_owned());
    }
    if view.skipped > 0 {
        sentences.push(texts.skipped_in_all(view.skipped as usize));
    }
    paragraph(sentences, texts.lang())
}

/// Marks the faults and their repairs in two rows of `width` pixels. A name stands whole, or only in the tooltip.
pub(super) fn faults(view: &MetricsView, branch: &Branch, width: f64, texts: MetricsTexts) -> Html {
    let shown = view.from..=view.end.min(view.axis);
    let steps = branch.script().steps.iter();
    let steps = steps.filter(|step| shown.contains(&step.at) && is_fault_or_repair(&step.verb));

    let mut rows = [LabelRow::default(), LabelRow::default()];
    let marks = steps.filter_map(|step| {
        let name = Lettering::plain(step.verb.text(texts.lang()));
        let x = view.part(step.at) * width;
        let room = name.width + MARK;
        let is_at_edge = x + room > width;
        let (left, whole) = if is_at_edge {
            (x - room, format!("{} ▾", name.text))
        } else {
            (x, format!("▾ {}", name.text))
        };

        let mut free_row = |left, room| rows.iter_mut().position(|row| row.take(left, room));
        let (row, text) = match free_row(left, room) {
            Some(row) => (row, whole),
            None => (free_row(x, MARK / 2.0)?, "▾".to_owned()),
        };
        let style = format!("left: {}%; bottom: {row}lh", Decimal(100.0 * view.part(step.at)));
        Some(html! { <span class={classes!(is_at_edge.then_some("is-at-edge"))} {style} title={name.text}>{ text }</span> })
    });
    html! { <div class="metrics-actions">{ for marks }</div> }
}

/// The plots themselves show what the clients do.
fn is_fault_or_repair(verb: &Verb) -> bool {
    verb.is_action()
        && verb.operation().is_none()
        && !matches!(verb, Verb::Retry(_) | Verb::AutoRetry(_) | Verb::Load(_))
}
