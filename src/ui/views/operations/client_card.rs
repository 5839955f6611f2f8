//! The card of one of the lab's clients: its belief, its requests, and what the user can do to it.

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::ClientView;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::settings::SettingsSubject;
use yew::prelude::*;

use super::client_texts::ClientTexts;
use super::requests::RequestChips;
use crate::ui::widgets::hooks::{FrameRequest, use_act, use_frames};
use crate::ui::widgets::popover::close_around;
use crate::ui::widgets::settings_link::SettingsLink;
use crate::ui::widgets::text::{Lang, use_lang};

#[derive(Properties, PartialEq)]
pub(crate) struct ClientCardProps {
    pub(crate) session: Session,
    pub(crate) beside: NodeId,
    pub(crate) on_select: Callback<Option<Selection>>,
}

#[component]
pub(crate) fn ClientCard(props: &ClientCardProps) -> Html {
    let lang = use_lang();
    let on_act = use_act();
    let update = use_force_update();
    let on_frame = use_callback((), move |_: f64, ()| {
        update.force_update();
        FrameRequest::Rest
    });
    use_frames(on_frame);

    let session = &props.session;
    let view = session.view();
    let Some(client) = view
        .clients
        .iter()
        .find(|client| client.beside == props.beside)
    else {
        return Html::default();
    };

    let texts = ClientTexts::new(lang);
    let chips = RequestChips {
        leader: None,
        may_retry: true,
        on_select: props.on_select.clone(),
        on_act: on_act.clone(),
        lang,
    };
    let own = view
        .requests
        .iter()
        .rev()
        .filter(|request| request.sender.letter() == Some(client.letter));
    let own = Vec::from_iter(own);

    html! {
        <div class="client-card" role="group" tabindex="-1" aria-label={texts.name(client)}>
            <h2>{ texts.name(client) }</h2>
            <p class="client-belief">{ texts.belief(client) }</p>
            if own.is_empty() { <p>{ texts.no_requests() }</p> } else { { chips.list(&own) } }
            { controls(client, &on_act, lang) }
            <small>{ texts.library() }</small>
        </div>
    }
}

fn controls(client: &ClientView, on_act: &Callback<Act>, lang: Lang) -> Html {
    let texts = ClientTexts::new(lang);
    let beside = client.beside;
    let on_lose = on_act.reform(move |event: MouseEvent| {
        close_around(&event);
        Act::Do(Verb::LoseReply(beside.into()))
    });

    html! {
        <>
            <button type="button" disabled={client.loses_reply} onclick={on_lose}>
                { if client.loses_reply { texts.will_lose_reply() } else { texts.lose_reply() } }
            </button>
            <SettingsLink subject={SettingsSubject::Clients} label={texts.settings()} />
        </>
    }
}
