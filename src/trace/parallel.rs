//! Finds the lines of tests that ran at the same time. Their servers have the same names, so the
//! lines look like those of one broken cluster.

use std::collections::{HashMap, HashSet};

use super::event::{EventName, TraceEvent};
use super::problems::{Problems, RemarkText};
use super::tester::Section;
use super::{FileError, error};

/// Removes the events of each batch of tests whose clusters are mixed.
///
/// # Errors
/// If no event is left.
pub(super) fn remove_mixed(
    events: &mut Vec<TraceEvent>,
    sections: &[Section],
    problems: &mut Problems,
) -> Result<(), FileError> {
    let batch = |event: &TraceEvent| sections[event.section as usize].batch;
    let (mut first, mut mixed) = (None, HashSet::new());
    for together in events.chunk_by(|one, next| batch(one) == batch(next)) {
        if let Some(batch) = batch(&together[0]).filter(|_| are_mixed(together)) {
            let text = RemarkText::Parallel(batch.option);
            first.get_or_insert_with(|| error(batch.line, text.to_string()));
            problems.remark(batch.line, text);
            mixed.insert(batch.line);
        }
    }
    events.retain(|event| batch(event).is_none_or(|batch| !mixed.contains(&batch.line)));
    first.filter(|_| events.is_empty()).map_or(Ok(()), Err)
}

/// `true` if a second cluster starts before the first has begun to work, or if a server jumps
/// between two states after a second cluster has started.
fn are_mixed(events: &[TraceEvent]) -> bool {
    let mut has_second = !events.iter().any(|event| event.name.is_power());
    let mut last: HashMap<u64, &TraceEvent> = HashMap::new();
    // The servers that have started since the last line in a term above 0.
    let mut started = HashSet::new();
    for event in events {
        let before = last.insert(event.node, event);
        if event.name == EventName::InitState && event.is_blank() {
            if !started.insert(event.node) {
                return true;
            }
            has_second |= before.is_some();
        } else if event.term > Some(0) {
            started.clear();
            let falls = |of: fn(&TraceEvent) -> Option<u64>| {
                of(event).is_some() && of(event) < before.and_then(of)
            };
            let jumps = falls(|it| it.term) || falls(|it| it.commit) && falls(TraceEvent::last);
            if has_second && jumps && !event.name.is_power() {
                return true;
            }
        }
    }
    false
}
