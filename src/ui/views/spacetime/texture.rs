//! Draws a texture of strokes between the lanes when the messages are too many for lines. Darker
//! strokes mean more messages, and red ones mean lost messages.

use flotilla_raft::MessageKind;
use flotilla_simulator::metrics::{Metric, Metrics};

use super::lanes::LaneGeometry;
use crate::ui::views::chart::{NAMES, Viewport};
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::point::Point;

/// The distance between strokes, and their slant, in pixels.
const APART: f64 = 4.0;
const LEAN: f64 = 6.0;
const SHADES: u8 = 6;
/// The alpha of the darkest shade of sent messages.
const DARKEST: f64 = 0.55;

pub(super) fn draw(pen: &Pen, lanes: &LaneGeometry, metrics: &Metrics) {
    let view = lanes.view;
    let theme = pen.theme;
    let end = view.x(view.end).min(view.size.0);
    let places = (0..)
        .map(|column| NAMES + f64::from(column) * APART)
        .take_while(|&x| x < end);
    let columns = Vec::from_iter(places.map(|x| (x, message_rates(metrics, view, x))));

    let most = columns
        .iter()
        .map(|column| column.1[0])
        .fold(f64::EPSILON, f64::max);
    // The square root keeps a quiet time distinct from a silent one.
    let shade_of = |rate: f64| ((rate / most).sqrt() * f64::from(SHADES)).ceil() as u8;

    for (kind, colour, darkest, shift) in [
        (0, &theme.muted, DARKEST, 0.0),
        (1, &theme.bad, 1.0, APART / 2.0),
    ] {
        for shade in 1..=SHADES {
            let mut strokes = Vec::new();
            for &(x, _) in columns
                .iter()
                .filter(|column| shade_of(column.1[kind]) == shade)
            {
                let placed = lanes.order.0.iter().filter_map(|lane| lane.place());
                for row in 1..placed.count() {
                    // Alternate the slant, because messages go both ways.
                    let [from, to] = [row - row % 2, row - 1 + row % 2].map(|row| lanes.y(row));
                    strokes.push([
                        Point::new(x + shift, from),
                        Point::new(x + shift + LEAN, to),
                    ]);
                }
            }

            let alpha = darkest * f64::from(shade) / f64::from(SHADES);
            pen.faint(alpha, &|| _ = pen.segments(&strokes).stroke(colour, 1.0));
        }
    }
}

/// The messages that were sent and lost in the column at `x`, per cell of the metrics.
fn message_rates(metrics: &Metrics, view: &Viewport, x: f64) -> [f64; 2] {
    // A column narrower than a cell takes the whole cell's rate.
    let from = Metrics::cell(view.time(x));
    let to = Metrics::cell(view.time(x + APART)).max(from + 1);

    let rate = |measure| f64::from(metrics.increase(measure, from, to)) / f64::from(to - from);
    let sent = MessageKind::ALL.into_iter().map(Metric::Sent).map(rate);
    [sent.sum(), rate(Metric::Lost)]
}
