//! A small still picture of one moment of a run.

use yew::prelude::*;

use super::frame::{Attention, Frame};
use super::layout::Layout;
use super::motion::Motions;
use crate::ui::session::view::Scene;
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::theme::use_theme;

/// The stage is laid out at this size; the style sheet scales the picture.
const SIZE: (f64, f64) = (560.0, 360.0);
/// Paper has finer dots than a screen. With more, a browser shrinks the picture with jagged edges.
const OVERSAMPLING: f64 = 1.2;

#[derive(Properties, PartialEq)]
pub(crate) struct StillPictureProps {
    pub scene: Shared<Scene>,
}

#[component]
pub(crate) fn StillPicture(props: &StillPictureProps) -> Html {
    let (canvas, theme, lang) = (use_node_ref(), use_theme(), use_lang());
    let target = canvas.clone();
    use_effect_with(
        (props.scene.clone(), theme, lang),
        move |(scene, theme, lang)| {
            let (width, height) = (SIZE.0 * OVERSAMPLING, SIZE.1 * OVERSAMPLING);
            let Some(ctx) = target
                .cast()
                .and_then(|canvas| canvas_context(&canvas, width, height))
            else {
                return;
            };
            ctx.clear_rect(0.0, 0.0, width, height);
            // It does not fail for finite numbers.
            let _ = ctx.scale(OVERSAMPLING, OVERSAMPLING);
            let frame = Frame {
                scene,
                layout: &Layout::fit(scene.servers.len(), SIZE, &scene.groups),
                motions: &Motions::default(),
                attention: &Attention::default(),
                lang: *lang,
            };
            frame.draw(&Pen::new(&ctx, theme));
        },
    );
    html! { <canvas ref={canvas} aria-hidden="true" /> }
}
