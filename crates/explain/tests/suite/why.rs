//! Tests the explanations of `why`. Each kind of answer has a run in which it is right. In random
//! runs, every question must have an answer, and its claims must be true.

mod blame;
mod causes;
mod committed;
mod idle_faults;
mod limits;
mod lookalikes;
mod prose;
mod story;
pub mod transcripts;
mod truth;

use std::collections::BTreeSet;
use std::fmt;

use flotilla_explain::answer::Reasoning;
use flotilla_explain::facts::NoWinnerCause;
use flotilla_explain::state::{
    ChangeWait, ElectionWhy, EntryStatus, Explanation, LeaderWhy, MessageForecast, MessageWhy,
    NodeWhy, OperationState, Outlook, Subject, Uncommitted, VoteWhy, Why, waiting,
};
use flotilla_explain::wording::{Rounded, Say, event_line};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{
    Configuration, CountedIn, LogIndex, MessageKind, NodeId, NodeSet, Rule, RuleChange, Term,
    VoteRefusal,
};
use flotilla_simulator::check::Count;
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{
    Action, Happening, LossCause, MessageSummary, OperationStep, Outcome, Server, World,
};
use flotilla_text::i18n::Lang;
use test_support::{at_millis, file, names, s, scenario, set};

/// A run of a scenario text without a title.
fn steps(text: &str) -> Run {
    Run::of(scenario(&format!("title = \"Why\"\n{text}")))
}

const fn entry(node: NodeId, index: u64) -> Subject {
    Subject::Entry {
        node,
        index: LogIndex(index),
    }
}

/// The state of a clicked thing, and the answer that *Why?* gives. `to_string()` says that answer in English.
#[derive(Debug)]
pub struct Click {
    state: Why,
    reasoning: Reasoning,
}

/// `None` if there is no such thing.
pub fn click(run: &Run, subject: Subject) -> Option<Click> {
    Some(Click {
        state: run.why(subject)?,
        reasoning: run.answer(subject),
    })
}

impl fmt::Display for Click {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.reasoning.say(Lang::English))
    }
}

/// Asserts the exact English answer.
#[track_caller]
fn says(run: &Run, subject: Subject, sentence: &str) {
    let why = click(run, subject).expect("there is such a thing");
    assert_eq!(why.to_string(), sentence);
}

/// Runs until the answer satisfies `is_such`, and returns its text.
#[track_caller]
fn until(run: &mut Run, subject: Subject, is_such: impl Fn(&Explanation) -> bool) -> String {
    loop {
        if let Some(why) = click(run, subject)
            && is_such(&why.state.answer)
        {
            return why.to_string();
        }
        let took = run.advance(at_millis(60_000));
        assert_ne!(took, Advance::Idle, "the answer is never such");
    }
}

#[test]
fn explains_no_leader_without_majority() {
    let mut run = steps("[[step]]\nat = \"1s\"\ncrash = [\"S1\", \"S2\", \"S3\"]");
    run.run_to(at_millis(1_500));
    let sentence = "There is no leader. Only 2 of 5 servers can take part in an election, but a candidate needs votes from 3 (§5.2). S1, S2 and S3 are down.";
    says(&run, Subject::Leader, sentence);
    says(
        &run,
        Subject::Node(s(1)),
        "S1 is down and does nothing until it restarts. Its current term (1), its vote and its log remain on disk (Figure 2, \
         persistent state).",
    );
}

#[test]
fn explains_partition_into_minorities() {
    let mut run = steps(
        "[raft]\ncheck_quorum = true\n[[step]]\nat = \"1s\"\n\
         partition = [[\"S1\", \"S2\"], [\"S3\", \"S4\"], [\"S5\"]]",
    );
    run.run_to(at_millis(3_000));
    let sentence = "There is no leader. No server can get replies from a majority (§5.2). S1 comes closest: it can count on at most 2 of 5 servers, but needs 3. S1 cannot exchange messages with S3, S4 and S5.";
    says(&run, Subject::Leader, sentence);
}

#[test]
fn open_votes_are_not_called_split() {
    let mut run =
        steps("[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = [\"S1\", \"S2\"]");
    run.run_to(at_millis(15));
    let said = click(&run, Subject::Leader).expect("there is an answer");
    is_said_in_every_language(&said);
    let said = said.to_string();
    let expected = "There is no leader yet. Several servers are trying to win term 1 (§5.2). \
                    S1 has votes from 1 of 5 servers and needs 3. S2 has votes from 1 of 5 servers and needs 3.";
    assert!(said.starts_with(expected), "{said}");
    run.run_to(at_millis(100));
    assert_eq!(run.world().leader(), Some(s(1)), "one of them got them");
}

#[test]
fn split_vote_lists_each_count() {
    let mut run = Run::of(file("split_vote"));
    let split = until(&mut run, Subject::Leader, |answer| {
        matches!(answer, Explanation::Leader(LeaderWhy::Missing(_, ElectionWhy::Split { contenders, .. }))
            if contenders.iter().all(|c| c.votes.nodes().len() == 2))
    });
    assert!(
        split.starts_with(
            "There is no leader. The vote in term 1 is split (§5.2). S1 has votes from 2 of 4 servers and needs 3. S3 has votes from 2 of 4 servers and needs 3."
        ),
        "{split}"
    );
    run.run_to(at_millis(40));
    let vote = |candidate, voter| Subject::Vote {
        candidate: s(candidate),
        voter: s(voter),
    };
    // S4 has never received S1's request.
    let sentence = "S4 would refuse its vote if S1 asked now. S4 has already voted for S3, and a server votes only once in a term (§5.2).";
    says(&run, vote(1, 4), sentence);
    says(
        &run,
        vote(1, 2),
        "S2 voted for S1 in term 1 (§5.2, §5.4.1).",
    );
    let mut run = steps("[[step]]\nat = \"10ms\"\ntimeout = [\"S1\", \"S2\"]");
    let refused = until(&mut run, vote(1, 2), |answer| {
        matches!(answer, Explanation::Vote(VoteWhy::Refused { .. }))
    });
    assert_eq!(
        refused,
        "S2 refuses to vote for S1. S2 has already voted for itself, and a server votes only once in a term (§5.2)."
    );
}

#[test]
fn predicts_next_timeout_and_its_outcome() {
    let mut run = steps(
        "[[node]]\nid = \"S1\"\nlog = [1]\n[[node]]\nid = \"S2\"\nlog = [1]\n\
         [[node]]\nid = \"S3\"\n[[step]]\nat = \"1ms\"\nisolate = \"S1\"",
    );
    run.run_to(at_millis(2));
    let Some(Explanation::Leader(LeaderWhy::Missing(
        _,
        ElectionWhy::Timeout {
            node,
            due,
            left,
            ballot: Some(ballot),
        },
    ))) = click(&run, Subject::Leader).map(|why| why.state.answer)
    else {
        panic!("a timeout is waited for");
    };
    assert_eq!(run.world().now() + left, due);
    assert_eq!(ballot.candidate, node);
    // The logs of S1 and S2 are longer than that of S3.
    let asked = |candidate, voter| {
        let (candidate, voter) = (s(candidate), s(voter));
        click(&run, Subject::Vote { candidate, voter }).map(|why| why.to_string())
    };
    assert_eq!(
        asked(3, 2).as_deref(),
        Some(
            "S2 would refuse its vote if S3 asked now. S2 has a more up-to-date log: it ends with entry 1 from term 1, and the candidate's log is empty (§5.4.1)."
        )
    );
    assert_eq!(
        asked(2, 3).as_deref(),
        Some("S3 would grant its vote if S2 asked now (§5.2, §5.4.1).")
    );
}

#[test]
fn leader_names_voters_and_its_isolation() {
    let mut run = steps(
        "[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\nisolate = \"S1\"\n[[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }",
    );
    run.run_to(at_millis(900));
    let Some(Explanation::Node(NodeWhy::Leads(leads))) =
        click(&run, Subject::Node(s(1))).map(|why| why.state.answer)
    else {
        panic!("S1 leads");
    };
    let said = run.answer(Subject::Leader).say(Lang::English);
    let deciding = "S1 is the leader of term 1 (§5.2). S1 had the votes of 3 of 5 servers (";
    assert!(said.starts_with(deciding), "{said}");
    let won = leads.election.expect("it was seen");
    assert_eq!((won.votes.nodes().len(), won.voters.len()), (3, 5));
    assert!(leads.reach.is_quorum());
    run.run_to(at_millis(1_050));
    let why = click(&run, Subject::Node(s(1)))
        .expect("it is there")
        .to_string();
    assert!(
        why.ends_with(
            " S1 can get replies from only 1 of 5 servers, itself included, but needs 3 to commit an entry. S1 cannot exchange messages with S2, S3, S4 and S5. By Raft's rules, it remains leader until it hears of a later term."
        ),
        "{why}"
    );
    let waits = "This entry is uncommitted. The leader, S1, knows that the entry is stored on 1 of 5 servers, but needs 3 (§5.3). The requests of S1 to S2, S3, S4 and S5 met cut links. S1 cannot exchange messages with S2, S3, S4 and S5.";
    says(&run, entry(s(1), 2), waits);
    let operation = format!("The operation is waiting at S1 for entry 2. {waits}");
    says(&run, Subject::Operation(1), &operation);
    run.run_to_end();
    // S1 does not know yet.
    let said = click(&run, Subject::Operation(1)).expect("it was asked");
    is_said_in_every_language(&said);
    let said = said.to_string();
    let expected = "The client does not know the outcome of this operation. The only attempt timed out. In fact, the operation will never take effect. It was entry 2 on S1, and a different entry was committed at that index (§5.3).";
    assert_eq!(said, expected);
}

#[test]
fn explains_overwritten_entry_of_earlier_term() {
    let mut run = Run::of(file("figure_8"));
    run.run_to(at_millis(64));
    says(
        &run,
        entry(s(1), 2),
        "This entry is uncommitted. It is from term 2 and is stored on 3 of 5 servers. S1, the leader of term 4, does not commit an entry from an earlier term by counting replicas (§5.4.2). S1 can commit this entry indirectly, by committing its own entry 3, which it knows to be stored on 1 of 5 servers. The requests of S1 to S2 and S3 are on their way.",
    );
    // S5 is down, and has a different entry at that index.
    says(
        &run,
        entry(s(5), 2),
        "This entry is uncommitted. It is from term 3, but S1, the leader of term 4, has an entry from term 2 at this index. If S1 remains leader and reaches this server, its entry will overwrite this one (§5.3).",
    );
    run.run_to_end();
    let why = click(&run, entry(s(1), 2))
        .expect("it is there")
        .to_string();
    assert!(
        why.starts_with("This entry is committed: this server's commitIndex is "),
        "{why}"
    );
    assert!(
        why.ends_with(
            ", because it conflicted with an entry from S5, the leader of term 5 (§5.3)."
        ),
        "{why}"
    );
    assert!(
        why.contains(" S5, the leader of term 5, advanced its commitIndex over the entry at "),
        "{why}"
    );
}

#[test]
fn names_active_wrong_rule() {
    let text = std::fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../examples/wrong-rules/commit-prior-term.toml"
    ));
    let mut run = Run::of(scenario(&text.expect("the file is there")));
    let is_declared = |answer: &Explanation| matches!(answer, Explanation::Entry(why) if matches!(why.state, EntryStatus::Declared { .. }));
    let sentence = until(&mut run, entry(s(1), 2), is_declared);
    assert!(
        sentence.ends_with(". A wrong rule may be the cause: commit-prior-term."),
        "{sentence}"
    );
    let why = click(&run, Subject::Node(s(1))).expect("it is there");
    assert!(why.state.wrong.is_correct(), "no election rests on it");
    let why = click(&run, entry(s(1), 2)).expect("it is there");
    assert!(why.state.wrong.contains(RuleChange::CommitPriorTerm));
}

#[test]
fn names_servers_that_know_of_commit() {
    let mut run = steps("[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"");
    let elsewhere = until(&mut run, entry(s(2), 1), |answer| {
        matches!(answer, Explanation::Entry(why)
            if matches!(why.state, EntryStatus::CommittedElsewhere { .. }))
    });
    assert_eq!(
        elsewhere,
        "This entry is committed, and S1 knows that. This server does not know yet. A follower learns of a commit \
         from the leader (§5.3)."
    );
}

#[test]
fn explains_leader_stickiness_and_lease() {
    let mut run = Run::of(file("sticky_followers"));
    run.run_to(at_millis(1_014));
    let vote = Subject::Vote {
        candidate: s(3),
        voter: s(2),
    };
    says(
        &run,
        vote,
        "S2 refuses to vote for S3. S2 refused, because it had recently heard from the leader S1 (dissertation §4.2.3).",
    );
    let mut run = Run::of(file("lease_promises"));
    let promised = until(&mut run, vote_of(3, 3), |answer| {
        matches!(
            answer,
            Explanation::Vote(VoteWhy::Refused {
                why: VoteRefusal::Promised { .. },
                ..
            })
        )
    });
    assert!(
        promised.ends_with("while a leader might hold a lease (dissertation §6.4.1)."),
        "{promised}"
    );
}

const fn vote_of_nodes(candidate: NodeId, voter: NodeId) -> Subject {
    Subject::Vote { candidate, voter }
}

fn vote_of(candidate: u8, voter: u8) -> Subject {
    vote_of_nodes(s(candidate), s(voter))
}

#[test]
fn explains_message_purpose_effect_and_loss() {
    let mut run = steps("[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"");
    run.run_to(at_millis(12));
    let to_s2 = run
        .world()
        .flights()
        .find(|flight| flight.message().to == s(2));
    let id = to_s2.expect("it asks S2").id();
    says(
        &run,
        Subject::Message(id),
        "S1 asks S2 for its vote in term 1. S2 is in term 0, and receives the message at 0.020 s. \
         S2 learns from S1 that term 1 has begun, and moves to that term (§5.1). S2 votes for S1 in term 1 (§5.2, §5.4.1). \
         S2 resets its election timer. S2 sends one message. See Figure 2, RequestVote RPC.",
    );
    run.act(Action::Crash(s(2))).expect("it is up");
    let why = click(&run, Subject::Message(id)).expect("it is on its way");
    let Explanation::Message(MessageWhy::UnderWay { fate, .. }) = why.state.answer else {
        panic!("it is on its way");
    };
    assert_eq!(fate, MessageForecast::ReceiverDown { at: at_millis(20) });
    run.run_to(at_millis(25));
    let why = click(&run, Subject::Message(id)).expect("it is remembered");
    let Explanation::Message(MessageWhy::Lost { loss, .. }) = &why.state.answer else {
        panic!("it was lost");
    };
    assert_eq!((loss.cause, loss.at), (LossCause::Down, at_millis(20)));
    assert!(
        why.to_string().contains("S2 was down when it arrived"),
        "{why}"
    );
}

#[test]
fn explains_recovery_from_lost_message() {
    let mut run = steps(
        "nodes = 5\nuntil = \"60s\"\n[network]\nloss = 0.3\n[raft]\npre_vote = true\n\
         [[step]]\nchaos = { until = \"55s\" }",
    );
    let mut kinds = BTreeSet::new();
    while run.advance(at_millis(60_000)) != Advance::Idle {
        let lost: Vec<_> = run.world().happenings().to_vec();
        for happening in lost {
            let Happening::Lost(head, _) = happening else {
                continue;
            };
            // A crash can lose more waiting messages at once than the run remembers.
            let Some(why) = click(&run, Subject::Message(head.id)) else {
                continue;
            };
            is_said_in_every_language(&why);
            let (said, kind) = (why.to_string(), head.kind());
            kinds.insert(kind.name());
            let then = match kind {
                MessageKind::RequestVote | MessageKind::RequestVoteReply => {
                    "A candidate that does not win starts another election (§5.2)."
                }
                MessageKind::PreVote | MessageKind::PreVoteReply => {
                    "A candidate that does not win starts another election (dissertation §9.6)."
                }
                _ => "The leader retries until it gets a reply (§5.3).",
            };
            assert!(said.ends_with(then), "{said}");
        }
    }
    assert_eq!(kinds.len(), 6, "{kinds:?}");
}

#[test]
fn explains_learner_and_compacted_entry() {
    let mut run = Run::of(file("learner_has_no_vote"));
    run.run_to_end();
    let learner = run.world().configuration().learners().iter().next();
    let learner = learner.expect("there is one");
    let why = click(&run, Subject::Node(learner))
        .expect("it is there")
        .to_string();
    assert!(
        why.contains(" It is not a voter, so it starts no election (§6). In its configuration, the voters are "),
        "{why}"
    );
    let mut run = Run::of(file("snapshot_catch_up"));
    run.run_to_end();
    let compacted = run
        .world()
        .servers()
        .iter()
        .find(|server| server.snapshot_index() > LogIndex(1));
    let server = compacted.expect("one has a snapshot");
    let sentence = format!(
        "This entry was committed, applied and then discarded. A snapshot covers the log up to entry {} (§7).",
        server.snapshot_index()
    );
    says(&run, entry(server.id(), 1), &sentence);
}

#[test]
fn counts_both_halves_of_joint_configuration() {
    let joint = Configuration::of(set(&[1, 2, 3, 4, 5]), set(&[1, 2, 3]), set(&[6]));
    let count = Count::new(set(&[1, 2, 4, 6]), joint);
    assert_eq!(count.say(Lang::English), "2 of S1–S3 and 3 of S1–S5");
    assert_eq!(
        count.needs().say(Lang::English),
        "2 of S1–S3 and 3 of S1–S5"
    );
    assert!(count.is_quorum());
    assert_eq!(
        count.nodes(),
        set(&[1, 2, 4]),
        "a learner counts for nothing"
    );
    assert!(!Count::new(set(&[1, 4, 5]), joint).is_quorum());
}

/// The sentences of the rules that fire on `node` before `until`, in ms.
fn rules_said(run: &mut Run, node: NodeId, until: u64) -> Vec<String> {
    let mut said = Vec::new();
    while run.advance(at_millis(until)) != Advance::Idle {
        let rules = run.world().happenings().iter();
        said.extend(rules.filter_map(|happening| match happening {
            Happening::Rule(id, rule) if *id == node => Some(rule.say(Lang::English)),
            _ => None,
        }));
    }
    said
}

#[test]
fn counts_only_voting_members() {
    // S1 leads and has removed itself, so its own vote counts neither in elections nor in its
    // quorum.
    let outside = |then: &str| {
        steps(&format!(
            "nodes = 4\n[raft]\nelection_timeout = \"200ms..400ms\"\ncheck_quorum = true\n\
             [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
             [[step]]\nat = \"1s\"\nisolate = \"S1\"\n[[step]]\nremove = \"S1\"\n{then}"
        ))
    };
    let mut run = outside("");
    let said = rules_said(&mut run, s(1), 2_000);
    let lost = "The server has not heard from a majority recently. It has heard from 0 of 3, and needs 2 (dissertation §6.2).";
    assert!(said.iter().any(|rule| rule == lost), "{said:#?}");
    let why = click(&run, Subject::Node(s(1))).expect("it is there");
    is_said_in_every_language(&why);
    let mut run = outside("[[step]]\ncrash = \"S1\"\n[[step]]\nrestart = \"S1\"");
    let said = rules_said(&mut run, s(1), 2_000);
    let own = "The server does not count a vote, because S1 is not a voter in this configuration: S2, S3, S4. \
               The count stays at 0. A majority is 2 (§6).";
    assert!(said.iter().any(|rule| rule == own), "{said:#?}");
    let candidate = run.world().server(s(1)).and_then(|server| server.node());
    assert_eq!(
        candidate.and_then(|node| node.votes()),
        Some(NodeSet::EMPTY)
    );
    // A joint configuration needs a majority of both halves.
    let joint = CountedIn(Configuration::of(
        set(&[1, 2, 3, 4, 5]),
        set(&[1, 2, 3]),
        set(&[]),
    ));
    let rule = Rule::CountVote {
        from: s(5),
        votes: set(&[1, 4, 5]),
        needed: 3,
        of: joint,
    };
    assert_eq!(
        rule.say(Lang::English),
        "The server counts the vote of S5. That makes 1 of S1–S3 and 3 of S1–S5. A majority is 2 of S1–S3 and 3 of S1–S5 (§5.2)."
    );
}

#[test]
fn explains_outcome_unknown_to_client() {
    let became = |then: &str| {
        let mut run = steps(&format!(
            "nodes = 3\n[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
             [[step]]\nat = \"1s\"\n{then}"
        ));
        run.run_to_end();
        let why = click(&run, Subject::Operation(1)).expect("it was asked");
        is_said_in_every_language(&why);
        why.to_string()
    };
    let put = "[[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }\n";
    let overwritten = became(&format!(
        "isolate = \"S1\"\n{put}[[step]]\nat = \"1300ms\"\ntimeout = \"S2\"\n\
         [[step]]\nat = \"1400ms\"\nheal = true"
    ));
    let (before, after) = overwritten
        .split_once(", and S2, the leader of term ")
        .expect("it tells who");
    assert_eq!(
        before,
        "The client does not know the outcome of this operation. S1 accepted the request as the leader, but stepped down, and replied that it could not confirm it (§8). In fact, the operation did not take effect. It was entry 2 on S1"
    );
    assert!(
        after.contains(", overwrote that entry at 1.4"),
        "{overwritten}"
    );
    // The entry reaches the followers, but no answer reaches the client.
    let done = became(&format!(
        "cut = {{ from = [\"S2\", \"S3\"], to = \"S1\" }}\n{put}[[step]]\nat = \"1100ms\"\n\
         crash = \"S1\""
    ));
    let expected = "The client does not know the outcome of this operation. The only attempt timed out. In fact, the operation took effect as entry 2 from term 1, which is committed (§5.3). S";
    assert!(done.starts_with(expected), "{done}");
    let never = became(&format!("crash = \"S1\"\n{put}"));
    assert_eq!(
        never,
        "The client does not know the outcome of this operation. The only attempt timed out. In fact, the operation did not take effect, because no leader accepted it (§8)."
    );
    // The outcome is open until some entry is committed at that index.
    let open = became(&format!("crash = [\"S2\", \"S3\"]\n{put}"));
    assert!(open.ends_with("may still take effect (§8)."), "{open}");
}

#[test]
fn blames_elections_slower_than_timeout() {
    let leaderless = |config: &str, until: u64| {
        let mut run = steps(&format!("{config}\n[[step]]\nat = \"60s\"\nheal = true"));
        run.run_to(at_millis(until));
        let why = click(&run, Subject::Leader).expect("there is an answer");
        is_said_in_every_language(&why);
        why.to_string()
    };
    for (config, until, expected) in [
        (
            "nodes = 3\n[disk]\nsync = \"310ms\"",
            8_000,
            "There is no leader. The disks are too slow. An election takes two disk writes of 310 ms each and two messages of 10 ms–15 ms each, but the election timeout is only 150 ms–300 ms (§5.6). Since ",
        ),
        (
            "[raft]\nelection_timeout = \"1s..2s\"\npre_vote = true\n[disk]\nsync = \"1900ms\"",
            30_000,
            "There is no leader. The disks are too slow.",
        ),
        (
            "[raft]\npre_vote = true\n[network]\nlatency = \"160ms\"",
            8_000,
            "There is no leader. The election timeouts are too short.",
        ),
    ] {
        let said = leaderless(config, until);
        assert!(said.starts_with(expected), "{said}");
    }
    // Without a reachable majority, or with lost votes, the answer must not blame the timeouts.
    for config in [
        "nodes = 4\n[[step]]\npartition = [[\"S1\", \"S2\"], [\"S3\", \"S4\"]]\n\
         [[step]]\nat = \"5s\"\nheal = true",
        "[network]\nloss = 1",
    ] {
        let said = leaderless(config, 5_010);
        assert!(!said.contains(" too s"), "{said}");
    }
}

#[test]
fn instant_disks_are_not_called_slow() {
    let mut run = steps(
        "nodes = 3\n[disk]\nsync = \"310ms\"\n[[step]]\nat = \"8s\"\nnode = { id = \"all\", sync = \"0ms\" }",
    );
    let says_slow = |run: &Run| {
        run.answer(Subject::Leader)
            .say(Lang::English)
            .contains("disks are too slow")
    };
    run.run_to(at_millis(7_999));
    assert!(says_slow(&run));

    // The disks delayed the past elections, and have been replaced since.
    run.run_to(at_millis(8_001));
    let state = run.why(Subject::Leader).expect("there is an answer").answer;
    assert!(
        matches!(
            state,
            Explanation::Leader(LeaderWhy::Missing(_, ElectionWhy::Campaign(_)))
        ),
        "{state:?}"
    );
    assert!(!says_slow(&run));
}

#[test]
fn explains_repeatedly_outdated_snapshots() {
    let after_load = |rate: u64, latency: &str, keeps: u64| {
        let mut run = steps(&format!(
            "nodes = 3\n[raft]\nsnapshot_after = 20\nsnapshot_keeps = {keeps}\n[network]\nlatency = \"10ms\"\n\
             [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n[[step]]\nat = \"500ms\"\ncrash = \"S3\"\n\
             [[step]]\nload = {{ clients = 9, rate = {rate}, keys = 900, writes = 1, until = \"9s\" }}\n\
             [[step]]\nat = \"3s\"\nlink = {{ between = [\"S3\", \"S1\"], latency = \"{latency}\" }}\n\
             [[step]]\nrestart = \"S3\"\n[[step]]\nat = \"12s\"\nexpect = {{ agree = true }}"
        ));
        run.run_to_end();
        let why = click(&run, Subject::Node(s(3))).expect("it is there");
        is_said_in_every_language(&why);
        match &why.state.answer {
            Explanation::Node(NodeWhy::Follows(follows)) => (follows.outdated, why.to_string()),
            _ => panic!("it follows: {why}"),
        }
    };
    let (outdated, said) = after_load(200, "60ms", 0);
    let outdated = outdated.expect("there were some");
    assert!(outdated.snapshots > 5, "{said}");
    let expected = format!(
        " Between {} and {}, this follower acknowledged {} snapshots. Each came too late: S1 had already discarded the entries that follow it (§7).",
        outdated.since.rounded(),
        outdated.last.rounded(),
        outdated.snapshots
    );
    assert!(said.contains(&expected), "{said}");
    assert_eq!(after_load(10, "10ms", 0).0, None, "one was enough");
    assert_eq!(
        after_load(200, "60ms", 200).0,
        None,
        "the entries are there"
    );
}

#[test]
fn read_waits_for_confirmation_round() {
    let mut run = steps(
        "[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\nget = { key = \"x\" }",
    );
    let waits = until(&mut run, Subject::Operation(1), |answer| {
        matches!(answer, Explanation::Operation(why)
            if matches!(why.state, OperationState::AtNode { .. }))
    });
    assert_eq!(
        waits,
        "The operation is waiting at S1. Before it serves a read, the leader must confirm its leadership with a majority (dissertation §6.4). So far, only S1 has confirmed it."
    );
    run.run_to_end();
    let why = click(&run, Subject::Operation(1))
        .expect("it was asked")
        .to_string();
    assert!(
        why.contains("The client got the reply from S1 after "),
        "{why}"
    );
}

#[test]
fn explains_waiting_and_refused_operations() {
    let mut run = steps(
        "[[step]]\nat = \"1s\"\ncrash = [\"S1\", \"S2\", \"S3\"]\n\
         [[step]]\nat = \"2s\"\nput = { key = \"x\", value = \"1\" }\n\
         [[step]]\nput = { key = \"x\", value = \"2\" }\n\
         [[step]]\nput = { client = \"other\", key = \"y\", value = \"1\", node = \"S4\" }",
    );
    let down = until(&mut run, Subject::Operation(1), |answer| {
        matches!(answer, Explanation::Operation(why)
            if matches!(why.state, OperationState::NotTaken { .. }))
    });
    assert!(
        down.contains(", which is down (§8). The proxy will try S"),
        "{down}"
    );
    let refused = until(&mut run, Subject::Operation(1), |answer| {
        matches!(answer, Explanation::Operation(why)
            if matches!(why.state, OperationState::NoLeaderKnown { .. }))
    });
    assert!(
        refused.starts_with(
            "The operation is waiting. None of the servers tried so far could serve it (§8). S"
        ),
        "{refused}"
    );
    says(
        &run,
        Subject::Operation(2),
        "The operation has not been sent yet, because its client is still waiting for the reply to an earlier one (dissertation §6.3).",
    );
    says(
        &run,
        Subject::Operation(3),
        "The operation failed, because it was sent to S4, which was not the leader (§8).",
    );
}

#[test]
fn explains_unfollowed_leader_hint() {
    // S1 leads until its own removal is committed, which needs the isolated S3.
    let after = |until: u64, proxy: &str| {
        let mut run = steps(&format!(
            "nodes = 3\n{proxy}[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
             [[step]]\nat = \"500ms\"\nisolate = \"S3\"\n[[step]]\nremove = \"S1\"\n\
             [[step]]\nput = {{ key = \"x\", value = \"1\" }}"
        ));
        run.run_to(at_millis(until));
        let why = click(&run, Subject::Operation(1)).expect("it was asked");
        is_said_in_every_language(&why);
        why.to_string()
    };
    let named = "S2 named S1 as the leader, but the proxy tries only voters, and S1 is not one.";
    let said = after(900, "");
    assert!(
        said.contains(&format!(
            " could serve it (§8). {named} The proxy will try S"
        )),
        "{said}"
    );
    let said = after(2_000, "[proxy]\nretries = 1\n");
    assert!(
        said.contains(&format!(
            " had been rejected (§8). {named} In fact, the operation did not take effect"
        )),
        "{said}"
    );
    let said = after(900, "[proxy]\nfollow_hints = true\n");
    assert!(
        said.starts_with("The operation is waiting at S1 for entry 3. This entry is uncommitted."),
        "{said}"
    );
}

#[test]
fn proxy_detects_crash_after_round_trip() {
    // The leader fails while one operation waits at it and another is on its way.
    let run_with = |detects: bool, step: &str| {
        steps(&format!(
            "nodes = 3\n[proxy]\nlatency = \"2ms\"\ndetect_down = {detects}\n\
             [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
             [[step]]\nat = \"500ms\"\nput = {{ key = \"x\", value = \"1\" }}\n\
             [[step]]\nat = \"505ms\"\nput = {{ client = \"other\", key = \"y\", value = \"1\" }}\n\
             [[step]]\nat = \"506ms\"\n{step} = \"S1\""
        ))
    };
    let mut run = run_with(true, "crash");
    let mut told = Vec::new();
    let mut answers = Vec::new();
    while run.advance(at_millis(515)) != Advance::Idle {
        let words = run.world().happenings().iter();
        let words = words.filter_map(|happening| event_line(happening, run.world()));
        told.extend(words.map(|line| line.text(Lang::English)));
        for number in 1..=run.world().operations().len() as u64 {
            let why = click(&run, Subject::Operation(number)).expect("it was asked");
            is_said_in_every_language(&why);
            answers.push(why.to_string());
        }
    }
    for expected in [
        "S1 crashed before it replied to “write x=1” from c1, and the connection breaks.",
        "“write x=1” from c1 goes to S2 (attempt 2).",
        "S1 is down and refuses the connection for “write y=1” from other.",
        "“write y=1” from other goes to S2 (attempt 2).",
    ] {
        assert!(told.iter().any(|words| words == expected), "{told:#?}");
    }
    for expected in [
        "The operation is waiting. S1 crashed before it could reply (§8). The proxy will try S2 next, at 0.508 s.",
        "The operation is waiting. S1 was down when the request arrived (§8). The proxy will try S2 next, at 0.511 s.",
    ] {
        assert!(answers.iter().any(|why| why == expected), "{answers:#?}");
    }
    // No node is left that could know a leader.
    run.act(Action::Crash(s(2))).expect("it is up");
    run.act(Action::Crash(s(3))).expect("it is up");
    let none = until(&mut run, Subject::Operation(2), |answer| {
        matches!(answer, Explanation::Operation(why)
            if matches!(why.state, OperationState::NoLeaderKnown { disconnected, .. } if disconnected.len() == 3))
    });
    assert!(
        none.contains(" S1, S2 and S3 are down. The proxy will try S"),
        "{none}"
    );
    // A paused node never refuses a connection. A crashed one does so only with `detect_down`.
    let tries = |detects: bool, step: &str| {
        let mut run = run_with(detects, step);
        run.run_to(at_millis(900));
        run.world().operations()[0].tries
    };
    assert_eq!((tries(false, "crash"), tries(true, "pause")), (1, 1));
}

#[test]
fn predicts_next_server_that_proxy_asks() {
    // S1 leads until the step `then`.
    let told = |config: &str, then: &str| {
        let mut run = steps(&format!(
            "nodes = 3\n[network]\nlatency = \"10ms\"\n{config}\n\
             [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
             [[step]]\nat = \"500ms\"\nput = {{ key = \"x\", value = \"1\" }}\n\
             [[step]]\nat = \"600ms\"\n{then}\n\
             [[step]]\nput = {{ key = \"x\", value = \"2\" }}\n\
             [[step]]\nat = \"640ms\"\ntimeout = \"S2\""
        ));
        run.run_to(at_millis(599));
        let (mut told, mut tries) = (Vec::new(), 0);
        loop {
            let next = run.world().proxy_asks_next(2);
            if run.advance(at_millis(20_000)) == Advance::Idle {
                break;
            }
            let world = run.world();
            for happening in world.happenings() {
                if let Happening::Operation {
                    number: 2,
                    step: OperationStep::Tried { node, attempt },
                } = *happening
                {
                    tries = attempt;
                    assert!(
                        attempt == 1 || next == Some((node, world.now())),
                        "{next:?}"
                    );
                }
            }
            if let Some(waits) = waiting(world, run.witness(), 2) {
                for lang in Lang::ALL {
                    let said = [Some(waits.reason(lang)), waits.proxy_next(lang)];
                    assert!(said.iter().flatten().all(|said| !said.contains('{')));
                }
                let next = waits
                    .proxy_next(Lang::English)
                    .map(|next| format!("; {next}"));
                let line = waits.reason(Lang::English) + &next.unwrap_or_default();
                if told.last() != Some(&line) {
                    told.push(line);
                }
            }
        }
        assert!(tries > 1, "{told:#?}");
        assert!(matches!(
            run.world().operations()[1].outcome,
            Outcome::Ok(_)
        ));
        told
    };
    let attentive = "[proxy]\nfollow_hints = true\ndetect_down = true";
    let asked = ["on its way", "on its way to S1"];
    let answered = [
        "on its way to S2",
        "S2 knows it is on 1 of 3, needs 2",
        "the reply is on its way",
    ];
    let crashed = told(attentive, "crash = \"S1\"");
    assert_eq!(crashed[..2], asked);
    assert_eq!(
        crashed[2..5],
        [
            "S1 is down; the client plans to try S2",
            "on its way to S2",
            "S2 is not the leader; the client plans to try S1"
        ]
    );
    assert!(
        crashed.ends_with(&answered.map(str::to_owned)),
        "{crashed:#?}"
    );
    let paused = told("", "pause = \"S1\"");
    assert_eq!(paused[1], "S1 is paused; the client plans to try S2");
    assert_eq!(paused[2..], answered);
    let cut_off = told(attentive, "isolate = \"S1\"");
    assert_eq!(cut_off[..2], asked);
    assert_eq!(
        cut_off[2],
        "S1 knows it is on 1 of 3, needs 2; the client plans to try S2"
    );
    assert_eq!(cut_off[3..], answered);
}

#[test]
fn explains_superseded_entry_after_compaction() {
    let mut run = steps(
        "nodes = 3\n[network]\nlatency = \"10ms\"\n[raft]\nsnapshot_after = 5\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"500ms\"\nisolate = \"S1\"\n\
         [[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }\n\
         [[step]]\nat = \"2s\"\nload = { clients = 2, rate = 50, keys = 2, writes = 1, until = \"4s\" }",
    );
    run.run_to(at_millis(4_000));
    let world = run.world();
    let first = |node| world.server(node).map(|server| server.log().first_index());
    assert!(
        [s(2), s(3)]
            .map(first)
            .iter()
            .all(|first| *first > Some(LogIndex(2)))
    );
    let why = click(&run, entry(s(1), 2)).expect("it is there");
    is_said_in_every_language(&why);
    let Explanation::Entry(of) = &why.state.answer else {
        panic!("{why}");
    };
    let is_meant = |state: &EntryStatus| matches!(state, EntryStatus::Superseded { term: Term(1), committed, is_dropped: true, .. } if *committed > Term(1));
    assert!(is_meant(&of.state), "{why}");
}

/// Writes x=1 through the leader S2, waits for the answer, then crashes and restarts all nodes.
const WRITTEN_AND_DOWN: &str = "nodes = 3\n[network]\nlatency = \"10ms\"\n\
     [[step]]\nat = \"10ms\"\ntimeout = \"S2\"\n\
     [[step]]\nat = \"500ms\"\nput = { key = \"x\", value = \"1\" }\n\
     [[step]]\nat = \"1s\"\ncrash = [\"S1\", \"S2\", \"S3\"]\n\
     [[step]]\nat = \"1100ms\"\nrestart = [\"S1\", \"S2\", \"S3\"]";

#[test]
fn entry_stays_committed_when_witnesses_are_down() {
    let mut run = steps(WRITTEN_AND_DOWN);
    run.run_to(at_millis(900));
    let outcome = &run.world().operations()[0].outcome;
    assert!(matches!(outcome, Outcome::Ok(_)), "{outcome:?}");
    // First while all nodes are down, then after their restart and before an election.
    for now in [1_050, 1_120] {
        run.run_to(at_millis(now));
        let why = click(&run, entry(s(1), 2)).expect("it is there");
        is_said_in_every_language(&why);
        let said = why.to_string();
        assert!(
            said.starts_with(
                "This entry from term 1 is committed. S2, the leader of term 1, advanced its commitIndex over the entry at "
            ),
            "{said}"
        );
        assert!(
            said.ends_with(
                " No server that is up knows this. A new leader finds out by committing an entry from its own term (§5.4.2)."
            ),
            "{said}"
        );
    }
    run.run_to(at_millis(3_000));
    let said = click(&run, entry(s(1), 2))
        .expect("it is there")
        .to_string();
    assert!(said.contains("commitIndex is 3"), "{said}");
}

#[test]
fn explains_superseded_entry_when_witnesses_are_down() {
    let mut run = steps(
        "nodes = 3\n[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"500ms\"\nisolate = \"S1\"\n\
         [[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }\n\
         [[step]]\nat = \"2s\"\ncrash = [\"S1\", \"S2\", \"S3\"]",
    );
    run.run_to(at_millis(2_100));
    let why = click(&run, entry(s(1), 2)).expect("it is there");
    is_said_in_every_language(&why);
    let said = why.to_string();
    assert!(
        said.starts_with(
            "This entry will never be committed. It is from term 1, and an entry from term "
        ),
        "{said}"
    );
}

#[test]
fn explains_follower_of_deposed_leader() {
    let follows = |step: &str| {
        let mut run = steps(&format!(
            "[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S2\"\n\
             [[step]]\nat = \"500ms\"\n{step}"
        ));
        run.run_to(at_millis(501));
        let why = click(&run, Subject::Node(s(1))).expect("it is there");
        is_said_in_every_language(&why);
        let said = why.to_string();
        let (follows, _) = said.split_once(". It will time out").expect("it waits");
        follows.to_owned()
    };
    assert_eq!(
        follows("heal = true"),
        "S1 follows S2, the leader of term 1"
    );
    assert_eq!(
        follows("crash = \"S2\""),
        "S1 still follows S2, the leader of term 1. It has not noticed yet that S2 is down"
    );
    assert_eq!(
        follows("pause = \"S2\""),
        "S1 still follows S2, the leader of term 1. It has not noticed yet that S2 is paused"
    );
    assert_eq!(
        follows("crash = \"S2\"\n[[step]]\nrestart = \"S2\""),
        "S1 still follows S2 in term 1. It has not noticed yet that S2 is no longer the leader of that term"
    );
}

#[test]
fn doomed_operation_is_retried() {
    let mut run = steps(
        "[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"400ms\"\nput = { key = \"x\", value = \"1\" }\n\
         [[step]]\nat = \"500ms\"\nisolate = \"S1\"\n\
         [[step]]\nput = { key = \"x\", value = \"2\" }",
    );
    let is_hopeless = |answer: &Explanation| matches!(answer, Explanation::Entry(why) if matches!(why.state, EntryStatus::Superseded { .. }));
    until(&mut run, entry(s(1), 3), is_hopeless);
    let why = click(&run, Subject::Operation(2)).expect("it was asked");
    is_said_in_every_language(&why);
    let said = why.to_string();
    assert!(
        said.starts_with(
            "The operation is waiting at S1 for entry 3. This entry will never be committed. It is from term 1, and "
        ),
        "{said}"
    );
    let (_, again) = said
        .split_once(" The proxy will try S2 next, at ")
        .unwrap_or_else(|| panic!("{said}"));
    let tries = |run: &Run| run.world().operations()[1].tries;
    assert_eq!(tries(&run), 1);
    while tries(&run) == 1 {
        assert_ne!(run.advance(at_millis(60_000)), Advance::Idle);
    }
    assert_eq!(again, format!("{}.", run.world().now().rounded()));
}

#[test]
fn refusal_in_flight_gives_reason() {
    let refusal = |config: &str, then: &str| {
        let mut run = steps(&format!(
            "{config}\n[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\n{then}"
        ));
        loop {
            let sent = run.world().flights().find_map(|flight| {
                let head = flight.head();
                let is_no = matches!(
                    head.says,
                    MessageSummary::RequestVoteReply { granted: false }
                        | MessageSummary::PreVoteReply { granted: false, .. }
                );
                is_no.then_some(head)
            });
            if let Some(head) = sent {
                let why = click(&run, Subject::Message(head.id)).expect("it is there");
                is_said_in_every_language(&why);
                return (why.to_string(), run, head);
            }
            assert_ne!(run.advance(at_millis(60_000)), Advance::Idle);
        }
    };
    // The same holds if the answer waits for the disk.
    for disk in ["", "[disk]\nsync = \"3ms\""] {
        let (said, mut run, head) = refusal(disk, "timeout = [\"S1\", \"S2\"]");
        let expected = format!(
            "{0} refuses to vote for {1}. {0} has already voted for ",
            head.from, head.to
        );
        assert!(said.starts_with(&expected), "{said}");
        run.act(Action::Crash(head.from)).expect("it is up");
        let later = click(&run, Subject::Message(head.id)).expect("it is there");
        assert!(later.to_string().starts_with(&expected), "{later}");
    }
    let (said, ..) = refusal(
        "[raft]\npre_vote = true",
        "timeout = \"S1\"\n[[step]]\nat = \"500ms\"\ntimeout = \"S2\"",
    );
    assert!(
        said.contains(" would not vote for S2. ")
            && said.contains(" is still the leader (dissertation §4.2.3). "),
        "{said}"
    );
}

#[test]
fn groups_voters_by_refusal_reason() {
    let mut run =
        steps("[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = [\"S1\", \"S2\"]");
    run.run_to(at_millis(25));
    let why = click(&run, Subject::Node(s(2))).expect("it is there");
    is_said_in_every_language(&why);
    let said = why.to_string();
    let expected = " S1 has already voted for itself, and a server votes only once in a term (§5.2). S3, S4 and S5 have already voted for S1, and a server votes only once in a term (§5.2). ";
    assert!(said.contains(expected), "{said}");
}

#[test]
fn read_rule_is_named_only_for_reads() {
    let mut run = steps(
        "[raft]\nmutant = \"read-without-quorum\"\n\
         [[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\" }\n\
         [[step]]\nat = \"2s\"\nget = { key = \"x\" }",
    );
    run.run_to_end();
    let is_wrong = |number| {
        let why = click(&run, Subject::Operation(number)).expect("it was asked");
        why.state.wrong.contains(RuleChange::ReadWithoutQuorum)
    };
    assert_eq!([1, 2].map(is_wrong), [false, true]);
    let mut run = steps(
        "[raft]\nmutant = \"no-client-dedup\"\n\
         [[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\" }",
    );
    run.run_to_end();
    let why = click(&run, Subject::Operation(1)).expect("it was asked");
    assert!(
        why.state.wrong.contains(RuleChange::NoClientDedup),
        "it is of writes"
    );
}

#[test]
fn explains_entry_lost_in_crash() {
    let mut run = steps(
        "[network]\nlatency = \"10ms\"\n[disk]\nsync = \"20ms\"\nlose_unsynced = true\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\", node = \"S1\" }",
    );
    let is_there = |answer: &Explanation| matches!(answer, Explanation::Entry(why) if matches!(why.state, EntryStatus::Waits { .. }));
    until(&mut run, entry(s(1), 2), is_there);
    let now = run.world().now().rounded();
    run.act(Action::Crash(s(1))).expect("it is up");
    let sentence = format!(
        "There is no such entry. The log ends with entry 1 (§5.3). The entry that used to be at this index was lost at {now}, when its server crashed before the entry reached the disk. The server had not yet acknowledged the entry (Figure 2, persistent state)."
    );
    says(&run, entry(s(1), 2), &sentence);
}

#[test]
fn explains_waiting_membership_change() {
    let mut run = Run::of(file("changes_wait_their_turn"));
    let mut seen = [false; 3];
    loop {
        for server in run.world().servers() {
            let why = click(&run, Subject::Node(server.id())).expect("it is there");
            let Explanation::Node(NodeWhy::Leads(leads)) = &why.state.answer else {
                continue;
            };
            let Some((wait, _)) = leads.change else {
                continue;
            };
            is_said_in_every_language(&why);
            let place = match wait {
                ChangeWait::OwnTerm { .. } => 0,
                ChangeWait::Commit { index } => {
                    assert!(index > server.commit_index());
                    1
                }
                ChangeWait::CatchUp { learners, .. } => {
                    assert!(!learners.is_empty());
                    2
                }
            };
            seen[place] = true;
        }
        if run.advance(at_millis(60_000)) == Advance::Idle {
            break;
        }
    }
    assert_eq!(seen, [true; 3]);
}

#[test]
fn missing_subject_has_no_explanation() {
    let run = Run::of(file("basic_write_and_read"));
    for subject in [
        Subject::Node(s(9)),
        entry(s(9), 1),
        entry(s(1), 0),
        Subject::Message(1_000),
        Subject::Operation(0),
        Subject::Operation(1),
        vote_of(1, 9),
    ] {
        assert!(click(&run, subject).is_none(), "{subject:?}");
    }
    says(
        &run,
        entry(s(1), 1),
        "There is no such entry. The log is empty (§5.3).",
    );
}

/// Asks about every subject, and checks each answer against the world.
fn ask_everything(run: &Run, heard: &mut BTreeSet<String>) {
    every_subject(run, |subject| {
        let why = click(run, subject);
        let why = why.unwrap_or_else(|| panic!("there is an answer about {subject:?}"));
        if heard.insert(why.to_string()) {
            is_said_in_every_language(&why);
        }
        holds(run.world(), subject, &why);
    });
}

/// Covers only the latest entries and operations.
fn every_subject(run: &Run, mut ask: impl FnMut(Subject)) {
    let world = run.world();
    ask(Subject::Leader);
    for server in world.servers() {
        let node = server.id();
        ask(Subject::Node(node));
        let last = server.log().last_index().0;
        for index in (1..=last + 1).rev().take(12) {
            ask(entry(node, index));
        }
        for other in world.servers() {
            ask(vote_of_nodes(node, other.id()));
        }
    }
    let under_way = world.flights().chain(world.lost());
    for flight in under_way {
        ask(Subject::Message(flight.id()));
    }
    let operations = world.operations().len() as u64;
    for number in (1..=operations).rev().take(12) {
        ask(Subject::Operation(number));
    }
}

/// Asserts that all languages have the same numbers, nodes and sections in any order, and that no
/// placeholder is left.
fn is_said_in_every_language(why: &Click) {
    let english = why.to_string();
    assert!(
        english.contains('§') || english.contains("Fig"),
        "{english}"
    );
    // A translation may write "one" as a digit.
    let without_ones = |said: &str| -> Vec<String> {
        let said = with_decimal_points(said);
        let others = numbers(&said).into_iter().filter(|&number| number != "1");
        others.map(str::to_owned).collect()
    };
    for said in Lang::ALL.map(|lang| why.reasoning.say(lang)) {
        assert_eq!(
            without_ones(&english),
            without_ones(&said),
            "{english}\n{said}"
        );
        assert!(!said.contains(['{', '}', '\u{3}']), "{said}");
        assert!(!said.contains("  ") && !said.contains(" ;"), "{said}");
    }
}

/// A comma between two digits is a decimal sign.
fn with_decimal_points(said: &str) -> String {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let mut text = said.to_owned();
    for (at, _) in said.match_indices(',') {
        if said[..at].ends_with(is_digit) && said[at + 1..].starts_with(is_digit) {
            text.replace_range(at..=at, ".");
        }
    }
    text
}

/// The numbers in a sentence, sorted, with the `§` of a section or the `S` of a node.
fn numbers(said: &str) -> Vec<&str> {
    let is_other = |c: char| !c.is_ascii_digit() && !"§.S".contains(c);
    // An English sentence that lacks a translation may be followed by a name without a space.
    let parts = said.split(is_other).flat_map(|part| {
        let (number, name) = part.split_at(part.find(".S").unwrap_or(0));
        [number.trim_matches('.'), name.trim_matches('.')]
    });
    let mut numbers: Vec<&str> = parts
        .filter(|part| part.contains(|c: char| c.is_ascii_digit()))
        .collect();
    numbers.sort_unstable();
    numbers
}

/// Asserts that the claims of the answer are true.
fn holds(world: &World, subject: Subject, why: &Click) {
    match (&why.state.answer, subject) {
        (Explanation::Node(NodeWhy::Unsettled { now, .. }), _) => {
            let answer = Explanation::Node((**now).clone());
            let settled = Click {
                state: Why {
                    answer,
                    ..why.state
                },
                reasoning: why.reasoning.clone(),
            };
            holds(world, subject, &settled);
        }
        (Explanation::Leader(leader), _) => leader_holds(world, leader),
        (Explanation::Node(NodeWhy::Leads(leads)), Subject::Node(id)) => {
            assert!(world.server(id).is_some_and(|server| server.is_leader()));
            let won = leads.election.expect("it was seen");
            assert!(won.votes.is_quorum(), "{why}");
            assert_eq!(won.term, leads.term);
        }
        (Explanation::Node(NodeWhy::Campaigns(contender)), _) => {
            let no: NodeSet = contender.refused.iter().map(|(node, _)| *node).collect();
            let sets = [
                contender.votes.nodes(),
                no,
                contender.unreachable,
                contender.unanswered,
            ];
            for (place, one) in sets.iter().enumerate() {
                for other in &sets[place + 1..] {
                    assert!(one.intersection(*other).is_empty(), "{why}");
                }
            }
            let all = sets.into_iter().fold(NodeSet::EMPTY, NodeSet::union);
            let mut silent = contender.votes.of().electorate().difference(all);
            silent.remove(contender.node);
            assert!(silent.is_empty(), "{why}: nothing is said of {silent}");
        }
        (Explanation::Entry(entry), _) => entry_holds(world, entry.node, entry.index, &entry.state),
        (Explanation::Vote(VoteWhy::Refused { why: refusal, .. }), _) => match *refusal {
            VoteRefusal::LogNotUpToDate { candidate, own } => assert!(candidate < own, "{why}"),
            VoteRefusal::StaleTerm { candidate, current } => assert!(candidate <= current, "{why}"),
            _ => {}
        },
        (Explanation::Operation(operation), _) => {
            if let OperationState::AtNode { node, .. } = operation.state {
                assert!(
                    world.server(node).is_some_and(|server| server.is_up()),
                    "{why}"
                );
            }
        }
        _ => {}
    }
}

fn leader_holds(world: &World, leader: &LeaderWhy) {
    let leads = |server: &Server| server.is_leader() && !server.is_paused();
    let has_leader = world.servers().iter().any(leads);
    assert_eq!(matches!(leader, LeaderWhy::Leads(_)), has_leader);
    if let LeaderWhy::Missing(_, election) = leader {
        election_holds(world, election);
    }
}

fn election_holds(world: &World, election: &ElectionWhy) {
    match election {
        ElectionWhy::NobodyCan(cause) => match cause {
            NoWinnerCause::TooFewUp { up: count, .. } | NoWinnerCause::OutOfReach(_, count) => {
                assert!(!count.is_quorum())
            }
            NoWinnerCause::DisksHang(servers) | NoWinnerCause::Outdated { ahead: servers, .. } => {
                assert!(!servers.is_empty())
            }
            NoWinnerCause::TooSlow(_) => {}
        },
        ElectionWhy::Split { contenders, .. } => {
            assert!(contenders.len() > 1);
            assert!(
                contenders
                    .iter()
                    .all(|contender| !contender.votes.is_quorum())
            );
        }
        ElectionWhy::Campaign(contender) => assert!(!contender.votes.is_quorum()),
        ElectionWhy::Timeout { due, .. } => assert!(*due >= world.now()),
        ElectionWhy::OutOfTime { now, .. } | ElectionWhy::Unsettled { now, .. } => {
            election_holds(world, now)
        }
        ElectionWhy::InStep { .. } | ElectionWhy::NobodyMay | ElectionWhy::ByHand => {}
    }
}

fn entry_holds(world: &World, node: NodeId, index: LogIndex, state: &EntryStatus) {
    let server = world.server(node).expect("it is there");
    let up_to = server.commit_index();
    match state {
        EntryStatus::Absent { last } => assert!(index > *last && up_to <= *last),
        EntryStatus::InSnapshot { snapshot } => assert!(index <= *snapshot),
        EntryStatus::Committed { first, .. } => {
            assert!(index <= up_to);
            assert!(first.is_none_or(|first| first.index >= index && first.at <= world.now()));
        }
        EntryStatus::CommittedUnknown { .. } | EntryStatus::Superseded { by: None, .. } => {
            let servers = world.servers().iter();
            assert!(servers.map(Server::commit_index).all(|known| known < index));
        }
        EntryStatus::CommittedElsewhere { by, .. }
        | EntryStatus::LeaderUnaware { by, .. }
        | EntryStatus::Superseded { by: Some(by), .. } => {
            assert!(index > up_to);
            assert!(
                world
                    .server(*by)
                    .is_some_and(|by| by.commit_index() >= index)
            );
        }
        EntryStatus::Declared { .. } => assert!(!world.config().raft.policy.is_correct()),
        EntryStatus::Waits { term, what }
        | EntryStatus::Doomed { term, what }
        | EntryStatus::CommittedUncounted { term, what, .. } => {
            assert!(index > up_to);
            waits(world, (index, *term), what);
        }
        EntryStatus::Unguaranteed { facts, .. } => entry_holds(world, node, index, facts),
    }
}

fn waits(world: &World, (index, term): (LogIndex, Term), what: &Uncommitted) {
    let have = |count: &Count| {
        let has = |id: NodeId| {
            world
                .server(id)
                .is_some_and(|server| server.keeps(index, term))
        };
        assert!(
            count.nodes().iter().all(has),
            "{count:?} have {index} of {term}"
        );
    };
    match what {
        Uncommitted::TooFew {
            leader,
            on,
            missing,
        } => {
            have(on);
            assert!(!on.is_quorum());
            let mut others = missing.down.union(missing.paused);
            others = others.union(missing.cut).union(missing.under_way);
            if missing.own_disk {
                others.insert(*leader);
            }
            assert_eq!(others, on.others());
        }
        Uncommitted::OlderTerm {
            on, current_term, ..
        } => {
            have(on);
            assert!(term < *current_term);
        }
        Uncommitted::Stopped { on, .. } | Uncommitted::AtNextAnswer { on, .. } => {
            have(on);
            assert!(on.is_quorum());
        }
        Uncommitted::NotOnLeader { found, .. } => assert_ne!(*found, Some(term)),
        Uncommitted::NoLeader(why) => assert!(!matches!(**why, LeaderWhy::Leads(_))),
        Uncommitted::Replaced { on, .. } => have(on),
        Uncommitted::Unseen { .. } => panic!("this is no trace"),
    }
}

/// The rules that `why` predicts for each message that arrives next.
fn foretold(run: &mut Run) -> Vec<(u64, Vec<Rule>)> {
    let Some(next) = run.next_time() else {
        return Vec::new();
    };
    let world = run.world();
    let due = world.flights().filter(|flight| flight.arrives() == next);
    let ids: Vec<u64> = due.map(|flight| flight.id()).collect();
    let told = ids
        .into_iter()
        .filter_map(|id| match run.why(Subject::Message(id))?.answer {
            Explanation::Message(MessageWhy::UnderWay {
                fate: MessageForecast::Arrives { rules, .. },
                ..
            }) => Some((id, rules)),
            _ => None,
        });
    told.collect()
}

/// Asserts that the predicted rules fire, as far as one event shows them.
fn comes_true(run: &Run, told: &[(u64, Vec<Rule>)]) -> u64 {
    let happenings = run.world().happenings();
    let Some(Happening::Delivered(head)) = happenings.first() else {
        return 0;
    };
    let Some((_, rules)) = told.iter().find(|(id, _)| *id == head.id) else {
        return 0;
    };
    let fired = happenings.iter().filter_map(|happening| match happening {
        Happening::Rule(node, rule) if *node == head.to => Some(rule),
        _ => None,
    });
    for (told, fired) in rules.iter().zip(fired) {
        assert_eq!(told, fired);
    }
    1
}

#[test]
fn explanations_hold_and_predictions_come_true() {
    let mut came_true = 0;
    let mut heard = BTreeSet::new();
    for (name, seeds) in [
        ("chaos", 1..=4),
        ("chaos_pre_vote", 1..=3),
        ("chaos_snapshots", 1..=3),
        ("joint_consensus", 1..=2),
        ("changes_wait_their_turn", 1..=2),
        ("lease", 1..=2),
    ] {
        let script = file(name);
        for seed in seeds {
            let mut run = Run::new(script.clone(), seed);
            let end = script.until;
            for turn in 0_u64.. {
                let told = match turn % 5 {
                    0 => foretold(&mut run),
                    _ => Vec::new(),
                };
                match run.advance(end) {
                    Advance::Event => came_true += comes_true(&run, &told),
                    Advance::Script => {}
                    Advance::Idle => break,
                }
                if turn % 31 == 0 {
                    ask_everything(&run, &mut heard);
                }
            }
        }
    }
    assert!(came_true > 1_000, "{came_true}");
}

#[test]
fn explains_wait_for_hung_disk() {
    let mut run = Run::of(file("hung_disk"));
    run.run_to(at_millis(3_000));
    let why = click(&run, entry(s(1), 2)).expect("it is there");
    is_said_in_every_language(&why);
    assert_eq!(
        why.to_string(),
        "This entry is uncommitted. The leader, S1, knows that the entry is stored on 0 of 5 servers, but needs 3 (§5.3). The leader's own disk hangs, but heartbeats need no disk. CheckQuorum does not notice the fault. The leader sends an entry only after it has written the entry to its own disk."
    );
    let waits = waiting(run.world(), run.witness(), 1).expect("it has not been answered");
    assert_eq!(waits.reason(Lang::English), "the disk of S1 hangs");
}

#[test]
fn leader_of_ended_term_replaces_nothing() {
    let text = r#"
nodes = 3
until = "360ms"
[[step]]
at = "10ms"
timeout = "S1"
[[step]]
at = "200ms"
isolate = "S1"
[[step]]
at = "210ms"
put = { key = "x", value = "1", node = "S1" }
[[step]]
at = "300ms"
timeout = "S2"
[[step]]
at = "338ms"
crash = "S2"
"#;
    let mut run = steps(text);
    run.run_to_end();
    says(
        &run,
        Subject::Entry {
            node: s(3),
            index: LogIndex(2),
        },
        "This entry is committed, but no server knows that yet (§5.4.2). S2 and S3 stored entry 2, but no leader counted enough copies. Only a leader can find that out. S1 still leads term 1, but no server leads a later term. No server can get replies from a majority (§5.2). S1 comes closest: it can count on at most 1 of 3 servers, but needs 2. S2 is down. S1 cannot exchange messages with S3.",
    );
}

/// The English answer, after checking the other languages against it.
#[track_caller]
fn told(run: &Run, subject: Subject) -> String {
    let why = click(run, subject).expect("there is such a thing");
    is_said_in_every_language(&why);
    why.to_string()
}

#[test]
fn leader_removing_own_entry_still_leads() {
    let mut run = steps(
        "nodes = 3\n[raft]\nmutant = \"leader-drops-stuck-entry\"\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\ncut = { from = [\"S2\", \"S3\"], to = \"S1\" }\n\
         [[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }",
    );
    run.run_to_end();
    assert!(run.world().server(s(1)).is_some_and(Server::is_leader));
    let said = told(&run, Subject::Operation(1));
    let expected = "The client does not know the outcome of this operation. S1 accepted the request as the leader and appended entry 2. At 1.";
    assert!(said.starts_with(expected), "{said}");
    let removed = " it deleted that entry from its own log, which a leader must never do (§5.3). ";
    assert!(said.contains(removed), "{said}");
    let entry = told(&run, entry(s(1), 2));
    assert!(
        entry.contains(". Its server was the leader, and a leader must never delete entries"),
        "{entry}"
    );
}

#[test]
fn explains_deposed_and_reelected_leader() {
    let mut run = steps(
        "nodes = 3\n[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\", node = \"S1\" }\n\
         [[step]]\nat = \"1001ms\"\ntimeout = \"S2\"\n[[step]]\nat = \"1100ms\"\ntimeout = \"S1\"",
    );
    run.run_to(at_millis(1_200));
    assert_eq!(run.world().leader(), Some(s(1)));
    let said = told(&run, Subject::Operation(1));
    let expected = "The client does not know the outcome of this operation. S1 accepted the request as the leader, but stepped down, and replied that it could not confirm it (§8). ";
    assert!(said.starts_with(expected), "{said}");
}

#[test]
fn explains_unanswered_read() {
    // The leader S1 is isolated, and gets a read `after` that.
    let read = |config: &str, after: &str| {
        let mut run = steps(&format!(
            "nodes = 3\n{config}\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
             [[step]]\nat = \"1s\"\nisolate = \"S1\"\n\
             [[step]]\nafter = \"{after}\"\nget = {{ key = \"x\", node = \"S1\" }}"
        ));
        run.run_to_end();
        told(&run, Subject::Operation(1))
    };
    assert_eq!(
        read("", "1ms"),
        "The client does not know the outcome of this operation. The only attempt timed out. S1 could not serve the read, because no majority had confirmed its leadership (dissertation §6.4). S1 was cut off from all other servers."
    );
    let lease = read("[raft]\nreads = \"lease\"", "400ms");
    assert!(
        lease.contains(" its leadership (dissertation §6.4). It had no valid lease."),
        "{lease}"
    );
    let deposed = read("[raft]\ncheck_quorum = true", "1ms");
    assert!(
        deposed.ends_with("stepped down, and replied that it could not confirm it (§8). S1 was cut off from all other servers."),
        "{deposed}"
    );
}

#[test]
fn explains_permanently_split_votes() {
    let leaderless = |config: &str, until: u64| {
        let mut run = steps(&format!(
            "nodes = 3\n{config}\n[[step]]\nat = \"60s\"\nheal = true"
        ));
        run.run_to(at_millis(until));
        let said = told(&run, Subject::Leader);
        // An answer that says "always" must hold for a minute.
        run.run_to(at_millis(60_000));
        let terms = run
            .world()
            .servers()
            .iter()
            .map(|server| server.hard_state().current_term);
        let is_for_ever = run.world().leader().is_none() && terms.min() > Some(Term(100));
        assert_eq!(said.contains("always"), is_for_ever, "{said}");
        said
    };
    let same = "[raft]\nelection_timeout = \"150ms\"";
    for until in [100, 3_010] {
        assert_eq!(
            leaderless(same, until),
            "There is no leader. All running voters have an election timeout of 150 ms and time out at the same moment. In every term each of them votes for itself, so the vote is always split (§5.2)."
        );
    }
    leaderless("", 100);
    leaderless(&format!("{same}\n[[node]]\nid = \"S2\"\nclock = 1.1"), 100);
}

#[test]
fn crashed_new_member_blocks_change() {
    let mut run = steps(
        "nodes = 3\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n[[step]]\nat = \"1s\"\nadd = \"S4\"\n\
         [[step]]\ncrash = \"S4\"",
    );
    run.run_to(at_millis(3_000));
    let said = told(&run, Subject::Node(s(1)));
    let expected = "until S4 has caught up to entry 2. No voter is added before then (dissertation \
                    §4.2.1). The request of S1 to S4 found its receiver down. S4 is down.";
    assert!(said.ends_with(expected), "{said}");
}

#[test]
fn change_waiting_for_term_commit_cites_correction() {
    let mut run = Run::of(file("changes_wait_their_turn"));
    let cited = until(&mut run, Subject::Node(s(1)), |answer| {
        matches!(answer, Explanation::Node(NodeWhy::Leads(leads))
            if matches!(leads.change, Some((ChangeWait::OwnTerm { .. }, _))))
    });
    let correction = "(a later correction to dissertation §4.1, linked from its errata)";
    assert!(cited.contains(correction), "{cited}");
    let rule = Rule::ChangeWaitsForOwnTerm { term: Term(2) };
    assert!(rule.say(Lang::English).contains(correction));
}

#[test]
fn transferring_leader_still_counts_as_leader() {
    let mut run = steps(
        "nodes = 3\n[network]\nlatency = \"10ms\"\n[[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\ntransfer = \"S2\"\n[[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }",
    );
    let is_over = |answer: &Explanation| matches!(answer, Explanation::Operation(why) if matches!(why.state, OperationState::HandedOver { .. }));
    assert_eq!(
        until(&mut run, Subject::Operation(1), is_over),
        "S1 rejected the request, because it was transferring leadership to S2 (dissertation §3.10)."
    );
}

#[test]
fn no_explanation_has_an_empty_list() {
    let is_whole = |said: &str| {
        let holes = ["  ", "()", "( ", " )", " ,", " ;", " :", "when had"];
        assert!(!holes.iter().any(|hole| said.contains(hole)), "{said}");
    };
    let wiped = "nodes = 1\n[[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\" }\n\
                 [[step]]\nafter = \"1s\"\ncrash = \"S1\"\n[[step]]\nwipe = \"S1\"";
    let mut run = steps(wiped);
    run.run_to_end();
    let lost = &run.monitor().violations()[0].detail;
    assert_eq!(
        lost.to_string(),
        "Entry 1 of term 1 was declared committed, but is on no disk."
    );
    assert_eq!(
        told(&run, Subject::Node(s(1))),
        "S1 is down and does nothing until it restarts. Its disk is empty (Figure 2, persistent state)."
    );
    for name in names("").iter().chain(&names("wrong-rules")) {
        let mut run = Run::of(file(name));
        let end = run.scenario().until;
        for turn in 0_u64.. {
            if run.advance(end) == Advance::Idle {
                break;
            }
            for happening in run.world().happenings() {
                if let Happening::Rule(_, rule) = happening {
                    is_whole(&rule.say(Lang::English));
                }
            }
            if turn % 97 == 0 {
                every_subject(&run, |subject| {
                    is_whole(&click(&run, subject).expect("it is there").to_string());
                });
            }
        }
        for violation in run.monitor().violations() {
            is_whole(&violation.detail.to_string());
        }
    }
}

#[test]
fn new_leader_learns_commit_through_own_entry() {
    let mut run = steps(
        r#"network = { latency = "10ms" }
node = [{ id = "S1", log = [1], commit = 1 }, { id = "S2", log = [1] }]
step = [{ at = "1ms", timeout = "S2" }]"#,
    );
    run.run_to(at_millis(25));
    let sentence = "This entry is committed, and S1 knows that. This server is the leader, but does not know yet. It will find out when it commits an entry from term 2, its current term (§5.4.2).";
    says(&run, entry(s(2), 1), sentence);
}

#[test]
fn old_entry_in_every_log_is_safe() {
    let mut run = steps(
        r#"network = { latency = "10ms" }
node = [{ id = "S1", log = [1] }, { id = "S2", log = [1] }, { id = "S3", log = [1] }]
step = [{ at = "1ms", timeout = "S1" }, { at = "22ms", isolate = "S1" }]"#,
    );
    run.run_to(at_millis(100));
    let sentence = "This entry is committed, but no server knows that yet (§5.4.2). S1, S2 and S3 stored entry 1, but no leader counted enough copies. The leader, S1, counts replicas only for entries from term 2, its current term (§5.4.2). The requests of S1 to S2 and S3 met cut links. S1 cannot exchange messages with S2 and S3.";
    says(&run, entry(s(1), 1), sentence);
    let why = click(&run, entry(s(1), 1)).expect("it is there");
    assert_eq!(why.state.outlook(), Some(&Outlook::Safe));
}

#[test]
fn impossible_logs_are_named_with_index() {
    let run = steps(
        r#"node = [{ id = "S1", log = [1, 3, 5] }, { id = "S2", log = [2, 3] }, { id = "S3", log = [2, 4, 5] }]"#,
    );
    assert_eq!(
        run.monitor().violations()[0].detail.to_string(),
        "S1 and S2 both have entry 2 of term 3, but their logs differ at index 1. \
         S1 and S3 both have entry 3 of term 5, but their logs differ at index 2."
    );
}

#[test]
fn answer_time_includes_client_queue() {
    let mut run = steps(
        r#"nodes = 3
step = [
    { at = "1ms", timeout = "S1" },
    { at = "100ms", pause = "S1" },
    { put = { key = "x", value = "1", node = "S1" } },
    { get = { key = "x", node = "S1" } },
    { at = "200ms", resume = "S1" },
]"#,
    );
    run.run_to(at_millis(400));
    let read = run.world().operation(2).unwrap();
    let millis = (read.ended.unwrap().0 - 100_000 + 500) / 1_000;
    assert!(millis > 100);
    says(
        &run,
        Subject::Operation(2),
        &format!(
            "A majority had confirmed the leader after the read arrived, and S1 had applied every write that was saved before the read began. The client got the reply from S1 after {millis} ms (§8)."
        ),
    );
}

#[test]
fn explains_abandoned_membership_change() {
    let mut run = Run::of(file("stuck_change"));
    run.run_to(at_millis(3_500));
    let said = told(&run, Subject::Node(s(1)));
    assert!(
        said.contains(" By Raft's rules, the leader abandons the current change if"),
        "{said}"
    );
    let has_given_up = |answer: &Explanation| matches!(answer, Explanation::Node(NodeWhy::Leads(it)) if it.aborted.is_some());
    let said = until(&mut run, Subject::Node(s(1)), has_given_up);
    assert!(
        said.contains("S1 abandoned the request “change the voters to S1, S2, S3, S5”, because S5 had not caught up"),
        "{said}"
    );
    assert_eq!(
        run.narration().sentence.to_string(),
        "S5 did not catch up. S1 abandons that membership change and turns to the next."
    );
}

#[test]
fn answer_does_not_deny_a_paused_leader() {
    let mut run = steps("step = [{ timeout = 'S1' }, { at = '100ms', pause = 'S1' }]");
    run.run_to(at_millis(110));

    let said = click(&run, Subject::Leader).unwrap().to_string();
    assert!(
        said.starts_with("S1 still leads term 1, but no server leads a later term. S1 is paused."),
        "{said}"
    );
}

#[test]
fn learner_says_why_it_is_no_voter() {
    for (fault, words) in [
        ("crash = 'S1'", "makes S6 a voter only after a new request"),
        ("isolate = 'S6'", "S1 cannot exchange messages with S6"),
    ] {
        let mut run = steps(&format!(
            "step = [{{ timeout = 'S1' }}, {{ at = '300ms', add = 'S6' }}, {{ at = '320ms', {fault} }}]"
        ));
        run.run_to(at_millis(1_500));

        let said = run.answer(Subject::Node(s(6))).say(Default::default());
        assert!(said.contains(words), "{said}");
    }
}

#[test]
fn lost_replies_hide_a_commit_only_during_a_repair() {
    let mut run = steps(
        "step = [{ timeout = 'S1' }, { at = '100ms', crash = 'S2' }, { request = { put = 'x', value = '1' } },
         { at = '200ms', cut = { from = ['S2', 'S3'], to = 'S1' } }, { restart = 'S2' },
         { at = '330ms', request = { put = 'x', value = '2' } }]",
    );
    run.run_to(at_millis(365));

    let said = |server, index| run.answer(entry(s(server), index)).say(Default::default());
    assert!(
        said(2, 1).ends_with("No message gets through on the link from S2 to S1."),
        "{}",
        said(2, 1)
    );
    assert!(said(3, 3).contains("learns of a commit"), "{}", said(3, 3));
}
