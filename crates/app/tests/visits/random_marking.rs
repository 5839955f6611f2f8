//! Random visits of a lecturer with two tabs, a colleague, and a storage that is sometimes full.
//!
//! Each typed text is unique. It may go when somebody types over it. Otherwise it goes only with a note, and *Undo*
//! brings it back.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::LazyLock;

use flotilla_app::Msg;
use flotilla_app::grading::{GradingMsg, MarkField, MarkingMsg};
use flotilla_grading::Points;
use test_support::Random;

use crate::browser::{Browser, StorageState, Tab};
use crate::marking::{HOMEWORK, download, moodle_list, send, set_value, type_into};

const SECOND_TASK: &str = r#"
[[lesson.card]]
id = "second"
at = "1s"
ask = "Pause S2."
goal = { roles = { S2 = "paused" } }
"#;
/// The points of two tasks, the value of an answer, and the points and the comment of two students.
const FIELDS: usize = 7;
const PROPOSAL: &str = "1";
/// Every typed text begins with it.
const FIRST_LETTER: &str = "s";

static LIST: LazyLock<String> = LazyLock::new(|| moodle_list(&[("Ana", "Luck."), ("Bo", "Luck.")]));

fn homework() -> String {
    HOMEWORK.replace("points = 3", "") + SECOND_TASK
}

fn lecturer(browser: &Rc<Browser>) -> Tab {
    let mut tab = Tab::open(browser, "teach/grade");
    tab.drop_file("explain.toml", &homework());
    tab.drop_file("list.csv", &LIST);
    give_points(&mut tab);
    tab
}

fn give_points(tab: &mut Tab) {
    let proposal = Points::parse(PROPOSAL).map(|points| vec![points; 2]);
    send(tab, MarkingMsg::GivePoints(proposal));
}

fn fields(tab: &Tab) -> Vec<String> {
    let grading = tab.app.grading();
    let book = &grading.marking.book;
    let mut fields = grading.typed_points().unwrap_or(vec![String::new(); 2]);
    fields.push(book.typed_value("why").to_owned());
    for answer in grading.grades.as_ref().unwrap().answers[0]
        .hashes
        .iter()
        .flatten()
    {
        let mark = book.mark(answer);
        fields.extend([mark.points, mark.comment]);
    }
    assert_eq!(fields.len(), FIELDS);
    fields
}

fn fill(tab: &mut Tab, field: usize, text: &str) {
    match field {
        0 | 1 => send(
            tab,
            MarkingMsg::TaskPoints {
                task: field,
                typed: text.to_owned(),
            },
        ),
        2 => set_value(tab, text),
        3 | 5 => type_into(tab, MarkField::Points, &[field / 5], text),
        _ => type_into(tab, MarkField::Comment, &[field / 5], text),
    }
}

/// Actions after which every field has the text that it had.
fn do_nothing(tab: &mut Tab, random: &mut Random) {
    match random.below(16) {
        0..6 => {
            send(tab, MarkingMsg::GivePoints(None));
            give_points(tab);
        }
        6..9 => send(tab, MarkingMsg::Save),
        9..12 => send(tab, MarkingMsg::Open(None)),
        12..15 => send(tab, MarkingMsg::Scale(Some(0))),
        _ => tab.send(Msg::Grading(GradingMsg::Continue)),
    }
}

struct MarkingVisit {
    random: Random,
    /// The texts that the lecturer has seen and replaced.
    given_up: BTreeSet<String>,
    /// The texts of the other tab, if it says that the browser has refused them. A full storage takes a shorter text, and
    /// then refuses the *Undo*. This tab may lose such a text only by following the storage.
    refused_elsewhere: Vec<String>,
}

impl MarkingVisit {
    /// Takes the action back if it has lost a text, but only after some other action.
    fn attempt(&mut self, tab: &mut Tab, name: &str, action: impl FnOnce(&mut Tab)) {
        let before = fields(tab);
        action(tab);
        let after = fields(tab);
        let is_lost = |&field: &usize| {
            let text = &before[field];
            *text != after[field]
                && !self.given_up.contains(text)
                && !self.refused_elsewhere.contains(text)
        };
        let lost = Vec::from_iter((0..FIELDS).filter(is_lost));
        if lost.is_empty() {
            return;
        }

        do_nothing(tab, &mut self.random);
        assert!(
            tab.app.grading().marking.can_undo(),
            "{name}: {before:?} became {after:?}"
        );
        send(tab, MarkingMsg::Undo);

        let undone = fields(tab);
        for field in lost {
            assert_eq!(undone[field], before[field], "{name}");
        }
        self.given_up
            .extend(after.into_iter().filter(|text| !undone.contains(text)));
    }

    fn step(&mut self, tab: &mut Tab, colleague: &mut Tab, text: &str) {
        self.attempt(tab, text, |tab| send(tab, MarkingMsg::Refresh));
        self.refused_elsewhere.clear();

        // The other tab may have deleted the marks, and failed to store that it gives points again.
        if tab.app.grading().typed_points().is_none() {
            give_points(tab);
        }
        let mut expected = fields(tab);
        let field = self.random.below(FIELDS as u64) as usize;

        match self.random.below(10) {
            0 => tab.browser().state.set(StorageState::Full),
            1 => tab.browser().state.set(StorageState::Works),
            2 => {
                do_nothing(tab, &mut self.random);
                assert_eq!(fields(tab), expected, "{text}");
            }
            3 => {
                send(colleague, MarkingMsg::Delete);
                give_points(colleague);
                fill(colleague, field, text);
                send(colleague, MarkingMsg::Save);
                expected[field] = text.to_owned();
                self.attempt(tab, text, |tab| {
                    send(tab, MarkingMsg::Open(Some(download(colleague))));
                    assert_eq!(fields(tab), expected, "{text}");
                });
            }
            4 => self.attempt(tab, text, |tab| {
                send(tab, MarkingMsg::Delete);
                give_points(tab);
            }),
            5 if expected[4] != expected[6] => self.attempt(tab, text, |tab| {
                type_into(tab, MarkField::Comment, &[0, 1], FIRST_LETTER);
                type_into(tab, MarkField::Comment, &[0, 1], text);
            }),
            _ => {
                self.given_up
                    .insert(std::mem::replace(&mut expected[field], text.to_owned()));
                fill(tab, field, text);
                assert_eq!(fields(tab), expected, "{text}");
            }
        }
    }
}

#[test]
fn no_text_is_lost_without_a_note_and_a_way_back() {
    let mut colleague = lecturer(&Rc::default());
    for seed in 0..test_support::seeds(6) {
        let browser = Rc::default();
        let mut tabs = [lecturer(&browser), lecturer(&browser)];
        let mut visit = MarkingVisit {
            random: Random(seed),
            given_up: BTreeSet::from(["", PROPOSAL, FIRST_LETTER].map(str::to_owned)),
            refused_elsewhere: Vec::new(),
        };
        for step in 0..150 {
            let index = visit.random.below(2) as usize;
            let other = &tabs[1 - index];
            visit.refused_elsewhere = if other.app.grading().marking.is_kept {
                Vec::new()
            } else {
                fields(other)
            };

            let tab = &mut tabs[index];
            visit.step(tab, &mut colleague, &format!("seed {seed}, step {step}"));
        }
    }
}

#[test]
fn marks_of_two_tabs_survive_a_full_storage() {
    let browser: Rc<Browser> = Rc::default();
    let mut first = lecturer(&browser);
    browser.state.set(StorageState::Full);
    fill(&mut first, 3, "2");
    for id in ["other", "explain"] {
        first.send(Msg::Grading(GradingMsg::RemoveAssignment));
        first.drop_file("homework.toml", &homework().replace("explain", id));
        assert_eq!(first.app.grading().marking.book.homework, id);
    }

    browser.state.set(StorageState::Works);
    fill(&mut lecturer(&browser), 5, "3");
    fill(&mut first, 4, "Good.");
    assert_eq!(fields(&lecturer(&browser))[3..], ["2", "Good.", "3", ""]);
}
