//! The claims of each reason, in the order of `Reason`.

use flotilla_explain::Explained;
use flotilla_explain::observed::Period;
use flotilla_explain::state::{Lapse, Outlook};
use flotilla_explain::wording::{LinkDirection, OnLinks, Reason, Say, Share, Voters};
use flotilla_raft::{
    Configuration, Log, LogIndex, MessageKind, NoLease, Node, NodeId, NodeSet, Payload, Refusal,
    RequestWait, Role, Rule, RuleChange, Span, Term, Time,
};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{
    ClockRate, Happening, LegEnd, LegLoad, LossCause, MessageHead, MessageSummary, NetworkConfig,
    OperationAnswer, OperationFailure, OperationStep, Outcome, Probability, ReadMode, RequestState,
    Server, World,
};
use flotilla_text::i18n::Lang;

use super::claims::claims_of;
use super::facts::has_refused;
use super::future::Replies;
use super::history::{Truth, each, ever, now};
use super::oracle::{is_majority, is_subset, needs};
use super::{exchanges, lab_clients};

/// `true` if the clicked operation has had a step with this pattern.
macro_rules! stepped {
    ($at:ident, $($pattern:tt)+) => {
        $at.steps().any(|step| matches!(step, $($pattern)+))
    };
}

claims_of!(Reason, REASONS, fn reason(at) {
    Down(servers, period) => [each(servers.0, |id| held_for(at, period, id, |server| !server.is_up()))],
    DownToo(servers) => [each(servers.0, |id| at.is_down(id))],
    Paused(servers, period) => [each(servers.0, |id| held_for(at, period, id, Server::is_paused))],
    DownUntil(servers, time, period) => [each(servers.0, |id| {
        held_for(at, period, id, |server| !server.is_up()) && happened_at(at, time.0, |happening| *happening == Happening::Restarted(id))
    })],
    PausedUntil(servers, time, period) => [each(servers.0, |id| {
        held_for(at, period, id, Server::is_paused) && happened_at(at, time.0, |happening| *happening == Happening::Resumed(id))
    })],
    Ended(fault, time) => [
        reason(&fault.0, at).1.is_none(),
        happened_at(at, time.0, |happening| matches!(happening, Happening::LinkHealed(..) | Happening::Link { .. } | Happening::Network(_) | Happening::Node { .. })),
    ],
    Isolated(server, period) => [held(at, period, |world| {
        world.servers().iter().all(|other| other.id() == server || is_apart(world, server, other.id()))
    })],
    CutOffFromMajority(server, others, period) => [is_majority(others.0, at.world.configuration())
        && each(others.0, |other| held(at, period, |world| is_apart(world, server, other)))],
    CutOff(server, others, period) => [each(others.0, |other| held(at, period, |world| is_apart(world, server, other)))],
    CutTo(server, others, period) => [each(others.0, |other| held(at, period, |world| is_cut(world, server, other)))],
    CutFrom(server, others, period) => [each(others.0, |other| held(at, period, |world| is_cut(world, other, server)))],
    DiskHung(servers, period) => [each(servers.0, |id| held_for(at, period, id, Server::disk_hangs))],
    SlowDisk(servers, sync, period) => [
        is_worth_blaming(at, sync.high(), at.world.config().disk.sync.high()),
        each(servers.0, |id| held_for(at, period, id, |server| at.world.disk_of(server).sync == sync)),
    ],
    Dropped(server, others, period) => [each(others.0, |other| at.happenings().any(|(time, happening)| {
        period.contains(time) && matches!(*happening, Happening::Lost(head, LossCause::Dropped) if is_between(head, server, other))
    }))],
    Delayed(server, others, period) => [each(others.0, |other| at.happenings().any(|(time, happening)| {
        period.contains(time) && matches!(*happening, Happening::Delayed(head, _) if is_between(head, server, other))
    }))],
    Lossy(links, loss, period) => [held_on_links(at, period, links, |link| link.loss == loss.0)],
    LossyNetwork(loss, period) => [held(at, period, |world| world.network().loss == loss.0)],
    SlowLinks(links, latency, period) => [
        is_worth_blaming(at, latency.high(), at.world.config().network.latency.high()),
        held_on_links(at, period, links, |link| link.latency == latency),
    ],
    TooLate(_, round_trip, timeout) => [round_trip.0 > timeout.0
        && at.all().iter().any(|id| at.server(id).raft().election_timeout.high() == timeout.0)],
    Clock(server, rate, period) => [rate != ClockRate::TRUE && held_for(at, period, server, |server| server.clock_rate() == rate)],
    TooFew(server, team, awaited) => [
        !team.0.is_quorum(),
        is_in_use(at, team.0),
        awaited == LogIndex::ZERO || awaited > at.server(server).commit_index(),
        team.0.nodes() == team_for(at, server, awaited).intersection(team.0.of().electorate()),
    ],
    HadConfirmed(servers, index, leader) => [is_subset(servers.0, at.acknowledged(leader, index).difference(at.team(leader)))],
    NoGroupIsEnough(groups, largest) => [
        is_in_use(at, largest.0),
        groups.0.iter().all(|&group| !is_majority(group, *largest.0.of()) && group.difference(at.running()).is_empty()),
        groups.0.windows(2).all(|pair| each(pair[0], |one| at.reach(one).intersection(pair[1]).is_empty())),
    ],
    Outage(_, until) => [at.happenings().any(|(time, happening)| time == until.0
        && matches!(happening, Happening::Restarted(_) | Happening::Resumed(_) | Happening::Crashed(_) | Happening::LinkHealed(..) | Happening::Partitioned(_) | Happening::DiskGoesOn(_)))],

    TimerRan(server, duration) => [timer_start(at, server, duration.0).is_some()],
    SinceHeartbeat(server, duration, leader) => [was_reset_by(at, server, duration.0, |happening| {
        matches!(happening, Happening::Delivered(head) if (head.from, head.to) == (leader, server) && matches!(head.kind(), MessageKind::AppendEntries | MessageKind::InstallSnapshot))
    })],
    SinceVote(server, duration, candidate) => [was_reset_by(at, server, duration.0, |happening| matches!(*happening, Happening::Rule(_, Rule::GrantVote { to, .. }) if to == candidate))],
    SinceCandidacy(server, duration) => [was_reset_by(at, server, duration.0, |happening| matches!(happening, Happening::Rule(_, Rule::StartElection { .. } | Rule::StartPreVote { .. })))],
    SinceRestart(server, duration) => [was_reset_by(at, server, duration.0, |happening| *happening == Happening::Restarted(server))],
    SinceStepDown(server, duration) => [was_reset_by(at, server, duration.0, |happening| matches!(happening, Happening::Rule(_, Rule::StepDown { .. })))],
    NoLeaderYet => [at.past().any(|world| world.leader().is_none())],
    Silence(server, leader, duration) => [at.has_ever_led(leader) && was_silent(at, server, leader, duration)],
    RefusedLeader(server, leader) => [at.has_ever_led(leader) && ever!(at, Happening::Rule(id, Rule::RefuseStaleTerm { .. }) if id == server)],
    LeaderCrashed(leader) => [at.has_ever_led(leader) && ever!(at, Happening::Crashed(id) if id == leader)],
    LedUntilCrash(server) => [at.has_ever_led(server) && ever!(at, Happening::Crashed(id) if id == server)],
    SteppedDown(server) => [ever!(at, Happening::Rule(id, Rule::StepDown { .. }) if id == server)],
    Replaced(old, leader, term) => [has_won(at, leader, term), at.past().any(|world| world.server(old).is_some_and(|old| old.is_leader() && old.hard_state().current_term < term))],
    Forced(server) => [at.past().any(|world| world.happenings().contains(&Happening::ElectionTimeout(server)) && world.cause().0 == 0)],
    HandedOver(leader, server) => [ever!(at, Happening::Rule(id, Rule::SendTimeoutNow { to }) if (id, to) == (leader, server))],
    ShortTimeout(server, timeout, heartbeat) => [at.server(server).raft().election_timeout.low() == timeout.0 && !at.those(|leader| leader.raft().heartbeat == heartbeat.0).is_empty()],
    Outside(server) => [was_removed(at, server)],
    PreVotesGranted(server, votes) => [votes.0.is_quorum(), each(votes.0.nodes(), |voter| voter == server || ever!(at, Happening::Rule(id, Rule::GrantPreVote { to, .. }) if (id, to) == (voter, server)))],
    Votes(server, votes) => [
        is_in_use(at, votes.0),
        !at.has_rafts_rules() || votes.0.nodes() == deciding_votes(at, server).intersection(votes.0.of().electorate()),
        !at.has_rafts_rules() || is_majority(votes.0.nodes(), *votes.0.of()),
    ],
    SplitVote(term, candidates) => [has_no_winner(at, term) && candidates.0.len() > 1 && each(candidates.0, |candidate| has_campaigned(at, candidate, term))],
    VotedForThemselves(candidates, term) => [each(candidates.0, |id| at.votes(id, term).contains(id))],
    Supported(voters, candidate, term) => [each(voters.0, |voter| has_voted(at, voter, candidate, term))],
    OutdatedCandidate(term, candidate, voters) => [has_no_winner(at, term) && has_campaigned(at, candidate, term) && each(voters.0, |voter| has_refused(at, voter, candidate))],
    VotesMissing(term, candidate) => [has_no_winner(at, term) && has_campaigned(at, candidate, term)],
    FreeVote(voter, candidate) => [now!(at, Happening::Delivered(MessageHead { from, says: MessageSummary::RequestVote { last }, .. })
        if from == candidate && last >= end(at.log_before(voter)))],
    HigherTerm(server, own, sender, term) => [own < term && has_won(at, server, own) && has_stepped_down_at_message(at, server, sender, term)],
    RaisedTerm(candidate, term) => [has_campaigned(at, candidate, term)],
    HeardTooFew(server, heard) => [
        !heard.0.is_quorum(),
        is_in_use(at, heard.0),
        ever!(at, Happening::Rule(id, Rule::QuorumLost { heard: nodes, .. }) if id == server && is_subset(heard.0.nodes(), nodes)),
    ],
    RemovedItself(server) => [at.past().any(|world| world.server(server).is_some_and(|own| !world.configuration_of(own).is_voter(server))), has_ever_stepped_down(at, server)],
    Transferring(leader, successor) => [ever!(at, Happening::Rule(id, Rule::StartTransfer { to }) if (id, to) == (leader, successor))],

    IsLeader(leader, term) => [at.leads(leader, term)],
    LogsMatched(server, leader) => [now!(at, Happening::Delivered(MessageHead { from, to, says: MessageSummary::AppendEntries { previous, .. }, .. })
        if (from, to) == (leader, server) && at.log_before(server).covers(previous.0, previous.1))],
    NothingConflicted(server, leader) => [now!(at, Happening::Delivered(MessageHead { from, to, says: MessageSummary::AppendEntries { entries: 0, .. }, .. })
        if (from, to) == (leader, server))],
    LogsDiffered(server, leader, index) => [ever!(at, Happening::Rule(id, Rule::LogMismatch { from, prev_log_index, .. }) if (id, from, prev_log_index) == (server, leader, index))],
    EntryWasOvertaken(server, index) => [at.past().any(|world| {
        let is_on_its_way = world.messages().any(|flight| {
            matches!(flight.head(), MessageHead { to, says: MessageSummary::AppendEntries { previous, entries, .. }, .. }
                if to == server && previous.0 < index && index.0 <= previous.0.0 + entries)
        });
        let rejects = |happening: &Happening| matches!(*happening, Happening::Rule(id, Rule::LogMismatch { .. }) if id == server);
        world.happenings().iter().any(rejects) && world.server(server).unwrap().log().last_index() < index && is_on_its_way
    })],
    Copies(leader, index, copies) => [
        is_in_use(at, copies.0),
        !at.has_rafts_rules() || is_majority(copies.0.nodes(), *copies.0.of()) && is_every_confirmation(at, leader, index, copies.0),
        !at.has_rafts_rules() || at.were(copies.0.nodes(), |holder| holder.keeps(index, at.term(leader))),
    ],
    CommitTook(duration) => [at.happenings().any(|(time, happening)| matches!(happening, Happening::Rule(_, Rule::LeaderCommit { .. })) && at.past().any(|world| world.now() + duration.0 == time))],
    CommitAccount(duration, follower, there, sync, back) => [
        there.low() + sync.low() + back.low() <= duration.0 && duration.0 <= there.high() + sync.high() + back.high(),
        at.world.disk_of(at.server(follower)).sync == sync,
        now!(at, Happening::Delivered(head) if head.from == follower && at.world.link(head.to, follower).latency == there && at.world.link(follower, head.to).latency == back),
    ],
    NeededOwnEntry(write, index, leader, own) => [
        at.entries(&write).iter().any(|&entry| entry.0 == index && entry.1 < at.term(leader)),
        at.server(leader).log().term_at(own) == Some(at.term(leader)),
    ],
    AppendedTooLate(server, index, successor, term) => [at.happenings().any(|(won, happening)| {
        *happening == Happening::Rule(successor, Rule::BecomeLeader { term })
            && at.happenings().any(|(time, later)| time >= won && *later == Happening::Rule(server, Rule::LeaderAppend { index }))
    })],
    CommittedWrite(leader, write, index, term) => [
        at.commit(index).is_some_and(|commit| (commit.leader, commit.leader_term) == (leader, term)),
        is_committed_write(at, &write, index, term),
    ],
    CommittedUnnoticed(write, index, term) => [
        at.is_operation(&write, |record| record.number == at.operation().number),
        has_had_entry(at, index) && super::fates::is_committed_in_fact(at, index, term),
        super::fates::was_stored_in_own_term(at, index, term),
        at.commit(index).is_none_or(|commit| commit.leader_term > term),
    ],
    CommittedIndirectly(write, index, term) => [is_committed_write(at, &write, index, term), !super::fates::was_stored_in_own_term(at, index, term)],
    LearnedByOwnEntry(leader, own, term, index) => [
        at.commit(index).is_some_and(|commit| (commit.leader, commit.leader_term) == (leader, term) && commit.term < term),
        index < own && at.is_committed(own, term),
    ],
    NeverApplied(_, number) => [super::fates::attempts(at, number).iter().all(|&(index, term)| !at.is_committed(index, term))],
    MayStillCommit(write, leader, index, term) => [is_undecided(at, &write, index, term), at.leads(leader, term), keeps_its_term(at, leader)],
    MayCommitIndirectly(write, index, term) => [is_undecided(at, &write, index, term), at.world.leader().is_none_or(|id| at.term(id) > term || !keeps_its_term(at, id))],
    CommittedWithoutResult(_, index, _, number) => [!is_ok(at, number), super::fates::attempts(at, number).iter().any(|&(own, term)| own == index && super::fates::is_committed_in_fact(at, index, term))],
    StuckAtOldLeader(leader, _, number) => [
        at.server(leader).is_leader(),
        at.is_outdated(leader) || at.world.leader() != Some(leader),
        super::fates::attempts(at, number).iter().any(|&(index, term)| at.server(leader).log().term_at(index) == Some(term)),
    ],
    OnlyAppended(_, number) => [!super::fates::attempts(at, number).is_empty(), super::fates::attempts(at, number).iter().all(|&(index, term)| !at.is_committed(index, term))],
    NotAppended(_, number) => [super::fates::attempts(at, number).is_empty()],
    ReadIsUnconfirmed(leader, _) => [matches!(at.wait_at(leader), Some(RequestWait::Round { .. })), at.reaches_too_few(leader)],
    LacksReplies(leader, _) => [at.wait_at(leader).is_some(), at.reaches_too_few(leader)],
    NoOwnEntry(leader, term) => [at.leads(leader, term), at.server(leader).log().last_term() < term],
    OwnEntryCameFirst(leader, index, number) => [at.past().any(|world| {
        world.operation(number).is_some() && world.server(leader).is_some_and(|server| server.commit_index() < index)
    }), at.commit(index).is_some_and(|own| {
        let is_first = at.commit(index.previous()).is_none_or(|before| before.term < own.term);
        let read = at.world.operation(number).unwrap();
        is_first && at.has_led(leader, own.term) && read.asked < own.at && Some(own.at) <= read.ended
    })],
    OrderInLog(write, index, later, later_index) => [later_index < index, [(&*write, index), (&*later, later_index)].iter().all(|&(name, index)| {
        at.is_operation(name, |record| super::fates::attempts(at, record.number).iter().any(|&entry| entry.0 == index && at.is_committed(index, entry.1)))
    })],
    WasStillOpen(_, later, number) => [at.is_operation(&later, |other| other.number > number && Some(other.asked) <= at.world.operation(number).unwrap().ended)],
    CaughtUpBySnapshot(servers, leader) => [super::results::have_leaders_log(at, servers.0, leader), each(servers.0, |server| ever!(at, Happening::Rule(id, Rule::InstallSnapshot { .. }) if id == server))],
    WasCopy(server) => [ever!(at, Happening::Copied(head, _) if head.to == server)],
    HaveLeadersLog(servers, leader) => [super::results::have_leaders_log(at, servers.0, leader), each(servers.0, |server| ever!(at, Happening::Restarted(id) if id == server))],
    ConfigurationCommitted(voters, leader) => [
        at.members(leader).voters() == voters.0,
        at.server(leader).log().configuration_at(at.server(leader).log().last_index()).is_none_or(|(index, _)| index <= at.last_committed()),
    ],
    WereLearners(servers) => [each(servers.0, |id| {
        at.world.configuration().is_voter(id) && at.past().any(|world| world.servers().iter().any(|server| world.configuration_of(server).learners().contains(id)))
    })],
    AwaitsNoOp(leader, index) => [at.server(leader).log().get(index).is_some_and(|entry| entry.term == at.term(leader) && entry.payload == Payload::Noop), at.server(leader).commit_index() < index],
    LacksNoOp(leader) => [!at.server(leader).raft().no_op, !has_committed_own_entry(at.server(leader))],
    HadOnDisk(servers, index, term) => [at.were(servers.0, |server| server.keeps(index, term)), at.was_on_quorum(index, term)],
    Confirmed(server, _, time, number) => [at.world.operation(number).is_some_and(|record| record.answered_by == Some(server) && record.ended == Some(time.0))],
    OnlyHolderWins(_, leader, index) => [at.has_rafts_rules(), at.server(leader).is_leader(), at.server(leader).last_applied() >= index],
    LeftUncommitted(leader, _, index, term) => [at.has_led(leader, term), has_had_entry(at, index), !at.is_committed(index, term)],
    OthersAreCommitted(index, term) => [super::fates::is_doomed(at, index, term)],
    HasMajority(leader, team) => [team.0.is_quorum(), team.0.nodes() == at.team(leader).intersection(team.0.of().electorate())],
    NoMajorityRuns(share, count) => [!at.can_decide(), !share.0.is_quorum(), count == at.running().intersection(share.0.of().electorate()).len()],
    NoSideHasMajority => [at.running().iter().all(|id| at.reaches_too_few(id) || !at.server(id).node().unwrap().may_campaign())],
    HoldsWithoutMajority(leader, _) => [at.wait_at(leader).is_some(), at.reaches_too_few(leader), at.running().iter().any(|id| !at.world.connects(leader, id))],
    CutFromLeader(_, leader, number) => [at.server(leader).is_leader(), !at.world.connects(at.world.trail(number).unwrap().beside, leader)],
    WithEarlier(index) => [index <= at.last_committed() || is_stored_enough(at, index)],
    ToldByLeader(server, leader, index) => [now!(at, Happening::Delivered(MessageHead { from, to, says: MessageSummary::AppendEntries { commit, .. }, .. })
        if (from, to, commit) == (leader, server, index))],
    EarlierTerm(index, term, leader, own) => [term < own && at.leads(leader, own) && at.server(leader).log().term_at(index) == Some(term)],
    AwaitsReplies(leader, servers, index) => [each(servers.0, |server| !at.acknowledged(leader, index).contains(server))],
    NeededEarlierEntries(servers) => [at.were(servers.0, |server| server.log().last_index() < at.last_committed() || server.was_wiped()) || !at.has_guarantees() || each(servers.0, |id| !at.has_committed(id, at.last_committed()))],
    HoldsFollowers(leader) => [at.server(leader).is_leader() && each(at.all(), |other| at.world.carries(leader, other) && at.term(other) <= at.term(leader))],
    Uncounted(index, holders) => [each(holders.0, |holder| at.server(holder).log().last_index() >= index && at.server(holder).commit_index() < index)],
    Conflict(server, index, leader, term) => [has_won(at, leader, term) && ever!(at, Happening::Rule(id, Rule::TruncateConflict { first, .. }) if (id, first) == (server, index))],
    NotOnDisk(server, index) => [at.worlds.windows(2).any(|pair| {
        pair[0].0.server(server).zip(pair[1].0.server(server)).is_some_and(|(before, after)| {
            let has_other = before.log().term_at(index).is_some_and(|term| !after.log().covers(index, term));
            !after.is_up() && before.log().last_index() >= index && (after.log().last_index() < index || has_other)
        })
    })],
    StillStored(servers, index, term) => [each(servers.0, |id| at.server(id).log().term_at(index) == Some(term)), at.commit(index).is_none()],
    StateNotOnDisk(server) => [at.is_down(server), at.before(server).hard_state() != at.server(server).hard_state()],
    WereUncommitted(server, _) => [at.run.monitor().is_safe() && (at.is_down(server) || at.deleted(server).iter().all(|&(index, term)| !at.is_committed(index, term)))],
    MissedCommit(server, leader, index) => [at.past().any(|world| commits_without(world, leader, index, server))],
    ForgotCommitIndex(server) => [at.worlds.windows(2).any(|pair| {
        let [before, after] = [&pair[0].0, &pair[1].0].map(|world| world.server(server));
        before.is_some_and(|before| before.commit_index() > LogIndex::ZERO) && after.is_some_and(|after| !after.is_up())
    })],
    StartedEmpty(server) => [ever!(at, Happening::Added(id) if id == server)],
    Discarded(server, index, leader) => [at.log_before(server).last_index().next() == index && at.server(leader).log().get(index).is_none()],
    FellBehindAgain(server) => [1 < at.happenings().filter(|(_, happening)| matches!(happening, Happening::Rule(_, Rule::SendSnapshot { to, .. }) if *to == server)).count()],
    Applied(server, index) => [at.server(server).last_applied() == index],

    LocalRead(_) | AllReadLocally => [reads(at) == ReadMode::Local],
    Disproved(disproof) => [
        at.run.monitor().linearizability().verdict() == Some(false),
        disproof.0.precedences().iter().all(|step| step.ended.iter().all(|earlier| {
            at.world.operation(earlier.number).unwrap().ended.unwrap() <= at.world.operation(step.began.number).unwrap().began.unwrap()
        })),
    ],
    ReadInLog(server) => [reads(at) == ReadMode::Log && (at.has_ever_led(server) || !at.has_rafts_rules())],
    ConfirmedRead(_) => [matches!(reads(at), ReadMode::ReadIndex | ReadMode::Lease) && ever!(at, Happening::Rule(_, Rule::ReadConfirmed { .. }))],
    LeaseRead(_) => [ever!(at, Happening::Rule(_, Rule::LeaseRead { .. }))],
    Overlapped(write, read) => [at.is_operation(&write, |write| {
        let read = at.world.operation(read).unwrap();
        write.began < read.ended && write.ended.is_none_or(|ended| Some(ended) > read.began)
    })],
    MissedWrite(server, write, read) => [!replier(at, server, read).keeps_write(at, &write)],
    StillLed(server, term, read) => [replier(at, server, read).0.is_leader() && replier(at, server, read).0.hard_state().current_term == term],
    UnawareOfCommit(server, write, read) => [replier(at, server, read).keeps_write(at, &write)],
    RepliedEarly(server, read) => [{
        let ServerAtReply(leader) = replier(at, server, read);
        !at.has_rafts_rules() && leader.is_leader() && leader.log().term_at(leader.commit_index()) < Some(leader.hard_state().current_term)
    }],
    CrashedBeforeReply(server, number) => [!lab_clients::has_replied(at, server, number), !is_ok(at, number) && at.happenings().any(|(time, happening)| {
        *happening == Happening::Crashed(server) && time >= at.world.operation(number).unwrap().asked
    })],
    HadAppended(server, entry) => [ever!(at, Happening::Rule(id, Rule::LeaderAppend { index }) if id == server && index == entry)],
    NotLeader(server) => [at.were(server, |server| !server.is_leader())],
    NoLeaderToAsk(server) => [at.were(server, |server| !server.is_leader()), !matches!(at.wait_at(server), Some(RequestWait::Apply { .. }))],
    NoReply(.., number) => [!is_ok(at, number)],
    AwaitedLeader(leader, term, time) => [happened_at(at, time.0, |happening| *happening == Happening::Rule(leader, Rule::BecomeLeader { term }))],
    ExpiresByEntry => [ever!(at, Happening::Operation { step: OperationStep::Retried, .. })],
    QueuesAreFull => [at.world.skipped_operations() > 0],
    WaitedInQueue(queued, took, number) => [is_ok(at, number), at.world.operation(number).unwrap().waited() == Some(queued.0 + took.0)],
    SessionWasIdle(idle, timeout, operation) => [
        idle.0 > timeout && timeout == at.world.config().clients.session_timeout,
        at.world.operation(operation).unwrap().asked + idle.0 <= at.world.now(),
    ],
    SessionGone(_, operation) => [ever!(at, Happening::Operation { number, step: OperationStep::SessionExpired(_) } if number == operation)],

    UsedAtOnce(leader, index) => [at.server(leader).log().get(index).and_then(|entry| entry.configuration()).is_some_and(|new| new.voters() == at.members(leader).voters())],
    Joint(old, new) => [at.world.leader().is_some_and(|leader| (at.members(leader).outgoing(), at.members(leader).voters()) == (old.0, new.0))],
    PromotedUnheard(servers) => [each(servers.0, |id| ever!(at, Happening::Rule(_, Rule::CaughtUp { learners, .. }) if learners.contains(id)))],
    OnlyInMemory(leader) => [at.were(leader, |before| before.node().and_then(Node::waiting_change).is_some())],
    LearnsFirst(learners) => [ever!(at, Happening::Rule(_, Rule::UseConfiguration { configuration, .. }) if is_subset(learners.0, configuration.learners()))],

    NoPromotion(learners) => [configurations(at).any(|members| is_subset(learners.0, members.learners()))],
    WaitedInPause(server) => [happened_at(at, at.world.now(), |happening| *happening == Happening::Resumed(server))],
    CrashedAtOnce(server) => [at.is_down(server) && at.world.lost().iter().any(|flight| flight.sent() == at.world.now())],
    RandomFaults => [at.world.in_chaos()],
    DiskLost(servers) => [each(servers.0, |server| at.server(server).was_wiped())],
    NoticedLoss(leader, server) => [ever!(at, Happening::Rule(id, Rule::FollowerLostEntries { of, .. }) if (id, of) == (leader, server))],
    LostCopy(server, index, count) => [at.server(server).was_wiped()
        && (!at.has_rafts_rules() || count >= 1 && at.commit(index).is_some_and(|commit| at.were(server, |server| server.keeps(index, commit.term))))],
    VotedWithout(voter, leader, index) => [!at.has_committed(leader, index) && ever!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, leader))],
    Declared(leader, index, holders) => [ever!(at, Happening::Rule(id, Rule::LeaderCommit { new, .. }) if id == leader && new >= index)
        && each(holders.0, |holder| holder == leader || ever!(at, Happening::Delivered(head) if (head.from, head.to) == (holder, leader)))],
    GotVotes(voters, leader, term) => [each(voters.0, |voter| has_voted(at, voter, leader, term))],
    VotedTwice(voter, term, candidates) => [candidates.0.len() > 1 && each(candidates.0, |candidate| has_voted(at, voter, candidate, term))],
    NoSharedServer(leader, index) => [!at.has_committed(leader, index) && (!at.has_rafts_rules() || !at.those(Server::was_wiped).is_empty())],
    WonWithFew(leader, term) => [has_won(at, leader, term) && !at.has_rafts_rules()],
    CountedTwice(leader, voters) => [!at.has_rafts_rules() && is_subset(voters.0, deciding_votes(at, leader))],
    VotedDespiteLog(voters, candidate) => [each(voters.0, |voter| at.past().any(|world| {
        world.happenings().iter().any(|happening| matches!(*happening, Happening::Delivered(MessageHead { from, to, says: MessageSummary::RequestVote { last }, .. })
            if (from, to) == (candidate, voter) && last < end(world.server(voter).unwrap().log())))
    }))],
    CommittedWithFew(leader, index) => [!at.has_rafts_rules() && at.were(leader, |leader| leader.commit_index() >= index)],
    CommittedEarlierTerm(leader, index, term) => [at.were(leader, |leader| {
        leader.commit_index() == index && leader.log().term_at(index) == Some(term) && term < leader.hard_state().current_term
    })],
    CountedMissing(leader, index, servers) => [each(servers.0, |id| !at.copies(leader, index).contains(id))],
    MajorityTooFew => [!at.has_rafts_rules()],
    AppliedUncommitted(server, index, leader) => [
        !at.has_rafts_rules(),
        at.were(server, |server| server.last_applied() >= index && server.log().term_at(index).is_some_and(|term| !at.is_committed(index, term))),
        at.commit(index).is_some_and(|commit| at.has_led(leader, commit.term)),
    ],
    RulesChanged | RuleInForce(_) | RuleCanHarm(_) => [!at.has_rafts_rules()],
    // These describe a copy of the run. A transcript pins them.
    InTrial(_) | StuckAt(..) => [!at.run.monitor().violations().is_empty()],
    ClocksApart => [at.all().iter().any(|id| at.were(id, |server| server.clock_rate() != ClockRate::TRUE))],
    ImpossibleStart => [!at.world.config().start.is_empty()],
    SeveralBroken => [2 <= [
        !at.has_rafts_rules(),
        !at.those(Server::was_wiped).is_empty(),
        matches!(reads(at), ReadMode::Local | ReadMode::Lease),
        !at.world.config().start.is_empty(),
    ].into_iter().filter(|&is_broken| is_broken).count()],
    WriteWasLost(write, number) => [!at.run.monitor().is_safe() && at.is_operation(&write, |record| record.number == number) && is_ok(at, number)],
    Logged(sentence) => [at.happenings().any(|(_, happening)| *happening == sentence.0)],

    VotesUnseen(server, term) => [at.candidates(term).contains(server), at.world.is_trace()],
    PreVotesUnseen(server, term) => [asks_first(at, server), at.term(server).next() == term, at.world.is_trace()],
    IsCandidate(server, term, votes) => [at.candidates(term).contains(server), has_votes(at, server, votes)],
    IsPreCandidate(server, term, votes) => [asks_first(at, server), at.term(server).next() == term, has_votes(at, server, votes)],
    OwnVoteWaits => [
        at.server(at.actor()).writes_under_way() > 0,
        // A candidate that stays in its term writes the same vote again.
        at.server(at.actor()).durable_hard_state() != at.server(at.actor()).hard_state() || at.has_change(RuleChange::ElectionInSameTerm),
    ],
    CandidateTimer(server, time) => [timer(at, server) == Some(time.0)],
    NoLeader | NoWinnerYet => [at.world.leader().is_none()],
    OnlyEarlierLeader(leader, term) => [at.leads(leader, term), at.those(|other| other.is_leader() && at.term(other.id()) > term).is_empty()],
    NoVotesInTime => [running_voters(at).iter().all(|id| !has_timely_majority(at, id))],
    VotesWaitForDisk => [!at.those(|server| server.disk_hangs() || is_slow(at, at.world.disk_of(server).sync.high())).is_empty()],
    OnlyOutdatedConnected(servers, ahead) => [
        is_stuck_behind(at, servers.0),
        each(ahead.0, |voter| servers.0.iter().any(|id| end(at.server(id).log()) < end(at.server(voter).log()))),
    ],
    ByHand => [at.world.has_manual_timeouts()],
    NoneUp => [at.running().iter().all(|id| !could_win(at, id)), configurations(at).any(|members| members.electorate().intersection(at.running()).is_empty())],
    TooFewUp(up) => [
        at.running().iter().all(|id| !could_win(at, id)),
        configurations(at).any(|members| counts(at, up, at.running(), members) && !members.is_quorum(at.running())),
    ],
    UpButLearners(servers) => [is_subset(servers.0, at.running()), configurations(at).any(|members| is_subset(servers.0, members.learners()))],
    UpButRemoved(servers) => [is_subset(servers.0, at.running()), configurations(at).any(|members| members.members().intersection(servers.0).is_empty())],
    DisksHang(servers) => [is_subset(servers.0, at.those(Server::disk_hangs))],
    OutOfReach => [at.running().iter().all(|id| !may_campaign(at, id) || at.reaches_too_few(id))],
    Closest(server, reach) => [counts(at, reach, at.reach(server), at.members(server)), at.reaches_too_few(server)],
    InStep(timeout) => [each(running_voters(at), |id| {
        let range = at.server(id).raft().election_timeout;
        (range.low(), range.high()) == (timeout, timeout) && each(running_voters(at), |other| timer(at, other) == timer(at, id))
    })],
    VoteIsSplit(term) => [could_win_alone(at, at.candidates(term)), at.candidates(term).len() > 1, each(at.candidates(term), |id| !at.members(id).is_quorum(counted_votes(at, id)))],
    SeveralAsk(term) => [1 < at.candidates(term).len() + at.those(|server| asks_first(at, server.id()) && at.term(server.id()).next() == term).len()],
    HasVotes(server, votes) => [!asks_first(at, server), has_votes(at, server, votes)],
    HasPreVotes(server, votes) => [asks_first(at, server), has_votes(at, server, votes)],
    NextTimer(server, time) => [is_next_timer(at, server, time.0)],
    TimesOutFirst(server, left, time) => [at.world.now() + left.0 == time.0, at.will_by(time.0, |future| future.first_candidate() == Some((server, time.0)))],
    WillGetPreVotes(server, votes) | WillGetVotes(server, votes) => [
        will_get_replies(at, |replies| counts(at, votes, replies.yes, at.members(server))),
    ],
    WillNotReply(servers) => [will_get_replies(at, |replies| replies.yes.union(replies.no).intersection(servers.0).is_empty())],
    DisksTooSlow => [!at.those(|server| at.world.disk_of(server).sync.high() > Span::ZERO).is_empty()],
    TimeoutsTooShort => [ever!(at, Happening::Rule(_, Rule::StartElection { .. } | Rule::StartPreVote { .. }))],
    ElectionTakesMessages(latency, timeout) => [latency.high() * 2 + Span(100) >= timeout.low()],
    ElectionTakesWrites(write, latency, timeout) => [(write.high() + latency.high()) * 2 + Span(100) >= timeout.low()],
    LateElections(since, count) => [count as usize <= at.happenings().filter(|&(time, happening)| time > since.0 && matches!(happening, Happening::ElectionTimeout(_))).count()],
    ClocksAreFast(servers, rate) => [rate > ClockRate::TRUE, each(servers.0, |id| at.server(id).clock_rate() == rate)],
    RefusalResetsTimer(server, candidate) => [super::election_loop::is_starved(at, server, candidate)],
    LossesSpoilElections => [ever!(at, Happening::Lost(_, LossCause::Loss))],
    TimeoutsAlike(timeout, latency) => [
        // The sentence rounds the true time of a timeout up to a tenth of a millisecond.
        timeout.high() <= timeout.low() + latency.high() + Span(100),
        latency == at.world.slowest_latency(),
    ],
    NobodyMay => [at.running().iter().all(|id| !may_campaign(at, id) || at.server(id).is_leader() || timer(at, id).is_none())],
    LeaderUnseen | CopiesUnseen(..) | ArrivalUnseen => [at.world.is_trace()],

    KeepsDeposing(server, since, count) => [
        count as usize <= at.happenings().filter(|&(time, happening)| time >= since.0 && matches!(happening, Happening::Rule(_, Rule::StepDown { .. }))).count(),
        ever!(at, Happening::Rule(id, Rule::StartElection { .. }) if id == server),
    ],
    PreVoteHelps => [!at.those(|server| !server.raft().pre_vote).is_empty()],
    LeaderIsCut(leader, server) => [at.server(leader).is_leader(), !at.world.carries(leader, server)],
    JoinedApart(server) => [at.past().any(|world| world.happenings().contains(&Happening::Added(server)) && world.groups().contains(&server.into()))],
    LeaderIsLossy(leader, server) => [at.server(leader).is_leader(), at.world.link(leader, server).loss.numerator() == Probability::ONE],
    LinksTooSlow(server, others, round_trip, timeout) => [
        round_trip.0 >= timeout.0,
        each(others.0, |other| at.world.link(server, other).latency.high() + at.world.link(other, server).latency.high() >= timeout.0),
    ],
    WritesTooSlow(servers, write, timeout) => [write.0 * 2 > timeout.0, each(servers.0, |id| at.world.disk_of(at.server(id)).sync.high() * 2 > timeout.0)],
    RareHeartbeats(servers, timeout, heartbeat) => [
        timeout.0 <= heartbeat.0,
        each(servers.0, |id| at.server(id).clock_rate().true_span(at.server(id).raft().election_timeout.low()) <= heartbeat.0),
    ],

    DownWithEmptyDisk(server) => [at.is_down(server), at.term(server) == Term::ZERO, at.server(server).log().is_empty() || !at.has_rafts_rules()],
    DownWithDisk(server, term) => [at.is_down(server), at.server(server).durable_hard_state().current_term == term],
    PausedInTerm(server, term) => [at.server(server).is_paused(), at.term(server) == term],
    Leads(server, term) => [at.leads(server, term)],
    UnawareOfLeader(server, leader, term) => [at.leads(leader, term), at.term(server) < term],
    ReachesTooFew(server, reach) => [at.members(server).is_voter(server), counts(at, reach, at.reach(server), at.members(server)), !reach.0.is_quorum()],
    ReachesTooFewWithoutVote(server, reach) => [!at.members(server).is_voter(server), counts(at, reach, at.reach(server), at.members(server)), !reach.0.is_quorum()],
    ChecksQuorum(time) => [at.server(at.actor()).raft().check_quorum, timer(at, at.actor()) == Some(time.0)],
    RemainsLeader => [at.will(|future| future.end_of(at.actor()).is_none_or(|end| matches!(end, Rule::HigherTerm { .. })))],
    GaveUpTransfer(time, server, successor) => [happened_at(at, time.0, |happening| *happening == Happening::Rule(server, Rule::AbortTransfer { to: successor }))],
    WaitsToTransfer(server, successor) => [node(at, server).transfer() == Some((successor, false))],
    AbandonedChange(server, time, change, learners) => [
        happened_at(at, time.0, |happening| *happening == Happening::Rule(server, Rule::AbortChange { change: change.0, learners: learners.0 })),
    ],
    ChangeWaitsForOwnTerm(term) => [at.leads(at.actor(), term), !has_committed_own_entry(at.server(at.actor()))],
    ChangeWaitsForCommit(index) => [at.server(at.actor()).commit_index() < index],
    ChangeWaitsForLearners(learners, index) => [
        is_subset(learners.0, at.members(at.actor()).learners()),
        !is_subset(learners.0, at.copies(at.actor(), index)) || at.is_outdated(at.actor()),
    ],
    ChangeWaitsForReply(learners, index) => [each(learners.0, |learner| at.server(learner).log().last_index() >= index)],
    QueuedChanges(count) => [node(at, at.actor()).waiting_change().is_some_and(|(_, queued)| queued == count)],
    MayAbandonChange => [!at.members(at.actor()).learners().is_empty()],
    Follows(server, leader, term) => [follows(at, server, leader, term), at.leads(leader, term) || at.world.is_trace()],
    FollowsCrashed(server, leader, term) => [follows(at, server, leader, term), at.is_down(leader)],
    FollowsPaused(server, leader, term) => [follows(at, server, leader, term), at.leads(leader, term), at.server(leader).is_paused()],
    FollowsFormer(server, leader, term) => [follows(at, server, leader, term), !at.leads(leader, term)],
    LacksCommitted(server, last, leader, committed) => [at.server(server).log().last_index() == last, last < committed, at.server(leader).commit_index() == committed],
    FollowsNobody(server, term) => [knows_no_leader(at, server, term)],
    SteppedDownAt(server, time) => [happened_at(at, time.0, |happening| matches!(*happening, Happening::Rule(id, Rule::StepDown { .. }) if id == server))],
    WillTimeOut(left, time) => [
        at.world.now() + left.0 == time.0,
        at.will_by(time.0, |future| future.timeout(at.actor()) == Some(time.0) || future.hears_leader_or_votes(at.actor())),
    ],
    FollowerTimer(left, time) => [at.world.now() + left.0 == time.0, timer(at, at.actor()).max(Some(at.world.now())) == Some(time.0)],
    TimerUnseen => [timer(at, at.actor()).is_none()],
    NoConfiguration => [at.members(at.actor()).members().is_empty()],
    StartsNoElection => [!at.members(at.actor()).is_voter(at.actor())],
    VotersAre(voters) => [voters.0 == at.members(at.actor()).electorate()],
    LateSnapshots(first, _, count, _) => [count as usize <= at.happenings().filter(|&(time, happening)| {
        time >= first.0 && matches!(*happening, Happening::Rule(_, Rule::SendSnapshot { to, .. }) if to == at.actor())
    }).count()],

    RefusesVote(voter, candidate) => [has_refused(at, voter.0.unwrap(), candidate)],
    RefusesPreVote(voter, candidate) => [ever!(at, Happening::Rule(id, Rule::RefusePreVote { to, .. }) if (Some(id), to) == (voter.0, candidate))],
    GrantedVote(voter, candidate, term) => [at.votes(candidate, term).contains(voter) || !at.has_rafts_rules()],
    OwnVote(voter, term) => [at.term(voter) == term, at.votes(voter, term).contains(voter) || !at.has_rafts_rules()],
    // The ground of a refusal follows, and has claims of its own.
    WouldRefuse(voter, candidate) => [at.server(voter).is_up(), at.server(candidate).is_up()],
    WouldGrant(voter, candidate) => [!at.has_rafts_rules() || end(at.server(candidate).log()) >= end(at.server(voter).log())],
    NotAsked(voter, candidate) => [!at.server(candidate).is_up() || !at.running().contains(voter) || at.server(voter).disk_hangs() || voter == candidate || at.world.is_trace()
        || at.has_change(RuleChange::IgnoreOutsideCandidates) && !at.members(voter).is_voter(candidate)],
    StaleTerm(voters, current, term) => [term <= current, !at.has_rafts_rules() || at.were(voters.0, |voter| voter.hard_state().current_term == current)],
    StillLeads(leader) | LiveLeader(_, leader) | RefusedAsLeader(leader) | RefusedForLeader(_, leader) => [at.were(leader, Server::is_leader)],
    VotedForItself(voter) => [at.were(voter, |own| own.hard_state().voted_for == Some(voter))],
    AlreadyVoted(voters, candidate) => [!voters.0.contains(candidate), at.were(voters.0, |voter| voter.hard_state().voted_for == Some(candidate))],
    WillBeInTerm(voters, ..) | WillHaveVoted(voters, _) => [at.referents.is_forecast, will_get_replies(at, |replies| is_subset(voters.0, replies.no))],
    WillHaveVotedForItself(voter) => [at.referents.is_forecast, will_get_replies(at, |replies| replies.no.contains(voter))],
    EqualLog(voters, index, term) => [!at.has_rafts_rules(), was_or_will_be(at, voters, |voter| end(voter.log()) == (term, index))],
    EmptyLog(voters, index, term) => [was_or_will_be(at, voters, |voter| end(voter.log()) == (term, index))],
    OutdatedLog(voters, index, term, last_index, last_term) => [
        (last_term, last_index) < (term, index),
        was_or_will_be(at, voters, |voter| end(voter.log()) == (term, index)),
        at.past().flat_map(World::servers).any(|server| end(server.log()) == (last_term, last_index)),
    ],
    PrefersOwnLog(voters, index, term, last_index, last_term) => [
        !at.has_rafts_rules(),
        (last_term, last_index) > (term, index),
        was_or_will_be(at, voters, |voter| end(voter.log()) == (term, index)),
    ],
    LaterTermCounts => [at.past().flat_map(World::servers).any(|server| server.log().last_term() > Term(1))],
    Promised(..) | RefusedForLease(_) => [reads(at) == ReadMode::Lease],
    VoterHasNoVote(_) => [at.has_change(RuleChange::LearnerRefusesVote)],

    IsRetry(first) => [first < at.index(), session(at, first).is_some(), session(at, first) == session(at, at.index())],
    LogIsEmpty => [at.this_server().log().last_index() == LogIndex::ZERO],
    LogEndsBefore(last) => [at.this_server().log().last_index() == last, last < at.index()],
    InSnapshot(index) => [at.index() <= index, index <= at.last_committed(), at.this_server().snapshot_index() == index],
    IsCommitted(index) => [is_committed(at), at.index() <= index, at.this_server().commit_index() == index],
    KnownTo(server) => [is_committed(at), knows(at, server), !knows(at, at.this_server().id())],
    FollowerUnaware => [at.this_server().is_up(), !at.this_server().is_leader()],
    Unaware => [!knows(at, at.this_server().id())],
    DownUnaware => [!at.this_server().is_up()],
    OutdatedUnaware(term) => [at.leads(at.this_server().id(), term), !at.those(|server| at.term(server.id()) > term).is_empty() || !at.has_guarantees()],
    LeaderUnaware(term) => [at.leads(at.this_server().id(), term), !at.is_outdated(at.this_server().id()), !has_committed_own_entry(at.this_server())],
    CommittedUnknown(term) => [at.entry_term() == Some(term), is_committed(at)],
    NobodyKnows | UnknownToAll => [each(at.all(), |id| !knows(at, id))],
    Unnoticed => [at.was_on_quorum(at.index(), at.entry_term().unwrap()), each(at.all(), |id| !knows(at, id))],
    UnnoticedByChangedRules => [!at.has_rafts_rules(), at.was_on_quorum(at.index(), at.entry_term().unwrap()), each(at.all(), |id| !knows(at, id))],
    LeaderFindsOut | NeedsLeader => [!at.this_server().is_leader()],
    CountsOwnTerm(leader, term) => [at.entry_term() < Some(term), at.leads(leader, term)],
    IsDeclared => [at.index() <= at.last_committed()],
    LacksMajority => [!at.has_guarantees() || !at.world.config().start.is_empty()],
    CommittedBy(leader, term, time) => [has_committed_first(at, leader, term, time.0)],
    CommittedOn(leader, term, time, servers, index) => [
        has_committed_first(at, leader, term, time.0),
        !at.has_guarantees() || at.commit(index).is_some_and(|commit| is_subset(servers.0, commit.keepers.union(at.those(|other| at.term(other.id()) > term)))),
    ],
    EntrySuperseded(term, other) => [at.entry_term() == Some(term), term != other, at.is_committed(at.index(), other)],
    EntryIsDoomed(term) => [at.entry_term() == Some(term), !at.is_committed(at.index(), term), !at.those(|server| server.log().last_term() > term).is_empty()],
    RivalledInTerm(term) => [at.entry_term() == Some(term), at.past().flat_map(World::servers).any(|server| has_lookalike(at, server))],
    Rivalled(term, other) => [at.entry_term() == Some(term), term != other, at.past().flat_map(World::servers).any(|server| server.log().term_at(at.index()) == Some(other))],
    ReplacedBySnapshot(server) => [at.server(server).snapshot_index() >= at.index()],
    WillBeOverwritten(server) => [knows(at, server)],
    IsUncommitted => [!at.has_guarantees() || at.commit(at.index()).is_none() && !is_on_majority_in_own_term(at)],
    Conflicts(term, leader, led, other) => [at.entry_term() == Some(term), at.leads(leader, led), at.server(leader).log().term_at(at.index()) == Some(other)],
    NotOnLeader(term, leader, led) => [at.entry_term() == Some(term), at.leads(leader, led), at.server(leader).log().term_at(at.index()) != Some(term) || has_lookalike(at, at.server(leader))],
    TooFewCopies(leader, stored) => [counts_copies(at, leader, stored, at.index()), !stored.0.is_quorum(), at.entry_term() == Some(at.term(leader)) || !at.has_rafts_rules()],
    FromEarlierTerm(term, stored, leader, led) => [at.entry_term() == Some(term), term < led, at.leads(leader, led), counts(at, stored, at.copies(at.this_server().id(), at.index()), at.members(leader))],
    WithOwnEntry(leader, index, stored) => [at.server(leader).log().term_at(index) == Some(at.term(leader)), counts_copies(at, leader, stored, index)],
    StopsAtEarlierTerm(leader, stored, index, term) => [!at.has_rafts_rules(), counts_copies(at, leader, stored, at.index()), at.server(leader).log().term_at(index) == Some(term)],
    AtNextCount(leader, stored) => [counts_copies(at, leader, stored, at.index()), stored.0.is_quorum(), at.will(|future| future.commits_at_next_replica(leader))],
    KnownCopies(leader, stored) => [counts_copies(at, leader, stored, at.index())],
    OwnDiskHangs => [at.server(at.actor()).disk_hangs()],
    CheckQuorumPasses => [at.server(at.actor()).raft().check_quorum],
    OwnDiskBusy => [at.server(at.actor()).writes_under_way() > 0],
    SendsAfterWrite => [at.past().flat_map(World::servers).any(|leader| leader.is_leader() && leader.raft().write_before_send && leader.durable_index() < leader.log().last_index())],
    AreDown(servers) => [servers.0.intersection(at.those(Server::is_up)).is_empty()],
    ArePaused(servers) => [is_subset(servers.0, at.those(Server::is_paused))],
    NotAskedYet(asker, servers) => [each(servers.0, |id| !ever!(at, Happening::Delivered(head)
        if (head.from, head.to, head.term) == (asker, id, at.term(asker)) && exchanges::is_present_request(at, head)) || at.server(asker).was_wiped() || !at.has_rafts_rules())],
    WaitForDisk(messages) => [exchanges::each_way(messages, |from, to| node(at, from).held().any(|message| message.to == to))],
    AreInFlight(messages) => [exchanges::each_way(messages, |from, to| at.world.flights().any(|flight| (flight.head().from, flight.head().to) == (from, to)))],
    WaitAtPaused(messages) => [exchanges::each_way(messages, |from, to| at.server(to).is_paused()
        && at.world.messages().any(|flight| (flight.head().from, flight.head().to) == (from, to) && flight.arrives() <= at.world.now()))],
    WereLost(messages) => [[LossCause::Loss, LossCause::Unsent].into_iter().any(|cause| exchanges::ended_last(at, messages, Some(cause)))],
    MetCut(messages) => [exchanges::ended_last(at, messages, Some(LossCause::Cut))],
    MetCrash(messages) => [exchanges::ended_last(at, messages, Some(LossCause::Down))],
    WereDropped(messages) => [exchanges::ended_last(at, messages, Some(LossCause::Dropped))],
    GotNoUsefulReply(messages) => [exchanges::ended_last(at, messages, None)],
    IsNoMember(server) => [configurations(at).any(|members| !members.voters().is_empty() && !members.members().contains(server))],
    AreCutOff(server, others) => [each(others.0, |other| is_apart(at.world, server, other))],
    LinksAreCut(links) => [each_link(links, |from, to| is_cut(at.world, from, to) && !is_cut(at.world, to, from))],
    DisksAreSlow(servers, sync) => [is_slow(at, sync.high()), each(servers.0, |id| at.world.disk_of(at.server(id)).sync == sync)],
    LinksAreSlow(links, latency) => [is_slow(at, latency.high()), each_link(links, |from, to| at.world.link(from, to).latency == latency)],
    LinksAreLossy(links, loss) => [each_link(links, |from, to| at.world.link(from, to).loss == loss.0)],
    DeletedByConflict(time, leader, term) => [was_deleted(at, time.0), happened_at(at, time.0, |happening| matches!(happening, Happening::Delivered(head) if (head.from, head.term) == (leader, term)))],
    DeletedBySnapshot(time) => [was_deleted(at, time.0), happened_at(at, time.0, |happening| matches!(happening, Happening::Rule(_, Rule::InstallSnapshot { .. })))],
    DeletedWithoutRule(time) | DeletedByLeader(time) => [was_deleted(at, time.0), !at.has_rafts_rules() || at.world.is_trace()],
    LostInCrash(time) => [was_deleted(at, time.0), happened_at(at, time.0, |happening| *happening == Happening::Crashed(at.this_server().id()))],
    Unreported => [!at.has_change(RuleChange::AckBeforeFsync)],
    PerhapsReported => [at.has_change(RuleChange::AckBeforeFsync)],

    Completed(count) => [matches!(at.operation().outcome, Outcome::Ok(_)), count as usize == attempts(at)],
    RepliedAfter(_, server, duration) => [at.operation().answered_by == Some(server), Some(at.operation().asked + duration.0) <= at.operation().ended],
    IsStale => [at.operation().operation.is_read(), at.run.monitor().linearizability().verdict() == Some(false)],
    IsStaleFailure => [matches!(at.operation().outcome, Outcome::Failed(_)), at.run.monitor().linearizability().verdict() == Some(false)],
    OtherValue => [matches!(at.operation().outcome, Outcome::Failed(OperationFailure::Mismatch(Some(_))))],
    NoKey => [at.operation().outcome == Outcome::Failed(OperationFailure::Mismatch(None))],
    SentToFollower(server) | ReadRefused(server) => [at.operation().outcome == Outcome::Failed(OperationFailure::NotLeader(server))],
    Queued => [attempts(at) == 0, at.world.operations().iter().any(|other| other.client == at.operation().client && other.number < at.operation().number && other.ended.is_none())],
    RequestToProxy(time) => [travels(at, LegEnd::Client, LegEnd::Proxy, time.0)],
    RequestToServer(server, time) => [[LegEnd::Client, LegEnd::Proxy].into_iter().any(|from| travels(at, from, LegEnd::Node(server), time.0))],
    ReplyToProxy(server, time) => [travels(at, LegEnd::Node(server), LegEnd::Proxy, time.0)],
    ReplyToClient(_, time) => [at.all().iter().map(LegEnd::Node).chain([LegEnd::Proxy]).any(|from| travels(at, from, LegEnd::Client, time.0))],
    AtPaused(server) => [at.server(server).is_paused(), at.operation().asked_of == Some(server)],
    AtServer(server) => [at.wait_at(server).is_some()],
    AttemptAtServer(server) => [at.wait_at(server).is_some(), at.operation().asked_of == Some(server)],
    AtEntry(server, index) => [at.wait_at(server) == Some(RequestWait::Commit { index })],
    Waits => [at.operation().outcome == Outcome::Pending],
    SentToDown(server) => [at.is_down(server), at.operation().asked_of == Some(server)],
    WasDown(server) => [stepped!(at, OperationStep::NodeDown(id) if id == server) || has_reply(at, server, &OperationAnswer::ConnectionRefused)],
    Forgotten(server) => [at.operation().asked_of == Some(server), at.wait_at(server).is_none()],
    Redirects(server, leader) => [is_last_refusal(at, server, Refusal::NotLeader { leader: Some(leader) })],
    NamesNoLeader(server) => [is_last_refusal(at, server, Refusal::NotLeader { leader: None })],
    RefusesDuringTransfer(server, successor) => [ever!(at, Happening::Rule(id, Rule::StartTransfer { to }) if (id, to) == (server, successor))],
    AbandonsRequest(server) => [is_last_refusal(at, server, Refusal::Deposed)],
    NoneCouldServe => [!stepped!(at, OperationStep::Ok)],
    SentDuringTransfer(server, successor) => [
        matches!(at.operation().outcome, Outcome::Failed(_)) || is_last_refusal(at, server, Refusal::HandsOver { to: successor }),
        ever!(at, Happening::Rule(id, Rule::TransferUnderWay { to }) if (id, to) == (server, successor)),
    ],
    NamedNoVoter(server, leader) | NamedSilent(server, leader) => [has_named(at, server, leader)],
    NamedTried(server, leader) => [has_named(at, server, leader), stepped!(at, OperationStep::Tried { node, .. } if node == leader)],
    ProxyTriesNext(server, time) | ClientTriesNext(_, server, time) => [at.will_by(time.0, |future| future.next_attempt(at.operation().number) == Some((server, time.0)))],
    ProxyRetries(time) => [at.will_by(time.0, |future| future.next_attempt(at.operation().number).is_some_and(|(_, next)| next == time.0))],
    WaitsUntil(time) => [at.will_by(time.0, |future| {
        let end = future.steps(at.operation().number).find(|(_, step)| !matches!(step, OperationStep::NodeDown(_)));
        matches!(end, Some((end, OperationStep::TimedOut(_))) if end == time.0)
    })],
    AwaitsOwnTerm(term) => [at.leads(at.this_server().id(), term), !has_committed_own_entry(at.this_server())],
    MustConfirm => [at.this_server().is_leader(), at.operation().operation.is_read()],
    ConfirmedBy(servers) => [matches!(at.wait(), Some(RequestWait::Round { answered, .. }) if answered == servers.0), !at.members(at.this_server().id()).for_commits().is_quorum(servers.0)],
    NextRound => [matches!(at.wait(), Some(RequestWait::Round { begun: false, .. }))],
    NeverServes(server, term) => [at.leads(server, term), !at.members(server).is_quorum(at.those(|voter| voter.durable_hard_state().current_term <= term))],
    NoLeaseYet => [matches!(at.wait(), Some(RequestWait::Round { no_lease: Some(NoLease::NotYet), .. }))],
    LeaseExpired(duration) => [matches!(at.wait(), Some(RequestWait::Round { no_lease: Some(NoLease::Expired { ago }), .. }) if ago == duration.0)],
    LeaseGivenUp => [ever!(at, Happening::Rule(id, Rule::SendTimeoutNow { .. }) if id == at.this_server().id())],
    AskedLeader(leader) => [ever!(at, Happening::Rule(id, Rule::ForwardRead { to }) if (id, to) == (at.this_server().id(), leader))],
    MustApply(index, applied) => [at.this_server().last_applied() == applied, applied < index],
    OutcomeUnknown(_) => [at.operation().outcome == Outcome::Unknown],
    AllTimedOut(count) => [count as usize == attempts(at), count as usize == timeouts(at)],
    SomeTimedOut(timed_out, count) => [count as usize == attempts(at), timed_out as usize == timeouts(at)],
    WasDownForIt(server) => [stepped!(at, OperationStep::ConnectionRefused(id) | OperationStep::NodeDown(id) if id == server)],
    KnowsOnlyReplies(request) => [at.world.trail(request).is_some()],
    FoundDown(_, servers, request) => [each(servers.0, |server| lab_clients::found_down(at, server, request))],
    FoundCutOff(_, servers, request) => [each(servers.0, |server| lab_clients::was_cut_off(at, server, request))],
    FoundSilent(_, servers, request) => [each(servers.0, |server| lab_clients::has_asked(at, server, request))],
    FoundNoHint(servers, request) => [each(servers.0, |server| lab_clients::knew_no_leader(at, server, request))],
    WasPointed(server, leader, request) | FoundUselessHint(_, server, leader, request) => [lab_clients::was_pointed(at, server, leader, request)],
    ResultWasLost(_, server, request) => [lab_clients::has_lost(at, request, |leg| leg.has_result() && leg.server() == Some(server))],
    LegWasCut(_, server, request) => [lab_clients::was_cut_off(at, server, request), lab_clients::has_lost(at, request, |leg| leg.server() == Some(server))],
    RecognisedRetry(_, server, request) => [at.world.operation(request).is_some_and(|record| record.tries > 1 && record.answered_by == Some(server))],
    ReplyMayBeLost(_) => [at.world.loses_next_reply(at.world.trail(at.operation().number).unwrap().beside), at.world.legs().any(|leg| leg.operation == at.operation().number)],
    GaveUpRead(_) => [at.operation().operation.is_read(), at.operation().outcome == Outcome::Unknown],
    WaitsForLeader | Searches(_) => [at.world.request_state(at.operation().number) == Some(RequestState::WaitsForLeader)],
    RequestAbandoned(_, server) => [stepped!(at, OperationStep::ConnectionReset(id) | OperationStep::Refused(id, Refusal::Deposed) if id == server)],
    Deposed(server) => [at.operation().direct == Some(server), !lab_clients::has_replied(at, server, at.operation().number), has_ever_stepped_down(at, server)],
    Withdrawn(server, time, index) => [!at.has_rafts_rules(), happened_at(at, time.0, |happening| {
        matches!(*happening, Happening::Wrote { node, log: Some((first, _, 1..)), .. } if node == server && first <= index)
    })],
    SessionExpired(_, server) => [stepped!(at, OperationStep::SessionExpired(id) if id == server)],
    ProxyGaveUp(refusals, count) => [count as usize == attempts(at), timeouts(at) == 0, (1..=count).contains(&refusals)],
    HadNoOwnEntry(server, term) => [at.has_waited(server, |wait| wait == RequestWait::OwnTerm { term })],
    WasUnconfirmed(server) => [at.has_waited(server, |wait| matches!(wait, RequestWait::Round { .. }))],
    HadNoLease => [at.has_waited(at.actor(), |wait| matches!(wait, RequestWait::Round { no_lease: Some(_), .. }))],
    WasUntold(server) => [at.has_waited(server, |wait| matches!(wait, RequestWait::Forwarded { .. }))],
    HadNotApplied(server, index) => [at.has_waited(server, |wait| matches!(wait, RequestWait::Apply { index: wanted, .. } if wanted == index))],
    MayTakeEffect | EarlierAttempt => [!at.operation().operation.is_read(), attempts(at) > 0],
    TookEffect(index, term) => [!at.has_guarantees() || at.is_committed(index, term), has_had_entry(at, index)],
    WasOverwritten(index, _, time, leader, term) => [has_had_entry(at, index), was_deleted(at, time.0), at.commit(index).is_some(), at.has_led(leader, term)],
    OperationSuperseded(index, _) => [has_had_entry(at, index), at.commit(index).is_some()],
    AttemptIsOpen(index, term) => [has_had_entry(at, index), !at.has_guarantees() || !at.is_committed(index, term)],
    AttemptIsCommitted(index, term) => [has_had_entry(at, index), !at.has_guarantees() || at.was_on_quorum(index, term)],
    AttemptIsSuperseded(index, term) => [has_had_entry(at, index), !at.has_guarantees() || !at.is_committed(index, term) && !at.those(|server| server.log().last_term() > term).is_empty()],
    NeverAccepted => [(1..=at.last_committed().0).all(|index| !has_had_entry(at, LogIndex(index)))],

    Purpose(head) => [head.0 == at.message()],
    See(_) => [at.world.message(at.message().id).is_some()],
    WillBeLost(time) => [at.will_by(time.0, |future| future.loss(at.message().id) == Some(time.0))],
    ReceiverDown(server, time) => [at.is_down(server.0.unwrap()), at.will_by(time.0, |future| future.loss(at.message().id) == Some(time.0))],
    ReceiverPaused(server) => [at.server(server.0.unwrap()).is_paused()],
    Receives(server, term, time) => [server.0 == Some(at.message().to), at.term(at.message().to) == term, at.world.message(at.message().id).unwrap().arrives() == time.0],
    Reacts(reaction) => [at.will(|future| {
        let (_, rule) = reaction.0;
        future.delivery(at.message().id).is_none() || future.rules_of(at.message().to).any(|(_, later)| later == rule)
    })],
    DoesNothing(_) => [on_delivery(at, |then| !then.iter().any(|happening| matches!(happening, Happening::Rule(..) | Happening::Sent(_))))],
    ResetsTimer(server) => [at.will(|future| future.delivery(at.message().id).is_none() || future.has_new_timer(server.0.unwrap()))],
    // A message that depends on a write leaves in a later event.
    Sends(_, count) => [on_delivery(at, |then| messages_sent(then) <= count)],
    LostByChance(time) => [was_lost(at, time.0, LossCause::Loss)],
    LostAtCut(time, from, to) => [was_lost(at, time.0, LossCause::Cut), (at.message().from, at.message().to) == (from, to)],
    LostAtDown(time, to) => [was_lost(at, time.0, LossCause::Down), at.is_down(to)],
    LostUnsent(time) => [was_lost(at, time.0, LossCause::Unsent)],
    LostOnPurpose(time) => [was_lost(at, time.0, LossCause::Dropped)],
    LeaderRetries => [matches!(at.message().kind(), MessageKind::AppendEntries | MessageKind::AppendEntriesReply | MessageKind::InstallSnapshot | MessageKind::InstallSnapshotReply)],
    NextElection(_) => [matches!(at.message().kind(), MessageKind::RequestVote | MessageKind::RequestVoteReply | MessageKind::PreVote | MessageKind::PreVoteReply)],
    ReadTimesOut => [matches!(at.message().kind(), MessageKind::ReadIndex | MessageKind::ReadIndexReply)],
    NoEarlyElection => [at.message().kind() == MessageKind::TimeoutNow],

    NoForecast(lapse) => [match lapse.0 {
        Lapse::Violation => !at.run.monitor().is_safe(),
        Lapse::ChangedRule => !at.has_rafts_rules(),
        Lapse::LostDisk(server) => at.server(server).was_wiped(),
        Lapse::Recorded => at.world.is_trace(),
        Lapse::ImpossibleLogs => !at.world.config().start.is_empty(),
    }],
    WrongRule(rules) => [!rules.0.is_correct(), rules.0.changes().all(|change| at.has_change(change))],
});

/// `true` for a forecast that no copy of the run has made.
pub const fn rests_on_guarantees(reason: &Reason) -> bool {
    use Reason::*;
    matches!(
        reason,
        WillTimeOut(..)
            | IsRetry(_)
            | FollowerUnaware
            | LeaderUnaware(_)
            | NobodyKnows
            | EntrySuperseded(..)
            | EntryIsDoomed(_)
            | ReplacedBySnapshot(_)
            | WillBeOverwritten(_)
            | Conflicts(..)
            | AtNextCount(..)
            | NeverServes(..)
            | WasOverwritten(..)
            | OperationSuperseded(..)
    )
}

// `promises` checks the futures that these name.
claims_of!(Outlook, OUTLOOKS, fn outlook(at) {
    Committed => [at.index() <= at.last_committed() || at.was_on_quorum(at.index(), at.entry_term().unwrap())],
    Safe | Doomed => [at.has_guarantees()],
    Uncertain(winner, voters, count) => [
        !at.server(winner).log().covers(at.index(), at.entry_term().unwrap()),
        count == voters.0.len(),
        is_majority(voters.0.union(winner.into()), at.members(winner)),
        voters.0.iter().all(|voter| end(at.server(voter).log()) <= end(at.server(winner).log())),
    ],
    UncertainLater(winner) => [!at.server(winner).log().covers(at.index(), at.entry_term().unwrap())],
    EarlierTermAtWork => [at.commit(at.index()).is_none() || !at.world.config().start.is_empty()],
    Unwritten => [!at.those(|server| server.writes_under_way() > 0).is_empty()],
    OtherMembers => [ever!(at, Happening::Added(_) | Happening::Rule(_, Rule::UseConfiguration { .. }))
        || !at.those(|server| server.log().configuration_at(server.log().last_index()).is_some()).is_empty()],
});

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

fn held_on_links(
    at: &Truth<'_>,
    period: Period,
    links: OnLinks,
    is_such: impl Fn(NetworkConfig) -> bool,
) -> bool {
    each_link(links, |from, to| {
        held(at, period, |world| {
            are_in(world, from, to) && is_such(world.link(from, to))
        })
    })
}

/// `true` if the links are such in each direction that the sentence names.
fn each_link(links: OnLinks, is_such: impl Fn(NodeId, NodeId) -> bool) -> bool {
    each(links.others.0, |other| match links.direction {
        LinkDirection::Outgoing => is_such(links.server, other),
        LinkDirection::Incoming => is_such(other, links.server),
        LinkDirection::Both => is_such(links.server, other) && is_such(other, links.server),
    })
}

/// A delay that is too short to disturb an election explains only how long a commit took.
fn is_worth_blaming(at: &Truth<'_>, delay: Span, usual: Span) -> bool {
    is_slow(at, delay) || at.referents.explains_duration && delay > usual
}

/// `true` if a leader lacks this server now, or lacked it when it timed out or refused a request as a former member.
fn was_removed(at: &Truth<'_>, id: NodeId) -> bool {
    if at
        .all()
        .iter()
        .any(|leader| at.has_ever_led(leader) && !at.members(leader).members().contains(id))
    {
        return true;
    }

    let is_member = |world: &World| world.configuration().members().contains(id);
    let misses_leader = |happening: &Happening| matches!(*happening, Happening::ElectionTimeout(server) | Happening::Rule(server, Rule::NotLeader { .. }) if server == id);
    let mut earlier = at
        .past()
        .skip_while(|world| is_member(world) || !world.happenings().iter().any(misses_leader));
    earlier.any(is_member)
}

/// `true` if one of these candidates could have won without its rivals.
pub fn could_win_alone(at: &Truth<'_>, candidates: NodeSet) -> bool {
    candidates.iter().any(|id| {
        let willing =
            at.those(|voter| !at.has_rafts_rules() || end(voter.log()) <= end(at.server(id).log()));
        let votes = timely_voters(at, id).intersection(willing);
        at.members(id).is_quorum(votes.union(counted_votes(at, id)))
    })
}

fn are_in(world: &World, one: NodeId, other: NodeId) -> bool {
    world.server(one).is_some() && world.server(other).is_some()
}

fn is_cut(world: &World, from: NodeId, to: NodeId) -> bool {
    are_in(world, from, to) && !world.carries(from, to)
}

pub fn is_apart(world: &World, one: NodeId, other: NodeId) -> bool {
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

/// A leader can also count on the servers that have acknowledged the awaited entry. Index 0 stands for no entry.
fn team_for(at: &Truth<'_>, server: NodeId, awaited: LogIndex) -> NodeSet {
    if awaited == LogIndex::ZERO || !at.server(server).is_leader() {
        return at.team(server);
    }
    at.team(server).union(at.acknowledged(server, awaited))
}

/// The leader itself, and the servers whose votes had reached it when it won.
fn deciding_votes(at: &Truth<'_>, candidate: NodeId) -> NodeSet {
    let has_won = |world: &&World| {
        let mut happenings = world.happenings().iter();
        happenings.any(|happening| matches!(*happening, Happening::Rule(id, Rule::BecomeLeader { .. }) if id == candidate))
    };
    let until_win = at.past().skip_while(|world| !has_won(world));
    let votes = until_win
        .flat_map(World::happenings)
        .filter_map(|happening| match *happening {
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
struct ServerAtReply<'a>(&'a Server);

fn replier<'a>(at: &Truth<'a>, server: NodeId, read: u64) -> ServerAtReply<'a> {
    let reply = Happening::Operation {
        number: read,
        step: OperationStep::Ok,
    };
    let mut worlds = at.worlds.iter().map(|(world, _)| world);
    let then = worlds.find(|world| world.happenings().contains(&reply));
    ServerAtReply(then.unwrap().server(server).unwrap())
}

impl ServerAtReply<'_> {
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

pub fn end(log: &Log<SharedCommand>) -> (Term, LogIndex) {
    (log.last_term(), log.last_index())
}

pub fn reads(at: &Truth<'_>) -> ReadMode {
    at.world.config().raft.reads
}

pub fn is_ok(at: &Truth<'_>, operation: u64) -> bool {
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

pub fn has_campaigned(at: &Truth<'_>, server: NodeId, wanted: Term) -> bool {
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

/// The event that set the timer whose end made a server ask for votes, if it came so long before.
fn timer_start<'a>(at: &Truth<'a>, server: NodeId, duration: Span) -> Option<&'a World> {
    // Under a changed rule, a later timeout can end the election instead.
    let asks = |happening: &Happening| {
        matches!(
            happening,
            Happening::Rule(_, Rule::StartElection { .. } | Rule::StartPreVote { .. })
        )
    };
    let timeout = at.past().find(|world| {
        let happenings = world.happenings();
        happenings.contains(&Happening::ElectionTimeout(server)) && happenings.iter().any(asks)
    })?;
    let (start, _) = &at.worlds[timeout.cause().0 as usize];
    (start.now() + duration == timeout.now()).then_some(start)
}

fn was_reset_by(
    at: &Truth<'_>,
    server: NodeId,
    duration: Span,
    is_such: impl Fn(&Happening) -> bool,
) -> bool {
    timer_start(at, server, duration).is_some_and(|start| start.happenings().iter().any(is_such))
}

pub fn commits_without(world: &World, leader: NodeId, index: LogIndex, server: NodeId) -> bool {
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

fn node<'a>(at: &'a Truth<'_>, server: NodeId) -> &'a Node<SharedCommand> {
    at.server(server).node().expect("the server is up")
}

fn happened_at(at: &Truth<'_>, time: Time, is_such: impl Fn(&Happening) -> bool) -> bool {
    at.happenings()
        .any(|(then, happening)| then == time && is_such(happening))
}

fn has_ever_stepped_down(at: &Truth<'_>, server: NodeId) -> bool {
    ever!(at, Happening::Rule(id, Rule::StepDown { .. }) if id == server)
}

fn configurations(at: &Truth<'_>) -> impl Iterator<Item = Configuration> {
    at.all().iter().map(|id| at.members(id))
}

/// `true` if `said` counts the voters among `servers`. By Raft's rules, it must also need the smallest majority.
fn counts(at: &Truth<'_>, Share(said): Share, servers: NodeSet, members: Configuration) -> bool {
    (said.of().outgoing(), said.of().voters()) == (members.outgoing(), members.voters())
        && said.nodes() == servers.intersection(members.electorate())
        && (!at.has_rafts_rules() || needs(&said.needs().say(Lang::English), members))
}

fn counts_copies(at: &Truth<'_>, leader: NodeId, said: Share, index: LogIndex) -> bool {
    at.server(leader).is_leader()
        && (!at.has_rafts_rules()
            || counts(at, said, at.acknowledged(leader, index), at.members(leader)))
}

fn counted_votes(at: &Truth<'_>, candidate: NodeId) -> NodeSet {
    node(at, candidate).votes().unwrap_or_default()
}

fn asks_first(at: &Truth<'_>, server: NodeId) -> bool {
    at.server(server)
        .node()
        .is_some_and(|node| matches!(node.role(), Role::PreCandidate { .. }))
}

fn has_votes(at: &Truth<'_>, candidate: NodeId, said: Share) -> bool {
    let votes = counted_votes(at, candidate);
    // A PreVote leaves no trace in the voter.
    let are_cast = asks_first(at, candidate)
        || !at.has_rafts_rules()
        || is_subset(votes, at.votes(candidate, at.term(candidate)));
    are_cast && counts(at, said, votes, at.members(candidate))
}

/// `true` if each voter has been such. In a forecast, it may also become so before the request arrives.
fn was_or_will_be(
    at: &Truth<'_>,
    Voters(voters): Voters,
    is_such: impl Fn(&Server) -> bool,
) -> bool {
    at.were(voters, is_such)
        || at.referents.is_forecast && will_get_replies(at, |replies| is_subset(voters, replies.no))
}

fn will_get_replies(at: &Truth<'_>, is_such: impl FnOnce(Replies) -> bool) -> bool {
    at.will(|future| future.replies().is_none_or(is_such))
}

fn may_campaign(at: &Truth<'_>, server: NodeId) -> bool {
    node(at, server).may_campaign()
}

fn running_voters(at: &Truth<'_>) -> NodeSet {
    at.running()
        .iter()
        .filter(|&id| may_campaign(at, id))
        .collect()
}

/// `true` if the running servers whose logs are no better would be enough to elect it.
fn could_win(at: &Truth<'_>, candidate: NodeId) -> bool {
    let votes = at.those(|voter| end(voter.log()) <= end(at.server(candidate).log()));
    may_campaign(at, candidate)
        && at
            .members(candidate)
            .is_quorum(votes.intersection(at.running()))
}

/// The voters whose votes can arrive within the candidate's longest election timeout.
pub fn timely_voters(at: &Truth<'_>, id: NodeId) -> NodeSet {
    let candidate = at.server(id);
    let timeout = candidate
        .clock_rate()
        .true_span(candidate.raft().election_timeout.high());
    let way = |from, to| {
        at.world.disk_of(at.server(from)).sync.low() + at.world.link(from, to).latency.low()
    };
    let voters = at.team(id).iter().filter(|_| !candidate.disk_hangs());
    voters
        .filter(|&voter| {
            voter == id
                || at.world.has_manual_timeouts()
                || way(id, voter) + way(voter, id) <= timeout
        })
        .collect()
}

pub fn has_timely_majority(at: &Truth<'_>, candidate: NodeId) -> bool {
    at.members(candidate)
        .is_quorum(timely_voters(at, candidate))
}

/// `true` if just these servers reach a majority in time, and too many of those voters have more up-to-date logs.
pub fn is_stuck_behind(at: &Truth<'_>, servers: NodeSet) -> bool {
    each(running_voters(at), |id| {
        let willing = at.those(|voter| end(voter.log()) <= end(at.server(id).log()));
        has_timely_majority(at, id) == servers.contains(id)
            && !at
                .members(id)
                .is_quorum(timely_voters(at, id).intersection(willing))
    })
}

fn timer(at: &Truth<'_>, server: NodeId) -> Option<Time> {
    Some(at.server(server).election_timer()?.fires)
}

/// After a pause, a timer can be overdue.
fn is_next_timer(at: &Truth<'_>, server: NodeId, time: Time) -> bool {
    let due = |id| timer(at, id).map(|due| due.max(at.world.now()));
    let mut rivals = at
        .running()
        .iter()
        .filter(|&id| may_campaign(at, id) && !at.server(id).is_leader());
    due(server) == Some(time) && rivals.all(|id| due(id).is_none_or(|other| other >= time))
}

fn has_lookalike(at: &Truth<'_>, other: &Server) -> bool {
    let own = at.this_server().log().get(at.index());
    let both = own.zip(other.log().get(at.index()));
    both.is_some_and(|(own, other)| own.term == other.term && own != other)
}

fn follows(at: &Truth<'_>, server: NodeId, leader: NodeId, term: Term) -> bool {
    at.term(server) == term
        && node(at, server).leader() == Some(leader)
        && (at.has_led(leader, term) || !at.has_guarantees())
}

fn knows_no_leader(at: &Truth<'_>, server: NodeId, term: Term) -> bool {
    at.term(server) == term
        && matches!(node(at, server).role(), Role::Follower)
        && node(at, server).leader().is_none()
}

fn is_undecided(at: &Truth<'_>, write: &str, index: LogIndex, term: Term) -> bool {
    at.entries(write).contains(&(index, term))
        && !at.is_committed(index, term)
        && !super::fates::is_doomed(at, index, term)
}

fn has_committed_own_entry(leader: &Server) -> bool {
    leader.log().term_at(leader.commit_index()) == Some(leader.hard_state().current_term)
}

fn session(at: &Truth<'_>, index: LogIndex) -> Option<impl PartialEq> {
    match &at.this_server().log().get(index)?.payload {
        Payload::Command(command) => command.session,
        _ => None,
    }
}

/// Without Raft's guarantees, the first commitIndex that covered this index may have covered another entry.
fn is_committed(at: &Truth<'_>) -> bool {
    at.entry_term().is_some_and(|term| {
        at.is_committed(at.index(), term)
            || !at.has_guarantees() && at.was_on_quorum(at.index(), term)
    })
}

fn is_stored_enough(at: &Truth<'_>, index: LogIndex) -> bool {
    let mut terms = at
        .world
        .servers()
        .iter()
        .filter_map(|server| server.log().term_at(index));
    terms.any(|term| at.was_on_quorum(index, term))
}

/// `false` while the servers use different configurations.
fn is_on_majority_in_own_term(at: &Truth<'_>) -> bool {
    let term = at.entry_term().unwrap();
    let members = at.members(at.this_server().id());
    let keepers = at.those(|server| server.keeps(at.index(), term) && at.term(server.id()) == term);
    // A given starting state does not say in which term a server stored its entries.
    at.all().iter().any(|id| at.has_led(id, term))
        && configurations(at).all(|other| other == members)
        && is_majority(keepers, members)
}

/// A server that has committed another entry with the same index and term knows nothing of this one.
fn knows(at: &Truth<'_>, server: NodeId) -> bool {
    let [own, other] = [at.this_server(), at.server(server)].map(|one| one.log().get(at.index()));
    let has_lookalike = own
        .zip(other)
        .is_some_and(|(own, other)| own.term == other.term && own != other);
    at.server(server).commit_index() >= at.index() && !has_lookalike
}

fn has_committed_first(at: &Truth<'_>, leader: NodeId, term: Term, time: Time) -> bool {
    let is_first = at.commit(at.index()).is_some_and(|commit| {
        (commit.leader, commit.leader_term, commit.at) == (leader, term, time)
    });
    let is_given = at
        .world
        .config()
        .start
        .iter()
        .any(|start| start.commit >= at.index());
    (is_first || is_given || !at.has_guarantees())
        && happened_at(
            at,
            time,
            |happening| matches!(*happening, Happening::Rule(id, Rule::LeaderCommit { new, .. }) if id == leader && new >= at.index()),
        )
}

/// `true` if this server's log has lost its entry at this index in an event at that time.
fn was_deleted(at: &Truth<'_>, time: Time) -> bool {
    let id = at.this_server().id();
    at.worlds.windows(2).any(|pair| {
        let [before, after] = [&pair[0].0, &pair[1].0];
        let term_in = |world: &World| world.server(id)?.log().term_at(at.index());
        // A snapshot in memory has the entry, too, but not its term.
        let has_one = |world: &World| {
            world
                .server(id)
                .is_some_and(|server| server.log().last_index() >= at.index())
        };
        let has_changed = term_in(before).is_some() && term_in(before) != term_in(after);
        // A changed rule may delete an entry, and append it again at once.
        after.now() == time
            && has_one(before)
            && (!has_one(after) || has_changed || !at.has_rafts_rules())
    })
}

/// `true` if some log has had the clicked operation at this index.
fn has_had_entry(at: &Truth<'_>, index: LogIndex) -> bool {
    let record = at.operation();
    let mut entries = at
        .past()
        .flat_map(World::servers)
        .filter_map(|server| server.log().get(index));
    entries.any(|entry| matches!(&entry.payload, Payload::Command(command) if command.session == Some((record.client, record.sequence)) || record.operation.is_read() && command.operation == record.operation))
}

fn attempts(at: &Truth<'_>) -> usize {
    at.steps()
        .filter(|step| matches!(step, OperationStep::Tried { .. }))
        .count()
}

fn timeouts(at: &Truth<'_>) -> usize {
    at.steps()
        .filter(|step| matches!(step, OperationStep::TimedOut(_)))
        .count()
}

/// `true` if this refusal is on its way, or was the last to arrive.
fn is_last_refusal(at: &Truth<'_>, server: NodeId, refusal: Refusal) -> bool {
    let last = at
        .steps()
        .find(|step| matches!(step, OperationStep::Refused(..)));
    has_reply(at, server, &OperationAnswer::Refused(refusal))
        || last == Some(OperationStep::Refused(server, refusal))
}

fn has_named(at: &Truth<'_>, server: NodeId, leader: NodeId) -> bool {
    stepped!(at, OperationStep::Refused(id, Refusal::NotLeader { leader: Some(named) }) if (id, named) == (server, leader))
}

fn travels(at: &Truth<'_>, from: LegEnd, to: LegEnd, time: Time) -> bool {
    let number = at.operation().number;
    at.world
        .legs()
        .any(|leg| (leg.operation, leg.from, leg.to) == (number, from, to))
        && at.will_by(time, |future| future.has_arrival(number, time))
}

/// `true` if this reply to the clicked operation is on its way.
fn has_reply(at: &Truth<'_>, server: NodeId, reply: &OperationAnswer) -> bool {
    let mut legs = at
        .world
        .legs()
        .filter(|leg| leg.operation == at.operation().number);
    legs.any(|leg| {
        leg.from == LegEnd::Node(server)
            && matches!(&leg.load, LegLoad::Answer { answer, .. } if answer == reply)
    })
}

fn on_delivery(at: &Truth<'_>, is_such: impl FnOnce(&[Happening]) -> bool) -> bool {
    at.will(|future| future.delivery(at.message().id).is_none_or(is_such))
}

fn messages_sent(happenings: &[Happening]) -> usize {
    happenings
        .iter()
        .filter(|happening| matches!(happening, Happening::Sent(_)))
        .count()
}

fn was_lost(at: &Truth<'_>, time: Time, cause: LossCause) -> bool {
    happened_at(at, time, |happening| {
        *happening == Happening::Lost(at.message(), cause)
    })
}

/// `true` unless a leader has been replaced, or too many servers have gone on to later terms.
fn keeps_its_term(at: &Truth<'_>, leader: NodeId) -> bool {
    let others = at.all().iter().filter(|&id| at.term(id) <= at.term(leader));
    !at.is_outdated(leader) && at.members(leader).is_quorum(others.collect())
}

fn is_committed_write(at: &Truth<'_>, write: &str, index: LogIndex, term: Term) -> bool {
    at.is_operation(write, |record| record.number == at.operation().number)
        && has_had_entry(at, index)
        && at.is_committed(index, term)
}

fn has_stepped_down_at_message(at: &Truth<'_>, server: NodeId, sender: NodeId, term: Term) -> bool {
    at.past().map(World::happenings).any(|happenings| {
        let has_message = happenings.iter().any(|happening| {
            matches!(*happening, Happening::Delivered(head) if (head.from, head.to, head.term) == (sender, server, term))
        });
        has_message
            && happenings.iter().any(|happening| matches!(*happening, Happening::Rule(id, Rule::StepDown { .. }) if id == server))
    })
}
