//! A saved picture of *Messages* continues in rows.

use flotilla_app::diagram::banners::banners;
use flotilla_app::diagram::replay::WindowReplay;
use flotilla_raft::Time;
use flotilla_text::i18n::Lang;
use test_support::at_millis;

use crate::diagrams::played;

const ROW: f64 = 700.0;
const BUSY: &str = r#"title = "T"
    until = "12s"
    step = [
      { load = { clients = 3, rate = 10, keys = 2, writes = 0.6, until = "12s" } },
      { at = "300ms", chaos = { until = "3s" } },
    ]"#;

#[test]
fn end_of_a_row_cuts_no_label() {
    let timeline = played(BUSY);
    let branch = timeline.branch();
    let until = at_millis(4_000);
    let (sequence, axis) = WindowReplay::default().in_rows(branch, until, ROW, 1_000);
    assert_eq!(axis.time(0.0), Time::ZERO);
    assert!(axis.width() > 10.0 * ROW);

    let assert_whole = |middle: f64, width: f64| {
        let [first, last] = [-0.5, 0.5].map(|side| ((middle + side * width) / ROW).floor());
        assert_eq!(first, last, "{width} around {middle}");
    };
    for deed in &sequence.notes.deeds {
        assert_whole(axis.x(deed.key), deed.width());
    }
    for name in sequence.notes.broadcasts.values() {
        assert_whole(axis.x(name.key) + name.width() / 2.0, name.width());
    }
    for band in axis.bands() {
        assert_whole(band.x.start.midpoint(band.x.end), band.duration.width);
    }
    for banner in banners(
        branch,
        Time::ZERO..=until,
        &sequence.notes.network_changes,
        Lang::English,
    ) {
        assert_whole(axis.x(banner.key), banner.label.width);
    }
}

#[test]
fn long_run_is_replayed_only_for_its_last_rows() {
    let (_, axis) =
        WindowReplay::default().in_rows(played(BUSY).branch(), at_millis(12_000), ROW, 3);
    assert!(axis.time(0.0) > Time::ZERO && axis.width() > 3.0 * ROW);
}

#[test]
fn picture_ends_at_the_playhead_in_a_quiet_stretch() {
    let timeline = played("title = 'T'\nuntil = '61s'\nstep = [{ at = '60s', crash = 'leader' }]");
    let (_, axis) = WindowReplay::default().in_rows(timeline.branch(), at_millis(20_000), ROW, 10);
    assert_eq!(axis.time(f64::MAX), at_millis(20_000));
}

#[test]
fn long_search_of_many_clients_is_replayed_only_at_its_end() {
    let timeline = played(
        r#"title = "T"
        until = "200s"
        step = [
          { crash = "all" },
          { at = "1ms", every = "1ms", times = 40, request = { put = "x", value = "1", beside = "S1" } },
        ]"#,
    );
    let branch = timeline.branch();
    let (sequence, _) = WindowReplay::default().in_rows(branch, at_millis(200_000), ROW, 10);
    let is_long = branch.end().tick > 30_000;
    assert_eq!(
        sequence.events.begin() > Time::ZERO,
        is_long,
        "{}",
        branch.end().tick
    );
    assert!(is_long, "{}", branch.end().tick);
}
