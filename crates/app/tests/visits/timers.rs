//! The race of the election timers: the bars, the drag, and a forecast that comes true.

use std::collections::BTreeSet;
use std::rc::Rc;

use flotilla_app::host::Clock;
use flotilla_app::race::{RaceLine, RaceOutcome, RaceResult, StripSegment};
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{RunningTimer, TimerState};
use flotilla_app::session::{AskedQuestion, DecisionAct, Session, TimerAct, WhyAct};
use flotilla_raft::{NodeId, Rule, Span, Term, Time};
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_simulator::scenario::{AddedStep, Advance, Run, parse, verb_name};
use flotilla_simulator::sim::Happening;
use flotilla_text::i18n::Lang;
use test_support::Random;

use crate::browser::{Tab, node, own_steps};

const fn ms(millis: u64) -> Span {
    Span::from_millis(millis)
}

fn first_visit() -> Session {
    Session::of_free_lab(Clock {
        millis: || 0.0,
        wake: || (),
    })
}

/// A paused lab with these settings, a second after its start.
fn lab(settings: &str) -> Session {
    let session = first_visit();
    let scenario = parse(&format!("title = 'T'\nuntil = '60s'\n{settings}")).unwrap();
    session.act(Act::Open(scenario.into())).unwrap();
    session.act(Act::Halt).unwrap();
    skip(&session, 1_000);
    session
}

/// Takes a step that is written as in a file. Returns `false` if it is impossible.
fn step(session: &Session, verb: &str) -> bool {
    let scenario = parse(&format!("title = 'T'\nnodes = 9\n[[step]]\n{verb}")).unwrap();
    session.act(Act::Do(scenario.steps[0].verb.clone())).is_ok()
}

fn skip(session: &Session, millis: u64) {
    session.run_until(session.moment().at + ms(millis));
}

/// The leader has crashed, and its last heartbeats have arrived.
fn after_crash(settings: &str) -> Session {
    let session = lab(settings);
    assert!(step(&session, "crash = 'leader'"));
    skip(&session, 20);
    session
}

fn timer(session: &Session, act: TimerAct) {
    session.act(Act::Timer(act)).unwrap();
    session.tick(0.0);
}

/// The one that ends first comes first.
fn bars(session: &Session) -> Vec<(NodeId, RunningTimer)> {
    let rows = session.timers(true).rows.into_iter();
    let mut bars = Vec::from_iter(rows.filter_map(|row| match row.state {
        TimerState::Runs(timer) => Some((row.id, timer)),
        _ => None,
    }));
    bars.sort_by_key(|(_, timer)| timer.fires);
    bars
}

fn strip(session: &Session) -> Vec<StripSegment> {
    session.timers(true).grip.unwrap().strip.unwrap()
}

fn result(session: &Session) -> Rc<RaceResult> {
    session.timers(true).result.unwrap()
}

fn forecast(session: &Session) -> String {
    let result = result(session);
    format!("{} {}", result.verdict, result.reason.as_ref().unwrap())
}

fn copy(session: &Session) -> Run {
    session.timeline(|timeline| timeline.run().clone())
}

/// The rules that the servers apply in the next seconds, with their times.
fn coming_rules(session: &Session) -> Vec<(NodeId, Rule, Time)> {
    let mut run = copy(session);
    let until = run.world().now() + ms(4_000);
    let mut rules = Vec::new();
    while run.advance(until) != Advance::Idle {
        for happening in run.world().happenings() {
            if let Happening::Rule(id, rule) = *happening {
                rules.push((id, rule, run.world().now()));
            }
        }
    }
    rules
}

fn next_win(rules: &[(NodeId, Rule, Time)]) -> Option<(NodeId, Term, Time)> {
    rules.iter().find_map(|&(id, rule, at)| match rule {
        Rule::BecomeLeader { term } => Some((id, term, at)),
        _ => None,
    })
}

#[test]
fn first_visit_opens_on_the_race_and_the_shortest_bar_wins() {
    let session = first_visit();
    assert!(session.is_race_on());
    let before = bars(&session);
    assert_eq!(before.len(), 5);
    let axis = session.timers(true).axis;

    skip(&session, 100);
    let ends = |bars: &[(NodeId, RunningTimer)]| Vec::from_iter(bars.iter().map(|bar| bar.1.fires));
    assert_eq!(ends(&bars(&session)), ends(&before));
    assert_eq!(session.timers(true).axis, axis);
    assert_eq!(session.timers(true).result, None, "time does not stand");

    skip(&session, 400);
    assert_eq!(copy(&session).world().leader(), Some(before[0].0));
    assert!(!session.is_race_on());
}

#[test]
fn race_is_on_only_while_a_majority_can_elect() {
    let session = after_crash("");
    assert!(session.is_race_on());

    assert!(step(&session, "load = { rate = 10 }"));
    assert!(!session.is_race_on());
    assert!(step(&session, "stop = 'load'"));
    assert!(session.is_race_on());

    for _ in 0..2 {
        assert!(step(&session, "crash = 'follower'"));
    }
    assert!(!session.is_race_on());
}

#[test]
fn rings_share_one_scale() {
    let session = after_crash("");
    let scene = session.scene(None);
    for (id, timer) in bars(&session) {
        let rest = scene.server(id).unwrap().timer_rest(scene.now).unwrap();
        let left = timer.fires.0 as f64 - scene.now;
        assert!((rest * 300_000.0 - left).abs() < 1.0, "{id}");
    }
}

#[test]
fn drag_into_the_band_splits_the_vote() {
    let session = after_crash("");
    let (last, _) = *bars(&session).last().unwrap();
    timer(&session, TimerAct::Grab(last));
    let mut segments = strip(&session).into_iter();
    let band = segments
        .find(|segment| segment.outcome == RaceOutcome::SplitVote)
        .unwrap();

    // The pointer misses the band, which draws the handle in.
    let lengths = bars(&session).last().unwrap().1.lengths;
    let end = lengths.end_of(band.last + ms(4));
    timer(&session, TimerAct::Drag { end, reach: ms(8) });
    assert_eq!(session.timers(true).grip.unwrap().draft, Some(band.last));
    assert!(forecast(&session).ends_with("would get 2 votes each, and 3 are needed."));
    assert_eq!(own_steps(&session).len(), 1, "a drag is no action yet");

    timer(&session, TimerAct::Release);
    assert_eq!(own_steps(&session).len(), 2);
    let (_, term, _) = next_win(&coming_rules(&session)).unwrap();
    assert!(term > Term(2));

    session.act(Act::Undo).unwrap();
    let (_, term, _) = next_win(&coming_rules(&session)).unwrap();
    assert_eq!(term, Term(2));
}

#[test]
fn chapter_leads_to_a_tie_that_the_reader_can_break() {
    let mut tab = Tab::new();
    tab.follow("lab/race");
    let session = tab.app.session().clone();
    assert!(session.is_race_on());
    assert_eq!(result(&session).outcome, RaceOutcome::SplitVote);

    timer(&session, TimerAct::Grab(node(4)));
    timer(&session, TimerAct::Choose(ms(200)));
    assert_eq!(result(&session).outcome, RaceOutcome::Wins(node(5)));
}

#[test]
fn two_timers_that_end_together_elect_nobody() {
    let session = after_crash("nodes = 3");
    let [(_, first), (second, _)] = bars(&session)[..] else {
        panic!("two servers run");
    };
    timer(&session, TimerAct::Grab(second));
    let end = first.fires;
    timer(&session, TimerAct::Drag { end, reach: ms(0) });

    let words = forecast(&session);
    assert!(words.starts_with("Nobody would win term 2."), "{words}");
    assert!(words.contains("each vote for themselves"), "{words}");
    let votes = &result(&session).votes;
    assert!(votes.len() == 2 && votes.iter().all(|vote| vote.voter == vote.candidate));
}

#[test]
fn vote_splits_although_a_cut_off_leader_keeps_its_role() {
    let session = lab("nodes = 3");
    assert!(step(&session, "isolate = 'leader'"));
    skip(&session, 20);
    let [(_, first), (second, _)] = bars(&session)[..] else {
        panic!("two servers follow");
    };

    timer(&session, TimerAct::Grab(second));
    let end = first.fires;
    timer(&session, TimerAct::Drag { end, reach: ms(0) });
    assert_eq!(result(&session).verdict, RaceLine::NobodyWins(Term(2)));
}

#[test]
fn server_that_is_behind_wins_at_no_length() {
    let session = lab("");
    let behind = bars(&session)[0].0;
    assert!(step(&session, &format!("crash = '{behind}'")));
    assert!(step(&session, "put = { key = 'x', value = '1' }"));
    skip(&session, 300);
    assert!(step(&session, "crash = 'leader'"));
    assert!(step(&session, &format!("restart = '{behind}'")));

    timer(&session, TimerAct::Grab(behind));
    let conclusion = session.timers(true).grip.unwrap().conclusion.unwrap();
    assert_eq!(
        conclusion.to_string(),
        format!("{behind} cannot win with any timeout, because its log is behind.")
    );

    let other = bars(&session).into_iter().find(|bar| bar.0 != behind);
    timer(&session, TimerAct::Grab(other.unwrap().0));
    assert_eq!(session.timers(true).grip.unwrap().conclusion, None);
}

#[test]
fn early_timeout_deposes_a_leader_unless_pre_vote_is_on() {
    for (pre_vote, verdict) in [(false, "would depose"), (true, "would stay the leader")] {
        let session = lab(&format!("raft.pre_vote = {pre_vote}"));
        while copy(&session).world().flights().next().is_some() {
            skip(&session, 1);
        }
        assert!(forecast(&session).contains("heartbeats would reset the timers"));

        timer(&session, TimerAct::Grab(bars(&session)[0].0));
        timer(&session, TimerAct::Choose(Span::ZERO));
        let words = forecast(&session);
        assert!(words.contains(verdict), "{words}");
        assert_eq!(words.contains("too few PreVotes"), pre_vote, "{words}");

        timer(&session, TimerAct::Release);
        assert_eq!(next_win(&coming_rules(&session)).is_none(), pre_vote);
    }
}

#[test]
fn row_says_that_a_message_will_reset_it() {
    let session = lab("");
    while result(&session).soon_reset.len() < 4 {
        assert!(session.moment().at < Time::ZERO + ms(1_100));
        skip(&session, 1);
    }
    assert!(step(&session, "crash = 'leader'"));
    assert_eq!(result(&session).soon_reset.len(), 4);

    skip(&session, 20);
    assert!(result(&session).soon_reset.is_empty());
}

#[test]
fn grab_pauses_and_the_run_plays_on_afterwards() {
    for (end, steps) in [(TimerAct::Release, 1), (TimerAct::Cancel, 0)] {
        let session = first_visit();
        timer(&session, TimerAct::Grab(node(1)));
        assert!(!session.is_playing());

        timer(&session, TimerAct::Choose(ms(20)));
        timer(&session, end);
        assert!(session.is_playing());
        assert_eq!(own_steps(&session).len(), steps);
    }
}

#[test]
fn drag_in_the_past_starts_one_branch() {
    let session = after_crash("");
    let before = session.moment().at;
    skip(&session, 500);
    session.seek(before);

    timer(&session, TimerAct::Grab(bars(&session)[3].0));
    for millis in [120, 110, 100] {
        timer(&session, TimerAct::Choose(ms(millis)));
    }
    assert_eq!(session.time().branches.len(), 1);
    timer(&session, TimerAct::Release);
    assert_eq!(session.time().branches.len(), 2);
}

#[test]
fn no_question_and_no_task_gets_a_forecast() {
    let session = after_crash("");
    assert_eq!(session.timers(false).result, None);

    session.act(Act::Decide(DecisionAct::Ask(true))).unwrap();
    timer(&session, TimerAct::Grab(bars(&session)[0].0));
    let view = session.timers(true);
    assert!(!view.can_grab && view.grip.is_none() && view.result.is_none());

    let node = node(1).into();
    let lasts = ms(1);
    let name = verb_name(&AddedStep::Timer { node, lasts }.into(), &[]);
    assert!(!AllowedVerbs::Not(Vec::new()).allows(name));
}

#[test]
fn why_names_the_chosen_timeout() {
    let session = after_crash("");
    let chosen = bars(&session)[3].0;
    timer(&session, TimerAct::Grab(chosen));
    timer(&session, TimerAct::Choose(ms(100)));
    timer(&session, TimerAct::Release);
    let (winner, _, at) = next_win(&coming_rules(&session)).unwrap();
    assert_eq!(winner, chosen);
    session.run_until(at);

    let headline = session.view().narration;
    let asked = AskedQuestion::of(&headline).unwrap();
    session.act(Act::Why(WhyAct::Ask(asked))).unwrap();
    let (_, answer) = session.answer(&headline).unwrap();
    let script = session.script();
    let causes = answer.causes.iter();
    let causes = Vec::from_iter(causes.map(|cause| cause.say(&script, Lang::English)));
    let choice = format!("You set the timeout of {chosen} to 100 ms.");
    assert!(causes.contains(&choice), "{causes:?}");
    assert!(!causes.concat().contains("random"), "{causes:?}");
}

#[test]
fn impossible_timer_step_says_why() {
    for (steps, reason) in [
        (
            "{ at = '100ms', timer = { node = 'S1', lasts = '40ms' } }",
            "has already run for 100 ms",
        ),
        (
            "{ at = '1s', timer = { node = 'leader', lasts = '1s' } }",
            "a leader has no election timer",
        ),
        (
            "{ crash = 'S1' }, { timer = { node = 'S1', lasts = '1s' } }",
            "S1 is down",
        ),
        (
            "{ manual_timeouts = true }, { timer = { node = 'S1', lasts = '1s' } }",
            "timeouts are by hand",
        ),
    ] {
        let mut run = test_support::run(&format!("title = 'T'\nstep = [{steps}]"));
        run.run_to_end();
        let message = &run.failures()[0].message;
        assert!(message.contains(reason), "{message}");
    }
}

#[test]
fn forecast_says_where_it_cannot_know() {
    let session = lab("raft.pre_vote = true");
    assert!(step(&session, "crash = 'leader'"));
    for _ in 0..2 {
        assert!(step(&session, "crash = 'follower'"));
    }
    let verdict = result(&session).verdict.to_string();
    assert!(verdict.starts_with("No election would end"), "{verdict}");

    let session = lab("");
    assert!(step(&session, "load = { clients = 100, rate = 5000 }"));
    skip(&session, 50);
    assert!(step(&session, "isolate = 'follower'"));
    assert_eq!(result(&session).verdict, RaceLine::TooBusy);
}

const SETTINGS: &[&str] = &[
    "",
    "nodes = 3",
    "nodes = 9",
    "raft.pre_vote = true",
    "raft.check_quorum = true",
    "network.loss = 0.3",
    "network.latency = '5ms..90ms'",
    "disk.sync = '1ms..30ms'",
    "raft.mutant = 'vote-many-times'",
    "raft.mutant = 'vote-without-log-check'",
    "raft.mutant = 'vote-keeps-timer'",
];

const FAULTS: &[&str] = &[
    "crash = 'leader'",
    "crash = 'leader'",
    "isolate = 'leader'",
    "pause = 'leader'",
    "crash = 'follower'",
    "isolate = 'follower'",
    "restart = 'all'",
    "partition = [['S1', 'S2'], ['S3', 'S4', 'S5']]",
    "clock = { node = 'follower', rate = 2.0 }",
    "clock = { node = 'S2', rate = 0.7 }",
    "put = { key = 'x', value = '1' }",
];

fn pick<T: Copy>(random: &mut Random, all: &[T]) -> T {
    all[random.below(all.len() as u64) as usize]
}

#[test]
fn forecast_comes_true() {
    let mut kinds = BTreeSet::new();
    for seed in 0..120 {
        let random = &mut Random(seed);
        let session = lab(&format!("seed = {seed}\n{}", pick(random, SETTINGS)));
        for _ in 0..=random.below(3) {
            step(&session, pick(random, FAULTS));
            skip(&session, pick(random, &[0, 5, 30, 90, 170]));
        }
        let bars = bars(&session);
        if bars.is_empty() {
            continue;
        }

        timer(&session, TimerAct::Grab(pick(random, &bars).0));
        let segment = pick(random, &strip(&session));
        let length = pick(random, &[segment.first, segment.last]);
        timer(&session, TimerAct::Choose(length));
        let foreseen = result(&session);
        assert_eq!(foreseen.outcome, segment.outcome, "{seed}");

        timer(&session, TimerAct::Release);
        kinds.insert(compare(&foreseen, &session, seed));
    }
    assert!(
        kinds.is_superset(&["failure", "split", "stay", "win"].into()),
        "{kinds:?}"
    );
}

/// Checks the forecast against the run itself, and names its kind.
fn compare(foreseen: &RaceResult, session: &Session, seed: u64) -> &'static str {
    let rules = coming_rules(session);
    let win = next_win(&rules);
    let now = session.moment().at;

    // The release itself may let a timer run out.
    let mut election = None;
    for vote in &foreseen.votes {
        let mut run = copy(session);
        run.run_to(vote.at.unwrap_or(now));
        let state = run.world().server(vote.voter).unwrap().hard_state();
        assert_eq!(state.voted_for, Some(vote.candidate), "{seed}");
        election = Some(state.current_term);
    }

    let wins_election = rules.iter().any(|&(id, rule, _)| {
        let is_candidate = foreseen.votes.iter().any(|vote| vote.candidate == id);
        is_candidate && election.is_some_and(|term| rule == Rule::BecomeLeader { term })
    });
    match foreseen.outcome {
        RaceOutcome::Wins(winner) => {
            assert_eq!(win.map(|(id, ..)| id), Some(winner), "{seed}");
            "win"
        }
        RaceOutcome::Stays(leader) => {
            let mut run = copy(session);
            run.run_to(now + ms(10));
            assert!(run.world().server(leader).unwrap().is_leader(), "{seed}");
            assert!(!wins_election, "{seed}");
            "stay"
        }
        RaceOutcome::SplitVote => {
            assert!(election.is_some() && !wins_election, "{seed}");
            "split"
        }
        RaceOutcome::NoWinner => {
            assert!(!wins_election, "{seed}");
            "failure"
        }
        RaceOutcome::Unknown => {
            assert!(win.is_none_or(|(.., at)| at > now + ms(700)), "{seed}");
            "unknown"
        }
    }
}
