//! A lecturer puts homework together, students do it, and the lecturer grades it.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::{ComposerMsg, HomeworkUse};
use flotilla_app::exam::ExamMsg;
use flotilla_app::grading::GradingMsg;
use flotilla_app::learn::{CardMsg, Choice, LearnMsg};
use flotilla_app::note::Note;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_course::draft::{DraftItem, HomeworkDraft, ItemField};
use flotilla_course::{LessonSeries, check, reply, right_answers, students_copy};
use flotilla_exam::{Exercise, ExerciseId, Kind, Marks};
use flotilla_grading::{ItemChange, Problem};
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::lesson::{Answer, Task};
use flotilla_simulator::scenario::{Verb, parse, write};
use flotilla_text::i18n::Lang;
use flotilla_timeline::Timeline;
use flotilla_timeline::share::{decode, encode};

use crate::browser::{Browser, Tab, node, project_file};
use crate::homework::{hand_in, identify, pause, press};

/// Its cluster differs from that of every other item.
const OWN_TASK: &str = r#"[[lesson.card]]
id = "pause"
points = 2
at = "1s"
ask = "Pause S3."
goal = { roles = { S3 = "paused" } }
hint = ["A secret."]
why = "A secret."
solution = [{ pause = "S3" }]
[lesson.card.scenario]
nodes = 3
seed = 9
"#;

fn compose(tab: &mut Tab, msg: ComposerMsg) {
    tab.send(Msg::Composer(msg));
}

fn ids(tab: &Tab) -> Vec<String> {
    let items = tab.app.composer().draft.items.iter();
    items.map(|item| item.id().to_owned()).collect()
}

/// A task of the lecturer's own, a question and a task of the course, and three exercises.
fn lecturer() -> Tab {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut tab, ComposerMsg::AddOwnTask);
    compose(&mut tab, ComposerMsg::Edit(Some(0)));
    compose(&mut tab, ComposerMsg::Type(OWN_TASK.into()));
    compose(&mut tab, ComposerMsg::Edit(None));
    for (id, is_task) in [("two-leaders", false), ("longest-log", true)] {
        let lesson = tab.app.learn().library.lesson(id).unwrap();
        let mut cards = lesson.cards.iter();
        let place =
            cards.position(|it| it.task.asks() && matches!(it.task, Task::Do { .. }) == is_task);
        compose(&mut tab, ComposerMsg::AddCard(id, place.unwrap()));
    }
    compose(&mut tab, ComposerMsg::AddExercises);
    assert_eq!(tab.app.composer().mistakes, []);
    tab
}

fn go_to(tab: &mut Tab, place: usize) {
    tab.send(Msg::Learn(LearnMsg::GoTo(place)));
}

fn exercise(tab: &Tab) -> Exercise {
    tab.app
        .learn()
        .homework
        .exercise
        .as_ref()
        .unwrap()
        .exercise
        .clone()
}

/// Answers the three exercises with the solutions of these, or else of the student's own. Returns the student's own.
fn do_exercises(tab: &mut Tab, name: &str, copied: Option<&[Exercise]>) -> Vec<Exercise> {
    go_to(tab, 3);
    assert!(
        tab.app.learn().homework.exercise.is_none(),
        "the name comes first"
    );
    press(tab, CardMsg::GiveName(name.into()));
    let answer = |place| {
        go_to(tab, 3 + place);
        let own = exercise(tab);
        let Marks::Servers(winners) = copied.map_or(&own, |all| &all[place]).solution() else {
            panic!("the first kind asks for servers");
        };
        for id in winners.iter() {
            tab.send(Msg::Exam(ExamMsg::MarkServer(id)));
        }
        tab.send(Msg::Exam(ExamMsg::Check));
        own
    };
    (0..3).map(answer).collect()
}

#[test]
fn class_gets_the_grades_that_it_saw() {
    let mut lecturer = lecturer();
    lecturer.send(Msg::UseHomework(HomeworkUse::CopyLink));
    let link = lecturer.clipboard.clone();
    let copy = write(&decode(&link).unwrap().branches[0]);
    for help in ["secret", "hint =", "solution", "why =", "feedback"] {
        assert!(!copy.contains(help), "{help} in {copy}");
    }
    let student = || Tab::open(&Rc::default(), &link);

    // Ana solves the first task, answers rightly, and corrects a typo in her name.
    let mut ana = student();
    pause(&mut ana, &[3]);
    go_to(&mut ana, 1);
    ana.act(Act::Play);
    assert!(
        !ana.app.session().is_playing(),
        "the run would tell the answer"
    );
    let card = ana.app.learn().reading.clone().unwrap();
    let (_, right) = right_answers(&card.written, 1).remove(0);
    let is_right = |it: &Answer| card.say(&it.text, Lang::English) == right;
    let right = card.answers().iter().position(is_right).unwrap();
    press(&mut ana, CardMsg::Answer(Choice::Answer(right)));
    let of_ana = do_exercises(&mut ana, "Ana Pnea", None);
    assert_eq!(hand_in(&mut ana, "Ana Peña"), 5);

    // Bo gives up on the task. His first answer counts after a reload, and Ana's answers do not fit his exercises.
    let mut bo = student();
    pause(&mut bo, &[1]);
    press(&mut bo, CardMsg::GoOn);
    press(&mut bo, CardMsg::Answer(Choice::Answer((right + 1) % 2)));
    bo.reload();
    go_to(&mut bo, 1);
    press(&mut bo, CardMsg::Answer(Choice::Answer(right)));
    let of_bo = do_exercises(&mut bo, "Bo", Some(&of_ana));
    let pairs = of_ana.iter().zip(&of_bo);
    let lucky = pairs
        .filter(|(one, other)| one.solution() == other.solution())
        .count();
    assert!(lucky < 3);
    assert_eq!(hand_in(&mut bo, "Bo"), lucky);

    // Cy gives Bo's name to get his exercises.
    let mut cy = student();
    assert_eq!(do_exercises(&mut cy, "bo", None), of_bo);
    assert_eq!(hand_in(&mut cy, "Cy"), 3);

    lecturer.send(Msg::UseHomework(HomeworkUse::Grade));
    let links = [&ana, &bo, &cy].map(|tab| format!("https://example.org/#{}\n", tab.clipboard));
    lecturer.send(Msg::Grading(GradingMsg::Paste(links.concat())));
    let grading = lecturer.app.grading();
    let grades = grading.grades.clone().unwrap();
    let table = grading.scheme().unwrap().export(&grades, "").csv(b',');
    let rows = Vec::from_iter(table.lines().skip(1));
    assert!(rows[0].starts_with("Ana Peña,5,6,met at"), "{table}");
    assert_eq!(grades.rows[0].problems().count(), 0);
    assert!(
        rows[1].starts_with(&format!("Bo,{lucky},{lucky},not reached,wrong (answer")),
        "{table}"
    );
    assert!(rows[1].contains("),not tried,"), "{table}");
    assert!(
        rows[2].starts_with("Cy,,,not tried,not answered,"),
        "{table}"
    );
    assert!(rows[2].contains("the same as those of Bo"), "{table}");

    // Each row can be watched, and its link has the same result.
    for (place, row) in grades.rows.iter().enumerate() {
        lecturer.send(Msg::Grading(GradingMsg::WatchRow(place, Some(2))));
        assert_eq!(lecturer.app.screen(), Screen::Submission);
        let other = Tab::open(
            &Rc::default(),
            &encode(&row.shown_run(None).unwrap()).unwrap(),
        );
        let verdict = other.app.grading().watched.verdict.as_ref().unwrap();
        assert_eq!(verdict.work.met(), row.met());
    }

    // A link for each answer gains nothing.
    let mut second = decode(&bo.clipboard).unwrap();
    second.replies[1].1 = reply::of_choice(card.answers(), right);
    let both = format!("Bo #{} #{}", encode(&second).unwrap(), bo.clipboard);
    lecturer.follow("teach/grade");
    lecturer.send(Msg::Grading(GradingMsg::RemoveInput(0)));
    lecturer.send(Msg::Grading(GradingMsg::Paste(both)));
    assert_eq!(
        lecturer.app.grading().grades.as_ref().unwrap().rows[0].met(),
        lucky
    );
}

#[test]
fn draft_survives_trying_undoing_saving_and_reloading() {
    let mut tab = lecturer();
    let before = tab.app.composer().draft.clone();
    tab.send(Msg::UseHomework(HomeworkUse::Try));
    pause(&mut tab, &[3]);
    tab.send(Msg::Escape);
    assert_eq!(
        (tab.app.screen(), &tab.app.composer().draft),
        (Screen::Composer, &before)
    );

    for typed in ["2", "2,", "2,5"] {
        compose(
            &mut tab,
            ComposerMsg::Change(3, ItemField::Points, typed.into()),
        );
    }
    let mut moved = ids(&tab);
    moved.swap(3, 4);
    compose(&mut tab, ComposerMsg::MoveUp(4));
    compose(
        &mut tab,
        ComposerMsg::Change(1, ItemField::Ask, "Who is {the boss}?".into()),
    );
    tab.send(Msg::UseHomework(HomeworkUse::Save));
    assert_eq!(
        (tab.downloads.len(), tab.app.composer().mistakes[0].item),
        (0, Some(1))
    );
    compose(&mut tab, ComposerMsg::Undo);
    tab.reload();
    assert_eq!(ids(&tab), moved);
    tab.send(Msg::UseHomework(HomeworkUse::Save));
    let file = String::from_utf8(tab.downloads.remove(0).1).unwrap();
    let saved = parse(&file).unwrap().lesson.unwrap();
    assert_eq!(saved.points().unwrap()[4].to_string(), "2.5");

    let mut other = Tab::open(&Rc::default(), "teach/homework");
    other.drop_file("homework.toml", &file);
    let reopened = parse(&other.app.composer().draft.write()).unwrap();
    assert_eq!(reopened.lesson.unwrap(), saved);
}

#[test]
fn opened_file_keeps_its_comments() {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut tab, ComposerMsg::AddExercises);
    let plain = tab.app.composer().draft.write();
    let (before, last) = plain.rsplit_once("\npoints").unwrap();
    let file = format!("# Week 3\n{before}\n# Too few?\npoints{last}");

    let mut other = Tab::open(&Rc::default(), "teach/homework");
    other.drop_file("homework.toml", &file);
    let items = &other.app.composer().draft.items;
    assert!(items[0].text().contains("# Week 3"));
    assert!(items.last().unwrap().text().contains("# Too few?\npoints"));
    assert!(other.app.composer().mistakes.is_empty());
}

#[test]
fn form_refuses_points_that_it_would_misread() {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut tab, ComposerMsg::AddExercises);
    for (typed, mistaken) in [
        ("1,000", Some(1)),
        ("0.001", Some(1)),
        ("two", Some(1)),
        ("1,5", None),
    ] {
        compose(
            &mut tab,
            ComposerMsg::Change(1, ItemField::Points, typed.into()),
        );
        let mistake = tab.app.composer().mistakes.first();
        assert_eq!(
            mistake.map(|mistake| mistake.item.unwrap()),
            mistaken,
            "{typed}"
        );
    }
}

#[test]
fn ticks_wait_until_they_are_submitted() {
    let mut lecturer = lecturer();
    lecturer.send(Msg::UseHomework(HomeworkUse::CopyLink));
    let mut tab = Tab::open(&Rc::default(), &lecturer.clipboard);
    go_to(&mut tab, 3);
    press(&mut tab, CardMsg::GiveName("Ana".into()));
    tab.send(Msg::Exam(ExamMsg::MarkServer(node(2))));
    press(&mut tab, CardMsg::GoOn);
    assert_eq!(tab.app.note(), Some(&Note::Unsubmitted(4)));

    let unsubmitted = |tab: &mut Tab| {
        press(tab, CardMsg::ShowWork);
        tab.app
            .learn()
            .homework
            .summary
            .as_ref()
            .unwrap()
            .unsubmitted
            .clone()
    };
    tab.reload();
    assert_eq!(unsubmitted(&mut tab), ids(&lecturer)[3..4]);
    go_to(&mut tab, 3);
    let attempt = tab.app.learn().homework.exercise.as_ref().unwrap();
    assert_eq!(attempt.servers, node(2).into());

    tab.send(Msg::Exam(ExamMsg::Check));
    go_to(&mut tab, 4);
    assert_eq!((unsubmitted(&mut tab).len(), tab.app.note()), (0, None));
}

#[test]
fn form_asks_for_the_points_of_an_item_that_counts() {
    let mut tab = lecturer();
    let places = |tab: &Tab| {
        Vec::from_iter(
            tab.app
                .composer()
                .mistakes
                .iter()
                .map(|mistake| mistake.item),
        )
    };

    // A question without points is practice.
    for place in [1, 4] {
        compose(
            &mut tab,
            ComposerMsg::Change(place, ItemField::Points, String::new()),
        );
    }
    tab.send(Msg::UseHomework(HomeworkUse::Grade));
    assert_eq!(
        (places(&tab), tab.app.screen()),
        (vec![Some(4)], Screen::Composer)
    );

    let file = tab.app.composer().draft.write();
    let mut other = Tab::open(&Rc::default(), "teach/homework");
    other.drop_file("homework.toml", &file);
    assert_eq!(places(&other), [Some(4)]);
}

#[test]
fn another_goal_keeps_what_the_lecturer_typed_and_ticked() {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut tab, ComposerMsg::AddOwnTask);
    let item = |tab: &Tab| tab.app.composer().draft.items[0].clone();
    let choose = |tab: &mut Tab, words: &str| {
        let goals = item(tab).rubric().unwrap().listed_goals(Lang::English);
        let goal = goals.into_iter().find(|goal| goal.ask.contains(words));
        compose(tab, ComposerMsg::SetGoal(0, goal.unwrap()));
        item(tab)
            .rubric()
            .unwrap()
            .allowed_verbs()
            .allows("request")
    };

    assert!(choose(&mut tab, "x=42"));
    assert!(item(&tab).text().contains("Get x=42"));
    compose(
        &mut tab,
        ComposerMsg::Change(0, ItemField::Ask, "My words.".into()),
    );
    assert!(!choose(&mut tab, "without a leader"));

    compose(&mut tab, ComposerMsg::Allow(0, "request", true));
    assert!(choose(&mut tab, "x=42") && choose(&mut tab, "without a leader"));
    assert!(item(&tab).text().contains("ask = \"My words.\""));
}

#[test]
fn mistake_names_its_item_and_line() {
    let mut draft = HomeworkDraft {
        id: "a".into(),
        title: "A".into(),
        items: Vec::new(),
    };
    let example = include_str!("../../../../examples/homework.toml").replace('\r', "");
    let task = DraftItem::new(&example[example.find("[[lesson.card]]\n").unwrap()..]);
    draft.add(&task, 1);
    draft.add(&task, 2);
    assert!(draft.finish(Lang::English).is_ok());
    for (from, to, line, message) in [
        ("points = 2", "points = -2", 3, "expected points"),
        ("S3 = \"paused\"", "S4 = \"paused\"", 6, "S4"),
        (
            "roles = { S3 = \"paused\" }",
            "leader = \"some\"",
            1,
            "already reached",
        ),
        ("seed = 9", "[raft]", 1, "Begin the header"),
        (
            "[lesson.card.scenario]\nnodes = 3\nseed = 9",
            "",
            1,
            "its own `scenario`",
        ),
    ] {
        let mut draft = draft.clone();
        draft.add(&DraftItem::new(&OWN_TASK.replace(from, to)), 1);
        let mistake = draft.finish(Lang::English).unwrap_err().remove(0);
        assert_eq!(
            (mistake.item, mistake.error.line),
            (Some(2), line),
            "{mistake:?}"
        );
        assert!(mistake.error.message.contains(message), "{mistake:?}");
        assert!(!mistake.error.message.contains("seed 1"), "{mistake:?}");
    }
}

#[test]
fn questions_and_tasks_of_the_course_work_alone() {
    for listed in LessonSeries::Path.lessons().into_iter().step_by(2) {
        let lesson = parse(&project_file(&format!("course/lessons/{}.toml", listed.id))).unwrap();
        let mut draft = HomeworkDraft {
            id: "a".into(),
            title: "A".into(),
            items: Vec::new(),
        };
        let cards = &lesson.lesson.as_ref().unwrap().cards;
        for place in (0..cards.len()).rev().filter(|&it| cards[it].task.asks()) {
            draft.add(
                &DraftItem::of_lesson(&lesson, place, true, Lang::English).unwrap(),
                place as u32,
            );
        }
        let homework = draft.read(Lang::English).unwrap();
        assert_eq!(check(&homework, 1..=1), [], "{}", listed.id);
        let mut right = right_answers(&students_copy(&homework).unwrap(), 1);
        right.reverse();
        for (id, _) in &mut right {
            id.truncate(id.rfind('-').unwrap());
        }
        assert_eq!(
            right,
            right_answers(&lesson, lesson.lesson_seed()),
            "{}",
            listed.id
        );
    }
}

#[test]
fn reply_gives_the_same_marks_only_to_its_exercise() {
    for (kind, seed) in Kind::ALL
        .into_iter()
        .flat_map(|kind| [(kind, 1), (kind, 2), (kind, 3)])
    {
        let id = ExerciseId {
            kind,
            level: 1,
            seed,
        };
        let marks = Exercise::new(id).solution();
        let text = reply::of_marks(id, &marks);
        assert_eq!(reply::marks(id, &text), Some(marks));
        assert_eq!(reply::marks(ExerciseId { level: 2, ..id }, &text), None);
    }
}

pub fn students_link(lecturer: &mut Tab) -> String {
    lecturer.send(Msg::UseHomework(HomeworkUse::CopyLink));
    assert_eq!(lecturer.app.composer().mistakes, []);
    lecturer.clipboard.clone()
}

/// For each link, the number of met items and the problems.
pub fn grade(lecturer: &mut Tab, links: &[&str]) -> Vec<(usize, Vec<Problem>)> {
    lecturer.send(Msg::UseHomework(HomeworkUse::Grade));
    lecturer.send(Msg::Grading(GradingMsg::RemoveInput(0)));
    let links = links.iter().map(|link| format!("#{link}\n"));
    lecturer.send(Msg::Grading(GradingMsg::Paste(links.collect())));
    let grades = lecturer.app.grading().grades.clone().unwrap();
    lecturer.follow("teach/homework");
    let rows = grades.rows.iter();
    rows.map(|row| (row.met(), row.problems().cloned().collect()))
        .collect()
}

fn changed(number: usize, card: &str, change: ItemChange) -> Problem {
    let card = card.into();
    Problem::ChangedItem {
        number,
        card,
        change,
    }
}

pub fn choose_goal(tab: &mut Tab, ask: &str) {
    let rubric = tab.app.composer().draft.items[0].rubric().unwrap();
    let mut goals = rubric.listed_goals(Lang::English).into_iter();
    let goal = goals.find(|goal| goal.ask == ask).unwrap();
    compose(tab, ComposerMsg::SetGoal(0, goal));
}

#[test]
fn own_task_needs_no_toml_and_a_later_change_is_flagged() {
    let mut lecturer = Tab::new();
    lecturer.make_run(3);
    lecturer.run_for(1_000);
    let (now, leader) = lecturer.app.session().timeline(|timeline| {
        let world = timeline.run().world();
        (world.now(), world.leader().unwrap())
    });
    let [wanted, other] = [2, 3, 4]
        .map(node)
        .into_iter()
        .filter(|&id| id != leader)
        .take(2)
        .collect::<Vec<_>>()[..]
    else {
        unreachable!("only one of them is the leader");
    };
    lecturer.follow("teach/homework");
    compose(&mut lecturer, ComposerMsg::AddOwnTask);
    choose_goal(&mut lecturer, &format!("Make {leader} the leader."));
    assert!(
        lecturer.app.composer().mistakes[0]
            .error
            .message
            .contains("already reached")
    );
    choose_goal(&mut lecturer, &format!("Make {wanted} the leader."));
    for verb in [
        "unplug",
        "restart",
        "isolate",
        "partition",
        "heal",
        "timeout",
    ] {
        compose(&mut lecturer, ComposerMsg::Allow(0, verb, false));
    }
    assert!(
        lecturer.app.composer().refusal.is_some(),
        "one action stays"
    );

    let work = |lecturer: &mut Tab, name: &str, server| {
        let mut student = Tab::open(&Rc::default(), &students_link(lecturer));
        let card = student.app.learn().shown_card().unwrap();
        assert_eq!(card.run.at.at, now);
        assert!(!card.run.may.allows("unplug"));
        let is_down =
            |timeline: &Timeline| !timeline.run().world().server(node(1)).unwrap().is_up();
        assert!(
            student.app.session().timeline(is_down),
            "the lab's steps come along"
        );
        student.act(Act::Do(Verb::Timeout(NodeId::into(server))));
        student.run_for(500);
        assert_eq!(hand_in(&mut student, name), 1);
        student.clipboard
    };
    let ana = work(&mut lecturer, "Ana", wanted);
    assert_eq!(grade(&mut lecturer, &[&ana]), [(1, vec![])]);

    // Other words leave the goal as it is, and both are in sight.
    compose(
        &mut lecturer,
        ComposerMsg::Change(0, ItemField::Ask, "Crash all.".into()),
    );
    let goal = lecturer.app.composer().draft.items[0]
        .rubric()
        .unwrap()
        .goal(Lang::English);
    assert_eq!(
        goal.unwrap(),
        format!("{wanted} is the leader of the latest term")
    );
    let id = ids(&lecturer).remove(0);
    let texts = ItemChange::Texts(format!("Make {wanted} the leader."));
    assert_eq!(
        grade(&mut lecturer, &[&ana]),
        [(1, vec![changed(1, &id, texts)])]
    );

    choose_goal(&mut lecturer, &format!("Make {other} the leader."));
    let bo = work(&mut lecturer, "Bo", other);
    let flag = changed(1, &id, ItemChange::Goal);
    assert_eq!(
        grade(&mut lecturer, &[&ana, &bo]),
        [(0, vec![flag]), (1, vec![])]
    );
}

#[test]
fn swapped_answers_are_flagged_also_after_the_new_link() {
    let mut lecturer = lecturer();
    let item = lecturer.app.composer().draft.items[1].clone();
    let answers = item.rubric().unwrap().answers(Lang::English);
    let right = answers.iter().position(|answer| answer.is_right).unwrap();
    let mut ana = Tab::open(&Rc::default(), &students_link(&mut lecturer));
    go_to(&mut ana, 1);
    press(&mut ana, CardMsg::Answer(Choice::Answer(right)));
    assert_eq!(hand_in(&mut ana, "Ana"), 1);
    let first = ana.clipboard.clone();
    compose(
        &mut lecturer,
        ComposerMsg::Change(1, ItemField::Points, "3".into()),
    );
    compose(&mut lecturer, ComposerMsg::MoveUp(3));
    assert_eq!(grade(&mut lecturer, &[&first]), [(1, vec![])]);

    let wrong = (right + 1) % 2;
    let fields = item.fields(Lang::English);
    for (from, to) in [(right, wrong), (wrong, right)] {
        let (_, text) = fields
            .iter()
            .find(|(field, _)| *field == ItemField::Answer(from))
            .unwrap();
        compose(
            &mut lecturer,
            ComposerMsg::Change(1, ItemField::Answer(to), text.clone()),
        );
    }
    ana.visit(&students_link(&mut lecturer));
    identify(&mut ana, Some("Ana"));
    hand_in(&mut ana, "Ana");
    for (link, change) in [
        (&first, ItemChange::Key),
        (&ana.clipboard, ItemChange::AfterAnswer),
    ] {
        assert_eq!(
            grade(&mut lecturer, &[link]),
            [(0, vec![changed(2, item.id(), change)])]
        );
    }
}

#[test]
fn student_answers_again_if_their_answer_is_removed() {
    let homework = |answers: &[&str]| {
        format!(
            "title = 'T'\n[lesson]\nid = 'l'\n[[lesson.card]]\nid = 'q'\npoints = 1\nat = '1s'\nask = 'What happens?'\nanswer = [{}]",
            answers.join(", ")
        )
    };
    let crash = "{ text = 'S1 crashes.', holds = { roles = { S1 = 'down' }, within = '1s' } }";
    let pause = "{ text = 'S1 pauses.', holds = { roles = { S1 = 'paused' }, within = '1s' } }";
    let right = "{ text = 'Nothing.' }";

    let mut ana = Tab::new();
    ana.drop_file("quiz.toml", &homework(&[crash, pause, right]));
    press(&mut ana, CardMsg::Answer(Choice::Answer(1)));
    assert_eq!(hand_in(&mut ana, "Ana"), 0);

    // The right answer now stands where hers stood.
    ana.drop_file("quiz.toml", &homework(&[crash, right]));
    identify(&mut ana, Some("Ana"));
    assert_eq!(hand_in(&mut ana, "Ana"), 0);
    assert!(ana.app.hides_lesson_text());

    press(&mut ana, CardMsg::Answer(Choice::Answer(1)));
    assert_eq!(hand_in(&mut ana, "Ana"), 1);
}

#[test]
fn link_notes_a_restart_and_exercises_for_another_name() {
    let mut lecturer = lecturer();
    let link = students_link(&mut lecturer);
    let mut ana = Tab::open(&Rc::default(), &link);
    let mut links = Vec::new();
    for first_name in ["Ana", "Ana", "Zoe"] {
        go_to(&mut ana, 1);
        if first_name == "Ana" {
            press(&mut ana, CardMsg::Answer(Choice::Answer(0)));
        }
        do_exercises(&mut ana, first_name, None);
        hand_in(&mut ana, "Ana");
        links.push(ana.clipboard.clone());
        ana.visit(&link);
        identify(&mut ana, None);
    }
    let problems = links
        .iter()
        .map(|link| grade(&mut lecturer, &[link]).remove(0).1);
    assert_eq!(
        Vec::from_iter(problems),
        [
            vec![],
            vec![Problem::AnsweredBefore(vec![2, 4, 5, 6])],
            vec![Problem::OtherExercises("Zoe".into())]
        ]
    );
}

#[test]
fn students_see_the_answers_in_different_orders() {
    let link = students_link(&mut lecturer());
    let order = |date| {
        let browser = Rc::new(Browser::default());
        browser.date.set(date);
        let mut student = Tab::open(&browser, &link);
        go_to(&mut student, 1);
        student.app.learn().shown_card().unwrap().order()
    };
    assert_ne!(order(1_000), order(1_001));
}

#[test]
fn second_tab_and_new_homework_lose_nothing() {
    let mut one = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut one, ComposerMsg::AddExercises);
    let mut other = Tab::open(one.browser(), "teach/homework");
    compose(&mut one, ComposerMsg::AddOwnTask);
    let added = ids(&one);
    compose(&mut one, ComposerMsg::Remove(0));
    // The other tab still shows the first three items.
    compose(
        &mut other,
        ComposerMsg::Change(1, ItemField::Points, "7".into()),
    );
    compose(&mut one, ComposerMsg::Refresh);
    assert_eq!(ids(&one), added[1..]);
    let whole = one.app.composer().draft.clone();
    assert_eq!(whole.items[0].fields(Lang::English)[0].1, "7");

    compose(&mut one, ComposerMsg::StartAnew);
    compose(&mut one, ComposerMsg::AddExercises);
    compose(&mut other, ComposerMsg::Remove(0));
    assert_eq!(ids(&other), ids(&one));
    assert_eq!(ids(&other).len(), 3);
    one.reload();
    compose(&mut one, ComposerMsg::Reopen(0));
    assert_eq!(one.app.composer().draft, whole);
    assert_eq!(
        one.app.composer().shelf,
        [other.app.composer().draft.clone()]
    );
}

#[test]
fn search_finds_cards_and_previews_their_key() {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut tab, ComposerMsg::Search("split brain".into()));
    let offers = tab
        .app
        .composer()
        .offers(&tab.app.learn().library, Lang::English);
    let offer = offers
        .iter()
        .find(|offer| offer.id == "two-leaders")
        .unwrap();
    compose(&mut tab, ComposerMsg::Preview(offer.id, offer.places[1]));
    let preview = tab.app.composer().preview.as_ref().unwrap();
    let answers = preview.item.rubric().unwrap().answers(Lang::English);
    let right = answers.iter().find(|answer| answer.is_right).unwrap();
    assert_eq!(right.condition, "It stands for this outcome: S3: x = 2.");
    assert!(ids(&tab).is_empty());
}

#[test]
fn editor_keeps_a_keystroke_after_another_tab_has_changed_its_item() {
    let mut first = Tab::open(&Rc::default(), "teach/homework");
    compose(&mut first, ComposerMsg::AddExperiment);
    compose(&mut first, ComposerMsg::Edit(Some(0)));
    let mut second = Tab::open(first.browser(), "teach/homework");

    // In the second round, the item has a mistake, and therefore no id by which to find it.
    for typed in ["ask = ", "ask = 'W"] {
        compose(&mut second, ComposerMsg::Edit(Some(0)));
        let edited = format!("{} ", second.app.composer().draft.items[0].text());
        compose(&mut second, ComposerMsg::Type(edited));
        compose(&mut first, ComposerMsg::Type(typed.into()));
        assert_eq!(first.app.composer().draft.items[0].text(), typed);
        compose(&mut second, ComposerMsg::Refresh);
    }
}
