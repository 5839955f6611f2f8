//! Figure 2 once more, as plainly as the paper has it. Every check of a decision must have the value that this has.

use std::collections::BTreeSet;

use flotilla_decision::{Decision, Office, Operands, Quiz, QuizAnswer, Ruling};
use flotilla_raft::{AppendResult, Body, LogIndex, Node, NodeId, NodeSet, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::SharedCommand;

use crate::runs::{chaotic, each_decision};

struct PlainServer {
    current_term: Term,
    voted_for: Option<NodeId>,
    /// The term at each index. Index 0 has term 0.
    log: Vec<Term>,
    commit_index: usize,
    office: Office,
    checks: Vec<(Operands, Ruling)>,
    /// The true answers to the questions of *Let me decide*.
    answers: Vec<QuizAnswer>,
}

const fn at(index: usize) -> LogIndex {
    LogIndex(index as u64)
}

impl PlainServer {
    fn of(node: &Node<SharedCommand>) -> Self {
        let terms = node.log().iter_from(at(1)).map(|(_, entry)| entry.term);
        Self {
            current_term: node.current_term(),
            voted_for: node.voted_for(),
            log: [Term::ZERO].into_iter().chain(terms).collect(),
            commit_index: node.commit_index().0 as usize,
            office: Office::of(node.role()),
            checks: Vec::new(),
            answers: Vec::new(),
        }
    }

    fn variables(&self) -> (Term, Option<NodeId>, &[Term], usize, Office) {
        (
            self.current_term,
            self.voted_for,
            &self.log,
            self.commit_index,
            self.office,
        )
    }

    fn require(&mut self, operands: Operands, holds: bool) -> Option<()> {
        let ruling = if holds { Ruling::GoOn } else { Ruling::Stop };
        self.checks.push((operands, ruling));
        holds.then_some(())
    }

    fn compare_terms(&mut self, term: Term) -> Option<()> {
        let current = self.current_term;
        if term > current {
            self.current_term = term;
            self.voted_for = None;
            self.office = Office::Follower;
            self.checks.push((
                Operands::HigherTerm { term, current },
                Ruling::Become(Office::Follower, term, None),
            ));
        }

        let current = self.current_term;
        self.require(Operands::TermIsCurrent { term, current }, term == current)
    }

    fn request_vote(
        &mut self,
        term: Term,
        candidate: NodeId,
        last_term: Term,
        last_index: LogIndex,
    ) -> Option<()> {
        self.compare_terms(term)?;
        let vote = self.voted_for;
        self.require(
            Operands::VoteIsFree { vote, candidate },
            vote.is_none() || vote == Some(candidate),
        )?;

        let own_index = self.log.len() - 1;
        let own_term = self.log[own_index];
        let operands = Operands::UpToDate {
            candidate: (last_term, last_index),
            own: (own_term, at(own_index)),
        };
        self.require(
            operands,
            last_term > own_term || last_term == own_term && last_index >= at(own_index),
        )?;
        self.voted_for = Some(candidate);
        Some(())
    }

    fn append_entries(
        &mut self,
        term: Term,
        (previous, previous_term): (usize, Term),
        entries: &[Term],
        leader_commit: usize,
    ) -> Option<()> {
        self.compare_terms(term)?;
        if self.office == Office::Candidate {
            self.office = Office::Follower;
            let vote = self.voted_for;
            self.checks.push((
                Operands::Yield { term, vote },
                Ruling::Become(Office::Follower, term, vote),
            ));
        }

        let found = self.log.get(previous).copied();
        let operands = Operands::PreviousEntry {
            index: at(previous),
            term: previous_term,
            found,
            base: at(0),
        };
        self.require(operands, found == Some(previous_term))?;

        self.delete_conflict(previous, entries);

        let last_new = previous + entries.len();
        let first_new = self.log.len();
        if first_new <= last_new {
            self.log.extend(&entries[first_new - previous - 1..]);
            self.checks.push((
                Operands::NewEntries(Some((at(first_new), at(last_new)))),
                Ruling::Append(at(first_new), at(last_new)),
            ));
        } else {
            self.checks
                .push((Operands::NewEntries(None), Ruling::Nothing));
        }

        let operands = Operands::FollowCommit {
            leader_commit: at(leader_commit),
            commit: at(self.commit_index),
            last_new: at(last_new),
        };
        if leader_commit > self.commit_index && last_new > self.commit_index {
            self.commit_index = leader_commit.min(last_new);
            self.checks
                .push((operands, Ruling::CommitIndex(at(self.commit_index))));
        } else {
            self.checks.push((operands, Ruling::Nothing));
        }
        Some(())
    }

    fn delete_conflict(&mut self, previous: usize, entries: &[Term]) {
        let last = self.log.len() - 1;
        for (index, &new) in (previous + 1..=last).zip(entries) {
            if self.log[index] != new {
                self.checks.push((
                    Operands::Conflict(Some((at(index), self.log[index], new))),
                    Ruling::DeleteFrom(at(index)),
                ));
                self.answers.push(if index == last {
                    QuizAnswer::DeleteOne(at(index))
                } else {
                    QuizAnswer::DeleteRange(at(index), at(last))
                });
                return self.log.truncate(index);
            }
        }
        self.checks
            .push((Operands::Conflict(None), Ruling::Nothing));
        self.answers.push(QuizAnswer::DeleteNone);
    }

    fn success(
        &mut self,
        term: Term,
        follower: NodeId,
        index: LogIndex,
        leader: &Node<SharedCommand>,
    ) -> Option<()> {
        self.compare_terms(term)?;
        if self.office != Office::Leader {
            return self.require(
                Operands::HasOffice {
                    own: self.office,
                    needed: Office::Leader,
                },
                false,
            );
        }

        let known = leader.progress(follower).unwrap().match_index();
        let operands = Operands::Accepted {
            follower,
            index,
            known,
        };
        if index <= known {
            self.checks.push((operands, Ruling::Nothing));
            return None;
        }
        self.checks.push((operands, Ruling::MatchIndex(index)));

        let voters = leader.configuration().voters();
        let match_index = |id| match leader.progress(id) {
            _ if id == follower => index,
            Some(progress) => progress.match_index(),
            None => leader.durable_index(),
        };
        let holders = |n| NodeSet::from_iter(voters.iter().filter(|&id| match_index(id) >= at(n)));
        let is_on_majority = |n| 2 * holders(n).len() > voters.len();
        let highest = (self.commit_index + 1..self.log.len()).rfind(|&n| is_on_majority(n));
        let n = highest.unwrap_or(index.0 as usize);
        if n <= self.commit_index {
            return None;
        }

        let count = Count::new(holders(n), *leader.configuration());
        self.require(
            Operands::Copies {
                index: at(n),
                count,
            },
            is_on_majority(n),
        )?;
        self.require(
            Operands::OwnTerm {
                index: at(n),
                term: self.log[n],
                current: term,
            },
            self.log[n] == term,
        )?;
        self.commit_index = n;
        Some(())
    }
}

/// `None` unless the input is one of the two requests, or a success.
fn decide_plainly(decision: &Decision) -> Option<PlainServer> {
    let message = decision.message()?;
    let mut server = PlainServer::of(&decision.before);
    let passed = match &message.body {
        &Body::RequestVote {
            last_log_index,
            last_log_term,
            ..
        } => server.request_vote(message.term, message.from, last_log_term, last_log_index),
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            ..
        } => {
            let terms = Vec::from_iter(entries.iter().map(|entry| entry.term));
            server.append_entries(
                message.term,
                (prev_log_index.0 as usize, *prev_log_term),
                &terms,
                leader_commit.0 as usize,
            )
        }
        &Body::AppendEntriesReply {
            result: AppendResult::Matched { match_index },
            ..
        } => server.success(message.term, message.from, match_index, &decision.before),
        _ => return None,
    };

    server
        .answers
        .push(QuizAnswer::CommitIndex(at(server.commit_index)));
    server.answers.extend(match passed {
        Some(()) => [QuizAnswer::Grant, QuizAnswer::Accept],
        None => [QuizAnswer::Refuse, QuizAnswer::Reject],
    });
    Some(server)
}

fn variant(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}")
        .chars()
        .take_while(char::is_ascii_alphabetic)
        .collect()
}

#[test]
fn checks_have_the_values_of_a_plain_figure_2() {
    let settings = [
        "",
        "[raft]\nno_op = false\nfast_backup = false\nmax_batch = 1",
        "[disk]\nsync = \"1ms..80ms\"",
    ];
    let mut seen = BTreeSet::new();

    for (seed, settings) in (0..45).zip(settings.iter().cycle()) {
        each_decision(chaotic(settings, seed), |decision, _, after| {
            let Some(plain) = decide_plainly(decision) else {
                return;
            };
            let place = format!("seed {seed}, event {}", decision.event);

            let reached = decision
                .checks
                .iter()
                .filter(|check| check.actual != Ruling::NotReached);
            let checks = Vec::from_iter(reached.map(|check| (check.operands, check.actual)));
            assert_eq!(checks, plain.checks, "{place}");
            let core = PlainServer::of(after.server(decision.server).unwrap().node().unwrap());
            assert_eq!(core.variables(), plain.variables(), "{place}");
            seen.extend(
                checks
                    .iter()
                    .map(|(operands, ruling)| variant(operands) + " " + &variant(ruling)),
            );

            if let Some(quiz) = Quiz::of(decision) {
                assert!(
                    quiz.choices.len() > 1 && quiz.choices.contains(&quiz.right),
                    "{place}"
                );
                for choice in &quiz.choices {
                    let has_missed_rule = quiz
                        .missed(choice, decision)
                        .is_some_and(|check| check.clause.is_some());
                    assert_eq!(
                        has_missed_rule,
                        !plain.answers.contains(choice),
                        "{place}: {choice}"
                    );
                }
                seen.insert(variant(&quiz.question));
            }
        });
    }

    let rare = [
        "TermIsCurrent Stop",
        "VoteIsFree Stop",
        "UpToDate Stop",
        "PreviousEntry Stop",
        "Conflict DeleteFrom",
        "Yield Become",
        "OwnTerm Stop",
        "Deletion",
    ];
    for case in rare {
        assert!(seen.contains(case), "no run has {case}");
    }
}
