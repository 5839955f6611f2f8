//! Solves challenges with the controls of their screen, and makes new ones.

use flotilla_app::composer::HomeworkUse;
use flotilla_app::exam::ExamMsg;
use flotilla_app::learn::{CardMsg, ChallengeResult, LearnMsg, LessonState};
use flotilla_app::route::{CardRoute, Route};
use flotilla_app::session::act::Act;
use flotilla_app::{Msg, ReachMsg};
use flotilla_course::challenge::{DeadEnd, achieved_any, action_count};
use flotilla_course::{CHALLENGES, RULE_CHALLENGES};
use flotilla_explain::Run;
use flotilla_explain::narration::Sentence;
use flotilla_explain::wording::Line;
use flotilla_grading::grade_link;
use flotilla_raft::{LogIndex, Term, Time};
use flotilla_rules::{RuleSet, RuleVerdict};
use flotilla_simulator::check::Guarantee;
use flotilla_simulator::scenario::lesson::Task;
use flotilla_simulator::scenario::{
    Fact, InFlight, NodeSelector, Selector, Step, Verb, parse, verb_name,
};
use flotilla_simulator::sim::{Config, LegEnd};
use flotilla_timeline::share::decode;

use crate::browser::{Tab, node};
use crate::progress_files::import;

fn open(lesson: &str, card: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(Msg::Go(Route::Card(CardRoute::of_course(lesson, card))));
    assert_eq!(reading(&tab).card().id, card);
    tab
}

fn reading(tab: &Tab) -> LessonState {
    tab.app
        .learn()
        .shown_card()
        .expect("a card is open")
        .clone()
}

fn run(tab: &Tab) -> Run {
    tab.app
        .session()
        .timeline(|timeline| timeline.run().clone())
}

fn press(tab: &mut Tab, msg: CardMsg) {
    tab.send(Msg::Learn(LearnMsg::Card(msg)));
}

fn watch(tab: &mut Tab) {
    while tab.app.session().is_playing() {
        tab.send(Msg::Tick(0.1));
    }
}

fn step(tab: &mut Tab, times: usize) {
    for _ in 0..times {
        tab.act(Act::Step);
        watch(tab);
    }
}

fn time_out(tab: &mut Tab, server: u8) {
    tab.act(Act::Do(Verb::Timeout(node(server).into())));
}

/// The one press that does the verb. It fails if the stage does not show that control.
fn control(tab: &Tab, verb: &Verb) -> Act {
    let scene = tab.app.session().scene(None);
    let only = |servers: &Selector| {
        assert_eq!(servers.0.len(), 1, "{verb}");
        servers.named().next().unwrap()
    };
    match verb {
        Verb::Unplug(server) | Verb::Restart(server) => Act::Click(only(server)),
        Verb::Timeout(server) if scene.servers[only(server).index()].offers_timeout => {
            Act::Do(verb.clone())
        }
        &Verb::Request {
            node: Some(NodeSelector::Node(id)),
            ..
        } if scene.servers[id.index()].offers_write => Act::WriteTo(id),
        Verb::Drop(named) | Verb::Deliver(named) | Verb::Duplicate(named) | Verb::Hold(named) => {
            let ends =
                [&named.from, &named.to].map(|end| LegEnd::Node(only(end.as_ref().unwrap())));
            let mut flights = scene
                .flights
                .iter()
                .filter(|flight| flight.kind == named.kind && [flight.from, flight.to] == ends);
            let flight = flights.nth(named.nth.map_or(0, |nth| nth.get() as usize - 1));
            Act::DoToMessage(flight.expect("the message is in flight").id, verb.clone())
        }
        Verb::Cut(_) | Verb::Isolate(_) | Verb::Partition(_) | Verb::Heal(_) => {
            Act::Do(verb.clone())
        }
        _ => panic!("the screen does not offer: {verb}"),
    }
}

/// The solution that teaches, and then the shortest one if that is another.
fn solutions(reading: &LessonState) -> Vec<Vec<Step>> {
    let card = reading.card();
    let Task::Do { solution, .. } = &card.task else {
        panic!("{} is no task", card.id);
    };
    let mut all = vec![solution.clone(), card.shortest.clone()];
    all.retain(|steps| !steps.is_empty());
    all
}

fn result(tab: &Tab) -> ChallengeResult {
    tab.app.learn().progress.of_challenge(&reading(tab).key())
}

fn solve(tab: &mut Tab) {
    let shortest = solutions(&reading(tab)).pop().unwrap();
    assert_eq!(reading(tab).fewest, Some(shortest.len()));
    take(tab, &shortest);
}

fn take(tab: &mut Tab, solution: &[Step]) {
    let reading = reading(tab);
    let id = &reading.card().id;
    assert_eq!(run(tab).failures(), [], "{id}");
    for action in solution {
        while run(tab).world().now() < reading.run.at.at + action.at.since(Time::ZERO) {
            assert!(tab.app.session().is_solving(), "{id} needs fewer actions");
            step(tab, 1);
        }
        tab.act(control(tab, &action.verb));
        assert_eq!(dead_end(tab), None, "{id}");
    }
    step(tab, 12);
    assert!(tab.app.session().has_reached_goal(), "{id}");
    assert_eq!(action_count(&run(tab)), solution.len(), "{id}");
}

fn dead_end(tab: &Tab) -> Option<DeadEnd> {
    DeadEnd::find(&run(tab))
}

fn show_solution(tab: &mut Tab) {
    press(tab, CardMsg::GoOn);
    assert!(!tab.app.session().has_reached_goal());
    step(tab, 600);
    assert!(tab.app.session().has_reached_goal());
}

#[test]
fn each_solution_works_with_the_controls_of_the_screen() {
    for lesson in [&CHALLENGES, &RULE_CHALLENGES] {
        for card in lesson.asked {
            let mut tab = open(lesson.id, card);
            assert!(!reading(&tab).run.may.allows("crash"), "{card}");
            show_solution(&mut tab);
            assert_eq!(result(&tab), ChallengeResult::Watched);
            assert_eq!(tab.app.learn().progress.tally(lesson), (0, 0));

            for solution in solutions(&reading(&tab)) {
                press(&mut tab, CardMsg::StartAgain);
                take(&mut tab, &solution);
                assert_eq!(result(&tab), ChallengeResult::Solved(solution.len()));
            }
        }
    }
}

#[test]
fn a_record_outlasts_a_longer_solution_and_a_reload() {
    let mut tab = Tab::new();
    import(&mut tab, "challenges/lose-a-write done\n");
    tab.follow("lesson/challenges/lose-a-write");
    show_solution(&mut tab);
    assert_eq!(result(&tab), ChallengeResult::Done);

    for solution in solutions(&reading(&tab)).iter().rev() {
        press(&mut tab, CardMsg::StartAgain);
        take(&mut tab, solution);
    }
    tab.reload();
    assert_eq!(result(&tab), ChallengeResult::Solved(3));
}

#[test]
fn an_unknown_challenge_leads_to_the_map() {
    let mut tab = Tab::open(&Default::default(), "lesson/challenges/figure-9");
    assert_eq!(tab.address(), "challenges");
    assert!(tab.app.learn().is_unknown_challenge);
    tab.visit("lesson/challenges");
    assert_eq!(reading(&tab).place, 0);
    tab.visit("challenges");
    assert!(!tab.app.learn().is_unknown_challenge);
}

fn steps(toml: &str) -> Vec<Step> {
    parse(&format!("title = 't'\nstep = [{toml}]"))
        .unwrap()
        .steps
}

#[test]
fn no_solution_of_a_level_solves_another() {
    let levels = Vec::from_iter(
        RULE_CHALLENGES
            .asked
            .iter()
            .map(|card| reading(&open(RULE_CHALLENGES.id, card))),
    );
    let mut shared = Vec::new();
    for source in &levels {
        for solution in solutions(source) {
            for level in &levels {
                let mut run = level.opening().clone();
                // A reader skips an action that the level does not offer.
                for action in &solution {
                    run.run_to(level.run.at.at + action.at.since(Time::ZERO));
                    if level.run.may.allows(verb_name(&action.verb, &[])) {
                        let _ = run.add_step(action.verb.clone());
                    }
                }
                if achieved_any(&mut run, level.card()) != (level.place == source.place) {
                    shared.push((source.key(), solution.len(), level.key()));
                }
            }
        }
    }
    assert_eq!(shared, []);
}

#[test]
fn any_servers_can_split_the_vote_or_lead() {
    for first in 1..=4 {
        for second in (1..=4).filter(|&other| other != first) {
            let voter = (1..=4).find(|id| ![first, second].contains(id)).unwrap();
            let split = format!(
                "{{ timeout = 'S{first}' }}, {{ timeout = 'S{second}' }}, {{ deliver = {{ kind = 'RequestVote', from = 'S{second}', to = 'S{voter}' }} }}"
            );
            take(&mut open(CHALLENGES.id, "split-the-vote"), &steps(&split));
        }
    }
    let without_s1 = "{ timeout = 'S2' }, { after = '20ms', partition = [['S2'], ['S1', 'S3', 'S4', 'S5']] }, { timeout = 'S5' }";
    take(&mut open(CHALLENGES.id, "two-leaders"), &steps(without_s1));
}

#[test]
fn a_term_or_a_vote_puts_the_goal_out_of_reach() {
    let mut tab = open(CHALLENGES.id, "split-the-vote");
    time_out(&mut tab, 2);
    step(&mut tab, 1);
    assert!(
        matches!(dead_end(&tab), Some(DeadEnd::Voted { candidate, .. }) if candidate == node(2))
    );
    tab.act(Act::LeaveDeadEnd);
    assert_eq!((dead_end(&tab), action_count(&run(&tab))), (None, 1));

    let mut tab = open(CHALLENGES.id, "a-late-vote");
    step(&mut tab, 2);
    assert_eq!(dead_end(&tab), Some(DeadEnd::LeftTerm(node(1), Term(1))));

    press(&mut tab, CardMsg::StartAgain);
    let lose_vote = steps("{ drop = { kind = 'RequestVoteReply', from = 'S2', to = 'S1' } }");
    tab.act(control(&tab, &lose_vote[0].verb));
    assert_eq!(dead_end(&tab), Some(DeadEnd::CannotWin(node(1), Term(1))));
}

#[test]
fn misplaced_keys_of_a_task_are_refused() {
    for (keys, expected) in [
        (
            "goal = [{ leader = 'S1' }, { leader = 'S2' }]",
            "only a challenge can",
        ),
        ("challenge = true\ngoal = []", "table"),
        (
            "challenge = true\ngoal = [{ leader = 'S1' }, { leader = 'S2', for = '1s' }]",
            "time stands still",
        ),
        (
            "challenge = true\ngoal = { leader = 'S1' }\nshortest = [{ timeout = 'S1' }]",
            "with a `solution`",
        ),
        ("goal = { leader = 'S1' }\nreason = 'r'", "only a question"),
    ] {
        let file = format!(
            "title = 't'\n[lesson]\nid = 'l'\n[[lesson.card]]\nid = 'c'\nask = '?'\n{keys}"
        );
        let errors = parse(&file).unwrap_err();
        assert!(errors[0].message.contains(expected), "{errors:?}");
    }
}

#[test]
fn rafts_rule_prevents_the_harm_of_the_same_actions() {
    for card in RULE_CHALLENGES.asked {
        let mut tab = open(RULE_CHALLENGES.id, card);
        let opened = reading(&tab);
        let config = &opened.dealt.config;
        let stored = RuleSet::of(config.raft.policy.changes(), None)
            .unwrap()
            .known()
            .unwrap();
        let RuleVerdict::Unsafe(Guarantee::Property(harm)) = stored.verdict else {
            panic!("{card} violates no property");
        };
        assert_eq!(
            opened.run.goal.as_ref().unwrap().parts(),
            [Fact::Violates(harm.name())]
        );
        solve(&mut tab);
        press(&mut tab, CardMsg::GoOn);
        watch(&mut tab);
        let prevention = reading(&tab).prevention.unwrap();
        let twin = run(&tab);
        assert_eq!(
            twin.world().now(),
            prevention.demonstration.fork.as_ref().expect(card).at
        );
        assert!(twin.world().config().raft.policy.is_correct() && twin.monitor().is_safe());
        assert!(action_count(&twin) > 0, "{card}");
    }
}

#[test]
fn undo_takes_back_each_action_and_forgets_it() {
    let mut tab = open(CHALLENGES.id, "figure-8");
    // More rounds than a timeline has branches.
    for round in 0..40 {
        let server = node(1 + round % 5);
        let mut digests = Vec::new();
        for act in [
            Act::Do(Verb::Timeout(server.into())),
            Act::Step,
            Act::Step,
            Act::WriteTo(server),
            Act::Click(node(1 + (round + 1) % 5)),
            Act::Step,
        ] {
            if act != Act::Step {
                digests.push(run(&tab).world().digest());
            }
            tab.act(act);
            watch(&mut tab);
        }
        assert_eq!(action_count(&run(&tab)), 3);
        while let Some(digest) = digests.pop() {
            tab.act(Act::Undo);
            assert_eq!(run(&tab).world().digest(), digest);
        }
    }
    step(&mut tab, 1);
    assert_eq!(action_count(&run(&tab)), 0);
}

#[test]
fn an_attempt_outlasts_another_challenge_and_a_reload() {
    let mut tab = open(CHALLENGES.id, "figure-8");
    time_out(&mut tab, 1);
    step(&mut tab, 2);
    tab.act(Act::WriteTo(node(1)));
    let place = reading(&tab).place;
    let digest = run(&tab).world().digest();
    tab.send(Msg::Learn(LearnMsg::GoTo(place - 1)));
    assert_eq!(action_count(&run(&tab)), 0);
    tab.send(Msg::Learn(LearnMsg::GoTo(place)));
    assert_eq!(run(&tab).world().digest(), digest);
    time_out(&mut tab, 2);
    tab.reload();
    tab.act(Act::Undo);
    assert_eq!(run(&tab).world().digest(), digest);
    press(&mut tab, CardMsg::StartAgain);
    assert_eq!(action_count(&run(&tab)), 0);
}

#[test]
fn an_old_headline_does_not_return() {
    let mut tab = open(CHALLENGES.id, "an-old-entry");
    time_out(&mut tab, 2);
    step(&mut tab, 9);
    let said = tab.app.session().view().narration.sentence;
    assert!(
        matches!(*said, Sentence::Line(Line::WaitsForOwnTerm(..))),
        "{said}"
    );
}

#[test]
fn a_dead_end_is_named_and_left() {
    let mut tab = open(CHALLENGES.id, "lose-a-write");
    step(&mut tab, 4);
    assert_eq!(
        dead_end(&tab),
        Some(DeadEnd::Committed(node(1), LogIndex(1), Term(1)))
    );
    tab.act(Act::LeaveDeadEnd);
    solve(&mut tab);

    let mut tab = open(CHALLENGES.id, "figure-8");
    time_out(&mut tab, 2);
    time_out(&mut tab, 2);
    step(&mut tab, 1);
    assert_eq!(
        dead_end(&tab),
        Some(DeadEnd::TermIsOver(LogIndex(2), Term(2)))
    );
}

#[test]
fn a_held_message_waits_until_it_is_released() {
    let mut tab = open(CHALLENGES.id, "figure-8");
    time_out(&mut tab, 1);
    let id = tab.app.session().flights()[0].id;
    tab.act(Act::DoToMessage(id, Verb::Hold(InFlight::default())));
    step(&mut tab, 1);
    tab.act(Act::Click(node(1)));
    step(&mut tab, 20);
    let vote = |tab: &Tab| run(tab).world().servers()[1].hard_state().voted_for;
    assert_eq!(vote(&tab), None);
    assert_eq!(
        tab.app.session().flights().len(),
        1,
        "the others have moved on"
    );
    tab.act(Act::DoToMessage(id, Verb::Deliver(InFlight::default())));
    assert_eq!(vote(&tab), Some(node(1)));
}

/// Makes a challenge of the shown logs, and opens its link in another browser.
pub fn hand_out(tab: &mut Tab) -> Result<Tab, String> {
    tab.send(Msg::Reach(ReachMsg::Make));
    tab.app.log_challenge().unwrap().clone()?;
    tab.send(Msg::Reach(ReachMsg::CopyLink));
    Ok(Tab::open(&Default::default(), &tab.clipboard))
}

#[test]
fn a_moment_of_the_lab_becomes_a_challenge() {
    let slow = parse("title = 't'\nnetwork.latency = '2ms..30ms'").unwrap();
    for seed in 1..=10 {
        let mut config = Config::fresh();
        if seed > 5 {
            config.network = slow.config.network;
        }
        let mut tab = Tab::new();
        tab.act(Act::NewRun {
            config: Box::new(config.clone()),
            seed,
        });
        for _ in 0..2 {
            tab.run_for(900);
            let leader = run(&tab).world().leader().unwrap();
            tab.act(Act::WriteTo(leader));
            tab.act(Act::Click(leader));
        }
        tab.run_for(900);
        let mut other = hand_out(&mut tab).unwrap();
        assert_eq!(reading(&other).dealt.config, config);
        assert!(reading(&other).run.may.allows("unplug"));
        show_solution(&mut other);

        // Although the latencies differ, no message passes unseen.
        press(&mut other, CardMsg::StartAgain);
        time_out(&mut other, 1);
        let mut seen = std::collections::BTreeSet::new();
        for _ in 0..30 {
            seen.extend(other.app.session().flights().iter().map(|flight| flight.id));
            assert_eq!(seen.len() as u64, run(&other).world().messages_sent());
            step(&mut other, 1);
        }
    }
}

#[test]
fn logs_that_need_another_action_make_no_link() {
    let mut tab = Tab::new();
    assert!(
        hand_out(&mut tab)
            .err()
            .unwrap()
            .contains("nothing to reach")
    );
    tab.run_for(900);
    tab.act(Act::AddServer);
    tab.run_for(900);
    assert!(
        hand_out(&mut tab)
            .err()
            .unwrap()
            .contains("does not offer: add S6")
    );
}

#[test]
fn logs_of_an_exam_become_homework_without_a_solution() {
    let mut tab = Tab::new();
    tab.send(Msg::Exam(ExamMsg::Ask(flotilla_exam::FIGURE_8.into())));
    let mut reader = hand_out(&mut tab).unwrap();
    assert!(reading(&reader).run.may.allows("unplug"));
    show_solution(&mut reader);

    tab.send(Msg::Exam(ExamMsg::Ask("S1: 2\nS2: 2\nS3: 2".into())));
    tab.send(Msg::Reach(ReachMsg::Make));
    tab.send(Msg::Reach(ReachMsg::SetAsHomework));
    tab.send(Msg::UseHomework(HomeworkUse::CopyLink));
    let assignment = decode(&tab.clipboard).unwrap().branches.remove(0);
    assert!(
        !assignment
            .lesson
            .as_ref()
            .unwrap()
            .text
            .contains("solution")
    );
    let mut student = Tab::open(&Default::default(), &tab.clipboard);
    let is_met = |student: &mut Tab| {
        press(student, CardMsg::HandIn("A".into()));
        grade_link(&assignment, &decode(&student.clipboard).unwrap()).unwrap()[0].is_met()
    };
    time_out(&mut student, 3);
    time_out(&mut student, 3);
    step(&mut student, 2);
    student.reload();
    assert!(!student.app.session().is_playing() && !is_met(&mut student));
    student.act(Act::WriteTo(node(3)));
    step(&mut student, 4);
    assert!(is_met(&mut student));
}

#[test]
fn challenge_with_partitions_lets_the_reader_isolate_a_server() {
    let mut tab = open(CHALLENGES.id, "two-leaders");
    tab.act(Act::Do(Verb::Isolate(node(1).into())));
    tab.act(Act::Do(Verb::Timeout(node(3).into())));
    step(&mut tab, 2);
    assert!(tab.app.session().has_reached_goal());
}
