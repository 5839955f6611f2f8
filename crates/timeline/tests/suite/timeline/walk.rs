//! Computes where each move of a timeline must arrive, by running from the start tick by tick,
//! without checkpoints or segments.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{Node, NodeId, NodeSet, Role, Rule, Time};
use flotilla_simulator::metrics::FigureLine;
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_simulator::sim::{Happening, OperationStep, Server, World};
use flotilla_timeline::{Branch, MarkKind, Moment, Timeline};

use super::Act;

/// The expected destination of a move.
#[derive(Debug)]
pub enum Target {
    /// The playhead does not move.
    Same,
    /// This time, after all ticks that are due by then.
    AllBy(Time),
    /// Just after this tick, before any time passes.
    JustAfter(u64),
    /// Just before the step with this index, at its time.
    Before(usize),
    Moment(Moment),
    /// An act happens at the playhead.
    Act,
}

/// The run after one tick, and the kinds of events in that tick.
struct Walked<'a> {
    run: &'a Run,
    kinds: Vec<(MarkKind, NodeSet)>,
}

/// Runs from the start while `each` returns `true`, and returns the run.
fn walk(
    script: &Arc<Scenario>,
    goes_on: bool,
    until: Time,
    mut each: impl FnMut(&Walked) -> bool,
) -> Run {
    let mut run = Run::of(script.clone());
    if goes_on {
        run.extend();
    }
    let kinds = Vec::new();
    let mut more = each(&Walked { run: &run, kinds });
    while more {
        let (steps, violations) = (run.steps_taken(), run.monitor().violations().len());
        if run.advance(until) == Advance::Idle {
            break;
        }
        let happenings = run.world().happenings().iter();
        let mut kinds: Vec<_> = happenings.filter_map(kind).collect();
        if run.steps_taken() > steps {
            kinds.push((MarkKind::Act, NodeSet::EMPTY));
        }
        if run.monitor().violations().len() > violations {
            let servers = run.world().servers().iter();
            kinds.push((MarkKind::Violation, servers.map(Server::id).collect()));
        }
        more = each(&Walked { run: &run, kinds });
    }
    run
}

fn kind(happening: &Happening) -> Option<(MarkKind, NodeSet)> {
    use Happening::*;
    let of = |nodes: &[NodeId]| nodes.iter().copied().collect();
    Some(match happening {
        Rule(node, rule) => (of_rule(rule)?, of(&[*node])),
        Crashed(node) | Restarted(node) | Paused(node) | Resumed(node) | Wiped(node)
        | Added(node) => (MarkKind::Node, of(&[*node])),
        Clock { node, .. } => (MarkKind::Node, of(&[*node])),
        Isolated(node) => (MarkKind::Network, of(&[*node])),
        LinkCut(from, to) | LinkHealed(from, to) | Link { from, to, .. } => {
            (MarkKind::Network, of(&[*from, *to]))
        }
        Partitioned(groups) => {
            let groups = groups.iter().copied();
            (
                MarkKind::Network,
                groups.fold(NodeSet::EMPTY, NodeSet::union),
            )
        }
        Network(_) | Reads(_) | ChaosBegan | ChaosEnded | AllHealed | Copied(..) | Delayed(..)
        | LoadStopped => (MarkKind::Network, NodeSet::EMPTY),
        Operation {
            step: OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown,
            ..
        } => (MarkKind::Answer, NodeSet::EMPTY),
        _ => return None,
    })
}

fn of_rule(rule: &Rule) -> Option<MarkKind> {
    Some(match rule {
        Rule::StartElection { .. } | Rule::StartPreVote { .. } => MarkKind::Election,
        Rule::BecomeLeader { .. } => MarkKind::Leader,
        Rule::StepDown { .. } => MarkKind::StepDown,
        Rule::LeaderCommit { .. } => MarkKind::Commit,
        Rule::FollowerCommit { .. } => MarkKind::Learned,
        _ => return None,
    })
}

impl Target {
    /// The target of `act` from the current playhead.
    pub fn of(timeline: &Timeline, act: &Act) -> Self {
        let (branch, run) = (timeline.branch(), timeline.run());
        let now = timeline.moment();
        match *act {
            Act::Play(micros) => Self::AllBy(Time(now.at.0 + micros)),
            Act::Seek(micros) => Self::AllBy(Time(micros)),
            Act::SeekEvent(number) => after_event(branch, now, number),
            Act::Step => match after_event(branch, now, run.world().events() + 1) {
                // After the last event comes the end.
                Self::Moment(_) if !branch.is_open_ended() => Self::AllBy(branch.script().until),
                target => target,
            },
            Act::StepBack => match (is_resting(branch, now), run.world().events()) {
                (false, 0) => Self::Same,
                (false, events) => after_event(branch, now, events - 1),
                (true, events) => after_event(branch, now, events),
            },
            Act::BeforeAction => match (0..run.steps_taken()).rfind(|&step| is_act(branch, step)) {
                Some(step) => Self::Before(step),
                None => Self::Same,
            },
            Act::Show(place) => {
                let branches = timeline.branches();
                let other = &branches[place % branches.len()];
                if other.id() == branch.id() {
                    Self::Same
                } else if now.at < other.known_until() {
                    Self::AllBy(now.at)
                } else {
                    end(other)
                }
            }
            Act::End => end(branch),
            Act::Find(back, kind) => {
                let kind = MarkKind::STATES[usize::from(kind)];
                if back {
                    back_to(branch, now, kind)
                } else {
                    on_to(branch, now, kind, Time(now.at.0 + 500_000))
                }
            }
            Act::Discard(_) | Act::Extend => Self::Same,
            _ => Self::Act,
        }
    }

    /// Asserts that the playhead has arrived. `before` is its position before the move.
    pub fn assert_is(&self, timeline: &Timeline, before: Moment) {
        let (branch, now) = (timeline.branch(), timeline.moment());
        let (script, goes_on) = (branch.script(), branch.is_open_ended());
        let moment = match *self {
            Self::Same => before,
            Self::AllBy(at) => {
                let at = if goes_on { at } else { at.min(script.until) };
                let tick = walk(script, goes_on, at, |_| true).ticks();
                Moment { tick, at }
            }
            Self::JustAfter(tick) => Moment::of(&walk(script, goes_on, Time(u64::MAX), |walked| {
                walked.run.ticks() < tick
            })),
            Self::Before(step) => {
                let mut tick = 0;
                walk(script, goes_on, Time(u64::MAX), |walked| {
                    let goes_on = walked.run.steps_taken() <= step;
                    if goes_on {
                        tick = walked.run.ticks();
                    }
                    goes_on
                });
                Moment {
                    tick,
                    at: script.steps[step].at,
                }
            }
            Self::Moment(moment) => moment,
            Self::Act => {
                assert!(now.tick >= before.tick && now.at >= before.at);
                return;
            }
        };
        assert_eq!(now, moment, "{self:?} from {before:?}");
    }
}

fn is_act(branch: &Branch, step: usize) -> bool {
    branch.script().steps[step].is_by_user()
}

/// Just after the event with this number, or after the last tick if there are fewer.
fn after_event(branch: &Branch, now: Moment, number: u64) -> Target {
    let (script, goes_on) = (branch.script(), branch.is_open_ended());
    let run = walk(script, goes_on, Time(u64::MAX), |walked| {
        walked.run.world().events() < number
    });
    if run.world().events() < number {
        Target::Moment(Moment {
            tick: run.ticks(),
            at: run.world().now().max(now.at),
        })
    } else {
        Target::JustAfter(run.ticks())
    }
}

/// `true` if time has passed between the last event and `now`.
fn is_resting(branch: &Branch, now: Moment) -> bool {
    let (mut events, mut last) = (0, Time::ZERO);
    walk(
        branch.script(),
        branch.is_open_ended(),
        Time(u64::MAX),
        |walked| {
            let world = walked.run.world();
            if world.events() > events && walked.run.ticks() <= now.tick {
                (events, last) = (world.events(), world.now());
            }
            walked.run.ticks() < now.tick
        },
    );
    now.at > last
}

fn end(branch: &Branch) -> Target {
    match branch.known_until() {
        until if until > branch.known().at => Target::AllBy(until),
        _ => Target::Moment(branch.known()),
    }
}

fn back_to(branch: &Branch, now: Moment, kind: MarkKind) -> Target {
    let (mut found, mut last) = (None, None);
    walk(branch.script(), branch.is_open_ended(), now.at, |walked| {
        let tick = walked.run.ticks();
        if walked.kinds.iter().any(|(of, _)| *of == kind) {
            // A match at the playhead does not count, so keep the one before it too.
            (found, last) = (last, Some((tick, walked.run.world().now())));
        }
        tick < now.tick
    });
    match last {
        Some((tick, at)) if tick < now.tick || at < now.at => Target::JustAfter(tick),
        _ => found.map_or(Target::Same, |(tick, _)| Target::JustAfter(tick)),
    }
}

fn on_to(branch: &Branch, now: Moment, kind: MarkKind, until: Time) -> Target {
    let mut found = None;
    // A search goes on beyond the end of a scenario.
    walk(branch.script(), true, until, |walked| {
        let tick = walked.run.ticks();
        if tick > now.tick && walked.kinds.iter().any(|(of, _)| *of == kind) {
            found = Some(tick);
        }
        found.is_none()
    });
    found.map_or(Target::Same, Target::JustAfter)
}

/// The time of the first tick that differs, if both branches have been simulated so far.
pub fn parts_at(one: &Branch, other: &Branch) -> Option<Time> {
    let last = one.end().tick.min(other.end().tick);
    let mut digests = Vec::new();
    walk(
        one.script(),
        one.is_open_ended(),
        Time(u64::MAX),
        |walked| {
            digests.push((walked.run.world().digest(), walked.run.world().now()));
            walked.run.ticks() < last
        },
    );
    let mut parted = None;
    walk(
        other.script(),
        other.is_open_ended(),
        Time(u64::MAX),
        |walked| {
            let (digest, at) = digests[walked.run.ticks() as usize];
            if digest != walked.run.world().digest() {
                parted = Some(at.min(walked.run.world().now()));
            }
            parted.is_none() && walked.run.ticks() < last
        },
    );
    parted
}

/// The ticks up to `until` with an event of this kind. With a `node`, only events that concern it.
pub fn ticks_with(run: &Run, until: Time, kind: MarkKind, node: Option<NodeId>) -> Vec<u64> {
    let mut ticks = Vec::new();
    walk(run.script(), run.is_open_ended(), until, |walked| {
        let is_wanted = |&(of, about): &(MarkKind, NodeSet)| {
            of == kind && node.is_none_or(|node| about.contains(node))
        };
        if walked.kinds.iter().any(is_wanted) {
            ticks.push(walked.run.ticks());
        }
        true
    });
    ticks
}

/// The ticks up to `until` in which this line of Figure 2 fired or blocked. With a `node`, only on
/// that node.
pub fn ticks_with_line(run: &Run, until: Time, line: FigureLine, node: Option<NodeId>) -> Vec<u64> {
    let (mut ticks, mut events) = (Vec::new(), 0);
    let mut campaigned = NodeSet::EMPTY;
    walk(run.script(), run.is_open_ended(), until, |walked| {
        let world = walked.run.world();
        let campaigned = std::mem::replace(&mut campaigned, campaigning(world));
        // Skip ticks without an event, such as expectations.
        if std::mem::replace(&mut events, world.events()) < world.events() {
            let fired = world.happenings().iter().any(|happening| {
                FigureLine::of_happening(happening, world.happenings(), campaigned)
                    .is_some_and(|(id, of, _)| of == line && node.is_none_or(|node| node == id))
            });
            if fired {
                ticks.push(walked.run.ticks());
            }
        }
        true
    });
    ticks
}

/// The candidates and pre-candidates.
fn campaigning(world: &World) -> NodeSet {
    let servers = world.servers().iter();
    let campaigning = servers.filter(|server| {
        let role = server.node().map(Node::role);
        matches!(
            role,
            Some(Role::Candidate { .. } | Role::PreCandidate { .. })
        )
    });
    campaigning.map(|server| server.id()).collect()
}
