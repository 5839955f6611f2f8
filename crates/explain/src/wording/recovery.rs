//! The words for a store that a restarted server has rebuilt.

use flotilla_text::i18n::{Lang, list_with_and, paragraph, say};

use super::{Say, Several};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recovery {
    pub servers: Several,
    pub source: StoreSource,
    /// Current values that the crash had erased, such as `x=1`.
    pub values: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoreSource {
    Log,
    Snapshot,
    Both,
}

impl Say for Recovery {
    fn say(&self, lang: Lang) -> String {
        let servers = self.servers;
        let rebuilds = match self.source {
            StoreSource::Log => say!(
                lang,
                "{servers} rebuilds its store from its log." | "{servers} rebuild their stores from their logs." for servers,
                servers
            ),
            StoreSource::Snapshot => say!(
                lang,
                "{servers} rebuilds its store from its snapshot." | "{servers} rebuild their stores from their snapshots." for servers,
                servers
            ),
            StoreSource::Both => say!(
                lang,
                "{servers} rebuilds its store from its snapshot and its log."
                | "{servers} rebuild their stores from their snapshots and their logs." for servers,
                servers
            ),
        };

        let count = self.values.len();
        let values = list_with_and(&self.values, lang);
        let are_back = (count > 0).then(
            || say!(lang, "{values} is back." | "{values} are back." for count, values, count),
        );
        paragraph([rebuilds].into_iter().chain(are_back), lang)
    }
}
