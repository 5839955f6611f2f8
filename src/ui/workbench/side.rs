//! The half beside the ring: the table of logs, and the user's requests.

use flotilla_app::by_address::ByAddress;
use flotilla_app::screen::{Screen, Sheet};
use flotilla_app::storage::Preference;
use flotilla_simulator::scenario::{Panel, Verb};
use yew::prelude::*;

use super::Workbench;
use super::main_view::MainView;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::logs::{Beside, BesideContent, BesideTab, Stores, Timers};
use crate::ui::views::operations::{ClientLines, Requests};
use crate::ui::widgets::dialog::Dialog;

impl Workbench {
    pub(super) fn side(&self) -> Html {
        let arrangement = &self.arrangement;
        if arrangement.main_view != MainView::Cluster && !*arrangement.shows_logs {
            return Html::default();
        }

        html! {
            <div class="side">
                { self.explained_logs(true, self.legend_button()) }
                if !self.run.is_trace {
                    { self.joint_change() }
                }
                { self.requests() }
                { self.all_stores() }
            </div>
        }
    }

    /// The tabs beside the logs, with the content of the shown one. Cards and comparisons have none.
    pub(super) fn beside(&self) -> Option<Beside> {
        let is_presented = self.screen == Screen::Present && !self.run.is_trace;
        if !(is_presented || self.has_hops() && self.arrangement.main_view == MainView::Cluster) {
            return None;
        }

        let chosen = self.chosen_tab();
        let usual = if self.is_lab() && self.session.is_race_on() {
            BesideTab::Timers
        } else {
            BesideTab::Store
        };
        let content = chosen
            .or((!is_presented).then_some(usual))
            .map(|tab| match tab {
                BesideTab::Store => {
                    BesideContent::Store(Stores::of(&self.view, self.arrangement.on_stores.clone()))
                }
                BesideTab::Timers => BesideContent::Timers(Timers {
                    view: self
                        .session
                        .timers(self.is_lab() || self.is_experiment || is_presented),
                    session: self.session.clone(),
                    on_act: self.on_act.clone(),
                    has_settings: self.has_settings() && !self.is_phone_at_start(),
                }),
                BesideTab::Variables => BesideContent::Variables(self.session.all_variables()),
            });
        Some(Beside {
            content,
            is_chosen: chosen.is_some() || usual == BesideTab::Timers && self.follows_race(),
            is_optional: is_presented,
            on_choose: self.arrangement.on_beside.clone(),
        })
    }

    fn chosen_tab(&self) -> Option<BesideTab> {
        self.arrangement.beside.unwrap_or_else(|| self.preset_tab())
    }

    /// The tab that a presentation asks for, or that the browser remembers.
    fn preset_tab(&self) -> Option<BesideTab> {
        let presentation = self.session.presenting().of.filter(|of| of.is_shown);
        if presentation.is_some_and(|of| Panel::from_name(&of.panel) == Some(Panel::State)) {
            return Some(BesideTab::Store);
        }
        let shows_variables = self.app.state().preference(Preference::Indices) == "true";
        shows_variables.then_some(BesideTab::Variables)
    }

    pub(crate) fn all_stores(&self) -> Html {
        let shows = self.arrangement.shows_stores.setter();
        html! {
            if *self.arrangement.shows_stores {
                <Dialog title={LogsTexts::new(self.lang).stores()} class="stores" on_close={move |()| shows.set(false)}>{ self.state() }</Dialog>
            }
        }
    }

    pub(crate) fn requests(&self) -> Html {
        let may = |verb| self.session.allows(&verb);
        let requests = &self.view.requests;
        html! {
            if self.has_client_lines() {
                if !requests.is_empty() || !self.view.clients.is_empty() {
                    <ClientLines session={self.session.clone()} requests={ByAddress::new(requests)} clients={self.view.clients.clone()}
                        leader={self.menus().leader()} may_retry={may(Verb::Retry(1))} on_select={&self.on_select} />
                }
            } else if !requests.is_empty() {
                <Requests requests={ByAddress::new(requests)} clients={self.view.clients.clone()} may_list={self.has_room_under_logs()}
                    leader={self.menus().leader()} may_retry={may(Verb::Retry(1))}
                    auto_retry={(may(Verb::AutoRetry(true)) && !self.has_settings()).then_some(self.run.has_auto_retry)} on_select={&self.on_select} />
            }
        }
    }

    /// `true` if a tall window leaves room under the rows of the logs.
    fn has_room_under_logs(&self) -> bool {
        const ROWS_MAX: usize = 5;
        self.is_lab() && self.view.logs.len() <= ROWS_MAX
    }

    fn legend_button(&self) -> Html {
        html! {
            <button type="button" class="quiet open-legend" aria-haspopup="dialog" onclick={self.arrangement.open(Some(Sheet::Help))}>
                { self.texts().legend() }
            </button>
        }
    }

    /// `false` if the user has turned off the key to the entries.
    pub(super) fn allows_key(&self) -> bool {
        self.app.state().preference(Preference::PictureKey) != "off"
    }
}
