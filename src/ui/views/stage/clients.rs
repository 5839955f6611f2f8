//! Draws the lab's clients: each with its name and its belief, and a line to the server that it waits for.

use flotilla_app::session::view::{
    ClientReply, ClientView, FlightContent, FlightView, RequestSender, RequestView,
};
use flotilla_raft::NodeId;
use flotilla_simulator::sim::{LegEnd, RequestState};
use flotilla_text::i18n::width_in_letters;

use super::client_card::ClientWords;
use super::frame::Frame;
use super::layout::Curve;
use super::marks::Brush;
use super::sizes::LETTER_WIDTH;
use super::stands::StandForm;
use super::texts::SceneTexts;
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::widgets::pen::Pen;
use crate::ui::widgets::point::Point;

impl Frame<'_> {
    pub fn placed_clients(&self, brush: Brush) {
        let mut clients = self.scene.placed_clients().iter();
        for stand in &self.layout.stands {
            let words = match clients.next() {
                Some(client) => self.client_words(client, stand.form),
                None => self.words_before_request(stand.form),
            };
            stand.draw(brush, &words);
        }
    }

    fn client_words(&self, client: &ClientView, form: StandForm) -> ClientWords {
        let texts = ClientTexts::new(self.lang);
        let letter = client.letter.to_string();
        ClientWords {
            name: match form {
                StandForm::Letter => letter,
                StandForm::Body | StandForm::Wide if client.is_proxy => texts.proxy_label(&letter),
                _ => texts.label(&letter),
            },
            belief: match (client.leader(), client.asks) {
                (Some(leader), _) => texts.believes(&leader.to_string()),
                (None, Some(asked)) => texts.asks(&asked.to_string()),
                (None, None) => texts.knows_no_leader().to_owned(),
            },
            is_chosen: client.is_chosen,
            loses_reply: client.loses_reply,
        }
    }

    fn words_before_request(&self, form: StandForm) -> ClientWords {
        let texts = SceneTexts::new(self.lang);
        let name = if form == StandForm::Letter {
            ""
        } else {
            texts.client()
        };
        ClientWords {
            name: name.to_owned(),
            belief: texts.is_you().to_owned(),
            is_chosen: true,
            loses_reply: false,
        }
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

    /// The line of a request that waits. A cross shows where the network stops it, or has lost its reply.
    pub fn waiting_line(&self, brush: Brush, request: &RequestView) {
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
            .dashed(&pen.theme.muted, 2.0, [0.1, 6.0]);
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
        self.scene
            .groups
            .iter()
            .any(|group| group.contains(place) != group.contains(server))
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

    /// `None` for a sender in the shared seat.
    pub fn way_from(&self, sender: RequestSender, server: NodeId) -> Option<Curve> {
        let layout = self.layout;
        let to = layout.position_of(server);
        match sender {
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
