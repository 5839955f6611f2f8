//! The names of saved files.

use flotilla_grading::without_accents;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{LIVE_TITLE, Scenario};
use flotilla_timeline::share::Lecture;

/// The most letters of a title in a name.
const TITLE_MAX: usize = 40;

/// For example `flotilla-seed7.toml` or `leader-crash-seed7.jsonl`.
pub fn of(scenario: &Scenario, ending: &str) -> String {
    of_run(scenario) + "." + ending
}

/// A name for the picture of each time, such as `flotilla-seed7-logs-1.250s.svg`.
///
/// Several pictures get numbers, as in `flotilla-seed7-logs-01-1.250s.svg`. Their times may be equal, and do not sort as text.
pub fn of_pictures(scenario: &Scenario, part: &str, times: &[Time], ending: &str) -> Vec<String> {
    let start = format!("{}-{}", of_run(scenario), plain(part));
    let digits = times.len().to_string().len().max(2);

    let names = (1..).zip(times).map(|(number, at)| {
        let millis = at.0 / 1_000;
        let time = format!("{}.{:03}s", millis / 1_000, millis % 1_000);
        if times.len() == 1 {
            format!("{start}-{time}.{ending}")
        } else {
            format!("{start}-{number:0digits$}-{time}.{ending}")
        }
    });
    names.collect()
}

/// `raft-in-three-runs.toml`. A lecture without a title is called after its first run.
pub fn of_lecture(lecture: &Lecture) -> String {
    match (lecture.title.as_str(), lecture.runs.first()) {
        ("", Some(run)) => of_title(&run.title()),
        (title, _) => of_title(title),
    }
}

/// `week-3.toml`.
pub fn of_title(title: &str) -> String {
    let name = plain(title);
    format!("{}.toml", if name.is_empty() { "flotilla" } else { &name })
}

/// `homework-ana-pena.txt`.
pub(crate) fn of_work(student: &str) -> String {
    plain(&format!("homework {student}")) + ".txt"
}

fn of_run(scenario: &Scenario) -> String {
    let mut name = match scenario.title.as_str() {
        LIVE_TITLE => String::new(),
        title => plain(title),
    };
    if name.is_empty() {
        name.push_str("flotilla");
    }
    name + "-seed" + &scenario.seed.to_string()
}

/// Reduces a title to ASCII words joined by hyphens, which every file system accepts.
fn plain(title: &str) -> String {
    let title = without_accents(title);
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric());
    let mut name = String::new();
    for word in words.filter(|word| !word.is_empty()) {
        if name.len() + word.len() >= TITLE_MAX {
            break;
        }
        if !name.is_empty() {
            name.push('-');
        }
        name.push_str(&word.to_ascii_lowercase());
    }
    name
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn file_name_has_title_and_seed() {
        let mut scenario = Scenario::live(Default::default(), 7);
        assert_eq!(of(&scenario, "toml"), "flotilla-seed7.toml");
        scenario.title = "A cut: S1 → S2/S3, healed".into();
        assert_eq!(of(&scenario, "toml"), "a-cut-s1-s2-s3-healed-seed7.toml");
        scenario.title = "El clúster sin líder".into();
        assert_eq!(of(&scenario, "toml"), "el-cluster-sin-lider-seed7.toml");
        scenario.title = "…".into();
        let picture = of_pictures(&scenario, "Space-time diagram", &[Time(1_250_999)], "svg");
        assert_eq!(picture, ["flotilla-seed7-space-time-diagram-1.250s.svg"]);
    }

    #[test]
    fn names_of_a_series_differ_and_sort_in_its_order() {
        let scenario = Scenario::live(Default::default(), 7);
        let mut times = vec![Time(9_900_000); 10];
        times.extend([Time(9_900_400), Time(10_000_000)]);

        let names = of_pictures(&scenario, "Logs", &times, "png");
        assert_eq!(names[0], "flotilla-seed7-logs-01-9.900s.png");
        assert!(names.is_sorted_by(|name, next| name < next), "{names:?}");
    }
}
