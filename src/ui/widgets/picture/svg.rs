//! Writes a recorded drawing as SVG.
//!
//! Programs other than browsers support only part of SVG. So each element carries its own position
//! and style, texts have no spans, translucent colours are mixed with the background, and shapes
//! are cut to rectangular clips before they are written.

use std::cell::Cell;
use std::f64::consts::TAU;
use std::fmt::{Display, Write as _};

use js_sys::Math::{cos, sin};
use js_sys::{Array, Reflect, parse_float};
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d;

use super::drawing::{CanvasRecording, RecordedCall};
use crate::ui::widgets::text::Decimal;

/// The property in which a `Path2D` keeps its path data.
pub(super) const DATA: &str = "data";
/// The height of the middle of capitals above the baseline, in em.
const MIDDLE: f64 = 0.36;

thread_local! {
    /// Numbers the clip paths, so that ids are unique across pictures.
    static CUTS: Cell<u32> = const { Cell::new(0) };
}

/// Returns the SVG elements of `drawing` on the colour `ground`. `real` parses the colours.
pub(super) fn elements(
    drawing: &CanvasRecording,
    real: &CanvasRenderingContext2d,
    ground: &str,
) -> Result<String, JsValue> {
    let mut writer = SvgWriter {
        real,
        ground: pixel(real, ground)?,
        text: String::new(),
        path: String::new(),
        at: ((0.0, 0.0), false),
        frame: None,
        filled: None,
        now: CanvasState::default(),
        saved: Vec::new(),
    };
    for call in &*drawing.calls.borrow() {
        writer.write(call)?;
    }
    Ok(writer.text)
}

/// Left, top, right and bottom, after transformation.
type Clip = [f64; 4];

/// The state that `save` and `restore` handle.
#[derive(Clone)]
struct CanvasState {
    /// The first two rows of the matrix, column by column.
    matrix: [f64; 6],
    dash: Vec<f64>,
    /// The rectangular clip.
    room: Clip,
    /// Number of groups opened since the last `save`.
    begun: usize,
}

impl Default for CanvasState {
    fn default() -> Self {
        Self {
            matrix: [1.0, 0.0, 0.0, 1.0, 0.0, 0.0],
            dash: Vec::new(),
            room: [f64::MIN, f64::MIN, f64::MAX, f64::MAX],
            begun: 0,
        }
    }
}

impl CanvasState {
    /// Applies the matrix to a point.
    fn place(&self, (x, y): Point) -> Point {
        let [a, b, c, d, e, f] = self.matrix;
        (a * x + c * y + e, b * x + d * y + f)
    }

    fn transform(&mut self, [a, b, c, d, e, f]: [f64; 6]) {
        let (x, y) = self.place((e, f));
        let [p, q, r, s, ..] = self.matrix;
        self.matrix = [
            p * a + r * b,
            q * a + s * b,
            p * c + r * d,
            q * c + s * d,
            x,
            y,
        ];
    }

    fn scale(&self) -> f64 {
        self.matrix[0].hypot(self.matrix[1])
    }

    fn attribute(&self) -> String {
        let numbers = self.matrix.map(|number| Decimal(number).to_string());
        format!(" transform=\"matrix({})\"", numbers.join(","))
    }

    fn has_room(&self, (x, y): Point) -> bool {
        let [left, top, right, bottom] = self.room;
        (left..=right).contains(&x) && (top..=bottom).contains(&y)
    }

    /// Returns the part of a line inside the clip.
    fn within(&self, from: Point, to: Point) -> Option<(Point, Point)> {
        let [left, top, right, bottom] = self.room;
        let (mut begin, mut end) = (0.0_f64, 1.0_f64);
        for (start, by, low, high) in [
            (from.0, to.0 - from.0, left, right),
            (from.1, to.1 - from.1, top, bottom),
        ] {
            if by == 0.0 {
                if start < low || start > high {
                    return None;
                }
            } else {
                let (one, other) = ((low - start) / by, (high - start) / by);
                (begin, end) = (begin.max(one.min(other)), end.min(one.max(other)));
            }
        }
        let point = |part: f64| match part {
            1.0 => to,
            _ => (
                from.0 + (to.0 - from.0) * part,
                from.1 + (to.1 - from.1) * part,
            ),
        };
        (begin < end).then(|| (point(begin), point(end)))
    }
}

type Point = (f64, f64);

struct SvgWriter<'a> {
    real: &'a CanvasRenderingContext2d,
    ground: [f64; 4],
    text: String,
    path: String,
    /// The current point, and `true` if the path is written up to it.
    at: (Point, bool),
    /// `Some` if the path is a single rectangle.
    frame: Option<Clip>,
    /// The last element, if it is a filled path.
    filled: Option<String>,
    now: CanvasState,
    saved: Vec<CanvasState>,
}

/// Indices into a call's style.
const FILL: usize = 0;
const STROKE: usize = 1;
const WIDTH: usize = 2;
const ALPHA: usize = 3;
const CAP: usize = 4;
const JOIN: usize = 5;
const FONT: usize = 6;
const ALIGN: usize = 7;
const BASELINE: usize = 8;

impl SvgWriter<'_> {
    fn write(&mut self, call: &RecordedCall) -> Result<(), JsValue> {
        let arguments = |place: usize| {
            call.arguments
                .get(place)
                .and_then(JsValue::as_f64)
                .unwrap_or_default()
        };
        let [x, y, a, b, c, d] = [0, 1, 2, 3, 4, 5].map(arguments);
        match &*call.method {
            "beginPath" => {
                self.path.clear();
                self.frame = None;
            }
            "moveTo" => self.at = (self.now.place((x, y)), false),
            "lineTo" => self.line(self.now.place((x, y))),
            "quadraticCurveTo" => {
                self.go('M', self.at.0);
                self.go('Q', self.now.place((x, y)));
                self.at = (self.now.place((a, b)), true);
                self.go(' ', self.at.0);
            }
            "closePath" => self.close(),
            "rect" => self.rect([x, y, a, b], 0.0),
            "roundRect" => self.rect([x, y, a, b], c),
            "arc" => self.arc((x, y), a, b, c),
            "fill" => self.fill(call)?,
            "stroke" => self.stroke(call)?,
            "fillRect" | "strokeRect" => {
                // These calls leave the current path unchanged.
                let path = std::mem::take(&mut self.path);
                self.rect([x, y, a, b], 0.0);
                match &*call.method {
                    "fillRect" => self.fill(call)?,
                    _ => self.stroke(call)?,
                }
                self.path = path;
            }
            "fillText" | "strokeText" => self.words(call, (y, a))?,
            "save" => {
                self.saved.push(self.now.clone());
                self.now.begun = 0;
            }
            "restore" => {
                let ends = "</g>".repeat(self.now.begun);
                self.add(ends);
                self.now = self.saved.pop().unwrap_or_default();
            }
            "translate" => self.now.transform([1.0, 0.0, 0.0, 1.0, x, y]),
            "scale" => self.now.transform([x, 0.0, 0.0, y, 0.0, 0.0]),
            "rotate" => self
                .now
                .transform([cos(x), sin(x), -sin(x), cos(x), 0.0, 0.0]),
            "transform" => self.now.transform([x, y, a, b, c, d]),
            "setLineDash" => {
                let lengths = call.arguments.first().map(Array::from).unwrap_or_default();
                self.now.dash = lengths
                    .iter()
                    .filter_map(|length| length.as_f64())
                    .collect();
            }
            "clip" => match self.frame {
                Some(frame) => self.now.room = frame,
                None => {
                    let (cut, path) = (CUTS.replace(CUTS.get() + 1), self.path.clone());
                    self.add(format_args!(
                        "<clipPath id=\"cut{cut}\"><path d=\"{path}\"/></clipPath><g clip-path=\"url(#cut{cut})\">"
                    ));
                    self.now.begun += 1;
                }
            },
            // The remaining calls leave no trace in an SVG.
            _ => {}
        }
        Ok(())
    }

    fn add(&mut self, what: impl Display) {
        // Writing to a string cannot fail.
        let _ = write!(self.text, "{what}");
        self.filled = None;
    }

    fn go(&mut self, letter: char, (x, y): Point) {
        let _ = write!(self.path, "{letter}{} {}", Decimal(x), Decimal(y));
    }

    /// `to` is already transformed.
    fn line(&mut self, to: Point) {
        let (from, is_written) = self.at;
        let part = self.now.within(from, to);
        if let Some((begin, end)) = part {
            if !is_written || begin != from {
                self.go('M', begin);
            }
            self.go('L', end);
        }
        self.at = (to, part.is_some_and(|(_, end)| end == to));
    }

    fn close(&mut self) {
        if !self.path.is_empty() {
            self.path.push('Z');
        }
    }

    /// Adds a clockwise arc to `to`.
    fn arc_to(&mut self, radius: f64, to: Point) {
        let _ = write!(
            self.path,
            "A{0} {0} 0 0 1",
            Decimal(radius * self.now.scale())
        );
        self.go(' ', self.now.place(to));
    }

    /// `corner` is the radius of the corners.
    fn rect(&mut self, [x, y, width, height]: [f64; 4], corner: f64) {
        let (right, bottom) = (x + width, y + height);
        if corner <= 0.0 && self.now.matrix[1] == 0.0 {
            let (from, to) = (self.now.place((x, y)), self.now.place((right, bottom)));
            let room = self.now.room;
            let frame = [
                from.0.min(to.0).max(room[0]),
                from.1.min(to.1).max(room[1]),
                from.0.max(to.0).min(room[2]),
                from.1.max(to.1).min(room[3]),
            ];
            self.frame = self.path.is_empty().then_some(frame);
            if frame[0] < frame[2] && frame[1] < frame[3] {
                let [x, y, right, bottom] = frame.map(Decimal);
                let _ = write!(self.path, "M{x} {y}H{right}V{bottom}H{x}Z");
            }
            return;
        }
        let corners = [
            ((right - corner, y), (right, y + corner)),
            ((right, bottom - corner), (right - corner, bottom)),
            ((x + corner, bottom), (x, bottom - corner)),
            ((x, y + corner), (x + corner, y)),
        ];
        for (place, (from, to)) in corners.into_iter().enumerate() {
            self.go(if place == 0 { 'M' } else { 'L' }, self.now.place(from));
            if corner > 0.0 {
                self.arc_to(corner, to);
            }
        }
        self.close();
    }

    /// Writes two halves, because SVG omits an arc that ends at its start.
    fn arc(&mut self, (x, y): Point, radius: f64, from: f64, to: f64) {
        if !self.now.has_room(self.now.place((x, y))) {
            return;
        }
        let sweep = (to - from).min(TAU);
        let point = |part: f64| {
            let angle = from + sweep * part;
            (x + radius * cos(angle), y + radius * sin(angle))
        };
        self.go('M', self.now.place(point(0.0)));
        self.arc_to(radius, point(0.5));
        self.arc_to(radius, point(1.0));
        if sweep >= TAU {
            self.close();
        }
    }

    /// Returns a colour of the style as the attribute `name`, or `None` if it is invisible.
    fn colour(
        &self,
        style: &[JsValue],
        which: usize,
        name: &str,
    ) -> Result<Option<String>, JsValue> {
        let [red, green, blue, seen] = pixel(self.real, &text(style, which))?;
        let seen = seen / 255.0 * number(style, ALPHA);
        let [paper @ .., _] = self.ground;
        Ok(if seen <= 0.0 {
            None
        } else if seen < 1.0 && [red, green, blue] == paper {
            // This is a veil. Mixed with the background, it would hide the shapes below.
            let colour = format!(" {name}=\"rgb({red},{green},{blue})\"");
            Some(format!("{colour} {name}-opacity=\"{}\"", Decimal(seen)))
        } else {
            let mixed = |part: f64, paper: f64| (part * seen + paper * (1.0 - seen)).round();
            let (red, green, blue) = (
                mixed(red, paper[0]),
                mixed(green, paper[1]),
                mixed(blue, paper[2]),
            );
            Some(format!(" {name}=\"rgb({red},{green},{blue})\""))
        })
    }

    /// Returns the start of an element for the call's `Path2D` or else the current path, or `None`
    /// if the path is empty.
    fn shape(&self, call: &RecordedCall) -> Result<Option<String>, JsValue> {
        Ok(
            match call.arguments.first().filter(|path| path.is_object()) {
                Some(path) => {
                    let data = Reflect::get(path, &DATA.into())?
                        .as_string()
                        .unwrap_or_default();
                    Some(format!("<path d=\"{data}\"{}", self.now.attribute()))
                }
                None => (!self.path.is_empty()).then(|| format!("<path d=\"{}\"", self.path)),
            },
        )
    }

    fn fill(&mut self, call: &RecordedCall) -> Result<(), JsValue> {
        if let Some((shape, colour)) =
            self.shape(call)?
                .zip(self.colour(&call.style, FILL, "fill")?)
        {
            self.add(format_args!("{shape}{colour}/>"));
            self.filled = Some(shape);
        }
        Ok(())
    }

    fn stroke(&mut self, call: &RecordedCall) -> Result<(), JsValue> {
        let colour = self.colour(&call.style, STROKE, "stroke")?;
        let Some((shape, mut style)) = self.shape(call)?.zip(colour) else {
            return Ok(());
        };
        // The `transform` attribute already scales a `Path2D`.
        let has_matrix = call.arguments.first().is_some_and(JsValue::is_object);
        let scale = if has_matrix { 1.0 } else { self.now.scale() };
        let _ = write!(
            style,
            " stroke-width=\"{}\"",
            Decimal(number(&call.style, WIDTH) * scale)
        );
        for (field, name) in [(CAP, "stroke-linecap"), (JOIN, "stroke-linejoin")] {
            if text(&call.style, field) == "round" {
                let _ = write!(style, " {name}=\"round\"");
            }
        }
        if !self.now.dash.is_empty() {
            let lengths = self
                .now
                .dash
                .iter()
                .map(|length| Decimal(length * scale).to_string());
            let _ = write!(
                style,
                " stroke-dasharray=\"{}\"",
                lengths.collect::<Vec<_>>().join(",")
            );
        }
        if self.filled.as_ref() == Some(&shape) {
            // Fill and outline share one element.
            self.text.truncate(self.text.len() - "/>".len());
            self.add(format_args!("{style}/>"));
        } else {
            self.add(format_args!("{shape}{style}/>"));
        }
        Ok(())
    }

    fn words(&mut self, call: &RecordedCall, (x, y): (f64, f64)) -> Result<(), JsValue> {
        let (style, scale) = (&call.style, self.now.scale());
        let colour = match &*call.method {
            _ if !self.now.has_room(self.now.place((x, y))) => None,
            "strokeText" => self.colour(style, STROKE, "stroke")?.map(|colour| {
                let width = Decimal(number(style, WIDTH) * scale);
                format!("{colour} stroke-width=\"{width}\" stroke-linejoin=\"round\"")
            }),
            _ => self.colour(style, FILL, "fill")?,
        };
        let Some(colour) = colour else {
            return Ok(());
        };
        // For example `600 12px "JetBrains Mono", monospace`.
        let font = text(style, FONT);
        let (size, family) = font.split_once("px ").unwrap_or(("12", &font));
        let (weight, size) = size.rsplit_once(' ').unwrap_or(("400", size));
        let (size, family) = (parse_float(size), escaped(&family.replace('"', "'")));
        let anchor = match &*text(style, ALIGN) {
            "center" => "middle",
            "right" => "end",
            _ => "start",
        };
        let high = if text(style, BASELINE) == "middle" {
            size * MIDDLE
        } else {
            0.0
        };
        let (x, y) = self.now.place((x, y + high));
        let (x, y, size) = (Decimal(x), Decimal(y), Decimal(size * scale));
        let words = escaped(&text(&call.arguments, 0));
        self.add(format_args!(
            "<text x=\"{x}\" y=\"{y}\"{colour} font-family=\"{family}\" font-size=\"{size}\" \
             font-weight=\"{weight}\" text-anchor=\"{anchor}\">{words}</text>"
        ));
        Ok(())
    }
}

fn text(values: &[JsValue], place: usize) -> String {
    values
        .get(place)
        .and_then(JsValue::as_string)
        .unwrap_or_default()
}

fn number(values: &[JsValue], place: usize) -> f64 {
    values
        .get(place)
        .and_then(JsValue::as_f64)
        .unwrap_or_default()
}

/// Returns red, green, blue and alpha from 0 to 255, as the browser paints the colour.
fn pixel(real: &CanvasRenderingContext2d, colour: &str) -> Result<[f64; 4], JsValue> {
    real.clear_rect(0.0, 0.0, 1.0, 1.0);
    real.set_fill_style_str(colour);
    real.fill_rect(0.0, 0.0, 1.0, 1.0);
    let data = real.get_image_data(0.0, 0.0, 1.0, 1.0)?.data();
    Ok(std::array::from_fn(|place| f64::from(data[place])))
}

/// Escapes a text for XML, and drops the characters that XML forbids.
pub(super) fn escaped(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        match c {
            '<' => out.push_str("&lt;"),
            '&' => out.push_str("&amp;"),
            '"' => out.push_str("&quot;"),
            c if c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}') => {}
            c => out.push(c),
        }
    }
    out
}
