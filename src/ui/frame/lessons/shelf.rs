//! The lessons of the course. Each is a file that the page fetches once, when the reader opens it.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::scenario::lesson::{COURSE, Keywords, Lesson, Recaps, Volume};
use crate::scenario::{Scenario, parse};
use crate::ui::widgets::fetch;
use crate::ui::widgets::hooks::Store;

/// The storage key, before a lesson's id, of the seed that it had last.
const LAST_SEED: &str = "flotilla-seed-";

thread_local! {
    static FETCHED: RefCell<BTreeMap<&'static str, Arc<Scenario>>> = const { RefCell::new(BTreeMap::new()) };
}

fn volumes() -> impl DoubleEndedIterator<Item = &'static Volume> {
    COURSE.iter().copied().flatten()
}

/// The ids of all lessons, in the order of the course.
pub(super) fn ids() -> impl DoubleEndedIterator<Item = &'static str> {
    volumes().map(|volume| volume.id)
}

/// The lesson's topics: names of wrong rules, safety properties and terms of the glossary.
pub(super) fn about(id: &str) -> &'static str {
    let volume = volumes().find(|volume| volume.id == id);
    volume.map_or("", |volume| volume.about)
}

pub(super) fn remember_seed(lesson: &Lesson, seed: u64) {
    Store::Browser.remember(&format!("{LAST_SEED}{}", lesson.id), &seed.to_string());
}

/// The seed with which the reader last saw the lesson, or else its first.
pub(super) fn last_seed(lesson: &Lesson) -> u64 {
    let stored = Store::Browser.recall(&format!("{LAST_SEED}{}", lesson.id));
    let seed = stored.and_then(|seed| seed.parse().ok());
    seed.filter(|seed| lesson.seeds.contains(seed))
        .unwrap_or(*lesson.seeds.start())
}

pub(super) async fn keywords() -> Result<Keywords, String> {
    Keywords::parse(&fetch::text("course/keywords.toml").await?)
}

pub(super) async fn recaps() -> Result<Recaps, String> {
    Recaps::parse(&fetch::text("course/recaps.toml").await?)
}

/// Fetches and parses a lesson.
///
/// # Errors
/// The id if the course has no such lesson; otherwise the browser's or the parser's message.
pub(super) async fn lesson(id: &str) -> Result<Arc<Scenario>, String> {
    let volume = volumes().find(|volume| volume.id == id);
    let volume = volume.ok_or_else(|| id.to_owned())?;
    if let Some(scenario) = FETCHED.with_borrow(|fetched| fetched.get(volume.id).cloned()) {
        return Ok(scenario);
    }
    let address = format!("lessons/{}.toml", volume.id);
    let text = fetch::text(&address).await?;
    let scenario = parse(&text).map_err(|errors| format!("{address}: {}", errors[0]))?;
    let scenario = Arc::new(scenario);
    FETCHED.with_borrow_mut(|fetched| fetched.insert(volume.id, scenario.clone()));
    Ok(scenario)
}
