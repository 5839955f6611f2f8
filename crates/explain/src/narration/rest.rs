//! The headline of a cluster at rest: what came of the last action, and what is wrong with the servers.

use flotilla_raft::Term;
use flotilla_simulator::sim::World;
use flotilla_text::i18n::{Lang, paragraph, say};

use super::{
    ActionPast, ActionResult, HeadlineQuestion, NamedWrite, ServerResult, Situation,
    WaitingRequest, WhyQuestion, WriteResult,
};
use crate::facts::{Holdup, WriteFate, has_fates};
use crate::observed::ObservedRun;
use crate::wording::EntryFate;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RestingHeadline {
    /// `None` if nothing came of the last action.
    pub result: Option<ActionResult>,
    pub situation: Situation,
    /// The next gravest fault of members, if the situation names one or an old leader.
    pub second_fault: Option<Box<Situation>>,
}

impl RestingHeadline {
    pub(crate) fn of(situation: Situation, past: ActionPast<'_>, run: ObservedRun<'_>) -> Self {
        let leader = situation.leader().and_then(|id| run.world.server(id));
        let result = ActionResult::of(&situation, past, run);

        // What a client has long been waiting for must hide neither the result nor a fault.
        let of_servers = leader
            .filter(|_| situation.is_about_clients())
            .map(|leader| Situation::of_servers(leader, run.world));
        let has_told_fate = has_fates(run) && situation.write_to_retry().is_some();
        let situation = match of_servers {
            Some(servers) if result.is_some() || has_told_fate && !servers.is_healthy() => servers,
            Some(_) | None => situation,
        };
        Self {
            result,
            second_fault: situation.next_fault(run.world).map(Box::new),
            situation,
        }
    }

    pub fn say(&self, lang: Lang) -> String {
        let situation = self.say_situation(lang);
        let Some(result) = &self.result else {
            return situation;
        };

        let mut sentences = match result {
            ActionResult::Wrong {
                told,
                is_before_action,
            } => vec![say_violation(told, *is_before_action, lang)],
            ActionResult::Violated {
                told,
                is_before_action,
            } => return say_violation(told, *is_before_action, lang),
            ActionResult::Waiting(waiting) => vec![waiting.say(lang)],
            ActionResult::LostChange(lost) => vec![
                lost.sentence.say(lang),
                say!(lang, "Ask for the change again."),
            ],
            ActionResult::Writes(results) => results.iter().map(|told| told.say(lang)).collect(),
            ActionResult::Read(read) => vec![read.say(lang)],
            ActionResult::Servers(servers) => return self.say_with_leader(servers, lang),
        };
        if self.begins_with_situation() {
            sentences.insert(0, situation);
        } else if !self.situation.is_healthy() && !self.implies_situation() {
            sentences.push(situation);
        }
        paragraph(sentences, lang)
    }

    fn say_situation(&self, lang: Lang) -> String {
        let second = self.second_fault.as_deref();
        let second = second.and_then(|fault| fault.say_as_second(lang));
        paragraph([self.situation.say(lang)].into_iter().chain(second), lang)
    }

    /// A result about servers always names the leader.
    fn say_with_leader(&self, result: &ServerResult, lang: Lang) -> String {
        let is_healthy = self.situation.is_healthy();
        let Some(leader) = self.situation.leader().filter(|_| is_healthy) else {
            return paragraph([result.say(lang), self.say_situation(lang)], lang);
        };

        if *result == ServerResult::KeepWriting {
            return say!(lang, "{leader} leads, and clients keep writing.", leader);
        }
        let leads = if matches!(*result, ServerResult::Deposed(_, old, _) if old == leader) {
            say!(lang, "{leader} leads again.", leader)
        } else {
            Situation::Leads(leader).say(lang)
        };
        paragraph([result.say(lang), leads], lang)
    }

    /// A hopeless cluster comes before a read that has ended.
    const fn begins_with_situation(&self) -> bool {
        self.situation.is_hopeless() && matches!(self.result, Some(ActionResult::Read(_)))
    }

    /// `true` if the sentence about a stuck write, or about a request that waits, has said the same. Neither tells a
    /// second fault.
    fn implies_situation(&self) -> bool {
        if self.second_fault.is_some() {
            return false;
        }
        let holdup = self.waiting().and_then(|waiting| waiting.holdup);

        match (&self.situation, holdup) {
            (Situation::OldLeaders(..), _) => self.has_stuck_write(),
            (Situation::AwaitsWrite(_), Some(Holdup::LacksOwnEntry(_))) => true,
            (Situation::Paused(_, paused), Some(Holdup::Paused(server))) => {
                paused.0 == server.into()
            }
            _ => false,
        }
    }

    fn has_stuck_write(&self) -> bool {
        let mut results = self.writes().iter();
        results.any(|result| result.fate == WriteFate::Stuck)
    }

    /// The question about its first sentence.
    pub fn question(&self, world: &World) -> Option<WhyQuestion> {
        let of_result = match &self.result {
            _ if self.begins_with_situation() => None,
            Some(
                ActionResult::Wrong { told, .. }
                | ActionResult::Violated { told, .. }
                | ActionResult::LostChange(told),
            ) => Some(told.question.clone()),
            Some(ActionResult::Waiting(waiting)) => waiting.question(),
            Some(ActionResult::Writes(results)) => results.first()?.question(),
            Some(ActionResult::Read(read)) => Some(read.question()),
            Some(ActionResult::Servers(servers)) => servers.question(self.situation.leader()?),
            None => None,
        };
        of_result.or_else(|| {
            let second = self.second_fault.as_deref().and_then(Situation::struck);
            Some(match (self.situation.question(world)?, second) {
                (WhyQuestion::Leads(leader, first), Some(second)) => {
                    WhyQuestion::Leads(leader, first.union(second))
                }
                (question, _) => question,
            })
        })
    }

    /// The sentence of an event that it repeats. Its question belongs to that event, and not to the present.
    pub const fn repeated(&self) -> Option<&HeadlineQuestion> {
        match &self.result {
            Some(
                ActionResult::Wrong { told, .. }
                | ActionResult::Violated { told, .. }
                | ActionResult::LostChange(told),
            ) => Some(told),
            Some(
                ActionResult::Waiting(_)
                | ActionResult::Writes(_)
                | ActionResult::Read(_)
                | ActionResult::Servers(_),
            )
            | None => None,
        }
    }

    /// `true` if it tells a violation or a wrong result.
    pub const fn is_violation(&self) -> bool {
        matches!(
            self.result,
            Some(ActionResult::Wrong { .. } | ActionResult::Violated { .. })
        )
    }

    /// `true` if it says why requests get nowhere, however often their clients try.
    pub fn tells_holdup(&self) -> bool {
        self.situation.is_hopeless() || self.has_stuck_write() || self.waiting().is_some()
    }

    pub const fn waiting(&self) -> Option<&WaitingRequest> {
        if let Some(ActionResult::Waiting(waiting)) = &self.result {
            Some(waiting)
        } else {
            None
        }
    }

    /// The writes whose fates it tells.
    pub fn writes(&self) -> &[WriteResult] {
        if let Some(ActionResult::Writes(results)) = &self.result {
            results
        } else {
            &[]
        }
    }

    /// `true` if its words have the name of this write.
    pub fn names_write(&self, request: u64) -> bool {
        self.named_requests().any(|named| named == request)
            || self.situation.named_write() == Some(request)
    }

    pub(super) fn named_requests(&self) -> impl Iterator<Item = u64> {
        self.named_writes().map(|(write, _)| write.request)
    }

    /// The commands that it names, in their order, each with the state and the term of its entry.
    pub fn entries(&self) -> impl Iterator<Item = (&str, EntryFate, Term)> {
        let named = self.named_writes();
        named.map(|(write, fate)| (&*write.name, fate, write.term))
    }

    fn named_writes(&self) -> impl Iterator<Item = (&NamedWrite, EntryFate)> {
        let with_fates = self.writes().iter().flat_map(|result| {
            let named = result.named().iter();
            named.map(|write| (write, result.entry_fate()))
        });
        with_fates.chain(self.waiting().into_iter().flat_map(WaitingRequest::named))
    }
}

fn say_violation(told: &HeadlineQuestion, is_before_action: bool, lang: Lang) -> String {
    let sentence = told.sentence.say_as_headline(lang);
    if is_before_action {
        paragraph([say!(lang, "This run went wrong earlier."), sentence], lang)
    } else {
        sentence
    }
}
