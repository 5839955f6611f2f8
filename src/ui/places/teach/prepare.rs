//! The tab that edits a presentation: its title, the view beside the cluster, and the stops.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::details::PRESENTATION;
use flotilla_app::session::act::Act;
use flotilla_explain::wording::Rounded;
use flotilla_simulator::scenario::Panel;
use flotilla_timeline::BranchId;
use flotilla_timeline::share::{MAX_CAPTION_CHARS, MAX_STOPS, Presentation, Stop};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::lecture::lecture;
use crate::ui::texts::{PresentationTexts, RunTexts};
use crate::ui::widgets::button::{button, named_button};
use crate::ui::widgets::choice::choice;
use crate::ui::widgets::hooks::focus_new;
use crate::ui::widgets::tabs::Tab;
use crate::ui::workbench::context::RunContext;
use crate::ui::workbench::details;

/// The id of the button that puts a deleted stop back.
const PUT_BACK: &str = "put-back";

pub(in crate::ui::places) fn prepare_tab(context: &Rc<RunContext>) -> Tab {
    let title = PresentationTexts::new(context.lang).presentation();
    let context = context.clone();
    details::tool(PRESENTATION, title, move || prepare(&context))
}

fn prepare(context: &Rc<RunContext>) -> Html {
    let texts = PresentationTexts::new(context.lang);
    let presentation = context.session.presentation();

    let titles = Panel::ALL
        .map(|panel| details::view_title(context, panel).to_owned())
        .into();
    let chosen = Panel::ALL
        .iter()
        .position(|panel| panel.name() == presentation.panel)
        .unwrap_or(0);
    let shown = context.clone();
    let on_view = Callback::from(move |place: usize| {
        change_presentation(&shown, |presentation| {
            presentation.panel = Panel::ALL[place].name().to_owned();
        });
    });

    let title = text_field(
        context,
        "presentation-title".into(),
        texts.title(),
        (&presentation.title, ""),
        0,
        |context, _, title| {
            change_presentation(context, |presentation| presentation.title = title);
        },
    );

    html! {
        <div class="scroller prepare stack-top">
            <label class="field"><span>{ texts.title() }</span>{ title }</label>
            <label class="field"><span>{ texts.beside() }</span>{ choice(None, titles, chosen, on_view) }</label>
            <ol class="stack" aria-label={texts.stops()}>
                { for presentation.stops.iter().enumerate().map(|(place, stop)| stop_row(context, place, stop, texts)) }
            </ol>
            if presentation.stops.is_empty() { <p class="hint">{ texts.no_stops() }</p> } else { <p class="hint">{ texts.question_hint() }</p> }
            <div class="buttons">
                if presentation.stops.len() < MAX_STOPS {
                    { button("", &texts.add(&context.view.now.rounded_in(texts.lang())), on_row(context, 0, |context, _| add_stop(context))) }
                    if let Some(place) = context.app.state().deleted_stop() {
                        <button type="button" id={PUT_BACK} onclick={context.app.on(move |_| { focus_new(caption_id(place)); Msg::PutStopBack })}>
                            { texts.put_back() }
                        </button>
                    }
                }
                { button("primary", texts.present(), context.app.on(|_| Msg::Present)) }
                // No link holds a trace.
                if !context.run.is_trace { { button("", RunTexts::new(context.lang).copy_link(), on_link(context, 0)) } }
            </div>
            <p class="hint">{ texts.hint() }</p>
            { lecture(context, texts) }
        </div>
    }
}

/// Renders a stop: the button that goes there, its actions, and its caption.
fn stop_row(context: &Rc<RunContext>, place: usize, stop: &Stop, texts: PresentationTexts) -> Html {
    let number = place + 1;
    let at = stop.at.at;
    let on_earlier = on_row(context, place, |context, place| {
        change_presentation(context, |presentation| {
            presentation.stops.swap(place - 1, place)
        });
    });
    let shown = (&*stop.caption, texts.caption_hint());
    let caption = text_field(
        context,
        caption_id(place),
        &texts.caption(number),
        shown,
        place,
        |context, place, caption| {
            change_presentation(context, |presentation| {
                presentation.stops[place].caption = caption;
            });
        },
    );

    html! {
        // Without keys, Yew matches rows from the end, and a new stop would shift the focus to another caption.
        <li class="row-dense" key={place}>
            <button type="button" class="quiet" title={texts.go(number, &at.rounded_in(texts.lang()))}
                onclick={context.on_act.reform(move |_| Act::GoToStop(place))}>{ at.rounded_in(texts.lang()) }</button>
            if place > 0 { { named_button(texts.earlier(number), "↑", on_earlier) } }
            if !context.run.is_trace { { named_button(texts.link(number), RunTexts::new(context.lang).link(), on_link(context, place)) } }
            { named_button(texts.delete(number), "×", context.app.on(move |_| { focus_new(PUT_BACK.to_owned()); Msg::DeleteStop(place) })) }
            <div class="field">{ caption }</div>
        </li>
    }
}

/// A press that concerns the stop or the run at `place`.
fn on_row(
    context: &Rc<RunContext>,
    place: usize,
    act: fn(&RunContext, usize),
) -> Callback<MouseEvent> {
    let context = context.clone();
    Callback::from(move |_| act(&context, place))
}

/// The field for a title or a caption. Each keystroke calls `change` with `place` and the new text.
pub(super) fn text_field(
    context: &Rc<RunContext>,
    id: String,
    label: &str,
    (text, placeholder): (&str, &str),
    place: usize,
    change: fn(&RunContext, usize, String),
) -> Html {
    let context = context.clone();
    let oninput = move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        change(&context, place, field.value());
    };
    html! {
        <input {id} aria-label={label.to_owned()} placeholder={placeholder.to_owned()} value={text.to_owned()}
            maxlength={MAX_CAPTION_CHARS.to_string()} {oninput} />
    }
}

fn on_link(context: &RunContext, stop: usize) -> Callback<MouseEvent> {
    context.app.on(move |_| Msg::CopyLinkToStop(stop))
}

fn change_presentation(context: &RunContext, change: impl FnOnce(&mut Presentation)) {
    let mut presentation = context.session.presentation();
    change(&mut presentation);
    context
        .on_act
        .emit(Act::Present(Some(Rc::new(presentation))));
}

/// Adds a stop at the playhead, in time order within its branch.
fn add_stop(context: &RunContext) {
    // One branch is always shown.
    let branch = context.moment.0.unwrap_or(BranchId(0));
    let at = context.session.moment();

    let stops = context.session.presentation().stops;
    let later = stops
        .iter()
        .position(|stop| stop.branch == branch && stop.at > at);
    insert_stop(
        context,
        later.unwrap_or(stops.len()),
        Stop {
            branch,
            at,
            caption: String::new(),
        },
    );
}

fn insert_stop(context: &RunContext, place: usize, stop: Stop) {
    change_presentation(context, |presentation| {
        let place = place.min(presentation.stops.len());
        presentation.stops.insert(place, stop);
        focus_new(caption_id(place));
    });
}

fn caption_id(place: usize) -> String {
    format!("caption-{place}")
}
