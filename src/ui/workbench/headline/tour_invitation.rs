//! The button that starts the tour. It stays until it is used, or until the menu hides it for good.

use flotilla_app::Msg;
use flotilla_app::learn::LearnMsg;
use flotilla_app::route::CardRoute;
use flotilla_course::TOUR;
use flotilla_text::i18n::{catalogue, paragraph, width_in_letters};
use yew::prelude::*;

use crate::ui::workbench::context::RunContext;

catalogue! {
    TourTexts {
        new_to_raft: "New to Raft?";
        take_tour: "Take the tour";
        /// The same in the header of a phone. At most 5 letters.
        tour: "Tour" as "button";
    }
}

/// The lab offers the tour until the user begins a lesson or declines the tour.
pub(crate) fn invites(context: &RunContext) -> bool {
    context.is_lab() && context.app.state().learn().invites
}

/// The room that it takes from the headline, in the headline's larger letters.
pub(super) fn invitation_letters(context: &RunContext) -> usize {
    if !invites(context) || context.has_phone_frame() {
        return 0;
    }
    let texts = TourTexts::new(context.lang);
    (width_in_letters(texts.new_to_raft()) + width_in_letters(texts.take_tour())) * 3 / 4
}

/// It ends the line of the headline. A phone has it in the header.
pub(crate) fn tour_button(context: &RunContext) -> Option<Html> {
    let texts = TourTexts::new(context.lang);
    let name = paragraph([texts.new_to_raft(), texts.take_tour()], context.lang);
    let onclick = context
        .app
        .on(|_| Msg::Learn(LearnMsg::Open(CardRoute::of_course(TOUR.id, ""))));

    invites(context).then(|| {
        html! {
            <button type="button" class="tour" aria-label={name} {onclick}>
                if context.has_phone_frame() {
                    <span>{ texts.tour() }</span>
                } else {
                    <span class="tour-question">{ texts.new_to_raft() }</span>{ texts.take_tour() }
                }
            </button>
        }
    })
}
