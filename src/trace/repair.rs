//! Corrects two habits of hand-written logging that would otherwise look like violations.

use std::collections::HashMap;

use crate::raft::ObservedRole;

use super::SourceLine;
use super::event::{EventName, PrintedLog, TraceEvent};

/// If no line marks a start, a commit index that falls back to the start of the log shows a restart.
/// Returns the first such line.
pub(super) fn infer_restarts(events: &mut [TraceEvent]) -> Option<SourceLine> {
    if events.iter().any(|event| event.name.is_power()) {
        return None;
    }
    let (mut commits, mut first) = (HashMap::new(), None);
    for event in events {
        let Some(commit) = event.commit else {
            continue;
        };
        let snapshot = match event.log {
            Some(PrintedLog::From { first, .. }) => first - 1,
            _ => 0,
        };
        let falls = commits
            .insert(event.node, commit)
            .is_some_and(|before| commit < before);
        let leads = event.role == Some(ObservedRole::Leader);
        if falls && (commit == 0 || commit == snapshot) && !leads && event.message.is_none() {
            event.name = EventName::Restart;
            first = first.or(Some(event.line));
        }
    }
    first
}

/// A leader may persist a higher term just before it changes its role. It does not lead that term
/// if it has not voted for itself, and its next line shows another role.
pub(super) fn drop_stale_roles(events: &mut [TraceEvent]) {
    let leads = |event: &TraceEvent| event.role == Some(ObservedRole::Leader);
    // The positions of each node's last two lines with a role.
    let mut last: HashMap<u64, [usize; 2]> = HashMap::new();
    for position in 0..events.len() {
        if events[position].role.is_none() {
            continue;
        }
        let recent = last.entry(events[position].node).or_insert([position; 2]);
        let [before, suspect] = *recent;
        *recent = [suspect, position];
        let [old, new, next] = [before, suspect, position].map(|at| &events[at]);
        let has_other_vote = new.vote.is_some_and(|vote| vote != new.node);
        if leads(old) && leads(new) && !leads(next) && new.term > old.term && has_other_vote {
            events[suspect].role = Some(ObservedRole::Follower);
        }
    }
}
