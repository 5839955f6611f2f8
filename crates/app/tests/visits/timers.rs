//! The race of the election timers: the bars, the drag and the pace.

use std::collections::BTreeSet;
use std::rc::Rc;

use flotilla_app::host::Clock;
use flotilla_app::note::Arrival;
use flotilla_app::race::{RaceLine, RaceOutcome, RaceResult, StripSegment};
use flotilla_app::session::act::Act;
use flotilla_app::session::view::{RunningTimer, TimerState};
use flotilla_app::session::{AskedQuestion, DecisionAct, Session, TimerAct, WhyAct};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{NodeId, Rule, Span, Term, Time};
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_simulator::scenario::{Advance, Verb, parse, verb_name};
use flotilla_simulator::sim::Happening;
use flotilla_text::i18n::Lang;
use test_support::Random;

use crate::browser::{Tab, node, own_steps};

const FRAME: f64 = 0.05;

pub const fn ms(millis: u64) -> Span {
    Span::from_millis(millis)
}

fn first_visit() -> Session {
    Session::of_free_lab(Clock {
        millis: || 0.0,
        wake: || (),
    })
}

/// A lab with these settings, paused so long after its start.
pub fn paused_at(settings: &str, millis: u64) -> Session {
    let session = first_visit();
    let scenario = parse(&format!("title = 'T'\nuntil = '60s'\n{settings}")).unwrap();
    session.act(Act::Open(scenario.into())).unwrap();
    session.act(Act::Halt).unwrap();
    skip(&session, millis);
    session
}

pub fn lab(settings: &str) -> Session {
    paused_at(settings, 1_000)
}

/// Takes a step that is written as in a file. Returns `false` if it is impossible.
pub fn step(session: &Session, verb: &str) -> bool {
    let scenario = parse(&format!("title = 'T'\nnodes = 9\n[[step]]\n{verb}")).unwrap();
    session.act(Act::Do(scenario.steps[0].verb.clone())).is_ok()
}

pub fn skip(session: &Session, millis: u64) {
    session.run_until(session.moment().at + ms(millis));
}

/// The leader has crashed, and its last heartbeats have arrived.
fn after_crash(settings: &str) -> Session {
    let session = lab(settings);
    assert!(step(&session, "crash = 'leader'"));
    skip(&session, 20);
    session
}

pub fn timer(session: &Session, act: TimerAct) {
    session.act(Act::Timer(act)).unwrap();
    session.tick(0.0);
}

fn drag(session: &Session, node: NodeId, end: Time, reach: Span) {
    timer(session, TimerAct::Drag { node, end, reach });
}

/// Presses *Let them arrive*, if it is offered.
pub fn let_arrive(session: &Session) {
    if session.timers(true).fallen_sender.is_some() {
        timer(session, TimerAct::LetArrive);
    }
    while session.timers(true).is_moving {
        session.tick(FRAME);
    }
}

fn pale_bars(session: &Session) -> usize {
    let bars = bars(session).into_iter();
    bars.filter(|(_, bar)| bar.will_be_reset(None)).count()
}

fn headline(session: &Session) -> String {
    session.view().narration.say(Lang::English)
}

/// The one that ends first comes first.
pub fn bars(session: &Session) -> Vec<(NodeId, RunningTimer)> {
    let rows = session.timers(true).rows.into_iter();
    let mut bars = Vec::from_iter(rows.filter_map(|row| match row.state {
        TimerState::Runs(timer) => Some((row.id, timer)),
        _ => None,
    }));
    bars.sort_by_key(|(_, timer)| timer.fires);
    bars
}

pub fn strip(session: &Session) -> Vec<StripSegment> {
    session.timers(true).grip.unwrap().strip.unwrap()
}

pub fn result(session: &Session) -> Rc<RaceResult> {
    session.timers(true).result.unwrap()
}

pub fn forecast(session: &Session) -> String {
    let result = result(session);
    format!("{} {}", result.verdict, result.reason.as_ref().unwrap())
}

pub fn copy(session: &Session) -> Run {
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
fn shortest_bar_wins_the_first_election() {
    let session = first_visit();
    let before = bars(&session);
    assert_eq!(before.len(), 5);
    let longest_bar = session.timers(true).longest_bar;

    skip(&session, 100);
    let ends = |bars: &[(NodeId, RunningTimer)]| Vec::from_iter(bars.iter().map(|bar| bar.1.fires));
    assert_eq!(ends(&bars(&session)), ends(&before));
    assert_eq!(session.timers(true).longest_bar, longest_bar);
    assert_eq!(session.timers(true).result, None, "time does not stand");

    skip(&session, 400);
    assert_eq!(copy(&session).world().leader(), Some(before[0].0));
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
    drag(&session, last, end, ms(8));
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
    assert_eq!(tab.app.arrival(), Some(Arrival::Race));
    let tie = result(&session);
    assert_eq!(tie.outcome, RaceOutcome::SplitVote);
    let askers = [1, 2].map(|voter| tie.first_request(node(voter)).unwrap().0);
    assert_ne!(askers[0], askers[1]);

    timer(&session, TimerAct::Grab(node(4)));
    timer(&session, TimerAct::Choose(ms(200)));
    assert_eq!(result(&session).outcome, RaceOutcome::Wins(node(5)));
    assert_eq!(result(&session).first_request(node(1)), None);
}

#[test]
fn two_timers_that_end_together_elect_nobody() {
    let session = after_crash("nodes = 3");
    let [(_, first), (second, _)] = bars(&session)[..] else {
        panic!("two servers run");
    };
    timer(&session, TimerAct::Grab(second));
    drag(&session, second, first.fires, ms(0));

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
    drag(&session, second, first.fires, ms(0));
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
    let_arrive(&session);

    timer(&session, TimerAct::Grab(behind));
    let conclusion = session.timers(true).grip.unwrap().conclusion.unwrap();
    assert_eq!(
        conclusion.to_string(),
        format!("Even if it times out first, {behind} cannot win: its log is behind.")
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
fn crash_is_forecast_only_in_a_pause_under_a_healthy_leader() {
    let session = first_visit();
    skip(&session, 1_000);
    session.act(Act::Halt).unwrap();
    let after_crash = || session.timers(true).after_crash;
    assert_eq!(after_crash(), None, "the user has time to guess");

    timer(&session, TimerAct::ShowForecast);
    let words = after_crash().unwrap().verdict.to_string();
    assert!(words.starts_with("If S3 crashed now, S"), "{words}");
    assert_eq!(own_steps(&session), []);

    timer(&session, TimerAct::Grab(bars(&session)[0].0));
    assert_eq!(after_crash(), None);
    timer(&session, TimerAct::Cancel);
    assert!(after_crash().is_some());

    session.act(Act::Play).unwrap();
    assert_eq!(after_crash(), None);

    session.act(Act::Halt).unwrap();
    assert!(step(&session, "isolate = 'follower'"));
    skip(&session, 20);
    assert_eq!(result(&session).outcome, RaceOutcome::Stays(node(3)));
    assert_eq!(after_crash(), None, "a timer is about to run out");
}

#[test]
fn pale_bars_can_be_grabbed_only_under_a_live_leader() {
    let session = lab("");
    while pale_bars(&session) < 4 {
        assert!(session.moment().at < Time::ZERO + ms(1_100));
        skip(&session, 1);
    }
    let (id, bar) = bars(&session)[0];
    timer(&session, TimerAct::Grab(id));
    assert!(session.timers(true).grip.is_some());
    assert!(!bar.will_be_reset(Some(bar.lengths.min)));

    assert!(step(&session, "crash = 'leader'"));
    session.act(Act::Play).unwrap();
    timer(&session, TimerAct::Grab(id));
    let view = session.timers(true);
    assert!(view.grip.is_none() && view.result.is_none() && !session.is_playing());

    let_arrive(&session);
    assert_eq!(pale_bars(&session), 0);
    assert!(
        session.decision_mark().is_none(),
        "it would hide the forecast"
    );
    assert!(session.timers(true).result.is_some());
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
    let name = verb_name(&Verb::Timer { node, lasts }, &[]);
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
    let choice = format!("You set the timer of {chosen} to run out in 74 ms.");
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
        let mut run = Run::of(test_support::scenario(&format!(
            "title = 'T'\nstep = [{steps}]"
        )));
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
    let_arrive(&session);
    let verdict = result(&session).verdict.to_string();
    assert!(verdict.starts_with("No election would end"), "{verdict}");

    let session = lab("");
    assert!(step(&session, "load = { clients = 100, rate = 5000 }"));
    skip(&session, 50);
    assert!(step(&session, "isolate = 'follower'"));
    assert_eq!(result(&session).verdict, RaceLine::TooBusy);
}

#[test]
fn shortest_bar_times_out_first_once_none_is_pale() {
    let mut waits = 0;
    for seed in 0..20 {
        let session = lab("");
        let random = &mut Random(seed);
        session.run_until(session.moment().at + Span(random.below(500_000)));
        assert!(step(&session, "crash = 'leader'"));

        let view = session.timers(true);
        assert_eq!(view.fallen_sender.is_some(), pale_bars(&session) > 0);
        assert_eq!(view.fallen_sender.is_some(), view.result.is_none());
        waits += usize::from(view.fallen_sender.is_some());
        let_arrive(&session);
        assert_eq!(pale_bars(&session), 0);

        let (shortest, bar) = bars(&session)[0];
        let mut rules = coming_rules(&session).into_iter();
        let first = rules.find(|(_, rule, _)| matches!(rule, Rule::StartElection { .. }));
        let first = first.map(|(id, _, at)| (id, at));
        assert_eq!(first, Some((shortest, bar.fires)), "{seed}");
    }
    assert!(waits > 0);
}

#[test]
fn second_finger_moves_no_timer() {
    let session = after_crash("");
    let [(node, bar), (grabbed, _), ..] = bars(&session)[..] else {
        panic!("four servers run");
    };
    timer(&session, TimerAct::Grab(grabbed));
    drag(&session, node, bar.fires, ms(0));
    assert_eq!(session.timers(true).grip.unwrap().draft, None);
}

#[test]
fn forecast_of_a_drag_stays_until_its_election_has_ended() {
    let session = after_crash("");
    session.act(Act::Play).unwrap();
    let (last, _) = *bars(&session).last().unwrap();
    timer(&session, TimerAct::Grab(last));
    drag(&session, last, session.moment().at + ms(60), ms(0));
    timer(&session, TimerAct::Release);
    assert_eq!(
        headline(&session),
        format!("The timer of {last} was set by hand.")
    );

    while copy(&session).world().leader().is_none() {
        assert!(session.is_playing());
        assert_eq!(result(&session).outcome, RaceOutcome::Wins(last));
        session.tick(FRAME);
    }
    assert_eq!(session.timers(true).result, None);
}

/// The wall seconds from a crash to the first timeout.
fn seconds_of_race(session: &Session) -> f64 {
    session.act(Act::Play).unwrap();
    let term = |session: &Session| session.view().nodes.iter().map(|node| node.term).max();
    let before = term(session);
    let mut seconds = 0.0;
    while term(session) == before {
        assert!(session.is_playing());
        session.tick(FRAME);
        seconds += FRAME;
    }
    seconds
}

#[test]
fn race_leaves_time_to_guess_unless_a_request_waits() {
    for seed in 0..6 {
        let crashed = || {
            let session = lab(&format!("seed = {seed}"));
            assert!(step(&session, "crash = 'leader'"));
            session
        };
        let seconds = seconds_of_race(&crashed());
        println!("{seconds:.1} s");
        assert!((3.0..5.0).contains(&seconds), "{seed}: {seconds}");

        let session = crashed();
        assert!(step(&session, "request = { put = 'x', value = '1' }"));
        let hurried = seconds_of_race(&session);
        assert!(hurried < seconds, "{seed}: {hurried}");
    }
}

#[test]
fn refused_pre_vote_says_why_and_what_becomes_of_the_term() {
    let alive = "{ at = '530ms', timeout = 'S3' }";
    let slept = "{ at = '300ms', crash = 'S3' }, { at = '400ms', transfer = 'S2' }, { at = '600ms', crash = 'S2' }, \
        { at = '620ms', restart = 'S3' }, { timeout = 'S3' }";
    for (steps, expected) in [
        (alive, "S3 starts no election, and stays in term 1. S"),
        (
            slept,
            "S3 starts no election, but moves to term 2. S1 is already in a later term",
        ),
    ] {
        let mut run = Run::of(test_support::scenario(&format!(
            "title = 'T'\nnodes = 3\nuntil = '700ms'\nraft = {{ pre_vote = true, heartbeat = '100ms' }}\nnetwork.latency = '2ms'\n\
            step = [{{ timeout = 'S1' }}, {steps}]"
        )));
        let mut headlines = BTreeSet::new();
        while run.advance(test_support::FOREVER) != Advance::Idle {
            headlines.insert(run.narration().say(Lang::English));
        }
        let is_told = headlines.iter().any(|words| words.starts_with(expected));
        assert!(is_told, "{headlines:#?}");
    }
}

#[test]
fn liveness_waits_for_a_long_chosen_timeout() {
    let step = "{ at = '10ms', timer = { node = 'S1', lasts = '40s' } }";
    let mut run = Run::of(test_support::scenario(&format!(
        "title = 'T'\nnodes = 1\nuntil = '1s'\nstep = [{step}]"
    )));
    run.run_to_end();
    assert_eq!(run.failures(), []);
    assert_eq!(run.monitor().violations(), []);
}
