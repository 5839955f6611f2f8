//! Finds the entries that a sentence names, so that the table of logs can show their commands.

use flotilla_raft::LogIndex;
use flotilla_simulator::sim::World;

use super::{Narration, RestingHeadline, WhyQuestion, short_form};
use crate::facts::{recent_indices, recent_operations};
use crate::observed::Witness;

impl Narration {
    /// The entries that the headline is about: by their index, by their write, or as those for which a leader waits.
    pub fn named_indices(&self, world: &World, witness: &Witness) -> Vec<LogIndex> {
        let properties = self.sentence.properties();
        let mut indices = Vec::from_iter(properties.index);

        let mut recent = recent_operations(world);
        let write = properties
            .write
            .and_then(|write| recent.find(|record| short_form(&record.operation) == write));
        let request = properties.request.or(write.map(|record| record.number));
        let results = self
            .sentence
            .rest()
            .into_iter()
            .flat_map(RestingHeadline::named_requests);
        for number in request.into_iter().chain(results) {
            indices.extend(
                witness
                    .entries_of(number)
                    .flatten()
                    .map(|entry| entry.index),
            );
        }

        if let Some(WhyQuestion::NoCommit(leader) | WhyQuestion::CannotCommit(leader)) =
            self.question
            && let Some(leader) = world.server(leader)
        {
            let recent = recent_indices(leader.log().last_index());
            indices.extend(recent.take_while(|&index| index > leader.commit_index()));
        }
        indices
    }
}
