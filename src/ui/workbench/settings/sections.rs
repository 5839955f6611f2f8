//! The content of each section of *Settings*, and the values that stand beside its title.

use flotilla_app::Msg;
use flotilla_app::settings::ClusterSettings;
use flotilla_app::typed_number::NumberUnit;
use flotilla_raft::ClockBound;
use flotilla_simulator::scenario::settings::{ALL_SETTINGS, Setting, SettingKind, SettingsSubject};
use flotilla_simulator::scenario::{Panel, Verb};
use flotilla_simulator::sim::{
    Config, NetworkChange, NetworkConfig, Probability, ReadFrom, ReadMode, SpanRange,
};
use flotilla_text::i18n::list;
use yew::prelude::*;

use super::row::{hint, segments};
use super::{SettingsProps, SettingsTexts};
use crate::ui::views::cluster::conditions;
use crate::ui::views::cluster::menu_text::MenuText;
use crate::ui::views::network::texts::NetworkTexts;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::form::{FormValue, field};
use crate::ui::widgets::number::percent;
use crate::ui::widgets::text::{Decimal, Lang, millis_text};

/// The limit for counts, such as the entries of a message.
const COUNT_MAX: u64 = 10_000;

impl SettingsProps {
    /// The settings that a step changes, as far as the run allows that step.
    pub(super) fn step_rows(&self, subject: SettingsSubject) -> Vec<Html> {
        let groups = match subject {
            SettingsSubject::Elections => vec![self.manual_timeouts()],
            SettingsSubject::Clients => vec![self.auto_retry(), self.read_from()],
            SettingsSubject::Network => vec![self.network()],
            SettingsSubject::Storage | SettingsSubject::Replication => Vec::new(),
            SettingsSubject::Activities => Vec::from_iter(
                self.activities
                    .iter()
                    .map(|(next, running)| self.activity(next, *running)),
            ),
        };
        groups.into_iter().flatten().collect()
    }

    /// The settings that need a new run.
    pub(super) fn start_rows(&self, subject: SettingsSubject) -> Vec<Html> {
        if !self.may_start {
            return Vec::new();
        }

        let lang = self.lang;
        let on_change = self.on_change();
        let mut rows = Vec::new();
        for setting in ALL_SETTINGS {
            if setting.subject == subject
                && let Some(label) = setting.label
            {
                let label = label.get(lang);
                let row = self.row(
                    &self.now,
                    move |now| field(setting.key, label, value(setting, &mut now.config, lang)),
                    &on_change,
                );
                rows.push(html! {
                    <div>{ row }if setting.key == "heartbeat" { { self.heartbeat_warning() } }</div>
                });
            }
        }
        rows
    }

    /// The live region always exists, so that screen readers announce the warning.
    fn heartbeat_warning(&self) -> Html {
        let shortest = self.now.config.raft.election_timeout.low();
        html! {
            <p class="hint is-warning" role="status">
                if self.now.has_late_heartbeats() { { self.texts().late_heartbeats(shortest) } }
            </p>
        }
    }

    fn manual_timeouts(&self) -> Option<Html> {
        let label = MenuText::ManualTimeouts.get(self.lang);
        self.session.allows(&Verb::ManualTimeouts(true)).then(|| {
            let row = self.row(
                &self.now,
                move |now| {
                    field(
                        "by-hand",
                        label,
                        FormValue::Switch(&mut now.by_step.has_manual_timeouts),
                    )
                },
                &self.on_change(),
            );
            html! { <div>{ row }if self.now.by_step.has_manual_timeouts { { hint(self.texts().by_hand_hint()) } }</div> }
        })
    }

    fn auto_retry(&self) -> Option<Html> {
        let label = OperationsTexts::new(self.lang).auto_retry();
        self.session.allows(&Verb::AutoRetry(true)).then(|| {
            let row = self.row(
                &self.now,
                move |now| {
                    field(
                        "auto-retry",
                        label,
                        FormValue::Switch(&mut now.by_step.has_auto_retry),
                    )
                },
                &self.on_change(),
            );
            html! { <div>{ row }</div> }
        })
    }

    fn read_from(&self) -> Option<Html> {
        const SOURCES: [ReadFrom; 2] = [ReadFrom::Leader, ReadFrom::Followers];
        if !self.session.allows(&Verb::Reads(ReadFrom::Followers)) {
            return None;
        }

        let now = self.now.clone();
        let asks_followers = now.by_step.read_from == ReadFrom::Followers;
        let asks_leader_too = asks_followers && now.config.raft.reads == ReadMode::ReadIndex;
        let on_choose = self.on_change().reform(move |place: usize| {
            let mut wanted = now.clone();
            wanted.by_step.read_from = SOURCES[place];
            wanted
        });

        let texts = self.texts();
        let names = [texts.to_leader(), texts.to_followers()].map(str::to_owned);
        Some(html! {
            <div>
                { segments("read-from", texts.read_from(), names, usize::from(asks_followers), &on_choose) }
                if asks_leader_too && self.may_start { { hint(texts.follower_reads()) } }
            </div>
        })
    }

    fn network(&self) -> Option<Html> {
        if !self
            .session
            .allows(&Verb::Network(NetworkChange::default()))
        {
            return None;
        }

        let now = self.now.clone();
        let on_change = self.on_change().reform(move |network: NetworkConfig| {
            let mut wanted = now.clone();
            wanted.by_step.network = network;
            wanted
        });

        let lang = self.lang;
        let count = conditions::fields(&mut NetworkConfig::default(), lang).len();
        let rows = (0..count).map(|place| {
            self.row(
                &self.now.by_step.network,
                move |network| conditions::fields(network, lang).swap_remove(place),
                &on_change,
            )
        });
        let to_links = self.app.on(|_| Msg::OpenTab(Panel::Network.name()));
        Some(html! {
            <div>
                <>{ for rows }</>
                if !self.now.config.regions.is_empty() { { hint(self.texts().only_inside_regions()) } }
                if self.session.has_lab_clients() { { hint(NetworkTexts::new(lang).loss_of_clients()) } }
                if self.app.state().has_tools() { { button("link", self.texts().one_link(), to_links) } }
            </div>
        })
    }

    pub(super) fn summary(&self, subject: SettingsSubject) -> String {
        let texts = self.texts();
        let ClusterSettings {
            config, by_step, ..
        } = &self.now;
        let raft = &config.raft;

        let mut values = Vec::new();
        match subject {
            SettingsSubject::Elections => {
                values.push(if by_step.has_manual_timeouts {
                    texts.by_hand().to_owned()
                } else {
                    in_millis(raft.election_timeout, self.lang)
                });
                values.push(texts.heartbeat(raft.heartbeat));
                values.extend(raft.pre_vote.then(|| "PreVote".to_owned()));
                values.extend(raft.check_quorum.then(|| "CheckQuorum".to_owned()));
            }
            SettingsSubject::Clients => {
                let retries = if by_step.has_auto_retry {
                    texts.retry_by_themselves()
                } else {
                    texts.retry_by_hand()
                };
                let reads = match by_step.read_from {
                    ReadFrom::Leader => texts.read_at_leader(),
                    ReadFrom::Followers => texts.read_at_followers(),
                };
                values.extend([retries, reads].map(str::to_owned));
            }
            SettingsSubject::Network => {
                values.push(in_millis(by_step.network.latency, self.lang));
                values.push(loss(by_step.network.loss, texts));
            }
            SettingsSubject::Storage => {
                values.push(texts.sync(&in_millis(config.disk.sync, self.lang)));
                values.push(match raft.snapshot_after {
                    0 => texts.no_snapshots().to_owned(),
                    _ => texts.snapshots().to_owned(),
                });
            }
            SettingsSubject::Replication => values.push(texts.batch(raft.max_batch)),
            SettingsSubject::Activities => {
                let running = self.activities.iter().filter_map(|(_, running)| *running);
                values.extend(running.map(|running| running.mark(self.lang).to_owned()));
                if values.is_empty() {
                    values.push(texts.off().to_owned());
                }
            }
        }
        list(values, self.lang)
    }
}

fn value<'a>(setting: &Setting, config: &'a mut Config, lang: Lang) -> FormValue<'a> {
    match setting.kind {
        SettingKind::Whole { get, set, limits } => {
            let limits = (limits.0, limits.1.min(COUNT_MAX));
            FormValue::Whole(
                get(config),
                limits,
                Box::new(move |typed| set(config, typed)),
            )
        }
        SettingKind::ClockBound(of) => {
            let shown = of(config).as_f64();
            let set = move |typed| *of(config) = ClockBound::new(typed).unwrap_or_default();
            FormValue::Number(shown, (1.0, 1_000.0, NumberUnit::Plain), Box::new(set))
        }
        SettingKind::Span(of) => FormValue::millis(of(config), 1.0),
        SettingKind::Range(of) => FormValue::Range(of(config), 0.0),
        SettingKind::PositiveRange(of) => FormValue::Range(of(config), 1.0),
        SettingKind::Probability(of) => FormValue::percent(of(config)),
        SettingKind::Switch(of) | SettingKind::Variant(of) => FormValue::Switch(of(config)),
        SettingKind::ReadMode(of) => FormValue::choice(
            of(config),
            &ReadMode::ALL.map(|mode| (mode, SettingsTexts::new(lang).read_mode(mode))),
        ),
        SettingKind::ReadFrom(_) | SettingKind::Policy(_) => unreachable!("these have no label"),
    }
}

fn loss(share: Probability, texts: SettingsTexts) -> String {
    if share == NetworkConfig::default().loss {
        texts.no_loss().to_owned()
    } else {
        texts.loss(Decimal(percent(share)))
    }
}

fn in_millis(range: SpanRange, lang: Lang) -> String {
    format!("{} ms", millis_text(range, lang))
}
