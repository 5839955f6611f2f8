//! Makes the metrics of the shown branch. They are rebuilt after a change, and a few times a second
//! while playing.

use std::rc::Rc;

use flotilla_raft::{MessageKind, Time};
use flotilla_simulator::metrics::{
    BinnedMetrics, CELL, LastBin, Metric, Metrics, Total, totals_csv,
};
use flotilla_simulator::scenario::Verb;
use flotilla_timeline::{BranchId, Moment, Timeline};

use crate::session::view::MetricsView;

/// Time between two updates of the metrics while playing.
const SHOWN_MS: f64 = 200.0;
/// The approximate maximum number of bins in a plot.
const BINS: u64 = 80;
/// The cells of a bin in which a usual load has enough writes for a steady rate.
const STEADY_WIDTH: u32 = 10;
/// A plot of a load has narrower bins only if it would otherwise have fewer than about so many.
const FEWEST_BINS: u64 = 25;

#[derive(Default)]
pub(crate) struct MetricsCache {
    plot: Option<(BranchId, BinnedMetrics)>,
    /// The zoomed range, or `None` for the whole branch.
    within: Option<(Time, Time)>,
    view: Option<(MetricsKey, f64, Rc<MetricsView>)>,
}

/// The branch, its end, the playhead, the times at the edges, and the precision of the last bin.
type MetricsKey = (BranchId, Moment, Moment, (Time, Time), LastBin);

impl MetricsCache {
    pub(crate) const fn within(&self) -> Option<(Time, Time)> {
        self.within
    }

    pub(crate) const fn zoom(&mut self, within: Option<(Time, Time)>) {
        self.within = within;
    }

    /// Returns the current view, and `true` if bins remain to be counted. `now` is the wall time in ms.
    pub(crate) fn view(
        &mut self,
        timeline: &Timeline,
        axis: Time,
        playing: bool,
        now: f64,
    ) -> (Rc<MetricsView>, bool) {
        let branch = timeline.branch();
        if self.within.is_some_and(|(from, _)| from > branch.end().at) {
            // The user switched to a branch that ends before the range.
            self.within = None;
        }

        let edges = self.within.unwrap_or((Time::ZERO, axis));
        let last_bin = if playing {
            LastBin::Near
        } else {
            LastBin::Exact
        };
        let key = (
            branch.id(),
            branch.end(),
            timeline.moment(),
            edges,
            last_bin,
        );

        if let Some((cached_key, cached_at, view)) = &self.view
            && view.complete
        {
            let (.., cached_edges, _) = *cached_key;
            let is_recent = playing && cached_edges == edges && now - cached_at < SHOWN_MS;
            if *cached_key == key || is_recent {
                return (view.clone(), false);
            }
        }

        let plot = match self.plot.take() {
            Some((id, plot)) if id == branch.id() => plot,
            _ => BinnedMetrics::default(),
        };
        let (_, plot) = self.plot.insert((branch.id(), plot));

        let end = branch.end().at;
        let cells = Metrics::cell(edges.0)..=Metrics::cell(edges.1);
        let bin_edges = branch
            .metrics()
            .bin_edges(cells, bin_width(timeline, edges), end);
        let complete = plot.make(branch.metrics(), &bin_edges, end, last_bin);

        let whole = self.within.is_none();
        let view = Rc::new(metrics_view(timeline, plot, edges, whole, complete));
        self.view = Some((key, now, view.clone()));
        (view, !complete)
    }
}

fn metrics_view(
    timeline: &Timeline,
    plot: &BinnedMetrics,
    (from, axis): (Time, Time),
    whole: bool,
    complete: bool,
) -> MetricsView {
    let run = timeline.run();
    let world = run.world();
    let tallies = run.tallies();
    let metrics = timeline.branch().metrics();
    let end = timeline.branch().end().at;
    let stood_still = timeline.time_without_commits();

    MetricsView {
        bins: plot.bins().to_vec(),
        from,
        whole,
        usual_bin: CELL * bin_width(timeline, (from, axis)).into(),
        end,
        axis,
        has_load: has_load(timeline),
        complete,
        totals: Total::ALL
            .into_iter()
            .map(|total| tallies.total(world, total))
            .collect(),
        traffic: MessageKind::ALL
            .into_iter()
            .map(|kind| (kind, tallies.traffic(kind)))
            .collect(),
        all: tallies.all_traffic(),
        stood_still,
        standstills: metrics.standstills(end),
        standstill_periods: metrics.standstill_periods(end).collect(),
        has_had_leader: metrics.has_had_leader(),
        skipped: metrics.at(Metric::Skipped, Metrics::cell(end)),
        now: world.now(),
        csv: totals_csv(world, tallies, stood_still).into(),
    }
}

fn has_load(timeline: &Timeline) -> bool {
    let mut steps = timeline.run().script().steps.iter();
    steps.any(|step| matches!(step.verb, Verb::Load(_)))
}

/// The cells of a usual bin between these times.
fn bin_width(timeline: &Timeline, (from, until): (Time, Time)) -> u32 {
    let axis = Time(until.since(from).as_micros());
    let mut narrowest = timeline.branch().metrics().resolution(Metrics::cell(from));
    if has_load(timeline) {
        narrowest = narrowest.max(width(axis, FEWEST_BINS).min(STEADY_WIDTH));
    }
    width(axis, BINS).max(narrowest)
}

/// Returns the cells per bin that give at most so many bins: 1, 2 or 5 times a power of ten.
fn width(axis: Time, bins: u64) -> u32 {
    let cells = u64::from(Metrics::cell(axis)) + 1;
    let mut unit = 1;
    loop {
        let round = [1, 2, 5].map(|of| of * unit);
        if let Some(&width) = round.iter().find(|&&width| cells.div_ceil(width) <= bins) {
            return u32::try_from(width).unwrap_or(u32::MAX);
        }
        unit *= 10;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_number_of_bins() {
        for (seconds, cells) in [(0, 1), (1, 1), (3, 2), (60, 50), (3_600, 5_000)] {
            assert_eq!(width(Time(seconds * 1_000_000), BINS), cells);
        }
    }
}
