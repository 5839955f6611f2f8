//! The figures that play in the page of the chapter. They know nothing of the `App`, the address or the storage.

use flotilla_course::{FIGURES, Figure, RuleSwitch, ScriptEnding};
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::explain::narration::Narration;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_simulator::sim::{Outcome, World};
use flotilla_text::i18n::{Lang, catalogue, paragraph};
use flotilla_timeline::share::{SharedRun, encode};

use crate::host::Clock;
use crate::session::Session;
use crate::session::act::Act;

catalogue! {
    /// The headlines of the first figures of the chapter, whose readers know neither terms nor elections.
    FirstHeadlines {
        is_up(server: NodeId): "{server} is up.";
        is_down(server: NodeId): "{server} is down. Its log is on its disk.";
        leads(server: NodeId): "{server} is the leader.";
        invites(server: NodeId): "{server} is the leader. Click or tap it to crash it.";
        will_choose: "The leader is gone. The other servers notice the silence, and choose a new one.";
        too_few(down: usize, all: usize): "{down} of {all} servers are down, so no majority is left.";
        saved(write: &str): "The client has heard that {write} is saved.";
        not_saved(write: &str): "The client has not heard that {write} is saved.";
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FigurePress {
    Server(NodeId),
    /// *Play*, or *Pause* while the figure plays.
    Play,
    Step,
    Write,
    Heal,
    Again,
    Switch(RuleSwitch),
}

pub enum FigureHeadline {
    Narrated(Box<Narration>),
    Plain(String),
    /// The outcome of the script. Without the rule, it is a harm.
    Ending(&'static str, RuleSwitch),
}

/// The figures that the reader has seen. At most one of them plays.
pub struct ChapterFigures {
    clock: Clock,
    plays: Vec<FigurePlay>,
    left: Vec<LeftFigure>,
}

/// A figure that is out of view. It keeps only the steps of its run, which need little memory.
struct LeftFigure {
    figure: &'static Figure,
    run: SharedRun,
    side: RuleSwitch,
    phase: FigurePhase,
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
    pub fn get(&mut self, figure: &'static Figure) -> &mut FigurePlay {
        let known = self.plays.iter().position(|play| play.figure == figure);
        let place = known.unwrap_or_else(|| {
            let left = self
                .left
                .extract_if(.., |left| left.figure == figure)
                .next();
            let left = left.unwrap_or_else(|| LeftFigure {
                figure,
                run: figure.shared(),
                side: figure.first_side(),
                phase: FigurePhase::Still,
            });
            self.plays.push(FigurePlay::resume(&left, self.clock));
            self.plays.len() - 1
        });
        &mut self.plays[place]
    }

    /// Ends the figure's session. The next one begins paused at the same moment.
    pub fn leave(&mut self, figure: &'static Figure) {
        let plays = self.plays.extract_if(.., |play| play.figure == figure);
        self.left.extend(plays.map(|play| LeftFigure {
            figure,
            run: play.session.shared(),
            side: play.side,
            phase: play.phase,
        }));
    }

    pub fn press(&mut self, figure: &'static Figure, press: FigurePress) {
        for other in &self.plays {
            if other.figure != figure {
                other.pause();
            }
        }
        let play = self.get(figure);
        play.refusal = play.press(press).err();
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FigurePhase {
    /// The figure shows the moment of its still.
    Still,
    Script,
    Ended,
    /// The reader decides what happens, so no ending is foreseen.
    Free,
}

pub struct FigurePlay {
    figure: &'static Figure,
    session: Session,
    side: RuleSwitch,
    phase: FigurePhase,
    /// The reason why the last press had no effect.
    refusal: Option<Obstacle>,
}

impl FigurePlay {
    fn resume(left: &LeftFigure, clock: Clock) -> Self {
        let session = Session::new(clock);
        session.show_figure(left.figure, &left.run);
        Self {
            figure: left.figure,
            session,
            side: left.side,
            phase: left.phase,
            refusal: None,
        }
    }

    pub const fn session(&self) -> &Session {
        &self.session
    }

    pub const fn side(&self) -> RuleSwitch {
        self.side
    }

    fn pause(&self) {
        if self.session.is_playing() {
            // Pausing cannot fail.
            let _ = self.session.act(Act::Halt);
        }
    }

    /// Lets `wall` seconds pass. Returns `true` if a view has changed.
    pub fn tick(&mut self, wall: f64) -> bool {
        let has_changed = self.session.tick(wall);
        match self.ending() {
            Some(ending) if self.phase == FigurePhase::Script && self.now() >= ending.at() => {
                self.pause();
                self.session.seek(ending.at());
                self.phase = FigurePhase::Ended;
                true
            }
            _ => has_changed,
        }
    }

    /// The address that continues this run in the lab.
    pub fn address(&self) -> String {
        match encode(&self.session.shared()) {
            Ok(link) if self.phase != FigurePhase::Still => {
                format!("{}/{link}", self.figure.address())
            }
            // A run of thousands of actions fits no link.
            Ok(_) | Err(_) => self.figure.address(),
        }
    }

    pub fn headline(&self, lang: Lang) -> FigureHeadline {
        if let Some(refusal) = &self.refusal {
            FigureHeadline::Plain(refusal.say(lang))
        } else if let (FigurePhase::Ended, Some(ending)) = (self.phase, self.ending()) {
            FigureHeadline::Ending(ending.words.get(lang), self.side)
        } else if self.phase == FigurePhase::Still
            && self.figure == &FIGURES[0]
            && let Some(leader) = self.look(World::leader)
        {
            // On a small first screen, the thing to try is out of sight.
            FigureHeadline::Plain(FirstHeadlines::new(lang).invites(leader))
        } else if self.figure.hidden.contains(&PicturePart::Terms) {
            FigureHeadline::Plain(self.look(|world| first_headline(world, self.figure, lang)))
        } else {
            FigureHeadline::Narrated(Box::new(self.session.view().narration))
        }
    }

    fn ending(&self) -> Option<&'static ScriptEnding> {
        self.figure.ending(self.side)
    }

    fn look<R>(&self, look: impl FnOnce(&World) -> R) -> R {
        self.session
            .timeline(|timeline| look(timeline.run().world()))
    }

    fn now(&self) -> Time {
        self.look(World::now)
    }

    fn press(&mut self, press: FigurePress) -> Result<(), Obstacle> {
        self.session.attend();
        match press {
            FigurePress::Play if self.session.is_playing() => self.session.act(Act::Halt),
            FigurePress::Play => match self.phase {
                FigurePhase::Script | FigurePhase::Free => self.session.act(Act::Play),
                FigurePhase::Still | FigurePhase::Ended => self.play_from_beginning(),
            },
            FigurePress::Switch(side) => {
                self.side = side;
                self.play_from_beginning()
            }
            FigurePress::Again => {
                self.session.show_figure(self.figure, &self.figure.shared());
                self.side = self.figure.first_side();
                self.phase = FigurePhase::Still;
                Ok(())
            }
            FigurePress::Step => {
                self.leave_script()?;
                self.session.act(Act::Step)
            }
            FigurePress::Server(id) => self.take_action(Act::Click(id)),
            FigurePress::Heal => self.take_action(Act::Do(Verb::Heal(None))),
            FigurePress::Write => self.take_action(Act::Do(self.look(new_write))),
        }
    }

    fn play_from_beginning(&mut self) -> Result<(), Obstacle> {
        if let Some(ending) = self.ending() {
            let run = self
                .figure
                .run_at(self.side, self.figure.beginning(), ending.at());
            self.session.show_figure(self.figure, &Figure::share(&run));
            self.phase = FigurePhase::Script;
        } else {
            self.phase = FigurePhase::Free;
        }
        self.session.act(Act::Play)
    }

    /// Time runs after an action, so that the reader sees its effect.
    fn take_action(&mut self, act: Act) -> Result<(), Obstacle> {
        self.leave_script()?;
        self.session.act(act)?;
        self.session.act(Act::Play)
    }

    /// Drops the steps that are still to come, and lets the servers time out by themselves.
    fn leave_script(&mut self) -> Result<(), Obstacle> {
        if std::mem::replace(&mut self.phase, FigurePhase::Free) == FigurePhase::Script {
            let run = self.figure.run_at(self.side, self.now(), self.now());
            self.session.show_figure(self.figure, &Figure::share(&run));
        }
        if self.look(World::has_manual_timeouts) {
            self.session.act(Act::Do(Verb::ManualTimeouts(false)))?;
        }
        Ok(())
    }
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

/// Tells who leads, and what the client of the newest write has heard.
fn first_headline(world: &World, figure: &Figure, lang: Lang) -> String {
    let texts = FirstHeadlines::new(lang);
    let servers = world.servers();
    let down = servers.iter().filter(|server| !server.is_up()).count();
    let cluster = match (servers, world.leader()) {
        ([only], _) if only.is_up() => texts.is_up(only.id()),
        ([only], _) => texts.is_down(only.id()),
        _ if 2 * down >= servers.len() => texts.too_few(down, servers.len()),
        (_, Some(leader)) => texts.leads(leader),
        (_, None) => texts.will_choose().to_owned(),
    };

    let newest = world.operations().last();
    let write = match newest.map(|record| (record, &record.operation)) {
        Some((record, Operation::Put { key, value })) if record.asked >= figure.beginning() => {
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
