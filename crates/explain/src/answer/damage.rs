//! Answers the questions about faults and violations.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Rule, Term};
use flotilla_simulator::check::{Count, Disproof, Linearizability, Property};
use flotilla_simulator::sim::{ClockRate, Happening, OperationRecord, ReadMode, Server};

use super::reasoner::Reasoner;
use super::{blame, clients, elections, lag, liveness, logs, silence};
use crate::facts::{ClientKnowledge, MessageRoute, had_not_applied, missed_write, unapplied_write};
use crate::narration::BrokenAssumption;
use crate::observed::majority::newest_configuration;
use crate::observed::{
    Ballot, Commit, EmptyDisk, FaultKind, Occasion, OperationEntry, Period, Reign, Replier,
};
use crate::wording::{CauseNote, InWords, Principle, Reason, RuleTitles, Several, WriteName};

/// The kind of harm decides which broken assumptions can have had a part.
#[derive(Clone, Copy)]
enum Harm {
    /// A committed entry with this term and index is lost.
    LostEntry(Term, LogIndex),
    /// A server has missed a write that is not lost. The period is from that write to the reply.
    StaleReply(NodeId, Period),
    /// Replies contradict each other, and no server is known to have been behind.
    ConflictingReplies,
    Other,
}

impl Harm {
    const fn concerns_reads(self) -> bool {
        matches!(self, Self::StaleReply(..) | Self::ConflictingReplies)
    }
}

pub(super) fn unsent(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    why.say(Reason::CrashedAtOnce(server));
    why.rest_on_last(FaultKind::Down(server), why.world.now());
    Some(Principle::FAULTS)
}

pub(super) fn empty(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    why.say(Reason::DiskLost(server.into()));
    rest_on_wipe(
        why,
        server,
        why.faults
            .last(FaultKind::Wiped(server), why.world.now())?
            .began,
    );
    why.relies_on(server, server, why.world.now());
    Some(Principle::DISKS)
}

pub(super) fn restart(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    why.rest_on_last(FaultKind::Down(server), why.world.now())?;
    Some(Principle::REPLAY)
}

/// Only the disk of a server that is down can be wiped, so the crash before it is a cause, too.
pub(super) fn rest_on_wipe(why: &mut Reasoner<'_>, server: NodeId, wipe: Occasion) {
    why.moment(wipe, CauseNote::Wiped(server));

    let faults = why.faults;
    let mut crashes = faults.of(FaultKind::Down(server));
    if let Some(crash) = crashes.find(|crash| crash.began.event < wipe.event) {
        why.rest_on(crash);
    }
}

pub(super) fn random_fault(why: &mut Reasoner<'_>) -> Option<Principle> {
    why.say(Reason::RandomFaults);
    why.rest_on_last(FaultKind::RandomFaults, why.world.now());
    Some(Principle::FAULTS)
}

pub(super) fn violation(why: &mut Reasoner<'_>) -> Option<Principle> {
    why.follow_chain();
    let world = why.world;
    let erased = world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Rule(_, Rule::TruncateConflict { first, .. }) => Some(first),
            _ => None,
        });
    let violations = why.run.monitor.violations().iter();
    let new = violations.filter(|violation| violation.event == world.events());
    let worst = new.max_by_key(|violation| violation.property.is_in_figure_3());
    // A replay stops at the last event, before the check at the end of the run.
    if erased.is_none()
        && worst.is_none_or(|violation| violation.property == Property::Liveness)
        && let Some(state) = liveness::end_of_trial(why.run)
    {
        why.say(state);
        why.give_up();
        return Some(Principle::SAFETY);
    }

    let suspects = worst
        .map(|violation| violation.detail.suspects())
        .unwrap_or_default();

    let principle = match erased.or(suspects.index) {
        Some(index) => lost_entry(why, index),
        None => assumptions(why, Harm::Other),
    };

    let property = worst.map(|violation| violation.property);
    if matches!(
        property,
        Some(Property::ElectionSafety | Property::OneVotePerTerm)
    ) {
        rival_candidates(why, suspects.servers);
    }
    for server in suspects.servers.iter() {
        if world.server(server)?.is_leader() {
            elections::explain_rise_of(why, why.career(server)?.reign.as_ref()?);
        }
    }
    principle
}

/// Names the servers that voted twice in the last event's election, or else the voters of each suspect.
fn rival_candidates(why: &mut Reasoner<'_>, suspects: NodeSet) -> Option<()> {
    let term = why
        .world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Rule(_, Rule::BecomeLeader { term } | Rule::GrantVote { term, .. }) => {
                Some(term)
            }
            _ => None,
        })?;
    let ballots = why.leadership.ballots(term);

    for ballot in &ballots {
        let last = why.career(ballot.candidate)?.last.as_deref()?;
        if last.occasion == ballot.began && ballot.votes.nodes().len() > 1 {
            why.silently(|why| silence::candidacy(why, last));
        }
    }

    let everyone = why.world.servers().iter().map(Server::id).collect();
    if explain_double_votes(why, term, everyone) {
        return Some(());
    }
    for ballot in &ballots {
        if suspects.contains(ballot.candidate) {
            name_voters(why, ballot);
        }
    }
    Some(())
}

/// Names those of the `voters` that have voted for several candidates. Returns `false` if none has.
pub(super) fn explain_double_votes(why: &mut Reasoner<'_>, term: Term, voters: NodeSet) -> bool {
    let ballots = why.leadership.ballots(term);
    let mut has_double_vote = false;
    for voter in voters.iter() {
        let chosen = ballots
            .iter()
            .filter(|ballot| ballot.votes.nodes().contains(voter));
        let candidates = NodeSet::from_iter(chosen.clone().map(|ballot| ballot.candidate));
        let Some(began) = chosen.map(|ballot| ballot.began.at).min() else {
            continue;
        };
        if candidates.len() < 2 {
            continue;
        }

        has_double_vote = true;
        why.say(Reason::VotedTwice(voter, term, Several(candidates)));
        why.blame_changed_rules();

        // A crash between the two votes may have taken the first from its memory.
        if let Some(crash) = why.faults.last(FaultKind::Down(voter), why.world.now())
            && crash.began.at >= began
        {
            why.rest_on(crash);
            why.relies_on(voter, voter, why.world.now());
        }
    }
    has_double_vote
}

fn name_voters(why: &mut Reasoner<'_>, ballot: &Ballot) {
    why.say(Reason::GotVotes(
        Several(ballot.votes.nodes()),
        ballot.candidate,
        ballot.term,
    ));
    elections::wrong_votes(why, ballot);
}

pub(super) fn lost_write(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    why.follow_chain();
    why.rest_on_request(operation);
    match why.run.witness.entries_of(operation).next().flatten() {
        Some(entry) if applied_uncommitted(why, entry).is_none() => lost_entry(why, entry.index),
        Some(_) | None => assumptions(why, Harm::Other),
    }
}

/// Says how a later leader replaced the entry of a saved write. `None` if that entry was committed, or declared so.
fn applied_uncommitted(why: &mut Reasoner<'_>, entry: OperationEntry) -> Option<()> {
    let OperationEntry {
        node, index, term, ..
    } = entry;
    let heir = why
        .leadership
        .reign_in(why.run.witness.committed_term(index)?)?;
    if heir.term <= term
        || why.run.witness.is_committed(index, term)
        || !why.say_of_changed_rule(Reason::AppliedUncommitted(node, index, heir.leader))
    {
        return None;
    }

    logs::kept_from_heir(why, node, index, entry.at, heir);
    elections::explain_rise_of(why, heir);
    Some(())
}

/// Says how an entry was committed, and how a leader without it could be elected all the same.
fn lost_entry(why: &mut Reasoner<'_>, index: LogIndex) -> Option<Principle> {
    let witness = why.run.witness;
    let Some((commit, term)) = witness.commit(index).zip(witness.committed_term(index)) else {
        return assumptions(why, Harm::Other);
    };
    let principle = assumptions(why, Harm::LostEntry(term, index));

    let holders = commit.on.unwrap_or_default();
    let wiped = wiped_servers(why, Harm::LostEntry(term, index));
    let wiped = wiped.intersection(holders).iter().filter(|&holder| {
        let wipe = why.backlog(holder).wipe();
        wipe.is_some_and(|wipe| wipe.had >= (term, index))
    });
    let wiped = NodeSet::from_iter(wiped);
    for server in wiped.iter() {
        why.say(Reason::LostCopy(server, index, holders.len()));
    }

    let appended = logs::explain_origin_of(why, commit.leader, index, term);
    let heir = first_leader_without(why, index, term, commit.term);
    if wiped.is_empty() && !holders.is_empty() && heir.is_some() {
        why.say(Reason::Declared(commit.leader, index, Several(holders)));
    }
    if wiped.is_empty() {
        wrong_commit(why, commit, index, term);
    }

    // A changed rule may have counted a copy that was only in memory.
    for holder in holders.iter() {
        logs::explain_lost_unwritten(why, holder, index, why.since(appended.unwrap_or(commit.at)));
    }

    if let Some(heir) = heir
        && let Some(rise) = &heir.rise
    {
        let voters = rise.ballot.votes.nodes();
        if wiped.is_empty() {
            name_voters(why, &rise.ballot);
        }
        if !holders.is_empty() && voters.intersection(holders).is_empty() {
            why.say(Reason::NoSharedServer(heir.leader, index));
        }
        for voter in voters.intersection(wiped).iter() {
            let wipe = why.backlog(voter).wipe();
            if voter != heir.leader && wipe.is_some_and(|wipe| wipe.occasion.at <= heir.won.at) {
                why.say(Reason::VotedWithout(voter, heir.leader, index));
            }
        }

        // The heir never had the entry, unless its own disk was wiped.
        let period = Period::new(appended.unwrap_or(commit.at), commit.at);
        let without = NodeSet::from(heir.leader).difference(holders);
        why.silently(|why| lag::explain_kept_from(why, commit.leader, without, period));
        elections::explain_rise_of(why, heir);
        why.relies_on(heir.leader, voters, heir.won.at);
    }
    principle
}

fn first_leader_without<'a>(
    why: &Reasoner<'a>,
    index: LogIndex,
    term: Term,
    after: Term,
) -> Option<&'a Reign> {
    let later = why.leadership.reigns().filter(|reign| reign.term > after);
    let lacking = later.filter(|reign| {
        let leader = why.world.server(reign.leader);
        leader.is_some_and(|leader| !leader.log().covers(index, term))
    });
    lacking.min_by_key(|reign| reign.term)
}

/// Says which of Raft's conditions an earlier commit did not meet.
fn wrong_commit(why: &mut Reasoner<'_>, commit: Commit, index: LogIndex, term: Term) {
    // After a membership change, the voters of that time are not known.
    let voters = newest_configuration(why.world);
    if let Some(holders) = commit.on
        && voters.electorate() == why.world.config().nodes
        && !Count::new(holders, voters).is_majority()
    {
        why.say_of_changed_rule(Reason::CommittedWithFew(commit.leader, index));
    }
    if commit.index == index && term < commit.term {
        why.say_of_changed_rule(Reason::CommittedEarlierTerm(commit.leader, index, term));
    }
}

pub(super) fn wrong_result(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    why.follow_chain();
    let read = why.world.operation(operation)?;
    why.rest_on_request(operation);

    let write = missed_write(read, why.run).or_else(|| unapplied_write(read, why.run));
    let mut missed = write.map(|write| (read, write));
    if let Linearizability::Broken(misfit) = why.run.monitor.linearizability()
        && misfit.operation == operation
        && let Some(disproof) = misfit.detail.disproof()
    {
        why.say(Reason::Disproved(InWords(disproof.clone())));
        missed = missed.or_else(|| lagging_read(why, disproof));
    }

    match missed {
        Some((read, write)) => missed_by_read(why, read, write),
        None if why.run.monitor.stale_reads().contains(&operation) => {
            let server = read.answered_by.or(read.asked_of)?;
            assumptions(
                why,
                Harm::StaleReply(server, Period::new(read.asked, read.ended?)),
            )
        }
        None => assumptions(why, Harm::ConflictingReplies),
    }
}

/// A read of the disproof, and a write that an earlier reply had shown, but that the read's server had not applied. The
/// last reply may well be the right one.
fn lagging_read<'a>(
    why: &Reasoner<'a>,
    disproof: &Disproof,
) -> Option<(&'a OperationRecord, &'a OperationRecord)> {
    disproof.precedences().iter().find_map(|step| {
        let read = why.world.operation(step.began.number)?;
        let write = why.world.operation(step.write.as_ref()?.number)?;
        (read.operation.is_read() && had_not_applied(read, write, why.run)).then_some((read, write))
    })
}

fn missed_by_read(
    why: &mut Reasoner<'_>,
    read: &OperationRecord,
    write: &OperationRecord,
) -> Option<Principle> {
    let server = read.answered_by.or(read.asked_of)?;
    why.rest_on_request(read.number);
    if ClientKnowledge::of(write, why.run) == ClientKnowledge::SavedButLost {
        why.say(Reason::WriteWasLost(
            WriteName::of(&write.operation),
            write.number,
        ));
        return lost_write(why, write.number);
    }

    let period = Period::new(write.asked, read.ended?);
    let principle = assumptions(why, Harm::StaleReply(server, period));
    why.rest_on_request(write.number);
    why.relies_on(server, server, period.end);
    if stale_state(why, read, write).is_none() {
        why.admit_gap();
    }
    let has_changed_rule = principle == Some(Principle::SAFETY);
    if has_changed_rule && clients::explain_handed_over_lease(why, server, period.end) {
        return Some(Principle::LEASE);
    }
    principle
}

/// Says why the state of the server that replied to a read did not have a write.
fn stale_state(
    why: &mut Reasoner<'_>,
    read: &OperationRecord,
    write: &OperationRecord,
) -> Option<()> {
    let server = read.answered_by?;
    let replier = why.run.chronicle.replier(read.number, why.world)?;
    let entry = why.run.witness.entries_of(write.number).next()??;
    let commit = why.run.witness.commit(entry.index)?;
    let name = WriteName::of(&write.operation);

    if let Some(term) = replier.led.filter(|&term| term < entry.term) {
        why.say(Reason::StillLed(server, term, read.number));
    }

    if replier.end < (entry.term, entry.index) {
        why.say(Reason::MissedWrite(server, name, read.number));
        // A wipe is among the broken assumptions.
        let wipe = why.backlog(server).wipe();
        if wipe.is_none_or(|wipe| wipe.had < (entry.term, entry.index)) {
            let period = Period::new(entry.at, commit.at);
            if !silence::explain_was_removed(why, server, entry.node, commit.at) {
                lag::explain_kept_from(why, entry.node, server.into(), period);
            }
        }
    } else if replier.commit_index < entry.index {
        why.say(Reason::UnawareOfCommit(server, name, read.number));
        unaware(why, read, replier, entry, commit)?;
    }
    Some(())
}

/// Says why a server that stored an entry did not know of its commit when it served a read.
fn unaware(
    why: &mut Reasoner<'_>,
    read: &OperationRecord,
    replier: Replier,
    entry: OperationEntry,
    commit: Commit,
) -> Option<()> {
    let server = read.answered_by?;
    let end = read.ended?;
    let reign = replier.led.and_then(|term| why.leadership.reign_in(term));

    match replier.forgotten {
        Some(forgotten) if forgotten.index >= entry.index => {
            why.say(Reason::ForgotCommitIndex(server));
            why.rest_on_crash(server, forgotten.crash);
        }
        _ if silence::explain_was_removed(why, server, commit.leader, end) => {}
        _ => {
            let period = Period::new(commit.at, reign.map_or(end, |reign| reign.won.at));
            blame::name(why, MessageRoute::one_way(commit.leader, server, period));
        }
    }

    if let Some(reign) = reign {
        elections::explain_rise_of(why, reign);
        if replier.committed_term < replier.led && why.world.config().raft.reads != ReadMode::Local
        {
            why.say_of_changed_rule(Reason::RepliedEarly(server, read.number));
        }
    }
    Some(())
}

/// The servers whose wipes can have done this harm.
fn wiped_servers(why: &Reasoner<'_>, harm: Harm) -> NodeSet {
    let all = why
        .world
        .servers()
        .iter()
        .filter(|server| server.was_wiped());
    let all = NodeSet::from_iter(all.map(Server::id));
    let unrepaired = why.run.chronicle.unrepaired(why.world);
    let those = |is_such: &dyn Fn(NodeId, EmptyDisk) -> bool| -> NodeSet {
        let has_such_wipe = |id| why.backlog(id).wipe().is_some_and(|wipe| is_such(id, wipe));
        all.iter().filter(|&id| has_such_wipe(id)).collect()
    };

    let guilty = match harm {
        Harm::LostEntry(term, index) => those(&|id, wipe| {
            let has_entry = why
                .world
                .server(id)
                .is_some_and(|server| server.keeps(index, term));
            wipe.had >= (term, index) && !has_entry
        }),
        Harm::StaleReply(server, period) => those(&|id, wipe| {
            id == server && wipe.made_up.is_none_or(|made_up| made_up > period.end)
        }),
        Harm::ConflictingReplies | Harm::Other => unrepaired,
    };

    // Where nothing else is broken, a wipe must have done it in another way.
    let others = BrokenAssumption::all(why.run, harm.concerns_reads());
    match others[..] {
        [BrokenAssumption::WipedDisk(servers)] if guilty.is_empty() => servers.0,
        _ => guilty,
    }
}

/// Lists every broken assumption that can have done this harm.
fn assumptions(why: &mut Reasoner<'_>, harm: Harm) -> Option<Principle> {
    let mut broken = BrokenAssumption::all(why.run, harm.concerns_reads());
    broken.retain(|assumption| !matches!(assumption, BrokenAssumption::WipedDisk(_)));
    let wiped = wiped_servers(why, harm);
    if !wiped.is_empty() {
        broken.insert(0, BrokenAssumption::WipedDisk(Several(wiped)));
    }

    if broken.len() > 1 {
        why.say(Reason::SeveralBroken);
    }
    let mut principle = None;
    for assumption in &broken {
        principle = name_assumption(why, assumption, harm);
    }

    if broken.len() > 1 {
        Some(Principle::SAFETY)
    } else {
        principle
    }
}

fn name_assumption(
    why: &mut Reasoner<'_>,
    assumption: &BrokenAssumption,
    harm: Harm,
) -> Option<Principle> {
    Some(match (assumption, harm) {
        (&BrokenAssumption::WipedDisk(servers), _) => {
            why.say(Reason::DiskLost(servers));
            for server in servers.0.iter() {
                rest_on_wipe(why, server, why.backlog(server).wipe()?.occasion);
            }
            Principle::DISKS
        }
        (BrokenAssumption::ChangedRule(_), _) => {
            why.say(Reason::RulesChanged);
            if !why.blame_changed_rules() {
                why.setting(CauseNote::ChangedRules(RuleTitles(
                    why.world.config().raft.policy,
                )));
            }
            Principle::SAFETY
        }
        (BrokenAssumption::ImpossibleStart, _) => {
            why.say(Reason::ImpossibleStart);
            why.setting(CauseNote::StartingLogs);
            Principle::SAFETY
        }
        (BrokenAssumption::LocalReads, Harm::StaleReply(server, _)) => {
            why.say(Reason::LocalRead(server));
            why.setting(CauseNote::LocalReads);
            Principle::FOLLOWER_READ
        }
        (BrokenAssumption::Clocks, Harm::StaleReply(server, period)) => {
            why.say(Reason::ClocksApart);
            why.setting(CauseNote::Leases);
            stretched_lease(why, server, period);
            Principle::LEASE
        }
        (BrokenAssumption::LocalReads, Harm::ConflictingReplies) => {
            why.say(Reason::AllReadLocally);
            why.setting(CauseNote::LocalReads);
            Principle::FOLLOWER_READ
        }
        (BrokenAssumption::Clocks, Harm::ConflictingReplies) => {
            why.say(Reason::ClocksApart);
            why.setting(CauseNote::Leases);
            why.admit_gap();
            Principle::LEASE
        }
        (BrokenAssumption::LocalReads | BrokenAssumption::Clocks, _) => return None,
    })
}

/// Names the clock that made a lease last too long, or else those that ended the voters' promises too early.
fn stretched_lease(why: &mut Reasoner<'_>, server: NodeId, period: Period) {
    let reign = why.career(server).and_then(|career| career.reign.as_ref());
    let rival = reign.and_then(|reign| reign.rival.as_ref());
    let start = rival.map_or(period.start, |rival| rival.candidacy.silent_since);
    let lease = Period::new(start, period.end);
    if silence::explain_clock(why, server, lease, |rate| rate < ClockRate::TRUE) {
        return;
    }

    let everyone = why.world.servers().iter().map(Server::id).collect();
    let voters = rival.map_or(everyone, |rival| rival.ballot.votes.nodes());
    let promises = Period::new(start, rival.map_or(period.end, |rival| rival.won.at));
    let mut is_explained = false;
    for voter in voters.iter() {
        is_explained |= silence::explain_clock(why, voter, promises, |rate| rate > ClockRate::TRUE);
    }
    if !is_explained {
        why.admit_gap();
    }
}
