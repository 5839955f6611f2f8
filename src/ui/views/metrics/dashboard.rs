//! The four plots at the top of the metrics, the standstills that cross them, and the faults above them.

use std::ops::Range;

use flotilla_app::diagram::lettering::Lettering;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::MetricsView;
use flotilla_explain::wording::Rounded;
use flotilla_raft::{Span, Time};
use flotilla_simulator::metrics::{Bin, Metric, Percentiles};
use flotilla_simulator::scenario::Verb;
use flotilla_text::i18n::{list, paragraph};
use flotilla_timeline::Branch;
use yew::prelude::*;

use super::plots::{MetricPlot, PlotLine, PlotUnit, Scale, leader, line_plot, position, rate_line};
use super::texts::MetricsTexts;
use crate::ui::views::chart::LabelRow;
use crate::ui::widgets::number::millis;
use crate::ui::widgets::text::{Decimal, at_least};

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
    let plot = |name: &str, unit: PlotUnit, line: PlotLine, reading: Option<String>| {
        let mut plot = line_plot(view, bin_index, Scale::Linear, unit, &[line], texts);
        name.clone_into(&mut plot.name);
        if let Some(reading) = reading {
            plot.reading = vec![("", reading)];
        }
        plot
    };
    let bin = &view.bins[bin_index];
    let mut plots = vec![leader(view, branch, bin_index, names, texts)];

    if has_clients && view.has_load {
        let unit = PlotUnit::PerSecond;
        let rates = rate_line(view, |bin| bin.saved_writes);
        let reading = rates.values[bin_index].map(|rate| unit.say(rate, texts));
        plots.push(plot(texts.saved(), unit, rates, reading));
    } else if has_clients {
        let unit = PlotUnit::Count;
        let counts = PlotLine::of_intervals("", view, |bin| Some(bin.saved_writes.into()));
        let length = view.length(bin_index).rounded_in(texts.lang());
        let reading = texts.within(&unit.say(bin.saved_writes.into(), texts), &length);
        plots.push(plot(texts.saved(), unit, counts, Some(reading)));
    }

    if has_clients {
        let waits = PlotLine::of_intervals("", view, |bin| {
            Some(f64::from(bin.operation?.longest.micros) / 1e3)
        });
        plots.push(plot(
            texts.wait(),
            PlotUnit::Millis,
            waits,
            wait_reading(bin, texts),
        ));
    }

    let lacked = lag(bin).map(|lag| texts.entries(lag as usize));
    let lags = PlotLine::of_moments("", view, lag);
    plots.push(plot(texts.lag(), PlotUnit::Entries, lags, lacked));
    plots
}

/// The longest wait in a bin, and the operations that a short wait would hide.
fn wait_reading(bin: &Bin, texts: MetricsTexts) -> Option<String> {
    let mut parts = Vec::new();
    let waiting = bin.value(Metric::Waiting) as usize;
    if let Some(Percentiles { longest, .. }) = bin.operation {
        let length = PlotUnit::Millis.say(f64::from(longest.micros) / 1e3, texts);
        parts.push(at_least(length, longest.is_lower_bound));
    } else if waiting > 0 {
        parts.push(texts.without_result(waiting));
    }

    if let failed @ 1.. = bin.increase(Metric::Failed) {
        parts.push(texts.failed(failed as usize).replace(' ', "\u{a0}"));
    }
    if let skipped @ 1.. = bin.increase(Metric::Skipped) {
        parts.push(texts.skipped(skipped as usize).replace(' ', "\u{a0}"));
    }
    (!parts.is_empty()).then(|| list(parts, texts.lang()))
}

fn lag(bin: &Bin) -> Option<f64> {
    (bin.value(Metric::Leader) != 0).then_some(bin.lag.into())
}

/// Shades the standstills, and says how long they lasted.
pub(super) fn standstills(view: &MetricsView, texts: MetricsTexts) -> Html {
    let periods = view.standstill_periods.iter();
    let visible = periods.filter(|period| period.start < view.axis && period.end > view.from);
    let visible = Vec::from_iter(visible.cloned());
    if visible.len() > view.bins.len() {
        return (0..view.bins.len())
            .map(|place| share_shade(view, place))
            .collect();
    }

    // A later standstill has the first claim to the room for a label.
    let mut taken_from = f64::INFINITY;
    let shades = visible.into_iter().rev().map(|period| {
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

/// One shade for all standstills in a bin, as wide as they are together.
fn share_shade(view: &MetricsView, place: usize) -> Html {
    let begin = view.begin(place);
    match view.stood_still_in(place) {
        Span::ZERO => Html::default(),
        length => shade(view, begin..begin + length, None),
    }
}

fn shade(view: &MetricsView, period: Range<Time>, label: Option<String>) -> Html {
    let style = position(view, period.start.max(view.from), period.end.min(view.axis));
    let is_at_edge = view.part(period.start) > 1.0 - LABEL;
    html! { <div class={classes!("standstill", is_at_edge.then_some("is-at-edge"))} {style}>{ label }</div> }
}

/// Says how long and how often the branch stood still, and what its loads skipped.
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
