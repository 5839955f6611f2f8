//! Finds what came of the last action, and words it.

use flotilla_raft::{Configuration, NodeId, NodeSet, Term, Time};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::kv::{ClientId, Operation, Response};
use flotilla_simulator::sim::{OperationRecord, Outcome, Probability, Server, World};
use flotilla_text::i18n::catalogue;

use super::{HeadlineQuestion, LastingNews, Situation, WaitingRequest, WhyQuestion, WriteResult};
use crate::facts::{BeforeAction, changed_members, team};
use crate::observed::dry_run::in_reach;
use crate::observed::majority::{configuration_at, log_end};
use crate::observed::{ObservedRun, ReignEnd};
use crate::wording::{Capital, Several, TheClient, quoted};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ActionResult {
    /// The clients' history is not linearizable. That stays, whatever comes of later actions.
    Wrong {
        told: HeadlineQuestion,
        is_before_action: bool,
    },
    /// A property is violated. That stays too, and nothing else is told. A wrong result takes its place.
    Violated {
        told: HeadlineQuestion,
        is_before_action: bool,
    },
    Waiting(WaitingRequest),
    /// One or two groups. Writes that are not saved come first.
    Writes(Vec<WriteResult>),
    Read(ReadResult),
    LostChange(HeadlineQuestion),
    Servers(ServerResult),
}

catalogue! {
    /// A headline for a cluster at rest. Keep it short.
    pub enum ReadResult {
        /// `client` is "Client A" or "The client", here and below.
        Value(client: Capital, key: String, value: String, _server: NodeId, _request: u64): "{client} has read {key}={value}.";
        NoValue(client: Capital, key: String, _server: NodeId, _request: u64): "{client} has read {key}: there is no value.";
        Failed(client: Capital, key: String, _request: u64): "{client} could not read {key}.";
    }
}

catalogue! {
    /// A headline for a cluster at rest. A sentence about the leader follows. Keep it short.
    pub enum ServerResult {
        Deposed(servers: Several, leader: NodeId, _term: Term):
            "{servers} came back with a higher term, so {leader} stepped down."
            | "{servers} came back with higher terms, so {leader} stepped down." for servers;
        Joined(servers: Several): "{servers} has joined." | "{servers} have joined." for servers;
        JoinedAsLearners(servers: Several): "{servers} has joined as a learner." | "{servers} have joined as learners." for servers;
        SilentLearners(servers: Several):
            "{servers} was added as a learner, but the leader gets no reply from it."
            | "{servers} were added as learners, but the leader gets no reply from them." for servers;
        Left(servers: Several): "{servers} has left." | "{servers} have left." for servers;
        NewVoters(voters: Several, _changed: NodeSet): "The only voter is now {voters}." | "The voters are now {voters}." for voters;
        CaughtUp(servers: Several): "{servers} has caught up." | "{servers} have caught up." for servers;
        KeepWriting: "Clients keep writing.";
        KeepReading: "Clients keep reading.";
        SkipOperations: "Clients wait so long that they skip operations.";
    }
}

/// What a run remembers of its actions, apart from its observers.
#[derive(Clone, Copy)]
pub(crate) struct ActionPast<'a> {
    pub before: &'a BeforeAction,
    pub last_cut: Option<Time>,
    pub last_verb: Option<&'a Verb>,
    pub lasting: &'a LastingNews,
}

impl ActionResult {
    /// The first result that holds. What the last action has asked for comes before what has merely ended since.
    /// Without a leader that can commit, only a request that waits and a read have one.
    pub(super) fn of(
        situation: &Situation,
        past: ActionPast<'_>,
        run: ObservedRun<'_>,
    ) -> Option<Self> {
        let waiting = || WaitingRequest::of(situation, past.before, run).map(Self::Waiting);
        if let Some(foremost) = Self::of_damage(past).or_else(waiting) {
            return Some(foremost);
        }

        let read = || ReadResult::latest(past.before, run.world).map(Self::Read);
        let Some(leader) = situation.leader().and_then(|id| run.world.server(id)) else {
            return read();
        };

        let writes = |results: Vec<_>| (!results.is_empty()).then_some(Self::Writes(results));
        let lost_change = past.lasting.lost_change.as_deref();
        let lost_change = lost_change.filter(|lost| past.before.precedes(lost.at));
        let lost_change = || lost_change.cloned().map(Self::LostChange);
        let new_members = || ServerResult::of_members(leader, past.before.configuration, run);

        let asked_for = match past.last_verb {
            Some(verb) if verb.operation().is_some_and(Operation::is_read) => read(),
            Some(verb) if verb.membership_change().is_some() => {
                lost_change().or_else(|| new_members().map(Self::Servers))
            }
            Some(_) | None => None,
        };
        asked_for
            .or_else(|| writes(WriteResult::news(leader, past, run)))
            .or_else(read)
            .or_else(lost_change)
            .or_else(|| ServerResult::of(leader, past.before, run).map(Self::Servers))
            .or_else(|| writes(WriteResult::while_stuck(leader, past, run)))
    }

    fn of_damage(past: ActionPast<'_>) -> Option<Self> {
        let wrong_result = past.lasting.wrong_result.as_deref();
        let violation = past.lasting.violation.as_deref();
        let told = wrong_result.or(violation)?.clone();
        let is_before_action = !past.before.precedes(told.at);
        Some(match violation {
            Some(_) => Self::Violated {
                told,
                is_before_action,
            },
            None => Self::Wrong {
                told,
                is_before_action,
            },
        })
    }
}

impl ReadResult {
    fn latest(before: &BeforeAction, world: &World) -> Option<Self> {
        let records = world
            .requests()
            .filter_map(|number| world.operation(number));
        let reads = records.filter(|record| record.operation.is_read() && before.has_moved(record));
        Self::of(reads.max_by_key(|read| read.number)?, world)
    }

    fn of(read: &OperationRecord, world: &World) -> Option<Self> {
        let number = read.number;
        let client = TheClient::of(number, world);
        let key = quoted(read.operation.key());

        Some(match &read.outcome {
            Outcome::Ok(Response::Value(Some(value))) => Self::Value(
                Capital(client),
                key,
                quoted(value),
                read.answered_by?,
                number,
            ),
            Outcome::Ok(_) => Self::NoValue(Capital(client), key, read.answered_by?, number),
            Outcome::Failed(_) | Outcome::Unknown => Self::Failed(Capital(client), key, number),
            Outcome::Pending => return None,
        })
    }

    pub const fn request(&self) -> u64 {
        match *self {
            Self::Value(.., request) | Self::NoValue(.., request) | Self::Failed(.., request) => {
                request
            }
        }
    }

    pub(super) const fn question(&self) -> WhyQuestion {
        match *self {
            Self::Value(.., server, request) | Self::NoValue(.., server, request) => {
                WhyQuestion::Read(server, request)
            }
            Self::Failed(.., request) => WhyQuestion::FailedRead(request),
        }
    }
}

impl ServerResult {
    fn of(leader: &Server, before: &BeforeAction, run: ObservedRun<'_>) -> Option<Self> {
        let world = run.world;
        if !before.exists() {
            return None;
        }

        Self::of_deposal(leader, before, run)
            .or_else(|| Self::of_members(leader, before.configuration, run))
            .or_else(|| Self::of_load(leader, run))
            .or_else(|| Self::of_restarts(leader, before.down, world))
    }

    fn of_deposal(leader: &Server, before: &BeforeAction, run: ObservedRun<'_>) -> Option<Self> {
        let threat = before.threat?;
        let reign = run.chronicle.leadership.reign_in(threat.term)?;
        let back = threat.ahead.intersection(team(leader, run.world));

        let is_deposed = matches!(reign.end, Some((_, ReignEnd::HigherTerm { .. })));
        (is_deposed && !back.is_empty()).then_some(Self::Deposed(
            Several(back),
            threat.leader,
            threat.term,
        ))
    }

    fn of_members(leader: &Server, old: Configuration, run: ObservedRun<'_>) -> Option<Self> {
        let new = run.world.configuration_of(leader);
        let is_committed = new == configuration_at(run.world, leader, leader.commit_index());
        let changed = changed_members(old, new);
        if changed.is_empty() || new.is_joint() || !is_committed || !run.monitor.is_safe() {
            return None;
        }

        let are_all_new = changed == new.members().difference(old.members());
        let voters = changed.intersection(new.voters());
        let silent = changed.difference(in_reach(run.world, leader.id()));
        Some(if changed.intersection(new.members()).is_empty() {
            Self::Left(Several(changed))
        } else if are_all_new && voters == changed {
            Self::Joined(Several(changed))
        } else if are_all_new && voters.is_empty() && !silent.is_empty() {
            Self::SilentLearners(Several(silent))
        } else if are_all_new && voters.is_empty() {
            Self::JoinedAsLearners(Several(changed))
        } else {
            Self::NewVoters(Several(new.voters()), changed)
        })
    }

    fn of_load(leader: &Server, run: ObservedRun<'_>) -> Option<Self> {
        let load = run.world.load()?;
        if are_clients_stalled(leader, run.world) {
            return None;
        }

        Some(if are_clients_skipping(run) {
            Self::SkipOperations
        } else if load.writes == Probability::NEVER {
            Self::KeepReading
        } else {
            Self::KeepWriting
        })
    }

    fn of_restarts(leader: &Server, were_down: NodeSet, world: &World) -> Option<Self> {
        let followers = team(leader, world)
            .intersection(world.configuration_of(leader).members())
            .difference(leader.id().into());
        let restarted = were_down.intersection(followers).iter();
        let caught_up =
            restarted.filter(|&id| world.server(id).map(log_end) == Some(log_end(leader)));

        let caught_up = NodeSet::from_iter(caught_up);
        (!caught_up.is_empty()).then_some(Self::CaughtUp(Several(caught_up)))
    }

    /// `None` if the question about the leader serves.
    pub(super) const fn question(&self, leader: NodeId) -> Option<WhyQuestion> {
        Some(match *self {
            Self::Deposed(_, deposed, term) => WhyQuestion::Deposal(deposed, term),
            Self::Joined(Several(changed))
            | Self::JoinedAsLearners(Several(changed))
            | Self::Left(Several(changed))
            | Self::NewVoters(_, changed) => WhyQuestion::NewMembers(leader, changed),
            Self::SilentLearners(servers) => WhyQuestion::SilentLearners(servers, leader),
            Self::CaughtUp(servers) => WhyQuestion::CaughtUp(servers, leader),
            Self::SkipOperations => WhyQuestion::SkippedOperations,
            Self::KeepWriting | Self::KeepReading => return None,
        })
    }
}

/// `true` if operations have waited for longer than an election timeout, and the cluster has served none of them.
fn are_clients_stalled(leader: &Server, world: &World) -> bool {
    let patience = leader.raft().election_timeout.high();
    let is_long_ago = |at: Time| world.now().since(at) > patience;

    let mut has_waited_long = false;
    for record in world.operations().iter().rev() {
        // Clients with a backlog wait long, too, but they get results meanwhile.
        if matches!(record.outcome, Outcome::Ok(_)) {
            return has_waited_long && record.ended.is_some_and(is_long_ago);
        }
        has_waited_long = is_long_ago(record.asked);
    }
    has_waited_long
}

/// `true` until the clients of a load have worked off the operations that were waiting at its last skip.
fn are_clients_skipping(run: ObservedRun<'_>) -> bool {
    let world = run.world;
    let clients = (0..).map_while(|number| world.client(ClientId(number)));
    let mut awaited = clients.filter_map(|client| world.operation(client.current()?));
    awaited.any(|record| {
        Some(record.asked) <= run.chronicle.last_skip
            && world.request_state(record.number).is_none()
    })
}
