//! The claims of each line of the narration, at the event that it describes.

use flotilla_explain::Explained;
use flotilla_explain::wording::{Line, Reason, Say, WriteName};
use flotilla_raft::{
    AppendResult, LogIndex, MessageKind, Node, NodeSet, Payload, Refusal, Rule, RuleChange, Term,
    VoteRefusal,
};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{
    Happening, MessageSummary, OperationFailure, OperationStep, Outcome, RequestState, Server,
    World,
};
use flotilla_text::i18n::Lang;

use super::claims::claims_of;
use super::facts::{
    any_members, are_left, can_commit, carry, committer, committers_members, counts_votes,
    each_write, has_deleted, has_happened, has_refused, has_stepped_down, has_won, is_apart,
    is_blank, is_declared_now, is_dropped, is_needed, is_share, is_whole, keepers_of_change,
    known_leader, largest_team, leaders_members, newest_members, stays_open, votes_received,
    wait_at, was_leader,
};
use super::history::{Truth, each, english, ever, now};
use super::oracle::{counts, is_majority, is_subset, needs};
use super::reading::ids;
use super::reasons::{end, has_campaigned, has_timely_majority, is_ok, is_stuck_behind};
use super::{election_loop, lab_clients, reasons};

claims_of!(Line, LINES, fn line(at) {
    NobodyLeads => [at.world.leader().is_none()],
    Campaigns(server, term) => [
        now!(at, Happening::Rule(id, Rule::StartElection { .. }) if id == server),
        at.term(server) == term,
        at.those(|other| at.term(other.id()) >= term) == server.into(),
    ],
    CampaignsNext(server, term) => [now!(at, Happening::Rule(id, Rule::StartElection { .. }) if id == server), at.term(server) == term],
    CampaignsAlone(server, term) => [at.members(server).electorate() == server.into(), at.term(server) == term],
    CampaignsToo(server, other) => [at.candidates(at.term(server)) == NodeSet::from_iter([server, other])],
    CampaignTogether(count, term) => [at.candidates(term).len() == count],
    CampaignsInVain(server, reach) => [
        at.reaches_too_few(server),
        counts(&reach.0.say(Lang::English), at.team(server), at.members(server)),
    ],
    CampaignsInVainJoint(server, reach) => [at.reaches_too_few(server), counts(&english(&reach), at.team(server), at.members(server))],
    CampaignInTurn(servers) => [each(ids(&english(&servers)), |server| at.reaches_too_few(server))],
    AsksFirst(server) => [now!(at, Happening::Rule(id, Rule::StartPreVote { .. }) if id == server)],
    CampaignsOutside(server) => [leaders_members(at).any(|members| !members.members().contains(server))],
    Defeated(server, voters, count) => [
        count == voters.0.len(),
        each(voters.0, |voter| has_refused(at, voter, server)),
        !at.members(server).is_quorum(at.members(server).electorate().difference(voters.0)),
    ],
    TakesOver(server, from) => [now!(at, Happening::Delivered(head) if (head.from, head.to, head.kind()) == (from, server, MessageKind::TimeoutNow))],
    Leads(server, votes, voters, term) => [
        has_won(at, server, term),
        counts_votes(at, &format!("{votes} of {voters}"), server),
    ],
    LeadsJoint(server, votes, term) => [
        has_won(at, server, term),
        counts_votes(at, &english(&votes), server),
    ],
    LeadsToo(server, votes, voters, term) => [
        has_won(at, server, term),
        counts_votes(at, &format!("{votes} of {voters}"), server),
        each(at.those(Server::is_leader).difference(server.into()), |other| !at.members(other).for_commits().is_quorum(at.reach(other))),
    ],
    RecordedVote(server, candidate, term) => [at.votes(candidate, term).contains(server)],
    RecordedLeader(server, term) => [at.leads(server, term)],
    RecordedAppend(server, index) => [at.server(server).log().last_index() == index],
    RecordedRemoval(server, first) => [at.deleted(server).first().is_some_and(|entry| entry.0 == first)],
    RecordedCommit(server, index) => [at.server(server).commit_index() == index],
    StepsDown(server, term) => [has_stepped_down(at, server), at.term(server) == term],
    LosesMajority(server) => [has_stepped_down(at, server), at.server(server).raft().check_quorum],

    Appends(server, what) => [at.entries(&what).contains(&(at.server(server).log().last_index(), at.colour)), at.leads(server, at.colour)],
    StaysOpen(entry, reach) => [stays_open(at, &entry, |servers, members| counts(&reach.0.say(Lang::English), servers, members))],
    StaysOpenJoint(entry, needed, reach) => [stays_open(at, &entry, |servers, members| needs(&english(&needed), members) && servers.intersection(members.electorate()) == reach.0)],
    Lost(entry, from, to) => [
        !at.world.carries(from, to),
        at.is_entry(&entry, |index, _| at.server(to).log().get(index) != at.server(from).log().get(index)),
    ],
    CommittedUnnoticed(entry) | OnQuorumUnnoticed(entry) => [at.is_entry(&entry, |index, term| at.was_on_quorum(index, term) && at.those(|server| server.commit_index() >= index).is_empty())],
    Committed(entry, count, members) | CommittedWithEarlier(entry, count, members) => [
        at.is_entry(&entry, |index, term| is_declared_now(at, index) && at.was_on_quorum(index, term)),
        committers_members(at).any(|voters| needs(&format!("{count} of {members}"), voters)),
    ],
    CommittedByFew(entry, count, members) => [
        !at.has_rafts_rules() || !at.run.monitor().is_safe(),
        at.is_entry(&entry, |index, _| is_declared_now(at, index)),
        committers_members(at).any(|voters| members == voters.electorate().len()),
        at.is_entry(&entry, |index, _| committers_members(at).any(|voters| count == at.copies(committer(at), index).intersection(voters.electorate()).len())),
    ],
    CommittedJoint(entry, count) => [
        at.is_entry(&entry, |index, _| is_declared_now(at, index)),
        at.is_entry(&entry, |index, _| committers_members(at).any(|voters| counts(&english(&count), at.copies(committer(at), index), voters))),
    ],
    CommittedWith(entry, server, own) => [
        at.is_entry(&entry, |index, term| is_declared_now(at, index) && term < own),
        at.was_on_quorum(at.server(server).commit_index(), own),
    ],
    Snapshot(server) => [at.server(server).log().base().0 > at.log_before(server).base().0],
    Removed(server, count) => [at.deleted(server).len() as u64 == count],
    RemovedWrite(server, entry) => [at.is_entry(&entry, |index, term| at.deleted(server).contains(&(index, term)))],
    RemovedAndSentAgain(server, what, _) => [at.entries(&what).iter().any(|&(index, term)| at.deleted(server).contains(&(index, term)) && !at.is_committed(index, term))],
    Overwrites(server, writes) => [has_deleted(at, server, &writes)],
    StepsDownAndOverwrites(server, term, writes) => [
        has_deleted(at, server, &writes),
        has_stepped_down(at, server),
        at.term(server) == term,
    ],
    ErasedCommitted(server, index) | ErasedDeclared(server, index) => [
        at.deleted(server).contains(&(index, at.colour)),
        index <= at.last_committed(),
    ],
    CaughtUp(server, index) => [index == at.last_committed(), at.has_committed(server, index)],
    GetsSnapshot(server, index) => [
        at.server(server).log().base().0 == index,
        now!(at, Happening::Delivered(head) if head.kind() == MessageKind::InstallSnapshot),
    ],

    Writes(_, what) | RequestsWrite(what) => [at.is_operation(&what, |record| record.asked == at.world.now())],
    StartsRead(_, key) | RequestsRead(key) => [at.is_operation(&format!("read {key}"), |record| record.asked == at.world.now())],
    Asks(_, what) | Requests(what) => [at.is_operation(&english(&what), |record| record.asked == at.world.now())],
    Reads(_, key, value, server) | GetsValue(key, value, server) => [at.has_read(&key, &value, server)],
    ReadsNothing(_, key, server) | GetsNoValue(key, server) => [at.has_read(&key, "", server)],
    NoAnswer(server, what) => [at.is_operation(&english(&what), |record| record.outcome == Outcome::Pending && record.asked_of != Some(server))],
    CrashedMeanwhile(server, what) | Refuses(server, what) => [
        at.were(server, |before| !before.is_up()),
        at.is_operation(&english(&what), |record| record.outcome == Outcome::Pending && record.direct.is_none()),
    ],
    OutcomeUnknown(_, what) => [at.is_operation(&english(&what), |record| record.outcome == Outcome::Unknown && record.ended == Some(at.world.now()))],
    WaitsForLeader(what) => [
        at.world.leader().is_none(),
        at.is_operation(&english(&what), |record| at.world.request_state(record.number) == Some(RequestState::WaitsForLeader)),
    ],
    WaitsAtPaused(what, server) => [
        at.server(server).is_paused(),
        at.is_operation(&english(&what), |record| record.asked_of == Some(server)),
    ],
    IsDown(server, what) => [at.is_down(server), at.is_operation(&english(&what), |record| record.direct == Some(server))],
    NamesLeader(server, _, leader) => [leader != server, known_leader(at, server) == Some(leader)],
    KnowsNoLeader(server, _) => [known_leader(at, server).is_none() || !at.has_rafts_rules()],
    HandsOver(server, _, to) => [now!(at, Happening::Operation { step, .. } if step == OperationStep::Refused(server, Refusal::HandsOver { to }))],
    CannotCommit(server, writes, reach) => [
        wait_at(at, server, &writes),
        counts(&reach.0.say(Lang::English), at.reach(server), at.members(server)),
        !can_commit(at, server, at.reach(server)),
    ],
    CannotStore(server, writes) => [wait_at(at, server, &writes), at.team(server) != at.reach(server), !can_commit(at, server, at.team(server))],
    CannotRead(server, _, reach) => [
        at.server(server).is_leader(),
        counts(&reach.0.say(Lang::English), at.reach(server), at.members(server)),
        !can_commit(at, server, at.reach(server)),
    ],
    Retries(what, server) => [at.server(server).is_leader(), at.is_operation(&what, |record| record.outcome == Outcome::Pending)],
    SavedOnce(what) => [
        at.has_rafts_rules(),
        at.is_operation(&what, |record| matches!(record.outcome, Outcome::Ok(_)) && record.tries > 1),
    ],
    SessionExpired(what) => [
        at.is_operation(&what, |record| record.outcome == Outcome::Unknown),
        now!(at, Happening::Operation { step: OperationStep::SessionExpired(_), .. }),
    ],

    LeaderCrashed(server) => [at.is_down(server), was_leader(at, server)],
    Crashed(server, left, members) => [at.is_down(server), are_left(at, left, members, true), at.can_decide()],
    CrashedTooMany(server, left, members) => [at.is_down(server), are_left(at, left, members, false), !at.can_decide()],
    EnoughWork(server, count) => [
        at.is_down(server),
        at.can_decide(),
        at.running().iter().any(|id| counts(&english(&count), at.team(id), at.members(id)) && is_majority(at.team(id), at.members(id))),
    ],
    TooFewWork(server, working, needed) => [
        at.is_down(server),
        !at.can_decide(),
        needs(&english(&needed), newest_members(at)),
        counts(&english(&working), largest_team(at), newest_members(at)),
    ],
    CrashedPlain(server) => [at.is_down(server)],
    CrashedLast(_) => [at.those(Server::is_up).is_empty()],
    CrashedBeforeSending(server, writes) => [
        at.is_down(server),
        each_write(at, &writes, |write| at.entries_of(write.number).iter().any(|&(index, term)| at.those(|other| other.log().covers(index, term)) == server.into()), |write| super::fates::attempts(at, write.number).len() == 1 && at.world.flights().all(|flight| flight.head().from != server)),
    ],
    Restarted(server) => [!at.is_down(server), !at.server(server).was_wiped() || at.term(server) > Term::ZERO || !at.has_rafts_rules()],
    Paused(server) => [at.server(server).is_paused()],
    Resumed(server) => [at.running().contains(server)],
    DiskHangs(server) => [at.server(server).disk_hangs(), at.running().contains(server)],
    DiskGoesOn(server) => [!at.server(server).disk_hangs()],
    Isolated(server) => [is_apart(at, server.into())],
    Partitioned(groups) => [groups.split(" | ").all(|group| is_apart(at, ids(group)))],
    Cut(links) => [carry(at, &links, false)],
    Mended(links) => [carry(at, &links, true)],
    Intermittent(links, phase) => [carry(at, &links, false), has_phase(at, phase)],
    GoesDown(links) => [carry(at, &links, false), at.world.has_turned_links()],
    ComesUp(links, phase) => [carry(at, &links, true), has_phase(at, phase)],
    Healed => [is_whole(at)],
    Chaos => [at.world.in_chaos()],
    ChaosEnds => [!at.world.in_chaos(), is_whole(at), at.running() == at.all()],

    Members(voters) => [leaders_members(at).any(|members| !members.is_joint() && members.voters() == ids(&english(&voters)))],
    MembersJoint(needed) => [leaders_members(at).any(|members| members.is_joint() && needs(&english(&needed), members))],
    Learners(voters, learners) => [leaders_members(at).any(|members| (members.voters(), members.learners()) == (ids(&english(&voters)), ids(&english(&learners))))],
    GivesUp(server, learners) => [
        at.server(server).is_leader(),
        each(ids(&english(&learners)), |learner| !at.members(server).is_voter(learner)),
    ],

    DroppedAppend(from, to) => [
        at.has_rafts_rules(),
        is_dropped(at, from, to, |says| matches!(says, MessageSummary::AppendEntries { entries: 1.., .. })),
    ],
    DroppedHeartbeat(from, to) => [is_dropped(at, from, to, |says| matches!(says, MessageSummary::AppendEntries { entries: 0, .. }))],
    DroppedReply(from, to) => [
        at.has_rafts_rules(),
        at.server(to).is_leader(),
        is_dropped(at, from, to, |says| matches!(says, MessageSummary::AppendEntriesReply(_))),
    ],
    DroppedVote(from, to) => [is_dropped(at, from, to, |says| matches!(says, MessageSummary::RequestVote { .. } | MessageSummary::RequestVoteReply { .. }))],

    Store(servers, count, index) => [
        count == servers.0.len(),
        // A heartbeat of the same hop may have deleted the entries again.
        each(servers.0, |server| at.server(server).log().last_index() >= index
            || at.has_change(RuleChange::TruncateOnHeartbeat) && at.were(server, |before| before.log().last_index() >= index)),
    ],
    Reject(servers, count, index) => [
        count == servers.0.len(),
        each(servers.0, |server| {
            ever!(at, Happening::Rule(id, Rule::LogMismatch { prev_log_index, found: None, .. }) if id == server && prev_log_index == index)
        }),
    ],
    Learn(servers, count, index) => [count == servers.0.len(), each(servers.0, |server| at.server(server).commit_index() >= index)],
    Commits(leader, index) => [at.has_rafts_rules(), each(leader.0, |leader| at.server(leader).commit_index() >= index)],
    BacksUp(leader) => [now!(at, Happening::Rule(id, Rule::BackUp { .. }) if leader.0 == id.into())],
    WaitsForOwnTerm(leader, index) => [each(leader.0, |leader| at.server(leader).log().term_at(index) < Some(at.term(leader)))],
    // Only a playing run tells these, and never the narrator.
    Beat(_) => [false],
    BeatOfStored(..) => [false],
    BeatOfCommitted(..) => [false],
    Event(sentence) => [has_happened(at, &english(&sentence))],

    AsksInVain(server, term) => [
        at.reaches_too_few(server),
        now!(at, Happening::Rule(_, Rule::StartPreVote { .. })),
        at.term(server) == term,
    ],
    WinsPreVote(server, term) => [at.term(server) == term, !now!(at, Happening::ElectionTimeout(_)), now!(at, Happening::Rule(_, Rule::StartElection { .. }))],
    LosesPreVote(server, voters, outcome, ground) => [
        !at.candidates(at.term(server)).contains(server),
        each(voters.0, |voter| has_refused(at, voter, server)),
        super::pre_vote::is_outcome(at, &outcome.0),
        super::pre_vote::is_ground(at, server, &ground.0),
    ],
    OwnDiskDelaysVotes(server, term) => [at.candidates(term).contains(server), !has_timely_majority(at, server), at.server(server).writes_under_way() > 0],
    CampaignsBehind(server, term, ahead) => [
        at.candidates(term).contains(server),
        each(ahead.0, |id| end(at.server(id).log()) > end(at.server(server).log())),
        !at.members(server).is_quorum(at.reach(server).difference(ahead.0)),
    ],
    HearsLeaderAgain(server, leader) => [known_leader(at, server) == Some(leader), ever!(at, Happening::Rule(id, Rule::StartPreVote { .. }) if id == server)],
    Unsettled(cause) => [election_loop::has_troubled_terms(at), election_loop::cause(&cause.0, at).1.is_none()],
    LacksDisksAndReplies(leader, _, hung, absent) => [
        !can_commit(at, leader, at.team(leader)),
        each(hung.0, |id| at.server(id).disk_hangs()),
        each(absent.0, |id| !at.reach(leader).contains(id)),
    ],
    DisksDelayVotes(server, term) | LinksDelayVotes(server, term) => [at.candidates(term).contains(server), !at.reaches_too_few(server), !has_timely_majority(at, server)],
    LosesForWrite(server, term, voters, write) => [
        at.candidates(term).contains(server),
        each(voters.0, |voter| has_refused(at, voter, server)),
        is_subset(voters.0, at.reach(server)),
        at.entries(&write).iter().any(|&(index, term)| !at.server(server).log().covers(index, term)),
    ],
    LosesForLog(server, term, voters) => [
        at.candidates(term).contains(server),
        each(voters.0, |voter| has_refused(at, voter, server)),
        is_subset(voters.0, at.reach(server)),
        at.were(voters.0, |voter| end(voter.log()) > end(at.server(server).log())),
    ],
    Loses(server, term, voters) => [at.candidates(term).contains(server), each(voters.0, |voter| has_refused(at, voter, server))],
    LosesToLeader(server, term, voters) => [
        at.candidates(term).contains(server),
        each(voters.0, |voter| ever!(at, Happening::Rule(id, Rule::RefuseVote { to, why: VoteRefusal::LiveLeader { .. } | VoteRefusal::Promised { .. } }) if (id, to) == (voter, server))),
    ],
    CommitsInherited(leader, writes) => [
        now!(at, Happening::Rule(id, Rule::LeaderCommit { .. }) if id == leader),
        // The sentence about the commit itself may name the newest write.
        each_write(
            at,
            &writes,
            |write| at.entries_of(write.number).iter().any(|&(index, term)| term < at.term(leader) && at.is_committed(index, term)),
            |write| just_committed(at, write.number).is_some_and(|own| own.1 < at.term(leader) && at.world.requests().any(|other| just_committed(at, other) > Some(own))),
        ),
    ],
    Outrun(server, term, voter, later) => [has_campaigned(at, server, term), term < later, now!(at, Happening::Delivered(head) if (head.from, head.to, head.term) == (voter, server, later))],
    VotesStayAway(server, term) => [!at.has_rafts_rules() || at.members(server).is_quorum(at.votes(server, term)), !at.leads(server, term)],
    TakesOverLate(server, from, term) => [
        now!(at, Happening::Rule(id, Rule::TakeOver { from: sender }) if (id, sender) == (server, from)),
        at.term(server) == term,
        at.server(from).node().and_then(Node::transfer).is_none() || ever!(at, Happening::Rule(_, Rule::BecomeLeader { term: won }) if won >= term),
    ],
    RegainsMajority(leader, team) => [at.server(leader).is_leader(), at.members(leader).is_quorum(at.team(leader)), is_share(&team, at.team(leader), at.members(leader))],
    NobodyCanWin(servers) => [at.world.leader().is_none(), is_stuck_behind(at, servers.0)],
    RejectsWrite(servers, write, missing) => [
        !at.entries(&write).is_empty(),
        each(servers.0, |server| at.entries(&missing).iter().any(|&(index, term)| !at.server(server).log().covers(index, term))),
    ],
    Repaired(servers, index) => [each(servers.0, |server| {
        let term = at.server(server).log().term_at(index);
        ever!(at, Happening::Rule(id, Rule::LogMismatch { .. }) if id == server)
            && !now!(at, Happening::Rule(id, Rule::TruncateConflict { .. }) if id == server)
            && at.all().iter().any(|id| at.were(id, |leader| leader.is_leader() && leader.log().term_at(index) == term))
    })],
    RepairedByOverwriting(servers, first, index) => [first <= index, each(servers.0, |server| {
        let term = at.server(server).log().term_at(index);
        ever!(at, Happening::Rule(id, Rule::TruncateConflict { first: deleted, .. }) if (id, deleted) == (server, first))
            && at.all().iter().any(|id| at.were(id, |leader| leader.is_leader() && leader.log().term_at(index) == term))
    })],
    DeletesSpare(servers, write, index) => [
        at.is_operation(&write, |record| record.tries > 1),
        servers.0.iter().any(|server| at.entries(&write).iter().any(|entry| at.deleted(server).contains(entry))),
        at.commit(index).is_some() || at.entries(&write).iter().any(|&(kept, term)| kept == index && at.was_on_quorum(kept, term)),
    ],
    LearnsCommit(entry, leader, own) => [
        at.is_entry(&entry, |index, term| is_declared_now(at, index) && term < own),
        at.was_on_quorum(at.server(leader).commit_index(), own),
    ],
    OnMajorityUncommitted(entry, leader, named) => [at.server(leader).is_leader(), at.is_entry(&entry, |index, term| {
        index == named && term < at.term(leader) && at.is_on_majority(index, term) && !at.is_committed(index, term)
    })],
    HasDelayedEntries(server, sender) => [
        ever!(at, Happening::Delayed(head, _) if (head.to, head.from) == (server, sender)),
        at.deleted(server).is_empty() && at.log_before(server).last_index() == at.server(server).log().last_index(),
        at.before(server).commit_index() == at.server(server).commit_index(),
    ],
    KeepsLaterEntries(server, sender, last) => [
        ever!(at, Happening::Delayed(head, _) if (head.to, head.from) == (server, sender)),
        at.deleted(server).is_empty() && at.server(server).log().last_index() > last,
    ],
    GetsCopy(server, sender) => [
        ever!(at, Happening::Copied(head, _) if (head.to, head.from) == (server, sender)),
        now!(at, Happening::Delivered(head) if (head.to, head.from) == (server, sender)),
    ],
    HoldsBack(leader, write) => [
        at.server(leader).raft().write_before_send,
        at.entries(&write).iter().any(|&(index, term)| at.keepers(index, term).is_empty()),
    ],
    AppendsRetry(leader, write) => [at.has_rafts_rules(), at.server(leader).is_leader(), {
        let log = at.server(leader).log();
        let session = |index| match &log.get(index)?.payload { Payload::Command(command) => command.session, _ => None };
        at.entries(&write).iter().any(|&(index, _)| index < log.last_index() && session(index).is_some() && session(index) == session(log.last_index()))
    }],
    Overtaken(read, write, number) => [
        line(&read.0, at).1.is_none(),
        at.is_operation(&write, |record| matches!(record.outcome, Outcome::Ok(_))),
        at.is_operation(&write, |record| reasons::reason(&Reason::Overlapped(WriteName::of(&record.operation), number), at).1.is_none()),
    ],
    PromotesAbsent(leader, servers) => [each(servers.0, |id| at.members(leader).is_voter(id) && !at.team(leader).contains(id))],
    ChangesDropped(leader, changes, count) => [
        has_stepped_down(at, leader),
        count == changes.0.len(),
        at.were(leader, |before| before.node().and_then(Node::waiting_change).is_some_and(|(_, behind)| behind + 1 == count)),
    ],
    ChangeSuperseded(leader, term, index, _) => [
        at.were(leader, |before| before.log().get(index).is_some_and(|entry| entry.term == term && entry.configuration().is_some())),
        !at.is_committed(index, term),
        !at.those(|server| server.log().last_term() > term).is_empty(),
    ],
    Deaf(leader) => [
        at.server(leader).is_leader(),
        !can_commit(at, leader, at.reach(leader)),
        at.members(leader).for_commits().is_quorum(at.those(|other| at.world.carries(leader, other.id()))),
    ],
    StillWaits(what, leader) => [
        at.is_operation(&english(&what), |record| record.outcome == Outcome::Pending),
        !is_majority(at.acknowledged(leader, at.server(leader).log().last_index()), at.members(leader)),
    ],
    CannotAsk(server, _) => [known_leader(at, server).is_none() || !at.has_rafts_rules()],
    FollowersLearn(servers, entry, _) => [at.is_entry(&entry, |index, term| at.was_on_quorum(index, term) && each(servers.0, |server| at.server(server).commit_index() >= index))],
    CrashedUnsent(server, kinds, receivers) => [
        at.is_down(server),
        at.world.lost().iter().filter(|flight| flight.head().from == server).all(|flight| flight.sent() == at.world.now()),
        each(receivers.0, |to| now!(at, Happening::Lost(head, _) if (head.from, head.to) == (server, to) && kinds.contains(head.kind().name()))),
    ],
    CrashedUnwritten(server, lost) => [
        at.is_down(server),
        match lost.0.entries {
            Some((first, last)) => at.log_before(server).last_index() == last
                && (at.has_lost(server, first) || at.deleted(server).first().is_some_and(|&(index, _)| index == first)),
            None => at.deleted(server).is_empty(),
        },
        lost.0.term == Some(at.before(server).hard_state().current_term).filter(|&term| term > at.term(server)),
        lost.0.vote == at.before(server).hard_state().voted_for.filter(|_| at.before(server).hard_state() != at.server(server).hard_state()),
    ],
    Refilled(server, index) => [at.server(server).was_wiped(), index == at.last_committed(), at.has_committed(server, index)],
    RejectsEarly(server, index) => [
        now!(at, Happening::Rule(id, Rule::LogMismatch { .. }) if id == server),
        reasons::reason(&Reason::EntryWasOvertaken(server, index), at).1.is_none(),
    ],
    Wiped(server) => [at.is_down(server), is_blank(at, server)],
    RestartsEmpty(server) => [!at.is_down(server), is_blank(at, server)],
    RestartTogether(servers) => [servers.0.len() > 1, each(servers.0, |server| !at.is_down(server) && at.server(server).starts() > 0)],
    CatchUpTogether(servers, index) => [
        servers.0.len() > 1,
        index == at.last_committed(),
        each(servers.0, |server| at.has_committed(server, index)),
    ],
    Joins(learners) => [leaders_members(at).any(|members| is_subset(learners.0, members.learners()))],
    ChangeCommitted(voters, index) => [
        is_declared_now(at, index),
        any_members(at).any(|members| !members.is_joint() && members.voters() == voters.0),
    ],
    ChangeStuck(leader, team, needed) => [
        !can_commit(at, leader, at.team(leader)),
        is_share(&team, at.team(leader).union(keepers_of_change(at, leader)), at.members(leader)),
        is_needed(at, &needed, at.members(leader)),
    ],
    ChangeAwaits(learners, leader) => [each(learners.0, |learner| at.members(leader).learners().contains(learner) && !at.team(leader).contains(learner)),
        learners.0.iter().any(|learner| !at.server(learner).keeps(at.server(leader).log().last_index(), at.server(leader).log().last_term()))],
    ChangeAwaitsReply(learners, leader) => [each(learners.0, |learner| {
        !at.team(leader).contains(learner) && at.server(learner).log().last_index() >= at.server(leader).log().last_index()
    })],
    Retires(server) => [has_stepped_down(at, server), !at.members(server).is_voter(server)],
    TransferFails(leader, successor) => [
        at.were(leader, |before| before.node().and_then(Node::transfer).is_some_and(|(to, _)| to == successor)),
        at.server(leader).node().and_then(Node::transfer).is_none(),
        !(at.server(successor).is_leader() && at.term(successor) > at.term(leader)),
    ],

    StartsElection(server, term) => [at.term(server) == term, now!(at, Happening::Rule(id, Rule::StartElection { .. }) if id == server)],
    Votes(voters, candidate, term) => [each(voters.0, |voter| {
        at.term(voter) >= term && ever!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, candidate))
    })],
    RefusesTerm(voters, candidate, term) => [each(voters.0, |voter| has_refused(at, voter, candidate) && at.term(voter) >= term)],
    RefusesSecondVote(voters, candidate, first) => [
        each(voters.0, |voter| has_refused(at, voter, candidate)),
        at.were(voters.0, |voter| voter.hard_state().voted_for == Some(first)),
        !voters.0.contains(first),
    ],
    RefusesRival(voters, candidate) => [
        each(voters.0, |voter| has_refused(at, voter, candidate)),
        at.were(voters.0, |voter| voter.hard_state().voted_for == Some(voter.id())),
    ],
    RefusesLog(voters, candidate) | RefusesVote(voters, candidate) => [each(voters.0, |voter| has_refused(at, voter, candidate))],
    HasVotes(candidate, votes, needed) => [
        at.candidates(at.term(candidate)).contains(candidate),
        is_share(&votes, votes_received(at, candidate), at.members(candidate)),
        is_needed(at, &needed, at.members(candidate)),
    ],
    SplitVote(term, candidates) => [
        reasons::could_win_alone(at, candidates.0.intersection(at.candidates(term))),
        candidates.0.intersection(at.candidates(term)).len() > 1,
        each(candidates.0, |candidate| has_campaigned(at, candidate, term)),
        !at.has_rafts_rules() || each(candidates.0, |candidate| at.term(candidate) != term || at.votes(candidate, term).contains(candidate)),
        each(at.all(), |server| !at.leads(server, term)),
        !at.has_rafts_rules() || each(candidates.0, |candidate| !at.members(candidate).is_quorum(at.votes(candidate, term).difference(at.those(Server::disk_hangs)))),
        each(candidates.0, |candidate| at.term(candidate) != term || !at.members(candidate).is_quorum(votes_received(at, candidate))),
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
    StepsDownPlain(server) => [has_stepped_down(at, server)],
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
    CountsMissingCopy(leader, server, index) => [!at.copies(leader, index).contains(server)],
    Declares(server, index) => [at.server(server).commit_index() >= index],
    CommitsAlone(entry) => [
        at.is_entry(&entry, |index, term| is_declared_now(at, index) && at.was_on_quorum(index, term)),
        at.members(committer(at)).electorate().len() == 1,
    ],
    SnapshotTogether(servers) => [servers.0.len() > 1, at.were(servers.0, |server| server.log().base().0 > LogIndex::ZERO)],
    Believes(servers, index) => [at.were(servers.0, |server| server.commit_index() >= index)],
    Applies(servers, index, term) => [each(servers.0, |server| at.server(server).log().covers(index, term) && at.server(server).last_applied() >= index)],
    SkipsRetry(server, skipped) => [now!(at, Happening::Applied { node, index, duplicate: true, .. } if (node, index) == (server, skipped)), !now!(at, Happening::SessionExpired { index, .. } if index == skipped)],
    SkipsExpired(server, skipped) => [now!(at, Happening::SessionExpired { node, index } if (node, index) == (server, skipped))],
    ServesRead(leader, index, last) => [at.server(leader).log().last_index() == last, index <= at.server(leader).commit_index()],
    Confirmed(_, what) => [at.is_operation(&english(&what), |record| matches!(record.outcome, Outcome::Ok(_)) && record.ended == Some(at.world.now()))],
    Saved(_, write, request) => [at.is_operation(&write, |record| record.number == request && is_ok(at, request) && matches!(record.operation, Operation::Put { .. }))],
    Deleted(_, key, _, request) => [is_ok(at, request), at.world.operation(request).unwrap().operation == (Operation::Delete { key: key.as_str().into() })],
    Swapped(_, key, value, _, request) => [
        is_ok(at, request),
        matches!(&at.world.operation(request).unwrap().operation, Operation::Cas { key: own, value: new, .. } if **own == *key && **new == *value),
    ],
    SavedLate(later, write, request) => [
        at.is_operation(&write, |record| record.number == request && is_ok(at, request)),
        at.is_operation(&later, |other| {
            let first_committed = |number| at.entries_of(number).into_iter().filter(|&(index, term)| at.is_committed(index, term)).min();
            // A snapshot may have taken the place of an entry.
            let is_earlier = first_committed(other.number).zip(first_committed(request)).is_none_or(|(other, own)| other < own);
            other.number > request && is_ok(at, other.number) && is_earlier
        }),
    ],
    RepliesWithoutResult(_, write, server, request) => [
        at.is_operation(&write, |record| record.number == request && record.outcome == Outcome::Pending),
        ever!(at, Happening::Operation { number, step: OperationStep::Refused(id, Refusal::Deposed) } if (number, id) == (request, server)),
    ],
    Abandoned(_, write, server, request) => [
        ever!(at, Happening::Operation { number, step: OperationStep::ConnectionReset(id) } if (number, id) == (request, server)),
        at.is_operation(&write, |record| record.number == request && record.outcome == Outcome::Pending && record.asked_of == Some(server)),
        at.server(server).request_wait(|waiting| World::operation_of(waiting) == request).is_none(),
    ],
    Doomed(_, request) => [super::fates::is_gone(at, request)],
    Gone(_, count, request) => [count > 0, super::fates::is_gone(at, request)],
    Rebuilds(recovery) => [each(recovery.0.servers.0, |id| super::fates::has_rebuilt(at, id, &recovery.0))],
    TimeoutChosen(server, whole, left) => [
        at.server(server).election_timer().is_some_and(|timer| at.server(server).clock_rate().true_span(timer.length()).0.abs_diff(whole.0) <= 500),
        left <= whole,
        at.server(server).election_timer().is_some_and(|timer| timer.fires.0.abs_diff((at.world.now() + left).0) <= 500),
    ],
    FindsDown(searcher, server, request) => [lab_clients::is_searcher(at, searcher.0, request), lab_clients::found_down(at, server, request)],
    CannotConnect(searcher, server, request) => [lab_clients::is_searcher(at, searcher.0, request), lab_clients::was_cut_off(at, server, request)],
    LeavesSilent(searcher, server, request) => [lab_clients::is_searcher(at, searcher.0, request), lab_clients::has_asked(at, server, request)],
    GetsHint(searcher, server, leader, request) => [lab_clients::is_searcher(at, searcher, request), lab_clients::was_pointed(at, server, leader, request)],
    GetsNoHint(searcher, server, request) => [lab_clients::is_searcher(at, searcher, request), lab_clients::knew_no_leader(at, server, request)],
    GetsUselessHint(searcher, server, leader, request) => [lab_clients::is_searcher(at, searcher, request), lab_clients::was_pointed(at, server, leader, request)],
    SearchesInVain(searcher, request) => [lab_clients::is_searcher(at, searcher.0, request), lab_clients::reaches_no_leader(at, request)],
    ProxyTries(server, request) => [lab_clients::proxy_tries(at, server, request)],
    ProxyFindsDown(server, next, request) => [lab_clients::found_down(at, server, request), lab_clients::proxy_tries(at, next, request)],
    ProxyCannotConnect(server, next, request) => [lab_clients::was_cut_off(at, server, request), lab_clients::proxy_tries(at, next, request)],
    ProxyTriesAgain(server, request) => [
        lab_clients::proxy_tries(at, server, request),
        at.world.lab_client_of(request).is_some_and(|client| client.pauses(request) > 0),
    ],
    WillLoseReply(letter) => [at.world.lab_clients().any(|client| client.letter == letter && at.world.loses_next_reply(client.beside))],
    ResultLost(client, what, request) => [
        lab_clients::is_of(at, client, request),
        lab_clients::has_lost(at, request, |leg| leg.has_result()),
        at.is_operation(&english(&what), |record| record.number == request && record.outcome == Outcome::Pending),
    ],
    CutLoses(searcher, server, request) => [
        lab_clients::is_searcher(at, searcher, request),
        lab_clients::was_cut_off(at, server, request),
        lab_clients::has_lost(at, request, |leg| leg.server() == Some(server)),
    ],
    ClientRetries(client, _, request) => [
        lab_clients::is_of(at, client, request),
        now!(at, Happening::Operation { number, step: OperationStep::Retried } if number == request),
    ],
    NewClient(client, server) => [
        at.world.client_beside(server).is_some_and(|placed| placed.letter == client),
        at.past().any(|world| world.client_beside(server).is_none() && world.events() + 1 >= at.run.narration().event),
    ],
    AlreadySaved(server, write, request) => [at.is_operation(&write, |record| record.number == request && record.tries > 1 && record.answered_by == Some(server))],
    Fails(what, request) => [at.is_operation(&english(&what), |record| record.number == request && matches!(record.outcome, Outcome::Failed(_)))],
    EndsWithoutReply(_, what, request) => [at.is_operation(&english(&what), |record| record.number == request && record.outcome == Outcome::Unknown)],
    Mismatches(_, what, key, request) => [at.is_operation(&english(&what), |record| {
        record.number == request && **record.operation.key() == key && matches!(record.outcome, Outcome::Failed(OperationFailure::Mismatch(_)))
    })],
});

/// The last entry of a request, if a leader has committed it in this instant.
fn just_committed(at: &Truth<'_>, request: u64) -> Option<(LogIndex, Term)> {
    at.world.operation(request)?;
    let entries = at.entries_of(request).into_iter();
    let (index, term) = entries
        .filter(|&(index, term)| at.is_committed(index, term))
        .max()?;
    (at.commit(index)?.at == at.world.now()).then_some((index, term))
}

/// `true` if the links that the last event has changed have twice this period.
fn has_phase(at: &Truth<'_>, phase: flotilla_raft::Span) -> bool {
    at.world
        .happenings()
        .iter()
        .all(|happening| match *happening {
            Happening::Intermittent(from, to, _) => at
                .world
                .intermittence(from, to)
                .is_some_and(|state| state.period == phase * 2),
            _ => true,
        })
}
