//! The lines of the event log.

use flotilla_raft::{MembershipChange, NodeId, Rule, Span};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::{
    ClientEvent, ClientFinding, EventKind, Happening, Importance, IntermittentStep, LegEnd, Server,
    World,
};
use flotilla_text::i18n::{Lang, Translated, paragraph, say};

use super::operations::OperationLine;
use super::{Capital, Line, Say, Searcher};

/// A line of the event log. It keeps the data for its sentence, so the reader can choose the language later.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventLine {
    pub node: Option<NodeId>,
    pub kind: EventKind,
    /// `true` for events that happen all the time, such as heartbeats and messages.
    pub routine: bool,
    content: EventLineContent,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum EventLineContent {
    Happening(Happening),
    Operation(OperationLine),
    /// The crash of a leader, and the membership changes that waited there.
    Crash(NodeId, Vec<MembershipChange>),
    /// An act of a user or a script, or a happening whose sentence takes facts from the world.
    Worded(Translated),
}

impl EventLine {
    /// The line for a step.
    pub fn of_act(verb: &Verb) -> Self {
        let verb = verb.clone();
        Self::of_texts(move |lang| verb.text(lang))
    }

    /// Whole sentences, or the label of an act. The text stays on one line, whatever clients write.
    pub fn text(&self, lang: Lang) -> String {
        match &self.content {
            EventLineContent::Happening(happening) => happening.say(lang),
            EventLineContent::Operation(line) => line.say(lang),
            EventLineContent::Crash(server, changes) => {
                let drops = changes
                    .iter()
                    .map(|&change| Happening::Rule(*server, Rule::DropChange { change }));
                let happenings = [Happening::Crashed(*server)].into_iter().chain(drops);
                paragraph(happenings.map(|happening| happening.say(lang)), lang)
            }
            EventLineContent::Worded(texts) => texts.get(lang),
        }
    }

    /// An act of a user or a script, given its text in each language.
    pub(crate) fn of_texts(text: impl Fn(Lang) -> String + Send + Sync + 'static) -> Self {
        Self {
            node: None,
            kind: EventKind::Fault,
            routine: false,
            content: EventLineContent::Worded(Translated::new(text)),
        }
    }

    /// If the world's last event has changed a timer, names that act by the time that is left. Its step knows only the
    /// whole timeout, which the user has neither typed nor seen.
    pub fn of_timer_change(world: &World) -> Option<Self> {
        let [Happening::TimeoutChosen(server, _)] = *world.happenings() else {
            return None;
        };
        let left = timer_left(server, world)?;
        Some(Self::of_texts(move |lang| {
            say!(lang, "set the timer of {server} to {left}", server, left)
        }))
    }
}

/// All lines of the world's last event.
pub fn event_lines(world: &World) -> impl Iterator<Item = EventLine> {
    let happenings = world.happenings().iter();
    happenings.filter_map(|happening| event_line(happening, world))
}

/// Both times are true ones, and `lasts` is on the server's clock. `None` if the timer does not run.
pub(crate) fn timeout_chosen(server: NodeId, lasts: Span, world: &World) -> Option<Line> {
    let whole = world.server(server)?.clock_rate().true_span(lasts);
    let left = timer_left(server, world)?;
    Some(Line::TimeoutChosen(server, in_whole_millis(whole), left))
}

/// The true time until the server times out.
pub(crate) fn timer_left(server: NodeId, world: &World) -> Option<Span> {
    let fires = world.server(server)?.election_timer()?.fires;
    Some(in_whole_millis(fires.since(world.now())))
}

const fn in_whole_millis(span: Span) -> Span {
    Span::from_millis((span.0 + 500) / 1_000)
}

fn worded(line: Line) -> EventLineContent {
    EventLineContent::Worded(Translated::new(move |lang| line.say(lang)))
}

fn of_client(event: &ClientEvent, world: &World) -> Option<EventLineContent> {
    let letter = |request| Some(world.lab_client_of(request)?.letter);
    let texts = match *event {
        ClientEvent::Lost(ref leg, _) => {
            let client = letter(leg.operation)?;
            let server = leg.server()?;
            let is_reply = leg.to == LegEnd::Client;
            Translated::new(move |lang| {
                if is_reply {
                    say!(
                        lang,
                        "A reply of {server} to client {client} is lost.",
                        server,
                        client
                    )
                } else {
                    say!(
                        lang,
                        "A request of client {client} to {server} is lost.",
                        client,
                        server
                    )
                }
            })
        }
        ClientEvent::ConnectsInVain { request, server } => {
            let letter = letter(request)?;
            Translated::new(move |lang| {
                say!(
                    lang,
                    "Client {letter} tries to connect to {server}, but the link is cut.",
                    letter,
                    server
                )
            })
        }
        ClientEvent::Finds {
            request,
            finding: ClientFinding::Unreachable(server),
            ..
        } => {
            return Some(worded(Line::CannotConnect(
                Capital(Searcher::of(request, world)?),
                server,
                request,
            )));
        }
        ClientEvent::Finds { .. } => return None,
    };
    Some(EventLineContent::Worded(texts))
}

/// Returns the line for one of [`World::happenings`]; `None` for disk writes, and if another happening of the event says
/// the same.
pub fn event_line(happening: &Happening, world: &World) -> Option<EventLine> {
    let facts = happening.facts();
    let importance = importance_in_context(happening, world).unwrap_or(facts.importance);
    let mut node = facts.site.node();
    let content = match *happening {
        _ if importance == Importance::Silent => return None,
        Happening::Crashed(id) if let Some(server) = world.server(id) => {
            EventLineContent::Crash(id, server.lost_changes.clone())
        }
        Happening::Operation { number, step } => {
            let line = OperationLine::of(number, step, world)?;
            node = line.node();
            EventLineContent::Operation(line)
        }
        Happening::Client(ref event) => of_client(event, world)?,
        Happening::WillLoseReply(beside) => {
            worded(Line::WillLoseReply(world.letter_beside(beside)))
        }
        Happening::TimeoutChosen(server, lasts) => worded(timeout_chosen(server, lasts, world)?),
        _ => EventLineContent::Happening(happening.clone()),
    };
    Some(EventLine {
        node,
        kind: facts.kind,
        routine: importance == Importance::Routine,
        content,
    })
}

/// Returns a lower importance than the usual one if the rest of the event makes the happening no news.
fn importance_in_context(happening: &Happening, world: &World) -> Option<Importance> {
    let happenings = world.happenings();
    match *happening {
        // The expired session has its own line, which comes next. A restart can apply a whole log in one event, so a
        // search for that line would take quadratic time.
        Happening::Applied { .. } => {
            let next = happenings.get(happenings.element_offset(happening)? + 1)?;
            matches!(next, Happening::SessionExpired { .. }).then_some(Importance::Silent)
        }
        Happening::LinkCut(..) | Happening::LinkHealed(..) => {
            let is_covered = happenings.iter().any(implies_link_changes);
            is_covered.then_some(Importance::Routine)
        }
        // The write to disk tells of a deletion without new entries.
        Happening::Rule(_, Rule::TruncateConflict { .. }) => {
            world.has_only_deleted().then_some(Importance::Silent)
        }
        // A leader just keeps leading.
        Happening::ElectionTimeout(node) => {
            let leads = world.server(node).is_some_and(Server::is_leader);
            leads.then_some(Importance::Routine)
        }
        _ => None,
    }
}

const fn implies_link_changes(happening: &Happening) -> bool {
    matches!(
        happening,
        Happening::Partitioned(_)
            | Happening::Isolated(_)
            | Happening::AllHealed
            | Happening::Intermittent(
                _,
                _,
                IntermittentStep::Begins(_)
                    | IntermittentStep::GoesDown
                    | IntermittentStep::ComesUp
            )
    )
}
