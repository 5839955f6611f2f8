//! Decides whether logs can occur, by going through the terms backwards.
//!
//! An empty log never prevents a vote. So it is best if a server gets its entries as late as possible, and all at once.
//! Going backwards, a server is *non-empty* until the search meets the leader that can have sent it its whole log. A term
//! with entries leaves no choice: its leader is a server that has all of them. A term without entries is *entryless*.
//! The search chooses only which non-empty server, if any, led such a term. A state is thus a set of servers.
//!
//! These histories have no entries beyond the given ones. An entry that is lost later helps in only one way: a server
//! wins an entryless term and appends it, and its higher rank lets the server win another such term. Before logs are
//! called impossible, a second, lenient search allows that, and ignores that the entry must disappear again. If only
//! this search succeeds, the answer is "undecided".

use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_text::i18n::{Lang, paragraph, say};

use super::history::{History, TermHistory};
use super::impossibility::{Impossibility, LostElection, contradiction};
use super::logs::MAX_SERVERS;
use super::logs::{Logs, Rank, rank, shared_len};

/// The most comparisons of states in one search.
const BUDGET: usize = 2_000_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Possibility {
    /// The history leads from empty logs to these.
    Possible(History),
    Impossible(Impossibility),
    Undecided,
    /// The question does not give every log in full, and those that it gives do not contradict each other.
    Incomplete,
}

impl Possibility {
    pub fn of(logs: &Logs) -> Self {
        if !logs.partial.is_empty() {
            let mut complete = logs.clone();
            for id in logs.partial.iter() {
                complete.all[id.index()].clear();
            }
            return contradiction(&complete).map_or(Self::Incomplete, Self::Impossible);
        }
        if let Some(reason) = contradiction(logs) {
            return Self::Impossible(reason);
        }

        let mut search = Search::new(logs, None);
        if let Some(lost) = search.conflict() {
            return Self::without_majority(lost, logs);
        }

        // An exam may assume that there was no term after the highest one, so a history without one is better.
        let without_later_terms = search.run(0);
        let lost = match without_later_terms.or_else(|_| search.run(logs.all().len())) {
            Ok(entryless_terms) => return Self::Possible(search.history(&entryless_terms)),
            Err(SearchFailure::OverBudget) => return Self::Undecided,
            Err(SearchFailure::Lost(lost)) => lost,
        };

        // Before the logs are called impossible, allow entries that were lost later.
        search.is_lenient = true;
        match search.run(logs.all().len()) {
            Err(SearchFailure::Lost(_)) => Self::without_majority(lost, logs),
            Ok(_) | Err(SearchFailure::OverBudget) => Self::Undecided,
        }
    }

    fn without_majority(mut lost: LostElection, logs: &Logs) -> Self {
        // A further server brings one vote. That helps only if the majority does not grow with it.
        if lost.servers.is_multiple_of(2) && lost.servers < MAX_SERVERS {
            let common_beginning = logs.all()[0][..logs.beginning].to_vec();
            let larger = Logs::new([logs.all(), &[common_beginning]].concat());
            lost.lacks_one_server = Self::of(&larger).verdict() == Some(true);
        }
        Self::Impossible(Impossibility::NoMajority(lost))
    }

    /// `None` if undecided.
    pub fn verdict(&self) -> Option<bool> {
        match self {
            Self::Possible(_) => Some(true),
            Self::Impossible(_) => Some(false),
            Self::Undecided | Self::Incomplete => None,
        }
    }

    /// `true` if the history ends with a leader that left no entry.
    pub fn needs_later_term(&self) -> bool {
        matches!(self, Self::Possible(history) if history.last().is_some_and(|last| last.appends == 0))
    }

    pub fn say(&self, lang: Lang) -> String {
        match self {
            Self::Possible(_) if self.needs_later_term() => say!(
                lang,
                "These logs can occur, but only if a leader of a later term replicated some of these entries, and none of that leader's own entries remain. If your exam rules out such a leader, answer that they cannot occur."
            ),
            Self::Possible(_) => say!(lang, "These logs can occur."),
            Self::Impossible(reason @ Impossibility::NoMajority(lost)) => {
                let verdict = say!(
                    lang,
                    "These logs cannot occur in a cluster of {servers} servers.",
                    servers = lost.servers
                );
                let mut sentences = vec![verdict, reason.say(lang)];
                if lost.lacks_one_server {
                    sentences.push(say!(
                        lang,
                        "With one more server, they can occur. If you have left out a server, add its log."
                    ));
                }
                paragraph(sentences, lang)
            }
            Self::Incomplete => say!(
                lang,
                "Without the whole log of every server, Flotilla can say only who can win now. It cannot say whether these logs can occur, or which entries are safe."
            ),
            Self::Impossible(reason) => paragraph(
                [say!(lang, "These logs cannot occur."), reason.say(lang)],
                lang,
            ),
            Self::Undecided => say!(
                lang,
                "Flotilla cannot decide whether these logs can occur. Its search found neither a sequence of events that produces them nor a proof that none exists."
            ),
        }
    }
}

/// Returns a term that no server can have won, if these are the servers' current terms. The logs must be free of
/// contradictions. The search is lenient, so a result is certain.
pub fn term_without_leader(logs: &Logs, current_terms: &[Term]) -> Option<Term> {
    match Search::new(logs, Some(current_terms)).run(logs.all().len()) {
        Err(SearchFailure::Lost(lost)) => Some(lost.term),
        Ok(_) | Err(SearchFailure::OverBudget) => None,
    }
}

#[derive(Clone, Copy)]
struct EntrylessTerm {
    term: Term,
    leader: NodeId,
}

enum SearchFailure {
    Lost(LostElection),
    OverBudget,
}

#[derive(Clone)]
struct SearchState {
    non_empty: NodeSet,
    /// Servers that won a later term thanks to a lost entry. Each must win an earlier entryless term to append that entry.
    debtors: NodeSet,
    /// From the last term to the first.
    entryless_terms: Vec<EntrylessTerm>,
}

/// The given logs without their entries of later terms.
struct LogsAtTerm<'a> {
    term: Term,
    logs: Vec<&'a [Term]>,
    /// For each server, the other servers whose log is a prefix of its own, and that can have heard from it.
    followers: Vec<NodeSet>,
    /// The servers whose current term is not below this one.
    present: NodeSet,
}

impl LogsAtTerm<'_> {
    fn rank(&self, id: NodeId) -> Rank {
        rank(self.logs[id.index()])
    }

    fn length(&self, id: NodeId) -> usize {
        self.logs[id.index()].len()
    }

    /// A server's log when this term began.
    fn earlier_log(&self, id: NodeId) -> &[Term] {
        let log = self.logs[id.index()];
        &log[..log.partition_point(|&term| term < self.term)]
    }

    /// The rank of the leader at its election.
    fn elected_rank(&self, leader: NodeId) -> Rank {
        rank(self.earlier_log(leader))
    }

    /// The non-empty server that has all entries of this term; `None` in an entryless term.
    fn author(&self, non_empty: NodeSet) -> Option<NodeId> {
        let holders = non_empty
            .iter()
            .filter(|&id| self.logs[id.index()].last() == Some(&self.term));
        holders.min_by_key(|&id| std::cmp::Reverse(self.rank(id)))
    }

    /// The servers that were non-empty before the leader copied its log.
    fn before(&self, non_empty: NodeSet, leader: NodeId) -> NodeSet {
        let before = non_empty.difference(self.followers[leader.index()]).iter();
        before
            .filter(|&id| !self.earlier_log(id).is_empty())
            .collect()
    }

    /// The non-empty servers that refuse a leader with this rank.
    fn ahead(&self, non_empty: NodeSet, leader: NodeId, rank: Rank) -> NodeSet {
        let others = non_empty.difference(leader.into()).iter();
        others.filter(|&id| self.rank(id) > rank).collect()
    }
}

struct Search<'a> {
    logs: &'a Logs,
    /// The terms that have entries, in rising order.
    terms: Vec<Term>,
    /// The length of the common prefix of each two logs.
    shared: Vec<Vec<usize>>,
    current_terms: Option<&'a [Term]>,
    is_lenient: bool,
}

impl<'a> Search<'a> {
    fn new(logs: &'a Logs, current_terms: Option<&'a [Term]>) -> Self {
        let all = logs.all();
        let runs = all.iter().flat_map(|log| log.chunk_by(Term::eq));
        let mut terms: Vec<Term> = runs.map(|run| run[0]).collect();
        terms.sort();
        terms.dedup();

        let mut shared = Vec::with_capacity(all.len());
        for log in all {
            shared.push(all.iter().map(|other| shared_len(log, other)).collect());
        }

        Self {
            logs,
            terms,
            shared,
            current_terms,
            is_lenient: current_terms.is_some(),
        }
    }

    fn moment(&self, term: Term) -> LogsAtTerm<'a> {
        let logs: Vec<_> = self
            .logs
            .all()
            .iter()
            .map(|log| &log[..log.partition_point(|&other| other <= term)])
            .collect();

        let servers = self.logs.servers();
        let present = match self.current_terms {
            Some(current_terms) => servers
                .iter()
                .filter(|id| current_terms[id.index()] >= term)
                .collect(),
            None => servers,
        };
        let followers = servers
            .iter()
            .map(|leader| self.followers(leader, present, &logs))
            .collect();

        LogsAtTerm {
            term,
            followers,
            logs,
            present,
        }
    }

    /// The other present servers whose log in `logs` is a prefix of the leader's.
    fn followers(&self, leader: NodeId, present: NodeSet, logs: &[&[Term]]) -> NodeSet {
        let shared = &self.shared[leader.index()];
        let others = present.difference(leader.into()).iter();
        others
            .filter(|id| logs[id.index()].len() <= shared[id.index()])
            .collect()
    }

    fn has_majority(&self, moment: &LogsAtTerm<'_>, ahead: NodeSet) -> bool {
        moment.present.difference(ahead).len() >= self.logs.majority()
    }

    fn lost(&self, moment: &LogsAtTerm<'_>, leader: NodeId, ahead: NodeSet) -> LostElection {
        LostElection {
            term: moment.term,
            rank: moment.elected_rank(leader),
            ahead,
            is_conflict: false,
            servers: self.logs.all().len(),
            lacks_one_server: false,
            beginning: self.logs.beginning,
        }
    }

    /// Finds a term whose leader lacks a majority even if each branch of the tree was on only one server.
    fn conflict(&self) -> Option<LostElection> {
        self.terms.iter().find_map(|&term| {
            let moment = self.moment(term);
            let leader = moment.author(self.logs.servers())?;
            let mut leaves = self.logs.servers();
            for id in self.logs.servers().iter() {
                if leaves.contains(id) {
                    leaves = leaves.difference(moment.followers[id.index()]);
                }
            }
            let ahead = moment.ahead(leaves, leader, moment.elected_rank(leader));
            (!self.has_majority(&moment, ahead)).then(|| LostElection {
                is_conflict: true,
                ..self.lost(&moment, leader, ahead)
            })
        })
    }

    fn non_empty_at_end(&self) -> NodeSet {
        self.logs.servers_with(&|log| !log.is_empty())
    }

    /// Finds the fewest leaders of entryless terms with which every leader has a majority.
    fn run(&self, later_terms: usize) -> Result<Vec<EntrylessTerm>, SearchFailure> {
        let mut states = vec![SearchState {
            non_empty: self.non_empty_at_end(),
            debtors: NodeSet::EMPTY,
            entryless_terms: Vec::new(),
        }];
        let mut terms_between = later_terms as u64;
        let mut work = 0;

        for (place, &term) in self.terms.iter().enumerate().rev() {
            // No server needs two entryless terms in a row.
            for distance in (1..=terms_between.min(self.logs.all().len() as u64)).rev() {
                let moment = self.moment(Term(term.0 + distance));
                for state in states.clone() {
                    self.undo_entryless_term(&moment, &state, place, &mut states);
                    work += state.non_empty.len() * states.len();
                    if work > BUDGET {
                        return Err(SearchFailure::OverBudget);
                    }
                }
            }

            states = self.undo_term(&self.moment(term), states)?;
            let earlier = self.terms[..place].last().copied().unwrap_or_default();
            terms_between = term.0 - earlier.0 - 1;
        }
        Ok(states.swap_remove(0).entryless_terms)
    }

    /// Adds the states from which a leader of this entryless term leads to `state`. The term follows `self.terms[place]`.
    fn undo_entryless_term(
        &self,
        moment: &LogsAtTerm<'_>,
        state: &SearchState,
        place: usize,
        states: &mut Vec<SearchState>,
    ) {
        // The server with the lost entry needs a later leader to overwrite it, so it is none of the non-empty ones.
        let may_lose_entry = self.is_lenient && state.non_empty != self.logs.servers();
        for leader in state.non_empty.iter() {
            let non_empty = moment.before(state.non_empty, leader);
            let wins_with = |rank| self.has_majority(moment, moment.ahead(non_empty, leader, rank));
            let mut debtors = state.debtors.intersection(non_empty);
            if wins_with(moment.rank(leader)) {
                debtors.remove(leader);
            } else if may_lose_entry && wins_with((self.entryless_term_before(place), usize::MAX)) {
                debtors.insert(leader);
            } else {
                continue;
            }

            if non_empty != state.non_empty || debtors.len() < state.debtors.len() {
                let mut entryless_terms = state.entryless_terms.clone();
                entryless_terms.push(EntrylessTerm {
                    term: moment.term,
                    leader,
                });
                keep_shorter(
                    states,
                    SearchState {
                        non_empty,
                        debtors,
                        entryless_terms,
                    },
                );
            }
        }
    }

    /// The highest entryless term below `self.terms[place]`, or 0.
    fn entryless_term_before(&self, place: usize) -> Term {
        let consecutive = self.terms[..=place]
            .chunk_by(|one, next| one.next() == *next)
            .next_back();
        consecutive.map_or(Term::ZERO, |terms| Term(terms[0].0 - 1))
    }

    /// Returns the states before a term with entries; there is at least one.
    fn undo_term(
        &self,
        moment: &LogsAtTerm<'_>,
        states: Vec<SearchState>,
    ) -> Result<Vec<SearchState>, SearchFailure> {
        let mut earlier = Vec::new();
        let mut closest: Option<LostElection> = None;
        for state in states {
            let leader = moment
                .author(state.non_empty)
                .expect("no entry leaves all non-empty servers before its term");
            let non_empty = moment.before(state.non_empty, leader);
            let ahead = moment.ahead(non_empty, leader, moment.elected_rank(leader));
            if self.has_majority(moment, ahead) && moment.author(state.debtors).is_none() {
                keep_shorter(&mut earlier, SearchState { non_empty, ..state });
            } else if closest.is_none_or(|lost| ahead.len() < lost.ahead.len()) {
                closest = Some(self.lost(moment, leader, ahead));
            }
        }
        match closest {
            Some(lost) if earlier.is_empty() => Err(SearchFailure::Lost(lost)),
            _ => Ok(earlier),
        }
    }

    fn history(&self, entryless_terms: &[EntrylessTerm]) -> History {
        let mut terms = self.terms.clone();
        terms.extend(entryless_terms.iter().map(|entryless| entryless.term));
        terms.sort();

        let mut non_empty = self.non_empty_at_end();
        let mut history = History::new();
        for term in terms.into_iter().rev() {
            let moment = self.moment(term);
            let entryless = entryless_terms
                .iter()
                .find(|entryless| entryless.term == term);
            let leader = entryless
                .map(|entryless| entryless.leader)
                .or(moment.author(non_empty))
                .expect("the search passed this term");
            let followers = non_empty.intersection(moment.followers[leader.index()]);
            non_empty = moment.before(non_empty, leader);
            let rank = moment.elected_rank(leader);
            let supporters = moment
                .present
                .difference(moment.ahead(non_empty, leader, rank));
            history.push(TermHistory {
                appends: moment.length(leader) - moment.earlier_log(leader).len(),
                copies: followers.iter().map(|id| (id, moment.length(id))).collect(),
                ..TermHistory::new(term, leader, supporters, self.logs.majority())
            });
        }
        history.reverse();
        history
    }
}

/// Of two ways to a state that are equally short, this keeps the new one, whose terms are lower.
fn keep_shorter(states: &mut Vec<SearchState>, new: SearchState) {
    let is_same =
        |old: &&mut SearchState| (old.non_empty, old.debtors) == (new.non_empty, new.debtors);
    match states.iter_mut().find(is_same) {
        Some(old) if new.entryless_terms.len() <= old.entryless_terms.len() => *old = new,
        Some(_) => {}
        None => states.push(new),
    }
}
