//! Connects the lessons to the page: listens to the address and the session, and gives the page the parts to show.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use gloo_events::EventListener;
use yew::prelude::*;

use super::command::Command;
use super::controller::{Controller, LessonState};
use super::progress::Progress;
use super::reading::Choice;
use super::{card, contents, homework, path, recap};
use crate::raft::Span;
use crate::scenario::lesson::{May, Part, Show, Task};
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::{RunView, Session, view::View};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::Lang;
use crate::words::narration::Line;

pub(crate) struct Lessons {
    state: Rc<RefCell<LessonState>>,
    on_command: Callback<Command>,
    /// Replaces the session's callback for the cluster, because a click on a server can answer a question.
    pub(crate) on_act: Callback<Act>,
    /// Turns to the next card, or with `true` to the previous one.
    pub(crate) on_leaf: Callback<bool>,
}

/// Opens the lesson that the address names, the first lesson on a first visit, and any lesson in a file or a link.
#[hook]
pub(crate) fn use_lessons(
    session: &Session,
    on_act: &Callback<Act>,
    on_select: &Callback<Option<Selection>>,
) -> Lessons {
    let update = use_force_update();
    let state = use_mut_ref(|| LessonState {
        progress: Progress::load().unwrap_or_default(),
        ..LessonState::default()
    });
    let controller = Controller {
        session: session.clone(),
        state: state.clone(),
        on_act: on_act.clone(),
        on_select: on_select.clone(),
        update,
    };
    use_effect_with(Shared::new(&session.run().config), {
        let controller = controller.clone();
        move |_| {
            // Another run was opened: a lesson that is still loading must not replace it.
            controller.stop_loading();
            controller.drop_stale_address();
        }
    });
    use_effect_with((), {
        let controller = controller.clone();
        move |()| {
            if !controller.follow_address() {
                controller.welcome();
            }
            let listener = web_sys::window().map(|window| {
                EventListener::new(&window, "hashchange", move |_| {
                    controller.follow_address();
                })
            });
            move || drop(listener)
        }
    });
    let run = session.lesson();
    use_effect_with(run.as_ref().map(|(run, _)| Arc::as_ptr(run).addr()), {
        let controller = controller.clone();
        move |_| {
            if let Some((run, has_acted)) = run {
                controller.open_run(run, has_acted);
            }
        }
    });
    let on_command = use_callback((), {
        let controller = controller.clone();
        move |command, ()| controller.execute(command)
    });
    let on_leaf = use_callback((), {
        let controller = controller.clone();
        move |back, ()| controller.leaf(back)
    });
    let on_act = use_callback((), move |act, ()| answer_or_act(&controller, act));
    Lessons {
        state,
        on_command,
        on_act,
        on_leaf,
    }
}

fn answer_or_act(controller: &Controller, act: Act) {
    let answer = match (&act, &controller.state.borrow().reading) {
        (&Act::Click(node), Some(reading)) if controller.session.run().is_card => {
            reading.answer_of(node)
        }
        _ => None,
    };
    match answer {
        Some(answer) => controller.execute(Command::Answer(Choice::Answer(answer))),
        None => controller.on_act.emit(act),
    }
}

impl Lessons {
    /// `true` if a card is shown instead of the whole lab. `is_card`: the shown run belongs to a card.
    pub(crate) fn is_open(&self, is_card: bool) -> bool {
        let state = self.state.borrow();
        state.loading.is_some() || state.error.is_some() || is_card && state.reading.is_some()
    }

    /// The verbs that the open card allows, if it is a task that the reader can begin.
    pub(crate) fn task(&self) -> Option<May> {
        let state = self.state.borrow();
        let task = &state.reading.as_ref()?.card().task;
        (matches!(task, Task::Do { .. }) && state.earlier_students.is_empty()).then(|| task.may())
    }

    pub(crate) fn title(&self, lang: Lang) -> Option<String> {
        let state = self.state.borrow();
        Some(state.reading.as_ref()?.lesson().title.get(lang).to_owned())
    }

    /// The lesson's title and the place of the card, for the header.
    pub(crate) fn position(&self, lang: Lang) -> Html {
        let state = self.state.borrow();
        let reading = state.reading.as_ref().filter(|_| state.loading.is_none());
        reading.map_or_else(Html::default, |reading| card::position(reading, lang))
    }

    /// `true` if the author asks for this view beside the cluster, or the task needs it.
    pub(crate) fn shows(&self, show: Show) -> bool {
        let reading = &self.state.borrow().reading;
        reading.as_ref().is_some_and(|reading| {
            let card = reading.card();
            let may = card.task.may();
            // The author of a task with a solution knows whether readers have to write, and says so.
            let asks = (matches!(may, May::Only(_)) || card.task.is_homework())
                && ["put", "get", "delete"].iter().any(|verb| may.allows(verb));
            card.show.contains(&show) || asks && show == Show::Operations
        })
    }

    /// The card shows the run's `headline` while the reader watches.
    pub(crate) fn card(&self, view: &View, run: &RunView, headline: Html, lang: Lang) -> Html {
        let state = self.state.borrow();
        if let Some(why) = &state.error {
            return card::failed(why, lang);
        }
        let Some(reading) = state.reading.as_ref().filter(|_| state.loading.is_none()) else {
            return card::loading(lang);
        };
        if !state.earlier_students.is_empty() {
            return homework::student_question(
                reading,
                &state.earlier_students,
                &self.on_command,
                lang,
            );
        }
        let onward = reading.onward(view.now, run.has_reached);
        let is_welcome = state.is_welcome && run.playing && view.now < reading.opens_at();
        html! {
            <card::CardView reading={reading.clone()} {onward} {headline} {is_welcome}
                handed={state.hand_in.clone()} destination={state.destination(reading)}
                has_lost={matches!(*view.narration.line, Line::ErasedCommitted(..))}
                so_far={run.goal_so_far.map(tenths)} parts={run.goal_parts.clone()} on_command={self.on_command.clone()} />
        }
    }

    /// The header's buttons: the list of lessons, and the way to the lab or back to the card.
    pub(crate) fn buttons(&self, is_lesson: bool, lang: Lang) -> Html {
        let state = self.state.borrow();
        let has_card = state.reading.is_some() && !is_lesson;
        let open = state.reading.as_ref().map(|reading| &*reading.lesson().id);
        // Within the path, the card's own button leads on. Homework is no place for it either.
        let is_guided =
            is_lesson && open.is_none_or(|id| Part::Path.has(id) || Part::chapter_of(id).is_none());
        html! {
            <>
                if !is_guided { { path::button(&state.progress, open, &self.on_command, lang) } }
                { contents::buttons(state.due().count(), has_card, &self.on_command, lang) }
                if is_lesson { { card::lab_button(state.reading.as_ref(), &self.on_command, lang) } }
            </>
        }
    }

    /// The list of lessons or a recap; empty while both are closed.
    pub(crate) fn contents(&self) -> Html {
        let state = self.state.borrow();
        html! {
            if let Some(part) = state.recap {
                <recap::Recap {part} progress={state.progress.clone()} on_command={self.on_command.clone()} />
            } else if state.shows_contents {
                <contents::Contents
                    progress={state.progress.clone()}
                    due={state.due().count()}
                    on_command={self.on_command.clone()}
                />
            }
        }
    }
}

/// Rounds the held time down to tenths of a second, so that the card renders less often.
fn tenths((held, whole): (Span, Span)) -> (Span, Span) {
    (Span(held.0 / 100_000 * 100_000), whole)
}
