//! Puts the steps of a script in words, for the story and for the causes of an answer.

use flotilla_simulator::scenario::{Links, NodeSelector, Selector, Verb};
use flotilla_simulator::sim::NodeChange;
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Lang, list, say};
use itertools::join;

use super::{Several, on_one_line, percent, short_form};

/// Such a step can set many values. The note of a cause has the one that mattered.
pub(crate) const fn is_setting(verb: &Verb) -> bool {
    matches!(
        verb,
        Verb::Network(_) | Verb::Link { .. } | Verb::Node { .. } | Verb::Clock { .. }
    )
}

pub(crate) fn as_your_action(verb: &Verb, lang: Lang) -> String {
    your_action(verb, lang).unwrap_or_else(|| {
        let action = with_addressee(verb, lang);
        say!(lang, "Your action: {action}.", action)
    })
}

pub(crate) fn as_step(verb: &Verb, lang: Lang) -> String {
    usual_step(verb, lang).unwrap_or_else(|| {
        let action = with_addressee(verb, lang);
        say!(lang, "Action: {action}.", action)
    })
}

/// A whole sentence for the steps that nobody could take for a server's own deed.
fn usual_step(verb: &Verb, lang: Lang) -> Option<String> {
    let only = |selector: &Selector| selector.named().next().filter(|_| selector.0.len() == 1);
    Some(match verb {
        Verb::Crash(selector) | Verb::Unplug(selector) => {
            say!(lang, "{server} crashes.", server = only(selector)?)
        }
        Verb::Restart(selector) => say!(lang, "{server} restarts.", server = only(selector)?),
        Verb::Isolate(selector) => say!(lang, "{server} is isolated.", server = only(selector)?),
        Verb::Partition(groups) => say!(
            lang,
            "The network is partitioned: {groups}.",
            groups = join(groups, " | ")
        ),
        Verb::Heal(None) => say!(lang, "The network heals."),
        Verb::RequestBeside { beside, operation } => say!(
            lang,
            "The client beside {server} sends “{what}”.",
            server = beside,
            what = on_one_line(&operation.text(lang))
        ),
        Verb::Request {
            operation: write @ Operation::Put { .. },
            node: None,
        } => say!(lang, "A client writes {write}.", write = short_form(write)),
        _ => return None,
    })
}

/// The words of a verb, and for a request the server that it goes to.
fn with_addressee(verb: &Verb, lang: Lang) -> String {
    let action = on_one_line(&verb.text(lang));
    match verb {
        Verb::Request {
            node: Some(NodeSelector::Node(server)),
            ..
        }
        | Verb::Operation {
            node: Some(NodeSelector::Node(server)),
            ..
        } => say!(lang, "send “{action}” to {server}", action, server),
        _ => action,
    }
}

/// A whole sentence for the usual actions.
fn your_action(verb: &Verb, lang: Lang) -> Option<String> {
    Some(match verb {
        Verb::Crash(selector) | Verb::Unplug(selector) => {
            say!(lang, "You crashed {servers}.", servers = named(selector)?)
        }
        Verb::Restart(selector) => {
            say!(lang, "You restarted {servers}.", servers = named(selector)?)
        }
        Verb::Pause(selector) => say!(lang, "You paused {servers}.", servers = named(selector)?),
        Verb::Resume(selector) => say!(lang, "You resumed {servers}.", servers = named(selector)?),
        Verb::Wipe(selector) => say!(
            lang,
            "You wiped the disk of {servers}.",
            servers = named(selector)?
        ),
        Verb::Isolate(selector) => {
            say!(lang, "You isolated {servers}.", servers = named(selector)?)
        }
        Verb::Timeout(selector) => say!(
            lang,
            "You made {servers} time out.",
            servers = named(selector)?
        ),
        Verb::Snapshot(selector) => say!(
            lang,
            "You made {servers} take a snapshot.",
            servers = named(selector)?
        ),
        Verb::Node {
            nodes,
            change: Some(change),
        } if change.disk_hangs == Some(true) => say!(
            lang,
            "You made the disk of {servers} hang.",
            servers = named(nodes)?
        ),
        Verb::Add(NodeSelector::Node(server)) => say!(lang, "You added {server}.", server),
        Verb::Remove(NodeSelector::Node(server)) => {
            say!(lang, "You asked to remove {server}.", server)
        }
        Verb::Partition(groups) => say!(
            lang,
            "You partitioned the network: {groups}.",
            groups = join(groups, " | ")
        ),
        Verb::Cut(links) => say!(lang, "You cut {links}.", links),
        Verb::Intermittent { links, .. } => say!(lang, "You made {links} intermittent.", links),
        Verb::Request {
            operation: Operation::Get { key },
            node: Some(NodeSelector::Node(server)),
        } => say!(
            lang,
            "You read {key} from {server}.",
            key = on_one_line(key),
            server
        ),
        Verb::Request {
            operation: write @ Operation::Put { .. },
            node: Some(NodeSelector::Node(server)),
        } => say!(
            lang,
            "You sent the write {write} to {server}.",
            write = short_form(write),
            server
        ),
        Verb::Request { operation, .. } | Verb::RequestBeside { operation, .. } => {
            match operation {
                Operation::Get { key } => say!(lang, "You read {key}.", key = on_one_line(key)),
                Operation::Put { .. } => {
                    say!(lang, "You wrote {write}.", write = short_form(operation))
                }
                Operation::Delete { .. } | Operation::Cas { .. } => return None,
            }
        }
        Verb::Heal(None) => say!(lang, "You healed the network."),
        // The user has chosen the time that was left, but the step has only the whole timeout.
        Verb::Timer { node, .. } => say!(lang, "You changed the timer of {server}.", server = node),
        _ => return None,
    })
}

/// `None` if the selector has a word such as "followers".
fn named(selector: &Selector) -> Option<Several> {
    (selector.named().count() == selector.0.len()).then(|| Several(selector.named().collect()))
}

/// The label of a step with the values that it sets: `change the network (35 % of messages lost)`.
pub fn text_with_values(verb: &Verb, lang: Lang) -> String {
    let action = verb.text(lang);
    let values = values(verb, lang);
    if values.is_empty() {
        action
    } else {
        format!("{action} ({})", list(values, lang))
    }
}

fn values(verb: &Verb, lang: Lang) -> Vec<String> {
    let mut values = Vec::new();
    match *verb {
        Verb::Intermittent { period, .. } => values.push(say!(lang, "period {period}", period)),
        Verb::Network(change)
        | Verb::Link {
            change: Some(change),
            ..
        } => {
            values.extend(
                change
                    .latency
                    .map(|range| say!(lang, "latency {range}", range)),
            );
            values.extend(
                change
                    .loss
                    .map(percent)
                    .map(|percent| say!(lang, "{percent} % of messages lost", percent)),
            );
            values.extend(
                change
                    .duplicate
                    .map(percent)
                    .map(|percent| say!(lang, "{percent} % of messages duplicated", percent)),
            );
        }
        Verb::Node {
            change: Some(change),
            ..
        } => {
            values.extend(
                change
                    .sync
                    .map(|range| say!(lang, "disk sync {range}", range)),
            );
            values.extend(after_restart(change, lang));
        }
        _ => {}
    }
    values
}

/// The settings that a server reads only when it starts.
fn after_restart(change: NodeChange, lang: Lang) -> Option<String> {
    let switch = |name: &str, is_on: bool| {
        if is_on {
            say!(lang, "{name} on", name)
        } else {
            say!(lang, "{name} off", name)
        }
    };
    let settings = [
        change
            .election_timeout
            .map(|range| say!(lang, "election timeout {range}", range)),
        change
            .heartbeat
            .map(|interval| say!(lang, "heartbeat {interval}", interval)),
        change.pre_vote.map(|is_on| switch("PreVote", is_on)),
        change
            .check_quorum
            .map(|is_on| switch("CheckQuorum", is_on)),
    ];

    let settings = list(settings.into_iter().flatten(), lang);
    (!settings.is_empty()).then(|| say!(lang, "only after a restart: {settings}", settings))
}

/// `true` if the words of the step tell all that it does. "Crash the leader" does not say which server that is.
pub(crate) fn tells_its_effect(verb: &Verb) -> bool {
    let is_named = |servers: &Selector| servers.named().count() == servers.0.len();
    match verb {
        Verb::Crash(servers)
        | Verb::Unplug(servers)
        | Verb::Restart(servers)
        | Verb::Pause(servers)
        | Verb::Resume(servers)
        | Verb::Wipe(servers)
        | Verb::Isolate(servers)
        | Verb::Node { nodes: servers, .. } => is_named(servers),
        Verb::Partition(groups) => groups.iter().all(is_named),
        Verb::Cut(links) | Verb::Heal(Some(links)) | Verb::Intermittent { links, .. } => {
            let (Links::Direction { from, to } | Links::Between(from, to)) = links;
            is_named(from) && is_named(to)
        }
        _ => true,
    }
}
