//! The paths and names of released versions, so that programs written against them still compile.
//!
//! Each module offers a module of today under its released path, with the released names of its items. No code in this
//! repository uses the hidden ones.

#[doc(hidden)]
pub use flotilla_lab::{
    batch::experiment,
    i18n as catalogue,
    sim::{kv, obstacle},
    util::recent_vec,
};

/// The consensus core.
pub mod raft {
    #[doc(hidden)]
    pub use flotilla_lab::util::recent_vec::{RecentVec, RecentVec as Latest};
    pub use flotilla_raft::*;
    #[doc(hidden)]
    pub use flotilla_raft::{
        ReplacedLog as Replaced, SharedVec as Chunks, WaitingCounts as Waiting,
    };
}

/// Safety, liveness and linearizability.
pub mod check {
    pub use flotilla_lab::check::*;
    #[doc(hidden)]
    pub use flotilla_lab::check::{
        Contradiction as Misfit, Guarantee as Falls, LivenessExemption as Unhealthy,
        broken_guarantee as falls,
    };
}

/// The simulator of a cluster.
pub mod sim {
    pub use flotilla_lab::sim::*;
    #[doc(hidden)]
    pub use flotilla_lab::sim::{
        Activity as Course, ArmedTimer as Armed, Coverage as Sight, DeclineReason as Decline,
        DeclinedHint as Declined, MessageSummary as Says, NetworkConditions as NetworkHash,
        NodeEvent as Seen, OperationAnswer as Answer, OperationFailure as Failure,
        OutcomeCounts as Tally,
    };
}

/// Scenario files, their runner and its report.
pub mod scenario {
    pub use flotilla_lab::scenario::*;
    #[doc(hidden)]
    pub use {
        crate::words::narration::{Line, Narration},
        crate::{experiment, export, hunt, trace},
        flotilla_lab::scenario::{
            ByNode as PerNode, ExpectedFact as Item, NodeWord as Who,
            first_violation_time as first_fall,
        },
        flotilla_lab::sim::Host,
    };

    /// The cards of a lesson.
    pub mod lesson {
        pub use flotilla_lab::scenario::lesson::*;
        #[doc(hidden)]
        pub use flotilla_lab::{
            course::*,
            course::{
                COURSE_WITH_REPLACED as COURSE, CourseLesson as Volume, OpenCard as Open,
                RecapPoint as Point, SettledQuestion as Settled, Similarity as Likeness,
                lesson_about as about, reseed as deal, similarity as likeness,
            },
            scenario::lesson::{AllowedVerbs as May, Placeholders as Names},
        };

        #[deprecated(note = "a recap has a point for each lesson; this is the least number")]
        #[doc(hidden)]
        pub const POINTS: usize = 6;
    }

    /// The settings of a scenario file.
    pub mod settings {
        pub use flotilla_lab::scenario::settings::*;
        #[doc(hidden)]
        pub use flotilla_lab::scenario::settings::{SettingGroup as Group, SettingKind as Kind};
    }

    #[doc(hidden)]
    pub mod words {
        pub use crate::words::*;

        pub fn act(verb: &super::Verb) -> String {
            verb.to_string()
        }
    }
}

/// Any moment of a run, and its branches.
pub mod timeline {
    pub use flotilla_lab::timeline::*;
    #[doc(hidden)]
    pub use flotilla_lab::timeline::{
        Divergence as Parting, DivergenceSearch as PartingSearch,
        DivergenceStatus as PartingStatus, DivergenceStatus as Parted, EventFilter as Wanted,
        ForkPoint as Begin, JourneyProgress as Progress, MarkKind as Kind, MarkKinds as Kinds,
        PlayOutcome as Played, SearchTarget as Sought, TakenStep as Done,
    };

    #[doc(hidden)]
    pub mod share {
        pub use flotilla_lab::share::{SharedRun as Shared, *};
    }

    /// The data of a space-time diagram.
    pub mod spacetime {
        pub use flotilla_lab::timeline::spacetime::*;
        #[doc(hidden)]
        pub use flotilla_lab::timeline::spacetime::{
            DiagramContent as Cargo, DiagramLine as Line, DiagramPoint as Point, LineEnd as End,
        };
    }
}

/// Logs of real clusters.
pub mod trace {
    pub use flotilla_lab::trace::*;
    #[doc(hidden)]
    pub use flotilla_lab::trace::{
        LocatedViolation as Breach, MissingData as Need, are_one_cluster as are_parts,
    };
}

#[doc(hidden)]
pub mod hunt {
    pub use flotilla_lab::batch::hunt::{FoundViolation as Find, *};
}

#[doc(hidden)]
pub mod inspect {
    pub use flotilla_lab::timeline::inspect::{
        EntryHistory as Way, EventTime as Stop, FieldChange as Change, FieldGroup as Group,
        FieldValue as Value, GroupName as Name, MessageFate as Fate, MessageHistory as Past,
        MissingMessage as Missing, *,
    };
}

#[doc(hidden)]
pub mod measure {
    pub use flotilla_lab::metrics::{
        BinnedMetrics as Plot, FigureBox as Part, FigureLine as Line, LastBin as Last,
        LineResult as Side, Metric as Measure, metrics_csv as course_csv, *,
    };
}

#[doc(hidden)]
pub mod why {
    pub use flotilla_lab::explain::why::{
        EntryStatus as EntryState, Explanation as Answer, FailedElections as Late,
        FollowerFacts as Follows, FollowerTimer as Waits, LeaderFacts as Leads,
        MessageForecast as Fate, MissingCopies as Missing, OperationEntry as Taken,
        OperationHistory as Past, OperationWait as Waiting, QuorumSize as Needs,
        RoleChange as Turn, ServerGroup as Group, TrueOutcome as Settled, UnknownReason as Unknown,
        UnnoticedChange as Unnoticed, VoteForecast as Ballot, WonElection as Election, *,
    };
    use flotilla_lab::i18n::{Lang, say};

    /// Says what a server does by a rule, to go on after the server's name.
    ///
    /// ```
    /// use flotilla::{catalogue::Lang, raft::Rule, raft::Term, why::rule_sentence};
    ///
    /// let said = rule_sentence(&Rule::BecomeLeader { term: Term(2) }, Lang::English);
    /// assert_eq!(said, "becomes leader of term 2 (§5.2)");
    /// ```
    pub fn rule_sentence(rule: &flotilla_raft::Rule, lang: Lang) -> String {
        let sentence = flotilla_lab::explain::why::rule_sentence(rule, lang);
        let predicate = sentence.trim_start_matches(&say!(lang, "The server"));
        predicate.trim().trim_end_matches(['.', '。']).to_owned()
    }
}

#[doc(hidden)]
pub mod words {
    pub use flotilla_lab::explain::words::{EventLine as Told, event_line as tell, *};
}
