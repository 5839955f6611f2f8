//! Connects the app to the browser: events become messages, and effects become calls of the browser.

pub(crate) mod address;
mod api;
mod effects;
mod export;
pub(crate) mod files;
mod history;
mod host;
pub(crate) mod language;
pub(crate) mod panic;
pub(crate) mod phone_sheets;
pub(crate) mod repeating;
pub(crate) mod safari;

use std::cell::{Ref, RefCell};
use std::rc::Rc;

pub(crate) use effects::select_line;
use flotilla_app::composer::ComposerMsg;
use flotilla_app::grading::{GradingMsg, MarkingMsg};
use flotilla_app::learn::{CardMsg, LearnMsg, NotesMsg};
use flotilla_app::storage::Stored;
use flotilla_app::{App, Msg, MsgOutcome};
use flotilla_text::i18n::Lang;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use yew::platform::spawn_local;
use yew::prelude::*;

thread_local! {
    /// Renders the page again. It does nothing until the page has appeared.
    static DRAW: RefCell<Callback<()>> = RefCell::default();
}

pub(crate) fn on_draw(draw: Callback<()>) {
    DRAW.set(draw);
}

fn draw() {
    DRAW.with_borrow(Callback::clone).emit(());
}

/// A handle to the page's one app.
#[derive(Clone)]
pub(crate) struct AppHandle(Rc<RefCell<App>>);

impl PartialEq for AppHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl AppHandle {
    /// Starts the app at the browser's address, and follows the browser's events for the life of the page.
    pub(crate) fn start(lang: Lang) -> Self {
        let (app, response) = App::start(
            Rc::new(host::BrowserHost),
            lang,
            &address::shown(),
            history::is_return(),
        );
        let app = Self(Rc::new(RefCell::new(app)));
        app.respond(response);

        phone_sheets::listen(&app);
        address::listen(&app);
        app.listen(&["pagehide", "visibilitychange"], |app, _| {
            app.send(Msg::Leave)
        });
        app.listen(&["beforeunload"], Self::ask_before_leaving);
        app.listen(&["storage"], Self::follow_other_tab);
        app.listen(&["pointermove", "pointerdown", "keydown"], |app, _| {
            app.send(Msg::Attend)
        });

        if let Err(why) = api::offer(&app) {
            web_sys::console::error_1(&why);
        }
        app
    }

    /// Only a last attempt to store everything shows whether leaving would lose work.
    fn ask_before_leaving(&self, event: &Event) {
        self.send(Msg::Leave);
        if self.state().asks_before_leaving() {
            event.prevent_default();
        }
    }

    /// Handles a `storage` event. Only other tabs cause one.
    fn follow_other_tab(&self, event: &Event) {
        let key = js_sys::Reflect::get(event, &"key".into()).unwrap_or_default();
        let row = key.as_string().and_then(|name| Stored::named(&name));
        if row == Some(Stored::HomeworkDraft) {
            self.send(Msg::Composer(ComposerMsg::Refresh));
        } else if row == Some(Stored::Marks) {
            self.send(Msg::Grading(GradingMsg::Mark(MarkingMsg::Refresh)));
        } else if row == Some(Stored::Replies) {
            let refresh = CardMsg::Notes(NotesMsg::Refresh);
            self.send(Msg::Learn(LearnMsg::Card(refresh)));
        }
    }

    /// Drop the result before you send a message.
    pub(crate) fn state(&self) -> Ref<'_, App> {
        self.0.borrow()
    }

    pub(crate) fn send(&self, msg: Msg) {
        let response = self.0.borrow_mut().update(msg);
        self.respond(response);
    }

    /// A callback that sends the message for its event.
    pub(crate) fn on<E: 'static>(&self, msg: impl Fn(E) -> Msg + 'static) -> Callback<E> {
        let app = self.clone();
        Callback::from(move |event| app.send(msg(event)))
    }

    /// Lets a frame pass. Returns `true` if the page renders again.
    pub(crate) fn tick(&self, seconds: f64) -> bool {
        let response = self.0.borrow_mut().update(Msg::Tick(seconds));
        let has_changed = !response.effects.is_empty();
        self.respond(response);
        has_changed
    }

    /// Listens on the window for the life of the page. Capturing also hears the events that a view stops.
    pub(crate) fn listen(&self, names: &[&'static str], handle: fn(&Self, &Event)) {
        let Some(window) = web_sys::window() else {
            return;
        };
        let options = EventListenerOptions {
            phase: EventListenerPhase::Capture,
            passive: false,
        };
        for &name in names {
            let app = self.clone();
            EventListener::new_with_options(&window, name, options, move |event| {
                handle(&app, event)
            })
            .forget();
        }
    }

    fn respond(&self, response: MsgOutcome) {
        for effect in response.effects {
            effects::carry_out(effect, self);
        }
        for work in response.work {
            self.send_later(work);
        }
    }

    pub(crate) fn send_later(&self, msg: impl Future<Output = Msg> + 'static) {
        let app = self.clone();
        spawn_local(async move { app.send(msg.await) });
    }
}
