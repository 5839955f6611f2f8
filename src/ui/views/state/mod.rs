//! The table of the state machines, with a row for each key and a column for each server.

pub(crate) mod rows;
pub(crate) mod texts;

use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::StateView;
use flotilla_text::i18n::width_in_letters;
use rows::{Freshness, KeyValue, key_values, keys};
use yew::prelude::*;

use crate::ui::views::logs::entry::members_text;
use crate::ui::views::state::texts::StateTexts;
use crate::ui::widgets::hooks::{CLUSTER, Scroll, focus, use_scroll, use_server_names};
use crate::ui::widgets::panel::{panel, scroller, spacer};
use crate::ui::widgets::text::{cut, use_lang};

/// The height of a row in pixels; `--row` in the style sheet.
const ROW: f64 = 28.0;
/// Rows rendered beyond each end of the visible part.
const SPARE: usize = 4;
/// A cell cuts longer values. A click shows them in full.
const CELL_CHARS: usize = 64;

/// The id of the button of the expanded key.
const OPEN_KEY: &str = "open-key";

#[derive(Properties, PartialEq)]
pub(crate) struct StateTableProps {
    /// In order of the servers.
    pub(crate) states: ByAddress<[StateView]>,
    pub(crate) is_trace: bool,
}

#[component]
pub(crate) fn StateTable(props: &StateTableProps) -> Html {
    let texts = StateTexts::new(use_lang());
    let names = use_server_names();
    let keys = use_memo(props.states.clone(), |states| keys(states));
    let open = use_state_eq(|| None::<Rc<str>>);
    let scroll = use_scroll();

    let shown_open = open.as_ref().filter(|key| keys.contains(key));
    let content = match keys.as_slice() {
        [] if props.states.iter().all(|state| state.down) => {
            html! { <p class="empty">{ texts.all_down() }</p> }
        }
        [] if props.is_trace => html! { <p class="empty">{ texts.of_trace() }</p> },
        [] => html! { <p class="empty">{ texts.empty() }</p> },
        keys => table(
            &props.states,
            keys,
            &scroll,
            shown_open,
            &open.setter(),
            &names,
            texts,
        ),
    };

    let content = html! {
        <>
            { scroller(&scroll, texts.title(), content) }
            if let Some(key) = shown_open {
                { in_full(&props.states, key, &open.setter(), texts) }
            }
        </>
    };
    panel("panel-state", texts.title(), Html::default(), content)
}

fn table(
    states: &[StateView],
    keys: &[Rc<str>],
    scroll: &Scroll,
    open: Option<&Rc<str>>,
    set_open: &UseStateSetter<Option<Rc<str>>>,
    names: &ServerNames,
    texts: StateTexts,
) -> Html {
    let shown = scroll.window(ROW, keys.len(), SPARE);

    let with_members = states.iter().any(|state| {
        let members = &state.members;
        *members != states[0].members || members.is_joint() || !members.learners().is_empty()
    });
    let values = keys[shown.clone()]
        .iter()
        .flat_map(|key| key_values(states, key));
    let letters = values.filter_map(|held| Some(width_in_letters(&held?.value?)));
    let style = format!("--letters: {}", letters.max().unwrap_or(0));
    html! {
        <table class="states" {style} aria-rowcount={(keys.len() + 1).to_string()}>
            <thead>
                <tr>
                    <th scope="col">{ texts.key() }</th>
                    { for states.iter().map(|state| head(state, names, with_members, texts)) }
                </tr>
            </thead>
            <tbody>
                { spacer(shown.start, ROW) }
                { for keys[shown.clone()].iter().map(|key| row(states, key, open == Some(key), set_open, texts)) }
                { spacer(keys.len() - shown.end, ROW) }
            </tbody>
        </table>
    }
}

/// Renders a column's heading. `with_members` adds the server's configuration.
fn head(state: &StateView, names: &ServerNames, with_members: bool, texts: StateTexts) -> Html {
    let status = if state.down {
        texts.down().to_owned()
    } else {
        texts.applied(names.index(state.applied))
    };
    html! {
        <th scope="col" key={state.id.number()} class={classes!(state.down.then_some("down"))}>
            { names.of(state.id) }{ " " }<br /><span class="sub" data-term="applied">{ status }</span>
            if with_members {
                <br /><span class="sub" data-term="configuration">
                    <span class="visually-hidden">{ texts.members() }{ " " }</span>
                    { members_text(&state.members) }
                </span>
            }
        </th>
    }
}

fn row(
    states: &[StateView],
    key: &Rc<str>,
    open: bool,
    set_open: &UseStateSetter<Option<Rc<str>>>,
    texts: StateTexts,
) -> Html {
    let set_open = set_open.clone();
    let open_after_click = (!open).then(|| key.clone());
    let onclick = move |_| set_open.set(open_after_click.clone());

    let values = key_values(states, key);
    html! {
        <tr key={key.to_string()}>
            <th scope="row">
                <button type="button" class="key" id={open.then_some(OPEN_KEY)} aria-expanded={open.to_string()}
                    title={texts.expand(key)} {onclick}>
                    <bdi>{ &**key }</bdi>
                </button>
            </th>
            { for values.iter().map(|held| cell(held.as_ref(), texts)) }
        </tr>
    }
}

fn cell(held: Option<&KeyValue>, texts: StateTexts) -> Html {
    let Some(held) = held else {
        return html! { <td class="down"></td> };
    };
    let (class, spoken) = match held.standing {
        Freshness::Same => (None, ""),
        Freshness::Behind => (Some("behind"), texts.behind()),
        Freshness::Differs => (Some("differs"), texts.differs()),
    };
    html! {
        <td class={classes!(class)} title={held.value.as_ref().map(ToString::to_string)}>
            if held.standing == Freshness::Differs {
                <span class="sign unequal" aria-hidden="true"></span>
            }
            if !spoken.is_empty() {
                <span class="visually-hidden">{ spoken }{ " " }</span>
            }
            { value(held.value.as_deref(), texts) }
        </td>
    }
}

/// Distinguishes an absent value from an empty one.
fn value(value: Option<&str>, texts: StateTexts) -> Html {
    match value {
        None => html! {
            <>
                <span class="nothing" aria-hidden="true">{ "–" }</span>
                <span class="visually-hidden">{ texts.absent() }</span>
            </>
        },
        Some("") => html! { <span class="nothing">{ "\"\"" }</span> },
        Some(text) => html! { <bdi>{ cut(text, CELL_CHARS) }</bdi> },
    }
}

/// Renders every server's full value of `key`.
fn in_full(
    states: &[StateView],
    key: &Rc<str>,
    set_open: &UseStateSetter<Option<Rc<str>>>,
    texts: StateTexts,
) -> Html {
    let set_open = set_open.clone();
    let close = move |_| {
        // The focused button is about to disappear.
        focus(&[OPEN_KEY, CLUSTER]);
        set_open.set(None);
    };

    let mut rows = Vec::new();
    for (state, held) in states.iter().zip(key_values(states, key)) {
        let Some(held) = held else {
            continue;
        };
        let value = match held.value {
            Some(value) => html! { <bdi>{ &*value }</bdi> },
            None => html! { <span class="nothing">{ texts.absent() }</span> },
        };
        rows.push(html! { <><dt>{ state.id.to_string() }</dt><dd>{ value }</dd></> });
    }

    html! {
        <div class="in-full">
            <div class="in-full-head row apart">
                <bdi class="key">{ &**key }</bdi>
                <button type="button" class="quiet" onclick={close}>{ texts.close() }</button>
            </div>
            <dl tabindex="0" role="group" aria-label={texts.expand(key)}>{ for rows }</dl>
        </div>
    }
}
