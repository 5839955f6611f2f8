//! The events that matter: what one jumps to, stops at, and sees on the strip.

use crate::measure::Line;
use crate::raft::{MessageKind, NodeId, NodeSet, Rule, Time};
use crate::scenario::Run;
use crate::sim::{Happening, OperationStep, Server, Site};

use super::spacetime::Sign;

/// A kind of event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    /// A node begins an election, or asks whether it could win one.
    Election,
    /// A node becomes leader.
    Leader,
    /// A leader stops leading, and goes on as a follower.
    StepDown,
    /// A leader commits.
    Commit,
    /// A follower learns that something is committed.
    Learned,
    /// A node crashes, restarts, stands still, goes on, or is added.
    Node,
    /// The network changes: a partition, a cut, its healing, its conditions.
    Network,
    /// A client knows what came of its operation.
    Answer,
    /// A property is violated.
    Violation,
    /// Somebody acts, or the script.
    Act,
    /// The narration tells what came of something: it matters to every node.
    Told,
    /// A message of this kind leaves a node.
    Message(MessageKind),
}

impl Kind {
    /// Every kind.
    pub fn all() -> impl Iterator<Item = Self> {
        let messages = MessageKind::ALL.into_iter().map(Self::Message);
        (Self::STATES.into_iter())
            .chain([Self::Told])
            .chain(messages)
    }

    /// Every kind except `Told` and the messages.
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

    /// How many there are.
    pub(super) const COUNT: usize = Self::STATES.len() + 1 + MessageKind::ALL.len();

    /// Its place among all.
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
        }
    }

    /// Whether it is so rare that every one of them is kept, to be drawn.
    pub(super) const fn is_rare(self) -> bool {
        !matches!(
            self,
            Self::Commit | Self::Learned | Self::Answer | Self::Told | Self::Message(_)
        )
    }
}

/// Some kinds of event.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Kinds(u32);

const _: () = assert!(Kind::COUNT <= 32, "a bit a kind");

impl Kinds {
    /// The kinds that matter for the whole cluster. They are results: a new leader, but not its request for votes.
    pub fn of_cluster() -> Self {
        let states = Kind::STATES.into_iter().chain([Kind::Told]);
        let is_step = |kind: &Kind| matches!(kind, Kind::Election | Kind::Learned);
        states.filter(|kind| !is_step(kind)).collect()
    }

    /// What matters to one node: what it does, and what came of something.
    pub fn of_node() -> Self {
        Kind::STATES.into_iter().chain([Kind::Told]).collect()
    }

    /// Whether that kind is among them.
    pub fn contains(self, kind: Kind) -> bool {
        self.0 & (1 << kind.place()) != 0
    }
}

impl FromIterator<Kind> for Kinds {
    fn from_iter<I: IntoIterator<Item = Kind>>(kinds: I) -> Self {
        Self(
            kinds
                .into_iter()
                .fold(0, |all, kind| all | 1 << kind.place()),
        )
    }
}

impl From<Kind> for Kinds {
    fn from(kind: Kind) -> Self {
        Self::from_iter([kind])
    }
}

/// An event that matters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mark {
    /// Just after it.
    pub tick: u64,
    /// When.
    pub at: Time,
    /// Of which kind.
    pub kind: Kind,
    /// Which nodes it is about; none: the cluster.
    pub nodes: NodeSet,
}

/// What there was before the last thing that a run did, to tell what it did.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Before {
    violations: usize,
    steps: usize,
    events: u64,
}

impl Before {
    /// Before the next thing that the run will do.
    pub(super) fn of(run: &Run) -> Self {
        Self {
            violations: run.monitor().violations().len(),
            steps: run.steps_taken(),
            events: run.world().events(),
        }
    }

    /// Whether a property has been violated since.
    pub(super) fn had_violation(self, run: &Run) -> bool {
        run.monitor().violations().len() > self.violations
    }

    /// Whether the last thing that the run did was an event of the world.
    pub(super) const fn had_event(self, run: &Run) -> bool {
        run.world().events() > self.events
    }
}

/// Tells what marks the last thing that the run did has: each kind once or more.
pub(super) fn each_mark(run: &Run, before: Before, mut each: impl FnMut(Kind, NodeSet)) {
    if run.steps_taken() > before.steps {
        each(Kind::Act, NodeSet::EMPTY);
    }
    if before.had_violation(run) {
        each(Kind::Violation, all(run));
    }
    let told = run.narration();
    if before.had_event(run) && told.event == run.world().events() && told.line.is_outcome() {
        each(Kind::Told, all(run));
    }
    for happening in run.world().happenings() {
        if let (_, Some(kind)) = appearance(happening) {
            each(kind, marked_nodes(happening));
        }
    }
}

/// Every node.
pub(super) fn all(run: &Run) -> NodeSet {
    run.world().servers().iter().map(Server::id).collect()
}

/// Tells which lines of Figure 2 have fired, or blocked, in the last thing that the run did, and on which
/// node.
pub(super) fn each_line(run: &Run, before: Before, mut each: impl FnMut(Line, NodeId)) {
    if !before.had_event(run) {
        return;
    }
    let campaigned = run.tallies().campaigned();
    let happenings = run.world().happenings();
    for happening in happenings {
        if let Some((node, line, _)) = Line::of_happening(happening, happenings, campaigned) {
            each(line, node);
        }
    }
}

/// The table of how the timeline draws each happening: its sign in the space-time diagram, and its mark, if any.
pub(super) fn appearance(happening: &Happening) -> (Sign, Option<Kind>) {
    match happening {
        Happening::Sent(head) => (Sign::Plain, Some(Kind::Message(head.kind()))),
        Happening::Duplicated(_)
        | Happening::Delivered(_)
        | Happening::Lost(..)
        | Happening::Applied { .. }
        | Happening::SessionExpired { .. }
        | Happening::Restored { .. } => (Sign::Plain, None),
        Happening::Wrote { .. } | Happening::Durable { .. } | Happening::WroteSnapshot { .. } => {
            (Sign::Silent, None)
        }
        Happening::ElectionTimeout(_) | Happening::HeartbeatTimeout(_) => (Sign::Timer, None),
        Happening::Rule(_, rule) => match rule {
            Rule::StartElection { .. } | Rule::StartPreVote { .. } => {
                (Sign::Election, Some(Kind::Election))
            }
            Rule::BecomeLeader { .. } => (Sign::Leader, Some(Kind::Leader)),
            Rule::StepDown { .. } => (Sign::StepDown, Some(Kind::StepDown)),
            Rule::LeaderCommit { .. } => (Sign::Commit, Some(Kind::Commit)),
            Rule::FollowerCommit { .. } => (Sign::Learned, Some(Kind::Learned)),
            Rule::GrantVote { .. } => (Sign::Vote, None),
            _ => (Sign::Plain, None),
        },
        Happening::Operation { step, .. } => match step {
            OperationStep::Asked(_) => (Sign::Asked, None),
            OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown => {
                (Sign::Answer, Some(Kind::Answer))
            }
            _ => (Sign::Plain, None),
        },
        Happening::Crashed(_) => (Sign::Crash, Some(Kind::Node)),
        Happening::Restarted(_) | Happening::Added(_) => (Sign::Restart, Some(Kind::Node)),
        Happening::Paused(_)
        | Happening::Resumed(_)
        | Happening::Wiped(_)
        | Happening::Node { .. }
        | Happening::DiskGoesOn(_) => (Sign::Changed, Some(Kind::Node)),
        Happening::Clock { .. } => (Sign::Changed, None),
        Happening::LinkCut(..)
        | Happening::LinkHealed(..)
        | Happening::Link { .. }
        | Happening::Partitioned(_)
        | Happening::Isolated(_)
        | Happening::AllHealed
        | Happening::Network(_)
        | Happening::Reads(_)
        | Happening::ChaosBegan
        | Happening::ChaosEnded
        | Happening::Copied(..)
        | Happening::Delayed(..)
        | Happening::LoadStopped => (Sign::Plain, Some(Kind::Network)),
    }
}

fn marked_nodes(happening: &Happening) -> NodeSet {
    match (happening, happening.facts().site) {
        (Happening::Partitioned(groups), _) => {
            groups.iter().flat_map(|group| group.iter()).collect()
        }
        (_, Site::Flight(..)) => NodeSet::EMPTY,
        (_, site) => site.nodes(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_has_a_place_of_its_own() {
        let places: Vec<_> = Kind::all().map(Kind::place).collect();
        assert_eq!(places, (0..Kind::COUNT).collect::<Vec<_>>());
    }
}
