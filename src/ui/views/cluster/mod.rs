//! The panel *Cluster*: the picture from `stage`, with a menu over it. This module decides what a press on the
//! picture does.

pub(crate) mod conditions;
mod grouping;
pub(crate) mod menu_text;
pub(crate) mod menus;
mod region_menus;

use flotilla_app::session::RunId;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_explain::state::{Explanation, MessageWhy, Subject};
use flotilla_explain::wording::Say;
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::lesson::PicturePart;
use flotilla_simulator::sim::RegionName;
use flotilla_text::i18n::say;
use flotilla_timeline::BranchId;
pub(crate) use grouping::Grouping;
use menu_text::MenuText;
use menus::Menus;
use yew::prelude::*;

use crate::ui::texts::cluster::StageText;
use crate::ui::views::inspector::ValueRenderer;
use crate::ui::views::operations::ClientCard;
use crate::ui::views::stage::texts::SceneTexts;
use crate::ui::views::stage::{Press, RegionTexts, StageCanvas};
use crate::ui::widgets::hooks::{FrameRequest, use_frames_while, use_is_twin};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::popover::ContextMenu;

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct StageProps {
    pub menus: Menus,
    /// Identifies the run and its branch.
    pub run: (RunId, Option<BranchId>),
    pub selected: Option<Selection>,
    pub on_select: Callback<Option<Selection>>,
    /// Pauses until the selection ends.
    pub on_pause: Callback<()>,
    /// `false` in a lesson and in a presentation. A message then has a menu in place of its explanation.
    pub has_explanation: bool,
    /// The servers that answer a lesson's question.
    pub answers: NodeSet,
    /// `true` if the user can act on the servers.
    pub has_menus: bool,
    /// `true` in the lab of a phone. The menu of a server then has a fold, and only a second tap opens the details of a client.
    pub has_phone_frame: bool,
    /// The number of the message that the table of logs shows.
    pub message_in_table: Option<u64>,
    /// The partition or the link that the user is choosing to cut.
    pub draft: Option<Grouping>,
    pub on_draft: Callback<Grouping>,
}

#[derive(Clone, PartialEq)]
enum MenuSubject {
    Server(NodeId),
    Link(NodeId, NodeId),
    Region(RegionName),
    Line(RegionName, RegionName),
    /// The sentence says what the message is for. It and the fields stay when the message has arrived.
    Message(u64, AttrValue, Html),
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let menus = &props.menus;
    let lang = menus.lang;
    let open = use_state_eq(|| None::<(MenuSubject, Point)>);
    let on_close = use_callback(open.setter(), |(), open| open.set(None));

    // In another run or branch, the same number means another message.
    use_effect_with(props.run, {
        let is_message = matches!(*open, Some((MenuSubject::Message(..), _)));
        let on_close = on_close.clone();
        move |_| {
            if is_message {
                on_close.emit(());
            }
        }
    });

    // While time runs, the reasons in a menu can change.
    let update = use_force_update();
    let on_frame = use_callback((), move |_: f64, ()| {
        update.force_update();
        FrameRequest::Rest
    });
    use_frames_while(open.is_some(), on_frame);

    let on_press = use_callback((props.clone(), open.setter()), |pressed, (props, open)| {
        open.set(handle_press(props, pressed));
    });
    let menu = open
        .as_ref()
        .map(|(subject, at)| context_menu(props, subject, *at, &on_close));

    let is_twin = use_is_twin();
    let client_card = use_callback(
        (menus.session.clone(), props.on_select.clone()),
        |beside, (session, on_select)| {
            html! { <ClientCard session={session.clone()} {beside} {on_select} /> }
        },
    );
    let client_card = (menus.session.has_lab_clients() && props.draft.is_none() && !is_twin)
        .then_some(client_card);
    let name = if is_twin {
        StageText::TwinCluster
    } else {
        StageText::Cluster
    };
    let link_ends = props.draft.as_ref().and_then(Grouping::link_ends);
    let groups = props.draft.as_ref().filter(|_| link_ends.is_none());
    html! {
        <section class="stage" tabindex="-1" aria-label={name.get(lang)}>
            <StageCanvas session={menus.session.clone()} selected={props.selected} answers={props.answers} has_menus={props.has_menus}
                draft={groups.map(Grouping::groups)} link_ends={link_ends.map(|ends| NodeSet::from_iter(ends.iter().copied()))} {client_card} has_phone_frame={props.has_phone_frame}
                message_in_table={props.message_in_table} {on_press} />
            if let Some(menu) = menu { { menu } }
        </section>
    }
}

fn context_menu(
    props: &StageProps,
    subject: &MenuSubject,
    at: Point,
    on_close: &Callback<()>,
) -> Html {
    let menus = &props.menus;
    let (label, about, items) = match *subject {
        MenuSubject::Server(id) => {
            let is_selected = props.selected == Some(Selection::Node(id));
            let items = menus.of_server(id, is_selected, &props.on_select);
            // The menu may cover the server's name, unless its first item has that.
            let has_title = props.has_phone_frame || menus.on_see.is_none();
            let about = (has_title && !items.is_empty()).then(|| server_title(props, id).into());
            (id.to_string(), about, items)
        }
        MenuSubject::Link(one, other) => {
            let label = say!(menus.lang, "Link {one} – {other}", one, other);
            (label, None, menus.of_link(one, other))
        }
        MenuSubject::Region(name) => (
            name.to_string(),
            Some(name.to_string().into()),
            menus.of_region(name),
        ),
        MenuSubject::Line(one, other) => {
            let label = RegionTexts::new(menus.lang).line(one, other);
            (label.clone(), Some(label.into()), menus.of_line(one, other))
        }
        MenuSubject::Message(id, ref about, _) => {
            let label = MenuText::Message.get(menus.lang).into();
            (label, Some(about.clone()), menus.of_message(id))
        }
    };

    let fields = match subject {
        MenuSubject::Message(.., fields) => fields.clone(),
        _ => Html::default(),
    };

    let fold = match *subject {
        MenuSubject::Server(id) => props.has_phone_frame.then(|| menus.fold_of_server(id)),
        _ => None,
    };

    let deselect = deselect_message(props, subject);
    let on_close = on_close.reform(move |()| deselect.emit(()));
    html! {
        if about.is_some() || !items.is_empty() {
            <ContextMenu {label} {about} {at} {items} {fold} {on_close}>{ fields }</ContextMenu>
        }
    }
}

/// A phone's sheet is far from the server, so it repeats the label.
fn server_title(props: &StageProps, id: NodeId) -> String {
    let Menus { nodes, lang, .. } = &props.menus;
    let texts = SceneTexts::new(*lang);
    match nodes.iter().find(|node| node.id == id) {
        Some(node) if props.has_phone_frame && props.menus.session.viewer().is_none() => {
            format!(
                "{id} · {} · {}",
                texts.role(node.role),
                texts.term(node.term)
            )
        }
        _ => id.to_string(),
    }
}

/// A message is selected for as long as its menu is open.
fn deselect_message(props: &StageProps, subject: &MenuSubject) -> Callback<()> {
    let MenuSubject::Message(id, ..) = *subject else {
        return Callback::noop();
    };

    let session = props.menus.session.clone();
    let on_select = props.on_select.clone();
    Callback::from(move |()| {
        if session.selected() == Some(Selection::Message(id)) {
            on_select.emit(None);
        }
    })
}

/// Turns a press into an act, a selection or a change of the drafted partition. Returns the menu that it opens, if any.
fn handle_press(props: &StageProps, press: Press) -> Option<(MenuSubject, Point)> {
    let select = |selection| props.on_select.emit(Some(selection));
    // The user cannot change a run that is only for watching, so a press selects.
    let is_watched = props.menus.session.run().is_watched;

    match (press, &props.draft) {
        (Press::Server(id) | Press::Menu(id, _), _) if is_watched => select(Selection::Node(id)),
        (Press::Link(..) | Press::Line(..), _) if is_watched => {}

        (Press::Server(id) | Press::Label(id, _), Some(draft)) => {
            props.on_draft.emit(draft.toggled(id));
        }
        (Press::Dropped { server, beside }, Some(draft)) => {
            props.on_draft.emit(draft.joined(server, beside));
        }
        (Press::Link(one, other, _), Some(draft)) if draft.link_ends().is_some() => {
            props.on_draft.emit(draft.with_link_ends(vec![one, other]));
        }
        (_, Some(_)) | (Press::Dropped { .. } | Press::Ground, None) => {}

        (Press::Server(id), None) => props.menus.on_act.emit(Act::Click(id)),
        (Press::TimeOut(id), None) => props.menus.on_act.emit(Act::Do(Verb::Timeout(id.into()))),
        (Press::Write(id), None) => props.menus.on_act.emit(Act::WriteTo(id)),
        (Press::Client(beside), None) => props.menus.on_act.emit(Act::ChooseClient(beside)),
        (Press::Label(id, _), None) if !props.has_menus => select(Selection::Node(id)),
        (Press::Menu(id, at) | Press::Label(id, at), None) => {
            return Some((MenuSubject::Server(id), at));
        }
        (Press::Link(one, other, at), None) => return Some((MenuSubject::Link(one, other), at)),
        (Press::Region(name, at), None) => return Some((MenuSubject::Region(name), at)),
        (Press::Line(one, other, at), None) => return Some((MenuSubject::Line(one, other), at)),
        (Press::Flight(selection, at), None) => {
            select(selection);
            let menu = if props.has_explanation {
                None
            } else {
                Some((message_menu(selection.message()?, props)?, at))
            };

            let session = &props.menus.session;
            let has_play =
                props.has_explanation || !is_watched && !session.hidden().has(PicturePart::Ribbon);
            if has_play && session.is_playing() {
                // Otherwise the message would be gone before its explanation is read.
                props.on_pause.emit(());
            }
            return menu;
        }
    }
    None
}

/// Leaves out the message's fate, which would answer a lesson's question.
fn message_menu(id: u64, props: &StageProps) -> Option<MenuSubject> {
    let Menus {
        session,
        on_act,
        lang,
        ..
    } = &props.menus;
    let Explanation::Message(MessageWhy::UnderWay { message, .. }) =
        session.why(Subject::Message(id))?.answer
    else {
        return None;
    };
    let flight = session.timeline(|timeline| timeline.run().world().message(id).cloned())?;
    let is_unsent = session
        .scene(None)
        .unsent()
        .any(|(unsent, _)| unsent.id == id);

    let fields = html! {
        <div class="rpc stack-dense">
            // The tour has not introduced these names.
            if !session.hidden().has(PicturePart::RpcNames) {
                { ValueRenderer::new(session, *lang, &props.on_select, on_act).fields(flight.message()) }
            }
            if is_unsent { <small>{ SceneTexts::new(*lang).unsent(&session.names().of(flight.message().from)) }</small> }
        </div>
    };
    Some(MenuSubject::Message(id, message.say(*lang).into(), fields))
}
