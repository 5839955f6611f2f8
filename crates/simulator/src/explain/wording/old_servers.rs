//! Puts explanations of leaders, followers and stopped servers in words.

use flotilla_raft::{Configuration, HardState, LogIndex, NodeId, Term};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::{Rounded, Say, Source, names, quorum, share, those};
use crate::explain::observed::{AbortedChange, Outdated, RoleChange};
use crate::explain::state::{
    ChangeWait, FollowerFacts, FollowerTimer, LeaderFacts, NodeWhy, UnnoticedChange,
};

catalogue! {
    ServerTexts {
        down_with_empty_disk(server: NodeId):
            "{server} is down and does nothing until it restarts. Its disk is empty (Figure 2, persistent state).";
        down(server: NodeId, term: Term):
            "{server} is down and does nothing until it restarts. Its current term ({term}), its vote and its log remain on disk (Figure 2, persistent state).";
        paused(server: NodeId, term: Term):
            "{server} is paused in term {term} and handles no messages. Its timers keep running, and those that expire will fire when it resumes (§5.5).";

        leads(server: NodeId, term: Term): "{server} is the leader of term {term} (§5.2).";
        /// `votes` is a count such as "3 of 5 servers", and `voters` are their names.
        elected(server: NodeId, term: Term, votes: &str, voters: &str, needed: &str):
            "{server} is the leader of term {term}. It received votes from {votes} ({voters}) and needed {needed} (§5.2).";
        /// `votes` is a count such as "2 of 5 servers", and `voters` are their names.
        elected_by_too_few(server: NodeId, term: Term, votes: &str, voters: &str, needed: &str):
            "{server} is the leader of term {term}. It received votes from only {votes} ({voters}), although a majority is {needed} (§5.2).";
        /// "It" is the leader.
        counted_again(voters: &str, count: usize):
            "It counted the vote of {voters} more than once." | "It counted the votes of {voters} more than once." for count;
        replaced(server: NodeId, leader: NodeId, term: Term):
            "{server} has not heard yet that {leader} is the leader of term {term}.";
        /// `reach` is a count such as "2 of 5 servers".
        cut_off(server: NodeId, reach: &str, needed: &str):
            "{server} can get replies from only {reach}, itself included, but needs {needed} to commit an entry.";
        /// `reach` is a count such as "2 of 5 servers".
        cut_off_without_vote(server: NodeId, reach: &str, needed: &str):
            "{server} is not a voter in its latest configuration. It can get replies from {reach}, but needs {needed} to commit an entry.";
        /// "It" is the leader.
        steps_down(time: &str): "By Raft's rules, it steps down if no majority replies between two of its checks. The next check is at {time} (dissertation §6.2).";
        /// "It" is the leader.
        remains_leader: "By Raft's rules, it remains leader until it hears of a later term.";
        /// "It" is the leader.
        remains_until_removed: "By Raft's rules, it remains leader until it hears of a later term, or commits a configuration in which it has no vote (§6).";
        gave_up_transfer(time: &str, server: NodeId, successor: NodeId):
            "At {time}, {server} gave up the transfer of leadership, because {successor} had not taken over within an election timeout (dissertation §3.10).";
        transferred(server: NodeId, successor: NodeId):
            "{server} has told {successor} to start an election and take over (dissertation §3.10).";
        transfers(server: NodeId, successor: NodeId):
            "{server} is waiting to transfer leadership to {successor}, which must get the whole log first. By Raft's rules, it gives up after an election timeout (dissertation §3.10).";
        abandoned(server: NodeId, time: &str, change: &str, learners: &str, count: usize):
            "At {time}, {server} abandoned the request “{change}”, because {learners} had not caught up and another change was waiting (dissertation §4.2.1)."
            | "At {time}, {server} abandoned the request “{change}”, because {learners} had not caught up and another change was waiting (dissertation §4.2.1)." for count;

        change_waits_for_own_term(term: Term, source: &str):
            "A membership change has to wait until the leader has committed an entry from term {term}, its current term ({source}).";
        change_waits_for_commit(index: LogIndex):
            "A membership change has to wait until the configuration at index {index} is committed (dissertation §4.1).";
        change_waits_for_learners(learners: &str, count: usize, index: LogIndex):
            "A membership change has to wait until {learners} has caught up to entry {index}. No voter is added before then (dissertation §4.2.1)."
            | "A membership change has to wait until {learners} have caught up to entry {index}. No voter is added before then (dissertation §4.2.1)." for count;
        queued_changes(count: usize):
            "Another change is queued behind the current one." | "Another {count} changes are queued behind the current one." for count;
        may_abandon:
            "By Raft's rules, the leader abandons the current change if a new server does not reply for ten election timeouts, or is still behind after ten rounds of replication.";

        follows(server: NodeId, leader: NodeId, term: Term): "{server} follows {leader}, the leader of term {term}.";
        follows_crashed(server: NodeId, leader: NodeId, term: Term):
            "{server} still follows {leader}, the leader of term {term}. It has not noticed yet that {leader} is down.";
        follows_paused(server: NodeId, leader: NodeId, term: Term):
            "{server} still follows {leader}, the leader of term {term}. It has not noticed yet that {leader} is paused.";
        follows_former(server: NodeId, leader: NodeId, term: Term):
            "{server} still follows {leader} in term {term}. It has not noticed yet that {leader} is no longer the leader of that term.";
        voted_for_itself(server: NodeId, term: Term):
            "{server} is a follower in term {term} and knows of no leader. It voted for itself in this term.";
        voted(server: NodeId, term: Term, candidate: NodeId):
            "{server} is a follower in term {term} and knows of no leader. It voted for {candidate} in this term.";
        knows_no_leader(server: NodeId, term: Term): "{server} is a follower in term {term} and knows of no leader.";
        /// "It" is the follower.
        learned_term(sender: NodeId): "It learned of this term from {sender} (§5.1).";
        /// "It" is a former leader, and `heard` is a count such as "2 of 5 servers".
        lost_majority(time: &str, heard: &str, needed: &str):
            "It stepped down as the leader at {time}, because it had heard from {heard} and needed {needed} (dissertation §6.2).";
        /// "It" is a former leader.
        removed(time: &str, index: LogIndex):
            "It stepped down as the leader at {time}, when it committed the configuration at index {index}, which removes it from the voters (§6).";
        /// "It" is the follower.
        times_out(left: &str, time: &str):
            "It will time out in {left}, at {time}, unless it first hears from a leader or grants a vote (§5.2).";
        /// "Its" is the follower's.
        timer_set(left: &str, time: &str): "Its election timer is set to run out in {left}, at {time} (§5.2).";
        timer_by_hand: "Timeouts are by hand, so an election starts only when you time out a server.";
        timer_unseen: "A follower starts an election when its election timer runs out (§5.2).";
        /// "It" is the follower.
        no_configuration: "It is waiting to learn the cluster's configuration (§6).";
        /// "It" is the follower.
        no_voter: "It is not a voter, so it starts no election (§6).";
        voters(voters: &str, count: usize): "The only voter is {voters}." | "The voters are {voters}." for count;
        late_snapshots(first: &str, last: &str, count: u32, leader: NodeId):
            "Between {first} and {last}, this follower received one snapshot. It came too late: {leader} had already discarded the entries that follow it (§7)."
            | "Between {first} and {last}, this follower received {count} snapshots. Each came too late: {leader} had already discarded the entries that follow it (§7)." for count;
    }
}

impl Say for NodeWhy {
    fn say(&self, lang: Lang) -> String {
        let texts = ServerTexts::new(lang);
        match self {
            Self::Down { node, disk } if *disk == HardState::default() => {
                texts.down_with_empty_disk(*node)
            }
            Self::Down { node, disk } => texts.down(*node, disk.current_term),
            Self::Paused { node, term } => texts.paused(*node, *term),
            Self::Leads(leads) => leads.say(lang),
            Self::Campaigns(contender) => contender.say(lang),
            Self::Follows(follows) => follows.say(lang),
            Self::Unsettled { causes, now } => paragraph([now.say(lang), causes.say(lang)], lang),
        }
    }
}

impl Say for LeaderFacts {
    fn say(&self, lang: Lang) -> String {
        let texts = ServerTexts::new(lang);
        let mut sentences = vec![self.election(texts)];
        if let Some(election) = self.election {
            sentences.push(those(election.repeated, lang, |voters, count| {
                texts.counted_again(voters, count)
            }));
        }
        if let Some((leader, term)) = self.newer {
            sentences.push(texts.replaced(self.node, leader, term));
        }

        self.add_lack_of_quorum(&mut sentences, texts);
        self.add_transfers(&mut sentences, texts);
        self.add_membership_changes(&mut sentences, texts);
        paragraph(sentences, lang)
    }
}

impl LeaderFacts {
    fn add_lack_of_quorum(&self, sentences: &mut Vec<String>, texts: ServerTexts) {
        if self.reach.is_quorum() {
            return;
        }

        let server = self.node;
        let reach = share(self.reach, texts.lang());
        let needed = quorum(self.reach, texts.lang());
        sentences.push(if self.reach.nodes().contains(server) {
            texts.cut_off(server, &reach, &needed)
        } else {
            texts.cut_off_without_vote(server, &reach, &needed)
        });

        sentences.push(match self.looks {
            Some(at) => texts.steps_down(&at.rounded()),
            None if self.change.is_some() || !self.reach.of().voters().contains(server) => {
                texts.remains_until_removed().to_owned()
            }
            None => texts.remains_leader().to_owned(),
        });
    }

    fn add_transfers(&self, sentences: &mut Vec<String>, texts: ServerTexts) {
        let server = self.node;
        if let Some((successor, is_told)) = self.transfer {
            sentences.push(if is_told {
                texts.transferred(server, successor)
            } else {
                texts.transfers(server, successor)
            });
        }
        if let Some((successor, at)) = self.failed_transfer {
            sentences.push(texts.gave_up_transfer(&at.rounded(), server, successor));
        }
    }

    fn add_membership_changes(&self, sentences: &mut Vec<String>, texts: ServerTexts) {
        let lang = texts.lang();
        if let Some(AbortedChange {
            change,
            learners,
            at,
        }) = self.aborted
        {
            let time = at.rounded();
            let change = change.say(lang);
            sentences.push(those(learners, lang, |learners, count| {
                texts.abandoned(self.node, &time, &change, learners, count)
            }));
        }

        if let Some((wait, queued)) = self.change {
            sentences.push(wait.say(lang));
            if queued > 0 {
                sentences.push(texts.queued_changes(queued));
                if matches!(wait, ChangeWait::CatchUp { .. }) {
                    sentences.push(texts.may_abandon().to_owned());
                }
            }
        }
    }

    fn election(&self, texts: ServerTexts) -> String {
        let Some(election) = self.election else {
            return texts.leads(self.node, self.term);
        };

        let lang = texts.lang();
        let count = election.votes;
        let votes = share(count, lang);
        let voters = names(count.nodes(), lang);
        let needed = quorum(count, lang);
        if count.is_quorum() {
            texts.elected(self.node, self.term, &votes, &voters, &needed)
        } else {
            texts.elected_by_too_few(self.node, self.term, &votes, &voters, &needed)
        }
    }
}

impl Say for ChangeWait {
    fn say(&self, lang: Lang) -> String {
        let texts = ServerTexts::new(lang);
        match *self {
            Self::OwnTerm { term } => {
                texts.change_waits_for_own_term(term, &Source::Correction("§4.1").say(lang))
            }
            Self::Commit { index } => texts.change_waits_for_commit(index),
            Self::CatchUp {
                learners,
                target,
                missing,
            } => {
                let waits = those(learners, lang, |learners, count| {
                    texts.change_waits_for_learners(learners, count, target)
                });
                paragraph([waits, missing.say(lang)], lang)
            }
        }
    }
}

impl Say for FollowerFacts {
    fn say(&self, lang: Lang) -> String {
        let texts = ServerTexts::new(lang);
        let server = self.node;
        let term = self.term;

        let mut sentences = vec![match (self.leader, self.voted_for) {
            (Some(leader), _) => match self.unnoticed {
                None => texts.follows(server, leader, term),
                Some(UnnoticedChange::Down) => texts.follows_crashed(server, leader, term),
                Some(UnnoticedChange::Paused) => texts.follows_paused(server, leader, term),
                Some(UnnoticedChange::LeadsNoMore) => texts.follows_former(server, leader, term),
            },
            (None, Some(voted)) if voted == server => texts.voted_for_itself(server, term),
            (None, Some(voted)) => texts.voted(server, term, voted),
            (None, None) => texts.knows_no_leader(server, term),
        }];

        sentences.extend(self.turn(texts));
        sentences.push(self.waits.say(lang));
        sentences.extend(self.outdated.map(|outdated| outdated.say(lang)));
        paragraph(sentences, lang)
    }
}

impl FollowerFacts {
    /// The last event that made it a follower, unless the other sentences tell it.
    fn turn(&self, texts: ServerTexts) -> Option<String> {
        let (at, change) = self.turn?;
        match change {
            RoleChange::HigherTerm { from, term }
                if term == self.term && self.leader != Some(from) =>
            {
                Some(texts.learned_term(from))
            }
            RoleChange::QuorumLost { voters, .. } => {
                let heard = share(voters, texts.lang());
                let needed = quorum(voters, texts.lang());
                Some(texts.lost_majority(&at.rounded(), &heard, &needed))
            }
            RoleChange::Removed { index } => Some(texts.removed(&at.rounded(), index)),
            _ => None,
        }
    }
}

impl Say for Outdated {
    fn say(&self, lang: Lang) -> String {
        let first = self.since.rounded();
        let last = self.last.rounded();
        ServerTexts::new(lang).late_snapshots(&first, &last, self.snapshots, self.leader)
    }
}

/// Follows a sentence about the follower.
impl Say for FollowerTimer {
    fn say(&self, lang: Lang) -> String {
        let texts = ServerTexts::new(lang);
        match self {
            Self::Until { due, left } => texts.times_out(&left.rounded(), &due.rounded()),
            Self::Set { due, left } => texts.timer_set(&left.rounded(), &due.rounded()),
            Self::NoVoter(configuration) if *configuration == Configuration::default() => {
                texts.no_configuration().to_owned()
            }
            Self::NoVoter(configuration) => {
                let voters = those(configuration.electorate(), lang, |voters, count| {
                    texts.voters(voters, count)
                });
                paragraph([texts.no_voter(), &voters], lang)
            }
            Self::Unseen => texts.timer_unseen().to_owned(),
            Self::ByHand => texts.timer_by_hand().to_owned(),
        }
    }
}
