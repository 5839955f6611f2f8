//! Leads from a finding to a statement of the student's code. For a wrong value, that is the statement which set it.
//! For a step that never happened, it is the last statement that the server reached on the way to that step.

use flotilla_raft::{NodeId, Time};
use flotilla_text::i18n::{Lang, catalogue};

use super::evidence::{CodePlace, Evidence, RecordedFact};
use super::line::{CallSite, Event, RecordingLine, ServerEvent};
use super::texts::{BrokenRule, FailureSign};

/// What a statement does: it sets a field, or sends a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct CodeStep {
    /// Its name in a recording.
    pub(super) key: &'static str,
    /// The paper's name for the field or the message.
    name: &'static str,
    is_message: bool,
}

impl CodeStep {
    pub(super) const TERM: Self = Self::sets("term", "currentTerm");
    pub(super) const VOTE: Self = Self::sets("vote", "votedFor");
    pub(super) const ROLE: Self = Self::sets("role", "role");
    pub(super) const LOG: Self = Self::sets("log", "log");
    pub(super) const COMMIT: Self = Self::sets("commit", "commitIndex");
    pub(super) const APPLIED: Self = Self::sets("applied", "lastApplied");
    pub(super) const SNAPSHOT: Self = Self::sets("snapshot", "lastIncludedIndex");
    pub(super) const MATCH: Self = Self::sets("match", "matchIndex");
    pub(super) const NEXT: Self = Self::sets("next", "nextIndex");
    pub(super) const LEAD: Self = Self::sets("lead", "role");
    pub(super) const ACCEPT: Self = Self::sets("accept", "success");
    pub(super) const GRANT: Self = Self::sets("grant", "voteGranted");
    pub(super) const RESTORE: Self = Self::sets("restore", "SnapshotValid");
    pub(super) const APPLY: Self = Self::sends("apply", "ApplyMsg");
    pub(super) const REQUEST_VOTE: Self = Self::sends("requestVote", "RequestVote");
    pub(super) const APPEND_ENTRIES: Self = Self::sends("appendEntries", "AppendEntries");
    pub(super) const INSTALL_SNAPSHOT: Self = Self::sends("installSnapshot", "InstallSnapshot");

    const fn sets(key: &'static str, name: &'static str) -> Self {
        Self {
            key,
            name,
            is_message: false,
        }
    }

    const fn sends(key: &'static str, name: &'static str) -> Self {
        Self {
            key,
            name,
            is_message: true,
        }
    }
}

/// A statement on the way to a step. The recorder writes the nearest one first.
#[derive(Clone, Copy)]
pub(super) struct Approach<'t> {
    pub(super) step: &'t str,
    /// The statement that takes the step.
    pub(super) goal: CallSite<'t>,
    /// The statement, and the time at which it last ran. `None` if the server has run nothing on that way.
    pub(super) reached: Option<(CallSite<'t>, Time)>,
}

/// The statement that has taken a step, or should have.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BlamedStatement {
    pub(super) server: NodeId,
    pub(super) step: CodeStep,
    pub(super) place: CodePlace,
    pub(super) execution: Execution,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Execution {
    Ran,
    StoppedAt(CodePlace),
    NotApproached,
}

catalogue! {
    /// `source` is a file and a line. `name` is a field such as "commitIndex", or a message.
    StatementTexts {
        set(node: NodeId, name: &str, function: &str, source: &str): "{node} last set `{name}` in `{function}` (`{source}`).";
        sent(node: NodeId, name: &str, function: &str, source: &str): "{node} last sent `{name}` in `{function}` (`{source}`).";
        would_set(node: NodeId, name: &str, function: &str, source: &str): "{node} would set `{name}` in `{function}` (`{source}`).";
        would_send(node: NodeId, name: &str, function: &str, source: &str): "{node} would send `{name}` in `{function}` (`{source}`).";
        stopped(function: &str, source: &str): "On the way there, it does not get past `{source}` in `{function}`.";
        not_approached: "It runs none of the code that leads there.";
    }
}

impl BlamedStatement {
    pub(super) fn sentences(&self, lang: Lang) -> Vec<String> {
        let texts = StatementTexts::new(lang);
        let CodePlace { function, source } = &self.place;
        let CodeStep {
            name, is_message, ..
        } = self.step;
        let hindrance = match &self.execution {
            Execution::Ran if is_message => {
                return vec![texts.sent(self.server, name, function, source)];
            }
            Execution::Ran => return vec![texts.set(self.server, name, function, source)],
            Execution::StoppedAt(stop) => texts.stopped(&stop.function, &stop.source),
            Execution::NotApproached => texts.not_approached().to_owned(),
        };
        let step = if is_message {
            texts.would_send(self.server, name, function, source)
        } else {
            texts.would_set(self.server, name, function, source)
        };
        vec![step, hindrance]
    }
}

/// The statement that has given a field the value of which the finding complains.
pub(super) fn assignment(
    lines: &[RecordingLine<'_>],
    evidence: &Evidence,
) -> Option<BlamedStatement> {
    let (server, step) = wrong_field(&evidence.fact)?;
    let earlier = lines
        .iter()
        .rev()
        .skip_while(|line| line.at > evidence.line);
    let mut changes = earlier.filter_map(|line| match &line.event {
        Event::Server(id, ServerEvent::State(update)) if *id == server => update.assignment(step),
        _ => None,
    });
    let place = changes.next()??.to_code();
    Some(BlamedStatement {
        server,
        step,
        place,
        execution: Execution::Ran,
    })
}

/// The server and the field, for a finding about a value that a statement has set.
const fn wrong_field(fact: &RecordedFact) -> Option<(NodeId, CodeStep)> {
    use BrokenRule::*;
    use FailureSign::*;
    use RecordedFact::{Rule, Sign};
    Some(match *fact {
        Rule(LoweredTerm(id, ..) | ForgotTerm(id, ..) | SentAsOtherLeader(id, _)) => {
            (id, CodeStep::TERM)
        }
        Rule(ClearedVote(id, ..) | ForgotVote(id, ..)) => (id, CodeStep::VOTE),
        Rule(LedWithoutVotes(id, ..)) | Sign(Abdicated(id, _)) => (id, CodeStep::ROLE),
        Rule(
            Truncated(id, ..)
            | LeaderRemoved(id, _)
            | ForgotEntries(id, ..)
            | DiscardedAfterSnapshot(id, ..)
            | StoredSurplus(id, ..),
        )
        | Sign(EmptyLog(id)) => (id, CodeStep::LOG),
        Rule(
            CommittedWithoutMajority(id, ..)
            | CommittedPriorTerm(id, ..)
            | CommittedOther(id, ..)
            | CommittedAhead(id, ..),
        )
        | Sign(CommitBeyondLog(id, ..) | CommittedUnreplaced(id, ..)) => (id, CodeStep::COMMIT),
        Rule(Unacknowledged(id, ..)) => (id, CodeStep::MATCH),
        Rule(OlderSnapshot(id, ..))
        | Sign(AppliedBehindSnapshot(id, ..) | ShiftedBySnapshot(id, ..)) => {
            (id, CodeStep::SNAPSHOT)
        }
        Sign(NextBeyondLog(id, ..) | NextBeforeLog(id, ..)) => (id, CodeStep::NEXT),
        _ => return None,
    })
}
