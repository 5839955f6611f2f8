//! Combines names, entries, brackets, separators and further lines.

use flotilla_typed_logs::{LogsProblem, Reading, TypedLogs};
use itertools::join;
use test_support::Random;

const SEEDS: u64 = 1_000;

const NAMES: [[&str; 5]; 9] = [
    ["S1", "S2", "S3", "S4", "S5"],
    ["Server 1", "Server 2", "Server 3", "Server 4", "Server 5"],
    ["Node A", "Node B", "Node C", "Node D", "Node E"],
    ["node-1", "node-2", "node-3", "node-4", "node-5"],
    ["n1", "n2", "n3", "n4", "n5"],
    ["A", "B", "C", "D", "E"],
    ["a", "b", "c", "d", "e"],
    ["L", "F1", "F2", "F3", "F4"],
    ["Alice", "Bob", "Carol", "Dave", "Erin"],
];

/// `$T` is the term, `$I` the index and `$C` the command.
const ENTRIES: [&str; 17] = [
    "$T",
    "$T",
    "T$T",
    "($T, $C)",
    "$T:$C",
    "$C(T$T)",
    "[$C (T$T)]",
    "{term: $T, cmd: $C}",
    "(index $I, term $T)",
    "$I(T$T)",
    "$I (term $T)",
    "$I:T$T",
    "$I:$C@T$T",
    "($I, T$T)",
    "[$I: T$T, $C]",
    "[$I: $C, T$T]",
    "[$I: SET $C (term $T)]",
];

/// What stands between a name and its first entry, between two entries, and after the last.
const LISTS: [(&str, &str, &str); 12] = [
    (": ", " ", ""),
    (": ", ", ", ""),
    (": ", " | ", ""),
    (": [", ", ", "]"),
    (": (", ", ", ")"),
    (" [", " ", "]"),
    (" [", ",", "]"),
    (" (", ", ", ")"),
    (" = [", ", ", "]"),
    (" = (", ", ", ")"),
    (" - [", " ", "]"),
    (" has log [", ", ", "]"),
];

const BEFORE: [&str; 6] = [
    "",
    "",
    "The logs are:\n",
    "Consider these logs.\n\n",
    "Question 3\n",
    "Problem 4 (10 points)\n",
];

/// `$N` is the name of a server that is down.
const AFTER: [&str; 7] = [
    "",
    "",
    "Which servers can become leader?",
    "\nWho can win the next election? [4 points]",
    "(a) Who can win? [2]",
    "$N crashed.",
    "$N is down.",
];

/// The terms of each log, and whether its server is down.
type Cluster = Vec<(Vec<u64>, bool)>;

fn pick<T: Copy>(random: &mut Random, options: &[T]) -> T {
    options[random.below(options.len() as u64) as usize]
}

fn print_log(terms: &[u64], entry: &str, between: &str) -> String {
    let entries = (1..).zip(terms).map(|(index, term): (u64, _)| {
        entry
            .replace("$T", &term.to_string())
            .replace("$I", &index.to_string())
            .replace("$C", &format!("x={}", index + term))
    });
    join(entries, between)
}

fn random_text(random: &mut Random) -> (String, Cluster) {
    let mut terms = [(); 6].map(|()| pick(random, &[1, 1, 2, 3, 5]));
    terms.sort_unstable();
    let names = &pick(random, &NAMES)[..pick(random, &[3, 5])];
    let entry = pick(random, &ENTRIES);
    let (open, between, close) = pick(random, &LISTS);
    let after = pick(random, &AFTER);
    let down = pick(random, names);

    // From this server on, the logs share a line.
    let first_shared = pick(random, &[0, names.len() - 2, names.len()]);
    let separator = pick(random, &[", ", "; ", " and "]);

    let mut text = pick(random, &BEFORE).to_owned();
    let mut cluster = Cluster::new();
    for (place, &name) in names.iter().enumerate() {
        // One log is long enough to show the form of the entries.
        let shortest = if place == 0 { 3 } else { 1 };
        let log = &terms[..shortest + random.below(4) as usize];
        let is_shared = (first_shared..names.len() - 1).contains(&place);

        text += &format!("{name}{open}{}{close}", print_log(log, entry, between));
        text += if is_shared { separator } else { "\n" };
        cluster.push((log.to_vec(), name == down && after.contains("$N")));
    }
    (text + &after.replace("$N", down), cluster)
}

fn cluster_of(logs: &TypedLogs) -> Cluster {
    let server = |&id| {
        let terms = logs.log(id).iter().map(|term| term.0);
        (terms.collect(), logs.down().contains(id))
    };
    logs.order().iter().map(server).collect()
}

#[test]
fn each_combination_is_read_rightly_or_asked_about() {
    let mut asked = 0;
    let mut wrong = Vec::new();
    for seed in 0..SEEDS {
        let (text, cluster) = random_text(&mut Random(seed));
        let is_right =
            |text: &str| TypedLogs::read(text).is_ok_and(|logs| cluster_of(&logs) == cluster);
        match TypedLogs::read(&text) {
            Ok(logs) if cluster_of(&logs) == cluster => {}
            Err(question) if question.choices.iter().any(|choice| is_right(&choice.text)) => {
                asked += 1;
            }
            other => wrong.push(format!("{text}\n{:?}", other.map(|logs| logs.to_string()))),
        }
    }

    let examples = join(wrong.iter().take(10), "\n\n");
    assert!(
        wrong.is_empty(),
        "{} texts, such as\n{examples}",
        wrong.len()
    );
    assert!(asked < SEEDS / 50, "{asked} questions");
}

#[test]
fn counting_numbers_before_any_command_may_be_indices() {
    for command in ["x=5", "SET x=5", "PUT x 5"] {
        let text = format!("S1: [1: {command}] [2: {command}] [3: {command}]\nS2: []");
        let question = Reading::of(&text).expect_err(&text);
        assert_eq!(*question.problem, LogsProblem::IndicesOrTerms);
    }
}
