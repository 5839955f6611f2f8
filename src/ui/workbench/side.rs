//! The half beside the ring: the table of logs, and the user's requests.

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::screen::Sheet;
use flotilla_app::storage::Preference;
use flotilla_simulator::scenario::Verb;
use yew::prelude::*;

use super::Workbench;
use super::main_view::MainView;
use crate::ui::views::logs;
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::operations::Requests;
use crate::ui::widgets::checkbox::checkbox;
use crate::ui::widgets::dialog::Dialog;

impl Workbench {
    pub(super) fn side(&self) -> Html {
        let arrangement = &self.arrangement;
        if arrangement.main_view != MainView::Cluster && !*arrangement.shows_logs {
            return Html::default();
        }

        html! {
            <div class="side">
                { self.logs() }
                if !self.run.is_trace {
                    { self.joint_change() }
                }
                { self.requests() }
                { self.side_foot() }
                if *arrangement.shows_stores { { self.all_stores() } }
            </div>
        }
    }

    fn all_stores(&self) -> Html {
        let shows = self.arrangement.shows_stores.setter();
        html! {
            <Dialog title={LogsTexts::new(self.lang).stores()} class="stores" on_close={move |()| shows.set(false)}>{ self.state() }</Dialog>
        }
    }

    pub(crate) fn requests(&self) -> Html {
        let may = |verb| self.session.allows(&verb);
        html! {
            if !self.view.requests.is_empty() {
                <Requests requests={ByAddress::new(&self.view.requests)} leader={self.menus().leader()} may_retry={may(Verb::Retry(1))}
                    auto_retry={(may(Verb::AutoRetry(true)) && !self.has_settings()).then_some(self.run.has_auto_retry)} on_select={&self.on_select} />
            }
        }
    }

    pub(crate) fn indices_switch(&self) -> Html {
        let on_switch = self
            .app
            .on(|is_on: bool| Msg::Prefer(Preference::Indices, is_on.to_string()));
        let label = LogsTexts::new(self.lang).indices();
        checkbox(label, self.arrangement.shows_indices, &on_switch)
    }

    fn side_foot(&self) -> Html {
        html! {
            <div class="side-foot row-flush">
                { self.key() }
                { self.indices_switch() }
                <button type="button" class="quiet" aria-haspopup="dialog" onclick={self.arrangement.open(Some(Sheet::Help))}>
                    { self.texts().legend() }
                </button>
            </div>
        }
    }

    fn has_key(&self) -> bool {
        self.app.state().preference(Preference::PictureKey) != "off"
    }

    /// The line that explains the entries.
    pub(crate) fn key(&self) -> Html {
        let term = self.view.logs.iter().map(|log| log.log.last_term()).max();
        html! { if self.has_key() { { logs::key(term.unwrap_or_default(), self.lang) } } }
    }
}
