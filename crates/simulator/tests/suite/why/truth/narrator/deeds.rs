//! The claims of the sentences of *Step* and of stories.

use flotilla_raft::{AppendResult, LogIndex, Rule};
use flotilla_simulator::explain::narration::Deed;
use flotilla_simulator::sim::{Happening, MessageSummary, OperationFailure, Outcome, Server};

use super::claims::each_claim_of;
use super::headlines::{
    committer, has_refused, has_stepped_down, is_declared_now, is_needed, is_share, votes_received,
};
use super::history::{Truth, each, english, ever, now};

each_claim_of!(Deed, DEEDS, fn deed(at) {
    Campaigns(server, term) => [at.term(server) == term, now!(at, Happening::Rule(id, Rule::StartElection { .. }) if id == server)],
    Votes(voters, candidate, term) => [each(voters.0, |voter| {
        at.term(voter) >= term && ever!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, candidate))
    })],
    RefusesTerm(voters, candidate, term) => [each(voters.0, |voter| has_refused(at, voter, candidate) && at.term(voter) >= term)],
    RefusesSecondVote(voters, candidate, first) => [
        each(voters.0, |voter| has_refused(at, voter, candidate)),
        at.were(voters.0, |voter| voter.hard_state().voted_for == Some(first)),
    ],
    RefusesLog(voters, candidate) => [each(voters.0, |voter| has_refused(at, voter, candidate))],
    Refuses(voters, candidate) => [each(voters.0, |voter| has_refused(at, voter, candidate))],
    HasVotes(candidate, votes, needed) => [
        at.candidates(at.term(candidate)).contains(candidate),
        is_share(&votes, votes_received(at, candidate), at.members(candidate)),
        is_needed(at, &needed, at.members(candidate)),
    ],
    SplitVote(term, candidates) => [
        candidates.0.len() > 1,
        each(candidates.0, |candidate| at.term(candidate) == term && at.votes(candidate, term).contains(candidate)),
        each(at.all(), |server| !at.leads(server, term)),
        each(candidates.0, |candidate| !at.members(candidate).is_quorum(votes_received(at, candidate))),
    ],
    HasNoVote(server, term) => [at.term(server) == term, at.server(server).hard_state().voted_for.is_none()],
    CountsOtherTerm(server, voter, term) => [
        at.term(server) != term,
        now!(at, Happening::Delivered(head) if (head.from, head.to, head.term) == (voter, server, term)),
    ],
    CountsAgain(server, voter) => [2 <= at.happenings().filter(|(_, happening)| {
        matches!(happening, Happening::Delivered(head) if (head.from, head.to, head.says) == (voter, server, MessageSummary::RequestVoteReply { granted: true }))
    }).count()],
    LeadsOn(server, term) => [at.leads(server, term), !at.has_rafts_rules()],
    StepsDown(server) => [has_stepped_down(at, server)],
    CrashLeavesVoters(server, left, voters) => [
        at.is_down(server),
        at.can_decide(),
        at.running().iter().any(|id| !at.members(id).is_joint() && at.members(id).voters() == voters.0),
        left == at.those(Server::is_up).intersection(voters.0).len(),
        2 * left > voters.0.len(),
    ],
    Restarts(server, term) => [at.term(server) == term, at.server(server).hard_state().voted_for.is_none()],
    RestartsWithVote(server, term, candidate) => [at.term(server) == term, at.server(server).hard_state().voted_for == Some(candidate)],
    HasLog(servers, terms) => [each(servers.0, |server| {
        let log = at.server(server).log();
        let told = terms.trim_matches(['[', ']']).rsplit(", ").take_while(|term| *term != "…");
        told.zip((1..=log.last_index().0).rev()).all(|(term, index)| log.term_at(LogIndex(index)).unwrap().to_string() == term)
    })],
    HasEmptyLog(servers) => [each(servers.0, |server| at.server(server).log().is_empty())],
    Deletes(servers, first) => [
        each(servers.0, |server| at.log_before(server).last_index() >= first),
        now!(at, Happening::Wrote { log: Some((_, _, 1..)), .. }),
    ],
    GetsDelayed(server, kind, sender, term) => [ever!(at, Happening::Delayed(head, _) if (head.to, head.kind(), head.from, head.term) == (server, kind, sender, term))],
    GetsDelayedEntries(server, sender, term, last) => [ever!(at, Happening::Delayed(head, _) if (head.to, head.from, head.term) == (server, sender, term)
        && matches!(head.says, MessageSummary::AppendEntries { previous, entries, .. } if previous.0.0 + entries == last.0))],
    RejectsTerm(servers, leader) => [now!(at, Happening::Sent(head) if servers.0 == head.from.into() && head.to == leader
        && head.says == MessageSummary::AppendEntriesReply(AppendResult::StaleTerm))],
    RejectsLog(server, leader, index) => [now!(at, Happening::Sent(head) if (head.from, head.to) == (server, leader)
        && matches!(head.says, MessageSummary::AppendEntriesReply(AppendResult::Conflict { prev_log_index, .. }) if prev_log_index == index))],
    RejectsConflict(servers, index, own, term) => [
        own != term,
        each(servers.0, |server| {
            ever!(at, Happening::Rule(id, Rule::LogMismatch { prev_log_index, prev_log_term, .. }) if (id, prev_log_index, prev_log_term) == (server, index, term))
                && at.were(server, |server| server.log().term_at(index) == Some(own))
        }),
    ],
    CountsMissingCopy(leader, server, index) => [!at.server(server).keeps(index, at.server(leader).log().term_at(index).unwrap())],
    Declares(server, index) => [at.server(server).commit_index() >= index],
    CommitsAlone(entry) => [
        at.is_entry(&entry, |index, term| is_declared_now(at, index) && at.was_on_quorum(index, term)),
        at.members(committer(at)).electorate().len() == 1,
    ],
    SnapshotTogether(servers) => [servers.0.len() > 1, at.were(servers.0, |server| server.log().base().0 > LogIndex::ZERO)],
    Believes(servers, index) => [at.were(servers.0, |server| server.commit_index() >= index)],
    Applies(servers, index, term) => [each(servers.0, |server| at.server(server).log().covers(index, term) && at.server(server).last_applied() >= index)],
    SkipsRetry(server, skipped) => [now!(at, Happening::Applied { node, index, duplicate: true, .. } if (node, index) == (server, skipped))],
    ServesRead(leader, index, last) => [at.server(leader).log().last_index() == last, index <= at.server(leader).commit_index()],
    Confirmed(_, what) => [at.is_operation(&english(&what), |record| matches!(record.outcome, Outcome::Ok(_)) && record.ended == Some(at.world.now()))],
    Saved(write, request) => [at.is_operation(&write, |record| record.number == request && matches!(record.outcome, Outcome::Ok(_)))],
    Fails(what, request) => [at.is_operation(&english(&what), |record| record.number == request && matches!(record.outcome, Outcome::Failed(_)))],
    GetsNoReply(what, request) => [at.is_operation(&english(&what), |record| record.number == request && record.outcome == Outcome::Unknown)],
    Mismatches(what, key, request) => [at.is_operation(&english(&what), |record| {
        record.number == request && **record.operation.key() == key && matches!(record.outcome, Outcome::Failed(OperationFailure::Mismatch(_)))
    })],
});
