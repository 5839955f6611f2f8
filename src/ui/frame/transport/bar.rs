//! The bar at the foot of the page: Play, the steps, the ribbon and the clock.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::clock::Clock;
use super::ribbon::Ribbon;
use super::speed::{pace, speed};
use super::texts::TransportTexts;
use super::until::{jump, until_list};
use crate::raft::Time;
use crate::timeline::Kinds;
use crate::ui::frame::presentation::texts::PresentationTexts;
use crate::ui::session::Session;
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::TimeView;
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::popover::{Dropdown, close_around};
use crate::ui::widgets::text::{Decimal, use_lang};

/// A shorter journey shows no progress.
const SHORT_MS: u32 = 150;

/// Decides which controls the bar has.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum TransportMode {
    /// Play and the ribbon.
    Question,
    /// Also the steps between stops, or between events that matter.
    Audience { has_stops: bool },
    /// Also the clock.
    Task,
    /// Also the branches and the diagram.
    Lab,
    /// Also single events and microseconds.
    Details,
}

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct TransportBarProps {
    pub(crate) mode: TransportMode,
    pub(crate) is_phone: bool,
    pub(crate) playing: bool,
    /// Simulated seconds per second; `None` for the automatic pace.
    pub(crate) speed: Option<f64>,
    /// The automatic pace hurries on to the next event.
    pub(crate) hurries: bool,
    /// The speed that the machine reaches, if that is less.
    pub(crate) reached: Option<f64>,
    pub(crate) time: TimeView,
    pub(crate) session: Session,
    pub(crate) events: u64,
    pub(crate) on_until: Callback<Kinds>,
    /// The name and the action of the button that swaps the cluster and the diagram.
    pub(crate) swap: (&'static str, Callback<MouseEvent>),
    pub(crate) children: Html,
}

#[component]
pub(crate) fn TransportBar(props: &TransportBarProps) -> Html {
    use TransportMode::{Audience, Details, Lab, Question, Task};
    let (texts, on_act) = (TransportTexts::new(use_lang()), use_act());
    let is_long = use_long(props.time.under_way.is_some());
    let journey = props.time.under_way.filter(|_| is_long);
    let (name, path, toggle) = match (journey, props.playing) {
        (Some(_), _) => (texts.stop(), icon::STOP, Act::Stop),
        (None, true) => (texts.pause(), icon::PAUSE, Act::Halt),
        (None, false) => (texts.play(), icon::PLAY, Act::Play),
    };
    let steps = Steps {
        on_act: on_act.clone(),
        texts,
    };
    let is_lab = matches!(props.mode, Lab | Details);
    let panel = {
        let (props, steps) = (props.clone(), steps.clone());
        Callback::from(move |()| clock_panel(&props, &steps))
    };
    html! {
        <section class={classes!("transport", is_lab.then_some("full"))} aria-label={texts.title()}>
            if let Some(part) = journey {
                <progress aria-label={texts.under_way()} value={part.map(|part| Decimal(part.into()).to_string())}></progress>
            }
            <button type="button" class="primary play" aria-label={name} title={name}
                onclick={on_act.reform(move |_| toggle.clone())}>{ icon(path) }</button>
            <div class="steps">
                { match props.mode {
                    Audience { has_stops: true } => html! { <>{ steps.stop(true) }{ steps.stop(false) }</> },
                    Question => Html::default(),
                    Task | Lab | Details if props.is_phone => Html::default(),
                    Details => steps.all(),
                    Audience { .. } | Task | Lab => html! { <>{ steps.jump(true) }{ steps.jump(false) }</> },
                } }
            </div>
            <div class="ribbon-slot">
                <Ribbon time={props.time.clone()} session={props.session.clone()} playing={props.playing} on_act={&on_act} />
            </div>
            if is_lab || props.mode == Task {
                <Dropdown id="clock" class="quiet clock" {panel}>
                    <Clock session={props.session.clone()} has_micros={props.mode == Details && !props.is_phone} />
                    <small>
                        <span class="if-wide">{ texts.speed() }{ ": " }</span>
                        { pace(props.speed, props.reached, props.hurries, texts) }{ icon(icon::DOWN) }
                    </small>
                </Dropdown>
            }
            if is_lab {
                <div class="transport-end">
                    { props.children.clone() }
                    if !props.is_phone {
                        <button type="button" class="quiet" onclick={&props.swap.1}>{ props.swap.0 }</button>
                    }
                </div>
            }
        </section>
    }
}

/// The speed, the steps that the bar has no room for, and *Run until…*.
fn clock_panel(props: &TransportBarProps, steps: &Steps) -> Html {
    let texts = steps.texts;
    let swap = props.swap.1.reform(|event: MouseEvent| {
        close_around(&event);
        event
    });
    html! {
        <div class="clock-panel" role="dialog" aria-label={texts.time()}>
            { speed(props.speed, props.reached, &steps.on_act, texts) }
            <div class="steps">
                { steps.button(true, texts.start(), "Home", icon::END, Act::Seek(Time::ZERO)) }
                if props.is_phone {
                    { steps.all() }
                } else if props.mode != TransportMode::Details {
                    { steps.step(true) }{ steps.step(false) }
                }
                { steps.button(false, texts.end(), "End", icon::END, Act::SeekEnd) }
                <span class="events-count">{ texts.events(props.events) }</span>
            </div>
            { until_list(&props.on_until, texts) }
            if props.is_phone && props.mode != TransportMode::Task {
                <button type="button" onclick={swap}>{ props.swap.0 }</button>
            }
        </div>
    }
}

/// `true` once `goes_on` has been true for [`SHORT_MS`].
#[hook]
fn use_long(goes_on: bool) -> bool {
    let long = use_state_eq(|| false);
    let set = long.setter();
    use_effect_with(goes_on, move |&goes_on| {
        let timeout = goes_on.then(|| {
            let set = set.clone();
            Timeout::new(SHORT_MS, move || set.set(true))
        });
        move || {
            drop(timeout);
            set.set(false);
        }
    });
    *long
}

/// Makes the buttons that move the playhead forward or `back`.
#[derive(Clone)]
struct Steps {
    on_act: Callback<Act>,
    texts: TransportTexts,
}

impl Steps {
    fn all(&self) -> Html {
        html! { <>{ self.jump(true) }{ self.step(true) }{ self.step(false) }{ self.jump(false) }</> }
    }

    fn jump(&self, back: bool) -> Html {
        let (name, key) = match back {
            true => (self.texts.previous_event(), "p"),
            false => (self.texts.next_event(), "n"),
        };
        self.button(back, name, key, icon::NEXT, jump(back))
    }

    fn step(&self, back: bool) -> Html {
        match back {
            true => self.button(back, self.texts.step_back(), ",", icon::STEP, Act::StepBack),
            false => self.button(back, self.texts.step(), ".", icon::STEP, Act::Step),
        }
    }

    fn stop(&self, back: bool) -> Html {
        let texts = PresentationTexts::new(self.texts.lang());
        let (name, key) = if back {
            (texts.last(), "PageUp")
        } else {
            (texts.next(), "PageDown")
        };
        self.button(back, name, key, icon::NEXT, Act::Turn { back })
    }

    fn button(&self, back: bool, name: &str, key: &str, path: &'static str, act: Act) -> Html {
        html! {
            <button type="button" class={classes!("quiet", "icon-button", back.then_some("back"))}
                aria-label={name.to_owned()} title={format!("{name} ({key})")}
                onclick={self.on_act.reform(move |_| act.clone())}>
                { icon(path) }
            </button>
        }
    }
}
