//! What a phone keeps in sight above an answer.

use flotilla_app::session::view::{Evidence, repeated_logs};
use flotilla_raft::NodeSet;

use crate::timers::{lab, skip, step};

#[test]
fn ring_stays_for_an_election_and_the_logs_for_a_write() {
    let session = lab("");
    let evidence = || session.evidence(&session.view().narration);
    assert_eq!(evidence(), Evidence::Ring);

    assert!(step(&session, "request = { put = 'x', value = '1' }"));
    skip(&session, 500);
    assert!(matches!(evidence(), Evidence::Logs(_)));
}

#[test]
fn only_rows_that_repeat_another_fold() {
    let session = lab("nodes = 9");
    let logs = session.view().logs;
    let leader = logs.iter().find(|log| log.leads).unwrap().id;
    let mut followers = logs
        .iter()
        .rev()
        .map(|log| log.id)
        .filter(|&id| id != leader);
    let [behind, asked] = [(); 2].map(|()| followers.next().unwrap());

    assert!(step(&session, &format!("isolate = '{behind}'")));
    assert!(step(&session, "request = { put = 'x', value = '1' }"));
    skip(&session, 120);
    let logs = session.view().logs;

    assert_eq!(repeated_logs(&logs, asked.into(), 5).len(), 4);
    let kept = NodeSet::first(9).difference(repeated_logs(&logs, asked.into(), 0));
    assert_eq!(kept, NodeSet::from_iter([leader, behind, asked]));
}
