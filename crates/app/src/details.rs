//! The state of the side panel: whether it is open, and at which tab.

use flotilla_simulator::scenario::Panel;
use flotilla_simulator::scenario::settings::SettingsSubject;

use crate::session::selection::Selection;
use crate::storage::{Storage, Stored};

// The browser's storage names tabs by their ids.
pub const BRANCH_TREE: &str = "branch-tree";
pub const EDITOR: &str = "editor";
pub const EXPORT: &str = "export";
pub const SETTINGS: &str = "settings";
pub const STORY: &str = "story";
pub const WHY: &str = "why";
pub const PRESENTATION: &str = "presentation";

/// These have the panel to themselves.
pub fn is_tool(tab: &str) -> bool {
    [BRANCH_TREE, EDITOR, EXPORT, SETTINGS].contains(&tab)
}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct DetailsState {
    /// A selection also opens the panel, for as long as it lasts.
    pub is_open: bool,
    /// The id of the chosen view.
    pub tab: String,
    /// `true` if the tab *Story* shows the event log instead.
    pub shows_every_event: bool,
    /// `true` if the tab *Why* shows the rules of Figure 2 instead.
    pub shows_rules: bool,
    /// `true` if it shows the message and all checks of a decision.
    pub unfolds_decision: bool,
    /// `true` after the user has gone to a moment or a decision from the panel. A phone then keeps the logs in sight.
    pub shows_moment: bool,
    /// The unfolded section of *Settings*.
    pub subject: Option<SettingsSubject>,
}

impl DetailsState {
    pub(crate) fn at(tab: &str) -> Self {
        Self {
            is_open: true,
            tab: tab.to_owned(),
            ..Self::default()
        }
    }

    pub(crate) fn open_at(&mut self, tab: &str) {
        self.is_open = true;
        self.shows_rules = false;
        self.shows_moment = false;
        tab.clone_into(&mut self.tab);
    }

    /// `None` while the panel is closed.
    pub fn shown_tab(&self, selected: Option<Selection>) -> Option<&str> {
        if self.is_open {
            Some(&self.tab)
        } else {
            selected.map(|_| WHY)
        }
    }

    /// `true` if the open tab says nothing about this selection, so that *Why* must take its place.
    pub fn hides(&self, selection: Selection) -> bool {
        let follows_selection = self.tab == Panel::Inspector.name()
            || self.tab == WHY && (!self.shows_rules || selection.node().is_some());
        self.is_open && !follows_selection
    }

    pub(crate) fn recall(storage: &Storage) -> Self {
        let is_open = storage.recall(Stored::DetailsOpen).as_deref() == Some("open");
        let tab = match storage.recall(Stored::DetailsTab) {
            // Older pages had the comparison as a tab. The tree of branches leads to it.
            Some(tab) if tab == "comparison" => BRANCH_TREE.to_owned(),
            Some(tab) if tab == Panel::Figure.name() => WHY.to_owned(),
            tab => tab.unwrap_or_default(),
        };

        // The event log has its own name in the storage, as when it was a tab.
        let shows_every_event = tab == Panel::Events.name();
        Self {
            is_open,
            tab: if shows_every_event {
                STORY.to_owned()
            } else {
                tab
            },
            shows_every_event,
            ..Self::default()
        }
    }

    pub(crate) fn remember(&self, storage: &Storage) {
        let state = if self.is_open { "open" } else { "closed" };
        storage.remember(Stored::DetailsOpen, state);

        let tab = if self.tab == STORY && self.shows_every_event {
            Panel::Events.name()
        } else {
            &self.tab
        };
        storage.remember(Stored::DetailsTab, tab);
    }
}
