//! Makes the [`Scene`] of the moment that is shown.

pub(crate) mod card_scene;
mod figure_scene;
pub(crate) mod known_scene;
mod proxy;
mod resting_flights;
pub(crate) mod suspects;

use std::rc::Rc;

use flotilla_decision::DecisionInput;
use flotilla_explain::facts::marks;
use flotilla_explain::state::waiting;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, Span, Time};
use flotilla_simulator::check::Suspects;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts};
use flotilla_simulator::sim::kv::ClientId;
use flotilla_simulator::sim::{Action, LegEnd, Outcome, Server, World};
use resting_flights::place_resting_flights;
use suspects::suspects;

use crate::by_address::ByAddress;
use crate::session::actions::verbs;
use crate::session::clients::{self, requests};
use crate::session::cluster::{self, flights};
use crate::session::controls::StopSource;
use crate::session::counters::{self, ToldCounter};
use crate::session::lesson_card::{marks_conflicts, spotlight};
use crate::session::logs::rows::{chip, conflicting, durable, has_hollow_star, log_base, snapshot};
use crate::session::open_run::OpenRun;
use crate::session::playback::Playback;
use crate::session::view::{
    CHIPS_MAX, Chip, ClientView, Counted, FlightView, NewestOperation, NodeView, RequestFlaw,
    RequestSender, RoleView, Scene, SceneClient, SceneLease, SceneLink, SceneServer, Spotlight,
};

/// The client names the reason for waiting after this time. A usual write is done before.
const LATE: Span = Span::from_millis(100);

/// `before` is the scene of the last frame, if any: it saves decoding the same snapshots again.
pub(crate) fn scene(open: &OpenRun, told: ToldCounter, before: Option<&Scene>) -> Scene {
    let playback = &open.playback;
    let marks_conflicts = marks_conflicts(playback, &open.deciding);
    let jump_id = ByAddress::new(&playback.playhead.watch.jump_id);
    let before = before.filter(|before| before.jump_id == jump_id);
    let mut scene = Scene::of(
        playback.run(),
        playback.playhead.drawn(),
        suspects(playback),
        open.client_views(),
        jump_id,
        before,
    );

    let index_shift = playback.origin.names().index_shift();
    for server in &mut scene.servers {
        server.index_shift = index_shift;
        if let Some((leader, counter)) = told
            && leader == server.node.id
            && server.node.role == RoleView::Leader
            && !scene.is_under_load
        {
            server.counter = Some(counter);
        }
        for chip in &mut server.chips {
            chip.differs &= marks_conflicts;
        }
        if let Some(logs) = &playback.origin.question {
            server.name = logs.name(server.node.id).into();
        }
    }

    scene.is_playing = playback.player.is_moving();
    let status = open.headline_status();
    scene.is_waiting = status.wait.is_some();
    scene.travelled = status.travelled;
    scene.names_heartbeats = open.teller.names_heartbeats(playback);
    scene.decider = open.deciding.marked();
    scene.is_free = playback.is_free();
    if scene.is_free
        && let Some(client) = &mut scene.client
    {
        client.proxy = proxy::of(playback.run(), client.placed.as_deref(), true);
        // They have their places before a script's first operation.
        client.has_placeless |= playback
            .run()
            .script()
            .steps
            .iter()
            .any(|step| matches!(step.verb, Verb::Load(_) | Verb::Operation { .. }));
    }
    scene.is_untouched = playback.is_untouched();
    scene.seats_client = playback.has_lab_clients();
    scene.offers_crash = playback.is_free();
    scene
        .lost
        .extend(playback.playhead.watch.lost.iter().cloned());

    if scene.is_waiting {
        // The messages that a turning point causes would pile up on the one that has caused it.
        let now = playback.run().world().now();
        scene.flights.retain(|flight| flight.sent < now);
        scene.lost.retain(|lost| lost.flight.sent < now);
    }
    if playback.origin.recorded.is_some() {
        scene.hidden.insert(PicturePart::Client);
    }
    if !marks_conflicts && open.deciding.open_question(playback).is_none() {
        scene.keep_answer_out();
    }
    if let Some(card) = playback.card() {
        scene.remove_rigging();
        scene.hidden = card.picture.hidden;
        scene.spotlight = spotlight(playback);
        if !card.picture.sketch.is_empty() {
            scene.sketch(&card.picture.sketch);
        }
    }
    if let Some(figure) = playback.origin.figure {
        scene.simplify(&figure);
        scene.spotlight = spotlight(playback);
        for (drawn, server) in scene
            .servers
            .iter_mut()
            .zip(playback.run().world().servers())
        {
            // A frame around a faded server would contradict the caption.
            if !scene.spotlight.includes(server.id()) {
                drawn.is_suspect = false;
                for chip in &mut drawn.chips {
                    chip.is_suspect = false;
                }
            }
            if drawn.node.role == RoleView::Outside
                && cluster::still_votes(server, playback.run().world())
            {
                drawn.node.role = RoleView::Follower;
            }
            if figure.has_votes && server.is_up() {
                drawn.vote = server
                    .hard_state()
                    .voted_for
                    .filter(|&vote| vote != server.id());
            }
        }
    }
    remove_hidden_parts(&mut scene);

    if playback.controls.stops == StopSource::Messages {
        add_buttons(&mut scene, playback);
    }
    // While a load plays, the words would change in every frame.
    if scene.offers_crash && !(scene.is_playing && scene.is_under_load) {
        for server in &mut scene.servers {
            server.unwritten = playback.run().world().unwritten(server.node.id);
        }
    }
    place_resting_flights(&mut scene, playback);
    scene
}

/// In a free run that stands still, only one message has words: the one that a question is about, the one that has caused
/// the headline's event, or else one that this event has sent.
pub(crate) fn choose_told_flights(scene: &mut Scene, open: &mut OpenRun) {
    if scene.is_playing || !open.playback.is_unguided() {
        return;
    }

    if let Some((decision, _)) = open.deciding.open_question(&open.playback)
        && let DecisionInput::Message(id, _) = decision.input
    {
        scene.told = Some(vec![id]);
        return;
    }

    let headline = open.headline();
    let tells_sending = scene.arrived.is_none() && headline.sentence.rest().is_none();
    let is_told = |flight: &&FlightView| {
        let is_of_decider = scene.decider.map(LegEnd::Node) == Some(flight.from);
        tells_sending
            && flight.kind.is_some()
            && flight.sent == headline.at
            && !flight.is_routine
            && (is_of_decider || !flight.content.is_reply())
    };
    let sent = scene.flights.iter().filter(is_told);

    // Several events can share an instant, and the headline tells the last.
    let burst = |flight: &FlightView| (flight.from, flight.kind);
    let last = sent.clone().max_by_key(|flight| flight.id).map(burst);
    let told = sent.filter(|flight| Some(burst(flight)) == last);
    scene.told = Some(told.map(|flight| flight.id).collect());
}

pub(crate) fn remove_hidden_parts(scene: &mut Scene) {
    let hidden = scene.hidden;
    if hidden.has(PicturePart::Client) {
        scene.client = None;
    }
    for server in &mut scene.servers {
        // Without the logs, a reader cannot tell what a leader's copies are.
        server.counter.take_if(|counter| {
            hidden.has(PicturePart::Counts)
                || hidden.has(PicturePart::Trays) && counter.of != Counted::Votes
        });
    }
    scene.flights.retain(|flight| !is_hidden(flight, hidden));
    scene.lost.retain(|lost| !is_hidden(&lost.flight, hidden));
}

fn is_hidden(flight: &FlightView, hidden: PictureParts) -> bool {
    let is_operation = flight.kind.is_none();
    // Without the logs, a reader cannot tell what a no-op is. It passes for the leader's first heartbeat.
    let is_heartbeat =
        flight.is_routine || (hidden.has(PicturePart::Trays) && flight.has_only_no_op());
    hidden.has(PicturePart::Messages)
        || (is_heartbeat && hidden.has(PicturePart::Heartbeats))
        || (is_operation && hidden.has(PicturePart::Client))
}

/// Offers the allowed actions on the stage itself.
fn add_buttons(scene: &mut Scene, playback: &Playback) {
    let allows = |verb: Verb| playback.controls.resolve_verb(verb, playback.run()).is_ok();
    for server in &mut scene.servers {
        let id = server.node.id;
        server.offers_timeout &= allows(Verb::Timeout(id.into()));
        server.offers_write = server.node.role == RoleView::Leader
            && allows(verbs::write_to(id, playback.run().world()));
        scene.offers_crash = allows(Verb::Crash(id.into()));
    }
}

impl Scene {
    /// The present moment of a run that the session does not show.
    pub(crate) fn still(run: &Run) -> Self {
        Self::still_with(run, Suspects::default())
    }

    pub(crate) fn still_with(run: &Run, suspects: Suspects) -> Self {
        let now = run.world().now().0 as f64;
        let jump_id = ByAddress::new(&Rc::new(()));
        let mut scene = Self::of(run, now, suspects, clients::watched(run), jump_id, None);
        scene.remove_rigging();
        scene
    }

    fn of(
        run: &Run,
        now: f64,
        suspects: Suspects,
        placed: Option<Vec<ClientView>>,
        jump_id: ByAddress<()>,
        before: Option<&Self>,
    ) -> Self {
        let world = run.world();
        let last_index = last_shown_index(world, suspects);

        let nodes = cluster::nodes(world).zip(world.servers());
        let servers = nodes.map(|(node, server)| {
            let before = before.and_then(|scene| scene.server(node.id));
            SceneServer {
                is_suspect: suspects.servers.contains(node.id),
                lease: SceneLease::of(server, Time(now as u64)),
                chips: chips(server, last_index, suspects, run),
                snapshot: snapshot(
                    server,
                    world,
                    before.and_then(|before| before.snapshot.as_ref()),
                ),
                ..without_log(node, server, run)
            }
        });

        let groups = world.sides();

        Self {
            now,
            servers: servers.collect(),
            is_playing: false,
            is_waiting: false,
            travelled: None,
            names_heartbeats: false,
            arrived: None,
            told: None,
            is_under_load: world.under_load(),
            is_free: false,
            is_untouched: false,
            seats_client: false,
            offers_crash: false,
            is_figure: false,
            viewer: None,
            has_tags: false,
            decision: None,
            decider: None,
            last_index,
            members: world.configuration(),
            links: SceneLink::unusual(&groups, world),
            regions: world.config().regions.clone(),
            flights: flights::all(world),
            lost: Vec::new(),
            client: Some(client(run, placed)),
            hidden: PictureParts::default(),
            spotlight: Spotlight::default(),
            groups,
            jump_id,
        }
    }
}

fn last_shown_index(world: &World, suspects: Suspects) -> u64 {
    let highest = world
        .servers()
        .iter()
        .map(|server| server.log().last_index().0)
        .max()
        .unwrap_or_default();

    match suspects.index {
        // The entry of a violation stays in view, also among the three columns of the smallest picture.
        Some(index) => highest.min(index.0 + 2),
        None => highest,
    }
}

fn without_log(node: NodeView, server: &Server, run: &Run) -> SceneServer {
    let world = run.world();
    let id = node.id;
    // A leader's election timer only measures the time in which it must hear from a majority.
    let timer = if server.is_leader() {
        None
    } else {
        server.election_timer()
    };

    let bare = SceneServer::bare(node);
    SceneServer {
        name: world
            .recorded_name(id)
            .map_or(bare.name.clone(), Into::into),
        timer: timer.map(|timer| (timer.since, timer.fires)),
        ring_time: world.config().raft.election_timeout.high(),
        offers_timeout: world.has_manual_timeouts() && world.allows(&Action::Timeout(id)).is_ok(),
        followers: marks::followers(world, server),
        vote: marks::open_vote(run.witness(), server),
        is_stranded: has_hollow_star(server, world),
        commits_by_majority: world.config().raft.policy.commits_by_majority(),
        counter: counters::of_server(server, world, None),
        last_index: server.log().last_index().0,
        commit_index: server.commit_index().0,
        ..bare
    }
}

fn chips(server: &Server, last_index: u64, suspects: Suspects, run: &Run) -> Vec<Chip> {
    let world = run.world();
    let conflicting = conflicting(run, server);
    let first = LogIndex(last_index.saturating_sub(CHIPS_MAX) + 1);
    let entries = server
        .log()
        .iter_from(first.max(log_base(server, world).0.next()))
        .take_while(|(index, _)| index.0 <= last_index);

    let chips = entries.map(|(index, entry)| {
        let is_committed = index <= server.commit_index();
        Chip {
            is_suspect: suspects.has_entry(server.id(), index),
            replaces_committed: run
                .narration()
                .erased
                .is_some_and(|(at, term)| at == index && term != entry.term),
            differs: conflicting.contains(&index.0),
            is_retry: server.retry_of(index).is_some(),
            is_unwritten: index > durable(server, world),
            ..chip(index.0, entry, is_committed, server, world)
        }
    });
    chips.collect()
}

fn client(run: &Run, placed: Option<Vec<ClientView>>) -> SceneClient {
    let world = run.world();
    let clients = (0..)
        .map_while(|id| world.client(ClientId(id)))
        .filter(|client| client.has_asked());
    let requests = requests::all(run, placed.is_some());
    let has_placeless = placed.is_none()
        || world.has_scripted_sender()
        || requests
            .iter()
            .any(|request| request.sender == RequestSender::Anywhere);

    SceneClient {
        clients: clients.count(),
        pending: world.tally().pending,
        requests,
        newest: newest_operation(run),
        proxy: proxy::of(run, placed.as_deref(), false),
        placed,
        has_placeless,
    }
}

fn newest_operation(run: &Run) -> Option<NewestOperation> {
    const RETRIES_SOUGHT: usize = 8;
    const REPLY_SHOWN: Span = Span::from_millis(50);

    let world = run.world();
    if world.under_load() {
        return None;
    }
    // Once later operations have ended, an open retry is the news.
    let last = world.operations().last()?;
    let mut recent = world.operations().iter().rev().take(RETRIES_SOUGHT);
    let retry = recent.find(|record| record.outcome == Outcome::Pending && record.tries > 1);
    let is_over = last
        .ended
        .is_some_and(|ended| ended + REPLY_SHOWN < world.now());
    let record = retry.filter(|_| is_over).unwrap_or(last);

    let is_late = record.tries > 1 || record.asked + LATE < world.now();
    let wait = if is_late && record.outcome == Outcome::Pending {
        waiting(world, run.witness(), record.number)
    } else {
        None
    };

    Some(NewestOperation {
        sender: world.sender(record.number)?,
        record: record.clone(),
        flaw: RequestFlaw::of(run, record.number),
        wait,
    })
}
