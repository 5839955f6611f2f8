//! Tests a user's acts on single messages and links, and on running loads and chaos.

use flotilla_raft::{MessageKind, Span, Time};
use flotilla_simulator::scenario::{Advance, BareRun};
use flotilla_simulator::sim::{Activity, Happening, NetworkChange, SpanRange};
use test_support::{FOREVER, run, s, scenario, watch};

/// The id and arrival time of each message of this kind from S1 to S2.
fn arrivals(run: &mut BareRun, kind: MessageKind) -> Vec<(u64, Time)> {
    let mut arrivals = Vec::new();
    watch(run, FOREVER, |world| {
        for happening in world.happenings() {
            if let Happening::Delivered(head) = happening
                && (head.from, head.to, head.kind()) == (s(1), s(2), kind)
            {
                arrivals.push((head.id, world.now()));
            }
        }
    });
    arrivals
}

/// S1 asks for votes at 10 ms; each message takes 20 ms.
fn campaign(more: &str) -> BareRun {
    run(&format!(
        "title = \"t\"\nnodes = 3\nuntil = \"200ms\"\n[network]\nlatency = \"20ms\"\n\
         [raft]\nelection_timeout = \"500ms..600ms\"\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n{more}"
    ))
}

#[test]
fn duplicate_leaves_now_and_both_arrive() {
    let mut run = campaign(
        "[[step]]\nat = \"15ms\"\nduplicate = { kind = \"RequestVote\", from = \"S1\", to = \"S2\" }",
    );
    let times: Vec<_> = arrivals(&mut run, MessageKind::RequestVote)
        .into_iter()
        .map(|(_, at)| at)
        .collect();
    assert_eq!(times, [Time(30_000), Time(35_000)]);
    assert_eq!(run.failures(), []);
}

#[test]
fn duplicate_keeps_content_and_cause() {
    let mut run = campaign("[[step]]\nat = \"15ms\"\nduplicate = { to = \"S2\" }");
    while run.world().now() < Time(15_000) {
        run.advance(Time(15_000));
    }
    let mut flights: Vec<_> = run.world().flights().collect();
    flights.retain(|flight| flight.message().to == s(2));
    flights.sort_by_key(|flight| flight.id());
    let [first, copy] = flights.as_slice() else {
        panic!("two messages: {flights:?}");
    };
    assert_eq!(first.message(), copy.message());
    assert_eq!(first.cause(), copy.cause());
    assert_eq!(copy.sent(), Time(15_000));
    let copied = [Happening::Copied(copy.head(), first.id())];
    assert_eq!(run.world().happenings(), copied);
}

#[test]
fn delayed_message_arrives_once_and_later() {
    let delay = "delay = { kind = \"RequestVote\", to = \"S2\", by = \"40ms\" }\n";
    for (twice, expected) in [(1, 70_000), (2, 110_000)] {
        let delays = format!("[[step]]\nat = \"15ms\"\n{delay}").repeat(twice);
        let mut run = campaign(&delays);
        let arrivals = arrivals(&mut run, MessageKind::RequestVote);
        let times: Vec<_> = arrivals.into_iter().map(|(_, at)| at).collect();
        assert_eq!(times, [Time(expected)]);
    }
}

#[test]
fn paused_server_takes_delayed_message_once() {
    for (resumed, expected) in [("40ms", 70_000), ("90ms", 90_000)] {
        let mut run = campaign(&format!(
            "[[step]]\nat = \"12ms\"\npause = \"S2\"\n\
             [[step]]\nat = \"29ms\"\ndelay = {{ to = \"S2\", by = \"40ms\" }}\n\
             [[step]]\nat = \"{resumed}\"\nresume = \"S2\"\n"
        ));
        let arrivals = arrivals(&mut run, MessageKind::RequestVote);
        let times: Vec<_> = arrivals.into_iter().map(|(_, at)| at).collect();
        assert_eq!(times, [Time(expected)], "resumed at {resumed}");
    }
}

#[test]
fn delayed_message_can_be_delivered_or_dropped() {
    let delayed =
        "[[step]]\nat = \"15ms\"\ndelay = { to = \"S2\", by = \"1s\" }\n[[step]]\nat = \"20ms\"\n";
    let mut delivered = campaign(&format!("{delayed}deliver = {{ to = \"S2\" }}"));
    let times = arrivals(&mut delivered, MessageKind::RequestVote);
    assert_eq!(times.first().map(|(_, at)| *at), Some(Time(20_000)));
    assert_eq!(times.len(), 1);
    let mut dropped = campaign(&format!("{delayed}drop = {{ to = \"S2\" }}"));
    assert_eq!(arrivals(&mut dropped, MessageKind::RequestVote), []);
}

#[test]
fn reports_no_message_to_duplicate_or_delay() {
    for (step, message) in [
        (
            "duplicate = { to = \"S1\" }",
            "No such message is in flight: → S1.",
        ),
        (
            "delay = { kind = \"TimeoutNow\", by = \"1ms\" }",
            "No such message is in flight: TimeoutNow.",
        ),
        ("stop = \"load\"", "No load is running."),
        ("stop = \"chaos\"", "Random faults are not on."),
    ] {
        let mut run = campaign(&format!("[[step]]\nat = \"15ms\"\n{step}"));
        run.run_to_end();
        let told: Vec<_> = run.failures().iter().map(|f| f.message.as_str()).collect();
        assert_eq!(told, [message]);
    }
}

#[test]
fn link_latency_overrides_network_latency() {
    let mut run = campaign(
        "[[step]]\nat = \"5ms\"\nlink = { from = \"S1\", to = \"S2\", latency = \"50ms\" }\n\
         [[step]]\nat = \"6ms\"\nnetwork = { latency = \"10ms\" }\n[[step]]\nat = \"7ms\"\nheal = true\n",
    );
    run.run_to(Time(8_000));
    let world = run.world();
    let ms = |ms| SpanRange::exactly(Span::from_millis(ms));
    assert_eq!(world.link(s(1), s(2)).latency, ms(50));
    assert_eq!(
        world.link(s(2), s(1)).latency,
        ms(10),
        "the other direction"
    );
    let own = NetworkChange {
        latency: Some(ms(50)),
        ..NetworkChange::default()
    };
    assert_eq!(world.own_conditions(s(1), s(2)), Some(own));
    assert_eq!(world.own_conditions(s(1), s(3)), None);
    let times = arrivals(&mut run, MessageKind::RequestVote);
    assert_eq!(times.first().map(|(_, at)| *at), Some(Time(60_000)));
}

#[test]
fn lossy_link_drops_until_reset() {
    let mut run = run("title = \"t\"\nnodes = 3\nuntil = \"2s\"\n\
         [[step]]\nlink = { from = \"S1\", to = \"S2\", loss = 1 }\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"100ms\"\nlink = { between = [\"S1\", \"S2\"], reset = true }\n");
    let times = arrivals(&mut run, MessageKind::RequestVote);
    assert_eq!(times, [], "the only one was lost");
    assert!(run.world().own_conditions(s(1), s(2)).is_none());
    assert_eq!(run.world().link(s(1), s(2)), run.world().network());
    let heard = run
        .world()
        .server(s(2))
        .map(|s| s.hard_state().current_term);
    assert_eq!(
        heard,
        run.world()
            .server(s(1))
            .map(|s| s.hard_state().current_term)
    );
}

#[test]
fn slow_links_skip_liveness_check() {
    let text = |reset: &str| {
        format!(
            "title = \"t\"\nnodes = 3\nuntil = \"20s\"\n\
             [[step]]\nlink = {{ from = \"all\", to = \"all\", latency = \"1s\" }}\n{reset}"
        )
    };
    let mut slow = run(&text(""));
    slow.run_to_end();
    assert!(slow.world().leader().is_none());
    assert!(slow.is_ok(), "{:?}", slow.monitor().violations());
    let mut healed = run(&text(
        "[[step]]\nat = \"5s\"\nlink = { from = \"all\", to = \"all\", reset = true }",
    ));
    healed.run_to_end();
    assert!(healed.is_ok() && healed.world().leader().is_some());
}

fn operation_count(run: &BareRun) -> usize {
    run.world().operations().len()
}

#[test]
fn endless_load_runs_until_stopped() {
    let load = "title = \"t\"\nuntil = \"6s\"\n[[step]]\nat = \"1s\"\n\
                load = { clients = 3, rate = 100, keys = 5, writes = 0.5 }\n";
    let mut endless = run(load);
    endless.run_to_end();
    assert!(endless.world().under_load());
    let stop = "[[step]]\nat = \"3s\"\nstop = \"load\"\n";
    let mut stopped = run(&format!("{load}{stop}"));
    stopped.run_to(Time(2_999_999));
    while stopped.world().under_load() {
        assert_ne!(stopped.advance(Time(3_000_000)), Advance::Idle, "stopped");
    }
    assert_eq!(stopped.world().now(), Time(3_000_000));
    assert!(
        stopped
            .world()
            .happenings()
            .contains(&Happening::LoadStopped)
    );
    let until_then = operation_count(&stopped);
    assert!(until_then > 100, "{until_then}");
    stopped.run_to_end();
    assert_eq!(
        operation_count(&stopped),
        until_then,
        "nothing more is asked for"
    );
    assert_eq!(
        stopped.world().tally().pending,
        0,
        "what was asked is answered"
    );
    assert!(operation_count(&endless) > 2 * until_then);
    assert!(stopped.is_ok());
}

/// The time and description of each fault that chaos causes.
fn strikes(run: &mut BareRun) -> Vec<(Time, String)> {
    let mut strikes = Vec::new();
    watch(run, FOREVER, |world| {
        let told = world.happenings().iter().filter(|happening| {
            matches!(
                happening,
                Happening::Crashed(_)
                    | Happening::Paused(_)
                    | Happening::Partitioned(_)
                    | Happening::Isolated(_)
                    | Happening::AllHealed
                    | Happening::Network(_)
            )
        });
        strikes.extend(told.map(|what| (world.now(), format!("{what:?}"))));
    });
    strikes
}

#[test]
fn stopping_random_faults_heals_at_once() {
    for seed in 1..20 {
        let scenario = scenario(
            "title = \"t\"\nuntil = \"30s\"\n[network]\nduplicate = 0.01\n[[step]]\nat = \"1s\"\nchaos = {}\n\
             [[step]]\nat = \"12345ms\"\nstop = \"chaos\"\n\
             [[step]]\nexpect = { agree = true, leader = \"some\", within = \"10s\" }\n",
        );
        let mut run = BareRun::new(scenario, seed);
        run.run_to(Time(12_344_999));
        while run.world().in_chaos() {
            assert_ne!(run.advance(Time(12_345_000)), Advance::Idle, "stopped");
        }
        let world = run.world();
        assert_eq!(world.now(), Time(12_345_000));
        assert!(world.happenings().contains(&Happening::ChaosEnded));
        assert_eq!(world.network(), world.config().network);
        assert!(world.groups().is_empty());
        assert!(world.servers().iter().all(|s| s.is_up() && !s.is_paused()));
        let after = strikes(&mut run);
        assert_eq!(after, [], "it strikes no more");
        assert!(
            run.is_ok(),
            "{:?} {:?}",
            run.failures(),
            run.monitor().violations()
        );
    }
}

#[test]
fn restarted_random_faults_keep_their_rate() {
    let mut run = run(
        "title = \"t\"\nuntil = \"20s\"\n[[step]]\nat = \"1s\"\nchaos = {}\n\
         [[step]]\nat = \"1001ms\"\nstop = \"chaos\"\n[[step]]\nat = \"1002ms\"\nchaos = { until = \"19s\" }\n",
    );
    let mut times = Vec::new();
    watch(&mut run, FOREVER, |world| {
        // The script has no such steps, so these events come from chaos.
        let is_chaos = world.happenings().iter().any(|what| {
            matches!(
                what,
                Happening::Paused(_) | Happening::Crashed(_) | Happening::AllHealed
            )
        });
        if is_chaos && world.now() > Time(1_002_000) && world.now() < Time(19_000_000) {
            times.push(world.now());
        }
    });
    assert!(times.len() > 5);
    let closest = times.windows(2).map(|two| two[1].since(two[0])).min();
    assert!(closest >= Some(Span::from_millis(100)), "{closest:?}");
}

#[test]
fn seeded_random_faults_ignore_run_seed() {
    let text = |seed: &str| {
        format!(
            "title = \"t\"\nuntil = \"11s\"\n[[step]]\nat = \"1s\"\nchaos = {{ until = \"10s\"{seed} }}\n"
        )
    };
    let of = |text: &str, seed| strikes(&mut BareRun::new(scenario(text), seed));
    let given = text(", seed = 7");
    assert!(of(&given, 1).len() > 10);
    assert_eq!(of(&given, 1), of(&given, 2));
    assert_eq!(
        of(&given, 1),
        of(&text(""), 7),
        "as the first of a run of that seed"
    );
    assert_ne!(of(&text(""), 1), of(&text(""), 2));
}

#[test]
fn reports_active_load_and_random_faults() {
    let mut run = run("title = \"t\"\nuntil = \"9s\"\n[[step]]\nat = \"1s\"\n\
         load = { clients = 3, rate = 100, keys = 5, writes = 0.5, until = \"4s\" }\n\
         [[step]]\nchaos = { until = \"5s\" }\n");
    assert!(run.world().load().is_none());
    run.run_to(Time(2_000_000));
    let end = run.world().load().map(|load| load.until);
    assert_eq!(end, Some(Time(4_000_000)));
    assert!(run.world().in_chaos());
    run.run_to_end();
    assert!(run.world().load().is_none() && !run.world().in_chaos());
    assert_eq!(
        [Activity::Load, Activity::Chaos].map(Activity::name),
        ["load", "chaos"]
    );
}

fn holding(times: u32) -> BareRun {
    run(&format!(
        "title = 'T'\nuntil = '{}ms'\nstep = [\n\
         {{ at = '0ms', manual_timeouts = true }},\n\
         {{ timeout = 'S1' }},\n\
         {{ at = '1s', every = '10ms', times = {times}, hold = {{ optional = true }} }},\n]",
        1_500 + 10 * times
    ))
}

#[test]
fn repeated_holds_keep_their_digest() {
    let mut run = holding(50);
    run.run_to_end();
    assert_eq!(run.world().digest().to_string(), "c4be5a3f4e12bccb");
}

#[test]
fn ten_times_the_holds_are_not_a_hundred_times_the_work() {
    let happenings = |times| {
        let mut count = 0;
        watch(&mut holding(times), FOREVER, |world| {
            count += world.happenings().len()
        });
        count
    };
    assert!(happenings(5_000) < 10 * happenings(500));
}
