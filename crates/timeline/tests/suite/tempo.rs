//! Plays runs frame by frame at the automatic speed. A viewer must have time to follow each event,
//! and must never wait long.

use flotilla_explain::Run;
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{Action, Config, Outcome};
use flotilla_timeline::Tempo;

/// Seconds from one frame to the next.
const FRAME: f64 = 1.0 / 30.0;
/// Limits every wait, in real seconds.
const FOREVER: f64 = 60.0;

/// A user who watches a run and leaves its speed alone.
struct Viewer {
    run: Run,
    tempo: Tempo,
    /// The shown simulated time in µs.
    drawn: f64,
    /// Real seconds since the page was opened.
    clock: f64,
}

impl Viewer {
    fn new(seed: u64) -> Self {
        Self {
            run: Run::live(Config::fresh(), seed),
            tempo: Tempo::default(),
            drawn: 0.0,
            clock: 0.0,
        }
    }

    /// Plays until the condition holds, and returns the real seconds that took.
    fn watch(&mut self, until: impl Fn(&Run) -> bool) -> f64 {
        let begun = self.clock;
        while !until(&self.run) && self.clock < begun + FOREVER {
            self.drawn = self.tempo.pass(&self.run, self.drawn, FRAME);
            self.run.run_to(Time(self.drawn as u64));
            self.clock += FRAME;
        }
        self.clock - begun
    }

    fn act(&mut self, action: Action) {
        self.run.act(action).expect("it can be done");
        self.tempo.forget();
    }

    /// Writes a value, and returns the real seconds until the answer.
    fn write(&mut self) -> f64 {
        let client = self.run.client_named("c1");
        let operation = Operation::Put {
            key: "x".into(),
            value: "1".into(),
        };
        self.act(Action::Client {
            client,
            operation,
            node: None,
        });
        self.watch(|run| {
            let last = run.world().operations().last();
            last.is_some_and(|record| matches!(record.outcome, Outcome::Ok(_)))
        })
    }
}

fn somebody_campaigns(run: &Run) -> bool {
    let mut servers = run.world().servers().iter();
    servers.any(|server| server.hard_state().current_term.0 > 0)
}

fn leader(run: &Run) -> Option<NodeId> {
    run.world().leader()
}

/// The worst of a hundred seeds.
fn worst(seconds: impl Fn(u64) -> f64) -> f64 {
    (1..=100).map(seconds).fold(0.0, f64::max)
}

#[test]
fn first_election_is_watchable_and_short() {
    let mut shortest = FOREVER;
    for seed in 1..=100 {
        let mut viewer = Viewer::new(seed);
        viewer.watch(somebody_campaigns);
        let votes = viewer.watch(|run| leader(run).is_some());
        shortest = shortest.min(votes);
        assert!(viewer.clock < 15.0, "seed {seed}: {} s", viewer.clock);
    }
    assert!(shortest >= 4.0, "the votes are there for {shortest} s");
}

#[test]
fn new_leader_follows_crash_soon() {
    let longest = worst(|seed| {
        let mut viewer = Viewer::new(seed);
        viewer.watch(|run| leader(run).is_some());
        let first = leader(&viewer.run).expect("one leads");
        viewer.watch(|run| run.world().now() > Time(700_000));
        viewer.act(Action::Crash(first));
        viewer.watch(|run| leader(run).is_some())
    });
    assert!(longest < 12.0, "{longest} s");
}

#[test]
fn write_after_crash_is_answered_soon() {
    for leads in [true, false] {
        let longest = worst(|seed| {
            let mut viewer = Viewer::new(seed);
            viewer.watch(|run| run.world().now() > Time(700_000) && leader(run).is_some());
            let servers = viewer.run.world().servers().iter();
            let mut servers = servers.filter(|server| server.is_leader() == leads);
            let crashed = servers.next().expect("there is one").id();
            viewer.act(Action::Crash(crashed));
            viewer.write()
        });
        assert!(longest < 12.0, "the leader: {leads}: {longest} s");
    }
}
