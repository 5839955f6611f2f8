//! A view's canvas and its caption, drawn in the browser's frames.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

use crate::ui::widgets::pen::canvas_context;

use crate::ui::widgets::hooks::{After, use_frames, wake};
use crate::ui::widgets::theme::{Theme, use_size, use_theme};

pub(crate) struct AxisCanvas<'a> {
    pub(crate) canvas: HtmlCanvasElement,
    pub(crate) caption: HtmlElement,
    /// In pixels of the drawing, which are larger on a projector.
    pub(crate) size: (f64, f64),
    pub(crate) theme: &'a Rc<Theme>,
}

#[derive(Clone, PartialEq)]
pub(crate) struct AxisRefs {
    /// The element that receives gestures.
    pub(crate) area: NodeRef,
    pub(crate) canvas: NodeRef,
    pub(crate) caption: NodeRef,
    /// Page pixels per pixel of the drawing.
    pub(crate) scale: f64,
    pub(crate) theme: Rc<Theme>,
}

/// Writes the caption only if it differs, because screen readers announce each change.
pub(crate) fn set_caption(caption: &HtmlElement, text: &str) {
    if caption.text_content().as_deref() != Some(text) {
        caption.set_text_content(Some(text));
    }
}

/// Returns a context that draws in pixels of the drawing.
pub(crate) fn context(
    canvas: &HtmlCanvasElement,
    (width, height): (f64, f64),
    scale: f64,
) -> Option<CanvasRenderingContext2d> {
    let ctx = canvas_context(canvas, width * scale, height * scale)?;
    ctx.scale(scale, scale).ok()?;
    Some(ctx)
}

/// Calls `draw` in each frame once the elements exist. `draw` returns whether it needs another
/// frame.
#[hook]
pub(crate) fn use_sheet<P: PartialEq + 'static>(
    parts: P,
    draw: impl Fn(&AxisCanvas, &P) -> After + 'static,
) -> AxisRefs {
    let (area, theme) = (use_node_ref(), use_theme());
    let size = use_size(&area);
    let refs = AxisRefs {
        area,
        canvas: use_node_ref(),
        caption: use_node_ref(),
        scale: theme.figure,
        theme,
    };
    let parts = (refs.clone(), size, parts);
    let frame = use_callback(parts, move |_: f64, (refs, size, parts)| {
        let (canvas, caption) = (refs.canvas.cast(), refs.caption.cast());
        let (Some(canvas), Some(caption), Some((width, height))) = (canvas, caption, *size) else {
            return After::Rest;
        };
        let sheet = AxisCanvas {
            canvas,
            caption,
            size: (width / refs.scale, height / refs.scale),
            theme: &refs.theme,
        };
        draw(&sheet, parts)
    });
    use_frames(frame);
    // The cause of a render may change the drawing, too.
    use_effect(wake);
    refs
}
