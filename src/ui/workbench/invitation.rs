//! The words above the form that invite the first write and the first crash.

use flotilla_text::i18n::{catalogue, paragraph};
use yew::prelude::*;

use super::context::{MainView, RunContext};
use crate::ui::widgets::hooks::is_touch_screen;
use crate::ui::widgets::icon::{self, icon};

catalogue! {
    InvitationTexts {
        /// "Them" are the servers, and "Write" is the button. At most 48 letters.
        write: "Give them a value to keep: press Write.";
        raft: "The servers run Raft.";
        tap: "Tap a server to crash it.";
        click: "Click a server to crash it.";
    }
}

fn to_write(context: &RunContext) -> Html {
    html! { if context.view.is_untouched { <b>{ icon(icon::ARROW_DOWN) }{ InvitationTexts::new(context.lang).write() }</b> } }
}

fn to_crash(context: &RunContext) -> Html {
    let texts = InvitationTexts::new(context.lang);
    let crash = if is_touch_screen() {
        texts.tap()
    } else {
        texts.click()
    };
    // The headline of a phone has no room to name the algorithm.
    let raft = (context.has_phone_frame() && context.view.is_untouched).then(|| texts.raft());
    html! { <span>{ paragraph(raft.into_iter().chain([crash]), context.lang) }</span> }
}

/// A finger cannot hover, so a touch screen is told for longer what a tap does.
fn is_due(context: &RunContext) -> bool {
    let has_cut = context.arrangement.cut.is_some() || context.menus().has_broken_links();
    let is_new = context.view.is_untouched
        || context.has_few_actions() && (context.has_phone_frame() || is_touch_screen());
    let shows_ring = context.arrangement.main_view == MainView::Cluster;
    context.is_lab() && is_new && shows_ring && !has_cut && context.viewer.is_none()
}

/// For the foot of the ring.
pub(super) fn in_ring(context: &RunContext) -> Html {
    html! { if is_due(context) { <p class="invitation">{ to_write(context) }{ to_crash(context) }</p> } }
}

/// A phone lends it the lines of the requests, as long as they are free.
pub(super) fn on_phone(context: &RunContext) -> Html {
    let is_line_free = context.view.requests.len().max(context.view.clients.len()) <= 1;
    html! {
        if context.has_phone_frame() && is_due(context) && is_line_free {
            <p class="invitation">{ to_crash(context) }{ to_write(context) }</p>
        }
    }
}
