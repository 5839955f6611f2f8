//! Remembers a place's run as a link. The tab's storage restores it after a reload. Once the user has made the run
//! their own, the browser's storage also keeps it for the next visit.

mod older;

use std::rc::Rc;

use flotilla_simulator::scenario::{Scenario, Step};
use flotilla_timeline::share::{SharedRun, decode, encode};
pub(crate) use older::take_older_run;

use crate::context::Context;
use crate::host::StorageArea;
use crate::note::{Arrival, Note};
use crate::screen::Screen;
use crate::session::act::Act;
use crate::session::{RunId, Session, is_bare};
use crate::sources::is_same;
use crate::storage::Storage;

/// The storage keys of the runs of *Lab* and *Teach*.
pub const LAB: &str = "flotilla-lab-run";
pub const TEACH: &str = "flotilla-teach-run";
const SPEED: &str = "flotilla-speed";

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

/// The speed that the user chose last.
pub(crate) fn speed(storage: &Storage) -> Option<f64> {
    let speed = f64::from_bits(storage.recall(StorageArea::Browser, SPEED)?.parse().ok()?);
    (1e-3..=10.0).contains(&speed).then_some(speed)
}

pub(crate) fn remember_speed(storage: &Storage, speed: f64) {
    storage.remember(StorageArea::Browser, SPEED, &speed.to_bits().to_string());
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
    fn recall(storage: &Storage, area: StorageArea, key: &str) -> Option<Self> {
        let text = storage.recall(area, key)?;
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
        !self.is_guest && (has_acts(&self.shared) || is_prepared(&self.shared))
    }

    /// `true` if the user has made the run, opened it from a file, or chosen its settings.
    fn is_own(&self) -> bool {
        self.is_made() || !self.is_guest && !is_bare(&self.shared.branches)
    }
}

/// A run that links can open and name.
pub(crate) struct LinkedRun {
    pub(crate) session: Session,
    /// The address names this run on this screen, also after the user has acted on it.
    link: Option<(RunId, Screen, String)>,
    arrival: Option<(RunId, Arrival)>,
}

impl LinkedRun {
    pub(crate) const fn new(session: Session) -> Self {
        Self {
            session,
            link: None,
            arrival: None,
        }
    }

    pub(crate) fn set_link(&mut self, screen: Screen, address: &str) {
        self.link =
            (!address.is_empty()).then(|| (self.session.run_id(), screen, address.to_owned()));
    }

    /// The link of the present run, and the screen that it names.
    pub(crate) fn link(&self) -> Option<(Screen, &str)> {
        let (run, screen, address) = self.link.as_ref()?;
        (*run == self.session.run_id()).then_some((*screen, address))
    }

    pub(crate) fn set_arrival(&mut self, arrival: Option<Arrival>) {
        self.arrival = arrival.map(|arrival| (self.session.run_id(), arrival));
    }

    pub(crate) fn arrival(&self) -> Option<Arrival> {
        let (run, arrival) = self.arrival?;
        (run == self.session.run_id()).then_some(arrival)
    }
}

/// Writes one place's run to the storage, and restores it.
pub(crate) struct RunMemory {
    key: &'static str,
    /// The page's first run, while it only plays by itself. That is not worth remembering.
    untouched: Option<RunId>,
    written: Option<StoredRun>,
    /// The run that `written` was made from.
    written_run: Option<RunId>,
    /// The user has been told that this run is too long.
    too_long: Option<RunId>,
}

impl RunMemory {
    /// Restores the tab's run, or else the browser's. The run that the user made last is the previous one.
    pub(crate) fn restore(key: &'static str, run: &mut LinkedRun, storage: &Storage) -> Self {
        let of_tab = StoredRun::recall(storage, StorageArea::Tab, key);
        let previous = recall_previous(key, of_tab.as_ref(), storage);
        let mut memory = Self {
            key,
            untouched: Some(run.session.run_id()),
            written: None,
            written_run: None,
            too_long: None,
        };

        for stored in previous.into_iter().chain(of_tab) {
            let opened = run
                .session
                .act(Act::OpenLink(Rc::new(stored.shared.clone())));
            if opened.is_err() {
                continue;
            }

            run.session.mark_restored(stored.is_guest);
            let screen = match screen_for(&stored.shared) {
                _ if key == LAB => Screen::Lab,
                Screen::Present => Screen::Present,
                _ => Screen::Prepare,
            };
            run.set_link(screen, &stored.address);
            run.set_arrival(Some(Arrival::Restored));
            memory.written = Some(stored);
            memory.written_run = Some(run.session.run_id());
        }

        // A new tab gets its own copy of the browser's run.
        if let Some(stored) = &memory.written
            && let Ok(link) = encode(&stored.shared)
        {
            storage.remember(StorageArea::Tab, key, &stored.text(&link));
        }
        memory
    }

    /// Forgets the tab's run. The browser's storage keeps a run from another tab.
    pub(crate) fn forget(key: &str, storage: &Storage) {
        let [of_tab, of_browser] = [StorageArea::Tab, StorageArea::Browser]
            .map(|area| StoredRun::recall(storage, area, key));
        storage.forget(StorageArea::Tab, key);
        if of_tab.is_none_or(|of_tab| of_browser.is_some_and(|run| run.shared == of_tab.shared)) {
            storage.forget(StorageArea::Browser, key);
        }
    }

    /// The address under which the tab stored its run.
    pub(crate) fn address(key: &str, storage: &Storage) -> Option<String> {
        StoredRun::recall(storage, StorageArea::Tab, key).map(|stored| stored.address)
    }

    pub(crate) const fn touch(&mut self) {
        self.untouched = None;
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
        if !self.needs_writing(&stored, session) {
            return;
        }

        self.update_previous(&stored, session.run_id(), &cx.storage);
        if let Ok(link) = encode(&stored.shared) {
            self.store(&stored, &link, &cx.storage);
        } else {
            cx.storage.forget(StorageArea::Tab, self.key);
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

    /// Keeps a run that the user made as the previous one, when a run that they did not make replaces it.
    fn update_previous(&self, stored: &StoredRun, run: RunId, storage: &Storage) {
        if stored.is_made() {
            storage.forget(StorageArea::Tab, &previous_key(self.key));
        } else if self.written.as_ref().is_some_and(StoredRun::is_made) {
            if self.written_run == Some(run) {
                // The user has undone every action, and the next visit must not bring them back.
                Self::forget(self.key, storage);
            } else if let Some(text) = storage.recall(StorageArea::Tab, self.key) {
                storage.keep(StorageArea::Tab, &previous_key(self.key), &text);
            }
        }
    }

    fn store(&self, stored: &StoredRun, link: &str, storage: &Storage) {
        // The next visit begins with the run that the user made last, or else with the last one that they opened.
        if stored.is_made() || stored.is_own() && !self.browser_has_made_run(storage) {
            storage.keep(StorageArea::Tab, self.key, &stored.text(link));
            storage.keep(StorageArea::Browser, self.key, link);
        } else {
            storage.remember(StorageArea::Tab, self.key, &stored.text(link));
        }
    }

    fn browser_has_made_run(&self, storage: &Storage) -> bool {
        StoredRun::recall(storage, StorageArea::Browser, self.key).is_some_and(|run| run.is_made())
    }
}

/// The run to restore before the tab's run. `None` if the user made the tab's run, or if both are the same.
fn recall_previous(key: &str, of_tab: Option<&StoredRun>, storage: &Storage) -> Option<StoredRun> {
    if of_tab.is_some_and(StoredRun::is_made) {
        return None;
    }

    let previous = StoredRun::recall(storage, StorageArea::Tab, &previous_key(key))
        .or_else(|| StoredRun::recall(storage, StorageArea::Browser, key))?;
    if let Some(of_tab) = of_tab
        && are_same(&of_tab.shared.branches, &previous.shared.branches)
    {
        return None;
    }
    Some(previous)
}

/// The tab's key for the run that the user made before the shown one.
fn previous_key(key: &str) -> String {
    format!("{key}-previous")
}

fn are_same(one: &[Scenario], other: &[Scenario]) -> bool {
    one.len() == other.len()
        && one
            .iter()
            .zip(other)
            .all(|(one, other)| is_same(one, other))
}
