//! The sentences of the narration.

use std::fmt::Display;

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_text::i18n::{Lang, Placeholder, Translated, catalogue, say};

use super::{ServerGroup, on_one_line, short_form};
use crate::sim::kv::Operation;

catalogue! {
    /// A line of the narration. `to_string()` says it in English.
    pub enum Line {
        NobodyLeads: "There is no leader yet. The first server to time out starts an election.";
        Campaigns(server: NodeId, term: Term):
            "{server} times out first. It starts an election for term {term} and asks for votes.";
        CampaignsNext(server: NodeId, term: Term):
            "{server} times out. It starts an election for term {term} and asks for votes.";
        CampaignsAlone(server: NodeId, term: Term):
            "{server} times out. As the only voter, it needs just its own vote to win term {term}.";
        CampaignsToo(server: NodeId, other: NodeId):
            "{server} times out too. Now {server} and {other} are both candidates.";
        CampaignTogether(count: usize, term: Term):
            "{count} servers are candidates in term {term}. Each has voted for itself.";
        CampaignsInVain(server: NodeId, reach: usize, voters: usize):
            "{server} asks for votes, but it can count on only {reach} of {voters} servers.";
        CampaignsInVainJoint(server: NodeId, reach: Translated):
            "{server} asks for votes, but it can count on only {reach}. It needs a majority of both the old and the new configuration.";
        CampaignInTurn(servers: Translated): "{servers} ask for votes in turn, but none can reach a majority.";
        AsksFirst(server: NodeId): "{server} times out. It asks whether the others would vote for it.";
        CampaignsOutside(server: NodeId): "{server} asks for votes, because it does not know that its removal is committed.";
        /// `servers` have refused, and `count` is their number.
        Defeated(server: NodeId, servers: ServerGroup, count: usize):
            "{server} cannot win: {servers} has a more up-to-date log, and refuses its vote."
            | "{server} cannot win: {servers} have more up-to-date logs, and refuse their votes." for count;
        TakesOver(server: NodeId, from: NodeId): "{from} hands over to {server}, which starts an election.";
        Leads(server: NodeId, votes: usize, voters: usize, term: Term):
            "{server} wins term {term} with {votes} of {voters} votes.";
        LeadsJoint(server: NodeId, votes: Translated, term: Term):
            "{server} wins term {term} with the votes of {votes}.";
        LeadsToo(server: NodeId, votes: usize, voters: usize, term: Term):
            "Two leaders, but only {server} has a majority: it wins {votes} of {voters} votes in term {term}.";
        RecordedVote(server: NodeId, candidate: NodeId, term: Term): "{server} votes for {candidate} in term {term}.";
        RecordedLeader(server: NodeId, term: Term): "{server} becomes leader of term {term}.";
        RecordedAppend(server: NodeId, index: LogIndex): "{server} stores entries up to index {index}.";
        RecordedRemoval(server: NodeId, first: LogIndex): "{server} deletes its entries from index {first} on.";
        RecordedCommit(server: NodeId, index: LogIndex): "{server} commits the entries up to index {index}.";
        StepsDown(server: NodeId, term: Term): "{server} learns that term {term} has begun, and steps down.";
        LosesMajority(server: NodeId): "{server} hears from too few servers, and steps down.";
        /// `what` is a key and its value: "x=1".
        Writes(client: String, what: String): "Client {client} writes {what}.";
        StartsRead(client: String, key: String): "Client {client} asks to read {key}.";
        Asks(client: String, what: Translated): "Client {client} sends “{what}”.";
        Appends(server: NodeId, what: String): "{server} appends {what} to its log and starts to replicate it.";
        /// `entry` names a log entry: "x=1", or "x=1 (index 3, term 2)".
        StaysOpen(entry: EntryName, reach: usize, voters: usize):
            "Only {reach} of {voters} servers can receive {entry}. That is not a majority, so it stays uncommitted for now.";
        StaysOpenJoint(entry: EntryName, needs: Translated, reach: ServerGroup):
            "{entry} stays uncommitted for now: it must be stored on {needs}, but can reach only {reach}.";
        Snapshot(server: NodeId): "{server} replaces old entries with a snapshot of the current values.";
        CommittedUnnoticed(entry: EntryName):
            "{entry} has already reached a majority in its own term, so it is committed. No server knows that yet.";
        OnQuorumUnnoticed(entry: EntryName):
            "In its own term, {entry} has reached as many servers as the changed rules require, so it is committed. No server knows that yet.";
        Committed(entry: EntryName, count: usize, members: usize):
            "The leader learns that {entry} is on a majority, {count} of {members} servers: committed.";
        /// Under a changed rule, a leader declares an entry committed that is not.
        CommittedByFew(entry: EntryName, count: usize, members: usize):
            "{entry} is on disk at {count} of {members} servers, and the leader only declares it committed.";
        CommittedWithEarlier(entry: EntryName, count: usize, members: usize):
            "The leader learns that {entry} is on a majority, {count} of {members} servers: committed, and so is everything before it.";
        CommittedJoint(entry: EntryName, count: Translated): "{entry} is on {count}: committed.";
        CommittedWith(entry: EntryName, server: NodeId, term: Term):
            "A majority stores an entry from {server}'s own term {term}. That also commits the earlier entry {entry}.";
        Reads(client: String, key: String, value: String, server: NodeId):
            "Client {client} reads {key} from {server}: {value}.";
        ReadsNothing(client: String, key: String, server: NodeId):
            "Client {client} reads {key} from {server}: there is no value.";
        NoAnswer(server: NodeId, what: Translated): "{server} does not reply. The client sends “{what}” to another server.";
        CrashedMeanwhile(server: NodeId, what: Translated):
            "{server} crashed before it replied. The client sends “{what}” to another server.";
        Refuses(server: NodeId, what: Translated):
            "{server} is down and refuses the connection. The client sends “{what}” to another server.";
        OutcomeUnknown(client: String, what: Translated):
            "Client {client} got no result: “{what}” may or may not have happened.";
        Removed(server: NodeId, count: u64): "{server} overwrites {count} of its entries with the new leader's.";
        RemovedWrite(server: NodeId, entry: EntryName):
            "{server} deletes {entry}: the new leader does not have it.";
        RemovedAndSentAgain(server: NodeId, what: String, other: NodeId):
            "{server} deletes its uncommitted entry {what}. The client has resent the request to {other}.";
        ErasedCommitted(server: NodeId, index: LogIndex):
            "{server} overwrites entry {index}, although it was committed: the entry is lost.";
        ErasedDeclared(server: NodeId, index: LogIndex):
            "{server} overwrites entry {index}, although it was declared committed: the entry is lost.";
        LeaderCrashed(server: NodeId): "The leader {server} has crashed. The others notice when its heartbeats stop.";
        Crashed(server: NodeId, left: usize, members: usize):
            "{server} has crashed. {left} of {members} servers are up: still a majority.";
        CrashedTooMany(server: NodeId, left: usize, members: usize):
            "{server} has crashed. That leaves only {left} of {members} servers: without a majority, nothing can be decided.";
        EnoughWork(server: NodeId, working: Translated):
            "{server} has crashed. {working} can still work together: a majority.";
        TooFewWork(server: NodeId, working: Translated, needs: Translated):
            "{server} has crashed. Only {working} can work together, and a decision needs {needs}.";
        CrashedPlain(server: NodeId): "{server} has crashed.";
        CrashedLast(server: NodeId): "{server} has crashed. No server is up: nothing happens until one restarts.";
        Restarted(server: NodeId): "{server} restarts with the state on its disk.";
        CaughtUp(server: NodeId, _index: LogIndex):
            "{server} has caught up: it has got the committed entries that it lacked.";
        GetsSnapshot(server: NodeId, index: LogIndex):
            "{server} gets a snapshot, which covers the entries up to index {index}.";
        Paused(server: NodeId): "{server} is paused: it does nothing until it resumes.";
        Resumed(server: NodeId): "{server} resumes where it was paused.";
        DiskHangs(server: NodeId): "The disk of {server} hangs. {server} still sends and receives, but stores nothing.";
        DiskGoesOn(server: NodeId): "The disk of {server} works again.";
        Isolated(server: NodeId): "{server} is isolated: no message gets in or out.";
        Partitioned(groups: String): "The network is partitioned: {groups}. Messages stay within a group.";
        Cut(links: String): "The network is cut at {links}: no message gets through there.";
        Mended(links: String): "The network is healed at {links}: messages get through again.";
        Lost(entry: EntryName, from: NodeId, to: NodeId):
            "{entry} from {from} cannot reach {to}: that link is cut.";
        Healed: "The network is healed: every link works again.";
        Members(members: Translated): "Membership change: the leader now counts {members} as the voters.";
        MembersJoint(needs: Translated): "Joint consensus: for now, a decision needs {needs}.";
        Learners(voters: Translated, learners: Translated):
            "The leader now counts {voters} as the voters, and the log also goes to {learners}.";
        GivesUp(server: NodeId, learners: Translated):
            "{learners} did not catch up. {server} abandons that membership change and turns to the next.";
        Chaos: "Random faults begin: servers crash and the network fails.";
        ChaosEnds: "The random faults end, and everything is healed.";
        /// `what` is an operation, such as "write x=1", here and below.
        WaitsForLeader(what: Translated): "There is no leader, so “{what}” waits for one.";
        WaitsAtPaused(what: Translated, server: NodeId): "“{what}” waits, because {server} is paused.";
        IsDown(server: NodeId, what: Translated): "{server} cannot take “{what}”: it is down.";
        NamesLeader(server: NodeId, what: Translated, leader: NodeId): "{server} refuses “{what}”: it is not the leader, and names {leader}.";
        KnowsNoLeader(server: NodeId, what: Translated): "{server} refuses “{what}”: it is not the leader, and knows of none.";
        HandsOver(server: NodeId, what: Translated, successor: NodeId): "{server} refuses “{what}”: it is transferring leadership to {successor}.";
        /// `writes` is a list such as "x=1, x=2", and `reach` a number such as "2 of 5".
        CannotCommit(server: NodeId, writes: Translated, reach: Translated): "{server} cannot commit {writes}: it reaches only {reach} servers.";
        CannotStore(server: NodeId, writes: Translated): "{server} cannot commit {writes}: too few servers can write to their disks.";
        CannotRead(server: NodeId, key: String, reach: Translated): "{server} cannot read {key}: it must confirm that it is still the leader, but reaches only {reach} servers.";
        CrashedBeforeSending(server: NodeId, writes: Translated): "{server} has crashed, and its unsent messages are lost. Only its own log has {writes}.";
        Overwrites(server: NodeId, writes: Translated): "{server} overwrites {writes}: the new leader's log has other entries there.";
        StepsDownAndOverwrites(server: NodeId, term: Term, writes: Translated): "{server} learns that term {term} has begun, and steps down. It overwrites {writes} with the new leader's entries.";
        RequestsWrite(what: String): "A client writes {what}.";
        RequestsRead(key: String): "A client asks to read {key}.";
        Requests(what: Translated): "A client sends “{what}”.";
        GetsValue(key: String, value: String, server: NodeId): "The client reads {key} from {server}: {value}.";
        GetsNoValue(key: String, server: NodeId): "The client reads {key} from {server}: there is no value.";
        GetsNoReply(what: Translated): "The client got no result: “{what}” may or may not have happened.";
        Retries(what: String, server: NodeId): "The client retries {what} at {server}, with the same session and number.";
        SavedOnce(what: String): "{what} is saved. It was sent more than once, but took effect only once.";
        SessionExpired(what: String): "The retry of {what} comes too late: its session has expired, so the outcome stays unknown.";
        DroppedAppend(from: NodeId, to: NodeId): "The AppendEntries for {to} is lost. If {to} lacks its entries, {from} finds out with its next heartbeats, and sends them again.";
        DroppedHeartbeat(from: NodeId, to: NodeId): "The heartbeat from {from} is lost. It had no entries, but the election timer of {to} is not reset.";
        DroppedReply(from: NodeId, to: NodeId): "The reply from {from} is lost. {to} asks again with its next heartbeat.";
        DroppedVote(from: NodeId, to: NodeId): "The message from {from} to {to} is lost. If no candidate gets enough votes, a later timeout starts a new election.";
        /// `count` is the number of `servers`, here and below.
        GrantVotes(servers: ServerGroup, count: usize, candidate: NodeId): "{servers} gets the request, and votes for {candidate}." | "{servers} get the request, and vote for {candidate}." for count;
        RefuseVotes(servers: ServerGroup, count: usize, candidate: NodeId): "{servers} refuses to vote for {candidate}." | "{servers} refuse to vote for {candidate}." for count;
        Store(servers: ServerGroup, count: usize, index: LogIndex): "{servers} appends the leader's entries up to index {index}." | "{servers} append the leader's entries up to index {index}." for count;
        Reject(servers: ServerGroup, count: usize, index: LogIndex): "{servers} rejects the AppendEntries: it lacks the leader's entry {index}." | "{servers} reject the AppendEntries: they lack the leader's entry {index}." for count;
        Learn(servers: ServerGroup, count: usize, index: LogIndex): "{servers} learns from the leader that entry {index} is committed, and applies it." | "{servers} learn from the leader that entry {index} is committed, and apply it." for count;
        Commits(leader: ServerGroup, index: LogIndex): "{leader} has enough replies, and commits the entries up to index {index}.";
        BacksUp(leader: ServerGroup): "{leader} gets a rejection, lowers nextIndex, and tries again.";
        WaitsForOwnTerm(leader: ServerGroup, index: LogIndex): "{leader} does not commit entry {index} by counting its copies: it is from an earlier term.";
        /// A whole sentence of the event log.
        Event(sentence: Translated): "{sentence}";
    }
}

catalogue! {
    /// The subject of a line in one word.
    pub enum Topic {
        Election: "Election";
        Write: "Write" as "noun";
        Read: "Read" as "noun";
        Crash: "Crash" as "noun";
        Restart: "Restart" as "noun";
        Pause: "Pause" as "noun";
        Disk: "Disk";
        Partition: "Partition";
        Cut: "Cut" as "noun";
        Healing: "Healing";
        Members: "Members";
        Snapshot: "Snapshot";
        Chaos: "Random faults";
    }
}

/// The name of an entry in a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EntryName {
    pub(crate) command: String,
    /// The index and term, if another entry has the same command.
    place: Option<(LogIndex, Term)>,
    /// A compare-and-set keeps its condition. Its short form would read as if the commit had set the value.
    attempt: Option<Operation>,
}

impl EntryName {
    pub(crate) fn new(operation: &Operation, place: Option<(LogIndex, Term)>) -> Self {
        Self {
            command: short_form(operation),
            place,
            attempt: matches!(operation, Operation::Cas { .. }).then(|| operation.clone()),
        }
    }

    /// The command, and the index and term if the sentence gives them.
    pub fn parts(&self) -> (&str, Option<(LogIndex, Term)>) {
        (&self.command, self.place)
    }
}

impl Placeholder for EntryName {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let command = match &self.attempt {
            Some(attempt) => say!(
                lang,
                "“{operation}”",
                operation = on_one_line(&attempt.text(lang))
            ),
            None => self.command.clone(),
        };
        match self.place {
            Some((index, term)) => say!(
                lang,
                "{command} (index {index}, term {term})",
                command,
                index,
                term
            ),
            None => command,
        }
    }
}

/// The state of an entry at the moment of the line that names it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryFate {
    /// The client has asked for it; no log has it yet.
    Requested,
    Stored,
    Committed,
    Removed,
}

impl Line {
    /// The lab gives each request a free client, whose name means nothing to the reader.
    pub(crate) fn without_client_name(self) -> Self {
        match self {
            Self::Writes(_, what) => Self::RequestsWrite(what),
            Self::StartsRead(_, key) => Self::RequestsRead(key),
            Self::Asks(_, what) => Self::Requests(what),
            Self::Reads(_, key, value, server) => Self::GetsValue(key, value, server),
            Self::ReadsNothing(_, key, server) => Self::GetsNoValue(key, server),
            Self::OutcomeUnknown(_, what) => Self::GetsNoReply(what),
            other => other,
        }
    }

    /// Returns the command that the line names, as it stands in the sentence.
    pub fn entry(&self) -> Option<(&str, EntryFate)> {
        Some(match self {
            Self::Writes(_, what) | Self::RequestsWrite(what) | Self::Retries(what, _) => {
                (what, EntryFate::Requested)
            }
            Self::Appends(_, what) => (what, EntryFate::Stored),
            Self::StaysOpen(entry, ..)
            | Self::StaysOpenJoint(entry, ..)
            | Self::CommittedUnnoticed(entry)
            | Self::OnQuorumUnnoticed(entry)
            | Self::Lost(entry, ..) => (&entry.command, EntryFate::Stored),
            Self::Committed(entry, ..)
            | Self::CommittedByFew(entry, ..)
            | Self::CommittedWithEarlier(entry, ..)
            | Self::CommittedJoint(entry, ..)
            | Self::CommittedWith(entry, ..) => (&entry.command, EntryFate::Committed),
            Self::RemovedWrite(_, entry) => (&entry.command, EntryFate::Removed),
            Self::RemovedAndSentAgain(_, what, _) => (what, EntryFate::Removed),
            _ => return None,
        })
    }

    /// Returns `None` for a line that continues what is going on.
    pub fn topic(&self) -> Option<Topic> {
        Some(match self {
            Self::Campaigns(..)
            | Self::CampaignsNext(..)
            | Self::CampaignsAlone(..)
            | Self::AsksFirst(_)
            | Self::TakesOver(..) => Topic::Election,
            Self::StartsRead(..) | Self::RequestsRead(_) => Topic::Read,
            Self::Writes(..) | Self::Asks(..) | Self::RequestsWrite(_) | Self::Requests(_) => {
                Topic::Write
            }
            Self::LeaderCrashed(_)
            | Self::CrashedBeforeSending(..)
            | Self::Crashed(..)
            | Self::CrashedTooMany(..)
            | Self::EnoughWork(..)
            | Self::TooFewWork(..)
            | Self::CrashedPlain(_)
            | Self::CrashedLast(_) => Topic::Crash,
            Self::Restarted(_) => Topic::Restart,
            Self::Paused(_) => Topic::Pause,
            Self::DiskHangs(_) => Topic::Disk,
            Self::Isolated(_) | Self::Partitioned(_) => Topic::Partition,
            Self::Cut(_) => Topic::Cut,
            Self::Mended(_) | Self::Healed | Self::ChaosEnds => Topic::Healing,
            Self::Members(_) | Self::MembersJoint(_) | Self::Learners(..) => Topic::Members,
            Self::Snapshot(_) => Topic::Snapshot,
            Self::Chaos => Topic::Chaos,
            _ => return None,
        })
    }

    pub(crate) const fn is_outcome(&self) -> bool {
        matches!(
            self,
            Self::Leads(..)
                | Self::LeadsToo(..)
                | Self::LeadsJoint(..)
                | Self::StaysOpenJoint(..)
                | Self::CommittedJoint(..)
                | Self::CampaignsInVainJoint(..)
                | Self::CaughtUp(..)
                | Self::GivesUp(..)
                | Self::CannotCommit(..)
                | Self::Overwrites(..)
                | Self::StepsDownAndOverwrites(..)
                | Self::GetsSnapshot(..)
                | Self::StaysOpen(..)
                | Self::Committed(..)
                | Self::CommittedByFew(..)
                | Self::CommittedWith(..)
                | Self::CommittedWithEarlier(..)
                | Self::Lost(..)
                | Self::CampaignsInVain(..)
                | Self::CampaignInTurn(_)
                | Self::CampaignsOutside(_)
                | Self::ErasedCommitted(..)
                | Self::ErasedDeclared(..)
                | Self::Removed(..)
                | Self::RemovedWrite(..)
                | Self::RemovedAndSentAgain(..)
        )
    }
}
