//! Makes the plots from the bins, each with its reading at one bin.

use Scale::{Linear, Logarithmic};
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{LeaderPeriod, MetricsView};
use flotilla_raft::{MessageKind, Time};
use flotilla_simulator::metrics::{Bin, Metric, Percentiles, Total};
use flotilla_text::i18n::{Lang, list, with_decimal_sign};
use flotilla_timeline::Branch;
use yew::prelude::*;

use super::texts::MetricsTexts;
use crate::ui::texts::field_terms::term_of;
use crate::ui::widgets::text::{Decimal, at_least, count_text, round_up};
use crate::ui::widgets::theme::term_colour;

/// The side of a plot's view box, which the style sheet stretches.
const SIDE: f64 = 10_000.0;
/// A band narrower than this fraction of the axis gets no label.
const WORDS: f64 = 0.05;
/// The classes of a plot's first and second line.
const STYLES: [&str; 2] = ["solid", "dashed"];

#[derive(Default)]
pub(crate) struct MetricPlot {
    pub(super) name: String,
    /// A term of the glossary.
    term: Option<&'static str>,
    /// The name and value of each line. A single line has an empty name.
    pub(super) reading: Vec<(&'static str, String)>,
    /// The value at the top of the vertical axis, if the plot has one.
    top: String,
    drawn: Html,
    pub(crate) is_of_messages: bool,
}

impl MetricPlot {
    /// Returns the reading as a sentence for a screen reader.
    pub(crate) fn spoken(&self, texts: MetricsTexts) -> String {
        let each = self
            .reading
            .iter()
            .map(|(key, value)| format!("{key} {value}").trim().to_owned());
        texts.spoken_values(&self.name, &list(each, texts.lang()))
    }

    pub(crate) fn html(self) -> Html {
        html! {
            <div class="plot">
                <p class="plot-head">
                    <span data-term={self.term}>{ self.name }</span>
                    <span>
                        for ((key, value), style) in self.reading.into_iter().zip(STYLES) {
                            if !key.is_empty() { <span class={classes!("plot-key", style)}>{ key }</span> }
                            <b class="plot-value">{ value }</b>{ " " }
                        }
                    </span>
                </p>
                <span class="plot-range">{ self.top }</span>
                { self.drawn }
            </div>
        }
    }
}

pub(super) struct PlotLine {
    /// Empty for the only line of a plot.
    name: &'static str,
    /// One for each bin.
    pub(super) values: Vec<Option<f64>>,
    /// `true` if each value holds at the end of its bin, and `false` if it sums up the whole bin.
    is_of_moments: bool,
}

impl PlotLine {
    pub(super) fn of_intervals(
        name: &'static str,
        view: &MetricsView,
        value: impl Fn(&Bin) -> Option<f64>,
    ) -> Self {
        Self {
            name,
            values: view.bins.iter().map(value).collect(),
            is_of_moments: false,
        }
    }

    pub(super) fn of_moments(
        name: &'static str,
        view: &MetricsView,
        value: impl Fn(&Bin) -> Option<f64>,
    ) -> Self {
        Self {
            is_of_moments: true,
            ..Self::of_intervals(name, view, value)
        }
    }
}

/// Returns the plots below the dashboard, read at one bin.
pub(crate) fn plots(view: &MetricsView, bin_index: usize, texts: MetricsTexts) -> Vec<MetricPlot> {
    let plot = |name: &str, term, scale, unit, lines: &[PlotLine]| MetricPlot {
        name: name.to_owned(),
        term,
        ..line_plot(view, bin_index, scale, unit, lines, texts)
    };

    let commit = latency_lines(view, |bin| bin.commit, texts);
    let operation = latency_lines(view, |bin| bin.operation, texts);
    let mut operation = plot(
        texts.operation(),
        None,
        Logarithmic,
        PlotUnit::Millis,
        &operation,
    );
    if let Some(read) = view.bins[bin_index].operation {
        for ((_, value), wait) in operation.reading.iter_mut().zip([read.p50, read.p99]) {
            *value = at_least(value.clone(), wait.is_lower_bound);
        }
    }

    let waiting = level_line(view, "", Metric::Waiting);
    let committed = |bin: &Bin| bin.increase(Metric::Committed);
    let (committed_name, committed_unit, committed) = if view.has_load {
        (
            texts.committed(),
            PlotUnit::PerSecond,
            rate_line(view, committed),
        )
    } else {
        (
            texts.total(Total::Committed),
            PlotUnit::Entries,
            PlotLine::of_intervals("", view, |bin| Some(committed(bin).into())),
        )
    };
    let mut plots = vec![
        plot(
            texts.commit(),
            Some("committed"),
            Logarithmic,
            PlotUnit::Millis,
            &commit,
        ),
        operation,
        plot(texts.waiting(), None, Linear, PlotUnit::Count, &[waiting]),
        plot(
            committed_name,
            Some("committed"),
            Linear,
            committed_unit,
            &[committed],
        ),
    ];

    for (name, term, metric) in message_metrics(texts) {
        if view.bins.last().is_some_and(|bin| bin.value(metric) > 0) {
            plots.push(MetricPlot {
                is_of_messages: true,
                ..plot(
                    &name,
                    term,
                    Linear,
                    PlotUnit::PerSecond,
                    &[rate_line(view, |bin| bin.increase(metric))],
                )
            });
        }
    }

    let lengths = [
        level_line(view, texts.longest(), Metric::LongestLog),
        level_line(view, texts.shortest(), Metric::ShortestLog),
    ];
    plots.push(plot(
        texts.logs(),
        Some("log"),
        Linear,
        PlotUnit::Entries,
        &lengths,
    ));
    plots
}

/// The counts of messages, each with its name and its term in the glossary.
fn message_metrics(texts: MetricsTexts) -> Vec<(String, Option<&'static str>, Metric)> {
    let mut metrics = Vec::new();
    for kind in MessageKind::ALL {
        let term = term_of(kind.name());
        metrics.push((texts.messages(kind), term, Metric::Sent(kind)));
    }
    metrics.push((texts.lost().to_owned(), None, Metric::Lost));
    metrics
}

/// The median and the 99th percentile, in milliseconds.
fn latency_lines(
    view: &MetricsView,
    latency_of: fn(&Bin) -> Option<Percentiles>,
    texts: MetricsTexts,
) -> [PlotLine; 2] {
    let median = |bin: &Bin| Some(f64::from(latency_of(bin)?.p50.micros) / 1e3);
    let p99 = |bin: &Bin| Some(f64::from(latency_of(bin)?.p99.micros) / 1e3);
    [
        PlotLine::of_intervals(texts.median(), view, median),
        PlotLine::of_intervals(texts.p99(), view, p99),
    ]
}

fn level_line(view: &MetricsView, name: &'static str, metric: Metric) -> PlotLine {
    PlotLine::of_moments(name, view, |bin| Some(bin.value(metric).into()))
}

/// The line of a count per second.
pub(super) fn rate_line(view: &MetricsView, count: impl Fn(&Bin) -> u32) -> PlotLine {
    let bins = view.bins.iter().enumerate();
    PlotLine {
        name: "",
        values: bins
            .map(|(place, bin)| view.per_second(place, count(bin)))
            .collect(),
        is_of_moments: false,
    }
}

pub(super) fn line_plot(
    view: &MetricsView,
    bin_index: usize,
    scale: Scale,
    unit: PlotUnit,
    lines: &[PlotLine],
    texts: MetricsTexts,
) -> MetricPlot {
    let highest = lines
        .iter()
        .flat_map(|line| &line.values)
        .flatten()
        .copied()
        .fold(1.0, f64::max);
    let top = scale.top(highest) as f64;

    let mut reading = Vec::new();
    for PlotLine { name, values, .. } in lines {
        let value = values[bin_index].map(|value| number_text(value, texts.lang()));
        reading.push((*name, value.unwrap_or_else(|| "–".to_owned())));
    }

    MetricPlot {
        reading,
        top: unit.say(top, texts),
        drawn: html! {
            <svg class="plot-area" viewBox={format!("0 0 {SIDE} {SIDE}")} preserveAspectRatio="none" aria-hidden="true">
                for (line, style) in lines.iter().zip(STYLES) { <path class={style} d={path(view, line, scale, top)} /> }
            </svg>
        },
        ..MetricPlot::default()
    }
}

/// Returns a path with a step over each bin, or with a point at its end, and with gaps for missing values. Saved
/// pictures read this form of path data.
fn path(view: &MetricsView, line: &PlotLine, scale: Scale, top: f64) -> String {
    let mut path = String::new();
    let mut start = 'M';
    for (bin_index, value) in line.values.iter().enumerate() {
        if let Some(value) = *value {
            let until = view.until(bin_index);
            let begin = if line.is_of_moments {
                until
            } else {
                view.begin(bin_index)
            };
            let parts = [
                view.part(begin),
                view.part(until),
                1.0 - scale.part(value, top),
            ];
            let [left, right, y] = parts.map(|part| (part * SIDE) as i32);
            path += &format!("{start}{left},{y} {right},{y}");
        }
        start = if value.is_some() { ' ' } else { 'M' };
    }
    path
}

/// Keeps one decimal below 100, and none above.
fn number_text(value: f64, lang: Lang) -> String {
    let number = match value {
        value if value >= 1_000.0 => count_text(value.round() as u64),
        value if value >= 100.0 => Decimal(value.round()).to_string(),
        value => Decimal((value * 10.0).round() / 10.0).to_string(),
    };
    with_decimal_sign(number, lang)
}

#[derive(Clone, Copy)]
pub(super) enum PlotUnit {
    Count,
    Millis,
    PerSecond,
    Entries,
}

impl PlotUnit {
    pub(super) fn say(self, value: f64, texts: MetricsTexts) -> String {
        match self {
            Self::Count => number_text(value, texts.lang()),
            Self::Millis => format!("{}\u{a0}ms", count_text(value.round() as u64)),
            Self::PerSecond => texts.per_second(&number_text(value, texts.lang())),
            Self::Entries => texts.entries(value as usize),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scale {
    /// Starts at 0.
    Linear,
    /// Starts at 1. Suits values that are mostly small and sometimes large.
    Logarithmic,
}

impl Scale {
    /// The height of `value` on an axis that ends at `top`, from 0 to 1.
    fn part(self, value: f64, top: f64) -> f64 {
        match self {
            Linear => value / top,
            Logarithmic => value.max(1.0).log(top),
        }
    }

    /// Rounds `value` up for the top of the axis.
    fn top(self, value: f64) -> u64 {
        match self {
            Linear => round_up(value),
            Logarithmic => 10_u64.pow((round_up(value) - 1).max(1).ilog10() + 1),
        }
    }
}

/// Returns the CSS position of a range of time.
pub(crate) fn position(view: &MetricsView, begin: Time, until: Time) -> String {
    let [left, right] = [begin, until].map(|at| 100.0 * view.part(at));
    format!(
        "left: {}%; width: {}%",
        Decimal(left),
        Decimal(right - left)
    )
}

pub(super) fn leader(
    view: &MetricsView,
    branch: &Branch,
    bin_index: usize,
    names: &ServerNames,
    texts: MetricsTexts,
) -> MetricPlot {
    let label = |period: &LeaderPeriod| texts.leads(&names.of(period.leader), period.term);
    let reading = match view.leader(bin_index) {
        Some(period) => label(&period),
        None => texts.nobody().to_owned(),
    };

    let bands = view.leaders(branch).into_iter().filter_map(|period| {
        let times = &period.times;
        let colour = term_colour(period.term)?;
        let position = position(view, times.start, times.end);
        Some(html! {
            <span class="plot-band" style={format!("{position}; background: var(--term-{colour})")}>
                if view.part(times.end) - view.part(times.start) > WORDS { { label(&period) } }
            </span>
        })
    });
    MetricPlot {
        name: texts.leader().to_owned(),
        term: Some("leader"),
        reading: vec![("", reading)],
        drawn: html! { <div class="plot-bands">{ for bands }</div> },
        ..MetricPlot::default()
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn plot_top_rounds_up() {
        let values = [0.0, 1.0, 1.5, 19.0, 501.0];
        assert_eq!(values.map(|it| Linear.top(it)), [1, 1, 2, 20, 1_000]);
        assert_eq!(
            values.map(|it| Logarithmic.top(it)),
            [10, 10, 10, 100, 1_000]
        );
    }

    #[test]
    fn numbers_show_only_significant_digits() {
        for (value, text) in [
            (0.0, "0"),
            (12.34, "12.3"),
            (123.4, "123"),
            (1_234.0, "1\u{202f}234"),
        ] {
            assert_eq!(number_text(value, Lang::English), text);
        }
    }
}
