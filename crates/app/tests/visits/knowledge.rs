//! *See what S1 knows*: a student looks at the cluster with the eyes of one server.

use flotilla_app::Msg;
use flotilla_app::effect::WhyButton;
use flotilla_app::screen::Place;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{Knowledge, RoleView, SceneServer};
use flotilla_app::session::{AskedQuestion, WhyAct};
use flotilla_raft::{LogIndex, NodeId, NodeSet};
use flotilla_simulator::scenario::Verb;
use flotilla_text::i18n::Lang;
use test_support::Random;

use crate::browser::{Tab, node};
use crate::controls::world;

/// Five servers, one second after their start.
fn cluster(seed: u64) -> Tab {
    let mut tab = Tab::new();
    let text = format!("title = \"Run\"\nseed = {seed}\nuntil = \"60s\"");
    tab.drop_file("run.toml", &text);
    tab.act(Act::Halt);
    tab.run_for(1_000);
    tab
}

fn leader(tab: &Tab) -> NodeId {
    let world = world(tab);
    let mut servers = world.servers().iter();
    servers.find(|server| server.is_leader()).unwrap().id()
}

fn follower(tab: &Tab) -> NodeId {
    let leader = leader(tab);
    NodeSet::first(5).iter().find(|&id| id != leader).unwrap()
}

fn knowledge(tab: &Tab) -> Knowledge {
    tab.app.session().knowledge().unwrap()
}

fn headline(tab: &Tab) -> String {
    tab.app.session().known_headline(Lang::English).unwrap()
}

fn notes(tab: &Tab) -> Vec<String> {
    let others = knowledge(tab).others;
    let notes = others.iter().map(|other| other.notes(Lang::English));
    notes.map(|notes| notes.join(", ")).collect()
}

/// All that the page draws and says. The ring, its tips and its descriptions come from the servers of the scene.
fn picture(tab: &Tab) -> (Knowledge, Vec<SceneServer>, Vec<NodeSet>, Vec<String>) {
    let scene = tab.app.session().known_scene().unwrap();
    assert!(scene.flights.is_empty() && scene.links.is_empty() && scene.client.is_none());

    let knowledge = knowledge(tab);
    let mut words = notes(tab);
    words.push(knowledge.belief(Lang::English));
    words.extend(knowledge.doubt(Lang::English));
    (knowledge, scene.servers, scene.groups, words)
}

#[test]
fn same_inputs_give_a_server_the_same_picture() {
    let mut roles = Vec::new();
    for seed in 1..=30 {
        let mut random = Random(seed);
        let viewer = node(1 + random.below(5) as u8);
        let [mut calm, mut stormy] = [cluster(seed), cluster(seed)];
        for tab in [&mut calm, &mut stormy] {
            tab.act(Act::Do(Verb::Isolate(viewer.into())));
            tab.send(Msg::SeeAs(Some(viewer)));
        }

        for _ in 0..12 {
            let others = NodeSet::first(5).difference(viewer.into());
            let other = others.iter().nth(random.below(4) as usize).unwrap();
            stormy.act(match random.below(4) {
                0 => Act::WriteTo(other),
                1 => Act::Do(Verb::Timeout(other.into())),
                _ => Act::Click(other),
            });

            let millis = random.below(90);
            calm.run_for(millis);
            stormy.run_for(millis);

            // A client may find its way to the viewer, and a timeout is an input too.
            let inputs = |tab: &Tab| {
                let world = world(tab);
                let server = world.server(viewer).unwrap();
                (server.election_timer(), server.log().last_index())
            };
            if inputs(&calm) != inputs(&stormy) {
                break;
            }
            assert_eq!(picture(&calm), picture(&stormy), "seed {seed}");
            roles.push(knowledge(&calm).role);
        }
    }

    assert!(roles.contains(&RoleView::Leader) && roles.contains(&RoleView::Follower));
    let is_candidate = |role: &RoleView| matches!(role, RoleView::Candidate { .. });
    assert!(roles.iter().any(is_candidate));
}

#[test]
fn follower_cannot_tell_a_crash_from_a_cut() {
    let [mut crashed, mut cut] = [cluster(1), cluster(1)];
    let (leader, follower) = (leader(&cut), follower(&cut));
    // The heartbeats of the leader have arrived.
    for tab in [&mut crashed, &mut cut] {
        while world(tab).flights().next().is_some() {
            tab.run_for(1);
        }
    }
    crashed.act(Act::Click(leader));
    cut.act(Act::Do(Verb::Isolate(leader.into())));

    for tab in [&mut crashed, &mut cut] {
        tab.send(Msg::SeeAs(Some(follower)));
        assert!(!notes(tab).concat().contains("silent"));
        tab.run_for(100);
    }
    assert_eq!(picture(&crashed), picture(&cut));
    assert_eq!(
        headline(&cut),
        format!("{follower} believes that {leader} is the leader of term 1.")
    );
    let of_leader = notes(&cut).concat();
    assert!(of_leader.starts_with("silent for ") && of_leader.ends_with("leader"));
}

#[test]
fn old_leader_counts_only_confirmed_copies() {
    let mut tab = cluster(1);
    let old = leader(&tab);
    tab.act(Act::Do(Verb::Isolate(old.into())));
    tab.act(Act::WriteTo(old));
    tab.run_for(900);

    tab.send(Msg::SeeAs(Some(old)));
    assert_eq!(
        headline(&tab),
        format!("{old} believes that it is the leader of term 1.")
    );
    let knowledge = knowledge(&tab);
    assert_eq!(knowledge.log.last_index(), LogIndex(2));
    assert_eq!(knowledge.counted.unwrap().counted, old.into());
    let mut others = knowledge.others.iter();
    assert!(others.all(|other| other.confirmed() == LogIndex(1) && other.silence.is_some()));
}

#[test]
fn candidate_knows_only_the_votes_that_have_arrived() {
    let mut tab = cluster(1);
    let candidate = follower(&tab);
    tab.send(Msg::SeeAs(Some(candidate)));
    tab.act(Act::Do(Verb::Timeout(candidate.into())));
    assert_eq!(notes(&tab), ["vote unknown"; 4]);

    while notes(&tab) == ["vote unknown"; 4] {
        tab.act(Act::NextEvent);
    }
    assert!(notes(&tab).contains(&format!("voted for {candidate}")));
    assert_eq!(
        headline(&tab),
        format!("{candidate} is a candidate in term 2. It has 2 of the 3 votes that it needs.")
    );
}

#[test]
fn headline_confirms_a_click_on_a_grey_server() {
    let mut tab = cluster(1);
    let (leader, follower) = (leader(&tab), follower(&tab));
    tab.send(Msg::SeeAs(Some(follower)));
    let belief = headline(&tab);

    tab.act(Act::Click(leader));
    assert_eq!(headline(&tab), format!("You crashed {leader}. {belief}"));
    tab.act(Act::Undo);
    assert_eq!(headline(&tab), belief);

    tab.act(Act::Click(leader));
    tab.run_for(1_000);
    assert!(!headline(&tab).contains("You"));
    tab.act(Act::Click(follower));
    assert_eq!(headline(&tab), format!("{follower} is down."));
}

#[test]
fn all_that_tells_more_ends_the_view() {
    let endings: [fn(&mut Tab); 5] = [
        |tab| tab.send(Msg::Escape),
        |tab| tab.send(Msg::AskWhy(WhyButton::Headline, WhyAct::Open)),
        |tab| tab.send(Msg::ShowDetails(true)),
        |tab| tab.send(Msg::Select(Some(Selection::Node(node(2))))),
        |tab| tab.send(Msg::StartAgain),
    ];
    for (number, end) in endings.into_iter().enumerate() {
        let mut tab = cluster(1);
        tab.send(Msg::SeeAs(Some(node(1))));
        tab.act(Act::Step);
        assert_eq!(tab.app.session().viewer(), Some(node(1)));

        end(&mut tab);
        assert_eq!(tab.app.session().viewer(), None, "ending {number}");
    }

    let mut tab = cluster(1);
    tab.send(Msg::SeeAs(Some(node(1))));
    tab.go_to(Place::Learn);
    tab.go_to(Place::Lab);
    assert_eq!(tab.app.session().viewer(), None);
}

#[test]
fn why_beside_a_belief_explains_that_server() {
    let mut tab = cluster(1);
    let old = leader(&tab);
    tab.act(Act::Do(Verb::Isolate(old.into())));
    tab.act(Act::WriteTo(old));
    tab.run_for(3_000);
    assert_eq!(tab.app.session().why_of_belief(), None);

    for server in [old, follower(&tab)] {
        tab.send(Msg::SeeAs(Some(server)));
        let act = tab.app.session().why_of_belief().unwrap();
        tab.send(Msg::AskWhy(WhyButton::Headline, act));
        assert_eq!(tab.app.session().selected(), Some(Selection::Node(server)));
        assert!(tab.app.details().is_open);
    }
}

#[test]
fn answer_about_a_waiting_write_leads_to_the_old_leader() {
    let mut tab = cluster(1);
    let old = leader(&tab);
    tab.act(Act::Do(Verb::Isolate(old.into())));
    tab.act(Act::WriteTo(old));
    tab.run_for(3_000);

    let asked = AskedQuestion::of(&tab.app.session().view().narration).unwrap();
    assert_eq!(
        tab.app.session().unknowing_server(&asked.question),
        Some(old)
    );
    tab.send(Msg::AskWhy(WhyButton::Headline, WhyAct::Ask(asked)));
    tab.send(Msg::SeeAs(Some(old)));
    assert!(!tab.app.details().is_open);
    assert_eq!(knowledge(&tab).role, RoleView::Leader);
}
