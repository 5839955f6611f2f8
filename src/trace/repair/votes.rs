//! Finds the lines in which the vote belongs to another term than the one beside it.

use std::collections::{HashMap, HashSet};

use crate::trace::event::TraceEvent;

use super::{Doubt, Standing, UPDATE_MICROS, following, standings};

/// The evidence on one candidate in one term.
#[derive(Default)]
struct Candidacy {
    /// The position of its first line as leader.
    won_at: Option<usize>,
    /// The servers that showed a vote for it before it won.
    voters: HashSet<u64>,
    /// `true` if another server changed its vote to it while it was in the term.
    is_heard: bool,
    /// The position of its first line in a later term.
    left_at: Option<usize>,
}

/// The keys are term and candidate.
fn candidacies(events: &[TraceEvent], states: &[Standing]) -> HashMap<(u64, u64), Candidacy> {
    let mut all: HashMap<(u64, u64), Candidacy> = HashMap::new();
    let mut last: HashMap<u64, Standing> = HashMap::new();
    for (position, (event, state)) in events.iter().zip(states).enumerate() {
        let before = last.insert(event.node, *state).unwrap_or_default();
        if before == *state {
            continue;
        }
        if before.term < state.term {
            let own = all.entry((before.term, event.node)).or_default();
            own.left_at.get_or_insert(position);
        }
        if state.leads {
            let own = all.entry((state.term, event.node)).or_default();
            own.won_at.get_or_insert(position);
        }
        let candidacy = all.entry((state.term, state.vote)).or_default();
        if candidacy.won_at.is_none() {
            candidacy.voters.insert(event.node);
        }
        let is_in_term = last
            .get(&state.vote)
            .is_some_and(|it| it.term == state.term);
        candidacy.is_heard |= is_in_term && state.vote != before.vote && state.vote != event.node;
    }
    all
}

/// Clears a vote that a server carries unchanged into a higher term, and corrects in that term.
pub(super) fn drop_carried(events: &mut [TraceEvent], by_node: &[Vec<usize>]) {
    let states = standings(events);
    let candidacies = candidacies(events, &states);
    for own in by_node {
        let terms: Vec<&[usize]> = own
            .chunk_by(|&one, &next| states[one].term == states[next].term)
            .collect();
        for pair in terms.windows(2) {
            let (before, lines) = (states[pair[0][pair[0].len() - 1]], pair[1]);
            let Standing { term, vote, .. } = states[lines[0]];
            let count = lines
                .iter()
                .take_while(|&&at| states[at].vote == vote)
                .count();
            let (carried, later) = lines.split_at(count);
            let is_corrected = later.first().is_some_and(|&at| !events[at].name.is_power());
            if vote == 0 || vote != before.vote || term < before.term || !is_corrected {
                continue;
            }
            let node = events[lines[0]].node;
            let has_effect = |candidacy: &Candidacy| {
                let others = candidacy
                    .voters
                    .iter()
                    .filter(|&&it| it != node && it != vote);
                let is_needed = 2 * (others.count() + 1) <= by_node.len();
                let wins = candidacy.won_at > Some(lines[0]);
                if vote == node {
                    wins || candidacy.is_heard
                } else {
                    wins && is_needed
                }
            };
            let is_cast_again = later.iter().any(|&at| states[at].vote == vote);
            if is_cast_again || !candidacies.get(&(term, vote)).is_some_and(has_effect) {
                for &position in carried {
                    events[position].vote = Some(0);
                }
            }
        }
    }
}

/// Keeps a server's vote where it sets the vote of the next term before that term, and where it
/// only notes its leader. Nobody votes in term 0.
pub(super) fn drop_early(events: &mut [TraceEvent], by_node: &[Vec<usize>]) {
    let states = standings(events);
    let candidacies = candidacies(events, &states);
    let last_loss = events.iter().rposition(|event| event.lost.is_some());
    for own in by_node {
        // The term and the vote of the last line after its correction, and the first vote in that term.
        let (mut last, mut cast) = (Standing::default(), 0);
        for (place, &position) in own.iter().enumerate() {
            let Standing { term, vote, .. } = states[position];
            if term != last.term {
                (last.term, last.vote, cast) = (term, 0, 0);
            }
            let event = &events[position];
            let rise = following(events, own, place).find(|&next| states[next].term > term);
            let is_kept = if term == 0 {
                true
            } else if cast == 0 || vote == cast {
                false
            } else if vote == 0 {
                let is_soon = |next: usize| events[next].micros <= event.micros + UPDATE_MICROS;
                rise.is_some_and(is_soon) && !event.name.is_power()
            } else {
                let candidacy = candidacies.get(&(term, vote));
                let won_at = candidacy.and_then(|it| it.won_at);
                let has_left = candidacy
                    .and_then(|it| it.left_at)
                    .is_some_and(|at| at < position);
                let campaigns = candidacy.is_some_and(|it| it.voters.contains(&vote));
                let is_last = place + 1 == own.len() && last_loss >= Some(position);
                let is_early = (rise.is_some() || is_last)
                    && (vote == event.node || has_left || !campaigns)
                    && won_at < Some(position);
                let notes_leader = won_at.is_some_and(|at| at < position) && vote != event.node;
                let is_new = states[own[place - 1]].vote != vote;
                if notes_leader && !is_early && is_new {
                    events[position].doubt = Some(Doubt::NotedLeader(vote));
                }
                is_early || notes_leader
            };
            if !is_kept {
                last.vote = vote;
            } else if vote != last.vote {
                events[position].vote = Some(last.vote);
            }
            if cast == 0 {
                cast = last.vote;
            }
        }
    }
}
