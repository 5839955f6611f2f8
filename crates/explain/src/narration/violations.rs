//! The sentences about violations, stale reads and lost writes.

use flotilla_raft::{NodeSet, Rule};
use flotilla_simulator::check::{Linearizability, Property};
use flotilla_simulator::scenario::StartFlaw;
use flotilla_simulator::sim::kv::Response;
use flotilla_simulator::sim::{Happening, OperationStep, Outcome, ReadMode, Server};
use flotilla_text::i18n::catalogue;

use super::entries::shortened;
use super::{Sentence, short_form};
use crate::facts::{ClientKnowledge, EntryStanding, missed_write, recent_operations};
use crate::observed::ObservedRun;
use crate::observed::majority::newest_configuration;
use crate::wording::{Damage, InWords, RuleTitles, Several, on_one_line};

catalogue! {
    /// Something in a run that Raft's guarantees exclude.
    pub enum BrokenAssumption {
        WipedDisk(servers: Several): "The disk of {servers} was wiped." | "The disks of {servers} were wiped." for servers;
        ChangedRule(rules: RuleTitles): "A rule is changed: {rules}.";
        LocalReads: "Local reads are on.";
        Clocks: "The clocks differed more than leases allow.";
        ImpossibleStart: "This start cannot occur in Raft.";
    }
}

impl BrokenAssumption {
    /// The assumptions that this run breaks. Local reads and clocks can spoil only the results of reads.
    pub(crate) fn all(run: ObservedRun<'_>, concerns_reads: bool) -> Vec<Self> {
        // The settings of a recorded run are not those of its servers.
        if run.world.is_trace() {
            return Vec::new();
        }

        let config = run.world.config();
        let mut broken = Vec::new();

        let unrepaired = run.chronicle.unrepaired(run.world);
        if !unrepaired.is_empty() {
            broken.push(Self::WipedDisk(Several(unrepaired)));
        }
        if !config.raft.policy.is_correct() {
            broken.push(Self::ChangedRule(RuleTitles(config.raft.policy)));
        }
        if StartFlaw::as_cause(config).is_some() {
            broken.push(Self::ImpossibleStart);
        }

        match config.raft.reads {
            ReadMode::Local if concerns_reads => broken.push(Self::LocalReads),
            ReadMode::Lease if concerns_reads && run.chronicle.has_clocks_apart() => {
                broken.push(Self::Clocks)
            }
            ReadMode::Local | ReadMode::Lease | ReadMode::Log | ReadMode::ReadIndex => {}
        }

        // A server that has its entries back may still have forgotten a vote.
        let wiped = run
            .world
            .servers()
            .iter()
            .filter(|server| server.was_wiped());
        let wiped: NodeSet = wiped.map(Server::id).collect();
        if broken.is_empty() && !wiped.is_empty() {
            broken.push(Self::WipedDisk(Several(wiped)));
        }
        broken
    }
}

/// Remembers the damage that has had its sentence.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct ToldDamage {
    violations: usize,
    /// The numbers of the requests that were saved, and are lost.
    pub(super) lost_writes: Vec<u64>,
}

impl ToldDamage {
    /// The sentences about the damage of the last event, the most telling one last. A recorded run has its own findings.
    pub(super) fn next(&mut self, run: ObservedRun<'_>) -> Vec<Sentence> {
        if run.world.is_trace() {
            return Vec::new();
        }

        let sentence = |damage, concerns_reads| {
            Sentence::Violation(BrokenAssumption::all(run, concerns_reads), damage)
        };
        let mut told = Vec::from_iter(wrong_result(run).map(|damage| sentence(damage, true)));
        told.extend(
            self.new_violation(run)
                .map(|damage| sentence(damage, false)),
        );
        for damage in self.new_lost_writes(run) {
            told.push(sentence(damage, false));
        }
        told
    }

    /// Of the simulator's own checks, only the run's first failure is news.
    pub(super) fn new_violation(&mut self, run: ObservedRun<'_>) -> Option<Damage> {
        let all = run.monitor.violations();
        let told = std::mem::replace(&mut self.violations, all.len());
        let new = all.get(told..)?;

        let harm = new
            .iter()
            .find(|violation| violation.property.is_in_figure_3());
        let violation = if told == 0 {
            harm.or(new.first())
        } else {
            harm
        }?;
        endangered_write(run).or(Some(Damage::Found(InWords(Box::new(
            violation.detail.clone(),
        )))))
    }

    fn new_lost_writes(&mut self, run: ObservedRun<'_>) -> Vec<Damage> {
        let world = run.world;
        let mut violations = run.monitor.violations().iter();
        if violations.all(|violation| violation.property == Property::Liveness)
            || !world.happenings().iter().any(may_lose_entry)
        {
            return Vec::new();
        }

        self.lost_writes
            .retain(|&number| world.requests().any(|request| request == number));
        let mut damage = Vec::new();
        for record in world
            .requests()
            .filter_map(|number| world.operation(number))
        {
            if !self.lost_writes.contains(&record.number)
                && ClientKnowledge::of(record, run) == ClientKnowledge::SavedButLost
            {
                self.lost_writes.push(record.number);
                damage.push(Damage::LostWrite(
                    short_form(&record.operation),
                    record.number,
                ));
            }
        }
        damage
    }
}

/// `None` unless the last event is a wipe, and a majority now lacks a committed write. Names the newest such write.
fn endangered_write(run: ObservedRun<'_>) -> Option<Damage> {
    let world = run.world;
    let mut happenings = world.happenings().iter();
    if !happenings.any(|happening| matches!(happening, Happening::Wiped(_))) {
        return None;
    }

    let voters = newest_configuration(world);
    let recent = recent_operations(world);
    let mut writes = recent.filter(|record| !record.operation.is_read());
    writes.find_map(|write| {
        let EntryStanding::Committed(entry) = EntryStanding::of(write.number, run.witness) else {
            return None;
        };

        let servers = world.servers().iter();
        let lacking = servers.filter(|server| !server.log().covers(entry.index, entry.term));
        let lacking = NodeSet::from_iter(lacking.map(Server::id)).intersection(voters.electorate());
        voters.is_quorum(lacking).then(|| {
            Damage::Endangered(Several(lacking), short_form(&write.operation), write.number)
        })
    })
}

/// `false` as long as all checks hold.
pub(super) fn may_have_damage(run: ObservedRun<'_>) -> bool {
    !run.monitor.is_safe() || matches!(run.monitor.linearizability(), Linearizability::Broken(_))
}

const fn may_lose_entry(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Wiped(_)
            | Happening::Crashed(_)
            | Happening::Rule(_, Rule::LeaderCommit { .. } | Rule::TruncateConflict { .. })
    )
}

/// Tells the run's first wrong result, and each stale read that a person has sent.
fn wrong_result(run: ObservedRun<'_>) -> Option<Damage> {
    let Linearizability::Broken(first) = run.monitor.linearizability() else {
        return None;
    };

    if first.event == run.world.events() {
        let contradiction = InWords(Box::new(first.detail.clone()));
        return stale_read(first.operation, run)
            .or(Some(Damage::WrongResult(contradiction, first.operation)));
    }

    run.world
        .happenings()
        .iter()
        .find_map(|happening| match *happening {
            Happening::Operation {
                number,
                step: OperationStep::Ok,
            } if run.world.requests().any(|request| request == number) => stale_read(number, run),
            _ => None,
        })
}

fn stale_read(number: u64, run: ObservedRun<'_>) -> Option<Damage> {
    let read = run.world.operation(number)?;
    let Outcome::Ok(Response::Value(value)) = &read.outcome else {
        return None;
    };

    let write = short_form(&missed_write(read, run)?.operation);
    let server = read.answered_by?;
    Some(match value {
        Some(value) => Damage::StaleValue(server, shortened(&on_one_line(value)), write, number),
        None => Damage::StaleNothing(server, write, number),
    })
}
