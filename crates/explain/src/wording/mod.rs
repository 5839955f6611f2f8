//! Defines the texts of headlines, of reasons and of the event log, and writes the names and numbers in them.

mod causes;
mod change_titles;
mod client_deed;
mod damage;
mod disproof;
mod election_loop;
mod entry_name;
mod event_log;
mod happenings;
mod hosts;
mod lapse;
mod line;
mod messages;
mod numbers;
mod operations;
mod placeholders;
mod pre_vote;
mod principle;
mod reasons;
mod recovery;
mod refusals;
mod rules;
mod steps;
mod traits;
mod typeset;
mod write_name;

pub use causes::CauseNote;
pub use change_titles::{RuleTitles, change_title};
pub use client_deed::ClientDeed;
pub use damage::Damage;
pub use disproof::{command_with_result, precedence_label, why_impossible};
pub use election_loop::{ElectionLoopCause, LoopCondition};
pub use entry_name::{EntryFate, EntryName};
pub use event_log::{EventLine, event_line, event_lines};
pub(crate) use event_log::{timeout_chosen, timer_left};
use flotilla_raft::{Configuration, NodeSet};
use flotilla_simulator::check::{Count, QuorumSize};
use flotilla_text::i18n::{Lang, list_with_and, say};
pub(crate) use happenings::percent;
pub use hosts::{HostEvent, briefly_by_host, by_host};
pub use lapse::Lapse;
pub use line::{Line, Topic};
pub use numbers::ServerGroup;
pub(crate) use operations::{client_name, quoted, shortened};
pub use operations::{leg_words, on_one_line, short_form};
pub use placeholders::{
    Addressee, Awaited, Capital, InWords, LinkDirection, Needed, OnLinks, RunningShare, Searcher,
    Several, Share, TheClient, Voters,
};
pub use pre_vote::{PreVoteGround, PreVoteOutcome};
pub use principle::Principle;
pub use reasons::Reason;
pub use recovery::{Recovery, StoreSource};
pub use steps::text_with_values;
pub(crate) use steps::{as_step, as_your_action, is_setting, tells_its_effect};
pub use traits::{Rounded, Say};
pub use typeset::typeset;
pub use write_name::WriteName;

/// `3 of 5`; joint: `2 of S1–S3 and 1 of S3–S5`.
impl Say for Count {
    fn say(&self, lang: Lang) -> String {
        let among = |voters: NodeSet| self.nodes().intersection(voters).len();
        if self.of().is_joint() {
            return of_both(self.of(), among, lang);
        }
        let voters = self.of().voters();
        say!(
            lang,
            /// Counts servers: "3 of 5".
            "{number} of {voters}",
            number = among(voters),
            voters = voters.len()
        )
    }
}

/// A number for the old voters of a joint configuration, and one for the new voters.
fn of_both(joint: &Configuration, number: impl Fn(NodeSet) -> usize, lang: Lang) -> String {
    let of = |voters: NodeSet| {
        say!(
            lang,
            /// Counts some of the named servers: "2 of S1–S3".
            "{number} of {servers}",
            number = number(voters),
            servers = ServerGroup(voters)
        )
    };
    say!(
        lang,
        "{old} and {new}",
        old = of(joint.outgoing()),
        new = of(joint.voters())
    )
}

/// `3`; joint: `2 of S1–S3 and 2 of S3–S5`.
impl Say for QuorumSize {
    fn say(&self, lang: Lang) -> String {
        if self.of().is_joint() {
            of_both(self.of(), |voters| self.among(voters), lang)
        } else {
            self.among(self.of().voters()).to_string()
        }
    }
}

/// `S1, S2, S3`; joint: `S1–S3 (old) and S3–S5 (new)`; then the learners: `(learners S4)`.
impl Say for Configuration {
    fn say(&self, lang: Lang) -> String {
        let voters = if self.is_joint() {
            say!(
                lang,
                "{old} (old) and {new} (new)",
                old = ServerGroup(self.outgoing()),
                new = ServerGroup(self.voters())
            )
        } else if self.voters().is_empty() {
            say!(lang, "nobody")
        } else {
            self.voters().to_string()
        };
        if self.learners().is_empty() {
            voters
        } else {
            say!(
                lang,
                "{voters} (learners {learners})",
                voters,
                learners = self.learners()
            )
        }
    }
}

/// `3 of 5 servers`, or `3 of 5 voters` unless all servers vote; joint: `2 of 3 old and 1 of 3 new voters`.
fn share(count: Count, are_all_voters: bool, lang: Lang) -> String {
    let old = count.of().outgoing();
    let new = count.of().voters();
    let among = |voters| count.nodes().intersection(voters).len();
    if count.of().is_joint() {
        return say!(
            lang,
            /// A count within a sentence, after "from" or "on", during joint consensus.
            "{old} of {all_old} old and {new} of {all_new} new voters",
            old = among(old),
            all_old = old.len(),
            new = among(new),
            all_new = new.len()
        );
    }

    if !are_all_voters {
        return say!(
            lang,
            /// A count within a sentence, after "from" or "on", in a cluster that also has servers without a vote.
            "{number} of {count} voter" | "{number} of {count} voters" for count,
            number = among(new),
            count = new.len()
        );
    }

    say!(
        lang,
        /// A count within a sentence, after "from" or "on".
        "{number} of {count} server" | "{number} of {count} servers" for count,
        number = among(new),
        count = new.len()
    )
}

/// The servers that a count needs, to follow its `share`: `3`; joint: `2 of the old and 2 of the new`.
fn quorum(count: Count, lang: Lang) -> String {
    let old = count.of().outgoing();
    let new = count.of().voters();
    if !count.of().is_joint() {
        return count.needs().say(lang);
    }
    say!(
        lang,
        /// The numbers of voters that are needed during joint consensus.
        "{old} of the old and {new} of the new",
        old = count.needs().among(old),
        new = count.needs().among(new)
    )
}

/// `S1, S2 and S5`.
fn names(servers: NodeSet, lang: Lang) -> String {
    list_with_and(servers.iter(), lang)
}

/// The source of a rule, as explanations cite it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// A section of the paper.
    Paper(&'static str),
    /// A section of the dissertation.
    Dissertation(&'static str),
    /// A correction to a section of the dissertation.
    Correction(&'static str),
    /// A box of a figure of the paper, by its title.
    Figure(u8, &'static str),
}

impl Say for Source {
    fn say(&self, lang: Lang) -> String {
        match self {
            Self::Paper(section) => (*section).to_owned(),
            Self::Dissertation(section) => say!(lang, "dissertation {section}", section),
            Self::Correction(section) => say!(
                lang,
                "a later correction to dissertation {section}, linked from its errata",
                section
            ),
            Self::Figure(figure, title) => {
                say!(lang, "Figure {number}, {title}", number = figure, title)
            }
        }
    }
}
