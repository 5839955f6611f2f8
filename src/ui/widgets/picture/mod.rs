//! Takes pictures of parts of the page, as SVG or as a bitmap.
//!
//! `camera` draws a part as the browser has laid it out, `drawing` records the calls, and `svg`
//! writes them. A canvas in the page draws its own content again through [`use_drawn_again`].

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
use crate::ui::widgets::dom;
use drawing::CanvasRecording;

/// The event that asks a canvas's owner to draw on the context in its `detail`.
const DRAW_AGAIN: &str = "draw-again";
/// The parts that offer pictures. The enclosing section gives each its name.
const PARTS: &str = ".stage-sheet, .spacetime-area, .history-area, .scroller:not(.prepare)";
/// The attribute that a part has while its picture is taken.
const PICTURED: &str = "data-pictured";
const MARGIN: f64 = 16.0;
/// The farthest that a stroke reaches beyond its path.
const LINE: f64 = 3.0;
/// The height of the caption.
const CAPTION: f64 = 24.0;
/// Bitmap pixels per page pixel.
const SCALE: f64 = 2.0;
/// The preferred aspect ratio of a sheet of several pictures.
const SHEET: f64 = 1.4;

/// Calls `draw` when a picture needs the content of `canvas`. `scale` is the number of page pixels
/// per pixel of the drawing.
#[hook]
pub(crate) fn use_drawn_again(
    canvas: &NodeRef,
    scale: f64,
    draw: impl Fn(&CanvasRenderingContext2d) + 'static,
) {
    let last = use_mut_ref(|| None::<Box<dyn Fn(&CanvasRenderingContext2d)>>);
    *last.borrow_mut() = Some(Box::new(move |ctx| {
        // This cannot fail for numbers.
        let _ = ctx.scale(scale, scale);
        draw(ctx);
    }));
    use_effect_with(canvas.clone(), move |canvas| {
        let listener = canvas.cast::<HtmlCanvasElement>().map(|canvas| {
            EventListener::new(&canvas, DRAW_AGAIN, move |event| {
                let target = event.unchecked_ref::<CustomEvent>().detail();
                if let Some(draw) = &*last.borrow() {
                    draw(target.unchecked_ref());
                }
            })
        });
        move || drop(listener)
    });
}

/// A part of the page that offers a picture.
#[derive(Clone, PartialEq)]
pub(crate) struct Part {
    pub(crate) name: String,
    element: Element,
}

impl Part {
    /// Returns the parts that are visible now.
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

    pub(crate) fn take(&self, caption: String) -> Result<Shot, JsValue> {
        let (_, real) = canvas(1.0, 1.0)?;
        let (drawing, ground) = (CanvasRecording::new(real.clone())?, self.ground());
        // With this attribute, the style sheet shows the rows of all servers.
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

    /// Returns the background colour behind the part.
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

/// A recording of one part at one moment.
pub(crate) struct Shot {
    drawing: CanvasRecording,
    /// Left, top, right and bottom of the drawn area.
    bounds: [f64; 4],
    /// The background colour.
    ground: String,
    caption: String,
}

/// The background of a picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Ground {
    Page,
    White,
    Transparent,
}

/// Returns bounds that hold every shot, so that the shots line up.
pub(crate) fn frame(shots: &[Shot]) -> [f64; 4] {
    let bounds = |place: usize| shots.iter().map(move |shot| shot.bounds[place]);
    let least = |place| bounds(place).fold(f64::MAX, f64::min).floor();
    let most = |place| bounds(place).fold(f64::MIN, f64::max).ceil();
    [least(0), least(1), most(2), most(3)]
}

pub(crate) struct Picture {
    drawing: CanvasRecording,
    size: (f64, f64),
    /// Translucent colours are mixed with this background colour.
    ground: String,
    title: String,
}

impl Picture {
    /// Arranges the shots in rows, each within the given bounds.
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
        let drawing = CanvasRecording::new(canvas(1.0, 1.0)?.1)?;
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

    pub(crate) fn bitmap(&self) -> Result<HtmlCanvasElement, JsValue> {
        let (canvas, ctx) = canvas(self.size.0 * SCALE, self.size.1 * SCALE)?;
        ctx.scale(SCALE, SCALE)?;
        self.drawing.draw_on(&ctx)?;
        Ok(canvas)
    }
}

/// Returns left, top, right and bottom of the area that the SVG elements cover.
fn bounds(text: &str) -> Result<[f64; 4], JsValue> {
    let document = document()?;
    let drawing = document.create_element_ns(Some("http://www.w3.org/2000/svg"), "svg")?;
    drawing.set_inner_html(text);
    // The browser lays out only elements of the document.
    let body = document.body().ok_or(JsValue::NULL)?;
    body.append_child(&drawing)?;
    let drawn = drawing.unchecked_ref::<SvgGraphicsElement>().get_b_box();
    drawing.remove();
    let drawn = drawn?;
    let [x, y, width, height] =
        [drawn.x(), drawn.y(), drawn.width(), drawn.height()].map(f64::from);
    Ok([x - LINE, y - LINE, x + width + LINE, y + height + LINE])
}

/// Creates an off-screen canvas.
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
    dom::document().ok_or(JsValue::NULL)
}
