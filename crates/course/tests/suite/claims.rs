//! Judges each claim of *Why Raft is safe* on the whole history of a run. It does not read the lessons' `fails`.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{Body, Entry, LogIndex, NodeId, NodeSet, Role, Term, Time};
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Happening, MessageSummary, Server, World};

/// Every run of the chapter is over by then.
const END: Time = Time(400_000);

/// The first time at which the claim at this address is false.
pub fn first_failure(address: &str, scenario: Scenario) -> Option<Time> {
    let seed = scenario.seed;
    let mut run = Run::new(Arc::new(scenario), seed);
    run.extend();
    let mut past = Past {
        worlds: vec![run.world().clone()],
        declared: Vec::new(),
    };
    past.note_declarations();
    while !matches!(run.advance(END), Advance::Idle) {
        past.worlds.push(run.world().clone());
        past.note_declarations();
        if !past.holds(address) {
            return Some(run.world().now());
        }
    }
    None
}

struct Past {
    /// The world after each event. The last is the present.
    worlds: Vec<World>,
    declared: Vec<Declared>,
}

/// An entry that a leader has declared committed in `term`, or that is committed from the start.
struct Declared {
    index: LogIndex,
    entry: Entry<SharedCommand>,
    term: Term,
}

impl Declared {
    fn is_on(&self, server: &Server) -> bool {
        server.log().get(self.index) == Some(&self.entry)
    }
}

/// An AppendEntries that has just arrived.
struct ReceivedAppend<'a> {
    term: Term,
    previous: (LogIndex, Term),
    entries: u64,
    before: &'a Server,
    after: &'a Server,
}

fn term(server: &Server) -> Term {
    server.hard_state().current_term
}

fn entries(server: &Server) -> impl Iterator<Item = (LogIndex, &Entry<SharedCommand>)> {
    server.log().iter_from(LogIndex(1))
}

fn keeps(before: &Server, after: &Server, last: LogIndex) -> bool {
    entries(before).all(|(index, entry)| index > last || after.log().get(index) == Some(entry))
}

impl Past {
    fn note_declarations(&mut self) {
        let is_start = self.worlds.len() == 1;
        let world = self.worlds.last().expect("a present");
        for server in world
            .servers()
            .iter()
            .filter(|server| is_start || server.is_leader())
        {
            for (index, entry) in entries(server).take(server.commit_index().0 as usize) {
                if !self
                    .declared
                    .iter()
                    .any(|old| old.index == index && old.entry == *entry)
                {
                    self.declared.push(Declared {
                        index,
                        entry: entry.clone(),
                        term: if is_start { entry.term } else { term(server) },
                    });
                }
            }
        }
    }

    fn world(&self) -> &World {
        self.worlds.last().expect("a present")
    }

    fn servers(&self) -> impl Iterator<Item = &Server> {
        self.world().servers().iter()
    }

    fn server(&self, id: NodeId) -> &Server {
        self.world().server(id).expect("a member")
    }

    fn leaders(&self) -> impl Iterator<Item = &Server> {
        self.servers().filter(|server| server.is_leader())
    }

    /// Every state that any server has had.
    fn ever(&self) -> impl Iterator<Item = &Server> {
        self.worlds.iter().flat_map(World::servers)
    }

    fn ever_of(&self, id: NodeId) -> impl Iterator<Item = &Server> {
        self.ever().filter(move |server| server.id() == id)
    }

    fn is_majority(&self, count: usize) -> bool {
        2 * count > self.servers().count()
    }

    fn voters(&self, leader: &Server) -> NodeSet {
        let has_voted = |server: &&Server| {
            term(server) == term(leader) && server.hard_state().voted_for == Some(leader.id())
        };
        self.ever().filter(has_voted).map(Server::id).collect()
    }

    /// Each server before and after the last event.
    fn changes(&self) -> impl Iterator<Item = (&Server, &Server)> {
        self.worlds[self.worlds.len() - 2]
            .servers()
            .iter()
            .zip(self.servers())
    }

    fn arrival(&self) -> Option<ReceivedAppend<'_>> {
        self.world().happenings().iter().find_map(|happening| {
            let Happening::Delivered(head) = happening else {
                return None;
            };
            let MessageSummary::AppendEntries {
                previous, entries, ..
            } = head.says
            else {
                return None;
            };
            let (before, after) = self.changes().nth(head.to.index())?;
            Some(ReceivedAppend {
                term: head.term,
                previous,
                entries,
                before,
                after,
            })
        })
    }

    /// An arrival that has put an entry into the receiver's log.
    fn stored(&self) -> Option<ReceivedAppend<'_>> {
        self.arrival().filter(|arrival| {
            !keeps(
                arrival.after,
                arrival.before,
                arrival.after.log().last_index(),
            )
        })
    }

    /// Each declared entry with each candidate of a later term for which a server with that entry votes.
    fn candidates(&self) -> impl Iterator<Item = (&Declared, &Server)> {
        self.declared.iter().flat_map(move |declared| {
            let voters = self
                .servers()
                .filter(move |voter| declared.is_on(voter) && term(voter) > declared.term);
            voters.filter_map(move |voter| {
                Some((declared, self.server(voter.hard_state().voted_for?)))
            })
        })
    }

    fn holds(&self, address: &str) -> bool {
        let (lesson, step) = address.split_once('/').expect("an address");
        let holds = match lesson {
            "election-safety" => self.election_safety(step),
            "leader-append-only" => self.leader_append_only(step),
            "log-matching" => self.log_matching(step),
            "leader-completeness" => self.leader_completeness(step),
            _ => self.state_machine_safety(step),
        };
        holds.unwrap_or_else(|| panic!("{address} has no judge"))
    }

    fn election_safety(&self, step: &str) -> Option<bool> {
        let is_candidate = |server: &Server| {
            matches!(
                server.node().map(|node| node.role()),
                Some(Role::Candidate { .. })
            )
        };
        Some(match step {
            "only-winners-lead" => self.leaders().all(|leader| {
                self.ever_of(leader.id())
                    .any(|old| is_candidate(old) && term(old) == term(leader))
            }),
            "a-majority-of-votes" => self
                .leaders()
                .all(|leader| self.is_majority(self.voters(leader).len())),
            "a-shared-voter" => self.leaders().all(|one| {
                let mut rivals = self.leaders().filter(|other| term(other) == term(one));
                rivals.all(|other| !self.voters(one).intersection(self.voters(other)).is_empty())
            }),
            "one-vote" => self.servers().all(|server| {
                let in_term = self
                    .ever_of(server.id())
                    .filter(|old| term(old) == term(server));
                let votes: NodeSet = in_term
                    .filter_map(|old| old.hard_state().voted_for)
                    .collect();
                votes.len() <= 1
            }),
            "no-way-back" => self
                .changes()
                .all(|(before, after)| term(before) <= term(after)),
            _ => return None,
        })
    }

    fn leader_append_only(&self, step: &str) -> Option<bool> {
        Some(match step {
            "own-rules" => {
                self.arrival().is_some()
                    || self.changes().all(|(before, after)| {
                        !after.is_leader() || keeps(before, after, before.log().last_index())
                    })
            }
            "lower-term" => self
                .stored()
                .is_none_or(|stored| stored.term >= term(stored.before)),
            "equal-term" => self
                .world()
                .messages()
                .map(|flight| flight.message())
                .all(|message| {
                    let receiver = self.server(message.to);
                    !(matches!(message.body, Body::AppendEntries { .. })
                        && receiver.is_leader()
                        && term(receiver) == message.term)
                }),
            "higher-term" => self.arrival().is_none_or(|arrival| {
                arrival.term <= term(arrival.before) || !arrival.after.is_leader()
            }),
            _ => return None,
        })
    }

    fn log_matching(&self, step: &str) -> Option<bool> {
        Some(match step {
            "one-author" => {
                self.arrival().is_some()
                    || self.changes().all(|(before, after)| {
                        after.is_leader() || after.log().last_index() <= before.log().last_index()
                    })
            }
            "each-index-once" => self.servers().flat_map(entries).all(|(index, entry)| {
                let mut others = self.ever().filter_map(|old| old.log().get(index));
                others.all(|other| other.term != entry.term || other == entry)
            }),
            "behind-a-shared-entry" => self.stored().is_none_or(|stored| {
                stored.after.log().term_at(stored.previous.0) == Some(stored.previous.1)
            }),
            "nothing-behind-a-conflict" => self.stored().is_none_or(|stored| {
                stored.after.log().last_index().0 == stored.previous.0.0 + stored.entries
            }),
            _ => return None,
        })
    }

    fn holders(&self, declared: &Declared) -> NodeSet {
        self.ever()
            .filter(|server| declared.is_on(server))
            .map(Server::id)
            .collect()
    }

    fn are_copies_real(&self) -> bool {
        self.declared
            .iter()
            .all(|declared| self.is_majority(self.holders(declared).len()))
    }

    fn leader_completeness(&self, step: &str) -> Option<bool> {
        let mut declared = self.declared.iter();
        Some(match step {
            "real-copies" => self.are_copies_real(),
            "a-shared-voter" => declared.all(|declared| {
                let mut later = self.leaders().filter(|leader| term(leader) > declared.term);
                later.all(|leader| {
                    !self
                        .voters(leader)
                        .intersection(self.holders(declared))
                        .is_empty()
                })
            }),
            "stored-before-voting" => self.stored().is_none_or(|stored| {
                let mut votes = self
                    .ever_of(stored.after.id())
                    .filter(|old| old.hard_state().voted_for.is_some());
                votes.all(|old| term(old) <= stored.term)
            }),
            "still-stored" => declared.all(|declared| {
                self.changes()
                    .all(|(before, after)| !declared.is_on(before) || declared.is_on(after))
            }),
            "at-least-term-t" => self
                .candidates()
                .all(|(declared, candidate)| candidate.log().last_term() >= declared.entry.term),
            "only-its-own-term" => self.changes().all(|(before, after)| {
                let has_declared =
                    after.is_leader() && after.commit_index() > before.commit_index();
                !has_declared || after.log().term_at(after.commit_index()) == Some(term(after))
            }),
            "ends-in-t" => self.candidates().all(|(declared, candidate)| {
                candidate.log().last_term() != declared.term || declared.is_on(candidate)
            }),
            "ends-after-t" => declared.all(|declared| {
                self.servers().all(|server| {
                    server.log().last_term() <= declared.term || declared.is_on(server)
                })
            }),
            _ => return None,
        })
    }

    fn state_machine_safety(&self, step: &str) -> Option<bool> {
        let declared = || self.declared.iter();
        Some(match step {
            "up-to-commit-index" => self
                .servers()
                .all(|server| server.last_applied() <= server.commit_index()),
            "leader-knows" => self.are_copies_real(),
            "follower-knows" => self.servers().all(|server| {
                let mut known = (1..=server.commit_index().0).map(LogIndex);
                known.all(|index| {
                    declared().any(|declared| declared.index == index && declared.is_on(server))
                })
            }),
            "never-overwritten" => self
                .changes()
                .all(|(before, after)| keeps(before, after, before.commit_index())),
            "one-per-index" => declared().all(|one| {
                declared().all(|other| one.index != other.index || one.entry == other.entry)
            }),
            _ => return None,
        })
    }
}
