//! A thin layer over a canvas. A shape begins a path; `fill` and `stroke` then paint it.

use std::cell::RefCell;
use std::f64::consts::TAU;

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue, intern};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::point::Point;
use super::text::Decimal;
use super::theme::Theme;

/// A typeface with its size in pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Font {
    Plain(f64),
    Bold(f64),
    Mono(f64),
}

/// The canvas's methods fail only for arguments that no caller gives, such as a negative radius.
/// So the pen ignores their results.
pub struct Pen<'a> {
    ctx: &'a CanvasRenderingContext2d,
    pub theme: &'a Theme,
    /// Setting a style costs more than drawing with it, so the pen sets only those that change.
    styles: RefCell<Styles>,
}

#[derive(Clone, Default)]
struct Styles {
    font: Option<Font>,
    fill: String,
    stroke: String,
    width: f64,
    /// One minus the alpha, so that the default is opaque.
    transparency: f64,
}

impl<'a> Pen<'a> {
    pub fn new(ctx: &'a CanvasRenderingContext2d, theme: &'a Theme) -> Self {
        ctx.set_line_cap("round");
        ctx.set_line_join("round");
        ctx.set_text_baseline("middle");
        ctx.set_text_align("center");
        let styles = RefCell::default();
        Self { ctx, theme, styles }
    }

    pub fn circle(&self, centre: Point, radius: f64) -> &Self {
        self.arc(centre, radius, 0.0, 1.0)
    }

    /// `from` and `to` are parts of a turn, clockwise from the top.
    pub fn arc(&self, centre: Point, radius: f64, from: f64, to: f64) -> &Self {
        let [from, to] = [from, to].map(|turn| (turn - 0.25) * TAU);
        self.ctx.begin_path();
        let _ = self.ctx.arc(centre.x, centre.y, radius, from, to);
        self
    }

    pub fn rounded(&self, middle: Point, (width, height): (f64, f64), corner: f64) -> &Self {
        let Point { x, y } = middle.moved(-width / 2.0, -height / 2.0);
        self.ctx.begin_path();
        let _ = self.ctx.round_rect_with_f64(x, y, width, height, corner);
        self
    }

    /// Each square has a middle and the length of a side.
    pub fn squares(&self, squares: impl Iterator<Item = (Point, f64)>) -> &Self {
        self.ctx.begin_path();
        for (Point { x, y }, side) in squares {
            self.ctx.rect(x - side / 2.0, y - side / 2.0, side, side);
        }
        self
    }

    pub fn curve(&self, [from, control, to]: [Point; 3]) -> &Self {
        self.line(&[from]);
        (self.ctx).quadratic_curve_to(control.x, control.y, to.x, to.y);
        self
    }

    pub fn line(&self, points: &[Point]) -> &Self {
        self.shape(Point::default(), 1.0, points.iter().map(|it| (it.x, it.y)))
    }

    /// An open line through `corners`, which are scaled and counted from `origin`.
    pub fn shape(
        &self,
        origin: Point,
        scale: f64,
        corners: impl IntoIterator<Item = (f64, f64)>,
    ) -> &Self {
        self.ctx.begin_path();
        for (place, (x, y)) in corners.into_iter().enumerate() {
            let Point { x, y } = origin.moved(x * scale, y * scale);
            match place {
                0 => self.ctx.move_to(x, y),
                _ => self.ctx.line_to(x, y),
            }
        }
        self
    }

    pub fn close(&self) -> &Self {
        self.ctx.close_path();
        self
    }

    pub fn fill(&self, colour: &str) -> &Self {
        self.set_fill(colour);
        self.ctx.fill();
        self
    }

    pub fn stroke(&self, colour: &str, width: f64) -> &Self {
        let mut styles = self.styles.borrow_mut();
        if styles.stroke != colour {
            colour.clone_into(&mut styles.stroke);
            self.ctx.set_stroke_style_str(colour);
        }
        if std::mem::replace(&mut styles.width, width) != width {
            self.ctx.set_line_width(width);
        }
        self.ctx.stroke();
        self
    }

    /// `pattern` has the lengths of a dash and of a gap.
    pub fn dashed(&self, colour: &str, width: f64, pattern: [f64; 2]) -> &Self {
        let _ = (self.ctx).set_line_dash(&Array::from_iter(pattern.map(JsValue::from)));
        self.stroke(colour, width);
        let _ = self.ctx.set_line_dash(&Array::new());
        self
    }

    /// Fills a rectangle in one call, which takes a browser half the time of a path.
    pub fn block(&self, corner: Point, (width, height): (f64, f64), colour: &str) {
        self.set_fill(colour);
        self.ctx.fill_rect(corner.x, corner.y, width, height);
    }

    pub fn write(&self, text: &str, middle: Point, font: Font, colour: &str) {
        self.set_font(font);
        self.set_fill(colour);
        let _ = self.ctx.fill_text(text, middle.x, middle.y + 0.5);
    }

    pub fn measure(&self, text: &str, font: Font) -> f64 {
        self.set_font(font);
        self.ctx.measure_text(text).map_or(0.0, |text| text.width())
    }

    pub fn faint(&self, alpha: f64, draw: &dyn Fn()) {
        if alpha >= 1.0 {
            draw();
        } else if alpha > 0.0 {
            let before = 1.0 - self.styles.borrow().transparency;
            self.set_alpha(before * alpha);
            draw();
            self.set_alpha(before);
        }
    }

    /// Draws with the origin moved to `origin` and the axes turned by `angle`.
    pub fn transformed(&self, origin: Point, angle: f64, draw: &dyn Fn()) {
        let before = self.styles.borrow().clone();
        self.ctx.save();
        let _ = self.ctx.translate(origin.x, origin.y);
        let _ = self.ctx.rotate(angle);
        draw();
        self.ctx.restore();
        self.styles.replace(before);
    }

    /// Limits drawing to the path, until the surrounding [`Self::transformed`] ends.
    pub fn clip(&self) {
        self.ctx.clip();
    }

    /// Like [`Self::clip`], for a rectangle at the origin.
    pub fn clip_to(&self, (width, height): (f64, f64)) {
        self.ctx.begin_path();
        self.ctx.rect(0.0, 0.0, width, height);
        self.clip();
    }

    fn set_alpha(&self, alpha: f64) {
        self.styles.borrow_mut().transparency = 1.0 - alpha;
        self.ctx.set_global_alpha(alpha);
    }

    fn set_fill(&self, colour: &str) {
        let mut styles = self.styles.borrow_mut();
        if styles.fill != colour {
            colour.clone_into(&mut styles.fill);
            self.ctx.set_fill_style_str(colour);
        }
    }

    fn set_font(&self, font: Font) {
        if self.styles.borrow_mut().font.replace(font) == Some(font) {
            return;
        }
        let (weight, size, family) = match font {
            Font::Plain(size) => (400, size, &self.theme.sans),
            Font::Bold(size) => (600, size, &self.theme.sans),
            Font::Mono(size) => (400, size, &self.theme.mono),
        };
        // Half pixels keep the number of fonts small, for the browser's cache and for `intern`.
        let size = Decimal((size * 2.0).round() / 2.0);
        (self.ctx).set_font(intern(&format!("{weight} {size}px {family}")));
    }
}

/// Returns the context at the screen's resolution. The canvas is cleared only if its size changes.
pub(crate) fn canvas_context(
    canvas: &HtmlCanvasElement,
    width: f64,
    height: f64,
) -> Option<CanvasRenderingContext2d> {
    let scale = web_sys::window()?.device_pixel_ratio();
    let pixels = |length: f64| (length * scale).round() as u32;
    let size = (pixels(width), pixels(height));
    if (canvas.width(), canvas.height()) != size {
        canvas.set_width(size.0);
        canvas.set_height(size.1);
    }
    let ctx = canvas.get_context("2d").ok()??;
    let ctx = ctx.dyn_into::<CanvasRenderingContext2d>().ok()?;
    ctx.set_transform(scale, 0.0, 0.0, scale, 0.0, 0.0).ok()?;
    Some(ctx)
}
