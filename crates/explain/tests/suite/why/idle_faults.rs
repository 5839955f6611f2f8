//! Removes each fault that an answer blames, and repeats the run. If the event still comes at the same moment, the fault
//! was idle, and the answer is wrong.
//!
//! This cannot find a missing cause, because a step that only shifts the timing also moves the event.

use flotilla_explain::answer::{Reasoning, WhyQuestion};
use flotilla_explain::wording::{CauseNote, text_with_values};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::{Advance, Scenario, Verb};
use flotilla_text::i18n::Lang;
use test_support::random_verbs::{draw, pick, verb_of};
use test_support::{Random, has_all_seeds, scenario, seeds};

const SEEDS: u64 = 150;
const STEPS: u64 = 10;

/// Each names its servers, so that it strikes the same ones without an earlier step.
const FAULTS: &[&str] = &[
    "crash = '$V'",
    "crash = '$A'",
    "isolate = '$V'",
    "isolate = '$A'",
    "pause = '$V'",
    "wipe = '$D'",
    "partition = [['S1'], ['S2', 'S3']]",
    "cut = { from = '$V', to = '$A' }",
    "network = { latency = '<40ms|60ms..90ms|130ms..180ms>' }",
    "network = { loss = <0.1|0.3> }",
    "link = { between = ['$A', 'all'], latency = '<50ms|120ms>' }",
    "link = { between = ['$A', 'all'], loss = 0.5 }",
    "node = { id = '$A', sync = '<40ms|80ms|200ms>' }",
    "node = { id = '$V', disk_hangs = true }",
    "clock = { node = '$A', rate = <0.3|4.0> }",
];

const OTHER_STEPS: &[&str] = &[
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { put = 'x', value = '#', beside = 'S1' }",
    "request = { put = 'y', value = '#', beside = '$A' }",
    "request = { get = 'x', beside = '$A' }",
    "restart = '$D'",
    "restart = '$D'",
    "resume = '$D'",
    "heal = true",
    "timeout = '$A'",
    "retry = $R",
];

/// A sentence of a run that raises a question.
#[derive(PartialEq)]
struct Told {
    at: Time,
    sentence: String,
    question: WhyQuestion,
}

fn untidy_script(seed: u64) -> Scenario {
    let random = &mut Random(seed);
    let nodes = pick(random, &[3, 5]);
    let raft = pick(random, &["", "", "pre_vote = true", "check_quorum = true"]);
    let start = scenario(&format!(
        "title = 'Untidy'\nnodes = {nodes}\nraft = {{ {raft} }}"
    ));

    let mut run = Run::live(start.config.clone(), seed);
    run.run_to(Time::ZERO + Span::from_millis(400));
    for number in 0..STEPS {
        let verb = draw(random, &[FAULTS, OTHER_STEPS], run.world(), number);
        // A link needs two servers, and a step may be impossible now.
        if !is_loop(&verb) {
            _ = run.add_step(verb_of(&verb));
        }
        let pause = pick(random, &[1, 8, 30, 100, 250, 500]);
        run.run_to(run.world().now() + Span::from_millis(pause));
    }

    Scenario {
        until: run.world().now(),
        ..run.scenario().clone()
    }
}

fn is_loop(verb: &str) -> bool {
    (1..=5).any(|id| verb.contains(&format!("from = 'S{id}', to = 'S{id}'")))
}

/// Plays a script up to `until`, and shows each question at its event.
fn play(script: Scenario, until: Time, mut see: impl FnMut(Told, &Run)) -> Run {
    let mut run = Run::of(script);
    run.extend();
    while run.advance(until) != Advance::Idle {
        let narration = run.narration();
        if narration.event == run.world().events()
            && let Some(question) = narration.question.clone()
        {
            let sentence = narration.sentence.to_string();
            see(
                Told {
                    at: narration.at,
                    sentence,
                    question,
                },
                &run,
            );
        }
    }
    run
}

/// `None` if a later step becomes impossible without these steps.
fn comes_without(told: &Told, steps: &[usize], script: &Scenario) -> Option<bool> {
    let mut fewer = script.clone();
    for &step in steps.iter().rev() {
        fewer.steps.remove(step);
    }

    comes(told, fewer)
}

fn comes(told: &Told, script: Scenario) -> Option<bool> {
    let mut comes = false;
    let run = play(script, told.at, |other, _| comes |= other == *told);
    run.failures().is_empty().then_some(comes)
}

/// The steps that began the faults of an answer, in their order.
fn blamed_faults(answer: &Reasoning) -> Vec<usize> {
    use CauseNote::*;
    let faults = answer.causes.iter().filter(|cause| {
        matches!(
            cause.note,
            Crashed(_)
                | LeaderCrashed(_)
                | Paused(_)
                | Wiped(_)
                | Cut(..)
                | Isolated(_)
                | Partitioned(..)
                | SlowNetwork(_)
                | SlowLink(..)
                | LossyNetwork(_)
                | LossyLink(..)
                | DiskHangs(_)
                | SlowDisk(..)
                | Clock(..)
        )
    });
    faults.filter_map(|cause| cause.step()).collect()
}

/// The blamed faults that make no difference. An answer's only fault is excused.
fn idle_faults(told: &Told, answer: &Reasoning, script: &Scenario) -> Vec<usize> {
    let blamed = blamed_faults(answer);
    if blamed.len() < 2 {
        return Vec::new();
    }

    let is_idle = |&step: &usize| {
        comes_without(told, &[step], script) == Some(true)
            && !would_suffice(step, told, &blamed, script)
            && !takes_over_from_pause(step, told, script)
    };
    blamed.iter().copied().filter(is_idle).collect()
}

/// `true` if the fault does the harm without the other blamed ones, or if one other step only hides that it is needed.
fn would_suffice(step: usize, told: &Told, blamed: &[usize], script: &Scenario) -> bool {
    let others = Vec::from_iter(blamed.iter().copied().filter(|&other| other != step));
    // An event that also comes without any of them shows nothing about this one.
    if comes_without(told, &others, script) != Some(false)
        && comes_without(told, blamed, script) != Some(true)
    {
        return true;
    }

    let earlier =
        (0..script.steps.len()).filter(|&other| other != step && script.steps[other].at <= told.at);
    earlier
        .filter(|&other| comes_without(told, &[other], script) == Some(true))
        .any(|other| {
            comes_without(told, &[other.min(step), other.max(step)], script) == Some(false)
        })
}

/// The crash of a paused server ends that pause. So it suffices alone if the event does not come when the server resumes instead.
fn takes_over_from_pause(step: usize, told: &Told, script: &Scenario) -> bool {
    let Verb::Crash(server) = script.steps[step].verb.clone() else {
        return false;
    };

    let mut resumed = script.clone();
    resumed.steps[step].verb = Verb::Resume(server);
    comes(told, resumed) == Some(false)
}

#[test]
fn no_answer_blames_an_idle_fault() {
    let mut found = String::new();
    let mut with_several_faults = 0;
    for seed in 0..seeds(SEEDS) {
        let script = untidy_script(seed);
        play(script.clone(), script.until, |told, run| {
            let answer = run.answer(told.question.clone());
            with_several_faults += u64::from(blamed_faults(&answer).len() > 1);

            for step in idle_faults(&told, &answer, &script) {
                let verb = text_with_values(&script.steps[step].verb, Lang::English);
                found += &format!("seed {seed}, {}: {} Idle: {verb}\n", told.at, told.question);
            }
        });
    }
    if has_all_seeds() {
        assert!(with_several_faults >= SEEDS, "{with_several_faults}");
    }
    assert!(found.is_empty(), "{found}");
}
