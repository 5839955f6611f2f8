//! The frames of the browser: one call before each picture, none while the tab is hidden, and none while
//! the page rests: then nobody asks for one, until something is done.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// The most seconds that one frame tells of: after a hidden tab or a slow frame, time goes on where
/// it stood and does not catch up.
const FRAME_SECONDS_MAX: f64 = 0.1;

/// A listener's wish for the next frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum After {
    /// There is more to do, in the next one.
    Frame,
    /// There is nothing to do until something changes.
    Rest,
}

impl After {
    /// A frame, if there is more to do.
    pub(crate) const fn frame_if(more: bool) -> Self {
        match more {
            true => Self::Frame,
            false => Self::Rest,
        }
    }
}

/// Calls `each` before pictures with the seconds since the one before: before the next one, and then as long
/// as it or anybody else who is called asks for another, and whenever the page is woken.
#[hook]
pub(crate) fn use_frames(each: Callback<f64, After>) {
    use_frames_while(true, each);
}

/// The same, while `wanted` says so.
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

/// Something has changed that a frame is to do something about, or to show.
pub(crate) fn wake() {
    FRAMES.with_borrow_mut(Frames::ask);
}

thread_local! {
    static FRAMES: RefCell<Frames> = RefCell::default();
}

/// The listeners, in the order in which they joined. One request to the browser serves all of them.
#[derive(Default)]
struct Frames {
    members: Vec<Rc<Member>>,
    /// Number of listeners that ever joined.
    joined: u64,
    /// The browser's callback, made at the first request.
    frame: Option<Closure<dyn FnMut(f64)>>,
    next: Next,
    /// The time of the last frame, unless the page has rested since.
    last_millis: Option<f64>,
}

struct Member {
    number: u64,
    each: Callback<f64, After>,
}

#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Next {
    /// Nobody has asked for it.
    #[default]
    Unasked,
    /// The browser has been asked.
    Asked,
    /// One is under way, and the browser is asked after it, so that a program that panics in it stands
    /// still.
    Later(After),
}

impl Frames {
    fn join(each: Callback<f64, After>) -> u64 {
        FRAMES.with_borrow_mut(|frames| {
            frames.joined += 1;
            let number = frames.joined;
            frames.members.push(Rc::new(Member { number, each }));
            frames.ask();
            number
        })
    }

    fn leave(number: u64) {
        FRAMES.with_borrow_mut(|frames| frames.members.retain(|member| member.number != number));
    }

    fn has(&self, number: u64) -> bool {
        self.members.iter().any(|member| member.number == number)
    }

    fn ask(&mut self) {
        match self.next {
            Next::Asked => {}
            Next::Later(_) => self.next = Next::Later(After::Frame),
            Next::Unasked if self.members.is_empty() => {}
            Next::Unasked => {
                let frame = (self.frame).get_or_insert_with(|| Closure::new(Self::frame));
                if let Some(window) = web_sys::window()
                    && window
                        .request_animation_frame(frame.as_ref().unchecked_ref())
                        .is_ok()
                {
                    self.next = Next::Asked;
                }
            }
        }
    }

    fn frame(now_millis: f64) {
        let (members, last_millis) = FRAMES.with_borrow_mut(|frames| {
            frames.next = Next::Later(After::Rest);
            let last_millis = frames.last_millis.replace(now_millis);
            (frames.members.clone(), last_millis)
        });
        let seconds = last_millis.map_or(0.0, |last| (now_millis - last) / 1_000.0);
        let seconds = seconds.clamp(0.0, FRAME_SECONDS_MAX);
        for member in members {
            // One called before it may have taken it away.
            if FRAMES.with_borrow(|frames| frames.has(member.number))
                && member.each.emit(seconds) == After::Frame
            {
                wake();
            }
        }
        FRAMES.with_borrow_mut(
            |frames| match std::mem::replace(&mut frames.next, Next::Unasked) {
                Next::Later(After::Frame) => frames.ask(),
                // Of a rest no frame tells how long it was.
                _ => frames.last_millis = None,
            },
        );
    }
}
