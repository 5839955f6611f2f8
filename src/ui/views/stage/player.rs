//! Keeps the stage going from frame to frame: it takes a new scene from the session, starts motions
//! for its differences to the last one, and draws.

use std::rc::Rc;

use flotilla_app::session::Session;
use flotilla_app::session::view::{
    ClientView, NodeView, RoleView, Scene, SceneClient, SceneRegion, SceneServer,
};
use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_text::i18n::{Lang, labelled, list, paragraph, say};
use itertools::join;
use web_sys::HtmlCanvasElement;

use super::cast::ClientCast;
use super::frame::{Attention, Frame};
use super::label::LabelBox;
use super::layout::{FEW_SERVERS, Layout, StageRoom};
use super::message_buttons::MessageButton;
use super::motion::Motions;
use super::proxy::setback_lines;
use super::regions::describe;
use super::river::Mouth;
use super::sizes::ClientLook;
use super::stands::{Stand, StandForm, StandOwner};
use super::target::HitTarget;
use super::texts::{SceneTexts, client_lines};
use super::timer_note::TimerNote;
use crate::ui::widgets::hooks::FrameRequest;
use crate::ui::widgets::pen::{Pen, canvas_context};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::Theme;

/// The distance in pixels at which a mouse still hits a message.
pub(super) const MOUSE_REACH: f64 = 14.0;

/// The width and height of the button that opens the menu of a server without a label, in pixels.
pub(super) const MENU_BUTTON: f64 = 24.0;
/// The width that *Time out* or *Write* needs under a server.
const QUICK_BUTTON: f64 = 84.0;

/// The inputs of a frame that come from the page.
#[derive(Clone, PartialEq)]
pub(super) struct PlayerInputs {
    pub session: Session,
    pub room: StageRoom,
    pub theme: Rc<Theme>,
    pub lang: Lang,
    pub reduced_motion: bool,
    pub attention: Attention,
    /// The message that stands in the table of logs.
    pub message_in_table: Option<u64>,
}

impl PlayerInputs {
    /// The preview of a cut shows everything.
    fn scene(&self, before: Option<&Scene>) -> Scene {
        let is_cutting = self.attention.draft.is_some() || self.attention.link_ends.is_some();
        if !is_cutting && let Some(scene) = self.session.known_scene() {
            return scene;
        }

        let mut scene = self.session.scene(before);
        if let Some(message) = self.message_in_table {
            scene.leave_to_table(message);
        }
        scene
    }
}

/// The elements over the canvas, for hands, keys and screen readers. Places are in pixels of the page.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Overlay {
    pub buttons: Vec<ServerButton>,
    pub messages: Vec<MessageButton>,
    /// The centre, width, height and text of the one box that stands for all clients.
    pub client: Option<(Point, f64, f64, String)>,
    pub stands: Vec<(StandElement, LabelBox)>,
    pub regions: Vec<RegionButton>,
    pub timer_note: Option<TimerNote>,
    pub tip: Option<StageTip>,
    pub is_pointing: bool,
    pub shows_one_servers_view: bool,
}

/// The name of a region.
#[derive(Clone, PartialEq)]
pub(super) struct RegionButton {
    pub region: SceneRegion,
    pub area: LabelBox,
    /// Its lines, in words for a screen reader.
    pub lines: String,
}

#[derive(Clone, PartialEq)]
pub(super) enum StandElement {
    /// One of the lab's clients, which has a card.
    Client(ClientView),
    /// These two have their words for a screen reader.
    Proxy(String),
    Other(String),
}

/// Explains the thing under the mouse.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct StageTip {
    pub text: String,
    pub anchor: Point,
    /// A tip opens towards the middle of the stage, and so away from its thing.
    pub opens_down: bool,
    pub is_instant: bool,
}

#[derive(Clone, PartialEq)]
pub(super) struct ServerButton {
    pub node: NodeView,
    pub name: Rc<str>,
    pub centre: Point,
    pub radius: f64,
    pub offers_timeout: bool,
    pub offers_write: bool,
    /// `None` on a crowded stage.
    pub menu: Option<MenuOpener>,
    /// The words that restart it.
    pub restart: Option<LabelBox>,
    /// Empty while time runs: a screen reader would repeat it at every change.
    pub details: String,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum MenuOpener {
    Label(LabelBox),
    /// The middle of a button that stands in for a label without room.
    Chevron(Point),
}

/// Points are in pixels of the page, from the stage's corner.
#[derive(Default)]
pub(super) struct StagePlayer {
    shown: Option<Shown>,
    motions: Motions,
    pub mouse: Option<Point>,
    /// A server that is dragged to another group, and its distance from its seat.
    pub dragged: Option<(NodeId, Point)>,
}

struct Shown {
    setting: PlayerInputs,
    scene: Scene,
    groups: Vec<NodeSet>,
    mouths: Vec<Mouth>,
    layout: Layout,
}

impl StagePlayer {
    pub fn next_frame(&self) -> FrameRequest {
        self.motions.next_frame()
    }

    /// Goes on to the session's moment, `seconds` after the last frame. `mouths` measures the rivers of the table.
    pub fn advance(
        &mut self,
        setting: &PlayerInputs,
        seconds: f64,
        mouths: &dyn Fn() -> Vec<Mouth>,
    ) {
        let before = self.shown.take();
        let scene = setting.scene(before.as_ref().map(|before| &before.scene));

        let mut groups = setting
            .attention
            .draft
            .as_ref()
            .unwrap_or(&scene.groups)
            .clone();
        groups.retain(|group| !group.is_empty());
        let mouths = if groups.len() > 1 {
            mouths()
        } else {
            Vec::new()
        };

        let shape = |scene: &Scene| {
            let servers = NodeSet::from_iter(scene.servers.iter().map(|server| server.node.id));
            (
                servers,
                scene.occupied_regions(),
                scene.viewer,
                scene.hidden,
                scene.is_free,
            )
        };
        let before = before.filter(|before| {
            before.setting.room == setting.room && shape(&before.scene) == shape(&scene)
        });
        let has_jumped = before
            .as_ref()
            .is_none_or(|before| before.scene.jump_id != scene.jump_id);

        self.motions.advance(seconds);
        if has_jumped {
            self.motions = Motions::default();
        } else if let Some(before) = &before {
            self.motions.follow(&before.scene, &scene);
            if before.groups != groups {
                self.motions.regroup(&before.layout);
            }
        }

        let cast = |scene: &Scene| ClientCast::of(scene, &groups, setting.room);
        let layout = before
            .filter(|before| cast(&before.scene) == cast(&scene))
            .filter(|before| before.groups == groups && before.mouths == mouths)
            .map(|before| before.layout);
        let mut layout =
            layout.unwrap_or_else(|| Layout::of(&scene, setting.room, &groups, &mouths));
        layout.rivers.is_preview = setting.attention.draft.is_some();
        layout.regions.follow_links(&scene, &groups);

        let mut shown = Shown {
            setting: setting.clone(),
            scene,
            groups,
            mouths,
            layout,
        };
        shown.place_messages();

        let frame = shown.frame(&shown.layout, &self.motions, &setting.attention);
        let ends = Vec::from_iter(shown.scene.lost.iter().map(|lost| frame.end_of(lost)));
        self.motions.break_lost(&shown.scene, &ends);
        if has_jumped || setting.reduced_motion {
            self.motions.finish();
        }
        self.shown = Some(shown);
    }

    pub fn draw(&self, canvas: &HtmlCanvasElement) -> Option<Overlay> {
        let shown @ Shown {
            setting,
            scene,
            layout,
            ..
        } = self.shown.as_ref()?;

        let target = self.mouse.and_then(|mouse| self.target(mouse, MOUSE_REACH));
        let mut attention = setting.attention.clone();
        let takes_presses = matches!(canvas.closest("[inert]"), Ok(None));
        attention.offers_restart =
            scene.offers_crash && takes_presses && attention.link_ends.is_none();
        match target {
            Some(HitTarget::Server(id) | HitTarget::Label(id)) => attention.hovered = Some(id),
            Some(HitTarget::Link(one, other)) => attention.hovered_link = Some((one, other)),
            Some(HitTarget::Line(ends)) => attention.hovered_line = Some(ends),
            _ => {}
        }

        let dragging = self.dragged.and_then(|(id, by)| {
            let mut seats = layout.seats.clone();
            let seat = seats.get_mut(layout.position_of(id))?;
            *seat = seat.moved(by.x / layout.scale, by.y / layout.scale);
            Some(layout.reseated(seats))
        });
        let moved = dragging.or_else(|| self.motions.gliding(layout));
        let frame = shown.frame(moved.as_ref().unwrap_or(layout), &self.motions, &attention);

        let ctx = canvas_context(canvas, setting.room.size.0, setting.room.size.1)?;
        ctx.scale(layout.scale, layout.scale).ok()?;
        ctx.clear_rect(0.0, 0.0, layout.size.0, layout.size.1);
        frame.draw(&Pen::new(&ctx, &setting.theme));

        let tip = target
            .as_ref()
            .and_then(|target| self.tip(target, shown, &frame));
        Some(Overlay {
            buttons: shown.buttons(&attention),
            messages: frame.message_buttons(),
            client: scene
                .client
                .as_ref()
                .filter(|_| layout.sizes.client == ClientLook::TwoLines)
                .map(|client| shown.client_pill(client)),
            stands: shown.stand_elements(&frame),
            regions: shown.region_buttons(&frame),
            timer_note: shown.timer_note(),
            tip,
            shows_one_servers_view: scene.viewer.is_some(),
            is_pointing: target.is_some_and(|target| !matches!(target, HitTarget::Sign(_))),
        })
    }

    fn tip(&self, target: &HitTarget, shown: &Shown, frame: &Frame) -> Option<StageTip> {
        // The way to a resting message leads along its link, whose tip would cover it.
        let has_resting_message = !frame.scene.is_playing && !frame.scene.flights.is_empty();
        if self.dragged.is_some()
            || has_resting_message && matches!(target, HitTarget::Link(..) | HitTarget::Line(_))
        {
            return None;
        }

        let (anchor, opens_down) = match *target {
            HitTarget::Server(id) => shown.beside(id)?,
            _ => (self.mouse?, self.mouse?.y < shown.setting.room.size.1 / 2.0),
        };
        Some(StageTip {
            text: frame.explain(target)?,
            anchor,
            opens_down,
            is_instant: matches!(target, HitTarget::Server(_)),
        })
    }

    /// Looks at the last picture, which can be half a second old with reduced motion.
    pub fn target(&self, point: Point, reach: f64) -> Option<HitTarget> {
        let shown = self.shown.as_ref()?;
        let attention = &shown.setting.attention;
        let scale = shown.layout.scale;
        let frame = shown.frame(&shown.layout, &self.motions, attention);
        match frame.target(point.times(1.0 / scale), reach / scale)? {
            HitTarget::Flight(flight, at) => Some(HitTarget::Flight(flight, at.times(scale))),
            HitTarget::Link(..) | HitTarget::Line(_) if attention.draft.is_some() => None,
            HitTarget::Line(_) if attention.link_ends.is_some() => None,
            HitTarget::Link(..) | HitTarget::Line(_) | HitTarget::Label(_)
                if shown.scene.is_figure =>
            {
                None
            }
            target => Some(target),
        }
    }

    /// Ends a drag. Returns the dragged server and the other server that is nearest to it.
    pub fn drop_dragged(&mut self) -> Option<(NodeId, NodeId)> {
        let (id, by) = self.dragged.take()?;
        let Shown { scene, layout, .. } = self.shown.as_ref()?;
        let at = layout
            .seats
            .get(layout.position_of(id))?
            .moved(by.x / layout.scale, by.y / layout.scale);

        let others = layout
            .seats
            .iter()
            .enumerate()
            .filter(|seat| seat.0 != layout.position_of(id));
        let nearest =
            others.min_by(|one, other| at.distance(*one.1).total_cmp(&at.distance(*other.1)));
        Some((id, scene.servers[nearest?.0].node.id))
    }
}

impl Layout {
    /// The middle of the button for a server's menu, in pixels of the page. `has_quick`: a button stands below the disc.
    pub fn menu_button(&self, seat: Point, radius: f64, has_quick: bool) -> Point {
        // It stands outside the ring. At the top, it takes the left side.
        let side = if (seat.x - self.centre.x).abs() < 1.0 {
            -1.0
        } else {
            self.side(seat)
        };
        // In the lower half it stands below the disc, away from the neighbour.
        let down = if !self.regions.is_empty() {
            0.0
        } else if seat.y > self.centre.y + 1.0 {
            1.0
        } else {
            -1.0
        };

        let radius = radius * self.scale;
        let taken = if down > 0.0 && has_quick {
            radius.max(QUICK_BUTTON / 2.0)
        } else {
            radius
        };
        let menu = seat.times(self.scale).moved(
            side * (taken + MENU_BUTTON / 2.0 - 3.0),
            down * radius.max(38.0),
        );

        let inside = |at: f64, length: f64| {
            at.min(length * self.scale - MENU_BUTTON / 2.0)
                .max(MENU_BUTTON / 2.0)
        };
        Point::new(inside(menu.x, self.size.0), inside(menu.y, self.size.1))
    }
}

impl Shown {
    /// The messages that a crash takes stay where they were, although their server's marks are gone.
    fn place_messages(&mut self) {
        let old = std::mem::take(&mut self.layout.nudges);
        let new = self
            .frame(&self.layout, &Motions::default(), &self.setting.attention)
            .nudges();

        let has_crashed = self.scene.unsent().any(|(_, is_lost)| is_lost);
        let are_same = old
            .iter()
            .map(|(id, _)| id)
            .eq(new.iter().map(|(id, _)| id));
        self.layout.nudges = if has_crashed && are_same { old } else { new };
    }

    fn frame<'a>(
        &'a self,
        layout: &'a Layout,
        motions: &'a Motions,
        attention: &'a Attention,
    ) -> Frame<'a> {
        Frame {
            scene: &self.scene,
            layout,
            motions,
            attention,
            lang: self.setting.lang,
        }
    }

    /// Returns a point next to a server, on the side of the stage's middle.
    /// Also returns `true` if the point lies below the server.
    fn beside(&self, id: NodeId) -> Option<(Point, bool)> {
        let layout = &self.layout;
        let seat = *self.layout.seats.get(self.layout.position_of(id))?;
        let down = if seat.y < layout.size.1 / 2.0 {
            0.7
        } else {
            -1.2
        };
        let point = seat.moved(0.0, down * layout.sizes.radius(1.0));
        Some((point.times(layout.scale), down > 0.0))
    }

    /// See [`Overlay::client`].
    fn client_pill(&self, client: &SceneClient) -> (Point, f64, f64, String) {
        let Self {
            setting, layout, ..
        } = self;
        let [title, state] = client_lines(client, setting.lang).swap_remove(0);
        let (width, height) = layout.sizes.pill();

        // The number of waiting clients changes in every frame of a load.
        let is_steady = client.newest.is_some() || !setting.session.is_playing();
        let text = if is_steady {
            labelled(&title, &state, setting.lang)
        } else {
            title
        };
        (
            layout.client.times(layout.scale),
            width * layout.scale,
            height * layout.scale,
            text,
        )
    }

    fn stand_elements(&self, frame: &Frame) -> Vec<(StandElement, LabelBox)> {
        let lang = self.setting.lang;
        let scale = self.layout.scale;
        let element = |stand: &Stand| {
            if let Some(&client) = frame.client_at(stand) {
                return StandElement::Client(client);
            }

            // A small stand leaves out words that a screen reader should get.
            let words = frame.words_of(&Stand {
                form: StandForm::Wide,
                ..*stand
            });
            let label = labelled(&words.name, &words.belief, lang);
            match self
                .scene
                .proxy()
                .filter(|_| stand.owner == StandOwner::Proxy)
            {
                Some(proxy) => {
                    let setback = proxy.setback.map(|setback| setback_lines(setback, lang));
                    let parts = [label].into_iter().chain(setback.into_iter().flatten());
                    StandElement::Proxy(list(parts, lang))
                }
                None => StandElement::Other(label),
            }
        };

        let stands = self.layout.stands.iter().map(|stand| {
            let (width, height) = stand.size;
            let area = (stand.middle.times(scale), width * scale, height * scale);
            (element(stand), area)
        });
        stands.collect()
    }

    fn region_buttons(&self, frame: &Frame) -> Vec<RegionButton> {
        let Layout { regions, scale, .. } = &self.layout;
        let lang = self.setting.lang;
        let buttons = regions.boxes.iter().map(|its| {
            let (middle, (width, height)) = frame.title_area(its);
            let lines = regions
                .lines
                .iter()
                .filter(|line| line.ends.contains(&its.region));
            RegionButton {
                region: its.region,
                area: (
                    middle.times(*scale),
                    width * scale,
                    (height * scale).max(MENU_BUTTON),
                ),
                lines: join(lines.map(|line| describe(line, lang)), "; "),
            }
        });
        buttons.collect()
    }

    fn timer_note(&self) -> Option<TimerNote> {
        let servers = &self.scene.servers;
        let has_timers = servers.iter().any(|server| server.timer.is_some());
        let has_room = self.groups.len() <= 1 && self.scene.regions.is_empty();
        if !self.scene.is_untouched || !has_timers || !has_room {
            return None;
        }

        let is_waiting = |server: &SceneServer| {
            server.node.role == RoleView::Follower && server.node.term == Term::ZERO
        };
        TimerNote::of(&self.layout, servers.iter().all(is_waiting))
    }

    fn buttons(&self, attention: &Attention) -> Vec<ServerButton> {
        let layout = &self.layout;
        let texts = SceneTexts::new(self.setting.lang);
        let at_rest = Motions::default();
        let frame = self.frame(layout, &at_rest, attention);
        let is_playing = self.setting.session.is_playing();
        let scale = layout.scale;
        let scaled = |(middle, width, height): LabelBox| {
            (middle.times(scale), width * scale, height * scale)
        };

        let buttons = self
            .scene
            .servers
            .iter()
            .zip(&layout.seats)
            .map(|(server, &seat)| {
                let centre = seat.times(layout.scale);
                let radius = layout.sizes.radius(at_rest.size(server)) * layout.scale;
                let has_quick = server.offers_timeout || server.offers_write;
                let (menu, restart) = if layout.sizes.has_labels {
                    let (menu, restart) = frame.label(layout.position_of(server.node.id)).boxes();
                    (Some(MenuOpener::Label(scaled(menu))), restart.map(scaled))
                } else {
                    let middle = layout.menu_button(seat, radius / scale, has_quick);
                    let has_room = layout.seats.len() <= FEW_SERVERS;
                    (has_room.then_some(MenuOpener::Chevron(middle)), None)
                };
                ServerButton {
                    node: server.node.clone(),
                    offers_timeout: server.offers_timeout,
                    offers_write: server.offers_write,
                    name: server.name.clone(),
                    centre,
                    radius,
                    menu,
                    restart,
                    details: if is_playing {
                        String::new()
                    } else {
                        let loss = server.crash_loss(texts.lang());
                        let loss =
                            loss.map(|loss| say!(texts.lang(), "A crash would lose {loss}.", loss));
                        paragraph(
                            [texts.spoken(server, &self.scene)].into_iter().chain(loss),
                            texts.lang(),
                        )
                    },
                }
            });
        buttons.collect()
    }
}
