//! The logs of a question, and the rule that compares them.

use std::cmp::Reverse;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_text::i18n::{Lang, list, list_with_and, paragraph, say};
use itertools::join;

/// The largest cluster that a question may have.
pub const MAX_SERVERS: usize = 9;

/// By Log Matching, an index and a term identify an entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct EntryId {
    pub index: LogIndex,
    pub term: Term,
}

/// A log's last term and its length. The log with the higher rank is more up to date (§5.4.1).
pub(super) type Rank = (Term, usize);

pub fn rank(log: &[Term]) -> Rank {
    (log.last().copied().unwrap_or_default(), log.len())
}

/// The number of entries before the first difference.
pub fn shared_len(one: &[Term], other: &[Term]) -> usize {
    let pairs = one.iter().zip(other);
    pairs.take_while(|(one, other)| one == other).count()
}

/// One server's log and state, as an exam question gives them.
#[derive(Clone, Debug)]
pub struct GivenLog {
    pub id: NodeId,
    /// The server's name in the question, if it differs from its id.
    pub label: Option<String>,
    /// From the first index that the question shows.
    pub terms: Vec<Term>,
    pub is_down: bool,
    /// `true` if the question gives only the last entry, or no log at all.
    pub is_partial: bool,
}

/// The log of each server, as the terms of its entries.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Logs {
    pub all: Vec<Vec<Term>>,
    /// The number of entries that all logs share before the given ones. They have term 1, which fits any continuation.
    pub(super) beginning: usize,
    pub(super) labels: Vec<Option<String>>,
    /// The servers in the order of the question.
    pub(super) order: Vec<NodeId>,
    pub(super) down: NodeSet,
    /// The servers of whose log the question gives only the last entry, or nothing. Their logs here have the right rank
    /// if it is known, and nothing else is true of them.
    pub(super) partial: NodeSet,
}

impl Logs {
    /// # Panics
    /// Unless there are 1 to [`NodeId::MAX`] logs.
    pub fn new(all: Vec<Vec<Term>>) -> Self {
        assert!((1..=NodeId::MAX.into()).contains(&all.len()));
        Self {
            labels: vec![None; all.len()],
            beginning: 0,
            order: NodeSet::first(all.len()).iter().collect(),
            down: NodeSet::EMPTY,
            partial: NodeSet::EMPTY,
            all,
        }
    }

    /// Takes the servers in the order of the question. All logs share `beginning` entries before the given ones.
    ///
    /// # Panics
    /// Unless there are 1 to [`NodeId::MAX`] servers, numbered from S1 without a gap.
    pub fn of_question(beginning: usize, servers: Vec<GivenLog>) -> Self {
        let mut logs = Self::new(vec![vec![Term(1); beginning]; servers.len()]);
        logs.beginning = beginning;
        logs.order = servers.iter().map(|server| server.id).collect();

        for server in servers {
            logs.all[server.id.index()].extend(server.terms);
            logs.labels[server.id.index()] = server.label;
            if server.is_down {
                logs.down.insert(server.id);
            }
            if server.is_partial {
                logs.partial.insert(server.id);
            }
        }
        logs
    }

    /// The complete logs, from index 1.
    pub fn all(&self) -> &[Vec<Term>] {
        &self.all
    }

    pub fn log(&self, id: NodeId) -> &[Term] {
        &self.all[id.index()]
    }

    pub fn servers(&self) -> NodeSet {
        NodeSet::first(self.all.len())
    }

    pub fn majority(&self) -> usize {
        self.all.len() / 2 + 1
    }

    /// The first index that the question shows.
    pub fn first_index(&self) -> LogIndex {
        LogIndex(self.beginning as u64 + 1)
    }

    /// The server's name in the question, if it differs from its id.
    pub fn label(&self, id: NodeId) -> Option<&str> {
        self.labels.get(id.index())?.as_deref()
    }

    fn is_unique(&self, label: &str) -> bool {
        let labels = self.labels.iter().flatten();
        labels.filter(|other| *other == label).count() == 1
    }

    /// The name that sentences use: the server's name in the question, unless another server has it, too.
    pub fn name(&self, id: NodeId) -> String {
        match self.label(id).filter(|label| self.is_unique(label)) {
            // Without brackets, "a" would read as a word, and "0" as a number.
            Some(label) if label.len() == 1 && !label.starts_with(char::is_uppercase) => {
                format!("({label})")
            }
            Some(label) => label.to_owned(),
            None => id.to_string(),
        }
    }

    /// `true` if some server's name differs from its id.
    pub fn has_own_names(&self) -> bool {
        self.order.iter().any(|&id| self.name(id) != id.to_string())
    }

    /// Puts the question's names in place of S1, S2, … in sentences that quote nothing from the question.
    pub fn with_names(&self, sentences: &str) -> String {
        let mut parts = sentences.split('S');
        let mut named = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
            let word = format!("S{}", &part[..part.len() - rest.len()]);
            named += &word.parse().map_or(word, |id| self.name(id));
            named += rest;
        }
        named
    }

    /// Says which id stands for which name, if the question has names of its own.
    pub fn say_ids(&self, lang: Lang) -> Option<String> {
        let renamed = self
            .order
            .iter()
            .filter(|&&id| self.name(id) != id.to_string());
        let pairs = list(renamed.map(|&id| format!("{} = {id}", self.name(id))), lang);
        (!pairs.is_empty()).then(|| say!(lang, "Saved runs number the servers: {pairs}.", pairs))
    }

    /// The servers in the order of the question.
    pub fn order(&self) -> &[NodeId] {
        &self.order
    }

    /// The log from [`Self::first_index`] on.
    pub fn given(&self, id: NodeId) -> &[Term] {
        &self.log(id)[self.beginning..]
    }

    /// These servers count for the size of a majority, but neither vote nor win now.
    pub const fn down(&self) -> NodeSet {
        self.down
    }

    #[must_use]
    pub fn with_down(self, down: NodeSet) -> Self {
        let down = down.intersection(self.servers()).union(self.unknown());
        Self { down, ..self }
    }

    /// The servers whose logs the question does not give in full. Of such a log, only the last entry is true.
    pub const fn partial(&self) -> NodeSet {
        self.partial
    }

    /// The servers that are down, and of whose logs the question says nothing.
    pub fn unknown(&self) -> NodeSet {
        self.partial
            .iter()
            .filter(|&id| self.given(id).is_empty())
            .collect()
    }

    /// Names the size of the cluster, on which every answer depends, and the servers that are down.
    pub fn say_cluster(&self, lang: Lang) -> String {
        let count = self.all.len();
        let mut sentences = vec![say!(
            lang,
            "The cluster has one server." | "The cluster has {count} servers, so a majority is {majority}." for count,
            count,
            majority = self.majority()
        )];
        if !self.down.is_empty() {
            sentences.push(say!(
                lang,
                "{servers} is down: it counts for the size of the cluster, but neither votes nor wins now."
                    | "{servers} are down: they count for the size of the cluster, but neither vote nor win now." for count,
                servers = list_with_and(self.down.iter(), lang),
                count = self.down.len()
            ));
        }
        paragraph(sentences, lang)
    }

    /// Orders the known logs by the rule of §5.4.1.
    pub fn say_ranking(&self, lang: Lang) -> String {
        let mut servers = self.order.clone();
        servers.retain(|&id| !self.unknown().contains(id));
        servers.sort_by_key(|&id| Reverse(self.rank(id)));
        let equals = servers.chunk_by(|&one, &next| self.rank(one) == self.rank(next));
        say!(
            lang,
            /// `ranking` is such as "S3 > S1 = S2".
            "From the most up-to-date log to the least: {ranking}.",
            ranking = join(equals.map(|equals| join(equals, " = ")), " > ")
        )
    }

    pub fn highest_term(&self) -> Term {
        self.all.iter().flatten().copied().max().unwrap_or_default()
    }

    pub fn holders(&self, entry: EntryId) -> NodeSet {
        let position = (entry.index.0 as usize).wrapping_sub(1);
        self.servers_with(&|log| log.get(position) == Some(&entry.term))
    }

    pub(super) fn servers_with(&self, test: &dyn Fn(&[Term]) -> bool) -> NodeSet {
        let servers = self.servers().iter();
        servers.filter(|&id| test(self.log(id))).collect()
    }

    pub(super) fn rank(&self, id: NodeId) -> Rank {
        rank(self.log(id))
    }

    /// The servers that would vote for the candidate, itself included, if all were up.
    pub fn voters(&self, candidate: NodeId) -> NodeSet {
        self.servers_with(&|log| rank(log) <= self.rank(candidate))
    }

    pub fn can_win(&self, candidate: NodeId) -> bool {
        self.voters(candidate).len() >= self.majority()
    }

    pub fn electable(&self) -> NodeSet {
        let servers = self.servers().iter();
        servers.filter(|&id| self.can_win(id)).collect()
    }
}
