//! Prints random logs in random mixtures of the forms that people paste.

use flotilla_raft::Term;
use flotilla_typed_logs::{Reading, TypedLogs};
use itertools::join;
use test_support::Random;

const SEEDS: u64 = 1_000;

fn pick<T: Copy>(random: &mut Random, options: &[T]) -> T {
    options[random.below(options.len() as u64) as usize]
}

fn random_logs(random: &mut Random) -> Vec<Vec<u64>> {
    let mut logs: Vec<Vec<u64>> = Vec::new();
    for _ in 0..pick(random, &[3, 3, 5]) {
        let mut log = logs.last().cloned().unwrap_or_else(|| vec![1, 1]);
        log.truncate(random.below(5) as usize + 1);
        for _ in 0..random.below(3) {
            log.push(log[log.len() - 1] + random.below(2));
        }
        logs.push(log);
    }
    if random.below(8) == 0 {
        logs[2].clear();
    }
    logs
}

fn print(logs: &[Vec<u64>], random: &mut Random) -> String {
    let name = pick(
        random,
        &[
            "S#",
            "Server #",
            "Node @",
            "(&)",
            "节点@",
            "Servidor #",
            "R#",
            "Kopie #",
            "@",
        ],
    );
    let names = (1..)
        .zip(["A", "B", "C", "D", "E"])
        .map(|(number, letter): (u8, _)| {
            name.replace('#', &number.to_string())
                .replace('@', letter)
                .replace('&', &letter.to_lowercase())
        });
    let names = Vec::from_iter(names.take(logs.len()));
    let entry = pick(
        random,
        &[
            "#",
            "#",
            "#",
            "#",
            "T#",
            "(#,x)",
            "(@,#)",
            "<#,@,add>",
            "#-@",
            "#:x=3",
            "# (y←7)",
        ],
    );
    let cells = |log: &Vec<u64>| {
        let entries = (1..).zip(log).map(|(index, term): (u8, _)| {
            entry
                .replace('#', &term.to_string())
                .replace('@', &index.to_string())
        });
        Vec::from_iter(entries)
    };
    let longest = logs.iter().map(Vec::len).max().unwrap_or_default();
    let corner = pick(random, &["", "Index", "索引", "Server", "Stelle"]);
    let extra = pick(
        random,
        &[
            None,
            None,
            Some("commitIndex"),
            Some("Current term"),
            Some("Amtszeit"),
        ],
    );
    let mut rows = Vec::from_iter(
        names
            .iter()
            .zip(logs)
            .map(|(name, log)| [vec![name.clone()], cells(log)].concat()),
    );
    let indices = Vec::from_iter(
        [corner.to_owned()]
            .into_iter()
            .chain((1..=longest).map(|it| it.to_string())),
    );
    let layout = random.below(5);
    let mut lines = if layout < 2 {
        let colon = pick(random, &[": ", ": ", "：", " ", " - ", " = ", " stores: "]);
        let between = pick(random, &[" ", ", ", "、", ","]);
        let (open, close) = pick(random, &[("", ""), ("", ""), ("[", "]")]);
        let mut lines = Vec::from_iter(
            rows.iter()
                .map(|row| format!("{}{colon}{open}{}{close}", row[0], join(&row[1..], between))),
        );
        match (extra, random.below(3)) {
            (Some(extra), 0) => lines.push(format!("{extra}: 2")),
            (Some(extra), 1) => lines
                .iter_mut()
                .for_each(|line| *line += &format!(" ({extra} 2)")),
            (_, 2) => lines.insert(0, join(&indices, " ")),
            _ => {}
        }
        lines
    } else {
        rows.iter_mut()
            .for_each(|row| row.resize(longest + 1, String::new()));
        rows.insert(0, indices);
        if layout == 2 {
            rows = Vec::from_iter(
                rows.iter()
                    .map(|row| vec![row[0].clone(), join(&row[1..], " ").trim().to_owned()]),
            );
            rows[0] = vec![
                "Server".to_owned(),
                pick(random, &["Log", "Protokoll"]).to_owned(),
            ];
        }
        if let Some(extra) = extra {
            rows.iter_mut()
                .enumerate()
                .for_each(|(place, row)| row.push(if place == 0 { extra } else { "2" }.to_owned()));
        }
        if layout == 3 {
            rows = Vec::from_iter(
                (0..rows[0].len()).map(|at| Vec::from_iter(rows.iter().map(|row| row[at].clone()))),
            );
        }
        let (begin, between, end, rule) = pick(
            random,
            &[
                ("| ", " | ", " |", "|:-:|---|"),
                ("", "\t", "", ""),
                ("", " & ", " \\\\", "\\hline"),
            ],
        );
        let mut lines = Vec::from_iter(
            rows.iter()
                .map(|row| format!("{begin}{}{end}", join(row, between))),
        );
        lines.splice(1..1, (!rule.is_empty()).then(|| rule.to_owned()));
        lines
    };
    match random.below(8) {
        0 => lines.insert(
            0,
            "Consider a cluster of 5 servers with these logs:".to_owned(),
        ),
        1 => lines.push("Figure 3: The logs after term 4".to_owned()),
        2 => lines.push("Which servers can win the next election?".to_owned()),
        _ => {}
    }
    join(lines, pick(random, &["\n", "\r\n"]))
}

/// The number of questions after which the text is read as `logs`, if the right answers are among the choices.
fn questions(text: &str, logs: &TypedLogs, depth: usize) -> Option<usize> {
    match Reading::of(text) {
        Ok(reading) => (reading.logs.all() == logs.all()).then_some(depth),
        Err(_) if depth == 4 => None,
        Err(question) => question
            .choices
            .iter()
            .filter_map(|it| questions(&it.text, logs, depth + 1))
            .min(),
    }
}

#[test]
fn random_forms_give_their_logs_or_a_question() {
    let mut asked = 0;
    let mut wrong = Vec::new();
    for seed in 0..SEEDS {
        let mut random = Random(seed);
        let terms = random_logs(&mut random);
        let text = print(&terms, &mut random);
        let logs = TypedLogs::new(
            terms
                .iter()
                .map(|log| log.iter().copied().map(Term).collect())
                .collect(),
        );
        let says_more = ["of 5 servers", "after term 4", "Amtszeit"];
        let says_more = says_more.iter().any(|words| text.contains(words));
        match questions(&text, &logs, 0) {
            Some(count) => asked += u64::from(count > usize::from(says_more)),
            None => wrong.push(format!(
                "seed {seed}:\n{text}\n{:?}",
                TypedLogs::read(&text).map(|it| it.to_string())
            )),
        }
    }
    println!("{asked} of {SEEDS} forms got a question");
    assert!(
        wrong.is_empty(),
        "{} forms, such as\n{}",
        wrong.len(),
        join(wrong.iter().take(25), "\n\n")
    );
    assert!(asked < SEEDS / 10, "{asked} questions");
}
