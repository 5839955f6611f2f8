//! The lab's clients, which know only what replies tell them. Each experiment runs with many seeds.

use flotilla_raft::{LogIndex, NodeId, Payload, Policy, RuleChange, Span};
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_simulator::scenario::{Advance, BareRun, Target, Verb, parse, verb_name, write};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{
    ClientFinding, Config, OperationRecord, Outcome, ReadFrom, ReadMode, RequestState,
    RequestTrail, SearchStatus, World,
};

/// A new lab with one saved write, x=0. Client A stands beside the first leader.
struct ClientLab {
    run: BareRun,
    first: NodeId,
    followers: Vec<NodeId>,
}

fn labs() -> impl Iterator<Item = ClientLab> {
    labs_with(Config::fresh())
}

fn labs_with(config: Config) -> impl Iterator<Item = ClientLab> {
    (1..=test_support::seeds(200)).map(move |seed| {
        println!("seed {seed}");
        let mut run = BareRun::live(config.clone(), seed);
        run.run_to(run.world().now() + Span::from_secs(2));
        let first = run.world().leader().unwrap();
        let followers = config.nodes.iter().filter(|&id| id != first).collect();

        let mut lab = ClientLab {
            run,
            first,
            followers,
        };
        let number = lab.write(first, "0");
        lab.await_result(number);
        lab.wait(100);
        lab
    })
}

impl ClientLab {
    fn world(&self) -> &World {
        self.run.world()
    }

    fn wait(&mut self, millis: u64) {
        self.run
            .run_to(self.world().now() + Span::from_millis(millis));
    }

    fn act(&mut self, verb: Verb) {
        self.run.add_step(verb).unwrap();
        self.wait(0);
    }

    fn crash(&mut self, server: NodeId) {
        self.act(Verb::Unplug(server.into()));
    }

    fn request(&mut self, beside: NodeId, operation: Operation) -> u64 {
        self.act(Verb::RequestBeside {
            beside: beside.into(),
            operation,
        });
        self.world().operations().len() as u64
    }

    fn write(&mut self, beside: NodeId, value: &str) -> u64 {
        self.request(
            beside,
            Operation::Put {
                key: "x".into(),
                value: value.into(),
            },
        )
    }

    fn read(&mut self) -> u64 {
        self.request(self.first, Operation::Get { key: "x".into() })
    }

    /// Cuts off the leader and a follower. Returns the place of the majority's client.
    fn partition(&mut self) -> NodeId {
        let minority = [self.first, self.followers[0]];
        let sides = [&minority, &self.followers[1..]];
        self.act(Verb::Partition(
            sides.map(|side| side.iter().copied().collect()).into(),
        ));
        self.world().lab_clients().nth(1).unwrap().beside
    }

    #[track_caller]
    fn await_result(&mut self, number: u64) -> Response {
        for _ in 0..1000 {
            if let Outcome::Ok(response) = &self.record(number).outcome {
                return response.clone();
            }
            self.wait(10);
        }
        panic!("no result: {:?}", self.trail(number));
    }

    fn record(&self, number: u64) -> &OperationRecord {
        self.world().operation(number).unwrap()
    }

    fn trail(&self, number: u64) -> &RequestTrail {
        self.world().trail(number).unwrap()
    }

    fn findings(&self, number: u64) -> Vec<ClientFinding> {
        Vec::from_iter(
            self.trail(number)
                .findings
                .iter()
                .map(|&(finding, _)| finding),
        )
    }

    /// The values of the writes in a server's log, one after the other.
    fn log(&self, server: NodeId) -> String {
        let entries = self
            .world()
            .server(server)
            .unwrap()
            .log()
            .iter_from(LogIndex(1));
        let mut values = String::new();
        for (_, entry) in entries {
            if let Payload::Command(command) = &entry.payload
                && let Operation::Put { value, .. } = &command.operation
            {
                values += value;
            }
        }
        values
    }

    fn leader(&self) -> NodeId {
        self.world().leader().unwrap()
    }

    fn value(&self) -> &str {
        self.world()
            .server(self.leader())
            .unwrap()
            .store()
            .get("x")
            .unwrap()
    }
}

#[test]
fn client_tries_the_crashed_leader_and_then_others() {
    let mut attempts = Vec::new();
    for mut lab in labs() {
        lab.crash(lab.first);
        assert_eq!(
            lab.world().client_beside(lab.first).unwrap().leader(),
            Some(lab.first)
        );

        let number = lab.write(lab.first, "1");
        lab.await_result(number);
        let findings = lab.findings(number);
        assert_eq!(findings[0], ClientFinding::Down(lab.first));
        assert_eq!(findings.last(), Some(&ClientFinding::Served(lab.leader())));
        attempts.push(lab.record(number).tries);
    }

    attempts.sort_unstable();
    println!("attempts: {attempts:?}");
    assert!(attempts[attempts.len() / 2] <= 5 && attempts[attempts.len() - 1] <= 8);
}

#[test]
fn minoritys_write_is_overwritten_and_then_saved_once() {
    for mut lab in labs() {
        let other = lab.partition();
        let stranded = lab.write(lab.first, "1");
        let saved = lab.write(other, "2");
        lab.await_result(saved);
        assert_eq!(lab.log(lab.first), "01");
        assert!(lab.world().is_stuck(stranded));

        lab.act(Verb::Heal(None));
        lab.wait(1000);
        assert_eq!(lab.log(lab.first), "02");
        assert_eq!(
            lab.world().request_state(stranded),
            Some(RequestState::Unknown)
        );

        lab.act(Verb::Retry(stranded));
        lab.await_result(stranded);
        assert_eq!(lab.log(lab.leader()), "021");
        assert!(!lab.trail(stranded).was_already_saved);
    }
}

#[test]
fn minoritys_read_waits_unless_reads_are_local() {
    let stale = Outcome::Ok(Response::Value(Some("0".into())));
    for (reads, outcome) in [
        (ReadMode::ReadIndex, Outcome::Pending),
        (ReadMode::Local, stale),
    ] {
        let mut config = Config::fresh();
        config.raft.reads = reads;
        for mut lab in labs_with(config) {
            let other = lab.partition();
            lab.write(lab.first, "1");
            let saved = lab.write(other, "2");
            lab.await_result(saved);

            let read = lab.read();
            lab.wait(3000);
            assert_eq!(lab.record(read).outcome, outcome);
            lab.wait(8000);
            assert_ne!(lab.record(read).outcome, Outcome::Pending);
        }
    }
}

#[test]
fn retry_after_a_lost_reply_needs_the_session() {
    let forgetful = Policy::CORRECT.with(RuleChange::NoClientDedup);
    for (policy, append_once, value) in [
        (Policy::CORRECT, true, "2"),
        (Policy::CORRECT, false, "2"),
        (forgetful, true, "1"),
    ] {
        let mut config = Config::fresh();
        config.raft.policy = policy;
        config.raft.append_once = append_once;
        for mut lab in labs_with(config) {
            lab.act(Verb::LoseReply(lab.first.into()));
            let unheard = lab.write(lab.first, "1");
            let saved = lab.write(lab.first, "2");
            lab.await_result(saved);
            assert_eq!(lab.record(unheard).outcome, Outcome::Pending);

            lab.act(Verb::Retry(unheard));
            lab.await_result(unheard);
            assert_eq!(lab.value(), value);
            assert_eq!(lab.trail(unheard).was_already_saved, policy.is_correct());
        }
    }
}

#[test]
fn read_falls_back_to_another_server() {
    for mut lab in labs() {
        lab.act(Verb::Reads(ReadFrom::Followers));
        let read = lab.read();
        lab.await_result(read);
        let follower = lab.record(read).answered_by.unwrap();
        assert_ne!(follower, lab.first);

        lab.crash(follower);
        let read = lab.read();
        assert_eq!(lab.await_result(read), Response::Value(Some("0".into())));
        assert_eq!(lab.findings(read), [ClientFinding::Down(follower)]);
        assert_eq!(
            lab.world().client_beside(lab.first).unwrap().leader(),
            Some(lab.first)
        );
    }
}

#[test]
fn write_lands_while_time_stands_and_is_overwritten() {
    for mut lab in labs() {
        lab.write(lab.first, "y");
        lab.crash(lab.first);
        lab.wait(50);
        let saved = lab.write(lab.first, "2");
        lab.await_result(saved);
        assert_eq!(lab.log(lab.first), "0y");
        assert!(lab.followers.iter().all(|&id| !lab.log(id).contains('y')));

        lab.act(Verb::Restart(lab.first.into()));
        lab.wait(1000);
        assert_eq!(lab.log(lab.first), "02");
    }
}

#[test]
fn writes_without_a_majority_are_saved_in_order() {
    for (mut lab, gap) in labs().zip([0, 20, 300, 600].into_iter().cycle()) {
        for position in 0..3 {
            lab.crash(lab.followers[position]);
        }
        for value in ["1", "2", "3"] {
            lab.write(lab.first, value);
            lab.wait(gap);
        }
        lab.wait(2000);
        assert_eq!(lab.log(lab.first), "0123");
        assert_eq!(lab.world().tally().pending, 3);

        lab.act(Verb::Restart(lab.followers[0].into()));
        lab.wait(1000);
        assert_eq!(lab.world().tally().ok, 4);
        assert_eq!(lab.value(), "3");
    }
}

#[test]
fn retry_leaves_a_paused_leader() {
    for (mut lab, is_automatic) in labs().zip([false, true].into_iter().cycle()) {
        lab.act(Verb::Pause(lab.first.into()));
        let number = lab.write(lab.first, "1");
        lab.wait(2000);
        assert_eq!(lab.record(number).tries, 1);

        lab.act(if is_automatic {
            Verb::AutoRetry(true)
        } else {
            Verb::Retry(number)
        });
        lab.await_result(number);
        assert_eq!(lab.findings(number)[0], ClientFinding::Silent(lab.first));
    }
}

#[test]
fn presses_during_a_search_keep_their_order() {
    for (mut lab, gap) in labs().zip((0..50).cycle()) {
        lab.crash(lab.first);
        for value in 1..=9 {
            lab.write(lab.first, &value.to_string());
            lab.wait(gap);
        }
        lab.await_result(10);
        assert_eq!(lab.log(lab.leader()), "0123456789");
    }
}

#[test]
fn search_has_one_status_while_it_cannot_succeed() {
    for mut lab in labs().take(10) {
        let alone = lab.followers[0];
        lab.act(Verb::Isolate(alone.into()));
        let read = lab.request(alone, Operation::Get { key: "x".into() });
        lab.wait(1100);
        for _ in 0..300 {
            lab.wait(10);
            assert_eq!(
                lab.world().search_status(read),
                Some(SearchStatus::OutOfReach(lab.first))
            );
        }

        lab.act(Verb::Heal(None));
        assert_eq!(lab.world().search_status(read), None);
        lab.crash(lab.first);
        assert_eq!(
            lab.world().search_status(read),
            Some(SearchStatus::NoLeader)
        );
    }
}

#[test]
fn stranded_write_ends_up_unanswered() {
    for mut lab in labs().take(20) {
        lab.partition();
        let stranded = lab.write(lab.first, "1");
        lab.wait(2000);
        assert!(!lab.world().is_unanswered(stranded));

        lab.act(Verb::Heal(None));
        let until = lab.world().now() + Span::from_secs(10);
        while lab.world().server(lab.first).unwrap().is_leader() {
            assert_ne!(
                lab.run.advance(until),
                Advance::Idle,
                "the old leader stays"
            );
        }
        assert!(lab.world().expects_reply() && !lab.world().is_travelling(stranded));
        lab.wait(10);
        assert!(!lab.world().expects_reply() && lab.world().is_unanswered(stranded));
    }
}

#[test]
fn stranded_client_backs_off_and_crosses_no_cut() {
    for mut lab in labs().take(20) {
        let alone = lab.followers[0];
        lab.act(Verb::Isolate(alone.into()));
        let number = lab.write(alone, "1");
        lab.wait(20_000);
        assert_eq!(lab.log(lab.first), "0");
        assert!(lab.record(number).tries < 20);
        assert!(!lab.world().expects_reply());

        lab.act(Verb::Heal(None));
        lab.await_result(number);
    }
}

#[test]
fn cut_loses_the_reply_whenever_it_comes_too_early() {
    for (mut lab, delay) in labs().zip((0..20).cycle()) {
        let beside = lab.followers[0];
        let number = lab.write(beside, "1");
        lab.await_result(number);

        let number = lab.write(beside, "2");
        lab.wait(16 + 2 * delay);
        let before = lab.record(number).outcome.clone();
        lab.act(Verb::Isolate(beside.into()));
        lab.wait(1000);
        assert_eq!(lab.value(), "2");
        assert_eq!(lab.record(number).outcome, before);
        assert_eq!(lab.trail(number).lost.is_some(), before == Outcome::Pending);
    }
}

#[test]
fn saved_run_has_the_same_clients_and_events() {
    let mut lab = labs().next().unwrap();
    let other = lab.partition();
    lab.act(Verb::LoseReply(other.into()));
    lab.write(other, "1");
    lab.write(lab.followers[0], "2");
    lab.wait(2000);

    let mut script = lab.run.scenario().clone();
    script.until = lab.world().now();
    script.state_client_places();
    assert!(script.state_client_places().is_empty());
    script.title = "Another title".into();
    let mut again = BareRun::new(parse(&write(&script)).unwrap().into(), 1);
    again.run_to_end();
    assert_eq!(again.world().digest(), lab.world().digest());

    let places = Vec::from_iter(again.world().lab_clients().map(|client| client.beside));
    assert_eq!(places, [lab.first, other, lab.followers[0]]);
}

#[test]
fn wrong_place_is_an_error_with_its_line() {
    for (step, message) in [
        (r#"request = { get = "x", beside = "S9" }"#, "S9"),
        (
            r#"request = { get = "x", beside = "S1", node = "S2" }"#,
            "either `beside` or `node`",
        ),
        (r#"lose_reply = "S9""#, "S9"),
        (r#"client_beside = "S9""#, "S9"),
    ] {
        let errors = parse(&format!("title = \"t\"\n[[step]]\n{step}")).unwrap_err();
        assert_eq!(errors[0].line, 3);
        assert!(errors[0].message.contains(message), "{errors:?}");
    }
}

#[test]
fn membership_change_targets_its_member_and_not_its_leader() {
    let [asked, other] = [0, 1].map(NodeId::from_index);
    let mut removal = Verb::Ask {
        leader: asked.into(),
        change: Box::new(Verb::Remove(other.into())),
    };
    assert!(matches!(removal.target(), Target::Node(node) if *node == other.into()));
}

#[test]
fn no_task_allows_the_steps_of_the_lab() {
    let server = NodeId::from_index(0).into();
    let read = Verb::RequestBeside {
        beside: server,
        operation: Operation::Get { key: "x".into() },
    };
    let timer = Verb::Timer {
        node: server,
        lasts: Span::from_millis(200),
    };

    for verb in [
        read,
        Verb::LoseReply(server),
        Verb::PlaceClient(server),
        timer,
    ] {
        let name = verb_name(&verb, &[]);
        assert!(!AllowedVerbs::Not(Vec::new()).allows(name), "{name}");
        assert!(
            !AllowedVerbs::Only(vec!["request", "drop"]).allows(name),
            "{name}"
        );

        let card = format!(
            "id = 'c', text = 'T', ask = 'A', goal = {{ safe = true }}, allow = ['{name}']"
        );
        let errors = parse(&format!(
            "title = 'T'\nlesson = {{ id = 'l', card = [{{ {card} }}] }}"
        ))
        .unwrap_err();
        assert!(errors[0].message.contains(name), "{errors:?}");
    }
}
