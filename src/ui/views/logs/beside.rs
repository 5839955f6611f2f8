//! The column beside the logs, and the three tabs that choose it.

use flotilla_app::session::view::{BesideNeeds, VariableColumn};
use flotilla_text::i18n::{Lang, catalogue, width_in_letters};
use yew::prelude::*;

use super::texts::LogsTexts;
use super::{Stores, TimersContent};
use crate::ui::widgets::hooks::{CLUSTER, focus_in_place};
use crate::ui::widgets::tabs::tab_list;

catalogue! {
    /// The tabs beside the logs. All three share the width of a phone.
    pub(crate) enum BesideTab {
        Store: "Store" as "noun";
        Timers: "Timers";
        Variables: "Variables";
    }
}

const TABS: [BesideTab; 3] = [BesideTab::Store, BesideTab::Timers, BesideTab::Variables];
/// The id of the tab that shows the logs alone.
const LOGS: &str = "only-logs";

impl BesideTab {
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Store => "store",
            Self::Timers => "timers",
            Self::Variables => "variables",
        }
    }
}

#[derive(Clone, PartialEq)]
pub(crate) enum BesideContent {
    Store(Stores),
    Timers(Box<TimersContent>),
    Variables(Vec<VariableColumn>),
}

#[derive(Clone, PartialEq)]
pub(crate) struct Beside {
    /// `None` if the logs stand alone.
    pub content: Option<BesideContent>,
    /// `true` if the user asks for it. Without room beside the logs, it then takes their place.
    pub is_chosen: bool,
    /// `true` where the logs stand alone until the user chooses a tab, however much room there is.
    pub is_optional: bool,
    /// `None` takes the choice back.
    pub on_choose: Callback<Option<BesideTab>>,
}

impl Beside {
    fn tab(&self) -> Option<BesideTab> {
        Some(match self.content.as_ref()? {
            BesideContent::Store(_) => BesideTab::Store,
            BesideContent::Timers(_) => BesideTab::Timers,
            BesideContent::Variables(_) => BesideTab::Variables,
        })
    }

    /// The id and the title of each tab.
    fn titles(&self, has_room: bool, lang: Lang) -> Vec<(&'static str, &'static str)> {
        let logs = (self.is_optional || !has_room).then_some((LOGS, LogsTexts::new(lang).title()));
        let tabs = TABS.map(|tab| (tab.id(), tab.get(lang)));
        logs.into_iter().chain(tabs).collect()
    }

    /// The width that the tabs take in the line of the title, in pixels at scale 1.
    pub(super) fn tabs_width(&self, lang: Lang) -> f64 {
        const LETTER: f64 = 7.2;
        const PADDING: f64 = 18.0;
        let titles = self.titles(true, lang).into_iter();
        titles
            .map(|(_, title)| PADDING + LETTER * width_in_letters(title) as f64)
            .sum()
    }

    /// `true` if the tab is the subject of a presentation, so that the logs make room for it.
    pub(super) fn comes_first(&self) -> bool {
        self.is_optional && self.tab() == Some(BesideTab::Store)
    }

    /// The tabs, and the id of the chosen one.
    pub(super) fn tabs(&self, has_room: bool, lang: Lang) -> (Html, &'static str) {
        let texts = LogsTexts::new(lang);
        let tabs = self.titles(has_room, lang);

        let shown = self.tab().filter(|_| has_room || self.is_chosen);
        let shown = shown.map_or(LOGS, BesideTab::id);
        let on_choose = self
            .on_choose
            .reform(|id| TABS.into_iter().find(|tab| tab.id() == id));
        let list = tab_list(texts.beside(), &tabs, shown, &on_choose);

        // A presenter's arrows go on stepping after a click. The arrows themselves click without a count.
        let onclick = self.is_optional.then_some(|event: MouseEvent| {
            if event.detail() > 0 {
                focus_in_place(&[CLUSTER]);
            }
        });
        let list = html! { <div {onclick}>{ list }</div> };
        (list, shown)
    }
}

/// A column that can draw itself in any width that meets its needs.
pub(crate) struct BesideColumn {
    pub needs: BesideNeeds,
    /// Names that stand above its headings, each with the number of columns that it covers.
    pub groups: Vec<(String, usize)>,
    /// Takes the width, and `true` if the table has room for arrows.
    pub cells: Box<dyn Fn(f64, bool) -> BesideCells>,
    pub line: Option<BesideLine>,
}

#[derive(Default)]
pub(crate) struct BesideCells {
    /// The heading and the width of each of its own columns.
    pub headings: Vec<(Html, f64)>,
    /// The cells of each server, by its position.
    pub rows: Vec<Html>,
    /// The positions of the servers from whose logs an arrow leads to their cells.
    pub arrows: Vec<usize>,
}

/// Words for the line under the logs.
pub(crate) struct BesideLine {
    pub words: Html,
    /// `true` if even a server's decision gives way to them.
    pub is_urgent: bool,
}
