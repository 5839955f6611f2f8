//! Leads from a finding to a statement of the student's code. For a wrong value, that is the statement which set it.
//! For a step that never happened, it is the last statement that the server reached on the way to that step.

use flotilla_raft::{NodeId, Time};
use flotilla_text::i18n::{Lang, catalogue};

use super::evidence::{CodePlace, Evidence, RecordedFact};
use super::line::{CallSite, Event, RecordingLine, ServerEvent, Update};
use super::texts::{BrokenRule, FailureSign};
use super::values::RecordedValues;
use crate::SourceLine;

/// What a statement does: it sets a field, or sends a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct CodeStep {
    /// Its name in a recording.
    pub(super) key: &'static str,
    /// The paper's name for the field or the message.
    pub(super) name: &'static str,
    pub(super) is_message: bool,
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
    pub(super) const BACK_OFF: Self = Self::sets("backOff", "nextIndex");
    pub(super) const PASS_SNAPSHOT: Self = Self::sets("passSnapshot", "nextIndex");
    pub(super) const ENTRIES: Self = Self::sets("entries", "entries");
    pub(super) const PREV_LOG_TERM: Self = Self::sets("prevLogTerm", "prevLogTerm");
    pub(super) const LAST_LOG_TERM: Self = Self::sets("lastLogTerm", "lastLogTerm");
    pub(super) const LEADER_COMMIT: Self = Self::sets("leaderCommit", "leaderCommit");
    pub(super) const LOAD: Self = Self::sets("load", "currentTerm");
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
    /// `true` if that statement starts a goroutine, so that it has stopped nothing.
    pub(super) spawns: bool,
    /// The request that the server was refusing. `None` for the state at the end of the run.
    pub(super) rpc: Option<i64>,
    /// The follower to whose reply the server was reacting.
    pub(super) follower: Option<NodeId>,
    /// The operands of the statement in `reached`.
    pub(super) values: RecordedValues<'t>,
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
        set(node: NodeId, name: &str, function: &str, source: &str): "{node} set `{name}` in `{function}` (`{source}`).";
        sent(node: NodeId, name: &str, function: &str, source: &str): "{node} sent `{name}` in `{function}` (`{source}`).";
        not_set(node: NodeId, name: &str, source: &str): "From here, {node} does not reach `{source}`, which sets `{name}`.";
        not_sent(node: NodeId, name: &str, source: &str): "From here, {node} does not reach `{source}`, which sends `{name}`.";
        not_approached(node: NodeId, name: &str): "{node} runs none of the code that leads to `{name}`.";
    }
}

impl BlamedStatement {
    pub(super) fn of_update(server: NodeId, field: CodeStep, update: &Update<'_>) -> Option<Self> {
        Some(Self {
            server,
            step: field,
            place: update.assignment(field)?.to_code(),
            execution: Execution::Ran,
        })
    }

    pub(super) fn say(&self, lang: Lang) -> String {
        let texts = StatementTexts::new(lang);
        let CodePlace { function, source } = &self.place;
        let name = self.step.name;
        match (&self.execution, self.step.is_message) {
            (Execution::Ran, false) => texts.set(self.server, name, function, source),
            (Execution::Ran, true) => texts.sent(self.server, name, function, source),
            (Execution::StoppedAt(_), false) => texts.not_set(self.server, name, source),
            (Execution::StoppedAt(_), true) => texts.not_sent(self.server, name, source),
            (Execution::NotApproached, _) => texts.not_approached(self.server, name),
        }
    }
}

/// The updates of a server up to this line, the latest first.
pub(super) fn updates<'i, 'r>(
    lines: &'i [RecordingLine<'r>],
    server: NodeId,
    end: SourceLine,
) -> impl DoubleEndedIterator<Item = (SourceLine, &'i Update<'r>)> {
    let earlier = &lines[..lines.partition_point(|line| line.at <= end)];
    earlier
        .iter()
        .rev()
        .filter_map(move |line| match &line.event {
            Event::Server(id, ServerEvent::State(update)) if *id == server => {
                Some((line.at, &**update))
            }
            _ => None,
        })
}

impl Evidence {
    pub(super) fn stops_short(&self) -> bool {
        let statement = self.statement.as_ref();
        statement.is_some_and(|statement| matches!(statement.execution, Execution::StoppedAt(_)))
    }

    /// The finding's place moves to the statement that has decided, if that loses nothing.
    pub(super) fn blame(&mut self, statement: BlamedStatement) {
        match (&statement.execution, &mut self.place) {
            (Execution::Ran, Some(place))
                if place.function == statement.place.function && !self.is_at_statement =>
            {
                *place = statement.place;
                self.is_at_statement = true;
                return;
            }
            (Execution::StoppedAt(stop), _) => {
                self.place = Some(stop.clone());
                self.is_at_statement = true;
            }
            (Execution::Ran | Execution::NotApproached, _) => {}
        }
        self.statement = Some(statement);
    }
}

/// The statement that has given a field the value of which the finding complains.
pub(super) fn assignment(
    evidence: &Evidence,
    lines: &[RecordingLine<'_>],
) -> Option<BlamedStatement> {
    use FailureSign::*;
    use RecordedFact::{Rule, Sign};

    match evidence.fact {
        // The applier has moved on since `lastApplied` got its wrong value.
        Sign(WrongFirstEntry(id, ..) | AppliedBehindRestart(id, ..))
        | Rule(BrokenRule::AppliedBeforeSnapshot(id)) => {
            let is_start = |line: &&RecordingLine<'_>| {
                line.at <= evidence.line
                    && matches!(line.event, Event::Server(server, ServerEvent::Start(_)) if server == id)
            };
            let started = lines.iter().rfind(is_start)?.at;
            let (_, first) = updates(lines, id, evidence.line)
                .take_while(|(line, _)| *line > started)
                .last()?;
            if first.applied == first.snapshot {
                return None;
            }
            BlamedStatement::of_update(id, CodeStep::APPLIED, first)
        }

        // Later statements may have set the `nextIndex` of other followers.
        Sign(
            NextBeyondLog(id, follower, next, _)
            | NextBeforeLog(id, follower, next)
            | UndoneBackOff(id, follower, _, next)
            | LoweredNext(id, follower, _, next),
        ) => {
            let (_, update) = updates(lines, id, evidence.line)
                .filter(|(_, update)| update.next.is_some())
                .take_while(|(_, update)| update.next_of(follower) == Some(next))
                .last()?;
            BlamedStatement::of_update(id, CodeStep::NEXT, update)
        }

        ref fact if let Some(id) = fact.remover() => {
            let (_, update) =
                updates(lines, id, evidence.line).find(|(_, update)| update.log.is_some())?;
            let place = update
                .removal()
                .unwrap_or_else(|| last_assignment(update, lines))?;
            Some(BlamedStatement {
                server: id,
                step: CodeStep::LOG,
                place: place.to_code(),
                execution: Execution::Ran,
            })
        }

        // An earlier change of the log has nothing to do with this request.
        Rule(BrokenRule::Unstored(id, ..)) => {
            let sent = evidence.rpc.as_ref()?.line;
            let mut since = updates(lines, id, evidence.line).take_while(|(line, _)| *line > sent);
            let (_, update) = since.find(|(_, update)| update.changes(CodeStep::LOG))?;
            BlamedStatement::of_update(id, CodeStep::LOG, update)
        }

        _ => {
            let (id, field) = wrong_field(&evidence.fact)?;
            let (_, update) =
                updates(lines, id, evidence.line).find(|(_, update)| update.changes(field))?;
            BlamedStatement::of_update(id, field, update)
        }
    }
}

/// The last assignment to the log before a removal, unless the recording shows that the function takes two steps: this
/// statement adds entries, and another one removes some.
fn last_assignment<'r>(removal: &Update<'r>, lines: &[RecordingLine<'r>]) -> Option<CallSite<'r>> {
    let function = |update: &Update<'_>| update.place.map(|place| place.to_code().function);
    let statement = removal.assignment(CodeStep::LOG)?;
    let mut has_added = false;
    let mut has_other_remover = false;

    for line in lines {
        if let Event::Server(_, ServerEvent::State(update)) = &line.event
            && let Some((_, added)) = &update.log
            && let Some(other) = update.assignment(CodeStep::LOG)
            && function(update) == function(removal)
        {
            let is_same = other == statement;
            has_added |= is_same && added.len() > 0;
            has_other_remover |= !is_same && added.len() == 0;
        }
    }
    (!has_added || !has_other_remover).then_some(statement)
}

/// The server and the field, for a finding about a value that a statement has set.
const fn wrong_field(fact: &RecordedFact) -> Option<(NodeId, CodeStep)> {
    use BrokenRule::*;
    use FailureSign::*;
    use RecordedFact::{Rule, Sign};
    Some(match *fact {
        Rule(LoweredTerm(id, ..)) | Sign(StayedLeader(id, _)) => (id, CodeStep::TERM),
        Rule(ClearedVote(id, ..)) => (id, CodeStep::VOTE),
        Rule(LedWithoutVotes(id, ..)) | Sign(Abdicated(id, _)) => (id, CodeStep::ROLE),
        Rule(StoredSurplus(id, ..)) => (id, CodeStep::LOG),
        Rule(
            CommittedWithoutMajority(id, ..)
            | CommittedPriorTerm(id, ..)
            | CommittedOther(id, ..)
            | CommittedAhead(id, ..),
        )
        | Sign(CommitBeyondLog(id, ..) | CommittedUnreplaced(id, ..)) => (id, CodeStep::COMMIT),
        Sign(
            AppendedAsFollower(id)
            | AppendedOtherTerm(id, ..)
            | KeptTail(id, ..)
            | StoredOtherLog(id, ..)
            | WrongTrim(id, ..),
        ) => (id, CodeStep::LOG),
        Rule(Unacknowledged(id, ..)) => (id, CodeStep::MATCH),
        Rule(OlderSnapshot(id, ..))
        | Sign(
            AppliedBehindSnapshot(id, ..) | RejectedSnapshotEnd(id, _) | MisstatedSnapshot(id, ..),
        ) => (id, CodeStep::SNAPSHOT),

        _ => return None,
    })
}
