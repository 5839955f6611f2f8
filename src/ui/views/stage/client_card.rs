//! Draws a client or the proxy with its name and its belief. A client is a laptop in the seat, and elsewhere a small card.

use super::clients::{SCREEN, laptop};
use super::label::wrapped;
use super::marks::Brush;
use super::shared_seat::shortened;
use super::stands::{Stand, StandForm, StandOwner};
use crate::ui::widgets::pen::{Anchor, Font};
use crate::ui::widgets::point::Point;

/// At text size 1: the height of a line, the width of a card's laptop with its gap, and the least margin beside a line.
const LINE: f64 = 1.25;
const SIGN: f64 = 1.6;
const MARGIN: f64 = 0.3;

pub(super) struct ClientWords {
    pub name: String,
    pub belief: String,
    /// The form sends from this client.
    pub is_chosen: bool,
    pub loses_reply: bool,
}

impl ClientWords {
    pub fn plain(name: &str, belief: String) -> Self {
        Self {
            name: name.to_owned(),
            belief,
            is_chosen: true,
            loses_reply: false,
        }
    }
}

impl Stand {
    pub fn draw(&self, brush: Brush, client: &ClientWords) {
        let Brush { pen, sizes } = brush;
        let text = sizes.text;
        let mut lines = match self.form {
            StandForm::Body | StandForm::Wide => vec![client.belief.clone()],
            StandForm::NarrowBody | StandForm::Tall => {
                wrapped(&client.belief, (2.0 * self.size.0 / text).ceil() as usize)
            }
            StandForm::Name | StandForm::Letter => Vec::new(),
        };
        // The words of a script's client have its keys and values.
        if self.owner == StandOwner::Script {
            lines.truncate(2);
            for line in &mut lines {
                *line = shortened(pen, std::mem::take(line), Font::Plain(text), self.size.0).0;
            }
        }

        let (name, corner) = match self.form {
            StandForm::Body => self.body(brush, client, 1.5 * text),
            StandForm::NarrowBody => self.body(brush, client, 0.9 * text),
            StandForm::Wide | StandForm::Tall | StandForm::Name | StandForm::Letter => {
                self.card(brush, client, &lines)
            }
        };
        for (number, line) in lines.iter().enumerate() {
            let at = name.moved(0.0, LINE * text * (number + 1) as f64);
            pen.write(line, at, Font::Plain(text), &pen.theme.muted);
        }

        if client.loses_reply {
            pen.circle(corner, 0.5 * text).fill(&pen.theme.bad);
            brush.cross(corner, 0.6 * text, &pen.theme.panel);
        }
    }

    /// Draws the laptop and the name. Returns the middle of the name, and the laptop's upper right corner.
    fn body(&self, Brush { pen, sizes }: Brush, client: &ClientWords, unit: f64) -> (Point, Point) {
        let theme = pen.theme;
        let outline = if client.is_chosen {
            &theme.ink
        } else {
            &theme.idle
        };
        let screen = self.middle.moved(0.0, unit - self.size.1 / 2.0);
        laptop(pen, screen, SCREEN, unit, &theme.paper, outline);

        let name = screen.moved(0.0, unit + 0.9 * sizes.text);
        pen.write(&client.name, name, Font::Bold(sizes.text), &theme.ink);
        (name, screen.moved(SCREEN * unit / 2.0, -0.75 * unit))
    }

    /// The same for a card. That of the form's client has a dark outline, as its button is dark.
    fn card(&self, brush: Brush, client: &ClientWords, lines: &[String]) -> (Point, Point) {
        let Brush { pen, sizes } = brush;
        let theme = pen.theme;
        let text = sizes.text;

        // A long translation widens the card a little.
        let widths = lines
            .iter()
            .map(|line| pen.measure(line, Font::Plain(text)) + 2.0 * MARGIN * text);
        let width = widths.fold(self.size.0, f64::max);
        let is_proxy = self.owner == StandOwner::Proxy;
        let corner = if is_proxy { 0.3 } else { 0.7 };
        let card = pen.rounded(self.middle, (width, self.size.1), corner * text);
        card.fill(&theme.paper);
        if is_proxy {
            card.stroke(&theme.ink, 2.0);
        } else if client.is_chosen {
            card.stroke(&theme.ink, 1.5);
        } else {
            card.stroke(&theme.hairline, 1.0);
        }

        let name = self
            .middle
            .moved(0.0, -LINE * text * lines.len() as f64 / 2.0);
        self.name(brush, name, &client.name);
        let corner = self
            .middle
            .moved(width / 2.0 - 2.0, 2.0 - self.size.1 / 2.0);
        (name, corner)
    }

    /// A laptop stands before a client's name, if there is room.
    fn name(&self, Brush { pen, sizes }: Brush, middle: Point, name: &str) {
        let ink = &pen.theme.ink;
        let text = sizes.text;
        let font = Font::Bold(text);
        let width = pen.measure(name, font) + SIGN * text;
        let is_too_wide = !name.is_empty() && width + 2.0 * MARGIN * text > self.size.0;
        if is_too_wide || self.owner == StandOwner::Proxy {
            return pen.write(name, middle, font, ink);
        }

        let start = middle.moved(-width / 2.0, 0.0);
        let screen = start.moved(0.6 * text, -0.1 * text);
        pen.rounded(screen, (0.9 * text, 0.62 * text), 0.1 * text)
            .stroke(ink, 1.3);
        pen.shape(screen, text, [(-0.6, 0.54), (0.6, 0.54)])
            .stroke(ink, 1.3);
        pen.write_at(
            Anchor::Start,
            name,
            start.moved(SIGN * text, 0.0),
            font,
            ink,
        );
    }
}
