//! The records that a [`Witness`](super::Witness) keeps of a run: elections, commits, removed entries, lost messages,
//! clients' operations.

use flotilla_raft::{
    LogIndex, MembershipChange, NodeId, NodeSet, Refusal, RequestWait, Term, Time, VoteRefusal,
};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{DeclinedHint, LossCause, MessageHead};

/// The last reason for which a server became a follower.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleChange {
    /// Every server starts as a follower (§5.2).
    Restarted,
    /// It heard of a higher term (§5.1).
    HigherTerm { from: NodeId, term: Term },
    /// As a candidate, it heard the leader of its term (§5.2).
    Yielded { leader: NodeId },
    /// As a leader, it heard from no majority for an election timeout (dissertation §6.2).
    QuorumLost {
        /// Number of voters that it heard from, itself included.
        heard: u8,
        /// Number of voters that it needed.
        needed: u8,
        /// The voters that it heard from.
        voters: Count,
    },
    /// As a leader, it committed the configuration at `index`, which removed it (§6).
    Removed { index: LogIndex },
}

/// The last campaign of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Campaign {
    pub term: Term,
    /// `true` while it only asks for PreVotes.
    pub pre_vote: bool,
    /// The leader that told it to campaign, if one did.
    pub told_by: Option<NodeId>,
    /// The voters that refused, each once.
    pub refused: Vec<(NodeId, VoteRefusal)>,
}

/// An election that was won.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WonElection {
    pub term: Term,
    /// The votes that the winner has counted. It stops counting when it wins.
    pub votes: Count,
    /// All its voters, also those whose votes came after it had won.
    pub voters: NodeSet,
    /// The voters that a wrong rule has counted more than once.
    pub repeated: NodeSet,
    pub at: Time,
}

/// The elections without a winner since somebody last led: each ended when the candidate's next timeout passed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FailedElections {
    /// The first of them began then.
    pub since: Time,
    /// Number of elections that nobody could win any more when they ended.
    pub in_time: u32,
    /// Number of elections that could still be won, and spent most of their time on disks.
    pub by_disks: u32,
    /// Number of elections that could still be won, and spent most of their time on the network.
    pub by_network: u32,
}

/// Consecutive snapshots that came too late: the leader had already dropped the entries that follow each.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outdated {
    /// The sender of the last one.
    pub leader: NodeId,
    pub snapshots: u32,
    /// The server had received the first one then.
    pub since: Time,
    /// The server had received the last one then.
    pub last: Time,
}

/// A change of the members that a leader gave up, because `learners` did not catch up.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AbortedChange {
    pub change: MembershipChange,
    pub learners: NodeSet,
    pub at: Time,
}

/// An entry that a leader appended for a client's operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OperationEntry {
    /// The leader that appended it.
    pub node: NodeId,
    pub index: LogIndex,
    pub term: Term,
    pub at: Time,
    /// The client, and the number of the operation in its session.
    pub(super) session: Option<(ClientId, u64)>,
    /// The operation's entry before this one, by its place among all such entries of the run.
    pub(super) before: Option<usize>,
}

/// The first commit of all entries up to `index` that were not committed before.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Commit {
    pub index: LogIndex,
    pub leader: NodeId,
    pub term: Term,
    /// The voters whose copies counted; `None` if the leader stopped leading in the same event.
    pub on: Option<NodeSet>,
    pub at: Time,
}

/// Entries that were removed from a log, from `first` to `last`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Removal {
    pub first: LogIndex,
    pub last: LogIndex,
    pub at: Time,
    pub by: RemovedBy,
}

/// The reason for which entries were removed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RemovedBy {
    /// They conflicted with the entries of the leader of that term (§5.3).
    Conflict(NodeId, Term),
    /// A snapshot replaced the log (§7).
    Snapshot,
    /// A wrong rule removed them; no rule of the paper does.
    NoRule,
    /// A wrong rule removed them from the log of their leader; a leader only appends (§5.3).
    ItsLeader,
    /// The server crashed before its disk had them.
    Crash,
    /// The same, where by a wrong rule the server may have acknowledged them before.
    CrashAfterAnswer,
}

/// A message that was lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Loss {
    pub message: MessageHead,
    pub cause: LossCause,
    pub at: Time,
}

/// The history of a client's operation so far.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct OperationHistory {
    /// Number of tries that got no answer in time.
    pub timeouts: u32,
    /// Number of tries that a server refused.
    pub refusals: u32,
    pub refused: Option<(NodeId, Refusal)>,
    /// The last try left then.
    pub tried: Option<Time>,
    /// `true` if the server was down when the last try arrived.
    pub node_down: bool,
    /// Servers that last refused or broke the connection, because their process was down.
    pub disconnected: NodeSet,
    /// Number of such connections.
    pub disconnections: u32,
    /// The last leader that a server named and that the proxy did not ask.
    pub declined: Option<DeclinedHint>,
    /// The last server that said that the client's session had expired.
    pub session_expired: Option<NodeId>,
    /// For a read: the server at which it still waited when the last try timed out, and its reason.
    pub waited: Option<(NodeId, RequestWait)>,
    /// The operation's last entry, by its place among all such entries of the run.
    pub(super) taken: Option<usize>,
}
