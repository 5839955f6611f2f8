//! The settings of the load and of the random faults.

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::typed_number::NumberUnit;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::{MAX_DURATION, MAX_LOAD_CLIENTS, MAX_LOAD_KEYS, Step, Verb};
use flotilla_simulator::sim::{Activity, ENDLESS, LoadConfig, Probability};
use flotilla_text::i18n::catalogue;
use yew::prelude::*;

use super::SettingsProps;
use super::row::hint;
use crate::ui::widgets::form::{FormField, FormValue, field};
use crate::ui::widgets::text::Lang;

catalogue! {
    ActivityTexts {
        load: "Write and read continuously";
        /// Beside the title of its section.
        load_mark: "load" as "of clients";
        load_hint: "Clients write and read at random.";
        clients: "Clients";
        rate: "Operations per second";
        keys: "Keys";
        writes: "Share of writes";
        chaos: "Random faults";
        chaos_mark: "random faults";
        chaos_hint: "Random crashes, pauses, partitions and losses. At the end, everything is healed.";
        seed: "Seed";
        seed_hint: "Leave it empty to use the seed of the run.";
        endless: "Until it is stopped";
        lasts: "Duration";
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct ActivitySettings {
    activity: Activity,
    clients: u32,
    per_second: f64,
    keys: u32,
    writes: Probability,
    seconds: f64,
    is_endless: bool,
    seed: Option<u64>,
}

impl ActivitySettings {
    pub(crate) fn usual(activity: Activity) -> Self {
        Self {
            activity,
            clients: 3,
            per_second: 50.0,
            keys: 5,
            writes: Probability::from_percent(50),
            seconds: 10.0,
            // The menu calls a load *Write and read continuously*.
            is_endless: activity == Activity::Load,
            seed: None,
        }
    }

    /// The settings of the last step that has begun this activity.
    pub(super) fn last(activity: Activity, session: &Session) -> Self {
        let last = session.timeline(|timeline| {
            let run = timeline.run();
            let mut taken = run.script().steps[..run.steps_taken()].iter().rev();
            taken.find_map(|step| Self::of_step(step, activity))
        });
        last.unwrap_or(Self::usual(activity))
    }

    fn of_step(step: &Step, activity: Activity) -> Option<Self> {
        let mut settings = Self::usual(activity);
        let until = match (&step.verb, activity) {
            (Verb::Load(load), Activity::Load) => {
                settings.clients = load.clients;
                settings.per_second = (1e8 / load.interval.0.max(1) as f64).round() / 100.0;
                settings.keys = load.keys;
                settings.writes = load.writes;
                load.until
            }
            (&Verb::Chaos { until, seed }, Activity::Chaos) => {
                settings.seed = seed;
                until
            }
            _ => return None,
        };

        settings.is_endless = until == ENDLESS;
        if !settings.is_endless {
            settings.seconds = until.0.saturating_sub(step.at.0) as f64 / 1e6;
        }
        Some(settings)
    }

    pub(super) fn mark(&self, lang: Lang) -> &'static str {
        let texts = ActivityTexts::new(lang);
        match self.activity {
            Activity::Load => texts.load_mark(),
            Activity::Chaos => texts.chaos_mark(),
        }
    }

    /// The step that begins the activity at `now`.
    pub(crate) fn verb(&self, now: Time) -> Verb {
        let until = if self.is_endless {
            ENDLESS
        } else {
            // A scenario cannot name a later end.
            (now + Span((self.seconds * 1e6) as u64)).min(Time::ZERO + MAX_DURATION)
        };
        match self.activity {
            Activity::Load => Verb::Load(LoadConfig {
                clients: self.clients,
                interval: Span((1e6 / self.per_second).round() as u64),
                keys: self.keys,
                writes: self.writes,
                until,
                region: None,
            }),
            Activity::Chaos => Verb::Chaos {
                until,
                seed: self.seed,
            },
        }
    }

    fn fields(&mut self, run_seed: u64, texts: ActivityTexts) -> Vec<FormField<'_>> {
        let mut fields = match self.activity {
            Activity::Load => vec![
                field(
                    "clients",
                    texts.clients(),
                    FormValue::count(&mut self.clients, MAX_LOAD_CLIENTS),
                ),
                field(
                    "rate",
                    texts.rate(),
                    FormValue::number(&mut self.per_second, (0.01, 1_000.0, NumberUnit::Plain)),
                ),
                field(
                    "keys",
                    texts.keys(),
                    FormValue::count(&mut self.keys, MAX_LOAD_KEYS),
                ),
                field(
                    "writes",
                    texts.writes(),
                    FormValue::percent(&mut self.writes),
                ),
            ],
            Activity::Chaos => {
                let seed = FormValue::Seed(&mut self.seed, Some(run_seed));
                vec![field("seed", texts.seed(), seed).hint(texts.seed_hint())]
            }
        };

        let is_endless = self.is_endless;
        fields.push(field(
            "endless",
            texts.endless(),
            FormValue::Switch(&mut self.is_endless),
        ));
        if !is_endless {
            fields.push(field(
                "lasts",
                texts.lasts(),
                FormValue::number(&mut self.seconds, (0.001, 3_600.0, NumberUnit::Seconds)),
            ));
        }
        fields
    }
}

impl SettingsProps {
    /// A switch, and the settings. *More* begins the activity with `next`, too. A change begins a running one anew.
    pub(super) fn activity(
        &self,
        next: &UseStateHandle<ActivitySettings>,
        running: Option<ActivitySettings>,
    ) -> Option<Html> {
        let shown = running.unwrap_or(**next);
        if !self.session.allows(&shown.verb(Time::ZERO)) {
            return None;
        }

        let session = self.session.clone();
        let on_act = self.on_act.clone();
        let next = next.setter();
        let on_change = Callback::from(move |(is_on, typed): (bool, ActivitySettings)| {
            next.set(typed);
            if running.is_some() {
                on_act.emit(Act::Do(Verb::Stop(typed.activity)));
            }
            if is_on {
                on_act.emit(Act::Do(typed.verb(session.time().now)));
            }
        });

        let texts = ActivityTexts::new(self.lang);
        let (title, about) = match shown.activity {
            Activity::Load => (texts.load(), texts.load_hint()),
            Activity::Chaos => (texts.chaos(), texts.chaos_hint()),
        };
        let value = (running.is_some(), shown);
        let switch = self.row(
            &value,
            move |(is_on, _)| field("is-on", title, FormValue::Switch(is_on)),
            &on_change,
        );

        let seed = self.now.seed;
        let count = { shown }.fields(seed, texts).len();
        let rows = (0..count).map(|place| {
            self.row(
                &value,
                move |(_, typed)| typed.fields(seed, texts).swap_remove(place),
                &on_change,
            )
        });
        Some(html! {
            <div class="activity" role="group" aria-label={title}>{ switch }{ hint(about) }<>{ for rows }</></div>
        })
    }
}
