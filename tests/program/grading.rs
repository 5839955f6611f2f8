//! Grades homework: the grader agrees with the page, every submission gets a row, the list comes back whole, and only
//! copied work gets a hint. A browser test gives the same files to the page.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use encoding_rs::{GBK, UTF_8, UTF_16LE, WINDOWS_1252};
use flotilla_course as course;
use flotilla_grading::{Problem, grade_link};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::{Scenario, Step, Verb};
use flotilla_text::util::csv;
use flotilla_timeline::share::{SharedRun, decode, encode, whole_fragment};
use serde_json::{Value, json};
use test_support::{at_millis, scenario};

const ASSIGNMENT: &str = include_str!("../data/homework/task.toml");
/// [`ASSIGNMENT`] with a second task.
const TWO_TASKS: &str = include_str!("../data/homework/two-tasks.toml");
const HANDED_IN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/homework/handed-in");

/// Parses one line of a step, such as `crash = "S1"`.
fn verb(step: &str) -> Verb {
    let text = format!("title = \"t\"\n[[step]]\nat = \"1s\"\n{step}\n");
    scenario(&text).steps[0].verb.clone()
}

/// Takes a step every 300 ms, as a student does in the page. Returns the time when the goal is reached, and the link.
fn hand_in(assignment: &Arc<Scenario>, student: &str, steps: &[&str]) -> (Option<Time>, String) {
    let lesson = assignment.lesson.as_ref().expect("a lesson");
    let card = &lesson.cards[0];
    let mut run = course::open(assignment, assignment.seed, card)
        .expect("it opens")
        .run;
    run.watch_any_goal(run.world().now(), &card.goals());
    for step in steps {
        run.add_step(verb(step)).expect("it can be done");
        run.run_to(run.world().now() + Span::from_millis(300));
    }
    run.run_to(run.world().now() + Span::from_secs(9));
    let shared = SharedRun {
        student: Some(student.to_owned()),
        ..SharedRun::of(Scenario::clone(run.script()))
    };
    let fragment = encode(&shared).expect("it is small");
    (
        run.reached_goal(),
        format!("https://example.org/flotilla/#{fragment}"),
    )
}

/// Grades files of [`HANDED_IN`] by an assignment beside that folder.
fn grade(assignment: &str, arguments: &[&str]) -> Output {
    let mut program = Command::new(env!("CARGO_BIN_EXE_flotilla"));
    program.arg("grade").arg(Path::new("..").join(assignment));
    let program = program.args(arguments).current_dir(HANDED_IN);
    program.output().expect("the program starts")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).replace('\\', "/")
}

fn objects(assignment: &str, arguments: &[&str]) -> Vec<Value> {
    let output = grade(assignment, &[arguments, &["--json"]].concat());
    let lines = String::from_utf8(output.stdout).expect("it is text");
    let object = |line| serde_json::from_str(line).expect("JSON");
    lines.lines().map(object).collect()
}

/// For each submission: the field `key`, the rest of its line, whether it met the first task, and its first problem.
fn summaries(key: &str, arguments: &[&str]) -> Vec<String> {
    let summary = |row: Value| {
        let problems = row["problems"].as_array().expect("a list").iter();
        // Most links were made before the assignment got its second task.
        let mut problems = problems.filter_map(Value::as_str);
        let problem = problems.find(|problem| !problem.contains("lacks item 2"));
        let problem = problem.unwrap_or_default();
        let (problem, _) = problem.split_once(':').unwrap_or((problem, ""));
        let [first, listed] = [key, "listed"].map(|key| row[key].as_str().expect("a text"));
        let is_met = row["tasks"][0]["met"] == true;
        format!("{first}, {listed}: {is_met}, {problem}")
    };
    objects("two-tasks.toml", arguments)
        .into_iter()
        .map(summary)
        .collect()
}

#[test]
fn grades_match_the_page() {
    let assignment = scenario(ASSIGNMENT);
    let ways: [(&str, &[&str]); 6] = [
        (
            "Ana Peña",
            &[r#"partition = [["S1", "S2"], ["S3", "S4"], ["S5"]]"#],
        ),
        ("=1+1", &[r#"pause = ["S1", "S2"]"#, r#"pause = "leader""#]),
        ("Zé, o \"Rápido\"", &["network = { loss = 1.0 }"]),
        ("Bo", &[r#"crash = ["S1", "S2", "S3"]"#]),
        (
            "Cy",
            &[
                r#"pause = ["S1", "S2"]"#,
                r#"pause = "leader""#,
                r#"resume = "all""#,
                r#"crash = "S1""#,
            ],
        ),
        ("Di", &[]),
    ];
    let handed_in = ways.map(|(student, steps)| hand_in(&assignment, student, steps));
    let links = handed_in.each_ref().map(|(_, link)| link.as_str());
    let objects = objects("task.toml", &links);
    assert_eq!(objects.len(), ways.len());
    for (object, ((student, _), (reached, _))) in objects.iter().zip(ways.iter().zip(&handed_in)) {
        assert_eq!(object["student"], *student);
        let task = &object["tasks"][0];
        assert_eq!(
            task["reached_us"].as_u64(),
            reached.map(|at| at.0),
            "{object}"
        );
        assert_eq!(
            task["met"],
            reached.is_some() && *student != "Bo",
            "{object}"
        );
    }
    assert_eq!(objects[3]["tasks"][0]["forbidden"]["verb"], "crash");
}

#[test]
fn table_tells_each_outcome() {
    let table = grade(
        "task.toml",
        &["class.csv", "scenarios", "--site", "http://lab/"],
    );
    assert_eq!(table.status.code(), Some(1));
    let table = text(&table.stdout);
    let lines: Vec<&str> = table.trim_start_matches('\u{feff}').lines().collect();
    assert_eq!(
        lines[0],
        "student;met;five-seconds;problems;link;source;listed"
    );
    let told = [
        "Ana Peña;1;met at ",
        "'=1+1;1;met at ",
        "\"Zé, o \"\"Rápido\"\"\";1;met at ",
        "Bo;0;reached at ",
        "Cy;0;\"not reached: no longer true at 2.611219 s; crash at 2.900000 s, which is forbidden\";",
        "Di;0;not tried;",
        "Ed;0;;This run belongs to another lesson: `other-commits`.;;class.csv:9",
        "damaged;0;;",
        "nothing;0;;The submission contains no link.;;class.csv:11",
        "Ana Peña;1;met at ",
        "Fay;1;met at ",
        "Eva/work;1;met at ",
        "wrong/work;0;;",
    ];
    assert_eq!(lines.len(), told.len() + 1, "{table}");
    for (line, told) in lines[1..].iter().zip(told) {
        assert!(line.starts_with(told), "{told}: {line}");
    }
    assert!(
        lines[10].contains("Another submission has the same name: class.csv:3."),
        "{table}"
    );
    assert!(
        !table.contains("copying"),
        "one equal step is no hint: {table}"
    );
    assert!(lines[1].contains(";http://lab/#1."), "{}", lines[1]);
    assert!(
        lines[1].ends_with(";class.csv:3;2026-12-00 · Ana"),
        "{}",
        lines[1]
    );
}

#[test]
fn every_listed_student_gets_a_row() {
    let files = [
        "names.csv",
        "Homework #1.csv",
        "Fay.txt",
        "nothing.csv",
        "mac.csv",
        "windows.csv",
        "Gil.toml",
        "titles.csv",
    ];
    assert_eq!(
        summaries("source", &files),
        [
            "names.csv:3, Pe\u{fffd}a, Eva: true, Another submission has the same link",
            "names.csv:4, Lee, Di: false, The submission contains no link.",
            "Homework #1.csv:2, 2026-12-01 · Ana · I was ill, sorry: false, The submission contains no link.",
            "Homework #1.csv:3, 2026-12-02 · Bo: true, ",
            "Homework #1.csv:5, 2026-12-03 · Cy · or: true, The link cannot be opened",
            "Homework #1.csv:6, 2026-12-04 · Two: true, The submission contains links from two students",
            "Fay.txt, : false, The file is not a valid scenario (1",
            "nothing.csv:2, Vacío, Luis: false, The submission contains no link.",
            "nothing.csv:3, Eva Vacía: false, The submission contains no link.",
            "mac.csv:1, Luis Vacío · no pude hacerlo: false, The submission contains no link.",
            "mac.csv:3, Bo: true, Another submission has the same name",
            "windows.csv:2, João – 5 €: false, The submission contains no link.",
            "Gil.toml, : false, At 2.100000 s",
        ]
    );
    let impossible = &objects("two-tasks.toml", &["Gil.toml"])[0]["problems"];
    assert_eq!(*impossible, json!(["At 2.100000 s: S1 is not paused."]));
    let told = text(&grade("two-tasks.toml", &files).stderr);
    assert_eq!(
        told,
        "names.csv:1: Flotilla treated “sep=” as a heading, not as a student.\n\
         names.csv:2: Flotilla treated “Link · Name” as a heading, not as a student.\n\
         Homework #1.csv:1: Flotilla treated “Time · Name · Homework #1. Paste your link here. · Homework #2” as a heading, not as a student.\n\
         nothing.csv:1: Flotilla treated “Nombre · Enlace” as a heading, not as a student.\n\
         windows.csv is not UTF-8, so Flotilla has read it as windows-1252. If a name looks wrong, save the list as CSV UTF-8.\n\
         windows.csv:1: Flotilla treated “Nome · Link” as a heading, not as a student.\n\
         titles.csv:1: Flotilla treated “Apellidos · Nombre · Matrícula · Correo · Entrega” as a heading, not as a student.\n\
         titles.csv contains no submissions.\n"
    );
}

#[test]
fn markdown_is_no_student() {
    assert_eq!(
        summaries("student", &["chat.txt"]),
        [
            "Ana Peña, Ana: true, ",
            "-2+3, -2+3: false, The submission contains no link."
        ]
    );
}

#[test]
fn other_script_is_no_other_name() {
    assert_eq!(
        summaries("student", &["scripts.csv"]),
        [
            "Ana Peña, Ана Пенья: true, ",
            "Bo, Øyvind Weiß: false, The name in the link is Bo, but the name in the list is Øyvind Weiß."
        ]
    );
}

#[test]
fn canvas_gives_a_row_for_each_student() {
    for download in ["canvas", "canvas.zip"] {
        assert_eq!(
            summaries("student", &[download]),
            [
                "Di Lee, Di Lee: false, The submission contains no link.",
                "Ana Peña, Ana Peña: true, ",
                "Fay, rothfay: true, ",
                "Bo, Bo Smith · LATE: false, ",
                "Cy, Cy Young: false, ",
            ]
        );
    }
}

#[test]
fn moodle_gives_a_row_for_each_student() {
    assert_eq!(
        summaries("number", &["moodle.zip"]),
        [
            "102, Ana Peña: true, moodle.zip/Ana Peña_102_assignsubmission_file/cluster.png is not a text file. Open it yourself and look for a link.",
            "103, Bo Smith: false, ",
            "104, Fay Roth: true, ",
        ]
    );
}

#[test]
fn points_fill_the_worksheet() {
    let grades = |files: &[&str]| {
        // The links were made before the assignment got its second task.
        let output = grade(
            "two-tasks.toml",
            &[files, &["--points", "2.5,0", "--replace", "--list", "-"]].concat(),
        );
        let list = text(&output.stdout);
        let grade = |line: &str| {
            let (_, rest) = line.split_once("- \",")?;
            Some(rest.split_once(",\"10,00\"")?.0.to_owned())
        };
        list.lines().filter_map(grade).collect::<Vec<_>>()
    };
    // Names have fused with both links. Dan handed in nothing, and Fay uploaded a file.
    assert_eq!(grades(&["worksheet.csv"]), ["\"3,00\"", "\"2,5\"", "0", ""]);
    assert_eq!(
        grades(&["moodle.zip", "worksheet.csv"]),
        ["\"3,00\"", "\"2,5\"", "0", "\"2,5\""]
    );
    for (points, told) in [
        ("6", "the worksheet's maximum is 10"),
        ("1,2,3", "the number of tasks is 2"),
    ] {
        let output = grade(
            "two-tasks.toml",
            &["worksheet.csv", "--points", points, "--list", "-"],
        );
        assert!(text(&output.stderr).contains(told), "{output:?}");
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
    }
}

#[test]
fn checksum_finds_the_end_of_a_link() {
    for length in 0..12 {
        let student = Some("x".repeat(length) + &length.to_string().repeat(length));
        let shared = SharedRun {
            student,
            ..SharedRun::of(Scenario::clone(&scenario(ASSIGNMENT)))
        };
        let link = encode(&shared).expect("it is small");
        for word in ["", "A", "AA", "Ana", "_-_-", "https"] {
            assert_eq!(
                whole_fragment(&format!("{link}{word}")),
                Some(link.as_str())
            );
        }
        assert_eq!(whole_fragment(&link[..link.len() - 1]), None);
    }
}

#[test]
fn task_counts_steps_after_it_opens() {
    let more = r#"[[lesson.card]]
id = "once-more"
at = "6s"
ask = "Now once more."
goal = { can_commit = false, for = "5s" }
"#;
    let later = r#"[[step]]
at = "1s"
load = { until = "1500ms" }
[[step]]
at = "1s"
expect = { ops = { failed = 99 }, within = "2s" }
[[step]]
at = "5s"
put = { client = "c2", key = "x", value = "1" }
[[step]]
at = "5s"
put = { client = "c3", key = "x", value = "1" }
[lesson]"#;
    let assignment = scenario(&(ASSIGNMENT.replace("[lesson]", later) + more));
    let (_, link) = hand_in(&assignment, "Ana", &[r#"isolate = "all""#]);
    let (_, fragment) = link.split_once('#').expect("it has a fragment");
    let mut run = decode(fragment).expect("it is whole").branches.remove(0);
    run.clients = ["c1", "c4"].map(str::to_owned).to_vec();
    let step = |millis, verb| Step {
        at: at_millis(millis),
        after_events: 0,
        line: Step::NO_LINE,
        verb,
    };
    run.steps.insert(1, step(1_500, verb(r#"isolate = "all""#)));
    let get = verb(r#"get = { client = "c4", key = "x" }"#);
    run.steps.push(step(2_500, get));
    let graded = flotilla_grading::grade(&assignment, &[run]).expect("it can be graded");
    let told: Vec<_> = { graded.iter() }
        .map(|task| (task.is_met(), task.steps, task.early, &task.failed))
        .collect();
    assert_eq!(told, [(true, 2, 1, &None), (false, 0, 1, &None)]);
    let taken = &graded[0].run;
    let Some(Verb::Operation { client, .. }) = taken.steps.last().map(|step| &step.verb) else {
        panic!("the last step is a read");
    };
    assert_eq!(taken.clients[client.0 as usize], "c4");
}

#[test]
fn run_counts_for_task_it_solves() {
    let assignment = scenario(TWO_TASKS);
    let crash = Step {
        at: at_millis(3_000),
        after_events: 0,
        line: Step::NO_LINE,
        verb: verb(r#"crash = ["S1", "S2", "S3"]"#),
    };
    let run = Scenario {
        steps: vec![crash],
        ..Scenario::clone(&assignment)
    };
    let of_old_seed = Scenario {
        seed: 101,
        ..run.clone()
    };
    let graded =
        flotilla_grading::grade(&assignment, &[run, of_old_seed]).expect("one can be graded");
    let told: Vec<_> = { graded.iter() }
        .map(|task| (task.reached.is_some(), task.steps))
        .collect();
    assert_eq!(told, [(false, 0), (true, 1)]);
}

#[test]
fn unreadable_list_reports_remedy() {
    let graded = grade("task.toml", &["picture.csv", "book.xlsx", "damaged.zip"]);
    let told = text(&graded.stderr);
    assert_eq!(
        told,
        "picture.csv: the file is not UTF-8 text; save it as UTF-8\n\
         book.xlsx is a spreadsheet. Save it as CSV.\n\
         damaged.zip cannot be unpacked. Download it again, or unpack it yourself.\n"
    );
    assert_eq!(graded.status.code(), Some(1));
}

/// The list as the program writes it back.
fn completed(list: &str) -> Vec<u8> {
    grade("task.toml", &[list, "--list", "-"]).stdout
}

#[test]
fn list_stays_complete_and_separates_namesakes() {
    let list = fs::read_to_string(Path::new(HANDED_IN).join("german.csv")).expect("it is text");
    let met = ";1;met at 7.033557 s;";
    let same =
        |line| format!("Another submission has the same link: Müller Jörg (german.csv:{line}).");
    let added = [
        "",
        "",
        ";met;five-seconds;problems",
        &format!("{met}{}", same(6)),
        &format!("{met}{}", same(4)),
        "",
        &format!(
            "{met}This student has another submission: german.csv:4. {}",
            same(6)
        ),
        ";;met at 7.033557 s;The name in the link is Joerg Mueller, but the name in the list is Roth Eva. \
         The link has the name of another student: Müller Jörg (german.csv:4). So this work gets no grade.",
        ";;;;0;;The submission contains no link.",
    ];
    let rows = list.split("\r\n").zip(added);
    let whole: String = rows
        .map(|(row, added)| format!("{row}{added}\r\n"))
        .collect();
    assert_eq!(text(&completed("german.csv")), whole);
    let table = grade("task.toml", &["german.csv", "--separator", "tab"]).stdout;
    assert!(table.starts_with("\u{feff}student\tmet\t".as_bytes()));
}

#[test]
fn recognises_list_columns_in_any_language() {
    // The French list mixes Windows-1252 and UTF-8, so no encoding is right for all its letters.
    for (list, name) in [("french.csv", "Peña ZoÃ«"), ("finnish.csv", "Peña Zoë")] {
        let [row] = &objects("task.toml", &[list])[..] else {
            panic!("{list} has one student");
        };
        assert_eq!(
            [&row["name"], &row["number"], &row["email"]],
            [name, "s123456", "zoe@uni.example"]
        );
        assert_eq!(row["problems"], json!([]));
        let is_told = text(&grade("task.toml", &[list]).stderr).contains("If a name looks wrong");
        assert_eq!(is_told, list == "french.csv");
    }
}

#[test]
fn completed_list_is_utf_8_with_a_mark() {
    assert_eq!(
        text(&completed("windows.csv")),
        "\u{feff}Nome;Link;met;five-seconds;problems\r\nJoão – 5 €;;0;;The submission contains no link.\r\n"
    );
}

#[test]
fn western_names_are_not_taken_for_central_european_ones() {
    let folder = tempfile::tempdir().expect("it can be made");
    let path = folder.path().join("list.csv");
    for name in [
        "Ureña David",
        "Lucas Hélène",
        "Bodin Anaïs",
        "Sampaio Maitê",
    ] {
        let list = format!("Name;Link\r\n{name};\r\n");
        fs::write(&path, WINDOWS_1252.encode(&list).0).expect("it can be written");
        let rows = objects("task.toml", &[path.to_str().expect("it is text")]);
        assert_eq!(rows[0]["name"], name);
    }
}

#[test]
fn list_gives_the_same_results_in_each_encoding() {
    let folder = tempfile::tempdir().expect("it can be made");
    for (assignment, list, encoding) in [
        ("task.toml", "unicode.txt", UTF_16LE),
        ("task.toml", "excel.csv", WINDOWS_1252),
        ("task.toml", "windows.csv", WINDOWS_1252),
        ("majorities.toml", "../traps/class-gbk.csv", GBK),
    ] {
        let original = fs::read(Path::new(HANDED_IN).join(list)).expect("it is there");
        let (converted, _, has_errors) = encoding.decode(&original);
        assert!(!has_errors && str::from_utf8(&original).is_err(), "{list}");

        let path = folder.path().join("list.csv");
        let [found, wanted] = [&original[..], converted.as_bytes()].map(|bytes| {
            fs::write(&path, bytes).expect("it can be written");
            let path = path.to_str().expect("it is text");
            let completed = grade(assignment, &[path, "--list", "-"]).stdout;
            (objects(assignment, &[path]), text(&completed))
        });
        assert!(!wanted.0.is_empty(), "{list}");
        assert_eq!(found, wanted, "{list}");
    }
}

#[test]
fn solution_is_checked_with_student_seed() {
    let text = format!("seed = 7\n{ASSIGNMENT}solution = [{{ at = \"0s\", isolate = \"all\" }}]\n");
    let file = std::env::temp_dir().join(format!("flotilla-solved-{}.toml", std::process::id()));
    for (seeds, checked) in [("", "seeds 7 to 7"), ("seeds = \"1..2\"\n", "seeds 1 to 2")] {
        fs::write(
            &file,
            text.replace("[lesson]\n", &format!("[lesson]\n{seeds}")),
        )
        .expect("it can be written");
        let output = Command::new(env!("CARGO_BIN_EXE_flotilla"))
            .arg("run")
            .arg(&file)
            .output();
        let output =
            String::from_utf8(output.expect("the program starts").stdout).expect("it is text");
        assert!(
            output.contains(&format!("ok (1 cards, {checked})")),
            "{output}"
        );
    }
    fs::remove_file(file).expect("it can be removed");
}

/// A solution of [`ASSIGNMENT`] with `count` different steps. At the slow pace, a frame is 208 µs.
fn timed_solution(count: usize, frames: impl Fn(u64) -> u64) -> Vec<Step> {
    let verbs = ["pause", "resume", "isolate"]
        .map(|verb| (1..=5).map(move |node| format!("{verb} = \"S{node}\"")));
    let mut at = at_millis(2_000);
    let step = |(place, text): (u64, String)| {
        at = at + Span(208 * frames(place));
        Step {
            at,
            after_events: 0,
            line: Step::NO_LINE,
            verb: verb(&text),
        }
    };
    (0..)
        .zip(verbs.into_iter().flatten().take(count))
        .map(step)
        .collect()
}

#[test]
fn only_a_long_equal_series_is_a_sign_of_copying() {
    let assignment = scenario(ASSIGNMENT);
    let link = |student: &str, steps| {
        let shared = SharedRun {
            student: Some(student.to_owned()),
            ..SharedRun::of(Scenario {
                steps,
                ..Scenario::clone(&assignment)
            })
        };
        format!("#{}", encode(&shared).expect("it is small"))
    };
    let mut writes = timed_solution(13, |_| 2);
    for (value, step) in writes.iter_mut().enumerate() {
        step.verb = verb(&format!("request = {{ put = \"x\", value = \"{value}\" }}"));
    }
    writes.extend(timed_solution(5, |place| 70 + place));

    let links = [
        // These two hold the key that writes.
        link("Fay", writes.clone()),
        link("Gus", writes),
        // These two hit the same frames.
        link("Ana", timed_solution(5, |place| 70 + place)),
        link("Bo", timed_solution(5, |place| 70 + place)),
        // These two take the servers in the same order.
        link("Cy", timed_solution(13, |place| 90 + place)),
        link("Di", timed_solution(13, |place| 91 + place)),
        // This is a copy of Di's work that begins later.
        link(
            "Ed",
            timed_solution(13, |place| if place == 0 { 500 } else { 91 + place }),
        ),
    ];
    let rows = objects("task.toml", &links.each_ref().map(String::as_str));
    let problems: Vec<_> = rows.iter().map(|row| row["problems"].to_string()).collect();
    assert_eq!(problems[..5], ["[]"; 5]);
    for (problems, other) in problems[5..].iter().zip(["Ed", "Di"]) {
        let hint = format!("the steps match those of {other} (link). 9 steps have the same timing");
        assert!(problems.contains(&hint), "{problems}");
    }
}

/// The status, the standard output and the standard error for files of the folder `traps`.
fn trap(assignment: &str, arguments: &str) -> (Option<i32>, Vec<u8>, String) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_flotilla"));
    program
        .args(["grade", &format!("../{assignment}")])
        .args(arguments.split(' '));
    let folder = Path::new(HANDED_IN).with_file_name("traps");
    let output = program
        .current_dir(folder)
        .output()
        .expect("the program starts");
    (output.status.code(), output.stdout, text(&output.stderr))
}

/// For each submission: the student, the points, and the problems.
fn trap_rows(assignment: &str, files: &str) -> Vec<String> {
    let (_, lines, _) = trap(assignment, &format!("{files} --points 1 --json"));
    let summary = |line: &str| {
        let row: Value = serde_json::from_str(line).expect("JSON");
        let student = row["student"].as_str().expect("a text");
        format!("{student}: {} {}", row["points"], row["problems"])
    };
    String::from_utf8_lossy(&lines)
        .lines()
        .map(summary)
        .collect()
}

fn trap_file(name: &str) -> Vec<u8> {
    fs::read(Path::new(HANDED_IN).with_file_name("traps").join(name)).expect("it is there")
}

#[test]
fn ordinary_list_keeps_every_cell() {
    for (assignment, list, encoding) in [
        ("task.toml", "roster2.csv", UTF_8),
        ("majorities.toml", "class-gbk.csv", GBK),
    ] {
        let (_, written, told) = trap(assignment, &format!("{list} --points 10 --list -"));
        assert!(told.contains("no grade in it changes"), "{told}");
        assert_eq!(told.contains("has read it as GBK"), encoding == GBK);

        let original = format!("\u{feff}{}", encoding.decode(&trap_file(list)).0);
        let written = text(&written);
        assert_eq!(original.lines().count(), written.lines().count());
        for (before, after) in original.lines().zip(written.lines()) {
            assert!(after.starts_with(before), "{after}");
        }
    }
}

#[test]
fn group_gets_points_and_feedback() {
    let (_, written, told) = trap(
        "task.toml",
        "moodle-groups-2.zip groups-worksheet.csv --points 10 --feedback --list -",
    );
    for column in [
        "“Grade”",
        "“Feedback comments”",
        "met, points, five-seconds, problems",
    ] {
        assert!(told.contains(column), "{told}");
    }
    let written = text(&written);
    let rows: Vec<_> = written.lines().skip(1).collect();
    let grades: Vec<_> = rows
        .iter()
        .filter_map(|row| row.split(',').nth(5))
        .collect();
    assert_eq!(grades, ["10", "10", "", "10"]);
    let feedback = ",-,Results from Flotilla. Item 1: solved (points: 10 of 10).";
    let has_feedback: Vec<_> = rows.iter().map(|row| row.contains(feedback)).collect();
    assert_eq!(has_feedback, [true, true, false, true]);
}

#[test]
fn changed_grade_and_unread_dates_are_named() {
    let (_, _, told) = trap(
        "task.toml",
        "moodle-groups-2.zip graded-worksheet.csv --points 10 --replace --list -",
    );
    let changes = Vec::from_iter(told.lines().filter(|line| line.contains("changes from")));
    assert_eq!(
        changes,
        ["In the list, the grade of Ana Peña (ID 1) changes from 7 to 10."]
    );
    assert_eq!(told.matches("could not be compared").count(), 1, "{told}");
    assert!(!told.contains("as a heading"), "{told}");
}

#[test]
fn lecturer_chooses_column_of_canvas() {
    let run = |more: &str| {
        trap(
            "task.toml",
            &format!("canvas-uploads.zip canvas-gradebook.csv --list - {more}"),
        )
    };
    for (more, told) in [
        ("--points 10", "--column \"Week 3 (4711)\""),
        ("--points 10 --column 47", "--column \"Week 3 (4711)\""),
        (
            "--points 11 --column 4711",
            "the maximum of “Week 3 (4711)” is 10",
        ),
        (
            "--points 10 --column 4711 --feedback",
            "--feedback needs Moodle",
        ),
    ] {
        let (status, written, error) = run(more);
        assert!(error.contains(told), "{error}");
        assert_eq!((status, written.len()), (Some(2), 0));
    }
    let (_, written, told) = run("--points 7.5 --column 4711");
    let gradebook = text(&trap_file("canvas-gradebook.csv"));
    assert_eq!(
        text(&written),
        format!("\u{feff}{}", gradebook.replace("Sec 1,", "Sec 1,7.5"))
    );
    for fact in [
        "“Week 3 (4711)”",
        "One of the new grades has a warning",
        "One submission belongs to no row",
    ] {
        assert!(told.contains(fact), "{told}");
    }
}

#[test]
fn one_submission_is_one_row() {
    assert_eq!(
        trap_rows("task.toml", "canvas-uploads.zip"),
        [
            "Fay: 1.0 []",
            r#"smithbo: 1.0 ["The name in the link is Ana Peña, but the name in the list is smithbo."]"#,
            r#"youngcy: 0.0 ["The name in the link is Bo, but the name in the list is youngcy."]"#,
        ]
    );
    assert_eq!(
        trap_rows("task.toml", "moodle-blind.zip"),
        ["Ana Peña: 1.0 []", "Bo: 0.0 []"]
    );
    for file in ["penaana_101_5012_hw.txt", "wrapped.txt"] {
        assert_eq!(trap_rows("majorities.toml", file), ["Ana Peña: 2.0 []"]);
    }
    let named = trap_rows("majorities.toml", "name-above.txt");
    assert_eq!((named.len(), named[0].as_str()), (2, "Ana Peña: 2.0 []"));
    let unsigned = trap_rows("majorities.toml", "short-copy.csv");
    assert!(unsigned[1].contains("The link has no name"), "{unsigned:?}");
}

#[test]
fn names_are_decoded_and_harmless() {
    let (_, table, _) = trap("majorities.toml", "control.csv penaana_101_text.html");
    let table = String::from_utf8(table).expect("it is text");
    assert!(
        !table.contains(['\u{1b}', '\u{7}', '\u{202e}']),
        "{table:?}"
    );
    for name in [r"\u{1b}[31mAna", "'＝1+1", r#"Ana O'Peña ""x"""#] {
        assert!(table.contains(name), "{table}");
    }
}

#[test]
fn too_much_is_refused_as_a_whole() {
    let (status, table, told) = trap("task.toml", "roster2.csv many-lines.zip");
    assert_eq!(
        told,
        "many-lines.zip/list.txt exceeds a limit, so nothing is graded. The lists have more than 10000 rows.\n"
    );
    assert_eq!((status, table.len()), (Some(2), 0));
}

#[test]
fn goal_that_needs_nothing_is_refused() {
    let file = std::env::temp_dir().join(format!("flotilla-true-{}.toml", std::process::id()));
    for goal in ["can_commit = true", "can_commit = true, for = \"5s\""] {
        let assignment = ASSIGNMENT.replace("can_commit = false, for = \"5s\"", goal);
        fs::write(&file, assignment).expect("it can be written");
        let output = grade(&file.to_string_lossy(), &["class.csv"]);
        let told = text(&output.stderr);
        assert!(
            told.contains("task `five-seconds` is reached even if a student does nothing"),
            "{told}"
        );
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
    }
    fs::remove_file(file).expect("it can be removed");
}

#[test]
fn csv_keeps_text_as_text() {
    let cells = ["=1+1", "-2", "a;\"b\"", "", "@x\n"].map(str::to_owned);
    assert_eq!(
        csv::line(&cells, b';'),
        "'=1+1;'-2;\"a;\"\"b\"\"\";;\"'@x\n\"\n"
    );
    let measured = "title = \"t\"\nuntil = \"1s\"\n[[measure]]\nname = \"=1+1\"\n\
                    from = { can_commit = false }\nto = { can_commit = true }\n";
    let file = std::env::temp_dir().join(format!("flotilla-formula-{}.toml", std::process::id()));
    fs::write(&file, measured).expect("it can be written");
    let mut program = Command::new(env!("CARGO_BIN_EXE_flotilla"));
    let output = program
        .args(["measure", "--csv", "--seeds", "1..1"])
        .arg(&file)
        .output();
    fs::remove_file(file).expect("it can be removed");
    assert!(text(&output.expect("the program starts").stdout).contains(",'=1+1,"));
}

/// Grades a list with this text by [`ASSIGNMENT`]. Returns the status, the standard output and the standard error.
pub fn grade_text(list: &str, arguments: &str) -> (Option<i32>, String, String) {
    static COUNT: AtomicUsize = AtomicUsize::new(0);
    let number = COUNT.fetch_add(1, Ordering::Relaxed);
    let name = format!("flotilla-list-{}-{number}.csv", std::process::id());
    let file = std::env::temp_dir().join(name);
    fs::write(&file, list).expect("it can be written");
    let path = file.to_string_lossy();
    let arguments = Vec::from_iter([&*path].into_iter().chain(arguments.split_whitespace()));
    let output = grade("task.toml", &arguments);
    fs::remove_file(&file).expect("it can be removed");
    (
        output.status.code(),
        text(&output.stdout),
        text(&output.stderr),
    )
}

/// Ana's solution of [`ASSIGNMENT`].
pub fn solution() -> String {
    hand_in(&scenario(ASSIGNMENT), "Ana", &[r#"isolate = "all""#]).1
}

#[test]
fn worksheet_needs_no_times_in_any_language() {
    let link = solution();
    let portuguese = "Identificador,Nome completo,Status,Nota,Nota máxima,A nota pode ser alterada";
    let chinese = "标识,全名,状态,成绩,最高成绩,成绩可以更改";
    let japanese = "識別子,氏名,状態,評点,最大評点,評定は変更可能です";
    let roster = "Login,Name,Group,Mark,Maximum,Passed";
    for (titles, id, before, after) in [
        (portuguese, "Participante 11", "", "10"),
        (portuguese, "Participante 11", "3", "10"),
        (chinese, "参与者11", "3", "10"),
        (japanese, "参加者11", "", "10"),
        (roster, "student11", "", ""),
        (roster, "AB11", "3", "3"),
        (roster, "Student 11", "3", "3"),
    ] {
        let list = format!("{titles},Link\n{id},Ana,x,{before},10.00,Yes,{link}\n");
        let (_, written, told) = grade_text(&list, "--points 10 --replace --list -");
        let row = format!("\n{id},Ana,x,{after},10.00,");
        assert!(written.contains(&row), "{written}{told}");
    }
}

const WORKSHEET: &str = "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,\
    Last modified (submission),Online text,Last modified (grade),Feedback comments\n";

#[test]
fn other_maximum_is_named_and_points_scale_to_it() {
    let list = format!(
        "{WORKSHEET}Participant 1,Ana,x,,100.00,Yes,-,{},-,\n",
        solution()
    );
    let (status, written, told) = grade_text(&list, "--points 7.5 --list -");
    assert!(written.contains(",x,7.5,100.00,"), "{written}");
    assert!(
        told.contains("full marks are 7.5 of 100") && told.contains("--scale"),
        "{told}"
    );
    assert_eq!(status, Some(0));
    for points in ["7.5", "300"] {
        let (_, written, told) = grade_text(&list, &format!("--points {points} --scale --list -"));
        assert!(written.contains(",x,100,100.00,"), "{written}");
        assert!(!told.contains("Warning"), "{told}");
    }
    let (status, _, told) = grade_text(
        &format!("Ana,{}\n", solution()),
        "--points 1 --scale --list -",
    );
    assert_eq!(status, Some(2), "{told}");
}

#[test]
fn warns_of_what_moodle_will_not_import() {
    let link = solution();
    let list = format!(
        "{WORKSHEET}Participant 1,Ana,x,,10.00,No,-,{link},-,\nParticipant 2,Bo,x,,10.00,Yes,-,,-,\n"
    );
    let (_, written, told) = grade_text(&list, "--points 10 --list -");
    assert!(told.contains("ignore the grade of one student"), "{told}");
    let is_warned = written
        .lines()
        .map(|line| line.contains("Moodle will ignore"));
    assert_eq!(Vec::from_iter(is_warned), [false, true, false]);
    let unknown = list.replace(",No,", ",Ez,").replace(",Yes,", ",Bai,");
    let (_, _, told) = grade_text(&unknown, "--points 10 --list -");
    assert!(told.contains("“Grade can be changed” says no"), "{told}");
    let without_times = list
        .replace("Last modified (submission),", "")
        .replace("Last modified (grade),", "")
        .replace(",-,", ",");
    let (_, _, told) = grade_text(&without_times, "--points 10 --list -");
    assert!(told.contains("which this file lacks"), "{told}");
}

#[test]
fn rows_without_work_say_what_they_are() {
    let given =
        encode(&SharedRun::of(Scenario::clone(&scenario(ASSIGNMENT)))).expect("it is small");
    let list = format!(
        "Name,Status,Link\nAna,done,{}\nEd,done,https://example.org/#my-lesson/stop-the-commits/five-seconds\n\
         Fay,done,https://example.org/#{given}\nGus,ill,\nTotal,4,\n",
        solution()
    );
    let (_, lines, told) = grade_text(&list, "--points 1 --json");
    assert!(told.contains("“Total · 4” as a summary"), "{told}");
    let rows: Vec<Value> = { lines.lines() }
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect();
    assert_eq!(rows.len(), 4);
    for (row, (student, problem)) in rows[1..].iter().zip([
        ("Ed", "address bar"),
        ("Fay", "the assignment itself"),
        ("Gus", "no link"),
    ]) {
        assert_eq!(
            (&row["student"], &row["points"]),
            (&json!(student), &Value::Null)
        );
        assert!(row["problems"].to_string().contains(problem), "{row}");
    }
}

#[test]
fn item_that_the_student_never_saw_does_not_count_0() {
    let old = solution();
    let row = &objects("two-tasks.toml", &[&old, "--points", "2,3"])[0];
    let flag = "The student's copy lacks item 2 (`three-crashes`). If it is worth points, you must decide the grade.";
    assert_eq!(
        [&row["problems"], &row["has_grade"], &row["points"]],
        [&json!([flag]), &json!(false), &Value::Null]
    );
    for (points, status) in [("2,3", 1), ("2,0", 0)] {
        let output = grade("two-tasks.toml", &[&old, "--points", points]);
        assert_eq!(output.status.code(), Some(status));
    }

    let (_, new) = hand_in(
        &scenario(TWO_TASKS),
        "Ana",
        &[r#"crash = ["S1", "S2", "S3"]"#],
    );
    let row = &objects(
        "two-tasks.toml",
        &[&format!("{old} {new}"), "--points", "2,3"],
    )[0];
    assert_eq!(
        [&row["problems"], &row["points"]],
        [&json!([]), &json!(5.0)]
    );
}

#[test]
fn removed_answer_does_not_become_the_next_one() {
    let homework = |answers: &[&str]| {
        scenario(&format!(
            "title = 't'\n[lesson]\nid = 'l'\n[[lesson.card]]\nid = 'q'\npoints = 1\nat = '1s'\nask = 'What happens?'\nanswer = [{}]",
            answers.join(", ")
        ))
    };
    let crash = "{ text = 'S1 crashes.', holds = { roles = { S1 = 'down' }, within = '1s' } }";
    let pause = "{ text = 'S1 pauses.', holds = { roles = { S1 = 'paused' }, within = '1s' } }";
    let right = "{ text = 'Nothing.' }";

    let given = homework(&[crash, pause, right]);
    let lesson = given.lesson.as_ref().expect("a lesson");
    let reply = course::reply::of_answer(lesson, &lesson.cards[0], 1).expect("it is a question");
    let link = SharedRun {
        replies: vec![("q".to_owned(), reply)],
        ..SharedRun::of(Scenario::clone(&given))
    };

    let is_met = |answers: &[&str]| {
        let graded = grade_link(&homework(answers), &link);
        graded.map(|graded| graded[0].is_met())
    };
    assert_eq!(
        is_met(&[crash, right]),
        Err(Problem::ChangedCard("q".into()))
    );
    assert_eq!(is_met(&[pause, right]), Ok(false));
    assert_eq!(
        is_met(&[crash, &pause.replace("pauses", "rests"), right]),
        Ok(false)
    );
}

#[test]
fn mistyped_file_is_no_student() {
    let output = grade("task.toml", &["class.csv", "clas.csv"]);
    assert!(text(&output.stderr).starts_with("clas.csv: there is no such file"));
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
}

#[test]
fn program_has_its_own_name() {
    for argument in ["--version", "man"] {
        let output = Command::new(env!("CARGO_BIN_EXE_flotilla"))
            .arg(argument)
            .output();
        let output = text(&output.expect("the program starts").stdout);
        assert!(
            output.contains("flotilla") && !output.contains("flotilla-cli"),
            "{output}"
        );
    }
}
