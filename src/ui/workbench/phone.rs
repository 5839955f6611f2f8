//! The parts that only the lab of a phone has. They need less height than the row of tabs and the banner of a larger window.

use flotilla_app::details::{SETTINGS, is_tool};
use flotilla_text::i18n::catalogue;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::Workbench;
use super::main_view::MainView;
use crate::ui::widgets::button::button;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::is_touch_screen;
use crate::ui::widgets::text::Decimal;

catalogue! {
    HintTexts {
        /// Shares one line of a phone with the link to the tour. Keep both short.
        tap: "Tap a server to crash it.";
        click: "Click a server to crash it.";
        tour: "Raft in five minutes";
    }
}

/// A phone shows a remark between the table and the form. If it lacks the room there, it lies over the headline instead.
/// A long remark, many servers, a note above the ring, or an open sheet can take that room.
pub(super) fn place_remark() -> Option<()> {
    const OVER_HEADLINE: &str = "data-over-headline";
    let find = |selector| dom::document()?.query_selector(selector).ok()?;
    let box_of = |selector| Some(find(selector)?.get_bounding_client_rect());

    let remark: HtmlElement = find(".of-phone .said:not(:empty)")?.unchecked_into();
    remark.remove_attribute(OVER_HEADLINE).ok()?;
    let place = remark.get_bounding_client_rect();
    let covers_table =
        box_of(".of-phone .panel-logs").is_some_and(|table| table.bottom() > place.top() + 1.0);
    let meets_form =
        box_of(".of-phone > .act").is_some_and(|form| place.bottom() > form.top() + 1.0);
    if !covers_table && !meets_form && find(".has-tall-sheet").is_none() {
        return Some(());
    }

    let top = box_of(".of-phone > .words")?.top().max(0.0);
    remark
        .style()
        .set_property("--headline", &format!("{}px", Decimal(top)))
        .ok()?;
    remark.set_attribute(OVER_HEADLINE, "").ok()
}

/// A tap on a row of the story makes the sheet low. That row must stay in sight.
pub(super) fn show_current_row() -> Option<()> {
    let selector = ".of-phone .story-rows > [aria-current]";
    dom::scroll_into_sight(&dom::document()?.query_selector(selector).ok()??);
    Some(())
}

impl Workbench {
    pub(crate) fn is_phone_lab(&self) -> bool {
        self.arrangement.window.is_phone && self.is_lab()
    }

    /// `true` if the side panel covers all below the headline. It stays low while the user needs the cluster or *Step*.
    pub(super) fn has_tall_sheet(&self) -> bool {
        let Some(tab) = self.arrangement.details.tab.as_deref() else {
            return false;
        };
        if !self.is_phone_lab() || self.arrangement.cut.is_some() {
            return false;
        }
        if is_tool(tab) {
            return tab == SETTINGS;
        }

        let shows_moment = self.app.state().details().shows_moment;
        !shows_moment && self.session.lets_user_decide() != Some(true)
    }

    /// `true` if each client has a line under the logs, whose name chooses it.
    pub(super) fn has_client_lines(&self) -> bool {
        self.arrangement.window.is_phone && self.has_tools() && self.session.has_lab_clients()
    }

    /// `true` if the timers of a race take the place of the logs. The user's own choice of a tab goes first.
    pub(super) fn follows_race(&self) -> bool {
        self.is_phone_lab() && self.arrangement.beside.is_none() && !self.session.tells_of_logs()
    }

    /// A finger cannot hover, so one line says what a tap does, also on a tablet. A phone lends it the second line of the requests.
    pub(super) fn phone_hint(&self) -> Html {
        let has_cut = self.arrangement.cut.is_some() || !self.view.cuts.is_empty();
        let needs_hint = self.is_phone_lab() || self.is_lab() && is_touch_screen();
        let shows_ring = self.arrangement.main_view == MainView::Cluster;
        let is_line_taken =
            self.is_phone_lab() && self.view.requests.len().max(self.view.clients.len()) > 1;
        if !needs_hint || !shows_ring || has_cut || is_line_taken || !self.has_few_actions() {
            return Html::default();
        }

        let texts = HintTexts::new(self.lang);
        html! {
            <p class="phone-hint">
                <span>{ if is_touch_screen() { texts.tap() } else { texts.click() } }</span>
                if self.is_phone_lab() && self.invites() { { button("link", texts.tour(), self.on_tour()) } }
            </p>
        }
    }
}
