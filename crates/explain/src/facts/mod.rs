//! Decides each fact that more than one kind of sentence needs. Headlines, the story, clicks, answers, marks and
//! comparisons only choose among these values, and put them in words.

mod awaited_reply;
mod before_action;
mod blame;
mod change;
mod election;
mod fate;
mod holdup;
mod leaders;
pub mod marks;
mod misleading_commit;
mod overwrite;
mod present_fault;
mod quorum_wait;
mod recent;
mod request;
mod write_time;

pub(crate) use awaited_reply::{AwaitedReply, Whereabouts};
pub(crate) use before_action::BeforeAction;
pub(crate) use blame::{
    BlamedFaults, FaultOnRoute, MessageRoute, is_alike, mean_round_trip, suspects,
};
pub(crate) use change::{ChangeStanding, OpenChanges, changed_members, changed_servers};
pub(crate) use election::FailedTerms;
pub use election::{ElectionStanding, MissingVotesCause, RefusalGround};
pub use fate::WriteFate;
pub(crate) use fate::{FateChange, has_fates, old_leader_with};
pub use holdup::Holdup;
pub use leaders::NoWinnerCause;
pub(crate) use leaders::{
    Leaders, best_team, can_go_on, current_leader, hears_majority_within, is_deaf, is_followed,
    is_stranded, removed_but_running, running_leader, running_learners,
};
pub use misleading_commit::{CommitFact, MisleadingCommit};
pub use overwrite::first_overwritten;
pub(crate) use present_fault::{
    PresentFault, confirmers, holders, holds_back, hopeless_wait, is_removed, lack_nothing,
    missed_voters, punctual_voters, reach, running_servers, team, time_for_vote, with_lookalikes,
    without_faults,
};
pub(crate) use quorum_wait::dividing_faults;
pub(crate) use recent::{SEARCHED_MAX, recent_indices, recent_operations};
pub use recent::{first_where, namesakes};
pub use request::{
    ClientKnowledge, EntryStanding, MissingResult, RequestStanding, blocked_hint, is_searching,
};
pub(crate) use request::{
    effective_entry, had_not_applied, has_lost_result, is_between_servers, is_committed,
    is_overwritten_copy, is_recognised_retry, last_press, missed_write, overlapping_write,
    overtaking_write, unapplied_write,
};
pub use write_time::{Confirmation, ShareInCommit, WriteTime};
