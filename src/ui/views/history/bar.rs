//! Draws one operation: a bar from its call to its reply, with its words and its point in the order.

use flotilla_app::diagram::history::{OperationBar, PADDING, POINT_WIDTH, command_with_result};
use flotilla_app::diagram::lettering::Emphasis;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::RequestFlaw;
use flotilla_explain::Run;
use flotilla_simulator::sim::{OperationRecord, Outcome};
use flotilla_text::i18n::{Lang, width_in_letters};

use crate::ui::views::chart::{ChartItem, LABEL_FONT, NAMES, TITLE_FONT, Viewport, ink_of, wedge};
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;

/// The height of a bar with one line of text, as in true time, and with two.
const HEIGHT: f64 = 20.0;
const TALL: f64 = 42.0;
/// The least width at which an operation can be seen and pressed.
const WIDTH_MIN: f64 = 3.0;
pub(super) const FONT: Font = Font::Mono(12.0);
/// The width of a letter in that font.
pub(super) const LETTER: f64 = 7.2;
/// The distance between a bar and the frame of a contradiction.
pub(super) const FRAME: f64 = 3.5;

pub(super) struct BarPainter<'a> {
    pub pen: &'a Pen<'a>,
    pub view: &'a Viewport,
    pub run: &'a Run,
    pub record: &'a OperationRecord,
    pub y: f64,
    /// `true` if the operation is part of a contradiction.
    pub is_blamed: bool,
}

impl BarPainter<'_> {
    fn is_marked(&self) -> bool {
        let number = self.record.number;
        self.view.selected == Some(Selection::Operation(number))
            || self.view.pointed() == Some(ChartItem::Operation(number))
    }

    /// `origin` is the x at which the axis begins. Returns the left and right ends.
    pub fn on_event_axis(&self, bar: &OperationBar, origin: f64) -> (f64, f64) {
        let Self { pen, y, .. } = *self;
        let theme = pen.theme;
        let from = origin + bar.x.start;
        let to = origin + bar.x.end;
        self.shape((from, to), TALL, bar.outcome.emphasis == Emphasis::Harm);

        let mut words_end = to;
        if let Some((position, x)) = bar.point {
            let point = Point::new(origin + x, y);
            if point.x > to {
                pen.line(&[Point::new(to, y), point])
                    .dashed(&theme.muted, 1.25, [1.0, 4.0]);
            }
            pen.circle(point, POINT_WIDTH / 2.0).fill(&theme.ink);
            pen.write(&position.to_string(), point, TITLE_FONT, &theme.panel);
            words_end = to.min(point.x - POINT_WIDTH / 2.0);
        }

        // The words of a long bar stay in sight.
        let x = self.view.left().min(words_end - bar.text_width()).max(from) + PADDING;
        if x < self.view.left() {
            // Without its beginning, a command could be read as another one.
            return (from, to);
        }

        pen.write_at(
            Anchor::Start,
            &bar.command,
            Point::new(x, y - 9.0),
            Font::Mono(13.0),
            &theme.ink,
        );
        let ink = ink_of(bar.outcome.emphasis, theme);
        pen.write_at(
            Anchor::Start,
            &bar.outcome.text,
            Point::new(x, y + 9.0),
            LABEL_FONT,
            ink,
        );
        (from, to)
    }

    /// Returns the left and right ends.
    pub fn in_true_time(&self, has_whole_label: bool) -> (f64, f64) {
        let Self {
            pen,
            view,
            record,
            y,
            ..
        } = *self;
        let theme = pen.theme;
        let asked = view.x_of(record.asked);
        let Some(began) = record.began else {
            queued_dot(pen, asked, y, self.is_marked());
            return (asked - WIDTH_MIN, asked + WIDTH_MIN);
        };

        let is_bad = RequestFlaw::of(self.run, record.number).is_some();
        let left = asked.max(NAMES);
        let from = view.x_of(began);
        let to = record
            .ended
            .map_or(view.x(view.now), |at| view.x_of(at))
            .max(from + WIDTH_MIN);
        let top = y - HEIGHT / 2.0;

        let is_too_short_for_outline = to <= from + WIDTH_MIN && from - left < 1.0;
        let stands_out = self.is_marked() || self.is_blamed || is_bad || has_whole_label;
        if is_too_short_for_outline && !stands_out {
            let colour = if record.operation.is_read() {
                &theme.muted
            } else {
                &theme.accent
            };
            pen.block(Point::new(from, top), (WIDTH_MIN - 1.0, HEIGHT), colour);
            return (from, to);
        }

        if from > left {
            // The line shows the wait for the client's previous operation.
            pen.block(Point::new(left, y - 0.5), (from - left, 1.0), &theme.muted);
        }
        let visible = (from.max(0.0), to.min(view.size.0 + 4.0));
        self.shape(visible, HEIGHT, is_bad);
        write_label(pen, record, view.lang, visible, y, has_whole_label);
        if is_bad && !self.is_blamed {
            wedge(pen, Point::new(from.midpoint(to), top), &theme.bad);
        }
        (left.min(from), to)
    }

    /// A write is tinted, a read is plain, and a failed operation is hollow. Without a definite reply, the bar is dashed.
    fn shape(&self, (from, to): (f64, f64), height: f64, is_bad: bool) {
        let pen = self.pen;
        let theme = pen.theme;
        let middle = Point::new(from.midpoint(to), self.y);
        let corner = height / 6.0;
        if self.is_blamed {
            let size = (to - from + 2.0 * FRAME, height + 2.0 * FRAME);
            pen.rounded(middle, size, corner + FRAME)
                .stroke(&theme.bad, 2.5);
        }

        let (colour, width) = match (self.is_marked(), is_bad) {
            (true, _) => (&theme.accent, 2.0),
            (false, true) => (&theme.bad, 1.0),
            (false, false) => (&theme.muted, 1.0),
        };
        let outline = pen.rounded(middle, (to - from, height - 1.0), corner);
        match self.record.outcome {
            Outcome::Pending | Outcome::Unknown => {
                outline.fill(&theme.panel).dashed(colour, width, [4.0, 4.0])
            }
            Outcome::Failed(_) => outline.fill(&theme.panel).stroke(colour, width),
            Outcome::Ok(_) if self.record.operation.is_read() => {
                outline.fill(&theme.paper).stroke(colour, width)
            }
            Outcome::Ok(_) => outline.fill(&theme.water).stroke(colour, width),
        };
    }
}

/// Draws an operation that still waits for its client's previous one.
fn queued_dot(pen: &Pen, x: f64, y: f64, is_marked: bool) {
    let (side, colour) = if is_marked {
        (4.0, &pen.theme.accent)
    } else {
        (3.0, &pen.theme.muted)
    };
    let corner = Point::new(x - side / 2.0, y + HEIGHT / 2.0 + 1.0);
    pen.block(corner, (side, side), colour);
}

fn write_label(
    pen: &Pen,
    record: &OperationRecord,
    lang: Lang,
    (from, to): (f64, f64),
    y: f64,
    stays_whole: bool,
) {
    let start = from.max(NAMES) + 4.0;
    let letters = ((to - start - 4.0) / LETTER) as usize;
    if letters < 3 && !stays_whole {
        return;
    }

    let label = command_with_result(record, lang);
    let has_failed = matches!(record.outcome, Outcome::Failed(_));
    let ink = if has_failed {
        &pen.theme.muted
    } else {
        &pen.theme.ink
    };
    let write = |text: &str, x| pen.write_at(Anchor::Start, text, Point::new(x, y), FONT, ink);
    if !stays_whole {
        if width_in_letters(&label) <= letters {
            write(&label, start);
        }
        return;
    }

    let width = pen.measure(&label, FONT) + 4.0;
    if start + width <= to {
        write(&label, start);
    } else if from - width >= NAMES {
        write(&label, from - width - FRAME);
    } else {
        write(&label, to + 2.0 * FRAME);
    }
}
