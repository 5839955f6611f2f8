//! Flotilla's Raft core and its deterministic simulator, as a library.
//!
//! | you can | with |
//! | --- | --- |
//! | [run a scenario](#run-a-scenario) with faults and safety checks | [`scenario`] |
//! | [go back in time](#go-back-in-time), and try something else | [`timeline`] |
//! | [hunt for a counterexample](#hunt-for-a-counterexample), or measure many runs | [`batch`] |
//! | [check a trace](#check-a-trace), the log of a real cluster | [`trace`] |
//! | [answer an exam question](#answer-an-exam-question) about logs | [`exam`] |
//! | [grade homework](#grade-homework) that arrives as a link | [`course`], [`share`] |
//! | [drive a Raft server](#drive-a-raft-server) yourself | [`raft`] |
//!
//! Name your clone of the repository in your `Cargo.toml`. Each example below is the body of a `main` function. Build with
//! `--release` if you simulate many runs.
//!
//! ```toml
//! [dependencies]
//! flotilla = { path = "../flotilla" }
//! ```
//!
//! # Run a scenario
//!
//! A [`scenario::Run`] simulates time, the network and the disks, and checks Raft's safety after every event. The same
//! scenario and seed always give the same run. [`scenario::RunState`] has the methods that only read it.
//!
//! ```
//! use std::sync::Arc;
//!
//! use flotilla::scenario::{Run, parse};
//!
//! let text = r#"
//!     title = "A write survives its leader"
//!     step = [
//!         { at = "1s", put = { key = "x", value = "1" } },
//!         { at = "2s", crash = "leader" },
//!         { at = "4s", expect = { value = { leader = { x = "1" } } } },
//!     ]
//! "#;
//! let scenario = Arc::new(parse(text).expect("the scenario is valid"));
//!
//! for seed in 1..=20 {
//!     let mut run = Run::new(scenario.clone(), seed);
//!     run.run_to_end();
//!     assert!(run.is_ok(), "seed {seed}: {:?}", run.failures());
//! }
//! ```
//!
//! `docs/scenarios.md` in the repository describes the format.
//!
//! # Go back in time
//!
//! A [`timeline::Timeline`] reaches any moment of a run. An action in the past starts a branch, and the first branch keeps
//! its future.
//!
//! ```
//! use flotilla::raft::{Span, Time};
//! use flotilla::scenario::{Run, Verb};
//! use flotilla::sim::Config;
//! use flotilla::timeline::Timeline;
//!
//! fn go_to(timeline: &mut Timeline, seconds: u64) {
//!     timeline.seek(Time::ZERO + Span::from_secs(seconds));
//!     // The work comes in slices, so that a user interface can draw in between.
//!     while timeline.is_under_way() {
//!         timeline.work(10_000, &mut |_| {});
//!     }
//! }
//!
//! let seed = 1;
//! let mut timeline = Timeline::new(Run::live(Config::default(), seed));
//! go_to(&mut timeline, 5);
//! let leader = timeline.run().world().leader().expect("the cluster is healthy");
//!
//! // What if that server had crashed after two seconds?
//! go_to(&mut timeline, 2);
//! timeline.act(Verb::Crash(leader.into())).expect("the server is up");
//! go_to(&mut timeline, 5);
//!
//! let successor = timeline.run().world().leader().expect("a majority is up");
//! assert_ne!(successor, leader);
//! assert_eq!(timeline.branches().len(), 2);
//! ```
//!
//! # Hunt for a counterexample
//!
//! A [`batch::hunt::Hunt`] draws other faults and requests for each seed. Here the servers vote without comparing logs;
//! [`raft::RuleChange`] lists all such changes. A hunt that finds nothing proves nothing.
//!
//! ```
//! use flotilla::batch::hunt::Hunt;
//! use flotilla::raft::{Policy, RuleChange};
//!
//! let hunt = Hunt {
//!     nodes: Some(3),
//!     policy: Policy::of([RuleChange::VoteWithoutLogCheck]),
//! };
//! let found = (1..=2_000).find_map(|seed| hunt.seed(seed)).expect("the rule is unsafe");
//! println!("Seed {} violates {}: {}", found.seed, found.falls, found.detail);
//!
//! let short = found.shrunk(&mut |_progress| {});
//! assert!(short.steps() <= 15);
//!
//! // The page and `flotilla run` open this scenario.
//! println!("{}", short.to_toml());
//! ```
//!
//! # Check a trace
//!
//! A trace has a line of JSON for each state of a real server (`docs/own-raft-reference.md`). A run replays it through the
//! safety checks. Here server 3 votes twice in one term, so two servers win. The outcome names the first violation.
//!
//! ```
//! use flotilla::check::Property;
//! use flotilla::i18n::Lang;
//! use flotilla::scenario::Run;
//! use flotilla::trace::{CheckOutcome, CheckedRun, parse};
//!
//! let log = r#"
//!     {"nid": 1, "term": 1, "role": "Candidate", "vote": 1}
//!     {"nid": 2, "term": 1, "role": "Candidate", "vote": 2}
//!     {"nid": 3, "term": 1, "role": "Follower", "vote": 1}
//!     {"nid": 1, "term": 1, "role": "Leader", "vote": 1}
//!     {"nid": 3, "term": 1, "role": "Follower", "vote": 2}
//!     {"nid": 2, "term": 1, "role": "Leader", "vote": 2}
//! "#;
//! let trace = parse(log).expect("the lines are valid");
//! let mut run = Run::of_trace(&trace);
//! run.run_to_end();
//!
//! let checked = CheckedRun::new(trace, &run);
//! assert_eq!(checked.outcome(), CheckOutcome::Violation(Property::OneVotePerTerm));
//! for finding in &checked.findings {
//!     println!("{}", finding.sentences(&checked.trace, Lang::English).join(" "));
//! }
//! ```
//!
//! # Answer an exam question
//!
//! [`exam::Logs`] reads the terms of each server's entries. These are the logs of the paper's Figure 8 (c). A majority
//! stores entry 2 of term 2, but S5 can still win and overwrite it.
//!
//! ```
//! use flotilla::exam::{Answers, EntryId, Fate, Logs};
//! use flotilla::raft::{LogIndex, NodeId, Term};
//!
//! let text = "
//!     S1: 1 2 4
//!     S2: 1 2
//!     S3: 1 2
//!     S4: 1
//!     S5: 1 3
//! ";
//! let answers = Answers::of(&Logs::read(text).expect("these are logs"));
//!
//! let s5 = NodeId::from_index(4);
//! assert!(answers.electable().contains(s5));
//!
//! let entry = EntryId { index: LogIndex(2), term: Term(2) };
//! assert_eq!(answers.fate(entry), Some(Fate::Uncertain));
//! ```
//!
//! # Grade homework
//!
//! A student hands in a link. [`course::grade_link`] repeats its actions in the lecturer's own cluster, and checks the
//! goal of each task. [`course::grading`] does this for the files of a whole class.
//!
//! ```
//! use flotilla::course::grade_link;
//! use flotilla::scenario::parse;
//! use flotilla::share::{SharedRun, decode, encode};
//!
//! let assignment = r#"
//!     title = "Stop the commits"
//!
//!     [lesson]
//!     id = "stop-the-commits"
//!
//!     [[lesson.card]]
//!     id = "task"
//!     points = 1
//!     at = "2s"
//!     text = "Five servers are up."
//!     ask = "Make the cluster unable to commit for 5 s."
//!     goal = { can_commit = false, for = "5s" }
//! "#;
//! let homework = parse(assignment).expect("the homework is valid");
//!
//! // One student crashes two servers, and another crashes three.
//! for (servers, is_solved) in [("['S1', 'S2']", false), ("['S1', 'S2', 'S3']", true)] {
//!     // The page makes such a link. The fragment is its part after the `#`.
//!     let work = format!("step = [{{ at = '3s', crash = {servers} }}] {assignment}");
//!     let work = SharedRun::of(parse(&work).expect("the run is valid"));
//!     let fragment = encode(&work).expect("the run fits into a link");
//!
//!     let handed_in = decode(&fragment).expect("the link is complete");
//!     let results = grade_link(&homework, &handed_in).expect("it belongs to this homework");
//!     assert_eq!(results[0].is_met(), is_solved);
//! }
//! ```
//!
//! # Drive a Raft server
//!
//! A [`raft::Node`] has no clock, network or disk. You give it an input, and carry out the effects that it returns. Here a
//! server times out, and asks for votes once its own vote is on disk. [`flotilla_raft`] shows a whole cluster.
//!
//! ```
//! use flotilla::raft::{
//!     Configuration, Effect, Input, LogIndex, Node, NodeId, NodeSet, Output, Persistent, Settings, Term, Time,
//! };
//!
//! let mut out = Output::default();
//! let mut server: Node<String> = Node::start(
//!     NodeId::from_index(0),
//!     Settings::default(),
//!     Configuration::new(NodeSet::first(3)),
//!     Persistent::default(),
//!     LogIndex::ZERO,
//!     &mut out,
//! );
//!
//! let mut inputs = vec![Input::ElectionTimeout];
//! let mut asked = Vec::new();
//! while let Some(input) = inputs.pop() {
//!     server.step(Time::ZERO, input, &mut out);
//!     for effect in out.effects.drain(..) {
//!         match effect {
//!             Effect::Persist(write) => inputs.push(Input::Durable(write.seq)),
//!             Effect::Send(message) => asked.push(message.to.to_string()),
//!             _ => {}
//!         }
//!     }
//! }
//!
//! assert_eq!(server.current_term(), Term(1));
//! assert_eq!(asked, ["S2", "S3"]);
//! ```
//!
//! # Stability
//!
//! These examples keep compiling in later versions, and so does a program that uses the same names, methods, fields and
//! variants. The types have more of those, which may change. An enum may also get a variant, so end a `match` with a `_`
//! arm. `CHANGELOG.md` in the repository has the steps of each upgrade.

// Lets rustdoc check the links in the page's comments. The program's documentation would overwrite the library's.
#[cfg(all(doc, target_arch = "wasm32"))]
mod ui;

/// Many runs of one scenario, each with another seed.
pub mod batch {
    /// Measures a scenario over many seeds.
    pub mod experiment {
        pub use flotilla_search::experiment::{
            ClientFailures, Distribution, Experiment, OriginalRun, Quantity, RepeatedScript,
        };
    }

    /// Searches for a run that violates a guarantee.
    pub mod hunt {
        pub use flotilla_search::hunt::{FoundViolation, Hunt, Shrinking};
    }
}

/// The properties that Raft guarantees.
pub mod check {
    pub use flotilla_simulator::check::{Guarantee, Property};
}

/// The grading of homework.
pub mod course {
    pub use flotilla_grading::{Graded, grade_link};

    /// Grades a whole class.
    ///
    /// [`check_assignment`](grading::check_assignment) comes first. An [`Inbox`](grading::Inbox) finds each student's
    /// work in the files, and [`GradedSubmission::of`](grading::GradedSubmission::of) grades it. A [`Roll`](grading::Roll)
    /// compares the students, and [`GradeExport`](grading::GradeExport) writes the results.
    pub mod grading {
        pub use flotilla_grading::{
            GradeExport, GradedSubmission, Inbox, ListChoices, Points, Problem, Roll, Submission,
            check_assignment,
        };
    }
}

/// Exam questions about logs.
pub mod exam {
    pub use flotilla_exam::{Answers, EntryId, Fate};
    pub use flotilla_typed_logs::{ReadingError, TypedLogs as Logs};
}

/// The languages of Flotilla's sentences.
pub mod i18n {
    pub use flotilla_text::i18n::Lang;
}

/// One Raft server, without clock, network or disk.
pub mod raft {
    pub use flotilla_raft::{
        Configuration, Effect, Entry, Input, LogIndex, Message, Node, NodeId, NodeSet, Output,
        Payload, Persistent, Policy, RequestId, Role, RuleChange, Settings, Span, Term, Time,
        Write, WriteSeq,
    };
}

/// Scenario files, and their runs.
pub mod scenario {
    pub use flotilla_explain::Run;
    pub use flotilla_simulator::scenario::{
        Error, Failure, RunState, Scenario, Selector, Verb, parse,
    };
}

/// Packs a run into a link, and opens it again.
pub mod share {
    pub use flotilla_timeline::share::{ShareError, SharedRun, decode, encode};
}

/// The simulated cluster.
pub mod sim {
    pub use flotilla_simulator::sim::{Config, World};
}

/// Any moment of a run, and its branches.
pub mod timeline {
    pub use flotilla_timeline::{Branch, Timeline};
}

/// The logs of real clusters.
pub mod trace {
    pub use flotilla_trace::{CheckOutcome, CheckedRun, Finding, Trace, parse};
}
