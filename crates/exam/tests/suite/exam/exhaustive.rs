//! Compares the solver with a search through all histories of the model, which knows none of its shortcuts.

use std::collections::BTreeSet;

use flotilla_exam::{Answers, Claim, Fate, Logs, Possibility, fates, history_for};
use flotilla_raft::{NodeSet, Term};

use super::{rank, read, replay, replay_fates};

/// The logs, sorted: it does not matter which server has which.
type State = Vec<Vec<Term>>;

fn winners(state: &State) -> impl Iterator<Item = usize> {
    let votes = |log: &[Term]| {
        state
            .iter()
            .filter(|other| rank(other) <= rank(log))
            .count()
    };
    (0..state.len()).filter(move |&id| votes(&state[id]) > state.len() / 2)
}

/// Adds all states that one more term can give, with logs of at most `longest` entries.
fn add_term(states: &mut BTreeSet<State>, term: u64, longest: usize) {
    for state in states.clone() {
        for leader in winners(&state).filter(|&id| id == 0 || state[id] != state[id - 1]) {
            for len in state[leader].len()..=longest {
                let mut log = state[leader].clone();
                log.resize(len, Term(term));
                let mut outcomes = vec![vec![log.clone()]];
                for (_, own) in state.iter().enumerate().filter(|&(id, _)| id != leader) {
                    let news = (1..=len)
                        .map(|len| &log[..len])
                        .filter(|it| !own.starts_with(it));
                    let options = news.chain([&own[..]]);
                    let with = |option: &[Term]| {
                        Vec::from_iter(
                            outcomes
                                .iter()
                                .map(|it| [&it[..], &[option.to_vec()]].concat()),
                        )
                    };
                    outcomes = options.flat_map(with).collect();
                }
                outcomes.iter_mut().for_each(|outcome| outcome.sort());
                states.extend(outcomes);
            }
        }
    }
}

/// All states within the bounds whose terms never fall.
fn all_states(servers: usize, terms: u64, longest: usize) -> Vec<State> {
    let mut logs = vec![Vec::new()];
    for term in 1..=terms {
        for log in logs.clone() {
            let longer = |len| [log.clone(), vec![Term(term); len]].concat();
            logs.extend((1..=longest - log.len()).map(longer));
        }
    }
    let mut states = vec![State::new()];
    for _ in 0..servers {
        let extend = |state: &State| {
            let later = logs.iter().filter(|&log| Some(log) >= state.last());
            Vec::from_iter(later.map(|log| [&state[..], std::slice::from_ref(log)].concat()))
        };
        states = states.iter().flat_map(extend).collect();
    }
    states
}

fn compare_possibility(servers: usize, terms: u64, longest: usize) {
    let empty = vec![Vec::new(); servers];
    let mut reached = BTreeSet::from([empty.clone()]);
    // Two later terms may copy entries.
    for term in 1..=terms + 2 {
        add_term(&mut reached, term, longest);
    }
    for state in all_states(servers, terms, longest) {
        let possibility = Possibility::of(&Logs::new(state.clone()));
        assert_eq!(
            possibility.verdict(),
            Some(reached.contains(&state)),
            "{state:?}"
        );
        if let Possibility::Possible(history) = possibility {
            assert_eq!(replay(&empty, &history), state);
        }
    }
}

#[test]
fn possibility_agrees_with_all_histories() {
    for (servers, terms, longest) in [(1, 3, 2), (2, 3, 2), (3, 4, 2), (4, 3, 1), (5, 4, 1)] {
        compare_possibility(servers, terms, longest);
    }
}

/// Compares the fates with the logs of all servers that can win within `terms` more terms.
fn compare_fates(logs: &Logs, terms: u64) {
    let mut start = logs.all().to_vec();
    start.sort();
    let longest = start.iter().map(Vec::len).max().unwrap_or_default() + 1;
    let mut reached = BTreeSet::from([start]);
    for later in 1..=terms {
        add_term(&mut reached, logs.highest_term().0 + later, longest);
    }
    let leaders = reached
        .iter()
        .flat_map(|state| winners(state).map(|id| &state[id]));
    let leaders = BTreeSet::from_iter(leaders);
    for it in fates(logs) {
        let position = it.entry.index.0 as usize - 1;
        let with = leaders
            .iter()
            .filter(|log| log.get(position) == Some(&it.entry.term));
        let expected = match with.count() {
            0 => Fate::Doomed,
            count if count == leaders.len() => Fate::Safe,
            _ => Fate::Uncertain,
        };
        assert_eq!(it.fate, expected, "{logs:?}\n{:?}", it.entry);
    }
    replay_fates(logs);
}

#[test]
fn fates_agree_with_all_futures() {
    for (servers, terms, longest) in [(2, 3, 2), (3, 3, 2), (4, 2, 2)] {
        let states = all_states(servers, terms, longest)
            .into_iter()
            .map(Logs::new);
        for logs in states.filter(|logs| !fates(logs).is_empty()) {
            compare_fates(&logs, 3);
        }
    }
    for text in [
        "1 1 / 1 2 / 1 2 / 3",
        "1 / 2 / 1 3 / 4 / 1 3",
        "1 / 1 / 2 / 3 / 3",
    ] {
        compare_fates(&read(text), 3);
    }
}

#[test]
fn cuts_may_need_a_detour() {
    // S3 wins only after S4 has overwritten S2, and S1 has cut both back. S1 needs a new entry for that.
    let logs = read("1 3 3 / 1 3 / 2 / 4");
    assert!(fates(&logs).iter().all(|it| it.fate == Fate::Uncertain));
    replay_fates(&logs);
}

#[test]
fn servers_that_are_down_change_only_the_next_election() {
    for state in [
        all_states(3, 2, 2),
        all_states(4, 2, 1),
        all_states(5, 2, 1),
    ]
    .concat()
    {
        let all_up = Logs::new(state.clone());
        for bits in 0..1 << state.len() {
            let down: NodeSet = all_up
                .servers()
                .iter()
                .filter(|id| bits >> id.index() & 1 == 1)
                .collect();
            let logs = all_up.clone().with_down(down);
            let up = logs.servers().difference(down);
            let answers = Answers::of(&logs);
            for id in logs.servers().iter() {
                let votes = up
                    .iter()
                    .filter(|&voter| rank(logs.log(voter)) <= rank(logs.log(id)))
                    .count();
                let wins = up.contains(id) && 2 * votes > state.len();
                assert_eq!(answers.electable().contains(id), wins, "{logs:?}");
                let history = history_for(&logs, Claim::Wins(id));
                assert_eq!(history.is_some(), wins, "{logs:?}");
                assert!(
                    history
                        .iter()
                        .flatten()
                        .all(|it| it.voters.intersection(down).is_empty())
                );
            }
            assert_eq!(answers.entries, fates(&all_up), "{logs:?}");
        }
    }
}
