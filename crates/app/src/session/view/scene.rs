//! Everything that the stage draws of one moment. The session makes a new [`Scene`] for each frame.

mod label;

use std::rc::Rc;

use flotilla_decision::DecisionMark;
use flotilla_explain::wording::InWords;
use flotilla_raft::{AppendResult, Configuration, LogIndex, NodeId, NodeSet, Span, Term, Time};
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts};
use flotilla_simulator::sim::{LegEnd, Regions, Server, Unwritten};
use flotilla_text::i18n::{Lang, Placeholder, list_with_and};
pub use label::Label;

use super::{
    Acquaintance, ClientView, Counted, Counter, DrawnLinks, FlightContent, FlightView, LostFlight,
    NodeView, RequestView, RoleView, SceneLink, SceneProxy,
};
use crate::by_address::ByAddress;

/// A still picture shows so many entries of a log at most.
pub const CHIPS_MAX: u64 = 7;

#[derive(Clone)]
pub struct Scene {
    /// Simulated time in µs. It advances smoothly between events.
    pub now: f64,
    /// `true` while time runs.
    pub is_playing: bool,
    /// `true` while the playing run stands at a turning point or a commit.
    pub is_waiting: bool,
    /// While the playing run stands for a request or a reply without latency, the part of its way that it has covered.
    pub travelled: Option<f64>,
    /// `true` during the first rounds of heartbeats that the user sees.
    pub names_heartbeats: bool,
    /// `true` while clients write or read all the time.
    pub is_under_load: bool,
    /// Changes with every jump in time. The stage animates only between scenes with the same value.
    pub jump_id: ByAddress<()>,
    /// `true` if every action is possible: not in a lesson's card, nor in a run that the user only watches.
    pub is_free: bool,
    /// `true` in the free lab until the first action. The stage then names its parts.
    pub is_untouched: bool,
    /// `true` if the first client has a seat at the left. It leaves that seat while a link is cut.
    pub seats_client: bool,
    /// `true` if the stage says that a click crashes or restarts a server.
    pub offers_crash: bool,
    /// `true` in a figure of the chapter, where only the servers take presses.
    pub is_figure: bool,
    /// The server whose knowledge this scene shows. `None` if it shows the truth.
    pub viewer: Option<NodeId>,
    /// In order of their numbers.
    pub servers: Vec<SceneServer>,
    /// The index at which a still picture's logs end: the highest of any log, unless a violation concerns an earlier entry.
    pub last_index: u64,
    /// The configuration of the leader, or else the newest in any log.
    pub members: Configuration,
    /// The groups that no message can leave; one group if the network is connected.
    pub groups: Vec<NodeSet>,
    /// The links within a group that are blocked, are intermittent, or have conditions of their own.
    pub links: Vec<SceneLink>,
    pub regions: Regions,
    pub flights: Vec<FlightView>,
    pub lost: Vec<LostFlight>,
    /// The message that has caused the headline's event. It rests beside its receiver while time stands there.
    pub arrived: Option<FlightView>,
    /// The ids of the flights that may carry a name. `None` allows all.
    pub told: Option<Vec<u64>>,
    /// `true` if a message that has not left is a tag with its receiver. Otherwise its plain mark waits at its server.
    pub has_tags: bool,
    /// `None` in a recorded run, which has no clients, and if a card hides it.
    pub client: Option<SceneClient>,
    pub hidden: PictureParts,
    pub spotlight: Spotlight,
    /// Only a picture that draws its own logs has it.
    pub decision: Option<DecisionMark>,
    /// The server whose decision the logs mark.
    pub decider: Option<NodeId>,
}

/// The focus of a card, with its servers at the shown moment.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Spotlight {
    pub servers: NodeSet,
    pub parts: PictureParts,
    pub indices: Vec<LogIndex>,
}

impl Spotlight {
    /// `true` for every server if the card names none.
    pub fn includes(&self, server: NodeId) -> bool {
        self.servers.is_empty() || self.servers.contains(server)
    }
}

impl Scene {
    pub fn placed_clients(&self) -> &[ClientView] {
        let placed = self
            .client
            .as_ref()
            .and_then(|client| client.placed.as_deref());
        placed.unwrap_or_default()
    }

    pub fn proxy(&self) -> Option<&SceneProxy> {
        self.client.as_ref()?.proxy.as_ref()
    }

    pub fn drawn_links(&self) -> DrawnLinks {
        DrawnLinks::of(&self.links, &self.groups)
    }

    /// The servers of its group that a server's messages do not reach.
    pub fn blocked_from(&self, server: NodeId) -> NodeSet {
        let directions = self.links.iter().flat_map(SceneLink::directions);
        let blocked = directions.filter(|&(from, _, way)| from == server && way.is_blocked);
        blocked.map(|(_, to, _)| to).collect()
    }

    pub fn server(&self, id: NodeId) -> Option<&SceneServer> {
        self.servers.iter().find(|server| server.node.id == id)
    }

    /// Leaves this message a plain mark without a name, because the table shows what it carries.
    pub fn leave_to_table(&mut self, message: u64) {
        for flight in self.flights.iter_mut().chain(&mut self.arrived) {
            if flight.id == message {
                flight.content = FlightContent::InTable;
            }
        }
    }

    /// `true` for a confirmation of entries that its leader has already committed without it.
    pub fn is_needless(&self, flight: &FlightView) -> bool {
        if let FlightContent::Appended {
            result: AppendResult::Matched { match_index },
            is_news: true,
        } = flight.content
            && let LegEnd::Node(leader) = flight.to
            && let Some(leader) = self.server(leader)
        {
            let counts_replies = leader
                .counter
                .is_some_and(|counter| counter.of == Counted::Replies);
            match_index.0 <= leader.commit_index && !counts_replies && flight.arrives > flight.sent
        } else {
            false
        }
    }

    /// The messages that have not left their server, each with `true` if a crash has just taken it.
    pub fn unsent(&self) -> impl Iterator<Item = (&FlightView, bool)> {
        let waiting = self.flights.iter().map(|flight| (flight, false));
        let lost = self.lost.iter().map(|lost| (&lost.flight, true));
        waiting.chain(lost).filter(|(flight, _)| flight.is_unsent)
    }

    /// Returns the part of its way at which a flight is drawn. While time stands, messages that have just left keep a
    /// distance from their sender: otherwise four requests for votes would look like one.
    pub fn progress(&self, flight: &FlightView) -> f64 {
        if let Some(travelled) = self.travelled
            && flight.is_instant()
        {
            return travelled;
        }
        if let Some(resting_place) = flight.resting_place {
            let moves = self.is_playing && !flight.is_held;
            let covered = if moves {
                flight.progress(self.now)
            } else {
                0.0
            };
            return resting_place + (1.0 - resting_place) * covered;
        }
        let is_spread = !self.is_playing && flight.kind.is_some();
        flight
            .progress(self.now)
            .max(if is_spread { 0.2 } else { 0.0 })
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct SceneServer {
    pub node: NodeView,
    pub name: Rc<str>,
    /// The start and the end of its election timeout.
    pub timer: Option<(Time, Time)>,
    /// The time that a whole ring stands for. It is the same for all servers, so the shortest arc runs out first.
    pub ring_time: Span,
    /// Only a leader has one, and only if reads use leases.
    pub lease: Option<SceneLease>,
    /// `true` if timeouts are by hand, and it may start an election.
    pub offers_timeout: bool,
    /// `true` for a leader in a challenge that allows writes.
    pub offers_write: bool,
    /// The other server that it has voted for, until it hears from the leader of that term.
    pub vote: Option<NodeId>,
    /// For a leader, the running servers of its term that it can send to.
    pub followers: NodeSet,
    /// `true` for a leader that cannot exchange messages with a majority.
    pub is_stranded: bool,
    /// `false` if changed rules need another number of servers for a commit.
    pub commits_by_majority: bool,
    /// `true` if the violation or finding that is shown concerns this server.
    pub is_suspect: bool,
    pub counter: Option<Counter>,
    pub last_index: u64,
    pub commit_index: u64,
    /// The amount by which the indices that are written are lower: 1 for a program that counts from 0.
    pub index_shift: u64,
    /// Its entries among the [`CHIPS_MAX`] indices up to [`Scene::last_index`].
    pub chips: Vec<Chip>,
    pub snapshot: Option<SceneSnapshot>,
    /// The state that a crash would take. Empty where the stage offers no crash, and while a load plays.
    pub unwritten: Unwritten,
    /// For a server that is [unseen](RoleView::Unseen), all that is known of it.
    pub acquaintance: Option<Acquaintance>,
}

impl SceneServer {
    /// Returns a server without a timer, a log or followers.
    pub fn bare(node: NodeView) -> Self {
        Self {
            name: node.id.to_string().into(),
            node,
            timer: None,
            ring_time: Span::ZERO,
            lease: None,
            offers_timeout: false,
            offers_write: false,
            vote: None,
            followers: NodeSet::EMPTY,
            is_stranded: false,
            commits_by_majority: true,
            is_suspect: false,
            counter: None,
            last_index: 0,
            commit_index: 0,
            index_shift: 0,
            chips: Vec::new(),
            snapshot: None,
            unwritten: Unwritten::default(),
            acquaintance: None,
        }
    }

    /// Names what a crash would take, such as "x=2 and term 3". `None` if the disk has everything.
    pub fn crash_loss(&self, lang: Lang) -> Option<String> {
        let Unwritten {
            entries,
            term,
            vote,
        } = self.unwritten;
        let none = Unwritten::default();
        let commands = entries.and_then(|(first, last)| self.commands(first, last));
        let entries = entries.filter(|_| commands.is_none());

        let others = [
            Unwritten { entries, ..none },
            Unwritten { term, ..none },
            Unwritten { vote, ..none },
        ];
        let others = others.into_iter().filter(|&part| part != none);
        let mut parts = commands.unwrap_or_default();
        parts.extend(others.map(|part| InWords(part).in_lang(lang).to_string()));
        (!parts.is_empty()).then(|| list_with_and(parts, lang))
    }

    /// The labels of these entries. `None` if they are many, or if one has no command.
    fn commands(&self, first: LogIndex, last: LogIndex) -> Option<Vec<String>> {
        const NAMED_MAX: u64 = 3;
        if last.0 - first.0 >= NAMED_MAX {
            return None;
        }

        let label = |index| {
            let chip = self.chips.iter().find(|chip| chip.index == index)?;
            (!chip.opens_term && chip.label.letters() > 0).then(|| chip.label.text())
        };
        (first.0..=last.0).map(label).collect()
    }

    /// The term, unless the server is down or a card hides terms.
    pub fn shown_term(&self, hidden: PictureParts) -> Option<Term> {
        let has_term = !matches!(
            self.node.role,
            RoleView::Down | RoleView::Outside | RoleView::Unseen
        );
        (has_term && !hidden.has(PicturePart::Terms)).then_some(self.node.term)
    }

    /// Returns the rest of the election timeout at `now` µs, as a share of the ring.
    pub fn timer_rest(&self, now: f64) -> Option<f64> {
        let (_, fires) = self.timer?;
        let whole = self.ring_time.0.max(1) as f64;
        Some(((fires.0 as f64 - now) / whole).clamp(0.0, 1.0))
    }
}

/// The rest of a lease, by the leader's own clock. It is zero while the leader has none.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct SceneLease {
    pub left: Span,
    /// Its part of the whole lease, from 1 to 0.
    pub share: f64,
}

impl SceneLease {
    pub(crate) fn of(server: &Server, now: Time) -> Option<Self> {
        let leader = server.node().filter(|node| node.lease_left().is_some())?;
        let (start, length) = leader.latest_lease().unwrap_or((Time::ZERO, Span::ZERO));
        let left = (start + length).since(server.clock_shows(now)).min(length);
        Some(Self {
            left,
            share: left.0 as f64 / length.0.max(1) as f64,
        })
    }
}

/// An entry as the stage draws it.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Chip {
    pub index: u64,
    pub term: Term,
    /// Empty for an entry without a command.
    pub label: Label,
    /// `true` for the no-op with which a leader opens its term.
    pub opens_term: bool,
    pub is_committed: bool,
    /// `true` if it is only in memory, so that a crash would take it.
    pub is_unwritten: bool,
    /// `true` if it is drawn in red: see [`LogView::conflicting`](super::LogView::conflicting).
    pub differs: bool,
    /// `true` if a wrong rule has erased a committed entry of another term at this index.
    pub replaces_committed: bool,
    /// `true` if the violation or finding that is shown concerns this entry.
    pub is_suspect: bool,
    /// `true` if an earlier entry of the same log has the same request.
    pub is_retry: bool,
    /// `true` if it has the colour of its term, but not the number.
    pub hides_term: bool,
}

impl Chip {
    /// The digits of its term. A client's request has no term yet.
    pub fn digits(&self) -> usize {
        if self.hides_term {
            return 0;
        }
        self.term
            .0
            .checked_ilog10()
            .map_or(0, |exponent| exponent as usize + 1)
    }

    pub fn letters(&self) -> usize {
        self.digits() + self.label.letters()
    }
}

/// A snapshot, which lies over the entries that it replaces.
#[derive(Clone, PartialEq, Debug)]
pub struct SceneSnapshot {
    pub last_index: u64,
    pub term: Term,
    /// The first few pairs of its state, such as `x=4`; more than any picture has room for.
    pub pairs: Rc<[String]>,
}

/// The clients and their proxy. All clients but the lab's own are drawn as one.
#[derive(Clone, PartialEq, Debug)]
pub struct SceneClient {
    /// Number of clients that have asked for something.
    pub clients: usize,
    /// Number of operations without an answer.
    pub pending: u64,
    /// The newest operation. A load has too many operations to name one.
    pub newest: Option<NewestOperation>,
    /// The user's own operations, which have their chips beside the stage.
    pub requests: Vec<RequestView>,
    /// The clients that stand in the network. `None` where all clients reach every server.
    pub placed: Option<Vec<ClientView>>,
    /// `true` if the run has clients without a place in the network: those of a load, a script or a lesson.
    pub has_placeless: bool,
    pub proxy: Option<SceneProxy>,
}

impl SceneClient {
    pub fn request(&self, number: u64) -> Option<&RequestView> {
        self.requests
            .iter()
            .rfind(|request| request.record.number == number)
    }

    /// `true` if the newest operation is a request of the user.
    pub fn ends_with_request(&self) -> bool {
        self.newest
            .as_ref()
            .is_some_and(|newest| newest.sender.is_by_hand())
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct NewestOperation {
    pub sender: flotilla_simulator::sim::Sender,
    pub record: flotilla_simulator::sim::OperationRecord,
    pub flaw: Option<super::RequestFlaw>,
    /// The reason for waiting, once the operation is late or has been tried twice.
    pub wait: Option<flotilla_explain::state::OperationWait>,
}
