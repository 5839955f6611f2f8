//! The box "State" of Figure 2, filled with a server's values.

use yew::prelude::*;

use super::texts::FigureTexts;
use crate::catalogue::fill;
use crate::raft::{LogIndex, NodeId};
use crate::ui::session::view::ServerView;

/// Without a server, the box describes the fields.
pub(crate) fn state(server: Option<&ServerView>, node: Option<NodeId>, texts: FigureTexts) -> Html {
    let mut values = server
        .map(|server| values(server, texts))
        .into_iter()
        .flatten();
    let mut group = |title: &'static str, fields: &[(&'static str, &'static str)]| {
        html! {
            <>
                <h4>{ title }</h4>
                <dl>
                    for &(name, about) in fields {
                        <div>
                            <dt class="mono" title={about}>{ name }</dt>
                            <dd class={if server.is_some() { "mono" } else { "sub" }}>{ values.next().unwrap_or_else(|| about.to_owned()) }</dd>
                        </div>
                    }
                </dl>
            </>
        }
    };
    html! {
        <section class="figure-box figure-state" aria-label={texts.state()}>
            <h3>
                { texts.state() }
                if let Some(node) = node { { " " }{ node.to_string() } }
            </h3>
            if server.is_none() {
                <p class="sub">{ texts.state_empty() }</p>
            }
            if server.is_some_and(|server| server.down) {
                <p class="sub">{ texts.is_down() }</p>
            }
            { group(texts.persistent(), &[("currentTerm", texts.current_term()), ("votedFor", texts.voted_for()), ("log[]", texts.log())]) }
            { group(texts.volatile(), &[("commitIndex", texts.commit_index()), ("lastApplied", texts.last_applied())]) }
            { group(texts.of_leaders(), &[("nextIndex[]", texts.next_index()), ("matchIndex[]", texts.match_index())]) }
        </section>
    }
}

/// In the order of the fields.
fn values(server: &ServerView, texts: FigureTexts) -> [String; 7] {
    let vote = server.voted_for.map(|node| node.to_string());
    let log = match (server.log, server.snapshot) {
        (Some((first, last, term)), _) => fill(texts.entries(), &[&first, &last, &term]),
        (None, LogIndex::ZERO) => texts.entries_none().to_owned(),
        (None, snapshot) => fill(texts.entries_snapshot(), &[&snapshot]),
    };
    let volatile = |index: LogIndex| match server.down {
        true => "–".to_owned(),
        false => index.to_string(),
    };
    let of_leader = |index: fn(&(NodeId, LogIndex, LogIndex)) -> LogIndex| {
        let each = server
            .progress
            .iter()
            .map(|it| format!("{}\u{a0}{}", it.0, index(it)));
        match server.leads {
            true => Vec::from_iter(each).join(", "),
            false => texts.leads_not().to_owned(),
        }
    };
    [
        server.current_term.to_string(),
        vote.unwrap_or_else(|| texts.nobody().to_owned()),
        log,
        volatile(server.commit_index),
        volatile(server.last_applied),
        of_leader(|&(_, next, _)| next),
        of_leader(|&(_, _, matched)| matched),
    ]
}
