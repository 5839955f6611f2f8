//! Plays the figures of a chapter, caption by caption. They know nothing of the `App`, the address or the storage.

mod harm;
mod lanes;

use std::cell::{OnceCell, RefCell};
use std::sync::Arc;

use flotilla_course::Figure;
use flotilla_explain::facts::CommitFact;
use flotilla_explain::narration::Narration;
use flotilla_raft::{Configuration, LogIndex, NodeId, NodeSet, Payload, Time};
use flotilla_simulator::scenario::lesson::{Card, PicturePart, Placeholders, RuleSwitch};
use flotilla_simulator::scenario::{FigureLook, FigureScript, Verb};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_simulator::sim::{Outcome, Server, World};
use flotilla_text::i18n::{Lang, catalogue, paragraph};
use flotilla_timeline::share::{SharedRun, encode};
pub use harm::{ClientWait, FigureHarm, RivalEntries, ServerStore, TermLeaders, VanishedWrite};
use lanes::LaneRecorder;
pub use lanes::{LaneBar, ServerLanes, TermRole};

use crate::host::Clock;
use crate::session::Session;
use crate::session::act::Act;
use crate::session::view::{Chip, CommitNote};
use crate::stepper::{CaptionMove, CaptionPhase, Stepper};

/// The way to the next caption plays at this speed, within these limits of seconds.
const SPEED: f64 = 0.012;
const SECONDS_MIN: f64 = 0.8;
const SECONDS_MAX: f64 = 5.0;

catalogue! {
    /// The headlines of the first figures of the chapter, whose readers know neither terms nor elections.
    FirstHeadlines {
        is_up(server: NodeId): "{server} is up.";
        is_down(server: NodeId): "{server} is down. Its log is on its disk.";
        leads(server: NodeId): "{server} is the leader.";
        will_apply(server: NodeId): "{server} is up. With the next write, it applies its log again.";
        values(values: &str): "In memory: {values}";
        values_of(server: NodeId, values: &str): "In the memory of {server}: {values}";
        no_values: "In memory: nothing";
        will_choose: "The leader is gone. The other servers notice the silence, and choose a new one.";
        too_few(down: usize, all: usize): "{down} of {all} servers are down, so no majority is left.";
        saved(write: &str): "The client has heard that {write} is saved.";
        not_saved(write: &str): "The client has not heard that {write} is saved.";
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FigurePress {
    Server(NodeId),
    /// Plays to the next caption, or begins again after the last one. From a detour, it returns to the caption.
    Next,
    Back,
    /// *Play* or *Pause*, on a detour.
    Play,
    Write,
    Heal,
    Switch(RuleSwitch),
}

pub enum FigureHeadline<'a> {
    Caption(&'a Card),
    Narrated(Box<Narration>),
    Plain(String),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CaptionPlace {
    pub side: RuleSwitch,
    /// Among the captions of that side.
    pub index: usize,
}

/// The figures that the reader has seen. At most one of them plays.
pub struct ChapterFigures {
    clock: Clock,
    plays: Vec<FigurePlay>,
    left: Vec<LeftFigure>,
}

/// A figure that is out of view. It keeps only the steps of its run, which need little memory.
struct LeftFigure {
    figure: String,
    place: CaptionPlace,
    own_run: Option<SharedRun>,
}

impl ChapterFigures {
    pub const fn new(clock: Clock) -> Self {
        Self {
            clock,
            plays: Vec::new(),
            left: Vec::new(),
        }
    }

    /// A figure gets its session when it is first needed.
    pub fn get(&mut self, file: &Arc<FigureScript>) -> &mut FigurePlay {
        let figure = file.id();
        let known = self.plays.iter().position(|play| play.file.id() == figure);
        let index = known.unwrap_or_else(|| {
            let mut play = FigurePlay::new(file.clone(), Session::new(self.clock));
            if let Some(left) = self
                .left
                .extract_if(.., |left| left.figure == figure)
                .next()
            {
                play.show(left.place);
                if let Some(run) = &left.own_run {
                    play.show_own_run(run);
                }
            }
            self.plays.push(play);
            self.plays.len() - 1
        });
        &mut self.plays[index]
    }

    /// Ends the figure's session. The next one begins paused at the same caption, or at the same moment of a detour.
    pub fn leave(&mut self, figure: &str) {
        let plays = self.plays.extract_if(.., |play| play.file.id() == figure);
        self.left.extend(plays.map(|play| LeftFigure {
            figure: figure.to_owned(),
            place: play.place,
            own_run: play.has_own_run.then(|| play.session.shared()),
        }));
    }

    /// Here, *Next* also leads on to the side without the rule, so that a reader who presses nothing else sees the harm.
    pub fn press(&mut self, file: &Arc<FigureScript>, press: FigurePress) {
        for other in &mut self.plays {
            if other.file.id() != file.id() {
                other.pause();
            }
        }

        let play = self.get(file);
        if press == FigurePress::Next
            && let Some(place) = play.sequel_without_rule()
        {
            play.session.attend();
            play.approach(place);
            play.refusal = None;
        } else {
            play.refusal = play.press(press).err();
        }
    }
}

pub struct FigurePlay {
    file: Arc<FigureScript>,
    session: Session,
    place: CaptionPlace,
    /// `true` once the reader has taken the run over.
    has_own_run: bool,
    /// The servers for the placeholders of the shown caption.
    names: Placeholders,
    /// The reason why the last press had no effect.
    refusal: Option<Obstacle>,
    recorder: RefCell<Option<LaneRecorder>>,
    harm: OnceCell<Option<FigureHarm>>,
}

impl FigurePlay {
    /// Waits at the first caption.
    pub(crate) fn new(file: Arc<FigureScript>, session: Session) -> Self {
        let place = CaptionPlace {
            side: file.runs.first_side,
            index: 0,
        };
        let mut play = Self {
            file,
            session,
            place,
            has_own_run: false,
            names: Placeholders::default(),
            refusal: None,
            recorder: RefCell::default(),
            harm: OnceCell::new(),
        };
        play.show(place);
        play
    }

    /// Waits at the caption of the still.
    pub fn of_still(file: Arc<FigureScript>, clock: Clock) -> Self {
        let mut play = Self::new(file, Session::new(clock));
        play.show(CaptionPlace {
            index: play.file.still,
            ..play.place
        });
        play
    }

    pub fn figure(&self) -> &FigureScript {
        &self.file
    }

    pub fn look(&self) -> FigureLook {
        self.file.runs.look
    }

    pub const fn session(&self) -> &Session {
        &self.session
    }

    pub const fn place(&self) -> CaptionPlace {
        self.place
    }

    /// Those of the shown side.
    pub fn captions(&self) -> Vec<&Card> {
        self.file.captions(self.place.side)
    }

    fn caption(&self) -> &Card {
        self.captions()[self.place.index]
    }

    pub fn caption_text(&self, lang: Lang) -> String {
        self.caption().text.say(lang, &self.names)
    }

    pub fn is_at_end(&self) -> bool {
        self.place.index + 1 == self.captions().len()
    }

    /// The first own caption of the side without the rule, while the figure waits at the end of a side with the rule
    /// that opened first.
    pub fn sequel_without_rule(&self) -> Option<CaptionPlace> {
        let began_with_rule = self.file.runs.first_side == RuleSwitch::With;
        let has_ended = self.is_at_end() && self.phase() == CaptionPhase::Waiting;
        if !began_with_rule || !has_ended || self.place.side != RuleSwitch::With {
            return None;
        }

        let side = RuleSwitch::Without;
        let captions = self.file.captions(side);
        let index = captions
            .iter()
            .position(|caption| caption.in_figure.side.is_some())?;
        Some(CaptionPlace { side, index })
    }

    pub fn phase(&self) -> CaptionPhase {
        if self.session.is_at_caption() {
            CaptionPhase::Waiting
        } else if self.session.is_playing() && !self.has_own_run {
            CaptionPhase::Approaching
        } else {
            CaptionPhase::Detour
        }
    }

    /// The address that continues this run in the lab.
    pub fn address(&self) -> String {
        let id = self.file.id();
        match encode(&self.unscripted_run()) {
            Ok(link) => format!("figure/{id}/{link}"),
            // A run of thousands of actions fits no link.
            Err(_) => format!("figure/{id}"),
        }
    }

    pub fn headline(&self, lang: Lang) -> FigureHeadline<'_> {
        if let Some(refusal) = &self.refusal {
            FigureHeadline::Plain(refusal.say(lang))
        } else if self.phase() != CaptionPhase::Detour {
            FigureHeadline::Caption(self.caption())
        } else if self.look().hidden.has(PicturePart::Terms) {
            let since = self.caption().at;
            FigureHeadline::Plain(self.in_world(|world| first_headline(world, since, lang)))
        } else {
            FigureHeadline::Narrated(Box::new(self.session.view().narration))
        }
    }

    /// The line below the logs, if the figure has one.
    pub fn values(&self, lang: Lang) -> Option<String> {
        if !self.look().has_values {
            return None;
        }
        self.in_world(|world| values(world, lang))
    }

    /// The sentence above the logs, if the figure has one. Whether a late majority commits an entry is the question that
    /// the two sides answer, so the captions that they share leave it open.
    pub fn commit_note(&self) -> Option<CommitNote> {
        if !self.look().has_commit_line {
            return None;
        }
        let note = self.session.view().commit_note?;

        let has_switch = self.file.runs.sides().len() > 1;
        let is_shared = self.caption().in_figure.side.is_none() && !self.has_own_run;
        let is_answer = matches!(note.fact, CommitFact::LateMajority { .. });
        if has_switch && is_shared && is_answer {
            return None;
        }
        Some(note)
    }

    pub fn rule_label(&self, lang: Lang) -> &str {
        self.file.lesson.title.get(lang)
    }

    /// The client and the serial number of each write in the longest log, by its index.
    pub fn serials(&self) -> Vec<(u64, String)> {
        if !self.look().has_serials {
            return Vec::new();
        }
        self.in_world(|world| {
            let logs = world.servers().iter().map(Server::log);
            let Some(log) = logs.max_by_key(|log| log.last_index()) else {
                return Vec::new();
            };
            let serial = |index| match &log.get(LogIndex(index))?.payload {
                Payload::Command(command) => {
                    let (client, serial) = command.session?;
                    Some((index, format!("{} #{serial}", world.client(client)?.name())))
                }
                _ => None,
            };
            (1..=log.last_index().0).filter_map(serial).collect()
        })
    }

    /// The past of the shown run.
    pub fn lanes(&self) -> ServerLanes {
        self.session.timeline(|timeline| {
            let shown = timeline.run();
            let mut recorder = self.recorder.borrow_mut();
            recorder.take_if(|recorder| !recorder.leads_to(shown));
            recorder
                .get_or_insert_with(|| LaneRecorder::new(shown))
                .catch_up(shown)
                .clone()
        })
    }

    /// The harm of the missing rule, while the figure waits at its last caption.
    pub fn harm(&self) -> Option<&FigureHarm> {
        self.harm_of_caption()
            .filter(|_| self.phase() == CaptionPhase::Waiting)
    }

    /// The entry that the harm has removed from the logs.
    pub fn lost_entry(&self) -> Option<Chip> {
        let mut entry = self.harm()?.lost_entry()?;
        entry.simplify(&self.look());
        Some(entry)
    }

    fn harm_of_caption(&self) -> Option<&FigureHarm> {
        if !self.is_at_end() || self.place.side == RuleSwitch::With {
            return None;
        }
        self.harm
            .get_or_init(|| FigureHarm::of(&self.file))
            .as_ref()
    }

    pub(crate) fn in_world<R>(&self, look: impl FnOnce(&World) -> R) -> R {
        self.session
            .timeline(|timeline| look(timeline.run().world()))
    }

    pub(crate) fn press(&mut self, press: FigurePress) -> Result<(), Obstacle> {
        self.session.attend();
        let CaptionPlace { side, index } = self.place;
        let at = |index| CaptionPlace { side, index };
        match press {
            FigurePress::Next | FigurePress::Back => {
                let stepper = Stepper {
                    index,
                    count: self.captions().len(),
                    phase: self.phase(),
                };
                match stepper.turn(press == FigurePress::Back) {
                    CaptionMove::JumpTo(index) => self.show(at(index)),
                    CaptionMove::PlayTo(index) => self.approach(at(index)),
                    CaptionMove::PastEnd => self.show(at(0)),
                }
            }
            FigurePress::Switch(side) => {
                let index = index.min(self.file.captions(side).len() - 1);
                self.show(CaptionPlace { side, index });
            }

            FigurePress::Play if self.session.is_playing() => self.pause(),
            FigurePress::Play => self.take_action(Act::Play)?,
            FigurePress::Server(id) => self.take_action(Act::Click(id))?,
            FigurePress::Heal => self.take_action(Act::Do(Verb::Heal(None)))?,
            FigurePress::Write => self.take_action(Act::Do(self.in_world(new_write)))?,
        }
        Ok(())
    }

    pub(crate) fn pause(&mut self) {
        match self.phase() {
            CaptionPhase::Approaching => self.show(self.place),
            // Pausing cannot fail.
            CaptionPhase::Detour => _ = self.session.act(Act::Halt),
            CaptionPhase::Waiting => {}
        }
    }

    pub(crate) fn show(&mut self, place: CaptionPlace) {
        self.place = place;
        self.show_script_from(self.caption().at);
    }

    /// Plays to a caption from the one before it.
    pub(crate) fn approach(&mut self, place: CaptionPlace) {
        let Some(before) = place.index.checked_sub(1) else {
            return self.show(place);
        };
        self.place = place;
        self.play_from(self.captions()[before].at);
    }

    /// Plays to the shown caption.
    pub(crate) fn play_from(&mut self, from: Time) {
        let to = self.caption().at;
        self.show_script_from(from);

        let simulated = to.0.saturating_sub(from.0) as f64 / 1e6;
        let seconds = (simulated / SPEED).clamp(SECONDS_MIN, SECONDS_MAX);
        // Playing cannot fail.
        let _ = self.session.act(Act::Speed(simulated / seconds));
        let _ = self.session.act(Act::PlayUntil(to));
    }

    fn show_script_from(&mut self, moment: Time) {
        let caption = self.caption();
        let run = self.file.runs.run_at(self.place.side, moment, caption.at);
        let mut look = self.look();
        // The stage's client knows only the newest reply, and would put a green tick beside the harm.
        if self
            .harm_of_caption()
            .is_some_and(FigureHarm::shows_replies)
        {
            look.hidden.insert(PicturePart::Client);
        }

        self.session
            .show_figure(look, &Figure::share(&run), Some(caption));
        self.names = self.file.names_in(caption, self.place.side);
        self.has_own_run = false;
    }

    fn show_own_run(&mut self, run: &SharedRun) {
        self.session.show_figure(self.look(), run, None);
        self.has_own_run = true;
    }

    /// The shown run without the figure's steps that are still to come.
    fn unscripted_run(&self) -> SharedRun {
        if self.has_own_run {
            return self.session.shared();
        }
        let now = self.in_world(World::now);
        Figure::share(&self.file.runs.run_at(self.place.side, now, now))
    }

    /// Time runs after an action, so that the reader sees its effect.
    pub(crate) fn take_action(&mut self, act: Act) -> Result<(), Obstacle> {
        self.leave_script()?;
        self.session.act(act)?;
        self.session.act(Act::Play)
    }

    /// Drops the steps that are still to come, and lets the servers time out by themselves.
    pub(crate) fn leave_script(&mut self) -> Result<(), Obstacle> {
        if self.has_own_run {
            return Ok(());
        }

        self.show_own_run(&self.unscripted_run());
        if self.in_world(World::has_manual_timeouts) {
            self.session.act(Act::Do(Verb::ManualTimeouts(false)))?;
        }
        Ok(())
    }
}

/// Those of the only server, or else of the leader if it has any.
fn values(world: &World, lang: Lang) -> Option<String> {
    let texts = FirstHeadlines::new(lang);
    let pairs = |server: &Server| {
        let pairs = server
            .store()
            .iter()
            .map(|(key, value)| format!("{key}={value}"));
        let pairs = Vec::from_iter(pairs).join(", ");
        (server.is_up() && !pairs.is_empty()).then_some(pairs)
    };

    if let [only] = world.servers() {
        return Some(match pairs(only) {
            Some(pairs) => texts.values(&pairs),
            None => texts.no_values().to_owned(),
        });
    }
    let leader = world.leader()?;
    Some(texts.values_of(leader, &pairs(world.server(leader)?)?))
}

/// Each write has a value of its own, so that the reader can tell it from all others.
fn new_write(world: &World) -> Verb {
    let number = world.operations().last().map_or(1, |last| last.number + 1);
    let operation = Operation::Put {
        key: "z".into(),
        value: number.to_string().into(),
    };
    Verb::Request {
        operation,
        node: None,
    }
}

/// Tells who leads, and what the client of the newest write has heard, if it was sent `since` that time.
fn first_headline(world: &World, since: Time, lang: Lang) -> String {
    let texts = FirstHeadlines::new(lang);
    let servers = world.servers();
    let voters = Configuration::new(servers.iter().map(Server::id).collect());
    let up: NodeSet = servers
        .iter()
        .filter(|server| server.is_up())
        .map(Server::id)
        .collect();
    let cluster = match (servers, world.leader()) {
        ([only], _) if only.is_up() && only.commit_index().0 == 0 => texts.will_apply(only.id()),
        ([only], _) if only.is_up() => texts.is_up(only.id()),
        ([only], _) => texts.is_down(only.id()),
        _ if !voters.is_quorum(up) => texts.too_few(servers.len() - up.len(), servers.len()),
        (_, Some(leader)) => texts.leads(leader),
        (_, None) => texts.will_choose().to_owned(),
    };

    let newest = world.operations().last();
    let write = match newest.map(|record| (record, &record.operation)) {
        Some((record, Operation::Put { key, value })) if record.asked >= since => {
            let write = format!("{key}={value}");
            if matches!(record.outcome, Outcome::Ok(_)) {
                texts.saved(&write)
            } else {
                texts.not_saved(&write)
            }
        }
        _ => String::new(),
    };
    paragraph([cluster.as_str(), &write], lang)
}
