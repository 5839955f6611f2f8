//! Compares the counters and metrics of a run with a simple count of its events, also after going
//! back in time and on other branches.

use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

use flotilla_explain::Run;
use flotilla_raft::{LogIndex, MessageKind, Node, NodeId, NodeSet, Role, Rule, Span, Term, Time};
use flotilla_simulator::metrics::{
    BinnedMetrics, FigureLine, LastBin, Latency, LineResult, Metric, Metrics, MetricsCsv,
    Percentiles, Sample, TimedWait, Total, can_commit, totals_csv,
};
use flotilla_simulator::scenario::{Advance, Verb};
use flotilla_simulator::sim::{Action, Happening, MessageFilter, OperationStep, Server, World};
use flotilla_timeline::{JourneyProgress, PlayOutcome, Timeline};
use proptest::prelude::*;
use test_support::scenario;

const END: Time = Time(6_000_000);

fn wild(seed: u64) -> Run {
    Run::of(scenario(&format!(
        "title = \"wild\"\nseed = {seed}\nuntil = \"6s\"\n[raft]\nsnapshot_after = 20\npre_vote = {}\n\
         [[step]]\nload = {{ clients = 3, rate = 60, keys = 4, writes = 0.6, until = \"5s\" }}\n\
         [[step]]\nat = \"1s\"\nchaos = {{ until = \"4s\" }}\n",
        seed.is_multiple_of(2),
    )))
}

/// The candidates and pre-candidates.
fn campaigning(world: &World) -> NodeSet {
    let campaigns = |server: &&Server| {
        let role = server.node().map(Node::role);
        matches!(
            role,
            Some(Role::Candidate { .. } | Role::PreCandidate { .. })
        )
    };
    let servers = world.servers().iter().filter(campaigns);
    servers.map(Server::id).collect()
}

/// A plain list of the events of a run, without the time cells of `Metrics`.
#[derive(Default)]
struct Witnessed {
    sent: Vec<(Time, MessageKind)>,
    lost: Vec<Time>,
    /// The number of committed entries over time.
    committed: Vec<(Time, u64)>,
    answered: Vec<(Time, u64)>,
    /// Term, leader, whether a commit is possible, longest log and shortest log, over time.
    stood: Vec<(Time, [u64; 5])>,
    commits: Vec<(Time, u64)>,
    appended: BTreeMap<(LogIndex, Term), Time>,
    fired: BTreeMap<(NodeId, FigureLine, LineResult), u64>,
}

impl Witnessed {
    fn of(run: &mut Run, until: Time) -> Self {
        let mut all = Self::default();
        all.stand(run);
        loop {
            let campaigned = campaigning(run.world());
            match run.advance(until) {
                Advance::Event => all.look(run, campaigned),
                Advance::Script => {}
                Advance::Idle => return all,
            }
        }
    }

    fn look(&mut self, run: &Run, campaigned: NodeSet) {
        let world = run.world();
        let now = world.now();
        for happening in world.happenings() {
            let fired = FigureLine::of_happening(happening, world.happenings(), campaigned);
            if let Some((node, line, side)) = fired {
                *self.fired.entry((node, line, side)).or_default() += 1;
            }
            match happening {
                Happening::Sent(head) => self.sent.push((now, head.kind())),
                Happening::Lost(..) => self.lost.push(now),
                Happening::Rule(node, Rule::LeaderAppend { index }) => {
                    let log = world.server(*node).expect("it is there").log();
                    let term = log.term_at(*index).expect("it has been appended");
                    self.appended.insert((*index, term), now);
                }
                Happening::Rule(node, Rule::LeaderCommit { new, .. }) => {
                    self.commit(run, *node, *new);
                }
                Happening::Operation {
                    number,
                    step: OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown,
                } => {
                    let record = &world.operations()[*number as usize - 1];
                    let took = record.waited().expect("it has ended");
                    self.answered.push((now, took.as_micros()));
                }
                _ => {}
            }
        }
        self.stand(run);
    }

    fn commit(&mut self, run: &Run, node: NodeId, new: LogIndex) {
        let now = run.world().now();
        let before = self.committed.last().map_or(0, |&(_, count)| count);
        for index in before + 1..=new.0 {
            let log = run.world().server(node).expect("it is there").log();
            let term = log.term_at(LogIndex(index)).expect("it is in the log");
            let appended = self.appended[&(LogIndex(index), term)];
            self.commits.push((now, now.since(appended).as_micros()));
        }
        self.committed.push((now, before.max(new.0)));
    }

    fn stand(&mut self, run: &Run) {
        let world = run.world();
        let leader = world.leader().and_then(|id| world.server(id));
        let term = |one: &Server| one.hard_state().current_term.0;
        let highest = world.servers().iter().map(term).max();
        let lengths = world.servers().iter().map(|one| one.log().len() as u64);
        let stood = [
            leader.map_or(highest.expect("there are nodes"), term),
            world.leader().map_or(0, |id| id.number().into()),
            can_commit(world).into(),
            lengths.clone().max().expect("there are nodes"),
            lengths.min().expect("there are nodes"),
        ];
        self.stood.push((world.now(), stood));
    }

    /// Asserts that the metrics of these cells match the listed events.
    fn assert_tells(&self, metrics: &Metrics, from: u32, to: u32) {
        let (begin, end) = (Metrics::begin(from), Metrics::begin(to));
        let within = |at: &Time| (begin..end).contains(at);
        for kind in MessageKind::ALL {
            let sent = self
                .sent
                .iter()
                .filter(|(at, of)| within(at) && *of == kind);
            let grown = metrics.increase(Metric::Sent(kind), from, to) as usize;
            assert_eq!(grown, sent.count(), "{kind} from {begin} to {end}");
        }
        let lost = self.lost.iter().filter(|at| within(at)).count();
        assert_eq!(metrics.increase(Metric::Lost, from, to) as usize, lost);
        let last = |until: Time| {
            let committed = self.committed.iter().rfind(|(at, _)| *at < until);
            committed.map_or(0, |&(_, count)| count)
        };
        let committed = metrics.increase(Metric::Committed, from, to);
        assert_eq!(u64::from(committed), last(end) - last(begin));
        for (of, seen) in [
            (Latency::Commit, &self.commits),
            (Latency::Operation, &self.answered),
        ] {
            let seen = seen.iter().filter(|(at, _)| within(at));
            let seen: Vec<_> = seen.map(|&(_, took)| took as u32).collect();
            let samples = metrics.latencies(of, from, to).into_iter();
            assert_eq!(
                Vec::from_iter(samples.map(|it| it.wait.micros)),
                seen,
                "{of:?}"
            );
        }
        let stood = self.stood.iter().rfind(|(at, _)| *at < end);
        let measures = [
            Metric::Term,
            Metric::Leader,
            Metric::CanCommit,
            Metric::LongestLog,
            Metric::ShortestLog,
        ];
        if to > 0 {
            let told = measures.map(|measure| u64::from(metrics.at(measure, to - 1)));
            assert_eq!(Some(told), stood.map(|&(_, stood)| stood), "before {end}");
        }
    }
}

/// Computes the bins of these cells.
fn make(
    plot: &mut BinnedMetrics,
    metrics: &Metrics,
    cells: RangeInclusive<u32>,
    width: u32,
    end: Time,
    last_bin: LastBin,
) {
    let edges = metrics.bin_edges(cells, width, end);
    while !plot.make(metrics, &edges, end, last_bin) {}
}

fn play(timeline: &mut Timeline, until: Time) {
    while timeline.play(until, 1_000, &mut |_| {}) == PlayOutcome::Part {}
}

fn go(timeline: &mut Timeline, at: Time) {
    timeline.seek(at);
    while let JourneyProgress::UnderWay(_) = timeline.work(500, &mut |_| {}) {}
}

/// Crashes the leader, or S1 if there is none.
fn crash(timeline: &mut Timeline) {
    let leader = timeline.run().world().leader();
    let node = leader.unwrap_or_else(|| NodeId::from_index(0));
    // The node may already be down.
    let _ = timeline.act(Verb::Crash(node.into()));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 16, ..ProptestConfig::default() })]

    #[test]
    fn window_metrics_match_events_on_every_branch(
        seed in 0..1_000_u64,
        forks in prop::collection::vec(0..END.0, 0..4),
        windows in prop::collection::vec((0..310_u32, 0..310_u32), 12),
    ) {
        let mut timeline = Timeline::new(wild(seed));
        play(&mut timeline, END);
        for at in forks {
            go(&mut timeline, Time(at));
            crash(&mut timeline);
            play(&mut timeline, END);
        }
        for branch in timeline.branches() {
            let script = branch.script();
            let mut run = Run::of(script.clone());
            let witnessed = Witnessed::of(&mut run, END);
            for &(one, other) in &windows {
                witnessed.assert_tells(branch.metrics(), one.min(other), one.max(other));
            }

            // A fork has the standstills and the open operations of a run that was never forked.
            let mut whole = Timeline::new(Run::of(script.clone()));
            play(&mut whole, END);
            let [forked, whole] = [branch, whole.branch()].map(|branch| {
                let mut plot = BinnedMetrics::default();
                make(&mut plot, branch.metrics(), 0..=u32::MAX, 10, END, LastBin::Exact);
                (Vec::from_iter(branch.metrics().standstill_periods(END)), plot.bins().to_vec())
            });
            prop_assert_eq!(forked, whole);
        }
    }

    #[test]
    fn counts_match_events_so_far(
        seed in 0..1_000_u64,
        times in prop::collection::vec(0..END.0, 1..6),
    ) {
        let mut timeline = Timeline::new(wild(seed));
        play(&mut timeline, END);
        for at in times {
            go(&mut timeline, Time(at));
            let run = timeline.run();
            let witnessed = Witnessed::of(&mut wild(seed), Time(at));
            let tallies = run.tallies();
            for &line in FigureLine::ALL {
                for side in [LineResult::Fired, LineResult::Blocked] {
                    let mut sum = 0;
                    for server in run.world().servers() {
                        let count = tallies.firings().count(Some(server.id()), line, side);
                        let seen = witnessed.fired.get(&(server.id(), line, side));
                        prop_assert_eq!(count, seen.copied().unwrap_or_default());
                        sum += count;
                    }
                    prop_assert_eq!(tallies.firings().count(None, line, side), sum);
                }
            }
            let committed = witnessed.committed.last().map_or(0, |&(_, count)| count);
            prop_assert_eq!(tallies.total(run.world(), Total::Committed), committed);
            let all = tallies.all_traffic();
            prop_assert_eq!(all.sent as usize, witnessed.sent.len());
            prop_assert_eq!(all.lost as usize, witnessed.lost.len());
            // A duplicate can also arrive, be lost, or still be in flight.
            let doubled = tallies.total(run.world(), Total::Doubled);
            prop_assert!(all.delivered + all.lost <= all.sent + doubled);
            prop_assert_eq!(tallies.can_commit(), can_commit(run.world()));
        }
    }

    #[test]
    fn incremental_bins_match_final_bins(
        seed in 0..1_000_u64,
        width in 1..40_u32,
        ends in prop::collection::vec(0..END.0, 1..6),
    ) {
        let mut timeline = Timeline::new(wild(seed));
        let mut ends: Vec<_> = ends.into_iter().map(Time).collect();
        ends.sort();
        let mut plot = BinnedMetrics::default();
        let mut near = BinnedMetrics::default();
        for &at in &ends {
            play(&mut timeline, at);
            let end = Metrics::cell(at);
            let metrics = timeline.branch().metrics();
            make(&mut plot, metrics, 0..=end, width, at, LastBin::Exact);
            make(&mut near, metrics, 0..=end, width, at, LastBin::Near);
            let (last, before) = plot.bins().split_last().expect("there is a bin");
            let (near_last, near_before) = near.bins().split_last().expect("there is a bin");
            prop_assert_eq!(near_before, before);
            // The approximate last bin lacks at most a 64th of its time.
            let has = end - last.cells.start;
            let missed = end - has / 64;
            let committed = near_last.value(Metric::Committed);
            prop_assert!(committed >= metrics.at(Metric::Committed, missed.saturating_sub(1)));
            prop_assert!(committed <= last.value(Metric::Committed));
        }
        let mut anew = BinnedMetrics::default();
        let at = ends[ends.len() - 1];
        let (metrics, end) = (timeline.branch().metrics(), Metrics::cell(at));
        make(&mut anew, metrics, 0..=end, width, at, LastBin::Exact);
        make(&mut near, metrics, 0..=end, width, at, LastBin::Exact);
        prop_assert_eq!(near.bins(), anew.bins());
        prop_assert_eq!(plot.bins(), anew.bins());
        // A part of the plot has the same bins as the whole, except at its edges.
        make(&mut plot, metrics, end / 3..=end / 2, width, at, LastBin::Exact);
        let cells = plot.bins()[0].cells.start..plot.bins()[plot.bins().len() - 1].cells.end;
        prop_assert!(cells.contains(&(end / 3)) && cells.contains(&(end / 2)));
        for bin in plot.bins().iter().skip(1).rev().skip(1) {
            prop_assert!(anew.bins().contains(bin));
        }
        for bin in anew.bins() {
            let Range { start: from, end: to } = bin.cells;
            let commit = Percentiles::of(metrics.latencies(Latency::Commit, from, to));
            prop_assert_eq!(bin.commit, commit);
            prop_assert_eq!(bin.increase(Metric::Committed), metrics.increase(Metric::Committed, from, to));
        }
    }
}

#[test]
fn repeated_election_fires_no_follower_rule() {
    let text = "title = \"t\"\nuntil = \"3s\"\n[[step]]\nisolate = \"S1\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n";
    for pre_vote in [false, true] {
        let raft = format!("[raft]\npre_vote = {pre_vote}\n");
        let mut run = Run::of(scenario(&text.replacen(
            "[[step]]",
            &format!("{raft}[[step]]"),
            1,
        )));
        run.run_to_end();
        let begun = if pre_vote {
            FigureLine::StartPreVote
        } else {
            FigureLine::StartElection
        };
        let of = |line| {
            let firings = run.tallies().firings();
            firings.count(Some(NodeId::from_index(0)), line, LineResult::Fired)
        };
        assert!(of(begun) > 3, "{}", of(begun));
        assert_eq!(
            of(FigureLine::ElectionTimeout),
            1,
            "only the first as a follower"
        );
    }
}

#[test]
fn stale_snapshot_chunk_fires_snapshot_rule() {
    let text = "title = \"t\"\nnodes = 3\nuntil = \"9s\"\n[raft]\nsnapshot_after = 5\n\
        [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n[[step]]\nat = \"200ms\"\nisolate = \"S3\"\n\
        [[step]]\nload = { clients = 2, rate = 50, keys = 2, writes = 1, until = \"1s\" }\n\
        [[step]]\nat = \"2s\"\nheal = true\n";
    let mut run = Run::of(scenario(text));
    let is_piece = |world: &World| {
        let mut flights = world.flights();
        flights.any(|flight| flight.message().kind() == MessageKind::InstallSnapshot)
    };
    while !is_piece(run.world()) {
        assert_ne!(run.advance(END), Advance::Idle, "S3 needs a snapshot");
    }
    let all = MessageFilter {
        kind: Some(MessageKind::InstallSnapshot),
        ..MessageFilter::default()
    };
    // Delay the snapshot until another node leads.
    let acts = [
        Action::Delay(all, Span::from_millis(3_000)),
        Action::Crash(NodeId::from_index(0)),
    ];
    for act in acts {
        run.act(act).expect("it can be done");
    }
    run.run_to_end();
    let of = |line, side| {
        let firings = run.tallies().firings();
        firings.count(Some(NodeId::from_index(2)), line, side)
    };
    assert_eq!(of(FigureLine::StoreChunk, LineResult::Blocked), 1);
    assert_eq!(
        of(FigureLine::StaleTerm, LineResult::Fired),
        0,
        "of AppendEntries"
    );
}

#[test]
fn percentiles_use_nearest_rank() {
    let ended = |micros| TimedWait {
        micros,
        is_lower_bound: false,
    };
    let open = |micros| TimedWait {
        micros,
        is_lower_bound: true,
    };
    let of = |waits: &[TimedWait]| {
        let samples = waits.iter().copied().map(Sample::from);
        Percentiles::of(samples.collect()).map(|it| [it.p50, it.p99, it.longest])
    };
    assert_eq!(of(&[]), None);
    assert_eq!(of(&[4, 1, 3, 2].map(ended)), Some([2, 4, 4].map(ended)));
    let all = Vec::from_iter((1..=200).rev().map(ended));
    assert_eq!(of(&all), Some([100, 198, 200].map(ended)));

    let late = [ended(1), ended(2), open(3)];
    assert_eq!(of(&late), Some([ended(2), open(3), open(3)]));
    let early = [open(1), ended(2), ended(3)];
    assert_eq!(of(&early), Some([2, 3, 3].map(open)));
}

#[test]
fn last_bin_is_not_rebuilt_needlessly() {
    let mut timeline = Timeline::new(wild(3));
    let mut plot = BinnedMetrics::default();
    let mut sent_by = |at: u64, last_bin| {
        let at = Time(at);
        play(&mut timeline, at);
        let (metrics, end) = (timeline.branch().metrics(), Metrics::cell(at));
        assert!(plot.make(metrics, &[0, 2 * Metrics::cell(END)], at, last_bin));
        let sent = Metric::Sent(MessageKind::AppendEntries);
        (plot.bins()[0].value(sent), metrics.at(sent, end))
    };
    let Time(end) = END;
    let (first, then) = sent_by(end / 2, LastBin::Near);
    assert_eq!(first, then);
    let (near, now) = sent_by(end / 2 + end / 150, LastBin::Near);
    assert!(near == first && now > first, "so little is not worth it");
    let (near, now) = sent_by(end * 3 / 4, LastBin::Near);
    assert_eq!(near, now);
    let (exact, now) = sent_by(end * 3 / 4 + end / 150, LastBin::Exact);
    assert!(exact == now && now > near);
}

#[test]
fn bins_end_at_maximum_time() {
    let run = wild(1);
    let metrics = Metrics::of(run.world(), run.tallies());
    let mut plot = BinnedMetrics::default();
    make(
        &mut plot,
        &metrics,
        0..=u32::MAX,
        100_000_000,
        Time(u64::MAX),
        LastBin::Exact,
    );
    assert_eq!(plot.bins().len(), 43);
}

#[test]
fn cannot_commit_without_reachable_leader() {
    let text = "title = \"t\"\nuntil = \"4s\"\n\
        [[step]]\nat = \"1s\"\nisolate = \"leader\"\n[[step]]\nat = \"3s\"\nheal = true\n";
    let mut run = Run::of(scenario(text));
    assert!(!run.tallies().can_commit());
    run.run_to(Time(999_999));
    assert!(run.tallies().can_commit());
    assert_eq!(run.tallies().standstills(run.world().now()).count, 0);
    run.run_to(Time(1_000_000));
    assert!(!run.tallies().can_commit(), "nobody hears the leader");
    run.run_to(Time(2_900_000));
    assert!(run.tallies().can_commit(), "the others have another");
}

#[test]
fn csv_output_is_complete() {
    let mut timeline = Timeline::new(wild(3));
    play(&mut timeline, END);
    let mut text = String::new();
    let mut run = wild(3);
    let mut table = MetricsCsv::begin(run.world(), run.tallies(), &mut text);
    loop {
        match run.advance(END) {
            Advance::Event => table.event(run.world(), run.tallies(), &mut text),
            Advance::Script => {}
            Advance::Idle => break,
        }
    }
    table.end(END, &mut text);

    let mut lines = text.lines();
    let names: Vec<_> = lines.next().expect("it has names").split(',').collect();
    assert_eq!(names.len(), 1 + Metric::COUNT + 4 + 2);
    assert_eq!(names[..2], ["until_s", "sent_RequestVote"]);
    let rows: Vec<Vec<_>> = lines.map(|line| line.split(',').collect()).collect();
    assert!(rows.iter().all(|row| row.len() == names.len()));
    let times: Vec<f64> = rows
        .iter()
        .map(|row| row[0].parse().expect("a time"))
        .collect();
    assert!(times.is_sorted());
    let metrics = timeline.branch().metrics();
    for (row, time) in rows.iter().zip(&times) {
        // A row describes the cell that ends at its time.
        let cell = (time * 50.0).round() as u32 - 1;
        // The column of skipped operations follows the latencies.
        let (counts, rest) = row[1..].split_at(Metric::COUNT - 1);
        for (measure, told) in Metric::all().zip(counts.iter().chain(&rest[4..])) {
            assert_eq!(**told, metrics.at(measure, cell).to_string(), "{measure:?}");
        }
        let latencies = [Latency::Commit, Latency::Operation].map(|of| {
            let took = Percentiles::of(metrics.latencies(of, cell, cell + 1));
            took.map_or([String::new(), String::new()], |took| {
                [took.p50, took.p99].map(|wait| wait.micros.to_string())
            })
        });
        assert_eq!(rest[..4], latencies.concat());
    }
    let (run, last) = (timeline.run(), rows.last().expect("it has rows"));
    let total = run.tallies().total(run.world(), Total::Committed);
    let place = names.iter().position(|name| *name == "committed");
    assert_eq!(last[place.expect("it is there")], total.to_string());
    let without_commits = timeline.time_without_commits();
    assert_eq!(last[names.len() - 2], without_commits.0.to_string());
    let totals = totals_csv(run.world(), run.tallies(), without_commits);
    assert!(totals.contains(&format!("\nentries_committed,{total}\n")));
    assert_eq!(
        totals.lines().count(),
        1 + 13 + 1 + 3 * MessageKind::ALL.len()
    );
}
