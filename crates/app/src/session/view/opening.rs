//! The first headline of the lab, which says what the servers are for.

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, paragraph, say, text};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Opening {
    /// From 1 to [`NODES_MAX`](super::NODES_MAX). All of them vote.
    pub servers: usize,
    /// `None` before the first election.
    pub leader: Option<NodeId>,
}

impl Opening {
    /// Names the most crashes that leave a majority. Numbers are words here, so each size has its own sentence.
    pub fn promise(self, lang: Lang) -> &'static str {
        let sentence = match self.servers {
            ..=1 => text!("One server keeps the data, but stops if it crashes."),
            2 => text!("Two servers keep the same data, but stop if one crashes."),
            3 => text!("Three servers keep the same data, even if one crashes."),
            4 => text!("Four servers keep the same data, even if one crashes."),
            5 => text!("Five servers keep the same data, even if two crash."),
            6 => text!("Six servers keep the same data, even if two crash."),
            7 => text!("Seven servers keep the same data, even if three crash."),
            8 => text!("Eight servers keep the same data, even if three crash."),
            9.. => text!("Nine servers keep the same data, even if four crash."),
        };
        sentence.get(lang)
    }

    /// The grey words after the promise. *Why?* asks about their leader.
    pub fn ending(self, lang: Lang) -> String {
        let raft = (self.servers > 1).then(|| say!(lang, "Raft is how they agree."));
        let leads = self
            .leader
            .map(|leader| say!(lang, "{leader} leads.", leader));
        paragraph(raft.into_iter().chain(leads), lang)
    }
}
