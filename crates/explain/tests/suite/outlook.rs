//! Tests what the explanation of an entry says about its future.

use std::collections::BTreeMap;

use flotilla_explain::state::{Outlook, Subject};
use flotilla_explain::{Explained, Run};
use flotilla_logs::{Fate, Logs, fates};
use flotilla_raft::{LogIndex, NodeId, Rule, Term};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Happening, World};
use test_support::{FOREVER, at_millis, s, scenario};

const SEEDS: u64 = 20;

fn outlook(run: &Run, node: NodeId, index: u64) -> Option<Outlook> {
    let index = LogIndex(index);
    run.why(Subject::Entry { node, index })?.outlook().cloned()
}

fn said(run: &Run, node: u8, index: u64) -> String {
    outlook(run, s(node), index).map_or_else(String::new, |it| it.to_string())
}

/// The servers start with these logs in `term`, and messages take 10 ms.
fn start(term: u64, logs: &[&str], rest: &str) -> Run {
    let node = |(number, log)| format!("{{ id = 'S{number}', term = {term}, log = [{log}] }}");
    let nodes = Vec::from_iter((1..).zip(logs).map(node)).join(", ");
    Run::of(scenario(&format!(
        "title = 't'\nnetwork.latency = '10ms'\nnode = [{nodes}]\n{rest}"
    )))
}

#[test]
fn explanation_tells_safe_uncertain_and_doomed_apart() {
    let run = start(3, &["1, 2", "1", "1, 3"], "");
    assert_eq!(outlook(&run, s(1), 1), Some(Outlook::Safe));
    assert_eq!(
        said(&run, 1, 2),
        "This entry may still be lost: S3 lacks it, and its log would let it win with the votes of S1, S2 (§5.4.1)."
    );
    let run = start(3, &["1, 2", "1, 3", "1, 3"], "");
    assert_eq!(outlook(&run, s(1), 2), Some(Outlook::Doomed));
    assert_eq!(outlook(&run, s(1), 3), None);
}

#[test]
fn next_election_does_not_decide() {
    let run = start(7, &["3", "1, 2, 4, 6, 7", "1, 5", "1, 2, 4, 6, 7", "1"], "");
    assert_eq!(outlook(&run, s(2), 1), Some(Outlook::UncertainLater(s(1))));
}

#[test]
fn delayed_vote_leaves_the_fate_open() {
    // S3 has the vote of S2 for term 3 in flight while S1 leads term 4. It can then append, win again, and remove entry 2.
    let mut run = start(
        2,
        &["1, 2", "1", "1"],
        r#"raft = { election_timeout = "10s..20s", max_batch = 1, max_inflight = 1 }
        step = [
            { timeout = "S3" },
            { at = "15ms", delay = { to = "S3", by = "1s" } },
            { at = "16ms", link = { from = "S1", to = "S3", loss = 1 } },
            { at = "20ms", timeout = "S1" },
            { at = "85ms", drop = { to = "S2" } },
            { crash = "S1" },
        ]"#,
    );
    run.run_to(at_millis(100));
    assert_eq!(run.failures(), []);
    assert_eq!(said(&run, 2, 3), "");
    assert_eq!(outlook(&run, s(2), 2), Some(Outlook::EarlierTermAtWork));
}

#[test]
fn terms_that_do_not_fit_leave_the_fate_open() {
    let run = Run::of(scenario(
        "title = 't'\nnode = [{ id = 'S1', log = [1, 3] }, { id = 'S2', log = [1], term = 1 }, { id = 'S3', log = [1] }]",
    ));
    assert_eq!(
        outlook(&run, s(1), 2).unwrap().fate(),
        Some(Fate::Uncertain)
    );
    // S2 and S3 have stored entry 1 in its own term.
    assert_eq!(outlook(&run, s(1), 1), Some(Outlook::Committed));
}

#[test]
fn wrong_rules_and_lost_disks_promise_nothing() {
    let after = |rest| {
        let mut run = start(1, &["1", "1", "1"], rest);
        run.run_to(at_millis(1_000));
        outlook(&run, s(1), 1)
    };
    assert_eq!(after(""), Some(Outlook::Committed));
    assert_eq!(after("raft.mutant = 'vote-without-log-check'"), None);
    assert_eq!(after("step = [{ crash = 'S3' }, { wipe = 'S3' }]"), None);
}

fn random_faults(seed: u64) -> Run {
    let nodes = [3, 4, 5, 5][seed as usize % 4];
    let (no_op, snapshot_after) = (seed.is_multiple_of(3), [0, 0, 0, 0, 4][seed as usize % 5]);
    let sync = ["0ms", "0ms", "0ms..20ms"][seed as usize / 3 % 3];
    Run::of(scenario(&format!(
        r#"title = "t"
        seed = {seed}
        nodes = {nodes}
        until = "6s"
        network.latency = "1ms..120ms"
        disk.sync = "{sync}"
        raft = {{ no_op = {no_op}, max_batch = 1, snapshot_after = {snapshot_after} }}
        proxy = {{ timeout = "100ms", retries = 1 }}
        step = [{{ chaos = {{}} }}, {{ load = {{ rate = 10, writes = 1 }} }}]"#
    )))
}

/// The fates by the whole logs, unless a snapshot has shortened one.
fn fates_of_whole_logs(world: &World) -> Option<Vec<(LogIndex, Term, Fate)>> {
    let logs = world.servers().iter().map(|server| {
        let entries = server.log().iter_from(LogIndex(1));
        (server.snapshot().is_none()).then(|| entries.map(|(_, entry)| entry.term).collect())
    });
    let fates = fates(&Logs::new(logs.collect::<Option<_>>()?)).into_iter();
    Some(
        fates
            .map(|it| (it.entry.index, it.entry.term, it.fate))
            .collect(),
    )
}

#[test]
fn random_faults_never_refute_an_explanation() {
    let mut early = BTreeMap::new();
    for seed in 0..test_support::seeds(SEEDS) {
        let mut run = random_faults(seed);
        let mut promised = BTreeMap::new();
        while run.advance(FOREVER) != Advance::Idle {
            let world = run.world();
            let is_news = |it: &Happening| {
                matches!(
                    it,
                    Happening::Wrote { .. } | Happening::Durable { .. } | Happening::Crashed(_)
                )
            };
            if world.happenings().iter().any(is_news) {
                note_explanations(&run, &mut promised, &mut early);
            }
            for happening in world.happenings() {
                if let Happening::Rule(node, Rule::BecomeLeader { term }) = *happening {
                    let log = world.server(node).expect("it leads").log();
                    // A delayed vote can elect a leader whose term is over. It harms no committed entry.
                    let is_over = world.servers().iter().any(|it| it.log().last_term() > term);
                    for (&(index, term), &is_safe) in promised.iter().filter(|_| !is_over) {
                        let has = log
                            .term_at(index)
                            .map_or(is_safe && index < log.base().0, |it| it == term);
                        assert_eq!(has, is_safe, "seed {seed}: ({index}, {term}) on {node}");
                    }
                }
            }
        }
    }
    for fate in ["safe", "uncertain", "doomed"] {
        assert!(
            early.get(fate) > Some(&100) || !test_support::has_all_seeds(),
            "too few explanations: {early:?}"
        );
    }
}

/// Reads the explanations of the latest entries. `promised` gets `true` for the safe ones and `false` for the doomed
/// ones, and `early` counts the fates of uncommitted entries.
fn note_explanations(
    run: &Run,
    promised: &mut BTreeMap<(LogIndex, Term), bool>,
    early: &mut BTreeMap<&str, usize>,
) {
    let whole = fates_of_whole_logs(run.world());
    for server in run.world().servers() {
        let first = LogIndex(server.log().last_index().0.saturating_sub(3));
        for (index, entry) in server.log().iter_from(first) {
            let outlook = outlook(run, server.id(), index.0).expect("the run is Raft");
            let Some(fate) = outlook.fate() else {
                continue;
            };
            let at = format!("seed {}: ({index}, {})", run.world().seed(), entry.term);
            if let Some(&is_safe) = promised.get(&(index, entry.term)) {
                assert_eq!(
                    fate,
                    if is_safe { Fate::Safe } else { Fate::Doomed },
                    "{at}"
                );
            }
            if fate != Fate::Uncertain {
                promised.insert((index, entry.term), fate == Fate::Safe);
            }
            if outlook != Outlook::Committed {
                *early.entry(fate.name()).or_default() += 1;
                assert!(
                    whole
                        .iter()
                        .all(|it| it.contains(&(index, entry.term, fate))),
                    "{at}"
                );
            }
        }
    }
}
