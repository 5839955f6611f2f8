//! Writes a script by acting on a run, as a person would, until the run reaches a goal.

use flotilla_raft::{MessageKind, NodeId, NodeSet, Span, Term, Time};
use flotilla_simulator::scenario::{
    Advance, BareRun, Expectation, ExpectedFact, Fact, InFlight, Scenario, Step, Verb, parse, write,
};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{Client, Config, Flight, MessageHead, SpanRange, World};

/// Every message takes this long, so the run is the same with any seed.
const LATENCY: Span = Span::from_millis(10);
/// The time between a client and a server.
const CLIENT_LATENCY: Span = Span::from_millis(2);
/// The director acts at this interval, so it meets each message in flight.
const BEAT: Span = Span::from_millis(5);
/// The time from the goal to the end of the run. No event is due in between.
const LAST_LOOK: Span = Span::from_millis(1);
/// The director gives up on a run that takes longer.
const GIVE_UP: Time = Time(Span::from_secs(60).as_micros());
/// Of the elections that fail in a row, only this many take time.
const FAILURES_SHOWN: u64 = 2;

/// Chooses the AppendEntries that the network loses.
type LossFilter = Box<dyn Fn(&World, MessageHead) -> bool>;

/// A method returns `None` when the script is over, because the run has reached the goal or cannot reach it.
pub(super) struct Director<'a> {
    run: BareRun,
    goal: &'a dyn Fn(&World) -> bool,
    is_lost: LossFilter,
}

/// No timer runs out during a leadership, so a lost message stays lost, and only a step starts an election.
pub(super) fn with_slow_timers(mut config: Config) -> Config {
    config.raft.heartbeat = Span::from_secs(1);
    config.raft.election_timeout = SpanRange::from_millis(10_000, 20_000);
    config.proxy.timeout = config.raft.election_timeout.low();
    config
}

/// `true` if no message, request or answer is under way.
pub(super) fn is_quiet(world: &World) -> bool {
    world.flights().next().is_none()
        && world.legs().next().is_none()
        && world
            .servers()
            .iter()
            .all(|server| server.writes_under_way() == 0)
}

impl<'a> Director<'a> {
    pub(super) fn new(mut config: Config, goal: &'a dyn Fn(&World) -> bool) -> Self {
        config.network.latency = SpanRange::exactly(LATENCY);
        config.proxy.latency = SpanRange::exactly(CLIENT_LATENCY);
        config.raft.no_op = false;
        Self {
            run: BareRun::live(config, 1),
            goal,
            is_lost: Box::new(|_, _| false),
        }
    }

    pub(super) fn world(&self) -> &World {
        self.run.world()
    }

    /// From now on, the network loses the AppendEntries for which `is_lost` returns `true`.
    pub(super) fn lose(&mut self, is_lost: impl Fn(&World, MessageHead) -> bool + 'static) {
        self.is_lost = Box::new(is_lost);
    }

    pub(super) fn act(&mut self, verb: Verb) -> Option<()> {
        self.run.add_step(verb).ok()
    }

    /// Lets one beat pass.
    pub(super) fn wait(&mut self) -> Option<()> {
        let until = self.world().now() + BEAT;
        loop {
            if (self.goal)(self.world()) || until > GIVE_UP {
                return None;
            }
            if self.run.advance(until) == Advance::Idle {
                break;
            }
        }
        self.run.rest_until(until);
        let world = self.world();
        let under_way = world.flights().filter(|flight| flight.sent() < until);
        let lost = under_way.map(Flight::head).filter(|&message| {
            message.kind() == MessageKind::AppendEntries && (self.is_lost)(world, message)
        });
        self.drop(
            MessageKind::AppendEntries,
            lost.map(|message| message.to).collect(),
        )
    }

    pub(super) fn wait_until(&mut self, is_over: impl Fn(&World) -> bool) -> Option<()> {
        while !is_over(self.world()) {
            self.wait()?;
        }
        Some(())
    }

    /// Waits until nothing is under way.
    pub(super) fn settle(&mut self) -> Option<()> {
        self.wait_until(is_quiet)
    }

    /// Drops the messages of this kind that are on their way to these servers.
    pub(super) fn drop(&mut self, kind: MessageKind, to: NodeSet) -> Option<()> {
        if to.is_empty() {
            return Some(());
        }
        self.act(Verb::Drop(InFlight {
            kind: Some(kind),
            to: Some(to.iter().collect()),
            ..InFlight::default()
        }))
    }

    /// Lets the election timer of a server run out. A leader has none, so it crashes and restarts first.
    pub(super) fn time_out(&mut self, server: NodeId) -> Option<()> {
        if self.world().leader() == Some(server) {
            self.act(Verb::Crash(server.into()))?;
            self.wait()?;
            self.wait()?;
            self.act(Verb::Restart(server.into()))?;
            self.wait()?;
        }
        self.act(Verb::Timeout(server.into()))
    }

    /// Lets a server campaign, and waits for all answers.
    pub(super) fn campaign(&mut self, server: NodeId) -> Option<()> {
        self.wait()?;
        self.time_out(server)?;
        self.settle()
    }

    /// Makes a server the leader of `term`. In the terms between, its requests for votes are lost.
    pub(super) fn elect(&mut self, server: NodeId, term: Term) -> Option<()> {
        let current = self.world().server(server)?.hard_state().current_term;
        let others = self.world().config().nodes.difference(server.into());
        self.wait()?;
        for failures in (1..term.0.checked_sub(current.0)?).rev() {
            self.time_out(server)?;
            if failures <= FAILURES_SHOWN || others.is_empty() {
                self.wait()?;
                self.drop(MessageKind::RequestVote, others)?;
                self.wait()?;
            }
        }
        self.time_out(server)?;
        self.wait_until(|world| world.leader() == Some(server))
    }

    /// A client writes the leader's term to `x`, so that the entry shows its term.
    pub(super) fn write(&mut self, leader: NodeId) -> Option<()> {
        self.wait()?;
        let world = self.world();
        let term = world.server(leader)?.hard_state().current_term;
        // A client whose write is uncommitted still waits.
        let is_free = |&id: &u32| {
            world
                .client(ClientId(id))
                .and_then(Client::current)
                .is_none()
        };
        let free = (0..u32::MAX).find(is_free)?;
        let client = self.run.client_named(&format!("c{}", free + 1));
        self.act(Verb::Operation {
            client,
            operation: Operation::Put {
                key: "x".into(),
                value: term.to_string().into(),
            },
            node: Some(leader.into()),
        })?;
        self.settle()
    }

    /// Ends the script with an expectation. `facts` returns `None` if the run has not proved its claim.
    pub(super) fn finish(
        mut self,
        title: &str,
        facts: impl FnOnce(&World) -> Option<Vec<Fact>>,
    ) -> Option<Scenario> {
        let until = self.world().now() + LAST_LOOK;
        self.run.run_to(until);
        if !self.run.is_ok() {
            return None;
        }

        let facts = facts(self.world())?.into_iter().chain([Fact::Safe]);
        let mut scenario = self.run.scenario().clone();
        scenario.title = title.to_owned();
        scenario.until = until;
        scenario.steps.push(Step {
            at: until,
            after_events: 0,
            line: Step::NO_LINE,
            verb: Verb::Expect(Expectation {
                items: facts
                    .map(|fact| ExpectedFact {
                        line: Step::NO_LINE,
                        fact,
                    })
                    .collect(),
                within: None,
                lasts: None,
            }),
        });

        // The steps get their lines. Without one, a step counts as an act of the person who watches.
        parse(&write(&scenario)).ok()
    }
}
