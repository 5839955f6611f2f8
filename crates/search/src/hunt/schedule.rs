//! Runs a schedule: draws steps while the cluster runs, then lets it recover.

use flotilla_raft::{MessageKind, Rule, Span, Time};
use flotilla_simulator::scenario::{Advance, BareRun, Scenario, Step, Verb};
use flotilla_simulator::sim::{Happening, Stream, World};

use super::aim::Aim;
use super::bias::{self, Bias, Pause};
use super::ending::Ending;
use super::plot::Plot;
use super::setting::percent;
use super::verbs::{VerbSource, is_contested};
use super::{FoundViolation, Hunt, setting};

/// The quiet time at the end, in longest election timeouts. It is long enough for the check of liveness.
const REST_ELECTION_TIMEOUTS: u64 = 11;
const STEPS_MAX: usize = 400;
/// The wait for an election, a transfer or a commit ends after this time or two election timeouts, whichever is longer.
const WATCH_MAX: Span = Span::from_millis(600);
/// The number of attempts to draw a possible step before time advances.
const TRIES: usize = 8;

pub(super) struct Schedule {
    run: BareRun,
    aim: Aim,
    random: Stream,
    bias: Bias,
    verbs: VerbSource,
    plot: Plot,
    /// The faults end then.
    calm: Time,
    ending: Ending,
    /// `true` after a wait for an election, a transfer or a commit.
    is_critical_moment: bool,
}

impl Schedule {
    pub(super) fn new(hunt: &Hunt, aim: Aim, seed: u64) -> Self {
        let mut random = Stream::new(seed, "hunt", 0);
        let mut config = setting::config(&mut random, hunt);
        config.raft.append_once = seed.is_multiple_of(2);
        aim.restrict(&mut config);
        let bias = Bias::new(&mut random);
        let calm = bias::end_of_faults(&mut random);
        let verbs = VerbSource::new(config.network);

        let title = format!("Found by hunting, seed {seed}");
        let ending = Ending::new(aim, seed);
        let timeouts = ending.election_timeouts() + REST_ELECTION_TIMEOUTS;
        let until = calm + config.raft.election_timeout.high() * timeouts;
        Self {
            run: BareRun::of(Scenario::empty(&title, config, seed, until)),
            aim,
            random,
            bias,
            verbs,
            plot: Plot::default(),
            calm,
            ending,
            is_critical_moment: false,
        }
    }

    /// Runs to the end, or to the first violation.
    pub(super) fn play(mut self) -> BareRun {
        self.trouble(self.calm);
        if self.aim.up_to(&mut self.run, self.calm) {
            self.ending.play(&mut self.run);
        }
        self.aim.finish(&mut self.run);
        self.run
    }

    /// Like [`Self::play`], but keeps only what the run violates.
    pub(super) fn find(mut self) -> Option<FoundViolation> {
        self.run = self.run.with_coarse_digest();
        let aim = self.aim;
        let run = self.play();
        FoundViolation::of(&run, aim.first_violation(&run)?)
    }

    /// Takes steps until `calm`.
    fn trouble(&mut self, calm: Time) {
        let begin = pick_begin(&mut self.random);
        let mut holds = self.aim.up_to(&mut self.run, Time::ZERO + begin);
        while holds && self.run.world().now() < calm {
            if self.run.scenario().steps.len() < STEPS_MAX {
                self.act();
            }
            holds = self.pause(calm);
        }
    }

    /// Takes the next step of the plot, begins a plot, or takes a random step.
    fn act(&mut self) {
        if let Some(verb) = self.plot.next(&mut self.run) {
            // The step may have become impossible. The rest of the plot can still be useful.
            self.take(verb);
            return;
        }
        if self.bias.plots(&mut self.random)
            && let Some(plot) = Plot::new(&mut self.verbs, &mut self.run, &mut self.random)
        {
            self.plot = plot;
            return;
        }
        for _ in 0..TRIES {
            let kind = if is_contested(self.run.world()) {
                bias::contested(&mut self.random)
            } else if self.is_critical_moment {
                bias::strike(&mut self.random)
            } else {
                None
            };
            let kind = kind.unwrap_or_else(|| self.bias.kind(&mut self.random));
            let verb = self.verbs.draw(kind, &mut self.run, &mut self.random);
            if verb.is_some_and(|verb| self.take(verb)) {
                return;
            }
        }
    }

    /// Lets time pass. Returns `false` at a violation.
    fn pause(&mut self, calm: Time) -> bool {
        let pause = if is_contested(self.run.world()) && percent(&mut self.random, 75) {
            bias::short(&mut self.random)
        } else {
            self.bias.pause(&mut self.random)
        };
        if let Some(pause) = self.plot.pause() {
            return self.let_pass(pause, calm);
        }
        let is_told = |step: &Step| matches!(step.verb, Verb::Transfer(_));
        let pause = if self.run.scenario().steps.last().is_some_and(is_told) {
            Pause::Transfer
        } else {
            pause
        };
        self.let_pass(pause, calm)
    }

    fn let_pass(&mut self, pause: Pause, calm: Time) -> bool {
        let now = self.run.world().now();
        self.is_critical_moment =
            matches!(pause, Pause::Election | Pause::Transfer | Pause::Commit);
        let until = match pause {
            Pause::None => now,
            Pause::Span(span) => now + span,
            Pause::Events(mut events) => self.watch(calm, |_| {
                events -= 1;
                events == 0
            }),
            Pause::Election => self.watch(calm, |world| {
                rules(world).any(|rule| matches!(rule, Rule::BecomeLeader { .. }))
            }),
            Pause::Transfer => self.watch(calm, |world| {
                world.happenings().iter().any(|happening| match happening {
                    Happening::Delivered(head) => head.kind() == MessageKind::TimeoutNow,
                    _ => false,
                })
            }),
            Pause::Commit => self.watch(calm, |world| {
                rules(world).any(|rule| matches!(rule, Rule::LeaderCommit { .. }))
            }),
        };
        self.aim.up_to(&mut self.run, until.min(calm.max(now)))
    }

    /// Runs until `is_it` accepts an event, or the wait times out. Returns the time just after that.
    fn watch(&mut self, calm: Time, mut is_it: impl FnMut(&World) -> bool) -> Time {
        let longest = self.run.world().config().raft.election_timeout.high() * 2;
        let end = (self.run.world().now() + WATCH_MAX.max(longest)).min(calm);
        // A step precedes the events of its time, so the next step must be later than this event.
        while self.run.advance(Time(end.0 - 1)) != Advance::Idle {
            let world = self.run.world();
            if is_it(world) || self.aim.first_violation(&self.run).is_some() {
                return world.now() + Span(1);
            }
        }
        end
    }

    /// Returns `false` if the step is impossible or not allowed.
    fn take(&mut self, verb: Verb) -> bool {
        self.aim.allows(&verb) && self.run.add_step(verb).is_ok()
    }
}

/// The rules that fired in the last event.
fn rules(world: &World) -> impl Iterator<Item = Rule> {
    let happenings = world.happenings().iter();
    happenings.filter_map(|happening| match happening {
        Happening::Rule(_, rule) => Some(*rule),
        _ => None,
    })
}

/// Draws the time of the first step: before, during or after the first election.
fn pick_begin(random: &mut Stream) -> Span {
    let millis = setting::pick(random, &[0, 150, 300, 500]);
    Span(millis * 1_000 + random.below(100_000))
}
