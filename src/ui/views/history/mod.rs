//! The history of the clients. Each client has a lane, and each operation is an interval from its
//! call to its answer. A verdict says whether the history is linearizable.

mod drawing;
mod paint;
mod state;
mod surface;
pub(crate) mod texts;

use std::rc::Rc;

use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::catalogue::fill;
use crate::check::Linearizability;
use crate::ui::session::act::Act;
use crate::ui::session::looker::Looker;
use crate::ui::session::view::Still;
use crate::ui::widgets::axis::{Surface, tools, use_sheet, use_surface};
use crate::ui::widgets::hooks::After;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::picture::use_drawn_again;
use crate::ui::widgets::text::use_lang;
use state::{HistoryFrame, HistoryState};
use surface::HistorySurface;
use texts::HistoryTexts;

/// The id of the caption.
const CAPTION: &str = "history-caption";
/// The id of the list of suggested keys.
const KEYS: &str = "history-keys";

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct HistoryProps {
    pub(crate) looker: Looker,
    pub(crate) still: Still,
}

#[component]
pub(crate) fn History(props: &HistoryProps) -> Html {
    let texts = HistoryTexts::new(use_lang());
    let lanes = use_node_ref();
    let history = use_mut_ref(HistoryState::default);
    let whole = use_state_eq(|| true);
    let key = use_state_eq(|| Rc::<str>::from(""));
    history.borrow_mut().whole = *whole;
    let parts = (props.clone(), texts, (*key).clone(), lanes.clone());
    let refs = use_sheet(parts, {
        let history = history.clone();
        move |sheet, (props, texts, key, lanes)| {
            let frame = HistoryFrame {
                props,
                size: sheet.size,
                theme: sheet.theme,
                texts: *texts,
                key,
                scrolled: history.borrow().scrolled / sheet.theme.figure,
            };
            let mut history = history.borrow_mut();
            history.frame(&frame, &sheet.canvas, &sheet.caption);
            if let Some(lanes) = lanes.cast::<HtmlElement>() {
                history.stretch(&lanes, sheet.theme.figure);
            }
            After::Rest
        }
    });
    use_drawn_again(&refs.canvas, refs.scale, {
        let (history, session) = (history.clone(), props.looker.session.clone());
        let theme = refs.theme.clone();
        move |ctx| session.timeline(|timeline| history.borrow().paint(ctx, timeline.run(), &theme))
    });
    let gestures = Rc::new(HistorySurface {
        history,
        whole: whole.setter(),
        area: refs.area.clone(),
        scale: refs.scale,
        key: key.clone(),
        props: props.clone(),
    });
    let surface: Rc<dyn Surface> = gestures.clone();
    let onscroll = {
        let gestures = gestures.clone();
        move |_: Event| gestures.scrolled()
    };
    let on = use_surface(&refs.area, surface.clone(), refs.scale);
    let summary = HistorySummary::of(&props.looker);
    let content = html! {
        <div class="history">
            { verdict(&summary, &gestures, texts) }
            if summary.operations == 0 {
                <p class="empty">{ texts.nothing() }</p>
            }
            // Always render this, so that its size is known as soon as it appears.
            <div class="history-shown" hidden={summary.operations == 0}>
                { tools(&surface, Some(*whole), key_field(&summary, &key, texts), texts.lang()) }
                <div ref={refs.area} class="history-area" role="application" tabindex="0"
                    aria-label={texts.intervals()} aria-describedby={CAPTION}
                    onpointerdown={on.down} onpointermove={on.moved} onpointerup={on.up}
                    onpointercancel={on.cancel} onpointerleave={on.leave} onwheel={on.wheel}
                    onkeydown={on.key} {onscroll}>
                    <canvas ref={refs.canvas} aria-hidden="true"></canvas>
                    <div ref={lanes} class="history-lanes"></div>
                </div>
                <p ref={refs.caption} id={CAPTION} class="history-caption" aria-live="polite"></p>
            </div>
        </div>
    };
    panel("panel-history", texts.title(), Html::default(), content)
}

struct HistorySummary {
    operations: usize,
    stale: usize,
    linearizability: Linearizability,
    /// The keys of the server that has applied the most.
    keys: Vec<Rc<str>>,
}

const KEYS_MAX: usize = 100;

impl HistorySummary {
    fn of(looker: &Looker) -> Self {
        looker.session.timeline(|timeline| {
            let (world, monitor) = (timeline.run().world(), timeline.run().monitor());
            let stores = world.servers().iter();
            let store = stores.max_by_key(|server| server.last_applied());
            let keys = store.into_iter().flat_map(|server| server.store().iter());
            Self {
                operations: world.operations().len(),
                stale: monitor.stale_reads().size(),
                linearizability: monitor.linearizability().clone(),
                keys: keys
                    .take(KEYS_MAX)
                    .map(|(key, _)| Rc::from(&**key))
                    .collect(),
            }
        })
    }
}

/// Renders the verdict on linearizability, with buttons that lead to the offending operations.
fn verdict(summary: &HistorySummary, gestures: &Rc<HistorySurface>, texts: HistoryTexts) -> Html {
    if summary.operations == 0 {
        return Html::default();
    }
    let (said, broken) = match &summary.linearizability {
        Linearizability::Holds => (texts.holds().to_owned(), None),
        Linearizability::Broken(broken) => {
            let told = fill(
                texts.broken(),
                &[&broken.detail.say(texts.lang()), &broken.at],
            );
            (told, Some((broken.operation, broken.event)))
        }
        Linearizability::Undecided { key, at } => (fill(texts.undecided(), &[at, key]), None),
    };
    let stale = match summary.stale {
        0 => None,
        1 => Some(texts.stale_one().to_owned()),
        some => Some(fill(texts.stale_some(), &[&some])),
    };
    let step = |name: &'static str, sign: &'static str, back: bool| {
        let gestures = gestures.clone();
        html! {
            <button type="button" class="icon-button" aria-label={name} title={name}
                onclick={move |_: MouseEvent| gestures.step_stale(back)}>
                { sign }
            </button>
        }
    };
    html! {
        <div class={classes!("history-verdict", broken.is_some().then_some("broken-history"))}>
            <p role="status">
                <span data-term="linearizable">{ said }</span>
                if let Some(stale) = stale {
                    { " " }{ stale }
                }
            </p>
            if summary.stale > 0 {
                <span class="stale-steps" role="group" aria-label={texts.stale_reads()}>
                    <span aria-hidden="true">{ texts.stale_reads() }</span>
                    { step(texts.stale_before(), "‹", true) }
                    { step(texts.stale_after(), "›", false) }
                </span>
            }
            if let Some((operation, event)) = broken {
                <button type="button" onclick={
                    let gestures = gestures.clone();
                    move |_: MouseEvent| gestures.go_to(operation, Act::SeekEvent(event))
                }>
                    { texts.go_to_first() }
                </button>
            }
        </div>
    }
}

/// Renders the field that filters by key.
fn key_field(summary: &HistorySummary, key: &UseStateHandle<Rc<str>>, texts: HistoryTexts) -> Html {
    let set = key.setter();
    let oninput = move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        set.set(field.value().into());
    };
    html! {
        <>
            <label class="field">
                { texts.key() }
                <input type="text" list={KEYS} value={(**key).to_owned()}
                    placeholder={texts.any_key()} {oninput} autocomplete="off" spellcheck="false" />
            </label>
            <datalist id={KEYS}>
                { for summary.keys.iter().map(|key| html! { <option value={key.to_string()} /> }) }
            </datalist>
        </>
    }
}
