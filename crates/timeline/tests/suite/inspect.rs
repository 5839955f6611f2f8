//! Tests the inspector: the fields of one item, their changes in an event, and the history of an
//! entry or a message.

use flotilla_explain::state::Subject;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{AppendResult, Body, LogIndex, MessageKind, NodeId, Term, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Happening, LossCause, World};
use flotilla_timeline::inspect::{
    EntryHistory, EventTime, FieldChange, FieldValue, GroupName, Inspection, MessageFate,
    MessageHistory, MissingMessage, Rpc, changes, inspect,
};
use flotilla_timeline::{Granularity, JourneyProgress, Timeline};
use test_support::{file, s, scenario};

/// S1 is elected, and writes x.
fn written() -> Run {
    Run::of(scenario(
        "title = \"Inspect\"\n[network]\nlatency = \"10ms\"\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\" }",
    ))
}

fn of(run: &Run, subject: Subject) -> Option<Inspection> {
    inspect(run.world(), run.witness(), subject)
}

/// `path` is the name of a field, after those of its enclosing fields and separated by dots.
#[track_caller]
fn value(inspection: &Inspection, group: GroupName, path: &str) -> FieldValue {
    let group = inspection.groups.iter().find(|found| found.name == group);
    let mut fields = group.expect("there is such a group").fields.as_slice();
    let mut found = None;
    for name in path.split('.') {
        if let Some(FieldValue::Table(rows)) = &found {
            let row: &(_, Vec<_>) = rows
                .iter()
                .find(|(node, _)| node.to_string() == name)
                .unwrap_or_else(|| panic!("no row of {name}"));
            found = Some(FieldValue::Fields(row.1.clone()));
        } else {
            let inner = match &found {
                Some(FieldValue::Fields(inner)) => inner.clone(),
                _ => fields.to_vec(),
            };
            let field = inner.iter().find(|field| field.name == name);
            found = Some(field.unwrap_or_else(|| panic!("no {name}")).value.clone());
        }
        fields = &[];
    }
    found.expect("a path has a name")
}

#[test]
fn shows_figure_2_state_of_leader() {
    let mut run = written();
    run.run_to(Time(900_000));
    let leader = of(&run, Subject::Node(s(1))).expect("it is there");
    let names: Vec<GroupName> = leader.groups.iter().map(|group| group.name).collect();
    assert_eq!(
        names[..3],
        [
            GroupName::Persistent,
            GroupName::Volatile,
            GroupName::Leader
        ]
    );
    let is = |group, path, expected: FieldValue| assert_eq!(value(&leader, group, path), expected);
    is(GroupName::Persistent, "currentTerm", Term(1).into());
    is(GroupName::Persistent, "votedFor", s(1).into());
    is(GroupName::Persistent, "log.lastIndex", LogIndex(1).into());
    is(GroupName::Volatile, "commitIndex", LogIndex(1).into());
    is(
        GroupName::Leader,
        "progress.S3.nextIndex",
        LogIndex(2).into(),
    );
    is(
        GroupName::Leader,
        "progress.S3.matchIndex",
        LogIndex(1).into(),
    );
    is(GroupName::Role, "role", "leader".into());
    let follower = of(&run, Subject::Node(s(2))).expect("it is there");
    assert_eq!(value(&follower, GroupName::Role, "leader"), s(1).into());
    assert!(
        !follower
            .groups
            .iter()
            .any(|group| group.name == GroupName::Leader)
    );
}

#[test]
fn lists_fields_changed_by_event() {
    let mut run = written();
    run.run_to(Time(19_999));
    let before = of(&run, Subject::Node(s(2))).expect("it is there");
    assert_eq!(changes(&before, &before), []);
    while of(&run, Subject::Node(s(2)))
        .is_some_and(|now| value(&now, GroupName::Persistent, "votedFor") == FieldValue::None)
    {
        run.advance(Time(u64::MAX));
    }
    let after = of(&run, Subject::Node(s(2))).expect("it is there");
    let changed = changes(&before, &after);
    let of = |path: &str| {
        changed
            .iter()
            .find(|change| change.path == path && change.group == GroupName::Persistent)
    };
    let change = |path: &str, before: FieldValue, after: FieldValue| {
        let expected = FieldChange {
            group: GroupName::Persistent,
            path: path.to_owned(),
            before: Some(before),
            after: Some(after),
        };
        assert_eq!(of(path), Some(&expected));
    };
    change("currentTerm", Term(0).into(), Term(1).into());
    change("votedFor", FieldValue::None, s(1).into());
    assert_eq!(of("log.lastIndex"), None);
}

#[test]
fn shows_message_contents_and_fate() {
    let mut run = Run::of(scenario(
        "title = \"Inspect\"\n[network]\nlatency = \"10ms\"\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n[[step]]\nat = \"12ms\"\ncrash = \"S2\"",
    ));
    run.run_to(Time(11_000));
    let to_s2 = |world: &World| {
        let mut flights = world.flights();
        let flight = flights.find(|flight| flight.message().to == s(2));
        flight.map(|flight| (flight.id(), flight.cause().0))
    };
    let (id, cause) = to_s2(run.world()).expect("it asks S2");
    let message = of(&run, Subject::Message(id)).expect("it is under way");
    assert_eq!(
        value(&message, GroupName::Message, "kind"),
        "RequestVote".into()
    );
    assert_eq!(
        value(&message, GroupName::Body, "lastLogIndex"),
        LogIndex(0).into()
    );
    assert_eq!(
        value(&message, GroupName::Transit, "sentIn"),
        FieldValue::Event(cause)
    );
    assert_eq!(
        value(&message, GroupName::Transit, "arrives"),
        Time(20_000).into()
    );
    run.run_to(Time(25_000));
    let message = of(&run, Subject::Message(id)).expect("it is remembered");
    assert_eq!(
        value(&message, GroupName::Transit, "lost"),
        Time(20_000).into()
    );
    assert_eq!(
        value(&message, GroupName::Transit, "cause"),
        "receiver down".into()
    );
    assert_eq!(of(&run, Subject::Message(99)), None);
}

#[test]
fn pending_operation_links_to_its_entry() {
    let mut run = written();
    let entry = loop {
        run.advance(Time(u64::MAX));
        let operation = of(&run, Subject::Operation(1));
        match operation.map(|operation| value(&operation, GroupName::Outcome, "entry")) {
            Some(FieldValue::Entry(node, index)) => break (node, index),
            _ => assert!(run.world().now() < Time(2_000_000), "it waits for none"),
        }
    };
    assert_eq!(entry, (s(1), LogIndex(2)));
    let (node, index) = entry;
    let entry = of(&run, Subject::Entry { node, index }).expect("it is there");
    assert_eq!(
        value(&entry, GroupName::Entry, "command"),
        "put x=1".to_owned().into()
    );
    assert_eq!(
        value(&entry, GroupName::Copies, "nodes.S1.stored"),
        true.into()
    );
    assert_eq!(
        value(&entry, GroupName::Copies, "nodes.S5.stored"),
        false.into()
    );
}

#[test]
fn snapshot_holds_no_copy_of_uncommitted_entry() {
    let text = "title = \"Inspect\"\nnodes = 3\n[network]\nlatency = \"10ms\"\n[raft]\nsnapshot_after = 5\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n[[step]]\nat = \"500ms\"\nisolate = \"S1\"\n\
         [[step]]\nput = { key = \"x\", value = \"1\", node = \"S1\" }\n\
         [[step]]\nat = \"2s\"\nload = { clients = 2, rate = 50, keys = 2, writes = 1, until = \"4s\" }";
    let mut timeline = Timeline::new(Run::of(scenario(text)));
    timeline.play(Time(4_000_000), usize::MAX, &mut |_| {});
    let run = timeline.run();
    let first = |node| {
        run.world()
            .server(node)
            .map(|server| server.log().first_index())
    };
    assert!(
        first(s(2)) > Some(LogIndex(2)),
        "S2 has dropped what it has there"
    );
    let node = s(1);
    let index = LogIndex(2);
    let entry = of(run, Subject::Entry { node, index }).expect("it is there");
    for name in ["stored", "durable", "committed", "applied"] {
        let path = format!("nodes.S2.{name}");
        assert_eq!(
            value(&entry, GroupName::Copies, &path),
            false.into(),
            "{name}"
        );
    }
    assert_eq!(
        value(&entry, GroupName::Copies, "nodes.S1.stored"),
        true.into()
    );
    let mut way = EntryHistory::new(&timeline, index, Term(1));
    while !way.follow(&timeline, 50) {}
    let nodes = way.milestones(run.world().events(), true).nodes;
    let nodes: Vec<NodeId> = nodes.into_iter().map(|(node, _)| node).collect();
    assert_eq!(nodes, [s(1)]);
}

/// S1 and S3 both lead term 1. At index 2, S1 has p=7, and the others have q=8.
fn with_lookalikes(later_steps: &str) -> Timeline {
    let text = include_str!("../../../../tests/data/why/lookalike-entries.toml");
    let write = "value = \"8\", node = \"S3\" } },";
    let mut timeline = Timeline::new(Run::of(scenario(
        &text.replace(write, &format!("{write}{later_steps}")),
    )));
    timeline.play(Time(1_400_000), usize::MAX, &mut |_| {});
    timeline
}

#[test]
fn history_of_an_entry_leaves_out_its_lookalike() {
    let timeline = with_lookalikes("");
    let world = timeline.run().world();
    let servers_in_history = |owner| {
        let index = LogIndex(2);
        let entry = world.server(owner).unwrap().log().get(index).unwrap();
        let mut way = EntryHistory::of_entry(&timeline, index, entry);
        while !way.follow(&timeline, 50) {}
        let nodes = way.milestones(world.events(), true).nodes;
        Vec::from_iter(nodes.into_iter().map(|(node, _)| node))
    };

    assert_eq!(servers_in_history(s(1)), [s(1)]);
    assert_eq!(servers_in_history(s(2)), [s(3), s(2)]);
}

#[test]
fn snapshot_holds_no_copy_of_a_lookalike() {
    let timeline = with_lookalikes("{ at = '1s', snapshot = 'S2' },");
    let run = timeline.run();
    let node = s(1);
    let index = LogIndex(2);
    assert_eq!(run.world().server(s(2)).unwrap().log().get(index), None);

    let entry = of(run, Subject::Entry { node, index }).expect("it is there");
    assert_eq!(
        value(&entry, GroupName::Copies, "nodes.S2.stored"),
        false.into()
    );
}

#[test]
fn json_is_deterministic() {
    let mut run = Run::new(file("chaos_snapshots"), 2);
    for turn in 0_u32.. {
        if run.advance(Time(20_000_000)) == Advance::Idle {
            break;
        }
        if !turn.is_multiple_of(97) {
            continue;
        }
        let world = run.world();
        let nodes = world
            .servers()
            .iter()
            .map(|server| Subject::Node(server.id()));
        let entries = world.servers().iter().map(|server| Subject::Entry {
            node: server.id(),
            index: server.log().last_index(),
        });
        let messages = world.flights().map(|flight| Subject::Message(flight.id()));
        let operation = Subject::Operation(world.operations().len() as u64);
        for subject in nodes.chain(entries).chain(messages).chain([operation]) {
            let Some(found) = of(&run, subject) else {
                continue;
            };
            let json = found.to_json();
            let parsed: Result<serde_json::Value, _> = serde_json::from_str(&json);
            assert!(parsed.is_ok_and(|value| value.is_object()), "{json}");
            assert_eq!(Some(json), of(&run, subject).map(|again| again.to_json()));
            assert!(found.groups.iter().all(|group| !group.fields.is_empty()));
        }
    }
}

/// Watches every event to find when each node first stored the entry, made it durable, knew of its
/// commit, and applied it.
fn watched(
    start: &Run,
    index: LogIndex,
    term: Term,
    event: u64,
) -> Vec<(NodeId, [Option<EventTime>; 4])> {
    let mut run = start.clone();
    let mut nodes: Vec<(NodeId, [Option<EventTime>; 4])> = Vec::new();
    while run.world().events() < event && run.advance(Time(u64::MAX)) != Advance::Idle {
        let world = run.world();
        for server in world.servers() {
            let has_it = server.log().covers(index, term);
            let is_durable = has_it && server.durable_index() >= index;
            if let Some((_, known)) = nodes.iter_mut().find(|(id, _)| *id == server.id()) {
                known[0] = known[0].filter(|_| has_it);
                known[1] = known[1].filter(|_| is_durable);
            }
            if !has_it {
                continue;
            }
            let reached = [
                true,
                is_durable,
                server.commit_index() >= index,
                server.last_applied() >= index,
            ];
            if !nodes.iter().any(|(id, _)| *id == server.id()) {
                nodes.push((server.id(), [None; 4]));
            }
            let known = nodes.iter_mut().find(|(id, _)| *id == server.id());
            let known = known.expect("it is there now").1.iter_mut();
            for (known, reached) in known.zip(reached) {
                let (at, event) = (world.now(), world.events());
                *known = known.or_else(|| reached.then_some(EventTime { at, event }));
            }
        }
    }
    nodes
}

#[test]
fn finds_entry_history_in_the_past() {
    let start = Run::new(file("chaos"), 3);
    let fine = Granularity {
        segment: 64,
        per_doubling: 16,
        ..Granularity::PAGE
    };
    let mut timeline = Timeline::new(start.clone()).with_granularity(fine);
    timeline.play(Time(12_000_000), usize::MAX, &mut |_| {});
    let world = timeline.run().world();
    let (leader, events) = (world.leader().expect("one leads"), world.events());
    let log = world.server(leader).expect("it is there").log();
    let last = log.last_index().0;
    assert!(last > 20, "{last}");
    let indices: Vec<u64> = vec![1, 2, last / 2, last - 1, last];
    let terms: Vec<Term> = (indices.iter())
        .map(|&index| log.term_at(LogIndex(index)).expect("it is there"))
        .collect();
    let mut walked = 0;
    for (index, term) in indices.into_iter().zip(terms) {
        let index = LogIndex(index);
        let mut way = EntryHistory::new(&timeline, index, term);
        assert!(way.is_of(&timeline, index, term));
        while !way.follow(&timeline, 50) {
            walked += 50;
        }
        let found = way.milestones(events, true);
        let mut nodes = found.nodes;
        nodes.sort_by_key(|(node, _)| *node);
        let mut expected = watched(&start, index, term, events);
        expected.sort_by_key(|(node, _)| *node);
        assert_eq!(nodes, expected, "entry {index}");
        let proposed = found.proposed.expect("somebody proposed it").1;
        let earlier = way.milestones(proposed.event - 1, true);
        assert_eq!(earlier.proposed, None, "nothing is told of the future");
    }
    assert!(walked < 5 * events, "{walked} of {events}");
}

#[test]
fn entry_lost_in_crash_dates_from_return() {
    let start = Run::of(scenario(
        "title = \"Lost\"\n[network]\nlatency = \"10ms\"\n[disk]\nsync = \"30ms\"\n\
         [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
         [[step]]\nat = \"1s\"\nput = { key = \"x\", value = \"1\" }\n\
         [[step]]\nat = \"1025ms\"\ncrash = \"S2\"\n\
         [[step]]\nat = \"1500ms\"\nrestart = \"S2\"\n",
    ));
    let mut timeline = Timeline::new(start.clone());
    let (index, term) = (LogIndex(2), Term(1));
    let has_it = |timeline: &Timeline| {
        let server = timeline.run().world().server(s(2)).expect("it is there");
        server.log().covers(index, term)
    };
    timeline.play(Time(1_024_000), usize::MAX, &mut |_| {});
    assert!(has_it(&timeline), "S2 has it, and not on its disk");
    let mut way = EntryHistory::new(&timeline, index, term);
    while !way.follow(&timeline, 50) {}
    let stored = |way: &EntryHistory, timeline: &Timeline| {
        let nodes = way.milestones(timeline.run().world().events(), true).nodes;
        let stops = nodes.into_iter().find(|(node, _)| *node == s(2))?.1;
        stops[0].map(|stop| stop.at)
    };
    let first = stored(&way, &timeline).expect("it is stored");
    timeline.play(Time(3_000_000), usize::MAX, &mut |_| {});
    assert!(has_it(&timeline));
    while !way.follow(&timeline, 50) {}
    let again = stored(&way, &timeline).expect("it is stored again");
    assert!(
        first < Time(1_025_000) && again > Time(1_500_000),
        "{first} and {again}"
    );
    let proposed = way
        .milestones(u64::MAX, true)
        .proposed
        .expect("S1 proposed it");
    assert!(proposed.0 == s(1) && proposed.1.at < first);
    // Going back before the crash makes the history invalid: the first storing counts again.
    timeline.seek(Time(1_024_000));
    while let JourneyProgress::UnderWay(_) = timeline.work(1_000, &mut |_| {}) {}
    assert!(!way.is_of(&timeline, index, term));
}

/// The history of a message up to the playhead.
fn past(timeline: &Timeline, id: u64) -> MessageHistory {
    let mut past = MessageHistory::new(timeline, id);
    while !past.follow(timeline, 16) {}
    past
}

#[test]
fn finds_past_message_and_its_fate() {
    let text = "title = \"Past\"\n[network]\nlatency = \"10ms\"\n\
        [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n\
        [[step]]\nat = \"30ms\"\ncrash = \"S5\"\n";
    let mut timeline = Timeline::new(Run::of(scenario(text)));
    // Collect the expected facts from a plain run.
    let (mut sent, mut delivered, mut lost) = (Vec::new(), Vec::new(), Vec::new());
    let mut run = timeline.start();
    while run.advance(Time(300_000)) != Advance::Idle {
        let world = run.world();
        for happening in world.happenings() {
            match happening {
                Happening::Sent(head) => sent.push((head.id, world.now(), world.events())),
                Happening::Delivered(head) => delivered.push((head.id, world.now())),
                Happening::Lost(head, cause) => lost.push((head.id, *cause)),
                _ => {}
            }
        }
    }
    timeline.play(Time(300_000), usize::MAX, &mut |_| {});
    assert!(timeline.run().world().messages_sent() as usize == sent.len());
    let mut causes = Vec::new();
    for &(id, at, event) in &sent {
        let past = past(&timeline, id);
        let now = timeline.run().world().events();
        let inspection = past.inspection(now).expect("it was sent");
        assert_eq!(
            value(&inspection, GroupName::Transit, "sent"),
            FieldValue::Time(at)
        );
        assert_eq!(
            value(&inspection, GroupName::Transit, "sentIn"),
            FieldValue::Event(event)
        );
        causes.push(value(&inspection, GroupName::Transit, "sentBecauseOf"));
        let ended = past.ended(now).map(|(fate, stop)| (fate, stop.at));
        let arrival = delivered.iter().find(|(of, _)| *of == id);
        let loss = lost.iter().find(|(of, _)| *of == id);
        match (ended, arrival, loss) {
            (Some((MessageFate::Delivered, at)), Some(&(_, then)), None) => assert_eq!(at, then),
            (Some((MessageFate::Lost(cause), _)), None, Some(&(_, why))) => assert_eq!(cause, why),
            (None, None, None) => {}
            wrong => panic!("{id}: {wrong:?}"),
        }
        // A message cannot be inspected before it is sent.
        assert_eq!(past.inspection(event - 1), None);
    }
    assert!(!lost.is_empty(), "what goes to S5 is lost");
    let led_by_message = |cause: &&FieldValue| matches!(cause, FieldValue::Message(_));
    assert!(
        causes.iter().filter(led_by_message).count() > 2,
        "{causes:?}"
    );
    assert!(
        causes.contains(&FieldValue::Word("heartbeat timer")),
        "{causes:?}"
    );
}

#[test]
fn finished_operation_links_to_its_entry() {
    let mut run = written();
    run.run_to(Time(2_000_000));
    let operation = of(&run, Subject::Operation(1)).expect("it was asked");
    assert_eq!(
        value(&operation, GroupName::Outcome, "outcome"),
        FieldValue::Word("ok")
    );
    assert_eq!(
        value(&operation, GroupName::Outcome, "entry"),
        FieldValue::Entry(s(1), LogIndex(2))
    );
}

fn rpc(timeline: &Timeline, id: u64) -> Rpc {
    let now = timeline.run().world().events();
    past(timeline, id).rpc(now).expect("it was sent")
}

#[test]
fn missing_reply_has_reason() {
    let text = "title = \"Votes\"\n[network]\nlatency = \"10ms\"\n[disk]\nsync = \"5ms\"\n\
        [[step]]\nat = \"10ms\"\ntimeout = \"S1\"\n[[step]]\nat = \"20ms\"\ncrash = \"S2\"\n\
        [[step]]\nat = \"27ms\"\ncrash = \"S3\"\n[[step]]\nat = \"35ms\"\nisolate = \"S4\"";
    let mut timeline = Timeline::new(Run::of(scenario(text)));
    // The first four messages ask S2 to S5 for their votes.
    let mut replies = |millis: u64| {
        timeline.play(Time(millis * 1_000), usize::MAX, &mut |_| {});
        [1, 2, 3, 4].map(|id| rpc(&timeline, id).reply.map(|reply| reply.fate))
    };
    assert_eq!(replies(16), [Err(MissingMessage::RequestInFlight); 4]);
    let (lost, pending) = (
        Err(MissingMessage::RequestLost),
        Err(MissingMessage::Pending),
    );
    assert_eq!(replies(26), [lost, pending, pending, pending]);
    let crashed = Err(MissingMessage::Crashed);
    assert_eq!(replies(31), [lost, crashed, Ok(None), Ok(None)]);
    let [cut, arrived] =
        [MessageFate::Lost(LossCause::Cut), MessageFate::Delivered].map(|fate| Ok(Some(fate)));
    assert_eq!(replies(45), [lost, crashed, cut, arrived]);
}

/// Replies wait for a slow disk, while the network reorders, copies and loses messages. The content of a reply shows
/// whether it fits its request.
#[test]
fn pairs_every_reply_with_its_request() {
    let text = "title = \"Pairs\"\nnodes = 3\n[raft]\nsnapshot_after = 8\n[disk]\nsync = \"25ms\"\n\
        [network]\nlatency = \"2ms..30ms\"\nloss = 0.1\nduplicate = 0.2\nreorder = true\n\
        [[step]]\nload = { clients = 4, rate = 100, keys = 2, writes = 0.8, until = \"2s\" }\n\
        [[step]]\nat = \"700ms\"\ncrash = \"S2\"\n[[step]]\nat = \"1200ms\"\nrestart = \"S2\"";
    let fine = Granularity {
        segment: 16,
        per_doubling: 64,
        ..Granularity::PAGE
    };
    let mut timeline = Timeline::new(Run::of(scenario(text))).with_granularity(fine);
    timeline.play(Time(1_600_000), usize::MAX, &mut |_| {});
    let (mut kinds, mut exact) = (Vec::new(), 0);
    for id in 1..=timeline.run().world().messages_sent() {
        let found = rpc(&timeline, id);
        let request = found.request.expect("every reply has a request");
        let Ok(reply) = found.reply else { continue };
        assert!([request.id, reply.id].contains(&id));
        assert_eq!(rpc(&timeline, reply.id).request.as_ref(), Ok(&request));
        kinds.push(found.kind);
        if let Body::AppendEntries {
            prev_log_index: previous,
            entries,
            ..
        } = request.message.body
            && let Body::AppendEntriesReply { result, .. } = reply.message.body
        {
            if let AppendResult::Matched { match_index } = result {
                // A follower that has a later snapshot reports the end of that.
                let last = LogIndex(previous.0 + entries.len() as u64);
                assert!(match_index >= last, "message {id}");
                exact += usize::from(match_index == last);
            }
            if let AppendResult::Conflict { prev_log_index, .. } = result {
                assert_eq!(prev_log_index, previous, "message {id}");
            }
        }
    }
    assert!(exact > 100, "{exact}");
    assert!(kinds.contains(&MessageKind::InstallSnapshot));
}
