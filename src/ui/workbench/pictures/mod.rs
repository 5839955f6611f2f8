//! The dialog that sets up and previews a picture.

pub(crate) mod camera;
pub(crate) mod printing;
mod texts;

use camera::{Camera, ImageFormat, Moments, PictureSettings, SETTLED_MILLIS};
use flotilla_app::Msg;
use flotilla_app::note::Note;
use flotilla_app::screen::Sheet;
use flotilla_explain::wording::Rounded;
use gloo_timers::callback::Timeout;
use printing::LightTheme;
use texts::PicturesTexts;
use web_sys::HtmlCanvasElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::form::{FilledForm, FormField, FormValue, field, form, rows};
use crate::ui::widgets::hooks::{RUN, focus_new};
use crate::ui::widgets::picture::{Background, DiagramExtent, LastRows, PagePart};
use crate::ui::widgets::text::use_lang;

/// The most pictures in a series.
const COUNT_MAX: u32 = 24;

impl PictureSettings {
    fn fields(&mut self, texts: PicturesTexts) -> Vec<FormField<'_>> {
        let parts = PagePart::all();
        let parts: Vec<_> = parts
            .iter()
            .map(|part| (part.name.clone(), &*part.name))
            .collect();
        let formats = [
            (ImageFormat::Png, texts.png()),
            (ImageFormat::Svg, texts.svg()),
        ];
        let grounds = [
            (Background::Page, texts.page()),
            (Background::White, texts.white()),
            (Background::Transparent, texts.transparent()),
        ];
        let moments = [
            (Moments::One, texts.one()),
            (Moments::Events, texts.events()),
            (Moments::Every, texts.every()),
        ];
        let together = [(true, texts.sheet()), (false, texts.files())];

        let is_diagram = part_named(&self.part).is_some_and(|part| part.is_diagram());
        let chosen_moments = self.moments;
        let mut fields = vec![
            field(
                "part",
                texts.part(),
                FormValue::choice(&mut self.part, &parts),
            ),
            field(
                "format",
                texts.format(),
                FormValue::choice(&mut self.format, &formats),
            ),
            field(
                "ground",
                texts.ground(),
                FormValue::choice(&mut self.ground, &grounds),
            ),
            field(
                "moments",
                texts.moments(),
                FormValue::choice(&mut self.moments, &moments),
            ),
        ];

        if chosen_moments == Moments::One && is_diagram {
            let extents = [
                (DiagramExtent::WholeRun, texts.whole_run()),
                (DiagramExtent::InSight, texts.in_sight()),
            ];
            fields.push(field(
                "extent",
                texts.extent(),
                FormValue::choice(&mut self.extent, &extents),
            ));
        }
        if chosen_moments == Moments::Every {
            fields.push(field(
                "interval",
                texts.interval(),
                FormValue::millis(&mut self.interval, 1.0),
            ));
        }
        if chosen_moments != Moments::One {
            fields.push(field(
                "count",
                texts.count(),
                FormValue::count(&mut self.count, COUNT_MAX),
            ));
            fields.push(field(
                "sheet",
                texts.together(),
                FormValue::choice(&mut self.is_sheet, &together),
            ));
        }
        fields
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PicturesProps {
    pub(crate) camera: Camera,
    pub(crate) settings: UseStateHandle<PictureSettings>,
}

#[component]
pub(crate) fn Pictures(PicturesProps { camera, settings }: &PicturesProps) -> Html {
    let texts = PicturesTexts::new(use_lang());
    // The number of pictures so far, while a series is taken.
    let taken = use_state_eq(|| None::<usize>);
    let preview = use_state(|| None::<(HtmlCanvasElement, Option<LastRows>)>);

    use_effect_with(settings.ground == Background::White, |&is_white| {
        let light = is_white.then(LightTheme::new);
        move || drop(light)
    });
    let shown = (
        settings.part.clone(),
        settings.extent_in_effect(),
        settings.ground,
    );
    use_effect_with((shown, taken.is_some()), {
        let camera = camera.clone();
        let preview = preview.setter();
        move |(shown, is_busy)| {
            let (name, extent, ground) = shown.clone();
            let draw = move || preview.set(draw_preview(&camera, &name, extent, ground));
            let later = (!is_busy).then(|| Timeout::new(SETTLED_MILLIS, draw));
            move || drop(later)
        }
    });

    let on_event = {
        let camera = camera.clone();
        let taken = taken.setter();
        let shown = settings.clone();
        Callback::from(move |form: FilledForm| {
            let mut settings = (*shown).clone();
            let is_right = form.read(settings.fields(texts));
            shown.set(settings.clone());
            if form.is_submitted && is_right {
                taken.set(Some(0));
                spawn_local(save(camera.clone(), settings, taken.clone()));
            }
        })
    };

    let (canvas, last_rows) = (*preview).clone().unzip();
    let saved_part = last_rows.flatten().map(|last| {
        let [from, until] = [last.from, last.until].map(|at| at.rounded_in(texts.lang()));
        texts.last_rows(&from, &until, last.rows_max)
    });
    let progress = match *taken {
        Some(count) if settings.moments != Moments::One => Some(texts.taken(count, settings.count)),
        _ => None,
    };
    let content = html! {
        <>
            { rows(&(**settings).clone().fields(texts), texts.lang()) }
            <button type="submit" class="primary" disabled={taken.is_some()}>{ texts.save() }</button>
            <p role="status">{ progress }</p>
        </>
    };
    html! {
        <Dialog title={texts.title()} class="pictures" on_close={camera.app.on(|()| close())}>
            <div class="pictures-preview">
                <div role="img" aria-label={texts.preview()}>{ canvas.map(|canvas| Html::VRef(canvas.into())) }</div>
                <p aria-live="polite">{ saved_part }</p>
            </div>
            { form("", on_event, content, texts.lang()) }
        </Dialog>
    }
}

/// The part of the page with this name, or else the first part.
fn part_named(name: &str) -> Option<PagePart> {
    let parts = PagePart::all();
    parts
        .iter()
        .find(|part| part.name == name)
        .or(parts.first())
        .cloned()
}

fn draw_preview(
    camera: &Camera,
    name: &str,
    extent: DiagramExtent,
    ground: Background,
) -> Option<(HtmlCanvasElement, Option<LastRows>)> {
    let (picture, last_rows) = camera.picture(&part_named(name)?, extent, ground).ok()?;
    Some((picture.bitmap().ok()?, last_rows))
}

/// Closing the dialog stops a series.
async fn save(camera: Camera, settings: PictureSettings, taken: UseStateSetter<Option<usize>>) {
    let goes_on = |count| {
        taken.set(Some(count));
        camera.app.state().sheet() == Some(Sheet::Pictures)
    };
    if camera.save_pictures(&settings, &goes_on).await.is_err() {
        camera.app.send(Msg::Note(Some(Note::NoPicture)));
    }
    if camera.app.state().sheet() == Some(Sheet::Pictures) {
        camera.app.send(close());
    }
}

fn close() -> Msg {
    focus_new(RUN.to_owned());
    Msg::Sheet(None)
}
