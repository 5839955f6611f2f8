//! A link that goes down and up by itself.

use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_simulator::scenario::{BareRun, parse};
use flotilla_simulator::sim::Happening;
use test_support::{at_millis, run, s, watch};

/// From 1 s on, the link between the leader S1 and S2 is down for 100 ms, and then up for 100 ms.
fn intermittent_and(steps: &str) -> BareRun {
    run(&format!(
        "title = 'T'\nnodes = 3\nuntil = '3s'\nstep = [{{ timeout = 'S1' }},
         {{ at = '1s', intermittent = {{ between = ['S1', 'S2'], period = '200ms' }} }}, {steps}]"
    ))
}

/// The times in ms at which the link from S1 to S2 stopped or began to carry messages.
fn turns(mut run: BareRun) -> Vec<u64> {
    let mut turns = Vec::new();
    let mut carried = true;
    watch(&mut run, at_millis(1_650), |world| {
        let carries = world.carries(s(1), s(2));
        assert_eq!(carries, world.carries(s(2), s(1)));
        if std::mem::replace(&mut carried, carries) != carries {
            turns.push(world.now().0 / 1_000);
        }
    });
    turns
}

#[test]
fn link_turns_twice_in_each_period() {
    assert_eq!(
        turns(intermittent_and("")),
        [1_000, 1_100, 1_200, 1_300, 1_400, 1_500, 1_600]
    );
}

#[test]
fn messages_pass_only_while_the_link_is_up() {
    let mut run = intermittent_and("");
    run.run_to(at_millis(1_000));
    let mut arrivals = Vec::new();
    watch(&mut run, at_millis(3_000), |world| {
        if let Some(Happening::Delivered(head)) = world.happenings().first()
            && (head.from, head.to) == (s(1), s(2))
        {
            arrivals.push(world.now().0 / 1_000 % 200);
        }
    });
    assert!(arrivals.len() > 10);
    assert!(arrivals.iter().all(|&millis| millis >= 100), "{arrivals:?}");
}

#[test]
fn heal_and_cut_end_it_in_either_phase() {
    let link = "{ between = ['S1', 'S2'] }";
    for (step, expected) in [
        ("at = '1050ms', heal = true".to_owned(), &[1_000, 1_050][..]),
        (format!("at = '1150ms', heal = {link}"), &[1_000, 1_100]),
        (format!("at = '1050ms', cut = {link}"), &[1_000]),
        (
            "at = '1150ms', isolate = 'S2'".to_owned(),
            &[1_000, 1_100, 1_150],
        ),
    ] {
        assert_eq!(
            turns(intermittent_and(&format!("{{ {step} }}"))),
            expected,
            "{step}"
        );
    }
}

#[test]
fn new_period_replaces_the_old_one() {
    let step = "{ at = '1150ms', intermittent = { between = ['S1', 'S2'], period = '800ms' } }";
    assert_eq!(turns(intermittent_and(step)), [1_000, 1_100, 1_150, 1_550]);
}

#[test]
fn link_does_not_come_up_across_a_partition() {
    let step = "{ at = '1050ms', partition = [['S1', 'S3'], ['S2']] }";
    assert_eq!(turns(intermittent_and(step)), [1_000]);
}

#[test]
fn task_allows_it_only_by_name() {
    assert!(!AllowedVerbs::Not(vec!["crash"]).allows("intermittent"));
    assert!(!AllowedVerbs::Only(vec!["cut", "heal"]).allows("intermittent"));
    assert!(AllowedVerbs::Only(vec!["intermittent"]).allows("intermittent"));
}

#[test]
fn wrong_period_gets_an_error_with_its_line() {
    for (period, message) in [
        ("", "period"),
        (", period = '0ms'", "make it 1 ms or longer"),
    ] {
        let step = format!("intermittent = {{ between = ['S1', 'S2']{period} }}");
        let errors = parse(&format!("title = 'T'\n[[step]]\n{step}")).unwrap_err();
        assert_eq!(errors[0].line, 3);
        assert!(errors[0].message.contains(message), "{errors:?}");
    }
}
