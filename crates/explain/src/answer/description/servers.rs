//! Describes leaders, followers and stopped servers.

use flotilla_raft::{Configuration, HardState, NodeId};

use super::entries::awaited_copies;
use super::{Describe, Description};
use crate::facts::{ChangeStanding, PresentFault, current_leader, lack_nothing};
use crate::observed::{AbortedChange, Outdated, RoleChange};
use crate::state::{
    ChangeWait, FollowerFacts, FollowerTimer, LeaderFacts, NodeWhy, UnnoticedChange, VoteWhy,
};
use crate::wording::{InWords, Reason, Several, Share};

impl Describe for NodeWhy {
    fn describe(&self, to: &mut Description<'_>) {
        match self {
            Self::Down { node, disk } if *disk == HardState::default() => {
                to.say(Reason::DownWithEmptyDisk(*node))
            }
            Self::Down { node, disk } => to.say(Reason::DownWithDisk(*node, disk.current_term)),
            Self::Paused { node, term } => to.say(Reason::PausedInTerm(*node, *term)),
            Self::Leads(leads) => leads.describe(to),
            Self::Campaigns(contender) => {
                contender.describe(to);
                kept_behind(contender.node, to);
            }
            Self::Follows(follows) => {
                follows.describe(to);
                // A cut on the way to it is among the causes of an unsettled server.
                if let Some(leader) = kept_behind(follows.node, to)
                    && to
                        .simulated()
                        .is_some_and(|world| world.carries(leader, follows.node))
                {
                    to.say_present_faults(leader, follows.node.into());
                }
            }
            Self::Unsettled { causes, now } => {
                now.describe(to);
                causes.describe(to);
            }
        }
    }
}

/// Says that a member lacks committed entries, if a fault lies between it and the leader. Returns that leader.
fn kept_behind(id: NodeId, to: &mut Description<'_>) -> Option<NodeId> {
    let world = to.simulated()?;
    let leader = current_leader(world).filter(|leader| !leader.is_paused())?;
    let last = world.server(id)?.log().last_index();
    if last >= leader.commit_index() || !world.configuration_of(leader).members().contains(id) {
        return None;
    }

    PresentFault::of(id, leader.id(), world)?;
    to.say(Reason::LacksCommitted(
        id,
        last,
        leader.id(),
        leader.commit_index(),
    ));
    Some(leader.id())
}

impl Describe for LeaderFacts {
    fn describe(&self, to: &mut Description<'_>) {
        let server = self.node;
        to.say(Reason::Leads(server, self.term));
        if let Some(election) = self.election {
            to.say(Reason::Votes(server, Share(election.votes)));
            to.say_of(election.repeated, |voters| {
                Reason::CountedTwice(server, voters)
            });
        }
        to.say_each(
            self.newer
                .map(|(leader, term)| Reason::UnawareOfLeader(server, leader, term)),
        );

        lack_of_quorum(self, to);
        transfers(self, to);
        membership_changes(self, to);
    }
}

fn lack_of_quorum(leader: &LeaderFacts, to: &mut Description<'_>) {
    let LeaderFacts { node, reach, .. } = *leader;
    if reach.is_quorum() {
        return;
    }

    to.say(if reach.nodes().contains(node) {
        Reason::ReachesTooFew(node, Share(reach))
    } else {
        Reason::ReachesTooFewWithoutVote(node, Share(reach))
    });
    to.say_present_faults(node, reach.others());
    match leader.looks {
        Some(at) => to.say(Reason::ChecksQuorum(InWords(at))),
        // Its own removal may end its office, too.
        None if leader.change.is_some() || !reach.of().voters().contains(node) => {}
        None => to.say(Reason::RemainsLeader),
    }
}

fn transfers(leader: &LeaderFacts, to: &mut Description<'_>) {
    if let Some((successor, is_told)) = leader.transfer {
        to.say(if is_told {
            Reason::HandedOver(leader.node, successor)
        } else {
            Reason::WaitsToTransfer(leader.node, successor)
        });
    }
    if let Some((successor, at)) = leader.failed_transfer {
        to.say(Reason::GaveUpTransfer(InWords(at), leader.node, successor));
    }
}

fn membership_changes(leader: &LeaderFacts, to: &mut Description<'_>) {
    if let Some(AbortedChange {
        change,
        learners,
        at,
    }) = leader.aborted
    {
        to.say_of(learners, |learners| {
            Reason::AbandonedChange(leader.node, InWords(at), InWords(change), learners)
        });
    }

    let Some((wait, queued)) = leader.change else {
        return;
    };
    change_wait(wait, leader.node, to);
    if queued > 0 {
        to.say(Reason::QueuedChanges(queued));
        if matches!(wait, ChangeWait::CatchUp { .. }) {
            to.say(Reason::MayAbandonChange);
        }
    }
}

fn change_wait(wait: ChangeWait, leader: NodeId, to: &mut Description<'_>) {
    match wait {
        ChangeWait::OwnTerm { term } => to.say(Reason::ChangeWaitsForOwnTerm(term)),
        ChangeWait::Commit { index } => to.say(Reason::ChangeWaitsForCommit(index)),
        ChangeWait::CatchUp {
            learners,
            target,
            missing,
        } => {
            let have_all = to.simulated().is_some_and(|world| {
                current_leader(world)
                    .is_some_and(|leader| lack_nothing(learners, leader, target, world))
            });
            to.say_of(learners, |learners| {
                if have_all {
                    Reason::ChangeWaitsForReply(learners, target)
                } else {
                    Reason::ChangeWaitsForLearners(learners, target)
                }
            });
            awaited_copies(leader, target, missing, to);
        }
    }
}

impl Describe for FollowerFacts {
    fn describe(&self, to: &mut Description<'_>) {
        let Self {
            node: server, term, ..
        } = *self;
        to.say(match self.leader {
            Some(leader) => match self.unnoticed {
                None => Reason::Follows(server, leader, term),
                Some(UnnoticedChange::Down) => Reason::FollowsCrashed(server, leader, term),
                Some(UnnoticedChange::Paused) => Reason::FollowsPaused(server, leader, term),
                Some(UnnoticedChange::LeadsNoMore) => Reason::FollowsFormer(server, leader, term),
            },
            None => Reason::FollowsNobody(server, term),
        });
        if self.leader.is_none()
            && let Some(candidate) = self.voted_for
        {
            VoteWhy::Granted {
                candidate,
                voter: server,
                term,
            }
            .describe(to);
        }

        last_role_change(self, to);
        self.waits.describe(to);
        promotion(server, to);
        self.outdated.describe(to);
    }
}

/// Says why a learner is no voter yet.
fn promotion(id: NodeId, to: &mut Description<'_>) -> Option<()> {
    let world = to.simulated()?;
    let leader = current_leader(world)?;
    if !world.configuration_of(leader).learners().contains(id) {
        return None;
    }

    if leader.node()?.waiting_changes().next().is_none() {
        to.say(Reason::NoPromotion(id.into()));
    } else if let Some(ChangeStanding::Waiting { learners, .. }) =
        ChangeStanding::at(leader, world, to.run.witness)
        && learners.contains(id)
    {
        to.say(Reason::LearnsFirst(Several(learners)));
        to.say_present_faults(leader.id(), learners);
    }
    Some(())
}

/// Says why a former leader has stepped down of its own accord.
fn last_role_change(follower: &FollowerFacts, to: &mut Description<'_>) {
    let server = follower.node;
    let Some((at, change)) = follower.turn else {
        return;
    };

    let stepped_down = Reason::SteppedDownAt(server, InWords(at));
    match change {
        RoleChange::QuorumLost { voters, .. } => {
            to.say_each([stepped_down, Reason::HeardTooFew(server, Share(voters))])
        }
        RoleChange::Removed { .. } => to.say_each([stepped_down, Reason::RemovedItself(server)]),
        _ => {}
    }
}

impl Describe for Outdated {
    fn describe(&self, to: &mut Description<'_>) {
        let Self {
            leader,
            snapshots,
            since,
            last,
        } = *self;
        to.say(Reason::LateSnapshots(
            InWords(since),
            InWords(last),
            snapshots,
            leader,
        ));
    }
}

/// Follows a sentence about the follower.
impl Describe for FollowerTimer {
    fn describe(&self, to: &mut Description<'_>) {
        match *self {
            Self::Until { due, left } => to.say(Reason::WillTimeOut(InWords(left), InWords(due))),
            Self::Set { due, left } => to.say(Reason::FollowerTimer(InWords(left), InWords(due))),
            Self::NoVoter(members) if members == Configuration::default() => {
                to.say(Reason::NoConfiguration)
            }
            Self::NoVoter(members) => {
                to.say(Reason::StartsNoElection);
                to.say_of(members.electorate(), Reason::VotersAre);
            }
            Self::Unseen => to.say(Reason::TimerUnseen),
            Self::ByHand => to.say(Reason::ByHand),
        }
    }
}
