//! The bar at the foot of the page: Play, the steps, the ribbon and the clock.

use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::details::WHY;
use flotilla_app::session::act::{Act, jump};
use flotilla_raft::Time;
use flotilla_simulator::explain::why::Rounded;
use flotilla_text::i18n::labelled;
use flotilla_timeline::Episode;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::clock::use_clock;
use super::ribbon::use_ribbon;
use super::speed::{pace, speed};
use super::texts::TransportTexts;
use super::until::until_list;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::Loaded;
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::popover::{Dropdown, close_around};
use crate::ui::widgets::text::Decimal;
use crate::ui::workbench::Workbench;

/// A shorter journey shows no progress.
const SHORT_MS: u32 = 150;
const MOMENTS_MAX: usize = 4;

#[derive(Properties, PartialEq)]
struct TransportBarProps {
    bench: ByAddress<Workbench>,
}

/// A question has only Play and the ribbon. An audience also gets steps, and a task the clock.
/// Details add single events, whose times have microseconds.
#[component]
fn TransportBar(TransportBarProps { bench }: &TransportBarProps) -> Html {
    let texts = TransportTexts::new(bench.lang);
    let is_phone = bench.arrangement.window.is_phone;
    let has_clock = !bench.is_presented() && (!bench.is_card() || bench.is_task());
    // The answers of *Why?* give their times in milliseconds.
    let has_micros = bench.has_single_steps()
        && bench.run.is_at_single_event
        && bench.arrangement.details.tab.as_deref() != Some(WHY);
    let clock = use_clock(bench, has_clock, has_micros);
    let ribbon = use_ribbon(bench);

    let is_long = use_long(bench.time.under_way.is_some());
    let journey = if is_long { bench.time.under_way } else { None };
    let is_running = bench.run.playing && !bench.run.is_stepping;
    let (name, path, toggle) = match (journey, is_running) {
        (Some(_), _) => (texts.stop(), icon::STOP, Act::Stop),
        (None, true) => (texts.pause(), icon::PAUSE, Act::Halt),
        (None, false) => (texts.play(), icon::PLAY, Act::Play),
    };

    let steps = if bench.has_step() {
        html! { <>{ bench.step_back_button() }{ bench.event_steps(false, bench.has_single_steps()) }{ bench.step_button(false) }</> }
    } else {
        bench.event_steps(
            bench.is_presented() || has_clock && !is_phone,
            bench.has_single_steps(),
        )
    };

    let play_class = classes!("primary", "play", bench.run.needs_time.then_some("is-due"));
    // A phone names only a speed that the user has chosen, or that it cannot keep.
    let has_pace = !is_phone || bench.run.speed.is_some() || bench.run.reached.is_some();
    let shown = bench.clone();
    html! {
        <section class={bench.transport_class()} aria-label={texts.title()}>
            if let Some(part) = journey {
                <progress aria-label={texts.under_way()} value={part.map(|part| Decimal(part.into()).to_string())}></progress>
            }
            <button type="button" class={play_class} aria-label={name} title={name} onclick={bench.acts(toggle)}>
                { icon(path) }
                { for bench.run.wait.map(|seconds| wait_ring(bench.view.narration.event, seconds)) }
            </button>
            <div class={classes!("steps", "row-flush", is_running.then_some("is-running"))}>{ steps }</div>
            <div class="ribbon-slot">{ ribbon }</div>
            if bench.is_presented() && bench.app.state().has_stops() { { bench.stop_counter() } }
            if has_clock {
                <Dropdown id="clock" class="quiet clock" panel={move |()| shown.clock_panel()}>
                    { clock }
                    if has_pace {
                        <small><span class="if-wide">{ labelled(texts.speed(), "", texts.lang()) }</span>{ pace(&bench.run, texts) }{ icon(icon::DOWN) }</small>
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

#[component]
fn OwnRibbon(TransportBarProps { bench }: &TransportBarProps) -> Html {
    use_ribbon(bench)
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

impl Workbench {
    /// The bar, or the room for it while the page loads.
    pub(crate) fn transport(self: &Rc<Self>) -> Html {
        match self.loaded {
            Loaded::Stage => html! { <div class={self.transport_class()} /> },
            _ => {
                html! { <TransportBar key={self.screen.place() as usize} bench={ByAddress::new(self)} /> }
            }
        }
    }

    /// The ribbon alone, for one of two runs that share the bar.
    pub(crate) fn ribbon(self: &Rc<Self>) -> Html {
        html! { <OwnRibbon bench={ByAddress::new(self)} /> }
    }

    fn transport_class(&self) -> Classes {
        classes!("transport", "foot-bar", self.has_tools().then_some("full"))
    }

    fn has_single_steps(&self) -> bool {
        self.has_tools() && self.arrangement.details.is_open && !self.arrangement.window.is_phone
    }

    /// The speed, the steps that the bar has no room for, and *Run until…*.
    fn clock_panel(&self) -> Html {
        let texts = TransportTexts::new(self.lang);
        let is_phone = self.arrangement.window.is_phone;
        html! {
            <div class="clock-panel stack" role="dialog" aria-label={texts.time()}>
                { speed(&self.run, &self.on_act, texts) }
                <div class="steps row-flush">
                    { self.step(true, texts.start(), "Home", icon::END, Act::Seek(Time::ZERO)) }
                    { self.event_steps(is_phone || self.has_step(), !self.has_single_steps()) }
                    { self.step(false, texts.end(), "End", icon::END, Act::SeekEnd) }
                    <span class="events-count">{ texts.events(self.view.events) }</span>
                </div>
                if is_phone { { self.moments() } }
                { until_list(self, texts) }
            </div>
        }
    }

    /// The last moments that have a name. A phone's ribbon has no room for the names.
    fn moments(&self) -> Html {
        let title = TransportTexts::new(self.lang).moments();
        let moments: Vec<Html> = self.session.timeline(|timeline| {
            timeline
                .branch()
                .episodes()
                .iter()
                .rev()
                .take(MOMENTS_MAX)
                .rev()
                .map(|episode| self.moment_button(episode))
                .collect()
        });

        html! {
            if !moments.is_empty() { <div class="until" role="group" aria-label={title}><h2>{ title }</h2>{ for moments }</div> }
        }
    }

    fn moment_button(&self, episode: &Episode) -> Html {
        let name = format!(
            "{} · {}",
            episode.topic.get(self.lang),
            episode.at.rounded_in(self.lang)
        );
        let seek = self.acts(Act::Seek(episode.at));
        let onclick = seek.reform(|event: MouseEvent| {
            close_around(&event);
            event
        });
        button("", &name, onclick)
    }

    /// The buttons back and on: to the events that matter, and by single events.
    fn event_steps(&self, jumps: bool, singles: bool) -> Html {
        let texts = TransportTexts::new(self.lang);
        let steps = [
            jumps.then(|| self.step(true, texts.previous_event(), "p", icon::NEXT, jump(true))),
            singles.then(|| {
                self.step(
                    true,
                    texts.one_event_back(),
                    ",",
                    icon::STEP,
                    Act::PreviousEvent,
                )
            }),
            singles.then(|| self.step(false, texts.one_event(), ".", icon::STEP, Act::NextEvent)),
            jumps.then(|| self.step(false, texts.next_event(), "n", icon::NEXT, jump(false))),
        ];
        steps.into_iter().map(Option::unwrap_or_default).collect()
    }

    /// `true` for a simulated run with all its tools.
    pub(crate) const fn has_hops(&self) -> bool {
        self.has_tools() && !self.run.is_trace
    }

    fn has_step(&self) -> bool {
        self.app.state().has_step()
    }

    fn step(&self, back: bool, name: &str, key: &str, path: &'static str, act: Act) -> Html {
        html! {
            <button type="button" class={classes!("quiet", "icon-button", back.then_some("back"))}
                aria-label={name.to_owned()} title={format!("{name} ({key})")} onclick={self.acts(act)}>
                { icon(path) }
            </button>
        }
    }
}
