//! Draws the proxy: a box between its clients and the servers, with a dotted line for its present attempt, and a red one for the last
//! that failed.

use flotilla_app::session::view::{ClientReply, ProxyActivity, SceneProxy};
use flotilla_raft::NodeId;
use flotilla_simulator::sim::{ClientFinding, LegEnd};
use flotilla_text::i18n::{Lang, catalogue, width_in_letters};

use itertools::iproduct;

use super::client_card::ClientWords;
use super::clients::DOTS;
use super::frame::Frame;
use super::layout::{Area, Curve};
use super::marks::Brush;
use super::sizes::LETTER_WIDTH;
use super::stands::StandOwner;
use crate::ui::views::operations::client_texts::ClientTexts;
use crate::ui::widgets::pen::Font;
use crate::ui::widgets::point::Point;

/// The words of a failed attempt try these parts of its line, at these distances from it in heights of the text.
const SETBACK_PARTS: [f64; 4] = [0.7, 0.5, 0.9, 0.3];
const SETBACK_ASIDES: [f64; 8] = [2.5, -2.5, 3.5, -3.5, 4.5, -4.5, 6.0, -6.0];

catalogue! {
    /// The words in the proxy's box have at most 17 letters.
    pub(super) ProxyTexts {
        proxy: "proxy";
        ready: "ready";
        seeks: "seeks the leader";
        tries(server: NodeId): "tries {server}";
        pauses: "pauses" as "the proxy";
        /// Above the outcome of an attempt that has failed. Keep it short.
        last_try(server: NodeId): "last try: {server}";
        quoted(reply: &str): "“{reply}”";
        no_reply: "no reply";
    }
}

pub(super) fn proxy_words(proxy: &SceneProxy, lang: Lang) -> ClientWords {
    let texts = ProxyTexts::new(lang);
    let state = match proxy.activity {
        ProxyActivity::Ready => texts.ready().to_owned(),
        ProxyActivity::Presumes(leader) => ClientTexts::new(lang).believes(&leader.to_string()),
        ProxyActivity::Seeks => texts.seeks().to_owned(),
        ProxyActivity::Tries(server) | ProxyActivity::IsBlocked(server) => texts.tries(server),
        ProxyActivity::Waits(server) => ClientTexts::new(lang).asks(&server.to_string()),
        ProxyActivity::Pauses => texts.pauses().to_owned(),
    };
    ClientWords::plain(texts.proxy(), state)
}

/// The two lines that tell a failed attempt.
pub(super) fn setback_lines(setback: ClientFinding, lang: Lang) -> [String; 2] {
    let texts = ProxyTexts::new(lang);
    let of_reply = |reply| ClientTexts::new(lang).reply(reply);
    let outcome = match setback {
        ClientFinding::Hint { leader, .. } | ClientFinding::UselessHint { leader, .. } => {
            texts.quoted(&of_reply(ClientReply::Hint(leader)))
        }
        ClientFinding::NoHint(_) => texts.quoted(&of_reply(ClientReply::NoHint)),
        ClientFinding::Down(_) | ClientFinding::Unreachable(_) | ClientFinding::Crashed(_) => {
            of_reply(ClientReply::Down)
        }
        ClientFinding::SteppedDown(server) => of_reply(ClientReply::SteppedDown(server)),
        ClientFinding::Served(_) => of_reply(ClientReply::Saved),
        ClientFinding::Silent(_) => texts.no_reply().to_owned(),
    };
    [texts.last_try(setback.server()), outcome]
}

impl Frame<'_> {
    /// Returns the proxy's line to a server, and the part at which a river stops it. The proxy of a load passes every river.
    fn proxy_line(&self, proxy: &SceneProxy, server: NodeId) -> (Curve, Option<f64>) {
        let line = self.link(LegEnd::Proxy, LegEnd::Node(server));
        let client = self.scene.placed_clients().first();
        let is_across = proxy.serves_first_client
            && client.is_some_and(|client| self.are_on_different_banks(client.beside, server));
        let river = is_across.then(|| self.layout.rivers.crossing(line));
        (line, river.flatten())
    }

    pub fn proxy_lines(&self, brush: Brush) {
        let pen = brush.pen;
        let layout = self.layout;
        let Some((proxy, position)) = self
            .scene
            .proxy()
            .zip(layout.position_of_stand(StandOwner::Proxy))
        else {
            return;
        };

        let first_client = layout.first_client().filter(|_| proxy.serves_first_client);
        let senders = [first_client, layout.position_of_stand(StandOwner::Script)];
        for sender in senders.into_iter().flatten() {
            pen.curve(layout.link(sender, position, (0.0, 0.0)).0)
                .dashed(&pen.theme.muted, 2.0, DOTS);
        }

        if let Some(setback) = proxy.setback {
            self.setback(brush, proxy, setback);
        }
        if let Some(server) = proxy.activity.server() {
            let (line, river) = self.proxy_line(proxy, server);
            pen.curve(line.part(0.0, river.unwrap_or(1.0)).0)
                .dashed(&pen.theme.ink, 2.5, DOTS);
            if let ProxyActivity::IsBlocked(_) = proxy.activity {
                let stop = line.at(river.unwrap_or(0.5));
                brush.cross(stop, 1.2 * brush.sizes.text, &pen.theme.bad);
            }
        }
    }

    fn setback(&self, brush: Brush, proxy: &SceneProxy, setback: ClientFinding) {
        let Brush { pen, sizes } = brush;
        let bad = &pen.theme.bad;
        let (line, river) = self.proxy_line(proxy, setback.server());
        let radius = 0.65 * sizes.text;
        let end = river.unwrap_or((1.0 - 1.4 * radius / line.chord()).max(0.5));

        pen.curve(line.part(0.0, end).0).dashed(bad, 2.0, DOTS);
        pen.circle(line.at(end), radius)
            .fill(&pen.theme.panel)
            .stroke(bad, 1.5);
        brush.cross(line.at(end), 1.1 * radius, bad);

        if let Some((middle, _)) = self.setback_area() {
            let [title, outcome] = setback_lines(setback, self.lang);
            let half = 0.6 * sizes.text;
            pen.write(
                &title,
                middle.moved(0.0, -half),
                Font::Bold(sizes.text),
                bad,
            );
            pen.write(
                &outcome,
                middle.moved(0.0, half),
                Font::Plain(sizes.text),
                bad,
            );
        }
    }

    /// The room for the words of the failed attempt. `None` if they would cover something.
    pub fn setback_area(&self) -> Option<Area> {
        let proxy = self.scene.proxy()?;
        let setback = proxy.setback?;
        let (line, river) = self.proxy_line(proxy, setback.server());
        let line = line.part(0.0, river.unwrap_or(1.0));

        let text = self.layout.sizes.text;
        let lines = setback_lines(setback, self.lang);
        let letters = lines.iter().map(|line| width_in_letters(line)).max()?;
        let size = (LETTER_WIDTH * letters as f64 * text, 2.5 * text);

        let mut taken = self.counter_areas();
        taken.extend(self.link_badges().iter().map(|badge| badge.area));
        let places = iproduct!(SETBACK_ASIDES, SETBACK_PARTS)
            .map(|(aside, part)| line.at(part).along(line.direction(part), 0.0, aside * text));
        let clear = places.filter(|&middle| self.is_clear(middle, size, &taken));

        // The next attempt may go to any server, and the words should not move then.
        let lines_under = |middle: Point| {
            let servers = self
                .scene
                .servers
                .iter()
                .map(|server| LegEnd::Node(server.node.id));
            let lines = servers.map(|server| self.link(LegEnd::Proxy, server));
            lines
                .filter(|line| line.touches((middle, (size.0 + text, size.1))))
                .count()
        };
        let area = (clear.min_by_key(|&middle| lines_under(middle))?, size);

        let attempt = proxy.activity.server();
        let is_in_the_way =
            attempt.is_some_and(|server| self.proxy_line(proxy, server).0.touches(area));
        (!is_in_the_way).then_some(area)
    }
}
