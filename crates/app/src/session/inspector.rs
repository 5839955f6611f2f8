//! Collects the facts about the inspected subject: its fields, its explanation, its changes in the
//! last event, and its history.

use flotilla_explain::answer::Reasoning;
use flotilla_explain::state::Subject;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Entry, LogIndex, NodeId, NodeSet};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::Server;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_timeline::inspect::{EntryHistory, Inspection, MessageHistory, changes, inspect};
use flotilla_timeline::{BranchId, Timeline};

use crate::host::Clock;
use crate::session::playback::deadline::Deadline;
use crate::session::view::Inspected;

/// The time that a frame may spend on replaying the past.
const REPLAY_MILLIS: f64 = 3.0;
/// Ticks between two looks at the clock.
const REPLAY_SLICE: usize = 64;

/// The replays for the inspected subject, which continue from frame to frame.
#[derive(Default)]
pub(crate) struct Inspecting {
    /// The run just before the last event of that branch, or on its way there.
    before: Option<(BranchId, Run)>,
    followed: Option<Followed>,
    /// `true` once `followed` has reached the playhead.
    has_caught_up: bool,
    /// `true` if a view has asked for a replay since the last frame.
    asked: bool,
    found: u32,
}

/// The way of an entry or the past of a message. Both need a replay.
enum Followed {
    Way(Box<EntryHistory>),
    Past(Box<MessageHistory>),
}

impl Followed {
    fn is_of(&self, timeline: &Timeline, subject: Subject) -> bool {
        match (self, subject) {
            (Self::Way(way), Subject::Entry { .. }) => entry_of(timeline.run(), subject)
                .is_some_and(|(index, entry)| way.is_of_entry(timeline, index, entry)),
            (Self::Past(past), Subject::Message(id)) => past.is_of(timeline, id),
            _ => false,
        }
    }

    fn ticks(&self) -> u64 {
        match self {
            Self::Way(way) => way.ticks(),
            Self::Past(past) => past.ticks(),
        }
    }
}

impl Inspecting {
    /// `true` if the next frame must go on with a replay.
    pub(crate) const fn has_work(&self) -> bool {
        self.asked
    }

    /// Increases whenever a replay finds more.
    pub(crate) const fn found(&self) -> u32 {
        self.found
    }

    /// Changes are only computed while time `stands`.
    pub(crate) fn inspect(
        &mut self,
        timeline: &Timeline,
        subject: Subject,
        stands: bool,
        clock: Clock,
    ) -> Inspected {
        let run = timeline.run();
        let event = run.world().events();

        self.follow(timeline, subject);
        // A message's replay is seldom more than a few events behind, and its card must not flicker.
        if let Some(Followed::Past(past)) = &mut self.followed {
            self.has_caught_up = past.follow(timeline, REPLAY_SLICE);
        }
        let (way, past) = match &self.followed {
            Some(Followed::Way(way)) => (Some(way.milestones(event, self.has_caught_up)), None),
            Some(Followed::Past(past)) => (None, Some(past)),
            None => (None, None),
        };

        // The replay knows more about a message than the present world does.
        let inspection = past
            .and_then(|past| past.inspection(event))
            .or_else(|| inspect(run.world(), run.witness(), subject));
        let ended = past.and_then(|past| past.ended(event));
        let rpc = past.and_then(|past| past.rpc(event));
        let searching = past.is_some() && !self.has_caught_up;

        let changes = if stands
            && matches!(subject, Subject::Node(_))
            && let Some(now) = &inspection
        {
            self.before(timeline, subject, clock)
                .map(|before| changes(&before, now))
        } else {
            None
        };

        Inspected {
            answer: run.answer(subject),
            votes: votes(run, subject),
            way,
            ended,
            rpc,
            searching,
            event,
            changes,
            inspection,
        }
    }

    /// Starts or continues the replay that `subject` needs.
    fn follow(&mut self, timeline: &Timeline, subject: Subject) {
        let is_followed = self
            .followed
            .as_ref()
            .is_some_and(|followed| followed.is_of(timeline, subject));
        if !is_followed {
            self.has_caught_up = false;
            self.followed = match subject {
                Subject::Message(id) => {
                    Some(Followed::Past(Box::new(MessageHistory::new(timeline, id))))
                }
                subject => entry_of(timeline.run(), subject).map(|(index, entry)| {
                    Followed::Way(Box::new(EntryHistory::of_entry(timeline, index, entry)))
                }),
            };
        }
        self.asked |= self.followed.is_some();
    }

    /// Continues the replay while a view asks for it. Returns `true` if there is more to show.
    pub(crate) fn work(&mut self, timeline: &Timeline, clock: Clock) -> bool {
        if !std::mem::take(&mut self.asked) {
            return false;
        }

        let deadline = Deadline::after_ms(clock, REPLAY_MILLIS);
        let Some(followed) = self.followed.as_mut() else {
            let has_come = self.go_on(timeline, &deadline);
            self.found = self.found.wrapping_add(has_come.into());
            return has_come;
        };

        let had_caught_up = self.has_caught_up;
        let ticks_before = followed.ticks();
        self.has_caught_up = false;
        while !self.has_caught_up && !deadline.has_passed() {
            self.has_caught_up = match followed {
                Followed::Way(way) => way.follow(timeline, REPLAY_SLICE),
                Followed::Past(past) => past.follow(timeline, REPLAY_SLICE),
            };
        }

        let is_new = !(had_caught_up && self.has_caught_up) || ticks_before != followed.ticks();
        self.found = self.found.wrapping_add(is_new.into());
        is_new
    }

    /// Inspects `subject` just before the last event, or returns `None` until the replay is there.
    fn before(
        &mut self,
        timeline: &Timeline,
        subject: Subject,
        clock: Clock,
    ) -> Option<Inspection> {
        let branch = timeline.branch().id();
        let event = timeline.run().world().events();
        let target = event.checked_sub(1)?;

        // After a single step, the previous replay is nearly there.
        let previous = match self.before.take() {
            Some((id, run)) if id == branch && run.world().events() <= target => Some(run),
            _ => None,
        };
        let run = match previous {
            Some(run) if run.world().events() == target => run,
            previous => {
                let checkpoint = timeline.run_before(event);
                previous
                    .filter(|run| run.world().events() > checkpoint.world().events())
                    .unwrap_or(checkpoint)
            }
        };
        self.before = Some((branch, run));

        self.go_on(timeline, &Deadline::after_ms(clock, REPLAY_MILLIS));
        let (_, run) = self.before.as_ref()?;
        if run.world().events() != target {
            return None;
        }
        inspect(run.world(), run.witness(), subject)
    }

    /// Replays towards the moment before the last event. Returns `true` on arrival.
    fn go_on(&mut self, timeline: &Timeline, deadline: &Deadline) -> bool {
        let last = timeline.run().world().events().saturating_sub(1);
        let Some((of, run)) = self.before.as_mut() else {
            return false;
        };
        let began = run.world().events();
        if *of != timeline.branch().id() || began >= last {
            return false;
        }

        timeline.update_script(run);
        while run.world().events() < last && !deadline.has_passed() {
            for _ in 0..REPLAY_SLICE {
                let is_there = run.world().events() >= last;
                if is_there || run.advance(timeline.run().world().now()) == Advance::Idle {
                    break;
                }
            }
        }

        let events = run.world().events();
        self.asked |= began < events && events < last;
        events == last
    }
}

fn entry_of(run: &Run, subject: Subject) -> Option<(LogIndex, &Entry<SharedCommand>)> {
    let Subject::Entry { node, index } = subject else {
        return None;
    };
    Some((index, run.world().server(node)?.log().get(index)?))
}

/// Explains each other voter's decision, if `subject` is a candidate.
fn votes(run: &Run, subject: Subject) -> Vec<(NodeId, Reasoning)> {
    let Subject::Node(candidate) = subject else {
        return Vec::new();
    };
    let node = run.world().server(candidate).and_then(Server::node);
    let asks = node.filter(|node| node.votes().is_some());
    let voters = asks.map_or(NodeSet::EMPTY, |node| node.configuration().electorate());
    voters
        .iter()
        .map(|voter| (voter, run.answer(Subject::Vote { candidate, voter })))
        .collect()
}
