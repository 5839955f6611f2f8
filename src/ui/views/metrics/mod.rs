//! The metrics: plots on a common time axis, and the totals up to the playhead. Pointer and keys
//! read the plots at a time, or move the playhead there.

mod dashboard;
pub(crate) mod plots;
pub(crate) mod texts;
pub(crate) mod totals;

use dashboard::{dashboard, faults, standstills, summary};
use flotilla_app::by_address::ByAddress;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::MetricsView;
use flotilla_raft::Time;
use flotilla_simulator::metrics::CELL;
use flotilla_text::i18n::{Lang, add_sentence, with_decimal_sign};
use plots::{MetricPlot, plots, position};
use texts::MetricsTexts;
use totals::totals;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::axis::{Gesture, Wheel, Window, tools, use_gestures};
use crate::ui::widgets::hooks::{use_act, use_size};
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::{Decimal, use_lang};
use crate::ui::widgets::theme::use_theme;

/// Bins per Page Up or Page Down.
const LEAP: isize = 10;
/// The shortest window in µs.
const SHORTEST: f64 = 10.0 * CELL.as_micros() as f64;

#[derive(Properties, PartialEq)]
pub(crate) struct MetricsProps {
    pub(crate) view: ByAddress<MetricsView>,
    pub(crate) session: Session,
    /// Stands above the plots.
    pub(crate) offer: Html,
    /// Stands below the plots.
    pub(crate) further: Html,
    /// Stands after the buttons that zoom.
    pub(crate) switches: Html,
}

/// The plots act as a slider whose value is the time being read.
#[component]
pub(crate) fn Metrics(props: &MetricsProps) -> Html {
    let texts = MetricsTexts::new(use_lang());
    let view = &props.view;
    // `None` reads at the playhead.
    let read = use_state_eq(|| None::<Time>);
    let area = use_node_ref();
    let (width, _) = use_size(&area).unwrap_or_default();
    let width = width / use_theme().figure;
    let copied = use_state_eq(|| None);
    let bin_index = view.place(read.unwrap_or(view.now));

    let gestures = PlotGestures {
        view: view.clone(),
        session: props.session.clone(),
        on_act: use_act(),
        area: area.clone(),
        read: read.setter(),
        bin_index,
    };
    let on_gesture = Callback::from(move |gesture| gestures.apply(gesture));
    // The plain wheel scrolls the plots, because they do not all fit.
    use_gestures(&area, Wheel::Scrolls, on_gesture.clone());

    let session = &props.session;
    let names = session.names();
    let has_clients = !session.run().is_trace;
    let main_plots = session.timeline(|timeline| {
        dashboard(
            view,
            timeline.branch(),
            bin_index,
            &names,
            has_clients,
            texts,
        )
    });
    let plots = plots(view, bin_index, texts);

    let begin = view.begin(bin_index);
    let until = view.until(bin_index);
    let from_to = texts.stretch(&seconds(begin, texts.lang()), &seconds(until, texts.lang()));
    let from_to = html! { <p class="metrics-time">{ from_to }</p> };
    let spoken = spoken_reading(view, bin_index, main_plots.iter().chain(&plots), texts);
    let last = view.bins.len().saturating_sub(1);
    let cursor = html! {
        <>
            <div class="metrics-read" style={position(view, begin, until)}></div>
            <div class="metrics-head" style={position(view, view.now, view.now)}></div>
        </>
    };

    let content = html! {
        <div class="scroller metrics-page" role="group" aria-label={texts.title()} tabindex="0">
            <div class="metrics-tools row">
                if view.end > Time::ZERO {
                    <p class="metrics-summary">{ summary(view, texts) }</p>
                }
                { props.offer.clone() }
                if view.end > Time::ZERO { { tools(&on_gesture, Some(view.whole), props.switches.clone(), texts.lang()) } }
            </div>
            if view.end == Time::ZERO { <p class="empty">{ texts.empty() }</p> }
            <div ref={area} class="metrics-plots" hidden={view.end == Time::ZERO} role="slider" tabindex="0"
                aria-label={texts.reading()} aria-valuemin="0" aria-valuemax={last.to_string()}
                aria-valuenow={bin_index.to_string()} aria-valuetext={spoken} onblur={move |_| read.set(None)}>
                <div class="dashboard">
                    { from_to.clone() }
                    { session.timeline(|timeline| faults(view, timeline.branch(), width, texts)) }
                    { for main_plots.into_iter().map(MetricPlot::html) }
                    { ticks(view, texts) }
                    <div class="metrics-over">{ standstills(view, texts) }{ cursor.clone() }</div>
                </div>
                <p class="hint">{ texts.shaded() }</p>
                <div class="further-plots">
                    { from_to }
                    { for plots.into_iter().map(MetricPlot::html) }
                    { ticks(view, texts) }
                    <div class="metrics-over">{ cursor }</div>
                </div>
            </div>
            <p class="hint">{ texts.hint() }</p>
            if !view.complete {
                <p class="sub" role="status">{ texts.coming() }</p>
            }
            { props.further.clone() }
            { totals(view, &copied, texts) }
        </div>
    };
    panel("panel-metrics", texts.title(), Html::default(), content)
}

/// The values of the plots at one bin, for a screen reader.
fn spoken_reading<'a>(
    view: &MetricsView,
    bin_index: usize,
    plots: impl Iterator<Item = &'a MetricPlot>,
    texts: MetricsTexts,
) -> String {
    let begin = seconds(view.begin(bin_index), texts.lang());
    let until = seconds(view.until(bin_index), texts.lang());
    let mut spoken = texts.spoken_stretch(&begin, &until);
    if view.stood_still_in(bin_index) * 2 > view.length(bin_index) {
        add_sentence(&mut spoken, texts.stood_still(), texts.lang());
    }

    // A screen reader would need a minute per step for all plots. A table has the counts of messages.
    for plot in plots.filter(|plot| !plot.is_of_messages) {
        add_sentence(&mut spoken, &plot.spoken(texts), texts.lang());
    }
    spoken
}

struct PlotGestures {
    view: ByAddress<MetricsView>,
    session: Session,
    on_act: Callback<Act>,
    area: NodeRef,
    read: UseStateSetter<Option<Time>>,
    /// The bin being read.
    bin_index: usize,
}

impl PlotGestures {
    fn pause_at(&self, at: Time) {
        self.on_act.emit(Act::Halt);
        self.on_act.emit(Act::Seek(at));
    }

    fn look_at(&self, window: Window) {
        let from = Time(window.from as u64);
        let until = Time(window.until() as u64);
        self.session.look_at_metrics(Some((from, until)));
    }

    fn apply(&self, gesture: Gesture) -> bool {
        let Self { view, session, .. } = self;
        let end = view.end.0 as f64;

        // Ask the session, because gestures come faster than new views.
        let zoomed = session.metrics_in_view();
        let (from, until) = zoomed.unwrap_or((view.from, view.axis));
        let span = until.since(from).as_micros() as f64;
        let from = from.0 as f64;
        let mut window = Window { from, span };

        let width = self
            .area
            .cast::<Element>()
            .map_or(1.0, |area| area.client_width().max(1).into());
        let time = |x: f64| Time((from + x / width * span) as u64).min(view.end);

        match gesture {
            Gesture::Drag(_) if zoomed.is_none() => {}
            Gesture::Drag(by) => return self.apply(Gesture::Pan(-by.x / width)),
            Gesture::Pan(part) => {
                window.pan(part, end);
                self.look_at(window);
            }
            Gesture::Zoom(times, x) => {
                let about = x.map_or(view.begin(self.bin_index), time);
                window.zoom(times.max(SHORTEST / span), about.0 as f64, end);
                if times > 1.0 && window.from <= 0.0 && window.until() >= end {
                    session.look_at_metrics(None);
                } else {
                    self.look_at(window);
                }
            }
            Gesture::ShowAll => session.look_at_metrics(None),

            Gesture::Hover(at) => self.read.set(at.map(|at| time(at.x))),
            Gesture::Press { at, .. } => self.pause_at(time(at.x)),
            Gesture::Enter => self.pause_at(view.until(self.bin_index)),
            Gesture::Escape => return false,
            // As on any slider, Page Up increases the value.
            Gesture::Page(part) => self.step(if part < 0.0 { LEAP } else { -LEAP }),
            Gesture::Arrow { arrow, .. } => self.step(match arrow {
                Arrow::Left | Arrow::Down => -1,
                Arrow::Right | Arrow::Up => 1,
                Arrow::Home => isize::MIN,
                Arrow::End => isize::MAX,
            }),
        }
        true
    }

    fn step(&self, bins: isize) {
        let bin_index = self.bin_index.saturating_add_signed(bins);
        let last = self.view.bins.len().saturating_sub(1);
        self.read.set(Some(self.view.begin(bin_index.min(last))));
    }
}

/// Renders the time axis below the plots.
fn ticks(view: &MetricsView, texts: MetricsTexts) -> Html {
    let span = view.axis.since(view.from);
    let ticks = (0..=4).map(|quarter: u64| {
        let at = Time(view.from.0 + span.as_micros() * quarter / 4);
        // Whole milliseconds suffice, because a cell is longer.
        html! { <span>{ seconds(Time(at.0 / 1_000 * 1_000), texts.lang()) }</span> }
    });
    html! { <p class="metrics-ticks mono">{ for ticks }</p> }
}

/// Formats a time without trailing zeros.
fn seconds(at: Time, lang: Lang) -> String {
    with_decimal_sign(format_args!("{}\u{a0}s", Decimal(at.0 as f64 / 1e6)), lang)
}
