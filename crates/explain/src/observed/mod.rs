//! Remembers the past that the servers no longer show, and finds the plain facts of a moment.
//!
//! The [`Witness`] remembers votes, commits, removed entries and lost messages. The `Chronicle` remembers what causes
//! rest on: the `fault_history`, and how each server came to lead or to fall behind. `dry_run` and `forecast`
//! observe copies of the servers, so that no rule of Raft is written down a second time.

mod backlog;
mod chronicle;
mod client_news;
mod copies;
pub(crate) mod dry_run;
mod exchanges;
mod fault_history;
mod forecast;
pub mod hops;
mod leadership;
pub(crate) mod majority;
mod observed_run;
mod occasion;
mod rejections;
mod witness;
mod wrong_rules;

pub(crate) use backlog::{Backlog, EmptyDisk, MissedCommit};
pub(crate) use chronicle::{Chronicle, Intent, Replier, is_slow, is_slow_link};
pub(crate) use client_news::{ClientNews, client_news};
pub(crate) use exchanges::{ExchangePart, RequestPurpose};
pub(crate) use fault_history::{CutBy, FaultHistory, FaultKind, FaultPeriod};
use flotilla_raft::NodeId;
pub use forecast::VoteForecast;
pub(crate) use forecast::{forecast, next_steps};
pub use leadership::LeaderLosses;
pub(crate) use leadership::{
    Ballot, Candidacy, Career, Leadership, Reign, ReignEnd, Rise, TimeoutChoice, TimerReset,
    rules_of,
};
pub(crate) use observed_run::ObservedRun;
pub use occasion::{Initiator, Occasion};
pub(crate) use rejections::overtaken_entry;
pub use witness::{
    AbortedChange, Campaign, Commit, FailedElections, Loss, OperationEntry, OperationHistory,
    Outdated, Removal, RemovedBy, RoleChange, Witness, WonElection,
};
pub(crate) use witness::{lately, where_it_waits};

pub use crate::period::Period;

/// The entry of a server in a list that grows with the cluster.
pub(crate) fn place_of<T: Clone + Default>(by_server: &mut Vec<T>, server: NodeId) -> &mut T {
    if by_server.len() <= server.index() {
        by_server.resize(server.index() + 1, T::default());
    }
    &mut by_server[server.index()]
}
