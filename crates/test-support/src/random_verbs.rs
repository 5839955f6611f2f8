//! Draws the steps of random runs from templates.

use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::World;

use crate::{Random, scenario};

/// `$V` is often the leader, `$A` is any server, `$D` one that is down or paused, `$R` an open request, and `#` a fresh number.
pub const USUAL_VERBS: &[&str] = &[
    "request = { put = 'x', value = '#' }",
    "request = { put = 'x', value = '#' }",
    "request = { put = 'x', value = '#', node = '$V' }",
    "request = { get = 'x', node = '$V' }",
    "put = { key = 'x', value = '#' }",
    "unplug = '$V'",
    "restart = '$D'",
    "restart = 'all'",
    "resume = '$D'",
    "isolate = '$V'",
    "heal = true",
    "heal = true",
    "timeout = '$A'",
    "retry = $R",
];

pub const OTHER_VERBS: &[&str] = &[
    "request = { get = 'x' }",
    "request = { delete = 'x' }",
    "request = { cas = 'x', expect = '1', value = '#' }",
    "get = { key = 'x' }",
    "delete = { key = 'x', node = '$V' }",
    "cas = { key = 'x', expect = '1', value = '#' }",
    "auto_retry = true",
    "manual_timeouts = true",
    "manual_timeouts = false",
    "crash = '$V'",
    "crash = 'followers'",
    "wipe = '$D'",
    "pause = '$V'",
    "transfer = '$A'",
    "snapshot = '$V'",
    "add = 'S6'",
    "add_learner = 'S7'",
    "remove = '$V'",
    "members = ['S1', 'S4', 'S6']",
    "partition = [['S1', 'S2'], ['S3']]",
    "cut = { from = 'followers', to = 'leader' }",
    "cut = { from = 'leader', to = 'follower' }",
    "heal = { between = ['S1', 'S2'] }",
    "drop = { nth = 1 }",
    "drop = { nth = 2 }",
    "deliver = { nth = 1 }",
    "duplicate = {}",
    "delay = { by = '200ms' }",
    "hold = {}",
    "link = { from = 'leader', to = 'followers', latency = '120ms' }",
    "network = { loss = 0.4 }",
    "network = { loss = 0.0 }",
    "node = { id = '$V', disk_hangs = true }",
    "node = { id = 'followers', sync = '200ms' }",
    "node = { id = 'all', reset = true }",
    "clock = { node = '$V', rate = 0.2 }",
    "clock = { node = '$A', rate = 5.0 }",
    "proxy = { reads = 'followers' }",
    "load = { rate = 20 }",
    "stop = 'load'",
    "chaos = {}",
    "stop = 'chaos'",
];

pub fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[random.below(choices.len() as u64) as usize]
}

/// Replaces each `<a|b|c>` by one of its alternatives.
pub fn choose(random: &mut Random, template: &str) -> String {
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('<') {
        let (alternatives, after) = after.split_once('>').expect("the choice ends");
        text += before;
        text += pick(random, &Vec::from_iter(alternatives.split('|')));
        rest = after;
    }
    text + rest
}

/// Picks a group and one of its templates, and fills that in.
pub fn draw(random: &mut Random, groups: &[&[&str]], world: &World, number: u64) -> String {
    let any = world.servers()[random.below(world.servers().len() as u64) as usize].id();
    let victim = pick(random, &[any, world.leader().unwrap_or(any)]);
    let stopped = world
        .servers()
        .iter()
        .find(|server| !server.is_up() || server.is_paused());

    let group = pick(random, groups);
    let template = pick(random, group);
    choose(random, template)
        .replace("$A", &any.to_string())
        .replace("$V", &victim.to_string())
        .replace("$D", &stopped.map_or(any, |server| server.id()).to_string())
        .replace("$R", &world.open_requests().next().unwrap_or(1).to_string())
        .replace('#', &number.to_string())
}

/// A file numbers its clients as it names them, so the first steps name c1, c2 and c3.
pub fn verb_of(text: &str) -> Verb {
    let script = scenario(&format!(
        "title = 'T'\nnodes = 7\nstep = [
            {{ get = {{ key = 'x', client = 'c1' }} }},
            {{ get = {{ key = 'x', client = 'c2' }} }},
            {{ get = {{ key = 'x', client = 'c3' }} }},
            {{ at = '1ms', {text} }},
        ]
        region = [
            {{ name = 'A', nodes = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7'], latency = {{ B = '1ms', C = '1ms' }} }},
            {{ name = 'B', nodes = [], latency.C = '1ms' }},
            {{ name = 'C', nodes = [] }},
        ]"
    ));
    script.steps[3].verb.clone()
}
