//! The canvas of a view with the sentence below it, drawn in the frames of the browser.

use std::rc::Rc;

use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

use crate::ui::widgets::pen::canvas_context;

use crate::ui::widgets::hooks::{After, use_frames, wake};
use crate::ui::widgets::theme::{Theme, use_size, use_theme};

/// The canvas of a view.
pub(crate) struct Sheet<'a> {
    pub(crate) canvas: HtmlCanvasElement,
    /// The sentence below.
    pub(crate) caption: HtmlElement,
    /// In drawing pixels, which are larger on a projector.
    pub(crate) size: (f64, f64),
    pub(crate) theme: &'a Rc<Theme>,
}

/// The elements.
#[derive(Clone, PartialEq)]
pub(crate) struct Refs {
    /// The element that the hand is on.
    pub(crate) area: NodeRef,
    pub(crate) canvas: NodeRef,
    pub(crate) caption: NodeRef,
    /// Page pixels per drawing pixel.
    pub(crate) scale: f64,
    pub(crate) theme: Rc<Theme>,
}

/// Sizes the canvas and returns its context.
pub(crate) fn context(
    canvas: &HtmlCanvasElement,
    (width, height): (f64, f64),
    scale: f64,
) -> Option<CanvasRenderingContext2d> {
    let ctx = canvas_context(canvas, width * scale, height * scale)?;
    ctx.scale(scale, scale).ok()?;
    Some(ctx)
}

/// Draws what depends on `parts` in every frame in which the elements are there; `draw` says whether there is
/// more to do in the next.
#[hook]
pub(crate) fn use_sheet<P: PartialEq + 'static>(
    parts: P,
    draw: impl Fn(&Sheet, &P) -> After + 'static,
) -> Refs {
    let (area, theme) = (use_node_ref(), use_theme());
    let size = use_size(&area);
    let refs = Refs {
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
        let sheet = Sheet {
            canvas,
            caption,
            size: (width / refs.scale, height / refs.scale),
            theme: &refs.theme,
        };
        draw(&sheet, parts)
    });
    use_frames(frame);
    // Any rendering may change the picture.
    use_effect(wake);
    refs
}
