//! The causes for which election follows election, although a win is possible.

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, catalogue};

use super::{Say, Several};

catalogue! {
    /// The reason why election follows election, as a headline. Keep it short.
    pub enum ElectionLoopCause {
        HearsNobody(server: NodeId): "{server} hears nobody, and keeps deposing the leaders.";
        Losses: "Election follows election: too many messages are lost.";
        FarApart(server: NodeId, others: Several): "Election follows election: a round trip from {server} to {others} can outlast a timeout.";
        LateVotes: "Election follows election: votes often take longer than a timeout.";
        RareHeartbeats: "Election follows election: a timer can run out between two heartbeats.";
        Deposer(server: NodeId): "{server} keeps timing out, and deposes one leader after another.";
        AlikeTimeouts: "Election follows election: the timeouts are not random enough.";
    }
}

impl Say for ElectionLoopCause {
    fn say(&self, lang: Lang) -> String {
        Self::say(self, lang)
    }
}
