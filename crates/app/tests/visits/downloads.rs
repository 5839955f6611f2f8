//! A lecturer downloads the same class twice. In between, Ana has solved the task, Bo has spoilt his solution, Cy has
//! changed nothing, and Di has handed in late.

use std::rc::Rc;
use std::sync::LazyLock;

use flotilla_app::Msg;
use flotilla_app::host::UserFile;
use flotilla_grading::doubt_about_dates;
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::CRC_32;
use itertools::join;
use test_support::Random;

use crate::browser::Tab;
use crate::marking::{HOMEWORK, MOODLE_TITLES, link_with_pause, saved};

const NAMES: [&str; 4] = ["Ana", "Bo", "Cy", "Di"];
const OLD: usize = 0;
const NEW: usize = 1;
/// In December 2026.
const DAYS: [u16; 2] = [7, 10];

static LINKS: LazyLock<[Vec<String>; 2]> = LazyLock::new(|| {
    let link = link_with_pause;
    [
        vec![
            link("Ana", "Luck.", 4),
            link("Bo", "Two.", 3),
            link("Cy", "Three.", 3),
        ],
        vec![
            link("Ana", "Timers.", 3),
            link("Bo", "Two.", 4),
            link("Cy", "Three.", 3),
            link("Di", "Four.", 3),
        ],
    ]
});

/// The paths and the contents of the files in one drop.
type Dropped = Vec<(String, Vec<u8>)>;

fn moodle_files(folder: &str, edition: usize) -> Dropped {
    let path = |place: usize| {
        format!(
            "{folder}{}_10{place}_assignsubmission_onlinetext/onlinetext.html",
            NAMES[place]
        )
    };
    let links = LINKS[edition].iter().enumerate();
    links
        .map(|(place, link)| (path(place), format!("<p>{link}</p>").into()))
        .collect()
}

fn canvas_files(folder: &str, edition: usize) -> Dropped {
    let path = |place: usize| {
        format!(
            "{folder}{}_10{place}_50{edition}_link.txt",
            NAMES[place].to_lowercase()
        )
    };
    let links = LINKS[edition].iter().enumerate();
    links
        .map(|(place, link)| (path(place), link.clone().into()))
        .collect()
}

/// All archives have the same name, and store their files unpacked.
fn archive(files: Dropped, day: u16) -> Dropped {
    let date = (2026 - 1980) << 9 | 12 << 5 | day;
    let length = |bytes: &[u8]| (bytes.len() as u32).to_le_bytes();
    let mut bytes = Vec::new();
    let mut directory = Vec::new();
    for (path, content) in &files {
        let path = path.as_bytes();
        let header = [
            &[20, 0, 0, 0, 0, 0, 0, 0x60][..],
            &date.to_le_bytes(),
            &CRC_32.checksum(content).to_le_bytes(),
            &length(content),
            &length(content),
            &length(path),
        ]
        .concat();
        directory.extend(
            [
                &b"PK\x01\x02\x14\0"[..],
                &header,
                &[0; 10],
                &length(&bytes),
                path,
            ]
            .concat(),
        );
        bytes.extend([&b"PK\x03\x04"[..], &header, path, content].concat());
    }

    let count = (files.len() as u16).to_le_bytes();
    let end = [
        &b"PK\x05\x06\0\0\0\0"[..],
        &count,
        &count,
        &length(&directory),
        &length(&bytes),
        &[0; 2],
    ]
    .concat();
    vec![("class.zip".to_owned(), [bytes, directory, end].concat())]
}

fn moodle_archive(edition: usize) -> Dropped {
    archive(moodle_files("", edition), DAYS[edition])
}

fn worksheet(edition: usize, has_links: bool) -> Dropped {
    let mut text = MOODLE_TITLES.to_owned();
    for (place, name) in NAMES.into_iter().enumerate() {
        let link = LINKS[edition].get(place);
        let day = DAYS[if name == "Cy" { OLD } else { edition }];
        let date = link.map_or("-".to_owned(), |_| format!("{day} December 2026 9:00 AM"));
        let link = join(link.iter().filter(|_| has_links), "");
        text += &format!("Participant 10{place},{name},Submitted,,10.00,Yes,{date},{link},-,\n");
    }
    vec![("sheet.csv".to_owned(), text.into())]
}

fn lecturer(drops: &[Dropped]) -> Tab {
    let mut tab = Tab::open(&Rc::default(), "teach/grade");
    tab.drop_file("explain.toml", HOMEWORK);
    for files in drops {
        let files = files
            .iter()
            .cloned()
            .map(|(path, bytes)| UserFile::of_bytes(path, bytes));
        tab.send(Msg::OpenFiles(files.collect()));
    }
    tab
}

/// The number of solved tasks and the problems of each student, in the order of their names.
fn results(drops: &[Dropped]) -> (Vec<usize>, Vec<String>) {
    let mut rows = lecturer(drops)
        .app
        .grading()
        .grades
        .as_ref()
        .unwrap()
        .rows
        .clone();
    rows.sort_by_key(|row| row.student.clone());
    rows.iter()
        .map(|row| (row.met(), join(row.problems(), " ")))
        .unzip()
}

#[test]
fn later_download_counts_and_names_its_changes() {
    let drops = [
        moodle_archive(NEW),
        worksheet(NEW, true),
        moodle_archive(OLD),
        worksheet(OLD, true),
    ];
    let (met, problems) = results(&drops);
    assert_eq!(met, [1, 0, 1, 1]);
    assert_eq!(
        problems[0],
        "The hand-in in class.zip (2026-12-10 12:00) replaces an earlier one in class.zip (2026-12-07 12:00). \
         The answers to 2 items have changed: 1 (`why`), 2 (`pause`)."
    );
    assert!(problems[1].ends_with("The answer to item 2 (`pause`) has changed."));
    assert_eq!(problems[2..], ["", ""]);

    let mut tab = lecturer(&drops);
    assert_eq!(
        tab.app.grading().grades.as_ref().unwrap().current_lists,
        [0]
    );
    assert!(saved(&mut tab, None).contains(",Timers.,"));
}

#[test]
fn shuffled_files_change_no_grade_in_silence() {
    let moodle = |edition| {
        [
            moodle_archive(edition),
            worksheet(edition, true),
            moodle_files("class/", edition),
        ]
    };
    let canvas = |edition| {
        [
            archive(canvas_files("", edition), DAYS[edition]),
            canvas_files("", edition),
            canvas_files("class/", edition),
        ]
    };

    for seed in 0..test_support::seeds(36) {
        let mut random = Random(seed);
        let mut editions = Vec::new();
        let mut drops = Vec::new();
        let mut has_archive = [false; 2];
        for _ in 0..2 + random.below(4) {
            let edition = random.below(2) as usize;
            let forms = if seed % 3 == 0 {
                canvas(edition)
            } else {
                moodle(edition)
            };
            editions.push(edition);
            let form = random.below(3) as usize;
            has_archive[edition] |= form == 0;
            drops.push(forms[form].clone());
        }
        if random.below(2) == 0 {
            drops.extend(drops.clone());
        }

        let (met, problems) = results(&drops);
        let has_new = editions.contains(&NEW);
        assert!(met.len() == 4 || !has_new && met.len() == 3, "seed {seed}");
        assert_eq!((met[2], &*problems[2]), (1, ""), "seed {seed}");
        for (student, solves) in [(0, has_new), (1, !has_new)] {
            let notice = &problems[student];
            let is_open = has_archive.contains(&false) && notice.contains("gets no grade");
            assert_eq!(
                notice.contains("(`pause`)"),
                has_new && editions.contains(&OLD),
                "seed {seed}"
            );
            assert!(
                met[student] == usize::from(solves) || is_open,
                "seed {seed}"
            );
        }
    }
}

#[test]
fn without_dates_changed_work_gets_no_grade() {
    for editions in [[NEW, OLD], [OLD, NEW]] {
        let drops = [
            moodle_files("b/", editions[0]),
            moodle_files("a/", editions[1]),
        ];
        let tab = lecturer(&drops);
        let rows = &tab.app.grading().grades.as_ref().unwrap().rows;
        let graded = rows.iter().filter(|row| row.has_grade());
        assert_eq!(join(graded.map(|row| &row.student), " "), "Cy Di");
        assert!(results(&drops).1[0].contains("Leave out the older download: a or b."));
    }
}

#[test]
fn without_dates_equally_good_work_gets_its_grade() {
    let folder = |name: &str, answer: &str| {
        let path = format!("{name}/Ana_100_assignsubmission_file/link.txt");
        vec![(path, link_with_pause("Ana", answer, 3).into_bytes())]
    };
    let drops = [folder("b", "Timers."), folder("a", "timers.")];

    let tab = lecturer(&drops);
    assert!(tab.app.grading().grades.as_ref().unwrap().rows[0].has_grade());
    assert!(results(&drops).1[0].contains("The one in a counts, and not the one in b."));
}

#[test]
fn newer_worksheet_reveals_an_outdated_archive() {
    let (_, problems) = results(&[moodle_archive(OLD), worksheet(NEW, false)]);
    assert!(problems[0].contains("but sheet.csv:2 (2026-12-10 09:00) is newer"));
    assert_eq!(problems[2], "");
}

#[test]
fn upload_on_the_day_of_the_archive_raises_a_doubt() {
    let sheet = |time: &str| {
        let row = format!("Participant 100,Ana,Submitted,,10.00,Yes,{time},,-,\n");
        vec![(
            "sheet.csv".to_owned(),
            format!("{MOODLE_TITLES}{row}").into_bytes(),
        )]
    };
    let doubts = |files: Dropped, times: &[&str]| {
        let mut drops = vec![files];
        drops.extend(times.iter().map(|time| sheet(time)));
        results(&drops).1[0].contains("may be newer")
    };
    let morning = "7 December 2026 8:00 AM";
    let evening = "7 December 2026 11:50 PM";

    assert!(doubts(moodle_archive(OLD), &[morning, evening]));
    assert!(doubts(moodle_archive(OLD), &[evening, morning]));
    assert!(doubts(moodle_files("class/", OLD), &[morning, evening]));
    assert!(doubts(
        moodle_archive(OLD),
        &["7/12/2026 08:00", "7/12/2026 23:50"]
    ));
    assert!(doubts(moodle_archive(OLD), &["8 December 2026 9:00 AM"]));

    assert!(!doubts(moodle_archive(OLD), &[evening]));
    assert!(!doubts(moodle_archive(OLD), &[morning, morning]));
    assert!(!doubts(moodle_archive(NEW), &[morning, evening]));
}

#[test]
fn dates_that_cannot_be_compared_are_named() {
    let doubt = |drops: &[Dropped]| {
        let tab = lecturer(drops);
        let grades = tab.app.grading().grades.as_ref().unwrap();
        doubt_about_dates(&grades.rows, Lang::English).unwrap_or_default()
    };
    let in_italian = |has_links| {
        let (name, bytes) = worksheet(NEW, has_links).remove(0);
        let text = String::from_utf8(bytes).unwrap();
        vec![(name, text.replace("December", "dicembre").into_bytes())]
    };

    assert!(doubt(&[moodle_files("class/", OLD), worksheet(NEW, false)]).contains("ZIP file"));
    assert!(doubt(&[moodle_archive(OLD), in_italian(false)]).contains("“10 dicembre 2026"));

    assert_eq!(doubt(&[moodle_archive(OLD), worksheet(NEW, false)]), "");
    assert_eq!(doubt(&[moodle_files("class/", OLD)]), "");
    assert_eq!(doubt(&[in_italian(true), in_italian(true)]), "");
}

#[test]
fn best_run_within_one_hand_in_counts() {
    let mut files = moodle_files("", NEW);
    files.push((
        "Bo_101_assignsubmission_file/first.txt".to_owned(),
        LINKS[OLD][1].clone().into(),
    ));
    let (met, problems) = results(&[archive(files, DAYS[NEW]), worksheet(NEW, true)]);
    assert_eq!((met[1], &*problems[1]), (1, ""));
}

#[test]
fn namesakes_and_ordinary_lists_keep_their_rows() {
    let link = &LINKS[OLD][0];
    let list = vec![(
        "list.csv".to_owned(),
        format!("Name,ID,Link\nAna,100,{link}\n").into(),
    )];
    assert_eq!(results(&[list.clone(), list]).0.len(), 2);

    let namesake = vec![(
        "Ana_200_assignsubmission_file/link.txt".to_owned(),
        link.clone().into(),
    )];
    assert_eq!(results(&[moodle_archive(NEW), namesake]).0.len(), 5);
}
