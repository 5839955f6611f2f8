//! The verbs of the lab: requests, retries, the crash that stops a copy, and timeouts by hand.

use flotilla_explain::narration::Sentence;
use flotilla_explain::wording::Line;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{NodeId, Span};
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use flotilla_simulator::scenario::{NodeSelector, Verb};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_simulator::sim::{Config, REQUESTS_MAX, RequestState, Sender};
use test_support::{at_millis, scenario};

struct Lab(Run);

fn server(number: u8) -> NodeId {
    NodeId::new(number).unwrap()
}

fn put(value: &str, node: Option<NodeId>) -> Verb {
    let operation = Operation::Put {
        key: "x".into(),
        value: value.into(),
    };
    Verb::Request {
        operation,
        node: node.map(NodeSelector::Node),
    }
}

impl Lab {
    /// S3 is the leader.
    fn new(config: Config) -> Self {
        let mut lab = Self(Run::live(config, 1));
        lab.wait(410);
        assert_eq!(lab.0.world().leader(), Some(server(3)));
        lab
    }

    fn wait(&mut self, millis: u64) {
        self.0
            .run_to(self.0.world().now() + Span::from_millis(millis));
    }

    fn act(&mut self, verb: Verb) {
        self.0.add_step(verb).unwrap();
        self.wait(0);
    }

    fn crash(&mut self, numbers: &[u8]) {
        for &number in numbers {
            self.act(Verb::Unplug(server(number).into()));
        }
    }

    fn headline(&self) -> String {
        self.0.narration().sentence.to_string()
    }

    fn value(&self) -> Option<&str> {
        let world = self.0.world();
        Some(world.server(world.leader()?)?.store().get("x")?)
    }
}

#[test]
fn many_open_writes_are_saved_late_and_in_order() {
    let mut lab = Lab::new(Config::fresh());
    lab.crash(&[1, 2, 4]);
    for value in 1..=REQUESTS_MAX {
        lab.act(put(&value.to_string(), None));
    }
    assert_eq!(
        lab.0.check(&put("more", None)),
        Err(Obstacle::TooManyRequests(REQUESTS_MAX))
    );
    lab.wait(90_000);
    assert_eq!(
        lab.headline(),
        "S3 cannot commit 40 writes: it reaches only 2 of 5 servers."
    );
    lab.act(Verb::Restart(server(1).into()));
    lab.wait(500);
    assert_eq!(lab.0.world().tally().ok, REQUESTS_MAX as u64);
    assert_eq!(lab.value(), Some("40"));
    assert_eq!(lab.0.monitor().linearizability().verdict(), Some(true));
}

#[test]
fn waiting_writes_keep_their_order() {
    let mut lab = Lab::new(Config::fresh());
    lab.crash(&[3]);
    for value in ["1", "2", "3"] {
        lab.act(put(value, None));
    }
    lab.wait(1_000);
    assert_eq!(lab.0.world().tally().ok, 3);
    assert_eq!(lab.value(), Some("3"));
}

#[test]
fn a_retry_after_the_session_has_expired_has_no_effect() {
    let mut lab = Lab::new(Config::fresh());
    lab.act(put("lost", None));
    lab.crash(&[3]);
    lab.wait(61_000);
    assert_eq!(lab.0.world().request_state(1), Some(RequestState::Unknown));
    lab.act(Verb::Retry(1));
    lab.wait(200);
    assert!(matches!(
        *lab.0.narration().sentence,
        Sentence::Line(Line::SessionExpired(_))
    ));
    assert_eq!(lab.value(), None);
    lab.act(put("new", None));
    lab.wait(200);
    assert_eq!(lab.value(), Some("new"));
}

#[test]
fn automatic_retries_leave_a_named_request_alone() {
    let mut lab = Lab::new(Config::fresh());
    lab.act(Verb::Isolate(server(3).into()));
    lab.act(put("any", None));
    lab.act(put("named", Some(server(3))));
    lab.wait(2_000);
    assert_eq!(lab.value(), None);
    lab.act(Verb::AutoRetry(true));
    lab.wait(2_000);
    assert_eq!(lab.value(), Some("any"));
    assert_eq!(Vec::from_iter(lab.0.world().open_requests()), [2]);
}

#[test]
fn timeouts_by_hand_keep_only_the_quorum_check() {
    let mut config = Config::fresh();
    config.raft.check_quorum = true;
    let mut lab = Lab::new(config);
    lab.act(Verb::ManualTimeouts(true));
    lab.act(Verb::Isolate(server(3).into()));
    lab.wait(5_000);
    assert_eq!(lab.0.world().leader(), None);
    assert!(
        lab.0
            .world()
            .servers()
            .iter()
            .all(|server| server.hard_state().current_term.0 == 1)
    );
    assert!(lab.0.narration().needs_timeout);
    lab.act(Verb::Timeout(server(1).into()));
    lab.wait(100);
    assert_eq!(lab.0.world().leader(), Some(server(1)));
    lab.crash(&[1]);
    lab.act(Verb::ManualTimeouts(false));
    lab.wait(2_000);
    assert!(lab.0.world().leader().is_some());
}

#[test]
fn a_task_allows_the_verbs_of_the_lab_only_by_name() {
    for verb in [
        "request",
        "retry",
        "auto_retry",
        "unplug",
        "manual_timeouts",
    ] {
        assert!(!AllowedVerbs::Not(Vec::new()).allows(verb), "{verb}");
        assert!(AllowedVerbs::Only(vec![verb]).allows(verb), "{verb}");
    }
}

#[test]
fn dropped_heartbeat_loses_no_entries() {
    let dropped = |lab: &mut Lab| {
        while lab
            .0
            .world()
            .flights()
            .all(|flight| flight.head().from != server(3))
        {
            lab.wait(1);
        }
        let file = "title = 'T'\nstep = [{ drop = { kind = 'AppendEntries', to = 'S1' } }]";
        lab.act(test_support::scenario(file).steps[0].verb.clone());
        lab.headline()
    };
    let mut lab = Lab::new(Config::default());
    lab.wait(200);
    assert!(dropped(&mut lab).starts_with("The heartbeat from S3 is lost."));
    lab.act(put("1", None));
    assert!(dropped(&mut lab).starts_with("The AppendEntries for S1 is lost."));
}

#[test]
fn scripted_client_may_have_a_name_like_those_of_requests() {
    let text = "title = 'T'\nstep = [{ get = { key = 'x', client = 'lab-east' } }, { request = { get = 'x' } }]";
    let mut run = Run::new(scenario(text), 1);
    run.run_to(at_millis(10));

    let senders = [1, 2].map(|operation| run.world().sender(operation));
    let scripted = Sender::Proxy("lab-east".into());
    let by_hand = Sender::Lesson { uses_proxy: true };
    assert_eq!(senders, [Some(scripted), Some(by_hand)]);
}
