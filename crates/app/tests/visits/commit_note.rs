//! The observer's sentence above the logs: when it shows, and that it is never false.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_app::session::act::Act;
use flotilla_app::session::view::CommitNote;
use flotilla_explain::Run;
use flotilla_explain::facts::CommitFact;
use flotilla_raft::{Entry, LogIndex, NodeSet, Payload, Policy, RuleChange, Term};
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};
use flotilla_text::i18n::Lang;
use test_support::{Random, at_millis, file, names, scenario, seeds};

use crate::browser::{Tab, project_file};

fn said(run: &Run) -> Option<String> {
    CommitNote::of(run).map(|note| note.say(Lang::English))
}

const WRITE: &str = "title = 'T'\nnetwork = { latency = '10ms' }\nstep = [
    { timeout = 'S1' }, { at = '500ms', request = { put = 'x', value = '1', node = 'S1' } }, { at = '900ms', crash = 'all' }]";

#[test]
fn sentence_follows_the_knowledge_of_a_write() {
    let mut run = Run::of(scenario(WRITE));
    run.run_to(at_millis(490));
    let mut sentences = vec![said(&run)];
    while run.advance(at_millis(950)) != Advance::Idle {
        sentences.push(said(&run));
    }
    sentences.dedup();

    let sentences = Vec::from_iter(sentences.iter().map(Option::as_deref));
    assert_eq!(
        sentences[..4],
        [
            None,
            Some("x=1 is committed. No server knows it now."),
            Some("x=1 is committed. Only S1 knows it now."),
            None,
        ]
    );
    let all_down = "x=1 is committed, like all entries before it. No server knows it now.";
    assert_eq!(sentences.last(), Some(&Some(all_down)));
}

#[test]
fn command_that_stands_twice_is_named_by_its_index() {
    let mut run = Run::of(scenario("title = 'T'\nstep = [{ timeout = 'S1' },
        { at = '300ms', put = { key = 'x', value = '1' } }, { at = '500ms', put = { key = 'x', value = '1' } },
        { at = '900ms', crash = 'all' }]"));
    run.run_to(at_millis(950));
    assert!(said(&run).unwrap().starts_with("Entry 3 is committed"));
}

#[test]
fn figure_8_has_a_majority_but_no_commit() {
    let figure = project_file("course/figures/overwritten.toml");
    let mut run = Run::of(scenario(
        &figure[figure.find("title =").unwrap()..figure.find("[lesson]").unwrap()],
    ));
    run.run_to(at_millis(425));
    assert_eq!(
        said(&run).unwrap(),
        "x=2 is on 3 of 5, but not committed: it had no majority in its own term."
    );
}

#[test]
fn nothing_is_said_about_the_unknown_past_of_given_logs() {
    let logs = "[{ id = 'S1', term = 3, log = [2] }, { id = 'S2', term = 3, log = [2] }, { id = 'S3', term = 3 }]";
    assert_eq!(
        said(&Run::of(scenario(&format!(
            "title = 'T'\nnodes = 3\nnode = {logs}"
        )))),
        None
    );
}

#[test]
fn sentence_waits_until_time_stands() {
    let mut tab = Tab::new();
    tab.drop_file("run.toml", WRITE);
    tab.act(Act::Halt);
    let session = tab.app.session().clone();
    while session.view().committed < LogIndex(2) {
        tab.act(Act::NextEvent);
    }
    assert!(session.view().commit_note.is_some());

    tab.act(Act::Play);
    assert_eq!(session.view().commit_note, None);
}

/// Each sentence of a run, until this many milliseconds.
fn sentences_until(mut run: Run, millis: u64) -> BTreeSet<String> {
    let mut sentences = BTreeSet::new();
    while run.advance(at_millis(millis)) != Advance::Idle {
        sentences.extend(said(&run));
    }
    sentences
}

#[test]
fn first_election_has_no_sentence() {
    assert_eq!(
        sentences_until(Run::of(scenario(WRITE)), 490),
        BTreeSet::new()
    );
}

#[test]
fn sentence_passes_over_a_no_op_to_a_given_entry() {
    let logs =
        "[{ id = 'S1', term = 2, log = [1] }, { id = 'S2', term = 2 }, { id = 'S3', term = 2 }]";
    let run = Run::of(scenario(&format!(
        "title = 'T'\nnodes = 3\nnode = {logs}\nstep = [{{ timeout = 'S1' }}]"
    )));
    let sentences = sentences_until(run, 300);
    assert!(sentences.contains("Entry 1 is committed. Only S1 knows it now."));
    assert!(sentences.iter().all(|words| words.starts_with("Entry 1 ")));
}

#[test]
fn sentence_is_about_the_newest_late_majority() {
    let mut run = Run::of(scenario("title = 'T'\nraft.no_op = false\nnode = [
        { id = 'S1', term = 2, log = [1, 1] }, { id = 'S2', term = 2 }, { id = 'S3', term = 2 }, { id = 'S4', term = 2 },
        { id = 'S5', term = 2, log = [1] }]\nstep = [{ crash = 'S5' }, { timeout = 'S1' }]"));
    run.run_to(at_millis(500));
    assert_eq!(
        said(&run).unwrap(),
        "Entry 2 is on 4 of 5, but not committed: it had no majority in its own term."
    );
}

#[test]
fn open_question_hides_the_sentence() {
    let card = "lesson/stored-committed-applied/nobody-knows-what-is-committed";
    let tab = Tab::open(&Default::default(), card);
    let session = tab.app.session();
    let fact = session.timeline(|timeline| said(timeline.run()));
    assert!(fact.unwrap().starts_with("x=2 is committed"));
    assert_eq!(session.view().commit_note, None);
}

#[test]
fn under_a_load_the_sentence_shows_only_in_a_pause() {
    let mut tab = Tab::new();
    tab.drop_file(
        "run.toml",
        &project_file("tests/data/screen/steady-load.toml"),
    );
    tab.run_for(400);
    tab.act(Act::Play);
    let session = tab.app.session().clone();

    let mut had_fact = false;
    for _ in 0..400 {
        session.tick(0.05);
        assert_eq!(session.view().commit_note, None);
        had_fact |= session.timeline(|timeline| said(timeline.run()).is_some());
    }
    assert!(had_fact);

    tab.act(Act::Halt);
    let is_shown = (0..200).any(|_| {
        tab.act(Act::NextEvent);
        session.view().commit_note.is_some()
    });
    assert!(is_shown);
}

/// An entry, with the servers that have had it on their disks.
struct EntryCopies {
    entry: Entry<SharedCommand>,
    ever: NodeSet,
    /// The servers that received it while they were in its term, even if their disks have not written it.
    received_in_own_term: NodeSet,
    is_committed: bool,
}

/// Applies the paper's definition of "committed" to every log after every event.
#[derive(Default)]
struct CommitOracle(BTreeMap<(LogIndex, Term), Vec<EntryCopies>>);

impl CommitOracle {
    fn of(&mut self, index: LogIndex, entry: &Entry<SharedCommand>) -> &mut EntryCopies {
        let alike = self.0.entry((index, entry.term)).or_default();
        if alike.iter().all(|copies| copies.entry != *entry) {
            alike.push(EntryCopies {
                entry: entry.clone(),
                ever: NodeSet::EMPTY,
                received_in_own_term: NodeSet::EMPTY,
                is_committed: false,
            });
        }
        alike
            .iter_mut()
            .find(|copies| copies.entry == *entry)
            .unwrap()
    }

    fn observe(&mut self, world: &World, server: &Server) {
        let log = server.log();
        let policy = world.config().raft.policy;
        let members = world
            .configuration_of(server)
            .with_quorums_of(policy)
            .for_commits();
        let mut is_committed = false;
        for index in (log.first_index().0..=log.last_index().0)
            .rev()
            .map(LogIndex)
        {
            let entry = log.get(index).unwrap();
            let copies = self.of(index, entry);
            if entry.term == server.hard_state().current_term {
                copies.received_in_own_term.insert(server.id());
            }
            if index <= server.durable_index() {
                copies.ever.insert(server.id());
            }
            let in_own_term = copies.ever.intersection(copies.received_in_own_term);
            is_committed |= members.is_quorum(in_own_term);
            copies.is_committed |= is_committed;
        }
    }

    fn check(&mut self, note: &CommitNote, world: &World) -> bool {
        let index = note.index;
        let servers = world.servers().iter();
        let holders = servers.clone().filter(|server| {
            server
                .log()
                .get(index)
                .is_some_and(|entry| entry.term == note.term)
        });
        let knowing = servers
            .clone()
            .filter(|server| server.commit_index().max(server.log().base().0) >= index);
        let knowing = NodeSet::from_iter(knowing.map(Server::id));
        let mut is_committed = |server: &Server, last: LogIndex| {
            let entry = server.log().get(last);
            entry.is_none_or(|entry| self.of(last, entry).is_committed)
        };

        match note.fact {
            CommitFact::NobodyKnows { nor_of_previous } => {
                let first = if nor_of_previous { 1 } else { index.0 };
                let has_all =
                    |server| (first..=index.0).all(|index| is_committed(server, LogIndex(index)));
                knowing.is_empty() && holders.clone().any(has_all)
            }
            CommitFact::OnlyOneKnows(id) => {
                knowing == id.into()
                    && holders
                        .clone()
                        .any(|server| server.id() == id && is_committed(server, index))
            }
            CommitFact::LateMajority { stored, voters } => {
                let on_disk = holders
                    .clone()
                    .filter(|server| index <= server.durable_index());
                let on_disk = NodeSet::from_iter(on_disk.map(Server::id));
                let counts = |server: &Server| {
                    let members = world.configuration_of(server);
                    !members.is_joint()
                        && (
                            on_disk.intersection(members.voters()).len(),
                            members.voters().len(),
                        ) == (stored, voters)
                };
                let has_term_ended = servers
                    .clone()
                    .any(|server| server.hard_state().current_term > note.term);
                2 * stored > voters
                    && has_term_ended
                    && holders.clone().any(counts)
                    && holders.clone().all(|server| !is_committed(server, index))
            }
        }
    }
}

/// Checks the sentence after each of the first events. Returns the kinds of sentences that it has seen.
fn check_run(mut run: Run, name: &str) -> BTreeSet<&'static str> {
    const EVENTS_MAX: u64 = 3_000;
    let mut oracle = CommitOracle::default();
    let mut seen = BTreeSet::new();
    while run.world().events() < EVENTS_MAX && run.advance(at_millis(8_000)) != Advance::Idle {
        let world = run.world();
        for server in world.servers() {
            oracle.observe(world, server);
        }

        if let Some(note) = CommitNote::of(&run) {
            assert!(
                oracle.check(&note, world),
                "{name}, event {}: {note:?}",
                world.events()
            );
            let entries = world
                .servers()
                .iter()
                .filter_map(|server| server.log().get(note.index));
            let mut noted = entries.filter(|entry| entry.term == note.term);
            assert!(
                noted.any(|entry| matches!(entry.payload, Payload::Command(_))),
                "{name}: {note:?}"
            );
            seen.insert(match note.fact {
                CommitFact::NobodyKnows { .. } => "nobody knows",
                CommitFact::OnlyOneKnows(_) => "one knows",
                CommitFact::LateMajority { .. } => "late majority",
            });
        }
    }
    seen
}

/// Leaders change often, and send their entries one by one. So entries reach their majorities late.
fn stormy(seed: u64) -> Scenario {
    let random = &mut Random(seed);
    let mut steps = Vec::new();
    for step in 1..=40 {
        let server = 1 + random.below(5);
        let verb = match random.below(14) {
            0..=4 => format!("request = {{ put = 'x', value = '{step}', node = 'leader' }}"),
            5 | 6 => format!("timeout = 'S{server}'"),
            7 => "crash = 'leader'".to_owned(),
            8 => "restart = 'all'".to_owned(),
            9 => "isolate = 'leader'".to_owned(),
            10 | 11 => "heal = true".to_owned(),
            12 if seed.is_multiple_of(3) => format!("members = ['S{server}', 'S6', 'S7']"),
            12 if seed % 3 == 1 => format!("remove = 'S{server}'"),
            _ if seed.is_multiple_of(7) => format!("wipe = 'S{server}'"),
            _ => format!("snapshot = 'S{server}'"),
        };
        steps.push(format!(
            "{{ at = '{}ms', {verb} }}",
            70 * step + random.below(60)
        ));
    }

    let text = format!(
        "title = 'T'\nseed = {seed}\nuntil = '4s'\ndisk.sync = '1ms..20ms'\nnetwork.loss = 0.1
         raft = {{ max_batch = 1, no_op = {}, snapshot_keeps = {} }}\nstep = [{{ timeout = 'S1' }}, {}]",
        seed % 4 < 2,
        seed % 5,
        steps.join(", ")
    );
    (*scenario(&text)).clone()
}

#[test]
fn sentence_is_true_in_stormy_runs_under_any_rules() {
    let changes = Vec::from_iter(RuleChange::every());
    let mut seen = BTreeSet::new();
    for seed in 0..seeds(600) {
        let mut script = stormy(seed);
        if seed % 2 == 1 {
            script.config.raft.policy =
                Policy::default().with(changes[seed as usize / 2 % changes.len()]);
        }
        let name = format!("seed {seed}, {:?}", script.config.raft.policy);
        seen.extend(check_run(Run::of(script), &name));
    }
    assert_eq!(seen.len(), 3, "{seen:?}");
}

#[test]
fn sentence_is_true_in_the_examples() {
    for name in names("").into_iter().chain(names("wrong-rules")) {
        // The oracle does not know the past of given logs.
        let script = file(&name);
        if script.config.start.iter().all(|start| start.log.is_empty()) {
            check_run(Run::of(script), &name);
        }
    }
}
