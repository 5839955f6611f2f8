//! The preconditions of actions. Each function returns the obstacle, if there is one.

use flotilla_raft::{Node, NodeId, NodeSet};
use itertools::join;

use super::action::MessageFilter;
use super::world::World;
use crate::sim::obstacle::Obstacle;

impl World {
    pub(super) fn must_exist(&self, id: NodeId) -> Result<(), Obstacle> {
        must(self.server(id).is_some(), || {
            Obstacle::NoSuchNode(id, self.servers.ids().collect())
        })
    }

    pub(super) fn must_be_up(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_exist(id)?;
        must(self.servers[id].is_up(), || Obstacle::IsDown(id))
    }

    pub(super) fn must_be_down(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_exist(id)?;
        must(!self.servers[id].is_up(), || Obstacle::IsUp(id))
    }

    pub(super) fn must_be_wipeable(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_exist(id)?;
        must(!self.servers[id].is_up(), || Obstacle::CrashFirst(id))
    }

    pub(super) fn must_run(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_be_up(id)?;
        must(!self.servers[id].paused, || Obstacle::IsPaused(id))
    }

    pub(super) fn must_be_paused(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_be_up(id)?;
        must(self.servers[id].paused, || Obstacle::IsNotPaused(id))
    }

    pub(super) fn must_campaign(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_run(id)?;
        let server = &self.servers[id];
        must(!server.is_leader(), || Obstacle::LeaderHasNoTimer(id))?;
        let may_campaign = server.node().is_some_and(Node::may_campaign);
        must(may_campaign, || Obstacle::DoesNotCampaign(id))
    }

    pub(super) fn must_lead(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_be_up(id)?;
        must(self.servers[id].is_leader(), || Obstacle::DoesNotLead(id))
    }

    pub(super) fn must_take_over(&self, to: NodeId) -> Result<(), Obstacle> {
        self.must_be_up(to)?;
        match self.leader() {
            None => Err(Obstacle::NobodyLeads),
            Some(leader) if leader == to => Err(Obstacle::LeadsAlready(to)),
            Some(leader) if !self.configuration().voters().contains(to) => {
                Err(Obstacle::CannotTakeOver(to, leader))
            }
            Some(leader) => self.must_run(leader),
        }
    }

    pub(super) fn must_have_applied(&self, id: NodeId) -> Result<(), Obstacle> {
        self.must_run(id)?;
        must(self.servers[id].can_snapshot(), || {
            Obstacle::NothingApplied(id)
        })
    }

    pub(super) fn must_be_groups(&self, groups: &[NodeSet]) -> Result<(), Obstacle> {
        let mut seen = NodeSet::EMPTY;
        for id in groups.iter().flat_map(|group| group.iter()) {
            self.must_exist(id)?;
            must(seen.insert(id), || Obstacle::InTwoGroups(id))?;
        }
        Ok(())
    }

    pub(super) fn must_match(&self, filter: MessageFilter) -> Result<(), Obstacle> {
        if filter.optional || self.has_match(filter) {
            return Ok(());
        }

        let has_direction = filter.from.or(filter.to).is_some();
        // For example: `2. AppendEntries S1 → S2`.
        let words = [
            filter
                .nth
                .filter(|nth| nth.get() > 1)
                .map(|nth| format!("{nth}.")),
            filter.kind.map(|kind| kind.name().to_owned()),
            filter.from.map(|nodes| nodes.to_string()),
            has_direction.then(|| "→".to_owned()),
            filter.to.map(|nodes| nodes.to_string()),
        ];
        let words = join(words.iter().flatten(), " ");
        Err(if words.is_empty() {
            Obstacle::NoMessage
        } else {
            Obstacle::NoSuchMessage(words)
        })
    }
}

fn must(holds: bool, obstacle: impl FnOnce() -> Obstacle) -> Result<(), Obstacle> {
    if holds { Ok(()) } else { Err(obstacle()) }
}
