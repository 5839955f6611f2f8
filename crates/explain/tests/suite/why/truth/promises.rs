//! Judges sentences that say "never" or "will". The run goes on, also through further faults, and no later event may refute them.

use flotilla_explain::answer::Reasoning;
use flotilla_explain::narration::Sentence;
use flotilla_explain::state::Outlook;
use flotilla_explain::wording::{Line, Reason};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::sim::{Happening, Outcome, Server};

use super::claims::Verdicts;
use super::history::Truth;

/// Some run makes each of these promises.
pub const CLAIMS: &[&str] = &[
    "never committed",
    "never lost",
    "never takes effect",
    "never served",
    "never applied again",
    "never unaware of an earlier commit",
];

/// The kinds that say "never" or "will". `Promises` checks these against the rest of the run.
const PROMISES: &[&str] = &[
    "Line::AppendsRetry",
    "Outlook::Committed",
    "Outlook::Doomed",
    "Reason::EntryIsDoomed",
    "Reason::EntrySuperseded",
    "Reason::LeaderUnaware",
    "Reason::NeverServes",
    "Reason::OperationSuperseded",
    "Reason::ReplacedBySnapshot",
    "Reason::WillBeOverwritten",
];

/// These hold only if nothing changes. Their claims compare them with a copy of the run that goes on.
const FORECASTS: &[&str] = &[
    "Reason::AtNextCount",
    "Reason::ClientTriesNext",
    "Reason::ProxyRetries",
    "Reason::ProxyTriesNext",
    "Reason::ReceiverDown",
    "Reason::ReplyToClient",
    "Reason::ReplyToProxy",
    "Reason::RequestToProxy",
    "Reason::RequestToServer",
    "Reason::TimesOutFirst",
    "Reason::WaitsUntil",
    "Reason::WillBeInTerm",
    "Reason::WillBeLost",
    "Reason::WillGetPreVotes",
    "Reason::WillGetVotes",
    "Reason::WillHaveVoted",
    "Reason::WillHaveVotedForItself",
    "Reason::WillNotReply",
    "Reason::WillTimeOut",
];

/// These state a rule of Raft, or what an action of the lab does. They hold in every run.
const RULES: &[&str] = &[
    "Line::WillLoseReply",
    "Reason::Conflicts",
    "Reason::DeletedByLeader",
    "Reason::PausedInTerm",
    "Reason::ReplyMayBeLost",
    "Reason::RuleCanHarm",
    "Reason::RuleInForce",
    "Reason::Withdrawn",
];

/// These say "never" of the past.
const ABOUT_THE_PAST: &[&str] = &["Line::Gone"];

/// Demands that a text with "never" or "will" is in one of these lists. A quoted title, as of a changed rule, promises nothing.
pub fn demand_check(kind: &'static str, text: &str, run: &Run, verdicts: &mut Verdicts) {
    let unquoted = String::from_iter(text.split(['“', '”']).step_by(2));
    let mut words = unquoted.split(|letter: char| !letter.is_alphabetic() && letter != '-');
    let is_lasting = words.any(|word| matches!(word, "never" | "will" | "Never" | "Will"));
    let is_listed = [PROMISES, FORECASTS, RULES, ABOUT_THE_PAST]
        .iter()
        .any(|list| list.contains(&kind));
    let false_claim =
        (is_lasting && !is_listed).then_some("`promises` lists each \"never\" and \"will\"");
    verdicts.add(run, (kind, false_claim), || text.to_owned());
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Never {
    Committed(LogIndex, Term),
    Lost(LogIndex, Term),
    /// The operation of that number.
    Done(u64),
    /// The read of that number, by that server in that term.
    Served(u64, NodeId, Term),
    /// This entry is a retry.
    AppliedAgain(LogIndex, Term),
    /// This leader of this term commits an entry of its own, but not the one at this index.
    Unaware(NodeId, Term, LogIndex),
}

/// The promises of a run so far.
#[derive(Default)]
pub struct Promises(Vec<Never>);

impl Promises {
    /// Notes the promises of an answer, which `at` has read.
    pub fn collect(&mut self, answer: &Reasoning, at: &Truth<'_>) {
        let of_outlook = answer.outlook.as_ref().and_then(|outlook| match outlook {
            Outlook::Committed | Outlook::Safe => Some(Never::Lost(at.index(), at.entry_term()?)),
            Outlook::Doomed => Some(Never::Committed(at.index(), at.entry_term()?)),
            _ => None,
        });
        let of_reasons = answer.reasons.iter().filter_map(|reason| match *reason {
            Reason::EntrySuperseded(term, _) | Reason::EntryIsDoomed(term) => {
                Some(Never::Committed(at.index(), term))
            }
            Reason::ReplacedBySnapshot(_) | Reason::WillBeOverwritten(_) => {
                Some(Never::Committed(at.index(), at.entry_term()?))
            }
            Reason::LeaderUnaware(term) => {
                Some(Never::Unaware(at.this_server().id(), term, at.index()))
            }
            Reason::NeverServes(server, term) => {
                Some(Never::Served(at.operation().number, server, term))
            }
            Reason::WasOverwritten(..)
            | Reason::OperationSuperseded(..)
            | Reason::NeverAccepted => Some(Never::Done(at.operation().number)),
            _ => None,
        });

        for promise in of_reasons.chain(of_outlook) {
            if !self.0.contains(&promise) {
                self.0.push(promise);
            }
        }
    }

    /// Notes the promise of a headline about the last event.
    pub fn collect_headline(&mut self, sentence: &Sentence, at: &Truth<'_>) {
        if let Sentence::Line(Line::AppendsRetry(leader, _)) = *sentence {
            let log = at.server(leader).log();
            self.0
                .push(Never::AppliedAgain(log.last_index(), log.last_term()));
        }
    }

    /// Compares the promises with the run's last event. They rest on disks that keep their data.
    pub fn check(&self, run: &Run, verdicts: &mut Verdicts) {
        if run.world().servers().iter().any(Server::was_wiped) {
            return;
        }
        for promise in &self.0 {
            let (claim, is_kept) = promise.judge(run);
            verdicts.demand(run, claim, is_kept, || format!("{promise:?}"));
        }
    }
}

impl Never {
    fn judge(self, run: &Run) -> (&'static str, bool) {
        let world = run.world();
        let committed_terms = |index| {
            let knows = move |server: &&Server| server.commit_index() >= index;
            let knowing = world.servers().iter().filter(knows);
            knowing.filter_map(move |server| server.log().term_at(index))
        };
        match self {
            Self::Committed(index, term) => (
                "never committed",
                committed_terms(index).all(|other| other != term),
            ),
            Self::Lost(index, term) => (
                "never lost",
                committed_terms(index).all(|other| other == term),
            ),
            Self::Done(number) => {
                let mut entries = run.witness().entries_of(number).flatten();
                let is_done = entries
                    .any(|entry| committed_terms(entry.index).any(|term| term == entry.term));
                ("never takes effect", !is_done)
            }
            Self::AppliedAgain(retry, led) => {
                let takes_effect = world.happenings().iter().any(|happening| {
                    matches!(*happening, Happening::Applied { node, index, term, duplicate: false, .. }
                        if (index, term) == (retry, led) && !world.happenings().contains(&Happening::SessionExpired { node, index }))
                });
                ("never applied again", !takes_effect)
            }
            Self::Unaware(leader, term, index) => {
                let server = world.server(leader).expect("it is there");
                let known = server.commit_index();
                let is_unaware = server.log().term_at(known) == Some(term) && known < index;
                ("never unaware of an earlier commit", !is_unaware)
            }
            Self::Served(number, node, term) => {
                let record = world.operation(number).expect("it was asked");
                let server = world.server(node).expect("it is there");
                let is_served = matches!(record.outcome, Outcome::Ok(_))
                    && record.answered_by == Some(node)
                    && server.hard_state().current_term == term;
                ("never served", !is_served)
            }
        }
    }
}
