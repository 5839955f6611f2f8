//! The dialog that sets up and previews a picture.

use gloo_timers::callback::Timeout;
use js_sys::parse_float;
use web_sys::{FormData, HtmlCanvasElement, HtmlFormElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::camera::{Camera, ImageFormat, Moments, SETTLED_MILLIS, Wish, use_camera};
use super::printing::Light;
use super::texts::PicturesTexts;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::picture::{Ground, Part};
use crate::ui::widgets::text::use_lang;

/// The options in the order of their lists.
const FORMATS: [ImageFormat; 2] = [ImageFormat::Png, ImageFormat::Svg];
const GROUNDS: [Ground; 3] = [Ground::Page, Ground::White, Ground::Transparent];
const MOMENTS: [Moments; 3] = [Moments::One, Moments::Events, Moments::Every];
const SHEET: [bool; 2] = [true, false];
/// The most pictures in a series, and the longest interval in milliseconds.
const COUNT_MAX: f64 = 24.0;
const INTERVAL_MAX: f64 = 60_000.0;

#[derive(Properties, PartialEq)]
pub(super) struct PicturesProps {
    pub(super) session: Session,
    pub(super) on_act: Callback<Act>,
    /// The last settings, which outlive the dialog.
    pub(super) wish: UseStateHandle<Wish>,
    /// Closes the dialog; `false` reports that a picture could not be drawn.
    pub(super) on_close: Callback<bool>,
}

#[component]
pub(super) fn Pictures(props: &PicturesProps) -> Html {
    let lang = use_lang();
    let texts = PicturesTexts::new(lang);
    let form = use_node_ref();
    let camera = use_camera(&props.session);
    // The progress of a series, and the user's wish to stop it.
    let taken = use_state_eq(|| None::<usize>);
    let is_stopped = use_mut_ref(|| false);
    let parts = Part::all();
    let mut wish = (*props.wish).clone();
    if !parts.iter().any(|part| part.name == wish.part) {
        wish.part = parts
            .first()
            .map(|part| part.name.clone())
            .unwrap_or_default();
    }
    let names: Vec<_> = parts.iter().map(|part| part.name.clone()).collect();
    use_effect_with(wish.ground == Ground::White, |&is_white| {
        let light = is_white.then(Light::new);
        move || drop(light)
    });
    let part = parts.into_iter().find(|part| part.name == wish.part);
    let preview = use_preview(&camera, part, wish.ground, taken.is_some());

    let onchange = {
        let wish = props.wish.clone();
        let form = form.clone();
        move |_: Event| {
            let read = form.cast().and_then(|form| read(&form, &wish));
            if let Some(read) = read {
                wish.set(read);
            }
        }
    };
    let onsubmit = {
        let (taken, is_stopped, wish) = (taken.setter(), is_stopped.clone(), wish.clone());
        let (on_act, on_close) = (props.on_act.clone(), props.on_close.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            taken.set(Some(0));
            let (taken, is_stopped, wish) = (taken.clone(), is_stopped.clone(), wish.clone());
            let (camera, on_act, on_close) = (camera.clone(), on_act.clone(), on_close.clone());
            spawn_local(async move {
                let goes_on = |count| {
                    taken.set(Some(count));
                    !*is_stopped.borrow()
                };
                let saved = camera.save(&wish, &on_act, &goes_on).await;
                on_close.emit(saved.is_ok());
            });
        }
    };
    let on_close = {
        let (on_close, is_busy) = (props.on_close.clone(), taken.is_some());
        move |()| {
            is_stopped.replace(true);
            // A running series calls `on_close` itself, after it has moved the playhead back.
            if !is_busy {
                on_close.emit(true);
            }
        }
    };
    html! {
        <Dialog title={texts.title()} class="pictures" {on_close}>
            <div class="pictures-preview" role="img" aria-label={texts.preview()}>
                { for preview.map(|canvas| Html::VRef(canvas.into())) }
            </div>
            <form ref={form} {onchange} {onsubmit}>
                { fields(&wish, &names, texts) }
                <button type="submit" class="primary" disabled={taken.is_some()}>{ texts.save() }</button>
                <p role="status">
                    if let Some(taken) = (*taken).filter(|_| wish.moments != Moments::One) {
                        { texts.taken(taken, wish.count) }
                    }
                </p>
            </form>
        </Dialog>
    }
}

fn fields(wish: &Wish, parts: &[String], texts: PicturesTexts) -> Html {
    let names: Vec<_> = parts.iter().map(|name| &**name).collect();
    let grounds = [texts.page(), texts.white(), texts.transparent()];
    let moments = [texts.one(), texts.events(), texts.every()];
    html! {
        <>
            { list("part", texts.part(), &names, place(&names, &*wish.part)) }
            { list("format", texts.format(), &[texts.png(), texts.svg()], place(&FORMATS, wish.format)) }
            { list("ground", texts.ground(), &grounds, place(&GROUNDS, wish.ground)) }
            { list("moments", texts.moments(), &moments, place(&MOMENTS, wish.moments)) }
            if wish.moments == Moments::Every {
                { number("interval", texts.interval(), " ms", wish.interval, INTERVAL_MAX) }
            }
            if wish.moments != Moments::One {
                { number("count", texts.count(), "", wish.count as f64, COUNT_MAX) }
                { list("sheet", texts.together(), &[texts.sheet(), texts.files()], place(&SHEET, wish.is_sheet)) }
            }
        </>
    }
}

fn place<T: PartialEq>(all: &[T], chosen: T) -> usize {
    all.iter()
        .position(|one| *one == chosen)
        .unwrap_or_default()
}

/// Renders a list whose options have their indices as values.
fn list(name: &'static str, label: &'static str, says: &[&str], chosen: usize) -> Html {
    let option = |(place, says): (usize, &&str)| {
        html! { <option value={place.to_string()} selected={place == chosen}>{ *says }</option> }
    };
    html! {
        <label class="setting">
            <span>{ label }</span>
            <select {name}>{ for says.iter().enumerate().map(option) }</select>
        </label>
    }
}

fn number(
    name: &'static str,
    label: &'static str,
    unit: &'static str,
    value: f64,
    most: f64,
) -> Html {
    html! {
        <label class="setting">
            <span>{ label }</span>
            <span>
                <input type="number" {name} min="1" max={most.to_string()} value={value.to_string()} />{ unit }
            </span>
        </label>
    }
}

/// Reads the form. Settings without a field keep their values from `before`.
fn read(form: &HtmlFormElement, before: &Wish) -> Option<Wish> {
    let form = FormData::new_with_form(form).ok()?;
    let number = |name: &str| {
        let number = parse_float(&form.get(name).as_string()?);
        number.is_finite().then_some(number)
    };
    let place = |name: &str| number(name).unwrap_or_default() as usize;
    let within = |name: &str, most: f64| number(name).map(|number| number.max(1.0).min(most));
    Some(Wish {
        part: Part::all().get(place("part"))?.name.clone(),
        format: FORMATS[place("format")],
        ground: GROUNDS[place("ground")],
        moments: MOMENTS[place("moments")],
        interval: within("interval", INTERVAL_MAX).unwrap_or(before.interval),
        count: within("count", COUNT_MAX).map_or(before.count, |count| count as usize),
        is_sheet: number("sheet").map_or(before.is_sheet, |place| place == 0.0),
    })
}

#[hook]
fn use_preview(
    camera: &Camera,
    part: Option<Part>,
    ground: Ground,
    is_busy: bool,
) -> Option<HtmlCanvasElement> {
    let preview = use_state_eq(|| None::<HtmlCanvasElement>);
    let depends = (part, ground, camera.theme.clone(), is_busy);
    use_effect_with(depends, {
        let (camera, preview) = (camera.clone(), preview.setter());
        move |(part, ground, _, is_busy)| {
            let (part, ground) = (part.clone().filter(|_| !is_busy), *ground);
            let later = part.map(|part| {
                Timeout::new(SETTLED_MILLIS, move || {
                    let picture = camera.picture(&part, ground);
                    preview.set(picture.and_then(|picture| picture.bitmap()).ok());
                })
            });
            move || drop(later)
        }
    });
    (*preview).clone()
}
