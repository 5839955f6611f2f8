//! Judges sentences about the future. A copy of the run goes on without any action, and must do what they say.

use flotilla_raft::{NodeId, NodeSet, Rule, Span, Time};
use flotilla_simulator::explain::state::Subject;
use flotilla_simulator::scenario::{Advance, Run};
use flotilla_simulator::sim::{Happening, MessageSummary, OperationStep};

use super::explanations::Verdict;
use super::reading::{claims, id, ids, number};

/// Longer than two election timeouts, and than the proxy's timeout with its pause.
const HORIZON: Span = Span::from_millis(700);

pub struct Future<'a> {
    now: &'a Run,
    happenings: Vec<(Time, Happening)>,
}

/// `true` if `said`, such as `1.250 s`, is this time, rounded either way.
fn is_at(time: Time, said: &str) -> bool {
    let millis = number(&said.trim_end_matches(" s").replace('.', "")) as u64;
    time.0.abs_diff(millis * 1_000) < 1_000
}

impl<'a> Future<'a> {
    pub fn of(now: &'a Run) -> Self {
        let mut run = now.clone();
        let mut happenings = Vec::new();
        while run.advance(now.world().now() + HORIZON) == Advance::Event {
            let world = run.world();
            happenings.extend(
                world
                    .happenings()
                    .iter()
                    .map(|it| (world.now(), it.clone())),
            );
        }
        Self { now, happenings }
    }

    fn rules(&self) -> impl Iterator<Item = (Time, NodeId, Rule)> {
        self.happenings
            .iter()
            .filter_map(|(at, happening)| match *happening {
                Happening::Rule(node, rule) => Some((*at, node, rule)),
                _ => None,
            })
    }

    fn first_campaign(&self) -> Option<(Time, NodeId, Rule)> {
        self.rules()
            .find(|it| matches!(it.2, Rule::StartElection { .. } | Rule::StartPreVote { .. }))
    }

    /// The servers whose replies reach the first candidate before its next timeout: with a yes, and with a no.
    fn replies(&self) -> Option<(NodeSet, NodeSet)> {
        let (start, candidate, rule) = self.first_campaign()?;
        let is_pre_vote = matches!(rule, Rule::StartPreVote { .. });
        let mut yes = NodeSet::from(candidate);
        let mut no = NodeSet::EMPTY;
        for (_, happening) in self.happenings.iter().filter(|it| it.0 > start) {
            let (from, granted) = match happening {
                Happening::ElectionTimeout(node) if *node == candidate => break,
                Happening::Delivered(reply) if reply.to == candidate => match reply.says {
                    MessageSummary::RequestVoteReply { granted } if !is_pre_vote => {
                        (reply.from, granted)
                    }
                    MessageSummary::PreVoteReply { granted, .. } if is_pre_vote => {
                        (reply.from, granted)
                    }
                    _ => continue,
                },
                _ => continue,
            };
            if granted { &mut yes } else { &mut no }.insert(from);
        }
        Some((yes, no))
    }

    fn gets(&self, candidate: NodeId, count: &str) -> bool {
        let members = *self
            .now
            .world()
            .server(candidate)
            .unwrap()
            .node()
            .unwrap()
            .configuration();
        self.replies()
            .is_some_and(|(yes, _)| super::explanations::counts(count, yes, members))
    }

    fn times_out(&self, node: NodeId, time: &str) -> bool {
        let mut timeouts = self
            .happenings
            .iter()
            .filter(|it| it.1 == Happening::ElectionTimeout(node));
        timeouts.next().is_some_and(|it| is_at(it.0, time))
    }

    fn hears_leader_or_votes(&self, node: NodeId) -> bool {
        let mut before = self
            .happenings
            .iter()
            .take_while(|it| it.1 != Happening::ElectionTimeout(node));
        before.any(|(_, happening)| match happening {
            Happening::Delivered(message) => {
                message.to == node
                    && matches!(
                        message.says,
                        MessageSummary::AppendEntries { .. }
                            | MessageSummary::InstallSnapshot { .. }
                            | MessageSummary::TimeoutNow
                    )
            }
            Happening::Rule(voter, Rule::GrantVote { .. }) => *voter == node,
            _ => false,
        })
    }

    /// The first rule that ends the leadership of this server.
    fn end_of(&self, leader: NodeId) -> Option<Rule> {
        let mut own = self.rules().filter(|it| it.1 == leader).map(|it| it.2);
        own.find(|rule| {
            matches!(
                rule,
                Rule::HigherTerm { .. } | Rule::QuorumLost { .. } | Rule::LeaderRemoved { .. }
            )
        })
    }

    fn is_lost(&self, subject: Subject, time: &str) -> bool {
        let is_it = |happening: &Happening| matches!(happening, Happening::Lost(message, _) if Subject::Message(message.id) == subject);
        self.happenings
            .iter()
            .any(|it| is_it(&it.1) && is_at(it.0, time))
    }

    fn arrives(&self, subject: Subject, time: &str) -> bool {
        let Subject::Operation(operation) = subject else {
            return false;
        };
        let mut run = self.now.clone();
        while run.advance(self.now.world().now() + HORIZON) == Advance::Event {
            let world = run.world();
            if is_at(world.now(), time)
                && world
                    .ended_legs()
                    .iter()
                    .any(|leg| leg.operation == operation)
            {
                return true;
            }
        }
        false
    }

    /// The steps of an operation from now on.
    fn steps(&self, subject: Subject) -> impl Iterator<Item = (Time, OperationStep)> {
        self.happenings
            .iter()
            .filter_map(move |(at, happening)| match *happening {
                Happening::Operation { number, step } if Subject::Operation(number) == subject => {
                    Some((*at, step))
                }
                _ => None,
            })
    }

    /// The time of an operation's next attempt, and the server that it goes to.
    fn next_try(&self, subject: Subject) -> Option<(Time, NodeId)> {
        self.steps(subject).find_map(|(at, step)| match step {
            OperationStep::Tried { node, .. } => Some((at, node)),
            _ => None,
        })
    }

    fn waits_until(&self, subject: Subject, time: &str) -> bool {
        let end = self
            .steps(subject)
            .find(|it| !matches!(it.1, OperationStep::NodeDown(_)));
        end.is_some_and(|(at, step)| matches!(step, OperationStep::TimedOut(_)) && is_at(at, time))
    }

    fn commits_at_next_reply(&self, leader: NodeId) -> bool {
        let is_reply = |happening: &Happening| matches!(happening, Happening::Delivered(it) if it.to == leader && matches!(it.says, MessageSummary::AppendEntriesReply(_)));
        let reply = self.happenings.iter().find(|it| is_reply(&it.1));
        reply.is_none_or(|reply| {
            self.rules().any(|it| {
                it.0 <= reply.0 && it.1 == leader && matches!(it.2, Rule::LeaderCommit { .. })
            })
        })
    }

    /// The leader that an explanation of this subject speaks of.
    fn leader(&self, subject: Subject, named: &str) -> Option<NodeId> {
        match subject {
            Subject::Node(node) => Some(node),
            _ => named.parse().ok(),
        }
    }

    pub fn judge(&self, subject: Subject, said: &str) -> Verdict {
        claims! { said;
            "{} will time out first, in {}, at {}", [node, _, time] => self.first_campaign().is_some_and(|it| it.1 == id(node) && is_at(it.0, time));
            "If nothing changes, {} will then get votes from {}, and it needs {}", [node, count, _] => self.gets(id(node), count);
            "If nothing changes, {} will then ask for PreVotes and get a yes from {}, and it needs {}", [node, count, _] => self.gets(id(node), count);
            "Of the others, {} will refuse", [count] => self.replies().is_some_and(|(_, no)| no.len() >= number(&count.replace("one", "1")));
            "{} will not reply", [nodes] => self.replies().is_some_and(|(yes, no)| yes.union(no).intersection(ids(nodes)).is_empty());
            "{} will time out in {}, at {}, unless it first hears from a leader or grants a vote", [named, _, time] =>
                self.leader(subject, named).is_some_and(|node| self.times_out(node, time) || self.hears_leader_or_votes(node));
            "By Raft's rules, {} remains leader until it hears of a later term", [named] =>
                self.leader(subject, named).and_then(|it| self.end_of(it)).is_none_or(|end| matches!(end, Rule::HigherTerm { .. }));
            "By Raft's rules, {} remains leader until it hears of a later term, or commits a configuration in which it has no vote", [named] =>
                !matches!(self.leader(subject, named).and_then(|it| self.end_of(it)), Some(Rule::QuorumLost { .. }));
            "The leader, {}, knows that the entry is stored on a majority ({}), and will commit it when the next reply arrives", [leader, _] =>
                self.commits_at_next_reply(id(leader));
            "The network will lose the message at {}", [time] => self.is_lost(subject, time);
            "{} is down, so the message will be lost at {}", [_, time] => self.is_lost(subject, time);
            "The {} is on its way from {}, and will arrive at {}", [_, _, time] => self.arrives(subject, time);
            "The proxy will try {} next, at {}", [node, time] => self.next_try(subject).is_some_and(|it| is_at(it.0, time) && it.1 == id(node));
            "The proxy will retry at {}", [time] => self.next_try(subject).is_some_and(|it| is_at(it.0, time));
            "The proxy will receive the connection error at {}", [time] => self.arrives(subject, time);
            "The sender will wait for a reply until {}", [time] => self.waits_until(subject, time);
        }
    }
}
