//! The header's *Menu*: what the user can do with the shown run, and the preferences.

use std::rc::Rc;

use flotilla_app::details::{BRANCH_TREE, EXPORT, SETTINGS};
use flotilla_app::learn::LearnMsg;
use flotilla_app::route::Route;
use flotilla_app::screen::{Screen, Sheet};
use flotilla_app::session::act::Act;
use flotilla_app::what_if::WhatIfMsg;
use flotilla_app::{Msg, ReachMsg};
use flotilla_text::i18n::{Text, text};
use yew::prelude::*;

use super::preferences::Preferences;
use crate::ui::browser::files::choose_files;
use crate::ui::places::WhatIfTexts;
use crate::ui::places::learn::{ChallengeTexts, SearchTexts};
use crate::ui::places::teach::{ForecastTexts, fill_screen};
use crate::ui::texts::{PresentationTexts, RunTexts};
use crate::ui::views::branches::texts::BranchesTexts;
use crate::ui::widgets::hooks::{RUN, focus_new};
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};
use crate::ui::workbench::playback::texts::TransportTexts;
use crate::ui::workbench::settings::SettingsTexts;
use crate::ui::workbench::{Workbench, deck, details, headline, safety};

const SAVE_PRESENTATION: Text = text!("Save this presentation");
const HIDE_INVITATION: Text = text!("Hide the invitation to the tour");

pub(super) fn menu(bench: &Rc<Workbench>, preferences: &Preferences) -> Html {
    let name = RunTexts::new(bench.lang).menu();
    // The workbench of a phone has *Settings* and *Story* in here, so the button must not be overlooked.
    let sign = if bench.has_phone_frame() && !bench.is_experiment {
        name.into()
    } else {
        icon(icon::MENU)
    };

    let bench = bench.clone();
    let preferences = preferences.clone();
    let panel = menu_panel(name, move || all_items(&bench, &preferences));
    html! { <Dropdown id={RUN} class="quiet icon-button" label={name} {panel}>{ sign }</Dropdown> }
}

fn all_items(bench: &Workbench, preferences: &Preferences) -> Vec<Item> {
    let groups = [
        of_views(bench),
        Vec::from_iter(of_header(bench).into_iter().chain(of_start(bench))),
        of_files(bench),
        of_run(bench),
        of_teaching(bench),
        of_asking(bench),
        vec![to_search(bench)],
    ];

    let mut items = Vec::new();
    for group in groups {
        let mut group = group.into_iter();
        // A line separates each group from the one before it.
        if !items.is_empty()
            && let Some(first) = group.next()
        {
            items.push(first.beginning());
        }
        items.extend(group);
    }
    items.extend(preferences.items());
    items
}

fn item(bench: &Workbench, name: &'static str, msg: impl Fn() -> Msg + 'static) -> Item {
    Item::new(name, bench.app.on(move |()| msg()))
}

fn to_search(bench: &Workbench) -> Item {
    let name = SearchTexts::new(bench.lang).ask();
    item(bench, name, || Msg::Go(Route::Search(String::new())))
}

/// The header of an experiment has its cards where that of the lab has the views.
fn of_views(bench: &Workbench) -> Vec<Item> {
    if bench.has_phone_frame() && bench.is_experiment {
        deck::view_items(bench)
    } else {
        Vec::new()
    }
}

/// `true` if *Copy to the lab* is an item, and no button of the header.
pub(super) fn has_copy(bench: &Workbench) -> bool {
    let window = bench.arrangement.window;
    window.is_phone || window.is_tight && bench.has_tools()
}

/// The buttons for which the header has no room.
fn of_header(bench: &Workbench) -> Vec<Item> {
    let texts = bench.texts();
    let mut items = Vec::new();
    if bench.app.state().can_copy_to_lab() && has_copy(bench) {
        items.push(item(bench, texts.copy_to_lab(), || Msg::CopyToLab));
    }
    if !bench.arrangement.window.is_phone {
        return items;
    }

    if bench.is_lab() {
        items.push(item(bench, WhatIfTexts::new(bench.lang).title(), || {
            Msg::WhatIf(WhatIfMsg::Ask(None))
        }));
    }
    if bench.has_settings() {
        let on_open = bench.app.on(|()| {
            // The list of all groups comes first, whichever was open before.
            focus_new(format!("tab-{SETTINGS}"));
            Msg::OpenSettings(None)
        });
        items.push(Item::new(SettingsTexts::new(bench.lang).title(), on_open));
    }
    if bench.has_tools() {
        let (tab, title) = details::first_tab(bench);
        items.push(item(bench, title, move || Msg::OpenTab(tab)));
    }
    if safety::has_guarantees_in_menu(bench) {
        items.push(item(bench, texts.safe_so_far(), || {
            Msg::Sheet(Some(Sheet::Guarantees))
        }));
    }
    items
}

fn of_start(bench: &Workbench) -> Vec<Item> {
    let texts = bench.texts();
    let mut items = Vec::new();
    if bench.tools.has_own_run() {
        let name = SettingsTexts::new(bench.lang).start_again();
        items.push(item(bench, name, || Msg::StartAgain));
    }
    items.push(item(bench, texts.help(), || Msg::Sheet(Some(Sheet::Help))));
    if headline::invites(bench) {
        items.push(item(bench, HIDE_INVITATION.get(bench.lang), || {
            Msg::Learn(LearnMsg::DismissInvitation)
        }));
    }
    items
}

fn of_files(bench: &Workbench) -> Vec<Item> {
    let state = bench.app.state();
    let texts = RunTexts::new(bench.lang);
    let open = Item::new(texts.open(), Callback::from(|()| choose_files()));
    if state.shown_session().is_none() {
        return vec![open];
    }

    let trace = bench.run.is_trace.then(|| texts.is_trace());
    let no_text = trace.or(state.hides_lesson_text().then(|| texts.answer_first()));
    let save = if bench.session.place_in_lecture().is_some() {
        PresentationTexts::new(bench.lang).save_lecture()
    } else if state.saves_presentation() {
        SAVE_PRESENTATION.get(bench.lang)
    } else {
        texts.save()
    };

    let mut items = vec![
        item(bench, texts.copy_link(), || Msg::CopyLink).barred(trace),
        open,
        item(bench, save, || Msg::Save).barred(no_text),
        item(bench, texts.edit(), || Msg::Edit).barred(no_text),
        item(bench, texts.picture(), || Msg::Sheet(Some(Sheet::Pictures))),
    ];
    if bench.has_tools() {
        items.push(item(bench, texts.export_events(), || Msg::OpenTab(EXPORT)));
    }
    items
}

fn of_run(bench: &Workbench) -> Vec<Item> {
    if !bench.has_tools() {
        return Vec::new();
    }
    let branches = BranchesTexts::new(bench.lang);
    let one_branch = (bench.time.branches.len() < 2).then(|| branches.only_one());
    let no_last = (!bench.run.has_last).then(|| RunTexts::new(bench.lang).no_last());
    let mut items =
        vec![item(bench, branches.title(), || Msg::OpenTab(BRANCH_TREE)).barred(one_branch)];
    if bench.tools.has_own_run() || bench.screen == Screen::Report {
        let name = TransportTexts::new(bench.lang).last_run();
        items.push(item(bench, name, || Msg::Act(Act::LastRun)).barred(no_last));
    }
    items
}

fn of_asking(bench: &Workbench) -> Vec<Item> {
    if !bench.is_lab() {
        return Vec::new();
    }
    let make = ChallengeTexts::new(bench.lang).make();
    let ask = ForecastTexts::new(bench.lang).ask();
    vec![
        item(bench, make, || Msg::Reach(ReachMsg::Make)),
        item(bench, ask, || Msg::Sheet(Some(Sheet::Forecast))),
    ]
}

/// Both take the run to *Teach*.
fn of_teaching(bench: &Workbench) -> Vec<Item> {
    if !bench.app.state().can_present() {
        return Vec::new();
    }

    let texts = PresentationTexts::new(bench.lang);
    let present = item(bench, texts.full_screen(), || {
        fill_screen();
        Msg::Present
    });
    vec![present, item(bench, texts.prepare(), || Msg::Prepare)]
}
