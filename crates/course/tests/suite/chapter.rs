//! Checks each caption of a figure against its run, and the state that each address opens.
//! `crates/app/tests/visits/chapter.rs` presses the buttons.

use std::sync::Arc;

use flotilla_course::{CHAPTERS, FIGURES, Figure, FigureMoment};
use flotilla_simulator::scenario::lesson::{PicturePart, RuleSwitch};
use flotilla_simulator::scenario::{Expectation, FigureScript, Step, Verb, all_hold};
use flotilla_text::i18n::Lang;
use test_support::scenario;

/// The published addresses, with the votes and values that `pins` does not cover.
#[rustfmt::skip]
const ADDRESSES: &[(&str, &str)] = &[
    ("opening", "leader = 'S1', value.all = { x = '1', y = '2' }"),
    ("one-copy", "log = { S1 = [1, 1, 1, 1], followers = [1, 1, 1] }, ops.pending = 1"),
    ("stepped-down", "roles.S1 = 'follower', term.S1 = 2, leader = 'S3'"),
    ("first-crash", "log = { S1 = [1, 2], S2 = [1, 2], S3 = [1], S4 = [1], S5 = [1] }, roles.S1 = 'down'"),
    ("second-crash", "log = { S3 = [1], S4 = [1], S5 = [1, 3] }, roles = { S1 = 'down', S5 = 'down' }, voted_for = { S3 = 'S5', S4 = 'S5' }"),
    ("one-server", "log.S1 = [1, 1, 1]"),
    ("one-server", "value.S1 = { x = '3', y = '2' }"),
    ("one-order", "leader = 'S1'"),
    ("one-order", "log.all = [1, 1, 1], value.all = { x = '3', y = '2' }"),
    ("majority", "roles = { S4 = 'down', S5 = 'down' }, entry = { S4.4 = 0, S5.4 = 0 }"),
    ("majority", "value = { S1.y = '4', S2.y = '4', S3.y = '4' }"),
    ("candidate", "roles = { S1 = 'down', S2 = 'candidate' }, term.S2 = 2"),
    ("candidate", "term = { S3 = 1, S4 = 1, S5 = 1 }"),
    ("split-vote", "roles = { S2 = 'candidate', S5 = 'candidate' }, term = { S2 = 2, S5 = 2 }"),
    ("split-vote", "voted_for = { S3 = 'S2', S4 = 'S5' }"),
    ("two-leaders", "roles = { S1 = 'leader', S3 = 'leader' }, term = { S1 = 1, S3 = 2 }"),
    ("two-leaders", "log = { S1 = [1, 1], S2 = [1, 1], S3 = [1, 2], S4 = [1, 2], S5 = [1, 2] }"),
    ("two-leaders", "value = { S1.x = '1', S3.x = '3' }"),
    ("append", "log = { S1 = [1, 1], followers = [1] }, ops.pending = 1"),
    ("commit", "log = { S2 = [1, 1], S3 = [1, 1], S4 = [1], S5 = [1] }"),
    ("commit", "value.S1.y = '2', commit = { S1 = 2, S2 = 1, S3 = 1 }"),
    ("conflict", "log = { S1 = [1, 1, 1], S2 = [1, 1, 1], S3 = [1, 2, 2], S4 = [1, 2, 2], S5 = [1, 2, 2] }"),
    ("conflict", "roles.S1 = 'leader', leader = 'S4', term.S4 = 3"),
    ("repaired", "leader = 'S4', log.all = [1, 2, 2], value.all = { x = '3', y = '5' }"),
    ("repaired", "ops.ok = 3"),
    ("refused", "voted_for = { S2 = 'none', S3 = 'none', S4 = 'S5' }, term.followers = 2"),
    ("refused", "log = { S2 = [1, 1], S3 = [1, 1], S4 = [1], S5 = [1] }"),
    ("old-entry", "leader = 'S1', term.S1 = 4, log = { S1 = [1, 2], S2 = [1, 2], S3 = [1, 2], S4 = [1] }"),
    ("old-entry", "roles.S5 = 'down', log.S5 = [1, 3]"),
    ("overwritten", "leader = 'S5', term.S5 = 5, log = { S1 = [1, 2], followers = [1, 3] }, safe = true"),
    ("own-term", "log = { S1 = [1, 2, 4], S2 = [1, 2, 4], S3 = [1, 2, 4], S4 = [1], S5 = [1, 3] }"),
    ("own-term", "value.S1 = { x = '2', y = '4' }"),
    ("forgotten-vote", "roles = { S1 = 'leader', S3 = 'leader' }, term.all = 1"),
    ("snapshot", "snapshot.S1 = 3, value.S1 = { x = '3', y = '4' }"),
    ("snapshot", "log = { S2 = [1, 1, 1, 1], S3 = [] }, roles.S3 = 'down'"),
    ("no-op", "leader = 'S2', commit.S2 = 0, ops.pending = 1"),
    ("retry", "log.S2 = [1, 1, 2, 2, 2], violates = 'exactly-once'"),
    ("stale-leader", "roles = { S1 = 'leader', S2 = 'leader' }, linearizable = false"),
    ("follower-read", "leader = 'S1', value.S3.x = '1', linearizable = false"),
    ("lease", "leader = 'S2', ops = { ok = 3, pending = 1 }"),
    ("slow-clock", "leader = 'S2', linearizable = false"),
    ("install-snapshot", "snapshot = { S1 = 3, S3 = 0 }, roles.S3 = 'follower'"),
    ("learner", "members = ['S1', 'S2', 'S3', 'S4'], commit.S1 = 4"),
    ("two-majorities", "commit = { S1 = 4, S3 = 4 }, entry = { S1.4 = 2, S3.4 = 1 }"),
    ("joint-change", "entry = { S2.4 = 0, S3.4 = 0, S4.4 = 1, S5.4 = 1 }"),
    ("pre-vote", "leader = 'S1', term.all = 5"),
    ("check-quorum", "leader = 'S1', can_commit = false"),
];

pub fn course_file(name: &str) -> String {
    let path = format!("{}/../../course/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect(name)
}

pub fn file_of(figure: &Figure) -> Arc<FigureScript> {
    let text = course_file(&format!("figures/{}.toml", figure.id));
    if let Err(errors) = FigureScript::parse(&text) {
        panic!("{}.toml:{}", figure.id, errors[0]);
    }
    figure.read(&text).expect("its lesson has the id figure-ID")
}

fn steps(tables: &str) -> Vec<Step> {
    scenario(&format!("title = 't'\nstep = [{tables}]"))
        .steps
        .clone()
}

fn expectation(keys: &str) -> Expectation {
    let Verb::Expect(expectation) = &steps(&format!("{{ expect = {{ {keys} }} }}"))[0].verb else {
        unreachable!("the step is an expectation");
    };
    Expectation::clone(expectation)
}

#[test]
fn each_figure_has_its_address() {
    for figure in FIGURES {
        assert_eq!(
            FigureMoment::find(figure.id).expect(figure.id).figure,
            figure
        );
    }
}

#[test]
fn addresses_keep_their_states() {
    for &(name, keys) in ADDRESSES {
        let moment = FigureMoment::find(name).expect(name);
        let (run, _) = moment.open().expect(name);
        assert!(
            all_hold(&expectation(keys).items, run.world(), run.monitor()),
            "{name}: {keys}"
        );
    }
}

#[test]
fn captions_are_true_and_only_a_missing_rule_does_harm() {
    for figure in FIGURES {
        assert_eq!(file_of(figure).check(), [], "{}", figure.id);
    }
}

/// A reader who sees the timers would expect another server to time out.
#[test]
fn no_step_overrules_a_timer_in_sight() {
    for figure in FIGURES
        .iter()
        .map(file_of)
        .filter(|figure| !figure.runs.look.hidden.has(PicturePart::Timers))
    {
        let mut steps = figure.runs.scenario(RuleSwitch::With).steps.iter();
        let is_forced = |step: &Step| {
            matches!(step.verb, Verb::Timeout(_)) && step.at > figure.lesson.cards[0].at
        };
        assert!(!steps.any(is_forced), "{}", figure.id());
    }
}

#[test]
fn any_order_and_spelling_of_the_keys_is_read() {
    let text = course_file("figures/forgotten-vote.toml");
    let sorted = text.parse::<toml::Table>().expect("TOML").to_string();
    let switch_as_line = text
        .replace("{ mutant = \"forget-vote\" }", "\"mutant = 'forget-vote'\"")
        .replace("figure.harm", "# ");

    for other in [
        sorted,
        switch_as_line,
        text.replace("\n\n", "\n"),
        text.replace('\n', "\r\n\r\n"),
    ] {
        let figure = FigureScript::parse(&other).expect(&other);
        assert_eq!((figure.runs.sides().len(), figure.check()), (2, Vec::new()));
    }
}

#[test]
fn mistakes_in_a_figure_are_named() {
    let text = course_file("figures/forgotten-vote.toml");
    for (right, wrong, message) in [
        ("mutant =", "mutand =", "4:20: "),
        ("{ mutant = \"forget-vote\" }", "\"mutant = 'ñ'\"", "4:18: "),
        (
            "still = \"two-leaders",
            "still = \"one-leader",
            "no caption with this id",
        ),
        ("at = \"48ms", "at = \"4ms", "earlier than `votes`"),
        (
            "violates = \"election-safety\"",
            "term.S1 = 1",
            "with the rule: the harm happens too",
        ),
        (
            "violates = \"election-safety\"",
            "term.S1 = 9",
            "without the rule: ",
        ),
        (
            "voted_for.S2 = \"S3\"",
            "voted_for.S2 = \"S1\"",
            "without the rule: ",
        ),
    ] {
        let said = match FigureScript::parse(&text.replace(right, wrong)) {
            Ok(figure) => format!("{:?}", figure.check()),
            Err(errors) => errors[0].to_string(),
        };
        assert!(said.contains(message), "{wrong}: {said}");
    }
}

#[test]
fn each_switch_names_its_rule() {
    for figure in FIGURES
        .iter()
        .filter(|figure| file_of(figure).runs.sides().len() > 1)
    {
        assert!(
            file_of(figure)
                .lesson
                .title
                .get(Lang::English)
                .starts_with("With "),
            "{}",
            figure.id
        );
    }
}

#[test]
fn another_text_is_refused() {
    for text in ["", "<h1>Not found</h1>", &course_file("figures/lease.toml")] {
        assert!(FIGURES[0].read(text).is_err());
    }
}

#[test]
fn links_to_lessons_have_their_titles() {
    let chapters = String::from_iter(
        CHAPTERS
            .iter()
            .map(|chapter| course_file(&format!("{}.md", chapter.name))),
    );
    let lines = chapters.lines();
    let lists = lines.filter_map(|line| line.strip_prefix("**Practise:** "));
    for link in lists.flat_map(|list| list.split(" · ")) {
        let inside = link.trim_start_matches('[').trim_end_matches(".toml)");
        if inside.ends_with("](../examples/scenarios/race") {
            continue;
        }
        let (title, id) = inside.split_once("](lessons/").expect(link);
        let scenario = crate::course::lesson(id);
        let lesson = scenario.lesson.as_ref().expect("a lesson");
        assert_eq!(lesson.title.get(Lang::English), title);
    }
}

/// Lessons that go beyond their subject, each with the last section of the first chapter that it needs.
const NEEDS: [(&str, &str); 5] = [
    ("two-are-left", "When the old leader is still alive"),
    ("first-election", "Who may become the leader?"),
    ("only-the-leader-knew", "Who may become the leader?"),
    ("the-same-order", "What must be on disk"),
    ("the-power-is-back", "What must be on disk"),
];

#[test]
fn lessons_are_linked_after_what_they_need() {
    let text = course_file("how-raft-works.md");
    for (lesson, heading) in NEEDS {
        let section = text.find(&format!("## {heading}")).expect(heading);
        let link = text.find(&format!("/{lesson}.toml)")).expect(lesson);
        assert!(section < link, "{lesson}");
    }
}
