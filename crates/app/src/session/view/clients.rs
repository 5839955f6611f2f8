//! The lab's clients, and the requests that the user has sent.

use flotilla_explain::facts::MissingResult;
use flotilla_raft::NodeId;
use flotilla_simulator::sim::{ClientFinding, ClientLetter, OperationRecord, RequestState};

use super::{Label, RequestFlaw};

/// The stage and the form show so many clients. The list of requests has the others.
pub const CLIENTS_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientView {
    pub beside: NodeId,
    pub letter: ClientLetter,
    /// The reason why it takes some server for the leader, or none.
    pub belief: Option<ClientFinding>,
    /// The server at which its newest request waits, unless it is still searching.
    pub asks: Option<NodeId>,
    /// A server that keeps naming a leader which the client cannot reach, and that leader.
    pub blocked_hint: Option<(NodeId, NodeId)>,
    /// The form sends from this client.
    pub is_chosen: bool,
    pub loses_reply: bool,
    /// `true` if the proxy searches for it. The belief is then the proxy's.
    pub has_proxy: bool,
}

impl ClientView {
    /// A hint that has led nowhere before does not count.
    pub fn leader(&self) -> Option<NodeId> {
        self.belief?
            .leader()
            .filter(|_| self.blocked_hint.is_none())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestSender {
    /// The lab's client beside this server.
    Client(NodeId, ClientLetter),
    /// Somebody at this server.
    AtServer(NodeId),
    /// A client of a lesson or an older run, which reaches every server.
    Anywhere,
}

impl RequestSender {
    pub const fn letter(self) -> Option<ClientLetter> {
        match self {
            Self::Client(_, letter) => Some(letter),
            Self::AtServer(_) | Self::Anywhere => None,
        }
    }
}

/// An operation that the user has sent by hand.
#[derive(Clone, PartialEq, Debug)]
pub struct RequestView {
    pub record: OperationRecord,
    pub sender: RequestSender,
    /// For a request of the lab's clients, the event of its press or of its last *Retry*.
    pub pressed: Option<u64>,
    /// `None` once it has ended.
    pub state: Option<RequestState>,
    /// The server at which it waits in vain, wherever its client is trying now.
    pub held_at: Option<NodeId>,
    /// Its client tries to connect to this server over a cut link.
    pub connecting: Option<NodeId>,
    /// `true` until its first attempt has failed. Only that one comes from the client, if it has a proxy.
    pub is_at_first_attempt: bool,
    /// It has not reached its server yet, or a refusal is on its way back.
    pub is_travelling: bool,
    /// Its client tries one server after the other. The single attempts are then not worth a status.
    pub is_searching: bool,
    /// `None` once its client has a result.
    pub missing: Option<MissingResult>,
    /// `true` for a write that is worth a retry.
    pub is_stuck: bool,
    /// The network has lost its last attempt, or the reply. Its client cannot know that.
    pub has_lost_leg: bool,
    /// The server has recognised a retry.
    pub was_already_saved: bool,
    pub flaw: Option<RequestFlaw>,
}

/// What a server tells one of the lab's clients.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum ClientReply {
    Saved,
    AlreadySaved,
    /// The key with its value.
    Value(Label),
    NoValue,
    Mismatch,
    Hint(NodeId),
    NoHint,
    SteppedDown(NodeId),
    Down,
    SessionExpired,
}

/// One of the lines under the logs of a phone.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum RequestSlot<'a> {
    Taken(&'a RequestView),
    /// The place of a client that has sent nothing yet. It keeps the later clients in theirs.
    Reserved(ClientLetter),
}

/// The requests that get one of `room` lines, in the order of the list.
pub fn listed_requests(requests: &[RequestView], room: usize) -> Vec<&RequestView> {
    let mut listed = by_urgency(requests);
    listed.truncate(room);
    listed.sort_by_key(|&request| position(request, requests));
    listed
}

/// Fills the two lines of a phone. The chosen client has one, with its most urgent request. The other goes to the most
/// urgent other sender, or else to a client without a request, or else to a further request that is open or the newest.
pub fn client_lines<'a>(
    requests: &'a [RequestView],
    clients: &[ClientView],
) -> Vec<RequestSlot<'a>> {
    const LINES: usize = 2;

    let urgent = by_urgency(requests);
    let is_current =
        |request: &RequestView| requests.last() == Some(request) || request.state.is_some();

    let mut lines: Vec<RequestSlot<'a>> = Vec::new();
    let taken = urgent
        .iter()
        .filter(|request| request.sender.letter().is_some() || is_current(request));
    let taken = taken.map(|request| RequestSlot::Taken(request));
    let reserved = clients
        .iter()
        .map(|client| RequestSlot::Reserved(client.letter));
    for line in taken.chain(reserved) {
        if lines.iter().all(|other| other.letter() != line.letter()) {
            lines.push(line);
        }
    }

    let chosen = clients.iter().find(|client| client.is_chosen);
    lines.sort_by_key(|line| line.letter() != chosen.map(|client| client.letter));
    lines.truncate(LINES);

    for request in urgent.into_iter().filter(|request| is_current(request)) {
        let line = RequestSlot::Taken(request);
        if lines.len() < LINES && !lines.contains(&line) {
            lines.push(line);
        }
    }

    lines.sort_by_key(|line| {
        let position = line
            .request()
            .and_then(|request| position(request, requests));
        (line.letter().is_none(), line.letter(), position)
    });
    lines
}

impl<'a> RequestSlot<'a> {
    const fn letter(&self) -> Option<ClientLetter> {
        match *self {
            Self::Taken(request) => request.sender.letter(),
            Self::Reserved(letter) => Some(letter),
        }
    }

    const fn request(&self) -> Option<&'a RequestView> {
        match *self {
            Self::Taken(request) => Some(request),
            Self::Reserved(_) => None,
        }
    }
}

/// Open requests come first, then wrong replies, and otherwise the newer one. Only a read that the user has pressed last
/// passes them all, because its row has the value that they asked for.
fn by_urgency(requests: &[RequestView]) -> Vec<&RequestView> {
    let newest = requests.iter().max_by_key(|request| request.record.number);
    let is_last_read = |request: &RequestView| {
        // A retry by one of the lab's clients is a later press.
        let is_last = |own| requests.iter().all(|other| other.pressed <= Some(own));
        Some(request) == newest
            && request.record.operation.is_read()
            && request.pressed.is_none_or(is_last)
    };

    let mut urgent = Vec::from_iter(requests.iter().rev());
    urgent.sort_by_cached_key(|request| {
        let has_ended = request.state.is_none();
        (!is_last_read(request), has_ended, request.flaw.is_none())
    });
    urgent
}

fn position(request: &RequestView, requests: &[RequestView]) -> Option<usize> {
    let mut numbers = requests.iter().map(|other| other.record.number);
    numbers.position(|number| number == request.record.number)
}
