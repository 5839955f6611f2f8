//! Checks the expectations of a scenario against the world.

use std::fmt::Display;

use flotilla_raft::{NodeId, Role, Term};
use itertools::join;

use super::resolve::{one, several};
use super::script::{ByNode, ExpectedFact, ExpectedLeader, ExpectedRole, Fact, OpCounts, Selector};
use crate::check::{Linearizability, Monitor};
use crate::metrics::can_commit;
use crate::sim::{Server, World};

/// The error says what was expected and what was found.
type Checked = Result<(), String>;

pub(crate) fn check(fact: &Fact, world: &World, monitor: &Monitor) -> Checked {
    match fact {
        Fact::Leader(expected) => leader(*expected, world),
        Fact::Roles(roles) => each(world, roles, |server, expected| {
            same(server, "to be", &expected.name(), &role(server).name())
        }),
        Fact::Term(terms) => each(world, terms, |server, expected| {
            let found = server.hard_state().current_term;
            same(server, "to be in term", expected, &found)
        }),
        Fact::Commit(commits) => each(world, commits, |server, expected| {
            let found = server.commit_index();
            same(server, "to have commit index", expected, &found)
        }),
        Fact::VotedFor(votes) => each(world, votes, |server, expected| {
            let expected = expected.map(|node| one(node, world)).transpose()?;
            let found = server.hard_state().voted_for;
            same(server, "to have voted for", &name(expected), &name(found))
        }),
        Fact::Log(logs) => each(world, logs, |server, expected| {
            let id = server.id();
            let found = log_terms(server);
            require(found == *expected, &|| {
                let expected = join(expected, ", ");
                let found = join(&found, ", ");
                format!("expected the log of {id} to be [{expected}], found [{found}]")
            })
        }),
        Fact::Entry(entries) => each(world, entries, |server, terms| {
            terms.iter().try_for_each(|(index, expected)| {
                let found = server
                    .log()
                    .get(*index)
                    .map_or(Term::ZERO, |entry| entry.term);
                let what = format!("to have entry {index} with term");
                same(server, &what, expected, &found)
            })
        }),
        Fact::Snapshot(indices) => each(world, indices, |server, expected| {
            let found = server.snapshot_index();
            same(server, "to have a snapshot up to index", expected, &found)
        }),
        Fact::Value(values) => each(world, values, |server, pairs| {
            pairs.iter().try_for_each(|(key, expected)| {
                let found = server.store().get(key).map_or("", |value| value);
                let what = format!("to have {} =", key.escape_debug());
                same(server, &what, &quoted(expected), &quoted(found))
            })
        }),
        Fact::Read { client, is } => read(world, *client, is),
        Fact::Ops(counts) => operations(*counts, world),
        Fact::Agree => agree(world),
        Fact::Members(expected) => members(expected, world),
        Fact::CanCommit(expected) if can_commit(world) == *expected => Ok(()),
        Fact::CanCommit(true) => Err("expected a leader that can commit, found none".into()),
        Fact::CanCommit(false) => Err("expected no leader that can commit, found one".into()),
        Fact::Safe => match monitor.violations().first() {
            None => Ok(()),
            Some(first) => Err(format!(
                "expected no violation, found {} at {}: {}",
                first.property, first.at, first.detail
            )),
        },
        Fact::Linearizable(expected) => linearizable(*expected, monitor),
        Fact::Violates(property) => {
            let mut violations = monitor.violations().iter();
            let violated = violations.any(|violation| violation.property.name() == *property);
            require(violated, &|| {
                let finding = if monitor.has_judged(property) {
                    "it holds"
                } else {
                    "it was not judged"
                };
                format!("expected {property} to be violated, but {finding}")
            })
        }
    }
}

/// Checks the facts that read whole logs last, because a pending expectation is checked after every event.
pub fn all_hold(items: &[ExpectedFact], world: &World, monitor: &Monitor) -> bool {
    let holds = |item: &ExpectedFact| check(&item.fact, world, monitor).is_ok();
    let reads_logs = |item: &&ExpectedFact| matches!(item.fact, Fact::Agree);
    items.iter().filter(|item| !reads_logs(item)).all(holds)
        && items.iter().filter(reads_logs).all(holds)
}

/// The role by which a file or a report names the state of a server.
pub fn role(server: &Server) -> ExpectedRole {
    match server.node().map(|node| node.role()) {
        None => ExpectedRole::Down,
        Some(_) if server.is_paused() => ExpectedRole::Paused,
        Some(Role::Follower) if is_learner(server) => ExpectedRole::Learner,
        Some(Role::Follower) => ExpectedRole::Follower,
        Some(Role::PreCandidate { .. }) => ExpectedRole::PreCandidate,
        Some(Role::Candidate { .. }) => ExpectedRole::Candidate,
        Some(Role::Leader(_)) => ExpectedRole::Leader,
    }
}

/// A node that knows no configuration yet also counts as a learner.
fn is_learner(server: &Server) -> bool {
    server.node().is_some_and(|node| {
        let configuration = node.configuration();
        configuration.learners().contains(server.id()) || configuration.members().is_empty()
    })
}

/// The terms of the entries that are still in the log.
pub(crate) fn log_terms(server: &Server) -> Vec<Term> {
    let log = server.log();
    let entries = log.iter_from(log.first_index());
    entries.map(|(_, entry)| entry.term).collect()
}

fn leader(expected: ExpectedLeader, world: &World) -> Checked {
    let found = world.leader();
    let (holds, expected) = match expected {
        ExpectedLeader::Node(node) => {
            let id = one(node, world)?;
            (found == Some(id), format!("{id} to be the leader"))
        }
        ExpectedLeader::Some => (found.is_some(), "a leader".into()),
        ExpectedLeader::None => (found.is_none(), "no leader".into()),
    };
    require(holds, &|| {
        format!("expected {expected}, found {}", name(found))
    })
}

fn read(world: &World, client: crate::sim::kv::ClientId, expected: &str) -> Checked {
    let client = world.client(client);
    let name = client.map_or("?", |client| client.name()).escape_debug();
    let but = match client.and_then(|client| client.last_read()) {
        None => "but no read has returned yet".to_owned(),
        Some(found) => match found.as_deref().unwrap_or_default() {
            found if found == expected => return Ok(()),
            found => format!("found {found:?}"),
        },
    };
    Err(format!(
        "expected the last read of {name} to return {expected:?}, {but}"
    ))
}

fn linearizable(expected: bool, monitor: &Monitor) -> Checked {
    let history = if expected {
        "expected the client history to be linearizable"
    } else {
        "expected the client history not to be linearizable"
    };
    match monitor.linearizability() {
        Linearizability::Holds if expected => Ok(()),
        Linearizability::Broken(_) if !expected => Ok(()),
        Linearizability::Holds => Err(format!("{history}, but it is")),
        Linearizability::Broken(broken) => {
            let at = broken.at;
            let detail = &broken.detail;
            Err(format!(
                "{history}, but it stops being linearizable at {at}: {detail}"
            ))
        }
        Linearizability::Undecided { key, at } => {
            let key = key.escape_debug();
            Err(format!(
                "{history}, but this cannot be decided from {at} on: too many operations on key `{key}` were concurrent"
            ))
        }
    }
}

fn operations(expected: OpCounts, world: &World) -> Checked {
    let tally = world.tally();
    let counts = [
        ("ok", expected.ok, tally.ok),
        ("failed", expected.failed, tally.failed),
        ("unknown", expected.unknown, tally.unknown),
        ("pending", expected.pending, tally.pending),
    ];
    for (word, expected, found) in counts {
        if let Some(expected) = expected
            && expected != found
        {
            return Err(format!(
                "expected the number of `{word}` operations to be {expected}, found {found}"
            ));
        }
    }
    Ok(())
}

fn members(expected: &Selector, world: &World) -> Checked {
    let leader = world.leader().and_then(|id| world.server(id));
    let Some(leader) = leader.and_then(|server| server.node()) else {
        return Err(format!(
            "expected the members {expected}, but there is no leader"
        ));
    };
    let expected = several(expected, world)?;
    let found = leader.configuration().electorate();
    let id = leader.id();
    require(found == expected, &|| {
        format!("expected the members {expected}, found {found} in the configuration of {id}")
    })
}

/// All up members have the same log from the highest kept index on, commit index and state machine.
fn agree(world: &World) -> Checked {
    let members = world.configuration().members();
    let servers = world.servers().iter();
    let mut up = servers.filter(|server| server.is_up() && members.contains(server.id()));
    let Some(first) = up.next() else {
        return Ok(());
    };

    for other in up {
        if let Some(what) = difference(first, other) {
            let one = first.id();
            let other = other.id();
            return Err(format!(
                "expected all servers that are up to agree, but {one} and {other} differ in {what}"
            ));
        }
    }
    Ok(())
}

/// Names the first difference. The cheap comparisons come first.
fn difference(one: &Server, other: &Server) -> Option<&'static str> {
    if one.commit_index() != other.commit_index() {
        return Some("their commit indices");
    }
    if one.log().last_index() != other.log().last_index()
        || one.log().last_term() != other.log().last_term()
    {
        return Some("their logs");
    }
    let from = one.log().first_index().max(other.log().first_index());
    if !one.log().iter_from(from).eq(other.log().iter_from(from)) {
        return Some("their logs");
    }
    (one.store() != other.store()).then_some("their state machines")
}

fn each<T>(world: &World, expected: &ByNode<T>, check: impl Fn(&Server, &T) -> Checked) -> Checked {
    for (selector, value) in expected {
        each_server(world, selector, &|server| check(server, value))?;
    }
    Ok(())
}

/// The part of [`each`] that all types share.
fn each_server(world: &World, nodes: &Selector, check: &dyn Fn(&Server) -> Checked) -> Checked {
    for id in several(nodes, world)?.iter() {
        let server = world.server(id);
        check(server.ok_or_else(|| format!("there is no {id}"))?)?;
    }
    Ok(())
}

fn require(holds: bool, wrong: &dyn Fn() -> String) -> Checked {
    if holds { Ok(()) } else { Err(wrong()) }
}

fn same<T: PartialEq + Display>(server: &Server, what: &str, expected: &T, found: &T) -> Checked {
    require(expected == found, &|| {
        format!("expected {} {what} {expected}, found {found}", server.id())
    })
}

fn name(id: Option<NodeId>) -> String {
    id.map_or_else(|| "none".into(), |id| id.to_string())
}

fn quoted(text: &str) -> String {
    format!("{text:?}")
}
