//! The stage draws who can reach whom.

use flotilla_app::session::Session;
use flotilla_app::session::view::{LinkChoice, Passage};
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::sim::{Action, Happening, Heal, World};
use itertools::Itertools;
use test_support::{Random, seeds};

use crate::browser::node;
use crate::rest::{headline, lab, opened, skip, watch, world};

fn step(session: &Session, verb: &str) {
    assert!(crate::timers::step(session, verb), "{verb}");
}

fn cluster(servers: u64) -> Session {
    let session = opened(&format!("title = 'T'\nnodes = {servers}\nuntil = '600s'"));
    skip(&session, 1_000);
    session
}

fn drawn(session: &Session) -> Vec<String> {
    let links = session.scene(None).drawn_links().links;
    let words = links.iter().map(|link| {
        let (one, other) = link.ends;
        match link.passage() {
            Passage::Both => format!("{one}-{other}"),
            Passage::OneWay(from, to) => format!("{from}>{to}"),
            Passage::Neither => format!("{one}x{other}"),
        }
    });
    words.collect()
}

#[test]
fn links_appear_once_one_differs() {
    let session = cluster(3);
    assert_eq!(drawn(&session), [""; 0]);

    step(
        &session,
        "link = { between = ['S1', 'S2'], latency = '60ms' }",
    );
    assert_eq!(drawn(&session), ["S1-S2", "S1-S3", "S2-S3"]);
    step(&session, "cut = { from = 'S3', to = 'S1' }");
    step(&session, "link = { between = ['S2', 'S3'], loss = 1.0 }");
    assert_eq!(drawn(&session), ["S1-S2", "S1>S3", "S2xS3"]);
}

#[test]
fn clean_partition_is_only_a_river() {
    let session = cluster(5);
    step(&session, "partition = [['S1', 'S2'], ['S3', 'S4', 'S5']]");
    assert_eq!(drawn(&session), [""; 0]);

    step(&session, "cut = { between = ['S3', 'S5'] }");
    assert_eq!(drawn(&session), ["S1-S2", "S3-S4", "S3xS5", "S4-S5"]);
}

#[test]
fn large_cluster_has_only_the_rarer_kind() {
    let session = cluster(8);
    let choice = || session.scene(None).drawn_links().choice;
    step(&session, "cut = { between = ['S2', 'S5'] }");
    assert_eq!(
        (drawn(&session), choice()),
        (vec!["S2xS5".to_owned()], Some(LinkChoice::Cut))
    );

    let spokes = "['S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8']";
    step(
        &session,
        &format!("cut = {{ between = [{spokes}, {spokes}] }}"),
    );
    assert_eq!(choice(), Some(LinkChoice::Working));
    assert_eq!(
        drawn(&session),
        Vec::from_iter((2..=8).map(|spoke| format!("S1-S{spoke}")))
    );
}

#[test]
fn intermittent_link_stays_drawn_and_tells_its_turns() {
    let session = lab();
    step(
        &session,
        "intermittent = { between = ['S1', 'S2'], period = '200ms' }",
    );
    assert_eq!(
        headline(&session),
        "The network is intermittent at S1 ↔ S2: down for 100 ms, then up for as long, and so on."
    );
    assert_eq!(drawn(&session)[0], "S1xS2");

    skip(&session, 100);
    assert_eq!(
        headline(&session),
        "Messages get through again at S1 ↔ S2, but only for 100 ms."
    );
    assert_eq!(drawn(&session)[0], "S1-S2");

    step(&session, "heal = true");
    watch(&session, 10);
    assert_eq!(drawn(&session), [""; 0]);
}

fn random_step(random: &mut Random, servers: u64) -> String {
    let from = 1 + random.below(servers);
    let to = 1 + (from + random.below(servers - 1)) % servers;
    let link = match random.below(2) {
        0 => format!("between = ['S{from}', 'S{to}']"),
        _ => format!("from = 'S{from}', to = 'S{to}'"),
    };
    match random.below(9) {
        0..=2 => format!("cut = {{ {link} }}"),
        3 => format!("heal = {{ {link} }}"),
        4 => format!("intermittent = {{ {link}, period = '130ms' }}"),
        5 => format!("link = {{ {link}, loss = 1.0 }}"),
        6 => format!("link = {{ {link}, latency = '20ms' }}"),
        7 => format!("isolate = 'S{from}'"),
        _ => "heal = true".to_owned(),
    }
}

/// Makes the sender ask for votes in a copy of the world, and looks whether its request arrives. The link must not turn meanwhile.
fn carries_message(world: &World, from: NodeId, to: NodeId) -> bool {
    let mut world = world.clone();
    if let Some(state) = world.intermittence(from, to) {
        let link = vec![(from, to)];
        let is_free = !state.is_down && world.carries(from, to);
        let kept = if is_free {
            Action::Heal(Heal::Links(link))
        } else {
            Action::Cut(link)
        };
        world.act(kept).unwrap();
    }
    for action in [
        Action::Crash(from),
        Action::Restart(from),
        Action::Timeout(from),
    ] {
        world.act(action).unwrap();
    }

    let end = world.now() + Span::from_millis(40);
    while world.next_time().is_some_and(|next| next <= end) {
        world.step();
        if let Some(Happening::Delivered(head)) = world.happenings().first()
            && (head.from, head.to) == (from, to)
        {
            return true;
        }
    }
    false
}

#[test]
fn solid_lines_carry_messages_and_cut_links_do_not() {
    for seed in 0..seeds(100) {
        let mut random = Random(seed);
        let servers = 2 + random.below(8);
        let session = cluster(servers);
        for _ in 0..12 {
            step(&session, &random_step(&mut random, servers));
            // Messages that have left before a link became lossy still arrive.
            skip(&session, 25 + random.below(100));

            let world = world(&session);
            let scene = session.scene(None);
            let links = scene.drawn_links().links;
            let mut solid = Vec::new();
            for link in &links {
                let (one, other) = link.ends;
                match link.passage() {
                    Passage::Both => solid.extend([(one, other), (other, one)]),
                    Passage::OneWay(from, to) => solid.push((from, to)),
                    Passage::Neither => {}
                }
            }
            if links.is_empty() {
                for server in &scene.servers {
                    solid.extend(server.followers.iter().map(|to| (server.node.id, to)));
                }
            }

            let all = (1..=servers as u8).map(node);
            for [from, to] in all.array_combinations().flat_map(|[a, b]| [[a, b], [b, a]]) {
                let is_drawn = links
                    .iter()
                    .any(|link| link.ends == (from.min(to), from.max(to)));
                let is_complete = !links.is_empty() && servers <= 7;
                let is_solid = solid.contains(&(from, to));
                if is_drawn || is_complete || is_solid {
                    assert_eq!(
                        carries_message(&world, from, to),
                        is_solid,
                        "seed {seed}: {from} to {to}"
                    );
                }
            }
        }
    }
}
