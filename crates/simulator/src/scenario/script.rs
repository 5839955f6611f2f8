//! The types of a scenario: what a file says about a cluster, its script and its expectations.
//!
//! A step can name "the leader". Which node that is depends on the run, so the types here keep the word.

use std::borrow::Cow;
use std::fmt;
use std::num::NonZeroU32;
use std::sync::Arc;

use flotilla_raft::{LogIndex, MessageKind, NodeId, Span, Term, Time};
use flotilla_text::i18n::{Lang, say};
use itertools::join;

use super::format::MAX_DURATION;
use super::lesson::{Card, Lesson};
pub use super::verb::Verb;
use crate::sim::kv::ClientId;
use crate::sim::{Config, ENDLESS, LoadConfig, RegionName};

/// The title of a run that began without a file.
pub const LIVE_TITLE: &str = "A live run";

/// A cluster, a script that acts on it, and expectations.
#[derive(Clone, PartialEq, Debug)]
pub struct Scenario {
    /// It has no line breaks.
    pub title: String,
    /// A run can have another seed.
    pub seed: u64,
    pub config: Config,
    /// In order of time; steps with the same time keep the order of the file.
    pub steps: Vec<Step>,
    /// Steps that only the cards of the lesson take, in the same order. The run itself leaves them out.
    pub card_steps: Vec<Step>,
    /// The end of the run.
    pub until: Time,
    /// The name of each client, at the index of its [`ClientId`]. The first is always `c1`.
    pub clients: Vec<String>,
    pub lesson: Option<Arc<Lesson>>,
    /// The periods that an experiment measures.
    pub measures: Vec<Stretch>,
}

/// A period between two conditions. A run can have several.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stretch {
    pub name: String,
    /// A period begins whenever this becomes true.
    pub from: Expectation,
    /// The period ends when this is true.
    pub to: Expectation,
}

impl Scenario {
    /// A cluster without a script and without an end, for somebody to act on.
    pub fn live(config: Config, seed: u64) -> Self {
        let placed = config.placed_clients().map(|client| client.0);
        let clients = (0..=placed.max().unwrap_or_default())
            .map(|client| format!("c{}", client + 1))
            .collect();
        Self {
            clients,
            ..Self::empty(LIVE_TITLE, config, seed, Time(u64::MAX))
        }
    }

    /// A cluster without a script, and with one client.
    pub fn empty(title: &str, config: Config, seed: u64, until: Time) -> Self {
        Self {
            title: title.into(),
            seed,
            config,
            steps: Vec::new(),
            card_steps: Vec::new(),
            until,
            clients: vec!["c1".into()],
            lesson: None,
            measures: Vec::new(),
        }
    }

    /// `true` for a run without an end, also after acts of a person.
    pub fn is_live(&self) -> bool {
        self.until > Time::ZERO + MAX_DURATION
    }

    pub fn has_homework(&self) -> bool {
        self.lesson
            .as_ref()
            .is_some_and(|lesson| lesson.has_homework())
    }

    /// The seed of the file if its lesson is made for it, and else the lesson's first.
    pub fn lesson_seed(&self) -> u64 {
        match &self.lesson {
            Some(lesson) if !lesson.seeds.contains(&self.seed) => *lesson.seeds.start(),
            _ => self.seed,
        }
    }

    /// The scenario in which a card of the lesson opens: the card's own with its own seed, or else this one.
    pub fn of_card(self: &Arc<Self>, card: &Card) -> Arc<Self> {
        let Some(own) = &card.scenario else {
            return self.clone();
        };
        Arc::new(Self {
            title: self.title.clone(),
            // Saved with this scenario, the other cards would lose their run.
            lesson: self
                .lesson
                .clone()
                .filter(|lesson| !Card::mix_scenarios(&lesson.cards)),
            ..Self::clone(own)
        })
    }

    /// The scenario as the cards of its lesson run it, with the steps that only they take.
    pub fn for_cards(&self) -> Cow<'_, Self> {
        if self.card_steps.is_empty() {
            return Cow::Borrowed(self);
        }
        let mut whole = self.clone();
        whole.steps.append(&mut whole.card_steps);
        Step::sort(&mut whole.steps);
        Cow::Owned(whole)
    }

    /// Ends the script for a task after the first `taken` steps. The author's later steps stay for the cards. Returns
    /// the later acts of a person.
    pub fn end_for_task(&mut self, taken: usize) -> Vec<Step> {
        let later = self
            .steps
            .split_off(taken.min(self.steps.len()))
            .into_iter();
        let (acts, own): (Vec<_>, Vec<_>) = later.partition(Step::is_by_user);
        self.card_steps.extend(own);
        Step::sort(&mut self.card_steps);
        acts
    }

    /// The scenario without the numbers of its lines, to compare two texts that say the same.
    pub fn without_lines(mut self) -> Self {
        let steps = self.steps.iter_mut().chain(&mut self.card_steps);
        let steps = steps.filter_map(|step| {
            step.line = Step::NO_LINE;
            match &mut step.verb {
                Verb::Expect(expectation) => Some(expectation),
                _ => None,
            }
        });
        let moments = self.measures.iter_mut();
        let moments = moments.flat_map(|stretch| [&mut stretch.from, &mut stretch.to]);
        for expectation in steps.chain(moments) {
            expectation
                .items
                .iter_mut()
                .for_each(|item| item.line = Step::NO_LINE);
        }
        self
    }
}

/// One item of a script: a [`Verb`] and the time at which it happens.
#[derive(Clone, PartialEq, Debug)]
pub struct Step {
    pub at: Time,
    /// The number of events at the same time that come before the step. If there are fewer, it comes after all of them.
    pub after_events: u32,
    /// The line in the file, from 1, or [`Step::NO_LINE`].
    pub line: u32,
    pub verb: Verb,
}

impl Step {
    /// The line of a step or a fact that comes from no file. Such a step counts as the user's.
    pub const NO_LINE: u32 = 0;

    /// `true` if the user took the step, and `false` if a file has it.
    pub const fn is_by_user(&self) -> bool {
        self.line == Self::NO_LINE
    }

    /// Moves the step to another time. A load or random faults last as long as before.
    pub fn move_to(&mut self, at: Time) {
        if let Verb::Load(LoadConfig { until, .. }) | Verb::Chaos { until, .. } = &mut self.verb
            && *until != ENDLESS
        {
            *until = at + until.since(self.at);
        }
        self.at = at;
    }

    /// Steps with the same time keep their order.
    pub(super) fn sort(steps: &mut [Self]) {
        steps.sort_by_key(|step| step.at);
    }
}

/// One node, by name or by its role when the step is taken.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NodeSelector {
    Node(NodeId),
    Leader,
    /// Of the followers that are up and have a vote, the one with the smallest number.
    Follower,
}

impl fmt::Display for NodeSelector {
    /// As in a file: `S1`, `leader`, `follower`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(id) => id.fmt(f),
            Self::Leader => f.write_str("leader"),
            Self::Follower => f.write_str("follower"),
        }
    }
}

impl From<NodeId> for NodeSelector {
    fn from(id: NodeId) -> Self {
        Self::Node(id)
    }
}

/// A word for one node or several.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NodeWord {
    One(NodeSelector),
    /// Every follower with a vote.
    Followers,
    All,
    /// Like `All`, among the servers of this region.
    Region(RegionName),
}

impl fmt::Display for NodeWord {
    /// As in a file: `S1`, `leader`, `followers`, `all`, `Oregon`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::One(node) => node.fmt(f),
            Self::Followers => f.write_str("followers"),
            Self::All => f.write_str("all"),
            Self::Region(name) => name.fmt(f),
        }
    }
}

/// One node or several: at least one word, and no word twice. Two words can mean the same node, which then counts once.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Selector(pub Vec<NodeWord>);

impl Selector {
    /// The nodes that are given by name, and so are the same at any moment.
    pub fn named(&self) -> impl Iterator<Item = NodeId> {
        self.0.iter().filter_map(|who| match who {
            NodeWord::One(NodeSelector::Node(id)) => Some(*id),
            _ => None,
        })
    }

    pub(super) fn servers_mut(&mut self) -> impl Iterator<Item = &mut NodeSelector> {
        self.0.iter_mut().filter_map(|word| match word {
            NodeWord::One(server) => Some(server),
            NodeWord::Followers | NodeWord::All | NodeWord::Region(_) => None,
        })
    }
}

impl From<NodeWord> for Selector {
    fn from(who: NodeWord) -> Self {
        Self(vec![who])
    }
}

impl From<NodeSelector> for Selector {
    fn from(node: NodeSelector) -> Self {
        NodeWord::One(node).into()
    }
}

impl From<RegionName> for Selector {
    fn from(region: RegionName) -> Self {
        NodeWord::Region(region).into()
    }
}

impl From<NodeId> for Selector {
    fn from(id: NodeId) -> Self {
        NodeSelector::Node(id).into()
    }
}

impl FromIterator<NodeId> for Selector {
    /// `ids` must have at least one node, and none twice.
    fn from_iter<I: IntoIterator<Item = NodeId>>(ids: I) -> Self {
        let nodes = ids.into_iter().map(NodeSelector::Node);
        Self(nodes.map(NodeWord::One).collect())
    }
}

impl fmt::Display for Selector {
    /// In words: `S1`, `S1, leader`, `followers`, `all`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&join(&self.0, ", "))
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Links {
    /// The links from some nodes to others.
    Direction { from: Selector, to: Selector },
    /// The links between some nodes and others, in both directions.
    Between(Selector, Selector),
}

impl fmt::Display for Links {
    /// `S1 → S2`, `S1 – S2`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Direction { from, to } => write!(f, "{from} → {to}"),
            Self::Between(one, other) => write!(f, "{one} – {other}"),
        }
    }
}

/// A filter for messages in flight. Without `nth`, it selects all that match.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct InFlight {
    pub kind: Option<MessageKind>,
    pub from: Option<Selector>,
    pub to: Option<Selector>,
    /// Selects one of the matching messages, in the order in which they were sent, from 1.
    pub nth: Option<NonZeroU32>,
    /// With `true`, a filter that matches nothing is no failure.
    pub optional: bool,
}

impl InFlight {
    /// In words of that language: `messages from S1`, `AppendEntries to S2`.
    pub(super) fn text(&self, lang: Lang) -> String {
        let messages = match self.kind {
            Some(kind) => kind.name().to_owned(),
            None => say!(lang, "messages"),
        };
        match (&self.from, &self.to) {
            (Some(from), Some(to)) => {
                say!(
                    lang,
                    /// `messages` is the word "messages" or the name of an RPC. `from` and `to` are servers.
                    "{messages} from {from} to {to}",
                    messages,
                    from,
                    to
                )
            }
            (Some(from), None) => say!(lang, "{messages} from {from}", messages, from),
            (None, Some(to)) => say!(lang, "{messages} to {to}", messages, to),
            (None, None) => messages,
        }
    }
}

impl fmt::Display for InFlight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::English))
    }
}

/// Facts that must all be true.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expectation {
    /// In the order of the file. Only the `lasts` of a card has none.
    pub items: Vec<ExpectedFact>,
    /// The time in which all facts must become true together. Without it, they must be true at once.
    pub within: Option<Span>,
    /// The time for which they must then stay true.
    pub lasts: Option<Span>,
}

impl Expectation {
    /// `true` if the outcome needs a period, and not only one moment.
    pub const fn is_awaited(&self) -> bool {
        self.within.is_some() || self.lasts.is_some()
    }

    /// Each word for a single server, such as `S1` or `leader`.
    pub fn servers_mut(&mut self) -> impl Iterator<Item = &mut NodeSelector> {
        let facts = self.items.iter_mut().map(|item| &mut item.fact);
        facts.flat_map(Fact::servers_mut)
    }

    /// The facts one by one: a fact about several nodes becomes one fact for each.
    pub fn parts(&self) -> Vec<Fact> {
        let mut parts = Vec::new();
        for item in &self.items {
            parts.append(&mut item.fact.parts());
        }
        parts
    }
}

/// One key of an `expect`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExpectedFact {
    /// The line in the file, from 1.
    pub line: u32,
    pub fact: Fact,
}

/// A value for some nodes, in the order of the file.
pub type ByNode<T> = Vec<(Selector, T)>;

/// A statement about the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fact {
    /// The leader with the highest term of those that are up.
    Leader(ExpectedLeader),
    Roles(ByNode<ExpectedRole>),
    Term(ByNode<Term>),
    Commit(ByNode<LogIndex>),
    /// The votes in the current term; `None` if the node has not voted.
    VotedFor(ByNode<Option<NodeSelector>>),
    /// The terms of the entries in the log, without those that a snapshot replaced.
    Log(ByNode<Vec<Term>>),
    /// The terms of single entries. Term 0 means that there is no entry at the index.
    Entry(ByNode<Vec<(LogIndex, Term)>>),
    /// The last index in the snapshot, or 0 without a snapshot.
    Snapshot(ByNode<LogIndex>),
    /// Keys and values in the state machine. An empty value means that the key is absent.
    Value(ByNode<Vec<(Arc<str>, Arc<str>)>>),
    /// The answer to the last finished `get` of a client. An empty answer means that the key was absent.
    Read {
        client: ClientId,
        is: Arc<str>,
    },
    /// The numbers of client operations so far.
    Ops(OpCounts),
    /// All members that are up have the same log, commit index and state machine.
    Agree,
    /// The voters in the newest configuration of the leader.
    Members(Selector),
    /// `true` if there is a leader that can commit.
    CanCommit(bool),
    /// No safety property has been violated so far.
    Safe,
    /// `true` if the client history so far is linearizable.
    Linearizable(bool),
    /// This safety property has been violated.
    Violates(&'static str),
}

impl Fact {
    fn servers_mut(&mut self) -> Vec<&mut NodeSelector> {
        fn subjects<T>(values: &mut ByNode<T>) -> Vec<&mut NodeSelector> {
            let selectors = values.iter_mut().map(|(nodes, _)| nodes);
            selectors.flat_map(Selector::servers_mut).collect()
        }

        match self {
            Self::Leader(ExpectedLeader::Node(leader)) => vec![leader],
            Self::Members(voters) => voters.servers_mut().collect(),
            Self::VotedFor(votes) => votes
                .iter_mut()
                .flat_map(|(voters, vote)| voters.servers_mut().chain(vote))
                .collect(),
            Self::Roles(roles) => subjects(roles),
            Self::Term(terms) => subjects(terms),
            Self::Commit(indices) | Self::Snapshot(indices) => subjects(indices),
            Self::Log(logs) => subjects(logs),
            Self::Entry(entries) => subjects(entries),
            Self::Value(values) => subjects(values),
            Self::Leader(ExpectedLeader::Some | ExpectedLeader::None)
            | Self::Read { .. }
            | Self::Ops(_)
            | Self::Agree
            | Self::CanCommit(_)
            | Self::Safe
            | Self::Linearizable(_)
            | Self::Violates(_) => Vec::new(),
        }
    }

    fn parts(&self) -> Vec<Self> {
        fn each<T: Clone>(nodes: &ByNode<T>, fact: fn(ByNode<T>) -> Fact) -> Vec<Fact> {
            let mut parts = Vec::new();
            for (words, what) in nodes {
                for &who in &words.0 {
                    parts.push(fact(vec![(who.into(), what.clone())]));
                }
            }
            parts
        }
        match self {
            Self::Roles(roles) => each(roles, Self::Roles),
            Self::Term(terms) => each(terms, Self::Term),
            Self::Commit(indices) => each(indices, Self::Commit),
            Self::VotedFor(votes) => each(votes, Self::VotedFor),
            Self::Log(logs) => each(logs, Self::Log),
            Self::Entry(entries) => each(entries, Self::Entry),
            Self::Snapshot(indices) => each(indices, Self::Snapshot),
            Self::Value(values) => each(values, Self::Value),
            _ => vec![self.clone()],
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ExpectedLeader {
    Node(NodeSelector),
    Some,
    /// No node that is up leads.
    None,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ExpectedRole {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
    /// It follows without a vote, and may get one.
    Learner,
    /// It has crashed, or never started.
    Down,
    Paused,
}

impl ExpectedRole {
    pub const ALL: [Self; 7] = [
        Self::Follower,
        Self::PreCandidate,
        Self::Candidate,
        Self::Leader,
        Self::Down,
        Self::Paused,
        Self::Learner,
    ];

    /// The name in a file.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
            Self::Learner => "learner",
            Self::Down => "down",
            Self::Paused => "paused",
        }
    }
}

/// The expected numbers of client operations; `None` accepts any number.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct OpCounts {
    pub ok: Option<u64>,
    /// Refused, and certainly not done.
    pub failed: Option<u64>,
    /// Timed out. The operation may have been done.
    pub unknown: Option<u64>,
    pub pending: Option<u64>,
}
