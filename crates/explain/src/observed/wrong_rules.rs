//! Recognises the occasions on which a wrong rule can act. Until its first one, a rule has changed nothing, and no
//! explanation blames it.
//!
//! A change can act whenever its clause applies. Where that is the case in almost every run, a further test may tell
//! that the change agrees with the clause. A new change needs no such test.

use flotilla_raft::{AppendResult, LogIndex, Rule, RuleChange};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::{
    Happening, MessageHead, MessageSummary, OperationStep, Server, World,
};

use super::majority::log_end;

/// `false` if the change certainly makes no difference to this happening of the world's last event.
pub(super) fn is_occasion(change: RuleChange, happening: &Happening, world: &World) -> bool {
    use Clause::*;
    let clause = Clause::of(change);
    let is_recovered = matches!(clause, CurrentTerm | VotedFor | CommitIndex | LastApplied);
    if is_recovered && !world.config().start.is_empty() {
        return true;
    }

    match *happening {
        // The explanation of a message foretells its effect, so its departure counts.
        Happening::Sent(ref head) | Happening::Delivered(ref head) => {
            world.server(head.to).is_some_and(|to| {
                applies_to_message(clause, head, to, world)
                    && may_differ_on_message(change, head, to, world)
            })
        }
        Happening::Rule(id, rule) => world.server(id).is_some_and(|server| {
            applies_to_rule(clause, rule, server, world) && may_differ_on_rule(change, rule, server)
        }),
        Happening::Restarted(_) => is_recovered,
        Happening::ElectionTimeout(_) => matches!(clause, FollowerTimeout | Retry),
        Happening::Duplicated(head) | Happening::Copied(head, _) => {
            clause == CountVotes
                && matches!(
                    head.says,
                    MessageSummary::RequestVote { .. } | MessageSummary::RequestVoteReply { .. }
                )
        }
        Happening::Wrote {
            node,
            log: Some((_, _, removed)),
            ..
        } => {
            let is_leader = world.server(node).is_some_and(Server::is_leader);
            let deleting = if is_leader {
                ClientCommand
            } else {
                AppendConflict
            };
            clause == Log || removed > 0 && clause == deleting
        }
        Happening::Applied { node, index, .. } => {
            clause == Apply
                && (change != RuleChange::ApplyBeforeCommit
                    || world
                        .server(node)
                        .is_some_and(|server| index > server.commit_index()))
        }
        Happening::Operation { number, step } => match clause {
            Sessions => matches!(step, OperationStep::Tried { attempt: 2.., .. }),
            ReadOwnTerm | ReadConfirm | LeaseLength => world
                .operation(number)
                .is_some_and(|record| record.operation.is_read()),
            _ => clause == FollowerReplies,
        },
        _ => false,
    }
}

fn applies_to_message(clause: Clause, head: &MessageHead, to: &Server, world: &World) -> bool {
    use Clause::*;
    if clause == HigherTerm {
        return true;
    }
    match head.says {
        MessageSummary::RequestVote { .. } | MessageSummary::PreVote { .. } => match clause {
            LearnerVote => !world.configuration_of(to).is_voter(head.to),
            OutsideCandidate => !world.configuration_of(to).is_voter(head.from),
            _ => matches!(clause, VoteTerm | VoteOnce | VoteLog),
        },
        MessageSummary::RequestVoteReply { granted } => granted && clause == CountVotes,
        MessageSummary::PreVoteReply { granted, .. } => !granted && clause == PreVoteTerm,
        MessageSummary::AppendEntries { .. } => match clause {
            VotedFor | AppendPrevious | AppendConflict | AppendNew | AppendCommit => {
                head.term >= to.hard_state().current_term && world.carries(head.from, head.to)
            }
            _ => matches!(clause, AppendTerm | Yield),
        },
        MessageSummary::AppendEntriesReply(AppendResult::Matched { .. })
        | MessageSummary::InstallSnapshotReply { .. } => clause == OnSuccess,
        MessageSummary::AppendEntriesReply(_) => matches!(clause, OnSuccess | OnRejection),
        MessageSummary::InstallSnapshot { .. } => matches!(clause, OldSnapshot | SnapshotLog),
        _ => false,
    }
}

fn may_differ_on_message(
    change: RuleChange,
    head: &MessageHead,
    to: &Server,
    world: &World,
) -> bool {
    use RuleChange::*;
    let receiver_end = log_end(to);
    let (_, receiver_last_index) = receiver_end;

    match (change, head.says) {
        (ForgetVote | VoteClearedSameTerm | LeadOnInHigherTerm | CountDuplicateVotes, _) => false,
        (
            CountStaleVotes
            | CountStaleReplies
            | AppendFromLowerTerm
            | VoteInLowerTerm
            | VoteCountsForLowerTerm,
            _,
        ) => head.term < to.hard_state().current_term,
        (_, MessageSummary::RequestVote { last } | MessageSummary::PreVote { last, .. }) => {
            match change {
                VoteWithoutLogCheck
                | VoteLastTermOnly
                | VoteTermOrLength
                | VoteComparesCommitted => last < receiver_end,
                VoteLogLengthOnly => (last < receiver_end) != (last.1 < receiver_last_index),
                VoteOnlyForNewerLog => last == receiver_end,
                _ => true,
            }
        }
        (
            _,
            MessageSummary::AppendEntries {
                previous: (index, term),
                entries,
                commit,
            },
        ) => {
            let found = to.log().term_at(index);
            let end = index.0 + entries;
            match change {
                AppendWithoutTermCheck => found.is_some_and(|found| found != term),
                TruncateOnHeartbeat => end < receiver_last_index.0,
                AckOwnLastIndex => entries == 0 && receiver_end != (term, index),
                CommitOwnLastIndex => found != Some(term) || commit.0 > end,
                _ => true,
            }
        }
        (_, MessageSummary::AppendEntriesReply(AppendResult::Matched { match_index })) => {
            match change {
                MatchCanRegress => world
                    .server(head.from)
                    .is_some_and(|from| match_index < from.durable_index()),
                _ => change != MatchFromNack,
            }
        }
        _ => true,
    }
}

fn applies_to_rule(clause: Clause, rule: Rule, server: &Server, world: &World) -> bool {
    use Clause::*;
    if matches!(clause, RemovedLeader | LeaderRetires) {
        let has_led = server.is_leader() || matches!(rule, Rule::StepDown { .. });
        return has_led && !world.configuration_of(server).is_voter(server.id());
    }

    match rule {
        Rule::HigherTerm { .. } => matches!(clause, HigherTerm | VotedFor),
        Rule::StartElection { .. } => clause == StartElection,
        Rule::YieldToLeader { .. } => matches!(clause, VotedFor | PreVoteVote),
        Rule::BecomeLeader { .. } => match clause {
            LeaveJoint => world.configuration_of(server).is_joint(),
            _ => matches!(
                clause,
                CountVotes
                    | CommitIndex
                    | NextIndex
                    | MatchIndex
                    | Heartbeats
                    | SendEntries
                    | Commit
                    | NoOp
            ),
        },
        Rule::NotLeader { .. } => clause == AppendFields,
        Rule::MatchAdvanced { .. } | Rule::LeaderCommit { .. } => clause == Commit,
        Rule::StartTransfer { .. } => clause == TransferTimeout,
        Rule::SendTimeoutNow { .. } => clause == LeaseTransfer,
        Rule::UseConfiguration { configuration, .. } if clause == LeaveJoint => {
            configuration.is_joint()
        }
        Rule::UseConfiguration { .. } | Rule::CatchUp { .. } => {
            matches!(clause, ChangeOwnTerm | EnterJoint)
        }
        _ => false,
    }
}

fn may_differ_on_rule(change: RuleChange, rule: Rule, server: &Server) -> bool {
    use RuleChange::*;

    match change {
        ForgetVote
        | VoteClearedByHeartbeat
        | RestartCommitsWholeLog
        | CountDuplicateVotes
        | CountStaleVotes => false,
        VoteClearedSameTerm => matches!(rule, Rule::YieldToLeader { .. }),
        LeadOnInHigherTerm => server.is_leader(),
        CommitPriorTerm | CommitPreviousTerm | CommitPriorTermOnAll => {
            matches!(rule, Rule::LeaderCommit { new, .. } if is_of_earlier_term(server, new))
        }
        CommitStopsAtPriorTerm => is_of_earlier_term(server, server.commit_index().next()),
        _ => true,
    }
}

fn is_of_earlier_term(server: &Server, index: LogIndex) -> bool {
    let term = server.log().term_at(index);
    term.is_some_and(|term| term < server.hard_state().current_term)
}
