//! The beats of a write or a read for which the narrator has no sentence. Only a playing run tells them.
//!
//! A write has six beats. The narrator tells the request, the new entry and the commit. This module tells the confirmations,
//! the reply to the client, and the heartbeat that carries the commit.

use flotilla_explain::narration::{Narration, Sentence};
use flotilla_explain::wording::{EntryFate, Line, short_form};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, MessageKind, NodeId, Term};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{Leg, LegEnd, LegLoad, OperationAnswer, World};
use flotilla_text::i18n::{Translated, catalogue, paragraph};

use super::deciding_flights::DecidingTrip;
use super::rewording::with_sentence;
use crate::session::counters::{self, ToldCounter};
use crate::session::view::{Counted, Counter};

catalogue! {
    /// Headlines that stand for about two seconds. Keep them short.
    enum BeatWords {
        /// `write` is a key and its value, such as "x=1", here and below.
        Confirm(write: String): "Followers confirm their copies of {write}.";
        TellsSaved(server: NodeId, write: String): "{server} tells the client that {write} is saved.";
        ProxyTellsSaved(server: NodeId, write: String): "{server} tells the proxy that {write} is saved, and the proxy tells the client.";
        CarriesCommit(write: String): "The next heartbeat carries the commit of {write}.";
        Replies(server: NodeId): "{server} sends its reply to the client.";
        AsksLeader(server: NodeId, leader: NodeId): "{server} may be behind, so it asks the leader, {leader}.";
        ChecksLead(leader: NodeId): "{leader} first checks that it still leads: it sends heartbeats.";
        ConfirmLead(leader: NodeId): "Followers confirm that {leader} leads.";
        NamesIndex(leader: NodeId, server: NodeId): "{leader} is confirmed, and tells {server} which entries to apply.";
        AnswersConfirmed(server: NodeId): "{server} is confirmed as leader, so it answers the read.";
        Answers(server: NodeId): "{server} answers the read from its own store.";
        /// It follows a sentence about the followers' replies.
        Counts(leader: NodeId, counted: usize, voters: usize): "{leader} counts {counted} of {voters}.";
    }
}

/// The client's command that a headline names.
#[derive(Clone)]
pub(super) struct NamedEntry {
    command: String,
    term: Term,
}

impl NamedEntry {
    fn of(narration: &Narration) -> Option<Self> {
        let (command, _) = narration.sentence.entry()?;
        Some(Self {
            command: command.to_owned(),
            term: narration.term,
        })
    }
}

/// The event to which the messages of a request lead.
pub(super) enum RequestGoal {
    Commit(NamedEntry, LogIndex),
    FollowersLearn(NamedEntry),
    /// A server answers a read. It has the replies that have confirmed the leader, if the read needed them.
    Read(ToldCounter),
}

impl RequestGoal {
    /// The goal that the run has reached in its last event. Under a violation, a request tells only its harm.
    pub fn reached(run: &Run, confirmed_read: ToldCounter) -> Option<Self> {
        let world = run.world();
        let narration = run.narration();
        if !run.monitor().is_safe() || world.is_hectic() {
            return None;
        }

        let has_sentence = narration.event == world.events();
        if has_sentence && let Some((_, EntryFate::Committed)) = narration.sentence.entry() {
            let entry = NamedEntry::of(narration)?;
            return match counters::of_commit(world).map(|(_, counter)| counter.of) {
                Some(Counted::Copies(index)) => Some(Self::Commit(entry, index)),
                _ => Some(Self::FollowersLearn(entry)),
            };
        }

        let record = world.operation(departed_result(world)?.operation)?;
        let is_read = record.operation.is_read();
        is_read.then_some(Self::Read(confirmed_read))
    }

    /// A read at a follower takes two round trips.
    pub const fn trips(&self) -> usize {
        match self {
            Self::Read(_) => 4,
            Self::Commit(..) | Self::FollowersLearn(_) => 2,
        }
    }

    /// The beat that begins when this deciding message leaves.
    pub fn beat_of(&self, trip: &DecidingTrip) -> Option<RequestBeat> {
        let (LegEnd::Node(from), LegEnd::Node(to)) = (trip.from, trip.to) else {
            return None;
        };

        Some(match (self, trip.kind?) {
            (Self::Commit(entry, index), MessageKind::AppendEntriesReply) => RequestBeat {
                count: BeatCount::Copies(to, *index),
                entry: Some((entry.clone(), EntryFate::Stored)),
                ..RequestBeat::of(BeatWords::Confirm(entry.command.clone()))
            },
            (Self::FollowersLearn(entry), _) if trip.is_heartbeat => RequestBeat {
                entry: Some((entry.clone(), EntryFate::Committed)),
                ..RequestBeat::of(BeatWords::CarriesCommit(entry.command.clone()))
            },
            (Self::Read(_), MessageKind::ReadIndex) => {
                RequestBeat::of(BeatWords::AsksLeader(from, to))
            }
            (Self::Read(Some(_)), _) if trip.is_heartbeat => {
                RequestBeat::of(BeatWords::ChecksLead(from))
            }
            (Self::Read(Some(_)), MessageKind::AppendEntriesReply) => RequestBeat {
                count: BeatCount::Replies(to),
                ..RequestBeat::of(BeatWords::ConfirmLead(to))
            },
            (&Self::Read(confirmed @ Some(_)), MessageKind::ReadIndexReply) => RequestBeat {
                count: BeatCount::Stopped(confirmed),
                ..RequestBeat::of(BeatWords::NamesIndex(from, to))
            },
            _ => return None,
        })
    }

    /// The beat of the result that has left for its client in the last event.
    pub fn reply(&self, run: &Run) -> Option<RequestBeat> {
        let world = run.world();
        let leg = departed_result(world)?;
        let server = leg.server()?;
        let operation = &world.operation(leg.operation)?.operation;
        let is_saved = |entry: &NamedEntry| {
            let LegLoad::Answer { answer, .. } = &leg.load else {
                return false;
            };
            *answer == OperationAnswer::Response(Response::Done)
                && matches!(operation, Operation::Put { .. })
                && short_form(operation) == entry.command
        };

        let trail = world.trail(leg.operation);
        let has_proxy =
            leg.to == LegEnd::Proxy || trail.is_some_and(|trail| world.has_proxy(trail.beside));

        let (beat, counter) = match self {
            Self::FollowersLearn(_) => return None,
            Self::Commit(entry, _) if is_saved(entry) => {
                let words = if has_proxy {
                    BeatWords::ProxyTellsSaved(server, entry.command.clone())
                } else {
                    BeatWords::TellsSaved(server, entry.command.clone())
                };
                let beat = RequestBeat {
                    entry: Some((entry.clone(), EntryFate::Committed)),
                    ..RequestBeat::of(words)
                };
                (beat, counters::of_commit(world))
            }
            Self::Commit(..) => (
                RequestBeat::of(BeatWords::Replies(server)),
                counters::of_commit(world),
            ),
            &Self::Read(confirmed @ Some((leader, _))) if leader == server => (
                RequestBeat::of(BeatWords::AnswersConfirmed(server)),
                confirmed,
            ),
            Self::Read(_) => (RequestBeat::of(BeatWords::Answers(server)), None),
        };
        Some(RequestBeat {
            count: BeatCount::Stopped(counter),
            ..beat
        })
    }
}

/// The last result that a server has sent to a client in the last event.
pub(super) fn departed_result(world: &World) -> Option<&Leg> {
    let mut legs = world.departed_legs();
    legs.find(|leg| leg.has_result() && leg.server().is_some())
}

/// `true` for the narrator's sentences about a write or a read that goes well.
pub(super) const fn is_usual_step(sentence: &Sentence) -> bool {
    matches!(
        sentence,
        Sentence::Line(
            Line::Writes(..)
                | Line::RequestsWrite(_)
                | Line::StartsRead(..)
                | Line::RequestsRead(_)
                | Line::Asks(..)
                | Line::Requests(_)
                | Line::Appends(..)
                | Line::Committed(..)
                | Line::FollowersLearn(..)
                | Line::Beat(_)
                | Line::BeatOfStored(..)
                | Line::BeatOfCommitted(..)
        )
    )
}

/// The count that a leader shows during a beat.
#[derive(Clone, Copy)]
pub(super) enum BeatCount {
    /// It stays as it was when the count decided. With `None`, each server shows its present count.
    Stopped(ToldCounter),
    Copies(NodeId, LogIndex),
    Replies(NodeId),
}

impl BeatCount {
    pub fn counter(self, world: &World) -> ToldCounter {
        match self {
            Self::Stopped(counter) => counter,
            Self::Copies(leader, index) => {
                Some((leader, counters::of_entry(world.server(leader)?, index)?))
            }
            Self::Replies(leader) => {
                Some((leader, counters::of_read(world.server(leader)?, world)?))
            }
        }
    }
}

#[derive(Clone)]
pub(super) struct RequestBeat {
    words: BeatWords,
    entry: Option<(NamedEntry, EntryFate)>,
    pub count: BeatCount,
}

impl RequestBeat {
    const fn of(words: BeatWords) -> Self {
        Self {
            words,
            entry: None,
            count: BeatCount::Stopped(None),
        }
    }

    /// The wait for a heartbeat has nothing to show.
    pub const fn awaits_heartbeat(&self) -> bool {
        matches!(self.words, BeatWords::CarriesCommit(_))
    }

    /// Gives the narrator's headline the words of this beat. *Why?* keeps the narrator's question.
    pub fn headline(&self, narration: Narration, counter: ToldCounter) -> Narration {
        let words = self.words.clone();
        let count = counter.and_then(|(leader, counter)| count_words(leader, counter));
        let words = Translated::new(move |lang| {
            let sentences = [&words].into_iter().chain(&count);
            paragraph(sentences.map(|words| words.say(lang)), lang)
        });

        let entry = self.entry.as_ref();
        let line = match entry {
            Some((entry, EntryFate::Committed)) => {
                Line::BeatOfCommitted(words, entry.command.clone())
            }
            Some((entry, _)) => Line::BeatOfStored(words, entry.command.clone()),
            None => Line::Beat(words),
        };
        let mut headline = with_sentence(narration, line.into());
        headline.term = entry.map_or(Term::ZERO, |(entry, _)| entry.term);
        headline
    }
}

/// `None` once the count has stopped, and for the two counts of a joint configuration.
fn count_words(leader: NodeId, counter: Counter) -> Option<BeatWords> {
    let (counted, voters) = counter.quorums.shares().next()?;
    (!counter.is_complete && !counter.quorums.is_joint())
        .then_some(BeatWords::Counts(leader, counted, voters))
}
