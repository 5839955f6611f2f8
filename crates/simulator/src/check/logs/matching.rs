//! Names the two logs that violate Log Matching, and the index at which they differ.

use flotilla_raft::LogIndex;
use flotilla_text::i18n::{Translated, paragraph};

use crate::check::Detail;
use crate::sim::{Server, World};

/// Compares an entry of a server with the other logs. Returns `None` if no log has the other version any more, and for
/// a trace, whose verdict quotes both versions with their lines.
pub(super) fn mismatch(world: &World, server: &Server, index: LogIndex) -> Option<Detail> {
    if world.is_trace() {
        return None;
    }
    let mut others = world.servers().iter();
    others.find_map(|other| between(other, server, index))
}

/// Names a mismatch for each log that contradicts an earlier one. A run reports one violation of each property.
pub(super) fn all_mismatches(world: &World) -> Option<Detail> {
    let servers = world.servers();
    let mut found = servers.iter().enumerate().filter_map(|(position, server)| {
        servers[..position]
            .iter()
            .find_map(|earlier| first_mismatch(earlier, server))
    });
    let first = found.next()?;
    let rest = Vec::from_iter(found);

    Some(match first {
        Detail::DifferBefore(one, other, index, term, before) if !rest.is_empty() => {
            let more = Translated::new(move |lang| {
                paragraph(rest.iter().map(|detail| detail.say(lang)), lang)
            });
            Detail::SeveralDiffer(one, other, index, term, before, more)
        }
        _ => first,
    })
}

fn first_mismatch(one: &Server, other: &Server) -> Option<Detail> {
    (1..=other.log().last_index().0).find_map(|index| between(one, other, LogIndex(index)))
}

fn between(one: &Server, other: &Server, index: LogIndex) -> Option<Detail> {
    let entry = one.log().get(index)?;
    let other_entry = other.log().get(index)?;
    let term = entry.term;

    if other_entry.term != term {
        None
    } else if entry != other_entry {
        Some(Detail::OtherContent(one.id(), other.id(), index, term))
    } else {
        let before = index.previous();
        let differ = one.log().term_at(before)? != other.log().term_at(before)?;
        differ.then(|| Detail::DifferBefore(one.id(), other.id(), index, term, before))
    }
}
