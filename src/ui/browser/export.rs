//! Exports a run's events, by replaying the run.

use flotilla_app::effect::EventsFormat;
use flotilla_app::job::{Job, SLICE};
use flotilla_explain::Run;
use flotilla_explain::export::{Exporter, log_line};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::World;
use flotilla_timeline::Moment;
use js_sys::Array;

use crate::ui::widgets::download;

/// The browser receives the text in pieces of this many bytes.
const PIECE: usize = 1 << 20;

pub(super) async fn save(job: &Job, run: Run, until: Moment, format: EventsFormat) {
    let mut head = String::new();
    match format {
        EventsFormat::Text(lang) => {
            let write = |world: &World, text: &mut String| *text += &log_line(world, lang);
            replay(job, run, until, head, write).await;
        }
        EventsFormat::ForPrograms(format) => {
            let mut exporter = Exporter::new(format);
            exporter.begin(false, &mut head);
            let write = |world: &World, text: &mut String| exporter.event(world, text);
            replay(job, run, until, head, write).await;
        }
    }
}

/// `write` appends an event to the text.
async fn replay(
    job: &Job,
    mut run: Run,
    until: Moment,
    mut text: String,
    mut write: impl FnMut(&World, &mut String),
) {
    let pieces = Array::new();
    while run.ticks() < until.tick {
        match run.advance(until.at) {
            Advance::Event => write(run.world(), &mut text),
            Advance::Script => {}
            Advance::Idle => break,
        }
        if text.len() > PIECE {
            pieces.push(&download::piece(&text));
            text.clear();
        }
        if run.ticks().is_multiple_of(SLICE) {
            job.pause(run.ticks() as f64 / until.tick as f64).await;
        }
    }
    pieces.push(&download::piece(&text));
    download::file(&job.file, download::PLAIN, &pieces);
}
