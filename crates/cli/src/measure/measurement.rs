//! The result of `flotilla measure` for one scenario with one combination of settings.

use std::path::Path;

use flotilla_explain::wording::on_one_line;
use flotilla_search::experiment::{Distribution, Experiment, Quantity, Unit};
use flotilla_simulator::scenario::{Scenario, parse, write};
use flotilla_timeline::share::{SharedRun, encode};
use serde::{Deserialize, Serialize};

use super::vary::{SettingValues, settings_text};
use crate::run::client_failure_lines;

/// The version of Flotilla that last changed what a quantity means.
const DEFINITIONS: &str = "0.3";

/// The definitions of a saved result that names none.
fn first_definitions() -> String {
    "0.1".to_owned()
}

/// `--json` prints it together with the rows of the table, and `flotilla merge` reads both.
#[derive(Serialize, Deserialize)]
pub struct Measurement {
    pub file: String,
    pub title: String,
    pub vary: SettingValues,
    /// The first and the last seed of the whole measurement. `--shard` and Ctrl+C leave some of them out.
    asked: (u64, u64),
    /// The ranges of seeds that were run, both ends included.
    seeds: Vec<(u64, u64)>,
    pub experiment: Experiment,
    /// The text of the scenario with the settings of `vary`.
    pub scenario: String,
    /// Results with different definitions cannot be compared.
    #[serde(default = "first_definitions")]
    pub definitions: String,
    /// The name, unit and meaning of each distribution in `experiment`. They depend on the version that measured.
    #[serde(skip)]
    quantities: Vec<(String, Unit, &'static str)>,
}

/// A row of the table.
pub struct Measured<'a> {
    pub name: &'a str,
    /// Empty for a stretch that the scenario names, and for other definitions than ours.
    pub meaning: &'static str,
    pub unit: Unit,
    pub values: &'a Distribution,
}

impl Measurement {
    pub(crate) fn new(
        file: String,
        vary: SettingValues,
        scenario: &Scenario,
        experiment: Experiment,
        asked: (u64, u64),
        seeds: Option<(u64, u64)>,
    ) -> Self {
        let quantities = Quantity::ALL.map(|it| (it.name().to_owned(), it.unit(), it.meaning()));
        let stretches = scenario.measures.iter();
        let stretches = stretches.map(|stretch| (stretch.name.clone(), Unit::Time, ""));
        Self {
            asked,
            seeds: seeds.into_iter().collect(),
            file,
            title: scenario.title.clone(),
            vary,
            experiment,
            scenario: write(scenario),
            definitions: DEFINITIONS.to_owned(),
            quantities: quantities.into_iter().chain(stretches).collect(),
        }
    }

    /// Reads an object that `--json` printed. Another version may have measured other quantities, in another order.
    ///
    /// # Errors
    /// The object is something else, or has a quantity that this version does not know.
    pub(crate) fn read(object: &str) -> Result<Self, String> {
        #[derive(Deserialize)]
        struct SavedQuantities {
            quantities: Vec<SavedQuantity>,
        }
        #[derive(Deserialize)]
        struct SavedQuantity {
            quantity: String,
        }
        let wrong = |why| format!("this is not the output of `flotilla measure --json`: {why}");
        let mut measurement: Self = serde_json::from_str(object).map_err(wrong)?;
        let names: SavedQuantities = serde_json::from_str(object).map_err(wrong)?;
        // The stretches of the scenario come last. Their names are free, so one may equal that of a quantity.
        let stretches = parse(&measurement.scenario).map_or(0, |scenario| scenario.measures.len());
        let first_stretch = names.quantities.len().saturating_sub(stretches);
        let quantities = names.quantities.into_iter().enumerate();
        let quantities = quantities.map(|(place, SavedQuantity { quantity: name })| {
            let built_in = Quantity::ALL.into_iter().find(|it| it.name() == name);
            match built_in {
                _ if place >= first_stretch => Ok((name, Unit::Time, "")),
                Some(quantity) => Ok((name, quantity.unit(), quantity.meaning())),
                None => Err(format!(
                    "this version of Flotilla does not know the quantity `{name}`; merge with the version that measured it"
                )),
            }
        });
        measurement.quantities = quantities.collect::<Result<_, _>>()?;
        Ok(measurement)
    }

    /// Compares the scenario, its settings and the quantities. Only then can results be joined.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        self.is_of_file(other)
            && self.scenario == other.scenario
            && self.quantities == other.quantities
    }

    /// Compares the name of the file and the settings. The folder may differ between machines.
    pub(crate) fn is_of_file(&self, other: &Self) -> bool {
        let name = |part: &Self| Path::new(&part.file).file_name().map(ToOwned::to_owned);
        name(self) == name(other) && self.vary == other.vary
    }

    /// Adds the runs of another part of the same measurement.
    ///
    /// # Errors
    /// A seed that both parts have.
    pub(crate) fn join(&mut self, other: &Self) -> Result<(), u64> {
        let mut all = [self.seeds.as_slice(), &other.seeds].concat();
        all.sort_unstable();
        self.seeds.clear();
        for (first, last) in all {
            match self.seeds.last_mut() {
                Some((_, end)) if *end >= first => return Err(first),
                Some((_, end)) if *end + 1 == first => *end = last,
                _ => self.seeds.push((first, last)),
            }
        }

        self.asked.0 = self.asked.0.min(other.asked.0);
        self.asked.1 = self.asked.1.max(other.asked.1);
        self.experiment.join(&other.experiment);
        Ok(())
    }

    /// The ranges of seeds that were asked for and not run, both ends included.
    pub(crate) fn missing(&self) -> Vec<(u64, u64)> {
        let (first, last) = self.asked;
        let after = |last: u64| last.saturating_add(1);
        let ends = self.seeds.iter().map(|&(_, last)| after(last));
        let begins = self.seeds.iter().map(|&(first, _)| first);
        let gaps = std::iter::once(first).chain(ends);
        gaps.zip(begins.chain([after(last)]))
            .filter(|(end, begin)| end < begin)
            .map(|(end, begin)| (end, begin - 1))
            .collect()
    }

    /// Tells if both fit in one table.
    pub(crate) fn is_beside(&self, other: &Self) -> bool {
        self.file == other.file && self.quantities == other.quantities
    }

    pub(crate) fn measured(&self) -> impl Iterator<Item = Measured<'_>> {
        let quantities = self.quantities.iter().zip(&self.experiment.measured);
        let is_current = self.definitions == DEFINITIONS;
        quantities.map(move |((name, unit, meaning), values)| Measured {
            name,
            meaning: if is_current { meaning } else { "" },
            unit: *unit,
            values,
        })
    }

    /// The settings of `--vary` as one text.
    pub(crate) fn settings(&self) -> String {
        on_one_line(&settings_text(&self.vary))
    }

    /// The same after " with ", if there are any.
    pub(crate) fn with_settings(&self) -> String {
        match self.vary[..] {
            [] => String::new(),
            _ => format!(" with {}", self.settings()),
        }
    }

    /// Says so if the quantities have other definitions than in this version.
    pub(crate) fn other_definitions(&self) -> Option<String> {
        let version = on_one_line(&self.definitions);
        (version != DEFINITIONS).then(|| {
            format!("these figures have the old definitions of Flotilla {version}; measure again to compare them with new ones")
        })
    }

    /// Lines for the failed runs, those that are left out, and the clients' failures, if there are any.
    pub(crate) fn failures(&self) -> impl Iterator<Item = String> {
        let Experiment {
            failed,
            first_failed,
            left_out,
            first_left_out,
            clients,
            ..
        } = self.experiment;
        let with = self.with_settings();
        let failed =
            first_failed.map(|seed| format!("failed runs{with}: {failed} (first: seed {seed})"));
        let left_out = first_left_out.map(|seed| {
            format!("left out of the figures{with}, because a step could not happen: {left_out} (first: seed {seed})")
        });
        let clients = client_failure_lines(clients.unwrap_or_default(), &with);
        failed.into_iter().chain(left_out).chain(clients)
    }

    /// A link to the run with this seed; empty if the scenario is too large for one.
    pub(crate) fn link(&self, site: &str, seed: u64) -> String {
        let Ok(scenario) = parse(&self.scenario) else {
            return String::new();
        };
        let shared = SharedRun::of(Scenario { seed, ..scenario });
        encode(&shared).map_or_else(|_| String::new(), |fragment| format!("{site}#{fragment}"))
    }
}
