//! *Reach these logs*: makes a challenge whose goal is the logs of a run.
//!
//! `Retelling` translates the run into a challenge's actions. They become the solution if they reach the same logs.

use std::num::NonZeroU32;

use flotilla_explain::Run;
use flotilla_locales::key;
use flotilla_raft::{Payload, Rule, Time};
use flotilla_simulator::scenario::{
    Advance, InFlight, RawTable, RawValue, Scenario, Step, Verb, VerbKey, verb_name, write,
};
use flotilla_simulator::sim::{Happening, LossCause, MessageHead, World};
use flotilla_text::i18n::{Lang, list, say};

use super::goal::{GoalLogs, log_terms};
use crate::check;
use crate::draft::{DraftItem, HomeworkDraft, verb_list};

/// Nobody would solve a longer challenge by hand.
const ACTIONS_MAX: usize = 300;
/// The page waits while the run is played again. An idle cluster of five takes half an hour for so many ticks.
const TICKS_MAX: u64 = 300_000;
/// A refusal names so many of the actions that a challenge does not offer.
const NAMED_MAX: usize = 3;

#[derive(Clone, Debug)]
pub struct LogChallenge {
    pub logs: GoalLogs,
    /// A lesson of one card, with its solution.
    pub lesson: Scenario,
    /// The same card with a point, so that students get it without the solution.
    pub item: DraftItem,
}

impl LogChallenge {
    /// # Errors
    /// A sentence that says why these logs make no challenge.
    pub fn of(run: &Run, lang: Lang) -> Result<Self, String> {
        let world = run.world();
        let start = Run::new(run.script().clone(), world.seed());
        if world
            .servers()
            .iter()
            .any(|server| server.snapshot().is_some())
        {
            return Err(say!(
                lang,
                "A server has a snapshot, and a challenge offers none. Choose an earlier moment."
            ));
        }
        if logs_of(world) == logs_of(start.world()) {
            return Err(say!(
                lang,
                "The logs are still those of the start, so there is nothing to reach. Write something first."
            ));
        }

        // A scenario's `crash` lets all messages leave. Logs that depend on that keep this crash.
        Self::with_crash(VerbKey::Unplug, &start, run, lang)
            .or_else(|_| Self::with_crash(VerbKey::Crash, &start, run, lang))
    }

    fn with_crash(crash: VerbKey, start: &Run, run: &Run, lang: Lang) -> Result<Self, String> {
        let world = run.world();
        let logs = logs_of(world);
        let retelling = Retelling::of(start.clone(), run, crash).ok_or_else(|| {
            say!(
                lang,
                "This run is too long to repeat by hand. Choose an earlier moment."
            )
        })?;

        let mut card = card(world, &logs, &retelling.steps, lang);
        let verbs =
            VerbKey::OF_CHALLENGE.map(|verb| if verb == VerbKey::Crash { crash } else { verb });
        card.set("allow", verb_list(&verbs.map(VerbKey::name)));

        let practice = DraftItem::of_table(&card);
        let draft = HomeworkDraft {
            id: format!("reach-{:x}", key(practice.text())),
            title: say!(lang, "Reach these logs"),
            items: vec![practice.into()],
        };
        let lesson = match draft.read(lang) {
            Ok(lesson) if check(&lesson, 1..=1).is_empty() => lesson,
            _ => return Err(retelling.refusal(lang)),
        };

        card.set("points", RawValue::Bare("1".into()));
        Ok(Self {
            logs,
            lesson,
            item: DraftItem::of_table(&card),
        })
    }
}

fn logs_of(world: &World) -> GoalLogs {
    world
        .servers()
        .iter()
        .map(|server| (server.id(), log_terms(server)))
        .collect()
}

fn card(world: &World, logs: &GoalLogs, solution: &[Step], lang: Lang) -> RawTable {
    let why = say!(
        lang,
        "Raft can produce these logs. Each entry comes from the one leader of its term, and the network decided who got a copy."
    );

    let mut card = RawTable::default();
    card.set("id", RawValue::Text("reach-these-logs".into()));
    card.set("challenge", RawValue::Bare("true".into()));
    card.set(
        "ask",
        RawValue::Text(say!(lang, "Make the logs look like this.")),
    );
    card.set("why", RawValue::Text(why));
    card.set("goal", RawValue::Table(goal_table(logs)));

    if let Some(steps) = scenario_table(world, solution).get("step") {
        card.set("solution", steps.clone());
    }
    let by_hand = step(Time::ZERO, Verb::ManualTimeouts(true));
    card.set(
        "scenario",
        RawValue::Table(scenario_table(world, &[by_hand])),
    );
    card
}

fn goal_table(logs: &GoalLogs) -> RawTable {
    let rows = logs.iter().map(|(id, log)| {
        let terms = log.iter().map(|term| RawValue::Bare(term.to_string()));
        (id.to_string(), RawValue::Array(terms.collect()))
    });

    let mut goal = RawTable::default();
    goal.set("log", RawValue::Table(RawTable(rows.collect())));
    goal
}

/// An untitled scenario with the world's settings and seed, and these steps.
fn scenario_table(world: &World, steps: &[Step]) -> RawTable {
    let scenario = Scenario {
        steps: steps.to_vec(),
        ..Scenario::live(world.config().clone(), world.seed())
    };
    let mut table = RawTable::parse(&write(&scenario)).unwrap_or_default();
    table.remove(&["title"]);
    table
}

const fn step(at: Time, verb: Verb) -> Step {
    Step {
        at,
        after_events: 0,
        line: Step::NO_LINE,
        verb,
    }
}

/// A run in the verbs of a challenge.
#[derive(Default)]
struct Retelling {
    steps: Vec<Step>,
    /// The run's actions that a challenge does not offer.
    left_out: Vec<Verb>,
}

impl Retelling {
    /// Follows the run until it has the logs of `end`. `None` if that takes too long.
    fn of(mut run: Run, end: &Run, crash: VerbKey) -> Option<Self> {
        let mut retelling = Self::default();
        let goal = logs_of(end.world());
        run.extend();

        while run.ticks() < end.ticks() && logs_of(run.world()) != goal {
            let taken = run.steps_taken();
            match run.advance(end.world().now()) {
                Advance::Idle => break,
                Advance::Script => continue,
                Advance::Event => {}
            }

            let world = run.world();
            if run.steps_taken() > taken
                && let Some(verb) = retelling.offered(&run.script().steps[taken].verb, &run)
            {
                retelling.steps.push(step(world.now(), verb));
            }
            for happening in world.happenings() {
                if let Some(verb) = cause(happening, world, crash) {
                    retelling.steps.push(step(world.now(), verb));
                }
            }

            if retelling.steps.len() > ACTIONS_MAX || run.ticks() > TICKS_MAX {
                return None;
            }
        }
        Some(retelling)
    }

    /// The verb of a step, if a challenge takes it as it is.
    fn offered(&mut self, verb: &Verb, run: &Run) -> Option<Verb> {
        match VerbKey::named(verb_name(verb, &run.script().clients))? {
            // `cause` tells these by their effects.
            VerbKey::Timeout
            | VerbKey::ManualTimeouts
            | VerbKey::Crash
            | VerbKey::Unplug
            | VerbKey::Restart
            | VerbKey::Request
            | VerbKey::Put
            | VerbKey::Retry
            | VerbKey::AutoRetry
            | VerbKey::LoseReply
            | VerbKey::PlaceClient
            | VerbKey::Timer => None,
            key if VerbKey::OF_CHALLENGE.contains(&key) => Some(verb.clone()),
            _ => {
                self.left_out.push(verb.clone());
                None
            }
        }
    }

    fn refusal(&self, lang: Lang) -> String {
        if self.left_out.is_empty() {
            return say!(
                lang,
                "Repeated with the actions of a challenge, this run does not reach the same logs. Choose another moment."
            );
        }
        let actions = list(
            self.left_out
                .iter()
                .take(NAMED_MAX)
                .map(|verb| verb.text(lang)),
            lang,
        );
        say!(
            lang,
            "This run needed something that a challenge does not offer: {actions}. Reach the logs without it.",
            actions
        )
    }
}

/// The reader's action that has this effect. In the run, a timer or a random fault may have caused it.
fn cause(happening: &Happening, world: &World, crash: VerbKey) -> Option<Verb> {
    Some(match *happening {
        Happening::ElectionTimeout(id) if campaigns(world) => Verb::Timeout(id.into()),
        Happening::Crashed(id) if crash == VerbKey::Unplug => Verb::Unplug(id.into()),
        Happening::Crashed(id) => Verb::Crash(id.into()),
        Happening::Restarted(id) => Verb::Restart(id.into()),
        Happening::Lost(head, LossCause::Unsent) if crash == VerbKey::Crash => {
            Verb::Drop(unsent(head, world))
        }
        Happening::Rule(id, Rule::LeaderAppend { index }) => {
            let Payload::Command(command) = &world.server(id)?.log().get(index)?.payload else {
                return None;
            };
            Verb::Request {
                operation: command.operation.clone(),
                node: Some(id.into()),
            }
        }
        _ => return None,
    })
}

/// A leader's election timer starts no election.
fn campaigns(world: &World) -> bool {
    world.happenings().iter().any(|happening| {
        matches!(
            happening,
            Happening::Rule(_, Rule::StartElection { .. } | Rule::StartPreVote { .. })
        )
    })
}

/// Names a message that a crash has lost. It was sent after those of its kind that are still on its link.
fn unsent(lost: MessageHead, world: &World) -> InFlight {
    let earlier = world.flights().filter(|flight| {
        let head = flight.head();
        head.kind() == lost.kind() && head.from == lost.from && head.to == lost.to
    });
    InFlight {
        kind: Some(lost.kind()),
        from: Some(lost.from.into()),
        to: Some(lost.to.into()),
        nth: NonZeroU32::new(earlier.count() as u32 + 1),
        optional: true,
    }
}
