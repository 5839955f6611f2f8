//! Calls components before each of the browser's frames. Frames stop while the tab is hidden, and
//! while the page rests until [`wake`] is called.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// The longest time that a frame reports. Time does not catch up after a hidden tab or a slow
/// frame.
const FRAME_SECONDS_MAX: f64 = 0.1;

/// A callback's wish after a frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum After {
    /// Work remains for the next frame.
    Frame,
    /// No work remains until something changes.
    Rest,
}

impl After {
    pub(crate) const fn frame_if(more: bool) -> Self {
        match more {
            true => Self::Frame,
            false => Self::Rest,
        }
    }
}

/// Calls `each` with the seconds since the previous frame. The calls continue while any callback
/// asks for another frame, and resume after [`wake`].
#[hook]
pub(crate) fn use_frames(each: Callback<f64, After>) {
    use_frames_while(true, each);
}

/// Like [`use_frames`], but only while `wanted`.
#[hook]
pub(crate) fn use_frames_while(wanted: bool, each: Callback<f64, After>) {
    use_effect_with((wanted, each), |(wanted, each)| {
        let number = wanted.then(|| Frames::join(each.clone()));
        move || {
            if let Some(number) = number {
                Frames::leave(number);
            }
        }
    });
}

/// Requests a frame.
pub(crate) fn wake() {
    FRAMES.with_borrow_mut(Frames::request);
}

thread_local! {
    static FRAMES: RefCell<Frames> = RefCell::default();
}

/// The callbacks in order of joining. They share one `requestAnimationFrame`.
#[derive(Default)]
struct Frames {
    members: Vec<Rc<Member>>,
    /// Number of members so far.
    joined: u64,
    /// Created at the first request.
    frame: Option<Closure<dyn FnMut(f64)>>,
    next: NextFrame,
    /// The time of the last frame, unless the page has rested since.
    last_millis: Option<f64>,
}

struct Member {
    number: u64,
    each: Callback<f64, After>,
}

#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum NextFrame {
    #[default]
    Idle,
    Requested,
    /// A frame is running. The next request waits for its end, so that a panic stops the frames.
    Running(After),
}

impl Frames {
    fn join(each: Callback<f64, After>) -> u64 {
        FRAMES.with_borrow_mut(|frames| {
            frames.joined += 1;
            let number = frames.joined;
            frames.members.push(Rc::new(Member { number, each }));
            frames.request();
            number
        })
    }

    fn leave(number: u64) {
        FRAMES.with_borrow_mut(|frames| frames.members.retain(|member| member.number != number));
    }

    fn has(&self, number: u64) -> bool {
        self.members.iter().any(|member| member.number == number)
    }

    fn request(&mut self) {
        match self.next {
            NextFrame::Requested => {}
            NextFrame::Running(_) => self.next = NextFrame::Running(After::Frame),
            NextFrame::Idle if self.members.is_empty() => {}
            NextFrame::Idle => {
                let frame = (self.frame).get_or_insert_with(|| Closure::new(Self::frame));
                if let Some(window) = web_sys::window()
                    && window
                        .request_animation_frame(frame.as_ref().unchecked_ref())
                        .is_ok()
                {
                    self.next = NextFrame::Requested;
                }
            }
        }
    }

    fn frame(now_millis: f64) {
        let (members, last_millis) = FRAMES.with_borrow_mut(|frames| {
            frames.next = NextFrame::Running(After::Rest);
            let last_millis = frames.last_millis.replace(now_millis);
            (frames.members.clone(), last_millis)
        });
        let seconds = last_millis.map_or(0.0, |last| (now_millis - last) / 1_000.0);
        let seconds = seconds.clamp(0.0, FRAME_SECONDS_MAX);
        for member in members {
            // An earlier callback may have removed this one.
            if FRAMES.with_borrow(|frames| frames.has(member.number))
                && member.each.emit(seconds) == After::Frame
            {
                wake();
            }
        }
        FRAMES.with_borrow_mut(|frames| {
            match std::mem::replace(&mut frames.next, NextFrame::Idle) {
                NextFrame::Running(After::Frame) => frames.request(),
                // The next frame must not count the time of the rest.
                _ => frames.last_millis = None,
            }
        });
    }
}
