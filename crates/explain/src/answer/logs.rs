//! Answers the questions about entries and commits.

use flotilla_raft::{LogIndex, NodeId, NodeSet, RequestWait, Rule, Span, Term, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::{Happening, MessageHead, MessageSummary, Server, SpanRange, World};

use super::description::whereabouts;
use super::reasoner::Reasoner;
use super::silence::{explain_ended_reign, vacancy};
use super::{WhyQuestion, blame, clients, elections, fates, lag, members};
use crate::facts::{
    BlamedFaults, MessageRoute, SEARCHED_MAX, confirmers, holders, holds_back, is_committed,
    is_deaf, is_overwritten_copy, is_stranded, missed_voters, recent_indices, recent_operations,
    team,
};
use crate::narration::write_at;
use crate::observed::majority::{configuration_at, configuration_of_commit, counted_for_commit};
use crate::observed::{
    Career, FaultKind, Initiator, ObservedRun, Occasion, OperationEntry, Period, Reign, ReignEnd,
    Removal, RemovedBy, rules_of,
};
use crate::wording::{CauseNote, InWords, Principle, Reason, Several, Share, WriteName};

/// The last message that the server has got in the world's last event.
pub(super) fn received(server: NodeId, world: &World) -> Option<MessageHead> {
    world
        .happenings()
        .iter()
        .rev()
        .find_map(|happening| match *happening {
            Happening::Delivered(head) if head.to == server => Some(head),
            _ => None,
        })
}

/// The time that a message from `start` and its reply take without any fault.
pub(super) fn trip(why: &Reasoner<'_>, start: Time) -> Period {
    let config = why.world.config();
    let end = start + (config.slowest_latency().high() + config.disk.sync.high()) * 2;
    Period::new(start, end.min(why.world.now()))
}

/// Adds the newest request that became such an entry, and returns the entry.
pub(super) fn explain_request_of(
    why: &mut Reasoner<'_>,
    is_such: impl Fn(&OperationEntry) -> bool,
) -> Option<OperationEntry> {
    // Under load, a user's request may be far from the latest.
    let by_actions = why.run.chronicle.asked.iter().map(|asked| asked.operation);
    let latest = recent_operations(why.world);

    for number in by_actions.chain(latest.map(|record| record.number)) {
        if let Some(entry) = why.run.witness.entries_of(number).flatten().find(&is_such) {
            why.rest_on_request(number);
            return Some(entry);
        }
    }
    None
}

fn explain_origin(why: &mut Reasoner<'_>, server: &Server, index: LogIndex) -> Option<Time> {
    explain_origin_of(why, server.id(), index, server.log().term_at(index)?)
}

/// Adds the request, the membership change or the election that created an entry, and returns its time.
pub(super) fn explain_origin_of(
    why: &mut Reasoner<'_>,
    holder: NodeId,
    index: LogIndex,
    term: Term,
) -> Option<Time> {
    let held = why
        .world
        .server(holder)
        .and_then(|server| server.log().get(index));
    let is_it = |entry: &OperationEntry| {
        (entry.index, entry.term) == (index, term)
            && !held.is_some_and(|held| entry.is_lookalike_of(held))
    };
    if let Some(entry) = explain_request_of(why, is_it) {
        return Some(entry.at);
    }

    let server = why.world.server(holder)?;
    let entry = server.log().get(index).filter(|entry| entry.term == term)?;
    if entry.configuration().is_some() {
        return members::explain_request(why, server, index);
    }
    if server.log().term_at(index.previous())? == term {
        return None;
    }

    let reign = why.leadership.reign_in(term)?;
    elections::explain_rise_of(why, reign);
    Some(reign.won.at)
}

pub(super) fn append(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let leader = why.world.server(id)?;
    if leader.is_leader() {
        why.say(Reason::IsLeader(id, leader.hard_state().current_term));
    } else {
        why.say(Reason::RulesChanged);
        why.blame_changed_rules();
    }

    explain_origin(why, leader, leader.log().last_index());
    Some(Principle::APPEND)
}

pub(super) fn store(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let server = why.world.server(id)?;
    why.say_by_rules(
        Reason::LogsMatched(id, received(id, why.world)?.from),
        &[Clause::AppendPrevious, Clause::AppendTerm],
    );
    explain_origin(why, server, server.log().last_index());
    Some(Principle::REPAIR)
}

pub(super) fn kept_entries(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    why.say(Reason::NothingConflicted(id, received(id, why.world)?.from));
    let server = why.world.server(id)?;
    explain_origin(why, server, server.log().last_index());
    Some(Principle::OVERWRITE)
}

pub(super) fn commit(why: &mut Reasoner<'_>, id: NodeId, index: LogIndex) -> Option<Principle> {
    let world = why.world;
    let leader = world.server(id)?;
    let holders = confirmed_for_commit(why, leader, index);
    let copies = Count::of_copies(
        holders,
        configuration_of_commit(world, leader, index),
        world.config().raft.policy,
    );
    let term = leader.log().term_at(index)?;
    let inherited = inherited_write(why, leader, index);
    if let Some((earlier, write)) = inherited.clone() {
        why.say(Reason::NeededOwnEntry(write, earlier, id, index));
        explain_origin(why, leader, earlier);
    }
    why.say(Reason::Copies(id, index, Share(copies)));
    wrong_commit(why, leader, index, term, copies);

    if let Some(since) = explain_origin(why, leader, index) {
        // The other copies were there before the last one, so their delays made no difference.
        let last = received(id, world).map_or(id, |reply| reply.from);
        waited_for(why, id, index, copies, last.into(), why.since(since));
        account_for_commit(why, leader, world.now().since(since));
    }

    if inherited.is_some() {
        return Some(Principle::OWN_TERM);
    }

    let before = index.previous();
    let is_new = why
        .run
        .witness
        .commit(before)
        .is_some_and(|commit| commit.index == index);
    if is_new
        && leader
            .log()
            .term_at(before)
            .is_some_and(|earlier| earlier < term)
        && why.run.witness.has_committed(leader, index)
    {
        why.say(Reason::WithEarlier(index));
        explain_origin(why, leader, before);
        return Some(Principle::OWN_TERM);
    }
    Some(Principle::COMMIT)
}

/// Divides the time of a commit among the way to the deciding follower, its disk and the way back. Says nothing if the
/// commit has waited for more, or if these are the ordinary links and a disk that takes no time.
fn account_for_commit(why: &mut Reasoner<'_>, leader: &Server, duration: Span) -> Option<()> {
    let world = why.world;
    let follower = world.server(received(leader.id(), world)?.from)?;
    let there = world.link(leader.id(), follower.id()).latency;
    let back = world.link(follower.id(), leader.id()).latency;
    let sync = world.disk_of(follower).sync;

    let usual = world.config().network.latency;
    let is_ordinary = there == usual && back == usual && sync.high() == Span::ZERO;
    let waits_for_own_disk =
        leader.raft().write_before_send && world.disk_of(leader).sync.high() > Span::ZERO;
    let total = |end: fn(SpanRange) -> Span| end(there) + end(sync) + end(back);
    let is_explained =
        why.has_said(|reason| reason.is_fault() || matches!(reason, Reason::CommitTook(_)));

    if (total(SpanRange::low)..=total(SpanRange::high)).contains(&duration)
        && !is_ordinary
        && !waits_for_own_disk
        && !is_explained
    {
        why.say(Reason::CommitAccount(
            InWords(duration),
            follower.id(),
            there,
            sync,
            back,
        ));
    }
    Some(())
}

/// A commit that removes a server also ends the leader's record of it. That server counts only if its reply had arrived.
fn confirmed_for_commit(why: &Reasoner<'_>, leader: &Server, index: LogIndex) -> NodeSet {
    let id = leader.id();
    let reign = why.career(id).and_then(|career| career.reign.as_ref());
    let mut confirmed = reign.map_or(NodeSet::EMPTY, |reign| reign.confirmers(index));
    confirmed.insert(id);
    confirmed.extend(received(id, why.world).map(|reply| reply.from));

    let has_record = |voter| {
        leader
            .node()
            .is_some_and(|node| node.counted_index(voter).is_some())
    };
    let holders = counted_for_commit(why.world, leader, index).iter();
    holders
        .filter(|&voter| has_record(voter) || confirmed.contains(voter))
        .collect()
}

/// The newest write that the commit of `index` covers, if it is from an earlier term. The headline names that write.
fn inherited_write(
    why: &Reasoner<'_>,
    leader: &Server,
    index: LogIndex,
) -> Option<(LogIndex, WriteName)> {
    let indices = recent_indices(index);
    let (earlier, write) = indices
        .take_while(|&covered| {
            why.run
                .witness
                .commit(covered)
                .is_some_and(|commit| commit.index == index)
        })
        .find_map(|covered| Some((covered, write_at(leader, covered)?)))?;

    let is_inherited = leader.log().term_at(earlier) < leader.log().term_at(index);
    (is_inherited && why.world.config().raft.policy.is_correct()).then_some((earlier, write))
}

/// Says which of Raft's conditions the commit of the last event does not meet.
fn wrong_commit(
    why: &mut Reasoner<'_>,
    leader: &Server,
    index: LogIndex,
    term: Term,
    copies: Count,
) {
    let id = leader.id();
    if !copies.is_majority() {
        why.say_of_changed_rule(Reason::CommittedWithFew(id, index));
    }
    if term < leader.hard_state().current_term {
        why.say_of_changed_rule(Reason::CommittedEarlierTerm(id, index, term));
    }

    let lacking = copies.nodes().difference(holders(leader, index, why.world));
    let servers = why.world.servers().iter();
    let without = servers.filter(|server| lacking.contains(server.id()) && !server.was_wiped());
    let without = NodeSet::from_iter(without.map(Server::id));
    if !without.is_empty() {
        why.say_of_changed_rule(Reason::CountedMissing(id, index, Several(without)));
    }
}

/// Names what held up a commit: a time without a majority, or else delays on the way to the `awaited` copies.
fn waited_for(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    index: LogIndex,
    copies: Count,
    mut awaited: NodeSet,
    period: Period,
) {
    let is_late = trip(why, period.start).end < period.end;
    if !blame::name_last_outage(why, leader, copies, period) && is_late {
        // The period of a configuration begins with its request, which may come long before its entry.
        let entry = why
            .world
            .server(leader)
            .and_then(|leader| leader.log().get(index));
        let is_timed = entry.is_none_or(|entry| entry.configuration().is_none());
        // A leader writes to its own disk while the entry travels.
        let awaits_own_disk = awaited.contains(leader)
            || why
                .world
                .server(leader)
                .is_some_and(|leader| leader.raft().write_before_send);
        awaited.insert(leader);
        let counted = MessageRoute::poll(leader, awaited, period).answered_by(copies.nodes());
        let delays = BlamedFaults::on(why.run, if is_timed { counted.timed() } else { counted })
            .delays()
            .only(|fault| awaits_own_disk || fault.kind != FaultKind::SlowDisk(leader));
        if is_timed && !delays.is_empty() {
            why.say(Reason::CommitTook(InWords(period.end.since(period.start))));
        }
        blame::name_wait(why, delays, copies);
    }
}

pub(super) fn learn(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let world = why.world;
    let server = world.server(id)?;
    let message = received(id, world)?;
    if let MessageSummary::AppendEntries { commit, .. } = message.says {
        why.say(Reason::ToldByLeader(id, message.from, commit));
    } else {
        why.quote(id, *rules_of(id, world).next()?);
    }
    why.relies_on(message.from, id, world.now());

    let index = server.commit_index();
    if !why.run.witness.has_committed(server, index) {
        why.blame_changed_rules();
    }

    let appended = explain_origin(why, server, index);
    if let Some(forgotten) = why.backlog(id).forgotten
        && forgotten.index >= index
    {
        why.say(Reason::ForgotCommitIndex(id));
        why.rest_on_crash(id, forgotten.crash);
        return Some(Principle::LEARN);
    }

    // Only a leader in office can tell it.
    let commit = why.run.witness.commit(index)?;
    let reign = why.leadership.reign_in(message.term);
    let since = reign.map_or(commit.at, |reign| commit.at.max(reign.won.at));
    if trip(why, since + server.raft().heartbeat).end < world.now() {
        // Even the next heartbeat has not told it, so it may have lacked the entry.
        lag::explain_kept_from(why, message.from, id.into(), why.since(since));
    } else {
        blame::name(
            why,
            MessageRoute::one_way(message.from, id, why.since(since)),
        );
    }

    let question = Some(WhyQuestion::Commit(commit.leader, commit.index));
    if let Some(row) = why
        .narration
        .story
        .rows()
        .rfind(|row| row.question == question)
    {
        let occasion = Occasion {
            event: row.event,
            at: row.at,
            initiator: Initiator::Servers,
        };
        why.moment(occasion, CauseNote::Committed(commit.leader, commit.index));
    } else if let Some(appended) = appended {
        late_commit(why, index, appended);
    }
    Some(Principle::LEARN)
}

/// Names what held up the earlier commit of an entry that was appended then.
pub(super) fn late_commit(why: &mut Reasoner<'_>, index: LogIndex, appended: Time) -> Option<()> {
    let world = why.world;
    let commit = why.run.witness.commit(index)?;
    let voters = configuration_at(world, world.server(commit.leader)?, commit.index);
    let copies = Count::of_copies(commit.on?, voters, world.config().raft.policy);
    let awaited = why
        .run
        .witness
        .last_copy(index)
        .map_or(copies.nodes(), NodeSet::from);
    waited_for(
        why,
        commit.leader,
        index,
        copies,
        awaited,
        Period::new(appended, commit.at),
    );
    Some(())
}

pub(super) fn own_term(why: &mut Reasoner<'_>, id: NodeId, index: LogIndex) -> Option<Principle> {
    let leader = why.world.server(id)?;
    why.say(Reason::EarlierTerm(
        index,
        leader.log().term_at(index)?,
        id,
        leader.hard_state().current_term,
    ));

    if !leader.raft().no_op {
        why.setting(CauseNote::NoNoOp);
    }
    explain_origin(why, leader, index);
    if let Some(earlier) = why.leadership.reign_in(leader.log().term_at(index)?) {
        why.silently(|why| explain_ended_reign(why, earlier, None));
    }
    elections::explain_rise_of(why, why.career(id)?.reign.as_ref()?);
    Some(Principle::OWN_TERM)
}

/// The entry that a headline about a leader's wait names. `None` for a read that needs no entry.
pub(super) fn awaited_index(why: &Reasoner<'_>, id: NodeId) -> Option<LogIndex> {
    let world = why.world;
    let leader = world.server(id)?;
    let is_stranded = is_stranded(world, leader);

    // At a heartbeat, a leader with a majority tells only of writes that are late.
    let tells_late = !is_stranded
        && world
            .happenings()
            .contains(&Happening::HeartbeatTimeout(id));
    let mut named = world
        .open_requests()
        .rev()
        .filter(|&number| !tells_late || world.is_stuck(number));
    match named
        .find_map(|number| leader.request_wait(|request| World::operation_of(request) == number))
    {
        Some(RequestWait::Commit { index }) if tells_late => Some(index),
        Some(RequestWait::Round { .. }) if is_stranded => None,
        _ => Some(leader.log().last_index()),
    }
}

/// Says why a leader cannot commit the `awaited` entry. Without one, it says only why too few servers reply.
pub(super) fn no_commit(
    why: &mut Reasoner<'_>,
    id: NodeId,
    awaited: Option<LogIndex>,
) -> Option<Principle> {
    let world = why.world;
    let leader = world.server(id)?;
    let index = awaited.unwrap_or_default();
    let is_open = index > leader.commit_index();
    let since = if is_open {
        explain_origin(why, leader, index)
    } else {
        None
    };

    let open = is_open.then_some(index);
    let confirmed = open.map_or(NodeSet::EMPTY, |index| confirmers(leader, index, world));
    let team = Count::of_copies(
        team(leader, world).union(confirmed),
        world.configuration_of(leader),
        world.config().raft.policy,
    );
    if !team.is_quorum() {
        elections::too_few(why, id, team, open);
        // Without an earlier fault, a voter would have confirmed the entry before its present one.
        if let Some(since) = since {
            let first_attempt = MessageRoute::poll(id, missed_voters(team), trip(why, since));
            BlamedFaults::on(why.run, first_attempt)
                .barriers()
                .only(|fault| why.end_of(fault).is_some())
                .name(why);
        }
        why.say_each(open.and_then(|index| fates::prospect(id, index, why.run)));

        let waits_for_read = awaited.is_none()
            && world.open_requests().any(|number| {
                let wait = leader.request_wait(|request| World::operation_of(request) == number);
                matches!(wait, Some(RequestWait::Round { .. }))
            });
        let rule = if waits_for_read {
            clients::rule_of_waiting_read(why, id, world.now())
        } else {
            Principle::MAJORITY
        };
        return Some(deafness(why, leader).unwrap_or(rule));
    }
    if !is_open || !leader.is_leader() {
        return None;
    }
    if leader.lacks_own_entry() {
        return own_term(why, id, index);
    }

    if holds_back(leader, index, world) {
        why.say(Reason::SendsAfterWrite);
        blame::name(why, MessageRoute::at_servers(id.into(), why.now()));
        return Some(Principle::PERSISTENCE);
    }

    let missing = unconfirmed(leader, index, world)?;
    let followers = missing.difference(id.into());
    if !followers.is_empty() {
        why.say(Reason::AwaitsReplies(id, Several(followers), index));
    }

    let period = why.since(since.unwrap_or(world.now()));
    let awaited = MessageRoute::poll(id, missing, period).answered_by(confirmed);
    let is_explained = blame::name_last_outage(why, id, team.with_nodes(confirmed), period)
        || blame::name_deciding(why, awaited, team)
        || blame::name(why, MessageRoute::one_way(id, id, why.now()))
        || explain_under_repair(why, id, team, period);
    why.say_each(whereabouts(id, followers, index, why.run));
    if !is_explained && !why.blame_changed_rules() && trip(why, period.start).end < period.end {
        why.admit_gap();
    }
    Some(Principle::COMMIT)
}

/// Says why the commit needs servers that first had to get earlier entries. Returns `false` if it needs none.
fn explain_under_repair(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    team: Count,
    period: Period,
) -> bool {
    let is_open = |made_up: Option<Time>| made_up.is_none_or(|at| at > period.start);
    let behind = team.nodes().difference(leader.into()).iter().filter(|&id| {
        let backlog = why.backlog(id);
        backlog.empty.is_some_and(|empty| is_open(empty.made_up))
            || backlog.missed.is_some_and(|missed| is_open(missed.made_up))
    });
    let behind = NodeSet::from_iter(behind);
    if team.with_nodes(team.nodes().difference(behind)).is_quorum() {
        return false;
    }

    why.say(Reason::NeededEarlierEntries(Several(behind)));
    for id in behind.iter() {
        let term = why
            .world
            .server(leader)
            .map(|leader| leader.log().last_term());
        lag::lack(why, id, Default::default(), term.unwrap_or_default());
    }
    let others = MessageRoute::poll(leader, team.others(), why.now());
    BlamedFaults::on(why.run, others).barriers().name(why);
    true
}

/// The voters that a leader does not count for an entry yet.
fn unconfirmed(leader: &Server, index: LogIndex, world: &World) -> Option<NodeSet> {
    let voters = world.configuration_of(leader).electorate();
    leader
        .is_up()
        .then(|| voters.difference(confirmers(leader, index, world)))
}

/// Says why nobody replaces a leader that hears too few replies.
fn deafness(why: &mut Reasoner<'_>, leader: &Server) -> Option<Principle> {
    let world = why.world;
    let term = leader.hard_state().current_term;
    let is_followed = world.servers().iter().all(|other| {
        other.hard_state().current_term <= term && world.carries(leader.id(), other.id())
    });
    if !is_followed || !leader.is_leader() || !is_deaf(leader, world) || leader.raft().check_quorum
    {
        return None;
    }

    why.say_by_rules(
        Reason::HoldsFollowers(leader.id()),
        &[
            Clause::Heartbeats,
            Clause::AppendTerm,
            Clause::FollowerTimeout,
        ],
    );
    why.setting(CauseNote::CheckQuorumOff);
    Some(Principle::CHECK_QUORUM)
}

pub(super) fn unnoticed(why: &mut Reasoner<'_>, index: LogIndex) -> Option<Principle> {
    let world = why.world;
    let (_, term) = why.run.witness.last_committed_entry()?;
    let holders = world.servers().iter().filter(|server| {
        server.keeps(index, term) && !why.run.witness.has_lookalike(server, index)
    });
    let owner = holders.clone().next()?;
    why.say(Reason::Uncounted(
        index,
        Several(holders.map(Server::id).collect()),
    ));

    let since = explain_origin(why, owner, index).unwrap_or(world.now());
    let reign = why.leadership.reign_in(term)?;
    let leader = world.server(reign.leader)?;
    if !explain_ended_reign(why, reign, None) {
        let missing = unconfirmed(leader, index, world)?;
        let policy = world.config().raft.policy;
        let quorum = Count::of_copies(NodeSet::EMPTY, world.configuration_of(leader), policy);
        let route = MessageRoute::round_trip(reign.leader, missing, why.since(since));
        blame::name_deciding(why, route, quorum);
    }
    Some(deafness(why, leader).unwrap_or(Principle::COMMIT))
}

pub(super) fn unreached(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    server: NodeId,
) -> Option<Principle> {
    let route = MessageRoute::one_way(leader, server, why.now());
    let barriers = BlamedFaults::on(why.run, route).barriers();
    barriers.name(why).then_some(Principle::FAULTS)
}

pub(super) fn overwrite(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let first = rules_of(id, why.world).find_map(|rule| match *rule {
        Rule::TruncateConflict { first, .. } => Some(first),
        _ => None,
    })?;
    let removal = why.run.witness.removal(id, first)?;

    let server = why.world.server(id)?;
    let run = why.run;
    let entry = explain_request_of(why, |&entry| {
        entry.node == id && run.witness.removal_after(entry) == Some(removal)
            || is_overwritten_copy(entry, server, removal.first..=removal.last, run)
    });
    removed(why, id, removal, entry)
}

/// Says why a server has lost entries. `entry` is one of them that came from a request.
pub(super) fn removed(
    why: &mut Reasoner<'_>,
    id: NodeId,
    removal: Removal,
    entry: Option<OperationEntry>,
) -> Option<Principle> {
    let (leader, term) = match removal.by {
        RemovedBy::Conflict(leader, term) => (leader, term),
        RemovedBy::Crash | RemovedBy::CrashAfterAnswer => {
            return Some(unwritten(
                why,
                id,
                entry.map_or(removal.first, |entry| entry.index),
                removal,
            ));
        }
        RemovedBy::Snapshot | RemovedBy::NoRule | RemovedBy::ItsLeader => return None,
    };

    why.say_by_rules(
        Reason::Conflict(id, removal.first, leader, term),
        &[
            Clause::AppendConflict,
            Clause::AppendTerm,
            Clause::HigherTerm,
        ],
    );
    if why.run.is_correct_and_safe() {
        why.say(Reason::WereUncommitted(id, removal.first));
        why.say_each(entry.and_then(|entry| surviving_copies(entry, why.run)));
    }

    // The entry that took the place may be from a leader before the one that sent it.
    let heir = why.world.server(leader)?.log().term_at(removal.first);
    let heir = heir.filter(|&heir| entry.is_some_and(|entry| entry.term < heir) && heir < term);
    if let Some(reign) = why.leadership.reign_in(heir.unwrap_or(term)) {
        if let Some(entry) = entry {
            kept_from_heir(why, entry.node, entry.index, entry.at, reign);
        }
        elections::explain_rise_of(why, reign);
    }
    why.relies_on(leader, id, removal.at);

    if why
        .world
        .config()
        .start_of(id)
        .is_some_and(|start| start.log.len() as u64 >= removal.first.0)
    {
        why.setting(CauseNote::StartingLogs);
    }
    Some(Principle::OVERWRITE)
}

/// The later leader whose entries are committed instead of the one with this index and term.
pub(super) fn heir_of<'a>(why: &Reasoner<'a>, index: LogIndex, term: Term) -> Option<&'a Reign> {
    let (_, last) = why.run.witness.last_committed_entry()?;
    let in_its_place = why.run.witness.committed_term(index);
    let later = in_its_place.filter(|&other| other > term).unwrap_or(last);
    why.leadership
        .reign_in(later)
        .filter(|heir| heir.term > term)
}

/// `None` unless an overwritten entry can still go either way, and other servers store it.
fn surviving_copies(entry: OperationEntry, run: ObservedRun<'_>) -> Option<Reason> {
    let OperationEntry { index, term, .. } = entry;
    let holders = run
        .world
        .servers()
        .iter()
        .filter(|server| server.log().term_at(index) == Some(term));
    let holders = NodeSet::from_iter(holders.map(Server::id));
    let is_open = is_committed(index, term, run.witness).is_none();
    (is_open && !holders.is_empty()).then_some(Reason::StillStored(Several(holders), index, term))
}

/// Says why the voters of a later leader lacked an entry that `leader` appended then. With it, they would have refused.
pub(super) fn kept_from_heir(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    index: LogIndex,
    appended: Time,
    heir: &Reign,
) {
    if heir.won.at <= appended {
        why.say(Reason::AppendedTooLate(
            leader,
            index,
            heir.leader,
            heir.term,
        ));
        // These faults kept the news from it.
        let news = MessageRoute::one_way(heir.leader, leader, Period::new(heir.won.at, appended));
        let barriers = BlamedFaults::on(why.run, news).barriers();
        if !barriers.is_empty() {
            barriers.name(why);
            return;
        }

        let own = why
            .career(leader)
            .and_then(|career| career.reign.as_ref())
            .filter(|own| own.term < heir.term);
        if let Some(rise) = own
            .and_then(|own| own.rival.as_ref())
            .or(heir.rise.as_ref())
        {
            why.only_faults(|why| vacancy(why, &rise.candidacy));
        }
        return;
    }

    let voters = heir
        .rise
        .as_ref()
        .map_or(heir.leader.into(), |rise| rise.ballot.votes.nodes());
    let voters = voters.difference(leader.into());
    // A leader that has stepped down sends no entries, whatever happens to the voters then.
    let mut reigns = why.career(leader).into_iter().flat_map(Career::reigns);
    let end = match reigns
        .find(|reign| reign.covers(appended))
        .and_then(|reign| reign.end.as_ref())
    {
        Some((_, ReignEnd::Crash)) | None => heir.won.at,
        Some((left, _)) => left.at.min(heir.won.at),
    };
    let period = Period::new(appended, end);
    held_back(why, leader, appended);

    // A later fault may last longer, but the entry would have arrived before it.
    let first_attempt = Period::new(appended, trip(why, appended).end.min(period.end));
    BlamedFaults::on(
        why.run,
        MessageRoute::one_way(leader, voters, first_attempt),
    )
    .barriers()
    .name(why);
    blame::name(why, MessageRoute::one_way(leader, voters, period));
}

/// Names the leader's own disk, if that kept it from sending an entry that it appended then.
pub(super) fn held_back(why: &mut Reasoner<'_>, leader: NodeId, appended: Time) {
    let own = BlamedFaults::on(
        why.run,
        MessageRoute::at_servers(leader.into(), Period::instant(appended)),
    )
    .only(|fault| matches!(fault.kind, FaultKind::SlowDisk(_) | FaultKind::DiskHangs(_)));
    if !own.is_empty()
        && why
            .world
            .server(leader)
            .is_some_and(|server| server.raft().write_before_send)
    {
        why.say(Reason::SendsAfterWrite);
        own.name(why);
    }
}

pub(super) fn lost_in_crash(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let server = why.world.server(id)?;
    let lost = server.lost_in_crash;
    let term = lost.term.unwrap_or(server.hard_state().current_term);
    if let Some((first, last)) = lost.entries {
        why.say(Reason::NotOnDisk(id, first));
        for index in (first.0..=last.0).take(SEARCHED_MAX) {
            explain_request_of(why, |entry| entry.index.0 == index && entry.term == term);
        }
    } else {
        why.say(Reason::StateNotOnDisk(id));
    }

    // Under a changed rule, a server may never write its term or its vote.
    if !name_crash(why, id, why.world.now()) {
        why.blame_changed_rules();
    }
    Some(Principle::PERSISTENCE)
}

/// Says that a server had got an entry in the period, but lost it in a crash. Returns `false` if it had not.
pub(super) fn explain_lost_unwritten(
    why: &mut Reasoner<'_>,
    id: NodeId,
    index: LogIndex,
    period: Period,
) -> bool {
    let removal = why.run.witness.removal(id, index).filter(|removal| {
        matches!(removal.by, RemovedBy::Crash | RemovedBy::CrashAfterAnswer)
            && period.contains(removal.at)
    });
    if let Some(removal) = removal {
        unwritten(why, id, index, removal);
    }
    removal.is_some()
}

fn unwritten(why: &mut Reasoner<'_>, id: NodeId, index: LogIndex, removal: Removal) -> Principle {
    why.say(Reason::NotOnDisk(id, index));
    name_crash(why, id, removal.at);
    Principle::PERSISTENCE
}

/// Adds a server's crash, and names what had held up its writes. Returns `false` if no fault had.
fn name_crash(why: &mut Reasoner<'_>, id: NodeId, at: Time) -> bool {
    why.rest_on_last(FaultKind::Down(id), at);
    let just_before = Period::instant(Time(at.0.saturating_sub(1)));
    BlamedFaults::on(why.run, MessageRoute::at_servers(id.into(), just_before)).name(why)
}

/// The causes of a place in a log. Its own explanation describes its state.
pub(super) fn explain_state_of(
    why: &mut Reasoner<'_>,
    id: NodeId,
    index: LogIndex,
) -> Option<Principle> {
    let server = why.world.server(id)?;
    why.silently(|why| {
        if index <= server.log().base().0 {
            return lag::discarded(why, id, index).map(|()| Principle::COMPACTION);
        }

        let term = server.log().term_at(index)?;
        explain_origin(why, server, index);
        // An entry of a later term displaces this one. One of an earlier term only shares its index.
        for other in why.world.servers() {
            if other.log().term_at(index) > Some(term) {
                explain_origin(why, other, index);
            }
        }

        if index > server.commit_index()
            && let Some(reign) = why.leadership.reign_in(term)
            && !explain_ended_reign(why, reign, None)
        {
            no_commit(why, reign.leader, Some(index));
        }
        Some(Principle::COMMIT)
    })
}
