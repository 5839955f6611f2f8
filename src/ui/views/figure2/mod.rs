//! Figure 2 of the paper in our own words, with extra boxes for the extensions. It marks the rules
//! that fired in the last event, and each line leads to its next firing.

pub(crate) mod state;
pub(crate) mod texts;

use yew::prelude::*;

use crate::catalogue::fill;
use crate::measure::{Line, Part, Side};
use crate::raft::NodeId;
use crate::timeline::{EventFilter, SearchTarget};
use crate::ui::frame::lessons::lesson_sign;
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::{FigureView, FiredView};
use crate::ui::widgets::choice::{NodeChoiceProps, node_choice};
use crate::ui::widgets::dom;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::count_text;
use crate::ui::widgets::text::use_lang;
use crate::why::rule_sentence;
use state::state;
use texts::FigureTexts;

/// The boxes, in the order of the page.
const PARTS: [Part; 11] = [
    Part::RequestVote,
    Part::AppendEntries,
    Part::AllServers,
    Part::Followers,
    Part::Candidates,
    Part::Leaders,
    Part::PreVote,
    Part::Snapshots,
    Part::Membership,
    Part::Reads,
    Part::Transfer,
];

#[derive(Properties, PartialEq)]
pub(crate) struct FigureProps {
    pub(crate) view: FigureView,
    pub(crate) nodes: Vec<NodeId>,
    /// Selects a server, or all with `None`.
    pub(crate) on_select: Callback<Option<NodeId>>,
}

#[component]
pub(crate) fn Figure(props: &FigureProps) -> Html {
    let on_act = use_act();
    let lang = use_lang();
    let texts = FigureTexts::new(lang);
    // Tab reaches this line, and the arrows reach the others.
    let current = use_state_eq(|| line_at(0));
    let page = use_node_ref();
    let view = &props.view;
    let onkeydown = {
        let (current, page, on_act) = (current.clone(), page.clone(), on_act.clone());
        let node = view.node;
        move |event: KeyboardEvent| {
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            match event.key().as_str() {
                "ArrowRight" => on_act.emit(find(*current, node, false)),
                "ArrowLeft" => on_act.emit(find(*current, node, true)),
                key => {
                    let Some(line) = line_after(*current, key) else {
                        return;
                    };
                    current.set(line);
                    dom::focus_within(&page, &format!("[data-line=\"{}\"]", line as usize));
                }
            }
            event.prevent_default();
        }
    };
    let on_current = use_callback(current.setter(), |line, current| current.set(line));
    let part = |part: Part| {
        let lines = Line::ALL.iter().filter(|line| line.part() == part);
        html! {
            <section class="figure-box" aria-label={texts.part(part)}>
                <h3><span data-term={term(part)}>{ texts.part(part) }</span></h3>
                <ul>{ for lines.map(|&line| row(line, props, *current == line, &on_current)) }</ul>
            </section>
        }
    };
    let content = html! {
        <div class="scroller figure-page" role="group" aria-label={texts.title()} tabindex="0">
            <p class="hint">{ texts.hint() }</p>
            { whose(props, texts) }
            if view.wrong {
                <p class="hint figure-wrong">{ texts.wrong() }</p>
            }
            <div class="figure-boxes" ref={page} {onkeydown}>
                { state(view.server.as_ref(), view.node, texts) }
                { for PARTS.into_iter().map(part) }
            </div>
        </div>
    };
    panel("panel-figure", texts.title(), Html::default(), content)
}

/// Returns the part's term in the glossary.
const fn term(part: Part) -> &'static str {
    match part {
        Part::AllServers => "term",
        Part::Followers => "follower",
        Part::Candidates => "candidate",
        Part::Leaders => "leader",
        Part::RequestVote => "voter",
        Part::AppendEntries => "append",
        Part::PreVote => "pre-candidate",
        Part::Snapshots => "snapshot",
        Part::Membership => "configuration",
        Part::Reads => "read-index",
        Part::Transfer => "transfer",
    }
}

fn whose(props: &FigureProps, texts: FigureTexts) -> Html {
    let choice = NodeChoiceProps {
        label: None,
        nodes: props.nodes.clone(),
        all: texts.all_nodes().into(),
        chosen: props.view.node,
        on_choose: props.on_select.clone(),
    };
    html! {
        <label class="field figure-whose">
            { texts.whose() }
            { node_choice(&choice) }
        </label>
    }
}

fn line_at(place: usize) -> Line {
    let mut lines = in_order();
    lines.nth(place).unwrap_or(Line::ALL[0])
}

fn in_order() -> impl Iterator<Item = Line> {
    let of = |part: Part| Line::ALL.iter().filter(move |line| line.part() == part);
    PARTS.into_iter().flat_map(of).copied()
}

/// Returns the line to which `key` leads.
fn line_after(line: Line, key: &str) -> Option<Line> {
    let place = in_order().position(|other| other == line)?;
    let place = match key {
        "ArrowDown" => (place + 1).min(Line::COUNT - 1),
        "ArrowUp" => place.saturating_sub(1),
        "Home" => 0,
        "End" => Line::COUNT - 1,
        _ => return None,
    };
    Some(line_at(place))
}

fn find(line: Line, node: Option<NodeId>, back: bool) -> Act {
    let sought = SearchTarget::Line(line);
    let wanted = EventFilter { sought, node };
    Act::Find { wanted, back }
}

fn row(line: Line, props: &FigureProps, is_current: bool, on_current: &Callback<Line>) -> Html {
    let view = &props.view;
    let count = |side| view.firings.count(view.node, line, side);
    let fired = view.fired.iter().filter(|fired| fired.line == line);
    html! {
        <Row
            {line}
            {is_current}
            node={view.node}
            counts={[Side::Fired, Side::Blocked].map(count)}
            now={fired.cloned().collect::<Vec<_>>()}
            on_current={on_current.clone()}
        />
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    line: Line,
    /// `true` if Tab reaches this line.
    is_current: bool,
    /// The server whose firings are counted, or `None` for all.
    node: Option<NodeId>,
    /// The times that it fired, and that it held back.
    counts: [u64; 2],
    /// Its firings in the last event.
    now: Vec<FiredView>,
    on_current: Callback<Line>,
}

/// A component, so that only changed lines render again.
#[component]
fn Row(props: &RowProps) -> Html {
    let on_act = use_act();
    let texts = FigureTexts::new(use_lang());
    let (line, node) = (props.line, props.node);
    let lit = match props.now.as_slice() {
        [] => None,
        fired if fired.iter().any(|fired| fired.side == Side::Fired) => Some("lit"),
        _ => Some("lit held"),
    };
    let text = texts.line(line);
    let go = |back| {
        let on_current = props.on_current.clone();
        on_act.reform(move |_: MouseEvent| {
            on_current.emit(line);
            find(line, node, back)
        })
    };
    let step = |back: bool, name: &str, sign: &'static str| {
        html! {
            <button type="button" class="quiet" tabindex="-1" aria-label={fill(name, &[&text])}
                title={fill(name, &[&text])} onclick={go(back)}>
                { sign }
            </button>
        }
    };
    html! {
        <li class={classes!("figure-line", lit)}>
            <button type="button" class="figure-text" data-line={(line as usize).to_string()}
                tabindex={if props.is_current { "0" } else { "-1" }} onclick={go(false)}>
                { text }
            </button>
            { counts(props.counts, texts) }
            <span class="figure-steps">
                { lesson_sign(term(line.part()), texts.lang()) }
                { step(true, texts.last(), "◂") }
                { step(false, texts.next(), "▸") }
            </span>
            if !props.now.is_empty() {
                <ul class="figure-now">{ for props.now.iter().map(|fired| now(fired, texts)) }</ul>
            }
        </li>
    }
}

fn counts([fired, blocked]: [u64; 2], texts: FigureTexts) -> Html {
    html! {
        <span class={classes!("figure-count", (fired + blocked == 0).then_some("none"))}>
            if fired > 0 || blocked == 0 {
                <span title={fill(texts.fired(), &[&fired])}>{ count_text(fired) }</span>
            }
            if blocked > 0 {
                <span class="sub">{ fill(texts.blocked(), &[&count_text(blocked)]) }</span>
            }
        </span>
    }
}

/// Describes a firing of the last event with its numbers.
fn now(fired: &FiredView, texts: FigureTexts) -> Html {
    let what = match (&fired.rule, fired.applied, fired.line) {
        (Some(rule), ..) => rule_sentence(rule, texts.lang()),
        (None, Some(index), _) => fill(texts.applied(), &[&index]),
        (None, None, Line::Heartbeat) => texts.beats().to_owned(),
        (None, None, _) => texts.timed_out().to_owned(),
    };
    html! {
        <li>
            <b>{ fired.node.to_string() }</b>{ " " }{ what }
            if fired.side == Side::Blocked {
                <span class="figure-held">{ texts.holds_back() }</span>
            }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn every_line_is_on_the_page_once_and_the_arrows_lead_to_all() {
        let mut lines = vec![line_at(0)];
        while let Some(next) = line_after(lines[lines.len() - 1], "ArrowDown")
            && next != lines[lines.len() - 1]
        {
            lines.push(next);
        }
        assert_eq!(lines.len(), Line::COUNT);
        lines.sort();
        assert_eq!(lines, Line::ALL);
        assert_eq!(line_after(line_at(0), "ArrowUp"), Some(line_at(0)));
        assert_eq!(line_after(line_at(0), "x"), None);
    }
}
