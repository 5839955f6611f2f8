//! Small still pictures: one moment of a run, or the sample of a sign.

use flotilla_app::by_address::ByAddress;
use flotilla_app::chapter::FigurePlay;
use flotilla_app::session::view::Scene;
use flotilla_course::{Figure, FigurePart};
use flotilla_raft::Term;
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_text::i18n::Lang;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::decision;
use super::figure::{FIGURE_LOGS, FIGURE_RING, FigurePicture};
use super::frame::draw_at_rest;
use super::layout::Layout;
use super::rafts::Rafts;
use super::river::Mouth;
use super::signs::{LegendSign, SAMPLE};
use crate::ui::widgets::hooks::{CLOCK, use_size};
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::picture::{Picture, use_drawn_again};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::theme::use_theme;

/// A scene is laid out at this size; the style sheet scales the picture.
const SCENE: (f64, f64) = (560.0, 300.0);
const WIDE: (f64, f64) = (860.0, 240.0);
/// Paper has finer dots than a screen. With more, a browser shrinks the picture with jagged edges.
const OVERSAMPLING: f64 = 1.2;

#[derive(Clone, PartialEq)]
pub(crate) enum StillSubject {
    Scene(ByAddress<Scene>),
    /// Like `Scene`, with room for the commands in the entries.
    Wide(ByAddress<Scene>),
    /// A scene that is laid out at the size which the style sheet gives to the canvas.
    Fitted(ByAddress<Scene>),
    /// Like `Fitted`, but the logs stand alone unless they are hidden.
    Thumbnail(ByAddress<Scene>),
    /// The logs of a figure of the chapter, at the size which the style sheet gives to the canvas.
    FigureLogs(Box<FigurePicture>),
    Sign(LegendSign, Term),
}

impl StillSubject {
    /// Draws a picture of the chapter. Its name is the figure's id, followed by `.ring` or `.logs`. `file` is the text of
    /// the figure.
    pub(crate) fn figure_as_svg(name: &str, file: &str, lang: Lang) -> Result<String, JsValue> {
        let unknown = || JsValue::from(js_sys::Error::new("the chapter has no such picture"));
        let (id, part) = name.split_once('.').ok_or_else(unknown)?;
        let part = FigurePart::named(part).ok_or_else(unknown)?;
        let figure = Figure::find(id).ok_or_else(unknown)?;
        let file = figure.read(file)?;
        let still = FigurePicture::of(&FigurePlay::of_still(file, CLOCK), lang);
        Self::part_as_svg(&still, part, name, lang)
    }

    pub(crate) fn part_as_svg(
        still: &FigurePicture,
        part: FigurePart,
        title: &str,
        lang: Lang,
    ) -> Result<String, JsValue> {
        let picture = match part {
            FigurePart::Logs => Picture::of_drawing(title, FIGURE_LOGS, &|pen| {
                still.draw_logs(pen, FIGURE_LOGS, lang);
            }),
            FigurePart::Ring => Picture::of_drawing(title, FIGURE_RING, &|pen| {
                let scene = Scene {
                    offers_crash: false,
                    ..Scene::clone(&still.scene)
                };
                draw_ring(pen, &scene, FIGURE_RING, &[], lang);
            }),
        };
        picture?.svg()
    }

    fn draw(&self, pen: &Pen, size: (f64, f64), lang: Lang) {
        match self {
            Self::Thumbnail(scene) if has_logs(scene) => Rafts::new(scene, size).draw(pen),
            Self::Scene(scene)
            | Self::Wide(scene)
            | Self::Fitted(scene)
            | Self::Thumbnail(scene) => draw_with_logs(pen, scene, size, lang),
            Self::FigureLogs(picture) => picture.draw_logs(pen, size, lang),
            Self::Sign(sign, term) => sign.draw(pen, *term),
        }
    }
}

fn has_logs(scene: &Scene) -> bool {
    scene.last_index > 0 && !scene.hidden.has(PicturePart::Trays)
}

/// Draws the ring, and the logs on its right unless they are hidden or empty.
pub(super) fn draw_with_logs(pen: &Pen, scene: &Scene, (width, height): (f64, f64), lang: Lang) {
    let has_logs = has_logs(scene);
    let ring = (
        if has_logs {
            (width / 2.0).round()
        } else {
            width
        },
        height,
    );

    let foot = if scene.decision.is_some() {
        decision::FOOT
    } else {
        0.0
    };
    let rafts = has_logs.then(|| Rafts::new(scene, (width - ring.0, height - foot)));
    let mouths = rafts.as_ref().map_or(&[][..], |rafts| &rafts.rivers);
    draw_ring(pen, scene, ring, mouths, lang);
    if let Some(rafts) = rafts {
        pen.transformed(Point::new(ring.0, 0.0), 0.0, &|| {
            rafts.draw(pen);
            decision::draw(pen, scene, &rafts, lang);
        });
    }
}

fn draw_ring(pen: &Pen, scene: &Scene, size: (f64, f64), mouths: &[Mouth], lang: Lang) {
    let layout = Layout::of(scene, size.into(), &scene.groups, mouths);
    pen.transformed(Point::default(), 0.0, &|| {
        pen.clip_to(size);
        pen.magnify(layout.scale);
        draw_at_rest(pen, scene, &layout, lang);
    });
}

#[derive(Properties, PartialEq)]
pub(crate) struct StillPictureProps {
    pub of: StillSubject,
}

#[component]
pub(crate) fn StillPicture(props: &StillPictureProps) -> Html {
    let canvas = use_node_ref();
    let lang = use_lang();
    let of = props.of.clone();
    let own_size = use_size(&canvas);
    let (size, scale) = match of {
        StillSubject::Scene(_) => (Some(SCENE), OVERSAMPLING),
        StillSubject::Wide(_) => (Some(WIDE), OVERSAMPLING),
        StillSubject::Fitted(_) | StillSubject::Thumbnail(_) | StillSubject::FigureLogs(..) => {
            (own_size, 1.0)
        }
        StillSubject::Sign(..) => (Some(SAMPLE), 1.0),
    };

    let inputs = (canvas.clone(), of.clone(), size, use_theme(), lang);
    use_effect_with(inputs, move |(canvas, of, _, theme, _)| {
        if let Some((canvas, size)) = canvas.cast().zip(size)
            && let Some(ctx) = canvas_context(&canvas, size.0 * scale, size.1 * scale)
        {
            // It does not fail for finite numbers.
            let _ = ctx.scale(scale, scale);
            ctx.clear_rect(0.0, 0.0, size.0, size.1);
            of.draw(&Pen::new(&ctx, theme), size, lang);
        }
    });

    let again = move |pen: &Pen| {
        if let (StillSubject::Fitted(_), Some(size)) = (&of, size) {
            of.draw(pen, size, lang);
        }
    };
    use_drawn_again(&canvas, Box::new(again));
    html! { <canvas ref={canvas} aria-hidden="true" /> }
}
