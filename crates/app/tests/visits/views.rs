//! The facts behind the marks and the dashboard of the lab.

use flotilla_app::in_effect::{InEffect, unusual_settings};
use flotilla_app::session::act::Act;
use flotilla_raft::Time;
use flotilla_simulator::sim::{Config, Outcome, World};

use crate::browser::Tab;

const EVERYTHING: &str = r#"title = "Everything"
until = "9s"
network = { loss = 0.1, duplicate = 0.1, latency = "20ms", reorder = false }
proxy = { reads = "followers" }
nodes = 5
node = [{ id = "S2", clock = 2.0, sync = "50ms" }]
step = [{ load = { until = "9s" } }]
"#;

#[test]
fn each_mark_ends_only_its_own_condition() {
    let mut tab = Tab::new();
    tab.drop_file("everything.toml", EVERYTHING);
    tab.run_for(500);
    let marks = |tab: &Tab| {
        tab.app
            .session()
            .timeline(|timeline| InEffect::all(timeline.run().world()))
    };

    let mut left = marks(&tab);
    assert_eq!(left.len(), 8, "{left:?}");
    while let Some(mark) = left.pop() {
        tab.act(Act::Do(mark.ending()));
        assert_eq!(marks(&tab), left);
    }
    assert!(unusual_settings(&tab.app.session().run().config).is_empty());
}

#[test]
fn figure_2_has_three_unusual_settings() {
    let settings = unusual_settings(&Config::figure_2());
    assert_eq!(
        Vec::from_iter(settings.iter().map(|setting| setting.key)),
        ["reads", "no_op", "fast_backup"]
    );
}

fn counted_lag(world: &World) -> Option<usize> {
    let log = world.server(world.leader()?)?.log();
    let lags = world.servers().iter().map(|server| {
        let entries = log.iter_from(log.first_index());
        entries
            .filter(|(index, entry)| server.log().term_at(*index) != Some(entry.term))
            .count()
    });
    lags.max()
}

#[test]
fn dashboard_agrees_with_the_servers_also_on_a_branch() {
    let mut all_saved = 0;
    for seed in 1..=test_support::seeds(20) {
        let mut tab = Tab::new();
        let steps = r#"step = [{ load = { until = "9s" } }, { chaos = { until = "9s" } }]"#;
        tab.drop_file(
            "faults.toml",
            &format!("title = \"Faults\"\nseed = {seed}\nuntil = \"9s\"\n{steps}"),
        );
        tab.act(Act::Halt);
        tab.run_for(4_000);
        tab.act(Act::Seek(Time(2_010_000)));
        tab.crash(1);
        tab.run_for(3_000);

        let session = tab.app.session();
        let view = std::iter::repeat_with(|| session.metrics())
            .find(|view| view.complete)
            .unwrap();
        session.timeline(|timeline| {
            let world = timeline.run().world();
            let writes = world
                .operations()
                .iter()
                .filter(|record| !record.operation.is_read());
            let saved = writes
                .filter(|record| matches!(record.outcome, Outcome::Ok(_)))
                .count();
            all_saved += saved;
            assert_eq!(
                view.bins
                    .iter()
                    .map(|bin| bin.saved_writes as usize)
                    .sum::<usize>(),
                saved
            );
            assert_eq!(
                view.bins.last().unwrap().lag as usize,
                counted_lag(world).unwrap_or(0)
            );

            let periods = view.standstill_periods.iter();
            let total: u64 = periods.map(|period| period.end.0 - period.start.0).sum();
            assert_eq!(
                timeline.run().tallies().standstills(view.end),
                view.standstills
            );
            assert_eq!(total, view.standstills.total.0);
            assert_eq!(total, view.stood_still.0);
        });
    }
    assert!(
        all_saved > 200 || !test_support::has_all_seeds(),
        "{all_saved}"
    );
}
