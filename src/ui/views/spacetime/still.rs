//! A short run as a diagram of messages, for a chapter.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_app::diagram::lanes::LaneOrder;
use flotilla_app::diagram::sequence::Sequence;
use flotilla_app::diagram::spacing::lay_out;
use flotilla_app::diagram::window::AxisWindow;
use flotilla_app::session::names::ServerNames;
use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{self};
use flotilla_text::i18n::Lang;
use flotilla_timeline::spacetime::SpaceTime;
use flotilla_timeline::{Branch, Timeline};
use wasm_bindgen::JsValue;

use super::lanes::LaneGeometry;
use super::paint::DiagramPainter;
use crate::ui::views::chart::{NAMES, Viewport};
use crate::ui::widgets::picture::Picture;
use crate::ui::widgets::point::Point;

const HEIGHT: f64 = 230.0;
/// The room on the left and on the right.
const MARGIN: f64 = 8.0;

/// Draws the scenario in `file` from its last step to its end. The earlier steps only prepare the cluster.
pub(crate) fn messages_as_svg(name: &str, file: &str, lang: Lang) -> Result<String, JsValue> {
    let scenario = scenario::parse(file).map_err(|errors| format!("{name}:{}", errors[0]))?;
    let from = scenario.steps.last().map_or(Time::ZERO, |step| step.at);
    let until = scenario.until;
    let seed = scenario.seed;
    let mut timeline = Timeline::new(Run::new(Arc::new(scenario), seed));
    timeline.play(until, usize::MAX, &mut |_| {});

    let branch = timeline.branch();
    let mut sequence = Sequence::new(SpaceTime::from(branch, from), &ServerNames::Ids, lang);
    sequence.work(branch, until, usize::MAX);

    let view = whole_view(&sequence, branch, lang);
    let hosts = Vec::from_iter(sequence.events.points().iter().map(|point| point.host));
    let order = LaneOrder::of(branch).only_for(&hosts);
    let lanes = LaneGeometry::new(&view, &order);

    let picture = Picture::of_drawing(name, (view.size.0 + 2.0 * MARGIN, HEIGHT), &|pen| {
        let painter = DiagramPainter {
            pen,
            lanes: &lanes,
            branch,
            names: &ServerNames::Ids,
            pointed: None,
        };
        pen.transformed(Point::new(MARGIN, 0.0), 0.0, &|| {
            painter.draw(Some(&sequence))
        });
    });
    picture?.svg()
}

fn whole_view(sequence: &Sequence, branch: &Branch, lang: Lang) -> Viewport {
    let axis = Rc::new(lay_out(sequence, branch));
    let width = axis.width().ceil() + MARGIN;
    Viewport {
        size: (NAMES + width, HEIGHT),
        lang,
        hides_playhead: true,
        spaced: Some(AxisWindow {
            axis,
            width,
            ..AxisWindow::default()
        }),
        end: branch.end().at.0 as f64,
        ..Viewport::default()
    }
}
