//! The row of actions while the groups of a cut are chosen. The stage shows the river meanwhile.

use std::cmp::min_by_key;

use flotilla_app::session::act::Act;
use flotilla_simulator::scenario::{Panel, Verb};
use flotilla_text::i18n::list_with_and;
use yew::prelude::*;

use super::{ActionTexts, CUT};
use crate::ui::views::cluster::Grouping;
use crate::ui::widgets::hooks::focus_new;
use crate::ui::workbench::Workbench;

/// The id of the button that makes the cut.
pub(crate) const CONFIRM: &str = "cut-off";

impl Workbench {
    pub(crate) fn cutting(&self, groups: &Grouping) -> Html {
        let (texts, arrangement) = (ActionTexts::new(self.lang), &self.arrangement);
        let then = |groups: Option<Grouping>, also: Callback<()>| {
            let set = arrangement.set_cut.clone();
            also.reform(move |_: MouseEvent| set.set(groups.clone()))
        };
        let sets = groups.sets();
        let name = match sets[..] {
            [one, other] => {
                let smaller = min_by_key(one, other, |set| set.len());
                texts.cut_off(&list_with_and(smaller.iter(), self.lang))
            }
            [_, _, _] => texts.cut_in_three().to_owned(),
            _ => texts.cut().to_owned(),
        };
        let is_whole = sets.len() < 2;
        let hint = if is_whole {
            texts.needs_two_sides()
        } else if groups.has_majority(&self.view.nodes) {
            texts.move_across()
        } else {
            texts.no_majority()
        };
        let cut = self.on_act.reform(move |()| {
            focus_cut_button();
            Act::Do(Verb::Partition(
                sets.iter().map(|set| set.iter().collect()).collect(),
            ))
        });
        html! {
            <div class="cutting row" role="group" aria-label={texts.cut()}>
                <p role="status">{ hint }</p>
                <button type="button" id={CONFIRM} class="primary" disabled={is_whole} onclick={then(None, cut)}>{ name }</button>
                if groups.all().len() > 2 {
                    <button type="button" onclick={then(Some(groups.with_other_parts()), Callback::noop())}>
                        { if groups.has_three_parts() { texts.two_parts() } else { texts.three_parts() } }
                    </button>
                }
                if !self.is_card() {
                    <button type="button" onclick={then(None, arrangement.details.on_tab.reform(|()| Panel::Network.name()))}>{ texts.one_link() }</button>
                }
                <button type="button" class="quiet" onclick={then(None, Callback::from(|()| focus_cut_button()))}>{ texts.cancel() }</button>
            </div>
        }
    }
}

/// Returns the focus to *Cut the network* when the choice ends.
pub(crate) fn focus_cut_button() {
    focus_new(CUT.to_owned());
}
