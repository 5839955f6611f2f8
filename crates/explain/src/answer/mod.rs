//! Answers *Why?* for a headline or for a click. `Reasoning::of` composes both.
//!
//! A headline carries a [`WhyQuestion`], which the run answers at that headline's event. The question of a resting headline
//! carries that headline's fact, and its answer begins with it. The answer to a click begins
//! with the `description` of the thing as it is now. A reason about a harm has a period: the time in which that harm was
//! done. `blame` decides which faults stood in the way then, and the actions that began them are the [`Cause`]s.
//!
//! An answer goes one step back. An earlier event is one cause with its own question, and brings no further causes.
//!
//! Each function that takes `why` adds sentences or causes to that answer. Those whose result looks like that of a query
//! begin with `explain_`.

mod blame;
mod cause;
mod cause_words;
mod clients;
mod damage;
mod description;
mod election_loop;
mod elections;
mod fates;
mod holdups;
mod lab_clients;
mod lag;
mod liveness;
mod logs;
mod members;
mod obstacle;
mod reasoner;
mod silence;

pub use cause::Cause;
pub(crate) use description::Description;
use flotilla_simulator::sim::Server;
use flotilla_text::i18n::Lang;
use reasoner::Reasoner;

use crate::facts::{Holdup, NoWinnerCause};
use crate::narration::Narration;
pub use crate::narration::WhyQuestion;
use crate::observed::ObservedRun;
use crate::state::{Explanation, Outlook, Subject, Why};
use crate::wording::{Principle, Reason, WriteName};

/// The number of reasons in an answer's first paragraph.
const FIRST_REASONS: usize = 2;

/// The thing that a user asks about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WhyTarget {
    /// The run must be at the event of this headline.
    Headline(WhyQuestion),
    Click(Subject),
}

impl From<WhyQuestion> for WhyTarget {
    fn from(question: WhyQuestion) -> Self {
        Self::Headline(question)
    }
}

impl From<Subject> for WhyTarget {
    fn from(subject: Subject) -> Self {
        Self::Click(subject)
    }
}

/// An answer, its causes and its rule.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Reasoning {
    /// Empty for a click on something that does not exist.
    pub reasons: Vec<Reason>,
    /// For a click on an entry, whether it can still be lost.
    pub outlook: Option<Outlook>,
    /// Settings come first, and then the moments in their order.
    pub causes: Vec<Cause>,
    /// `true` if something led to this that the run does not show, or no longer remembers.
    pub is_incomplete: bool,
    pub principle: Option<Principle>,
}

impl Reasoning {
    pub(crate) fn of(target: &WhyTarget, run: ObservedRun<'_>, narration: &Narration) -> Self {
        let mut reasoner = Reasoner::new(run, narration);
        let subject = match *target {
            WhyTarget::Headline(ref question) => {
                let principle = trace_event(&mut reasoner, question);
                blame::name_queue(&mut reasoner);
                return reasoner.finish(principle);
            }
            WhyTarget::Click(subject) => subject,
        };

        let Some(state) = Why::in_run(subject, run) else {
            return Self::default();
        };
        let is_lost = matches!(subject, Subject::Operation(number) if narration.is_lost(number));

        // Something to which nothing has happened has neither causes nor a rule.
        let mut answer = match trace_state(&mut reasoner, subject, &state, is_lost) {
            Some(principle) => reasoner.finish(Some(principle)),
            None => Self::default(),
        };

        answer.reasons.splice(..0, Description::of(&state, run));
        // The delays of a saved write only add to its reply.
        let is_plain_write = matches!(&state.answer, Explanation::Operation(operation) if !operation.reads && !operation.stale && !is_lost);
        answer
            .reasons
            .sort_by_key(|reason| place(reason, is_plain_write));
        if let Subject::Operation(number) = subject
            && let Some((obstacle, principle)) = obstacle::of_request(number, run)
        {
            answer.reasons.insert(0, obstacle);
            answer.principle = principle.or(answer.principle);
        }
        if let Subject::Operation(number) = subject
            && let Some(cut) = lab_clients::cut_off_with_old_leader(number, run.world)
            && !answer.reasons.contains(&cut)
        {
            answer.reasons.insert(answer.reasons.len().min(1), cut);
        }
        answer.outlook = state.outlook().cloned();
        answer
    }

    /// The reasons as one paragraph.
    pub fn say(&self, lang: Lang) -> String {
        Reason::say_all(&self.reasons, lang)
    }

    /// The rule, if it is a part of the answer. A text without a place for the rule must then add its sentence.
    pub fn written_answer(&self) -> Option<Principle> {
        self.principle.filter(|principle| principle.is_answer())
    }

    /// The answer itself, and then its details.
    pub fn paragraphs(&self, lang: Lang) -> impl Iterator<Item = String> {
        let (first, further) = self.reasons.split_at(self.reasons.len().min(FIRST_REASONS));
        [first, further]
            .into_iter()
            .filter(|reasons| !reasons.is_empty())
            .map(move |reasons| Reason::say_all(reasons, lang))
    }
}

/// A wrong result comes first in the answer to a click. The routine of a reply and a mere suspicion come last.
const fn place(reason: &Reason, is_plain_write: bool) -> u8 {
    match reason {
        Reason::IsStale | Reason::IsStaleFailure => 0,
        Reason::Completed(_) | Reason::RepliedAfter(..) if !is_plain_write => 2,
        Reason::WrongRule(_) => 3,
        _ => 1,
    }
}

/// Finds the reasons and causes of the last event, and returns the rule behind it.
fn trace_event(why: &mut Reasoner<'_>, question: &WhyQuestion) -> Option<Principle> {
    match *question {
        WhyQuestion::NoLeader => elections::no_leader(why),
        WhyQuestion::NobodyCanWin => nobody_can_win(why),
        WhyQuestion::NoMajority => elections::no_majority(why),
        WhyQuestion::AwaitsWrite(leader) => holdups::lacks_own_entry(why, leader),
        WhyQuestion::Leads(leader, absent) => elections::leads(why, leader, absent),
        WhyQuestion::ElectionLoop => election_loop::explain(why),
        WhyQuestion::Election(server) => elections::election(why, server),
        WhyQuestion::LateElection(server) => elections::late_election(why, server),
        WhyQuestion::CannotWin(server) => elections::cannot_win(why, server),
        WhyQuestion::SplitVote(term, candidates) => elections::split_vote(why, term, candidates),
        WhyQuestion::Deposal(_, term) => elections::deposal(why, term),
        WhyQuestion::Win(server, term) => elections::win(why, server, term),
        WhyQuestion::Vote(voter, candidate) => elections::vote(why, voter, candidate),
        WhyQuestion::Refusal(voter, candidate) => elections::refusal(why, voter, candidate),
        WhyQuestion::StepDown(server) => elections::step_down(why, server),
        WhyQuestion::FailedTransfer(leader, successor) => {
            elections::failed_transfer(why, leader, successor)
        }
        WhyQuestion::Append(leader) => logs::append(why, leader),
        WhyQuestion::KeptEntries(server) => logs::kept_entries(why, server),
        WhyQuestion::Store(server) => logs::store(why, server),
        WhyQuestion::Rejection(server) | WhyQuestion::BackUp(_, server) => {
            lag::rejection(why, server)
        }
        WhyQuestion::Commit(leader, index) | WhyQuestion::Declaration(leader, index) => {
            logs::commit(why, leader, index)
        }
        WhyQuestion::Learn(server) => logs::learn(why, server),
        WhyQuestion::OwnTerm(leader, index) => logs::own_term(why, leader, index),
        WhyQuestion::NoCommit(leader) | WhyQuestion::CannotCommit(leader) => {
            logs::no_commit(why, leader, logs::awaited_index(why, leader))
        }
        WhyQuestion::Unnoticed(index) => logs::unnoticed(why, index),
        WhyQuestion::Unreached(leader, server) => logs::unreached(why, leader, server),
        WhyQuestion::Overwrite(server) => logs::overwrite(why, server),
        WhyQuestion::LostInCrash(server) => logs::lost_in_crash(why, server),
        WhyQuestion::Behind(server) => lag::behind(why, server),
        WhyQuestion::CaughtUp(servers, leader) => lag::caught_up(why, servers, leader),
        WhyQuestion::Snapshot(server) => lag::snapshot(why, server),
        WhyQuestion::Compaction(server) => lag::compaction(why, server),
        WhyQuestion::Read(server, operation) => clients::read(why, server, operation),
        WhyQuestion::Unserved(server, operation) => clients::unserved(why, server, operation),
        WhyQuestion::Retry(operation) => clients::retry(why, operation),
        WhyQuestion::Search(_, operation) => lab_clients::search(why, operation),
        WhyQuestion::NoReply(_, operation) => lab_clients::loss(why, operation),
        WhyQuestion::Fate(ref asked) => fates::explain(why, asked),
        WhyQuestion::NeedlessRetry(_, operation) => fates::needless_retry(why, operation),
        WhyQuestion::LateWrite(.., operation) => fates::late_write(why, operation),
        WhyQuestion::WaitingRead(request, holdup)
        | WhyQuestion::WaitingWrite(_, request, holdup) => holdups::waiting(why, request, holdup),
        WhyQuestion::OutOfReach(.., request) => holdups::waiting(why, request, Holdup::NoLeader),
        WhyQuestion::FailedRead(operation) => clients::failed_read(why, operation),
        WhyQuestion::SkippedOperations => clients::skipped_operations(why),
        WhyQuestion::SilentLearners(servers, leader) => {
            members::silent_learners(why, servers, leader)
        }
        WhyQuestion::NewMembers(leader, changed) => members::outcome(why, leader, changed),
        WhyQuestion::Members(leader) => members::change(why, leader),
        WhyQuestion::ChangeWaits(leader) => members::waits(why, leader),
        WhyQuestion::ChangeDropped(leader) => members::dropped(why, leader),
        WhyQuestion::ChangeSuperseded(leader, index, term, servers) => {
            members::superseded(why, leader, (index, term), servers)
        }
        WhyQuestion::Unsent(server) => damage::unsent(why, server),
        WhyQuestion::Empty(server) => damage::empty(why, server),
        WhyQuestion::Restart(server) => damage::restart(why, server),
        WhyQuestion::RandomFault => damage::random_fault(why),
        WhyQuestion::Violation => damage::violation(why),
        WhyQuestion::WrongResult(_, operation) => damage::wrong_result(why, operation),
        WhyQuestion::LostWrite(operation) => damage::lost_write(why, operation),
    }
}

fn nobody_can_win(why: &mut Reasoner<'_>) -> Option<Principle> {
    why.say_each(obstacle::of_cluster(why.world));
    if let Some(NoWinnerCause::TooFewUp { .. }) = NoWinnerCause::of(why.world) {
        elections::say_uncounted(why, why.world.servers().iter().map(Server::id).collect());
    }
    match why.world.leader() {
        Some(_) => elections::no_majority(why),
        None => elections::no_leader(why),
    }
}

/// The same for the present state of a clicked thing. It adds only the reasons that the description lacks.
fn trace_state(
    why: &mut Reasoner<'_>,
    subject: Subject,
    state: &Why,
    is_lost: bool,
) -> Option<Principle> {
    let world = why.world;
    // A real cluster may have other reasons than ours.
    if world.is_trace() {
        return None;
    }

    match subject {
        Subject::Leader => match world.leader() {
            Some(leader) => elections::explain_state_of(why, leader),
            None => why.silently(elections::no_leader),
        },
        Subject::Node(server) => elections::explain_state_of(why, server),
        Subject::Entry { node, index } => logs::explain_state_of(why, node, index),
        Subject::Operation(number) if is_lost => {
            let write = WriteName::of(&world.operation(number)?.operation);
            why.say(Reason::WriteWasLost(write, number));
            damage::lost_write(why, number)
        }
        Subject::Operation(number) => match &state.answer {
            Explanation::Operation(operation) if operation.settled.is_some() => {
                why.silently(|why| clients::explain_state_of(why, number))
            }
            _ => clients::explain_state_of(why, number),
        },
        Subject::Message(_) | Subject::Vote { .. } => None,
    }
}
