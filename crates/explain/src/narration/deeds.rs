//! The sentences about single deeds of servers. *Step* selects one for each hop, and a story tells them in order.

use flotilla_raft::{AppendResult, LogIndex, NodeId, Role, Rule, RuleChange, Term, VoteRefusal};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{
    Happening, MessageHead, MessageSummary, OperationStep, Server, World,
};
use flotilla_text::i18n::Translated;
use itertools::join;

use super::Sentence;
use super::happenings::{of_operation, operation_text};
use crate::facts::holders;
use crate::observed::{ObservedRun, rules_of};
use crate::wording::{Line, Needed, ServerGroup, Share, client_name, event_line};

/// A sentence shows at most this many entries from the end of a log.
const ENTRIES_SHOWN: u64 = 8;

/// A server's decision on a vote or on a commit.
fn decision(server: &Server, rule: &Rule) -> Option<Sentence> {
    let id = server.id();
    let deed = match *rule {
        // With this change, the vote has the voter's term instead of the candidate's.
        Rule::GrantVote { to, .. }
            if server.raft().policy.contains(RuleChange::VoteInLowerTerm) =>
        {
            Line::Votes(id.into(), to, server.hard_state().current_term)
        }
        Rule::GrantVote { to, term } => Line::Votes(id.into(), to, term),
        Rule::RefuseVote { to, why } => match why {
            VoteRefusal::StaleTerm { current, .. } => Line::RefusesTerm(id.into(), to, current),
            VoteRefusal::AlreadyVoted { for_node } if for_node == id => {
                Line::RefusesRival(id.into(), to)
            }
            VoteRefusal::AlreadyVoted { for_node } => {
                Line::RefusesSecondVote(id.into(), to, for_node)
            }
            VoteRefusal::LogNotUpToDate { .. } => Line::RefusesLog(id.into(), to),
            VoteRefusal::LiveLeader { .. } | VoteRefusal::Promised { .. } | VoteRefusal::NoVote => {
                Line::RefusesVote(id.into(), to)
            }
        },

        Rule::LeaderCommit { new, .. } => Line::Declares(id, new),
        Rule::CommitOnlyOwnTerm {
            index, entry_term, ..
        } if entry_term > Term::ZERO => {
            return Some(Line::WaitsForOwnTerm(ServerGroup(id.into()), index).into());
        }
        _ => return None,
    };
    Some(deed.into())
}

/// The deed that a stop of *Step* may tell. Under load, the waves of messages never end, and only commits have stops.
pub(super) fn for_step(id: NodeId, rule: &Rule, run: ObservedRun<'_>) -> Option<Sentence> {
    if !matches!(rule, Rule::LeaderCommit { .. }) && run.world.under_load() {
        return None;
    }

    let server = run.world.server(id)?;
    let group = ServerGroup(id.into());
    let line = match *rule {
        Rule::AppendEntries { last, .. } => Line::Store(group, 1, last),
        Rule::LogMismatch {
            prev_log_index,
            prev_log_term,
            found: Some(own),
            ..
        } => {
            return Some(
                Line::RejectsConflict(id.into(), prev_log_index, own, prev_log_term).into(),
            );
        }
        Rule::CountVote { from, .. } | Rule::VoteDenied { from } if from != id => {
            return votes_so_far(server, run.world);
        }
        Rule::LogMismatch { prev_log_index, .. } => Line::Reject(group, 1, prev_log_index),
        Rule::BackUp { .. } => Line::BacksUp(group),
        Rule::LeaderCommit { new, .. } if run.world.config().raft.policy.is_correct() => {
            Line::Commits(group, new)
        }
        Rule::FollowerCommit { old, new } if new > old => {
            if !run.witness.has_committed(server, new) {
                return Some(Line::Believes(id.into(), new).into());
            }
            Line::Learn(group, 1, new)
        }
        _ => return decision(server, rule),
    };
    Some(line.into())
}

/// `None` unless the server is still a candidate. A changed rule may count votes in another way.
fn votes_so_far(server: &Server, world: &World) -> Option<Sentence> {
    let &Role::Candidate { votes } = server.node()?.role() else {
        return None;
    };

    let votes = Count::new(votes, world.configuration_of(server));
    let deed = Line::HasVotes(server.id(), Share(votes), Needed(votes));
    world.config().raft.policy.is_correct().then(|| deed.into())
}

/// Among the deeds of one hop, a commit tells most, and a refusal more than the usual reply.
pub(super) const fn weight(deed: &Sentence) -> u8 {
    let Sentence::Line(line) = deed else {
        return 0;
    };
    match line {
        Line::Commits(..) | Line::Declares(..) => 3,
        Line::WaitsForOwnTerm(..)
        | Line::Reject(..)
        | Line::RefusesLog(..)
        | Line::RejectsConflict(..) => 2,
        Line::Store(..) | Line::Votes(..) => 1,
        _ => 0,
    }
}

/// Lists the deeds of each event of one run, for a story. Their words do not depend on the rules in force, so a run
/// and its twin have the same story until the servers act differently.
#[derive(Default)]
pub struct DeedReporter {
    /// The votes that each candidate has counted in its current election: candidate and voter.
    counted: Vec<(NodeId, NodeId)>,
    /// The numbers of the messages that a step has delayed.
    delayed: Vec<u64>,
}

impl DeedReporter {
    /// The sentences for the world's last event.
    pub fn report(&mut self, world: &World) -> Vec<Sentence> {
        let mut told = Vec::new();
        for happening in world.happenings() {
            match *happening {
                Happening::Rule(_, rule) if is_beyond_figure_2(rule) => {
                    told.extend(logged(happening, world).map(Sentence::Line))
                }
                Happening::Rule(id, rule) => told.extend(self.of_rule(id, rule, world)),
                Happening::Sent(head) => told.extend(rejection(head).map(Sentence::Line)),
                Happening::Delayed(head, _) => self.delayed.push(head.id),
                Happening::Delivered(head) if self.delayed.contains(&head.id) => {
                    told.push(late_arrival(head).into())
                }
                Happening::Operation {
                    number,
                    step: OperationStep::Ok,
                } => told.extend(result(number, world)),
                _ => {}
            }
            told.extend(new_state(happening, world).into_iter().map(Sentence::Line));
        }

        // A step reports its write last, although it applies what it has just stored.
        told.sort_by_key(|sentence| {
            matches!(
                sentence,
                Sentence::Line(Line::Applies(..) | Line::SkipsRetry(..) | Line::SkipsExpired(..))
            )
        });
        told
    }

    fn of_rule(&mut self, id: NodeId, rule: Rule, world: &World) -> Option<Sentence> {
        let server = world.server(id)?;
        let log = server.log();
        let deed = match rule {
            Rule::StartElection { term } => {
                self.counted.retain(|&(candidate, _)| candidate != id);
                Line::StartsElection(id, term)
            }
            Rule::CountVote { from, .. } if from != id => self.counts(server, from, world)?,
            Rule::BecomeLeader { term } => return Some(Line::RecordedLeader(id, term).into()),
            Rule::HigherTerm { new, .. } if server.is_leader() => Line::LeadsOn(id, new),
            Rule::StepDown { .. } => Line::StepsDownPlain(id),
            Rule::MatchAdvanced { of, match_index }
                if log.term_at(match_index).is_some()
                    && !holders(server, match_index, world).contains(of) =>
            {
                Line::CountsMissingCopy(id, of, match_index)
            }
            Rule::ReadConfirmed { index } if index < log.last_index() => {
                Line::ServesRead(id, index, log.last_index())
            }
            _ => return decision(server, &rule),
        };
        Some(deed.into())
    }

    /// Tells only of votes that Raft would not count.
    fn counts(&mut self, candidate: &Server, voter: NodeId, world: &World) -> Option<Line> {
        let id = candidate.id();
        let term = world
            .happenings()
            .iter()
            .find_map(|happening| match happening {
                Happening::Delivered(head) => Some(head.term),
                _ => None,
            })?;

        if term != candidate.hard_state().current_term {
            return Some(Line::CountsOtherTerm(id, voter, term));
        }
        if self.counted.contains(&(id, voter)) {
            return Some(Line::CountsAgain(id, voter));
        }
        self.counted.push((id, voter));
        None
    }
}

/// The changes of a server's vote, log and state machine.
fn new_state(happening: &Happening, world: &World) -> Vec<Line> {
    let mut deeds = Vec::new();
    match *happening {
        Happening::Wrote {
            node,
            hard_state,
            log,
            ..
        } => {
            if let Some(written) = hard_state
                && written.voted_for.is_none()
                && !adopts_term(world)
            {
                deeds.push(Line::HasNoVote(node, written.current_term));
            }

            if let Some((first, _, removed)) = log {
                if removed > 0 {
                    deeds.push(Line::Deletes(node.into(), first));
                }
                deeds.extend(world.server(node).map(has_log));
            }
        }
        Happening::Rule(id, Rule::InstallSnapshot { .. }) => {
            deeds.extend(world.server(id).map(has_log))
        }
        Happening::Crashed(id) => deeds.extend(super::entries::unwritten(id, world)),
        Happening::Restarted(id) => deeds.extend(world.server(id).into_iter().flat_map(restart)),
        Happening::Applied { node, index, .. }
            if world
                .happenings()
                .contains(&Happening::SessionExpired { node, index }) =>
        {
            deeds.push(Line::SkipsExpired(node, index))
        }
        Happening::Applied {
            node,
            index,
            duplicate: true,
            ..
        } => deeds.push(Line::SkipsRetry(node, index)),
        Happening::Applied {
            node, index, term, ..
        } => deeds.push(Line::Applies(node.into(), index, term)),
        _ => {}
    }
    deeds
}

/// The words of the event log.
pub(super) fn logged(happening: &Happening, world: &World) -> Option<Line> {
    let line = event_line(happening, world)?;
    Some(Line::Event(Translated::new(move |lang| line.text(lang))))
}

/// `true` for the rules about reads, PreVote, transfers, snapshots and members that a story tells.
const fn is_beyond_figure_2(rule: Rule) -> bool {
    matches!(
        rule,
        Rule::StartPreVote { .. }
            | Rule::RefusePreVote { .. }
            | Rule::RefuseVote {
                why: VoteRefusal::LiveLeader { .. }
                    | VoteRefusal::Promised { .. }
                    | VoteRefusal::NoVote,
                ..
            }
            | Rule::ReadWaitsForOwnTerm { .. }
            | Rule::LeaseRead { .. }
            | Rule::LeaseMissing { .. }
            | Rule::SendTimeoutNow { .. }
            | Rule::AbortTransfer { .. }
            | Rule::TransferUnderWay { .. }
            | Rule::UseConfiguration { .. }
            | Rule::ChangeWaitsForOwnTerm { .. }
            | Rule::InstallSnapshot { .. }
            | Rule::IgnoreOldSnapshot { .. }
    )
}

fn adopts_term(world: &World) -> bool {
    world
        .happenings()
        .iter()
        .any(|happening| matches!(happening, Happening::Rule(_, Rule::HigherTerm { .. })))
}

fn rejection(head: MessageHead) -> Option<Line> {
    let MessageSummary::AppendEntriesReply(result) = head.says else {
        return None;
    };
    match result {
        AppendResult::Matched { .. } => None,
        AppendResult::StaleTerm => Some(Line::RejectsTerm(head.from.into(), head.to)),
        AppendResult::Conflict { prev_log_index, .. } => {
            Some(Line::RejectsLog(head.from, head.to, prev_log_index))
        }
    }
}

/// The sentence for the arrival of a message that a step has delayed. `None` if a deed of its receiver tells more.
pub(super) fn of_delayed(head: MessageHead, run: ObservedRun<'_>) -> Option<Line> {
    let world = run.world;
    if world.under_load()
        || rules_of(head.to, world).any(|rule| for_step(head.to, rule, run).is_some())
    {
        return None;
    }

    let is_accepted = world.happenings().iter().any(|happening| {
        matches!(happening, Happening::Sent(reply) if matches!(reply.says, MessageSummary::AppendEntriesReply(AppendResult::Matched { .. })))
    });
    let has_entries = matches!(
        head.says,
        MessageSummary::AppendEntries { entries: 1.., .. }
    );
    // A changed rule may delete the entries that follow, or lower commitIndex.
    let changes_nothing = run.is_correct_and_safe();
    let log_end = world.server(head.to)?.log().last_index();
    Some(match late_arrival(head) {
        line if !is_accepted || !changes_nothing => line,
        _ if has_entries => Line::HasDelayedEntries(head.to, head.from),
        Line::GetsDelayedEntries(.., last) if last < log_end => {
            Line::KeepsLaterEntries(head.to, head.from, last)
        }
        line => line,
    })
}

/// The sentence for a copy that puts an election off, because its sender no longer leads.
pub(super) fn of_copy(head: MessageHead, run: ObservedRun<'_>) -> Option<Line> {
    let world = run.world;
    run.chronicle.copies.arrived_at(head.to, world.now())?;
    let puts_off = matches!(head.says, MessageSummary::AppendEntries { .. })
        && world.has_set_election_timer(head.to)
        && !world.server(head.from)?.is_leader();
    puts_off.then_some(Line::GetsCopy(head.to, head.from))
}

const fn late_arrival(head: MessageHead) -> Line {
    if let MessageSummary::AppendEntries {
        previous, entries, ..
    } = head.says
    {
        let last = LogIndex(previous.0.0 + entries);
        Line::GetsDelayedEntries(head.to, head.from, head.term, last)
    } else {
        Line::GetsDelayed(head.to, head.kind(), head.from, head.term)
    }
}

fn has_log(server: &Server) -> Line {
    let log = server.log();
    if log.last_index() == LogIndex::ZERO {
        return Line::HasEmptyLog(server.id().into());
    }

    let first = log.first_index().max(LogIndex(
        log.last_index().0.saturating_sub(ENTRIES_SHOWN) + 1,
    ));
    let omitted = (first > LogIndex(1)).then(|| "…".to_owned());
    let terms = log
        .iter_from(first)
        .map(|(_, entry)| entry.term.to_string());
    let terms = join(omitted.into_iter().chain(terms), ", ");
    Line::HasLog(server.id().into(), format!("[{terms}]"))
}

fn restart(server: &Server) -> [Line; 2] {
    let state = server.hard_state();
    let restarts = match state.voted_for {
        Some(candidate) => Line::RestartsWithVote(server.id(), state.current_term, candidate),
        None => Line::Restarts(server.id(), state.current_term),
    };
    [restarts, has_log(server)]
}

fn result(number: u64, world: &World) -> Option<Sentence> {
    let record = world.operation(number)?;
    if record.operation.is_read() {
        return of_operation(record, OperationStep::Ok, world).map(Sentence::Line);
    }

    let client = client_name(record, world)?;
    Some(Line::Confirmed(client, operation_text(record)).into())
}
