//! The tree of branches above the transport bar.

use yew::prelude::*;

use super::name_of;
use super::texts::BranchesTexts;
use super::tree::{TreeRow, percent, rows};
use crate::timeline::BranchId;
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::{BranchView, TimeView};
use crate::ui::widgets::hooks::{BRANCHES, CLUSTER, focus};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::use_lang;

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct BranchesProps {
    pub(crate) time: TimeView,
    /// The other branch of the comparison.
    pub(crate) compared: Option<BranchId>,
}

/// The tree and the button that opens it. A run with one branch shows neither.
#[component]
pub(crate) fn Branches(props: &BranchesProps) -> Html {
    let texts = BranchesTexts::new(use_lang());
    let on_act = use_act();
    let open = use_state_eq(|| false);
    // The branch that a second press discards.
    let doomed = use_state_eq(|| None::<BranchId>);
    let branches = &props.time.branches;
    if branches.len() < 2 && !*open {
        return Html::default();
    }
    let toggle = {
        let open = open.clone();
        move |_: MouseEvent| open.set(!*open)
    };
    let onkeydown = {
        let open = open.clone();
        move |event: KeyboardEvent| {
            if *open && event.key() == "Escape" {
                event.prevent_default();
                open.set(false);
                focus(&[BRANCHES, CLUSTER]);
            }
        }
    };
    let on_discard = {
        let (on_act, doomed) = (on_act.clone(), doomed.clone());
        Callback::from(move |id: BranchId| {
            if *doomed == Some(id) {
                // The focused button is about to disappear.
                focus(&[BRANCHES, CLUSTER]);
                doomed.set(None);
                on_act.emit(Act::Discard(id));
            } else {
                doomed.set(Some(id));
            }
        })
    };
    let on_compare = {
        let (on_act, open) = (on_act.clone(), open.setter());
        // Close the tree, which would cover the comparison.
        Callback::from(move |with: Option<BranchId>| {
            open.set(false);
            focus(&[BRANCHES, CLUSTER]);
            on_act.emit(Act::Compare(with));
        })
    };
    let spare = {
        let doomed = doomed.setter();
        Callback::from(move |_: FocusEvent| doomed.set(None))
    };
    let row = |row: TreeRow| {
        let branch = &branches[row.branch];
        html! {
            <div class={classes!("branch", branch.shown.then_some("shown"))} key={branch.id.0}
                style={place(branch, row, props)}>
                { choice(branch, &on_act, texts) }
                <span class="branch-acts">
                    if !branch.shown {
                        { compare(branch, props.compared, &on_compare, texts) }
                        // All other branches descend from the first.
                        if branch.parent.is_some() {
                            { discard(branch, *doomed == Some(branch.id), &on_discard, &spare, texts) }
                        }
                    }
                </span>
            </div>
        }
    };
    html! {
        <div class="branches" {onkeydown}>
            <button type="button" id={BRANCHES} class="quiet" aria-expanded={open.to_string()} onclick={toggle}>
                { format!("{} ({})", texts.title(), branches.len()) }
            </button>
            if *open {
                <div class="branches-panel" role="radiogroup" aria-label={texts.title()}>
                    { for rows(branches).into_iter().map(row) }
                </div>
            }
        </div>
    }
}

/// Returns the CSS variables that place a branch and the playhead in the tree.
fn place(branch: &BranchView, row: TreeRow, props: &BranchesProps) -> String {
    let ends = props.time.branches.iter().map(|branch| branch.end);
    let end = ends.max().unwrap_or_default().max(props.time.now);
    let at = |time| Decimal(percent(time, end));
    format!(
        "--begin: {}%; --length: {}%; --now: {}%; --below: {}",
        at(branch.begin),
        Decimal(percent(branch.end, end) - percent(branch.begin, end)),
        at(props.time.now),
        row.below,
    )
}

fn choice(branch: &BranchView, on_act: &Callback<Act>, texts: BranchesTexts) -> Html {
    let show = Act::Show(branch.id);
    html! {
        <label>
            <input type="radio" name="branch" checked={branch.shown}
                onchange={on_act.reform(move |_: Event| show.clone())} />
            <span class="branch-lane" aria-hidden="true">
                if branch.parent.is_some() {
                    <i class="branch-down"></i>
                }
                <i class="branch-line"></i>
                <i class="branch-now"></i>
            </span>
            <span class="branch-name">
                <bdi class="mono">{ name_of(&branch.name, texts) }</bdi>
                if branch.parent.is_some() {
                    <span class="sub">{ " " }{ texts.from() }{ " " }{ branch.begin }</span>
                }
            </span>
        </label>
    }
}

fn compare(
    branch: &BranchView,
    compared: Option<BranchId>,
    on_compare: &Callback<Option<BranchId>>,
    texts: BranchesTexts,
) -> Html {
    let pressed = compared == Some(branch.id);
    let with = (!pressed).then_some(branch.id);
    html! {
        <button type="button" class="quiet" aria-pressed={pressed.to_string()}
            aria-label={format!("{} {}", texts.compare_with(), name_of(&branch.name, texts))}
            onclick={on_compare.reform(move |_: MouseEvent| with)}>
            { texts.compare() }
        </button>
    }
}

/// Two presses discard the branch. Losing the focus cancels the first.
fn discard(
    branch: &BranchView,
    sure: bool,
    on_discard: &Callback<BranchId>,
    spare: &Callback<FocusEvent>,
    texts: BranchesTexts,
) -> Html {
    let word = if sure { texts.sure() } else { texts.discard() };
    let id = branch.id;
    html! {
        <button type="button" class={if sure { "doomed" } else { "quiet" }}
            aria-label={format!("{word} {}", name_of(&branch.name, texts))}
            onclick={on_discard.reform(move |_: MouseEvent| id)} onblur={spare}>
            { word }
        </button>
    }
}
