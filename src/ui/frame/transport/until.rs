//! Running until something happens, and jumping from one event that matters to the next.

use yew::prelude::*;

use crate::raft::MessageKind;
use crate::timeline::{EventFilter, Kind, Kinds, SearchTarget};
use crate::ui::frame::transport::texts::TransportTexts;
use crate::ui::session::act::Act;
use crate::ui::widgets::popover::close_around;

/// Goes to the previous or next event that matters to the cluster, whatever is selected.
pub(crate) fn jump(back: bool) -> Act {
    let sought = SearchTarget::Kinds(Kinds::of_cluster());
    let wanted = EventFilter { sought, node: None };
    Act::Find { wanted, back }
}

/// Goes to the next event of these kinds.
pub(crate) const fn run_until(kinds: Kinds) -> Act {
    let sought = SearchTarget::Kinds(kinds);
    let wanted = EventFilter { sought, node: None };
    let back = false;
    Act::Find { wanted, back }
}

/// In the order of [`TransportTexts::untils`].
const UNTIL: [&[Kind]; 7] = [
    &[Kind::Leader],
    &[Kind::Commit],
    &[Kind::Election, Kind::Leader, Kind::StepDown],
    &[Kind::Node],
    &[Kind::Answer],
    &[Kind::Network],
    &[Kind::Violation],
];

/// The kinds of event that were last run to, at first a leader, and the callback that runs to others.
#[hook]
pub(crate) fn use_until(on_act: &Callback<Act>) -> (Kinds, Callback<Kinds>) {
    let until = use_state_eq(|| Kinds::from(Kind::Leader));
    let run = use_callback(
        (on_act.clone(), until.setter()),
        |kinds: Kinds, (on_act, set)| {
            set.set(kinds);
            on_act.emit(run_until(kinds));
        },
    );
    (*until, run)
}

pub(super) fn until_list(on_until: &Callback<Kinds>, texts: TransportTexts) -> Html {
    let button = |name: &'static str, kinds: Kinds| {
        let onclick = on_until.reform(move |event: MouseEvent| {
            close_around(&event);
            kinds
        });
        html! { <button type="button" {onclick}>{ name }</button> }
    };
    let events = texts.untils().into_iter().zip(UNTIL);
    html! {
        <div class="until" role="group" aria-label={texts.until()}>
            <h2>{ texts.until() }{ " " }<kbd>{ "u" }</kbd></h2>
            { for events.map(|(name, kinds)| button(name, kinds.iter().copied().collect())) }
            <details>
                <summary>{ texts.until_message() }</summary>
                { for MessageKind::ALL.map(|kind| button(kind.name(), Kind::Message(kind).into())) }
            </details>
        </div>
    }
}
