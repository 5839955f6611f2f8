//! The user's requests as their clients know them, in a list with the newest last. A count unfolds those that have no room.

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::{CommandWords, RequestSlot, RequestView, listed_requests};
use flotilla_explain::wording::InWords;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{ClientLetter, OperationFailure, Outcome, RequestState};
use flotilla_text::i18n::{Lang, labelled, width_in_letters};
use yew::prelude::*;

use super::client_texts::ClientTexts;
use super::texts::OperationsTexts;
use crate::ui::widgets::checkbox::checkbox;
use crate::ui::widgets::hooks::{
    CLUSTER, use_act, use_deck_share, use_is_twin, use_kept_focus, use_size,
};
use crate::ui::widgets::popover::{Dropdown, close_around};
use crate::ui::widgets::text::{cut, use_lang};

/// A chip cuts a longer text.
const LETTERS_MAX: usize = 24;
/// In a line with fewer pixels, the switch for retries unfolds with the other requests.
const WIDTH_FOR_SWITCH: f64 = 600.0;
/// The height of a line of the list at scale 1. `clients/requests.css` has the same.
const LINE: f64 = 24.0;

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct RequestsProps {
    pub(crate) requests: ByAddress<[RequestView]>,
    /// The server to which a retry would go.
    pub(crate) leader: Option<NodeId>,
    pub(crate) may_retry: bool,
    /// `None` where the user cannot switch it.
    pub(crate) auto_retry: Option<bool>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

#[component]
pub(crate) fn Requests(props: &RequestsProps) -> Html {
    let texts = OperationsTexts::new(use_lang());
    let on_act = use_act();
    let is_twin = use_is_twin();
    // Two landmarks must not have the same name.
    let role = is_twin.then_some("group");
    let list = use_node_ref();
    use_kept_focus(&list, &[CLUSTER]);

    let root = use_node_ref();
    let (width, height) = use_size(&root).unwrap_or_default();

    // The cards of the lab's clients have the switch.
    let has_clients = props
        .requests
        .iter()
        .any(|request| request.sender.letter().is_some());
    let scale = use_deck_share().map_or(1.0, |share| share.scale);
    let room = ((height / (LINE * scale)) as usize).max(1);
    let listed = listed_requests(&props.requests, room);
    let mut folded = props.requests.to_vec();
    folded.retain(|request| !listed.contains(&request));
    let names = listed
        .iter()
        .map(|request| width_in_letters(&name(request, texts)));
    let style = format!("--letters: {}", names.max().unwrap_or(0));

    let is_wide = width >= WIDTH_FOR_SWITCH && !has_clients;
    let is_stuck = props.requests.iter().any(|request| request.is_stuck);
    let on_switch = on_act.reform(|is_on| Act::Do(Verb::AutoRetry(is_on)));
    let mut switch = props
        .auto_retry
        .filter(|&is_on| (is_on || is_stuck) && !has_clients)
        .map(|is_on| checkbox(texts.auto_retry(), is_on, &on_switch));
    let folded_switch = switch.take_if(|_| !is_wide);

    let chips = RequestChips {
        leader: props.leader,
        may_retry: props.may_retry,
        on_select: props.on_select.clone(),
        on_act,
        lang: texts.lang(),
    };
    html! {
        <section ref={root} class={classes!("requests", "is-list", has_clients.then_some("of-clients"))} {style} {role} aria-label={texts.requests()}>
            <ol ref={list} class="request-list" tabindex="-1">
                <>{ for listed.iter().map(|request| chips.chip(request, letter_mark)) }</>
                if !folded.is_empty() || folded_switch.is_some() { { fold(folded, folded_switch, is_twin, chips.clone()) } }
            </ol>
            { switch }
        </section>
    }
}

/// The count stands beside another request, so it tells no outcome. It only warns of requests that still wait.
pub(super) fn fold(
    requests: Vec<RequestView>,
    switch: Option<Html>,
    is_twin: bool,
    chips: RequestChips,
) -> Html {
    let texts = OperationsTexts::new(chips.lang);
    let id = if is_twin { "twin-requests" } else { "requests" };
    let label = requests.is_empty().then(|| texts.auto_retry());

    let open = requests.iter().filter(|request| request.state.is_some());
    let (class, name) = match open.count() {
        _ if requests.is_empty() => (None, "…".to_owned()),
        0 => (None, texts.more(requests.len())),
        open => (Some("is-unknown"), texts.more_waiting(open)),
    };

    let panel =
        move |()| html! { <>{ chips.list(&Vec::from_iter(&requests)) }{ switch.clone() }</> };
    html! { <li class={classes!("request-fold", class)}>
        <Dropdown {id} class="request is-fold" {label} {panel}><b>{ name }</b></Dropdown>
    </li> }
}

/// Renders requests with their status, and *Retry* where it helps.
#[derive(Clone)]
pub(super) struct RequestChips {
    /// The server to which a retry would go, unless one of the lab's clients sends it.
    pub(super) leader: Option<NodeId>,
    pub(super) may_retry: bool,
    pub(super) on_select: Callback<Option<Selection>>,
    pub(super) on_act: Callback<Act>,
    pub(super) lang: Lang,
}

impl RequestChips {
    /// For a popover, which any press closes.
    pub(super) fn list(&self, requests: &[&RequestView]) -> Html {
        html! {
            <ol class="request-list" onclick={|event: MouseEvent| close_around(&event)}>
                { for requests.iter().map(|request| self.chip(request, letter_mark)) }
            </ol>
        }
    }

    /// `sender` renders the client.
    pub(super) fn slot(
        &self,
        slot: RequestSlot<'_>,
        sender: impl Fn(ClientLetter) -> Html,
    ) -> Html {
        match slot {
            RequestSlot::Taken(request) => self.chip(request, sender),
            RequestSlot::Reserved(letter) => html! {
                <li key={letter.to_string()} class="is-reserved">
                    { sender(letter) }
                    <small>{ ClientTexts::new(self.lang).no_request() }</small>
                </li>
            },
        }
    }

    fn chip(&self, request: &RequestView, sender: impl Fn(ClientLetter) -> Html) -> Html {
        let texts = OperationsTexts::new(self.lang);
        let record = &request.record;
        let number = record.number;
        let name = name(request, texts);
        let class = match (&record.outcome, request.missing) {
            _ if request.flaw.is_some() => "is-wrong",
            (Outcome::Ok(_), _) => "is-done",
            (Outcome::Failed(_), _) => "is-refused",
            (_, Some(missing)) if missing.is_awaited() => "is-open",
            (Outcome::Unknown | Outcome::Pending, _) => "is-unknown",
        };
        let letter = request.sender.letter();
        let retry = match self.leader {
            Some(leader) if letter.is_none() => texts.retry_at(leader),
            _ => texts.retry().to_owned(),
        };

        html! {
            <li key={number} {class}>
                { letter.map(sender) }
                <button type="button" class="request" onclick={self.on_select.reform(move |_| Some(Selection::Operation(number)))}>
                    <b><bdi>{ &*name }</bdi></b>{ " " }<small>{ status(request, texts) }</small>
                </button>
                if request.is_stuck && self.may_retry {
                    <button type="button" class="request-retry" aria-label={labelled(&retry, &name, self.lang)} title={retry}
                        onclick={self.on_act.reform(move |_| Act::Do(Verb::Retry(number)))}>{ texts.retry() }</button>
                }
            </li>
        }
    }
}

fn letter_mark(letter: ClientLetter) -> Html {
    html! { <span class="client-letter">{ letter.to_string() }</span> }
}

/// Lists each request with its status: `x=1: ✓ saved in 24 ms · x=2: waits for S1`.
pub(crate) fn requests_text(requests: &[RequestView], lang: Lang) -> String {
    let texts = OperationsTexts::new(lang);
    let chips = requests
        .iter()
        .map(|request| labelled(&name(request, texts), &status(request, texts), lang));
    Vec::from_iter(chips).join(" · ")
}

fn name(request: &RequestView, texts: OperationsTexts) -> String {
    match &request.record.operation {
        write @ Operation::Put { .. } => CommandWords::of_operation(write).text().to_owned(),
        other => cut(&other.text(texts.lang()), LETTERS_MAX).to_string(),
    }
}

fn status(request: &RequestView, texts: OperationsTexts) -> String {
    texts.with_flaw(outcome_text(request, texts), request.flaw)
}

fn outcome_text(request: &RequestView, texts: OperationsTexts) -> String {
    if let Some(server) = request.held_at {
        return texts.waits_for(server);
    }
    if request.is_searching {
        return texts.seeks_leader().to_owned();
    }

    let record = &request.record;
    let server = match record.answered_by.or(record.asked_of) {
        _ if let Some(server) = request.connecting => return texts.tries_server(server),
        Some(server) if request.state != Some(RequestState::WaitsForLeader) => server,
        _ if request.state.is_none() => return texts.outcome_unknown().to_owned(),
        _ if request.sender.letter().is_some() => return texts.seeks_leader().to_owned(),
        _ => return texts.waits_for_leader().to_owned(),
    };

    let waited = InWords(record.waited().unwrap_or_default());
    match &record.outcome {
        Outcome::Pending if request.missing.is_some_and(|missing| !missing.is_awaited()) => {
            texts.outcome_unknown().to_owned()
        }
        Outcome::Pending if request.is_travelling => texts.tries_server(server),
        Outcome::Pending => texts.waits_for(server),
        Outcome::Ok(Response::Value(Some(value))) if !value.is_empty() => {
            texts.value_from(&cut(value, LETTERS_MAX), server)
        }
        Outcome::Ok(Response::Value(_)) => texts.no_value_on(server),
        Outcome::Ok(_) if request.was_already_saved => texts.already_saved_after(waited),
        Outcome::Ok(_) => texts.saved_in(waited),
        Outcome::Failed(OperationFailure::Down(_)) => texts.refused_down(server),
        Outcome::Failed(OperationFailure::Mismatch(_)) => texts.mismatch().to_owned(),
        Outcome::Failed(OperationFailure::NotLeader(_)) => texts.refused_by(server),
        Outcome::Unknown if record.operation.is_read() => texts.no_reply_from(server),
        Outcome::Unknown => texts.session_expired().to_owned(),
    }
}
