//! The figures in `course/figures`. The program has their runs, and fetches their captions.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_simulator::scenario::lesson::RuleSwitch;
use flotilla_simulator::scenario::{FigureChart, FigureLook, FigureRuns, FigureScript, Panel};
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::{Presentation, SharedRun, Stop};
use flotilla_timeline::{BranchId, Moment};

pub static FIGURES: &[Figure] = include!(concat!(env!("OUT_DIR"), "/figures.rs"));

#[derive(Debug)]
pub struct Figure {
    pub id: &'static str,
    /// The name of the chapter that shows it.
    pub chapter: &'static str,
    /// Each name that `figure/NAME` opens.
    pub names: &'static [&'static str],
    /// Its file without the captions.
    runs: &'static str,
}

impl PartialEq for Figure {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Figure {
    pub fn find(id: &str) -> Option<&'static Self> {
        FIGURES.iter().find(|figure| figure.id == id)
    }

    /// # Errors
    /// If the text is not the file of this figure.
    pub fn read(&self, text: &str) -> Result<Arc<FigureScript>, String> {
        Self::read_file(self.id, text)
    }

    /// Also reads a question of *Be the server*.
    ///
    /// # Errors
    /// If the text is not the file with this id.
    pub fn read_file(id: &str, text: &str) -> Result<Arc<FigureScript>, String> {
        let script = FigureScript::parse(text)
            .ok()
            .filter(|script| script.id() == id);
        script
            .map(Arc::new)
            .ok_or_else(|| format!("this is not the file of the figure `{id}`"))
    }

    /// One side as a run for a lecture, with a stop for each caption.
    pub fn with_stops(
        figure: &FigureScript,
        side: RuleSwitch,
        title: &str,
        lang: Lang,
    ) -> SharedRun {
        let stops = Vec::from_iter(figure.captions(side).into_iter().map(|caption| Stop {
            branch: BranchId(0),
            at: Moment::of(&figure.runs.run_at(side, caption.at, caption.at)),
            caption: caption.text.say(lang, &figure.names_in(caption, side)),
        }));
        let end = stops[stops.len() - 1].at.at;
        let panel = match figure.runs.look.chart {
            Some(FigureChart::History | FigureChart::Leases) => Panel::History,
            Some(FigureChart::Terms | FigureChart::Voters) => Panel::Logs,
            None if figure.runs.look.has_logs() => Panel::Logs,
            None => Panel::Nothing,
        };

        let mut run = Self::share(&figure.runs.run_at(side, stops[0].at.at, end));
        run.branches[0].until = end;
        run.presentation = Some(Presentation {
            is_shown: false,
            title: title.to_owned(),
            panel: panel.name().to_owned(),
            stops,
        });
        run
    }

    /// A run at its moment, as the content of a link.
    pub fn share(run: &Run) -> SharedRun {
        SharedRun {
            tick: run.ticks(),
            at: run.world().now(),
            ..SharedRun::of(run.script().as_ref().clone())
        }
    }
}

/// A moment of a figure that has a lasting address.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct FigureMoment {
    pub figure: &'static Figure,
    name: &'static str,
}

impl FigureMoment {
    pub fn find(wanted: &str) -> Option<Self> {
        FIGURES.iter().find_map(|figure| {
            let name = figure.names.iter().find(|name| **name == wanted)?;
            Some(Self { figure, name })
        })
    }

    /// The run has no later steps and no end, so the reader decides what happens next. `None` if the file has mistakes.
    pub fn open(self) -> Option<(Run, FigureLook)> {
        let runs = FigureRuns::parse(self.figure.runs).ok()?;
        let &(_, at) = runs.addresses.iter().find(|(name, _)| name == self.name)?;
        Some((runs.run_at(runs.first_side, at, at), runs.look))
    }

    /// The part of the URL after `#` that opens the moment in the lab.
    pub fn address(self) -> String {
        format!("figure/{}", self.name)
    }

    /// Also reads `figure/NAME/LINK`, in which the link holds the reader's own run from that figure.
    pub fn at_address(address: &str) -> Option<(Self, Option<&str>)> {
        let mut parts = address.strip_prefix("figure/")?.splitn(2, '/');
        Some((Self::find(parts.next()?)?, parts.next()))
    }
}
