//! The sentences for happenings of messages, nodes and the network.

use flotilla_raft::{NodeId, NodeSet, Span};
use flotilla_simulator::sim::{
    HOLD, Happening, IntermittentStep, LossCause, MessageHead, MessageSummary, NetworkConditions,
    NodeChange, Probability, ReadFrom,
};
use flotilla_text::i18n::{Lang, list, paragraph, say, text, with_decimal_sign};
use itertools::join;

use super::Say;
use super::rules::say_rule;

impl Say for Happening {
    fn say(&self, lang: Lang) -> String {
        match self {
            Self::Sent(head) => head.say(lang),
            Self::Delivered(head) if is_heartbeat(head) => say!(
                lang,
                "{to} receives a heartbeat from {from}.",
                to = head.to,
                from = head.from
            ),
            Self::Delivered(head) => say!(
                lang,
                /// {message} is a name such as "RequestVote".
                "{to} receives {message} from {from}.",
                to = head.to,
                message = head.kind().name(),
                from = head.from
            ),
            Self::Lost(head, cause) => lost(head, *cause, lang),
            Self::Duplicated(head) => say!(
                lang,
                "A message from {from} to {to} ({kind}) is duplicated.",
                from = head.from,
                to = head.to,
                kind = kind(head, lang)
            ),
            Self::Copied(head, _) => say!(
                lang,
                "A copy of a message from {from} to {to} ({kind}) is on its way.",
                from = head.from,
                to = head.to,
                kind = kind(head, lang)
            ),
            Self::Delayed(head, HOLD) => say!(
                lang,
                "A message from {from} to {to} ({kind}) is held until you release it.",
                from = head.from,
                to = head.to,
                kind = kind(head, lang)
            ),
            Self::Delayed(head, duration) => say!(
                lang,
                "A message from {from} to {to} ({kind}) is delayed by {duration}.",
                from = head.from,
                to = head.to,
                kind = kind(head, lang),
                duration
            ),
            Self::ElectionTimeout(node) => say!(
                lang,
                "The election timer of {server} runs out.",
                server = node
            ),
            Self::HeartbeatTimeout(node) => say!(lang, "{server} sends heartbeats.", server = node),
            Self::Rule(node, rule) => say_rule(Some(*node), rule, lang),
            Self::Applied {
                node,
                index,
                duplicate: false,
                ..
            } => say!(
                lang,
                "{server} applies entry {index}.",
                server = node,
                index
            ),
            Self::Applied { node, index, .. } => say!(
                lang,
                "{server} skips entry {index}, a retry of a request that it has already applied.",
                server = node,
                index
            ),
            Self::SessionExpired { node, index } => say!(
                lang,
                "{server} skips entry {index}, because its client's session has expired.",
                server = node,
                index
            ),
            Self::Restored { node, snapshot } => say!(
                lang,
                "{server} restores its state from the snapshot up to entry {index}.",
                server = node,
                index = snapshot.index
            ),
            Self::Wrote {
                node,
                log: Some((first, last, 1..)),
                ..
            } if last < first => say!(
                lang,
                "{server} deletes the entries after index {index} from its log.",
                server = node,
                index = last
            ),
            // `event_line` makes no line for these.
            Self::Wrote { .. } | Self::Durable { .. } | Self::WroteSnapshot { .. } => String::new(),
            // `event_line` has these sentences, because they need a client's name or a server's clock.
            Self::Operation { .. }
            | Self::Client(_)
            | Self::WillLoseReply(_)
            | Self::TimeoutChosen(..) => String::new(),
            Self::Crashed(node) => say!(lang, "{server} crashes.", server = node),
            Self::Restarted(node) => say!(lang, "{server} restarts from its disk.", server = node),
            Self::Paused(node) => say!(lang, "{server} is paused." as "event", server = node),
            Self::Resumed(node) => say!(lang, "{server} resumes.", server = node),
            Self::Wiped(node) => say!(lang, "The disk of {server} is wiped.", server = node),
            Self::Added(node) => say!(
                lang,
                "{server} is added with an empty disk and no configuration.",
                server = node
            ),
            Self::Isolated(node) => say!(
                lang,
                "{server} is isolated from all other servers.",
                server = node
            ),
            Self::Clock { node, rate } => say!(
                lang,
                "The clock of {server} runs at {rate} times its normal speed.",
                server = node,
                rate
            ),
            Self::LinkCut(from, to) => say!(lang, "The link from {from} to {to} is cut.", from, to),
            Self::LinkHealed(from, to) => {
                say!(lang, "The link from {from} to {to} is healed.", from, to)
            }
            Self::Intermittent(from, to, step) => intermittent(*from, *to, *step, lang),
            Self::Link {
                from,
                to,
                conditions,
            } => link(*from, *to, *conditions, lang),
            Self::Network(conditions) => network(*conditions, lang),
            Self::Reads(ReadFrom::Leader) => say!(lang, "Reads now go to the leader."),
            Self::Reads(ReadFrom::Followers) => say!(lang, "Reads now go to followers."),
            Self::Partitioned(groups) => partitioned(groups, lang),
            Self::AllHealed => say!(lang, "Every link is healed."),
            Self::ChaosBegan => say!(lang, "Random faults begin."),
            Self::ChaosEnded => say!(lang, "Random faults end, and everything is healed."),
            Self::Node { node, change } => own_settings(*node, *change, lang),
            Self::DiskGoesOn(node) => {
                say!(lang, "The disk of {server} works again.", server = node)
            }
            Self::LoadStopped => say!(lang, "The load stops."),
            Self::ManualTimeouts(true) => say!(lang, "No server starts an election by itself now."),
            Self::ManualTimeouts(false) => say!(lang, "The election timers run again."),
            Self::AutoRetry(true) => say!(
                lang,
                "Clients now retry a stuck write by themselves, unless you sent it to a particular server."
            ),
            Self::AutoRetry(false) => say!(lang, "A stuck write now waits until you retry it."),
        }
    }
}

const fn is_heartbeat(head: &MessageHead) -> bool {
    matches!(head.says, MessageSummary::AppendEntries { entries: 0, .. })
}

/// `heartbeat`, or the name of the RPC.
fn kind(head: &MessageHead, lang: Lang) -> &'static str {
    if is_heartbeat(head) {
        text!("heartbeat").get(lang)
    } else {
        head.kind().name()
    }
}

fn lost(head: &MessageHead, cause: LossCause, lang: Lang) -> String {
    let MessageHead { from, to, .. } = *head;
    let kind = kind(head, lang);
    match cause {
        LossCause::Loss => say!(
            lang,
            "A message from {from} to {to} ({kind}) is lost.",
            from,
            to,
            kind
        ),
        LossCause::Cut => say!(
            lang,
            "A message from {from} to {to} ({kind}) is lost on the cut link.",
            from,
            to,
            kind
        ),
        LossCause::Down => say!(
            lang,
            "A message from {from} to {to} ({kind}) is lost, because {to} is down.",
            from,
            to,
            kind
        ),
        LossCause::Unsent => say!(
            lang,
            "{from} crashes before its message to {to} ({kind}) leaves.",
            from,
            to,
            kind
        ),
        LossCause::Dropped => say!(
            lang,
            "A message from {from} to {to} ({kind}) is dropped.",
            from,
            to,
            kind
        ),
    }
}

fn partitioned(groups: &[NodeSet], lang: Lang) -> String {
    match &Vec::from_iter(groups.iter().filter(|group| !group.is_empty()))[..] {
        [only] => say!(
            lang,
            "The network has one group: {servers}.",
            servers = list(only.iter(), lang)
        ),
        several => say!(
            lang,
            "The network is partitioned: {groups}.",
            groups = join(several, " | ")
        ),
    }
}

fn intermittent(from: NodeId, to: NodeId, step: IntermittentStep, lang: Lang) -> String {
    match step {
        IntermittentStep::Begins(period) => say!(
            lang,
            "The link from {from} to {to} goes down, and is now intermittent with a period of {period}.",
            from,
            to,
            period
        ),
        IntermittentStep::GoesDown => {
            say!(lang, "The link from {from} to {to} goes down.", from, to)
        }
        IntermittentStep::ComesUp => {
            say!(lang, "The link from {from} to {to} comes up.", from, to)
        }
        IntermittentStep::Ends => say!(
            lang,
            "The link from {from} to {to} is no longer intermittent.",
            from,
            to
        ),
    }
}

fn link(from: NodeId, to: NodeId, conditions: Option<NetworkConditions>, lang: Lang) -> String {
    let Some(conditions) = conditions else {
        return say!(
            lang,
            "The link from {from} to {to} uses the usual settings again.",
            from,
            to
        );
    };
    let latency = latency(conditions, lang);
    let loss = percent(conditions.loss);
    say!(
        lang,
        "The link from {from} to {to} now has a latency of {latency} and a loss of {percent} %.",
        from,
        to,
        latency,
        percent = loss
    )
}

fn network(conditions: NetworkConditions, lang: Lang) -> String {
    let mut sentences = vec![say!(
        lang,
        "The network now has a latency of {latency} and a loss of {percent} %.",
        latency = latency(conditions, lang),
        percent = percent(conditions.loss)
    )];
    if conditions.duplicate.numerator() > 0 {
        sentences.push(say!(
            lang,
            "It duplicates {percent} % of the messages.",
            percent = percent(conditions.duplicate)
        ));
    }
    paragraph(sentences, lang)
}

fn latency(conditions: NetworkConditions, lang: Lang) -> String {
    let (low, high) = conditions.latency;
    if low == high {
        with_decimal_sign(Span(low), lang)
    } else {
        with_decimal_sign(format_args!("{}–{}", Span(low), Span(high)), lang)
    }
}

fn own_settings(node: NodeId, change: Option<NodeChange>, lang: Lang) -> String {
    let Some(change) = change else {
        return say!(
            lang,
            "{server} uses the cluster's settings again.",
            server = node
        );
    };

    let mut sentences = Vec::new();
    if change.disk_hangs == Some(true) {
        sentences.push(say!(
            lang,
            "The disk of {server} hangs: no write completes.",
            server = node
        ));
    }
    if let Some(sync) = change.sync {
        sentences.push(say!(
            lang,
            "The disk of {server} now takes {duration} for a write.",
            server = node,
            duration = sync
        ));
    }

    // The other settings rarely change, and the step names them.
    if sentences.is_empty() {
        sentences.push(say!(lang, "{server} gets its own settings.", server = node));
    }
    paragraph(sentences, lang)
}

/// Rounds to two decimals.
pub(crate) fn percent(probability: Probability) -> f64 {
    let hundredths = (probability.numerator() * 10_000 + Probability::ONE / 2) / Probability::ONE;
    hundredths as f64 / 100.0
}
