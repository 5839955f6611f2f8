//! One running timer. Its bar is the time that is left, and shrinks towards a fixed line.

use flotilla_app::session::act::Act;
use flotilla_app::session::view::RunningTimer;
use flotilla_app::session::{Session, TimerAct};
use flotilla_raft::{NodeId, Span, Term, Time};
use yew::prelude::*;

use super::field::TimerField;
use super::handle::TimerHandle;
use super::texts::TimersTexts;
use super::{TrackScale, field_id, time_text};
use crate::ui::widgets::hooks::{FrameRequest, focus_new, use_act, use_frames_while};
use crate::ui::widgets::text::{Decimal, use_lang};
use crate::ui::widgets::theme::term_style;

/// The note about a reset needs this width after the end of the bar, and is whole from the second one on.
const SHORT_NOTE: f64 = 140.0;
const LONG_NOTE: f64 = 210.0;

#[derive(Properties, PartialEq)]
pub(super) struct TimerBarProps {
    pub id: NodeId,
    pub term: Term,
    pub timer: RunningTimer,
    pub scale: TrackScale,
    pub now: Time,
    pub is_moving: bool,
    /// Present while the bar shrinks in every frame.
    pub racing: Option<Session>,
    pub can_grab: bool,
    /// `true` while the last messages of a fallen leader travel.
    pub awaits_draw: bool,
    /// Present while the timer is grabbed, with the length that it will get.
    pub grip: Option<Option<Span>>,
    /// The candidate whose request comes first, and the time.
    pub request: Option<(NodeId, Time)>,
    pub children: Html,
}

#[component]
pub(super) fn TimerBar(props: &TimerBarProps) -> Html {
    let texts = TimersTexts::new(use_lang());
    let on_timer = use_act().reform(Act::Timer);
    let track = use_node_ref();
    let now = use_now(props.now, props.racing.clone());

    let TimerBarProps {
        id, timer, scale, ..
    } = *props;
    let draft = props.grip.flatten();
    let end = timer.end(draft);
    let left = end.since(now);
    let is_pale = timer.will_be_reset(draft);
    let room = scale.room_after(left);

    let style = format!(
        "--left: {}; {}",
        Decimal(100.0 * scale.share(left)),
        term_style(props.term).unwrap_or_default()
    );
    let class = classes!(
        "timer-track",
        props.grip.map(|_| "is-grabbed"),
        is_pale.then_some("is-pale"),
        props.awaits_draw.then_some("awaits-draw")
    );

    let number = if props.grip.is_some() {
        html! { <TimerField {id} {left} lengths={timer.lengths} on_timer={&on_timer} /> }
    } else {
        let onclick = props.can_grab.then(|| {
            on_timer.reform(move |_| {
                focus_new(field_id(id));
                TimerAct::Grab(id)
            })
        });
        html! { <b {onclick}>{ time_text(left) }</b> }
    };
    let note = html! { if is_pale && !props.is_moving { { note(room, texts) } } };

    html! {
        <div ref={track.clone()} {class} {style}>
            <i class="timer-bar" />
            <>{ props.children.clone() }</>
            if let Some((candidate, at)) = props.request && (now..=end).contains(&at) {
                { request(candidate, scale.share(at.since(now)), texts) }
            }
            if props.can_grab {
                <TimerHandle {id} {now} {left} length={draft.unwrap_or(timer.length)} lengths={timer.lengths} {scale} {track}
                    is_grabbed={props.grip.is_some()} has_draft={draft.is_some()} on_timer={&on_timer} />
            }
            if !(is_pale && props.awaits_draw) {
                <span class={classes!("timer-words", (!scale.has_room_for_number(left)).then_some("is-before"))}>{ number }{ note }</span>
            }
        </div>
    }
}

/// The time of the rendering, or that of the present frame while the timers race. Only the bar renders again, and at most
/// once for each simulated millisecond.
#[hook]
fn use_now(rendered: Time, racing: Option<Session>) -> Time {
    let render = use_force_update();
    let shown = use_mut_ref(Time::default);
    let now_of = |session: &Session| Time(session.now() as u64);
    let now = racing.as_ref().map_or(rendered, now_of);
    shown.replace(now);

    let follow = use_callback(racing.clone(), move |_, racing| {
        let is_stale = |session| now_of(session).since(*shown.borrow()) >= Span::from_millis(1);
        if racing.as_ref().is_some_and(is_stale) {
            render.force_update();
        }
        FrameRequest::Rest
    });
    use_frames_while(racing.is_some(), follow);
    now
}

/// Names the pale colour, as far as there is room.
fn note(room: f64, texts: TimersTexts) -> Html {
    if room >= LONG_NOTE {
        html! { <small>{ texts.soon_reset() }</small> }
    } else if room >= SHORT_NOTE {
        html! { <small>{ texts.soon_reset_short() }</small> }
    } else {
        html! { <small class="visually-hidden">{ texts.soon_reset() }</small> }
    }
}

fn request(candidate: NodeId, share: f64, texts: TimersTexts) -> Html {
    let style = format!("left: {}%", Decimal(100.0 * share));
    html! {
        <>
            <i class="timer-request" style={style.clone()} title={texts.gets_request(candidate)} />
            <span class="timer-asker" {style} aria-hidden="true">{ texts.asks_first(candidate) }</span>
        </>
    }
}
