//! The ribbon shows the whole run, with a playhead that the user can drag.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

use super::until::jump;
use crate::raft::Time;
use crate::ui::frame::transport::texts::TransportTexts;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::session::view::TimeView;
use crate::ui::views::stage::ribbon::RibbonPicture;
use crate::ui::widgets::hooks::{After, use_frames, wake};
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::theme::{use_size, use_theme};

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct RibbonProps {
    pub(crate) time: TimeView,
    pub(crate) session: Session,
    pub(crate) playing: bool,

    pub(crate) on_act: Callback<Act>,
}

#[component]
pub(crate) fn Ribbon(props: &RibbonProps) -> Html {
    let texts = TransportTexts::new(use_lang());
    let (track, canvas, tip) = (use_node_ref(), use_node_ref(), use_node_ref());
    // The axis must not change under the pointer during a drag.
    let fixed = use_state_eq(|| None::<Time>);
    let TimeView { now, end, .. } = props.time;
    let axis = fixed.unwrap_or_else(|| props.time.axis());
    use_picture(props, &canvas, axis);
    let (drag, head) = use_playhead(props, axis);
    let pointer = Pointer {
        drag,
        axis,
        props: props.clone(),
    };
    let onpointerdown = {
        let (pointer, track, set) = (pointer.clone(), track.clone(), fixed.setter());
        move |event: PointerEvent| {
            if pointer.takes(&event, &track) {
                set.set(Some(axis));
            }
        }
    };
    let onpointermove = {
        let (pointer, track, tip) = (pointer.clone(), track.clone(), tip.clone());
        move |event: PointerEvent| pointer.moves(&event, &track, &tip)
    };
    let onlostpointercapture = {
        let set = fixed.setter();
        move |_: PointerEvent| {
            set.set(None);
            pointer.leaves();
        }
    };
    let onkeydown = {
        let props = props.clone();
        move |event: KeyboardEvent| {
            if let Some(act) = key(&event, &props) {
                event.prevent_default();
                props.on_act.emit(act);
            }
        }
    };
    html! {
        <div class="ribbon" role="slider" tabindex="0" aria-label={texts.playhead()}
            aria-valuemin="0" aria-valuemax={axis.0.to_string()} aria-valuenow={now.0.to_string()}
            aria-valuetext={texts.at(now, end)}
            {onpointerdown} {onpointermove} {onlostpointercapture} {onkeydown}>
            <canvas ref={canvas}></canvas>
            <div ref={track} class="ribbon-track">
                <div class="ribbon-view"><div ref={head} class="ribbon-head"></div></div>
                <span ref={tip} class="ribbon-tip" aria-hidden="true"></span>
            </div>
        </div>
    }
}

fn key(event: &KeyboardEvent, props: &RibbonProps) -> Option<Act> {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }
    let TimeView {
        now, end, until, ..
    } = props.time;
    let ran = until.unwrap_or(end).max(end).0;
    let tenth = ran / 10;
    Some(match (event.key().as_str(), event.shift_key()) {
        ("ArrowLeft" | "ArrowDown", true) => jump(true),
        ("ArrowRight" | "ArrowUp", true) => jump(false),
        ("ArrowLeft" | "ArrowDown", false) => Act::StepBack,
        ("ArrowRight" | "ArrowUp", false) => Act::Step,
        ("PageDown", _) => Act::Seek(Time(now.0.saturating_sub(tenth))),
        ("PageUp", _) => Act::Seek(Time((now.0 + tenth).min(ran.max(now.0)))),
        ("Home", _) => Act::Seek(Time::ZERO),
        ("End", _) => Act::SeekEnd,
        _ => return None,
    })
}

#[derive(Default)]
struct Drag {
    /// The time under the pointer during a drag.
    held: Option<Time>,
    /// The last requested time, until the playhead reaches it.
    sought: Option<Time>,
    /// `true` if the run was playing before the drag.
    played: bool,
    /// The drawn position in hundredths of a percent. Smaller moves are invisible, and skipped.
    drawn: f64,
}

#[derive(Clone)]
struct Pointer {
    drag: Rc<RefCell<Drag>>,
    axis: Time,
    props: RibbonProps,
}

impl Pointer {
    /// Starts a drag. Returns `true` if it did.
    fn takes(&self, event: &PointerEvent, track: &NodeRef) -> bool {
        let Some(track) = track.cast::<Element>().filter(|_| event.button() == 0) else {
            return false;
        };
        if track.set_pointer_capture(event.pointer_id()).is_err() {
            return false;
        }
        let mut drag = self.drag.borrow_mut();
        drag.held = Some(self.time(part(event, &track)));
        drag.sought = None;
        drag.played = self.props.playing;
        drop(drag);
        wake();
        if self.props.playing {
            self.props.on_act.emit(Act::Halt);
        }
        true
    }

    /// Moves the tip, and the playhead during a drag.
    fn moves(&self, event: &PointerEvent, track: &NodeRef, tip: &NodeRef) {
        let Some((track, tip)) = track.cast::<Element>().zip(tip.cast::<HtmlElement>()) else {
            return;
        };
        let part = part(event, &track);
        let there = self.time(part);
        if let Some(held) = &mut self.drag.borrow_mut().held {
            *held = there;
            wake();
        }
        tip.set_text_content(Some(&there.to_string()));
        set_style(&tip, "left", &format!("{}%", Decimal(part * 100.0)));
    }

    /// Ends the drag, and resumes playing if it was interrupted.
    fn leaves(&self) {
        let mut drag = self.drag.borrow_mut();
        let Some(there) = drag.held.take() else {
            return;
        };
        let played = drag.played;
        let seek = drag.sought.replace(there) != Some(there);
        drop(drag);
        if seek {
            self.props.on_act.emit(Act::Seek(there));
        }
        if played && self.props.time.until.is_none_or(|until| there < until) {
            self.props.on_act.emit(Act::Play);
        }
    }

    fn time(&self, part: f64) -> Time {
        Time((part * self.axis.0 as f64) as u64)
    }
}

/// Returns the pointer's position on the track, from 0 to 1.
fn part(event: &PointerEvent, track: &Element) -> f64 {
    let track = track.get_bounding_client_rect();
    let part = (f64::from(event.client_x()) - track.left()) / track.width().max(1.0);
    part.clamp(0.0, 1.0)
}

/// Draws the ribbon when it changes. While time runs, that is when the run has grown by a pixel.
#[hook]
fn use_picture(props: &RibbonProps, canvas: &NodeRef, axis: Time) {
    let (theme, size, lang, session) = (
        use_theme(),
        use_size(canvas),
        use_lang(),
        props.session.clone(),
    );
    let content = session.timeline(|timeline| {
        let branch = timeline.branch();
        let column = branch.end().at.0 as f64 / axis.0 as f64 * size.unwrap_or_default().0;
        let changes = (!props.playing).then(|| (branch.end(), branch.marks().len()));
        (branch.id(), column as u64, changes)
    });
    let (canvas, run) = (canvas.cast::<HtmlCanvasElement>(), session.run_identity());
    use_effect_with(
        (size, theme, lang, axis, run, content),
        move |(_, theme, ..)| {
            if let Some((canvas, size)) = canvas.zip(size)
                && let Some(ctx) = canvas_context(&canvas, size.0, size.1)
            {
                ctx.clear_rect(0.0, 0.0, size.0, size.1);
                let (ribbon, pen) = (RibbonPicture { size, axis, lang }, Pen::new(&ctx, theme));
                session.timeline(|timeline| ribbon.draw(&pen, timeline));
            }
        },
    );
}

/// Moves the playhead in each frame. During a drag, a frame seeks only the latest position.
#[hook]
fn use_playhead(props: &RibbonProps, axis: Time) -> (Rc<RefCell<Drag>>, NodeRef) {
    let (drag, head) = (use_mut_ref(Drag::default), use_node_ref());
    let under_way = props.time.under_way.is_some();
    let parts = (props.session.clone(), props.on_act.clone(), axis, under_way);
    let frame = use_callback(parts, {
        let (drag, head) = (drag.clone(), head.clone());
        move |_: f64, (session, on_act, axis, under_way)| {
            let mut now = drag.borrow_mut();
            let seek = now.held.filter(|held| now.sought != Some(*held));
            if now.held.is_some() {
                now.sought = now.held;
            } else if !under_way {
                now.sought = None;
            }
            let at = now.sought.map_or_else(|| session.now(), |at| at.0 as f64);
            let drawn = (at / axis.0 as f64 * 1e4).min(1e4).round();
            let moved = std::mem::replace(&mut now.drawn, drawn) != drawn;
            drop(now);
            if let Some(head) = head.cast::<HtmlElement>().filter(|_| moved) {
                let to = format!("translateX({}%)", Decimal(drawn / 100.0));
                set_style(&head, "transform", &to);
            }
            if let Some(there) = seek {
                on_act.emit(Act::Seek(there));
            }
            After::Rest
        }
    });
    use_frames(frame);
    (drag, head)
}

fn set_style(element: &HtmlElement, name: &str, value: &str) {
    // This fails only for a read-only style.
    let _ = element.style().set_property(name, value);
}
