//! Draws one server: a disc in the colour of its term, with its name and its timer, and its star.

use flotilla_app::session::view::{KnownFact, RoleView, SceneServer};
use flotilla_raft::{NodeId, Term};
use flotilla_simulator::scenario::lesson::{PicturePart, PictureParts};

use super::marks::Brush;
use super::motion::{MotionOrigin, Motions, Mover, ease};
use crate::ui::widgets::pen::Font;
use crate::ui::widgets::point::Point;
use crate::ui::widgets::theme::ON_TERM;

pub(super) struct ServerBrush<'a> {
    pub brush: Brush<'a>,
    pub server: &'a SceneServer,
    pub centre: Point,
    /// Simulated time in µs.
    pub now: f64,
    pub motions: &'a Motions,
    pub hidden: PictureParts,
    /// The angle from the top at which its star sits on the rim.
    pub crown: f64,
}

impl ServerBrush<'_> {
    pub fn id(&self) -> NodeId {
        self.server.node.id
    }

    fn role(&self) -> RoleView {
        self.motions.role(self.server)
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

    /// Lifts the server whose knowledge the stage shows out of the grey.
    pub fn clearing(&self) {
        let pen = self.brush.pen;
        pen.circle(self.centre, 1.3 * self.radius())
            .fill(&pen.theme.panel);
    }

    /// Marks a server that is unseen, on the side that faces this point.
    pub fn question_mark(&self, facing: Point) {
        let share = self.radius() / self.centre.distance(facing).max(1.0);
        let at = self.centre.towards(facing, share);
        self.brush.badge(at, "?", &self.brush.pen.theme.muted);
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

        if node.role == RoleView::Unseen {
            pen.circle(self.centre, inner)
                .fill(&theme.hairline)
                .stroke(&theme.idle, 1.5);
            return;
        }

        let tint = |role, term| match role {
            RoleView::Down | RoleView::Outside => &theme.paper,
            // Grey would look like a server that is switched off.
            _ if term == Term::ZERO => &theme.panel,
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
            _ => {
                disc.stroke(self.brush.colour(node.term), 1.0);
                self.timer(inner + sizes.ring() / 2.0);
            }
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
            let colour = match self.server.node.term {
                Term::ZERO => &pen.theme.accent,
                term => pen.theme.deep(term),
            };
            arc.stroke(colour, sizes.ring());
        }
    }

    /// Writes the name, and under it the `line` in its font size.
    pub fn name(&self, line: Option<(String, f64)>) {
        let Brush { pen, sizes } = self.brush;
        let node = &self.server.node;
        let (ink, line_ink) = match node.role {
            RoleView::Down | RoleView::Outside | RoleView::Unseen => {
                (&*pen.theme.muted, &*pen.theme.muted)
            }
            _ if self.motions.size(self.server) > 0.5 => (ON_TERM, ON_TERM),
            _ => (&*pen.theme.ink, pen.theme.deep(node.term)),
        };

        let widest = 1.4 * sizes.radius(0.0) / (0.62 * self.server.name.chars().count() as f64);
        let size = sizes.name().min(widest);
        let raised = line.as_ref().map_or(0.0, |(_, size)| 0.55 * size);
        if size >= 7.0 {
            let at = self.centre.moved(0.0, -raised);
            pen.write(&self.server.name, at, Font::Bold(size), ink);
        }
        if let Some((line, line_size)) = line {
            let at = self.centre.moved(0.0, 0.55 * size);
            pen.write(&line, at, Font::Plain(line_size), line_ink);
        }
    }

    /// Draws the marks on the disc's rim.
    pub fn insignia(&self) {
        let Brush { pen, sizes } = self.brush;
        let server = self.server;
        let size = self.motions.size(server);
        let leads = server.node.role == RoleView::Leader;
        let rim = self.radius() - sizes.ring();
        let crown = self.centre.polar(self.crown, rim);

        if let Some((_, progress)) = self.motions.get(Mover::Ring(self.id())) {
            let ring = pen.circle(self.centre, self.radius() * (1.0 + 0.4 * ease(progress)));
            let width = 6.0 * sizes.unit * (1.0 - progress) + 1.0;
            pen.faint(1.0 - progress, &|| {
                _ = ring.stroke(self.brush.colour(server.node.term), width)
            });
        }

        let star = 1.3 * sizes.unit;
        if leads && size > 0.0 {
            self.brush.star(crown, size * star, server.is_stranded);
        } else if let Some((_, progress)) = self.motions.get(Mover::Star(self.id())) {
            // The star rests, then slides off.
            let fall = (1.6 * progress - 0.6).max(0.0);
            let at = self
                .centre
                .polar(self.crown + 1.5 * fall, rim + 12.0 * sizes.unit * fall);
            pen.faint(1.0 - fall * fall, &|| self.brush.star(at, star, true));
        }

        if server
            .acquaintance
            .is_some_and(|other| other.known == KnownFact::Leads)
        {
            pen.faint(0.5, &|| self.brush.star(crown, star, false));
        }
        if server.node.role == RoleView::Paused {
            self.brush.pause(crown, (13.0 * sizes.unit).max(6.0));
        }
        if server.is_suspect {
            self.brush.badge(
                self.centre.polar(self.crown - 0.8, self.radius() + 3.0),
                "!",
                &pen.theme.bad,
            );
        }
    }
}
