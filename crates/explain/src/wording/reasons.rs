//! The sentences of an answer. A fact has one of them, whether a headline or a click asks for it.
//!
//! The sentences about the past come first. Those about the present state follow, by their subjects. "This entry",
//! "this server" and "the operation" are the clicked things.

use std::sync::Arc;

use flotilla_raft::{LogIndex, MembershipChange, NodeId, NodeSet, Policy, Rule, Span, Term, Time};
use flotilla_simulator::check::Disproof;
use flotilla_simulator::sim::{
    ClientLetter, ClockRate, Happening, MessageHead, Probability, SpanRange,
};
use flotilla_text::i18n::{Lang, Translated, catalogue, paragraph};

use super::{
    Addressee, Awaited, Capital, InWords, Lapse, Needed, OnLinks, RunningShare, Searcher, Several,
    Share, Source, TheClient, Voters, WriteName,
};
use crate::period::Period;

catalogue! {
    pub enum Reason {
        Down(servers: Several, _period: Period): "{servers} was down." | "{servers} were down." for servers;
        DownToo(servers: Several): "{servers} was down, too." | "{servers} were down, too." for servers;
        Paused(servers: Several, _period: Period): "{servers} was paused." | "{servers} were paused." for servers;
        DownUntil(servers: Several, time: InWords<Time>, _period: Period):
            "{servers} was down until it restarted at {time}." | "{servers} were down until they restarted at {time}." for servers;
        PausedUntil(servers: Several, time: InWords<Time>, _period: Period):
            "{servers} was paused until {time}." | "{servers} were paused until {time}." for servers;
        /// `fault` is a whole sentence, such as "The disk of S1 hung."
        Ended(fault: InWords<Box<Reason>>, time: InWords<Time>): "{fault} That ended at {time}.";
        Isolated(server: NodeId, _period: Period): "{server} was cut off from all other servers.";
        CutOffFromMajority(server: NodeId, others: Several, _period: Period): "{server} was cut off from a majority: {others}.";
        CutOff(server: NodeId, others: Several, _period: Period): "{server} was cut off from {others}.";
        CutTo(server: NodeId, others: Several, _period: Period): "The link from {server} to {others} was cut." | "The links from {server} to {others} were cut." for others;
        CutFrom(server: NodeId, others: Several, _period: Period): "The link from {others} to {server} was cut." | "The links from {others} to {server} were cut." for others;
        DiskHung(servers: Several, _period: Period): "The disk of {servers} hung." | "The disks of {servers} hung." for servers;
        SlowDisk(servers: Several, sync: SpanRange, _period: Period): "A write to the disk of {servers} took {sync}." | "A write to the disks of {servers} took {sync}." for servers;
        Dropped(server: NodeId, others: Several, _period: Period): "Messages that {server} exchanged with {others} were dropped.";
        Delayed(server: NodeId, others: Several, _period: Period): "Messages that {server} exchanged with {others} were held back.";
        /// `links` is a phrase such as "on the link from S1 to S2".
        Lossy(links: OnLinks, share: InWords<Probability>, _period: Period): "The network lost {share} of the messages {links}.";
        LossyNetwork(share: InWords<Probability>, _period: Period): "The network lost {share} of all messages.";
        /// `links` is a phrase such as "on the link from S1 to S2".
        SlowLinks(links: OnLinks, latency: SpanRange, _period: Period): "A message took {latency} {links}.";
        TooLate(server: NodeId, round_trip: InWords<Span>, timeout: InWords<Span>):
            "So {server} could have to wait {round_trip} or more for a reply, but an election timeout lasts at most {timeout}.";
        Clock(server: NodeId, rate: ClockRate, _period: Period): "The clock of {server} ran at {rate} times the normal speed.";
        /// `team` is a count such as "2 of 5 servers".
        TooFew(server: NodeId, team: Share, _awaited: LogIndex): "{server} could count on only {team}, and needed {needed}.", needed = Needed(team.0);
        /// `groups` is a list such as "S1, S2 | S4, S5".
        NoGroupIsEnough(groups: InWords<Vec<NodeSet>>, _largest: Share): "No group of working voters was a majority: {groups}.";
        /// "That" is the count in the sentence before.
        HadConfirmed(servers: Several, index: LogIndex, _leader: NodeId): "That includes {servers}, which had already confirmed entry {index}.";
        /// The sentences after this one tell the faults of that earlier time.
        Outage(server: NodeId, until: InWords<Time>): "Until {until}, {server} had not been able to work with enough servers.";

        TimerRan(server: NodeId, duration: InWords<Span>): "{server} timed out: its election timer had run for {duration}.";
        SinceHeartbeat(server: NodeId, duration: InWords<Span>, leader: NodeId):
            "{server} timed out: its election timer had run for {duration}, since it last heard from the leader {leader}.";
        SinceVote(server: NodeId, duration: InWords<Span>, candidate: NodeId):
            "{server} timed out: its election timer had run for {duration}, since it voted for {candidate}.";
        SinceCandidacy(server: NodeId, duration: InWords<Span>): "{server} timed out: its election timer had run for {duration}, since it last asked for votes.";
        SinceRestart(server: NodeId, duration: InWords<Span>): "{server} timed out: its election timer had run for {duration}, since it restarted.";
        SinceStepDown(server: NodeId, duration: InWords<Span>): "{server} timed out: its election timer had run for {duration}, since it stepped down.";
        NoLeaderYet: "All servers start as followers, and there was no leader yet to send them heartbeats.";
        Silence(server: NodeId, leader: NodeId, _duration: Span): "No heartbeat from the leader {leader} had reached {server} in that time.";
        RefusedLeader(server: NodeId, leader: NodeId): "{server} had rejected the heartbeats of the leader {leader}, because its own term was higher.";
        /// Follows the sentence about the last heartbeat.
        WasCopy(server: NodeId): "That message was a copy, but it had reset the timer of {server} all the same.";
        LeaderCrashed(leader: NodeId): "The leader {leader} had crashed, so its heartbeats had stopped.";
        LedUntilCrash(server: NodeId): "{server} had been the leader until it crashed, and a server always restarts as a follower.";
        SteppedDown(server: NodeId): "{server} had been the leader, but had stepped down.";
        Forced(server: NodeId): "An action made {server} time out.";
        HandedOver(leader: NodeId, server: NodeId): "{leader} told {server} to start an election and take over (dissertation §3.10).";
        ShortTimeout(server: NodeId, timeout: InWords<Span>, heartbeat: InWords<Span>):
            "{server} could time out after {timeout}, and a heartbeat came only every {heartbeat}.";
        Outside(server: NodeId): "{server} had been removed, and a leader sends heartbeats only to members.";
        PreVotesGranted(server: NodeId, votes: Share):
            "{server} had first sent PreVotes. It had a yes from {votes}, and needed {needed}.", needed = Needed(votes.0);
        Votes(server: NodeId, votes: Share):
            "{server} had the votes of {votes} ({voters}), and needed {needed}.", voters = Several(votes.0.nodes()), needed = Needed(votes.0);
        SplitVote(term: Term, candidates: Several): "Nobody had won term {term}: {candidates} were candidates at once, and split the votes.";
        VotedForThemselves(candidates: Several, _term: Term): "Each of {candidates} had voted for itself, and a server votes only once in a term.";
        Supported(voters: Several, candidate: NodeId, _term: Term): "{voters} had voted for {candidate}." | "{voters} had voted for {candidate}." for voters;
        OutdatedCandidate(term: Term, candidate: NodeId, voters: Several):
            "Nobody had won term {term}: the log of the candidate {candidate} was behind that of {voters}.";
        VotesMissing(term: Term, candidate: NodeId): "Nobody had won term {term}: {candidate} had received too few votes.";
        FreeVote(voter: NodeId, candidate: NodeId):
            "{voter} had not voted for anybody else in this term, and the log of {candidate} was at least as up to date as its own.";
        HigherTerm(server: NodeId, own: Term, sender: NodeId, term: Term): "{server} was the leader of term {own}, and a message from {sender} had the higher term {term}.";
        RaisedTerm(candidate: NodeId, term: Term): "{candidate} had raised the term to {term} by asking for votes.";
        Replaced(leader: NodeId, successor: NodeId, term: Term): "{leader} has been replaced: {successor} has won the election of term {term} (§5.2).";
        /// `team` is a count such as "3 of 5 servers".
        HasMajority(leader: NodeId, team: Share): "{leader} can count on {team}, and needs {needed}.", needed = Needed(team.0);
        HeardTooFew(server: NodeId, heard: Share):
            "Within an election timeout, {server} had heard from only {heard}, and needed {needed}.", needed = Needed(heard.0);
        RemovedItself(server: NodeId): "{server} had been removed from the voters.";
        Transferring(leader: NodeId, successor: NodeId): "{leader} had begun to hand over to {successor}, which must get the whole log and then win an election.";

        IsLeader(leader: NodeId, term: Term): "{leader} was the leader of term {term}, and only a leader creates entries.";
        LogsMatched(server: NodeId, leader: NodeId): "The log of {server} matched that of the leader {leader} up to the new entries.";
        NothingConflicted(server: NodeId, leader: NodeId):
            "The heartbeat of {leader} had no entries, so no entry of {server} conflicted with it. An old message says nothing about later entries.";
        LogsDiffered(server: NodeId, leader: NodeId, index: LogIndex): "The message of {leader} continued after its entry {index}, and {server} did not have that entry.";
        EntryWasOvertaken(server: NodeId, index: LogIndex): "Entry {index} was still on its way to {server}: the later message had overtaken it.";
        Copies(leader: NodeId, index: LogIndex, copies: Share):
            "{leader} counted entry {index} on {copies} ({holders}), and needed {needed}.", holders = Several(copies.0.nodes()), needed = Needed(copies.0);
        CommitTook(duration: InWords<Span>): "The commit took {duration}.";
        CommitAccount(duration: InWords<Span>, follower: NodeId, there: SpanRange, sync: SpanRange, back: SpanRange):
            "The commit took {duration}: {there} to {follower}, {sync} on its disk, and {back} back.";
        /// `write` is a key and its value, such as "x=1", here and below.
        NeededOwnEntry(write: WriteName, index: LogIndex, leader: NodeId, own: LogIndex):
            "{write} is entry {index}, from an earlier term. So {leader} could advance its commitIndex over it only together with entry {own}, from its own term.";
        AppendedTooLate(server: NodeId, index: LogIndex, successor: NodeId, term: Term):
            "When {server} appended entry {index}, {successor} had already won term {term}.";
        /// `write` is a key and its value, such as "x=1", here and below.
        CommittedWrite(leader: NodeId, write: WriteName, index: LogIndex, term: Term): "{leader} appended {write} as entry {index} in term {term}, and committed it in that term.";
        CommittedUnnoticed(write: WriteName, index: LogIndex, term: Term):
            "{write} is entry {index}. A majority stored it in its own term {term}, so it was committed, although no server knew that yet.";
        CommittedIndirectly(write: WriteName, index: LogIndex, term: Term):
            "{write} is entry {index}, from term {term}. It reached no majority in that term, and was committed only together with a later entry.";
        LearnedByOwnEntry(leader: NodeId, own: LogIndex, term: Term, _index: LogIndex):
            "{leader} may not count the copies of an entry from an earlier term. It committed entry {own} from its own term {term}, and so knew that all entries before it are committed.";
        /// "It" is that entry.
        HadOnDisk(servers: Several, _index: LogIndex, _term: Term):
            "{servers} had it on disk, and was the only voter." | "{servers} had it on disk, and they were a majority." for servers;
        Confirmed(server: NodeId, client: TheClient, time: InWords<Time>, _operation: u64): "The reply of {server} reached {client} at {time}.";
        OnlyHolderWins(write: WriteName, leader: NodeId, _index: LogIndex):
            "A server refuses a candidate whose log is behind its own, so only a server with {write} could win. The new leader {leader} has applied it.";
        LeftUncommitted(leader: NodeId, write: WriteName, index: LogIndex, _term: Term): "{leader} appended {write} as entry {index}, but could not commit it.";
        OthersAreCommitted(_index: LogIndex, _term: Term): "The entries of a later leader are committed instead.";
        NeverApplied(write: WriteName, _operation: u64): "No server has applied this write of {write}.";
        MayStillCommit(write: WriteName, leader: NodeId, _index: LogIndex, term: Term): "{write} may still be committed, if {leader} reaches a majority in term {term}.";
        MayCommitIndirectly(write: WriteName, _index: LogIndex, term: Term):
            "{write} is from term {term}. It may still be committed, if a later leader that stores it commits an entry of its own term.";
        /// `client` is "client A" or "the client".
        CommittedWithoutResult(write: WriteName, index: LogIndex, client: TheClient, _operation: u64): "{write} is committed as entry {index}, but no result has reached {client}.";
        StuckAtOldLeader(leader: NodeId, write: WriteName, _operation: u64): "{leader} stores {write}, but cannot commit it: a majority has elected a later leader.";
        OnlyAppended(write: WriteName, _operation: u64): "A leader has appended {write}, but no leader has committed it.";
        NotAppended(write: WriteName, _operation: u64): "No leader has appended {write}.";
        OrderInLog(write: WriteName, index: LogIndex, later: WriteName, later_index: LogIndex):
            "The log decides the order: {later} is entry {later_index}, and {write} is entry {index}.";
        WasStillOpen(write: WriteName, later: WriteName, _operation: u64): "{write} had no result yet when {later} was sent, so either order is allowed.";
        WithEarlier(index: LogIndex): "The entries before entry {index} are committed with it.";
        ToldByLeader(server: NodeId, leader: NodeId, index: LogIndex):
            "Only the leader counts the copies. A message from {leader} had just told {server} that the leader's commitIndex was {index}.";
        EarlierTerm(index: LogIndex, term: Term, leader: NodeId, own: Term):
            "Entry {index} was from term {term}, and {leader} was the leader of term {own}. Its copies alone do not prove that no later leader overwrites it.";
        AwaitsReplies(leader: NodeId, servers: Several, index: LogIndex): "{leader} had no confirmation from {servers} for entry {index}.";
        NeededEarlierEntries(servers: Several): "{servers} first had to get earlier entries." | "{servers} first had to get earlier entries." for servers;
        HoldsFollowers(leader: NodeId): "The heartbeats of {leader} still arrived, and prevented an election.";
        Uncounted(index: LogIndex, holders: Several): "{holders} stored entry {index}, but no leader counted enough copies.";
        Conflict(server: NodeId, index: LogIndex, leader: NodeId, term: Term):
            "{leader}, the leader of term {term}, had a different entry {index}, so {server} overwrote its own log from there on.";
        NotOnDisk(server: NodeId, index: LogIndex): "{server} crashed before its disk had stored entry {index}, and memory does not survive a crash.";
        StateNotOnDisk(server: NodeId): "{server} had its latest term or vote only in memory, and memory does not survive a crash.";
        WereUncommitted(_server: NodeId, _index: LogIndex): "The overwritten entries were not committed then.";
        StillStored(servers: Several, index: LogIndex, term: Term):
            "{servers} still stores entry {index} from term {term}. If a server with that entry wins an election, it can still commit it."
            | "{servers} still store entry {index} from term {term}. If a server with that entry wins an election, it can still commit it." for servers;
        MissedCommit(server: NodeId, leader: NodeId, index: LogIndex): "{server} did not have entry {index} when {leader} committed it.";
        ForgotCommitIndex(server: NodeId): "A crash had reset the commitIndex of {server}, because that is not kept on disk.";
        HaveLeadersLog(servers: Several, leader: NodeId):
            "{servers} has restarted, and its log now matches that of the leader {leader}. A leader sends each follower the entries that it lacks."
            | "{servers} have restarted, and their logs now match that of the leader {leader}. A leader sends each follower the entries that it lacks." for servers;
        CaughtUpBySnapshot(servers: Several, leader: NodeId):
            "{servers} has restarted, and its log now matches that of the leader {leader}. It got a snapshot in place of entries that the leader had discarded."
            | "{servers} have restarted, and their logs now match that of the leader {leader}. They got a snapshot in place of entries that the leader had discarded." for servers;
        StartedEmpty(server: NodeId): "{server} had joined with an empty log.";
        Discarded(server: NodeId, index: LogIndex, leader: NodeId):
            "{server} needed entry {index}. The leader {leader} had discarded that entry, so it sent its snapshot instead.";
        FellBehindAgain(server: NodeId): "Before {server} had acknowledged an earlier snapshot, the leader had discarded further entries.";
        Applied(server: NodeId, index: LogIndex): "{server} had applied the entries up to index {index}, so its state can take their place.";

        LocalRead(server: NodeId): "With local reads, {server} replies from its own state, and asks nobody.";
        AllReadLocally: "With local reads, each server replies from its own state, so two servers can disagree.";
        Disproved(sentence: InWords<Arc<Disproof>>): "{sentence}";
        ReadInLog(server: NodeId): "{server} put the read into its log, and replied when it had applied that entry.";
        ConfirmedRead(server: NodeId): "A majority had confirmed the leader after the read arrived, and {server} had applied every write that was saved before the read began.";
        OwnEntryCameFirst(leader: NodeId, index: LogIndex, _operation: u64):
            "When the read began, {leader} had not yet committed an entry of its own term. It first had to commit entry {index}, and with it all earlier entries (§8).";
        LeaseRead(server: NodeId): "With leases, the leader trusts for a while that nobody has replaced it. {server} had applied all that this leader had committed.";
        Overlapped(write: WriteName, _read: u64): "The read overlapped the write {write}: neither had ended before the other began. So both the old value and the new one would be right.";
        MissedWrite(server: NodeId, write: WriteName, _read: u64): "{server} did not have {write}.";
        StillLed(server: NodeId, term: Term, _read: u64): "{server} still took itself for the leader of term {term}.";
        UnawareOfCommit(server: NodeId, write: WriteName, _read: u64): "{server} stored {write}, but did not know that it was committed.";
        CrashedBeforeReply(server: NodeId, _operation: u64): "{server} crashed before it could reply (§8).";
        HadAppended(server: NodeId, index: LogIndex): "{server} had accepted the request, and appended it as entry {index}.";
        NotLeader(server: NodeId): "Only a leader appends entries, and {server} was not the leader.";
        NoLeaderToAsk(server: NodeId): "A follower serves a read only after the leader has told it what is committed. No leader had told {server}.";
        /// `client` is "Client A" or "The client".
        NoReply(client: Capital, server: NodeId, _operation: u64): "{client} had got no result from {server}.";
        AwaitedLeader(leader: NodeId, term: Term, time: InWords<Time>): "The request had to wait until {leader} won term {term}, at {time}.";
        /// `client` is "client A" or "the client".
        SessionGone(client: TheClient, _operation: u64): "The servers had forgotten the session of {client}, so they could not tell a retry from a new write.";
        SessionWasIdle(idle: InWords<Span>, timeout: Span, _operation: u64): "That session had been idle for {idle}, and its timeout is {timeout}.";
        ExpiresByEntry: "But the servers learn the time only from entries, so a session expires only when a later entry carries the time.";
        QueuesAreFull: "A client sends one operation at a time. Its next ones wait in a queue, and while that is full, it skips new ones.";
        /// "There" is that queue.
        WaitedInQueue(queued: InWords<Span>, took: InWords<Span>, _operation: u64): "One of the latest operations waited there for {queued}, and then took {took}.";

        UsedAtOnce(leader: NodeId, index: LogIndex): "{leader} appended the new configuration as entry {index}. A server uses it at once, without waiting for the commit.";
        Joint(old: Several, new: Several): "The servers cannot all switch at the same moment. So each decision needs a majority of {old}, and also one of {new}.";
        PromotedUnheard(servers: Several):
            "A leader promotes a learner that lacks no entry and has replied recently. So {servers} became a voter."
            | "A leader promotes a learner that lacks no entry and has replied recently. So {servers} became voters." for servers;
        OnlyInMemory(leader: NodeId):
            "{leader} kept a waiting change only in its memory. The next leader does not know of it.";
        LearnsFirst(learners: Several): "A voter without the log would hold up commits, so {learners} must catch up before voting.";

        ConfigurationCommitted(voters: Several, _leader: NodeId):
            "The new configuration is committed. Its only voter is {voters}." | "The new configuration is committed. Its voters are {voters}." for voters;
        WereLearners(servers: Several):
            "{servers} got the log as a learner before it became a voter." | "{servers} got the log as learners before they became voters." for servers;
        NoPromotion(learners: Several):
            "A leader makes {learners} a voter only after a new request." | "A leader makes {learners} voters only after a new request." for learners;
        WaitedInPause(server: NodeId): "The message had waited at {server}, which was paused until this moment.";
        CrashedAtOnce(server: NodeId): "{server} crashed in the instant in which it made these messages. Messages that had already left travel on.";
        RandomFaults: "Random faults were on. The seed decides when and where they strike.";
        DiskLost(servers: Several): "Raft assumes that disks keep their data, but {servers} had lost everything on disk.";
        NoticedLoss(leader: NodeId, server: NodeId): "The leader {leader} noticed the loss, and reset its matchIndex for {server}.";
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
        AppliedUncommitted(server: NodeId, index: LogIndex, leader: NodeId):
            "A changed rule let {server} apply entry {index}, although it was not committed. The later leader {leader} put another entry at that index.";
        RepliedEarly(server: NodeId, _read: u64): "A changed rule let the new leader {server} reply before it had committed an entry of its own term.";
        MajorityTooFew: "By Raft's rules, these servers would have been enough.";
        /// The page and the program replace this sentence with the next two.
        RulesChanged: "A rule is changed.";
        /// `wording` is one or two whole sentences.
        RuleInForce(wording: Translated): "This run has a changed rule: “{wording}”";
        /// `harm` is two whole sentences.
        RuleCanHarm(harm: Translated): "That rule can do the following harm. {harm}";
        /// `state` is a few whole sentences.
        InTrial(state: InWords<Vec<Reason>>):
            "Flotilla let a copy of the run go on, and sent it new requests. The copy ended like this. {state}";
        StuckAt(server: NodeId, index: LogIndex): "{server} has not applied entry {index}.";
        ClocksApart: "A lease assumes that all clocks run at nearly the same speed, and these did not.";
        ImpossibleStart: "Raft's guarantees assume a state that Raft can reach, and this run did not start in one.";
        SeveralBroken: "Several of Raft's assumptions were broken, and Flotilla cannot tell which one did the harm.";
        WriteWasLost(write: WriteName, _operation: u64): "The write {write} was lost.";
        /// A whole sentence of the event log.
        Logged(sentence: InWords<Happening>): "{sentence}";

        // Candidates, and the lack of a leader.
        /// `votes` is a count such as "2 of 5 servers".
        IsCandidate(server: NodeId, term: Term, votes: Share):
            "{server} is a candidate in term {term}. It has votes from {votes} and needs {needed} (§5.2).", needed = Needed(votes.0);
        /// `votes` is a count such as "2 of 5 servers".
        IsPreCandidate(server: NodeId, term: Term, votes: Share):
            "{server} is asking whether the others would vote for it in term {term} (PreVote). It has a yes from {votes} and needs {needed} (dissertation §9.6).", needed = Needed(votes.0);
        VotesUnseen(server: NodeId, term: Term):
            "{server} is a candidate in term {term}. The trace does not show which votes it has counted (§5.2).";
        PreVotesUnseen(server: NodeId, term: Term):
            "{server} is asking whether the others would vote for it in term {term} (PreVote). The trace does not show which replies it has counted (dissertation §9.6).";
        /// "It" is the candidate.
        OwnVoteWaits: "It counts its own vote once its disk has finished writing that vote.";
        CandidateTimer(server: NodeId, time: InWords<Time>): "The election timer of {server} is set to run out at {time}.";

        NoLeader: "There is no leader.";
        NoWinnerYet: "There is no leader yet.";
        OnlyEarlierLeader(leader: NodeId, term: Term): "{leader} still leads term {term}, but no server leads a later term.";
        NoVotesInTime: "As things are, no candidate can get the votes of a majority before it times out again (§5.6).";
        VotesWaitForDisk: "A vote, or a request for votes, leaves a server only when its disk has stored that server's vote (Figure 2).";
        OnlyOutdatedConnected(servers: Several, ahead: Several):
            "As things are, no server can win: only {servers} gets replies from a majority, and its log is behind that of {ahead} (§5.4.1)."
            | "As things are, no server can win: only {servers} get replies from a majority, and their logs are behind that of {ahead} (§5.4.1)." for servers;
        ByHand: "Timeouts are by hand, so an election starts only when you time out a server.";
        NoneUp: "Every voter is down or paused, so no server can win an election (§5.2).";
        /// `running` is a count such as "2 of 5 servers".
        TooFewUp(running: Share):
            "Only {running} can take part in an election, but a candidate needs votes from {needed} (§5.2).", needed = Needed(running.0);
        UpButLearners(servers: Several):
            "{servers} is running, but it is a learner, so it neither votes nor stands for election (dissertation §4.2.1)."
            | "{servers} are running, but they are learners, so they neither vote nor stand for election (dissertation §4.2.1)." for servers;
        UpButRemoved(servers: Several):
            "{servers} is up, but was removed from the configuration, so its vote does not count (§6)."
            | "{servers} are up, but were removed from the configuration, so their votes do not count (§6)." for servers;
        OutOfReach: "No server can get replies from a majority (§5.2).";
        /// `reach` is a count such as "2 of 5 servers".
        Closest(server: NodeId, reach: Share):
            "{server} comes closest: it can count on at most {reach}, but needs {needed}.", needed = Needed(reach.0);
        InStep(timeout: Span):
            "All running voters have an election timeout of {timeout} and time out at the same moment. In every term each of them votes for itself, so the vote is always split (§5.2).";
        VoteIsSplit(term: Term): "The vote in term {term} is split (§5.2).";
        SeveralAsk(term: Term): "Several servers are trying to win term {term} (§5.2).";
        /// `votes` is a count such as "2 of 5 servers".
        HasVotes(server: NodeId, votes: Share): "{server} has votes from {votes} and needs {needed}.", needed = Needed(votes.0);
        /// The server asks for PreVotes. `votes` is a count such as "2 of 5 servers".
        HasPreVotes(server: NodeId, votes: Share): "{server} has a yes from {votes} and needs {needed}.", needed = Needed(votes.0);
        NextTimer(server: NodeId, time: InWords<Time>): "The next election timer to run out is now that of {server}, at {time} (§5.2).";
        TimesOutFirst(server: NodeId, left: InWords<Span>, time: InWords<Time>):
            "No election is in progress. {server} will time out first, in {left}, at {time} (§5.2).";
        /// `votes` is a count such as "2 of 5 servers".
        WillGetPreVotes(server: NodeId, votes: Share):
            "If nothing changes, {server} will then ask for PreVotes and get a yes from {votes}, and it needs {needed}.", needed = Needed(votes.0);
        /// `votes` is a count such as "2 of 5 servers".
        WillGetVotes(server: NodeId, votes: Share):
            "If nothing changes, {server} will then get votes from {votes}, and it needs {needed}.", needed = Needed(votes.0);
        WillNotReply(servers: Several): "{servers} will not reply." | "{servers} will not reply." for servers;
        DisksTooSlow: "The disks are too slow.";
        TimeoutsTooShort: "The election timeouts are too short.";
        ElectionTakesMessages(latency: SpanRange, timeout: SpanRange):
            "An election takes two messages of {latency} each, but the election timeout is only {timeout} (§5.6).";
        ElectionTakesWrites(write: SpanRange, latency: SpanRange, timeout: SpanRange):
            "An election takes two disk writes of {write} each and two messages of {latency} each, but the election timeout is only {timeout} (§5.6).";
        LateElections(time: InWords<Time>, count: u32):
            "Since {time}, one attempt at an election has timed out before the replies arrived."
            | "Since {time}, {count} attempts at an election have timed out before the replies arrived." for count;
        ClocksAreFast(servers: Several, rate: ClockRate):
            "The clock of {servers} runs at {rate} times the normal speed, which shortens its timeouts."
            | "The clocks of {servers} run at {rate} times the normal speed, which shortens their timeouts." for servers;
        RefusalResetsTimer(server: NodeId, candidate: NodeId):
            "{server} refuses {candidate}, whose log is behind. A changed rule lets each refusal reset the timer of {server}, so {candidate} times out again first.";
        LossesSpoilElections: "A follower that misses the heartbeats starts an election, and a vote counts only if both the request and the reply get through (§5.2).";
        TimeoutsAlike(timeout: SpanRange, latency: SpanRange):
            "The election timeout is {timeout}, and a message takes {latency}. So several servers can time out before the first request for votes reaches them (§5.2).";
        NobodyMay:
            "No server is going to start an election. Each server is down, is paused, is not a voter, or has no election timer running (§6).";
        LeaderUnseen: "The trace shows no leader of the latest term, and it does not show what the servers are waiting for (§5.2).";

        // The things that keep a cluster from settling.
        KeepsDeposing(server: NodeId, time: InWords<Time>, count: u32):
            "{server} keeps deposing the leaders: since {time}, its elections have ended the term of one leader (§5.1)."
            | "{server} keeps deposing the leaders: since {time}, its elections have ended the terms of {count} leaders (§5.1)." for count;
        /// A server keeps deposing the leaders.
        PreVoteHelps: "PreVote prevents this (dissertation §9.6).";
        LeaderIsCut(leader: NodeId, server: NodeId):
            "The messages of the leader, {leader}, do not reach {server}, because the link from {leader} to {server} is cut.";
        JoinedApart(server: NodeId): "{server} was added during a partition, and belongs to none of its groups.";
        LeaderIsLossy(leader: NodeId, server: NodeId):
            "The messages of the leader, {leader}, do not reach {server}, because the link from {leader} to {server} loses every message.";
        LinksTooSlow(server: NodeId, others: Several, round_trip: InWords<Span>, timeout: InWords<Span>):
            "The link between {server} and {others} is too slow: a round trip can take {round_trip}, and an election timeout can be as short as {timeout} (§5.6)."
            | "The links of {server} to {others} are too slow: a round trip can take {round_trip}, and an election timeout can be as short as {timeout} (§5.6)." for others;
        WritesTooSlow(servers: Several, write: InWords<Span>, timeout: InWords<Span>):
            "The disk of {servers} is too slow: a write can take {write}, and an election timeout can be as short as {timeout} (§5.6)."
            | "The disks of {servers} are too slow: a write can take {write}, and an election timeout can be as short as {timeout} (§5.6)." for servers;
        RareHeartbeats(servers: Several, timeout: InWords<Span>, heartbeat: InWords<Span>):
            "{servers} can time out after {timeout}, but a leader sends a heartbeat only every {heartbeat} (§5.6)."
            | "{servers} can time out after {timeout}, but a leader sends a heartbeat only every {heartbeat} (§5.6)." for servers;

        // Leaders, followers and stopped servers.
        DownWithEmptyDisk(server: NodeId):
            "{server} is down and does nothing until it restarts. Its disk is empty (Figure 2, persistent state).";
        DownWithDisk(server: NodeId, term: Term):
            "{server} is down and does nothing until it restarts. Its current term ({term}), its vote and its log remain on disk (Figure 2, persistent state).";
        PausedInTerm(server: NodeId, term: Term):
            "{server} is paused in term {term} and handles no messages. Its timers keep running, and those that expire will fire when it resumes (§5.5).";

        Leads(server: NodeId, term: Term): "{server} is the leader of term {term} (§5.2).";
        UnawareOfLeader(server: NodeId, leader: NodeId, term: Term):
            "{server} has not heard yet that {leader} is the leader of term {term}.";
        /// `reach` is a count such as "2 of 5 servers".
        ReachesTooFew(server: NodeId, reach: Share):
            "{server} can get replies from only {reach}, itself included, but needs {needed} to commit an entry.", needed = Needed(reach.0);
        /// `reach` is a count such as "2 of 5 servers".
        ReachesTooFewWithoutVote(server: NodeId, reach: Share):
            "{server} is not a voter in its latest configuration. It can get replies from {reach}, but needs {needed} to commit an entry.", needed = Needed(reach.0);
        /// "It" is the leader.
        ChecksQuorum(time: InWords<Time>): "By Raft's rules, it steps down if no majority replies between two of its checks. The next check is at {time} (dissertation §6.2).";
        /// "It" is the leader.
        RemainsLeader: "By Raft's rules, it remains leader until it hears of a later term.";
        GaveUpTransfer(time: InWords<Time>, server: NodeId, successor: NodeId):
            "At {time}, {server} gave up the transfer of leadership, because it had not heard within an election timeout that {successor} had taken over (dissertation §3.10).";
        WaitsToTransfer(server: NodeId, successor: NodeId):
            "{server} is waiting to transfer leadership to {successor}, which must get the whole log first. By Raft's rules, it gives up after an election timeout (dissertation §3.10).";
        AbandonedChange(server: NodeId, time: InWords<Time>, change: InWords<MembershipChange>, learners: Several):
            "At {time}, {server} abandoned the request “{change}”, because {learners} had not caught up and another change was waiting (dissertation §4.2.1)."
            | "At {time}, {server} abandoned the request “{change}”, because {learners} had not caught up and another change was waiting (dissertation §4.2.1)." for learners;

        ChangeWaitsForOwnTerm(term: Term):
            "A membership change has to wait until the leader has committed an entry from term {term}, its current term ({source}).", source = InWords(Source::Correction("§4.1"));
        ChangeWaitsForCommit(index: LogIndex):
            "A membership change has to wait until the configuration at index {index} is committed (dissertation §4.1).";
        ChangeWaitsForLearners(learners: Several, index: LogIndex):
            "A membership change has to wait until {learners} has caught up to entry {index}. No voter is added before then (dissertation §4.2.1)."
            | "A membership change has to wait until {learners} have caught up to entry {index}. No voter is added before then (dissertation §4.2.1)." for learners;
        ChangeWaitsForReply(learners: Several, _index: LogIndex):
            "{learners} lacks no entry, but the leader adds a voter only after a recent reply from it (dissertation §4.2.1)."
            | "{learners} lack no entry, but the leader adds a voter only after a recent reply from it (dissertation §4.2.1)." for learners;
        QueuedChanges(count: usize):
            "Another change is queued behind the current one." | "Another {count} changes are queued behind the current one." for count;
        MayAbandonChange:
            "By Raft's rules, the leader abandons the current change if a new server does not reply for ten election timeouts, or is still behind after ten rounds of replication.";

        Follows(server: NodeId, leader: NodeId, term: Term): "{server} follows {leader}, the leader of term {term}.";
        FollowsCrashed(server: NodeId, leader: NodeId, term: Term):
            "{server} still follows {leader}, the leader of term {term}. It has not noticed yet that {leader} is down.";
        FollowsPaused(server: NodeId, leader: NodeId, term: Term):
            "{server} still follows {leader}, the leader of term {term}. It has not noticed yet that {leader} is paused.";
        FollowsFormer(server: NodeId, leader: NodeId, term: Term):
            "{server} still follows {leader} in term {term}. It has not noticed yet that {leader} is no longer the leader of that term.";
        LacksCommitted(server: NodeId, last: LogIndex, leader: NodeId, committed: LogIndex):
            "The log of {server} ends at index {last}, but {leader} has committed the entries up to index {committed}.";
        FollowsNobody(server: NodeId, term: Term): "{server} is a follower in term {term} and knows of no leader.";
        SteppedDownAt(server: NodeId, time: InWords<Time>): "{server} stepped down as the leader at {time}.";
        /// "It" is the follower.
        WillTimeOut(left: InWords<Span>, time: InWords<Time>):
            "It will time out in {left}, at {time}, unless it first hears from a leader or grants a vote (§5.2).";
        /// "Its" is the follower's.
        FollowerTimer(left: InWords<Span>, time: InWords<Time>): "Its election timer is set to run out in {left}, at {time} (§5.2).";
        TimerUnseen: "A follower starts an election when its election timer runs out (§5.2).";
        /// "It" is the follower.
        NoConfiguration: "It is waiting to learn the cluster's configuration (§6).";
        /// "It" is the follower.
        StartsNoElection: "It is not a voter, so it starts no election (§6).";
        /// "Its" is the follower's. It may lack later configurations.
        VotersAre(voters: Several):
            "In its configuration, the only voter is {voters}." | "In its configuration, the voters are {voters}." for voters;
        LateSnapshots(first: InWords<Time>, last: InWords<Time>, count: u32, leader: NodeId):
            "Between {first} and {last}, this follower acknowledged one snapshot. It came too late: {leader} had already discarded the entries that follow it (§7)."
            | "Between {first} and {last}, this follower acknowledged {count} snapshots. Each came too late: {leader} had already discarded the entries that follow it (§7)." for count;

        // Votes, and the grounds for a refusal.
        RefusesVote(server: Addressee, to: NodeId): "{server} refuses to vote for {to}.";
        RefusesPreVote(server: Addressee, to: NodeId): "{server} would not vote for {to}.";
        GrantedVote(voter: NodeId, candidate: NodeId, term: Term): "{voter} voted for {candidate} in term {term} (§5.2, §5.4.1).";
        OwnVote(voter: NodeId, term: Term): "{voter} voted for itself in term {term} (§5.2).";
        WouldRefuse(voter: NodeId, candidate: NodeId): "{voter} would refuse its vote if {candidate} asked now.";
        WouldGrant(voter: NodeId, candidate: NodeId): "{voter} would grant its vote if {candidate} asked now (§5.2, §5.4.1).";
        NotAsked(voter: NodeId, candidate: NodeId):
            "Flotilla cannot tell now whether {voter} would vote for {candidate} (§5.2).";

        StaleTerm(voters: Voters, current: Term, term: Term):
            "{voters} is already in term {current}, so a request for term {term} comes too late (§5.1)."
            | "{voters} are already in term {current}, so a request for term {term} comes too late (§5.1)." for voters;
        StillLeads(voter: NodeId): "{voter} believes that it is still the leader (dissertation §4.2.3).";
        LiveLeader(voters: Voters, leader: NodeId):
            "{voters} believes that {leader} is still the leader (dissertation §4.2.3)."
            | "{voters} believe that {leader} is still the leader (dissertation §4.2.3)." for voters;
        RefusedAsLeader(voter: NodeId): "{voter} refused, because it was still the leader then (dissertation §4.2.3).";
        RefusedForLeader(voters: Voters, leader: NodeId):
            "{voters} refused, because it had recently heard from the leader {leader} (dissertation §4.2.3)."
            | "{voters} refused, because they had recently heard from the leader {leader} (dissertation §4.2.3)." for voters;
        RefusedForLease(voters: Voters):
            "{voters} refused, because it had promised to grant no vote while a leader might hold a lease (dissertation §6.4.1)."
            | "{voters} refused, because they had promised to grant no vote while a leader might hold a lease (dissertation §6.4.1)." for voters;
        VotedForItself(voter: NodeId):
            "{voter} has already voted for itself, and a server votes only once in a term (§5.2).";
        AlreadyVoted(voters: Voters, candidate: NodeId):
            "{voters} has already voted for {candidate}, and a server votes only once in a term (§5.2)."
            | "{voters} have already voted for {candidate}, and a server votes only once in a term (§5.2)." for voters;
        WillBeInTerm(voters: Voters, current: Term, term: Term):
            "By then, {voters} will be in term {current}, so a request for term {term} comes too late (§5.1).";
        WillHaveVotedForItself(voter: NodeId): "By then, {voter} will have voted for itself, and a server votes only once in a term (§5.2).";
        WillHaveVoted(voters: Voters, candidate: NodeId):
            "By then, {voters} will have voted for {candidate}, and a server votes only once in a term (§5.2).";
        EqualLog(voters: Voters, index: LogIndex, term: Term):
            "{voters} demands a log that is more up to date than its own, but both logs end with entry {index} from term {term} (§5.4.1)."
            | "{voters} demand a log that is more up to date than their own, but all these logs end with entry {index} from term {term} (§5.4.1)." for voters;
        EmptyLog(voters: Voters, index: LogIndex, term: Term):
            "{voters} has a more up-to-date log: it ends with entry {index} from term {term}, and the candidate's log is empty (§5.4.1)."
            | "{voters} have more up-to-date logs: they end with entry {index} from term {term}, and the candidate's log is empty (§5.4.1)." for voters;
        OutdatedLog(voters: Voters, index: LogIndex, term: Term, candidate_index: LogIndex, candidate_term: Term):
            "{voters} has a more up-to-date log: it ends with entry {index} from term {term}, and the candidate's log ends with entry {candidate_index} from term {candidate_term} (§5.4.1)."
            | "{voters} have more up-to-date logs: they end with entry {index} from term {term}, and the candidate's log ends with entry {candidate_index} from term {candidate_term} (§5.4.1)." for voters;
        PrefersOwnLog(voters: Voters, index: LogIndex, term: Term, candidate_index: LogIndex, candidate_term: Term):
            "By a changed rule, {voters} prefers its own log: it ends with entry {index} from term {term}, and the candidate's log ends with entry {candidate_index} from term {candidate_term} (§5.4.1)."
            | "By a changed rule, {voters} prefer their own logs: they end with entry {index} from term {term}, and the candidate's log ends with entry {candidate_index} from term {candidate_term} (§5.4.1)." for voters;
        LaterTermCounts: "The later term makes a log more up to date, whatever its length.";
        Promised(voters: Voters, duration: InWords<Span>):
            "{voters} has promised to grant no vote in the next {duration}, because a leader may hold a lease (dissertation §6.4.1)."
            | "{voters} have promised to grant no vote in the next {duration}, because a leader may hold a lease (dissertation §6.4.1)." for voters;
        VoterHasNoVote(voters: Voters):
            "{voters} is not a voter according to its own log (dissertation §4.2.1)."
            | "{voters} are not voters according to their own logs (dissertation §4.2.1)." for voters;

        // Entries.
        IsRetry(first: LogIndex): "This entry is a retry of entry {first}. The request takes effect only once (§8).";
        LogIsEmpty: "There is no such entry. The log is empty (§5.3).";
        LogEndsBefore(last: LogIndex): "There is no such entry. The log ends with entry {last} (§5.3).";
        InSnapshot(index: LogIndex):
            "This entry was committed, applied and then discarded. A snapshot covers the log up to entry {index} (§7).";

        IsCommitted(index: LogIndex): "This entry is committed: this server's commitIndex is {index} (§5.3).";
        KnownTo(server: NodeId): "This entry is committed, and {server} knows that.";
        /// It does not know that the entry is committed.
        FollowerUnaware: "This server does not know yet. A follower learns of a commit from the leader (§5.3).";
        /// It does not know that the entry is committed.
        Unaware: "This server does not know (§5.3).";
        /// It does not know that the entry is committed.
        DownUnaware: "This server is down, so it has no commitIndex (Figure 2, volatile state).";
        /// It does not know that the entry is committed.
        OutdatedUnaware(term: Term):
            "This server does not know yet. It was elected in term {term}, and has not heard that this term is over (§5.1).";
        /// It does not know that the entry is committed.
        LeaderUnaware(term: Term):
            "This server is the leader, but does not know yet. It will find out when it commits an entry from term {term}, its current term (§5.4.2).";
        CommittedUnknown(term: Term): "This entry from term {term} is committed.";
        NobodyKnows:
            "No server that is up knows this. A new leader finds out by committing an entry from its own term (§5.4.2).";
        UnknownToAll: "No server that is up knows this (§5.4.2).";
        Unnoticed: "This entry is committed, but no server knows that yet (§5.4.2).";
        UnnoticedByChangedRules: "By the changed rules, this entry is committed, but no server knows that yet (§5.4.2).";
        /// "That" is that the entry is committed.
        LeaderFindsOut: "Only a leader can find that out.";
        CountsOwnTerm(leader: NodeId, term: Term):
            "The leader, {leader}, counts replicas only for entries from term {term}, its current term (§5.4.2).";
        IsDeclared: "A server has declared this entry committed.";
        LacksMajority:
            "But the run shows too few servers that stored it, or a later entry, during that entry's own term (§5.4.2).";
        CommittedBy(leader: NodeId, term: Term, time: InWords<Time>):
            "{leader}, the leader of term {term}, advanced its commitIndex over the entry at {time} (§5.4.2).";
        CommittedOn(leader: NodeId, term: Term, time: InWords<Time>, servers: Several, index: LogIndex):
            "{leader}, the leader of term {term}, advanced its commitIndex over the entry at {time}, when it counted entry {index} on {servers} (§5.4.2).";

        EntrySuperseded(term: Term, other_term: Term):
            "This entry will never be committed. It is from term {term}, and an entry from term {other_term} is already committed at the same index.";
        EntryIsDoomed(_term: Term): "This entry will never be committed, because a later leader's entries are committed instead (§5.3).";
        RivalledInTerm(term: Term): "Another entry from the same term {term} counts as committed at this index (§5.3).";
        Rivalled(term: Term, other_term: Term):
            "This entry is from term {term}, but an entry from term {other_term} was declared committed at the same index (§5.3).";
        ReplacedBySnapshot(server: NodeId):
            "{server} has the committed entry in a snapshot. When that snapshot reaches this server, it will replace this log (§7).";
        WillBeOverwritten(server: NodeId):
            "{server} knows of that commit. This entry will be overwritten when a leader sends the committed one (§5.3).";

        IsUncommitted: "This entry is uncommitted.";
        NeedsLeader: "Only a leader can commit it.";
        /// "It" is the entry.
        Conflicts(term: Term, leader: NodeId, leader_term: Term, other_term: Term):
            "It is from term {term}, but {leader}, the leader of term {leader_term}, has an entry from term {other_term} at this index. If {leader} remains leader and reaches this server, its entry will overwrite this one (§5.3).";
        /// "It" is the entry.
        NotOnLeader(term: Term, leader: NodeId, leader_term: Term):
            "It is from term {term}, and {leader}, the leader of term {leader_term}, does not have it (§5.3).";
        /// `stored` is a count such as "2 of 5 servers".
        TooFewCopies(leader: NodeId, stored: Share):
            "The leader, {leader}, knows that the entry is stored on {stored}, but needs {needed} (§5.3).", needed = Needed(stored.0);
        /// "It" is the entry, and `stored` is a count such as "3 of 5 servers".
        FromEarlierTerm(term: Term, stored: Share, leader: NodeId, leader_term: Term):
            "It is from term {term} and is stored on {stored}. {leader}, the leader of term {leader_term}, does not commit an entry from an earlier term by counting replicas (§5.4.2).";
        /// `stored` is a count such as "2 of 5 servers".
        WithOwnEntry(leader: NodeId, index: LogIndex, stored: Share):
            "{leader} can commit this entry indirectly, by committing its own entry {index}, which it knows to be stored on {stored}.";
        /// `stored` is a count such as "3 of 5 servers".
        StopsAtEarlierTerm(leader: NodeId, stored: Share, index: LogIndex, term: Term):
            "The leader, {leader}, knows that the entry is stored on {stored}. But {leader} stops at entry {index}, which is from the earlier term {term}, and checks no later entry (§5.4.2).";
        /// `stored` is a count such as "3 of 5 servers".
        AtNextCount(leader: NodeId, stored: Share):
            "The leader, {leader}, knows that the entry is stored on a majority ({stored}). It counts the replicas again when it learns of a new one, and will commit the entry then (§5.3).";
        /// `stored` is a count such as "2 of 5 servers".
        KnownCopies(leader: NodeId, stored: Share): "{leader} knows that the entry is stored on {stored} (§5.3).";
        /// "It" is the entry.
        CopiesUnseen(term: Term, leader: NodeId):
            "It is from term {term}, and the trace does not show how many replicas {leader} has counted (§5.3).";

        OwnDiskHangs: "The leader's own disk hangs, but heartbeats need no disk.";
        CheckQuorumPasses: "CheckQuorum does not notice the fault.";
        OwnDiskBusy: "The leader is still writing to its own disk.";
        SendsAfterWrite: "The leader sends an entry only after it has written the entry to its own disk.";
        AreDown(servers: Several): "{servers} is down." | "{servers} are down." for servers;
        ArePaused(servers: Several): "{servers} is paused." | "{servers} are paused." for servers;
        DisksHang(servers: Several): "The disk of {servers} hangs." | "The disks of {servers} hang." for servers;
        NotAskedYet(asker: NodeId, servers: Several): "No request of {asker} in this term has reached {servers} yet.";
        /// `messages` is a phrase such as "The reply from S2", here and below.
        WaitForDisk(messages: Awaited):
            "{messages} has not left yet: it waits for a write to its sender's disk." | "{messages} have not left yet: each waits for a write to its sender's disk." for messages;
        AreInFlight(messages: Awaited): "{messages} is on its way." | "{messages} are on their way." for messages;
        WaitAtPaused(messages: Awaited):
            "{messages} has arrived, but its receiver is paused." | "{messages} have arrived, but wait at a paused server." for messages;
        WereLost(messages: Awaited): "{messages} was lost." | "{messages} were lost." for messages;
        MetCut(messages: Awaited): "{messages} met a cut link." | "{messages} met cut links." for messages;
        MetCrash(messages: Awaited): "{messages} found its receiver down." | "{messages} found their receivers down." for messages;
        WereDropped(messages: Awaited): "{messages} was dropped on purpose." | "{messages} were dropped on purpose." for messages;
        GotNoUsefulReply(messages: Awaited):
            "{messages} has arrived, but has brought no confirmation." | "{messages} have arrived, but have brought no confirmation." for messages;
        IsNoMember(server: NodeId): "{server} is not a member, and a leader sends its log only to members.";
        AreCutOff(server: NodeId, others: Several): "{server} cannot exchange messages with {others}.";
        /// `links` is a phrase such as "on the link from S1 to S2".
        LinksAreCut(links: OnLinks): "No message gets through {links}.";
        DisksAreSlow(servers: Several, sync: SpanRange):
            "A write to the disk of {servers} takes {sync}." | "A write to the disks of {servers} takes {sync}." for servers;
        /// `links` is a phrase such as "on the link from S1 to S2".
        LinksAreSlow(links: OnLinks, latency: SpanRange): "A message takes {latency} {links}.";
        /// `links` is a phrase such as "on the link from S1 to S2".
        LinksAreLossy(links: OnLinks, share: InWords<Probability>): "The network loses {share} of the messages {links}.";

        DeletedByConflict(time: InWords<Time>, leader: NodeId, term: Term):
            "The entry that used to be at this index was overwritten at {time}, because it conflicted with an entry from {leader}, the leader of term {term} (§5.3).";
        DeletedBySnapshot(time: InWords<Time>):
            "The entry that used to be at this index was deleted at {time}, when a snapshot replaced the log (§7).";
        DeletedWithoutRule(time: InWords<Time>):
            "The entry that used to be at this index was deleted at {time}, although no rule of the paper calls for that.";
        DeletedByLeader(time: InWords<Time>):
            "The entry that used to be at this index was deleted at {time}. Its server was the leader, and a leader must never delete entries from its log (§5.3).";
        LostInCrash(time: InWords<Time>):
            "The entry that used to be at this index was lost at {time}, when its server crashed before the entry reached the disk.";
        Unreported: "The server had not yet acknowledged the entry (Figure 2, persistent state).";
        PerhapsReported: "The server may already have acknowledged the entry (Figure 2, persistent state).";

        // The lab's clients.
        KnowsOnlyReplies(_operation: u64): "Nobody tells a client who the leader is, until it asks (§8).";
        /// `searcher` is "client A" or "the proxy", and `client` is a letter, here and below.
        FoundDown(searcher: Capital<Searcher>, servers: Several, _operation: u64): "{searcher} found {servers} down.";
        FoundCutOff(searcher: Searcher, servers: Several, _operation: u64): "No message got through between {searcher} and {servers}.";
        FoundSilent(searcher: Capital<Searcher>, servers: Several, _operation: u64): "{searcher} had no reply from {servers} yet when it tried again.";
        FoundNoHint(servers: Several, _operation: u64): "{servers} knew no leader." | "{servers} knew no leader." for servers;
        FoundUselessHint(searcher: Searcher, server: NodeId, leader: NodeId, _operation: u64):
            "{server} named {leader}, which {searcher} had just tried in vain.";
        WasPointed(server: NodeId, leader: NodeId, _operation: u64): "{server} refused the request, and named {leader}.";
        ResultWasLost(client: ClientLetter, server: NodeId, _operation: u64):
            "{server} executed the request, but the network lost its reply. Client {client} cannot tell that from a lost request (§8).";
        LegWasCut(searcher: Searcher, server: NodeId, _operation: u64): "A message between {searcher} and {server} was lost on a link that let nothing through.";
        RecognisedRetry(client: ClientLetter, server: NodeId, _operation: u64): "The session of client {client} showed {server} that it had already applied this write.";
        ReplyMayBeLost(client: ClientLetter): "The reply is on its way, but the network will lose the next result for client {client}.";
        Searches(searcher: Capital<Searcher>): "{searcher} is looking for a server that takes this request.";
        GaveUpRead(client: ClientLetter): "Client {client} got no result in time, and has given up this read.";

        // Clients' operations.
        Completed(count: u32):
            "The operation completed in one attempt (§8)." | "The operation completed in {count} attempts (§8)." for count;
        /// `client` is "Client A" or "The client", here and below. Within a sentence, it has a small letter.
        RepliedAfter(client: Capital, server: NodeId, duration: InWords<Span>): "{client} got the reply from {server} after {duration} (§8).";
        IsStale: "This is a stale read: it misses a write that was saved before the read began.";
        IsStaleFailure: "This result is stale: it misses a write that was saved before the operation began.";
        OtherValue: "The operation failed, because the key did not have the expected value (§8).";
        NoKey: "The operation failed, because the key did not exist (§8).";
        SentToFollower(server: NodeId): "The operation failed, because it was sent to {server}, which was not the leader (§8).";
        ReadRefused(server: NodeId): "{server} refused the read, because it could not make sure that its state was current (§8).";

        Queued: "The operation has not been sent yet, because its client is still waiting for the reply to an earlier one (dissertation §6.3).";
        RequestToProxy(time: InWords<Time>): "The request is on its way from the client to the proxy, and will arrive at {time} (§8).";
        RequestToServer(server: NodeId, time: InWords<Time>): "The request is on its way to {server}, and will arrive at {time} (§8).";
        ReplyToProxy(server: NodeId, time: InWords<Time>):
            "The reply is on its way from {server} to the proxy, and will arrive at {time} (§8).";
        ReplyToClient(client: TheClient, time: InWords<Time>): "The reply is on its way to {client}, and will arrive at {time} (§8).";
        AtPaused(server: NodeId): "The operation is waiting at {server}, which is paused (§8).";
        AtServer(server: NodeId): "The operation is waiting at {server}.";
        AttemptAtServer(server: NodeId): "The latest attempt is waiting at {server}.";
        AtEntry(server: NodeId, index: LogIndex): "The operation is waiting at {server} for entry {index}.";
        /// `share` is a count such as "2 of 5 servers".
        NoMajorityRuns(share: RunningShare, count: usize):
            "The cluster has no majority: {share} is running." | "The cluster has no majority: {share} are running." for count;
        NoSideHasMajority: "The network is cut so that no candidate reaches a majority.";
        HoldsWithoutMajority(leader: NodeId, _operation: u64): "{leader} has the request, but is cut off from a majority.";
        ReadIsUnconfirmed(leader: NodeId, _operation: u64): "{leader} has the read, but no majority confirms that it is still the leader.";
        LacksReplies(leader: NodeId, _operation: u64): "{leader} has the request, but too few servers can reply to it.";
        NoOwnEntry(leader: NodeId, term: Term): "{leader} has no entry of its own term {term} yet. Until it commits one, it cannot advance its commitIndex (§5.4.2).";
        CutFromLeader(client: TheClient, leader: NodeId, _operation: u64): "A cut in the network keeps {client} from the leader, {leader}.";
        Waits: "The operation is waiting.";
        /// "It" is the operation.
        SentToDown(server: NodeId): "It was sent to {server}, which is down (§8).";
        WasDown(server: NodeId): "{server} was down when the request arrived (§8).";
        /// "It" is the operation.
        Forgotten(server: NodeId): "It was sent to {server}, but is no longer pending there (§8).";
        Redirects(server: NodeId, leader: NodeId): "{server} rejected the request, and named {leader} as the leader (§8).";
        NamesNoLeader(server: NodeId): "{server} rejected the request, and knew of no leader (§8).";
        RefusesDuringTransfer(server: NodeId, successor: NodeId):
            "{server} is transferring leadership to {successor}, and accepts no operations meanwhile (§8).";
        AbandonsRequest(server: NodeId): "{server} accepted the request while it was the leader, but has abandoned it (§8).";
        /// "It" is the operation.
        NoneCouldServe: "None of the servers tried so far could serve it (§8).";
        SentDuringTransfer(server: NodeId, successor: NodeId):
            "{server} rejected the request, because it was transferring leadership to {successor} (dissertation §3.10).";
        NamedNoVoter(server: NodeId, leader: NodeId):
            "{server} named {leader} as the leader, but the proxy tries only voters, and {leader} is not one.";
        NamedSilent(server: NodeId, leader: NodeId):
            "{server} named {leader} as the leader, but {leader} has not replied lately, so the proxy avoids it for a while.";
        NamedTried(server: NodeId, leader: NodeId):
            "{server} named {leader} as the leader, but the proxy has just tried {leader} without success.";
        ProxyTriesNext(server: NodeId, time: InWords<Time>): "The proxy will try {server} next, at {time}.";
        ClientTriesNext(client: Capital, server: NodeId, time: InWords<Time>): "{client} will next send the request at {time}, to {server}.";
        ProxyRetries(time: InWords<Time>): "The proxy will retry at {time}.";
        /// The sender is the client or the proxy.
        WaitsUntil(time: InWords<Time>): "The sender will wait for a reply until {time}.";

        AwaitsOwnTerm(term: Term):
            "The leader has not yet committed an entry from term {term}, its current term. Until it has, it cannot tell which entries are committed (dissertation §6.4).";
        AwaitsNoOp(leader: NodeId, index: LogIndex): "To have an entry of its own term, {leader} has appended a no-op entry at index {index}. The read waits for its commit (§8).";
        LacksNoOp(leader: NodeId): "No-op entries are off, so the read waits until {leader} commits a write (§8).";
        MustConfirm: "Before it serves a read, the leader must confirm its leadership with a majority (dissertation §6.4).";
        /// They have confirmed the leader's leadership.
        ConfirmedBy(servers: Several):
            "So far, only {servers} has confirmed it." | "So far, only {servers} have confirmed it." for servers;
        NextRound: "A round of confirmation is under way, but this read has to wait for the next one.";
        NeverServes(server: NodeId, term: Term):
            "Too few voters remain in its term. {server} will never serve the read as the leader of term {term} (dissertation §6.4).";
        NoLeaseYet: "The leader has no lease yet.";
        LeaseExpired(duration: InWords<Span>): "The leader's lease expired {duration} ago.";
        LeaseGivenUp: "The leader has given up its lease.";
        AskedLeader(leader: NodeId):
            "This server has asked the leader, {leader}, how far it must apply the log before it serves the read (dissertation §6.4).";
        MustApply(index: LogIndex, applied: LogIndex):
            "This server must apply the log up to entry {index} before it serves the read, and its lastApplied is only {applied} (dissertation §6.4).";

        OutcomeUnknown(client: Capital): "{client} does not know the outcome of this operation.";
        AllTimedOut(count: u32): "The only attempt timed out." | "Each of the {count} attempts timed out." for count;
        SomeTimedOut(timeouts: u32, count: u32):
            "Of {count} attempt, {timeouts} timed out." | "Of {count} attempts, {timeouts} timed out." for count;
        WasDownForIt(server: NodeId): "The operation failed, because it was sent to {server}, which was down.";
        WaitsForLeader: "The request waits until a leader can accept it. Waiting requests then go there in their order (§8).";
        RequestAbandoned(client: TheClient, server: NodeId):
            "Without a result from {server}, {client} cannot know whether the write takes effect. Even with a retry, it takes effect at most once (§8).";
        Deposed(server: NodeId): "{server} accepted the request as the leader, but stepped down, and replied that it could not confirm it (§8).";
        Withdrawn(server: NodeId, time: InWords<Time>, index: LogIndex):
            "{server} accepted the request as the leader and appended entry {index}. At {time} it deleted that entry from its own log, which a leader must never do (§5.3).";
        SessionExpired(client: TheClient, server: NodeId): "{server} no longer knows {client}'s session.";
        ProxyGaveUp(refusals: u32, count: u32):
            "The proxy gave up after {refusals} of {count} attempt had been rejected (§8)."
            | "The proxy gave up after {refusals} of {count} attempts had been rejected (§8)." for count;
        HadNoOwnEntry(server: NodeId, term: Term):
            "{server} could not serve the read, because it had not committed an entry from term {term}, in which it was the leader (dissertation §6.4).";
        WasUnconfirmed(server: NodeId):
            "{server} could not serve the read, because no majority had confirmed its leadership (dissertation §6.4).";
        /// "It" is the leader.
        HadNoLease: "It had no valid lease.";
        WasUntold(server: NodeId):
            "{server} could not serve the read, because no leader had told it how far to apply the log (dissertation §6.4).";
        HadNotApplied(server: NodeId, index: LogIndex):
            "{server} could not serve the read, because it had not applied the log up to entry {index} (dissertation §6.4).";
        MayTakeEffect: "The operation may have taken effect, or may still take effect (§8).";
        EarlierAttempt: "An earlier attempt may have taken effect (dissertation §6.3).";
        TookEffect(index: LogIndex, term: Term):
            "In fact, the operation took effect as entry {index} from term {term}, which is committed (§5.3).";
        WasOverwritten(index: LogIndex, server: NodeId, time: InWords<Time>, leader: NodeId, term: Term):
            "In fact, the operation did not take effect. It was entry {index} on {server}, and {leader}, the leader of term {term}, overwrote that entry at {time} (§5.3).";
        OperationSuperseded(index: LogIndex, server: NodeId):
            "In fact, the operation will never take effect. It was entry {index} on {server}, and a different entry was committed at that index (§5.3).";
        AttemptIsOpen(index: LogIndex, term: Term): "The write is entry {index} from term {term}, which is not committed.";
        AttemptIsCommitted(index: LogIndex, term: Term): "In fact, the write is committed, as entry {index} from term {term} (§5.3).";
        AttemptIsSuperseded(index: LogIndex, term: Term):
            "The write was entry {index} from term {term}, but another leader's entries are committed instead (§5.3).";
        NeverAccepted: "In fact, the operation did not take effect, because no leader accepted it (§8).";

        // Messages.
        /// A whole sentence of the event log.
        Purpose(sentence: InWords<MessageHead>): "{sentence}";
        /// {source} is a citation, such as "Figure 2, RequestVote RPC".
        See(source: InWords<Source>): "See {source}.";
        WillBeLost(time: InWords<Time>): "The network will lose the message at {time}.";
        ReceiverDown(server: Addressee, time: InWords<Time>): "{server} is down, so the message will be lost at {time}.";
        ReceiverPaused(server: Addressee): "{server} is paused, so the message waits there.";
        ArrivalUnseen: "It is not known yet whether the message arrives.";
        Receives(server: Addressee, term: Term, time: InWords<Time>): "{server} is in term {term}, and receives the message at {time}.";
        /// A whole sentence of the event log.
        Reacts(sentence: InWords<(Addressee, Rule)>): "{sentence}";
        /// "It" is a message.
        DoesNothing(server: Addressee): "{server} does nothing with it.";
        ResetsTimer(server: Addressee): "{server} resets its election timer.";
        Sends(server: Addressee, count: usize): "{server} sends one message." | "{server} sends {count} messages." for count;
        LostByChance(time: InWords<Time>): "The message was lost at {time}, because the network loses some messages.";
        LostAtCut(time: InWords<Time>, from: NodeId, to: NodeId): "The message was lost at {time}, because the link from {from} to {to} was cut.";
        LostAtDown(time: InWords<Time>, to: NodeId): "The message was lost at {time}, because {to} was down when it arrived.";
        LostUnsent(time: InWords<Time>): "The sender crashed at {time}, before the message left.";
        LostOnPurpose(time: InWords<Time>): "The message was dropped on purpose at {time}.";
        LeaderRetries: "The leader retries until it gets a reply (§5.3).";
        NextElection(source: InWords<Source>): "A candidate that does not win starts another election ({source}).";
        ReadTimesOut: "The message is not sent again, so the read waits until it times out (dissertation §6.4).";
        NoEarlyElection: "Without this message, no server starts an election before an election timeout has passed (dissertation §3.10).";

        NoForecast(sentence: InWords<Lapse>): "{sentence}";
        WrongRule(rules: InWords<Policy>): "A wrong rule may be the cause: {rules}.";
    }
}

impl Reason {
    /// The sentences as one paragraph.
    pub fn say_all(reasons: &[Self], lang: Lang) -> String {
        paragraph(reasons.iter().map(|reason| reason.say(lang)), lang)
    }

    /// `true` if it tells where a request is just now, or when its sender acts next. Each attempt changes that.
    pub(crate) const fn is_about_attempt(&self) -> bool {
        matches!(
            self,
            Self::RequestToProxy(_)
                | Self::RequestToServer(..)
                | Self::ReplyToProxy(..)
                | Self::ReplyToClient(..)
                | Self::ProxyTriesNext(..)
                | Self::ClientTriesNext(..)
                | Self::ProxyRetries(_)
                | Self::WaitsUntil(_)
                | Self::Searches(_)
                | Self::Waits
        )
    }

    pub(crate) const fn is_fault(&self) -> bool {
        matches!(
            self,
            Self::Down(..)
                | Self::DownToo(_)
                | Self::DownUntil(..)
                | Self::PausedUntil(..)
                | Self::Ended(..)
                | Self::Paused(..)
                | Self::Isolated(..)
                | Self::CutOffFromMajority(..)
                | Self::CutOff(..)
                | Self::CutTo(..)
                | Self::CutFrom(..)
                | Self::DiskHung(..)
                | Self::SlowDisk(..)
                | Self::Dropped(..)
                | Self::Delayed(..)
                | Self::Lossy(..)
                | Self::LossyNetwork(..)
                | Self::SlowLinks(..)
                | Self::Clock(..)
                | Self::ShortTimeout(..)
                | Self::NotOnDisk(..)
                | Self::Forced(_)
                | Self::Outside(_)
        )
    }
}
