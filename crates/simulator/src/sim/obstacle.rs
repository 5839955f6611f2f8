//! The reasons why a user's action is impossible at the moment, in each language.

use flotilla_raft::{NodeId, NodeSet, Span, Time};
use flotilla_text::i18n::catalogue;

catalogue! {
    pub enum Obstacle {
        Recorded: "A recorded run cannot be changed.";
        NoSuchNode(server: NodeId, all: NodeSet): "There is no {server}. The servers are {all}.";
        IsDown(server: NodeId): "{server} is down.";
        IsUp(server: NodeId): "{server} is already up.";
        CrashFirst(server: NodeId): "{server} is up. Crash it first.";
        IsPaused(server: NodeId): "{server} is paused.";
        IsNotPaused(server: NodeId): "{server} is not paused.";
        LeaderHasNoTimer(server: NodeId): "{server} is the leader, and a leader has no election timer.";
        DoesNotCampaign(server: NodeId): "{server} is not a voter, so it cannot start an election.";
        NobodyLeads: "There is no leader.";
        DoesNotLead(server: NodeId): "{server} is not the leader.";
        LeadsAlready(server: NodeId): "{server} is already the leader.";
        CannotTakeOver(server: NodeId, leader: NodeId): "{server} is not a voter, so {leader} cannot transfer leadership to it.";
        NothingApplied(server: NodeId): "{server} has applied nothing since its last snapshot.";
        IsVoter(server: NodeId): "{server} is already a voter.";
        IsLearner(server: NodeId): "{server} is already a learner.";
        IsNoMember(server: NodeId): "{server} is not a member of the cluster.";
        AreTheVoters: "These servers are already the voters.";
        NobodyWouldVote: "No voter would be left.";
        TooManyServers(most: u8): "A cluster can have at most {most} servers.";
        NobodyFollows: "No follower is up.";
        NobodyFits: "This action does not apply to any server at the moment.";
        InTwoGroups(server: NodeId): "{server} is in two groups.";
        NoLinkToItself: "A server has no link to itself.";
        NoMessage: "No message is in flight.";
        NoSuchMessage(which: String): "No such message is in flight: {which}.";
        MessageGone: "That message is no longer in flight.";
        NoSuchClient(client: u32): "There is no client number {client}.";
        EmptyLoad: "A workload needs at least one client, one key and a rate above 0.";
        IsOver(end: Time): "The end time, {end}, has already passed. Choose a later one.";
        InChaos: "Random faults are already on.";
        NoLoad: "No load is running.";
        NoChaos: "Random faults are not on.";
        TooManyActs(most: usize): "A run can have at most {most} actions.";
        AfterADay: "A run can be changed only during its first simulated day. Go back in time, or start a new run.";
        TooManyBranches(most: usize): "There are already {most} branches. Discard one to start another.";
        BranchOnItsWay: "The branch is still being computed. Wait until it is ready.";
        BranchShown: "This is the current branch. Switch to another before you discard it.";
        DamagedLink: "The link is incomplete. Copy the whole link again.";
        FixedMembers: "The members cannot change, because the sizes of the quorums are set.";
        TooManyRequests(most: usize): "{most} requests are open, and a new one must wait until one of them ends. Let a leader reach a majority, and retry the writes that are stuck.";
        NoOpenWrite(number: u64): "Operation {number} is no open write of a `request` step, so it cannot be retried.";
        TimerByHand(server: NodeId): "The election timer of {server} does not run, because timeouts are by hand.";
        TimerHasRun(server: NodeId, duration: Span, length: Span):
            "The election timer of {server} has already run for {duration}, so its timeout cannot last {length}.";
    }
}

impl std::error::Error for Obstacle {}

impl From<Obstacle> for String {
    fn from(obstacle: Obstacle) -> Self {
        obstacle.to_string()
    }
}
