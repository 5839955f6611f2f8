//! One running timer. The end of its bar is a slider for the pointer, the keyboard and screen readers.

use flotilla_app::race::{RaceVote, TimerLengths};
use flotilla_app::session::TimerAct;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::RunningTimer;
use flotilla_raft::{NodeId, Span, Term, Time};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::TrackScale;
use super::texts::TimersTexts;
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus_in_place, focus_new, use_act};
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::theme::term_style;

/// A press that moves less is a click, and a narrow band draws the handle in from so far. Both are in pixels.
const SLOP: f64 = 3.0;
const SNAP: f64 = 6.0;
/// The words need this width after the handle. Otherwise they stand before it.
const WORDS: f64 = 84.0;
/// The note about a reset is whole from this width on.
const LONG_NOTE: f64 = 230.0;

#[derive(Properties, PartialEq)]
pub(super) struct TimerBarProps {
    pub id: NodeId,
    pub term: Term,
    pub timer: RunningTimer,
    pub scale: TrackScale,
    pub can_grab: bool,
    /// Present while the timer is grabbed, with the length that it will get.
    pub grip: Option<Option<Span>>,
    /// The vote that its server would give to another.
    pub vote: Option<RaceVote>,
    pub is_soon_reset: bool,
    pub children: Html,
}

impl TimerBarProps {
    fn draft(&self) -> Option<Span> {
        self.grip.flatten()
    }

    fn length(&self) -> Span {
        self.draft().unwrap_or(self.timer.length)
    }

    fn end(&self) -> Time {
        let lengths = self.timer.lengths;
        self.draft()
            .map_or(self.timer.fires, |draft| lengths.end_of(draft))
    }

    fn handle_id(&self) -> String {
        format!("timer-{}", self.id)
    }

    fn field_id(&self) -> String {
        format!("timeout-{}", self.id)
    }
}

/// A pointer that holds the handle.
#[derive(Clone, Copy)]
struct HeldHandle {
    /// The place of the press, and its distance from the middle of the handle.
    pressed_at: f64,
    offset: f64,
    has_moved: bool,
}

#[component]
pub(super) fn TimerBar(props: &TimerBarProps) -> Html {
    let texts = TimersTexts::new(use_lang());
    let on_act = use_act();
    let on_timer = on_act.reform(Act::Timer);
    let track = use_node_ref();

    let scale = &props.scale;
    let room = (1.0 - scale.share(props.end().0 as f64)) * scale.width;
    let style = format!(
        "--since: {}; --end: {}; {}",
        scale.percent(props.timer.since),
        scale.percent(props.end()),
        term_style(props.term).unwrap_or_default()
    );
    let handle = use_handle(props, &track, &on_timer, texts);
    let request = props.vote.and_then(|vote| Some((vote.at?, vote.candidate)));

    let on_step = on_act.reform(|_| {
        // The focused button is about to disappear.
        focus_in_place(&[CLUSTER]);
        Act::Step
    });
    let note = if room >= LONG_NOTE {
        texts.soon_reset()
    } else {
        texts.soon_reset_short()
    };

    html! {
        <div ref={track} class={classes!("timer-track", props.grip.map(|_| "is-grabbed"))} {style}>
            <i class="timer-bar" />
            { props.children.clone() }
            if let Some((at, candidate)) = request && at <= props.end() {
                <i class="timer-request" style={format!("left: {}", scale.percent(at))} title={texts.gets_request(candidate)} />
                <span class="timer-asker" aria-hidden="true" style={format!("left: {}", scale.percent(at))}>{ texts.request_from(candidate) }</span>
            }
            if props.can_grab { { handle } }
            <span class={classes!("timer-words", (room < WORDS).then_some("is-before"))}>
                { length(props, &on_timer, texts) }
                if props.is_soon_reset {
                    <small class="timer-note">{ note }{ " " }{ button("link", texts.step(), on_step) }</small>
                } else if props.draft().is_some() && room >= LONG_NOTE / 2.0 {
                    <small>{ texts.was(&length_text(props.timer.length)) }</small>
                }
            </span>
        </div>
    }
}

#[hook]
fn use_handle(
    props: &TimerBarProps,
    track: &NodeRef,
    on_timer: &Callback<TimerAct>,
    texts: TimersTexts,
) -> Html {
    let held = use_mut_ref(|| None::<HeldHandle>);
    let id = props.id;

    let onpointerdown = {
        let held = held.clone();
        let on_timer = on_timer.clone();
        move |event: PointerEvent| {
            let handle: Element = event.target_unchecked_into();
            if event.button() != 0 || handle.set_pointer_capture(event.pointer_id()).is_err() {
                return;
            }
            let place = handle.get_bounding_client_rect();
            let pressed_at = f64::from(event.client_x());
            held.replace(Some(HeldHandle {
                pressed_at,
                offset: pressed_at - (place.left() + place.right()) / 2.0,
                has_moved: false,
            }));
            on_timer.emit(TimerAct::Grab(id));
        }
    };

    let onpointermove = {
        let held = held.clone();
        let on_timer = on_timer.clone();
        let track = track.clone();
        let scale = props.scale.clone();
        move |event: PointerEvent| {
            let x = f64::from(event.client_x());
            let Some(offset) = held.borrow_mut().as_mut().and_then(|held| held.move_to(x)) else {
                return;
            };
            if let Some(track) = track.cast::<Element>() {
                on_timer.emit(drag(x - offset, &track, &scale));
            }
        }
    };

    // After a click, the timer stays grabbed, so that the user can read its strip and type a number.
    let end_with = |act| {
        let held = held.clone();
        let on_timer = on_timer.clone();
        move |_: PointerEvent| {
            if held.take().is_some_and(|held| held.has_moved) {
                on_timer.emit(act);
            }
        }
    };

    let onblur = props.draft().map(|_| on_timer.reform(|_| TimerAct::Keep));

    let TimerLengths { min, max, .. } = props.timer.lengths;
    let length = props.length();
    html! {
        <span id={props.handle_id()} class="timer-handle" role="slider" tabindex="0" aria-label={texts.handle(id)}
            aria-description={texts.keys()} aria-valuemin={millis(min.min(length))} aria-valuemax={millis(max)}
            aria-valuenow={millis(length)} aria-valuetext={length_text(length)}
            {onpointerdown} {onpointermove} onpointerup={end_with(TimerAct::Release)} onpointercancel={end_with(TimerAct::Cancel)}
            onkeydown={keys(props, on_timer)} {onblur} />
    }
}

impl HeldHandle {
    /// Returns the offset once the pointer has really moved.
    fn move_to(&mut self, x: f64) -> Option<f64> {
        self.has_moved |= (x - self.pressed_at).abs() >= SLOP;
        self.has_moved.then_some(self.offset)
    }
}

/// The act for a handle whose middle is at `x` in the window.
fn drag(x: f64, track: &Element, scale: &TrackScale) -> TimerAct {
    let place = track.get_bounding_client_rect();
    let time_of = |pixels: f64| Span((pixels / place.width() * scale.span().0 as f64) as u64);
    TimerAct::Drag {
        end: scale.axis.start + time_of(x - place.left()),
        reach: time_of(SNAP),
    }
}

fn keys(props: &TimerBarProps, on_timer: &Callback<TimerAct>) -> Callback<KeyboardEvent> {
    let on_timer = on_timer.clone();
    let grab = TimerAct::Grab(props.id);
    let is_grabbed = props.grip.is_some();
    let has_draft = props.draft().is_some();
    let TimerLengths { min, max, step, .. } = props.timer.lengths;
    let steps = (props.length().0 + step.0 / 2) / step.0;
    let moved = move |by: i64| TimerAct::Choose(step * steps.saturating_add_signed(by));

    Callback::from(move |event: KeyboardEvent| {
        // PageUp and PageDown stay with the stops of a presentation.
        let stride = if event.shift_key() { 10 } else { 1 };
        let acts = match (Arrow::of(&event), event.key().as_str()) {
            (Some(Arrow::Left | Arrow::Down), _) => vec![grab, moved(-stride)],
            (Some(Arrow::Right | Arrow::Up), _) => vec![grab, moved(stride)],
            (Some(Arrow::Home), _) => vec![grab, TimerAct::Choose(min)],
            (Some(Arrow::End), _) => vec![grab, TimerAct::Choose(max)],
            (None, "Enter") if is_grabbed => vec![TimerAct::Release],
            (None, "Enter") => vec![grab],
            (None, " ") if has_draft => vec![TimerAct::Release],
            (None, "Escape") if is_grabbed => vec![TimerAct::Cancel],
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        for act in acts {
            on_timer.emit(act);
        }
    })
}

fn length_text(span: Span) -> String {
    format!("{} ms", millis(span))
}

fn millis(span: Span) -> String {
    ((span.0 + 500) / 1_000).to_string()
}

/// The length in words, or a field for it while the timer is grabbed.
fn length(props: &TimerBarProps, on_timer: &Callback<TimerAct>, texts: TimersTexts) -> Html {
    let id = props.id;
    if props.grip.is_none() {
        let field = props.field_id();
        let onclick = props.can_grab.then(|| {
            on_timer.reform(move |_| {
                focus_new(field.clone());
                TimerAct::Grab(id)
            })
        });
        return html! { <b {onclick}>{ length_text(props.length()) }</b> };
    }

    let lengths = props.timer.lengths;
    let shown = millis(props.length());
    let confirm = {
        let on_timer = on_timer.clone();
        let shown = shown.clone();
        Callback::from(move |(field, then): (HtmlInputElement, TimerAct)| {
            if field.value() != shown {
                on_timer.emit(TimerAct::Choose(typed_length(&field, lengths, texts)?));
            }
            on_timer.emit(then);
            Some(())
        })
    };
    let onchange = {
        let confirm = confirm.clone();
        move |event: Event| _ = confirm.emit((event.target_unchecked_into(), TimerAct::Keep))
    };

    let on_timer = on_timer.clone();
    let handle = props.handle_id();
    let onkeydown = move |event: KeyboardEvent| {
        // The table would take the arrows.
        event.stop_propagation();
        let field: HtmlInputElement = event.target_unchecked_into();
        field.set_custom_validity("");
        match event.key().as_str() {
            "Enter" if confirm.emit((field.clone(), TimerAct::Release)).is_some() => {}
            "Escape" => on_timer.emit(TimerAct::Cancel),
            _ => return,
        }
        event.prevent_default();
        focus_in_place(&[&handle]);
    };
    html! {
        <label>
            <input id={props.field_id()} type="text" inputmode="numeric" enterkeyhint="done" autocomplete="off"
                aria-label={texts.field(id)} size={shown.len().to_string()} value={shown.clone()} {onchange} {onkeydown} />
            { " ms" }
        </label>
    }
}

/// `None` after telling the user what is wrong.
fn typed_length(
    field: &HtmlInputElement,
    lengths: TimerLengths,
    texts: TimersTexts,
) -> Option<Span> {
    let allowed = lengths.min.0 / 1_000..=lengths.max.0 / 1_000;
    let text = field.value();
    let typed = text.trim().trim_end_matches("ms").trim().parse().ok();
    let typed = typed.filter(|millis| allowed.contains(millis));
    if typed.is_none() {
        field.set_custom_validity(&texts.out_of_range(*allowed.start(), *allowed.end()));
        field.report_validity();
    }
    typed.map(Span::from_millis)
}
