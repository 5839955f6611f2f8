//! The proxy has a body, and the headline tells its search.

use flotilla_app::session::Session;
use flotilla_app::session::view::{ProxyActivity, SceneProxy};
use flotilla_simulator::sim::{ClientFinding, LegEnd};
use itertools::Itertools;
use test_support::{Random, seeds};

use crate::browser::node;
use crate::rest::{headline, lab, skip, step, world};
use crate::waiting::lab_of_address;

const FRAME: f64 = 0.02;
const WRITE: &str = "request = { put = 'x', value = '1' }";
const READ: &str = "request = { get = 'x' }";

/// S3 leads, and has saved one write.
fn three() -> Session {
    let session = lab_of_address("lab/three");
    skip(&session, 500);
    step(&session, WRITE);
    skip(&session, 100);
    session
}

fn proxy(session: &Session) -> Option<SceneProxy> {
    session.scene(None).proxy().copied()
}

/// Each frame's headline and proxy, until no request is open.
fn film(session: &Session) -> Vec<(String, SceneProxy)> {
    let mut frames = Vec::new();
    while world(session).tally().pending > 0 {
        frames.push((headline(session), proxy(session).unwrap()));
        session.tick(FRAME);
        assert!(frames.len() < 3_000, "{:?}", frames.last());
    }
    frames
}

#[test]
fn headline_and_picture_tell_the_search_for_a_new_leader() {
    let session = three();
    step(&session, "crash = 'S3'");
    step(&session, WRITE);
    let frames = film(&session);

    let headlines = frames.iter().map(|(words, _)| words.as_str()).dedup();
    assert_eq!(
        Vec::from_iter(headlines.filter(|words| words.contains("proxy"))),
        [
            "Client A writes x=1. The proxy tries S3.",
            "The proxy finds S3 down, so it tries S1.",
            "S1 names S3, but the proxy has just tried S3 in vain, and pauses.",
            "S2 knew no leader, so the proxy pauses.",
            "The proxy finds S3 down, so it tries S1.",
            "S1 points the proxy to S2.",
            "S2 tells the proxy that x=1 is saved, and the proxy tells the client.",
        ]
    );

    let [s1, s2, s3] = [1, 2, 3].map(node);
    let stale_hint = Some(ClientFinding::UselessHint { by: s1, leader: s3 });
    let no_hint = Some(ClientFinding::NoHint(s2));
    let hint = Some(ClientFinding::Hint { by: s1, leader: s2 });
    let states = frames
        .iter()
        .map(|(_, proxy)| (proxy.activity, proxy.setback));
    assert_eq!(
        Vec::from_iter(states.dedup()),
        [
            (ProxyActivity::Tries(s3), None),
            (ProxyActivity::Tries(s1), Some(ClientFinding::Down(s3))),
            (ProxyActivity::Pauses, stale_hint),
            (ProxyActivity::Tries(s2), stale_hint),
            (ProxyActivity::Pauses, no_hint),
            (ProxyActivity::Tries(s3), no_hint),
            (ProxyActivity::Tries(s1), Some(ClientFinding::Down(s3))),
            (ProxyActivity::Tries(s2), hint),
            (ProxyActivity::Waits(s2), hint),
            (ProxyActivity::Waits(s2), None),
        ]
    );
    assert_eq!(
        proxy(&session).unwrap().activity,
        ProxyActivity::Presumes(s2)
    );
}

#[test]
fn proxy_is_there_from_the_start_or_comes_with_a_load() {
    let untouched = proxy(&lab_of_address("lab/three")).unwrap();
    assert!(untouched.serves_first_client);
    assert_eq!(untouched.activity, ProxyActivity::Ready);

    let session = lab();
    assert_eq!(proxy(&session), None);
    step(&session, "load = {}");
    skip(&session, 500);
    let loaded = proxy(&session).unwrap();
    assert!(!loaded.serves_first_client);
    assert_eq!(loaded.activity, ProxyActivity::Presumes(node(3)));
}

/// The proxy of a load reaches every server, and client A does not. One box cannot do both.
#[test]
fn cut_takes_the_client_from_the_proxy_of_a_load() {
    let session = three();
    step(&session, "load = {}");
    skip(&session, 200);
    assert!(proxy(&session).unwrap().serves_first_client);

    step(&session, "isolate = 'S3'");
    assert!(!proxy(&session).unwrap().serves_first_client);
}

#[test]
fn proxy_names_the_server_with_which_it_talks() {
    let verbs = [
        WRITE,
        READ,
        "crash = 'S#'",
        "restart = 'all'",
        "isolate = 'S#'",
        "heal = true",
    ];
    let mut flights = 0;
    for seed in 0..seeds(100) {
        let mut random = Random(seed);
        let session = three();
        for _ in 0..10 {
            let verb = verbs[random.below(verbs.len() as u64) as usize];
            // Some of these are impossible at the time.
            crate::timers::step(
                &session,
                &verb.replace('#', &(1 + random.below(3)).to_string()),
            );

            for _ in 0..40 {
                skip(&session, 4);
                let world = world(&session);
                let client = world.lab_clients().next().unwrap();
                let newest = client.open_requests().last();
                let legs = Vec::from_iter(world.legs().filter(|leg| Some(leg.operation) == newest));
                let expected = match legs.iter().find(|leg| leg.has_result()).or(legs.last()) {
                    Some(leg) if leg.has_result() => ProxyActivity::Waits(leg.server().unwrap()),
                    Some(leg) if let LegEnd::Node(to) = leg.to => ProxyActivity::Tries(to),
                    _ => continue,
                };

                flights += 1;
                assert_eq!(proxy(&session).unwrap().activity, expected, "seed {seed}");
            }
        }
    }
    assert!(flights > 10);
}
