//! The words at the end of a log: the copies of a leader's newest entry, the fate of conflicting entries, what is on
//! the disk, or what a no-op is.

use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{Copies, Label, LogView};
use flotilla_raft::{LogIndex, NodeSet, Term};
use flotilla_text::i18n::list;
use yew::prelude::*;

use super::texts::LogsTexts;

/// Counts the servers that store the entry.
///
/// A reader has no time for two counts, so a table that `is_brief` has only the leader's once a majority stores the entry.
pub(super) fn copies(
    name: &str,
    Copies {
        stored,
        confirmed,
        awaiting_disk,
    }: Copies,
    is_brief: bool,
    texts: LogsTexts,
) -> Html {
    let count = |voters: NodeSet| texts.copies(stored.intersection(voters).len(), voters.len());
    let voters = confirmed.voters;
    if !confirmed.outgoing.is_empty() {
        return html! {
            <p class="remark copies is-joint">
                <b>{ Label::OLD }{ " " }{ count(confirmed.outgoing) }</b>{ " " }<b>{ Label::NEW }{ " " }{ count(voters) }</b>
            </p>
        };
    }

    let needed = confirmed.needed;
    let replied = confirmed.counted.intersection(voters).len();
    let stored = stored.intersection(voters).len();
    let awaiting_disk = awaiting_disk.intersection(voters).len();
    let status = if stored < needed && awaiting_disk > 0 {
        texts.await_disks(awaiting_disk)
    } else if stored < needed {
        texts.needs(needed)
    } else if replied < needed {
        texts.knows_of(name, replied)
    } else {
        texts.confirmed(replied)
    };

    let has_count = !is_brief || stored < needed;
    html! {
        <p class="remark copies" title={texts.copies_are()}>
            if has_count { <b>{ count(voters) }</b> }
            <small class={classes!((stored < needed || !has_count).then_some("needs"))}>{ " " }{ status }</small>
        </p>
    }
}

/// `index` is the first at which another entry is committed, as the user counts it.
pub(super) fn doomed(index: u64, texts: LogsTexts) -> Html {
    html! { <p class="remark doomed"><b>{ texts.doomed() }</b><b class="short">{ texts.doomed_short() }</b><small>{ " " }{ texts.other_committed(index) }</small></p> }
}

/// For conflicting entries whose writes a retry has saved elsewhere.
pub(super) fn old_copy(texts: LogsTexts) -> Html {
    html! { <p class="remark old-copy"><b>{ texts.old_copy() }</b><small>{ " " }{ texts.retry_saved() }</small></p> }
}

/// Lists what the disk of a server that is down has kept.
pub(super) fn kept(log: &LogView, names: &ServerNames, texts: LogsTexts) -> Html {
    let term = log.hard_state.current_term;
    let vote = log.hard_state.voted_for;
    let parts = [
        (log.log.base().0 > LogIndex::ZERO).then(|| texts.kept_snapshot().to_owned()),
        (log.log.last_index() > log.log.base().0).then(|| texts.kept_log().to_owned()),
        (term > Term::ZERO).then(|| texts.kept_term(term)),
        vote.map(|candidate| texts.kept_vote(&names.of(candidate))),
    ];
    let parts = Vec::from_iter(parts.into_iter().flatten());

    html! {
        <p class="remark kept">
            if parts.is_empty() {
                <b>{ texts.empty_disk() }</b>
            } else {
                <b>{ texts.on_disk() }</b><small>{ " " }{ list(&parts, texts.lang()) }</small>
            }
        </p>
    }
}

pub(super) fn only_in_memory(texts: LogsTexts) -> Html {
    html! { <p class="remark unwritten">{ texts.only_in_memory() }</p> }
}

pub(super) fn no_op(texts: LogsTexts) -> Html {
    html! { <p class="remark about-no-op"><small data-term="no-op">{ texts.no_op_is() }</small></p> }
}
