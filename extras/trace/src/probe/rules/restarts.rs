//! The rules for what a server persists, and has again after a restart (Figure 2, §7).

use flotilla_raft::{NodeId, Term};

use super::{PersistedState, RuleChecker, ServerDuties};
use crate::probe::cluster::Cluster;
use crate::probe::line::{CallSite, Saved};
use crate::probe::state::RecordedState;
use crate::probe::texts::BrokenRule::*;

impl RuleChecker {
    /// `crashed` is the server's last state before the crash.
    pub(in crate::probe) fn start(&mut self, id: NodeId, crashed: &RecordedState) {
        let server = &mut self.servers[id.index()];
        let last = crashed.term;
        // A committed entry must survive, even if the server never saved it.
        server.disk.last = server.disk.last.max(crashed.commit.min(crashed.log.last()));
        // A term that others have seen must survive, even if the server never saved it.
        let shown = server.term.max(server.campaign.unwrap_or_default());
        if shown.min(last) > server.disk.term {
            server.disk.term = shown.min(last);
            server.disk.vote = None;
        }
        *server = ServerDuties {
            disk: server.disk,
            has_saved_snapshot: server.has_saved_snapshot,
            ..ServerDuties::default()
        };
    }

    pub(in crate::probe) fn save(
        &mut self,
        cluster: &Cluster<'_>,
        id: NodeId,
        saved: &Saved,
        place: Option<CallSite<'_>>,
    ) {
        let has_snapshot = saved.bytes.is_some_and(|bytes| bytes > 0);
        let had_snapshot = std::mem::replace(
            &mut self.servers[id.index()].has_saved_snapshot,
            has_snapshot,
        );
        if had_snapshot && !has_snapshot {
            self.report(cluster, SavedWithoutSnapshot(id), place, None);
        }
        let reading = cluster.reading;
        let (base, _) = reading.numbering.start(saved.shape);
        let last = reading.numbering.last(saved.shape);
        self.servers[id.index()].disk = PersistedState {
            term: saved.term,
            vote: reading.vote(saved.term, Some(saved.vote), cluster.servers.len()),
            last_term: if last > base {
                saved.last_term
            } else {
                Term(0)
            },
            last,
        };
    }

    pub(in crate::probe) fn first_state(&mut self, cluster: &Cluster<'_>, id: NodeId) {
        let state = &cluster.server(id).state;
        let new = PersistedState::of(state);
        let server = &mut self.servers[id.index()];
        server.has_started_with_snapshot = state.log.base > 1;
        let old = std::mem::replace(&mut server.disk, new);
        let own = |index| cluster.reading.numbering.own(index);
        // A save may slip in between the crash and the tester's copy of the disk.
        let is_shorter = new.last < old.last && new.last_term <= old.last_term.max(old.term);
        if new.term < old.term {
            self.report(cluster, ForgotTerm(id, old.term, new.term), None, None);
        }
        if let Some(vote) = old.vote
            && new.vote.is_none()
            && new.term == old.term
        {
            self.report(cluster, ForgotVote(id, vote, old.term), None, None);
        }
        if is_shorter && new.term <= old.term && cluster.reading.trust.log {
            let rule = ForgotEntries(id, own(new.last + 1), own(old.last));
            self.report(cluster, rule, None, None);
        }
    }
}
