//! Names what keeps a cluster from settling.

use flotilla_raft::NodeId;
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::{Rounded, Say, names, those};
use crate::explain::state::Unrest;

catalogue! {
    UnrestTexts {
        deposes(server: NodeId, time: &str, count: u32):
            "{server} keeps deposing the leaders: since {time}, its elections have ended the term of one leader (§5.1)."
            | "{server} keeps deposing the leaders: since {time}, its elections have ended the terms of {count} leaders (§5.1)." for count;
        /// A server keeps deposing the leaders.
        pre_vote_helps: "PreVote prevents this (dissertation §9.6).";
        cut(leader: NodeId, server: NodeId):
            "The messages of the leader, {leader}, do not reach {server}, because the link from {leader} to {server} is cut.";
        lost(leader: NodeId, server: NodeId):
            "The messages of the leader, {leader}, do not reach {server}, because the link from {leader} to {server} loses every message.";
        slow_links(server: NodeId, others: &str, count: usize, round_trip: &str, timeout: &str):
            "The link between {server} and {others} is too slow: a round trip can take {round_trip}, and an election timeout can be as short as {timeout} (§5.6)."
            | "The links of {server} to {others} are too slow: a round trip can take {round_trip}, and an election timeout can be as short as {timeout} (§5.6)." for count;
        slow_disks(servers: &str, count: usize, write: &str, timeout: &str):
            "The disk of {servers} is too slow: a write can take {write}, and an election timeout can be as short as {timeout} (§5.6)."
            | "The disks of {servers} are too slow: a write can take {write}, and an election timeout can be as short as {timeout} (§5.6)." for count;
        rare_heartbeats(servers: &str, count: usize, timeout: &str, heartbeat: &str):
            "{servers} can time out after {timeout}, but a leader sends a heartbeat only every {heartbeat} (§5.6)."
            | "{servers} can time out after {timeout}, but a leader sends a heartbeat only every {heartbeat} (§5.6)." for count;
    }
}

impl Say for [Unrest] {
    fn say(&self, lang: Lang) -> String {
        paragraph(self.iter().map(|cause| cause.say(lang)), lang)
    }
}

impl Say for Unrest {
    fn say(&self, lang: Lang) -> String {
        let texts = UnrestTexts::new(lang);
        match *self {
            Self::Deposes {
                server,
                leaders,
                since,
                has_pre_vote,
            } => {
                let remedy = if has_pre_vote {
                    ""
                } else {
                    texts.pre_vote_helps()
                };
                paragraph(
                    [&texts.deposes(server, &since.rounded(), leaders), remedy],
                    lang,
                )
            }
            Self::Unheard {
                leader,
                server,
                is_cut: true,
            } => texts.cut(leader, server),
            Self::Unheard { leader, server, .. } => texts.lost(leader, server),
            Self::SlowLinks {
                server,
                others,
                round_trip,
                timeout,
            } => texts.slow_links(
                server,
                &names(others, lang),
                others.len(),
                &round_trip.rounded(),
                &timeout.rounded(),
            ),
            Self::SlowDisks {
                servers,
                write,
                timeout,
            } => those(servers, lang, |servers, count| {
                texts.slow_disks(servers, count, &write.rounded(), &timeout.rounded())
            }),
            Self::RareHeartbeats {
                servers,
                heartbeat,
                timeout,
            } => those(servers, lang, |servers, count| {
                texts.rare_heartbeats(servers, count, &timeout.rounded(), &heartbeat.rounded())
            }),
        }
    }
}
