//! Finds the lines in which a server still has the role of a leader, and has stopped leading.

use std::collections::HashMap;

use crate::raft::ObservedRole;
use crate::trace::event::{EventName, TraceEvent};

use super::{Doubt, UPDATE_LINES, UPDATE_MICROS, following, standings};

/// A leader may take a higher term, and even entries, before it changes its role.
pub(super) fn drop_stale(events: &mut [TraceEvent], by_node: &[Vec<usize>]) {
    let states = standings(events);
    let last_loss = events.iter().rposition(|event| event.lost.is_some());
    // The first line of a leader in each term, among those who did not lead the line before.
    let mut elected: HashMap<u64, usize> = HashMap::new();
    for pair in by_node.iter().flat_map(|own| own.windows(2)) {
        if states[pair[1]].leads && !states[pair[0]].leads {
            let first = elected.entry(states[pair[1]].term).or_insert(pair[1]);
            *first = pair[1].min(*first);
        }
    }
    for own in by_node {
        for (place, &position) in own.iter().enumerate() {
            let state = states[position];
            if !state.leads {
                continue;
            }
            let stays = |next: &usize| states[*next].leads && states[*next].term == state.term;
            // A role that is not set yet, or an entry from the leader of a higher term.
            let is_impossible = state.term == 0 || events[position].last_term() > Some(state.term);
            if is_impossible && following(events, own, place).any(|next| !stays(&next)) {
                events[position].role = Some(ObservedRole::Follower);
            }
            let before = place.checked_sub(1).map(|before| states[own[before]]);
            if !before.is_some_and(|before| before.leads && before.term < state.term) {
                continue;
            }
            let count = own[place..].iter().take_while(|next| stays(next)).count();
            let (stale, next) = (&own[place..place + count], own.get(place + count));
            let steps_down = match next {
                Some(&next) => !states[next].leads,
                None => last_loss >= stale.last().copied(),
            };
            let acts = |&position: &usize| {
                let event = &events[position];
                let has_leader = elected.get(&state.term).is_some_and(|&at| at < position);
                matches!(event.name, EventName::Send | EventName::BecomeLeader)
                    || event.last_term() == Some(state.term) && !has_leader
            };
            if !steps_down || count > UPDATE_LINES || stale.iter().any(acts) {
                continue;
            }
            for &position in stale {
                events[position].role = Some(ObservedRole::Follower);
            }
            if next
                .is_some_and(|&next| events[next].micros > events[position].micros + UPDATE_MICROS)
            {
                events[position].doubt = Some(Doubt::KeptLeading);
            }
        }
    }
}
