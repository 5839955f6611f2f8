//! The bar itself: what there is to say, the strip and the clock, the buttons.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::clock::Clock;
use super::said::Word;
use super::speed::Speed;
use super::strip::Strip;
use super::texts::TransportTexts;
use super::until::{Until, jump};
use crate::raft::Time;
use crate::timeline::Kinds;
use crate::ui::session::act::Act;
use crate::ui::session::view::{Change, MovingRef, StripRef, TimeView};
use crate::ui::widgets::text::{Lang, use_lang};

/// For how long a journey is not worth showing, in milliseconds.
const SHORT_MS: u32 = 150;
/// To what comes next, and mirrored to what was last.
const JUMP: &str = "M2 3v10l6.5-5zM11.5 4.5 14.5 8l-3 3.5-3-3.5z";

/// Properties of [`TransportBar`].
#[derive(Properties, PartialEq)]
pub(crate) struct TransportBarProps {
    /// Whether time runs.
    pub(crate) playing: bool,
    /// Simulated seconds a second; `None`: the pace is automatic.
    pub(crate) speed: Option<f64>,
    /// Whether the automatic pace hurries on to what comes next.
    pub(crate) hurries: bool,
    /// What is reached instead, if that is less.
    pub(crate) reached: Option<f64>,
    /// Where in time the page is.
    pub(crate) time: TimeView,
    /// What the strip shows.
    pub(crate) strip: StripRef,
    /// The time between events.
    pub(crate) moving: MovingRef,
    /// What lies over what is above it.
    #[prop_or_default]
    pub above: Html,
    /// How many events there have been.
    pub(crate) events: u64,
    /// What the user does.
    pub(crate) on_act: Callback<Act>,
    /// The next event of some kinds is to be run to.
    pub(crate) on_until: Callback<Kinds>,
    /// Further buttons, at the end of the row.
    #[prop_or_default]
    pub(crate) children: Html,
}

/// The transport bar.
#[component]
pub(crate) fn TransportBar(props: &TransportBarProps) -> Html {
    let lang = use_lang();
    let texts = TransportTexts::new(lang);
    let more = use_state_eq(|| false);
    let under_way = props.time.under_way;
    let long = use_long(under_way.is_some());
    let under_way = under_way.filter(|_| long);
    let on_more = {
        let more = more.clone();
        move |_: MouseEvent| more.set(!*more)
    };
    html! {
        <section class="transport" aria-label={texts.title()}>
            { props.above.clone() }
            <Word said={props.time.said.clone()} {under_way} playing={props.playing}
                branches={Rc::clone(&props.time.branches)} on_act={props.on_act.clone()} />
            <div class="transport-line">
                <Strip time={props.time.clone()} moving={props.moving.clone()} strip={props.strip.clone()}
                    playing={props.playing} on_act={props.on_act.clone()} />
                <div class="transport-time">
                    <Clock moving={props.moving.clone()} />
                    <span class="hurries" title={texts.hurries()}>
                        if props.hurries { { "▸▸" } }
                    </span>
                    <span class="events-count">{ texts.events(props.events) }</span>
                </div>
            </div>
            <div class={classes!("transport-row", more.then_some("more"))}>
                <div class="transport-buttons">
                    <Moves playing={props.playing} under_way={under_way.is_some()}
                        on_act={props.on_act.clone()} />
                    <button type="button" class="more" aria-expanded={more.to_string()}
                        aria-label={texts.more()} title={texts.more()} onclick={on_more}>{ "⋯" }</button>
                </div>
                <div class="transport-more">
                    <Until on_until={props.on_until.clone()} />
                    <Changes undo={props.time.undo.clone()} redo={props.time.redo.clone()} on_act={props.on_act.clone()} />
                    { props.children.clone() }
                </div>
                <Speed speed={props.speed} reached={props.reached} on_act={props.on_act.clone()} />
            </div>
        </section>
    }
}

/// Whether something has gone on for longer than is worth showing.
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

/// Lets time run, or stand.
pub(crate) fn play_button(playing: bool, on_act: &Callback<Act>, lang: Lang) -> Html {
    let texts = TransportTexts::new(lang);
    let (name, path, toggle) = match playing {
        true => (texts.pause(), "M5 3h3v10H5zM9 3h3v10H9z", Act::Halt),
        false => (texts.play(), "M5 2.5v11l8-5.5z", Act::Play),
    };
    primary(name, path, on_act.reform(move |_| toggle.clone()))
}

fn primary(name: &'static str, path: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="primary play" {onclick}>{ icon(path, false) }<span>{ name }</span></button>
    }
}

/// The button that leads to the last stop of a presentation.
pub(crate) fn back_button(name: &str, on_act: &Callback<Act>) -> Html {
    let onclick = on_act.reform(|_| Act::Turn { back: true });
    icon_button(name, "PageUp", "", true, JUMP, onclick, false)
}

#[derive(Properties, PartialEq)]
struct MovesProps {
    playing: bool,
    /// Whether a long journey is under way.
    under_way: bool,
    on_act: Callback<Act>,
}

/// The buttons that move the playhead.
#[component]
fn Moves(props: &MovesProps) -> Html {
    const ENDS: &str = "M11 3h2v10h-2zM3 2.5v11L10.5 8z";
    const STEP: &str = "M4 3h2v10H4zM7.5 3v10L14 8z";
    let texts = TransportTexts::new(use_lang());
    let act = |act: Act| props.on_act.reform(move |_: MouseEvent| act.clone());
    let button = |back, name: &str, keys: &str, path, class, then: Act| {
        icon_button(name, keys, class, back, path, act(then), false)
    };
    let toggle = match props.under_way {
        true => primary(texts.stop(), "M4 4h8v8H4z", act(Act::Stop)),
        false => play_button(props.playing, &props.on_act, texts.lang()),
    };
    html! {
        <>
            { button(true, texts.start(), "Home", ENDS, "ends", Act::Seek(Time::ZERO)) }
            { button(true, texts.previous_event(), "p", JUMP, "", jump(true)) }
            { button(true, texts.step_back(), ",", STEP, "", Act::StepBack) }
            { toggle }
            { button(false, texts.step(), ".", STEP, "", Act::Step) }
            { button(false, texts.next_event(), "n", JUMP, "", jump(false)) }
            { button(false, texts.end(), "End", ENDS, "ends", Act::SeekEnd) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ChangesProps {
    undo: Option<Change>,
    redo: Option<Change>,
    on_act: Callback<Act>,
}

/// The buttons that go back before what was done, and on to after it.
#[component]
fn Changes(props: &ChangesProps) -> Html {
    const BACK: &str = "M6.5 2v3H10a4.5 4.5 0 0 1 0 9H5v-2h5a2.5 2.5 0 0 0 0-5H6.5v3l-5-4z";
    let texts = TransportTexts::new(use_lang());
    let ChangesProps { undo, redo, .. } = props;
    let button = |name: String, keys, what: &Option<_>, path_back, then: Act| {
        let barred = what.is_none();
        let onclick = match barred {
            true => Callback::noop(),
            false => props.on_act.reform(move |_: MouseEvent| then.clone()),
        };
        icon_button(&name, keys, "", path_back, BACK, onclick, barred)
    };
    html! {
        <>
            { button(texts.undo(undo.as_ref()), "Ctrl+Z", undo, false, Act::Undo) }
            { button(texts.redo(redo.as_ref()), "Ctrl+Shift+Z", redo, true, Act::Redo) }
        </>
    }
}

/// A button of an icon, whose title tells its key too.
fn icon_button(
    name: &str,
    keys: &str,
    class: &'static str,
    mirrored: bool,
    path: &'static str,
    onclick: Callback<MouseEvent>,
    barred: bool,
) -> Html {
    html! {
        <button type="button" class={classes!("icon-button", class)} aria-label={name.to_owned()}
            title={format!("{name} ({keys})")} aria-disabled={barred.then_some("true")} {onclick}>
            { icon(path, mirrored) }
        </button>
    }
}

/// A small filled icon.
fn icon(path: &'static str, mirrored: bool) -> Html {
    let class = classes!("icon", mirrored.then_some("mirrored"));
    html! {
        <svg {class} viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg>
    }
}
