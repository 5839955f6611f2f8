//! Puts the causes of an answer in words. Only the scenario knows what a step was, and who made it.

use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{NodeSelector, Scenario, Target, Verb};
use flotilla_text::i18n::{Lang, say};

use super::{Cause, Reasoning};
use crate::observed::Initiator;
use crate::wording::{CauseNote, as_step, as_your_action, is_setting};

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
            Some(
                Initiator::Step(_)
                | Initiator::Program
                | Initiator::IntermittentLink
                | Initiator::Servers,
            )
            | None => event,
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
