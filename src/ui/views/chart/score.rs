//! Draws a chart for a saved picture. The whole run continues in rows, like a musical score.

use std::ops::Range;
use std::rc::Rc;

use flotilla_app::diagram::axis::EventAxis;
use flotilla_app::diagram::window::AxisWindow;
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_timeline::Timeline;

use super::{Chart, DURATIONS, LABEL_FONT, NAMES, Viewport};
use crate::ui::widgets::pen::{Anchor, Pen};
use crate::ui::widgets::picture::{DiagramExtent, LastRows};
use crate::ui::widgets::point::Point;

/// At this width in pixels, the words are still legible across a printed page.
pub(crate) const ROW_WIDTH: f64 = 1_000.0;
/// The height of all rows. It leaves a bitmap at least one pixel for each of the drawing.
const HEIGHT_MAX: f64 = 3_800.0;
/// The height of the times above a row.
const HEADING: f64 = 32.0;
/// The least distance of a word from the ends of its row.
const CLEARANCE: f64 = 12.0;

/// Draws the picture of a chart that the screen shows in `shown`.
pub(super) fn draw(
    chart: &mut dyn Chart,
    shown: &Viewport,
    timeline: &Timeline,
    pen: &Pen,
    extent: DiagramExtent,
) -> Option<LastRows> {
    let mut view = Viewport {
        scrolled: 0.0,
        hovered: None,
        cursor: None,
        selected: None,
        playing: false,
        hides_playhead: extent != DiagramExtent::InSeries,
        ..shown.clone()
    };
    pen.omit_cut_texts();
    if let Some(gap) = chart.gap(&view, timeline) {
        pen.write_at(
            Anchor::Start,
            gap,
            Point::new(0.0, -12.0),
            LABEL_FONT,
            &pen.theme.ink,
        );
    }

    if extent != DiagramExtent::WholeRun {
        while chart.lay_out(&mut view, timeline) {}
        view.size.1 = view.size.1.max(chart.height(&view, timeline));
        chart.draw(&view, timeline, pen);
        return None;
    }

    // Whatever the screen shows, time is folded: only then does each event have room for its words.
    view.size.0 = NAMES + ROW_WIDTH;
    view.spaced = Some(AxisWindow {
        width: ROW_WIDTH,
        wanted: Some(view.playhead_key()),
        ..AxisWindow::default()
    });
    chart.lay_out(&mut view, timeline);
    view.size.1 = chart.height_in_score(&view, timeline);

    let score = DiagramScore { view, pen };
    let from = chart.draw_score(&score, timeline);
    (from > Time::ZERO).then(|| LastRows {
        rows_max: score.rows_max(),
        from,
        until: score.until(),
    })
}

/// Its methods draw the last rows that fit. They return the time before which something is left out, or zero.
pub(crate) struct DiagramScore<'a> {
    view: Viewport,
    pub pen: &'a Pen<'a>,
}

impl DiagramScore<'_> {
    pub fn rows_max(&self) -> usize {
        ((HEIGHT_MAX / (HEADING + self.view.size.1)) as usize).max(1)
    }

    pub const fn until(&self) -> Time {
        self.view.playhead_key().at
    }

    /// Each row has one of these parts of the axis.
    pub fn on_axis(
        &self,
        axis: &Rc<EventAxis>,
        rows: &[Range<f64>],
        draw: &dyn Fn(&Viewport),
    ) -> Time {
        let first = rows.len().saturating_sub(self.rows_max());
        for (index, row) in rows[first..].iter().enumerate() {
            self.draw_row(index, &self.window_on(axis, row), draw);
        }
        if first == 0 {
            Time::ZERO
        } else {
            axis.time(rows[first].start)
        }
    }

    /// Breaks the axis that the chart has laid out around the playhead.
    pub(super) fn between_words(
        &self,
        timeline: &Timeline,
        draw: &dyn Fn(&Viewport, &Pen),
    ) -> Time {
        let axis = &self.view.spaced.clone().unwrap_or_default().axis;
        let width = axis.width() + CLEARANCE;
        let whole = self.window_on(axis, &(0.0..width));
        let mut texts = self.pen.rehearse(&|pen| draw(&whole, pen)).texts;
        // The duration of a band moves away from an edge by itself.
        texts.retain(|text| text.middle().y < whole.size.1 - DURATIONS);
        let words = texts.iter().map(|text| text.grown(CLEARANCE));
        let words =
            Vec::from_iter(words.map(|text| text.min.x - whole.left()..text.max.x - whole.left()));

        let rests = Vec::from_iter(axis.bands().iter().map(|band| band.x.end + 4.0));
        let from = self.on_axis(axis, &break_rows(&words, &rests, width), &|row| {
            draw(row, self.pen)
        });

        // The axis of a long history lacks its first operations.
        let begin = axis.time(0.0);
        let first_call = timeline
            .run()
            .world()
            .operations()
            .get(0)
            .and_then(|record| record.began);
        if first_call.is_some_and(|call| call < begin) {
            from.max(begin)
        } else {
            from
        }
    }

    fn window_on(&self, axis: &Rc<EventAxis>, part: &Range<f64>) -> Viewport {
        let width = part.end - part.start;
        Viewport {
            size: (self.view.left() + width, self.view.size.1),
            spaced: Some(AxisWindow {
                axis: axis.clone(),
                left: part.start,
                width,
                ..AxisWindow::default()
            }),
            ..self.view.clone()
        }
    }

    fn draw_row(&self, index: usize, row: &Viewport, draw: &dyn Fn(&Viewport)) {
        let pen = self.pen;
        let top = Point::new(0.0, index as f64 * (HEADING + row.size.1));
        let [from, until] = [row.left(), row.size.0].map(|x| row.time(x).rounded_in(row.lang));
        let at = top.moved(0.0, HEADING - 10.0);
        pen.write_at(
            Anchor::Start,
            &format!("{from} – {until}"),
            at,
            LABEL_FONT,
            &pen.theme.muted,
        );
        pen.transformed(top.moved(0.0, HEADING), 0.0, &|| draw(row));
    }
}

/// Ends each row where it cuts the fewest words, at one of the `rests` if it can. If it cuts any, the next row begins
/// early enough to have them whole.
fn break_rows(words: &[Range<f64>], rests: &[f64], width: f64) -> Vec<Range<f64>> {
    let cut_at = |x: f64| {
        words
            .iter()
            .filter(move |word| word.start < x && x < word.end)
    };

    let mut rows = Vec::new();
    let mut start = 0.0;
    while start + ROW_WIDTH < width {
        let limit = start + ROW_WIDTH;
        let ends = words
            .iter()
            .map(|word| word.start)
            .chain(rests.iter().copied())
            .filter(|end| (limit - ROW_WIDTH / 2.0..limit).contains(end));
        let best = ends.chain([limit]).min_by_key(|&end| {
            (
                cut_at(end).count(),
                !rests.contains(&end),
                (limit - end) as u64,
            )
        });
        let mut end = best.unwrap_or(limit);

        // A word that is longer than a row makes its row longer.
        end = cut_at(end)
            .filter(|word| word.start <= start)
            .map(|word| word.end)
            .fold(end, f64::max);
        rows.push(start..end);
        start = cut_at(end).map(|word| word.start).fold(end, f64::min);
    }
    if start < width {
        rows.push(start..width);
    }
    rows
}
