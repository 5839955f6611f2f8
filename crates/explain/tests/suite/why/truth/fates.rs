//! The claims of each fate of a write, and of a rebuilt store.

use flotilla_explain::facts::WriteFate;
use flotilla_explain::narration::NamedWrite;
use flotilla_explain::wording::{Principle, Recovery, StoreSource};
use flotilla_raft::{LogIndex, NodeId, NodeSet, Payload, Term};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{Happening, LegLoad, Outcome, Server};

use super::claims::Finding;
use super::history::{Truth, ever};

/// Each of these occurs in some run.
pub const FATES: &[&str] = &[
    "Survived",
    "Saved",
    "Committed",
    "Stuck",
    "Gone",
    "Uncommitted",
    "Untaken",
];

pub fn fate(fate: WriteFate, write: &NamedWrite, at: &Truth<'_>) -> Finding {
    let number = write.request;
    let record = at.world.operation(number).unwrap();
    let attempts = attempts(at, number);
    let is_saved = record.outcome == Outcome::Ok(Response::Done);
    let is_committed = attempts
        .iter()
        .any(|&(index, term)| is_committed_in_fact(at, index, term));
    let is_declared = attempts
        .iter()
        .any(|&(index, term)| at.is_committed(index, term));

    let (kind, holds) = match fate {
        WriteFate::Survived => ("Survived", is_saved && has_survived(at, number)),
        WriteFate::Saved => ("Saved", is_saved),
        WriteFate::Committed => ("Committed", !is_saved && is_committed),
        WriteFate::Stuck => ("Stuck", !is_declared && is_at_old_leader(at, &attempts)),
        WriteFate::Gone => ("Gone", is_gone(at, number)),
        WriteFate::Uncommitted => ("Uncommitted", !is_declared && !attempts.is_empty()),
        WriteFate::Untaken => ("Untaken", !is_saved && attempts.is_empty()),
    };
    let is_named = at.is_operation(&write.name, |record| record.number == number);
    (
        kind,
        (!holds || !is_named).then_some("the write has this fate"),
    )
}

/// The entries of an operation that any log has ever had.
pub fn attempts(at: &Truth<'_>, number: u64) -> Vec<(LogIndex, Term)> {
    let record = at.world.operation(number).unwrap();
    let session = Some((record.client, record.sequence));

    let mut attempts = Vec::new();
    for world in at.past().take_while(|world| world.now() >= record.asked) {
        for happening in world.happenings() {
            if let Happening::Wrote {
                node,
                log: Some((first, ..)),
                ..
            } = *happening
            {
                let log = world.server(node).unwrap().log();
                let entries = log.iter_from(first.max(log.first_index())).filter(|(_, entry)| {
                    matches!(&entry.payload, Payload::Command(command) if command.session == session)
                });
                attempts.extend(entries.map(|(index, entry)| (index, entry.term)));
            }
        }
    }
    attempts
}

pub fn is_gone(at: &Truth<'_>, number: u64) -> bool {
    let attempts = attempts(at, number);
    let mut legs = at.world.legs();

    !attempts.is_empty()
        && attempts
            .iter()
            .all(|&(index, term)| is_doomed(at, index, term))
        && !is_at_old_leader(at, &attempts)
        && !legs.any(|leg| leg.operation == number && leg.load == LegLoad::Request)
}

/// `true` if the entry is not committed, and a majority has had a log of a later term that lacks it.
pub fn is_doomed(at: &Truth<'_>, index: LogIndex, term: Term) -> bool {
    let is_replaced = |server: &Server| {
        let log = server.log();
        let entries = log.iter_from(log.first_index());
        let mut later = entries.filter(|(_, entry)| entry.term > term);
        !log.covers(index, term) && later.any(|(other, entry)| at.was_on_quorum(other, entry.term))
    };

    match at.commit(index) {
        Some(commit) => commit.term != term,
        None => {
            let last = at.commit(at.last_committed());
            last.is_some_and(|last| last.term > term) || !at.those(is_replaced).is_empty()
        }
    }
}

/// `true` also before any leader has declared the commit.
pub fn is_committed_in_fact(at: &Truth<'_>, index: LogIndex, term: Term) -> bool {
    at.is_committed(index, term) || !is_doomed(at, index, term) && at.was_on_quorum(index, term)
}

fn is_at_old_leader(at: &Truth<'_>, attempts: &[(LogIndex, Term)]) -> bool {
    let leaders = at.those(Server::is_leader);
    leaders.iter().any(|id| {
        let is_old = at.is_outdated(id) || leaders.iter().any(|other| at.term(other) > at.term(id));
        let log = at.server(id).log();
        is_old
            && attempts
                .iter()
                .any(|&(index, term)| log.term_at(index) == Some(term))
    })
}

fn has_survived(at: &Truth<'_>, number: u64) -> bool {
    let saved = at.world.operation(number).unwrap().ended.unwrap();
    let has_crashed_leader = at.worlds.windows(2).any(|pair| {
        let (before, _) = &pair[0];
        let (after, _) = &pair[1];
        let leader = before.leader().and_then(|id| after.server(id));
        after.now() >= saved && leader.is_some_and(|leader| !leader.is_up())
    });

    let leader = at.server(at.world.leader().unwrap());
    let attempts = attempts(at, number);
    has_crashed_leader
        && attempts
            .iter()
            .any(|&(index, term)| at.is_committed(index, term) && leader.last_applied() >= index)
}

/// `true` if the disks of a majority have got the entry while their servers were in the entry's term.
pub fn was_stored_in_own_term(at: &Truth<'_>, index: LogIndex, term: Term) -> bool {
    let has_got = |server: &Server| {
        server.hard_state().current_term == term && server.log().term_at(index) == Some(term)
    };
    let keepers = at
        .all()
        .iter()
        .filter(|&id| at.were(id, has_got) && at.were(id, |server| server.keeps(index, term)));
    let keepers = NodeSet::from_iter(keepers);

    let mut configurations = at.past().flat_map(|world| {
        let servers = world.servers().iter();
        let leaders = servers.filter(|server| server.is_leader() && has_got(server));
        leaders.map(|leader| world.configuration_of(leader))
    });
    configurations.any(|members| members.is_quorum(keepers))
}

/// The rule for a leader's own term explains no commit by a later leader, and the rule of Figure 8 no other.
pub fn cites_right_rule(at: &Truth<'_>, number: u64, rule: Principle) -> bool {
    let attempts = attempts(at, number).into_iter();
    let mut committed = attempts.filter(|&(index, term)| at.is_committed(index, term));
    committed.any(|(index, term)| {
        let is_own = at.commit(index).unwrap().leader_term == term;
        rule == if is_own {
            Principle::COMMIT
        } else {
            Principle::OWN_TERM
        }
    })
}

pub fn has_rebuilt(at: &Truth<'_>, id: NodeId, recovery: &Recovery) -> bool {
    let server = at.server(id);
    let has_value = |write: &str| {
        at.is_operation(write, |record| {
            matches!(&record.operation, Operation::Put { key, value } if server.store().get(key) == Some(value))
        })
    };

    let mut before_restart = at
        .past()
        .filter_map(|world| world.server(id))
        .skip_while(|own| own.is_up());
    let had_store = before_restart.any(|own| own.store().keys() > 0);

    ever!(at, Happening::Restarted(other) if other == id)
        && had_store
        && (recovery.source == StoreSource::Log || server.snapshot().is_some())
        && recovery.values.iter().all(|write| has_value(write))
}
