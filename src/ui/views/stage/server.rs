//! Draws one server: a disc in the colour of its term, with its timer, its star or its votes, and a label beside it.

use flotilla_app::session::view::{Label, Quorums, RoleView, Scene, SceneServer};
use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts};
use flotilla_simulator::sim::{ClockRate, SpanRange};
use flotilla_text::i18n::{Lang, line_pieces, say, width_in_letters};

use super::layout::FEW_SERVERS;
use super::marks::{Brush, Token};
use super::motion::{MotionOrigin, Motions, Mover, ease};
use super::sizes::LETTER_WIDTH;
use super::texts::SceneTexts;
use crate::ui::widgets::pen::{Anchor, Font};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::ON_TERM;

pub(super) struct ServerBrush<'a> {
    pub brush: Brush<'a>,
    pub server: &'a SceneServer,
    pub centre: Point,
    /// The middle of the room for its label.
    pub label: Point,
    /// The y of the stage's lower edge.
    pub bottom: f64,
    /// Simulated time in µs.
    pub now: f64,
    pub motions: &'a Motions,
    pub hidden: PictureParts,
    /// Returns the end of the way from the second server to the first.
    pub arrival: &'a dyn Fn(NodeId, NodeId) -> Point,
    pub lang: Lang,
}

impl ServerBrush<'_> {
    pub fn id(&self) -> NodeId {
        self.server.node.id
    }

    /// A winner looks like a candidate until its last vote has landed.
    fn role(&self) -> RoleView {
        match self.motions.get(Mover::Role(self.id())) {
            Some((&MotionOrigin::Role(before, _), 0.0)) => before,
            _ => self.server.node.role,
        }
    }

    pub fn radius(&self) -> f64 {
        self.brush.sizes.radius(self.motions.size(self.server))
    }

    pub fn outline(&self, colour: &str, width: f64) {
        let ring = self
            .brush
            .pen
            .circle(self.centre, self.radius() + 2.5 + width / 2.0);
        ring.stroke(colour, width);
    }

    pub fn disc(&self) {
        let Brush { pen, sizes } = self.brush;
        let node = &self.server.node;
        let theme = pen.theme;
        let size = self.motions.size(self.server);
        let inner = self.radius() - sizes.ring();
        if self.role() == RoleView::Down {
            pen.circle(self.centre, inner).fill(&theme.paper);
            self.brush.broken_ring(self.centre, inner);
            return;
        }

        let tint = |role, term| match role {
            RoleView::Down | RoleView::Outside => &theme.paper,
            _ => theme.tint(term),
        };
        let disc = pen.circle(
            self.centre,
            self.radius() - (1.0 - size) * sizes.ring() / 2.0,
        );
        if let Some((&MotionOrigin::Role(role, term), _)) = self.motions.get(Mover::Role(node.id)) {
            disc.fill(tint(role, term));
        }
        pen.faint(self.motions.eased(Mover::Role(node.id)), &|| {
            _ = disc.fill(tint(node.role, node.term))
        });

        match self.role() {
            RoleView::Leader | RoleView::Down => {}
            RoleView::Outside => _ = disc.dashed(&theme.muted, 1.25, [1.0, 5.0]),
            RoleView::Learner => _ = disc.stroke(theme.deep(node.term), 1.0),
            _ if self.hidden.has(PicturePart::Timers) => {
                _ = disc.stroke(theme.line(node.term), 1.5)
            }
            _ => self.timer(inner + sizes.ring() / 2.0),
        }

        pen.faint(size, &|| {
            let core = pen.circle(self.centre, inner).fill(theme.term(node.term));
            core.stroke(theme.deep(node.term), 1.5);
        });

        // A leader's halo has no election timer, so the lease runs out there.
        if let Some(lease) = self.server.lease
            && lease.share > 0.0
        {
            pen.arc(self.centre, inner + sizes.ring() / 2.0, 0.0, lease.share)
                .stroke(&theme.ink, sizes.ring());
        }
    }

    fn timer(&self, radius: f64) {
        let Brush { pen, sizes } = self.brush;
        let rest = self.server.timer_rest(self.now);
        let rest = rest.map_or(0.0, |rest| {
            self.motions.towards(Mover::Timer(self.id()), rest)
        });
        if rest > 0.004 {
            let arc = pen.arc(self.centre, radius, 0.0, rest);
            arc.stroke(self.brush.colour(self.server.node.term), sizes.ring());
        }
    }

    /// The term, unless the server is down or the card hides terms.
    fn term(&self) -> Option<Term> {
        let node = &self.server.node;
        let has_term = !matches!(node.role, RoleView::Down | RoleView::Outside);
        (has_term && !self.hidden.has(PicturePart::Terms)).then_some(node.term)
    }

    /// Writes the name. A disc without a label also has its term, if there is room.
    pub fn name(&self) {
        let Brush { pen, sizes } = self.brush;
        let ink = match self.server.node.role {
            RoleView::Down | RoleView::Outside => &pen.theme.muted,
            _ if self.motions.size(self.server) > 0.5 => ON_TERM,
            _ => &pen.theme.ink,
        };

        let widest = 1.4 * sizes.radius(0.0) / (0.62 * self.server.name.chars().count() as f64);
        let size = (20.0 * sizes.unit).max(13.0).min(widest);
        let has_room = !sizes.has_labels && sizes.unit > 0.54;
        let term = if has_room { self.term() } else { None };

        let at = self
            .centre
            .moved(0.0, -0.45 * sizes.text * f64::from(term.is_some()));
        if size >= 7.0 {
            pen.write(&self.server.name, at, Font::Bold(size), ink);
        }
        if let Some(term) = term {
            let text = SceneTexts::new(self.lang).short_term(term);
            pen.write(
                &text,
                at.moved(0.0, (size + sizes.text) / 2.0 - 1.0),
                Font::Plain(sizes.text),
                ink,
            );
        }
    }

    /// Writes the role, the term, and whatever else is special about the server. `group` is its letter while groups are
    /// chosen.
    pub fn label(&self, scene: &Scene, group: Option<usize>, offers_restart: bool) {
        let Brush { pen, sizes } = self.brush;
        let texts = SceneTexts::new(self.lang);
        let role = self.role();
        let notes = self.notes(scene, group);
        if !sizes.has_labels {
            if sizes.has_commands()
                && scene.servers.len() <= FEW_SERVERS
                && let Some((text, colour)) = notes.first()
            {
                self.brush.badge(
                    self.centre.moved(0.0, self.radius() + 0.5 * sizes.text),
                    text,
                    colour,
                );
            }
            return;
        }

        let plain = Font::Plain(sizes.text);
        let mut lines = Vec::new();
        if role == RoleView::Down || !self.hidden.has(PicturePart::Roles) {
            lines.push((
                texts.role(role).to_owned(),
                Font::Bold(sizes.text + 1.0),
                &*pen.theme.ink,
            ));
        }
        lines.extend(
            self.term()
                .map(|term| (texts.term(term), plain, pen.theme.deep(term))),
        );

        let stranded = self.server.is_stranded && !self.hidden.has(PicturePart::Roles);
        let lack = if self.server.commits_by_majority {
            texts.no_majority()
        } else {
            texts.cannot_commit()
        };
        let stranded = stranded.then(|| (lack.to_owned(), &*pen.theme.bad));
        let restart = offers_restart && role == RoleView::Down;
        let restart = restart.then(|| (texts.how_to_restart().to_owned(), &*pen.theme.muted));

        let letters = (sizes.label().0 / sizes.text / LETTER_WIDTH) as usize;
        for (note, colour) in stranded.into_iter().chain(notes).chain(restart) {
            lines.extend(
                wrapped(&note, letters)
                    .into_iter()
                    .map(|line| (line, plain, colour)),
            );
        }
        self.write_label(&lines);
    }

    fn write_label(&self, lines: &[(String, Font, &str)]) {
        let Brush { pen, sizes } = self.brush;
        let side = (self.label.x - self.centre.x).signum();
        let anchor = if side < 0.0 {
            Anchor::End
        } else {
            Anchor::Start
        };

        // The gap has room for an outline around the disc.
        let x = self.centre.x + side * (self.radius() + 8.0 * sizes.unit.max(1.0));
        // Lines after the third go downwards, because the button of the menu stands above. The edge pushes them up.
        let top = self.label.y - 0.65 * sizes.text * (lines.len() as f64 - 1.0).min(2.0);
        let top = top.min(self.bottom - 1.3 * sizes.text * (lines.len() as f64 - 0.5));
        for (place, (text, font, colour)) in lines.iter().enumerate() {
            pen.write_at(
                anchor,
                text,
                Point::new(x, top + 1.3 * sizes.text * place as f64),
                *font,
                colour,
            );
        }
    }

    /// The most important comes first.
    fn notes(&self, scene: &Scene, group: Option<usize>) -> Vec<(String, &str)> {
        let theme = self.brush.pen.theme;
        let texts = SceneTexts::new(self.lang);
        let node = &self.server.node;
        let members = scene.members;
        let votes_in = |voters: NodeSet| members.is_joint() && voters.contains(node.id);
        let configurations = match (votes_in(members.outgoing()), votes_in(members.voters())) {
            (true, true) => Some(texts.both_groups().to_owned()),
            (true, false) => Some(texts.old_group().to_owned()),
            (false, true) => Some(texts.new_group().to_owned()),
            (false, false) => None,
        };

        let vote = if self.hidden.has(PicturePart::Counts) {
            None
        } else {
            self.server.vote
        };
        let candidate = vote.and_then(|id| scene.server(id));
        let lease = self.server.lease.map(|lease| {
            if lease.share > 0.0 {
                texts.lease()
            } else {
                texts.no_lease()
            }
        });

        let notes = [
            group.map(|number| (texts.side(number), &*theme.accent)),
            node.disk
                .hangs
                .then(|| (texts.disk().to_owned(), &*theme.bad)),
            configurations.map(|text| (text, &*theme.ink)),
            candidate.map(|candidate| (texts.vote(&candidate.name), &*theme.ink)),
            lease.map(|text| (text.to_owned(), &*theme.ink)),
            (node.clock != ClockRate::TRUE)
                .then(|| (texts.clock(Decimal(node.clock.as_f64())), &*theme.ink)),
            distance(node.id, scene)
                .map(|latency| (say!(self.lang, "{latency} away", latency), &*theme.ink)),
        ];
        notes.into_iter().flatten().collect()
    }

    /// Draws the marks on and above the disc. The cluster has so many `servers`.
    pub fn insignia(&self, servers: usize) {
        let Brush { pen, sizes } = self.brush;
        let server = self.server;
        let size = self.motions.size(server);
        let leads = server.node.role == RoleView::Leader;
        let crown = self.centre.moved(0.0, sizes.ring() - self.radius());

        if let Some((_, progress)) = self.motions.get(Mover::Ring(self.id())) {
            let ring = pen.circle(self.centre, self.radius() * (1.0 + 0.4 * ease(progress)));
            let width = 6.0 * sizes.unit * (1.0 - progress) + 1.0;
            pen.faint(1.0 - progress, &|| {
                _ = ring.stroke(self.brush.colour(server.node.term), width)
            });
        }

        match (self.motions.get(Mover::FullRow(self.id())), server.votes) {
            _ if self.hidden.has(PicturePart::Counts) => {}
            (Some((&MotionOrigin::Votes(votes), _)), _) => self.votes(votes, servers, Some(size)),
            (_, Some(votes)) => self.votes(votes, servers, None),
            _ => {}
        }

        if server.has_counted_vote {
            let at = self.centre.polar(0.85, self.radius() + 2.0);
            let radius = (8.0 * sizes.unit).max(4.0);
            self.brush
                .full_token(Token::Vote, at, radius, server.node.term);
        }

        let star = 1.3 * sizes.unit;
        if leads && size > 0.0 {
            self.brush.star(crown, size * star, server.is_stranded);
        } else if let Some((_, progress)) = self.motions.get(Mover::Star(self.id())) {
            // The star rests, then slides off.
            let fall = (1.6 * progress - 0.6).max(0.0);
            let at = self.centre.polar(
                1.5 * fall,
                self.centre.y - crown.y + 12.0 * sizes.unit * fall,
            );
            pen.faint(1.0 - fall * fall, &|| self.brush.star(at, star, true));
        }

        if server.node.role == RoleView::Paused {
            self.brush.pause(crown, (13.0 * sizes.unit).max(6.0));
        }
        if server.is_suspect {
            self.brush.badge(
                self.centre.polar(-0.8, self.radius() + 3.0),
                "!",
                &pen.theme.bad,
            );
        }
    }

    /// Draws a place for each vote that is needed. `vanished` goes from 0 to 1 once the row is full.
    fn votes(&self, votes: Quorums, servers: usize, vanished: Option<f64>) {
        let Brush { pen, sizes } = self.brush;
        let node = &self.server.node;
        let radius = (7.0 * sizes.unit).max(3.0);
        let above = self
            .centre
            .moved(0.0, -sizes.radius(0.0) - 1.2 * radius - 4.0 * sizes.unit);
        let quorums = votes
            .each()
            .map(|(counted, needed)| (vanished.map_or(counted, |_| needed), needed));
        let vanished = vanished.unwrap_or(0.0);

        if servers > FEW_SERVERS || !votes.outgoing.is_empty() {
            let names = if votes.outgoing.is_empty() {
                ["", ""]
            } else {
                [Label::OLD, Label::NEW]
            };
            let counts = quorums
                .zip(names)
                .map(|((counted, needed), name)| format!("{name} {counted}/{needed}"));
            let text = Vec::from_iter(counts).join(" · ");
            return pen.faint(1.0 - vanished, &|| {
                self.brush.badge(above, text.trim(), &pen.theme.ink)
            });
        }

        let (counted, needed) = quorums.last().unwrap_or_default();
        for place in 0..needed {
            let right = (place as f64 - (needed - 1) as f64 / 2.0) * 2.8 * radius;
            let at = above
                .moved(right, 0.0)
                .towards(self.centre.moved(0.0, -self.radius()), vanished);
            let (from, landed) = match self.motions.get(Mover::Vote(node.id, place)) {
                Some((&MotionOrigin::Voter(voter), progress)) if voter != node.id => {
                    ((self.arrival)(node.id, voter), ease(progress))
                }
                _ => (at, 1.0),
            };

            if place >= counted || landed < 1.0 {
                self.brush.empty_vote(at, radius);
            }
            let at = from.towards(at, landed);
            pen.faint(f64::from(place < counted) - vanished, &|| match node.role {
                RoleView::PreCandidate { .. } => {
                    self.brush.hollow_token(Token::Vote, at, radius, node.term);
                    self.brush.tick(at, radius, &pen.theme.ink);
                }
                _ => self.brush.full_token(Token::Vote, at, radius, node.term),
            });
        }
    }
}

/// The latency of their own that the links to all other servers share.
fn distance(server: NodeId, scene: &Scene) -> Option<SpanRange> {
    let mut latencies = scene
        .latencies
        .iter()
        .filter(|&&(from, to, _)| from == server || to == server)
        .map(|&(.., latency)| latency);
    let first = latencies.next()?;
    let links = 1 + latencies.filter(|&latency| latency == first).count();
    (links + 1 == scene.servers.len()).then_some(first)
}

/// Breaks a text into lines of about so many letters.
fn wrapped(text: &str, letters: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in line_pieces(text) {
        match lines.last_mut() {
            Some(line) if width_in_letters(line) + width_in_letters(word.trim_end()) <= letters => {
                line.push_str(word)
            }
            _ => lines.push(word.to_owned()),
        }
    }
    for line in &mut lines {
        line.truncate(line.trim_end().len());
    }
    lines
}
