//! The claims of each question.

use flotilla_explain::answer::WhyQuestion;
use flotilla_raft::{LogIndex, Rule};
use flotilla_simulator::sim::{Happening, LossCause};

use super::causes::step_of;
use super::claims::claims_of;
use super::facts::{has_refused, has_stepped_down};
use super::history::{Truth, each, ever, now};
use super::reasons::{has_campaigned, is_ok};

// A question claims that its subject has happened.
claims_of!(WhyQuestion, QUESTIONS, fn question(at) {
    NoLeader => [at.world.leader().is_none()],
    NoMajority => [!at.can_decide()],
    ElectionLoop => [super::election_loop::has_troubled_terms(at)],
    Election(server) | LateElection(server) => [now!(at, Happening::Rule(id, Rule::StartElection { .. } | Rule::StartPreVote { .. }) if id == server)],
    CannotWin(server) => [at.reaches_too_few(server)],
    SplitVote(term, candidates) => [candidates.len() > 1, each(candidates, |id| has_campaigned(at, id, term) && !at.has_led(id, term))],
    Win(server, term) => [at.leads(server, term)],
    Vote(voter, candidate) => [now!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, candidate))],
    Refusal(voter, candidate) => [has_refused(at, voter, candidate)],
    StepDown(server) => [has_stepped_down(at, server)],
    FailedTransfer(leader, successor) => [now!(at, Happening::Rule(id, Rule::AbortTransfer { to }) if (id, to) == (leader, successor))],
    Append(server) | Store(server) | Behind(server) => [now!(at, Happening::Wrote { node, log: Some(_), .. } if node == server)],
    KeptEntries(server) => [now!(at, Happening::Delivered(head) if head.to == server), at.log_before(server).last_index() == at.server(server).log().last_index()],
    Rejection(server) => [now!(at, Happening::Rule(id, Rule::LogMismatch { .. }) if id == server)],
    BackUp(leader, follower) => [now!(at, Happening::Rule(id, Rule::BackUp { of, .. }) if (id, of) == (leader, follower))],
    Restart(server) => [ever!(at, Happening::Restarted(id) if id == server)],
    Commit(leader, index) => [at.has_rafts_rules() && at.server(leader).commit_index() >= index],
    Declaration(leader, index) => [at.server(leader).commit_index() >= index],
    Learn(server) => [now!(at, Happening::Rule(id, Rule::FollowerCommit { .. }) if id == server)],
    OwnTerm(leader, index) => [at.server(leader).commit_index() < index],
    NoCommit(leader) | Members(leader) | ChangeWaits(leader) | ChangeDropped(leader) | ChangeSuperseded(leader, ..) => [at.has_ever_led(leader)],
    Unnoticed(index) => [at.those(|server| server.commit_index() >= index).is_empty()],
    Unreached(leader, server) => [!at.world.carries(leader, server)],
    Leads(leader, _) => [at.server(leader).is_leader(), !at.is_outdated(leader)],
    CannotCommit(leader) => [at.server(leader).is_leader(), !at.members(leader).for_commits().is_quorum(at.team(leader)) || !at.has_rafts_rules()],
    NobodyCanWin => [at.world.leader().is_none() || !at.can_decide()],
    SkippedOperations => [at.world.skipped_operations() > 0],
    Fate(asked) => [super::fates::fate(asked.fate, &asked.write, at).1.is_none()],
    Overwrite(server) => [!at.deleted(server).is_empty()],
    LostInCrash(server) => [now!(at, Happening::Crashed(id) if id == server)],
    Snapshot(server) | Compaction(server) => [at.server(server).log().base().0 > LogIndex::ZERO],
    Read(server, number) => [at.world.operation(number).is_some_and(|record| record.operation.is_read() && record.answered_by == Some(server))],
    Unserved(_, number) => [!is_ok(at, number)],
    Retry(number) => [at.world.operation(number).is_some_and(|record| record.tries > 1)],
    NeedlessRetry(write, number) => [at.is_operation(&write, |record| record.number == number && record.tries > 1), is_ok(at, number)],
    LateWrite(_, later, number) => [super::results::comes_after(at, number, &later)],
    WaitingWrite(write, number, _) => [at.is_operation(&write, |record| record.number == number && record.ended.is_none())],
    OutOfReach(_, leader, number) => [!at.world.connects(at.world.trail(number).unwrap().beside, leader)],
    AwaitsWrite(leader) => [at.server(leader).is_leader(), at.server(leader).log().last_term() < at.term(leader)],
    SilentLearners(servers, leader) => [each(servers.0, |id| at.members(leader).learners().contains(id))],
    WaitingRead(number, _) => [at.world.operation(number).is_some_and(|record| record.operation.is_read() && record.ended.is_none())],
    FailedRead(number) => [at.world.operation(number).is_some_and(|record| record.operation.is_read() && record.ended.is_some()), !is_ok(at, number)],
    CaughtUp(servers, leader) => [super::results::have_leaders_log(at, servers.0, leader)],
    Deposal(leader, term) => [at.has_led(leader, term), !at.leads(leader, term)],
    NewMembers(leader, changed) => [at.server(leader).is_leader(), !changed.is_empty()],
    Search(_, number) => [at.world.trail(number).is_some(), !is_ok(at, number)],
    NoReply(_, number) => [super::lab_clients::has_lost(at, number, |_| true), !is_ok(at, number)],
    Unsent(server) => [now!(at, Happening::Lost(head, LossCause::Unsent) if head.from == server)],
    Empty(server) => [at.server(server).log().is_empty()],
    RandomFault => [at.world.in_chaos() && step_of(at, at.world.events()).is_none()],
    Violation | LostWrite(_) => [!at.run.monitor().is_safe()],
    WrongResult(..) => [at.run.monitor().linearizability().verdict() == Some(false)],
});
