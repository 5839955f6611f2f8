//! Writes a drawing as SVG.
//!
//! Programs other than browsers know only some of SVG. So each element says itself where it is and how it is drawn,
//! text has no parts in it, what is seen through is mixed with the ground, and of what is drawn beyond a box only the
//! part within is written.

use std::cell::Cell;
use std::f64::consts::TAU;
use std::fmt::{Display, Write as _};

use js_sys::Math::{cos, sin};
use js_sys::{Array, Reflect, parse_float};
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d;

use super::drawing::{Asked, Drawing};
use crate::ui::widgets::text::Decimal;

/// The field of a `Path2D` that says what it was made of.
pub(super) const DATA: &str = "data";
/// The middle of capitals is so far above the line that text stands on, for a size of 1.
const MIDDLE: f64 = 0.36;

thread_local! {
    /// How many shapes have been cut out: each has a name of its own, also where there are several pictures.
    static CUTS: Cell<u32> = const { Cell::new(0) };
}

/// The elements of a drawing on a ground of that colour. The real canvas knows colours.
pub(super) fn elements(
    drawing: &Drawing,
    real: &CanvasRenderingContext2d,
    ground: &str,
) -> Result<String, JsValue> {
    let mut writer = Writer {
        real,
        ground: pixel(real, ground)?,
        text: String::new(),
        path: String::new(),
        at: ((0.0, 0.0), false),
        frame: None,
        filled: None,
        now: State::default(),
        saved: Vec::new(),
    };
    for asked in &*drawing.asked.borrow() {
        writer.write(asked)?;
    }
    Ok(writer.text)
}

/// Left, top, right, bottom, on the ground.
type Room = [f64; 4];

/// What is saved and restored.
#[derive(Clone)]
struct State {
    /// The first two rows of the matrix, column by column.
    matrix: [f64; 6],
    dash: Vec<f64>,
    /// Beyond this nothing is seen.
    room: Room,
    /// How many elements have been begun since it was saved.
    begun: usize,
}

impl Default for State {
    fn default() -> Self {
        Self {
            matrix: [1.0, 0.0, 0.0, 1.0, 0.0, 0.0],
            dash: Vec::new(),
            room: [f64::MIN, f64::MIN, f64::MAX, f64::MAX],
            begun: 0,
        }
    }
}

impl State {
    /// Where a point is on the ground.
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

    /// How much larger than it says everything is drawn.
    fn scale(&self) -> f64 {
        self.matrix[0].hypot(self.matrix[1])
    }

    /// The matrix as an attribute.
    fn attribute(&self) -> String {
        let numbers = self.matrix.map(|number| Decimal(number).to_string());
        format!(" transform=\"matrix({})\"", numbers.join(","))
    }

    fn has_room(&self, (x, y): Point) -> bool {
        let [left, top, right, bottom] = self.room;
        (left..=right).contains(&x) && (top..=bottom).contains(&y)
    }

    /// The part of a line that there is room for.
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

/// To the right and down.
type Point = (f64, f64);

struct Writer<'a> {
    real: &'a CanvasRenderingContext2d,
    ground: [f64; 4],
    text: String,
    path: String,
    /// Where the path has come to, and whether it is written so far.
    at: (Point, bool),
    /// The box that the path is, if it is one.
    frame: Option<Room>,
    /// The last thing written, if that is a path that is filled.
    filled: Option<String>,
    now: State,
    saved: Vec<State>,
}

/// The places of the fields of a look.
const FILL: usize = 0;
const STROKE: usize = 1;
const WIDTH: usize = 2;
const ALPHA: usize = 3;
const CAP: usize = 4;
const JOIN: usize = 5;
const FONT: usize = 6;
const ALIGN: usize = 7;
const BASELINE: usize = 8;

impl Writer<'_> {
    fn write(&mut self, asked: &Asked) -> Result<(), JsValue> {
        let given = |place: usize| {
            asked
                .given
                .get(place)
                .and_then(JsValue::as_f64)
                .unwrap_or_default()
        };
        let [x, y, a, b, c, d] = [0, 1, 2, 3, 4, 5].map(given);
        match &*asked.method {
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
            "fill" => self.fill(asked)?,
            "stroke" => self.stroke(asked)?,
            "fillRect" | "strokeRect" => {
                // The path that was begun stays.
                let path = std::mem::take(&mut self.path);
                self.rect([x, y, a, b], 0.0);
                match &*asked.method {
                    "fillRect" => self.fill(asked)?,
                    _ => self.stroke(asked)?,
                }
                self.path = path;
            }
            "fillText" | "strokeText" => self.words(asked, (y, a))?,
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
                let lengths = asked.given.first().map(Array::from).unwrap_or_default();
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
            // There is nothing that could be cleared.
            _ => {}
        }
        Ok(())
    }

    fn add(&mut self, what: impl Display) {
        // Writing to a string never fails.
        let _ = write!(self.text, "{what}");
        self.filled = None;
    }

    fn go(&mut self, letter: char, (x, y): Point) {
        let _ = write!(self.path, "{letter}{} {}", Decimal(x), Decimal(y));
    }

    /// From where the path is to a point on the ground.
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

    /// Round a corner, or along part of a circle, to a point.
    fn round(&mut self, radius: f64, to: Point) {
        let _ = write!(
            self.path,
            "A{0} {0} 0 0 1",
            Decimal(radius * self.now.scale())
        );
        self.go(' ', self.now.place(to));
    }

    /// With corners that are as round as that.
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
                self.round(corner, to);
            }
        }
        self.close();
    }

    /// In two halves, since an arc that ends where it began is none.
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
        self.round(radius, point(0.5));
        self.round(radius, point(1.0));
        if sweep >= TAU {
            self.close();
        }
    }

    /// A colour of a look as an attribute of that name; `None`: it is not seen.
    fn colour(
        &self,
        look: &[JsValue],
        which: usize,
        name: &str,
    ) -> Result<Option<String>, JsValue> {
        let [red, green, blue, seen] = pixel(self.real, &text(look, which))?;
        let seen = seen / 255.0 * number(look, ALPHA);
        let [paper @ .., _] = self.ground;
        Ok(if seen <= 0.0 {
            None
        } else if seen < 1.0 && [red, green, blue] == paper {
            // A veil over what is there. Mixed with the ground it would hide that.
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

    /// The path that is given, or the one that has been drawn, as the beginning of an element; `None`: there is none.
    fn shape(&self, asked: &Asked) -> Result<Option<String>, JsValue> {
        Ok(match asked.given.first().filter(|path| path.is_object()) {
            Some(path) => {
                let data = Reflect::get(path, &DATA.into())?
                    .as_string()
                    .unwrap_or_default();
                Some(format!("<path d=\"{data}\"{}", self.now.attribute()))
            }
            None => (!self.path.is_empty()).then(|| format!("<path d=\"{}\"", self.path)),
        })
    }

    fn fill(&mut self, asked: &Asked) -> Result<(), JsValue> {
        if let Some((shape, colour)) =
            self.shape(asked)?
                .zip(self.colour(&asked.look, FILL, "fill")?)
        {
            self.add(format_args!("{shape}{colour}/>"));
            self.filled = Some(shape);
        }
        Ok(())
    }

    fn stroke(&mut self, asked: &Asked) -> Result<(), JsValue> {
        let colour = self.colour(&asked.look, STROKE, "stroke")?;
        let Some((shape, mut look)) = self.shape(asked)?.zip(colour) else {
            return Ok(());
        };
        // What has a matrix is scaled by that.
        let has_matrix = asked.given.first().is_some_and(JsValue::is_object);
        let scale = if has_matrix { 1.0 } else { self.now.scale() };
        let _ = write!(
            look,
            " stroke-width=\"{}\"",
            Decimal(number(&asked.look, WIDTH) * scale)
        );
        for (field, name) in [(CAP, "stroke-linecap"), (JOIN, "stroke-linejoin")] {
            if text(&asked.look, field) == "round" {
                let _ = write!(look, " {name}=\"round\"");
            }
        }
        if !self.now.dash.is_empty() {
            let lengths = self
                .now
                .dash
                .iter()
                .map(|length| Decimal(length * scale).to_string());
            let _ = write!(
                look,
                " stroke-dasharray=\"{}\"",
                lengths.collect::<Vec<_>>().join(",")
            );
        }
        if self.filled.as_ref() == Some(&shape) {
            // One element, filled and outlined.
            self.text.truncate(self.text.len() - "/>".len());
            self.add(format_args!("{look}/>"));
        } else {
            self.add(format_args!("{shape}{look}/>"));
        }
        Ok(())
    }

    fn words(&mut self, asked: &Asked, (x, y): (f64, f64)) -> Result<(), JsValue> {
        let (look, scale) = (&asked.look, self.now.scale());
        let colour = match &*asked.method {
            _ if !self.now.has_room(self.now.place((x, y))) => None,
            "strokeText" => self.colour(look, STROKE, "stroke")?.map(|colour| {
                let width = Decimal(number(look, WIDTH) * scale);
                format!("{colour} stroke-width=\"{width}\" stroke-linejoin=\"round\"")
            }),
            _ => self.colour(look, FILL, "fill")?,
        };
        let Some(colour) = colour else {
            return Ok(());
        };
        // `600 12px "JetBrains Mono", monospace`
        let font = text(look, FONT);
        let (size, family) = font.split_once("px ").unwrap_or(("12", &font));
        let (weight, size) = size.rsplit_once(' ').unwrap_or(("400", size));
        let (size, family) = (parse_float(size), escaped(&family.replace('"', "'")));
        let anchor = match &*text(look, ALIGN) {
            "center" => "middle",
            "right" => "end",
            _ => "start",
        };
        let high = if text(look, BASELINE) == "middle" {
            size * MIDDLE
        } else {
            0.0
        };
        let (x, y) = self.now.place((x, y + high));
        let (x, y, size) = (Decimal(x), Decimal(y), Decimal(size * scale));
        let words = escaped(&text(&asked.given, 0));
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

/// A colour as the browser draws it: red, green, blue, and how much of it is seen, to 255.
fn pixel(real: &CanvasRenderingContext2d, colour: &str) -> Result<[f64; 4], JsValue> {
    real.clear_rect(0.0, 0.0, 1.0, 1.0);
    real.set_fill_style_str(colour);
    real.fill_rect(0.0, 0.0, 1.0, 1.0);
    let data = real.get_image_data(0.0, 0.0, 1.0, 1.0)?.data();
    Ok(std::array::from_fn(|place| f64::from(data[place])))
}

/// Text as XML has it. What it cannot have at all is left out.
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
