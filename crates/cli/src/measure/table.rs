//! Prints measurements as a table, as comma-separated values, or as JSON.

use std::io::{self, Write};

use flotilla_explain::wording::on_one_line;
use flotilla_raft::Span;
use flotilla_search::experiment::Unit;
use flotilla_text::util::csv;
use serde::Serialize;
use serde_json::Value;

use super::measurement::{Measured, Measurement};

/// The columns p50, p90 and p99, in thousandths.
const QUANTILES: [u64; 3] = [500, 900, 990];
const MAXIMUM: u64 = 1_000;
pub const LOWER_BOUND: &str =
    "≥ marks a lower bound, because a run ended or a client gave up during the wait:";
/// The columns of `--csv`. New ones go to the end, so that none moves.
const COLUMNS: [&str; 19] = [
    "file",
    "settings",
    "quantity",
    "unit",
    "runs",
    "values",
    "p50",
    "p90",
    "p99",
    "max",
    "seed",
    "link",
    "failed",
    "left_out",
    "lower_bounds",
    "unfinished_runs",
    "definitions",
    "not_linearizable",
    "failed_operations",
];

pub fn value_text(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Time => Span(value).to_string(),
        Unit::Count => value.to_string(),
        Unit::Share => (value as f64 / 100.0).to_string(),
    }
}

/// Groups the measurements that fit in one table.
pub fn tables(measurements: &[Measurement]) -> impl Iterator<Item = &[Measurement]> {
    measurements.chunk_by(Measurement::is_beside)
}

/// The lines above a table: its old definitions, the settings with another number of runs than its heading gives, and
/// its failures.
pub fn caveats(table: &[Measurement]) -> impl Iterator<Item = String> {
    let definitions = table.first().and_then(Measurement::other_definitions);
    let other_runs = table.iter().filter_map(move |measurement| {
        let runs = measurement.experiment.runs;
        let with = measurement.with_settings();
        (runs != table[0].experiment.runs).then(|| format!("runs{with}: {runs}"))
    });
    let failures = table.iter().flat_map(Measurement::failures);
    definitions.into_iter().chain(other_runs).chain(failures)
}

/// Prints a table for each file, with a row for each quantity and combination of settings.
pub fn text(
    mut out: impl Write,
    measurements: &[Measurement],
    site: Option<&str>,
) -> io::Result<()> {
    for measurements in tables(measurements) {
        let first = &measurements[0];
        let Measurement { title, file, .. } = first;
        let runs = first.experiment.runs;
        let heading = format!("{title} ({file}), runs: {runs}");
        writeln!(out, "{}", on_one_line(&heading))?;
        for caveat in caveats(measurements) {
            writeln!(out, "{caveat}")?;
        }

        let titles = ["", "", "values", "p50", "p90", "p99", "max", "seed"];
        let mut rows = vec![titles.map(str::to_owned).to_vec()];
        let mut has_difference = false;
        let mut unfinished = Vec::new();
        let mut zeros = Vec::new();
        for (place, reference) in first.measured().enumerate() {
            let mut variants = measurements
                .iter()
                .filter_map(|it| it.measured().nth(place));
            if variants.all(|measured| measured.values.is_always_zero()) {
                zeros.push(on_one_line(&reference.name));
                continue;
            }

            for (variant, measurement) in measurements.iter().enumerate() {
                let Some(measured) = measurement.measured().nth(place) else {
                    continue;
                };
                let runs = [first, measurement].map(|it| it.experiment.measured_runs());
                let differs = variant > 0 && reference.values.differs(measured.values, runs);
                has_difference |= differs;

                let name = if variant == 0 { measured.name } else { "" };
                let mark = if differs { " *" } else { "" };
                let mut row = vec![on_one_line(&name), measurement.settings() + mark];
                row.extend(numbers(&measured));
                if let (Some(site), Some((_, seed))) = (site, measured.values.largest()) {
                    row.push(measurement.link(site, seed));
                }
                rows.push(row);
                unfinished.extend(unfinished_runs(measurement, &measured));
            }
        }

        aligned(&mut out, &rows)?;
        if !zeros.is_empty() {
            writeln!(out, "0 in every run: {}", zeros.join(", "))?;
        }
        if has_difference {
            writeln!(
                out,
                "* differs significantly from the first combination of settings (p < 0.001)"
            )?;
        }
        if !unfinished.is_empty() {
            writeln!(out, "{LOWER_BOUND}\n  {}", unfinished.join("\n  "))?;
        }
        writeln!(out)?;
    }
    Ok(())
}

/// Counts the runs in which such a wait has no end; `None` if there are none.
pub fn unfinished_runs(measurement: &Measurement, measured: &Measured<'_>) -> Option<String> {
    let count = measured
        .values
        .unfinished_runs()
        .filter(|&count| count > 0)?;
    let name = on_one_line(&measured.name);
    let runs = measurement.experiment.measured_runs();
    let with = measurement.with_settings();
    Some(format!("{name}: {count} of {runs} runs{with}"))
}

/// The cells of a row: the number of values, the quantiles, the maximum and its seed.
pub fn numbers(measured: &Measured<'_>) -> Vec<String> {
    let Measured { unit, values, .. } = measured;
    let or_none = |value: Option<String>| value.unwrap_or_else(|| "–".to_owned());
    let text = |value: Option<u64>, thousandths| {
        let mark = if values.is_lower_bound(thousandths) {
            "≥ "
        } else {
            ""
        };
        or_none(value.map(|value| format!("{mark}{}", value_text(value, *unit))))
    };
    let (largest, seed) = values.largest().unzip();
    let mut numbers = vec![values.count().to_string()];
    numbers.extend(QUANTILES.map(|thousandths| text(values.quantile(thousandths), thousandths)));
    numbers.extend([
        text(largest, MAXIMUM),
        or_none(seed.map(|seed| seed.to_string())),
    ]);
    numbers
}

/// Pads the columns to equal width: the first two to the right of their texts, the numbers to the left.
fn aligned(out: &mut impl Write, rows: &[Vec<String>]) -> io::Result<()> {
    let width = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
    };
    let widths: Vec<_> = (0..8).map(width).collect();
    for row in rows {
        let cells = row.iter().enumerate();
        let cells = cells.filter(|&(column, _)| widths.get(column) != Some(&0));
        let cells = cells.map(|(column, cell)| match (column, widths.get(column)) {
            (0 | 1, Some(width)) => format!("{cell:<width$}"),
            (_, Some(width)) => format!("{cell:>width$}"),
            (_, None) => cell.clone(),
        });
        writeln!(out, "{}", cells.collect::<Vec<_>>().join("  ").trim_end())?;
    }
    Ok(())
}

/// A row of `--csv`, and of `quantities` in `--json`.
#[derive(Serialize)]
struct QuantityRow {
    file: String,
    settings: String,
    quantity: String,
    /// `us` for times, otherwise empty.
    unit: &'static str,
    runs: u64,
    values: u64,
    p50: Option<Number>,
    p90: Option<Number>,
    p99: Option<Number>,
    max: Option<Number>,
    seed: Option<u64>,
    link: Option<String>,
    failed: u64,
    left_out: u64,
    unfinished: Option<UnfinishedWaits>,
    not_linearizable: Option<u64>,
    failed_operations: Option<u64>,
}

#[derive(Serialize)]
struct UnfinishedWaits {
    runs: u64,
    /// The names of the fields whose values are only lower bounds.
    lower_bounds: Vec<&'static str>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Number {
    Whole(u64),
    Part(f64),
}

impl QuantityRow {
    fn new(measurement: &Measurement, measured: &Measured<'_>, site: Option<&str>) -> Self {
        let Measured { unit, values, .. } = *measured;
        let number = |value| match unit {
            Unit::Time | Unit::Count => Number::Whole(value),
            Unit::Share => Number::Part(value as f64 / 100.0),
        };
        let [p50, p90, p99] =
            QUANTILES.map(|thousandths| Some(number(values.quantile(thousandths)?)));
        let (largest, seed) = values.largest().unzip();

        let fields = ["p50", "p90", "p99", "max"].into_iter();
        let lower_bounds = fields
            .zip(QUANTILES.into_iter().chain([MAXIMUM]))
            .filter_map(|(field, thousandths)| values.is_lower_bound(thousandths).then_some(field))
            .collect();

        let clients = measurement.experiment.clients;
        Self {
            file: measurement.file.clone(),
            settings: measurement.settings(),
            quantity: measured.name.to_owned(),
            unit: if unit == Unit::Time { "us" } else { "" },
            runs: measurement.experiment.runs,
            values: values.count(),
            p50,
            p90,
            p99,
            max: largest.map(number),
            seed,
            link: seed.and_then(|seed| Some(measurement.link(site?, seed))),
            failed: measurement.experiment.failed,
            left_out: measurement.experiment.left_out,
            unfinished: values
                .unfinished_runs()
                .map(|runs| UnfinishedWaits { runs, lower_bounds }),
            not_linearizable: clients.map(|clients| clients.not_linearizable),
            failed_operations: clients.map(|clients| clients.failed_operations),
        }
    }
}

fn rows(measurement: &Measurement, site: Option<&str>) -> Vec<QuantityRow> {
    let measured = measurement.measured();
    measured
        .map(|measured| QuantityRow::new(measurement, &measured, site))
        .collect()
}

/// Prints a line for each quantity and combination of settings.
pub fn csv(
    mut out: impl Write,
    measurements: &[Measurement],
    site: Option<&str>,
) -> io::Result<()> {
    let mut text = csv::line(&COLUMNS.map(str::to_owned), b',');
    for measurement in measurements {
        for row in rows(measurement, site) {
            let mut fields = serde_json::to_value(&row)?;
            fields["definitions"] = measurement.definitions.as_str().into();
            if let Some(UnfinishedWaits { runs, lower_bounds }) = row.unfinished {
                fields["unfinished_runs"] = runs.into();
                fields["lower_bounds"] = lower_bounds.join(" ").into();
            }

            let cells = COLUMNS.map(|column| match &fields[column] {
                Value::Null => String::new(),
                Value::String(text) => on_one_line(text),
                number => number.to_string(),
            });
            text += &csv::line(&cells, b',');
        }
    }
    out.write_all(text.as_bytes())
}

/// Prints a JSON object for each combination of settings. [`Measurement::read`] reads it again.
pub fn json(
    mut out: impl Write,
    measurements: &[Measurement],
    site: Option<&str>,
) -> io::Result<()> {
    #[derive(Serialize)]
    struct MeasurementJson<'a> {
        quantities: Vec<QuantityRow>,
        #[serde(flatten)]
        measurement: &'a Measurement,
    }
    for measurement in measurements {
        let quantities = rows(measurement, site);
        let object = MeasurementJson {
            quantities,
            measurement,
        };
        writeln!(out, "{}", serde_json::to_string(&object)?)?;
    }
    Ok(())
}
