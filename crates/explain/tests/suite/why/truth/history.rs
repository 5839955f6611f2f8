//! Keeps the whole past of a run, which the product does not.

use std::cell::OnceCell;
use std::ops::Deref;
use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_explain::wording::EntryName;
use flotilla_raft::{Entry, LogIndex, NodeId, NodeSet, Payload, Role, RuleChange, Term, Time};
use flotilla_simulator::sim::kv::{Operation, Response, SharedCommand};
use flotilla_simulator::sim::{Happening, OperationRecord, Outcome, Server, World};
use flotilla_text::i18n::{Lang, Translated};

use super::click::Referents;
use super::future::Continuation;
use super::oracle::{Moment, Oracle};

/// `true` if the judged event has a happening with this pattern.
macro_rules! now {
    ($at:ident, $($pattern:tt)+) => {
        $at.world.happenings().iter().any(|happening| matches!(*happening, $($pattern)+))
    };
}

/// The same for any event so far.
macro_rules! ever {
    ($at:ident, $($pattern:tt)+) => {
        $at.happenings().any(|(_, happening)| matches!(*happening, $($pattern)+))
    };
}
pub(super) use ever;
pub(super) use now;

pub struct History {
    oracle: Oracle,
    /// The world after each event, by the event's number, and the number of steps so far.
    worlds: Vec<(World, usize)>,
}

/// The facts at one event.
#[derive(Clone)]
pub struct Truth<'a> {
    pub run: &'a Run,
    pub moment: Moment<'a>,
    pub worlds: &'a [(World, usize)],
    /// The term in whose colour the page draws the entry that the sentence names.
    pub colour: Term,
    pub referents: Referents,
    /// It is made when the first forecast needs it.
    pub future: Rc<OnceCell<Option<Continuation>>>,
}

impl History {
    pub fn new(world: &World) -> Self {
        let mut oracle = Oracle::default();
        oracle.observe(world);
        Self {
            oracle,
            worlds: Vec::new(),
        }
    }

    pub fn observe<'a>(&'a mut self, run: &'a Run) -> Truth<'a> {
        self.worlds.truncate(run.world().events() as usize);
        self.worlds.push((run.world().clone(), run.steps_taken()));
        Truth {
            run,
            moment: self.oracle.observe(run.world()),
            worlds: &self.worlds,
            colour: Term::ZERO,
            referents: Referents::default(),
            future: Rc::default(),
        }
    }
}

impl<'a> Deref for Truth<'a> {
    type Target = Moment<'a>;

    fn deref(&self) -> &Self::Target {
        &self.moment
    }
}

pub fn english(words: &Translated) -> String {
    words.get(Lang::English)
}

/// A sentence writes a put as `x=1`, and may cut a long name short.
fn is_called(operation: &Operation, name: &str) -> bool {
    let short = match operation {
        Operation::Put { key, value } => format!("{key}={value}"),
        Operation::Cas { key, value, .. } => format!("{key}→{value}"),
        Operation::Delete { key } => format!("−{key}"),
        Operation::Get { key } => format!("{key}?"),
    };

    [short, operation.text(Lang::English)]
        .iter()
        .any(|whole| match name.strip_suffix('…') {
            Some(start) => whole.starts_with(start),
            None => whole == name,
        })
}

impl Truth<'_> {
    /// The newest comes first, here and in `happenings`.
    pub fn past(&self) -> impl Iterator<Item = &World> {
        self.worlds.iter().rev().map(|(world, _)| world)
    }

    pub fn happenings(&self) -> impl Iterator<Item = (Time, &Happening)> {
        self.past().flat_map(|world| {
            world
                .happenings()
                .iter()
                .map(|happening| (world.now(), happening))
        })
    }

    /// `true` if each of the servers was such after some event.
    pub fn were(&self, servers: impl Into<NodeSet>, is_such: impl Fn(&Server) -> bool) -> bool {
        each(servers, |id| {
            self.past()
                .filter_map(|world| world.server(id))
                .any(&is_such)
        })
    }

    /// A server as it was before the event.
    pub fn before(&self, id: NodeId) -> &Server {
        let earlier = self.past().nth(1).and_then(|world| world.server(id));
        earlier.unwrap_or(self.server(id))
    }

    pub fn all(&self) -> NodeSet {
        self.those(|_| true)
    }

    pub fn is_down(&self, id: NodeId) -> bool {
        !self.server(id).is_up()
    }

    pub fn has_rafts_rules(&self) -> bool {
        self.world.config().raft.policy.is_correct()
    }

    pub fn has_change(&self, change: RuleChange) -> bool {
        self.world.config().raft.policy.contains(change)
    }

    pub fn candidates(&self, term: Term) -> NodeSet {
        self.those(|server| {
            let is_candidate = server
                .node()
                .is_some_and(|node| matches!(node.role(), Role::Candidate { .. }));
            is_candidate && !server.is_paused() && self.term(server.id()) == term
        })
    }

    pub fn reaches_too_few(&self, id: NodeId) -> bool {
        !self.members(id).is_quorum(self.reach(id))
    }

    pub fn keepers(&self, index: LogIndex, term: Term) -> NodeSet {
        self.those(|server| server.keeps(index, term))
    }

    /// The keepers of the entry that `owner` has. Two leaders of one term make different entries with the same term.
    pub fn copies(&self, owner: NodeId, index: LogIndex) -> NodeSet {
        let log = self.server(owner).log();
        // A snapshot covers an index whatever its term was.
        let term = log.term_at(index).unwrap_or_default();
        self.those(|server| {
            let both = server.log().get(index).zip(log.get(index));
            server.keeps(index, term)
                && both.is_none_or(|(copy, own)| copy.term != term || copy == own)
        })
    }

    /// `true` if as many servers as a commit needs have had the entry on disk.
    pub fn was_on_quorum(&self, index: LogIndex, term: Term) -> bool {
        let keepers: NodeSet = self
            .all()
            .iter()
            .filter(|&id| self.were(id, |server| server.keeps(index, term)))
            .collect();
        self.past().any(|world| {
            world.servers().iter().any(|server| {
                world
                    .configuration_of(server)
                    .for_commits()
                    .is_quorum(keepers)
            })
        })
    }

    /// The entries with this name, in the logs before and after the event.
    pub fn entries(&self, name: &str) -> Vec<(LogIndex, Term)> {
        self.entries_where(|index, payload| {
            matches!(payload, Payload::Command(command) if is_called(&command.operation, name))
                || name == format!("#{index}")
        })
    }

    /// The same for one operation. Two operations can have the same name.
    pub fn entries_of(&self, operation: u64) -> Vec<(LogIndex, Term)> {
        let record = self.world.operation(operation).unwrap();
        let session = Some((record.client, record.sequence));
        self.entries_where(
            |_, payload| matches!(payload, Payload::Command(command) if command.session == session),
        )
    }

    fn entries_where(
        &self,
        is_such: impl Fn(LogIndex, &Payload<SharedCommand>) -> bool,
    ) -> Vec<(LogIndex, Term)> {
        let logs = self
            .past()
            .take(2)
            .flat_map(World::servers)
            .map(Server::log);
        logs.flat_map(|log| log.iter_from(log.first_index()))
            .filter(|(index, entry)| is_such(*index, &entry.payload))
            .map(|(index, entry)| (index, entry.term))
            .collect()
    }

    /// `true` if the named entry has the sentence's colour, and is such.
    pub fn is_entry(&self, name: &EntryName, is_such: impl Fn(LogIndex, Term) -> bool) -> bool {
        let (command, place) = name.parts();
        let mut entries = self.entries(command).into_iter();
        entries.any(|(index, term)| {
            term == self.colour
                && place.is_none_or(|place| place == (index, term))
                && is_such(index, term)
        })
    }

    /// The entries that the event has taken from a server's log.
    pub fn deleted(&self, id: NodeId) -> Vec<(LogIndex, Term)> {
        let before = self.log_before(id);
        let after = self.server(id).log();
        // Two leaders of one term make different entries with the same index and term.
        let stays = |index, entry: &Entry<_>| {
            after.covers(index, entry.term) && after.get(index).is_none_or(|now| now == entry)
        };
        let entries = before.iter_from(before.first_index());
        entries
            .filter(|&(index, entry)| !stays(index, entry))
            .map(|(index, entry)| (index, entry.term))
            .collect()
    }

    /// `true` if the event has cut a server's log before this index. The entry may have been in a snapshot.
    pub fn has_lost(&self, id: NodeId, index: LogIndex) -> bool {
        self.server(id).log().last_index() < index && index <= self.log_before(id).last_index()
    }

    /// `true` if an operation with this name, such as `x=1` or `write x=1`, is such.
    pub fn is_operation(&self, name: &str, is_such: impl Fn(&OperationRecord) -> bool) -> bool {
        self.world
            .operations()
            .iter()
            .rev()
            .any(|record| is_called(&record.operation, name) && is_such(record))
    }

    pub fn has_read(&self, key: &str, value: &str, server: NodeId) -> bool {
        self.is_operation(&format!("read {key}"), |record| {
            let has_value = matches!(&record.outcome, Outcome::Ok(Response::Value(found)) if found.as_deref().unwrap_or_default() == value);
            has_value && record.ended == Some(self.world.now()) && record.answered_by == Some(server)
        })
    }
}

/// `false` without any server: a sentence about nobody is wrong.
pub fn each(servers: impl Into<NodeSet>, is_such: impl FnMut(NodeId) -> bool) -> bool {
    let servers = servers.into();
    !servers.is_empty() && servers.iter().all(is_such)
}
