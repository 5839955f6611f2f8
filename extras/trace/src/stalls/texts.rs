//! The sentences on stalls and their usual causes.

use flotilla_raft::{NodeId, NodeSet, ObservedRole, Span, Term};
use flotilla_text::i18n::{Lang, catalogue, list_with_and, paragraph};

use super::Stall;
use crate::Trace;

catalogue! {
    /// The mistakes that usually lead to a stall. The trace cannot tell which one it is. Those that
    /// are least likely to be the tester's doing come first.
    pub enum UsualCauses {
        NoElections:
            "No server starts another election. Perhaps a candidate's election timer does not fire again, or every message resets it. A server might also be blocked because it holds a lock during an RPC, or while it sends on a channel.";
        SplitVotes:
            "All servers time out together, and each votes for itself. Draw a new random election timeout for each election. Use a wide range, and a different seed on each server (§5.2).";
        VotesUncounted:
            "A majority votes for a candidate, but it does not become the leader. Perhaps it waits for all replies, waits for each reply before it sends the next `RequestVote`, forgets its own vote, or times out before the replies arrive. In Go, the fields of a reply must begin with a capital letter.";
        VotesRefused:
            "No candidate gets a majority. Perhaps a server that refuses a vote fails to adopt the higher term, or to clear `votedFor`. The comparison of logs might be wrong. A refused `RequestVote` might reset the election timer, so that the most up-to-date server never times out. The tester might also have isolated the servers.";
        TermsApart:
            "The servers do not adopt each other's terms. Perhaps they ignore the higher term in a request or a reply. `RequestVote` might be waiting for an isolated server, or for a lock. The tester might also have isolated the servers.";
        LeadersDeposed:
            "Followers time out although there is a leader. Heartbeats might be too rare, start late or wait for one slow server. Or perhaps the election timer is not reset when an `AppendEntries` fails the consistency check.";
        CopiesUncounted:
            "Perhaps the leader sets `matchIndex` incorrectly. Compute it from the request that the reply belongs to. Or perhaps the leader forgets to count itself, waits for all servers, or does not print its new commit index.";
        SlowRepair:
            "The leader repairs a log too slowly. Send all missing entries in one `AppendEntries`. After a rejection, move `nextIndex` back past all entries of the conflicting term, and retry at once (§5.3). The tester may also have just reconnected the server.";
        ConflictStays:
            "The leader does not find the last entry at which the logs agree. It might lower `nextIndex` too slowly or not at all, or misread the conflict information in a reply. The follower might fail to remove its conflicting entries (§5.3). The tester might also have isolated the follower.";
        EntriesUnsent:
            "Perhaps the leader does not lower `nextIndex` after a rejection, does not retry after a lost reply, or does not send its snapshot. Perhaps the follower rejects a correct `prevLogIndex`, or is waiting for a lock. The tester might also have isolated the follower.";
        CommitUntold:
            "Heartbeats might lack `leaderCommit`. Perhaps the follower uses that field only when it receives new entries, rejects the heartbeats, or does not print its new commit index. The tester might also have isolated the follower.";
        LeaderUnheard:
            "One server is in a different term from the leader, and does not hear from it. The tester might have isolated or crashed that server, or the server might be waiting for a lock. Or perhaps the leader sends nothing to that server, or ignores the higher term in the server's replies.";
        OnlyOldEntries:
            "These entries are from earlier terms, so the leader is right to wait for an entry of its own term (§5.4.2). Find out why the leader changed, or why no new entry reaches a majority.";
        NotApplied: "Perhaps the thread that applies entries misses the signal to wake up, or is waiting for a lock or a channel.";
        Crash:
            "The test ended abruptly, so first read the line that the tester printed. Perhaps entries or a snapshot are applied out of order or with a wrong index, or an index points outside the log.";
        OutsideTrace:
            "The bug might be in something that the lines do not show. Perhaps committed entries are not applied, or a client gets a wrong index. All servers might be waiting for locks, or followers might fail to time out when the tester isolates their leader.";
    }
}

catalogue! {
    /// Each index is the program's own.
    pub(super) enum StallText {
        /// This and the next texts say what has stopped. `wait` is a time such as "10 s".
        NoLeader(wait: Span): "There has been no leader for {wait}.";
        NoLeaderAtEnd: "At the end, there is no leader.";
        NoRoles: "The log does not print the roles of the servers.";
        LeaderSilent(leader: NodeId, line: u32): "The leader, {leader}, prints nothing after line {line}.";
        LeadersChange: "The leader keeps changing.";
        NoCommit(wait: Span): "No entry has been committed for {wait}.";
        NoCommitAtEnd: "The cluster has stopped committing entries.";
        Lacks(server: NodeId, index: i64, wait: Span): "{server} has been missing entry {index} for {wait}.";
        LacksAtEnd(server: NodeId, index: i64): "At the end, {server} is still missing entry {index}.";
        Apart(server: NodeId, wait: Span): "{server} has not adopted the leader's term for {wait}.";
        ApartAtEnd(server: NodeId): "At the end, {server} has still not adopted the leader's term.";
        Uncommitted(server: NodeId, index: i64, wait: Span): "{server} has not committed entry {index} for {wait}.";
        UncommittedAtEnd(server: NodeId, index: i64): "At the end, {server} has still not committed entry {index}.";
        Unapplied(server: NodeId, index: i64, wait: Span): "{server} has not applied entry {index} for {wait}.";
        UnappliedAtEnd(server: NodeId, index: i64): "At the end, {server} has still not applied entry {index}.";
        /// This and the next texts follow one of the sentences above. "It" is the server that is stuck.
        Began(line: u32): "This began on line {line}.";
        FailedTerms(count: usize): "Since then, one term has had no leader." | "Since then, {count} terms have had no leader." for count;
        Elected(count: usize): "Since then, one leader has been elected." | "Since then, {count} leaders have been elected." for count;
        LogStays(index: i64, line: u32): "Its log has been stuck at index {index} since line {line}.";
        Conflict(own: Term, leaders: Term, line: u32):
            "Its entry at that index has term {own} instead of {leaders}, and its log has not changed since line {line}.";
        Slow(index: i64, line: u32):
            "Its log has only reached index {index}, although the leader has had the next entry since line {line}.";
        LeaderHas(leader: NodeId, index: i64): "The leader, {leader}, has entries up to index {index}.";
        OtherTerm(server: NodeId, own: Term, leaders: Term):
            "{server} is in term {own}, and the leader is in term {leaders}.";
        Leads(leader: NodeId, term: Term): "{leader} is the leader of term {term}.";
        CommitStays(index: i64, line: u32): "Its commit index has stayed at {index} since line {line}.";
        MajorityHas(index: i64): "It is the leader, and a majority stores its entries up to index {index}.";
        LeaderCommitted(leader: NodeId, index: i64):
            "It stores the next entry, and the leader, {leader}, has committed up to index {index}.";
        AppliesNothing(line: u32): "It has applied nothing since line {line}.";
        CommitIndex(index: i64): "Its commit index is {index}.";
        NothingWaits: "Flotilla finds no long stall.";
        Silence(wait: Span, line: u32): "After line {line}, no server prints anything for {wait}.";
        InDoubt: "A missing line could change this conclusion.";
        /// `servers` is a list such as "S1, S2".
        OnlyLinesOf(servers: NodeSet): "This log has lines only from {servers}. Another server may lead, so check the logs of all servers together.";
        /// `servers` is a list such as "S1, S2".
        Idle(servers: NodeSet): "These servers have started no election: {servers}.";
        /// `servers` is a list such as "S1, S2".
        InPreVote(servers: NodeSet): "These servers have not got past PreVote: {servers}.";
        /// `servers` is a list such as "S1, S2".
        MajoritySilent(servers: NodeSet): "These servers fell silent, and the others are no majority: {servers}.";
        RightToWait: "A majority may have been down or cut off, and then Raft is right to wait.";
    }
}

catalogue! {
    RoleTexts {
        /// `servers` is a list such as "S1 and S2".
        candidates(servers: &str, term: Term, count: usize):
            "{servers} is a candidate in term {term}." | "{servers} are candidates in term {term}." for count;
        followers(servers: &str, term: Term, count: usize):
            "{servers} is a follower in term {term}." | "{servers} are followers in term {term}." for count;
        leaders(servers: &str, term: Term, count: usize):
            "{servers} is still a leader in term {term}, without a majority."
            | "{servers} are still leaders in term {term}, without a majority." for count;
        /// `servers` and `terms` are lists of two or more, in the same order.
        candidates_apart(servers: &str, terms: &str): "{servers} are candidates in terms {terms}.";
        followers_apart(servers: &str, terms: &str): "{servers} are followers in terms {terms}.";
        leaders_apart(servers: &str, terms: &str): "{servers} are still leaders in terms {terms}, without a majority.";
    }
}

impl Stall {
    pub fn say(&self, trace: &Trace, lang: Lang) -> String {
        paragraph(self.sentences(trace, lang), lang)
    }

    /// Says what has stopped moving, and then since which line, with the program's own indices.
    pub(crate) fn sentences(&self, _: &Trace, lang: Lang) -> Vec<String> {
        let mut texts = self.texts.iter().map(|text| text.say(lang));
        let mut sentences = Vec::from_iter(texts.next());
        let details = paragraph(
            texts.chain(say_roles(&self.servers, RoleTexts::new(lang))),
            lang,
        );
        sentences.extend((!details.is_empty()).then_some(details));
        sentences.extend(self.is_in_doubt.then(|| StallText::InDoubt.say(lang)));
        sentences
    }
}

/// One sentence for each role, as in "S2 and S3 are candidates in terms 30 and 55".
fn say_roles(servers: &[(NodeId, ObservedRole, Term)], texts: RoleTexts) -> Vec<String> {
    use ObservedRole::{Candidate, Follower, Leader, PreCandidate};
    let groups: [&[ObservedRole]; 3] = [&[Candidate, PreCandidate], &[Follower], &[Leader]];
    groups
        .into_iter()
        .filter_map(|roles| say_group(servers, roles, texts))
        .collect()
}

/// The sentence about the servers that have one of these roles, or `None` if there are none.
fn say_group(
    servers: &[(NodeId, ObservedRole, Term)],
    roles: &[ObservedRole],
    texts: RoleTexts,
) -> Option<String> {
    use ObservedRole::{Follower, Leader};

    let members = servers.iter().filter(|server| roles.contains(&server.1));
    let (ids, terms): (Vec<_>, Vec<_>) = members.map(|&(id, _, term)| (id, term)).unzip();
    let first = *terms.first()?;
    let count = ids.len();
    let ids = list_with_and(&ids, texts.lang());

    if terms.iter().all(|&term| term == first) {
        return Some(match roles[0] {
            Leader => texts.leaders(&ids, first, count),
            Follower => texts.followers(&ids, first, count),
            _ => texts.candidates(&ids, first, count),
        });
    }

    let terms = list_with_and(&terms, texts.lang());
    Some(match roles[0] {
        Leader => texts.leaders_apart(&ids, &terms),
        Follower => texts.followers_apart(&ids, &terms),
        _ => texts.candidates_apart(&ids, &terms),
    })
}
