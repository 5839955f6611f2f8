//! The causes for which election follows election, although a win is possible.

use std::fmt::Display;

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, Placeholder, catalogue, list_with_and};

use super::{InWords, Say, Several};

catalogue! {
    /// The reason why election follows election, as a headline. Keep it short.
    pub enum ElectionLoopCause {
        HearsNobody(server: NodeId): "{server} hears nobody, and keeps deposing the leaders.";
        Deposer(server: NodeId): "{server} keeps timing out, and deposes one leader after another.";
        Starved(server: NodeId, candidate: NodeId): "{server} could win, but each refused request of {candidate} resets its election timer.";
        /// `conditions` is a list such as "votes often take longer than a timeout, and too many messages are lost".
        Conditions(conditions: InWords<Vec<LoopCondition>>): "Election follows election: {conditions}.";
    }
}

catalogue! {
    /// A clause that follows "Election follows election:". It has no capital and no full stop.
    pub enum LoopCondition {
        FastClocks: "clocks run too fast";
        FarApart(server: NodeId, others: Several): "a round trip from {server} to {others} can outlast a timeout";
        LateVotes: "votes often take longer than a timeout";
        RareHeartbeats: "a timer can run out between two heartbeats";
        AlikeTimeouts: "the timeouts are not random enough";
        Losses: "too many messages are lost";
    }
}

impl Say for ElectionLoopCause {
    fn say(&self, lang: Lang) -> String {
        Self::say(self, lang)
    }
}

impl Placeholder for InWords<Vec<LoopCondition>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        list_with_and(self.0.iter().map(|condition| condition.say(lang)), lang)
    }
}
