//! Finds the lines in which the vote belongs to another term than the one beside it.

use std::collections::{HashMap, HashSet};

use flotilla_raft::ObservedRole;

use super::{Doubt, ElectionState, RunLines};

/// The evidence on one candidate in one term.
#[derive(Default)]
struct CandidateEvidence {
    /// The position of its first line as leader.
    won_at: Option<usize>,
    /// The servers that showed a vote for it before it won.
    voters: HashSet<u64>,
    /// `true` if another server changed its vote to it while it was in the term.
    is_heard: bool,
    /// The position of its first line in a later term.
    left_at: Option<usize>,
}

/// The evidence that the lines of a run give about its elections.
struct ElectionEvidence {
    states: Vec<ElectionState>,
    /// By term and candidate. Every vote in `states` has one.
    candidacies: HashMap<(u64, u64), CandidateEvidence>,
    last_loss: Option<usize>,
}

impl ElectionEvidence {
    fn of(lines: &RunLines<'_>) -> Self {
        let states = lines.standings();
        let mut candidacies: HashMap<_, CandidateEvidence> = HashMap::new();
        let mut last: HashMap<u64, ElectionState> = HashMap::new();
        for (position, (event, state)) in lines.iter().zip(&states).enumerate() {
            let before = last.insert(event.node, *state).unwrap_or_default();
            if before.term < state.term {
                let candidacy = candidacies.entry((before.term, event.node)).or_default();
                candidacy.left_at.get_or_insert(position);
            }
            if state.leads {
                let candidacy = candidacies.entry((state.term, event.node)).or_default();
                candidacy.won_at.get_or_insert(position);
            }
            let candidacy = candidacies.entry((state.term, state.vote)).or_default();
            if candidacy.won_at.is_none() {
                candidacy.voters.insert(event.node);
            }
            let is_in_term =
                last.get(&state.vote).map(|candidate| candidate.term) == Some(state.term);
            candidacy.is_heard |=
                is_in_term && state.vote != before.vote && state.vote != event.node;
        }
        Self {
            states,
            candidacies,
            last_loss: lines.iter().rposition(|event| event.lost.is_some()),
        }
    }

    /// The candidacy for which a line votes.
    fn candidacy(&self, position: usize) -> &CandidateEvidence {
        let state = self.states[position];
        &self.candidacies[&(state.term, state.vote)]
    }

    /// The position of the line in which the update in the first of a node's lines increases the term.
    fn rise(&self, lines: &RunLines<'_>, own: &[usize]) -> Option<usize> {
        let term = self.states[own[0]].term;
        let mut following = lines.following(own).iter().copied();
        following.find(|&next| self.states[next].term > term)
    }

    /// `true` if the first of a node's lines may have the vote of the next term.
    fn is_early(&self, lines: &RunLines<'_>, own: &[usize]) -> bool {
        let position = own[0];
        let vote = self.states[position].vote;
        let rise = self.rise(lines, own);
        if vote == 0 {
            // The time decides only whether a cleared vote gets a warning.
            return rise.is_some_and(|rise| !lines.is_slow(position, rise))
                && lines.goes_on(position);
        }
        let candidacy = self.candidacy(position);
        let has_left = candidacy.left_at.is_some_and(|at| at < position);
        let is_last = own.len() == 1 && self.last_loss >= Some(position);
        let is_idle = if vote == lines[position].node {
            !candidacy.is_heard
        } else {
            has_left || !candidacy.voters.contains(&vote)
        };
        (rise.is_some() || is_last) && is_idle && candidacy.won_at < Some(position)
    }
}

/// Clears a vote that a server carries unchanged into a higher term and corrects there, unless others have acted on it.
pub(super) fn drop_carried(lines: &mut RunLines<'_>, by_node: &[Vec<usize>]) {
    let elections = ElectionEvidence::of(lines);
    let states = &elections.states;
    for own in by_node {
        for place in 1..own.len() {
            let old = states[own[place - 1]];
            let first = own[place];
            let ElectionState { term, vote, .. } = states[first];
            if term <= old.term || vote != old.vote || vote == 0 {
                continue;
            }

            let end = place
                + own[place..]
                    .iter()
                    .take_while(|&&at| states[at].term == term)
                    .count();
            let Some(change) = (place..end).find(|&later| states[own[later]].vote != vote) else {
                continue;
            };

            let correction = own[change];
            let node = lines[first].node;
            let candidacy = elections.candidacy(first);
            let wins = candidacy.won_at > Some(first);
            let has_won = wins && candidacy.won_at < Some(correction);
            let others = candidacy
                .voters
                .iter()
                .filter(|&&voter| voter != node && voter != vote);
            // A candidate has voted for nobody else.
            let is_needed = wins
                && 2 * (others.count() + 1) <= by_node.len()
                && lines[own[change - 1]].role != Some(ObservedRole::Candidate);

            let votes_again = (change..end).any(|later| {
                states[own[later]].vote != 0 && !elections.is_early(lines, &own[later..])
            });
            let is_real = match (vote == node, votes_again) {
                _ if lines[correction].name.is_power() => true,
                _ if own[change..end].iter().any(|&at| states[at].vote == vote) => false,
                // A leader that keeps its role in a higher term has won nothing.
                (true, _) => wins && !old.leads || candidacy.is_heard,
                (false, true) => has_won && is_needed,
                (false, false) => has_won || is_needed,
            };

            if !is_real {
                for &position in &own[place..change] {
                    lines.repair(position, is_needed && vote != node).vote = Some(0);
                }
            }
        }
    }
}

/// Keeps a server's vote where it sets the vote of the next term before that term, and where it
/// only notes its leader. Nobody votes in term 0.
pub(super) fn drop_early(lines: &mut RunLines<'_>, by_node: &[Vec<usize>]) {
    let elections = ElectionEvidence::of(lines);
    for own in by_node {
        let mut last = ElectionState::default();
        // The first vote in the term of `last`.
        let mut cast = 0;
        for (place, &position) in own.iter().enumerate() {
            let ElectionState { term, vote, .. } = elections.states[position];
            if term != last.term {
                last.term = term;
                last.vote = 0;
                cast = 0;
            }

            let changes = cast != 0 && vote != cast;
            let is_early = changes && elections.is_early(lines, &own[place..]);
            let won_at = elections.candidacy(position).won_at;
            let notes_leader =
                won_at.is_some_and(|at| at < position) && vote != lines[position].node;
            if changes && notes_leader && !is_early && elections.states[own[place - 1]].vote != vote
            {
                lines.events[position].doubt = Some(Doubt::NotedLeader(vote));
            }

            if term > 0 && !(is_early || changes && notes_leader) {
                last.vote = vote;
            } else if vote != last.vote {
                let rise = elections.rise(lines, &own[place..]);
                let is_guess = is_early && rise.is_some_and(|rise| lines.is_slow(position, rise));
                lines.repair(position, is_guess).vote = Some(last.vote);
            }
            if cast == 0 {
                cast = last.vote;
            }
        }
    }
}
