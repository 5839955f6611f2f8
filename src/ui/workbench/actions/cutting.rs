//! The row of actions while a cut is chosen. The stage shows the river or the link meanwhile.

use std::cmp::min_by_key;

use flotilla_app::session::act::Act;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{Links, Verb};
use flotilla_text::i18n::list_with_and;
use yew::prelude::*;

use super::{ActionTexts, CUT, HEAL, MORE};
use crate::ui::views::cluster::Grouping;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::focus_first_new;
use crate::ui::widgets::menu::focus;
use crate::ui::workbench::context::RunContext;

/// The id of the button that makes the cut.
pub(crate) const CONFIRM: &str = "cut-off";

pub(super) fn choices(context: &RunContext, groups: &Grouping) -> Html {
    if let Some(ends) = groups.link_ends() {
        return cutting_link(context, ends);
    }

    let texts = ActionTexts::new(context.lang);
    let sets = groups.sets();
    let name = match sets[..] {
        [one, other] => {
            let smaller = min_by_key(one, other, |set| set.len());
            texts.cut_off(&list_with_and(smaller.iter(), context.lang))
        }
        [_, _, _] => texts.cut_in_three().to_owned(),
        _ => texts.cut().to_owned(),
    };

    let is_whole = sets.len() < 2;
    let hint = if is_whole {
        texts.needs_two_sides()
    } else if groups.has_majority(&context.view.nodes) {
        texts.move_across()
    } else {
        texts.no_majority()
    };

    let cut = context.on_act.reform(move |()| {
        focus_cut_button();
        Act::Do(Verb::Partition(
            sets.iter().map(|set| set.iter().collect()).collect(),
        ))
    });
    let on_confirm = set_cut_then(context, None, cut);
    let one_link = Grouping::for_one_link(&context.view.components);
    // The focused button is about to disappear.
    let on_one_link = set_cut_then(
        context,
        Some(one_link),
        Callback::from(|()| focus_servers()),
    );

    html! {
        <div class="cutting row" role="group" aria-label={texts.cut()}>
            <p role="status">{ hint }</p>
            <button type="button" id={CONFIRM} class="primary" disabled={is_whole} onclick={on_confirm}>{ name }</button>
            if groups.all().len() > 2 {
                <button type="button" onclick={set_cut_then(context, Some(groups.with_other_parts()), Callback::noop())}>
                    { if groups.has_three_parts() { texts.two_parts() } else { texts.three_parts() } }
                </button>
            }
            if !context.is_card() {
                <button type="button" onclick={on_one_link}>{ texts.one_link() }</button>
            }
            { cancel_button(context) }
        </div>
    }
}

fn cutting_link(context: &RunContext, ends: &[NodeId]) -> Html {
    let texts = ActionTexts::new(context.lang);
    let hint = match *ends {
        [] => texts.choose_link().to_owned(),
        [first] => texts.choose_other_end(first),
        _ => texts.choose_direction().to_owned(),
    };

    let menus = context.menus();
    let is_cut = |from, to| menus.is_cut(from, to);
    let on_cut = |links: Links| {
        let cut = context.on_act.reform(move |()| {
            focus_cut_button();
            Act::Do(Verb::Cut(links.clone()))
        });
        set_cut_then(context, None, cut)
    };
    let one_way = |from: NodeId, to: NodeId| {
        let onclick = on_cut(Links::Direction {
            from: from.into(),
            to: to.into(),
        });
        html! { <button type="button" disabled={is_cut(from, to)} {onclick}>{ texts.cut_one_way(from, to) }</button> }
    };

    html! {
        <div class="cutting row" role="group" aria-label={texts.cut()}>
            <p role="status">{ hint }</p>
            if let [one, other] = *ends {
                <button type="button" class="primary" disabled={is_cut(one, other) && is_cut(other, one)}
                    onclick={on_cut(Links::Between(one.into(), other.into()))}>{ texts.cut_between(one, other) }</button>
                { one_way(one, other) }
                { one_way(other, one) }
            } else {
                <button type="button" class="primary" disabled=true>{ texts.cut_link() }</button>
            }
            { cancel_button(context) }
        </div>
    }
}

fn cancel_button(context: &RunContext) -> Html {
    let onclick = set_cut_then(context, None, Callback::from(|()| focus_cut_button()));
    html! { <button type="button" class="quiet" {onclick}>{ ActionTexts::new(context.lang).cancel() }</button> }
}

/// A callback that replaces the chosen groups, and then calls `next`. `None` ends the choice.
fn set_cut_then(
    context: &RunContext,
    groups: Option<Grouping>,
    next: Callback<()>,
) -> Callback<MouseEvent> {
    let set_cut = context.arrangement.set_cut.clone();
    next.reform(move |_| set_cut.set(groups.clone()))
}

/// Moves the focus to the server that is the ring's stop of the Tab key.
fn focus_servers() {
    let server =
        dom::document().map(|document| document.query_selector(".stage-server[tabindex='0']"));
    if let Some(Ok(Some(server))) = server {
        focus(&server);
    }
}

/// Returns the focus to *Cut the network* when the choice ends, or to the button that has taken its place.
pub(crate) fn focus_cut_button() {
    focus_first_new(vec![CUT.to_owned(), HEAL.to_owned(), MORE.to_owned()]);
}
