//! The sentences of an answer. They are in the past tense, because the run may have gone on.

use flotilla_raft::{LogIndex, NodeId, Span, Term, Time};
use flotilla_text::i18n::catalogue;

use super::{InWords, Needed, Several, Share};
use crate::explain::observed::Period;
use crate::sim::{ClockRate, Happening, Probability, SpanRange};

catalogue! {
    pub enum Reason {
        Down(servers: Several, _period: Period): "{servers} was down." | "{servers} were down." for servers;
        Paused(servers: Several, _period: Period): "{servers} was paused." | "{servers} were paused." for servers;
        Isolated(server: NodeId, _period: Period): "{server} was cut off from all other servers.";
        CutOffFromMajority(server: NodeId, others: Several, _period: Period): "{server} was cut off from a majority: {others}.";
        CutOff(server: NodeId, others: Several, _period: Period): "{server} was cut off from {others}.";
        CutTo(server: NodeId, others: Several, _period: Period): "The link from {server} to {others} was cut." | "The links from {server} to {others} were cut." for others;
        CutFrom(server: NodeId, others: Several, _period: Period): "The link from {others} to {server} was cut." | "The links from {others} to {server} were cut." for others;
        DiskHung(servers: Several, _period: Period): "The disk of {servers} hung." | "The disks of {servers} hung." for servers;
        SlowDisk(servers: Several, sync: SpanRange, _period: Period): "A write to the disk of {servers} took {sync}." | "A write to the disks of {servers} took {sync}." for servers;
        Dropped(server: NodeId, others: Several, _period: Period): "Messages that {server} exchanged with {others} were dropped.";
        Delayed(server: NodeId, others: Several, _period: Period): "Messages that {server} exchanged with {others} were held back.";
        Lossy(server: NodeId, others: Several, share: InWords<Probability>, _period: Period):
            "The link of {server} with {others} lost {share} of its messages." | "The links of {server} with {others} lost {share} of their messages." for others;
        SlowLinks(server: NodeId, others: Several, latency: SpanRange, _period: Period):
            "A message took {latency} on the link of {server} with {others}." | "A message took {latency} on the links of {server} with {others}." for others;
        TooLate(round_trip: InWords<Span>, timeout: InWords<Span>): "So a reply took at least {round_trip}, but an election timeout lasts at most {timeout}.";
        Clock(server: NodeId, rate: ClockRate, _period: Period): "The clock of {server} ran at {rate} times the normal speed.";
        /// `team` is a count such as "2 of 5 servers".
        TooFew(server: NodeId, team: Share, needed: Needed): "{server} could count on only {team}, and needed {needed}.";
        /// The sentences after this one tell the faults of that earlier time.
        Outage(server: NodeId, until: InWords<Time>): "Until {until}, too few servers had been able to answer {server}.";

        NoLeaderYet: "All servers start as followers, and there was no leader yet to send them heartbeats.";
        Silence(server: NodeId, leader: NodeId, duration: InWords<Span>): "{server} had got no heartbeat from the leader {leader} for {duration}.";
        RefusedLeader(server: NodeId, leader: NodeId): "{server} had rejected the heartbeats of the leader {leader}, because its own term was higher.";
        LeaderCrashed(leader: NodeId): "The leader {leader} had crashed, so its heartbeats had stopped.";
        LeaderSteppedDown(leader: NodeId): "The leader {leader} had stepped down, so its heartbeats had stopped.";
        LedUntilCrash(server: NodeId): "{server} had been the leader until it crashed, and a server always restarts as a follower.";
        SteppedDown(server: NodeId): "{server} had been the leader, but had stepped down.";
        Forced(server: NodeId): "An action made {server} time out.";
        HandedOver(leader: NodeId, server: NodeId): "The leader {leader} had told {server} to take over.";
        ShortTimeout(server: NodeId, timeout: InWords<Span>, heartbeat: InWords<Span>):
            "{server} could time out after {timeout}, and a heartbeat came only every {heartbeat}.";
        Outside(server: NodeId): "{server} had been removed, and a leader sends heartbeats only to members.";
        OnlyAsks(server: NodeId): "{server} sent PreVotes, and would raise its term only if a majority granted them.";
        Votes(server: NodeId, votes: Share, voters: Several, needed: Needed): "{server} had the votes of {votes} ({voters}), and needed {needed}.";
        SplitVote(term: Term, candidates: Several): "Nobody had won term {term}: {candidates} were candidates at once, and split the votes.";
        OutdatedCandidate(term: Term, candidate: NodeId, voters: Several):
            "Nobody had won term {term}: the log of the candidate {candidate} was behind that of {voters}.";
        VotesMissing(term: Term, candidate: NodeId): "Nobody had won term {term}: too few votes had reached {candidate} in time.";
        FreeVote(voter: NodeId, candidate: NodeId):
            "{voter} had not voted for anybody else in this term, and the log of {candidate} was at least as up to date as its own.";
        /// `write` is a key and its value, such as "x=1", here and below.
        LacksWrite(candidate: NodeId, write: String, voter: NodeId): "{candidate} lacked {write}, which {voter} stored. So the log of {voter} was more up to date.";
        LacksEntry(candidate: NodeId, index: LogIndex, term: Term, voter: NodeId):
            "{candidate} lacked entry {index} of term {term}, which {voter} stored. So the log of {voter} was more up to date.";
        LaterLastTerm(voter: NodeId, later: Term, candidate: NodeId, earlier: Term):
            "The last entry of {voter} was from term {later}, and that of {candidate} only from term {earlier}. The later term makes a log more up to date, whatever its length.";
        HigherTerm(server: NodeId, own: Term, sender: NodeId, term: Term): "{server} was the leader of term {own}, and a message from {sender} had the higher term {term}.";
        RaisedTerm(candidate: NodeId, term: Term): "{candidate} had raised the term to {term} by asking for votes.";
        Replaced(leader: NodeId, term: Term): "Meanwhile, {leader} had won term {term}.";
        HeardTooFew(server: NodeId, heard: Share, needed: Needed): "Within an election timeout, {server} had heard from only {heard}, and needed {needed}.";
        RemovedItself(server: NodeId): "{server} had been removed from the voters.";
        Transferring(leader: NodeId, successor: NodeId): "{leader} had begun to hand over to {successor}, which must get the whole log and then win an election.";

        IsLeader(leader: NodeId, term: Term): "{leader} was the leader of term {term}, and only a leader creates entries. Its client gets the reply after the commit.";
        LogsMatched(server: NodeId, leader: NodeId): "The log of {server} matched that of the leader {leader} up to the new entries.";
        LogsDiffered(server: NodeId, leader: NodeId, index: LogIndex): "The message of {leader} continued after its entry {index}, and {server} did not have that entry.";
        Copies(leader: NodeId, index: LogIndex, copies: Share, holders: Several, needed: Needed):
            "{leader} counted entry {index} on {copies} ({holders}), and needed {needed}.";
        WithEarlier(index: LogIndex): "The entries before entry {index} are committed with it.";
        ToldByLeader(server: NodeId, leader: NodeId, index: LogIndex):
            "Only the leader counts the copies. A message from {leader} had just told {server} that the leader's commitIndex was {index}.";
        EarlierTerm(index: LogIndex, term: Term, leader: NodeId, own: Term):
            "Entry {index} was from term {term}, and {leader} was the leader of term {own}. Its copies alone do not prove that no later leader overwrites it.";
        AwaitsReplies(leader: NodeId, servers: Several, index: LogIndex): "{leader} had no confirmation from {servers} for entry {index}.";
        HoldsFollowers(leader: NodeId): "The heartbeats of {leader} still arrived, and prevented an election.";
        Uncounted(index: LogIndex, holders: Several): "{holders} had stored entry {index}, but no leader had counted enough copies.";
        Conflict(server: NodeId, index: LogIndex, leader: NodeId, term: Term):
            "{leader}, the leader of term {term}, had a different entry {index}, so {server} deleted its own from there on.";
        NotOnDisk(server: NodeId, index: LogIndex): "{server} crashed before its disk had stored entry {index}, and memory does not survive a crash.";
        NeverCommitted(_server: NodeId, _index: LogIndex): "The deleted entries were never committed.";
        MissedCommit(server: NodeId, leader: NodeId, index: LogIndex): "{server} did not have entry {index} when {leader} committed it.";
        ForgotCommitIndex(server: NodeId): "A crash had reset the commitIndex of {server}, because that is not kept on disk.";
        StartedEmpty(server: NodeId): "{server} had joined with an empty log.";
        Discarded(server: NodeId, index: LogIndex, leader: NodeId):
            "{server} needed entry {index}. The leader {leader} had discarded that entry, so it sent its snapshot instead.";
        Applied(server: NodeId, index: LogIndex): "{server} had applied the entries up to index {index}, so its state can take their place.";

        LocalRead(server: NodeId): "With local reads, {server} replies from its own state, and asks nobody.";
        ReadInLog(server: NodeId): "{server} put the read into its log, and replied when it had applied that entry.";
        ConfirmedRead(server: NodeId): "A majority had confirmed the leader after the read arrived, and {server} had applied all that this leader had committed by then.";
        LeaseRead(server: NodeId): "With leases, the leader trusts for a while that nobody has replaced it. {server} had applied all that this leader had committed.";
        Overlapped(write: String, _read: u64): "The read overlapped the write {write}: neither had ended before the other began. So both the old value and the new one would be right.";
        MissedWrite(server: NodeId, write: String, _read: u64): "{server} did not have {write}.";
        StillLed(server: NodeId, term: Term, _read: u64): "{server} still took itself for the leader of term {term}.";
        UnawareOfCommit(server: NodeId, write: String, _read: u64): "{server} stored {write}, but did not know that it was committed.";
        CrashedBeforeReply(server: NodeId, _operation: u64): "{server} crashed before it could reply.";
        NotLeader(server: NodeId): "Only a leader appends entries, and {server} was not the leader.";
        NoLeaderToAsk(server: NodeId): "A follower serves a read only after the leader has told it what is committed. {server} had no leader that told it.";
        NoReply(server: NodeId, _operation: u64): "The client had got no result from {server}.";
        SameSession(_operation: u64): "Each attempt had the same session and number, so the servers could recognise a repetition.";
        SessionGone(_operation: u64): "The servers had forgotten the client's session, so they could not tell a retry from a new write.";

        UsedAtOnce(leader: NodeId, index: LogIndex): "{leader} appended the new configuration as entry {index}. A server uses it at once, without waiting for the commit.";
        Joint(old: Several, new: Several): "The servers cannot all switch at the same moment. So each decision needs a majority of {old}, and also one of {new}.";
        LearnsFirst(learners: Several): "A voter without the log would hold up commits, so {learners} must catch up before voting.";

        CrashedAtOnce(server: NodeId): "{server} crashed in the instant in which it made these messages. Messages that had already left travel on.";
        RandomFaults: "Random faults were on. The seed decides when and where they strike.";
        DiskLost(servers: Several): "Raft assumes that disks keep their data, but {servers} had lost everything on disk.";
        LostCopy(server: NodeId, index: LogIndex, count: usize):
            "{server} had the only copy that committed entry {index}." | "{server} had one of the {count} copies that committed entry {index}." for count;
        VotedWithout(voter: NodeId, leader: NodeId, _index: LogIndex): "After the wipe, {voter} voted for {leader}, which lacked the entry too.";
        Declared(leader: NodeId, index: LogIndex, holders: Several): "{leader} had declared entry {index} committed, because it counted it as stored on {holders}.";
        GotVotes(voters: Several, leader: NodeId, term: Term): "In term {term}, {leader} had the vote of {voters}." | "In term {term}, {leader} had the votes of {voters}." for voters;
        VotedTwice(voter: NodeId, term: Term, candidates: Several): "{voter} had voted more than once in term {term}: for {candidates}.";
        NoSharedServer(leader: NodeId, index: LogIndex): "None of the servers that were counted for entry {index} took part in electing {leader}.";
        WonWithFew(leader: NodeId, term: Term): "A changed rule let {leader} win term {term} without a majority.";
        CountedTwice(leader: NodeId, voters: Several): "A changed rule let {leader} count the vote of {voters} more than once." | "A changed rule let {leader} count the votes of {voters} more than once." for voters;
        VotedDespiteLog(voters: Several, candidate: NodeId): "A changed rule let {voters} vote for {candidate}, although the log of {candidate} was less up to date.";
        CommittedWithFew(leader: NodeId, index: LogIndex): "A changed rule let {leader} declare entry {index} committed without a majority.";
        CommittedEarlierTerm(leader: NodeId, index: LogIndex, term: Term): "A changed rule let {leader} declare entry {index} committed by counting its copies, although it was from the earlier term {term}.";
        CountedMissing(leader: NodeId, index: LogIndex, servers: Several): "A changed rule let {leader} count {servers}, although entry {index} was not on disk there.";
        RepliedEarly(server: NodeId, _read: u64): "A changed rule let the new leader {server} reply before it had committed an entry of its own term.";
        MajorityTooFew: "By Raft's rules, these servers would have been enough.";
        RulesChanged: "This run changes a rule of Raft, so Raft's own reasons and guarantees may not apply.";
        ClocksApart: "A lease assumes that all clocks run at nearly the same speed, and these did not.";
        ImpossibleStart: "Raft's guarantees assume a state that Raft can reach, and this run did not start in one.";
        SeveralBroken: "Several of Raft's assumptions were broken, and Flotilla cannot tell which one did the harm.";
        WriteWasLost(write: String, _operation: u64): "The write {write} was lost.";
        /// A whole sentence of the event log.
        Logged(sentence: InWords<Happening>): "{sentence}";
    }
}

impl Reason {
    pub(crate) const fn is_fault(&self) -> bool {
        matches!(
            self,
            Self::Down(..)
                | Self::Paused(..)
                | Self::Isolated(..)
                | Self::CutOffFromMajority(..)
                | Self::CutOff(..)
                | Self::CutTo(..)
                | Self::CutFrom(..)
                | Self::Dropped(..)
                | Self::Delayed(..)
                | Self::Lossy(..)
                | Self::SlowLinks(..)
                | Self::Clock(..)
                | Self::ShortTimeout(..)
                | Self::Forced(_)
                | Self::Outside(_)
        )
    }
}
