//! Collects the data of a space-time diagram for a stretch of time on one branch, by replaying it
//! from a checkpoint. A host is a node, a client or the proxy between them. A [`DiagramPoint`] is the
//! effect of one event on one host, and a [`DiagramLine`] is a message from one host to another.

mod builder;
mod routine;

use builder::DiagramBuilder;
use flotilla_explain::Run;
use flotilla_raft::{MessageKind, Term, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Host, LossCause};
use flotilla_text::i18n::Lang;

use super::branch::Branch;
use super::moment::Moment;

/// Sees the replay, and all points and lines so far.
type ReplayObserver<'a> = dyn FnMut(&Run, &[DiagramPoint], &[DiagramLine]) + 'a;

/// The symbol of a point, in ascending importance. If several apply, the point gets the most
/// important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Sign {
    /// A write to disk, which no other host notices.
    Silent,
    /// A host sent, received or processed something.
    Plain,
    /// A timer fired.
    Timer,
    /// A node learned that something is committed.
    Learned,
    /// A client began an operation.
    Asked,
    /// A client learned the outcome of its operation.
    Answer,
    /// A node granted a vote.
    Vote,
    /// A leader committed.
    Commit,
    StepDown,
    /// A node began an election or a pre-vote.
    Election,
    Leader,
    /// A node was paused or resumed, or its clock or disk was changed.
    Changed,
    /// A node restarted or was added.
    Restart,
    Crash,
}

/// The effect of one event on one host.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiagramPoint {
    /// The number of the event.
    pub event: u64,
    pub at: Time,
    pub host: Host,
    pub sign: Sign,
    /// Whole sentences. Silent effects add none.
    pub text: Box<str>,
}

/// The content of a line.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DiagramContent {
    /// A message between nodes.
    Message {
        kind: MessageKind,
        /// The sender's term.
        term: Term,
        /// `true` for an AppendEntries without entries.
        is_heartbeat: bool,
    },
    /// A client's operation, or the answer to it.
    Operation {
        number: u64,
        /// `false` for the request.
        answer: bool,
    },
}

/// The fate of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineEnd {
    /// Still in flight as far as the stretch has been replayed, or waiting at a paused node.
    UnderWay,
    /// The index of the receiving point.
    Received(usize),
    /// The time of the loss, and its cause if known.
    Lost(Time, Option<LossCause>),
}

/// A message between nodes, or one hop of a client's operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DiagramLine {
    /// Messages and hops are numbered separately.
    pub id: u64,
    pub cargo: DiagramContent,
    pub from: Host,
    pub to: Host,
    pub sent: Time,
    /// The time of arrival. For a lost line, the time at which it would have arrived.
    pub due: Time,
    /// The index of the sending point, if that is in the stretch. A copy that the user made has
    /// that of the original.
    pub departure: Option<usize>,
    pub end: LineEnd,
    /// Describes the sending.
    pub text: Box<str>,
}

/// The points and lines of a stretch, which grows with each call of [`SpaceTime::work`].
#[derive(Clone, Debug)]
pub struct SpaceTime {
    /// The replay, which starts at a checkpoint before the stretch.
    run: Run,
    from: Time,
    until: Option<Time>,
    builder: DiagramBuilder,
    /// The last tick that was not routine, or that lay before the stretch.
    last_news: Moment,
}

impl SpaceTime {
    /// An empty stretch that begins at `from`.
    pub fn from(branch: &Branch, from: Time) -> Self {
        // A checkpoint at exactly `from` could already have passed some events of that time.
        let checkpoint = match from {
            Time::ZERO => branch.checkpoints.at_or_before(0),
            Time(from) => branch.checkpoints.before_time(Time(from - 1)),
        };
        Self {
            run: branch.restore(checkpoint),
            from,
            until: None,
            last_news: Moment::of(checkpoint),
            builder: DiagramBuilder::default(),
        }
    }

    /// Sets the language of the texts. The default is English.
    pub fn in_language(mut self, lang: Lang) -> Self {
        self.builder.lang = lang;
        self
    }

    /// A lower bound for the number of ticks between two times, from the checkpoints alone.
    pub fn at_least(branch: &Branch, from: Time, until: Time) -> u64 {
        let first = branch.checkpoints.after_time(from);
        let last = branch.checkpoints.before_time(until);
        first.map_or(0, |first| last.ticks().saturating_sub(first.ticks()))
    }

    /// Extends the stretch by at most `max_ticks` towards `until`, or towards the end of the branch
    /// if that is earlier. Returns `true` once it is there. Pass the same branch in every call.
    /// Whenever points or lines may have been added, `observe` is called.
    pub fn work(
        &mut self,
        branch: &Branch,
        until: Time,
        max_ticks: usize,
        observe: &mut ReplayObserver,
    ) -> bool {
        let end = branch.end();
        let until = until.min(end.at);
        branch.update_script(&mut self.run);

        for _ in 0..max_ticks {
            let is_over = !self.skip_to_news(branch, until) || self.run.ticks() >= end.tick;
            let next = self.run.next_time();
            let next = next.filter(|&next| !is_over && next <= until);
            if next.unwrap_or(until) >= self.from {
                self.builder.begin(self.run.world());
                observe(&self.run, self.points(), self.lines());
            }

            if next.is_none() {
                self.builder.rest(self.run.world());
                self.until = self.until.max(Some(until));
                return true;
            }

            let advance = self.run.advance(until);
            let world = self.run.world();
            if self.builder.skips_routine
                && (world.now() < self.from || !routine::is_routine(world))
            {
                self.last_news = Moment::of(&self.run);
            }
            if advance == Advance::Event && self.run.world().now() >= self.from {
                self.builder.event(self.run.world());
                observe(&self.run, self.points(), self.lines());
                self.until = self.until.max(Some(self.run.world().now()));
            }
        }
        false
    }

    /// Jumps over routine, if that is wanted. Returns `false` if nothing else remains before `until`.
    fn skip_to_news(&mut self, branch: &Branch, until: Time) -> bool {
        if !self.builder.skips_routine || !routine::is_calm(&self.run, self.last_news) {
            return true;
        }
        let next = routine::before_next_news(branch, self.run.ticks());
        let Some(checkpoint) = next.filter(|next| next.world().now() <= until) else {
            return false;
        };

        if checkpoint.ticks() > self.run.ticks() + 1 {
            self.run = branch.restore(checkpoint);
            self.builder.add_flights(self.run.world());
        }
        // An earlier call may have passed over this part of the branch before it had news.
        self.until = Some(self.run.world().now());
        true
    }

    pub const fn begin(&self) -> Time {
        self.from
    }

    /// The stretch is complete up to this time. `None` until the replay reaches the stretch.
    pub const fn until(&self) -> Option<Time> {
        self.until
    }

    /// In order of events.
    pub fn points(&self) -> &[DiagramPoint] {
        &self.builder.points
    }

    /// In order of sending.
    pub fn lines(&self) -> &[DiagramLine] {
        &self.builder.lines
    }
}

impl DiagramLine {
    /// The time at which the line was received or lost; `None` while it is under way.
    pub fn ended(&self, points: &[DiagramPoint]) -> Option<Time> {
        match self.end {
            LineEnd::UnderWay => None,
            LineEnd::Received(point) => Some(points[point].at),
            LineEnd::Lost(at, _) => Some(at),
        }
    }
}
