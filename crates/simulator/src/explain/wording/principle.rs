//! The rule behind an answer, in words for a newcomer.

use flotilla_text::i18n::{Text, text};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Principle {
    pub text: Text,
    /// The ids of a topic and of one of its short answers, in `course/answers.toml`.
    pub topic: &'static str,
    pub answer: &'static str,
}

macro_rules! principles {
    ($($name:ident, $topic:literal / $answer:literal, $text:expr;)+) => {
        impl Principle {
            $(pub(crate) const $name: Self = Self { text: $text, topic: $topic, answer: $answer };)+

            pub const EVERY: &[Self] = &[$(Self::$name),+];
        }
    };
}

principles! {
    TIMEOUT, "elections" / "leader-crashes", text!("A server that hears from no leader for an election timeout starts an election in a new term (§5.2).");
    ELECTION, "elections" / "election", text!("A candidate becomes leader with the votes of a majority. Each server has one vote in each term (§5.2).");
    MAJORITY, "majorities" / "majority-lost", text!("Each election and each commit needs a majority of all voters, including those that are down (§5.2, §5.3).");
    UP_TO_DATE, "elections" / "who-can-win", text!("A server votes only for a candidate whose log is at least as up to date as its own (§5.4.1).");
    HIGHER_TERM, "elections" / "higher-term", text!("A server that sees a higher term adopts it, and becomes a follower (§5.1).");
    PRE_VOTE, "elections" / "pre-vote", text!("With PreVote, a server first asks whether it could win. That changes no term, so it disturbs no leader (dissertation §9.6).");
    CHECK_QUORUM, "majorities" / "check-quorum", text!("With CheckQuorum, a leader steps down if no majority replies within an election timeout (dissertation §6.2).");
    TRANSFER, "elections" / "transfer", text!("In a leadership transfer, the leader stops taking writes, and tells its successor to start an election (dissertation §3.10).");
    COMMIT, "logs" / "when-committed", text!("A leader commits an entry of its term when a majority has stored it (§5.3).");
    LEARN, "logs" / "followers-learn", text!("Each AppendEntries carries the leader's commitIndex, and followers apply the entries up to it (§5.3).");
    OWN_TERM, "logs" / "figure-8", text!("A leader commits an entry from an earlier term only together with one of its own term, such as its no-op (§5.4.2).");
    REPAIR, "logs" / "log-repair", text!("A follower accepts new entries only if it has the entry before them. Otherwise the leader goes back, and sends earlier ones (§5.3).");
    OVERWRITE, "logs" / "uncommitted", text!("If an entry conflicts with the leader's, a follower deletes it and all entries after it (§5.3).");
    INSTALL_SNAPSHOT, "disks" / "install-snapshot", text!("If a follower needs entries that the leader has discarded, the leader sends its snapshot (§7).");
    COMPACTION, "disks" / "snapshot", text!("Each server may replace the entries that it has applied with a snapshot (§7).");
    READ, "clients" / "leader-read", text!("Before a read is served, the leader makes sure that no newer leader has replaced it (§8).");
    FOLLOWER_READ, "clients" / "follower-read", text!("A server's own state may be behind. For a safe read, it must first learn from the current leader what is committed (dissertation §6.4).");
    LEASE, "clients" / "lease", text!("A lease is safe only while no clock runs much faster than another (dissertation §6.4.1).");
    FIND_LEADER, "clients" / "find-leader", text!("A client that gets a refusal or no reply has to try another server (§8).");
    SESSION, "clients" / "exactly-once", text!("The servers remember each client's last request, so that a retry takes effect only once (§8).");
    CONFIGURATION, "members" / "configuration-takes-effect", text!("A configuration is an entry of the log. A majority of its own voters must store it before the next change begins (§6).");
    JOINT, "members" / "joint-consensus", text!("During joint consensus, neither the old voters nor the new ones can decide alone (§6).");
    LEARNER, "members" / "add-server", text!("A new server is a learner until it has caught up (§6).");
    REMOVED_LEADER, "members" / "remove-leader", text!("A leader that removes itself steps down when the new configuration is committed (§6).");
    PERSISTENCE, "disks" / "fsync", text!("A copy counts towards a commit only once it is on disk (Figure 2).");
    DISKS, "disks" / "lost-disk", text!("A server's log, term and vote must survive a crash. A server that has lost them must rejoin as a new member (dissertation §3.8).");
    FAULTS, "basics" / "unreliable-network", text!("Servers may crash, and messages may be lost. That can delay Raft, but it does not break its guarantees (§2).");
    SAFETY, "basics" / "why-safe", text!("Raft's guarantees hold if all servers follow all of its rules from the start (§5.4.3).");
}
