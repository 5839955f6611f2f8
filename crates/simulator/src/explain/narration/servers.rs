//! The lines about elections and crashes.

use flotilla_raft::{NodeId, NodeSet, Role, Rule, Term, VoteRefusal};
use flotilla_text::util::joined::joined;

use super::{Sentence, members, translated};
use crate::explain::observed::dry_run::in_reach;
use crate::explain::observed::majority::{could_win, log_end, newest_configuration};
use crate::explain::observed::marks::{answering, current_leader};
use crate::explain::observed::{Count, Witness};
use crate::explain::wording::{AddedLine, Line, ServerGroup, Several};
use crate::sim::{EventKind, Happening, LossCause, Server, World};

pub(super) fn of_rule(
    node: NodeId,
    rule: &Rule,
    world: &World,
    witness: &Witness,
) -> Option<Sentence> {
    let server = world.server(node)?;
    let own_term = || server.hard_state().current_term;

    let line = match *rule {
        Rule::TakeOver { from } => Line::TakesOver(node, from),
        Rule::AbortTransfer { to } if world.leader() == Some(node) => {
            return Some(AddedLine::TransferFails(node, to).into());
        }
        Rule::StartElection { .. } if takes_over(node, world) => return None,
        // The only voter asks nobody.
        Rule::StartPreVote { .. } if is_alone(server, world) => return None,
        Rule::StartPreVote { .. } => match in_vain(server, world) {
            Some(outside @ Line::CampaignsOutside(_)) => outside,
            Some(_) => return Some(AddedLine::AsksInVain(node, own_term()).into()),
            None => Line::AsksFirst(node),
        },
        Rule::StartElection { term } => {
            in_vain(server, world).unwrap_or_else(|| campaigns(server, term, world, witness))
        }
        Rule::VoteDenied { .. } => return defeated(server, world, witness),
        Rule::BecomeLeader { term } => leads(server, term, world, witness)?,
        // A leader that was removed, or hears from too few, stops in its own term.
        Rule::StepDown { led } if own_term() > led => Line::StepsDown(node, own_term()),
        Rule::QuorumLost { .. } => Line::LosesMajority(node),
        _ => return members::of_rule(server, rule, world, witness),
    };
    Some(line.into())
}

/// `true` if the node campaigns because its leader has just told it to.
fn takes_over(node: NodeId, world: &World) -> bool {
    world.happenings().iter().any(
        |happening| matches!(happening, Happening::Rule(id, Rule::TakeOver { .. }) if *id == node),
    )
}

fn is_alone(server: &Server, world: &World) -> bool {
    world.configuration_of(server).electorate() == server.id().into()
}

fn campaigns(server: &Server, term: Term, world: &World, witness: &Witness) -> Line {
    let node = server.id();
    if is_alone(server, world) {
        return Line::CampaignsAlone(node, term);
    }

    let running = world.servers().iter().filter(|other| !other.is_paused());
    let others = running
        .filter_map(Server::node)
        .filter(|other| other.id() != node && matches!(other.role(), Role::Candidate { .. }));
    let rivals = others.clone().filter(|other| other.current_term() == term);
    let candidates = 1 + rivals.count();

    let is_first_in_term = world
        .servers()
        .iter()
        .all(|other| other.id() == node || other.hard_state().current_term < term);
    match others.max_by_key(|other| other.current_term()) {
        _ if candidates > 2 => Line::CampaignTogether(candidates, term),
        Some(rival) if rival.current_term() == term => Line::CampaignsToo(node, rival.id()),
        None if is_first_in_term
            && witness.late_elections().is_none()
            && !world.has_manual_timeouts() =>
        {
            Line::Campaigns(node, term)
        }
        _ => Line::CampaignsNext(node, term),
    }
}

/// The line for a candidate that cannot win, because it was removed or reaches too few voters.
fn in_vain(server: &Server, world: &World) -> Option<Line> {
    let node = server.id();
    if current_leader(world).is_some_and(|leader| is_outside(node, leader, world)) {
        return Some(Line::CampaignsOutside(node));
    }

    let reach = reach(server, world);
    if reach.is_quorum() {
        None
    } else if reach.of().is_joint() {
        Some(Line::CampaignsInVainJoint(node, translated(reach)))
    } else {
        Some(Line::CampaignsInVain(
            node,
            reach.nodes().len(),
            reach.of().voters().len(),
        ))
    }
}

/// `true` if the leader's newest configuration is committed, and lacks this server.
fn is_outside(node: NodeId, leader: &Server, world: &World) -> bool {
    let log = leader.log();
    let newest = log.configuration_at(log.last_index());
    let is_committed = newest.is_none_or(|(index, _)| index <= leader.commit_index());
    is_committed && !world.configuration_of(leader).members().contains(node)
}

fn is_candidate_behind(refusal: &VoteRefusal) -> bool {
    matches!(refusal, VoteRefusal::LogNotUpToDate { candidate, own } if candidate < own)
}

/// The line for a candidate that too many voters refuse because of its log. It hides no line about a leader.
fn defeated(server: &Server, world: &World, witness: &Witness) -> Option<Sentence> {
    let refused = witness.campaign(server.id())?.refused.iter();
    let ahead: NodeSet = refused
        .filter(|(_, why)| is_candidate_behind(why))
        .map(|&(id, _)| id)
        .collect();
    if ahead.is_empty() || world.leader().is_some() {
        return None;
    }

    let configuration = world.configuration_of(server);
    if !configuration.is_quorum(configuration.electorate().difference(ahead)) {
        return Some(Line::Defeated(server.id(), ServerGroup(ahead), ahead.len()).into());
    }

    // The voters out of reach may come back, so the election is not certainly lost.
    let reach = reach(server, world);
    let decides = reach.is_quorum() && !configuration.is_quorum(reach.nodes().difference(ahead));
    decides.then(|| AddedLine::RefusesLog(Several(ahead), server.id()).into())
}

/// The running voters that can exchange messages with a server.
pub(super) fn reach(server: &Server, world: &World) -> Count {
    Count::new(in_reach(world, server.id()), world.configuration_of(server))
}

/// The votes with which a server has just won this term.
fn winning_votes(node: NodeId, term: Term, world: &World, witness: &Witness) -> Option<Count> {
    let counted = world
        .happenings()
        .iter()
        .rev()
        .find_map(|happening| match happening {
            Happening::Rule(_, Rule::CountVote { votes, of, .. }) => Some(Count::new(*votes, of.0)),
            _ => None,
        });

    // By a wrong rule, a candidate wins with repeated votes, or at a timeout.
    match witness.election(node).filter(|won| won.term == term) {
        Some(won) if counted.is_none() || !won.repeated.is_empty() => Some(won.votes),
        _ => counted,
    }
}

fn leads(server: &Server, term: Term, world: &World, witness: &Witness) -> Option<Line> {
    let node = server.id();
    let votes = winning_votes(node, term, world, witness)?;
    if votes.of().is_joint() {
        return Some(Line::LeadsJoint(node, translated(votes), term));
    }

    let other_leaders = world
        .servers()
        .iter()
        .filter(|other| other.is_leader() && other.id() != node);
    let has_outdated_rival = match Vec::from_iter(other_leaders)[..] {
        [other] => other.hard_state().current_term < term && !is_followed(other, world),
        _ => false,
    };

    let granted = votes.nodes().len();
    let voters = votes.of().voters().len();
    Some(if has_outdated_rival && votes.is_quorum() {
        Line::LeadsToo(node, granted, voters, term)
    } else {
        Line::Leads(node, granted, voters, term)
    })
}

/// Names the messages that a crash has just taken away.
pub(super) fn unsent_messages(node: NodeId, world: &World) -> Option<AddedLine> {
    let mut kinds = Vec::new();
    let mut receivers = NodeSet::EMPTY;
    for happening in world.happenings() {
        if let Happening::Lost(head, LossCause::Unsent) = happening {
            receivers.insert(head.to);
            if !kinds.contains(&head.kind()) {
                kinds.push(head.kind());
            }
        }
    }

    (!kinds.is_empty())
        .then(|| AddedLine::CrashedUnsent(node, joined(kinds, " / "), Several(receivers)))
}

/// `true` for a leader whose messages arrive at enough servers for a commit, while too few of them can reply.
pub(crate) fn is_deaf(leader: &Server, world: &World) -> bool {
    let id = leader.id();
    let servers = world.servers();
    if servers.iter().all(|other| world.carries(other.id(), id)) {
        return false;
    }

    let listeners = running_servers(world)
        .map(Server::id)
        .filter(|&other| world.carries(id, other));
    let configuration = world.configuration_of(leader).for_commits();
    configuration.is_quorum(listeners.collect()) && !configuration.is_quorum(in_reach(world, id))
}

/// `led` is `true` if the server had the latest term among the leaders.
pub(super) fn crashed(node: NodeId, led: bool, world: &World) -> Sentence {
    if !world.servers().iter().any(Server::is_up) {
        return Line::CrashedLast(node).into();
    }

    // The other lines speak of a majority.
    let policy = world.config().raft.policy;
    if policy.has_quorums() || !policy.commits_by_majority() {
        return Line::CrashedPlain(node).into();
    }

    // The cluster goes on if some server still leads, or can be elected.
    let able = running_servers(world).filter(|server| can_go_on(server, world));
    let Some(best) = able.max_by_key(|server| (log_end(server), team(server, world).len())) else {
        return too_few_left(node, world).into();
    };

    let team = Count::new(team(best, world), world.configuration_of(best));
    let voters = team.of().voters();
    if led && is_missed(node, world) && !world.has_manual_timeouts() {
        Line::LeaderCrashed(node).into()
    } else if !lacks_only_crashed(team, world) {
        Line::EnoughWork(node, translated(team)).into()
    } else if voters.len() < world.servers().len() {
        AddedLine::CrashLeavesVoters(node, team.nodes().len(), Several(voters)).into()
    } else {
        Line::Crashed(node, team.nodes().len(), voters.len()).into()
    }
}

/// After this crash, no server can go on. The line describes the team that comes closest.
fn too_few_left(node: NodeId, world: &World) -> Line {
    let configuration = newest_configuration(world);
    let teams = running_servers(world).map(|server| Count::new(team(server, world), configuration));
    let best = teams.max_by_key(|team| (team.is_quorum(), team.nodes().len()));
    let best = best.unwrap_or(Count::new(NodeSet::EMPTY, configuration));
    if best.is_quorum() {
        // A majority is connected only through a server that cannot win, until it gets more entries.
        Line::CrashedPlain(node)
    } else if lacks_only_crashed(best, world) {
        Line::CrashedTooMany(node, best.nodes().len(), configuration.voters().len())
    } else {
        Line::TooFewWork(node, translated(best), translated(best.needs()))
    }
}

/// `true` if the sentence may count the servers that are left, and need not say why others do not count.
fn lacks_only_crashed(team: Count, world: &World) -> bool {
    !team.of().is_joint()
        && team
            .others()
            .iter()
            .all(|id| world.server(id).is_none_or(|server| !server.is_up()))
}

pub(super) fn running_servers(world: &World) -> impl Iterator<Item = &Server> {
    world
        .servers()
        .iter()
        .filter(|server| server.is_up() && !server.is_paused())
}

/// The servers that can answer `server` and store what it sends.
pub(crate) fn team(server: &Server, world: &World) -> NodeSet {
    in_reach(world, server.id())
        .iter()
        .filter(|&id| world.server(id).is_some_and(|other| !other.disk_hangs()))
        .collect()
}

/// `true` if enough servers reply to confirm this leader. A changed rule may need more for a commit.
fn is_followed(leader: &Server, world: &World) -> bool {
    let configuration = world.configuration_of(leader).for_commits();
    configuration.is_quorum(answering(world, leader))
}

/// `true` if the server leads a majority, or could be elected by one.
fn can_go_on(server: &Server, world: &World) -> bool {
    let team = team(server, world);
    if current_leader(world).map(Server::id) == Some(server.id()) {
        world.configuration_of(server).is_quorum(team)
    } else {
        !server.disk_hangs() && could_win(world, server, team)
    }
}

/// `true` unless the crashed leader had a successor, or all others are in a later term.
fn is_missed(leader: NodeId, world: &World) -> bool {
    let led_term = world
        .server(leader)
        .map_or(Term::ZERO, |server| server.hard_state().current_term);

    let servers = world.servers();
    let has_successor = servers
        .iter()
        .any(|other| other.log().last_term() > led_term);
    !has_successor
        && servers
            .iter()
            .any(|other| other.is_up() && other.hard_state().current_term <= led_term)
}

/// `true` if an election could give the cluster a working leader, but nobody starts one.
pub(super) fn needs_timeout(world: &World) -> bool {
    let has_leader =
        running_servers(world).any(|server| server.is_leader() && is_followed(server, world));
    if has_leader {
        return false;
    }

    let is_electing = world
        .flights()
        .any(|flight| Happening::Sent(flight.head()).facts().kind == EventKind::Election);
    !is_electing && running_servers(world).any(|server| can_go_on(server, world))
}
