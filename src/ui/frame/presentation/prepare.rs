//! The tab that edits a presentation: its title, the view beside the cluster, and the stops.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::lecture::lecture;
use super::texts::PresentationTexts;
use super::{NOTHING, PRESENTATION, of_run, show};
use crate::raft::Time;
use crate::timeline::BranchId;
use crate::timeline::share::{MAX_CAPTION_CHARS, MAX_STOPS, Presentation, Stop};
use crate::ui::frame::files::texts::RunTexts;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::widgets::choice::Choice;
use crate::ui::widgets::hooks::{RUN, focus, focus_new};
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::Lang;

/// The id of the button that puts a deleted stop back.
const PUT_BACK: &str = "put-back";

#[derive(Clone)]
pub(crate) struct Prepare {
    pub(crate) session: Session,
    pub(crate) on_act: Callback<Act>,
    pub(crate) on_request: Callback<Request>,
    /// The last deleted stop and its index, for putting it back.
    deleted: UseStateHandle<Option<(usize, Stop)>>,
    /// Closes the tab.
    pub(crate) on_close: Callback<()>,
}

/// A job for the run's menu, which handles links and files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Request {
    LinkToStop(usize),
    LinkToLecture,
    SaveLecture,
}

pub(crate) struct Preparing {
    /// Present while the tab *Presentation* is open.
    pub(crate) prepare: Option<Prepare>,
    pub(crate) on_prepare: Callback<()>,
    /// The number of requests, and the last one.
    pub(crate) requested: Option<(u32, Request)>,
}

#[hook]
pub(crate) fn use_prepare(
    session: &Session,
    on_act: &Callback<Act>,
    on_tab: &Callback<&'static str>,
) -> Preparing {
    let prepares = use_state_eq(|| false);
    let requested = use_state_eq(|| None::<(u32, Request)>);
    let deleted = use_state_eq(|| None::<(usize, Stop)>);
    // Stops belong to their run.
    use_effect_with(Rc::as_ptr(&session.run().config).addr(), {
        let deleted = deleted.setter();
        move |_| deleted.set(None)
    });
    let on_prepare = use_callback((prepares.setter(), on_tab.clone()), |(), (set, on_tab)| {
        set.set(true);
        on_tab.emit(PRESENTATION);
    });
    let on_request = use_callback(requested.clone(), |request, last| {
        last.set(Some((last.map_or(0, |(count, _)| count + 1), request)));
    });
    let close = prepares.setter();
    let prepare = prepares.then(|| Prepare {
        session: session.clone(),
        on_act: on_act.clone(),
        on_request,
        deleted,
        on_close: Callback::from(move |()| {
            focus(&[RUN]);
            close.set(false);
        }),
    });
    Preparing {
        prepare,
        on_prepare,
        requested: *requested,
    }
}

impl Prepare {
    /// Copies a link that opens at this stop. No link holds a trace.
    fn on_link(&self, stop: usize) -> Option<Callback<MouseEvent>> {
        let on_link = self.on_request.reform(move |_| Request::LinkToStop(stop));
        (!self.session.run().is_trace).then_some(on_link)
    }

    /// Applies a change to the presentation.
    fn change<E: 'static>(&self, change: impl Fn(&mut Presentation, E) + 'static) -> Callback<E> {
        let (session, on_act) = (self.session.clone(), self.on_act.clone());
        Callback::from(move |event| {
            let mut of = of_run(&session);
            change(&mut of, event);
            on_act.emit(Act::Present(Some(Rc::new(of))));
        })
    }

    /// Renders a text field with the placeholder `hint`.
    fn line(
        &self,
        id: String,
        (text, hint): (&str, &'static str),
        change: impl Fn(&mut Presentation, String) + 'static,
    ) -> Html {
        let oninput = { self.change(change) }
            .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        html! { <input {id} value={text.to_owned()} placeholder={hint} maxlength={MAX_CAPTION_CHARS.to_string()} {oninput} /> }
    }

    /// Adds a stop at the playhead, in time order within its branch, and focuses its caption.
    fn on_add(&self, branch: BranchId) -> Callback<MouseEvent> {
        let session = self.session.clone();
        self.change(move |of, _| {
            let at = session.moment();
            let mut stops = of.stops.iter();
            let later = stops.position(|stop| stop.branch == branch && stop.at > at);
            let place = later.unwrap_or(of.stops.len());
            let caption = String::new();
            of.stops.insert(
                place,
                Stop {
                    branch,
                    at,
                    caption,
                },
            );
            focus_new(caption_id(place));
        })
    }

    fn on_delete(&self, place: usize) -> Callback<MouseEvent> {
        let deleted = self.deleted.setter();
        self.change(move |of, _| {
            deleted.set(Some((place, of.stops.remove(place))));
            focus_new(PUT_BACK.to_owned());
        })
    }

    /// A deleted stop can be put back only while its branch exists.
    fn is_deleted_of_a_branch(&self) -> bool {
        let branches = self.session.time().branches;
        let is_there = |stop: &Stop| branches.iter().any(|branch| branch.id == stop.branch);
        { self.deleted.as_ref() }.is_some_and(|(_, stop)| is_there(stop))
    }

    /// Puts back the stop that was deleted last.
    fn on_put_back(&self) -> Callback<MouseEvent> {
        let deleted = self.deleted.clone();
        self.change(move |of, _| {
            if let Some((place, stop)) = (*deleted).clone() {
                let place = place.min(of.stops.len());
                of.stops.insert(place, stop);
                deleted.set(None);
                focus_new(caption_id(place));
            }
        })
    }
}

/// Renders the tab. It offers the views for the place beside the cluster; the playhead is at `now`
/// of `branch`.
pub(crate) fn prepare(
    props: &Prepare,
    views: Vec<(AttrValue, AttrValue)>,
    (branch, now): (BranchId, Time),
    lang: Lang,
) -> Html {
    let texts = PresentationTexts::new(lang);
    let of = of_run(&props.session);
    let on_panel = props.change(|of, panel| of.panel = panel);
    let on_present = {
        let (session, on_act) = (props.session.clone(), props.on_act.clone());
        move |_: MouseEvent| on_act.emit(show(&session, true))
    };
    let nothing = (NOTHING.into(), texts.nothing().into());
    let options: Vec<_> = views.into_iter().chain([nothing]).collect();
    let is_known = options.iter().any(|(id, _)| *id == of.panel);
    let chosen = if is_known {
        of.panel.clone().into()
    } else {
        options[0].0.clone()
    };
    let stops = of.stops.iter().enumerate();
    let content = html! {
        <div class="scroller prepare">
            <p class="hint">{ texts.hint() }</p>
            <label class="field">
                <span>{ texts.title() }</span>
                { props.line("presentation-title".into(), (&of.title, ""), |of, title| of.title = title) }
            </label>
            <label class="field">
                <span>{ texts.beside() }</span>
                <Choice {options} {chosen} on_choose={on_panel} />
            </label>
            <ol aria-label={texts.stops()}>
                { for stops.map(|(place, stop)| row(props, place, stop, texts)) }
            </ol>
            if of.stops.is_empty() { <p class="hint">{ texts.no_stops() }</p> }
            <div class="buttons">
                if of.stops.len() < MAX_STOPS {
                    <button type="button" onclick={props.on_add(branch)}>{ texts.add(now) }</button>
                    if props.is_deleted_of_a_branch() {
                        <button type="button" id={PUT_BACK} onclick={props.on_put_back()}>{ texts.put_back() }</button>
                    }
                }
                <button type="button" class="primary" onclick={on_present}>{ texts.present() }</button>
                if let Some(onclick) = props.on_link(0) {
                    <button type="button" {onclick}>{ RunTexts::new(lang).copy_link() }</button>
                }
            </div>
            { lecture(props, texts) }
        </div>
    };
    let close = html! {
        <button type="button" class="quiet" onclick={props.on_close.reform(|_| ())}>{ texts.close() }</button>
    };
    panel("panel-presentation", texts.presentation(), close, content)
}

/// Renders a stop: the button that goes there, its caption, and its actions.
fn row(props: &Prepare, place: usize, stop: &Stop, texts: PresentationTexts) -> Html {
    let number = place + 1;
    let on_caption = move |of: &mut Presentation, caption| of.stops[place].caption = caption;
    let button = |name, sign: &str, onclick| sign_button(name, sign.into(), onclick);
    let on_earlier = props.change(move |of, _| of.stops.swap(place - 1, place));
    html! {
        // Without keys, Yew matches rows from the end, and a new stop would shift the focus to another caption.
        <li key={place}>
            <button type="button" class="quiet" title={texts.go(number, stop.at.at)}
                onclick={props.on_act.reform(move |_| Act::GoToStop(place))}>{ stop.at.at.to_string() }</button>
            if place > 0 { { button(texts.earlier(number), "↑", on_earlier) } }
            if let Some(on_link) = props.on_link(place) {
                { button(texts.link(number), RunTexts::new(texts.lang()).link(), on_link) }
            }
            { button(texts.delete(number), "×", props.on_delete(place)) }
            <label class="field">
                <span class="visually-hidden">{ texts.caption(number) }</span>
                { props.line(caption_id(place), (&stop.caption, texts.caption_hint()), on_caption) }
            </label>
        </li>
    }
}

pub(super) fn sign_button(name: String, sign: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="quiet" aria-label={name.clone()} title={name} {onclick}>{ sign }</button> }
}

fn caption_id(place: usize) -> String {
    format!("caption-{place}")
}
