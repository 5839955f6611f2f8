//! One way in which a run can go: a script, and a record of the part that has been simulated. The
//! record has checkpoints, a search index, and the data that the page draws along its time axis.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_explain::wording::{ClientDeed, EventLine};
use flotilla_raft::{NodeId, NodeSet, Time};
use flotilla_simulator::metrics::Metrics;
use flotilla_simulator::scenario::{MAX_DURATION, RoleHolders, Scenario, Step, Target, Verb};
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{ClientEvent, ClientLetter, Happening, World};

use super::checkpoints::{Checkpoints, Granularity};
use super::episodes::{self, Episode};
use super::incidents::{self, Incident};
use super::lanes::{LaneChange, Lanes};
use super::leader_spans::{self, LeaderSpan};
use super::mark::{Before, Mark, MarkKind, all, each_line, each_mark, struck};
use super::moment::Moment;
use super::segments::Segments;

/// Unique within a timeline, even after a branch is discarded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub u32);

/// A step of the script that the run has taken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TakenStep {
    /// Index in the script.
    pub step: usize,
    /// The first tick of the step. A step with several actions takes several ticks.
    pub tick: u64,
    pub at: Time,
}

/// An action of a step that was possible.
#[derive(Clone, Debug)]
struct TakenAction {
    step: usize,
    tick: u64,
    struck: Option<NodeId>,
    roles: RoleHolders,
    deed: Option<ClientDeed>,
    /// The name of a step that has changed a timer.
    timer_change: Option<EventLine>,
}

/// One of the lab's clients that has sent a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LabSender {
    pub id: ClientId,
    pub letter: ClientLetter,
    pub beside: NodeId,
}

impl LabSender {
    fn of_last_event(world: &World) -> Option<Self> {
        let &Happening::Operation { number, .. } = world.happenings().first()? else {
            return None;
        };
        let client = world.lab_client_of(number)?;
        Some(Self {
            id: world.sender_of(number)?,
            letter: client.letter,
            beside: client.beside,
        })
    }
}

fn has_change(world: &World) -> bool {
    let is_write = |happening: &Happening| matches!(happening, Happening::Wrote { .. });
    let is_news = |event: &ClientEvent| {
        matches!(
            event,
            ClientEvent::Finds { is_new: true, .. } | ClientEvent::Lost(..)
        )
    };
    world.happenings().iter().any(is_write) || world.client_events().any(is_news)
}

/// The point at which the script of a branch leaves that of its parent.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub struct ForkPoint {
    /// Number of steps that both scripts share, and thus the index of the first different step.
    pub step: usize,
    pub at: Time,
}

/// A script, and a record of the part that has been simulated.
#[derive(Clone, Debug)]
pub struct Branch {
    pub(super) id: BranchId,
    pub(super) parent: Option<BranchId>,
    /// The branch that was shown when a user step forked this one. `parent` may be an ancestor of it.
    pub(super) forked_from: Option<BranchId>,
    pub(super) begin: ForkPoint,
    pub(super) script: Arc<Scenario>,
    pub(super) goes_on: bool,
    end: Moment,
    /// The end that a link reported, until `end` catches up with it. Otherwise the default.
    linked_end: Moment,
    done: Vec<TakenStep>,
    actions: Vec<TakenAction>,
    /// Each with the tick of its first request.
    senders: Vec<(u64, LabSender)>,
    pub(super) checkpoints: Checkpoints,
    pub(super) segments: Segments,
    lanes: Lanes,
    episodes: Vec<Episode>,
    incidents: Vec<Incident>,
    metrics: Metrics,
}

impl Branch {
    /// A branch without a parent. `run` must be at its start.
    pub(super) fn first(id: BranchId, run: &Run) -> Self {
        Self {
            id,
            parent: None,
            forked_from: None,
            begin: ForkPoint::default(),
            script: run.script().clone(),
            goes_on: run.is_open_ended(),
            end: Moment::of(run),
            linked_end: Moment::default(),
            done: Vec::new(),
            actions: Vec::new(),
            senders: Vec::new(),
            lanes: Lanes::of(run),
            episodes: Vec::new(),
            incidents: Vec::new(),
            metrics: Metrics::of(run.world(), run.tallies()),
            checkpoints: Checkpoints::of(run.clone(), Granularity::PAGE),
            segments: Segments::of(Granularity::PAGE.segment),
        }
    }

    /// Resets checkpoints and segments, so nothing may have been simulated yet.
    pub(super) fn set_granularity(&mut self, granularity: Granularity) {
        self.checkpoints = Checkpoints::of(self.start(), granularity);
        self.segments = Segments::of(granularity.segment);
    }

    /// A branch that has not been simulated yet. Its parent is chosen among `others`.
    pub(super) fn of_script(id: BranchId, script: Arc<Scenario>, others: &[Self]) -> Self {
        let seed = script.seed;
        let goes_on = script.is_live();
        let mut run = Run::new(script, seed);
        if goes_on {
            run.extend();
        }
        let branch = Self::first(id, &run);
        // The parent shares the longest prefix. `rev` lets the oldest branch win a tie.
        let parent = others
            .iter()
            .rev()
            .max_by_key(|other| branch.fork_point_from(other));
        Self {
            parent: parent.map(|parent| parent.id),
            begin: parent.map_or_else(ForkPoint::default, |parent| branch.fork_point_from(parent)),
            ..branch
        }
    }

    pub(super) fn fork_point_from(&self, other: &Self) -> ForkPoint {
        let ours = &self.script.steps;
        let others = &other.script.steps;
        let both = ours.iter().zip(others);
        let step = both
            .take_while(|(one, other)| is_same_step(one, other))
            .count();
        let next = [ours, others].map(|steps| steps.get(step).map(|step| step.at));
        let at = next.into_iter().flatten().min();
        let at = at.unwrap_or(self.script.until);
        ForkPoint { step, at }
    }

    /// Copies this branch up to the moment of `run`, which must lie on it. `parent` may be an
    /// ancestor of this branch.
    pub(super) fn fork(&self, id: BranchId, parent: BranchId, run: &Run) -> Self {
        let end = Moment::of(run);
        let mut fork = Self {
            id,
            parent: Some(parent),
            forked_from: Some(self.id),
            begin: ForkPoint {
                step: run.steps_taken(),
                at: end.at,
            },
            script: run.script().clone(),
            goes_on: run.is_open_ended(),
            end,
            linked_end: Moment::default(),
            ..self.clone()
        };
        fork.done.retain(|done| done.tick <= end.tick);
        fork.actions.retain(|action| action.tick <= end.tick);
        fork.senders.retain(|&(tick, _)| tick <= end.tick);
        fork.lanes.truncate(end.tick, run.world());
        fork.episodes.retain(|episode| episode.tick <= end.tick);
        fork.incidents.retain(|incident| incident.tick <= end.tick);
        fork.metrics.truncate(run.world(), run.tallies());
        fork.checkpoints.truncate(end.tick);
        fork.segments.truncate(end.tick);
        fork
    }

    /// Call this after every tick of a run on this branch. A tick is recorded only the first time,
    /// but a replay can bring back a dropped checkpoint.
    pub(super) fn observe_tick(&mut self, run: &Run, before: Before) {
        if run.ticks() > self.end.tick {
            self.record_new_tick(run, before);
        }
        self.extend_end(Moment::of(run));
        self.checkpoints.offer(run, self.end.tick);
    }

    /// Call this after a run has rested. The checks at the end of a scenario can find a violation
    /// even then.
    pub(super) fn observe_rest(&mut self, run: &Run, before: Before) {
        let moment = Moment::of(run);
        if moment > self.end && before.had_violation(run) {
            let kind = MarkKind::Violation;
            let nodes = all(run);
            // A search finds events by their ticks, and resting has none: the mark belongs to the next tick.
            let tick = moment.tick + 1;
            let at = moment.at;
            self.segments.note(tick, kind, nodes);
            self.lanes.mark(Mark {
                tick,
                at,
                kind,
                nodes,
            });
        }
        self.extend_end(moment);
    }

    fn extend_end(&mut self, moment: Moment) {
        self.end = self.end.max(moment);
        // The simulation has reached or passed the reported end, and is more reliable.
        if self.end.at > self.linked_end.at || self.end >= self.linked_end {
            self.linked_end = Moment::default();
        }
    }

    /// Notes the end that a link reports. It stays unverified until a journey goes there.
    pub(super) fn set_linked_end(&mut self, linked_end: Moment) {
        self.linked_end = linked_end;
        if !self.goes_on {
            self.linked_end.at = linked_end.at.min(self.script.until);
        }
        self.extend_end(self.end);
    }

    fn record_new_tick(&mut self, run: &Run, before: Before) {
        self.record_marks(run, before);
        each_line(run, before, |line, node| {
            self.segments.note_line(run.ticks(), line, node);
        });

        if before.had_event(run) {
            self.metrics.observe(run.world(), run.tallies());
            incidents::record(&mut self.incidents, run, before.had_action(run));
            if has_change(run.world()) {
                self.segments.note_change(run.ticks());
            }
        }
        if before.had_action(run) {
            if let Some(sender) = LabSender::of_last_event(run.world())
                && self.lab_senders().all(|known| known != sender)
            {
                self.senders.push((run.ticks(), sender));
            }
            self.actions.push(TakenAction {
                step: run.steps_taken() - 1,
                tick: run.ticks(),
                struck: struck(run),
                roles: run.roles_of_step(),
                deed: ClientDeed::of_event(run.world()),
                timer_change: EventLine::of_timer_change(run.world()),
            });
        }
        self.lanes.record(run);
        episodes::record(&mut self.episodes, run);
    }

    fn record_marks(&mut self, run: &Run, before: Before) {
        let tick = run.ticks();
        let at = run.world().now();
        let mut last = None;
        each_mark(run, before, |kind, nodes| {
            self.segments.note(tick, kind, nodes);

            // A partition cuts many links, but needs only one mark.
            let nodes = match kind {
                MarkKind::Network => NodeSet::EMPTY,
                _ => nodes,
            };
            if kind.is_rare() && last != Some((kind, nodes)) {
                last = Some((kind, nodes));
                self.lanes.mark(Mark {
                    tick,
                    at,
                    kind,
                    nodes,
                });
            }

            if kind == MarkKind::Act {
                let step = run.steps_taken() - 1;
                self.done.push(TakenStep { step, tick, at });
            }
        });
    }

    /// Clones a checkpoint into a complete run that continues on this branch.
    pub(super) fn restore(&self, checkpoint: &Run) -> Run {
        let mut run = self.checkpoints.with_records(checkpoint);
        self.update_script(&mut run);
        run
    }

    /// Makes `run` continue on this branch. It may carry an older script: checkpoints keep the
    /// script of their time, without later user steps.
    pub(super) fn update_script(&self, run: &mut Run) {
        if !Arc::ptr_eq(run.script(), &self.script) {
            run.follow(self.script.clone());
        }
        if self.goes_on {
            run.extend();
        }
    }
}

impl Branch {
    pub(super) fn start(&self) -> Run {
        self.restore(self.checkpoints.at_or_before(0))
    }

    /// `true` if the script has a user step at index `step` or later.
    pub(super) fn has_user_steps_after(&self, step: usize) -> bool {
        self.script.steps[step..].iter().any(Step::is_by_user)
    }

    /// The scenario to put into a link. Unlike in [`Branch::saved`], a live script stays live.
    pub fn shared(&self) -> Scenario {
        if self.script.is_live() {
            Scenario::clone(&self.script)
        } else {
            self.saved()
        }
    }

    /// The scenario to save as a file. If the branch goes on, the scenario lasts
    /// as long as the branch has been simulated.
    pub fn saved(&self) -> Scenario {
        let mut scenario = Scenario::clone(&self.script);
        if self.goes_on {
            let last = scenario.steps.last().map_or(Time::ZERO, |step| step.at);
            let end = if self.script.is_live() {
                Time::ZERO
            } else {
                self.script.until
            };
            // A scenario file lasts at most a day.
            let latest = Time::ZERO + MAX_DURATION;
            scenario.until = last.max(self.known().at).max(end).min(latest);
        }
        scenario
    }
}

impl Branch {
    pub const fn id(&self) -> BranchId {
        self.id
    }

    /// `None` for the root of the tree of branches.
    pub const fn parent(&self) -> Option<BranchId> {
        self.parent
    }

    /// The point at which the branch leaves its parent.
    pub const fn begin(&self) -> ForkPoint {
        self.begin
    }

    /// The user step that forked this branch, or else its first own step. `None` without a parent.
    pub fn act(&self) -> Option<&Step> {
        self.parent?;
        let own_steps = self.script.steps.get(self.begin.step..)?;
        let act = own_steps.iter().find(|step| step.is_by_user());
        act.or(own_steps.first())
    }

    /// The latest moment that this timeline has simulated.
    pub const fn end(&self) -> Moment {
        self.end
    }

    /// The same as [`Branch::end`], or the later end that a link reported.
    pub fn known(&self) -> Moment {
        if self.linked_end == Moment::default() {
            self.end
        } else {
            self.linked_end
        }
    }

    /// The time of [`Branch::known`], or that of the script's last step if it is a user step and comes
    /// later.
    pub fn known_until(&self) -> Time {
        let known_at = self.known().at;
        match self.script.steps.last() {
            Some(step) if step.is_by_user() => step.at.max(known_at),
            _ => known_at,
        }
    }

    /// All steps, both taken and still to come.
    pub const fn script(&self) -> &Arc<Scenario> {
        &self.script
    }

    /// `true` if the branch continues after the end of its script.
    pub const fn is_open_ended(&self) -> bool {
        self.goes_on
    }

    /// The steps taken up to [`Branch::end`], in order.
    pub fn done(&self) -> &[TakenStep] {
        &self.done
    }

    pub fn lab_senders(&self) -> impl Iterator<Item = LabSender> {
        self.senders.iter().map(|&(_, sender)| sender)
    }

    /// The verb of a step, with the names of the servers that it has reached. `None` if the step has done nothing at all.
    pub fn verb_as_taken(&self, step: usize) -> Option<Verb> {
        let first = self.actions.partition_point(|action| action.step < step);
        let actions = self.actions[first..]
            .iter()
            .take_while(|action| action.step == step);
        let mut verb = self.script.steps.get(step)?.verb.clone();
        actions.clone().next()?.roles.name_in(&mut verb);

        let struck = NodeSet::from_iter(actions.filter_map(|action| action.struck));
        if let Target::Nodes(servers) = verb.target()
            && !struck.is_empty()
        {
            *servers = struck.iter().collect();
        }
        Some(verb)
    }

    /// The client and the request of a step that acted at one of the lab's clients.
    pub fn deed_of(&self, step: usize) -> Option<&ClientDeed> {
        self.first_action_of(step)?.deed.as_ref()
    }

    fn first_action_of(&self, step: usize) -> Option<&TakenAction> {
        let first = self.actions.partition_point(|action| action.step < step);
        self.actions.get(first).filter(|action| action.step == step)
    }

    /// The name of the step with this index: its deed or its change of a timer, or else its verb.
    pub fn name_of(&self, step: usize) -> EventLine {
        let deed = self.deed_of(step).cloned().map(ClientDeed::into_line);
        deed.or_else(|| self.first_action_of(step)?.timer_change.clone())
            .unwrap_or_else(|| EventLine::of_act(&self.script.steps[step].verb))
    }

    /// The changes of the nodes' roles, oldest first. At 65,536 changes, the older half is dropped.
    pub fn lanes(&self) -> &[LaneChange] {
        self.lanes.changes()
    }

    /// The rare events, oldest first. At 65,536 marks, the older half is dropped.
    pub fn marks(&self) -> &[Mark] {
        self.lanes.marks()
    }

    /// The oldest come first. A very long run loses its oldest episodes.
    pub fn episodes(&self) -> &[Episode] {
        &self.episodes
    }

    /// The oldest come first. A very long run loses its oldest incidents.
    pub fn incidents(&self) -> &[Incident] {
        &self.incidents
    }

    /// The oldest come first.
    pub fn leader_spans(&self) -> Vec<LeaderSpan> {
        leader_spans::of(self.lanes())
    }

    /// Counters and latencies over time.
    pub const fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Every node that has existed on this branch.
    pub fn nodes(&self) -> NodeSet {
        self.lanes.nodes()
    }

    /// The number of checkpoints.
    pub fn checkpoints(&self) -> usize {
        self.checkpoints.len()
    }
}

/// Ignores line numbers, which links do not keep.
pub(super) fn is_same_step(one: &Step, other: &Step) -> bool {
    (one.at, one.after_events, &one.verb) == (other.at, other.after_events, &other.verb)
}
