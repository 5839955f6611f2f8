//! Answers the questions about elections and leaders.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Role, Rule, Term, Time, VoteRefusal};
use flotilla_simulator::check::Count;
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::{ClockRate, Server};

use super::reasoner::Reasoner;
use super::silence::{self, candidacy, earlier_candidacy, explain_ended_reign, vacancy};
use super::{Description, blame, damage, lag, logs, members};
use crate::facts::{
    BlamedFaults, ElectionStanding, Leaders, MessageRoute, MissingVotesCause, NoWinnerCause,
    RefusalGround, best_team, dividing_faults, hopeless_wait, is_stranded, missed_voters,
    punctual_voters, reach, removed_but_running, running_learners, running_servers, team,
    without_faults,
};
use crate::observed::majority::{log_end, newest_configuration};
use crate::observed::{
    Ballot, Candidacy, FaultKind, Period, Reign, ReignEnd, Rise, is_slow, rules_of,
};
use crate::state::has_guarantees;
use crate::wording::{CauseNote, InWords, Principle, Reason, RuleTitles, Several, Share};

pub(super) fn no_leader(why: &mut Reasoner<'_>) -> Option<Principle> {
    why.follow_chain();
    let world = why.world;
    let reign = why.leadership.latest_reign();
    match reign {
        Some(reign) => {
            explain_ended_reign(why, reign, None);
            silence::ground_of_step_down(why, reign);
        }
        None => why.say(Reason::NoLeaderYet),
    }
    if world.has_manual_timeouts() {
        why.rest_on_last(FaultKind::ManualTimeouts, world.now());
    }

    if let Leaders::NobodyCan(NoWinnerCause::Outdated { connected, ahead }) = Leaders::of(world) {
        return deadlock(why, connected, ahead);
    }
    if let Some(principle) = no_majority(why) {
        return Some(principle);
    }

    // A server that is cut off raises its term, and hinders nobody.
    let (server, team) = best_team(running_servers(world), world)?;
    if !explain_late_votes(why, server) {
        if let Some(reign) = reign {
            earlier_setbacks(why, reign, server.id(), team);
        }

        let voters = team.nodes().iter().filter_map(|id| world.server(id));
        let term = voters.map(|voter| voter.hard_state().current_term).max()?;
        let has_failed = why.failed_terms.get(term).is_some() || has_stopped_winner(why, term);
        failed_election(
            why,
            server.id(),
            if has_failed { term.next() } else { term },
            reign,
        );

        // These delays let some elections fail, although a lucky one can succeed.
        let sure = team.with_nodes(punctual_voters(server, world));
        if !sure.is_quorum() {
            blame::name_deciding(why, present_election(why, server, team), team);
        }

        // The silent voters could have decided it.
        if let Some(ElectionStanding::Split(candidates)) = why.failed_terms.get(term) {
            let ballots = why.leadership.ballots(term);
            let rivals = ballots
                .iter()
                .filter(|ballot| candidates.contains(ballot.candidate));
            let voted = rivals.flat_map(|ballot| ballot.arrived.iter());
            let poll = MessageRoute::poll(server.id(), team.others(), why.now())
                .answered_by(voted.collect());
            BlamedFaults::on(why.run, poll).barriers().name(why);
        }
    }
    Some(Principle::TIMEOUT)
}

/// Says who voted for whom, and then why there were several candidates.
pub(super) fn split_vote(
    why: &mut Reasoner<'_>,
    term: Term,
    candidates: NodeSet,
) -> Option<Principle> {
    why.say(Reason::SplitVote(term, Several(candidates)));
    if why.world.config().raft.policy.is_correct() {
        why.say(Reason::VotedForThemselves(Several(candidates), term));
    }
    for ballot in why.leadership.ballots(term) {
        let voters = ballot.votes.nodes().difference(ballot.candidate.into());
        if !voters.is_empty() {
            why.say(Reason::Supported(Several(voters), ballot.candidate, term));
        }
    }

    // A leader of an earlier term may be left in a minority.
    if why.world.leader().is_some() {
        failed_election(why, candidates.iter().next()?, term.next(), None);
    } else {
        no_leader(why)?;
    }
    Some(Principle::ELECTION)
}

/// Says what has spoilt the elections since a reign ended: a time in which nobody in the team had a majority, lost
/// messages, and a removed server that raised the term.
fn earlier_setbacks(why: &mut Reasoner<'_>, reign: &Reign, server: NodeId, team: Count) {
    let Some((left, _)) = reign.end else {
        return;
    };

    let period = why.since(left.at);
    let votes = team.with_nodes(NodeSet::EMPTY);
    let outage_end = |&id: &NodeId| blame::last_outage(why, id, votes, period).map(|(end, _)| end);
    if let Some(least_hindered) = team.nodes().iter().min_by_key(outage_end) {
        blame::name_last_outage(why, least_hindered, votes, period);
    }

    let voters = team.nodes();
    if voters
        .iter()
        .all(|id| !team.with_nodes(without_faults(id, why.world)).is_quorum())
    {
        BlamedFaults::on(why.run, MessageRoute::poll(server, voters, period))
            .only(|fault| matches!(fault.kind, FaultKind::LossyLink(..)))
            .name(why);
    }

    // A leader that has crashed no longer knows that the removal is committed.
    let servers = why.world.servers().iter();
    if let Some(disruption) = why.leadership.disruption()
        && !team.of().members().contains(disruption.outsider)
        && let Some(best_informed) = servers.max_by_key(|server| server.commit_index())
        && silence::explain_was_removed(why, disruption.outsider, best_informed.id(), disruption.at)
    {
        why.say(Reason::RaisedTerm(disruption.outsider, disruption.term));
    }
}

/// `true` if a candidate was given enough votes, but is down or paused.
fn has_stopped_winner(why: &Reasoner<'_>, term: Term) -> bool {
    let running = NodeSet::from_iter(running_servers(why.world).map(Server::id));
    let ballots = why.leadership.ballots(term);
    ballots
        .iter()
        .any(|ballot| ballot.votes.is_quorum() && !running.contains(ballot.candidate))
}

/// Says why the `connected` servers are behind, and what keeps the servers `ahead` from a majority.
fn deadlock(why: &mut Reasoner<'_>, connected: NodeSet, ahead: NodeSet) -> Option<Principle> {
    let world = why.world;
    why.say(Reason::OnlyOutdatedConnected(
        Several(connected),
        Several(ahead),
    ));

    let voter = ahead
        .iter()
        .filter_map(|id| world.server(id))
        .max_by_key(|voter| log_end(voter))?;
    for server in connected.iter().filter_map(|id| world.server(id)) {
        why.only_faults(|why| {
            lag::lack(why, server.id(), log_end(server), voter.log().last_term())
        });
    }

    let mut others = newest_configuration(world)
        .electorate()
        .difference(connected);
    for id in ahead.iter() {
        blame::name(why, MessageRoute::poll(id, others, why.now()));
        others.remove(id);
    }
    Some(Principle::UP_TO_DATE)
}

/// Names the disks and links that keep a candidate's votes from arriving in time. Returns `false` if they can arrive.
fn explain_late_votes(why: &mut Reasoner<'_>, candidate: &Server) -> bool {
    let Some(
        cause @ (MissingVotesCause::Log(_)
        | MissingVotesCause::OwnDisk
        | MissingVotesCause::Disks
        | MissingVotesCause::Latency),
    ) = MissingVotesCause::of(candidate, false, why.world)
    else {
        return false;
    };

    let voters = reach(candidate, why.world);
    let is_named = blame::name_deciding(why, present_election(why, candidate, voters), voters);
    if is_named
        && !why.has_said(|reason| matches!(reason, Reason::TooLate(..)))
        && let Some((wait, timeout)) = hopeless_wait(candidate, why.world)
    {
        why.say(Reason::TooLate(
            candidate.id(),
            InWords(wait),
            InWords(timeout),
        ));
    }
    if matches!(cause, MissingVotesCause::OwnDisk | MissingVotesCause::Disks) {
        why.say(Reason::VotesWaitForDisk);
    }
    is_named
}

fn present_election(why: &Reasoner<'_>, candidate: &Server, voters: Count) -> MessageRoute {
    let timeout = candidate.raft().election_timeout.high();
    MessageRoute::election(candidate.id(), voters.of().electorate(), why.now(), timeout)
}

/// `None` if some server can work with a majority.
pub(super) fn no_majority(why: &mut Reasoner<'_>) -> Option<Principle> {
    let voters = match best_team(running_servers(why.world), why.world) {
        Some((_, team)) if team.is_quorum() => return None,
        // A learner has no use for a majority.
        Some((server, team)) if running_learners(why.world).contains(server.id()) => {
            let stopped = MessageRoute::at_servers(team.of().electorate(), why.now());
            why.without_causes(|why| blame::name(why, stopped));
            without_vote(why, server.id(), team);
            team.of().electorate()
        }
        Some((server, team)) => {
            too_few_anywhere(why, server.id(), team);
            team.of().electorate()
        }
        None => {
            let voters = newest_configuration(why.world).electorate();
            let stopped = MessageRoute::at_servers(voters, why.now());
            why.without_causes(|why| blame::name(why, stopped));
            voters
        }
    };

    for fault in dividing_faults(voters, why.run) {
        why.rest_on(fault);
    }
    Some(Principle::MAJORITY)
}

/// Says what keeps the others from replacing a paused leader, if anything does.
pub(super) fn no_successor(why: &mut Reasoner<'_>, leader: NodeId) {
    if why
        .world
        .server(leader)
        .is_some_and(|server| server.is_leader() && server.is_paused())
    {
        no_majority(why);
    }
}

/// Names each group of voters, and those that have stopped.
fn too_few_anywhere(why: &mut Reasoner<'_>, server: NodeId, best: Count) {
    let world = why.world;
    let voters = best.of().electorate();
    let mut groups = Vec::new();
    for voter in running_servers(world) {
        let group = team(voter, world).intersection(voters);
        if group.contains(voter.id()) && !groups.contains(&group) {
            groups.push(group);
        }
    }
    let at_missing = MessageRoute::at_servers(missed_voters(best), why.now());
    let stopped = BlamedFaults::on(why.run, at_missing).barriers();
    if groups.len() < 2 {
        return say_too_few(why, stopped, server, best, None);
    }

    let missing = absences(why, server, best);
    let members = NodeSet::from_iter(groups.iter().flat_map(|group| group.iter()));
    let are_apart = members.len() == groups.iter().map(|group| group.len()).sum::<usize>();
    if are_apart
        && groups
            .iter()
            .all(|&group| !best.with_nodes(group).is_majority())
    {
        why.say(Reason::NoGroupIsEnough(
            InWords(groups.clone()),
            Share(best),
        ));
        why.silently(|why| say_too_few(why, missing, server, best, None));
    } else {
        say_too_few(why, missing, server, best, None);
    }
    why.without_causes(|why| stopped.name(why));
}

/// Says that a server's team is no quorum, and what keeps the other voters out of it. The count includes those that
/// have confirmed the `awaited` entry.
pub(super) fn too_few(
    why: &mut Reasoner<'_>,
    server: NodeId,
    count: Count,
    awaited: Option<LogIndex>,
) {
    let barriers = absences(why, server, count);
    say_too_few(why, barriers.clone(), server, count, awaited);
    why.silently(|why| barriers.deciding(count, why.run).name(why));
}

fn absences<'a>(why: &Reasoner<'a>, server: NodeId, count: Count) -> BlamedFaults<'a> {
    let missing = MessageRoute::poll(server, missed_voters(count), why.now());
    BlamedFaults::against(count, why.run, missing)
}

/// Accounts for every missing voter, although fewer may be enough to prevent a quorum. So no fault becomes a cause here.
fn say_too_few(
    why: &mut Reasoner<'_>,
    barriers: BlamedFaults<'_>,
    server: NodeId,
    count: Count,
    awaited: Option<LogIndex>,
) {
    let world = why.world;
    why.say(Reason::TooFew(
        server,
        Share(count),
        awaited.unwrap_or_default(),
    ));
    let reached = world
        .server(server)
        .map_or(NodeSet::EMPTY, |server| team(server, world));
    let gone = count.nodes().difference(reached);
    if let Some(index) = awaited
        && !gone.is_empty()
    {
        why.say(Reason::HadConfirmed(Several(gone), index, server));
    }

    let crashed_behind_cut = barriers.down_behind_cuts(world);
    why.without_causes(|why| barriers.name(why));
    // Such a crash is no cause, but without a word about it, healing would seem to help.
    if !crashed_behind_cut.is_empty() {
        why.say(Reason::DownToo(Several(crashed_behind_cut)));
    }

    without_vote(why, server, count);

    if count.is_majority() {
        why.say(Reason::MajorityTooFew);
        why.setting(CauseNote::ChangedRules(RuleTitles(
            world.config().raft.policy,
        )));
    }
}

/// Says why these servers run, and still do not count.
pub(super) fn say_uncounted(why: &mut Reasoner<'_>, servers: NodeSet) {
    let learners = running_learners(why.world).intersection(servers);
    if !learners.is_empty() {
        why.say(Reason::UpButLearners(Several(learners)));
    }
    let removed = removed_but_running(why.world).intersection(servers);
    if !removed.is_empty() {
        why.say(Reason::UpButRemoved(Several(removed)));
    }
}

/// Accounts for the members of a server's team that have no vote.
fn without_vote(why: &mut Reasoner<'_>, server: NodeId, count: Count) {
    let world = why.world;
    let reached = world
        .server(server)
        .map_or(NodeSet::EMPTY, |server| team(server, world));
    say_uncounted(why, reached.difference(count.of().electorate()));

    // A membership change has a part if the team would do among the first voters.
    let first = world.config().nodes;
    if 2 * first.intersection(reached).len() > first.len() {
        let voters = count.of().voters();
        let changed = first.union(voters).difference(first.intersection(voters));
        for id in changed.iter() {
            why.rest_on_last(FaultKind::Membership(id), world.now());
        }
        members::explain_promoted_unheard(why, server, count.others().difference(first));
    }
}

pub(super) fn election(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    let last = why.career(server)?.last.as_deref()?;
    for rule in rules_of(server, why.world) {
        if let Rule::CountPreVote { votes, of, .. } = *rule
            && of.0.is_quorum(votes)
        {
            why.say(Reason::PreVotesGranted(
                server,
                Share(Count::new(votes, of.0)),
            ));
        }
    }
    candidacy(why, last);
    if last.told_by.is_some() {
        return Some(Principle::TRANSFER);
    }

    // Where nobody can win, all elections fail for the same reason.
    if matches!(
        Leaders::of(why.world),
        Leaders::NobodyCan(NoWinnerCause::TooSlow(_))
    ) {
        rest_on_leaders_crash(why, last);
        explain_late_votes(why, why.world.server(server)?);
    } else if !last.occasion.is_by_action() && last.followed.is_none() {
        previous_election(why, last);
    }
    if !why
        .world
        .configuration_of(why.world.server(server)?)
        .is_voter(server)
    {
        why.rest_on_last(FaultKind::Membership(server), why.world.now());
        return Some(Principle::REMOVED_LEADER);
    }
    Some(pre_vote(why, server).unwrap_or(Principle::TIMEOUT))
}

/// Says why the election before a candidacy had failed.
fn previous_election(why: &mut Reasoner<'_>, last: &Candidacy) {
    // A timer that ran too fast has not waited for the result.
    if why.has_said(|reason| matches!(reason, Reason::Clock(server, ..) if *server == last.server))
    {
        return;
    }

    // Beside a leader that can still work, a candidate fails because it does not hear that leader.
    let reign = last.reign.as_ref();
    let leader = reign.filter(|reign| reign.end.is_none());
    let leader = leader.and_then(|reign| why.world.server(reign.leader));
    if let Some(leader) = leader
        && !leader.is_paused()
        && !is_stranded(why.world, leader)
    {
        let heartbeats = MessageRoute::one_way(leader.id(), last.server, last.timer);
        BlamedFaults::on(why.run, heartbeats)
            .only(|fault| !matches!(fault.kind, FaultKind::SlowLink(..)))
            .name(why);
        return;
    }

    // A refusal has its own question.
    let explain = |why: &mut Reasoner<'_>| failed_election(why, last.server, last.term, reign);
    match why.failed_terms.get(Term(last.term.0.saturating_sub(1))) {
        Some(ElectionStanding::Refused { .. }) => why.silently(explain),
        _ => explain(why),
    };
}

/// A leader's crash has made hopeless elections necessary, unless an earlier fault had silenced that leader.
fn rest_on_leaders_crash(why: &mut Reasoner<'_>, last: &Candidacy) {
    if let Some(reign) = &last.reign
        && matches!(reign.end, Some((_, ReignEnd::Crash)))
    {
        let period = why.since(last.silent_since);
        let silence = MessageRoute::one_way(reign.leader, last.server, period);
        let barriers = BlamedFaults::on(why.run, silence).barriers().foremost();
        why.silently(|why| barriers.name(why));
    }
}

pub(super) fn late_election(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    let last = why.career(server)?.last.as_deref()?;
    candidacy(why, last);
    rest_on_leaders_crash(why, last);
    if !explain_late_votes(why, why.world.server(server)?)
        && !silence::explain_clock(why, server, why.now(), |rate| rate > ClockRate::TRUE)
    {
        why.give_up();
    }
    Some(Principle::TIMEOUT)
}

pub(super) fn cannot_win(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let server = why.world.server(id)?;
    too_few(
        why,
        id,
        Count::new(team(server, why.world), why.world.configuration_of(server)),
        None,
    );
    Some(pre_vote(why, id).unwrap_or(Principle::MAJORITY))
}

fn pre_vote(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    let Role::PreCandidate { .. } = why.world.server(server)?.node()?.role() else {
        return None;
    };

    // A server that may have been removed asks first in any case.
    if why.world.server(server)?.raft().pre_vote {
        why.setting(CauseNote::PreVoteOn);
    }
    Some(Principle::PRE_VOTE)
}

pub(super) fn win(why: &mut Reasoner<'_>, server: NodeId, term: Term) -> Option<Principle> {
    let counted = rules_of(server, why.world)
        .rev()
        .find_map(|rule| match *rule {
            Rule::CountVote { votes, of, .. } => Some(Count::new(votes, of.0)),
            _ => None,
        });
    match counted {
        Some(votes) if repeated_voters(why, server, term).is_empty() => {
            why.say(Reason::Votes(server, Share(votes)))
        }
        _ => {
            why.say(Reason::RulesChanged);
            why.blame_changed_rules();
        }
    }

    let rise = why.career(server)?.reign.as_ref()?.rise.as_ref()?;
    wrong_votes(why, &rise.ballot);
    damage::explain_double_votes(why, term, rise.ballot.votes.nodes());

    vacancy(why, &rise.candidacy);
    regained_majority(why, rise);

    let has_outdated_leader = why
        .world
        .servers()
        .iter()
        .any(|other| other.is_leader() && other.hard_state().current_term < term);
    Some(if has_outdated_leader && has_guarantees(why.run) {
        Principle::TWO_LEADERS
    } else {
        Principle::ELECTION
    })
}

/// Says how the leader came into office, and why it can do without the `absent` servers.
pub(super) fn leads(why: &mut Reasoner<'_>, id: NodeId, absent: NodeSet) -> Option<Principle> {
    let world = why.world;
    let leader = world.server(id)?;
    let reign = why.career(id)?.reign.as_ref()?;
    why.say(Reason::Votes(
        id,
        Share(why.run.witness.election(id)?.votes),
    ));
    explain_rise_of(why, reign);
    if let Some(rise) = &reign.rise
        && rise.candidacy.reign.is_some()
    {
        why.silently(|why| vacancy(why, &rise.candidacy));
    }
    if absent.is_empty() {
        return Some(Principle::ELECTION);
    }

    // These faults may have begun long after the election, so they are no causes.
    let members = world.configuration_of(leader).members();
    let uncounted = members.difference(team(leader, world)).difference(absent);
    why.say_each(Description::of_present_faults(id, absent, why.run));
    why.say_each(Description::of_present_faults(id, uncounted, why.run));

    let policy = world.config().raft.policy;
    let team = Count::of_copies(team(leader, world), world.configuration_of(leader), policy);
    why.say(Reason::HasMajority(id, Share(team)));

    let mut others = absent.iter().filter_map(|other| world.server(other));
    Some(
        if others.any(Server::is_leader) && has_guarantees(why.run) {
            Principle::TWO_LEADERS
        } else {
            Principle::MAJORITY
        },
    )
}

/// The voters that a changed rule has counted more than once.
fn repeated_voters(why: &Reasoner<'_>, candidate: NodeId, term: Term) -> NodeSet {
    let election = why.run.witness.election(candidate);
    let election = election.filter(|election| election.term == term);
    election.map_or(NodeSet::EMPTY, |election| election.repeated)
}

/// Says what a changed rule has let happen in an election that was won.
pub(super) fn wrong_votes(why: &mut Reasoner<'_>, ballot: &Ballot) {
    let repeated = repeated_voters(why, ballot.candidate, ballot.term);
    if !repeated.is_empty() {
        why.say_of_changed_rule(Reason::CountedTwice(ballot.candidate, Several(repeated)));
    }
    let has_won = why
        .leadership
        .reign_in(ballot.term)
        .is_some_and(|reign| reign.leader == ballot.candidate);
    if has_won && !ballot.votes.is_majority() {
        why.say_of_changed_rule(Reason::WonWithFew(ballot.candidate, ballot.term));
    }
    if !ballot.despite_log.is_empty() {
        let voters = Several(ballot.despite_log);
        why.say_of_changed_rule(Reason::VotedDespiteLog(voters, ballot.candidate));
    }
}

/// Adds the faults that left the winner without a majority since it last heard a leader, and the ends of those faults.
fn regained_majority(why: &mut Reasoner<'_>, rise: &Rise) {
    let candidacy = &rise.candidacy;
    // Such an election needed no silence before it.
    if candidacy.told_by.is_some() || candidacy.occasion.is_by_action() {
        return;
    }

    let period = Period::new(candidacy.silent_since, rise.won.at);
    let votes = rise.ballot.votes.with_nodes(rise.ballot.arrived);
    blame::name_last_outage(why, candidacy.server, votes, period);
}

pub(super) fn step_down(why: &mut Reasoner<'_>, server: NodeId) -> Option<Principle> {
    abdication(why, why.career(server)?.reign.as_ref()?)
}

pub(super) fn deposal(why: &mut Reasoner<'_>, term: Term) -> Option<Principle> {
    abdication(why, why.leadership.reign_in(term)?)
}

pub(super) fn abdication(why: &mut Reasoner<'_>, reign: &Reign) -> Option<Principle> {
    let id = reign.leader;
    let (occasion, end) = reign.end.as_ref()?;
    match *end {
        ReignEnd::HigherTerm {
            from,
            term,
            ref raised_by,
        } => {
            why.say(Reason::HigherTerm(id, reign.term, from, term));
            why.relies_on(id, from, occasion.at);

            silence::ground_of_step_down(why, reign);

            // Elections after the first successor's have made no difference.
            if let Some(rival) = &reign.rival {
                why.only_faults(|why| vacancy(why, &rival.candidacy));
                return Some(Principle::HIGHER_TERM);
            }

            let first = raised_by.as_deref()?;
            // Its row of elections may have begun under an earlier leader.
            let in_office = Period::new(reign.won.at, occasion.at);
            let heartbeats = MessageRoute::one_way(id, first.server, in_office);
            let is_by_timer = why
                .leadership
                .ballots(term)
                .iter()
                .any(|ballot| ballot.candidate == first.server && !ballot.began.is_by_action());
            if first.occasion.is_by_action() && is_by_timer {
                // The action began an earlier term. The later ones came because no heartbeat did.
                let since_action = Period::new(first.occasion.at.max(reign.won.at), occasion.at);
                if !blame::name(why, MessageRoute::one_way(id, first.server, since_action)) {
                    earlier_candidacy(why, first);
                }
            } else if first.occasion.at >= reign.won.at
                || !BlamedFaults::on(why.run, heartbeats).barriers().name(why)
            {
                why.only_faults(|why| candidacy(why, first));
            }

            // PreVote would not have stopped an election that somebody has won.
            let was_in_vain = first.term < term && why.leadership.reign_in(term).is_none();
            if was_in_vain && !why.world.server(first.server)?.raft().pre_vote {
                why.setting(CauseNote::PreVoteOff);
            }
            Some(Principle::HIGHER_TERM)
        }
        ReignEnd::HeardTooFew(heard) => {
            silence::ground_of_step_down(why, reign);
            why.setting(CauseNote::CheckQuorumOn);

            let server = why.world.server(id)?;
            let timeout = server.raft().election_timeout;
            let shortest = server.clock_rate().true_span(timeout.low());
            let since = Time(occasion.at.0.saturating_sub(shortest.as_micros()));
            let period = Period::new(since, occasion.at);
            let route = MessageRoute::round_trip(id, heard.others(), period).within(timeout.high());

            // A fast clock shortens the wait, which matters only if the replies can come at all.
            let is_named = blame::name_deciding(why, route, heard);
            let is_hasty = blame::against_quorum(why, route, heard).is_none()
                && silence::explain_clock(why, id, period, |rate| rate > ClockRate::TRUE);
            if !is_named && !is_hasty {
                why.give_up();
            }
            Some(Principle::CHECK_QUORUM)
        }
        ReignEnd::Removed => {
            why.say(Reason::RemovedItself(id));
            why.rest_on_last(FaultKind::Membership(id), occasion.at);
            Some(Principle::REMOVED_LEADER)
        }
        ReignEnd::Crash => None,
        ReignEnd::Other => {
            why.say(Reason::RulesChanged);
            why.blame_changed_rules().then_some(Principle::HIGHER_TERM)
        }
    }
}

/// Says why the term before `next` had no winner, if it came after the last leader's. Only the elections that `server`
/// could notice count.
fn failed_election(
    why: &mut Reasoner<'_>,
    server: NodeId,
    next: Term,
    last_reign: Option<&Reign>,
) -> Option<()> {
    let term = Term(next.0.checked_sub(1)?);
    if last_reign.is_some_and(|reign| reign.term >= term) || why.leadership.reign_in(term).is_some()
    {
        return None;
    }

    let mut ballots = why.leadership.ballots(term);
    ballots.retain(|ballot| {
        let began = Period::instant(ballot.began.at);
        let request = MessageRoute::round_trip(server, ballot.candidate, began);
        ballot.candidate == server
            || ballot.votes.nodes().len() > 1
            || BlamedFaults::on(why.run, request).barriers().is_empty()
    });

    let best = *ballots
        .iter()
        .max_by_key(|ballot| (ballot.votes.is_quorum(), ballot.votes.nodes().len()))?;
    let timeout = why.world.config().raft.election_timeout;

    let standing = why.failed_terms.get(term);
    if let Some(ElectionStanding::Split(candidates)) = standing {
        why.say(Reason::SplitVote(term, Several(candidates)));
        ballots = why.leadership.ballots(term);
        ballots.retain(|ballot| candidates.contains(ballot.candidate));
        late_requests(why, &ballots);
        if timeout.low() == timeout.high() {
            why.setting(CauseNote::FixedTimeouts);
        }
    } else if let Some(ElectionStanding::Refused {
        candidate,
        voters,
        ground: RefusalGround::Log,
    }) = standing
    {
        why.say(Reason::OutdatedCandidate(term, candidate, Several(voters)));
    } else {
        why.say(Reason::VotesMissing(term, best.candidate));
        missing_votes(why, &best);
    }

    for ballot in ballots {
        if let Some(choice) = ballot.choice {
            silence::chosen_timeout(why, ballot.candidate, choice);
        }
        why.moment(ballot.began, CauseNote::Campaigned(ballot.candidate, term));
    }
    Some(())
}

/// Names what kept the votes from a candidate.
fn missing_votes(why: &mut Reasoner<'_>, ballot: &Ballot) {
    let voters = ballot.votes.of().electorate();
    let awaited = voters.difference(ballot.arrived.difference(ballot.candidate.into()));
    let trip = logs::trip(why, ballot.began.at);
    let timeout = why.world.config().raft.election_timeout.high();
    let mut route = MessageRoute::election(ballot.candidate, awaited, trip, timeout);

    // If the free voters were enough, those that voted for a rival made no difference.
    let ballots = why.leadership.ballots(ballot.term);
    let rivals = ballots
        .iter()
        .filter(|one| one.candidate != ballot.candidate);
    let taken = NodeSet::from_iter(rivals.flat_map(|rival| rival.votes.nodes().iter()));
    if ballot
        .votes
        .with_nodes(voters.difference(taken))
        .is_quorum()
    {
        route = route.without(taken);
    }

    // Latencies that fit into the shortest timeout spoil no election.
    let candidate = why.world.server(ballot.candidate);
    let punctual = candidate.map_or(NodeSet::EMPTY, |one| punctual_voters(one, why.world));
    let mut faults = BlamedFaults::on(why.run, route).deciding(ballot.votes, why.run);
    faults.blamed.retain(|one| {
        !matches!(one.fault.kind, FaultKind::SlowLink(..))
            || one.fault.ended.is_some()
            || !punctual.contains(one.receiver)
    });

    let delays = faults.clone().only(|fault| !route.is_barrier(fault));
    if delays.is_empty() {
        faults.name(why);
    } else {
        // Enough voters were within reach. Nobody knows whether the others would have been in time.
        why.without_causes(|why| faults.barriers().name(why));
        delays.foremost().name(why);
    }
}

/// Names the delays and losses that gave rivals the time to become candidates, before the first one's requests arrived.
fn late_requests(why: &mut Reasoner<'_>, ballots: &[Ballot]) -> Option<()> {
    let first = ballots.iter().min_by_key(|ballot| ballot.opened)?;
    let config = why.world.config();
    let usual = [config.slowest_latency(), config.disk.sync]
        .into_iter()
        .filter(|&time| !is_slow(time, why.world));
    let due = usual.fold(first.opened, |due, time| due + time.high());
    let late = ballots.iter().filter(|ballot| ballot.opened > due);
    let late = NodeSet::from_iter(late.map(|ballot| ballot.candidate));
    if late.is_empty() {
        return None;
    }

    let sent = Period::instant(first.opened);
    for route in [
        MessageRoute::at_servers(first.candidate.into(), sent),
        MessageRoute::one_way(first.candidate, late, sent),
    ] {
        BlamedFaults::on(why.run, route)
            .only(|fault| matches!(fault.kind, FaultKind::SlowLink(..) | FaultKind::SlowDisk(_)))
            .foremost()
            .name(why);
    }

    let flight = MessageRoute::one_way(first.candidate, late, Period::new(first.opened, due));
    BlamedFaults::on(why.run, flight)
        .only(|fault| {
            matches!(
                fault.kind,
                FaultKind::LossyLink(..) | FaultKind::Dropped(..)
            )
        })
        .name(why);
    Some(())
}

pub(super) fn vote(why: &mut Reasoner<'_>, voter: NodeId, candidate: NodeId) -> Option<Principle> {
    let term = why.world.server(voter)?.hard_state().current_term;
    let ballots = why.leadership.ballots(term);
    let ballot = ballots.iter().find(|ballot| ballot.candidate == candidate);

    if ballot.is_some_and(|ballot| ballot.despite_log.contains(voter)) {
        why.say_of_changed_rule(Reason::VotedDespiteLog(voter.into(), candidate));
    } else if !damage::explain_double_votes(why, term, voter.into()) {
        why.say_by_rules(Reason::FreeVote(voter, candidate), &[Clause::VoteTerm]);
    }

    let last = why.career(candidate)?.last.as_deref()?;
    earlier_candidacy(why, last);
    Some(Principle::UP_TO_DATE)
}

pub(super) fn refusal(why: &mut Reasoner<'_>, voter: NodeId, id: NodeId) -> Option<Principle> {
    let just_now = rules_of(voter, why.world).find_map(|rule| match *rule {
        Rule::RefuseVote { to, why } | Rule::RefusePreVote { to, why } if to == id => Some(why),
        _ => None,
    });
    let refusal = just_now.or_else(|| {
        let mut refused = why.run.witness.campaign(id)?.refused.iter();
        refused
            .find(|(by, _)| *by == voter)
            .map(|&(_, refusal)| refusal)
    })?;

    for ground in Reason::grounds(voter.into(), refusal) {
        why.say(if just_now.is_some() {
            ground
        } else {
            ground.in_past()
        });
    }
    let principle = match refusal {
        VoteRefusal::LogNotUpToDate { candidate, own } if candidate < own => {
            let (own_term, _) = own;
            lag::lack(why, id, candidate, own_term);
            let ends_in_snapshot = why.world.server(voter)?.log().base() == (own.1, own_term);
            if ends_in_snapshot {
                Principle::COMPACTION
            } else {
                Principle::UP_TO_DATE
            }
        }
        _ => {
            why.blame_changed_rules();
            Principle::ELECTION
        }
    };

    // A headline about a defeat may name further voters, with other grounds.
    if just_now.is_none()
        && let Some(ElectionStanding::Refused {
            voters,
            ground: RefusalGround::Other,
            ..
        }) = ElectionStanding::of(why.world.server(id)?, why.world, why.run.witness)
    {
        for &(other, ground) in &why.run.witness.campaign(id)?.refused {
            if voters.contains(other) && ground != refusal {
                why.say_each(
                    Reason::grounds(other.into(), ground)
                        .into_iter()
                        .map(Reason::in_past),
                );
            }
        }
    }

    let last = why.career(id)?.last.as_deref()?;
    earlier_candidacy(why, last);
    why.relies_on(id, voter, why.world.now());
    Some(principle)
}

pub(super) fn failed_transfer(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    successor: NodeId,
) -> Option<Principle> {
    why.say(Reason::Transferring(leader, successor));
    let began = why.rest_on_last(FaultKind::Transfer, why.world.now())?;
    if !blame::name(
        why,
        MessageRoute::round_trip(leader, successor, why.since(began)),
    ) {
        why.give_up();
    }
    Some(Principle::TRANSFER)
}

/// The causes of a server's present role. Its own explanation describes that role.
pub(super) fn explain_state_of(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let world = why.world;
    let server = world.server(id)?;
    let now = why.now();

    why.silently(|why| {
        let is_impaired = blame::name(why, MessageRoute::at_servers(id.into(), now));
        match server.node().map(|node| node.role()) {
            Some(Role::Leader(_)) if is_stranded(world, server) => logs::no_commit(why, id, None),
            Some(Role::Leader(_)) => {
                no_successor(why, id);
                let reign = why.career(id)?.reign.as_ref()?;
                explain_rise_of(why, reign);
                if let Some(rise) = &reign.rise {
                    vacancy(why, &rise.candidacy);
                }
                Some(Principle::ELECTION)
            }
            Some(Role::Candidate { .. } | Role::PreCandidate { .. }) => election(why, id),
            Some(Role::Follower) if let Some(leader) = world.leader() => {
                blame::name(why, MessageRoute::round_trip(leader, id, now))
                    .then_some(Principle::FAULTS)
            }
            Some(Role::Follower) => no_leader(why),
            None => is_impaired.then_some(Principle::FAULTS),
        }
    })
}

/// Adds the election with which a reign began.
pub(super) fn explain_rise_of(why: &mut Reasoner<'_>, reign: &Reign) {
    why.earlier(reign.won, CauseNote::Won(reign.leader, reign.term), |why| {
        if let Some(rise) = &reign.rise {
            vacancy(why, &rise.candidacy);
            regained_majority(why, rise);
        }
    });
}
