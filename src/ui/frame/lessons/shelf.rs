//! The lessons of the course. Each is a file that the page fetches once, when the reader opens it.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::scenario::lesson::{COURSE, Volume};
use crate::scenario::{Scenario, parse};
use crate::ui::widgets::fetch;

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

/// The id of the next lesson in the course.
pub(super) fn after(id: &str) -> Option<&'static str> {
    ids().skip_while(|&other| other != id).nth(1)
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
