//! Tells the repair of a follower's log in two sentences: its first rejection, and its end.

use flotilla_raft::{LogIndex, NodeId, Rule};
use flotilla_simulator::sim::{Happening, MessageHead, MessageSummary, Server, World};

use super::{Sentence, deeds, write_at};
use crate::observed::{ObservedRun, overtaken_entry};
use crate::wording::Line;

/// The repairs whose first rejections were told.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Repairs(Vec<OpenRepair>);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct OpenRepair {
    follower: NodeId,
    /// The index that the follower has to reach: that of the rejected message, and at least all that was committed.
    goal: LogIndex,
    /// The first entry that it has overwritten on the way.
    overwritten: Option<LogIndex>,
}

impl Repairs {
    pub(super) fn of_rule(
        &mut self,
        id: NodeId,
        rule: &Rule,
        run: ObservedRun<'_>,
    ) -> Option<Sentence> {
        let open = self.0.iter().position(|repair| repair.follower == id);
        match (*rule, open) {
            (Rule::LogMismatch { prev_log_index, .. }, None) if !run.world.under_load() => {
                // It is no news that a new server lacks entries.
                let follower = run
                    .world
                    .server(id)
                    .filter(|server| server.log().last_index() > LogIndex::ZERO)?;
                // Two messages that have only changed places need no repair.
                let soon = run.world.now() + run.world.config().slowest_latency().high();
                if overtaken_entry(follower, run.world)
                    .is_some_and(|flight| flight.arrives() <= soon)
                {
                    let index = follower.log().last_index().next();
                    let is_watched = run.world.open_requests().next().is_some() && !run.is_lesson;
                    return (is_watched && run.witness.commit(index).is_none())
                        .then(|| Line::RejectsEarly(id, index).into());
                }

                self.0.push(OpenRepair {
                    follower: id,
                    goal: prev_log_index.max(leader_commit(run.world)),
                    overwritten: None,
                });
                rejected_write(follower, run.world).or_else(|| deeds::for_step(id, rule, run))
            }
            (Rule::TruncateConflict { first, .. }, Some(place)) => {
                self.0[place].overwritten.get_or_insert(first);
                None
            }
            (Rule::AppendEntries { last, .. }, Some(place)) if last >= self.0[place].goal => {
                let line = match self.0.remove(place).overwritten {
                    Some(first) => Line::RepairedByOverwriting(id.into(), first, last),
                    None => Line::Repaired(id.into(), last),
                };
                let logs_match = run.is_correct_and_safe();
                logs_match.then(|| line.into())
            }
            (Rule::InstallSnapshot { .. } | Rule::BecomeLeader { .. }, Some(place)) => {
                self.0.remove(place);
                None
            }
            _ => None,
        }
    }
}

/// The commitIndex in the message of the last event.
fn leader_commit(world: &World) -> LogIndex {
    let commits = world
        .happenings()
        .iter()
        .filter_map(|happening| match happening {
            Happening::Delivered(MessageHead {
                says: MessageSummary::AppendEntries { commit, .. },
                ..
            }) => Some(*commit),
            _ => None,
        });
    commits.max().unwrap_or_default()
}

/// `None` unless the rejected message begins with a client's write, and follows one that the follower lacks.
fn rejected_write(follower: &Server, world: &World) -> Option<Sentence> {
    let head = world
        .happenings()
        .iter()
        .find_map(|happening| match happening {
            Happening::Delivered(head) => Some(head),
            _ => None,
        })?;
    let MessageSummary::AppendEntries {
        previous: (index, _),
        entries: 1..,
        ..
    } = head.says
    else {
        return None;
    };

    let leader = world.server(head.from)?;
    if leader.hard_state().current_term != head.term || follower.log().last_index() >= index {
        return None;
    }
    Some(
        Line::RejectsWrite(
            follower.id().into(),
            write_at(leader, index.next())?.to_string(),
            write_at(leader, index)?.to_string(),
        )
        .into(),
    )
}
