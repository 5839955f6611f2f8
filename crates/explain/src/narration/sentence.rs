//! Everything that the narrator can say. Headlines, *Step*, challenges and the stories of changed rules select from
//! these sentences.

use std::fmt;

use flotilla_raft::NodeSet;
use flotilla_text::i18n::{Lang, paragraph};

use super::properties::Properties;
use super::{BrokenAssumption, RestingHeadline};
use crate::wording::{Damage, EntryFate, Line, ServerGroup, Topic};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Sentence {
    Line(Line),
    /// The assumptions come first, so that a reader does not blame Raft.
    Violation(Vec<BrokenAssumption>, Damage),
    /// A server overwrites a committed entry.
    Erasure(Vec<BrokenAssumption>, Line),
    /// It describes the present, and no event. Only the page says it.
    Rest(RestingHeadline),
}

impl Sentence {
    pub fn say(&self, lang: Lang) -> String {
        match self {
            Self::Line(line) => line.say(lang),
            Self::Violation(broken, damage) => after_assumptions(broken, damage.say(lang), lang),
            Self::Erasure(broken, line) => after_assumptions(broken, line.say(lang), lang),
            Self::Rest(rest) => rest.say(lang),
        }
    }

    pub const fn rest(&self) -> Option<&RestingHeadline> {
        match self {
            Self::Rest(rest) => Some(rest),
            Self::Line(_) | Self::Violation(..) | Self::Erasure(..) => None,
        }
    }

    /// The words for a headline. The line below it names the changed rules.
    pub(super) fn say_as_headline(&self, lang: Lang) -> String {
        let mut shorter = self.clone();
        if let Self::Violation(broken, _) | Self::Erasure(broken, _) = &mut shorter {
            broken.retain(|assumption| !matches!(assumption, BrokenAssumption::ChangedRule(_)));
        }
        shorter.say(lang)
    }

    pub(super) fn properties(&self) -> Properties<'_> {
        match self {
            Self::Line(line) => Properties::of_line(line),
            Self::Violation(_, damage) => Properties::of_violation(damage),
            Self::Erasure(_, line) => Properties::of_erasure(line),
            Self::Rest(_) => Properties::of_rest(),
        }
    }

    /// The command that the sentence names, and the state of its entry.
    pub fn entry(&self) -> Option<(&str, EntryFate)> {
        self.properties().entry
    }

    /// `None` for a sentence that continues what is going on.
    pub fn topic(&self) -> Option<Topic> {
        self.properties().topic
    }

    /// `true` for a result that concerns the whole cluster, such as a new leader or a commit.
    pub fn is_outcome(&self) -> bool {
        self.properties().is_outcome
    }

    /// The number of the request whose outcome the sentence tells.
    pub fn request(&self) -> Option<u64> {
        self.properties().request
    }

    pub const fn is_violation(&self) -> bool {
        match self {
            Self::Violation(..) | Self::Erasure(..) => true,
            Self::Rest(rest) => rest.is_violation(),
            Self::Line(_) => false,
        }
    }

    pub const fn is_win(&self) -> bool {
        matches!(
            self,
            Self::Line(
                Line::Leads(..)
                    | Line::LeadsJoint(..)
                    | Line::LeadsToo(..)
                    | Line::RecordedLeader(..)
            )
        )
    }

    /// `true` if this sentence says all that another one about the same event says.
    pub(super) fn includes(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Line(Line::StepsDownAndOverwrites(..)), Self::Line(Line::StepsDown(..)))
            | (Self::Line(Line::SavedOnce(_)), Self::Line(Line::Saved(..)))
            | (Self::Erasure(..), Self::Line(Line::Removed(..)))
            | (
                Self::Line(
                    Line::CaughtUp(..)
                    | Line::Removed(..)
                    | Line::RemovedWrite(..)
                    | Line::RemovedAndSentAgain(..)
                    | Line::Overwrites(..)
                    | Line::Refilled(..),
                ),
                Self::Line(Line::Repaired(..)),
            )
            | (
                Self::Line(
                    Line::Removed(..)
                    | Line::RemovedWrite(..)
                    | Line::RemovedAndSentAgain(..)
                    | Line::Overwrites(..)
                    | Line::DeletesSpare(..),
                ),
                Self::Line(Line::RepairedByOverwriting(..)),
            )
            | (
                Self::Violation(_, Damage::StaleValue(..) | Damage::StaleNothing(..)),
                Self::Line(
                    Line::GetsValue(..)
                    | Line::GetsNoValue(..)
                    | Line::Reads(..)
                    | Line::ReadsNothing(..),
                ),
            ) => true,
            _ => self == other,
        }
    }

    /// `true` if the two differ at most in their names and numbers.
    pub fn is_like(&self, other: &Self) -> bool {
        use std::mem::discriminant as kind;
        match (self, other) {
            (Self::Line(one), Self::Line(other))
            | (Self::Erasure(_, one), Self::Erasure(_, other)) => kind(one) == kind(other),
            (Self::Violation(_, one), Self::Violation(_, other)) => kind(one) == kind(other),
            _ => false,
        }
    }

    /// One sentence for both, if they say the same of different servers.
    pub fn joined_with(&self, other: &Self) -> Option<Self> {
        let (own, plural) = self.about(NodeSet::EMPTY)?;
        let (others, other_plural) = other.about(NodeSet::EMPTY)?;
        if plural != other_plural || !own.intersection(others).is_empty() {
            return None;
        }

        self.about(own.union(others)).map(|(_, joined)| joined)
    }

    /// The servers that the sentence is about, if it has a plural.
    pub fn servers(&self) -> Option<NodeSet> {
        self.about(NodeSet::EMPTY).map(|(servers, _)| servers)
    }

    /// The sentence's own servers, and its plural with `servers` in their place.
    fn about(&self, servers: NodeSet) -> Option<(NodeSet, Self)> {
        let mut plural = match *self {
            Self::Line(Line::Restarted(server)) => Line::RestartTogether(server.into()).into(),
            Self::Line(Line::CaughtUp(server, index)) => {
                Line::CatchUpTogether(server.into(), index).into()
            }
            Self::Line(Line::Snapshot(server)) => Line::SnapshotTogether(server.into()).into(),
            _ => self.clone(),
        };

        let place = match &mut plural {
            Self::Line(
                Line::Store(ServerGroup(own), count, _)
                | Line::Reject(ServerGroup(own), count, _)
                | Line::Learn(ServerGroup(own), count, _),
            ) => {
                *count = servers.len();
                own
            }
            Self::Line(
                Line::FollowersLearn(own, ..)
                | Line::RestartTogether(own)
                | Line::RejectsWrite(own, ..)
                | Line::Repaired(own, _)
                | Line::RepairedByOverwriting(own, ..)
                | Line::DeletesSpare(own, ..)
                | Line::CatchUpTogether(own, _)
                | Line::Votes(own, ..)
                | Line::RefusesTerm(own, ..)
                | Line::RefusesSecondVote(own, ..)
                | Line::RefusesRival(own, _)
                | Line::RefusesLog(own, _)
                | Line::RefusesVote(own, _)
                | Line::HasLog(own, _)
                | Line::HasEmptyLog(own)
                | Line::Deletes(own, _)
                | Line::RejectsTerm(own, _)
                | Line::RejectsConflict(own, ..)
                | Line::SnapshotTogether(own)
                | Line::Believes(own, _)
                | Line::Applies(own, ..),
            ) => &mut own.0,
            Self::Line(Line::Rebuilds(recovery)) => &mut recovery.0.servers.0,
            _ => return None,
        };
        let own = std::mem::replace(place, servers);
        Some((own, plural))
    }
}

fn after_assumptions(broken: &[BrokenAssumption], damage: String, lang: Lang) -> String {
    let broken = broken.iter().map(|assumption| assumption.say(lang));
    paragraph(broken.chain([damage]), lang)
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::English))
    }
}

impl From<Line> for Sentence {
    fn from(line: Line) -> Self {
        Self::Line(line)
    }
}
