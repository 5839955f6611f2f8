//! Figure 2 of the paper in our own words, with extra boxes for the extensions. It marks the rules
//! that fired in the last event, and each line leads to its next firing.

pub(crate) mod state;
pub(crate) mod texts;
mod wording;

use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::{RunId, Session};
use flotilla_explain::Run;
use flotilla_explain::wording::Say;
use flotilla_raft::{LogIndex, NodeId, Policy, Rule, RuleChange};
use flotilla_rules::{ChangedRule, ClauseGroup, definition};
use flotilla_simulator::metrics::{FigureBox, FigureLine, LineResult};
use flotilla_simulator::sim::Happening;
use flotilla_timeline::{BranchId, EventFilter, SearchTarget};
use state::state;
use texts::FigureTexts;
use wording::wording;
use yew::prelude::*;

use crate::ui::widgets::arrows::{Arrow, keep_tab_stop, move_focus};
use crate::ui::widgets::choice::{NodeChoiceProps, node_choice};
use crate::ui::widgets::hooks::{use_act, use_server_names};
use crate::ui::widgets::lesson_link::lesson_sign;
use crate::ui::widgets::text::{count_text, use_lang};

/// The boxes, in the order of the page.
const PARTS: [FigureBox; 11] = [
    FigureBox::RequestVote,
    FigureBox::AppendEntries,
    FigureBox::AllServers,
    FigureBox::Followers,
    FigureBox::Candidates,
    FigureBox::Leaders,
    FigureBox::PreVote,
    FigureBox::Snapshots,
    FigureBox::Membership,
    FigureBox::Reads,
    FigureBox::Transfer,
];

/// Tab reaches one of the `LINES` within the `BOXES`, and the arrows reach the others.
const BOXES: &str = ".figure-boxes";
const LINES: &str = ".figure-text";

#[derive(Properties, PartialEq)]
pub(crate) struct FigureProps {
    pub(crate) session: Session,
    /// The run, the branch and the last event. The figure renders again when they change.
    pub(crate) at: (RunId, Option<BranchId>, u64),
    /// `None` stands for all servers.
    pub(crate) node: Option<NodeId>,
    pub(crate) nodes: Vec<NodeId>,
    /// Selects a server, or all with `None`.
    pub(crate) on_select: Callback<Option<NodeId>>,
}

#[component]
pub(crate) fn Figure(props: &FigureProps) -> Html {
    let texts = FigureTexts::new(use_lang());
    let state = state(&props.session, props.node, &[], texts.lang());
    let whose = whose(props, texts);
    props
        .session
        .timeline(|timeline| figure(props.node, timeline.run(), [whose, state], texts))
}

/// A rule that fired or held back in the last event.
#[derive(Clone, PartialEq)]
struct Firing {
    node: NodeId,
    side: LineResult,
    /// `None` if the line is not a rule of the core.
    rule: Option<Rule>,
    /// The applied entry, if the line applies one.
    applied: Option<LogIndex>,
}

fn last_firings(run: &Run, line: FigureLine, of: Option<NodeId>) -> Vec<Firing> {
    let happenings = run.world().happenings();
    let campaigned = run.tallies().campaigned();

    let mut firings = Vec::new();
    for happening in happenings {
        let Some((node, fired, side)) = FigureLine::of_happening(happening, happenings, campaigned)
        else {
            continue;
        };
        let (rule, applied) = match *happening {
            Happening::Rule(_, rule) => (Some(rule), None),
            Happening::Applied { index, .. } => (None, Some(index)),
            _ => (None, None),
        };
        if fired == line && of.is_none_or(|of| of == node) {
            firings.push(Firing {
                node,
                side,
                rule,
                applied,
            });
        }
    }
    firings
}

fn figure(node: Option<NodeId>, run: &Run, [whose, state]: [Html; 2], texts: FigureTexts) -> Html {
    // A changed rule stands under its line. One without a line stands above the boxes.
    let config = run.world().config();
    let mut without_line = ChangedRule::all(config.raft.policy, config.nodes.len(), texts.lang());
    without_line.retain(|rule| !rule.change.is_some_and(has_line));

    html! {
        <div class="scroller figure-page" role="group" aria-label={texts.title()} tabindex="0">
            { whose }
            for rule in without_line { <p class="figure-changed">{ texts.changed(&rule.new) }</p> }
            <div class="figure-boxes" onfocusin={|event| _ = keep_tab_stop(&event, BOXES, LINES)}>
                { for PARTS.into_iter().map(|part| figure_box(part, node, run, texts)) }
                <section class="figure-box subcard" aria-label={texts.state()}><h3>{ texts.state() }</h3>{ state }</section>
            </div>
            <p class="hint">{ texts.hint() }</p>
        </div>
    }
}

fn has_line(change: RuleChange) -> bool {
    let clause = definition(change).clause;
    FigureLine::ALL
        .iter()
        .any(|&line| wording(line).has(clause))
}

fn lines_of(part: FigureBox) -> impl Iterator<Item = FigureLine> {
    FigureLine::ALL
        .iter()
        .copied()
        .filter(move |line| line.part() == part)
}

fn figure_box(part: FigureBox, node: Option<NodeId>, run: &Run, texts: FigureTexts) -> Html {
    let firings = run.tallies().firings();
    let policy = run.world().config().raft.policy;
    let first = lines_of(PARTS[0]).next();
    let rows = lines_of(part).map(|line| {
        let counts =
            [LineResult::Fired, LineResult::Blocked].map(|side| firings.count(node, line, side));
        let now = last_firings(run, line, node);
        html! { <FigureRow {line} is_first={Some(line) == first} {policy} {node} {counts} {now} /> }
    });

    html! {
        <section class="figure-box subcard" aria-label={texts.part(part)}>
            <h3><span data-term={term(part)}>{ texts.part(part) }</span>{ " " }<small>{ sections(part) }</small></h3>
            <ul>{ for rows }</ul>
        </section>
    }
}

/// The lines of the other boxes name their sections themselves.
const fn sections(part: FigureBox) -> &'static str {
    match part {
        FigureBox::AllServers => ClauseGroup::AllServers.sections(),
        FigureBox::Followers => ClauseGroup::Followers.sections(),
        FigureBox::Candidates => ClauseGroup::Candidates.sections(),
        FigureBox::Leaders => ClauseGroup::Leaders.sections(),
        FigureBox::RequestVote => ClauseGroup::RequestVote.sections(),
        FigureBox::AppendEntries => ClauseGroup::AppendEntries.sections(),
        FigureBox::PreVote
        | FigureBox::Snapshots
        | FigureBox::Membership
        | FigureBox::Reads
        | FigureBox::Transfer => "",
    }
}

/// Returns the part's term in the glossary.
const fn term(part: FigureBox) -> &'static str {
    match part {
        FigureBox::AllServers => "term",
        FigureBox::Followers => "follower",
        FigureBox::Candidates => "candidate",
        FigureBox::Leaders => "leader",
        FigureBox::RequestVote => "voter",
        FigureBox::AppendEntries => "append",
        FigureBox::PreVote => "pre-candidate",
        FigureBox::Snapshots => "snapshot",
        FigureBox::Membership => "configuration",
        FigureBox::Reads => "read-index",
        FigureBox::Transfer => "transfer",
    }
}

fn whose(props: &FigureProps, texts: FigureTexts) -> Html {
    let choice = NodeChoiceProps {
        label: None,
        nodes: props.nodes.clone(),
        names: props.session.names(),
        all: texts.all_nodes().into(),
        chosen: props.node,
        on_choose: props.on_select.clone(),
    };
    html! {
        <label class="field figure-whose">
            { texts.whose() }
            { node_choice(&choice) }
        </label>
    }
}

#[derive(Properties, PartialEq)]
struct FigureRowProps {
    line: FigureLine,
    policy: Policy,
    /// Tab reaches the first line until another one has had the focus.
    is_first: bool,
    /// The server whose firings are counted, or `None` for all.
    node: Option<NodeId>,
    /// The times that it fired, and that it held back.
    counts: [u64; 2],
    /// Its firings in the last event.
    now: Vec<Firing>,
}

/// A component, so that only changed lines render again.
#[component]
fn FigureRow(props: &FigureRowProps) -> Html {
    let on_act = use_act();
    let texts = FigureTexts::new(use_lang());
    let names = use_server_names();
    let FigureRowProps { line, node, .. } = *props;

    let lit = match props.now.as_slice() {
        [] => None,
        fired if fired.iter().any(|fired| fired.side == LineResult::Fired) => Some("lit"),
        _ => Some("lit held"),
    };
    let text = wording(line).say(texts.lang());
    let changes = props.policy.changes().map(definition);
    let changes = changes.filter(|change| wording(line).has(change.clause));

    let on_find = on_act.reform(move |back| {
        let wanted = EventFilter {
            sought: SearchTarget::Line(line),
            node,
        };
        Act::Find { wanted, back }
    });
    let find_previous = on_find.reform(|_: MouseEvent| true);
    let find_next = on_find.reform(|_: MouseEvent| false);
    let onkeydown = move |event: KeyboardEvent| match Arrow::of(&event) {
        Some(arrow @ (Arrow::Left | Arrow::Right)) => {
            event.prevent_default();
            on_find.emit(arrow == Arrow::Left);
        }
        _ => _ = move_focus(&event, BOXES, LINES),
    };

    html! {
        <li class={classes!("figure-line", lit)} {onkeydown}>
            <button type="button" class="figure-text" tabindex={if props.is_first { "0" } else { "-1" }} onclick={&find_next}>
                { &text }
            </button>
            { counts(props.counts, texts) }
            <span class="figure-steps">
                { lesson_sign(term(line.part()), texts.lang()) }
                { step_button(texts.last(&text), "◂", &find_previous) }
                { step_button(texts.next(&text), "▸", &find_next) }
            </span>
            for change in changes { <p class="figure-changed">{ texts.changed(change.wording.get(texts.lang())) }</p> }
            if !props.now.is_empty() {
                <ul class="figure-now">{ for props.now.iter().map(|fired| now(line, fired, &names, texts)) }</ul>
            }
        </li>
    }
}

fn step_button(name: String, sign: &'static str, onclick: &Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="quiet" tabindex="-1" aria-label={name.clone()} title={name} {onclick}>
            { sign }
        </button>
    }
}

fn counts([fired, blocked]: [u64; 2], texts: FigureTexts) -> Html {
    html! {
        <span class={classes!("figure-count", (fired + blocked == 0).then_some("none"))}>
            if fired > 0 || blocked == 0 {
                <span title={texts.fired(fired)}>{ count_text(fired) }</span>
            }
            if blocked > 0 {
                <span class="sub">{ texts.blocked(&count_text(blocked)) }</span>
            }
        </span>
    }
}

/// Describes a firing of the last event with its numbers.
fn now(line: FigureLine, fired: &Firing, names: &ServerNames, texts: FigureTexts) -> Html {
    let what = match (&fired.rule, fired.applied, line) {
        (Some(rule), ..) => Happening::Rule(fired.node, *rule).say(texts.lang()),
        (None, Some(index), _) => texts.applied(fired.node, names.index(index)),
        (None, None, FigureLine::Heartbeat) => texts.beats(fired.node),
        (None, None, _) => texts.timed_out(fired.node),
    };
    html! {
        <li>
            { names.in_sentence(&what, texts.lang()) }
            if fired.side == LineResult::Blocked {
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
    fn every_line_has_a_box() {
        assert!(
            FigureLine::ALL
                .iter()
                .all(|line| PARTS.contains(&line.part()))
        );
    }
}
