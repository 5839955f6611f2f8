//! Pictures of parts of the page, as shapes or as a bitmap.
//!
//! | module | what it does |
//! | --- | --- |
//! | `camera` | draws a part of the page on a canvas as it is laid out there |
//! | `drawing` | is such a canvas, and keeps what is drawn on it |
//! | `svg` | writes that as SVG |
//!
//! What is on a canvas of the page is drawn once more by who drew it: [`use_drawn_again`].

mod camera;
mod drawing;
mod svg;

use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    CanvasRenderingContext2d, CustomEvent, Document, Element, HtmlCanvasElement, HtmlElement,
    SvgGraphicsElement,
};
use yew::prelude::*;

use super::text::Decimal;
use super::theme::Theme;
use drawing::Drawing;

/// Asks who draws on a canvas to do so on what the event brings.
const DRAW_AGAIN: &str = "draw-again";
/// What pictures can be taken of. The section around it says what it is called.
const PARTS: &str = ".stage-sheet, .spacetime-area, .history-area, .scroller:not(.prepare)";
/// What a part has while a picture of it is taken.
const PICTURED: &str = "data-pictured";
/// Between what is drawn and the edge of the picture.
const MARGIN: f64 = 16.0;
/// How far a line is drawn beyond where it is, at the most.
const LINE: f64 = 3.0;
/// The height of the line under it.
const CAPTION: f64 = 24.0;
/// How many pixels of a bitmap there are to one of the page.
const SCALE: f64 = 2.0;
/// How wide a sheet of several pictures is, for a height of 1.
const SHEET: f64 = 1.4;

/// Lets `draw` draw what is on a canvas of the page once more, in a picture. There as in the page a pixel of what is
/// drawn is as large as `scale` says.
#[hook]
pub(crate) fn use_drawn_again(
    canvas: &NodeRef,
    scale: f64,
    draw: impl Fn(&CanvasRenderingContext2d) + 'static,
) {
    let last = use_mut_ref(|| None::<Box<dyn Fn(&CanvasRenderingContext2d)>>);
    *last.borrow_mut() = Some(Box::new(move |ctx| {
        // It does not fail for numbers.
        let _ = ctx.scale(scale, scale);
        draw(ctx);
    }));
    use_effect_with(canvas.clone(), move |canvas| {
        let listener = canvas.cast::<HtmlCanvasElement>().map(|canvas| {
            EventListener::new(&canvas, DRAW_AGAIN, move |event| {
                let asked = event.unchecked_ref::<CustomEvent>().detail();
                if let Some(draw) = &*last.borrow() {
                    draw(asked.unchecked_ref());
                }
            })
        });
        move || drop(listener)
    });
}

/// A part of the page that a picture can be taken of.
#[derive(Clone, PartialEq)]
pub(crate) struct Part {
    /// What it is called.
    pub(crate) name: String,
    element: Element,
}

impl Part {
    /// Those that are in the page now.
    pub(crate) fn all() -> Vec<Self> {
        let found = document().and_then(|document| document.query_selector_all(PARTS));
        let found = found.into_iter().flat_map(|found| {
            (0..found.length())
                .filter_map(move |place| found.get(place)?.dyn_into::<HtmlElement>().ok())
        });
        let shown =
            found.filter(|element| element.offset_width() > 0 && element.offset_height() > 0);
        shown
            .filter_map(|element| {
                let section = element.closest("section").ok()??;
                let name = section.get_attribute("aria-label")?;
                Some(Self {
                    name,
                    element: element.into(),
                })
            })
            .collect()
    }

    /// Takes a picture of it as it is now, with a line under it.
    pub(crate) fn take(&self, caption: String) -> Result<Shot, JsValue> {
        let (_, real) = canvas(1.0, 1.0)?;
        let (drawing, ground) = (Drawing::new(real.clone())?, self.ground());
        // The style sheet shows the rows of all nodes then.
        self.element.set_attribute(PICTURED, "")?;
        let drawn = camera::draw(&drawing.ctx, &self.element, &ground);
        let whole = self.element.get_bounding_client_rect();
        self.element.remove_attribute(PICTURED)?;
        drawn?;
        let [left, top, right, bottom] = bounds(&svg::elements(&drawing, &real, &ground)?)?;
        // The stage adds its sentence and the ribbon outside of its box.
        let bounds = match self.element.matches(".stage-sheet")? {
            true => [left, top, right, bottom],
            false => [
                left.max(0.0),
                top.max(0.0),
                right.min(whole.width()),
                bottom.min(whole.height()),
            ],
        };
        Ok(Shot {
            drawing,
            bounds,
            ground,
            caption,
        })
    }

    /// The colour that it stands on.
    fn ground(&self) -> String {
        let window = web_sys::window();
        let mut element = Some(self.element.clone());
        while let Some(here) = element {
            let style = window
                .as_ref()
                .and_then(|window| window.get_computed_style(&here).ok()?);
            let colour = style.and_then(|style| style.get_property_value("background-color").ok());
            if let Some(colour) = colour.filter(|colour| colour != "rgba(0, 0, 0, 0)") {
                return colour;
            }
            element = here.parent_element();
        }
        "rgb(255, 255, 255)".to_owned()
    }
}

/// A part of the page at a moment.
pub(crate) struct Shot {
    drawing: Drawing,
    /// Where something is drawn: left, top, right, bottom.
    bounds: [f64; 4],
    /// The colour that it stands on.
    ground: String,
    /// The line under it.
    caption: String,
}

/// What a picture stands on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Ground {
    /// The same as in the page.
    Page,
    /// White.
    White,
    /// Nothing.
    Transparent,
}

/// The place that each of them needs, so that they fit over each other.
pub(crate) fn frame(shots: &[Shot]) -> [f64; 4] {
    let bounds = |place: usize| shots.iter().map(move |shot| shot.bounds[place]);
    let least = |place| bounds(place).fold(f64::MAX, f64::min).floor();
    let most = |place| bounds(place).fold(f64::MIN, f64::max).ceil();
    [least(0), least(1), most(2), most(3)]
}

/// A picture that is done.
pub(crate) struct Picture {
    drawing: Drawing,
    size: (f64, f64),
    /// What colours are mixed with that are seen through.
    ground: String,
    title: String,
}

impl Picture {
    /// One picture of some shots, in rows, each in such a frame.
    pub(crate) fn new(
        shots: &[Shot],
        [left, top, right, bottom]: [f64; 4],
        ground: Ground,
        theme: &Theme,
    ) -> Result<Self, JsValue> {
        let first = shots.first().ok_or(JsValue::NULL)?;
        let (wide, high) = (
            right - left + 2.0 * MARGIN,
            bottom - top + 2.0 * MARGIN + CAPTION,
        );
        let count = shots.len() as f64;
        let columns = (count * high * SHEET / wide)
            .sqrt()
            .round()
            .max(1.0)
            .min(count);
        let size = (wide * columns, high * (count / columns).ceil());
        let drawing = Drawing::new(canvas(1.0, 1.0)?.1)?;
        let ctx = &drawing.ctx;
        ctx.set_fill_style_str(match ground {
            Ground::Page => &first.ground,
            Ground::White => "white",
            Ground::Transparent => "transparent",
        });
        ctx.fill_rect(0.0, 0.0, size.0, size.1);
        for (place, shot) in shots.iter().enumerate() {
            let (row, column) = ((place as f64 / columns).floor(), place as f64 % columns);
            ctx.save();
            ctx.translate(column * wide, row * high)?;
            ctx.set_font(&format!("400 12px {}", theme.sans));
            ctx.set_text_align("center");
            ctx.set_fill_style_str(&theme.muted);
            ctx.fill_text(&shot.caption, wide / 2.0, high - MARGIN)?;
            ctx.translate(MARGIN - left, MARGIN - top)?;
            shot.drawing.draw_on(ctx)?;
            ctx.restore();
        }
        let (ground, title) = (first.ground.clone(), first.caption.clone());
        Ok(Self {
            drawing,
            size,
            ground,
            title,
        })
    }

    /// As shapes.
    pub(crate) fn svg(&self) -> Result<String, JsValue> {
        let elements = svg::elements(&self.drawing, &canvas(1.0, 1.0)?.1, &self.ground)?;
        let (width, height) = (Decimal(self.size.0), Decimal(self.size.1));
        Ok(format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" fill=\"none\" stroke=\"none\" xml:space=\"preserve\">\
             <title>{}</title>{elements}</svg>",
            svg::escaped(&self.title)
        ))
    }

    /// As a bitmap, twice as large as on the screen.
    pub(crate) fn bitmap(&self) -> Result<HtmlCanvasElement, JsValue> {
        let (canvas, ctx) = canvas(self.size.0 * SCALE, self.size.1 * SCALE)?;
        ctx.scale(SCALE, SCALE)?;
        self.drawing.draw_on(&ctx)?;
        Ok(canvas)
    }
}

/// Where the elements of an SVG draw something: left, top, right, bottom.
fn bounds(text: &str) -> Result<[f64; 4], JsValue> {
    let document = document()?;
    let drawing = document.create_element_ns(Some("http://www.w3.org/2000/svg"), "svg")?;
    drawing.set_inner_html(text);
    // Only what is in the page has been laid out.
    let body = document.body().ok_or(JsValue::NULL)?;
    body.append_child(&drawing)?;
    let drawn = drawing.unchecked_ref::<SvgGraphicsElement>().get_b_box();
    drawing.remove();
    let drawn = drawn?;
    let [x, y, width, height] =
        [drawn.x(), drawn.y(), drawn.width(), drawn.height()].map(f64::from);
    Ok([x - LINE, y - LINE, x + width + LINE, y + height + LINE])
}

/// A canvas of so many pixels, out of sight.
fn canvas(
    width: f64,
    height: f64,
) -> Result<(HtmlCanvasElement, CanvasRenderingContext2d), JsValue> {
    let canvas: HtmlCanvasElement = document()?.create_element("canvas")?.unchecked_into();
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let ctx = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    Ok((canvas, ctx.unchecked_into()))
}

fn document() -> Result<Document, JsValue> {
    let document = web_sys::window().and_then(|window| window.document());
    document.ok_or(JsValue::NULL)
}
