//! Remembers a place's run as a link. The tab's storage restores it after a reload. Once the user has made the run
//! their own, the browser's storage also keeps it for the next visit. Once another run replaces it, it goes on a shelf.

mod linked_run;
mod older;
mod place;

use std::rc::Rc;

use flotilla_simulator::scenario::{Scenario, Step};
use flotilla_timeline::share::{SharedRun, decode, encode};
pub(crate) use linked_run::LinkedRun;
pub(crate) use older::take_older_run;
use place::contains;

use crate::context::Context;
use crate::note::{Arrival, Note};
use crate::screen::Screen;
use crate::session::act::Act;
use crate::session::{RunId, Session, is_bare};
use crate::sources::is_same;
use crate::storage::{RunPlace, Storage, Stored};
use crate::unsaved::Unsaved;

/// The screen on which the run of a link belongs.
pub(crate) fn screen_for(shared: &SharedRun) -> Screen {
    let first = &shared.branches[0];

    match &shared.presentation {
        _ if shared.student.is_some() && first.lesson.is_some() => Screen::Submission,
        Some(of) if of.is_shown => Screen::Present,
        Some(_) if is_prepared(shared) => Screen::Prepare,
        None if first.lesson.is_some() && !has_acts(shared) => Screen::Card,
        _ => Screen::Lab,
    }
}

fn has_acts(shared: &SharedRun) -> bool {
    shared.branches.len() > 1 || shared.branches[0].steps.iter().any(Step::is_by_user)
}

/// `true` if a scenario file would lose a part of the run's presentation.
pub(crate) fn is_prepared(shared: &SharedRun) -> bool {
    shared.presentation.as_ref().is_some_and(|of| {
        let has_title = !of.title.is_empty() && of.title != shared.branches[0].title;
        has_title || !of.stops.is_empty() || !of.panel.is_empty()
    })
}

fn has_work(shared: &SharedRun) -> bool {
    has_acts(shared) || is_prepared(shared)
}

/// The speed that the user chose last.
pub(crate) fn speed(storage: &Storage) -> Option<f64> {
    let speed = f64::from_bits(storage.recall(Stored::Speed)?.parse().ok()?);
    (1e-3..=10.0).contains(&speed).then_some(speed)
}

pub(crate) fn remember_speed(storage: &Storage, speed: f64) {
    storage.remember(Stored::Speed, &speed.to_bits().to_string());
}

/// A run in the storage. Its text has a line for each field; the browser's has only the first.
#[derive(PartialEq)]
struct StoredRun {
    shared: SharedRun,
    /// The link in the address bar, or nothing.
    address: String,
    is_guest: bool,
}

impl StoredRun {
    /// A damaged link counts as forgotten.
    fn recall(storage: &Storage, key: Stored) -> Option<Self> {
        Self::read(&storage.recall(key)?)
    }

    /// The browser's run as other tabs see it, if the user has made it.
    fn made_in(place: RunPlace, storage: &Storage) -> Option<Self> {
        Self::read(&storage.recall_stored(&place.of_browser().into())?).filter(Self::is_made)
    }

    fn read(text: &str) -> Option<Self> {
        let mut lines = text.split('\n');
        Some(Self {
            shared: decode(lines.next()?).ok()?,
            address: lines.next().unwrap_or_default().to_owned(),
            is_guest: lines.next() == Some("guest"),
        })
    }

    fn text(&self, link: &str) -> String {
        format!(
            "{link}\n{}\n{}",
            self.address,
            if self.is_guest { "guest" } else { "" }
        )
    }

    /// `true` if the user has acted on the run or prepared it.
    fn is_made(&self) -> bool {
        !self.is_guest && has_work(&self.shared)
    }

    /// `true` if the user has made the run, opened it from a file, or chosen its settings.
    fn is_own(&self) -> bool {
        self.is_made() || !self.is_guest && !is_bare(&self.shared.branches)
    }
}

/// The page says once in a visit that a place's oldest runs leave the shelf.
#[derive(Clone, Copy, PartialEq)]
enum DropNote {
    Needless,
    Due,
    Shown,
}

/// Writes one place's run to the storage, and restores it.
pub(crate) struct RunMemory {
    place: RunPlace,
    /// The page's first run, while it only plays by itself. That is not worth remembering.
    untouched: Option<RunId>,
    written: Option<StoredRun>,
    /// The run that `written` was made from.
    written_run: Option<RunId>,
    /// The browser's run, if it comes from this tab. Any other one goes on the shelf before this tab overwrites it.
    own_link: Option<String>,
    /// The user has been told that this run is too long.
    too_long: Option<RunId>,
    drop_note: DropNote,
}

impl RunMemory {
    /// Restores the tab's run, or else the browser's. The other runs that the user has made lie before it.
    pub(crate) fn restore(place: RunPlace, run: &mut LinkedRun, storage: &Storage) -> Self {
        let mut memory = Self {
            place,
            untouched: Some(run.session.run_id()),
            written: None,
            written_run: None,
            own_link: None,
            too_long: None,
            drop_note: DropNote::Needless,
        };

        let restored = [place.of_tab(), place.of_browser()]
            .into_iter()
            .find_map(|key| {
                let stored = StoredRun::recall(storage, key)?;
                let opened = Act::OpenLink(Rc::new(stored.shared.clone()));
                run.session.act(opened).ok().map(|()| stored)
            });
        let shown = restored.as_ref().map(|stored| &stored.shared);
        run.session
            .recall_earlier(earlier_runs(place, shown, storage));
        let Some(stored) = restored else {
            return memory;
        };

        run.session.mark_restored(stored.is_guest);
        let screen = match screen_for(&stored.shared) {
            _ if place == RunPlace::Lab => Screen::Lab,
            Screen::Present => Screen::Present,
            _ => Screen::Prepare,
        };
        run.set_link(screen, &stored.address);
        run.set_arrival(Some(Arrival::Restored));

        // A new tab gets its own copy of the browser's run.
        if let Ok(link) = encode(&stored.shared) {
            storage.remember(place.of_tab(), &stored.text(&link));
        }
        let of_browser = StoredRun::recall(storage, place.of_browser());
        if !stored.is_guest && of_browser.is_some_and(|other| other.shared == stored.shared) {
            memory.own_link = storage.recall(place.of_browser());
        }
        memory.written = Some(stored);
        memory.written_run = Some(run.session.run_id());
        memory
    }

    /// Forgets the tab's run. The browser's storage keeps a run from another tab.
    pub(crate) fn forget(place: RunPlace, storage: &Storage) {
        storage.withdraw(&place.of_browser().into());
        let [of_tab, of_browser] =
            [place.of_tab(), place.of_browser()].map(|key| StoredRun::recall(storage, key));
        storage.forget(place.of_tab());
        if of_tab.is_none_or(|of_tab| of_browser.is_some_and(|run| run.shared == of_tab.shared)) {
            storage.forget(place.of_browser());
        }
    }

    /// The address under which the tab stored its run.
    pub(crate) fn address(place: RunPlace, storage: &Storage) -> Option<String> {
        StoredRun::recall(storage, place.of_tab()).map(|stored| stored.address)
    }

    pub(crate) const fn touch(&mut self) {
        self.untouched = None;
    }

    /// Keeps the user's run, if another one has replaced it since the last call.
    pub(crate) fn shelve_replaced(&mut self, run: &LinkedRun, cx: &mut Context) {
        let place = self.place;
        if let Some(old) = run.session.take_replaced().filter(has_work) {
            match self.shelve(&old, &cx.storage) {
                Some(link) => _ = cx.storage.remember(place.previous(), &link),
                None if cx.host.is_embedded() => {}
                None => cx.ask_about(Unsaved::Run { old, place }),
            }
        }

        if self.drop_note == DropNote::Due && cx.note.is_none() && !cx.host.is_embedded() {
            self.drop_note = DropNote::Shown;
            cx.note = Some(Note::OldRunDropped(place));
        }
    }

    /// Returns the run's link, or `None` if the browser does not keep it.
    fn shelve(&mut self, run: &SharedRun, storage: &Storage) -> Option<String> {
        let shelved = self.place.shelve(run, storage)?;
        if shelved.has_dropped && self.drop_note == DropNote::Needless {
            self.drop_note = DropNote::Due;
        }
        Some(shelved.link)
    }

    pub(crate) fn write(&mut self, run: &LinkedRun, cx: &mut Context) {
        let session = &run.session;
        // A link cannot hold a trace.
        if self.untouched == Some(session.run_id()) || session.run().is_trace {
            return;
        }

        let stored = StoredRun {
            shared: session.remembered(),
            address: run.link().map_or("", |(_, address)| address).to_owned(),
            is_guest: session.is_guest(),
        };
        if !cx.unsaved.is_empty() || !self.needs_writing(&stored, session) {
            return;
        }

        // The user has undone every action, and the next visit must not bring them back.
        let was_made = self.written.as_ref().is_some_and(StoredRun::is_made);
        if was_made && !stored.is_made() && self.written_run == Some(session.run_id()) {
            Self::forget(self.place, &cx.storage);
        }

        if let Ok(link) = encode(&stored.shared) {
            self.store(&stored, link, &cx.storage);
        } else {
            cx.storage.forget(self.place.of_tab());
            let is_news = self.too_long != Some(session.run_id());
            if is_news && stored.is_own() && !cx.host.is_embedded() {
                self.too_long = Some(session.run_id());
                cx.note = Some(Note::RunTooLong);
            }
        }

        self.written = Some(stored);
        self.written_run = Some(session.run_id());
    }

    fn needs_writing(&self, stored: &StoredRun, session: &Session) -> bool {
        let is_moving = session.time().under_way.is_some();
        if is_moving && stored.is_guest {
            return false;
        }
        let Some(written) = &self.written else {
            return true;
        };

        // During a move, the playhead is not final. Write only if the branches have changed.
        if is_moving && are_same(&written.shared.branches, &stored.shared.branches) {
            return false;
        }
        written != stored
    }

    fn store(&mut self, stored: &StoredRun, link: String, storage: &Storage) {
        let place = self.place;

        // The next visit begins with the run that the user made last, or else with the last one that they opened.
        let is_for_next_visit =
            stored.is_made() || stored.is_own() && StoredRun::made_in(place, storage).is_none();
        if !is_for_next_visit {
            storage.remember(place.of_tab(), &stored.text(&link));
            return;
        }
        storage.keep(place.of_tab(), &stored.text(&link));
        self.share(&stored.shared, link, storage);
    }

    /// Makes this the run of the browser.
    fn share(&mut self, run: &SharedRun, link: String, storage: &Storage) {
        let key = self.place.of_browser();

        // Another tab may have stored its run, and may be closed by now.
        if storage.recall_stored(&key.into()) != self.own_link
            && let Some(other) = StoredRun::made_in(self.place, storage)
            && !contains(run, &other.shared)
            && self.shelve(&other.shared, storage).is_none()
        {
            return storage.postpone(key, link);
        }
        if storage.keep(key, &link) {
            self.own_link = Some(link);
        }
    }

    pub(crate) fn retry(&mut self, storage: &Storage) {
        if let Some(link) = storage.refused_work(self.place.of_browser())
            && let Ok(run) = decode(&link)
        {
            self.share(&run, link, storage);
        }
    }
}

/// The stored runs other than the `shown` one, each once. The latest comes first.
fn earlier_runs(place: RunPlace, shown: Option<&SharedRun>, storage: &Storage) -> Vec<SharedRun> {
    let latest = [place.previous(), place.of_browser()]
        .into_iter()
        .filter_map(|key| Some(StoredRun::recall(storage, key)?.shared));
    let shelved = place.shelved_runs(storage).into_iter().map(|(run, _)| run);

    let mut earlier: Vec<SharedRun> = Vec::new();
    for run in latest.chain(shelved) {
        if !earlier.iter().chain(shown).any(|kept| contains(kept, &run)) {
            earlier.push(run);
        }
    }
    earlier
}

fn are_same(one: &[Scenario], other: &[Scenario]) -> bool {
    one.len() == other.len()
        && one
            .iter()
            .zip(other)
            .all(|(one, other)| is_same(one, other))
}
