//! The texts of the clients' operations.

use flotilla_app::session::view::RequestFlaw;
use flotilla_explain::wording::InWords;
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::sim::OperationFailure;
use flotilla_text::i18n::{catalogue, say};

use crate::ui::widgets::text::latency_text;

catalogue! {
    pub(crate) OperationsTexts {
        title: "Operations";
        key: "Key";
        value: "Value";
        write: "Write";
        read: "Read";
        delete: "Delete";
        delete_key(key: &str): "Delete the key “{key}”";
        /// Stands before the choice "from the leader" or "from followers".
        reads_from: "Reads" as "noun";
        read_leader: "from the leader";
        read_followers: "from followers";
        clients: "Clients";
        requests: "Your requests";
        /// The requests that have no room. A phone has two lines of 13 letters for it, here and below.
        more(count: usize): "{count} more request" | "{count} more requests" for count;
        /// Replaces that text if some of these requests have no result yet, and counts only them.
        more_waiting(count: usize): "{count} more request waits" | "{count} more requests wait" for count;
        retry: "Retry";
        retry_at(server: NodeId): "Retry at {server}";
        auto_retry: "Retry automatically";
        /// The state of a request, here and below. Keep it short.
        waits_for_leader: "waits for a leader";
        waits_for(server: NodeId): "waits for {server}";
        seeks_leader: "seeks the leader";
        tries_server(server: NodeId): "tries {server}";
        saved: "✓ saved";
        /// `time` is a duration such as "24 ms", here and below.
        saved_in(time: InWords<Span>): "✓ saved in {time}";
        /// The server has recognised a retry.
        already_saved: "✓ already saved";
        already_saved_after(time: InWords<Span>): "✓ already saved, {time}";
        mismatch: "comparison failed";
        value_from(value: &str, server: NodeId): "✓ {value}, from {server}";
        no_value_on(server: NodeId): "✓ no value on {server}";
        refused_by(server: NodeId): "refused by {server}";
        refused_down(server: NodeId): "refused: {server} is down";
        no_reply_from(server: NodeId): "no reply from {server}";
        outcome_unknown: "outcome unknown";
        session_expired: "unknown: session expired";
        write_here: "Write here";
        read_here: "Read here";
        client: "Client";
        operation: "Operation";
        outcome: "Outcome";
        answered_by: "By";
        tries: "Attempts";
        waiting: "waiting";
        done: "ok";
        done_in(latency: &str): "ok {latency}";
        found(value: &str): "failed: found {value}";
        no_key: "failed: no such key";
        no_leader(node: NodeId): "failed: {node} rejected it";
        unknown: "unknown";
        /// Follows "ok" in a list.
        stale: "stale: it misses a saved write";
        /// Follows "ok" in a list.
        lost: "lost: the cluster no longer has this write";
        absent: "absent";
        empty: "No operations yet. Write or read a key to see the outcome here.";
    }
}

impl OperationsTexts {
    /// A wrong reply loses its tick, and says what is wrong.
    pub(crate) fn with_flaw(self, outcome: String, flaw: Option<RequestFlaw>) -> String {
        let reply = outcome.trim_start_matches(['✓', ' ']);
        match flaw {
            Some(RequestFlaw::Stale) => say!(self.lang(), "{reply}, ✕ stale", reply),
            Some(RequestFlaw::Lost) => say!(self.lang(), "{reply}, ✕ lost", reply),
            None => outcome,
        }
    }

    pub(crate) fn ok(self, latency: Option<Span>) -> String {
        match latency {
            Some(span) => self.done_in(&latency_text(span)),
            None => self.done().to_owned(),
        }
    }

    pub(crate) fn failed(self, why: &OperationFailure) -> String {
        match why {
            OperationFailure::Mismatch(Some(found)) => self.found(&format!("{found:?}")),
            OperationFailure::Mismatch(None) => self.no_key().to_owned(),
            OperationFailure::Down(node) => self.refused_down(*node),
            OperationFailure::NotLeader(node) => self.no_leader(*node),
        }
    }
}
