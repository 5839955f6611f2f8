//! Events as sentences: the lines of the event log, and the [`narration`].

use flotilla_raft::{Configuration, NodeId};
use flotilla_text::i18n::Lang;

use crate::explain::wording::Say;

#[doc(inline)]
pub use crate::explain::wording::{EventLine, event_line, leg_arrives, leg_departs, leg_words};
pub use crate::sim::EventKind;
use crate::sim::{Happening, MessageHead, World};

/// The narration tells a newcomer the latest important event of a run in one sentence.
pub mod narration {
    #[doc(inline)]
    pub use crate::explain::narration::Narration;
    #[doc(inline)]
    pub use crate::explain::wording::{EntryFate, EntryName, Line, Topic};
}

/// An [`EventLine`] in English.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Words {
    pub node: Option<NodeId>,
    pub kind: EventKind,
    pub routine: bool,
    pub text: String,
}

/// Like [`event_line`], with the text in English.
pub fn describe(happening: &Happening, world: &World) -> Option<Words> {
    let line = event_line(happening, world)?;
    Some(Words {
        text: line.text(Lang::English),
        node: line.node,
        kind: line.kind,
        routine: line.routine,
    })
}

/// Describes a message in English.
pub fn says(head: &MessageHead) -> String {
    head.say(Lang::English)
}

/// Lists the members of a cluster in English.
pub fn configuration(members: &Configuration) -> String {
    members.say(Lang::English)
}
