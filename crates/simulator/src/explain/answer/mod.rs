//! Answers *Why?* for a sentence of the narration.
//!
//! A sentence carries a [`WhyQuestion`]. When the user asks, the run at that sentence's event answers it with
//! [`Reason`]s. A reason about a harm has a [`Period`]: the time in which that harm was done. The `Chronicle` knows the
//! `spells` during which each fault held, and `hindrances` decides which of them stood in the way then. The actions
//! that began those spells are the [`Cause`]s.

mod cause;
mod clients;
mod damage;
mod elections;
mod hindrances;
mod lag;
mod logs;
mod members;
mod question;
mod reasoner;
mod silence;

pub use cause::Cause;
use flotilla_text::i18n::{Lang, paragraph};
pub use question::WhyQuestion;
use reasoner::Reasoner;

use crate::explain::Observers;
use crate::explain::narration::short_form;
use crate::explain::state::Subject;
use crate::explain::wording::{Principle, Reason};

/// The answer to a question, and how it came to this.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Reasoning {
    pub reasons: Vec<Reason>,
    /// Settings come first, and then the moments in their order.
    pub causes: Vec<Cause>,
    /// `true` if something led to this that the run does not show, or no longer remembers.
    pub is_incomplete: bool,
    pub principle: Option<Principle>,
}

impl Reasoning {
    /// The run must be at the event of the question's sentence.
    pub(crate) fn of(question: &WhyQuestion, run: Observers<'_>) -> Self {
        let mut reasoner = Reasoner::new(run);
        let why = &mut reasoner;
        let principle = match *question {
            WhyQuestion::NoLeader => elections::no_leader(why),
            WhyQuestion::NoMajority => elections::no_majority(why),
            WhyQuestion::Election(server) => elections::election(why, server),
            WhyQuestion::CannotWin(server) => elections::cannot_win(why, server),
            WhyQuestion::Win(server, term) => elections::win(why, server, term),
            WhyQuestion::Vote(voter, candidate) => elections::vote(why, voter, candidate),
            WhyQuestion::Refusal(voter, candidate) => elections::refusal(why, voter, candidate),
            WhyQuestion::StepDown(server) => elections::step_down(why, server),
            WhyQuestion::FailedTransfer(leader, successor) => {
                elections::failed_transfer(why, leader, successor)
            }
            WhyQuestion::Append(leader) => logs::append(why, leader),
            WhyQuestion::Store(server) => logs::store(why, server),
            WhyQuestion::Rejection(server) => lag::rejection(why, server),
            WhyQuestion::Commit(leader, index) | WhyQuestion::Declaration(leader, index) => {
                logs::commit(why, leader, index)
            }
            WhyQuestion::Learn(server) => logs::learn(why, server),
            WhyQuestion::OwnTerm(leader, index) => logs::own_term(why, leader, index),
            WhyQuestion::NoCommit(leader) => logs::no_commit(why, leader),
            WhyQuestion::Unnoticed(index) => logs::unnoticed(why, index),
            WhyQuestion::Unreached(leader, server) => logs::unreached(why, leader, server),
            WhyQuestion::Overwrite(server) => logs::overwrite(why, server),
            WhyQuestion::LostInCrash(server, index) => logs::lost_in_crash(why, server, index),
            WhyQuestion::Behind(server) => lag::behind(why, server),
            WhyQuestion::Snapshot(server) => lag::snapshot(why, server),
            WhyQuestion::Compaction(server) => lag::compaction(why, server),
            WhyQuestion::Read(server, operation) => clients::read(why, server, operation),
            WhyQuestion::Unserved(server, operation) => clients::unserved(why, server, operation),
            WhyQuestion::Retry(operation) => clients::retry(why, operation),
            WhyQuestion::Members(leader) => members::change(why, leader),
            WhyQuestion::ChangeWaits(leader) => members::waits(why, leader),
            WhyQuestion::Unsent(server) => damage::unsent(why, server),
            WhyQuestion::Empty(server) => damage::empty(why, server),
            WhyQuestion::RandomFault => damage::random_fault(why),
            WhyQuestion::Violation => damage::violation(why),
            WhyQuestion::WrongResult(operation) => damage::wrong_result(why, operation),
            WhyQuestion::LostWrite(operation) => damage::lost_write(why, operation),
        };
        reasoner.finish(principle)
    }

    /// Tells how a clicked thing came to be as it is now. `None` if nothing has happened to it.
    pub(crate) fn of_subject(subject: Subject, is_lost: bool, run: Observers<'_>) -> Option<Self> {
        if run.world.coverage().is_some() {
            return None;
        }

        let mut reasoner = Reasoner::new(run);
        let why = &mut reasoner;
        let principle = match subject {
            Subject::Leader => match run.world.leader() {
                Some(leader) => elections::state_of(why, leader),
                None => elections::no_leader(why),
            },
            Subject::Node(server) => elections::state_of(why, server),
            Subject::Entry { node, index } => logs::state_of(why, node, index),
            Subject::Operation(number) if is_lost => {
                why.say(Reason::WriteWasLost(
                    short_form(&run.world.operation(number)?.operation),
                    number,
                ));
                damage::lost_write(why, number)
            }
            Subject::Operation(number) => clients::state_of(why, number),
            Subject::Message(_) | Subject::Vote { .. } => None,
        }?;
        Some(reasoner.finish(Some(principle)))
    }

    pub fn answer(&self, lang: Lang) -> String {
        paragraph(self.reasons.iter().map(|reason| reason.say(lang)), lang)
    }
}
