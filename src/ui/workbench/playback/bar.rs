//! The bar at the foot of the page: Play, the steps, the ribbon and the clock.

use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::details::WHY;
use flotilla_app::session::act::{Act, jump};
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_text::i18n::labelled;
use flotilla_timeline::Episode;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::buttons::{acts, step_back_button, step_button};
use super::clock::use_clock;
use super::ribbon::use_ribbon;
use super::speed::{pace, speed};
use super::stops::stop_counter;
use super::texts::TransportTexts;
use super::until::until_list;
use super::{LastUntil, PlaybackPart};
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::Loaded;
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::popover::{Dropdown, close_around};
use crate::ui::widgets::text::Decimal;
use crate::ui::workbench::context::RunContext;

/// A shorter journey shows no progress.
const SHORT_MS: u32 = 150;
const MOMENTS_MAX: usize = 4;

#[derive(Properties, PartialEq)]
struct TransportBarProps {
    context: ByAddress<RunContext>,
    until: LastUntil,
}

/// A question has only Play and the ribbon. An audience also gets steps, and a task the clock.
/// Details add single events, whose times have microseconds.
#[component]
fn TransportBar(TransportBarProps { context, until }: &TransportBarProps) -> Html {
    let texts = TransportTexts::new(context.lang);
    let is_phone = context.arrangement.window.is_phone;
    let has_clock = !context.is_presented() && (!context.is_card() || context.is_task());
    // The answers of *Why?* give their times in milliseconds.
    let has_micros = has_single_steps(context)
        && context.run.is_at_single_event
        && context.arrangement.details.tab.as_deref() != Some(WHY);
    let clock = use_clock(context, has_clock, has_micros);
    let ribbon = use_ribbon(context);

    let is_long = use_long(context.time.under_way.is_some());
    let journey = if is_long {
        context.time.under_way
    } else {
        None
    };
    let is_running = context.run.playing && !context.run.is_stepping;
    let (name, path, toggle) = match (journey, is_running) {
        (Some(_), _) => (texts.stop(), icon::STOP, Act::CancelMove),
        (None, true) => (texts.pause(), icon::PAUSE, Act::Halt),
        (None, false) => (texts.play(), icon::PLAY, Act::Play),
    };

    let steps = if has_step(context) {
        html! { <>{ step_back_button(context) }{ event_steps(context, false, has_single_steps(context)) }{ step_button(context, false) }</> }
    } else {
        event_steps(
            context,
            context.is_presented() || has_clock && !is_phone,
            has_single_steps(context),
        )
    };

    let play_class = classes!(
        "primary",
        "play",
        context.run.needs_time.then_some("is-due")
    );
    // A phone names only a speed that the user has chosen, or that it cannot keep.
    let has_pace = !is_phone || context.run.speed.is_some() || context.run.reached.is_some();
    let shown = context.clone();
    let until = until.clone();
    html! {
        <section class={transport_class(context)} aria-label={texts.title()}>
            if let Some(part) = journey {
                <progress aria-label={texts.under_way()} value={part.map(|part| Decimal(part.into()).to_string())}></progress>
            }
            <button type="button" class={play_class} aria-label={name} title={name} onclick={acts(context, toggle)}>
                { icon(path) }
                { for context.run.wait.map(|seconds| wait_ring(context.view.narration.event, seconds)) }
            </button>
            <div class={classes!("steps", "row-flush", is_running.then_some("is-running"))}>{ steps }</div>
            <div class="ribbon-slot">{ ribbon }</div>
            if context.is_presented() && context.app.state().has_stops() { { stop_counter(context) } }
            if has_clock {
                <Dropdown id="clock" class="quiet clock" panel={move |()| clock_panel(&shown, &until)}>
                    { clock }
                    if has_pace {
                        <small><span class="if-wide">{ labelled(texts.speed(), "", texts.lang()) }</span>{ pace(&context.run, texts) }{ icon(icon::DOWN) }</small>
                    }
                </Dropdown>
            }
        </section>
    }
}

/// Runs out around *Pause* while time stands at the turning point of this event.
fn wait_ring(event: u64, seconds: f64) -> Html {
    html! {
        <svg key={event} class="wait-ring" viewBox="0 0 44 44" aria-hidden="true">
            <circle cx="22" cy="22" r="17" pathLength="1" style={format!("animation-duration: {}s", Decimal(seconds))} />
        </svg>
    }
}

#[derive(Properties, PartialEq)]
struct OwnRibbonProps {
    context: ByAddress<RunContext>,
}

#[component]
fn OwnRibbon(OwnRibbonProps { context }: &OwnRibbonProps) -> Html {
    use_ribbon(context)
}

/// `true` once `goes_on` has been true for [`SHORT_MS`].
#[hook]
fn use_long(goes_on: bool) -> bool {
    let long = use_state_eq(|| false);
    let set = long.setter();
    use_effect_with(goes_on, move |&goes_on| {
        set.set(false);
        let timeout = goes_on.then(|| Timeout::new(SHORT_MS, move || set.set(true)));
        move || drop(timeout)
    });
    *long
}

impl PlaybackPart {
    /// The bar, or the room for it while the page loads.
    pub(crate) fn bar(&self) -> Html {
        let context = &self.context;
        match context.loaded {
            Loaded::Stage => html! { <div class={transport_class(context)} /> },
            _ => {
                html! { <TransportBar key={context.screen.place() as usize} context={ByAddress::new(context)} until={self.until.clone()} /> }
            }
        }
    }
}

/// The ribbon alone, for one of two runs that share the bar.
pub(crate) fn ribbon(context: &Rc<RunContext>) -> Html {
    html! { <OwnRibbon context={ByAddress::new(context)} /> }
}

fn transport_class(context: &RunContext) -> Classes {
    classes!(
        "transport",
        "foot-bar",
        context.has_tools().then_some("full")
    )
}

fn has_single_steps(context: &RunContext) -> bool {
    context.has_tools()
        && context.arrangement.details.is_open
        && !context.arrangement.window.is_phone
}

/// The speed, the steps that the bar has no room for, and *Run until…*.
fn clock_panel(context: &RunContext, until: &LastUntil) -> Html {
    let texts = TransportTexts::new(context.lang);
    let is_phone = context.arrangement.window.is_phone;
    html! {
        <div class="clock-panel stack" role="dialog" aria-label={texts.time()}>
            { speed(&context.run, &context.on_act, texts) }
            <div class="steps row-flush">
                { step(context, true, texts.start(), "Home", icon::END, Act::Seek(Time::ZERO)) }
                { event_steps(context, is_phone || has_step(context), !has_single_steps(context)) }
                { step(context, false, texts.end(), "End", icon::END, Act::SeekEnd) }
                <span class="events-count">{ texts.events(context.view.events) }</span>
            </div>
            if is_phone { { moments(context) } }
            { until_list(context, until, texts) }
        </div>
    }
}

/// The last moments that have a name. A phone's ribbon has no room for the names.
fn moments(context: &RunContext) -> Html {
    let title = TransportTexts::new(context.lang).moments();
    let moments: Vec<Html> = context.session.timeline(|timeline| {
        timeline
            .branch()
            .episodes()
            .iter()
            .rev()
            .take(MOMENTS_MAX)
            .rev()
            .map(|episode| moment_button(context, episode))
            .collect()
    });

    html! {
        if !moments.is_empty() { <div class="until" role="group" aria-label={title}><h2>{ title }</h2>{ for moments }</div> }
    }
}

fn moment_button(context: &RunContext, episode: &Episode) -> Html {
    let name = format!(
        "{} · {}",
        episode.topic.get(context.lang),
        episode.at.rounded_in(context.lang)
    );
    let seek = acts(context, Act::Seek(episode.at));
    let onclick = seek.reform(|event: MouseEvent| {
        close_around(&event);
        event
    });
    button("", &name, onclick)
}

/// The buttons back and on: to the events that matter, and by single events.
fn event_steps(context: &RunContext, jumps: bool, singles: bool) -> Html {
    let texts = TransportTexts::new(context.lang);
    let steps = [
        jumps.then(|| {
            step(
                context,
                true,
                texts.previous_event(),
                "p",
                icon::NEXT,
                jump(true),
            )
        }),
        singles.then(|| {
            step(
                context,
                true,
                texts.one_event_back(),
                ",",
                icon::STEP,
                Act::PreviousEvent,
            )
        }),
        singles.then(|| {
            step(
                context,
                false,
                texts.one_event(),
                ".",
                icon::STEP,
                Act::NextEvent,
            )
        }),
        jumps.then(|| {
            step(
                context,
                false,
                texts.next_event(),
                "n",
                icon::NEXT,
                jump(false),
            )
        }),
    ];
    steps.into_iter().map(Option::unwrap_or_default).collect()
}

fn has_step(context: &RunContext) -> bool {
    context.app.state().has_step()
}

fn step(
    context: &RunContext,
    back: bool,
    name: &str,
    key: &str,
    path: &'static str,
    act: Act,
) -> Html {
    html! {
        <button type="button" class={classes!("quiet", "icon-button", back.then_some("back"))}
            aria-label={name.to_owned()} title={format!("{name} ({key})")} onclick={acts(context, act)}>
            { icon(path) }
        </button>
    }
}
