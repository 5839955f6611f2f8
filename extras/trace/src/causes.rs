//! Chooses among the clues of a run: the cause of each violation, and the mistakes to warn of.

use std::collections::BTreeMap;

use flotilla_raft::{LogIndex, NodeSet, Span, Term};
use flotilla_simulator::check::{Detail, Property, Violation};
use flotilla_simulator::sim::{NodeEvent, Observed, Recording};

use super::mistakes::Affected;
use super::{Clue, ClueText, Trace};

/// A tester may copy a server's disk this long before the server stops printing.
const LAST_MOMENT: Span = Span::from_millis(50);
/// If more than one restart in this many loses its last moment, the program is at fault.
const RESTARTS_PER_LOSS: usize = 4;

/// All mistakes in order of time, without the losses that a right program has, too.
pub(super) fn mistakes<'c>(trace: &'c Trace, clues: &'c [(Clue, Affected)]) -> Vec<&'c Clue> {
    let recording = &trace.recording;
    let seen = recording
        .events
        .iter()
        .filter_map(|event| match &event.what {
            Observed::Node { seen, .. } => Some(seen),
            Observed::Lost(_) | Observed::Partition(_) => None,
        });
    // Messages show whether a loss in a crash broke a promise, so it needs no warning.
    let has_messages = seen.clone().any(|seen| matches!(seen, NodeEvent::Sent(_)));
    let restarts = seen.filter(|seen| **seen == NodeEvent::Restarted).count();
    let all = clues
        .iter()
        .map(|(clue, _)| clue)
        .chain(trace.doubts.iter());
    let all =
        all.filter(|clue| clue.text.earns_warning() && !(has_messages && clue.text.is_loss()));
    let (mut late, mut mistakes): (Vec<_>, Vec<_>) =
        all.partition(|clue| clue.text.is_loss() && loses_last_moment(recording, clue));
    let lossy = late.chunk_by(|one, next| one.event == next.event).count();
    if lossy * RESTARTS_PER_LOSS > restarts {
        mistakes.append(&mut late);
    }
    mistakes.sort_by_key(|clue| clue.event);
    mistakes.dedup();
    mistakes
}

/// `true` if the restart loses only what its server printed just before it stopped.
fn loses_last_moment(recording: &Recording, clue: &Clue) -> bool {
    let earlier = recording.events[..clue.event as usize - 1].iter().rev();
    let observations = earlier.filter_map(|event| match &event.what {
        Observed::Node { node, seen, state } if *node == clue.node => Some((event.at, seen, state)),
        _ => None,
    });
    let mut last = None;
    for (at, seen, state) in observations {
        let is_late = last.get_or_insert(at).since(at) <= LAST_MOMENT;
        let hard_state = state.hard_state;
        let is_before_loss = match clue.text {
            ClueText::ForgotTerm(_, _, kept) => hard_state.current_term <= kept,
            ClueText::ForgotVote(..) => hard_state.voted_for.is_none(),
            ClueText::ForgotEntries(_, first) => {
                is_late
                    && state
                        .log
                        .as_ref()
                        .is_some_and(|change| change.first <= first)
            }
            _ => false,
        };
        if is_before_loss || !is_late || *seen == NodeEvent::Restarted {
            return is_before_loss;
        }
    }
    false
}

pub(super) fn counted(clue: &Clue, mistakes: &[&Clue]) -> Clue {
    let alike = mistakes.iter().filter(|other| other.is_like(clue));
    Clue {
        count: alike.count().max(1) as u32,
        ..clue.clone()
    }
}

/// Returns the earliest mistake that concerns the violation, or else the step that it contradicts.
pub(super) fn cause<'c>(clues: &'c [(Clue, Affected)], violation: &Violation) -> Option<&'c Clue> {
    let (term, index) = subject(&violation.detail);
    let wins = clues
        .iter()
        .filter(|(clue, _)| matches!(clue.text, ClueText::Led(_, of) if Some(of) == term));
    // A wrong election makes two logs differ only if its term is won twice.
    let blames_election = violation.property != Property::LogMatching || wins.count() > 1;

    let concerns = |(clue, affected): &&(Clue, Affected)| {
        let is_affected = match affected {
            Affected::Terms(terms) => {
                blames_election && term.is_some_and(|term| terms.contains(&term))
            }
            Affected::Entries(entries) => index.is_some_and(|index| entries.contains(&index)),
        };
        is_affected && clue.event <= violation.event && fits(clue, affected, violation)
    };
    let candidates = clues.iter().filter(concerns).map(|(clue, _)| clue);

    // A vote that is lost leads to a second leader only if its server votes again.
    let repeaters = double_voters(clues, term, violation.event);
    let has_effect = |clue: &Clue| match clue.text {
        ClueText::ClearedVote(..) | ClueText::ForgotVote(..) => {
            repeaters.contains(clue.node) || matches!(violation.detail, Detail::SecondVote(..))
        }
        _ => true,
    };

    let mistake = candidates
        .clone()
        .find(|clue| clue.text.is_mistake() && has_effect(clue));
    let mut candidates = candidates.filter(|clue| !clue.text.is_mistake());
    mistake.or_else(|| candidates.find(|clue| clue.event < violation.event))
}

/// The servers that have voted for two candidates in the term, up to the event `end`.
fn double_voters(clues: &[(Clue, Affected)], term: Option<Term>, end: u64) -> NodeSet {
    let mut votes = BTreeMap::new();
    let mut voters = NodeSet::EMPTY;
    for (clue, _) in clues {
        if let ClueText::Voted(voter, candidate, of) = clue.text
            && Some(of) == term
            && clue.event <= end
        {
            let earlier = votes.insert(voter, candidate);
            if earlier.is_some_and(|earlier| earlier != candidate) {
                voters.insert(voter);
            }
        }
    }
    voters
}

/// `true` if a step of this kind can lead to the violation.
fn fits(clue: &Clue, affected: &Affected, violation: &Violation) -> bool {
    let is_itself = clue.event == violation.event;
    match (&clue.text, &violation.detail) {
        (ClueText::Led(..), Detail::SecondLeader(..)) => true,
        (ClueText::Voted(voter, ..), Detail::SecondVote(node, ..)) => voter == node,
        (ClueText::Led(..) | ClueText::Voted(..), _) => false,
        (text, Detail::CommitIndexFell(..)) => {
            is_itself
                && matches!(
                    text,
                    ClueText::LoweredCommit(_) | ClueText::InstalledOld(..)
                )
        }
        (_, Detail::TermFell(..) | Detail::OutOfOrder(..) | Detail::LeaderRemovedEntries(..)) => {
            is_itself
        }
        (ClueText::VotedForOlderLog(..), detail) => {
            matches!(detail, Detail::LeaderLacksCommitted(..))
        }
        (_, Detail::SecondVote(node, ..)) => clue.node == *node,
        (
            ClueText::ForeignEntry(..)
            | ClueText::FollowsOtherEntry(..)
            | ClueText::LeaderRemoved(..),
            _,
        ) => true,
        // A commit index that falls changes no log.
        (ClueText::LoweredCommit(_), _) => false,
        // Two logs differ in one term only by a wrong write, or if the term has two leaders.
        _ if violation.property == Property::LogMatching => matches!(affected, Affected::Terms(_)),
        _ => true,
    }
}

/// The term whose election went wrong, and the index of the entry that is affected.
pub(super) fn subject(detail: &Detail) -> (Option<Term>, Option<LogIndex>) {
    match *detail {
        Detail::SecondLeader(_, term, _)
        | Detail::SecondVote(_, term, ..)
        | Detail::TermFell(_, term, _)
        | Detail::TooFewVotes(_, term, ..)
        | Detail::NoVotes(_, term) => (Some(term), None),
        Detail::LeaderLacksCommitted(_, term, index, ..) => (Some(term), Some(index)),
        Detail::EntryDiffers(_, index, term) | Detail::AppliedOtherCommand(_, index, term) => {
            (Some(term), Some(index))
        }
        Detail::OutOfOrder(_, _, _, index, _) => (None, Some(index)),
        _ => (None, detail.suspects().index),
    }
}
