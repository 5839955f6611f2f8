//! Clicks on the things of a run, and follows each answer as a reader would: "this entry" and "it" mean what the click or
//! an earlier sentence has named.

use flotilla_explain::state::Subject;
use flotilla_explain::wording::Reason;
use flotilla_raft::{LogIndex, NodeId, NodeSet, RequestWait, Term, Time};
use flotilla_simulator::sim::{
    EventId, Happening, MessageHead, OperationRecord, OperationStep, Server, World,
};

use super::future::Continuation;
use super::history::Truth;

/// Clicks are many, so most things get one only after an action, and at one event in this number.
const CLICKS_EVERY: u64 = 37;
/// The number of messages and of operations that get a click. Each log gets two clicks more, at its end.
const LATEST: usize = 4;

/// The things that the sentences of an answer refer to.
#[derive(Clone, Copy, Default)]
pub struct Referents {
    /// "This server", which has "this entry".
    server: Option<NodeId>,
    index: Option<LogIndex>,
    operation: Option<u64>,
    message: Option<u64>,
    /// The leader, candidate or follower that was named last.
    actor: Option<NodeId>,
    /// The grounds that follow are those of refusals which are still to come.
    pub is_forecast: bool,
    /// The faults that follow explain how long a commit took.
    pub explains_duration: bool,
}

impl Referents {
    pub fn of(subject: Subject) -> Self {
        let mut referents = Self::default();
        match subject {
            Subject::Leader => {}
            Subject::Node(server)
            | Subject::Vote {
                candidate: server, ..
            } => referents.actor = Some(server),
            Subject::Entry { node, index } => {
                referents.server = Some(node);
                referents.index = Some(index);
            }
            Subject::Message(id) => referents.message = Some(id),
            Subject::Operation(number) => referents.operation = Some(number),
        }
        referents
    }

    pub const fn read(&mut self, reason: &Reason) {
        use Reason::*;
        match *reason {
            AtServer(server) | AttemptAtServer(server) | ReadIsUnconfirmed(server, _) => {
                self.server = Some(server)
            }
            AtEntry(server, index)
            | WasOverwritten(index, server, ..)
            | OperationSuperseded(index, server) => {
                self.server = Some(server);
                self.index = Some(index);
            }
            WillGetVotes(..) | WillGetPreVotes(..) => self.is_forecast = true,
            CommitTook(_) => self.explains_duration = true,
            TookEffect(index, _) => self.index = Some(index),
            Leads(server, _)
            | IsCandidate(server, ..)
            | IsPreCandidate(server, ..)
            | VotesUnseen(server, _)
            | PreVotesUnseen(server, _)
            | TooFewCopies(server, _)
            | CountsOwnTerm(server, _)
            | FromEarlierTerm(_, _, server, _)
            | WasUnconfirmed(server) => self.actor = Some(server),
            _ => {}
        }
    }
}

/// The things that get a click after the world's last event.
pub fn subjects(world: &World) -> Vec<Subject> {
    let mut subjects = changed(world);
    if world.events().is_multiple_of(CLICKS_EVERY)
        || world.cause() == EventId::default()
        || world.is_trace()
    {
        subjects.extend(everything(world));
    }
    subjects
}

fn everything(world: &World) -> Vec<Subject> {
    let mut subjects = vec![Subject::Leader];
    for server in world.servers() {
        let node = server.id();
        subjects.push(Subject::Node(node));

        // The place after the last entry may have lost one.
        let indices = (1..=server.log().last_index().0 + 1).rev().take(LATEST + 2);
        subjects.extend(
            indices
                .map(LogIndex)
                .map(|index| Subject::Entry { node, index }),
        );

        let other = world.events() as usize / 2 % world.servers().len();
        let voter = world.servers()[other].id();
        subjects.push(Subject::Vote {
            candidate: node,
            voter,
        });
    }

    let flights = world.flights().take(LATEST);
    subjects.extend(flights.map(|flight| Subject::Message(flight.id())));
    let records = world.operations().iter().rev().take(LATEST);
    subjects.extend(records.map(|record| Subject::Operation(record.number)));
    subjects.extend(world.requests().map(Subject::Operation));
    subjects
}

/// The operations that the last event has moved, and the first message that it has lost. Their states pass quickly.
fn changed(world: &World) -> Vec<Subject> {
    let mut subjects = Vec::from_iter(
        world
            .departed_legs()
            .map(|leg| Subject::Operation(leg.operation)),
    );
    for happening in world.happenings() {
        match *happening {
            Happening::Operation { number, .. } => subjects.push(Subject::Operation(number)),
            Happening::Lost(head, _) if subjects.is_empty() => {
                subjects.push(Subject::Message(head.id))
            }
            _ => {}
        }
    }
    subjects.dedup();
    subjects
}

/// Each of these panics if the answer has not named such a thing.
impl Truth<'_> {
    pub fn this_server(&self) -> &Server {
        self.server(
            self.referents
                .server
                .expect("the answer has named a server"),
        )
    }

    pub const fn actor(&self) -> NodeId {
        self.referents.actor.expect("the answer has named an actor")
    }

    pub const fn index(&self) -> LogIndex {
        self.referents.index.expect("the answer has named an entry")
    }

    /// The term of this entry.
    pub fn entry_term(&self) -> Option<Term> {
        self.this_server().log().term_at(self.index())
    }

    pub fn operation(&self) -> &OperationRecord {
        let number = self
            .referents
            .operation
            .expect("the click was on an operation");
        self.world.operation(number).unwrap()
    }

    /// The steps of the operation so far, the newest first.
    pub fn steps(&self) -> impl Iterator<Item = OperationStep> {
        let operation = self.operation().number;
        self.happenings()
            .filter_map(move |(_, happening)| match *happening {
                Happening::Operation { number, step } if number == operation => Some(step),
                _ => None,
            })
    }

    /// The reason for which the operation waits at a server, by that server's own account.
    pub fn wait_at(&self, server: NodeId) -> Option<RequestWait> {
        let number = self.operation().number;
        self.server(server)
            .request_wait(|request| World::operation_of(request) == number)
    }

    pub fn wait(&self) -> Option<RequestWait> {
        self.wait_at(self.this_server().id())
    }

    /// `true` if the operation has waited for this reason at some server.
    pub fn has_waited(&self, server: NodeId, is_such: impl Fn(RequestWait) -> bool) -> bool {
        let number = self.operation().number;
        self.were(server, |server| {
            server
                .request_wait(|request| World::operation_of(request) == number)
                .is_some_and(&is_such)
        })
    }

    pub fn message(&self) -> MessageHead {
        let id = self.referents.message.expect("the click was on a message");
        let lost = || {
            self.happenings()
                .find_map(|(_, happening)| match *happening {
                    Happening::Lost(head, _) if head.id == id => Some(head),
                    _ => None,
                })
        };
        self.world
            .message(id)
            .map(|flight| flight.head())
            .or_else(lost)
            .unwrap()
    }
}

impl Truth<'_> {
    /// `true` if a copy of the run does this, or if the run's future is open.
    pub fn will(&self, is_true: impl FnOnce(&Continuation) -> bool) -> bool {
        let future = self.future.get_or_init(|| Continuation::of(self.run));
        future.as_ref().is_none_or(is_true)
    }

    /// The same for something that is due at a time.
    pub fn will_by(&self, time: Time, is_true: impl FnOnce(&Continuation) -> bool) -> bool {
        self.will(|future| !future.reaches(time) || is_true(future))
    }

    /// `false` if a changed rule, a lost disk or a given state may have broken Raft's guarantees, or if the run is recorded.
    pub fn has_guarantees(&self) -> bool {
        self.has_rafts_rules()
            && self.those(Server::was_wiped) == NodeSet::EMPTY
            && self.run.monitor().is_safe()
            && !self.world.is_trace()
    }
}
