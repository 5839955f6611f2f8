//! Links that hold a run: in the address bar, on the clipboard, and left from the last visit.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::Location;
use yew::prelude::*;

use super::handed_in::HandedIn;
use super::memory::{self, Left};
use super::note::Note;
use super::opening::TEXT;
use super::own::{self, Own};
use super::work::Work;
use crate::raft::Time;
use crate::scenario;
use crate::timeline::share::{Shared, decode, encode};
use crate::ui::frame::presentation;
use crate::ui::session::act::Act;
use crate::ui::widgets::clipboard;
use crate::ui::widgets::hooks::Store;

/// The prefix of a card's address.
pub(crate) const LESSON: &str = "lesson/";
/// The prefix of the address of a run that shows a wrong rule.
pub(crate) const RULE: &str = "rule/";

thread_local! {
    /// The fragment that the page last opened or made. Several events can report the same link.
    static SEEN: RefCell<String> = const { RefCell::new(String::new()) };
}

/// The fragment that the page last opened or made.
pub(super) fn seen() -> String {
    SEEN.with_borrow(String::clone)
}

/// The fragment of the address, which counts as opened from now on.
pub(super) fn see() -> String {
    let fragment = fragment();
    SEEN.set(fragment.clone());
    fragment
}

fn location() -> Option<Location> {
    Some(web_sys::window()?.location())
}

/// The fragment of the address, without its `#`; empty where there is none.
pub(crate) fn fragment() -> String {
    let hash = location().and_then(|location| location.hash().ok());
    hash.map_or_else(String::new, |hash| hash.trim_start_matches('#').to_owned())
}

/// The address of the page with this fragment.
pub(crate) fn address(fragment: &str) -> String {
    let href = location().and_then(|location| location.href().ok());
    let href = href.unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    // A form that was sent, as after a panic, leaves an empty query.
    let page = page.trim_end_matches('?');
    match fragment {
        "" => page.to_owned(),
        fragment => format!("{page}#{fragment}"),
    }
}

/// Shows this fragment, or none, in the address bar, where going back leads where it would have led before.
pub(crate) fn show(fragment: &str) {
    SEEN.set(fragment.to_owned());
    let history = web_sys::window().and_then(|window| window.history().ok());
    if let Some(history) = history {
        // It fails where a page may have no address of its own: the link is copied all the same.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address(fragment)));
    }
}

/// `true` after a reload, or after the browser's Back or Forward.
pub(crate) fn is_return() -> bool {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.is_some_and(|performance| {
        performance.navigation().type_() != web_sys::PerformanceNavigation::TYPE_NAVIGATE
    })
}

/// Opens the run of the address, or else the run that was left here, and then every link that comes into
/// the address.
#[hook]
pub(super) fn use_links(work: &Work) {
    let now = use_mut_ref(|| work.clone());
    *now.borrow_mut() = work.clone();
    use_effect_with((), move |()| {
        let work = now.borrow().clone();
        match memory::left() {
            Some(left) => work.resume(left),
            None => {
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
    /// The run that was left here, where it was left.
    fn resume(&self, left: Left) {
        self.memory.resumed(&left);
        self.go_to(left.shared);
        // The text is compared with the run only when it is needed.
        let own = Store::Tab.recall(TEXT).and_then(|text| {
            let scenario = scenario::parse(&text).ok()?;
            Some(Own { text, scenario })
        });
        self.own.replace(own.into_iter().collect());
        self.say_in_lab(Note::Restored);
    }

    /// The run of somebody's link.
    fn open_link(&self, mut shared: Shared) {
        // Saves the acts since the last write.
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

    /// Says something of the run, unless a card opens, which that would cover.
    fn say_in_lab(&self, note: Note) {
        if self.session.lesson().is_none_or(|(_, has_acted)| has_acted) {
            self.say(note);
        }
    }

    /// A run at its moment.
    fn go_to(&self, shared: Shared) {
        self.on_select.emit(shared.selected);
        self.forget();
        self.on_act.emit(Act::OpenLink(Rc::new(shared)));
    }

    /// Opens the link of the address, unless that is done already.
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
        match decode(&fragment) {
            Ok(shared) => self.open_link(shared),
            Err(why) => {
                // The same link can then be tried again. A card that stays open keeps its address.
                show(if self.session.run().is_card {
                    &before
                } else {
                    ""
                });
                self.say(Note::BadLink(why));
            }
        }
    }

    pub(super) fn copy_link(&self) {
        let own = self.own.borrow();
        match own::lesson(&self.session.script(), &own) {
            Some(own) if !self.session.has_acted() => self.copy(&Shared::of(own.scenario.clone())),
            _ => self.copy(&self.session.shared(self.selected)),
        }
    }

    /// Copies a link to the presentation, which opens at that stop, or at the moment that is shown if there is none.
    pub(super) fn copy_presentation(&self, stop: usize) {
        let mut shared = self.session.shared(None);
        let mut presentation =
            (shared.presentation.take()).unwrap_or_else(|| presentation::of_run(&self.session));
        presentation.is_shown = true;
        if let Some(stop) = presentation.stops.get(stop) {
            shared.shown = stop.branch.0 as usize;
            (shared.tick, shared.at) = (stop.at.tick, stop.at.at);
        }
        shared.presentation = Some(presentation);
        self.copy(&shared);
    }

    fn copy(&self, shared: &Shared) {
        match encode(shared) {
            Err(why) => self.say(Note::NoLink(why)),
            Ok(fragment) => {
                // The address of a card names the card.
                if !self.session.run().is_card {
                    show(&fragment);
                }
                let link = address(&fragment);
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
    }
}
