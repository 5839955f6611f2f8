//! The exercise about one AppendEntries request. The core itself answers it.

use flotilla_raft::{
    AppendResult, Body, Configuration, Effect, Entry, HardState, Input, LogIndex, Message, Node,
    NodeId, Output, Payload, Persistent, Rule, Settings, Term, Time,
};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_text::i18n::{Lang, say};
use itertools::join;

use super::{ExerciseSubject, Mistake};
use crate::Logs;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    pub leader: NodeId,
    pub follower: NodeId,
    /// The term of the request, and of the leader's last entry.
    pub term: Term,
    /// The follower's current term before the request.
    pub follower_term: Term,
    pub prev_log_index: LogIndex,
    pub prev_log_term: Term,
    /// The terms of the leader's entries after `prev_log_index`, or of the first of them.
    pub entries: Vec<Term>,
}

/// The rule of Figure 2 that decides the outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Case {
    StaleTerm,
    TooShort,
    OtherTerm,
    Appends,
    Conflict,
    Unchanged,
}

pub(super) struct RequestOutcome {
    pub case: Case,
    pub success: bool,
    pub log: Vec<Term>,
}

/// The entries have the simulator's type of command, so that the page has only one copy of the core.
fn entry(&term: &Term) -> Entry<SharedCommand> {
    let payload = Payload::Noop;
    Entry { term, payload }
}

impl Request {
    pub(super) fn deliver(&self, logs: &Logs) -> RequestOutcome {
        let disk = Persistent {
            hard_state: HardState {
                current_term: self.follower_term,
                voted_for: None,
            },
            snapshot: None,
            log: logs.log(self.follower).iter().map(entry).collect(),
        };
        let members = Configuration::new(logs.servers());
        let mut out = Output::default();
        let mut node = Node::start(
            self.follower,
            Settings::default(),
            members,
            disk,
            LogIndex::ZERO,
            &mut out,
        );

        node.step(Time::ZERO, Input::Message(self.message()), &mut out);
        let mut success = false;
        while let Some(effect) = out.effects.pop() {
            match effect {
                Effect::Persist(write) => {
                    node.step(Time::ZERO, Input::Durable(write.seq), &mut out)
                }
                Effect::Send(Message {
                    body: Body::AppendEntriesReply { result, .. },
                    ..
                }) => {
                    success = matches!(result, AppendResult::Matched { .. });
                }
                _ => {}
            }
        }

        let case = out.rules.iter().find_map(|rule| match rule {
            Rule::RefuseStaleTerm { .. } => Some(Case::StaleTerm),
            Rule::LogMismatch { found: None, .. } => Some(Case::TooShort),
            Rule::LogMismatch { .. } => Some(Case::OtherTerm),
            Rule::TruncateConflict { .. } => Some(Case::Conflict),
            Rule::AppendEntries { .. } => Some(Case::Appends),
            _ => None,
        });
        let log = node.log().iter_from(LogIndex(1));
        RequestOutcome {
            case: case.unwrap_or(Case::Unchanged),
            success,
            log: log.map(|(_, entry)| entry.term).collect(),
        }
    }

    fn message(&self) -> Message<SharedCommand> {
        Message {
            from: self.leader,
            to: self.follower,
            term: self.term,
            body: Body::AppendEntries {
                prev_log_index: self.prev_log_index,
                prev_log_term: self.prev_log_term,
                entries: self.entries.iter().map(entry).collect(),
                leader_commit: LogIndex::ZERO,
                round: 0,
            },
        }
    }

    pub(super) fn task(&self, lang: Lang) -> String {
        let fields = format!(
            "term = {}, prevLogIndex = {}, prevLogTerm = {}, entries = [{}]",
            self.term,
            self.prev_log_index,
            self.prev_log_term,
            join(&self.entries, ", ")
        );
        say!(
            lang,
            "{follower} is in term {term}. It receives this AppendEntries from {leader}: {fields}. What does it reply, and what is its log afterwards?",
            follower = self.follower,
            term = self.follower_term,
            leader = self.leader,
            fields
        )
    }

    pub(super) fn check(
        &self,
        logs: &Logs,
        success: bool,
        log: &[Term],
        lang: Lang,
    ) -> Vec<Mistake> {
        let outcome = self.deliver(logs);

        let mut mistakes = Vec::new();
        if success != outcome.success {
            mistakes.push(Mistake {
                subject: ExerciseSubject::Reply,
                reason: self.say_reply(outcome.case, lang),
                claim: None,
            });
        }
        if log != outcome.log {
            mistakes.push(Mistake {
                subject: ExerciseSubject::Log,
                reason: self.say_log(&outcome, lang),
                claim: None,
            });
        }
        mistakes
    }

    pub(super) fn key(&self, logs: &Logs, lang: Lang) -> [String; 2] {
        let outcome = self.deliver(logs);
        [
            self.say_reply(outcome.case, lang),
            self.say_log(&outcome, lang),
        ]
    }

    fn say_reply(&self, case: Case, lang: Lang) -> String {
        let follower = self.follower;
        let index = self.prev_log_index;
        let term = self.prev_log_term;

        match case {
            Case::StaleTerm => say!(
                lang,
                "{follower} replies false: the request has term {term}, and {follower} is already in term {current}.",
                follower,
                term = self.term,
                current = self.follower_term
            ),
            Case::TooShort => say!(
                lang,
                "{follower} replies false: it has no entry at index {index}.",
                follower,
                index
            ),
            Case::OtherTerm => say!(
                lang,
                "{follower} replies false: its entry {index} does not have term {term}.",
                follower,
                index,
                term
            ),
            Case::Appends | Case::Conflict | Case::Unchanged => say!(
                lang,
                "{follower} replies true: its entry {index} has term {term}, and the request is not from an earlier term. Later entries do not matter for the reply.",
                follower,
                index,
                term
            ),
        }
    }

    fn say_log(&self, outcome: &RequestOutcome, lang: Lang) -> String {
        let follower = self.follower;
        let log = join(&outcome.log, ", ");
        match outcome.case {
            Case::StaleTerm | Case::TooShort | Case::OtherTerm => say!(
                lang,
                "The log stays [{log}]: {follower} rejects the request, and a rejection changes no entry.",
                log,
                follower
            ),
            Case::Appends => say!(
                lang,
                "The log becomes [{log}]: {follower} appends those entries of the request that it does not have yet.",
                log,
                follower
            ),
            Case::Conflict => say!(
                lang,
                "The log becomes [{log}]: {follower} deletes the first entry that conflicts with the request and all that follow it, and appends the new entries.",
                log,
                follower
            ),
            Case::Unchanged => say!(
                lang,
                "The log stays [{log}]: the request has no entry that {follower} lacks, and a follower deletes entries only after a conflict.",
                log,
                follower
            ),
        }
    }
}
