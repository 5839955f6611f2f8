//! The claims of each result of an action, and the rule that a resting headline is about a write only if that is news.

use flotilla_explain::facts::{Holdup, MissingResult, WriteFate};
use flotilla_explain::narration::{
    ReadResult, RetryEffect, ServerResult, WaitingRequest, WriteResult,
};
use flotilla_raft::{NodeId, NodeSet, RequestWait, Rule, Term};
use flotilla_simulator::sim::kv::Response;
use flotilla_simulator::sim::{Happening, Outcome, Probability, Server, World};

use super::claims::claims_of;
use super::election_loop::has_troubled_terms;
use super::fates::attempts;
use super::history::{Truth, each};
use super::reasons::end;

/// Each of these occurs in some run.
pub const CLAIMS: &[&str] = &[IS_NEWS, TELLS_RETRY, WAITS];

pub const IS_NEWS: &str =
    "a write in a resting headline has changed since the last action, or one is stuck";
pub const WAITS: &str = "these requests are open, and wait for this reason";
pub const TELLS_RETRY: &str = "a retry has had this effect";

claims_of!(ReadResult, READ_RESULTS, fn read_result(at) {
    Value(_, key, value, server, request) => [has_read(at, request, &key, server), found(at, request).is_some_and(|found| is_quoted(&value, &found))],
    NoValue(_, key, server, request) => [has_read(at, request, &key, server), found(at, request).is_none()],
    Failed(_, _, request) => [matches!(at.world.operation(request).unwrap().outcome, Outcome::Failed(_) | Outcome::Unknown)],
});

claims_of!(ServerResult, SERVER_RESULTS, fn server_result(at) {
    Deposed(servers, leader, term) => [
        before_action(at).server(leader).is_some_and(|old| old.is_leader() && term_of(old) == term),
        each(servers.0, |id| before_action(at).server(id).is_some_and(|back| term_of(back) > term)),
        at.term(leader) > term,
    ],
    Joined(servers) => [each(servers.0, |id| was_member(at, id, false) && at.world.configuration().is_voter(id))],
    JoinedAsLearners(servers) => [each(servers.0, |id| was_member(at, id, false) && at.world.configuration().learners().contains(id))],
    SilentLearners(servers) => [each(servers.0, |id| at.world.configuration().learners().contains(id) && !at.reach(at.world.leader().unwrap()).contains(id))],
    Left(servers) => [each(servers.0, |id| was_member(at, id, true) && !at.world.configuration().members().contains(id))],
    NewVoters(voters, _) => [voters.0 == at.world.configuration().voters()],
    CaughtUp(servers) => [have_leaders_log(at, servers.0, at.world.leader().unwrap()), each(servers.0, |id| !before_action(at).server(id).unwrap().is_up())],
    KeepWriting => [at.world.load().is_some_and(|load| load.writes != Probability::NEVER)],
    SkipOperations => [at.world.under_load(), at.world.skipped_operations() > 0],
    KeepReading => [at.world.load().is_some_and(|load| load.writes == Probability::NEVER)],
});

pub fn all_wait(waiting: &WaitingRequest, at: &Truth<'_>) -> bool {
    let writes = waiting.writes().iter().map(|write| write.request);
    writes.chain([waiting.request]).all(|request| {
        let record = at.world.operation(request).unwrap();
        let is_held_up = match waiting.holdup {
            None => no_leader_can_commit(at) || has_troubled_terms(at),
            Some(Holdup::LacksMajority(leader)) => {
                wait(at, leader, request).is_some() && at.reaches_too_few(leader)
            }
            Some(Holdup::LacksOwnEntry(leader)) => {
                wait(at, leader, request).is_some()
                    && at.server(leader).log().last_term() < at.term(leader)
            }
            Some(Holdup::Paused(server)) => {
                record.asked_of == Some(server) && at.server(server).is_paused()
            }
            Some(Holdup::NoLeader) => {
                let beside = at.world.trail(request).unwrap().beside;
                let mut running = at.running().iter();
                running.all(|id| !at.server(id).is_leader() || !at.world.connects(beside, id))
            }
        };
        record.outcome == Outcome::Pending && is_held_up
    })
}

fn no_leader_can_commit(at: &Truth<'_>) -> bool {
    let running = at.running().iter();
    running
        .filter(|&id| at.server(id).is_leader() && !at.is_outdated(id))
        .all(|id| !at.members(id).for_commits().is_quorum(at.team(id)))
}

fn term_of(server: &Server) -> Term {
    server.hard_state().current_term
}

/// `true` if the server's membership was once such.
fn was_member(at: &Truth<'_>, id: NodeId, is_member: bool) -> bool {
    at.past()
        .any(|world| world.configuration().members().contains(id) == is_member)
}

/// The place of the last world before the actions of the latest instant that had any.
fn place_before_action(at: &Truth<'_>) -> usize {
    let steps = &at.run.scenario().steps[..at.run.steps_taken()];
    let Some(last) = steps.iter().rfind(|step| step.verb.is_action()) else {
        return 0;
    };

    let mut steps = steps.iter();
    let first = steps.position(|step| step.verb.is_action() && step.at == last.at);
    let mut worlds = at.worlds.iter();
    worlds
        .rposition(|&(_, taken)| Some(taken) <= first)
        .unwrap_or(0)
}

fn before_action<'a>(at: &Truth<'a>) -> &'a World {
    &at.worlds[place_before_action(at)].0
}

fn wait(at: &Truth<'_>, server: NodeId, request: u64) -> Option<RequestWait> {
    at.server(server)
        .request_wait(|waiting| World::operation_of(waiting) == request)
}

fn is_quoted(said: &str, whole: &str) -> bool {
    said.strip_suffix('…')
        .map_or(said == whole, |start| whole.starts_with(start))
}

fn has_read(at: &Truth<'_>, request: u64, key: &str, server: NodeId) -> bool {
    let read = at.world.operation(request).unwrap();
    read.operation.is_read()
        && is_quoted(key, read.operation.key())
        && matches!(read.outcome, Outcome::Ok(_))
        && read.answered_by == Some(server)
}

fn found(at: &Truth<'_>, request: u64) -> Option<String> {
    let Outcome::Ok(Response::Value(value)) = &at.world.operation(request)?.outcome else {
        return None;
    };
    value.as_deref().map(str::to_owned)
}

pub fn have_leaders_log(at: &Truth<'_>, servers: NodeSet, leader: NodeId) -> bool {
    each(servers, |id| {
        !at.is_down(id) && end(at.server(id).log()) == end(at.server(leader).log())
    })
}

/// `false` if a write had certainly come to this fate before the last action.
pub fn is_news(result: &WriteResult, at: &Truth<'_>) -> bool {
    let place = place_before_action(at);
    let before = before_action(at);
    let since = || {
        at.worlds[place + 1..]
            .iter()
            .flat_map(|(world, _)| world.happenings())
    };
    // Without no-op entries, a new leader may have applied a write before it won, and commits nothing.
    let has_commit_or_win = since().any(|happening| {
        matches!(
            happening,
            Happening::Rule(_, Rule::LeaderCommit { .. } | Rule::BecomeLeader { .. })
        )
    });

    result.writes.iter().all(|write| {
        let Some(earlier) = before.operation(write.request) else {
            return true;
        };
        let entries = attempts(at, write.request);
        let was_declared = entries.iter().any(|&(index, term)| {
            at.commit(index)
                .is_some_and(|commit| commit.term == term && commit.at < before.now())
        });

        let was_awaited = MissingResult::of(earlier, before) == Some(MissingResult::Awaited);

        match result.fate {
            WriteFate::Saved => earlier.outcome == Outcome::Pending,
            WriteFate::Survived => has_commit_or_win,
            WriteFate::Committed => was_awaited || !was_declared,
            WriteFate::Gone | WriteFate::Uncommitted | WriteFate::Untaken | WriteFate::Stuck => {
                was_awaited
                    || before.has_auto_retry() != at.world.has_auto_retry()
                    || since().any(|happening| is_change(happening, write.request))
            }
        }
    })
}

/// `true` for a happening that can change the fate of an uncommitted write.
fn is_change(happening: &Happening, request: u64) -> bool {
    match *happening {
        Happening::Operation { number, .. } => number == request,
        Happening::Wrote { .. } | Happening::Durable { .. } | Happening::Crashed(_) => true,
        Happening::Rule(_, rule) => {
            matches!(rule, Rule::StepDown { .. } | Rule::BecomeLeader { .. })
        }
        _ => false,
    }
}

pub fn has_effect(retry: &RetryEffect, at: &Truth<'_>) -> bool {
    let request = retry.request;
    let write = at.world.operation(request).unwrap();
    let leader = at.server(at.world.leader().unwrap());
    let present = leader.store().get(write.operation.key());
    let has_value = match (&retry.value, present) {
        (Some(said), Some(value)) => is_quoted(said, value),
        (said, value) => said.is_none() && value.is_none(),
    };

    has_value
        && match &retry.after {
            Some(later) => comes_after(at, request, later),
            None => write.tries > 1,
        }
}

/// `true` if a later press with this name has a committed entry before all committed ones of the request.
pub fn comes_after(at: &Truth<'_>, request: u64, later: &str) -> bool {
    let first_committed = |number| {
        let entries = attempts(at, number).into_iter();
        entries
            .filter(|&(index, term)| at.is_committed(index, term))
            .min()
    };
    at.is_operation(later, |other| {
        other.number > request
            && first_committed(other.number)
                .is_some_and(|entry| Some(entry) < first_committed(request))
    })
}
