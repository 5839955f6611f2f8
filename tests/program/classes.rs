//! Grades random classes in the forms of Moodle, Canvas and an ordinary roster. Every ordinary submission gets its
//! grade, nobody gets another's, and no other cell changes.

use std::collections::BTreeMap;
use std::sync::Arc;

use flotilla_grading::{
    GradeExport, GradedSubmission, Inbox, ListChoices, Points, ReplacedGrades, Roll,
};
use flotilla_simulator::scenario::{Scenario, Step};
use flotilla_simulator::sim::Stream;
use flotilla_text::util::at_once::at_once;
use flotilla_timeline::share::{SharedRun, encode};
use test_support::scenario;

const ASSIGNMENT: &str = r#"title = "Two crashes"
[lesson]
id = "two-crashes"
[[lesson.card]]
id = "one"
ask = "Crash S1."
goal = { roles = { S1 = "down" } }
[[lesson.card]]
id = "two"
ask = "Crash S2."
goal = { roles = { S2 = "down" } }
"#;
/// The bits of a student's points say which tasks they solved.
const POINTS: [Points; 2] = [Points(100), Points(200)];

/// Given names and surnames. Two students are namesakes, and others share a part of their name.
const NAMES: [(&str, &str); 8] = [
    ("Ana", "Peña"),
    ("Bo", "Smith"),
    ("Bo", "Smith"),
    ("Cy", "Smith"),
    ("Ana Maria", "de la Cruz"),
    ("Dan", "O'Neil"),
    ("Eva", "Sousa"),
    ("伟", "张"),
];
const GROUPS: [&str; 3] = ["Team 1", "Team 11", "R/D: Red"];

/// Makes each link once, because packing is slow.
struct Links {
    assignment: Arc<Scenario>,
    made: BTreeMap<(usize, u64), String>,
}

impl Links {
    fn of(&mut self, person: usize, points: u64) -> String {
        let make = || {
            let servers = ["\"S5\"", "\"S1\"", "\"S2\"", "[\"S1\", \"S2\"]"][points as usize];
            let text = format!("{ASSIGNMENT}[[step]]\nat = \"1s\"\ncrash = {servers}\n");
            let mut run = Scenario::clone(&scenario(&text));
            run.steps[0].line = Step::NO_LINE;
            let (given, surname) = NAMES[person];
            let shared = SharedRun {
                student: Some(format!("{given} {surname}")),
                tick: person as u64,
                ..SharedRun::of(run)
            };
            let fragment = encode(&shared).expect("it is small");
            format!("https://example.org/#{fragment}")
        };
        self.made
            .entry((person, points))
            .or_insert_with(make)
            .clone()
    }
}

struct Student {
    given: &'static str,
    surname: &'static str,
    /// Groups have the same small numbers as students.
    number: usize,
    group: Option<usize>,
    /// The link that the student or their group handed in.
    link: Option<String>,
    /// The points that the student deserves for certain.
    points: Option<u64>,
}

impl Student {
    fn name(&self) -> String {
        format!("{} {}", self.given, self.surname)
    }
}

struct Class {
    random: Stream,
    students: Vec<Student>,
    is_anonymous: bool,
    /// The paths and texts of the download.
    files: Vec<(String, String)>,
}

/// A list before and after grading. Columns that are appended are left out.
#[derive(Default)]
struct Sheet {
    before: Vec<Vec<String>>,
    after: Vec<Vec<String>>,
    choices: ListChoices,
}

impl Sheet {
    fn push(&mut self, cells: &[&str], grade: Option<(usize, u64)>) {
        let mut cells: Vec<_> = cells.iter().map(|cell| quoted(cell)).collect();
        self.before.push(cells.clone());
        if let Some((column, points)) = grade {
            cells[column] = points.to_string();
        }
        self.after.push(cells);
    }
}

fn quoted(cell: &str) -> String {
    if cell.contains([',', ';', ' ', '\n']) {
        format!("\"{cell}\"")
    } else {
        cell.to_owned()
    }
}

impl Class {
    fn new(seed: u64, has_platform: bool, links: &mut Links) -> Self {
        let mut random = Stream::new(seed, "class", 0);
        let is_anonymous = has_platform && random.below(3) == 0;
        let has_groups = has_platform && random.below(3) == 0;
        let mut students: Vec<Student> = Vec::new();
        let first_number = random.below(4) as usize + 1;
        for (person, &(given, surname)) in NAMES.iter().enumerate() {
            if person > 0 && random.below(4) == 0 {
                continue;
            }
            let points = random.below(4);
            let points = (random.below(4) > 0).then_some(points);
            let mut student = Student {
                given,
                surname,
                number: first_number + students.len(),
                group: has_groups.then(|| random.below(3) as usize),
                link: points.map(|points| links.of(person, points)),
                points,
            };
            if let Some(mate) = students
                .iter()
                .find(|it| has_groups && it.group == student.group)
            {
                student.link.clone_from(&mate.link);
                student.points = mate.points;
            } else if !has_groups
                && person == 5
                && students[0].link.is_some()
                && random.below(2) == 0
            {
                // Dan hands in Ana's link. Without names, nobody can tell which of them made it.
                student.link.clone_from(&students[0].link);
                student.points = None;
                students[0].points.take_if(|_| is_anonymous);
            }
            students.push(student);
        }
        Self {
            random,
            students,
            is_anonymous,
            files: Vec::new(),
        }
    }

    fn toss(&mut self) -> bool {
        self.random.below(2) == 0
    }

    /// A link among other words, which a mail program may have wrapped.
    fn letter(&mut self, link: &str) -> String {
        let width = 40 + self.random.below(40) as usize;
        let gap = ["", "", "\n", "\n> ", "=\n"][self.random.below(5) as usize];
        let lines = link.as_bytes().chunks(width).map(String::from_utf8_lossy);
        let link = lines.collect::<Vec<_>>().join(gap);
        format!("Hello,\nhere it is; at last: {link}\nThanks")
    }

    /// The places of the students whose work is in a download: only one member stands for a group.
    fn representatives(&self) -> Vec<(usize, String)> {
        let all = self.students.iter().enumerate();
        let is_first = |&(place, student): &(usize, &Student)| {
            student.group.is_none()
                || self.students[..place]
                    .iter()
                    .all(|it| it.group != student.group)
        };
        let handed_in = |(place, student): (usize, &Student)| Some((place, student.link.clone()?));
        all.filter(is_first).filter_map(handed_in).collect()
    }

    /// It has numbered logins, and marks beside their maximum, as Moodle's worksheet does.
    fn roster(&mut self) -> Sheet {
        let mut sheet = Sheet::default();
        sheet.push(
            &["Login", "Name", "Grade", "Maximum grade", "Passed", "Link"],
            None,
        );
        for place in 0..self.students.len() {
            let link = self.students[place].link.clone();
            let letter = link.map(|link| self.letter(&link)).unwrap_or_default();
            let mark = self.random.below(20).to_string();
            let student = &self.students[place];
            let login = format!("student{}", student.number);
            sheet.push(
                &[&login, &student.name(), &mark, "20.00", "Yes", &letter],
                None,
            );
        }
        sheet
    }

    fn moodle(&mut self) -> Sheet {
        let english = [
            "Identifier",
            "Full name",
            "Status",
            "Group",
            "Grade",
            "Maximum grade",
            "Grade can be changed",
            "Last modified (submission)",
            "Online text",
            "Last modified (grade)",
            "Feedback comments",
        ];
        let german = [
            "ID",
            "Vollständiger Name",
            "Status",
            "Gruppe",
            "Bewertung",
            "Bestwertung",
            "Bewertung kann geändert werden",
            "Zuletzt geändert (Abgabe)",
            "Texteingabe online",
            "Zuletzt geändert (Bewertung)",
            "Feedback als Kommentar",
        ];
        let is_english = self.toss();
        let titles = if is_english { english } else { german };
        let word = if is_english {
            "Participant "
        } else {
            "Teilnehmer/in"
        };
        let is_online = self.toss();
        let hidden = [
            (1, self.is_anonymous),
            (3, self.students[0].group.is_none()),
        ];
        let shown = |cells: &[&str]| -> Vec<String> {
            let cells = cells.iter().enumerate();
            let cells = cells.filter(|&(place, _)| !hidden.contains(&(place, true)));
            cells.map(|(_, &cell)| cell.to_owned()).collect()
        };
        let column = 4 - hidden.iter().filter(|(_, is)| *is).count();
        let mut sheet = Sheet::default();
        let mut push = |cells: &[&str], points: Option<u64>| {
            let cells = shown(cells);
            let cells: Vec<_> = cells.iter().map(String::as_str).collect();
            sheet.push(&cells, points.map(|points| (column, points)));
        };
        push(&titles, None);
        for place in 0..self.students.len() {
            let link = self.students[place].link.clone().filter(|_| is_online);
            let text = link.map(|link| self.letter(&link)).unwrap_or_default();
            let earlier = if self.toss() { "7.00" } else { "" };
            let student = &self.students[place];
            let time = student
                .link
                .as_ref()
                .map_or("-", |_| "Monday, 3 March 2025, 10:15 AM");
            let group = student.group.map_or("", |group| GROUPS[group]);
            let id = format!("{word}{}", student.number);
            let cells = [
                &id,
                &student.name(),
                "Submitted",
                group,
                earlier,
                "10.00",
                "Yes",
                time,
                &text,
                "-",
                "See me",
            ];
            push(&cells, student.points);
        }
        if is_online && self.toss() {
            return sheet;
        }
        let folder = if self.toss() { "/" } else { "_" };
        for (place, link) in self.representatives() {
            let letter = self.letter(&link);
            let student = &self.students[place];
            let owner = match student.group {
                Some(group) => format!("{}_{}", GROUPS[group], group + 3),
                None if self.is_anonymous => format!("{}_{}", word.trim(), student.number),
                None => format!("{}_{}", student.name(), student.number),
            };
            let start = format!(
                "{}_assignsubmission_file{folder}",
                owner.replace(['/', ':', '\''], "")
            );
            self.files.push((format!("{start}link.txt"), letter));
            if self.toss() {
                self.files.push((
                    format!("{start}penaana_1_text.html"),
                    "Notes\nand more".to_owned(),
                ));
            }
        }
        sheet
    }

    fn canvas(&mut self) -> Sheet {
        let mut sheet = Sheet::default();
        let chosen = self.random.below(2) as usize;
        sheet.choices.assignment = Some(chosen);
        sheet.push(
            &[
                "Student",
                "ID",
                "SIS Login ID",
                "Section",
                "Week 2 (47)",
                "Week 3 (48)",
                "Current Score (2026)",
            ],
            None,
        );
        if self.toss() {
            sheet.push(&["", "", "", "", "Manual Posting", "", ""], None);
        }
        sheet.push(
            &[
                "    Points Possible",
                "",
                "",
                "",
                "10.00",
                "1,000.00",
                "(read only)",
            ],
            None,
        );
        for place in 0..self.students.len() {
            let earlier = ["", "7.00", "", "EX"][self.random.below(4) as usize];
            let student = &mut self.students[place];
            // The gradebook has neither the groups nor the anonymous numbers.
            student
                .points
                .take_if(|_| self.is_anonymous || student.group.is_some());
            let name = format!("{}, {}", student.surname, student.given);
            let cells = [
                &name,
                &student.number.to_string(),
                "login",
                "Sec 1",
                earlier,
                earlier,
                "70.00",
            ];
            let points = student.points.filter(|_| earlier != "EX");
            sheet.push(&cells, points.map(|points| (4 + chosen, points)));
            if points.is_none() {
                sheet.after.pop();
            }
        }
        for cells in &mut sheet.after {
            cells.swap(4, 4 + chosen);
            cells.truncate(5);
        }
        for (place, link) in self.representatives() {
            let letter = self.letter(&link);
            let late = if self.toss() { "LATE_" } else { "" };
            let kind = self.random.below(3);
            let student = &self.students[place];
            let own = format!("{}{}", student.surname, student.given);
            let name = student.group.map_or(own, |group| GROUPS[group].to_owned());
            let name = name
                .to_lowercase()
                .replace(|c: char| !c.is_alphanumeric(), "");
            let start = if self.is_anonymous {
                format!("{late}anon_{}", student.number)
            } else {
                format!("{name}_{late}{}", student.number)
            };
            let title = format!(
                "<title>Week 3: {}</title>",
                student.name().replace('\'', "&#39;")
            );
            let text = letter.replace('>', "&gt;").replace('\n', "<br>");
            self.files.extend(match kind {
                0 => vec![(
                    format!("{start}_link.html"),
                    format!("{title}<a href=\"{link}\">It</a>"),
                )],
                1 => vec![(
                    format!("{start}_text.html"),
                    format!("{title}<p>{text}</p>"),
                )],
                _ => vec![
                    (
                        format!("{start}_5012_Ana Peña_1_assignsubmission_file.txt"),
                        letter,
                    ),
                    (format!("{start}_5013_notes.csv"), "a,b\nc,d\n".to_owned()),
                ],
            });
        }
        sheet
    }
}

fn grade(assignment: &Scenario, inbox: &Inbox) -> Vec<GradedSubmission> {
    let grade = |it| at_once(GradedSubmission::of(assignment, it, &async || ()));
    let mut rows: Vec<_> = inbox.submissions().into_iter().map(grade).collect();
    let roll = Roll::new(&rows);
    let repetitions = Vec::from_iter((0..rows.len()).map(|place| roll.repetitions(place)));
    for (row, repetitions) in rows.iter_mut().zip(repetitions) {
        row.repetitions = repetitions;
    }
    rows
}

/// The environment variable `CLASSES` asks for more classes.
#[test]
fn every_student_gets_own_grade_and_nothing_else_changes() {
    let mut links = Links {
        assignment: scenario(ASSIGNMENT),
        made: BTreeMap::new(),
    };
    let count = std::env::var("CLASSES").map_or(test_support::seeds(40), |count| {
        count.parse().expect("a number")
    });
    for seed in 0..count {
        let form = seed % 5;
        let mut class = Class::new(seed, form > 0, &mut links);
        let sheet = match form {
            0 => class.roster(),
            1 | 2 => class.moodle(),
            _ => class.canvas(),
        };
        let separator = if class.toss() { "," } else { ";" };
        let list: String = { sheet.before.iter() }
            .map(|cells| cells.join(separator) + "\r\n")
            .collect();
        class.files.push(("list.csv".to_owned(), list));
        let turn = class.random.below(class.files.len() as u64);
        class.files.rotate_left(turn as usize);
        let mut inbox = Inbox::default();
        for (path, text) in &class.files {
            at_once(inbox.add_file(path, text.as_bytes(), &async || ()));
        }
        assert_eq!(inbox.lists.len(), 1, "seed {seed}");
        let rows = grade(&links.assignment, &inbox);
        let export = GradeExport {
            assignment: &links.assignment,
            inbox: &inbox,
            rows: &rows,
            points: &POINTS,
            site: "",
            marked: &[],
            replaced_grades: &ReplacedGrades::All,
        };
        let written = export.completed_list(0, sheet.choices, b',');
        let written = written
            .strip_prefix('\u{feff}')
            .expect("it has a byte order mark");
        let context = format!("seed {seed}\n{written}\n{}", export.csv(b','));

        let lines: Vec<_> = written.split_terminator("\r\n").collect();
        assert_eq!(lines.len(), sheet.after.len(), "{context}");
        let mut added = Vec::new();
        for (line, cells) in lines.iter().zip(&sheet.after) {
            let rest = line.strip_prefix(&cells.join(separator));
            added.push(rest.unwrap_or_else(|| panic!("expected {cells:?}: {context}")));
        }
        if form > 2 {
            assert_eq!(added.concat(), "", "{context}");
        } else {
            let points = added[1..]
                .iter()
                .map(|cells| cells.split(separator).nth(2)?.parse().ok());
            assert!(
                points.eq(class.students.iter().map(|it| it.points)),
                "{context}"
            );
        }
        // Files that belong to no row get one row for each account, and no points.
        let is_untied = form > 2 && (class.is_anonymous || class.students[0].group.is_some());
        let untied = if is_untied {
            class.representatives().len()
        } else {
            0
        };
        assert_eq!(rows.len(), class.students.len() + untied, "{context}");
        let deserving = class.students.iter().filter(|it| it.points.is_some());
        assert_eq!(
            rows.iter().filter(|row| row.has_grade()).count(),
            deserving.count(),
            "{context}"
        );
        let is_explained =
            |row: &GradedSubmission| row.has_grade() || row.problems().next().is_some();
        assert!(rows.iter().all(is_explained), "{context}");
    }
}
