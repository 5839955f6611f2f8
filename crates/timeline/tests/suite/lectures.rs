//! Lectures come back whole from files and links.

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{Scenario, parse};
use flotilla_timeline::share::{Lecture, ShareError, SharedRun, decode};

const LECTURE_FILE: &str = include_str!("../../../../tests/data/scenarios/lecture.toml");

#[test]
fn lecture_round_trips_through_file_and_link() {
    let lecture = Lecture::parse(LECTURE_FILE).expect("a lecture");
    assert_eq!(lecture.write(), LECTURE_FILE);
    let [first, second] = [0, 1].map(|place| &lecture.runs[place]);
    assert_eq!(first.branches[1].config, first.branches[0].config);
    assert_eq!(first.branches[1].clients, ["c1", "ana"]);
    assert_eq!(second.branches[0].clients, ["c1"]);
    let mut run = Run::new(first.branches[0].clone().into(), 7);
    run.run_to(Time(1_000_000));
    let ticks = [0, 1].map(|place| first.stops()[place].at.tick);
    assert_eq!(ticks, [run.ticks() - 1, run.ticks()]);

    let remembered = Lecture::parse(&lecture.write_with_ticks()).expect("a lecture");
    assert_eq!(remembered.write(), LECTURE_FILE);
    let fragment = lecture.encode(1).expect("it is short");
    let (linked, shown) = Lecture::decode(&fragment).expect("it is whole");
    assert_eq!((linked.write().as_str(), shown), (LECTURE_FILE, 1));
    assert_eq!(
        Lecture::decode(&fragment[..fragment.len() - 4]),
        Err(ShareError::Damaged)
    );
    assert_eq!(decode(&fragment), Err(ShareError::Damaged));
}

#[test]
fn lecture_accepts_all_scenario_and_lesson_keys() {
    let texts = [
        include_str!("../../../../tests/data/scenarios/everything.toml"),
        include_str!("../../../../course/lessons/two-leaders.toml"),
    ];
    let scenarios = texts.map(|text| parse(text).expect("a scenario"));
    let lecture = Lecture {
        title: String::new(),
        runs: scenarios.clone().map(SharedRun::of).into(),
    };
    let read = Lecture::parse(&lecture.write()).expect("a lecture");
    for (run, scenario) in read.runs.iter().zip(scenarios) {
        let scenario = Scenario {
            title: run.title(),
            ..scenario
        };
        assert_eq!(
            run.branches[0].clone().without_lines(),
            scenario.without_lines()
        );
    }
}

#[test]
fn lecture_error_reports_its_line() {
    for (right, wrong, error) in [
        (
            "\"state\"",
            "\"stat\"",
            "5:8: there is no view \"stat\"; did you mean \"state\"?",
        ),
        (
            "at = \"9s\"",
            "at = \"10s\"",
            "43:6: the run ends at 9 s, before this stop",
        ),
        (
            "branch = 1",
            "branch = 2",
            "35:10: expected an integer from 0 to 1",
        ),
        (
            "[[run.step]]",
            "[[step]]",
            "13:3: in a lecture, `step` belongs to a run",
        ),
    ] {
        let errors = Lecture::parse(&LECTURE_FILE.replace(right, wrong)).expect_err("a mistake");
        assert!(
            errors.len() == 1 && errors[0].to_string().starts_with(error),
            "{errors:?}"
        );
    }
    let errors = parse(LECTURE_FILE).expect_err("no single scenario");
    assert!(errors[0].message.starts_with("this is a lecture"));
}

#[test]
fn title_changes_neither_the_clients_nor_the_stops_of_a_run() {
    let text = "title = 'L'
        [[run]]
        title = 'A live run'
        step = [
          { at = '0ms', timeout = 'S3' },
          { at = '1s', isolate = 'S3' },
          { request = { put = 'x', value = '1', beside = 'S1' } },
          { request = { put = 'x', value = '2', beside = 'S3' } },
        ]
        stop = [{ at = '1s', after_events = 2 }, { at = '2s' }]";
    let at_stops = |lecture: &Lecture| {
        let shared = &lecture.runs[0];
        let mut run = Run::new(shared.branches[0].clone().into(), 1);
        Vec::from_iter(shared.stops().iter().map(|stop| {
            while run.ticks() < stop.at.tick {
                run.advance(stop.at.at);
            }
            let places = run.world().lab_clients().map(|client| client.beside);
            (Vec::from_iter(places), run.world().digest())
        }))
    };

    let mut lecture = Lecture::parse(text).expect("a lecture");
    let before = at_stops(&lecture);
    lecture.runs[0]
        .presentation
        .as_mut()
        .expect("it has stops")
        .title = "The minority".into();
    for text in [lecture.write(), lecture.write_with_ticks()] {
        let read = Lecture::parse(&text).expect("a lecture");
        assert_eq!(at_stops(&read), before, "{text}");
        assert_eq!(read.write(), lecture.write());
    }
}
