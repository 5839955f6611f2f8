//! Proves the answers about some logs with runs of the real core.
//!
//! A proof is an ordinary [`Scenario`]. It ends at the moment that proves its claim, with an expectation that states
//! the claim. Like the model, its servers run the basic Raft of §5, without a no-op.

mod director;
mod repair;
mod request;
mod usual;

use director::Director;
use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::scenario::{BareRun, ByNode, ExpectedLeader, ExpectedRole, Fact, Scenario};
use flotilla_simulator::sim::{Config, MessageSummary, Server, StartState, World};
use flotilla_text::i18n::{Lang, say};
pub use repair::{Repair, RepairStep};
pub use request::request;

use super::{Claim, EntryId, History, Logs, TermHistory, history_for};

/// A run without steps or an end that starts with these logs, in a term that nobody can lead again.
///
/// The page can draw it for any logs, but may play or save it only if [`can_run`] says so.
pub fn lab(logs: &Logs) -> Scenario {
    let config = starting_with(logs.all(), current_term(logs));
    Scenario::live(with_down(config, logs), 1)
}

fn with_down(mut config: Config, logs: &Logs) -> Config {
    for start in &mut config.start {
        start.down = logs.down().contains(start.id);
    }
    config
}

/// `false` if a log is not given in full, if the terms of a log fall, or if the logs violate Log Matching.
pub fn can_run(logs: &Logs) -> bool {
    let config = starting_with(logs.all(), logs.highest_term());
    logs.partial().is_empty()
        && logs.all().iter().all(|log| log.is_sorted())
        && BareRun::live(config, 1).monitor().is_safe()
}

/// Returns `None` if the claim is false, or if the logs [cannot run](can_run).
pub fn scenario(logs: &Logs, claim: Claim, lang: Lang) -> Option<Scenario> {
    let mut history = history_for(logs, claim)?;
    if !can_run(logs) {
        return None;
    }

    let config = if claim == Claim::Occurs {
        usual::copy_early(&mut history, logs.all());
        Config {
            nodes: logs.servers(),
            ..Config::fresh()
        }
    } else {
        let term = current_term(logs);
        for leadership in &mut history {
            leadership.term.0 += term.0 - logs.highest_term().0;
        }
        let config = starting_with(logs.all(), term);
        match claim {
            Claim::Wins(_) | Claim::Loses(_) => with_down(config, logs),
            // The fates allow for the return of every server.
            Claim::Lost(_) | Claim::Committed(_) | Claim::Occurs => config,
        }
    };

    let title = title(claim, lang);
    if claim != Claim::Occurs && history.len() <= 1 {
        return direct(config, logs, claim, &history, &title);
    }

    // A follower can stop in the middle of the leader's log only if entries travel one by one.
    [config.raft.max_batch, 1].into_iter().find_map(|batch| {
        let mut config = director::with_slow_timers(config.clone());
        config.raft.max_batch = batch;
        config.raft.max_inflight = 1;
        direct(config, logs, claim, &history, &title)
    })
}

/// The last term that had a leader. Some logs need one that left no entry.
fn current_term(logs: &Logs) -> Term {
    let history = history_for(logs, Claim::Occurs).unwrap_or_default();
    let last = history.last().map(|leadership| leadership.term);
    logs.highest_term().max(last.unwrap_or_default())
}

fn starting_with(logs: &[Vec<Term>], term: Term) -> Config {
    let start = |(place, log): (usize, &Vec<Term>)| StartState {
        term,
        log: log.clone(),
        ..StartState::fresh(NodeId::from_index(place))
    };
    let start = Vec::from_iter(logs.iter().enumerate().map(start));
    Config {
        nodes: start.iter().map(|start| start.id).collect(),
        start,
        ..Config::fresh()
    }
}

fn title(claim: Claim, lang: Lang) -> String {
    match claim {
        Claim::Wins(server) => say!(lang, "{server} can win the next election", server),
        Claim::Loses(server) => say!(lang, "{server} cannot win the next election", server),
        Claim::Lost(EntryId { index, term }) => {
            say!(
                lang,
                "Entry {index} of term {term} can be lost",
                index,
                term
            )
        }
        Claim::Committed(EntryId { index, term }) => {
            say!(
                lang,
                "Entry {index} of term {term} can be committed",
                index,
                term
            )
        }
        Claim::Occurs => say!(lang, "How these logs can occur"),
    }
}

/// Plays the history until the claim is proved. Returns `None` if these settings do not lead there.
fn direct(
    config: Config,
    logs: &Logs,
    claim: Claim,
    history: &History,
    title: &str,
) -> Option<Scenario> {
    let goal = |world: &World| is_proved(claim, logs, world);
    let mut director = Director::new(config, &goal);
    if let Claim::Loses(server) = claim {
        director.campaign(server);
    } else {
        history
            .iter()
            .try_for_each(|leadership| lead(&mut director, leadership));
    }
    director.finish(title, |world| goal(world).then(|| facts(claim, world)))
}

fn lead(director: &mut Director<'_>, leadership: &TermHistory) -> Option<()> {
    director.elect(leadership.leader, leadership.term)?;
    let copies = leadership.copies.clone();
    director.lose(move |world, message| {
        let copy = copies.iter().find(|(server, _)| *server == message.to);
        let length = copy.map_or(0, |&(_, length)| length);
        matches!(
            message.says,
            MessageSummary::AppendEntries { entries: 1.., .. }
        ) && shared_length(world, message.from, message.to) >= length
    });
    director.settle()?;
    (0..leadership.appends).try_for_each(|_| director.write(leadership.leader))
}

/// The number of entries with which the logs of both servers begin.
fn shared_length(world: &World, one: NodeId, other: NodeId) -> usize {
    let [one, other] = [one, other].map(|id| terms(&world.servers()[id.index()]));
    one.zip(other)
        .take_while(|(one, other)| one == other)
        .count()
}

fn terms(server: &Server) -> impl Iterator<Item = Term> {
    let log = server.log();
    log.iter_from(log.first_index())
        .map(|(_, entry)| entry.term)
}

fn is_proved(claim: Claim, logs: &Logs, world: &World) -> bool {
    let mut servers = world.servers().iter();
    let has =
        |server: &Server, entry: EntryId| server.log().term_at(entry.index) == Some(entry.term);
    match claim {
        Claim::Wins(server) => world.leader() == Some(server),
        // The election is over when the last answer has arrived.
        Claim::Loses(_) => {
            world.messages_sent() > 0 && director::is_quiet(world) && world.leader().is_none()
        }
        Claim::Lost(entry) => !servers.any(|server| has(server, entry)),
        Claim::Committed(entry) => {
            servers.any(|server| has(server, entry) && server.commit_index() >= entry.index)
        }
        Claim::Occurs => {
            servers.all(|server| terms(server).eq(logs.log(server.id()).iter().copied()))
        }
    }
}

/// The expectation that states the claim in a world that has proved it.
fn facts(claim: Claim, world: &World) -> Vec<Fact> {
    let leader = world.leader();
    let leads =
        Fact::Leader(leader.map_or(ExpectedLeader::None, |id| ExpectedLeader::Node(id.into())));

    match claim {
        Claim::Wins(_) => vec![leads, votes(world)],
        Claim::Loses(server) => {
            let role = Fact::Roles(vec![(server.into(), ExpectedRole::Candidate)]);
            vec![leads, role, votes(world)]
        }
        Claim::Lost(entry) => vec![leads, entries_at(world, entry.index)],
        Claim::Committed(entry) => {
            let commits = Fact::Commit(of_each(world, Server::commit_index));
            vec![leads, entries_at(world, entry.index), commits]
        }
        Claim::Occurs => vec![Fact::Log(of_each(world, |server| terms(server).collect()))],
    }
}

fn votes(world: &World) -> Fact {
    Fact::VotedFor(of_each(world, |server| {
        server.hard_state().voted_for.map(Into::into)
    }))
}

fn entries_at(world: &World, index: LogIndex) -> Fact {
    Fact::Entry(of_each(world, |server| {
        vec![(index, server.log().term_at(index).unwrap_or_default())]
    }))
}

fn of_each<T>(world: &World, value: impl Fn(&Server) -> T) -> ByNode<T> {
    let servers = world.servers().iter();
    servers
        .map(|server| (server.id().into(), value(server)))
        .collect()
}
