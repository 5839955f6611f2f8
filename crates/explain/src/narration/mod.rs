//! The narration: one sentence about the latest important event of a run, for somebody who is new to Raft, and
//! the story so far.

mod action_result;
mod deeds;
mod election_loop;
mod entries;
mod gone_writes;
mod happenings;
mod hop_deeds;
mod lab_clients;
mod lasting_news;
mod members;
mod milestones;
mod named_entries;
mod pre_vote;
mod properties;
mod question;
mod recoveries;
mod repairs;
mod repetitions;
mod requests;
mod rest;
mod results;
mod selection;
mod sentence;
mod servers;
mod situation;
mod story;
mod story_words;
mod violations;
mod waiting;

use std::sync::Arc;

pub(crate) use action_result::ActionPast;
pub use action_result::{ActionResult, ReadResult, ServerResult};
pub use deeds::DeedReporter;
use election_loop::ElectionLoopWatch;
pub use election_loop::lasting_reign;
use entries::lacked_write;
pub(crate) use entries::write_at;
use flotilla_raft::{LogIndex, NodeId, NodeSet, Term, Time};
use flotilla_simulator::sim::{Server, World};
use flotilla_text::i18n::{Lang, Translated, list, paragraph};
use hop_deeds::HopDeeds;
pub(crate) use lasting_news::LastingNews;
use milestones::MilestoneWatch;
use properties::Weight;
pub use question::WhyQuestion;
pub use rest::RestingHeadline;
pub use results::{FateQuestion, NamedWrite, RetryEffect, WriteResult, place_of};
use selection::HeadlineSelector;
pub use sentence::Sentence;
pub use situation::Situation;
pub(crate) use situation::needs_retry;
pub(crate) use story::RowTexts;
pub use story::{RowContent, RunStory, Sequel, StoryRow};
pub use violations::BrokenAssumption;
use violations::ToldDamage;
pub use waiting::{WaitingKind, WaitingRequest};

use crate::facts::{
    ElectionStanding, FailedTerms, Holdup, current_leader, is_followed, last_press,
};
use crate::observed::hops::Hops;
use crate::observed::{ObservedRun, Witness};
pub(crate) use crate::wording::short_form;
use crate::wording::{Damage, ElectionLoopCause, InWords, Line, Say, Topic, typeset};

/// The latest line of a run's narration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Narration {
    pub sentence: Arc<Sentence>,
    pub at: Time,
    /// The number of the line's event, or 0 at the start.
    pub event: u64,
    /// The term of the entry that the line names; 0 if no log has such an entry.
    pub term: Term,
    /// The index and term of the last committed entry that a server has erased. Raft's rules never do that.
    pub erased: Option<(LogIndex, Term)>,
    /// `None` if the sentence only repeats an action.
    pub question: Option<WhyQuestion>,
    /// The latest headline that had a question.
    pub last_question: Option<HeadlineQuestion>,
    /// A second sentence: about the same hop at a stop of *Step*, about the client that a cut adds, or about the proxy.
    pub addition: Option<Arc<Sentence>>,
    /// Empty for a recorded run, which has its own report.
    pub story: RunStory,
    /// `true` if timeouts are by hand, and only an election can help the cluster.
    pub needs_timeout: bool,
    deeds: HopDeeds,
    selector: HeadlineSelector,
    milestones: MilestoneWatch,
    election_loop: ElectionLoopWatch,
    damage: ToldDamage,
    lasting: LastingNews,
    /// The number of the lab's clients at the headline's event. A cut adds its clients only after that.
    clients_before: usize,
    /// The last event that was an action.
    acted: u64,
    /// The last event whose row in the story tells all that its action did.
    told_by_row: u64,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HeadlineQuestion {
    pub sentence: Arc<Sentence>,
    pub question: WhyQuestion,
    pub event: u64,
    pub at: Time,
}

/// A sentence at its moment.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Utterance {
    sentence: Sentence,
    /// The term of the entry that the sentence names.
    term: Term,
    question: Option<WhyQuestion>,
    event: u64,
    at: Time,
}

impl Utterance {
    fn now(sentence: Sentence, term: Term, run: ObservedRun<'_>) -> Self {
        Self {
            question: WhyQuestion::about(&sentence, run),
            sentence,
            term,
            event: run.world.events(),
            at: run.world.now(),
        }
    }
}

impl Default for Narration {
    fn default() -> Self {
        Self {
            at: Time::ZERO,
            event: 0,
            term: Term::ZERO,
            erased: None,
            sentence: Arc::new(Line::NobodyLeads.into()),
            question: None,
            last_question: None,
            addition: None,
            story: RunStory::default(),
            needs_timeout: false,
            deeds: HopDeeds::default(),
            selector: HeadlineSelector::default(),
            milestones: MilestoneWatch::default(),
            election_loop: ElectionLoopWatch::default(),
            damage: ToldDamage::default(),
            lasting: LastingNews::default(),
            clients_before: 0,
            acted: 0,
            told_by_row: 0,
        }
    }
}

impl Narration {
    pub(crate) fn at_start(world: &World) -> Self {
        Self {
            question: (!world.is_trace()).then_some(WhyQuestion::NoLeader),
            ..Self::default()
        }
    }

    /// The narration for a reader who goes step by step. It also tells deeds that are too small for a headline.
    #[must_use]
    pub fn step_by_step(&self) -> Self {
        let mut narration = self.clone();
        if let Some(deed) = narration.deeds.chosen.take() {
            narration.addition = self.deeds.other_side().map(Arc::new);
            narration.show(deed);
        }
        narration
    }

    /// The same narration, which also introduces the last client that the cut of its headline has added, or names the server
    /// that the proxy tries for the request of its headline.
    #[must_use]
    pub fn with_clients(mut self, world: &World) -> Self {
        if let Sentence::Line(Line::Writes(..) | Line::StartsRead(..) | Line::Asks(..)) =
            *self.sentence
            && let Some(line) = lab_clients::first_attempt(self.at, world)
        {
            self.addition = Some(Arc::new(line.into()));
        }
        if matches!(self.sentence.topic(), Some(Topic::Partition | Topic::Cut))
            && let Some(client) = world.lab_clients().skip(self.clients_before).last()
        {
            self.addition = Some(Arc::new(
                Line::NewClient(client.letter, client.beside).into(),
            ));
        }
        self
    }

    /// The words of the sentence and of its addition.
    pub fn say(&self, lang: Lang) -> String {
        let sentences = [&self.sentence].into_iter().chain(&self.addition);
        let words = paragraph(
            sentences.map(|sentence| sentence.say_as_headline(lang)),
            lang,
        );
        typeset(&words, lang)
    }

    /// `true` for a request whose client was told that it is saved, and that the cluster has lost.
    pub fn is_lost(&self, operation: u64) -> bool {
        self.damage.lost_writes.contains(&operation)
    }

    /// The cause for which election follows election, from its headline until an action or a lasting leader.
    pub const fn election_loop(&self) -> Option<&ElectionLoopCause> {
        self.election_loop.told.as_ref()
    }

    pub(crate) const fn lasting_news(&self) -> &LastingNews {
        &self.lasting
    }

    /// The time of the first of these elections.
    pub(crate) const fn election_loop_since(&self) -> Time {
        self.election_loop.since
    }

    pub(crate) const fn failed_terms(&self) -> FailedTerms {
        self.milestones.failed_terms
    }

    /// The most promising candidate of a term, and the standing that the story gives it. `None` without a candidate.
    pub fn election_standing(
        &self,
        term: Term,
        world: &World,
        witness: &Witness,
    ) -> Option<(NodeId, ElectionStanding)> {
        let (best, present) = ElectionStanding::of_term(term, world, witness)?;
        Some((best, self.failed_terms().get(term).unwrap_or(present)))
    }

    /// Notes that the world's last event is an action. Call this before [`Self::observe`].
    pub(crate) const fn note_action(&mut self, world: &World) {
        self.acted = world.events();
    }

    /// Notes that this action belongs to a step. If its words tell its effect, the story does not repeat that.
    pub(crate) fn note_step(&mut self, step: usize, tells_effect: bool, world: &World) {
        self.story.add_action(step, world);
        if tells_effect {
            self.told_by_row = world.events();
        }
    }

    /// Adds the sentences of the world's last event to the story, and makes the weightiest one the headline.
    pub(crate) fn observe(&mut self, run: ObservedRun<'_>, hops: &Hops) {
        if run.world.under_load() {
            self.story.count_load(run.world);
        }

        // Most events have no sentence, and they decide what a run costs.
        let usual = self.selector.select(run, &self.sentence, self.at);
        let mut milestones = self.milestones.of_event(run);
        if let Some(cause) = self
            .election_loop
            .observe(run, self.acted == run.world.events())
        {
            milestones.push(Line::Unsettled(InWords(cause)).into());
        } else if self.election_loop.told.is_none() {
            self.story.end_election_loop();
        }
        if usual.is_some()
            || !milestones.is_empty()
            || violations::may_have_damage(run)
            || requests::commits_for_read(run.world)
        {
            let told = self.sentences_of_event(usual, milestones, run);
            self.tell_weightiest(told, run, hops);
        } else if self.event <= hops.began() {
            self.deeds.observe(run, hops.began());
        }

        if let Some((line, term)) = self.selector.hidden_commit(run) {
            self.add_to_story(&Utterance::now(line.into(), term, run), run.world);
        }
        self.needs_timeout = run.world.has_manual_timeouts() && servers::needs_timeout(run.world);
    }

    /// The story gets all sentences of an event, and the headline one of them.
    fn tell_weightiest(&mut self, told: Vec<Utterance>, run: ObservedRun<'_>, hops: &Hops) {
        for utterance in &told {
            self.add_to_story(utterance, run.world);
            self.milestones.lacks_majority |= utterance.question == Some(WhyQuestion::NoMajority);
            self.lasting.note(utterance);
        }

        // A stop of *Step* at a client's reply tells that reply, although it repeats the commit.
        let reply = told
            .iter()
            .find(|told| matches!(told.sentence, Sentence::Line(Line::Saved(..))))
            .filter(|_| hops.has_ended(run.world))
            .cloned();
        let headline = told
            .into_iter()
            .filter(|told| !told.sentence.properties().is_only_for_story)
            .filter(|told| {
                !self
                    .selector
                    .repeats_headline(&told.sentence, &self.sentence, run)
            })
            .filter(|told| !is_further_attempt(told, run))
            .max_by_key(|told| told.sentence.properties().weight);
        let hop_has_headline = self.event > hops.began();
        match headline {
            Some(told)
                if !self.outweighs(&told, run.world) && !interrupts_election(&told, run.world) =>
            {
                self.tell(told, run)
            }
            _ if hop_has_headline => {}
            Some(told) => self.deeds = HopDeeds::of(told),
            None if let Some(reply) = reply => self.deeds = HopDeeds::of(reply),
            None => self.deeds.observe(run, hops.began()),
        }
    }

    /// Gives a line to a user's action that has none.
    pub(crate) fn observe_user(&mut self, run: ObservedRun<'_>) {
        if self.event < run.world.events()
            && let Some(line) = requests::of_action(run.world)
        {
            self.tell(Utterance::now(line.into(), Term::ZERO, run), run);
        }
    }

    /// Tells what the checks at the end of a scenario have found.
    pub(crate) fn observe_end(&mut self, run: ObservedRun<'_>) {
        if let Some(damage) = self.damage.new_violation(run)
            && !run.world.is_trace()
        {
            let broken = BrokenAssumption::all(run, false);
            let told = Utterance::now(Sentence::Violation(broken, damage), Term::ZERO, run);
            self.add_to_story(&told, run.world);
            self.tell(told, run);
        }
    }

    /// In the order of the story. Of two with the same weight, the later one suits the headline better.
    fn sentences_of_event(
        &mut self,
        usual: Option<(Sentence, Term)>,
        milestones: Vec<Sentence>,
        run: ObservedRun<'_>,
    ) -> Vec<Utterance> {
        let mut told = Vec::new();
        let named = usual.as_ref().and_then(|(sentence, _)| sentence.entry());
        let milestones = milestones
            .into_iter()
            .chain(requests::inherited(named.map(|(write, _)| write), run))
            .map(|sentence| (sentence, Term::ZERO));
        for (sentence, term) in milestones.chain(usual).chain(self.of_damage(run)) {
            let sentence = requests::with_overlap(sentence, run);
            told.retain(|earlier: &Utterance| !sentence.includes(&earlier.sentence));
            told.push(Utterance::now(sentence, term, run));
        }

        // These follow from the event's other sentence, such as a crash or a refusal.
        told.sort_by_key(|told| {
            matches!(
                told.sentence,
                Sentence::Line(
                    Line::Abandoned(..)
                        | Line::RepliesWithoutResult(..)
                        | Line::Gone(..)
                        | Line::Doomed(..)
                        | Line::Fails(..)
                        | Line::RegainsMajority(..)
                        | Line::ChangesDropped(..)
                )
            )
        });
        told
    }

    fn of_damage(&mut self, run: ObservedRun<'_>) -> Vec<(Sentence, Term)> {
        let violations = self.damage.next(run).into_iter();
        let mut told = Vec::from_iter(violations.map(|sentence| (sentence, Term::ZERO)));
        let erasure = self.of_erasure(run);

        // The checks that fail after an erased entry only repeat it.
        if erasure.is_some() || matches!(*self.sentence, Sentence::Erasure(..)) {
            told.retain(|(sentence, _)| {
                !matches!(sentence, Sentence::Violation(_, Damage::Found(_)))
            });
        }
        told.extend(erasure);
        told
    }

    fn of_erasure(&mut self, run: ObservedRun<'_>) -> Option<(Sentence, Term)> {
        if run.monitor.is_safe() {
            return None;
        }

        let (node, index, term) = entries::erased_commit(run.world, run.witness)?;
        self.erased = Some((index, term));
        self.selector.note_removed_write();

        let line = if run.witness.is_committed(index, term) {
            Line::ErasedCommitted(node, index)
        } else {
            Line::ErasedDeclared(node, index)
        };
        let broken = BrokenAssumption::all(run, false);
        Some((Sentence::Erasure(broken, line), term))
    }

    fn add_to_story(&mut self, told: &Utterance, world: &World) {
        let repeats_action = told.event == self.told_by_row
            && matches!(told.question, None | Some(WhyQuestion::Restart(_)))
            && told.sentence.properties().weight == Weight::Routine;
        if told.sentence.topic() == Some(Topic::Crash) {
            self.story
                .withdraw_count(told.at, told.event == self.told_by_row);
            if !world.servers().iter().any(Server::is_up) {
                self.story.withdraw_survivors(told.at);
            }
        }
        if repeats_action {
            self.story.ask_about_action(told);
        } else if !world.is_trace() {
            self.story.add(told);
        }
    }

    /// `true` if the headline tells something weightier that has happened in the same instant. An action is always
    /// told, and a recorded run may give many events the same time.
    fn outweighs(&self, later: &Utterance, world: &World) -> bool {
        later.at == self.at
            && later.event != self.acted
            && !world.is_trace()
            && self.sentence.properties().weight > later.sentence.properties().weight
    }

    /// Makes this the headline of the world's last event.
    fn tell(&mut self, told: Utterance, run: ObservedRun<'_>) {
        let is_recent = told.at <= self.at + run.world.config().raft.heartbeat;
        let joined = if is_recent {
            told.sentence.joined_with(&self.sentence)
        } else {
            None
        };

        self.deeds = HopDeeds::default();
        self.show(match joined {
            Some(joined) => Utterance::now(joined, told.term, run),
            None => told,
        });
        self.clients_before = run.world.lab_clients().count();
        // The answer about a restart is the same in every run.
        if let Some(question) = &self.question
            && !matches!(question, WhyQuestion::Restart(_))
        {
            self.last_question = Some(HeadlineQuestion {
                sentence: self.sentence.clone(),
                question: question.clone(),
                event: self.event,
                at: self.at,
            });
        }
    }

    fn show(&mut self, utterance: Utterance) {
        self.sentence = Arc::new(utterance.sentence);
        self.question = utterance.question;
        self.event = utterance.event;
        self.at = utterance.at;
        self.term = utterance.term;
    }
}

/// Until a leader has a majority, the headline tells the election. A client's setbacks then only enter the story.
fn interrupts_election(told: &Utterance, world: &World) -> bool {
    told.sentence.properties().is_setback
        && !current_leader(world)
            .is_some_and(|leader| !leader.is_paused() && is_followed(leader, world))
}

/// `true` if one of the lab's clients has timed out, and tries again where that cannot help. Only the story tells that.
fn is_further_attempt(told: &Utterance, run: ObservedRun<'_>) -> bool {
    let world = run.world;
    let request = match told.question {
        Some(WhyQuestion::Search(_, request)) => Some(request),
        // Each attempt makes the leader tell of its newest request again: when the attempt arrives, or at the next heartbeat.
        Some(WhyQuestion::NoCommit(leader)) => {
            let waiting = |is_read| requests::newest_at(world.server(leader)?, is_read, world);
            let is_repeated =
                |&write: &u64| world.operation(write).is_some_and(|write| write.tries > 1);
            match told.sentence {
                Sentence::Line(Line::CannotRead(..)) => waiting(true),
                Sentence::Line(Line::CannotCommit(..) | Line::CannotStore(..)) => {
                    waiting(false).filter(is_repeated)
                }
                _ => question::operation(world),
            }
        }
        _ => None,
    };

    request.is_some_and(|request| {
        let press = last_press(request, run);
        world.trail(request).is_some()
            && press.is_some_and(|press| press.at + world.proxy().timeout <= world.now())
            && Holdup::of(request, world).is_some()
    })
}

fn translated(value: impl Say + Send + Sync + 'static) -> Translated {
    Translated::new(move |lang| value.say(lang))
}

fn names(servers: NodeSet) -> Translated {
    Translated::new(move |lang| list(servers.iter(), lang))
}
