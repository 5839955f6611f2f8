//! Opens the run in the address bar or from the last visit, and copies links to runs.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::Location;
use yew::prelude::*;

use super::handed_in::HandedIn;
use super::memory::{self, RememberedRun};
use super::note::Note;
use super::opening::TEXT;
use super::own::{self, Own};
use super::work::Work;
use crate::raft::Time;
use crate::scenario;
use crate::timeline::share::{LECTURE, Lecture, Shared, decode, encode};
use crate::ui::frame::presentation;
use crate::ui::session::act::{Act, LectureAct};
use crate::ui::widgets::clipboard;
use crate::ui::widgets::hooks::Store;

/// The prefix of the fragment of a lesson's card.
pub(crate) const LESSON: &str = "lesson/";
/// The prefix of the fragment of a run that demonstrates a wrong rule.
pub(crate) const RULE: &str = "rule/";
/// The address of the recorded example.
pub(crate) const EXAMPLE_LOG: &str = "example-log";

thread_local! {
    /// The fragment that the page last opened or made. Several events can report the same link.
    static SEEN: RefCell<String> = const { RefCell::new(String::new()) };
}

/// The fragment that the page last opened or made.
pub(super) fn seen() -> String {
    SEEN.with_borrow(String::clone)
}

/// Returns the fragment and marks it as opened.
pub(super) fn see() -> String {
    let fragment = fragment();
    SEEN.set(fragment.clone());
    fragment
}

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

/// Returns the fragment without its `#`, or an empty string.
pub(crate) fn fragment() -> String {
    let hash = location().and_then(|location| location.hash().ok());
    hash.map_or_else(String::new, |hash| hash.trim_start_matches('#').to_owned())
}

pub(crate) fn address(fragment: &str) -> String {
    let href = location().and_then(|location| location.href().ok());
    let href = href.unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    // Submitting a form, as after a panic, leaves an empty query.
    let page = page.trim_end_matches('?');
    match fragment {
        "" => page.to_owned(),
        fragment => format!("{page}#{fragment}"),
    }
}

/// Replaces the fragment in the address bar without adding to the browser's history.
pub(crate) fn show(fragment: &str) {
    SEEN.set(fragment.to_owned());
    let history = web_sys::window().and_then(|window| window.history().ok());
    if let Some(history) = history {
        // This fails in a page without an address of its own. Copying the link still works.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address(fragment)));
    }
}

/// Returns `true` after a reload or the back button, and `false` after following a link.
pub(crate) fn is_return() -> bool {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.is_some_and(|performance| {
        performance.navigation().type_() != web_sys::PerformanceNavigation::TYPE_NAVIGATE
    })
}

/// Opens the run in the address, or else the remembered run. Then opens each link that enters the
/// address bar.
#[hook]
pub(super) fn use_links(work: &Work) {
    let now = use_mut_ref(|| work.clone());
    *now.borrow_mut() = work.clone();
    use_effect_with((), move |()| {
        let work = now.borrow().clone();
        match memory::left() {
            Some(left) => {
                work.resume(left);
                work.recall_lecture();
            }
            None => {
                work.recall_lecture();
                if let Some(speed) = memory::speed() {
                    work.on_act.emit(Act::Speed(speed));
                }
                work.open_address();
            }
        }
        let listeners = web_sys::window().map(|window| {
            ["hashchange", "popstate"].map(|event| {
                let now = now.clone();
                EventListener::new(&window, event, move |_| {
                    let work = now.borrow().clone();
                    work.open_new_address();
                })
            })
        });
        move || drop(listeners)
    });
}

impl Work {
    fn recall_lecture(&self) {
        if let Some(lecture) = memory::lecture() {
            self.on_act
                .emit(Act::Lecture(LectureAct::Recall(Rc::new(lecture))));
        }
        self.memory.opened_lecture();
    }

    /// Continues a remembered run where the user left it.
    fn resume(&self, left: RememberedRun) {
        self.memory.resumed(&left);
        self.go_to(left.shared);
        // `own::text_of` checks later whether the text belongs to the run.
        let own = Store::Tab.recall(TEXT).and_then(|text| {
            let scenario = scenario::parse(&text).ok()?;
            Some(Own { text, scenario })
        });
        self.own.replace(own.into_iter().collect());
        self.say_in_lab(Note::Restored);
    }

    fn open_link(&self, mut shared: Shared) {
        // Save the current run's latest changes first.
        self.memory.write();
        self.memory.opened(&shared);
        let homework = HandedIn::of(&shared);
        let note = Note::Shared(shared.student.clone(), homework.tasks);
        if let Some((branch, _)) = homework.start {
            (shared.shown, shared.tick, shared.at) = (branch, 0, Time::ZERO);
        }
        self.go_to(shared);
        if let Some((_, at)) = homework.start {
            self.on_act.emit(Act::Seek(at));
        }
        self.say_in_lab(note);
    }

    /// Shows a note, unless it would cover a card that is about to open.
    fn say_in_lab(&self, note: Note) {
        if self.session.lesson().is_none() || self.session.has_acted() {
            self.say(note);
        }
    }

    fn go_to(&self, shared: Shared) {
        self.on_select.emit(shared.selected);
        self.forget();
        self.on_act.emit(Act::OpenLink(Rc::new(shared)));
    }

    /// Opens the link in the address bar, unless it is already open.
    fn open_new_address(&self) {
        if seen() != fragment() {
            self.open_address();
        }
    }

    fn open_address(&self) {
        let (before, fragment) = (seen(), see());
        if fragment.is_empty() || fragment.starts_with(LESSON) {
            return;
        }
        if let Some(rule) = fragment.strip_prefix(RULE) {
            return self.show_rule(rule.to_owned());
        }
        if fragment == EXAMPLE_LOG {
            return self.check_example();
        }
        let opened = match fragment.starts_with(LECTURE) {
            true => {
                Lecture::decode(&fragment).map(|(lecture, shown)| self.open_lecture(lecture, shown))
            }
            false => decode(&fragment).map(|shared| self.open_link(shared)),
        };
        if let Err(why) = opened {
            // The same link can then be tried again. A card that stays open keeps its address.
            show(if self.session.run().is_card {
                &before
            } else {
                ""
            });
            self.say(Note::BadLink(why));
        }
    }

    pub(super) fn copy_link(&self) {
        if let Some(place) = self.session.place_in_lecture() {
            return self.copy_lecture(place, None);
        }
        let own = self.own.borrow();
        match own::lesson(&self.session.script(), &own) {
            Some(own) if !self.session.has_acted() => self.copy(&Shared::of(own.scenario.clone())),
            _ => self.copy(&self.session.shared(self.selected)),
        }
    }

    /// Copies a link that opens the presentation at `stop`, or at the playhead if that stop does
    /// not exist.
    pub(super) fn copy_presentation(&self, stop: usize) {
        if let Some(place) = self.session.place_in_lecture() {
            return self.copy_lecture(place, Some(stop));
        }
        let mut shared = self.session.shared(None);
        let mut presentation =
            (shared.presentation.take()).unwrap_or_else(|| presentation::of_run(&self.session));
        presentation.is_shown = true;
        shared.presentation = Some(presentation);
        shared.go_to_stop(stop);
        self.copy(&shared);
    }

    fn copy(&self, shared: &Shared) {
        match encode(shared) {
            Err(why) => self.say(Note::NoLink(why)),
            Ok(fragment) => self.copy_fragment(&fragment),
        }
    }

    pub(super) fn copy_fragment(&self, fragment: &str) {
        // The address of a card names the card.
        if !self.session.run().is_card {
            show(fragment);
        }
        let link = address(fragment);
        let work = self.clone();
        let has_homework = self.session.has_homework();
        clipboard::copy(&link.clone(), move |copied| {
            work.say(match copied {
                true if has_homework => Note::CopiedHomework(link.len()),
                true => Note::Copied(link.len()),
                false => Note::CopyYourself(link),
            });
        });
    }
}
