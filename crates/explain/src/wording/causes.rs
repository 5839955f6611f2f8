//! The words of a cause.

use flotilla_raft::{LogIndex, NodeId, Span, Term};
use flotilla_simulator::sim::{ClientLetter, ClockRate, Probability, SpanRange};
use flotilla_text::i18n::{Translated, catalogue};

use super::{InWords, RuleTitles, Several};

catalogue! {
    /// The fact that a cause stands for. The words of a step replace it.
    pub enum CauseNote {
        Crashed(server: NodeId): "{server} crashed.";
        LeaderCrashed(server: NodeId): "The leader {server} crashed.";
        StartedDown(server: NodeId): "{server} is down.";
        Restarted(server: NodeId): "{server} restarted.";
        Paused(server: NodeId): "{server} was paused.";
        Resumed(server: NodeId): "{server} resumed.";
        Wiped(server: NodeId): "The disk of {server} was wiped.";
        Cut(from: NodeId, to: NodeId): "The link from {from} to {to} was cut.";
        WentDown(from: NodeId, to: NodeId): "The intermittent link from {from} to {to} went down.";
        Isolated(server: NodeId): "{server} was cut off from all other servers.";
        Partitioned(group: Several, others: Several): "{group} was cut off from {others}." | "{group} were cut off from {others}." for group;
        Healed(from: NodeId, to: NodeId): "The link from {from} to {to} worked again.";
        SlowNetwork(latency: SpanRange): "Each message takes {latency}.";
        SlowLink(from: NodeId, to: NodeId, latency: SpanRange): "A message from {from} to {to} takes {latency}.";
        LossyNetwork(share: InWords<Probability>): "{share} of the messages are lost.";
        LossyLink(from: NodeId, to: NodeId, share: InWords<Probability>): "{share} of the messages from {from} to {to} are lost.";
        Message(from: NodeId, to: NodeId): "A message from {from} to {to} was stopped.";
        Copied(from: NodeId, to: NodeId): "A message from {from} to {to} was duplicated.";
        DiskHangs(server: NodeId): "The disk of {server} hangs.";
        DiskWorks(server: NodeId): "The disk of {server} works again.";
        SlowDisk(server: NodeId, sync: SpanRange): "A write to the disk of {server} takes {sync}.";
        Clock(server: NodeId, rate: ClockRate): "The clock of {server} runs at {rate} times the normal speed.";
        OwnTimers(server: NodeId): "{server} has its own election timeout or heartbeat interval.";
        Request(_operation: u64): "A client sent the request.";
        Retry(_operation: u64): "A client sent the request again.";
        Membership(server: NodeId): "A membership change for {server} was requested.";
        Transfer(server: NodeId): "A leadership transfer to {server} began.";
        RandomFaults: "Random faults began.";
        ManualTimeouts: "The election timers were switched off.";

        TimedOut(server: NodeId): "{server} timed out.";
        LuckyTimer(server: NodeId): "The timer of {server} ran out. Its length is random.";
        TimeoutChosen(server: NodeId, duration: Span, _left: Span): "The timeout of {server} was set to {duration}.";
        Campaigned(server: NodeId, term: Term): "{server} tried to win term {term}.";
        Voted(voter: NodeId, candidate: NodeId): "{voter} voted for {candidate}.";
        Won(server: NodeId, term: Term): "{server} won term {term}.";
        SteppedDown(server: NodeId): "{server} stepped down.";
        Committed(leader: NodeId, index: LogIndex): "{leader} committed entry {index}.";
        CommittedWithout(leader: NodeId, index: LogIndex, server: NodeId): "{leader} committed entry {index} without {server}.";
        LosesReply(client: ClientLetter): "The next result for client {client} was to be lost.";
        Compacted(server: NodeId, index: LogIndex): "{server} replaced the entries up to index {index} with a snapshot.";
        /// `deed` is a whole sentence, such as "S1 applies entry 1 of term 1."
        LeftRaft(deed: Translated): "Here the run first differs from Raft: {deed}";

        PreVoteOn: "PreVote is on.";
        PreVoteOff: "PreVote is off, so each timeout raises the term.";
        CheckQuorumOn: "CheckQuorum is on.";
        CheckQuorumOff: "CheckQuorum is off, so a leader without replies stays leader.";
        LocalReads: "Local reads are on.";
        Leases: "Reads use leases.";
        NoNoOp: "New leaders append no no-op.";
        ShortTimeouts: "The election timeouts are short.";
        FixedTimeouts: "The election timeouts are not random.";
        SessionTimeout(timeout: Span): "Sessions expire after {timeout}.";
        SnapshotAfter(count: u64): "Servers take a snapshot after each entry." | "Servers take a snapshot after {count} entries." for count;
        ChangedRules(rules: RuleTitles): "A rule is changed: {rules}.";
        StartingLogs: "The scenario sets the logs at the start.";
    }
}

impl CauseNote {
    /// The one server that an action with this note was aimed at.
    pub(crate) const fn server(&self) -> Option<NodeId> {
        match *self {
            Self::Crashed(server)
            | Self::LeaderCrashed(server)
            | Self::StartedDown(server)
            | Self::Restarted(server)
            | Self::Paused(server)
            | Self::Resumed(server)
            | Self::Wiped(server)
            | Self::Isolated(server)
            | Self::DiskHangs(server)
            | Self::DiskWorks(server)
            | Self::SlowDisk(server, _)
            | Self::Clock(server, _)
            | Self::OwnTimers(server)
            | Self::Membership(server)
            | Self::Transfer(server)
            | Self::TimedOut(server)
            | Self::TimeoutChosen(server, ..)
            | Self::Compacted(server, _) => Some(server),
            _ => None,
        }
    }
}
