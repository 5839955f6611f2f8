//! Draws the clients that have a stand: each with its name and its belief, and a line to the server that it waits for.

use flotilla_app::session::view::{
    ClientReply, ClientView, FlightContent, FlightView, RequestSender, RequestView,
};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::sim::{LegEnd, Outcome, RequestState};
use flotilla_text::i18n::width_in_letters;

use super::client_card::ClientWords;
use super::frame::Frame;
use super::layout::Curve;
use super::marks::Brush;
use super::proxy::proxy_words;
use super::sizes::{ClientLook, LETTER_WIDTH};
use super::stands::{Stand, StandForm, StandOwner};
use super::texts::{SceneTexts, script_lines};
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::point::Point;

/// The pattern of every line between a client, the proxy and a server.
pub(super) const DOTS: [f64; 2] = [0.1, 6.0];
/// A flight that passes the proxy spends this part of its time between the client and the proxy.
const CLIENT_HOP: f64 = 0.4;

impl Frame<'_> {
    pub fn stands(&self, brush: Brush) {
        for stand in &self.layout.stands {
            stand.draw(brush, &self.words_of(stand));
        }
    }

    pub fn words_of(&self, stand: &Stand) -> ClientWords {
        let scene = self.scene;
        let mut words = match stand.owner {
            StandOwner::Proxy if let Some(proxy) = scene.proxy() => proxy_words(proxy, self.lang),
            StandOwner::Script if let Some(client) = &scene.client => {
                let [name, state] = script_lines(client, scene, self.lang);
                ClientWords::plain(&name, state)
            }
            _ if let Some(client) = self.client_at(stand) => {
                return self.client_words(client, stand.form);
            }
            _ => {
                let texts = SceneTexts::new(self.lang);
                ClientWords::plain(texts.client(), texts.is_you().to_owned())
            }
        };
        if stand.form == StandForm::Letter {
            words.name.clear();
        }
        words
    }

    /// `None` unless it is the stand of one of the lab's clients, and that client has a place.
    pub fn client_at(&self, stand: &Stand) -> Option<&ClientView> {
        let mut clients = self.scene.placed_clients().iter();
        clients.find(|client| stand.owner == StandOwner::Client(Some(client.beside)))
    }

    fn client_words(&self, client: &ClientView, form: StandForm) -> ClientWords {
        let texts = ClientTexts::new(self.lang);
        let letter = client.letter.to_string();
        ClientWords {
            name: match form {
                StandForm::Letter => letter,
                _ => texts.label(&letter),
            },
            belief: match (client.leader(), client.asks) {
                _ if client.has_proxy && self.has_open_request(client) => texts.waits().to_owned(),
                _ if client.has_proxy => SceneTexts::new(self.lang).is_you().to_owned(),
                (Some(leader), _) => texts.believes(&leader.to_string()),
                (None, Some(asked)) => texts.asks(&asked.to_string()),
                (None, None) => texts.knows_no_leader().to_owned(),
            },
            is_chosen: client.is_chosen,
            loses_reply: client.loses_reply,
        }
    }

    fn has_open_request(&self, client: &ClientView) -> bool {
        let mut requests = self.scene.client.iter().flat_map(|all| &all.requests);
        requests.any(|request| {
            request.state.is_some() && request.sender.letter() == Some(client.letter)
        })
    }

    pub fn reply(&self, brush: Brush, middle: Point, reply: ClientReply) {
        let theme = brush.pen.theme;
        let colour = match reply {
            ClientReply::Saved | ClientReply::AlreadySaved => &theme.good,
            ClientReply::Hint(_) | ClientReply::Value(_) | ClientReply::NoValue => &theme.accent,
            ClientReply::NoHint | ClientReply::Mismatch => &theme.muted,
            ClientReply::SteppedDown(_) | ClientReply::Down | ClientReply::SessionExpired => {
                &theme.bad
            }
        };

        let half = self.reply_size(reply).0 / 2.0;
        let x = middle.x.min(self.layout.size.0 - half).max(half);
        brush.badge(
            Point::new(x, middle.y),
            &ClientTexts::new(self.lang).reply(reply),
            colour,
        );
    }

    pub fn reply_size(&self, reply: ClientReply) -> (f64, f64) {
        let text = self.layout.sizes.text;
        let letters = width_in_letters(&ClientTexts::new(self.lang).reply(reply));
        ((LETTER_WIDTH * letters as f64 + 1.4) * text, 1.6 * text)
    }

    /// Leads from the clients to each server that owes them a reply. The proxy draws its own line.
    pub fn request_lines(&self, brush: Brush) {
        let pen = brush.pen;
        let Some(client) = &self.scene.client else {
            return;
        };

        for request in &client.requests {
            if !self.has_proxy(request.sender) {
                self.waiting_line(brush, request);
            }
        }
        if brush.sizes.client == ClientLook::Hidden {
            return;
        }

        let has_box = self.layout.position(LegEnd::Proxy) != self.layout.position(LegEnd::Client);
        let newest = client
            .newest
            .iter()
            .filter(|newest| !(has_box && newest.sender.uses_proxy()))
            .map(|newest| &newest.record)
            .filter(|record| record.outcome == Outcome::Pending && !client.ends_with_request());
        let requests = client
            .requests
            .iter()
            .filter(|request| request.sender == RequestSender::Anywhere)
            .filter(|request| matches!(request.state, Some(RequestState::Sent(_))));

        let waiting = newest.chain(requests.map(|request| &request.record));
        for asked in NodeSet::from_iter(waiting.filter_map(|record| record.asked_of)).iter() {
            pen.curve(self.link(LegEnd::Client, LegEnd::Node(asked)).0)
                .dashed(&pen.theme.muted, 2.0, DOTS);
        }
    }

    /// The line of a request that waits. A cross shows where the network stops it, or has lost its reply.
    fn waiting_line(&self, brush: Brush, request: &RequestView) {
        let is_sent = matches!(request.state, Some(RequestState::Sent(_)));
        let Some(server) = request
            .connecting
            .or(request.record.asked_of.filter(|_| is_sent))
        else {
            return;
        };
        let Some(way) = self
            .way_from(request.sender, server)
            .filter(|_| self.has_stand(request.sender))
        else {
            return;
        };

        let pen = brush.pen;
        let is_broken = request.connecting.is_some() || request.has_lost_leg;
        let river = self
            .is_across(request.sender, server)
            .then(|| self.layout.rivers.crossing(way))
            .flatten();
        pen.curve(way.part(0.0, river.unwrap_or(1.0)).0)
            .dashed(&pen.theme.muted, 2.0, DOTS);
        if is_broken {
            brush.cross(
                way.at(river.unwrap_or(0.5)),
                1.2 * brush.sizes.text,
                &pen.theme.bad,
            );
        }
    }

    pub fn has_stand(&self, sender: RequestSender) -> bool {
        matches!(sender, RequestSender::Client(beside, _) if self.layout.position_beside(beside).is_some())
    }

    /// `true` if a river separates the sender from the server.
    pub fn is_across(&self, sender: RequestSender, server: NodeId) -> bool {
        let (RequestSender::Client(place, _) | RequestSender::AtServer(place)) = sender else {
            return false;
        };
        self.are_on_different_banks(place, server)
    }

    pub fn are_on_different_banks(&self, one: NodeId, other: NodeId) -> bool {
        let mut groups = self.scene.groups.iter();
        groups.any(|group| group.contains(one) != group.contains(other))
    }

    fn has_proxy(&self, sender: RequestSender) -> bool {
        let mut clients = self.scene.placed_clients().iter();
        clients.any(|client| client.has_proxy && sender.letter() == Some(client.letter))
    }

    /// The way from the client to the proxy, if the flight takes it: a first attempt does, and so does a result. The run has
    /// one leg for both hops.
    fn way_to_proxy(&self, flight: &FlightView) -> Option<Curve> {
        let FlightContent::Operation { number, answer, .. } = flight.content else {
            return None;
        };
        let request = self.scene.client.as_ref()?.request(number)?;
        if !self.has_proxy(request.sender) || !answer.unwrap_or(request.is_at_first_attempt) {
            return None;
        }

        let layout = self.layout;
        let proxy = layout.position_of_stand(StandOwner::Proxy)?;
        Some(layout.link(layout.first_client()?, proxy, (0.0, 0.0)))
    }

    /// Returns the hop on which a flight is at this part of its whole way, and the part of that hop.
    pub fn hop(&self, flight: &FlightView, progress: f64) -> (Curve, f64) {
        const SERVER_HOP: f64 = 1.0 - CLIENT_HOP;

        if let Some(hop) = self.path_of(flight).and_then(|path| path.hop(progress)) {
            return hop;
        }
        let is_request = flight.from == LegEnd::Client;
        match self.way_to_proxy(flight) {
            None => (self.way_of(flight), progress),
            Some(way) if is_request && progress < CLIENT_HOP => (way, progress / CLIENT_HOP),
            Some(_) if is_request => (self.way_of(flight), (progress - CLIENT_HOP) / SERVER_HOP),
            Some(_) if progress <= SERVER_HOP => (self.way_of(flight), progress / SERVER_HOP),
            Some(way) => (way.part(1.0, 0.0), (progress - SERVER_HOP) / CLIENT_HOP),
        }
    }

    /// Returns the part of its whole way at which a flight is at this part of [`Self::way_of`].
    pub fn progress_at(&self, flight: &FlightView, part: f64) -> f64 {
        match self.way_to_proxy(flight) {
            None => part,
            Some(_) if flight.from == LegEnd::Client => CLIENT_HOP + (1.0 - CLIENT_HOP) * part,
            Some(_) => (1.0 - CLIENT_HOP) * part,
        }
    }

    /// The sender of the request to which a flight belongs, and the server at its other end.
    pub fn client_ends(&self, flight: &FlightView) -> Option<(RequestSender, NodeId)> {
        let FlightContent::Operation { number, .. } = flight.content else {
            return None;
        };
        let ((LegEnd::Node(server), _) | (_, LegEnd::Node(server))) = (flight.from, flight.to)
        else {
            return None;
        };
        Some((self.scene.client.as_ref()?.request(number)?.sender, server))
    }

    /// `None` for a sender without a place in the network. The way of a client with a proxy begins at the proxy.
    pub fn way_from(&self, sender: RequestSender, server: NodeId) -> Option<Curve> {
        let layout = self.layout;
        let to = layout.position_of(server);
        match sender {
            _ if self.has_proxy(sender) => Some(self.link(LegEnd::Proxy, LegEnd::Node(server))),
            RequestSender::Client(beside, _) if let Some(from) = layout.position_beside(beside) => {
                Some(layout.link(from, to, (0.0, self.size_at(to))))
            }
            // Without a stand, the way begins just inside the ring.
            RequestSender::Client(place, _) | RequestSender::AtServer(place) => {
                let seat = *layout.seats.get(layout.position_of(place))?;
                let goal = *layout.seats.get(to)?;
                let radius = layout.sizes.radius(1.0);
                let start = seat.along(
                    seat.direction(layout.centre.moved(0.0, 1.0)),
                    2.2 * radius,
                    0.0,
                );
                Some(Curve::straight(
                    start,
                    goal.along(goal.direction(start), radius, 0.0),
                ))
            }
            RequestSender::Anywhere => None,
        }
    }
}

/// The width of a screen that has room for one letter, in `unit`s.
pub(super) const SCREEN: f64 = 2.1;

/// The body of every sender. Its screen is `width` `unit`s wide, and its base half a `unit` wider.
pub(super) fn laptop(pen: &Pen, screen: Point, width: f64, unit: f64, fill: &str, outline: &str) {
    pen.rounded(screen, (width * unit, 1.5 * unit), 0.25 * unit)
        .fill(fill)
        .stroke(outline, 1.5);
    let half = width / 2.0 + 0.25;
    pen.shape(screen, unit, [(-half, 1.0), (half, 1.0)])
        .stroke(outline, 2.0);
}
