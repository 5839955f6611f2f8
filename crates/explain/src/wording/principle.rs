//! The rule behind an answer, in words for a newcomer.

use flotilla_text::i18n::{Text, text};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Principle {
    pub text: Text,
    /// The question of the short answer, which names the link to it.
    pub question: Text,
    /// The ids of a topic and of one of its short answers, in `course/answers.toml`.
    pub topic: &'static str,
    pub answer: &'static str,
}

macro_rules! principles {
    ($($name:ident, $topic:literal / $answer:literal, $question:expr, $text:expr;)+) => {
        impl Principle {
            $(pub const $name: Self = Self { text: $text, question: $question, topic: $topic, answer: $answer };)+

            pub const EVERY: &[Self] = &[$(Self::$name),+];
        }
    };
}

principles! {
    TIMEOUT, "elections" / "timer-reset", text!("When does a server reset its election timer?"),
        text!("A server that hears from no leader for an election timeout starts an election in a new term (§5.2).");
    ELECTION, "elections" / "election", text!("How is a leader elected?"),
        text!("A candidate becomes leader with the votes of a majority. Each server has one vote in each term (§5.2).");
    MAJORITY, "majorities" / "majority-lost", text!("What happens if a majority of the servers is down?"),
        text!("Each election and each commit needs a majority of all voters, including those that are down (§5.2, §5.3).");
    TWO_LEADERS, "majorities" / "two-leaders", text!("Can a partition leave two leaders?"),
        text!("A leader that has not heard of a later term still acts as leader. It cannot commit a new write, because a majority has left its term (§5.1, §5.2).");
    UP_TO_DATE, "elections" / "who-can-win", text!("Does the longest log win the election?"),
        text!("A server votes only for a candidate whose log is at least as up to date as its own (§5.4.1).");
    HIGHER_TERM, "elections" / "higher-term", text!("What does a server do when it sees a higher or a lower term?"),
        text!("A server that sees a higher term adopts it, and becomes a follower. It rejects a request with a lower term (§5.1).");
    PRE_VOTE, "elections" / "pre-vote", text!("Does an isolated server with a high term take over when it returns?"),
        text!("With PreVote, a server first asks whether it could win. That changes no term, so it disturbs no leader (dissertation §9.6).");
    CHECK_QUORUM, "majorities" / "check-quorum", text!("What if only some links fail, or fail in one direction?"),
        text!("With CheckQuorum, a leader steps down if no majority replies within an election timeout (dissertation §6.2).");
    TRANSFER, "elections" / "transfer", text!("Can I choose which server is the leader?"),
        text!("In a leadership transfer, the leader stops taking writes, and tells its successor to start an election (dissertation §3.10).");
    TIMING, "elections" / "choose-timeout", text!("How long should the election timeout be?"),
        text!("Raft keeps a steady leader only if messages take much less time than an election timeout (§5.6).");
    RANDOM_TIMEOUTS, "elections" / "random-timeouts", text!("Why are election timeouts random?"),
        text!("Each election timeout has a random length, so that usually one server asks for votes before the others (§5.2).");
    APPEND, "logs" / "when-committed", text!("When is a write committed, and when does the client get its reply?"),
        text!("Only the leader takes a write. It appends the write to its log, and sends the entry to its followers (§5.3).");
    COMMIT, "logs" / "when-committed", text!("When is a write committed, and when does the client get its reply?"),
        text!("A leader commits an entry of its term when a majority has stored it (§5.3).");
    LEARN, "logs" / "followers-learn", text!("How do followers learn that an entry is committed?"),
        text!("Each AppendEntries carries the leader's commitIndex, and followers apply the entries up to it (§5.3).");
    OWN_TERM, "logs" / "figure-8", text!("Why can a leader not commit an entry from an earlier term by counting its copies?"),
        text!("A leader commits an entry from an earlier term only together with one of its own term, such as its no-op (§5.4.2).");
    REPAIR, "logs" / "log-repair", text!("How does a leader repair a follower's log?"),
        text!("A follower accepts new entries only if it has the entry before them. Otherwise the leader goes back, and sends earlier ones (§5.3).");
    OVERWRITE, "logs" / "log-repair", text!("How does a leader repair a follower's log?"),
        text!("If an entry conflicts with the leader's, a follower overwrites its log from there on (§5.3).");
    INSTALL_SNAPSHOT, "disks" / "install-snapshot", text!("What if a follower needs entries that the leader has already discarded?"),
        text!("If a follower needs entries that the leader has discarded, the leader sends its snapshot (§7).");
    COMPACTION, "disks" / "snapshot", text!("Does the log grow for ever?"),
        text!("Each server may replace the entries that it has applied with a snapshot. It keeps the index and the term of the last one, to compare logs (§7).");
    READ, "clients" / "leader-read", text!("May the leader answer a read from its own state?"),
        text!("Before a read is served, the leader makes sure that no newer leader has replaced it (§8).");
    FOLLOWER_READ, "clients" / "follower-read", text!("Can clients read from followers?"),
        text!("A server's own state may be behind. For a safe read, it must first learn from the current leader what is committed (dissertation §6.4).");
    LEASE, "clients" / "lease", text!("What is a leader lease, and is it safe?"),
        text!("With a lease, a leader serves reads without asking a majority. It must give the lease up when it hands over, and no clock may run much faster than another (dissertation §6.4.1).");
    FIND_LEADER, "clients" / "find-leader", text!("How does a client find the leader?"),
        text!("A client that gets a refusal or no reply has to try another server (§8).");
    SESSION, "clients" / "exactly-once", text!("How does Raft keep a retried command from being executed twice?"),
        text!("The servers remember each client's last request, so that a retry takes effect only once (§8).");
    EXPIRY, "clients" / "exactly-once", text!("How does Raft keep a retried command from being executed twice?"),
        text!("The servers forget a session that stays idle for too long. They refuse its retries, which could otherwise take effect twice (dissertation §6.3).");
    CONFIGURATION, "members" / "configuration-takes-effect", text!("When does a new configuration take effect?"),
        text!("A configuration is an entry of the log. A majority of its own voters must store it before the next change begins (§6).");
    JOINT, "members" / "joint-consensus", text!("Why does changing several members at once need joint consensus?"),
        text!("During joint consensus, neither the old voters nor the new ones can decide alone (§6).");
    LEARNER, "members" / "add-server", text!("How do I add a server?"),
        text!("A learner gets the log, but does not vote. It must catch up before it can become a voter (§6).");
    REMOVED_LEADER, "members" / "remove-leader", text!("Can the leader remove itself from the cluster?"),
        text!("A server that is being removed may lead until the new configuration is committed, but does not count itself (§6). In Flotilla, it sends PreVotes before it starts an election.");
    PERSISTENCE, "disks" / "fsync", text!("Must a server wait for the disk before it acknowledges an entry?"),
        text!("A copy counts towards a commit only once it is on disk (Figure 2).");
    REPLAY, "disks" / "replay", text!("Does a server apply its whole log again after a restart?"),
        text!("A crash erases the store and the commitIndex. The server loads its snapshot, if it has one, and applies its log again as it learns what is committed (Figure 2).");
    DISKS, "disks" / "lost-disk", text!("Can a server rejoin after it has lost its disk?"),
        text!("A server's log, term and vote must survive a crash. A server that has lost them must rejoin as a new member (dissertation §3.8).");
    FAULTS, "basics" / "unreliable-network", text!("What if messages are lost, duplicated or reordered?"),
        text!("Servers may crash, and messages may be lost. That can delay Raft, but it does not break its guarantees (§2).");
    SAFETY, "basics" / "why-safe", text!("Why can a committed entry never be lost?"),
        text!("Raft's guarantees hold if all servers follow all of its rules from the start (§5.4.3).");
}

impl Principle {
    /// `true` if the rule says what holds in every such run, so that no reason repeats it.
    pub(crate) fn is_answer(self) -> bool {
        [
            Self::TWO_LEADERS,
            Self::REPLAY,
            Self::READ,
            Self::LEASE,
            Self::SESSION,
            Self::EXPIRY,
            Self::PRE_VOTE,
            Self::COMPACTION,
            Self::REMOVED_LEADER,
        ]
        .contains(&self)
    }
}
