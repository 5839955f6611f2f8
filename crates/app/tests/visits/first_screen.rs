//! The first headline says what the servers are for, and promises only what the cluster keeps.

use flotilla_app::session::view::NODES_MAX;
use flotilla_text::i18n::Lang;

use crate::rest::{first_visit, opened};
use crate::timers::{paused_at, skip, step};

#[test]
fn opening_frames_the_first_election_and_ends_with_the_first_action() {
    let session = first_visit();
    let mut shown = Vec::new();
    for _ in 0..600 {
        let opening = session.view().opening;
        shown.push(opening.map(|opening| opening.ending(Lang::English)));
        session.tick(0.05);
    }
    shown.dedup();

    let [before, after] = [
        "Raft is how they agree.",
        "Raft is how they agree. S3 leads.",
    ];
    assert_eq!(shown, [Some(before.into()), None, Some(after.into())]);

    assert!(step(&session, "crash = 'S1'"));
    assert!(step(&session, "restart = 'S1'"));
    skip(&session, 1_000);
    let view = session.view();
    assert_eq!((view.opening, view.is_untouched), (None, false));
}

#[test]
fn cluster_survives_as_many_crashes_as_its_opening_says_and_no_more() {
    for servers in 1..=NODES_MAX {
        let settings = format!("nodes = {servers}");
        let opening = paused_at(&settings, 2_000).view().opening;
        let promise = opening.expect(&settings).promise(Lang::English);
        let mut numbers = ["one", "two", "three", "four"].into_iter();
        let promised = numbers.position(|number| promise.contains(&format!("even if {number} ")));
        let promised = promised.map_or(0, |position| position + 1);

        for crashes in [promised, promised + 1] {
            let session = paused_at(&settings, 2_000);
            for server in 1..=crashes {
                assert!(step(&session, &format!("crash = 'S{server}'")));
            }
            let before = session.view().committed;
            skip(&session, 2_000);
            step(&session, "request = { put = 'x', value = '1' }");
            skip(&session, 2_000);
            let commits = session.view().committed > before;
            assert_eq!(commits, crashes == promised, "{promise} with {crashes}");
        }
    }
}

#[test]
fn changed_rule_gets_no_promise() {
    let plain = "title = 'T'\nuntil = '60s'";
    assert!(opened(plain).view().opening.is_some());
    let changed = opened(&format!("{plain}\nraft.mutant = 'forget-vote'"));
    assert_eq!(changed.view().opening, None);
}
