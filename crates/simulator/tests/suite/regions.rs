//! A cluster whose servers and clients stand in regions.

use flotilla_raft::Span;
use flotilla_simulator::scenario::{BareRun, parse, write};
use flotilla_simulator::sim::{Server, SpanRange, World};
use test_support::{at_millis, run, s};

/// S1 leads. Only the ways between regions, and the millisecond inside one, take time.
fn text(more: &str) -> String {
    format!(
        "title = 'T'\nuntil = '5s'\nnetwork.latency = '1ms'\nproxy.latency = '0ms'
         raft = {{ heartbeat = '100ms', election_timeout = '10s..20s' }}
         region = [
             {{ name = 'Virginia', nodes = ['S1', 'S2'], latency = {{ Oregon = '35ms', 'St. Kilda' = '42ms' }} }},
             {{ name = 'Oregon', nodes = ['S3', 'S4'], latency = {{ 'St. Kilda' = '65ms', Virginia = '35ms' }} }},
             {{ name = 'St. Kilda', nodes = ['S5'] }},
         ]
         {more}"
    )
}

fn after(steps: &str, clients: &str) -> BareRun {
    let steps = format!("step = [{{ timeout = 'S1' }}, {steps}]\nclient = [{clients}]");
    let mut run = run(&text(&steps));
    run.run_to(at_millis(5_000));
    run
}

fn latency(world: &World, from: u8, to: u8) -> u64 {
    world.link(s(from), s(to)).latency.high().0 / 1_000
}

fn waits(run: &BareRun) -> Vec<u64> {
    let records = run.world().operations().iter();
    Vec::from_iter(records.map(|record| record.waited().unwrap().0 / 1_000))
}

#[test]
fn network_holds_inside_a_region_and_a_link_overrides_both() {
    let run = after(
        "{ network = { latency = '5ms' } },
         { link = { from = 'S1', to = 'Oregon', latency = '90ms' } },
         { link = { from = 'S1', to = 'S4', reset = true } }",
        "",
    );
    let links = [(1, 2), (1, 3), (3, 1), (1, 4), (5, 2), (4, 5)];
    let latencies = links.map(|(from, to)| latency(run.world(), from, to));
    assert_eq!(latencies, [5, 90, 35, 35, 42, 65]);
}

#[test]
fn name_means_the_servers_to_which_the_verb_applies() {
    let up = |steps| {
        let run = after(steps, "");
        assert_eq!(run.failures(), []);
        let servers = run.world().servers().iter();
        Vec::from_iter(servers.map(Server::is_up))
    };
    let crashes = "{ at = '1s', crash = ['S3', 'S5'] }, { crash = 'Oregon' }";
    assert_eq!(up(crashes), [true, true, false, false, false]);
    let restart = "{ at = '1s', crash = ['S3', 'S5'] }, { restart = 'Oregon' }";
    assert_eq!(up(restart), [true, true, true, true, false]);
}

#[test]
fn client_pays_for_the_way_from_its_region() {
    let run = after(
        "{ at = '1s', put = { key = 'x', value = '1' } },
         { at = '2s', put = { key = 'x', value = '2', client = 'west' } },
         { at = '3s', put = { key = 'x', value = '3', client = 'wired' } },
         { at = '4s', request = { put = 'x', value = '4', node = 'S1' } }",
        "{ name = 'west', region = 'Oregon' },
         { name = 'wired', region = 'Oregon', latency = { Virginia = '9ms', S1 = '5ms' } }",
    );
    assert_eq!(waits(&run), [70, 35 + 70 + 35, 5 + 70 + 5, 70]);
}

#[test]
fn client_follows_a_changed_line_but_no_single_link() {
    let run = after(
        "{ at = '1s', link = { between = ['S3', 'S1'], latency = '90ms' } },
         { put = { key = 'x', value = '1', client = 'west' } },
         { at = '2s', link = { from = 'Oregon', to = 'Virginia', latency = '200ms' } },
         { at = '3s', put = { key = 'x', value = '2', client = 'west' } }",
        "{ name = 'west', region = 'Oregon' }",
    );
    assert_eq!(waits(&run), [35 + 70 + 35, 200 + 84 + 35]);
}

#[test]
fn client_stands_in_the_first_region_by_default() {
    let run = after(
        "{ at = '500ms', transfer = 'S5' },
         { at = '2s', request = { put = 'x', value = '1' } }",
        "",
    );
    assert_eq!(waits(&run), [42 + 84 + 42]);
}

#[test]
fn load_waits_for_the_way_from_its_region() {
    let load =
        "{ at = '1s', load = { region = 'St. Kilda', rate = 2, writes = 1.0, until = '4s' } }";
    let waits = waits(&after(load, ""));
    assert_eq!(waits.iter().min(), Some(&(42 + 70 + 42)), "{waits:?}");
}

#[test]
fn added_servers_join_the_smallest_region() {
    let run = after("{ at = '1s', add = 'S6' }, { at = '3s', add = 'S7' }", "");
    let world = run.world();
    assert_eq!([latency(world, 6, 5), latency(world, 6, 1)], [1, 42]);
    assert_eq!([latency(world, 7, 1), latency(world, 7, 6)], [1, 42]);
}

#[test]
fn region_may_list_a_later_server_or_none() {
    let scenario = parse(
        "title = 'T'\nnodes = 2\nregion = [
             { name = 'Office', nodes = [], latency = { A = '90ms', B = '80ms' } },
             { name = 'A', nodes = ['S1', 'S2', 'S3'], latency.B = '20ms' },
             { name = 'B', nodes = ['S4'] },
         ]",
    );
    let config = scenario.unwrap().config;
    let region = |number| config.regions.of(s(number)).unwrap().to_string();
    assert_eq!(config.nodes.len(), 2);
    assert_eq!([3, 4, 5].map(region), ["A", "B", "B"]);
    assert_eq!(
        config.slowest_latency(),
        SpanRange::exactly(Span::from_millis(20))
    );
}

#[test]
fn regions_round_trip() {
    let scenario = parse(&text(
        "client = [{ name = 'b', region = 'St. Kilda' }, { name = 'a', latency.Oregon = '3ms' }]
         step = [
             { partition = ['Oregon', ['St. Kilda', 'S1']] },
             { load = { region = 'Oregon' } },
             { expect = { roles = { 'St. Kilda' = 'follower' } } },
         ]",
    ));
    let scenario = scenario.unwrap();
    let again = parse(&write(&scenario)).unwrap();
    assert_eq!(again.without_lines(), scenario.without_lines());
}
