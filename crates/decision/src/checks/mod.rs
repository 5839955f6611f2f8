//! Lists the checks of one event in the order of Figure 2. Each role has a file.

mod candidate;
mod follower;
mod leader;
mod list;
mod voter;

use flotilla_raft::{Body, Message, Rule, RuleChange};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::kv::SharedCommand;
pub(crate) use list::Checklist;

use crate::check::{Office, Operands, Refinement, Ruling};
use crate::transition::{DecisionInput, Transition};

pub(crate) fn of(event: &Transition) -> Checklist {
    let mut list = Checklist::new(event.before);
    match &event.input {
        DecisionInput::Message(_, message) => of_message(message, event, &mut list),
        DecisionInput::Request(operation) if !operation.is_read() => {
            leader::command(event, &mut list)
        }
        DecisionInput::Request(_)
        | DecisionInput::ElectionTimeout
        | DecisionInput::HeartbeatTimeout
        | DecisionInput::Disk
        | DecisionInput::Order => {}
    }

    // One input can lead to all of these: the only voter times out, wins, and commits its no-op.
    candidate::count_pre_votes(event, &mut list);
    candidate::campaign(event, &mut list);
    candidate::count_votes(event, &mut list);
    leader::take_office(event, &mut list);
    leader::append(event, &mut list);
    // Under a changed rule, a leader may serve a call and count again. That count does not decide the reply.
    if !event.input.is_call() {
        leader::count_copies(event, &mut list);
    }

    leader::note_sent_ahead(event, &mut list);
    if event.sends.iter().any(|sent| sent.id.is_none()) {
        list.note(Refinement::WaitsForDisk);
    }
    list
}

fn of_message(message: &Message<SharedCommand>, event: &Transition, list: &mut Checklist) {
    adopt_term(message, event, list);

    match &message.body {
        Body::RequestVote {
            last_log_index,
            last_log_term,
            ..
        }
        | Body::PreVote {
            last_log_index,
            last_log_term,
            ..
        } => {
            voter::vote(message, (*last_log_term, *last_log_index), event, list);
        }
        Body::RequestVoteReply { granted } => {
            candidate::vote_reply(message.term, *granted, event, list)
        }
        Body::PreVoteReply {
            campaign_term,
            granted,
        } => candidate::pre_vote_reply(*campaign_term, *granted, event, list),
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            ..
        } => {
            follower::accept_leader(message.term, event, list);
            follower::compare_previous(*prev_log_index, *prev_log_term, event, list);
            follower::store(*prev_log_index, entries, *leader_commit, event, list);
        }
        Body::InstallSnapshot { chunk, .. } => {
            follower::accept_leader(message.term, event, list);
            follower::install(chunk, event, list);
        }
        Body::AppendEntriesReply { .. } | Body::InstallSnapshotReply { .. } => {
            leader::reply(message, event, list)
        }
        Body::ReadIndex { .. } | Body::ReadIndexReply { .. } | Body::TimeoutNow => {}
    }
}

fn adopt_term(message: &Message<SharedCommand>, event: &Transition, list: &mut Checklist) {
    let term = message.term;
    let current = list.term;
    let adopts = event.reported(|rule| matches!(rule, Rule::HigherTerm { .. }));
    // A PreVote spreads no term, and a live leader keeps a candidate's term out. Their own checks say so.
    let asks_for_vote = matches!(
        message.body,
        Body::PreVote { .. } | Body::RequestVote { .. }
    );
    if term <= current || asks_for_vote && !adopts {
        return;
    }

    if adopts {
        list.term = term;
        // The server may vote in the same event, so its state does not show this.
        if !event
            .before
            .policy()
            .contains(RuleChange::VoteKeptInNewTerm)
        {
            list.vote = None;
        }
        if list.office != Office::Leader || !event.after.is_leader() {
            list.office = Office::Follower;
        }
    }
    let actual = Ruling::Become(list.office, term, list.vote).only_if(adopts);
    list.add(
        Clause::HigherTerm,
        Operands::HigherTerm { term, current },
        actual,
    );
}

/// `false` for a report that only the core's own words can tell.
pub(crate) const fn has_check(rule: &Rule) -> bool {
    matches!(
        rule,
        Rule::HigherTerm { .. }
            | Rule::StepDown { .. }
            | Rule::YieldToLeader { .. }
            | Rule::StartElection { .. }
            | Rule::GrantPreVote { .. }
            | Rule::RefusePreVote { .. }
            | Rule::CountPreVote { .. }
            | Rule::GrantVote { .. }
            | Rule::RefuseVote { .. }
            | Rule::CountVote { .. }
            | Rule::VoteDenied { .. }
            | Rule::BecomeLeader { .. }
            | Rule::LeaderAppend { .. }
            | Rule::RefuseStaleTerm { .. }
            | Rule::LogMismatch { .. }
            | Rule::TruncateConflict { .. }
            | Rule::AppendEntries { .. }
            | Rule::FollowerCommit { .. }
            | Rule::MatchAdvanced { .. }
            | Rule::BackUp { .. }
            | Rule::LeaderCommit { .. }
            | Rule::CommitOnlyOwnTerm { .. }
            | Rule::StoreChunk { .. }
            | Rule::InstallSnapshot { .. }
            | Rule::KeepLog { .. }
            | Rule::IgnoreOldSnapshot { .. }
    )
}
