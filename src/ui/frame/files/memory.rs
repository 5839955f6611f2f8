//! Remembers the last run as its link. The tab keeps it for a reload. The browser keeps it for the next visit, once the
//! user has acted on it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::editing::DRAFT;
use super::links;
use super::own::is_same;
use crate::raft::NodeId;
use crate::scenario::Scenario;
use crate::sim::Config;
use crate::timeline::share::{Shared, decode, encode};
use crate::ui::session::{Session, is_bare};
use crate::ui::widgets::hooks::{After, Store, use_document_event, use_frames, wake};
use crate::ui::widgets::shared::Shared as Same;

/// The shortest interval between two writes.
const EVERY_MILLIS: u32 = 2_000;

const RUN: &str = "flotilla-run";
/// The fragment that the page had seen to when the tab's run was written.
const ADDRESS: &str = "flotilla-run-address";
/// That the tab's run came by a link, and nobody has acted on it here.
const GUEST: &str = "flotilla-run-guest";
/// That the program has panicked in the tab.
const PANICKED: &str = "flotilla-panicked";
const SPEED: &str = "flotilla-speed";

/// A run that was left here.
pub(crate) struct Left {
    pub(crate) shared: Shared,
    /// The run came by a link, and the user has not acted on it.
    is_guest: bool,
}

/// The run that was left here, if the address does not say another. A page that is loaded anew goes
/// on where it was, though the address still has the link that it came by.
pub(crate) fn left() -> Option<Left> {
    let panicked = Store::Tab.recall(PANICKED).is_some();
    Store::Tab.forget(PANICKED);
    let is_return = links::is_return();
    let is_guest = Store::Tab.recall(GUEST).is_some();
    let fragment = links::see();
    if fragment.starts_with(links::LESSON) {
        return None;
    }
    if panicked && !is_return {
        forget_panicked(is_guest);
        // A new run was asked for, unless it is a link that was gone to.
        if fragment.is_empty() {
            links::show("");
            return None;
        }
    }
    let goes_on = is_return && Store::Tab.recall(ADDRESS).as_ref() == Some(&fragment);
    // A damaged entry counts as missing.
    let run = |store: Store, is_guest| {
        // Another tab may have written it since the page asked whether there is a run.
        let shared = decode(&store.recall(RUN)?).ok()?;
        Some(Left { shared, is_guest })
    };
    match fragment.is_empty() {
        true => run(Store::Tab, is_guest).or_else(|| run(Store::Browser, false)),
        false if goes_on => run(Store::Tab, is_guest),
        false => None,
    }
}

/// The run of the tab, which panicked, is not to come back. What the browser has of another stays.
fn forget_panicked(is_guest: bool) {
    let run = Store::Tab.recall(RUN);
    Store::Tab.forget(RUN);
    let is_same = |run: &String| Store::Browser.recall(RUN).as_ref() == Some(run);
    if !is_guest && run.as_ref().is_none_or(is_same) {
        Store::Browser.forget(RUN);
    }
}

/// The program has panicked: when the page is asked for again, rather than loaded anew, it is for
/// another run.
pub(crate) fn note_panic() {
    Store::Tab.remember(PANICKED, "1");
}

/// `true` if the address, the last visit or the editor has a run to continue.
pub(crate) fn is_told_of_a_run() -> bool {
    let left = [
        (Store::Tab, RUN),
        (Store::Tab, DRAFT),
        (Store::Browser, RUN),
    ];
    let is_left = |(store, name): (Store, &str)| store.recall(name).is_some();
    !links::fragment().is_empty() || left.into_iter().any(is_left)
}

/// The speed that was chosen last.
pub(crate) fn speed() -> Option<f64> {
    let speed = f64::from_bits(Store::Browser.recall(SPEED)?.parse().ok()?);
    (1e-3..=10.0).contains(&speed).then_some(speed)
}

/// Remembers the speed that was chosen.
pub(crate) fn remember_speed(speed: f64) {
    Store::Browser.remember(SPEED, &speed.to_bits().to_string());
}

#[derive(Clone)]
pub(crate) struct Memory(Rc<RefCell<Writer>>);

struct Writer {
    session: Session,
    selected: Option<NodeId>,
    on_forgotten: Callback<()>,
    /// `false` while a fresh page only plays by itself.
    is_used: bool,
    /// The runs of the last two links, since the user can go back by one run.
    guests: Vec<Shared>,
    written: Option<Shared>,
}

/// Writes the run down some time after it has changed, and when the page is hidden or left. Calls `on_forgotten` when
/// a run can no longer be remembered that was.
#[hook]
pub(crate) fn use_memory(
    session: &Session,
    selected: Option<NodeId>,
    config: &Same<Config>,
    on_forgotten: Callback<()>,
) -> Memory {
    let first = use_memo((), |()| config.clone());
    let writer = use_mut_ref(|| Writer {
        session: session.clone(),
        selected,
        on_forgotten: Callback::noop(),
        is_used: is_told_of_a_run(),
        guests: Vec::new(),
        written: None,
    });
    {
        let mut writer = writer.borrow_mut();
        writer.session = session.clone();
        writer.selected = selected;
        writer.on_forgotten = on_forgotten;
        writer.is_used |= *first != *config;
    }
    let used = use_callback((), {
        let writer = writer.clone();
        move |_: Event, ()| writer.borrow_mut().is_used = true
    });
    use_document_event("pointerdown", used.clone());
    use_document_event("keydown", used.clone());
    use_document_event("dragenter", used);
    let memory = Memory(writer);
    use_effect_with((), {
        let memory = memory.clone();
        move |()| {
            let window = web_sys::window();
            let document = window.as_ref().and_then(web_sys::Window::document);
            let left = window.map(|window| {
                let memory = memory.clone();
                EventListener::new(&window, "pagehide", move |_| memory.write())
            });
            let hidden = document.map(|document| {
                let memory = memory.clone();
                EventListener::new(&document, "visibilitychange", move |_| memory.write())
            });
            move || drop((left, hidden))
        }
    });
    use_writing_later(&memory);
    use_effect_with(selected, |_| wake());
    memory
}

/// Writes the run down some time after a frame: where there are none, nothing has changed.
#[hook]
fn use_writing_later(memory: &Memory) {
    let (later, is_meant) = (use_mut_ref(|| None), use_memo((), |()| Cell::new(false)));
    let memory = memory.clone();
    let frame = use_callback((), move |_: f64, ()| {
        if !is_meant.replace(true) {
            let (memory, is_meant) = (memory.clone(), is_meant.clone());
            let write = Timeout::new(EVERY_MILLIS, move || {
                is_meant.set(false);
                memory.write();
            });
            later.replace(Some(write));
        }
        After::Rest
    });
    use_frames(frame);
}

impl Memory {
    /// The run of somebody's link is shown.
    pub(crate) fn opened(&self, shared: &Shared) {
        let guests = &mut self.0.borrow_mut().guests;
        guests.insert(0, shared.clone());
        guests.truncate(2);
    }

    /// A run that was left here is shown again: that alone is no reason to write it down.
    pub(crate) fn resumed(&self, left: &Left) {
        if left.is_guest {
            self.opened(&left.shared);
        }
        // A tab that was opened for another visit has a run of its own from now on.
        if let Ok(link) = encode(&left.shared) {
            Store::Tab.remember(RUN, &link);
        }
        self.0.borrow_mut().written = Some(left.shared.clone());
    }

    /// Writes down what is there now.
    pub(crate) fn write(&self) {
        let on_forgotten = self.0.borrow_mut().write();
        if let Some(on_forgotten) = on_forgotten {
            on_forgotten.emit(());
        }
    }
}

impl Writer {
    /// Returns a callback if the run can no longer be remembered.
    fn write(&mut self) -> Option<Callback<()>> {
        // The address says which card is open.
        if !self.is_used || links::seen().starts_with(links::LESSON) {
            return None;
        }
        // No link holds a trace: the tab has nothing to go on with, which is not the browser's run.
        if self.session.run().is_trace {
            Store::Tab.remember(RUN, "");
            self.written = None;
            return None;
        }
        let shared = self.session.shared(self.selected);
        let written = self.written.as_ref();
        if written == Some(&shared) {
            // A link to the run may have been copied since.
            Store::Tab.remember(ADDRESS, &links::seen());
            return None;
        }
        // A journey has not reached its moment yet, but the acts before it count.
        let is_under_way = self.session.time().under_way.is_some();
        if is_under_way && written.is_none_or(|old| are_same(&old.branches, &shared.branches)) {
            return None;
        }
        let link = encode(&shared).ok();
        let write = |store: Store| match &link {
            Some(link) => store.remember(RUN, link),
            None => {
                store.forget(RUN);
                false
            }
        };
        let was_kept = Store::Tab.recall(RUN).is_some();
        let is_kept = write(Store::Tab);
        Store::Tab.remember(ADDRESS, &links::seen());
        let mut guests = self.guests.iter();
        // A lesson on whose run nobody has acted is its author's.
        let is_lesson = shared.branches[0].lesson.is_some() && !self.session.has_acted();
        let is_guest = is_lesson && shared.stops().is_empty()
            || guests.any(|guest| {
                guest.stops() == shared.stops() && are_same(&guest.branches, &shared.branches)
            });
        if is_guest {
            Store::Tab.remember(GUEST, "1");
        } else {
            Store::Tab.forget(GUEST);
            if !is_bare(&shared.branches) || !shared.stops().is_empty() {
                write(Store::Browser);
            }
        }
        self.written = Some(shared);
        (was_kept && !is_kept).then(|| self.on_forgotten.clone())
    }
}

/// `true` if nobody has acted since the branches were `guest`.
fn are_same(guest: &[Scenario], branches: &[Scenario]) -> bool {
    let mut pairs = guest.iter().zip(branches);
    guest.len() == branches.len() && pairs.all(|(one, other)| is_same(one, other))
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;
    use crate::scenario::parse;

    #[test]
    fn a_run_is_the_users_once_something_was_done_or_set_up() {
        let mut config = Config::default();
        assert!(is_bare(&[Scenario::live(config.clone(), 7)]));
        config.raft.pre_vote ^= true;
        assert!(!is_bare(&[Scenario::live(config, 7)]));
        let text = "title = \"T\"\nuntil = \"1s\"\n";
        assert!(!is_bare(&[parse(text).expect("a scenario")]));
    }
}
