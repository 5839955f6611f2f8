//! The receiver of AppendEntries (Figure 2) and of InstallSnapshot (Figure 13).

use flotilla_raft::{AppendResult, Body, Entry, LogIndex, Rule, SnapshotChunk, Term};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::kv::SharedCommand;

use super::list::Checklist;
use crate::check::{Office, Operands, Refinement, Ruling};
use crate::transition::Transition;

pub(super) fn accept_leader(term: Term, event: &Transition, list: &mut Checklist) {
    let current = list.term;
    let rejects = event.reported(|rule| matches!(rule, Rule::RefuseStaleTerm { .. }));
    list.gate(
        Clause::AppendTerm,
        Operands::TermIsCurrent { term, current },
        !rejects,
    );
    if rejects && list.office == Office::Leader {
        list.refine(Refinement::SecondLeader);
    }

    if event.reported(|rule| matches!(rule, Rule::YieldToLeader { .. })) {
        let operands = Operands::Yield {
            term: current,
            vote: list.vote,
        };
        let actual = Ruling::Become(Office::Follower, current, event.after.voted_for());
        list.add(Clause::Yield, operands, actual);
    }
}

pub(super) fn compare_previous(
    index: LogIndex,
    term: Term,
    event: &Transition,
    list: &mut Checklist,
) {
    let log = event.before.log();
    let operands = Operands::PreviousEntry {
        index,
        term,
        found: log.term_at(index),
        base: log.base().0,
    };
    let accepts = matches!(
        event.reply(),
        Some(Body::AppendEntriesReply {
            result: AppendResult::Matched { .. },
            ..
        })
    );
    list.gate(Clause::AppendPrevious, operands, accepts);
}

pub(super) fn store(
    previous: LogIndex,
    entries: &[Entry<SharedCommand>],
    leader_commit: LogIndex,
    event: &Transition,
    list: &mut Checklist,
) {
    let log = event.before.log();
    let last_new = LogIndex(previous.0 + entries.len() as u64);
    let first_new = (previous.0 + 1..)
        .map(LogIndex)
        .zip(entries)
        .find(|(index, entry)| {
            *index >= log.first_index() && log.term_at(*index) != Some(entry.term)
        });

    let conflict =
        first_new.and_then(|(index, entry)| Some((index, log.term_at(index)?, entry.term)));
    let deleted = event
        .first_deleted()
        .map_or(Ruling::Nothing, Ruling::DeleteFrom);
    list.add(
        Clause::AppendConflict,
        Operands::Conflict(conflict),
        deleted,
    );

    let lacking = Operands::NewEntries(first_new.map(|(first, _)| (first, last_new)));
    let appended = event.rules.iter().find_map(|rule| match *rule {
        Rule::AppendEntries { first, last } => Some(Ruling::Append(first, last)),
        _ => None,
    });
    list.add(
        Clause::AppendNew,
        lacking,
        appended.unwrap_or(Ruling::Nothing),
    );

    let commit = event.before.commit_index();
    let new = event.after.commit_index();
    let operands = Operands::FollowCommit {
        leader_commit,
        commit,
        last_new,
    };
    list.add(
        Clause::AppendCommit,
        operands,
        Ruling::CommitIndex(new).only_if(new != commit),
    );
}

pub(super) fn install(chunk: &SnapshotChunk, event: &Transition, list: &mut Checklist) {
    let last = chunk.last_index;
    let commit = event.before.commit_index();
    let ignores = event.reported(|rule| matches!(rule, Rule::IgnoreOldSnapshot { .. }));
    list.gate(
        Clause::OldSnapshot,
        Operands::SnapshotIsNew { last, commit },
        !ignores,
    );

    let is_complete = event.reported(|rule| matches!(rule, Rule::StoreChunk { done: true, .. }));
    list.gate(None, Operands::SnapshotIsComplete(is_complete), is_complete);

    let operands = Operands::SnapshotEntry {
        index: last,
        term: chunk.last_term,
        found: event.before.log().term_at(last),
    };
    let discards = event.reported(|rule| matches!(rule, Rule::InstallSnapshot { .. }))
        && event.after.log().is_empty();
    list.add(
        Clause::SnapshotLog,
        operands,
        Ruling::DiscardLog.only_if(discards),
    );
}
