//! The marks of what is in effect, in one row. A press ends a condition, or leads to a setting.

use flotilla_app::by_address::ByAddress;
use flotilla_app::in_effect::{InEffect, leader_without_own_entry, unusual_settings};
use flotilla_app::session::act::Act;
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::scenario::settings::Setting;
use flotilla_simulator::sim::{ClockRate, Config, SpanRange};
use flotilla_text::i18n::{
    Lang, catalogue, labelled, list_with_and, width_in_letters, with_decimal_sign,
};
use yew::prelude::*;

use super::SettingsTexts;
use crate::ui::widgets::hooks::{CLUSTER, focus, use_act, use_size};
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::number::percent;
use crate::ui::widgets::popover::Dropdown;
use crate::ui::widgets::settings_link::SettingsLink;
use crate::ui::widgets::text::{Decimal, use_lang};
use crate::ui::workbench::context::RunContext;

/// The widths of a letter, of the rest of a mark, and of the mark that holds the folded ones, in pixels.
const LETTER: f64 = 6.8;
const MARK_PADDING: f64 = 36.0;
const FOLD: f64 = 104.0;
/// A remark names at most this number of marks, and counts the others.
const NAMED_MAX: usize = 3;

catalogue! {
    EffectTexts {
        title: "In effect";
        settings(count: usize): "{count} setting" | "{count} settings" for count;
        /// This button opens the marks that do not fit into the row.
        more(count: usize): "{count} more";
        /// The button has this label if no mark fits into the row.
        all(count: usize): "{count} in effect";
        quoted(mark: &str): "“{mark}”";
        /// `mark` is a label such as "random faults".
        end(mark: &str): "End: {mark}";
        /// The other requests of the load are reads.
        load(rate: Decimal, percent: Decimal): "load: {rate} a second, {percent} % writes";
        random_faults: "random faults";
        loss(percent: Decimal): "{percent} % of messages lost";
        duplication(percent: Decimal): "{percent} % of messages duplicated";
        latency(range: SpanRange): "latency {range}";
        latency_in_regions(range: SpanRange): "inside a region: {range}";
        no_reordering: "messages stay in order";
        follower_reads: "reads from followers";
        auto_retry: "automatic retries";
        manual_timeouts: "timeouts by hand";
        link(one: NodeId, other: NodeId): "{one} ↔ {other}: own settings";
        far(server: NodeId, latency: SpanRange): "{server}: {latency} away";
        hanging_disk(server: NodeId): "{server}: disk hangs";
        slow_disk(server: NodeId): "{server}: slow disk";
        fast_disk(server: NodeId): "{server}: fast disk";
        clock(server: NodeId, rate: ClockRate): "{server}: clock rate {rate}";
        reads(mode: &str): "reads: {mode}";
        no_no_ops: "no no-ops";
        waits(server: NodeId): "{server} waits for an entry from its own term";
        why_it_waits: "Without a no-op, a new leader commits nothing and replies to no read until a client writes.";
        no_fast_backup: "backs up one entry at a time";
        timeout(range: SpanRange): "election timeout {range}";
        heartbeat(interval: Span): "heartbeat {interval}";
        disks(range: SpanRange): "disk sync {range}";
        snapshots: "automatic snapshots";
        proxy_timeout(timeout: Span): "clients wait {timeout} for a reply";
        proxy_retries(count: u32): "retries of clients: {count}";
        proxy_latency(range: SpanRange): "latency of clients {range}";
        /// `setting` is a label in the panel "Settings".
        changed(setting: &str): "changed: {setting}";
    }
}

impl EffectTexts {
    fn condition(self, condition: InEffect) -> String {
        match condition {
            InEffect::Load(interval, writes) => {
                let rate = (1e8 / interval.0.max(1) as f64).round() / 100.0;
                self.load(Decimal(rate), Decimal(percent(writes)))
            }
            InEffect::RandomFaults => self.random_faults().to_owned(),
            InEffect::Loss(share) => self.loss(Decimal(percent(share))),
            InEffect::Duplication(share) => self.duplication(Decimal(percent(share))),
            InEffect::Latency(range) => self.latency(range),
            InEffect::LatencyInRegions(range) => self.latency_in_regions(range),
            InEffect::NoReordering => self.no_reordering().to_owned(),
            InEffect::FollowerReads => self.follower_reads().to_owned(),
            InEffect::AutoRetry => self.auto_retry().to_owned(),
            InEffect::ManualTimeouts => self.manual_timeouts().to_owned(),
            InEffect::Far {
                server, latency, ..
            } => self.far(server, latency),
            InEffect::Link(one, other, Some(latency)) => labelled(
                &format!("{one} ↔ {other}"),
                &with_decimal_sign(latency, self.lang()),
                self.lang(),
            ),
            InEffect::Link(one, other, None) => self.link(one, other),
            InEffect::HangingDisk(server) => self.hanging_disk(server),
            InEffect::DiskSpeed {
                server,
                sync,
                usual,
            } if sync.low() + sync.high() < usual.low() + usual.high() => self.fast_disk(server),
            InEffect::DiskSpeed { server, .. } => self.slow_disk(server),
            InEffect::Clock(server, rate) => self.clock(server, rate),
        }
    }

    /// Returns the label of a setting that differs from a fresh lab's.
    fn setting(self, setting: &Setting, config: &Config) -> String {
        match setting.key {
            "pre_vote" => "PreVote".to_owned(),
            "check_quorum" => "CheckQuorum".to_owned(),
            "reads" => self.reads(SettingsTexts::new(self.lang()).read_mode(config.raft.reads)),
            "no_op" => self.no_no_ops().to_owned(),
            "fast_backup" => self.no_fast_backup().to_owned(),
            "election_timeout" => self.timeout(config.raft.election_timeout),
            "heartbeat" => self.heartbeat(config.raft.heartbeat),
            "sync" => self.disks(config.disk.sync),
            "snapshot_after" => self.snapshots().to_owned(),
            "timeout" => self.proxy_timeout(config.proxy.timeout),
            "retries" => self.proxy_retries(config.proxy.retries),
            "latency" if setting.table == "proxy" => self.proxy_latency(config.proxy.latency),
            _ => self.changed(setting.name(self.lang())),
        }
    }
}

/// Lists the labels of these marks for a sentence.
pub(crate) fn mark_names(conditions: &[InEffect], lang: Lang) -> String {
    let texts = EffectTexts::new(lang);
    let (named, others) = conditions.split_at(conditions.len().min(NAMED_MAX));
    let names = named
        .iter()
        .map(|&condition| texts.quoted(&texts.condition(condition)));
    let count = (!others.is_empty()).then(|| texts.more(others.len()));
    list_with_and(names.chain(count), lang)
}

pub(crate) fn marks_in_effect(context: &RunContext) -> Html {
    // The settings of a recorded run are unknown.
    if context.run.is_trace {
        return Html::default();
    }

    let conditions = context
        .session
        .timeline(|timeline| InEffect::all(timeline.run().world()));
    // The stage names the conditions of a link on that link, except in a lesson. A phone often has no room there.
    let is_on_stage = |condition: &InEffect| {
        matches!(condition, InEffect::Link(..))
            && !context.session.is_card()
            && !context.has_phone_frame()
    };
    let conditions = conditions
        .into_iter()
        .filter(|condition| !is_on_stage(condition))
        .map(|condition| (condition, context.session.allows(&condition.ending())));
    // Under a lesson's question, the mark could give the answer away.
    let waiting_leader = context
        .session
        .timeline(|timeline| leader_without_own_entry(timeline.run().world()))
        .filter(|_| context.is_lab());
    html! {
        <EffectMarks {waiting_leader} conditions={Vec::from_iter(conditions)} config={ByAddress::new(&context.run.config)}
            may_change={context.tools.has_own_run()} />
    }
}

#[derive(Properties, PartialEq)]
struct EffectMarksProps {
    /// A condition comes with `true` if the user may end it.
    conditions: Vec<(InEffect, bool)>,
    config: ByAddress<Config>,
    waiting_leader: Option<NodeId>,
    /// `true` if *Settings* can start a new run.
    may_change: bool,
}

/// Yew renders this component only when its properties change, so not every frame compares the settings.
#[component]
fn EffectMarks(props: &EffectMarksProps) -> Html {
    let texts = EffectTexts::new(use_lang());
    let on_act = use_act();
    let settings = unusual_settings(&props.config);
    if props.conditions.is_empty() && settings.is_empty() {
        return Html::default();
    }

    let mut marks = Vec::new();
    for &(condition, may_end) in &props.conditions {
        let label = texts.condition(condition);
        let on_end = may_end.then(|| {
            on_act.reform(move |_| {
                // The focused button is about to disappear.
                focus(&[CLUSTER]);
                Act::Do(condition.ending())
            })
        });
        marks.push((condition_mark(&label, on_end, texts), label));
    }
    if let Some(leader) = props.waiting_leader {
        let label = texts.waits(leader);
        marks.push((
            html! { <span class="effect" title={texts.why_it_waits()}>{ &label }</span> },
            label,
        ));
    }
    // The disks decide what the logs show, so their marks do not fold with the other settings.
    let (of_disks, others): (Vec<_>, Vec<_>) = settings
        .into_iter()
        .partition(|setting| setting.table == "disk");
    for &setting in of_disks.iter().chain(&others) {
        let label = texts.setting(setting, &props.config);
        marks.push((setting_mark(setting, &label, props), label));
    }

    html! { <MarkRow {marks} settings={others.len()} /> }
}

#[derive(Properties, PartialEq)]
struct MarkRowProps {
    /// Each mark comes with its label, from which the row estimates its width.
    marks: Vec<(Html, String)>,
    /// Counts the marks at the end of the list that lead to *Settings*.
    settings: usize,
}

/// Shows each mark whole, or folds it.
#[component]
fn MarkRow(props: &MarkRowProps) -> Html {
    let texts = EffectTexts::new(use_lang());
    let row = use_node_ref();
    let room = use_size(&row).map_or(0.0, |(width, _)| width);

    let (mut marks, labels): (Vec<_>, Vec<_>) = props.marks.iter().cloned().unzip();
    let folded = marks.split_off(shown_marks(&labels, props.settings, room));
    let name = if folded.len() == props.settings {
        texts.settings(folded.len())
    } else if marks.is_empty() {
        texts.all(folded.len())
    } else {
        texts.more(folded.len())
    };

    html! {
        <div ref={row} class="in-effect" role="group" aria-label={texts.title()}>
            <>{ for marks }</>
            if !folded.is_empty() {
                <Dropdown id="effects" class="effect is-fold" panel={move |()| html! { <div class="stack-dense">{ for folded.clone() }</div> }}>
                    { name }{ icon(icon::DOWN) }
                </Dropdown>
            }
        </div>
    }
}

/// Counts the marks that stay in a row of this width. Several settings always fold, and one mark never folds alone.
fn shown_marks(labels: &[String], settings: usize, room: f64) -> usize {
    let fitting = |room: f64| {
        let mut taken = 0.0;
        let fitting = labels.iter().take_while(|label| {
            taken += LETTER * width_in_letters(label) as f64 + MARK_PADDING;
            taken <= room
        });
        fitting.count()
    };

    if labels.len() == 1 || settings < 2 && fitting(room) == labels.len() {
        return labels.len();
    }
    fitting(room - FOLD).min(labels.len() - settings.max(2))
}

fn condition_mark(label: &str, on_end: Option<Callback<MouseEvent>>, texts: EffectTexts) -> Html {
    html! {
        if let Some(onclick) = on_end {
            <button type="button" class="effect" aria-label={texts.end(label)} title={texts.end(label)} {onclick}><span>{ label }</span>{ " ×" }</button>
        } else {
            <span class="effect">{ label }</span>
        }
    }
}

fn setting_mark(setting: &Setting, label: &str, props: &EffectMarksProps) -> Html {
    html! {
        if props.may_change {
            <SettingsLink class="effect is-setting" subject={setting.subject} label={label.to_owned()} />
        } else {
            <span class="effect">{ label }</span>
        }
    }
}
