//! The form that sets up a load or a chaos.

use yew::prelude::*;

use super::course_texts::CourseTexts;
use crate::raft::{Span, Time};
use crate::scenario::{MAX_DURATION, MAX_LOAD_CLIENTS, MAX_LOAD_KEYS, Verb};
use crate::sim::{Activity, ENDLESS, LoadConfig, Probability};
use crate::ui::session::Session;
use crate::ui::session::act::{Act, use_act};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::form::{check_row, edit, number_row, refuse, typed};
use crate::ui::widgets::text::use_lang;

/// In operations per second.
const RATE_MAX: f64 = 1_000.0;
/// The longest duration in seconds.
const LASTS_MAX: f64 = 3_600.0;

#[derive(Properties, PartialEq)]
pub struct CourseFormProps {
    pub course: Activity,
    pub session: Session,
    /// The settings with which the last load or chaos began.
    pub last: UseStateHandle<CourseDraft>,
    pub on_close: Callback<()>,
}

#[derive(Clone, PartialEq)]
pub struct CourseDraft {
    clients: f64,
    rate: f64,
    keys: f64,
    writes: f64,
    lasts: f64,
    endless: bool,
    seed: String,
}

impl CourseDraft {
    pub const fn usual() -> Self {
        Self {
            clients: 3.0,
            rate: 50.0,
            keys: 5.0,
            writes: 50.0,
            lasts: 10.0,
            endless: false,
            seed: String::new(),
        }
    }

    /// The step that begins it at `now`; `None` if the seed is not a number.
    pub fn verb(&self, course: Activity, now: Time) -> Option<Verb> {
        let until = match self.endless {
            true => ENDLESS,
            // A scenario cannot name a later end.
            false => {
                let lasts = Span((self.lasts.max(0.001) * 1e6) as u64);
                (now + lasts).min(Time::ZERO + MAX_DURATION)
            }
        };
        Some(match course {
            Activity::Load => Verb::Load(LoadConfig {
                clients: whole(self.clients) as u32,
                interval: Span((1e6 / self.rate.max(0.01)).round() as u64),
                keys: whole(self.keys) as u32,
                writes: Probability::new(self.writes / 100.0)?,
                until,
            }),
            Activity::Chaos => Verb::Chaos {
                until,
                seed: match self.seed.trim() {
                    "" => None,
                    digits => Some(digits.parse().ok()?),
                },
            },
        })
    }
}

/// Rounds to a whole number of at least 1.
fn whole(number: f64) -> f64 {
    number.round().max(1.0)
}

#[function_component]
pub fn CourseForm(props: &CourseFormProps) -> Html {
    let texts = CourseTexts::new(use_lang());
    let act = use_act();
    let draft = use_state_eq(|| (*props.last).clone());
    let onsubmit = {
        let (draft, last, close) = (draft.clone(), props.last.setter(), props.on_close.clone());
        let (course, session) = (props.course, props.session.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let Some(verb) = draft.verb(course, session.time().now) else {
                return refuse("dialog", "seed", texts.seed_wrong());
            };
            last.set((*draft).clone());
            act.emit(Act::Do(verb));
            close.emit(());
        }
    };
    let (title, hint) = match props.course {
        Activity::Load => (texts.load(), texts.load_hint()),
        Activity::Chaos => (texts.chaos(), texts.chaos_hint()),
    };
    html! {
        <Dialog {title} class="form-dialog" on_close={props.on_close.clone()}>
            <p class="hint">{ hint }</p>
            <form class="stage-form" {onsubmit}>
                { fields(props, &draft, texts) }
                <button type="submit" class="primary">{ texts.begin() }</button>
            </form>
        </Dialog>
    }
}

fn fields(
    props: &CourseFormProps,
    draft: &UseStateHandle<CourseDraft>,
    texts: CourseTexts,
) -> Html {
    let number = |label, unit, range, set: fn(&mut CourseDraft, f64)| {
        number_row(label, unit, range, edit(draft, set))
    };
    html! {
        <>
            if props.course == Activity::Load {
                { number(texts.clients(), "", (draft.clients, MAX_LOAD_CLIENTS.into()), |draft, value| draft.clients = whole(value)) }
                { number(texts.rate(), "", (draft.rate, RATE_MAX), |draft, value| draft.rate = value.max(0.01)) }
                { number(texts.keys(), "", (draft.keys, MAX_LOAD_KEYS.into()), |draft, value| draft.keys = whole(value)) }
                { number(texts.writes(), "%", (draft.writes, 100.0), |draft, value| draft.writes = value) }
            }
            if !draft.endless {
                { number(texts.lasts(), "s", (draft.lasts, LASTS_MAX), |draft, value| draft.lasts = value) }
            }
            { check_row(texts.endless(), draft.endless, &edit(draft, |draft, endless| draft.endless = endless)) }
            if props.course == Activity::Chaos {
                <label title={texts.seed_hint()}>
                    <span>{ texts.seed() }</span>
                    <input type="text" name="seed" inputmode="numeric" autocomplete="off" value={draft.seed.clone()}
                        placeholder={props.session.run().seed.to_string()}
                        oninput={edit(draft, |draft, event: InputEvent| draft.seed = typed(&event))} />
                </label>
            }
        </>
    }
}
