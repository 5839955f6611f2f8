//! Finds the lines of clusters that ran at the same time. Their servers have the same names, so the
//! lines look like those of one broken cluster.

use std::collections::{HashMap, HashSet};

use super::event::{EventName, TraceEvent};
use super::problems::{Problems, RemarkText};
use super::tester::TestSection;
use super::{FileError, error};

/// Removes the events of each test, and of each batch of tests, whose clusters are mixed.
///
/// # Errors
/// If no event is left.
pub(super) fn remove_mixed(
    events: &mut Vec<TraceEvent>,
    sections: &[TestSection],
    problems: &mut Problems,
) -> Result<(), FileError> {
    let mut first_error = None;
    let mut mixed = HashSet::new();
    for together in events.chunk_by(|one, next| are_together(one, next, sections)) {
        let signs = SecondClusterSigns::of(together);
        let (line, text) = match sections[together[0].section as usize].batch {
            Some(batch) if signs.has_twin || signs.jumps => {
                (batch.line, RemarkText::Parallel(batch.option))
            }
            // Without the runner's word, one sign may be the program's own mistake.
            None if signs.twins_clash => (together[0].line, RemarkText::Mixed),
            _ => continue,
        };
        first_error.get_or_insert_with(|| error(line, text.to_string()));
        problems.remark(line, text);
        mixed.extend(together.iter().map(|event| event.section));
    }

    events.retain(|event| !mixed.contains(&event.section));
    if events.is_empty()
        && let Some(error) = first_error
    {
        return Err(error);
    }
    Ok(())
}

/// `true` if two consecutive events belong to one test, or to one batch of tests.
fn are_together(one: &TraceEvent, next: &TraceEvent, sections: &[TestSection]) -> bool {
    let batch = sections[one.section as usize].batch;
    let next_section = &sections[next.section as usize];
    // The result of one test may stand among the lines of the others.
    let goes_on = next.name != EventName::InitState && !next_section.is_apart;
    batch == next_section.batch && (one.section == next.section || batch.is_some() || goes_on)
}

/// The signs of a second cluster.
#[derive(Default)]
struct SecondClusterSigns {
    /// A server starts again before the cluster has begun to work.
    has_twin: bool,
    /// A server goes back to an earlier state, after one has started anew.
    jumps: bool,
    /// Several servers have twins, and then one goes back, or a term has two leaders.
    twins_clash: bool,
}

impl SecondClusterSigns {
    fn of(events: &[TraceEvent]) -> Self {
        let mut signs = Self::default();
        let mut has_second = !events.iter().any(|event| event.name.is_power());
        let mut last: HashMap<u64, &TraceEvent> = HashMap::new();
        // The servers that have started since the last line in a term above 0.
        let mut started = HashSet::new();
        // These count from the first of those starts.
        let mut twins = 0;
        let mut led = HashSet::new();

        for (position, event) in events.iter().enumerate() {
            let before = last.insert(event.node, event);
            if event.name == EventName::InitState && event.is_blank() {
                if started.is_empty() {
                    twins = 0;
                    led = HashSet::new();
                }
                // etcd prints each start in term 0, and only its last index.
                let is_twin = !started.insert(event.node) && event.has_terms();
                signs.has_twin |= is_twin;
                // One server may print its start twice in a row.
                twins += usize::from(is_twin && events[position - 1].node != event.node);
                has_second |= before.is_some();
            } else if event.term > Some(0) && !event.name.is_power() {
                started.clear();
                let falls = |of: fn(&TraceEvent) -> Option<u64>| {
                    of(event).is_some() && of(event) < before.and_then(of)
                };
                let jumps =
                    falls(|line| line.term) || falls(|line| line.commit) && falls(TraceEvent::last);
                let is_elected = event.leads() && !before.is_some_and(TraceEvent::leads);
                let is_second = is_elected && !led.insert(event.term);
                signs.jumps |= has_second && jumps;
                signs.twins_clash |= twins > 1 && (jumps || is_second);
            }
        }
        signs
    }
}
