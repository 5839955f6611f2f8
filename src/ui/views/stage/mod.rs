//! The stage: the picture of the cluster. It shows the servers on a ring, and the messages between them. A partition
//! is drawn as a river, and each term has a colour. The table of logs beside it shows what is stored.
//!
//! In each frame the session makes a `Scene`. The `player` compares it with the last scene to start
//! `motion`s, and `frame` draws it on one canvas, at the places of the `layout`. Transparent buttons
//! over the canvas take the input of pointers, keyboards and screen readers.

mod cast;
mod client_card;
mod clients;
mod commit_note;
mod counter;
mod cover;
mod decision;
mod figure;
mod flight_marks;
mod flights;
mod frame;
mod gestures;
mod harm;
mod headline;
mod label;
mod layout;
mod links;
mod marks;
mod message_buttons;
mod motion;
mod names;
mod player;
mod poster;
mod proxy;
mod rafts;
mod regions;
pub(crate) mod ribbon;
mod river;
mod server;
mod shared_seat;
mod signs;
mod sizes;
mod spotlight;
mod stands;
mod still;
mod target;
pub(crate) mod texts;
mod timer_note;
mod unsent;

pub(crate) use cover::{CoverImage, use_cover};
pub(crate) use figure::{FigureMark, FigurePicture};
use flotilla_app::session::Session;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{ClientView, NodeView, RoleView};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::RegionName;
use flotilla_text::i18n::{labelled, list, paragraph, say, text};
use frame::{Attention, side_number};
pub(crate) use gestures::PRESENTED_SERVER;
use gestures::{Gestures, HeldPointer, server_of};
pub(crate) use harm::harm_picture;
pub(crate) use headline::{entry_chip, headline};
use layout::StageRoom;
use marks::Brush;
use player::{
    MENU_BUTTON, MenuOpener, Overlay, PlayerInputs, RegionButton, ServerButton, StagePlayer,
    StageTip, StandElement,
};
pub(crate) use regions::RegionTexts;
use river::Mouth;
pub(crate) use signs::legend;
pub(crate) use sizes::Sizes;
pub(crate) use still::{StillPicture, StillSubject};
use texts::SceneTexts;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

use crate::ui::texts::cluster::node_name;
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{
    CLUSTER, FrameRequest, use_deck_share, use_frames, use_kept_focus, use_size,
};
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::picture::use_drawn_again;
use crate::ui::widgets::point::Point;
use crate::ui::widgets::popover::Dropdown;
use crate::ui::widgets::text::{Decimal, Lang, use_lang};
use crate::ui::widgets::theme::{use_reduced_motion, use_theme};

/// With reduced motion, a running cluster is a series of still pictures. Each lasts this many seconds.
const STILL_SECONDS: f64 = 0.5;

/// A click, tap or key on the stage, with the part of the picture that it hit. Points are in pixels from the stage's top left
/// corner.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Press {
    Server(NodeId),
    Menu(NodeId, Point),
    TimeOut(NodeId),
    Write(NodeId),
    /// A server was dragged next to another one.
    Dropped {
        server: NodeId,
        beside: NodeId,
    },
    /// The lab's client beside this server.
    Client(NodeId),
    /// The words beside a server.
    Label(NodeId, Point),
    /// A message, or an operation on its way.
    Flight(Selection, Point),
    Link(NodeId, NodeId, Point),
    Region(RegionName, Point),
    /// The line between two regions.
    Line(RegionName, RegionName, Point),
    /// The press hit no server, message, link or region.
    Ground,
}

#[derive(Properties, PartialEq)]
pub(crate) struct StageCanvasProps {
    pub session: Session,
    pub selected: Option<Selection>,
    /// The servers that answer a lesson's question. They are circled.
    pub answers: NodeSet,
    /// The groups of a partition while the reader chooses them. Servers can then be dragged.
    pub draft: Option<Vec<NodeSet>>,
    /// The chosen servers while the reader chooses one link to cut.
    #[prop_or_default]
    pub link_ends: Option<NodeSet>,
    /// Each server's label opens its menu.
    pub has_menus: bool,
    /// Renders the card of the client beside a server. Without it, the clients take no presses.
    #[prop_or_default]
    pub client_card: Option<Callback<NodeId, Html>>,
    /// `true` in the lab of a phone. The first press on a client then only chooses it, and the second opens its card.
    #[prop_or_default]
    pub has_phone_frame: bool,
    /// The number of the message that the table of logs shows.
    #[prop_or_default]
    pub message_in_table: Option<u64>,
    pub on_press: Callback<Press>,
}

impl StageCanvasProps {
    const fn is_cutting(&self) -> bool {
        self.draft.is_some() || self.link_ends.is_some()
    }
}

/// Draws the session's scene in every frame, and reports presses. It fills the nearest positioned element around it.
#[component]
pub(crate) fn StageCanvas(props: &StageCanvasProps) -> Html {
    let root = use_node_ref();
    let canvas = use_node_ref();
    let lang = use_lang();
    let theme = use_theme();
    let size = use_size(&root);
    let reduced_motion = use_reduced_motion();

    let presented = (theme.figure > 1.0).then_some(theme.figure);
    let scale = use_deck_share().map(|share| share.scale).or(presented);

    let setting = size.map(|size| PlayerInputs {
        session: props.session.clone(),
        room: StageRoom {
            size,
            scale,
            has_foot: !props.has_phone_frame,
        },
        theme,
        lang,
        reduced_motion,
        message_in_table: props.message_in_table,
        attention: Attention {
            selected: props.selected,
            has_menus: props.has_menus && !props.is_cutting(),
            link_ends: props.link_ends,
            draft: props.draft.clone(),
            ..Attention::default()
        },
    });
    let gestures = Gestures {
        root: root.clone(),
        player: use_mut_ref(StagePlayer::default),
        held: use_mut_ref(HeldPointer::default),
        can_drag: props.draft.is_some(),
        on_press: props.on_press.clone(),
    };

    let overlay = use_drawing(&gestures, &canvas, setting.clone());
    let poster = move |pen: &Pen| {
        if let Some(setting) = &setting {
            poster::draw(pen, setting);
        }
    };
    use_drawn_again(&canvas, Box::new(poster));

    // Keeps the focus in the panel if the focused message disappears.
    use_kept_focus(&root, &[CLUSTER]);
    // The servers are one stop of the Tab key: the one that had the focus last.
    let focused = use_state_eq(|| 0);
    let mut indices = overlay.buttons.iter().map(|button| button.node.id.index());
    let stop = indices.rfind(|&index| index <= *focused).unwrap_or(0);
    let onfocusin = move |event: FocusEvent| {
        if let Some((id, _)) = server_of(&event) {
            focused.set(id.index());
        }
    };

    let is_right = |middle: Point| size.is_some_and(|(width, _)| middle.x > width / 2.0);
    let stands = overlay.stands.iter().enumerate();
    let stands = stands.map(|(position, &(ref element, (middle, width, height)))| {
        let style = place(middle, width, height);
        let (label, term) = match element {
            StandElement::Client(client) => {
                return client_button(client, style, is_right(middle), props, lang);
            }
            StandElement::Proxy(label) => (label, Some("proxy")),
            StandElement::Other(label) => (label, None),
        };
        html! { <div key={format!("stand-{position}")} class="stage-client" role="img" aria-label={label.clone()} data-term={term} {style} /> }
    });
    let class = classes!(
        "stage-sheet",
        overlay.shows_one_servers_view.then_some("of-knowledge"),
        overlay.is_pointing.then_some("is-pointing"),
        gestures.can_drag.then_some("is-choosing")
    );
    html! {
        <div ref={root} {class} tabindex="-1" onclick={gestures.on(Gestures::click)} oncontextmenu={gestures.on(Gestures::context_menu)}
            onpointerdown={gestures.on(Gestures::down)} onpointermove={gestures.on(Gestures::moved)}
            onpointerup={gestures.on(Gestures::ended)} onpointercancel={gestures.on(Gestures::ended)}
            onpointerleave={gestures.on(Gestures::ended)} ontouchend={gestures.on(Gestures::touch_ended)}
            onkeydown={gestures.on(Gestures::key)}>
            <canvas ref={canvas} aria-hidden="true" />
            <div role="group" aria-label={SceneTexts::new(lang).servers()} {onfocusin}>
                { for overlay.buttons.iter().map(|server| button(server, server.node.id.index() == stop, props, lang)) }
            </div>
            <div>{ for overlay.regions.iter().map(|region| region_button(region, props, lang)) }</div>
            <div>{ for overlay.messages.iter().map(|message| message.view(&props.on_press, lang)) }</div>
            <div>
                { for stands }
            </div>
            { overlay.timer_note.map(|note| note.view(lang)) }
            if let Some((middle, width, height, text)) = &overlay.client {
                <div class="stage-client" role="img" aria-label={text.clone()} data-term="proxy" style={place(*middle, *width, *height)} />
            }
            if let Some((tip, size)) = overlay.tip.as_ref().zip(size) {
                <p key={tip.text.clone()} class={classes!("stage-tip", tip.is_instant.then_some("is-instant"))} aria-hidden="true"
                    style={tip_place(tip, size.0)}>{ &*tip.text }</p>
            }
        </div>
    }
}

/// Draws in every frame, and at once when the setting changes. Returns the elements over the canvas.
#[hook]
fn use_drawing(
    gestures: &Gestures,
    canvas: &NodeRef,
    setting: Option<PlayerInputs>,
) -> UseStateHandle<Overlay> {
    let overlay = use_state_eq(Overlay::default);
    let player = gestures.player.clone();
    let canvas = canvas.clone();
    let undrawn = use_mut_ref(|| 0.0);

    let frame = use_callback(
        (setting, overlay.setter()),
        move |seconds: f64, (setting, overlay)| {
            let (Some(setting), Some(canvas)) = (setting, canvas.cast()) else {
                return FrameRequest::Rest;
            };

            let mut player = player.borrow_mut();
            let mut undrawn = undrawn.borrow_mut();
            *undrawn += seconds;
            let is_still = setting.reduced_motion && setting.session.is_playing() && seconds > 0.0;
            if !is_still || *undrawn >= STILL_SECONDS {
                player.advance(setting, std::mem::take(&mut undrawn), &|| mouths(&canvas));
                if let Some(drawn) = player.draw(&canvas) {
                    overlay.set(drawn);
                }
            }
            player.next_frame()
        },
    );

    use_frames(frame.clone());
    use_effect_with(frame, |frame| _ = frame.emit(0.0));
    overlay
}

/// Measures the rivers of the table, if it stands directly on the right of the stage.
fn mouths(canvas: &HtmlCanvasElement) -> Vec<Mouth> {
    let stage = canvas.get_bounding_client_rect();
    let deck = canvas.closest(".deck").ok().flatten();
    let rivers = deck
        .iter()
        .flat_map(|deck| dom::all(deck, ".log-river svg"));
    let rivers = rivers.map(|river| river.get_bounding_client_rect());
    let beside = rivers.filter(|river| {
        (river.left() - stage.right()).abs() < 2.0 && river.bottom() < stage.bottom()
    });
    let mouth = |river: web_sys::DomRect| Mouth {
        y: river.top().midpoint(river.bottom()) - stage.top(),
        width: river.height(),
    };
    beside.map(mouth).collect()
}

fn button(button: &ServerButton, is_stop: bool, props: &StageCanvasProps, lang: Lang) -> Html {
    let node = &button.node;
    let texts = SceneTexts::new(lang);
    let is_answer = props.answers.contains(node.id);
    let enter = enter_hint(node, props, texts);
    let description = paragraph([&button.details, enter, texts.arrows()], lang);
    let mut name = node_name(node, &button.name, lang);
    if let Some(groups) = &props.draft {
        name = texts.on_side(&name, side_number(node.id.index(), groups));
    }

    let class = classes!("stage-server", is_answer.then_some("is-answer"));
    html! {
        <>
        <button type="button" {class} data-node={node.id.number().to_string()} tabindex={if is_stop { "0" } else { "-1" }}
            aria-label={name} aria-description={description} aria-pressed={props.link_ends.map(|ends| ends.contains(node.id).to_string())}
            style={place(button.centre, 2.0 * button.radius, 2.0 * button.radius)} />
        { for button.menu.map(|opener| menu_opener(opener, button, props, texts)) }
        if let Some((middle, width, height)) = button.restart {
            <span class="stage-restart" data-restart={node.id.number().to_string()} style={place(middle, width, height)} />
        }
        if !props.is_cutting() { { for quick_button(button, props, lang) } }
        </>
    }
}

/// The keyboard opens the menu from the server's own button. A mouse that rests on a label gets the meaning of the role.
fn menu_opener(
    opener: MenuOpener,
    server: &ServerButton,
    props: &StageCanvasProps,
    texts: SceneTexts,
) -> Html {
    let (class, style, term, chevron) = match opener {
        MenuOpener::Label((middle, width, height)) => (
            "stage-label",
            place(middle, width, height),
            glossary_term(server.node.role),
            None,
        ),
        MenuOpener::Chevron(middle) => (
            "stage-more",
            place(middle, MENU_BUTTON, MENU_BUTTON),
            None,
            Some(icon(icon::DOWN)),
        ),
    };
    html! {
        if props.has_menus && !props.is_cutting() {
            <button type="button" {class} {style} data-menu={server.node.id.number().to_string()} data-term={term} tabindex="-1"
                aria-haspopup="menu" aria-label={texts.menu(&server.name)}>{ chevron }</button>
        } else if term.is_some() {
            <span {class} {style} data-term={term} />
        }
    }
}

fn region_button(button: &RegionButton, props: &StageCanvasProps, lang: Lang) -> Html {
    let name = button.region.name;
    let (middle, width, height) = button.area;
    let style = place(middle, width, height);
    let label = labelled(
        name.as_str(),
        &list(button.region.servers.iter(), lang),
        lang,
    );
    let onclick = props.on_press.reform(move |event: MouseEvent| {
        event.stop_propagation();
        Press::Region(name, middle)
    });

    html! {
        if props.has_menus && !props.is_cutting() {
            <button type="button" class="stage-label is-region" {style} aria-haspopup="menu" aria-label={label}
                aria-description={button.lines.clone()} {onclick} />
        } else {
            <span class="stage-label is-region" role="img" {style} aria-label={label} aria-description={button.lines.clone()} />
        }
    }
}

fn client_button(
    client: &ClientView,
    style: String,
    is_right: bool,
    props: &StageCanvasProps,
    lang: Lang,
) -> Html {
    let texts = ClientTexts::new(lang);
    let beside = client.beside;
    let Some(card) = &props.client_card else {
        let label = labelled(&texts.name(client), &texts.belief(client), lang);
        return html! { <div key={beside.index()} class="stage-stand" role="img" aria-label={label} {style} /> };
    };

    // The card lies within the stage's element, but its events mean nothing to the picture under it.
    let onclick = props.on_press.reform(move |event: MouseEvent| {
        event.stop_propagation();
        Press::Client(beside)
    });
    // The press then reaches only the handler above, which chooses the client.
    let instead = (props.has_phone_frame && !client.is_chosen).then(Callback::noop);
    html! {
        <div key={beside.index()} class={classes!("stage-stand", is_right.then_some("is-right"))} {style} {onclick} onpointermove={|event: PointerEvent| event.stop_propagation()}>
            <Dropdown id={format!("client-{}", client.letter)} label={texts.name(client)} panel={card.reform(move |()| beside)} {instead}>{ "" }</Dropdown>
        </div>
    }
}

/// Tells a screen reader what the Enter key does to a server.
fn enter_hint(node: &NodeView, props: &StageCanvasProps, texts: SceneTexts) -> &'static str {
    let id = node.id;
    if props.draft.is_some() {
        texts.enter_regroups()
    } else if props.link_ends.is_some() {
        text!("Enter: choose it as one end of the link.").get(texts.lang())
    } else if props.answers.contains(id) {
        texts.enter_answers()
    } else if props.session.run().is_watched {
        texts.enter_selects()
    } else if node.role == RoleView::Unseen || props.session.allows(&Verb::Crash(id.into())) {
        texts.enter_crashes()
    } else {
        ""
    }
}

const fn glossary_term(role: RoleView) -> Option<&'static str> {
    match role {
        RoleView::Follower => Some("follower"),
        RoleView::PreCandidate { .. } => Some("pre-candidate"),
        RoleView::Candidate { .. } => Some("candidate"),
        RoleView::Leader => Some("leader"),
        RoleView::Learner => Some("learner"),
        RoleView::Down | RoleView::Paused | RoleView::Outside | RoleView::Unseen => None,
    }
}

/// *Time out* or *Write*. It lies on the lower edge of the server's disc.
fn quick_button(server: &ServerButton, props: &StageCanvasProps, lang: Lang) -> Option<Html> {
    let id = server.node.id;
    let (text, press) = if server.offers_write {
        (say!(lang, "Write"), Press::Write(id))
    } else if server.offers_timeout && props.has_menus {
        (
            SceneTexts::new(lang).time_out().to_owned(),
            Press::TimeOut(id),
        )
    } else {
        return None;
    };

    let onclick = props.on_press.reform(move |event: MouseEvent| {
        event.stop_propagation();
        press.clone()
    });
    let style = format!(
        "left: {}px; top: {}px",
        Decimal(server.centre.x),
        Decimal(server.centre.y + server.radius)
    );
    Some(html! {
        <button type="button" class="stage-quick" aria-label={labelled(&text, &server.name, lang)} {style} {onclick}>{ &text }</button>
    })
}

fn place(middle: Point, width: f64, height: f64) -> String {
    let [left, top, width, height] = [
        middle.x - width / 2.0,
        middle.y - height / 2.0,
        width,
        height,
    ]
    .map(Decimal);
    format!("left: {left}px; top: {top}px; width: {width}px; height: {height}px")
}

/// A tip shifts sideways as much as its anchor is off centre.
fn tip_place(tip: &StageTip, width: f64) -> String {
    let anchor = tip.anchor;
    let down = if tip.opens_down {
        "18px"
    } else {
        "calc(-100% - 12px)"
    };
    let [left, top, shift] = [anchor.x, anchor.y, -100.0 * anchor.x / width].map(Decimal);
    format!("left: {left}px; top: {top}px; translate: {shift}% {down}")
}
