//! A leader takes office, appends commands, handles replies, and counts copies.

use flotilla_raft::{
    AppendResult, Body, Configuration, InstallResult, LogIndex, Message, NodeId, Progress, Rule,
};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::kv::SharedCommand;

use super::list::Checklist;
use crate::check::{Office, Operands, Refinement, Ruling};
use crate::transition::{DecisionInput, Transition};

pub(super) fn take_office(event: &Transition, list: &mut Checklist) {
    if !event.reported(|rule| matches!(rule, Rule::BecomeLeader { .. })) {
        return;
    }

    let last = event.before.log().last_index();
    let members = event.after.configuration().members();
    if let Some(progress) = members.iter().find_map(|id| event.after.progress(id)) {
        let actual = Ruling::StartIndices(progress.next_index(), progress.match_index());
        list.add(Clause::NextIndex, Operands::NewLeader { last }, actual);
    }
    if event.after.log().last_index() > last {
        list.note(Refinement::NoOp);
    }
}

pub(super) fn command(event: &Transition, list: &mut Checklist) {
    let operands = Operands::HasOffice {
        own: list.office,
        needed: Office::Leader,
    };
    let refuses = event.reported(|rule| matches!(rule, Rule::NotLeader { .. }));
    list.gate(Clause::FollowerReplies, operands, !refuses);
}

pub(super) fn append(event: &Transition, list: &mut Checklist) {
    if let DecisionInput::Request(_) = event.input
        && let Some(&Rule::LeaderAppend { index }) = event.rules.first()
    {
        let operands = Operands::LeaderAppend {
            last: event.before.log().last_index(),
            term: list.term,
        };
        list.add(
            Clause::ClientCommand,
            operands,
            Ruling::Append(index, index),
        );
    }
}

pub(super) fn reply(reply: &Message<SharedCommand>, event: &Transition, list: &mut Checklist) {
    let follower = reply.from;
    let actual = reaction(follower, event);
    let operands = Operands::TermIsCurrent {
        term: reply.term,
        current: list.term,
    };
    list.silent_gate(Clause::OnSuccess, operands, actual != Ruling::Nothing);
    list.require(Office::Leader);
    if list.has_stopped() {
        return;
    }
    let Some(progress) = event.before.progress(follower) else {
        return list.note(Refinement::Outsider);
    };

    match reply.body {
        Body::AppendEntriesReply {
            result: AppendResult::Matched { match_index: index },
            ..
        }
        | Body::InstallSnapshotReply {
            result: InstallResult::Matched { match_index: index },
            ..
        } => {
            let known = progress.match_index();
            list.add(
                Clause::OnSuccess,
                Operands::Accepted {
                    follower,
                    index,
                    known,
                },
                actual,
            );
        }
        Body::AppendEntriesReply {
            result:
                AppendResult::Conflict {
                    prev_log_index: previous,
                    ..
                },
            ..
        } => {
            let next = progress.next_index();
            list.add(
                Clause::OnRejection,
                Operands::Rejected {
                    follower,
                    previous,
                    next,
                },
                actual,
            );
            refine_rejection(previous, progress, actual, event, list);
        }
        Body::AppendEntriesReply {
            result: AppendResult::StaleTerm,
            ..
        } => list.note(Refinement::OutdatedRejection),
        _ => {}
    }
}

fn reaction(follower: NodeId, event: &Transition) -> Ruling {
    let reported = event.rules.iter().find_map(|rule| match *rule {
        Rule::MatchAdvanced { match_index, .. } => Some(Ruling::MatchIndex(match_index)),
        Rule::BackUp { next_index, .. } => Some(Ruling::NextIndex(next_index)),
        _ => None,
    });

    // A changed rule can lower matchIndex without a report.
    let old = event.before.counted_index(follower);
    let new = event.after.counted_index(follower);
    let lowered = new.filter(|_| new < old).map(Ruling::MatchIndex);
    reported.or(lowered).unwrap_or(Ruling::Nothing)
}

/// Figure 2 lowers nextIndex by one. This names the core's reason for anything else.
fn refine_rejection(
    previous: LogIndex,
    progress: &Progress,
    actual: Ruling,
    event: &Transition,
    list: &mut Checklist,
) {
    let is_latest = previous.next() == progress.next_index()
        && previous > progress.match_index()
        && progress.snapshot().is_none();
    if actual == Ruling::Nothing && !is_latest {
        list.refine(Refinement::OutdatedRejection);
    }

    if let Ruling::NextIndex(_) = actual {
        let mut changes = event.before.policy().changes();
        if changes.all(|change| Clause::of(change) != Clause::OnRejection) {
            list.refine(Refinement::FastBackUp);
        }
        if previous.next() < progress.next_index() {
            list.note(Refinement::SentAhead);
        }
    }
}

/// The commit rule, if a copy has become known that is not committed yet.
pub(super) fn count_copies(event: &Transition, list: &mut Checklist) {
    let Some(NewCopy {
        matched,
        own,
        members,
        report,
    }) = NewCopy::of(event)
    else {
        return;
    };
    let Transition { before, after, .. } = event;
    let counted = |id| match matched {
        Some((follower, index)) if id == follower => index,
        _ if id == before.id() => own,
        _ => before.counted_index(id).unwrap_or_default(),
    };

    let up_to = matched.map_or(own, |(_, index)| index);
    let on_majority = members.by_majority().quorum_index(counted);
    let index = match report {
        Some(Rule::LeaderCommit { new, .. }) => new,
        Some(Rule::CommitOnlyOwnTerm { index, .. }) => index.max(on_majority),
        _ if on_majority > before.commit_index() => on_majority,
        _ if up_to > before.commit_index() => up_to,
        _ => return,
    };

    let holders = members
        .electorate()
        .iter()
        .filter(|&id| counted(id) >= index);
    let count = list.count(holders.collect(), members);
    list.gate(
        Clause::Commit,
        Operands::Copies { index, count },
        report.is_some(),
    );
    if members.is_voter(before.id()) && own < index {
        list.note(Refinement::OwnDisk);
    }

    let term = before.log().term_at(index).or(after.log().term_at(index));
    let operands = Operands::OwnTerm {
        index,
        term: term.unwrap_or_default(),
        current: after.current_term(),
    };
    list.gate(
        Clause::Commit,
        operands,
        matches!(report, Some(Rule::LeaderCommit { .. })),
    );
}

/// The news that makes a leader count: a follower or its own disk has stored entries.
struct NewCopy {
    /// The follower and its new matchIndex.
    matched: Option<(NodeId, LogIndex)>,
    /// The end of the leader's own log on its disk.
    own: LogIndex,
    /// A configuration is in force as soon as the leader has appended it.
    members: Configuration,
    /// The core reports a count only if it finds enough copies.
    report: Option<Rule>,
}

impl NewCopy {
    /// The state at the first count that the core reports, or else at the end of the event.
    fn of(event: &Transition) -> Option<Self> {
        let Transition { before, after, .. } = event;
        let stored = after
            .counted_index(after.id())
            .unwrap_or(after.durable_index());
        let mut copy = Self {
            matched: None,
            own: stored.min(before.log().last_index()),
            members: *before.configuration(),
            report: None,
        };

        for &rule in &event.rules {
            match rule {
                Rule::MatchAdvanced { of, match_index } => copy.matched = Some((of, match_index)),
                Rule::LeaderAppend { index } => copy.own = stored.min(index),
                Rule::UseConfiguration { configuration, .. } => copy.members = configuration,
                Rule::LeaderCommit { .. } | Rule::CommitOnlyOwnTerm { .. } => {
                    copy.report = Some(rule);
                    return Some(copy);
                }
                _ => {}
            }
        }

        let has_counted =
            copy.matched.is_some() || event.input == DecisionInput::Disk && before.is_leader();
        has_counted.then_some(copy)
    }
}

pub(super) fn note_sent_ahead(event: &Transition, list: &mut Checklist) {
    for sent in &event.sends {
        if let Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } = &sent.message.body
            && !entries.is_empty()
            && let Some(progress) = event.after.progress(sent.message.to)
            && progress.next_index() > prev_log_index.next()
        {
            list.note(Refinement::SentAhead);
        }
    }
}
