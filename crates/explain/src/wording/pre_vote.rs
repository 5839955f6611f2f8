//! The two parts of the headline about a refused PreVote.

use flotilla_raft::{NodeId, Term};
use flotilla_text::i18n::{Lang, catalogue};

use super::{Say, Several};

catalogue! {
    pub enum PreVoteOutcome {
        KeepsTerm(server: NodeId, term: Term): "{server} starts no election, and stays in term {term}.";
        TakesTerm(server: NodeId, term: Term): "{server} starts no election, but moves to term {term}.";
        NoElection(server: NodeId): "{server} starts no election.";
    }
}

catalogue! {
    /// It follows a sentence about the server that has sent the PreVote.
    pub enum PreVoteGround {
        Leads(leader: NodeId): "{leader} refuses its PreVote, because {leader} is still the leader.";
        HeardLeader(voters: Several):
            "{voters} has recently heard from a leader, and refuses its PreVote."
            | "{voters} have recently heard from a leader, and refuse its PreVote." for voters;
        Promised(voters: Several):
            "{voters} refuses its PreVote, because a leader may still hold a lease."
            | "{voters} refuse its PreVote, because a leader may still hold a lease." for voters;
        Log(voters: Several):
            "{voters} compares the logs, and refuses its PreVote."
            | "{voters} compare the logs, and refuse its PreVote." for voters;
        LaterTerm(voters: Several):
            "{voters} is already in a later term, and refuses its PreVote."
            | "{voters} are already in a later term, and refuse its PreVote." for voters;
        Other(voters: Several): "{voters} refuses its PreVote." | "{voters} refuse its PreVote." for voters;
    }
}

impl Say for PreVoteOutcome {
    fn say(&self, lang: Lang) -> String {
        Self::say(self, lang)
    }
}

impl Say for PreVoteGround {
    fn say(&self, lang: Lang) -> String {
        Self::say(self, lang)
    }
}
