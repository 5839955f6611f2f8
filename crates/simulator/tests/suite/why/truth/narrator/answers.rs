//! The claims of each question, reason and cause.

use flotilla_raft::{
    Configuration, Log, LogIndex, MessageKind, NodeId, NodeSet, Rule, Span, Term, Time,
};
use flotilla_simulator::explain::answer::{Cause, WhyQuestion};
use flotilla_simulator::explain::observed::{Count, Initiator, Period};
use flotilla_simulator::explain::wording::{CauseNote, Reason};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{
    ClockRate, Happening, LossCause, MessageHead, MessageSummary, NetworkConfig, OperationStep,
    Outcome, ReadMode, Server, World,
};

use super::super::oracle::{is_majority, is_subset};
use super::claims_of;
use super::headlines::{has_refused, has_stepped_down};
use super::history::{Truth, each, ever, now};

// A question claims that its subject has happened.
claims_of!(WhyQuestion, QUESTIONS, fn question(at) {
    NoLeader => at.world.leader().is_none(),
    NoMajority => !at.can_decide(),
    Election(server) => now!(at, Happening::Rule(id, Rule::StartElection { .. } | Rule::StartPreVote { .. }) if id == server),
    CannotWin(server) => at.reaches_too_few(server),
    Win(server, term) => at.leads(server, term),
    Vote(voter, candidate) => now!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, candidate)),
    Refusal(voter, candidate) => has_refused(at, voter, candidate),
    StepDown(server) => has_stepped_down(at, server),
    FailedTransfer(leader, successor) => now!(at, Happening::Rule(id, Rule::AbortTransfer { to }) if (id, to) == (leader, successor)),
    Append(server) | Store(server) | Behind(server) => now!(at, Happening::Wrote { node, log: Some(_), .. } if node == server),
    Rejection(server) => now!(at, Happening::Rule(id, Rule::LogMismatch { .. }) | Happening::Rule(_, Rule::BackUp { of: id, .. }) if id == server),
    Commit(leader, index) => at.has_rafts_rules() && at.server(leader).commit_index() >= index,
    Declaration(leader, index) => at.server(leader).commit_index() >= index,
    Learn(server) => now!(at, Happening::Rule(id, Rule::FollowerCommit { .. }) if id == server),
    OwnTerm(leader, index) => at.server(leader).commit_index() < index,
    NoCommit(leader) | Members(leader) | ChangeWaits(leader) => at.has_ever_led(leader),
    Unnoticed(index) => at.those(|server| server.commit_index() >= index).is_empty(),
    Unreached(leader, server) => !at.world.carries(leader, server),
    Overwrite(server) | LostInCrash(server, _) => !at.deleted(server).is_empty(),
    Snapshot(server) | Compaction(server) => at.server(server).log().base().0 > LogIndex::ZERO,
    Read(server, number) => at.world.operation(number).is_some_and(|record| record.operation.is_read() && record.answered_by == Some(server)),
    Unserved(_, number) => !is_ok(at, number),
    Retry(number) => at.world.operation(number).is_some_and(|record| record.tries > 1),
    Unsent(server) => now!(at, Happening::Lost(head, LossCause::Unsent) if head.from == server),
    Empty(server) => at.server(server).log().is_empty(),
    RandomFault => at.world.in_chaos() && step_of(at, at.world.events()).is_none(),
    Violation | LostWrite(_) => !at.run.monitor().is_safe(),
    WrongResult(_) => at.run.monitor().linearizability().verdict() == Some(false),
});

claims_of!(Reason, REASONS, fn reason(at) {
    Down(servers, period) => each(servers.0, |id| held_for(at, period, id, |server| !server.is_up())),
    Paused(servers, period) => each(servers.0, |id| held_for(at, period, id, Server::is_paused)),
    Isolated(server, period) => held(at, period, |world| {
        world.servers().iter().all(|other| other.id() == server || is_apart(world, server, other.id()))
    }),
    CutOffFromMajority(server, others, period) => is_majority(others.0, at.world.configuration())
        && each(others.0, |other| held(at, period, |world| is_apart(world, server, other))),
    CutOff(server, others, period) => each(others.0, |other| held(at, period, |world| is_apart(world, server, other))),
    CutTo(server, others, period) => each(others.0, |other| held(at, period, |world| is_cut(world, server, other))),
    CutFrom(server, others, period) => each(others.0, |other| held(at, period, |world| is_cut(world, other, server))),
    DiskHung(servers, period) => each(servers.0, |id| held_for(at, period, id, Server::disk_hangs)),
    SlowDisk(servers, sync, period) => is_slow(at, sync.high())
        && each(servers.0, |id| held_for(at, period, id, |server| at.world.disk_of(server).sync == sync)),
    Dropped(server, others, period) => each(others.0, |other| at.happenings().any(|(time, happening)| {
        period.contains(time) && matches!(*happening, Happening::Lost(head, LossCause::Dropped) if is_between(head, server, other))
    })),
    Delayed(server, others, period) => each(others.0, |other| at.happenings().any(|(time, happening)| {
        period.contains(time) && matches!(*happening, Happening::Delayed(head, _) if is_between(head, server, other))
    })),
    Lossy(server, others, loss, period) => each(others.0, |other| held_on_link(at, period, server, other, |link| link.loss == loss.0)),
    SlowLinks(server, others, latency, period) => is_slow(at, latency.high())
        && each(others.0, |other| held_on_link(at, period, server, other, |link| link.latency == latency)),
    TooLate(round_trip, timeout) => round_trip.0 > timeout.0
        && at.all().iter().any(|id| at.server(id).raft().election_timeout.high() == timeout.0),
    Clock(server, rate, period) => rate != ClockRate::TRUE && held_for(at, period, server, |server| server.clock_rate() == rate),
    TooFew(server, team, needed) => team.0 == needed.0 && !team.0.is_quorum() && is_in_use(at, team.0)
        && team.0.nodes() == at.team(server).intersection(team.0.of().electorate()),
    Outage(_, until) => at.happenings().any(|(time, happening)| time == until.0
        && matches!(happening, Happening::Restarted(_) | Happening::Resumed(_) | Happening::Crashed(_) | Happening::LinkHealed(..) | Happening::Partitioned(_) | Happening::DiskGoesOn(_))),

    NoLeaderYet => at.past().any(|world| world.leader().is_none()),
    Silence(server, leader, duration) => at.has_ever_led(leader) && was_silent(at, server, leader, duration.0),
    RefusedLeader(server, leader) => at.has_ever_led(leader) && ever!(at, Happening::Rule(id, Rule::RefuseStaleTerm { .. }) if id == server),
    LeaderCrashed(leader) => at.has_ever_led(leader) && ever!(at, Happening::Crashed(id) if id == leader),
    LeaderSteppedDown(leader) => ever!(at, Happening::Rule(id, Rule::StepDown { .. }) if id == leader),
    LedUntilCrash(server) => at.has_ever_led(server) && ever!(at, Happening::Crashed(id) if id == server),
    SteppedDown(server) => ever!(at, Happening::Rule(id, Rule::StepDown { .. }) if id == server),
    Replaced(leader, term) => has_won(at, leader, term),
    Forced(server) => at.past().any(|world| world.happenings().contains(&Happening::ElectionTimeout(server)) && world.cause().0 == 0),
    HandedOver(leader, server) => ever!(at, Happening::Delivered(head) if (head.from, head.to, head.kind()) == (leader, server, MessageKind::TimeoutNow)),
    ShortTimeout(server, timeout, heartbeat) => at.server(server).raft().election_timeout.low() == timeout.0 && !at.those(|leader| leader.raft().heartbeat == heartbeat.0).is_empty(),
    Outside(server) => at.all().iter().any(|leader| at.has_ever_led(leader) && !at.members(leader).members().contains(server)),
    OnlyAsks(server) => now!(at, Happening::Rule(id, Rule::StartPreVote { .. }) if id == server),
    Votes(server, votes, voters, needed) => votes.0.nodes() == voters.0 && votes.0 == needed.0 && is_in_use(at, votes.0)
        && (!at.has_rafts_rules() || voters.0 == arrived_votes(at, server).intersection(votes.0.of().electorate()) && is_majority(voters.0, *votes.0.of())),
    SplitVote(term, candidates) => has_no_winner(at, term) && candidates.0.len() > 1 && each(candidates.0, |candidate| has_campaigned(at, candidate, term)),
    OutdatedCandidate(term, candidate, voters) => has_no_winner(at, term) && has_campaigned(at, candidate, term) && each(voters.0, |voter| has_refused(at, voter, candidate)),
    VotesMissing(term, candidate) => has_no_winner(at, term) && has_campaigned(at, candidate, term),
    FreeVote(voter, candidate) => now!(at, Happening::Delivered(MessageHead { from, says: MessageSummary::RequestVote { last }, .. })
        if from == candidate && last >= end(at.log_before(voter))),
    LacksWrite(candidate, write, voter) =>
        at.entries(&write).iter().any(|&(index, term)| at.server(voter).log().covers(index, term) && !at.server(candidate).log().covers(index, term)),
    LacksEntry(candidate, index, term, voter) => at.were(voter, |voter| end(voter.log()) == (term, index))
        && ever!(at, Happening::Delivered(MessageHead { from, to, says: MessageSummary::RequestVote { last } | MessageSummary::PreVote { last, .. }, .. })
            if (from, to) == (candidate, voter) && last < (term, index)),
    LaterLastTerm(voter, later, candidate, earlier) => Term::ZERO < earlier && earlier < later
        && at.were(voter, |voter| end(voter.log()).0 == later) && at.were(candidate, |candidate| end(candidate.log()).0 == earlier),
    HigherTerm(server, own, sender, term) => own < term && has_won(at, server, own) && now!(at, Happening::Delivered(head) if (head.from, head.to, head.term) == (sender, server, term)),
    RaisedTerm(candidate, term) => has_campaigned(at, candidate, term),
    HeardTooFew(server, heard, needed) => heard.0 == needed.0 && !heard.0.is_quorum() && is_in_use(at, heard.0)
        && ever!(at, Happening::Rule(id, Rule::QuorumLost { heard: nodes, .. }) if id == server && is_subset(heard.0.nodes(), nodes)),
    RemovedItself(server) => !at.members(server).is_voter(server),
    Transferring(leader, successor) => ever!(at, Happening::Rule(id, Rule::StartTransfer { to }) if (id, to) == (leader, successor)),

    IsLeader(leader, term) => at.leads(leader, term),
    LogsMatched(server, leader) => now!(at, Happening::Delivered(MessageHead { from, to, says: MessageSummary::AppendEntries { previous, .. }, .. })
        if (from, to) == (leader, server) && at.log_before(server).covers(previous.0, previous.1)),
    LogsDiffered(server, leader, index) => ever!(at, Happening::Rule(id, Rule::LogMismatch { from, prev_log_index, .. }) if (id, from, prev_log_index) == (server, leader, index)),
    Copies(leader, index, copies, holders, needed) => copies.0.nodes() == holders.0 && copies.0 == needed.0 && is_in_use(at, copies.0)
        && (!at.has_rafts_rules() || is_majority(holders.0, *copies.0.of()) && is_every_confirmation(at, leader, index, copies.0)
            && at.were(holders.0, |holder| holder.keeps(index, at.term(leader)))),
    WithEarlier(index) => index <= at.last_committed(),
    ToldByLeader(server, leader, index) => now!(at, Happening::Delivered(MessageHead { from, to, says: MessageSummary::AppendEntries { commit, .. }, .. })
        if (from, to, commit) == (leader, server, index)),
    EarlierTerm(index, term, leader, own) => term < own && at.leads(leader, own) && at.server(leader).log().term_at(index) == Some(term),
    AwaitsReplies(leader, servers, index) => each(servers.0, |server| !at.acknowledged(leader, index).contains(server)),
    HoldsFollowers(leader) => at.server(leader).is_leader() && each(at.all(), |other| at.world.carries(leader, other) && at.term(other) <= at.term(leader)),
    Uncounted(index, holders) => each(holders.0, |holder| at.server(holder).log().last_index() >= index && at.server(holder).commit_index() < index),
    Conflict(server, index, leader, term) => has_won(at, leader, term) && ever!(at, Happening::Rule(id, Rule::TruncateConflict { first, .. }) if (id, first) == (server, index)),
    NotOnDisk(server, index) => at.were(server, |server| !server.is_up() && server.log().last_index() < index),
    NeverCommitted(server, _) => at.run.monitor().is_safe() && (at.is_down(server) || at.deleted(server).iter().all(|&(index, term)| !at.is_committed(index, term))),
    MissedCommit(server, leader, index) => at.past().any(|world| commits_without(world, leader, index, server)),
    ForgotCommitIndex(server) => at.worlds.windows(2).any(|pair| {
        let [before, after] = [&pair[0].0, &pair[1].0].map(|world| world.server(server));
        before.is_some_and(|before| before.commit_index() > LogIndex::ZERO) && after.is_some_and(|after| !after.is_up())
    }),
    StartedEmpty(server) => ever!(at, Happening::Added(id) if id == server),
    Discarded(server, index, leader) => at.log_before(server).last_index().next() == index && at.server(leader).log().get(index).is_none(),
    Applied(server, index) => at.server(server).last_applied() == index,

    LocalRead(_) => reads(at) == ReadMode::Local,
    ReadInLog(server) => reads(at) == ReadMode::Log && (at.has_ever_led(server) || !at.has_rafts_rules()),
    ConfirmedRead(_) => reads(at) == ReadMode::ReadIndex && ever!(at, Happening::Rule(_, Rule::ReadConfirmed { .. })),
    LeaseRead(_) => reads(at) == ReadMode::Lease,
    Overlapped(write, read) => at.is_operation(&write, |write| {
        let read = at.world.operation(read).unwrap();
        write.began < read.ended && write.ended.is_none_or(|ended| Some(ended) > read.began)
    }),
    MissedWrite(server, write, read) => !replier(at, server, read).keeps_write(at, &write),
    StillLed(server, term, read) => replier(at, server, read).0.is_leader() && replier(at, server, read).0.hard_state().current_term == term,
    UnawareOfCommit(server, write, read) => replier(at, server, read).keeps_write(at, &write),
    RepliedEarly(server, read) => {
        let Replier(leader) = replier(at, server, read);
        !at.has_rafts_rules() && leader.is_leader() && leader.log().term_at(leader.commit_index()) < Some(leader.hard_state().current_term)
    },
    CrashedBeforeReply(server, number) => !is_ok(at, number) && at.happenings().any(|(time, happening)| {
        *happening == Happening::Crashed(server) && time >= at.world.operation(number).unwrap().asked
    }),
    NotLeader(server) | NoLeaderToAsk(server) => at.were(server, |server| !server.is_leader()),
    NoReply(_, number) => !is_ok(at, number),
    SameSession(number) => is_ok(at, number),
    SessionGone(operation) => ever!(at, Happening::Operation { number, step: OperationStep::SessionExpired(_) } if number == operation),

    UsedAtOnce(leader, index) => at.server(leader).log().get(index).and_then(|entry| entry.configuration()).is_some_and(|new| new.voters() == at.members(leader).voters()),
    Joint(old, new) => at.world.leader().is_some_and(|leader| (at.members(leader).outgoing(), at.members(leader).voters()) == (old.0, new.0)),
    LearnsFirst(learners) => ever!(at, Happening::Rule(_, Rule::UseConfiguration { configuration, .. }) if is_subset(learners.0, configuration.learners())),

    CrashedAtOnce(server) => at.is_down(server) && at.world.lost().iter().any(|flight| flight.sent() == at.world.now()),
    RandomFaults => at.world.in_chaos(),
    DiskLost(servers) => each(servers.0, |server| at.server(server).was_wiped()),
    LostCopy(server, index, count) => at.server(server).was_wiped()
        && (!at.has_rafts_rules() || count >= 1 && at.commit(index).is_some_and(|commit| at.were(server, |server| server.keeps(index, commit.term)))),
    VotedWithout(voter, leader, index) => !at.has_committed(leader, index) && ever!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, leader)),
    Declared(leader, index, holders) => ever!(at, Happening::Rule(id, Rule::LeaderCommit { new, .. }) if id == leader && new >= index)
        && each(holders.0, |holder| holder == leader || ever!(at, Happening::Delivered(head) if (head.from, head.to) == (holder, leader))),
    GotVotes(voters, leader, term) => each(voters.0, |voter| has_voted(at, voter, leader, term)),
    VotedTwice(voter, term, candidates) => candidates.0.len() > 1 && each(candidates.0, |candidate| has_voted(at, voter, candidate, term)),
    NoSharedServer(leader, index) => !at.has_committed(leader, index) && (!at.has_rafts_rules() || !at.those(Server::was_wiped).is_empty()),
    WonWithFew(leader, term) => has_won(at, leader, term) && !at.has_rafts_rules(),
    CountedTwice(leader, voters) => !at.has_rafts_rules() && is_subset(voters.0, arrived_votes(at, leader)),
    VotedDespiteLog(voters, candidate) => each(voters.0, |voter| at.past().any(|world| {
        world.happenings().iter().any(|happening| matches!(*happening, Happening::Delivered(MessageHead { from, to, says: MessageSummary::RequestVote { last }, .. })
            if (from, to) == (candidate, voter) && last < end(world.server(voter).unwrap().log())))
    })),
    CommittedWithFew(leader, index) => !at.has_rafts_rules() && at.were(leader, |leader| leader.commit_index() >= index),
    CommittedEarlierTerm(leader, index, term) => at.were(leader, |leader| {
        leader.commit_index() == index && leader.log().term_at(index) == Some(term) && term < leader.hard_state().current_term
    }),
    CountedMissing(leader, index, servers) => each(servers.0, |id| {
        at.server(leader).log().term_at(index).is_some_and(|term| !at.server(id).keeps(index, term))
    }),
    MajorityTooFew => !at.has_rafts_rules(),
    RulesChanged => !at.has_rafts_rules(),
    ClocksApart => at.all().iter().any(|id| at.were(id, |server| server.clock_rate() != ClockRate::TRUE)),
    ImpossibleStart => !at.world.config().start.is_empty(),
    SeveralBroken => 2 <= [
        !at.has_rafts_rules(),
        !at.those(Server::was_wiped).is_empty(),
        matches!(reads(at), ReadMode::Local | ReadMode::Lease),
        !at.world.config().start.is_empty(),
    ].into_iter().filter(|&is_broken| is_broken).count(),
    WriteWasLost(write, number) => !at.run.monitor().is_safe() && at.is_operation(&write, |record| record.number == number) && is_ok(at, number),
    Logged(sentence) => at.happenings().any(|(_, happening)| *happening == sentence.0),
});

// `at.world` is the world at the cause's own event.
claims_of!(CauseNote, CAUSES, fn note(at) {
    Crashed(server) => now!(at, Happening::Crashed(id) if id == server),
    LeaderCrashed(server) => now!(at, Happening::Crashed(id) if id == server)
        && at.worlds[at.world.events() as usize - 1].0.server(server).is_some_and(Server::is_leader),
    StartedDown(server) => at.is_down(server) && at.world.events() == 0,
    Restarted(server) => now!(at, Happening::Restarted(id) if id == server),
    Paused(server) => now!(at, Happening::Paused(id) if id == server),
    Resumed(server) => now!(at, Happening::Resumed(id) if id == server),
    Wiped(server) => now!(at, Happening::Wiped(id) if id == server),
    Cut(from, to) => !at.world.carries(from, to),
    Isolated(server) => at.world.happenings().contains(&Happening::Isolated(server)),
    Partitioned(group, others) => now!(at, Happening::Partitioned(_))
        && group.0.iter().all(|one| others.0.iter().all(|other| [one, other].iter().any(|&id| at.world.server(id).is_none()) || is_apart(at.world, one, other))),
    Healed(from, to) => at.world.happenings().contains(&Happening::LinkHealed(from, to)),
    SlowNetwork(latency) => at.world.network().latency == latency,
    SlowLink(from, to, latency) => at.world.link(from, to).latency == latency,
    LossyNetwork(loss) => at.world.network().loss == loss.0,
    LossyLink(from, to, loss) => at.world.link(from, to).loss == loss.0,
    Message(from, to) => now!(at, Happening::Lost(head, _) | Happening::Delayed(head, _) if (head.from, head.to) == (from, to)),
    DiskHangs(server) => at.server(server).disk_hangs(),
    DiskWorks(server) => now!(at, Happening::DiskGoesOn(id) if id == server),
    SlowDisk(server, sync) => at.world.disk_of(at.server(server)).sync == sync,
    Clock(server, rate) => at.server(server).clock_rate() == rate,
    OwnTimers(server) => at.server(server).own().election_timeout.is_some() || at.server(server).own().heartbeat.is_some(),
    Request(operation) => now!(at, Happening::Operation { number, step: OperationStep::Asked(_) } if number == operation),
    Membership(_) => step_of(at, at.world.events()).is_some_and(|step| {
        let action = at.run.scenario().steps[step].verb.to_string();
        ["add", "remove", "change the voters"].iter().any(|verb| action.starts_with(verb))
    }),
    Transfer(server) => now!(at, Happening::Rule(_, Rule::StartTransfer { to }) if to == server),
    RandomFaults => now!(at, Happening::ChaosBegan),
    ManualTimeouts => now!(at, Happening::ManualTimeouts(true)),

    TimedOut(server) => now!(at, Happening::ElectionTimeout(id) if id == server),
    LuckyTimer(server) => now!(at, Happening::ElectionTimeout(id) if id == server) && step_of(at, at.world.events()).is_none(),
    Campaigned(server, wanted) => now!(at, Happening::Rule(id, Rule::StartElection { term } | Rule::StartPreVote { campaign_term: term }) if (id, term) == (server, wanted) || !at.has_rafts_rules()),
    Won(server, term) => at.world.happenings().contains(&Happening::Rule(server, Rule::BecomeLeader { term })),
    SteppedDown(server) => now!(at, Happening::Rule(id, Rule::StepDown { .. }) if id == server),
    CommittedWithout(leader, index, server) => commits_without(at.world, leader, index, server),
    Compacted(server, last) => now!(at, Happening::Rule(id, Rule::TakeSnapshot { index }) if (id, index) == (server, last)),

    PreVoteOn => !at.those(|server| server.raft().pre_vote).is_empty(),
    PreVoteOff => !at.those(|server| !server.raft().pre_vote).is_empty(),
    CheckQuorumOn => !at.those(|server| server.raft().check_quorum).is_empty(),
    CheckQuorumOff => !at.those(|server| !server.raft().check_quorum).is_empty(),
    LocalReads => reads(at) == ReadMode::Local,
    Leases => reads(at) == ReadMode::Lease,
    NoNoOp => !at.world.config().raft.no_op,
    ShortTimeouts => at.world.config().raft.election_timeout.low() <= at.world.config().raft.heartbeat + at.world.config().network.latency.high(),
    FixedTimeouts => at.world.config().raft.election_timeout.low() == at.world.config().raft.election_timeout.high(),
    SnapshotAfter(count) => count > 0 && at.world.config().raft.snapshot_after == count,
    ChangedRules(rules) => !rules.is_correct() && rules.changes().all(|change| at.world.config().raft.policy.contains(change)),
    StartingLogs => !at.world.config().start.is_empty(),
});

/// Also checks the time of a cause, and who made it happen.
pub fn cause(cause: &Cause, at: &Truth<'_>) -> (&'static str, bool) {
    let Some(occasion) = cause.occasion else {
        return note(&cause.note, at);
    };

    let mut then = at.clone();
    then.moment.world = &at.worlds[occasion.event as usize].0;
    let (kind, is_true) = note(&cause.note, &then);

    let is_initiator = match occasion.initiator {
        Initiator::Step(step) => {
            at.worlds[occasion.event as usize].1 == step + 1 && then.world.cause().0 == 0
        }
        Initiator::RandomFault => {
            at.worlds[occasion.event as usize - 1].0.in_chaos()
                && step_of(at, occasion.event).is_none()
        }
        Initiator::Start => occasion.event == 0,
        Initiator::Servers => occasion.event < at.world.events(),
        Initiator::Program => false,
    };
    (
        kind,
        is_true && is_initiator && then.world.now() == occasion.at,
    )
}

/// The step that begins with this event.
fn step_of(at: &Truth<'_>, event: u64) -> Option<usize> {
    let (world, steps) = &at.worlds[event as usize];
    let is_new = *steps > at.worlds[event.checked_sub(1)? as usize].1;
    (is_new && world.cause().0 == 0 && at.run.scenario().steps[steps - 1].at == world.now())
        .then(|| steps - 1)
}

/// `true` if the world was such at some time of the period. A state lasts from its event to the next one.
fn held(at: &Truth<'_>, period: Period, is_such: impl Fn(&World) -> bool) -> bool {
    let mut next = Time(u64::MAX);
    at.past().any(|world| {
        let until = std::mem::replace(&mut next, world.now());
        world.now() <= period.end && until > period.start && is_such(world)
    })
}

fn held_for(at: &Truth<'_>, period: Period, id: NodeId, is_such: impl Fn(&Server) -> bool) -> bool {
    held(at, period, |world| world.server(id).is_some_and(&is_such))
}

fn held_on_link(
    at: &Truth<'_>,
    period: Period,
    one: NodeId,
    other: NodeId,
    is_such: impl Fn(NetworkConfig) -> bool,
) -> bool {
    held(at, period, |world| {
        are_in(world, one, other)
            && (is_such(world.link(one, other)) || is_such(world.link(other, one)))
    })
}

fn are_in(world: &World, one: NodeId, other: NodeId) -> bool {
    world.server(one).is_some() && world.server(other).is_some()
}

fn is_cut(world: &World, from: NodeId, to: NodeId) -> bool {
    are_in(world, from, to) && !world.carries(from, to)
}

fn is_apart(world: &World, one: NodeId, other: NodeId) -> bool {
    is_cut(world, one, other) && is_cut(world, other, one)
}

/// `true` if some server has used the voters of this count, so that "2 of 3" does not pass among five servers.
fn is_in_use(at: &Truth<'_>, count: Count) -> bool {
    let voters = |of: Configuration| (of.outgoing(), of.voters());
    at.past().any(|world| {
        world
            .servers()
            .iter()
            .any(|server| voters(world.configuration_of(server)) == voters(*count.of()))
    })
}

/// The candidate itself, and the servers whose votes of its present term have reached it.
fn arrived_votes(at: &Truth<'_>, candidate: NodeId) -> NodeSet {
    let votes = at
        .happenings()
        .filter_map(|(_, happening)| match *happening {
            Happening::Delivered(head)
                if (head.to, head.term) == (candidate, at.term(candidate))
                    && head.says == (MessageSummary::RequestVoteReply { granted: true }) =>
            {
                Some(head.from)
            }
            _ => None,
        });
    votes.chain([candidate]).collect()
}

/// `true` unless the leader has a confirmation of the entry from a voter that the count leaves out.
fn is_every_confirmation(at: &Truth<'_>, leader: NodeId, index: LogIndex, copies: Count) -> bool {
    !at.server(leader).is_leader()
        || at
            .acknowledged(leader, index)
            .intersection(copies.others())
            .is_empty()
}

/// A server as it was when its reply to a read reached the client.
struct Replier<'a>(&'a Server);

fn replier<'a>(at: &Truth<'a>, server: NodeId, read: u64) -> Replier<'a> {
    let reply = Happening::Operation {
        number: read,
        step: OperationStep::Ok,
    };
    let mut worlds = at.worlds.iter().map(|(world, _)| world);
    let then = worlds.find(|world| world.happenings().contains(&reply));
    Replier(then.unwrap().server(server).unwrap())
}

impl Replier<'_> {
    fn keeps_write(&self, at: &Truth<'_>, write: &str) -> bool {
        let records = at.world.operations().iter();
        let mut writes =
            records.filter(|record| at.is_operation(write, |named| named.number == record.number));
        writes.any(|write| {
            let mut entries = at.run.witness().entries_of(write.number).flatten();
            entries.any(|entry| self.0.log().covers(entry.index, entry.term))
        })
    }
}

fn end(log: &Log<SharedCommand>) -> (Term, LogIndex) {
    (log.last_term(), log.last_index())
}

fn reads(at: &Truth<'_>) -> ReadMode {
    at.world.config().raft.reads
}

fn is_ok(at: &Truth<'_>, operation: u64) -> bool {
    matches!(
        at.world.operation(operation).unwrap().outcome,
        Outcome::Ok(_)
    )
}

fn is_slow(at: &Truth<'_>, duration: Span) -> bool {
    duration * 4 >= at.world.config().raft.election_timeout.low()
}

fn is_between(head: MessageHead, one: NodeId, other: NodeId) -> bool {
    NodeSet::from_iter([head.from, head.to]) == NodeSet::from_iter([one, other])
}

fn has_won(at: &Truth<'_>, server: NodeId, won: Term) -> bool {
    ever!(at, Happening::Rule(id, Rule::BecomeLeader { term }) if (id, term) == (server, won))
}

fn has_no_winner(at: &Truth<'_>, term: Term) -> bool {
    each(at.all(), |server| !has_won(at, server, term))
}

fn has_campaigned(at: &Truth<'_>, server: NodeId, wanted: Term) -> bool {
    ever!(at, Happening::Rule(id, Rule::StartElection { term }) if (id, term) == (server, wanted))
}

/// `true` if no heartbeat arrived during `duration` before the server's last timeout.
fn was_silent(at: &Truth<'_>, server: NodeId, leader: NodeId, duration: Span) -> bool {
    let mut before = at
        .happenings()
        .skip_while(|(_, happening)| **happening != Happening::ElectionTimeout(server));
    let Some((timeout, _)) = before.next() else {
        return false;
    };

    let since = Time(timeout.0 - duration.0);
    !before.take_while(|(time, _)| *time > since).any(|(_, happening)| {
        matches!(happening, Happening::Delivered(head) if (head.from, head.to, head.kind()) == (leader, server, MessageKind::AppendEntries) && has_won(at, leader, head.term))
    })
}

fn commits_without(world: &World, leader: NodeId, index: LogIndex, server: NodeId) -> bool {
    let term_at = |id| {
        world
            .server(id)
            .and_then(|server| server.log().term_at(index))
    };
    let mut happenings = world.happenings().iter();
    happenings.any(|happening| matches!(*happening, Happening::Rule(id, Rule::LeaderCommit { new, .. }) if (id, new) == (leader, index)))
        && term_at(server) != term_at(leader)
}

/// A candidate votes for itself without a message.
fn has_voted(at: &Truth<'_>, voter: NodeId, candidate: NodeId, election: Term) -> bool {
    voter == candidate
        || ever!(at, Happening::Rule(id, Rule::GrantVote { to, term }) if (id, to, term) == (voter, candidate, election))
}
