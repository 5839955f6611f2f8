//! *Settings*: every setting of the whole cluster, by subject. Each acts as soon as it is confirmed.

mod activities;
mod in_effect;
mod row;
mod sections;
mod start;
mod texts;

use std::rc::Rc;

pub(crate) use activities::ActivitySettings;
use flotilla_app::Msg;
use flotilla_app::session::act::{Act, change_settings};
use flotilla_app::session::{RunId, Session};
use flotilla_app::settings::ClusterSettings;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_simulator::sim::Activity;
pub(super) use in_effect::{mark_names, marks_in_effect};
pub(crate) use texts::SettingsTexts;
use yew::prelude::*;

use super::context::{RunContext, section_id};
use crate::ui::browser::AppHandle;
use crate::ui::widgets::button::button;
use crate::ui::widgets::text::Lang;

#[derive(Clone)]
pub(crate) struct SettingsPart {
    context: Rc<RunContext>,
    pub(super) activities: NextActivities,
}

/// The settings with which the next load and the next random faults begin.
#[derive(Clone, PartialEq)]
pub(crate) struct NextActivities {
    load: UseStateHandle<ActivitySettings>,
    chaos: UseStateHandle<ActivitySettings>,
}

impl NextActivities {
    pub(super) const fn of(&self, activity: Activity) -> &UseStateHandle<ActivitySettings> {
        match activity {
            Activity::Load => &self.load,
            Activity::Chaos => &self.chaos,
        }
    }
}

#[hook]
pub(super) fn use_settings(context: &Rc<RunContext>) -> SettingsPart {
    SettingsPart {
        context: context.clone(),
        activities: NextActivities {
            load: use_state_eq(|| ActivitySettings::usual(Activity::Load)),
            chaos: use_state_eq(|| ActivitySettings::usual(Activity::Chaos)),
        },
    }
}

impl SettingsPart {
    pub(crate) fn panel(&self) -> Html {
        let context = &self.context;
        let state = context.app.state();
        let activities = [
            (Activity::Load, context.run.under_load),
            (Activity::Chaos, context.run.in_chaos),
        ];
        let activities = activities.map(|(activity, is_on)| {
            let running = is_on.then(|| ActivitySettings::last(activity, &context.session));
            (self.activities.of(activity).clone(), running)
        });

        html! {
            <Settings app={context.app.clone()} session={context.session.clone()} run={context.run.id} now={state.settings()} {activities}
                subject={state.details().subject} may_start={context.tools.has_own_run()} is_sheet={context.has_tall_sheet()} on_act={&context.on_act} lang={context.lang} />
        }
    }
}

/// It stands beside the panel's title.
pub(super) fn start_again_button(context: &RunContext) -> Html {
    let name = SettingsTexts::new(context.lang).start_again();
    html! {
        if context.arrangement.details.shows_settings() && context.has_settings() && context.tools.has_own_run() {
            { button("start-again", name, context.app.on(|_| Msg::StartAgain)) }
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
