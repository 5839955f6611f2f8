//! Puts explanations of candidates, and of the lack of a leader, in words.

use flotilla_raft::{NodeId, Span, Term};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::old_votes::why_all_refused;
use super::{Rounded, Say, quorum, share, those};
use crate::explain::observed::VoteForecast;
use crate::explain::state::{Contender, LeaderWhy};
use crate::sim::SpanRange;

catalogue! {
    ElectionTexts {
        /// `votes` is a count such as "2 of 5 servers".
        candidate(server: NodeId, term: Term, votes: &str, needed: &str):
            "{server} is a candidate in term {term}. It has votes from {votes} and needs {needed} (§5.2).";
        /// `votes` is a count such as "2 of 5 servers".
        pre_candidate(server: NodeId, term: Term, votes: &str, needed: &str):
            "{server} is asking whether the others would vote for it in term {term} (PreVote). It has a yes from {votes} and needs {needed} (dissertation §9.6).";
        /// "It" is the candidate.
        own_vote_waits: "It counts its own vote once that vote is on disk.";
        told(leader: NodeId, server: NodeId): "{leader} told {server} to start this election (dissertation §3.10).";
        /// The servers refuse their votes. Their reasons follow.
        refusals(count: usize): "So far, one server has refused." | "So far, {count} servers have refused." for count;
        unreachable(servers: &str, count: usize): "{servers} cannot reply." | "{servers} cannot reply." for count;
        unanswered(servers: &str, count: usize):
            "{servers} has not replied yet." | "{servers} have not replied yet." for count;
        timer_set(server: NodeId, time: &str): "The election timer of {server} is set to run out at {time}.";

        no_leader: "There is no leader.";
        no_leader_yet: "There is no leader yet.";
        by_hand: "Timeouts are by hand, so an election starts only when you time out a server.";
        none_up: "Every voter is down or paused, so no server can win an election (§5.2).";
        /// `running` is a count such as "2 of 5 servers".
        too_few_up(running: &str, needed: &str):
            "Only {running} can take part in an election, but a candidate needs votes from {needed} (§5.2).";
        removed(servers: &str, count: usize):
            "{servers} is up, but was removed from the configuration, so its vote does not count (§6)."
            | "{servers} are up, but were removed from the configuration, so their votes do not count (§6)." for count;
        disks_hang(servers: &str, count: usize):
            "A vote counts only when it is on disk, and the disk of {servers} hangs (§5.2)."
            | "A vote counts only when it is on disk, and the disks of {servers} hang (§5.2)." for count;
        out_of_reach: "No server can get replies from a majority (§5.2).";
        /// `reach` is a count such as "2 of 5 servers".
        closest(server: NodeId, reach: &str, needed: &str):
            "{server} comes closest: it can get replies from {reach}, itself included, but needs {needed}.";
        /// `reach` is a count such as "2 of 5 servers".
        closest_without_vote(server: NodeId, reach: &str, needed: &str):
            "{server} comes closest: it can get replies from {reach}, but needs {needed}.";
        in_step(timeout: Span):
            "All servers have an election timeout of {timeout} and time out at the same moment. In every term each server votes for itself, so the vote is always split (§5.2).";
        split(term: Term): "The vote in term {term} is split (§5.2).";
        several(term: Term): "Several servers are asking for votes in term {term} (§5.2).";
        /// `votes` is a count such as "2 of 5 servers".
        has_votes(server: NodeId, votes: &str, needed: &str): "{server} has votes from {votes} and needs {needed}.";
        /// The server asks for PreVotes. `votes` is a count such as "2 of 5 servers".
        has_pre_votes(server: NodeId, votes: &str, needed: &str): "{server} has a yes from {votes} and needs {needed}.";
        times_out_next(server: NodeId, time: &str): "The next election timer to run out is now that of {server}, at {time}.";
        times_out_first(server: NodeId, left: &str, time: &str):
            "No election is in progress. {server} will time out first, in {left}, at {time} (§5.2).";
        first_timer(server: NodeId, left: &str, time: &str):
            "No election is in progress. The next election timer to run out is now that of {server}, in {left}, at {time} (§5.2).";
        /// `votes` is a count such as "2 of 5 servers".
        pre_vote_forecast(server: NodeId, votes: &str, needed: &str):
            "If nothing changes, {server} will then ask for PreVotes and get a yes from {votes}, and it needs {needed}.";
        /// `votes` is a count such as "2 of 5 servers".
        forecast(server: NodeId, votes: &str, needed: &str):
            "If nothing changes, {server} will then get votes from {votes}, and it needs {needed}.";
        /// The servers refuse their votes. Their reasons follow.
        forecast_refusals(count: usize):
            "Of the others, one will refuse." | "Of the others, {count} will refuse." for count;
        forecast_silent(servers: &str, count: usize): "{servers} will not reply." | "{servers} will not reply." for count;
        slow_disks: "The disks are too slow.";
        short_timeouts: "The election timeouts are too short.";
        takes_messages(latency: SpanRange, timeout: SpanRange):
            "An election takes two messages of {latency} each, but the election timeout is only {timeout} (§5.6).";
        takes_writes(write: SpanRange, latency: SpanRange, timeout: SpanRange):
            "An election takes two disk writes of {write} each and two messages of {latency} each, but the election timeout is only {timeout} (§5.6).";
        late_elections(time: &str, count: u32):
            "Since {time}, one election has timed out before the votes arrived."
            | "Since {time}, {count} elections have timed out before the votes arrived." for count;
        nobody_may:
            "No server is going to start an election. Each server is down, is paused, is not a voter, or has no election timer running (§6).";
        unseen: "The trace shows no leader, and it does not show what the servers are waiting for (§5.2).";
    }
}

impl Say for Contender {
    fn say(&self, lang: Lang) -> String {
        let texts = ElectionTexts::new(lang);
        let server = self.node;
        let votes = share(self.votes, lang);
        let needed = quorum(self.votes, lang);

        let mut sentences = vec![if self.pre_vote {
            texts.pre_candidate(server, self.term, &votes, &needed)
        } else {
            texts.candidate(server, self.term, &votes, &needed)
        }];
        if self.own_vote_waits {
            sentences.push(texts.own_vote_waits().to_owned());
        }
        sentences.extend(self.told_by.map(|leader| texts.told(leader, server)));

        if !self.refused.is_empty() {
            sentences.push(texts.refusals(self.refused.len()));
        }
        sentences.extend([
            why_all_refused(&self.refused, lang),
            those(self.unreachable, lang, |servers, count| {
                texts.unreachable(servers, count)
            }),
            those(self.unanswered, lang, |servers, count| {
                texts.unanswered(servers, count)
            }),
        ]);
        sentences.extend(self.again.map(|at| texts.timer_set(server, &at.rounded())));
        paragraph(sentences, lang)
    }
}

impl Say for LeaderWhy {
    fn say(&self, lang: Lang) -> String {
        let texts = ElectionTexts::new(lang);
        let answer = match self {
            Self::Leads(_) | Self::Unseen => "",
            Self::Campaign(_) | Self::Split { is_over: false, .. } => texts.no_leader_yet(),
            _ => texts.no_leader(),
        };
        paragraph([answer, &self.reasons(texts)], lang)
    }
}

impl LeaderWhy {
    /// The sentences after "There is no leader."
    fn reasons(&self, texts: ElectionTexts) -> String {
        let lang = texts.lang();
        match self {
            Self::ByHand => texts.by_hand().to_owned(),
            Self::Leads(leads) => leads.say(lang),
            Self::TooFewUp(up) if up.nodes().is_empty() => texts.none_up().to_owned(),
            Self::TooFewUp(up) => texts.too_few_up(&share(*up, lang), &quorum(*up, lang)),
            Self::TooFewMembersUp { up, removed } => {
                let removed = those(*removed, lang, |servers, count| {
                    texts.removed(servers, count)
                });
                paragraph([Self::TooFewUp(*up).reasons(texts), removed], lang)
            }
            Self::DisksHang(hung) => those(*hung, lang, |servers, count| {
                texts.disks_hang(servers, count)
            }),
            Self::OutOfReach { node, reach } => {
                let count = share(*reach, lang);
                let needed = quorum(*reach, lang);
                let closest = if reach.nodes().contains(*node) {
                    texts.closest(*node, &count, &needed)
                } else {
                    texts.closest_without_vote(*node, &count, &needed)
                };
                paragraph([texts.out_of_reach(), &closest], lang)
            }
            Self::InStep { timeout } => texts.in_step(*timeout),
            Self::Split {
                term,
                contenders,
                is_over,
                next,
            } => {
                let mut sentences = vec![if *is_over {
                    texts.split(*term)
                } else {
                    texts.several(*term)
                }];
                sentences.extend(contenders.iter().map(|contender| contender.tally(texts)));
                sentences.extend(next.map(|(node, at)| texts.times_out_next(node, &at.rounded())));
                paragraph(sentences, lang)
            }
            Self::Campaign(contender) => contender.say(lang),
            Self::Timeout {
                node,
                due,
                left,
                ballot,
            } => {
                let left = left.rounded();
                let due = due.rounded();
                match ballot {
                    Some(ballot) => paragraph(
                        [texts.times_out_first(*node, &left, &due), ballot.say(lang)],
                        lang,
                    ),
                    None => texts.first_timer(*node, &left, &due),
                }
            }
            Self::OutOfTime {
                late,
                write,
                latency,
                timeout,
                now,
            } => {
                // Disks that delayed the past elections may be instant by now.
                let has_writes = write.high() > Span::ZERO;
                let by_disks = (late.by_disks, write.high()) > (late.by_network, latency.high());
                let cause = if has_writes && by_disks {
                    texts.slow_disks()
                } else {
                    texts.short_timeouts()
                };

                let takes = if has_writes {
                    texts.takes_writes(*write, *latency, *timeout)
                } else {
                    texts.takes_messages(*latency, *timeout)
                };
                let failed = match late.by_disks + late.by_network {
                    0 => String::new(),
                    count => texts.late_elections(&late.since.rounded(), count),
                };
                paragraph([cause, &takes, &failed, &now.reasons(texts)], lang)
            }
            Self::Unsettled { causes, now } => {
                paragraph([causes.say(lang), now.reasons(texts)], lang)
            }
            Self::NobodyMay => texts.nobody_may().to_owned(),
            Self::Unseen => texts.unseen().to_owned(),
        }
    }
}

impl Contender {
    /// Its votes in one sentence, for a list of several candidates.
    fn tally(&self, texts: ElectionTexts) -> String {
        let lang = texts.lang();
        let votes = share(self.votes, lang);
        let needed = quorum(self.votes, lang);
        if self.pre_vote {
            texts.has_pre_votes(self.node, &votes, &needed)
        } else {
            texts.has_votes(self.node, &votes, &needed)
        }
    }
}

impl Say for VoteForecast {
    fn say(&self, lang: Lang) -> String {
        let texts = ElectionTexts::new(lang);
        let votes = share(self.votes, lang);
        let needed = quorum(self.votes, lang);
        let mut sentences = vec![if self.pre_vote {
            texts.pre_vote_forecast(self.candidate, &votes, &needed)
        } else {
            texts.forecast(self.candidate, &votes, &needed)
        }];

        if !self.refused.is_empty() {
            sentences.push(texts.forecast_refusals(self.refused.len()));
        }
        sentences.extend([
            why_all_refused(&self.refused, lang),
            those(self.silent, lang, |servers, count| {
                texts.forecast_silent(servers, count)
            }),
        ]);
        paragraph(sentences, lang)
    }
}
