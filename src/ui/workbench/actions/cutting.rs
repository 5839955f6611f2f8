//! The row of actions while the groups of a cut are chosen. The stage shows the river meanwhile.

use std::cmp::min_by_key;

use flotilla_app::session::act::Act;
use flotilla_simulator::scenario::{Panel, Verb};
use flotilla_text::i18n::list_with_and;
use yew::prelude::*;

use super::{ActionTexts, CUT, HEAL};
use crate::ui::views::cluster::Grouping;
use crate::ui::widgets::hooks::focus_first_new;
use crate::ui::workbench::Workbench;

/// The id of the button that makes the cut.
pub(crate) const CONFIRM: &str = "cut-off";

impl Workbench {
    pub(crate) fn cutting(&self, groups: &Grouping) -> Html {
        let texts = ActionTexts::new(self.lang);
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
        let open_network = self
            .arrangement
            .details
            .on_tab
            .reform(|()| Panel::Network.name());
        let on_confirm = self.set_cut_then(None, cut);
        let on_one_link = self.set_cut_then(None, open_network);
        let on_cancel = self.set_cut_then(None, Callback::from(|()| focus_cut_button()));

        html! {
            <div class="cutting row" role="group" aria-label={texts.cut()}>
                <p role="status">{ hint }</p>
                <button type="button" id={CONFIRM} class="primary" disabled={is_whole} onclick={on_confirm}>{ name }</button>
                if groups.all().len() > 2 {
                    <button type="button" onclick={self.set_cut_then(Some(groups.with_other_parts()), Callback::noop())}>
                        { if groups.has_three_parts() { texts.two_parts() } else { texts.three_parts() } }
                    </button>
                }
                if !self.is_card() {
                    <button type="button" onclick={on_one_link}>{ texts.one_link() }</button>
                }
                <button type="button" class="quiet" onclick={on_cancel}>{ texts.cancel() }</button>
            </div>
        }
    }

    /// A callback that replaces the chosen groups, and then calls `next`. `None` ends the choice.
    fn set_cut_then(&self, groups: Option<Grouping>, next: Callback<()>) -> Callback<MouseEvent> {
        let set_cut = self.arrangement.set_cut.clone();
        next.reform(move |_| set_cut.set(groups.clone()))
    }
}

/// Returns the focus to *Cut the network* when the choice ends, or to *Heal* if that has taken its place.
pub(crate) fn focus_cut_button() {
    focus_first_new(vec![CUT.to_owned(), HEAL.to_owned()]);
}
