//! Tests the figures of `flotilla measure` and `--metrics` on runs with known answers.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::commands::{FAILED, Folder, OK};

/// Three servers whose timers always run out together.
const NEVER_A_LEADER: &str = r#"title = "Tied"
nodes = 3
until = "2s"
raft = { election_timeout = "150ms" }
step = [{ at = "500ms", put = { key = "x", value = "1" } }]
"#;

/// With some seeds, the first election is not over when the leader is to crash.
const EARLY_CRASH: &str = r#"title = "Early"
until = "2s"
step = [{ at = "200ms", crash = "leader" }]
"#;

type Row = BTreeMap<String, String>;

fn csv_rows(text: &str) -> Vec<Row> {
    let mut reader = csv::Reader::from_reader(text.as_bytes());
    let names = reader.headers().expect("a line of names").clone();
    let rows = reader.records().map(|row| {
        let row = row.expect("a row");
        let cells = names.iter().zip(&row);
        cells
            .map(|(name, cell)| (name.into(), cell.into()))
            .collect()
    });
    rows.collect()
}

/// The rows of `measure --csv` for seed 1, by their quantities.
fn measured(scenario: &str) -> BTreeMap<String, Row> {
    let folder = Folder::new().with("s.toml", scenario);
    let table = folder.command("measure", ["s.toml", "--csv", "--seeds", "1..1"]);
    assert_eq!(table.status, Some(OK), "{}", table.err);
    let rows = csv_rows(&table.out).into_iter();
    rows.map(|row| (row["quantity"].clone(), row)).collect()
}

fn metrics(scenario: &str) -> Vec<Row> {
    let folder = Folder::new().with("s.toml", scenario);
    csv_rows(&folder.command("run", ["s.toml", "--metrics", "-"]).out)
}

#[test]
fn first_election_counts_only_if_it_never_ends() {
    let tied = measured(NEVER_A_LEADER);
    for (quantity, micros) in [
        ("without leader", "2000000"),
        ("without commits", "2000000"),
        ("client waits", "1500000"),
    ] {
        let row = &tied[quantity];
        assert_eq!([&row["max"], &row["unfinished_runs"]], [micros, "1"]);
        assert_eq!(row["lower_bounds"], "p50 p90 p99 max");
    }
    assert_eq!(tied["messages / entry"]["values"], "0");
    assert_eq!(tied["bytes / entry"]["values"], "0");

    let rows = metrics(NEVER_A_LEADER);
    let last = rows.last().expect("a row");
    assert_eq!(last["without_commits_us"], "2000000");
    assert_eq!(last["operation_p99_us"], "1500000");
    assert_eq!(
        last["lower_bounds"],
        "operation_p50_us operation_p99_us without_commits_us"
    );

    let healthy = NEVER_A_LEADER.replace("\"150ms\"", "\"150ms..300ms\"");
    assert_eq!(measured(&healthy)["without leader"]["values"], "0");
    assert_eq!(measured(&healthy)["without commits"]["values"], "0");
    for row in metrics(&healthy) {
        assert_eq!(
            [&row["without_commits_us"], &row["lower_bounds"]],
            ["0", ""]
        );
    }
}

#[test]
fn client_beside_an_old_leader_is_no_outage() {
    let scenario = |more: &str| {
        let steps = r#"{ timeout = "S1" }, { at = "1s", isolate = "S1" }"#;
        format!("title = \"Old\"\nnodes = 3\nuntil = \"5s\"\nstep = [{steps}{more}]\n")
    };
    let write = r#", { at = "2s", put = { key = "x", value = "1", node = "S1" } }"#;
    let [idle, waiting] = ["", write].map(|more| measured(&scenario(more)));

    assert_eq!(waiting["client waits"]["unfinished_runs"], "1");
    assert_eq!(waiting["without commits"]["values"], "1");
    assert_eq!(waiting["without commits"], idle["without commits"]);
}

#[test]
fn replaced_leader_does_not_hide_the_loss_of_its_successor() {
    let scenario = r#"title = "Replaced"
nodes = 3
until = "5s"
step = [{ timeout = "S1" }, { at = "1s", isolate = "S1" }, { at = "3s", crash = "leader" }]
"#;
    let row = &measured(scenario)["without leader"];
    assert_eq!(
        [&row["values"], &row["max"], &row["unfinished_runs"]],
        ["1", "2000000", "1"]
    );
}

#[test]
fn long_election_timeouts_hide_no_outage() {
    let outage = |settings: &str| {
        let steps = r#"{ timeout = "S1" }, { at = "1s", load = {} }, { at = "2s", node = { id = "followers", sync = "3s" } }"#;
        let rows = measured(&format!(
            "title = \"Slow\"\nnodes = 3\nuntil = \"4500ms\"\n{settings}\nstep = [{steps}]\n"
        ));
        rows["without commits"]["max"]
            .parse::<u64>()
            .expect("an outage")
    };

    for settings in [
        "",
        r#"node = [{ id = "S3", election_timeout = "60s" }]"#,
        r#"node = [{ id = "S2", election_timeout = "60s" }, { id = "S3", election_timeout = "60s" }]"#,
        r#"raft.election_timeout = "60s""#,
    ] {
        assert!(
            (2_300_000..2_600_000).contains(&outage(settings)),
            "{settings}"
        );
    }
}

#[test]
fn unconfirmed_reads_are_an_outage() {
    let outage = |settings: &str, fault: &str| {
        let load = r#"{ at = "1s", load = { writes = 0 } }"#;
        let mut rows = measured(&format!(
            "title = \"Reads\"\nuntil = \"6s\"\n{settings}\nstep = [{load}, {fault}]\n"
        ));
        let row = rows.remove("without commits").expect("a row");
        row["max"]
            .parse::<u64>()
            .ok()
            .map(|micros| (micros + 250_000) / 500_000 * 500)
    };
    let late = r#"{ link = { from = "followers", to = "leader", latency = "10s" } }"#;
    let healed = format!(
        r#"{late}, {{ at = "3s", link = {{ from = "followers", to = "leader", latency = "5ms" }} }}"#
    );

    assert_eq!(outage("", ""), None);
    assert_eq!(outage("", late), Some(5_000));
    assert_eq!(outage("", &healed), Some(2_000));
    assert_eq!(outage("raft.no_op = false", ""), Some(5_000));
    assert_eq!(outage(r#"raft.reads = "local""#, late), None);
}

#[test]
fn refusals_are_failures_and_no_waits() {
    let scenario = r#"title = "Down"
until = "4s"
step = [{ at = "1s", crash = "all" }, { every = "100ms", times = 20, request = { put = "x", value = "1", node = "S1" } }]
"#;
    let rows = measured(scenario);
    assert_eq!(
        [
            &rows["client waits"]["values"],
            &rows["client waits"]["failed_operations"]
        ],
        ["0", "20"]
    );
    assert!(
        metrics(scenario)
            .iter()
            .all(|row| row["operation_p50_us"].is_empty())
    );

    let folder = Folder::new().with("s.toml", scenario);
    let table = folder.command("measure", ["s.toml", "--seeds", "1..3"]).out;
    assert!(
        table.contains("\noperations that failed: 60 of 60\n"),
        "{table}"
    );
    let quiet = folder.command("run", ["s.toml", "--quiet"]);
    assert_eq!(quiet.err, "s.toml: operations that failed: 20 of 20\n");
}

#[test]
fn stale_reads_show_in_every_output() {
    let scenario = r#"title = "Local"
until = "1500ms"
raft.reads = "local"
proxy.reads = "followers"
step = [{ at = "1s", load = { until = "1400ms" } }]
"#;
    let folder = Folder::new().with("s.toml", scenario);
    let command = |name, more: &str| {
        folder.command(
            name,
            format!("s.toml --seeds 1..30 {more}").split_whitespace(),
        )
    };
    let runs = command("run", "").out;
    let is_stale = |line: &str| line.contains("not linearizable");
    let stale = runs.lines().filter(|line| is_stale(line)).count();
    let first = 1 + runs.lines().position(is_stale).expect("one is");
    assert!(stale < 30);

    let line = format!("histories that are not linearizable: {stale} of 30 (first: seed {first})");
    let table = command("measure", "--html report.html").out;
    for text in [
        table,
        folder.text("report.html"),
        command("run", "--quiet").err,
    ] {
        assert!(text.contains(&line), "{text}");
    }
    assert_eq!(
        csv_rows(&command("measure", "--csv").out)[0]["not_linearizable"],
        stale.to_string()
    );
}

#[test]
fn requests_under_way_at_the_end_make_no_lower_bound() {
    let scenario =
        "title = \"Busy\"\nuntil = \"2s\"\nstep = [{ at = \"1s\", load = { rate = 60 } }]\n";
    let rows = measured(scenario);
    assert_ne!(rows["unfinished"]["max"], "0");
    assert_eq!(rows["client waits"]["lower_bounds"], "");
    assert_eq!(metrics(scenario).pop().expect("a row")["lower_bounds"], "");

    let stuck = measured(&scenario.replace("}]", "}, { at = \"1990ms\", crash = \"all\" }]"));
    assert_eq!(stuck["client waits"]["unfinished_runs"], "1");
}

#[test]
fn table_names_the_zero_rows_in_one_line() {
    let folder = Folder::new().with("s.toml", NEVER_A_LEADER);
    let table = folder.command("measure", ["s.toml", "--seeds", "1..3"]).out;
    assert!(
        table.contains("\n0 in every run: unknown, skipped\n"),
        "{table}"
    );
    assert_eq!(table.matches("skipped").count(), 1);
    assert_eq!(measured(NEVER_A_LEADER)["skipped"]["max"], "0");
}

#[test]
fn load_is_either_asked_for_or_skipped() {
    let scenario = |latency: &str| {
        let load = r#"{ at = "1s", load = { clients = 3, rate = 50, until = "4s" } }"#;
        format!(
            "title = \"Load\"\nnetwork = {{ latency = \"{latency}\" }}\nuntil = \"4s\"\nstep = [{load}]\n"
        )
    };
    let counts = |scenario: &str| {
        let rows = measured(scenario);
        let last = metrics(scenario).pop().expect("a row");
        assert_eq!(last["operations_skipped"], rows["skipped"]["max"]);
        let count = |cell: &String| cell.parse::<u64>().expect("a number");
        let asked = count(&last["operations_ok"]) + count(&rows["unfinished"]["max"]);
        [asked, count(&rows["skipped"]["max"])]
    };

    // The load's random numbers do not depend on the network.
    let [offered, none] = counts(&scenario("1ms"));
    let [asked, skipped] = counts(&scenario("60ms"));
    assert!(none == 0 && skipped > 0, "{none} {skipped}");
    assert_eq!(asked + skipped, offered);
}

#[test]
fn entries_on_a_cut_link_count_as_sent() {
    let scenario = r#"title = "Cut"
nodes = 3
until = "120ms"
step = [{ cut = { from = "S1", to = "S3" } }, { timeout = "S1" }]
"#;
    let folder = Folder::new().with("s.toml", scenario);
    let mut bytes = 0;
    for line in folder
        .command("run", ["s.toml", "--events", "-"])
        .out
        .lines()
    {
        let event: Value = serde_json::from_str(line).expect("an object");
        let happenings = event["happenings"].as_array().expect("a list").iter();
        for sent in happenings.filter(|it| it["what"] == "sent") {
            bytes += 40 + 16 * sent["entries"].as_u64().unwrap_or(0);
        }
    }

    // The only entry is the leader's no-op.
    let measured = &measured(scenario)["bytes / entry"]["max"];
    assert_eq!(*measured, format!("{bytes}.0"));
}

#[test]
fn long_run_has_the_rows_of_a_short_one() {
    let rows = |until: &str| {
        let load = r#"{ load = { clients = 30, rate = 500, writes = 1.0 } }"#;
        let crash = r#"{ at = "2s", crash = "leader" }, { at = "3s", restart = "all" }"#;
        metrics(&format!(
            "title = \"Long\"\nnodes = 3\nuntil = \"{until}\"\nstep = [{load}, {crash}]\n"
        ))
    };
    let [short, long] = ["5s", "150s"].map(rows);

    let committed = &long.last().expect("a row")["committed"];
    assert!(committed.parse::<u32>().expect("a number") > 1 << 16);
    assert_eq!(short[..240], long[..240]);
}

#[test]
fn wait_too_long_for_the_metrics_is_a_lower_bound() {
    let scenario = r#"title = "Long"
nodes = 1
until = "4801s"
step = [{ manual_timeouts = true }, { request = { put = "x", value = "1" } }, { at = "80m", timeout = "S1" }]
"#;
    let last = metrics(scenario).pop().expect("a row");
    assert_eq!(last["operations_ok"], "1");
    assert_eq!(last["lower_bounds"], "operation_p50_us operation_p99_us");
}

#[test]
fn failed_runs_show_in_every_output() {
    let folder = Folder::new().with("s.toml", EARLY_CRASH);
    let measure = |more: &str| {
        let arguments = format!("s.toml --seeds 1..30 {more}");
        folder.command("measure", arguments.split_whitespace())
    };
    let runs = folder.command("run", ["s.toml", "--seeds", "1..30"]).out;
    let failed = runs.matches("Early: failed").count();
    assert!((1..30).contains(&failed), "{runs}");

    let table = measure("--html report.html");
    assert_eq!(table.status, Some(FAILED));
    for text in [table.out, folder.text("report.html")] {
        assert!(text.contains(&format!("failed runs: {failed} (")), "{text}");
        assert!(
            text.contains(&format!("could not happen: {failed} (")),
            "{text}"
        );
    }

    let rows = csv_rows(&measure("--csv").out);
    let elections = rows.iter().find(|row| row["quantity"] == "elections");
    let counts = ["runs", "values", "failed", "left_out"].map(|it| &*elections.unwrap()[it]);
    assert_eq!(
        counts,
        [30, 30 - failed, failed, failed].map(|it| it.to_string())
    );

    let whole = measure("--json");
    let object: Value = serde_json::from_str(&whole.out).expect("an object");
    assert_eq!(object["experiment"]["left_out"], json!(failed));

    // A scheduler must not repeat these.
    let shards = ["1/2", "2/2"].map(|shard| measure(&format!("--json --shard {shard}")));
    assert!(shards.iter().all(|shard| shard.status == Some(OK)));
    let folder = folder.with("shards.json", shards.map(|shard| shard.out).concat());
    let merged = folder.command("merge", ["--json", "shards.json"]);
    assert_eq!((merged.status, merged.out), (Some(FAILED), whole.out));
}

#[test]
fn table_names_the_settings_with_fewer_runs() {
    let folder = Folder::new().with("s.toml", NEVER_A_LEADER);
    let [both, one] = [
        "--shard 1/2 --vary raft.pre_vote=true,false",
        "--shard 2/2 --vary raft.pre_vote=true",
    ]
    .map(|more| {
        let arguments = format!("s.toml --json --seeds 1..4 {more}");
        folder.command("measure", arguments.split(' ')).out
    });

    let folder = folder.with("shards.json", both + &one);
    let table = folder.command("merge", ["shards.json"]).out;
    let heading = "Tied (s.toml), runs: 4\nruns with raft.pre_vote=false: 2\n";
    assert!(table.starts_with(heading), "{table}");
}

#[test]
fn old_shards_merge_only_with_each_other() {
    let folder = Folder::new()
        .with("old.json", include_str!("../data/results/parts.json"))
        .with("s.toml", NEVER_A_LEADER);
    let table = folder.command("merge", ["old.json", "--html", "report.html"]);
    assert_eq!(table.status, Some(OK));
    for text in [table.out, folder.text("report.html")] {
        assert!(
            text.contains("the old definitions of Flotilla 0.1"),
            "{text}"
        );
    }

    let old = folder.command("merge", ["--json", "old.json"]).out;
    let new = folder.command("measure", ["--json", "--seeds", "1..1", "s.toml"]);
    let folder = folder.with("merged.json", old).with("new.json", new.out);
    folder.command("merge", ["merged.json", "new.json"]).refused(&[
        "new.json:1: this shard has the definitions of Flotilla 0.3, and an earlier one those of 0.1; \
         their figures mean different things, so measure all shards with one version",
    ]);
}

#[test]
fn refuses_too_many_combinations() {
    let values = Vec::from_iter((1..=101).map(|millis| format!("{millis}ms"))).join(",");
    let [latency, sync] =
        ["network.latency", "disk.sync"].map(|key| format!("--vary={key}={values}"));
    let folder = Folder::new().with("s.toml", EARLY_CRASH);
    folder.command("measure", ["s.toml", &latency, &sync]).refused(&[
        "--vary asks for 101 × 101 combinations, and the limit is 10000; vary fewer settings or values at once",
    ]);
}

#[cfg(unix)]
#[test]
fn titles_names_and_paths_cannot_control_the_terminal() {
    let scenario = r#"title = "A\u001b[2J"
until = "1s"
step = [{ at = "900ms", expect = { leader = "none" } }]
measure = [{ name = "B\u001b[2J", from = { leader = "some" }, to = { leader = "none" } }]
"#;
    let path = "C\u{1b}[2J\n.toml";
    let folder = Folder::new().with(path, scenario);
    for (command, options) in [
        ("run", "--story --why"),
        ("run", "--log -"),
        ("run", "--metrics -"),
        ("run", "--shiviz -"),
        ("measure", "--csv"),
        ("measure", "--html -"),
    ] {
        let arguments = [path, "--seeds", "1..2"].into_iter();
        let ran = folder.command(command, arguments.chain(options.split(' ')));
        let all = ran.out + &ran.err;
        assert!(all.contains("C\\u{1b}[2J\\n.toml"), "{options}: {all}");
        assert!(!all.contains('\u{1b}'), "{options}: {all}");
    }
}
