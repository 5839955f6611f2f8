//! The recap of a series: a sentence and a picture for each lesson.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_course::{LessonSeries, RecapPoint};
use flotilla_simulator::scenario::Scenario;

use super::library::{self, Library};
use super::progress::ReaderProgress;
use super::reading::LessonState;
use crate::context::Context;
use crate::effect::SiteFile;
use crate::session::view::Scene;
use crate::storage::Storage;

/// A point of the recap with its picture.
pub struct Tile {
    pub point: RecapPoint,
    pub card: LessonState,
    pub scene: Rc<Scene>,
    /// The id of the lesson's card that the reader missed.
    pub missed: Option<String>,
}

impl Tile {
    /// Runs the point's lesson with the seed that the reader had. `None` if the lesson has no such card any more.
    fn new(
        point: RecapPoint,
        written: Arc<Scenario>,
        missed: Option<String>,
        storage: &Storage,
    ) -> Option<Self> {
        let lesson = written.lesson.clone()?;
        let place = lesson.cards.iter().position(|card| card.id == point.card)?;
        let card =
            LessonState::new(written, library::last_seed(&lesson, storage), place, false).ok()?;
        let run = point.moment.run(&card.dealt, card.run.seed, card.card())?;
        Some(Self {
            scene: Rc::new(Scene::still(&run)),
            point,
            card,
            missed,
        })
    }
}

/// Requests the files that are still missing, and returns `None` until all have arrived.
pub(super) fn tiles(
    series: LessonSeries,
    progress: &ReaderProgress,
    library: &mut Library,
    cx: &mut Context,
) -> Option<Result<Vec<Tile>, String>> {
    let Some(recaps) = &library.recaps else {
        return library.failure(SiteFile::Recaps).map(Err);
    };
    let missed = Vec::from_iter(
        progress
            .due_on(u32::MAX)
            .filter_map(|key| key.split_once('/')),
    );
    let points = recaps.points(series, &missed);

    let lessons = points
        .iter()
        .filter_map(|(point, _)| library::find(&point.lesson));
    let files = Vec::from_iter(lessons.map(|lesson| SiteFile::Lesson(lesson.id)));
    if let Some(why) = files.iter().find_map(|&file| library.failure(file)) {
        return Some(Err(why));
    }
    for &file in &files {
        library.request(file, cx);
    }
    if files.iter().any(|&file| library.awaits(file)) {
        return None;
    }

    let tiles = points.into_iter().filter_map(|(point, is_missed)| {
        let written = library.scenario(&point.lesson)?;
        let card = if is_missed {
            missed_card(&point, &missed)
        } else {
            None
        };
        Tile::new(point, written, card, &cx.storage)
    });
    Some(Ok(tiles.collect()))
}

/// The id of a missed card in the point's lesson. The point's own card comes first.
fn missed_card(point: &RecapPoint, missed: &[(&str, &str)]) -> Option<String> {
    let &(_, card) = missed
        .iter()
        .filter(|(lesson, _)| *lesson == point.lesson)
        .min_by_key(|(_, card)| *card != point.card)?;
    Some(card.to_owned())
}
