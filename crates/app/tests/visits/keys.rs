//! Presses every key on every screen. `UPDATE_KEYS=1` rewrites `keys.txt`, which lists what each key means there.

use std::fmt::Write;
use std::rc::Rc;
use std::{env, fs};

use flotilla_app::grading::GradingMsg;
use flotilla_app::keys::{KEYS, KeyFocus, KeyPress};
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_app::storage::Preference;
use flotilla_app::what_if::WhatIfMsg;
use flotilla_app::{KeyMeaning, Msg};
use flotilla_course::{CHALLENGES, LessonSeries};
use flotilla_raft::Time;
use flotilla_simulator::scenario::Verb;

use crate::browser::{Tab, project_file};
use crate::presenting::lecture;

/// Defines the list and the match together, so that the compiler asks for a new screen in both.
macro_rules! screens {
    ($($name:ident $(($value:expr))? => $tab:expr,)*) => {
        const SCREENS: &[Screen] = &[$(Screen::$name $(($value))?),*];

        fn open(screen: Screen) -> Tab {
            let tab = match screen {
                $(Screen::$name { .. } => $tab,)*
            };
            assert_eq!(tab.app.screen(), screen);
            tab
        }
    };
}

screens! {
    Lab => at("lab"),
    WhatIf => comparison(),
    Contents => at("learn"),
    AllLessons => at("lessons"),
    Search => at("search/leader"),
    Challenges => at("challenges"),
    BeTheServer => at("be-the-server"),
    Recap(LessonSeries::Path) => at("lesson/recap"),
    Card => at("lesson/two-are-left/two-of-four"),
    Rules => at("rules"),
    Demonstration => at("rules/forget-vote/run"),
    Question => at("logs/1+2/1/1"),
    Exercise => at("practice/win-2-1"),
    Proof => at("proof/wins-1/logs/1+2/1/1"),
    YourRaft => at("your-raft"),
    Report => with_files("lab", &["traces/two_leaders.ndjson"]),
    Teach => at("teach"),
    Prepare => at("teach/prepare"),
    Present => lecture(),
    Slides => at("teach/how-raft-works/overwritten/uncommitted"),
    Handout => at("teach/how-raft-works/handout"),
    SlideChooser => at("teach/how-raft-works/choose"),
    Composer => at("teach/homework"),
    Grading => at("teach/grade"),
    Submission => submission(),
}

fn at(address: &str) -> Tab {
    Tab::open(&Rc::default(), address)
}

fn with_files(address: &str, files: &[&str]) -> Tab {
    let mut tab = at(address);
    for file in files {
        let name = file.rsplit('/').next().unwrap();
        tab.drop_file(name, &project_file(&format!("tests/data/{file}")));
    }
    tab
}

fn comparison() -> Tab {
    let mut tab = Tab::new();
    tab.make_run(1);
    tab.send(Msg::WhatIf(WhatIfMsg::Ask(None)));
    tab
}

fn submission() -> Tab {
    let files = ["homework/task.toml", "homework/handed-in/class.csv"];
    let mut tab = with_files("teach/grade", &files);
    tab.send(Msg::Grading(GradingMsg::WatchRow(0, None)));
    tab
}

fn all_keys() -> impl Iterator<Item = &'static str> {
    KEYS.iter().flat_map(|row| row.keys).map(|(name, _)| *name)
}

pub fn key(name: &str) -> KeyPress {
    KeyPress {
        key: name.rsplit('+').next().unwrap().to_owned(),
        has_control: name.contains("Ctrl+"),
        has_shift: name.contains("Shift+"),
        ..KeyPress::default()
    }
}

fn held(name: &str) -> KeyPress {
    KeyPress {
        is_held: true,
        ..key(name)
    }
}

pub fn press(tab: &mut Tab, key: &KeyPress) {
    if let KeyMeaning::Send(msg) = tab.app.interpret(key) {
        tab.send(*msg);
    }
}

/// `None` if the key does nothing in the app.
fn meaning(tab: &Tab, key: &KeyPress) -> Option<String> {
    let msg = match tab.app.interpret(key) {
        KeyMeaning::Native | KeyMeaning::Ignored => return None,
        KeyMeaning::Use(control) => return Some(format!("the page's {control:?}")),
        KeyMeaning::Send(msg) => msg,
    };
    Some(match *msg {
        Msg::Act(Act::Play | Act::Halt) => "Play or Halt".to_owned(),
        Msg::Act(Act::Find { back, .. }) => format!("Find, back: {back}"),
        Msg::Act(act) => format!("{act:?}"),
        Msg::Try(Verb::Crash(_)) => "Try to crash the leader".to_owned(),
        Msg::Try(verb) => format!("Try {verb:?}"),
        Msg::Turn { back } => format!("Turn, back: {back}"),
        Msg::Round(msg) => format!("{msg:?}"),
        Msg::Slide(_) => "another slide".to_owned(),
        Msg::Sheet(Some(sheet)) => format!("{sheet:?}"),
        Msg::Go(route) => format!("#{route}"),
        Msg::Escape => "Escape".to_owned(),
        _ => panic!("name the message of {key:?}"),
    })
}

/// Lists each meaning of the key, with the screens on which it has that meaning.
fn describe(name: &str, tabs: &[(String, Tab)], list: &mut String) {
    let mut meanings: Vec<(String, Vec<&str>)> = Vec::new();
    for (screen, tab) in tabs {
        let Some(mut words) = meaning(tab, &key(name)) else {
            continue;
        };
        if meaning(tab, &held(name)).is_some() {
            words.push_str(", also held");
        }
        match meanings.iter_mut().find(|(known, _)| *known == words) {
            Some((_, screens)) => screens.push(screen),
            None => meanings.push((words, vec![screen])),
        }
    }

    writeln!(list, "{name:?}").unwrap();
    for (words, screens) in meanings {
        writeln!(list, "  {words} | {}", screens.join(" ")).unwrap();
    }
}

#[test]
fn every_key_has_its_meaning_on_every_screen() {
    let named = |&screen: &Screen| (format!("{screen:?}"), open(screen));
    let mut tabs = Vec::from_iter(SCREENS.iter().map(named));
    let challenge = at(&format!("lesson/{}", CHALLENGES.id));
    tabs.push(("challenge".to_owned(), challenge));

    let mut list = String::new();
    for name in all_keys() {
        describe(name, &tabs, &mut list);
    }

    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/visits/keys.txt");
    if env::var_os("UPDATE_KEYS").is_some() {
        fs::write(path, &list).unwrap();
    }
    assert_eq!(list, fs::read_to_string(path).unwrap());
}

#[test]
fn only_search_and_escape_leave_a_screen() {
    for &screen in SCREENS {
        let mut tab = open(screen);
        for name in all_keys().filter(|name| !["/", "Escape"].contains(name)) {
            press(&mut tab, &key(name));
            tab.send(Msg::Tick(0.1));
            assert_eq!(tab.app.screen(), screen, "{name:?}");
        }
    }
}

#[test]
fn escape_takes_the_way_back() {
    for &screen in SCREENS {
        let expected = match screen {
            Screen::WhatIf => Screen::Lab,
            Screen::AllLessons | Screen::Challenges | Screen::BeTheServer | Screen::Recap(_) => {
                Screen::Contents
            }
            Screen::Demonstration => Screen::Rules,
            Screen::Proof => Screen::Question,
            Screen::Present => Screen::Prepare,
            Screen::Slides | Screen::Handout | Screen::SlideChooser => Screen::Teach,
            Screen::Submission => Screen::Grading,
            _ => screen,
        };

        let mut tab = open(screen);
        tab.send(Msg::Select(None));
        press(&mut tab, &key("Escape"));
        assert_eq!(tab.app.screen(), expected, "from {screen:?}");
    }
}

/// Presses the key, and returns the address and the time at which the run comes to stand.
fn arrive(tab: &mut Tab, key: KeyPress) -> (String, Time) {
    press(tab, &key);
    while tab.app.session().is_playing() {
        tab.send(Msg::Tick(0.1));
    }
    (tab.address().to_owned(), tab.app.session().time().now)
}

#[test]
fn arrows_and_remote_turn_once_for_each_press() {
    for screen in [
        Screen::Slides,
        Screen::Present,
        Screen::Demonstration,
        Screen::BeTheServer,
    ] {
        let mut tab = open(screen);
        // A question turns only after its answer.
        arrive(&mut tab, key("1"));
        if screen != Screen::BeTheServer {
            arrive(&mut tab, key("PageDown"));
        }
        let start = arrive(&mut tab, held("PageDown"));

        for (back, onward) in [("PageUp", "ArrowRight"), ("ArrowLeft", "PageDown")] {
            let earlier = arrive(&mut tab, key(back));
            assert_ne!(earlier, start, "{back} on {screen:?}");
            assert_eq!(arrive(&mut tab, held(onward)), earlier, "{screen:?}");
            assert_eq!(arrive(&mut tab, key(onward)), start, "{screen:?}");
            assert_eq!(arrive(&mut tab, held(back)), start, "{screen:?}");
        }
    }
}

#[test]
fn home_and_end_reach_the_first_and_the_last_slide() {
    let mut tab = open(Screen::Slides);
    press(&mut tab, &key("End"));
    let show = tab.app.slides().unwrap();
    assert_eq!(show.index + 1, show.slides.len());

    press(&mut tab, &key("Home"));
    assert_eq!(tab.app.slides().unwrap().index, 0);
}

/// The keys that the app takes from the browser, after `change` has described the focus.
fn taken_keys(tab: &Tab, change: fn(&mut KeyFocus)) -> Vec<&'static str> {
    let is_taken = |name: &&str| {
        let mut press = key(name);
        change(&mut press.focus);
        !matches!(tab.app.interpret(&press), KeyMeaning::Native)
    };
    all_keys().filter(is_taken).collect()
}

#[test]
fn focused_element_keeps_its_keys() {
    let tab = open(Screen::Present);
    assert!(taken_keys(&tab, |focus| focus.is_modal = true).is_empty());
    assert_eq!(
        taken_keys(&tab, |focus| focus.takes_text = true),
        ["PageUp", "PageDown"]
    );
    assert!(!taken_keys(&tab, |focus| focus.takes_space = true).contains(&" "));
    assert!(!taken_keys(&tab, |focus| focus.takes_arrows = true).contains(&"Home"));
    assert!(!taken_keys(&tab, |focus| focus.takes_escape = true).contains(&"Escape"));
}

#[test]
fn browser_scrolls_a_screen_without_a_run() {
    assert_eq!(
        taken_keys(&open(Screen::Teach), |_| ()),
        ["/", "?", "Escape"]
    );
}

#[test]
fn single_keys_can_be_switched_off() {
    let mut tab = open(Screen::Present);
    tab.send(Msg::Prefer(Preference::Shortcuts, "off".to_owned()));

    let mut taken = taken_keys(&tab, |_| ());
    taken.retain(|name| !name.starts_with("Ctrl+"));
    assert_eq!(taken, ["PageUp", "PageDown", "Escape"]);
}

#[test]
fn caps_lock_and_other_scripts_keep_the_shortcuts() {
    let tab = open(Screen::Lab);
    for (name, code, expected) in [
        ("S", "KeyS", Some("Step")),
        ("ы", "KeyS", Some("Step")),
        ("ю", "Period", Some("NextEvent")),
        ("Ctrl+Z", "KeyZ", Some("Undo")),
        ("Ctrl+я", "KeyZ", Some("Undo")),
        ("Ctrl+Shift+Z", "KeyZ", Some("Redo")),
        ("Ctrl+Shift+Я", "KeyZ", Some("Redo")),
        ("Shift+S", "KeyS", None),
        // A Latin keyboard has its letters in other places: German, Dvorak and Turkish.
        ("Ctrl+z", "KeyY", Some("Undo")),
        ("o", "KeyS", None),
        ("ç", "Period", None),
    ] {
        let press = KeyPress {
            code: code.to_owned(),
            ..key(name)
        };
        assert_eq!(meaning(&tab, &press).as_deref(), expected, "{name}");
    }
}

const BACK_AND_ONWARD: [(&str, &str); 5] = [
    ("b", "s"),
    (",", "."),
    ("p", "n"),
    ("Shift+ArrowLeft", "Shift+ArrowRight"),
    ("b", " "),
];

#[test]
fn keys_that_move_in_time_turn_one_caption() {
    for screen in [Screen::Slides, Screen::Demonstration] {
        let mut tab = open(screen);
        let first = arrive(&mut tab, held("PageDown"));
        let second = arrive(&mut tab, key("PageDown"));

        for (back, onward) in BACK_AND_ONWARD {
            assert_eq!(arrive(&mut tab, key(back)), first, "{back} on {screen:?}");
            assert_eq!(
                arrive(&mut tab, held(onward)),
                first,
                "{onward} on {screen:?}"
            );
            assert_eq!(
                arrive(&mut tab, key(onward)),
                second,
                "{onward} on {screen:?}"
            );
        }
    }
}

#[test]
fn keys_move_in_time_on_a_detour_from_a_slide() {
    for (back, onward) in BACK_AND_ONWARD {
        let mut tab = open(Screen::Slides);
        let address = tab.address().to_owned();
        tab.crash(3);
        tab.run_for(1_000);
        tab.act(Act::Halt);

        let [_, earlier, later] = [back, back, onward].map(|name| {
            press(&mut tab, &key(name));
            tab.wait();
            tab.app.session().moment()
        });
        assert!(earlier < later, "{back} and {onward}");
        assert_eq!(tab.address(), address);
    }
}
