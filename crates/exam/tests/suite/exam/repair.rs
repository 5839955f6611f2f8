//! The steps of a repair, which come from the core, against the rules of the paper.

use flotilla_exam::proof::{Repair, RepairStep, can_run};
use flotilla_exam::{Exercise, ExerciseId, FIGURE_7, Kind};
use flotilla_raft::{LogIndex, Term};
use flotilla_simulator::scenario::write;
use flotilla_text::i18n::Lang;
use test_support::{run, s};

use super::read;

/// Figure 2. The first message of a leader is a heartbeat.
fn by_figure_2(leader: &[Term], follower: &[Term]) -> Vec<RepairStep> {
    let mut steps = Vec::new();
    for previous in (0..=leader.len()).rev() {
        let success = follower.starts_with(&leader[..previous]);
        let changes = success && previous < leader.len();
        steps.push(RepairStep {
            prev_log_index: LogIndex(previous as u64),
            prev_log_term: leader[..previous].last().copied().unwrap_or_default(),
            entries: leader[previous..].to_vec(),
            success,
            next_index: LogIndex(if success { leader.len() + 1 } else { previous } as u64),
            log: if changes { leader } else { follower }.to_vec(),
        });
        if success {
            break;
        }
    }
    steps
}

#[test]
fn steps_follow_figure_2() {
    let exercise = |seed| {
        Exercise::new(ExerciseId {
            kind: Kind::Electable,
            level: 2,
            seed,
        })
        .logs
    };
    let mut repairs = 0;
    for logs in (0..8)
        .map(exercise)
        .filter(can_run)
        .chain([read(FIGURE_7), read("1 1 / - / 1 1")])
    {
        let pairs = logs
            .order()
            .iter()
            .flat_map(|&leader| logs.order().iter().map(move |&follower| (leader, follower)));
        for (leader, follower) in pairs {
            if let Ok(repair) = Repair::of(&logs, leader, follower, false, Lang::English) {
                assert_eq!(
                    repair.steps,
                    by_figure_2(logs.log(leader), logs.log(follower)),
                    "{logs:?}\n{leader} {follower}"
                );
                repairs += 1;
            }
        }
    }
    assert!(repairs > 50, "{repairs}");
}

#[test]
fn shortcut_skips_terms_and_its_run_can_be_saved() {
    for (has_shortcut, expected) in [(true, &[10, 6, 3][..]), (false, &[10, 9, 8, 7, 6, 5, 4, 3])] {
        let repair = Repair::of(&read(FIGURE_7), s(1), s(7), has_shortcut, Lang::English)
            .expect("S1 can win");
        assert_eq!(
            Vec::from_iter(repair.steps.iter().map(|it| it.prev_log_index.0)),
            expected
        );
        let mut saved = run(&write(&repair.scenario));
        saved.run_to_end();
        assert!(saved.is_ok(), "{:?}", saved.failures());
    }
}
