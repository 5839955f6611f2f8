//! The half beside the ring: the table of logs, and the views that open above it or next to it.

use std::rc::Rc;

use flotilla_app::screen::{Screen, Sheet};
use flotilla_app::storage::Preference;
use yew::prelude::*;

use super::Workbench;
use super::arrangement::SidePane;
use super::details::Details;
use crate::ui::views::logs;
use crate::ui::views::operations::clients;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::views::stage::Key;
use crate::ui::views::state::texts::StateTexts;
use crate::ui::widgets::tabs::Tab;

impl Workbench {
    pub(super) fn side(self: &Rc<Self>, tool: Option<Tab>) -> Html {
        let arrangement = &self.arrangement;
        let details = &arrangement.details;
        // The editor of a lecture needs the whole height.
        let is_alone =
            details.is_open && (arrangement.window.is_tight || self.screen == Screen::Prepare);
        let pane = match *arrangement.pane {
            _ if details.is_open => {
                Some(html! { <Details controls={details.clone()} tabs={self.tabs(tool)} /> })
            }
            Some(SidePane::State) => Some(self.state()),
            Some(SidePane::Clients) if !self.run.is_trace => {
                Some(clients(&self.operation_list(), self.view.now, self.lang))
            }
            Some(SidePane::Clients) | None => None,
        };
        let explanation = self
            .selected
            .filter(|_| !is_alone)
            .map(|selection| self.explanation(selection));
        let class = classes!(
            "side",
            pane.is_some().then_some("has-pane"),
            explanation.is_some().then_some("has-caption")
        );
        html! {
            <div {class}>
                if let Some(pane) = pane { <div class="pane">{ pane }</div> }
                if !is_alone { { self.logs() } }
                if let Some(explanation) = explanation {
                    { explanation }
                } else if arrangement.shows_messages && !details.is_open {
                    { self.diagram_key() }
                }
                if !details.is_open { { self.side_foot() } }
            </div>
        }
    }

    fn side_foot(&self) -> Html {
        let shown = &self.arrangement.pane;
        let switch = |pane: SidePane, title: &'static str| {
            let is_shown = **shown == Some(pane);
            let shown = shown.setter();
            html! {
                <button type="button" class="quiet" aria-pressed={is_shown.to_string()}
                    onclick={move |_| shown.set((!is_shown).then_some(pane))}>{ title }</button>
            }
        };
        html! {
            <div class="side-foot row-flush">
                { self.key() }
                { switch(SidePane::State, StateTexts::new(self.lang).title()) }
                if !self.run.is_trace { { switch(SidePane::Clients, OperationsTexts::new(self.lang).clients()) } }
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

    fn diagram_key(&self) -> Html {
        let term = self.view.nodes.iter().map(|node| node.term).max();
        html! {
            if self.has_key() && !self.arrangement.window.is_upright {
                <aside class="picture-key" aria-label={self.texts().key()}>
                    <Key session={self.session.clone()} signs={self.arrangement.diagram_signs.clone()} term={term.unwrap_or_default()} />
                </aside>
            }
        }
    }
}
