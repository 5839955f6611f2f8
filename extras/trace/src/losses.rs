//! Counts the lines of a trace that were torn or dropped, and finds the events that such a line
//! could have explained.

use flotilla_raft::NodeSet;
use flotilla_text::i18n::{Lang, catalogue};

use super::SourceLine;
use super::event::TraceEvent;
use super::initial_state::NodeIds;

catalogue! {
    LossTexts {
        dropped(count: u32):
            "The systemd journal dropped this line because it is too long."
            | "The systemd journal dropped {count} long lines, starting with this one." for count;
        export_all: "Export the log with `journalctl --all`.";
        torn(count: u32):
            "Flotilla skipped this line because it is incomplete or is not valid JSON."
            | "Flotilla skipped {count} lines, starting with this one, because they are incomplete or are not valid JSON." for count;
        write_once: "Print each line with a single write of less than 4,096 bytes, or give each server its own file.";
    }
}

/// Lines that were printed, and that the file does not have in one piece.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LostLines {
    /// The first of them.
    pub line: SourceLine,
    pub count: u32,
    /// `true` if the journal left the first one out.
    pub(super) is_dropped: bool,
}

impl LostLines {
    pub(super) const fn torn(line: SourceLine) -> Self {
        Self {
            line,
            count: 1,
            is_dropped: false,
        }
    }

    pub(super) const fn dropped(line: SourceLine) -> Self {
        Self {
            is_dropped: true,
            ..Self::torn(line)
        }
    }

    /// Adds `later` lines.
    pub(super) fn and(self, later: Option<Self>) -> Option<Self> {
        let count = self.count + later.map_or(0, |later| later.count);
        Some(Self { count, ..self })
    }

    pub(super) fn among(events: &[TraceEvent]) -> Option<Self> {
        let newest_first = events.iter().rev().filter_map(|event| event.lost);
        newest_first.fold(None, |later, lost| lost.and(later))
    }

    /// The reason with the number, and then the remedy.
    pub(crate) fn sentences(&self, lang: Lang) -> Vec<String> {
        let texts = LossTexts::new(lang);
        if self.is_dropped {
            vec![texts.dropped(self.count), texts.export_all().to_owned()]
        } else {
            vec![texts.torn(self.count), texts.write_once().to_owned()]
        }
    }
}

/// For each event, the nodes that have not printed since a line was lost. The line may be theirs.
/// The last item is for the end of the run.
pub(super) fn unheard(events: &[TraceEvent], nodes: &NodeIds, printing: NodeSet) -> Vec<NodeSet> {
    let mut waiting = NodeSet::EMPTY;
    let mut unheard = vec![waiting];
    for event in events {
        waiting = waiting.difference(nodes.id(event.node).into_iter().collect());
        if event.lost.is_some() {
            waiting = printing;
        }
        unheard.push(waiting);
    }
    unheard
}
