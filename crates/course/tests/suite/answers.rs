//! The short answers, and the search.

use std::collections::BTreeSet;

use flotilla_course::{AnswerTopic, Keywords, Query, SearchHit, SearchIndex};
use flotilla_text::i18n::Lang;

use crate::course::{file, ids, lesson, run_at};

fn topics() -> Vec<AnswerTopic> {
    AnswerTopic::parse_all(&file("answers")).expect("it is right")
}

fn keywords() -> Keywords {
    Keywords::parse(&file("keywords")).expect("it is right")
}

fn index(lang: Lang) -> SearchIndex {
    let lessons = ids().filter_map(|id| lesson(id).lesson.clone());
    SearchIndex::new(&topics(), lessons, &keywords(), lang)
}

fn best_answer(index: &SearchIndex, words: &str) -> String {
    let hits = index.find(words);
    let best = hits.iter().find_map(SearchHit::answer);
    best.map(|answer| answer.id.clone()).unwrap_or_default()
}

#[test]
fn each_answer_stands_alone_and_has_its_source_and_run() {
    let mut seen = BTreeSet::new();
    for answer in topics().iter().flat_map(|topic| &topic.answers) {
        let id = &answer.id;
        assert!(seen.insert(id.clone()), "{id} is there twice");
        let opening = answer.text.get(Lang::English).split([' ', ',', '.']).next();
        let fragments = [
            "Yes", "No", "Not", "Because", "Only", "So", "To", "It", "They",
        ];
        assert!(
            !fragments.map(Some).contains(&opening),
            "{id} makes no sense without its question"
        );
        assert!(
            answer.paper.is_some() || answer.dissertation.is_some(),
            "{id}"
        );
        if let Some(run) = &answer.run {
            run_at(&run.lesson, &run.card, run.moment);
        }
    }
}

#[test]
fn question_in_other_words_finds_its_answer() {
    let english = [
        (
            "If six nodes split 3-3, are there two leaders?",
            "even-split",
        ),
        ("How does Raft work?", "how-it-works"),
        (
            "Two nodes executed different operations at index 7",
            "guarantees",
        ),
        ("Split-Brain", "two-leaders"),
        (
            "Does PreVote prevent split votes?",
            "pre-vote-and-split-votes",
        ),
        ("What is a split vote?", "split-vote"),
        ("What is PreVote for?", "pre-vote"),
        ("ackedLength", "next-and-match"),
        ("Is this history linearizable", "linearizable-history"),
        ("difference between term and index", "log-entry"),
        (
            "difference between next index and match index",
            "next-and-match",
        ),
        ("figure 8", "figure-8"),
        ("byzan", "byzantine"),
        ("byzantien servers", "byzantine"),
        ("hearbeat", "heartbeat"),
        (
            "Sorry, I am probably confused, but could anyone tell me what Paxos actually is?",
            "paxos",
        ),
        ("zebra or walrus", ""),
        ("how long do I bake bread?", ""),
        ("?!", ""),
    ];
    for (code, words, id) in [
        ("en", "how to add a node", "add-server"),
        ("en", "what if the leader dies", "leader-crashes"),
        ("es", "por que un numero impar de nodos", "odd-size"),
        ("pt", "o que acontece se o disco ficar cheio?", "full-disk"),
        ("zh", "Raft怎么解决脑裂问题", "two-leaders"),
    ] {
        let index = index(Lang::from_code(code).expect("a language"));
        for (words, id) in english.into_iter().chain([(words, id)]) {
            assert_eq!(best_answer(&index, words), id, "{code}: {words}");
        }
    }
}

#[test]
fn question_about_signs_of_life_finds_the_heartbeats() {
    let index = index(Lang::English);
    for (words, id) in [
        (
            "How does a follower know that the leader is alive?",
            "leader-alive",
        ),
        (
            "how do nodes check if the master is still running",
            "leader-alive",
        ),
        (
            "How does the leader know that a follower is alive?",
            "leader-alive",
        ),
        (
            "How does a server know that it was removed?",
            "removed-server",
        ),
        (
            "Why ignore votes while a leader is alive?",
            "removed-server",
        ),
        ("How do followers learn about a commit?", "followers-learn"),
    ] {
        assert_eq!(best_answer(&index, words), id, "{words}");
    }
}

#[test]
fn search_tells_when_it_knows_only_some_of_the_words() {
    let index = index(Lang::English);
    assert!(index.fits_poorly("write a poem"));
    for words in ["how to add a node", "hearbeat", "byzan", "Split-Brain"] {
        assert!(!index.fits_poorly(words), "{words}");
    }
}

#[test]
fn search_finds_lessons_rules_and_terms() {
    let index = index(Lang::English);
    let name = |hit: &SearchHit| match hit {
        SearchHit::Answer(answer) => format!("answer {}", answer.id),
        SearchHit::Section(_, section) => format!("section {}", section.anchor),
        SearchHit::Lesson(lesson) => format!("lesson {}", lesson.id),
        SearchHit::Change(change) => format!("change {}", change.name()),
        SearchHit::Term(name, _) | SearchHit::Definition(name, _) => {
            format!("term {}", name.get(Lang::English))
        }
        SearchHit::Exam => "exam".to_owned(),
        SearchHit::Worksheet(worksheet) => worksheet.title.get(Lang::English).to_owned(),
    };
    for (words, expected) in [
        ("netsplit", "lesson two-leaders"),
        (
            "what if the term is raised by two",
            "change term-rises-by-two",
        ),
        ("LogRequest", "term AppendEntries"),
        ("exercise", "exam"),
        ("practice", "exam"),
        ("worksheets", "Elections and replication"),
        ("homework", "Partitions and lost writes"),
        ("cheat sheet", "section the-rules-on-one-page"),
        ("repairing a log", "section repairing-a-log"),
    ] {
        let found = Vec::from_iter(index.find(words).iter().take(3).map(name));
        assert!(
            found.iter().any(|name| name == expected),
            "{words}: {found:?}"
        );
    }
}

#[test]
fn question_for_a_term_leads_with_its_definition() {
    for (code, question) in [
        ("en", "What is a {} in Raft?"),
        ("es", "¿Qué es {}?"),
        ("pt", "O que é {}?"),
        ("zh", "什么是{}？"),
    ] {
        let lang = Lang::from_code(code).expect("a language");
        let index = index(lang);
        for (_, name, _) in flotilla_course::glossary::terms(lang) {
            let hits = index.find(&question.replace("{}", name));
            assert!(
                matches!(hits.first(), Some(SearchHit::Definition(found, _)) if found.get(lang) == name),
                "{code}: {name}"
            );
        }
        assert!(index.find("leader crashes")[0].answer().is_some());
    }
}

fn defined(index: &SearchIndex, words: &str) -> Vec<&'static str> {
    let hits = index.find(words).into_iter();
    let names = hits.map_while(|hit| match hit {
        SearchHit::Definition(name, _) => Some(name.get(Lang::English)),
        _ => None,
    });
    names.collect()
}

#[test]
fn comparison_of_terms_leads_with_their_definitions() {
    let index = index(Lang::English);
    let comparisons: [(_, &[_]); _] = [
        (
            "What is the difference between term and index?",
            &["term", "index"],
        ),
        (
            "How does a learner differ from a follower?",
            &["learner", "follower"],
        ),
        ("Is an epoch the same as an index?", &["term", "index"]),
        (
            "commit index vs. matchIndex",
            &["commitIndex", "matchIndex"],
        ),
        (
            "leader, follower or candidate",
            &["leader", "follower", "candidate"],
        ),
        ("node vs server", &["server"]),
        ("Are log entries the same?", &[]),
        ("leader lease", &[]),
        ("What if the leader crashes and a follower restarts?", &[]),
    ];
    for (words, names) in comparisons {
        assert_eq!(defined(&index, words), names, "{words}");
    }

    for (_, name, _) in flotilla_course::glossary::terms(Lang::English) {
        let words = format!("What is the difference between {name} and a term?");
        assert_eq!(defined(&index, &words)[0], name);
    }
}

#[test]
fn plurals_and_accents_change_no_result() {
    for (code, forms) in [
        ("es", ["configuración", "configuraciones", "configuracion"]),
        ("pt", ["configuração", "configurações", "configuracoes"]),
        ("pt", ["eleição", "eleições", "eleicao"]),
    ] {
        let index = index(Lang::from_code(code).expect("a language"));
        let found = forms.map(|form| best_answer(&index, form));
        assert!(
            found.iter().all(|id| !id.is_empty() && *id == found[0]),
            "{forms:?}: {found:?}"
        );
    }
}

#[test]
fn query_has_a_limit() {
    let index = index(Lang::English);
    let longest = format!("{:¿>1$}", "paxos", SearchIndex::QUERY_CHARS_MAX);
    assert_eq!(best_answer(&index, &longest), "paxos");
    assert_eq!(best_answer(&index, &(longest + "?")), "");
}

#[test]
fn keywords_belong_to_lessons() {
    for (id, words) in &keywords().lessons {
        assert!(lesson(id).lesson.is_some(), "{id}");
        let subject = words.get(Lang::English).split(',').next();
        assert!(subject.and_then(Query::new).is_some(), "{id}");
    }
}
