//! The ribbon shows the whole run, with a playhead that the user can drag.

use std::cell::Cell;
use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::act::{Act, jump};
use flotilla_app::session::view::TimeView;
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

use super::stops::{ribbon_axis, stop_marks};
use super::texts::TransportTexts;
use crate::ui::views::stage::ribbon::RibbonPicture;
use crate::ui::widgets::arrows::Arrow;
use crate::ui::widgets::hooks::{FrameRequest, use_frames, use_size};
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::use_theme;
use crate::ui::workbench::context::RunContext;

#[derive(Default)]
struct Ribbon {
    canvas: NodeRef,
    track: NodeRef,
    head: NodeRef,
    tip: NodeRef,
    /// During a drag: the axis, which must not change under the pointer, and `true` if the run was playing.
    drag: Cell<Option<(Time, bool)>>,
    /// The time under the pointer, from the start of a drag until the run is there.
    sought: Cell<Option<Time>>,
    /// The drawn position in hundredths of a percent. Smaller moves are invisible, and skipped.
    drawn: Cell<f64>,
}

#[hook]
pub(crate) fn use_ribbon(context: &ByAddress<RunContext>) -> Html {
    let ribbon = use_memo((), |()| Ribbon::default());
    let axis = ribbon.axis(context);
    use_picture(context, &ribbon, axis);
    use_playhead(context, &ribbon, axis);

    let onpointerdown = pointer_callback(&ribbon, context, Ribbon::grab);
    let onpointermove = pointer_callback(&ribbon, context, Ribbon::follow);
    let onlostpointercapture = pointer_callback(&ribbon, context, Ribbon::release);
    let shown = context.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(act) = key(&event, &shown.time) {
            event.prevent_default();
            shown.on_act.emit(act);
        }
    };

    let time = &context.time;
    let texts = TransportTexts::new(context.lang);
    html! {
        <div class="ribbon" role="slider" tabindex="0" aria-label={texts.playhead()}
            aria-valuemin="0" aria-valuemax={axis.0.to_string()} aria-valuenow={time.now.0.to_string()}
            aria-valuetext={texts.at(&time.now.rounded_in(texts.lang()), &time.end.rounded_in(texts.lang()))} {onkeydown}
            {onpointerdown} {onpointermove} {onlostpointercapture}>
            <canvas ref={&ribbon.canvas}></canvas>
            <div ref={&ribbon.track} class="ribbon-track">
                <div class="ribbon-view"><div ref={&ribbon.head} class="ribbon-head"></div></div>
                <span ref={&ribbon.tip} class="ribbon-tip subcard" aria-hidden="true"></span>
                <div>{ stop_marks(context, axis) }</div>
            </div>
        </div>
    }
}

fn pointer_callback(
    ribbon: &Rc<Ribbon>,
    context: &ByAddress<RunContext>,
    handle: fn(&Ribbon, &RunContext, &PointerEvent),
) -> Callback<PointerEvent> {
    let ribbon = ribbon.clone();
    let context = context.clone();
    Callback::from(move |event| handle(&ribbon, &context, &event))
}

fn key(event: &KeyboardEvent, time: &TimeView) -> Option<Act> {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }

    let now = time.now.0;
    let end = time.until.unwrap_or_default().max(time.end).0;
    let page = end / 10;
    Some(match (Arrow::of(event), event.shift_key()) {
        (Some(Arrow::Left | Arrow::Down), true) => jump(true),
        (Some(Arrow::Right | Arrow::Up), true) => jump(false),
        (Some(Arrow::Left | Arrow::Down), false) => Act::PreviousEvent,
        (Some(Arrow::Right | Arrow::Up), false) => Act::NextEvent,
        (Some(Arrow::Home), _) => Act::Seek(Time::ZERO),
        (Some(Arrow::End), _) => Act::SeekEnd,
        _ if event.key() == "PageDown" => Act::Seek(Time(now.saturating_sub(page))),
        _ if event.key() == "PageUp" => Act::Seek(Time((now + page).min(end.max(now)))),
        _ => return None,
    })
}

impl Ribbon {
    /// The time at the right edge.
    fn axis(&self, context: &RunContext) -> Time {
        match self.drag.get() {
            Some((axis, _)) => axis,
            None => ribbon_axis(context),
        }
    }

    fn grab(&self, context: &RunContext, event: &PointerEvent) {
        let is_main_button = event.button() == 0;
        if is_main_button
            && let Some(track) = self.track.cast::<Element>()
            && track.set_pointer_capture(event.pointer_id()).is_ok()
        {
            self.drag
                .set(Some((ribbon_axis(context), context.run.playing)));
            self.sought.set(None);
            context.on_act.emit(Act::Halt);
            self.follow(context, event);
        }
    }

    /// Moves the tip, and the playhead during a drag. Browsers report one move in a frame.
    fn follow(&self, context: &RunContext, event: &PointerEvent) {
        let (Some(track), Some(tip)) = (self.track.cast::<Element>(), self.tip.get()) else {
            return;
        };

        let track = track.get_bounding_client_rect();
        let part = (f64::from(event.client_x()) - track.left()) / track.width().max(1.0);
        let part = part.clamp(0.0, 1.0);
        let there = Time((part * self.axis(context).0 as f64) as u64);

        tip.set_text_content(Some(&there.rounded_in(context.lang)));
        set_style(&self.tip, "left", &format!("{}%", Decimal(part * 100.0)));
        if self.drag.get().is_some() && self.sought.replace(Some(there)) != Some(there) {
            context.on_act.emit(Act::Seek(there));
        }
    }

    /// Resumes playing if the drag interrupted it.
    fn release(&self, context: &RunContext, _: &PointerEvent) {
        if let (Some((_, was_playing)), Some(there)) = (self.drag.take(), self.sought.get()) {
            let plays = was_playing && context.time.until.is_none_or(|until| there < until);
            context
                .on_act
                .emit(if plays { Act::Play } else { Act::Halt });
        }
    }
}

/// Draws the ribbon when it changes. While time runs, that is when the run has grown by a pixel.
#[hook]
fn use_picture(context: &RunContext, ribbon: &Ribbon, axis: Time) {
    let theme = use_theme();
    let whole = use_size(&ribbon.canvas);
    let size = use_size(&ribbon.track);
    let lang = context.lang;
    let session = context.session.clone();
    let content = session.timeline(|timeline| {
        let branch = timeline.branch();
        // The run first fills the axis. Then the axis grows, and squeezes the run.
        let growth = branch.end().at.0 as f64 / axis.0 as f64 + (axis.0 as f64).ln();
        let column = growth * size.unwrap_or_default().0;
        let changes = (!context.run.playing).then(|| (axis, branch.end(), branch.marks().len()));
        (branch.id(), column as u64, changes)
    });

    let canvas = ribbon.canvas.cast::<HtmlCanvasElement>();
    let hidden = session.hidden();
    let now = context.time.now;
    // Of two attempts at a write, the playhead decides which one the headline means.
    let named_writes = context.view.named_writes();
    let past = (!named_writes.is_empty()).then(|| {
        session.timeline(|timeline| {
            let incidents = timeline.branch().incidents();
            incidents.partition_point(|incident| incident.at <= now)
        })
    });
    // The tense of a leader's name changes only when a server changes its role or its term.
    let roles = Vec::from_iter(context.view.nodes.iter().map(|node| (node.role, node.term)));

    let of_playhead = (named_writes, past, roles);
    let is_blank = context.viewer.is_some() || session.stop_asks();
    let of_run = (session.run_id(), content, hidden, is_blank);
    let inputs = (theme, of_playhead, of_run, whole, size, lang);
    use_effect_with(inputs, move |(theme, (named_writes, ..), ..)| {
        if let (Some(canvas), Some((width, height)), Some((lane, _))) = (canvas, whole, size)
            && let Some(ctx) = canvas_context(&canvas, width, height)
        {
            ctx.clear_rect(0.0, 0.0, width, height);
            let ribbon = RibbonPicture {
                size: (lane, height),
                overhang: width - lane,
                axis,
                now,
                named_writes: named_writes.clone(),
                lang,
                names: session.names(),
                hidden,
            };
            let pen = Pen::new(&ctx, theme);
            if is_blank {
                ribbon.draw_blank(&pen);
            } else {
                session.timeline(|timeline| ribbon.draw(&pen, timeline));
            }
        }
    });
}

/// Moves the playhead in each frame.
#[hook]
fn use_playhead(context: &RunContext, ribbon: &Rc<Ribbon>, axis: Time) {
    let inputs = (ByAddress::new(ribbon), context.session.clone(), axis);
    let draw = use_callback(inputs, |_, (ribbon, session, axis)| {
        if ribbon.drag.get().is_none() && !session.timeline(|timeline| timeline.is_under_way()) {
            ribbon.sought.set(None);
        }
        let at = ribbon
            .sought
            .get()
            .map_or(session.clock(), |at| at.0 as f64);
        let drawn = (at / axis.0 as f64 * 1e4).min(1e4).round();
        if ribbon.drawn.replace(drawn) != drawn {
            let to = format!("translateX({}%)", Decimal(drawn / 100.0));
            set_style(&ribbon.head, "transform", &to);
        }
        FrameRequest::Rest
    });
    use_frames(draw);
}

fn set_style(node: &NodeRef, name: &str, value: &str) {
    if let Some(element) = node.cast::<HtmlElement>() {
        // This fails only for a read-only style.
        let _ = element.style().set_property(name, value);
    }
}
