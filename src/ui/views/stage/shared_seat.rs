//! Draws the client of a lesson or a figure below the ring: a laptop with two lines, which the caption can refer to.

use flotilla_app::session::view::SceneClient;
use flotilla_simulator::sim::Outcome;

use super::clients::{SCREEN, laptop};
use super::frame::Frame;
use super::marks::Brush;
use super::sizes::ClientLook;
use super::spotlight::StageThing;
use super::texts::client_lines;
use crate::ui::widgets::pen::{Anchor, Font, Pen};
use crate::ui::widgets::point::Point;

/// A laptop and the gap after it are so many of its units wide.
const BODY: f64 = 3.3;
/// The size of a reply in a figure, at text size 1.
const REPLY_SIZE: f64 = 1.45;

impl Frame<'_> {
    pub fn shared_seat(&self, brush: Brush) {
        if let Some(client) = &self.scene.client
            && brush.sizes.client == ClientLook::TwoLines
        {
            self.client_in_full(brush, client);
        }
    }

    /// The colour for the outcome of the operation that the stage names, once it has one.
    fn verdict<'p>(&self, pen: &'p Pen, client: &SceneClient) -> Option<&'p str> {
        let newest = client.newest.as_ref()?;
        if newest.flaw.is_some() {
            return Some(&pen.theme.bad);
        }
        let is_done = client.pending == 0 && matches!(newest.record.outcome, Outcome::Ok(_));
        is_done.then_some(&pen.theme.good)
    }

    /// Of the ways to say it, it takes the first that fits the stage.
    fn client_in_full(&self, brush: Brush, client: &SceneClient) {
        let Brush { pen, sizes } = brush;
        let theme = pen.theme;
        let (_, height) = sizes.pill();
        let room = self.room_for_words(sizes.text);

        // A figure's caption is about the reply, so it is as large as an entry.
        let verdict = self.verdict(pen, client);
        let state_font = if self.scene.is_figure && verdict.is_some() {
            Font::Bold(REPLY_SIZE * sizes.text)
        } else {
            Font::Plain(sizes.text)
        };
        let fonts = [Font::Bold(sizes.text + 1.0), state_font];
        let mut wordings = client_lines(client, self.lang);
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

        let colours = [&*theme.ink, verdict.unwrap_or(&theme.muted)];
        self.lit(brush, StageThing::Client, &|| {
            let start = self.body(pen, sizes.text, lines[0].1.max(lines[1].1), verdict);
            for (line, down) in [-0.19, 0.2].into_iter().enumerate() {
                let at = start.moved(0.0, down * height);
                pen.write_at(
                    Anchor::Start,
                    &lines[line].0,
                    at,
                    fonts[line],
                    colours[line],
                );
            }
        });
    }

    fn room_for_words(&self, unit: f64) -> f64 {
        let middle = self.layout.client;
        2.0 * middle.x.min(self.layout.size.0 - middle.x) - BODY * unit - 8.0
    }

    /// Draws the laptop on the left of words of this width, and returns the point at which they begin.
    fn body(&self, pen: &Pen, unit: f64, words: f64, verdict: Option<&str>) -> Point {
        let theme = pen.theme;
        let middle = self.layout.client;
        let width = BODY * unit + words;
        // Requests slide out from behind it.
        pen.rounded(middle, (width, 2.3 * unit), 0.0)
            .fill(&theme.panel);

        let left = middle.moved(-width / 2.0, 0.0);
        let screen = left.moved(1.3 * unit, -0.1 * unit);
        laptop(
            pen,
            screen,
            SCREEN,
            unit,
            &theme.panel,
            verdict.unwrap_or(&theme.ink),
        );
        left.moved(BODY * unit, 0.0)
    }
}

/// Cuts a text to a width, and returns it with its own width.
pub(super) fn shortened(pen: &Pen, text: String, font: Font, room: f64) -> (String, f64) {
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
