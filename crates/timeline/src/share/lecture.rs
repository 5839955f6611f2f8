//! A lecture is a list of presented runs. This file turns it into a file or a link, and back.
//!
//! The page knows a stop by its tick. A file names its time instead, so that the stop stays in place when somebody edits
//! the steps. Reading and writing a file therefore simulate the runs.

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{
    Advance, Error, LIVE_TITLE, LectureScript, MAX_LECTURE_RUNS, MAX_RUN_BRANCHES, RunScript,
    Scenario, StopScript,
};

use super::presentation::line;
use super::{
    AUTOMATIC, LATEST, Presentation, ShareError, SharedRun, Stop, fragment, number, read, text,
    unseal,
};
use crate::{BRANCHES_MAX, BranchId, Moment};

/// The start of the fragment of a lecture. Pages that know no lectures refuse it, and do not show a part of it.
pub const LECTURE: &str = "lecture/";
/// Precedes each run in a link. No run contains it, because control characters are escaped or left out.
const SEPARATOR: char = '\u{1}';
/// The most ticks that are simulated for one file.
const MAX_TICKS: u64 = 1_000_000;
/// The tick of a stop that lies too far ahead to simulate. The page then goes by its time.
const UNKNOWN_TICK: u64 = u64::MAX;

const _: () = assert!(MAX_RUN_BRANCHES == BRANCHES_MAX);

#[derive(Clone, PartialEq, Default, Debug)]
pub struct Lecture {
    pub title: String,
    pub runs: Vec<SharedRun>,
}

impl Lecture {
    /// Reads a file. Each run stands at its first stop.
    ///
    /// # Errors
    /// The mistakes in the file.
    pub fn parse(text: &str) -> Result<Self, Vec<Error>> {
        let LectureScript { title, runs } = LectureScript::parse(text)?;
        let mut ticks = MAX_TICKS;
        let runs = runs
            .into_iter()
            .map(|run| shared(run, &mut ticks))
            .collect();
        Ok(Self { title, runs })
    }

    /// The text of a file for people to edit.
    pub fn write(&self) -> String {
        self.write_within(MAX_TICKS)
    }

    /// The text of a file that names the tick of each stop. Reading it simulates nothing, and writing it only up to the last partition.
    pub fn write_with_ticks(&self) -> String {
        self.write_within(0)
    }

    fn write_within(&self, mut ticks: u64) -> String {
        let runs = self
            .runs
            .iter()
            .map(|run| script(run, &mut ticks))
            .collect();
        LectureScript {
            title: line(&self.title),
            runs,
        }
        .write()
    }

    /// The fragment of a link that opens the run at this index.
    ///
    /// # Errors
    /// A run exceeds a limit, or all of them make the link too long.
    pub fn encode(&self, shown: usize) -> Result<String, ShareError> {
        let mut all = format!("{shown}\n{}", line(&self.title));
        for run in &self.runs {
            all.push(SEPARATOR);
            all.push_str(&text(run)?);
        }
        Ok(format!("{LECTURE}{}", fragment(&all)?))
    }

    /// Opens a fragment without its `#`. Returns the lecture and the index of the run to show.
    ///
    /// # Errors
    /// The same as those of [`decode`](super::decode).
    pub fn decode(fragment: &str) -> Result<(Self, usize), ShareError> {
        let text = unseal(fragment.strip_prefix(LECTURE).ok_or(ShareError::Damaged)?)?;
        let mut parts = text.split(SEPARATOR);
        let head = parts.next().and_then(|head| head.split_once('\n'));
        let (shown, title) = head.ok_or(ShareError::Damaged)?;
        let runs: Vec<_> = parts
            .take(MAX_LECTURE_RUNS + 1)
            .map(read)
            .collect::<Result<_, _>>()?;
        let shown = number(shown)
            .filter(|&shown| shown < runs.len() as u64 && runs.len() <= MAX_LECTURE_RUNS);
        let shown = shown.ok_or(ShareError::Damaged)? as usize;
        Ok((
            Self {
                title: line(title),
                runs,
            },
            shown,
        ))
    }
}

impl SharedRun {
    /// The title of the presentation, or else that of the scenario.
    pub fn title(&self) -> String {
        let presented = self
            .presentation
            .as_ref()
            .map_or("", |presentation| &presentation.title);
        let mut titles = [presented, &self.branches[0].title].into_iter().map(line);
        titles
            .find(|title| !title.is_empty())
            .unwrap_or_else(|| LIVE_TITLE.into())
    }

    /// Shows the stop with this index. Without such a stop, nothing changes.
    pub fn go_to_stop(&mut self, place: usize) {
        if let Some(&Stop { branch, at, .. }) = self.stops().get(place) {
            self.shown = branch.0 as usize;
            self.tick = at.tick;
            self.at = at.at;
        }
    }
}

fn shared(run: RunScript, ticks: &mut u64) -> SharedRun {
    let mut counter = TickCounter {
        branches: &run.branches,
        run: None,
        left: ticks,
    };
    let stops = run
        .stops
        .into_iter()
        .map(|stop| counter.stop_of(stop))
        .collect();

    let title = Some(line(&run.branches[0].title)).filter(|title| title != LIVE_TITLE);
    let mut shared = SharedRun {
        speed: run.speed.unwrap_or(AUTOMATIC),
        presentation: Some(Presentation {
            is_shown: false,
            title: title.unwrap_or_default(),
            panel: run.view,
            stops,
        }),
        ..SharedRun::of_branches(run.branches)
    };
    shared.go_to_stop(0);
    shared
}

fn script(run: &SharedRun, ticks: &mut u64) -> RunScript {
    let run = &with_client_places(run);
    let mut branches = run.branches.clone();
    let mut counter = TickCounter {
        branches: &run.branches,
        run: None,
        left: ticks,
    };

    let mut stops = Vec::new();
    for stop in run.stops() {
        if let Some(script) = branches.get_mut(stop.branch.0 as usize) {
            script.until = script.until.max(stop.at.at.min(LATEST));
            stops.push(counter.script_of(stop));
        }
    }
    branches[0].title = run.title();

    RunScript {
        branches,
        view: run
            .presentation
            .as_ref()
            .map(|presentation| presentation.panel.clone())
            .unwrap_or_default(),
        speed: Some(run.speed).filter(|&speed| speed != AUTOMATIC),
        stops,
    }
}

/// A file does not say which steps were the user's, and it may give the run another title. Each new step takes a tick.
fn with_client_places(run: &SharedRun) -> SharedRun {
    let mut run = run.clone();
    let added = Vec::from_iter(run.branches.iter_mut().map(Scenario::state_client_places));
    for stop in run
        .presentation
        .iter_mut()
        .flat_map(|shown| &mut shown.stops)
    {
        let ticks = added.get(stop.branch.0 as usize).into_iter().flatten();
        let earlier = ticks.filter(|&&tick| tick <= stop.at.tick).count();
        stop.at.tick = stop.at.tick.saturating_add(earlier as u64);
    }
    run
}

/// Simulates the branches of a run from stop to stop.
struct TickCounter<'a> {
    branches: &'a [Scenario],
    /// The branch of the last stop, and its run at that time.
    run: Option<(usize, Run)>,
    /// The ticks that may still be simulated.
    left: &'a mut u64,
}

impl TickCounter<'_> {
    /// Finds the tick of a stop in a file.
    fn stop_of(&mut self, stop: StopScript) -> Stop {
        let tick = if let Some(tick) = stop.tick {
            tick
        } else if let Some((before, after)) = self.around(stop.branch, stop.at) {
            stop.after_events
                .map_or(after, |events| after.min(before + events))
        } else {
            UNKNOWN_TICK
        };

        Stop {
            branch: BranchId(stop.branch as u32),
            at: Moment { tick, at: stop.at },
            caption: stop.caption,
        }
    }

    /// Describes a stop by its time and the events at that time. It keeps its tick only if these cannot be counted.
    fn script_of(&mut self, stop: &Stop) -> StopScript {
        let branch = stop.branch.0 as usize;
        let Moment { tick, at } = stop.at;
        let around = self.around(branch, at);

        let after_events = match around {
            Some((before, after)) if tick < after => Some(tick.saturating_sub(before)),
            _ => None,
        };
        let keeps_tick = around.is_none() && i64::try_from(tick).is_ok();

        StopScript {
            branch,
            at,
            after_events,
            tick: keeps_tick.then_some(tick),
            caption: line(&stop.caption),
        }
    }

    /// The tick before and the tick after everything that happens at this time. `None` once no ticks are left.
    fn around(&mut self, branch: usize, at: Time) -> Option<(u64, u64)> {
        *self.left = self.left.checked_sub(1)?;

        let mut run = match self.run.take() {
            Some((last_branch, run)) if last_branch == branch && run.world().now() < at => run,
            _ => {
                let script = &self.branches[branch];
                Run::of(script.clone())
            }
        };
        run.extend();

        let before = match at.0.checked_sub(1) {
            Some(just_before) => self.advance(&mut run, Time(just_before))?,
            None => 0,
        };
        let after = self.advance(&mut run, at)?;
        self.run = Some((branch, run));
        Some((before, after))
    }

    /// Simulates `run` up to `until`, and returns its tick. `None` once no ticks are left.
    fn advance(&mut self, run: &mut Run, until: Time) -> Option<u64> {
        while run.advance(until) != Advance::Idle {
            *self.left = self.left.checked_sub(1)?;
        }
        Some(run.ticks())
    }
}
