//! Ignored text that can change the answers gets a question, and a question loses nothing.

use flotilla_text::i18n::Lang::English;
use flotilla_typed_logs::{LogsProblem, Reading, TypedLogs};

const LOGS: &str = "S1: 1 1 2\nS2: 1 1\nS3: 1";

/// The text of the choice with this label.
#[track_caller]
fn choose(text: &str, label: &str) -> String {
    let question = Reading::of(text).expect_err(text);
    let mut offers = question.offers(English);
    let offer = offers.find(|offer| offer.label == label);
    offer.expect(text).text.to_owned()
}

#[track_caller]
fn assert_asks(text: &str, quote: &str) {
    let question = Reading::of(text).expect_err(text).say(English);
    assert!(question.contains(&format!("“{quote}")), "{question}");
    assert_eq!(choose(text, "These logs are the whole cluster"), LOGS);
}

#[test]
fn sentence_with_a_number_or_a_name_gets_a_question() {
    for sentence in [
        "The cluster has five servers.",
        "If the cluster has 5 servers, who can win?",
        "Question 3: two more servers have empty logs. [4 points]",
        "Consider the logs below, which an operator has copied from a cluster of five.",
        "S2 is the leader.",
        "A fourth server has an empty log.",
        "The second server is down.",
        "The other servers are empty.",
        "The leader is down.",
        "In this question, five servers run Raft.",
        "In this problem 5 servers form a cluster.",
        "Example: five servers",
        "El clúster tiene cinco servidores.",
        "O cluster tem mais dois servidores.",
        "集群有五台服务器。",
        "quorum: 3",
        "servers: 5",
        "2 servers are down",
        "Step 1: S1 sends the entry [3, 2] to all.",
    ] {
        assert_asks(&format!("{sentence}\n{LOGS}"), sentence);
        assert_asks(&format!("{LOGS}\n{sentence}"), sentence);
    }

    for text in [
        "Ann: 1 2\nBen: 1\nBen leads in the next term.",
        "A: 1 2\nB: 1 2\nC: 1\nThe logs of D and E are empty.",
        "Node A: 1 2\nNode B: 1\nThe cluster also has Node C.",
    ] {
        let question = Reading::of(text).expect_err(text);
        assert!(matches!(*question.problem, LogsProblem::Ignored(_)));
    }
}

#[test]
fn remark_or_column_that_may_matter_gets_a_question() {
    assert_asks(
        "S1 (leader of term 3): 1 1 2\nS2: 1 1\nS3: 1",
        "leader of term 3",
    );
    assert_asks("S1: 1 1 2\nS2: 1 1\nS3: 1 (x5)", "x5");
    let table = "|Server|Log|Votes?|\n|S1|1 1 2|yes|\n|S2|1 1|yes|\n|S3|1|no|";
    assert_asks(table, "Votes?");
    assert_asks("S1: 1 1 2\nS2: 1 1\nS3 (learner): 1", "learner");
    let indices = "index 1 2 3 (five servers)";
    assert_asks(&format!("{indices}\n{LOGS}"), indices);
}

#[test]
fn captions_and_known_fields_need_no_question() {
    for line in [
        "Question 3",
        "Q3",
        "问题3（4分）",
        "Figure 7: The logs after a crash",
        "The logs are:",
        "First, could this happen?",
        "Who can become the leader? [4 points]",
        "(b) Which entries are safe? [2]",
        "2. Who can win the next election?",
        "commitIndex: 2 1 1",
        "Current term: 3",
    ] {
        let text = format!("{line}\n{LOGS}");
        assert_eq!(TypedLogs::read(&text).expect(&text).to_string(), LOGS);
    }
}

#[test]
fn each_server_with_an_unclear_crash_is_asked_about() {
    let text = "S1: 1 2\nS2 (was offline): 1\nS3 (was offline): 1";
    let second = choose(text, "Yes, mark as down");
    assert_eq!(
        choose(&second, "No, ignore it"),
        "S1: 1 2\nS2 (down): 1\nS3: 1"
    );

    let text = "S1 [1], crashed S2 [1], crashed S3 [1]";
    let logs = TypedLogs::read(&choose(text, "Yes, mark as down")).expect(text);
    assert_eq!(logs.to_string(), "S1: 1\nS2 (down): 1\nS3 (down): 1");
}

#[test]
fn no_reading_drops_terms_or_doubles_a_server() {
    for (text, reason) in [
        (
            "S1 has log:\n Index: 1 2\n Term: 1 2\nS2 has log:\n Index: 1\n Term: 1",
            "belongs to no server",
        ),
        (
            "[0]: stored [{0 <nil>} {1 7}]\n[1]: stored [{0 <nil>}]\n[0]: stored [{0 <nil>} {1 7} {2 8}]",
            "[0] has two logs",
        ),
    ] {
        let refusal = Reading::of(text).expect_err(text);
        let said = refusal.say(English);
        assert!(refusal.choices.is_empty(), "{said}");
        assert!(
            said.contains(reason) && said.contains("“S1: 1 1 2”"),
            "{said}"
        );
    }
}

#[test]
fn assignment_among_other_logs_gets_a_question() {
    let text = "A: 1 1 2\nB: 1 1\nn = 3";
    assert_eq!(choose(text, "Leave out this line"), "A: 1 1 2\nB: 1 1");
    let with_server = TypedLogs::read(&choose(text, "It is a log")).expect(text);
    assert_eq!(with_server.all().len(), 3);
}

#[test]
fn each_assignment_gets_its_own_question() {
    for logs in ["A: 1 1 2\nB: 1 1", "A: 1\nB: 2"] {
        let second = choose(&format!("{logs}\nf = 1\nn = 3"), "Leave out this line");
        assert_eq!(choose(&second, "Leave out this line"), logs);
    }
}

#[test]
fn q1_is_a_server_among_names_without_a_series() {
    let text = "N1: 1 1 2\nQ1: 1\nT1: 1 1";
    assert_eq!(TypedLogs::read(text).expect(text).all().len(), 3);
}
