//! Puts the causes of an answer in words. Only the scenario knows what a step was, and who made it.

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, say};
use itertools::join;

use super::verb::Target;
use super::{NodeSelector, Scenario, Selector, Verb};
use crate::explain::answer::{Cause, Reasoning};
use crate::explain::narration::short_form;
use crate::explain::observed::Initiator;
use crate::explain::wording::{CauseNote, Several, on_one_line};
use crate::sim::kv::Operation;

impl Cause {
    pub fn say(&self, scenario: &Scenario, lang: Lang) -> String {
        let step = self.step().and_then(|index| scenario.steps.get(index));
        let Some(step) = step.filter(|step| step.is_by_user()) else {
            return self.say_impersonally(scenario, lang);
        };

        let verb = self.with_names(&step.verb);
        if let Some(deed) = &self.deed {
            deed.say(true, lang)
        } else if let Some(server) = self.crashed_leader(&verb) {
            say!(lang, "You crashed {server}, the leader.", server)
        } else if let CauseNote::TimeoutChosen(server, _, left) = self.note {
            say!(
                lang,
                "You set the timer of {server} to run out in {left}.",
                server,
                left
            )
        } else if is_setting(&verb) && !matches!(self.note, CauseNote::DiskHangs(_)) {
            say!(lang, "Your action: {event}", event = self.note.say(lang))
        } else {
            as_your_action(&verb, lang)
        }
    }

    /// Calls no step the reader's own.
    pub fn say_impersonally(&self, scenario: &Scenario, lang: Lang) -> String {
        if let Some(deed) = &self.deed {
            return deed.say(false, lang);
        }

        let event = self.note.say(lang);
        if let Some(step) = self.step().and_then(|index| scenario.steps.get(index)) {
            let verb = self.with_names(&step.verb);
            return if let Some(server) = self.crashed_leader(&verb) {
                say!(lang, "The leader {server} crashes.", server)
            } else if is_setting(&verb) {
                event
            } else {
                as_step(&verb, lang)
            };
        }

        match self.occasion.map(|occasion| occasion.initiator) {
            Some(Initiator::RandomFault) => say!(lang, "A random fault: {event}", event),
            Some(Initiator::Start) => say!(lang, "From the start: {event}", event),
            Some(Initiator::Step(_) | Initiator::Program | Initiator::Servers) | None => event,
        }
    }

    /// A step may say "the leader" or "a follower". The cause knows which servers those were.
    fn with_names(&self, verb: &Verb) -> Verb {
        let mut named = verb.clone();
        let Some(first) = self.servers.iter().next() else {
            return named;
        };

        match named.target() {
            // A client stays in its place, whichever server it has asked.
            Target::Node(_) if verb.is_client_step() => {}
            // These are the new voters, and the cause has those that come or go.
            Target::Nodes(_) if matches!(verb, Verb::Members(_)) => {}
            Target::Nodes(nodes) if nodes.named().count() < nodes.0.len() => {
                *nodes = self.servers.iter().collect()
            }
            Target::Node(node) => *node = NodeSelector::Node(first),
            Target::Nodes(_)
            | Target::Groups(_)
            | Target::Links(_)
            | Target::Messages(_)
            | Target::Nobody => {}
        }
        named
    }

    /// The leader, if the step crashed it and no other server.
    fn crashed_leader(&self, verb: &Verb) -> Option<NodeId> {
        match (&self.note, verb) {
            (&CauseNote::LeaderCrashed(leader), Verb::Crash(nodes) | Verb::Unplug(nodes)) => {
                (nodes.0.len() == 1).then_some(leader)
            }
            _ => None,
        }
    }
}

impl Reasoning {
    /// Says what the list of causes lacks.
    pub fn caveat(&self, lang: Lang) -> Option<String> {
        self.is_incomplete.then(|| {
            say!(
                lang,
                "Flotilla does not know, or no longer remembers, all that led to this."
            )
        })
    }
}

/// Such a step can set many values. The note of a cause has the one that mattered.
pub(super) const fn is_setting(verb: &Verb) -> bool {
    matches!(
        verb,
        Verb::Network(_) | Verb::Link { .. } | Verb::Node { .. } | Verb::Clock { .. }
    )
}

pub(super) fn as_your_action(verb: &Verb, lang: Lang) -> String {
    your_action(verb, lang).unwrap_or_else(|| {
        let action = with_addressee(verb, lang);
        say!(lang, "Your action: {action}.", action)
    })
}

pub(super) fn as_step(verb: &Verb, lang: Lang) -> String {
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
