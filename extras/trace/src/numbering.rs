//! Finds out how a program numbers its roles and the entries of its log. No single line shows it.

use std::collections::BTreeMap;

use flotilla_raft::ObservedRole;
use itertools::join;

use super::commands::quote;
use super::error;
use super::event::{EventName, PrintedLog, TraceEvent};
use super::fields::MAX_ROLE_LABELS;
use super::problems::{Problems, RemarkText};

/// The index -1, until [`count_from_one`] has run.
pub(super) const MINUS_ONE: u64 = u64::MAX;

/// Gives each line whose role is one of these `labels` its role.
pub(super) fn name_roles(events: &mut [TraceEvent], labels: &[String], problems: &mut Problems) {
    let unnamed = events
        .iter()
        .find(|event| event.role.is_none() && event.role_label.is_some());
    let Some(line) = unnamed.map(|event| event.line) else {
        return;
    };
    let Some(roles) = infer_roles(events).filter(|roles| are_plausible(roles, labels)) else {
        let message = "Flotilla cannot tell what this `role` means; print \"Follower\", \"Candidate\" or \"Leader\", for example \
                       with `[]string{\"Follower\", \"Candidate\", \"Leader\"}[rf.role]` in Go or `self.role.name` in Python";
        return problems.error(error(line, message));
    };

    for event in events.iter_mut() {
        let role = roles.iter().find(|(number, _)| key(event) == Some(*number));
        event.role = role.map(|&(_, role)| role);
    }

    // The elections suggest which role leads. The first entry of a term proves it, because a leader has made it.
    if first_new_entry(events).is_some_and(TraceEvent::leads) {
        for event in events {
            event.role_label = None;
        }
    }

    let meanings = describe_labels(&roles, labels);
    if !meanings.is_empty() {
        problems.remark(line, RemarkText::Roles(meanings));
    }
}

fn are_plausible(roles: &[(u8, ObservedRole)], labels: &[String]) -> bool {
    // A single unknown word, such as "running", may be no role at all.
    if roles.len() <= 1 && labels.iter().any(|label| label.parse::<i64>().is_err()) {
        return false;
    }

    // A role that is known by name must keep its meaning.
    roles
        .iter()
        .all(|&(key, role)| usize::from(key) < MAX_ROLE_LABELS || key == key_of(role))
}

/// The first line in which a running server has an entry of a higher term than any before.
fn first_new_entry(events: &[TraceEvent]) -> Option<&TraceEvent> {
    let mut highest = Some(0);
    for event in events {
        if event.last_term() > highest && !event.name.is_power() {
            return Some(event);
        }
        highest = highest.max(event.last_term());
    }
    None
}

fn describe_labels(roles: &[(u8, ObservedRole)], labels: &[String]) -> String {
    let meanings = roles.iter().filter_map(|&(key, role)| {
        let label = labels.get(usize::from(key))?;
        Some(format!("{} = `{role:?}`", quote(label)))
    });
    join(meanings, ", ")
}

/// Numbers the labels, and after them the roles that are known by name.
fn key(event: &TraceEvent) -> Option<u8> {
    event.role.map(key_of).or(event.role_label)
}

const fn key_of(role: ObservedRole) -> u8 {
    MAX_ROLE_LABELS as u8 + role as u8
}

/// A server starts as a follower, becomes a candidate, and only then leads.
fn infer_roles(events: &[TraceEvent]) -> Option<Vec<(u8, ObservedRole)>> {
    let mut in_order = vec![follower_key(events)?];
    for number in events
        .iter()
        .filter(|event| !is_early(event))
        .filter_map(key)
    {
        if !in_order.contains(&number) {
            in_order.push(number);
        }
    }
    if in_order.len() > 1 {
        let candidate = (1..in_order.len()).find(|&place| campaigns(events, in_order[place]))?;
        in_order.swap(1, candidate);
    }

    let roles = [
        ObservedRole::Follower,
        ObservedRole::Candidate,
        ObservedRole::Leader,
    ];
    (in_order.len() <= roles.len()).then(|| in_order.into_iter().zip(roles).collect())
}

fn is_early(event: &TraceEvent) -> bool {
    event.name == EventName::InitState || event.term == Some(0)
}

fn follower_key(events: &[TraceEvent]) -> Option<u8> {
    let starts = events
        .iter()
        .filter(|event| event.name == EventName::InitState);
    let early = events.iter().filter(|event| is_early(event));
    let at_start = most_frequent(starts).or_else(|| most_frequent(early))?;

    // The role may not be set yet at the start. The servers that have not voted for themselves show that.
    let following = events.iter().filter(|event| {
        event.term > Some(0)
            && event.vote.is_some_and(|vote| vote != event.node)
            && !is_early(event)
    });
    if following.clone().any(|event| key(event) == Some(at_start)) {
        return Some(at_start);
    }
    most_frequent(following).or(Some(at_start))
}

fn most_frequent<'e>(lines: impl Iterator<Item = &'e TraceEvent>) -> Option<u8> {
    let mut all: BTreeMap<u8, usize> = BTreeMap::new();
    for number in lines.filter_map(key) {
        *all.entry(number).or_default() += 1;
    }
    let (number, _) = all.iter().max_by_key(|&(_, count)| count)?;
    Some(*number)
}

/// `true` if the first server in this role takes it before another server has reached its term.
/// A leader needs the votes of others first.
fn campaigns(events: &[TraceEvent], number: u8) -> bool {
    let Some(position) = events.iter().position(|event| key(event) == Some(number)) else {
        return false;
    };
    let first = &events[position];
    let is_other = |event: &&TraceEvent| event.node != first.node;
    let has_voted = |event: &TraceEvent| event.term > Some(0) && event.vote == Some(first.node);
    events.iter().any(|event| is_other(&event))
        && !events[..position].iter().filter(is_other).any(has_voted)
}

/// Returns `true` if the program counts its entries from 0. Its indices are then raised by one.
pub(super) fn count_from_one(events: &mut [TraceEvent], problems: &mut Problems) -> bool {
    let begins_at_zero = |event: &&TraceEvent| event.first_printed() == Some(0);
    let from_zero = events.iter().find(begins_at_zero).map(|event| event.line);

    // Some programs count from 1, and still use -1 for "none". Their leaders commit the last entry.
    let commits_last = |event: &TraceEvent| {
        let is_whole = event.first_printed() == Some(1) && from_zero.is_none();
        is_whole && event.leads() && event.commit > Some(0) && event.commit == event.last()
    };
    let minus_one = events.iter().find(|event| event.commit == Some(MINUS_ONE));
    let counts_from_zero = minus_one.is_some() && !events.iter().any(commits_last);

    if counts_from_zero && let Some(event) = minus_one {
        problems.remark(event.line, RemarkText::FromZero);
    } else if let Some(line) = from_zero {
        let message = "index 0 of `log` can hold only a placeholder of term 0; if your first real entry has index 0, print `commit` as -1 until an entry is committed, so that Flotilla counts from 0 too";
        problems.error(error(line, message));
    }

    for event in events {
        raise_indices(event, counts_from_zero, from_zero.is_some());
    }
    counts_from_zero
}

/// Converts the indices of an event to a numbering in which the first entry has the index 1.
fn raise_indices(event: &mut TraceEvent, counts_from_zero: bool, logs_begin_at_zero: bool) {
    for index in [&mut event.commit, &mut event.applied]
        .into_iter()
        .flatten()
    {
        if counts_from_zero || *index == MINUS_ONE {
            *index = index.wrapping_add(1);
        }
    }

    if let Some(PrintedLog::From {
        first,
        before,
        terms,
        ..
    }) = &mut event.log
    {
        // An empty list gives no index.
        let is_empty_list = *first == 1 && terms.is_empty() && before.is_none();
        if logs_begin_at_zero && !is_empty_list {
            *first += 1;
        }
    }
}
