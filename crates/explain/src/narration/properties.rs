//! What the narrator needs to know about a sentence, apart from its words.

use flotilla_raft::LogIndex;

use crate::wording::{Damage, EntryFate, Line, Topic};

/// If two things happen at once, the headline tells the weightier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub(super) enum Weight {
    #[default]
    Routine,
    Milestone,
    Harm,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct Properties<'a> {
    pub weight: Weight,
    /// It tells a result that concerns the whole cluster, such as a new leader or a commit.
    pub is_outcome: bool,
    /// A server has failed one of the lab's clients, which is less important than an election. The proxy's setbacks are not.
    pub is_setback: bool,
    /// It is a detail that would hide the headline about its cause.
    pub is_only_for_story: bool,
    /// `None` if it continues what is going on.
    pub topic: Option<Topic>,
    /// The command that it names, and the state of its entry.
    pub entry: Option<(&'a str, EntryFate)>,
    /// The entry that it names by its index.
    pub index: Option<LogIndex>,
    /// The request whose outcome it tells.
    pub request: Option<u64>,
    /// The write whose entries the table of logs points out.
    pub write: Option<&'a str>,
    /// The write whose success it tells.
    pub saved_write: Option<&'a str>,
}

impl<'a> Properties<'a> {
    pub(crate) fn of_line(line: &'a Line) -> Self {
        use Line::*;

        match line {
            // Elections.
            Campaigns(..) | CampaignsNext(..) | CampaignsAlone(..) | AsksFirst(_)
            | TakesOver(..) => routine().begins(Topic::Election),
            Leads(..) | LeadsToo(..) | LeadsJoint(..) => outcome(),
            CampaignsInVain(..)
            | CampaignsInVainJoint(..)
            | CampaignInTurn(_)
            | CampaignsOutside(_) => outcome(),
            NobodyLeads | CampaignsToo(..) | CampaignTogether(..) | Defeated(..) => routine(),
            WinsPreVote(..)
            | TakesOverLate(..)
            | DisksDelayVotes(..)
            | OwnDiskDelaysVotes(..)
            | CampaignsBehind(..)
            | LinksDelayVotes(..) => routine().begins(Topic::Election),
            AsksInVain(..) | Unsettled(_) | SplitVote(..) => outcome(),
            LosesForWrite(.., write) => routine().names_write(write),
            VotesStayAway(..) | Outrun(..) | HearsLeaderAgain(..) => routine().only_for_story(),
            StartsElection(..) | Votes(..) | HasVotes(..) | HasNoVote(..) | CountsOtherTerm(..)
            | CountsAgain(..) | TimeoutChosen(..) => routine(),
            RefusesTerm(..)
            | RefusesSecondVote(..)
            | RefusesRival(..)
            | RefusesLog(..)
            | RefusesVote(..) => routine(),
            LosesPreVote(..) | LosesForLog(..) | Loses(..) | LosesToLeader(..)
            | NobodyCanWin(_) => routine(),

            // Leaders.
            StepsDown(..) | LosesMajority(_) => milestone(),
            Deaf(_) => outcome(),
            StepsDownPlain(_) | Retires(_) | LacksDisksAndReplies(..) => milestone(),
            RegainsMajority(..) => milestone().only_for_story(),
            LeadsOn(..) | TransferFails(..) => routine(),

            // Replication.
            Appends(_, write) => routine().names_entry(write, EntryFate::Stored),
            Store(.., index) => routine().names_index(*index),
            Reject(.., index) => routine().only_for_story().names_index(*index),
            BacksUp(_) => routine(),
            CaughtUp(..) | GetsSnapshot(..) | Overwrites(..) | StepsDownAndOverwrites(..) => {
                outcome()
            }
            // It names no write.
            Removed(..) => Self {
                weight: Weight::Routine,
                ..outcome()
            },
            RemovedWrite(_, entry) => outcome().names_entry(&entry.command, EntryFate::Removed),
            RemovedAndSentAgain(_, write, _) => outcome().names_entry(write, EntryFate::Removed),
            ErasedCommitted(_, index) | ErasedDeclared(_, index) => outcome().names_index(*index),
            Snapshot(_) => routine().begins(Topic::Snapshot),
            AppendsRetry(_, write) => routine().names_entry(write, EntryFate::Stored),
            RejectsWrite(.., missing) => routine().only_for_story().names_write(missing),
            RejectsConflict(_, index, ..) => routine().only_for_story().names_index(*index),
            RejectsEarly(..) | Repaired(..) | RepairedByOverwriting(..) => {
                routine().only_for_story()
            }
            CatchUpTogether(..) | Refilled(..) => outcome(),
            DeletesSpare(.., index) => outcome().names_index(*index),
            Deletes(_, index)
            | GetsDelayedEntries(.., index)
            | KeepsLaterEntries(.., index)
            | RejectsLog(.., index) => routine().names_index(*index),
            SnapshotTogether(_) => routine().begins(Topic::Snapshot),
            HoldsBack(..)
            | HasLog(..)
            | HasEmptyLog(_)
            | GetsDelayed(..)
            | HasDelayedEntries(..)
            | GetsCopy(..)
            | RejectsTerm(..) => routine(),

            // Commits.
            Committed(entry, ..)
            | CommittedByFew(entry, ..)
            | CommittedWithEarlier(entry, ..)
            | CommittedJoint(entry, _)
            | CommittedWith(entry, ..) => {
                outcome().names_entry(&entry.command, EntryFate::Committed)
            }
            StaysOpen(entry, ..) | StaysOpenJoint(entry, ..) | Lost(entry, ..) => {
                outcome().names_entry(&entry.command, EntryFate::Stored)
            }
            CommittedUnnoticed(entry) | OnQuorumUnnoticed(entry) => {
                routine().names_entry(&entry.command, EntryFate::Stored)
            }
            Learn(.., index) | Commits(_, index) | WaitsForOwnTerm(_, index) => {
                routine().names_index(*index)
            }
            CannotCommit(..) => outcome(),
            CannotStore(..) => milestone(),
            CommitsAlone(entry) | LearnsCommit(entry, ..) => {
                outcome().names_entry(&entry.command, EntryFate::Committed)
            }
            OnMajorityUncommitted(entry, ..) => {
                outcome().names_entry(&entry.command, EntryFate::Stored)
            }
            FollowersLearn(_, entry, index) => routine()
                .names_entry(&entry.command, EntryFate::Committed)
                .names_index(*index),
            CommitsInherited(..) => routine().only_for_story(),
            CountsMissingCopy(.., index)
            | Declares(_, index)
            | Believes(_, index)
            | Applies(_, index, _)
            | SkipsRetry(_, index)
            | SkipsExpired(_, index)
            | ServesRead(_, index, _) => routine().names_index(*index),

            // Crashes and restarts.
            LeaderCrashed(_)
            | CrashedBeforeSending(..)
            | Crashed(..)
            | CrashedTooMany(..)
            | EnoughWork(..)
            | TooFewWork(..)
            | CrashedPlain(_)
            | CrashedLast(_) => routine().begins(Topic::Crash),
            Restarted(_) => routine().begins(Topic::Restart),
            Paused(_) => routine().begins(Topic::Pause),
            DiskHangs(_) => routine().begins(Topic::Disk),
            Resumed(_) | DiskGoesOn(_) => routine(),
            CrashedUnsent(..) | CrashLeavesVoters(..) => routine().begins(Topic::Crash),
            CrashedUnwritten(_, lost) => Self {
                index: lost.0.entries.map(|(first, _)| first),
                ..routine().begins(Topic::Crash)
            },
            Wiped(_) => routine().begins(Topic::Disk),
            RestartsEmpty(_) | RestartTogether(_) => routine().begins(Topic::Restart),
            Rebuilds(_) => milestone(),
            Restarts(..) | RestartsWithVote(..) => routine(),

            // The network.
            Isolated(_) | Partitioned(_) => routine().begins(Topic::Partition),
            GoesDown(_) | ComesUp(..) => routine(),
            Cut(_) | Intermittent(..) => routine().begins(Topic::Cut),
            Mended(_) | Healed | ChaosEnds => routine().begins(Topic::Healing),
            Chaos => routine().begins(Topic::Chaos),
            DroppedAppend(..) | DroppedHeartbeat(..) | DroppedReply(..) | DroppedVote(..) => {
                routine()
            }

            // Membership changes.
            Members(_) | MembersJoint(_) | Learners(..) => routine().begins(Topic::Members),
            GivesUp(..) => outcome(),
            Joins(_) | PromotesAbsent(..) => routine().begins(Topic::Members),
            ChangeCommitted(..) | ChangeStuck(..) => outcome(),
            ChangesDropped(..) => routine().only_for_story(),
            ChangeSuperseded(_, _, index, _) => routine().names_index(*index),
            ChangeAwaits(..) | ChangeAwaitsReply(..) => routine(),

            // A request on its way.
            Writes(_, write) | RequestsWrite(write) => routine()
                .begins(Topic::Write)
                .names_entry(write, EntryFate::Requested),
            Asks(..) | Requests(_) => routine().begins(Topic::Write),
            StartsRead(..) | RequestsRead(_) => routine().begins(Topic::Read),
            Retries(write, _) => routine().names_entry(write, EntryFate::Requested),
            IsDown(..) | NamesLeader(..) | KnowsNoLeader(..) | HandsOver(..) => milestone(),
            NoAnswer(..) | CrashedMeanwhile(..) | Refuses(..) | WaitsForLeader(_)
            | WaitsAtPaused(..) => routine(),

            // The end of a request.
            Reads(..) | ReadsNothing(..) | GetsValue(..) | GetsNoValue(..) | CannotRead(..)
            | SessionExpired(_) => milestone(),
            SavedOnce(write) => milestone().saves(write).names_write(write),
            OutcomeUnknown(..) => routine(),
            Saved(.., write, request)
            | Deleted(.., write, request)
            | Swapped(.., write, request)
            | SavedLate(.., write, request) => milestone().answers(*request).saves(write),
            AlreadySaved(.., request)
            | Abandoned(.., request)
            | RepliesWithoutResult(.., request)
            | Fails(_, request)
            | EndsWithoutReply(.., request)
            | Mismatches(.., request) => milestone().answers(*request),
            Overtaken(_, write, _) => milestone().names_write(write),
            CannotAsk(..) => milestone(),
            Gone(..) | Doomed(..) => routine().only_for_story(),
            StillWaits(..) | Confirmed(..) => routine(),

            // The lab's clients.
            LeavesSilent(..) => milestone().setback(),
            ProxyTries(..) | ProxyFindsDown(..) | ProxyCannotConnect(..) | ProxyTriesAgain(..) => {
                routine()
            }
            GetsNoHint(searcher, ..) | GetsUselessHint(searcher, ..) if searcher.is_proxy => {
                routine()
            }
            FindsDown(..) | CannotConnect(..) | GetsNoHint(..) | GetsUselessHint(..) => {
                routine().setback()
            }
            GetsHint(..) | SearchesInVain(..) | WillLoseReply(_) | ResultLost(..)
            | CutLoses(..) | ClientRetries(..) | NewClient(..) => routine(),

            // Recorded runs.
            RecordedLeader(..) => milestone(),
            RecordedAppend(_, index) | RecordedRemoval(_, index) | RecordedCommit(_, index) => {
                routine().names_index(*index)
            }
            RecordedVote(..) => routine(),

            // The beats of a request.
            Beat(_) => routine(),
            BeatOfStored(_, write) => routine().names_entry(write, EntryFate::Stored),
            BeatOfCommitted(_, write) => routine().names_entry(write, EntryFate::Committed),

            // The event log.
            Event(_) => routine(),
        }
    }

    pub(crate) fn of_violation(damage: &'a Damage) -> Self {
        match damage {
            Damage::StaleValue(.., write, _)
            | Damage::StaleNothing(_, write, _)
            | Damage::Endangered(_, write, _)
            | Damage::LostWrite(write, _) => harm().names_write(write),
            Damage::Found(_) | Damage::WrongResult(..) | Damage::StoredLate(..) => harm(),
        }
    }

    pub(crate) fn of_erasure(line: &Line) -> Self {
        Self {
            index: Properties::of_line(line).index,
            ..harm()
        }
    }

    pub(crate) fn of_rest() -> Self {
        outcome()
    }

    const fn begins(mut self, topic: Topic) -> Self {
        self.topic = Some(topic);
        self
    }

    const fn only_for_story(mut self) -> Self {
        self.is_only_for_story = true;
        self
    }

    const fn setback(mut self) -> Self {
        self.is_setback = true;
        self
    }

    const fn names_entry(mut self, command: &'a str, fate: EntryFate) -> Self {
        self.entry = Some((command, fate));
        self.names_write(command)
    }

    const fn names_write(mut self, write: &'a str) -> Self {
        self.write = Some(write);
        self
    }

    const fn names_index(mut self, index: LogIndex) -> Self {
        self.index = Some(index);
        self
    }

    const fn answers(mut self, request: u64) -> Self {
        self.request = Some(request);
        self
    }

    const fn saves(mut self, write: &'a str) -> Self {
        self.saved_write = Some(write);
        self
    }
}

fn routine<'a>() -> Properties<'a> {
    Properties::default()
}

fn milestone<'a>() -> Properties<'a> {
    Properties {
        weight: Weight::Milestone,
        ..routine()
    }
}

fn outcome<'a>() -> Properties<'a> {
    Properties {
        is_outcome: true,
        ..milestone()
    }
}

fn harm<'a>() -> Properties<'a> {
    Properties {
        weight: Weight::Harm,
        ..outcome()
    }
}
