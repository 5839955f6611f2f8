//! Writes a run as text for other programs.
//!
//! An [`Exporter`] sees the world after each event and appends to a `String`, so a long run never has to fit in memory.

mod json_lines;
mod shiviz;

use flotilla_simulator::sim::World;
use flotilla_text::i18n::Lang;
use serde::Serialize;
use shiviz::VectorClocks;

use crate::wording::event_lines;

/// Returns one line of JSON.
pub fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("the names of all fields are texts")
}

/// The world's last event as a line of the event log: its time, its number, its cause, and what happened.
pub fn log_line(world: &World, lang: Lang) -> String {
    let mut text = format!("{} #{}", world.now(), world.events());
    if world.cause().0 > 0 {
        text += &format!(" ←#{}", world.cause().0);
    }

    for (place, line) in event_lines(world).enumerate() {
        text += if place == 0 { ": " } else { " " };
        text += &line.text(lang);
    }
    text + "\n"
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Format {
    /// One JSON object for each event, with all its happenings.
    JsonLines,
    /// A log with vector clocks for the space-time diagrams of <https://bestchai.bitbucket.io/shiviz>.
    ShiViz,
}

/// Writes one run, or several one after another.
#[derive(Clone, Debug)]
pub struct Exporter(ExportState);

#[derive(Clone, Debug)]
enum ExportState {
    JsonLines,
    ShiViz(VectorClocks),
}

impl Exporter {
    pub fn new(format: Format) -> Self {
        Self(match format {
            Format::JsonLines => ExportState::JsonLines,
            Format::ShiViz => ExportState::ShiViz(VectorClocks::default()),
        })
    }

    /// Writes the header of the file, for one run or for several.
    pub fn begin(&self, of_several: bool, out: &mut String) {
        if let ExportState::ShiViz(_) = self.0 {
            shiviz::header(of_several, out);
        }
    }

    /// Writes the header of one run among several, and resets the vector clocks.
    pub fn begin_run(&mut self, title: &str, seed: u64, out: &mut String) {
        match &mut self.0 {
            ExportState::JsonLines => json_lines::run(title, seed, out),
            ExportState::ShiViz(clocks) => {
                *clocks = VectorClocks::default();
                shiviz::run(title, seed, out);
            }
        }
    }

    /// Writes the world's last event. The exporter must see every event of a run, in order.
    pub fn event(&mut self, world: &World, out: &mut String) {
        match &mut self.0 {
            ExportState::JsonLines => json_lines::event(world, out),
            ExportState::ShiViz(clocks) => clocks.event(world, out),
        }
    }
}
