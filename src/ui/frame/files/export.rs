//! Exports a run's events for other programs. The export replays the run a slice per frame, and
//! continues while the tab is hidden.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use js_sys::{Array, Date};
use yew::prelude::*;

use super::name;
use super::texts::EditorTexts;
use crate::export::{Exporter, Format};
use crate::scenario::{Advance, Run};
use crate::timeline::Moment;
use crate::ui::session::Session;
use crate::ui::widgets::dom;
use crate::ui::widgets::download;
use crate::ui::widgets::hooks::{After, use_frames};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::text::use_lang;

/// The time that a frame may spend on the export.
const FRAME_MILLIS: f64 = 12.0;
/// A hidden tab has no frames, and browsers run its timers at most this often.
const HIDDEN_EVERY_MILLIS: u32 = 1_000;
/// The time per slice in a hidden tab, where the page need not respond.
const HIDDEN_MILLIS: f64 = 500.0;
/// Ticks between two looks at the clock.
const SLICE: usize = 200;
/// The browser receives the text in pieces of this many bytes.
const PIECE: usize = 1 << 20;

pub(crate) struct Export {
    run: Run,
    until: Moment,
    exporter: Exporter,
    text: String,
    pieces: Array,
    name: String,
}

impl Export {
    /// Starts exporting the shown branch up to the playhead.
    pub(crate) fn new(session: &Session, format: Format) -> Self {
        let (run, until) = session.replay();
        let ending = match format {
            Format::JsonLines => "jsonl",
            Format::ShiViz => "shiviz.log",
        };
        let exporter = Exporter::new(format);
        let mut text = String::new();
        exporter.begin(false, &mut text);
        Self {
            name: name::of(run.scenario(), ending),
            run,
            until,
            exporter,
            text,
            pieces: Array::new(),
        }
    }

    /// Works for `millis`. Returns `true` when the export is complete.
    fn work(&mut self, millis: f64) -> bool {
        let begun = Date::now();
        while Date::now() - begun < millis {
            for _ in 0..SLICE {
                if self.run.ticks() >= self.until.tick {
                    return true;
                }
                match self.run.advance(self.until.at) {
                    Advance::Event => self.exporter.event(self.run.world(), &mut self.text),
                    Advance::Script => {}
                    Advance::Idle => return true,
                }
            }
            if self.text.len() > PIECE {
                self.flush();
            }
        }
        false
    }

    fn flush(&mut self) {
        self.pieces.push(&download::piece(&self.text));
        self.text.clear();
    }

    fn save(&mut self) {
        self.flush();
        download::pieces(&self.name, &self.pieces);
    }
}

/// An [`Export`] as a property, compared by pointer.
#[derive(Clone)]
pub(crate) struct ExportRef(Rc<RefCell<Export>>);

impl ExportRef {
    pub(crate) fn new(export: Export) -> Self {
        Self(Rc::new(RefCell::new(export)))
    }
}

impl PartialEq for ExportRef {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ExportingProps {
    pub(crate) export: ExportRef,
    /// Called when the export completes or is stopped.
    pub(crate) on_end: Callback<()>,
}

/// Drives an export, and shows its progress and a button that stops it.
#[component]
pub(crate) fn Exporting(props: &ExportingProps) -> Html {
    let texts = EditorTexts::new(use_lang());
    let update = use_force_update();
    let work = use_callback(
        (props.export.clone(), props.on_end.clone()),
        move |millis: f64, (export, on_end)| {
            let mut export = export.0.borrow_mut();
            if export.work(millis) {
                export.save();
                on_end.emit(());
            } else {
                update.force_update();
            }
        },
    );
    // The frames end when `on_end` unmounts this component.
    let frame = use_callback(work.clone(), |_: f64, work| {
        work.emit(FRAME_MILLIS);
        After::Frame
    });
    use_frames(frame);
    use_effect_with(work, |work| {
        let work = work.clone();
        let interval = Interval::new(HIDDEN_EVERY_MILLIS, move || {
            if dom::document().is_some_and(|document| document.hidden()) {
                work.emit(HIDDEN_MILLIS);
            }
        });
        move || drop(interval)
    });
    let export = props.export.0.borrow();
    let part = export.run.ticks() as f64 / export.until.tick.max(1) as f64;
    html! {
        <>
            <label class="export">
                <span>{ texts.exporting(&export.name) }</span>
                <progress max="1" value={Decimal(part).to_string()} />
            </label>
            <button type="button" onclick={props.on_end.reform(|_| ())}>{ texts.stop() }</button>
        </>
    }
}
