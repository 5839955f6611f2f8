//! The clauses on which the arguments for safe changes rest. A combination that changes one of them voids the argument.
//!
//! A safe change without a premise only refuses, delays or omits something, or affects nothing that the proof uses.

use flotilla_raft::RuleChange;
use flotilla_text::i18n::{Lang, Text, paragraph, say, text};

use crate::Clause;
use crate::catalogue::{definition, run};
use crate::rule_set::RuleSet;

/// An assumption of an argument, and the clauses that make it true.
#[derive(Debug)]
pub struct Premise {
    changes: &'static [RuleChange],
    pub clauses: &'static [Clause],
    /// Follows a sentence about the argument.
    pub assumption: Text,
    /// The scenario that does harm if another safe change makes the assumption false.
    pub(crate) run: Option<&'static str>,
}

#[rustfmt::skip]
const PREMISES: &[Premise] = &[
    Premise {
        changes: &[RuleChange::VoteClearedSameTerm],
        clauses: &[Clause::StartElection, Clause::VoteOnce],
        assumption: text!("It assumes that a candidate has voted for itself, and so not for the winner."),
        run: Some(run!("candidate-votes-and-yields")),
    },
    Premise {
        changes: &[RuleChange::VoteClearedSameTerm, RuleChange::CandidateRejectsLeader],
        clauses: &[Clause::AppendTerm, Clause::CountVotes],
        assumption: text!("It assumes that the sender of the AppendEntries has the votes of a majority in the candidate's term."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::NoOwnVote],
        clauses: &[Clause::VotedFor, Clause::VoteOnce],
        assumption: text!("It assumes that a candidate that votes for a rival keeps that vote for the whole term."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::VoteInLowerTerm],
        clauses: &[Clause::HigherTerm],
        assumption: text!("It assumes that a candidate becomes a follower when a reply has a higher term, and does not count that vote."),
        run: Some(run!("vote-from-later-term")),
    },
    Premise {
        changes: &[RuleChange::IgnoreTermOfReplies],
        clauses: &[Clause::AppendTerm, Clause::VoteTerm],
        assumption: text!("It assumes that a reply from a higher term is always a refusal."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::MatchIndexStartsAtLast],
        clauses: &[Clause::Commit],
        assumption: text!("It assumes that a leader never counts the copies of an entry from an earlier term."),
        run: Some(run!("new-leader-is-isolated")),
    },
    Premise {
        changes: &[RuleChange::CommitPriorTermOnAll, RuleChange::CommitPreviousTerm],
        clauses: &[Clause::MatchIndex, Clause::OnSuccess],
        assumption: text!("It assumes that matchIndex is true for entries from earlier terms too."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::CommitPreviousTerm, RuleChange::NeverDeleteCommitted, RuleChange::MismatchDeletesEntries],
        clauses: &[Clause::AppendTerm, Clause::VoteLog],
        assumption: text!("It assumes that a follower accepts only leaders that have every committed entry."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::NextIndexStartsAtOne, RuleChange::BackUpToStart],
        clauses: &[Clause::AppendPrevious, Clause::AppendConflict, Clause::AppendNew],
        assumption: text!("It assumes that a follower accepts entries that it already has, and leaves its log as it is."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::CommitIndexCanFall],
        clauses: &[Clause::VoteLog, Clause::Apply],
        assumption: text!("It assumes that no vote depends on commitIndex, and that no entry is applied twice."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::VoteOnlyOnce, RuleChange::VoteKeepsTimer, RuleChange::CandidateRejectsLeader, RuleChange::IgnoreTermOfReplies],
        clauses: &[Clause::Retry],
        assumption: text!("It assumes that a candidate that does not win starts another election."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::CommitTermAtLeast],
        clauses: &[Clause::CurrentTerm, Clause::HigherTerm],
        assumption: text!("It assumes that currentTerm is never lower than the term of an entry in the log."),
        run: None,
    },
    Premise {
        changes: &[RuleChange::SkipNoOp],
        clauses: &[Clause::ReadOwnTerm, Clause::ChangeOwnTerm],
        assumption: text!("It assumes that reads and membership changes wait for a commit in the leader's own term."),
        run: None,
    },
];

impl Premise {
    pub fn of(change: RuleChange) -> impl Iterator<Item = &'static Self> {
        PREMISES
            .iter()
            .filter(move |premise| premise.changes.contains(&change))
    }
}

/// A premise of one change, whose clause another change of the same set replaces.
#[derive(Clone, Copy)]
pub(crate) struct VoidPremise {
    pub premise: &'static Premise,
    pub of: RuleChange,
    pub by: RuleChange,
}

impl VoidPremise {
    pub(crate) fn all(rules: &RuleSet) -> Vec<Self> {
        let policy = rules.policy();
        let mut all = Vec::new();
        for of in policy.changes() {
            for premise in Premise::of(of) {
                let voiding = policy
                    .changes()
                    .find(|&other| premise.clauses.contains(&Clause::of(other)));
                if let Some(by) = voiding {
                    all.push(Self { premise, of, by });
                }
            }
        }
        all
    }

    pub(crate) fn say(self, lang: Lang) -> String {
        let void = say!(
            lang,
            "The argument for “{change}” no longer holds as it stands, because “{other}” changes a clause on which it rests.",
            change = definition(self.of).title.get(lang),
            other = definition(self.by).title.get(lang)
        );
        paragraph([&void, self.premise.assumption.get(lang)], lang)
    }
}
