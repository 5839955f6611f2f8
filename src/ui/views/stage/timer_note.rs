//! The note on the first screen that says what the rings around the servers are.

use flotilla_text::i18n::{Lang, between_sentences};
use yew::prelude::*;

use super::layout::{Area, Layout, box_distance, overlap};
use super::texts::SceneTexts;
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::Decimal;

/// The widths and heights in which the note fits in every language, the best first. `overlay.css` has its type and its margins.
const IN_CORNER: [(f64, f64); 3] = [(270.0, 72.0), (190.0, 84.0), (140.0, 96.0)];
const IN_CENTRE: (f64, f64) = (160.0, 62.0);

#[derive(Clone, Copy, PartialEq)]
pub(super) struct TimerNote {
    /// The upper left corner, in pixels of the layout.
    corner: Point,
    width: f64,
    scale: f64,
}

impl TimerNote {
    /// It stands in the upper left corner. Without room there, it borrows the centre of the ring while that `is_quiet`.
    pub fn of(layout: &Layout, is_quiet: bool) -> Option<Self> {
        let sizes = layout.sizes;
        let is_free = |(middle, size): Area, gap: f64| {
            let is_off_server = |&seat: &Point| {
                box_distance(seat, middle, size) > sizes.radius(0.0) + gap
                    && overlap((middle, size), (layout.label(seat), sizes.label())) == 0.0
            };
            let mut stands = layout.stands.iter();
            layout.seats.iter().all(is_off_server)
                && stands.all(|stand| stand.overlap(middle, size) == 0.0)
        };

        // A star may stand above a disc.
        let mut corners = IN_CORNER
            .map(|size| (Point::new(size.0, size.1).times(0.5), size))
            .into_iter();
        let corner = corners.find(|&area| is_free(area, 23.0 * sizes.unit));
        let centre =
            Some((layout.centre, IN_CENTRE)).filter(|&area| is_quiet && is_free(area, 0.0));

        let (middle, (width, height)) = corner.or(centre)?;
        Some(Self {
            corner: middle.moved(-width / 2.0, -height / 2.0),
            width,
            scale: layout.scale,
        })
    }

    pub fn view(self, lang: Lang) -> Html {
        let texts = SceneTexts::new(lang);
        let corner = self.corner.times(self.scale);
        let [left, top, width, scale] = [corner.x, corner.y, self.width, self.scale].map(Decimal);
        let class = classes!("timer-note", (corner.y > 0.0).then_some("in-centre"));
        html! {
            <p {class} style={format!("left: {left}px; top: {top}px; --width: {width}; --scale: {scale}")}>
                <b>{ texts.ring_is_timer() }</b>{ between_sentences(lang) }{ texts.ring_runs_down() }
            </p>
        }
    }
}
