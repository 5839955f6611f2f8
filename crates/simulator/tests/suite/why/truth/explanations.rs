//! Judges the explanations of servers, entries, messages and operations, sentence by sentence.

use std::cell::LazyCell;

use flotilla_raft::{Configuration, LogIndex, NodeId, NodeSet, Payload, Role, Term};
use flotilla_simulator::explain::state::Subject;
use flotilla_simulator::scenario::Run;
use flotilla_simulator::sim::Server;

use super::Verdicts;
use super::forecasts::Future;
use super::oracle::{Moment, is_majority, is_subset};
use super::reading::{claims, id, ids, index, read, term};

pub type Verdict = Option<(&'static str, bool)>;

/// A sentence with one of these words needs a pattern.
const KEY_WORDS: [&str; 4] = ["committed", "majority", " is the leader", "needs"];
/// The explanations of this many entries at the end of each log are checked, and of as many operations.
const LATEST: usize = 4;
/// While there is a leader, only one moment in this number has its forecasts checked.
const FORECASTS_EVERY: u64 = 5;

pub fn check(run: &Run, at: &Moment, verdicts: &mut Verdicts) {
    let future = LazyCell::new(|| Future::of(run));
    let checks_future =
        run.world().events().is_multiple_of(FORECASTS_EVERY) || run.world().leader().is_none();
    let mut check = |subject, judge: &dyn Fn(&str) -> Verdict| {
        let said = run.why(subject).expect("there is such a thing").to_string();
        // Another test lets the run go on, and compares the forecast for a message with the event.
        let is_fact = |sentence: &String| !sentence.contains(", and receives the message at ");
        for sentence in sentences(&said).into_iter().take_while(is_fact) {
            if checks_future
                && (sentence.contains(" will ") || sentence.contains(" remains leader"))
                && let Some(verdict) = future.judge(subject, &sentence)
            {
                verdicts.add(run, &format!("{subject:?}: {sentence}"), Some(verdict));
            }
            let verdict = numbers(&sentence)
                .or_else(|| judge(&sentence))
                .or_else(|| servers(&sentence, at));
            if verdict.is_some() || KEY_WORDS.iter().any(|word| sentence.contains(word)) {
                verdicts.add(run, &format!("{subject:?}: {sentence}"), verdict);
            }
        }
    };
    for subject in subjects(run) {
        match subject {
            Subject::Leader => check(subject, &|said| no_leader(said, Term::ZERO, at)),
            Subject::Node(node) => check(subject, &|said| role(said, node, at)),
            Subject::Entry { node, index } => {
                check(subject, &|said| entry(said, at.server(node), index, at))
            }
            Subject::Message(_) | Subject::Vote { .. } => check(subject, &|said| message(said, at)),
            Subject::Operation(_) => {
                let said = run.why(subject).expect("there is such a thing").to_string();
                // The explanation of an operation that waits for its commit quotes the explanation of its entry.
                match read(&said, "The operation is waiting at {} for entry {}. {}") {
                    Some([node, i, _]) => check(subject, &|said| {
                        entry(said, at.server(id(node)), index(i), at)
                    }),
                    None => check(subject, &|said| operation(said, at)),
                }
            }
        }
    }
}

/// The leader, each server, and the latest entries, messages and operations.
pub fn subjects(run: &Run) -> Vec<Subject> {
    let world = run.world();
    let mut subjects = vec![Subject::Leader];
    for server in world.servers() {
        let node = server.id();
        subjects.push(Subject::Node(node));
        let indices = (1..=server.log().last_index().0).rev().take(LATEST);
        subjects.extend(
            indices
                .map(LogIndex)
                .map(|index| Subject::Entry { node, index }),
        );
    }
    let flights = world.flights().take(LATEST);
    subjects.extend(flights.map(|flight| Subject::Message(flight.id())));
    let records = world.operations().iter().rev().take(LATEST);
    subjects.extend(records.map(|record| Subject::Operation(record.number)));
    subjects
}

/// Splits an explanation into sentences without full stops and references to the paper. "It" becomes the server with
/// which the sentence before begins.
pub fn sentences(said: &str) -> Vec<String> {
    let is_source = |text: &str| {
        ["§", "dissertation", "Figure", "a later correction"]
            .iter()
            .any(|it| text.starts_with(it))
    };
    let mut parts = said.split(" (");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(')') {
            Some((_, rest)) if is_source(part) => plain += rest,
            _ => plain += &format!(" ({part}"),
        }
    }
    let mut subject = "It";
    let resolve = |sentence| match str::split_once(sentence, ' ') {
        Some(("It", rest)) => format!("{subject} {rest}"),
        start => {
            let server = start.filter(|(word, _)| word.parse::<NodeId>().is_ok());
            subject = server.map_or("It", |(word, _)| word);
            sentence.to_owned()
        }
    };
    let plain = plain.trim_end_matches('.');
    plain.split(". ").map(resolve).collect()
}

/// `true` if `said`, such as `3 of 5 servers`, counts the voters among `nodes`.
pub fn counts(said: &str, nodes: NodeSet, members: Configuration) -> bool {
    let of = |group: NodeSet| format!("{} of {}", group.intersection(nodes).len(), group.len());
    let (old, new) = (of(members.outgoing()), of(members.voters()));
    if members.is_joint() {
        said == format!("{old} old and {new} new voters")
    } else {
        said.trim_end_matches('s') == format!("{new} server")
    }
}

/// `true` if `said` is the smallest majority.
fn needs(said: &str, members: Configuration) -> bool {
    let [old, new] = [members.outgoing(), members.voters()].map(|group| group.len() / 2 + 1);
    if members.is_joint() {
        said == format!("{old} of the old and {new} of the new")
    } else {
        said == new.to_string()
    }
}

/// Numbers that say nothing are never right.
fn numbers(said: &str) -> Verdict {
    let decimals = said
        .split('.')
        .skip(1)
        .map(|rest| rest.chars().take_while(char::is_ascii_digit).count());
    let has_micros = said.contains("µs") || decimals.max() > Some(3);
    let has_number = said
        .split("operation ")
        .skip(1)
        .any(|rest| rest.starts_with(char::is_numeric));
    (has_micros || has_number).then_some(("microseconds, or the number of an operation", false))
}

/// Sentences about servers that any explanation may have.
fn servers(said: &str, at: &Moment) -> Verdict {
    claims! { said;
        "{} believes that it is still the leader", [leader] => at.has_ever_led(id(leader));
        "{} believes that {} is still the leader", [_, leader] => at.has_ever_led(id(leader));
        "{} believe that {} is still the leader", [_, leader] => at.has_ever_led(id(leader));
        "{} has been replaced: {} has won the election of term {}", [old, new, t] => at.has_led(id(new), term(t)) && at.term(id(old)) < term(t);
        "The messages of the leader, {}, do not reach {}, because the link from {} is cut", [leader, node, _] =>
            at.server(id(leader)).is_leader() && !at.world.carries(id(leader), id(node));
    }
    .or_else(|| {
        let [nodes, state] = read(said, "{} is {}").or_else(|| read(said, "{} are {}"))?;
        let nodes = nodes.replace(" and ", ", ");
        let nodes: NodeSet = nodes
            .split(", ")
            .map(|it| it.parse::<NodeId>().ok())
            .collect::<Option<_>>()?;
        claims! { state;
            "down{}", [_] => is_subset(nodes, at.those(|it| !it.is_up()));
            "paused{}", [_] => is_subset(nodes, at.those(Server::is_paused));
        }
    })
}

fn role(said: &str, node: NodeId, at: &Moment) -> Verdict {
    let own = at.term(node);
    servers(said, at).or_else(|| campaign(said, at)).or_else(|| leader(said, node, at)).or_else(|| claims! { said;
        "{} still follows {}, the leader of term {}", [_, leader, t] => at.has_led(id(leader), term(t)) && own == term(t);
        "{} still follows {} in term {}", [_, leader, t] => at.has_led(id(leader), term(t)) && own == term(t);
        "{} follows {}, the leader of term {}", [_, leader, t] => at.leads(id(leader), term(t)) && own == term(t);
        "{} has not noticed yet that {} is down", [_, leader] => !at.server(id(leader)).is_up();
        "{} has not noticed yet that {} is paused", [_, leader] => at.leads(id(leader), own) && at.server(id(leader)).is_paused();
        "{} has not noticed yet that {} is no longer the leader of that term", [_, leader] => !at.leads(id(leader), own);
        "{} voted for itself in this term", [voter] => id(voter) == node && at.server(node).hard_state().voted_for == Some(node);
        "{} voted for {} in this term", [voter, candidate] => at.votes(id(candidate), own).contains(id(voter));
        "{} cannot reply", [nodes] => ids(nodes).intersection(at.reach(node)).is_empty();
        "{} stepped down as the leader at {}, when it committed the configuration at index {}, which removes it from the voters", [_, _, i] =>
            at.commit(index(i)).is_some();
    })
}

fn leader(said: &str, node: NodeId, at: &Moment) -> Verdict {
    let (reach, members, own) = (at.reach(node), at.members(node), at.term(node));
    let is_short = |count, needed| {
        counts(count, reach, members) && needs(needed, members) && !is_majority(reach, members)
    };
    let has_won = |count, voters, needed| {
        // The members may have changed since the election.
        let log = at.server(node).log();
        let is_same = log
            .configuration_at(log.last_index())
            .map_or(log.base().1, |(at, _)| log.term_at(at).unwrap())
            < own;
        is_subset(voters, at.votes(node, own))
            && (!is_same
                || counts(count, voters, members)
                    && needs(needed, members)
                    && is_majority(voters, members))
    };
    claims! { said;
        "{} has not heard yet that {} is the leader of term {}", [_, other, t] => at.leads(id(other), term(t)) && own < term(t);
        "{} is the leader of term {}", [leader, t] => id(leader) == node && at.leads(node, term(t));
        "{} received votes from {} ({}) and needed {}", [leader, count, voters, needed] => id(leader) == node && has_won(count, ids(voters), needed);
        "{} can get replies from only {}, itself included, but needs {} to commit an entry", [_, count, needed] => is_short(count, needed);
        "{} can get replies from {}, but needs {} to commit an entry", [_, count, needed] => is_short(count, needed) && !members.is_voter(node);
        "{} is not a voter in its latest configuration", [leader] => !at.members(id(leader)).is_voter(id(leader));
        "By Raft's rules, it steps down if no majority replies between two of its checks", [] => at.server(node).raft().check_quorum;
        "A membership change has to wait until the leader has committed an entry from term {}, its current term", [t] =>
            at.leads(node, term(t)) && at.server(node).log().term_at(at.server(node).commit_index()) != Some(term(t));
        "A membership change has to wait until the configuration at index {} is committed", [i] =>
            at.server(node).commit_index() < index(i);
    }
}

fn campaign(said: &str, at: &Moment) -> Verdict {
    let has = |node, count, needed| {
        let candidate = at.server(node).node().unwrap();
        let (votes, members) = (candidate.votes().unwrap(), at.members(node));
        let are_cast = matches!(candidate.role(), Role::PreCandidate { .. })
            || is_subset(votes, at.votes(node, at.term(node)));
        are_cast && counts(count, votes, members) && needs(needed, members)
    };
    claims! { said;
        "{} is a candidate in term {}", [node, t] => at.term(id(node)) == term(t);
        "{} is asking whether the others would vote for it in term {} (PreVote)", [node, t] => at.term(id(node)).next() == term(t);
        "{} has votes from {} and needs {}", [node, count, needed] => has(id(node), count, needed);
        "{} has a yes from {} and needs {}", [node, count, needed] => has(id(node), count, needed);
    }
}

/// Judges why there is a leader of term `since` or later, or none.
fn no_leader(said: &str, since: Term, at: &Moment) -> Verdict {
    let running = at.running();
    let leaders = running
        .iter()
        .filter(|&id| at.server(id).is_leader() && at.term(id) >= since);
    if let Some(node) = leaders.max_by_key(|&id| at.term(id)) {
        return claims! { said; "There is no leader{}", [_] => false; }
            .or_else(|| leader(said, node, at));
    }
    let configurations = || at.world.servers().iter().map(|it| at.members(it.id()));
    let is_hopeless = || {
        let mut candidates = running
            .iter()
            .filter(|&id| at.server(id).node().unwrap().may_campaign());
        !candidates.any(|id| is_majority(at.reach(id), at.members(id)))
    };
    let gets = |node, count, needed| {
        is_hopeless()
            && counts(count, at.reach(node), at.members(node))
            && needs(needed, at.members(node))
    };
    campaign(said, at).or_else(|| claims! { said;
        "Every voter is down or paused, so no server can win an election", [] =>
            !at.can_decide() && configurations().any(|it| it.electorate().intersection(running).is_empty());
        "Only {} can take part in an election, but a candidate needs votes from {}", [count, needed] =>
            !at.can_decide() && configurations().any(|it| counts(count, running, it) && needs(needed, it) && !is_majority(running, it));
        "{} is up, but was removed from the configuration, so its vote does not count", [node] =>
            running.contains(id(node)) && configurations().any(|it| !it.members().contains(id(node)));
        "A vote counts only when it is on disk, and the disk of {} hangs", [node] => at.server(id(node)).disk_hangs();
        "A vote counts only when it is on disk, and the disks of {} hang", [nodes] => is_subset(ids(nodes), at.those(Server::disk_hangs));
        "No server can get replies from a majority", [] => is_hopeless();
        "{} comes closest: it can get replies from {}, itself included, but needs {}", [node, count, needed] => gets(id(node), count, needed);
        "{} comes closest: it can get replies from {}, but needs {}", [node, count, needed] => gets(id(node), count, needed);
        "{} will time out first, in {}", [node, _] => !at.server(id(node)).is_leader();
        "If nothing changes, {} will then ask for PreVotes and get a yes from {}, and it needs {}", [_, _, needed] => configurations().any(|it| needs(needed, it));
        "If nothing changes, {} will then get votes from {}, and it needs {}", [_, _, needed] => configurations().any(|it| needs(needed, it));
    })
}

fn entry(said: &str, server: &Server, place: LogIndex, at: &Moment) -> Verdict {
    let (node, log) = (server.id(), server.log());
    let own = log.term_at(place);
    let is_committed = own.is_some_and(|own| at.is_committed(place, own));
    let is_beaten =
        |t, other| own == Some(term(t)) && !is_committed && at.is_committed(place, term(other));
    let is_superseded = !is_committed && at.commit(place).is_some();
    let knows = |other| at.server(id(other)).commit_index() >= place;
    let session = |index| match &log.get(index)?.payload {
        Payload::Command(command) => command.session,
        _ => None,
    };
    claims! { said;
        "This entry is a retry of entry {}", [first] => index(first) < place && session(index(first)) == session(place);
        "This entry was committed, applied and then discarded", [] => place <= at.last_committed() && place <= server.snapshot_index();
        "A snapshot covers the log up to entry {}", [i] =>
            place <= index(i) && index(i) <= at.last_committed() && server.snapshot_index() == index(i);
        "This entry is committed: this server's commitIndex is {}", [i] => is_committed && place <= index(i) && at.has_committed(node, index(i));
        "This entry is committed: a majority stored it, or a later entry, during that entry's own term", [] =>
            own.is_some_and(|own| at.is_on_majority(place, own));
        "No server knows this yet", [] => at.commit(place).is_none();
        "This entry is committed, and {} knows that", [other] => is_committed && knows(other) && server.commit_index() < place;
        "This server is the leader, but does not know yet", [] => server.is_leader();
        "This server is down, so it has no commitIndex", [] => !server.is_up();
        "This entry from term {} is committed", [t] => is_committed && own == Some(term(t));
        "This server does not know yet, and will find out when it hears from a leader", [] => !server.is_leader();
        "It will find out when it commits entry {}, which is from term {}, its current term", [i, t] =>
            at.leads(node, term(t)) && !at.is_outdated(node) && log.term_at(index(i)) == Some(term(t));
        "It was elected in term {}, and has not heard that this term is over", [t] => at.leads(node, term(t)) && !at.those(|it| at.term(it.id()) > term(t)).is_empty();
        "No server that is up knows this", [] => at.those(|it| it.commit_index() >= place).is_empty();
        "This entry will never be committed", [] => is_superseded;
        "It is from term {}, and an entry from term {} is already committed at the same index", [t, other] => is_beaten(t, other);
        "{} knows of that commit", [by] => knows(by);
        "This entry will be overwritten when a leader sends the committed one", [] => is_superseded;
        "{} has the committed entry in a snapshot", [by] => at.server(id(by)).snapshot_index() >= place;
        "When that snapshot reaches this server, it will replace this log", [] => true;
    }
    .or_else(|| first_commit(said, Some(place), at))
    .or_else(|| {
        let (kind, is_true) = uncommitted(said, server, place, at)?;
        Some((kind, is_true && at.commit(place).is_none()))
    })
    .or_else(|| no_leader(said, at.term(node), at))
}

fn first_commit(said: &str, place: Option<LogIndex>, at: &Moment) -> Verdict {
    let did = |place: Option<LogIndex>, leader, t, time: &str| {
        place.is_none_or(|place| {
            at.commit(place).is_some_and(|it| {
                (it.leader, it.leader_term) == (id(leader), term(t))
                    && time == format!("{}.{:03} s", it.millis / 1_000, it.millis % 1_000)
            })
        }) && at.has_led(id(leader), term(t))
    };
    claims! { said;
        "{}, the leader of term {}, advanced its commitIndex over the entry at {}, when {} had stored the log up to entry {}", [leader, t, time, nodes, i] =>
            did(place, leader, t, time) && at.commit(index(i)).is_some_and(|it| is_subset(ids(nodes), it.keepers.union(at.those(|other| at.term(other.id()) > term(t)))));
        "{}, the leader of term {}, advanced its commitIndex over the entry at {}", [leader, t, time] => did(place, leader, t, time);
    }
}

fn uncommitted(said: &str, server: &Server, place: LogIndex, at: &Moment) -> Verdict {
    let own = server.log().term_at(place)?;
    let leaders_term = |leader| at.server(id(leader)).log().term_at(place);
    let counted = |leader, count, index| {
        at.server(leader).is_leader()
            && counts(count, at.acknowledged(leader, index), at.members(leader))
    };
    let is_enough = |leader| is_majority(at.acknowledged(leader, place), at.members(leader));
    let keepers = at.those(|it| it.keeps(place, own));
    let is_on = |count| {
        at.those(Server::is_leader)
            .iter()
            .any(|leader| counts(count, keepers, at.members(leader)))
    };
    claims! { said;
        // The caller checks that no server knows of a commit at this index.
        "This entry is uncommitted", [] =>
            !is_majority(keepers.intersection(at.those(|it| at.term(it.id()) == own)), at.members(server.id()))
                || at.those(|it| at.members(it.id()) != at.members(server.id())) != NodeSet::EMPTY;
        "Only a leader can find that out", [] => !server.is_leader();
        "The leader, {}, knows that the entry is stored on {}, but needs {} to advance its commitIndex", [leader, count, needed] =>
            at.leads(id(leader), own) && counted(id(leader), count, place) && needs(needed, at.members(id(leader))) && !is_enough(id(leader));
        "The leader, {}, counts replicas only for entries from term {}, its current term", [leader, led] =>
            own < term(led) && at.leads(id(leader), term(led));
        "Only a leader can commit it", [] => !server.is_leader();
        "It is from term {}, but {}, the leader of term {}, has an entry from term {} at this index", [t, leader, led, other] =>
            own == term(t) && at.leads(id(leader), term(led)) && leaders_term(leader) == Some(term(other));
        "It is from term {}, and {}, the leader of term {}, does not have it", [t, leader, led] =>
            own == term(t) && at.leads(id(leader), term(led)) && leaders_term(leader).is_none();
        "The leader, {}, knows that the entry is stored on {}, but needs {} to commit it", [leader, count, needed] =>
            at.leads(id(leader), own) && counted(id(leader), count, place) && needs(needed, at.members(id(leader))) && !is_enough(id(leader));
        "The leader, {}, knows that the entry is stored on a majority ({}), and will commit it when the next reply arrives", [leader, count] =>
            at.leads(id(leader), own) && counted(id(leader), count, place) && is_enough(id(leader));
        "{} knows that the entry is stored on {}", [leader, count] => counted(id(leader), count, place);
        "It is from term {} and is stored on {}", [t, count] => own == term(t) && is_on(count);
        "{}, the leader of term {}, does not commit an entry from an earlier term by counting replicas", [leader, led] =>
            own < term(led) && at.leads(id(leader), term(led));
        "{} can commit this entry indirectly, by committing its own entry {}, which it knows to be stored on {}", [leader, i, count] =>
            at.server(id(leader)).log().term_at(index(i)) == Some(at.term(id(leader))) && counted(id(leader), count, index(i));
        "The leader cannot get replies from {}", [nodes] =>
            at.those(Server::is_leader).iter().any(|leader| at.reach(leader).intersection(ids(nodes)).is_empty());
    }
}

fn message(said: &str, at: &Moment) -> Verdict {
    claims! { said;
        "{}, the leader of term {}, sends {} a heartbeat: everything up to entry {} is committed", [leader, t, _, i] =>
            at.has_led(id(leader), term(t)) && index(i) <= at.last_committed();
        "{}, the leader of term {}, sends {}", [leader, t, _] => at.has_led(id(leader), term(t));
        "{} grants {} its vote in term {}", [voter, candidate, t] => at.votes(id(candidate), term(t)).contains(id(voter));
        "{} is down, so the message will be lost at {}", [node, _] => !at.server(id(node)).is_up();
        "{} is paused, so the message waits there", [node] => at.server(id(node)).is_paused();
        "{} believes that it is still the leader", [leader] => at.has_ever_led(id(leader));
        "{} believes that {} is still the leader", [_, leader] => at.has_ever_led(id(leader));
    }
}

fn operation(said: &str, at: &Moment) -> Verdict {
    let leaders = at.those(Server::is_leader);
    let are_too_few = |nodes| {
        leaders
            .iter()
            .any(|leader| !is_majority(ids(nodes), at.members(leader)))
    };
    first_commit(said, None, at).or_else(|| claims! { said;
        "In fact, the operation took effect as entry {} from term {}, which is committed", [i, t] => at.is_committed(index(i), term(t));
        "It was entry {} on {}, and {}, the leader of term {}, committed a different entry at that index at {}", [i, _, leader, t, _] =>
            at.commit(index(i)).is_some_and(|it| (it.leader, it.leader_term) == (id(leader), term(t)));
        "It was entry {} on {}, and {}, the leader of term {}, overwrote that entry at {}", [i, _, leader, t, _] =>
            at.commit(index(i)).is_some() && at.has_led(id(leader), term(t));
        "The leader has not yet committed an entry from term {}, its current term", [t] =>
            at.those(|it| at.leads(it.id(), term(t))).iter().any(|id| at.server(id).log().term_at(at.server(id).commit_index()) != Some(term(t)));
        "So far, only {} has confirmed it", [nodes] => are_too_few(nodes);
        "So far, only {} have confirmed it", [nodes] => are_too_few(nodes);
        // These tell a rule, or the past of a read.
        "The operation's entry may or may not be committed", [] => true;
        "Until it has, it cannot tell which entries are committed", [] => true;
        "Before it serves a read, the leader must confirm its leadership with a majority", [] => true;
        "{} could not serve the read, because {}", [_, _] => true;
    })
}
