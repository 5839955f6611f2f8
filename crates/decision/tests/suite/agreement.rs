//! Under every extension and every changed rule, a decision agrees with the core's reply and state.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_decision::{Decision, Decisions, Office, Operands, Ruling, VariableChange};
use flotilla_explain::Run;
use flotilla_raft::{AppendResult, Body, LogIndex, NodeId, RuleChange};
use flotilla_simulator::sim::World;
use flotilla_text::i18n::Lang;
use test_support::{FOREVER, file, names};

use crate::runs::{chaotic, each_decision};

/// Figure 2's variables by their names, without the log.
fn variables(world: &World, server: NodeId) -> BTreeMap<String, String> {
    let node = world.server(server).unwrap().node().unwrap();
    let mut all = BTreeMap::from([
        ("role".to_owned(), format!("{:?}", Office::of(node.role()))),
        (
            "currentTerm".to_owned(),
            format!("{:?}", node.current_term()),
        ),
        ("votedFor".to_owned(), format!("{:?}", node.voted_for())),
        (
            "commitIndex".to_owned(),
            format!("{:?}", node.commit_index()),
        ),
        (
            "lastApplied".to_owned(),
            format!("{:?}", node.last_applied()),
        ),
    ]);
    for id in world.servers().iter().map(|server| server.id()) {
        if let Some(progress) = node.progress(id) {
            all.insert(
                format!("nextIndex {id}"),
                format!("{:?}", progress.next_index()),
            );
            all.insert(
                format!("matchIndex {id}"),
                format!("{:?}", progress.match_index()),
            );
        }
    }
    all
}

fn assert_variables(decision: &Decision, before: &World, after: &World) {
    let old = variables(before, decision.server);
    let mut real = BTreeSet::new();
    for (name, new) in variables(after, decision.server) {
        match old.get(&name) {
            Some(old) if *old == new => {}
            Some(old) => real.extend([format!("{name} {old} {new}")]),
            None => real.extend([format!("{name} {new}")]),
        }
    }

    let of_follower = |name, id, old: Option<LogIndex>, new: LogIndex| match old {
        Some(old) => format!("{name} {id} {old:?} {new:?}"),
        None => format!("{name} {id} {new:?}"),
    };
    let listed = decision.changes.iter().flat_map(|change| match *change {
        VariableChange::Office(old, new) => vec![format!("role {old:?} {new:?}")],
        VariableChange::CurrentTerm(old, new) => vec![format!("currentTerm {old:?} {new:?}")],
        VariableChange::VotedFor(old, new) => vec![format!("votedFor {old:?} {new:?}")],
        VariableChange::CommitIndex(old, new) => vec![format!("commitIndex {old:?} {new:?}")],
        VariableChange::LastApplied(old, new) => vec![format!("lastApplied {old:?} {new:?}")],
        VariableChange::NextIndex(ids, old, new) => ids
            .iter()
            .map(|id| of_follower("nextIndex", id, old, new))
            .collect(),
        VariableChange::MatchIndex(ids, old, new) => ids
            .iter()
            .map(|id| of_follower("matchIndex", id, old, new))
            .collect(),
        VariableChange::Deleted(..)
        | VariableChange::Appended(..)
        | VariableChange::Compacted(_) => Vec::new(),
    });
    assert_eq!(BTreeSet::from_iter(listed), real);
}

/// The listed changes turn the old log into the new one.
fn assert_log(decision: &Decision, after: &World) {
    let old = decision.before.log();
    let new = after.server(decision.server).unwrap().log();
    let mut log = BTreeMap::from_iter(old.iter_from(old.first_index()));
    for change in &decision.changes {
        match *change {
            VariableChange::Deleted(first, last) => {
                assert_eq!(log.split_off(&first).len() as u64, last.0 + 1 - first.0);
            }
            VariableChange::Appended(first, last) => {
                assert!(!log.contains_key(&first) && last == new.last_index());
                log.extend(new.iter_from(first.max(new.first_index())));
            }
            VariableChange::Compacted(last) => log.retain(|&index, _| index > last),
            _ => {}
        }
    }
    assert!(
        log.into_iter().eq(new.iter_from(new.first_index())),
        "{:?}",
        decision.changes
    );
}

fn assert_outcome(decision: &Decision, after: &World) {
    let node = after.server(decision.server).unwrap().node().unwrap();
    let checks = &decision.checks;
    if decision.message().is_some()
        && let Some(reply) = decision.sequel()
    {
        match reply.message.body {
            Body::RequestVoteReply { granted } | Body::PreVoteReply { granted, .. } => {
                assert_eq!(decision.passes(), granted, "{checks:?}")
            }
            Body::AppendEntriesReply { result, .. } => {
                assert_eq!(
                    decision.passes(),
                    matches!(result, AppendResult::Matched { .. }),
                    "{checks:?}"
                );
            }
            _ => {}
        }
    }

    for check in checks {
        let passes = check.actual == Ruling::GoOn;
        match check.operands {
            Operands::OwnTerm { index, .. } => {
                assert_eq!(passes, node.commit_index() >= index, "{checks:?}")
            }
            Operands::Votes(_) => assert_eq!(passes, node.is_leader(), "{checks:?}"),
            _ => {}
        }
    }
}

/// The mark at the sender stands on an entry that has the values of the message. A mark knows whether it names an index.
fn assert_mark(decision: &Decision, after: &World) {
    let Some((mark, message)) = decision.mark.as_ref().zip(decision.message()) else {
        return;
    };
    let words = mark.say(Lang::English);
    let mut after_entry = words.split("entry ").skip(1);
    let has_number = after_entry.any(|rest| rest.starts_with(char::is_numeric));
    assert_eq!(
        mark.names_index(),
        has_number || words.contains("Index"),
        "{words}"
    );

    let log = after.server(message.from).unwrap().log();
    let is_sender_marked = mark.spots.iter().any(|spot| spot.server == message.from);
    match decision.deciding().unwrap().operands {
        Operands::PreviousEntry { index, term, .. } => {
            assert_eq!(is_sender_marked, log.term_at(index) == Some(term))
        }
        Operands::UpToDate { candidate, .. } => assert_eq!(
            is_sender_marked,
            candidate == (log.last_term(), log.last_index())
        ),
        _ => {}
    }
}

fn assert_agreement(decision: &Decision, before: &World, after: &World) {
    assert_variables(decision, before, after);
    assert_log(decision, after);
    assert_outcome(decision, after);
    assert_mark(decision, after);
    if decision.before.policy().is_correct() {
        assert_eq!(
            decision.deviation(),
            None,
            "{:?} {:?}",
            decision.input,
            decision.rules
        );
    }
}

#[test]
fn extensions_agree_with_the_core_and_are_named() {
    let settings = [
        "[raft]\npre_vote = true",
        "[raft]\ncheck_quorum = true\nreads = \"lease\"",
        "[raft]\nsnapshot_after = 5\nsnapshot_keeps = 0",
        "[raft]\nsnapshot_after = 7\nwrite_before_send = true\n[disk]\nsync = \"1ms..40ms\"",
        "nodes = 1",
    ];
    let chaos = (0..test_support::seeds(20))
        .zip(settings.iter().cycle())
        .map(|(seed, settings)| chaotic(settings, seed));
    let examples = names("").into_iter().map(|name| Run::of(file(&name)));

    let mut named = BTreeSet::new();
    for run in chaos.chain(examples) {
        println!("{}, seed {}", run.scenario().title, run.world().seed());
        each_decision(run, |decision, before, after| {
            assert_agreement(decision, before, after);
            named.extend(
                decision
                    .refinements
                    .iter()
                    .map(|refinement| format!("{refinement:?}")),
            );
        });
    }
    for refinement in [
        "SentAhead",
        "FastBackUp",
        "LiveLeader",
        "Joint",
        "WaitsForDisk",
        "PreVote",
    ] {
        assert!(
            named.contains(refinement) || !test_support::has_all_seeds(),
            "no run has {refinement}"
        );
    }
}

#[test]
fn changed_rules_agree_with_the_core() {
    let seeds = test_support::seeds(RuleChange::EVERY.len() as u64);
    for (seed, change) in (0..seeds).zip(RuleChange::every()) {
        println!("{change}");
        let settings = format!("[raft]\nsnapshot_after = 30\nmutant = \"{change}\"");
        each_decision(chaotic(&settings, seed), assert_agreement);
    }
    for name in names("wrong-rules") {
        println!("{name}");
        each_decision(Run::of(file(&name)), assert_agreement);
    }
}

#[test]
fn changed_rule_stands_beside_rafts() {
    let cases = [
        ("vote-without-log-check", "vote-3", Ruling::Stop),
        ("vote-many-times", "vote-2", Ruling::Stop),
        ("append-without-check", "append-2", Ruling::Stop),
        ("truncate-on-heartbeat", "append-3", Ruling::Nothing),
        ("commit-prior-term", "leader-6", Ruling::Stop),
        ("commit-needs-all", "leader-6", Ruling::GoOn),
    ];
    for (change, clause, demanded) in cases {
        let settings = format!("[raft]\nno_op = false\nmutant = \"{change}\"");
        let mut decisions =
            (0..20).flat_map(|seed| Decisions::after(chaotic(&settings, seed), 3_000, FOREVER));
        let check = decisions
            .find_map(|decision| decision.deviation().copied())
            .expect(change);
        assert_eq!(
            (check.clause.unwrap().name(), check.demanded),
            (clause, demanded),
            "{change}"
        );
    }
}
