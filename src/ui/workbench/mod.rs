//! The regions and tools around a run: the headline, one of four views beside the logs, the side panel, the row of actions, and the
//! transport bar. Each place shows its own run on the workbench. `styles/base/frame.css` places the regions.
//!
//! Each feature has a module, which reads the run from the [`RunContext`]. A feature without state is a set of functions that
//! return `Html`. One with state has a hook, such as `use_logs`, which returns a *part*: a struct with that state. Only the shell
//! and the places get the whole [`Workbench`].

pub(crate) mod actions;
pub(crate) mod clients;
pub(crate) mod context;
pub(crate) mod deck;
pub(crate) mod details;
pub(crate) mod editor;
mod exports;
pub(crate) mod headline;
mod invitation;
pub(crate) mod logs;
mod phone;
pub(crate) mod pictures;
pub(crate) mod playback;
pub(crate) mod recorded;
pub(crate) mod safety;
mod seeds;
pub(crate) mod settings;
pub(crate) mod stage;
pub(crate) mod story;
mod tooltip;
pub(crate) mod twins;
pub(crate) mod why;

use std::ops::Deref;
use std::rc::Rc;

use actions::{ActionsPart, use_actions};
use context::{MainView, RunContext, use_run_context};
use deck::{DeckPart, use_deck};
use details::DetailsPart;
use flotilla_app::details::STORY;
use flotilla_app::session::view::Evidence;
use logs::{LogsPart, use_logs};
use pictures::camera::PictureSettings;
use playback::{PlaybackPart, use_playback};
use recorded::RecordedBar;
use seeds::use_seeds;
use settings::{SettingsPart, use_settings};
use story::use_story;
pub(crate) use tooltip::TermTooltip;
use twins::{TwinsPart, use_twins};
use yew::prelude::*;

use crate::ui::browser::AppHandle;
use crate::ui::widgets::hooks::Loaded;
use crate::ui::widgets::tabs::Tab;

/// The context and the parts of one rendering. The shell and the places put their screens together from them.
pub(crate) struct Workbench {
    pub(crate) context: Rc<RunContext>,
    pub(crate) picture_settings: UseStateHandle<PictureSettings>,
    pub(crate) settings: SettingsPart,
    pub(crate) playback: PlaybackPart,
    pub(crate) actions: ActionsPart,
    pub(crate) logs: LogsPart,
    deck: DeckPart,
    pub(crate) details: DetailsPart,
    pub(crate) twins: TwinsPart,
}

/// Calls the hook of every part. State inside the component of a tab would vanish when the tab closes.
#[hook]
pub(crate) fn use_workbench(app: &AppHandle) -> Rc<Workbench> {
    let context = use_run_context(app);
    let settings = use_settings(&context);
    let seeds = use_seeds(&context);
    let logs = use_logs(&context);
    let deck = use_deck(&context, &settings.activities, &seeds, &logs);
    let details = DetailsPart {
        context: context.clone(),
        settings: settings.clone(),
        logs: logs.clone(),
        story: use_story(&context),
        deck: deck.clone(),
    };

    use_effect(|| _ = phone::place_remark());

    Rc::new(Workbench {
        picture_settings: use_state(PictureSettings::default),
        playback: use_playback(&context),
        actions: use_actions(&context, &settings.activities),
        twins: use_twins(&context, &logs),
        context,
        settings,
        logs,
        deck,
        details,
    })
}

/// Lets a place write `bench.session` for `bench.context.session`.
impl Deref for Workbench {
    type Target = RunContext;

    fn deref(&self) -> &RunContext {
        &self.context
    }
}

impl Workbench {
    /// The whole workbench. A place can add a `tool` to the side panel.
    pub(crate) fn main(&self, tool: Option<Tab>) -> Html {
        let context = &self.context;
        let is_ready = context.loaded == Loaded::Views;
        let has_details = context.arrangement.details.tab.is_some();
        let class = classes!(
            "lab",
            context.run.is_trace.then_some("trace"),
            context.run.is_watched.then_some("is-watched"),
            context.has_phone_frame().then_some("of-phone"),
            has_details.then_some("has-details"),
            self.shares_deck().then_some("shares-deck"),
            context.has_tall_sheet().then_some("has-tall-sheet"),
            context.evidence().map(|evidence| match evidence {
                Evidence::Ring => "has-half-sheet shows-ring",
                Evidence::Logs(_) => "has-half-sheet shows-logs",
            }),
            (context.session.lets_user_decide() == Some(true)).then_some("lets-user-decide")
        );
        let views = html! {
            <>
                { self.deck.main_view() }
                if is_ready { { self.deck.side() } } else { <div class="side" /> }
                { invitation::on_phone(context) }
            </>
        };

        html! {
            <main key={context.screen.place() as usize} {class} aria-busy={(!is_ready).then_some("true")} style={context.style()}>
                <div class="words row">
                    { headline::line(context) }
                    { why::button_of_headline(context) }
                    if context.viewer.is_none() { { headline::follow_up_of_headline(context) } }
                    if !context.has_phone_frame() { { headline::tour_button(context) } }
                </div>
                if context.has_phone_frame() { { phone::marks_row(context) } }
                if let Some(verdict) = recorded::verdict(context) { { verdict.brief() } } else { { safety::warnings(context) } }
                { deck::deck(context, views) }
                if has_details && is_ready { { self.details.panel(tool) } }
                { self.actions.members_dialog() }
                if let Some(run) = context.run.recorded.clone() {
                    <RecordedBar {run} />
                } else if !context.run.is_watched {
                    { self.actions.row() }
                }
                if is_ready { <TermTooltip /> }
            </main>
        }
    }

    /// `true` if the story lies over the ring of an upright window.
    fn shares_deck(&self) -> bool {
        let context = &self.context;
        let tab = context.arrangement.details.tab.as_deref();
        // The user chooses the groups of a partition in the ring.
        context.arrangement.cut.is_none()
            && !context.has_tall_sheet()
            && tab == Some(STORY)
            && context.arrangement.main_view == MainView::Cluster
    }
}
