//! Plain values that describe one moment. The [session](crate::session) makes them from the
//! world, and components render them.
//!
//! Each part of a [`View`] is an `Rc` that is replaced only when the part changes, so a component
//! renders only then. The stage draws a new [`Scene`] in every frame.

mod banks;
mod clients;
mod command_words;
mod commit_note;
mod counter;
mod divide;
mod events;
mod evidence;
mod flight;
mod follow_up;
mod incident_names;
mod knowledge;
mod links;
mod log_table;
mod metrics;
mod opening;
mod proxy;
mod regions;
mod run;
mod scene;
mod sentence_entries;
mod steady_table;
mod table_layout;
mod time;
mod timers;

use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

pub use banks::Banks;
pub use clients::{
    CLIENTS_MAX, ClientReply, ClientView, RequestSender, RequestSlot, RequestView, client_lines,
    listed_requests,
};
pub use command_words::{CommandWords, EntryForm, SMALL_LETTER, WHOLE_LETTERS, shortened};
pub use commit_note::CommitNote;
pub use counter::{Copies, Counted, Counter, Quorums};
pub use divide::{DeckRoom, Divide, DivideCause};
pub use events::{EventLog, LoggedEvent};
pub use evidence::{Evidence, repeated_logs};
pub use flight::{FlightContent, FlightView, LostFlight};
use flotilla_explain::answer::Reasoning;
use flotilla_explain::facts::ClientKnowledge;
use flotilla_explain::facts::Confirmation;
use flotilla_explain::narration::Narration;
use flotilla_explain::state::OperationWait;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{
    Configuration, Entry, HardState, Log, LogIndex, NodeId, NodeSet, Payload, Role, Span, Term,
    Time,
};
use flotilla_simulator::check::{Linearizability, Violation};
use flotilla_simulator::scenario::lesson::Variable;
pub use flotilla_simulator::sim::EventKind;
use flotilla_simulator::sim::RegionName;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{ClockRate, NetworkChange, OperationRecord, Server, SpanRange};
use flotilla_timeline::inspect::{self, EventTime, Inspection, MessageFate, Milestones};
pub use follow_up::{FollowUp, NextQuestion, Remedy};
pub use incident_names::{IncidentName, IncidentRow};
pub use knowledge::{Acquaintance, Knowledge, KnowledgeTexts, KnownFact};
pub use links::{DrawnLinks, LinkChoice, LinkWay, Passage, SceneLink};
pub use log_table::{ColumnKind, FeaturedEntries, RowTerms, SLIVERS_MAX, TableColumn, total_width};
pub use metrics::{LeaderPeriod, MetricsView};
pub use opening::Opening;
pub use proxy::{ProxyActivity, SceneProxy};
pub use regions::{RegionLine, SceneRegion};
pub use run::{RunId, RunView};
pub use scene::{
    CHIPS_MAX, Chip, Label, NewestOperation, Scene, SceneClient, SceneLease, SceneServer,
    SceneSnapshot, Spotlight,
};
pub use sentence_entries::{SentenceEntry, SentencePiece, sentence_pieces};
pub use steady_table::{SteadyTable, TablePlay};
pub use table_layout::{
    BesideNeeds, GUTTER, NARROW_GUTTER, TableLayout, TableNeeds, VERDICT_SIGN, VerdictNeeds,
};
pub use time::{BranchView, Remark, TimeView, UndoTarget};
pub use timers::{GripView, RunningTimer, TimerRow, TimerState, TimersView};

/// Identifies the moment of a paused run: the branch, the time, and the number of events.
pub type MomentKey = (Option<flotilla_timeline::BranchId>, Time, u64);

/// One moment of the run, as the headline, the logs and the panels show it.
#[derive(Clone, PartialEq, Default)]
pub struct View {
    pub now: Time,
    pub narration: Narration,
    /// The headline for a screen reader while the run plays. It changes no faster than it can be spoken.
    pub announcement: Option<Narration>,
    /// The button beside the headline that offers a next action or question.
    pub follow_up: Option<FollowUp>,
    /// `true` in the free lab until the first action. The page then explains its parts.
    pub is_untouched: bool,
    /// The introduction of the free lab, which replaces the headline while it is present.
    pub opening: Option<Opening>,
    /// Number of events so far.
    pub events: u64,
    /// Number of lines in the event log.
    pub lines: u64,
    /// The servers, in order of their numbers.
    pub nodes: Rc<[NodeView]>,
    /// Directed links that are cut.
    pub cuts: Rc<[(NodeId, NodeId)]>,
    /// The intermittent links with their periods. They are among the `cuts` only while they are down.
    pub intermittent: Rc<[(NodeId, NodeId, Span)]>,
    /// Directed links with conditions of their own.
    pub link_conditions: Rc<[(NodeId, NodeId, NetworkChange)]>,
    /// The groups of the partition. Empty without one.
    pub groups: Rc<[NodeSet]>,
    /// The groups that no message can leave, also because of single cut links. One group if the network is connected.
    pub components: Rc<[NodeSet]>,
    pub logs: Rc<[LogView]>,
    /// The last entry that is committed, whether or not a server knows it.
    pub committed: LogIndex,
    /// The last entry that a commitIndex has covered. It passes `committed` only under changed rules or in a recorded run.
    pub declared: LogIndex,
    /// The note on why an entry is committed or not. `None` while the run plays, and while it would answer an open question.
    pub commit_note: Option<CommitNote>,
    /// The entries that get room in the table first, when not all fit.
    pub featured: Rc<FeaturedEntries>,
    pub states: Rc<[StateView]>,
    /// The clients' operations, the newest first.
    pub operations: Rc<[OperationView]>,
    /// The requests that the user has made, the oldest first.
    pub requests: Rc<[RequestView]>,
    /// The clients beside the servers. Empty outside the free lab, unless the run has used such clients.
    pub clients: Rc<[ClientView]>,
    pub safety: Rc<SafetyView>,
}

/// The facts about one subject.
#[derive(Clone, PartialEq)]
pub struct Inspected {
    /// `None` if the subject does not exist at this moment.
    pub inspection: Option<Inspection>,
    pub answer: Reasoning,
    /// For a candidate, the reason for each voter's decision.
    pub votes: Vec<(NodeId, Reasoning)>,
    /// The number of the last event.
    pub event: u64,
    /// Changes in the last event. `None` while playing, for anything but a server, or if the replay
    /// would take too long.
    pub changes: Option<Vec<inspect::FieldChange>>,
    /// For an entry, the milestones found so far.
    pub way: Option<Milestones>,
    /// For a message that has ended, its fate and the moment, once they are found.
    pub ended: Option<(MessageFate, EventTime)>,
    /// For a message, its request and its reply.
    pub rpc: Option<inspect::Rpc>,
    /// `true` while a replay may still find the subject in the past.
    pub searching: bool,
}

/// The most nodes that the page has room for.
pub const NODES_MAX: usize = 9;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleView {
    Follower,
    PreCandidate {
        /// The servers that would vote for it, itself included.
        votes: NodeSet,
        needed: usize,
    },
    Candidate {
        /// The granted votes, its own included.
        votes: NodeSet,
        needed: usize,
    },
    Leader,
    Down,
    Paused,
    /// Follows without a vote.
    Learner,
    /// Runs, but is not a member of the cluster.
    Outside,
    /// Another server, in the picture of what one server knows.
    Unseen,
}

impl RoleView {
    /// `members` is the configuration of the viewer: the newest leader's, or the server's own.
    pub(crate) fn of(server: &Server, members: &Configuration) -> Self {
        let Some(node) = server.node() else {
            return Self::Down;
        };
        let id = server.id();
        let votes = node.votes().unwrap_or_default();
        let needed = node.configuration().majority();
        let is_learner = members.learners().contains(id);

        match node.role() {
            _ if server.is_paused() => Self::Paused,
            Role::Leader(_) => Self::Leader,
            Role::Candidate { .. } => Self::Candidate { votes, needed },
            Role::PreCandidate { .. } => Self::PreCandidate { votes, needed },
            Role::Follower if members.is_voter(id) => Self::Follower,
            // In a partition, the server may use a configuration that the newest leader does not know.
            Role::Follower if is_learner && node.configuration().is_voter(id) => Self::Follower,
            Role::Follower if is_learner => Self::Learner,
            Role::Follower => Self::Outside,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DiskView {
    pub hangs: bool,
    /// The duration of a write.
    pub sync: SpanRange,
    /// The duration of a write on the cluster's default disk.
    pub usual: SpanRange,
}

impl DiskView {
    pub const FAST: Self = Self {
        hangs: false,
        sync: SpanRange::exactly(Span::ZERO),
        usual: SpanRange::exactly(Span::ZERO),
    };
}

#[derive(Clone, PartialEq, Debug)]
pub struct NodeView {
    pub id: NodeId,
    pub role: RoleView,
    /// Also known for a server that is down or paused, whose role does not tell.
    pub is_voter: bool,
    pub term: Term,
    pub clock: ClockRate,
    pub disk: DiskView,
}

#[derive(Clone, PartialEq, Debug)]
pub struct LogView {
    pub id: NodeId,
    /// A server that is down shows the log on its disk.
    pub down: bool,
    pub has_restarted: bool,
    pub leads: bool,
    /// A clone is cheap. Render only the visible rows.
    pub log: Log<SharedCommand>,
    /// The last entry that is drawn filled. A server that is down knows of no commit.
    pub commit: LogIndex,
    pub applied: LogIndex,
    /// The last entry on disk. A crash would lose the later ones.
    pub durable: LogIndex,
    pub hard_state: HardState,
    /// The term and the vote that a crash would leave.
    pub durable_state: HardState,
    /// `false` if a changed rule makes a restart forget the term.
    pub keeps_term: bool,
    /// `false` if a changed rule makes a restart forget the vote.
    pub keeps_vote: bool,
    /// The indices whose entries are neither the committed ones nor the leader's.
    pub differing: Range<u64>,
    /// The indices that are drawn in red: those that will be overwritten, or else the differing ones.
    pub conflicting: Range<u64>,
    /// This entry will be overwritten, and so will all after it.
    pub first_overwritten: Option<LogIndex>,
    /// `true` if the differing entries are first attempts of writes that a retry has saved.
    pub has_old_copies: bool,
    /// The first few pairs of its snapshot, such as `x=4`. Empty under load.
    pub snapshot_pairs: Rc<[String]>,
    /// `true` for a leader that cannot exchange messages with a majority, or that was replaced during its pause.
    pub is_stranded: bool,
    /// The configuration that is in force before the first entry.
    pub members_at_start: Configuration,
    /// Empty unless the server leads.
    pub progress: Vec<ProgressView>,
    /// The servers that store a leader's entry. Present while its newest entry is not committed, or while the headline tells a commit.
    pub copies: Option<Copies>,
    pub region: Option<RegionName>,
    pub confirmation: Option<Confirmation>,
    /// The indices of the entries that are on their way to the end of this log, and the term of their sender.
    pub awaited: Option<(Range<u64>, Term)>,
}

impl LogView {
    /// The last of the committed or declared entries up to `last` that this log holds.
    pub fn held_up_to(&self, last: LogIndex) -> LogIndex {
        if self.differing.is_empty() {
            last.min(self.log.last_index())
        } else {
            last.min(LogIndex(self.differing.start - 1))
        }
    }

    /// The last of its entries that is declared committed, unless it is committed in fact.
    pub fn last_only_declared(&self, committed: LogIndex, declared: LogIndex) -> Option<LogIndex> {
        let last = self.held_up_to(declared);
        (last > self.held_up_to(committed)).then_some(last)
    }

    /// `false` if the server's store was certainly empty, because it has no write among the entries up to `committed`.
    pub fn has_writes_up_to(&self, committed: LogIndex) -> bool {
        let last = self.held_up_to(committed);
        let entries = self.log.iter_from(self.log.first_index());
        let mut held = entries.take_while(|&(index, _)| index <= last);
        self.log.base().0 > LogIndex::ZERO || held.any(|(_, entry)| is_write(entry))
    }

    pub fn has_unwritten_entries(&self) -> bool {
        self.durable < self.log.last_index()
    }

    /// The older term that the disk still has, while the server's term is only in memory.
    pub fn older_term(&self) -> Option<Term> {
        let term = self.durable_state.current_term;
        (term != self.hard_state.current_term).then_some(term)
    }

    /// The votedFor that the disk still has, while the new vote is only in memory. A vote for the same candidate in a new term is another vote.
    pub fn older_vote(&self) -> Option<Option<NodeId>> {
        let vote = self.hard_state.voted_for;
        let older = self.durable_state.voted_for;
        (older != vote || vote.is_some() && self.older_term().is_some()).then_some(older)
    }
}

fn is_write(entry: &Entry<SharedCommand>) -> bool {
    matches!(&entry.payload, Payload::Command(command) if !command.operation.is_read())
}

/// A column beside the logs, with a value for each server that has one.
#[derive(Clone, PartialEq, Debug)]
pub struct VariableColumn {
    pub variable: Variable,
    pub values: Vec<Option<VariableValue>>,
    /// The server whose `matchIndex` and `nextIndex` the table shows.
    pub leader: Option<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum VariableValue {
    Index(LogIndex),
    /// Figure 2's nextIndex, and the number of entries from there on that the leader has sent without a reply.
    SentAhead(LogIndex, u64),
    Term(Term),
    Server(NodeId),
    Members(Configuration),
}

/// A leader's beliefs about another server's log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ProgressView {
    pub of: NodeId,
    pub match_index: LogIndex,
    pub next_index: LogIndex,
}

#[derive(Clone, PartialEq, Debug)]
pub struct StateView {
    pub id: NodeId,
    /// A server that is down has no state machine until it restarts.
    pub down: bool,
    pub applied: LogIndex,
    /// The newest configuration in its log.
    pub members: Configuration,
    /// In order of the keys.
    pub pairs: Vec<(Rc<str>, Rc<str>)>,
    /// The last writes that the server has applied, the newest first: the key, and the index and term of the entry.
    pub latest: Vec<(Arc<str>, LogIndex, Term)>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct OperationView {
    pub record: OperationRecord,
    pub sender: flotilla_simulator::sim::Sender,
    /// The reason why it is pending, if that is known.
    pub waiting: Option<Rc<OperationWait>>,
    pub flaw: Option<RequestFlaw>,
}

/// The way in which a reply to a client was wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestFlaw {
    Stale,
    Lost,
}

impl RequestFlaw {
    /// Returns `None` if the reply to this operation was right, or has not come. All views use this, so they agree.
    pub fn of(run: &Run, operation: u64) -> Option<Self> {
        match run.request_standing(operation)?.heard {
            ClientKnowledge::Stale(_) => Some(Self::Stale),
            ClientKnowledge::SavedButLost => Some(Self::Lost),
            _ => None,
        }
    }
}

/// The verdicts of the safety checks.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SafetyView {
    /// The violations so far, the oldest first.
    pub violations: Vec<Violation>,
    pub linearizability: Linearizability,
}
