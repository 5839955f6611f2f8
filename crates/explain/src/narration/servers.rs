//! The lines about elections and crashes.

use flotilla_raft::{MessageKind, NodeId, NodeSet, Role, Rule, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{
    EventKind, Happening, LossCause, MessageHead, MessageSummary, Server, World,
};
use itertools::join;

use super::{Sentence, lacked_write, members, pre_vote, translated};
use crate::facts::{
    ElectionStanding, Leaders, MissingVotesCause, NoWinnerCause, RefusalGround, best_team,
    can_go_on, current_leader, is_followed, is_removed, running_servers, team,
};
use crate::observed::majority::{log_end, newest_configuration};
use crate::observed::{ObservedRun, Witness, rules_of};
use crate::wording::{Line, ServerGroup, Several, Share};

/// Chooses the sentence for a rule of Raft that a server has just applied, if it deserves one.
pub(super) fn of_rule(
    node: NodeId,
    rule: &Rule,
    world: &World,
    witness: &Witness,
) -> Option<Sentence> {
    let server = world.server(node)?;
    let own_term = || server.hard_state().current_term;

    let line = match *rule {
        Rule::TakeOver { from } if is_transfer_over(from, server, world, witness) => {
            return Some(Line::TakesOverLate(node, from, own_term()).into());
        }
        Rule::TakeOver { from } => Line::TakesOver(node, from),
        Rule::AbortTransfer { to } if world.leader() == Some(node) => {
            return Some(Line::TransferFails(node, to).into());
        }
        Rule::StartElection { .. } if takes_over(node, world) => return None,
        // The only voter asks nobody.
        Rule::StartPreVote { .. } if is_alone(server, world) => return None,
        Rule::StartPreVote { .. } | Rule::StartElection { .. }
            if current_leader(world).is_some_and(|leader| is_removed(node, leader, world)) =>
        {
            Line::CampaignsOutside(node)
        }
        Rule::StartPreVote { .. } => match MissingVotesCause::of(server, true, world) {
            Some(_) => return Some(Line::AsksInVain(node, own_term()).into()),
            None => Line::AsksFirst(node),
        },
        Rule::StartElection { term } => return Some(starts_election(server, term, world, witness)),
        Rule::VoteDenied { .. } => return defeated(server, world, witness),
        Rule::HigherTerm { old, .. } => {
            return pre_vote::outrun(server, old, world, witness).map(Sentence::from);
        }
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

/// `true` if the leader has given up its transfer to this candidate, or if another server has replaced it.
fn is_transfer_over(leader: NodeId, candidate: &Server, world: &World, witness: &Witness) -> bool {
    let led = Term(candidate.hard_state().current_term.0.saturating_sub(1));
    let is_replaced = witness
        .successor(led)
        .is_some_and(|(winner, _)| winner != candidate.id());
    let leads_on = world
        .server(leader)
        .and_then(Server::node)
        .is_some_and(|node| node.is_leader() && node.transfer().is_none());
    is_replaced || leads_on
}

fn is_alone(server: &Server, world: &World) -> bool {
    world.configuration_of(server).electorate() == server.id().into()
}

fn campaigns(server: &Server, term: Term, world: &World, witness: &Witness) -> Line {
    let node = server.id();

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

fn starts_election(server: &Server, term: Term, world: &World, witness: &Witness) -> Sentence {
    let id = server.id();
    if is_alone(server, world) {
        return Line::CampaignsAlone(id, term).into();
    }

    match MissingVotesCause::of(server, false, world) {
        Some(MissingVotesCause::Contact(reach)) => {
            let team = Count::new(team(server, world), *reach.of());
            if team.of().is_joint() {
                Line::CampaignsInVainJoint(id, translated(team)).into()
            } else {
                Line::CampaignsInVain(id, Share(team)).into()
            }
        }
        Some(MissingVotesCause::Log(ahead)) => {
            Line::CampaignsBehind(id, term, Several(ahead)).into()
        }
        Some(MissingVotesCause::OwnDisk) => Line::OwnDiskDelaysVotes(id, term).into(),
        Some(MissingVotesCause::Disks) => Line::DisksDelayVotes(id, term).into(),
        Some(MissingVotesCause::Latency) => Line::LinksDelayVotes(id, term).into(),
        None if rules_of(id, world).any(|rule| matches!(rule, Rule::CountPreVote { .. })) => {
            Line::WinsPreVote(id, term).into()
        }
        None => campaigns(server, term, world, witness).into(),
    }
}

/// The line for a candidate that too many voters refuse.
fn defeated(server: &Server, world: &World, witness: &Witness) -> Option<Sentence> {
    let ElectionStanding::Refused {
        candidate,
        voters,
        ground,
    } = ElectionStanding::of(server, world, witness)?
    else {
        return None;
    };
    let first_voter = world.server(voters.iter().next()?)?;
    // A removed server asks for ever, and has had its line.
    if current_leader(world).is_some_and(|leader| is_removed(candidate, leader, world)) {
        return None;
    }
    if let Leaders::NobodyCan(NoWinnerCause::Outdated { connected, .. }) = Leaders::of(world) {
        return Some(Line::NobodyCanWin(Several(connected)).into());
    }

    // Voters out of reach may come back, so only a majority of refusals makes the defeat certain.
    let configuration = world.configuration_of(server);
    let is_certain = !configuration.is_quorum(configuration.electorate().difference(voters));
    let term = server.hard_state().current_term;
    let line = match ground {
        _ if witness.campaign(candidate)?.pre_vote => {
            pre_vote::refused(server, voters, world, witness)?
        }
        RefusalGround::Log if is_certain => {
            return Some(Line::Defeated(candidate, ServerGroup(voters), voters.len()).into());
        }
        RefusalGround::Log => match lacked_write(server, log_end(server), first_voter) {
            Some(write) => Line::LosesForWrite(candidate, term, Several(voters), write),
            None => Line::LosesForLog(candidate, term, Several(voters)),
        },
        RefusalGround::LiveLeader => Line::LosesToLeader(candidate, term, Several(voters)),
        RefusalGround::Other => Line::Loses(candidate, term, Several(voters)),
    };
    Some(line.into())
}

/// The outcome of an attempt whose refusal the receiver ignores. A voter that still hears a leader replies in its old
/// term, and a heartbeat ends a round of PreVotes.
pub(super) fn of_ignored_refusal(reply: MessageHead, run: ObservedRun<'_>) -> Option<Sentence> {
    let server = run.world.server(reply.to)?;
    let term = server.hard_state().current_term;
    match reply.says {
        MessageSummary::RequestVoteReply { granted: false } if reply.term < term => {
            defeated(server, run.world, run.witness)
        }
        MessageSummary::PreVoteReply {
            granted: false,
            campaign_term,
        } if campaign_term == term.next() && !server.is_leader() => {
            let leader = server.node()?.leader()?;
            (run.world.leader() == Some(leader))
                .then(|| Line::HearsLeaderAgain(reply.to, leader).into())
        }
        _ => None,
    }
}

/// `true` if the reply that ends a server's `term` also ends its election.
pub(super) fn is_outrun(id: NodeId, term: Term, run: ObservedRun<'_>) -> bool {
    let is_reply = matches!(run.world.happenings().first(), Some(Happening::Delivered(head)) if head.kind() == MessageKind::RequestVoteReply);
    let has_asked = run
        .witness
        .campaign(id)
        .is_some_and(|campaign| campaign.term == term && !campaign.pre_vote);
    is_reply
        && has_asked
        && !rules_of(id, run.world).any(|rule| matches!(rule, Rule::StepDown { .. }))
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
        Some(won) if counted.is_none() || !won.repeated.is_empty() => {
            Some(won.votes.with_nodes(won.voters))
        }
        _ => counted,
    }
}

fn leads(server: &Server, term: Term, world: &World, witness: &Witness) -> Option<Line> {
    let node = server.id();
    let votes = winning_votes(node, term, world, witness)?;
    if votes.of().is_joint() {
        return Some(Line::LeadsJoint(node, translated(votes), term));
    }

    let has_outdated_rival = match Leaders::of(world) {
        Leaders::Several { latest, others } if latest == node && others.len() == 1 => {
            let other = world.server(others.iter().next()?)?;
            other.hard_state().current_term < term && !is_followed(other, world)
        }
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
pub(super) fn unsent_messages(node: NodeId, world: &World) -> Option<Line> {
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

    (!kinds.is_empty()).then(|| Line::CrashedUnsent(node, join(kinds, " / "), Several(receivers)))
}

/// Chooses the sentence for a crash. `led` is `true` if the server had the latest term among the leaders.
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
        Line::CrashLeavesVoters(node, team.nodes().len(), Several(voters)).into()
    } else {
        Line::Crashed(node, team.nodes().len(), voters.len()).into()
    }
}

/// After this crash, no server can go on. The line describes the team that comes closest.
fn too_few_left(node: NodeId, world: &World) -> Line {
    let configuration = newest_configuration(world);
    // The crash of a server without a vote changes no count.
    if !configuration.electorate().contains(node) {
        return Line::CrashedPlain(node);
    }

    let best = best_team(running_servers(world), world);
    let best = best.map_or(Count::new(NodeSet::EMPTY, configuration), |(_, team)| team);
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
