//! Small still pictures: one moment of a run, or the sample of a sign.

use yew::prelude::*;

use super::frame::draw_at_rest;
use super::layout::Layout;
use super::marks::event_mark;
use super::signs::{LegendSign, SAMPLE};
use crate::raft::Term;
use crate::timeline::spacetime::Sign;
use crate::ui::session::view::Scene;
use crate::ui::widgets::by_address::ByAddress;
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::theme::use_theme;

/// The stage is laid out at this size; the style sheet scales the picture.
const SCENE: (f64, f64) = (560.0, 360.0);
/// Paper has finer dots than a screen. With more, a browser shrinks the picture with jagged edges.
const OVERSAMPLING: f64 = 1.2;

#[derive(Clone, PartialEq)]
pub(crate) enum StillSubject {
    Scene(ByAddress<Scene>),
    Sign(LegendSign, Term),
    Event(Sign),
}

#[derive(Properties, PartialEq)]
pub(crate) struct StillPictureProps {
    pub of: StillSubject,
}

#[component]
pub(crate) fn StillPicture(props: &StillPictureProps) -> Html {
    let canvas = use_node_ref();
    let inputs = (canvas.clone(), props.of.clone(), use_theme(), use_lang());
    use_effect_with(inputs, |(canvas, of, theme, lang)| {
        let ((width, height), scale) = match of {
            StillSubject::Scene(_) => (SCENE, OVERSAMPLING),
            StillSubject::Sign(..) | StillSubject::Event(_) => (SAMPLE, 1.0),
        };
        let Some(ctx) = canvas
            .cast()
            .and_then(|it| canvas_context(&it, width * scale, height * scale))
        else {
            return;
        };
        // It does not fail for finite numbers.
        let _ = ctx.scale(scale, scale);
        ctx.clear_rect(0.0, 0.0, width, height);
        let pen = &Pen::new(&ctx, theme);
        match of {
            StillSubject::Scene(scene) => {
                let layout = Layout::fit(scene.servers.len(), SCENE, &scene.groups);
                draw_at_rest(pen, scene, &layout, *lang);
            }
            StillSubject::Sign(sign, term) => sign.draw(pen, *term),
            StillSubject::Event(sign) => {
                event_mark(pen, *sign, Point::new(width, height).times(0.5), Term(2))
            }
        }
    });
    html! { <canvas ref={canvas} aria-hidden="true" /> }
}
