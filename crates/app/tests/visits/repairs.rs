//! A student steps through the repair of the logs, and sees the AppendEntries of each step.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::session::act::Act;
use flotilla_decision::{LogRepair, RepairStep};
use flotilla_raft::{LogIndex, Term};
use flotilla_text::i18n::Lang;

use crate::browser::{Tab, node, project_file};
use crate::controls::{step, world};

/// The steps of repairs at which *Step* stops in Figure 7.
fn repairs_of_figure_7() -> Vec<LogRepair> {
    let mut tab = Tab::new();
    let text = project_file("examples/scenarios/figure_7.toml");
    tab.drop_file("figure_7.toml", &text);
    tab.act(Act::Halt);

    let mut repairs = Vec::new();
    for _ in 0..20 {
        step(&mut tab);
        let session = tab.app.session();
        let Some(repair) = session.decision_mark().and_then(|mark| mark.repair) else {
            continue;
        };

        let world = world(&tab);
        let log = world.server(repair.follower).unwrap().log();
        let matches = log.covers(repair.prev_log_index, repair.prev_log_term);
        match repair.step {
            RepairStep::Rejection => assert!(!matches),
            RepairStep::Deletion { .. } => assert!(matches),
            RepairStep::NextTry { rejected } => assert!(repair.prev_log_index < rejected),
        }
        repairs.push(repair);
    }
    repairs
}

#[test]
fn each_step_of_a_repair_has_its_message() {
    let repairs = repairs_of_figure_7();
    assert!(repairs.iter().all(|repair| repair.leader == node(1)));

    let is_try = |repair: &LogRepair| matches!(repair.step, RepairStep::NextTry { .. });
    let next_try = repairs.iter().find(|repair| is_try(repair)).unwrap();
    assert!(next_try.comparisons().is_empty());

    let mut rejections = repairs.iter();
    let rejection = rejections.find(|repair| repair.step == RepairStep::Rejection);
    let rejection = rejection.unwrap();
    assert_eq!(rejection.comparisons(), [(rejection.prev_log_index, false)]);
    assert_eq!(rejection.entry(rejection.prev_log_index), None);
    assert_eq!(rejection.entry(LogIndex(11)).unwrap().term, Term(8));

    // Follower (e) of the paper has two more entries of term 4 than the leader.
    let of_e = repairs.iter().rfind(|repair| repair.follower == node(6));
    assert_eq!(
        of_e.unwrap().comparisons(),
        [(LogIndex(5), true), (LogIndex(6), false)]
    );
}

#[test]
fn proof_of_a_reply_ends_on_that_reply() {
    for (level, seed) in (1..=3).flat_map(|level| (1..=12).map(move |seed| (level, seed))) {
        let address = format!("proof/reply/practice/append-{level}-{seed}");
        let mut tab = Tab::open(&Rc::default(), &address);
        while tab.app.session().is_playing() {
            tab.send(Msg::Tick(0.5));
        }

        let claim = tab.app.exam().proof.as_ref().unwrap().claim.clone();
        let (follower, _) = claim.split_once(' ').unwrap();
        let headline = tab.app.session().view().narration.say(Lang::English);
        assert!(headline.starts_with(follower), "{address}: {headline}");
    }
}
