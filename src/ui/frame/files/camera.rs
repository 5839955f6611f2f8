//! Pictures of a part of the page, at one moment or at several.

use std::rc::Rc;

use gloo_timers::future::TimeoutFuture;
use js_sys::Promise;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlCanvasElement};
use yew::prelude::*;

use super::name;
use crate::raft::Time;
use crate::ui::frame::transport::jump;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::views::cluster::course_texts::CourseTexts;
use crate::ui::widgets::download;
use crate::ui::widgets::picture::{Ground, Part, Picture, Shot, frame};
use crate::ui::widgets::text::{Lang, use_lang};
use crate::ui::widgets::theme::{Theme, use_theme};

/// So long after a move in time everything is drawn where it is, in milliseconds.
pub(super) const SETTLED_MILLIS: u32 = 250;
/// Browsers take one file after the other.
const APART_MILLIS: u32 = 200;

/// What a picture is saved as.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Format {
    /// Shapes.
    Svg,
    /// A bitmap.
    Png,
}

/// Of which moments pictures are taken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Moments {
    /// The one that is shown.
    One,
    /// That one, and then the events that matter.
    Events,
    /// That one, and then others at equal intervals.
    Every,
}

/// What is asked for.
#[derive(Clone, PartialEq)]
pub(super) struct Wish {
    /// The name of a part of the page.
    pub(super) part: String,
    pub(super) format: Format,
    pub(super) ground: Ground,
    pub(super) moments: Moments,
    /// The interval, in milliseconds.
    pub(super) interval: f64,
    /// How many pictures a series has at the most.
    pub(super) count: usize,
    /// Whether the pictures of a series are one file.
    pub(super) is_sheet: bool,
}

impl Default for Wish {
    fn default() -> Self {
        Self {
            part: String::new(),
            format: Format::Png,
            ground: Ground::Page,
            moments: Moments::One,
            interval: 50.0,
            count: 6,
            is_sheet: true,
        }
    }
}

/// Takes pictures of the run that is shown.
#[derive(Clone)]
pub(super) struct Camera {
    session: Session,
    pub(super) theme: Rc<Theme>,
    lang: Lang,
}

/// A camera for that run, in the colours and the language of the page.
#[hook]
pub(super) fn use_camera(session: &Session) -> Camera {
    Camera {
        session: session.clone(),
        theme: use_theme(),
        lang: use_lang(),
    }
}

impl Camera {
    fn shoot(&self, part: &Part) -> Result<Shot, JsValue> {
        let seed = CourseTexts::new(self.lang).seed().to_lowercase();
        let (run, at) = (self.session.run().seed, self.session.time().now);
        part.take(format!("Flotilla · {seed} {run} · {at}"))
    }

    /// A picture of a part of the page at this moment.
    pub(super) fn picture(&self, part: &Part, ground: Ground) -> Result<Picture, JsValue> {
        let shots = [self.shoot(part)?];
        Picture::new(&shots, frame(&shots), ground, &self.theme)
    }

    /// Takes the pictures and saves them. `goes_on` hears after each how many there are, and says whether there are
    /// to be more; otherwise nothing is saved.
    pub(super) async fn save(
        &self,
        wish: &Wish,
        on_act: &Callback<Act>,
        goes_on: &dyn Fn(usize) -> bool,
    ) -> Result<(), JsValue> {
        let (shots, times) = self.series(wish, on_act, goes_on).await?;
        if !goes_on(shots.len()) {
            return Ok(());
        }
        let frame = frame(&shots);
        let each = if wish.is_sheet { shots.len() } else { 1 };
        for (place, (shots, times)) in shots.chunks(each).zip(times.chunks(each)).enumerate() {
            if place > 0 {
                TimeoutFuture::new(APART_MILLIS).await;
            }
            let picture = Picture::new(shots, frame, wish.ground, &self.theme)?;
            let script = self.session.script();
            let name = |ending| name::of_picture(&script, &wish.part, times[0], ending);
            match wish.format {
                Format::Svg => download::file(&name("svg"), "image/svg+xml", &picture.svg()?),
                Format::Png => save_bitmap(&picture.bitmap()?, &name("png")).await?,
            }
        }
        Ok(())
    }

    /// Takes the pictures, and gives each with its time. Afterwards the page shows the same moment as before.
    async fn series(
        &self,
        wish: &Wish,
        on_act: &Callback<Act>,
        goes_on: &dyn Fn(usize) -> bool,
    ) -> Result<(Vec<Shot>, Vec<Time>), JsValue> {
        let (began, event) = (self.session.time().now, self.session.view().events);
        let (mut shots, mut times, mut last) = (Vec::new(), Vec::new(), (event, began));
        loop {
            // It may be another element at another moment.
            let part = Part::all().into_iter().find(|part| part.name == wish.part);
            shots.push(self.shoot(&part.ok_or(JsValue::NULL)?)?);
            times.push(self.session.time().now);
            if wish.moments == Moments::One {
                return Ok((shots, times));
            }
            if shots.len() >= wish.count || !goes_on(shots.len()) {
                break;
            }
            let interval = (wish.interval * 1e3) as u64;
            let next = match wish.moments {
                Moments::Every => Act::Seek(Time(began.0 + interval * shots.len() as u64)),
                Moments::One | Moments::Events => jump(false),
            };
            self.go(on_act, next).await;
            let now = (self.session.view().events, self.session.time().now);
            let has_ended = match wish.moments {
                Moments::Every => now.1 == last.1,
                // Nothing more comes that matters.
                Moments::One | Moments::Events => now.0 == last.0,
            };
            if has_ended {
                break;
            }
            last = now;
        }
        self.go(on_act, Act::SeekEvent(event)).await;
        if self.session.time().now < began {
            // Time had gone on after that event.
            self.go(on_act, Act::Seek(began)).await;
        }
        Ok((shots, times))
    }

    /// Goes to a moment, and waits until it is drawn.
    async fn go(&self, on_act: &Callback<Act>, act: Act) {
        on_act.emit(act);
        loop {
            TimeoutFuture::new(SETTLED_MILLIS).await;
            if self.session.time().under_way.is_none() {
                return;
            }
        }
    }
}

async fn save_bitmap(canvas: &HtmlCanvasElement, name: &str) -> Result<(), JsValue> {
    // It does not fail for a canvas that is the page's own.
    let blob = Promise::new(&mut |resolve, _| drop(canvas.to_blob(&resolve)));
    // A canvas that is too large for the browser has none.
    download::save(name, &JsFuture::from(blob).await?.dyn_into::<Blob>()?)
}
