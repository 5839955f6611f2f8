//! The question that a sentence raises.

use flotilla_raft::{LogIndex, MessageKind, NodeId, NodeSet, Rule, Term};
use flotilla_simulator::sim::{EventId, Happening, LossCause, World};
use flotilla_text::i18n::catalogue;

use super::{FateQuestion, NamedWrite, Sentence};
use crate::facts::{FateChange, Holdup, overtaking_write};
use crate::observed::ObservedRun;
use crate::wording::{Damage, Line, Several, TheClient, WriteName};

catalogue! {
    pub enum WhyQuestion {
        NoLeader: "Why was there no leader?";
        NoMajority: "Why could nothing be decided?";
        ElectionLoop: "Why did election follow election?";
        Election(server: NodeId): "Why did {server} ask for votes?";
        LateElection(server: NodeId): "Why did {server} ask for votes in vain?";
        CannotWin(server: NodeId): "Why could {server} not win?";
        SplitVote(term: Term, _candidates: NodeSet): "Why was the vote in term {term} split?";
        Win(server: NodeId, term: Term): "Why did {server} win term {term}?";
        Vote(voter: NodeId, candidate: NodeId): "Why did {voter} vote for {candidate}?";
        Refusal(voter: NodeId, candidate: NodeId): "Why did {voter} refuse to vote for {candidate}?";
        StepDown(server: NodeId): "Why did {server} step down?";
        FailedTransfer(_leader: NodeId, successor: NodeId): "Why did {successor} not take over?";
        Append(leader: NodeId): "Why did {leader} append this entry?";
        Store(server: NodeId): "Why did {server} accept the entries?";
        KeptEntries(server: NodeId): "Why did {server} keep its later entries?";
        Rejection(server: NodeId): "Why did {server} reject the AppendEntries?";
        BackUp(leader: NodeId, follower: NodeId): "Why did {leader} go back in the log of {follower}?";
        Commit(leader: NodeId, index: LogIndex): "Why did {leader} commit entry {index}?";
        Declaration(leader: NodeId, index: LogIndex): "Why did {leader} declare entry {index} committed?";
        Learn(server: NodeId): "Why did {server} learn of the commit only now?";
        OwnTerm(leader: NodeId, index: LogIndex): "Why did {leader} not commit entry {index}?";
        NoCommit(leader: NodeId): "Why did {leader} have to wait?";
        Unnoticed(index: LogIndex): "Why did no server know that entry {index} was committed?";
        Unreached(_leader: NodeId, server: NodeId): "Why did the entry not reach {server}?";
        Overwrite(server: NodeId): "Why did {server} overwrite entries?";
        Behind(server: NodeId): "Why did {server} have to catch up?";
        Snapshot(server: NodeId): "Why did {server} get a snapshot?";
        Compaction(server: NodeId): "Why did {server} discard entries?";
        Read(server: NodeId, _operation: u64): "Why could {server} serve the read?";
        Unserved(server: NodeId, _operation: u64): "Why did {server} not serve the request?";
        Retry(_operation: u64): "Why did the retry end like this?";
        /// `write` and `later` are keys with their values, such as "x=1".
        LateWrite(write: WriteName, later: WriteName, _operation: u64): "Why did {write} take effect after {later}?";
        Search(client: TheClient, _operation: u64): "Why did {client} have to search?";
        NoReply(client: TheClient, _operation: u64): "Why did {client} get no reply?";
        Members(_leader: NodeId): "Why did the members change in this way?";
        ChangeWaits(_leader: NodeId): "Why did the membership change not finish?";
        ChangeDropped(leader: NodeId): "Why did {leader} not finish the membership change?";
        ChangeSuperseded(_leader: NodeId, _index: LogIndex, _term: Term, _servers: NodeSet): "Why was the membership change lost?";
        Unsent(server: NodeId): "Why did the messages of {server} not leave?";
        LostInCrash(server: NodeId): "Why did {server} lose data in its crash?";
        Empty(server: NodeId): "Why did {server} restart empty?";
        Restart(server: NodeId): "Why must {server} rebuild its store?";
        RandomFault: "Why did this happen without an action?";
        Violation: "Why did this go wrong?";
        WrongResult(client: TheClient, _operation: u64): "Why did {client} get a wrong result?";
        LostWrite(_operation: u64): "Why was a saved write lost?";

        /// A whole question. This one and those below are about a cluster at rest.
        Fate(sentence: FateQuestion): "{sentence}";
        NeedlessRetry(write: WriteName, _operation: u64): "Why did the retry of {write} change nothing?";
        WaitingRead(_operation: u64, _holdup: Holdup): "Why does the read wait?";
        WaitingWrite(write: WriteName, _operation: u64, _holdup: Holdup): "Why does {write} wait?";
        OutOfReach(client: TheClient, leader: NodeId, _operation: u64): "Why can {client} not reach {leader}?";
        FailedRead(_operation: u64): "Why did the read get no value?";
        CaughtUp(servers: Several, _leader: NodeId): "Why has {servers} caught up?" | "Why have {servers} caught up?" for servers;
        SilentLearners(servers: Several, _leader: NodeId): "Why is {servers} only a learner?" | "Why are {servers} only learners?" for servers;
        Deposal(leader: NodeId, _term: Term): "Why did {leader} have to step down?";
        NewMembers(_leader: NodeId, _changed: NodeSet): "Why are these the members now?";
        Leads(leader: NodeId, _absent: NodeSet): "Why does {leader} lead?";
        AwaitsWrite(leader: NodeId): "Why does {leader} need an entry of its own term?";
        CannotCommit(leader: NodeId): "Why can {leader} not commit?";
        NobodyCanWin: "Why can nobody win?";
        SkippedOperations: "Why do clients skip operations?";
    }
}

impl WhyQuestion {
    /// The sentence must be about the world's last event. A real cluster may have other reasons than ours, so the
    /// sentences of a recorded run have no question.
    pub(crate) fn about(sentence: &Sentence, run: ObservedRun<'_>) -> Option<Self> {
        let world = run.world;
        match sentence {
            _ if world.is_trace() => None,
            Sentence::Line(line) | Sentence::Erasure(_, line) => Self::about_line(line, run),
            Sentence::Rest(rest) => rest.question(world),
            Sentence::Violation(_, damage) => Some(match *damage {
                Damage::Found(_) | Damage::Endangered(..) | Damage::StoredLate(..) => {
                    Self::Violation
                }
                Damage::WrongResult(_, number)
                | Damage::StaleValue(.., number)
                | Damage::StaleNothing(.., number) => {
                    Self::WrongResult(TheClient::of(number, world), number)
                }
                Damage::LostWrite(_, number) => Self::LostWrite(number),
            }),
        }
    }

    fn about_line(line: &Line, run: ObservedRun<'_>) -> Option<Self> {
        use Line::*;
        let world = run.world;
        Some(match *line {
            NobodyLeads | WaitsForLeader(_) => Self::NoLeader,
            Campaigns(server, _)
            | CampaignsNext(server, _)
            | CampaignsAlone(server, _)
            | CampaignsToo(server, _)
            | AsksFirst(server)
            | CampaignsOutside(server)
            | TakesOver(server, _) => Self::Election(server),
            CampaignTogether(..) => Self::Election(last_actor(world)?),
            CampaignsInVain(server, ..) | CampaignsInVainJoint(server, _) => {
                Self::CannotWin(server)
            }
            CampaignInTurn(_) => Self::CannotWin(last_actor(world)?),
            Defeated(candidate, voters, _) => {
                Self::Refusal(actor_among(voters.0, world)?, candidate)
            }
            Leads(server, .., term) | LeadsJoint(server, _, term) | LeadsToo(server, .., term) => {
                Self::Win(server, term)
            }
            StepsDown(server, _) | LosesMajority(server) => Self::StepDown(server),
            WinsPreVote(server, _) | TakesOverLate(server, ..) | CampaignsBehind(server, ..) => {
                Self::Election(server)
            }
            DisksDelayVotes(server, _)
            | OwnDiskDelaysVotes(server, _)
            | LinksDelayVotes(server, _) => Self::LateElection(server),
            Unsettled(_) => Self::ElectionLoop,
            AsksInVain(server, _) => Self::CannotWin(server),
            Votes(voters, candidate, _) => Self::Vote(actor_among(voters.0, world)?, candidate),
            RefusesTerm(voters, candidate, _)
            | LosesPreVote(candidate, voters, ..)
            | LosesForWrite(candidate, _, voters, _)
            | LosesForLog(candidate, _, voters)
            | Loses(candidate, _, voters)
            | LosesToLeader(candidate, _, voters)
            | RefusesSecondVote(voters, candidate, _)
            | RefusesRival(voters, candidate)
            | RefusesLog(voters, candidate)
            | RefusesVote(voters, candidate) => {
                Self::Refusal(actor_among(voters.0, world)?, candidate)
            }
            SplitVote(term, candidates) => Self::SplitVote(term, candidates.0),
            NobodyCanWin(_) => Self::NoLeader,
            StepsDownPlain(server) | Retires(server) => Self::StepDown(server),
            TransferFails(leader, successor) => Self::FailedTransfer(leader, successor),

            Appends(leader, _) => Self::Append(leader),
            KeepsLaterEntries(server, ..) => Self::KeptEntries(server),
            Store(servers, ..) => Self::Store(actor_among(servers.0, world)?),
            Reject(servers, ..) => Self::Rejection(actor_among(servers.0, world)?),
            BacksUp(_) => last_rule(world, |leader, rule| match *rule {
                Rule::BackUp { of, .. } => Some(Self::BackUp(leader, of)),
                _ => None,
            })?,
            Committed(..)
            | CommittedByFew(..)
            | CommittedWithEarlier(..)
            | CommittedJoint(..)
            | CommittedWith(..)
            | Commits(..) => last_commit(world)?,
            CommittedUnnoticed(_) | OnQuorumUnnoticed(_) => {
                Self::Unnoticed(run.witness.committed_index())
            }
            Learn(servers, ..) => Self::Learn(actor_among(servers.0, world)?),
            WaitsForOwnTerm(leader, index) => Self::OwnTerm(leader.0.iter().next()?, index),
            StaysOpen(..) | StaysOpenJoint(..) => Self::NoCommit(sender_into_cut(world)?),
            CannotCommit(leader, ..) | CannotStore(leader, _) | CannotRead(leader, ..) => {
                Self::NoCommit(leader)
            }
            Lost(_, from, to) => Self::Unreached(from, to),
            Removed(server, _)
            | RemovedWrite(server, _)
            | RemovedAndSentAgain(server, ..)
            | Overwrites(server, _)
            | StepsDownAndOverwrites(server, ..) => Self::Overwrite(server),
            ErasedCommitted(..) | ErasedDeclared(..) => Self::Violation,
            CaughtUp(server, _) => Self::Behind(server),
            GetsSnapshot(server, _) => Self::Snapshot(server),
            Snapshot(server) => Self::Compaction(server),
            Deaf(leader)
            | LacksDisksAndReplies(leader, ..)
            | HoldsBack(leader, _)
            | StillWaits(_, leader) => Self::NoCommit(leader),
            RejectsConflict(servers, ..) | RejectsWrite(servers, ..) => {
                Self::Rejection(actor_among(servers.0, world)?)
            }
            AppendsRetry(leader, _) => Self::Append(leader),
            CommitsAlone(_) | CommitsInherited(..) | LearnsCommit(..) | ChangeCommitted(..) => {
                last_commit(world)?
            }
            OnMajorityUncommitted(_, leader, index) => Self::OwnTerm(leader, index),
            DeletesSpare(servers, ..) => Self::Overwrite(actor_among(servers.0, world)?),
            Declares(leader, index) => Self::Declaration(leader, index),
            FollowersLearn(servers, ..) | Believes(servers, _) => {
                Self::Learn(actor_among(servers.0, world)?)
            }
            Refilled(server, _) => Self::Behind(server),
            RejectsEarly(server, _) => Self::Rejection(server),
            CatchUpTogether(servers, _) => Self::Behind(actor_among(servers.0, world)?),
            SnapshotTogether(servers) => Self::Compaction(actor_among(servers.0, world)?),

            Reads(.., server)
            | ReadsNothing(.., server)
            | GetsValue(.., server)
            | GetsNoValue(_, server) => Self::Read(server, operation(world)?),
            NoAnswer(server, _)
            | CrashedMeanwhile(server, _)
            | Refuses(server, _)
            | WaitsAtPaused(_, server)
            | IsDown(server, _)
            | NamesLeader(server, ..)
            | KnowsNoLeader(server, _)
            | HandsOver(server, ..) => Self::Unserved(server, operation(world)?),
            OutcomeUnknown(..) => {
                let record = world.operation(operation(world)?)?;
                Self::Unserved(record.asked_of.or(record.direct)?, record.number)
            }
            SavedOnce(_) | SessionExpired(_) => Self::Retry(operation(world)?),
            Overtaken(ref read, ..) => Self::about_line(&read.0, run)?,
            CannotAsk(server, _) => Self::Unserved(server, operation(world)?),
            Fails(_, request) => Self::Unserved(world.operation(request)?.direct?, request),
            EndsWithoutReply(client, _, request) if client.0.0.is_some() => {
                Self::Search(client.0, request)
            }
            EndsWithoutReply(.., request) => {
                let record = world.operation(request)?;
                Self::Unserved(record.asked_of.or(record.direct)?, request)
            }
            FindsDown(.., request)
            | ProxyFindsDown(.., request)
            | ProxyCannotConnect(.., request)
            | ProxyTriesAgain(_, request)
            | CannotConnect(.., request)
            | LeavesSilent(.., request)
            | GetsHint(.., request)
            | GetsNoHint(.., request)
            | GetsUselessHint(.., request)
            | SearchesInVain(_, request) => Self::Search(TheClient::of(request, world), request),
            ResultLost(.., request) | CutLoses(.., request) => {
                Self::NoReply(TheClient::of(request, world), request)
            }
            SavedLate(.., request) => {
                let write = world.operation(request)?;
                let later = WriteName::of(&overtaking_write(write, run)?.operation);
                Self::LateWrite(WriteName::of(&write.operation), later, request)
            }
            AlreadySaved(.., request) => Self::Retry(request),
            Gone(.., request) | Doomed(_, request) => {
                let write = world.operation(request)?;
                let change = FateChange::of(write, run)?;
                Self::Fate(FateQuestion {
                    fate: change.fate,
                    write: NamedWrite::of(write, &change, world),
                })
            }
            Abandoned(.., server, request) | RepliesWithoutResult(.., server, request) => {
                Self::Unserved(server, request)
            }

            Members(_) | MembersJoint(_) | Learners(..) => Self::Members(world.leader()?),
            GivesUp(leader, _) => Self::ChangeWaits(leader),
            ChangesDropped(leader, ..) => Self::ChangeDropped(leader),
            ChangeSuperseded(leader, term, index, servers) => {
                Self::ChangeSuperseded(leader, index, term, servers.0)
            }
            PromotesAbsent(..) | Joins(_) => Self::Members(world.leader()?),
            ChangeStuck(leader, ..) | ChangeAwaits(_, leader) | ChangeAwaitsReply(_, leader) => {
                Self::ChangeWaits(leader)
            }

            CrashedBeforeSending(server, _) => Self::Unsent(server),
            CrashedTooMany(..) | CrashedLast(_) | TooFewWork(..) => Self::NoMajority,
            Restarted(server) => random_fault(world).unwrap_or(Self::Restart(server)),
            LeaderCrashed(_) | Crashed(..) | EnoughWork(..) | CrashedPlain(_) | Paused(_)
            | Resumed(_) | Isolated(_) | Partitioned(_) | Healed => random_fault(world)?,
            CrashedUnsent(server, ..) => Self::Unsent(server),
            CrashedUnwritten(server, _) => Self::LostInCrash(server),
            RestartsEmpty(server) => Self::Empty(server),
            Rebuilds(ref recovery) => Self::Restart(recovery.0.servers.0.iter().next()?),
            CrashLeavesVoters(..) | RestartTogether(_) => random_fault(world)?,

            // These only repeat an action.
            Writes(..) | StartsRead(..) | Asks(..) | RequestsWrite(_) | RequestsRead(_)
            | Requests(_) | Retries(..) | DiskHangs(_) | DiskGoesOn(_) | Cut(_) | Mended(_)
            | Intermittent(..) | GoesDown(_) | ComesUp(..) | ProxyTries(..) | Chaos | ChaosEnds
            | DroppedAppend(..) | DroppedHeartbeat(..) | DroppedReply(..) | DroppedVote(..)
            | Event(_) => return None,
            RecordedVote(..) | RecordedLeader(..) | RecordedAppend(..) | RecordedRemoval(..)
            | RecordedCommit(..) => return None,
            Beat(_) | BeatOfStored(..) | BeatOfCommitted(..) => return None,
            // These repeat an action, or continue the sentence before them.
            Wiped(_)
            | TimeoutChosen(..)
            | VotesStayAway(..)
            | RegainsMajority(..)
            | Repaired(..)
            | RepairedByOverwriting(..)
            | HasDelayedEntries(..)
            | GetsCopy(..)
            | GetsDelayed(..)
            | GetsDelayedEntries(..)
            | Outrun(..)
            | HearsLeaderAgain(..)
            | HasVotes(..)
            | Saved(..)
            | Deleted(..)
            | Swapped(..)
            | NewClient(..)
            | Mismatches(..) => {
                return None;
            }
            // Only the stories of changed rules tell these, beside a twin run that shows the reason.
            StartsElection(..)
            | HasNoVote(..)
            | CountsOtherTerm(..)
            | CountsAgain(..)
            | LeadsOn(..)
            | Restarts(..)
            | RestartsWithVote(..)
            | HasLog(..)
            | HasEmptyLog(_)
            | Deletes(..)
            | RejectsTerm(..)
            | RejectsLog(..)
            | CountsMissingCopy(..)
            | Applies(..)
            | SkipsRetry(..)
            | SkipsExpired(..)
            | WillLoseReply(_)
            | ClientRetries(..)
            | ServesRead(..)
            | Confirmed(..) => return None,
        })
    }
}

/// Finds something among the rules of the last event, from its end.
fn last_rule<T>(world: &World, pick: impl Fn(NodeId, &Rule) -> Option<T>) -> Option<T> {
    world
        .happenings()
        .iter()
        .rev()
        .find_map(|happening| match happening {
            Happening::Rule(server, rule) => pick(*server, rule),
            _ => None,
        })
}

fn last_actor(world: &World) -> Option<NodeId> {
    last_rule(world, |server, _| Some(server))
}

/// The server that has just acted stands for all that did the same.
fn actor_among(servers: NodeSet, world: &World) -> Option<NodeId> {
    last_rule(world, |server, _| {
        servers.contains(server).then_some(server)
    })
    .or_else(|| servers.iter().next())
}

fn last_commit(world: &World) -> Option<WhyQuestion> {
    last_rule(world, |leader, rule| match *rule {
        Rule::LeaderCommit { new, .. } if world.config().raft.policy.is_correct() => {
            Some(WhyQuestion::Commit(leader, new))
        }
        Rule::LeaderCommit { new, .. } => Some(WhyQuestion::Declaration(leader, new)),
        _ => None,
    })
}

fn sender_into_cut(world: &World) -> Option<NodeId> {
    world
        .happenings()
        .iter()
        .find_map(|happening| match happening {
            Happening::Lost(head, LossCause::Cut) if head.kind() == MessageKind::AppendEntries => {
                Some(head.from)
            }
            _ => None,
        })
}

/// The operation of the last event. Its end may let the same client begin the next one, which comes second.
pub(super) fn operation(world: &World) -> Option<u64> {
    let first = world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Operation { number, .. } => Some(number),
            _ => None,
        });
    first.or_else(|| Some(world.ended_legs().first()?.operation))
}

fn random_fault(world: &World) -> Option<WhyQuestion> {
    let is_action = world.cause() == EventId::default();
    (world.in_chaos() && !is_action).then_some(WhyQuestion::RandomFault)
}
