//! The marks on the logs: what a crash would take, and which entries are lost.

use flotilla_app::Msg;
use flotilla_app::rules::RulesUse;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{LogView, RequestFlaw};
use flotilla_explain::Run;
use flotilla_raft::{LogIndex, RuleChange, Term};
use flotilla_rules::RuleSet;
use flotilla_simulator::scenario::parse;
use flotilla_simulator::sim::kv::Response;
use flotilla_simulator::sim::{Config, Outcome};

use crate::browser::{Tab, node};

fn opened(scenario: &str, millis: u64) -> Tab {
    let mut tab = Tab::new();
    tab.drop_file("run.toml", &format!("title = 'T'\n{scenario}"));
    tab.run_for(millis);
    tab
}

fn step(tab: &mut Tab, verb: &str) {
    let scenario = parse(&format!("title = 'T'\n[[step]]\n{verb}")).unwrap();
    tab.act(Act::Do(scenario.steps[0].verb.clone()));
}

fn log(tab: &Tab, number: usize) -> LogView {
    tab.app.session().view().logs[number - 1].clone()
}

const HUNG_DISK: &str =
    "step = [{ at = '1s', node = { id = 'S2', disk_hangs = true } }, { crash = 'leader' }]";

#[test]
fn crash_takes_exactly_what_is_hatched() {
    let mut tab = opened(HUNG_DISK, 1_600);
    let before = log(&tab, 2);
    assert_eq!(before.older_term(), Some(Term(1)));
    assert_eq!(before.older_vote(), Some(Some(node(3))));
    assert!(before.has_unwritten_entries());

    step(&mut tab, "crash = 'S2'");
    let after = log(&tab, 2);
    assert_eq!(after.hard_state, before.durable_state);
    assert_eq!(after.log.last_index(), before.durable);
    assert_eq!((after.older_term(), after.older_vote()), (None, None));
}

#[test]
fn nothing_is_hatched_if_a_crash_loses_nothing() {
    let tab = opened(&format!("disk.lose_unsynced = false\n{HUNG_DISK}"), 1_600);
    let log = log(&tab, 2);
    assert_eq!(log.hard_state.current_term, Term(2));
    assert_eq!((log.older_term(), log.older_vote()), (None, None));
    assert!(!log.has_unwritten_entries());
}

#[test]
fn all_entries_after_a_lost_one_are_red() {
    let mut tab = opened("", 600);
    step(&mut tab, "isolate = 'S3'");
    for value in [1, 2] {
        step(
            &mut tab,
            &format!("request = {{ put = 'x', value = '{value}', beside = 'S3' }}"),
        );
    }
    tab.run_for(1_000);

    let committed = tab.app.session().view().committed;
    let old_leader = log(&tab, 3);
    assert_eq!(committed, LogIndex(2));
    assert_eq!(old_leader.held_up_to(committed), LogIndex(1));
    assert_eq!(log(&tab, 1).held_up_to(committed), committed);
    assert_eq!(old_leader.differing, 2..3);
    assert_eq!(old_leader.conflicting, 2..4);
    assert_eq!(old_leader.first_overwritten, Some(LogIndex(2)));
}

#[test]
fn entry_will_be_overwritten_once_its_rival_is_committed() {
    const RIVALS: &str =
        "network.latency = '10ms'\nstep = [{ timeout = 'S1' }, { at = '200ms', isolate = 'S1' },
        { put = { key = 'x', value = '1', node = 'S1' } }, { at = '230ms', timeout = 'S2' }]";

    for (rule, is_certain) in [("", true), ("raft.mutant = 'forget-vote'", false)] {
        // S2 has just won, and nobody else has its no-op.
        let mut tab = opened(&format!("{rule}\n{RIVALS}"), 256);
        assert_eq!(log(&tab, 1).conflicting, 2..3);
        assert_eq!(log(&tab, 1).first_overwritten, None);

        tab.run_for(50);
        let first = is_certain.then_some(LogIndex(2));
        assert_eq!(log(&tab, 1).first_overwritten, first);
        assert_eq!(log(&tab, 2).first_overwritten, None);
    }
}

#[test]
fn row_holds_only_the_committed_entries_of_its_log() {
    let tab = opened(
        "step = [{ timeout = 'S1' }, { at = '300ms', crash = 'S2' }, { put = { key = 'x', value = '1' } }]",
        600,
    );
    let committed = tab.app.session().view().committed;
    assert_eq!(log(&tab, 1).held_up_to(committed), LogIndex(2));
    assert_eq!(log(&tab, 2).held_up_to(committed), LogIndex(1));

    // S2 has crashed with an empty store.
    assert!(log(&tab, 1).has_writes_up_to(committed));
    assert!(!log(&tab, 2).has_writes_up_to(committed));
}

#[test]
fn crashed_row_lists_only_what_a_restart_keeps() {
    for rule in [
        "",
        "raft.mutant = 'forget-vote'",
        "raft.mutant = 'forget-term'",
    ] {
        // S2 votes in a later term than that of its last entry.
        let steps =
            "{ timeout = 'S1' }, { at = '300ms', timeout = 'S2' }, { at = '301ms', crash = 'S2' }";
        let mut tab = opened(&format!("{rule}\nstep = [{steps}]"), 302);
        let down = log(&tab, 2);
        step(&mut tab, "restart = 'S2'");

        let before = down.hard_state;
        let after = log(&tab, 2).hard_state;
        assert_eq!(
            down.keeps_term,
            after.current_term == before.current_term,
            "{rule}"
        );
        assert_eq!(
            down.keeps_vote,
            after.voted_for == before.voted_for,
            "{rule}"
        );
    }
}

#[test]
fn saved_picture_hatches_what_the_table_hatches() {
    let tab = opened(HUNG_DISK, 1_600);
    let scene = tab.app.session().scene(None);
    let hatched = scene.servers.iter().flat_map(|server| {
        let chips = server.chips.iter().filter(|chip| chip.is_unwritten);
        chips.map(|chip| (server.node.id, chip.index))
    });
    assert_eq!(Vec::from_iter(hatched), [(node(2), 2)]);
}

#[test]
fn early_reply_loses_a_saved_write_in_the_lab() {
    let mut tab = Tab::open(&Default::default(), "rules/ack-before-fsync");
    tab.send(Msg::UseRules(RulesUse::Try));
    tab.run_for(2_000);

    step(&mut tab, "request = { put = 'x', value = '1' }");
    let request = |tab: &Tab| tab.app.session().view().requests[0].clone();
    for _ in 0..100 {
        if request(&tab).record.outcome == Outcome::Pending {
            tab.run_for(1);
        }
    }
    assert!(matches!(request(&tab).record.outcome, Outcome::Ok(_)));

    step(&mut tab, "crash = 'all'");
    step(&mut tab, "restart = 'all'");
    tab.run_for(3_000);
    assert_eq!(request(&tab).flaw, Some(RequestFlaw::Lost));

    step(&mut tab, "request = { get = 'x' }");
    tab.run_for(1_000);
    let requests = tab.app.session().view().requests.clone();
    let mut outcomes = requests.iter().map(|request| &request.record.outcome);
    assert!(outcomes.any(|outcome| *outcome == Outcome::Ok(Response::Value(None))));
}

#[test]
fn entry_of_a_rival_leader_is_no_copy() {
    let mut tab = Tab::new();
    let scenario = include_str!("../../../../tests/data/why/lookalike-entries.toml");
    tab.drop_file("run.toml", scenario);
    tab.run_for(1_000);

    let isolated = log(&tab, 1);
    assert_eq!(isolated.copies.unwrap().confirmed.counted, node(1).into());
    assert_eq!(isolated.differing, 2..3);
    assert!(log(&tab, 2).differing.is_empty());
}

/// A change's own run also chooses a size, timeouts and latencies, which the user of a lab can steer by hand.
#[test]
fn each_unsafe_change_does_harm_with_the_disks_of_its_lab() {
    for change in RuleChange::every() {
        let rules = RuleSet::from(change);
        let Some(shown) = rules.known().and_then(|known| known.demonstration) else {
            continue;
        };
        let is_safe = |config: Config| {
            let mut script = (*shown.changed.scenario).clone();
            script.config = config;
            let seed = script.seed;
            let mut run = Run::new(script.into(), seed);
            run.run_to_end();
            run.monitor().is_safe()
        };

        let own = shown.changed.scenario.config.clone();
        let lab = rules.lab_config();
        let mut of_lab = own.clone();
        of_lab.disk = lab.disk;
        of_lab.raft.append_once = lab.raft.append_once;
        of_lab.raft.reads = lab.raft.reads;
        of_lab.raft.pre_vote = lab.raft.pre_vote;
        assert_eq!(is_safe(of_lab), is_safe(own), "{change}");
    }
}

#[test]
fn paused_leader_gets_a_hollow_star_once_it_is_replaced() {
    let mut tab = opened("", 600);
    tab.pause_server(3);
    assert!(!log(&tab, 3).is_stranded);

    tab.run_for(1_000);
    assert!(log(&tab, 3).leads && log(&tab, 3).is_stranded);
    assert!(tab.app.session().scene(None).servers[2].is_stranded);
}
