//! Takes and saves pictures of a part of the page, at one moment or at several.

use flotilla_app::session::Session;
use flotilla_app::session::act::{Act, jump};
use flotilla_app::{Msg, file_name};
use flotilla_raft::{Span, Time};
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlCanvasElement};

use super::texts::PicturesTexts;
use crate::ui::browser::AppHandle;
use crate::ui::widgets::download;
use crate::ui::widgets::picture::{
    Background, DiagramExtent, LastRows, PagePart, Picture, Shot, bounds,
};
use crate::ui::widgets::theme::Theme;

/// The time that the page needs to draw a new moment.
pub(crate) const SETTLED_MILLIS: u32 = 250;
/// The pause between two downloads, because browsers accept one at a time.
const APART_MILLIS: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ImageFormat {
    Svg,
    Png,
}

impl ImageFormat {
    const fn ending(self) -> &'static str {
        match self {
            Self::Svg => "svg",
            Self::Png => "png",
        }
    }
}

/// The moments of a series, which starts at the playhead.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Moments {
    One,
    /// Each important event.
    Events,
    /// Equal intervals.
    Every,
}

#[derive(Clone, PartialEq)]
pub(crate) struct PictureSettings {
    /// The name of a part of the page.
    pub(crate) part: String,
    /// Counts only for one moment of a diagram.
    pub(crate) extent: DiagramExtent,
    pub(crate) format: ImageFormat,
    pub(crate) ground: Background,
    pub(crate) moments: Moments,
    pub(crate) interval: Span,
    /// The most pictures in a series.
    pub(crate) count: u32,
    /// `true` saves a series as one file.
    pub(crate) is_sheet: bool,
}

impl PictureSettings {
    pub(super) const fn extent_in_effect(&self) -> DiagramExtent {
        match self.moments {
            Moments::One => self.extent,
            Moments::Events | Moments::Every => DiagramExtent::InSeries,
        }
    }
}

impl Default for PictureSettings {
    fn default() -> Self {
        Self {
            part: String::new(),
            extent: DiagramExtent::WholeRun,
            format: ImageFormat::Png,
            ground: Background::Page,
            moments: Moments::One,
            interval: Span::from_millis(50),
            count: 6,
            is_sheet: true,
        }
    }
}

/// Takes pictures of the shown run.
#[derive(Clone, PartialEq)]
pub(crate) struct Camera {
    pub(crate) app: AppHandle,
    session: Session,
}

impl Camera {
    pub(crate) fn new(app: &AppHandle) -> Self {
        let session = app.state().session().clone();
        Self {
            app: app.clone(),
            session,
        }
    }

    fn shoot(&self, part: &PagePart, extent: DiagramExtent) -> Result<Shot, JsValue> {
        let seed = self.session.run().seed;
        let at = self.session.time().now;
        part.take(
            PicturesTexts::new(self.app.state().lang()).origin(seed, at),
            extent,
        )
    }

    pub(crate) fn picture(
        &self,
        part: &PagePart,
        extent: DiagramExtent,
        ground: Background,
    ) -> Result<(Picture, Option<LastRows>), JsValue> {
        let shots = [self.shoot(part, extent)?];
        let picture = Picture::new(&shots, bounds(&shots), ground, &Theme::current())?;
        Ok((picture, shots[0].last_rows))
    }

    /// Takes the pictures and saves them. `goes_on` receives the count after each picture; if it
    /// returns `false`, nothing is saved.
    pub(crate) async fn save_pictures(
        &self,
        settings: &PictureSettings,
        goes_on: &dyn Fn(usize) -> bool,
    ) -> Result<(), JsValue> {
        let (shots, times) = self.series(settings, goes_on).await?;
        if !goes_on(shots.len()) {
            return Ok(());
        }

        let bounds = bounds(&shots);
        let shots_per_file = if settings.is_sheet { shots.len() } else { 1 };
        let times = Vec::from_iter(times.into_iter().step_by(shots_per_file));
        let script = self.session.script();
        let names =
            file_name::of_pictures(&script, &settings.part, &times, settings.format.ending());

        for (place, (shots, name)) in shots.chunks(shots_per_file).zip(names).enumerate() {
            if place > 0 {
                TimeoutFuture::new(APART_MILLIS).await;
            }
            let picture = Picture::new(shots, bounds, settings.ground, &Theme::current())?;
            save_picture(&picture, &name, settings.format).await?;
        }
        Ok(())
    }

    /// The number of events so far. The view's number can lag while the run plays.
    fn events(&self) -> u64 {
        self.session
            .timeline(|timeline| timeline.run().world().events())
    }

    /// Returns the shots and their times, then moves the playhead back.
    async fn series(
        &self,
        settings: &PictureSettings,
        goes_on: &dyn Fn(usize) -> bool,
    ) -> Result<(Vec<Shot>, Vec<Time>), JsValue> {
        let began = self.session.time().now;
        let first_event = self.events();
        let mut shots = Vec::new();
        let mut times = Vec::new();
        let mut last_event = first_event;
        let mut last_time = began;

        loop {
            // Another moment may render another element.
            let part = PagePart::all()
                .into_iter()
                .find(|part| part.name == settings.part);
            shots.push(self.shoot(&part.ok_or(JsValue::NULL)?, settings.extent_in_effect())?);
            times.push(self.session.time().now);
            if settings.moments == Moments::One {
                return Ok((shots, times));
            }
            if shots.len() >= settings.count as usize || !goes_on(shots.len()) {
                break;
            }

            let next = match settings.moments {
                Moments::Every => {
                    Act::Seek(Time(began.0 + settings.interval.0 * shots.len() as u64))
                }
                Moments::One | Moments::Events => jump(false),
            };
            self.go(next).await;

            let event = self.events();
            let time = self.session.time().now;
            let has_ended = match settings.moments {
                Moments::Every => time == last_time,
                // No important event follows.
                Moments::One | Moments::Events => event == last_event,
            };
            if has_ended {
                break;
            }
            last_event = event;
            last_time = time;
        }

        self.go(Act::SeekEvent(first_event)).await;
        if self.session.time().now < began {
            // The playhead was later than its last event.
            self.go(Act::Seek(began)).await;
        }
        Ok((shots, times))
    }

    /// Applies a move and waits until the page has drawn the new moment.
    async fn go(&self, act: Act) {
        self.app.send(Msg::Act(act));
        loop {
            TimeoutFuture::new(SETTLED_MILLIS).await;
            if self.session.time().under_way.is_none() {
                return;
            }
        }
    }
}

async fn save_picture(picture: &Picture, name: &str, format: ImageFormat) -> Result<(), JsValue> {
    match format {
        ImageFormat::Svg => download::file(
            name,
            "image/svg+xml",
            &Array::of1(&picture.portable_svg()?.into()),
        ),
        ImageFormat::Png => save_bitmap(&picture.bitmap()?, name).await?,
    }
    Ok(())
}

async fn save_bitmap(canvas: &HtmlCanvasElement, name: &str) -> Result<(), JsValue> {
    // This cannot fail for the page's own canvas.
    let blob = Promise::new(&mut |resolve, _| drop(canvas.to_blob(&resolve)));
    // A canvas that is too large for the browser yields no blob.
    download::save(name, &JsFuture::from(blob).await?.dyn_into::<Blob>()?)
}
