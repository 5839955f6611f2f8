//! A line in the middle of an update is no violation.

use std::collections::BTreeMap;

use flotilla_simulator::sim::Stream;

use super::*;

/// Prints each change of a server as single assignments in a random order. Some updates clear the
/// vote before they set it.
fn in_assignments(text: &str, seed: u64) -> String {
    let mut random = Stream::new(seed, "assignments", 0);
    let (mut states, mut out) = (BTreeMap::new(), String::new());
    for line in text.lines() {
        let new: Value = line.parse().expect("it is JSON");
        let old = states.insert(new["nid"].to_string(), new.clone());
        let Some(mut state) = old.filter(|_| new["name"] == "State") else {
            out += &format!("{line}\n");
            continue;
        };
        (state["ts"], state["name"]) = (new["ts"].clone(), new["name"].clone());
        let mut clears_vote = state["term"] != new["term"] && random.below(2) == 0;
        let mut fields = vec!["term", "vote", "role", "log", "commit"];
        while !fields.is_empty() {
            let field = fields.swap_remove(random.below(fields.len() as u64) as usize);
            state[field] = new[field].clone();
            if field == "vote" && std::mem::take(&mut clears_vote) {
                state[field] = Value::Null;
                fields.push(field);
            }
            out += &format!("{state}\n");
        }
    }
    out
}

#[test]
fn correct_rules_logged_per_assignment_violate_nothing() {
    let scenario = test_support::scenario(
        r#"title = "Many elections"
        nodes = 5
        until = "3s"
        [raft]
        election_timeout = "60ms..75ms"
        heartbeat = "40ms"
        [network]
        latency = "2ms..20ms"
        loss = 0.2
        [[step]]
        load = { clients = 2, rate = 8, writes = 1.0, until = "3s" }
        [[step]]
        chaos = { until = "3s" }"#,
    );
    for seed in 1..=4 {
        let text = printed(|out| simulated::run(&scenario, seed, out));
        let whole = warnings(&verdict(&text));
        for order in 1..=3 {
            let split = in_assignments(&text, 3 * seed + order);
            let verdict = verdict(&split);
            assert_eq!(breaches(&verdict), [], "{seed} {order}");
            let is_new =
                |said: &String| !whole.contains(said) && !said.contains("before it stores");
            assert_eq!(
                warnings(&verdict).into_iter().find(is_new),
                None,
                "{seed} {order}"
            );
        }
    }
}

#[test]
fn wrong_rules_logged_per_assignment_are_found() {
    for rule in [
        "forget-vote",
        "vote-cleared-same-term",
        "count-duplicate-votes",
        "count-stale-votes",
        "lead-on-in-higher-term",
        "vote-without-log-check",
        "vote-log-length-only",
        "commit-prior-term",
        "commit-own-last-index",
        "truncate-on-heartbeat",
        "append-without-term-check",
        "leader-drops-stuck-entry",
    ] {
        let properties = |text: &str| {
            let verdict = verdict(text);
            let found = breaches(&verdict).into_iter().chain(possible(&verdict));
            found
                .map(|(name, _)| name)
                .collect::<std::collections::BTreeSet<_>>()
        };
        let (wrong, right) = (
            with_wrong_rule(rule),
            with_wrong_rule(&format!("{rule}_twin")),
        );
        let expected = properties(&wrong);
        assert!(!expected.is_empty(), "{rule}");
        for order in 1..=8 {
            let split = in_assignments(&wrong, order);
            // A vote that nobody has heard of may look like the middle of an update.
            let is_warned =
                rule.starts_with("vote-cleared") && !verdict(&split).warnings.is_empty();
            assert!(
                properties(&split).is_superset(&expected) || is_warned,
                "{rule} {order}"
            );
            let certain = breaches(&verdict(&split));
            assert!(
                certain.iter().all(|it| expected.contains(it.0)),
                "{rule} {order}"
            );
            let right = verdict(&in_assignments(&right, order));
            assert_eq!(breaches(&right), [], "{rule} {order}");
        }
    }
}

/// The violations and warnings after [`COMMIT`], with `step` ms between the lines.
fn findings(step: f64, rows: &str) -> (Vec<(&'static str, u32)>, String) {
    let text = log(&format!("{START}{COMMIT}\n{}", rows.trim()));
    let verdict = verdict(&timed(&text, step));
    (breaches(&verdict), warnings(&verdict).join("\n"))
}

#[test]
fn repeated_vote_counts_if_it_elects_leader() {
    let votes = "State 0 candidate 2 0 1 [1]
        State 2 candidate 2 2 0 []
        State 1 follower  2 0 0 [1]";
    let second = "State 1 follower 2 2 0 [1]";
    assert_eq!(findings(10.0, &format!("{votes}\n{second}")).0, []);
    let with_leader = format!("{votes}\nState 0 leader 2 0 1 [1]\n{second}");
    assert_eq!(findings(10.0, &with_leader).0, [("one-vote-per-term", 13)]);
}

#[test]
fn warns_when_vote_records_the_leader() {
    let (breaches, warnings) = findings(
        10.0,
        "State 2 candidate 1 2 0 []\nState 2 follower 1 0 0 []",
    );
    assert_eq!(breaches, []);
    assert!(
        warnings.contains("already the leader of that term"),
        "{warnings}"
    );
}

#[test]
fn leader_may_step_down_in_its_next_line() {
    let rows = "State 1 candidate 2 1 0 [1]
        State 0 leader   2 1 1 [1]
        State 1 leader   2 1 0 [1]
        State 0 follower 2 1 1 [1]";
    for step in [1.0, 200.0] {
        assert_eq!(findings(step, rows), (vec![], String::new()));
    }
}

#[test]
fn warns_when_handler_undoes_truncation() {
    let rows = "State 0 leader 1 0 1 [1,1]
        State 1 follower 1 0 1 [1,1]
        State 1 follower 1 0 1 []
        State 1 follower 1 0 1 [1]
        wait 80
        State 1 follower 1 0 1 [1,1]";
    let (breaches, warnings) = findings(0.1, rows);
    assert_eq!(breaches, []);
    assert!(
        warnings.contains("has them again in its next lines"),
        "{warnings}"
    );
}

#[test]
fn commit_index_may_rise_before_snapshot() {
    let early = "State 2 follower 1 -1 1 []";
    let installed =
        format!("{early}\nState 2 follower 1 -1 1 {{\"from\":2,\"before\":1,\"terms\":[]}}");
    assert_eq!(findings(10.0, &installed), (vec![], String::new()));
    assert_eq!(findings(10.0, early).0, [("order", 9)]);
}

#[test]
fn server_may_print_before_reading_disk() {
    for [first, second] in [["State", "InitState"], ["InitState", "State"]] {
        let rows = format!("{first} 1 follower 0 -1 0 []\n{second} 1 follower 1 0 0 [1]");
        assert_eq!(findings(1.0, &rows), (vec![], String::new()), "{first}");
    }
}

#[test]
fn rare_last_moment_loss_is_no_warning() {
    let loses = |wait| {
        format!(
            "State 0 leader 1 0 1 [1,1]\nwait {wait}\nState 0 leader 1 0 1 [1,1]\nInitState 0 follower 1 0 0 [1]"
        )
    };
    let restarts = "InitState 1 follower 1 0 0 [1]\n".repeat(4);
    assert_eq!(findings(1.0, &format!("{restarts}{}", loses(0))).1, "");
    for rows in [loses(0), format!("{restarts}{}", loses(200))] {
        assert!(
            findings(1.0, &rows)
                .1
                .contains("restarts without its entries")
        );
    }
}

#[test]
fn warnings_are_counted_beside_violations() {
    let verdict = after_commit(
        "State 2 follower 1 0 0 []
        State 2 follower 1 -1 0 []
        State 1 follower 1 -1 0 [1]
        State 0 leader 1 0 0 [1]",
    );
    assert_eq!(breaches(&verdict), [("monotonic", 12)]);
    let warnings = verdict
        .warnings
        .iter()
        .map(|clue| (clue.line.line, clue.count));
    assert_eq!(warnings.collect::<Vec<_>>(), [(10, 2)]);
}

#[test]
fn roles_may_have_any_numbers() {
    let text = log(&format!("{START}{COMMIT}"));
    let numbered = |text: &str, [follower, candidate, leader]: [&str; 3]| {
        let text = text.replace("\"follower\"", follower);
        text.replace("\"candidate\"", candidate)
            .replace("\"leader\"", leader)
    };
    for roles in [
        ["0", "1", "2"],
        ["2", "1", "0"],
        ["\"foll\"", "\"candi\"", "\"lead\""],
        ["\"Seguidor\"", "\"Candidate\"", "\"Master\""],
        ["\"2\"", "\"3\"", "\"1\""],
        ["\"F\"", "\"C\"", "\"Leader { next: [1] }\""],
    ] {
        assert_eq!(
            read(&numbered(&text, roles)).runs,
            read(&text).runs,
            "{roles:?}"
        );
    }
    let campaign = log(&format!("{START}\nState 0 candidate 1 0 0 []"));
    assert_eq!(
        read(&numbered(&campaign, ["1", "0", "2"])).runs,
        read(&campaign).runs
    );
    // Without a candidate's line, the number may be that of either role.
    let unclear = text.replace(&log("State 0 candidate 1 0 0 []"), "");
    let errors = trace::parse(&numbered(&unclear, ["0", "1", "2"])).expect_err("it is unclear");
    assert!(errors[0].message.contains("print \"Follower\""));
}

#[test]
fn findings_use_index_base_of_program() {
    let rows = "InitState 0 follower 0 -1 -1 []
        InitState 1 follower 0 -1 -1 []
        State 0 leader 1 0 0 [1]
        State 0 leader 1 0 -1 [1]";
    let trace = &read(&log(rows)).runs[0];
    let verdict = judge(trace);
    let said = verdict
        .breaches
        .iter()
        .map(|breach| breach.say(trace, Lang::English));
    let said: Vec<String> = said.collect();
    assert!(said[0].contains("Entry 0 of term 1"), "{said:?}");
    assert!(said[1].contains("decreased from 0 to -1"), "{said:?}");
    let cause = verdict.cause.expect("it has one").say(trace, Lang::English);
    assert!(cause.contains("commits entry 0 before"), "{cause}");
    // This leader commits its only entry as 1, so its -1 means none.
    let from_one = log(&format!("{}{COMMIT}", START.replace("-1 0 []", "-1 -1 []")));
    assert_eq!(read(&from_one), read(&log(&format!("{START}{COMMIT}"))));
}

#[test]
fn spans_give_terms_and_last_commands() {
    let line = |log: &str| format!("{{\"nid\":1,\"term\":3,\"log\":{log}}}\n");
    let spans = line(r#"{"spans":[[1,2]],"commands":["b"]}"#)
        + &line(r#"{"spans":[[1,1],[3,2]],"commands":["d"]}"#);
    let terms = line(r#"[1,[1,"b"]]"#) + &line(r#"[1,3,[3,"d"]]"#);
    assert_eq!(read(&spans), read(&terms));
    let huge = line("[]") + &line(r#"{"spans":[[1,9007199254740992]]}"#);
    assert!(
        trace::parse(&huge).expect_err("it is too long")[0]
            .message
            .contains("too long")
    );
}

#[test]
fn reformatted_command_is_same_command() {
    let copies = |leader: &str, follower: &str| {
        let rows = format!(
            "{START}\nState 0 leader 1 0 0 [[1,\"{leader}\"]]\nState 1 follower 1 0 0 [[1,\"{follower}\"]]"
        );
        breaches(&verdict(&log(&rows))).len()
    };
    for (leader, follower) in [
        ("Put(x)", "{'op':1}"),
        ("{a:1,b:2}", "{b:2,a:1}"),
        ("Put@1b6d3586", "Put@4554617c"),
    ] {
        assert_eq!(copies(leader, follower), 0, "{leader}");
    }
    for (leader, follower) in [
        ("101", "102"),
        ("{x:1}", "{x:-1}"),
        ("101", "<nil>"),
        ("0x1f", "0x20"),
    ] {
        assert_eq!(copies(leader, follower), 1, "{leader}");
    }
}

#[test]
fn role_may_be_set_after_start() {
    let rows = format!("{START}{COMMIT}\nInitState 1 follower 1 0 0 [1]");
    let unset = |row: &str| match row.split_once("InitState") {
        Some((_, state)) => format!("{}\nState{state}\n", row.replace("follower", "leader")),
        None => format!("{row}\n"),
    };
    let named = log(&rows.lines().map(unset).collect::<String>());
    assert_eq!(breaches(&verdict(&named)), []);
    let numbers = [("leader", "0"), ("follower", "1"), ("candidate", "2")];
    let number = |text: String, (name, number)| text.replace(name, number);
    let numbered = numbers.into_iter().fold(named.clone(), number);
    assert_eq!(read(&numbered).runs, read(&named).runs);

    let goes_on = "InitState 1 leader 1 0 0 [1]\nState 1 leader 1 0 0 [1,1]";
    assert_eq!(findings(10.0, goes_on).0[0], ("election-safety", 9));
}

/// The properties that are certainly violated after [`COMMIT`], and those that may be.
fn violated(rows: &str) -> [Vec<&'static str>; 2] {
    let verdict = verdict(&timed(&log(&format!("{START}{COMMIT}\n{rows}")), 1.0));
    [breaches(&verdict), possible(&verdict)].map(|found| found.iter().map(|it| it.0).collect())
}

#[test]
fn leader_that_lasts_after_its_start_is_possible() {
    let stays = "InitState 1 leader 1 0 0 [1]\nState 1 leader 1 0 0 [1]";
    let steps_down = "State 1 follower 1 0 0 [1]";
    assert!(
        violated(&format!("{stays}\n{steps_down}"))
            .concat()
            .is_empty()
    );

    for rows in [stays, &format!("{stays}\nwait 500\n{steps_down}")] {
        assert_eq!(violated(rows), [vec![], vec!["election-safety"]], "{rows}");
    }
}

#[test]
fn second_leader_stands_if_its_earlier_entry_spreads() {
    let election = "State 0 leader 1 0 1 [1,1]
        State 1 candidate 2 1 0 [1]
        State 2 follower 2 1 0 []
        State 1 leader 2 1 0 [1]";
    for name in ["State", "InitState"] {
        let with_copy = |log: &str| {
            violated(&format!(
                "{election}
                {name} 0 leader 2 -1 1 [1,1]
                State 2 follower 2 1 0 {log}
                State 0 follower 2 -1 1 [1,1]"
            ))
        };
        assert!(with_copy("[1,1]")[0].contains(&"election-safety"), "{name}");
        assert!(with_copy("[1]").concat().is_empty(), "{name}");
    }
}

#[test]
fn second_vote_before_a_new_term_may_be_real() {
    let with = |between: &str| {
        violated(&format!(
            "State 2 candidate 2 2 0 []
            State 1 follower 2 2 0 [1]
            State 1 candidate 2 1 0 [1]
            {between}
            State 1 candidate 3 1 0 [1]"
        ))
    };
    let twice = vec!["one-vote-per-term"];

    assert!(with("wait 1").concat().is_empty());
    assert_eq!(with("wait 500"), [vec![], twice.clone()]);
    assert_eq!(with("State 0 follower 2 1 1 [1]"), [twice, vec![]]);
}

#[test]
fn notes_leader_in_term_0() {
    let rows = "State 0 leader 0 -1 0 []\nState 1 candidate 1 1 0 []
        State 0 leader 1 -1 0 []\nState 0 follower 1 1 0 []\nState 1 leader 1 1 0 []";
    let file = read(&log(&format!("{START}\n{rows}")));
    assert_eq!(breaches(&judge(&file.runs[0])), []);
    assert!(
        file.remarks
            .iter()
            .any(|it| it.text.to_string().contains("leader in term 0"))
    );
}

#[test]
fn election_in_term_0_is_not_judged() {
    let rows = "State 0 candidate 0 0 0 []\nState 0 leader 0 0 0 []
        State 2 candidate 0 2 0 []\nState 2 leader 0 2 0 []";
    let text = log(&format!("{START}\n{rows}"));
    assert!(
        verdict(&text)
            .not_judged
            .contains(&Property::ElectionSafety)
    );

    let (outcome, said) = report(&text);
    assert_eq!(outcome, CheckOutcome::Warning);
    let warning =
        "5 warning: S1 wins an election in term 0. This happens 2 times. Increase the term";
    assert!(said[0].starts_with(warning), "{said:?}");
}

#[test]
fn snapshot_may_take_several_assignments() {
    // Each row is role, commit index, `from`, `before` and terms. Server 0 leads, and 2 lags.
    let violated = |rows: &[(&str, u64, u64, u64, &str)]| {
        let row = |&(role, commit, from, before, terms): &(&str, u64, u64, u64, &str)| {
            let node = if role == "leader" { 0 } else { 2 };
            let log = format!(r#"{{"from":{from},"before":{before},"terms":{terms}}}"#);
            format!("State {node} {role} 1 0 {commit} {log}\n")
        };
        let start = "State 0 leader 1 0 1 [1,1,1]\nState 1 follower 1 0 1 [1,1,1]
            State 0 leader 1 0 3 [1,1,1]\nState 2 follower 1 0 1 [1]\n";
        let rows: String = rows.iter().map(row).collect();
        !findings(0.1, &format!("{start}{rows}")).0.is_empty()
    };
    let (cut, done) = (("leader", 3, 1, 0, "[1]"), ("leader", 3, 3, 1, "[1]"));
    assert!(!violated(&[cut, done]));
    assert!(!violated(&[("leader", 3, 1, 0, "[]"), cut, done]));
    assert!(!violated(&[("leader", 3, 3, 1, "[1,1,1]"), done]));
    assert!(!violated(&[("leader", 3, 3, 0, "[1]"), done]));
    assert!(!violated(&[cut, done, ("leader", 3, 3, 1, "[]")]));
    // The first snapshot may add a placeholder to the entries.
    assert!(!violated(&[("leader", 3, 1, 0, "[1,1]"), done]));
    let installed = ("follower", 3, 4, 1, "[]");
    assert!(!violated(&[("follower", 3, 1, 0, "[]"), installed]));
    assert!(!violated(&[("follower", 1, 1, 0, "[0]"), installed]));
    assert!(!violated(&[("follower", 3, 4, 1, "[1]"), installed]));
    // A new placeholder has the index 0 at first.
    let reset = ("leader", 3, 1, 0, "[]");
    assert!(!violated(&[done, reset, ("leader", 3, 4, 1, "[]")]));

    assert!(violated(&[done, reset]));
    assert!(violated(&[cut]));
    assert!(violated(&[cut, ("leader", 3, 2, 1, "[1]")]));
}

#[test]
fn server_may_pause_before_compacting_log() {
    let rows = r#"State 0 leader 1 0 1 {"from":2,"terms":[1,1],"commands":["a","b"]}
        State 1 follower 1 0 1 {"from":2,"terms":[1,1],"commands":["a","b"]}
        State 0 leader 1 0 2 {"from":2,"terms":[1,1],"commands":["a","b"]}
        State 1 follower 1 0 2 {"from":3,"terms":[1,1],"commands":["a","b"]}"#;
    let cut = r#"State 1 follower 1 0 2 {"from":3,"terms":[1],"commands":["b"]}"#;
    let paused = findings(10.0, &format!("{rows}\n{cut}"));
    assert_eq!(paused, (vec![], String::new()));
    assert_ne!(findings(10.0, rows).0, []);
}

#[test]
fn partial_log_line_is_no_snapshot() {
    let rows = r#"State 0 leader 1 0 1 {"from":2,"terms":[1,1]}
        State 1 candidate 2 1 0 [1]
        State 2 follower 2 1 0 []
        State 1 leader 2 1 0 [1,2]
        State 0 follower 2 -1 1 {"from":2,"terms":[2]}
        State 0 follower 2 -1 1 {"from":3,"terms":[]}
        State 1 leader 2 1 2 [1,2]"#;
    assert_eq!(findings(10.0, rows), (vec![], String::new()));
}

#[test]
fn vote_may_have_its_own_term() {
    let rows = |term: u64| {
        format!(
            r#"State 1 candidate 2 {{"Term":2,"CandidateId":1}} 0 [1]
            State 2 follower 2 {{"Term":{term},"CandidateId":0}} 0 []
            wait 500
            State 2 follower 2 {{"Term":2,"CandidateId":1}} 0 []"#
        )
    };
    assert_eq!(findings(10.0, &rows(1)), (vec![], String::new()));
    assert_ne!(findings(10.0, &rows(2)), (vec![], String::new()));
}

#[test]
fn warns_of_snapshot_with_wrong_term() {
    let installed = r#"State 2 follower 1 0 1 {"from":2,"before":0,"terms":[]}"#;
    let (breaches, warnings) = findings(10.0, &format!("{installed}\n{installed}"));
    assert_eq!(breaches, []);
    assert!(
        warnings.contains("records 0 as its last term"),
        "{warnings}"
    );
}

/// Server 2 takes or installs a snapshot, with a line after each assignment.
#[test]
fn snapshot_may_change_in_any_order() {
    let start = "State 0 leader 1 0 1 [1,1,1,1]\nState 1 follower 1 0 1 [1,1,1,1]
        State 0 leader 1 0 3 [1,1,1,1]";
    let end = "State 0 leader 1 0 3 [1,1,1,1,1]
        State 2 follower 1 0 3 {\"from\":4,\"before\":1,\"terms\":[1,1]}
        State 0 leader 1 0 5 [1,1,1,1,1]";
    // The commit index, `from`, `before` and the terms.
    for (old, new) in [
        (["3", "1", "0", "[1,1,1,1]"], ["3", "4", "1", "[1]"]),
        (["3", "1", "0", "[1,1,1]"], ["3", "4", "1", "[]"]),
        (["1", "1", "0", "[1]"], ["3", "4", "1", "[]"]),
        (["1", "2", "1", "[1,1,1]"], ["3", "4", "1", "[1]"]),
    ] {
        let orders = (0..256).map(|code| [0, 2, 4, 6].map(|shift| code >> shift & 3));
        for order in orders.filter(|order| (0..4).all(|field| order.contains(&field))) {
            let row = |[commit, from, before, terms]: [&str; 4]| {
                let log = format!(r#"{{"from":{from},"before":{before},"terms":{terms}}}"#);
                format!("State 2 follower 1 0 {commit} {log}\n")
            };
            let (mut state, mut rows) = (old, row(old));
            for field in order {
                state[field] = new[field];
                rows += &row(state);
            }
            let (violations, _) = findings(0.1, &format!("{start}\n{rows}{end}"));
            assert_eq!(violations, [], "{rows}");
        }
    }
}

#[test]
fn snapshot_excuses_only_its_own_lines() {
    let start = r#"State 0 leader 1 0 1 [1,1,1]
        State 1 follower 1 0 1 [1,1,1]
        State 0 leader 1 0 3 [1,1,1]
        State 1 follower 1 0 3 {"from":3,"before":1,"terms":[1]}"#;
    let done = r#"State 1 follower 1 0 3 {"from":4,"before":1,"terms":[]}"#;
    let after = |rows: &str| findings(10.0, &format!("{start}\n{rows}\n{done}"));
    let cut = r#"State 1 follower 1 0 3 {"from":3,"before":1,"terms":[]}"#;
    assert_eq!(after(cut), (vec![], String::new()));
    let (violations, warnings) = after(&format!("{cut}\nwait 500"));
    assert_eq!(violations, []);
    assert!(warnings.contains("were inconsistent"), "{warnings}");

    let regrown = r#"State 1 follower 1 0 3 {"from":3,"before":1,"terms":[1]}"#;
    assert!(
        after(&format!("{cut}\n{regrown}"))
            .1
            .contains("has them again")
    );
    let older_snapshot = r#"State 1 follower 1 0 3 {"from":2,"before":1,"terms":[]}"#;
    assert_ne!(after(older_snapshot).0, []);
}

#[test]
fn server_may_print_while_reading_snapshot() {
    let saved = r#"1 follower 1 0 1 {"from":2,"before":1,"terms":[1]}"#;
    let commits = "State 0 leader 1 0 1 [1,1]\nState 1 follower 1 0 2 [1,1]";
    let rows = format!("{commits}\nState {saved}\nInitState {saved}");
    assert_eq!(findings(0.1, &rows).0, []);
}

#[test]
fn stopped_server_may_print_after_restart() {
    let restart = "InitState 0 follower 1 0 0 [1]";
    let rows = "State 0 leader 1 0 1 [1]\nState 0 follower 1 0 0 [1]";
    let (violations, warnings) = findings(10.0, &format!("{restart}\n{rows}"));
    assert_eq!(violations, []);
    assert!(warnings.contains("has just restarted"), "{warnings}");
    let verdict = after_commit(&format!("{restart}\n{rows}"));
    assert_eq!(possible(&verdict), [("monotonic", 11)]);
}

#[test]
fn term_before_first_snapshot_may_be_minus_1() {
    let line = |before| {
        log(&format!(
            r#"State 0 follower 1 0 0 {{"from":1,{before}"terms":[1]}}"#
        ))
    };
    assert_eq!(read(&line(r#""before":-1,"#)), read(&line("")));
}

#[test]
fn server_may_reset_commit_index_while_starting() {
    let rows = "InitState 1 follower 1 0 1 [1]\nState 1 follower 1 0 0 [1]";
    assert_eq!(findings(10.0, rows), (vec![], String::new()));
}

#[test]
fn line_may_have_entries_from_before_snapshot() {
    let rows = r#"State 1 follower 1 0 1 [[1,"x=3"]]
        State 1 follower 1 0 1 {"from":2,"terms":[]}
        State 1 follower 1 0 1 {"from":2,"terms":[1],"commands":["x=3"]}
        State 0 leader 1 0 1 {"from":2,"terms":[1],"commands":["y=1"]}
        State 1 follower 1 0 1 {"from":2,"terms":[1],"commands":["y=1"]}"#;
    assert_eq!(findings(1.0, rows), (vec![], String::new()));
}

#[test]
fn only_leader_of_term_is_no_cause_of_difference() {
    let verdict = after_commit(
        r#"State 2 leader 2 2 0 [[1,"x=3"],[2,"a"]]
        State 1 follower 2 -1 0 [[1,"x=3"],[2,"b"]]"#,
    );
    assert_eq!(breaches(&verdict), [("log-matching", 10)]);
    assert_eq!(verdict.cause.map(|clue| clue.line.line), Some(10));
}
