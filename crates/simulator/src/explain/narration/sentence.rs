//! Everything that the narrator can say. Headlines, *Step*, challenges and the stories of changed rules select from
//! these sentences. [`Line`] is released and cannot grow, so a new sentence is a variant of [`News`] or of [`Deed`].

use std::fmt;

use flotilla_raft::{LogIndex, MessageKind, NodeId, NodeSet, Term};
use flotilla_text::i18n::{Lang, Translated, catalogue, paragraph};

use super::BrokenAssumption;
use crate::check::{Contradiction, Detail};
use crate::explain::wording::{
    EntryFate, EntryName, InWords, Line, Needed, ServerGroup, Several, Share, Topic,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Sentence {
    Line(Line),
    News(News),
    Deed(Deed),
    /// The assumptions come first, so that a reader does not blame Raft.
    Violation(Vec<BrokenAssumption>, Damage),
    /// The violation that [`Line`] can tell: a server overwrites a committed entry.
    Erasure(Vec<BrokenAssumption>, Line),
}

catalogue! {
    /// A headline that [`Line`] lacks.
    pub enum News {
        AsksInVain(server: NodeId, term: Term):
            "{server} only asks whether it could win. Too few can reply, so it stays in term {term}.";
        Deaf(leader: NodeId): "The messages of {leader} get out, but too few replies come back: it cannot confirm any write.";
        /// `what` is an operation, such as "write x=1".
        StillWaits(what: Translated, leader: NodeId): "“{what}” still waits: {leader} has too few replies so far.";
        CannotAsk(server: NodeId, key: String): "{server} cannot read {key}: it knows no leader to ask.";
        FollowersLearn(servers: Several, entry: EntryName, _index: LogIndex):
            "{servers} learns from the leader that {entry} is committed, and applies it."
            | "{servers} learn from the leader that {entry} is committed, and apply it." for servers;
        /// `kinds` has names from the paper, such as "RequestVoteReply".
        CrashedUnsent(server: NodeId, kinds: String, receivers: Several):
            "{server} has crashed. Its {kinds} to {receivers} had not left yet, and is lost.";
        CrashedUnwritten(server: NodeId, index: LogIndex): "{server} has crashed, and loses entry {index}: its disk had not stored it yet.";
        Wiped(server: NodeId): "The disk of {server} is wiped: its log, its term and its vote are gone.";
        RestartsEmpty(server: NodeId): "{server} restarts empty, because its disk was wiped.";
        RestartTogether(servers: Several): "{servers} restart with the state on their disks.";
        CatchUpTogether(servers: Several, _index: LogIndex):
            "{servers} have caught up: they have got the committed entries that they missed.";
        Joins(learners: Several):
            "{learners} is now a learner: it gets the log, but does not vote."
            | "{learners} are now learners: they get the log, but do not vote." for learners;
        ChangeCommitted(voters: Several, _index: LogIndex):
            "The membership change is committed: the only voter is {voters}."
            | "The membership change is committed: the voters are {voters}." for voters;
        /// `team` is a count such as "2 of 4 servers".
        ChangeStuck(leader: NodeId, team: Share, needed: Needed):
            "{leader} cannot commit the membership change: it can count on only {team}, and needs {needed}.";
        ChangeAwaits(learners: Several, _leader: NodeId): "The membership change waits for {learners} to catch up.";
        Retires(server: NodeId): "{server} has committed its own removal, and steps down.";
        TransferFails(leader: NodeId, successor: NodeId): "{successor} has not taken over in time, so {leader} gives up the transfer.";
    }
}

catalogue! {
    /// A single thing that servers or clients did. It gives no reason that a changed rule could make false.
    pub enum Deed {
        Campaigns(server: NodeId, term: Term): "{server} starts an election for term {term}.";
        Votes(servers: Several, candidate: NodeId, term: Term):
            "{servers} votes for {candidate} in term {term}." | "{servers} vote for {candidate} in term {term}." for servers;
        RefusesTerm(servers: Several, candidate: NodeId, term: Term):
            "{servers} is in term {term}, and refuses to vote for {candidate} because of the term."
            | "{servers} are in term {term}, and refuse to vote for {candidate} because of the term." for servers;
        RefusesSecondVote(servers: Several, candidate: NodeId, first: NodeId):
            "{servers} refuses to vote for {candidate}, because it has voted for {first}."
            | "{servers} refuse to vote for {candidate}, because they have voted for {first}." for servers;
        RefusesLog(servers: Several, candidate: NodeId):
            "{servers} compares the logs, and refuses to vote for {candidate}."
            | "{servers} compare the logs, and refuse to vote for {candidate}." for servers;
        Refuses(servers: Several, candidate: NodeId):
            "{servers} refuses to vote for {candidate}." | "{servers} refuse to vote for {candidate}." for servers;
        /// `votes` is a count such as "2 of 5 servers".
        HasVotes(candidate: NodeId, votes: Share, needed: Needed): "{candidate} has the votes of {votes}, and needs {needed}.";
        SplitVote(term: Term, candidates: Several): "The vote in term {term} is split between {candidates}: none of them has enough votes.";
        HasNoVote(server: NodeId, term: Term): "The votedFor of {server} is now empty in term {term}.";
        CountsOtherTerm(server: NodeId, voter: NodeId, term: Term): "{server} counts a vote that {voter} sent in term {term}.";
        CountsAgain(server: NodeId, voter: NodeId): "{server} counts the vote of {voter} again.";
        LeadsOn(server: NodeId, term: Term): "{server} moves to term {term}, and remains leader.";
        StepsDown(server: NodeId): "{server} steps down.";
        /// `voters` is a list such as "S1, S4 and S5". The cluster has further servers, which do not vote.
        CrashLeavesVoters(server: NodeId, left: usize, voters: Several):
            "{server} has crashed. Only {voters} votes, and it is up: still a majority."
            | "{server} has crashed. Only {voters} vote, and {left} of them are up: still a majority." for left;
        Restarts(server: NodeId, term: Term): "{server} restarts in term {term}, without a vote.";
        RestartsWithVote(server: NodeId, term: Term, candidate: NodeId): "{server} restarts in term {term}, with its vote for {candidate}.";
        /// `terms` is a list such as "[1, 1, 2]".
        HasLog(servers: Several, terms: String):
            "The log of {servers} now has the terms {terms}." | "The logs of {servers} now have the terms {terms}." for servers;
        HasEmptyLog(servers: Several): "The log of {servers} is empty." | "The logs of {servers} are empty." for servers;
        Deletes(servers: Several, first: LogIndex):
            "{servers} deletes its entries from index {first} on." | "{servers} delete their entries from index {first} on." for servers;
        /// `kind` is a name from the paper, such as "RequestVoteReply".
        GetsDelayed(server: NodeId, kind: MessageKind, sender: NodeId, term: Term):
            "{server} now gets the delayed {kind} that {sender} sent in term {term}.";
        GetsDelayedEntries(server: NodeId, sender: NodeId, term: Term, last: LogIndex):
            "{server} now gets the delayed AppendEntries that {sender} sent in term {term}. That message ends at index {last}.";
        RejectsTerm(servers: Several, leader: NodeId):
            "{servers} does not accept {leader} as its leader, and rejects an AppendEntries."
            | "{servers} do not accept {leader} as their leader, and reject an AppendEntries." for servers;
        RejectsLog(server: NodeId, leader: NodeId, index: LogIndex):
            "{server} rejects an AppendEntries from {leader} with prevLogIndex {index}.";
        RejectsConflict(servers: Several, index: LogIndex, own: Term, term: Term):
            "{servers} rejects the AppendEntries: its entry {index} is from term {own}, but the leader's is from term {term}."
            | "{servers} reject the AppendEntries: their entry {index} is from term {own}, but the leader's is from term {term}." for servers;
        CountsMissingCopy(leader: NodeId, server: NodeId, index: LogIndex):
            "{leader} counts its entry {index} as stored on {server}, but the disk of {server} does not have it.";
        Declares(server: NodeId, index: LogIndex): "{server} declares the entries up to index {index} committed.";
        CommitsAlone(entry: EntryName): "{entry} is on the disk of the only voter: committed.";
        SnapshotTogether(servers: Several): "{servers} replace old entries with a snapshot of the current values.";
        Believes(servers: Several, index: LogIndex):
            "{servers} now treats its entry {index} as committed." | "{servers} now treat their entry {index} as committed." for servers;
        Applies(servers: Several, index: LogIndex, term: Term):
            "{servers} applies entry {index} of term {term}." | "{servers} apply entry {index} of term {term}." for servers;
        SkipsRetry(server: NodeId, index: LogIndex): "{server} skips entry {index}, which is a retry.";
        ServesRead(leader: NodeId, index: LogIndex, last: LogIndex):
            "{leader} confirms a read with commitIndex {index}, while its log ends at index {last}.";
        /// `what` is an operation, such as "write x=1".
        Confirmed(client: String, what: Translated): "Client {client} learns that “{what}” has succeeded.";
        /// `write` is a key and its value, such as "x=1".
        Saved(write: String, _request: u64): "The client hears that {write} is saved.";
        Fails(what: Translated, _request: u64): "The client hears that “{what}” has failed.";
        GetsNoReply(what: Translated, _request: u64): "The client has got no reply to “{what}”, and gives up.";
        Mismatches(what: Translated, key: String, _request: u64): "The client hears that “{what}” has failed: {key} is not as expected.";
    }
}

catalogue! {
    /// The second part of a sentence about a violation.
    pub enum Damage {
        Found(sentence: InWords<Box<Detail>>): "{sentence}";
        WrongResult(sentence: InWords<Box<Contradiction>>, _operation: u64): "{sentence}";
        /// `write` is a key and its value, such as "x=1", here and below.
        StaleValue(server: NodeId, value: String, write: String, _operation: u64):
            "A stale read: {server} replies {value}, although {write} was already saved.";
        StaleNothing(server: NodeId, write: String, _operation: u64):
            "A stale read: {server} finds no value, although {write} was already saved.";
        LostWrite(write: String, _operation: u64): "Your write {write} is lost, although it was saved.";
    }
}

/// If two things happen at once, the headline tells the weightier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Weight {
    Routine,
    TurningPoint,
    Harm,
}

impl Sentence {
    pub fn say(&self, lang: Lang) -> String {
        match self {
            Self::Line(line) => line.say(lang),
            Self::News(news) => news.say(lang),
            Self::Deed(deed) => deed.say(lang),
            Self::Violation(broken, damage) => after_assumptions(broken, damage.say(lang), lang),
            Self::Erasure(broken, line) => after_assumptions(broken, line.say(lang), lang),
        }
    }

    /// The sentence for programs that know only the released type.
    pub(super) fn to_line(&self) -> Line {
        match self.clone() {
            Self::Line(line) | Self::Erasure(_, line) => line,
            other => Line::Event(Translated::new(move |lang| other.say(lang))),
        }
    }

    /// See [`Line::entry`].
    pub fn entry(&self) -> Option<(&str, EntryFate)> {
        match self {
            Self::Line(line) => line.entry(),
            Self::News(News::FollowersLearn(_, entry, _))
            | Self::Deed(Deed::CommitsAlone(entry)) => Some((&entry.command, EntryFate::Committed)),
            Self::News(_) | Self::Deed(_) | Self::Violation(..) | Self::Erasure(..) => None,
        }
    }

    /// See [`Line::topic`].
    pub fn topic(&self) -> Option<Topic> {
        match self {
            Self::Line(line) => line.topic(),
            Self::News(News::CrashedUnsent(..) | News::CrashedUnwritten(..)) => Some(Topic::Crash),
            Self::News(News::RestartsEmpty(_) | News::RestartTogether(_)) => Some(Topic::Restart),
            Self::Deed(Deed::CrashLeavesVoters(..)) => Some(Topic::Crash),
            Self::Deed(Deed::SnapshotTogether(_)) => Some(Topic::Snapshot),
            Self::News(News::Wiped(_)) => Some(Topic::Disk),
            Self::News(News::Joins(_)) => Some(Topic::Members),
            Self::News(_) | Self::Deed(_) | Self::Violation(..) | Self::Erasure(..) => None,
        }
    }

    /// `true` for a result that concerns the whole cluster, such as a new leader or a commit.
    pub const fn is_outcome(&self) -> bool {
        match self {
            Self::Line(line) => line.is_outcome(),
            Self::News(news) => matches!(
                news,
                News::AsksInVain(..)
                    | News::Deaf(_)
                    | News::CatchUpTogether(..)
                    | News::ChangeCommitted(..)
                    | News::ChangeStuck(..)
            ),
            Self::Deed(deed) => matches!(deed, Deed::SplitVote(..) | Deed::CommitsAlone(_)),
            Self::Violation(..) | Self::Erasure(..) => true,
        }
    }

    pub const fn is_violation(&self) -> bool {
        matches!(self, Self::Violation(..) | Self::Erasure(..))
    }

    pub const fn is_win(&self) -> bool {
        matches!(
            self,
            Self::Line(
                Line::Leads(..)
                    | Line::LeadsJoint(..)
                    | Line::LeadsToo(..)
                    | Line::RecordedLeader(..)
            )
        )
    }

    /// The number of the request whose reply the sentence tells.
    pub const fn request(&self) -> Option<u64> {
        match *self {
            Self::Deed(
                Deed::Saved(_, request)
                | Deed::Fails(_, request)
                | Deed::GetsNoReply(_, request)
                | Deed::Mismatches(.., request),
            ) => Some(request),
            _ => None,
        }
    }

    pub(super) const fn weight(&self) -> Weight {
        match self {
            Self::Violation(..) | Self::Erasure(..) => Weight::Harm,
            // It names no write.
            Self::Line(Line::Removed(..)) => Weight::Routine,
            Self::Line(
                Line::StepsDown(..)
                | Line::LosesMajority(_)
                | Line::GetsValue(..)
                | Line::GetsNoValue(..)
                | Line::SavedOnce(_)
                | Line::SessionExpired(_)
                | Line::CannotStore(..)
                | Line::CannotRead(..)
                | Line::IsDown(..)
                | Line::NamesLeader(..)
                | Line::KnowsNoLeader(..)
                | Line::HandsOver(..),
            )
            | Self::News(News::Retires(_) | News::CannotAsk(..))
            | Self::Deed(Deed::StepsDown(_)) => Weight::TurningPoint,
            _ if self.is_outcome() || self.is_win() || self.request().is_some() => {
                Weight::TurningPoint
            }
            _ => Weight::Routine,
        }
    }

    /// `true` if this sentence says all that another one about the same event says.
    pub(super) fn includes(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Line(Line::StepsDownAndOverwrites(..)), Self::Line(Line::StepsDown(..)))
            | (Self::Line(Line::SavedOnce(_)), Self::Deed(Deed::Saved(..)))
            | (Self::Erasure(..), Self::Line(Line::Removed(..)))
            | (
                Self::Violation(_, Damage::StaleValue(..) | Damage::StaleNothing(..)),
                Self::Line(Line::GetsValue(..) | Line::GetsNoValue(..)),
            ) => true,
            _ => self == other,
        }
    }

    /// `true` if the two differ at most in their names and numbers.
    pub fn is_like(&self, other: &Self) -> bool {
        use std::mem::discriminant as kind;
        match (self, other) {
            (Self::Line(one), Self::Line(other))
            | (Self::Erasure(_, one), Self::Erasure(_, other)) => kind(one) == kind(other),
            (Self::News(one), Self::News(other)) => kind(one) == kind(other),
            (Self::Deed(one), Self::Deed(other)) => kind(one) == kind(other),
            (Self::Violation(_, one), Self::Violation(_, other)) => kind(one) == kind(other),
            _ => false,
        }
    }

    /// One sentence for both, if they say the same of different servers.
    pub fn joined_with(&self, other: &Self) -> Option<Self> {
        let (own, plural) = self.about(NodeSet::EMPTY)?;
        let (others, other_plural) = other.about(NodeSet::EMPTY)?;
        if plural != other_plural || !own.intersection(others).is_empty() {
            return None;
        }

        self.about(own.union(others)).map(|(_, joined)| joined)
    }

    /// The servers that the sentence is about, if it has a plural.
    pub fn servers(&self) -> Option<NodeSet> {
        self.about(NodeSet::EMPTY).map(|(servers, _)| servers)
    }

    /// The sentence's own servers, and its plural with `servers` in their place.
    fn about(&self, servers: NodeSet) -> Option<(NodeSet, Self)> {
        let mut plural = match *self {
            Self::Line(Line::Restarted(server)) => News::RestartTogether(server.into()).into(),
            Self::Line(Line::CaughtUp(server, index)) => {
                News::CatchUpTogether(server.into(), index).into()
            }
            Self::Line(Line::Snapshot(server)) => Deed::SnapshotTogether(server.into()).into(),
            _ => self.clone(),
        };

        let place = match &mut plural {
            Self::Line(
                Line::RefuseVotes(ServerGroup(own), count, _)
                | Line::Store(ServerGroup(own), count, _)
                | Line::Reject(ServerGroup(own), count, _)
                | Line::Learn(ServerGroup(own), count, _),
            ) => {
                *count = servers.len();
                own
            }
            Self::News(
                News::FollowersLearn(own, ..)
                | News::RestartTogether(own)
                | News::CatchUpTogether(own, _),
            )
            | Self::Deed(
                Deed::Votes(own, ..)
                | Deed::RefusesTerm(own, ..)
                | Deed::RefusesSecondVote(own, ..)
                | Deed::RefusesLog(own, _)
                | Deed::HasLog(own, _)
                | Deed::HasEmptyLog(own)
                | Deed::Deletes(own, _)
                | Deed::RejectsTerm(own, _)
                | Deed::RejectsConflict(own, ..)
                | Deed::SnapshotTogether(own)
                | Deed::Believes(own, _)
                | Deed::Applies(own, ..),
            ) => &mut own.0,
            _ => return None,
        };
        let own = std::mem::replace(place, servers);
        Some((own, plural))
    }
}

fn after_assumptions(broken: &[BrokenAssumption], damage: String, lang: Lang) -> String {
    let broken = broken.iter().map(|assumption| assumption.say(lang));
    paragraph(broken.chain([damage]), lang)
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::English))
    }
}

impl From<Line> for Sentence {
    fn from(line: Line) -> Self {
        Self::Line(line)
    }
}

impl From<News> for Sentence {
    fn from(news: News) -> Self {
        Self::News(news)
    }
}

impl From<Deed> for Sentence {
    fn from(deed: Deed) -> Self {
        Self::Deed(deed)
    }
}
