//! Checks whether Raft can reach the starting state of a scenario. A state that may be possible has no flaw.

use flotilla_logs::{
    EntryId, EntryVerdict, Fate, Impossibility, Logs, Possibility, contradiction, fates, rank,
    term_without_leader,
};
use flotilla_raft::{NodeId, Term};
use flotilla_text::i18n::{Lang, paragraph, say};

use crate::sim::{Config, StartState};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartFlaw {
    /// The logs cannot occur with any terms.
    Logs(Impossibility),
    /// The current terms are too low for the election of `term`. With `fitting` for all servers, the logs can occur.
    Terms { term: Term, fitting: Term },
    /// `term` has entries, but can get a second leader, because a majority has not voted in it.
    Votes { term: Term },
    /// The server has committed an entry that can be lost.
    Commit { server: NodeId, entry: EntryId },
}

impl StartFlaw {
    /// The flaw to tell before a run. Files often leave out the votes, so this ignores them.
    pub fn of(config: &Config) -> Option<Self> {
        Self::find(config).filter(|flaw| !matches!(flaw, Self::Votes { .. }))
    }

    /// The flaw that explains a violation. `None` if a wrong rule may be the cause, too.
    pub fn as_cause(config: &Config) -> Option<Self> {
        if !config.raft.policy.is_correct() {
            return None;
        }
        Self::find(config)
    }

    /// `true` if the logs cannot occur, or if a server has committed an entry that can be lost.
    pub fn has_impossible_logs(config: &Config) -> bool {
        match Self::find(config) {
            Some(Self::Logs(_) | Self::Commit { .. }) => true,
            Some(Self::Terms { .. }) => {
                let starts = all_starts(config);
                unsafe_commit(&logs_of(&starts), &starts).is_some()
            }
            Some(Self::Votes { .. }) | None => false,
        }
    }

    fn find(config: &Config) -> Option<Self> {
        if config.start.is_empty() {
            return None;
        }

        let starts = all_starts(config);
        let logs = logs_of(&starts);

        // The model of the elections has no membership changes.
        if starts.iter().any(|start| !start.configurations.is_empty()) {
            return contradiction(&logs).map(Self::Logs);
        }

        let fitting = match Possibility::of(&logs) {
            Possibility::Impossible(reason) => return Some(Self::Logs(reason)),
            Possibility::Possible(history) => history.last()?.term,
            Possibility::Undecided | Possibility::Incomplete => return None,
        };
        let terms: Vec<_> = starts.iter().map(|start| start.term).collect();
        match term_without_leader(&logs, &terms) {
            Some(term) => Some(Self::Terms { term, fitting }),
            None => unsafe_commit(&logs, &starts).or_else(|| missing_votes(&logs, &starts)),
        }
    }

    pub fn say_cause(&self, lang: Lang) -> String {
        let cause = say!(
            lang,
            "The starting state is the likely cause of the violation."
        );
        paragraph([cause, self.say(lang)], lang)
    }

    pub fn say(&self, lang: Lang) -> String {
        match *self {
            Self::Logs(reason) => Possibility::Impossible(reason).say(lang),
            Self::Terms { term, fitting } => say!(
                lang,
                "These logs cannot occur with these terms. The leader of term {term} needed the votes of a majority. But too many servers have not reached term {term}, or had a more up-to-date log at that election. Set `term = {fitting}` for each server whose term is below {fitting}.",
                term,
                fitting
            ),
            Self::Votes { term } => say!(
                lang,
                "These logs cannot occur with these votes: term {term} had a leader, but a majority of the servers are still free to vote in that term, and could elect a second leader. Set `voted_for`, or set `term = {term}` for each server with a lower term.",
                term
            ),
            Self::Commit { server, entry } => say!(
                lang,
                "These logs cannot occur with these commit indices: {server} has committed entry {index} of term {term}, but a server without that entry can still win. Lower `commit`.",
                server,
                index = entry.index,
                term = entry.term
            ),
        }
    }
}

/// The term for all servers of a file that gives only logs, if the terms of their last entries do not fit these logs.
pub(crate) fn fitting_term(config: &Config) -> Option<Term> {
    let gives_only_logs = config
        .start
        .iter()
        .all(|start| start.voted_for.is_none() && start.term == rank(&start.log).0);
    if !gives_only_logs {
        return None;
    }
    match StartFlaw::of(config)? {
        StartFlaw::Terms { fitting, .. } => Some(fitting),
        _ => None,
    }
}

/// Missing votes matter only while some server can still campaign for the term.
fn missing_votes(logs: &Logs, starts: &[StartState]) -> Option<StartFlaw> {
    let term = logs.highest_term();
    for (id, candidate) in logs.servers().iter().zip(starts) {
        let votes = logs
            .voters(id)
            .iter()
            .filter(|voter| can_vote_in(&starts[voter.index()], term));
        if candidate.term < term && votes.count() >= logs.majority() {
            return Some(StartFlaw::Votes { term });
        }
    }
    None
}

fn can_vote_in(start: &StartState, term: Term) -> bool {
    start.term < term || (start.term == term && start.voted_for.is_none())
}

/// The given states, and a fresh one for each other server.
fn all_starts(config: &Config) -> Vec<StartState> {
    let start_of = |id| {
        config
            .start_of(id)
            .cloned()
            .unwrap_or(StartState::fresh(id))
    };
    config.nodes.iter().map(start_of).collect()
}

fn logs_of(starts: &[StartState]) -> Logs {
    Logs::new(starts.iter().map(|start| start.log.clone()).collect())
}

fn unsafe_commit(logs: &Logs, starts: &[StartState]) -> Option<StartFlaw> {
    let mut unsafe_entries = fates(logs)
        .into_iter()
        .filter(|verdict| verdict.fate != Fate::Safe);
    unsafe_entries.find_map(|EntryVerdict { entry, holders, .. }| {
        let mut holders = holders.iter().map(|id| &starts[id.index()]);
        let server = holders.find(|start| start.commit >= entry.index)?.id;
        Some(StartFlaw::Commit { server, entry })
    })
}
