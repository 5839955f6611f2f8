//! Draws the clients that reach every server, below the ring: as a small sign in the lab, and elsewhere as a boat.

use flotilla_app::session::view::SceneClient;
use flotilla_simulator::sim::Outcome;

use super::frame::Frame;
use super::marks::Brush;
use super::sizes::ClientLook;
use super::spotlight::StageThing;
use super::texts::client_lines;
use crate::ui::widgets::pen::{Font, Pen};

impl Frame<'_> {
    pub fn shared_seat(&self, brush: Brush) {
        let seated = self.scene.client.as_ref().filter(|client| client.has_seat);
        match (seated, brush.sizes.client) {
            (Some(client), ClientLook::Sign) => self.client_sign(brush, client),
            (Some(client), ClientLook::Boat) => self.boat(brush, client),
            (None, _) | (_, ClientLook::Hidden) => {}
        }
    }

    /// The colour for the outcome of the operation that the stage names, once it has one.
    fn verdict<'p>(&self, pen: &'p Pen, client: &SceneClient) -> Option<&'p str> {
        let newest = client.newest.as_ref().filter(|_| !self.scene.has_chips())?;
        if newest.flaw.is_some() {
            return Some(&pen.theme.bad);
        }
        let is_done = client.pending == 0 && matches!(newest.record.outcome, Outcome::Ok(_));
        is_done.then_some(&pen.theme.good)
    }

    /// The sign says only what the list of requests does not.
    fn client_sign(&self, Brush { pen, sizes }: Brush, client: &SceneClient) {
        let scene = self.scene;
        let middle = self.layout.client;
        let (narrow, height) = sizes.pill();
        let room = 2.0 * middle.x.min(self.layout.size.0 - middle.x) - height - 4.0;
        let font = Font::Plain(sizes.text);
        let has_news = client.placed.is_some()
            || scene.groups.len() > 1
            || client.clients > 0 && !scene.has_chips();

        let mut text = String::new();
        for [title, state] in client_lines(client, scene, self.lang) {
            text = if has_news {
                format!("{title} · {state}")
            } else {
                title
            };
            if pen.measure(&text, font) <= room {
                break;
            }
        }

        let (text, width) = shortened(pen, text, font, room);
        let verdict = self.verdict(pen, client);
        pen.rounded(middle, (narrow.max(width + height), height), 5.0)
            .fill(&pen.theme.panel)
            .stroke(verdict.unwrap_or(&pen.theme.idle), 1.0);
        pen.write(&text, middle, font, verdict.unwrap_or(&pen.theme.muted));
    }

    /// The boat grows with its text. Of the ways to say it, it takes the first that fits the stage.
    fn boat(&self, brush: Brush, client: &SceneClient) {
        let Brush { pen, sizes } = brush;
        let middle = self.layout.client;
        let theme = pen.theme;
        let (narrow, height) = sizes.pill();
        let room = 2.0 * middle.x.min(self.layout.size.0 - middle.x) - 0.7 * height - 4.0;

        let fonts = [Font::Bold(sizes.text + 1.0), Font::Plain(sizes.text)];
        let mut wordings = client_lines(client, self.scene, self.lang);
        let fits = |lines: &[String; 2]| {
            lines
                .iter()
                .zip(fonts)
                .all(|(line, font)| pen.measure(line, font) <= room)
        };
        let last = wordings.len() - 1;
        let [title, state] =
            wordings.swap_remove(wordings[..last].iter().position(fits).unwrap_or(last));
        let lines = [
            shortened(pen, title, fonts[0], room),
            shortened(pen, state, fonts[1], room),
        ];

        let width = narrow.max(lines[0].1.max(lines[1].1) + 0.7 * height);
        // The clients sit in a boat, because they reach both banks. It stays opaque when it recedes.
        let deck = width / 2.0 + 0.1 * height;
        let keel = width / 2.0 - 0.25 * height;
        let half = height / 2.0;
        let pill = pen
            .shape(
                middle,
                1.0,
                [(-deck, -half), (deck, -half), (keel, half), (-keel, half)],
            )
            .close()
            .fill(&theme.panel);

        let verdict = self.verdict(pen, client);
        let colours = [&*theme.ink, verdict.unwrap_or(&theme.muted)];
        self.lit(brush, StageThing::Client, &|| {
            pill.stroke(verdict.unwrap_or(&theme.idle), 1.25);
            for (line, down) in [-0.19, 0.2].into_iter().enumerate() {
                pen.write(
                    &lines[line].0,
                    middle.moved(0.0, down * height),
                    fonts[line],
                    colours[line],
                );
            }
        });
    }
}

/// Cuts a text to a width, and returns it with its own width.
fn shortened(pen: &Pen, text: String, font: Font, room: f64) -> (String, f64) {
    let width = pen.measure(&text, font);
    if width <= room {
        return (text, width);
    }
    let kept = (text.chars().count() as f64 * room / width) as usize;
    (
        text.chars()
            .take(kept.saturating_sub(2))
            .chain(['…'])
            .collect(),
        room,
    )
}
