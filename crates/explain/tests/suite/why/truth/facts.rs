//! The facts on which the claims of the lines rest.

use flotilla_explain::wording::{EntryName, Needed, Share, event_line};
use flotilla_raft::{
    AppendResult, Body, Configuration, LogIndex, NodeId, NodeSet, Rule, RuleChange, Term,
};
use flotilla_simulator::sim::{
    Happening, LossCause, MessageSummary, OperationRecord, Outcome, Server, World,
};
use flotilla_text::i18n::{Lang, Placeholder, Translated};

use super::history::{Truth, each, english, ever, now};
use super::oracle::{counts, is_majority, is_subset};
use super::reading::{id, read};

pub fn has_won(at: &Truth<'_>, server: NodeId, term: Term) -> bool {
    at.leads(server, term)
        && (!at.has_rafts_rules()
            || is_majority(at.votes(server, term), members_before(at, server)))
}

/// If a changed rule lets a candidate win before its votes arrive, the sentence counts the votes that were granted.
pub fn counts_votes(at: &Truth<'_>, said: &str, winner: NodeId) -> bool {
    let members = members_before(at, winner);
    let received = votes_received(at, winner);
    counts(said, received, members)
        || !at.has_rafts_rules()
            && !members.is_quorum(received)
            && counts(said, at.votes(winner, at.term(winner)), members)
}

/// The servers whose votes have reached a candidate since its election began. It counts its own once that is on its disk.
pub fn votes_received(at: &Truth<'_>, candidate: NodeId) -> NodeSet {
    let counts_any_term = at.has_change(RuleChange::CountStaleVotes);
    let mut voters = NodeSet::EMPTY;
    for world in at.past() {
        for happening in world.happenings().iter().rev() {
            match *happening {
                Happening::Rule(id, Rule::StartElection { .. }) if id == candidate => {
                    return voters;
                }
                Happening::Rule(id, Rule::CountVote { from, .. })
                    if (id, from) == (candidate, candidate) =>
                {
                    voters.insert(candidate);
                }
                Happening::Delivered(head)
                    if head.to == candidate
                        && head.says == (MessageSummary::RequestVoteReply { granted: true })
                        && (counts_any_term || head.term == at.term(candidate)) =>
                {
                    voters.insert(head.from);
                }
                _ => {}
            }
        }
    }
    voters
}

/// A win or a commit may let the server append the next configuration within the same event.
fn members_before(at: &Truth<'_>, server: NodeId) -> Configuration {
    let before = at
        .past()
        .nth(1)
        .and_then(|world| Some(world.configuration_of(world.server(server)?)));
    before.unwrap_or(at.members(server))
}

/// The leader's configuration before the event and after it. It may have committed with either.
pub fn committers_members(at: &Truth<'_>) -> impl Iterator<Item = Configuration> {
    [members_before(at, committer(at)), at.members(committer(at))].into_iter()
}

pub fn committer(at: &Truth<'_>) -> NodeId {
    let leader = at
        .world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Rule(leader, Rule::LeaderCommit { .. }) => Some(leader),
            _ => None,
        });
    leader.expect("an earlier claim has found the commit")
}

/// The configuration of the most up-to-date log that has one.
pub fn newest_members(at: &Truth<'_>) -> Configuration {
    let members = at
        .all()
        .iter()
        .filter(|&id| !at.members(id).voters().is_empty());
    let newest = members.max_by_key(|&id| {
        (
            at.server(id).log().last_term(),
            at.server(id).log().last_index(),
        )
    });
    newest.map(|id| at.members(id)).unwrap_or_default()
}

pub fn largest_team(at: &Truth<'_>) -> NodeSet {
    let voters = newest_members(at).electorate();
    let teams = at.running().iter().map(|id| {
        let server = at.server(id);
        let may_campaign = server.node().is_some_and(|node| node.may_campaign());
        let can_lead = [may_campaign, !server.disk_hangs()].map(|can| can || server.is_leader());
        (can_lead, at.team(id).intersection(voters))
    });
    let best = teams.max_by_key(|(can_lead, team)| (*can_lead, team.len()));
    best.map(|(_, team)| team).unwrap_or_default()
}

pub fn keepers_of_change(at: &Truth<'_>, leader: NodeId) -> NodeSet {
    let log = at.server(leader).log();
    let (index, _) = log
        .configuration_at(log.last_index())
        .expect("the leader has a change");
    at.keepers(index, log.term_at(index).unwrap_or_default())
}

/// Reads `2 of 5 servers`, `2 of 5 voters` beside learners, and `2 of 3 old and 1 of 3 new voters`.
pub fn is_share(said: &Share, servers: NodeSet, members: Configuration) -> bool {
    let among =
        |group: NodeSet| format!("{} of {}", group.intersection(servers).len(), group.len());
    let said = said.in_lang(Lang::English).to_string();
    if members.is_joint() {
        said == format!(
            "{} old and {} new voters",
            among(members.outgoing()),
            among(members.voters())
        )
    } else {
        let has_learners = !members.learners().is_empty();
        let noun = if has_learners { "voter" } else { "server" };
        said.trim_end_matches('s') == format!("{} {noun}", among(members.voters()))
    }
}

/// Reads `3` and `2 of the old and 2 of the new`. A changed rule may ask for all voters.
pub fn is_needed(at: &Truth<'_>, said: &Needed, members: Configuration) -> bool {
    let takes_all = at.has_change(RuleChange::CommitNeedsAll);
    let size = |group: NodeSet| {
        if takes_all {
            group.len()
        } else {
            group.len() / 2 + 1
        }
    };
    let said = said.in_lang(Lang::English).to_string();
    if members.is_joint() {
        said == format!(
            "{} of the old and {} of the new",
            size(members.outgoing()),
            size(members.voters())
        )
    } else {
        said == size(members.voters()).to_string()
    }
}

pub fn has_refused(at: &Truth<'_>, voter: NodeId, candidate: NodeId) -> bool {
    ever!(at, Happening::Rule(id, Rule::RefuseVote { to, .. } | Rule::RefusePreVote { to, .. }) if (id, to) == (voter, candidate))
}

pub fn was_leader(at: &Truth<'_>, server: NodeId) -> bool {
    at.past()
        .nth(1)
        .and_then(|world| world.server(server))
        .is_some_and(Server::is_leader)
}

pub fn has_stepped_down(at: &Truth<'_>, server: NodeId) -> bool {
    was_leader(at, server) && !at.server(server).is_leader()
}

pub fn known_leader(at: &Truth<'_>, server: NodeId) -> Option<NodeId> {
    at.server(server).node()?.leader()
}

pub fn leaders_members<'a>(at: &'a Truth<'_>) -> impl Iterator<Item = Configuration> + 'a {
    at.those(Server::is_leader)
        .iter()
        .map(|leader| at.members(leader))
}

/// The configurations before and after the event.
pub fn any_members<'a>(at: &'a Truth<'_>) -> impl Iterator<Item = Configuration> + 'a {
    at.past().take(2).flat_map(|world| {
        world
            .servers()
            .iter()
            .map(|server| world.configuration_of(server))
    })
}

/// A changed rule may ask for all voters.
pub fn can_commit(at: &Truth<'_>, leader: NodeId, servers: NodeSet) -> bool {
    if at.world.config().raft.policy.commits_by_majority() {
        is_majority(servers, at.members(leader))
    } else {
        is_subset(at.members(leader).electorate(), servers)
    }
}

pub fn is_declared_now(at: &Truth<'_>, index: LogIndex) -> bool {
    now!(at, Happening::Rule(_, Rule::LeaderCommit { old, new }) if old < index && index <= new)
}

/// `is_told` gets the servers that can get the entry, and the configuration of one that has it.
pub fn stays_open(
    at: &Truth<'_>,
    entry: &EntryName,
    is_told: impl Fn(NodeSet, Configuration) -> bool,
) -> bool {
    at.is_entry(entry, |index, term| {
        let holders = at.those(|server| server.log().term_at(index) == Some(term));
        let mut reach = holders;
        for _ in at.world.servers() {
            let senders = reach.intersection(at.running());
            reach.extend(
                at.running()
                    .iter()
                    .filter(|&to| senders.iter().any(|from| at.world.carries(from, to))),
            );
        }

        holders
            .iter()
            .map(|id| at.members(id))
            .any(|members| !is_majority(reach, members) && is_told(reach, members))
    })
}

/// Reads `x=1, x=2` and `9 writes`. Each of them `is_such`, and none is missing that is such and `is_due`.
pub fn each_write(
    at: &Truth<'_>,
    writes: &Translated,
    is_such: impl Fn(&OperationRecord) -> bool,
    is_due: impl Fn(&OperationRecord) -> bool,
) -> bool {
    let records = at.world.operations().iter();
    let such = Vec::from_iter(records.filter(|record| is_such(record)));
    let due = such.iter().filter(|write| {
        !write.operation.is_read()
            && at.world.request_state(write.number).is_some()
            && is_due(write)
    });
    let counts = due.count()..=such.len();

    let said = english(writes);
    if let Some(count) = said.strip_suffix(" writes")
        && let Ok(count) = count.parse::<usize>()
    {
        return counts.contains(&count);
    }
    let is_among = |name: &str| {
        let (command, term) = name.split_once(" (term ").unwrap_or((name, ""));
        at.is_operation(command, |record| {
            let mut entries = at.entries_of(record.number).into_iter();
            such.iter().any(|write| write.number == record.number)
                && (term.is_empty() || entries.any(|entry| term == format!("{})", entry.1)))
        })
    };
    said.split(", ").count() >= *counts.start() && said.split(", ").all(is_among)
}

/// A write that a server out of reach stores may already have enough copies.
pub fn wait_at(at: &Truth<'_>, server: NodeId, writes: &Translated) -> bool {
    let waits = |write: &OperationRecord| {
        let wait = at
            .server(server)
            .request_wait(|request| World::operation_of(request) == write.number);
        write.outcome == Outcome::Pending && write.asked_of == Some(server) && wait.is_some()
    };
    let has_no_far_copy = |write: &OperationRecord| {
        let mut entries = at.entries_of(write.number).into_iter();
        entries.all(|(index, term)| {
            is_subset(
                at.those(|other| other.log().covers(index, term)),
                at.team(server),
            )
        })
    };
    each_write(at, writes, waits, has_no_far_copy)
}

/// A former leader need not name the writes of other leaders, and those with a further attempt.
pub fn has_deleted(at: &Truth<'_>, server: NodeId, writes: &Translated) -> bool {
    let is_deleted = |write: &OperationRecord| {
        let mut entries = at.entries_of(write.number).into_iter();
        entries.any(|entry| at.deleted(server).contains(&entry))
    };
    let is_own = |write: &OperationRecord| {
        matches!(super::fates::attempts(at, write.number).as_slice(), [first, rest @ ..]
            if at.has_led(server, first.1) && !at.is_committed(first.0, first.1) && rest.iter().all(|other| other == first))
    };
    each_write(at, writes, is_deleted, is_own)
}

pub fn are_left(at: &Truth<'_>, left: usize, voters: usize, are_enough: bool) -> bool {
    let up = at.those(Server::is_up);
    any_members(at).any(|members| {
        counts(&format!("{left} of {voters}"), up, members)
            && is_majority(up, members) == are_enough
    })
}

pub fn is_apart(at: &Truth<'_>, group: NodeSet) -> bool {
    let mut others = at.all().difference(group).iter();
    others.all(|other| {
        each(group, |one| {
            !at.world.carries(one, other) && !at.world.carries(other, one)
        })
    })
}

pub fn is_whole(at: &Truth<'_>) -> bool {
    each(at.all(), |from| {
        each(at.all(), |to| at.world.carries(from, to))
    })
}

/// Reads `S1 ↔ S2, S3 → S4`.
pub fn carry(at: &Truth<'_>, links: &str, wanted: bool) -> bool {
    let mut ways = links
        .split(", ")
        .flat_map(|link| match read(link, "{} ↔ {}") {
            Some([one, other]) => vec![[one, other], [other, one]],
            None => vec![read(link, "{} → {}").unwrap()],
        });
    ways.all(|[from, to]| at.world.carries(id(from), id(to)) == wanted)
}

pub fn is_dropped(
    at: &Truth<'_>,
    from: NodeId,
    to: NodeId,
    is_such: fn(MessageSummary) -> bool,
) -> bool {
    now!(at, Happening::Lost(head, LossCause::Dropped) if (head.from, head.to) == (from, to) && is_such(head.says))
}

pub fn is_blank(at: &Truth<'_>, server: NodeId) -> bool {
    ever!(at, Happening::Wiped(id) if id == server)
        && at.server(server).log().is_empty()
        && at.term(server) == Term::ZERO
}

/// The sentence is a line of the event log, or tells a deed that the core does not report.
pub fn has_happened(at: &Truth, sentence: &str) -> bool {
    let Some(deed) = sentence.strip_suffix(", because a rule is changed.") else {
        let happenings = at.world.happenings().iter();
        let mut lines = happenings.filter_map(|happening| event_line(happening, at.world));
        return lines.any(|line| line.text(Lang::English) == sentence);
    };

    let (name, verb) = deed.split_once(' ').unwrap();
    let server = at
        .world
        .servers()
        .iter()
        .find(|server| server.id().to_string() == name)
        .unwrap();
    let earlier = at.past().find(|world| world.events() < at.world.events());
    let before = earlier.unwrap().server(server.id()).unwrap();

    let is_done = match verb {
        "deletes entries" => server.log().last_index() < before.log().last_index(),
        "forgets its vote" => {
            before.hard_state().voted_for.is_some() && server.hard_state().voted_for.is_none()
        }
        "lowers commitIndex" => server.commit_index() < before.commit_index(),
        "rejects" => {
            let mut held = server.node().unwrap().held();
            held.any(|reply| {
                matches!(
                    reply.body,
                    Body::AppendEntriesReply {
                        result: AppendResult::Conflict { .. },
                        ..
                    }
                )
            }) || now!(at, Happening::Sent(head) if matches!(head.says, MessageSummary::AppendEntriesReply(AppendResult::Conflict { .. })))
        }
        _ => false,
    };
    is_done && !at.has_rafts_rules()
}
