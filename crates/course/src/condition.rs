//! Puts the goal of a task and the condition of an answer into words. Lecturers and students read the same ones.

use flotilla_raft::{LogIndex, Span, Term};
use flotilla_simulator::check::Property;
use flotilla_simulator::scenario::lesson::Card;
use flotilla_simulator::scenario::{
    ByNode, Expectation, ExpectedLeader, ExpectedRole, Fact, NodeSelector, NodeWord, OpCounts,
    Selector,
};
use flotilla_simulator::sim::RegionName;
use flotilla_text::i18n::{Lang, catalogue, labelled, list, list_with_and, say};

catalogue! {
    /// The lines of a checklist, and their parts.
    GoalTexts {
        the_leader: "the leader";
        all_in(region: RegionName): "all servers in {region}";
        a_follower: "a follower";
        followers: "the followers";
        all: "all servers";
        leads(server: &str): "{server} is the leader of the latest term";
        lasting(condition: &str, span: Span): "{condition}, for {span}";
        or_others(goal: &str, count: usize): "{goal}; or one other goal" | "{goal}; or one of {count} other goals" for count;
        some_leads: "there is a leader";
        none_leads: "there is no leader";
        term(term: Term): "term {term}";
        commit(index: LogIndex): "commitIndex {index}";
        vote(server: &str): "votedFor = {server}";
        no_vote: "has not voted";
        log(terms: &str, count: usize): "one entry, from term {terms}" | "entries from terms {terms}" for count;
        no_log: "no entries";
        entry(index: LogIndex, term: Term): "entry {index} from term {term}";
        no_entry(index: LogIndex): "no entry {index}";
        snapshot(index: LogIndex): "snapshot up to entry {index}";
        no_snapshot: "no snapshot";
        no_value(key: &str): "no value for {key}";
        read(client: &str, answer: &str): "the last read by {client} returned {answer}";
        read_nothing(client: &str): "the last read by {client} found no value";
        succeeded(count: u64): "one operation has succeeded" | "{count} operations have succeeded" for count;
        failed(count: u64): "one operation has failed" | "{count} operations have failed" for count;
        unanswered(count: u64): "one operation has ended without a reply" | "{count} operations have ended without a reply" for count;
        waiting(count: u64): "one operation is waiting" | "{count} operations are waiting" for count;
        agree: "all servers that are up have the same log and values";
        members(servers: &str): "voters: {servers}";
        can_commit: "a leader can commit";
        cannot_commit: "no leader can commit";
        safe: "no property is violated";
        violates(property: &str): "{property} is violated";
        linearizable: "the client history is linearizable";
        not_linearizable: "the client history is not linearizable";
    }
}

/// Describes all facts of a condition, and how long they must last. `clients` has the names of the scenario's clients.
pub fn condition_text(condition: &Expectation, clients: &[String], lang: Lang) -> String {
    let facts = condition.items.iter();
    let facts = list_with_and(facts.map(|item| fact_text(&item.fact, clients, lang)), lang);
    match condition.lasts {
        Some(span) => GoalTexts::new(lang).lasting(&facts, span),
        None => facts,
    }
}

/// Describes the first goal of a task, and counts its alternatives. `None` for other cards.
pub fn goal_text(card: &Card, clients: &[String], lang: Lang) -> Option<String> {
    let first = condition_text(card.goals().first()?, clients, lang);
    Some(match card.other_goals.len() {
        0 => first,
        count => GoalTexts::new(lang).or_others(&first, count),
    })
}

/// Describes one fact. `clients` has the names of the scenario's clients.
pub fn fact_text(fact: &Fact, clients: &[String], lang: Lang) -> String {
    let texts = GoalTexts::new(lang);
    match fact {
        Fact::Leader(ExpectedLeader::Node(node)) => texts.leads(&one(*node, texts)),
        Fact::Leader(ExpectedLeader::Some) => texts.some_leads().to_owned(),
        Fact::Leader(ExpectedLeader::None) => texts.none_leads().to_owned(),
        Fact::Roles(roles) => each(roles, texts, |&expected| role(expected, lang)),
        Fact::Term(terms) => each(terms, texts, |&term| texts.term(term)),
        Fact::Commit(indices) => each(indices, texts, |&index| texts.commit(index)),
        Fact::VotedFor(votes) => each(votes, texts, |vote| match vote {
            Some(node) => texts.vote(&one(*node, texts)),
            None => texts.no_vote().to_owned(),
        }),
        Fact::Log(logs) => each(logs, texts, |log| {
            if log.is_empty() {
                texts.no_log().to_owned()
            } else {
                texts.log(&list(log, lang), log.len())
            }
        }),
        Fact::Entry(entries) => each(entries, texts, |pairs| {
            let entries = pairs.iter().map(|&(index, term)| match term {
                Term::ZERO => texts.no_entry(index),
                _ => texts.entry(index, term),
            });
            list(entries, lang)
        }),
        Fact::Snapshot(indices) => each(indices, texts, |&index| match index {
            LogIndex::ZERO => texts.no_snapshot().to_owned(),
            _ => texts.snapshot(index),
        }),
        Fact::Value(values) => each(values, texts, |pairs| {
            let values = pairs.iter().map(|(key, is)| match &**is {
                "" => texts.no_value(key),
                _ => format!("{key} = {is}"),
            });
            list(values, lang)
        }),
        Fact::Read { client, is } => {
            let name = clients.get(client.0 as usize).map_or("?", |name| name);
            match &**is {
                "" => texts.read_nothing(name),
                _ => texts.read(name, is),
            }
        }
        Fact::Ops(counts) => operations(*counts, texts),
        Fact::Agree => texts.agree().to_owned(),
        Fact::Members(voters) => texts.members(&several(voters, texts)),
        Fact::CanCommit(true) => texts.can_commit().to_owned(),
        Fact::CanCommit(false) => texts.cannot_commit().to_owned(),
        Fact::Safe => texts.safe().to_owned(),
        Fact::Linearizable(true) => texts.linearizable().to_owned(),
        Fact::Linearizable(false) => texts.not_linearizable().to_owned(),
        Fact::Violates(name) => {
            let property = Property::ALL
                .into_iter()
                .find(|property| property.name() == *name);
            texts.violates(property.map_or(name, |property| property.title(lang)))
        }
    }
}

/// Describes a condition for each group of servers, as in `S1: paused, S2: down`.
fn each<T>(nodes: &ByNode<T>, texts: GoalTexts, describe: impl Fn(&T) -> String) -> String {
    let lang = texts.lang();
    let groups = nodes
        .iter()
        .map(|(who, expected)| labelled(&several(who, texts), &describe(expected), lang));
    list(groups, lang)
}

fn several(nodes: &Selector, texts: GoalTexts) -> String {
    let names = nodes.0.iter().map(|&who| match who {
        NodeWord::One(node) => one(node, texts),
        NodeWord::Followers => texts.followers().to_owned(),
        NodeWord::All => texts.all().to_owned(),
        NodeWord::Region(name) => texts.all_in(name),
    });
    list(names, texts.lang())
}

fn one(node: NodeSelector, texts: GoalTexts) -> String {
    match node {
        NodeSelector::Node(id) => id.to_string(),
        NodeSelector::Leader => texts.the_leader().to_owned(),
        NodeSelector::Follower => texts.a_follower().to_owned(),
    }
}

fn role(role: ExpectedRole, lang: Lang) -> String {
    match role {
        ExpectedRole::Follower => say!(lang, "follower"),
        ExpectedRole::PreCandidate => say!(lang, "pre-candidate"),
        ExpectedRole::Candidate => say!(lang, "candidate"),
        ExpectedRole::Leader => say!(lang, "leader"),
        ExpectedRole::Learner => say!(lang, "learner"),
        ExpectedRole::Down => say!(lang, "down"),
        ExpectedRole::Paused => say!(lang, "paused"),
    }
}

fn operations(counts: OpCounts, texts: GoalTexts) -> String {
    let counts = [
        counts.ok.map(|count| texts.succeeded(count)),
        counts.failed.map(|count| texts.failed(count)),
        counts.unknown.map(|count| texts.unanswered(count)),
        counts.pending.map(|count| texts.waiting(count)),
    ];
    list(counts.into_iter().flatten(), texts.lang())
}
