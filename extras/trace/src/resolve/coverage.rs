//! Finds the gaps that show only when all lines of a run are known.

use std::collections::BTreeMap;

use flotilla_raft::NodeSet;
use flotilla_simulator::sim::Observed;

use super::Resolver;
use crate::event::{PrintedLog, TraceEvent};
use crate::gaps::MissingData;
use crate::losses::LostLines;

impl Resolver {
    /// `printing` are the nodes with lines.
    pub(super) fn find_gaps(&mut self, lines: &[TraceEvent], printing: NodeSet) {
        let gaps = &mut self.logs.gaps;
        let nodes = &self.nodes;

        let with_logs = nodes.of_lines(lines, |line| line.log.is_some());
        let mut has_voters = false;
        for (position, line) in lines.iter().enumerate() {
            gaps.position = position.saturating_sub(self.prelude);
            gaps.line = Some(line.line);
            if nodes
                .id(line.node)
                .is_some_and(|id| !with_logs.contains(id))
            {
                gaps.add(MissingData::Log);
            }
            if let Some(configuration) = self.nodes.configuration(line) {
                if !configuration.electorate().difference(printing).is_empty() {
                    // The first configuration also holds for the lines before it.
                    gaps.add_from(
                        if has_voters { gaps.position } else { 0 },
                        MissingData::AllVoters,
                    );
                }
                has_voters = true;
            }
        }

        for (position, answers) in &self.logs.doubts {
            let has_arrived = |&number: &u64| self.messages.has_arrived(number);
            if !answers.iter().any(has_arrived) {
                gaps.line = Some(lines[self.prelude + position].line);
                gaps.add_from(*position, MissingData::Terms);
            }
        }

        // The remaining gaps concern the whole run.
        gaps.position = 0;
        gaps.line = None;

        // A server that prints its entries when it stores them needs no reply to show that it has them.
        let with_terms = nodes.of_lines(lines, TraceEvent::has_terms);
        let is_counted = |line: &TraceEvent| matches!(line.log, Some(PrintedLog::Last(1..)));
        let prints_entries = with_terms == printing && !lines.iter().any(is_counted);
        let lacks_answers = self.commits && !self.answers && !prints_entries;
        let is_refuted = self.logs.is_refuted();
        let gaps = &mut self.logs.gaps;
        for (is_lacking, need) in [
            (is_refuted, MissingData::EarlierEntries),
            (!has_voters, MissingData::Voters),
            (!self.grants, MissingData::Grants),
            (lacks_answers, MissingData::Answers),
        ] {
            if is_lacking {
                gaps.add(need);
            }
        }

        let is_whole_cluster = printing.len() == self.start.len() && printing.len() > 1;
        if prints_entries && is_whole_cluster && !self.has_latecomer {
            gaps.assume_voters();
        }
    }

    /// Notes the gaps that lost lines leave. `unheard` is from [`unheard`](crate::losses::unheard).
    pub(super) fn doubt_after_losses(&mut self, lines: &[TraceEvent], unheard: &[NodeSet]) {
        let Some(lost) = LostLines::among(lines) else {
            return;
        };

        let gaps = &mut self.logs.gaps;
        gaps.line = Some(lost.line);
        // The doubt ends when all nodes have printed again, so it is no gap from an event on.
        gaps.add_from(usize::MAX, MissingData::Lines);

        let mut terms = BTreeMap::new();
        let after_prelude = lines.iter().zip(unheard).skip(self.prelude);
        for (position, ((line, unheard), event)) in after_prelude.zip(&mut self.events).enumerate()
        {
            let Observed::Node { node, state, .. } = &event.what else {
                continue;
            };
            let term = state.hard_state.current_term;
            let is_new_term = terms.insert(*node, term) != Some(term);

            if !unheard.difference((*node).into()).is_empty()
                || line.message.is_some() && !unheard.is_empty()
            {
                event.certain.votes = false;
                event.certain.quorums = false;
            }
            if !unheard.contains(*node) {
                continue;
            }

            // The lost line may have changed entries that this one does not repeat.
            let unprinted = line.first_printed().map_or(u64::MAX, |first| first - 1);
            if unprinted > state.commit.0
                && (!line.has_terms() || line.term_at(unprinted).is_none())
            {
                gaps.add_from(position, MissingData::Terms);
            }
            event.certain.logs &= !(is_new_term && line.leads());
        }
    }
}
