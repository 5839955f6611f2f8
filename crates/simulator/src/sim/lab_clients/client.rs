//! One client, as a value that has no access to the world. Presses, replies and its alarm go in; [`ClientEffect`]s come out.
//!
//! Its writes keep their order, unless the outcome of an earlier one is unknown. A write follows the earlier ones to their
//! server. A refusal closes the connection, so the writes behind the refused one leave again together with it.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_raft::{NodeId, Refusal, Span, Time};

use super::finding::ClientFinding;
use super::letter::ClientLetter;
use super::search::{ClientContext, SearchWait, ServerSearch, Sought};
use crate::sim::forwarding::Forwarding;
use crate::sim::{Leg, LegLoad, OperationAnswer, RequestState, SearchAttempts};

/// The client waits this long for a connection over a cut link.
pub const CONNECT_TIMEOUT: Span = Span::from_millis(100);

/// Each has the number of its request.
#[derive(Clone, Copy, Debug)]
pub(super) enum ClientEffect {
    Finds(u64, ClientFinding),
    Retries(u64),
    TimesOut(u64, NodeId),
    GivesUp(u64),
}

#[derive(Clone, Copy, Debug)]
struct ClientRequest {
    sought: Sought,
    /// Only a read has one.
    deadline: Option<Time>,
    state: RequestState,
    /// The server of the last attempt, until any reply comes from there.
    unheard: Option<NodeId>,
    /// The last attempt's server.
    asked: NodeId,
    /// The time of the last attempt, or of the news that its outcome is unknown.
    since: Time,
    /// An earlier attempt may take effect, so the request must keep its session. A read can be a log entry, too.
    is_retry: bool,
    /// The position of the last attempt among all that the client has sent.
    departure: u64,
    /// The client still reckons with a refusal of the last attempt.
    may_be_refused: bool,
    /// Its session has expired, and it was sent again at once.
    is_renewed: bool,
    /// A crash has ended the last attempt whose outcome is unknown.
    has_lost_connection: bool,
    setback: Option<ClientFinding>,
}

impl ClientRequest {
    const fn is_read(&self) -> bool {
        self.deadline.is_some()
    }

    fn is_unsent(&self) -> bool {
        self.state == RequestState::WaitsForLeader
    }

    /// `true` for a write that later ones must not overtake.
    const fn keeps_place(&self) -> bool {
        !self.is_read() && !self.is_retry
    }

    /// `true` if its last attempt went over the same connection as that of the other, and later.
    fn is_behind(&self, other: &Self) -> bool {
        self.asked == other.asked && self.departure > other.departure
    }
}

#[derive(Clone, Debug)]
pub struct LabClient {
    pub beside: NodeId,
    pub letter: ClientLetter,
    /// The reason why it takes some server for the leader, or none. `None` until it has found out anything.
    pub belief: Option<ClientFinding>,
    searches: [ServerSearch; 2],
    forwarding: Forwarding,
    open: BTreeMap<u64, ClientRequest>,
    /// The number of automatic retries since the last saved write.
    auto_retries: u32,
    /// The number of attempts so far.
    departures: u64,
    /// The highest number of a write that has left.
    newest_write: u64,
    pub(super) effects: Vec<ClientEffect>,
}

impl LabClient {
    pub(super) fn new(beside: NodeId, letter: ClientLetter) -> Self {
        Self {
            beside,
            letter,
            belief: None,
            searches: Sought::ALL.map(|sought| ServerSearch::new(beside, sought)),
            forwarding: Forwarding::default(),
            open: BTreeMap::new(),
            auto_retries: 0,
            departures: 0,
            newest_write: 0,
            effects: Vec::new(),
        }
    }

    /// The server that it takes for the leader.
    pub fn leader(&self) -> Option<NodeId> {
        self.belief?.leader()
    }

    /// The oldest comes first.
    pub fn open_requests(&self) -> impl Iterator<Item = u64> {
        self.open.keys().copied()
    }

    /// The reason why an open request has not left, and the time at which that ends.
    pub fn wait(&self, number: u64) -> Option<(SearchWait, Time)> {
        let request = self
            .open
            .get(&number)
            .filter(|request| request.is_unsent())?;
        self.search(request.sought).wait
    }

    pub(in crate::sim) fn attempts(&self, number: u64) -> Option<SearchAttempts> {
        let request = self.open.get(&number)?;
        let search = self.search(request.sought);
        let present = match (request.state, search.wait) {
            (RequestState::Sent(_), _) => Some(request.asked),
            (RequestState::Unknown, _) | (_, None | Some((SearchWait::Pausing, _))) => None,
            (_, Some((SearchWait::Connecting(server), _))) => Some(server),
            (_, Some((SearchWait::Gathering, _))) => Some(search.server),
        };
        Some(SearchAttempts {
            present,
            setback: request.setback,
        })
    }

    /// The number of pauses in the search to which an open request belongs.
    pub fn pauses(&self, number: u64) -> u32 {
        let request = self.open.get(&number);
        request.map_or(0, |request| self.search(request.sought).pauses)
    }

    pub(in crate::sim) fn state(&self, number: u64) -> Option<RequestState> {
        Some(self.open.get(&number)?.state)
    }

    pub(in crate::sim) fn has_lost_connection(&self, number: u64) -> bool {
        self.open
            .get(&number)
            .is_some_and(|request| request.has_lost_connection)
    }

    pub(super) fn keeps_session(&self, number: u64) -> bool {
        self.open[&number].is_retry
    }

    pub(super) const fn search(&self, sought: Sought) -> &ServerSearch {
        &self.searches[sought as usize]
    }

    fn request_mut(&mut self, number: u64) -> &mut ClientRequest {
        self.open.get_mut(&number).expect("the request is open")
    }

    /// Bad news about another server does not shake its belief in a leader.
    fn learn(&mut self, number: u64, finding: ClientFinding) {
        let is_about_leader = self
            .leader()
            .is_none_or(|leader| leader == finding.server());
        if is_about_leader || finding.leader().is_some() {
            self.believe(finding);
        }
        if let Some(request) = self.open.get_mut(&number) {
            request.setback = Some(finding);
        }
        self.effects.push(ClientEffect::Finds(number, finding));
    }

    const fn believe(&mut self, finding: ClientFinding) {
        self.belief = Some(finding);
        self.searches[Sought::Follower as usize].last_resort = finding.leader();
    }

    fn enqueue(&mut self, number: u64, at: Time) {
        let request = self.request_mut(number);
        request.state = RequestState::WaitsForLeader;
        request.unheard = None;
        let sought = request.sought;
        self.searches[sought as usize].add(number, at);
    }

    fn end(&mut self, number: u64) {
        if let Some(request) = self.open.remove(&number) {
            self.searches[request.sought as usize].remove(number);
        }
    }

    fn give_up(&mut self, number: u64) {
        self.end(number);
        self.effects.push(ClientEffect::GivesUp(number));
    }
}

/// The user's presses.
impl LabClient {
    /// Takes a new request. If it `joins` others that are under way, it follows them at that time.
    pub(super) fn press(
        &mut self,
        number: u64,
        sought: Sought,
        is_read: bool,
        joins: Option<Time>,
        context: &ClientContext,
    ) {
        let now = context.now;
        let follows = !is_read && self.server_ahead_of(number, context).is_some();
        if !follows && joins.is_none() && self.search(sought).wait.is_none() {
            if is_read && sought == Sought::Leader {
                self.leave_forwarder(context);
            }
            self.choose_first_server(number, sought, context);
        }

        let request = ClientRequest {
            sought,
            deadline: is_read.then(|| now + context.read_limit),
            state: RequestState::WaitsForLeader,
            unheard: None,
            asked: self.beside,
            since: now,
            is_retry: false,
            departure: 0,
            may_be_refused: false,
            is_renewed: false,
            has_lost_connection: false,
            setback: None,
        };
        self.open.insert(number, request);

        let search = &mut self.searches[sought as usize];
        search.end_pause(context);
        search.add(number, joins.unwrap_or(now));
    }

    /// The server that would get the next write.
    fn presumed_leader(&self) -> NodeId {
        self.leader().unwrap_or(self.search(Sought::Leader).server)
    }

    fn leave_forwarder(&mut self, context: &ClientContext) {
        let by = self.presumed_leader();
        if let Some(leader) = self.forwarding.take_hint(by, context.timeout, context.now) {
            self.believe(ClientFinding::Hint { by, leader });
        }
    }

    fn choose_first_server(&mut self, number: u64, sought: Sought, context: &ClientContext) {
        let leader = self.presumed_leader();
        let search = &mut self.searches[sought as usize];
        if sought == Sought::Leader {
            search.server = leader;
        } else if search.server == leader {
            search.begin_round(context);
        }
        let server = search.server;
        search.begin_at(server, context.now);

        let mut open = self.open.values();
        if open.any(|other| {
            other.unheard == Some(server) && other.since + context.timeout <= context.now
        }) {
            search.begin_round(context);
            self.learn(number, ClientFinding::Silent(server));
        }
    }

    /// The user asks for another attempt at an open write.
    pub(super) fn retry(&mut self, number: u64, context: &ClientContext) {
        let search = &mut self.searches[Sought::Leader as usize];
        if search.wait.is_none() {
            search.begin_at(search.server, context.now);
        }
        search.end_pause(context);
        self.send_again(number, context);
    }

    /// Leaves the server of the last attempt if nothing has come from there since.
    fn send_again(&mut self, number: u64, context: &ClientContext) {
        let request = self.open[&number];
        self.request_mut(number).is_retry |= !request.is_unsent();
        if request.is_read() {
            self.effects
                .push(ClientEffect::TimesOut(number, request.asked));
        } else {
            self.effects.push(ClientEffect::Retries(number));
        }

        let follows = !request.is_read() && self.server_ahead_of(number, context).is_some();
        let search = &mut self.searches[request.sought as usize];
        if !follows && search.wait.is_none() && request.unheard == Some(search.server) {
            search.begin_round(context);
            self.learn(number, ClientFinding::Silent(request.asked));
        }
        self.enqueue(number, context.now);
    }
}

/// The order of the writes.
impl LabClient {
    /// The server at which an earlier write may still be refused. After the timeout, its outcome counts as unknown.
    fn server_ahead_of(&self, number: u64, context: &ClientContext) -> Option<NodeId> {
        let mut earlier = self.open.range(..number).map(|(_, request)| request);
        let ahead = earlier.rfind(|request| {
            request.keeps_place()
                && request.may_be_refused
                && matches!(request.state, RequestState::Sent(at) if context.now < at + context.timeout)
        })?;
        Some(ahead.asked)
    }

    /// `true` if a write has followed an earlier one over its connection, and that one `is_refused`.
    pub(super) fn follows_refused(&self, number: u64, is_refused: impl Fn(u64) -> bool) -> bool {
        let Some(write) = self.open.get(&number).filter(|request| !request.is_read()) else {
            return false;
        };
        self.open.range(..number).any(|(&earlier, request)| {
            request.keeps_place()
                && write.is_behind(request)
                && (request.is_unsent() || is_refused(earlier))
        })
    }

    /// Call this before the waiting writes leave. Returns the writes that it takes back from a closed connection.
    pub(super) fn keep_order(&mut self, context: &ClientContext) -> Vec<u64> {
        let mut taken = Vec::from_iter(self.open_requests());
        taken.retain(|number| {
            self.open[number].state != RequestState::Unknown
                && self.follows_refused(*number, |_| false)
        });
        for &number in &taken {
            self.enqueue(number, context.now);
        }

        let mut unsent = self.search(Sought::Leader).unsent.iter();
        if let Some(&newest) = unsent.rfind(|number| !self.open[*number].is_read())
            && let Some(server) = self.server_ahead_of(newest, context)
        {
            self.searches[Sought::Leader as usize].server = server;
        }
        taken
    }

    fn expect_no_refusal(&mut self, of: impl Fn(&ClientRequest) -> bool) {
        for request in self.open.values_mut().filter(|request| of(request)) {
            request.may_be_refused = false;
        }
    }
}

/// Connections and replies.
impl LabClient {
    /// The server to which requests should leave now.
    pub(super) fn due_server(&self, sought: Sought, now: Time) -> Option<NodeId> {
        let search = self.search(sought);
        matches!(search.wait, Some((SearchWait::Gathering, at)) if at <= now)
            .then_some(search.server)
    }

    /// The link to that server works. Returns the requests that leave.
    pub(super) fn connected(&mut self, sought: Sought, now: Time) -> BTreeSet<u64> {
        let search = &mut self.searches[sought as usize];
        search.wait = None;
        let server = search.server;
        let leaving = std::mem::take(&mut search.unsent);

        for &number in &leaving {
            self.departures += 1;
            let departure = self.departures;
            if !self.open[&number].is_read() {
                self.newest_write = self.newest_write.max(number);
            }

            let request = self.request_mut(number);
            request.state = RequestState::Sent(now);
            request.departure = departure;
            request.may_be_refused = true;
            request.unheard = Some(server);
            request.asked = server;
            request.since = now;
        }
        leaving
    }

    /// The link to that server is cut, which the client notices only by waiting.
    pub(super) fn connect_in_vain(&mut self, sought: Sought, now: Time) {
        let search = &mut self.searches[sought as usize];
        search.wait = Some((SearchWait::Connecting(search.server), now + CONNECT_TIMEOUT));
    }

    /// Any reply shows that its server is not silent.
    pub(super) fn hear_from(&mut self, server: NodeId) {
        for request in self.open.values_mut() {
            request.unheard.take_if(|unheard| *unheard == server);
        }
    }

    /// Takes a result for any attempt of an open request, or a refusal of its last attempt.
    pub(super) fn hear(&mut self, reply: &Leg, context: &ClientContext) {
        let (Some(by), LegLoad::Answer { answer, .. }) = (reply.server(), &reply.load) else {
            return;
        };

        let number = reply.operation;
        let request = self.open[&number];
        match *answer {
            OperationAnswer::Response(_) => {
                if request.sought == Sought::Leader {
                    self.forwarding.note(by, reply.hint, context.now);
                }
                self.served(number, by, context.now);
            }
            OperationAnswer::Refused(Refusal::NotLeader { leader }) => {
                self.refused(number, by, context, |search| search.follow(leader, context));
            }
            OperationAnswer::Refused(Refusal::HandsOver { to }) => {
                self.refused(number, by, context, |search| {
                    search.follow(Some(to), context)
                });
            }
            OperationAnswer::ConnectionRefused => self.refused(number, by, context, |search| {
                search.pass_over(context);
                ClientFinding::Down(by)
            }),
            OperationAnswer::Refused(Refusal::Deposed) => {
                self.abandoned(number, ClientFinding::SteppedDown(by), context.now);
            }
            OperationAnswer::ConnectionReset => {
                let search = &mut self.searches[request.sought as usize];
                search.avoid(by, context);
                if search.is_at(by) {
                    search.begin_round(context);
                }
                self.abandoned(number, ClientFinding::Crashed(by), context.now);
            }
            OperationAnswer::SessionExpired(_)
                if !request.is_retry && (request.is_read() || number == self.newest_write) =>
            {
                self.expired(number, by, context);
            }
            // A new session would not recognise the earlier attempt, or a later write may already have taken effect.
            OperationAnswer::SessionExpired(_) | OperationAnswer::Unknown => self.give_up(number),
        }
    }

    /// A follower can serve a read, so only a write shows who the leader is.
    fn served(&mut self, number: u64, by: NodeId, now: Time) {
        let is_read = self.open[&number].is_read();
        self.end(number);
        if !is_read {
            self.auto_retries = 0;
            self.searches[Sought::Leader as usize].begin_at(by, now);
            self.learn(number, ClientFinding::Served(by));
        }
    }

    /// The attempt had no effect. Of several that a server refuses together, the first decides where all go next.
    fn refused(
        &mut self,
        number: u64,
        by: NodeId,
        context: &ClientContext,
        go_on: impl FnOnce(&mut ServerSearch) -> ClientFinding,
    ) {
        // Replies keep their order, so the server has accepted the attempts ahead of this one.
        let refused = self.open[&number];
        self.expect_no_refusal(|ahead| refused.is_behind(ahead));

        self.enqueue(number, context.now);
        let search = &mut self.searches[refused.sought as usize];
        if search.is_at(by) {
            let finding = go_on(search);
            self.learn(number, finding);
        }
    }

    /// The reply tells the state machine's time, which a pause would make obsolete. So the client tries a new session at
    /// once, and backs off if that expires, too.
    fn expired(&mut self, number: u64, by: NodeId, context: &ClientContext) {
        let request = self.open[&number];
        self.request_mut(number).is_renewed = !request.is_renewed;
        self.enqueue(number, context.now);

        let search = &mut self.searches[request.sought as usize];
        if request.is_renewed && search.is_at(by) {
            search.pause(context);
        }
    }

    /// The attempt may still take effect. That is harmless only for a read, so a write waits for a retry.
    fn abandoned(&mut self, number: u64, finding: ClientFinding, now: Time) {
        self.learn(number, finding);
        let request = self.request_mut(number);
        if request.is_read() {
            request.is_retry = true;
            self.enqueue(number, now);
        } else {
            request.state = RequestState::Unknown;
            request.has_lost_connection = matches!(finding, ClientFinding::Crashed(_));
            request.since = now;
        }
    }
}

/// The alarm.
impl LabClient {
    /// The time at which the client does something by itself.
    pub(super) fn alarm(&self, context: &ClientContext) -> Option<Time> {
        let waits = self
            .searches
            .iter()
            .filter_map(|search| Some(search.wait?.1));
        let deadlines = self.open.values().filter_map(|request| request.deadline);
        let attempts = self
            .open
            .values()
            .filter_map(|request| self.next_attempt(request, context));
        Some(
            waits
                .chain(deadlines)
                .chain(attempts)
                .min()?
                .max(context.now),
        )
    }

    /// The time at which a request that gets no reply is sent again.
    fn next_attempt(&self, request: &ClientRequest, context: &ClientContext) -> Option<Time> {
        let failed_at = match request.state {
            RequestState::WaitsForLeader => return None,
            RequestState::Sent(at) => at + context.timeout,
            RequestState::Unknown => request.since,
        };
        if request.is_read() {
            return Some(failed_at);
        }

        let earlier_pauses = self.auto_retries.checked_sub(1);
        let pause = earlier_pauses.map_or(Span::ZERO, |earlier| context.pause(earlier));
        context.auto_retry.then(|| failed_at + pause)
    }

    pub(super) fn wake(&mut self, context: &ClientContext) {
        self.end_waits(context);

        let is_due = |at: Option<Time>| at.is_some_and(|at| at <= context.now);
        let mut retries_writes = false;
        for (number, request) in self.open.clone() {
            let is_late = is_due(self.next_attempt(&request, context));
            // Later writes go with a retried one, so that they keep their order.
            retries_writes |= is_late && !request.is_read();
            let goes_along = retries_writes && !request.is_read() && !request.is_unsent();

            if is_due(request.deadline) {
                self.give_up(number);
            } else if is_late || goes_along {
                self.send_again(number, context);
            }
        }
        self.auto_retries += u32::from(retries_writes);
    }

    fn end_waits(&mut self, context: &ClientContext) {
        for sought in Sought::ALL {
            let search = &mut self.searches[sought as usize];
            let ended = search.wait.filter(|&(_, until)| until <= context.now);
            match ended.zip(search.unsent.first().copied()) {
                Some(((SearchWait::Connecting(server), _), number)) => {
                    search.pass_over(context);
                    self.expect_no_refusal(|request| request.asked == server);
                    self.learn(number, ClientFinding::Unreachable(server));
                }
                Some(((SearchWait::Pausing, _), _)) => search.end_pause(context),
                Some(((SearchWait::Gathering, _), _)) | None => {}
            }
        }
    }
}
