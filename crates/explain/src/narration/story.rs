//! The story of a run: its actions and its sentences in one list. The story is a part of the run, so a moment has the
//! same rows however the playhead came there.

use std::collections::VecDeque;
use std::sync::Arc;

use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::sim::{Happening, OperationStep, World};
use flotilla_text::i18n::{Lang, catalogue};

use super::{Sentence, Utterance, WhyQuestion};
use crate::wording::{ClientDeed, EntryFate, Line, Rounded};

/// Beyond this number, new rows push out the oldest.
const ROWS_MAX: usize = 300;
/// A sentence joins only one of so many rows before it.
const LOOK_BACK: usize = 16;
/// Servers that do the same within this time share a row.
const TOGETHER: Span = Span::from_millis(100);

/// Clones share their rows.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct RunStory {
    rows: Arc<VecDeque<Arc<StoryRow>>>,
    /// The number of the newest row.
    newest: u64,
    is_shortened: bool,
    keeps_all: bool,
    /// The number of the row that counts the load's operations. An action or a new leader ends it.
    load: Option<u64>,
    /// The number of the row that says why election follows election, while that goes on.
    election_loop: Option<u64>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryRow {
    /// Later rows have higher numbers.
    pub number: u64,
    pub event: u64,
    pub at: Time,
    pub content: RowContent,
    pub question: Option<WhyQuestion>,
    pub sequel: Option<Sequel>,
    /// Present if the row's step acts at one of the lab's clients.
    pub deed: Option<ClientDeed>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(clippy::large_enum_variant, reason = "most of them are sentences")]
pub enum RowContent {
    /// The step with this index in the script.
    Action(usize),
    Sentence(Sentence),
    /// The load's clients have completed so many operations.
    Load {
        operations: u64,
        until: Time,
    },
}

/// Later events that have no row of their own.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(clippy::large_enum_variant, reason = "most of them are sentences")]
pub enum Sequel {
    /// The reply to the request that the row is about.
    Reply(Sentence),
    /// Further attempts have begun, the last one at this time.
    Timeouts(Time),
    /// Further elections have failed in the same way, the last one at this time.
    Failures(Time),
}

catalogue! {
    pub(crate) RowTexts {
        load(count: u64, time: &str):
            "Under load, the clients complete {count} operation until {time}."
            | "Under load, the clients complete {count} operations until {time}." for count;
        timeouts(time: &str): "More attempts at an election follow until {time}.";
        failures(time: &str): "More attempts fail in the same way until {time}.";
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ElectionStage {
    Candidacy,
    /// A further candidate in the same term.
    Rival,
    AfterPreVote,
    Failure,
}

impl RunStory {
    /// The oldest comes first.
    pub fn rows(&self) -> impl DoubleEndedIterator<Item = &Arc<StoryRow>> + ExactSizeIterator {
        self.rows.iter()
    }

    /// `true` if earlier rows are left out.
    pub const fn is_shortened(&self) -> bool {
        self.is_shortened
    }

    pub(crate) const fn keep_all(&mut self) {
        self.keeps_all = true;
    }

    /// A step has one row, however many events it makes.
    pub(super) fn add_action(&mut self, step: usize, world: &World) {
        let last_step = self
            .rows()
            .rev()
            .take_while(|row| row.at == world.now())
            .find_map(|row| row.step());
        if last_step != Some(step) {
            self.load = None;
            self.push(RowContent::Action(step), None, world.events(), world.now());
            self.row_mut(self.rows.len() - 1).deed = ClientDeed::of_event(world);
        }
    }

    /// Elections get rows of their own again.
    pub(super) const fn end_election_loop(&mut self) {
        self.election_loop = None;
    }

    /// The row of an action takes over the question of the sentence that only repeats it.
    pub(super) fn ask_about_action(&mut self, repetition: &Utterance) {
        let action = self
            .recent()
            .find(|(_, row)| row.event == repetition.event && row.step().is_some());
        if let Some(index) = action.map(|(index, _)| index)
            && repetition.question.is_some()
        {
            self.row_mut(index).question = repetition.question.clone();
        }
    }

    /// Counts the operations that the load's clients have completed in the world's last event.
    pub(super) fn count_load(&mut self, world: &World) {
        for happening in world.happenings() {
            if let Happening::Operation {
                number,
                step: OperationStep::Ok,
            } = *happening
                && world.requests().all(|request| request != number)
            {
                self.count_operation(world);
            }
        }
    }

    fn count_operation(&mut self, world: &World) {
        let open = self.recent().find(|(_, row)| Some(row.number) == self.load);
        if let Some(index) = open.map(|(index, _)| index)
            && let RowContent::Load { operations, until } = &mut self.row_mut(index).content
        {
            *operations += 1;
            *until = world.now();
            return;
        }

        let content = RowContent::Load {
            operations: 1,
            until: world.now(),
        };
        self.push(content, None, world.events(), world.now());
        self.load = Some(self.newest);
    }

    /// Adds a sentence, unless an earlier row can tell it.
    pub(super) fn add(&mut self, utterance: &Utterance) {
        let Utterance { sentence, at, .. } = utterance;
        if sentence.is_win() {
            self.load = None;
        }
        self.remove_append_of(sentence);

        let is_told = match election_stage(sentence) {
            Some(stage) => {
                self.fold_into_election_loop(*at) || self.fold_election(stage, sentence, *at)
            }
            None if is_told_once(sentence) => self
                .recent()
                .any(|(_, row)| row.sentence() == Some(sentence)),
            None if matches!(utterance.question, Some(WhyQuestion::StepDown(_))) => {
                self.fold_idle_reign()
            }
            None => self.fold_reply(sentence) || self.tells_wait(utterance),
        };
        if is_told {
            return;
        }

        let sentence = self.take_joined(sentence, *at).unwrap_or(sentence.clone());
        let question = utterance.question.clone();
        self.push(
            RowContent::Sentence(sentence),
            question,
            utterance.event,
            *at,
        );
        if utterance.question == Some(WhyQuestion::ElectionLoop) {
            self.election_loop = Some(self.newest);
        }
    }

    /// The row with the cause of an election loop stands for all further timeouts and defeats.
    fn fold_into_election_loop(&mut self, at: Time) -> bool {
        let row = self.election_loop.and_then(|number| {
            self.rows
                .binary_search_by_key(&number, |row| row.number)
                .ok()
        });
        if let Some(index) = row.filter(|&index| self.rows[index].at < at) {
            self.row_mut(index).sequel = Some(Sequel::Timeouts(at));
        }
        row.is_some()
    }

    /// It also stands for a leader that falls with nothing to tell since its win.
    fn fold_idle_reign(&mut self) -> bool {
        let is_idle = self.election_loop.is_some()
            && self.trailing(|row| row.sentence().is_some_and(Sentence::is_win)) > 0;
        if is_idle {
            self.remove_last(1);
        }
        is_idle
    }

    /// A step can crash several servers, and only the count after the last one holds. `is_named` is `true` if the step's
    /// row names the servers.
    pub(super) fn withdraw_count(&mut self, at: Time, is_named: bool) {
        let counted = self
            .recent()
            .take_while(|(_, row)| row.at == at && row.step().is_none())
            .find_map(|(index, row)| match *row.sentence()? {
                Sentence::Line(
                    Line::Crashed(server, ..)
                    | Line::CrashedTooMany(server, ..)
                    | Line::EnoughWork(server, _)
                    | Line::TooFewWork(server, ..)
                    | Line::CrashLeavesVoters(server, ..),
                ) => Some((index, server)),
                _ => None,
            });
        let Some((index, server)) = counted else {
            return;
        };

        if is_named {
            Arc::make_mut(&mut self.rows).remove(index);
        } else {
            let row = self.row_mut(index);
            row.content = RowContent::Sentence(Line::CrashedPlain(server).into());
            row.question = None;
        }
    }

    /// If all servers crash at once, none is left to notice the crash of the leader.
    pub(super) fn withdraw_survivors(&mut self, at: Time) {
        let told = self
            .recent()
            .take_while(|(_, row)| row.at == at)
            .find_map(|(index, row)| match *row.sentence()? {
                Sentence::Line(Line::LeaderCrashed(server)) => Some((index, server)),
                _ => None,
            });
        if let Some((index, server)) = told {
            self.row_mut(index).content = RowContent::Sentence(Line::CrashedPlain(server).into());
        }
    }

    /// The commit of a write takes the place of the row that tells its append.
    fn remove_append_of(&mut self, sentence: &Sentence) {
        let Some(write) = committed_write(sentence).or(sentence.properties().saved_write) else {
            return;
        };

        let append = self.recent().find(|(_, row)| {
            matches!(row.sentence(), Some(Sentence::Line(Line::Appends(_, what))) if what == write)
        });
        if let Some(index) = append.map(|(index, _)| index) {
            Arc::make_mut(&mut self.rows).remove(index);
        }
    }

    /// Adds a reply to the row that tells the request's commit or refusal, if only other writes came between them.
    fn fold_reply(&mut self, reply: &Sentence) -> bool {
        let Some(request) = reply.request() else {
            return false;
        };

        let mut found = None;
        for (index, row) in self.recent() {
            let Some(sentence) = row.sentence() else {
                break;
            };

            let is_commit = committed_write(sentence)
                .is_some_and(|write| reply.properties().saved_write == Some(write));
            let is_refusal = matches!(reply, Sentence::Line(Line::Fails(..)))
                && matches!(row.question, Some(WhyQuestion::Unserved(_, refused)) if refused == request);
            if (is_commit || is_refusal) && row.sequel.is_none() {
                found = Some(index);
            } else if sentence.entry().is_none() && sentence.request().is_none() {
                break;
            }
        }

        if let Some(index) = found {
            self.row_mut(index).sequel = Some(Sequel::Reply(reply.clone()));
        }
        found.is_some()
    }

    /// `true` if a row says in the same words that a leader or a request has to wait. The headline says so again after an
    /// election elsewhere, and after each attempt. An action makes it news again, unless the same write still waits.
    fn tells_wait(&self, utterance: &Utterance) -> bool {
        let Utterance {
            sentence,
            question,
            at,
            ..
        } = utterance;
        let is_wait = matches!(
            question,
            Some(WhyQuestion::NoCommit(_) | WhyQuestion::Unserved(..))
        ) && sentence.request().is_none();
        let names_write = matches!(
            sentence,
            Sentence::Line(
                Line::CannotCommit(..)
                    | Line::CannotStore(..)
                    | Line::HandsOver(..)
                    | Line::StillWaits(..)
                    | Line::HoldsBack(..)
                    | Line::LacksDisksAndReplies(..)
            )
        );

        let mut rows = self
            .recent()
            .take_while(|(_, row)| row.step().is_none() || names_write && row.at < *at);
        is_wait
            && rows.any(|(_, row)| row.sentence() == Some(sentence) && row.question == *question)
    }

    /// Shortens the rows of the elections since the last other event. Returns `true` if they now tell the sentence.
    fn fold_election(&mut self, stage: ElectionStage, sentence: &Sentence, at: Time) -> bool {
        use ElectionStage::{AfterPreVote, Candidacy, Failure, Rival};

        match stage {
            Candidacy => {
                let timeouts = self.trailing(|row| matches!(row.stage(), Some(Candidacy | Rival)));
                // Servers that time out at once make one attempt.
                if timeouts > 1
                    && self.rows[self.rows.len() - timeouts].at < self.rows[self.rows.len() - 1].at
                {
                    let until = self.rows[self.rows.len() - 1].at;
                    self.remove_last(timeouts - 1);
                    self.row_mut(self.rows.len() - 1).sequel = Some(Sequel::Timeouts(until));
                }
                false
            }
            AfterPreVote => false,
            Rival => {
                self.remove_last(
                    self.trailing(|row| row.stage() == Some(Rival) && row.sequel.is_none()),
                );
                false
            }
            Failure => self.fold_failure(sentence, at),
        }
    }

    /// A failure that repeats an earlier one takes the place of its timeouts, and so does one that names all candidates.
    fn fold_failure(&mut self, failure: &Sentence, at: Time) -> bool {
        let candidate = loser(failure);
        let is_split = matches!(failure, Sentence::Line(Line::SplitVote(..)));
        let timeouts = self.trailing(|row| {
            let is_timeout = row
                .stage()
                .is_some_and(|stage| stage != ElectionStage::Failure);
            let belongs = match candidate {
                Some(server) => row.question == Some(WhyQuestion::Election(server)),
                None if is_late_election(failure) => {
                    matches!(row.sentence(), Some(Sentence::Line(Line::AsksFirst(_))))
                }
                None => true,
            };
            is_timeout && belongs && row.sequel.is_none()
        });

        let alike = self.earlier_failure(failure, timeouts);
        if alike.is_some() || is_split {
            self.remove_last(timeouts);
        }
        let Some(index) = alike else {
            return false;
        };

        if is_late_election(failure) {
            // This attempt has only begun, and an action may yet save it.
            self.row_mut(index).sequel = Some(Sequel::Timeouts(at));
        } else if timeouts > 0 || is_split {
            // Without a timeout, a further voter has refused in the same election.
            self.row_mut(index).sequel = Some(Sequel::Failures(at));
        }
        true
    }

    /// The row before the last `timeouts` that tells such a failure of the same candidate, if only other failures have
    /// come since.
    fn earlier_failure(&self, failure: &Sentence, timeouts: usize) -> Option<usize> {
        // A refused PreVote changes nothing, so it is told once for each leader.
        let is_harmless = matches!(
            failure,
            Sentence::Line(Line::LosesPreVote(..) | Line::HearsLeaderAgain(..))
        );
        let candidate = loser(failure);

        for (index, row) in self.recent().skip(timeouts) {
            if let Some(told) = row.sentence()
                && loser(told) == candidate
                && late_candidate(told) == late_candidate(failure)
                && (told.is_like(failure) || candidate.is_some() && timeouts == 0)
            {
                return Some(index);
            }

            let is_own_attempt =
                candidate.is_some_and(|server| row.question == Some(WhyQuestion::Election(server)));
            let may_pass = match row.stage() {
                Some(ElectionStage::Failure) => true,
                Some(_) => candidate.is_some() && !(is_own_attempt && timeouts == 0),
                None => is_harmless && !row.sentence().is_some_and(Sentence::is_win),
            };
            if !may_pass {
                break;
            }
        }
        None
    }

    /// Removes the last row if it says the same of other servers, and returns the sentence for all of them.
    fn take_joined(&mut self, sentence: &Sentence, at: Time) -> Option<Sentence> {
        let last = self.rows.back().filter(|row| at <= row.at + TOGETHER)?;
        let joined = sentence.joined_with(last.sentence()?)?;
        self.remove_last(1);
        Some(joined)
    }

    /// The last rows with their indices, the newest first.
    fn recent(&self) -> impl Iterator<Item = (usize, &Arc<StoryRow>)> {
        self.rows.iter().enumerate().rev().take(LOOK_BACK)
    }

    /// The number of such rows at the end.
    fn trailing(&self, is_such: impl Fn(&StoryRow) -> bool) -> usize {
        self.recent().take_while(|(_, row)| is_such(row)).count()
    }

    fn row_mut(&mut self, index: usize) -> &mut StoryRow {
        Arc::make_mut(&mut Arc::make_mut(&mut self.rows)[index])
    }

    fn remove_last(&mut self, count: usize) {
        let rows = Arc::make_mut(&mut self.rows);
        rows.truncate(rows.len() - count);
    }

    fn push(&mut self, content: RowContent, question: Option<WhyQuestion>, event: u64, at: Time) {
        let rows = Arc::make_mut(&mut self.rows);
        if rows.len() == ROWS_MAX && !self.keeps_all {
            rows.pop_front();
            self.is_shortened = true;
        }

        self.newest += 1;
        rows.push_back(Arc::new(StoryRow {
            number: self.newest,
            event,
            at,
            content,
            question,
            sequel: None,
            deed: None,
        }));
    }
}

impl StoryRow {
    pub const fn sentence(&self) -> Option<&Sentence> {
        match &self.content {
            RowContent::Sentence(sentence) => Some(sentence),
            RowContent::Action(_) | RowContent::Load { .. } => None,
        }
    }

    /// The index of its step in the script.
    pub const fn step(&self) -> Option<usize> {
        match self.content {
            RowContent::Action(step) => Some(step),
            RowContent::Sentence(_) | RowContent::Load { .. } => None,
        }
    }

    fn stage(&self) -> Option<ElectionStage> {
        election_stage(self.sentence()?)
    }
}

impl Sequel {
    pub(crate) fn say(&self, lang: Lang) -> String {
        match self {
            Self::Reply(reply) => reply.say(lang),
            Self::Timeouts(until) => RowTexts::new(lang).timeouts(&until.rounded_in(lang)),
            Self::Failures(until) => RowTexts::new(lang).failures(&until.rounded_in(lang)),
        }
    }
}

const fn election_stage(sentence: &Sentence) -> Option<ElectionStage> {
    Some(match sentence {
        Sentence::Line(Line::Campaigns(..) | Line::CampaignsNext(..) | Line::AsksFirst(_)) => {
            ElectionStage::Candidacy
        }
        Sentence::Line(Line::CampaignsToo(..) | Line::CampaignTogether(..)) => ElectionStage::Rival,
        Sentence::Line(Line::WinsPreVote(..)) => ElectionStage::AfterPreVote,
        Sentence::Line(Line::SplitVote(..) | Line::NobodyCanWin(_)) => ElectionStage::Failure,
        _ if loser(sentence).is_some() || is_late_election(sentence) => ElectionStage::Failure,
        _ => return None,
    })
}

const fn is_told_once(sentence: &Sentence) -> bool {
    matches!(
        sentence,
        Sentence::Line(
            Line::CampaignsOutside(_) | Line::CommittedUnnoticed(_) | Line::OnQuorumUnnoticed(_)
        )
    )
}

const fn is_late_election(sentence: &Sentence) -> bool {
    late_candidate(sentence).is_some()
}

/// The candidate whose votes, by this sentence, cannot arrive in time.
const fn late_candidate(sentence: &Sentence) -> Option<NodeId> {
    match *sentence {
        Sentence::Line(
            Line::OwnDiskDelaysVotes(server, _)
            | Line::DisksDelayVotes(server, _)
            | Line::CampaignsBehind(server, ..)
            | Line::LinksDelayVotes(server, _),
        ) => Some(server),
        _ => None,
    }
}

/// The candidate whose defeat the sentence tells.
const fn loser(sentence: &Sentence) -> Option<NodeId> {
    match *sentence {
        Sentence::Line(
            Line::Defeated(server, ..)
            | Line::LosesPreVote(server, ..)
            | Line::LosesForWrite(server, ..)
            | Line::LosesForLog(server, ..)
            | Line::Loses(server, ..)
            | Line::LosesToLeader(server, ..)
            | Line::Outrun(server, ..)
            | Line::HearsLeaderAgain(server, _),
        ) => Some(server),
        _ => None,
    }
}

/// The command that a leader commits in this sentence.
fn committed_write(sentence: &Sentence) -> Option<&str> {
    let (command, fate) = sentence.entry()?;
    let is_followers = matches!(sentence, Sentence::Line(Line::FollowersLearn(..)));
    (fate == EntryFate::Committed && !is_followers).then_some(command)
}
