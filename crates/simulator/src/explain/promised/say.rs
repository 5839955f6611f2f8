//! Lets other people's programs say each released part of an explanation on its own.

use std::fmt;

use flotilla_raft::{NoLease, RequestWait, VoteRefusal};
use flotilla_text::i18n::Lang;

use super::why::{
    ChangeWait, Commit, Contender, EntryStatus, EntryWhy, Explanation, FollowerFacts,
    FollowerTimer, LeaderFacts, LeaderWhy, MessageForecast, MessageWhy, MissingCopies, NodeWhy,
    OperationWhy, Outdated, Removal, Say, TrueOutcome, UnknownReason, Unrest, VoteForecast,
    VoteWhy, Why,
};
use crate::explain::answer::Description;
use crate::explain::wording::Reason;
use crate::sim::DeclinedHint;

impl Why {
    /// The explanation as a short paragraph in `lang`.
    pub fn sentence(&self, lang: Lang) -> String {
        Reason::say_all(&Description::of(self, None), lang)
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Lang::English))
    }
}

macro_rules! say_by_description {
    ($($part:ty),+) => {$(
        impl Say for $part {
            fn say(&self, lang: Lang) -> String {
                Reason::say_all(&Description::of(self, None), lang)
            }
        }
    )+};
}

say_by_description!(
    Explanation,
    NodeWhy,
    LeaderFacts,
    ChangeWait,
    FollowerFacts,
    FollowerTimer,
    Outdated
);
say_by_description!(
    LeaderWhy,
    Contender,
    VoteForecast,
    VoteWhy,
    VoteRefusal,
    Unrest,
    [Unrest]
);
say_by_description!(EntryWhy, EntryStatus, MissingCopies, Commit, Removal);
say_by_description!(
    OperationWhy,
    RequestWait,
    NoLease,
    DeclinedHint,
    UnknownReason,
    TrueOutcome
);
say_by_description!(MessageWhy, MessageForecast);
