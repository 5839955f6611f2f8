//! The world around the lab's clients: it gives them presses, replies and alarms, and carries out their effects.

use flotilla_raft::NodeId;

use super::client::ClientEffect;
use super::search::{ClientContext, Sought, first_pause};
use super::{ClientEvent, ClientFinding, RequestTrail};
use crate::sim::kv::{ClientId, Operation};
use crate::sim::queue::Trigger;
use crate::sim::{
    Happening, Leg, LegEnd, LegLoad, OperationAnswer, OperationStep, Outcome, ReadFrom,
    RequestState, World,
};

impl World {
    pub(in crate::sim) fn place_client(&mut self, beside: NodeId) {
        self.lab_clients.at(beside);
    }

    pub(in crate::sim) fn lose_next_reply(&mut self, beside: NodeId) {
        self.lab_clients.at(beside).loses_reply = true;
        self.emit(Happening::WillLoseReply(beside));
    }

    pub(in crate::sim) fn request_beside(&mut self, beside: NodeId, operation: Operation) {
        let is_read = operation.is_read();
        let sought = if is_read && self.proxy.config.reads == ReadFrom::Followers {
            Sought::Follower
        } else {
            Sought::Leader
        };

        let session = self.free_session(beside);
        let number = self.open_request(session, operation, Some(beside));
        let trail = RequestTrail {
            beside,
            findings: Vec::new(),
            lost: None,
            pressed: self.event(),
            is_retried: false,
            was_already_saved: false,
        };
        self.lab_clients.trails.insert_mut(number, trail);

        let context = self.client_context();
        let search = self.lab_clients.at(beside).client.search(sought);
        let is_searching = search.wait.is_some();
        let server = search.server;
        let joins = self.time_to_follow(beside, server);
        let client = &mut self.lab_clients.at(beside).client;
        client.press(number, sought, is_read, joins, &context);
        self.let_client_send(beside, (!is_searching).then_some(number));
    }

    /// A session has one open operation at a time, so each open request needs its own.
    fn free_session(&mut self, beside: NodeId) -> ClientId {
        let placed = self.lab_clients.at(beside);
        for count in 1.. {
            let id = self
                .clients
                .named(&placed.client.letter.session_name(count));
            placed.first_session.get_or_insert(id);
            if self
                .clients
                .get(id)
                .is_some_and(|session| session.current().is_none())
            {
                return id;
            }
        }
        unreachable!("a new session is free")
    }

    pub(in crate::sim) fn retry_at_client(&mut self, beside: NodeId, number: u64) {
        self.lab_clients.trail_mut(number).pressed = self.event();
        let context = self.client_context();
        self.lab_clients.at(beside).client.retry(number, &context);
        self.let_client_send(beside, None);
    }

    pub(in crate::sim) fn client_alarm_due(&mut self, beside: NodeId) {
        let context = self.client_context();
        self.lab_clients.at(beside).client.wake(&context);
        self.let_client_send(beside, None);
    }

    /// A reply arrives. Whatever the client sends next leaves in an event of its own.
    pub(super) fn lab_client_hears(&mut self, beside: NodeId, leg: &Leg) {
        let (LegEnd::Node(by), LegLoad::Answer { answer, .. }) = (leg.from, &leg.load) else {
            unreachable!("a client gets only the replies of servers");
        };
        let number = leg.operation;
        self.lab_clients.at(beside).client.hear_from(by);
        if !self.is_awaited(leg) {
            return;
        }

        match *answer {
            OperationAnswer::Response(_) => {
                self.lab_clients.trail_mut(number).was_already_saved = leg.is_repeated;
                self.client_hears(number, answer.clone(), Some(by));
            }
            OperationAnswer::Refused(refusal) => {
                self.operation_step(number, OperationStep::Refused(by, refusal));
            }
            OperationAnswer::SessionExpired(time) => {
                self.operation_step(number, OperationStep::SessionExpired(by));
                let session = self.clients.record_mut(number).client;
                self.clients.open_session(session, time, self.now);
            }
            // These have had their step at the server.
            OperationAnswer::ConnectionRefused
            | OperationAnswer::ConnectionReset
            | OperationAnswer::Unknown => {}
        }

        let context = self.client_context();
        self.lab_clients.at(beside).client.hear(leg, &context);
        self.carry_out_client_effects(beside);
        self.set_client_alarm(beside);
    }

    /// `true` if the leg belongs to the attempt for which its client waits. A late result is as good as that one's.
    pub(super) fn is_awaited(&self, leg: &Leg) -> bool {
        self.is_of_last_attempt(leg)
            || leg.has_result() && self.request_state(leg.operation).is_some()
    }

    pub(super) fn is_of_last_attempt(&self, leg: &Leg) -> bool {
        matches!(
            self.request_state(leg.operation),
            Some(RequestState::Sent(_))
        ) && self
            .operation(leg.operation)
            .is_some_and(|record| record.tries == leg.attempt)
    }

    /// Sends all requests that are due. The `instant` one reaches the client's own server while time stands.
    fn let_client_send(&mut self, beside: NodeId, instant: Option<u64>) {
        self.carry_out_client_effects(beside);

        let context = self.client_context();
        let client = &mut self.lab_clients.at(beside).client;
        if client.due_server(Sought::Leader, self.now).is_some() {
            for number in client.keep_order(&context) {
                self.legs.withdraw(number);
            }
        }

        for sought in Sought::ALL {
            let Some(server) = self
                .lab_clients
                .at(beside)
                .client
                .due_server(sought, self.now)
            else {
                continue;
            };
            let connects = self.connects(beside, server);
            let client = &mut self.lab_clients.at(beside).client;
            if connects {
                for number in client.connected(sought, self.now) {
                    self.send_attempt(beside, number, server, instant == Some(number));
                }
            } else if let Some(&request) = client.search(sought).unsent.first() {
                client.connect_in_vain(sought, self.now);
                self.emit(Happening::Client(ClientEvent::ConnectsInVain {
                    request,
                    server,
                }));
            }
        }
        self.set_client_alarm(beside);
    }

    fn send_attempt(&mut self, beside: NodeId, number: u64, server: NodeId, is_instant: bool) {
        let record = self.clients.record_mut(number);
        let session = record.client;
        let attempt = record.tries + 1;
        if !self.lab_clients.at(beside).client.keeps_session(number) {
            // The last session may have expired during the search.
            self.clients.open_session(session, self.now, self.now);
        }

        self.clients.redirect(number, server);
        let leg = self.begin_attempt(number, LegEnd::Client, server, attempt);
        self.send_on_connection(leg, is_instant);
    }

    fn carry_out_client_effects(&mut self, beside: NodeId) {
        for effect in std::mem::take(&mut self.lab_clients.at(beside).client.effects) {
            match effect {
                ClientEffect::Finds(request, finding) => {
                    let is_new = self.lab_clients.trail_mut(request).note(finding, self.now);
                    for other in self.searching_with(beside, finding) {
                        self.lab_clients.trail_mut(other).note(finding, self.now);
                    }
                    self.emit(Happening::Client(ClientEvent::Finds {
                        request,
                        finding,
                        is_new,
                    }));
                }
                ClientEffect::Retries(number) => {
                    self.lab_clients.trail_mut(number).is_retried = true;
                    self.operation_step(number, OperationStep::Retried);
                }
                ClientEffect::TimesOut(number, server) => {
                    self.operation_step(number, OperationStep::TimedOut(server));
                }
                ClientEffect::GivesUp(number) => self.finish_operation(number, Outcome::Unknown),
            }
        }
    }

    /// The requests that share a finding: those that wait to leave, and those whose refusals arrive together.
    fn searching_with(&self, beside: NodeId, finding: ClientFinding) -> Vec<u64> {
        let open = self
            .client_beside(beside)
            .into_iter()
            .flat_map(|client| client.open_requests());
        Vec::from_iter(open.filter(|&number| {
            let mut legs = self
                .legs()
                .filter(|leg| leg.operation == number && !leg.has_result());
            self.request_state(number) == Some(RequestState::WaitsForLeader)
                || legs.any(|leg| {
                    leg.from == LegEnd::Node(finding.server()) && leg.arrives == self.now
                })
        }))
    }

    /// Call this when a setting of the clients has changed.
    pub(in crate::sim) fn set_client_alarms(&mut self) {
        for beside in Vec::from_iter(self.lab_clients().map(|client| client.beside)) {
            self.set_client_alarm(beside);
        }
    }

    fn set_client_alarm(&mut self, beside: NodeId) {
        let context = self.client_context();
        let placed = self.lab_clients.at(beside);
        placed.alarms += 1;
        let alarm = placed.alarms;
        if let Some(at) = placed.client.alarm(&context) {
            self.schedule(at, Trigger::ClientAlarm { beside, alarm });
        }
    }

    fn client_context(&self) -> ClientContext {
        let proxy = self.proxy.config;
        ClientContext {
            now: self.now,
            servers: self.servers.ids().collect(),
            first_pause: first_pause(&self.config),
            timeout: proxy.timeout,
            read_limit: proxy.timeout * (u64::from(proxy.retries) + 1),
            auto_retry: self.requests.auto_retry,
            leader_last: proxy.leader_last,
        }
    }
}
