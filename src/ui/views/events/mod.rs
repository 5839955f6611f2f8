//! The event log, which describes each event in words.

pub(crate) mod rows;
pub(crate) mod texts;

use std::cell::RefCell;

use web_sys::Element;
use yew::prelude::*;

use crate::catalogue::Lang;
use crate::raft::NodeId;
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::{EventKind, EventLog, LoggedEvent};
use crate::ui::views::events::texts::EventsTexts;
use crate::ui::widgets::by_address::ByAddress;
use crate::ui::widgets::choice::{NodeChoiceProps, node_choice};
use crate::ui::widgets::download;
use crate::ui::widgets::hooks::{Axis, Scroll, length, use_scroll};
use crate::ui::widgets::panel::{panel, scroller};
use crate::ui::widgets::text::use_lang;
use rows::{Filter, KINDS, Passing};

/// The height of a row in pixels; `--event-row` in the style sheet.
const ROW: f64 = 24.0;
/// Rows rendered beyond each end of the visible part.
const SPARE: usize = 8;

#[derive(Properties, PartialEq)]
pub(crate) struct EventsProps {
    /// The log grows in place, so `end` triggers the render.
    pub(crate) log: ByAddress<dyn EventLog>,
    /// The number after the newest line.
    pub(crate) end: u64,
    pub(crate) nodes: Vec<NodeId>,
}

/// Keeps the visible lines in place while the log drops older ones.
#[hook]
fn use_kept_place(scroll: &Scroll, dropped: usize) {
    let before = use_mut_ref(|| dropped);
    let (node, follows, unit) = (scroll.node.clone(), scroll.follows, scroll.unit);
    use_effect_with(dropped, move |&dropped| {
        let gone = dropped.saturating_sub(before.replace(dropped));
        if let Some(element) = node.cast::<Element>().filter(|_| gone > 0 && !follows) {
            element.set_scroll_top(element.scroll_top() - (gone as f64 * ROW * unit) as i32);
        }
    });
}

#[component]
pub(crate) fn Events(props: &EventsProps) -> Html {
    let on_act = use_act();
    let texts = EventsTexts::new(use_lang());
    let filter = use_state_eq(Filter::default);
    // Ignore a filter for a server that this run lacks.
    let node = filter.node.filter(|node| props.nodes.contains(node));
    // A new log belongs to another run, so start again.
    let passing = use_memo(props.log.clone(), |_| RefCell::new(Passing::default()));
    passing
        .borrow_mut()
        .update(&*props.log, Filter { node, ..*filter });
    let passing = passing.borrow();
    let scroll = use_scroll(Axis::Down, passing.numbers.len() as f64 * ROW, true);
    use_kept_place(&scroll, passing.dropped);
    let ondownload = {
        let log = props.log.clone();
        move |_| download::text("flotilla-events.txt", &as_text(&*log, texts.lang()))
    };
    let controls = html! {
        <>
            if !scroll.follows {
                <button type="button" class="quiet" onclick={scroll.go.reform(|_| None)}>{ texts.jump() }</button>
            }
            { filters(&filter, &props.nodes, texts) }
            <button type="button" class="quiet" onclick={ondownload}>{ texts.download() }</button>
        </>
    };
    let empty = if props.end == 0 {
        texts.empty()
    } else {
        texts.none_match()
    };
    let content = match passing.numbers.len() {
        0 => html! { <p class="empty">{ empty }</p> },
        _ => lines(&props.log, &passing, &scroll, &on_act, texts),
    };
    let content = scroller(&scroll, texts.title(), content);
    panel("panel-events", texts.title(), controls, content)
}

fn filters(filter: &UseStateHandle<Filter>, nodes: &[NodeId], texts: EventsTexts) -> Html {
    let on_choose = {
        let filter = filter.clone();
        move |node| filter.set(Filter { node, ..*filter })
    };
    let choice = NodeChoiceProps {
        label: Some(texts.node().into()),
        nodes: nodes.to_vec(),
        all: texts.all_nodes().into(),
        chosen: filter.node,
        on_choose: on_choose.into(),
    };
    html! {
        <>
            <span class="field">
                { node_choice(&choice) }
            </span>
            <div class="kinds" role="group" aria-label={texts.kinds()}>
                { for (0..KINDS.len()).map(|kind| kind_switch(filter, kind, texts)) }
            </div>
        </>
    }
}

fn kind_switch(filter: &UseStateHandle<Filter>, kind: usize, texts: EventsTexts) -> Html {
    let (name, term) = match KINDS[kind] {
        EventKind::Election => (texts.election(), Some("candidate")),
        EventKind::Replication => (texts.replication(), Some("append")),
        EventKind::Client => (texts.client(), None),
        EventKind::Fault => (texts.fault(), None),
    };
    let (mut switched, set) = (**filter, filter.setter());
    switched.kinds[kind] ^= true;
    html! {
        <button type="button" class="switch" aria-pressed={filter.kinds[kind].to_string()} data-term={term}
            onclick={move |_| set.set(switched)}>{ name }</button>
    }
}

fn lines(
    log: &ByAddress<dyn EventLog>,
    passing: &Passing,
    scroll: &Scroll,
    on_act: &Callback<Act>,
    texts: EventsTexts,
) -> Html {
    let shown = scroll.window(ROW, passing.numbers.len(), SPARE);
    let height = passing.numbers.len() as f64 * ROW;
    let top = shown.start as f64 * ROW;
    let rows = shown.clone().filter_map(|place| {
        // A line that scrolls in reuses the element of one that scrolls out.
        let key = (passing.dropped + place) % shown.len();
        let line = log.get(*passing.numbers.get(place)?)?;
        Some(row(key, &line, on_act, texts))
    });
    html! {
        <div class="lines" style={format!("height: {}", length(height))}>
            <ol style={format!("transform: translateY({})", length(top))}>{ for rows }</ol>
        </div>
    }
}

/// A press on a line goes to its moment. Tab skips the lines, because the keys for time reach the
/// same moments.
fn row(key: usize, line: &LoggedEvent, on_act: &Callback<Act>, texts: EventsTexts) -> Html {
    let text = AttrValue::from(line.told.text(texts.lang()));
    let event = line.event;
    let onclick = on_act.reform(move |_: MouseEvent| Act::SeekEvent(event));
    html! {
        <li {key}>
            <button type="button" tabindex="-1" title={text.clone()} {onclick}>
                <time>{ line.at.to_string() }</time>
                <bdi>{ text }</bdi>
            </button>
        </li>
    }
}

/// Writes each kept line as time, event number, server and text, separated by tabs.
fn as_text(log: &dyn EventLog, lang: Lang) -> String {
    let mut text = String::new();
    for line in (log.first()..log.end()).filter_map(|number| log.get(number)) {
        let node = line.told.node;
        let node = node.map_or_else(|| "-".to_owned(), |node| node.to_string());
        let (at, event, told) = (line.at, line.event, line.told.text(lang));
        text.push_str(&format!("{at}\t{event}\t{node}\t{told}\n"));
    }
    text
}
