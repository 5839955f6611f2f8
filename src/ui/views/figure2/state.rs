//! The box "State" of Figure 2, filled with a server's values.

use yew::prelude::*;

use super::texts::FigureTexts;
use crate::catalogue::fill;
use crate::raft::{LogIndex, NodeId, Progress};
use crate::sim::{Server, World};

/// Without a server, the box describes the fields.
pub(crate) fn state(world: &World, node: Option<NodeId>, texts: FigureTexts) -> Html {
    let server = node.and_then(|node| world.server(node));
    let mut values = server
        .map(|server| values(server, world, texts))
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
            if server.is_some_and(|server| !server.is_up()) {
                <p class="sub">{ texts.is_down() }</p>
            }
            { group(texts.persistent(), &[("currentTerm", texts.current_term()), ("votedFor", texts.voted_for()), ("log[]", texts.log())]) }
            { group(texts.volatile(), &[("commitIndex", texts.commit_index()), ("lastApplied", texts.last_applied())]) }
            { group(texts.of_leaders(), &[("nextIndex[]", texts.next_index()), ("matchIndex[]", texts.match_index())]) }
        </section>
    }
}

/// In the order of the fields.
fn values(server: &Server, world: &World, texts: FigureTexts) -> [String; 7] {
    let (stored, log) = (server.hard_state(), server.log());
    let vote = stored.voted_for.map(|node| node.to_string());
    let (first, last, term) = (log.first_index(), log.last_index(), log.last_term());
    let log = match server.snapshot_index() {
        _ if !log.is_empty() => fill(texts.entries(), &[&first, &last, &term]),
        LogIndex::ZERO => texts.entries_none().to_owned(),
        snapshot => fill(texts.entries_snapshot(), &[&snapshot]),
    };
    let volatile = |index: LogIndex| match server.is_up() {
        true => index.to_string(),
        false => "–".to_owned(),
    };
    let of_leader = |index: fn(&Progress) -> LogIndex| {
        let Some(leader) = server.node().filter(|node| node.is_leader()) else {
            return texts.leads_not().to_owned();
        };
        let of = |id| Some(format!("{id}\u{a0}{}", index(leader.progress(id)?)));
        Vec::from_iter(world.servers().iter().map(Server::id).filter_map(of)).join(", ")
    };
    [
        stored.current_term.to_string(),
        vote.unwrap_or_else(|| texts.nobody().to_owned()),
        log,
        volatile(server.commit_index()),
        volatile(server.last_applied()),
        of_leader(Progress::next_index),
        of_leader(Progress::match_index),
    ]
}
