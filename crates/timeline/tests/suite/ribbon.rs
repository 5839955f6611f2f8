//! Tests what the ribbon draws: who leads, and the requests and faults.

use flotilla_explain::Run;
use flotilla_timeline::{IncidentKind, MemberChange, ServerFault, Timeline};
use test_support::{FOREVER, at_millis, s, scenario};

const PARTITION: &str = r#"
title = "An old leader behind a cut"
nodes = 3
until = "1s"
step = [
    { at = "10ms", timeout = "S1" },
    { at = "100ms", put = { key = "x", value = "1", node = "S1" } },
    { at = "200ms", partition = [["S1"], ["S2", "S3"]] },
    { at = "210ms", timeout = "S2" },
    { at = "300ms", get = { key = "x", node = "S2" } },
    { at = "500ms", heal = true },
    { at = "700ms", pause = "S2" },
    { at = "710ms", resume = "S2" },
    { at = "990ms", crash = "S2" },
]
"#;

fn played(text: &str) -> Timeline {
    let mut timeline = Timeline::new(Run::new(scenario(text), 1));
    timeline.play(FOREVER, usize::MAX, &mut |_| {});
    timeline
}

#[test]
fn old_leader_is_outdated_until_it_hears_of_the_new_term() {
    let spans = played(PARTITION).branch().leader_spans();
    let [old, new] = spans[..] else {
        panic!("{spans:?}");
    };

    assert_eq!(old.outdated, Some(new.from));
    assert!(old.until > Some(at_millis(500)) && old.until < Some(at_millis(700)));
    assert_eq!((new.outdated, new.until), (None, Some(at_millis(990))));
}

#[test]
fn water_lasts_from_cut_to_heal_and_faults_rank_first() {
    let timeline = played(PARTITION);
    let incidents = timeline.branch().incidents().iter();
    let seen = Vec::from_iter(incidents.map(|one| (one.at, one.kind.rank(), one.is_cut)));

    let wanted = [
        (100, 1, false),
        (200, 0, true),
        (300, 2, true),
        (500, 0, false),
        (700, 0, false),
        (710, 0, false),
        (990, 0, false),
    ];
    assert_eq!(
        seen,
        wanted.map(|(at, rank, is_cut)| (at_millis(at), rank, is_cut))
    );
}

#[test]
fn random_faults_are_incidents() {
    let timeline = played("title = \"T\"\nuntil = \"20s\"\nstep = [{ chaos = {} }]");
    let mut incidents = timeline.branch().incidents().iter();
    assert!(incidents.any(|one| matches!(one.kind, IncidentKind::Server(ServerFault::Crash, _))));
}

#[test]
fn retry_and_changes_of_members_are_incidents() {
    let timeline = played(
        "title = 'T'\nnodes = 3\nuntil = '3s'\nstep = [{ timeout = 'S1' }, { at = '500ms', lose_reply = 'S1' },
         { request = { put = 'x', value = '1', beside = 'S1' } }, { at = '1s', retry = 1 },
         { at = '1500ms', add = 'S4' }, { at = '2s', remove = 'S2' }]",
    );
    let incidents = timeline.branch().incidents().iter();
    let kinds = Vec::from_iter(incidents.map(|one| one.kind.clone()));

    let [
        IncidentKind::LoseReply,
        IncidentKind::Request(write),
        later @ ..,
    ] = &kinds[..]
    else {
        panic!("{kinds:?}");
    };
    let wanted = [
        IncidentKind::Retry(write.clone()),
        IncidentKind::Members(MemberChange::Add, s(4).into()),
        IncidentKind::Members(MemberChange::MakeVoter, s(4).into()),
        IncidentKind::Members(MemberChange::Remove, s(2).into()),
    ];
    assert_eq!(later, wanted);
}
