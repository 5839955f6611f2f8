//! Draws a part of the page onto a canvas as the browser has laid it out: boxes, text, shapes and
//! other canvases.

use js_sys::{Reflect, parse_float};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    CanvasRenderingContext2d, CssStyleDeclaration, CustomEvent, CustomEventInit, DomRect, Element,
    Node, Path2d, Range, SvgGeometryElement, SvgGraphicsElement, Window,
};

use super::svg::DATA;
use super::{DRAW_AGAIN, document};

/// Controls and aids that have no use in a picture.
const NOT_DRAWN: &str = ".stage-sheet > :not(canvas), .quiet, .spacer, input, select, progress";
/// Such a cell is drawn only if it is fully visible.
const CELL: &str = "td:not([colspan])";

/// Draws `part` with its corner at the origin.
pub(super) fn draw(
    ctx: &CanvasRenderingContext2d,
    part: &Element,
    ground: &str,
) -> Result<(), JsValue> {
    let painter = PagePainter {
        ctx,
        ground,
        window: web_sys::window().ok_or(JsValue::NULL)?,
        range: document()?.create_range()?,
    };
    let view = part.get_bounding_client_rect();
    ctx.save();
    ctx.translate(-view.left(), -view.top())?;
    let room = Visible {
        left: f64::MIN,
        right: f64::MAX,
        top: f64::MIN,
        bottom: f64::MAX,
    };
    painter.element(part, room, 1.0)?;
    ctx.restore();
    Ok(())
}

/// The visible rectangle in pixels of the window.
#[derive(Clone, Copy)]
struct Visible {
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
}

impl Visible {
    fn within(self, place: &DomRect) -> Self {
        Self {
            left: self.left.max(place.left()),
            right: self.right.min(place.right()),
            top: self.top.max(place.top()),
            bottom: self.bottom.min(place.bottom()),
        }
    }

    /// Returns the visible width of `place`, which is negative if it lies outside.
    fn across(self, place: &DomRect) -> f64 {
        self.right.min(place.right()) - self.left.max(place.left())
    }
}

struct PagePainter<'a> {
    ctx: &'a CanvasRenderingContext2d,
    /// The background colour, which the picture paints itself.
    ground: &'a str,
    window: Window,
    range: Range,
}

/// The computed style of an element.
struct Style(CssStyleDeclaration);

impl Style {
    fn get(&self, name: &str) -> String {
        // Reading a valid property cannot fail.
        self.0.get_property_value(name).unwrap_or_default()
    }

    fn is(&self, name: &str, value: &str) -> bool {
        self.get(name) == value
    }

    fn number(&self, name: &str) -> f64 {
        // Rust's own parser of floats would enlarge the download.
        let number = parse_float(&self.get(name));
        if number.is_finite() { number } else { 0.0 }
    }
}

impl PagePainter<'_> {
    fn element(&self, element: &Element, mut room: Visible, alpha: f64) -> Result<(), JsValue> {
        let Some(style) = self.window.get_computed_style(element)? else {
            return Ok(());
        };
        let style = Style(style);
        let is_gone = style.is("display", "none") || style.is("visibility", "hidden");
        if is_gone || element.matches(NOT_DRAWN)? {
            return Ok(());
        }
        let alpha = alpha * style.number("opacity");
        self.ctx.set_global_alpha(alpha);
        let place = element.get_bounding_client_rect();
        if let Some(shape) = element.dyn_ref::<SvgGeometryElement>() {
            return self.shape(shape, &style);
        }
        if element.local_name() == "canvas" {
            return self.canvas(element, &place);
        }
        if !element.is_instance_of::<SvgGraphicsElement>() {
            if element.matches(CELL)? && room.across(&place) < place.width() - 1.0 {
                return Ok(());
            }
            self.boxed(&style, &place, room);
            if !style.is("overflow-x", "visible") {
                room = room.within(&place);
            }
        }
        let mut next = element.first_child();
        while let Some(child) = next {
            match child.dyn_ref::<Element>() {
                Some(child) => {
                    self.element(child, room, alpha)?;
                    self.ctx.set_global_alpha(alpha);
                    room = self.beside(child, room)?;
                }
                None => self.text(&child, element, &style, room)?,
            }
            next = child.next_sibling();
        }
        for side in ["::before", "::after"] {
            self.added(element, side, &place)?;
        }
        Ok(())
    }

    /// Returns `room` without the area of a sticky heading, under which the content scrolls.
    fn beside(&self, element: &Element, mut room: Visible) -> Result<Visible, JsValue> {
        let heading = match &*element.local_name() {
            "thead" => element.query_selector("th")?,
            "th" => Some(element.clone()),
            _ => None,
        };
        let Some(heading) = heading else {
            return Ok(room);
        };
        let style = self.window.get_computed_style(&heading)?.map(Style);
        if let Some(style) = style.filter(|style| style.is("position", "sticky")) {
            let place = heading.get_bounding_client_rect();
            if element.local_name() == "thead" {
                room.top = room.top.max(place.bottom());
            } else if style.is("left", "0px") {
                room.left = room.left.max(place.right());
            }
        }
        Ok(room)
    }

    fn shape(&self, shape: &SvgGeometryElement, style: &Style) -> Result<(), JsValue> {
        let ctx = self.ctx;
        let Some(matrix) = shape.get_screen_ctm() else {
            return Ok(());
        };
        let data = outline(shape);
        let path = Path2d::new_with_path_string(&data)?;
        Reflect::set(&path, &DATA.into(), &data.into())?;
        ctx.save();
        let column = [
            matrix.a(),
            matrix.b(),
            matrix.c(),
            matrix.d(),
            matrix.e(),
            matrix.f(),
        ];
        let [a, b, c, d, e, f] = column.map(f64::from);
        ctx.transform(a, b, c, d, e, f)?;
        let (fill, stroke) = (style.get("fill"), style.get("stroke"));
        let filled = || {
            if fill != "none" {
                ctx.set_fill_style_str(&fill);
                ctx.fill_with_path_2d(&path);
            }
        };
        let is_stroke_first = style.get("paint-order").starts_with("stroke");
        if !is_stroke_first {
            filled();
        }
        if stroke != "none" {
            ctx.set_stroke_style_str(&stroke);
            ctx.set_line_width(style.number("stroke-width"));
            ctx.set_line_cap(&style.get("stroke-linecap"));
            ctx.set_line_join(&style.get("stroke-linejoin"));
            self.dash(&dashes(shape, style))?;
            ctx.stroke_with_path(&path);
            self.dash(&[])?;
        }
        if is_stroke_first {
            filled();
        }
        ctx.restore();
        Ok(())
    }

    fn dash(&self, lengths: &[f64]) -> Result<(), JsValue> {
        let lengths: js_sys::Array = lengths.iter().copied().map(JsValue::from).collect();
        self.ctx.set_line_dash(&lengths)
    }

    /// Asks the canvas's owner to draw its content again.
    fn canvas(&self, canvas: &Element, place: &DomRect) -> Result<(), JsValue> {
        self.ctx.save();
        self.ctx.translate(place.left(), place.top())?;
        let request = CustomEventInit::new();
        request.set_detail(self.ctx);
        let request = CustomEvent::new_with_event_init_dict(DRAW_AGAIN, &request)?;
        canvas.dispatch_event(&request)?;
        self.ctx.restore();
        Ok(())
    }

    /// Draws an element's background, inset shadows and border.
    fn boxed(&self, style: &Style, place: &DomRect, room: Visible) {
        let seen = room.within(place);
        let (x, y) = (seen.left, seen.top);
        let (width, height) = (seen.right - x, seen.bottom - y);
        if width <= 0.0 || height <= 0.0 {
            return;
        }
        let ctx = self.ctx;
        let sides = ["top", "right", "bottom", "left"].map(|side| {
            let has_line = !style.is(&format!("border-{side}-style"), "none");
            let wide = style.number(&format!("border-{side}-width"));
            (side, if has_line { wide } else { 0.0 })
        });
        let is_framed = sides.iter().all(|&(_, wide)| wide > 0.0);
        let colour = style.get("background-color");
        if is_framed || colour != self.ground {
            ctx.set_fill_style_str(&colour);
            ctx.fill_rect(x, y, width, height);
        }
        // The first shadow lies on top.
        let shadows = style.get("box-shadow");
        for shadow in shadows
            .split(" inset")
            .filter(|one| one.contains(')'))
            .collect::<Vec<_>>()
            .iter()
            .rev()
        {
            let (colour, lengths) = shadow.rsplit_once(')').unwrap_or_default();
            let wide = parse_float(lengths.rsplit(' ').next().unwrap_or_default());
            ctx.set_stroke_style_str(&format!("{})", colour.trim_start_matches([',', ' '])));
            self.frame([x, y, width, height], sides[0].1, wide);
        }
        if is_framed {
            let is_dashed = style.is("border-top-style", "dashed");
            // This cannot fail for numbers.
            let _ = self.dash(if is_dashed { &[3.0, 2.0] } else { &[] });
            ctx.set_stroke_style_str(&style.get("border-top-color"));
            self.frame([x, y, width, height], 0.0, sides[0].1);
            let _ = self.dash(&[]);
            return;
        }
        for (side, wide) in sides.into_iter().filter(|&(_, wide)| wide > 0.0) {
            ctx.set_fill_style_str(&style.get(&format!("border-{side}-color")));
            match side {
                "top" => ctx.fill_rect(x, y, width, wide),
                "bottom" => ctx.fill_rect(x, y + height - wide, width, wide),
                "left" => ctx.fill_rect(x, y, wide, height),
                _ => ctx.fill_rect(x + width - wide, y, wide, height),
            }
        }
    }

    /// Strokes a line of width `wide`, `away` pixels inside a box.
    fn frame(&self, [x, y, width, height]: [f64; 4], away: f64, wide: f64) {
        let inset = away + wide / 2.0;
        self.ctx.set_line_width(wide);
        self.ctx.stroke_rect(
            x + inset,
            y + inset,
            width - 2.0 * inset,
            height - 2.0 * inset,
        );
    }

    /// Draws a pseudo-element: a centred text, or the corner mark of an applied entry.
    fn added(&self, element: &Element, side: &str, place: &DomRect) -> Result<(), JsValue> {
        let style = self
            .window
            .get_computed_style_with_pseudo_elt(element, side)?;
        let Some(style) = style.map(Style) else {
            return Ok(());
        };
        let content = style.get("content");
        let Some(text) = content
            .strip_prefix('"')
            .and_then(|text| text.strip_suffix('"'))
        else {
            return Ok(());
        };
        let ctx = self.ctx;
        if text.is_empty() {
            let (right, bottom) = (place.right() - 1.0, place.bottom() - 1.0);
            let size = 2.0 * style.number("border-right-width");
            ctx.set_fill_style_str(&style.get("border-right-color"));
            ctx.begin_path();
            ctx.move_to(right, bottom - size);
            ctx.line_to(right, bottom);
            ctx.line_to(right - size, bottom);
            ctx.close_path();
            ctx.fill();
            return Ok(());
        }
        ctx.set_fill_style_str(&style.get("color"));
        self.write(
            text,
            &style,
            [place.left(), place.top(), place.right(), place.bottom()],
            "center",
            1.0,
            None,
        )
    }

    /// Draws a text with the browser's line breaks.
    fn text(
        &self,
        node: &Node,
        parent: &Element,
        style: &Style,
        room: Visible,
    ) -> Result<(), JsValue> {
        let text = node.text_content().unwrap_or_default();
        let mut lines: Vec<(String, [f64; 4])> = Vec::new();
        let (mut at, mut gap) = (0, "");
        for word in text.split_inclusive(char::is_whitespace) {
            let bare = word.trim_end();
            let length = |text: &str| text.encode_utf16().count() as u32;
            self.range.set_start(node, at)?;
            self.range.set_end(node, at + length(bare))?;
            at += length(word);
            let place = self.range.get_bounding_client_rect();
            if place.width() > 0.0 {
                match lines
                    .last_mut()
                    .filter(|(_, line)| (line[1] - place.top()).abs() < 2.0)
                {
                    Some((line, [.., right, _])) => {
                        line.push_str(gap);
                        line.push_str(bare);
                        *right = place.right();
                    }
                    None => lines.push((
                        bare.to_owned(),
                        [place.left(), place.top(), place.right(), place.bottom()],
                    )),
                }
            }
            gap = &word[bare.len()..];
        }
        let svg = parent.dyn_ref::<SvgGraphicsElement>();
        let scale = svg.and_then(SvgGraphicsElement::get_screen_ctm);
        let scale = scale.map_or(1.0, |matrix| f64::from(matrix.a()));
        let (colour, align) = match svg {
            Some(_) => ("fill", style.get("text-anchor")),
            None => ("color", style.get("text-align")),
        };
        let align = match &*align {
            "middle" | "center" => "center",
            "end" | "right" => "right",
            _ => "left",
        };
        let halo = Some(style.get("stroke")).filter(|stroke| svg.is_some() && stroke != "none");
        self.ctx.set_fill_style_str(&style.get(colour));
        for (mut line, mut place) in lines {
            let [left, top, right, bottom] = place;
            let middle = (top + bottom) / 2.0;
            if left < room.left - 1.0
                || left > room.right
                || middle < room.top
                || middle > room.bottom
            {
                continue;
            }
            let mut align = align;
            if right > room.right + 1.0 {
                // Cut the line to the visible width.
                let letters = line.chars().count() as f64;
                let fit = (letters * (room.right - left) / (right - left)) as usize;
                line = line
                    .chars()
                    .take(fit.saturating_sub(1))
                    .chain(['…'])
                    .collect();
                (place[2], align) = (room.right, "left");
            }
            self.write(&line, style, place, align, scale, halo.as_deref())?;
        }
        Ok(())
    }

    fn write(
        &self,
        text: &str,
        style: &Style,
        [left, top, right, bottom]: [f64; 4],
        align: &str,
        scale: f64,
        halo: Option<&str>,
    ) -> Result<(), JsValue> {
        let ctx = self.ctx;
        let (weight, family) = (style.get("font-weight"), style.get("font-family"));
        let size = style.number("font-size") * scale;
        ctx.set_font(&format!("{weight} {size}px {family}"));
        ctx.set_text_align(align);
        ctx.set_text_baseline("alphabetic");
        let measured = ctx.measure_text(text)?;
        let (up, down) = (
            measured.font_bounding_box_ascent(),
            measured.font_bounding_box_descent(),
        );
        let y = (top + bottom + up - down) / 2.0;
        let x = match align {
            "center" => (left + right) / 2.0,
            "right" => right,
            _ => left,
        };
        if let Some(halo) = halo {
            ctx.set_stroke_style_str(halo);
            ctx.set_line_width(style.number("stroke-width") * scale);
            ctx.set_line_join("round");
            ctx.stroke_text(text, x, y)?;
        }
        ctx.fill_text(text, x, y)
    }
}

/// Returns the dash pattern in the shape's units; empty for a solid line.
fn dashes(shape: &SvgGeometryElement, style: &Style) -> Vec<f64> {
    let dashes = style.get("stroke-dasharray");
    let unit = match shape.get_attribute("pathLength") {
        Some(whole) => f64::from(shape.get_total_length()) / parse_float(&whole),
        None => 1.0,
    };
    let lengths: Vec<f64> = dashes
        .split(',')
        .map(|length| parse_float(length) * unit)
        .collect();
    match lengths[..] {
        [_, gap, ..] if gap > 0.0 => lengths,
        _ => Vec::new(),
    }
}

/// Returns the shape as SVG path data.
fn outline(shape: &Element) -> String {
    let number = |name: &str| {
        let number = shape
            .get_attribute(name)
            .map_or(0.0, |number| parse_float(&number));
        if number.is_finite() { number } else { 0.0 }
    };
    let [x, y, r] = ["cx", "cy", "r"].map(number);
    match &*shape.local_name() {
        "circle" => format!(
            "M{} {y}a{r} {r} 0 0 1 {} 0a{r} {r} 0 0 1 -{} 0Z",
            x - r,
            2.0 * r,
            2.0 * r
        ),
        "line" => {
            let [x, y, to_x, to_y] = ["x1", "y1", "x2", "y2"].map(number);
            format!("M{x} {y}L{to_x} {to_y}")
        }
        "rect" => {
            let [x, y, width, height, r] = ["x", "y", "width", "height", "rx"].map(number);
            let (across, down) = (width - 2.0 * r, height - 2.0 * r);
            format!(
                "M{} {y}h{across}a{r} {r} 0 0 1 {r} {r}v{down}a{r} {r} 0 0 1 -{r} {r}h-{across}\
                 a{r} {r} 0 0 1 -{r} -{r}v-{down}a{r} {r} 0 0 1 {r} -{r}Z",
                x + r
            )
        }
        _ => shape.get_attribute("d").unwrap_or_default(),
    }
}
