//! The view of Figure 2: the rules that fired, and the state of a server.

use crate::measure::{Firings, Line, Side};
use crate::raft::{LogIndex, NodeId, Rule, Term};

#[derive(Clone, PartialEq, Debug)]
pub struct FigureView {
    /// `None` stands for all servers.
    pub node: Option<NodeId>,
    /// The count for each line so far.
    pub firings: Firings,
    /// The rules that fired in the last event.
    pub fired: Vec<FiredView>,
    pub server: Option<ServerView>,
    /// `true` if the run uses deliberately wrong rules.
    pub wrong: bool,
}

/// A rule that fired or held back.
#[derive(Clone, PartialEq, Debug)]
pub struct FiredView {
    pub node: NodeId,
    pub line: Line,
    pub side: Side,
    /// `None` if the line is not a rule of the core.
    pub rule: Option<Rule>,
    /// The applied entry, if the line applies one.
    pub applied: Option<LogIndex>,
}

/// The state of a server in the terms of Figure 2.
#[derive(Clone, PartialEq, Debug)]
pub struct ServerView {
    /// A server that is down shows only the contents of its disk.
    pub down: bool,
    pub current_term: Term,
    pub voted_for: Option<NodeId>,
    /// The first index, the last index and the last term, or `None` for an empty log.
    pub log: Option<(LogIndex, LogIndex, Term)>,
    /// The last index that the snapshot covers, or 0 without a snapshot.
    pub snapshot: LogIndex,
    pub commit_index: LogIndex,
    pub last_applied: LogIndex,
    /// The next and match index of each other member. Empty unless the server leads.
    pub progress: Vec<(NodeId, LogIndex, LogIndex)>,
    pub leads: bool,
}
