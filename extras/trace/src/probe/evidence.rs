//! A finding in a recording, with the student's function and the RPC that shows it.

use std::mem::discriminant;

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::check::Suspects;
use flotilla_text::i18n::Lang;
use itertools::join;

use super::cluster::{Cluster, RunPoint};
use super::cross_check::RecordedRpc;
use super::line::{CallSite, LineContent, Wait, WaitReason};
use super::logs::LogOutline;
use super::printable;
use super::statements::{BlamedStatement, Execution};
use super::texts::{BrokenRule, EvidenceTexts, FailureSign, LateStep};
use super::values::StatementValues;
use crate::SourceLine;

/// A place in the student's code.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CodePlace {
    pub function: String,
    /// The file and the line, such as `raft.go:412`. For an update, it is the line that releases the lock.
    pub source: String,
}

impl CodePlace {
    pub(crate) fn new(function: &str, source: &str) -> Self {
        Self {
            function: printable(function),
            source: printable(source),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RecordedFact {
    Rule(BrokenRule),
    Sign(FailureSign),
}

impl RecordedFact {
    /// The server, if it has removed entries that it had to keep.
    pub(super) const fn remover(&self) -> Option<NodeId> {
        use BrokenRule::*;
        match *self {
            Self::Rule(
                Truncated(id, ..) | LeaderRemoved(id, _) | DiscardedAfterSnapshot(id, ..),
            ) => Some(id),
            _ => None,
        }
    }

    pub(crate) fn say(&self, lang: Lang) -> String {
        use FailureSign::*;

        // A term 0 of a message may stand for a negative number, so only the quoted RPC shows it.
        let texts = EvidenceTexts::new(lang);
        match self {
            Self::Sign(MisstatedLog(node, _, Term(0), index, term)) => {
                texts.misstated_log(*node, *index, *term)
            }
            Self::Sign(MisstatedSnapshot(node, _, Term(0), index, term)) => {
                texts.misstated_snapshot(*node, *index, *term)
            }
            Self::Sign(WrongPreviousTerm(node, index, Term(0), term)) => {
                texts.wrong_previous_term(*node, *index, *term)
            }
            Self::Sign(HidTerm(node, own, other, Term(0))) => texts.hid_term(*node, *own, *other),
            Self::Rule(BrokenRule::AcceptedOldTerm(node, own, sender, Term(0))) => {
                texts.accepted_old_term(*node, *own, *sender)
            }
            Self::Rule(BrokenRule::LedWithoutVotes(node, term, 0, _)) => {
                texts.led_unelected(*node, *term)
            }
            Self::Sign(AppliedUnsubmitted(node, applied, index, command)) if command.is_empty() => {
                texts.applied_own(*node, applied, *index)
            }
            Self::Rule(rule) => rule.say(lang),
            Self::Sign(sign) => sign.say(lang),
        }
    }

    /// `true` if both are of one kind.
    pub fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Rule(one), Self::Rule(other)) => discriminant(one) == discriminant(other),
            (Self::Sign(one), Self::Sign(other)) => discriminant(one) == discriminant(other),
            _ => false,
        }
    }

    pub const fn is_rule(&self) -> bool {
        matches!(self, Self::Rule(_))
    }

    /// `true` if the program has stopped, so that the test must fail.
    pub(crate) const fn is_fatal(&self) -> bool {
        matches!(
            self,
            Self::Sign(
                FailureSign::Panic
                    | FailureSign::Panicked(_)
                    | FailureSign::ProbablyPanicked(_)
                    | FailureSign::HeldLock(_)
                    | FailureSign::BlockedHandler(..)
            )
        )
    }

    /// `true` if it only says what has gone wrong, and not why.
    pub(crate) const fn is_symptom(&self) -> bool {
        matches!(
            self,
            Self::Rule(BrokenRule::AppliedOther(..))
                | Self::Sign(
                    FailureSign::NoCause
                        | FailureSign::Panic
                        | FailureSign::Panicked(_)
                        | FailureSign::NeverApplied(..)
                )
        )
    }

    /// `true` for a description of the end, which blames nobody.
    pub const fn is_ending(&self) -> bool {
        matches!(
            self,
            Self::Sign(
                FailureSign::Leader(..)
                    | FailureSign::NoLeader
                    | FailureSign::NoCause
                    | FailureSign::Away(_)
            )
        )
    }
}

/// A request and its reply.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShownRpc {
    /// The line at which it was sent.
    pub line: SourceLine,
    method: String,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    /// With the names of the paper.
    fields: String,
}

impl ShownRpc {
    fn of(rpc: &RecordedRpc<'_>) -> Self {
        let request = rpc.request;
        let mut fields = request.fields();
        let agreement = match request.body {
            LineContent::Vote(_) | LineContent::PreVote(_) => "voteGranted",
            _ => "success",
        };
        if let Some(reply) = rpc.reply {
            let term = reply.sent_term.map(|term| format!("term {term}"));
            let agrees = reply.agrees.map(|agrees| format!("{agreement} {agrees}"));
            let has_hints = reply.agrees != Some(true) && !rpc.hints.is_empty();
            let hints = has_hints.then(|| printable(rpc.hints));
            let answer = join(term.into_iter().chain(agrees).chain(hints), ", ");
            fields.extend((!answer.is_empty()).then(|| format!(" → {answer}")));
        }
        Self {
            line: rpc.line,
            method: printable(request.method),
            from: rpc.from,
            to: request.to,
            fields,
        }
    }

    pub fn say(&self, lang: Lang) -> String {
        EvidenceTexts::new(lang).rpc(&self.method, self.from, self.to, &self.fields)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Evidence {
    pub fact: RecordedFact,
    /// The number of the event that shows it.
    pub event: u64,
    pub line: SourceLine,
    pub suspects: Suspects,
    pub place: Option<CodePlace>,
    /// The call that has led to the place of a panic, or to that of `wait`.
    pub caller: Option<CodePlace>,
    pub rpc: Option<ShownRpc>,
    pub statement: Option<BlamedStatement>,
    /// The blamed statement comes first. The statements that computed its operands follow.
    pub values: Vec<StatementValues>,
    /// The place at which a goroutine is stuck, and Go's word for the reason.
    pub wait: Option<(CodePlace, String)>,
    /// Number of times that this happens in the run.
    pub count: u32,
    /// The logs of the suspects at this line. Only the first finding of a run has them.
    pub logs: Vec<LogOutline>,
    /// `false` if `place` only shows the function.
    pub is_at_statement: bool,
    /// The false request that has led a correct server to break the rule. `place` is then that of its sender.
    pub misled_by: Option<FailureSign>,
    /// The step that `fact` misses, if it came after all.
    pub late_step: Option<LateStep>,
}

impl Cluster<'_> {
    /// `index` is the program's own.
    fn evidence(
        &self,
        fact: RecordedFact,
        (server, index): (NodeId, Option<i64>),
        rpc: Option<i64>,
    ) -> Evidence {
        let rpc = rpc.map(|number| ShownRpc::of(&self.rpcs[&number]));
        let ends = rpc.iter().flat_map(|rpc| [rpc.from, rpc.to]);
        Evidence {
            suspects: Suspects {
                servers: ends.chain([server]).collect(),
                index: index.map(|own| LogIndex(self.reading.numbering.index(own))),
            },
            rpc,
            ..Evidence::new(fact, self.event, self.line)
        }
    }

    pub(super) fn broken(&self, rule: BrokenRule, rpc: Option<i64>) -> Evidence {
        let subject = subject(&rule);
        self.evidence(RecordedFact::Rule(rule), subject, rpc)
    }

    pub(super) fn sign(&self, sign: FailureSign, server: NodeId, rpc: Option<i64>) -> Evidence {
        let index = match sign {
            FailureSign::SameRejection(_, _, index, _)
            | FailureSign::SlowBackOff(.., index)
            | FailureSign::EntryNotSent(_, _, index, _)
            | FailureSign::NotCounted(_, _, index, _)
            | FailureSign::NotApplied(_, _, index, _)
            | FailureSign::Uncommitted(_, index, _) => Some(index),
            _ => None,
        };
        self.evidence(RecordedFact::Sign(sign), (server, index), rpc)
    }
}

impl Evidence {
    pub(crate) fn new(fact: RecordedFact, event: u64, line: SourceLine) -> Self {
        Self {
            fact,
            event,
            line,
            suspects: Suspects::default(),
            place: None,
            caller: None,
            rpc: None,
            statement: None,
            values: Vec::new(),
            wait: None,
            count: 1,
            logs: Vec::new(),
            is_at_statement: false,
            misled_by: None,
            late_step: None,
        }
    }

    pub(super) fn at(self, place: Option<CallSite<'_>>) -> Self {
        let place = place.map(CallSite::to_code);
        Self { place, ..self }
    }

    pub(super) fn when(self, point: RunPoint) -> Self {
        Self {
            event: point.event,
            line: point.line,
            ..self
        }
    }

    pub(super) fn waiting(self, wait: Option<Wait<'_>>) -> Self {
        let wait = wait.map(|Wait(place, why)| (place.to_code(), printable(why)));
        Self { wait, ..self }
    }

    /// `place` is the very statement that has taken the step.
    pub(super) fn at_statement(self, place: Option<CallSite<'_>>) -> Self {
        Self {
            is_at_statement: true,
            ..self.at(place)
        }
    }

    pub(super) fn wait_reason(&self) -> Option<WaitReason> {
        self.wait.as_ref().map(|(_, word)| WaitReason::read(word))
    }

    pub fn say_fact(&self, lang: Lang) -> String {
        match &self.late_step {
            Some(late) => late.say(lang),
            None => self.fact.say(lang),
        }
    }

    /// The statement to look at. The server has run it.
    pub fn statement_place(&self) -> Option<&CodePlace> {
        match &self.statement {
            _ if self.is_at_statement => self.place.as_ref(),
            Some(statement) if statement.execution == Execution::Ran => Some(&statement.place),
            _ => self.wait.as_ref().map(|(place, _)| place),
        }
    }

    /// Names the function of a finding that has no statement.
    pub fn say_function(&self, lang: Lang) -> Option<String> {
        let CodePlace { function, source } = self.place.as_ref()?;
        let sentence = EvidenceTexts::new(lang).seen_in(function, source);
        self.statement_place().is_none().then_some(sentence)
    }

    pub fn advice(&self, lang: Lang) -> Option<&'static str> {
        let texts = EvidenceTexts::new(lang);
        let sign = match (&self.fact, &self.misled_by) {
            (RecordedFact::Rule(broken), None) => return Some(broken.rule().get(lang)),
            (RecordedFact::Rule(_), Some(sign)) | (RecordedFact::Sign(sign), _) => sign,
        };
        match (sign, self.wait_reason()) {
            (FailureSign::HeldLock(_), Some(WaitReason::Send)) => Some(texts.unlock_first()),
            (FailureSign::HeldLock(_), Some(WaitReason::Lock)) => Some(texts.locks_twice()),
            // The advice names the usual faults, and a goroutine that is stuck shows the real one.
            (_, Some(WaitReason::Lock | WaitReason::Send)) if self.statement.is_some() => None,
            (_, Some(WaitReason::NilChannel)) => None,
            _ => Some(sign.advice()?.get(lang)),
        }
    }

    /// What the statement does, where a goroutine waits, the call that has led there, and how often this happens.
    /// They are for a reader who sees the [`statement_place`](Self::statement_place).
    pub fn circumstances(&self, lang: Lang) -> Vec<String> {
        self.circumstances_beside(self.statement_place(), lang)
    }

    fn circumstances_beside(&self, shown: Option<&CodePlace>, lang: Lang) -> Vec<String> {
        let texts = EvidenceTexts::new(lang);
        let mut sentences = Vec::new();
        if let Some(sign) = &self.misled_by {
            sentences.push(RecordedFact::Sign(sign.clone()).say(lang));
        }
        if let Some(blamed) = &self.statement
            && (blamed.execution != Execution::Ran || Some(&blamed.place) != shown)
        {
            sentences.push(blamed.say(lang));
        }

        if let Some((CodePlace { function, source }, word)) = &self.wait {
            sentences.push(match WaitReason::read(word) {
                WaitReason::Lock => texts.waits_for_lock(function, source),
                WaitReason::Reply => texts.waits_for_reply(function, source),
                WaitReason::Group => texts.waits_for_group(function, source),
                WaitReason::Signal => texts.waits_for_signal(function, source),
                WaitReason::Send => texts.waits_to_send(function, source),
                WaitReason::Receive => texts.waits_to_receive(function, source),
                WaitReason::NilChannel => texts.waits_on_nil(function, source),
                WaitReason::HiddenPanic => texts.hidden_panic(function, source),
                WaitReason::Returned => texts.returned(function, source),
                WaitReason::Running => texts.still_runs(function, source),
                WaitReason::Left => texts.left(function),
                WaitReason::Other => texts.waits(function, source, word),
            });
        }
        if let Some(caller) = &self.caller {
            sentences.push(texts.called_by(&caller.function, &caller.source));
        }
        sentences.extend((self.count > 1).then(|| texts.times(self.count)));
        sentences
    }

    /// The fact and its place come first, then the circumstances and the advice.
    pub fn sentences(&self, lang: Lang) -> Vec<String> {
        let fact = self.say_fact(lang);
        let texts = EvidenceTexts::new(lang);
        let mut sentences = vec![match &self.place {
            // The change shows where the function unlocks, and a reader would take that line for the removal.
            Some(at) if self.fact.remover().is_some() && !self.is_at_statement => {
                texts.somewhere_in(&at.function, &fact)
            }
            Some(at) => texts.in_function(&at.function, &at.source, &fact),
            None => fact,
        }];
        sentences.extend(self.circumstances_beside(self.place.as_ref(), lang));
        sentences.extend(self.advice(lang).map(str::to_owned));
        sentences
    }
}

/// The server that breaks the rule, and the entry in question.
pub(super) const fn subject(rule: &BrokenRule) -> (NodeId, Option<i64>) {
    use BrokenRule::*;
    match *rule {
        AcceptedOldTerm(node, ..)
        | LoweredTerm(node, ..)
        | ClearedVote(node, ..)
        | VotedTwice(node, ..)
        | LedWithoutVotes(node, ..)
        | SentAsOtherLeader(node, _)
        | UnnotedVote(node, ..)
        | UnsavedVote(node, ..)
        | ForgotTerm(node, ..)
        | ForgotVote(node, ..)
        | OlderSnapshot(node, ..)
        | RestoredOlder(node, ..)
        | AppliedOutOfOrder(node, ..)
        | IgnoredTerm(node, ..)
        | SavedWithoutSnapshot(node)
        | AppliedBeforeSnapshot(node)
        | AppliedOther(node, ..) => (node, None),
        VotedForOlderLog(node, _, _, _, index, _)
        | AcceptedAfterOther(node, index, ..)
        | AcceptedAfterGap(node, index, _)
        | Unstored(node, index, _)
        | SentUnlogged(node, index, _)
        | StoredSurplus(node, _, index)
        | Truncated(node, index, _)
        | LeaderRemoved(node, index)
        | Unacknowledged(node, _, index)
        | CommittedWithoutMajority(node, index, ..)
        | CommittedPriorTerm(node, _, index, _)
        | CommittedAhead(node, index, _)
        | CommittedOther(node, index, ..)
        | UnsavedEntries(node, index)
        | ForgotEntries(node, index, _)
        | DiscardedAfterSnapshot(node, _, index, _) => (node, Some(index)),
    }
}
