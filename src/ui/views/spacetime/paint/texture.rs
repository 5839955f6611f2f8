//! Paints a texture of strokes between the lanes when the messages are too many for lines. Darker
//! strokes mean more messages, and red ones mean lost messages.

use crate::measure::{Measure, Metrics};
use crate::raft::{MessageKind, Time};

use super::DiagramPainter;
use crate::ui::views::spacetime::lanes::Lane;

/// The distance between strokes, and their slant, in pixels.
const APART: f64 = 4.0;
const LEAN: f64 = 6.0;
/// Number of shades.
const STEPS: usize = 6;
/// The alpha of the darkest shade.
const DARKEST: f64 = 0.55;

impl DiagramPainter<'_> {
    pub(crate) fn texture(&self) {
        let columns = self.columns();
        let most = columns.iter().map(|column| column.sent).fold(0.0, f64::max);
        if most <= 0.0 {
            return;
        }
        // The square root keeps a quiet time distinct from a silent one.
        let shade = |rate: f64| ((rate / most).sqrt() * STEPS as f64).ceil() as usize;
        let sent = columns.iter().map(|column| (column.x, shade(column.sent)));
        self.strokes(&self.theme.muted, DARKEST, &sent.collect::<Vec<_>>());
        let lost = columns.iter();
        let lost = lost.map(|column| (column.x + APART / 2.0, shade(column.lost)));
        self.strokes(&self.theme.bad, 1.0, &lost.collect::<Vec<_>>());
    }

    /// Paints one stroke per column, each given as its x and its shade.
    fn strokes(&self, colour: &str, darkest: f64, columns: &[(f64, usize)]) {
        let is_node = |lane: &&Lane| matches!(lane, Lane::Node(_));
        let nodes: Vec<f64> = (self.lanes.all.iter().filter(is_node))
            .filter_map(|&lane| self.lanes.y(lane))
            .collect();
        self.stroke(colour, 1.0);
        for step in 1..=STEPS {
            self.ctx
                .set_global_alpha(darkest * step as f64 / STEPS as f64);
            self.ctx.begin_path();
            for &(x, _) in columns.iter().filter(|&&(_, dark)| dark == step) {
                for (row, pair) in nodes.windows(2).enumerate() {
                    // Alternate the slant, because messages go both ways.
                    let (from, to) = match row % 2 {
                        0 => (pair[0], pair[1]),
                        _ => (pair[1], pair[0]),
                    };
                    self.ctx.move_to(x, from);
                    self.ctx.line_to(x + LEAN, to);
                }
            }
            self.ctx.stroke();
        }
        self.ctx.set_global_alpha(1.0);
    }

    /// Returns the traffic of each visible column, up to the end of the branch.
    fn columns(&self) -> Vec<TrafficColumn> {
        let (lanes, metrics) = (self.lanes, self.branch.metrics());
        let until = lanes.window.until().min(self.end());
        let mut columns = Vec::new();
        let mut x = lanes.x(lanes.window.from.max(0.0)).max(lanes.left());
        while lanes.time(x) < until {
            let cell = |x: f64| Metrics::cell(Time(lanes.time(x).max(0.0) as u64));
            // A column narrower than a cell takes the whole cell's rate.
            let (from, to) = (cell(x), cell(x + APART).max(cell(x) + 1));
            let grown = |measure| f64::from(metrics.grown(measure, from, to));
            let kinds = MessageKind::ALL.into_iter();
            let sent: f64 = kinds.map(|kind| grown(Measure::Sent(kind))).sum();
            let cells = f64::from(to - from);
            columns.push(TrafficColumn {
                x,
                sent: sent / cells,
                lost: grown(Measure::Lost) / cells,
            });
            x += APART;
        }
        columns
    }
}

/// Messages sent and lost per cell of the metrics.
struct TrafficColumn {
    x: f64,
    sent: f64,
    lost: f64,
}
