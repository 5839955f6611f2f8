//! Finds the entries that the headline names. They get the room of the table first.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_explain::narration::Sentence;
use flotilla_explain::{Explained, Run};

use crate::by_address::ByAddress;
use crate::session::view::{FeaturedEntries, LogView, View};

/// Keeps the choice until the headline or the logs change.
#[derive(Default)]
pub(crate) struct FeaturedCache {
    sentence: Option<Arc<Sentence>>,
    logs: Option<ByAddress<[LogView]>>,
    entries: Rc<FeaturedEntries>,
}

impl FeaturedCache {
    pub(crate) fn entries(&mut self, view: &View, run: &Run) -> Rc<FeaturedEntries> {
        let world = run.world();
        let sentence = &view.narration.sentence;
        // A load changes the logs all the time, so only a new headline counts then.
        let logs = (!world.under_load()).then(|| ByAddress::new(&view.logs));
        let has_sentence = self
            .sentence
            .as_ref()
            .is_some_and(|old| Arc::ptr_eq(old, sentence));

        if !has_sentence || logs != self.logs {
            let named = view.narration.named_indices(world, run.witness());
            self.entries = Rc::new(FeaturedEntries {
                named: named.iter().map(|index| index.0).collect(),
            });
            self.sentence = Some(sentence.clone());
            self.logs = logs;
        }
        self.entries.clone()
    }
}
