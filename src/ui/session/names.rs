//! The names by which the page calls the servers.

use yew::prelude::*;

use super::recorded::RecordedRun;
use crate::catalogue::Lang;
use crate::raft::NodeId;

/// `S1`, `S2`, … in a simulated run, and the program's own names in a recorded one.
#[derive(Clone, PartialEq, Default, Debug)]
pub(crate) struct ServerNames(pub(crate) Option<RecordedRun>);

impl ServerNames {
    /// The short name for a label, as on the stage.
    pub(crate) fn of(&self, id: NodeId) -> String {
        let trace = self.0.as_ref().map(RecordedRun::trace);
        let renamed = trace.filter(|trace| trace.renamed().next().is_some());
        let own = renamed.and_then(|trace| trace.names().find(|(other, _)| *other == id));
        own.map_or_else(|| id.to_string(), |(_, name)| name.to_owned())
    }

    /// Replaces each id in a sentence, such as `S3` by `server 2`.
    pub(crate) fn in_sentence(&self, sentence: &str, lang: Lang) -> String {
        match &self.0 {
            Some(run) => run.trace().with_names(sentence, lang),
            None => sentence.to_owned(),
        }
    }
}

#[hook]
pub(crate) fn use_server_names() -> ServerNames {
    use_context().unwrap_or_default()
}
