//! The sentences of the narration, by subject.

use flotilla_raft::{LogIndex, MembershipChange, MessageKind, NodeId, Span, Term};
use flotilla_simulator::sim::{ClientLetter, Unwritten};
use flotilla_text::i18n::{Translated, catalogue};

use super::{
    Capital, ElectionLoopCause, EntryName, InWords, Needed, PreVoteGround, PreVoteOutcome,
    Recovery, Searcher, ServerGroup, Several, Share, TheClient,
};

catalogue! {
    /// A line of the narration. `to_string()` says it in English.
    pub enum Line {
        // Elections.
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
        CampaignsInVain(server: NodeId, reach: Share):
            "{server} asks for votes, but it can count on only {reach}.";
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
        AsksInVain(server: NodeId, term: Term):
            "{server} is still in term {term}, and only asks whether it could win. Too few can reply for now.";
        WinsPreVote(server: NodeId, term: Term): "Enough servers would vote for {server}, so it starts an election for term {term}.";
        /// `outcome` and `ground` are whole sentences.
        LosesPreVote(_server: NodeId, _voters: Several, outcome: InWords<PreVoteOutcome>, ground: InWords<PreVoteGround>):
            "{outcome} {ground}";
        DisksDelayVotes(server: NodeId, term: Term):
            "{server} starts an election for term {term}. But a vote must be on disk first, and too few can be stored in time.";
        OwnDiskDelaysVotes(server: NodeId, term: Term):
            "{server} starts an election for term {term}. But its requests wait for its own disk, so the votes cannot arrive in time.";
        CampaignsBehind(server: NodeId, term: Term, ahead: Several):
            "{server} starts an election for term {term}. But its log is behind that of {ahead}, and the other votes within reach are too few.";
        Unsettled(sentence: InWords<ElectionLoopCause>): "{sentence}";
        HearsLeaderAgain(server: NodeId, leader: NodeId): "{server} has heard from the leader {leader} meanwhile, and starts no election.";
        LinksDelayVotes(server: NodeId, term: Term):
            "{server} starts an election for term {term}. But the votes take longer than its election timeout.";
        /// `write` is a key and its value, such as "x=1".
        LosesForWrite(server: NodeId, term: Term, voters: Several, write: String):
            "{server} gets too few votes in term {term}: it lacks {write}, so {voters} refuses."
            | "{server} gets too few votes in term {term}: it lacks {write}, so {voters} refuse." for voters;
        LosesForLog(server: NodeId, term: Term, voters: Several):
            "{server} gets too few votes in term {term}: {voters} has a more up-to-date log, and refuses."
            | "{server} gets too few votes in term {term}: {voters} have more up-to-date logs, and refuse." for voters;
        Loses(server: NodeId, term: Term, voters: Several):
            "{server} gets too few votes in term {term}: {voters} refuses."
            | "{server} gets too few votes in term {term}: {voters} refuse." for voters;
        LosesToLeader(server: NodeId, term: Term, voters: Several):
            "{server} gets too few votes in term {term}: {voters} refuses, because it assumes that a leader is still in office."
            | "{server} gets too few votes in term {term}: {voters} refuse, because they assume that a leader is still in office." for voters;
        Outrun(server: NodeId, term: Term, voter: NodeId, later: Term):
            "{server} has asked for votes in term {term}, but learns that {voter} is already in term {later}.";
        VotesStayAway(server: NodeId, term: Term): "Enough servers have voted for {server} in term {term}, but too few of these votes have reached it.";
        TakesOverLate(server: NodeId, from: NodeId, term: Term):
            "{server} only now gets the request of {from} to take over. That transfer has ended, but {server} starts an election for term {term}.";
        NobodyCanWin(servers: Several):
            "No server can win for now: only {servers} gets replies from a majority, and its log is behind."
            | "No server can win for now: only {servers} get replies from a majority, and their logs are behind." for servers;
        StartsElection(server: NodeId, term: Term): "{server} starts an election for term {term}.";
        Votes(servers: Several, candidate: NodeId, term: Term):
            "{servers} votes for {candidate} in term {term}." | "{servers} vote for {candidate} in term {term}." for servers;
        RefusesTerm(servers: Several, candidate: NodeId, term: Term):
            "{servers} is in term {term}, and refuses to vote for {candidate} because of the term."
            | "{servers} are in term {term}, and refuse to vote for {candidate} because of the term." for servers;
        RefusesSecondVote(servers: Several, candidate: NodeId, first: NodeId):
            "{servers} refuses to vote for {candidate}, because it has voted for {first}."
            | "{servers} refuse to vote for {candidate}, because they have voted for {first}." for servers;
        RefusesRival(servers: Several, candidate: NodeId):
            "{servers} refuses to vote for {candidate}, because it has voted for itself."
            | "{servers} refuse to vote for {candidate}, because each has voted for itself." for servers;
        RefusesLog(servers: Several, candidate: NodeId):
            "{servers} compares the logs, and refuses to vote for {candidate}."
            | "{servers} compare the logs, and refuse to vote for {candidate}." for servers;
        RefusesVote(servers: Several, candidate: NodeId):
            "{servers} refuses to vote for {candidate}." | "{servers} refuse to vote for {candidate}." for servers;
        /// `votes` is a count such as "2 of 5 servers".
        HasVotes(candidate: NodeId, votes: Share, needed: Needed): "{candidate} has the votes of {votes}, and needs {needed}.";
        SplitVote(term: Term, candidates: Several): "The vote in term {term} is split between {candidates}: none of them has enough votes.";
        HasNoVote(server: NodeId, term: Term): "The votedFor of {server} is now empty in term {term}.";
        CountsOtherTerm(server: NodeId, voter: NodeId, term: Term): "{server} counts a vote that {voter} sent in term {term}.";
        CountsAgain(server: NodeId, voter: NodeId): "{server} counts the vote of {voter} again.";
        TimeoutChosen(server: NodeId, duration: Span, left: Span): "The timer of {server} now has {left} left, of {duration} in all.";

        // Leaders.
        StepsDown(server: NodeId, term: Term): "{server} learns that term {term} has begun, and steps down.";
        LosesMajority(server: NodeId): "{server} hears from too few servers, and steps down.";
        /// `writes` is a list such as "x=1, x=2".
        LacksDisksAndReplies(leader: NodeId, writes: Translated, hung: Several, absent: Several):
            "{leader} cannot commit {writes}: the disk of {hung} hangs, and no reply can come from {absent}."
            | "{leader} cannot commit {writes}: the disks of {hung} hang, and no reply can come from {absent}." for hung;
        /// `team` is a count such as "3 of 5 servers".
        RegainsMajority(leader: NodeId, team: Share): "The leader {leader} can count on a majority again: {team}.";
        Deaf(leader: NodeId): "The messages of {leader} get out, but too few replies come back: it cannot confirm any write.";
        Retires(server: NodeId): "{server} has committed its own removal, and steps down.";
        TransferFails(leader: NodeId, successor: NodeId): "{successor} has not taken over in time, so {leader} gives up the transfer.";
        LeadsOn(server: NodeId, term: Term): "{server} moves to term {term}, and remains leader.";
        StepsDownPlain(server: NodeId): "{server} steps down.";

        // Replication.
        Appends(server: NodeId, what: String): "{server} appends {what} to its log and starts to replicate it.";
        Snapshot(server: NodeId): "{server} replaces old entries with a snapshot of the current values.";
        Removed(server: NodeId, count: u64): "{server} overwrites {count} of its entries with the new leader's.";
        RemovedWrite(server: NodeId, entry: EntryName):
            "{server} deletes {entry}: the new leader does not have it.";
        RemovedAndSentAgain(server: NodeId, what: String, other: NodeId):
            "{server} deletes its uncommitted entry {what}. The client has resent the request to {other}.";
        ErasedCommitted(server: NodeId, index: LogIndex):
            "{server} overwrites entry {index}, although it was committed: the entry is lost.";
        ErasedDeclared(server: NodeId, index: LogIndex):
            "{server} overwrites entry {index}, although it was declared committed: the entry is lost.";
        CaughtUp(server: NodeId, _index: LogIndex):
            "{server} has caught up: it has got the committed entries that it lacked.";
        GetsSnapshot(server: NodeId, index: LogIndex):
            "{server} gets a snapshot, which covers the entries up to index {index}.";
        Overwrites(server: NodeId, writes: Translated): "{server} overwrites {writes}: the new leader's log has other entries there.";
        StepsDownAndOverwrites(server: NodeId, term: Term, writes: Translated): "{server} learns that term {term} has begun, and steps down. It overwrites {writes} with the new leader's entries.";
        /// `count` is the number of `servers`, here and below.
        Store(servers: ServerGroup, count: usize, index: LogIndex): "{servers} appends the leader's entries up to index {index}." | "{servers} append the leader's entries up to index {index}." for count;
        Reject(servers: ServerGroup, count: usize, index: LogIndex): "{servers} rejects the AppendEntries: it lacks the leader's entry {index}." | "{servers} reject the AppendEntries: they lack the leader's entry {index}." for count;
        BacksUp(leader: ServerGroup): "{leader} gets a rejection, lowers nextIndex, and tries again.";
        /// `write` and `missing` are keys with their values, such as "x=1".
        RejectsWrite(servers: Several, write: String, missing: String):
            "{servers} rejects {write}, because it lacks {missing}." | "{servers} reject {write}, because they lack {missing}." for servers;
        RejectsEarly(server: NodeId, index: LogIndex): "{server} rejects a message that has overtaken entry {index}. The entry itself is still on its way.";
        Repaired(servers: Several, index: LogIndex):
            "{servers} gets the missing entries: its log now matches the leader's up to index {index}."
            | "{servers} get the missing entries: their logs now match the leader's up to index {index}." for servers;
        RepairedByOverwriting(servers: Several, first: LogIndex, index: LogIndex):
            "{servers} has overwritten its entries from index {first} on: its log now matches the leader's up to index {index}."
            | "{servers} have overwritten their entries from index {first} on: their logs now match the leader's up to index {index}." for servers;
        /// `write` is a key and its value, such as "x=1".
        DeletesSpare(servers: Several, write: String, index: LogIndex):
            "{servers} deletes only an extra copy of {write}, which was retried. That write stays committed, as entry {index}."
            | "{servers} delete only an extra copy of {write}, which was retried. That write stays committed, as entry {index}." for servers;
        /// `write` is a key and its value, such as "x=1".
        HoldsBack(leader: NodeId, write: String): "{leader} has appended {write}, but sends it only when its own disk has stored it.";
        /// `write` is a key and its value, such as "x=1".
        AppendsRetry(leader: NodeId, write: String): "{leader} appends the retry of {write}. Its log has that request already, so the retry will change nothing.";
        Refilled(server: NodeId, _index: LogIndex): "{server} has caught up: it has got back the committed entries that it had lost with its disk.";
        CatchUpTogether(servers: Several, _index: LogIndex):
            "{servers} have caught up: they have got the committed entries that they lacked.";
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
        HasDelayedEntries(server: NodeId, sender: NodeId):
            "{server} now gets the delayed AppendEntries from {sender}. It already has these entries, and keeps its log and its commitIndex.";
        KeepsLaterEntries(server: NodeId, sender: NodeId, last: LogIndex):
            "{server} now gets a delayed heartbeat from {sender}, which ends at index {last}. It keeps its later entries, because none conflicts.";
        GetsCopy(server: NodeId, sender: NodeId):
            "{server} gets a copy of an AppendEntries from {sender}, and resets its election timer.";
        RejectsTerm(servers: Several, leader: NodeId):
            "{servers} does not accept {leader} as its leader, and rejects an AppendEntries."
            | "{servers} do not accept {leader} as their leader, and reject an AppendEntries." for servers;
        RejectsLog(server: NodeId, leader: NodeId, index: LogIndex):
            "{server} rejects an AppendEntries from {leader} with prevLogIndex {index}.";
        RejectsConflict(servers: Several, index: LogIndex, own: Term, term: Term):
            "{servers} rejects the AppendEntries: its entry {index} is from term {own}, but the leader's is from term {term}."
            | "{servers} reject the AppendEntries: their entry {index} is from term {own}, but the leader's is from term {term}." for servers;
        SnapshotTogether(servers: Several): "{servers} replace old entries with a snapshot of the current values.";

        // Commits.
        /// `entry` names a log entry: "x=1", or "x=1 (index 3, term 2)".
        StaysOpen(entry: EntryName, reach: Share):
            "Only {reach} can receive {entry}. That is not a majority, so it stays uncommitted for now.";
        StaysOpenJoint(entry: EntryName, needs: Translated, reach: ServerGroup):
            "{entry} stays uncommitted for now: it must be stored on {needs}, but can reach only {reach}.";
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
        Lost(entry: EntryName, from: NodeId, to: NodeId):
            "{entry} from {from} cannot reach {to}: that link is cut.";
        /// `writes` is a list such as "x=1, x=2", and `reach` a number such as "2 of 5".
        CannotCommit(server: NodeId, writes: Translated, reach: Share): "{server} cannot commit {writes}: it reaches only {reach}.";
        CannotStore(server: NodeId, writes: Translated): "{server} cannot commit {writes}: too few servers can write to their disks.";
        Learn(servers: ServerGroup, count: usize, index: LogIndex): "{servers} learns from the leader that entry {index} is committed, and applies it." | "{servers} learn from the leader that entry {index} is committed, and apply it." for count;
        Commits(leader: ServerGroup, index: LogIndex): "{leader} has enough replies, and commits the entries up to index {index}.";
        WaitsForOwnTerm(leader: ServerGroup, index: LogIndex): "{leader} does not commit entry {index} by counting its copies: it is from an earlier term.";
        /// `writes` is a list such as "x=1, x=2".
        CommitsInherited(leader: NodeId, writes: Translated):
            "{leader} commits an entry of its own term, and that commit covers {writes} too.";
        LearnsCommit(entry: EntryName, leader: NodeId, term: Term):
            "A majority stores an entry from {leader}'s own term {term}. So {leader} now knows that {entry} is committed.";
        OnMajorityUncommitted(entry: EntryName, leader: NodeId, _index: LogIndex):
            "{entry} is on a majority, but not committed: it is from an earlier term, so {leader} may not count its copies.";
        FollowersLearn(servers: Several, entry: EntryName, _index: LogIndex):
            "{servers} learns from the leader that {entry} is committed, and applies it."
            | "{servers} learn from the leader that {entry} is committed, and apply it." for servers;
        CountsMissingCopy(leader: NodeId, server: NodeId, index: LogIndex):
            "{leader} counts its entry {index} as stored on {server}, but the disk of {server} does not have it.";
        Declares(server: NodeId, index: LogIndex): "{server} declares the entries up to index {index} committed.";
        CommitsAlone(entry: EntryName): "{entry} is on the disk of the only voter: committed.";
        Believes(servers: Several, index: LogIndex):
            "{servers} now treats its entry {index} as committed." | "{servers} now treat their entry {index} as committed." for servers;
        Applies(servers: Several, index: LogIndex, term: Term):
            "{servers} applies entry {index} of term {term}." | "{servers} apply entry {index} of term {term}." for servers;
        SkipsRetry(server: NodeId, index: LogIndex): "{server} skips entry {index}, which is a retry.";
        SkipsExpired(server: NodeId, index: LogIndex): "{server} skips entry {index}, because its session has expired.";
        ServesRead(leader: NodeId, index: LogIndex, last: LogIndex):
            "{leader} confirms a read with commitIndex {index}, while its log ends at index {last}.";

        // Crashes and restarts.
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
        Paused(server: NodeId): "{server} is paused: it does nothing until it resumes.";
        Resumed(server: NodeId): "{server} resumes where it was paused.";
        DiskHangs(server: NodeId): "The disk of {server} hangs. {server} still sends and receives, but stores nothing.";
        DiskGoesOn(server: NodeId): "The disk of {server} works again.";
        CrashedBeforeSending(server: NodeId, writes: Translated): "{server} has crashed, and its unsent messages are lost. Only its own log has {writes}.";
        /// `kinds` has names from the paper, such as "RequestVoteReply".
        CrashedUnsent(server: NodeId, kinds: String, receivers: Several):
            "{server} has crashed. Its {kinds} to {receivers} had not left yet, and is lost.";
        /// `lost` is a list such as "entry 2, term 3 and its vote for S1".
        CrashedUnwritten(server: NodeId, lost: InWords<Unwritten>): "{server} has crashed, and loses what was not on its disk: {lost}.";
        Wiped(server: NodeId): "The disk of {server} is wiped: its log, its term and its vote are gone.";
        RestartsEmpty(server: NodeId): "{server} restarts empty, because its disk was wiped.";
        RestartTogether(servers: Several): "{servers} restart with the state on their disks.";
        /// Whole sentences.
        Rebuilds(sentence: InWords<Recovery>): "{sentence}";
        /// `voters` is a list such as "S1, S4 and S5". The cluster has further servers, which do not vote.
        CrashLeavesVoters(server: NodeId, left: usize, voters: Several):
            "{server} has crashed. Only {voters} votes, and it is up: still a majority."
            | "{server} has crashed. Only {voters} vote, and {left} of them are up: still a majority." for left;
        Restarts(server: NodeId, term: Term): "{server} restarts in term {term}, without a vote.";
        RestartsWithVote(server: NodeId, term: Term, candidate: NodeId): "{server} restarts in term {term}, with its vote for {candidate}.";

        // The network.
        Isolated(server: NodeId): "{server} is isolated: no message gets in or out.";
        Partitioned(groups: String): "The network is partitioned: {groups}. Messages stay within a group.";
        Cut(links: String): "The network is cut at {links}: no message gets through there.";
        Mended(links: String): "The network is healed at {links}: messages get through again.";
        /// `links` is a list such as "S1 ↔ S2", here and below.
        Intermittent(links: String, phase: Span): "The network is intermittent at {links}: down for {phase}, then up for as long, and so on.";
        GoesDown(links: String): "The network goes down again at {links}.";
        ComesUp(links: String, phase: Span): "Messages get through again at {links}, but only for {phase}.";
        Healed: "The network is healed: every link works again.";
        Chaos: "Random faults begin: servers crash and the network fails.";
        ChaosEnds: "The random faults end, and everything is healed.";
        DroppedAppend(from: NodeId, to: NodeId): "The AppendEntries for {to} is lost. If {to} lacks its entries, {from} finds out with its next heartbeats, and sends them again.";
        DroppedHeartbeat(from: NodeId, to: NodeId): "The heartbeat from {from} is lost. It had no entries, but the election timer of {to} is not reset.";
        DroppedReply(from: NodeId, to: NodeId): "The reply from {from} is lost. {to} asks again with its next heartbeat.";
        DroppedVote(from: NodeId, to: NodeId): "The message from {from} to {to} is lost. If no candidate gets enough votes, a later timeout starts a new election.";

        // Membership changes.
        Members(members: Translated): "Membership change: the leader now counts {members} as the voters.";
        MembersJoint(needs: Translated): "Joint consensus: for now, a decision needs {needs}.";
        Learners(voters: Translated, learners: Translated):
            "The leader now counts {voters} as the voters, and the log also goes to {learners}.";
        GivesUp(server: NodeId, learners: Translated):
            "{learners} did not catch up. {server} abandons that membership change and turns to the next.";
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
        ChangeAwaitsReply(learners: Several, _leader: NodeId): "The membership change waits for a reply from {learners}.";
        PromotesAbsent(leader: NodeId, servers: Several):
            "{leader} makes {servers} a voter, because it lacked no entry. But {servers} cannot reply now."
            | "{leader} makes {servers} voters, because they lacked no entry. But {servers} cannot reply now." for servers;
        /// `changes` is a list such as "“add S4” and “remove S3”".
        ChangesDropped(leader: NodeId, changes: InWords<Vec<MembershipChange>>, count: usize):
            "The unfinished membership change {changes} is lost with its leader, {leader}."
            | "The unfinished membership changes {changes} are lost with their leader, {leader}." for count;
        ChangeSuperseded(leader: NodeId, term: Term, index: LogIndex, servers: Several):
            "The membership change for {servers} is lost: {leader} appended it as entry {index} in term {term}, but a later leader's entries are committed instead.";

        // A request on its way.
        /// `what` is a key and its value: "x=1".
        Writes(client: String, what: String): "Client {client} writes {what}.";
        StartsRead(client: String, key: String): "Client {client} asks to read {key}.";
        Asks(client: String, what: Translated): "Client {client} sends “{what}”.";
        NoAnswer(server: NodeId, what: Translated): "{server} does not reply, so “{what}” goes to another server.";
        CrashedMeanwhile(server: NodeId, what: Translated):
            "{server} crashed before it replied, so “{what}” goes to another server.";
        Refuses(server: NodeId, what: Translated):
            "{server} is down and refuses the connection, so “{what}” goes to another server.";
        /// `what` is an operation, such as "write x=1", here and below.
        WaitsForLeader(what: Translated): "There is no leader, so “{what}” waits for one.";
        WaitsAtPaused(what: Translated, server: NodeId): "“{what}” waits, because {server} is paused.";
        IsDown(server: NodeId, what: Translated): "{server} cannot take “{what}”: it is down.";
        NamesLeader(server: NodeId, what: Translated, leader: NodeId): "{server} refuses “{what}”: it is not the leader, and names {leader}.";
        KnowsNoLeader(server: NodeId, what: Translated): "{server} refuses “{what}”: it is not the leader, and knows of none.";
        HandsOver(server: NodeId, what: Translated, successor: NodeId): "{server} refuses “{what}”: it is transferring leadership to {successor}.";
        RequestsWrite(what: String): "A client writes {what}.";
        RequestsRead(key: String): "A client asks to read {key}.";
        Requests(what: Translated): "A client sends “{what}”.";
        Retries(what: String, server: NodeId): "The client retries {what} at {server}, with the same session and number.";

        // The end of a request.
        Reads(client: String, key: String, value: String, server: NodeId):
            "Client {client} reads {key} from {server}: {value}.";
        ReadsNothing(client: String, key: String, server: NodeId):
            "Client {client} reads {key} from {server}: there is no value.";
        OutcomeUnknown(client: String, what: Translated):
            "Client {client} got no result: “{what}” may or may not have happened.";
        CannotRead(server: NodeId, key: String, reach: Share): "{server} cannot read {key}: it must confirm that it is still the leader, but reaches only {reach}.";
        GetsValue(key: String, value: String, server: NodeId): "The client reads {key} from {server}: {value}.";
        GetsNoValue(key: String, server: NodeId): "The client reads {key} from {server}: there is no value.";
        SavedOnce(what: String): "{what} is saved. It was sent more than once, but took effect only once.";
        SessionExpired(what: String): "The retry of {what} comes too late: its session has expired, so the outcome stays unknown.";
        /// `read` is a whole sentence with the result of a read.
        Overtaken(read: InWords<Box<Line>>, write: String, _read: u64):
            "{read} The read began before {write} was saved, so it may miss that write.";
        /// `what` is an operation, such as "write x=1".
        StillWaits(what: Translated, leader: NodeId): "“{what}” still waits: {leader} counts too few copies so far.";
        CannotAsk(server: NodeId, key: String): "{server} cannot read {key}: it knows no leader to ask.";
        /// `what` is an operation, such as "write x=1".
        Confirmed(client: String, what: Translated): "Client {client} learns that “{what}” has succeeded.";
        /// `client` is "Client A" or "The client", here and below. `write` is a key and its value, such as "x=1".
        Saved(client: Capital, write: String, _request: u64): "{client} hears that {write} is saved.";
        Deleted(client: Capital, key: String, _write: String, _request: u64): "{client} hears that {key} is deleted.";
        Swapped(client: Capital, key: String, value: String, _write: String, _request: u64): "{client} hears that {key} is now {value}.";
        /// `write` and `later` are keys with their values, such as "x=1".
        SavedLate(later: String, write: String, _request: u64):
            "{write} takes effect after {later}. It was still open when {later} was sent, so either order is allowed.";
        Abandoned(client: TheClient, write: String, server: NodeId, _request: u64):
            "{server} crashed without confirming {write}, so {client} does not know whether it takes effect.";
        RepliesWithoutResult(client: TheClient, write: String, server: NodeId, _request: u64):
            "{server} replies that it cannot confirm {write}, so {client} does not know whether it takes effect.";
        /// `writes` is a list such as "x=1, x=2".
        Gone(writes: Translated, count: usize, _newest: u64):
            "{writes} is gone: it was never committed." | "{writes} are gone: they were never committed." for count;
        /// `writes` is a list such as "x=1, x=2".
        Doomed(writes: Translated, _newest: u64): "{writes} can no longer be committed.";
        Fails(what: Translated, _request: u64): "The client hears that “{what}” has failed.";
        EndsWithoutReply(client: Capital, what: Translated, _request: u64): "{client} has got no reply to “{what}”, and gives up.";
        Mismatches(client: Capital, what: Translated, key: String, _request: u64): "{client} hears that “{what}” has failed: {key} is not as expected.";
        AlreadySaved(server: NodeId, write: String, _request: u64): "{server} recognises the retry of {write}, and replies that it has already taken effect.";

        // The lab's clients.
        /// `searcher` is "client A" or "the proxy", here and below. At the beginning of the English sentence, it has a capital.
        FindsDown(searcher: Capital<Searcher>, server: NodeId, _request: u64): "{searcher} finds {server} down, and looks for another server.";
        CannotConnect(searcher: Capital<Searcher>, server: NodeId, _request: u64): "{searcher} cannot connect to {server}, and looks for another server.";
        LeavesSilent(searcher: Capital<Searcher>, server: NodeId, _request: u64): "{searcher} has no reply from {server}, and looks for another server.";
        GetsHint(searcher: Searcher, server: NodeId, leader: NodeId, _request: u64): "{server} points {searcher} to {leader}.";
        GetsNoHint(searcher: Searcher, server: NodeId, _request: u64): "{server} knew no leader, so {searcher} pauses.";
        GetsUselessHint(searcher: Searcher, server: NodeId, leader: NodeId, _request: u64):
            "{server} names {leader}, but {searcher} has just tried {leader} in vain, and pauses.";
        SearchesInVain(searcher: Capital<Searcher>, _request: u64): "{searcher} reaches no running leader. It keeps trying, with longer pauses.";
        CutLoses(searcher: Searcher, server: NodeId, _request: u64): "A message between {searcher} and {server} is lost: that link lets nothing through.";
        /// It follows a sentence such as "Client A writes x=1."
        ProxyTries(server: NodeId, _request: u64): "The proxy tries {server}.";
        ProxyFindsDown(server: NodeId, next: NodeId, _request: u64): "The proxy finds {server} down, so it tries {next}.";
        ProxyCannotConnect(server: NodeId, next: NodeId, _request: u64): "The proxy cannot connect to {server}, so it tries {next}.";
        ProxyTriesAgain(server: NodeId, _request: u64): "After its pause, the proxy tries {server}.";
        /// `client` is a letter, here and below.
        WillLoseReply(client: ClientLetter): "The network will lose the next result on its way to client {client}.";
        ResultLost(client: ClientLetter, what: Translated, _request: u64): "The reply to “{what}” is lost, so client {client} still waits.";
        ClientRetries(client: ClientLetter, write: String, _request: u64): "Client {client} retries {write}.";
        NewClient(client: ClientLetter, server: NodeId): "A new client, {client}, stands beside {server}.";

        // Recorded runs.
        RecordedVote(server: NodeId, candidate: NodeId, term: Term): "{server} votes for {candidate} in term {term}.";
        RecordedLeader(server: NodeId, term: Term): "{server} becomes leader of term {term}.";
        RecordedAppend(server: NodeId, index: LogIndex): "{server} stores entries up to index {index}.";
        RecordedRemoval(server: NodeId, first: LogIndex): "{server} deletes its entries from index {first} on.";
        RecordedCommit(server: NodeId, index: LogIndex): "{server} commits the entries up to index {index}.";

        // The beats of a request, which only a playing run tells.
        /// Whole sentences, here and below.
        Beat(sentence: Translated): "{sentence}";
        BeatOfStored(sentence: Translated, _write: String): "{sentence}";
        BeatOfCommitted(sentence: Translated, _write: String): "{sentence}";

        // The event log.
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

impl Line {
    /// The lab gives each request a free client, whose name means nothing to the reader.
    pub(crate) fn without_client_name(self) -> Self {
        match self {
            Self::Writes(_, what) => Self::RequestsWrite(what),
            Self::StartsRead(_, key) => Self::RequestsRead(key),
            Self::Asks(_, what) => Self::Requests(what),
            Self::Reads(_, key, value, server) => Self::GetsValue(key, value, server),
            Self::ReadsNothing(_, key, server) => Self::GetsNoValue(key, server),
            other => other,
        }
    }
}
