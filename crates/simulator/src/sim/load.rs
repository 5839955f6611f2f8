//! Loads: clients that send random operations at a given rate.

use std::sync::Arc;

use flotilla_raft::{Span, Time};

use super::action::LoadConfig;
use super::config::SpanRange;
use super::event::Happening;
use super::queue::Trigger;
use super::random::Stream;
use super::world::World;
use crate::sim::kv::{ClientId, Operation};

/// If a client of a load has this many operations waiting, the load skips its next one. The backlog
/// of a slow cluster thus stays small.
const BACKLOG_MAX: usize = 8;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Load {
    config: LoadConfig,
    random: Stream,
    clients: Vec<ClientId>,
    asked: u64,
}

impl Load {
    pub(super) const fn until(&self) -> Time {
        self.config.until
    }
}

impl World {
    pub fn under_load(&self) -> bool {
        self.load().is_some()
    }

    /// Returns the newest load that still runs.
    pub fn load(&self) -> Option<LoadConfig> {
        let mut configs = self.loads.iter().rev().map(|load| load.config);
        configs.find(|config| config.until > self.now)
    }

    /// Operations that clients have already requested continue.
    pub(super) fn stop_loads(&mut self) {
        let now = self.now;
        for load in &mut self.loads {
            load.config.until = load.config.until.min(now);
        }
        self.emit(Happening::LoadStopped);
    }

    pub(super) fn begin_load(&mut self, config: LoadConfig) {
        let number = self.loads.len() as u32;
        let clients: Vec<_> = (1..=config.clients)
            .map(|client| match number {
                0 => self.clients.named(&format!("load-{client}")),
                _ => self.clients.named(&format!("load{}-{client}", number + 1)),
            })
            .collect();
        for &client in &clients {
            self.clients.set_region(client, config.region);
        }
        self.loads.push(Load {
            config,
            random: Stream::new(self.seed, "load", u64::from(number)),
            clients,
            asked: 0,
        });
        self.next_load(number);
    }

    pub(super) fn load_due(&mut self, number: u32) {
        let load = &mut self.loads[number as usize];
        let client = load.clients[load.random.below(load.clients.len() as u64) as usize];
        let key: Arc<str> =
            format!("k{}", load.random.below(u64::from(load.config.keys)) + 1).into();
        let write = load.random.happens(load.config.writes);
        load.asked += 1;
        let value = load.asked.to_string().into();
        let operation = if write {
            Operation::Put { key, value }
        } else {
            Operation::Get { key }
        };
        let backlog = self
            .clients
            .get(client)
            .map_or(0, |client| client.backlog());
        if backlog < BACKLOG_MAX {
            self.client_asks(client, operation, None);
        } else {
            self.clients.skipped += 1;
        }
        self.next_load(number);
    }

    /// The interval is uniformly distributed around the load's mean.
    fn next_load(&mut self, number: u32) {
        let now = self.now;
        let load = &mut self.loads[number as usize];
        let mean = load.config.interval;
        let range = SpanRange::new(Span(1), mean * 2).unwrap_or(SpanRange::exactly(Span(1)));
        let at = now + load.random.span(range);
        if at < load.config.until {
            self.schedule(at, Trigger::Load(number));
        }
    }
}
