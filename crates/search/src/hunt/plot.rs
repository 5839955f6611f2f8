//! Plots: sequences of steps that aim at known weak spots, which single random steps rarely reach. Correct Raft
//! survives all of them.

use std::collections::VecDeque;

use flotilla_raft::{MessageKind, NodeId, Span};
use flotilla_simulator::scenario::{BareRun, InFlight, Links, NodeSelector, Selector, Verb};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{ClockRate, NetworkChange, ReadMode, SpanRange, Stream};

use super::bias::Pause;
use super::setting::{clock_rates, percent, pick};
use super::verbs::{VerbSource, ids};

/// The remaining steps of a plot, each with the pause before it.
#[derive(Clone, Debug, Default)]
pub(super) struct Plot {
    acts: VecDeque<(Pause, Verb)>,
    /// Maps each client of the plot to a client of the run. A client is added at its first step, because the parser
    /// numbers clients in order of appearance.
    clients: Vec<(ClientId, ClientId)>,
}

impl Plot {
    /// Draws a plot around the leader; `None` if there is no leader or no other node.
    pub(super) fn new(
        verbs: &mut VerbSource,
        run: &mut BareRun,
        random: &mut Stream,
    ) -> Option<Self> {
        let leader = run.world().leader()?;
        let mut others = ids(run.world());
        others.retain(|&id| id != leader);
        random.shuffle(&mut others);
        let mut builder = PlotBuilder {
            plot: Self::default(),
            successor: *others.first()?,
            leader,
            others,
            verbs,
            run,
            random,
        };
        match builder.random.below(8) {
            0 | 1 => builder.succession(),
            2 => builder.cut_short(),
            3 | 4 => builder.rival_changes(),
            5 => builder.old_snapshot(),
            6 => builder.overtaken_twice(),
            _ => builder.unaware_successor(),
        }
        Some(builder.plot)
    }

    /// The pause before the next step; `None` at the end of the plot.
    pub(super) fn pause(&self) -> Option<Pause> {
        self.acts.front().map(|(pause, _)| *pause)
    }

    pub(super) fn next(&mut self, run: &mut BareRun) -> Option<Verb> {
        let (_, mut verb) = self.acts.pop_front()?;
        // A step that will be skipped must not add a client.
        let can_be_done = verb.actions(run.world()).is_ok();
        if let Verb::Operation { client, .. } = &mut verb
            && can_be_done
        {
            *client = self.run_client(*client, run);
        }
        Some(verb)
    }

    /// Returns the run's client with the same number if it is free, or else the first free one.
    fn run_client(&mut self, client: ClientId, run: &mut BareRun) -> ClientId {
        if let Some(&(_, run_client)) = self
            .clients
            .iter()
            .find(|(plot_client, _)| *plot_client == client)
        {
            return run_client;
        }

        let existing = run.scenario().clients.len() as u32;
        let is_free = |id: &ClientId| self.clients.iter().all(|(_, run_client)| run_client != id);
        let number = if client.0 <= existing && is_free(&client) {
            client.0
        } else {
            (0..=existing)
                .map(ClientId)
                .find(is_free)
                .map_or(0, |id| id.0)
        };

        let run_client = run.client_named(&format!("c{}", number + 1));
        self.clients.push((client, run_client));
        run_client
    }
}

struct PlotBuilder<'a> {
    plot: Plot,
    leader: NodeId,
    /// The node that the plot makes the next leader.
    successor: NodeId,
    /// All but the leader, the successor first.
    others: Vec<NodeId>,
    verbs: &'a mut VerbSource,
    run: &'a mut BareRun,
    random: &'a mut Stream,
}

impl PlotBuilder<'_> {
    fn then(&mut self, pause: Pause, verb: Verb) {
        self.plot.acts.push_back((pause, verb));
    }

    fn perhaps(&mut self, percentage: u64) -> bool {
        percent(self.random, percentage)
    }

    /// Draws a pause between `low` and `high` milliseconds.
    fn span(&mut self, low: u64, high: u64) -> Pause {
        Pause::Span(Span(low * 1_000 + self.random.below((high - low) * 1_000)))
    }

    /// A client writes to a node.
    fn put(&mut self, pause: Pause, number: u64, node: impl Into<NodeSelector>) {
        let key = "x".into();
        let value = self.verbs.value();
        self.ask(pause, number, Operation::Put { key, value }, node.into());
    }

    fn get(&mut self, pause: Pause, number: u64, node: NodeId) {
        self.ask(
            pause,
            number,
            Operation::Get { key: "x".into() },
            node.into(),
        );
    }

    fn ask(&mut self, pause: Pause, number: u64, operation: Operation, node: NodeSelector) {
        let client = ClientId(number as u32 - 1);
        let node = Some(node);
        self.then(
            pause,
            Verb::Operation {
                client,
                operation,
                node,
            },
        );
    }

    /// Takes a step after a pause between `low` and `high` milliseconds.
    fn after(&mut self, low: u64, high: u64, verb: Verb) {
        let pause = self.span(low, high);
        self.then(pause, verb);
    }

    fn all_others(&self) -> Selector {
        several(&self.others)
    }

    /// The leader does not hear that another node takes over. Clients write to both, and read from the old one.
    fn succession(&mut self) {
        let old = NodeSelector::Node(self.leader);
        if self.is_leased() && self.perhaps(60) {
            self.slow_leader();
        }
        self.put(Pause::None, 1, old);
        let transfers = self.perhaps(40);
        self.leave_behind(transfers);
        for number in 1..=self.random.below(4) {
            self.put(Pause::None, number, old);
        }
        if !transfers && self.perhaps(30) {
            self.after(10, 600, Verb::Timeout(self.successor.into()));
        }
        for _ in 0..=self.random.below(2) {
            self.put(Pause::Election, 2, NodeSelector::Leader);
        }
        let pause = self.span(30, 90);
        self.get(pause, 3, self.leader);
        if self.perhaps(40) {
            self.after(5, 60, Verb::Snapshot(NodeSelector::Leader.into()));
        }
        if self.perhaps(70) {
            self.after(5, 200, Verb::Heal(None));
        }
    }

    fn is_leased(&self) -> bool {
        self.run.world().config().raft.reads == ReadMode::Lease
    }

    /// Sets the clocks as far apart as allowed, so that the leader's lease may outlast the promises of its followers.
    fn slow_leader(&mut self) {
        let rates = clock_rates(&self.run.world().config().raft);
        let slow = rates[0];
        let fast = rates[rates.len() - 1];
        for (nodes, rate) in [(self.leader.into(), slow), (self.all_others(), fast)] {
            if let Some(rate) = ClockRate::new(rate) {
                self.then(Pause::None, Verb::Clock { nodes, rate });
            }
        }

        // Waits for the promises made at the old rates to expire.
        let pause = self.span(50, 400);
        self.put(pause, 1, NodeSelector::Node(self.leader));
    }

    /// Cuts the leader off. With `transfers`, it first tells its successor to take over.
    fn leave_behind(&mut self, transfers: bool) {
        let pause = self.span(20, 80);
        let deaf = Verb::Cut(Links::Direction {
            from: self.all_others(),
            to: self.leader.into(),
        });
        if transfers {
            let successor = NodeSelector::Node(self.successor);
            self.then(pause, Verb::Transfer(successor));
            self.then(Pause::Transfer, deaf);
        } else if self.perhaps(75) {
            self.then(pause, Verb::Isolate(self.leader.into()));
        } else {
            self.then(pause, deaf);
        }
    }

    /// A new leader crashes after only some of its entries have arrived, and another node is elected.
    fn cut_short(&mut self) {
        let new = self.successor;
        let other = self.others[self.others.len() - 1];

        self.then(Pause::None, Verb::Timeout(new.into()));
        if self.perhaps(50) {
            let rest = several(&self.others[1..]);
            if self.others.len() > 1 {
                self.then(Pause::Election, Verb::Cut(Links::Between(new.into(), rest)));
            }
        }

        let pause = match self.random.below(3) {
            0 => self.span(1, 60),
            1 => Pause::Events(1 + self.random.below(12)),
            _ => Pause::Commit,
        };
        let entries = InFlight {
            kind: Some(MessageKind::AppendEntries),
            from: Some(new.into()),
            ..InFlight::default()
        };
        self.then(pause, Verb::Drop(entries));
        self.then(Pause::None, Verb::Crash(new.into()));

        for _ in 0..2 {
            self.after(1, 40, Verb::Timeout(other.into()));
        }
        if self.perhaps(50) {
            self.after(1, 60, Verb::Restart(new.into()));
        }
    }

    /// The successor has a committed entry, but does not know that it is committed. Nodes without the entry elect it,
    /// and a client reads from it at once.
    fn unaware_successor(&mut self) {
        let leader = self.leader;
        let successor = self.successor;
        // The leader needs this many followers for a majority.
        let needed = self.others.len().div_ceil(2);
        let (_, behind) = self.others.split_at(needed);
        if behind.is_empty() {
            return;
        }

        let behind = several(behind);
        self.then(Pause::None, Verb::Isolate(behind));
        self.put(Pause::None, 1, NodeSelector::Node(leader));
        self.then(Pause::Commit, Verb::Isolate(leader.into()));

        let rest = several(&self.others[1..]);
        let back = Links::Between(successor.into(), rest);
        self.then(Pause::None, Verb::Heal(Some(back)));
        for _ in 0..2 {
            self.after(1, 40, Verb::Timeout(successor.into()));
        }
        self.get(Pause::Election, 2, successor);
    }

    /// Figure 8 of the paper: two leaders each append an entry that reaches nobody. The first leads again and
    /// replicates its old entry. Then it is cut off, and the second returns.
    fn overtaken_twice(&mut self) {
        let first = self.leader;
        let second = self.successor;
        if self.others.len() < 2 {
            return;
        }
        let rest = several(&self.others[1..]);
        let back = |node: NodeId| Verb::Heal(Some(Links::Between(node.into(), rest.clone())));

        self.then(Pause::None, Verb::Isolate(first.into()));
        self.put(Pause::None, 1, NodeSelector::Node(first));
        self.after(1, 40, Verb::Timeout(second.into()));
        self.then(Pause::Election, Verb::Isolate(second.into()));

        for (node, until) in [(first, Pause::Commit), (second, Pause::Election)] {
            self.then(Pause::None, back(node));
            // The first timeout leads to a term in which the others have already voted.
            for _ in 0..2 {
                self.after(1, 40, Verb::Timeout(node.into()));
            }
            self.then(until, Verb::Isolate(node.into()));
        }
    }

    /// Two leaders that cannot hear each other both change the members. Nodes that know neither change then elect the
    /// first again.
    fn rival_changes(&mut self) {
        let alone = vec![self.leader.into(), self.all_others()];
        self.then(Pause::None, Verb::Partition(alone));
        // The first leader tends to remove a node that the second one needs.
        let ally = self.others[self.others.len().min(2) - 1];
        let first = Self::removal(self.random, &self.others, ally);
        self.then(Pause::None, first);
        self.after(1, 20, Verb::Timeout(self.successor.into()));

        // Separates the new leader and a few others before anybody has its first entry.
        let place = if self.perhaps(70) {
            self.others.len().div_ceil(2)
        } else {
            1 + self.random.below(self.others.len() as u64) as usize
        };
        let (with, without) = self.others.split_at(place);
        let mut rest = without.to_vec();
        rest.push(self.leader);
        let groups = vec![several(with), several(&rest)];
        self.then(Pause::Election, Verb::Partition(groups));

        let second = Self::removal(self.random, &rest, self.leader);
        self.then(Pause::Events(1), second);

        // The old leader ignores timeouts until it hears of a later term.
        for _ in 0..3 {
            self.after(20, 100, Verb::Timeout(self.leader.into()));
        }
    }

    /// A membership change that removes one of `all`, usually the `likely` one.
    fn removal(random: &mut Stream, all: &[NodeId], likely: NodeId) -> Verb {
        let out = if percent(random, 70) {
            likely
        } else {
            pick(random, all)
        };

        if random.below(4) == 0 {
            Verb::Members(all.iter().copied().filter(|&id| id != out).collect())
        } else {
            Verb::Remove(NodeSelector::Node(out))
        }
    }

    /// A lagging follower is sent a snapshot that is so slow that newer snapshots and entries overtake it.
    fn old_snapshot(&mut self) {
        let leader = self.leader;
        let behind = Selector::from(self.successor);
        let (away, back) = match self.random.below(2) {
            0 => (Verb::Crash(behind.clone()), Verb::Restart(behind)),
            _ => (Verb::Isolate(behind), Verb::Heal(None)),
        };
        self.then(Pause::None, away);
        for number in 1..=2 {
            self.put(Pause::None, number, leader);
        }
        self.after(30, 120, Verb::Snapshot(self.leader.into()));

        let usual = self.run.world().config().network.latency;
        let slow = pick(self.random, &[(200, 600), (1_000, 3_000)]);
        let set_latency = |latency| {
            Verb::Network(NetworkChange {
                latency: Some(latency),
                ..NetworkChange::default()
            })
        };
        self.then(
            Pause::None,
            set_latency(SpanRange::from_millis(slow.0, slow.1)),
        );
        self.then(Pause::None, back);
        self.after(40, 130, set_latency(usual));

        for number in 1..=2 {
            let pause = self.span(20, 250);
            self.put(pause, number, leader);
        }
        let late = InFlight {
            kind: Some(MessageKind::InstallSnapshot),
            to: Some(self.successor.into()),
            ..InFlight::default()
        };
        self.after(20, 250, Verb::Deliver(late));
    }
}

fn several(nodes: &[NodeId]) -> Selector {
    nodes.iter().copied().collect()
}
