//! Marks: the events that a user can jump to, stop at, and see on the time axis.

use flotilla_explain::{Explained, Run};
use flotilla_raft::{MessageKind, NodeId, NodeSet, Rule, Time};
use flotilla_simulator::metrics::FigureLine;
use flotilla_simulator::sim::{Happening, OperationStep, Server, Site};

use super::spacetime::Sign;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MarkKind {
    /// A node begins an election, or asks whether it could win one.
    Election,
    Leader,
    /// A leader becomes a follower.
    StepDown,
    Commit,
    /// A follower learns that something is committed.
    Learned,
    /// A node crashes, restarts, pauses, resumes, is wiped, is added, or gets other settings.
    Node,
    /// The network, a link or the proxy changes, a message is copied or delayed, a chaos begins or ends, or a load is
    /// stopped.
    Network,
    /// A client learns the outcome of its operation.
    Answer,
    Violation,
    /// The run takes any step: a user step, or a step of the scenario file.
    Act,
    /// The narration reports a result, such as a new leader or a lost write. It concerns every node.
    Told,
    /// A message of this kind leaves a node.
    Message(MessageKind),
    /// A hop ends, so *Step* stops here.
    Hop,
}

impl MarkKind {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        let messages = MessageKind::ALL.into_iter().map(Self::Message);
        (Self::STATES.into_iter())
            .chain([Self::Told])
            .chain(messages)
            .chain([Self::Hop])
    }

    /// Every kind except `Told`, `Hop` and the messages.
    pub const STATES: [Self; 10] = [
        Self::Election,
        Self::Leader,
        Self::StepDown,
        Self::Commit,
        Self::Learned,
        Self::Node,
        Self::Network,
        Self::Answer,
        Self::Violation,
        Self::Act,
    ];

    pub(super) const COUNT: usize = Self::STATES.len() + 2 + MessageKind::ALL.len();

    /// The index in [`Self::all`].
    pub(super) fn place(self) -> usize {
        match self {
            Self::Election => 0,
            Self::Leader => 1,
            Self::StepDown => 2,
            Self::Commit => 3,
            Self::Learned => 4,
            Self::Node => 5,
            Self::Network => 6,
            Self::Answer => 7,
            Self::Violation => 8,
            Self::Act => 9,
            Self::Told => Self::STATES.len(),
            Self::Message(kind) => Self::STATES.len() + 1 + kind as usize,
            Self::Hop => Self::COUNT - 1,
        }
    }

    /// `true` if a branch keeps every mark of this kind, to draw it on the time axis.
    pub(super) const fn is_rare(self) -> bool {
        !matches!(
            self,
            Self::Commit | Self::Learned | Self::Answer | Self::Told | Self::Message(_) | Self::Hop
        )
    }
}

/// A set of kinds, with one bit for each.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct MarkKinds(u32);

const _: () = assert!(MarkKind::COUNT <= 32, "a bit a kind");

impl MarkKinds {
    /// The kinds that matter for the whole cluster. They are results: a new leader, but not its request for votes.
    pub fn of_cluster() -> Self {
        let states = MarkKind::STATES.into_iter().chain([MarkKind::Told]);
        states
            .filter(|kind| !matches!(kind, MarkKind::Election | MarkKind::Learned))
            .collect()
    }

    /// The kinds that matter to one node: all except messages.
    pub fn of_node() -> Self {
        MarkKind::STATES
            .into_iter()
            .chain([MarkKind::Told])
            .collect()
    }

    pub(crate) fn contains(self, kind: MarkKind) -> bool {
        self.0 & (1 << kind.place()) != 0
    }
}

impl FromIterator<MarkKind> for MarkKinds {
    fn from_iter<I: IntoIterator<Item = MarkKind>>(kinds: I) -> Self {
        Self(
            kinds
                .into_iter()
                .fold(0, |all, kind| all | 1 << kind.place()),
        )
    }
}

impl From<MarkKind> for MarkKinds {
    fn from(kind: MarkKind) -> Self {
        Self::from_iter([kind])
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The tick of the event.
    pub tick: u64,
    pub at: Time,
    pub kind: MarkKind,
    /// All nodes for a violation; empty for a step, and for a change of the whole network.
    pub nodes: NodeSet,
}

/// Counters of a run before a tick. Comparing them with the run afterwards shows what the tick did.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Before {
    violations: usize,
    steps: usize,
    events: u64,
    is_within_step: bool,
}

impl Before {
    pub(super) fn of(run: &Run) -> Self {
        Self {
            violations: run.monitor().violations().len(),
            steps: run.steps_taken(),
            events: run.world().events(),
            is_within_step: run.is_within_step(),
        }
    }

    pub(super) fn had_violation(self, run: &Run) -> bool {
        run.monitor().violations().len() > self.violations
    }

    /// `true` if the tick carried out an action of a step.
    pub(super) fn had_action(self, run: &Run) -> bool {
        (self.is_within_step || run.steps_taken() > self.steps) && self.had_event(run)
    }

    /// `false` if the tick was a step that left the world unchanged.
    pub(super) fn had_event(self, run: &Run) -> bool {
        run.world().events() > self.events
    }
}

/// Calls `each` for every mark of the run's last tick. A kind can occur more than once.
pub(super) fn each_mark(run: &Run, before: Before, mut each: impl FnMut(MarkKind, NodeSet)) {
    if run.steps_taken() > before.steps {
        each(MarkKind::Act, NodeSet::EMPTY);
    }
    if before.had_violation(run) {
        each(MarkKind::Violation, all(run));
    }
    if before.had_event(run) && run.hops().has_ended(run.world()) {
        each(MarkKind::Hop, NodeSet::EMPTY);
    }
    let told = run.narration();
    if before.had_event(run) && told.event == run.world().events() && told.sentence.is_outcome() {
        each(MarkKind::Told, all(run));
    }
    for happening in run.world().happenings() {
        if let (_, Some(kind)) = appearance(happening) {
            each(kind, marked_nodes(happening));
        }
    }
}

pub(super) fn all(run: &Run) -> NodeSet {
    run.world().servers().iter().map(Server::id).collect()
}

/// Calls `each` for every line of the paper's Figure 2 that fired or blocked in the run's last tick.
pub(super) fn each_line(run: &Run, before: Before, mut each: impl FnMut(FigureLine, NodeId)) {
    if !before.had_event(run) {
        return;
    }
    let campaigned = run.tallies().campaigned();
    let happenings = run.world().happenings();
    for happening in happenings {
        if let Some((node, line, _)) = FigureLine::of_happening(happening, happenings, campaigned) {
            each(line, node);
        }
    }
}

/// The table of how the timeline draws each happening: its sign in the space-time diagram, and its mark, if any.
pub(super) fn appearance(happening: &Happening) -> (Sign, Option<MarkKind>) {
    match happening {
        Happening::Sent(head) => (Sign::Plain, Some(MarkKind::Message(head.kind()))),
        Happening::Duplicated(_)
        | Happening::Delivered(_)
        | Happening::Lost(..)
        | Happening::Client(_)
        | Happening::Applied { .. }
        | Happening::SessionExpired { .. }
        | Happening::Restored { .. } => (Sign::Plain, None),
        Happening::Wrote { .. } | Happening::Durable { .. } | Happening::WroteSnapshot { .. } => {
            (Sign::Silent, None)
        }
        Happening::ElectionTimeout(_) | Happening::HeartbeatTimeout(_) => (Sign::Timer, None),
        Happening::Rule(_, rule) => match rule {
            Rule::StartElection { .. } | Rule::StartPreVote { .. } => {
                (Sign::Election, Some(MarkKind::Election))
            }
            Rule::BecomeLeader { .. } => (Sign::Leader, Some(MarkKind::Leader)),
            Rule::StepDown { .. } => (Sign::StepDown, Some(MarkKind::StepDown)),
            Rule::LeaderCommit { .. } => (Sign::Commit, Some(MarkKind::Commit)),
            Rule::FollowerCommit { .. } => (Sign::Learned, Some(MarkKind::Learned)),
            Rule::GrantVote { .. } => (Sign::Vote, None),
            _ => (Sign::Plain, None),
        },
        Happening::Operation { step, .. } => match step {
            OperationStep::Asked(_) => (Sign::Asked, None),
            OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown => {
                (Sign::Answer, Some(MarkKind::Answer))
            }
            _ => (Sign::Plain, None),
        },
        Happening::Crashed(_) => (Sign::Crash, Some(MarkKind::Node)),
        Happening::Restarted(_) | Happening::Added(_) => (Sign::Restart, Some(MarkKind::Node)),
        Happening::Paused(_)
        | Happening::Resumed(_)
        | Happening::Wiped(_)
        | Happening::Node { .. }
        | Happening::DiskGoesOn(_) => (Sign::Changed, Some(MarkKind::Node)),
        Happening::TimeoutChosen(..) => (Sign::Silent, Some(MarkKind::Node)),
        Happening::Clock { .. } => (Sign::Changed, None),
        Happening::LinkCut(..)
        | Happening::LinkHealed(..)
        | Happening::Link { .. }
        | Happening::Intermittent(..)
        | Happening::Partitioned(_)
        | Happening::Isolated(_)
        | Happening::AllHealed
        | Happening::Network(_)
        | Happening::Reads(_)
        | Happening::ChaosBegan
        | Happening::ChaosEnded
        | Happening::Copied(..)
        | Happening::Delayed(..)
        | Happening::ManualTimeouts(_)
        | Happening::AutoRetry(_)
        | Happening::WillLoseReply(_)
        | Happening::LoadStopped => (Sign::Plain, Some(MarkKind::Network)),
    }
}

/// The server that the run's last action has struck, if it is a fault of one server.
pub(super) fn struck(run: &Run) -> Option<NodeId> {
    run.world()
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Crashed(node)
            | Happening::Restarted(node)
            | Happening::Paused(node)
            | Happening::Resumed(node)
            | Happening::Wiped(node)
            | Happening::Isolated(node)
            | Happening::ElectionTimeout(node)
            | Happening::Clock { node, .. }
            | Happening::Node { node, .. } => Some(node),
            _ => None,
        })
}

fn marked_nodes(happening: &Happening) -> NodeSet {
    match (happening, happening.facts().site) {
        (Happening::Partitioned(groups), _) => {
            groups.iter().flat_map(|group| group.iter()).collect()
        }
        (Happening::WillLoseReply(_), _) | (_, Site::Flight(..)) => NodeSet::EMPTY,
        (_, site) => site.nodes(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mark_kinds_have_distinct_indices() {
        let places: Vec<_> = MarkKind::all().map(MarkKind::place).collect();
        assert_eq!(places, (0..MarkKind::COUNT).collect::<Vec<_>>());
    }
}
