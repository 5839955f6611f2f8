//! The row of actions while the groups of a cut are chosen. The stage shows the river meanwhile.

use yew::prelude::*;

use super::{ActionTexts, CUT};
use crate::raft::NodeSet;
use crate::scenario::Verb;
use crate::ui::session::act::{Act, use_act};
use crate::ui::views::cluster::Grouping;
use crate::ui::widgets::hooks::{focus, focus_new};
use crate::ui::widgets::text::use_lang;

/// The id of the button that makes the cut.
const CONFIRM: &str = "cut-off";

#[derive(Properties, PartialEq)]
pub(crate) struct CuttingProps {
    pub(crate) groups: Grouping,
    /// `None` ends the choice.
    pub(crate) set: UseStateSetter<Option<Grouping>>,
    /// Opens the table of single links.
    pub(crate) on_link: Option<Callback<()>>,
}

#[component]
pub(crate) fn Cutting(props: &CuttingProps) -> Html {
    let (texts, on_act) = (ActionTexts::new(use_lang()), use_act());
    use_effect_with((), |()| focus(&[CONFIRM]));
    let then = |groups: Option<Grouping>, also: Callback<()>| {
        let set = props.set.clone();
        Callback::from(move |_: MouseEvent| {
            set.set(groups.clone());
            also.emit(());
        })
    };
    let sets = props.groups.sets();
    let name = match sets.as_slice() {
        [one, other] => texts.cut_off(&listed(
            if other.len() < one.len() {
                *other
            } else {
                *one
            },
            texts,
        )),
        [_, _, _] => texts.cut_in_three().to_owned(),
        _ => texts.cut().to_owned(),
    };
    let is_whole = sets.len() < 2;
    let cut = on_act.reform(move |()| {
        focus_cut_button();
        Act::Do(Verb::Partition(
            sets.iter().map(|set| set.iter().collect()).collect(),
        ))
    });
    html! {
        <div class="cutting" role="group" aria-label={texts.cut()}>
            <p role="status">{ if is_whole { texts.needs_two_sides() } else { texts.move_across() } }</p>
            <button type="button" id={CONFIRM} class="primary" disabled={is_whole} onclick={then(None, cut)}>{ name }</button>
            if props.groups.ids().count() > 2 {
                <button type="button" onclick={then(Some(props.groups.with_other_parts()), Callback::noop())}>
                    { if props.groups.has_three_parts() { texts.two_parts() } else { texts.three_parts() } }
                </button>
            }
            if let Some(on_link) = &props.on_link {
                <button type="button" onclick={then(None, on_link.clone())}>{ texts.one_link() }</button>
            }
            <button type="button" onclick={then(None, Callback::from(|()| focus_cut_button()))}>{ texts.cancel() }</button>
        </div>
    }
}

/// Returns the focus to *Cut the network* when the choice ends.
pub(crate) fn focus_cut_button() {
    focus_new(CUT.to_owned());
}

/// Such as `S1, S2 and S5`.
fn listed(servers: NodeSet, texts: ActionTexts) -> String {
    let mut names: Vec<String> = servers.iter().map(|id| id.to_string()).collect();
    let last = names.pop().unwrap_or_default();
    match names.is_empty() {
        true => last,
        false => texts.and(&names.join(", "), &last),
    }
}
