//! Describes candidates, votes, and the lack of a leader.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Span, VoteRefusal};
use flotilla_simulator::sim::{Server, World};

use super::awaited::grouped;
use super::{Describe, Description};
use crate::facts::{
    MissingVotesCause, NoWinnerCause, hopeless_wait, removed_but_running, running_learners,
    running_servers,
};
use crate::observed::dry_run::in_reach;
use crate::observed::majority::newest_configuration;
use crate::observed::{FaultKind, ObservedRun, VoteForecast};
use crate::state::{Contender, ElectionWhy, LeaderWhy, Unrest, Vacancy, VoteWhy, fast_clocks};
use crate::wording::{InWords, Reason, Several, Share};

impl Describe for Contender {
    fn describe(&self, to: &mut Description<'_>) {
        let server = self.node;
        let is_recorded = to.simulated().is_none();
        to.say(match (is_recorded, self.pre_vote) {
            (false, false) => Reason::IsCandidate(server, self.term, Share(self.votes)),
            (false, true) => Reason::IsPreCandidate(server, self.term, Share(self.votes)),
            (true, false) => Reason::VotesUnseen(server, self.term),
            (true, true) => Reason::PreVotesUnseen(server, self.term),
        });
        if self.own_vote_waits {
            to.say(Reason::OwnVoteWaits);
        }
        to.say_each(
            self.told_by
                .map(|leader| Reason::HandedOver(leader, server)),
        );

        to.say_each(grounds(&self.refused).map(Reason::in_past));
        silent_voters(self, to);
        to.say_each(
            self.again
                .map(|at| Reason::CandidateTimer(server, InWords(at))),
        );
    }
}

/// Leaves out the voters that cannot reply, if the others can still elect the candidate.
fn silent_voters(contender: &Contender, to: &mut Description<'_>) {
    let mut silent = contender.unanswered.union(contender.unreachable);
    if to.has_enough_without_faults(contender.node, contender.votes, silent) {
        silent = contender.unanswered;
    }

    to.say_awaited(contender.node, silent, LogIndex::ZERO);
    to.say_barriers(contender.node, silent);
}

impl Describe for VoteForecast {
    fn describe(&self, to: &mut Description<'_>) {
        to.say(if self.pre_vote {
            Reason::WillGetPreVotes(self.candidate, Share(self.votes))
        } else {
            Reason::WillGetVotes(self.candidate, Share(self.votes))
        });
        if !self.votes.is_quorum() {
            to.say_each(grounds(&self.refused).map(Reason::in_future));
            to.say_of(self.silent, Reason::WillNotReply);
            to.say_present_faults(self.candidate, self.silent);
        }
    }
}

/// Each ground once, with all voters that have it.
fn grounds(refused: &[(NodeId, VoteRefusal)]) -> impl Iterator<Item = Reason> {
    let mut grounds: Vec<(VoteRefusal, NodeSet)> = Vec::new();
    for &(voter, why) in refused {
        match grounds.iter_mut().find(|(known, _)| *known == why) {
            Some((_, voters)) => _ = voters.insert(voter),
            None => grounds.push((why, voter.into())),
        }
    }
    grounds
        .into_iter()
        .flat_map(|(why, voters)| Reason::grounds(voters, why))
}

impl Describe for LeaderWhy {
    fn describe(&self, to: &mut Description<'_>) {
        match self {
            Self::Leads(leads) => leads.describe(to),
            Self::Unseen => to.say(Reason::LeaderUnseen),
            Self::Missing(vacancy, state) => {
                vacancy.describe(to);
                election(state, to);
            }
        }
    }
}

impl Describe for Vacancy {
    fn describe(&self, to: &mut Description<'_>) {
        match *self {
            Self::OnlyEarlier {
                leader,
                term,
                is_paused,
            } => {
                to.say(Reason::OnlyEarlierLeader(leader, term));
                if is_paused {
                    to.say(Reason::ArePaused(leader.into()));
                }
            }
            Self::NoWinnerYet => to.say(Reason::NoWinnerYet),
            Self::NoLeader => to.say(Reason::NoLeader),
        }
    }
}

/// Names the faults behind a cluster in which nobody can win. The votes and timers of the present election make no difference then.
fn no_winner(no_winner: NoWinnerCause, to: &mut Description<'_>) {
    let world = to.run.world;
    let voters = newest_configuration(world).electorate();
    match no_winner {
        NoWinnerCause::TooFewUp { up, removed } => {
            to.say(if up.nodes().is_empty() {
                Reason::NoneUp
            } else {
                Reason::TooFewUp(Share(up))
            });
            to.say_of(running_learners(world), Reason::UpButLearners);
            to.say_of(removed, Reason::UpButRemoved);
            if let Some(asker) = up.nodes().iter().next() {
                to.say_present_faults(asker, up.others());
            }
        }
        NoWinnerCause::DisksHang(servers) => {
            to.say_of(servers, Reason::DisksHang);
            to.say(Reason::VotesWaitForDisk);
            if let Some(asker) = servers.iter().next() {
                to.say_present_faults(
                    asker,
                    voters.difference(running_servers(world).map(Server::id).collect()),
                );
            }
        }
        NoWinnerCause::OutOfReach(closest, reach) => {
            to.say(Reason::OutOfReach);
            to.say(Reason::Closest(closest, Share(reach)));
            to.say_present_faults(closest, reach.others());
            let removed = removed_but_running(world).difference(reach.of().members());
            to.say_of(
                removed.intersection(in_reach(world, closest)),
                Reason::UpButRemoved,
            );
        }
        NoWinnerCause::TooSlow(closest) => {
            to.say(Reason::NoVotesInTime);
            to.say_present_faults(closest, voters);
            if let Some((wait, timeout)) = world
                .server(closest)
                .and_then(|server| hopeless_wait(server, world))
            {
                to.say(Reason::TooLate(closest, InWords(wait), InWords(timeout)));
            }
            if let Some(MissingVotesCause::OwnDisk | MissingVotesCause::Disks) = world
                .server(closest)
                .and_then(|server| MissingVotesCause::of(server, false, world))
            {
                to.say(Reason::VotesWaitForDisk);
            }
        }
        NoWinnerCause::Outdated { connected, ahead } => {
            to.say(Reason::OnlyOutdatedConnected(
                Several(connected),
                Several(ahead),
            ));
            let mut others = voters.difference(connected);
            for id in ahead.iter() {
                to.say_present_faults(id, others);
                others.remove(id);
            }
        }
    }
}

/// The sentences after "There is no leader."
fn election(state: &ElectionWhy, to: &mut Description<'_>) {
    match *state {
        ElectionWhy::ByHand => to.say(Reason::ByHand),
        ElectionWhy::NobodyCan(cause) => no_winner(cause, to),
        ElectionWhy::InStep { timeout } => to.say(Reason::InStep(timeout)),
        ElectionWhy::Split {
            term,
            ref contenders,
            is_over,
            next,
        } => {
            to.say(if is_over {
                Reason::VoteIsSplit(term)
            } else {
                Reason::SeveralAsk(term)
            });
            for contender in contenders {
                to.say(tally(contender));
                // A vote for a rival is part of that rival's tally.
                let mut refused = contender.refused.clone();
                refused.retain(|(_, why)| {
                    !is_over && !matches!(why, VoteRefusal::AlreadyVoted { .. })
                });
                to.say_each(grounds(&refused).map(Reason::in_past));
            }
            // While prompt voters can still decide it, the tallies say enough.
            for contender in contenders {
                if !to.has_enough_without_faults(
                    contender.node,
                    contender.votes,
                    contender.unanswered,
                ) {
                    silent_voters(contender, to);
                }
            }
            to.say_each(next.map(|(server, at)| Reason::NextTimer(server, InWords(at))));
        }
        ElectionWhy::Campaign(ref contender) => contender.describe(to),
        ElectionWhy::Timeout {
            node,
            due,
            left,
            ref ballot,
        } => {
            to.say(match ballot {
                Some(_) => Reason::TimesOutFirst(node, InWords(left), InWords(due)),
                None => Reason::NextTimer(node, InWords(due)),
            });
            ballot.describe(to);
        }
        ElectionWhy::OutOfTime {
            late,
            write,
            latency,
            timeout,
            ref now,
        } => {
            // Disks that delayed the past elections may be instant by now.
            let has_writes = write.high() > Span::ZERO;
            let by_disks = (late.by_disks, write.high()) > (late.by_network, latency.high());
            to.say(if has_writes && by_disks {
                Reason::DisksTooSlow
            } else {
                Reason::TimeoutsTooShort
            });
            to.say(if has_writes {
                Reason::ElectionTakesWrites(write, latency, timeout)
            } else {
                Reason::ElectionTakesMessages(latency, timeout)
            });

            to.say_each(fast_clock_reasons(to.run.world));

            let count = late.by_disks + late.by_network;
            if count > 0 {
                to.say(Reason::LateElections(InWords(late.since), count));
            }
            // Every contender has the same trouble.
            match **now {
                ElectionWhy::Split {
                    ref contenders,
                    is_over: false,
                    ..
                } if let Some(first) = contenders.first() => silent_voters(first, to),
                _ => election(now, to),
            }
        }
        ElectionWhy::Unsettled {
            ref causes,
            ref now,
        } => {
            causes.describe(to);
            election(now, to);
        }
        ElectionWhy::NobodyMay => to.say(Reason::NobodyMay),
    }
}

pub(crate) fn fast_clock_reasons(world: &World) -> impl Iterator<Item = Reason> + use<> {
    let rates = grouped(fast_clocks(world), |id| {
        Some(world.server(id)?.clock_rate())
    });
    rates.map(|(rate, servers)| Reason::ClocksAreFast(Several(servers), rate))
}

/// The votes of one candidate among several.
const fn tally(contender: &Contender) -> Reason {
    if contender.pre_vote {
        Reason::HasPreVotes(contender.node, Share(contender.votes))
    } else {
        Reason::HasVotes(contender.node, Share(contender.votes))
    }
}

impl Describe for VoteWhy {
    fn describe(&self, to: &mut Description<'_>) {
        match *self {
            Self::Refused {
                candidate,
                voter,
                pre_vote,
                why,
                ..
            } => {
                let reasons = Reason::refusal(Some(voter), candidate, pre_vote, why);
                to.say_each(reasons.into_iter().map(Reason::in_past));
            }
            Self::Granted {
                candidate,
                voter,
                term,
            } if voter == candidate => to.say(Reason::OwnVote(voter, term)),
            Self::Granted {
                candidate,
                voter,
                term,
            } => to.say(Reason::GrantedVote(voter, candidate, term)),
            Self::WouldRefuse {
                candidate,
                voter,
                why,
            } => {
                to.say(Reason::WouldRefuse(voter, candidate));
                to.say_each(Reason::grounds(voter.into(), why));
            }
            Self::WouldGrant { candidate, voter } => to.say(Reason::WouldGrant(voter, candidate)),
            Self::NotAsked { candidate, voter } => to.say(Reason::NotAsked(voter, candidate)),
        }
    }
}

/// No action names the links of a server that joins during a partition.
fn joined_apart(server: NodeId, leader: NodeId, run: ObservedRun<'_>) -> Option<Reason> {
    let joined = run
        .chronicle
        .backlogs
        .of(server)
        .empty
        .filter(|empty| !empty.is_wiped)?;
    let cuts = FaultKind::cuts(leader, server).into_iter();
    cuts.flat_map(|cut| run.chronicle.faults.of(cut))
        .any(|fault| fault.ended.is_none() && fault.began.event < joined.occasion.event)
        .then_some(Reason::JoinedApart(server))
}

impl Describe for [Unrest] {
    fn describe(&self, to: &mut Description<'_>) {
        for cause in self {
            cause.describe(to);
        }
    }
}

impl Describe for Unrest {
    fn describe(&self, to: &mut Description<'_>) {
        to.say_each(unrest_reasons(self));

        let world = to.run.world;
        match *self {
            Self::Deposes { server, .. } if world.leader().is_none() => {
                let others = running_servers(world).map(Server::id);
                to.say_present_faults(
                    server,
                    others.filter(|&id| !world.carries(id, server)).collect(),
                );
            }
            Self::Unheard {
                leader,
                server,
                is_cut: true,
            } => to.say_each(joined_apart(server, leader, to.run)),
            _ => {}
        }
    }
}

/// The sentences about the unrest itself, without the faults behind it.
pub(crate) fn unrest_reasons(unrest: &Unrest) -> Vec<Reason> {
    let reason = match *unrest {
        Unrest::Deposes {
            server,
            leaders,
            since,
            has_pre_vote,
        } => {
            let mut reasons = vec![Reason::KeepsDeposing(server, InWords(since), leaders)];
            if !has_pre_vote {
                reasons.push(Reason::PreVoteHelps);
            }
            return reasons;
        }
        Unrest::Unheard {
            leader,
            server,
            is_cut: true,
        } => Reason::LeaderIsCut(leader, server),
        Unrest::Unheard { leader, server, .. } => Reason::LeaderIsLossy(leader, server),
        Unrest::SlowLinks {
            server,
            others,
            round_trip,
            timeout,
        } => Reason::LinksTooSlow(
            server,
            Several(others),
            InWords(round_trip),
            InWords(timeout),
        ),
        Unrest::SlowDisks { servers, .. } | Unrest::RareHeartbeats { servers, .. }
            if servers.is_empty() =>
        {
            return Vec::new();
        }
        Unrest::SlowDisks {
            servers,
            write,
            timeout,
        } => Reason::WritesTooSlow(Several(servers), InWords(write), InWords(timeout)),
        Unrest::RareHeartbeats {
            servers,
            heartbeat,
            timeout,
        } => Reason::RareHeartbeats(Several(servers), InWords(timeout), InWords(heartbeat)),
    };
    vec![reason]
}
