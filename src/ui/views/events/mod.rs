//! The event log, which describes each event in words.

pub(crate) mod rows;
pub(crate) mod texts;

use std::cell::RefCell;

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{EventKind, EventLog, LoggedEvent};
use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, with_decimal_sign};
use rows::{Filter, FilteredLines, KINDS};
use web_sys::Element;
use yew::prelude::*;

use crate::ui::views::events::texts::EventsTexts;
use crate::ui::widgets::choice::{NodeChoiceProps, node_choice};
use crate::ui::widgets::download;
use crate::ui::widgets::hooks::{use_act, use_server_names};
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::menu::focus;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::use_lang;

/// The number of lines that are rendered at first, and that each scroll to the top adds.
const PAGE: usize = 40;
/// Offsets are rounded, so this many pixels from the end count as the end.
pub(super) const END_SLACK: i32 = 4;
const DOWNLOAD: &str = "M7 2h2v5h3l-4 4.5L4 7h3zM3 12.5h10V14H3z";

#[derive(Properties, PartialEq)]
pub(crate) struct EventsProps {
    /// The log grows in place, so `end` triggers the render.
    pub(crate) log: ByAddress<dyn EventLog>,
    /// The number after the newest line.
    pub(crate) end: u64,
    pub(crate) nodes: Vec<NodeId>,
}

/// The lines that stay while the user reads earlier ones.
#[derive(Clone, Copy, PartialEq)]
struct FrozenLines {
    /// The number after the last line.
    end: u64,
    count: usize,
}

/// Lines wrap, so their heights are unknown. The list therefore renders only the newest lines and grows upwards.
#[component]
pub(crate) fn Events(props: &EventsProps) -> Html {
    let texts = EventsTexts::new(use_lang());
    let names = use_server_names();

    let filter = use_state_eq(Filter::default);
    // Ignore a filter for a server that this run lacks.
    let node = filter.node.filter(|node| props.nodes.contains(node));
    // A new log belongs to another run, so start again.
    let passing = use_memo(
        props.log.clone(),
        |_| RefCell::new(FilteredLines::default()),
    );
    passing
        .borrow_mut()
        .update(&*props.log, Filter { node, ..*filter });
    let passing = passing.borrow();

    let scroller = use_node_ref();
    let frozen_state = use_state_eq(|| None::<FrozenLines>);
    // The list follows the newest lines again once none of the frozen ones is left.
    let oldest = passing.numbers.front();
    let frozen = frozen_state.filter(|frozen| oldest.is_some_and(|&oldest| oldest < frozen.end));
    let FrozenLines { end, count } = frozen.unwrap_or(FrozenLines {
        end: props.end,
        count: PAGE,
    });
    let last = passing.numbers.partition_point(|&number| number < end);
    let onscroll = freeze_on_scroll(FrozenLines { end, count }, last, frozen_state.setter());
    let jump = jump_to_newest(scroller.clone(), frozen_state.setter());

    let ondownload = {
        let log = props.log.clone();
        let names = names.clone();
        move |_| download::text("flotilla-events.txt", &as_text(&*log, &names, texts.lang()))
    };
    let controls = html! {
        <>
            { filters(&filter, &props.nodes, names, texts) }
            <button type="button" class="quiet icon-button" aria-label={texts.download()} title={texts.download()}
                onclick={ondownload}>{ icon(DOWNLOAD) }</button>
        </>
    };

    let empty = if props.end == 0 {
        texts.empty()
    } else {
        texts.none_match()
    };
    let lines = passing.numbers.range(last.saturating_sub(count)..last);
    let lines = lines.filter_map(|&number| Some((number, props.log.get(number)?)));
    let content = html! {
        <>
            <div ref={scroller} class="scroller" tabindex="0" role="group" aria-label={texts.title()} {onscroll}>
                if last == 0 {
                    <p class="empty">{ empty }</p>
                } else {
                    <ol class="lines">for (number, line) in lines { <Row key={number} {line} /> }</ol>
                }
            </div>
            if frozen.is_some() { <button type="button" class="to-newest" onclick={jump}>{ texts.jump() }</button> }
        </>
    };
    panel("panel-events", texts.title(), controls, content)
}

/// Freezes the `shown` lines when the user scrolls away from the end. Near the top, it adds a page of the `available` ones.
fn freeze_on_scroll(
    shown: FrozenLines,
    available: usize,
    frozen: UseStateSetter<Option<FrozenLines>>,
) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let list: Element = event.target_unchecked_into();
        // The list is laid out from its end, so the offset is negative.
        let below = -list.scroll_top();
        let is_near_top = list.scroll_height() - below < 2 * list.client_height();

        let mut lines = shown;
        if is_near_top && lines.count < available {
            lines.count += PAGE;
        }
        frozen.set((below > END_SLACK).then_some(lines));
    })
}

fn jump_to_newest(
    scroller: NodeRef,
    frozen: UseStateSetter<Option<FrozenLines>>,
) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        if let Some(list) = scroller.cast::<Element>() {
            // The focused button is about to disappear.
            focus(&list);
            list.set_scroll_top(0);
        }
        frozen.set(None);
    })
}

fn filters(
    filter: &UseStateHandle<Filter>,
    nodes: &[NodeId],
    names: ServerNames,
    texts: EventsTexts,
) -> Html {
    let on_choose = {
        let filter = filter.clone();
        move |node| filter.set(Filter { node, ..*filter })
    };
    let choice = NodeChoiceProps {
        label: Some(texts.node().into()),
        nodes: nodes.to_vec(),
        names,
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

    let mut switched = **filter;
    switched.kinds[kind] = !switched.kinds[kind];
    let setter = filter.setter();
    html! {
        <button type="button" class="switch" aria-pressed={filter.kinds[kind].to_string()} data-term={term}
            onclick={move |_| setter.set(switched)}>{ name }</button>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    line: LoggedEvent,
}

/// A press on a line goes to its moment. Tab skips the lines, because the keys for time reach the
/// same moments.
#[component]
fn Row(RowProps { line }: &RowProps) -> Html {
    let lang = use_lang();
    let event = line.event;
    let onclick = use_act().reform(move |_: MouseEvent| Act::SeekEvent(event));
    let text = use_server_names().in_sentence(&line.told.text(lang), lang);
    html! {
        <li>
            <button type="button" tabindex="-1" {onclick}><time>{ with_decimal_sign(line.at, lang) }</time><bdi>{ text }</bdi></button>
        </li>
    }
}

/// Writes each kept line as time, event number, server and text, separated by tabs.
fn as_text(log: &dyn EventLog, names: &ServerNames, lang: Lang) -> String {
    let mut text = String::new();
    for line in (log.first()..log.end()).filter_map(|number| log.get(number)) {
        let node = line.told.node;
        let node = node.map_or_else(|| "-".to_owned(), |node| names.of(node));
        let LoggedEvent { at, event, .. } = line;
        let sentence = names.in_sentence(&line.told.text(lang), lang);
        text.push_str(&format!("{at}\t{event}\t{node}\t{sentence}\n"));
    }
    text
}
