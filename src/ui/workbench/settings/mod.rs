//! *Settings*: every setting of the whole cluster, by subject. Each acts as soon as it is confirmed.

mod activities;
mod row;
mod sections;
mod start;
mod texts;

pub(crate) use activities::ActivitySettings;
use flotilla_app::Msg;
use flotilla_app::session::act::{Act, change_settings};
use flotilla_app::session::{RunId, Session};
use flotilla_app::settings::{ClusterSettings, SettingsSubject};
use flotilla_simulator::sim::Activity;
pub(crate) use sections::label;
pub(crate) use texts::SettingsTexts;
use yew::prelude::*;

use super::Workbench;
use crate::ui::browser::AppHandle;
use crate::ui::widgets::button::button;
use crate::ui::widgets::text::Lang;

/// The id of the header's button.
pub(crate) const SETTINGS_BUTTON: &str = "settings";

/// The id of the button that unfolds a section.
pub(crate) fn section_id(subject: SettingsSubject) -> String {
    format!("settings-{}", subject as usize)
}

impl Workbench {
    /// `true` if the side panel offers the settings.
    pub(crate) const fn has_settings(&self) -> bool {
        self.has_tools() && !self.run.is_watched
    }

    /// It stands beside the panel's title.
    pub(super) fn start_again_button(&self) -> Html {
        let name = SettingsTexts::new(self.lang).start_again();
        html! {
            if self.arrangement.details.shows_settings() && self.has_settings() && self.tools.has_own_run() {
                { button("start-again", name, self.app.on(|_| Msg::StartAgain)) }
            }
        }
    }

    pub(crate) fn settings(&self) -> Html {
        let state = self.app.state();
        let activities = [
            (Activity::Load, self.run.under_load),
            (Activity::Chaos, self.run.in_chaos),
        ];
        let activities = activities.map(|(activity, is_on)| {
            let running = is_on.then(|| ActivitySettings::last(activity, &self.session));
            (self.arrangement.activity(activity).clone(), running)
        });

        html! {
            <Settings app={self.app.clone()} session={self.session.clone()} run={self.run.id} now={state.settings()} {activities}
                subject={state.details().subject} may_start={self.tools.has_own_run()} is_sheet={self.has_tall_sheet()} on_act={&self.on_act} lang={self.lang} />
        }
    }
}

#[derive(Properties, PartialEq)]
struct SettingsProps {
    app: AppHandle,
    session: Session,
    run: RunId,
    now: ClusterSettings,
    /// Each has the settings with which it would begin, and those with which it runs.
    activities: [(UseStateHandle<ActivitySettings>, Option<ActivitySettings>); 2],
    subject: Option<SettingsSubject>,
    /// `false` where the run is given, as in a worksheet. Then only steps are on offer.
    may_start: bool,
    /// `true` in the tall sheet of a phone. The groups then come first, and an open one has the sheet to itself.
    is_sheet: bool,
    on_act: Callback<Act>,
    lang: Lang,
}

/// A component, so that a playing run does not render it in each frame.
#[component]
fn Settings(props: &SettingsProps) -> Html {
    let alone = props.subject.filter(|_| props.is_sheet);
    let start = (props.may_start && alone.is_none()).then(|| props.start());
    let sections = SettingsSubject::ALL.map(|subject| {
        let is_shown = alone.is_none_or(|alone| alone == subject);
        html! { if is_shown { { props.section(subject) } } }
    });

    html! {
        <div class="settings">
            if props.is_sheet { <>{ for sections }</>{ start } } else { { start }<>{ for sections }</> }
        </div>
    }
}

impl SettingsProps {
    fn texts(&self) -> SettingsTexts {
        SettingsTexts::new(self.lang)
    }

    fn on_change(&self) -> Callback<ClusterSettings> {
        let now = self.now.clone();
        let on_act = self.on_act.clone();
        Callback::from(move |wanted| {
            for act in change_settings(&now, wanted) {
                on_act.emit(act);
            }
        })
    }

    /// Empty if the user may change nothing of this subject.
    fn section(&self, subject: SettingsSubject) -> Html {
        let steps = self.step_rows(subject);
        let starts = self.start_rows(subject);
        if steps.is_empty() && starts.is_empty() {
            return Html::default();
        }

        let texts = self.texts();
        let is_open = self.subject == Some(subject);
        let onclick = self
            .app
            .on(move |_| Msg::OpenSettings((!is_open).then_some(subject)));
        html! {
            <div class="settings-section">
                <h3>
                    <button type="button" id={section_id(subject)} aria-expanded={is_open.to_string()} {onclick}>
                        <span>{ texts.subject(subject) }</span>{ " " }<small>{ self.summary(subject) }</small>
                    </button>
                </h3>
                if is_open {
                    <>{ for steps }</>
                    if !starts.is_empty() {
                        <div role="group" aria-label={texts.these_start()}>
                            <p class="starts-run" aria-hidden="true">{ texts.these_start() }</p>
                            { for starts }
                        </div>
                    }
                }
            </div>
        }
    }
}
