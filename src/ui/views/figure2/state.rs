//! The box "State" of Figure 2, filled with a server's values.

use flotilla_app::session::Session;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::LogView;
use flotilla_raft::{Entry, LogIndex, NodeId, Progress};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};
use flotilla_text::i18n::Lang;
use flotilla_timeline::inspect::{FieldChange, FieldValue, GroupName};
use yew::prelude::*;

use super::texts::FigureTexts;
use crate::ui::texts::field_terms::term_of;
use crate::ui::views::logs::entry::{entry_chip_of, entry_state, payload_text};
use crate::ui::views::logs::texts::LogsTexts;
use crate::ui::views::logs::with_older_value;

/// The box shows the end of a longer log.
const ENTRIES_MAX: u64 = 4;

/// Marks the values that are among `changes`. Without a server, the box only describes the fields.
pub(crate) fn state(
    session: &Session,
    server: Option<NodeId>,
    changes: &[FieldChange],
    lang: Lang,
) -> Html {
    let texts = FigureTexts::new(lang);
    let names = session.names();
    let logs = session.view().logs;

    let values = session.timeline(|timeline| {
        let world = timeline.run().world();
        let values = StateValues {
            world,
            server: world.server(server?)?,
            changes,
            names,
            texts,
        };
        Some(values.all(logs.iter().find(|log| Some(log.id) == server)?))
    });
    let [term, vote, log, unwritten, commit, applied, next, matched] = values.unwrap_or_default();
    let has_unwritten = logs
        .iter()
        .any(|log| Some(log.id) == server && log.has_unwritten_entries());

    let [about_vote, about_applied] = if session.run().is_trace {
        [texts.recorded_vote(), texts.recorded_applied()]
    } else {
        [texts.voted_for(), texts.last_applied()]
    };
    let row = |name: &'static str, about: &'static str, value: Html| {
        html! {
            <div class={classes!(name.ends_with("[]").then_some("is-list"))} title={about}>
                <dt data-term={term_of(name.trim_end_matches("[]"))}>{ name }</dt>
                if server.is_some() { <dd class="state-value">{ value }</dd> }
                <dd class="sub">{ about }</dd>
            </div>
        }
    };

    html! {
        <div class="server-state">
            <h4>{ texts.persistent() }</h4>
            <dl>
                { row("currentTerm", texts.current_term(), term) }
                { row("votedFor", about_vote, vote) }
                { row("log[]", texts.log(), log) }
            </dl>
            if has_unwritten {
                <h4>{ texts.unwritten() }</h4>
                <dl>{ row("log[]", texts.unwritten_log(), unwritten) }</dl>
            }
            <h4>{ texts.volatile() }</h4>
            <dl>
                { row("commitIndex", texts.commit_index(), commit) }
                { row("lastApplied", about_applied, applied) }
            </dl>
            <h4>{ texts.of_leaders() }</h4>
            <dl>
                { row("nextIndex[]", texts.next_index(), next) }
                { row("matchIndex[]", texts.match_index(), matched) }
            </dl>
        </div>
    }
}

struct StateValues<'a> {
    world: &'a World,
    server: &'a Server,
    changes: &'a [FieldChange],
    names: ServerNames,
    texts: FigureTexts,
}

impl StateValues<'_> {
    /// In the order of the figure.
    fn all(&self, log: &LogView) -> [Html; 8] {
        let state = self.server.hard_state();
        let term = self.persistent("currentTerm", &state.current_term.into());
        let vote = self.persistent("votedFor", &state.voted_for.into());
        let older_term = log.older_term().map(|term| term.to_string());
        let older_vote = log.older_vote().map(|vote| self.text(&vote.into()));
        let texts = LogsTexts::new(self.texts.lang());
        [
            with_older_value(term, older_term, log, texts),
            with_older_value(vote, older_vote, log, texts),
            self.written_entries(log),
            self.entries(log, log.durable.next(), log.log.last_index()),
            self.volatile("commitIndex", self.server.commit_index()),
            self.volatile("lastApplied", self.server.last_applied()),
            self.of_followers("nextIndex", Progress::next_index),
            self.of_followers("matchIndex", Progress::match_index),
        ]
    }

    fn persistent(&self, name: &str, value: &FieldValue) -> Html {
        self.value(GroupName::Persistent, name, value)
    }

    /// A server that is down has no volatile state.
    fn volatile(&self, name: &str, index: LogIndex) -> Html {
        let index = self.server.is_up().then_some(index);
        self.value(GroupName::Volatile, name, &index.into())
    }

    /// A value that the last event changed follows its old value.
    fn value(&self, group: GroupName, path: &str, value: &FieldValue) -> Html {
        let mut changes = self.changes.iter();
        match changes.find(|change| change.group == group && change.path == path) {
            None => self.text(value).into(),
            Some(change) => html! {
                <mark>if let Some(before) = &change.before { { self.text(before) }{ " → " } }{ self.text(value) }</mark>
            },
        }
    }

    fn text(&self, value: &FieldValue) -> String {
        match *value {
            FieldValue::Term(term) => term.to_string(),
            FieldValue::Index(index) => self.names.index(index).to_string(),
            FieldValue::Node(node) => self.names.of(node),
            _ => "–".to_owned(),
        }
    }

    fn written_entries(&self, view: &LogView) -> Html {
        let first = view.log.first_index();
        let count = view.durable.next().0.saturating_sub(first.0);
        let before = match self.server.snapshot_index() {
            _ if count > ENTRIES_MAX => String::new(),
            LogIndex::ZERO if count == 0 => self.texts.entries_none().to_owned(),
            LogIndex::ZERO => String::new(),
            snapshot => self.texts.snapshot(self.names.index(snapshot)),
        };

        html! {
            <>
                if !before.is_empty() { <span class="sub">{ before }</span> }
                { self.entries(view, first, view.durable) }
            </>
        }
    }

    fn entries(&self, view: &LogView, first: LogIndex, last: LogIndex) -> Html {
        let first = first.max(view.log.first_index());
        let first_shown = LogIndex(last.0.saturating_sub(ENTRIES_MAX) + 1).max(first);
        let shown = view
            .log
            .iter_from(first_shown)
            .take_while(|&(index, _)| index <= last);
        html! {
            <>
                if first_shown > first { <span class="sub">{ "…" }</span> }
                for (index, entry) in shown { { self.entry(view, index, entry) } }
            </>
        }
    }

    fn entry(&self, log: &LogView, index: LogIndex, entry: &Entry<SharedCommand>) -> Html {
        let chip = entry_chip_of(index, entry, entry_state(log, index));
        let index = self.names.index(index);
        let payload = payload_text(entry, self.texts.lang());
        let name = self.texts.entry(index, entry.term, &payload);
        html! { <span class="labelled" role="img" aria-label={name.clone()} title={name}><small>{ index }</small>{ chip }</span> }
    }

    fn of_followers(&self, name: &str, index_of: fn(&Progress) -> LogIndex) -> Html {
        let Some(leader) = self.server.node().filter(|node| node.is_leader()) else {
            return html! { <span class="sub">{ self.texts.leads_not() }</span> };
        };
        if self.world.is_trace() {
            return html! { <span class="sub">{ self.texts.unrecorded() }</span> };
        }

        let mut values = Vec::new();
        for id in self.world.servers().iter().map(Server::id) {
            let Some(progress) = leader.progress(id) else {
                continue;
            };
            let path = format!("progress.{id}.{name}");
            let index = index_of(progress);
            values.push(html! {
                <span class="labelled">
                    <small>{ self.names.of(id) }</small>{ " " }{ self.value(GroupName::Leader, &path, &index.into()) }
                </span>
            });
        }
        Html::from_iter(values)
    }
}
