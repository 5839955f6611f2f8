//! The tree of branches: a line for each along time, under the branch that it parts from.

use flotilla_app::session::act::Act;
use flotilla_app::session::view::{BranchView, TimeView};
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_text::i18n::labelled;
use flotilla_timeline::BranchId;
use yew::prelude::*;

use super::name_of;
use super::texts::BranchesTexts;
use crate::ui::widgets::hooks::{CLUSTER, focus, use_act};
use crate::ui::widgets::text::{Decimal, use_lang};

#[derive(Properties, PartialEq)]
pub(crate) struct BranchesProps {
    pub(crate) time: TimeView,
    /// Takes the position of the other branch.
    pub(crate) on_compare: Callback<usize>,
}

#[component]
pub(crate) fn Branches(BranchesProps { time, on_compare }: &BranchesProps) -> Html {
    let texts = BranchesTexts::new(use_lang());
    let on_act = use_act();
    // Two presses discard a branch. Losing the focus cancels the first.
    let doomed = use_state_eq(|| None::<BranchId>);
    if time.branches.len() < 2 {
        return html! { <p class="empty">{ texts.only_one() }</p> };
    }

    let end = time
        .branches
        .iter()
        .fold(time.now, |end, branch| end.max(branch.end));
    let tree = BranchTree {
        time,
        end,
        doomed,
        on_act,
        on_compare,
        texts,
    };

    let mut rows = Vec::new();
    arrange(&time.branches, None, &mut rows);
    let rows = rows
        .into_iter()
        .map(|(branch, below)| tree.row(branch, below));
    html! {
        <>
            <p class="sub branches-hint">{ texts.hint() }</p>
            <div role="radiogroup" aria-label={texts.title()}>{ for rows }</div>
        </>
    }
}

struct BranchTree<'a> {
    time: &'a TimeView,
    /// The time at the right edge.
    end: Time,
    /// The branch that one more press discards.
    doomed: UseStateHandle<Option<BranchId>>,
    on_act: Callback<Act>,
    on_compare: &'a Callback<usize>,
    texts: BranchesTexts,
}

impl BranchTree<'_> {
    /// `below` is the distance in rows from the branch's parent.
    fn row(&self, branch: &BranchView, below: usize) -> Html {
        let texts = self.texts;
        let id = branch.id;
        let name = name_of(&branch.name, texts);
        let style = self.style(branch, below);

        let branches = self.time.branches.iter();
        let position = branches.take_while(|other| other.id != id).count();
        let compare = self.on_compare.reform(move |_| position);

        let is_doomed = *self.doomed == Some(id);
        let discard = self.on_discard(id, is_doomed);
        let doomed = self.doomed.setter();
        let word = if is_doomed {
            texts.sure()
        } else {
            texts.discard()
        };

        // All other branches descend from the first.
        let has_parent = branch.parent.is_some();
        html! {
            <div class={classes!("branch", branch.shown.then_some("shown"))} key={id.0} {style}>
                <label>
                    <input type="radio" name="branch" checked={branch.shown} onchange={self.on_act.reform(move |_| Act::Show(id))} />
                    <span class="branch-lane" aria-hidden="true">
                        if has_parent { <i class="branch-down"></i> }
                        <i class="branch-line"></i>
                        <i class="branch-now"></i>
                    </span>
                    <span class="branch-name">
                        <bdi title={name.clone()}>{ &name }</bdi>
                        if has_parent { <span class="sub">{ " " }{ texts.from(&branch.begin.rounded_in(texts.lang())) }</span> }
                        if branch.shown { <span class="sub" aria-hidden="true">{ texts.shown() }</span> }
                    </span>
                </label>
                if !branch.shown {
                    <span class="branch-acts">
                        <button type="button" class="quiet" aria-label={texts.compare_with(&name)}
                            onclick={compare}>{ texts.compare() }</button>
                        if has_parent {
                            <button type="button" class={if is_doomed { "doomed" } else { "quiet" }} aria-label={labelled(word, &name, texts.lang())}
                                onclick={discard} onblur={move |_| doomed.set(None)}>{ word }</button>
                        }
                    </span>
                }
            </div>
        }
    }

    fn style(&self, branch: &BranchView, below: usize) -> String {
        let [begin, end, now] = [branch.begin, branch.end, self.time.now]
            .map(|at| Decimal(at.0 as f64 * 100.0 / self.end.0.max(1) as f64));
        format!("--begin: {begin}%; --end: {end}%; --now: {now}%; --below: {below}")
    }

    fn on_discard(&self, id: BranchId, is_doomed: bool) -> Callback<MouseEvent> {
        if is_doomed {
            self.on_act.reform(move |_| {
                // The focused button is about to disappear.
                focus(&["tab-branch-tree", CLUSTER]);
                Act::Discard(id)
            })
        } else {
            let doomed = self.doomed.setter();
            Callback::from(move |_| doomed.set(Some(id)))
        }
    }
}

/// Lists the descendants of `parent`, later ones first, so that no connecting lines cross. Each comes with its distance
/// in rows from its parent.
fn arrange<'a>(
    branches: &'a [BranchView],
    parent: Option<BranchId>,
    rows: &mut Vec<(&'a BranchView, usize)>,
) {
    let first_row = rows.len();
    let mut children: Vec<_> = branches
        .iter()
        .filter(|branch| branch.parent == parent)
        .collect();
    children.sort_by_key(|branch| branch.begin.0);
    for branch in children.into_iter().rev() {
        rows.push((branch, rows.len() + 1 - first_row));
        arrange(branches, Some(branch.id), rows);
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn later_branch_stands_nearer_its_parent() {
        let branches = [
            (0, None, 0),
            (1, Some(0), 10),
            (2, Some(0), 50),
            (3, Some(2), 60),
        ];
        let branches = branches.map(|(id, parent, begin)| BranchView {
            id: BranchId(id),
            parent: parent.map(BranchId),
            begin: Time(begin),
            end: Time(100),
            name: None,
            shown: false,
        });
        let mut rows = Vec::new();
        arrange(&branches, None, &mut rows);
        let rows = rows[1..]
            .iter()
            .map(|(branch, below)| (branch.id.0, *below));
        assert_eq!(Vec::from_iter(rows), [(2, 1), (3, 1), (1, 3)]);
    }
}
